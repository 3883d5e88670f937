//! The messages that a program sends, as those of the built-in Raft.

use super::interface_error::{InterfaceError, Name};
use super::reader::{Fields, Reader};
use raft_core::{Body, Conflict, Index, Log, Round, Term};
use std::sync::Arc;

/// The kinds of requests. `js/host/sending.js` numbers them in this order.
pub(crate) const REQUESTS: [&str; 3] = ["AppendEntries", "RequestVote", "InstallSnapshot"];

/// Reads a request of this kind from a server with this log.
pub(super) fn request(kind: &str, log: &Log, fields: Fields<'_>) -> Result<(Term, Body), InterfaceError> {
    let unknown = || InterfaceError::Kind(kind.to_owned());
    let known = REQUESTS.into_iter().find(|known| *known == kind);
    let mut read = Reader {
        of: Name::Message(known.ok_or_else(unknown)?),
        fields,
    };
    Ok(match kind {
        "RequestVote" => (
            Term(read.number("term")?),
            Body::RequestVote {
                last_log_index: Index(read.number("lastLogIndex")?),
                last_log_term: Term(read.number("lastLogTerm")?),
                transfer: false,
            },
        ),
        "AppendEntries" => {
            let term = Term(read.number("term")?);
            let prev_log_index = Index(read.number("prevLogIndex")?);
            let body = Body::AppendEntries {
                prev_log_index,
                prev_log_term: Term(read.number("prevLogTerm")?),
                entries: read.entries("entries", log, prev_log_index.next())?,
                leader_commit: Index(read.number("leaderCommit")?),
                round: Round(read.optional("round")?.unwrap_or_default()),
            };
            (term, body)
        }
        "InstallSnapshot" => (
            Term(read.number("term")?),
            Body::InstallSnapshot {
                snapshot: Arc::new(read.snapshot()?),
            },
        ),
        _ => return Err(unknown()),
    })
}

/// Reads the reply of a server with this log to a request.
pub(super) fn reply(to: &Body, log: &Log, fields: Fields<'_>) -> Result<(Term, Body), InterfaceError> {
    let of = match to {
        Body::RequestVote { .. } => "RequestVoteReply",
        Body::AppendEntries { .. } => "AppendEntriesReply",
        Body::InstallSnapshot { .. } => "InstallSnapshotReply",
        _ => return Err(InterfaceError::NoRequest),
    };
    let mut read = Reader {
        of: Name::Message(of),
        fields,
    };
    let term = Term(read.number("term")?);
    let body = match to {
        Body::AppendEntries {
            prev_log_index,
            entries,
            round,
            ..
        } => {
            let success = read.flag("success")?;
            let conflict = read.optional("conflictIndex")?.map(|index| Index(index).prev());
            read.optional("conflictTerm")?; // it travels among the own fields
            Body::AppendEntriesReply {
                success,
                index: Index(prev_log_index.0 + if success { entries.len() as u64 } else { 0 }),
                conflict: conflict.map(|index| Conflict {
                    index,
                    term: log.term_at(index).unwrap_or_default(),
                }),
                round: *round,
            }
        }
        Body::InstallSnapshot { snapshot } => Body::InstallSnapshotReply {
            index: snapshot.last_index,
        },
        _ => Body::RequestVoteReply {
            granted: read.flag("voteGranted")?,
        },
    };
    Ok((term, body))
}

//! The messages that a program sends, as those of the built-in Raft.

use super::call::Echo;
use super::mistake::{Mistake, Name};
use super::reader::{Fields, Reader};
use raft_core::{Body, Conflict, Index, Log, Round, Term};
use std::sync::Arc;

/// The kinds of requests. `host.js` numbers them in this order.
pub(crate) const REQUESTS: [&str; 3] = ["AppendEntries", "RequestVote", "InstallSnapshot"];

/// Reads a request of this kind.
pub(super) fn request(kind: &str, fields: Fields<'_>) -> Result<(Term, Body), Mistake> {
    let unknown = || Mistake::Kind(kind.to_owned());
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
        "AppendEntries" => (
            Term(read.number("term")?),
            Body::AppendEntries {
                prev_log_index: Index(read.number("prevLogIndex")?),
                prev_log_term: Term(read.number("prevLogTerm")?),
                entries: read.entries("entries")?.into(),
                leader_commit: Index(read.number("leaderCommit")?),
                round: Round(read.optional("round")?.unwrap_or_default()),
            },
        ),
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
pub(super) fn reply(to: &Body, log: &Log, fields: Fields<'_>) -> Result<(Term, Body), Mistake> {
    let of = match to {
        Body::RequestVote { .. } => "RequestVoteReply",
        Body::AppendEntries { .. } => "AppendEntriesReply",
        Body::InstallSnapshot { .. } => "InstallSnapshotReply",
        _ => return Err(Mistake::NoRequest),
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
            let echo = Echo {
                round: round.0,
                conflict_term: read.optional("conflictTerm")?.unwrap_or_default(),
                entries: entries.len() as u64,
            };
            Body::AppendEntriesReply {
                success,
                index: Index(prev_log_index.0 + if success { echo.entries } else { 0 }),
                conflict: conflict.map(|index| Conflict {
                    index,
                    term: log.term_at(index).unwrap_or_default(),
                }),
                round: echo.packed(),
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

//! A violation, with the steps, servers and entry that it involves.

use super::names::{Name, Names};
use super::steps::Steps;
use crate::run::{Run, renamed};
use raft_core::NodeId;
use raft_trace::{Evidence, Property, Violation};
use serde::Serialize;

/// A violation in a trace.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct Failure {
    property: Property,
    text: String,
    step: usize,
    /// The earlier step that this one contradicts.
    contradicts: Option<usize>,
    servers: Vec<Name>,
    /// The index of the entry that it is about.
    index: Option<u64>,
    /// The election that it is about.
    election: Option<Election>,
}

/// An election that went wrong.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct Election {
    term: u64,
    candidates: Vec<Name>,
}

impl Failure {
    pub(super) fn of(violation: &Violation, run: &Run, names: &Names, steps: &Steps) -> Failure {
        let all = |servers: &[NodeId]| servers.iter().map(|server| names.get(*server)).collect();
        let (servers, index) = match violation.evidence {
            Evidence::TwoLeaders { first, second, .. } => (all(&[first, second]), None),
            Evidence::VotedTwice { server, .. } | Evidence::TermWentBack { server, .. } => {
                (all(&[server]), None)
            }
            Evidence::LeaderRewrote {
                leader: server, from, ..
            }
            | Evidence::CommitWentBack { server, from, .. }
            | Evidence::CommittedRemoved { server, from, .. } => (all(&[server]), Some(from.0)),
            Evidence::LeaderLacks {
                leader: server,
                by: other,
                index,
                ..
            }
            | Evidence::LogsDiffer {
                server, other, index, ..
            }
            | Evidence::CommittedDiffers {
                server, other, index, ..
            } => (all(&[server, other]), Some(index.0)),
            _ => (Vec::new(), None),
        };
        let election = match violation.evidence {
            Evidence::TwoLeaders { term, first, second }
            | Evidence::VotedTwice {
                term, first, second, ..
            } => Some((term.0, all(&[first, second]))),
            Evidence::LeaderLacks { term, leader, .. } => Some((term.0, all(&[leader]))),
            _ => None,
        };
        Failure {
            property: violation.property(),
            text: renamed(&violation.evidence.to_string(), |server| {
                names.get(server).to_string()
            }),
            step: steps.step_of(violation.seq),
            contradicts: run.contradicted_by(violation).map(|seq| steps.step_of(seq)),
            servers,
            index,
            election: election.map(|(term, candidates)| Election { term, candidates }),
        }
    }
}

//! What happens to the logs in one term.

use crate::question::{LogsQuestion, common, row};
use raft_core::{NodeId, Term};
use serde::{Deserialize, Serialize};

/// One term with a leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Reign {
    /// The term.
    pub term: Term,
    /// Its leader.
    pub leader: NodeId,
    /// Who would vote for the leader, itself included.
    pub votes: Vec<NodeId>,
    /// How many entries the leader adds to its log.
    pub writes: usize,
    /// The followers that get entries.
    pub copies: Vec<Replication>,
    /// All logs at the end of the term.
    pub logs: Vec<Vec<Term>>,
}

/// The entries that one follower gets from the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Replication {
    /// The follower.
    pub server: NodeId,
    /// The index of the first entry.
    pub from: usize,
    /// The index of the last entry.
    pub to: usize,
    /// How many of its own entries it removes for them.
    pub removes: usize,
}

impl LogsQuestion {
    /// Lets a server win a term and change the logs to these. Returns what happens.
    pub(crate) fn reign(&mut self, term: Term, leader: NodeId, logs: Vec<Vec<Term>>) -> Reign {
        let copy = |server| {
            let (before, after) = (self.log(server), &logs[row(server)]);
            let same = common(before, after);
            (server != leader && before != after).then(|| Replication {
                server,
                from: same + 1,
                to: after.len(),
                removes: before.len() - same,
            })
        };
        let reign = Reign {
            term,
            leader,
            votes: self.votes(leader).collect(),
            writes: logs[row(leader)].len() - self.log(leader).len(),
            copies: self.servers().filter_map(copy).collect(),
            logs,
        };
        self.term = term;
        self.logs.clone_from(&reign.logs);
        reign
    }
}

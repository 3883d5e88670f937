//! One state of the cluster, and the simplest questions about it.

use crate::view::cells::cells;
use crate::view::frame::LogCell;
use crate::view::names::names;
use raft_core::{Configuration, Index, NodeId, Role, Rules, Term};
use raft_trace::server_set::{ServerSet, contains, servers_where};
use raft_trace::{ClusterState, LinkLoss, Monitor, OperationWords, Quorums, ServerState};
use serde::Serialize;
use std::rc::Rc;
use std::sync::Arc;
#[cfg(test)]
use ts_rs::TS;

/// Answers questions about one state of the cluster.
#[derive(Clone, Debug)]
pub struct Facts<'a> {
    pub(crate) cluster: &'a ClusterState,
    pub(crate) words: &'a OperationWords,
    /// Knows which entries the snapshots stand for.
    pub(crate) monitor: &'a Monitor,
    /// The [current](raft_trace::Membership::current) configuration.
    pub(crate) configuration: Arc<Configuration>,
    /// The rules by which majorities are counted.
    pub(crate) rules: Rules,
    /// The `loss` setting, if a link may lose every message. Such a link counts as cut.
    pub(crate) loss: Option<Rc<dyn LinkLoss>>,
}

/// A server's part in elections. It is much cheaper than a whole frame.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct ServerRole {
    /// `S1`…
    pub name: String,
    /// Whether its process exists.
    pub is_up: bool,
    /// A server that is down is a follower.
    pub role: Role,
    /// `currentTerm`.
    pub term: Term,
    /// The servers whose votes it has counted in this term.
    pub votes: Vec<String>,
}

impl<'a> Facts<'a> {
    /// The role, term and votes of a server. `None` if there is no such server.
    #[must_use]
    pub fn role(&self, id: NodeId) -> Option<ServerRole> {
        let server = self.cluster.server(id)?;
        Some(ServerRole {
            name: id.to_string(),
            is_up: server.up,
            role: server.role,
            term: server.term,
            votes: names(server.votes.keys()),
        })
    }

    /// The entries of a server at `count` indexes, without those that a snapshot has replaced.
    #[must_use]
    pub fn log(&self, id: NodeId, from: Index, count: u32) -> Vec<LogCell> {
        self.cluster
            .server(id)
            .map_or_else(Vec::new, |server| cells(server, from, count, self.words))
    }

    /// The leader with the highest term. One of an earlier term may not know yet that it has been replaced.
    pub(crate) fn leader(&self) -> Option<&'a ServerState> {
        self.quorums().latest_leader()
    }

    pub(super) fn quorums(&self) -> Quorums<'a> {
        Quorums {
            cluster: self.cluster,
            rules: self.rules,
        }
    }

    pub(super) fn servers_where(&self, condition: &dyn Fn(&ServerState) -> bool) -> ServerSet {
        servers_where(self.cluster, condition)
    }

    pub(super) fn names(&self, set: ServerSet) -> Vec<String> {
        let mut names = Vec::new();
        for server in &self.cluster.servers {
            if contains(set, server.id) {
                names.push(server.id.to_string());
            }
        }
        names
    }
}

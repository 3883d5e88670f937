//! Checks Durability: after a crash, a server still has what it told other servers (§5.2, thesis 3.8). This covers its
//! term, its vote and the entries that it acknowledged. A refusal promises nothing, not even its term.

use super::chain::ChainLink;
use super::{Leaders, MonitoredServer, position};
use crate::referee::is_refusal;
use crate::{Event, Evidence, vote_may_change};
use raft_core::{Body, Index, Message, NodeId, Term};

/// Tracks what each server told the others, and checks after each crash that it is still there.
#[derive(Clone, Debug, Default)]
pub(super) struct Durability {
    servers: Vec<Reported>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Reported {
    /// The latest term that the server told.
    term: Term,
    /// The latest vote that the server granted: its term and the candidate.
    vote: Option<(Term, NodeId)>,
    /// The highest index that the server acknowledged, and its log entry at that index.
    acknowledged: (Index, ChainLink),
}

impl Durability {
    /// Resets everything at the start of a run. When a server stops, checks the state that it would restart with.
    pub(super) fn start_or_stop(
        &mut self,
        event: &Event,
        servers: &[MonitoredServer],
        leaders: &Leaders,
    ) -> Option<Evidence> {
        match event {
            Event::Began { servers, .. } | Event::ServersAdded { servers } => {
                self.servers.resize(*servers as usize, Reported::default());
            }
            Event::Crashed { server }
            | Event::PoweredOff { server, .. }
            | Event::Wiped { server }
            | Event::BackupRestored { server, .. } => {
                return self.servers[position(*server)].forgotten(
                    *server,
                    &servers[position(*server)],
                    leaders,
                );
            }
            _ => {}
        }
        None
    }

    /// Updates the promise after a log changed from index `first` on, or entirely if `first` is `None`. Entries that a
    /// leader replaced are no longer promised.
    pub(super) fn log_changed(&mut self, id: NodeId, server: &MonitoredServer, first: Option<Index>) {
        let reported = &mut self.servers[position(id)];
        let (index, link) = reported.acknowledged;
        if first.is_some_and(|first| first > index) || server.log.get(index) == Some(link) {
            return;
        }
        let kept = first.map_or(Index(0), Index::prev).min(index);
        reported.acknowledged = server.log.get(kept).map(|link| (kept, link)).unwrap_or_default();
    }

    /// Records what a server tells others in a message.
    pub(super) fn observe_message(&mut self, message: &Message, server: &MonitoredServer) {
        self.servers[position(message.from)].observe_message(message, server);
    }
}

impl Reported {
    fn observe_message(&mut self, message: &Message, server: &MonitoredServer) {
        if is_refusal(&message.body) {
            return;
        }
        self.term = self.term.max(message.term);
        match message.body {
            Body::RequestVoteReply { granted: true } => self.vote = Some((message.term, message.to)),
            Body::AppendEntriesReply {
                success: true, index, ..
            }
            | Body::InstallSnapshotReply { index } => {
                // A message that waited for the disk while the term changed may acknowledge entries that have been
                // replaced since.
                if message.term == server.term
                    && index > self.acknowledged.0
                    && let Some(link) = server.log.get(index)
                {
                    self.acknowledged = (index, link);
                }
            }
            _ => {}
        }
    }

    /// Checks the state that the stopped server would restart with.
    fn forgotten(&self, id: NodeId, server: &MonitoredServer, leaders: &Leaders) -> Option<Evidence> {
        let (index, link) = self.acknowledged;
        let on_disk = server.term;
        if server.log.get(index) != Some(link) {
            return Some(Evidence::EntryForgotten {
                server: id,
                index,
                term: link.term,
            });
        }
        let must_stand =
            |(term, candidate): &(Term, NodeId)| !vote_may_change(*candidate, leaders.get(term).copied());
        match self.vote.filter(must_stand) {
            Some((term, candidate))
                if term > on_disk || (term == on_disk && server.voted_for != Some(candidate)) =>
            {
                Some(Evidence::VoteForgotten {
                    server: id,
                    term,
                    candidate,
                })
            }
            _ => (self.term > on_disk).then_some(Evidence::TermForgotten {
                server: id,
                told: self.term,
                on_disk,
            }),
        }
    }
}

//! Checks Monotonic Term: a server's term never decreases, neither while it runs nor below a term that it told others
//! before a crash (§5.1). A refusal promises nothing, not even its term.

use super::{MonitoredServer, position};
use crate::referee::is_refusal;
use crate::{Event, Evidence};
use raft_core::{Message, NodeId, Term};

/// Tracks the current term of each server and the highest term that it told others.
#[derive(Clone, Debug, Default)]
pub(super) struct Terms {
    servers: Vec<ServerTerms>,
}

#[derive(Clone, Copy, Debug, Default)]
struct ServerTerms {
    /// The term since the last start. 0 until it is known.
    running: Term,
    /// The highest term that the server told others. After a crash it may only forget terms that it told no one.
    told: Term,
}

impl Terms {
    /// Resets everything at the start of a run. Checks a server's term when it restarts from its disk.
    pub(super) fn start_or_stop(&mut self, event: &Event, servers: &[MonitoredServer]) -> Option<Evidence> {
        match event {
            Event::Began { servers, .. } | Event::ServersAdded { servers } => {
                self.servers.resize(*servers as usize, ServerTerms::default());
            }
            Event::Crashed { server } | Event::PoweredOff { server, .. } => {
                self.servers[position(*server)].running = Term(0);
            }
            Event::Restarted { server } => {
                let ServerTerms { told, .. } = self.servers[position(*server)];
                return not_before(*server, servers[position(*server)].term, told);
            }
            _ => {}
        }
        None
    }

    /// Records the term that a server has on its disk when the run begins.
    pub(super) fn begin_with(&mut self, id: NodeId, term: Term) {
        self.servers[position(id)].running = term;
    }

    /// Checks a new role or term.
    pub(super) fn become_role(&mut self, server: NodeId, term: Term) -> Option<Evidence> {
        let known = &mut self.servers[position(server)];
        let before = known.running.max(known.told);
        known.running = term;
        not_before(server, term, before)
    }

    /// Checks the term of a message. The message may have waited for the disk while the server's term rose, so it is
    /// only compared with terms in earlier messages. A reply with an old term does not show that its sender is in that term.
    pub(super) fn observe_message(&mut self, message: &Message) -> Option<Evidence> {
        let known = &mut self.servers[position(message.from)];
        let before = known.told;
        if !is_refusal(&message.body) {
            known.told = before.max(message.term);
        }
        not_before(message.from, message.term, before).filter(|_| !message.body.is_reply())
    }
}

fn not_before(server: NodeId, term: Term, before: Term) -> Option<Evidence> {
    (term < before).then_some(Evidence::TermWentBack { server, term, before })
}

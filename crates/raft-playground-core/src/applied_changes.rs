//! Membership changes that count when they are applied, as in etcd and raft-rs. In the paper, they count when they are appended (§6).
//!
//! The old voters alone commit such a change. It is safe because no server is ever more than one change behind its own log:
//!
//! * A leader begins a change only when it has applied the one before.
//! * So every change but the last one in a log is committed. A server uses the last but one, even if it has applied nothing since a restart.
//! * A server starts no election while a change is committed and not applied.

use crate::{Config, Durable, Index, Instant, NodeId, Output, Raft, Role};
use alloc::vec::Vec;

impl Raft {
    /// Like [`Raft::start`], for a server that uses a configuration only when the host has applied its entry. `applied` is the index of the
    /// last configuration that the host had applied before the restart. The host must store it with that entry's term, and pass 0 if
    /// the log no longer has the entry: a server can apply a change before its own copy is durable.
    pub fn start_with_applied_changes(
        id: NodeId,
        config: Config,
        (durable, applied): (Durable, Index),
        now: Instant,
        out: &mut Vec<Output>,
    ) -> Raft {
        Raft::boot(id, config, (durable, Some(applied)), now, out)
    }

    /// Says up to which index the host has applied the log. With `None`, changes count when they are appended. The server acts on this with
    /// the next [`Input::Configure`](crate::Input::Configure). A change also counts as applied once [`Input::Compact`](crate::Input::Compact)
    /// covers it, so the host may do these two in either order.
    ///
    /// To switch a running cluster from `None` to `Some`, give every server the index of the last change in any log. Then no change stops counting.
    pub fn count_changes_through(&mut self, applied: Option<Index>) {
        self.applied = applied;
    }

    /// The index of the change that is in the log and counts when the host has applied it.
    #[must_use]
    pub fn change_to_apply(&self) -> Option<Index> {
        let (latest, _) = *self.latest_configuration();
        (latest > self.changes_count_through()?).then_some(latest)
    }

    /// The changes up to this index count. `None`: all in the log do.
    pub(crate) fn changes_count_through(&self) -> Option<Index> {
        let applied = self.applied?;
        let (last_but_one, _) = self.configurations[self.configurations.len().saturating_sub(2)];
        Some(applied.max(last_but_one))
    }

    /// Switches to the configuration that the host has applied, if that is another one.
    pub(crate) fn follow_applied_changes(&mut self, out: &mut Vec<Output>) {
        if self.configuration_in_force().1 == self.configuration {
            return;
        }
        if self.role != Role::Leader {
            return self.reconfigure(out);
        }
        // The old members learn that the change is committed. Some of them hear nothing more from this leader.
        self.send_heartbeats(out);
        self.reconfigure(out);
        if let Some(next) = self.on_configuration_committed(out) {
            self.append_as_leader(next, out);
        }
        if self.role == Role::Leader {
            self.advance_commit_index(self.log.last_index(), out); // fewer copies may be a majority now
        }
        if self.role != Role::Leader {
            self.set_election_timer(out);
        }
    }
}

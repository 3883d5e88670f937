//! The asides of one step, in the order in which they happened. Those that are alike become one, in the place of the first.

use super::timeline::{END, MomentNumber};
use raft_core::NodeId;
use raft_scenario::Aside;
use std::mem;

/// A long `wait` can have hundreds. Beyond this number, only the first of each kind is told.
const MAX_ASIDES: usize = 8;

#[derive(Clone, Default)]
pub(crate) struct Asides {
    pub(crate) list: Vec<(MomentNumber, Aside)>,
    pub(super) now: MomentNumber,
    is_incomplete: bool,
}

impl Asides {
    pub(crate) fn add(&mut self, aside: Aside) {
        if self.list.iter_mut().any(|(_, known)| merge(known, &aside)) {
            return;
        }
        let is_alike = |(_, known): &(_, Aside)| mem::discriminant(known) == mem::discriminant(&aside);
        let is_needless = self.list.len() >= MAX_ASIDES && self.list.iter().any(is_alike);
        if is_needless && !matches!(aside, Aside::Violates { .. }) {
            self.is_incomplete = true;
        } else {
            self.list.push((self.now, aside));
        }
    }

    /// Takes back those that the step reports in another way.
    pub(crate) fn retract(&mut self, is_told: &mut dyn FnMut(&mut Aside) -> bool) {
        self.list.retain_mut(|(_, aside)| !is_told(aside));
    }

    pub(crate) fn take(&mut self) -> Vec<(MomentNumber, Aside)> {
        if mem::take(&mut self.is_incomplete) {
            self.list.push((END, Aside::More));
        }
        mem::take(&mut self.list)
    }
}

/// Returns whether the known aside now covers the new one.
fn merge(known: &mut Aside, new: &Aside) -> bool {
    use Aside::{
        AcknowledgementsLost, EndlessRetries, FalseAcknowledgement, InstallsSnapshot, LeaseRunsOut, LinkFull,
        NoLease, Replaced, SlowWriteEnds, TakesAll, TakesSnapshot, WaitsForDisks, WaitsForMessage, Withdraws,
    };
    match (known, new) {
        (WaitsForDisks { servers, .. }, WaitsForDisks { servers: more, .. }) => add_servers(servers, more),
        (WaitsForMessage(from, to, longest), WaitsForMessage(sender, receiver, time)) => {
            if *time > *longest {
                (*from, *to, *longest) = (*sender, *receiver, *time);
            }
        }
        (AcknowledgementsLost(ids), AcknowledgementsLost(more))
        | (SlowWriteEnds(ids), SlowWriteEnds(more)) => add_servers(ids, more),
        (TakesSnapshot(ids, a), TakesSnapshot(more, b)) if a == b => add_servers(ids, more),
        (InstallsSnapshot(ids, a), InstallsSnapshot(more, b)) if a == b => add_servers(ids, more),
        (Replaced(ids, a), Replaced(more, b)) if *a == *b => add_servers(ids, more),
        (Withdraws(ids, a, b), Withdraws(more, c, d)) if (*a, *b) == (*c, *d) => add_servers(ids, more),
        (LeaseRunsOut(a), LeaseRunsOut(b)) | (NoLease(a, _), NoLease(b, _)) => return a == b,
        (TakesAll { plan: a, .. }, TakesAll { plan: b, .. }) => return a == b,
        (LinkFull(a, b), LinkFull(c, d)) => return (*a, *b) == (*c, *d),
        (FalseAcknowledgement(a, ..), FalseAcknowledgement(b, ..)) => return a == b,
        (EndlessRetries, EndlessRetries) => {}
        _ => return false,
    }
    true
}

fn add_servers(ids: &mut Vec<NodeId>, more: &[NodeId]) {
    for id in more {
        if let Err(place) = ids.binary_search(id) {
            ids.insert(place, *id);
        }
    }
}

//! Which messages the network lets through.

use crate::{Endpoint, Event};
use std::fmt::Debug;
use std::sync::Arc;

/// The `loss` setting of each link. It comes from the scenario, because no event reports the initial settings.
pub trait LinkLoss: Debug + Send + Sync {
    /// Whether every message in this direction is lost.
    fn is_total(&self, from: Endpoint, to: Endpoint) -> bool;

    /// False if that holds for no link, which is the usual case.
    fn may_be_total(&self) -> bool;
}

/// The partition and the links that are cut.
#[derive(Clone, Debug, Default)]
pub struct Reachability {
    /// The groups of a partitioned network. An endpoint that is in no group reaches all of them.
    pub groups: Arc<[Vec<Endpoint>]>,
    /// The cut directions of links as (from, to), in the order in which they were cut.
    pub cuts: Vec<(Endpoint, Endpoint)>,
}

impl Reachability {
    /// Adds the next event. Returns whether it changed the network.
    pub fn observe(&mut self, event: &Event) -> bool {
        match event {
            Event::Partitioned { groups } => self.groups = groups.clone(),
            Event::Healed => *self = Reachability::default(),
            Event::LinkCut { from, to } => self.cuts.push((*from, *to)),
            Event::LinkMended { from, to } => self.cuts.retain(|cut| *cut != (*from, *to)),
            _ => return false,
        }
        true
    }

    /// Whether messages pass in this direction.
    #[must_use]
    pub fn passes(&self, from: Endpoint, to: Endpoint) -> bool {
        let group = |e: Endpoint| self.groups.iter().position(|g| g.contains(&e));
        let apart = matches!((group(from), group(to)), (Some(x), Some(y)) if x != y);
        !apart && !self.cuts.contains(&(from, to))
    }
}

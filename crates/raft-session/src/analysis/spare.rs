//! Checks how many servers are to spare, by crashing them in a trial.
//!
//! Counting voters is not enough. A follower can acknowledge every write, and still be too slow to keep its leader in office once the
//! leader depends on it. So the trial crashes the followers that acknowledge first, and leaves the slowest ones.

use super::trial::{Incumbent, MAX_TRIAL_EVENTS, Trial};
use super::veto::{ClusterClaim, ClusterFinding};
use raft_core::NodeId;
use raft_sim::World;
use raft_trace::server_set::{ServerSet, contains, only};

/// What the reasoning says about the servers that may crash.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SpareClaim {
    pub(super) leader: Incumbent,
    pub(super) spare: u32,
    /// For each list of voters of which the leader needs a majority, those that work.
    pub(super) lists: Vec<ServerSet>,
}

/// What trials show about a [`SpareClaim`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct SpareFinding {
    pub(super) spare: u32,
    /// The fewest servers whose crash stopped the leader. Empty if the claim holds.
    pub(super) needed: ServerSet,
}

impl SpareClaim {
    /// `acknowledgers` are the leader's followers, the fastest first.
    pub(super) fn check(&self, acknowledgers: &[NodeId], begin: &mut dyn FnMut() -> Trial) -> SpareFinding {
        let mut finding = SpareFinding {
            spare: self.spare,
            needed: 0,
        };
        for &voters in &self.lists {
            // The claim usually holds, so the search begins with it. Bisection limits the trials of a large cluster.
            let (mut survived, mut count) = (0, finding.spare);
            while survived < finding.spare {
                let (mut trial, mut crashed) = (begin(), 0);
                let fastest = acknowledgers.iter().filter(|id| contains(voters, **id));
                for &id in fastest.take(count as usize) {
                    trial.crash(id);
                    crashed |= only(id);
                }
                match ClusterClaim::commits(self.leader).check(&mut trial) {
                    ClusterFinding::Agrees | ClusterFinding::CutShort => survived = count,
                    _ => (finding.spare, finding.needed) = (count - 1, crashed),
                }
                count = (survived + finding.spare).div_ceil(2);
            }
        }
        finding
    }
}

/// Whether the cluster goes on committing in a trial that begins with the crash of these servers. `None` if the trial is cut short.
/// The events of the trial are subtracted from `budget`.
#[must_use]
pub fn commits_without(world: &World, crashed: &[NodeId], budget: &mut u32) -> Option<bool> {
    let (mut world, events) = (world.clone(), MAX_TRIAL_EVENTS.min(*budget));
    world.ignore_end();
    let now = world.now();
    let mut trial = Trial::new(world, now, events);
    for &id in crashed {
        trial.crash(id);
    }
    // A leader that is about to step down can still commit one write.
    while trial.commits.len() < 2 && trial.advance() {}
    *budget -= events - trial.events_left();
    let commits = trial.commits.len() >= 2;
    (commits || !trial.is_cut_short).then_some(commits)
}

//! Runs the trials of one analysis, unless a recent one has answered the same question.

use super::trial::{MAX_TRIAL_EVENTS, Trial};
use super::veto::{ClusterClaim, ClusterFinding, SuccessionFinding, check_succession};
use raft_core::NodeId;
use raft_sim::World;
use raft_trace::WorldTime;

/// The findings of the latest trials, with the claims that they checked.
#[derive(Clone, Debug, Default)]
pub(crate) struct Findings {
    cluster: Option<(ClusterClaim, ClusterFinding)>,
    /// The claim is the leader that crashes, and whether anybody can take over. The candidates themselves change with every write.
    succession: Option<((Option<NodeId>, bool), SuccessionFinding)>,
}

pub(crate) struct Trials<'a> {
    at: WorldTime,
    /// Makes the world at the position. That simulates from the last checkpoint, so it is done at most once.
    make_world: &'a dyn Fn() -> World,
    world: Option<World>,
    findings: &'a mut Findings,
}

impl<'a> Trials<'a> {
    pub(crate) fn new(
        at: WorldTime,
        make_world: &'a dyn Fn() -> World,
        findings: &'a mut Findings,
    ) -> Trials<'a> {
        Trials {
            at,
            make_world,
            world: None,
            findings,
        }
    }

    pub(super) fn cluster(&mut self, claim: ClusterClaim) -> ClusterFinding {
        if let Some((known, finding)) = self.findings.cluster
            && known == claim
        {
            return finding;
        }
        let finding = claim.check(&mut self.begin());
        *self.findings = Findings {
            cluster: Some((claim, finding)),
            succession: None,
        };
        finding
    }

    pub(super) fn succession(&mut self, leader: Option<NodeId>, candidates: &[NodeId]) -> SuccessionFinding {
        let claim = (leader, candidates.is_empty());
        if let Some((known, finding)) = self.findings.succession
            && known == claim
        {
            return finding;
        }
        let finding = check_succession(&mut self.begin(), leader, candidates);
        self.findings.succession = Some((claim, finding));
        finding
    }

    fn begin(&mut self) -> Trial {
        let world = self.world.get_or_insert_with(self.make_world);
        Trial::new(world.clone(), self.at, MAX_TRIAL_EVENTS)
    }
}

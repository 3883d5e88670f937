//! Runs the trials of one analysis, unless a recent one has answered the same question.

use super::spare::{SpareClaim, SpareFinding};
use super::trial::{Incumbent, MAX_TRIAL_EVENTS, Trial};
use super::veto::{ClusterClaim, ClusterFinding, SuccessionFinding, check_succession};
use raft_core::NodeId;
use raft_sim::World;
use raft_trace::WorldTime;
use raft_trace::server_set::ServerSet;

/// The findings of the latest trials, with the claims that they checked.
#[derive(Clone, Debug, Default)]
pub(crate) struct Findings {
    cluster: Option<(ClusterClaim, ClusterFinding)>,
    /// The other leaders that have committed a probe in the cluster's trial.
    rivals: ServerSet,
    /// The followers in the cluster's trial, the fastest first.
    acknowledgers: Vec<NodeId>,
    spare: Option<(SpareClaim, SpareFinding)>,
    succession: Option<(SuccessionClaim, SuccessionFinding)>,
}

/// The leader that crashes, whether nobody can take over, and the candidate for which a majority has voted. The list of candidates is
/// no part of the claim, because it changes with every write.
type SuccessionClaim = (Option<NodeId>, bool, Option<Incumbent>);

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
        let mut trial = self.begin();
        let finding = claim.check(&mut trial);
        *self.findings = Findings {
            cluster: Some((claim, finding)),
            rivals: claim.check_rivals(&mut trial),
            acknowledgers: trial.acknowledgers,
            spare: None,
            succession: None,
        };
        finding
    }

    /// The other leaders that have committed a probe in the last [`Trials::cluster`].
    pub(super) fn rivals(&self) -> ServerSet {
        self.findings.rivals
    }

    /// Call this after [`Trials::cluster`].
    pub(super) fn spare(&mut self, claim: SpareClaim) -> SpareFinding {
        if let Some((known, finding)) = &self.findings.spare
            && *known == claim
        {
            return *finding;
        }
        let acknowledgers = self.findings.acknowledgers.clone();
        let finding = claim.check(&acknowledgers, &mut || self.begin());
        self.findings.spare = Some((claim, finding));
        finding
    }

    pub(super) fn succession(
        &mut self,
        leader: Option<NodeId>,
        candidates: &[NodeId],
        favourite: Option<Incumbent>,
    ) -> SuccessionFinding {
        let claim = (leader, candidates.is_empty(), favourite);
        if let Some((known, finding)) = self.findings.succession
            && known == claim
        {
            return finding;
        }
        let finding = check_succession(&mut self.begin(), leader, candidates, favourite);
        self.findings.succession = Some((claim, finding));
        finding
    }

    fn begin(&mut self) -> Trial {
        let world = self.world.get_or_insert_with(self.make_world);
        Trial::new(world.clone(), self.at, MAX_TRIAL_EVENTS)
    }
}

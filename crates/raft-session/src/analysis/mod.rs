//! Four answers about one position of a run.
//!
//! `cluster.rs`, `next_leader.rs`, `writes.rs` and `reads.rs` each give one line. The last two follow from the state and its past. The first
//! two, and the result of a `wait`, are made in two stages:
//!
//! 1. The *reasoning* reads the state and the settings: `prospects.rs`, `candidates.rs`, `obstacles.rs` and `timing.rs`. It knows who can
//!    win and why, and how many servers are to spare. The timers that steps hold count as running.
//! 2. A *trial* runs a copy of the world for a short time (`trial.rs`), and can veto the reasoning (`veto.rs`). `suspects.rs` then looks
//!    for the cause in the state. `spare.rs` crashes the servers that are to spare. The page calls a trial "a test".

mod candidates;
mod cluster;
mod next_leader;
mod obstacles;
mod prospects;
mod reads;
mod spare;
mod suspects;
mod timing;
mod trial;
mod trials;
mod veto;
mod writes;

pub use cluster::{ClusterCause, ClusterLine, ClusterStatus, TrialOutcome};
pub use next_leader::{Exclusion, ExclusionReason, NextLeaderDoubt, NextLeaderLine};
pub use reads::{ReadAnswer, ReadsLine, ReadsStatus};
pub use spare::commits_without;
pub use writes::{AnalysedWrite, UnlistedWrites, WriteEntry, WritesLine};

pub(crate) use prospects::Prospects;
pub(crate) use trial::{MAX_TRIAL_EVENTS, Trial, trial_length};
pub(crate) use trials::{Findings, Trials};
pub(crate) use veto::{ClusterClaim, ClusterFinding, TriedVerdict};
pub(crate) use writes::{WriteJudge, live_outlook};

use crate::view::View;
use raft_trace::{OpId, Topology};
use serde::Serialize;

/// The analysis of one position. All is well if each line says so.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Analysis {
    /// Whether the cluster can commit writes.
    pub cluster: ClusterLine,
    /// Who can lead next.
    pub next_leader: NextLeaderLine,
    /// Which writes are safe.
    pub writes: WritesLine,
    /// What a local read returns at each server.
    pub reads: ReadsLine,
}

impl Analysis {
    /// `lost` are the acknowledged writes that the run has lost, in ascending order.
    pub(crate) fn of(view: &View<'_>, lost: &[OpId], trials: &mut Trials<'_>) -> Analysis {
        let settings = view.settings_in_force();
        let topology = Topology::of(view.cluster, &settings.loss);
        let plans = view.timeline.standing_plans(view.seq, view.at);
        let configuration = view.timeline.leadership.configuration_before(view.seq);
        let prospects = Prospects::new(view.cluster, &settings, &topology, plans, &configuration);
        let cluster = ClusterLine::of(view, &prospects, trials);
        let leader = cluster.committing_leader().and_then(|id| view.cluster.server(id));
        let judge = WriteJudge::new(view, lost);
        let writes = WritesLine::of(&judge, &prospects, leader);
        let reads = ReadsLine::of(&judge, &prospects, leader, &writes);
        let next_leader = NextLeaderLine::of(prospects, &cluster, trials);
        Analysis {
            cluster,
            next_leader,
            writes,
            reads,
        }
    }
}

//! The simulation of one branch together with everything that follows its events.

use crate::run::{Observer, Run};
use crate::view::Timeline;
use raft_scenario::Timed;
use raft_sim::World;
use raft_trace::{ClusterState, Seq, TraceEvent};

/// A run between two moments, with the index of its trace for diagrams. Clones are cheap, so a history keeps some of them as checkpoints, from
/// which a branch can continue.
pub(crate) type Simulation = Run<Timeline>;

impl Observer for Timeline {
    fn inspect(&mut self, moment: &[TraceEvent], world: &World) {
        self.push_moment(moment, world);
    }
}

impl Simulation {
    /// Continues to `position`, between two moments, with this script.
    pub(crate) fn advance(&mut self, script: &[Timed], position: Seq) {
        self.replan(script); // a checkpoint does not contain the commands that users gave after it
        while self.world().seq() < position && self.step() {}
    }

    /// What the page shows of the cluster.
    pub(crate) fn view(&self) -> ClusterAt {
        ClusterAt {
            seq: self.world().seq(),
            cluster: self.state(),
        }
    }
}

/// The cluster at one position of a trace. It follows from the events before that position.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ClusterAt {
    /// The position: the `seq` of the next event.
    pub(crate) seq: Seq,
    pub(crate) cluster: ClusterState,
}

impl ClusterAt {
    /// Applies the next event.
    pub(crate) fn apply(&mut self, event: &TraceEvent) {
        self.cluster.apply(event);
        self.seq = Seq(event.seq.0 + 1);
    }
}

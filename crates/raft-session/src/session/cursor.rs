//! A second position in the trace beside the playhead. A story reads ahead of the playhead, and asks for facts between any two events.

use super::Session;
use super::simulation::ClusterAt;
use crate::view::facts::Facts;
use raft_core::Rules;
use raft_trace::{Seq, TraceEvent};

/// The trace can only be decoded from the start of a chunk of 512 events. Reading that many at once keeps small steps cheap.
const READ_AHEAD: u32 = 512;

#[derive(Clone, Debug, Default)]
pub(super) struct FactsCursor {
    branch: u32,
    state: ClusterAt,
    /// Decoded events, and how many of them the state includes.
    events: Vec<TraceEvent>,
    applied: usize,
}

impl Session {
    /// The facts just before an event of the known history. Majorities are counted as in Raft, even if a rule is off, and the `loss`
    /// setting is ignored. The playhead does not move. Calls are cheapest in the order of the events.
    pub fn facts_before(&mut self, seq: Seq) -> Facts<'_> {
        let (seq, branch) = (seq.min(self.history.end()), self.branch);
        let checkpoint = self.history.checkpoint_before(seq);
        let (start, position) = (checkpoint.world().seq(), self.cursor.state.seq);
        // The first checkpoint is after the first moment, so it can be too late.
        let has_checkpoint = start <= seq;
        if self.cursor.branch != branch || seq < position || (has_checkpoint && position < start) {
            self.cursor.branch = branch;
            self.cursor.state = if has_checkpoint {
                checkpoint.view()
            } else {
                ClusterAt::default()
            };
            self.cursor.applied = self.cursor.events.len();
        }
        while self.cursor.state.seq < seq {
            if self.cursor.applied == self.cursor.events.len() {
                let next = self.cursor.state.seq;
                self.cursor.events = self.events(next, READ_AHEAD - next.0 % READ_AHEAD);
                self.cursor.applied = 0;
            }
            self.cursor.state.apply(&self.cursor.events[self.cursor.applied]);
            self.cursor.applied += 1;
        }
        Facts {
            cluster: &self.cursor.state.cluster,
            words: self.history.words(),
            monitor: self.history.monitor(),
            configuration: self.history.timeline().leadership.configuration_before(seq),
            rules: Rules::ALL,
            loss: None,
        }
    }
}

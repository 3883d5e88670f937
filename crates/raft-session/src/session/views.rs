//! What the page shows of a session. Everything here is computed by [`View`] from the history and the playhead.

use super::Session;
use crate::expected::is_true;
use crate::view::facts::Facts;
use crate::view::frame::{Frame, LaneMark, Lanes, LogCell, TimelineLanes, ViolationContext};
use crate::view::{MessageFacts, View, cell};
use raft_core::{Entry, Index, NodeId, Term};
use raft_outlook::DiskLogs;
use raft_scenario::Setting;
use raft_trace::{ClientId, LogPositions, OpId, Seq, WordedOperation, WorldTime};

impl Session {
    pub(super) fn view(&self) -> View<'_> {
        View {
            branch: self.branch,
            scenario: self.scenario(),
            trace: self.history.trace(),
            timeline: self.history.timeline(),
            setting_changes: self.history.setting_changes(),
            words: self.history.words(),
            violations: self.history.violations(),
            linearizable: self.history.linearizable(),
            known_until: self.history.known_until(),
            limit: self.history.limit(),
            cluster: &self.state.cluster,
            monitor: self.history.monitor(),
            seq: self.state.seq,
            at: self.at,
            violations_so_far: self.violations(),
            linearizable_so_far: self.linearizable(),
        }
    }

    /// Everything about the moment at the playhead.
    ///
    /// Of each log, the frame contains at most `log_count` entries, starting at index `log_from`. If `log_from` is 0, these are the last
    /// `log_count - 2` entries of the longest log, which leaves room to draw the next ones.
    #[must_use]
    pub fn frame(&self, log_from: Index, log_count: u32) -> Frame {
        self.view().frame(log_from, log_count)
    }

    /// The [`frame`](Session::frame) without the messages in flight, which are most of it.
    #[must_use]
    pub fn frame_without_messages(&self, log_from: Index, log_count: u32) -> Frame {
        self.view().frame_without_messages(log_from, log_count)
    }

    /// The messages that are in flight at any time from `from` to `to`, from the whole known history.
    ///
    /// Each message takes [`ARROW_FIELDS`](crate::view::ARROW_FIELDS) numbers:
    ///
    /// 1. the `seq` of the event that sent it
    /// 2. its id
    /// 3. the lane of the sender: servers count from 0, clients follow
    /// 4. the lane of the receiver
    /// 5. its kind: the position in [`PacketKind`](raft_trace::PacketKind), plus 100 for a reply that refuses, plus 200 for a
    ///    copy, plus 400 for a [heartbeat](MessageFacts::is_heartbeat)
    /// 6. the term of the sender, or 0
    /// 7. the time at which it was sent, in µs
    /// 8. the time at which it arrives or is lost, in µs
    /// 9. its fate: 0 in flight, 1 delivered, 2 lost on the way, 3 lost on arrival, 4 held by the user
    /// 10. the number of entries that it carries
    ///
    /// If there are more messages than a diagram can show, this omits some that resemble others: see [`Lanes::thinned`].
    #[must_use]
    pub fn arrows(&self, from: WorldTime, to: WorldTime) -> Vec<f64> {
        self.arrows_seen(from, to, WorldTime(u64::MAX))
    }

    /// The [`arrows`](Session::arrows) for a reader who has watched the run only until `seen`.
    #[must_use]
    pub fn arrows_seen(&self, from: WorldTime, to: WorldTime, seen: WorldTime) -> Vec<f64> {
        self.view().arrows(from, to, seen)
    }

    /// The facts of the messages that are sent, delivered or lost in `count` events from `from` on.
    #[must_use]
    pub fn messages(&self, from: Seq, count: u32) -> Vec<MessageFacts> {
        let (trace, arrows) = (self.trace(), self.history.timeline().arrows());
        let mut found = Vec::new();
        for event in &self.events(from, count) {
            if let Some(facts) = arrows.facts(trace, event) {
                found.push(facts);
            }
        }
        found
    }

    /// The lanes of the space-time diagram from `from` to `to`, from the whole known history.
    #[must_use]
    pub fn lanes(&self, from: WorldTime, to: WorldTime) -> Lanes {
        self.view().lanes(from, to)
    }

    /// The lanes of the picture `timeline` from `from` to `to`, from the whole known history.
    #[must_use]
    pub fn timeline_lanes(&self, from: WorldTime, to: WorldTime, with_timers: bool) -> TimelineLanes {
        self.view()
            .timeline_lanes(from, to, with_timers, &self.lost_writes(to))
    }

    /// The acknowledged writes that are lost at a time, in ascending order. With steps, their results decide.
    pub(super) fn lost_writes(&self, at: WorldTime) -> Vec<OpId> {
        let missing = || self.history.lost_writes(self.trace().seq_at(at));
        let steps = &self.scenario().steps;
        if steps.is_empty() || self.scenario().past().is_some_and(|past| at < past.until) {
            return missing();
        }
        let mut lost = Vec::new();
        for result in steps.iter().filter_map(|step| step.result.as_deref()) {
            if result.to <= at {
                lost.clone_from(&result.lost_writes);
            } else if result.from <= at && result.lost_writes != lost {
                // A result does not say when within its step a write went missing.
                let (earlier, missing) = (lost, missing());
                lost = result.lost_writes.clone();
                lost.retain(|op| earlier.contains(op) || missing.contains(op));
            }
        }
        lost
    }

    /// Of those lanes, only the marks of violations.
    #[must_use]
    pub fn violation_marks(&self, from: WorldTime, to: WorldTime) -> Vec<LaneMark> {
        self.view().violation_marks(from, to)
    }

    /// Whether an expectation such as `leader S1` holds at the playhead. One that this scenario cannot have does not hold.
    #[must_use]
    pub fn holds(&self, expectation: &str) -> bool {
        let expected = self.scenario().parse_expected(expectation);
        expected.is_ok_and(|it| is_true(&it, self.view().moment(), self.violations(), self.linearizable()))
    }

    /// The facts at the playhead, by the rules that are on there.
    #[must_use]
    pub fn facts(&self) -> Facts<'_> {
        self.view().facts()
    }

    /// Whether any server had committed the entry of this term at this index before an event.
    #[must_use]
    pub fn was_committed(&self, index: Index, term: Term, before: Seq) -> bool {
        self.history.monitor().committed_term(index) == Some(term)
            && self.history.timeline().commits_of(index, before).next().is_some()
    }

    /// The logs that the disks have at the playhead.
    #[must_use]
    pub fn disk_logs(&self) -> DiskLogs {
        self.view().moment().disk_logs(None)
    }

    /// All entries that a server has at the playhead, including those that its snapshot has replaced. If the server is down, these are
    /// the entries with which it would restart.
    #[must_use]
    pub fn whole_log(&self, id: NodeId) -> Vec<LogCell> {
        let Some(server) = self.state.cluster.server(id) else {
            return Vec::new();
        };
        let mut cells = Vec::new();
        let add = &mut |index, entry: &Entry| cells.push(cell((index, entry), self.history.words()));
        // Following the logs takes time, and only a snapshot needs it.
        if server.snapshot.is_some() {
            let (_, logs) = &*self.history.followed_logs(self.seq());
            logs.positions().visit_backwards(server, add);
        } else {
            LogPositions::default().visit_backwards(server, add);
        }
        cells.reverse();
        cells
    }

    /// The operation with this number.
    #[must_use]
    pub fn operation(&self, id: OpId) -> Option<WordedOperation> {
        let op = self.history.timeline().get_op(id)?;
        Some(self.history.words().worded(id, op.operation.clone()))
    }

    /// The event that starts a client's `nth` operation, counted from 1, if the known history has it.
    #[must_use]
    pub fn invocation(&self, client: ClientId, nth: u32) -> Option<Seq> {
        Some(self.history.timeline().nth_op(client, nth)?.invoked_seq)
    }

    /// The setting that this event has changed.
    #[must_use]
    pub fn changed_setting(&self, seq: Seq) -> Option<Setting> {
        self.view().setting_changed_by(seq)
    }

    /// The event with which a server learned that an entry is committed, if that was before the playhead.
    #[must_use]
    pub fn committed(&self, server: NodeId, index: Index) -> Option<Seq> {
        self.history.timeline().committed(server, index, self.seq())
    }

    /// The servers, entries, operations and events that the violations at this event involve. Empty if the event violates nothing.
    #[must_use]
    pub fn violation_context(&self, seq: Seq) -> ViolationContext {
        self.view().violation_context(seq)
    }
}

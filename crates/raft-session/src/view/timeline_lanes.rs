//! A window of the picture `timeline`.

use super::frame::{
    IsolationSpan, Lanes, LeaseSpan, MarkKind, OutageSpan, TermSpan, TimelineLanes, TimerSpan,
};
use super::names::names;
use super::periods::{OPEN, Window};
use super::source::View;
use super::window::lane_span;
use raft_core::NodeId;
use raft_trace::server_set::contains;
use raft_trace::{OpId, WorldTime};

/// The number of periods that a lane can tell apart: one for every two or three pixels.
const MAX_PERIODS: u64 = 300;

/// The same for the servers of a cluster that is too large to be drawn one by one.
const MAX_PERIODS_OF_MANY: u64 = 80;

/// The marks that no span or period shows. A restart can reset a server's configuration.
fn is_shown(kind: MarkKind) -> bool {
    use MarkKind::{ClockJumped, Configuration, Cut, Disk, Healed, Restarted, Setting, Snapshot, Transfer};
    matches!(
        kind,
        Cut | Healed | Setting | ClockJumped | Disk | Configuration | Transfer | Snapshot | Restarted
    )
}

impl View<'_> {
    /// `lost` are the sorted ids of all lost writes.
    pub(crate) fn timeline_lanes(
        &self,
        from: WorldTime,
        to: WorldTime,
        with_timers: bool,
        lost: &[OpId],
    ) -> TimelineLanes {
        let window = Window { from, to };
        let (timeline, servers) = (self.timeline, self.timeline.servers());
        let limit = if servers > super::frame::ONE_BY_ONE {
            MAX_PERIODS_OF_MANY
        } else {
            MAX_PERIODS
        };
        let known = |at: WorldTime| at.min(self.known_until).0;
        let name = |lane: usize| NodeId(lane as u32 + 1).to_string();
        let (ops, thinned) = self.ops_in(window, lost);
        let shown_ids = ops.iter().map(|op| op.op);
        let lost_writes = shown_ids.filter(|id| lost.binary_search(id).is_ok()).collect();
        let mut result = TimelineLanes {
            lanes: Lanes {
                marks: self.marks_in(window, is_shown).0,
                walls: self.partitions_in(window),
                ops,
                thinned,
                ..Lanes::default()
            },
            lost_writes,
            isolations: self.isolations_in(window),
            known_us: self.known_until.0,
            ..TimelineLanes::default()
        };
        for lane in 0..servers {
            for (span, to) in timeline.visible_spans(lane, window, limit) {
                result
                    .lanes
                    .spans
                    .push(lane_span(lane, &span, WorldTime(known(to))));
            }
            for lease in timeline.leases.held[lane].visible(window, limit) {
                result.leases.push(LeaseSpan {
                    server: name(lane),
                    from_us: lease.from.0,
                    to_us: known(lease.to),
                    term: lease.value.term,
                    successor_us: lease.value.successor.map(|at| at.0),
                });
            }
        }
        for period in timeline.leadership.terms.visible(window, MAX_PERIODS) {
            let (leader, term) = period.value;
            result.terms.push(TermSpan {
                from_us: period.from.0,
                to_us: known(period.to),
                leader: leader.map(|id| id.to_string()),
                term,
            });
        }
        for outage in timeline.leadership.outages.visible(window, MAX_PERIODS) {
            result.outages.push(OutageSpan {
                from_us: outage.from.0,
                to_us: known(outage.to),
                continues: outage.to == OPEN,
            });
        }
        if with_timers {
            for timer in timeline.timers.within(self.trace, window, limit) {
                result.timers.push(TimerSpan {
                    server: name(timer.value.lane.into()),
                    from_us: timer.from.0,
                    to_us: known(timer.to),
                    deadline_us: timer.value.deadline.0,
                    fired: timer.value.fired,
                });
            }
        }
        result
    }

    fn isolations_in(&self, window: Window) -> Vec<IsolationSpan> {
        let mut spans = Vec::new();
        for period in self.timeline.leadership.isolations.visible(window, MAX_PERIODS) {
            let ids = (1..=self.timeline.servers() as u32).map(NodeId);
            spans.push(IsolationSpan {
                from_us: period.from.0,
                to_us: period.to.min(self.known_until).0,
                servers: names(ids.filter(|id| contains(period.value, *id))),
            });
        }
        spans
    }
}

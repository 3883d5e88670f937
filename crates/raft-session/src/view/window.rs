//! A window of the space-time diagram, limited to what a diagram can show.

use super::arrows::{Arrow, Fate};
use super::frame::{CutFrame, LaneMark, LaneSpan, Lanes, MarkKind, OpFrame, OpOutcome, WallSpan};
use super::labels;
use super::lane::Span;
use super::periods::Window;
use super::source::View;
use super::timeline::Mark;
use crate::step_wording;
use raft_core::{NodeId, WriteId};
use raft_scenario::{Scope, Setting, ToldStep};
use raft_trace::linearizability::{Verdict, When};
use raft_trace::{Endpoint, Event, OpId, Outcome, Property, Seq, Violation, WorldTime};

/// The largest number of arrows in a window. More cannot be told apart and are slow to draw.
const MAX_ARROWS: usize = 4_000;

/// The largest number of spans, of marks and of operations, for the same reason.
const MAX_OTHERS: usize = 1_000;

/// Beyond this many changes of the network in a window, short partitions are left out.
const MAX_PARTITIONS: u64 = 200;

/// The writes to disks are shown only in windows with at most this many events.
const MAX_READ: u32 = 6_000;

/// How many events before the window are searched for writes that became durable in it.
const LOOKBACK: u32 = 200;

/// The number of values that [`Session::arrows`](crate::session::Session::arrows) returns for each message.
pub const ARROW_FIELDS: usize = 10;

impl View<'_> {
    pub(crate) fn arrows(&self, from: WorldTime, to: WorldTime, seen: WorldTime) -> Vec<f64> {
        let window = Window { from, to };
        let arrows = self
            .timeline
            .arrows()
            .among(self.cluster.servers.len(), self.trace, from, to);
        // A message can represent its neighbours of the same kind. So heartbeats do not hide entries.
        let group = |a: &Arrow| {
            let kind = a.kind as usize * 3 + usize::from(a.refused) + 2 * usize::from(a.is_heartbeat);
            (kind * 18 + usize::from(a.from_lane)) * 18 + usize::from(a.to_lane)
        };
        let (arrows, _) = thin(arrows, MAX_ARROWS, window, group, |a| a.sent_at);
        let sent = arrows.iter().filter(|arrow| arrow.sent_at <= seen);
        sent.flat_map(|arrow| row(&self.as_seen_at(arrow, seen)))
            .collect()
    }

    /// A message whose fate is decided later is still on its way to its planned arrival.
    fn as_seen_at(&self, arrow: &Arrow, seen: WorldTime) -> Arrow {
        let mut arrow = *arrow;
        if arrow.end_at > seen && arrow.fate != Fate::Held {
            if arrow.fate == Fate::Lost
                && let Some(sent) = self.trace.get(arrow.sent_seq)
                && let Event::Sent { arrives, .. } | Event::Duplicated { arrives, .. } = sent.event
            {
                arrow.end_at = arrives;
            }
            arrow.fate = Fate::InFlight;
        }
        arrow
    }

    pub(crate) fn lanes(&self, from: WorldTime, to: WorldTime) -> Lanes {
        let window = Window { from, to };
        let (spans, spans_thinned) = self.spans_in(window);
        let (marks, marks_thinned) = self.marks_in(window, |_| true);
        let (commits, commits_thinned) = self.commits_in(window);
        let (ops, ops_thinned) = self.ops_in(window, &[]);
        let arrows = self.timeline.arrows();
        let arrows_thinned = arrows.are_more_than(MAX_ARROWS, self.trace, from, to);
        Lanes {
            spans,
            marks,
            commits,
            ops,
            walls: self.partitions_in(window),
            writes: self.writes_in(window),
            thinned: spans_thinned || marks_thinned || commits_thinned || ops_thinned || arrows_thinned,
        }
    }

    /// Whether this lane's server exists at the playhead. A window can reach beyond the playhead, to where servers are added.
    fn has_lane(&self, lane: u8) -> bool {
        usize::from(lane) < self.cluster.servers.len()
    }

    fn spans_in(&self, window: Window) -> (Vec<LaneSpan>, bool) {
        let (mut spans, mut thinned) = (Vec::new(), false);
        let servers = self.cluster.servers.len();
        for lane in 0..servers {
            let (all, end) = self.timeline.spans_in(lane, window.from, window.to);
            let end = end.unwrap_or(self.known_until);
            let (kept, fewer) = thin(all, MAX_OTHERS / servers, window, |_| 0, |span| span.from);
            let ends = kept.iter().skip(1).map(|span| span.from).chain([end]);
            spans.extend(kept.iter().zip(ends).map(|(span, to)| lane_span(lane, span, to)));
            thinned |= fewer;
        }
        (spans, thinned)
    }

    pub(super) fn marks_in(&self, window: Window, is_wanted: fn(MarkKind) -> bool) -> (Vec<LaneMark>, bool) {
        let group = |mark: &Mark| mark.kind as usize * 10 + mark.lane.map_or(9, usize::from);
        let mut marks = self.timeline.marks_in(window.from, window.to);
        marks.retain(|mark| is_wanted(mark.kind) && mark.lane.is_none_or(|lane| self.has_lane(lane)));
        marks.retain(|mark| !self.marks_write_setting(mark));
        // Snapshots are routine under load, and must not crowd out rarer marks.
        if marks.len() > MAX_OTHERS {
            marks.retain(|mark| mark.kind != MarkKind::Snapshot);
        }
        let (marks, thinned) = thin(marks, MAX_OTHERS, window, group, |mark| mark.at);
        let mut marks: Vec<LaneMark> = marks.iter().map(|mark| self.lane_mark(mark)).collect();
        self.add_violation_marks(window, &mut marks);
        (marks, thinned)
    }

    pub(crate) fn violation_marks(&self, from: WorldTime, to: WorldTime) -> Vec<LaneMark> {
        let mut marks = Vec::new();
        self.add_violation_marks(Window { from, to }, &mut marks);
        marks
    }

    fn add_violation_marks(&self, window: Window, marks: &mut Vec<LaneMark>) {
        let not_linearizable = match self.linearizable {
            Verdict::No { since, .. } if window.contains(since.at) => Some(*since),
            _ => None,
        };
        let not_linearizable = not_linearizable.map(|since| violation_mark(since, Property::Linearizability));
        let violations = self
            .violations
            .iter()
            .filter(|v| v.property() != Property::Linearizability && window.contains(v.at))
            .map(|v: &Violation| violation_mark(When { seq: v.seq, at: v.at }, v.property()));
        for mark in violations.chain(not_linearizable) {
            marks.insert(marks.partition_point(|other| other.seq <= mark.seq), mark);
        }
    }

    fn commits_in(&self, window: Window) -> (Vec<[u64; 2]>, bool) {
        let mut all = self.timeline.commits_in(window.from, window.to);
        all.retain(|commit| self.has_lane(commit.lane));
        let (kept, thinned) = thin(all, MAX_OTHERS, window, |c| c.lane.into(), |c| c.at);
        let rows = kept.iter().map(|commit| [commit.lane.into(), commit.at.0]);
        (rows.collect(), thinned)
    }

    pub(super) fn partitions_in(&self, window: Window) -> Vec<WallSpan> {
        let all = self.timeline.partitions();
        let times = |i: u64| Window {
            from: all[i as usize].from,
            to: all.get(i as usize + 1).map_or(self.known_until, |next| next.from),
        };
        let names = |group: &Vec<Endpoint>| group.iter().map(ToString::to_string).collect();
        let mut walls = Vec::new();
        for i in window.visible(all.len() as u64, MAX_PARTITIONS, &times) {
            let network = &all[i as usize].network;
            if !(network.groups.is_empty() && network.cuts.is_empty()) {
                walls.push(WallSpan {
                    from_us: times(i).from.0,
                    to_us: times(i).to.0,
                    groups: network.groups.iter().map(names).collect(),
                    cuts: network.cuts.iter().map(cut).collect(),
                });
            }
        }
        walls
    }

    /// The writes to disks, and when each became durable. Empty if the window has too many events to read them for every drawing.
    fn writes_in(&self, window: Window) -> Vec<[u64; 3]> {
        let (first, last) = (self.trace.seq_at(window.from).0, self.trace.seq_at(window.to).0);
        if last - first > MAX_READ {
            return Vec::new();
        }
        let mut writes = Vec::new();
        let mut unsynced: Vec<(usize, WriteId)> = Vec::new(); // positions in `writes`
        let begin = Seq(first.saturating_sub(LOOKBACK));
        for event in self.trace.iter_from(begin).take((last - begin.0) as usize) {
            match event.event {
                Event::Written { server, ref write } if self.cluster.server(server).is_some() => {
                    unsynced.push((writes.len(), write.id));
                    writes.push([u64::from(server.0) - 1, event.at.0, 0]);
                }
                Event::Synced { server, through } => unsynced.retain(|(place, id)| {
                    let write: &mut [u64; 3] = &mut writes[*place];
                    let synced = write[0] == u64::from(server.0) - 1 && *id <= through;
                    if synced {
                        write[2] = event.at.0;
                    }
                    !synced
                }),
                // A power failure loses the unsynced writes. After a crash of the process, the restart syncs them, which is not shown.
                Event::Crashed { server } | Event::PoweredOff { server, .. } => {
                    unsynced.retain(|(place, _)| writes[*place][0] != u64::from(server.0) - 1);
                }
                _ => {}
            }
        }
        writes
    }

    fn lane_mark(&self, mark: &Mark) -> LaneMark {
        let lane = mark.lane.map(|lane| NodeId(u32::from(lane) + 1));
        // A setting of one server's disk or clock is marked as an event of that disk or clock.
        let (kind, server) = match self.setting_changed_by(mark.seq) {
            Some(Setting::Drift(Scope::Server(id), _)) => (MarkKind::ClockJumped, Some(id)),
            Some(
                Setting::Disk(Scope::Server(id), _)
                | Setting::Write(Scope::Server(id), _)
                | Setting::Fsync(Scope::Server(id), _),
            ) => (MarkKind::Disk, Some(id)),
            _ => (mark.kind, lane),
        };
        let is_named = matches!(
            kind,
            MarkKind::Configuration
                | MarkKind::Transfer
                | MarkKind::Snapshot
                | MarkKind::Setting
                | MarkKind::Disk
                | MarkKind::ClockJumped
        );
        let event = is_named.then(|| self.trace.get(mark.seq)).flatten();
        LaneMark {
            words: event.and_then(|event| labels::mark_words(&event.event)),
            at_us: mark.at.0,
            seq: mark.seq,
            server: server.map(|id| id.to_string()),
            kind,
            text: self.mark_text(mark),
            property: None,
        }
    }

    fn mark_text(&self, mark: &Mark) -> String {
        // The event does not say whether a caption among steps holds.
        let ends_here = |step: &ToldStep| step.result.as_ref().is_some_and(|result| result.to == mark.at);
        if mark.kind == MarkKind::Said
            && let Some(position) = self.scenario.steps.iter().position(ends_here)
        {
            return step_wording::caption(self.scenario, position);
        }
        let is_removed = |lane: u8| {
            self.timeline
                .removals
                .is_removed(NodeId(u32::from(lane) + 1), mark.seq)
        };
        match mark.kind {
            MarkKind::Crashed if mark.lane.is_some_and(is_removed) => "removed".into(),
            MarkKind::Timeout => "timeout".into(),
            MarkKind::Elected => format!("leader of term {}", mark.term),
            MarkKind::SteppedDown => format!("follower, term {}", mark.term),
            _ => self
                .trace
                .get(mark.seq)
                .map_or_else(String::new, |event| labels::mark(&event.event)),
        }
    }

    pub(super) fn ops_in(&self, window: Window, lost: &[OpId]) -> (Vec<OpFrame>, bool) {
        let ops: Vec<OpId> = self.timeline.ops_in(window.from, window.to).collect();
        // Ordinary operations must not hide the few that went wrong.
        let group = |id: &OpId| {
            let op = self.timeline.op(*id);
            let is_ok = matches!(op.returned, Some((_, Outcome::Ok { .. })));
            let is_wrong = op.missed.is_some() || lost.binary_search(id).is_ok();
            op.client.0 as usize * 3 + usize::from(is_ok) + usize::from(is_wrong)
        };
        let started = |op: &OpId| self.timeline.op(*op).invoked_at;
        let (ops, thinned) = thin(ops, MAX_OTHERS, window, group, started);
        let frames = ops.iter().map(|op| self.op_frame(*op));
        (frames.collect(), thinned)
    }

    /// An operation with its result, if the known history contains it.
    pub(super) fn op_frame(&self, id: OpId) -> OpFrame {
        let op = self.timeline.op(id);
        let returned = op.returned.as_ref();
        let value = match returned {
            Some((_, Outcome::Ok { value, .. })) => value.as_ref().map(ToString::to_string),
            _ => None,
        };
        let operation = self.words.worded(id, op.operation.clone());
        OpFrame {
            op: id,
            client: op.client.to_string(),
            nth: self.timeline.nth_of(id),
            text: operation.label(),
            operation,
            seq: op.invoked_seq,
            invoked_us: op.invoked_at.0,
            returned_us: returned.map(|(at, _)| at.0),
            outcome: returned.map_or(OpOutcome::Waiting, |(_, outcome)| outcome.into()),
            value,
            stale: op.missed.is_some(),
        }
    }
}

/// Reduces a list to about `limit` items, and tells whether that was necessary.
///
/// The window is divided into equal slices. Of the items of one group that start in the same slice, the first stays. Slices start at
/// multiples of their length, so that the choice stays the same while the user moves the window.
fn thin<T>(
    mut items: Vec<T>,
    limit: usize,
    window: Window,
    group: impl Fn(&T) -> usize,
    start: impl Fn(&T) -> WorldTime,
) -> (Vec<T>, bool) {
    let thinned = items.len() > limit;
    let mut slice = (window.to.0.saturating_sub(window.from.0) / limit as u64).max(1);
    while items.len() > limit && slice < u64::MAX / 2 {
        let mut last: Vec<Option<u64>> = Vec::new();
        items.retain(|item| {
            let (group, current) = (group(item), start(item).0 / slice);
            if last.len() <= group {
                last.resize(group + 1, None);
            }
            last[group].replace(current) != Some(current)
        });
        slice *= 2;
    }
    (items, thinned)
}

fn row(arrow: &Arrow) -> [f64; ARROW_FIELDS] {
    [
        f64::from(arrow.sent_seq.0),
        f64::from(arrow.id.0),
        f64::from(arrow.from_lane),
        f64::from(arrow.to_lane),
        f64::from(
            arrow.kind as u16
                + 100 * u16::from(arrow.refused)
                + 200 * u16::from(arrow.copy)
                + 400 * u16::from(arrow.is_heartbeat),
        ),
        f64::from(arrow.term),
        arrow.sent_at.0 as f64,
        arrow.end_at.0 as f64,
        f64::from(arrow.fate as u8),
        f64::from(arrow.entries),
    ]
}

pub(super) fn lane_span(lane: usize, span: &Span, to: WorldTime) -> LaneSpan {
    LaneSpan {
        server: NodeId(lane as u32 + 1).to_string(),
        from_us: span.from.0,
        to_us: to.0,
        role: span.role,
        term: span.term,
        up: span.up,
        removed: (span.removed && !span.up).then_some(true),
        outage: span.outage,
    }
}

fn cut((from, to): &(Endpoint, Endpoint)) -> CutFrame {
    CutFrame {
        from: from.to_string(),
        to: to.to_string(),
    }
}

fn violation_mark(when: When, property: Property) -> LaneMark {
    LaneMark {
        at_us: when.at.0,
        seq: when.seq,
        server: None,
        kind: MarkKind::Violation,
        text: match property {
            Property::Linearizability => "not linearizable".into(),
            other => other.to_string(),
        },
        words: None,
        property: Some(property),
    }
}

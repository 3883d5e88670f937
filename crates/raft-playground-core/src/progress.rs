//! What a leader knows about each follower, and what it may send next (§5.3, thesis 3.5; pipelining: thesis 10.2.2).
//!
//! The leader starts in state `Probe`. Until it knows where the follower's log matches its own, it sends AppendEntries without entries, one at
//! a time. Then it sends entries: in state `Replicate`, up to `inflight` messages without waiting for replies. The first refusal shows that a
//! message was lost. The leader returns to `Probe`, sends one message with the missing entries, and continues when it is acknowledged. In
//! state `Snapshot`, the follower needs entries that are no longer in the log, and gets the snapshot.

use crate::{Configuration, Duration, Index, Instant, NodeId, Round};
use alloc::vec::Vec;

/// How a leader sends to a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "camelCase"))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum ProgressState {
    /// One AppendEntries at a time. It has no entries as long as the leader does not know where the logs match. This is the initial state.
    Probe,
    /// Up to `inflight` AppendEntries without a reply.
    Replicate,
    /// The leader sent a snapshot and sends no entries until the follower has it.
    Snapshot,
}

/// What a leader knows about one other server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Progress {
    /// The id of the other server.
    pub server: NodeId,
    /// The next entry to send, or to send again if the messages in flight are lost.
    pub next_index: Index,
    /// The last index up to which the two logs are known to match.
    pub match_index: Index,
    /// The latest round of heartbeats that this server answered.
    pub(crate) answered_round: Round,
    /// Whether this server answered since the leader last looked (CheckQuorum, thesis 6.2). At first this is true: a new leader has just
    /// received votes, and a server that was just added had no time to answer.
    pub(crate) answered_since_look: bool,
    /// When this server last answered, or else when the leader began to wait for it. Tracked only with a quorum timeout.
    pub(crate) silent_since: Option<Instant>,
    /// Whether this server is in `voters` and in `outgoing` of the configuration.
    pub(crate) is_voter_in: [bool; 2],
    /// The last index of the latest snapshot that was sent to this server. 0 if none was.
    pub(crate) latest_snapshot: Index,
    in_flight: InFlight,
    /// The last entry that was sent before the latest heartbeat.
    sent_before_heartbeat: Index,
    /// The latest round when entries were sent again. A refusal of an earlier round does not concern them.
    resent_in: Round,
    /// The leader's latest round when `match_index` last rose. The follower had these entries before every later round.
    matched_in: Round,
}

/// The messages that were sent and not answered yet.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum InFlight {
    /// The last index that the single AppendEntries in flight covers, if there is one.
    Probe(Option<Index>),
    /// The last index that each AppendEntries in flight covers, oldest first. In this state `next_index` is always `match_index` + 1.
    Replicate(Vec<Index>),
    /// The last index of the snapshot, and when it was sent, in the leader's running time.
    Snapshot(Index, Instant),
}

impl Progress {
    pub(crate) fn new(server: NodeId, next_index: Index, configuration: &Configuration) -> Progress {
        Progress {
            server,
            next_index,
            match_index: Index(0),
            answered_round: Round(0),
            answered_since_look: true,
            silent_since: None,
            is_voter_in: configuration.voter_lists_with(server),
            latest_snapshot: Index(0),
            in_flight: InFlight::Probe(None),
            sent_before_heartbeat: Index(0),
            resent_in: Round(0),
            matched_in: Round(0),
        }
    }

    /// How the leader currently sends to this server.
    #[must_use]
    pub fn state(&self) -> ProgressState {
        match self.in_flight {
            InFlight::Probe(_) => ProgressState::Probe,
            InFlight::Replicate(_) => ProgressState::Replicate,
            InFlight::Snapshot(..) => ProgressState::Snapshot,
        }
    }

    /// The part of this state that [`crate::Note::Progress`] reports.
    pub(crate) fn reported_state(&self) -> (ProgressState, Index, Index) {
        (self.state(), self.next_index, self.match_index)
    }

    /// Whether the two logs are known to match up to the next entry to send (thesis 3.5). Two empty logs match.
    pub(crate) fn is_matched(&self) -> bool {
        self.match_index.next() == self.next_index
    }

    /// The first entry that was not sent yet.
    pub(crate) fn next_unsent(&self) -> Index {
        match &self.in_flight {
            InFlight::Probe(_) => self.next_index,
            InFlight::Replicate(ends) => ends.last().map_or(self.next_index, |end| end.next()),
            InFlight::Snapshot(end, _) => end.next(),
        }
    }

    /// Whether the leader may send another AppendEntries now.
    pub(crate) fn can_send(&self, inflight: u32) -> bool {
        match &self.in_flight {
            InFlight::Probe(awaited) => awaited.is_none(),
            InFlight::Replicate(ends) => ends.len() < inflight.max(1) as usize,
            InFlight::Snapshot(..) => false,
        }
    }

    /// Records that the leader sent entries up to `end`.
    pub(crate) fn on_sent(&mut self, end: Index) {
        match &mut self.in_flight {
            InFlight::Probe(awaited) => *awaited = Some(end),
            InFlight::Replicate(ends) => ends.push(end),
            InFlight::Snapshot(..) => {}
        }
    }

    /// Records that the leader sent a snapshot that ends at `end`.
    pub(crate) fn on_snapshot_sent(&mut self, end: Index, now: Instant) {
        self.in_flight = InFlight::Snapshot(end, now);
        self.latest_snapshot = end;
    }

    /// The entry that a heartbeat names, to ask whether the follower has received everything up to it. Entries that were sent after the
    /// previous heartbeat may still be on their way, so the heartbeat does not ask for them.
    pub(crate) fn heartbeat_index(&self) -> Index {
        match self.in_flight {
            InFlight::Probe(_) if !self.is_matched() => self.next_index.prev(),
            InFlight::Probe(_) | InFlight::Replicate(_) => self.sent_before_heartbeat.max(self.match_index),
            InFlight::Snapshot(end, _) => end,
        }
    }

    /// Records that the leader sent a heartbeat.
    pub(crate) fn on_heartbeat_sent(&mut self) {
        self.sent_before_heartbeat = match &self.in_flight {
            InFlight::Probe(Some(end)) => *end,
            _ => self.next_unsent().prev(),
        };
    }

    /// Records that the leader's log no longer contains the entries up to `base`. If the next entry to try is among them, the leader tries
    /// the entry after `base` instead. If the follower refuses that too, it needs the snapshot. Returns whether anything changed.
    pub(crate) fn on_log_compacted(&mut self, base: Index) -> bool {
        let forgotten = matches!(self.in_flight, InFlight::Probe(_)) && self.next_index <= base;
        if forgotten {
            self.next_index = base.next();
            self.in_flight = InFlight::Probe(None);
        }
        forgotten
    }

    /// Records that the follower's log matches up to `index`. Returns whether the reply was useful: it was new, or the leader waited for
    /// it.
    pub(crate) fn on_acknowledged(&mut self, index: Index, latest_round: Round) -> bool {
        let is_new = index > self.match_index;
        if is_new {
            self.match_index = index;
            self.matched_in = latest_round;
        }
        self.next_index = self.next_index.max(index.next());
        let awaited = match &mut self.in_flight {
            InFlight::Probe(awaited) => awaited.is_some_and(|end| index >= end),
            InFlight::Replicate(ends) => {
                while ends.first().is_some_and(|end| *end <= index) {
                    ends.remove(0);
                }
                false // messages in flight end after `match_index`, so a reply to one is always new
            }
            InFlight::Snapshot(end, _) => index >= *end,
        };
        if awaited {
            self.in_flight = InFlight::Replicate(Vec::new());
        }
        is_new || awaited
    }

    /// Records that the logs do not match at `index`. The leader tries `retry` next, but nothing at or before `match_index`. Returns
    /// whether the reply was useful.
    pub(crate) fn on_refused(&mut self, index: Index, retry: Index, refusal: &Refusal) -> bool {
        if index <= self.match_index && refusal.round > self.matched_in {
            // The follower's disk has lost entries that the follower acknowledged. Nothing is known about its log any more.
            self.match_index = Index(0);
            self.next_index = retry.min(index).max(Index(1));
            self.in_flight = InFlight::Probe(None);
            return true;
        }
        let is_new = index > self.match_index
            && match self.in_flight {
                InFlight::Probe(end) if self.is_matched() => {
                    end == Some(index) && refusal.round > self.resent_in
                }
                InFlight::Probe(end) => end == Some(index),
                InFlight::Replicate(_) => true,
                InFlight::Snapshot(end, sent_at) => {
                    index >= end && refusal.now.since(sent_at) >= refusal.snapshot_timeout
                }
            };
        if is_new {
            if !self.is_matched() {
                self.next_index = retry.min(index).max(self.match_index.next());
            }
            self.in_flight = InFlight::Probe(None);
            self.sent_before_heartbeat = Index(0);
            self.resent_in = refusal.latest_round;
        }
        is_new
    }
}

/// When a follower refused an AppendEntries.
pub(crate) struct Refusal {
    /// The round of the refused message.
    pub(crate) round: Round,
    /// The leader's latest round.
    pub(crate) latest_round: Round,
    /// When the leader received it, in its running time.
    pub(crate) now: Instant,
    /// A snapshot that was sent at least this long ago counts as lost if the follower still lacks it.
    pub(crate) snapshot_timeout: Duration,
}

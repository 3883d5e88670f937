//! What becomes of one message, and why. A copy of the world repeats the message's arrival, or runs ahead to it.

use super::Session;
use crate::view::cell;
use crate::view::facts::{LISTED_ENTRIES, RaftCheck, ReplayedStep, message_checks};
use crate::view::frame::LogCell;
use raft_core::{Body, Duration, Index, Input};
use raft_sim::World;
use raft_trace::{Event, LostBecause, MessageId, OperationWords, Packet, Seq, TraceEvent, WorldTime};
use serde::Serialize;

/// A message is followed for at most this many events. Simulating them takes about one frame of the page.
const MAX_EVENTS: u32 = 50_000;
/// A step can apply thousands of entries.
const MAX_EFFECTS: usize = 64;
/// A replay begins at most this long before the arrival, so that it does not change all that happened while a message was held.
const REPLAY_LEAD: Duration = Duration::millis(100);

/// A message, and what its receiver does with it in this run.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessageInspection {
    /// The id of the message.
    pub id: MessageId,
    /// The event that sent or duplicated it.
    pub seq: Seq,
    /// The time of that event.
    pub sent_us: u64,
    /// Its fields.
    pub packet: Packet,
    /// The first entries that it carries.
    pub entries: Vec<LogCell>,
    /// What becomes of it.
    pub delivery: MessageDelivery,
    /// Why it is lost, if it is.
    pub lost_because: Option<LostBecause>,
    /// When it arrives if nothing interferes.
    pub due_us: u64,
    /// When it is handled or lost.
    pub at_us: Option<u64>,
    /// When to switch a rule off to replay its arrival without that rule.
    pub replay_us: u64,
    /// The receiver's checks, in order. Only the built-in Raft has any.
    pub checks: Vec<RaftCheck>,
    /// The reply of the built-in Raft, which may have to wait for the disk.
    pub reply: Option<Packet>,
    /// The first events of the moment in which it is handled.
    pub effects: Vec<TraceEvent>,
}

/// What becomes of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum MessageDelivery {
    /// The receiver handles it.
    Handled,
    /// It is lost on the way, or the receiver is down.
    Lost,
    /// It is held, and nothing delivers it soon.
    Held,
    /// The receiver is paused or busy, and does not get to it soon.
    Waiting,
    /// A snapshot arrives, but the receiver crashes or restores another one instead.
    Discarded,
}

impl Session {
    /// The message that this event sent or duplicated. The result does not depend on the playhead, and looks beyond the scenario's end.
    #[must_use]
    pub fn inspect_message(&self, seq: Seq) -> Option<MessageInspection> {
        let sent = self.trace().get(seq)?;
        let (Event::Sent { message, arrives, .. } | Event::Duplicated { message, arrives, .. }) = sent.event
        else {
            return None;
        };
        let packet = self.packet(seq)?;
        let (ended, is_held) = self.history.timeline().arrows().end_of(self.trace(), &sent)?;
        let mut inspection = MessageInspection {
            id: message,
            seq,
            sent_us: sent.at.0,
            entries: carried_entries(&packet, self.history.words()),
            packet,
            delivery: if is_held {
                MessageDelivery::Held
            } else {
                MessageDelivery::Waiting
            },
            lost_because: None,
            due_us: arrives.0,
            at_us: None,
            replay_us: sent.at.0 + 1,
            checks: Vec::new(),
            reply: None,
            effects: Vec::new(),
        };
        let start = self.position_before(ended.unwrap_or(self.trace().last_at()));
        inspection.follow(&mut self.world_at(start));
        if let Some(at) = inspection.at_us {
            inspection.replay_us = inspection.replay_us.max(at.saturating_sub(REPLAY_LEAD.0)).min(at);
        }
        Some(inspection)
    }

    /// The request that is answered by the reply which this event sent or duplicated.
    #[must_use]
    pub fn inspect_request(&self, seq: Seq) -> Option<MessageInspection> {
        let arrival = self.messages(seq, 1).first()?.answers?;
        self.inspect_message(self.trace().get(arrival)?.cause?)
    }

    /// The message that this event sent or duplicated.
    fn packet(&self, seq: Seq) -> Option<Packet> {
        match self.trace().get(seq)?.event {
            Event::Sent { packet, .. } => Some(packet),
            Event::Duplicated { message, .. } => {
                self.packet(self.history.timeline().arrows().original_of(message)?)
            }
            _ => None,
        }
    }

    /// The position before all events at this time, but after the servers have started.
    pub(super) fn position_before(&self, at: WorldTime) -> Seq {
        match at.0.checked_sub(1) {
            Some(earlier) => self.trace().seq_at(WorldTime(earlier)),
            None => self.first_position(),
        }
    }

    /// A copy of the world at a position between two moments. It does not stop at the scenario's end.
    pub(super) fn world_at(&self, position: Seq) -> World {
        self.history.world_at(&self.scenario().script, position)
    }
}

impl MessageInspection {
    /// Runs the world until the message is handled or lost.
    fn follow(&mut self, world: &mut World) {
        let receiver = match &self.packet {
            Packet::Raft { message } => Some(message.to),
            _ => None,
        };
        if let Some(receiver) = receiver {
            world.watch(receiver);
        }
        let (limit, mut delivered) = (world.seq().0 + MAX_EVENTS, None);
        while world.seq().0 < limit {
            let is_built_in = receiver.is_some_and(|receiver| world.raft(receiver).is_some());
            self.effects.clear();
            if !world.step(&mut self.effects) {
                break;
            }
            for event in &self.effects {
                match event.event {
                    Event::Held { message } if message == self.id => self.delivery = MessageDelivery::Held,
                    Event::Hastened { message } if message == self.id => {
                        self.delivery = MessageDelivery::Waiting;
                    }
                    Event::Lost { message, because } if message == self.id => {
                        (self.delivery, self.lost_because) = (MessageDelivery::Lost, Some(because));
                    }
                    Event::Delivered { message } if message == self.id => {
                        delivered = Some(event.seq);
                        // The built-in Raft gets a snapshot only when the state machine has restored it.
                        self.delivery = if is_built_in {
                            MessageDelivery::Discarded
                        } else {
                            MessageDelivery::Handled
                        };
                    }
                    _ => {}
                }
            }
            for step in &world.take_watched_steps() {
                if let Input::Message(message) = &step.input
                    && Some(step.cause) == delivered
                {
                    let replayed = ReplayedStep::new(step, &[]);
                    self.delivery = MessageDelivery::Handled;
                    self.checks = message_checks(&replayed, message);
                    // A full disk stops the server before it replies.
                    let reply = world.raft(message.to).and(replayed.reply_to(message));
                    self.reply = reply.map(|reply| Packet::Raft {
                        message: reply.clone(),
                    });
                }
            }
            if matches!(self.delivery, MessageDelivery::Handled | MessageDelivery::Lost) {
                self.at_us = Some(world.now().0);
                break;
            }
        }
        let is_handled = self.delivery == MessageDelivery::Handled;
        self.effects.truncate(if is_handled { MAX_EFFECTS } else { 0 });
    }
}

fn carried_entries(packet: &Packet, words: &OperationWords) -> Vec<LogCell> {
    let mut cells = Vec::new();
    if let Packet::Raft { message } = packet
        && let Body::AppendEntries {
            prev_log_index,
            entries,
            ..
        } = &message.body
    {
        for (offset, entry) in (1..=LISTED_ENTRIES).zip(entries.iter()) {
            cells.push(cell(
                (Index(prev_log_index.0.saturating_add(offset)), entry),
                words,
            ));
        }
    }
    cells
}

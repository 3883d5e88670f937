//! The messages that a step loses without its line saying so.
//!
//! `to` says who takes part, which explains the loss of the requests that the step itself causes. It does not explain the loss of a vote
//! or an acknowledgement, or of a request that was under way before the step.

use super::moment::Moment;
use super::timeline::MomentNumber;
use raft_core::{Body, Message, Payload, Role};
use raft_scenario::MessageSummary;
use raft_sim::{Remark, World};
use raft_trace::{Endpoint, Event, MessageId, Packet, TraceEvent};

#[derive(Clone, Default)]
pub(crate) struct Losses {
    /// The messages on their way whose loss would have to be told.
    watched: Vec<(MessageId, Message)>,
    /// The messages that were waiting for their sender's disk when the current step began.
    unsent: Vec<Message>,
    /// What the current step has lost.
    pub(crate) lost: Vec<LostMessage>,
}

#[derive(Clone)]
pub(crate) struct LostMessage {
    pub(crate) moment: MomentNumber,
    pub(crate) summary: MessageSummary,
    /// The message, if its receiver needed it.
    pub(crate) needed: Option<Message>,
    /// Whether an earlier step has ended with it on its way, so that readers expect it to arrive.
    pub(crate) was_shown: bool,
}

impl Losses {
    pub(super) fn begin_step(&mut self, world: &World) {
        let earlier = std::mem::take(&mut self.watched);
        for transit in world.transits() {
            // The step that has doomed a message can end before the message is lost.
            let is_watched = match transit.is_doomed {
                true => earlier.iter().any(|(id, _)| *id == transit.id),
                false => !transit.is_held,
            };
            if is_watched && let Some(message) = needed(transit.packet, world) {
                self.watched.push((transit.id, message.clone()));
            }
        }
        self.unsent.clear();
        for id in world.server_ids() {
            for (packet, _) in world.waiting_for_disk(id) {
                self.unsent.extend(needed(packet, world).cloned());
            }
        }
    }

    pub(super) fn observe(
        &mut self,
        traced: &TraceEvent,
        moment: &Moment<'_>,
        is_wait: bool,
        now: MomentNumber,
    ) {
        match traced.event {
            // A `wait` lets all messages pass.
            Event::Sent {
                message: id,
                ref packet,
                ..
            } if !is_wait => {
                if let Some(message) = needed(packet, moment.world)
                    && (packet.kind().is_reply() || self.unsent.contains(message))
                {
                    self.watched.push((id, message.clone()));
                }
            }
            Event::Delivered { message } => self.watched.retain(|(id, _)| *id != message),
            Event::Lost { message, .. } => {
                let place = self.watched.iter().position(|(id, _)| *id == message);
                let needed = place
                    .map(|place| self.watched.swap_remove(place).1)
                    .filter(|message| is_needed(message, moment.world));
                let shown = moment.left_in_flight.iter().find(|(id, _)| *id == message);
                let is_due_to_step = matches!(
                    moment.world.remark(traced.seq),
                    Some(Remark::LeftOut | Remark::SenderStopped)
                );
                let summary = match (shown, &needed) {
                    // The picture shows that the receiver is down, and draws no arrow to it.
                    (Some((_, summary)), _) if is_to_stopped_server(summary, moment.world) => return,
                    (Some((_, summary)), _) => *summary,
                    (None, Some(message)) if is_due_to_step => {
                        let message = message.clone();
                        MessageSummary::from(&Packet::Raft { message })
                    }
                    (None, _) => return,
                };
                self.lost.push(LostMessage {
                    moment: now,
                    summary,
                    needed,
                    was_shown: shown.is_some(),
                });
            }
            _ => {}
        }
    }
}

fn is_to_stopped_server(summary: &MessageSummary, world: &World) -> bool {
    matches!(summary.to, Endpoint::Server(id) if world.raft(id).is_none())
}

fn needed<'p>(packet: &'p Packet, world: &World) -> Option<&'p Message> {
    match packet {
        Packet::Raft { message } if is_needed(message, world) => Some(message),
        _ => None,
    }
}

/// Whether this message would take an election or an entry further, if it arrived now.
pub(crate) fn is_needed(message: &Message, world: &World) -> bool {
    let Some(receiver) = world.raft(message.to) else {
        return false;
    };
    let receiver_is = |role| receiver.role() == role && receiver.current_term() == message.term;
    let sender_is = |role| world.raft(message.from).is_some_and(|raft| raft.role() == role);
    let is_current = receiver.current_term() <= message.term;
    match message.body {
        Body::AppendEntriesReply {
            success: true, index, ..
        }
        | Body::InstallSnapshotReply { index } => {
            let mut followers = receiver.progress().iter();
            receiver_is(Role::Leader)
                && index > receiver.commit_index()
                && followers.any(|known| known.server == message.from && known.match_index < index)
        }
        Body::RequestVoteReply { granted } => granted && receiver_is(Role::Candidate),
        Body::PreVoteReply { granted, asked_in } => {
            granted && receiver.role() == Role::PreCandidate && receiver.current_term() == asked_in
        }
        Body::RequestVote { .. } => sender_is(Role::Candidate) && receiver.current_term() < message.term,
        Body::PreVote { .. } => sender_is(Role::PreCandidate) && is_current,
        Body::TimeoutNow => is_current,
        // `elect` ends with the winner's no-op on its way, so that the next step can choose who gets it.
        Body::AppendEntries {
            prev_log_index,
            ref entries,
            ..
        } => {
            let log = receiver.log();
            let mut index = prev_log_index;
            is_current
                && entries.iter().any(|entry| {
                    index = index.next();
                    entry.payload != Payload::Noop
                        && index > log.base().0
                        && log.term_at(index) != Some(entry.term)
                })
        }
        Body::InstallSnapshot { ref snapshot } => is_current && snapshot.last_index > receiver.commit_index(),
        _ => false,
    }
}

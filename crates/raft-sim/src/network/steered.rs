//! What the network loses while it is steered.

use super::Network;
use crate::arrival::Arrival;
use crate::recorder::{EventRecorder, Remark};
use raft_core::{Body, NodeId};
use raft_scenario::Steering;
use raft_trace::{Endpoint, Event, LostBecause, MessageId, Packet, PacketKind, WorldTime};
use std::cmp::Reverse;
use std::sync::Arc;

/// A message on its way.
#[derive(Clone, Copy, Debug)]
pub struct Transit<'a> {
    /// Its number.
    pub id: MessageId,
    /// Its content.
    pub packet: &'a Packet,
    /// When it is halfway.
    pub halfway: WorldTime,
    /// When it arrives, if nothing interferes.
    pub arrives: WorldTime,
    /// Whether the operator holds it.
    pub is_held: bool,
    /// Whether it will be lost halfway.
    pub is_doomed: bool,
}

/// What becomes of a message.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Passage {
    Arrives,
    Lost,
    /// It is lost without a trace, because its sender repeats it for as long as the step lasts.
    Suppressed,
}

fn passage(steering: &Steering, packet: &Packet) -> Passage {
    let (Endpoint::Server(from), Endpoint::Server(to)) = (packet.from(), packet.to()) else {
        return Passage::Arrives;
    };
    let replicates = |leader, follower| steering.from.contains(&leader) && steering.to.contains(&follower);
    let arrives = match packet.kind() {
        PacketKind::Heartbeat if !replicates(from, to) => return Passage::Suppressed,
        PacketKind::Heartbeat => true,
        PacketKind::AppendEntries | PacketKind::InstallSnapshot => {
            if steering
                .through
                .is_some_and(|through| last_entry(packet) > through.0)
            {
                return Passage::Suppressed;
            }
            replicates(from, to)
        }
        PacketKind::AppendEntriesReply | PacketKind::InstallSnapshotReply => replicates(to, from),
        _ => steering.among.contains(&from) && steering.among.contains(&to),
    };
    if arrives { Passage::Arrives } else { Passage::Lost }
}

/// The index of the last entry that a message carries or acknowledges, or 0.
fn last_entry(packet: &Packet) -> u64 {
    let Packet::Raft { message } = packet else {
        return 0;
    };
    match &message.body {
        Body::AppendEntries {
            prev_log_index,
            entries,
            ..
        } if !entries.is_empty() => prev_log_index.0 + entries.len() as u64,
        Body::InstallSnapshot { snapshot } => snapshot.last_index.0,
        Body::AppendEntriesReply {
            success: true, index, ..
        }
        | Body::InstallSnapshotReply { index } => index.0,
        _ => 0,
    }
}

impl Transit<'_> {
    /// The index of the last entry that it carries or acknowledges, or 0.
    #[must_use]
    pub fn last_entry(&self) -> u64 {
        last_entry(self.packet)
    }
}

impl Network {
    pub(crate) fn steering(&self) -> Option<&Steering> {
        self.steering.as_deref()
    }

    /// What becomes of a message that is sent now. A link that is cut loses it for its own reason.
    #[cold]
    pub(super) fn passage(&self, packet: &Packet) -> Passage {
        match self.steering().map(|steering| passage(steering, packet)) {
            Some(Passage::Lost) if self.links[self.position(packet.from(), packet.to())].open => {
                Passage::Lost
            }
            Some(Passage::Suppressed) => Passage::Suppressed,
            _ => Passage::Arrives,
        }
    }

    /// The new steering also applies to the messages on their way.
    pub(crate) fn steer(&mut self, steering: Option<Arc<Steering>>, recorder: &mut EventRecorder) {
        if let Some(steering) = &steering {
            self.lose(
                &|packet| passage(steering, packet) != Passage::Arrives,
                Remark::LeftOut,
                recorder,
            );
        }
        self.steering = steering;
    }

    /// A steered server that stops takes its messages to other servers with it.
    pub(crate) fn sender_stopped(&mut self, server: NodeId, recorder: &mut EventRecorder) {
        if self.steering.is_some() {
            let is_its = |packet: &Packet| {
                packet.from() == Endpoint::Server(server) && matches!(packet.to(), Endpoint::Server(_))
            };
            self.lose(&is_its, Remark::SenderStopped, recorder);
        }
    }

    /// Loses these messages, unless they are held: halfway if they have not got that far, so that pictures show it.
    fn lose(&mut self, is_lost: &dyn Fn(&Packet) -> bool, why: Remark, recorder: &mut EventRecorder) {
        for slot in 0..self.in_transit.len() as u32 {
            let is_held = self.held_since(slot).is_some();
            let Some(in_transit) = &mut self.in_transit[slot as usize] else {
                continue;
            };
            if is_held || !is_lost(&in_transit.packet) {
                continue;
            }
            let (message, sent) = (in_transit.message, in_transit.seq);
            let halfway = WorldTime(in_transit.sent_at.0.midpoint(in_transit.arrives.0));
            in_transit.is_left_out |= in_transit.drop_reason.is_none();
            let is_left_out = in_transit.is_left_out;
            let because = match in_transit.packet.kind() {
                PacketKind::Heartbeat => LostBecause::Suppressed,
                _ => *in_transit.drop_reason.get_or_insert(LostBecause::Dropped),
            };
            self.unschedule(slot);
            if why == Remark::SenderStopped || because == LostBecause::Suppressed || halfway <= recorder.at {
                self.remove(slot);
                if is_left_out {
                    recorder.remark(why);
                }
                recorder.record(sent, Event::Lost { message, because });
            } else {
                self.arrivals.push(Reverse(Arrival::new(halfway, message, slot)));
            }
        }
    }

    pub(crate) fn transits(&self) -> impl Iterator<Item = Transit<'_>> {
        self.in_flight().map(|(in_transit, held)| Transit {
            id: in_transit.message,
            packet: &in_transit.packet,
            halfway: WorldTime(in_transit.sent_at.0.midpoint(in_transit.arrives.0)),
            arrives: in_transit.arrives,
            is_held: held.is_some(),
            is_doomed: in_transit.drop_reason.is_some(),
        })
    }
}

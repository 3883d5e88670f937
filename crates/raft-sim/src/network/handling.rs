//! The operator's actions on single messages.

use super::{FASTEST, InTransit, Network, Phase, link_name};
use crate::arrival::Arrival;
use crate::recorder::EventRecorder;
use crate::seeded_rng::{Purpose, SeededRng};
use raft_scenario::{Settings, limits};
use raft_trace::{Event, Handling, LostBecause, MessageId, Packet, Plan};
use std::cmp::Reverse;

impl Network {
    /// Plans an action for the next matching message. To deliver a message, a matching message that is already held
    /// comes first, the oldest one if there are several. There can be [`limits::PLANS`] plans at a time; further plans
    /// are ignored.
    pub(crate) fn plan(&mut self, plan: Plan, recorder: &mut EventRecorder) {
        let oldest = self.held.iter().filter_map(|&(slot, _)| {
            let in_transit = self.in_transit[slot as usize].as_ref()?;
            plan.matches(&in_transit.packet)
                .then_some((in_transit.message, slot))
        });
        match (plan.handling, oldest.min()) {
            (Handling::Deliver, Some((_, slot))) => self.deliver_now(slot, recorder),
            _ if self.plans.len() < limits::PLANS => {
                self.plans.push(plan);
                let Plan {
                    handling,
                    kind,
                    from,
                    to,
                } = plan;
                recorder.record(
                    None,
                    Event::Planned {
                        handling,
                        kind,
                        from,
                        to,
                    },
                );
            }
            _ => {}
        }
    }

    /// Applies an action to a message, if it is on its way. If that duplicated the message, returns its packet.
    pub(crate) fn handle(
        &mut self,
        handling: Handling,
        message: MessageId,
        settings: &Settings,
        rng: SeededRng,
        recorder: &mut EventRecorder,
    ) -> Option<Packet> {
        let is_it =
            |in_transit: &Option<InTransit>| in_transit.as_ref().is_some_and(|f| f.message == message);
        let slot = self.in_transit.iter().position(is_it)? as u32;
        match handling {
            Handling::Drop => {
                self.drop_now(slot, recorder);
                None
            }
            Handling::Hold => {
                self.hold(slot, recorder);
                None
            }
            Handling::Deliver => {
                self.deliver_now(slot, recorder);
                None
            }
            Handling::Duplicate => {
                let in_transit = self.in_transit[slot as usize].clone()?;
                let (from, to) = (in_transit.packet.from(), in_transit.packet.to());
                let (who, n) = (link_name(from, to), self.copies);
                self.copies += 1;
                let latency = rng.delay(Purpose::HandLatency, who, n, *settings.latency.of(from, to));
                let copy = self.copy(&in_transit, recorder.at + latency.max(FASTEST), recorder);
                self.schedule_rare(copy, recorder);
                Some(in_transit.packet)
            }
        }
    }

    pub(super) fn drop_now(&mut self, slot: u32, recorder: &mut EventRecorder) {
        self.unschedule(slot);
        if let Some(InTransit { message, seq, .. }) = self.remove(slot) {
            let because = LostBecause::Dropped;
            recorder.record(seq, Event::Lost { message, because });
        }
    }

    /// Holds a message in its slot, even if it would have been lost.
    pub(super) fn hold(&mut self, slot: u32, recorder: &mut EventRecorder) {
        let Err(place) = self.held_place(slot) else { return };
        self.unschedule(slot);
        if let Some(in_transit) = &mut self.in_transit[slot as usize] {
            in_transit.drop_reason = None;
            in_transit.phase = Phase::OnLink;
            self.held.insert(place, (slot, recorder.at));
            let message = in_transit.message;
            recorder.record(in_transit.seq, Event::Held { message });
        }
    }

    /// Delivers a message now, even if it would have been lost.
    pub(super) fn deliver_now(&mut self, slot: u32, recorder: &mut EventRecorder) {
        self.unschedule(slot);
        if let Some(in_transit) = &mut self.in_transit[slot as usize] {
            in_transit.drop_reason = None;
            in_transit.arrives = recorder.at;
            let message = in_transit.message;
            recorder.record(in_transit.seq, Event::Hastened { message });
            self.arrivals
                .push(Reverse(Arrival::new(recorder.at, message, slot)));
        }
    }
}

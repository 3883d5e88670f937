//! The messages that `hold`, `drop` and `duplicate` take, and those that arrive in their place. Also links that are slow or full.

use super::asides::Asides;
use super::moment::Moment;
use crate::steps::queries::op_of;
use crate::view::{Arrows, MessagePurpose};
use raft_core::Duration;
use raft_scenario::{Aside, Command, MessageContent, MessageSummary, StepAction, ToldStep};
use raft_sim::{Transit, World};
use raft_trace::{Endpoint, Event, Handling, LostBecause, MessageId, Packet, PacketKind, Plan, TraceEvent};

/// Every step waits for messages. That matters if one takes as long as a heartbeat or an election timeout may: ten times the default.
const SLOW: Duration = Duration::millis(100);

#[derive(Clone, Default)]
pub(crate) struct Messages {
    /// The plans that were waiting before this moment.
    plans: Vec<Plan>,
    /// The messages that were held or dropped, and for which no other has arrived yet.
    withheld: Vec<Withheld>,
    /// It tells which replies answer heartbeats.
    arrows: Arrows,
    /// The slow messages that the current step has sent.
    slow: Vec<(MessageId, Endpoint, Endpoint, Duration)>,
    /// The links on which `hold all` or `drop all` has taken a message in the current step.
    blocked: Vec<(Endpoint, Endpoint)>,
    /// Whether the current step has an `until`, which it may reach only because a message is repeated.
    has_until: bool,
}

#[derive(Clone)]
struct Withheld {
    id: MessageId,
    packet: Packet,
    plan: Plan,
    /// The messages on their way that say the same.
    repeats: Vec<(MessageId, MessageSummary)>,
}

impl Messages {
    pub(super) fn begin_step(&mut self, ToldStep { action, until, .. }: &ToldStep) {
        self.has_until = until.is_some();
        self.slow.clear();
        self.blocked.clear();
        let asks_anew = matches!(
            action,
            StepAction::Elect(_) | StepAction::Leader(_) | StepAction::Timeout(_)
        ) || matches!(
            action.command(),
            Some(Command::Client { .. } | Command::Retry(..) | Command::Transfer(..))
        );
        // The requests of such a step are the author's own. Only replication repeats itself regardless.
        if asks_anew {
            self.withheld
                .retain(|withheld| is_replication(withheld.packet.kind()));
        }
    }

    /// A step is about to apply a plan to a message that is on its way or held.
    pub(crate) fn take(&mut self, plan: Plan, transit: &Transit<'_>) {
        if let Some(known) = self.withheld.iter_mut().find(|known| known.id == transit.id) {
            if plan.handling == Handling::Drop {
                known.plan = plan;
            }
        } else if !transit.is_held {
            self.withhold(transit.id, transit.packet, plan);
        }
    }

    fn withhold(&mut self, id: MessageId, packet: &Packet, plan: Plan) {
        if matches!(plan.handling, Handling::Hold | Handling::Drop) {
            let (packet, repeats) = (packet.clone(), Vec::new());
            self.withheld.push(Withheld {
                id,
                packet,
                plan,
                repeats,
            });
        }
    }

    pub(crate) fn has_blocked(&self, from: Endpoint, to: Endpoint) -> bool {
        self.blocked.contains(&(from, to))
    }

    pub(super) fn observe(
        &mut self,
        event: &TraceEvent,
        moment: &Moment<'_>,
        is_wait: bool,
        asides: &mut Asides,
    ) {
        self.arrows.push(event, moment.world);
        match event.event {
            Event::Sent {
                message,
                ref packet,
                arrives,
            } => {
                let (from, to, takes) = (packet.from(), packet.to(), arrives - moment.world.now());
                if takes >= SLOW && !is_wait {
                    self.slow.push((message, from, to, takes));
                }
                let is_watched = !self.plans.is_empty() || !self.withheld.is_empty();
                let is_planned = is_watched && self.sent(message, packet, moment, asides);
                if !is_planned && let Some(plan) = moment.world.standing_plan(from, to, packet.kind()) {
                    if !self.has_blocked(from, to) {
                        self.blocked.push((from, to));
                    }
                    asides.add(Aside::TakesAll {
                        plan,
                        is_awaited: !is_wait,
                    });
                }
            }
            Event::Delivered { message } => self.delivered(message, asides),
            Event::Lost { message, because } => {
                self.forget(message);
                if because == LostBecause::LinkFull {
                    note_full_link(message, moment, asides);
                }
            }
            _ => {}
        }
    }

    /// Returns whether a plan for this single message has decided its fate.
    fn sent(&mut self, id: MessageId, packet: &Packet, moment: &Moment<'_>, asides: &mut Asides) -> bool {
        let mut summary = MessageSummary::from(packet);
        summary.answers_heartbeat = summary.kind == PacketKind::AppendEntriesReply
            && self.arrows.purpose(id) != MessagePurpose::Entries;
        for withheld in &mut self.withheld {
            if repeats(packet, &withheld.packet) {
                withheld.repeats.push((id, summary));
            }
        }
        let Some(place) = self.plans.iter().position(|plan| plan.matches(packet)) else {
            return false;
        };
        let plan = self.plans.remove(place);
        let is_held = moment.has(&|event| matches!(*event, Event::Held { message } if message == id));
        let is_copied =
            moment.has(&|event| matches!(*event, Event::Duplicated { original, .. } if original == id));
        // A full link holds no more, and a message that is lost anyway is not duplicated.
        let handling = match plan.handling {
            Handling::Deliver => return true,
            _ if is_held => Handling::Hold,
            _ if is_copied => Handling::Duplicate,
            _ => Handling::Drop,
        };
        asides.add(Aside::Taken(handling, summary));
        self.withhold(id, packet, plan);
        plan.handling != Handling::Duplicate
    }

    fn delivered(&mut self, id: MessageId, asides: &mut Asides) {
        if let Some(&(_, from, to, takes)) = self.slow.iter().find(|(slow, ..)| *slow == id) {
            asides.add(Aside::WaitsForMessage(from, to, takes));
        }
        // One message can stand in for several, and is told once.
        let mut repeated = None;
        self.withheld.retain(|withheld| {
            let Some(&(_, summary)) = withheld.repeats.iter().find(|(repeat, _)| *repeat == id) else {
                return withheld.id != id;
            };
            let kind = withheld.plan.kind.filter(|kind| *kind == summary.kind);
            repeated = Some(Aside::Repeated(
                summary,
                (!self.has_until).then_some(Plan {
                    kind,
                    ..withheld.plan
                }),
            ));
            false
        });
        if let Some(repeated) = repeated {
            asides.add(repeated);
        }
        self.forget(id);
    }

    /// A message has left the network.
    fn forget(&mut self, id: MessageId) {
        self.slow.retain(|(slow, ..)| *slow != id);
        for withheld in &mut self.withheld {
            withheld.repeats.retain(|(repeat, _)| *repeat != id);
        }
    }

    pub(super) fn end_moment(&mut self, world: &World) {
        if self.plans.len() != world.plans().len() {
            self.plans = world.plans().to_vec();
        }
    }
}

/// A full link loses a message in the moment in which it is sent.
fn note_full_link(lost: MessageId, moment: &Moment<'_>, asides: &mut Asides) {
    for event in moment.events {
        if let Event::Sent { message, packet, .. } = &event.event
            && *message == lost
        {
            asides.add(Aside::LinkFull(packet.from(), packet.to()));
        }
    }
}

fn is_replication(kind: PacketKind) -> bool {
    use PacketKind::{AppendEntries, AppendEntriesReply, Heartbeat, InstallSnapshot, InstallSnapshotReply};
    matches!(
        kind,
        Heartbeat | AppendEntries | AppendEntriesReply | InstallSnapshot | InstallSnapshotReply
    )
}

/// Whether the later message tells its receiver what the earlier one would have.
fn repeats(later: &Packet, earlier: &Packet) -> bool {
    use MessageContent::{Acknowledges, Entries, Snapshot};
    let (new, old) = (MessageSummary::from(later), MessageSummary::from(earlier));
    if (new.from, new.to) != (old.from, old.to) || op_of(later) != op_of(earlier) {
        return false;
    }
    if let (Packet::Raft { message: later }, Packet::Raft { message: earlier }) = (later, earlier)
        && is_replication(old.kind)
        && later.term != earlier.term
    {
        return false;
    }
    match (old.content, new.content) {
        (Entries(entry, _), Entries(first, last)) => (first..=last).contains(&entry),
        (Entries(entry, _), Snapshot(last)) | (Acknowledges(entry), Acknowledges(last)) => last >= entry,
        (Acknowledges(_), _) => false,
        _ => new.kind == old.kind,
    }
}

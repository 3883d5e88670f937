//! Follows the run while steps are played, and notes what their author may not expect. It only reads, so it cannot change a run.

mod asides;
mod disks;
mod leases;
pub(super) mod losses;
mod messages;
mod moment;
mod roles;
pub(super) mod timeline;
mod votes;

pub(super) use moment::Moment;

use asides::Asides;
use disks::Disks;
use leases::Leases;
use losses::Losses;
use messages::Messages;
use raft_core::{Index, NodeId, Note};
use raft_scenario::{Aside, EntryRange, ToldStep};
use raft_sim::World;
use raft_trace::{
    ClientId, Endpoint, Event, MessageId, OpId, Order, PacketKind, TraceEvent, WordedOperation, WorldTime,
};
use roles::Roles;
use timeline::{START, StepTimeline};
use votes::Votes;

/// One false acknowledgement may be a late one, and two may come from different followers.
const CIRCLES: usize = 3;

/// In a cluster of five, this many switches take several heartbeats, which is enough for a step to do its work.
const SWITCHES: usize = 30;

#[derive(Clone, Default)]
pub(super) struct Witness {
    /// Those of the current step.
    pub(super) asides: Asides,
    pub(super) timeline: StepTimeline,
    pub(super) roles: Roles,
    pub(super) votes: Votes,
    pub(super) disks: Disks,
    pub(super) messages: Messages,
    pub(super) losses: Losses,
    pub(super) leases: Leases,
    /// When the current step began. `None` if it is a `wait`, in which time is meant to pass.
    acts_since: Option<WorldTime>,
    /// The operations that have not ended.
    pub(super) open: Vec<(ClientId, OpId, WordedOperation)>,
    /// How many requests the clients have sent.
    pub(super) requests: usize,
    /// How often the current step has seen a leader count an entry that its follower lacks.
    false_acknowledgements: usize,
    /// How often the current step has seen a follower switch leaders while a term has several.
    switches: usize,
    /// The servers that the current step has told to take a snapshot.
    told_to_compact: Vec<NodeId>,
    /// The answers that were on their way when the current step began.
    earlier_answers: Vec<(MessageId, Endpoint)>,
}

impl Witness {
    pub(super) fn begin_step(
        &mut self,
        step @ ToldStep { action, .. }: &ToldStep,
        from: WorldTime,
        world: &World,
    ) {
        self.asides.now = START;
        self.timeline.events.clear();
        self.earlier_answers.clear();
        for transit in world.transits() {
            if transit.packet.kind() == PacketKind::Response && !transit.is_held && !action.is_wait() {
                self.earlier_answers.push((transit.id, transit.packet.from()));
            }
        }
        self.acts_since = (!action.is_wait()).then_some(from);
        self.roles.begin_step(action);
        self.disks.begin_step();
        self.messages.begin_step(step);
        self.losses.begin_step(world);
        self.told_to_compact.clear();
        self.false_acknowledgements = 0;
        self.switches = 0;
    }

    /// Whether a leader keeps believing a follower and finding out that it lacks the entry, or followers keep switching between
    /// the leaders of one term.
    pub(super) fn is_circling(&self) -> bool {
        self.false_acknowledgements >= CIRCLES || self.switches >= SWITCHES
    }

    /// A lease can run out after the step's last event.
    pub(super) fn pass_time(&mut self, now: WorldTime) {
        self.leases.expire(now, &mut self.asides);
    }

    pub(super) fn observe(&mut self, moment: &Moment<'_>) {
        let is_wait = self.acts_since.is_none();
        self.pass_time(moment.world.now());
        self.asides.now += 1;
        for traced @ TraceEvent { event, .. } in moment.events {
            self.timeline.observe(self.asides.now, event, is_wait);
            match event {
                Event::Noted {
                    note: Note::LeaderKnown { .. },
                    ..
                } if self.roles.has_leaders_of_one_term() => self.switches += 1,
                Event::Noted { server, note } => self.roles.note(*server, note, moment, &mut self.asides),
                Event::Crashed { server } | Event::PoweredOff { server, .. } => self.roles.stop(*server),
                _ => {}
            }
            if let Some((server, wait)) = self.disks.observe(event, moment.world, self.acts_since) {
                let takes_part = self.roles.is_asked(server)
                    || moment
                        .world
                        .steering()
                        .is_some_and(|steering| steering.among.contains(&server));
                self.asides.add(match takes_part {
                    true => Aside::WaitsForDisks {
                        servers: vec![server],
                        slowest: wait,
                        can_end_early: false,
                    },
                    false => Aside::SlowWriteEnds(vec![server]),
                });
            }
            self.leases.observe(event, moment.world, &mut self.asides);
            self.messages.observe(traced, moment, is_wait, &mut self.asides);
            self.losses.observe(traced, moment, is_wait, self.asides.now);
            self.votes.observe(event);
            self.observe_logs(event, moment);
            self.observe_clients(event, moment);
        }
        self.leases
            .renew(moment.world, self.roles.leaders(), &mut self.asides);
        self.messages.end_moment(moment.world);
    }

    fn observe_logs(&mut self, event: &Event, moment: &Moment<'_>) {
        let restarts =
            |id| moment.has(&|event| matches!(*event, Event::Restarted { server } if server == id));
        let restores =
            |id| moment.has(&|event| matches!(*event, Event::Restored { server, .. } if server == id));
        self.asides.add(match *event {
            Event::Noted {
                server,
                note:
                    Note::Progress {
                        follower,
                        match_index,
                        ..
                    },
            } if lacks(moment.world, follower, server, match_index) => {
                self.false_acknowledgements += 1;
                Aside::FalseAcknowledgement(follower, server, match_index)
            }
            Event::Noted {
                server,
                note: Note::Truncated { from, through },
            } => Aside::Replaced(
                vec![server],
                EntryRange {
                    first: from,
                    last: through,
                    term: None,
                    payload: None,
                },
            ),
            Event::Restored { server, through } if !restarts(server) => {
                Aside::InstallsSnapshot(vec![server], through)
            }
            Event::Ordered {
                server,
                order: Order::Snapshot,
            } => return self.told_to_compact.push(server),
            Event::Written { server, ref write }
                if write.snapshot.is_some()
                    && !restores(server)
                    && !self.told_to_compact.contains(&server) =>
            {
                let is_removed = moment
                    .world
                    .raft(server)
                    .is_some_and(|raft| !raft.configuration().is_voter(server));
                Aside::TakesSnapshot(
                    vec![server],
                    is_removed && moment.world.settings().snapshot_every.is_none(),
                )
            }
            Event::DiskFull { server } => Aside::DiskFull(server),
            _ => return,
        });
    }

    fn observe_clients(&mut self, event: &Event, moment: &Moment<'_>) {
        match event {
            Event::Invoked {
                client,
                op,
                operation,
                ..
            } => {
                let operation = moment.world.words().worded(*op, operation.clone());
                self.open.push((*client, *op, operation));
            }
            Event::Sent { packet, .. } if matches!(packet.from(), Endpoint::Client(_)) => self.requests += 1,
            Event::Returned { client, op, outcome } => {
                if let Some(place) = self.open.iter().position(|(_, open, _)| open == op) {
                    let arrives = |id| {
                        moment.has(&|event| matches!(*event, Event::Delivered { message } if message == id))
                    };
                    let earlier = self.earlier_answers.iter().find(|(id, _)| arrives(*id));
                    self.asides.add(Aside::Answered {
                        client: *client,
                        op: *op,
                        operation: self.open.remove(place).2,
                        outcome: outcome.clone(),
                        is_stale: moment.stale.contains(op),
                        sent_earlier: earlier.map(|(_, sender)| *sender),
                    });
                }
            }
            _ => {}
        }
    }
}

/// Whether a running follower lacks this entry of a leader.
fn lacks(world: &World, follower: NodeId, leader: NodeId, index: Index) -> bool {
    let (Some(follower), Some(leader)) = (world.raft(follower), world.raft(leader)) else {
        return false;
    };
    let (own, wanted) = (follower.log(), leader.log());
    index >= own.base().0.max(wanted.base().0) && own.term_at(index) != wanted.term_at(index)
}

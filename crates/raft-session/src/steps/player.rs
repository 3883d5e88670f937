//! The run in which steps are played, and the script that repeats it.

use super::activity::Activity;
use super::changes::ClusterSummary;
use super::fork::ForkKind;
use super::implied::Implied;
use super::lost_writes::AcknowledgedWrite;
use super::queries::led_term;
use super::report::{Played, Report};
use super::witness::{Moment, Witness};
use crate::analysis::Prospects;
use crate::{ReadStats, Run};
use raft_core::{Configuration, Duration, Index, NodeId, Note, Payload, Rule, Term};
use raft_scenario::{
    Absence, Advice, Aside, Command, MessageSummary, Objection, Scenario, Steering, StepLimit, Timed, limits,
};
use raft_sim::{NoEffect, Transit, World};
use raft_trace::{
    ClientId, ClusterState, Endpoint, Event, MessageId, OpId, PacketKind, Plan, Request, Topology,
    TraceEvent, WorldTime,
};
use std::sync::Arc;

/// Commands precede messages at equal times, so a command comes this long after the last event.
pub(super) const TICK: Duration = Duration::micros(1);

/// How much all steps may simulate, in events. A page resolves steps while it opens a text, so this must take a fraction of a second.
const MAX_WORK: u64 = 300_000;

/// How many events the trials of all waits may simulate. Trials have a budget of their own, because they must not make a step fail.
const MAX_TRIAL_WORK: u32 = 300_000;

/// The most that its time adds to a line of the timed form.
const TIME: usize = " at 86399999999us\n".len();

/// An entry that a leader has created.
#[derive(Clone)]
pub(super) struct Created {
    pub(super) index: Index,
    pub(super) term: Term,
    pub(super) payload: Payload,
    pub(super) op: Option<OpId>,
}

#[derive(Clone)]
pub(super) struct Player {
    /// The header.
    pub(super) scenario: Scenario,
    pub(super) run: Run<()>,
    pub(super) script: Vec<Timed>,
    /// Everything up to and including this time has happened.
    pub(super) now: WorldTime,
    pub(super) topology: Topology,
    /// The working leader, and since when it works.
    pub(super) working: Option<(NodeId, WorldTime)>,
    reads: ReadStats,
    /// The reads that were stale.
    pub(super) stale: Vec<OpId>,
    /// The events that results can mention.
    pub(super) events: Vec<TraceEvent>,
    pub(super) created: Vec<Created>,
    /// The writes that have succeeded, in that order.
    pub(super) writes: Vec<AcknowledgedWrite>,
    /// The latest step that `until` has ended early.
    pub(super) unfinished: Option<Activity>,
    /// The messages that this step has left on their way, heartbeats aside.
    pub(super) left_in_flight: Vec<(MessageId, MessageSummary)>,
    /// The messages at which the latest `until` has stopped. The same `until` again means their next round.
    pub(super) halfway: Vec<MessageId>,
    /// The clients that have a load.
    pub(super) loaded: Vec<ClientId>,
    pub(super) witness: Witness,
    /// The cluster before the current step.
    pub(super) before: ClusterSummary,
    pub(super) implied: Implied,
    /// The highest index that each configuration has committed, in ascending order.
    pub(super) commits: Vec<(Index, Arc<Configuration>)>,
    /// How many violations the asides have told.
    violations: usize,
    /// Whether steps give up on what may go on for ever: the retries of clients, a follower for which `until stored` waits,
    /// a repair that goes in circles, and followers that switch between the leaders of one term.
    pub(super) is_impatient: bool,
    /// The operation that the current step reports on.
    pub(super) own_op: Option<OpId>,
    /// The latest election that a step has reported in its own account.
    pub(super) told_win: Option<(NodeId, Term)>,
    /// `None` before `move-by-move`.
    pub(super) fork: Option<ForkKind>,
    work: u64,
    /// The events that the trials of further waits may simulate.
    pub(super) trial_events_left: u32,
    /// An upper bound for the length of the timed form, which must stay a valid scenario.
    pub(super) text_length: usize,
}

/// How long the timed form of a scenario can be as text.
pub(super) fn text_length_of(scenario: &Scenario) -> usize {
    scenario.clone().without_other_cases().to_string().len() + scenario.script.len() * TIME
}

impl Player {
    pub(super) fn new(scenario: Scenario) -> Player {
        let mut player = Player::unsteered(scenario);
        player.act(WorldTime(0), Command::Steer(Some(Steering::default().into())));
        player.before = player.summary();
        player
    }

    /// A player whose servers have just started, and whose world will carry out the scenario's script.
    pub(super) fn unsteered(scenario: Scenario) -> Player {
        let mut player = Player {
            run: Run::with_observer(&scenario, ()),
            script: scenario.script.clone(),
            now: WorldTime(0),
            topology: Topology::default(),
            working: None,
            reads: ReadStats::default(),
            stale: Vec::new(),
            events: Vec::new(),
            created: Vec::new(),
            writes: Vec::new(),
            unfinished: None,
            left_in_flight: Vec::new(),
            halfway: Vec::new(),
            loaded: Vec::new(),
            witness: Witness::default(),
            before: ClusterSummary::default(),
            implied: Implied::default(),
            commits: Vec::new(),
            violations: 0,
            is_impatient: false,
            own_op: None,
            told_win: None,
            fork: None,
            work: 0,
            trial_events_left: MAX_TRIAL_WORK / scenario.case_count() as u32,
            text_length: text_length_of(&scenario),
            scenario,
        };
        player.run.step();
        player.observe();
        player
    }

    pub(super) fn world(&self) -> &World {
        self.run.world()
    }

    /// What this state of the cluster allows, with the present faults.
    pub(super) fn prospects<'a>(&'a self, cluster: &'a ClusterState) -> Prospects<'a> {
        let plans = self.world().standing_plans().copied().collect();
        let (_, configuration) = self.run.monitor().latest_commit();
        Prospects::new(
            cluster,
            self.world().settings(),
            &self.topology,
            plans,
            configuration,
        )
    }

    /// Gives commands at the next instant. If none has an effect, returns why the last has none.
    pub(super) fn give(&mut self, commands: &[Command]) -> Played<Option<NoEffect>> {
        let at = self.now + TICK;
        self.make_room_for(commands)?;
        let (mut reason, mut has_effect) = (None, false);
        for command in commands {
            reason = self.act(at, command.clone());
            has_effect |= reason.is_none();
        }
        self.run_to(at)?;
        Ok(if has_effect { None } else { reason })
    }

    /// A note belongs to the result of the step before it. It takes no time, because that would change the run.
    pub(super) fn annotate(&mut self, note: &Command) -> Played {
        self.make_room_for(std::slice::from_ref(note))?;
        self.script.push(Timed::new(self.now, note.clone()));
        Ok(Report::silent())
    }

    pub(super) fn make_room_for(&mut self, commands: &[Command]) -> Played<()> {
        // One is kept for `end`.
        if self.script.len() + commands.len() >= limits::COMMANDS {
            return Err(Report::limit(StepLimit::Commands));
        }
        for command in commands {
            self.make_room(&command.to_string())?;
        }
        Ok(())
    }

    pub(super) fn act(&mut self, at: WorldTime, command: Command) -> Option<NoEffect> {
        let reason = self.run.act(at, &command);
        self.observe();
        self.script.push(Timed::new(at, command));
        self.now = at;
        reason
    }

    /// Counts a line of the timed form.
    pub(super) fn make_room(&mut self, line: &str) -> Played<()> {
        self.text_length += self.scenario.with_names(line).len() + TIME;
        // The first `steer` and the `end` need room too.
        if self.text_length + 4 * TIME > limits::TEXT {
            return Err(Report::limit(StepLimit::Text));
        }
        Ok(())
    }

    pub(super) fn steer(&mut self, steering: &Steering) -> Played<()> {
        if self.world().steering() != Some(steering) {
            self.give(&[Command::Steer(Some(steering.clone().into()))])?;
        }
        Ok(())
    }

    pub(super) fn end_early(&mut self, activity: Activity) {
        self.leave_in_flight(&|_| true);
        self.unfinished = Some(activity);
    }

    pub(super) fn leave_in_flight(&mut self, matters: &dyn Fn(&Transit<'_>) -> bool) {
        let is_left = |transit: &Transit<'_>| {
            !transit.is_doomed && transit.packet.kind() != PacketKind::Heartbeat && matters(transit)
        };
        self.left_in_flight = self
            .world()
            .transits()
            .filter(is_left)
            .map(|transit| (transit.id, transit.packet.into()))
            .collect();
    }

    pub(super) fn is_left_in_flight(&self, id: MessageId) -> bool {
        self.left_in_flight.iter().any(|(left, _)| *left == id)
    }

    /// When the next thing happens.
    pub(super) fn next_at(&self) -> WorldTime {
        self.world().next_at().unwrap_or(WorldTime(u64::MAX))
    }

    pub(super) fn run_to(&mut self, until: WorldTime) -> Played<()> {
        // The last second is kept for the commands of the step that reaches this limit.
        if until.0 > limits::TIME.end().0 - Duration::secs(1).0 {
            return Err(Report::limit(StepLimit::Time));
        }
        while self.next_at() <= until {
            self.run.step();
            self.observe();
            self.now = self.now.max(self.run.now());
            self.count_work(self.run.moment().len())?;
        }
        self.now = self.now.max(until);
        Ok(())
    }

    /// Returns to an earlier copy. The work since then still counts.
    pub(super) fn go_back_to(&mut self, earlier: Player) {
        *self = Player {
            work: self.work,
            trial_events_left: self.trial_events_left,
            ..earlier
        };
    }

    pub(super) fn enforces(&self, rule: Rule) -> bool {
        self.world().settings().rules.enforces(rule)
    }

    pub(super) fn count_work(&mut self, events: usize) -> Played<()> {
        self.work += events.max(1) as u64;
        // Each case gets an equal share, so that its result does not depend on what the others do.
        if self.work * self.scenario.case_count() as u64 > MAX_WORK {
            return Err(Report::limit(StepLimit::Events));
        }
        Ok(())
    }

    pub(super) fn observe(&mut self) {
        let world = self.run.world();
        for event in self.run.moment() {
            let loss = &world.settings().loss;
            if self.topology.observe_with_loss(&event.event, loss) {
                self.working = self.working_since(event.at);
            }
            self.reads.observe(event);
            if let Event::Returned { op, .. } = event.event
                && self
                    .reads
                    .reads()
                    .iter()
                    .map(|(_, reads)| reads.stale as usize)
                    .sum::<usize>()
                    > self.stale.len()
            {
                self.stale.push(op);
            }
            self.writes.extend(self.acknowledged_write(&event.event));
            match &event.event {
                Event::Sent { packet, .. } if packet.kind() == PacketKind::TimeoutNow => {
                    self.events.push(event.clone());
                }
                Event::Written { server, write } if led_term(world, *server).is_some() => {
                    let Some(append) = &write.append else { continue };
                    for (index, entry) in (append.first.0..).zip(append.entries.iter()) {
                        let request = match &entry.payload {
                            Payload::Command(command) => Request::decode(command),
                            _ => None,
                        };
                        self.created.push(Created {
                            index: Index(index),
                            term: entry.term,
                            payload: entry.payload.clone(),
                            op: request.map(|request| request.op),
                        });
                    }
                }
                Event::Noted {
                    note: Note::Progress { .. },
                    ..
                } => {}
                Event::Noted { .. }
                | Event::Invoked { .. }
                | Event::Returned { .. }
                | Event::OrderLost { .. } => self.events.push(event.clone()),
                _ => {}
            }
        }
        let (committed, configuration) = self.run.monitor().latest_commit();
        match self.commits.last_mut() {
            Some((through, known)) if known == configuration => *through = committed,
            _ => self.commits.push((committed, configuration.clone())),
        }
        self.witness.observe(&Moment {
            events: self.run.moment(),
            world,
            left_in_flight: &self.left_in_flight,
            stale: &self.stale,
        });
        for violation in &self.run.violations()[self.violations..] {
            self.witness.asides.add(Aside::Violates {
                violation: Box::new(violation.clone()),
                payload: None,
                has_forgotten: false,
                is_incidental: false,
            });
            self.violations += 1;
        }
    }

    /// Notes what the current step does on its own account.
    pub(super) fn mention(&mut self, aside: Aside) {
        self.witness.pass_time(self.now);
        self.witness.asides.add(aside);
    }

    /// What the servers have reported from this position of `events` on.
    pub(super) fn notes(&self, since: usize) -> impl Iterator<Item = (NodeId, &Note)> {
        self.events[since..]
            .iter()
            .filter_map(|event| match &event.event {
                Event::Noted { server, note } => Some((*server, note)),
                _ => None,
            })
    }

    pub(super) fn leader(&self) -> Played<NodeId> {
        self.world()
            .leader()
            .ok_or_else(|| Report::refused(Objection::NoLeader))
    }

    /// The term of a server that considers itself the leader.
    pub(super) fn led_term(&self, id: NodeId) -> Option<Term> {
        led_term(self.world(), id)
    }

    /// 0 for a server that is down.
    pub(super) fn term(&self, id: NodeId) -> Term {
        self.world()
            .raft(id)
            .map_or(Term(0), raft_core::Raft::current_term)
    }

    pub(super) fn servers_where(&self, is_it: &dyn Fn(NodeId) -> bool) -> Vec<NodeId> {
        self.topology.ids().filter(|id| is_it(*id)).collect()
    }

    /// Whether `to` runs, and gets the messages of `from`.
    pub(super) fn reaches(&self, from: NodeId, to: NodeId) -> bool {
        self.topology.runs(to)
            && (from == to || self.topology.passes(Endpoint::Server(from), Endpoint::Server(to)))
    }

    /// Why a server does not run, if it does not.
    pub(super) fn absence(&self, id: NodeId) -> Option<Absence> {
        match (self.topology.is_up(id), self.topology.runs(id)) {
            (false, _) => Some(Absence::Down),
            (true, false) => Some(Absence::Paused),
            (true, true) => None,
        }
    }

    pub(super) fn require_running(&self, id: NodeId) -> Played<()> {
        match self.absence(id) {
            Some(absence) => Err(Report::impossible(Objection::Absent(id, absence))),
            None => Ok(()),
        }
    }

    /// The `hold all` or `drop all` that takes such messages.
    pub(super) fn block(&self, from: NodeId, to: NodeId, kind: PacketKind) -> Option<Plan> {
        self.world()
            .standing_plan(Endpoint::Server(from), Endpoint::Server(to), kind)
    }

    /// One that takes any message which a leader may need to bring this follower up to date.
    pub(super) fn obstruction(&self, leader: NodeId, follower: NodeId) -> Option<Plan> {
        self.block(leader, follower, PacketKind::AppendEntries)
            .or_else(|| self.block(follower, leader, PacketKind::AppendEntriesReply))
            .or_else(|| self.block(leader, follower, PacketKind::InstallSnapshot))
            .or_else(|| self.block(leader, follower, PacketKind::Heartbeat))
    }

    /// The actors and the servers that the author named, or else all whom an actor reaches.
    pub(super) fn participants(&self, actors: &[NodeId], named: Option<&[NodeId]>) -> Played<Vec<NodeId>> {
        let is_reached = |id| actors.iter().any(|actor| self.reaches(*actor, id));
        let Some(named) = named else {
            return Ok(self.servers_where(&|id| actors.contains(&id) || is_reached(id)));
        };
        for &id in named {
            self.require_running(id)?;
            if !is_reached(id) {
                let (from, to) = (Endpoint::Server(actors[0]), Endpoint::Server(id));
                let mut report = Report::impossible(Objection::Unreachable(from, to));
                if self.led_term(id).is_some() && self.led_term(actors[0]).is_some() {
                    report = report.advising(Advice::ActVia(id));
                }
                return Err(report);
            }
        }
        Ok(self.servers_where(&|id| actors.contains(&id) || named.contains(&id)))
    }

    /// The oldest such message that is going to arrive.
    pub(super) fn arriving(&self, is_it: &dyn Fn(&Transit<'_>) -> bool) -> Option<Transit<'_>> {
        let moving = self
            .world()
            .transits()
            .filter(|transit| self.moves(transit) && !transit.is_doomed);
        moving.filter(is_it).min_by_key(|transit| transit.id)
    }

    /// Whether a message will arrive or be lost without a further command.
    pub(super) fn moves(&self, transit: &Transit<'_>) -> bool {
        let is_paused = |id| self.topology.is_up(id) && !self.topology.runs(id);
        let waits = matches!(transit.packet.to(), Endpoint::Server(id) if is_paused(id));
        !transit.is_held && (transit.is_doomed || !waits)
    }
}

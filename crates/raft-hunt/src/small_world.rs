//! Random small worlds: a few faults, chosen while the world runs, so that they can hit the leader of the moment.

mod client_phrases;
pub(crate) mod header;
mod member_phrases;
mod phrases;
mod probe;
mod topics;
mod tour;

use crate::Wanted;
use crate::trial::Trial;
use raft_core::{Duration, NodeId, Rule};
use raft_scenario::{Command, Program, Scenario, Setting, Timed};
use raft_sim::ScenarioRng;
use raft_trace::{ClientId, Endpoint, Plan, WorldTime};

pub(crate) use topics::{Orders, Topic};
pub use tour::{Theme, Toured, tour};

/// The harm of a missing leader or answer shows only after this time without commands.
const LASTING: Duration = Duration::millis(10_700);
/// A cluster that is healthy this long after the last command stays healthy.
const SETTLED: Duration = Duration::secs(3);
/// After the last command, other harm shows within this time.
const SOON: Duration = Duration::millis(400);

/// A world that runs while its scenario is written.
pub(crate) struct SmallWorld {
    pub(crate) rng: ScenarioRng,
    pub(crate) scenario: Scenario,
    trial: Trial,
    /// The time of the next command.
    at: WorldTime,
    /// Commands that follow from earlier ones, such as the end of a pause.
    later: Vec<Timed>,
    /// How often clients have written. Every write has its own value.
    pub(crate) writes: u32,
    /// Whether a client has read.
    has_read: bool,
    /// The messages that are held until a phrase releases them, each with the server whose request it is or answers.
    held: Vec<(NodeId, Plan)>,
}

/// A scenario that did harm, or nothing, and the steps that it took.
#[derive(Debug)]
pub struct Tried {
    /// The scenario, if it did harm or its program ended with an error.
    pub scenario: Option<Scenario>,
    /// The steps of the simulation.
    pub steps: u64,
}

/// Runs the random world of this seed without the rule.
pub(crate) fn try_small_world(rule: Rule, wanted: Wanted, seed: u64) -> Tried {
    let off = Setting::Rule(rule, false);
    run_small_world(rule, Some(off), Some(wanted), seed, None)
}

/// The rules whose random worlds must violate nothing if all rules are on.
///
/// Those about leases are left out. Their elections are ordered, so timers fire before their time, as with a clock that jumps. No lease
/// survives that.
#[must_use]
pub fn rules_to_control() -> Vec<Rule> {
    let mut rules = Rule::ALL.to_vec();
    rules.retain(|rule| !Topic::of(*rule).leases);
    rules
}

/// Runs the random world that a search tries for this rule and seed, but with all rules on. Returns its scenario if it violates a property.
/// For the [`rules_to_control`], that would be a fault of the engine.
#[must_use]
pub fn violation_with_all_rules(rule: Rule, seed: u64) -> Option<Scenario> {
    run_small_world(rule, None, None, seed, None).scenario
}

/// Runs the random world of this seed with a program of the user. The faults are aimed at programs that miss the rule.
#[must_use]
pub fn try_program(program: &Program, rule: Rule, seed: u64) -> Tried {
    run_small_world(rule, None, None, seed, Some(program))
}

fn run_small_world(
    rule: Rule,
    off: Option<Setting>,
    wanted: Option<Wanted>,
    seed: u64,
    program: Option<&Program>,
) -> Tried {
    let topic = Topic::of(rule);
    let mut rng = ScenarioRng::for_search(seed, rule as u32);
    let mut scenario = topic.header(&mut rng);
    scenario.seed = seed;
    scenario.program = program.cloned();
    scenario.settings.extend(off);
    let mut world = SmallWorld::new(scenario, wanted, rng);
    world.live(topic);
    world.tried()
}

/// Runs a scenario with this seed, and adds faults to some of the runs.
#[must_use]
pub fn try_around(scenario: &Scenario, seed: u64) -> Tried {
    let mut rng = ScenarioRng::for_search(seed, u32::MAX);
    let end = scenario.ends_at();
    let begin = rng.number(0, (end.0 / 1_000).min(u64::from(u32::MAX)) as u32);
    let faults = if scenario.servers > 1 { rng.number(0, 3) } else { 0 };
    let mut varied = scenario.clone();
    varied.seed = seed;
    let mut world = SmallWorld::new(varied, None, rng);
    if faults > 0 {
        world.wait(begin, begin);
    }
    for _ in 0..faults {
        let phrase = world.rng.weighted(topics::around(scenario.protocol));
        phrase(&mut world);
        world.wait(0, 100);
    }
    world.run_until(world.at.max(end));
    world.tried()
}

impl SmallWorld {
    fn new(scenario: Scenario, wanted: Option<Wanted>, rng: ScenarioRng) -> SmallWorld {
        SmallWorld::with(Trial::new(&scenario, wanted), scenario, rng)
    }

    fn with(trial: Trial, scenario: Scenario, rng: ScenarioRng) -> SmallWorld {
        SmallWorld {
            trial,
            rng,
            scenario,
            at: WorldTime(0),
            later: Vec::new(),
            writes: 0,
            has_read: false,
            held: Vec::new(),
        }
    }

    /// The scenario of the run, if it did harm or its program ended with an error. It ends right after that.
    fn tried(self) -> Tried {
        let SmallWorld {
            trial, mut scenario, ..
        } = self;
        let error = || Some(trial.world().console().iter().find(|line| line.is_error)?.at);
        Tried {
            steps: trial.steps,
            scenario: trial.found_at().or_else(error).map(|at| {
                let at = at + Duration::millis(1);
                let script = &mut scenario.script;
                script.retain(|timed| timed.at <= at && timed.command != Command::End);
                let command = Command::End;
                Timed::new(at, command).add_to(script);
                scenario
            }),
        }
    }

    fn live(&mut self, topic: &Topic) {
        if self.trial.lasts() {
            topic.load(self);
        }
        let phrases = self.rng.number(1, 5);
        if topic.names_the_leader || self.rng.percent(50) {
            self.wait(1, 10);
            self.act(Command::Timeout(NodeId(1)));
            self.wait(20, 200);
        } else {
            // Mostly there is a leader first. Its first moments are interesting as well.
            let wait = self.rng.one_of(&[0, 150, 250, 350, 400]);
            self.wait(wait, wait + 60);
        }
        for _ in 0..phrases {
            if self.trial.found_at().is_some() {
                return;
            }
            let phrase = self.rng.weighted(topic.phrases);
            phrase(self);
            let most = self.rng.one_of(&[10, 40, 100, 300]);
            self.wait(0, most);
        }
        let last = self.last_command();
        if !self.trial.lasts() {
            self.run_until(last + SOON);
            return;
        }
        self.run_until(last + SETTLED);
        if !self.trial.is_healthy() {
            self.run_until(last + LASTING);
        }
    }

    /// When all commands so far are carried out.
    fn last_command(&self) -> WorldTime {
        self.later
            .iter()
            .map(|timed| timed.at)
            .fold(self.at, WorldTime::max)
    }

    /// Waits until this server leads, but at most this many milliseconds.
    pub(crate) fn await_leader(&mut self, server: NodeId, most: u32) {
        for _ in 0..most {
            if self.trial.world().leader() == Some(server) {
                break;
            }
            self.run_until(self.at + Duration::millis(1));
        }
    }

    /// Lets some time pass, in whole milliseconds.
    pub(crate) fn wait(&mut self, min: u32, max: u32) {
        let millis = self.rng.number(min, max);
        self.run_until(self.at + Duration::millis(millis.into()));
    }

    fn run_until(&mut self, until: WorldTime) {
        self.later.sort_by_key(|timed| timed.at);
        while self.later.first().is_some_and(|timed| timed.at <= until) {
            let Timed { at, command, .. } = self.later.remove(0);
            self.trial.run_until(at);
            self.carry_out(at, command);
        }
        self.trial.run_until(until);
        self.at = until;
    }

    /// Carries out a command now.
    pub(crate) fn act(&mut self, command: Command) {
        self.carry_out(self.at, command);
    }

    /// Carries out a command after some time, while other things go on.
    pub(crate) fn act_later(&mut self, min: u32, max: u32, command: Command) {
        let millis = self.rng.number(min.max(1), max);
        let at = self.at + Duration::millis(millis.into());
        self.later.push(Timed::new(at, command));
    }

    fn carry_out(&mut self, at: WorldTime, command: Command) {
        if self.trial.found_at().is_none() {
            self.trial.act(at, &command);
            Timed::new(at, command).add_to(&mut self.scenario.script);
        }
    }

    /// The leader, or any server if there is none.
    pub(crate) fn leader(&mut self) -> NodeId {
        let any = self.server();
        self.trial.world().leader().unwrap_or(any)
    }

    /// A client, if there is one.
    pub(crate) fn client(&mut self) -> Option<u32> {
        let clients = self.scenario.clients;
        (clients > 0).then(|| self.rng.number(1, clients))
    }

    pub(crate) fn server(&mut self) -> NodeId {
        NodeId(self.rng.number(1, self.scenario.servers))
    }

    /// Any server but this one.
    pub(crate) fn other(&mut self, than: NodeId) -> NodeId {
        let servers = self.scenario.servers;
        NodeId((than.0 - 1 + self.rng.number(1, servers - 1)) % servers + 1)
    }

    pub(crate) fn servers(&self) -> Vec<NodeId> {
        (1..=self.scenario.servers).map(NodeId).collect()
    }

    /// Separates some servers and the first client from the others. In a tour, clients reach all servers.
    pub(crate) fn separate(&mut self, servers: &[NodeId]) {
        let here = |endpoint: &Endpoint| match endpoint {
            Endpoint::Server(id) => servers.contains(id),
            Endpoint::Client(id) => *id == ClientId(1),
        };
        let all = self.servers().into_iter().map(Endpoint::Server);
        let clients = if self.trial.referee().is_some() {
            0
        } else {
            self.scenario.clients
        };
        let clients = (1..=clients).map(|n| Endpoint::Client(ClientId(n)));
        let (some, others): (_, Vec<_>) = all.chain(clients).partition(here);
        match others.is_empty() && self.trial.referee().is_some() {
            true => self.act(Command::Heal),
            false => self.act(Command::Partition(vec![some, others])),
        }
    }
}

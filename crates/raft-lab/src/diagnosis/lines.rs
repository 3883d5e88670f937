//! The lines of a scenario that can be to blame, and the scenario without some of them.

use super::observer::Observer;
use raft_core::{Duration, NodeId};
use raft_scenario::{
    Command, Delay, DiskMode, Fault, LEADER, Link, Pace, Scenario, Scope, Setting, Settings, StepAction,
    Timed, ToldStep,
};
use raft_sim::draw_times;
use raft_trace::{Endpoint, Handling, WorldTime};
use std::fmt::{self, Display, Formatter};
use std::mem;

/// The time between the operations of a load that is left out. Without any operation, nobody would notice a trouble.
const GENTLE: Duration = Duration::millis(500);

/// A setting of the header, or a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioLine {
    /// The time of the command in this run. `None` in the header.
    pub at: Option<WorldTime>,
    /// What the line says.
    pub command: Command,
    /// The step that has given the command, if the author wrote steps: its position, and its text.
    pub(super) step: Option<(usize, String)>,
    /// Its position among the settings of the header, followed by the commands.
    pub(super) place: usize,
    /// Who led when it was carried out.
    pub(super) leader: Option<NodeId>,
    pub(super) kind: LineKind,
    /// Whether it is a `timeout` that gave the cluster a leader again.
    pub(super) ends_outage: bool,
}

/// Which lines are tried together. The search for a cause goes through the first three kinds in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum LineKind {
    /// A fault, an order, or a change of a setting. In the header: lost messages, or a single bad disk, link or clock.
    Fault,
    /// A load, a rule that is off, or how fast all disks, links or servers are.
    Condition,
    /// Any other setting of the header, such as a timeout.
    Tuning,
    /// It stays in every trial: a repair, a single operation, the timeout that chooses the first leader.
    Fixed,
}

impl ScenarioLine {
    /// The command, with a server in the place of `leader`.
    pub(super) fn resolved(&self) -> Command {
        let uses_leader = self.command.names(Endpoint::Server(LEADER));
        let resolved = self
            .leader
            .filter(|_| uses_leader)
            .and_then(|id| self.command.led_by(id));
        resolved.unwrap_or_else(|| self.command.clone())
    }

    /// The same, but `None` if it needs a leader and had none.
    pub(super) fn carried_out(&self) -> Option<Command> {
        Some(self.resolved()).filter(|command| !command.names(Endpoint::Server(LEADER)))
    }

    /// Whether both lines are one fault: the cuts of one moment, one setting for several links, or one load for several clients.
    fn goes_with(&self, other: &ScenarioLine) -> bool {
        let is_of_link = |setting: &Setting| matches!(setting.scope(), Scope::Link(_) | Scope::Regions(..));
        if let (Some((a, _)), Some((b, _))) = (&self.step, &other.step) {
            return a == b;
        }
        self.at == other.at
            && match (&self.command, &other.command) {
                (Command::Cut(_), Command::Cut(_)) | (Command::PlanAll(_), Command::PlanAll(_)) => true,
                (Command::Load { load: a, .. }, Command::Load { load: b, .. }) => a == b,
                (Command::Set(a), Command::Set(b)) => a.word() == b.word() && is_of_link(a) && is_of_link(b),
                _ => false,
            }
    }
}

/// As in a scenario: `@2000ms crash S1`, or the step `isolate S1`.
impl Display for ScenarioLine {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        if let Some((_, step)) = &self.step {
            return f.write_str(step);
        }
        match self.at {
            Some(WorldTime(us)) if us % 1_000 == 0 => write!(f, "@{}ms {}", us / 1_000, self.command),
            Some(WorldTime(us)) => write!(f, "@{us}us {}", self.command),
            None => self.command.fmt(f),
        }
    }
}

/// Lines that stay or go together.
pub(super) type LineGroup<'a> = Vec<&'a ScenarioLine>;

/// The lines of a scenario up to some time.
pub(super) struct Lines {
    pub(super) scenario: Scenario,
    pub(super) all: Vec<ScenarioLine>,
    /// Whether the author wrote steps, of which the scenario is the timed form.
    pub(super) has_steps: bool,
}

impl Lines {
    pub(super) fn of(scenario: &Scenario, until: WorldTime, observer: &Observer) -> Lines {
        let (steps, scenario) = (&scenario.steps, as_one_run(scenario));
        let usual = usual_settings(&scenario);
        let header = scenario
            .settings
            .iter()
            .map(|setting| (None, Command::Set(*setting)));
        let script = scenario.script.iter().take_while(|timed| timed.at <= until);
        let script = script.map(|timed| (Some(timed.at), timed.command.clone()));
        let mut all: Vec<ScenarioLine> = Vec::new();
        for (place, (at, command)) in header.chain(script).enumerate() {
            let leader = at.and_then(|at| observer.leader_before(at));
            let mut step = at.and_then(|at| step_at(steps, at));
            // The commands of a timed past are lines of their own.
            let is_past = step.take_if(|(_, step)| step.action.is_fork()).is_some();
            let kind = match (&command, at) {
                // The timed form fits only its own header, and the other commands only make the steps happen.
                _ if !steps.is_empty()
                    && !is_past
                    && !step.is_some_and(|(_, step)| is_given_by(step, &command)) =>
                {
                    LineKind::Fixed
                }
                (Command::Set(setting), None) => kind_in_header(setting),
                (Command::Set(setting), Some(_)) if is_repair(setting, &all, &usual) => LineKind::Fixed,
                (Command::Timeout(_) | Command::Handle(..), Some(at)) if observer.steered.contains(at) => {
                    LineKind::Fixed
                }
                _ => kind_of_command(&command, leader.is_some()),
            };
            let ends_outage =
                matches!((&command, at), (Command::Timeout(id), Some(at)) if observer.ended_outage(at, *id));
            all.push(ScenarioLine {
                at,
                command,
                step: step.map(|(place, step)| (place, step.to_string())),
                place,
                leader,
                kind,
                ends_outage,
            });
        }
        Lines {
            scenario,
            all,
            has_steps: !steps.is_empty(),
        }
    }

    pub(super) fn of_kind(&self, kind: LineKind) -> impl Iterator<Item = &ScenarioLine> {
        self.all.iter().filter(move |line| line.kind == kind)
    }

    /// The lines of this kind up to this time, in their order.
    pub(super) fn groups(&self, kind: LineKind, until: WorldTime) -> Vec<LineGroup<'_>> {
        let mut groups: Vec<LineGroup<'_>> = Vec::new();
        for line in self.of_kind(kind).take_while(|line| line.at <= Some(until)) {
            let mut of_moment = groups.iter_mut().rev().take_while(|group| group[0].at == line.at);
            match of_moment.find(|group| group[0].goes_with(line)) {
                Some(group) => group.push(line),
                None => groups.push(vec![line]),
            }
        }
        groups
    }
}

/// The step that gives the commands of this time, and its position.
fn step_at(steps: &[ToldStep], at: WorldTime) -> Option<(usize, &ToldStep)> {
    let lasts_until = |step: &ToldStep| step.result.as_ref().is_some_and(|result| at <= result.to);
    steps.iter().enumerate().find(|(_, step)| lasts_until(step))
}

/// Whether a command is what this step says, and not a means to play it.
fn is_given_by(step: &ToldStep, command: &Command) -> bool {
    match step.action.command() {
        Some(Command::Plan(plan) | Command::PlanAll(plan)) if plan.handling == Handling::Deliver => false,
        Some(written) => mem::discriminant(written) == mem::discriminant(command),
        None => matches!(step.action, StepAction::Isolate(_)),
    }
}

/// The scenario with the times that its seed draws, and without what its author expects. Its run is the same.
pub(super) fn as_one_run(scenario: &Scenario) -> Scenario {
    let mut scenario = Scenario {
        experiment: None,
        expects: Vec::new(),
        ..scenario.clone()
    };
    draw_times(&mut scenario);
    scenario
}

/// The scenario without these of its lines. A load becomes one of two operations a second.
#[must_use]
pub fn without<'a>(scenario: &Scenario, lines: impl IntoIterator<Item = &'a ScenarioLine>) -> Scenario {
    let mut places: Vec<usize> = lines.into_iter().map(|line| line.place).collect();
    places.sort_unstable();
    let mut goes = (0..).map(|place| places.binary_search(&place).is_ok());
    let mut shorter = as_one_run(scenario);
    shorter.settings.retain(|_| goes.next() == Some(false));
    shorter.script.retain_mut(|timed| match (goes.next(), timed) {
        (
            Some(true),
            Timed {
                command: Command::Load { load, .. },
                ..
            },
        ) => {
            load.pace = Pace::Every {
                time: GENTLE,
                queue: 1,
            };
            true
        }
        (goes, _) => goes == Some(false),
    });
    shorter
}

fn kind_in_header(setting: &Setting) -> LineKind {
    match (setting, setting.scope(), burden(setting)) {
        (Setting::Rule(_, false), ..) => LineKind::Condition,
        (.., None) => LineKind::Tuning,
        (.., Some(0)) => LineKind::Fixed,
        (Setting::Loss(..), ..) | (_, Scope::Server(_) | Scope::Link(_), _) => LineKind::Fault,
        _ => LineKind::Condition,
    }
}

fn kind_of_command(command: &Command, had_leader: bool) -> LineKind {
    match command {
        Command::Fault(fault, _) if fault.ends_another() || *fault == Fault::Backup => LineKind::Fixed,
        Command::PlanAll(plan) if plan.handling == Handling::Deliver => LineKind::Fixed,
        Command::Timeout(_) if !had_leader => LineKind::Fixed,
        Command::Load { load, .. } => match load.pace {
            Pace::Every { time, .. } | Pace::After(time) if time < GENTLE => LineKind::Condition,
            _ => LineKind::Fixed,
        },
        Command::Fault(..)
        | Command::Stall(..)
        | Command::ClockJump(..)
        | Command::Timeout(_)
        | Command::Transfer(..)
        | Command::Change { .. }
        | Command::Procedure(_)
        | Command::Recover(_)
        | Command::Snapshot(_)
        | Command::Partition(_)
        | Command::Isolate(_)
        | Command::Cut(_)
        | Command::Plan(_)
        | Command::PlanAll(_)
        | Command::Handle(..)
        | Command::Set(_) => LineKind::Fault,
        Command::Heal
        | Command::Cancel(_)
        | Command::Mend(_)
        | Command::Servers(..)
        | Command::Clients(..)
        | Command::Client { .. }
        | Command::LoadStop(_)
        | Command::Say(..)
        | Command::Annotate(..)
        | Command::Retry(..)
        | Command::Steer(_)
        | Command::End => LineKind::Fixed,
    }
}

/// Whether a setting takes back an earlier fault, and returns to about the usual value.
fn is_repair(setting: &Setting, earlier: &[ScenarioLine], usual: &Settings) -> bool {
    let is_replaced = |line: &ScenarioLine| {
        line.kind == LineKind::Fault && matches!(&line.command, Command::Set(old) if setting.replaces(old))
    };
    let normal = usual_value(setting, usual).and_then(|normal| burden(&normal));
    let is_mild = burden(setting)
        .zip(normal)
        .is_some_and(|(now, normal)| now <= 2 * normal);
    (is_mild || matches!(setting, Setting::Rule(_, true))) && earlier.iter().any(is_replaced)
}

/// The settings of the header without its faults.
pub(super) fn usual_settings(scenario: &Scenario) -> Settings {
    let mut healthy = scenario.world();
    healthy.settings.clone_from(&scenario.settings);
    healthy
        .settings
        .retain(|setting| kind_in_header(setting) != LineKind::Fault);
    Settings::of(&healthy)
}

/// How bad a setting of disks, links, clocks or processors is. Only values of the same setting can be compared. `None` for other settings.
fn burden(setting: &Setting) -> Option<u64> {
    let longest = |delay: Delay| delay.rare.map_or(delay.usual.max, |(rare, _)| rare.max).0;
    Some(match *setting {
        Setting::Latency(_, delay) | Setting::Write(_, delay) | Setting::Fsync(_, delay) => longest(delay),
        Setting::Loss(_, share) | Setting::Duplicate(_, share) => share.0.into(),
        Setting::Bandwidth(_, rate) => rate.map_or(0, |rate| (u32::MAX / rate.0).into()),
        Setting::Disk(_, mode) => (mode != DiskMode::Honest).into(),
        Setting::Drift(_, drift) => drift.unsigned_abs().into(),
        Setting::MessageCost(time) | Setting::Restore(time) => time.0,
        Setting::Apply(time) => time.max.0,
        _ => return None,
    })
}

/// Such a setting with its usual value.
pub(super) fn usual_value(setting: &Setting, usual: &Settings) -> Option<Setting> {
    let known = |id| if id == LEADER { NodeId(1) } else { id };
    let known_end = |end| match end {
        Endpoint::Server(id) => Endpoint::Server(known(id)),
        client => client,
    };
    let (scope, first) = (setting.scope(), Endpoint::Server(NodeId(1)));
    let (server, from, to) = match scope {
        Scope::Server(id) => (known(id), first, first),
        Scope::Link(Link { from, to }) => (NodeId(1), known_end(from), known_end(to)),
        Scope::All | Scope::Regions(..) => (NodeId(1), first, first),
    };
    Some(match setting {
        Setting::Latency(..) => Setting::Latency(scope, *usual.latency.of(from, to)),
        Setting::Loss(..) => Setting::Loss(scope, *usual.loss.of(from, to)),
        Setting::Duplicate(..) => Setting::Duplicate(scope, *usual.duplicate.of(from, to)),
        Setting::Bandwidth(..) => Setting::Bandwidth(scope, *usual.bandwidth.of(from, to)),
        Setting::Write(..) => Setting::Write(scope, *usual.write.of(server)),
        Setting::Fsync(..) => Setting::Fsync(scope, *usual.fsync.of(server)),
        Setting::Disk(..) => Setting::Disk(scope, *usual.disk.of(server)),
        Setting::Drift(..) => Setting::Drift(scope, *usual.drift.of(server)),
        Setting::MessageCost(_) => Setting::MessageCost(usual.message_cost),
        Setting::Restore(_) => Setting::Restore(usual.restore),
        Setting::Apply(_) => Setting::Apply(usual.apply),
        _ => return None,
    })
}

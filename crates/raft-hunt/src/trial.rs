//! One run of a search, with every property checked.

use crate::service::Service;
use crate::{Finding, Standard, Wanted};
use raft_core::{Body, Rule};
use raft_lab::Run;
use raft_scenario::{Command, Expected, Scenario, Setting};
use raft_sim::World;
use raft_trace::{Event, Packet, Referee, TraceEvent, Violation, WorldTime};

/// For a program, so many entries in messages are as much work as one more step.
const ENTRIES_PER_STEP: u64 = 2;

fn entries_in(event: &TraceEvent) -> u64 {
    match &event.event {
        Event::Sent {
            packet: Packet::Raft { message },
            ..
        } => match &message.body {
            Body::AppendEntries { entries, .. } => entries.len() as u64,
            _ => 0,
        },
        _ => 0,
    }
}

/// A run in progress. Clones are cheap.
#[derive(Clone, Debug)]
pub struct Trial {
    run: Run<()>,
    service: Service,
    /// `None`: any violation.
    wanted: Option<Wanted>,
    /// When the harm was done.
    found_at: Option<WorldTime>,
    has_program: bool,
    /// With a referee, the first finding counts as the harm.
    refereed: Option<Box<Refereed>>,
    /// The number of steps of the simulation. Searches measure their work in this unit.
    pub(crate) steps: u64,
}

#[derive(Clone, Debug)]
struct Refereed {
    referee: Referee,
    standard: Standard,
    finding: Option<Finding>,
}

impl Trial {
    /// Begins a run that looks for this harm.
    #[must_use]
    pub fn new(scenario: &Scenario, wanted: Option<Wanted>) -> Trial {
        Trial::begin(scenario, wanted, None)
    }

    /// Begins a run that looks for a finding.
    pub(crate) fn refereed(scenario: &Scenario, standard: Standard) -> Trial {
        let (referee, finding) = (Referee::default(), None);
        Trial::begin(
            scenario,
            None,
            Some(Box::new(Refereed {
                referee,
                standard,
                finding,
            })),
        )
    }

    fn begin(scenario: &Scenario, wanted: Option<Wanted>, refereed: Option<Box<Refereed>>) -> Trial {
        let mut run = Run::with_observer(scenario, ());
        if refereed.is_some() {
            run.record_steps();
        }
        let mut trial = Trial {
            run,
            service: Service::default(),
            wanted,
            found_at: None,
            has_program: scenario.program.is_some(),
            refereed,
            steps: 0,
        };
        // The servers start.
        trial.advance(Run::step);
        trial
    }

    pub(crate) fn referee(&self) -> Option<&Referee> {
        Some(&self.refereed.as_ref()?.referee)
    }

    pub(crate) fn finding(&self) -> Option<Finding> {
        self.refereed.as_ref()?.finding
    }

    /// Whether this is true of the cluster now.
    pub(crate) fn holds(&self, what: &Expected) -> bool {
        self.run.refute(what).is_none()
    }

    /// The simulation.
    #[must_use]
    pub fn world(&self) -> &World {
        self.run.world()
    }

    /// The properties violated so far, each with its first violation.
    #[must_use]
    pub fn violations(&self) -> &[Violation] {
        self.run.violations()
    }

    /// Whether the harm takes long to show.
    pub(crate) fn lasts(&self) -> bool {
        self.wanted.is_some_and(Wanted::lasts)
    }

    /// When the harm was done.
    pub(crate) fn found_at(&self) -> Option<WorldTime> {
        self.found_at
    }

    /// Makes everything happen that happens before this time, or until the harm is done. Returns whether it is done.
    pub fn run_until(&mut self, end: WorldTime) -> bool {
        while self.found_at.is_none() && self.world().next_at().is_some_and(|at| at < end) {
            self.advance(Run::step);
        }
        self.found_at.is_some()
    }

    /// Carries out a command at this time. Everything before it must have happened. Returns whether it had an effect.
    pub(crate) fn act(&mut self, at: WorldTime, command: &Command) -> bool {
        self.advance(|run| run.act(at, command));
        !self.run.moment().is_empty()
    }

    /// Makes one step, and looks for the harm.
    fn advance<T>(&mut self, step: impl FnOnce(&mut Run<()>) -> T) {
        self.steps += 1;
        let before = self.run.violations().len();
        let lasts = self.lasts();
        step(&mut self.run);
        if self.has_program {
            self.steps += self.run.moment().iter().map(entries_in).sum::<u64>() / ENTRIES_PER_STEP;
        }
        if let Some(refereed) = self.refereed.as_deref_mut() {
            let Refereed {
                referee,
                standard,
                finding,
            } = refereed;
            self.run.take_steps().for_each(|step| referee.judge(step));
            *finding = standard.finding(referee, &self.run);
            self.found_at = finding.map(|_| self.run.now());
            return;
        }
        if lasts {
            self.run
                .moment()
                .iter()
                .for_each(|event| self.service.observe(event));
        }
        let violated = self.run.violations().len() > before;
        if self.found_at.is_none() && (violated || lasts) {
            let now = self.run.now();
            self.found_at = match self.wanted {
                Some(wanted) => wanted.done(self.run.monitor(), &self.service, now),
                None => Some(now),
            };
        }
    }

    /// Whether the cluster serves its clients, so that no lasting harm is to be expected.
    pub(crate) fn is_healthy(&self) -> bool {
        self.service.is_healthy(self.run.now())
    }

    /// Whether the run violated nothing, and what the harm prevents has worked.
    fn avoided(&self, wanted: Wanted) -> bool {
        wanted.avoided(self.run.monitor(), &self.service, self.run.now())
    }
}

/// How many other seeds must show lasting harm while a scenario is shortened.
const OTHER_SEEDS: u64 = 2;
/// With how many new seeds lasting harm is confirmed, and how many of them must show it.
const UNSEEN_SEEDS: u64 = 10;
const CONFIRMED: u64 = 8;

/// Decides whether a scenario is a result, and counts the work.
#[derive(Clone, Debug)]
pub(crate) struct Judge {
    pub(crate) wanted: Wanted,
    /// The rule that must make the difference. `None`: the harm alone counts.
    pub(crate) rule: Option<Rule>,
    /// All steps of the simulation so far.
    pub(crate) steps: u64,
}

impl Judge {
    pub(crate) fn new(wanted: Wanted, rule: Option<Rule>) -> Judge {
        Judge {
            wanted,
            rule,
            steps: 0,
        }
    }

    /// When the scenario does the harm. `None` if it does not, or if it also violates something with the rule on.
    ///
    /// Harm that lasts must not depend on luck: other seeds must show it too.
    pub(crate) fn harm_at(&mut self, scenario: &Scenario) -> Option<WorldTime> {
        let at = self.run(scenario)?;
        if self.rule.is_some() && self.wanted.lasts() {
            let others = (1..=OTHER_SEEDS).map(|n| with_seed(scenario, scenario.seed.wrapping_add(n)));
            for other in others {
                self.run(&other)?;
            }
        }
        self.rule
            .is_none_or(|rule| self.harmless_with(rule, scenario, at))
            .then_some(at)
    }

    /// Whether lasting harm also shows with seeds that the search has not seen: in most runs without the rule, and in none with it.
    pub(crate) fn confirm(&mut self, scenario: &Scenario) -> bool {
        let Some(rule) = self.rule.filter(|_| self.wanted.lasts()) else {
            return true;
        };
        let mut harmed = 0;
        for n in 1..=UNSEEN_SEEDS {
            let other = with_seed(scenario, scenario.seed.wrapping_add(1_000_000 * n));
            harmed += u64::from(self.run(&other).is_some());
            let possible = harmed + UNSEEN_SEEDS - n;
            if possible < CONFIRMED || !self.harmless_with(rule, &other, WorldTime(0)) {
                return false;
            }
        }
        true
    }

    fn run(&mut self, scenario: &Scenario) -> Option<WorldTime> {
        let mut trial = Trial::new(scenario, Some(self.wanted));
        trial.run_until(scenario.ends_at());
        self.steps += trial.steps;
        trial.found_at()
    }

    /// Whether nothing bad happens with this rule on, until this time and a little longer.
    pub(crate) fn harmless_with(&mut self, rule: Rule, scenario: &Scenario, until: WorldTime) -> bool {
        let off = Setting::Rule(rule, false);
        let mut complete = scenario.clone();
        complete.settings.retain(|setting| *setting != off);
        let mut trial = Trial::new(&complete, Some(self.wanted));
        let harmed = trial.run_until(until.max(scenario.ends_at()));
        self.steps += trial.steps;
        !harmed && trial.avoided(self.wanted)
    }
}

fn with_seed(scenario: &Scenario, seed: u64) -> Scenario {
    Scenario {
        seed,
        ..scenario.clone()
    }
}

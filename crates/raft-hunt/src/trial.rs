//! One run of a search, with every property checked.

use crate::service::Service;
use crate::{Flaw, Harm, Standard};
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
    harm: Option<Harm>,
    /// When the harm was done.
    harmed: Option<WorldTime>,
    has_program: bool,
    /// With a referee, the first flaw counts as the harm.
    refereed: Option<Box<Refereed>>,
    /// The number of steps of the simulation. Searches measure their work in this unit.
    pub(crate) steps: u64,
}

#[derive(Clone, Debug)]
struct Refereed {
    referee: Referee,
    standard: Standard,
    flaw: Option<Flaw>,
}

impl Trial {
    /// Begins a run that looks for this harm.
    #[must_use]
    pub fn new(scenario: &Scenario, harm: Option<Harm>) -> Trial {
        Trial::begin(scenario, harm, None)
    }

    /// Begins a run that looks for a flaw.
    pub(crate) fn refereed(scenario: &Scenario, standard: Standard) -> Trial {
        let (referee, flaw) = (Referee::default(), None);
        Trial::begin(
            scenario,
            None,
            Some(Box::new(Refereed {
                referee,
                standard,
                flaw,
            })),
        )
    }

    fn begin(scenario: &Scenario, harm: Option<Harm>, refereed: Option<Box<Refereed>>) -> Trial {
        let mut run = Run::with_observer(scenario, ());
        if refereed.is_some() {
            run.record_steps();
        }
        let mut trial = Trial {
            run,
            service: Service::default(),
            harm,
            harmed: None,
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

    pub(crate) fn flaw(&self) -> Option<Flaw> {
        self.refereed.as_ref()?.flaw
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
        self.harm.is_some_and(Harm::lasts)
    }

    /// When the harm was done.
    pub(crate) fn harmed(&self) -> Option<WorldTime> {
        self.harmed
    }

    /// Makes everything happen that happens before this time, or until the harm is done. Returns whether it is done.
    pub fn run_until(&mut self, end: WorldTime) -> bool {
        while self.harmed.is_none() && self.world().next_at().is_some_and(|at| at < end) {
            self.advance(Run::step);
        }
        self.harmed.is_some()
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
                flaw,
            } = refereed;
            self.run.take_steps().for_each(|step| referee.judge(step));
            *flaw = standard.flaw(referee, &self.run);
            self.harmed = flaw.map(|_| self.run.now());
            return;
        }
        if lasts {
            self.run
                .moment()
                .iter()
                .for_each(|event| self.service.observe(event));
        }
        let violated = self.run.violations().len() > before;
        if self.harmed.is_none() && (violated || lasts) {
            let now = self.run.now();
            self.harmed = match self.harm {
                Some(harm) => harm.done(self.run.monitor(), &self.service, now),
                None => Some(now),
            };
        }
    }

    /// Whether the cluster serves its clients, so that no lasting harm is to be expected.
    pub(crate) fn is_healthy(&self) -> bool {
        self.service.is_healthy(self.run.now())
    }

    /// Whether the run violated nothing, and what the harm prevents has worked.
    fn avoided(&self, harm: Harm) -> bool {
        harm.avoided(self.run.monitor(), &self.service, self.run.now())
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
    pub(crate) harm: Harm,
    /// The rule that must make the difference. `None`: the harm alone counts.
    pub(crate) rule: Option<Rule>,
    /// All steps of the simulation so far.
    pub(crate) steps: u64,
}

impl Judge {
    pub(crate) fn new(harm: Harm, rule: Option<Rule>) -> Judge {
        Judge { harm, rule, steps: 0 }
    }

    /// When the scenario does the harm. `None` if it does not, or if it also violates something with the rule on.
    ///
    /// Harm that lasts must not depend on luck: other seeds must show it too.
    pub(crate) fn harm_at(&mut self, scenario: &Scenario) -> Option<WorldTime> {
        let at = self.run(scenario)?;
        if self.rule.is_some() && self.harm.lasts() {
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
        let Some(rule) = self.rule.filter(|_| self.harm.lasts()) else {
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
        let mut trial = Trial::new(scenario, Some(self.harm));
        trial.run_until(scenario.ends_at());
        self.steps += trial.steps;
        trial.harmed()
    }

    /// Whether nothing bad happens with this rule on, until this time and a little longer.
    pub(crate) fn harmless_with(&mut self, rule: Rule, scenario: &Scenario, until: WorldTime) -> bool {
        let off = Setting::Rule(rule, false);
        let mut complete = scenario.clone();
        complete.settings.retain(|setting| *setting != off);
        let mut trial = Trial::new(&complete, Some(self.harm));
        let harmed = trial.run_until(until.max(scenario.ends_at()));
        self.steps += trial.steps;
        !harmed && trial.avoided(self.harm)
    }
}

fn with_seed(scenario: &Scenario, seed: u64) -> Scenario {
    Scenario {
        seed,
        ..scenario.clone()
    }
}

//! Finds out which disabled rules a run depends on. Steps can force what only a missing rule allowed, and would then say nothing about it.

use crate::proof::{FollowedRun, Gist};
use crate::untellable::{MAX_EVENTS, Untellable};
use raft_core::Rule;
use raft_scenario::{Command, Scenario, Setting, StepAction};
use raft_session::{check_expectations, resolve_steps};
use raft_trace::WorldTime;

/// Plays the original once more for each rule that is off, with that rule on.
pub(crate) struct RuleTrials {
    original: Scenario,
    until: WorldTime,
    untried: Vec<Rule>,
    current: Option<FollowedRun>,
    results: Vec<Trial>,
}

/// What turning a rule on does to the original.
struct Trial {
    rule: Rule,
    ends_differently: bool,
    fails: bool,
}

impl RuleTrials {
    pub(crate) fn new(mut original: Scenario, until: WorldTime) -> RuleTrials {
        let mut untried = Vec::new();
        for setting in settings_of(&mut original) {
            if let Setting::Rule(rule, false) = *setting
                && !untried.contains(&rule)
            {
                untried.push(rule);
            }
        }
        RuleTrials {
            original,
            until,
            untried,
            current: None,
            results: Vec::new(),
        }
    }

    /// Plays at most this many moments. `gist` is the original's. Returns false if nothing was left to do.
    pub(crate) fn work(&mut self, moments: usize, gist: &Gist) -> Result<bool, Untellable> {
        let Some(&rule) = self.untried.last() else {
            return Ok(false);
        };
        let followed = self
            .current
            .get_or_insert_with(|| FollowedRun::new(&with_rule_on(&self.original, rule)));
        if followed.run.world().seq().0 > MAX_EVENTS {
            return Err(Untellable::TooLong);
        }
        if !(0..moments).all(|_| followed.step(self.until)) {
            self.results.push(Trial {
                rule,
                ends_differently: gist.difference(&followed.gist()).is_some(),
                fails: breaks_an_expectation(&self.original, &with_rule_on(&self.original, rule)),
            });
            self.untried.pop();
            self.current = None;
        }
        Ok(true)
    }

    /// Checks that steps with this gist depend on the same rules as the original.
    pub(crate) fn check(&self, steps: &Scenario, gist: &Gist) -> Result<(), Untellable> {
        for trial in &self.results {
            let mut repaired = with_rule_on(steps, trial.rule);
            resolve_steps(&mut repaired);
            let stops = repaired.stopping_step().is_some();
            let ends_differently = stops || gist.difference(&Gist::of(&repaired)).is_some();
            let fails = stops || breaks_an_expectation(steps, &repaired);
            if ends_differently != trial.ends_differently || trial.fails && !fails {
                return Err(Untellable::Rule(trial.rule));
            }
        }
        Ok(())
    }
}

fn breaks_an_expectation(scenario: &Scenario, repaired: &Scenario) -> bool {
    let (before, after) = (check_expectations(scenario), check_expectations(repaired));
    before
        .iter()
        .zip(&after)
        .any(|(before, after)| before.holds && !after.holds)
}

fn with_rule_on(scenario: &Scenario, rule: Rule) -> Scenario {
    let mut repaired = scenario.clone();
    for setting in settings_of(&mut repaired) {
        if *setting == Setting::Rule(rule, false) {
            *setting = Setting::Rule(rule, true);
        }
    }
    repaired
}

/// Those of the header, the script and the steps.
fn settings_of(scenario: &mut Scenario) -> Vec<&mut Setting> {
    let mut commands: Vec<&mut Command> = scenario
        .script
        .iter_mut()
        .map(|timed| &mut timed.command)
        .collect();
    for step in &mut scenario.steps {
        if let StepAction::Commands(line) = &mut step.action {
            commands.extend(line);
        }
    }
    let mut settings: Vec<&mut Setting> = scenario.settings.iter_mut().collect();
    for command in commands {
        if let Command::Set(setting) = command {
            settings.push(setting);
        }
    }
    settings
}

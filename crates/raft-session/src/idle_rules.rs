//! Finds the rules that a text with steps switches off in vain, by playing it again with each of them on. Only authors pay for that.

use crate::step_wording;
use crate::steps::{StepResolver, resolve_steps};
use raft_core::Rule;
use raft_scenario::{Command, Outline, Scenario, Setting, Statement, StepAction, TextWarning, ToldStep};

/// Each costs up to two replays of its cases. A story switches off one or two rules, so more are a stress test.
const MAX_LINES: usize = 8;

const UNCHECKED: &str = "This line was not checked for its effect";

const MOVE_UP: &str = " Above the first step, it would change a result.";

/// A warning for each `off` line that changes no result in any case, or that could not be checked. `outline` is that of the scenario's text.
#[must_use]
pub fn idle_rules(scenario: &Scenario, outline: &Outline) -> Vec<TextWarning> {
    let mut search = IdleRuleSearch::new(scenario, outline, |mut case| {
        resolve_steps(&mut case);
        case
    });
    while search.play_next() {}
    search.warnings
}

/// [`idle_rules`], one step at a time.
#[derive(Debug, Default)]
pub struct IdleRuleSearch {
    /// A warning stays here until a replay refutes it.
    pub warnings: Vec<TextWarning>,
    replays: Vec<Replay>,
}

#[derive(Debug)]
struct Replay {
    line: u32,
    variant: Variant,
    resolver: StepResolver,
    as_written: Vec<ToldStep>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Variant {
    /// The line switches the rule on.
    WithRule,
    /// The rule is off from the start. Authors often switch it off after the vote or the write that it is about.
    OffFromStart,
}

impl IdleRuleSearch {
    /// `resolved` resolves the steps of a case.
    #[must_use]
    pub fn new(scenario: &Scenario, outline: &Outline, resolved: fn(Scenario) -> Scenario) -> IdleRuleSearch {
        let mut search = IdleRuleSearch::default();
        let lines = outline
            .statements
            .iter()
            .filter(|statement| statement.keyword == "off");
        for (count, statement) in lines.enumerate() {
            let (line, mut message) = (statement.line, None);
            for (position, case) in scenario.each_case().enumerate() {
                // Results do not show what a rule has changed in a timed past, or will change for the moves of a puzzle's reader.
                if case.steps.last().is_none_or(|step| step.action.is_fork())
                    || case.past().is_some()
                    || statement.case.is_some_and(|own| own != position)
                {
                    continue;
                }
                if count >= MAX_LINES {
                    message = Some(format!(
                        "{UNCHECKED}: only the first {MAX_LINES} “off” lines are."
                    ));
                    break;
                }
                let mut case = resolved(case);
                let mut moved_up = case.clone();
                let Some(rule) = switch_on(&mut case, statement) else {
                    continue;
                };
                let as_written = moved_up.steps.clone();
                message = Some(warning(rule, statement, &as_written));
                let replay = |variant, scenario| Replay {
                    line,
                    variant,
                    resolver: StepResolver::new(scenario),
                    as_written: as_written.clone(),
                };
                search.replays.push(replay(Variant::WithRule, case));
                if statement.step.is_some() {
                    moved_up.settings.push(Setting::Rule(rule, false));
                    // The last replay is played first, and this one is needed only if the warning stays.
                    search.replays.insert(0, replay(Variant::OffFromStart, moved_up));
                }
            }
            if let Some(message) = message {
                search.warnings.push(TextWarning {
                    line,
                    message,
                    correction: None,
                });
            }
        }
        search
    }

    /// Returns false if no step was left to play.
    pub fn play_next(&mut self) -> bool {
        if self
            .replays
            .last_mut()
            .is_some_and(|replay| replay.resolver.play_next())
        {
            return true;
        }
        let Some(replay) = self.replays.pop() else {
            return false;
        };
        let (line, steps) = (replay.line, replay.resolver.finish().steps);
        let is_same = steps.iter().zip(&replay.as_written).all(|(a, b)| end_alike(a, b));
        let Some(place) = self.warnings.iter().position(|warning| warning.line == line) else {
            return true;
        };
        let message = &mut self.warnings[place].message;
        match (replay.variant, is_same) {
            (Variant::WithRule, false) => {
                self.warnings.remove(place);
                self.replays.retain(|other| other.line != line);
            }
            (Variant::WithRule, true) if steps.iter().any(|step| step.result.is_none()) => {
                *message = format!("{UNCHECKED}: the run stops early, with and without the rule.");
                self.replays
                    .retain(|other| other.line != line || other.variant == Variant::WithRule);
            }
            (Variant::OffFromStart, false) => {
                message.push_str(MOVE_UP);
                self.replays.retain(|other| other.line != line);
            }
            (_, true) => {}
        }
        true
    }
}

/// Turns this `off` into an `on`. Without the line, the later steps would have other times, and a lease would not end there.
fn switch_on(case: &mut Scenario, statement: &Statement) -> Option<Rule> {
    let setting = match statement.step.map(|step| &mut case.steps[step].action) {
        Some(StepAction::Commands(commands)) => match &mut commands[..] {
            [Command::Set(setting)] => setting,
            _ => return None,
        },
        _ => case
            .settings
            .iter_mut()
            .find(|setting| Some(setting.target()) == statement.subject)?,
    };
    let Setting::Rule(rule, false) = *setting else {
        return None;
    };
    *setting = Setting::Rule(rule, true);
    Some(rule)
}

/// Times do not count, because a rule about disks changes them even where it decides nothing.
fn end_alike(a: &ToldStep, b: &ToldStep) -> bool {
    let (Some(one), Some(other)) = (&a.result, &b.result) else {
        return a.result.is_none() && b.result.is_none();
    };
    matches!(a.action.command(), Some(Command::Set(Setting::Rule(..))))
        || one.actual.is_some() == other.actual.is_some()
            && step_wording::digest(one) == step_wording::digest(other)
}

fn warning(rule: Rule, statement: &Statement, steps: &[ToldStep]) -> String {
    let acts = |step: &ToldStep| {
        step.result
            .as_ref()
            .is_some_and(|result| !result.accounts.is_empty())
    };
    let why = match statement.step {
        None => "the steps have the same results with this rule",
        Some(step) if steps[step + 1..].iter().any(acts) => {
            "the steps below have the same results with this rule"
        }
        Some(_) => "no step follows it, and it does not apply to the steps above",
    };
    format!("“off {}” changes nothing: {why}.", rule.name())
}

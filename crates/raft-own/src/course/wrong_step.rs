//! A wrong step or a note as its author is told it: what happened, in which line, what the paper demands, and what can follow.

use crate::js::{self, Ask, Call, Change};
use raft_hunt::NotedStep;
use raft_scenario::Scenario;
use raft_trace::{Departure, Effect, StepRule, WorldTime};
use serde::Serialize;

/// The first step of a run that breaks a step rule.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "WrongStep"))]
pub struct WrongStepFrame {
    /// The rule that it breaks.
    pub rule: StepRule,
    /// The event that led to the call.
    pub seq: u32,
    /// When, in µs.
    pub at_us: u64,
    /// Whose step it is.
    pub server: u32,
    /// What the server did, and why it must not.
    pub sentence: String,
    /// The line of the program that did it, from 1 on, if it is known.
    pub line: Option<u32>,
    /// What the paper demands.
    pub demand: &'static str,
    /// Where it does so, such as `§5.3`.
    pub section: &'static str,
    /// What can follow from such a step.
    pub risk: &'static str,
    /// The rule of the built-in Raft without which *Break Raft* shows that.
    pub break_raft: Option<&'static str>,
}

impl From<&Departure> for WrongStepFrame {
    /// The step without its line.
    fn from(step: &Departure) -> WrongStepFrame {
        WrongStepFrame {
            rule: step.rule,
            seq: step.cause.0,
            at_us: step.at.0,
            server: step.server.0,
            sentence: step.sentence.clone(),
            line: None,
            demand: step.rule.sentence(),
            section: step.rule.section(),
            risk: step.rule.risk(),
            break_raft: step.rule.core_rules().first().map(|rule| rule.name()),
        }
    }
}

impl WrongStepFrame {
    /// The step with its line. `run` is the scenario in which a program in JavaScript takes it.
    #[must_use]
    pub fn with_line(step: &Departure, run: &Scenario) -> WrongStepFrame {
        WrongStepFrame {
            line: line_of(step, run),
            ..step.into()
        }
    }
}

/// A step that departs from Figure 2, and is safe in this form.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "StepNote"))]
pub struct NoteFrame {
    /// The rule from which it departs.
    pub rule: StepRule,
    /// What the server did.
    pub sentence: String,
    /// The line of the program that did it, from 1 on, if it is known.
    pub line: Option<u32>,
    /// What the paper demands.
    pub demand: &'static str,
    /// Where it does so, such as `§5.3`.
    pub section: &'static str,
    /// Why the step is safe.
    pub reason: &'static str,
    /// What it can cost.
    pub cost: &'static str,
}

impl NoteFrame {
    /// The note without its line. `None` for a wrong step.
    #[must_use]
    pub fn new(NotedStep { step, .. }: &NotedStep) -> Option<NoteFrame> {
        let form = step.safe?;
        Some(NoteFrame {
            rule: step.rule,
            sentence: step.sentence.clone(),
            line: None,
            demand: step.rule.sentence(),
            section: step.rule.section(),
            reason: form.reason(),
            cost: form.cost(),
        })
    }

    /// The note with its line. The program must be in JavaScript.
    #[must_use]
    pub fn with_line(noted: &NotedStep) -> Option<NoteFrame> {
        Some(NoteFrame {
            line: line_of(&noted.step, &noted.run),
            ..NoteFrame::new(noted)?
        })
    }
}

/// The calls of the server from this time up to the wrong step.
fn calls_since(from: WorldTime, step: &Departure, run: &Scenario) -> Vec<Call> {
    let mut calls = js::calls(run, from..=step.at);
    calls.retain(|call| call.server == step.server.0 && call.seq <= step.cause.0);
    calls
}

/// The line with the wrong effect.
fn line_of(step: &Departure, run: &Scenario) -> Option<u32> {
    let program = &run.program.as_ref()?.text;
    let calls = calls_since(step.at, step, run);
    let call = &calls.iter().find(|call| call.seq == step.cause.0)?.record;
    let asked = |name| call.asked.iter().find(|asked| asked.name == name)?.line;
    let changed = |names: &[&str]| {
        let is_meant = |change: &&Change| names.iter().any(|name| change.name.starts_with(name));
        // A line may leave a wrong value as it is, and a value that is not saved may come from an earlier call.
        let keeps = |number: &&u32| {
            let line = program.lines().nth(**number as usize - 1).unwrap_or_default();
            matches!(step.effect, Effect::MatchIndex(_)) && line.contains("matchIndex")
        };
        let earlier = || {
            calls_since(WorldTime(0), step, run)
                .iter()
                .flat_map(|call| &call.record.changes)
                .rfind(is_meant)?
                .line
        };
        let now = call.changes.iter().rfind(is_meant).and_then(|change| change.line);
        now.or_else(|| call.lines.iter().find(keeps).copied())
            .or_else(earlier)
    };
    // A later line may put some of the removed entries back.
    let removes = || {
        let is_removal = |change: &&Change| change.name.starts_with("log") && change.now == "undefined";
        let removal = call.changes.iter().find(is_removal);
        removal
            .filter(|_| step.rule == StepRule::RemoveOnlyConflicts)?
            .line
    };
    let line = match step.effect {
        Effect::TermOrVote => changed(&["currentTerm", "votedFor"]),
        Effect::Role => changed(&["role"]),
        Effect::Log => removes().or_else(|| changed(&["log"])),
        Effect::Snapshot => changed(&["snapshot"]),
        Effect::Commit => changed(&["commitIndex"]),
        Effect::MatchIndex(follower) => changed(&[&format!("matchIndex[{}]", follower.0)]),
        Effect::Request(to) => call
            .sent
            .iter()
            .find(|sent| sent.to == to.0)
            .and_then(|sent| sent.line),
        Effect::Timer => asked(Ask::ResetElectionTimer),
        Effect::Answer => asked(Ask::Answer),
        Effect::Reply => None,
    };
    line.or(call.last_line).or(call.first_line)
}

//! What the page shows of the stages and of an exam. `www/generated/own.ts` has the same types.

use super::{Exam, Need, NoteFrame, STARTER, Solution, WrongStepFrame, needs, solution, stages};
use crate::js;
use raft_core::Duration;
use raft_hunt::FoundRun;
use raft_scenario::{Command, ConsoleLine, Program, Scenario, Timed};
use raft_trace::WorldTime;
use serde::Serialize;

/// How much of a run remains after an error.
const AFTERWARDS: Duration = Duration::millis(10);

/// What a reader gets: a program to begin with, and the stages in which it grows.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Course {
    starter: &'static str,
    stages: Vec<StageFrame>,
}

/// One step on the way to a complete Raft.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Stage"))]
struct StageFrame {
    /// From 1 on.
    number: usize,
    /// `Elect a leader`
    title: String,
    /// What to reach, as a sentence.
    goal: &'static str,
    /// The section of the paper, such as `§5.2`.
    section: &'static str,
    /// The run that shows whether the program has reached the goal, without a program.
    scenario: String,
    /// The parts of the interface that it needs for the first time.
    needs: Vec<Need>,
    solution: Solution,
}

/// What is known about a program in a stage. Later reports about the same stage replace earlier ones.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct StageReport {
    stage: usize,
    state: StageState,
    /// How many runs have tried to break it.
    attempts: u64,
    /// Why it failed: the violation, the wrong step, the error, or the goal that it has missed.
    sentence: Option<String>,
    /// The first step that breaks a rule of the stage.
    wrong_step: Option<WrongStepFrame>,
    /// The first violation of a property in the run.
    violation: Option<String>,
    /// Whether that violation follows from the wrong step.
    violation_follows: bool,
    /// The steps that depart from Figure 2 in a safe form. If it failed, only those of the run that shows it.
    notes: Vec<NoteFrame>,
    /// The error that ended a server, if there was one.
    error: Option<ConsoleFrame>,
    /// What the program printed in the run that it failed, or else in the scenario of the stage.
    printed: Vec<ConsoleFrame>,
    /// The shortest run in which it fails, as a scenario with the program. Without a violation, its property is empty.
    run: Option<FoundRun>,
}

/// `searching`: the program has passed the scenario of the stage, and random runs are left to try.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
#[allow(missing_docs, reason = "the page gets the comment of the type only")]
pub enum StageState {
    Searching,
    Passed,
    Failed,
}

/// A line that a program has printed, or an error that has ended a server's process.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ConsoleLine"))]
pub struct ConsoleFrame {
    /// The event that led to the call.
    seq: u32,
    at_us: u64,
    server: u32,
    /// An error begins with its place: `ElectionTimeout, line 26: …`
    text: String,
    is_error: bool,
    /// The line of the program with the error, from 1 on, if it is known.
    line: Option<u32>,
    /// If the line is known: what is wrong there, without the function and the line.
    reason: Option<String>,
}

impl From<&ConsoleLine> for ConsoleFrame {
    fn from(line: &ConsoleLine) -> ConsoleFrame {
        ConsoleFrame {
            seq: line.cause.0,
            at_us: line.at.0,
            server: line.server.0,
            text: line.text.clone(),
            is_error: line.is_error,
            line: line.line,
            reason: line.reason.clone(),
        }
    }
}

/// The program to begin with, and the stages.
#[must_use]
pub fn course() -> Course {
    let program = Program::new(STARTER, false, js::engine);
    let stages = stages(&program).into_iter().map(|stage| {
        let without_program = Scenario {
            program: None,
            ..stage.scenario
        };
        StageFrame {
            number: stage.number,
            title: without_program.title.clone(),
            goal: stage.goal,
            section: stage.section.unwrap_or_default(),
            scenario: without_program.to_string(),
            needs: needs(stage.number).collect(),
            solution: solution(stage.number),
        }
    });
    Course {
        starter: STARTER,
        stages: stages.collect(),
    }
}

/// The program must be in JavaScript.
impl From<&Exam> for StageReport {
    fn from(exam: &Exam) -> StageReport {
        let (stage, judged) = (exam.stage(), exam.judged());
        let error = judged.error().filter(|_| judged.wrong_step.is_none());
        let scenario = match (exam.found(), error) {
            _ if judged.passed() => None,
            (Some(found), _) => Some(found.clone()),
            (None, Some(error)) => Some(ending(&stage.scenario, error.at)),
            _ => Some(stage.scenario.clone()),
        };
        let shown = scenario.as_ref().unwrap_or(&stage.scenario);
        let end = shown.ends_at();
        let violation = judged.violations.first().filter(|violation| violation.at <= end);
        let evidence = violation.map(|violation| violation.evidence.to_string());
        let printed = judged
            .console
            .iter()
            .filter(|line| !line.is_error && line.at <= end);
        let sentence = match (&judged.wrong_step, error) {
            (Some(step), _) => evidence.clone().or_else(|| Some(step.sentence.clone())),
            (None, Some(error)) => Some(error.text.clone()),
            (None, None) => evidence.clone().or_else(|| judged.missed.first().cloned()),
        };
        let run = scenario.as_ref().map(|scenario| match violation {
            Some(violation) => FoundRun::violating(scenario, violation.property(), exam.commands()),
            None => FoundRun {
                text: scenario.to_string(),
                harm: None,
                property: None,
                commands: exam.commands(),
                fewest: false,
                is_figure_8: false,
            },
        });
        StageReport {
            stage: stage.number,
            state: match (judged.passed(), exam.is_over()) {
                (true, true) => StageState::Passed,
                (true, false) => StageState::Searching,
                (false, _) => StageState::Failed,
            },
            attempts: exam.attempts(),
            sentence,
            wrong_step: judged
                .wrong_step
                .as_ref()
                .map(|step| WrongStepFrame::with_line(step, shown)),
            violation_follows: judged.violation_follows && evidence.is_some(),
            violation: evidence,
            notes: judged.notes.iter().filter_map(NoteFrame::with_line).collect(),
            error: error.map(ConsoleFrame::from),
            printed: printed.map(ConsoleFrame::from).collect(),
            run,
        }
    }
}

/// The scenario until shortly after this time.
fn ending(scenario: &Scenario, at: WorldTime) -> Scenario {
    let mut scenario = scenario.clone();
    scenario.expects.clear();
    let end = at + AFTERWARDS;
    scenario
        .script
        .retain(|timed| timed.at <= end && timed.command != Command::End);
    scenario.script.push(Timed::new(end, Command::End));
    scenario
}

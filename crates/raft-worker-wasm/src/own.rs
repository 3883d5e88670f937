//! Programs of users who write a Raft themselves: the stages, what a program reaches, and what it says in a run.

use crate::search::parse;
use raft_core::Duration;
use raft_lab::experiments::Run;
use raft_own::course::Exam;
use raft_own::course::{STARTER, Solution, solution, stages};
use raft_own::host::Refusal;
use raft_own::js::unless_refused;
use raft_scenario::{Command, ConsoleLine, Program, Scenario, Timed};
use raft_trace::WorldTime;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use std::sync::Arc;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// How much of a run remains after a mistake.
const AFTERWARDS: Duration = Duration::millis(10);

#[derive(Serialize)]
struct Course {
    starter: &'static str,
    stages: Vec<StageFrame>,
}

#[derive(Serialize)]
struct StageFrame {
    number: usize,
    title: String,
    goal: String,
    section: String,
    scenario: String,
    solution: Solution,
}

/// The program to begin with, and the stages.
#[wasm_bindgen(unchecked_return_type = "object")]
pub fn course() -> Result<JsValue, JsError> {
    let program = Program::new(STARTER, false, raft_own::js::engine);
    let stages = stages(&program).into_iter().map(|stage| {
        // `One of three servers becomes the leader (§5.2).`
        let (goal, section) = stage.goal.split_once(" (").unwrap_or((stage.goal, ""));
        let without_program = Scenario {
            program: None,
            ..stage.scenario
        };
        StageFrame {
            number: stage.number,
            title: without_program.title.clone(),
            goal: goal.trim_end_matches('.').to_owned() + ".",
            section: section.trim_end_matches([')', '.']).to_owned(),
            scenario: without_program.to_string(),
            solution: solution(stage.number),
        }
    });
    to_object(&Course {
        starter: STARTER,
        stages: stages.collect(),
    })
}

/// A program in a stage: first in its scenario, and then in random worlds with the faults that matter to this stage.
///
/// If the program is refused because it takes too long, that call and all later ones throw an `Error` with the sentence.
#[wasm_bindgen]
pub struct Judging(Result<Exam, Refusal>);

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct StageReport {
    stage: usize,
    state: &'static str,
    attempts: u64,
    sentence: Option<String>,
    mistake: Option<SaidFrame>,
    printed: Vec<SaidFrame>,
    run: Option<OwnRun>,
}

#[derive(Serialize)]
struct OwnRun {
    text: String,
    harm: String,
    property: String,
    commands: usize,
    fewest: bool,
}

/// A line that a program has printed, or a mistake in it.
#[derive(Clone, Serialize)]
#[serde(rename_all = "camelCase")]
struct SaidFrame {
    seq: u32,
    at_us: u64,
    server: u32,
    text: String,
    is_mistake: bool,
    line: Option<u32>,
}

#[wasm_bindgen]
impl Judging {
    /// Runs a program through the scenario of a stage.
    pub fn begin(program: &str, stage: usize) -> Result<Judging, JsError> {
        let program = Program::new(program, false, raft_own::js::engine);
        let stage = stages(&program).into_iter().find(|one| one.number == stage);
        let stage = stage.ok_or_else(|| JsError::new("there is no such stage"))?;
        Ok(Judging(Ok(unless_refused(|| Exam::begin(stage, Exam::WORLDS))?)))
    }

    /// Searches for about this many steps of the simulation, or shortens a scenario that broke a rule. Returns whether there is more to do.
    pub fn advance(&mut self, steps: u32) -> Result<bool, JsError> {
        let exam = self.0.as_mut().map_err(|refusal| refusal.clone())?;
        let more = unless_refused(|| exam.advance(steps.into()));
        Ok(more.inspect_err(|refusal| self.0 = Err(refusal.clone()))?)
    }

    /// Whether the program has passed so far.
    #[wasm_bindgen(getter)]
    pub fn passes(&self) -> Result<bool, JsError> {
        Ok(self.exam()?.judged().passed())
    }

    /// Whether a shorter or a random run shows what is wrong.
    #[wasm_bindgen(getter, js_name = hasFound)]
    pub fn has_found(&self) -> Result<bool, JsError> {
        Ok(self.exam()?.found().is_some())
    }

    /// How many runs have tried to break the program.
    #[wasm_bindgen(getter)]
    pub fn attempts(&self) -> Result<f64, JsError> {
        Ok(self.exam()?.attempts() as f64)
    }

    fn exam(&self) -> Result<&Exam, JsError> {
        Ok(self.0.as_ref()?)
    }

    /// What is known so far: a `StageReport` of `www/pages/write/exam.ts`.
    #[wasm_bindgen(unchecked_return_type = "object")]
    pub fn report(&self) -> Result<JsValue, JsError> {
        let exam = self.exam()?;
        let (stage, judged) = (exam.stage(), exam.judged());
        let (passed, mistake) = (judged.passed(), judged.mistake());
        let scenario = match (exam.found(), mistake) {
            _ if passed => None,
            (Some(found), _) => Some(found.clone()),
            (None, Some(mistake)) => Some(ending(&stage.scenario, mistake.at)),
            _ => Some(stage.scenario.clone()),
        };
        let end = scenario.as_ref().unwrap_or(&stage.scenario).ends_at();
        let violation = judged.violations.first().filter(|violation| violation.at <= end);
        let printed = judged
            .console
            .iter()
            .filter(|line| !line.is_mistake && line.at <= end);
        let waits = |missed| format!("No rule is broken. {}", stage.waits_for(missed));
        let sentence = match (violation, mistake) {
            (_, Some(mistake)) => Some(mistake.text.clone()),
            (Some(violation), _) => Some(violation.evidence.to_string()),
            _ => judged.missed.first().map(waits),
        };
        let property = violation.map(|violation| violation.property().to_string());
        to_object(&StageReport {
            stage: stage.number,
            state: if passed { "passed" } else { "failed" },
            attempts: exam.attempts(),
            run: scenario.map(|scenario| OwnRun {
                harm: match &property {
                    Some(property) => format!("{property} is violated"),
                    None => sentence.clone().unwrap_or_default(),
                },
                property: property.unwrap_or_default(),
                commands: exam.commands(),
                fewest: false,
                text: scenario.to_string(),
            }),
            sentence,
            mistake: mistake.map(frame),
            printed: printed.map(frame).collect(),
        })
    }
}

/// What a program has done in a run until a time in µs: each call as JSON, and its mistakes. Throws an `Error` if it is refused.
#[wasm_bindgen(js_name = callsIn, unchecked_return_type = "object[]")]
pub fn calls_in(text: &str, until_us: f64) -> Result<JsValue, JsError> {
    let mut scenario = parse(text)?;
    if let Some(program) = &mut scenario.program {
        program.engine = Arc::new(raft_own::js::watched_engine);
    }
    let console = unless_refused(|| {
        let mut run = Run::new(&scenario);
        run.until(WorldTime(until_us.max(0.0) as u64).min(scenario.ends_at()));
        run.console()
    })?;
    to_object(&console.iter().map(frame).collect::<Vec<_>>())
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

fn frame(line: &ConsoleLine) -> SaidFrame {
    SaidFrame {
        seq: line.cause.0,
        at_us: line.at.0,
        server: line.server.0,
        text: line.text.clone(),
        is_mistake: line.is_mistake,
        line: line.line,
    }
}

fn to_object(value: &impl Serialize) -> Result<JsValue, JsError> {
    Ok(value.serialize(&Serializer::json_compatible())?)
}

//! Programs of users who write a Raft themselves: the stages, what a program reaches, and what it says in a run.

use crate::search::parse;
use raft_core::Duration;
use raft_hunt::{BrokenRun, ProgramHunt};
use raft_lab::experiments::Run;
use raft_lab::own::{Judged, STARTER, Solution, Stage, solution, stages};
use raft_scenario::{Command, Program, Said, Scenario, Timed};
use raft_trace::WorldTime;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use std::sync::Arc;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// How many random worlds a stage tries for each kind of fault. The slowest of the typical mistakes needs about a hundred.
const WORLDS: u64 = 100;
/// How many of them there are if the scenario of the stage breaks a rule already, and only a shorter run is wanted.
const SMALL_WORLDS: u64 = 25;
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
    let program = Program::new(STARTER, false, raft_quickjs::engine);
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
#[wasm_bindgen]
pub struct Judging {
    stage: Stage,
    judged: Judged,
    hunt: ProgramHunt,
    worlds: u64,
    /// A short run that breaks a rule.
    run: Option<BrokenRun>,
    done: bool,
}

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
        let program = Program::new(program, false, raft_quickjs::engine);
        let stage = stages(&program).into_iter().find(|one| one.number == stage);
        let stage = stage.ok_or_else(|| JsError::new("there is no such stage"))?;
        let judged = stage.judge();
        let program = stage.scenario.program.as_ref().unwrap_or(&program);
        Ok(Judging {
            hunt: ProgramHunt::new(program, stage.number, WORLDS),
            done: !judged.passed(),
            stage,
            judged,
            worlds: 0,
            run: None,
        })
    }

    /// Looks for the shortest run that breaks the rule that the scenario broke. Returns false if it broke none.
    pub fn shorten(&mut self) -> bool {
        let Some(violation) = self.judged.violations.first() else {
            return false;
        };
        let (property, stage) = (violation.property(), &self.stage);
        let program = stage.scenario.program.as_ref();
        let small = program.and_then(|program| {
            let mut hunt = ProgramHunt::new(program, stage.number, SMALL_WORLDS).only(property);
            hunt.advance(u64::MAX);
            hunt.found().cloned()
        });
        let runs = [small, BrokenRun::shortened(&stage.scenario, property).0];
        self.run = runs.into_iter().flatten().min_by_key(|run| run.commands);
        self.run.is_some()
    }

    /// Continues the search for about this many steps of the simulation. Returns whether there is more to do.
    pub fn advance(&mut self, steps: u32) -> bool {
        if !self.done {
            let progress = self.hunt.advance(steps.into());
            self.worlds = progress.worlds;
            self.run = self.hunt.found().cloned();
            self.done = progress.done;
        }
        !self.done
    }

    /// Whether a run has broken a rule in this stage, although the scenario of the stage did not.
    #[wasm_bindgen(getter, js_name = isBroken)]
    pub fn is_broken(&self) -> bool {
        self.run.is_some()
    }

    /// How many runs have tried to break the program.
    #[wasm_bindgen(getter)]
    pub fn attempts(&self) -> f64 {
        (self.worlds + 1) as f64
    }

    /// What is known so far: a `StageReport` of `www/engine/own.ts`.
    #[wasm_bindgen(unchecked_return_type = "object")]
    pub fn report(&self) -> Result<JsValue, JsError> {
        let earlier = self.run.as_ref().filter(|_| self.judged.passed());
        let mistake = self.judged.said.iter().find(|said| said.is_mistake);
        let passed = self.judged.passed() && self.run.is_none();
        let scenario = match (&self.run, mistake) {
            _ if passed => None,
            (Some(run), _) => Some(run.scenario.clone()),
            (None, Some(mistake)) => Some(ending(&self.stage.scenario, mistake.at)),
            _ => Some(self.stage.scenario.clone()),
        };
        let shown = scenario.as_ref().map(run_to_end);
        let violation = shown.as_ref().and_then(|run| run.violations().first().cloned());
        let said = shown.map_or_else(|| self.judged.said.clone(), |run| run.said());
        let waits = || {
            let missed = self.judged.missed.first()?;
            let why = missed.why.as_ref()?;
            Some(format!(
                "No rule is broken. Expected {}, but {why}.",
                missed.expect
            ))
        };
        let sentence = match (&violation, mistake) {
            _ if passed => None,
            (_, Some(mistake)) => Some(mistake.text.clone()),
            (Some(violation), _) => Some(violation.evidence.to_string()),
            _ => waits(),
        };
        let property = violation.map(|violation| violation.property().to_string());
        to_object(&StageReport {
            // Faults that matter to one stage can show that another one was passed by luck.
            stage: earlier.and_then(|run| run.stage).unwrap_or(self.stage.number),
            state: if passed { "passed" } else { "failed" },
            attempts: self.worlds + 1,
            run: scenario.map(|scenario| OwnRun {
                harm: match &property {
                    Some(property) => format!("{property} is violated"),
                    None => sentence.clone().unwrap_or_default(),
                },
                property: property.unwrap_or_default(),
                commands: self.run.as_ref().map_or(0, |run| run.commands),
                fewest: false,
                text: scenario.to_string(),
            }),
            sentence,
            mistake: mistake.map(frame),
            printed: said.iter().filter(|said| !said.is_mistake).map(frame).collect(),
        })
    }
}

/// What a program has done in a run until a time in µs: each call as JSON, and its mistakes.
#[wasm_bindgen(js_name = callsIn, unchecked_return_type = "object[]")]
pub fn calls_in(text: &str, until_us: f64) -> Result<JsValue, JsError> {
    let mut scenario = parse(text)?;
    if let Some(program) = &mut scenario.program {
        program.engine = Arc::new(raft_quickjs::watched_engine);
    }
    let mut run = Run::new(&scenario);
    run.until(WorldTime(until_us.max(0.0) as u64).min(scenario.ends_at()));
    to_object(&run.said().iter().map(frame).collect::<Vec<_>>())
}

fn run_to_end(scenario: &Scenario) -> Run {
    let mut run = Run::new(scenario);
    run.until(scenario.ends_at());
    run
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

fn frame(said: &Said) -> SaidFrame {
    SaidFrame {
        seq: said.cause.0,
        at_us: said.at.0,
        server: said.server.0,
        text: said.text.clone(),
        is_mistake: said.is_mistake,
        line: said.line,
    }
}

fn to_object(value: &impl Serialize) -> Result<JsValue, JsError> {
    Ok(value.serialize(&Serializer::json_compatible())?)
}

//! Programs of users who write a Raft themselves: the stages, what a program reaches, and what it says in a run.

use crate::javascript::{parse, to_object};
use raft_own::course::{self, Exam, StageReport, stages};
use raft_own::host::Refusal;
use raft_own::js::{self, unless_refused};
use raft_scenario::Program;
use raft_trace::WorldTime;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = "import type { Call, Course, StageReport } from '../generated/own.ts';";

/// The program to begin with, and the stages.
#[wasm_bindgen(unchecked_return_type = "Course")]
pub fn course() -> Result<JsValue, JsError> {
    to_object(&course::course())
}

/// A program in a stage: first in its scenario, and then in random worlds with the faults that matter to this stage.
///
/// If the program is refused because it takes too long, that call and all later ones throw an `Error` with the sentence.
#[wasm_bindgen]
pub struct Judging(Result<Exam, Refusal>);

#[wasm_bindgen]
impl Judging {
    /// Runs a program through the scenario of a stage.
    pub fn begin(program: &str, stage: usize) -> Result<Judging, JsError> {
        let program = Program::new(program, false, js::engine);
        let stage = stages(&program).into_iter().find(|one| one.number == stage);
        let stage = stage.ok_or_else(|| JsError::new("there is no such stage"))?;
        Ok(Judging(Ok(unless_refused(|| Exam::begin(stage, Exam::RUNS))?)))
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

    /// Whether a step has broken a rule of the stage.
    #[wasm_bindgen(getter, js_name = hasWrongStep)]
    pub fn has_wrong_step(&self) -> Result<bool, JsError> {
        Ok(self.exam()?.judged().wrong_step.is_some())
    }

    /// The short run that shows what is wrong, if one was found.
    #[wasm_bindgen(getter)]
    pub fn found(&self) -> Result<Option<String>, JsError> {
        Ok(self.exam()?.found().map(ToString::to_string))
    }

    fn exam(&self) -> Result<&Exam, JsError> {
        Ok(self.0.as_ref()?)
    }

    /// What is known so far.
    #[wasm_bindgen(unchecked_return_type = "StageReport")]
    pub fn report(&self) -> Result<JsValue, JsError> {
        let exam = self.exam()?;
        to_object(&unless_refused(|| StageReport::from(exam))?)
    }
}

/// What a program has done in each call of a run, until a time in µs. Throws an `Error` if it is refused.
#[wasm_bindgen(js_name = callsIn, unchecked_return_type = "Call[]")]
pub fn calls_in(text: &str, until_us: f64) -> Result<JsValue, JsError> {
    let (scenario, until) = (parse(text)?, WorldTime(until_us.max(0.0) as u64));
    to_object(&unless_refused(|| js::calls(&scenario, WorldTime(0)..=until))?)
}

//! Runs without a playhead: the comparison of read modes for the page, and runs for tests and benchmarks.

use crate::STEPS_PER_CLOCK_CHECK;
use crate::javascript::{now, runnable_scenario, time, to_object};
use raft_session::ReadComparison;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// A run from beginning to end, for tests and benchmarks. The safety properties are checked all the time.
#[wasm_bindgen]
pub struct Run(raft_session::Run);

#[wasm_bindgen]
impl Run {
    /// Parses a scenario. With `keep_trace` the run keeps its history. Throws a `ParseErrorFrame`.
    pub fn open(text: &str, keep_trace: bool) -> Result<Run, JsValue> {
        let scenario = runnable_scenario(text)?;
        Ok(Run(if keep_trace {
            raft_session::Run::with_trace(&scenario)
        } else {
            raft_session::Run::new(&scenario)
        }))
    }

    /// Simulates until this time has passed.
    pub fn until(&mut self, at_us: f64) {
        self.0.until(time(at_us));
    }

    /// How many events happened.
    pub fn events(&self) -> f64 {
        self.0.events() as f64
    }

    /// The fingerprint of all events.
    pub fn fingerprint(&self) -> String {
        self.0.fingerprint().to_string()
    }
}

/// Runs the same scenario once for each read mode, to compare them.
#[wasm_bindgen]
pub struct ReadModes(ReadComparison);

#[wasm_bindgen]
impl ReadModes {
    /// Parses a scenario. Throws a `ParseErrorFrame`.
    pub fn open(text: &str) -> Result<ReadModes, JsValue> {
        Ok(ReadModes(ReadComparison::new(&runnable_scenario(text)?)))
    }

    /// Simulates for about `budget_ms` of real time. Returns whether there is more to do.
    #[wasm_bindgen(js_name = runSome)]
    pub fn run_some(&mut self, budget_ms: f64) -> bool {
        let deadline = now() + budget_ms;
        loop {
            // Each of several runs gets this many steps.
            let more = self.0.run_some(STEPS_PER_CLOCK_CHECK / 5);
            if !more || now() >= deadline {
                return more;
            }
        }
    }

    /// The results so far.
    #[wasm_bindgen(unchecked_return_type = "ReadTable")]
    pub fn table(&self) -> JsValue {
        to_object(&self.0.table())
    }

    /// The scenario with this read mode, such as `lease` or `log`, or `undefined` if there is no such mode.
    pub fn text(&self, mode: &str) -> Option<String> {
        self.0.scenario_of(mode).map(|scenario| scenario.to_string())
    }
}

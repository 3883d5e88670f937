//! Resolves steps in slices, so that a long text does not block the page.

use crate::javascript::{now, parse_error};
use crate::resolved::{recall, remember};
use raft_scenario::Scenario;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// Plays the steps of a text in slices. After that, all other functions open this text at once.
#[wasm_bindgen]
#[derive(Debug)]
pub struct StepResolver(Option<raft_session::StepResolver>);

#[wasm_bindgen]
impl StepResolver {
    /// Only parses. Throws a `ParseErrorFrame`.
    pub fn open(text: &str) -> Result<StepResolver, JsValue> {
        let scenario =
            Scenario::parse_with(text, raft_program::js::engine).map_err(|error| parse_error(&error))?;
        let has_work = !scenario.steps.is_empty() && recall(&scenario.to_string()).is_none();
        Ok(StepResolver(
            has_work.then(|| raft_session::StepResolver::new(scenario)),
        ))
    }

    /// Plays whole steps for about `budget_ms` of real time. Returns whether there is more to do.
    #[wasm_bindgen(js_name = runSome)]
    pub fn run_some(&mut self, budget_ms: f64) -> bool {
        let deadline = now() + budget_ms;
        while self.0.as_mut().is_some_and(raft_session::StepResolver::play_next) {
            if now() >= deadline {
                return true;
            }
        }
        if let Some(resolver) = self.0.take() {
            let scenario = resolver.finish();
            remember(&scenario.to_string(), &scenario);
        }
        false
    }
}

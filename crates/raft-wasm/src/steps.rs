//! Resolves steps in slices, so that a long text does not block the page.

use crate::javascript::{now, parse_error};
use crate::resolved::{key_of, recall, remember};
use raft_scenario::Scenario;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// Plays the steps of all cases of a text in slices. After that, all other functions open this text at once.
#[wasm_bindgen]
#[derive(Debug)]
pub struct StepResolver(Vec<raft_session::StepResolver>);

#[wasm_bindgen]
impl StepResolver {
    /// Only parses. Throws a `ParseErrorFrame`.
    pub fn open(text: &str) -> Result<StepResolver, JsValue> {
        let scenario =
            Scenario::parse_with(text, raft_program::js::engine).map_err(|error| parse_error(&error))?;
        let mut resolvers = Vec::new();
        for case in scenario.each_case() {
            if !case.steps.is_empty() && recall(&key_of(&case)).is_none() {
                resolvers.push(raft_session::StepResolver::new(case));
            }
        }
        Ok(StepResolver(resolvers))
    }

    /// Plays whole steps, or pieces of a timed past, for about `budget_ms` of real time. Returns whether there is more to do.
    #[wasm_bindgen(js_name = runSome)]
    pub fn run_some(&mut self, budget_ms: f64) -> bool {
        let deadline = now() + budget_ms;
        while let Some(mut resolver) = self.0.pop() {
            while resolver.play_next() {
                if now() >= deadline {
                    self.0.push(resolver);
                    return true;
                }
            }
            let scenario = resolver.finish();
            remember(&key_of(&scenario), &scenario);
        }
        false
    }
}

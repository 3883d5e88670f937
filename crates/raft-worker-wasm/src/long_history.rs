//! The benchmark of the linearizability check. It is not in the engine, so that a first visit does not download it.

use raft_lab::experiments;
use raft_trace::linearizability::Record;
use std::sync::Arc;
use wasm_bindgen::prelude::wasm_bindgen;

/// A fixed history of 10,000 operations on one key, for benchmarks.
#[wasm_bindgen]
pub struct LongHistory(Vec<Arc<Record>>);

#[wasm_bindgen]
impl LongHistory {
    /// Creates the history.
    #[wasm_bindgen(constructor)]
    #[allow(clippy::new_without_default)] // JavaScript has no `Default`
    pub fn new() -> LongHistory {
        LongHistory(experiments::long_history())
    }

    /// Checks the whole history at each call.
    #[wasm_bindgen(js_name = isLinearizable)]
    pub fn is_linearizable(&self) -> bool {
        experiments::is_linearizable(&self.0)
    }
}

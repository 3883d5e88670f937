//! QuickJS as a WebAssembly module that the page has loaded.

use super::error::{Error, Reason};
use super::wire::{MEMORY, OURS, WORDS};
use crate::host::{Function, Refusal};
use std::cell::{Cell, OnceCell};
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    /// The loaded module: `www/base/engine/quickjs.ts`.
    pub type Machines;

    #[wasm_bindgen(method)]
    fn start(this: &Machines, key: &str, memory: u32, step_limit: u32) -> Running;

    type Running;

    #[wasm_bindgen(method, getter, js_name = isLoaded)]
    fn is_loaded(this: &Running) -> bool;

    #[wasm_bindgen(method)]
    fn keep(this: &Running);

    #[wasm_bindgen(method)]
    fn end(this: &Running);

    #[wasm_bindgen(method)]
    fn refuse(this: &Running, subject: &str) -> String;

    #[wasm_bindgen(method, catch)]
    fn include(this: &Running, file: &str, name: &str) -> Result<(), Stop>;

    #[wasm_bindgen(method, catch)]
    fn evaluate(this: &Running, file: &str, script: &str) -> Result<(), Stop>;

    #[wasm_bindgen(method, catch)]
    fn call(this: &Running, words: &mut [i32], text: Option<&str>) -> Result<Option<String>, Stop>;

    /// What QuickJS throws if a call does not return.
    type Stop;

    #[wasm_bindgen(method, getter)]
    fn description(this: &Stop) -> Option<String>;

    #[wasm_bindgen(method, getter, js_name = isAtStepLimit)]
    fn is_at_step_limit(this: &Stop) -> bool;

    #[wasm_bindgen(method, getter, js_name = isLate)]
    fn is_late(this: &Stop) -> bool;
}

/// A script in `www/generated/`: its name. The page loads the texts with QuickJS, so that a first visit does without them.
macro_rules! script {
    ($file:literal) => {
        $file
    };
}
pub(super) use script;

thread_local! {
    /// The page loads QuickJS only when there is a program, so long after this module.
    static MACHINES: OnceCell<Machines> = const { OnceCell::new() };
    /// The last refusal of any program.
    static REFUSAL: Cell<Option<Refusal>> = const { Cell::new(None) };
}

/// Runs the programs of scenarios with this QuickJS from now on.
#[wasm_bindgen(js_name = runProgramsWith)]
pub fn run_programs_with(#[wasm_bindgen(unchecked_param_type = "object")] machines: Machines) {
    MACHINES.with(|known| known.set(machines).ok());
}

/// Whether programs can run.
#[must_use]
pub fn is_loaded() -> bool {
    MACHINES.with(|known| known.get().is_some())
}

/// Does work that runs programs, in any number of worlds. If one of them is refused, the result means nothing and is dropped.
pub fn unless_refused<T>(work: impl FnOnce() -> T) -> Result<T, Refusal> {
    REFUSAL.set(None);
    let result = work();
    REFUSAL.take().map_or(Ok(result), Err)
}

/// A QuickJS of its own.
pub(super) struct Machine(Running);

impl Machine {
    /// A QuickJS that has loaded the program with this key already, if one has done so before.
    pub(super) fn new(key: &str, step_limit: u32) -> Machine {
        let memory = u32::try_from(MEMORY).unwrap_or(u32::MAX);
        let start = |known: &OnceCell<Machines>| Some(known.get()?.start(key, memory, step_limit));
        Machine(MACHINES.with(start).expect("QuickJS is loaded"))
    }

    /// Whether the program is loaded already.
    pub(super) fn is_loaded(&self) -> bool {
        self.0.is_loaded()
    }

    /// The program is loaded now.
    pub(super) fn loaded(&mut self) {
        self.0.keep();
    }

    /// Runs a [`script`].
    pub(super) fn include(&mut self, script: &str) -> Result<(), Error> {
        self.0
            .include(OURS, script)
            .map_err(|stop| self.error(&stop, Function::Start))
    }

    /// Runs a script.
    pub(super) fn evaluate(&mut self, file: &str, script: &str) -> Result<(), Error> {
        self.0
            .evaluate(file, script)
            .map_err(|stop| self.error(&stop, Function::Start))
    }

    /// Calls the bridge with these words and this text. Its answer replaces the words.
    pub(super) fn call(
        &mut self,
        function: Function,
        words: &mut [i32; WORDS],
        json: Option<&str>,
    ) -> Result<String, Error> {
        self.0
            .call(words, json)
            .map(Option::unwrap_or_default)
            .map_err(|stop| self.error(&stop, function))
    }

    fn error(&self, stop: &Stop, function: Function) -> Error {
        if !stop.is_late() {
            return Error::exception(stop.description().as_deref(), stop.is_at_step_limit());
        }
        let refusal = Refusal(self.0.refuse(&function.subject()).into());
        REFUSAL.set(Some(refusal.clone()));
        Reason::Refused(refusal).into()
    }
}

impl Drop for Machine {
    fn drop(&mut self) {
        self.0.end();
    }
}

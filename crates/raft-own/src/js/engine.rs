//! Loads a program and calls it, whatever runs QuickJS.

use super::error::Error;
use super::machine::Machine;
use super::wire::{self, WORDS};
use crate::host::{Call, Effects, Failure, Host, Runner};
use raft_scenario::{Engine, Program};
use std::rc::Rc;
use std::sync::Arc;

const BRIDGE: &str = include_str!("bridge.js");
const SOURCE: &str = include_str!("source.js");
const HOST: &str = include_str!("host.js");
const WATCH: &str = include_str!("watch.js");
/// What QuickJS calls the program in the stack of an error. `bridge.js` finds the line there.
const FILE: &str = "own-raft.js";
/// What it calls all other scripts.
const OURS: &str = "host.js";

/// A program in a QuickJS of its own.
struct Script {
    text: Arc<str>,
    machine: Machine,
    words: Box<[i32; WORDS]>,
    /// Why the program cannot even start.
    unusable: Option<Error>,
}

/// Makes the engine for a world.
#[must_use]
pub fn engine(program: &Program) -> Rc<dyn Engine> {
    Host::engine(program, Script::new(program, false))
}

/// Like [`engine`], but the program says what it does: after each call one line of JSON, instead of what it prints. The run is the same.
#[must_use]
pub fn watched_engine(program: &Program) -> Rc<dyn Engine> {
    Host::engine(program, Script::new(program, true))
}

impl Script {
    fn new(program: &Program, is_watched: bool) -> Script {
        let key = format!("{is_watched} {}", program.text);
        let mut script = Script {
            text: Arc::clone(&program.text),
            machine: Machine::new(&key),
            words: Box::new([0; WORDS]),
            unusable: None,
        };
        if !script.machine.is_loaded() {
            match script.load(is_watched) {
                Ok(()) => script.machine.loaded(&key),
                Err(error) => script.unusable = Some(error),
            }
        }
        script
    }

    fn load(&mut self, is_watched: bool) -> Result<(), Error> {
        // Another QuickJS reads the text, so that the first world with a program begins exactly like all later ones.
        let mut reader = Machine::new("");
        reader.evaluate(OURS, BRIDGE)?;
        reader.evaluate(OURS, SOURCE)?;
        let found = reader.call(&mut self.words, Some(&self.text))?;
        let (watch, begin) = match is_watched {
            true => (WATCH, format!("raftWatch.begin({found})")),
            false => ("", format!("raftBridge.begin({found})")),
        };
        for script in [BRIDGE, HOST, watch] {
            self.machine.evaluate(OURS, script)?;
        }
        self.machine.evaluate(FILE, &self.text)?;
        self.machine.evaluate(OURS, &begin)
    }

    /// Asks `host.js` for something that does not run the program.
    fn ask(&mut self, operation: &[i32]) -> String {
        self.words[0] = operation.len() as i32 + 1;
        self.words[1..=operation.len()].copy_from_slice(operation);
        self.machine.call(&mut self.words, None).unwrap_or_default()
    }
}

impl Runner for Script {
    type Error = Error;

    fn call(
        &mut self,
        state: u32,
        call: &Call<'_>,
        effects: &mut Effects<'_>,
        printed: &mut Vec<String>,
    ) -> Result<(), Error> {
        if let Some(error) = &self.unusable {
            return Err(error.clone());
        }
        let json = wire::write(&mut self.words, state, call);
        let has_printed = match self.machine.call(&mut self.words, json.as_deref()) {
            Ok(text) => wire::read(&self.words, &text, effects).map_err(Error::from),
            Err(Error { cause, line }) => {
                // `host.js` stops the program at a wrong value, and the checks of its effects say what is wrong with it.
                let done = self.ask(&[wire::STOPPED]);
                let cause = wire::read(&self.words, &done, effects).err().unwrap_or(cause);
                Err(Error { cause, line })
            }
        };
        if !matches!(has_printed, Ok(false)) {
            *printed = wire::printed(&self.ask(&[wire::PRINTED]));
        }
        has_printed.map(drop)
    }

    fn copy(&mut self, from: u32, to: u32) {
        self.ask(&[wire::COPY, from as i32, to as i32]);
    }

    fn explain(&self, call: &Call<'_>, error: Error) -> Failure {
        error.explain(call.function, &self.text)
    }
}

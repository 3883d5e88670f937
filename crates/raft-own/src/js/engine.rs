//! Loads a program and calls it, whatever runs QuickJS.

use super::error::{Cause, Error};
use super::machine::{Machine, script};
use super::wire::{self, OURS, WORDS};
use crate::host::{Call, Effects, Failure, Function, Host, Runner};
use raft_scenario::{Engine, Program};
use std::rc::Rc;
use std::sync::Arc;

const BRIDGE: &str = script!("bridge.js");
const SOURCE: &str = script!("source.js");
const HOST: &str = script!("host.js");
const WATCH: &str = script!("watch.js");
/// What QuickJS calls the program in the stack of an error. `bridge.js` finds the line there.
const FILE: &str = "own-raft.js";

/// A program in a QuickJS of its own.
pub(super) struct Script {
    text: Arc<str>,
    machine: Machine,
    words: Box<[i32; WORDS]>,
    /// Why the program cannot even start, or was refused.
    unusable: Option<Error>,
}

/// Makes the engine for a world. Natively it has no deadline: [`with_deadline`](super::with_deadline) adds one.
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
    pub(super) fn new(program: &Program, is_watched: bool) -> Script {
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
        reader.include(BRIDGE)?;
        reader.include(SOURCE)?;
        let found = reader.call(Function::Start, &mut self.words, Some(&self.text))?;
        self.machine.include(BRIDGE)?;
        self.machine.include(HOST)?;
        if is_watched {
            self.machine.include(WATCH)?;
        }
        self.machine.evaluate(FILE, &self.text)?;
        let first = if is_watched { "raftWatch" } else { "raftBridge" };
        self.machine.evaluate(OURS, &format!("{first}.begin({found})"))
    }

    /// Sends the words to `host.js`, on behalf of a function. After a refusal, nothing runs in this QuickJS any more.
    fn send(&mut self, function: Function, json: Option<&str>) -> Result<String, Error> {
        self.usable()?;
        let answer = self.machine.call(function, &mut self.words, json);
        if let Err(error) = &answer
            && matches!(error.cause, Cause::Refused(_))
        {
            self.unusable = Some(error.clone());
        }
        answer
    }

    fn usable(&self) -> Result<(), Error> {
        self.unusable.clone().map_or(Ok(()), Err)
    }

    /// Asks `host.js` for something that calls no function of the program.
    fn ask(&mut self, function: Function, operation: &[i32]) -> String {
        self.words[0] = operation.len() as i32 + 1;
        self.words[1..=operation.len()].copy_from_slice(operation);
        self.send(function, None).unwrap_or_default()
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
        self.usable()?;
        let json = wire::write(&mut self.words, state, call);
        let has_printed = match self.send(call.function, json.as_deref()) {
            Ok(text) => wire::read(&self.words, &text, effects).map_err(Error::from),
            Err(Error { cause, line }) => {
                // `host.js` stops the program at a wrong value, and the checks of its effects say what is wrong with it.
                let done = self.ask(call.function, &[wire::STOPPED]);
                let cause = wire::read(&self.words, &done, effects).err().unwrap_or(cause);
                Err(Error { cause, line })
            }
        };
        if !matches!(has_printed, Ok(false)) {
            *printed = wire::printed(&self.ask(call.function, &[wire::PRINTED]));
        }
        self.usable().and(has_printed.map(drop))
    }

    fn copy(&mut self, from: u32, to: u32) {
        self.ask(Function::Start, &[wire::COPY, from as i32, to as i32]);
    }

    fn explain(&self, call: &Call<'_>, error: Error) -> Failure {
        error.explain(call.function, &self.text)
    }
}

//! Loads a program and calls it, whatever runs QuickJS.

use super::error::{Error, Reason};
use super::machine::{Machine, script};
use super::wire::{self, OURS, READER_STEP_LIMIT, STEP_LIMIT, WORDS};
use crate::host::{Call, CallError, Effects, Function, Host, InterfaceError, Runner};
use raft_scenario::{Engine, Program};
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// The scripts that Vite makes of the folders `reader/` and `host/`.
const READER: &str = script!("program-reader.js");
const HOST: &str = script!("program-host.js");
/// Stands for the reader among the programs. `www/base/engine/quickjs.ts` gives it more time.
const READER_KEY: &str = "reader";
/// What QuickJS calls the program in the stack of an error. `common/bridge.js` finds the line there.
const FILE: &str = "own-raft.js";

thread_local! {
    /// The key of the program that was read last, and what came of it. Worlds that live at the same time each load it.
    static READ: RefCell<Option<(String, Result<String, Error>)>> = const { RefCell::new(None) };
}

/// A program in a QuickJS of its own.
pub(super) struct Script {
    machine: Machine,
    words: Box<[i32; WORDS]>,
    /// Why the program cannot even start, or was refused.
    unusable: Option<Error>,
    /// A watched program waits for this before it says what it does.
    waits_for: Option<Arc<AtomicBool>>,
}

/// A program that is read. Reading is our work, so it does not count towards the deadline of the program.
pub(super) struct Unloaded {
    script: Script,
    /// `None` if its QuickJS has loaded the program for an earlier world.
    read: Option<Result<String, Error>>,
    is_watched: bool,
}

impl Unloaded {
    /// Runs what stands outside the functions.
    pub(super) fn loaded(mut self) -> Script {
        if let Some(read) = self.read {
            let loaded = read.and_then(|text| self.script.load(&text, self.is_watched));
            self.script.unusable = loaded.err();
        }
        self.script
    }
}

/// Makes the engine for a world. Natively it has no deadline: [`with_deadline`](super::with_deadline) adds one.
#[must_use]
pub fn engine(program: &Program) -> Rc<dyn Engine> {
    Host::engine(program, Script::new(program, false))
}

/// Like [`engine`], but the program says what it does: after each call one line of JSON, instead of what it prints. The run is the same.
/// `calls.rs` in `raft-own` reads these lines.
#[must_use]
pub fn watched_engine(program: &Program) -> Rc<dyn Engine> {
    watched_from(program, Arc::new(true.into()))
}

/// Like [`watched_engine`], but the program says nothing until `begun` is true. Until then it runs many times faster.
#[must_use]
pub fn watched_from(program: &Program, begun: Arc<AtomicBool>) -> Rc<dyn Engine> {
    let mut script = Script::new(program, true);
    script.waits_for = Some(begun);
    Host::engine(program, script)
}

impl Script {
    fn new(program: &Program, is_watched: bool) -> Script {
        Script::unloaded(program, is_watched).loaded()
    }

    /// Reads a program, and runs nothing of it yet.
    pub(super) fn unloaded(program: &Program, is_watched: bool) -> Unloaded {
        let key = format!("{is_watched} {}", program.text);
        let mut script = Script {
            machine: Machine::new(&key, STEP_LIMIT),
            words: Box::new([0; WORDS]),
            unusable: None,
            waits_for: None,
        };
        let read = (!script.machine.is_loaded()).then(|| script.read_once(key, &program.text, is_watched));
        Unloaded {
            script,
            read,
            is_watched,
        }
    }

    fn read_once(&mut self, key: String, text: &str, is_watched: bool) -> Result<String, Error> {
        let known = READ.take().filter(|(known, _)| *known == key);
        let read = known.map_or_else(|| self.read(text, is_watched), |(_, read)| read);
        // A refusal depends on the moment.
        if !matches!(&read, Err(error) if error.is_refusal()) {
            READ.set(Some((key, read.clone())));
        }
        read
    }

    fn load(&mut self, script: &str, is_watched: bool) -> Result<(), Error> {
        self.machine.include(HOST)?;
        if is_watched {
            self.machine.evaluate(OURS, "raftBridge.watch()")?;
        }
        self.machine.evaluate(FILE, script)?;
        self.machine.loaded();
        Ok(())
    }

    /// The script that runs instead of a program. Another QuickJS has the parser, so that worlds do without it.
    fn read(&mut self, text: &str, is_watched: bool) -> Result<String, Error> {
        let mut reader = Machine::new(READER_KEY, READER_STEP_LIMIT);
        if !reader.is_loaded() {
            reader.include(READER)?;
            reader.loaded();
        }
        self.words[..2].copy_from_slice(&[2, is_watched.into()]);
        reader.call(Function::Start, &mut self.words, Some(text))
    }

    /// Sends the words to the host, on behalf of a function. After a refusal, nothing runs in this QuickJS any more.
    fn send(&mut self, function: Function, json: Option<&str>) -> Result<String, Error> {
        self.usable()?;
        let answer = self.machine.call(function, &mut self.words, json);
        if let Err(error) = &answer
            && error.is_refusal()
        {
            self.unusable = Some(error.clone());
        }
        answer
    }

    fn usable(&self) -> Result<(), Error> {
        self.unusable.clone().map_or(Ok(()), Err)
    }

    /// Asks the host for something that calls no function of the program.
    fn ask(&mut self, function: Function, operation: &[i32]) -> String {
        self.words[0] = operation.len() as i32 + 1;
        self.words[1..=operation.len()].copy_from_slice(operation);
        self.send(function, None).unwrap_or_default()
    }

    /// A wrong `nextIndex` or `matchIndex` shows only after the call. Its line is the last one that has set a place of that field.
    fn with_line(&mut self, function: Function, reason: Reason) -> Error {
        let mut line = None;
        if let Reason::Interface(InterfaceError::Progress { name, .. }) = reason {
            self.ask(function, &[wire::PROGRESS_LINES]);
            let word = self.words[if name == "nextIndex" { 1 } else { 2 }];
            line = u32::try_from(word).ok().filter(|line| *line > 0);
        }
        Error { reason, line }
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
        if self
            .waits_for
            .take_if(|begun| begun.load(Ordering::Relaxed))
            .is_some()
        {
            self.ask(call.function, &[wire::RECORD]);
        }
        let json = wire::write(&mut self.words, state, call);
        let has_printed = match self.send(call.function, json.as_deref()) {
            Ok(text) => wire::read(&self.words, &text, effects)
                .map_err(|reason| self.with_line(call.function, reason)),
            Err(Error { reason, line }) => {
                // The host stops the program at a wrong value, and the checks of its effects say what is wrong with it.
                let done = self.ask(call.function, &[wire::STOPPED]);
                let reason = wire::read(&self.words, &done, effects).err().unwrap_or(reason);
                Err(Error { reason, line })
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

    fn explain(&self, call: &Call<'_>, error: Error) -> CallError {
        error.explain(call.function)
    }
}

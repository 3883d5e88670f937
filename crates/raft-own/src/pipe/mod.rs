//! `raft own --program`: a process runs the Raft of all servers in all worlds.
//!
//! The *life* of a server is the events since its start. Answers must depend on nothing else. So a state that the process does not have, because
//! it is a copy or the process has died, comes back when the process is told that life again.

mod answer;
mod error;
mod event;
mod recording;

use crate::host::{Argument, Call, CallError, Effects, Function, Host, Runner};
use crate::process::{NoAnswer, Process, ProcessError, SpawnError, StartError, shown};
use answer::Object;
pub(crate) use answer::is_of_a_program;
use error::Error;
use raft_core::NodeId;
use raft_lab::Run;
use raft_scenario::{Program, Scenario};
use recording::Recording;
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

/// When a world begins and more bytes of answers are known than this, they are forgotten.
const MOST_KNOWN: usize = 32 << 20;

/// The program behind a command.
#[derive(Clone)]
pub struct Piped(Arc<Mutex<Shared>>);

/// What all worlds share. Lives are known by their hashes.
#[derive(Default)]
struct Shared {
    program: String,
    arguments: Vec<String>,
    timeout: Duration,
    process: Option<Process>,
    /// The life of each server in the process.
    lives: BTreeMap<NodeId, u64>,
    /// What came of the last event of each life. It shows answers that do not repeat, and makes errors repeat without a wait.
    known: BTreeMap<u64, Response>,
    known_bytes: usize,
    /// The event at which the program has hung. It is asked nothing more: each of thousands of runs could wait for it.
    hung_at: Option<String>,
    recording: Option<Recording>,
}

/// What came of an event.
#[derive(Clone, Default)]
struct Response {
    /// The answer.
    line: String,
    /// Another answer to the same events.
    earlier: String,
    printed: Vec<String>,
    error: Option<Error>,
}

#[derive(Clone, Default)]
struct Life {
    events: Vec<String>,
    hash: u64,
}

impl Piped {
    /// Starts a command. Its words are split as a shell does, but no shell runs it.
    pub fn start(command: &str, timeout: Duration) -> Result<Piped, StartError> {
        let words = shlex::split(command).ok_or(StartError::OpenQuote)?;
        let (program, arguments) = words.split_first().ok_or(StartError::Empty)?;
        let mut shared = Shared {
            program: program.clone(),
            arguments: arguments.to_vec(),
            timeout,
            ..Shared::default()
        };
        shared.process().map_err(StartError::Spawn)?;
        Ok(Piped(Arc::new(Mutex::new(shared))))
    }

    fn shared(&self) -> MutexGuard<'_, Shared> {
        self.0.lock().expect("only one thread")
    }

    /// The program for scenarios. It has no text, so the command gets into no file and no link.
    pub fn program(&self) -> Program {
        let piped = self.clone();
        let engine = move |program: &Program| {
            piped.shared().make_room();
            let runner = InWorld {
                piped: piped.clone(),
                lives: BTreeMap::new(),
                last: Response::default(),
            };
            Host::engine(program, runner)
        };
        Program {
            text: "".into(),
            auto_save: false,
            engine: Arc::new(engine),
        }
    }

    /// The same run without the process: its program is a script that gives the same answers.
    ///
    /// A script has room for 56 kB. If the answers need more, the second result is the sentence that says so.
    pub fn recorded(&self, scenario: &Scenario) -> (Scenario, Option<String>) {
        self.shared().recording = Some(Recording::default());
        Run::new(scenario).until(scenario.ends_at());
        let recording = self.shared().recording.take().unwrap_or_default();
        let auto_save = scenario.program.as_ref().is_some_and(|program| program.auto_save);
        let recorded = Scenario {
            program: Some(Program::new(&recording.script(), auto_save, crate::js::engine)),
            ..scenario.clone()
        };
        (recorded, recording.warning())
    }
}

impl Shared {
    fn process(&mut self) -> Result<&mut Process, SpawnError> {
        let process = match self.process.take() {
            Some(process) => process,
            None => Process::start(&self.program, &self.arguments).map_err(|error| SpawnError {
                program: self.program.clone(),
                error: error.into(),
            })?,
        };
        Ok(self.process.insert(process))
    }

    fn make_room(&mut self) {
        if self.known_bytes > MOST_KNOWN && self.hung_at.is_none() {
            self.known.retain(|_, response| response.error.is_some());
            self.known_bytes = 0;
        }
    }

    /// Adds an event to a life. Returns what comes of it, and the answer if it has been read already.
    fn tell(&mut self, server: NodeId, life: &mut Life, event: String) -> (Response, Option<Object>) {
        let has_state = self.lives.get(&server) == Some(&life.hash);
        let untold = if has_state { life.events.len() } else { 0 };
        let mut hasher = DefaultHasher::new();
        (life.hash, &event).hash(&mut hasher);
        life.hash = hasher.finish();
        life.events.push(event);
        let known = self.known.get(&life.hash);
        if let Some(known) = known.filter(|known| self.hung_at.is_some() || known.error.is_some()) {
            return (known.clone(), None);
        }
        let mut response = Response::default();
        let mut events = life.events[untold..].iter();
        let answer = events.try_fold(Object::new(), |_, event| self.ask(server, event, &mut response));
        self.lives.insert(server, life.hash);
        match (&answer, self.known.get(&life.hash)) {
            (Err(error), _) => {
                response.error = Some(error.clone());
                self.process = None;
                self.lives.clear();
            }
            (Ok(answer), Some(known))
                if known.line != response.line
                    && answer::parse(&known.line, server).ok().as_ref() != Some(answer) =>
            {
                response.earlier.clone_from(&known.line);
                response.error = Some(Error::Process(ProcessError::Changed));
            }
            _ => {}
        }
        self.known_bytes += size_of::<Response>()
            + response.line.len()
            + response.printed.iter().map(String::len).sum::<usize>();
        self.known.insert(life.hash, response.clone());
        (response, answer.ok())
    }

    fn ask(&mut self, server: NodeId, event: &str, response: &mut Response) -> Result<Object, Error> {
        if let Some(event) = &self.hung_at {
            return Err(Error::Stopped(event.clone()));
        }
        let timeout = self.timeout;
        let process = self.process().map_err(Error::Spawn)?;
        let line = process.ask(event, timeout);
        response.line.clear();
        response.printed = process
            .printed()
            .unwrap_or_default()
            .iter()
            .map(|line| shown(line))
            .collect();
        if matches!(line, Err(NoAnswer::Late | NoAnswer::Ended(None))) {
            self.hung_at = Some(event.to_owned());
        }
        let is_first = self.known.is_empty();
        response.line = line.map_err(|reason| Error::Process(reason.error(timeout, is_first)))?;
        answer::parse(&response.line, server)
    }
}

/// The program in one world.
struct InWorld {
    piped: Piped,
    /// The life behind each state.
    lives: BTreeMap<u32, Life>,
    last: Response,
}

impl Runner for InWorld {
    type Error = Error;

    fn call(
        &mut self,
        state: u32,
        call: &Call<'_>,
        effects: &mut Effects<'_>,
        printed: &mut Vec<String>,
    ) -> Result<(), Error> {
        // A snapshot of index 0 replaces nothing.
        if call.function == Function::Snapshot && matches!(call.got.of_world[0], (_, Argument::Number(0))) {
            return Ok(());
        }
        let life = self.lives.entry(state).or_default();
        if call.function == Function::Start {
            *life = Life::default();
        }
        let mut shared = self.piped.shared();
        let (response, answer) = shared.tell(call.server, life, event::line(call));
        self.last = response;
        printed.append(&mut self.last.printed);
        if let Some(error) = self.last.error.take() {
            return Err(error);
        }
        let answer = answer.map_or_else(|| answer::parse(&self.last.line, call.server), Ok)?;
        answer::report(call.function, &answer, effects)?;
        if let Some(recording) = &mut shared.recording {
            recording.add(call, answer);
        }
        Ok(())
    }

    fn copy(&mut self, from: u32, to: u32) {
        self.lives.insert(to, self.lives[&from].clone());
    }

    fn explain(&self, call: &Call<'_>, error: Error) -> CallError {
        let mut text = format!("{:?}: {}", call.function, shown(&error.to_string()));
        let lines = [
            ("event: ", &event::line(call)),
            ("answer:", &self.last.line),
            ("before:", &self.last.earlier),
        ];
        for (name, line) in lines.iter().filter(|(_, line)| !line.is_empty()) {
            text += &format!("\n    {name} {}", shown(line));
        }
        CallError::Program {
            text,
            line: None,
            reason: None,
        }
    }
}

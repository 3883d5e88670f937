//! The engine of a world whose servers run a program: it makes the calls, and keeps what the program prints.

use super::call::{Call, members_after, own_fields_on};
use super::effects::{Effects, ReportedState};
use super::interface_error::InterfaceError;
use raft_core::{Durable, Entry, Input, NodeId};
use raft_scenario::{Changes, ConsoleLine, Engine, Moment, NoChanges, OwnFields, Program};
use raft_trace::Letter;
use std::cell::RefCell;
use std::fmt::{self, Debug, Display, Formatter};
use std::rc::Rc;
use std::sync::Arc;

/// How many printed lines are kept.
const MOST_PRINTED: usize = 10_000;

/// Runs a program for one world. It keeps a state for each server, and for each copy of a server. The number of a state that the world has
/// dropped is used again.
pub trait Runner: 'static {
    /// Why a call fails.
    type Error: From<InterfaceError>;

    /// Calls the program with a state, which begins anew if the server starts. Reports what it does to `effects`, and adds the lines that it prints.
    fn call(
        &mut self,
        state: u32,
        call: &Call<'_>,
        effects: &mut Effects<'_>,
        printed: &mut Vec<String>,
    ) -> Result<(), Self::Error>;

    /// Makes one state a copy of another.
    fn copy(&mut self, from: u32, to: u32);

    /// What to tell the author of the program about a call that has failed.
    fn explain(&self, call: &Call<'_>, error: Self::Error) -> CallError;
}

/// A call that has failed, as the author of the program is told.
#[derive(Clone, Debug)]
pub enum CallError {
    /// An error in the program. It ends the server's process.
    Program {
        /// What is wrong, and in which call.
        text: String,
        /// The line of the program, if it is known.
        line: Option<u32>,
        /// If the line is known: what is wrong there, without the function and the line.
        reason: Option<String>,
    },
    /// The world stops.
    Refused(Refusal),
}

/// The sentence that says why a program is not run any further. Unlike an error it depends on the machine, so it is never part of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal(pub(crate) Arc<str>);

impl Display for Refusal {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for Refusal {}

/// The [`Engine`] around a [`Runner`].
pub struct Host<R> {
    runner: RefCell<R>,
    auto_save: bool,
    states: RefCell<Vec<ReportedState>>,
    /// The numbers of the states that the world has dropped.
    free: RefCell<Vec<u32>>,
    console: RefCell<Vec<ConsoleLine>>,
}

impl<R: Runner> Host<R> {
    /// The engine for one world with this program.
    pub fn engine(program: &Program, runner: R) -> Rc<dyn Engine> {
        Rc::new(Host {
            runner: RefCell::new(runner),
            auto_save: program.auto_save,
            states: RefCell::default(),
            free: RefCell::default(),
            console: RefCell::default(),
        })
    }

    fn add(&self, new: ReportedState) -> u32 {
        let mut states = self.states.borrow_mut();
        if let Some(state) = self.free.borrow_mut().pop() {
            states[state as usize] = new;
            return state;
        }
        states.push(new);
        states.len() as u32 - 1
    }

    fn call(
        &self,
        now: Moment,
        state: u32,
        call: &Call<'_>,
        input: Option<&Input>,
    ) -> Result<Changes, NoChanges> {
        let (mut runner, mut states) = (self.runner.borrow_mut(), self.states.borrow_mut());
        let mut effects = Effects::new(&mut states[state as usize], input);
        let mut printed = Vec::new();
        let called = runner.call(state, call, &mut effects, &mut printed);
        if self.auto_save {
            effects.save();
        }
        let printed_line = |text| ConsoleLine {
            at: now.at,
            cause: now.cause,
            server: call.server,
            function: format!("{:?}", call.function),
            text,
            is_error: false,
            line: None,
            reason: None,
        };
        let mut console = self.console.borrow_mut();
        if !printed.is_empty() {
            let room = MOST_PRINTED.saturating_sub(console.len());
            console.extend(printed.into_iter().take(room).map(printed_line));
        }
        called
            .and_then(|()| Ok(effects.finish(now.at)?))
            .map_err(|error| match runner.explain(call, error) {
                CallError::Program { text, line, reason } => {
                    console.push(ConsoleLine {
                        is_error: true,
                        line,
                        reason,
                        ..printed_line(text)
                    });
                    NoChanges::Error
                }
                CallError::Refused(Refusal(sentence)) => NoChanges::Refused(sentence),
            })
    }
}

impl<R> Debug for Host<R> {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str("Host")
    }
}

impl<R: Runner> Engine for Host<R> {
    fn start(
        &self,
        now: Moment,
        server: NodeId,
        servers: u32,
        peers: &[NodeId],
        disk: &Durable,
        own_fields: &OwnFields,
    ) -> (u32, Result<Changes, NoChanges>) {
        let state = self.add(ReportedState::new(server, servers, peers, disk));
        let log: Vec<Entry> = disk.log.iter_from(disk.log.base().0.next()).cloned().collect();
        let own = own_fields_on(disk, &log, own_fields);
        let call = Call::start(server, peers, disk, &log, own.as_deref());
        (state, self.call(now, state, &call, None))
    }

    fn step(
        &self,
        now: Moment,
        server: NodeId,
        state: u32,
        voters: &[NodeId],
        input: &Input,
        letter: Option<&Letter>,
    ) -> Result<Changes, NoChanges> {
        let members = members_after(voters, input);
        let call = Call::of(
            server,
            input,
            letter,
            &self.states.borrow()[state as usize].log,
            members.as_deref(),
        );
        self.call(now, state, &call.ok_or(NoChanges::Ignored)?, Some(input))
    }

    fn copy(&self, state: u32) -> u32 {
        let new = self.states.borrow()[state as usize].clone();
        let copy = self.add(new);
        self.runner.borrow_mut().copy(state, copy);
        copy
    }

    fn forget(&self, state: u32) {
        self.free.borrow_mut().push(state);
    }

    fn console(&self) -> Vec<ConsoleLine> {
        self.console.borrow().clone()
    }
}

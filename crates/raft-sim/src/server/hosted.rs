//! A server that runs a [`Library`].
//!
//! Its messages travel as envelopes. The disk keeps its writes in order, each as one entry of a log.

use super::Server;
use super::process::Process;
use crate::clock::Clock;
use crate::environment::Environment;
use crate::library::{Library, Stimulus};
use raft_core::{
    Append, Command, Entry, Index, Input, Instant, Output, Payload, Role, Span, Term, Timer, Write, WriteId,
};
use raft_trace::{Envelope, Packet, Reply, Seq, ServerState};
use std::collections::VecDeque;
use std::rc::Rc;

/// The library, and the server while it is up.
#[derive(Clone, Debug)]
pub(crate) struct Hosted {
    pub(super) library: Rc<dyn Library>,
    pub(super) running: Option<Running>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Running {
    role: Role,
    term: Term,
    /// How many writes the disk has or will have, with those before the start.
    writes: u64,
    last_write: WriteId,
    synced: WriteId,
    /// For each reaction that has not taken effect: the write for which it waits.
    waiting: VecDeque<WriteId>,
}

impl Running {
    pub(super) fn led_term(&self) -> Option<Term> {
        (self.role == Role::Leader).then_some(self.term)
    }

    pub(super) fn show(&self, state: &mut ServerState) {
        (state.up, state.role, state.term) = (true, self.role, self.term);
    }

    fn write(&mut self, content: Command) -> Write {
        self.writes += 1;
        self.last_write.0 += 1;
        let entry = Entry {
            term: Term(0),
            payload: Payload::Command(content),
        };
        let append = Append {
            first: Index(self.writes),
            entries: vec![entry].into(),
        };
        Write {
            id: self.last_write,
            hard_state: None,
            snapshot: None,
            append: Some(append),
        }
    }
}

impl Server {
    fn hosted(&mut self) -> Option<(Rc<dyn Library>, &mut Running)> {
        match &mut self.process {
            Process::Hosted(Hosted { library, running }) => Some((Rc::clone(library), running.as_mut()?)),
            _ => None,
        }
    }

    pub(super) fn start_hosted(&mut self, cause: Seq, env: &mut Environment) {
        let disk = self.disk.written();
        let content = |entry: &Entry| match &entry.payload {
            Payload::Command(content) => Some(content.clone()),
            _ => None,
        };
        let writes: Vec<Command> = disk.log.iter_from(Index(1)).filter_map(content).collect();
        if let Process::Hosted(hosted) = &mut self.process {
            let writes = disk.log.last_index().0;
            hosted.running = Some(Running {
                writes,
                ..Running::default()
            });
        }
        self.call_library(Stimulus::Start(&writes), cause, env);
    }

    /// A library knows no other inputs, such as changes of the members.
    pub(super) fn step_hosted(&mut self, input: &Input, cause: Seq, env: &mut Environment) {
        match input {
            Input::TimerFired(_) => self.call_library(Stimulus::Tick, cause, env),
            Input::Synced(through) => {
                self.hosted()
                    .into_iter()
                    .for_each(|(_, running)| running.synced = *through);
                self.confirm(cause, env);
                // Like every call, this also begins the disk's next batch.
                self.call_library(Stimulus::Synced, cause, env);
            }
            _ => {}
        }
    }

    pub(crate) fn call_library(&mut self, stimulus: Stimulus<'_>, cause: Seq, env: &mut Environment) {
        let (from, at) = (self.id, env.recorder.at);
        let now = Instant(self.clock.read(at).0.saturating_sub(Clock::BEGINNING.0));
        let Some((library, running)) = self.hosted() else {
            return;
        };
        let reaction = library.call(from, at, now, stimulus);
        (running.role, running.term) = reaction.standing.unwrap_or((running.role, running.term));
        let write = reaction
            .write
            .map(|content| Output::Write(running.write(content)));
        running.waiting.push_back(running.last_write);
        self.execute_all(Vec::from_iter(write), cause, env);
        if !self.is_up() {
            return; // its disk is full
        }
        for (to, id) in reaction.send {
            let envelope = Envelope { from, to, id };
            self.send_when_durable(Packet::Library { envelope }, cause, env);
        }
        if let Some(wake) = reaction.wake {
            let tick = Output::SetTimer(Timer::Heartbeat, Span::exactly(wake.since(now)));
            self.execute_all(vec![tick], cause, env);
        }
        self.confirm(cause, env);
    }

    /// The reactions whose writes are on disk take effect.
    fn confirm(&mut self, cause: Seq, env: &mut Environment) {
        while let Some((library, running)) = self.hosted()
            && running
                .waiting
                .front()
                .is_some_and(|write| *write <= running.synced)
        {
            running.waiting.pop_front();
            for asker in library.confirm(self.id, env.recorder.at) {
                self.respond(
                    asker,
                    Reply::Done {
                        value: None,
                        tag: None,
                    },
                    cause,
                    env,
                );
            }
        }
    }
}

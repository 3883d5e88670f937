//! The process of an adapter: starts it, and exchanges one line for each event.

use super::answer::Answer;
use super::error::AdapterError;
use super::event::AdapterEvent;
use crate::pipe::is_of_a_program;
use crate::process::{NoAnswer, Process, ProcessError, SpawnError, StartError, await_signal};
use raft_core::{Duration, NodeId};
use std::fmt;
use std::sync::Arc;

/// The election timeouts that a library may have, in ms.
const TIMEOUTS: std::ops::RangeInclusive<u32> = 10..=10_000;

/// The process of an adapter. A clone starts its own when it first needs one.
pub struct Adapter {
    /// The program and its arguments.
    words: Vec<String>,
    timeout: std::time::Duration,
    process: Option<Process>,
    pub(super) election_timeout: Duration,
    /// Whether the library expects connections.
    pub(super) is_ordered: bool,
    pub(super) wants_synced: bool,
    /// The library must make progress if its messages take less than this.
    pub(super) max_delay: Duration,
    may_pause: bool,
    must_stop: Arc<dyn Fn() -> bool + Send + Sync>,
}

impl fmt::Debug for Adapter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.words.fmt(f)
    }
}

impl Clone for Adapter {
    fn clone(&self) -> Adapter {
        Adapter {
            words: self.words.clone(),
            process: None,
            must_stop: Arc::clone(&self.must_stop),
            ..*self
        }
    }
}

impl Adapter {
    /// Starts a command, and asks it for its election timeout and its network.
    pub fn start(command: &str, timeout: std::time::Duration) -> Result<Adapter, AdapterError> {
        let words = shlex::split(command).ok_or(AdapterError::Start(StartError::OpenQuote))?;
        let mut adapter = Adapter {
            words,
            timeout,
            process: None,
            election_timeout: Duration(0),
            is_ordered: false,
            wants_synced: false,
            max_delay: Duration(0),
            may_pause: true,
            must_stop: Arc::new(|| false),
        };
        let event = AdapterEvent::FirstStart.line(NodeId(1), 0);
        let line = adapter.exchange(&event)?;
        if is_of_a_program(&line, NodeId(1)) {
            return Err(AdapterError::ForStages);
        }
        let answer = read(NodeId(1), &event, &line)?;
        let Some(ms) = answer.election_timeout.filter(|ms| TIMEOUTS.contains(ms)) else {
            let why = format!(
                "the answer to Start needs electionTimeout, from {} to {} ms",
                TIMEOUTS.start(),
                TIMEOUTS.end()
            );
            return Err(AdapterError::nonsense(why, &event, &line));
        };
        adapter.election_timeout = Duration::millis(ms.into());
        adapter.is_ordered = answer.ordered.unwrap_or_default();
        adapter.may_pause = answer.pauses.unwrap_or(true);
        adapter.wants_synced = answer.synced.unwrap_or_default();
        // Timeouts usually range from 2/3 to 4/3 of their mean, and a round trip must fit into the shortest.
        adapter.max_delay = Duration(adapter.election_timeout.0.div_ceil(3));
        if let Some(ms) = answer.max_round_trip {
            let one_way = Duration(Duration::millis(ms.get().into()).0 / 2);
            adapter.max_delay = adapter.max_delay.min(one_way);
        }
        Ok(adapter)
    }

    /// Whether random scenarios pause its servers.
    #[must_use]
    pub fn may_pause(&self) -> bool {
        self.may_pause
    }

    /// Adds a reason to stop, also for later clones. While it holds, each run ends with [`AdapterError::Stopped`] and has no result.
    pub fn stop_when(&mut self, holds: impl Fn() -> bool + Send + Sync + 'static) {
        let other = Arc::clone(&self.must_stop);
        self.must_stop = Arc::new(move || other() || holds());
    }

    /// Returns the line that answers an event, and what it says.
    pub(super) fn ask(&mut self, server: NodeId, event: &str) -> Result<(String, Answer), AdapterError> {
        let line = self.exchange(event)?;
        read(server, event, &line).map(|answer| (line, answer))
    }

    /// Forgets what the process has printed. That matters only if it ends.
    pub(super) fn forget_printed(&mut self) {
        self.process
            .iter_mut()
            .for_each(|process| drop(process.printed()));
    }

    fn exchange(&mut self, event: &str) -> Result<String, AdapterError> {
        let (is_new, timeout) = (self.process.is_none(), self.timeout);
        let mut process = match self.process.take() {
            Some(process) => process,
            None => self.spawn().map_err(AdapterError::Start)?,
        };
        let answer = process.ask_while(event, timeout, &|| !(self.must_stop)());
        if let Err(NoAnswer::Ended(Some(status))) = answer {
            await_signal(status, &*self.must_stop);
        }
        let error = match answer {
            // The signal that stops the search may have struck the adapter too. That is no finding.
            _ if (self.must_stop)() => return Err(AdapterError::Stopped),
            Ok(line) => {
                self.process = Some(process);
                return Ok(line);
            }
            Err(NoAnswer::Ended(Some(status))) => {
                let printed = process.printed().unwrap_or_default();
                return Err(AdapterError::Ended {
                    event: event.into(),
                    status,
                    printed,
                });
            }
            Err(reason) => reason.error(timeout, is_new),
        };
        Err(AdapterError::nonsense(error.to_string(), event, ""))
    }

    fn spawn(&self) -> Result<Process, StartError> {
        let (program, arguments) = self.words.split_first().ok_or(StartError::Empty)?;
        Process::start(program, arguments).map_err(|error| {
            let (program, error) = (program.clone(), error.into());
            StartError::Spawn(SpawnError { program, error })
        })
    }
}

fn read(server: NodeId, event: &str, line: &str) -> Result<Answer, AdapterError> {
    let nonsense = |error: ProcessError| AdapterError::nonsense(error.to_string(), event, line);
    if !line.starts_with('{') {
        return Err(nonsense(ProcessError::NoObject));
    }
    match serde_json::from_str(line).map_err(|error| nonsense(ProcessError::BrokenObject(error.into())))? {
        Answer {
            panic: Some(text), ..
        } => Err(AdapterError::Panic {
            event: event.into(),
            text,
        }),
        Answer {
            server: Some(other), ..
        } if other != server.0 => Err(nonsense(ProcessError::OtherServer(other.into()))),
        answer => Ok(answer),
    }
}

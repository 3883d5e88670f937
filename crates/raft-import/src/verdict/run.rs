//! A run of one cluster, as events.

use super::TraceVerdict;
use super::coverage::{Coverage, Shown};
use super::finding::{Check, SafeStep, TraceFinding};
use super::simulation::Simulation;
use super::summary::{LAST_ENTRIES, Summary, term_and_command};
use crate::lines::error::LineError;
use crate::lines::failed_test::FailedTest;
use crate::questions::Question;
use crate::words::{label, renamed};
use raft_core::{Index, NodeId};
use raft_trace::{ClusterState, Event, Gravity, Packet, Seq, ServerState, StepRule, TraceEvent, WorldTime};
use std::collections::BTreeMap;

/// What a trace says about one cluster.
#[derive(Debug, Default)]
pub struct JudgedRun {
    /// The test that ran the cluster, or the cluster's own name.
    pub name: Option<String>,
    /// The names of the servers in the trace. The first one is S1 in the events.
    pub servers: Vec<String>,
    /// Everything that happened.
    pub events: Vec<TraceEvent>,
    /// For each event: the number of the line that told of it.
    pub(crate) lines: Vec<u32>,
    /// How many lines of the trace belong to this run.
    pub steps: u32,
    /// From this event on, the trace does not show all logs.
    pub(crate) logs_until: Option<Seq>,
    /// What the reader had to assume, and what the trace does not show: one sentence each.
    pub notes: Vec<String>,
    /// Those notes that say what was not judged, why, and what to change.
    pub gaps: Vec<String>,
    /// What the user must answer before all of the run can be judged.
    pub question: Option<Question>,
    /// The first time that each check is broken, in order.
    pub findings: Vec<TraceFinding>,
    /// The first step of each form that departs from a rule and is safe, in order. They do not change the verdict.
    pub safe_steps: Vec<SafeStep>,
    /// What was checked.
    pub coverage: Coverage,
    /// How the test failed.
    pub failure: Option<FailedTest>,
    /// The cluster at that moment.
    pub ending: Option<Ending>,
    /// How many lines of killed servers were skipped.
    pub skipped: u32,
    /// The file of the run, or one for each server.
    pub sources: Vec<Source>,
    /// What the world knows, if the run is simulated. The reader leaves it to the caller.
    pub simulation: Option<Simulation>,
    /// The fields that no line has.
    pub(crate) missing: Vec<Shown>,
    /// The lines that do not fit those before them.
    pub(crate) broken: Vec<BrokenLine>,
    /// The text of each line with an event, if it was asked for.
    pub(crate) quotes: BTreeMap<u32, Box<str>>,
    /// What servers do for clients, by line.
    pub(crate) services: BTreeMap<u32, String>,
    /// Whether a simulated world has written the lines.
    pub(crate) is_simulated: bool,
    /// Whether the lines say when they were printed.
    pub(crate) has_times: bool,
    /// How much the trace says about each message, by its id.
    pub(crate) messages: Vec<MessageDetail>,
}

/// A cluster at the moment of a failure.
#[derive(Clone, Debug)]
pub struct Ending {
    /// The name and the state of each server.
    pub servers: Vec<(String, Summary)>,
    /// What did not happen: a few sentences each.
    pub observations: Vec<String>,
}

/// How much a trace says about a message.
#[derive(Clone, Debug)]
pub(crate) struct MessageDetail {
    /// The name in its lines, if that stands for no known kind. Then the body of its event means nothing.
    pub(crate) label: Option<Box<str>>,
    /// The id in its lines, if that is a number.
    pub(crate) number: Option<u64>,
    /// Whether it shows more than the kind of the message.
    pub(crate) has_content: bool,
    /// Whether the line about its arrival fits another message too.
    pub(crate) is_guessed: bool,
}

/// A line that looks like a line of a trace, but cannot be read in full.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BrokenLine {
    /// The position of the file among those that are read.
    pub file: usize,
    /// The number of the line, from 1.
    pub number: u32,
    /// What was expected.
    pub why: LineError,
}

/// A file that has lines of a run.
#[derive(Clone, Debug, Default)]
pub struct Source {
    /// Its position among the files that are read.
    pub file: usize,
    /// Its name.
    pub name: String,
    /// How many lines of the run it has, if there are several files.
    pub lines: u32,
    /// The lines of a run are numbered through all its files. This many come before this file.
    pub(crate) offset: u32,
    /// Whether it has a single server, and it is unclear which files have the others.
    pub(crate) is_unmatched: bool,
}

impl Source {
    pub(crate) fn of(file: usize, name: &str) -> Source {
        Source {
            file,
            name: name.into(),
            ..Source::default()
        }
    }
}

/// The file of a run's line, and the number of the line in it.
pub(crate) fn locate(sources: &[Source], line: u32) -> (&Source, u32) {
    let source = sources
        .iter()
        .rfind(|source| source.offset < line)
        .unwrap_or(&sources[0]);
    (source, line - source.offset)
}

/// `line 7`, or `line 7 of node2.log` if the run has several files.
pub(crate) fn place(sources: &[Source], line: u32) -> String {
    match locate(sources, line) {
        (_, line) if sources.len() == 1 => format!("line {line}"),
        (source, line) => format!("line {line} of {}", source.name),
    }
}

/// A server before and after one line.
#[derive(Clone, Debug)]
pub struct LineChange {
    /// The name of the server.
    pub server: String,
    /// The state that the server had.
    pub before: Summary,
    /// The state that the line shows.
    pub after: Summary,
}

impl JudgedRun {
    /// The result of this run alone. Broken lines count for its whole file.
    #[must_use]
    pub fn verdict(&self) -> TraceVerdict {
        if !self.findings.is_empty() {
            TraceVerdict::Broken
        } else if self.failure.is_some() {
            TraceVerdict::Failed
        } else if !self.gaps.is_empty() || self.question.is_some() {
            TraceVerdict::Incomplete
        } else {
            TraceVerdict::Holds
        }
    }

    /// The gravest thing that was found.
    #[must_use]
    pub fn gravity(&self) -> Option<Gravity> {
        let of_notes = self.safe_steps.first().map(|_| Gravity::Note);
        self.findings
            .iter()
            .map(|found| found.check.gravity())
            .min()
            .or(of_notes)
    }

    /// The violations in order, and then the wrong steps in order.
    #[must_use]
    pub fn gravest_first(&self) -> Vec<&TraceFinding> {
        let mut findings: Vec<&TraceFinding> = self.findings.iter().collect();
        findings.sort_by_key(|found| found.check.gravity());
        findings
    }

    /// The number of the line that told of this event, in its file.
    #[must_use]
    pub fn line_of(&self, event: Seq) -> u32 {
        locate(&self.sources, self.number_of(event)).1
    }

    /// The file with that line.
    #[must_use]
    pub fn source_of(&self, event: Seq) -> &Source {
        locate(&self.sources, self.number_of(event)).0
    }

    /// That line in words: `line 7`, or `line 7 of node2.log` if the run has several files.
    #[must_use]
    pub fn place_of(&self, event: Seq) -> String {
        place(&self.sources, self.number_of(event))
    }

    /// The number of that line, counted through all files of the run.
    pub(crate) fn number_of(&self, event: Seq) -> u32 {
        self.lines.get(event.0 as usize).copied().unwrap_or_default()
    }

    pub(crate) fn add_gap(&mut self, sentence: String) {
        self.notes.push(sentence.clone());
        self.gaps.push(sentence);
    }

    /// When the first line breaks a rule or does not fit. Only the values of one cluster can be compared.
    pub(crate) fn first_misfit(&self) -> Option<u64> {
        let hidden = self.logs_until.filter(|_| !self.gaps.is_empty());
        // A stale first entry changes nothing about how the other lines fit.
        let misfits =
            (self.findings.iter()).filter(|found| found.check != Check::Step(StepRule::SnapshotReplaces));
        let event = misfits.map(|found| found.seq).chain(hidden).min();
        let broken = self.broken.first().map(|line| line.number);
        // The lines of several files are not in the order of their numbers. Each takes the same time.
        let (of_event, of_line) = match self.sources.len() {
            1 => (
                event.map(|event| self.number_of(event).into()),
                broken.map(u64::from),
            ),
            _ => (
                event.map(|event| {
                    self.events
                        .get(event.0 as usize)
                        .map_or(u64::MAX, |event| event.at.0)
                }),
                broken.map(|_| 0),
            ),
        };
        of_event.into_iter().chain(of_line).min()
    }

    /// Takes the texts of this run's lines.
    pub(crate) fn take_quotes(&mut self, all: &mut BTreeMap<u32, Box<str>>) {
        if !all.is_empty() {
            self.quotes
                .extend(self.lines.iter().filter_map(|line| all.remove_entry(line)));
        }
    }

    /// The position of the next event.
    pub(crate) fn next_seq(&self) -> Seq {
        Seq(u32::try_from(self.events.len()).unwrap_or(u32::MAX))
    }

    pub(crate) fn push(&mut self, line: u32, at: WorldTime, event: Event) {
        let seq = self.next_seq();
        self.events.push(TraceEvent {
            seq,
            at,
            cause: None,
            event,
        });
        self.lines.push(line);
    }

    /// What the line that told of this event changed about its server.
    #[must_use]
    pub fn step(&self, event: Seq) -> Option<LineChange> {
        let server = server_of(&self.events.get(event.0 as usize)?.event)?;
        let line = self.number_of(event);
        let is_of_line = |other: &&TraceEvent| self.number_of(other.seq) == line;
        let mut state = ClusterState::default();
        let (began, events) = self.events.split_first()?;
        state.apply(began);
        let first = events.iter().position(|event| is_of_line(&event))?;
        events[..first].iter().for_each(|event| apply(&mut state, event));
        let before = self.summary(state.server(server)?);
        let of_line = events[first..].iter().take_while(is_of_line);
        of_line.for_each(|event| apply(&mut state, event));
        Some(LineChange {
            server: self.name_of(server),
            before,
            after: self.summary(state.server(server)?),
        })
    }

    /// The name of each server, and its state at the end.
    #[must_use]
    pub fn last_states(&self) -> Vec<(String, Summary)> {
        let mut state = ClusterState::default();
        self.events.iter().for_each(|event| apply(&mut state, event));
        let named = |server: &ServerState| (self.name_of(server.id), self.summary(server));
        state.servers.iter().map(named).collect()
    }

    fn summary(&self, server: &ServerState) -> Summary {
        let last = server.log.last_index().0;
        let first = Index(last.saturating_sub(LAST_ENTRIES) + 1);
        Summary {
            role: server.role,
            term: server.term.0,
            vote: server.voted_for.map(|vote| self.name_of(vote)),
            commit: server.commit_index.0,
            log_len: last,
            log_end: server.log.iter_from(first).map(term_and_command).collect(),
        }
    }

    /// The name of a server, as messages call it. A server that is only a number gets an `S`.
    #[must_use]
    pub fn name_of(&self, server: NodeId) -> String {
        let place = (server.0 as usize).wrapping_sub(1);
        self.servers
            .get(place)
            .map_or_else(|| server.to_string(), |name| label(name))
    }

    /// Replaces the names of the servers in a sentence of this project, such as `S1`, by those of the trace.
    #[must_use]
    pub fn with_names(&self, sentence: &str) -> String {
        renamed(sentence, |server| self.name_of(server))
    }
}

/// Updates the state. No note tells of an erased vote, because Raft has no such step.
pub(crate) fn apply(state: &mut ClusterState, event: &TraceEvent) {
    state.apply(event);
    if let Event::Written { server, write } = &event.event
        && let Some(written) = write.hard_state
    {
        state.servers[server.0 as usize - 1].voted_for = written.voted_for;
    }
}

/// The server that an event of a trace concerns.
pub(crate) fn server_of(event: &Event) -> Option<NodeId> {
    match event {
        Event::Noted { server, .. }
        | Event::Written { server, .. }
        | Event::Synced { server, .. }
        | Event::Committed { server, .. }
        | Event::Crashed { server }
        | Event::Wiped { server }
        | Event::Restarted { server } => Some(*server),
        Event::Sent {
            packet: Packet::Raft { message },
            ..
        } => Some(message.from),
        _ => None,
    }
}

//! Groups the events of a run into steps: one for each line that changes a server or tells of a message.

use super::logs::Logs;
use super::names::{Name, Names};
use crate::verdict::run::{JudgedRun, server_of};
use crate::verdict::simulation::{MessageFate, Simulation};
use raft_core::{Body, NodeId, Note, Role};
use raft_trace::{Event, MessageId, Packet, PacketKind, Seq, TraceEvent, majority_of};
use serde::Serialize;
use std::sync::Arc;

/// The time that a line takes in a trace without times, in µs. Lines of the same time are spread over at most this time.
const LINE_US: u64 = 1000;

/// A line that changes a server or tells of a message.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct RecordedStep {
    line: u32,
    /// The line itself. A long one lacks its middle.
    text: Box<str>,
    /// Later than that of the step before, and later than 0.
    at_us: u64,
    server: Name,
    /// The server after this step, if it has changed.
    state: Option<RecordedState>,
    restarts: bool,
    /// What the server sends or receives.
    message: Option<MessageId>,
    /// What it does for a client: `begins read 7`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    service: Option<String>,
    #[serde(skip)]
    first_event: Seq,
}

/// The state of a server in a trace.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct RecordedState {
    role: Role,
    term: u64,
    vote: Option<Name>,
    commit: u64,
    /// The last entry.
    log: Option<usize>,
    /// The index and the term of the last entry in the snapshot.
    base: Option<(u64, u64)>,
    /// Without a list, all servers vote.
    voters: Option<Arc<[Name]>>,
    /// How many of that list are a majority.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    majority: Option<usize>,
}

/// A message in a trace.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(super) struct RecordedMessage {
    from: Name,
    to: Name,
    /// Missing if only its label is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    kind: Option<PacketKind>,
    /// What the program calls a message without a kind.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    label: Option<Box<str>>,
    term: u64,
    /// 0 if it has none, or the trace does not say.
    entries: usize,
    /// Whether a reply agrees, if the trace says so.
    success: Option<bool>,
    sent: usize,
    received: Option<usize>,
    /// Whether the line about its arrival fits another message too.
    is_guessed: bool,
    /// The message that the network has duplicated to make this one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    original: Option<MessageId>,
    /// Why it does not arrive, if a simulated world knows that.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    fate: Option<MessageFate>,
}

pub(super) struct StepRecorder<'a> {
    pub(super) steps: Vec<RecordedStep>,
    pub(super) messages: Vec<RecordedMessage>,
    pub(super) logs: Logs,
    /// Duplicates. They get the positions after all other messages.
    copies: Vec<RecordedMessage>,
    states: Vec<RecordedState>,
    run: &'a JudgedRun,
    names: &'a Names,
}

impl<'a> StepRecorder<'a> {
    pub(super) fn of(run: &'a JudgedRun, names: &'a Names) -> StepRecorder<'a> {
        let mut steps = StepRecorder {
            steps: Vec::new(),
            messages: Vec::new(),
            copies: Vec::new(),
            logs: Logs::new(run.servers.len()),
            states: vec![RecordedState::default(); run.servers.len()],
            run,
            names,
        };
        run.events.iter().for_each(|event| steps.add(event));
        steps.messages.append(&mut steps.copies);
        steps
    }

    /// The position of the step to which an event belongs.
    pub(super) fn step_of(&self, event: Seq) -> usize {
        self.steps
            .partition_point(|step| step.first_event <= event)
            .saturating_sub(1)
    }

    /// Gives each step a later time than the one before, so that a time names one step and every arrow points forward.
    pub(super) fn set_times(&mut self, line_at_start: Option<u32>) {
        if let Some(start) = line_at_start {
            self.steps
                .iter_mut()
                .for_each(|step| step.at_us = u64::from(step.line.saturating_sub(start)) * LINE_US);
        }
        let mut groups = self.steps.chunk_by_mut(|a, b| a.at_us == b.at_us).peekable();
        let mut last = 0;
        while let Some(group) = groups.next() {
            let (from, count) = (group[0].at_us, group.len() as u64);
            let room = groups
                .peek()
                .map_or(LINE_US, |next| next[0].at_us.saturating_sub(from).min(LINE_US));
            for (step, place) in group.iter_mut().zip(0..) {
                last = (from + room * place / count).max(last + 1);
                step.at_us = last;
            }
        }
    }

    /// The same for a simulated run, whose faults lie between the steps. Only things of the same time move, by 1 µs each.
    pub(super) fn keep_times(&mut self, simulation: &mut Simulation) {
        let mut last = 0;
        let mut settle = |at_us: &mut u64| {
            last = (last + 1).max(*at_us);
            *at_us = last;
        };
        let mut faults = simulation.faults.iter_mut().peekable();
        for step in &mut self.steps {
            while let Some(fault) = faults.next_if(|fault| fault.lines < step.line) {
                settle(&mut fault.at_us);
            }
            settle(&mut step.at_us);
        }
        faults.for_each(|fault| settle(&mut fault.at_us));
        simulation.end_us = simulation.end_us.max(last);
    }

    fn add(&mut self, event: &TraceEvent) {
        match &event.event {
            Event::Sent { message, packet, .. } => self.send(event, *message, packet),
            Event::Delivered { message } => self.receive(event, *message),
            other => {
                let Some(server) = server_of(other) else { return };
                let state = self.change(server, other);
                let step = self.step(event, self.names.get(server));
                step.state = Some(state);
                step.restarts |= matches!(other, Event::Restarted { .. });
            }
        }
    }

    /// The step of an event, which may be a new one. Several objects in one line of the file can be several steps.
    fn step(&mut self, event: &TraceEvent, server: Name) -> &mut RecordedStep {
        let (line, number) = (self.run.line_of(event.seq), self.run.number_of(event.seq));
        let is_message = matches!(event.event, Event::Sent { .. } | Event::Delivered { .. });
        let goes_on = |last: &RecordedStep| {
            last.line == line && last.server == server && !(is_message && last.message.is_some())
        };
        if !self.steps.last().is_some_and(goes_on) {
            self.steps.push(RecordedStep {
                line,
                text: self.run.quotes.get(&number).cloned().unwrap_or_default(),
                service: self.run.services.get(&number).cloned(),
                at_us: event.at.0,
                server,
                state: None,
                restarts: false,
                message: None,
                first_event: event.seq,
            });
        }
        self.steps.last_mut().expect("there is a step now")
    }

    fn send(&mut self, event: &TraceEvent, id: MessageId, packet: &Packet) {
        let Packet::Raft { message } = packet else { return };
        let from = self.names.get(message.from);
        self.step(event, from.clone()).message = Some(id);
        let known = &self.run.messages[id.0 as usize];
        let world = self.run.simulation.as_ref().zip(known.number);
        self.messages.push(RecordedMessage {
            from,
            to: self.names.get(message.to),
            kind: match packet.kind() {
                _ if known.label.is_some() => None,
                PacketKind::Heartbeat if !known.has_content => Some(PacketKind::AppendEntries),
                kind => Some(kind),
            },
            label: known.label.clone(),
            term: message.term.0,
            entries: match &message.body {
                Body::AppendEntries { entries, .. } => entries.len(),
                _ => 0,
            },
            success: packet.accepts().filter(|_| known.has_content),
            sent: self.steps.len() - 1,
            received: None,
            is_guessed: known.is_guessed,
            original: None,
            fate: world.and_then(|(world, number)| world.fates.get(&number).copied()),
        });
    }

    fn receive(&mut self, event: &TraceEvent, id: MessageId) {
        let place = id.0 as usize;
        self.step(event, self.messages[place].to.clone());
        let (at, message) = (self.steps.len() - 1, &mut self.messages[place]);
        if message.received.is_none() {
            (message.received, message.fate) = (Some(at), None);
            self.steps[at].message = Some(id);
        } else {
            let copy = self.run.messages.len() + self.copies.len();
            self.steps[at].message = Some(MessageId(copy as u32)); // there are fewer messages than events
            self.copies.push(RecordedMessage {
                received: Some(at),
                original: Some(id),
                ..message.clone()
            });
        }
    }

    /// The state of a server after one of its events.
    fn change(&mut self, server: NodeId, event: &Event) -> RecordedState {
        let at = server.0 as usize - 1;
        let state = &mut self.states[at];
        match event {
            Event::Crashed { .. } => (state.role, state.commit) = (Role::Follower, 0),
            Event::Wiped { .. } => {
                *state = RecordedState::default();
                self.logs.wipe(at);
            }
            Event::Committed { through, .. } => state.commit = through.0,
            Event::Noted {
                note: Note::Became { role, term },
                ..
            } => (state.role, state.term) = (*role, term.0),
            Event::Noted {
                note: Note::ConfigurationChanged { configuration, .. },
                ..
            } => {
                state.majority = Some(majority_of(configuration.voters.len()));
                state.voters = Some(
                    configuration
                        .voters
                        .iter()
                        .map(|voter| self.names.get(*voter))
                        .collect(),
                );
            }
            Event::Written { write, .. } => {
                state.log = self.logs.write(at, write);
                if let Some(hard_state) = write.hard_state {
                    state.vote = hard_state.voted_for.map(|vote| self.names.get(vote));
                }
                if let Some(snapshot) = &write.snapshot {
                    state.base =
                        Some((snapshot.last_index.0, snapshot.last_term.0)).filter(|(index, _)| *index > 0);
                }
            }
            _ => {}
        }
        state.clone()
    }
}

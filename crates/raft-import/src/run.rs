//! A run of one cluster, as events.

use crate::messages::Detail;
use raft_core::NodeId;
use raft_trace::{ClusterState, Event, Packet, Seq, ServerState, TraceEvent, WorldTime};

/// What a trace says about one cluster.
#[derive(Debug, Default)]
pub struct Run {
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
    /// Whether the program is known to store only real votes as its vote.
    pub(crate) has_real_votes: bool,
    /// Whether the lines say when they were printed.
    pub(crate) has_times: bool,
    /// How much the trace says about each message, by its id.
    pub(crate) messages: Vec<Detail>,
}

/// A server before and after one line.
#[derive(Clone, Debug)]
pub struct Step {
    /// The state that the server had.
    pub before: ServerState,
    /// The state that the line shows.
    pub after: ServerState,
}

impl Run {
    /// The number of the line that told of this event.
    #[must_use]
    pub fn line_of(&self, event: Seq) -> u32 {
        self.lines.get(event.0 as usize).copied().unwrap_or_default()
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
    pub fn step(&self, event: Seq) -> Option<Step> {
        let server = server_of(&self.events.get(event.0 as usize)?.event)?;
        let line = self.line_of(event);
        let is_of_line = |other: &&TraceEvent| self.line_of(other.seq) == line;
        let mut state = ClusterState::default();
        let (began, events) = self.events.split_first()?;
        state.apply(began);
        let first = events.iter().position(|event| is_of_line(&event))?;
        events[..first].iter().for_each(|event| state.apply(event));
        let before = state.server(server)?.clone();
        events[first..]
            .iter()
            .take_while(is_of_line)
            .for_each(|event| state.apply(event));
        let after = state.server(server)?.clone();
        Some(Step { before, after })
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

/// Replaces `S1`, `S2` … in a sentence by other names.
pub(crate) fn renamed(sentence: &str, name_of: impl Fn(NodeId) -> String) -> String {
    let words = sentence.split_inclusive(|c: char| !c.is_ascii_alphanumeric());
    let renamed = words.map(|word| {
        let name = word.trim_end_matches(|c: char| !c.is_ascii_alphanumeric());
        let id = name.strip_prefix('S').and_then(|id| id.parse().ok());
        id.map_or_else(|| word.into(), |id| name_of(NodeId(id)) + &word[name.len()..])
    });
    renamed.collect()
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

/// How messages call a server with this name.
pub(crate) fn label(name: &str) -> String {
    let is_number = name.bytes().all(|byte| byte.is_ascii_digit());
    if is_number {
        format!("S{name}")
    } else {
        name.into()
    }
}

//! Tries one read in a copy of the present moment: which messages it takes, what it returns, and whether that is stale.

use super::{CommandError, Session};
use crate::view::Op;
use raft_core::Duration;
use raft_scenario::Command;
use raft_trace::{
    ClientId, Event, OpId, Operation, Outcome, Packet, PacketKind, Seq, Trace, TraceEvent, WorldTime,
};
use serde::Serialize;

/// How long a read is followed. A client gives up after this time, unless the scenario says otherwise.
const LONGEST_READ: Duration = Duration::secs(2);
/// A read is followed for at most this many events. That ends it earlier in large or very busy clusters, so the page stays quick.
const MAX_EVENTS: u32 = 6_000;
/// Of the messages that do not lead to the answer, a result lists the latest ones, up to this number.
const MAX_MESSAGES: usize = 500;

/// What became of one read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TriedRead {
    /// When the client began the read; `null` if it was busy all the time.
    pub began_us: Option<u64>,
    /// When the read ended, or until when it was followed.
    pub ended_us: u64,
    /// How it ended; `null` if it did not.
    pub outcome: Option<Outcome>,
    /// If the answer is stale: the latest write that it misses.
    pub missed: Option<Operation>,
    /// The messages that the read caused, and those that led to its answer, in the order in which they were sent.
    pub messages: Vec<ReadMessage>,
}

/// A message of a [`TriedRead`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ReadMessage {
    /// The sender.
    pub from: String,
    /// The receiver.
    pub to: String,
    /// The kind of message.
    pub kind: PacketKind,
    /// For a reply, whether it accepts the request; `null` for a request.
    pub success: Option<bool>,
    /// When it was sent.
    pub sent_us: u64,
    /// When it arrives, or was lost.
    pub arrives_us: u64,
    /// Whether it was lost before the read ended.
    pub lost: bool,
}

impl Session {
    /// What happens if [`branch_with`](Session::branch_with) is given these commands, of which the last one is a read. The session does
    /// not change.
    ///
    /// # Errors
    /// When the commands cannot be given, or the last one is no operation of a client.
    pub fn try_read(&self, lines: &str) -> Result<TriedRead, CommandError> {
        let mut copy = self.copy();
        let start = copy.seq();
        copy.branch_with(lines)?;
        let last = copy.scenario().script.last();
        let Some((
            at,
            Command::Client {
                client, operation, ..
            },
        )) = last.map(|timed| (timed.at, &timed.command))
        else {
            return Err(CommandError::Refused("The last command must be a read.".into()));
        };
        let mut course = Course::new(at, *client, operation.clone());
        let history = &mut copy.history;
        history
            .trace()
            .iter_from(start)
            .for_each(|event| course.observe(&event));
        while course.end.is_none()
            && history.end().0 - start.0 < MAX_EVENTS
            && let Some(events) = history.extend(at + LONGEST_READ)
        {
            events.iter().for_each(|event| course.observe(event));
        }
        let messages = course.messages(history.trace());
        let (ended, outcome) = course.end.map(|(_, at, outcome)| (at, outcome)).unzip();
        let read = course.op.map(|op| history.timeline().op(op));
        Ok(TriedRead {
            began_us: read.map(|read| read.invoked_at.0),
            ended_us: ended.unwrap_or(history.known_until()).0,
            outcome,
            missed: read.and_then(|read| missed_write(read, history.trace())),
            messages,
        })
    }
}

/// Follows one read through the events.
struct Course {
    /// The time of its command.
    given: WorldTime,
    client: ClientId,
    operation: Operation,
    op: Option<OpId>,
    end: Option<(Seq, WorldTime, Outcome)>,
    /// The events that the read caused, in order.
    caused: Vec<Seq>,
    /// Every message since the read began.
    sent: Vec<Sent>,
}

/// A [`ReadMessage`] before it is known whether it belongs to the read.
struct Sent {
    seq: Seq,
    packet: Packet,
    at: WorldTime,
    arrives: WorldTime,
    lost: Option<WorldTime>,
}

impl Course {
    fn new(given: WorldTime, client: ClientId, operation: Operation) -> Course {
        Course {
            given,
            client,
            operation,
            op: None,
            end: None,
            caused: Vec::new(),
            sent: Vec::new(),
        }
    }

    fn observe(
        &mut self,
        TraceEvent {
            seq,
            at,
            cause,
            event,
        }: &TraceEvent,
    ) {
        let Some(read) = self.op else {
            if let Event::Invoked {
                client,
                op,
                operation,
            } = event
                && (*client, operation) == (self.client, &self.operation)
                && *at >= self.given
            {
                self.op = Some(*op);
                self.caused.push(*seq);
            }
            return;
        };
        if self.end.is_some() {
            return;
        }
        match event {
            Event::TimerFired { .. } => return, // a timer would have run out without the read too
            Event::Returned { op, outcome, .. } if *op == read => {
                self.end = Some((*seq, *at, outcome.clone()));
            }
            Event::Sent { packet, arrives, .. } => {
                self.sent.push(Sent {
                    seq: *seq,
                    packet: packet.clone(),
                    at: *at,
                    arrives: *arrives,
                    lost: None,
                });
                if matches!(packet, Packet::Response { op, .. } if *op == read) {
                    return self.caused.push(*seq); // whatever made the server reply
                }
            }
            Event::Lost { .. } => {
                if let Ok(place) = self.sent.binary_search_by_key(cause, |sent| Some(sent.seq)) {
                    self.sent[place].lost = Some(*at);
                }
            }
            _ => {}
        }
        if cause.is_some_and(|cause| self.caused.binary_search(&cause).is_ok()) {
            self.caused.push(*seq);
        }
    }

    /// The messages that the read caused, and those that led to its end. An entry for a read can wait for an earlier AppendEntries, so
    /// the first kind does not include the second.
    fn messages(&self, trace: &Trace) -> Vec<ReadMessage> {
        let mut causes = Vec::new();
        let mut next = self.end.as_ref().map(|(seq, ..)| *seq);
        while let Some(seq) = next.filter(|seq| Some(seq) > self.caused.first()) {
            causes.push(seq);
            next = trace.get(seq).and_then(|event| event.cause);
        }
        let mut messages = Vec::new();
        for Sent {
            seq,
            packet,
            at,
            arrives,
            lost,
        } in self.sent.iter().rev()
        {
            let is_cause = causes.contains(seq);
            if is_cause || messages.len() < MAX_MESSAGES && self.caused.binary_search(seq).is_ok() {
                messages.push(ReadMessage {
                    from: packet.from().to_string(),
                    to: packet.to().to_string(),
                    kind: packet.kind(),
                    success: packet.accepts(),
                    sent_us: at.0,
                    arrives_us: lost.unwrap_or(*arrives).0,
                    lost: lost.is_some(),
                });
            }
        }
        messages.reverse();
        messages
    }
}

/// The latest write that a stale read misses.
fn missed_write(read: &Op, trace: &Trace) -> Option<Operation> {
    match trace.get(read.missed?)?.event {
        Event::Invoked { operation, .. } => Some(operation),
        _ => None,
    }
}

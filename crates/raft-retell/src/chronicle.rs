//! The leaders and the operations of a run, in terms that do not depend on times and term numbers.

use raft_core::{Index, Log, NodeId, Note, Role, Term};
use raft_trace::{ClientId, Event, OpId, Operation, Outcome, Text};

/// A term, without its number. Two runs of one story skip different terms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reign {
    /// A term of the logs with which the run began.
    Before(Term),
    /// The term of the run's leader with this position.
    Of(usize),
}

/// The index and term of a log's last entry.
pub(crate) type LogEnd = (Index, Reign);

/// A client, and how many operations it has begun before this one.
pub(crate) type OpKey = (ClientId, usize);

/// What a client has learned about an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Answer {
    Succeeded(Option<Text>),
    Refused,
    /// It still waits, or has given up.
    Unanswered,
}

#[derive(Clone, Debug)]
pub(crate) struct Asked {
    pub(crate) key: OpKey,
    pub(crate) id: OpId,
    pub(crate) operation: Operation,
    pub(crate) outcome: Option<Outcome>,
}

impl Asked {
    pub(crate) fn answer(&self) -> Answer {
        match &self.outcome {
            Some(Outcome::Ok { value, .. }) => Answer::Succeeded(value.clone()),
            Some(Outcome::Failed) => Answer::Refused,
            Some(Outcome::Unknown) | None => Answer::Unanswered,
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Chronicle {
    pub(crate) leaders: Vec<(NodeId, Term)>,
    pub(crate) operations: Vec<Asked>,
}

impl Chronicle {
    pub(crate) fn observe(&mut self, event: &Event) {
        match event {
            Event::Noted {
                server,
                note:
                    Note::Became {
                        role: Role::Leader,
                        term,
                    },
            } => self.leaders.push((*server, *term)),
            Event::Invoked {
                client,
                op,
                operation,
            } => {
                let previous = self.operations.iter().rfind(|asked| asked.key.0 == *client);
                self.operations.push(Asked {
                    key: (*client, previous.map_or(0, |asked| asked.key.1 + 1)),
                    id: *op,
                    operation: operation.clone(),
                    outcome: None,
                });
            }
            Event::Returned { op, outcome, .. } => {
                if let Some(asked) = self.operations.iter_mut().rfind(|asked| asked.id == *op) {
                    asked.outcome = Some(outcome.clone());
                }
            }
            _ => {}
        }
    }

    pub(crate) fn reign(&self, term: Term) -> Reign {
        match self.leaders.iter().position(|(_, led)| *led == term) {
            Some(position) => Reign::Of(position),
            None => Reign::Before(term),
        }
    }

    pub(crate) fn end_of(&self, log: &Log) -> LogEnd {
        (log.last_index(), self.reign(log.last_term()))
    }

    /// Whether this log has the entry at which another one ends. A snapshot is taken to have it.
    pub(crate) fn contains(&self, log: &Log, (index, reign): LogEnd) -> bool {
        index < log.base().0 || log.term_at(index).is_some_and(|term| self.reign(term) == reign)
    }

    pub(crate) fn find(&self, key: OpKey) -> Option<&Asked> {
        self.operations.iter().find(|asked| asked.key == key)
    }
}

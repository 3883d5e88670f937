//! The entries of each client operation, and the logs in which the operation takes effect.

use super::log_shape::LogShape;
use crate::question::LogEnd;
use raft_core::{Entry, Index, Payload, Term};
use raft_trace::{ClientId, Request};

/// The entries that one operation has ever had. Retries can create several.
#[derive(Clone, Default)]
pub struct OperationEntries {
    session: Option<ClientId>,
    pub(super) own: Vec<LogEnd>,
    /// The own entries that were sent without a session. The state machine never skips them.
    sessionless: Vec<LogEnd>,
    /// Entries of the session's later operations. The state machine skips an entry that follows one of these (thesis 6.3).
    overtakers: Vec<LogEnd>,
}

impl OperationEntries {
    /// One entry, regardless of its content.
    #[must_use]
    pub fn single(index: Index, term: Term) -> OperationEntries {
        OperationEntries {
            own: vec![LogEnd::at(index, term)],
            ..OperationEntries::default()
        }
    }

    /// Adds an entry to its operation in `all`, which is indexed by operation id. The entries before it in its log must be recorded first.
    pub fn record(all: &mut [OperationEntries], index: Index, entry: &Entry) {
        let end = LogEnd::at(index, entry.term);
        if let Payload::Command(command) = &entry.payload
            && let Some(request) = Request::decode(command)
            && let Some([operation, later @ ..]) = all.get_mut(request.op.0 as usize..)
            && !operation.own.contains(&end)
        {
            operation.session = Some(request.client);
            operation.own.push(end);
            if !request.has_session() {
                operation.sessionless.push(end);
            }
            operation.overtakers.clear();
            for other in later {
                if other.session == operation.session {
                    operation.overtakers.extend(&other.own);
                }
            }
        }
    }

    pub(super) fn is_in(&self, log: &LogShape) -> bool {
        self.own.iter().any(|entry| log.has(*entry))
    }

    pub(super) fn takes_effect_in(&self, log: &LogShape) -> bool {
        if self.sessionless.iter().any(|entry| log.has(*entry)) {
            return true;
        }
        // A log's entries were recorded in order, and only the first copy can take effect.
        let Some(first) = self.own.iter().find(|entry| log.has(**entry)) else {
            return false;
        };
        let precedes = |other: &LogEnd| other.index < first.index && log.has(*other);
        !self.overtakers.iter().any(precedes)
    }
}

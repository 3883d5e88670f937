//! What the page shows of a server that runs two-phase commit.

use super::timer::TimerFrame;
use raft_trace::{BallotState, PreparedState, TwoPhaseState, WorldTime};
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;
use two_phase::{Decision, TransactionId};

/// The two-phase commit state of one server at one moment.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct TwoPhaseFrame {
    /// Whether the server is the coordinator.
    pub coordinates: bool,
    /// The transactions for which the server has locked keys.
    pub prepared: Vec<PreparedFrame>,
    /// The transactions that the server coordinates and that some participant has not completed.
    pub ballots: Vec<BallotFrame>,
    /// The timer after which the server repeats messages that received no reply.
    pub reminder: Option<TimerFrame>,
}

/// A transaction for which a server has locked a key.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct PreparedFrame {
    /// The id of the transaction: `C1.7`.
    pub transaction: String,
    /// The key.
    pub key: String,
    /// The change that the transaction makes: `x=1`, `del x`.
    pub text: String,
    /// The decision, if the server has written it but it is not durable yet.
    pub decision: Option<Decision>,
    /// Whether the server has asked for the decision in vain.
    pub blocked: bool,
    /// The time since which the server waits for the decision; `null` if it knows the decision.
    pub since_us: Option<u64>,
}

/// A transaction that a server coordinates.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct BallotFrame {
    /// The id of the transaction: `C1.7`.
    pub transaction: String,
    /// The change that the transaction makes: `x=1`, `del x`.
    pub text: String,
    /// The servers that voted to commit.
    pub votes: Vec<String>,
    /// Whether the coordinator has decided to commit.
    pub committed: bool,
    /// The servers that have the decision on disk.
    pub acknowledged: Vec<String>,
}

impl TwoPhaseFrame {
    pub(crate) fn new(state: &TwoPhaseState, coordinates: bool) -> TwoPhaseFrame {
        let prepared = state.prepared.iter();
        TwoPhaseFrame {
            coordinates,
            prepared: prepared
                .map(|(id, p)| PreparedFrame::new(*id, p, state.waits_since.get(id)))
                .collect(),
            ballots: state
                .ballots
                .iter()
                .map(|(id, ballot)| BallotFrame::new(*id, ballot))
                .collect(),
            reminder: state.reminder.map(TimerFrame::from),
        }
    }
}

impl PreparedFrame {
    fn new(id: TransactionId, prepared: &PreparedState, since: Option<&WorldTime>) -> PreparedFrame {
        PreparedFrame {
            transaction: id.to_string(),
            key: prepared.change.key.to_string(),
            text: prepared.change.to_string(),
            decision: prepared.decision,
            blocked: prepared.is_blocked(),
            since_us: since.map(|at| at.0),
        }
    }
}

impl BallotFrame {
    fn new(id: TransactionId, ballot: &BallotState) -> BallotFrame {
        BallotFrame {
            transaction: id.to_string(),
            text: ballot.change.to_string(),
            votes: ballot.votes.keys().map(ToString::to_string).collect(),
            committed: ballot.committed,
            acknowledged: ballot.acknowledged.keys().map(ToString::to_string).collect(),
        }
    }
}

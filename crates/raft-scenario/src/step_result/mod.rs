//! What became of a step, as data. `raft_session::step_wording` puts it into words.

mod aside;
mod change;
mod headline;
mod message;
mod reason;
mod waited;

pub use aside::{Aside, DiskWait, LeaseLack, Withdrawal};
pub use change::{EntryRange, ServerChange};
pub use headline::{Headline, MajorityCount, Objection, Obstacle, StepLimit, Victory};
pub use message::{MessageContent, MessageSummary};
pub use reason::{Absence, Advice, Reason, VoterList};
pub use waited::{Availability, Standing, WaitTime};

use crate::Actual;
use raft_core::{Index, NodeId, Term};
use raft_trace::{ClientId, OpId, PacketKind, Text, WorldTime};
use std::hash::{Hash, Hasher};

/// What became of a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepResult {
    /// When the step began.
    pub from: WorldTime,
    /// When it ended. All events at this time belong to it.
    pub to: WorldTime,
    /// How it ended.
    pub outcome: StepOutcome,
    /// The same in detail. Most steps have one account, `timeout S1 S2` can have one for each candidate, and `say`, `note`, `expect`,
    /// `start` and `end` have none.
    pub accounts: Vec<Account>,
    /// What happened besides, in that order. Those that describe the end of the step come last.
    pub asides: Vec<Aside>,
    /// How many of the asides happened before what the first account tells.
    pub earlier_asides: usize,
    /// Only an `expect` that does not hold has one. `can-arise` and `cannot-arise` need a search, and never have one.
    pub actual: Option<Actual>,
    /// All acknowledged writes that are lost at its end, in ascending order.
    pub lost_writes: Vec<OpId>,
    /// Whether the story so far involves lease reads. Stickiness gives a leader a lease even if nothing uses it.
    pub uses_leases: bool,
}

/// The details follow from the scenario, so they need not be hashed.
impl Hash for StepResult {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.from, self.to, &self.outcome).hash(state);
    }
}

/// Something that a step did or could not do, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Account {
    /// What it did or could not do.
    pub headline: Headline,
    /// Why, and further details.
    pub reasons: Vec<Reason>,
    /// What the author can write instead.
    pub advice: Option<Advice>,
}

impl From<Headline> for Account {
    fn from(headline: Headline) -> Account {
        Account {
            headline,
            reasons: Vec::new(),
            advice: None,
        }
    }
}

/// How a step ended.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum StepOutcome {
    /// It did what it says, and there is nothing to add.
    Done,
    /// This server leads this term.
    Won(NodeId, Term),
    /// A round of votes had no winner.
    NoWinner,
    /// An entry was replicated, or at least appended.
    Entry(EntrySpread),
    /// A client has read a value, or none.
    Read {
        /// The value.
        value: Option<Text>,
        /// Whether the read missed a write that was acknowledged before it began.
        is_stale: bool,
    },
    /// This client has no answer yet.
    Open(ClientId),
    /// The leader stepped down before it could answer.
    Deposed(NodeId),
    /// A message of this kind is on its way.
    Halfway(PacketKind),
    /// Raft forbids it: the logs, the membership or the network leave no way.
    Impossible,
    /// It was refused, had no effect, or did not happen for another reason.
    Failed,
    /// The simulation reached one of its limits. Even `try` does not go on.
    Limit,
}

/// How far an entry has spread.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct EntrySpread {
    /// Its index.
    pub index: Index,
    /// Its term.
    pub term: Term,
    /// How many of the leader's voters have it, running or not.
    pub copies: u32,
    /// How many voters the leader has.
    pub voters: u32,
    /// Whether any server has committed it.
    pub is_committed: bool,
}

impl StepOutcome {
    /// Whether the step did not do what it says.
    #[must_use]
    pub fn is_failure(&self) -> bool {
        matches!(self, Self::Impossible | Self::Failed | Self::Limit)
    }

    /// The name in JSON.
    #[must_use]
    pub fn name(&self) -> &'static str {
        match self {
            Self::Done => "done",
            Self::Won(..) => "won",
            Self::NoWinner => "no-winner",
            Self::Entry(_) => "entry",
            Self::Read { .. } => "read",
            Self::Open(_) => "open",
            Self::Deposed(_) => "deposed",
            Self::Halfway(_) => "halfway",
            Self::Impossible => "impossible",
            Self::Failed => "failed",
            Self::Limit => "limit",
        }
    }
}

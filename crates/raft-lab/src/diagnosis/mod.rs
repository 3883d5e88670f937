//! Says why a cluster had no leader or made no progress, who votes, and what helps.
//! Causes come from the events of a run alone.
//!
//! * [`Observer`] follows a run and finds the times without a leader or without progress, each with its [`Mechanism`].
//! * [`remedies`] tries rules, settings and actions that may prevent them.

mod clients;
mod elections;
mod frame;
mod hearing;
mod mechanism;
mod observer;
mod outage;
mod quorum;
mod remedy;
mod reserve;
mod sentences;
mod tally;
mod waiting;
mod words;

pub use frame::{DiagnosisFrame, RemedyFrame, TroubleFrame};
pub use mechanism::{Measured, Mechanism, WhyUnanswered};
pub use observer::Observer;
pub use quorum::{Away, Missing, Quorum, connected, passes};
pub use remedy::{Remedy, remedies};

use raft_core::Duration;
use raft_trace::{ClientId, WorldTime};
use words::{list, ms};

/// What is known about a run up to some time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnosis {
    /// Who votes now.
    pub quorum: Quorum,
    /// What went wrong: first what still does, then the longest.
    pub troubles: Vec<Trouble>,
    /// The longest time from the loss of a leader until the next one committed something. A client that was already waiting counts from
    /// when it began to wait.
    pub longest_change: Option<Duration>,
}

/// All times in which the cluster did not serve, with the same effect and the same cause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trouble {
    /// The effect.
    pub effect: Effect,
    /// The cause.
    pub cause: Mechanism,
    /// When it happened first.
    pub first: WorldTime,
    /// Until when it happened last.
    pub last: WorldTime,
    /// With [`Effect::NoAnswer`]: the clients, and how many of their operations ended without a result.
    pub unanswered: (Vec<ClientId>, u32),
    /// How often it happened.
    pub times: u32,
    /// How long it lasted altogether.
    pub total: Duration,
    /// What was measured meanwhile.
    pub measured: Measured,
    /// Whether it lasts.
    pub lasts: bool,
}

/// What a cause did to the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Effect {
    /// No majority followed a leader.
    NoLeader,
    /// Clients waited although there was a leader.
    NoProgress,
    /// A follower did not reach the leader's log.
    Behind,
    /// Clients mostly got no answer, although the cluster may have gone on.
    NoAnswer,
}

impl Trouble {
    /// What happened and when: `no leader for 208 ms from 600 ms on`.
    #[must_use]
    pub fn effect_text(&self) -> String {
        let (total, first) = (ms(self.total), ms(Duration(self.first.0)));
        let what = match self.effect {
            Effect::NoLeader => "no working leader",
            Effect::NoProgress => "clients waited",
            Effect::Behind => "a follower stayed behind",
            Effect::NoAnswer => {
                let (clients, count) = &self.unanswered;
                let plural = if *count == 1 { "" } else { "s" };
                return format!(
                    "{} got no result for {count} operation{plural} from {first} on",
                    list(clients)
                );
            }
        };
        match (self.times, self.lasts) {
            (1, true) => format!("{what} since {first}"),
            (1, false) => format!("{what} for {total} from {first} on"),
            (times, _) => format!("{what} {times} times from {first} on, {total} in all"),
        }
    }

    /// Why it happened.
    #[must_use]
    pub fn cause_text(&self) -> String {
        self.cause.text(&self.measured, self.lasts)
    }
}

//! Says what went wrong in a run, which lines of its scenario are the cause, and what helps.
//!
//! 1. The [`Observer`] follows the run. It finds the spells without a leader or without answers, and the [`Mechanism`] of each.
//! 2. [`diagnose()`] makes [`Trouble`]s of them. It finds the [`Cause`] of each in trials: runs without some of the scenario's lines.
//!    Other trials find the [`ViolationCause`]s.
//! 3. [`remedies`] tries settings and actions in further trials.

mod assumptions;
mod cause;
mod cause_search;
mod clients;
mod crashes;
mod diagnose;
mod disks;
mod facts;
mod followers;
mod frame;
mod hearing;
mod investigation;
mod leader_change;
mod lines;
mod mechanism;
mod not_judged;
mod observer;
mod outage;
mod quorum;
mod remarks;
mod remedy;
mod reruns;
mod reserve;
mod scene;
mod sentences;
mod service;
mod sign;
mod stale_lease;
mod steered;
mod totals;
mod trial;
mod trouble;
mod waiting;
mod words;

pub use assumptions::ViolationCause;
pub use cause::Cause;
pub use diagnose::{Diagnosis, diagnose};
pub use frame::DiagnosisFrame;
pub use lines::{ScenarioLine, without};
pub use mechanism::{Measured, Mechanism};
pub use not_judged::{NotJudged, OpenQuestion, SearchLimit};
pub use observer::Observer;
pub use quorum::{Away, Missing, Quorum};
pub use raft_session::orders::{RefusedOrder, ignored_commands};
pub use remedy::{Remedies, Remedy, When, remedies};
pub use service::Effect;
pub use trouble::{Occurrence, Trouble};

//! Facts and reasons about the cluster after any event: majorities, who reaches whom, and why an entry is committed or not. The page only
//! puts them into words.

mod check;
mod cluster;
mod commit_checks;
mod commitment;
mod message_checks;
mod quorum;
mod reach;
mod replayed;

pub(crate) use commit_checks::ConfirmedCopies;
pub(crate) use commitment::has_entry;
pub(crate) use message_checks::{LISTED_ENTRIES, message_checks};
pub(crate) use replayed::ReplayedStep;

pub use super::frame::Reach;
pub use check::{CheckQuestion, RaftCheck};
pub use cluster::{Facts, ServerRole};
pub use commitment::{CommitReason, EntryCopies, MissingCopy, Obstacle, Uncommitted, UncommittedReason};
pub use quorum::Majority;

//! Rewrites a run with times as steps, and proves by replay that they tell the same story.
//!
//! 1. `reading/` follows the original run. It notes what was done (a *move*: a fault, an election, a client's operation) and what changed.
//! 2. `acts.rs` gives each move the state that the cluster has reached before the next one. That is its *goal*.
//! 3. `choice.rs` tries the `wordings.rs` of each move in a copy of the `draft.rs`, plainest first, until one reaches the goal.
//! 4. `retelling.rs` plays the finished text from its beginning, and compares it with the original: at the end (`proof.rs`), at each fault
//!    (`faults.rs`), and with each disabled rule on (`rules.rs`). Only this step is trusted.
#![forbid(unsafe_code)]

mod acts;
mod choice;
mod chronicle;
mod draft;
mod faults;
mod opening;
mod proof;
mod reading;
mod reteller;
mod retelling;
mod rules;
mod unfinished;
mod untellable;
mod wordings;

pub use proof::{Difference, difference};
pub use reteller::{PlayedRun, Reteller, retell};
pub use retelling::Retelling;
pub use untellable::{MAX_COMMANDS, MAX_DURATION, Untellable};

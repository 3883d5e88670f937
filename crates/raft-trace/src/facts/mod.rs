//! The facts of a run that views and analyses share. [`Quorums`] looks at one state of the cluster. The other types are folds over the
//! events: give them all events, and ask them at any point.

mod log_positions;
mod majority;
mod membership;
mod operations;
mod quorums;
mod reachability;
pub mod server_set;
mod topology;

pub use log_positions::LogPositions;
pub use majority::{is_quorum, majority_of, needed_for, spare_voters, voter_lists};
pub use membership::Membership;
pub use operations::{AcknowledgedWrite, Completion, OpenOperation, Operations};
pub use quorums::{Quorums, uncommitted_configurations};
pub use reachability::{LinkLoss, Reachability};
pub use topology::Topology;

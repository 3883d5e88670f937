//! The facts of a run that analyses share. Each type is a fold over the events: give it all of them, and ask it at any point.

mod log_positions;
mod operations;
mod reachability;
mod topology;

pub use log_positions::LogPositions;
pub use operations::{AcknowledgedWrite, Completion, OpenOperation, Operations};
pub use reachability::{LinkLoss, Reachability};
pub use topology::{Topology, is_quorum};

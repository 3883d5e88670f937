//! Programs in JavaScript. `raft-program` runs them, and [`calls()`] reports what each of their calls has done.

mod calls;

pub use calls::{Ask, Asked, Call, CallRecord, Change, Printed, Sent, calls};
pub use raft_program::js::*;

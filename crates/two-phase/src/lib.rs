//! One server of two-phase commit as a pure state machine: no clock, no random numbers, no disk, no network.
//!
//! The protocol is presumed abort (Mohan, Lindsay, Obermarck: "Transaction Management in the R* Distributed Database Management System",
//! ACM TODS 11:4, 1986) with cooperative termination (Bernstein, Hadzilacos, Goodman: "Concurrency Control and Recovery in Database
//! Systems", 7.4).
//!
//! One server is the coordinator. All servers take part in every transaction, including the coordinator, and each one holds the whole
//! store. A transaction writes one key. The crate exists for comparison with Raft: no majority can decide here, so when the coordinator is
//! down, all servers wait.
//!
//! 1. The coordinator sends `Prepare` to all servers. A server that receives it locks the key and writes `prepared`. It votes yes when that
//!    record is on disk. If another transaction holds the lock, it votes no.
//! 2. If all servers vote yes, the coordinator writes `committed`. If one votes no or the time runs out, it writes `aborted`. When that
//!    record is on disk, the coordinator announces the decision. A participant that is told to commit writes `committed` too. When that is
//!    on disk, it applies the change, unlocks the key and acknowledges.
//!
//! A participant that voted yes can no longer decide on its own. It keeps the key locked and asks for the decision until it gets one, even
//! across crashes and however long that takes. This is the blocking for which the protocol is known.
//!
//! [`TwoPhase`] has the same form as `raft_core::Raft`: plain data with one entry point, [`TwoPhase::step`]. Its records are the entries of
//! a [`raft_core::Log`], so the same simulated disk serves both protocols. There is one rule of durability: **a record takes effect only
//! when it is on disk**. The host reports that with [`Input::Synced`].
#![cfg_attr(not(feature = "ts"), no_std)]
#![forbid(unsafe_code)]

extern crate alloc;

mod coordinator;
mod io;
mod machine;
mod message;
mod participant;
mod record;
mod transaction;

pub use coordinator::Ballot;
pub use io::{Config, Input, Note, Output, Reason};
pub use machine::TwoPhase;
pub use message::{Body, Message, Refusal};
pub use participant::Prepared;
pub use record::Record;
pub use transaction::{Change, Decision, TransactionId};

//! One server of Raft as a pure state machine: no clock, no random numbers, no disk, no network.
//!
//! [`Raft`] is plain data with one entry point. [`Raft::step`] takes one [`Input`]: a message arrived, a timer fired, a client proposed a
//! command, or a write became durable. It appends its instructions for the host to a list of [`Output`]s. The same inputs always give the
//! same outputs.
//!
//! The protocol is Figure 2 of Ongaro and Ousterhout's ["In Search of an Understandable Consensus Algorithm (Extended
//! Version)"](https://raft.github.io/raft.pdf), with membership changes (§6) and snapshots (§7). [`Config`] can switch on extensions from
//! Ongaro's thesis: leadership transfer (3.10), reads by ReadIndex and lease (6.4), PreVote (9.6) and CheckQuorum (6.2).
//!
//! # Where to find the rules
//! | topic | section | file |
//! | --- | --- | --- |
//! | the state of a server, and what it does with each input | Figure 2 | `raft.rs` |
//! | messages | Figure 2 | `message.rs` |
//! | elections, votes | §5.2, §5.4.1 | `election.rs` |
//! | log replication, the consistency check | §5.3 | `replication.rs` |
//! | `nextIndex`, `matchIndex`, pipelining | §5.3, thesis 10.2.2 | `progress.rs` |
//! | commitment | §5.3, §5.4.2 | `commit.rs` |
//! | majorities | §5.2, §6 | `quorum.rs` |
//! | stable storage | thesis 3.8, 10.2.1 | `durability.rs` |
//! | membership changes | §6, thesis 4 | `membership.rs`, `configuration.rs`, `removals.rs` |
//! | snapshots | §7 | `snapshot.rs` |
//! | reads, leases, CheckQuorum | §8, thesis 6.2, 6.4 | `reads.rs`, `rounds.rs` |
//! | leadership transfer | thesis 3.10 | `transfer.rs` |
//! | PreVote | thesis 9.6 | `prevote.rs` |
//!
//! Every condition that keeps Raft safe and live is a named [`Rule`], and the code consults it in exactly one place. A rule can be switched
//! off to show what breaks without it.
//!
//! # What a host does
//! * Carry out the outputs in order. [`Output`] describes that order and what it tells about the server.
//! * Deliver messages. The network may lose, delay, repeat and reorder them, but must not forge them.
//! * Write every [`Write`] to disk, in order, and report [`Input::Synced`] when it is durable. Hold back each [`Output::SendWhenDurable`]
//!   until everything written before it is durable.
//! * Run two timers. Draw a new random election timeout each time the server sets that timer.
//! * Apply entries in order as [`Output::Commit`] advances.
//! * Answer a read as soon as the state machine has applied the index in [`Output::ReadReady`].
//! * From time to time, supply a snapshot of the state machine with [`Input::Compact`], so that the log does not grow forever. Load a
//!   snapshot at [`Output::Restore`].
//! * After a crash, call [`Raft::start`] with the contents of the disk ([`Durable`]).
//!
//! The example `server` does all this with real files, sockets and clocks.
//!
//! # Known limits
//! The first two violate no safety property.
//! * If membership changes [count when they are applied](Raft::start_with_applied_changes), a cluster can be left without a leader for
//!   good. For example, A removes itself from the voters A and B, and appends one more entry. B misses both that entry and the news that
//!   the change is committed. Now A starts no election because it is not a voter, and B needs the vote of A, whose log is longer. A new
//!   voter can block the others in the same way, if it has the longest log but has not learned that its addition is committed.
//! * A granted pre-vote names only the term in which it was requested. If it is delayed, it counts for a later attempt in the same term,
//!   and can start an election that deposes a healthy leader.
//! * A server that has lost its disk needs a new id. If it is removed and added again under its old one, the leader ignores its earlier
//!   replies. But messages name only the id, so a server that has missed the removal takes it for the old voter. With its vote, that
//!   server can win an election although it lacks committed entries.
//!
//! # Three servers
//! ```
//! use raft_playground_core::*;
//! use std::collections::VecDeque;
//!
//! let config = Config::paper(vec![NodeId(1), NodeId(2), NodeId(3)]);
//! let now = Instant(0); // time stands still: timers fire when this program says so
//! let mut out = Vec::new();
//! let start = |id: &NodeId| Raft::start(*id, config.clone(), Durable::default(), now, &mut out);
//! let mut servers: Vec<Raft> = config.voters.iter().map(start).collect();
//!
//! // Gives one server an input, then delivers all messages that follow from it. Every write is durable at once.
//! let mut run = |to: NodeId, input: Input| {
//!     let mut inputs = VecDeque::from([(to, input)]);
//!     while let Some((to, input)) = inputs.pop_front() {
//!         let mut outputs = Vec::new();
//!         servers[to.0 as usize - 1].step(now, input, &mut outputs);
//!         for output in outputs {
//!             match output {
//!                 Output::Send(m) | Output::SendWhenDurable(m) => inputs.push_back((m.to, Input::Message(m))),
//!                 Output::Write(write) => inputs.push_back((to, Input::Synced(write.id))),
//!                 Output::Commit(index) => println!("{to} may apply its log through {index:?}"),
//!                 _ => {} // timers, answers to clients, notes
//!             }
//!         }
//!     }
//! };
//! run(NodeId(1), Input::TimerFired(Timer::Election)); // S1 starts an election, wins, and commits a no-op
//! let command = Command::new(b"x=1");
//! run(NodeId(1), Input::Propose { id: ProposalId(1), command }); // appended, replicated, committed
//! run(NodeId(1), Input::TimerFired(Timer::Heartbeat)); // the followers learn the new commit index
//!
//! assert_eq!((servers[0].role(), servers[0].current_term()), (Role::Leader, Term(1)));
//! assert!(servers.iter().all(|server| server.commit_index() == Index(2)));
//! assert!(servers.iter().all(|server| server.log() == servers[0].log()));
//! ```
#![cfg_attr(not(any(test, feature = "ts")), no_std)]
#![forbid(unsafe_code)]

extern crate alloc;

#[cfg(doctest)]
#[doc = include_str!("../README.md")]
mod readme {}

mod applied_changes;
mod command;
mod commit;
mod configuration;
mod durability;
mod election;
mod io;
mod log;
mod membership;
mod message;
mod note;
mod prevote;
mod progress;
mod quorum;
mod raft;
mod reads;
mod removals;
mod replication;
mod rounds;
mod rules;
mod shared_vec;
mod snapshot;
mod sorted_map;
mod time;
mod transfer;
mod types;

pub use command::Command;
pub use configuration::{Change, Configuration};
pub use io::{Append, Config, Durable, HardState, Input, Output, ProposalId, Repair, Timer, Write, WriteId};
pub use log::{Entries, Entry, Log, Payload};
pub use message::{Body, Conflict, Message};
pub use note::{ChangeRefusal, IgnoredBecause, Note, Refusal, TransferRefusal};
pub use progress::{Progress, ProgressState};
pub use raft::Raft;
pub use reads::{ReadId, ReadMode};
pub use rounds::Round;
pub use rules::{Protects, Rule, Rules};
pub use shared_vec::SharedVec;
pub use snapshot::Snapshot;
#[doc(hidden)]
pub use sorted_map::{SortedMap, SortedSet};
pub use time::{Duration, Instant, Span};
pub use types::{Index, NodeId, Role, Term};

//! The Raft paper, sentence by sentence. Every sentence of §5 that says what a server must do has a test, which is named after it. The
//! paper is Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended Version)"; "thesis" is Ongaro's.

mod commitment;
mod crashes;
mod elections;
mod joint_consensus;
mod leases;
mod membership;
mod pipelining;
mod prevote;
mod reads;
mod removals;
mod repair;
mod replication;
mod rpcs;
mod snapshots;
mod stable_storage;
mod terms;
mod terms_without_noop;
mod transfer;

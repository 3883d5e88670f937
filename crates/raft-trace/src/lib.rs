//! Everything that can happen in a run, as a closed list of events, and everything derived from those events: cluster
//! state, safety checks, client histories.
#![forbid(unsafe_code)]

mod cluster;
mod codec;
mod delta_codec;
mod entry_lists;
mod event;
mod facts;
mod fate;
mod fields;
mod fingerprint;
mod flights;
#[cfg(feature = "generated")]
pub mod generated;
mod gravity;
mod hash;
mod kv;
pub mod linearizability;
mod monitor;
mod packet;
mod property;
mod referee;
mod safe_form;
#[cfg(test)]
mod samples;
mod server;
mod sink;
mod step;
mod step_rule;
mod torn_write;
mod trace;
mod two_phase;
mod types;
#[cfg(feature = "ts")]
pub mod typescript;
mod violation;
mod words;

pub use cluster::{ClientState, ClusterState, InFlight, Invocation};
pub use event::{Event, Order, OrderLostBecause, TraceEvent};
pub use facts::{
    AcknowledgedWrite, Completion, LinkLoss, LogPositions, Membership, OpenOperation, Operations, Quorums,
    Reachability, Topology, is_quorum, majority_of, needed_for, server_set, spare_voters,
    uncommitted_configurations, voter_lists,
};
pub use fate::Fate;
pub use fingerprint::Fingerprint;
pub use flights::Flights;
pub use gravity::Gravity;
pub use kv::{KeyValue, Operation, Request, StoredValue, read_mode_name};
pub use monitor::{Monitor, Wait};
pub use packet::{Envelope, Handling, LostBecause, Packet, PacketKind, Plan, Reply};
pub use property::Property;
pub use referee::{Departure, Effect, Referee};
pub use safe_form::{SafeForm, vote_may_change};
pub use server::{Progress, ServerState};
pub use step::{Got, Letter, Memory, Step};
pub use step_rule::{Needs, StepRule, Weight};
pub use torn_write::surviving_writes;
pub use trace::Trace;
pub use two_phase::{BallotState, PreparedState, TwoPhaseState, change_of, transaction_of};
pub use types::{
    ClientId, Endpoint, EnvelopeId, MessageId, OpId, Outcome, Protocol, Seq, Text, TimerState, WorldTime,
};
pub use violation::{Evidence, TwoPhaseEvidence, Violation};
pub use words::{OperationWords, WordedOperation, WordedPayload};

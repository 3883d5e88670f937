//! A deterministic simulation of a cluster: servers, network, disks, clocks, clients and faults.
#![forbid(unsafe_code)]

mod arrival;
mod begin;
mod client;
mod clock;
mod commands;
mod deferred;
mod disk;
mod drawn_times;
mod environment;
mod histories;
mod isolation;
mod library;
mod link_state;
mod load;
mod memory;
mod network;
mod no_effect;
mod operator;
mod packet_size;
mod proposals;
mod random;
mod reads;
mod recorder;
mod recovery;
mod rotation;
mod seeded_rng;
mod server;
mod steering;
mod trial;
mod view;
mod wakeups;
mod watch;
mod world;

pub use drawn_times::{draw_times, script_order};
pub use environment::{RaftStep, SettingChange};
pub use histories::{random_history, random_history_of};
pub use isolation::isolation;
pub use library::{Library, Reaction, Stimulus};
pub use network::{Transit, deciding_plan};
pub use packet_size::{HEADER, bytes_of};
pub use raft_scenario::NoEffect;
pub use random::{
    BrokenAssumption, ScenarioRng, random_scenario, random_scenario_without, scenario_breaking,
};
pub use recorder::Remark;
pub use server::Lease;
pub use trial::ProbeResult;
pub use world::World;

//! The tests of the trace and its checks.

mod atomicity;
mod cluster;
mod kv;
mod linearizability;
mod monitor;
mod progress;
mod promises;

//! What a simulated world knows about a run, and the lines of its servers do not show.

use serde::Serialize;
use std::collections::BTreeMap;

/// The world around a run. It is drawn, but not judged.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Simulation {
    /// The text that repeats the run.
    pub scenario: String,
    /// When the run ended.
    pub end_us: u64,
    /// When the cluster had made no progress for too long.
    pub stuck_us: Option<u64>,
    /// The faults and their ends, in order.
    pub faults: Vec<RecordedFault>,
    /// The last that the network knows of each message, by the `id` in its lines.
    #[serde(skip)]
    pub fates: BTreeMap<u64, MessageFate>,
}

/// A fault or its end, and the condition of the cluster after it.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RecordedFault {
    /// How many lines were written before it.
    #[serde(skip)]
    pub lines: u32,
    /// When it happens.
    pub at_us: u64,
    /// Its sign in the diagrams.
    #[cfg_attr(test, ts(type = "import('./engine.ts').MarkKind"))]
    pub kind: &'static str,
    /// The server that it strikes, if it is a single one.
    pub server: Option<String>,
    /// What that server does, or what happens to the cluster: `crashes`, `cut S1→S2`.
    pub text: String,
    /// The servers that do not run.
    pub down: Vec<String>,
    /// Those of them that have no power.
    pub unpowered: Vec<String>,
    /// The servers that are paused.
    pub paused: Vec<String>,
    /// The sides of a partition. A server on no side reaches all others.
    pub groups: Vec<Vec<String>>,
    /// The sender and the receiver of each cut link.
    pub cuts: Vec<(String, String)>,
}

/// What becomes of a message, unless a line shows its arrival.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessageFate {
    /// What happens to it.
    pub kind: FateKind,
    /// When that happens. For a message on its way: when it would arrive.
    pub at_us: u64,
}

/// Why a server does not get a message.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum FateKind {
    /// The run ends first.
    Underway,
    /// The scenario holds it.
    Held,
    /// The network loses it.
    Lost,
    /// A cut or a partition stops it.
    Cut,
    /// Its receiver is down.
    ReceiverDown,
    /// It crosses the network, but its connection does not pass it on, or its receiver is paused.
    Unread,
}

//! The data that the page receives: plain values without pixels. `www/generated/engine.ts` has the same types in TypeScript.
//!
//! Fields that end in `us` are simulated times in whole microseconds. Servers and clients appear by their names, `S1` and `C2`.

mod quorum;
mod reach;
mod server;
mod timeline;
mod timer;
mod two_phase;

pub use quorum::Needed;
pub use reach::{PartitionSide, Reach};
pub use server::{
    ConfigurationFrame, EntryKind, LogCell, PairFrame, ProgressFrame, ServerFrame, SnapshotFrame, VoteFrame,
};
pub use timeline::{IsolationSpan, LeaseSpan, OutageSpan, TermSpan, TimerSpan};
pub use timer::TimerFrame;
pub use two_phase::{BallotFrame, PreparedFrame, TwoPhaseFrame};

use super::line_warning::CorrectionFrame;
use super::scenario::RegionFrame;
use super::scenario::SettingFrame;
use raft_core::{Index, Role, Term};
use raft_trace::{MessageId, OpId, PacketKind, Property, Protocol, Seq, WordedOperation};
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// The servers of larger clusters are not shown one by one, but those of the same state together.
pub const ONE_BY_ONE: usize = 9;

/// Everything that the page shows of one moment.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct Frame {
    /// The time of the playhead.
    pub at_us: u64,
    /// The number of events before the playhead, which is also the `seq` of the next event.
    pub seq: Seq,
    /// The time until which the history of this branch is known.
    pub end_us: u64,
    /// The time at which the scenario ends; `null` if it has no end.
    pub scenario_end_us: Option<u64>,
    /// Whether the playhead is at the end of the known history, so that playing simulates new events.
    pub live: bool,
    /// Whether the scenario has ended at the playhead.
    pub ended: bool,
    /// If the history of this branch has reached its maximum size: a sentence that says so.
    pub limit: Option<String>,
    /// The title of the scenario.
    pub title: String,
    /// The protocol that the servers run.
    pub protocol: Protocol,
    /// The seed of the scenario, as text because it may exceed the range of exact JavaScript numbers.
    pub seed: String,
    /// The settings that were given until the playhead, without those that later ones have replaced.
    pub settings: Vec<SettingFrame>,
    /// The servers S1…Sn.
    pub servers: Vec<ServerFrame>,
    /// The clients C1…Cn.
    pub clients: Vec<ClientFrame>,
    /// The messages in flight, in the order of sending.
    pub messages: Vec<MessageFrame>,
    /// The messages lost in the last 30 ms, so that the diagram can let them fade.
    pub lost: Vec<LostFrame>,
    /// The groups of a network partition. Servers and clients in no group reach everybody. `null` without a partition.
    pub groups: Option<Vec<Vec<String>>>,
    /// The scenario's regions, with the servers and clients that have been added to them so far. Missing without regions.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub regions: Option<Vec<RegionFrame>>,
    /// The links that are cut in one direction.
    pub cuts: Vec<CutFrame>,
    /// What each server and client reaches.
    pub reach: Vec<Reach>,
    /// One for each of `groups`, or one for the whole cluster.
    pub sides: Vec<PartitionSide>,
    /// The members of the cluster, as `raft run` reports them. Single servers may know others.
    pub configuration: ConfigurationFrame,
    /// The scenario's plans for messages that are yet to be sent, as commands: `drop AppendEntries S1->S2`.
    pub plans: Vec<String>,
    /// The properties violated up to the playhead.
    pub violations: Vec<ViolationFrame>,
    /// Whether the results that clients received up to the playhead are linearizable. This covers reads of every mode.
    pub linearizable: LinearizableFrame,
    /// The author's latest caption. An empty text: the author ended the caption before it.
    pub said: Option<String>,
    /// Whether the condition of this caption holds: `say "…" while leader S1`. `null` if it has none.
    pub said_holds: Option<bool>,
    /// What this caption is about, if it says so: `say "…" about S2`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub said_about: Option<CaptionSubjects>,
    /// A number that changes whenever known events are replaced.
    pub branch: u32,
    /// The number of known events of this branch. A diagram of the known history stays valid while this and `branch` are the same.
    pub version: u32,
}

/// What a caption is about.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct CaptionSubjects {
    /// Servers and clients.
    pub names: Vec<String>,
    /// Links, whether they are cut or not.
    pub links: Vec<CutFrame>,
    /// Positions in logs. They may be empty.
    pub entries: Vec<EntryFrame>,
}

/// One client at one moment.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct ClientFrame {
    /// The name: `C1`…
    pub id: String,
    /// The operation in progress; of several, the latest.
    pub current: Option<OpFrame>,
    /// The number of operations that start after the current one.
    pub waiting: u32,
    /// The operation that ended last.
    pub last: Option<OpFrame>,
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct MessageFrame {
    /// The id of the message.
    pub id: MessageId,
    /// The event that sent it.
    pub seq: Seq,
    /// The sender.
    pub from: String,
    /// The receiver.
    pub to: String,
    /// The kind of message.
    pub kind: PacketKind,
    /// The sender's term; `null` between clients and servers.
    pub term: Option<Term>,
    /// The number of entries that it carries.
    pub entries: u32,
    /// For a reply, whether the receiver accepted the request; `null` for a request.
    pub success: Option<bool>,
    /// The time at which it was sent.
    pub sent_us: u64,
    /// The time at which it arrives. For a held message, the time at which it would have arrived.
    pub arrives_us: u64,
    /// The time since which the user holds the message; `null` if it is not held.
    pub held_us: Option<u64>,
    /// Whether the network created it as a copy of another message.
    pub copy: bool,
    /// Whether it only shows that its sender is alive. A recording of another Raft does not say.
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub is_heartbeat: bool,
    /// The commit index, if it was sent only to tell that.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub commit: Option<Index>,
    /// A few words about the content: `x=1`, `3 entries`, `put x=1`, `not leader`. May be empty.
    pub text: String,
    /// The index of its entry, if it has exactly one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub entry_index: Option<Index>,
    /// The term of that entry.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub entry_term: Option<Term>,
    /// The members, if its only entry is a configuration.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub configuration: Option<ConfigurationFrame>,
    /// The operation, if it is a client's request.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub operation: Option<WordedOperation>,
    /// The value, if it answers a read that found one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub value: Option<String>,
}

/// A message that was lost a moment ago.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct LostFrame {
    /// The id of the message.
    pub id: MessageId,
    /// The event that sent it.
    pub seq: Seq,
    /// The sender.
    pub from: String,
    /// The intended receiver.
    pub to: String,
    /// The kind of message.
    pub kind: PacketKind,
    /// The sender's term; `null` between clients and servers.
    pub term: Option<Term>,
    /// The time at which it was lost.
    pub lost_us: u64,
    /// Whether it was lost at the receiver. Otherwise it was lost on the way.
    pub on_arrival: bool,
    /// Whether it only shows that its sender is alive. A recording of another Raft does not say.
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub is_heartbeat: bool,
}

/// A link that is cut in one direction.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct CutFrame {
    /// The sender whose messages are lost.
    pub from: String,
    /// The receiver that they do not reach.
    pub to: String,
}

/// A violated property.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct ViolationFrame {
    /// The property.
    pub property: Property,
    /// The time of the violation.
    pub at_us: u64,
    /// The event that violated the property.
    pub seq: Seq,
    /// A sentence that describes the violation.
    pub text: String,
    /// What happened, without the name of the property.
    pub evidence: String,
}

/// The servers, entries, operations and events that the violations at one event involve.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct ViolationContext {
    /// The servers, and the clients of the operations. Of a stale read, only the client that read.
    pub names: Vec<String>,
    /// The log entries.
    pub entries: Vec<EntryFrame>,
    /// The operations.
    pub ops: Vec<OpId>,
    /// The one of these operations that read an outdated value.
    pub stale: Option<OpId>,
    /// The events that led to the violation, in order, including the event that violated the property.
    pub events: Vec<Seq>,
}

/// The position of an entry in a server's log.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct EntryFrame {
    /// The server.
    pub server: String,
    /// The index of the entry.
    pub index: Index,
}

/// Whether the results that clients received are linearizable.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "verdict", rename_all = "camelCase", rename_all_fields = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub enum LinearizableFrame {
    /// They are.
    Yes,
    /// They are not.
    No {
        /// The time since which they are not.
        at_us: u64,
        /// The event that showed it.
        seq: Seq,
        /// A sentence that gives the reason.
        text: String,
    },
    /// Unknown, because too many writes received no reply.
    Unknown,
}

/// What the space-time diagram shows for a window of time, apart from the messages.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct Lanes {
    /// The role and condition of each server over time.
    pub spans: Vec<LaneSpan>,
    /// Single events.
    pub marks: Vec<LaneMark>,
    /// Every rise of a commit index: the server, counted from 0, and the time.
    pub commits: Vec<[u64; 2]>,
    /// The operations of the clients.
    pub ops: Vec<OpFrame>,
    /// The periods in which a partition or a cut link separates servers or clients.
    pub walls: Vec<WallSpan>,
    /// The writes to disks: the server, counted from 0, the time of the write, and the time at which it became durable or 0. Empty if the
    /// window is too long to show them.
    pub writes: Vec<[u64; 3]>,
    /// Whether the window contains more than a diagram can show, so that some arrows, spans, marks or operations are missing.
    pub thinned: bool,
}

/// What the picture `timeline` shows for a window of time. If a lane has more periods than a picture can show, short ones are missing.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct TimelineLanes {
    /// Without commits and writes, and without the marks that the spans imply. A gap between two spans stands for several short ones.
    pub lanes: Lanes,
    /// The working leaders, and the elections between them.
    pub terms: Vec<TermSpan>,
    /// The periods without a working leader.
    pub outages: Vec<OutageSpan>,
    /// The periods in which voters are cut off.
    pub isolations: Vec<IsolationSpan>,
    /// The election timers, if they were asked for. In a long window, those that were soon reset are missing.
    pub timers: Vec<TimerSpan>,
    /// The leases.
    pub leases: Vec<LeaseSpan>,
    /// The writes among the operations that were acknowledged, and are lost at the end of the window: by the results of steps, or else by the metric `lost-writes`.
    pub lost_writes: Vec<OpId>,
    /// The end of the known history.
    pub known_us: u64,
}

/// A period in which the role, the term and the condition of a server stay the same.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct LaneSpan {
    /// The server.
    pub server: String,
    /// The start.
    pub from_us: u64,
    /// The end, or the end of the known history if the period continues.
    pub to_us: u64,
    /// The server's role.
    pub role: Role,
    /// The server's term.
    pub term: Term,
    /// Whether the server is running.
    pub up: bool,
    /// True if it is down, and had been removed from the cluster when it stopped. Otherwise missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub removed: Option<bool>,
    /// What prevents the server from working; `null` if nothing does.
    pub outage: Option<Outage>,
}

/// What prevents a server from working.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub enum Outage {
    /// Its machine has no power.
    Unpowered,
    /// Its process is paused.
    Paused,
    /// It has voted for a transaction and waits for the decision.
    Prepared,
    /// It has asked for the decision in vain and is still waiting.
    Blocked,
}

/// A period in which the network is partitioned or links are cut.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct WallSpan {
    /// The start.
    pub from_us: u64,
    /// The end, or the end of the known history if the period continues.
    pub to_us: u64,
    /// The groups of the partition. Servers and clients in no group reach everybody.
    pub groups: Vec<Vec<String>>,
    /// The links that are cut in one direction.
    pub cuts: Vec<CutFrame>,
}

/// An event that the space-time diagram marks.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct LaneMark {
    /// The time of the event.
    pub at_us: u64,
    /// The event.
    pub seq: Seq,
    /// The server that it concerns; `null` if it concerns the whole cluster.
    pub server: Option<String>,
    /// The kind of event.
    pub kind: MarkKind,
    /// A few words about it: `timeout`, `leader of term 2`, `split S1 S2 | S3 S4 S5`.
    pub text: String,
    /// The parts of `text`, for the changes and faults that a timeline names.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub words: Option<MarkWords>,
    /// The property, if it marks a violation.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub property: Option<Property>,
}

/// The label of a mark in parts, so that a picture can shorten and translate it.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct MarkWords {
    /// Its shortest form: `disk`.
    pub keyword: String,
    /// Its fixed words: `disk stalls`, or the name of a setting.
    pub phrase: String,
    /// The words after them: `50`, `ms`.
    pub values: Vec<String>,
}

/// The kinds of marks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub enum MarkKind {
    /// An election timer fired.
    Timeout,
    /// A server became leader.
    Elected,
    /// A leader or candidate became a follower.
    SteppedDown,
    /// A server removed entries that conflict with its leader's log.
    Truncated,
    /// The process of a server crashed.
    Crashed,
    /// The machine of a server lost power.
    PoweredOff,
    /// A server restarted.
    Restarted,
    /// The process of a server was paused.
    Paused,
    /// The process of a server resumed.
    Resumed,
    /// The clock of a server jumped.
    ClockJumped,
    /// A disk was full, stalled, or was replaced by an empty one.
    Disk,
    /// A server switched to another configuration.
    Configuration,
    /// A leader began to transfer its leadership.
    Transfer,
    /// A server wrote a snapshot.
    Snapshot,
    /// The network was partitioned, or a link was cut.
    Cut,
    /// A partition or a cut link was healed.
    Healed,
    /// A setting changed.
    Setting,
    /// The author's caption.
    Said,
    /// A property was violated.
    Violation,
    /// A coordinator decided about a transaction (two-phase commit).
    Decided,
    /// A participant that has voted asked for the decision in vain.
    Blocked,
}

/// An operation of a client.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct OpFrame {
    /// The number of the operation.
    pub op: OpId,
    /// The client.
    pub client: String,
    /// Its number among the operations of its client, from 1.
    pub nth: u32,
    /// What the client asks for.
    pub operation: WordedOperation,
    /// To show it: the author's words, or else as in a scenario: `put x=1`.
    pub text: String,
    /// The event that started it.
    pub seq: Seq,
    /// The time at which it started.
    pub invoked_us: u64,
    /// The time at which it ended; `null` while it is in progress.
    pub returned_us: Option<u64>,
    /// How it ended.
    pub outcome: OpOutcome,
    /// The value that a get read; `null` if the key does not exist, and for other operations.
    pub value: Option<String>,
    /// Whether it is a get that missed a write which was acknowledged before it started.
    pub stale: bool,
}

/// How an operation ended for its client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub enum OpOutcome {
    /// It is in progress.
    Waiting,
    /// It was executed.
    Ok,
    /// It was certainly not executed.
    Failed,
    /// The client does not know whether it was executed.
    Unknown,
}

/// Another variation, compared with the current one.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct BranchComparison {
    /// The other variation at the time of the playhead, or at the end of its history if that is earlier.
    pub frame: Frame,
    /// For each server whose logs differ, the first difference.
    pub logs: Vec<LogDifference>,
}

/// The first entry in which the logs of a server differ between two branches.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct LogDifference {
    /// The server.
    pub server: String,
    /// The index of the entry.
    pub index: Index,
    /// The entry in the current branch; `null` if the log ends before it.
    pub here: Option<LogCell>,
    /// The entry in the other branch; `null` if the log ends before it.
    pub there: Option<LogCell>,
}

/// The content of a link.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct LinkFrame {
    /// The text of the scenario. It has not been parsed yet.
    pub text: String,
    /// Further names and values in the link.
    pub notes: Vec<(String, String)>,
}

/// A mistake in a scenario or a command. The engine throws this object.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct ParseErrorFrame {
    /// The line, counted from 1.
    pub line: u32,
    /// The column in characters, counted from 1.
    pub column: u32,
    /// The text at that position.
    pub found: String,
    /// What the language allows there.
    pub expected: String,
    /// The known word that resembles the text most.
    pub nearest: Option<String>,
    /// What the author probably meant to write.
    pub correction: Option<CorrectionFrame>,
    /// The page of the manual that lists what can stand here: `SCENARIO.md#header`.
    pub manual: Option<&'static str>,
    /// The message without the line and column.
    pub reason: String,
    /// All of this as one sentence.
    pub message: String,
}

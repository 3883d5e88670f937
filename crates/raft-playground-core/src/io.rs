//! The inputs and outputs of a server, and its settings.

use crate::types::number;
use crate::{
    Change, Command, Duration, Entries, Entry, Index, Log, Message, NodeId, Note, ReadId, ReadMode, Rules,
    Snapshot, Span, Term,
};
use alloc::sync::Arc;
use alloc::vec::Vec;

number! {
    /// The number of a [`Write`]. Writes are numbered from 1 without gaps. The numbers start again after a restart.
    WriteId(u64)
}
number! {
    /// The caller's id for a proposal, which is returned with the answer.
    ProposalId(u64)
}

/// The settings of a server. [`Input::Configure`] changes them at run time.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Config {
    /// The first voters of the cluster. They are in force until the log contains a configuration. A server that joins later does not have
    /// to be one of them.
    pub voters: Vec<NodeId>,
    /// How long a server waits for a leader before it starts an election. The host draws a new value from this range each time (§5.2). The
    /// paper uses 150–300 ms.
    pub election_timeout: Span,
    /// The interval between a leader's heartbeats. It must be well below the election timeout.
    pub heartbeat: Duration,
    /// The maximum number of entries in one AppendEntries. At least 1.
    pub max_entries: u32,
    /// The maximum number of AppendEntries to a follower that are not answered yet (thesis 10.2.2). With 1 the leader waits for each reply.
    /// With more it sends without waiting, once it knows where the logs match.
    pub inflight: u32,
    /// How a leader finds the place where a follower's log matches its own.
    pub repair: Repair,
    /// Whether a server asks the others if it could win before it starts an election (PreVote, thesis 9.6).
    pub pre_vote: bool,
    /// Whether a leader steps down if no majority answers it for an election timeout (thesis 6.2).
    pub check_quorum: bool,
    /// Whether a server that hears from a leader refuses vote requests and ignores their terms (thesis 4.2.3). Leases depend on this:
    /// without it there are none.
    pub stickiness: bool,
    /// How far the rate of each server's clock may be from the true rate, in parts per million. Leases are shortened by about twice this
    /// much, because the leader's clock may run slow while a follower's runs fast.
    pub clock_drift: u32,
    /// The rules that this server enforces. Switch one off to see what breaks without it.
    pub rules: Rules,
}

impl Config {
    /// The settings of the paper: elections after 150–300 ms (§5.2), one AppendEntries at a time to each follower, repair by one entry at a
    /// time (§5.3), all rules, and no extensions from the thesis.
    #[must_use]
    pub fn paper(voters: Vec<NodeId>) -> Config {
        Config {
            voters,
            election_timeout: Span::new(Duration::millis(150), Duration::millis(300)),
            heartbeat: Duration::millis(50),
            max_entries: 64,
            inflight: 1,
            repair: Repair::StepBack,
            pre_vote: false,
            check_quorum: false,
            stickiness: false,
            clock_drift: 0,
            rules: Rules::ALL,
        }
    }
}

/// How a leader finds, after a refusal, the place where a follower's log matches its own (§5.3).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "camelCase"))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum Repair {
    /// The leader goes back one entry after each refusal.
    StepBack,
    /// The follower reports the latest place where the logs may match, and the leader skips the entries that cannot. Each refusal skips at
    /// least one term.
    ConflictHint,
}

/// The two timers of a server. Setting a timer that is running replaces it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "camelCase"))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum Timer {
    /// Fires when the server has not heard from a leader for an election timeout.
    Election,
    /// Fires when the leader must send heartbeats.
    Heartbeat,
}

/// An event that a server reacts to.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Input {
    /// A timer set by [`Output::SetTimer`] fired. The host must not fire a timer that was stopped or replaced.
    TimerFired(Timer),
    /// A message arrived.
    Message(Message),
    /// A client proposes a command. The answer is [`Output::Accepted`] or [`Output::Refused`].
    Propose {
        /// The caller's id for this proposal.
        id: ProposalId,
        /// The command to append to the log.
        command: Command,
    },
    /// Clients propose several commands. The server appends them in this order with one write, and sends as many together as `max_entries`
    /// allows.
    ProposeAll(Vec<(ProposalId, Command)>),
    /// A client wants to read the state machine. The answer is [`Output::ReadReady`] or [`Output::ReadRefused`]. There is no answer if the
    /// server crashes, or if the messages to the leader and back are lost. There may be two answers if a follower had to ask a second leader.
    Read {
        /// The caller's id for this read.
        id: ReadId,
        /// How current the answer must be.
        mode: ReadMode,
    },
    /// An administrator requests a membership change (§6, thesis 4). The answer is [`Output::Accepted`] with the index of the new entry, or
    /// [`Note::ChangeRefused`] and [`Output::Refused`].
    ///
    /// A change by joint consensus uses two entries. The leader appends the second one when the first is committed. The change is complete
    /// when the second one is committed too.
    ChangeMembership {
        /// The caller's id for this change.
        id: ProposalId,
        /// The change to make.
        change: Change,
    },
    /// An administrator asks this leader to transfer its leadership to another voter (thesis 3.10). [`Note::TransferStarted`] or
    /// [`Note::TransferRefused`] says whether it will try.
    TransferLeadership {
        /// The server that shall become leader.
        to: NodeId,
    },
    /// This write and all earlier ones are durable.
    Synced(WriteId),
    /// The host supplies a snapshot of its state machine, taken after the entry at `index` was applied. The server removes the log up to
    /// that entry at once (§7). The answer is a [`Write`] with the [`Snapshot`], or nothing if a newer snapshot exists.
    Compact {
        /// The last entry that was applied to the state machine. It must be committed.
        index: Index,
        /// The state machine.
        data: Arc<[u8]>,
    },
    /// The settings change. Running timers continue unchanged. Leases are valid only if all servers have the same settings and change them
    /// together.
    Configure(Config),
}

/// An instruction from a server to its host. The host carries out the outputs in order.
///
/// The outputs describe every change of a server's state, so they are enough to follow that state. The outputs of one step come in this
/// order:
///
/// 1. notes, and the timers that a change of role stops. A change of role and term comes before the decisions that follow it, and
///    `VoteCounted` comes before the `Became` leader that it causes;
/// 2. `Accepted` or `Refused`;
/// 3. `Write`, at most one, before everything that waits for it;
/// 4. `Commit` or `Restore`;
/// 5. messages;
/// 6. `SetTimer`;
/// 7. the results of reads and of a leadership transfer: `ReadReady`, `ReadRefused` and messages.
///
/// The exception is a step that [applies a membership change](crate::Raft::start_with_applied_changes). It can go through this order several
/// times: a leader first sends heartbeats to the old members, for example, and only then reports the new configuration.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[repr(u64)] // a full-width tag keeps the payload aligned: with a narrower one, moving an output takes more instructions
pub enum Output {
    /// Send this message now.
    Send(Message),
    /// Send this message when every write issued so far is durable (Figure 2, "updated on stable storage before responding to RPCs"). If
    /// the server crashes before that, the message must not be sent.
    SendWhenDurable(Message),
    /// Write this to disk, in order, and report [`Input::Synced`] when it is durable.
    Write(Write),
    /// Draw a duration from the range, and fire the timer after it, measured on this server's own clock.
    SetTimer(Timer, Span),
    /// Stop this timer.
    StopTimer(Timer),
    /// All entries up to this index are committed. Apply them in order.
    Commit(Index),
    /// Replace the state machine with this snapshot. All entries up to its last index are then committed and applied. `commit_index`
    /// becomes that index, and the next `Commit` continues from there. This output takes the place of a `Commit`.
    Restore(Arc<Snapshot>),
    /// The leader appended a proposal to its log. The proposal is committed when an [`Output::Commit`] covers this index while the entry
    /// there still has this term.
    Accepted {
        /// The caller's id for the proposal.
        id: ProposalId,
        /// The index of its entry.
        index: Index,
        /// The term of its entry.
        term: Term,
    },
    /// A proposal or a membership change was refused, because this server is not the leader or is transferring its leadership. For a
    /// membership change, [`Note::ChangeRefused`] gives the reason.
    Refused {
        /// The caller's id for the proposal or change.
        id: ProposalId,
        /// The leader, if this server knows another one. `None` while this leader is transferring its leadership.
        leader: Option<NodeId>,
    },
    /// Answer this read from the state machine as soon as all entries up to this index are applied.
    ReadReady {
        /// The caller's id for the read.
        id: ReadId,
        /// The index up to which the log must be applied.
        index: Index,
    },
    /// A read was refused, because this server cannot answer it in the requested mode or no longer leads.
    ReadRefused {
        /// The caller's id for the read.
        id: ReadId,
        /// The leader, if this server knows it.
        leader: Option<NodeId>,
    },
    /// Something happened inside the server. Notes come in the order of the events, between the other outputs.
    Note(Note),
}

/// One change to the durable state (Figure 2: `currentTerm`, `votedFor`, `log[]`).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "camelCase"))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Write {
    /// The number of this write.
    pub id: WriteId,
    /// The new term and vote, if they changed.
    pub hard_state: Option<HardState>,
    /// A snapshot, if there is a new one. It replaces the log up to its last index. Later entries are kept if the log contains the
    /// snapshot's last entry, see [`Log::compact`].
    pub snapshot: Option<Arc<Snapshot>>,
    /// The new end of the log, if it changed. Apply it after the snapshot.
    pub append: Option<Append>,
}

/// The current term and the vote in that term.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "camelCase"))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct HardState {
    /// `currentTerm`.
    pub term: Term,
    /// `votedFor` in that term.
    pub voted_for: Option<NodeId>,
}

/// A new end of the log. It replaces the entry at `first` and all entries after it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Append {
    /// The index of the first new entry.
    pub first: Index,
    /// The new entries. They are empty only next to a snapshot, when entries are removed and none are added.
    #[cfg_attr(feature = "ts", ts(type = "Array<Entry>"))]
    pub entries: Entries,
}

/// The state that survives a crash. A server always starts from it. At the first boot it is empty.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// The term and the vote.
    pub hard_state: HardState,
    /// The snapshot that replaced the beginning of the log, if the log was compacted (§7).
    pub snapshot: Option<Arc<Snapshot>>,
    /// The log.
    pub log: Log,
}

impl Durable {
    /// Applies one write.
    pub fn apply(&mut self, write: &Write) {
        if let Some(hard_state) = write.hard_state {
            self.hard_state = hard_state;
        }
        if let Some(snapshot) = &write.snapshot {
            self.log.compact(snapshot.last_index, snapshot.last_term);
            self.snapshot = Some(snapshot.clone());
        }
        if let Some(append) = &write.append {
            self.log.replace_from(append.first, &append.entries);
        }
    }
}

impl Log {
    /// Replaces the entry at `first` and all entries after it with these.
    pub fn replace_from(&mut self, first: Index, entries: &[Entry]) {
        self.truncate_from(first);
        self.extend(entries);
    }
}

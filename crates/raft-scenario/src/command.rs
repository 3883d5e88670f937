//! What a scenario or a person can do to the cluster, and when.

use crate::{AnnotationTarget, Expected, Fault, Link, Ppm, Procedure, RegionName, Setting, Steering};
use raft_core::{Change, Duration, Index, NodeId};
use raft_trace::{ClientId, Endpoint, Handling, MessageId, Operation, Plan, Text, WorldTime};
use std::sync::Arc;

/// Stands for a message of any kind.
pub(crate) const ANY_MESSAGE: &str = "message";

/// A command and its time.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Timed {
    /// When it is carried out, or the earliest time.
    pub at: WorldTime,
    /// `@1000ms..1075ms crash S1`: the command is carried out up to this much later. The seed decides when.
    pub spread: Duration,
    /// The command.
    pub command: Command,
}

impl Timed {
    /// A command at exactly this time.
    #[must_use]
    pub fn new(at: WorldTime, command: Command) -> Timed {
        Timed {
            at,
            spread: Duration(0),
            command,
        }
    }

    /// The latest time at which it is carried out.
    #[must_use]
    pub fn latest(&self) -> WorldTime {
        self.at + self.spread
    }

    /// Adds the command to a script that is sorted by time, after the others of its time. Returns its position.
    pub fn add_to(self, script: &mut Vec<Timed>) -> usize {
        let place = script.partition_point(|timed| timed.at <= self.at);
        script.insert(place, self);
        place
    }
}

/// What a scenario or a person can do to the cluster. Where a command names a server, it can also name the [`LEADER`](crate::LEADER).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Command {
    /// `crash S1 S2`, `power-off S1`: something happens to each of these servers.
    Fault(Fault, Vec<NodeId>),
    /// `stall S1 300ms`: the current batch of writes of this disk takes longer by this time, or the next batch if the
    /// disk is idle.
    Stall(NodeId, Duration),
    /// `clock-jump S1 +500ms`, `clock-jump S1 -500ms`: the server's clock jumps by this many µs.
    ClockJump(NodeId, i64),
    /// `timeout S1`: the server's election timer fires now.
    Timeout(NodeId),
    /// `transfer S1->S2`: the first server transfers leadership to the second.
    Transfer(NodeId, NodeId),
    /// `add S6`, `learner S6`, `remove S2`, `voters S1 S2 S6`: the members of the cluster change.
    Change {
        /// The change.
        change: Change,
        /// The server that receives the command. `None`: the leader.
        via: Option<NodeId>,
    },
    /// `join S6`, `retire S2`, `failover`: begins a procedure, which waits for the cluster.
    Procedure(Procedure),
    /// `cancel join S6`: abandons a procedure. What it has done so far stays.
    Cancel(Procedure),
    /// `recover S1 S2`: these servers restart as the only voters of a new cluster.
    Recover(Vec<NodeId>),
    /// `snapshot S1`: the server replaces all applied entries of its log by a snapshot.
    Snapshot(NodeId),
    /// `partition S1 S2 C1 | S3 S4 S5`: messages only reach receivers in the sender's group. An endpoint that is in no
    /// group can reach everyone.
    Partition(Vec<Vec<Endpoint>>),
    /// `isolate S1 S2`: separates these servers from the other servers. An earlier partition stays.
    Isolate(Vec<NodeId>),
    /// `heal`: ends the partition and all cuts.
    Heal,
    /// `cut S1->S2`: messages in this direction are lost.
    Cut(Link),
    /// `mend S1->S2`: messages in this direction arrive again.
    Mend(Link),
    /// `drop AppendEntries S1->S2`, `hold message S1->S2`: what will be done to the next message of this kind on this
    /// link.
    Plan(Plan),
    /// `hold all AppendEntries S1->S2`, `drop all S1->S2`: what is done to all such messages, on their way or not yet sent. `deliver all`
    /// ends that, and releases those that are held.
    PlanAll(Plan),
    /// `drop m17`: what is done to this message, if it is on its way.
    Handle(Handling, MessageId),
    /// `servers 6`: starts spare servers until there are this many. After `in tokyo`, they get the latencies of that region.
    Servers(u32, Option<RegionName>),
    /// `clients 2`: adds clients until there are this many, in the same way.
    Clients(u32, Option<RegionName>),
    /// `C1 put x=1 via S3`: a client begins an operation, or queues it if it is busy.
    Client {
        /// The client.
        client: ClientId,
        /// The operation.
        operation: Operation,
        /// The server that the client asks first. `None`: the server that it believes to be the leader.
        via: Option<NodeId>,
        /// How long the client tries. `None`: as long as [`Settings::client_timeout`](crate::Settings::client_timeout).
        within: Option<Duration>,
        /// `as "Ann takes the lock"`: what pictures and sentences call the operation. It has no effect on the run.
        words: Option<Text>,
    },
    /// `C1 retry via S2`: a client sends its latest open operation again, to this server or else to the leader.
    Retry(ClientId, Option<NodeId>),
    /// `steer among S1 S2`, `steer off`: holds the election timers and chooses which messages arrive, or ends that.
    Steer(Option<Arc<Steering>>),
    /// `load C1 put every 50ms`: a client begins operations continuously. Replaces an earlier load of this client.
    Load {
        /// The client.
        client: ClientId,
        /// The load.
        load: Load,
    },
    /// `load C1 stop`: ends the load.
    LoadStop(ClientId),
    /// `set loss 10%`: changes a setting from now on.
    Set(Setting),
    /// `say "…"`: shows a comment of the author, at most 280 characters without control characters. An empty text ends the comment.
    /// `say "…" while leader S1`: the comment is true only while this holds.
    /// `say "…" about S2 S4`: the picture highlights these.
    Say(Text, Option<Expected>, Vec<CaptionSubject>),
    /// `note S1 "…"`: shows at most 60 characters beside this target. An empty text ends its note.
    Annotate(AnnotationTarget, Text),
    /// `end`: ends the scenario.
    End,
}

/// Something that a caption is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum CaptionSubject {
    /// `S2`, `C1` or `leader`.
    Endpoint(Endpoint),
    /// `S1->S3`.
    Link(Link),
    /// `S2:4` in one log, or `entry 4` in all.
    Entry(Option<NodeId>, Index),
}

/// A continuous series of operations by one client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Load {
    /// The kind of operations.
    pub kind: LoadKind,
    /// When the operations begin.
    pub pace: Pace,
    /// The keys that the operations use.
    pub keys: Keys,
    /// `acknowledged-by leader`: whether a write counts as done as soon as the leader alone has it.
    pub acknowledged_by_leader: bool,
    /// The server that the client asks first for each operation. `None`: the server that it believes to be the leader.
    pub via: Option<NodeId>,
    /// How long the client tries each operation. `None`: as long as [`Settings::client_timeout`](crate::Settings::client_timeout).
    pub within: Option<Duration>,
}

impl Load {
    /// The simplest load: `put every 50ms`.
    #[must_use]
    pub fn every(kind: LoadKind, time: Duration) -> Load {
        Load {
            kind,
            pace: Pace::Every { time, queue: 1 },
            keys: Keys::InTurn,
            acknowledged_by_leader: false,
            via: None,
            within: None,
        }
    }
}

/// When the operations of a load begin.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Pace {
    /// `every 50ms`, `every 50ms queue 100`: at fixed intervals, regardless of how long operations take.
    Every {
        /// The interval, at least 1 ms.
        time: Duration,
        /// How many operations may wait while one is running, 1 to 1,000. Further operations are left out.
        queue: u32,
    },
    /// `after 10ms`: this long after the previous operation ended, and at least 1 ms after it began.
    After(Duration),
}

/// The keys that a load uses.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Keys {
    /// `x`, `y` and `z` in turn.
    InTurn,
    /// `on x`: this key.
    One(Text),
    /// `of 10 keys`: a random one of k1…k10 for each operation. 1 to 1,000 keys.
    Of(u32),
}

/// The kind of operations in a load.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LoadKind {
    /// Puts, each with a value that was never used before.
    Put,
    /// Gets.
    Get,
    /// Deletes.
    Del,
    /// A mix of gets and puts. The number is the share of gets.
    Mixed(Ppm),
}

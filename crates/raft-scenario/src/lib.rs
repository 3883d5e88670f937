//! The scenario language. A scenario is a short text that describes a cluster, what is done to it and when, and what is
//! expected of it.
//!
//! The language is described in `docs/SCENARIO.md`. [`Scenario::parse`] reads it and reports errors with their
//! position. `Display` writes it in a canonical form, which parses to the same scenario.

#![forbid(unsafe_code)]

mod begin;
mod command;
mod cursor;
mod decode;
mod error;
mod expect;
mod experiment;
mod fault;
mod format;
mod header;
mod kind;
mod leader;
pub mod limits;
mod link;
#[cfg(test)]
mod manual;
mod nearest;
mod parse;
mod plain;
mod print;
mod program;
mod protocol;
mod quantity;
mod region;
mod scope;
mod setting;
mod value;
mod values;
#[cfg(test)]
mod vocabulary;

// The files in `tests/` run in the program of the unit tests.
#[cfg(test)]
extern crate self as raft_scenario;
#[cfg(test)]
#[path = "../tests/all.rs"]
mod tests;

pub use begin::Begin;
pub use decode::decode;
pub use error::ParseError;
pub use experiment::{Experiment, Measure, Varied};
pub use fault::Fault;
pub use leader::LEADER;
pub use link::Permalink;
pub use nearest::nearest;
pub use program::{
    Changes, ConsoleLine, Engine, MakeEngine, Moment, NoChanges, OwnFields, Program, Save, Saved,
};
pub use region::{Region, RegionName, links_between};
pub use scope::{PerLink, PerServer, Scope, link_position};
pub use setting::{Setting, Settings};
pub use value::{Field, Value};

use raft_core::{Change, Duration, NodeId, Role, Span, Term};
use raft_trace::{
    ClientId, Endpoint, Handling, MessageId, Operation, Plan, Property, Protocol, Text, WorldTime,
};

/// A cluster, what is done to it, and what is expected of it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Scenario {
    /// The title, without control characters, `;` and `#`. May be empty.
    pub title: String,
    /// The protocol that the servers run.
    pub protocol: Protocol,
    /// The program that the servers run instead of the built-in Raft. The protocol is then Raft.
    pub program: Option<Program>,
    /// The number of servers, S1…Sn: 1 to 101.
    pub servers: u32,
    /// The first `voters` servers are the initial voters. The others are spare until they are added. `None`: all
    /// servers are voters.
    pub voters: Option<u32>,
    /// The number of clients at the start, C1…Cn: 0 to 9. The command `clients` adds more.
    pub clients: u32,
    /// The seed of all random choices.
    pub seed: u64,
    /// The regions. No server or client is in two of them.
    pub regions: Vec<Region>,
    /// What is on the disks at the start of the run. The disks of all other servers are empty.
    pub begins: Vec<Begin>,
    /// What to vary and measure in many runs. Has no effect on a single run.
    pub experiment: Option<Experiment>,
    /// Initial settings in the order written. If several apply to the same link or server, the last one counts.
    pub settings: Vec<Setting>,
    /// The commands, sorted by time. Commands at the same time stay in the order written.
    pub script: Vec<Timed>,
    /// The expectations.
    pub expects: Vec<Expect>,
}

/// Five servers and one client, without any command.
impl Default for Scenario {
    fn default() -> Self {
        Scenario {
            title: String::new(),
            protocol: Protocol::Raft,
            program: None,
            servers: 5,
            voters: None,
            clients: 1,
            seed: 1,
            regions: Vec::new(),
            begins: Vec::new(),
            experiment: None,
            settings: Vec::new(),
            script: Vec::new(),
            expects: Vec::new(),
        }
    }
}

impl Scenario {
    /// The number of clients after all commands up to this time.
    #[must_use]
    pub fn clients_at(&self, at: WorldTime) -> u32 {
        let counts = self.script.iter().filter_map(|timed| match timed.command {
            Command::Clients(count) if timed.at <= at => Some(count),
            _ => None,
        });
        counts.fold(self.clients, u32::max)
    }

    /// The end of the run: the time of the `end` command, or else 5 s after the last command or expectation.
    #[must_use]
    pub fn ends_at(&self) -> WorldTime {
        if let Some(end) = self.script.last()
            && matches!(end.command, Command::End)
        {
            return end.at;
        }
        let commanded = self.script.iter().map(Timed::latest).max();
        let expected = self.expects.iter().filter_map(|expect| expect.at).max();
        commanded.max(expected).unwrap_or_default() + Duration::secs(5)
    }
}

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

/// What a scenario or a person can do to the cluster. Where a command names a server, it can also name the [`LEADER`].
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
    /// `recover S1 S2`: these servers restart as the only voters of a new cluster.
    Recover(Vec<NodeId>),
    /// `snapshot S1`: the server replaces all applied entries of its log by a snapshot.
    Snapshot(NodeId),
    /// `partition S1 S2 C1 | S3 S4 S5`: messages only reach receivers in the sender's group. An endpoint that is in no
    /// group can reach everyone.
    Partition(Vec<Vec<Endpoint>>),
    /// `heal`: ends the partition and all cuts.
    Heal,
    /// `cut S1->S2`: messages in this direction are lost.
    Cut(Link),
    /// `mend S1->S2`: messages in this direction arrive again.
    Mend(Link),
    /// `drop AppendEntries S1->S2`, `hold message S1->S2`: what will be done to the next message of this kind on this
    /// link.
    Plan(Plan),
    /// `drop m17`: what is done to this message, if it is on its way.
    Handle(Handling, MessageId),
    /// `clients 2`: adds clients until there are this many.
    Clients(u32),
    /// `C1 put x=1 via S3`: a client begins an operation, or queues it if it is busy.
    Client {
        /// The client.
        client: ClientId,
        /// The operation.
        operation: Operation,
        /// The server that the client asks first. `None`: the server that it believes to be the leader.
        via: Option<NodeId>,
        /// How long the client tries. `None`: as long as [`Settings::client_timeout`].
        within: Option<Duration>,
    },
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
    Say(Text, Option<Expected>),
    /// `end`: ends the scenario.
    End,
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
    /// How long the client tries each operation. `None`: as long as [`Settings::client_timeout`].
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

/// One direction between two different endpoints. At least one of them is a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Link {
    /// Messages from this endpoint …
    pub from: Endpoint,
    /// … to this one.
    pub to: Endpoint,
}

/// A share in millionths: 0 to 1,000,000.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ppm(pub u32);

impl Ppm {
    /// 100 %.
    pub const ALL: Ppm = Ppm(1_000_000);
}

/// How long a message travels or a disk works: `1ms..3ms`, or `1ms..3ms sometimes 2s..5s 0.1%`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Delay {
    /// How long it usually takes.
    pub usual: Span,
    /// How long it sometimes takes, and in which share of the cases.
    pub rare: Option<(Span, Ppm)>,
}

impl From<Span> for Delay {
    fn from(usual: Span) -> Delay {
        Delay { usual, rare: None }
    }
}

/// A bandwidth in bytes per second: 100 to 1,000,000,000.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Rate(pub u32);

/// The server that a client asks first for a new operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Contact {
    /// The server that the client believes to be the leader: the one that it asked last or was referred to.
    Leader,
    /// A random server for each operation.
    Random,
}

/// How a disk behaves.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum DiskMode {
    /// `honest`: writes that it reports as synced are durable.
    #[default]
    Honest,
    /// `lies`: it reports writes as synced that a loss of power would still erase.
    Lies,
    /// `full`: it has no room for new writes. It still syncs earlier ones.
    Full,
}

/// What a server does while its disk writes and syncs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Storage {
    /// `parallel`: everything that does not depend on the write. A leader sends entries while it writes them (thesis
    /// 10.2.1).
    #[default]
    Parallel,
    /// `write-first`: a leader sends entries only when its own disk has them. Heartbeats and everything else go on.
    WriteFirst,
    /// `blocking`: nothing. Timers, heartbeats and received messages wait.
    Blocking,
}

/// An expectation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Expect {
    /// What is expected.
    pub what: Expected,
    /// The time at which it is checked, after all events of that time. `None`: at the end of the run.
    pub at: Option<WorldTime>,
}

/// What can be expected.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Expected {
    /// `violation ElectionSafety`: this property was violated by then.
    Violation(Property),
    /// `no-violation`: no property was violated by then.
    NoViolation,
    /// `linearizable`, `not-linearizable`: whether the observations of all clients are linearizable, in all read modes.
    Linearizable(bool),
    /// `leader S3`: of the running servers that consider themselves leader, S3 has the highest term.
    Leader(NodeId),
    /// `no-leader`: no running server considers itself leader.
    NoLeader,
    /// `C1 ok`: the outcome of the last operation of this client that ended.
    Client(ClientId, Ending),
    /// `term 3`, `term 3 on S1 S2`: a fact that is true for each of these servers. Without `on`, it must be true for
    /// every server that is up.
    Servers {
        /// The fact.
        fact: Fact,
        /// The servers. Empty: every server that is up.
        on: Vec<NodeId>,
    },
}

/// The expected outcome of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Ending {
    /// `ok`: it succeeded.
    Ok,
    /// `failed`: it had no effect.
    Failed,
    /// `unknown`: it may have taken effect.
    Unknown,
    /// `read 1`: a get returned this value.
    Read(Text),
    /// `read-nothing`: a get returned no value.
    ReadNothing,
}

/// A fact about one server. A server that is down has the term, vote and log that its disk holds.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Fact {
    /// `role leader`
    Role(Role),
    /// `term 3`: its current term.
    Term(Term),
    /// `voted-for S1`, `voted-for nobody`: its vote in its current term.
    VotedFor(Option<NodeId>),
    /// `log 1 1 2`, `log empty`: the terms of its log entries, from the first.
    Log(Vec<Term>),
    /// `committed 4`: its commit index.
    Committed(u64),
    /// `state x=2`: its state machine has this value at this key.
    State(Text, Text),
    /// `no-state x`: its state machine has no value at this key.
    NoState(Text),
    /// `blocked`: it voted for a transaction and has timed out waiting for the decision.
    Blocked,
    /// `not-blocked`: no transaction blocks it.
    NotBlocked,
}

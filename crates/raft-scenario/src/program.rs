//! A Raft that a user has written, and the seam to what runs it. Neither the language nor the simulation knows how such a program runs:
//! whoever reads the scenario brings an engine.

use raft_core::{
    Append, Durable, HardState, Index, Input, Message, NodeId, ReadId, Role, Snapshot, Term, Timer,
};
use raft_trace::{Letter, Seq, WorldTime};
use std::collections::BTreeMap;
use std::fmt::{self, Debug, Formatter};
use std::hash::{Hash, Hasher};
use std::panic::RefUnwindSafe;
use std::rc::Rc;
use std::sync::Arc;

/// Makes an engine that runs this program for the servers of one world.
pub type MakeEngine = fn(&Program) -> Rc<dyn Engine>;

/// Like [`MakeEngine`], but the engines may share something, such as a process.
type Maker = dyn Fn(&Program) -> Rc<dyn Engine> + Send + Sync + RefUnwindSafe;

/// `protocol own`: a program that the servers run instead of the built-in Raft.
#[derive(Clone)]
pub struct Program {
    /// Its text, which ends in a newline.
    pub text: Arc<str>,
    /// `protocol own auto-save`: whether the world saves the state of a server after each call, as if the program had asked for it.
    pub auto_save: bool,
    /// What runs it. The text of a scenario has no say in that.
    pub engine: Arc<Maker>,
}

impl Program {
    /// A program with this text, however its lines end.
    #[must_use]
    pub fn new(text: &str, auto_save: bool, engine: MakeEngine) -> Program {
        let lines: Vec<&str> = text.trim_end().lines().collect();
        Program {
            text: (lines.join("\n") + "\n").into(),
            auto_save,
            engine: Arc::new(engine),
        }
    }

    fn identity(&self) -> (&str, bool) {
        (&self.text, self.auto_save)
    }
}

impl Debug for Program {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        self.identity().fmt(f)
    }
}

impl PartialEq for Program {
    fn eq(&self, other: &Program) -> bool {
        self.identity() == other.identity()
    }
}

impl Eq for Program {}

impl Hash for Program {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.identity().hash(state);
    }
}

/// Runs a program for the servers of a world. It keeps a state for each server, and for each copy of a server.
///
/// An answer depends only on the program and on the calls before, so that a run repeats. The engine alone knows which functions a program
/// has, and what they get.
pub trait Engine: Debug {
    /// Begins the state of a server that starts from this disk, in a world with so many servers. Returns the number of the state as well.
    /// `own_fields` are all that the server has ever saved.
    fn start(
        &self,
        now: Moment,
        server: NodeId,
        servers: u32,
        peers: &[NodeId],
        disk: &Durable,
        own_fields: &OwnFields,
    ) -> (u32, Result<Changes, NoChanges>);

    /// Gives an input to a server for which these are the voters: a timer fired, a message arrived, or somebody wants something. A message
    /// comes with its letter.
    fn step(
        &self,
        now: Moment,
        server: NodeId,
        state: u32,
        voters: &[NodeId],
        input: &Input,
        letter: Option<&Letter>,
    ) -> Result<Changes, NoChanges>;

    /// Copies a state, and returns the number of the copy.
    fn copy(&self, state: u32) -> u32;

    /// The world needs this state no longer.
    fn forget(&self, state: u32);

    /// What the program has printed so far, and its errors.
    fn console(&self) -> Vec<ConsoleLine>;
}

/// Why a call has changed nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoChanges {
    /// Programs have no function for this input. The server refuses it, if it is a request.
    Ignored,
    /// The program has made an error. The server's process ends, as after a crash.
    Error,
    /// The engine runs the program no longer, for a reason outside the run, such as a deadline. The sentence says why. The world stops, and no
    /// event tells of it.
    Refused(Arc<str>),
}

/// When and why a program is called.
#[derive(Clone, Copy, Debug, Default)]
pub struct Moment {
    /// When.
    pub at: WorldTime,
    /// The event that led to the call.
    pub cause: Seq,
}

/// A line that the program has printed, or an error in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsoleLine {
    /// When.
    pub at: WorldTime,
    /// The event that led to the call.
    pub cause: Seq,
    /// The server whose function ran.
    pub server: NodeId,
    /// The name of that function, such as `AppendEntriesReply`.
    pub function: String,
    /// What it printed, or what is wrong.
    pub text: String,
    /// Whether it is an error. It has ended the server's process.
    pub is_error: bool,
    /// The line of the program with the error, if it is known.
    pub line: Option<u32>,
    /// If the line is known: what is wrong there, without the function and the line.
    pub reason: Option<String>,
}

/// What a program has done in one call: the state of the server after it, and what it wants from the world.
#[derive(Clone, Debug)]
pub struct Changes {
    /// The role of the server.
    pub role: Role,
    /// `currentTerm`.
    pub term: Term,
    /// `votedFor`.
    pub voted_for: Option<NodeId>,
    /// The leader of this term, if the server follows one.
    pub leader: Option<NodeId>,
    /// The servers whose votes a candidate has.
    pub votes: Vec<NodeId>,
    /// `commitIndex`.
    pub commit_index: Index,
    /// `nextIndex` and `matchIndex` of each follower, on a leader.
    pub progress: Vec<(NodeId, Index, Index)>,
    /// The new end of the log in memory, if it changed.
    pub log: Option<Append>,
    /// What to write, if the program saves.
    pub save: Option<Save>,
    /// The end of the log that changed in memory after the program had saved.
    pub unsaved: Option<Append>,
    /// Messages to send when everything saved so far is on disk.
    pub messages: Vec<Message>,
    /// The program's own fields of each message. They come back in its [`Letter`]. The list may end early.
    pub own_fields: Vec<Option<Arc<str>>>,
    /// The timer to start. A server waits for one thing at a time.
    pub timer: Option<Timer>,
    /// The reads that can be answered once everything is applied that this server knows to be committed.
    pub answers: Vec<ReadId>,
    /// Whether the server takes the command, the read or the change of members.
    pub accepted: bool,
}

/// What a program saves: its state, as far as it differs from what is on disk.
#[derive(Clone, Debug)]
pub struct Save {
    /// The term and the vote.
    pub hard_state: HardState,
    /// A new snapshot. The world adds the configuration.
    pub snapshot: Option<Snapshot>,
    /// The new end of the log.
    pub append: Option<Append>,
    /// The new entries and the new snapshot that have fields of the program's own.
    pub own_fields: Vec<(Saved, Arc<str>)>,
}

/// Something on a disk to which a program can add fields.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Saved {
    /// The entry with this index and term.
    Entry(Index, Term),
    /// The snapshot with this last index.
    Snapshot(Index),
}

/// The fields that a program has added to what it saved. Only its engine reads them, and only for what the disk still has. So the world need not
/// remove any when a write is lost.
pub type OwnFields = BTreeMap<Saved, Arc<str>>;

//! One step of one server, with more than its events tell: what it got, what it did, and which request a reply answers.

use crate::{Seq, WorldTime};
use raft_core::{Configuration, Durable, Index, Input, Log, Message, NodeId, Output, Role, Term};
use std::sync::Arc;

/// A message between two servers, with what travels beside it and is no part of the trace.
#[derive(Clone, Debug)]
pub struct Letter {
    /// The message.
    pub message: Message,
    /// The event that sent it.
    pub sent: Seq,
    /// The fields that a program has added to the message. Only its engine reads them.
    pub own_fields: Option<Arc<str>>,
    /// For a reply: the request that it answers.
    pub request: Option<Arc<Letter>>,
}

/// A server has handled one input, or has started.
#[derive(Clone, Debug)]
pub struct Step {
    /// The server.
    pub server: NodeId,
    /// When.
    pub at: WorldTime,
    /// The event that led to the step.
    pub cause: Seq,
    /// What the server got.
    pub got: Got,
    /// What it asked its host to do.
    pub outputs: Vec<Output>,
    /// Its state afterwards.
    pub after: Memory,
    /// Whether it refuses candidates while it hears from a leader (thesis 4.2.3).
    pub is_sticky: bool,
    /// Whether it runs a program. All that a program does waits until its disk has what it saved.
    pub is_program: bool,
}

/// What a step begins with.
#[derive(Clone, Debug)]
pub enum Got {
    /// The server starts from this disk.
    Start(Durable),
    /// A message of another server.
    Letter(Arc<Letter>),
    /// Any other input.
    Input(Input),
}

/// The state of a running server, as far as the step rules speak of it.
#[derive(Clone, Debug)]
pub struct Memory {
    /// Its role.
    pub role: Role,
    /// `currentTerm`.
    pub term: Term,
    /// `votedFor`.
    pub voted_for: Option<NodeId>,
    /// Its log.
    pub log: Log,
    /// `commitIndex`.
    pub commit_index: Index,
    /// The members that it counts with.
    pub configuration: Arc<Configuration>,
    /// `matchIndex` of each follower, on a leader.
    pub matched: Vec<(NodeId, Index)>,
}

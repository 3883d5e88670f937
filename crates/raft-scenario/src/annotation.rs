//! The command `note`: the author's words inside a picture. It makes no event, so it leaves the fingerprint as it is.

use crate::{Command, Link};
use raft_core::{Index, NodeId};
use raft_trace::{Endpoint, WorldTime};

/// What a note points at.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum AnnotationTarget {
    /// No target: the time of the note.
    Instant,
    /// `S2` or `C1`.
    Endpoint(Endpoint),
    /// `S2->S4`.
    Link(Link),
    /// `S1:4..5` in one log, or `entry 4..5` in all. Both ends are included.
    Entries(Option<NodeId>, Index, Index),
}

/// The notes that show after some commands: their targets, and since when.
#[derive(Debug, Default)]
pub struct ShownAnnotations(pub Vec<(AnnotationTarget, WorldTime)>);

impl ShownAnnotations {
    /// Takes the next command. A note stays until a later `say`, a `say ""`, or another note on its target.
    pub fn apply(&mut self, at: WorldTime, command: &Command) {
        match command {
            Command::Say(text, ..) => self.0.retain(|(_, since)| *since == at && !text.is_empty()),
            Command::Annotate(target, text) => {
                self.0.retain(|(other, _)| other != target);
                if !text.is_empty() {
                    self.0.push((*target, at));
                }
            }
            _ => {}
        }
    }
}

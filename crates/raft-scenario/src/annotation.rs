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

/// The notes that show after some commands.
#[derive(Clone, Debug, Default)]
pub struct ShownAnnotations {
    /// Their targets, and since when.
    pub notes: Vec<(AnnotationTarget, WorldTime)>,
    said_at: Option<WorldTime>,
}

impl ShownAnnotations {
    /// Takes the next command. A note stays until a later `say`, a `say ""`, or another note on its target.
    pub fn apply(&mut self, at: WorldTime, command: &Command) {
        match command {
            Command::Say(text, ..) => {
                // As a step, a `say` comes 1 µs after the notes above it. They belong to it, unless they follow another `say`.
                let previous = self.said_at.replace(at);
                let belongs =
                    |since: WorldTime| since == at || since.0 + 1 == at.0 && previous != Some(since);
                self.notes
                    .retain(|(_, since)| belongs(*since) && !text.is_empty());
            }
            Command::Annotate(target, text) => {
                self.notes.retain(|(other, _)| other != target);
                if !text.is_empty() {
                    self.notes.push((*target, at));
                }
            }
            _ => {}
        }
    }
}

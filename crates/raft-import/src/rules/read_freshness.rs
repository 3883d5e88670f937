//! Checks Read Freshness: a read sees everything that clients knew when it began (§8).

use crate::lines::error::LineError;
use crate::lines::json::shown;
use crate::verdict::finding::{Check, TraceFinding};
use raft_core::NodeId;
use raft_trace::{Property, Seq};
use std::collections::BTreeMap;

/// An index, and the event that reached it.
type Reached = Option<(u64, Seq)>;

/// Follows the reads of one cluster.
#[derive(Debug, Default)]
pub(crate) struct Reads {
    /// The highest index that a client has been told of.
    told: Reached,
    /// Whether the servers say which writes they acknowledge. Otherwise each committed command counts.
    has_acks: bool,
    /// The reads without an answer, each with what it must see.
    open: BTreeMap<(NodeId, String), Reached>,
    pub(crate) has_answers: bool,
    pub(crate) stale: Option<TraceFinding>,
}

impl Reads {
    pub(crate) fn new(has_acks: bool) -> Reads {
        Reads {
            has_acks,
            ..Reads::default()
        }
    }

    /// Whether a commit counts as an acknowledgement.
    pub(crate) fn counts_commits(&self) -> bool {
        !self.has_acks
    }

    pub(crate) fn acknowledge(&mut self, index: u64, seq: Seq) {
        if self.told.is_none_or(|(told, _)| told < index) {
            self.told = Some((index, seq));
        }
    }

    pub(crate) fn begin(&mut self, server: NodeId, read: &str) {
        self.open.insert((server, read.into()), self.told);
    }

    pub(crate) fn answer(
        &mut self,
        server: NodeId,
        read: &str,
        applied: u64,
        seq: Seq,
    ) -> Result<(), LineError> {
        let begun = self.open.remove(&(server, read.into()));
        let needed = begun.ok_or_else(|| LineError::ReadNotBegun(shown(read)))?;
        self.has_answers = true;
        self.acknowledge(applied, seq);
        if let Some((index, told)) = needed.filter(|(index, _)| applied < *index && self.stale.is_none()) {
            let known = match self.has_acks {
                true => format!("A client knew of entry {index} before the read began."),
                false => format!(
                    "Entry {index} was committed before the read began. If no client knew that yet, print `acked`."
                ),
            };
            let why = format!("{server} answered a read from its state at index {applied}. {known}");
            self.stale = Some(TraceFinding {
                contradicts: Some(told),
                index: Some(index),
                ..TraceFinding::new(Check::Property(Property::ReadFreshness), seq, server, why)
            });
        }
        Ok(())
    }
}

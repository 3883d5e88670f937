//! Checks Read Freshness: a read sees every write that clients knew when it began (§8). It need not see a no-op.

use crate::lines::error::LineError;
use crate::lines::json::shown;
use crate::verdict::finding::{Check, TraceFinding};
use crate::words::quoted;
use raft_core::{Command, Entry, NodeId, Payload, SharedVec};
use raft_trace::{Property, Seq};
use std::collections::{BTreeMap, BTreeSet};

/// How programs show a no-op, apart from the empty values of their languages.
const NO_OPS: [&str; 5] = ["", "noop", "no-op", "no_op", "nop"];

/// The index of a write, and the event that made it known.
type Reached = Option<(u64, Seq)>;

/// Follows the reads of one cluster.
#[derive(Debug, Default)]
pub(crate) struct Reads<'a> {
    /// The last write that a client has been told of.
    told: Reached,
    /// Whether the servers say which writes they acknowledge. Otherwise each committed write counts.
    has_acks: bool,
    /// What clients have asked for, if a simulated world knows it. No other entry is a write then.
    client_commands: Option<&'a BTreeSet<String>>,
    /// So many committed entries are known.
    known: u64,
    /// The writes among them, by index.
    writes: BTreeMap<u64, Command>,
    /// The reads without an answer, each with what it must see.
    open: BTreeMap<(NodeId, String), Reached>,
    pub(crate) has_answers: bool,
    pub(crate) stale: Option<TraceFinding>,
}

impl<'a> Reads<'a> {
    pub(crate) fn new(has_acks: bool, client_commands: Option<&'a BTreeSet<String>>) -> Reads<'a> {
        Reads {
            has_acks: has_acks || client_commands.is_some(),
            client_commands,
            ..Reads::default()
        }
    }

    /// A server commits its log up to this index. `None` if the trace does not show the log.
    pub(crate) fn commit(&mut self, index: u64, log: Option<&SharedVec<Entry>>, seq: Seq) {
        while let Some(entry) = log
            .filter(|_| self.known < index)
            .and_then(|log| log.get(self.known))
        {
            self.known += 1;
            if let Payload::Command(command) = &entry.payload
                && self.is_write(command)
            {
                self.writes.insert(self.known, command.clone());
            }
        }
        if !self.has_acks {
            self.reveal(index, seq);
        }
    }

    fn is_write(&self, command: &Command) -> bool {
        let text = String::from_utf8_lossy(command.as_bytes());
        match self.client_commands {
            Some(commands) => commands.contains(&*text),
            None => !NO_OPS.iter().any(|no_op| text.eq_ignore_ascii_case(no_op)),
        }
    }

    /// Clients may know the state at this index, and so the last write in it. In a trace, an entry that no line shows counts as a write.
    fn reveal(&mut self, index: u64, seq: Seq) {
        if index > self.known && self.client_commands.is_none() {
            self.acknowledge(index, seq);
        } else if let Some((&write, _)) = self.writes.range(..=index).next_back() {
            self.acknowledge(write, seq);
        }
    }

    /// A client is told that the write at this index is done.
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
        self.reveal(applied, seq);
        if let Some((index, told)) = needed.filter(|(index, _)| applied < *index && self.stale.is_none()) {
            let missed = self.missed(index);
            let why = format!("{server} answered a read from its state at index {applied}. {missed}");
            self.stale = Some(TraceFinding {
                contradicts: Some(told),
                index: Some(index),
                ..TraceFinding::new(Check::Property(Property::ReadFreshness), seq, server, why)
            });
        }
        Ok(())
    }

    /// The sentence about the write that a read has missed.
    fn missed(&self, index: u64) -> String {
        let text = |write: &Command| quoted(&shown(&String::from_utf8_lossy(write.as_bytes())));
        let write = (self.writes.get(&index)).map_or(String::new(), |write| format!(", {},", text(write)));
        match self.has_acks {
            true => format!("A client knew of entry {index}{write} before the read began."),
            false => format!(
                "Entry {index}{write} was committed before the read began. If no client knew that yet, print `acked`."
            ),
        }
    }
}

//! The state machine, a table of values, and the clients that wait for it.

use super::network::MAX_DATA;
use raft_playground_core::{Command, Entry, Index, Log, Payload, ReadId, Snapshot, Term};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::mpsc::Sender;

/// The maximum number of reads that wait for the leader.
const READS: usize = 10_000;

#[derive(Default)]
pub(crate) struct Machine {
    values: BTreeMap<String, String>,
    /// The length in bytes of a snapshot of the values.
    size: usize,
    applied: Index,
    /// The clients whose commands are in the log, by index and term. They get an answer when the command is applied.
    puts: BTreeMap<Index, (Term, Sender<String>)>,
    /// The clients whose reads wait for an index from the core.
    asked: BTreeMap<ReadId, (String, Sender<String>)>,
    /// The clients whose reads wait until this index is applied.
    gets: BTreeMap<(Index, ReadId), (String, Sender<String>)>,
}

impl Machine {
    /// The last index that is applied.
    pub(crate) fn applied(&self) -> Index {
        self.applied
    }

    /// Records a client whose command was appended at this index. If another client already waited for this index, this server appended
    /// that client's command in an earlier term. That client gets the answer `unknown`.
    pub(crate) fn put(&mut self, index: Index, term: Term, answer: Sender<String>) {
        self.puts.insert(index, (term, answer));
    }

    /// Records a client that reads a key.
    pub(crate) fn get(&mut self, id: ReadId, key: &str, answer: Sender<String>) {
        self.asked.insert(id, (key.to_owned(), answer));
        if self.asked.len() > READS {
            self.asked.pop_first(); // drops the oldest read, because its request or the reply was lost
        }
    }

    /// The read may be answered when this index is applied.
    pub(crate) fn may_get(&mut self, id: ReadId, index: Index) {
        if let Some(read) = self.asked.remove(&id) {
            self.gets.insert((index, id), read);
            self.answer_gets();
        }
    }

    /// The read was refused. Returns the client, which must be told.
    pub(crate) fn cannot_get(&mut self, id: ReadId) -> Option<Sender<String>> {
        self.asked.remove(&id).map(|(_, answer)| answer)
    }

    /// Applies the log up to this index, which is committed.
    pub(crate) fn apply(&mut self, log: &Log, through: Index) {
        while self.applied < through {
            self.applied = self.applied.next();
            let entry = log.get(self.applied).expect("what is committed is in the log");
            let result = self.execute(entry);
            // If the term differs, another command replaced the client's command.
            if let Some((term, answer)) = self.puts.remove(&self.applied)
                && term == entry.term
            {
                let _ = answer.send(result.to_owned()); // the client may be gone, here and below
            }
        }
        self.answer_gets();
    }

    /// All servers must get the same result, so this depends only on the command and the values.
    fn execute(&mut self, entry: &Entry) -> &'static str {
        if let Payload::Command(command) = &entry.payload
            && let Some((key, value)) = text(command).split_once(' ')
        {
            let size = match self.values.get(key) {
                Some(old) => self.size - old.len() + value.len(),
                None => self.size + key.len() + value.len() + " \n".len(),
            };
            // A follower that needs a larger snapshot could never catch up.
            if size > MAX_DATA {
                return "full";
            }
            self.size = size;
            self.values.insert(key.to_owned(), value.to_owned());
        }
        "ok"
    }

    fn answer_gets(&mut self) {
        while let Some(read) = self.gets.first_entry()
            && read.key().0 <= self.applied
        {
            let (key, answer) = read.remove();
            let _ = answer.send(self.peek(&key));
        }
    }

    /// The value that this server has applied.
    pub(crate) fn peek(&self, key: &str) -> String {
        let value = self.values.get(key);
        value.map_or("none".to_owned(), |value| format!("value {value}"))
    }

    /// The whole table, with one line for each value.
    pub(crate) fn save(&self) -> Arc<[u8]> {
        let lines: String = self
            .values
            .iter()
            .map(|(key, value)| format!("{key} {value}\n"))
            .collect();
        lines.into_bytes().into()
    }

    /// Replaces the table with a saved one. Clients whose commands it covers get the answer `unknown`.
    pub(crate) fn restore(&mut self, snapshot: &Snapshot) {
        let lines = String::from_utf8_lossy(&snapshot.data);
        let pairs = lines.lines().filter_map(|line| line.split_once(' '));
        self.values = pairs
            .map(|(key, value)| (key.to_owned(), value.to_owned()))
            .collect();
        self.size = snapshot.data.len();
        self.applied = snapshot.last_index;
        self.puts = self.puts.split_off(&self.applied.next());
        self.answer_gets();
    }
}

/// The command that sets this value. Neither the key nor the value contains spaces.
pub(crate) fn command(key: &str, value: &str) -> Command {
    Command::new(format!("{key} {value}").as_bytes())
}

fn text(command: &Command) -> std::borrow::Cow<'_, str> {
    String::from_utf8_lossy(command.as_bytes())
}

//! What an adapter answers to one event. `docs/LIBRARIES.md` describes it.

use raft_core::{Role, Term};
use serde::Deserialize;
use serde_json::Value;
use serde_json::value::RawValue;
use std::collections::BTreeMap;
use std::num::NonZeroU32;

/// Any field may be missing or `null`.
#[derive(Default, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct Answer {
    pub(super) server: Option<u32>,
    /// In ms. Only an answer to `Start` has it.
    pub(super) election_timeout: Option<u32>,
    /// Whether the library expects connections. Only an answer to `Start` has it.
    pub(super) ordered: Option<bool>,
    /// Whether random scenarios may pause servers. Only an answer to `Start` has it.
    pub(super) pauses: Option<bool>,
    /// Whether the adapter wants the event `Synced`. Only an answer to `Start` has it.
    pub(super) synced: Option<bool>,
    /// After how many ms the library gives up on a reply. Only an answer to `Start` has it.
    pub(super) max_round_trip: Option<NonZeroU32>,
    pub(super) send: Option<Vec<Sending>>,
    pub(super) write: Option<Disk>,
    /// In ms.
    pub(super) wake: Option<u32>,
    pub(super) state: Option<Box<RawValue>>,
    /// The number of a read may come back as a text.
    pub(super) reads: Option<Vec<(Value, u64)>>,
    pub(super) panic: Option<String>,
}

/// Whether two answers are the same for the world. It reads no bodies and no writes, and only the messages to one server have an order.
pub(super) fn are_alike(one: &str, other: &str) -> bool {
    let visible = |line: &str| {
        let mut answer: Value = serde_json::from_str(line).ok()?;
        answer.as_object_mut()?.remove("write");
        if let Some(messages) = answer.get_mut("send").and_then(Value::as_array_mut) {
            messages.sort_by_key(|message| message["to"].as_u64());
            messages
                .iter_mut()
                .for_each(|message| message["body"] = Value::Null);
        }
        Some(answer)
    };
    one == other || visible(one) == visible(other)
}

/// What a server has written, by key.
pub(super) type Disk = BTreeMap<String, Box<RawValue>>;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Sending {
    pub(super) to: u32,
    pub(super) label: String,
    pub(super) body: Box<RawValue>,
}

/// What the world needs of a state. The judge of traces reads all of it.
#[derive(Debug, Deserialize)]
#[serde(expecting = "an object with term, role, commit and log")]
pub(super) struct LibraryState {
    term: u64,
    role: String,
    pub(super) commit: u64,
    pub(super) base: Option<(u64, u64)>,
    pub(super) from: Option<u64>,
    log: Option<Box<RawValue>>,
}

impl LibraryState {
    pub(super) fn standing(&self) -> (Role, Term) {
        let role = match self.role.to_ascii_lowercase() {
            role if role.ends_with("leader") => Role::Leader,
            role if role.ends_with("candidate") && !role.contains("pre") => Role::Candidate,
            _ => Role::Follower,
        };
        (role, Term(self.term))
    }

    /// The index of the first entry that it shows, and the command of each entry. `None` without a log.
    pub(super) fn commands(&self) -> Option<(u64, Vec<Value>)> {
        let entries: Vec<(u64, Value)> = serde_json::from_str(self.log.as_ref()?.get()).ok()?;
        let first = self
            .from
            .unwrap_or(self.base.map_or(0, |(index, _)| index).saturating_add(1));
        Some((first, entries.into_iter().map(|(_, command)| command).collect()))
    }
}

//! The fourth line of the analysis: what each server would return from its own store, without asking the others.

use super::{AnalysedWrite, Prospects, WriteJudge, WritesLine};
use crate::view::View;
use raft_core::{Index, NodeId, Payload, Protects, Rule};
use raft_outlook::FateReason;
use raft_scenario::Storage;
use raft_trace::server_set::{ServerSet, only};
use raft_trace::{Fate, OpId, ServerState, StoredValue, WordedOperation};
use serde::Serialize;
use std::borrow::Cow;

/// What a local read returns at each running server, even one that was removed. Of all keys, the line is about the worst one that was written last.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ReadsLine {
    /// Whether the servers agree, or only lag behind a leader that can commit and that they hear.
    pub is_well: bool,
    /// The verdict.
    pub state: ReadsStatus,
    /// The key. `null` if nothing was written.
    pub key: Option<String>,
    /// The write that `Pending`, `Differ` or `Stale` is about. `null` if the run began with its entry.
    pub write: Option<WordedOperation>,
    /// Whether that write was acknowledged.
    pub is_acknowledged: bool,
    /// Whether a server has committed that write, although the running ones may not know it.
    pub is_committed: bool,
    /// Whether a running server is left out, because it is no member and has nothing in its log.
    pub has_spare_server: bool,
    /// Whether ReadIndex reads are never stale: the run has Raft's guarantees, all rules for reads are on, and no write was acknowledged
    /// that is not committed.
    pub is_read_index_safe: bool,
    /// The answers, oldest value first.
    pub answers: Vec<ReadAnswer>,
}

/// How the servers' answers compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum ReadsStatus {
    /// There is no key to read.
    NothingWritten,
    /// No server with data is running.
    NobodyRuns,
    /// The servers agree on every key, and no answer is stale.
    Same,
    /// No read is stale, but a log has a write that no running server has applied yet.
    Pending,
    /// Only some servers have applied the write, but no answer is stale.
    Differ,
    /// An answer misses the write, which was acknowledged.
    Stale,
}

/// What some servers return.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ReadAnswer {
    /// The servers.
    pub servers: Vec<NodeId>,
    /// `null` if the key has no value there.
    pub value: Option<String>,
    /// The client's write that left this value.
    pub write: Option<WordedOperation>,
    /// Whether a client can tell that the value is older than an acknowledged write.
    pub is_stale: bool,
}

impl ReadsLine {
    /// `leader` is the one that can commit.
    pub(super) fn of(
        judge: &WriteJudge<'_>,
        prospects: &Prospects<'_>,
        leader: Option<&ServerState>,
        writes: &WritesLine,
    ) -> ReadsLine {
        let WriteJudge {
            view, lost, outlook, ..
        } = judge;
        let answering =
            prospects.running(&|server| !is_spare(server, prospects) && !is_blocked(server, prospects));
        let servers: Vec<_> = prospects.members(answering).into_iter().map(caught_up).collect();
        let stores = MemberStores::of(view, &servers);
        let (state, key, write) = stores.finding(writes);
        let missed = write.filter(|_| state == ReadsStatus::Stale);
        let answers = key.map_or(Vec::new(), |key| stores.answers(key, missed, prospects));
        let is_well = match state {
            ReadsStatus::NothingWritten | ReadsStatus::Same => true,
            ReadsStatus::NobodyRuns => false,
            ReadsStatus::Pending => leader.is_some(),
            ReadsStatus::Differ | ReadsStatus::Stale => {
                let served = leader.map_or(0, |leader| {
                    prospects.acknowledging(leader) & prospects.audience(leader)
                });
                stores.members & !served == 0 && !write.is_some_and(|write| lost.contains(&write))
            }
        };
        ReadsLine {
            is_well,
            state,
            key: key.map(String::from),
            write: stores.worded(write),
            is_acknowledged: write.is_some_and(|write| view.timeline.is_acknowledged(write, view.seq)),
            is_committed: write
                .is_some_and(|write| judge.fate(write).verdict.reason == FateReason::Committed),
            has_spare_server: prospects.running(&|server| is_spare(server, prospects)) != 0,
            is_read_index_safe: outlook.has_guarantees()
                && !writes.listed.iter().any(is_acknowledged_early)
                && Rule::ALL
                    .iter()
                    .all(|rule| rule.protects() != Protects::ReadFreshness || prospects.enforces(*rule)),
            answers,
        }
    }
}

/// With `acknowledged-by leader`, a client gets its answer before the commit for which ReadIndex waits.
fn is_acknowledged_early(AnalysedWrite { write, .. }: &AnalysedWrite) -> bool {
    write.is_acknowledged && write.verdict.reason != FateReason::Committed
}

fn is_spare(server: &ServerState, prospects: &Prospects<'_>) -> bool {
    !prospects.configuration.is_member(server.id) && server.log.last_index() == Index(0)
}

/// With `storage blocking`, a server answers nothing while it waits for its stalled disk.
fn is_blocked(server: &ServerState, prospects: &Prospects<'_>) -> bool {
    prospects.settings.storage == Storage::Blocking
        && prospects.is_stalled(server)
        && !server.pending.is_empty()
}

/// A server answers a read once it has applied all that it knows to be committed, which takes time with the setting `apply`.
fn caught_up(server: &ServerState) -> Cow<'_, ServerState> {
    let mut server = Cow::Borrowed(server);
    while server.last_applied < server.commit_index
        && let Some(entry) = server.log.get(server.last_applied.next()).cloned()
    {
        let server = server.to_mut();
        server.last_applied = server.last_applied.next();
        if let Payload::Command(command) = &entry.payload {
            server.machine.apply(command);
        }
    }
    server
}

/// The stores of the running members, and of the running servers that were members.
struct MemberStores<'a> {
    view: &'a View<'a>,
    members: ServerSet,
    /// One server for each different store, with all that have the same. Sorted by `lastApplied`.
    distinct: Vec<(&'a ServerState, ServerSet)>,
    /// Whether all servers apply the same entries, and lose none.
    is_sound: bool,
}

impl<'a> MemberStores<'a> {
    fn of(view: &'a View<'a>, servers: &'a [Cow<'a, ServerState>]) -> MemberStores<'a> {
        let is_sound = view.violations_so_far.is_empty() && !view.timeline.may_lose_writes;
        let mut members = 0;
        let mut distinct: Vec<(&ServerState, ServerSet)> = Vec::new();
        for server in servers {
            members |= only(server.id);
            let is_same = |other: &ServerState| {
                other.last_applied == server.last_applied && (is_sound || other.machine == server.machine)
            };
            if let Some((_, same)) = distinct.iter_mut().find(|(other, _)| is_same(other)) {
                *same |= only(server.id);
            } else {
                let place = distinct.partition_point(|(other, _)| other.last_applied <= server.last_applied);
                distinct.insert(place, (server, only(server.id)));
            }
        }
        MemberStores {
            view,
            members,
            distinct,
            is_sound,
        }
    }

    /// The verdict, its key and its write.
    fn finding(&self, writes: &WritesLine) -> (ReadsStatus, Option<&'a str>, Option<OpId>) {
        let latest = self.view.timeline.writes().begun(self.view.seq).next_back();
        let key = latest.map(|op| self.key_of(op));
        let (Some((oldest, _)), Some(&(newest, _))) = (self.distinct.first(), self.distinct.last()) else {
            return (ReadsStatus::NobodyRuns, key, None);
        };
        if let Some(op) = self.missed_write(oldest.last_applied) {
            (ReadsStatus::Stale, Some(self.key_of(op)), Some(op))
        } else if let Some((op, key)) = self.difference(newest) {
            (ReadsStatus::Differ, Some(key), op)
        } else if let Some(op) = pending_write(writes, newest) {
            (ReadsStatus::Pending, Some(self.key_of(op)), Some(op))
        } else if let Some(key) = key.or_else(|| Some(newest.machine.iter().next()?.0)) {
            (ReadsStatus::Same, Some(key), None)
        } else {
            (ReadsStatus::NothingWritten, None, None)
        }
    }

    /// The latest acknowledged write that a store misses. All stores have applied the entries up to `applied`.
    fn missed_write(&self, applied: Index) -> Option<OpId> {
        let timeline = self.view.timeline;
        let mut missed = None;
        for list in [&timeline.writes().committed, &timeline.writes().accepted] {
            for (acknowledged, op) in list.newest_first(self.view.seq) {
                let is_everywhere = self.is_sound && timeline.highest_commit(acknowledged) <= applied;
                if is_everywhere || missed.is_some_and(|later| acknowledged < timeline.op(later).invoked_seq)
                {
                    break; // the same holds for all earlier writes
                }
                let misses =
                    |server: &ServerState| timeline.is_older(server.machine.read(self.key_of(op)).tag, op);
                if self.distinct.iter().any(|(server, _)| misses(server)) {
                    missed = missed.max(Some(op));
                }
            }
        }
        missed
    }

    /// Of the keys whose values differ, the one that was written last, with that write.
    fn difference(&self, newest: &'a ServerState) -> Option<(Option<OpId>, &'a str)> {
        let mut found = None;
        for &(other, _) in self.distinct.iter().filter(|(other, _)| other.id != newest.id) {
            for (one, another) in [(newest, other), (other, newest)] {
                for (key, value) in one.machine.iter() {
                    if another.machine.get(key) != Some(value) {
                        let write = newest.machine.read(key).tag.or(other.machine.read(key).tag);
                        found = found.max(Some((write.filter(|op| op.0 < OpId::BEFORE_RUN), key)));
                    }
                }
            }
        }
        found
    }

    fn answers(&self, key: &str, missed: Option<OpId>, prospects: &Prospects<'_>) -> Vec<ReadAnswer> {
        let mut answers: Vec<ReadAnswer> = Vec::new();
        for &(server, same) in &self.distinct {
            let StoredValue { value, tag } = server.machine.read(key);
            let value = value.as_deref().map(String::from);
            let is_stale = missed.is_some_and(|missed| self.view.timeline.is_older(tag, missed));
            match answers
                .iter_mut()
                .find(|known| known.value == value && known.is_stale == is_stale)
            {
                Some(known) => {
                    known.servers = prospects.ids(known.servers.iter().fold(same, |all, id| all | only(*id)));
                }
                None => answers.push(ReadAnswer {
                    servers: prospects.ids(same),
                    value,
                    write: self.worded(tag),
                    is_stale,
                }),
            }
        }
        answers
    }

    fn key_of(&self, op: OpId) -> &'a str {
        self.view.timeline.op(op).operation.key()
    }

    fn worded(&self, op: Option<OpId>) -> Option<WordedOperation> {
        let operation = self.view.timeline.get_op(op?)?.operation.clone();
        Some(self.view.words.worded(op?, operation))
    }
}

/// The latest write in a log that may still change a value in the most advanced store.
fn pending_write(writes: &WritesLine, newest: &ServerState) -> Option<OpId> {
    let mut pending = None;
    for listed in &writes.listed {
        let operation = &listed.write.operation.operation;
        let is_waiting = listed
            .entries
            .iter()
            .any(|entry| entry.index > newest.last_applied && !entry.servers.is_empty());
        let changes_value =
            operation.written().flatten() != newest.machine.read(operation.key()).value.as_ref();
        if is_waiting && changes_value && listed.write.verdict.fate != Some(Fate::WillBeLost) {
            pending = pending.max(Some(listed.op));
        }
    }
    pending
}

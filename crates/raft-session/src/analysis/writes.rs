//! The third line of the analysis: what becomes of the clients' writes. `raft-outlook/src/live/` decides each fate.
//!
//! A long run has too many writes to judge each time. But most were committed or refused, so those are only counted.

use super::Prospects;
use crate::view::View;
use crate::view::facts::has_entry;
use raft_core::{Index, NodeId, Term};
use raft_outlook::{EntryFate, FateReason, LiveOutlook, OperationEntries, WriteFate};
use raft_trace::server_set::servers_where;
use raft_trace::{ClusterState, Endpoint, Fate, OpId, Packet, ServerState};
use serde::Serialize;

/// How many writes of each group are listed.
const LISTED: usize = 10;

/// What becomes of the writes in every continuation of the run.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct WritesLine {
    /// Whether each listed write is safe, is in progress, or has failed before the latest one.
    pub is_well: bool,
    /// The latest ten writes of each group, newest first. The groups are in the order of `unlisted`.
    pub listed: Vec<AnalysedWrite>,
    /// The older writes.
    pub unlisted: UnlistedWrites,
}

/// How many writes of each group are not listed.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct UnlistedWrites {
    /// Acknowledged and then lost.
    pub already_lost: usize,
    /// Undecided.
    pub can_be_lost: usize,
    /// Without a verdict.
    pub no_verdict: usize,
    /// Lost, unless they are sent again.
    pub will_be_lost: usize,
    /// Safe.
    pub safe: usize,
}

/// A write, its fate, and where it is.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct AnalysedWrite {
    /// The write and its fate.
    #[cfg_attr(test, ts(type = "WriteFate"))]
    pub write: WriteFate,
    /// How many writes began before it.
    pub position: u64,
    /// The operation's id.
    pub op: OpId,
    /// Each entry that the write has ever had.
    pub entries: Vec<WriteEntry>,
    /// Whether the client still waits, and retries by itself.
    pub is_retried: bool,
    /// Whether the client still waits, and a leader that can commit has the write or is about to get it.
    pub is_in_progress: bool,
}

/// An entry of a write.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct WriteEntry {
    /// The entry's index.
    pub index: Index,
    /// The entry's term.
    pub term: Term,
    /// The servers that have it in their logs or snapshots, even if they are down.
    pub servers: Vec<NodeId>,
}

/// In the order in which they are listed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum WriteGroup {
    AlreadyLost,
    CanBeLost,
    NoVerdict,
    WillBeLost,
    Safe,
}

impl UnlistedWrites {
    fn add(&mut self, group: WriteGroup) {
        match group {
            WriteGroup::AlreadyLost => self.already_lost += 1,
            WriteGroup::CanBeLost => self.can_be_lost += 1,
            WriteGroup::NoVerdict => self.no_verdict += 1,
            WriteGroup::WillBeLost => self.will_be_lost += 1,
            WriteGroup::Safe => self.safe += 1,
        }
    }
}

impl WritesLine {
    /// `leader` is the one that can commit.
    pub(super) fn of(
        judge: &WriteJudge<'_>,
        prospects: &Prospects<'_>,
        leader: Option<&ServerState>,
    ) -> WritesLine {
        let view = judge.view;
        let mut line = WritesLine {
            is_well: true,
            ..WritesLine::default()
        };
        let Some(latest) = view.timeline.writes().begun(view.seq).next_back() else {
            return line;
        };
        let mut sizes = [0; 5];
        for op in judge.select(latest, &mut line.unlisted) {
            let group = judge.group(op);
            if sizes[group as usize] == LISTED {
                line.unlisted.add(group);
                continue;
            }
            let write = judge.analyse(op, prospects, leader);
            let is_past = group == WriteGroup::WillBeLost && op != latest && !write.is_retried;
            line.is_well &= group == WriteGroup::Safe || write.is_in_progress || is_past;
            line.listed.insert(sizes[..=group as usize].iter().sum(), write);
            sizes[group as usize] += 1;
        }
        line
    }
}

pub(crate) fn live_outlook(view: &View<'_>) -> LiveOutlook {
    LiveOutlook::new(view.moment(), view.timeline.highest_commit(view.seq))
}

/// Gives the fates of writes at the playhead.
pub(crate) struct WriteJudge<'a> {
    pub(super) view: &'a View<'a>,
    pub(super) outlook: LiveOutlook,
    pub(super) lost: &'a [OpId],
    /// The requests in flight, with their receivers.
    requests: Vec<(OpId, Endpoint)>,
    /// The writes for which clients still wait.
    open: Vec<OpId>,
}

impl<'a> WriteJudge<'a> {
    /// `lost` are the acknowledged writes that the run has lost, in ascending order.
    pub(crate) fn new(view: &'a View<'a>, lost: &'a [OpId]) -> WriteJudge<'a> {
        let mut requests = Vec::new();
        for flight in view.cluster.in_flight.iter() {
            if let Some(op) = requested(&flight.packet) {
                requests.push((op, flight.packet.to()));
            }
        }
        WriteJudge {
            view,
            outlook: live_outlook(view),
            lost,
            requests,
            open: open_writes(view.cluster),
        }
    }

    pub(crate) fn fate(&self, id: OpId) -> WriteFate {
        let View {
            timeline, seq, words, ..
        } = self.view;
        let mut verdict = self.outlook.fate(&self.entries(id));
        if verdict.fate == Some(Fate::WillBeLost) && self.is_requested(id) {
            verdict = EntryFate::new(FateReason::RequestInFlight);
        }
        let op = timeline.op(id);
        WriteFate {
            client: op.client,
            operation: words.worded(id, op.operation.clone()),
            is_acknowledged: timeline.is_acknowledged(id, *seq),
            is_lost: self.lost.binary_search(&id).is_ok(),
            verdict,
        }
    }

    fn group(&self, op: OpId) -> WriteGroup {
        match self.outlook.bare_fate(&self.entries(op)) {
            None if !self.outlook.has_guarantees() && self.lost.binary_search(&op).is_ok() => {
                WriteGroup::AlreadyLost
            }
            Some(Fate::CanBeLost) => WriteGroup::CanBeLost,
            Some(Fate::WillBeLost) if self.is_requested(op) => WriteGroup::NoVerdict,
            Some(Fate::WillBeLost) if self.view.timeline.is_acknowledged(op, self.view.seq) => {
                WriteGroup::AlreadyLost
            }
            Some(Fate::WillBeLost) => WriteGroup::WillBeLost,
            None => WriteGroup::NoVerdict,
            Some(Fate::Safe) => WriteGroup::Safe,
        }
    }

    fn entries(&self, op: OpId) -> OperationEntries {
        OperationEntries::of(op, &self.view.timeline.writes().entries_during(op, self.view.seq))
    }

    fn is_requested(&self, op: OpId) -> bool {
        self.requests.iter().any(|(other, _)| *other == op)
    }

    /// The writes that need a verdict of their own, newest first. Counts the others as `unlisted`.
    fn select(&self, latest: OpId, unlisted: &mut UnlistedWrites) -> Vec<OpId> {
        let View { timeline, seq, .. } = self.view;
        let writes = timeline.writes();
        let mut selected = [&self.open, self.lost, &[latest]].concat();
        selected.retain(|op| *op <= latest); // `lost` covers all moments at the time of the playhead
        for (list, most) in [
            (&writes.committed, LISTED),
            (&writes.refused, LISTED),
            (&writes.abandoned, usize::MAX),
            (&writes.accepted, usize::MAX),
        ] {
            for (_, op) in list.newest_first(*seq).take(most) {
                selected.push(op);
            }
        }
        selected.sort_by_cached_key(|op| u64::from(u32::MAX - op.0));
        selected.dedup();

        let others = writes.position_of(latest) as usize + 1 - selected.len();
        if self.outlook.has_guarantees() {
            let acknowledged =
                writes.committed.newest_first(*seq).len() + writes.accepted.newest_first(*seq).len();
            unlisted.safe = acknowledged
                - selected
                    .iter()
                    .filter(|op| timeline.is_acknowledged(**op, *seq))
                    .count();
            unlisted.will_be_lost = others - unlisted.safe;
        } else {
            unlisted.no_verdict = others;
        }
        selected
    }

    fn analyse(&self, op: OpId, prospects: &Prospects<'_>, leader: Option<&ServerState>) -> AnalysedWrite {
        let View {
            timeline,
            seq,
            cluster,
            monitor,
            ..
        } = self.view;
        let (write, mut entries) = (self.fate(op), Vec::new());
        for entry in timeline.writes().entries_during(op, *seq) {
            if entry.op == op {
                let (index, term) = (entry.index, entry.term);
                let holders = servers_where(cluster, &|server| has_entry(&server.log, index, term, monitor));
                entries.push(WriteEntry {
                    index,
                    term,
                    servers: prospects.ids(holders),
                });
            }
        }
        let is_open = self.open.contains(&op);
        let is_retried = is_open && prospects.settings.client_retry.is_some();
        let is_with = |leader: &ServerState| {
            if !entries.is_empty() {
                return entries.iter().any(|entry| entry.servers.contains(&leader.id));
            }
            let leader = Endpoint::Server(leader.id);
            (is_retried || self.requests.contains(&(op, leader)))
                && prospects.topology.passes(Endpoint::Client(write.client), leader)
        };
        let is_in_progress = is_open && leader.is_some_and(is_with);
        AnalysedWrite {
            write,
            position: timeline.writes().position_of(op),
            op,
            entries,
            is_retried,
            is_in_progress,
        }
    }
}

fn open_writes(cluster: &ClusterState) -> Vec<OpId> {
    let mut open = Vec::new();
    for client in &cluster.clients {
        for invocation in client.current.iter().chain(&client.others) {
            if !invocation.operation.reads() {
                open.push(invocation.op);
            }
        }
    }
    open
}

fn requested(packet: &Packet) -> Option<OpId> {
    match packet {
        Packet::Request { op, .. } => Some(*op),
        Packet::Forwarded { packet, .. } => requested(packet),
        _ => None,
    }
}

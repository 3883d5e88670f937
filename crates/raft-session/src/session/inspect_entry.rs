//! Who has one entry, and why it is committed or not yet.

use super::Session;
use crate::view::facts::{ConfirmedCopies, EntryCopies, RaftCheck, ReplayedStep};
use crate::view::frame::LogCell;
use crate::view::{cell, names};
use raft_core::{Index, NodeId, Role, Term};
use raft_sim::RaftStep;
use raft_trace::{Protocol, Seq, WorldTime};
use serde::Serialize;

/// The first commit of an index is the right one, unless leaders have committed different entries there. Each further try repeats a step.
const MAX_COMMITS_TRIED: usize = 12;

/// An entry at the playhead.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct EntryInspection {
    /// The entry.
    pub entry: LogCell,
    /// Who has it.
    pub copies: EntryCopies,
    /// The leader that committed it, or else the current leader, unless that one is stale.
    pub leader: Option<String>,
    /// The copies that are confirmed to the current leader, including its own.
    pub confirmed: Vec<String>,
    /// When it was committed.
    pub committed_us: Option<u64>,
    /// The commit rule, with the values at the commit, or else the current ones. Only a leader of the built-in Raft has checks.
    pub checks: Vec<RaftCheck>,
}

impl Session {
    /// The entry that a server has at the playhead.
    #[must_use]
    pub fn inspect_entry(&self, server: NodeId, index: Index) -> Option<EntryInspection> {
        let (facts, entry) = (self.facts(), self.state().server(server)?.log.get(index)?);
        let mut leader = facts.leader_for(index, entry.term).map(|leader| leader.id);
        let (mut confirmed, mut checks, mut committed_us) = (Vec::new(), Vec::new(), None);
        if self.scenario().program.is_none() && self.scenario().protocol == Protocol::Raft {
            if let Some(id) = leader
                && let Some(raft) = self.world_at(self.seq()).raft(id)
            {
                let copies = ConfirmedCopies::of(raft);
                let is_compacted =
                    index <= raft.log().base().0 && self.was_committed(index, entry.term, self.seq());
                if is_compacted || raft.log().term_at(index) == Some(entry.term) {
                    confirmed = names(copies.servers(index));
                }
                copies.check(index, entry.term, &mut checks);
            }
            if let Some((at, step)) = self.commit_of(index, entry.term) {
                (leader, committed_us) = (Some(step.before.id()), Some(at.0));
                checks.clear();
                ConfirmedCopies::during(&ReplayedStep::new(&step, &[])).check(index, entry.term, &mut checks);
            }
        }
        Some(EntryInspection {
            entry: cell((index, entry), self.history.words()),
            copies: facts.copies(index, entry.term),
            leader: leader.map(|id| id.to_string()),
            confirmed,
            committed_us,
            checks,
        })
    }

    /// When to switch a rule off to replay an entry's checks without it: just after their leader began to count its copies.
    pub fn entry_replay_time(&mut self, server: NodeId, index: Index) -> Option<WorldTime> {
        let term = self.state().server(server)?.log.term_at(index)?;
        let (id, led_term, mut last) = if let Some((_, step)) = self.commit_of(index, term) {
            (step.before.id(), step.before.current_term(), step.seq.0)
        } else {
            let leader = self.facts().leader()?;
            (leader.id, leader.term, self.seq().0)
        };
        let mut first = self.first_position().0;
        while first < last {
            let middle = first.midpoint(last);
            let leader = self.facts_before(Seq(middle)).cluster.server(id)?;
            if leader.role == Role::Leader && leader.term == led_term && leader.log.last_index() >= index {
                last = middle;
            } else {
                first = middle + 1;
            }
        }
        Some(WorldTime(self.trace().get(Seq(last - 1))?.at.0 + 1))
    }

    /// The step before the playhead in which a leader first committed this entry.
    fn commit_of(&self, index: Index, term: Term) -> Option<(WorldTime, RaftStep)> {
        let (timeline, mut tried) = (self.history.timeline(), Vec::new());
        for commit in timeline.commits_of(index, self.seq()) {
            let server = NodeId(u32::from(commit.lane) + 1);
            let Some(led_term) = timeline.term_led_at(server, commit.at) else {
                continue;
            };
            if led_term < term || tried.contains(&(server, led_term)) {
                continue;
            }
            let mut world = self.world_at(self.trace().moment_before(Seq(commit.seq.0 + 1))?);
            world.watch(server);
            while world.seq() <= commit.seq && world.step(&mut Vec::new()) {}
            let mut steps = world.take_watched_steps();
            while steps.pop_if(|step| step.seq > commit.seq).is_some() {}
            let step = steps.pop()?;
            if step.before.role() == Role::Leader && step.before.log().term_at(index) == Some(term) {
                return Some((commit.at, step));
            }
            tried.push((server, led_term));
            if tried.len() == MAX_COMMITS_TRIED {
                break;
            }
        }
        None
    }
}

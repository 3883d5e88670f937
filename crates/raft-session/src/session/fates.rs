//! The analysis at the playhead, and the fates of single entries and writes.

use super::Session;
use crate::analysis::{Analysis, Findings, Trials, WriteJudge, live_outlook, trial_length};
use crate::view::LeaderHistory;
use raft_core::{Index, NodeId};
use raft_outlook::{EntryFate, OperationEntries, WriteFate};
use raft_trace::{Protocol, WorldTime};
use std::ops::Range;

/// The findings of the latest trials, and the part of the run for which playback may reuse them.
#[derive(Clone, Debug, Default)]
pub(super) struct RecentTrials {
    /// The branch, the number of its commands, and how many of them were due.
    commands: (u32, usize, usize),
    times: Range<WorldTime>,
    findings: Findings,
}

impl Session {
    /// The analysis of the position at the playhead. `None` unless the servers run the built-in Raft. Its trials run in copies, so the
    /// session does not change.
    #[must_use]
    pub fn analysis(&self) -> Option<Analysis> {
        self.recent_trials.take();
        self.analysis_while_playing()
    }

    /// Like [`analysis`](Session::analysis), but much cheaper from one frame to the next. A trial is repeated only after a command, after
    /// a change in what the reasoning says of the leader or the voters, or when the playhead has passed the trial's end.
    #[must_use]
    pub fn analysis_while_playing(&self) -> Option<Analysis> {
        let scenario = self.scenario();
        if scenario.protocol != Protocol::Raft || scenario.program.is_some() {
            return None;
        }
        let (view, script, at) = (self.view(), &scenario.script, self.at);
        let due = script.partition_point(|timed| timed.at <= at);
        let commands = (self.branch, script.len(), due);
        let mut recent = self.recent_trials.borrow_mut();
        if recent.commands != commands || !recent.times.contains(&at) {
            *recent = RecentTrials {
                commands,
                times: at..at + trial_length(&view.settings_in_force()),
                findings: Findings::default(),
            };
        }
        let world = || self.history.world_at_time(script, self.seq(), at);
        let mut trials = Trials::new(at, &world, &mut recent.findings);
        Some(Analysis::of(&view, &self.lost_writes(at), &mut trials))
    }

    /// Who has led before the playhead, and why the last leader stopped working.
    #[must_use]
    pub fn leader_history(&self) -> LeaderHistory {
        let reigns = &self.history.timeline().leadership.reigns;
        reigns.history(self.history.trace(), self.seq())
    }

    /// What becomes of the entry that a server has at the playhead. `None` if it has no such entry.
    #[must_use]
    pub fn entry_fate(&self, server: NodeId, index: Index) -> Option<EntryFate> {
        let entry = self.state.cluster.server(server)?.log.get(index)?;
        Some(live_outlook(&self.view()).fate(&OperationEntries::single(index, entry.term)))
    }

    /// The fates of all writes that have begun before the playhead, in that order.
    #[must_use]
    pub fn write_fates(&self) -> Vec<WriteFate> {
        let (view, lost) = (self.view(), self.lost_writes(self.at));
        let judge = WriteJudge::new(&view, &lost);
        view.timeline
            .writes()
            .begun(view.seq)
            .map(|op| judge.fate(op))
            .collect()
    }
}

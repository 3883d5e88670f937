//! Log compaction (§7): a snapshot replaces the beginning of the log. A leader sends it to followers that need the removed entries.

use crate::{
    Append, Body, Configuration, Entries, IgnoredBecause, Index, NodeId, Note, Output, Progress,
    ProgressState, Raft, Refusal, Rule, Term,
};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The state machine after one entry was applied, with the part of Raft's state that is needed to continue from there (§7, Figure 12).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "camelCase"))]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Snapshot {
    /// The index of the last entry that the snapshot covers.
    pub last_index: Index,
    /// The term of that entry.
    pub last_term: Term,
    /// The configuration as of that entry.
    pub configuration: Arc<Configuration>,
    /// The state machine, as supplied by the host. Raft does not interpret it.
    pub data: Arc<[u8]>,
}

/// The highest index that a server accepts in a snapshot. No real log grows this long.
const MAX_INDEX: Index = Index(u64::MAX / 2);

impl Raft {
    /// Replaces the log up to `index` with the host's snapshot of the state machine.
    ///
    /// # Panics
    /// If the entry at `index` is not known to be committed.
    pub(crate) fn compact(&mut self, index: Index, data: Arc<[u8]>, out: &mut Vec<Output>) {
        assert!(
            index <= self.commit_index,
            "a snapshot can only cover committed entries"
        );
        let (base, _) = self.log.base();
        let Some(last_term) = self.log.term_at(index).filter(|_| index > base) else {
            return; // a newer snapshot exists
        };
        let snapshot = Arc::new(Snapshot {
            last_index: index,
            last_term,
            configuration: self.configuration_at(index),
            data,
        });
        self.log.compact(index, last_term);
        self.forget_configurations(index);
        for progress in &mut self.progress {
            if progress.on_log_compacted(index) {
                out.push(Output::Note(progress.note()));
            }
        }
        self.write_snapshot(snapshot, None, out);
        self.follow_applied_changes(out); // the snapshot may cover a change that the host has not reported as applied
    }

    /// Sends the snapshot to a follower that needs entries which are no longer in the log.
    pub(crate) fn send_snapshot(&self, i: usize, out: &mut Vec<Output>) {
        let snapshot = self.snapshot.clone().expect("a compacted log has a snapshot");
        let body = Body::InstallSnapshot { snapshot };
        self.send(self.progress[i].server, body, out);
    }

    /// Handles an InstallSnapshot (Figure 13, "receiver implementation"). Returns whether it came from the leader of the current term.
    pub(crate) fn on_install_snapshot(
        &mut self,
        leader: NodeId,
        term: Term,
        snapshot: &Arc<Snapshot>,
        out: &mut Vec<Output>,
    ) -> bool {
        if term < self.term {
            let (theirs, ours) = (term, self.term);
            let because = Refusal::StaleTerm { theirs, ours };
            out.push(Output::Note(Note::AppendRefused { leader, because }));
            self.send_when_term_durable(leader, Body::InstallSnapshotReply { index: Index(0) }, out);
            return false;
        }
        if !self.follow_leader(leader, out) {
            return false;
        }
        let (index, last_term) = (snapshot.last_index, snapshot.last_term);
        if index > MAX_INDEX {
            self.ignore(leader, IgnoredBecause::Impossible, out);
            return true;
        }
        let has_last_entry = index <= self.commit_index || self.log.term_at(index) == Some(last_term);
        if !has_last_entry || !self.enforces(Rule::KeepWhatFollows) {
            self.install(snapshot.clone(), has_last_entry, out);
        } else if index > self.commit_index {
            self.write(None, out);
            self.follow_commit_index(index, index, out); // the log has these entries, and the leader committed them
        } else {
            self.ignore(leader, IgnoredBecause::NothingNew, out);
        }
        self.acknowledge(leader, index, Body::InstallSnapshotReply { index }, out);
        true
    }

    /// Replaces the whole log with the snapshot. The snapshot covers the old entries, or they conflict with it (Figure 13, steps 7 and 8).
    fn install(&mut self, snapshot: Arc<Snapshot>, has_last_entry: bool, out: &mut Vec<Output>) {
        let index = snapshot.last_index;
        let kept = if has_last_entry || self.enforces(Rule::DropWhatConflicts) {
            Entries::NONE
        } else {
            self.log.entries(index.next(), u32::MAX)
        };
        self.mark_unsynced_from(index.min(self.commit_index).next());
        self.log.compact(index, snapshot.last_term);
        self.log.truncate_from(index.next());
        self.log.extend(&kept);
        self.commit_index = index;
        self.restore_configuration(&snapshot, out);
        let append = (has_last_entry || !kept.is_empty()).then(|| Append {
            first: index.next(),
            entries: kept,
        });
        self.write_snapshot(snapshot.clone(), append, out);
        out.push(Output::Restore(snapshot));
    }
}

impl Progress {
    /// The note that reports the current state of this follower.
    pub(crate) fn note(&self) -> Note {
        let (state, next_index, match_index): (ProgressState, Index, Index) = self.reported_state();
        Note::Progress {
            follower: self.server,
            state,
            next_index,
            match_index,
        }
    }
}

//! The properties of Figure 3, and the configuration that follows from a log.

use super::cluster::Server;
use raft_core::*;
use std::collections::BTreeMap;
use std::sync::Arc;

/// Whether a log has this entry. A snapshot has only committed entries, which [`Logs`] checks separately.
pub(super) fn holds(log: &Log, index: Index, term: Term) -> bool {
    index < log.base().0 || log.term_at(index) == Some(term)
}

/// The state machine after the entry at `index`.
pub(super) fn snapshot_data(index: Index) -> Arc<[u8]> {
    index.0.to_le_bytes().into()
}

/// All entries that were ever created.
pub(super) struct Logs {
    initial: Configuration,
    /// The leader of each term, and its log from index 1.
    leaders: BTreeMap<Term, (NodeId, Vec<Entry>)>,
    /// The committed entries, each with the term in which it was committed.
    pub(super) committed: Vec<(Entry, Term)>,
}

impl Logs {
    pub(super) fn new(voters: &[NodeId]) -> Logs {
        Logs {
            initial: Configuration::of(voters),
            leaders: BTreeMap::new(),
            committed: Vec::new(),
        }
    }

    pub(super) fn terms_with_a_leader(&self) -> usize {
        self.leaders.len()
    }

    /// The term of an entry in the log of the leader of `term`.
    pub(super) fn term_of_entry(&self, term: Term, index: Index) -> Term {
        self.prefix(term, index)
            .last()
            .map_or(Term(0), |entry| entry.term)
    }

    /// The last index, at most `through`, up to which this log has the committed entries.
    pub(super) fn committed_part(&self, log: &Log, through: Index) -> Index {
        let pairs = self.uncompacted(log).iter().zip(&self.committed);
        let length = pairs
            .take_while(|(entry, (committed, _))| *entry == committed)
            .count();
        through.min(Index(length as u64))
    }

    /// Checks one step. `before` is the server before that step.
    pub(super) fn check(&mut self, before: &Raft, server: &Server, outputs: &[Output]) {
        let (raft, log) = (&server.raft, server.raft.log());
        if raft.role() == Role::Leader {
            self.follow_leader(before, raft);
        }
        for output in outputs {
            match output {
                Output::Write(_) => {
                    let expected = &self.uncompacted(log)[log.base().0.0 as usize..];
                    assert!(log.iter_from(Index(1)).eq(expected), "Log Matching");
                    assert_eq!(
                        self.term_of_entry(log.last_term(), log.base().0),
                        log.base().1,
                        "Log Matching"
                    );
                }
                Output::Restore(snapshot) => assert_eq!(snapshot.data, snapshot_data(snapshot.last_index)),
                _ => {}
            }
        }
        self.check_commits(before, raft);
        self.check_configuration(server);
        let synced = raft.synced_index();
        let term = self.term_of_entry(log.last_term(), synced);
        assert!(
            holds(&server.disk.log, synced, term),
            "an entry counts as durable, but is not on the disk"
        );
    }

    pub(super) fn check_configuration(&self, Server { raft, applied, .. }: &Server) {
        let mut changes = changes_in(self.uncompacted(raft.log()));
        let mut expected = changes.next();
        // A snapshot shows that its entries are applied. Only the last change in a log can be waiting.
        if let (Some((index, _)), Some(applied)) = (expected, *applied)
            && index > applied.max(raft.log().base().0)
        {
            expected = changes.next();
        }
        let expected = expected.map_or(&self.initial, |(_, configuration)| configuration);
        assert_eq!(
            raft.configuration(),
            expected,
            "the configuration does not follow from the log"
        );
    }

    fn follow_leader(&mut self, before: &Raft, raft: &Raft) {
        let term = raft.current_term();
        if !self.leaders.contains_key(&term) {
            let entries = self.uncompacted(before.log()).to_vec();
            for (i, (entry, committed_in)) in self.committed.iter().enumerate() {
                assert!(
                    *committed_in > term || entries.get(i) == Some(entry),
                    "Leader Completeness"
                );
            }
            self.leaders.insert(term, (raft.id(), entries));
        }
        let (leader, entries) = self.leaders.get_mut(&term).unwrap();
        assert_eq!(*leader, raft.id(), "Election Safety");
        assert!(
            raft.log().last_index().0 >= entries.len() as u64,
            "Leader Append-Only"
        );
        for entry in raft.log().iter_from(Index(entries.len() as u64 + 1)) {
            if let Payload::Configuration(_) = entry.payload {
                let (commit, previous) = (raft.commit_index(), changes_in(entries).next());
                assert!(
                    previous.is_none_or(|(index, _)| index <= commit),
                    "two changes at a time"
                );
                // Any leader would complete a joint configuration in the same way.
                let completes = previous.is_some_and(|(_, configuration)| configuration.is_joint());
                let has_committed = raft.log().term_at(commit) == Some(term);
                assert!(
                    completes || has_committed,
                    "a change before the term's first commit"
                );
            }
            entries.push(entry.clone());
        }
    }

    fn check_commits(&mut self, before: &Raft, raft: &Raft) {
        assert!(
            raft.commit_index() >= before.commit_index(),
            "the commit index falls"
        );
        for i in before.commit_index().0 as usize..raft.commit_index().0 as usize {
            let entry = self.uncompacted(raft.log())[i].clone();
            if let Some((committed, _)) = self.committed.get(i) {
                assert_eq!(*committed, entry, "State Machine Safety");
            } else {
                let leads = before.role() == Role::Leader && before.current_term() == raft.current_term();
                assert!(leads, "a follower commits an entry that no leader has committed");
                self.committed.push((entry, raft.current_term()));
            }
        }
    }

    /// A log from index 1. By Log Matching, its last entry determines all others.
    fn uncompacted(&self, log: &Log) -> &[Entry] {
        self.prefix(log.last_term(), log.last_index())
    }

    fn prefix(&self, term: Term, through: Index) -> &[Entry] {
        let entries = self.leaders.get(&term).map_or(&[][..], |(_, entries)| entries);
        entries
            .get(..through.0 as usize)
            .expect("the leader of that term had the entry")
    }
}

/// The configurations in a log, with their indexes, the latest first.
fn changes_in(entries: &[Entry]) -> impl Iterator<Item = (Index, &Configuration)> {
    entries
        .iter()
        .enumerate()
        .rev()
        .filter_map(|(i, entry)| match &entry.payload {
            Payload::Configuration(configuration) => Some((Index(i as u64 + 1), &**configuration)),
            _ => None,
        })
}

//! Log replication (§5.3): first the leader's side, then the follower's.

use crate::progress;
use crate::{
    Append, Body, Command, Conflict, Entries, Entry, IgnoredBecause, Index, NodeId, Note, Output, Payload,
    ProposalId, Raft, Refusal, Repair, Role, Round, Rule, Term,
};
use alloc::vec::Vec;

/// The entries of one AppendEntries. The leader keeps them to share them with the next follower that needs the same ones. The default
/// matches no follower, because no entry has index 0.
#[derive(Default)]
pub(crate) struct Batch {
    first: Index,
    entries: Entries,
}

/// A received AppendEntries (Figure 2).
pub(crate) struct AppendEntries<'a> {
    pub(crate) prev_log_index: Index,
    pub(crate) prev_log_term: Term,
    pub(crate) entries: &'a Entries,
    pub(crate) leader_commit: Index,
    pub(crate) round: Round,
}

impl Raft {
    /// Handles a client's command.
    pub(crate) fn propose(&mut self, id: ProposalId, command: Command, out: &mut Vec<Output>) {
        if self.answer_proposal(id, self.log.last_index().next(), out) {
            self.append_as_leader(Payload::Command(command), out);
        }
    }

    /// Handles several commands at once.
    pub(crate) fn propose_all(&mut self, all: Vec<(ProposalId, Command)>, out: &mut Vec<Output>) {
        let mut entries = Vec::with_capacity(all.len());
        for (id, command) in all {
            if self.answer_proposal(id, self.log.last_index().plus(entries.len()).next(), out) {
                entries.push(self.new_entry(Payload::Command(command)));
            }
        }
        if !entries.is_empty() {
            let batch = self.append_entries(entries.into(), out);
            self.send_to_all(batch, out);
        }
    }

    /// Answers a proposal. Returns whether this leader appends it, which will be at `index`.
    fn answer_proposal(&self, id: ProposalId, index: Index, out: &mut Vec<Output>) -> bool {
        let accepted = self.role == Role::Leader && !self.is_transferring();
        out.push(if accepted {
            let term = self.term;
            Output::Accepted { id, index, term }
        } else {
            let leader = self.leader.filter(|leader| *leader != self.id);
            Output::Refused { id, leader }
        });
        accepted
    }

    /// Appends one entry of the current term and sends it to every follower that is ready for it.
    pub(crate) fn append_as_leader(&mut self, payload: Payload, out: &mut Vec<Output>) {
        let batch = self.append(payload, out);
        self.send_to_all(batch, out);
    }

    /// Appends one entry of the current term. The caller sends the returned batch.
    pub(crate) fn append(&mut self, payload: Payload, out: &mut Vec<Output>) -> Batch {
        self.append_entries(self.new_entry(payload).into(), out)
    }

    /// An entry of the current term.
    fn new_entry(&self, payload: Payload) -> Entry {
        Entry {
            term: self.term,
            payload,
        }
    }

    /// Appends entries to the leader's log and writes them to disk. The caller sends the returned batch.
    fn append_entries(&mut self, entries: Entries, out: &mut Vec<Output>) -> Batch {
        let first = self.log.last_index().next();
        self.log.extend(&entries);
        let append = Append {
            first,
            entries: entries.clone(),
        };
        self.write(Some(append), out);
        if entries.len() > self.config.max_entries.max(1) as usize {
            return Batch::default(); // too many entries for one message
        }
        Batch { first, entries }
    }

    /// Sends new entries to every follower that is ready for them.
    pub(crate) fn send_to_all(&mut self, mut batch: Batch, out: &mut Vec<Output>) {
        for i in 0..self.progress.len() {
            if self.progress[i].can_send(self.config.inflight) {
                self.send_new_entries(i, &mut batch, out);
            }
        }
    }

    /// Sends an AppendEntries without entries to every other server (§5.2). A refusal shows that the follower lacks entries that were sent
    /// before the previous heartbeat. The leader then sends them again (§5.3, §5.5).
    pub(crate) fn on_heartbeat_timeout(&mut self, out: &mut Vec<Output>) {
        if self.role != Role::Leader {
            return;
        }
        self.begin_interval();
        if self.step_down_without_quorum(out) {
            return;
        }
        self.abort_overdue_transfer(out);
        self.start_round();
        self.send_heartbeats(out);
        for progress in &mut self.progress {
            progress.on_heartbeat_sent();
        }
        self.set_heartbeat_timer(out);
    }

    /// Sends an AppendEntries without entries to every other server, to get replies that confirm this leader.
    pub(crate) fn send_heartbeats(&mut self, out: &mut Vec<Output>) {
        for i in 0..self.progress.len() {
            let (base, _) = self.log.base();
            let progress = &mut self.progress[i];
            let named = if progress.is_matched() && !self.config.rules.enforces(Rule::AskForAll) {
                progress.match_index.max(base)
            } else {
                progress.heartbeat_index().max(base)
            };
            if !progress.is_matched() {
                progress.on_sent(named); // this heartbeat probes
            }
            let to = progress.server;
            self.send_entries_after(to, named, Entries::NONE, out);
        }
    }

    /// Sends the follower all entries that it was not sent yet, as far as the limit on messages in flight allows.
    fn send_new_entries(&mut self, i: usize, batch: &mut Batch, out: &mut Vec<Output>) {
        let (base, _) = self.log.base();
        let in_log = base.next()..=self.log.last_index();
        while self.progress[i].can_send(self.config.inflight)
            && in_log.contains(&self.progress[i].next_unsent())
        {
            self.send_append_entries(i, batch, out);
        }
    }

    /// Sends one AppendEntries with the next entries that this follower needs. If it is not known where the logs match, sends none, because
    /// the follower may refuse them (thesis 3.5).
    fn send_append_entries(&mut self, i: usize, batch: &mut Batch, out: &mut Vec<Output>) {
        let progress = &mut self.progress[i];
        let first = progress.next_unsent();
        if !progress.is_matched() {
            let (to, named) = (progress.server, first.prev());
            progress.on_sent(named);
            return self.send_entries_after(to, named, Entries::NONE, out);
        }
        if batch.first != first {
            *batch = Batch {
                first,
                entries: self.log.entries(first, self.config.max_entries.max(1)),
            };
        }
        let prev_log_index = first.prev();
        progress.on_sent(prev_log_index.plus(batch.entries.len()));
        let to = progress.server;
        self.send_entries_after(to, prev_log_index, batch.entries.clone(), out);
    }

    /// Sends the entries that follow `prev_log_index`. This may happen before the leader's own copy is durable (thesis 10.2.1), because the
    /// message says nothing about that copy.
    fn send_entries_after(&self, to: NodeId, prev_log_index: Index, entries: Entries, out: &mut Vec<Output>) {
        let body = Body::AppendEntries {
            prev_log_index,
            prev_log_term: self
                .log
                .term_at(prev_log_index)
                .expect("the leader sent only entries in its log"),
            entries,
            leader_commit: self.commit_index,
            round: self.rounds.latest,
        };
        self.send(to, body, out);
    }

    /// Handles the reply to an AppendEntries.
    pub(crate) fn on_append_entries_reply(
        &mut self,
        from: NodeId,
        term: Term,
        (success, index, conflict): (bool, Index, Option<Conflict>),
        round: Round,
        out: &mut Vec<Output>,
    ) {
        if term < self.term && self.enforces(Rule::StaleAck) {
            return self.ignore(from, IgnoredBecause::StaleTerm, out);
        }
        let Some(i) = self.progress.iter().position(|p| p.server == from) else {
            return self.ignore(from, IgnoredBecause::NotWaiting, out);
        };
        if index > self.log.last_index() {
            return self.ignore(from, IgnoredBecause::Impossible, out);
        }
        if (index, round) == (Index(0), Round(0)) {
            return self.ignore(from, IgnoredBecause::NothingNew, out); // the refusal of a request of an earlier term
        }
        if self.may_precede_removal(from, index, round) {
            return self.ignore(from, IgnoredBecause::NothingNew, out);
        }
        let confirms_leader = self.on_round_reply(i, round);
        self.progress[i].answered_since_look = true;
        self.progress[i].silent_since = self.quorum_timeout.and(Some(self.now));
        let before = self.progress[i].reported_state();
        let useful = if success {
            self.progress[i].on_acknowledged(index, self.rounds.latest)
        } else {
            let retry = self.retry_after_refusal(index, conflict);
            let refusal = progress::Refusal {
                round,
                latest_round: self.rounds.latest,
                now: self.running_time(),
                snapshot_timeout: self.config.election_timeout.max,
            };
            self.progress[i].on_refused(index, retry, &refusal)
        };
        if !useful {
            if !confirms_leader {
                self.ignore(from, IgnoredBecause::NothingNew, out);
            }
            return;
        }
        let ((base, _), now) = (self.log.base(), self.running_time());
        let progress = &mut self.progress[i];
        let needs_snapshot = progress.can_send(self.config.inflight) && progress.next_unsent() <= base;
        if needs_snapshot {
            progress.on_snapshot_sent(base, now);
        }
        if progress.reported_state() != before {
            out.push(Output::Note(progress.note()));
        }
        let (_, _, match_before) = before;
        if progress.match_index > match_before {
            let reached = progress.match_index;
            self.advance_commit_index(reached, out);
        }
        // The commit may have changed the configuration, or this server may have stepped down.
        let Some(i) = self.progress.iter().position(|p| p.server == from) else {
            return;
        };
        if needs_snapshot {
            self.send_snapshot(i, out);
        } else if self.progress[i].next_unsent() <= self.log.last_index() {
            self.send_new_entries(i, &mut Batch::default(), out);
        }
    }

    /// The next entry to try after a refusal at `index` (§5.3). Without a hint this is one entry earlier. With a hint it is the latest
    /// place where the two logs can still match.
    fn retry_after_refusal(&self, index: Index, conflict: Option<Conflict>) -> Index {
        match (self.config.repair, conflict) {
            (Repair::ConflictHint, Some(Conflict { index, term })) => {
                self.log.last_with_term_at_most(index, term).0.next()
            }
            _ => index,
        }
    }

    /// Handles an AppendEntries, with or without entries. Returns whether it came from the leader of the current term.
    pub(crate) fn on_append_entries(
        &mut self,
        leader: NodeId,
        term: Term,
        append: &AppendEntries<'_>,
        out: &mut Vec<Output>,
    ) -> bool {
        if term < self.term && self.enforces(Rule::StaleAppend) {
            let (theirs, ours) = (term, self.term);
            let because = Refusal::StaleTerm { theirs, ours };
            self.refuse_append(leader, append, because, out);
            return false;
        }
        if !self.follow_leader(leader, out) {
            return false;
        }
        if let Some(because) = self.reason_to_refuse_append(append.prev_log_index, append.prev_log_term) {
            self.refuse_append(leader, append, because, out);
        } else {
            let new = self.append_as_follower(append.prev_log_index, append.entries, out);
            self.write(new, out);
            let matching = append.prev_log_index.plus(append.entries.len());
            self.follow_commit_index(append.leader_commit, matching, out);
            let index = if self.enforces(Rule::AckWhatWasSent) {
                matching
            } else {
                self.log.last_index()
            };
            // A leader that sends no entries asks for a sign of life. The reply acknowledges what is durable already, and does not wait.
            let synced = self.disk.synced_index();
            let index = if append.entries.is_empty() {
                index.min(synced)
            } else {
                index
            };
            let body = Body::AppendEntriesReply {
                success: true,
                index,
                conflict: None,
                round: append.round,
            };
            self.acknowledge(leader, index, body, out);
        }
        true
    }

    /// Handles the claim of another server to lead the current term. Returns whether this server now follows it.
    pub(crate) fn follow_leader(&mut self, leader: NodeId, out: &mut Vec<Output>) -> bool {
        if self.role == Role::Leader {
            self.ignore(leader, IgnoredBecause::Impossible, out);
            return false;
        }
        if self.role != Role::Follower {
            self.become_role(Role::Follower, self.term, out);
        }
        self.last_leader_contact = Some(self.now);
        if self.leader != Some(leader) {
            self.leader = Some(leader);
            out.push(Output::Note(Note::LeaderKnown { leader }));
        }
        true
    }

    /// Refuses an AppendEntries, with a hint for the leader if the settings say so.
    fn refuse_append(
        &mut self,
        leader: NodeId,
        append: &AppendEntries<'_>,
        because: Refusal,
        out: &mut Vec<Output>,
    ) {
        out.push(Output::Note(Note::AppendRefused { leader, because }));
        let current_term = !matches!(because, Refusal::StaleTerm { .. });
        if current_term && !self.enforces(Rule::CommitAfterCheck) {
            self.write(None, out);
            self.follow_commit_index(append.leader_commit, self.log.last_index(), out);
        }
        let hint = current_term && self.config.repair == Repair::ConflictHint;
        // The refusal of an old request carries the current term. If its receiver leads that term too, it would take the old index and round
        // for those of a new request, and confirm a read with them. So they are returned only if another server is known to lead.
        let (index, round) = if current_term || self.leader.is_some_and(|known| known != leader) {
            (append.prev_log_index, append.round)
        } else {
            (Index(0), Round(0))
        };
        let body = Body::AppendEntriesReply {
            success: false,
            index,
            conflict: hint.then(|| {
                let (index, term) = self
                    .log
                    .last_with_term_at_most(append.prev_log_index, append.prev_log_term);
                Conflict { index, term }
            }),
            round,
        };
        self.send_when_term_durable(leader, body, out);
    }

    /// The consistency check (§5.3). It passes for entries that a snapshot replaced: they were committed, so every leader has the same
    /// ones.
    fn reason_to_refuse_append(&self, prev_log_index: Index, theirs: Term) -> Option<Refusal> {
        let (base, _) = self.log.base();
        if prev_log_index < base {
            return None;
        }
        match self.log.term_at(prev_log_index) {
            None => Some(Refusal::LogTooShort {
                prev_log_index,
                last_index: self.log.last_index(),
            }),
            Some(ours) => {
                (ours != theirs && self.enforces(Rule::LogCheck)).then_some(Refusal::TermMismatch {
                    prev_log_index,
                    theirs,
                    ours,
                })
            }
        }
    }

    /// Appends the entries that this log lacks after `prev_log_index`. Existing entries are removed only if they conflict. This message may
    /// be an old one, and the follower may have acknowledged later entries since. Returns what must be written to disk.
    fn append_as_follower(
        &mut self,
        prev_log_index: Index,
        entries: &Entries,
        out: &mut Vec<Output>,
    ) -> Option<Append> {
        if entries.is_empty() {
            return None; // a heartbeat
        }
        let (base, _) = self.log.base();
        let all: &[Entry] = entries;
        let compacted = base.0.saturating_sub(prev_log_index.0).min(all.len() as u64) as usize;
        // The first `present` entries of the message are in the snapshot or in the log already.
        let present = if self.enforces(Rule::TruncateOnConflict) {
            let first = prev_log_index.plus(compacted).next();
            compacted + self.log.count_matching(first, &all[compacted..])
        } else {
            compacted
        };
        if present == all.len() {
            return None;
        }
        let first = prev_log_index.plus(present).next();
        let last_index = self.log.last_index();
        if first <= last_index {
            self.truncate_from(first);
            out.push(Output::Note(Note::Truncated {
                from: first,
                through: last_index,
            }));
            self.roll_back_configuration(first, out);
        }
        let new = &all[present..];
        self.log.extend(new);
        self.adopt_from_entries(first, new, out);
        let entries = if present == 0 { entries.clone() } else { new.into() };
        Some(Append { first, entries })
    }
}

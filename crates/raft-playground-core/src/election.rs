//! Leader election (§5.2) and the election restriction (§5.4.1).

use crate::rounds::Rounds;
use crate::{
    Body, IgnoredBecause, Index, NodeId, Note, Output, Payload, Progress, Raft, Refusal, Role, Rule, Term,
    Timer,
};
use alloc::vec::Vec;

impl Raft {
    /// The election timer fired: this server heard from no leader, or no candidate won, for an election timeout.
    pub(crate) fn on_election_timeout(&mut self, out: &mut Vec<Output>) {
        if self.role == Role::Leader {
            return;
        }
        self.last_leader_contact = None;
        if !self.may_campaign() {
            return self.set_election_timer(out);
        }
        if self.config.pre_vote && self.enforces(Rule::PreVote) {
            self.start_pre_vote(out);
        } else {
            self.start_election(false, out);
        }
        if self.role != Role::Leader {
            self.set_election_timer(out);
        }
    }

    /// Starts an election (§5.2). `transfer` says whether the leader asked for it (thesis 3.10).
    pub(crate) fn start_election(&mut self, transfer: bool, out: &mut Vec<Output>) {
        let Some(term) = self.term.next() else {
            return;
        };
        self.become_role(Role::Candidate, term, out);
        self.vote_for(self.id, out);
        self.write(None, out);
        if self.disk.hard_state_is_durable() {
            self.count_vote(self.id, out); // the term and vote are on disk already
        }
        let request = Body::RequestVote {
            last_log_index: self.log.last_index(),
            last_log_term: self.log.last_term(),
            transfer,
        };
        let request_to = |peer| Output::SendWhenDurable(self.message(peer, request.clone()));
        out.extend(self.other_voters().map(request_to));
    }

    /// Changes the role, the term, or both, and resets the state that belongs to them.
    pub(crate) fn become_role(&mut self, role: Role, term: Term, out: &mut Vec<Output>) {
        assert!(term >= self.term, "a term never decreases");
        if term > self.term {
            self.term = term;
            self.voted_for = None;
        }
        let old_role = core::mem::replace(&mut self.role, role);
        self.progress.clear();
        self.removals.clear();
        if role == Role::Leader {
            self.rounds = Rounds::of_leader(self.now);
            self.leader = Some(self.id);
            let next_index = self.log.last_index().next();
            let new_progress = |id| Progress::new(id, next_index, &self.configuration);
            self.progress = self.peers().map(new_progress).collect();
        } else {
            self.leader = None;
            self.votes.clear();
            self.transfer = None;
        }
        out.push(Output::Note(Note::Became { role, term }));
        if old_role == Role::Leader {
            out.push(Output::StopTimer(Timer::Heartbeat));
        }
    }

    /// Sets whether this server begins a term as leader with a no-op (§8). By default it does.
    ///
    /// Without a no-op, a new leader does not know which entries of earlier terms are committed until a client's command of its own term is
    /// (§5.4.2, §8). Until then it commits nothing, answers no linearizable reads and refuses membership changes. This can take as long as
    /// clients only read. The choice is not stored: make it after each start.
    pub fn begin_terms_with_noop(&mut self, noop: bool) {
        self.noop = noop;
    }

    /// Takes office after an election: the leader appends a no-op and sends it to all servers at once (§5.2, §8).
    fn become_leader(&mut self, out: &mut Vec<Output>) {
        self.become_role(Role::Leader, self.term, out);
        out.push(Output::StopTimer(Timer::Election));
        self.start_round();
        if self.noop {
            self.append_as_leader(Payload::Noop, out);
        } else {
            self.send_heartbeats(out);
        }
        self.set_heartbeat_timer(out);
    }

    /// Handles a RequestVote. Returns whether this server granted its vote.
    pub(crate) fn on_request_vote(
        &mut self,
        candidate: NodeId,
        term: Term,
        last_log: (Term, Index),
        out: &mut Vec<Output>,
    ) -> bool {
        match self.reason_to_refuse_vote(candidate, term, last_log) {
            None => {
                if self.role == Role::PreCandidate {
                    self.become_role(Role::Follower, self.term, out);
                }
                self.vote_for(candidate, out);
                self.send_when_durable(candidate, Body::RequestVoteReply { granted: true }, out);
                true
            }
            Some(because) => {
                out.push(Output::Note(Note::VoteRefused { candidate, because }));
                self.send_when_term_durable(candidate, Body::RequestVoteReply { granted: false }, out);
                false
            }
        }
    }

    /// Figure 2, RequestVote, "receiver implementation".
    fn reason_to_refuse_vote(
        &self,
        candidate: NodeId,
        term: Term,
        last_log: (Term, Index),
    ) -> Option<Refusal> {
        if term < self.term {
            return Some(Refusal::StaleTerm {
                theirs: term,
                ours: self.term,
            });
        }
        if let Some(other) = self.voted_for
            && other != candidate
            && self.enforces(Rule::OneVote)
        {
            return Some(Refusal::AlreadyVoted { candidate: other });
        }
        self.reason_to_refuse_candidate(last_log)
    }

    /// The reasons to refuse a candidate that do not depend on its term. They apply to votes and pre-votes.
    pub(crate) fn reason_to_refuse_candidate(&self, last_log: (Term, Index)) -> Option<Refusal> {
        if !self.configuration.is_voter(self.id) && !self.enforces(Rule::LearnersVote) {
            return Some(Refusal::NoVote);
        }
        self.reason_log_is_behind(last_log)
    }

    /// Returns a refusal if this server's log is more up to date than the candidate's (§5.4.1). The log with the later last term is more up
    /// to date. If the last terms are equal, the longer log is.
    fn reason_log_is_behind(&self, (their_term, their_index): (Term, Index)) -> Option<Refusal> {
        let (our_term, our_index) = (self.log.last_term(), self.log.last_index());
        let ahead = if self.enforces(Rule::TermBeforeIndex) {
            (our_term, our_index) > (their_term, their_index)
        } else {
            (our_index, our_term) > (their_index, their_term)
        };
        (ahead && self.enforces(Rule::UpToDateVote)).then_some(Refusal::LogBehind {
            their_index,
            their_term,
            our_index,
            our_term,
        })
    }

    /// Refuses a vote because a leader is alive. The candidate's term is ignored (thesis 4.2.3).
    pub(crate) fn refuse_vote_while_leader_is_alive(&mut self, candidate: NodeId, out: &mut Vec<Output>) {
        let because = Refusal::HearsLeader { leader: self.leader };
        out.push(Output::Note(Note::VoteRefused { candidate, because }));
        self.send_when_term_durable(candidate, Body::RequestVoteReply { granted: false }, out);
    }

    /// Votes for a candidate in the current term. The caller writes the vote to disk.
    fn vote_for(&mut self, candidate: NodeId, out: &mut Vec<Output>) {
        self.voted_for = Some(candidate);
        out.push(Output::Note(Note::VoteGranted { candidate }));
    }

    /// Handles the reply to this candidate's RequestVote.
    pub(crate) fn on_request_vote_reply(
        &mut self,
        from: NodeId,
        term: Term,
        granted: bool,
        out: &mut Vec<Output>,
    ) {
        if term < self.term && self.enforces(Rule::VotesOfThisTerm) {
            self.ignore(from, IgnoredBecause::StaleTerm, out);
        } else if self.role != Role::Candidate {
            self.ignore(from, IgnoredBecause::NotWaiting, out);
        } else if granted {
            self.count_vote(from, out);
        }
    }

    /// Counts a vote. With a majority, a candidate becomes leader and a pre-candidate starts an election.
    pub(crate) fn count_vote(&mut self, voter: NodeId, out: &mut Vec<Output>) {
        let place = match self.votes.binary_search(&voter) {
            Ok(_) if self.enforces(Rule::CountVotersOnce) => {
                return self.ignore(voter, IgnoredBecause::NothingNew, out);
            }
            Ok(place) | Err(place) => place,
        };
        self.votes.insert(place, voter);
        out.push(Output::Note(Note::VoteCounted { voter }));
        let slack = u32::from(!self.enforces(Rule::ElectionMajority));
        if self.has_votes(slack as usize) {
            if self.role == Role::PreCandidate {
                self.start_election(false, out);
            } else {
                self.become_leader(out);
            }
        }
    }
}

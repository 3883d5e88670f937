//! The checks that a server makes on a message. This file knows their order and their values, and the core gives the answers: a check
//! fails if the core refuses the message for that reason. If the rule is off, the core is asked again with the rule on.

use super::check::{CheckQuestion, RaftCheck};
use super::commit_checks::{ConfirmedCopies, majorities};
use super::replayed::ReplayedStep;
use raft_core::{Body, IgnoredBecause, Index, Message, Note, Output, Raft, Refusal, Role, Rule, Term};

/// The most entries of one message that are listed.
pub(crate) const LISTED_ENTRIES: u64 = 8;

/// The checks of the step that handled this message, up to the one that stopped it.
pub(crate) fn message_checks(replayed: &ReplayedStep<'_>, message: &Message) -> Vec<RaftCheck> {
    let mut list = CheckList {
        replayed,
        receiver: &replayed.step.before,
        message,
        checks: Vec::new(),
    };
    list.add_all();
    list.checks
}

struct CheckList<'a> {
    replayed: &'a ReplayedStep<'a>,
    /// The receiver before the message.
    receiver: &'a Raft,
    message: &'a Message,
    checks: Vec<RaftCheck>,
}

/// Methods that return an `Option` return `None` when the receiver checks nothing more.
impl CheckList<'_> {
    fn add_all(&mut self) -> Option<()> {
        let Message {
            from, term, ref body, ..
        } = *self.message;
        let is_stranger = !self.receiver.configuration().is_member(from) && !body.is_reply();
        if is_stranger || objects(self.replayed, &CheckQuestion::Member) {
            self.ask(CheckQuestion::Member, is_stranger.then_some(Rule::ServeStrangers))
                .passed = false;
            self.proceed()?;
        }
        match *body {
            Body::RequestVote {
                last_log_index,
                last_log_term,
                transfer,
            } => {
                if self.receiver.config().stickiness && !transfer {
                    self.no_leader(Rule::LeaderStickiness)?;
                }
                self.term(term, None)?;
                self.vote_free(term, Some(Rule::OneVote))?;
                self.up_to_date(last_log_term, last_log_index)
            }
            Body::PreVote {
                last_log_index,
                last_log_term,
            } => {
                let proposed = Term(term.0.saturating_add(1));
                self.term(proposed, None)?;
                self.vote_free(proposed, None)?;
                self.no_leader(Rule::PreVoteStickiness)?;
                self.up_to_date(last_log_term, last_log_index)
            }
            Body::RequestVoteReply { granted } => {
                self.term(term, Some(Rule::VotesOfThisTerm))?;
                self.vote(Role::Candidate, granted)
            }
            Body::PreVoteReply { granted, asked_in } => {
                self.term(if self.adopts_term() { term } else { asked_in }, None)?;
                self.vote(Role::PreCandidate, granted)
            }
            Body::AppendEntries {
                prev_log_index,
                prev_log_term,
                ref entries,
                leader_commit,
                ..
            } => {
                self.term(term, Some(Rule::StaleAppend))?;
                self.role(Role::Follower)?;
                self.append(prev_log_index, prev_log_term, entries.len() as u64, leader_commit);
                None
            }
            Body::InstallSnapshot { ref snapshot } => {
                self.term(term, None)?;
                self.role(Role::Follower)?;
                self.snapshot(snapshot.last_index, snapshot.last_term);
                None
            }
            Body::AppendEntriesReply { success, .. } => self.acknowledgement(success),
            Body::InstallSnapshotReply { .. } => self.acknowledgement(true),
            Body::TimeoutNow | Body::ReadIndex { .. } | Body::ReadIndexReply { .. } => None,
        }
    }

    /// Adds a check with the core's answer.
    fn ask(&mut self, question: CheckQuestion, rule: Option<Rule>) -> &mut RaftCheck {
        let passed = !objects(&ReplayedStep::new(self.replayed.step, rule.as_slice()), &question);
        let can_stop = !matches!(question, CheckQuestion::NoConflict { .. });
        let stops = can_stop && objects(self.replayed, &question);
        let check = RaftCheck::add(&mut self.checks, question, passed);
        check.stops = stops;
        if let Some(rule) = rule {
            check.required_by(rule, self.receiver);
        }
        check
    }

    fn proceed(&self) -> Option<()> {
        (!self.checks.last()?.stops).then_some(())
    }

    fn adopts_term(&self) -> bool {
        let after = &self.replayed.after;
        after.current_term() > self.receiver.current_term() && after.role() == Role::Follower
    }

    fn term(&mut self, theirs: Term, rule: Option<Rule>) -> Option<()> {
        let (ours, adopts) = (self.receiver.current_term(), self.adopts_term());
        let question = CheckQuestion::Term { theirs, ours, adopts };
        if adopts && self.message.body.is_reply() {
            RaftCheck::add(&mut self.checks, question, false).stops = true;
        } else {
            self.ask(question, rule);
        }
        self.proceed()
    }

    fn no_leader(&mut self, rule: Rule) -> Option<()> {
        let (receiver, now) = (self.receiver, self.replayed.step.now);
        let question = CheckQuestion::NoLeader {
            leader: receiver.leader().map(|id| id.to_string()),
            heard_us: receiver.last_leader_contact().map(|heard| now.since(heard).0),
            timeout_us: receiver.config().election_timeout.min.0,
            timer_left_us: receiver
                .refuses_until_timeout(self.message.from)
                .then_some(self.replayed.step.election_timer_left.0),
        };
        self.ask(question, Some(rule));
        self.proceed()
    }

    fn vote_free(&mut self, term: Term, rule: Option<Rule>) -> Option<()> {
        let vote = self
            .receiver
            .voted_for()
            .filter(|_| term == self.receiver.current_term());
        let voted_for = vote.map(|id| id.to_string());
        self.ask(CheckQuestion::VoteFree { term, voted_for }, rule);
        self.proceed()
    }

    fn up_to_date(&mut self, their_term: Term, their_index: Index) -> Option<()> {
        if objects(self.replayed, &CheckQuestion::Voter) {
            self.ask(CheckQuestion::Voter, Some(Rule::LearnersVote)).passed = false;
            return None;
        }
        let (receiver, message) = (self.receiver, self.message);
        let (our_term, our_index) = (receiver.log().last_term(), receiver.log().last_index());
        let question = CheckQuestion::UpToDate {
            their_term,
            their_index,
            our_term,
            our_index,
        };
        let correct = ReplayedStep::new(self.replayed.step, &[Rule::UpToDateVote, Rule::TermBeforeIndex]);
        let is_up_to_date = !objects(&correct, &question);
        let check = self.ask(question, Some(Rule::UpToDateVote));
        check
            .about(message.from, their_index)
            .about(message.to, our_index);
        if check.is_off {
            check.passed = is_up_to_date;
        } else if !receiver.config().rules.enforces(Rule::TermBeforeIndex) {
            check.required_by(Rule::TermBeforeIndex, receiver);
        }
        None
    }

    fn role(&mut self, needed: Role) -> Option<()> {
        let role = self.receiver.role();
        let question = CheckQuestion::Role { role, needed };
        // Only a second leader of the same term does not become a follower, so this is seldom worth a line.
        if needed != Role::Follower || objects(self.replayed, &question) {
            self.ask(question, None);
        }
        self.proceed()
    }

    fn vote(&mut self, role: Role, granted: bool) -> Option<()> {
        self.role(role)?;
        RaftCheck::add(&mut self.checks, CheckQuestion::Granted, granted).stops = !granted;
        self.proceed()?;
        let mut votes = self.receiver.votes().to_vec();
        if votes.contains(&self.message.from) {
            self.ask(CheckQuestion::NewVote, Some(Rule::CountVotersOnce));
            self.proceed()?;
        }
        votes.push(self.message.from);
        let rule = Rule::ElectionMajority;
        let majorities = majorities(self.receiver, self.replayed.configuration(), &votes, rule);
        let wins = self.replayed.after.role() != role;
        RaftCheck::add(&mut self.checks, CheckQuestion::Votes { majorities }, wins)
            .required_by(rule, self.receiver);
        None
    }

    fn append(&mut self, index: Index, theirs: Term, count: u64, leader_commit: Index) {
        let (receiver, message) = (self.receiver, self.message);
        let (ours, last_index) = (receiver.log().term_at(index), receiver.log().last_index());
        let question = CheckQuestion::PreviousEntry {
            index,
            theirs,
            ours,
            last_index,
        };
        // No rule lets a server leave a gap in its log.
        let check = self.ask(question, ours.and(Some(Rule::LogCheck)));
        check
            .about(message.from, index)
            .about(message.to, index.min(last_index));
        let is_refused = check.stops;
        if !is_refused && count > 0 {
            self.no_conflict(index.next(), count);
        }
        let (before, after) = (receiver.commit_index(), self.replayed.after.commit_index());
        if !is_refused || after > before {
            let last_new = Index(index.0 + count);
            let question = CheckQuestion::LeaderCommit {
                leader_commit,
                last_new,
                before,
                after,
            };
            let rule = if is_refused {
                Rule::CommitAfterCheck
            } else {
                Rule::CommitWhatWasSent
            };
            RaftCheck::add(&mut self.checks, question, after > before).required_by(rule, receiver);
        }
    }

    fn no_conflict(&mut self, first: Index, count: u64) {
        let (mut removed_from, mut removed) = (None, 0);
        for note in self.replayed.notes() {
            if let Note::Truncated { from, through } = *note {
                (removed_from, removed) = (Some(from), through.0 + 1 - from.0);
            }
        }
        let appended =
            self.replayed.after.log().last_index().0 + removed - self.receiver.log().last_index().0;
        let question = CheckQuestion::NoConflict {
            first,
            count,
            appended,
            removed_from,
            removed,
        };
        let message = self.message;
        let check = self.ask(question, Some(Rule::TruncateOnConflict));
        for index in first.0..first.0 + count.min(LISTED_ENTRIES) {
            check.about(message.from, Index(index));
        }
        check.about(message.to, removed_from.unwrap_or_default());
    }

    fn snapshot(&mut self, index: Index, theirs: Term) {
        let restores = |step: &ReplayedStep<'_>| {
            step.outputs
                .iter()
                .any(|output| matches!(output, Output::Restore(_)))
        };
        let is_needed = restores(&ReplayedStep::new(self.replayed.step, &[Rule::KeepWhatFollows]));
        let ours = self.receiver.log().term_at(index);
        let question = CheckQuestion::SnapshotNeeded {
            index,
            theirs,
            ours,
            commit_index: self.receiver.commit_index(),
            installs: restores(self.replayed),
        };
        let rule = if is_needed {
            Rule::DropWhatConflicts
        } else {
            Rule::KeepWhatFollows
        };
        let check = RaftCheck::add(&mut self.checks, question, is_needed).required_by(rule, self.receiver);
        if ours.is_some() {
            check.about(self.message.to, index);
        }
    }

    fn acknowledgement(&mut self, success: bool) -> Option<()> {
        self.term(self.message.term, Some(Rule::StaleAck))?;
        self.role(Role::Leader)?;
        let (leader, from) = (self.receiver, self.message.from);
        let known = leader.progress().iter().find(|known| known.server == from)?;
        let (match_before, next_before) = (known.match_index, known.next_index);
        let (mut match_after, mut next_after) = (match_before, next_before);
        for note in self.replayed.notes() {
            if let Note::Progress {
                match_index,
                next_index,
                ..
            } = *note
            {
                (match_after, next_after) = (match_index, next_index);
            }
        }
        let question = CheckQuestion::Progress {
            success,
            match_before,
            match_after,
            next_before,
            next_after,
        };
        self.ask(question, None).passed = (match_after, next_after) != (match_before, next_before);
        if match_after > match_before.max(leader.commit_index()) {
            // A majority may have only some of the acknowledged entries.
            let committed = self.replayed.after.commit_index();
            let index = if committed > leader.commit_index() {
                committed
            } else {
                match_after
            };
            ConfirmedCopies::during(self.replayed).check(
                index,
                leader.log().term_at(index)?,
                &mut self.checks,
            );
        }
        None
    }
}

/// Whether the core has reported that this check failed.
fn objects(replayed: &ReplayedStep<'_>, question: &CheckQuestion) -> bool {
    use CheckQuestion as Q;
    replayed.notes().any(|note| match note {
        Note::VoteRefused { because, .. } | Note::AppendRefused { because, .. } => match because {
            Refusal::StaleTerm { .. } => matches!(question, Q::Term { .. }),
            Refusal::AlreadyVoted { .. } => matches!(question, Q::VoteFree { .. }),
            Refusal::LogBehind { .. } => matches!(question, Q::UpToDate { .. }),
            Refusal::NoVote => matches!(question, Q::Voter),
            Refusal::HearsLeader { .. } => matches!(question, Q::NoLeader { .. }),
            Refusal::LogTooShort { .. } | Refusal::TermMismatch { .. } => {
                matches!(question, Q::PreviousEntry { .. })
            }
        },
        Note::Ignored { because, .. } => match because {
            IgnoredBecause::Stranger => matches!(question, Q::Member),
            IgnoredBecause::StaleTerm => matches!(question, Q::Term { .. }),
            IgnoredBecause::NotWaiting => matches!(question, Q::Role { .. }),
            IgnoredBecause::NothingNew => matches!(question, Q::NewVote | Q::Progress { .. }),
            IgnoredBecause::Impossible => matches!(
                question,
                Q::Role {
                    needed: Role::Follower,
                    ..
                } | Q::Progress { .. }
            ),
        },
        Note::Truncated { .. } => matches!(question, Q::NoConflict { .. }),
        _ => false,
    })
}

//! Who voted for a candidate, and why the others did not.

use super::player::Player;
use super::report::{Played, Report};
use raft_core::{Configuration, IgnoredBecause, NodeId, Note, Refusal, Role, Rule, Rules, Term};
use raft_scenario::{
    Absence, Account, Advice, Aside, Headline, MajorityCount, Objection, Reason, Steering, StepOutcome,
    Victory,
};
use raft_trace::{Event, needed_for, voter_lists};

/// A voter's part in one attempt.
#[derive(Clone, Copy, PartialEq)]
enum Ballot {
    Granted,
    Refused(Refusal),
    Absent(Absence),
}

impl Ballot {
    const SILENT: Ballot = Ballot::Absent(Absence::Silent);

    /// Whether no timing could get this vote.
    fn is_final(self) -> bool {
        match self {
            Ballot::Refused(refusal) => matches!(refusal, Refusal::LogBehind { .. } | Refusal::NoVote),
            Ballot::Absent(absence) => absence != Absence::Silent,
            Ballot::Granted => false,
        }
    }

    fn needs_later_term(self) -> bool {
        matches!(
            self,
            Ballot::Refused(Refusal::StaleTerm { .. } | Refusal::AlreadyVoted { .. })
        )
    }
}

#[derive(Clone)]
pub(super) struct VoteTally {
    candidate: NodeId,
    /// The term in which it stood. `None` if it got no further than PreVote.
    term: Option<Term>,
    configuration: Configuration,
    rules: Rules,
    ballots: Vec<(NodeId, Ballot)>,
    /// The voters whose votes have reached the candidate, even if it no longer counted them.
    received: Vec<NodeId>,
    /// The servers that are in `term` and have voted, each with its choice.
    choices: Vec<(NodeId, NodeId)>,
}

impl Player {
    /// Who has voted for the winner of a term. Votes that arrive after the majority count too.
    pub(super) fn victory(&self, server: NodeId, term: Term, attempts: usize) -> Victory {
        let stood = self.events.iter().rposition(|event| {
            matches!(event.event, Event::Noted { server: id, note: Note::Became { role: Role::Candidate, term: of } } if (id, of) == (server, term))
        });
        let (mut granted, mut arrived) = (Vec::new(), Vec::new());
        for (id, note) in self.notes(stood.map_or(0, |place| place + 1)) {
            match *note {
                Note::VoteGranted { candidate } if candidate == server => granted.push(id),
                _ if id != server => {}
                Note::VoteCounted { voter } => arrived.push(voter),
                Note::Ignored {
                    from,
                    because: IgnoredBecause::NotWaiting,
                } if granted.contains(&from) => arrived.push(from),
                Note::Became { role, .. } if role != Role::Leader => break,
                _ => {}
            }
        }
        let voters = self.servers_where(&|id| id != server && arrived.contains(&id));
        Victory {
            server,
            term,
            voters,
            attempts,
        }
    }

    /// The votes of a candidate's latest attempt, from this position of the events on. Fails if it did not stand.
    pub(super) fn tally(&self, candidate: NodeId, since: usize, steering: &Steering) -> Played<VoteTally> {
        let rules = self.world().settings().rules;
        self.require_running(candidate)?;
        let configuration = self.topology.configuration(candidate).clone();
        let mut ballots = vec![Ballot::SILENT; self.topology.ids().count() + 1];
        let (mut has_stood, mut stood_in, mut counts) = (false, None, true);
        let mut granted = Vec::new();
        for (server, note) in self.notes(since) {
            match *note {
                Note::Became { role, term } if server == candidate => {
                    counts = matches!(role, Role::PreCandidate | Role::Candidate);
                    has_stood |= counts;
                    if role == Role::Candidate {
                        stood_in = Some(term);
                        ballots.fill(Ballot::SILENT);
                        granted.clear();
                    }
                }
                Note::VoteCounted { voter } if server == candidate => {
                    ballots[voter.0 as usize] = Ballot::Granted;
                }
                Note::VoteGranted { candidate: chosen } if chosen == candidate => granted.push(server),
                Note::PreVoteGranted { candidate: chosen } if chosen == candidate && stood_in.is_none() => {
                    granted.push(server);
                }
                Note::VoteRefused {
                    candidate: refused,
                    because,
                } if refused == candidate => {
                    ballots[server.0 as usize] = Ballot::Refused(deciding_part(because, rules));
                }
                _ => {}
            }
        }
        if !has_stood {
            return Err(match configuration.is_voter(candidate) {
                true => Report::refused(Objection::UnappliedChange(candidate)),
                false => Report::impossible(Objection::CannotStand(candidate)),
            });
        }
        let is_unheard = |id| !self.topology.connected(candidate, id) && self.reaches(candidate, id);
        let ballot = |id: NodeId| match ballots[id.0 as usize] {
            Ballot::Granted => Ballot::Granted,
            _ if !self.topology.is_up(id) => Ballot::Absent(Absence::Down),
            _ if !self.topology.runs(id) => Ballot::Absent(Absence::Paused),
            Ballot::Refused(_) if is_unheard(id) => Ballot::Absent(Absence::RefusalLost),
            _ if granted.contains(&id) && is_unheard(id) => Ballot::Absent(Absence::VoteLost),
            _ if !self.topology.connected(candidate, id) => Ballot::Absent(Absence::Unreachable),
            // A server that has won or given up no longer counts the votes that arrive.
            _ if !counts && granted.contains(&id) => Ballot::Granted,
            Ballot::SILENT if !steering.among.contains(&id) => Ballot::Absent(Absence::NotAsked),
            other => other,
        };
        let mut choices = Vec::new();
        for server in &self.run.state().servers {
            if Some(server.term) == stood_in
                && let Some(choice) = server.voted_for
            {
                choices.push((server.id, choice));
            }
        }
        let role = stood_in.map_or(Role::PreCandidate, |_| Role::Candidate);
        Ok(VoteTally {
            received: self.witness.votes.received(candidate, role),
            choices,
            candidate,
            term: stood_in,
            ballots: configuration.all_voters().map(|id| (id, ballot(id))).collect(),
            configuration,
            rules,
        })
    }
}

/// Of two logs, keeps only the difference that has decided: their last terms or their lengths. Voters share a reason if that is the same.
fn deciding_part(mut refusal: Refusal, rules: Rules) -> Refusal {
    if let Refusal::LogBehind {
        their_index,
        their_term,
        our_index,
        our_term,
    } = &mut refusal
    {
        let is_by_term = match rules.enforces(Rule::TermBeforeIndex) {
            true => our_term > their_term,
            false => our_index == their_index,
        };
        match is_by_term {
            true => *our_index = *their_index,
            false => *our_term = *their_term,
        }
    }
    refusal
}

/// Why these servers have refused a request of this sender.
pub(super) fn reason_of(servers: Vec<NodeId>, sender: NodeId, refusal: Refusal, rules: Rules) -> Reason {
    match deciding_part(refusal, rules) {
        Refusal::LogBehind {
            their_term, our_term, ..
        } if our_term > their_term => Reason::LaterLog {
            servers,
            last: our_term,
            candidate: (sender, their_term),
        },
        Refusal::LogBehind {
            their_index,
            our_index,
            ..
        } => Reason::LongerLog {
            servers,
            last: our_index,
            candidate: (sender, their_index),
        },
        other => Reason::Refused(servers, other),
    }
}

impl VoteTally {
    fn count(&self, voters: &[NodeId], counts: fn(Ballot) -> bool) -> usize {
        self.ballots
            .iter()
            .filter(|(id, ballot)| voters.contains(id) && counts(*ballot))
            .count()
    }

    /// The list of voters in which these ballots are too few, if there is one.
    fn short_list(&self, counts: fn(Ballot) -> bool) -> Option<&[NodeId]> {
        voter_lists(&self.configuration, self.rules).find(|voters| {
            self.count(voters, counts) < needed_for(Rule::ElectionMajority, voters.len(), self.rules)
        })
    }

    fn share(&self, counts: fn(Ballot) -> bool) -> MajorityCount {
        let share = |voters: &[NodeId]| (self.count(voters, counts), voters.len());
        MajorityCount {
            voters: share(&self.configuration.voters),
            outgoing: voter_lists(&self.configuration, self.rules).nth(1).map(share),
            is_joint: self.configuration.is_joint(),
        }
    }

    /// Whether only its term was too low, as far as the candidate can tell.
    pub(super) fn needs_later_term(&self) -> bool {
        self.ballots.iter().any(|(_, ballot)| ballot.needs_later_term())
            && self.short_list(|ballot| !ballot.is_final()).is_none()
    }

    /// Why `elect` failed.
    pub(super) fn defeat(&self) -> Box<Report> {
        let is_possible = |ballot: Ballot| !ballot.is_final();
        if self.short_list(is_possible).is_none() {
            let mut account = self.lost_round();
            let is_leader =
                |&(id, ballot): &_| ballot == Ballot::Refused(Refusal::HearsLeader { leader: Some(id) });
            if self.ballots.iter().any(is_leader) && self.rules.enforces(Rule::CheckQuorum) {
                account.advice = Some(Advice::CheckQuorum);
            }
            return Report::of(StepOutcome::Failed, vec![account]);
        }
        // If the missing votes have gone to a rival, it would not have helped to ask for them.
        if self.with_given_votes().short_list(is_possible).is_none() {
            let mut account = self.lost_round();
            if self.is_split() {
                account.reasons.push(Reason::SplitVote);
            }
            return Report::of(StepOutcome::Impossible, vec![account]);
        }
        let mut account = self.account(Headline::CannotWin(self.candidate), &|_, ballot| {
            ballot.is_final()
        });
        account
            .reasons
            .push(Reason::AtMost(self.candidate, self.share(is_possible)));
        Report::of(StepOutcome::Impossible, vec![account])
    }

    /// Counts only the votes that have reached the candidate. The steps between `until` and `continue` can lose some.
    pub(super) fn lost_round(&self) -> Account {
        let mut tally = self.clone();
        for (id, ballot) in &mut tally.ballots {
            if self.received.contains(id) {
                *ballot = Ballot::Granted;
            } else if *ballot == Ballot::Granted && *id != self.candidate {
                *ballot = Ballot::SILENT;
            }
        }
        let is_granted = |ballot| ballot == Ballot::Granted;
        let headline = Headline::LosesRound {
            candidate: self.candidate,
            term: self.term,
            votes: tally.share(is_granted),
            had_enough: tally.short_list(is_granted).is_none(),
        };
        tally
            .with_given_votes()
            .account(headline, &|_, ballot| ballot != Ballot::Absent(Absence::NotAsked))
    }

    fn choice_of(&self, voter: NodeId) -> Option<NodeId> {
        let (_, choice) = self.choices.iter().find(|(id, _)| *id == voter)?;
        Some(*choice)
    }

    /// This tally, with a refusal from each voter that was not asked and has voted for a rival in this term.
    fn with_given_votes(&self) -> VoteTally {
        let mut tally = self.clone();
        for (id, ballot) in &mut tally.ballots {
            if *ballot == Ballot::Absent(Absence::NotAsked)
                && let Some(candidate) = self.choice_of(*id)
                && candidate != self.candidate
            {
                *ballot = Ballot::Refused(Refusal::AlreadyVoted { candidate });
            }
        }
        tally
    }

    /// Whether every voter that is up has voted in this term, and no candidate has enough of these votes.
    fn is_split(&self) -> bool {
        let has_enough = |candidate| {
            voter_lists(&self.configuration, self.rules).all(|voters| {
                let votes = voters.iter().filter(|id| self.choice_of(**id) == Some(candidate));
                votes.count() >= needed_for(Rule::ElectionMajority, voters.len(), self.rules)
            })
        };
        self.ballots.iter().all(|&(id, ballot)| match self.choice_of(id) {
            Some(candidate) => !has_enough(candidate),
            None => ballot == Ballot::Absent(Absence::Down),
        })
    }

    /// Why the candidate stands again.
    pub(super) fn lost_attempt(&self) -> Aside {
        Aside::LostAttempt {
            candidate: self.candidate,
            term: self.term,
            reasons: self.reasons(&|_, ballot| matches!(ballot, Ballot::Refused(_))),
        }
    }

    /// Fails if one of these servers did not vote for the winner.
    pub(super) fn require_votes(&self, named: &[NodeId], victory: &Victory) -> Played<()> {
        let mut missing = named.to_vec();
        missing.retain(|id| !self.ballots.contains(&(*id, Ballot::Granted)));
        if missing.is_empty() {
            return Ok(());
        }
        let headline = Headline::WinsWithout(victory.clone(), missing.clone());
        let account = self.account(headline, &|id, _| missing.contains(&id));
        Err(Report::of(StepOutcome::Failed, vec![account]))
    }

    fn account(&self, headline: Headline, is_told: &dyn Fn(NodeId, Ballot) -> bool) -> Account {
        let (mut reasons, mut ignored) = (self.reasons(is_told), Vec::new());
        for &(id, ballot) in &self.ballots {
            if ballot == Ballot::Granted
                && !voter_lists(&self.configuration, self.rules).any(|voters| voters.contains(&id))
            {
                ignored.push(id);
            }
        }
        if !ignored.is_empty() {
            reasons.push(Reason::VotesIgnored(ignored));
        }
        Account {
            headline,
            reasons,
            advice: None,
        }
    }

    /// The reasons of these voters, refusals first.
    fn reasons(&self, is_told: &dyn Fn(NodeId, Ballot) -> bool) -> Vec<Reason> {
        let (mut reasons, mut absences) = (Vec::new(), Vec::new());
        let mut told = self.ballots.clone();
        told.retain(|(id, ballot)| is_told(*id, *ballot));
        for (ballot, ids) in grouped(&told) {
            match ballot {
                Ballot::Refused(because) => reasons.push(reason_of(ids, self.candidate, because, self.rules)),
                Ballot::Absent(absence) => absences.push(Reason::Absent(ids, absence)),
                Ballot::Granted => {}
            }
        }
        reasons.append(&mut absences);
        reasons
    }
}

/// The servers with each ballot, in the order of their ids.
fn grouped(values: &[(NodeId, Ballot)]) -> Vec<(Ballot, Vec<NodeId>)> {
    let mut groups: Vec<(Ballot, Vec<NodeId>)> = Vec::new();
    for &(id, value) in values {
        let Some((_, ids)) = groups.iter_mut().find(|(other, _)| *other == value) else {
            groups.push((value, vec![id]));
            continue;
        };
        if let Err(place) = ids.binary_search(&id) {
            ids.insert(place, id);
        }
    }
    groups
}

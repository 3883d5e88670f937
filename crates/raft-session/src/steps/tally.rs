//! Who voted for a candidate, and why the others did not.

use super::activity::Election;
use super::player::Player;
use super::report::{Played, Report, grouped};
use raft_core::{Configuration, NodeId, Note, Refusal, Role, Rule, Rules, Term};
use raft_scenario::{Absence, Account, Advice, Headline, Objection, Reason, StepOutcome, Victory, VoteCount};
use raft_trace::{needed_for, voter_lists};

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

pub(super) struct VoteTally {
    candidate: NodeId,
    /// The term in which it stood. `None` if it got no further than PreVote.
    term: Option<Term>,
    configuration: Configuration,
    rules: Rules,
    ballots: Vec<(NodeId, Ballot)>,
}

impl Player {
    /// The votes of a candidate's latest attempt. Fails if it did not stand.
    pub(super) fn tally(&self, candidate: NodeId, election: &Election) -> Played<VoteTally> {
        self.require_running(candidate)?;
        let configuration = self.topology.configuration(candidate).clone();
        let mut ballots = vec![Ballot::SILENT; self.topology.ids().count() + 1];
        let (mut has_stood, mut stood_in, mut counts) = (false, None, true);
        let mut granted = Vec::new();
        for (server, note) in self.notes(election.since) {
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
                    ballots[server.0 as usize] = Ballot::Refused(without_needless_details(because));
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
        let ballot = |id: NodeId| match ballots[id.0 as usize] {
            Ballot::Granted => Ballot::Granted,
            _ if !self.topology.is_up(id) => Ballot::Absent(Absence::Down),
            _ if !self.topology.runs(id) => Ballot::Absent(Absence::Paused),
            _ if !self.topology.connected(candidate, id) => Ballot::Absent(Absence::Unreachable),
            // A server that has won or given up no longer counts the votes that arrive.
            _ if !counts && granted.contains(&id) => Ballot::Granted,
            Ballot::SILENT if !election.steering.among.contains(&id) => Ballot::Absent(Absence::NotAsked),
            other => other,
        };
        Ok(VoteTally {
            candidate,
            term: stood_in,
            ballots: configuration.all_voters().map(|id| (id, ballot(id))).collect(),
            configuration,
            rules: self.world().settings().rules,
        })
    }
}

/// Voters whose logs end in the same later term share a reason, however long their logs are.
fn without_needless_details(mut refusal: Refusal) -> Refusal {
    if let Refusal::LogBehind {
        their_index,
        their_term,
        our_index,
        our_term,
    } = &mut refusal
        && our_term > their_term
    {
        *our_index = *their_index;
    }
    refusal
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

    fn share(&self, counts: fn(Ballot) -> bool) -> VoteCount {
        let voters = self.short_list(counts).unwrap_or(&self.configuration.voters);
        VoteCount {
            votes: self.count(voters, counts),
            voters: voters.to_vec(),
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
            if self.ballots.iter().any(is_leader) {
                account.advice = Some(Advice::CheckQuorum);
            }
            return Report::of(StepOutcome::Failed, vec![account]);
        }
        let mut account = self.account(Headline::CannotWin(self.candidate), &|_, ballot| {
            ballot.is_final()
        });
        account.reasons.push(Reason::AtMost(self.share(is_possible)));
        Report::of(StepOutcome::Impossible, vec![account])
    }

    pub(super) fn lost_round(&self) -> Account {
        let is_granted = |ballot| ballot == Ballot::Granted;
        let headline = Headline::LosesRound {
            candidate: self.candidate,
            term: self.term,
            votes: self.share(is_granted),
            had_enough: self.short_list(is_granted).is_none(),
        };
        self.account(headline, &|_, ballot| ballot != Ballot::Absent(Absence::NotAsked))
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

    /// Gives the reasons of these voters, refusals first.
    fn account(&self, headline: Headline, is_told: &dyn Fn(NodeId, Ballot) -> bool) -> Account {
        let (mut account, mut absences) = (Account::from(headline), Vec::new());
        let mut told = self.ballots.clone();
        told.retain(|(id, ballot)| is_told(*id, *ballot));
        for (ballot, ids) in grouped(&told) {
            match ballot {
                Ballot::Refused(because) => account.reasons.push(Reason::Refused(ids, because)),
                Ballot::Absent(absence) => absences.push(Reason::Absent(ids, absence)),
                Ballot::Granted => {}
            }
        }
        account.reasons.append(&mut absences);
        account
    }
}

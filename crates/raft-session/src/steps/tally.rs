//! Who voted for a candidate, and why the others did not.

use super::activity::Election;
use super::player::{Played, Player, Report};
use super::words::{grouped, list};
use raft_core::{Configuration, NodeId, Note, Refusal, Role, Rule, Rules, Term};
use raft_trace::{needed_for, voter_lists};

/// A voter's part in one attempt.
#[derive(Clone, Copy, PartialEq)]
enum Ballot {
    Granted,
    Refused(Refusal),
    Down,
    Paused,
    Unreachable,
    NotAsked,
    /// The request or the vote was lost or held.
    Silent,
}

impl Ballot {
    /// Whether no timing could get this vote.
    fn is_final(self) -> bool {
        match self {
            Ballot::Refused(refusal) => matches!(refusal, Refusal::LogBehind { .. } | Refusal::NoVote),
            Ballot::Down | Ballot::Paused | Ballot::Unreachable | Ballot::NotAsked => true,
            Ballot::Granted | Ballot::Silent => false,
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
        let mut ballots = vec![Ballot::Silent; self.topology.ids().count() + 1];
        let (mut has_stood, mut stood_in, mut counts) = (false, None, true);
        let mut granted = Vec::new();
        for (server, note) in self.notes(election.since) {
            match *note {
                Note::Became { role, term } if server == candidate => {
                    counts = matches!(role, Role::PreCandidate | Role::Candidate);
                    has_stood |= counts;
                    if role == Role::Candidate {
                        stood_in = Some(term);
                        ballots.fill(Ballot::Silent);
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
                true => Report::failed(format!(
                    "{candidate} does not stand: it must first apply a membership change."
                )),
                false => Report::impossible(format!(
                    "{candidate} cannot stand: it is not a voter in its own configuration."
                )),
            });
        }
        let ballot = |id: NodeId| match ballots[id.0 as usize] {
            Ballot::Granted => Ballot::Granted,
            _ if !self.topology.is_up(id) => Ballot::Down,
            _ if !self.topology.runs(id) => Ballot::Paused,
            _ if !self.topology.connected(candidate, id) => Ballot::Unreachable,
            // A server that has won or given up no longer counts the votes that arrive.
            _ if !counts && granted.contains(&id) => Ballot::Granted,
            Ballot::Silent if !election.steering.among.contains(&id) => Ballot::NotAsked,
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

/// Voters whose logs end in the same later term share a sentence, however long their logs are.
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

    /// `2 of 5 votes`. During joint consensus, that is the list of voters which falls short.
    fn share(&self, counts: fn(Ballot) -> bool, noun: &str) -> String {
        let voters = self.short_list(counts).unwrap_or(&self.configuration.voters);
        let share = format!("{} of {} {noun}", self.count(voters, counts), voters.len());
        match self.configuration.is_joint() {
            true => format!("{share} among {}", list(voters)),
            false => share,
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
            let mut sentence = self.lost_round();
            if self
                .ballots
                .iter()
                .any(|&(id, ballot)| ballot == Ballot::Refused(Refusal::HearsLeader { leader: Some(id) }))
            {
                sentence += " A leader refuses until it restarts, or steps down with “set check-quorum on”.";
            }
            return Report::failed(sentence);
        }
        Report::impossible(format!(
            "{} cannot win.{} It can get at most {}.",
            self.candidate,
            self.reasons(&|_, ballot| ballot.is_final()),
            self.share(is_possible, "votes")
        ))
    }

    pub(super) fn lost_round(&self) -> String {
        let is_granted = |ballot| ballot == Ballot::Granted;
        let votes = match self.term {
            Some(term) => format!("{} in term {}", self.share(is_granted, "votes"), term.0),
            None => self.share(is_granted, "pre-votes"),
        };
        let end = match (self.short_list(is_granted), self.term) {
            (None, _) => "but steps down",
            (_, Some(_)) => "and does not win",
            (_, None) => "and starts no election",
        };
        let reasons = self.reasons(&|_, ballot| ballot != Ballot::NotAsked);
        format!("{} gets {votes}, {end}.{reasons}", self.candidate)
    }

    /// The end of a sentence about those of these servers that did not vote for the winner.
    pub(super) fn missing_votes(&self, named: &[NodeId]) -> Option<String> {
        let mut missing = named.to_vec();
        missing.retain(|id| !self.ballots.contains(&(*id, Ballot::Granted)));
        if missing.is_empty() {
            return None;
        }
        Some(format!(
            "without {}.{}",
            list(&missing),
            self.reasons(&|id, _| missing.contains(&id))
        ))
    }

    /// A blank and a sentence for each reason, refusals first.
    fn reasons(&self, is_told: &dyn Fn(NodeId, Ballot) -> bool) -> String {
        let (mut refusals, mut others) = (String::new(), String::new());
        let mut told = self.ballots.clone();
        told.retain(|(id, ballot)| *ballot != Ballot::Granted && is_told(*id, *ballot));
        for (ballot, ids) in grouped(&told) {
            let sentences = if matches!(ballot, Ballot::Refused(_)) {
                &mut refusals
            } else {
                &mut others
            };
            *sentences += &format!(" {}.", reason(ballot, &ids));
        }
        refusals + &others
    }
}

fn reason(ballot: Ballot, ids: &[NodeId]) -> String {
    let (who, is) = (list(ids), if ids.len() == 1 { "is" } else { "are" });
    match ballot {
        Ballot::Refused(because) => refusal(because, ids),
        Ballot::Down => format!("{who} {is} down"),
        Ballot::Paused => format!("{who} {is} paused"),
        Ballot::Unreachable => format!("{who} {is} unreachable"),
        Ballot::NotAsked => format!("{who} {is} not asked"),
        Ballot::Silent | Ballot::Granted => format!("No answer arrives from {who}"),
    }
}

/// Why these servers refuse a request. "Its" refers to the sender.
pub(super) fn refusal(because: Refusal, ids: &[NodeId]) -> String {
    let who = list(ids);
    let (is, has, logs_end) = match ids {
        [_] => ("is", "has", format!("The log of {who} ends")),
        _ => ("are", "have", format!("The logs of {who} end")),
    };
    match because {
        Refusal::LogBehind {
            their_term, our_term, ..
        } if our_term > their_term => match their_term {
            Term(0) => format!("{logs_end} in term {}, and its own is empty", our_term.0),
            Term(own) => format!("{logs_end} in term {}, and its own in term {own}", our_term.0),
        },
        Refusal::LogBehind {
            their_index,
            our_index,
            ..
        } => {
            format!(
                "{logs_end} at index {}, and its own at index {}",
                our_index.0, their_index.0
            )
        }
        Refusal::StaleTerm { ours, .. } => format!("{who} {is} already in term {}", ours.0),
        Refusal::AlreadyVoted { candidate } if ids == [candidate] => format!("{who} has voted for itself"),
        Refusal::AlreadyVoted { candidate } => format!("{who} {has} voted for {candidate}"),
        Refusal::NoVote => format!("{who} {has} no vote"),
        Refusal::HearsLeader { leader: Some(leader) } if ids == [leader] => {
            format!("{who} still acts as the leader")
        }
        Refusal::HearsLeader { leader: Some(leader) } => format!("For {who}, {leader} is still the leader"),
        Refusal::HearsLeader { leader: None } => format!("{who} may have heard from a leader recently"),
        Refusal::LogTooShort { prev_log_index, .. } => format!("{who} {has} no entry {}", prev_log_index.0),
        Refusal::TermMismatch { prev_log_index, .. } => {
            format!("{who} {has} a different entry {}", prev_log_index.0)
        }
    }
}

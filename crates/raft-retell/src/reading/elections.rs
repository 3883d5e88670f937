//! The elections of the original run: all that were won, and those lost ones that are news.

use super::Reader;
use crate::acts::{Beat, Candidacy, Interruption, OriginalMove, Place};
use crate::unfinished::{open_elections, vote_kinds};
use raft_core::{NodeId, Note, Refusal, Role, Timer};
use raft_trace::{Event, Topology};

/// One attempt of a candidate, with its PreVote.
struct Round {
    candidate: NodeId,
    began: Place,
    /// Where its first request arrived.
    answered: Option<Place>,
    /// Whether a command fired the timer, and whether a transfer replaced it.
    is_commanded: bool,
    is_handed_over: bool,
    is_in_pre_vote: bool,
    /// Whether a server has answered its latest requests. Those of a PreVote that is over do not count.
    has_answer: bool,
    /// Whether the candidate has had a leader since its previous round.
    is_first: bool,
    /// Whether a step stands for it already.
    is_told: bool,
    voters: Vec<NodeId>,
    /// Who answered it, and had not voted for a rival.
    asked: Vec<NodeId>,
    /// The positions of the beats that its requests have caused.
    effects: Vec<usize>,
}

#[derive(Default)]
pub(super) struct Elections {
    rounds: Vec<Round>,
    /// The servers that have not had a leader since their latest round.
    leaderless: Vec<NodeId>,
}

impl Elections {
    fn latest(&mut self, candidate: NodeId) -> Option<&mut Round> {
        self.rounds.iter_mut().rfind(|round| round.candidate == candidate)
    }

    pub(super) fn note_effect(&mut self, candidate: NodeId, beat: usize) {
        if let Some(round) = self.latest(candidate).filter(|round| !round.is_told) {
            round.effects.push(beat);
        }
    }

    pub(super) fn count_as_told(&mut self) {
        for round in &mut self.rounds {
            round.is_told = true;
            round.is_commanded = false;
            round.effects.clear();
        }
        self.leaderless.clear();
    }

    fn note_answer(&mut self, now: Place, candidate: NodeId, voter: NodeId, has_voted_for_rival: bool) {
        let Some(round) = self.latest(candidate).filter(|_| voter != candidate) else {
            return;
        };
        round.answered.get_or_insert(now);
        round.has_answer = true;
        round.asked.retain(|id| *id != voter);
        if !has_voted_for_rival {
            round.asked.push(voter);
            round.asked.sort();
        }
    }
}

impl Reader {
    /// Returns the place of a victory, if this moment has one.
    pub(super) fn read_election(&mut self, events: &[Event], is_commanded: bool) -> Option<Place> {
        let (mut has_timed_out, mut victory) = (false, None);
        for event in events {
            let (server, note) = match *event {
                Event::Noted { server, ref note } => (server, note),
                Event::TimerFired { timer, .. } => {
                    has_timed_out |= timer == Timer::Election;
                    continue;
                }
                _ => continue,
            };
            match *note {
                Note::Became {
                    role: role @ (Role::PreCandidate | Role::Candidate),
                    ..
                } => {
                    self.stand(server, role, has_timed_out, is_commanded);
                    has_timed_out = false;
                }
                Note::Became {
                    role: Role::Leader, ..
                } => victory = self.win(server),
                Note::LeaderKnown { .. } => self.elections.leaderless.retain(|id| *id != server),
                Note::VoteGranted { candidate } | Note::PreVoteGranted { candidate } => {
                    self.elections.note_answer(self.now, candidate, server, false);
                }
                Note::VoteRefused { candidate, because } => {
                    let has_voted = matches!(because, Refusal::AlreadyVoted { .. });
                    self.elections.note_answer(self.now, candidate, server, has_voted);
                }
                Note::VoteCounted { voter } if voter != server => {
                    if let Some(round) = self.elections.latest(server) {
                        round.voters.push(voter);
                    }
                }
                _ => {}
            }
        }
        victory
    }

    fn stand(&mut self, candidate: NodeId, role: Role, has_timed_out: bool, is_commanded: bool) {
        if let Some(round) = self.elections.latest(candidate)
            && round.is_in_pre_vote
            && !has_timed_out
        {
            round.is_in_pre_vote = false;
            round.has_answer = false;
            round.voters.clear();
            return;
        }
        let is_first = !self.elections.leaderless.contains(&candidate);
        if is_first {
            self.elections.leaderless.push(candidate);
        }
        // While a run is steered, or to choose its first leader, a command stands in for the timer.
        let has_had_leader = !self.followed.chronicle.leaders.is_empty();
        let is_steered = self.followed.run.world().steering().is_some();
        self.elections.rounds.push(Round {
            candidate,
            began: self.now,
            answered: None,
            is_commanded: is_commanded && has_had_leader && !is_steered,
            is_handed_over: !has_timed_out,
            is_in_pre_vote: role == Role::PreCandidate,
            has_answer: false,
            is_first: is_first || is_commanded,
            is_told: false,
            voters: Vec::new(),
            asked: Vec::new(),
            effects: Vec::new(),
        });
    }

    fn win(&mut self, candidate: NodeId) -> Option<Place> {
        self.elections.leaderless.retain(|id| *id != candidate);
        let round = self.elections.latest(candidate)?;
        round.is_told = true;
        round.voters.sort();
        round.voters.dedup();
        let can_vote = |topology: &Topology| {
            let is_there = |id: &NodeId| topology.runs(*id) && topology.connected(candidate, *id);
            is_there(&candidate) && round.voters.iter().all(is_there)
        };
        // An election can span a fault: S2 votes, the network splits, and S5 wins. The step then comes before the fault.
        let mut place = self.now;
        if !can_vote(&self.followed.topology) {
            let mut meanwhile = (self.before_commands.iter()).filter(|(command, _)| *command > round.began);
            if let Some((command, _)) = meanwhile.rfind(|(_, before)| can_vote(before)) {
                place = command - 1;
            }
        }
        let victory = OriginalMove::Victory(Candidacy {
            candidate,
            with: round.voters.clone(),
            is_commanded: round.is_commanded,
            interruption: None,
        });
        let beat = match round.is_handed_over {
            true => Beat::Consequence(victory),
            false => Beat::Move(victory),
        };
        // What its requests did to the voters is part of the same step.
        for position in round.effects.drain(..) {
            self.beats[position].0 = place;
        }
        self.beats.push((place, beat));
        Some(place)
    }

    fn interruption(&self, round: &Round) -> Option<Interruption> {
        let (request, reply) = vote_kinds(round.is_in_pre_vote);
        let kind = if round.has_answer { reply } else { request };
        let (candidate, topology) = (round.candidate, &self.followed.topology);
        let mut rounds = self.elections.rounds.iter();
        let next = rounds.find(|other| other.candidate == candidate && other.began > round.began);
        if next.is_none() {
            let open = open_elections(self.followed.run.world(), topology);
            if open.iter().any(|election| election.candidate == candidate) {
                return Some(Interruption::RunEnded(kind));
            }
        }
        let mut commands = (self.before_commands.iter()).filter(|(place, _)| *place > round.began);
        let (command, _) = commands.next()?;
        let after = commands.next().map_or(topology, |(_, before)| before);
        let is_stopped = !after.runs(candidate) && next.is_none_or(|next| next.began > *command);
        is_stopped.then_some(Interruption::CandidateStopped(kind))
    }

    /// A candidate that fails again adds nothing to the story, unless a command has changed who hears it.
    pub(super) fn finish_elections(&mut self) {
        let commands_before = |place| {
            self.before_commands
                .partition_point(|(command, _)| *command <= place)
        };
        let mut told: Vec<&Round> = Vec::new();
        for round in self.elections.rounds.iter().filter(|round| !round.is_told) {
            if round.is_first {
                told.retain(|other| other.candidate != round.candidate);
            }
            let commands = commands_before(round.began);
            let is_repeated = told.iter().any(|other| {
                other.candidate == round.candidate
                    && (other.asked == round.asked || commands_before(other.began) == commands)
            });
            let interruption = self.interruption(round);
            if is_repeated && !matches!(interruption, Some(Interruption::RunEnded(_))) {
                continue;
            }
            told.push(round);
            // Entries that overtake the requests can be the reason why it loses.
            let answered = round.answered.filter(|place| commands_before(*place) == commands);
            let place = answered.unwrap_or(round.began);
            for &position in &round.effects {
                if commands_before(self.beats[position].0) == commands {
                    self.beats[position].0 = place;
                }
            }
            let defeat = OriginalMove::Defeat(Candidacy {
                candidate: round.candidate,
                with: round.asked.clone(),
                is_commanded: round.is_commanded,
                interruption,
            });
            self.beats.push(match round.is_handed_over {
                true => (place, Beat::Consequence(defeat)),
                false => (place, Beat::Move(defeat)),
            });
        }
    }
}

//! Why elections fail. The time from the start of one election to the start of the next belongs to what stopped the first.

use super::hearing::Hearing;
use super::mechanism::Mechanism;
use super::quorum::{Away, Missing, Quorum, absence, connected, reaches_majority, runs};
use super::tally::Tally;
use raft_core::{Duration, NodeId, Note, Refusal, Role};
use raft_trace::{ClusterState, Event, LostBecause, MessageId, Packet, WorldTime};

/// The elections during one time without a leader.
#[derive(Clone, Debug)]
pub(super) struct Elections {
    /// How many there were. Pre-votes do not count.
    pub(super) count: u32,
    /// Who asked for votes last, and the voters that it reached then.
    latest: Option<(NodeId, Vec<NodeId>)>,
    /// What has stopped that election, if anything has.
    obstacle: Option<Mechanism>,
    /// The time up to here is counted.
    since: WorldTime,
    tally: Tally,
}

impl Elections {
    pub(super) fn new(since: WorldTime) -> Elections {
        Elections {
            count: 0,
            latest: None,
            obstacle: None,
            since,
            tally: Tally::default(),
        }
    }

    /// Processes an event. `cluster` is the state before it. `voters` is what the last leader counted with, as they are now.
    pub(super) fn observe(
        &mut self,
        (event, at): (&Event, WorldTime),
        voters: &Quorum,
        cluster: &ClusterState,
        hearing: &Hearing,
    ) {
        let obstacle = match event {
            Event::Noted {
                server,
                note: Note::Became { role, .. },
            } if matches!(role, Role::Candidate | Role::PreCandidate) => {
                self.count += u32::from(*role == Role::Candidate);
                return self.begin((*server, at), voters, cluster, hearing);
            }
            Event::Noted {
                server,
                note: Note::VoteRefused { candidate, because },
            } if self.is_by(*candidate) => refused(*candidate, *server, because),
            Event::Lost { message, because } => self.lost(*message, *because, cluster),
            Event::Held { message } => self.lost(*message, LostBecause::Dropped, cluster),
            Event::Crashed { server } | Event::PoweredOff { server, .. } => {
                self.lost_voter(*server, Away::Down)
            }
            Event::Paused { server } => self.lost_voter(*server, Away::Paused),
            _ => None,
        };
        if self.obstacle.is_none() {
            self.obstacle = obstacle;
        }
    }

    /// A time without a majority ends. Unless a server has asked for votes meanwhile, the servers now wait for their first timeout.
    pub(super) fn majority_is_back(&mut self, lacked: &Quorum, since: WorldTime, at: WorldTime) {
        let cause = Mechanism::NoMajority {
            quorum: lacked.clone(),
        };
        if let Some(obstacle) = self.obstacle.clone().filter(|_| self.since < since) {
            self.tally.add(obstacle, since - self.since);
        }
        self.tally.add(cause.clone(), at - since);
        self.since = at;
        if !matches!(self.obstacle, Some(Mechanism::VotersAway { .. })) {
            (self.latest, self.obstacle) = (None, Some(cause));
        }
    }

    /// What has cost most time until now, and how much.
    pub(super) fn main_obstacle(
        &self,
        at: WorldTime,
        cluster: &ClusterState,
        hearing: &Hearing,
    ) -> Option<(Mechanism, Duration)> {
        let mut all = self.clone();
        all.count_time(at, cluster, hearing);
        all.tally.longest()
    }

    fn begin(
        &mut self,
        (candidate, at): (NodeId, WorldTime),
        voters: &Quorum,
        cluster: &ClusterState,
        hearing: &Hearing,
    ) {
        let Some(state) = cluster.server(candidate) else {
            return;
        };
        let is_there = |id: &NodeId| runs(cluster, *id) && connected(cluster, candidate, *id);
        let (reached, away): (Vec<_>, Vec<_>) = state.configuration.all_voters().partition(is_there);
        let can_win = reaches_majority(cluster, candidate);
        let has_majority = voters.may_fail.is_some();
        if has_majority && !can_win && !voters.takes_part(candidate) {
            return; // this does not delay the others
        }
        if has_majority {
            self.count_time(at, cluster, hearing);
        }
        let away = away.into_iter().map(|id| absence(cluster, id)).collect();
        self.obstacle = (!can_win).then_some(Mechanism::VotersAway { candidate, away });
        self.latest = Some((candidate, reached));
    }

    fn count_time(&mut self, at: WorldTime, cluster: &ClusterState, hearing: &Hearing) {
        let time = Duration(at.0.saturating_sub(self.since.0));
        // Answers that are late also lead to refusals, because the next election overtakes them.
        let late = hearing.why_late(cluster, at, time);
        if let Some(cause) = late.or_else(|| self.obstacle.take()) {
            self.tally.add(cause, time);
        }
        self.since = at;
    }

    fn is_by(&self, id: NodeId) -> bool {
        self.latest
            .as_ref()
            .is_some_and(|(candidate, _)| *candidate == id)
    }

    /// A message does not arrive. That matters if it is between the candidate and a voter that it reached.
    fn lost(&self, message: MessageId, because: LostBecause, cluster: &ClusterState) -> Option<Mechanism> {
        let Packet::Raft { message } = &cluster.message(message)?.packet else {
            return None;
        };
        let (candidate, reached) = self.latest.as_ref()?;
        let other = match (message.from, message.to) {
            (from, other) | (other, from) if from == *candidate && reached.contains(&other) => other,
            _ => return None,
        };
        match because {
            LostBecause::Loss | LostBecause::LinkFull | LostBecause::Dropped => Some(Mechanism::LostMessages),
            LostBecause::Cut => self.lost_voter(other, Away::CutOff),
            LostBecause::ReceiverDown => self.lost_voter(message.to, Away::Down),
        }
    }

    /// A server stops taking part in the latest election.
    fn lost_voter(&self, id: NodeId, because: Away) -> Option<Mechanism> {
        let (candidate, reached) = self.latest.as_ref()?;
        let candidate = *candidate;
        if id == candidate {
            return Some(Mechanism::CandidateStopped { candidate });
        }
        let away = vec![Missing { server: id, because }];
        reached
            .contains(&id)
            .then_some(Mechanism::VotersAway { candidate, away })
    }
}

fn refused(candidate: NodeId, voter: NodeId, because: &Refusal) -> Option<Mechanism> {
    match because {
        Refusal::AlreadyVoted { .. } => Some(Mechanism::SplitVotes),
        Refusal::LogBehind { .. } | Refusal::StaleTerm { .. } => {
            Some(Mechanism::CandidateBehind { candidate })
        }
        Refusal::HearsLeader { .. } => Some(Mechanism::VoterHearsLeader { voter }),
        Refusal::NoVote | Refusal::LogTooShort { .. } | Refusal::TermMismatch { .. } => None,
    }
}

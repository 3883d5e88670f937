//! A time without a leader, and what explains it.

use super::hearing::Hearing;
use super::mechanism::Mechanism;
use super::quorum::{Quorum, absence, connected, reaches_majority, runs};
use raft_core::{Duration, NodeId, Note, Refusal, Role};
use raft_trace::{ClusterState, Event, TraceEvent, WorldTime};

/// So many elections for one leader are no chance.
const MANY_ELECTIONS: u32 = 4;

/// A time without a leader.
#[derive(Clone, Debug)]
pub(super) struct Outage {
    pub(super) since: WorldTime,
    /// What took the leader away. `None`: an order, or there had never been a leader.
    trigger: Option<Mechanism>,
    /// The voters as they are now, and since when.
    voters: (WorldTime, Quorum),
    /// For how long there was no majority of voters that run and are connected, before that.
    lacked: Duration,
    /// The longest of these times, and who was missing.
    longest: Option<(Duration, Quorum)>,
    /// How many elections there were. Pre-votes do not count.
    elections: u32,
    /// How often a voter refused, because it had voted for another server.
    rivalries: u32,
    /// Why votes came too late for the latest election in which they did.
    late: Option<Mechanism>,
    /// The latest election that was started while too few voters took part.
    vain: Option<Mechanism>,
}

impl Outage {
    pub(super) fn new(since: WorldTime, trigger: Option<Mechanism>, voters: Quorum) -> Outage {
        Outage {
            since,
            trigger,
            voters: (since, voters),
            lacked: Duration(0),
            longest: None,
            elections: 0,
            rivalries: 0,
            late: None,
            vain: None,
        }
    }

    /// Follows what prevents a new leader. `cluster` is the state before the event.
    pub(super) fn observe(&mut self, event: &TraceEvent, cluster: &ClusterState, hearing: &Hearing) {
        let Event::Noted { server, note } = &event.event else {
            return;
        };
        match note {
            Note::Became {
                role: role @ (Role::Candidate | Role::PreCandidate),
                ..
            } => {
                self.elections += u32::from(*role == Role::Candidate);
                self.late = hearing.why_late(cluster, event.at).or(self.late.take());
                if self.lacks().is_some() && !reaches_majority(cluster, *server) {
                    self.vain = Some(vain_election(cluster, *server));
                }
            }
            Note::VoteRefused {
                because: Refusal::AlreadyVoted { .. },
                ..
            } => self.rivalries += 1,
            _ => {}
        }
    }

    /// The voters that run, or their connections, may have changed.
    pub(super) fn count_voters(&mut self, at: WorldTime, quorum: Quorum) {
        if quorum == self.voters.1 {
            return;
        }
        let (since, before) = std::mem::replace(&mut self.voters, (at, quorum));
        if before.may_fail.is_none() {
            let lasted = at - since;
            self.lacked.0 += lasted.0;
            if self.longest.as_ref().is_none_or(|(longest, _)| *longest < lasted) {
                self.longest = Some((lasted, before));
            }
        }
    }

    /// The voters, if they are no majority now.
    fn lacks(&self) -> Option<(WorldTime, &Quorum)> {
        let (since, quorum) = &self.voters;
        quorum.may_fail.is_none().then_some((*since, quorum))
    }

    /// How it came about, as far as that is known at this time. `None`: it is an ordinary start, or a quick change that the operator wanted.
    pub(super) fn mechanism(
        &self,
        at: WorldTime,
        cluster: &ClusterState,
        hearing: &Hearing,
    ) -> Option<Mechanism> {
        if let Some(quorum) = self.lacked_mostly(at) {
            let quorum = quorum.clone();
            return Some(Mechanism::NoMajority { quorum });
        }
        let silences = |trigger: &&Mechanism| matches!(trigger, Mechanism::SilentFollowers { .. });
        if let Some(trigger) = self
            .trigger
            .as_ref()
            .filter(|one| one.is_disturbance() || silences(one))
        {
            return Some(trigger.clone());
        }
        let lasted = at - self.since;
        let (shortest, longest) = hearing.timeouts?;
        let is_long = lasted.0 >= 2 * longest.0 || self.elections >= MANY_ELECTIONS;
        let is_start = self.since == WorldTime(0);
        let late = hearing.why_late(cluster, at).or_else(|| self.late.clone());
        let is_split = is_long && self.rivalries >= self.elections.max(MANY_ELECTIONS);
        late.filter(|_| is_long || lasted > longest)
            .or(is_split.then_some(Mechanism::SplitVotes))
            .or_else(|| self.trigger.clone())
            .or_else(|| self.vain.clone())
            .or_else(|| {
                (is_long || !is_start && 2 * lasted.0 >= shortest.0).then(|| why_nobody_asks(cluster))
            })
    }

    /// Who was missing, if there was no majority for at least half of the time. If there is none now, those who are missing now.
    fn lacked_mostly(&self, at: WorldTime) -> Option<&Quorum> {
        let current = self.lacks().map(|(since, quorum)| (at - since, quorum));
        let lacked = self.lacked.0 + current.map_or(0, |(lasted, _)| lasted.0);
        let before = self.longest.as_ref().map(|(_, quorum)| quorum);
        let quorum = current.map(|(_, quorum)| quorum).or(before)?;
        (2 * lacked >= (at - self.since).0).then_some(quorum)
    }
}

fn vain_election(cluster: &ClusterState, candidate: NodeId) -> Mechanism {
    let voters = cluster
        .server(candidate)
        .into_iter()
        .flat_map(|state| state.configuration.all_voters());
    let away = voters.filter(|id| !runs(cluster, *id) || !connected(cluster, candidate, *id));
    let away = away.map(|id| absence(cluster, id)).collect();
    Mechanism::VotersAway { candidate, away }
}

/// Why there is no election. A leader that reaches no majority can still keep the servers that it does reach from starting one.
fn why_nobody_asks(cluster: &ClusterState) -> Mechanism {
    let leaders = cluster
        .servers
        .iter()
        .filter(|server| server.role == Role::Leader);
    let mut ids = leaders.map(|server| server.id);
    let stranded = ids.find(|id| runs(cluster, *id) && !reaches_majority(cluster, *id));
    stranded.map_or(Mechanism::Unknown, |leader| Mechanism::LeaderCutOff { leader })
}

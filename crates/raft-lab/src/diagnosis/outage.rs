//! A time without a leader, and what explains it.

use super::elections::Elections;
use super::hearing::Hearing;
use super::mechanism::Mechanism;
use super::quorum::{Quorum, reaches_majority, runs};
use raft_core::{Duration, Role};
use raft_trace::{ClusterState, TraceEvent, WorldTime};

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
    elections: Elections,
}

impl Outage {
    pub(super) fn new(since: WorldTime, trigger: Option<Mechanism>, voters: Quorum) -> Outage {
        Outage {
            since,
            trigger,
            voters: (since, voters),
            lacked: Duration(0),
            longest: None,
            elections: Elections::new(since),
        }
    }

    /// Follows what prevents a new leader. `cluster` is the state before the event.
    pub(super) fn observe(&mut self, event: &TraceEvent, cluster: &ClusterState, hearing: &Hearing) {
        let (_, voters) = &self.voters;
        self.elections
            .observe((&event.event, event.at), voters, cluster, hearing);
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
            self.elections.majority_is_back(&before, since, at);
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

    /// The cause, as far as it is known at this time. `None`: the operator wanted it, or it is an ordinary start.
    pub(super) fn cause(
        &self,
        at: WorldTime,
        cluster: &ClusterState,
        hearing: &Hearing,
    ) -> Option<Mechanism> {
        if let Some(quorum) = self.lacked_mostly(at) {
            let quorum = quorum.clone();
            return Some(Mechanism::NoMajority { quorum });
        }
        let silences = |cause: &&Mechanism| matches!(cause, Mechanism::SilentFollowers { .. });
        let trigger = self.trigger.as_ref();
        if let Some(cause) = trigger.filter(|cause| cause.is_disturbance() || silences(cause)) {
            return Some(cause.clone());
        }
        let lasted = at - self.since;
        let (_, longest) = hearing.timeouts?;
        let is_long = lasted.0 >= 2 * longest.0 || self.elections.count >= MANY_ELECTIONS;
        let obstacle = self.elections.main_obstacle(at, cluster, hearing);
        let is_main = |(cause, time): &(Mechanism, Duration)| {
            let matters = match cause {
                Mechanism::VotersAway { .. } => true, // it costs a whole timeout
                Mechanism::SlowDisks | Mechanism::SlowLinks | Mechanism::VotersDisks { .. } => {
                    lasted > longest
                }
                _ => false,
            };
            (is_long || matters) && 3 * time.0 >= lasted.0
        };
        match obstacle {
            Some(main) if is_main(&main) => Some(main.0),
            _ if trigger.is_some() => trigger.cloned(),
            _ => is_long.then(|| obstacle.map_or_else(|| why_nobody_asks(cluster), |(cause, _)| cause)),
        }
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

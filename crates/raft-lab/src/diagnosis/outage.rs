//! A time without a leader, and what explains it.

use super::facts::RunFacts;
use super::hearing::Hearing;
use super::mechanism::Mechanism;
use super::quorum::{Quorum, absence, deaf_leader, is_cut_off};
use raft_core::{Duration, NodeId, Note, Refusal, Role, Term};
use raft_trace::{Event, TraceEvent, WorldTime};
use std::collections::BTreeMap;

/// So many elections for one leader are no chance.
const MANY_ELECTIONS: u32 = 4;

/// A time without a working leader.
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
    /// The number of candidates in each term that nobody has won.
    candidates: BTreeMap<Term, u32>,
    /// Whether a majority has followed the old leader all along, although it is cut off.
    is_unnoticed: bool,
    /// The latest leader that was heard but heard no majority, from when, and until when if that has ended.
    deaf: Option<(NodeId, WorldTime, Option<WorldTime>)>,
    /// Why votes came too late for the latest election in which they did.
    late: Option<Mechanism>,
    /// The latest election that was started while too few voters took part.
    vain: Option<Mechanism>,
}

impl Outage {
    pub(super) fn new(since: WorldTime, trigger: Option<Mechanism>, voters: Quorum) -> Outage {
        Outage {
            since,
            is_unnoticed: is_cut_or_none(trigger.as_ref()),
            trigger,
            voters: (since, voters),
            lacked: Duration(0),
            longest: None,
            elections: 0,
            rivalries: 0,
            candidates: BTreeMap::new(),
            deaf: None,
            late: None,
            vain: None,
        }
    }

    /// Follows what prevents a new leader. `facts` is the state before the event.
    pub(super) fn observe(&mut self, event: &TraceEvent, facts: &RunFacts, hearing: &Hearing) {
        let Event::Noted { server, note } = &event.event else {
            return;
        };
        match note {
            Note::Became {
                role: role @ (Role::Candidate | Role::PreCandidate),
                term,
            } => {
                if *role == Role::Candidate && *term > hearing.last_won {
                    *self.candidates.entry(*term).or_default() += 1;
                }
                self.elections += u32::from(*role == Role::Candidate);
                self.late = hearing.why_late(facts, event.at).or(self.late.take());
                if self.lacks().is_some() && !facts.topology.reaches_majority(*server) {
                    self.vain = Some(vain_election(facts, *server));
                }
            }
            Note::VoteRefused {
                because: Refusal::AlreadyVoted { .. },
                ..
            } => self.rivalries += 1,
            Note::Became {
                role: Role::Leader,
                term,
            } => {
                self.candidates.remove(term);
            }
            _ => {}
        }
    }

    /// Faults of one instant count together: `crash S1 S2 S3` can take away the majority just before it stops the leader.
    /// A leader that stops right after it was cut off also counts as stopped.
    pub(super) fn revise_trigger(&mut self, at: WorldTime, trigger: Option<Mechanism>, timeout: Duration) {
        let stops = matches!(
            trigger,
            Some(Mechanism::LeaderStopped { .. } | Mechanism::LeaderPaused { .. })
        );
        let stops_soon = stops && self.is_unnoticed && 4 * (at - self.since).0 < timeout.0;
        if (at == self.since || stops_soon) && is_cut_or_none(self.trigger.as_ref()) {
            self.trigger = trigger;
        }
    }

    /// Who follows whom, or who hears whom, may have changed.
    pub(super) fn look_at_old_leader(&mut self, at: WorldTime, facts: &RunFacts) {
        self.is_unnoticed &= facts.topology.followed_leader().is_some();
        match (deaf_leader(facts), &mut self.deaf) {
            (Some(_), Some((_, _, None))) => {}
            (Some(leader), deaf) => *deaf = Some((leader, at, None)),
            (None, Some((_, _, until @ None))) => *until = Some(at),
            (None, _) => {}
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
    pub(super) fn mechanism(&self, at: WorldTime, facts: &RunFacts, hearing: &Hearing) -> Option<Mechanism> {
        let lasted = at - self.since;
        let (shortest, longest) = hearing.timeouts?;
        // Raft is meant to ride out a cut that is shorter than an election timeout.
        if self.is_unnoticed && lasted <= longest {
            return None;
        }
        if let Some(quorum) = self.lacked_mostly(at) {
            let quorum = quorum.clone();
            return Some(Mechanism::NoMajority { quorum });
        }
        // Only the operator can replace a leader this soon after a cut.
        if matches!(self.trigger, Some(Mechanism::LeaderCutOff { .. })) && 2 * lasted.0 < shortest.0 {
            return None;
        }
        if let Some((leader, since, until)) = self.deaf {
            let deaf = until.unwrap_or(at) - since;
            if deaf > longest && 2 * deaf.0 >= lasted.0 {
                return Some(Mechanism::DeafLeader { leader });
            }
        }
        let silences = |trigger: &&Mechanism| matches!(trigger, Mechanism::SilentFollowers { .. });
        if let Some(trigger) = self
            .trigger
            .as_ref()
            .filter(|one| one.is_disturbance() || silences(one))
        {
            return Some(trigger.clone());
        }

        let is_long = lasted.0 >= 2 * longest.0 || self.elections >= MANY_ELECTIONS;
        // In a large cluster, even an ordinary first election has many candidates.
        let is_unusual = if self.since == WorldTime(0) {
            lasted.0 >= 2 * longest.0
        } else {
            is_long || 2 * lasted.0 >= shortest.0
        };
        let late = hearing.why_late(facts, at).or_else(|| self.late.clone());
        let is_split = is_long
            && self.rivalries >= self.elections.max(MANY_ELECTIONS)
            && self.candidates.values().any(|count| *count > 1);
        late.filter(|_| is_long || lasted > longest)
            .or(is_split.then_some(Mechanism::SplitVotes))
            .or_else(|| self.trigger.clone())
            .or_else(|| self.vain.clone())
            .or_else(|| is_unusual.then(|| why_nobody_asks(facts)))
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

fn is_cut_or_none(trigger: Option<&Mechanism>) -> bool {
    matches!(trigger, None | Some(Mechanism::LeaderCutOff { .. }))
}

fn vain_election(facts: &RunFacts, candidate: NodeId) -> Mechanism {
    let voters = facts
        .server(candidate)
        .into_iter()
        .flat_map(|state| state.configuration.all_voters());
    let away = voters.filter(|id| !facts.topology.runs(*id) || !facts.topology.connected(candidate, *id));
    let away = away.map(|id| absence(facts, id)).collect();
    Mechanism::VotersAway { candidate, away }
}

/// Why there is no election. A leader that reaches no majority can still keep the servers that it does reach from starting one.
fn why_nobody_asks(facts: &RunFacts) -> Mechanism {
    let stranded = facts
        .cluster
        .servers
        .iter()
        .map(|server| server.id)
        .find(|id| is_cut_off(facts, *id));
    stranded.map_or(Mechanism::Unknown, |leader| Mechanism::LeaderCutOff { leader })
}

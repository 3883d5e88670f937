//! Holds the reasoning against a [`Trial`], which can veto it.
//!
//! The reasoning is a second model of the simulator, and knows little about timing and disks. A trial knows all of that, but is only
//! one run: it cannot show that something never happens. So a veto reports what was observed, and only a commit overrules "stuck".
//!
//! A trial draws the same random numbers as the run, so its winner is usually the visitor's next leader. No result here names that winner
//! before the votes are cast, or says when anything happened.

use super::Prospects;
use super::trial::{Incumbent, Trial};
use raft_core::{Duration, NodeId};
use raft_scenario::{Availability, Reason};
use raft_trace::server_set::{ServerSet, contains, only};

/// A leader that has committed a probe must stay in office for this many intervals. A follower that misses it times out within one.
const WATCHED_INTERVALS: u64 = 2;

/// A trial that is cut short still shows something if a leader, or several in turn, have had this long to commit.
const LONG_WAIT: Duration = Duration::secs(1);

/// What the reasoning says about the cluster, as far as a trial can check it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ClusterClaim {
    availability: Availability,
    /// The leader that can commit.
    leader: Option<Incumbent>,
    /// The voters that acknowledge its entries.
    replicas: ServerSet,
    /// Whether the state shows that the leader's own disk will stop it.
    has_failed_disk: bool,
    /// The other leaders that can commit.
    rivals: ServerSet,
}

/// What a trial shows about a [`ClusterClaim`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ClusterFinding {
    /// Nothing contradicts the claim.
    Agrees,
    /// The trial ran out of events before it could tell.
    CutShort,
    /// No probe was committed in this time.
    NoCommit(Duration),
    /// The leader committed no probe, but another server did.
    Replaced,
    /// This leader was deposed.
    Deposed(NodeId),
    /// This leader committed a probe, but not the next one.
    StopsCommitting(NodeId),
    /// The leader commits, but these voters acknowledged no probe in this time.
    Laggards(ServerSet, Duration),
    /// Against the reasoning, this server commits. It leads already.
    Commits(NodeId),
    /// Against the reasoning, a new leader was elected and committed a probe.
    Recovers,
}

impl ClusterClaim {
    pub(crate) fn of(prospects: &Prospects<'_>, availability: Availability) -> ClusterClaim {
        let leader = prospects.working_leader();
        let replicas = leader.map_or(0, |leader| {
            let [new, old] = prospects.quorums.voter_sets(&leader.configuration);
            prospects.acknowledging(leader) & (new | old)
        });
        ClusterClaim {
            availability,
            leader: leader.map(|leader| (leader.id, leader.term)),
            replicas,
            has_failed_disk: leader.is_some_and(|leader| prospects.disk_failure(leader).is_some()),
            rivals: prospects.working_leaders() & !leader.map_or(0, |leader| only(leader.id)),
        }
    }

    /// The claim that this leader keeps committing, whoever acknowledges its entries.
    pub(super) fn commits(leader: Incumbent) -> ClusterClaim {
        ClusterClaim {
            availability: Availability::Commits,
            leader: Some(leader),
            replicas: 0,
            has_failed_disk: false,
            rivals: 0,
        }
    }

    /// The other leaders that do commit. Call this after [`ClusterClaim::check`], with the same trial.
    pub(super) fn check_rivals(&self, trial: &mut Trial) -> ServerSet {
        loop {
            let mut confirmed = 0;
            for (committer, _) in &trial.commits {
                if !trial.winners.contains(committer) {
                    confirmed |= self.rivals & only(committer.0);
                }
            }
            if confirmed == self.rivals || !trial.advance() {
                return confirmed;
            }
        }
    }

    pub(crate) fn check(&self, trial: &mut Trial) -> ClusterFinding {
        // With a rule off, a leader of an earlier term can commit beside the one that the claim is about.
        let decisive = |trial: &Trial| {
            let mut committers = trial.commits.iter().map(|(committer, _)| *committer);
            committers.find(|one| {
                self.leader
                    .is_none_or(|leader| *one == leader || one.1 > leader.1)
            })
        };
        while decisive(trial).is_none() && trial.advance() {}
        let Some(committer) = decisive(trial) else {
            return self.without_commit(trial);
        };
        let is_new = trial.winners.contains(&committer);
        let expects_change = self.availability == Availability::CommitsForNow;
        match self.leader {
            None if !is_new => match watch(trial, committer, 0) {
                ClusterFinding::Agrees | ClusterFinding::CutShort => ClusterFinding::Commits(committer.0),
                finding => finding,
            },
            None if self.availability == Availability::Stuck => ClusterFinding::Recovers,
            None => ClusterFinding::Agrees,
            Some(_) if expects_change && !(is_new && self.has_failed_disk) => ClusterFinding::Agrees,
            Some(leader) if leader == committer => watch(trial, leader, self.replicas),
            Some((id, _)) if id == committer.0 => ClusterFinding::Deposed(id),
            Some(_) => ClusterFinding::Replaced,
        }
    }

    fn without_commit(&self, trial: &Trial) -> ClusterFinding {
        let has_had_leaders = self.leader.is_some() || trial.winners.len() > 2;
        let has_waited = has_had_leaders && trial.elapsed() >= LONG_WAIT || trial.has_seen_all_timeouts();
        if self.availability == Availability::Stuck {
            ClusterFinding::Agrees
        } else if !trial.commits.is_empty() || trial.is_cut_short && !has_waited {
            ClusterFinding::CutShort
        } else {
            ClusterFinding::NoCommit(trial.elapsed())
        }
    }
}

/// Follows a leader that has just committed a probe. It must stay in office, commit another one, and hear from these replicas.
fn watch(trial: &mut Trial, leader: Incumbent, replicas: ServerSet) -> ClusterFinding {
    let (first_commit, earlier) = (trial.elapsed(), trial.commits.len());
    let (_, index) = trial.commits[earlier - 1];
    let watched_until = Duration(first_commit.0 + WATCHED_INTERVALS * trial.interval.0);
    let commits_again = |trial: &Trial| trial.commits[earlier..].iter().any(|(one, _)| *one == leader);
    let has_lasted = |trial: &Trial| trial.elapsed() >= watched_until && commits_again(trial);
    trial.begin_interval();
    loop {
        if !trial.is_in_office(leader) {
            return ClusterFinding::Deposed(leader.0);
        }
        if has_lasted(trial) && trial.lacking(leader.0, index) & replicas == 0 {
            return ClusterFinding::Agrees;
        }
        if !trial.advance() {
            break;
        }
    }
    let laggards = trial.lacking(leader.0, index) & replicas;
    // After a slow first commit, the second one may just not have had enough time.
    let had_time = trial.elapsed().0 > 4 * first_commit.0;
    if trial.is_cut_short && !has_lasted(trial) {
        ClusterFinding::CutShort
    } else if had_time && !commits_again(trial) {
        ClusterFinding::StopsCommitting(leader.0)
    } else if laggards != 0 {
        ClusterFinding::Laggards(laggards, trial.elapsed())
    } else {
        ClusterFinding::Agrees
    }
}

/// Whether the cluster can commit, after the trial has had its say.
pub(crate) struct TriedVerdict {
    pub(crate) availability: Availability,
    /// The server that leads, unless the verdict is about the lack of a leader.
    pub(crate) leader: Option<NodeId>,
    /// The main reason is the last one. But for `NoCommitInTrial` and `ReplacedInTrial` these are the suspects, the likeliest first.
    pub(crate) reasons: Vec<Reason>,
}

impl TriedVerdict {
    pub(crate) fn new(
        prospects: &Prospects<'_>,
        (availability, reasons): (Availability, Vec<Reason>),
        finding: ClusterFinding,
    ) -> TriedVerdict {
        let mut leader = prospects.working_leader().map(|leader| leader.id);
        let (availability, reasons) = match finding {
            ClusterFinding::CutShort if availability == Availability::Commits => {
                (Availability::Untried, reasons)
            }
            ClusterFinding::Agrees | ClusterFinding::CutShort | ClusterFinding::Laggards(..) => {
                (availability, reasons)
            }
            ClusterFinding::NoCommit(time) => {
                (Availability::NoCommitInTrial(time), prospects.suspects(leader))
            }
            ClusterFinding::Replaced => (Availability::ReplacedInTrial, prospects.suspects(leader)),
            ClusterFinding::Deposed(id) | ClusterFinding::StopsCommitting(id) => {
                leader = Some(id);
                let mut reasons = prospects.suspects(leader);
                reasons.push(match finding {
                    ClusterFinding::Deposed(_) => Reason::DeposedInTrial(id),
                    _ => Reason::StopsInTrial(id),
                });
                (Availability::CommitsForNow, reasons)
            }
            ClusterFinding::Commits(id) => {
                leader = Some(id);
                (Availability::Commits, Vec::new())
            }
            ClusterFinding::Recovers => (Availability::NoLeaderYet, vec![Reason::RecoversInTrial]),
        };
        TriedVerdict {
            availability,
            leader,
            reasons,
        }
    }
}

/// What a trial shows about the servers that can lead next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SuccessionFinding {
    /// Nothing contradicts the list.
    Agrees,
    /// The trial ran out of events before a new leader committed.
    CutShort,
    /// The list has candidates, but no probe was committed in this time.
    NoCommit(Duration),
    /// The first winner is not on the list, and it committed a probe.
    OtherWinner,
    /// The candidate for which a majority has voted wins that election, and commits a probe.
    Decided(NodeId),
}

/// Crashes the leader, if there is one, and runs until a new leader commits. `favourite` is a candidate for which a majority has voted.
pub(super) fn check_succession(
    trial: &mut Trial,
    leader: Option<NodeId>,
    candidates: &[NodeId],
    favourite: Option<Incumbent>,
) -> SuccessionFinding {
    if let Some(leader) = leader {
        trial.crash(leader);
    }
    let successor = |trial: &Trial| {
        let mut committers = trial.commits.iter().map(|(committer, _)| *committer);
        committers.find(|one| trial.winners.contains(one))
    };
    while successor(trial).is_none() && trial.advance() {}
    let named = candidates.iter().fold(0, |set, id| set | only(*id));
    match successor(trial) {
        Some(winner) if named == 0 || winner == trial.winners[0] && !contains(named, winner.0) => {
            SuccessionFinding::OtherWinner
        }
        Some(winner) if Some(winner) == favourite && winner == trial.winners[0] => {
            SuccessionFinding::Decided(winner.0)
        }
        None if trial.is_cut_short => SuccessionFinding::CutShort,
        None if named != 0 && trial.commits.is_empty() => SuccessionFinding::NoCommit(trial.elapsed()),
        _ => SuccessionFinding::Agrees,
    }
}

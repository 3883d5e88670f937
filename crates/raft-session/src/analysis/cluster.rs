//! The first line of the analysis: whether the cluster can commit writes.

use super::next_leader::doubt;
use super::spare::{SpareClaim, SpareFinding};
use super::{ClusterClaim, ClusterFinding, NextLeaderDoubt, Prospects, Trials, TriedVerdict};
use crate::step_wording::{self, Phrase};
use crate::view::View;
use raft_core::{Configuration, NodeId, Rule};
use raft_scenario::{Availability, Reason};
use raft_trace::server_set::{ServerSet, only};
use raft_trace::{ServerState, uncommitted_configurations};
use serde::Serialize;

/// One or two split votes are normal.
const MANY_ELECTIONS: u32 = 3;

/// What is possible while the present faults last.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ClusterLine {
    /// Whether all voters work with an unthreatened leader, or elect the run's first one, without heavy loss.
    pub is_well: bool,
    /// The verdict.
    pub state: ClusterStatus,
    /// Why a cluster that seems `Stuck` may still find a leader.
    pub unsure: Option<NextLeaderDoubt>,
    /// What the trial has made of the reasoning.
    pub trial: TrialOutcome,
    /// The length of the trial for `NoCommitInTrial`, or else 0.
    pub no_commit_us: u64,
    /// What in the state may explain `NoCommitInTrial` or `ReplacedInTrial`. It is not among the reasons.
    #[cfg_attr(test, ts(type = "Phrase | null"))]
    suspect: Option<Phrase>,
    /// The leader that can commit, or that seemed to until the trial.
    pub leader: Option<NodeId>,
    /// The other leaders that commit writes too, as after `recover`.
    pub rivals: Vec<NodeId>,
    /// How many more of the leader's followers may stop, whichever voters they are, while it keeps committing.
    pub spare: u32,
    /// The servers whose crash stopped the leader in a trial, although the others were a majority.
    pub needed_in_trial: Vec<NodeId>,
    /// The running servers that do not vote. Any number of them may stop.
    pub non_voters: Vec<NodeId>,
    /// Whether the line counts a voter's stalled disk as a fault that lasts, although every stall ends by itself.
    pub assumes_stall: bool,
    /// The number of voters. In a joint configuration, all three counts are of the list that is worse off.
    pub voters: u32,
    /// How many of them are a majority.
    pub needed: u32,
    /// How many of them are up and not paused.
    pub running: u32,
    /// The main reason for `CommitsForNow` or `Stuck`.
    pub cause: Option<ClusterCause>,
    /// The servers that the cause names, or else the voters that take no part.
    pub servers: Vec<NodeId>,
    /// All reasons, worded as in the result of a `wait`.
    #[cfg_attr(test, ts(type = "Phrase[]"))]
    reasons: Vec<Phrase>,
    /// The length of the timeline's outages that have ended, without the wait for the run's first leader. It is 0 if that length would
    /// mislead, as after an election that was started by hand.
    pub leaderless_us: u64,
    /// The loss on the worst link between running voters if it is heavy, or else 0. A link that loses everything counts as cut.
    pub loss_percent: u32,
    /// How many terms in a row have ended without a winner if they are many, or else 0.
    pub failed_elections: u32,
}

/// Whether the cluster can commit writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum ClusterStatus {
    /// The leader can.
    Commits,
    /// The leader can, unless it is deposed first.
    CommitsForNow,
    /// No leader can, but the next one may.
    NoLeaderYet,
    /// No server can, until a fault ends.
    Stuck,
    /// The state allows a commit, but the trial had none.
    NoCommitInTrial,
    /// The state lets the leader commit, but in the trial another server took over first.
    ReplacedInTrial,
}

/// What a trial has made of the reasoning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum TrialOutcome {
    /// The trial contradicts nothing.
    Agrees,
    /// The trial did less than the reasoning had promised.
    Vetoes,
    /// The trial committed a write, although the reasoning saw no way to do so.
    Overrules,
    /// The trial ran out of events, so the line is only reasoned.
    CutShort,
}

/// Why a cluster is stuck, or its leader may be deposed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum ClusterCause {
    /// The servers are down or paused, and the others are no majority.
    TooFewRunning,
    /// Enough voters run, but no majority is connected.
    NoMajorityConnected,
    /// A majority is connected, but too few of its disks work.
    StalledDisks,
    /// A `hold all` or `drop all` takes the messages.
    Blocked,
    /// The server leads and cannot commit, but its heartbeats prevent an election.
    PreventsElection,
    /// The server refuses writes, because its transfer never ends.
    EndlessTransfer,
    /// The server never resends the entries that its followers missed.
    NeverResends,
    /// Candidates time out before their votes arrive.
    LateVotes,
    /// A majority is connected, but none of its servers can get the votes.
    NobodyCanWin,
    /// The servers get no heartbeats, and their elections reach the others.
    Disrupts,
    /// The servers are in a later term than the leader.
    LaterTerm,
    /// The server steps down when its removal is committed.
    BeingRemoved,
    /// Followers can time out between two heartbeats.
    LateHeartbeats,
    /// The leader refuses writes while it hands over to the server.
    Transferring,
    /// CheckQuorum can depose the leader between two replies.
    ShortQuorumTimeout,
    /// The leader cannot handle its messages as fast as they arrive.
    Overloaded,
    /// The leader was deposed in the trial.
    DeposedInTrial,
    /// The leader committed one write in the trial, but no more.
    StopsInTrial,
}

impl ClusterLine {
    pub(super) fn of(view: &View<'_>, prospects: &Prospects<'_>, trials: &mut Trials<'_>) -> ClusterLine {
        let reasoned = prospects.verdict(0);
        let finding = trials.cluster(ClusterClaim::of(prospects, reasoned.0));
        let TriedVerdict {
            availability,
            leader,
            mut reasons,
        } = TriedVerdict::new(prospects, reasoned, finding);
        let (state, no_commit_us) = status(availability);
        let mut laggards = 0;
        if let ClusterFinding::Laggards(servers, time) = finding {
            laggards = servers;
            reasons.push(Reason::LagInTrial(prospects.ids(servers), time));
        }
        let attendance = Attendance::of(prospects, leader, laggards);
        let (cause, suspect) = attendance.explain(state, &mut reasons);
        let (cause, servers) = cause.unzip();
        let leadership = &view.timeline.leadership;
        let failed_elections = failed_elections(view, leader);
        let is_starting = state == ClusterStatus::NoLeaderYet
            && failed_elections == 0
            && !leadership.was_led_before(view.seq);
        let loss_percent = prospects.heavy_loss(attendance.running);
        let (voters, _) = attendance.worst_list(attendance.running);
        let has_majority = attendance.worst_list(attendance.working).1.is_some();
        // The line names a number only for an unthreatened leader on a reliable network.
        let is_spare_told = availability == Availability::Commits && loss_percent == 0;
        let spare = attendance.spare(is_spare_told, trials);
        let commits = matches!(state, ClusterStatus::Commits | ClusterStatus::CommitsForNow);
        let rivals = if commits { trials.rivals() } else { 0 };
        ClusterLine {
            is_well: (state == ClusterStatus::Commits || is_starting)
                && attendance.absent | spare.needed | rivals == 0
                && loss_percent == 0,
            state,
            unsure: if state == ClusterStatus::Stuck && has_majority {
                doubt(prospects)
            } else {
                None
            },
            trial: TrialOutcome::of(finding),
            no_commit_us,
            suspect: suspect.as_ref().map(step_wording::reason),
            leader,
            rivals: prospects.ids(rivals),
            spare: spare.spare,
            needed_in_trial: prospects.ids(spare.needed),
            non_voters: prospects.ids(attendance.non_voters()),
            assumes_stall: attendance.running & prospects.running(&|server| prospects.is_stalled(server))
                != 0,
            voters: voters.count_ones(),
            needed: attendance.needed(voters),
            running: (voters & attendance.running).count_ones(),
            cause,
            servers: servers.unwrap_or_else(|| prospects.ids(attendance.absent)),
            reasons: reasons.iter().map(step_wording::reason).collect(),
            leaderless_us: leadership
                .measured_leaderless(view.seq, view.at)
                .unwrap_or_default()
                .0,
            loss_percent,
            failed_elections,
        }
    }

    /// The leader, unless it has committed nothing in the trial.
    pub(super) fn committing_leader(&self) -> Option<NodeId> {
        match self.state {
            ClusterStatus::Commits | ClusterStatus::CommitsForNow => self.leader,
            _ => None,
        }
    }
}

impl TrialOutcome {
    fn of(finding: ClusterFinding) -> TrialOutcome {
        match finding {
            ClusterFinding::Agrees => TrialOutcome::Agrees,
            ClusterFinding::CutShort => TrialOutcome::CutShort,
            ClusterFinding::Commits(_) | ClusterFinding::Recovers => TrialOutcome::Overrules,
            ClusterFinding::NoCommit(_)
            | ClusterFinding::Replaced
            | ClusterFinding::Deposed(_)
            | ClusterFinding::StopsCommitting(_)
            | ClusterFinding::Laggards(..) => TrialOutcome::Vetoes,
        }
    }
}

/// The status, and how long the trial waited in vain for a commit.
fn status(availability: Availability) -> (ClusterStatus, u64) {
    match availability {
        Availability::Commits | Availability::Untried => (ClusterStatus::Commits, 0),
        Availability::CommitsForNow | Availability::LeadersChange => (ClusterStatus::CommitsForNow, 0),
        Availability::NoLeaderYet => (ClusterStatus::NoLeaderYet, 0),
        Availability::Stuck => (ClusterStatus::Stuck, 0),
        Availability::NoCommitInTrial(time) => (ClusterStatus::NoCommitInTrial, time.0),
        Availability::ReplacedInTrial => (ClusterStatus::ReplacedInTrial, 0),
    }
}

/// How many elections have failed since the last leader if they are many, or else 0.
fn failed_elections(view: &View<'_>, leader: Option<NodeId>) -> u32 {
    // The latest election is still open.
    let failed = view
        .timeline
        .leadership
        .elections_before(view.seq)
        .saturating_sub(1);
    if leader.is_some() || failed < MANY_ELECTIONS {
        0
    } else {
        failed
    }
}

/// Which voters take part.
struct Attendance<'a> {
    prospects: &'a Prospects<'a>,
    configuration: &'a Configuration,
    leader: Option<&'a ServerState>,
    running: ServerSet,
    /// The running voters that are connected to the leader, or are in the main group.
    connected: ServerSet,
    /// The connected voters that can store entries.
    working: ServerSet,
    absent: ServerSet,
}

impl<'a> Attendance<'a> {
    /// `laggards` have acknowledged nothing in the trial.
    fn of(prospects: &'a Prospects<'a>, leader: Option<NodeId>, laggards: ServerSet) -> Attendance<'a> {
        let leader = leader.and_then(|id| prospects.quorums.cluster.server(id));
        let configuration = leader.map_or(prospects.best_known_configuration(), |leader| {
            &leader.configuration
        });
        let [new, old] = prospects.quorums.voter_sets(configuration);
        let connected = prospects
            .topology
            .main_group(configuration, leader.map(|leader| leader.id));
        let working = match leader {
            Some(leader) => prospects.acknowledging(leader) & !laggards,
            None => connected & prospects.running(&|server| prospects.has_working_disk(server)),
        };
        Attendance {
            prospects,
            configuration,
            leader,
            running: (new | old) & prospects.running(&|_| true),
            connected,
            working,
            absent: (new | old) & !working,
        }
    }

    fn needed(&self, voters: ServerSet) -> u32 {
        if self.leader.is_some() {
            self.prospects.quorums.needed(voters, Rule::CommitMajority)
        } else {
            self.prospects.needed(voters)
        }
    }

    /// The list of voters that can spare the fewest of these servers, and that number. `None` if they are no majority of it.
    fn worst_list(&self, present: ServerSet) -> (ServerSet, Option<u32>) {
        let spare = |voters: ServerSet| (voters & present).count_ones().checked_sub(self.needed(voters));
        let [new, old] = self.prospects.quorums.voter_sets(self.configuration);
        let worst = if old != 0 && spare(old) < spare(new) {
            old
        } else {
            new
        };
        (worst, spare(worst))
    }

    /// Each list of voters of which a majority is needed. With `membership when-applied`, the leader's log can have a list that it does not use yet.
    fn lists(&self) -> Vec<ServerSet> {
        let upcoming = self
            .leader
            .and_then(|leader| uncommitted_configurations(leader).last());
        let mut lists = Vec::new();
        for configuration in upcoming.into_iter().chain([self.configuration]) {
            for voters in self.prospects.quorums.voter_sets(configuration) {
                if voters != 0 && !lists.contains(&voters) {
                    lists.push(voters);
                }
            }
        }
        lists
    }

    fn non_voters(&self) -> ServerSet {
        let mut others = self.prospects.running(&|_| true);
        for voters in self.lists() {
            others &= !voters;
        }
        others
    }

    /// How many of the leader's followers may stop. Without `needs_trial`, this only counts voters.
    fn spare(&self, needs_trial: bool, trials: &mut Trials<'_>) -> SpareFinding {
        let Some(leader) = self.leader else {
            return SpareFinding::default();
        };
        let (mut spare, mut lists) = (u32::MAX, self.lists());
        for voters in &mut lists {
            let needed = self.needed(*voters);
            *voters &= self.working;
            spare = spare.min(voters.count_ones().saturating_sub(needed));
        }
        if !needs_trial {
            return SpareFinding { spare, needed: 0 };
        }
        let leader = (leader.id, leader.term);
        trials.spare(SpareClaim { leader, spare, lists })
    }

    /// Takes the cause, with its servers, and the suspect from the reasons of a verdict, and adds why voters are absent.
    fn explain(
        &self,
        state: ClusterStatus,
        reasons: &mut Vec<Reason>,
    ) -> (Option<(ClusterCause, Vec<NodeId>)>, Option<Reason>) {
        let (mut cause, mut suspect) = (None, None);
        match state {
            ClusterStatus::CommitsForNow | ClusterStatus::Stuck => {
                cause = reasons.last().and_then(|reason| self.cause(reason));
            }
            // The next line says who can win.
            ClusterStatus::NoLeaderYet => reasons.retain(|reason| !matches!(reason, Reason::MayWin(_))),
            ClusterStatus::NoCommitInTrial | ClusterStatus::ReplacedInTrial => {
                suspect = reasons.first().cloned();
            }
            ClusterStatus::Commits => {}
        }
        if state != ClusterStatus::Stuck {
            reasons.append(&mut self.reasons());
        }
        reasons.retain(|reason| Some(reason) != suspect.as_ref());
        (cause, suspect)
    }

    /// Why voters are absent from a cluster that is not stuck.
    fn reasons(&self) -> Vec<Reason> {
        let prospects = self.prospects;
        let silent =
            self.absent & self.connected & prospects.running(&|server| prospects.has_working_disk(server));
        let mut reasons = prospects.absences(self.absent & !silent, self.connected);
        reasons.append(&mut prospects.blocks_among(silent | self.leader.map_or(0, |leader| only(leader.id))));
        reasons
    }

    /// The cause for the last reason of a verdict, and its servers.
    fn cause(&self, reason: &Reason) -> Option<(ClusterCause, Vec<NodeId>)> {
        use ClusterCause::*;
        let is_short = |present| self.worst_list(present).1.is_none();
        let ids = |set| self.prospects.ids(set);
        Some(match reason {
            Reason::Needs(..) if is_short(self.running) => (TooFewRunning, ids(self.absent & !self.running)),
            Reason::Needs(..) if is_short(self.connected) => {
                (NoMajorityConnected, ids(self.absent & !self.connected))
            }
            Reason::Needs(..) => (StalledDisks, ids(self.absent & self.connected)),
            Reason::Blocked(_) => (Blocked, ids(self.absent)),
            Reason::PreventsElection(id) => (PreventsElection, vec![*id]),
            Reason::EndlessTransfer(id) => (EndlessTransfer, vec![*id]),
            Reason::NeverResends(id, _) => (NeverResends, vec![*id]),
            Reason::LateVotes => (LateVotes, ids(self.absent)),
            Reason::NobodyCanWin => (NobodyCanWin, ids(self.absent)),
            Reason::Disrupts(servers) | Reason::AboutToTimeOut(servers) => (Disrupts, servers.clone()),
            Reason::LaterTerm(servers) => (LaterTerm, servers.clone()),
            Reason::BeingRemoved(id) => (BeingRemoved, vec![*id]),
            Reason::LateHeartbeats => (LateHeartbeats, ids(self.absent)),
            Reason::Transferring(_, target) => (Transferring, vec![*target]),
            Reason::ShortQuorumTimeout => (ShortQuorumTimeout, ids(self.absent)),
            Reason::Overloaded => (Overloaded, ids(self.absent)),
            Reason::DeposedInTrial(id) => (DeposedInTrial, vec![*id]),
            Reason::StopsInTrial(id) => (StopsInTrial, vec![*id]),
            _ => return None,
        })
    }
}

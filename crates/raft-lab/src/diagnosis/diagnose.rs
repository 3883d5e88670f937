//! Puts together the diagnosis of a run.

use super::assumptions::{ViolationCause, violation_causes};
use super::crashes::try_crashes;
use super::facts::StaleReads;
use super::investigation::Investigation;
use super::lines::{Lines, ScenarioLine};
use super::mechanism::Mechanism;
use super::not_judged::{NotJudged, OpenQuestion, SearchLimit};
use super::observer::Observer;
use super::quorum::Quorum;
use super::service::{Effect, Service};
use super::trial::Budget;
use super::trouble::Trouble;
use raft_core::{Duration, NodeId};
use raft_scenario::Scenario;
use raft_session::Run;
use raft_session::orders::{RefusedOrder, is_told_by_step};
use raft_trace::{Protocol, WorldTime};

/// What is known about a run up to some time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnosis {
    /// That time.
    pub until: WorldTime,
    /// Who votes now.
    pub quorum: Quorum,
    /// The server that a majority follows now.
    pub leader: Option<NodeId>,
    /// The servers that were removed, but ask for votes now.
    pub removed: Vec<NodeId>,
    /// The orders that nobody carried out, and the commands that had no effect.
    pub refused: Vec<RefusedOrder>,
    /// What went wrong: first what still does, then the longest. Followers that stay behind come last, because clients do not notice them.
    pub troubles: Vec<Trouble>,
    /// The lines that have led to a violation by breaking an assumption of Raft or of its leases.
    pub violation_causes: Vec<ViolationCause>,
    /// The questions that it leaves open.
    pub not_judged: Vec<NotJudged>,
    /// The total time without a working leader. It includes the first election, and other outages that are no trouble.
    pub without_working_leader: Duration,
    /// The longest time from the loss of a working leader until the leader of another term committed its first entry, or had none to
    /// commit. Outages that mostly lacked a majority do not count.
    pub longest_change: Option<Duration>,
    /// How many events the trials for causes may have. Those for remedies may have as many again.
    pub trial_events: u64,
    /// Whether the author wrote steps, for which no remedy is tried.
    pub(super) has_steps: bool,
    /// Whether there is a leader, and every trouble is over.
    pub(super) has_recovered: bool,
    pub(super) stale_reads: Option<StaleReads>,
    /// The lines that were carried out, each with its leader.
    pub(super) lines: Vec<ScenarioLine>,
}

/// Explains a run of this scenario, which the observer has followed until this time. `None` with another protocol than Raft.
#[must_use]
pub fn diagnose(scenario: &Scenario, run: &Run, observer: &Observer, until: WorldTime) -> Option<Diagnosis> {
    if scenario.protocol != Protocol::Raft {
        return None;
    }
    let lines = Lines::of(scenario, until, observer);
    let mut investigation = Investigation::new(
        &lines,
        observer.service(until),
        Budget::of(scenario),
        run.events(),
    );
    let mut not_judged = Vec::new();
    // Without its faults, the timed form of steps is not a healthy run.
    if scenario.steps.is_empty() && investigation.compare_answers(observer).is_err() {
        NotJudged::add(&mut not_judged, OpenQuestion::Answers, SearchLimit::TooLong, None);
    }
    let mut troubles = investigation.troubles(&mut not_judged);
    for trouble in &mut troubles {
        trouble.is_mechanism_current =
            (trouble.lasts || trouble.mechanism.is_disturbance()) && observer.still_holds(&trouble.mechanism);
    }
    let violation_causes = violation_causes(&lines, run.violations(), until, &mut not_judged);
    let mut quorum = observer.able_voters(until, run.world().settings());
    try_crashes(&mut quorum, run.world());
    if quorum.is_lower_bound {
        NotJudged::add(&mut not_judged, OpenQuestion::MayFail, SearchLimit::TooMany, None);
    }
    let mut refused = observer.orders().refused(run.world(), scenario.ends_at());
    refused.retain(|order| !is_told_by_step(scenario, order));
    let service = observer.service(until);
    let has_recovered =
        observer.leader().is_some() && troubles.iter().all(|trouble| is_over(trouble, &service, run));
    Some(Diagnosis {
        until,
        quorum,
        leader: observer.leader(),
        removed: observer.removed_candidates(),
        refused,
        troubles,
        violation_causes,
        not_judged,
        without_working_leader: observer.without_working_leader(until),
        longest_change: observer.longest_change(),
        trial_events: Budget::of(scenario).0,
        has_steps: lines.has_steps,
        has_recovered,
        stale_reads: observer.stale_reads().cloned(),
        lines: lines.all,
    })
}

fn is_over(trouble: &Trouble, service: &Service, run: &Run) -> bool {
    if trouble.lasts || trouble.is_mechanism_current {
        return false;
    }
    if matches!(trouble.effect, Effect::NoLeader | Effect::Behind) {
        return true;
    }
    // Clients also stop waiting when they give up, so recovery takes a later answer or a healed network.
    if service.answers(&trouble.clients, &(trouble.last..service.until)) > 0 {
        return true;
    }
    let cluster = run.state();
    matches!(trouble.mechanism, Mechanism::ClientsCutOff { .. })
        && cluster.groups.is_empty()
        && cluster.cuts.is_empty()
}

impl Diagnosis {
    /// The header, and the commands up to this time.
    pub(super) fn lines_until(&self, at: WorldTime) -> &[ScenarioLine] {
        &self.lines[..self.lines.partition_point(|line| line.at <= Some(at))]
    }
}

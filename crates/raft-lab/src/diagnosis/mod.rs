//! Says what went wrong in a run, which lines of its scenario are the cause, and what helps.
//!
//! 1. The [`Observer`] follows the run. It finds the spells without a leader or without answers, and the [`Mechanism`] of each.
//! 2. [`diagnose`] makes [`Trouble`]s of them. It finds the [`Cause`] of each in trials: runs without some of the scenario's lines.
//! 3. [`remedies`] tries settings and actions in further trials.

mod cause;
mod clients;
mod disks;
mod facts;
mod followers;
mod frame;
mod hearing;
mod investigation;
mod leader_change;
mod lines;
mod mechanism;
mod not_judged;
mod observer;
mod outage;
mod quorum;
mod remedy;
mod reruns;
mod reserve;
mod sentences;
mod service;
mod sign;
mod totals;
mod trial;
mod trouble;
mod waiting;
mod words;

pub use crate::orders::{RefusedOrder, ignored_commands};
pub use cause::Cause;
pub use frame::DiagnosisFrame;
pub use lines::{ScenarioLine, without};
pub use mechanism::{Measured, Mechanism};
pub use not_judged::{NotJudged, OpenQuestion, SearchLimit};
pub use observer::Observer;
pub use quorum::{Away, Missing, Quorum};
pub use remedy::{Remedies, Remedy, When, remedies};
pub use service::Effect;
pub use trouble::{Occurrence, Trouble};

use facts::StaleReads;
use investigation::Investigation;
use lines::Lines;
use raft_core::{Duration, NodeId};
use raft_scenario::Scenario;
use raft_session::Run;
use raft_trace::{Protocol, WorldTime};
use trial::Budget;
use words::plural;

/// More refused orders than this are only counted.
const MOST_ORDERS: usize = 4;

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
    /// The questions that it leaves open.
    pub not_judged: Vec<NotJudged>,
    /// The total time without a working leader. It includes the first election, and other outages that are no trouble.
    pub without_working_leader: Duration,
    /// The longest time from the loss of a working leader until the leader of another term committed its first entry, or had none to
    /// commit. Outages that mostly lacked a majority do not count.
    pub longest_change: Option<Duration>,
    /// How many events the trials for causes may have. Those for remedies may have as many again.
    pub trial_events: u64,
    stale_reads: Option<StaleReads>,
    /// The lines that were carried out, each with its leader.
    lines: Vec<ScenarioLine>,
}

/// Explains a run of this scenario, which the observer has followed until this time. `None` with another protocol than Raft.
#[must_use]
pub fn diagnose(scenario: &Scenario, run: &Run, observer: &Observer, until: WorldTime) -> Option<Diagnosis> {
    if scenario.protocol != Protocol::Raft {
        return None;
    }
    let lines = Lines::of(scenario, until, |at| observer.leader_before(at));
    let mut investigation = Investigation::new(
        &lines,
        observer.service(until),
        Budget::of(scenario),
        run.events(),
    );
    let mut not_judged = Vec::new();
    if investigation.compare_answers(observer).is_err() {
        NotJudged::add(&mut not_judged, OpenQuestion::Answers, SearchLimit::TooLong, None);
    }
    let mut troubles = investigation.troubles(&mut not_judged);
    for trouble in &mut troubles {
        trouble.is_mechanism_current =
            (trouble.lasts || trouble.mechanism.is_disturbance()) && observer.still_holds(&trouble.mechanism);
    }
    let quorum = observer.able_voters(until, run.world().settings());
    if quorum.is_lower_bound {
        NotJudged::add(&mut not_judged, OpenQuestion::MayFail, SearchLimit::TooMany, None);
    }
    Some(Diagnosis {
        until,
        quorum,
        leader: observer.leader(),
        removed: observer.removed_candidates(),
        refused: observer.orders().refused(run.world(), scenario.ends_at()),
        troubles,
        not_judged,
        without_working_leader: observer.without_working_leader(until),
        longest_change: observer.longest_change(),
        trial_events: Budget::of(scenario).0,
        stale_reads: observer.stale_reads().cloned(),
        lines: lines.all,
    })
}

impl Diagnosis {
    /// The header, and the commands up to this time.
    fn lines_until(&self, at: WorldTime) -> &[ScenarioLine] {
        &self.lines[..self.lines.partition_point(|line| line.at <= Some(at))]
    }

    /// What an operator should know beside the troubles and their remedies, in sentences.
    #[must_use]
    pub fn remarks(&self, remedies: &Remedies) -> Vec<String> {
        let mut remarks: Vec<String> = self
            .refused
            .iter()
            .take(MOST_ORDERS)
            .map(RefusedOrder::text)
            .collect();
        if let Some(more @ 1..) = self.refused.len().checked_sub(MOST_ORDERS) {
            remarks.push(format!(
                "The same goes for {}.",
                plural(more as u64, "more command")
            ));
        }
        let is_told = |server| {
            self.troubles
                .iter()
                .any(|trouble| trouble.mechanism == Mechanism::Removed { server })
        };
        for server in self.removed.iter().filter(|server| !is_told(**server)) {
            remarks.push(format!(
                "{server} was removed, but does not know it, and asks for votes."
            ));
        }
        remarks.extend(
            self.not_judged
                .iter()
                .chain(&remedies.not_judged)
                .map(|open| open.text(self.trial_events)),
        );
        if remedies.found.is_empty() && remedies.not_judged.is_empty() && !self.troubles.is_empty() {
            remarks.push("No remedy was found.".into());
        }
        remarks
    }
}

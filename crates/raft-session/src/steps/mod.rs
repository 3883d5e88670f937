//! Resolves steps into a timed script, by playing them once. Sessions, checks, tools and pictures then need only that script.
//!
//! A step only fires timers, chooses which messages arrive, and gives commands. `player.rs` has these means, and `settle.rs` finds out when
//! a step is over. `election.rs`, `replication.rs`, `operations.rs`, `messages.rs`, `wait.rs` and `commands.rs` play the kinds of steps.
//! `fork.rs` lets steps continue a timed run.
//! `changes.rs` compares the cluster before and after a step, and `witness/` notes what no comparison shows, such as causes and waits.
//! `order.rs` sorts all that by time. The results are data, which `step_wording` puts into words.

mod activity;
mod asides;
mod changes;
mod commands;
mod election;
mod fork;
mod implied;
mod lost_messages;
mod lost_writes;
mod luck;
mod messages;
mod operations;
mod order;
mod overtaken;
mod player;
mod queries;
mod replication;
mod report;
mod settle;
mod single;
mod spread;
mod succession;
mod tally;
mod until;
mod wait;
mod witness;

use crate::expectations::actual_among_steps;
use activity::Activity;
use fork::PastReplay;
use player::{Player, TICK};
use raft_scenario::{
    Actual, Aside, Command, Expect, Expected, LEADER, Objection, Scenario, StepAction, StepOutcome,
    StepResult, Timed, ToldStep, Until,
};
use raft_trace::{Property, WorldTime};
use report::{Played, Report};
pub use single::StepPlayer;
use std::cell::RefCell;
use std::fmt;
use std::sync::Arc;

/// Plays the steps of a scenario, and replaces their results, its script and its expectations. Call it after parsing, and again after a
/// change of the header or the steps. A scenario without steps stays as it is.
pub fn resolve_steps(scenario: &mut Scenario) {
    if !scenario.steps.is_empty() {
        *scenario = StepResolver::new(std::mem::take(scenario)).finish();
    }
}

/// The cases of a figure share the time axis of their base, so even `crash S1` alone must leave room for their steps.
const SHORTEST_RUN: WorldTime = WorldTime(10_000);

thread_local! {
    /// The latest text with moves, without its last one, and the resolver at that point. The next text usually adds a move or replaces one.
    static BEFORE_LAST_MOVE: RefCell<Option<(String, Box<StepResolver>)>> = const { RefCell::new(None) };
}

/// [`resolve_steps`], one step at a time.
#[derive(Clone)]
pub struct StepResolver {
    player: Player,
    steps: Vec<ToldStep>,
    next: usize,
    expects: Vec<Expect>,
    /// The first step that did not end while the player was patient.
    endless: Option<usize>,
    /// The position of the last `move` line and the text before it, until the resolver has been saved there.
    save_point: Option<(usize, String)>,
    /// The unfinished replay of the past, if the next step is a fork.
    past: Option<PastReplay>,
}

impl StepResolver {
    /// Takes a scenario with steps.
    #[must_use]
    pub fn new(mut scenario: Scenario) -> StepResolver {
        let save_point = save_point(&scenario);
        let mut steps = std::mem::take(&mut scenario.steps);
        for step in &mut steps {
            step.result = None;
        }
        scenario.script.clear();
        scenario.expects.clear();
        let mut resolver = StepResolver {
            player: Player::new(scenario),
            steps,
            next: 0,
            expects: Vec::new(),
            endless: None,
            save_point,
            past: None,
        };
        resolver.skip_saved_steps();
        resolver
    }

    fn skip_saved_steps(&mut self) {
        if let Some((_, text)) = &self.save_point
            && let Some((known, saved)) = BEFORE_LAST_MOVE.take()
            && text.starts_with(&known)
            && saved.player.scenario.settings == self.player.scenario.settings
        {
            self.steps[..saved.next].clone_from_slice(&saved.steps[..saved.next]);
            (self.player, self.next, self.endless) = (saved.player, saved.next, saved.endless);
        }
    }

    /// Plays the next step, or a piece of the timed past before a fork. Returns false if no step was left to play.
    pub fn play_next(&mut self) -> bool {
        if let Some((_, text)) = self.save_point.take_if(|(position, _)| *position == self.next) {
            BEFORE_LAST_MOVE.set(Some((text, Box::new(self.clone()))));
        }
        let Some(step) = self.steps.get(self.next) else {
            return false;
        };
        if let StepAction::Fork(Some(past)) = &step.action {
            let begin = || PastReplay::unless_known(&self.player.scenario, past);
            self.past = self.past.take().or_else(begin).and_then(PastReplay::advance);
            if self.past.is_some() {
                return true;
            }
        }
        self.player.is_impatient = self.endless.is_some_and(|first| first <= self.next);
        let mut result = self.player.result_of(step);
        // Retries can go on for seconds and still come to rest, and a follower can catch up late. Only the limit shows that they do not.
        // Then all is played once more, and from this step on nothing waits that long.
        let may_be_endless = step.until == Some(Until::Stored)
            || !step.action.is_wait() && (self.player.has_retries() || self.player.witness.is_circling());
        if result.outcome == StepOutcome::Limit && self.endless.is_none() && may_be_endless {
            self.endless = Some(std::mem::take(&mut self.next));
            self.player = Player::new(std::mem::take(&mut self.player.scenario));
            self.expects.clear();
            return true;
        }
        for aside in &mut result.asides {
            if let Aside::Violates {
                violation,
                is_incidental,
                ..
            } = aside
            {
                let line = StepAction::Expect(Expected::Violation(violation.property()));
                let expects_any = self
                    .steps
                    .iter()
                    .any(|step| matches!(step.action, StepAction::Expect(Expected::Violation(_))));
                // These two are about the memory of one server, but readers would take their names for a failure of the cluster.
                let misleads = matches!(
                    violation.property(),
                    Property::Durability | Property::MonotonicTerm
                );
                *is_incidental =
                    (expects_any || misleads) && self.steps.iter().all(|step| step.action != line);
            }
        }
        let step = &mut self.steps[self.next];
        step.result = Some(Arc::new(result));
        self.next += 1;
        if step.stops_run() {
            self.next = self.steps.len();
        } else if let StepAction::Expect(what) = &step.action {
            let (what, at) = (what.clone(), Some(self.player.now));
            self.expects.push(Expect { what, at });
        }
        true
    }

    /// Plays the remaining steps, and returns the resolved scenario.
    #[must_use]
    pub fn finish(mut self) -> Scenario {
        while self.play_next() {}
        // Nothing may happen after the last step.
        let end = SHORTEST_RUN
            .min(self.player.next_at())
            .max(self.player.now + TICK);
        let mut script = self.player.script;
        script.push(Timed::new(end, Command::End));
        Scenario {
            script,
            expects: self.expects,
            steps: self.steps,
            ..self.player.scenario
        }
    }
}

/// `None` without a move, or if the results so far depend on more than the text before it: on later expectations or other cases.
fn save_point(scenario: &Scenario) -> Option<(usize, String)> {
    let steps = &scenario.steps;
    let position = steps
        .iter()
        .rposition(|step| matches!(step.action, StepAction::Move(_)))?;
    let expects = steps
        .iter()
        .any(|step| matches!(step.action, StepAction::Expect(_)));
    if expects || scenario.cases.is_some() {
        return None;
    }
    let mut earlier = scenario.clone();
    earlier.steps.truncate(position);
    Some((position, earlier.to_string()))
}

impl fmt::Debug for StepResolver {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "StepResolver at step {}", self.next)
    }
}

impl Player {
    fn result_of(&mut self, step: &ToldStep) -> StepResult {
        let from = match &step.action {
            StepAction::Fork(Some(past)) => past.until,
            _ => self.now + TICK,
        };
        self.witness.begin_step(step, from, self.run.world());
        let (Ok(mut report) | Err(mut report)) = self.play(step);
        // A step that was refused needs an instant of its own, at which pictures can say so.
        if !report.accounts.is_empty()
            && !step.action.is_fork()
            && let Err(limit) = self.run_to(from)
        {
            report = limit;
        }
        let (asides, earlier_asides) = self.finish_asides(&mut report);
        StepResult {
            from: from.min(self.now),
            to: self.now,
            outcome: report.outcome,
            accounts: report.accounts,
            asides,
            earlier_asides,
            actual: self.check(&step.action),
            lost_writes: self.lost_so_far(),
            uses_leases: self.witness.leases.are_used(self.world()),
        }
    }

    fn check(&mut self, action: &StepAction) -> Option<Actual> {
        let StepAction::Expect(what) = action else {
            return None;
        };
        // Answers about the logs depend on the commands so far, such as a rule that was switched off.
        std::mem::swap(&mut self.scenario.script, &mut self.script);
        let actual = actual_among_steps(what, &self.run, &self.scenario);
        std::mem::swap(&mut self.scenario.script, &mut self.script);
        actual
    }

    fn play(&mut self, step: &ToldStep) -> Played {
        self.create_client(&step.action)?;
        let mut step = step.clone();
        let isolated = match &mut step.action {
            StepAction::Isolate(ids) => &mut ids[..],
            _ => &mut [],
        };
        for id in step
            .with
            .iter_mut()
            .flatten()
            .chain(&mut step.via)
            .chain(isolated)
        {
            if *id == LEADER {
                *id = self.leader()?;
            }
        }
        match &step.action {
            StepAction::Elect(id) | StepAction::Leader(id) => self.elect(&[*id], &step),
            StepAction::Timeout(ids) => self.elect(ids, &step),
            StepAction::Replicate => self.replicate(&step),
            StepAction::Continue => match self.unfinished.take() {
                Some(Activity::Election(election)) => self.continue_election(election, &step),
                Some(Activity::Replication(replication)) => self.continue_replication(replication, &step),
                None if self.fork.is_some() && step.with.is_none() && step.until.is_none() => {
                    self.let_messages_arrive()
                }
                None => Err(Report::refused(Objection::NothingToContinue)),
            },
            StepAction::Wait(time) => {
                let report = self.wait(*time, None)?;
                self.hold_timers()?;
                Ok(report)
            }
            StepAction::WaitWithoutElections(time) => self.wait(*time, Some(self.steering_of_all())),
            StepAction::Isolate(ids) => self.isolate(ids),
            StepAction::Commands(commands) => self.commands(commands, &step),
            StepAction::Expect(_) => {
                self.make_room(&step.to_string())?;
                Ok(Report::silent())
            }
            StepAction::SayResult => self.commands(&[Command::Say("".into(), None, Vec::new())], &step),
            StepAction::Fork(Some(past)) => self.fork_after(past),
            StepAction::Fork(None) => self.fork_after_steps(),
            StepAction::Start | StepAction::Move(_) => Ok(Report::silent()),
        }
    }
}

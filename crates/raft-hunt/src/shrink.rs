//! Shortens a scenario and keeps its harm: first the commands, then the settings, the cluster and the times.
//!
//! The result is a local minimum: no single part can be left out. A shorter scenario with the same harm can still exist.

mod simpler;

use crate::Wanted;
use crate::trial::Judge;
use raft_core::Duration;
use raft_lab::{Run, shorten};
use raft_scenario::{Command, Expect, Expected, Scenario, Setting, Timed};
use raft_sim::draw_times;
use raft_trace::{Property, Violation, WorldTime};
use simpler::{simpler_begins, simpler_commands, smaller_clusters};

/// How much time a scenario has after its harm.
const AFTERWARDS: Duration = Duration::millis(10);

/// Simple times, coarsest first, in µs.
const GRAINS: [u64; 7] = [1_000_000, 500_000, 100_000, 50_000, 10_000, 5_000, 1_000];

/// After so many steps of the simulation, the scenario of a program is not shortened any further. Only runs with long logs need more.
const SHRINK_STEPS: u64 = 40_000;

/// Whether to try a shorter scenario after so much work. A program need not work with fewer than three servers, and a burst of writes
/// that does not stop makes a run longer.
pub(crate) fn is_worth_a_try(shorter: &Scenario, original: &Scenario, work: u64) -> bool {
    let is_load = |timed: &&Timed| matches!(timed.command, Command::Load { .. } | Command::LoadStop(_));
    let never_stops = |scenario: &Scenario| {
        let last = scenario.script.iter().rfind(is_load);
        last.is_some_and(|timed| matches!(timed.command, Command::Load { .. }))
    };
    work < SHRINK_STEPS
        && shorter.servers >= original.servers.min(3)
        && (never_stops(original) || !never_stops(shorter))
}

/// The result of [`shrink`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shrunk {
    /// The shorter scenario. It expects the violation.
    pub scenario: Scenario,
    /// How many steps of the simulation it took.
    pub work: u64,
}

impl Shrunk {
    /// The number of its commands.
    #[must_use]
    pub fn commands(&self) -> usize {
        commands(&self.scenario)
    }
}

/// The property that a run of this scenario violates first.
#[must_use]
pub fn first_violation(scenario: &Scenario) -> Option<Property> {
    let mut run = Run::with_observer(scenario, ());
    let end = scenario.ends_at();
    while run.violations().is_empty() && run.world().next_at().is_some_and(|at| at <= end) {
        run.step();
    }
    run.violations().first().map(Violation::property)
}

/// The property whose violation matters in this scenario: the first one that it expects to be violated, or else the first one that its run
/// violates.
#[must_use]
pub fn property_to_keep(scenario: &Scenario) -> Option<Property> {
    let expected = scenario.expects.iter().find_map(|expect| match expect.what {
        Expected::Violation(property) => Some(property),
        _ => None,
    });
    expected.or_else(|| first_violation(scenario))
}

/// Removes everything from the scenario that a violation of this property does not need. `None` if the run does not violate it.
#[must_use]
pub fn shrink(scenario: &Scenario, property: Property) -> Option<Shrunk> {
    let mut judge = Judge::new(Wanted::Violation(property), None);
    let scenario = shrink_with(&mut judge, scenario)?;
    Some(Shrunk {
        scenario,
        work: judge.steps,
    })
}

/// The scenario without anything that concerns other runs: the experiment, and times that depend on the seed. It has all its
/// servers and clients from the start, so that any command can be left out.
pub(crate) fn as_one_run(scenario: &Scenario) -> Scenario {
    let Scenario { servers, clients, .. } = scenario.world();
    let voters = (servers > scenario.servers).then_some(scenario.servers);
    let mut scenario = Scenario {
        experiment: None,
        servers,
        voters: scenario.voters.or(voters),
        clients,
        ..scenario.clone()
    };
    let script = &mut scenario.script;
    script.retain(|timed| !matches!(timed.command, Command::Servers(..) | Command::Clients(..)));
    draw_times(&mut scenario);
    scenario
}

/// Removes everything from the scenario without which the judge still finds the harm.
pub(crate) fn shrink_with(judge: &mut Judge, scenario: &Scenario) -> Option<Scenario> {
    // The judge needs its rule to be off, so it would refuse after two runs.
    let kept = judge.rule.map(|rule| Setting::Rule(rule, false));
    let shortest = shrink_while(scenario, kept, &mut |shorter| judge.harm_at(shorter))?;
    Some(with_expectation(shortest, judge.wanted))
}

/// Says when a scenario does what a shorter one must do too.
pub type Test<'a> = &'a mut dyn FnMut(&Scenario) -> Option<WorldTime>;

/// Removes everything from the scenario that the test does not need, except for one setting. The result expects nothing.
pub fn shrink_while(scenario: &Scenario, kept: Option<Setting>, test: Test<'_>) -> Option<Scenario> {
    let mut shrinker = Shrinker {
        best: as_one_run(scenario),
        test,
    };
    shrinker.best.expects.clear();
    // Clients also ask spare servers, so the run can differ if added servers are there from the start.
    let is_same_run = shrinker.best.servers == scenario.servers;
    let at = (shrinker.test)(if is_same_run { scenario } else { &shrinker.best })?;
    shrinker.cut(at);
    shrinker.without_comments();
    loop {
        let before = shrinker.best.clone();
        shrinker.fewer_commands();
        shrinker.simpler_commands();
        shrinker.fewer_settings(kept);
        shrinker.emptier_disks();
        shrinker.smaller_cluster();
        shrinker.rounder_times();
        if shrinker.best == before {
            break;
        }
    }
    Some(shrinker.best)
}

/// Leaves out commands that are not in `original`, one by one, as long as the harm stays.
pub(crate) fn fewer_additions(judge: &mut Judge, scenario: Scenario, original: &Scenario) -> Scenario {
    let mut best = scenario;
    let mut position = 0;
    while position < commands(&best) {
        let mut candidate = best.clone();
        let timed = candidate.script.remove(position);
        if !original.script.contains(&timed) && judge.harm_at(&candidate).is_some() {
            best = candidate;
            position = 0;
        } else {
            position += 1;
        }
    }
    best
}

/// Ends the scenario after its harm, and leaves out servers and clients that it does not need. The commands stay.
pub(crate) fn tidy(judge: &mut Judge, scenario: &Scenario) -> Scenario {
    let (at, wanted) = (judge.harm_at(scenario), judge.wanted);
    let mut shrinker = Shrinker {
        best: scenario.clone(),
        test: &mut |shorter| judge.harm_at(shorter),
    };
    if let Some(at) = at {
        shrinker.cut(at);
        shrinker.smaller_cluster();
    }
    with_expectation(shrinker.best, wanted)
}

/// Lets the scenario expect its violation.
pub(crate) fn with_expectation(mut scenario: Scenario, wanted: Wanted) -> Scenario {
    scenario.expects.clear();
    if let Wanted::Violation(property) = wanted {
        scenario.expects.push(Expect {
            what: Expected::Violation(property),
            at: None,
        });
    }
    scenario
}

struct Shrinker<'a> {
    best: Scenario,
    test: Test<'a>,
}

impl Shrinker<'_> {
    /// Takes the candidate if it still does the harm.
    fn try_out(&mut self, mut candidate: Scenario) -> bool {
        let Some(at) = (self.test)(&candidate) else {
            return false;
        };
        end_after(&mut candidate, at);
        self.best = candidate;
        true
    }

    /// Leaves out everything after the harm.
    fn cut(&mut self, at: WorldTime) {
        end_after(&mut self.best, at);
    }

    fn without_comments(&mut self) {
        let script = &mut self.best.script;
        script.retain(|timed| !matches!(timed.command, Command::Say(..) | Command::Annotate(..)));
    }

    /// Leaves out commands: first many at once, in the end one by one.
    fn fewer_commands(&mut self) {
        shorten(commands(&self.best), |part| {
            let mut candidate = self.best.clone();
            candidate.script.drain(part);
            self.try_out(candidate).then(|| commands(&self.best))
        });
    }

    /// Replaces commands by simpler ones: fewer servers, no chosen server.
    fn simpler_commands(&mut self) {
        let mut position = 0;
        while position < commands(&self.best) {
            let simpler = simpler_commands(&self.best.script[position].command);
            let found = simpler.into_iter().any(|command| {
                let mut candidate = self.best.clone();
                candidate.script[position].command = command;
                self.try_out(candidate)
            });
            position += usize::from(!found);
        }
    }

    fn fewer_settings(&mut self, kept: Option<Setting>) {
        for position in (0..self.best.settings.len()).rev() {
            let mut candidate = self.best.clone();
            let setting = candidate.settings.remove(position);
            if Some(setting) != kept {
                self.try_out(candidate);
            }
        }
    }

    /// Lets the servers begin with less on their disks.
    fn emptier_disks(&mut self) {
        while simpler_begins(&self.best.begins).into_iter().any(|begins| {
            let scenario = self.best.clone();
            self.try_out(Scenario { begins, ..scenario })
        }) {}
    }

    fn smaller_cluster(&mut self) {
        while smaller_clusters(&self.best)
            .into_iter()
            .any(|candidate| self.try_out(candidate))
        {}
    }

    /// Rounds the times: first all of them, then each one.
    fn rounder_times(&mut self) {
        for grain in GRAINS {
            let mut candidate = self.best.clone();
            let count = commands(&candidate);
            for timed in &mut candidate.script[..count] {
                timed.at = rounded(timed.at, grain);
            }
            if candidate == self.best || self.try_out(candidate) {
                break;
            }
        }
        // A candidate that does its harm earlier has fewer commands.
        let mut position = 0;
        while position < commands(&self.best) {
            for grain in GRAINS {
                let at = self.best.script[position].at;
                let rounded = rounded(at, grain);
                let earliest = position
                    .checked_sub(1)
                    .map_or(WorldTime(0), |p| self.best.script[p].at);
                let latest = self.best.script[position + 1].at;
                if rounded == at {
                    break;
                }
                let mut candidate = self.best.clone();
                candidate.script[position].at = rounded;
                if (earliest..=latest).contains(&rounded) && self.try_out(candidate) {
                    break;
                }
            }
            position += 1;
        }
    }
}

/// The number of commands without the last one, which is `end`.
#[must_use]
pub fn commands(scenario: &Scenario) -> usize {
    scenario.script.len().saturating_sub(1)
}

/// Lets the scenario end soon after this time.
fn end_after(scenario: &mut Scenario, at: WorldTime) {
    let script = &mut scenario.script;
    script.retain(|timed| timed.at <= at && !matches!(timed.command, Command::End));
    let grain = AFTERWARDS.0;
    let end = WorldTime((at + AFTERWARDS).0.div_ceil(grain) * grain);
    script.push(Timed::new(end, Command::End));
}

fn rounded(at: WorldTime, grain: u64) -> WorldTime {
    WorldTime((at.0 + grain / 2) / grain * grain)
}

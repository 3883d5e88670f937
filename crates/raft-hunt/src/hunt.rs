//! The search for the shortest harm that a rule prevents. Three searches take turns:
//!
//! * random small worlds, which find most harm first;
//! * all runs, level by level, which prove that there is no shorter one within their bounds;
//! * the best run without one of its commands and with other seeds. Often luck can replace a command.

use crate::Wanted;
use crate::label::label;
use crate::levels::Levels;
use crate::luck::Luck;
use crate::shrink::{shrink_with, tidy};
use crate::small_world::try_small_world;
use crate::trial::Judge;
use raft_core::Rule;
use raft_scenario::{Command, Scenario};
use std::ops::Range;

/// The seeds of a search, unless somebody chooses others.
pub const SEEDS: Range<u64> = 1..100_001;

/// After this many steps without an improvement, a search that has found something has settled.
pub(crate) const SETTLES_AFTER: u64 = 1_000_000;

/// A run that does harm without the rule, and none with it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    /// The scenario.
    pub scenario: Scenario,
    /// What it does.
    pub wanted: Wanted,
    /// The number of its commands.
    pub commands: usize,
    /// Whether no run can have fewer commands. The searches are not exhaustive, so this is known only if it has none.
    pub fewest: bool,
    /// Whether it shows Figure 8 of the paper.
    pub is_figure_8: bool,
}

/// How far a search is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// How many steps of the simulation the search has made.
    pub work: u64,
    /// How many random worlds it has tried.
    pub worlds: u64,
    /// Whether it has found something, but nothing better for about a second.
    pub settled: bool,
    /// Whether it has tried everything.
    pub done: bool,
}

/// A search that the caller continues piece by piece. Its results depend only on the rule and the seeds, not on the size of the pieces.
#[derive(Clone, Debug)]
pub struct Hunt {
    rule: Rule,
    seeds: Range<u64>,
    judge: Judge,
    levels: Levels,
    luck: Option<Luck>,
    /// The work of each search.
    work: [u64; 3],
    worlds: u64,
    /// The work at the last improvement.
    improved: u64,
    best: Option<Found>,
    plain: Option<Found>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Strategy {
    Worlds,
    Levels,
    Luck,
}

impl Hunt {
    /// A search with random worlds of these seeds.
    #[must_use]
    pub fn new(rule: Rule, seeds: Range<u64>) -> Hunt {
        let wanted = Wanted::without(rule);
        Hunt {
            rule,
            seeds,
            judge: Judge::new(wanted, Some(rule)),
            levels: Levels::new(rule, wanted),
            luck: None,
            work: [0; 3],
            worlds: 0,
            improved: 0,
            best: None,
            plain: None,
        }
    }

    /// Continues for about this many steps of the simulation. One million steps take about a second.
    pub fn advance(&mut self, steps: u64) -> Progress {
        let until = self.judge.steps + steps;
        let mut next = self.next_strategy();
        while let Some(strategy) = next.filter(|_| self.judge.steps < until) {
            let before = self.judge.steps;
            match strategy {
                Strategy::Worlds => self.try_next_seed(),
                Strategy::Levels => self.extend_next_path(),
                Strategy::Luck => self.try_luck(),
            }
            self.work[strategy as usize] += self.judge.steps - before;
            next = self.next_strategy();
        }
        Progress {
            work: self.judge.steps,
            worlds: self.worlds,
            settled: self.best.is_some() && self.judge.steps - self.improved > SETTLES_AFTER,
            done: next.is_none(),
        }
    }

    /// The run with the fewest commands so far. The rest can be luck, such as a server that times out at the right moment.
    #[must_use]
    pub fn best(&self) -> Option<&Found> {
        self.best.as_ref()
    }

    /// The shortest run found in which nothing is luck: every election, crash and write is a command. It is known only once the search by levels
    /// has found it.
    #[must_use]
    pub fn plain(&self) -> Option<&Found> {
        self.plain.as_ref()
    }

    /// The search that has worked least, for its share. `None` if nothing is left to try.
    fn next_strategy(&self) -> Option<Strategy> {
        let shares = [(Strategy::Worlds, 5), (Strategy::Levels, 1), (Strategy::Luck, 5)];
        let open = shares.into_iter().filter(|(strategy, _)| match strategy {
            Strategy::Worlds => !self.seeds.is_empty(),
            // Levels grow without an end, so the other searches decide how long this one takes.
            Strategy::Levels => self.levels.is_open() && !(self.seeds.is_empty() && self.luck.is_none()),
            Strategy::Luck => self.luck.is_some(),
        });
        let next = open.min_by_key(|(strategy, share)| self.work[*strategy as usize] / share);
        next.map(|(strategy, _)| strategy)
    }

    fn try_next_seed(&mut self) {
        let Some(seed) = self.seeds.next() else { return };
        let tried = try_small_world(self.rule, self.judge.wanted, seed);
        self.judge.steps += tried.steps;
        self.worlds += 1;
        if let Some(scenario) = tried.scenario {
            self.shorten(&scenario);
        }
    }

    fn extend_next_path(&mut self) {
        if let Some(scenario) = self.levels.extend_next(&mut self.judge) {
            let scenario = tidy(&mut self.judge, &scenario);
            self.improved = self.judge.steps;
            self.plain = Some(self.found(scenario.clone()));
            self.shorten(&scenario);
        }
    }

    fn found(&self, scenario: Scenario) -> Found {
        let (scenario, is_figure_8) = label(scenario, self.rule, self.judge.wanted);
        Found {
            commands: commands(&scenario),
            wanted: self.judge.wanted,
            fewest: commands(&scenario) == 0,
            is_figure_8,
            scenario,
        }
    }

    fn try_luck(&mut self) {
        let Some(luck) = &mut self.luck else { return };
        match luck.next() {
            Some(scenario) if self.judge.harm_at(&scenario).is_some() => self.shorten(&scenario),
            Some(_) => {}
            None => self.luck = None,
        }
    }

    /// Shortens a scenario that does harm, and keeps it if it is the best.
    fn shorten(&mut self, scenario: &Scenario) {
        let shrunk = shrink_with(&mut self.judge, scenario);
        let Some(scenario) = shrunk.filter(|shrunk| self.judge.confirm(shrunk)) else {
            return;
        };
        let found = self.found(scenario);
        if self.best.as_ref().is_none_or(|best| found.size() < best.size()) {
            // Only the seed matters for harm that does not last.
            self.luck = (!found.wanted.lasts()).then(|| Luck::new(&found.scenario));
            self.improved = self.judge.steps;
            self.best = Some(found);
        }
    }
}

impl Found {
    /// Fewer commands are better, then a shorter text.
    fn size(&self) -> (usize, usize) {
        (self.commands, self.scenario.to_string().len())
    }
}

/// The number of things that are done to the cluster.
fn commands(scenario: &Scenario) -> usize {
    let commands = scenario.script.iter().map(|timed| &timed.command);
    commands
        .filter(|command| !matches!(command, Command::End | Command::Say(..) | Command::Annotate(..)))
        .count()
}

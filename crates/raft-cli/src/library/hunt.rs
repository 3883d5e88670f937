//! `raft hunt --program`: looks for the gravest finding, and shortens its scenario.

use super::catch::{Catch, Find};
use super::news::NewsLine;
use super::search::Trials;
use super::stop::{Stop, StoppedBy};
use super::{Library, Page, report};
use raft_own::library::{AdapterError, LibraryRun, as_test};
use raft_scenario::Scenario;
use std::ops::Range;
use std::time::Duration;

/// A library in Python needs minutes for these.
const SEEDS: Range<u64> = 1..2_001;
/// After a finding that clients cannot notice, a hunt tries so many more seeds for a graver one.
const RUNS_FOR_GRAVER: u64 = 200;
/// It tries fewer if they have more events than this. A cluster that is stuck has long runs.
const EVENTS_FOR_GRAVER: u64 = 400_000;

impl Library {
    /// Tries random scenarios, or this one: first with its own seed, and then with others. A budget without seeds is used up.
    pub(crate) fn hunt(
        &mut self,
        around: Option<&Scenario>,
        seeds: Option<Range<u64>>,
        budget: Option<Duration>,
        page: &Page,
    ) -> Result<Catch, String> {
        page.check()?;
        let trials = Trials {
            around,
            first: around.map(|around| around.seed).filter(|_| seeds.is_none()),
            seeds: seeds.unwrap_or(budget.map_or(SEEDS, |_| SEEDS.start..u64::MAX)),
        };
        let (stop, news) = (Stop::after(budget)?, NewsLine::new());
        let (watched, mut at_first_finding) = (stop.clone(), None);
        self.adapter.stop_when(move || watched.reason().is_some());
        let mut tally = trials.run(&self.adapter, &news, |tally| {
            let Some(rank) = tally.findings.keys().map(|kind| kind.rank()).min() else {
                return false;
            };
            let (runs, events) = *at_first_finding.get_or_insert((tally.runs, tally.events));
            let has_searched =
                tally.runs - runs >= RUNS_FOR_GRAVER || tally.events - events >= EVENTS_FOR_GRAVER;
            rank == 0 || has_searched || stop.is_half_over()
        })?;
        let find = (tally.gravest.take()).map(|(seed, run)| {
            let long = trials.scenario(&self.adapter, seed);
            (self.shorten(long, seed, run, &news)).map_err(|why| format!("seed {seed}: {why}"))
        });
        let (find, stopped_by) = (find.transpose()?, stop.reason());
        drop(news);
        if tally.runs == 0 && stopped_by == Some(StoppedBy::Budget) {
            return Err("the --budget ran out before the first run finished".into());
        }
        if let Some(find) = &find {
            page.write(&self.command, &[&find.run])?;
        }
        let signal = stop.signal();
        Ok(Catch {
            find,
            stopped_by,
            tally,
            signal,
        })
    }

    /// A stop needs no further run, because the last run with the finding is kept. The adapter may be dead by then.
    fn shorten(
        &mut self,
        long: Scenario,
        seed: u64,
        mut run: LibraryRun,
        news: &NewsLine,
    ) -> Result<Find, String> {
        let kind = run.worst().expect("the gravest run has a finding").kind;
        let shortest = self.shortest(&long, kind, news, |shorter| run = shorter)?;
        let scenario = shortest.unwrap_or_else(|| as_test(long));
        match self.adapter.run_twice(&scenario) {
            Ok(again) => run = again,
            Err(AdapterError::Stopped) => run.findings.retain(|finding| finding.at <= scenario.ends_at()),
            Err(error) => return Err(error.to_string()),
        }
        let has_kind = run.findings.iter().any(|finding| finding.kind == kind);
        let finding = run.worst().filter(|_| has_kind);
        let finding = finding.ok_or_else(|| report::not_again(kind))?.clone();
        Ok(Find {
            finding,
            scenario,
            seed,
            run,
        })
    }

    /// The result of a hunt, for people.
    pub(crate) fn text(&self, catch: &Catch) -> String {
        match &catch.find {
            Some(find) => report::found(catch, find),
            None => report::nothing_found(catch, self.adapter.may_pause()),
        }
    }
}

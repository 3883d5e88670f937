//! Tries scenarios with a library on all cores. Each core has a process of its own, and the result does not depend on their number.

use super::news::NewsLine;
use super::report;
use super::tally::Tally;
use raft_own::library::{Adapter, AdapterError, LibraryRun};
use raft_scenario::Scenario;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Mutex};

/// For each core, so many runs may be under way or wait for an earlier one. They wait in memory.
const AHEAD: usize = 16;

/// A seed, and what came of it.
type Tried = (u64, Result<LibraryRun, AdapterError>);

/// The scenarios that a hunt or a soak tries.
pub(super) struct Trials<'a> {
    /// The user's scenario. Without one, each seed has a random scenario.
    pub(super) around: Option<&'a Scenario>,
    /// A seed that comes before all others.
    pub(super) first: Option<u64>,
    pub(super) seeds: Range<u64>,
}

impl Trials<'_> {
    pub(super) fn scenario(&self, adapter: &Adapter, seed: u64) -> Scenario {
        self.around.map_or_else(
            || adapter.random_scenario(seed),
            |around| Scenario {
                seed,
                ..around.clone()
            },
        )
    }

    fn in_order(&self) -> impl Iterator<Item = u64> {
        let others = self.seeds.clone().filter(|seed| Some(*seed) != self.first);
        self.first.into_iter().chain(others)
    }

    /// Counts the runs in the order of their seeds, until `is_done` says so or the adapter is stopped.
    pub(super) fn run(
        &self,
        adapter: &Adapter,
        news: &NewsLine,
        is_done: impl FnMut(&Tally) -> bool,
    ) -> Result<Tally, String> {
        let (mut adapter, is_over) = (adapter.clone(), Arc::new(AtomicBool::new(false)));
        let flag = Arc::clone(&is_over);
        adapter.stop_when(move || flag.load(Ordering::Relaxed));
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        let ((hand_out, untried), (tell, told)) = (channel(), channel());
        let untried = Mutex::new(untried);
        std::thread::scope(|scope| {
            for tell in std::iter::repeat_n(tell, cores) {
                let (adapter, untried) = (adapter.clone(), &untried);
                scope.spawn(move || self.work(adapter, untried, &tell));
            }
            let tally = self.collect(cores * AHEAD, &hand_out, &told, news, is_done);
            is_over.store(true, Ordering::Relaxed);
            drop((hand_out, told));
            tally
        })
    }

    /// Tries seeds until there are no more, or until the first error. The first seed also shows whether the library repeats itself.
    fn work(&self, mut adapter: Adapter, untried: &Mutex<Receiver<u64>>, tell: &Sender<Tried>) {
        let next = || untried.lock().ok()?.recv().ok();
        while let Some(seed) = next() {
            let scenario = self.scenario(&adapter, seed);
            let is_first = self.in_order().next() == Some(seed);
            // In a user's scenario, loss and latency can go on after the last command, so it runs to its end.
            let tried = match (self.around, is_first) {
                (Some(_), true) => adapter.run_twice(&scenario),
                (Some(_), false) => adapter.run_once(&scenario),
                (None, true) => adapter.try_out_twice(&scenario),
                (None, false) => adapter.try_out(&scenario),
            };
            let is_error = tried.is_err();
            if tell.send((seed, tried)).is_err() || is_error {
                return;
            }
        }
    }

    /// Hands out the seeds and counts their runs. It tells of a finding as soon as it arrives, if it is the gravest so far.
    fn collect(
        &self,
        ahead: usize,
        hand_out: &Sender<u64>,
        told: &Receiver<Tried>,
        news: &NewsLine,
        mut is_done: impl FnMut(&Tally) -> bool,
    ) -> Result<Tally, String> {
        let (mut tally, mut early, mut said) = (Tally::default(), BTreeMap::new(), None);
        let mut handed_out = self.in_order().map(|seed| hand_out.send(seed));
        handed_out.by_ref().take(ahead).for_each(drop);
        for seed in self.in_order() {
            news.show(report::so_far(&tally));
            while !early.contains_key(&seed) {
                let (seed, tried) = told.recv().expect("a worker does not panic");
                let worst = tried.as_ref().ok().and_then(LibraryRun::worst);
                if let Some(worst) = worst.filter(|worst| said.is_none_or(|said| worst.kind.rank() < said)) {
                    said = Some(worst.kind.rank());
                    news.say(format!("seed {seed}: {}", report::headline(worst)));
                }
                early.insert(seed, tried);
            }
            match early.remove(&seed).expect("it has arrived") {
                Ok(run) => tally.add(seed, run),
                Err(AdapterError::Stopped) => {
                    // A finding that has been told of must not get lost behind a slow run.
                    for (seed, tried) in early {
                        tried.into_iter().for_each(|run| tally.add(seed, run));
                    }
                    break;
                }
                Err(error) => return Err(format!("seed {seed}: {error}")),
            }
            if is_done(&tally) {
                break;
            }
            handed_out.next();
        }
        Ok(tally)
    }
}

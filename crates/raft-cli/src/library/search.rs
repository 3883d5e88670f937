//! Tries scenarios with a library on all cores. Each core has a process of its own, and the result does not depend on their number.

use crate::progress::StatusLine;
use raft_import::Check;
use raft_own::library::{Adapter, FindingKind, LibraryRun};
use raft_scenario::Scenario;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Mutex;
use std::sync::mpsc::channel;

/// After a finding that clients cannot notice, a hunt tries so many more seeds for a graver one.
const FOR_GRAVER: u64 = 200;

/// What the runs have shown.
#[derive(Default)]
pub(super) struct Tally {
    pub(super) runs: u64,
    pub(super) events: u64,
    /// In so many runs, all servers committed something new after the last fault.
    pub(super) recovered: u64,
    /// For each kind of finding: its first seed, its sentence there, and the number of runs that had it.
    pub(super) findings: BTreeMap<FindingKind, (u64, String, u64)>,
    pub(super) coverage: Coverage,
}

/// What the runs have judged, and what not.
#[derive(Default)]
pub(super) struct Coverage {
    /// The checks that were made, each with its number of runs.
    pub(super) checked: BTreeMap<Check, u64>,
    /// The checks that a run did not allow, each with what it lacked.
    pub(super) lacking: BTreeMap<Check, &'static str>,
    /// The first sentence about a part of a run that was not judged, and the number of such runs.
    pub(super) gaps: Option<(String, u64)>,
}

/// The random scenario of a seed, or the user's scenario with this seed.
pub(super) fn scenario(adapter: &Adapter, around: Option<&Scenario>, seed: u64) -> Scenario {
    around.map_or_else(
        || adapter.random_scenario(seed),
        |around| Scenario {
            seed,
            ..around.clone()
        },
    )
}

impl Tally {
    /// Tries all seeds.
    pub(super) fn through(adapter: &mut Adapter, seeds: Range<u64>) -> Result<Tally, String> {
        Tally::run(adapter, None, seeds, |_, _| false)
    }

    /// Tries seeds until there is a finding that is worth shortening.
    pub(super) fn until_found(
        adapter: &mut Adapter,
        around: Option<&Scenario>,
        seeds: Range<u64>,
    ) -> Result<Tally, String> {
        Tally::run(adapter, around, seeds, |tally, seed| {
            (tally.findings.iter()).any(|(kind, (first, ..))| kind.rank() == 0 || seed - first >= FOR_GRAVER)
        })
    }

    /// The gravest kind of finding, and its first seed.
    pub(super) fn gravest(&self) -> Option<(FindingKind, u64)> {
        let all = self.findings.iter().map(|(kind, (seed, ..))| (*kind, *seed));
        all.min_by_key(|(kind, seed)| (kind.rank(), *seed))
    }

    /// Counts the runs in the order of their seeds, until `is_done` says so.
    fn run(
        adapter: &mut Adapter,
        around: Option<&Scenario>,
        seeds: Range<u64>,
        is_done: impl Fn(&Tally, u64) -> bool,
    ) -> Result<Tally, String> {
        let first = scenario(adapter, around, seeds.start);
        adapter
            .run_twice(&first)
            .map_err(|error| format!("seed {}: {error}", seeds.start))?;
        let (untried, (tell, told)) = (Mutex::new(seeds.clone()), channel());
        let next = || untried.lock().ok()?.next();
        std::thread::scope(|scope| {
            for _ in 0..std::thread::available_parallelism().map_or(1, usize::from) {
                let (mut adapter, tell) = (adapter.clone(), tell.clone());
                scope.spawn(move || {
                    while let Some(seed) = next() {
                        let tried = adapter
                            .try_out(&scenario(&adapter, around, seed))
                            .map(|run| Tally::of(seed, &run));
                        let is_error = tried.is_err();
                        if tell.send((seed, tried)).is_err() || is_error {
                            return;
                        }
                    }
                });
            }
            // When the receiver is gone too, the workers stop.
            drop(tell);
            let (mut told, mut early) = (told.into_iter(), BTreeMap::new());
            let (mut tally, mut line) = (Tally::default(), StatusLine::new());
            for seed in seeds.clone() {
                while !early.contains_key(&seed) {
                    early.extend([told.next().expect("a worker does not panic")]);
                }
                let tried = early.remove(&seed).expect("it has arrived");
                tally.add(tried.map_err(|error| format!("seed {seed}: {error}"))?);
                line.show(&format!(
                    "{} of {} runs, {} kinds of findings",
                    tally.runs,
                    seeds.end - seeds.start,
                    tally.findings.len()
                ));
                if is_done(&tally, seed) {
                    break;
                }
            }
            Ok(tally)
        })
    }

    fn of(seed: u64, run: &LibraryRun) -> Tally {
        let findings = run
            .findings
            .iter()
            .map(|finding| (finding.kind, (seed, finding.sentence.clone(), 1)));
        Tally {
            runs: 1,
            events: run.exchanges.len() as u64,
            recovered: run.has_recovered.into(),
            findings: findings.collect(),
            coverage: Coverage::of(run),
        }
    }

    fn add(&mut self, later: Tally) {
        self.runs += later.runs;
        self.events += later.events;
        self.recovered += later.recovered;
        for (kind, (seed, sentence, runs)) in later.findings {
            self.findings.entry(kind).or_insert((seed, sentence, 0)).2 += runs;
        }
        let Coverage {
            checked,
            lacking,
            gaps,
        } = later.coverage;
        for (check, runs) in checked {
            *self.coverage.checked.entry(check).or_default() += runs;
        }
        self.coverage.lacking.extend(lacking);
        if let Some((sentence, runs)) = gaps {
            self.coverage.gaps.get_or_insert((sentence, 0)).1 += runs;
        }
    }
}

impl Coverage {
    pub(super) fn of(LibraryRun { trace, .. }: &LibraryRun) -> Coverage {
        Coverage {
            checked: trace.coverage.checked.iter().map(|check| (*check, 1)).collect(),
            lacking: trace.coverage.lacking.iter().copied().collect(),
            gaps: trace.gaps.first().map(|gap| (gap.clone(), 1)),
        }
    }
}

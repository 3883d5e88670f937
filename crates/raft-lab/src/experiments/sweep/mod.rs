//! Experiments: a scenario runs many times, with other values and seeds, and each run is measured.

mod downtime;
mod leaderless;
mod measure;
mod summary;

pub use measure::Measurement;
pub use summary::{CaseSummary, Unit, unit_of};

use raft_scenario::{Command, Experiment, Measure, Scenario, Varied};
use raft_session::MAX_EVENTS;
use raft_session::resolve_steps;
use raft_trace::{Fingerprint, WorldTime};
use std::fmt::{self, Display, Formatter};

/// The runs of an experiment. Each run depends only on its case and its number, so any part of them can run anywhere.
#[derive(Clone, Debug)]
pub struct Sweep {
    cases: Vec<Case>,
    runs: u32,
    measure: Measure,
}

/// One combination of the values that an experiment varies.
#[derive(Clone, Debug)]
pub struct Case {
    /// One value for each `vary` line.
    pub values: Vec<Varied>,
    /// Equal for cases whose runs can be merged. The seed, the title, captions and expectations do not count.
    pub fingerprint: Fingerprint,
    /// What run 0 plays.
    scenario: Scenario,
}

impl Case {
    /// The case in words, as in a scenario: `servers 3, latency 10ms`. Empty if the experiment varies nothing.
    #[must_use]
    pub fn label(&self) -> String {
        let values = self.values.iter();
        let texts: Vec<String> = values
            .map(|one| format!("{} {}", one.target(), one.value()))
            .collect();
        texts.join(", ")
    }
}

fn fingerprint(scenario: &Scenario) -> Fingerprint {
    let mut essential = Scenario {
        seed: 0,
        title: String::new(),
        expects: Vec::new(),
        ..scenario.clone()
    };
    essential
        .script
        .retain(|timed| !matches!(timed.command, Command::Say(..) | Command::Annotate(..)));
    // Without an `end` line, a caption or an expectation can decide when the run ends.
    Fingerprint::of_text(&format!("{essential}{}", scenario.ends_at().0))
}

/// What was measured in one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    /// The position of the case.
    pub case: u32,
    /// The number of the run.
    pub run: u32,
    /// One sample for the run, or for each operation.
    pub samples: Vec<Sample>,
    /// What the samples do not show, such as a `crash leader` that found no leader. Runs with the same problem have the same words.
    pub warnings: Vec<String>,
}

/// A measured value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sample {
    /// When it began. A measure of the whole run has the time of its first stale read or of its longest outage, or else 0.
    pub at: WorldTime,
    /// The value in the [unit](unit_of) of the measure. `None` if what is measured did not end.
    pub value: Option<u64>,
}

/// A scenario measures nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NoExperiment;

impl Display for NoExperiment {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str("expected an experiment: a scenario with a line such as measure leaderless")
    }
}

impl std::error::Error for NoExperiment {}

/// A run was stopped before its end, so its figures would be wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TooLong;

impl Display for TooLong {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "a run has more than {MAX_EVENTS} events, which is the limit: end it earlier, or give it fewer servers, a lighter load or longer timers"
        )
    }
}

impl std::error::Error for TooLong {}

impl Sweep {
    /// Prepares the runs of the scenario's experiment.
    ///
    /// # Errors
    /// If the scenario has no experiment.
    pub fn new(scenario: &Scenario) -> Result<Sweep, NoExperiment> {
        let Some(experiment) = &scenario.experiment else {
            return Err(NoExperiment);
        };
        let Experiment { vary, runs, measure } = experiment;
        let mut combinations: Vec<Vec<Varied>> = vec![Vec::new()];
        for values in vary {
            let with_each = |one: &Vec<Varied>| {
                let with = |value: &Varied| [&one[..], &[*value]].concat();
                values.iter().map(with).collect::<Vec<_>>()
            };
            combinations = combinations.iter().flat_map(with_each).collect();
        }
        let plain = Scenario {
            experiment: None,
            ..scenario.clone()
        };
        let case = |values: Vec<Varied>| {
            let mut scenario = plain.clone();
            values.iter().for_each(|value| value.apply(&mut scenario));
            resolve_steps(&mut scenario);
            Case {
                values,
                fingerprint: fingerprint(&scenario),
                scenario,
            }
        };
        Ok(Sweep {
            cases: combinations.into_iter().map(case).collect(),
            runs: *runs,
            measure: *measure,
        })
    }

    /// All cases. The values of the last `vary` line change first.
    #[must_use]
    pub fn cases(&self) -> &[Case] {
        &self.cases
    }

    /// How often each case runs.
    #[must_use]
    pub fn runs(&self) -> u32 {
        self.runs
    }

    /// What is measured.
    #[must_use]
    pub fn measure(&self) -> Measure {
        self.measure
    }

    /// Runs one case once, and measures it.
    ///
    /// # Errors
    /// If the run has more than [`MAX_EVENTS`] events.
    ///
    /// # Panics
    /// If there is no such case.
    pub fn run(&self, case: u32, run: u32) -> Result<Record, TooLong> {
        let mut measurement = self.start(case, run);
        while !measurement.advance(u32::MAX)? {}
        Ok(measurement.into_record(case, run))
    }

    /// Starts the same run for a caller that must pause in it.
    ///
    /// # Panics
    /// If there is no such case.
    #[must_use]
    pub fn start(&self, case: u32, run: u32) -> Measurement {
        Measurement::new(self.scenario_of(case, run), self.measure, MAX_EVENTS)
    }

    /// The scenario of one run. It plays like any other, and gives what was measured.
    ///
    /// # Panics
    /// If there is no such case.
    #[must_use]
    pub fn scenario_of(&self, case: u32, run: u32) -> Scenario {
        let mut scenario = Scenario {
            seed: self.seed_of(run),
            ..self.cases[case as usize].scenario.clone()
        };
        resolve_steps(&mut scenario);
        scenario
    }

    /// The seed of a run, which is the same in each case.
    #[must_use]
    pub fn seed_of(&self, run: u32) -> u64 {
        self.cases[0].scenario.seed.wrapping_add(run.into())
    }
}

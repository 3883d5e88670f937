//! Experiments: many runs of a scenario, which the page divides among workers.

use raft_lab::experiments::sweep::{Measurement, Record, Sweep, unit_of};
use raft_scenario::{Scenario, Varied};
use wasm_bindgen::JsError;
use wasm_bindgen::prelude::wasm_bindgen;

/// The runs of an experiment. Each run depends only on its case and its number, so workers can share them in any way.
#[wasm_bindgen]
pub struct Experiment {
    title: String,
    sweep: Sweep,
    /// The case and the run that `runSome` has begun.
    unfinished: Option<((u32, u32), Measurement)>,
}

/// The results of some runs.
#[wasm_bindgen(getter_with_clone)]
#[derive(Default)]
pub struct MeasuredRuns {
    /// Three numbers for each sample: the run, the time in µs at which the measured thing began, and its value in the experiment's `unit`.
    /// The value is infinite if that thing did not end.
    #[wasm_bindgen(readonly)]
    pub rows: Vec<f64>,
    /// What the samples do not show.
    #[wasm_bindgen(readonly)]
    pub warnings: Vec<String>,
    /// The run of each warning.
    #[wasm_bindgen(readonly)]
    pub warned: Vec<u32>,
}

#[wasm_bindgen]
impl Experiment {
    /// Reads the text of an experiment. Throws an `Error` that names the line and what was expected there.
    #[wasm_bindgen(constructor)]
    pub fn new(text: &str) -> Result<Experiment, JsError> {
        let scenario = Scenario::parse(text).map_err(|error| JsError::new(&error.to_string()))?;
        Ok(Experiment {
            sweep: Sweep::new(&scenario)?,
            title: scenario.title,
            unfinished: None,
        })
    }

    /// The title of the scenario. Can be empty.
    #[wasm_bindgen(getter)]
    pub fn title(&self) -> String {
        self.title.clone()
    }

    /// What is measured, as in the scenario: `leaderless`.
    #[wasm_bindgen(getter)]
    pub fn measure(&self) -> String {
        self.sweep.measure().name().into()
    }

    /// The unit of the values: `ms`, `%`, `bytes`, or nothing if they count something.
    #[wasm_bindgen(getter)]
    pub fn unit(&self) -> String {
        let (_, name) = unit_of(self.sweep.measure()).scale();
        name.into()
    }

    /// How often each case runs.
    #[wasm_bindgen(getter)]
    pub fn runs(&self) -> u32 {
        self.sweep.runs()
    }

    /// The number of cases.
    #[wasm_bindgen(getter)]
    pub fn cases(&self) -> u32 {
        u32::try_from(self.sweep.cases().len()).unwrap_or(u32::MAX)
    }

    /// What varies, such as `election-timeout`: up to two names.
    #[wasm_bindgen(getter)]
    pub fn varied(&self) -> Vec<String> {
        self.sweep.cases()[0].values.iter().map(Varied::target).collect()
    }

    /// The values of a case, one for each name in `varied`: `150ms..300ms`.
    pub fn values(&self, case: u32) -> Result<Vec<String>, JsError> {
        self.check(case)?;
        let values = &self.sweep.cases()[case as usize].values;
        Ok(values.iter().map(Varied::value).collect())
    }

    /// Identifies the scenario of a case for `raft sweep --merge`.
    pub fn fingerprint(&self, case: u32) -> Result<String, JsError> {
        self.check(case)?;
        Ok(self.sweep.cases()[case as usize].fingerprint.to_string())
    }

    /// Runs a case with the numbers from `from` to `to` − 1.
    pub fn run(&self, case: u32, from: u32, to: u32) -> Result<MeasuredRuns, JsError> {
        self.check(case)?;
        let mut measured = MeasuredRuns::default();
        for run in from..to {
            self.add(self.sweep.run(case, run)?, &mut measured);
        }
        Ok(measured)
    }

    /// Begins or continues one run, for about this many events. Returns `undefined` until it has ended.
    #[wasm_bindgen(js_name = runSome)]
    pub fn run_some(&mut self, case: u32, run: u32, events: u32) -> Result<Option<MeasuredRuns>, JsError> {
        self.check(case)?;
        let mut measurement = match self.unfinished.take() {
            Some((begun, measurement)) if begun == (case, run) => measurement,
            _ => self.sweep.start(case, run),
        };
        if !measurement.advance(events)? {
            self.unfinished = Some(((case, run), measurement));
            return Ok(None);
        }
        let mut measured = MeasuredRuns::default();
        self.add(measurement.into_record(case, run), &mut measured);
        Ok(Some(measured))
    }

    /// The fraction of its simulated time that the unfinished run has reached; 0 without one.
    #[wasm_bindgen(getter, js_name = runProgress)]
    pub fn run_progress(&self) -> f64 {
        let Some((_, measurement)) = &self.unfinished else {
            return 0.0;
        };
        let (now, end) = measurement.progress();
        now.0 as f64 / end.0.max(1) as f64
    }

    fn add(&self, record: Record, measured: &mut MeasuredRuns) {
        let (divisor, _) = unit_of(self.sweep.measure()).scale();
        for sample in record.samples {
            let value = sample.value.map_or(f64::INFINITY, |value| value as f64 / divisor);
            measured
                .rows
                .extend([f64::from(record.run), sample.at.0 as f64, value]);
        }
        for warning in record.warnings {
            measured.warnings.push(warning);
            measured.warned.push(record.run);
        }
    }

    /// The scenario of one run, as a text. It plays like any other.
    pub fn scenario(&self, case: u32, run: u32) -> Result<String, JsError> {
        self.check(case)?;
        Ok(self.sweep.scenario_of(case, run).to_string())
    }

    fn check(&self, case: u32) -> Result<(), JsError> {
        match case < self.cases() {
            true => Ok(()),
            false => Err(JsError::new("there is no such case")),
        }
    }
}

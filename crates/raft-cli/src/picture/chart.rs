//! Runs an experiment for its chart.

use raft_lab::experiments::sweep::{Sweep, unit_of};
use raft_scenario::{Scenario, Varied};
use serde_json::{Value, json};

/// The cases of an experiment with their samples, in the unit that people read. A sample is `null` if the measured thing did not end.
pub(super) fn results(scenario: &Scenario) -> Result<Value, String> {
    let sweep = Sweep::new(scenario).map_err(|error| error.to_string())?;
    let (divisor, unit) = unit_of(sweep.measure()).scale();
    let mut samples = vec![Vec::new(); sweep.cases().len()];
    for record in crate::sweep::run(&sweep, &(0..sweep.runs().into())).map_err(|error| error.to_string())? {
        for sample in record.samples {
            samples[record.case as usize].push(sample.value.map(|value| value as f64 / divisor));
        }
    }
    let cases = sweep.cases().iter();
    let cases: Vec<Vec<_>> = cases
        .map(|case| case.values.iter().map(Varied::value).collect())
        .collect();
    let varied: Vec<_> = sweep.cases()[0].values.iter().map(Varied::target).collect();
    Ok(json!({
        "title": scenario.title,
        "measure": sweep.measure().name(),
        "unit": unit,
        "runs": sweep.runs(),
        "varied": varied,
        "cases": cases,
        "samples": samples,
    }))
}

//! Runs an experiment for its chart.

use crate::input::{built_in_names, built_in_text};
use raft_lab::experiments::sweep::{Sweep, unit_of};
use raft_scenario::{Scenario, Varied};
use serde_json::{Value, json};

const EXPERIMENTS: &str = "experiments/";

/// The built-in experiment that the field `chart` names. `None` if the field is empty.
pub(super) fn built_in(name: &str) -> Result<Option<Scenario>, String> {
    if name.is_empty() {
        return Ok(None);
    }
    let path = format!("{EXPERIMENTS}{}", name.trim_start_matches(EXPERIMENTS));
    let text = built_in_text(&path).ok_or_else(|| {
        let names = built_in_names(EXPERIMENTS).join(", ");
        format!("there is no experiment {name:?}: expected one of {names}")
    })?;
    Scenario::parse(text).map(Some).map_err(|error| error.to_string())
}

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

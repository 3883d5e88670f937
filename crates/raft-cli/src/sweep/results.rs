//! The results of an experiment: as JSON Lines that can be combined, and as a table.

use raft_lab::experiments::sweep::{CaseSummary, Record, Sweep, Unit, unit_of};
use raft_scenario::Measure;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::fs::File;
use std::io::{BufRead, BufReader, stdin};

/// One run, as a line of JSON.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Measured {
    /// The position of the case.
    case: u32,
    /// Its values.
    label: String,
    measure: String,
    run: u32,
    seed: u64,
    /// When each value began, in µs.
    at: Vec<u64>,
    /// The values. `null` stands for what did not end.
    values: Vec<Option<u64>>,
    /// The fingerprint of the case's scenario. Releases before 0.5.0 did not write it.
    scenario: Option<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    warnings: Vec<String>,
}

impl Measured {
    pub(super) fn new(sweep: &Sweep, record: Record) -> Measured {
        let Record {
            case,
            run,
            samples,
            warnings,
        } = record;
        Measured {
            case,
            label: sweep.cases()[case as usize].label(),
            measure: sweep.measure().name().into(),
            run,
            seed: sweep.seed_of(run),
            at: samples.iter().map(|sample| sample.at.0).collect(),
            values: samples.iter().map(|sample| sample.value).collect(),
            scenario: Some(sweep.cases()[case as usize].fingerprint.to_string()),
            warnings,
        }
    }

    pub(super) fn json(&self) -> String {
        serde_json::to_string(self).expect("text and numbers")
    }
}

/// The runs of one experiment, each once. Their order has no influence on what is printed.
#[derive(Default)]
pub(super) struct Results {
    measure: Option<String>,
    cases: BTreeMap<u32, CaseResults>,
}

/// The runs of one case.
#[derive(Default)]
struct CaseResults {
    label: String,
    scenario: Option<String>,
    /// The values of each run.
    runs: BTreeMap<u32, Vec<Option<u64>>>,
    /// The runs that have each warning.
    warnings: BTreeMap<String, BTreeSet<u32>>,
    /// The runs that do not name their scenario.
    unchecked: BTreeSet<u32>,
}

impl CaseResults {
    fn summary(&self) -> CaseSummary {
        CaseSummary::of(self.runs.values().flatten().copied().collect())
    }

    fn warnings(&self) -> Vec<Warning<'_>> {
        self.warnings
            .iter()
            .map(|(text, runs)| Warning {
                text,
                runs: runs.len(),
            })
            .collect()
    }
}

#[derive(Serialize)]
struct Warning<'a> {
    text: &'a str,
    runs: usize,
}

/// The summary of one case, as a line of JSON.
#[derive(Serialize)]
struct SummaryLine<'a> {
    case: u32,
    label: &'a str,
    measure: &'a str,
    #[serde(flatten)]
    summary: CaseSummary,
    runs: usize,
    unchecked_runs: usize,
    warnings: Vec<Warning<'a>>,
}

impl Results {
    pub(super) fn of(measured: Vec<Measured>) -> Results {
        let mut results = Results::default();
        for one in measured {
            results.add(one).expect("the runs of one sweep");
        }
        results
    }

    /// Reads files with the output of `--json`.
    pub(super) fn read(names: &[String]) -> Result<Results, String> {
        if names.is_empty() {
            return Err("expected at least one file with the output of `raft sweep --json`".into());
        }
        let mut results = Results::default();
        for name in names {
            let lines: Box<dyn BufRead> = match name.as_str() {
                "-" => Box::new(stdin().lock()),
                _ => Box::new(BufReader::new(
                    File::open(name).map_err(|e| format!("{name}: {e}"))?,
                )),
            };
            for (number, line) in (1..).zip(lines.lines()) {
                let line = line.map_err(|e| format!("{name}: {e}"))?;
                if line.trim().is_empty() {
                    continue;
                }
                let place = format!("{name}: line {number}");
                let one: Measured = serde_json::from_str(&line)
                    .map_err(|_| format!("{place}: expected a run of `raft sweep --json`"))?;
                if let Err(difference) = results.add(one) {
                    return Err(format!(
                        "{place}: expected a run of the same experiment as before, found {difference}"
                    ));
                }
            }
        }
        Ok(results)
    }

    /// Adds a run, or says how it differs from the experiment so far. A run that is known already counts once.
    fn add(&mut self, one: Measured) -> Result<(), &'static str> {
        if *self.measure.get_or_insert_with(|| one.measure.clone()) != one.measure {
            return Err("another measure");
        }
        let case = self.cases.entry(one.case).or_insert_with(|| CaseResults {
            label: one.label.clone(),
            ..CaseResults::default()
        });
        if case.label != one.label {
            return Err("other values in `vary`");
        }
        if one.scenario.is_none() {
            case.unchecked.insert(one.run);
        } else if case.scenario.is_none() {
            case.scenario = one.scenario;
        } else if case.scenario != one.scenario {
            return Err("another scenario");
        }
        if case.runs.get(&one.run).is_some_and(|known| *known != one.values) {
            return Err("other results for the same run");
        }
        case.runs.insert(one.run, one.values);
        for warning in one.warnings {
            case.warnings.entry(warning).or_default().insert(one.run);
        }
        Ok(())
    }

    /// Whether some runs could be of another scenario, because they do not name theirs.
    pub(super) fn has_unchecked_runs(&self) -> bool {
        self.cases.values().any(|case| !case.unchecked.is_empty())
    }

    fn measure(&self) -> &str {
        self.measure.as_deref().unwrap_or_default()
    }

    /// One line of JSON for each case.
    pub(super) fn summaries(&self) -> Vec<String> {
        let line = |(&case, results): (&u32, &CaseResults)| {
            let line = SummaryLine {
                case,
                label: &results.label,
                measure: self.measure(),
                summary: results.summary(),
                runs: results.runs.len(),
                unchecked_runs: results.unchecked.len(),
                warnings: results.warnings(),
            };
            serde_json::to_string(&line).expect("text and numbers")
        };
        self.cases.iter().map(line).collect()
    }

    pub(super) fn table(&self) -> String {
        let Some(measure) = Measure::named(self.measure()) else {
            return "no runs\n".into();
        };
        let (unit, name) = (unit_of(measure), measure.name());
        let width = self.cases.values().map(|case| case.label.chars().count()).max();
        let width = width.unwrap_or(0).max(4);
        let mut table = match symbol(unit) {
            "" => format!("{name}\n"),
            symbol => format!("{name} in {symbol}\n"),
        };
        let _ = write!(table, "{:width$}{:>9}", "case", "values");
        for head in [
            "min", "1 %", "10 %", "25 %", "median", "75 %", "90 %", "99 %", "max", "mean",
        ] {
            let _ = write!(table, "{head:>9}");
        }
        let _ = writeln!(table, "{:>10}", "no end");
        for case in self.cases.values() {
            let (label, all) = (&case.label, case.summary());
            let _ = write!(table, "{label:width$}{:>9}", all.count);
            for value in [
                all.min, all.p1, all.p10, all.p25, all.p50, all.p75, all.p90, all.p99, all.max, all.mean,
            ] {
                let value = value.map_or("–".into(), |value| readable(value, unit));
                let _ = write!(table, "{value:>9}");
            }
            let _ = writeln!(table, "{:>10}", percentage(all.missing, all.count));
        }
        for case in self.cases.values() {
            let with = if case.label.is_empty() { "" } else { " with " };
            for Warning { text, runs } in case.warnings() {
                let _ = writeln!(
                    table,
                    "In {runs} of {} runs{with}{}, {text}.",
                    case.runs.len(),
                    case.label
                );
            }
        }
        table
    }
}

/// Rounds down, so 100 % means all. 0 % means none.
fn percentage(part: u64, whole: u64) -> String {
    match (1_000 * part).checked_div(whole) {
        None => "–".into(),
        Some(0) if part > 0 => "<0.1 %".into(),
        Some(share) => format!("{} %", tenths(share)),
    }
}

fn symbol(unit: Unit) -> &'static str {
    match unit {
        Unit::Microsecond => "ms",
        Unit::Byte => "bytes",
        Unit::Ppm => "%",
        Unit::One | Unit::Thousandth => "",
    }
}

/// The value with one decimal in the unit of the table, without a decimal if it counts something.
fn readable(value: u64, unit: Unit) -> String {
    match unit {
        Unit::One | Unit::Byte => value.to_string(),
        Unit::Microsecond | Unit::Thousandth => tenths((value + 50) / 100),
        Unit::Ppm => tenths((value + 500) / 1_000),
    }
}

fn tenths(value: u64) -> String {
    format!("{}.{}", value / 10, value % 10)
}

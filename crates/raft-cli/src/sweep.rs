//! `raft sweep`

mod results;

use crate::input;
use crate::out::{out, outln};
use crate::seeds::{in_batches, whole_range};
use raft_lab::experiments::sweep::{Record, Sweep, TooLong};
use results::{Measured, Results};
use std::ops::Range;
use std::process::ExitCode;
use std::sync::OnceLock;

/// Run an experiment: a scenario many times, with different values and seeds
#[derive(clap::Args)]
#[command(
    override_usage = "raft sweep [OPTIONS] <FILE>\n       raft sweep [--json] --merge <PART>...",
    after_help = AFTER_HELP
)]
pub(crate) struct Arguments {
    #[command(flatten)]
    files: input::Files,
    /// Only these runs of each case (inclusive range); the first run is 0
    #[arg(long, value_name = "A..B", value_parser = runs, allow_hyphen_values = true)]
    runs: Option<Range<u64>>,
    /// Print one JSON object per run, on one line
    #[arg(long)]
    json: bool,
    /// Combine files with the output of `--json`, and print the table of all their runs
    #[arg(long)]
    merge: bool,
    /// Print the scenario of one run, such as 0/17 for run 17 of the first case
    #[arg(long, value_name = "CASE/RUN", value_parser = place, allow_hyphen_values = true)]
    scenario: Option<(u32, u32)>,
}

const AFTER_HELP: &str = "\
The scenario says what to vary and what to measure. An experiment is refused if one of its runs
has more than 20,000,000 events.

Example:
  raft sweep experiments/election-timeouts";

pub(crate) fn execute(arguments: &Arguments) -> Result<ExitCode, String> {
    if arguments.merge {
        let results = Results::read(arguments.files.names())?;
        if results.has_unchecked_runs() {
            eprintln!(
                "raft: cannot check that all runs come from one scenario, because files from before 0.5.0 do not name theirs"
            );
        }
        match arguments.json {
            true => results.summaries().iter().for_each(|line| outln!("{line}")),
            false => out!("{}", results.table()),
        }
        return Ok(ExitCode::SUCCESS);
    }
    let named = arguments.files.read_one()?;
    let sweep = Sweep::new(&named.scenario).map_err(|error| format!("{}: {error}", named.name))?;
    if let Some((case, run)) = arguments.scenario {
        let (cases, runs) = (sweep.cases().len(), sweep.runs());
        if case as usize >= cases || run >= runs {
            let (case, run) = (cases - 1, runs - 1);
            return Err(format!("{}: expected a run from 0/0 to {case}/{run}", named.name));
        }
        out!("{}", sweep.scenario_of(case, run));
        return Ok(ExitCode::SUCCESS);
    }
    let runs = arguments.runs.clone().unwrap_or(0..u64::from(sweep.runs()));
    if runs.end > u64::from(sweep.runs()) {
        let last = sweep.runs() - 1;
        return Err(format!("{}: expected runs from 0 to {last}", named.name));
    }
    let records = run(&sweep, &runs).map_err(|error| format!("{}: {error}", named.name))?;
    let measured: Vec<_> = records
        .into_iter()
        .map(|record| Measured::new(&sweep, record))
        .collect();
    if arguments.json {
        measured.iter().for_each(|one| outln!("{}", one.json()));
    } else {
        out!("{}", Results::of(measured).table());
    }
    Ok(ExitCode::SUCCESS)
}

/// Runs every case on all cores. The results have the order of the cases and runs.
pub(crate) fn run(sweep: &Sweep, runs: &Range<u64>) -> Result<Vec<Record>, TooLong> {
    let of_each = runs.end - runs.start;
    let all = 0..of_each * sweep.cases().len() as u64;
    let refusal = OnceLock::new();
    let one = |n: u64| {
        let record = sweep.run((n / of_each) as u32, (runs.start + n % of_each) as u32);
        record.map_err(|error| refusal.set(error)).ok()
    };
    let some = |places: Range<u64>| {
        let wanted = places.filter(|_| refusal.get().is_none());
        wanted.filter_map(one).collect::<Vec<Record>>()
    };
    let mut records = in_batches(1, all, some, Vec::extend);
    if let Some(refusal) = refusal.into_inner() {
        return Err(refusal);
    }
    records.sort_by_key(|record| (record.case, record.run));
    Ok(records)
}

fn runs(text: &str) -> Result<Range<u64>, String> {
    whole_range(text).ok_or_else(|| "expected the first and the last run, such as 0..499".into())
}

/// Parses `0/17`.
fn place(text: &str) -> Result<(u32, u32), String> {
    let numbers = text
        .split_once('/')
        .and_then(|(case, run)| Some((case.parse().ok()?, run.parse().ok()?)));
    numbers.ok_or_else(|| "expected a case and a run, such as 0/17".into())
}

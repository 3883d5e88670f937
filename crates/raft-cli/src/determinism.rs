//! `raft determinism`

use crate::out::outln;
use crate::seeds::Seeds;
use serde::Serialize;
use std::process::ExitCode;

/// Check that random scenarios are deterministic: in one go, in slices, after seeks and in branches
#[derive(clap::Args)]
#[command(mut_arg("count", |count| count.default_value("1000")), after_help = AFTER_HELP)]
pub(crate) struct Arguments {
    #[command(flatten)]
    seeds: Seeds,
}

const AFTER_HELP: &str = "\
Prints one JSON object per scenario, with its fingerprints. `npm run determinism` compares them
with those of the WebAssembly build.

Example:
  raft determinism --count 10";

#[derive(Serialize)]
struct Line {
    seed: u64,
    text: String,
    ends_us: u64,
    fingerprint: String,
    branch_us: u64,
    command: &'static str,
    branch_until_us: u64,
    branch: String,
}

pub(crate) fn execute(arguments: &Arguments) -> Result<ExitCode, String> {
    for seed in arguments.seeds.range() {
        match raft_lab::experiments::check_determinism(seed) {
            Ok(run) => {
                let line = Line {
                    seed,
                    text: run.scenario.to_string(),
                    ends_us: run.scenario.ends_at().0,
                    fingerprint: run.fingerprint.to_string(),
                    branch_us: run.branch_at.0,
                    command: run.command,
                    branch_until_us: run.branch_until.0,
                    branch: run.branch.to_string(),
                };
                outln!("{}", serde_json::to_string(&line).map_err(|e| e.to_string())?);
            }
            Err(error) => {
                eprintln!("{error}");
                return Ok(ExitCode::FAILURE);
            }
        }
    }
    Ok(ExitCode::SUCCESS)
}

//! `raft soak`

use crate::library;
use crate::out::outln;
use crate::rules::rule;
use crate::seeds::{Seeds, on_all_cores};
use raft_core::Rule;
use raft_lab::experiments::fault_model::{FaultSoak, expected, soak_breaking};
use raft_lab::experiments::{Soak, VerdictCounts, soak};
use raft_sim::BrokenAssumption;
use std::process::ExitCode;
use std::time::Instant;

/// Run random scenarios with faults and check every property
#[derive(clap::Args)]
#[command(mut_arg("program", |program| program.conflicts_with_all(["off", "beyond"])))]
#[command(mut_arg("count", |count| count.default_value("10000")), after_help = AFTER_HELP)]
pub(crate) struct Arguments {
    #[command(flatten)]
    seeds: Seeds,
    /// Switch a rule off; `raft rules` lists the names
    #[arg(long, value_name = "RULE", value_parser = rule, allow_hyphen_values = true)]
    off: Option<Rule>,
    /// Break Raft's assumptions, and check that only the properties that depend on them fail
    #[arg(long)]
    beyond: bool,
    #[command(flatten)]
    program: library::Program,
}

const AFTER_HELP: &str = "\
The scenarios have 3 to 7 servers, all kinds of faults, all optional features and all read
modes. A violation is printed with its seed, and the exit status is then 1.

Example:
  raft soak --count 1000 --off up-to-date-vote";

pub(crate) fn execute(arguments: &Arguments) -> Result<ExitCode, String> {
    match arguments.program.start()? {
        Some(library) => library.soak(arguments.seeds.range()),
        None if arguments.beyond => Ok(all_beyond(&arguments.seeds)),
        None => Ok(within_assumptions(arguments)),
    }
}

fn within_assumptions(arguments: &Arguments) -> ExitCode {
    let seeds = &arguments.seeds;
    let begun = Instant::now();
    let mut total = on_all_cores(seeds.range(), |seeds| soak(seeds, arguments.off), Soak::add);
    total.violations.sort_by_key(|(seed, _)| *seed);
    let took = begun.elapsed().as_secs_f64();
    outln!(
        "{} random scenarios (seeds {} to {}), {} simulated s, {} events, {} messages in {took:.1} s",
        total.scenarios,
        seeds.first,
        seeds.last(),
        total.simulated_us / 1_000_000,
        total.events,
        total.messages
    );
    outln!(
        "  {} leaders elected, {} entries committed, {} crashes, {} splits and cuts, {} messages lost, {} duplicated",
        total.leaders,
        total.committed,
        total.crashes,
        total.cuts,
        total.lost,
        total.duplicated
    );
    outln!(
        "  {} snapshots sent, {} servers told to take over, {} configurations adopted, {} reads without the log",
        total.snapshots,
        total.transfers,
        total.configuration_changes,
        total.reads
    );
    let done: Vec<String> = (total.commands.iter())
        .map(|(kind, count)| format!("{count} {kind}"))
        .collect();
    outln!("  injected: {}", done.join(", "));
    for (mode, counts) in &total.linearizable {
        let VerdictCounts { yes, no, unknown } = counts;
        outln!("  read by {mode}: {yes} runs linearizable, {no} not, {unknown} unknown");
    }
    for (seed, violation) in &total.violations {
        outln!("  seed {seed}: {}: {violation}", violation.property());
    }
    outln!("  {} violations", total.violations.len());
    if total.violations.is_empty() {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}

/// Runs scenarios that break an assumption of Raft, the same number for each kind of assumption.
fn all_beyond(seeds: &Seeds) -> ExitCode {
    let seeds = Seeds {
        first: seeds.first,
        count: seeds.count / BrokenAssumption::ALL.len() as u64,
    };
    let mut as_theory_says = true;
    for kind in BrokenAssumption::ALL {
        let begun = Instant::now();
        let mut found = on_all_cores(seeds.range(), |seeds| soak_breaking(*kind, seeds), FaultSoak::add);
        found.unexpected.sort_by_key(|(seed, _)| *seed);
        let took = begun.elapsed().as_secs_f64();
        outln!(
            "{}: {} (seeds {} to {}, {took:.1} s)",
            kind.name(),
            kind.sentence(),
            seeds.first,
            seeds.last()
        );
        let broken: Vec<String> = (found.violated.iter())
            .map(|(property, count)| format!("{property} {count}"))
            .collect();
        outln!("  violations in {} runs: {}", found.scenarios, broken.join(", "));
        for (seed, violation) in &found.unexpected {
            outln!("  seed {seed}, unexpected violation: {violation}");
        }
        let missing = found.missing(expected(*kind));
        for (property, seen, least) in &missing {
            outln!("  {property} was violated in only {seen} runs, expected at least {least}");
        }
        as_theory_says &= found.unexpected.is_empty() && missing.is_empty();
    }
    if as_theory_says {
        outln!("all expected violations occurred, and no others");
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}

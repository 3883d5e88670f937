//! `raft hunt`

mod results;

use crate::input::{self, Named};
use crate::library::{self, Library};
use crate::out::{out, outln};
use crate::picture::Figure;
use crate::rules::rule;
use crate::seeds::{on_all_items, whole_range};
use raft_core::Rule;
use raft_hunt::{Around, Hunt, SEEDS, rules_to_control, violation_with_all_rules};
use results::Hunted;
use std::ops::Range;
use std::process::ExitCode;
use std::time::Duration;

/// Search for a short run that violates a property
#[derive(clap::Args)]
#[command(
    mut_arg("program", |program| program.conflicts_with_all(["off", "all", "control", "merge"])),
    override_usage = "raft hunt [OPTIONS] --off <RULE>\n       raft hunt [OPTIONS] --all\n       raft hunt [OPTIONS] <FILE>...\n       raft hunt [OPTIONS] --program <COMMAND> [FILE]\n       raft hunt [--seeds <A..B>] --control\n       raft hunt [--json] --merge <RESULTS>...",
    after_help = AFTER_HELP
)]
pub(crate) struct Arguments {
    #[command(flatten)]
    files: input::Files,
    /// Break the protocol without this rule; `raft rules` lists the names
    #[arg(long, value_name = "RULE", value_parser = rule, allow_hyphen_values = true)]
    off: Option<Rule>,
    /// Break the protocol without each rule in turn, and print a table
    #[arg(long)]
    all: bool,
    /// The seeds to try (inclusive range)
    #[arg(long, value_name = "A..B", value_parser = seeds, allow_hyphen_values = true)]
    seeds: Option<Range<u64>>,
    /// Print one JSON object per search, on one line
    #[arg(long)]
    json: bool,
    /// Try the same random scenarios with all rules on, where nothing may be violated
    #[arg(long)]
    control: bool,
    /// Combine files with the output of `--json`, and keep the best run of each search
    #[arg(long)]
    merge: bool,
    #[command(flatten)]
    program: library::Program,
    /// With --program: stop after this time, such as 90s or 5min, and print the best counterexample so far
    #[arg(long, value_name = "TIME", requires = "program", conflicts_with_all = ["off", "all", "control", "merge"], value_parser = library::budget, allow_hyphen_values = true)]
    budget: Option<Duration>,
    #[command(flatten)]
    page: library::Page,
}

const AFTER_HELP: &str = "\
With --off, prints the shortest counterexample it finds: a run that fails without the rule but not with
it. With a FILE, looks for seeds and faults that break this scenario. With --program, looks
for a run that breaks a Raft library: in random scenarios, or in FILE with other seeds.
Ctrl-C then prints the best counterexample so far.

Example:
  raft hunt --off own-term-commit";

/// The seeds for a scenario of the user, which can take long.
const SEEDS_OF_FILE: Range<u64> = 1..10_001;
/// Each of these is tried for every rule.
const SEEDS_OF_CONTROL: Range<u64> = 1..1_001;
/// How many steps a search makes at a time.
const SLICE: u64 = 2_000;

pub(crate) fn execute(arguments: &Arguments) -> Result<ExitCode, String> {
    if let Some(library) = arguments.program.start()? {
        return hunt_library(library, arguments);
    }
    let modes = [
        arguments.off.is_some(),
        arguments.all,
        arguments.control,
        !arguments.files.is_empty(),
    ];
    if arguments.merge && modes == [false, false, false, true] {
        let merged = results::merge(&arguments.files.sources()?)?;
        return Ok(print(&merged, arguments.json));
    }
    if arguments.merge || modes.iter().filter(|chosen| **chosen).count() != 1 {
        return Err(
            "expected one of --off RULE, --all, --control, --program COMMAND, a scenario, or --merge with results".into(),
        );
    }
    let seeds = arguments.seeds.clone();
    if arguments.control {
        return Ok(control(&seeds.unwrap_or(SEEDS_OF_CONTROL)));
    }
    if !arguments.files.is_empty() {
        let named = arguments.files.read()?;
        let seeds = seeds.unwrap_or(SEEDS_OF_FILE);
        let found = on_all_items(&named, |named| hunt_around(named, seeds.clone()));
        let found = found.into_iter().collect::<Result<Vec<_>, _>>()?;
        return Ok(print(&found, arguments.json));
    }
    let seeds = seeds.unwrap_or(SEEDS);
    let rules = arguments.off.map_or(Rule::ALL.to_vec(), |rule| vec![rule]);
    let found = on_all_items(&rules, |rule| hunt_rule(*rule, seeds.clone()));
    Ok(print(&found, arguments.json))
}

fn hunt_library(mut library: Library, arguments: &Arguments) -> Result<ExitCode, String> {
    let around = (!arguments.files.is_empty())
        .then(|| arguments.files.read_one())
        .transpose()?;
    let around = around.as_ref().map(|named| &named.scenario);
    let catch = library.hunt(around, arguments.seeds.clone(), arguments.budget, &arguments.page)?;
    match arguments.json {
        true => outln!("{}", Hunted::of_library(library.command, &catch).json()),
        false => out!("{}", library.text(&catch)),
    }
    Ok(catch.status())
}

/// Runs the random scenarios of all searches with all rules on, and prints the scenarios that violate something.
fn control(seeds: &Range<u64>) -> ExitCode {
    let violations = |rule: &Rule| -> Vec<_> {
        let seeds = seeds.clone();
        seeds
            .filter_map(|seed| violation_with_all_rules(*rule, seed))
            .collect()
    };
    let rules = rules_to_control();
    let found = on_all_items(&rules, violations).concat();
    outln!(
        "# {} seeds for each of {} rules, with all rules on: {} violations",
        seeds.end - seeds.start,
        rules.len(),
        found.len()
    );
    found.iter().for_each(|scenario| outln!("{scenario}"));
    if found.is_empty() {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}

fn hunt_rule(rule: Rule, seeds: Range<u64>) -> Hunted {
    let mut hunt = Hunt::new(rule, seeds);
    let mut first = None;
    loop {
        let progress = hunt.advance(SLICE);
        if hunt.best().is_some() {
            first = first.or(Some(progress.work));
        }
        if progress.done || progress.settled {
            return Hunted::of_rule(rule, &hunt, progress, first);
        }
    }
}

fn hunt_around(named: &Named, seeds: Range<u64>) -> Result<Hunted, String> {
    let figure = Figure::read(&named.text, named.link.as_ref())?;
    let mut around = Around::new(&named.scenario, seeds);
    let mut first = None;
    loop {
        let progress = around.advance(SLICE);
        if around.best().is_some() {
            first = first.or(Some(progress.work));
        }
        if progress.done || progress.settled {
            return Ok(Hunted::of_file(&named.name, &figure, &around, progress, first));
        }
    }
}

/// Prints the results. The exit status says whether something was found that should not exist, or not found although it must.
fn print(found: &[Hunted], json: bool) -> ExitCode {
    if json {
        for hunted in found {
            outln!("{}", hunted.json());
        }
    } else if let [only] = found {
        out!("{}", only.text());
    } else {
        found.iter().for_each(|hunted| outln!("{}", hunted.row()));
        outln!("{}", results::summary(found));
    }
    if found.iter().all(Hunted::is_as_expected) {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}

/// Parses `1..100`.
fn seeds(text: &str) -> Result<Range<u64>, String> {
    whole_range(text).ok_or_else(|| "expected the first and the last seed, such as 1..1000".into())
}

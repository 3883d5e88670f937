//! `raft format`

use crate::input::{self, Named, Source};
use crate::mistakes;
use crate::out::{out, outln};
use crate::output;
use crate::picture::Figure;
use raft_retell::{PlayedRun, retell};
use raft_scenario::{Outline, Scenario};
use std::process::ExitCode;

/// Rewrite scenarios in canonical form
#[derive(clap::Args)]
#[command(override_usage = "raft format [OPTIONS] <FILE>...", after_help = AFTER_HELP)]
pub(crate) struct Arguments {
    #[command(flatten)]
    files: input::Files,
    /// Only print the files that would change, and exit with status 1 if there are any
    #[arg(long)]
    check: bool,
    /// Print one scenario as steps that tell the same story, or exit with status 1 and say why there are none. No file is changed
    #[arg(long, conflicts_with = "check")]
    steps: bool,
}

const AFTER_HELP: &str = "\
Comments, empty lines and the order of the lines stay as they are. Files are changed in place, and
their names are printed. Standard input, links and scenarios on the command line are written to
standard output.

Example:
  raft format scenarios
  raft format - < typed.raft > tidy.raft
  raft format --steps leader-crash";

pub(crate) fn execute(arguments: &Arguments) -> Result<ExitCode, String> {
    if arguments.steps {
        return print_steps(&input::only(arguments.files.read_with_cases()?)?);
    }
    let (mut differ, mut failed) = (false, false);
    for source in &arguments.files.sources()? {
        match format(source, arguments.check) {
            Ok(differs) => differ |= differs,
            Err(message) => {
                eprintln!("raft: {message}");
                failed = true;
            }
        }
    }
    Ok(ExitCode::from(match failed {
        true => 2,
        false => u8::from(arguments.check && differ),
    }))
}

fn print_steps(named: &Named) -> Result<ExitCode, String> {
    if !named.scenario.steps.is_empty() && named.scenario.past().is_none() {
        let formatted = Scenario::format(&named.text).map_err(|error| format!("{}: {error}", named.name))?;
        out!("{formatted}");
        return Ok(ExitCode::SUCCESS);
    }
    match retell(PlayedRun::of(&named.scenario)) {
        Ok(retelling) => {
            out!("{}", retelling.text);
            for notice in retelling.notices() {
                eprintln!("raft: {}: {notice}", named.name);
            }
            Ok(ExitCode::SUCCESS)
        }
        Err(why) => {
            eprintln!("raft: {}: {why}", named.name);
            Ok(ExitCode::from(1))
        }
    }
}

/// Formats one text. Returns whether it was spelled differently.
fn format(source: &Source, checks: bool) -> Result<bool, String> {
    let (text, link) = source.text()?;
    if link.is_some() && source.path.is_some() {
        return Err(format!(
            "{}: this file contains a link, so it was left unchanged; `raft format - < FILE` writes its scenario",
            source.name
        ));
    }
    let text = match &link {
        Some(link) => Figure::read(&text, Some(link))?.text,
        None => text,
    };
    let mut formatted = Scenario::format(&text)
        .map_err(|first| mistakes::errors(&text, first, |error| format!("{}: {error}", source.name)))?;
    // The canonical spelling can hide the mistake, as it does for `servers US East, EU West`.
    mistakes::warn_of(&source.name, &Outline::of(&text).warnings);
    if text.contains("\r\n") {
        formatted = formatted.replace('\n', "\r\n");
    }
    let differs = formatted.as_bytes() != source.bytes;
    match &source.path {
        _ if checks && differs => outln!("{}", source.name),
        _ if checks => {}
        None => out!("{formatted}"),
        Some(path) if differs => {
            output::write(path, &formatted)?;
            outln!("{}", source.name);
        }
        Some(_) => {}
    }
    Ok(differs)
}

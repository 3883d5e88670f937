//! `raft shrink`

use crate::input;
use crate::library;
use crate::out::out;
use crate::picture::Figure;
use raft_hunt::{property_to_keep, shrink};
use raft_trace::Property;
use std::process::ExitCode;

/// Shorten a scenario that violates a property
#[derive(clap::Args)]
#[command(override_usage = "raft shrink [OPTIONS] <FILE>", after_help = AFTER_HELP)]
pub(crate) struct Arguments {
    #[command(flatten)]
    files: input::Files,
    /// The property whose violation to preserve, such as LeaderCompleteness
    #[arg(long, value_name = "PROPERTY", value_parser = property, allow_hyphen_values = true)]
    property: Option<Property>,
    #[command(flatten)]
    program: library::Program,
}

const AFTER_HELP: &str = "\
Prints the scenario with everything removed that the violation does not need. Without --property, the
first violation that the scenario expects is preserved, or else the first one in the run.

Example:
  raft shrink broken/client-session";

pub(crate) fn execute(arguments: &Arguments) -> Result<ExitCode, String> {
    let named = arguments.files.read_one()?;
    let figure = Figure::read(&named.text, named.link.as_ref())?;
    if let Some(library) = arguments.program.start()? {
        out!(
            "{}",
            figure.added_to(&library.shrink(&named, arguments.property)?)
        );
        return Ok(ExitCode::SUCCESS);
    }
    let property = arguments
        .property
        .or_else(|| property_to_keep(&named.scenario))
        .ok_or_else(|| format!("{}: this run violates no property", named.name))?;
    let shrunk = shrink(&named.scenario, property)
        .ok_or_else(|| format!("{}: this run does not violate {property}", named.name))?;
    out!("{}", figure.added_to(&shrunk.scenario));
    Ok(ExitCode::SUCCESS)
}

/// Parses the name of a property.
fn property(name: &str) -> Result<Property, String> {
    let found = Property::ALL
        .into_iter()
        .find(|property| property.name().eq_ignore_ascii_case(name));
    found.ok_or_else(|| {
        let names = Property::ALL.map(Property::name);
        format!("expected one of {}", names.join(", "))
    })
}

//! `raft`: runs, checks and measures scenarios from the command line, with the same engine as the web page.
//!
//! Exit status: 0 success, 1 an expectation does not hold or a property is violated, 2 unusable input, 3 a trace is not fine although it
//! breaks no rule, 141 the reader of standard output has closed it.
#![forbid(unsafe_code)]

mod bench;
mod cases;
mod check;
mod completions;
mod determinism;
mod explore;
mod format;
mod histories;
mod hunt;
mod input;
mod judge;
mod library;
mod link;
mod markdown;
mod mistakes;
mod out;
mod output;
mod own;
mod packed;
mod picture;
mod progress;
mod reads;
mod rules;
mod run;
mod seeds;
mod shrink;
mod soak;
mod sweep;

use crate::out::{out, outln};
use clap::error::ErrorKind;
use clap::{CommandFactory, Parser, Subcommand};
use std::ffi::OsString;
use std::process::ExitCode;

/// Simulate the Raft consensus protocol: run, check and measure scenarios
#[derive(Parser)]
#[command(name = "raft", bin_name = "raft", version, args_override_self = true, after_help = AFTER_HELP)]
struct Cli {
    #[command(subcommand)]
    command: Option<Command>,
}

const AFTER_HELP: &str = "\
Example:
  raft run leader-crash

`raft help COMMAND` describes a command, with an example.

A scenario (FILE) is one of:
  leader-crash                 a built-in scenario
  scenarios/leader-crash.raft  a file
  scenarios                    a directory: its .raft files, or those in its subdirectories if it has none;
                               `check` always searches recursively
  -                            standard input
  'raft 1;servers 3;@1s end'   a scenario on one line
  'https://…#raft+1/1s+end'    a link to a scenario

Exit status:
  0    success; `run` exits with 0 even if a property is violated
  1    a check failed (an expectation, property, stage, comparison or `format --check`),
       or `hunt --off` found no counterexample
  2    invalid input
  3    `judge` only: no rule is broken, but a test has failed or something was not judged
  130  interrupted by Ctrl-C (SIGINT)
  141  standard output was closed (broken pipe)
  143  terminated by SIGTERM";

#[derive(Subcommand)]
enum Command {
    Run(run::Arguments),
    Check(check::Arguments),
    Format(format::Arguments),
    Reads(reads::Arguments),
    Picture(picture::Arguments),
    Markdown(markdown::Arguments),
    Judge(judge::Arguments),
    Rules(rules::Arguments),
    Own(own::Arguments),
    Sweep(sweep::Arguments),
    Hunt(hunt::Arguments),
    Shrink(shrink::Arguments),
    Soak(soak::Arguments),
    Histories(histories::Arguments),
    Explore(explore::Arguments),
    Determinism(determinism::Arguments),
    Bench(bench::Arguments),
    Completions(completions::Arguments),
    /// Print the version
    #[command(hide = true)]
    Version(Ignored),
}

/// Further arguments of a command that takes none. They have no effect.
#[derive(clap::Args)]
struct Ignored {
    #[arg(hide = true, trailing_var_arg = true, allow_hyphen_values = true)]
    _arguments: Vec<OsString>,
}

fn main() -> ExitCode {
    let mut arguments: Vec<OsString> = std::env::args_os().collect();
    // `raft -- run FILE` means `raft run -- FILE`. clap expects the command first.
    if arguments.len() > 2 && arguments[1] == "--" {
        arguments.swap(1, 2);
    }
    let result = match Cli::try_parse_from(arguments) {
        Ok(Cli {
            command: Some(command),
        }) => execute(&command),
        Ok(Cli { command: None }) => {
            out!("{}", Cli::command().render_help());
            Ok(ExitCode::SUCCESS)
        }
        // clap reports a request for help as an error that belongs on standard output.
        Err(answer) if !answer.use_stderr() => {
            out!("{}", answer.render());
            Ok(ExitCode::SUCCESS)
        }
        Err(error) => Err(describe(&error)),
    };
    result.unwrap_or_else(|message| {
        eprintln!("raft: {message}");
        ExitCode::from(2)
    })
}

fn execute(command: &Command) -> Result<ExitCode, String> {
    match command {
        Command::Run(arguments) => run::execute(arguments),
        Command::Check(arguments) => check::execute(arguments),
        Command::Format(arguments) => format::execute(arguments),
        Command::Reads(arguments) => reads::execute(arguments),
        Command::Picture(arguments) => picture::execute(arguments),
        Command::Markdown(arguments) => markdown::execute(arguments),
        Command::Judge(arguments) => judge::execute(arguments),
        Command::Rules(_) => Ok(rules::execute()),
        Command::Own(arguments) => own::execute(arguments),
        Command::Sweep(arguments) => sweep::execute(arguments),
        Command::Hunt(arguments) => hunt::execute(arguments),
        Command::Shrink(arguments) => shrink::execute(arguments),
        Command::Soak(arguments) => soak::execute(arguments),
        Command::Histories(arguments) => Ok(histories::execute(arguments)),
        Command::Explore(arguments) => explore::execute(arguments),
        Command::Determinism(arguments) => determinism::execute(arguments),
        Command::Bench(arguments) => bench::execute(arguments),
        Command::Completions(arguments) => Ok(completions::execute(arguments, Cli::command())),
        Command::Version(_) => {
            outln!("raft {}", env!("CARGO_PKG_VERSION"));
            Ok(ExitCode::SUCCESS)
        }
    }
}

/// Describes wrong arguments on one line, like every other error.
fn describe(error: &clap::Error) -> String {
    let problem = input::problem(error);
    if error.kind() == ErrorKind::InvalidSubcommand {
        let cli = Cli::command();
        let commands = cli.get_subcommands().filter(|command| !command.is_hide_set());
        let names: Vec<&str> = commands.map(clap::Command::get_name).collect();
        return format!("{problem}: expected one of {} (see --help)", names.join(", "));
    }
    format!("{problem} (see --help)")
}

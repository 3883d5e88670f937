//! `raft completions`

use crate::out::out;
use clap::{Arg, Command, ValueHint};
use clap_complete::Shell;
use std::process::ExitCode;

/// Print a shell completion script
#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct Arguments {
    /// Your shell
    #[arg(value_name = "SHELL")]
    shell: Shell,
}

const AFTER_HELP: &str = "\
Load it when the shell starts. In ~/.bashrc: eval \"$(raft completions bash)\"

Example:
  raft completions bash";

pub(crate) fn execute(arguments: &Arguments, raft: Command) -> ExitCode {
    let mut raft = raft.mut_subcommands(|command| command.mut_args(with_paths));
    let mut script = Vec::new();
    clap_complete::generate(arguments.shell, &mut raft, "raft", &mut script);
    out!("{}", String::from_utf8_lossy(&script));
    ExitCode::SUCCESS
}

/// Makes the shell offer paths for a FILE.
fn with_paths(argument: Arg) -> Arg {
    match argument.get_value_names() {
        Some([name]) if name == "FILE" => argument.value_hint(ValueHint::AnyPath),
        _ => argument,
    }
}

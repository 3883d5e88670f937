//! `raft check`

use crate::input;
use crate::out::outln;
use crate::progress::Progress;
use raft_lab::Run;
use raft_lab::experiments::check_expectations_of;
use std::process::ExitCode;

/// Run scenarios and check every `expect` in them
#[derive(clap::Args)]
#[command(override_usage = "raft check <FILE>...", after_help = AFTER_HELP)]
pub(crate) struct Arguments {
    #[command(flatten)]
    files: input::Files,
}

const AFTER_HELP: &str = "\
A folder stands for every scenario below it.
Prints a sentence for each expectation that does not hold, and then exits with status 1.
A run stops after 20,000,000 events, and what is expected of a later time does not hold.

Example:
  raft check scenarios lessons";

pub(crate) fn execute(arguments: &Arguments) -> Result<ExitCode, String> {
    let (mut passed, mut failed) = (0, 0);
    for named in &arguments.files.with_all_subfolders()?.read()? {
        let mut progress = Progress::until(named.scenario.ends_at());
        let mut run = Run::new(&named.scenario);
        let verdicts = check_expectations_of(&named.scenario, &mut run, &mut |event| progress.observe(event));
        drop(progress);
        let broken = verdicts.iter().filter(|verdict| !verdict.holds).count();
        let held = verdicts.len() - broken;
        let mark = if broken == 0 { '✓' } else { '✗' };
        outln!("{mark} {}: {held} of {} hold", named.name, verdicts.len());
        for verdict in verdicts.iter().filter(|verdict| !verdict.holds) {
            outln!("    {}", verdict.sentence);
        }
        passed += held;
        failed += broken;
    }
    outln!("{passed} passed, {failed} failed");
    Ok(if failed == 0 {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    })
}

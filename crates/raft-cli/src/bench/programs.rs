//! How fast the programs of users run.

use super::{CpuClock, TRIES, row};
use crate::out::outln;
use raft_lab::Run;
use raft_own::course::solution;
use raft_scenario::Scenario;
use raft_trace::Referee;

const SCENARIO: &str = include_str!("../bench-program.raft");
/// The program after this stage is complete.
const ALL: usize = 14;
const WITH_COPIES: &str = include_str!("../bench-program.js");
/// So many copies take long enough to be measured.
const COPIES: u32 = 8;
/// `bench-program.js` prints a line after so many calls.
const CALLS_PER_LINE: usize = 100;
/// The referee judges the steps after so many moments of the run.
const MOMENTS: u32 = 16;

/// Measures a complete Raft in JavaScript, and how much of the time the program itself needs.
pub(super) fn measure(quick: bool) -> Result<(), String> {
    let complete = solution(ALL).program;
    // Only lines without a space before them are outside the functions.
    let wrapped = WITH_COPIES.replace("PROGRAM", &complete.replace('\n', "\n  "));
    let with = |copies: u32| wrapped.replace("COPIES", &copies.to_string());
    let runs = [
        (complete.clone(), false),
        (complete, true),
        (with(0), false),
        (with(COPIES), false),
    ];
    let (mut best, mut calls) = ([f64::MAX; 4], 0);
    for _ in 0..if quick { 1 } else { TRIES } {
        for (best, (program, is_refereed)) in best.iter_mut().zip(&runs) {
            let (seconds, lines) = timed(program, *is_refereed)?;
            *best = best.min(seconds);
            calls = calls.max(lines * CALLS_PER_LINE);
        }
    }
    let [whole, refereed, without_copies, with_copies] = best;
    let own = (with_copies - without_copies) / f64::from(COPIES);
    outln!("a Raft in JavaScript, 3 servers, 5 writes/s, {calls} calls:");
    row("calls", calls as f64 / whole, "per CPU-second");
    row("with the referee", calls as f64 / refereed, "per CPU-second");
    row(
        "outside the program",
        100.0 * (1.0 - own / whole),
        "% of the time",
    );
    Ok(())
}

/// How many seconds a run of this program takes, and how many lines it prints. A program is parsed once for all its runs, so that does not count.
fn timed(program: &str, is_refereed: bool) -> Result<(f64, usize), String> {
    let scenario = Scenario::parse_with(&format!("{SCENARIO}program\n{program}"), raft_own::js::engine);
    let scenario = scenario.map_err(|error| error.to_string())?;
    drop(Run::new(&scenario));
    let begun = CpuClock::now();
    let (mut run, mut referee) = (Run::new(&scenario), Referee::default());
    if is_refereed {
        run.record_steps();
    }
    let (end, mut goes_on) = (scenario.ends_at(), true);
    while goes_on {
        goes_on = run.observe_some(end, MOMENTS, |_| ());
        run.take_steps().for_each(|step| referee.judge(step));
    }
    let seconds = begun.elapsed();
    let console = run.console();
    let has_failed = console.iter().any(|line| line.is_error);
    let is_right = run.violations().is_empty() && referee.wrong_steps().is_empty() && !has_failed;
    assert!(is_right, "the program is right");
    Ok((seconds, console.len()))
}

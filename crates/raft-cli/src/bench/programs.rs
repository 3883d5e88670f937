//! How fast the programs of users run.

use super::{CpuClock, TRIES, row};
use crate::out::outln;
use raft_lab::Run;
use raft_own::course::solution;
use raft_scenario::Scenario;

const SCENARIO: &str = include_str!("../bench-program.raft");
/// The program after this stage is complete.
const ALL: usize = 14;
const WITH_COPIES: &str = include_str!("../bench-program.js");
/// So many copies take long enough to be measured.
const COPIES: u32 = 8;
/// `bench-program.js` prints a line after so many calls.
const CALLS_PER_LINE: usize = 100;

/// Measures a complete Raft in JavaScript, and how much of the time the program itself needs.
pub(super) fn measure(quick: bool) -> Result<(), String> {
    let complete = solution(ALL).program;
    // Only lines without a space before them are outside the functions.
    let wrapped = WITH_COPIES.replace("PROGRAM", &complete.replace('\n', "\n  "));
    let with = |copies: u32| wrapped.replace("COPIES", &copies.to_string());
    let programs = [complete, with(0), with(COPIES)];
    let (mut best, mut calls) = ([f64::MAX; 3], 0);
    for _ in 0..if quick { 1 } else { TRIES } {
        for (best, program) in best.iter_mut().zip(&programs) {
            let scenario =
                Scenario::parse_with(&format!("{SCENARIO}program\n{program}"), raft_own::js::engine);
            let scenario = scenario.map_err(|error| error.to_string())?;
            let begun = CpuClock::now();
            let mut run = Run::new(&scenario);
            run.until(scenario.ends_at());
            *best = best.min(begun.elapsed());
            let console = run.console();
            let is_right = run.violations().is_empty() && !console.iter().any(|line| line.is_mistake);
            assert!(is_right, "the program is right");
            calls = calls.max(console.len() * CALLS_PER_LINE);
        }
    }
    let [whole, without_copies, with_copies] = best;
    let own = (with_copies - without_copies) / f64::from(COPIES);
    outln!("a Raft in JavaScript, 3 servers, 5 writes/s, {calls} calls:");
    row("calls", calls as f64 / whole, "per CPU-second", "");
    row(
        "outside the program",
        100.0 * (1.0 - own / whole),
        "% of the time",
        "at most 50",
    );
    Ok(())
}

//! The answers about logs, in the real engine.

mod expectations;
mod random_runs;
mod shown;

use raft_scenario::Scenario;
use raft_session::check_expectations;

fn parsed(text: &str) -> Scenario {
    Scenario::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// The sentences about the expectations that do not hold.
fn refuted(text: &str) -> Vec<String> {
    let results = check_expectations(&parsed(text)).into_iter();
    results
        .filter(|result| !result.holds)
        .map(|result| result.sentence)
        .collect()
}

/// So many seeds, and more in a sweep.
fn seeds(usual: u64) -> std::ops::Range<u64> {
    0..usual * if option_env!("SWEEP").is_some() { 20 } else { 1 }
}

/// Seeded numbers.
struct Dice(u64);

impl Dice {
    fn below(&mut self, limit: usize) -> usize {
        self.0 = self
            .0
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % limit
    }
}

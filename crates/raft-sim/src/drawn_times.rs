//! Commands whose time the seed decides, such as `@1000ms..1075ms crash leader`.

use crate::seeded_rng::{Purpose, SeededRng};
use raft_core::{Duration, Span};
use raft_scenario::{Scenario, Timed};

/// Replaces each range of times in the script by the time at which the command is carried out in this run. So the run
/// stays the same when a person adds commands to it. Resolved steps give way to their timed form for the same reason.
pub fn draw_times(scenario: &mut Scenario) {
    scenario.clear_steps();
    let rng = SeededRng::new(scenario.seed);
    if let Some(script) = drawn(&scenario.script, rng) {
        scenario.script = script;
    }
}

/// For each command in the order in which the run carries them out: its position in the scenario's script.
#[must_use]
pub fn script_order(scenario: &Scenario) -> Vec<usize> {
    draw(&scenario.script, SeededRng::new(scenario.seed)).1
}

/// The script with the times that this seed draws, sorted. `None` if it has no range of times.
///
/// A time depends only on the seed, on the beginning of its range, and on how many earlier ranges begin at the same time.
/// So other commands can come and go without changing it.
pub(crate) fn drawn(script: &[Timed], rng: SeededRng) -> Option<Vec<Timed>> {
    if script.iter().all(|timed| timed.spread == Duration(0)) {
        return None;
    }
    Some(draw(script, rng).0)
}

/// The sorted script, and the position that each of its commands had before.
fn draw(script: &[Timed], rng: SeededRng) -> (Vec<Timed>, Vec<usize>) {
    let mut order = Vec::new();
    let mut drawn: Vec<Timed> = Vec::with_capacity(script.len() + 1);
    let (mut since, mut count) = (None, 0);
    for (position, timed) in script.iter().enumerate() {
        let mut timed = timed.clone();
        if timed.spread > Duration(0) {
            count = if since == Some(timed.at) { count + 1 } else { 0 };
            since = Some(timed.at);
            let (millis, micros) = ((timed.at.0 / 1_000) as u32, (timed.at.0 % 1_000) as u32); // a run lasts at most a day
            let span = Span::new(Duration(0), timed.spread);
            let later = rng.duration(Purpose::CommandTime, millis, micros + 1_000 * count, span);
            timed = Timed::new(timed.at + later, timed.command);
        }
        order.insert(timed.add_to(&mut drawn), position); // a sort would take much more code
    }
    (drawn, order)
}

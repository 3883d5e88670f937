//! Small pieces of sentences.

use raft_core::{Duration, NodeId};
use std::fmt::Display;

/// More names than this are counted.
const MOST_NAMES: usize = 6;

/// `S1`, `S1 and S2`, `S1, S2 and S3`, `S1, S2 and 48 others`
pub(super) fn list<T: Display>(ids: &[T]) -> String {
    let names = |ids: &[T]| ids.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ");
    match ids {
        [] => String::new(),
        [one] => one.to_string(),
        [first, second, rest @ ..] if ids.len() > MOST_NAMES => {
            format!("{first}, {second} and {} others", rest.len())
        }
        [others @ .., last] => format!("{} and {last}", names(others)),
    }
}

/// The verb for these servers, now or in the past.
pub(super) fn are(ids: &[NodeId], now: bool) -> &'static str {
    match (ids.len(), now) {
        (1, true) => "is",
        (1, false) => "was",
        (_, true) => "are",
        (_, false) => "were",
    }
}

/// A time in whole milliseconds.
pub(super) fn ms(time: Duration) -> String {
    format!("{} ms", time.0 / 1000)
}

/// `1 answer`, `2 answers`
pub(super) fn plural(count: u64, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

/// `1,500,000`
pub(super) fn with_commas(number: u64) -> String {
    match number {
        0..1000 => number.to_string(),
        _ => format!("{},{:03}", with_commas(number / 1000), number % 1000),
    }
}

/// Text of a scenario inside a sentence.
pub(super) fn quoted(text: impl Display) -> String {
    format!("`{text}`")
}

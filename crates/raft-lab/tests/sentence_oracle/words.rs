//! Reads values out of English sentences.

use raft_core::{Duration, NodeId};

pub(super) fn sentences(text: &str) -> impl Iterator<Item = &str> {
    text.trim_end_matches('.').split(". ")
}

/// What stands in the place of each `#` of a template.
pub(super) fn values<'s, const N: usize>(sentence: &'s str, template: &str) -> Option<[&'s str; N]> {
    let parts: Vec<&str> = template.split('#').collect();
    let mut rest = sentence.strip_prefix(parts[0])?.strip_suffix(parts[N])?;
    let mut found = [""; N];
    for place in 1..N {
        (found[place - 1], rest) = rest.split_once(parts[place])?;
    }
    found[N - 1] = rest;
    Some(found)
}

fn words(text: &str) -> Vec<&str> {
    let all = text.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '.');
    all.filter(|word| !word.is_empty()).collect()
}

pub(super) fn servers(text: &str) -> Vec<NodeId> {
    let number = |word: &str| word.trim_end_matches('.').strip_prefix('S')?.parse().ok();
    words(text).into_iter().filter_map(number).map(NodeId).collect()
}

pub(super) fn server(text: &str) -> NodeId {
    servers(text)[0]
}

pub(super) fn first_number(text: &str) -> u64 {
    words(text).iter().find_map(|word| word.parse().ok()).expect(text)
}

/// Each `2 of 3`, `2 of the 3` and `none of the 3`.
pub(super) fn shares(sentence: &str) -> Vec<(usize, usize)> {
    let plain = sentence.replace("of the ", "of ").replace("none of", "0 of");
    let share = |three: &[&str]| match three {
        [count, "of", all] => Some((count.parse().ok()?, all.parse().ok()?)),
        _ => None,
    };
    words(&plain).windows(3).filter_map(share).collect()
}

/// The microseconds of `40ms` or `1.5s`, and by how much they may have been rounded.
fn time(word: &str) -> Option<(f64, f64)> {
    match word.strip_suffix("ms") {
        Some(millis) => Some((1e3 * millis.parse::<f64>().ok()?, 1e3)),
        None => Some((1e6 * word.strip_suffix('s')?.parse::<f64>().ok()?, 51e3)),
    }
}

pub(super) fn has_duration(sentence: &str) -> bool {
    words(sentence).iter().any(|word| time(word).is_some())
}

pub(super) fn is_about(word: &str, duration: Duration) -> bool {
    time(word).is_some_and(|(micros, error)| (micros - duration.0 as f64).abs() <= error)
}

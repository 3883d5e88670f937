//! The units of numbers, and which words belong to one value.

/// Units in all their spellings, each with its size. Times are stored in whole µs, bandwidths in whole bytes per second, and
/// shares in whole ppm. If a number has no unit, the error suggests the first two.
pub(crate) type Units = [(&'static str, u64)];
pub(crate) const TIMES: &Units = &[
    ("ms MS msec", 1_000),
    ("s S sec secs second seconds", 1_000_000),
    ("us US usec", 1),
    ("m min mins minute minutes", 60_000_000),
    ("h H hr hrs hour hours", 3_600_000_000),
];
pub(crate) const RATES: &Units = &[
    ("kB/s KB/s", 1_000),
    ("MB/s", 1_000_000),
    ("GB/s", 1_000_000_000),
    ("B/s", 1),
    ("kbit/s kbps", 125),
    ("Mbit/s Mbps", 125_000),
    ("Gbit/s Gbps", 125_000_000),
];
pub(crate) const SHARES: &Units = &[("%", 10_000), ("ppm", 1)];

/// Whether the next word belongs to the same value as these, as in `50 ms`, `@ 1s`, `x = 1`, `S1 -> S2` or `150 - 300 ms`.
pub(crate) fn continues(words: &str, next: &str) -> bool {
    let is_digit = |c: char| c.is_ascii_digit();
    let number = words.trim_start_matches(['@', '+', '-', ' ']);
    let is_unit = || {
        [TIMES, RATES, SHARES]
            .iter()
            .any(|units| units.iter().any(|unit| is_named(unit, next)))
    };
    let is_name = |word: &str| {
        word.strip_prefix(['S', 's', 'C', 'c'])
            .is_some_and(|n| n.starts_with(is_digit))
    };
    let is_open = words.ends_with(['=', '>', '↔', '~']) || words.trim_end_matches('-').ends_with(['<', '←']);
    !next.is_empty() && is_open
        || next
            .trim_start_matches('-')
            .starts_with(['=', '>', '↔', '~', '<', '←'])
        || is_name(words) && (next.starts_with("..") || words.ends_with("..") && is_name(next))
        || number.is_empty() && next.starts_with(is_digit)
        || number.starts_with(is_digit)
            && (next.starts_with(['-', '.'])
                || words.ends_with(['-', '.']) && next.starts_with(is_digit)
                || words.ends_with(is_digit) && is_unit())
}

/// Whether a unit has this name.
pub(super) fn is_named((names, _): &(&str, u64), name: &str) -> bool {
    names.split(' ').any(|one| one == name)
}

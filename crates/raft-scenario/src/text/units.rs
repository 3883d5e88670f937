//! The units of numbers, and which words belong to one value.

/// Units in all their spellings, each with the number of decimals that are exact. Times are stored in whole µs, bandwidths
/// in whole bytes per second, and shares in whole ppm.
pub(crate) type Units = [(&'static str, u32)];
pub(crate) const TIMES: &Units = &[("ms MS msec", 3), ("s S sec seconds", 6), ("us US usec", 0)];
pub(crate) const RATES: &Units = &[("kB/s KB/s", 3), ("MB/s", 6), ("B/s", 0)];
pub(crate) const SHARES: &Units = &[("%", 4), ("ppm", 0)];

/// Whether the next word belongs to the same value as these, as in `50 ms`, `@ 1s`, `x = 1`, `S1 -> S2` or `150 - 300 ms`.
pub(crate) fn continues(words: &str, next: &str) -> bool {
    let is_digit = |c: char| c.is_ascii_digit();
    let number = words.trim_start_matches(['@', '+', '-', ' ']);
    let is_unit = || {
        [TIMES, RATES, SHARES]
            .iter()
            .any(|units| units.iter().any(|unit| is_named(unit, next)))
    };
    !next.is_empty() && words.ends_with(['=', '>'])
        || next.trim_start_matches(['-', '<']).starts_with(['=', '>'])
        || number.is_empty() && next.starts_with(is_digit)
        || number.starts_with(is_digit)
            && (next.starts_with(['-', '.'])
                || words.ends_with(['-', '.']) && next.starts_with(is_digit)
                || words.ends_with(is_digit) && is_unit())
}

/// Whether a unit has this name.
pub(super) fn is_named((names, _): &(&str, u32), name: &str) -> bool {
    names.split(' ').any(|one| one == name)
}

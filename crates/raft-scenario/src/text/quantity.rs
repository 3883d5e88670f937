//! Parses numbers with units. If a text has two readings, the error names both.

use super::cursor::Token;
use super::units::{TIMES, Units, is_named};
use crate::ParseError;
use std::ops::RangeInclusive;

/// Parses a number with one of these units and converts it to the smallest unit: `1.5ms` is 1500. Zero needs no unit.
/// A time can have several parts, from the largest unit down: `1m30s`.
pub(crate) fn quantity(text: &str, units: &Units) -> Option<u64> {
    let (number, unit) = split_unit(text.trim_start());
    if unit.is_empty() {
        return whole(number).filter(|n| *n == 0);
    }
    let (mut sum, mut rest, mut last_size) = (0_u64, text.trim_start(), u64::MAX);
    while !rest.is_empty() {
        let (number, mut unit) = split_unit(rest);
        rest = "";
        if units == TIMES
            && let Some(end) = unit.find(|c: char| c.is_ascii_digit())
        {
            (unit, rest) = unit.split_at(end);
        }
        let &(_, size) = units.iter().find(|one| is_named(one, unit))?;
        if size >= last_size {
            return None;
        }
        sum = sum.checked_add(decimal(number, size)?)?;
        last_size = size;
    }
    Some(sum)
}

/// Splits `50 ms` into its number and its unit.
pub(crate) fn split_unit(text: &str) -> (&str, &str) {
    let is_number = |c: char| c.is_ascii_digit() || matches!(c, '.' | ',');
    let end = text.find(|c| !is_number(c)).unwrap_or(text.len());
    (&text[..end], text[end..].trim_start())
}

/// Parses a quantity within a range, which the token has as this text.
pub(crate) fn within(
    token: Token<'_>,
    text: &str,
    units: &Units,
    range: RangeInclusive<u64>,
    expected: String,
) -> Result<u64, ParseError> {
    let n = quantity(text, units).filter(|n| range.contains(n));
    n.ok_or_else(|| {
        let (number, unit) = split_unit(text);
        let name = |n: usize| units[n].0.split(' ').next().unwrap_or_default();
        token.unexpected(match number {
            "" => expected,
            _ if number.contains(',') => "a number without a comma, such as 1500 or 1.5".into(),
            _ if unit.is_empty() || !unit.is_ascii() => {
                format!("a unit: {number}{} or {number}{}", name(0), name(1))
            }
            _ => expected,
        })
    })
}

/// Parses a number and multiplies it by `size`. `None` if the result is not a whole number or does not fit.
fn decimal(text: &str, size: u64) -> Option<u64> {
    let (above, below) = text.split_once('.').unwrap_or((text, "0"));
    whole(below)?;
    let digits = below.trim_end_matches('0');
    let scale = 10_u64.checked_pow(u32::try_from(digits.len()).ok()?)?;
    let below = whole(digits).unwrap_or(0).checked_mul(size)?;
    if below % scale != 0 {
        return None;
    }
    whole(above)?.checked_mul(size)?.checked_add(below / scale)
}

/// Parses a number that consists only of digits.
pub(crate) fn whole(text: &str) -> Option<u64> {
    text.bytes()
        .all(|b| b.is_ascii_digit())
        .then(|| text.parse().ok())
        .flatten()
}

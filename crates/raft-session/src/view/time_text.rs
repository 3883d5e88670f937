//! A time in the texts of the diagrams.

/// Microseconds as milliseconds with three decimals.
pub(super) fn ms(us: u64) -> String {
    format!("{}.{:03}", us / 1000, us % 1000)
}

//! A single number that identifies a whole run.

use crate::TraceEvent;
use crate::codec::{Coded, Sink};
use crate::hash::{mix, mix_bytes};
use std::fmt;

/// A hash of all events of a run so far. Every number is hashed as 64 bits and every list with its length, independent
/// of the machine's word size. A scenario therefore has the same fingerprint natively and in every browser.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Fingerprint(u64);

impl Fingerprint {
    /// The hash of a text instead of a run.
    #[must_use]
    pub fn of_text(text: &str) -> Fingerprint {
        Fingerprint(mix_bytes(0, text.as_bytes()))
    }

    /// Adds the next event.
    pub fn add(&mut self, event: &TraceEvent) {
        event.write(self);
    }

    /// The hash as a number.
    #[must_use]
    pub fn value(self) -> u64 {
        self.0
    }
}

impl Sink for Fingerprint {
    fn number(&mut self, n: u64) {
        self.0 = mix(self.0, n);
    }

    fn bytes(&mut self, bytes: &[u8]) {
        self.0 = mix_bytes(self.0, bytes);
    }
}

/// Formats the hash as 16 hexadecimal digits.
impl fmt::Display for Fingerprint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

#[cfg(test)]
mod tests;

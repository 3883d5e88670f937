//! Writes single values in their canonical form.

use crate::{Delay, LEADER, Link, Ppm, Rate};
use raft_core::{Duration, Span};
use raft_trace::Endpoint;
use std::fmt::{self, Display, Formatter};

/// Uses whole kB per second if that is exact, and otherwise bytes.
impl Display for Rate {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self.0 {
            bytes if bytes % 1_000 == 0 => write!(f, "{}kB/s", bytes / 1_000),
            bytes => write!(f, "{bytes}B/s"),
        }
    }
}

impl Display for Link {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "{}->{}", Name(self.from), Name(self.to))
    }
}

/// Uses percent without trailing zeros.
impl Display for Ppm {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let decimals = format!("{:04}", self.0 % 10_000);
        match decimals.trim_end_matches('0') {
            "" => write!(f, "{}%", self.0 / 10_000),
            decimals => write!(f, "{}.{decimals}%", self.0 / 10_000),
        }
    }
}

/// Formats a time as the language writes it: in whole ms if that is exact, and otherwise in µs.
pub(crate) struct Time(pub(crate) Duration);

impl Display for Time {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self.0.0 {
            us if us % 1_000 == 0 => write!(f, "{}ms", us / 1_000),
            us => write!(f, "{us}us"),
        }
    }
}

/// A limit of a time, for error messages: in whole seconds if that is exact.
pub(crate) struct Limit(pub(crate) Duration);

impl Display for Limit {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self.0.0 {
            us if us > 0 && us % 1_000_000 == 0 => write!(f, "{}s", us / 1_000_000),
            _ => Time(self.0).fmt(f),
        }
    }
}

impl Display for Delay {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        Range(self.usual).fmt(f)?;
        match self.rare {
            Some((span, share)) => write!(f, " sometimes {} {share}", Range(span)),
            None => Ok(()),
        }
    }
}

/// Formats `150ms..300ms`, or a single time for both ends.
pub(crate) struct Range(pub(crate) Span);

impl Display for Range {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self.0 {
            Span { min, max } if min == max => Time(min).fmt(f),
            Span { min, max } => write!(f, "{}..{}", Time(min), Time(max)),
        }
    }
}

/// A server or client as a command names it.
pub(crate) struct Name(pub(crate) Endpoint);

impl Display for Name {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self.0 {
            Endpoint::Server(LEADER) => f.write_str("leader"),
            other => other.fmt(f),
        }
    }
}

pub(crate) fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""))
}

//! Measures whether messages arrived well enough for a correct Raft to make progress.
//!
//! A message is timed from the library that sends it to the library that gets it. So one measurement covers loss, latency, bandwidth, slow
//! disks, busy receivers and broken connections, in any combination.

use super::adapter::Adapter;
use raft_core::{Duration, NodeId};
use raft_scenario::Settings;
use raft_trace::{WorldTime, majority_of};
use std::collections::BTreeMap;

/// At this percentage of lost or late messages, half of the elections that need two replies already fail.
const UNUSABLE_PERCENT: u64 = 15;
/// Below this percentage, failed elections are too rare to need more time.
const DEGRADED_PERCENT: u64 = 5;
/// A link between followers carries few messages. This many failures there say nothing about its quality.
const IGNORED_FAILURES: u64 = 2;

/// The journey of one message.
#[derive(Clone, Copy, Debug)]
pub(super) struct Transit {
    /// When its sender began to wait for the disk, or sent it without a write.
    pub(super) began: WorldTime,
    /// When its first copy reached the library.
    pub(super) received: Option<WorldTime>,
}

/// How well the worst link worked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Delivery {
    Good,
    /// Raft works, but many elections can fail in a row.
    Degraded,
    /// Raft promises no progress.
    Unusable,
}

#[derive(Default)]
struct LinkCounts {
    sent: u64,
    /// Lost or late.
    failed: u64,
    /// In time, but after more than half of the limit.
    slow: u64,
}

/// The delay from which a message is late.
pub(super) fn delay_limit(adapter: &Adapter, settings: &Settings, servers: u32) -> Duration {
    // A vote is split if another server times out before the request reaches it. So a larger quorum needs faster messages.
    // A tenth of the timeout is the margin that §5.6 asks for.
    let quorum = majority_of(servers as usize) as u64;
    let limit = (adapter.election_timeout.0 / quorum.min(10)).min(adapter.max_delay.0);
    // A fast clock shortens all timeouts.
    let drifts = (1..=servers).map(|id| *settings.drift.of(NodeId(id)));
    let fastest_ppm = u64::from(drifts.fold(0, i32::max).unsigned_abs());
    Duration(limit * 1_000_000 / (1_000_000 + fastest_ppm))
}

impl Delivery {
    pub(super) fn of(
        messages: impl Iterator<Item = ((NodeId, NodeId), Transit)>,
        limit: Duration,
        now: WorldTime,
    ) -> Delivery {
        let mut links: BTreeMap<_, LinkCounts> = BTreeMap::new();
        for (link, transit) in messages {
            let delay = transit.received.unwrap_or(now) - transit.began;
            let counts = links.entry(link).or_default();
            counts.sent += 1;
            if delay >= limit {
                counts.failed += 1;
            } else if 2 * delay.0 > limit.0 {
                counts.slow += 1;
            }
        }
        let mut delivery = Delivery::Good;
        for LinkCounts { sent, failed, slow } in links.into_values() {
            let failed_percent = 100 * failed.saturating_sub(IGNORED_FAILURES) / sent;
            if failed_percent >= UNUSABLE_PERCENT {
                return Delivery::Unusable;
            }
            if failed_percent >= DEGRADED_PERCENT || 2 * slow > sent {
                delivery = Delivery::Degraded;
            }
        }
        delivery
    }
}

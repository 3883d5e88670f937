//! What can go wrong when a fault breaks one of Raft's assumptions, and a soak test that checks exactly that.

use super::Run;
use raft_sim::{BrokenAssumption, scenario_breaking};
use raft_trace::{Property, Violation, WorldTime};
use std::collections::BTreeMap;
use std::ops::Range;

use Property::{
    Durability, ElectionSafety, ExactlyOnce, LeaderCompleteness, Linearizability, LogMatching,
    MonotonicCommit, MonotonicTerm, OneVotePerTerm, Progress, QuorumDurability, ReadFreshness,
    StateMachineSafety,
};

/// The violations to expect when an assumption is broken.
#[derive(Clone, Copy, Debug)]
pub struct Expected {
    /// The properties that can be violated. A violation of any other property is a bug in the core, the simulation or the checks.
    pub allowed: &'static [Property],
    /// The properties that random scenarios do violate, and in at least how many scenarios of a thousand. Fewer violations mean that the
    /// checks miss some.
    pub required: &'static [(Property, u64)],
}

/// The properties that can be violated when servers forget what they told other servers, including their votes.
const AFTER_LOST_STATE: &[Property] = &[
    Durability,
    OneVotePerTerm,
    MonotonicTerm,
    ElectionSafety,
    LogMatching,
    LeaderCompleteness,
    StateMachineSafety,
    MonotonicCommit,
    QuorumDurability,
    ReadFreshness,
    Linearizability,
    ExactlyOnce,
    Progress,
];

/// The violations to expect for each assumption.
///
/// No fault leads to a violation of `LeaderAppendOnly` or `ConfigurationOverlap`. Both concern what one leader does to its log in memory,
/// which depends on neither disks nor clocks.
#[must_use]
pub const fn expected(assumption: BrokenAssumption) -> Expected {
    match assumption {
        // Terms and votes are durable, so each term has one leader, and a term and an index identify one entry: Election Safety and Log
        // Matching hold. But a majority that acknowledged an entry can forget it. The leader does not learn of this. It continues to assume
        // that a follower has the entry, and can wait forever for its acknowledgement. The early acknowledgement also reveals a term that
        // is not durable. So a term can go back, although no vote is forgotten.
        BrokenAssumption::EarlyAck => Expected {
            allowed: &[
                Durability,
                QuorumDurability,
                LeaderCompleteness,
                StateMachineSafety,
                MonotonicCommit,
                MonotonicTerm,
                ReadFreshness,
                Linearizability,
                ExactlyOnce,
                Progress,
            ],
            required: &[(Durability, 50), (QuorumDurability, 50), (LeaderCompleteness, 1)],
        },
        // A server that forgets its vote can vote again in the same term. The term can then have two leaders, with all that follows.
        BrokenAssumption::EarlyVote => Expected {
            allowed: AFTER_LOST_STATE,
            required: &[(Durability, 20), (OneVotePerTerm, 1)],
        },
        // A server can forget everything that it told others: entries, votes and terms.
        BrokenAssumption::LyingDisk => Expected {
            allowed: AFTER_LOST_STATE,
            required: &[(Durability, 50), (QuorumDurability, 50)],
        },
        BrokenAssumption::LostDisks | BrokenAssumption::LateSync => Expected {
            allowed: AFTER_LOST_STATE,
            required: &[(Durability, 50), (QuorumDurability, 200), (LeaderCompleteness, 5)],
        },
        // An emptied disk is missed at once, also if the server has not lost power.
        BrokenAssumption::WipedDisks => Expected {
            allowed: AFTER_LOST_STATE,
            required: &[
                (Durability, 500),
                (MonotonicTerm, 500),
                (QuorumDurability, 50),
                (LeaderCompleteness, 5),
            ],
        },
        // A server forgets what it told others since the backup: entries, votes and terms.
        BrokenAssumption::OldBackups => Expected {
            allowed: AFTER_LOST_STATE,
            required: &[(Durability, 500), (MonotonicTerm, 50), (QuorumDurability, 50)],
        },
        // Only reads with a lease depend on clocks.
        BrokenAssumption::Drift | BrokenAssumption::ClockBack | BrokenAssumption::FrozenClock => Expected {
            allowed: &[ReadFreshness, Linearizability],
            required: &[(ReadFreshness, 5), (Linearizability, 5)],
        },
    }
}

/// The result of scenarios that all break the same assumption.
#[derive(Clone, Debug, Default)]
pub struct FaultSoak {
    /// The number of scenarios.
    pub scenarios: u64,
    /// For each violated property, the number of scenarios that violated it.
    pub violated: BTreeMap<Property, u64>,
    /// The violations that are not [allowed](Expected::allowed), each with the seed of its scenario.
    pub unexpected: Vec<(u64, Violation)>,
}

impl FaultSoak {
    /// Adds the result of other scenarios that break the same assumption.
    pub fn add(&mut self, other: FaultSoak) {
        self.scenarios += other.scenarios;
        for (property, count) in other.violated {
            *self.violated.entry(property).or_default() += count;
        }
        self.unexpected.extend(other.unexpected);
    }

    /// The properties that were violated too rarely: in how many scenarios each was violated, and the [required](Expected::required)
    /// number.
    #[must_use]
    pub fn missing(&self, expected: Expected) -> Vec<(Property, u64, u64)> {
        let found = |property| self.violated.get(property).copied().unwrap_or(0);
        let required = |per_thousand: u64| per_thousand * self.scenarios / 1_000;
        (expected.required.iter())
            .map(|(property, per_thousand)| (*property, found(property), required(*per_thousand)))
            .filter(|(_, found, required)| found < required)
            .collect()
    }
}

/// Runs random scenarios that break this assumption, one for each seed.
#[must_use]
pub fn soak_breaking(assumption: BrokenAssumption, seeds: Range<u64>) -> FaultSoak {
    let mut sum = FaultSoak::default();
    for seed in seeds {
        let mut run = Run::new(&scenario_breaking(assumption, seed));
        run.until(WorldTime(u64::MAX));
        sum.scenarios += 1;
        for violation in run.violations() {
            *sum.violated.entry(violation.property()).or_default() += 1;
            if !expected(assumption).allowed.contains(&violation.property()) {
                sum.unexpected.push((seed, violation.clone()));
            }
        }
    }
    sum
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn broken_assumptions_lead_to_no_unexpected_violation_with_some_seeds() {
        for assumption in BrokenAssumption::ALL {
            let found = soak_breaking(*assumption, 0..20);
            assert!(found.unexpected.is_empty(), "{}", assumption.name());
        }
    }

    #[test]
    #[ignore = "takes half a minute"]
    fn broken_assumptions_lead_to_the_expected_violations_only() {
        for assumption in BrokenAssumption::ALL {
            let found = soak_breaking(*assumption, 0..300);
            let unexpected: Vec<String> = found
                .unexpected
                .iter()
                .map(|(seed, v)| format!("{seed}: {v}"))
                .collect();
            assert!(
                unexpected.is_empty(),
                "{}: {}",
                assumption.name(),
                unexpected.join("\n")
            );
            let missing = found.missing(expected(*assumption));
            assert!(
                missing.is_empty(),
                "{}: {missing:?} of {:?}",
                assumption.name(),
                found.violated
            );
        }
    }
}

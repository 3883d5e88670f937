//! Seeded schedules in which any message ever sent may arrive again, at any time.
//!
//! A bug can be common while the harm that it does is rare: a leader that counts the wrong reply serves a stale read only if it was also
//! deposed, and its successor has already overwritten the key. So these tests do not wait for harm. After every step, they ask what the
//! server now believes, such as "I won" or "this read is confirmed", and whether the messages that it received prove that.
//!
//! * `cluster.rs` hosts the servers, and remembers which request each reply answers.
//! * `faults.rs` draws the settings and the schedule, and `recovery.rs` ends all faults.
//! * `beliefs.rs` checks what a server concludes, `promises.rs` what it tells others, and `logs.rs` the properties of Figure 3.
//!
//! Each seed draws 1 to 5 servers, their settings, and 450 actions.
//!
//! | a server | must have |
//! |---|---|
//! | leads | a majority of durable votes, in reply to requests of this term |
//! | raises a `matchIndex` | an acknowledgement of those entries, in reply to a request of this term. The index never falls. |
//! | commits an entry | acknowledgements from a majority, or a leader that has committed it |
//! | answers a ReadIndex read | replies from a majority to requests that it sent after the read began |
//! | holds a lease | replies from a majority to requests of this term. The lease counts from when it sent them, and those servers give no vote meanwhile. |
//! | sends a vote or an acknowledgement | it on disk, and must keep it |

mod beliefs;
mod cluster;
mod faults;
mod logs;
mod promises;
mod recovery;

use raft_core::{Payload, Protects, Rule, Rules};
use std::ops::Range;
use std::panic::catch_unwind;

/// The number of seeds in an ordinary run of the tests.
const SAMPLE: u64 = 600;

fn check_seeds(seeds: Range<u64>) {
    let (mut terms, mut entries, mut changes, mut reads, mut snapshots, mut deadlocks) = (0, 0, 0, 0, 0, 0);
    for seed in seeds.clone() {
        let run = catch_unwind(|| {
            let mut cluster = faults::run(seed, Rules::ALL);
            let has_recovered = recovery::recover(&mut cluster);
            assert!(
                has_recovered || recovery::is_deadlock_of_applied_changes(&cluster),
                "all faults are over, but no leader serves every member"
            );
            (cluster, has_recovered)
        });
        let Ok((cluster, has_recovered)) = run else {
            panic!("seed {seed} fails");
        };
        terms += cluster.logs.terms_with_a_leader();
        for (entry, _) in &cluster.logs.committed {
            entries += 1;
            changes += usize::from(matches!(entry.payload, Payload::Configuration(_)));
        }
        reads += cluster.reads.iter().filter(|read| read.is_answered).count();
        snapshots += cluster.restored_snapshots;
        deadlocks += usize::from(!has_recovered);
    }
    println!(
        "{terms} leaders, {entries} committed entries, {changes} changes, {reads} reads, {snapshots} restored snapshots, {deadlocks} deadlocks"
    );
    // Schedules in which little succeeds would test nothing.
    let runs = seeds.count();
    assert!(terms >= 3 * runs && entries >= 8 * runs && reads >= 5 * runs);
    assert!(changes >= runs && snapshots >= runs / 2 && deadlocks <= runs / 50);
}

#[test]
fn every_belief_has_evidence_and_the_cluster_recovers() {
    check_seeds(0..SAMPLE);
}

#[test]
#[ignore = "takes minutes"]
fn half_a_million_seeds_pass() {
    check_seeds(0..500_000);
}

/// The clients enforce `client-session`, so the core has no rule for Exactly Once.
#[test]
fn switching_off_any_safety_rule_fails_a_check() {
    let mut unnoticed = Vec::new();
    for &rule in Rule::ALL {
        if matches!(rule.protects(), Protects::Progress | Protects::ExactlyOnce) {
            continue;
        }
        let fails = |&seed: &u64| catch_unwind(|| faults::run(seed, Rules::ALL.without(rule))).is_err();
        match (0..SAMPLE).find(fails) {
            Some(seed) => println!("without {}, seed {seed} fails", rule.name()),
            None => unnoticed.push(rule.name()),
        }
    }
    assert!(unnoticed.is_empty(), "{unnoticed:?}");
}

//! The fingerprints of a few runs. They must be the same on every machine. A change of one changes the meaning of a
//! seed.

use raft_scenario::Scenario;
use raft_sim::{World, random_scenario};
use raft_trace::Fingerprint;

/// The seed of a random scenario, and the fingerprint of its run.
const GOLDEN: &[(u64, &str)] = &[
    (1, "dec062be0444fda0"),
    (2, "099f8a44f9b31c32"),
    (3, "80602586842a07a6"),
    (4, "625de013d12e118e"),
];

fn fingerprint(scenario: &Scenario) -> String {
    let mut world = World::new(scenario);
    let (mut fingerprint, mut events) = (Fingerprint::default(), Vec::new());
    while world.step(&mut events) {
        events.iter().for_each(|event| fingerprint.add(event));
        events.clear();
    }
    fingerprint.to_string()
}

#[test]
fn runs_keep_their_fingerprints() {
    let found: Vec<_> = GOLDEN
        .iter()
        .map(|&(seed, _)| (seed, fingerprint(&random_scenario(seed))))
        .collect();
    let found: Vec<_> = found
        .iter()
        .map(|(seed, fingerprint)| (*seed, fingerprint.as_str()))
        .collect();
    assert_eq!(
        found, GOLDEN,
        "commit the new ones only if you understand why they differ"
    );
}

//! Short random scenarios with all that makes counting hard: snapshots, client windows, membership changes and disks that forget.

use raft_sim::ScenarioRng;

const END_MS: u32 = 3_000;

const SETTINGS: &[&str] = &[
    "snapshot-every 4",
    "snapshot-keep 2",
    "client-window 3",
    "client-timeout 300ms",
    "client-retry never",
    "forwarding on",
    "pre-vote on",
    "check-quorum on",
    "membership when-applied",
    "sync-every 500ms",
    "loss 3%",
];

/// Each fault with its end. A, B and D stand for three different servers.
const FAULTS: &[(&str, &str)] = &[
    ("crash leader", "restart S1..S5"),
    ("crash A B", "restart A B"),
    ("power-off S1..S5", "power-on S1..S5"),
    ("pause leader", "resume S1..S5"),
    ("pause A B", "resume A"),
    ("partition leader C1 | S1..S5 C2", "heal"),
    ("partition leader C1 C2 | S1..S5", "heal"),
    ("partition A | B | D", "heal"),
    ("cut A->B", "mend A->B"),
    ("crash A B D", "wipe A B D"),
    ("crash A B", "recover D"),
    ("voters A B D", "crash A B"),
    ("remove leader", "add A"),
    ("learner A", "add A"),
    ("transfer leader->A", "snapshot A"),
];

/// The scenario of this seed, without its first line.
pub(super) fn random_text(seed: u64) -> String {
    let mut rng = ScenarioRng::for_search(seed, 0);
    let mut text = format!("seed {seed};clients 2;voters {}", rng.number(3, 5));
    for setting in SETTINGS {
        if rng.number(0, 1) == 0 {
            text += &format!(";set {setting}");
        }
    }
    let mut script = operations(&mut rng);
    for _ in 0..rng.number(1, 4) {
        let (fault, repair) = rng.one_of(FAULTS);
        let (first, step) = (rng.number(0, 4), rng.number(1, 4));
        let [a, b, d] = [0, 1, 2].map(|n| format!("S{}", (first + n * step) % 5 + 1));
        let named = |line: &str| line.replace('A', &a).replace('B', &b).replace('D', &d);
        let at = rng.number(100, END_MS);
        script.push((at, named(fault)));
        script.push((at + rng.one_of(&[20, 200, 900]), named(repair)));
    }
    script.retain(|(at, _)| *at < END_MS);
    script.sort();
    for (at, command) in script {
        text += &format!(";@{at}ms {command}");
    }
    format!("{text};@{END_MS}ms end")
}

/// In most scenarios, each write has a key of its own. Then the oracle sees in a snapshot which writes it has.
fn operations(rng: &mut ScenarioRng) -> Vec<(u32, String)> {
    let keys = rng.one_of(&[2, 1_000, 1_000, 1_000]);
    let mut script = Vec::new();
    for n in 0..END_MS / 60 {
        let (key, at) = (n % keys, 60 * n + rng.number(0, 50));
        let ack = rng.one_of(&["", " acknowledged-by leader"]);
        script.push((at, format!("C{} put k{key}={n}{ack}", rng.number(1, 2))));
        let mode = rng.one_of(&["", " stale via S3", " leader-local", " read-index"]);
        script.push((
            at + rng.number(1, 300),
            format!("C{} get k{key}{mode}", rng.number(1, 2)),
        ));
    }
    script
}

//! Random schedules. Messages are lost, repeated and reordered, and servers lose power with unsynced writes. All servers must end every
//! transaction in the same way, which the simulated cluster checks after every sync. When all faults are over, no server may wait forever.

use crate::support::Cluster;
use raft_core::Duration;

/// A random number generator (SplitMix64), so that the seed alone reproduces a failure.
struct Rng(u64);

impl Rng {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let x = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let x = (x ^ (x >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((x ^ (x >> 31)) % bound as u64) as usize
    }
}

fn run(seed: u64) -> (usize, usize) {
    let mut rng = Rng(seed);
    let servers = 2 + rng.below(4) as u32;
    let mut cluster = Cluster::new(servers, rng.below(3) > 0);
    let (mut number, mut last) = (0, [const { None }; 3]);
    for _ in 0..800 {
        let server = 1 + rng.below(servers as usize) as u32;
        let flying = cluster.wire.len();
        match rng.below(100) {
            0..50 if flying > 0 => cluster.deliver(rng.below(flying.min(3))),
            50 if flying > 0 => drop(cluster.wire.remove(rng.below(flying))),
            51 if flying > 0 => {
                let copy = cluster.wire[rng.below(flying)].clone();
                cluster.wire.push(copy);
            }
            52..80 => cluster.sync_one(server),
            80..85 => {
                cluster.wait(Duration::millis(20));
                cluster.fire(server);
            }
            85..88 => {
                number += 1;
                let (client, key) = (rng.below(3), ["x", "y", "z"][rng.below(3)]);
                let change = format!("{key}={number}");
                cluster.begin(client as u32 + 1, number, &change);
                last[client] = Some((number, change));
            }
            88..90 => {
                let client = rng.below(3);
                if let Some((number, change)) = &last[client] {
                    cluster.begin(client as u32 + 1, *number, change);
                }
            }
            90 => cluster.power_off(server),
            91..99 => cluster.restart(server),
            _ => {}
        }
    }
    (1..=servers).for_each(|id| cluster.restart(id));
    cluster.settle_for(Duration::secs(2));
    for server in &cluster.servers {
        let machine = server.up.as_ref().expect("restarted");
        assert!(
            machine.prepared().is_empty(),
            "seed {seed}: {} still waits",
            machine.id()
        );
        assert!(
            machine.ballots().is_empty(),
            "seed {seed}: a transaction has not ended"
        );
        assert_eq!(server.store, cluster.servers[0].store, "seed {seed}");
    }
    let done = cluster.answers.values();
    let committed = done.filter(|d| **d == two_phase::Decision::Commit).count();
    (committed, cluster.answers.len() - committed)
}

#[test]
fn all_servers_agree_and_none_waits_forever() {
    let (mut committed, mut aborted) = (0, 0);
    let seeds = if option_env!("SWEEP").is_some() {
        3_000
    } else {
        300
    };
    for seed in 0..seeds {
        let (done, not_done) = run(seed);
        committed += done;
        aborted += not_done;
    }
    assert!(
        committed as u64 > seeds && aborted as u64 > seeds,
        "{committed} {aborted}"
    );
}

//! In seeded runs with learners, removed servers and crashes, a client is answered whenever it can reach a working leader for long
//! enough. The oracle reads only the trace.

use raft_core::{Duration, NodeId};
use raft_scenario::Scenario;
use raft_sim::{ScenarioRng, World};
use raft_trace::{ClientId, Endpoint, Event, Outcome, Topology, WorldTime};

const SEEDS: u64 = if option_env!("SWEEP").is_some() {
    5_000
} else {
    150
};

/// In this time, the slowest client below can give each of seven servers two turns, and follow a stale hint in each.
const LONG_ENOUGH: Duration = Duration::secs(15);

/// A write takes about 45 ms at the leader, and 20 ms more after a redirect.
const CLIENTS: [&str; 10] = [
    "",
    "set client-retry 100ms",
    "set client-timeout 500ms",
    "set client-timeout 410ms",
    "set client-timeout 400ms",
    "set client-timeout 300ms",
    "set client-timeout 100ms",
    "set client-timeout 60ms",
    "set client-timeout 500ms;set client-retry never",
    "set client-timeout 60ms;set client-retry never",
];

/// S1 leads and then fails. Each other server may be a voter, or be left behind with S1 as the last leader that it knows.
fn random_text(seed: u64) -> String {
    let mut rng = ScenarioRng::for_search(seed, 0);
    let servers = rng.number(4, 7);
    let mut lines = vec![
        format!("raft 1;servers {servers};seed {seed};set latency 10ms"),
        rng.one_of(&CLIENTS).to_string(),
    ];
    for (percent, setting) in [
        (50, "membership when-applied"),
        (50, "pre-vote on"),
        (30, "check-quorum on"),
        (20, "forwarding on"),
        (20, "client-window 4"),
    ] {
        if rng.percent(percent) {
            lines.push(format!("set {setting}"));
        }
    }
    let reads = rng.one_of(&["log", "stale", "leader-local", "read-index"]);
    lines.push(format!("set reads {reads}"));

    lines.push("@0ms timeout S1".into());
    let (mut voters, mut at) = (servers, 0);
    for id in 2..=servers {
        at += 300;
        if voters > 3 && rng.percent(60) {
            voters -= 1;
            lines.push(format!("@{at}ms remove S{id}"));
            if rng.percent(60) {
                lines.push(format!("@{}ms learner S{id}", at + 150));
            }
            let fault = rng.one_of(&["isolate", "isolate", "crash", "pause", ""]);
            if !fault.is_empty() {
                lines.push(format!("@2500ms {fault} S{id}"));
            }
        }
    }
    let fault = rng.one_of(&["crash S1", "power-off S1", "pause S1", "isolate S1"]);
    lines.push(format!("@2500ms {fault}"));
    let kind = rng.one_of(&["put", "put", "mixed 50%"]);
    let pace = rng.one_of(&["after 100ms", "every 150ms"]);
    lines.push(format!("@{}ms load C1 {kind} {pace}", rng.number(2_000, 3_000)));
    lines.push("@20s end".into());
    lines.join("\n")
}

/// While C1 could reach one working leader: the longest such time, and the longest time without an acknowledged write.
fn longest_times(text: &str) -> (Duration, Duration) {
    let scenario = Scenario::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let (mut world, mut events) = (World::new(&scenario), Vec::new());
    let (mut topology, mut writes) = (Topology::default(), Vec::new());
    let mut leader: Option<NodeId> = None;
    let (mut reachable_since, mut waiting_since) = (WorldTime(0), WorldTime(0));
    let (mut reachable, mut waited) = (Duration(0), Duration(0));
    while world.step(&mut events) {
        for event in events.drain(..) {
            if leader.is_some() {
                reachable = reachable.max(event.at - reachable_since);
                waited = waited.max(event.at - waiting_since);
            }
            match &event.event {
                Event::Invoked { op, operation, .. } if !operation.reads() => writes.push(*op),
                Event::Returned {
                    op,
                    outcome: Outcome::Ok { .. },
                    ..
                } if writes.contains(op) => waiting_since = event.at,
                _ => {}
            }
            topology.observe(&event.event);
            let reaches =
                |id: &NodeId| topology.connects(Endpoint::Client(ClientId(1)), Endpoint::Server(*id));
            let current = topology.working_leader().filter(reaches);
            if current != leader {
                (leader, reachable_since, waiting_since) = (current, event.at, event.at);
            }
        }
    }
    (reachable, waited)
}

#[test]
fn a_client_that_can_reach_a_working_leader_is_answered() {
    let (mut judged, mut longest, mut failed) = (0, Duration(0), Vec::new());
    for seed in 0..SEEDS {
        let (reachable, waited) = longest_times(&random_text(seed));
        judged += u64::from(reachable >= LONG_ENOUGH);
        longest = longest.max(waited);
        if waited >= LONG_ENOUGH {
            failed.push(seed);
        }
    }
    println!("{judged} of {SEEDS} runs have a leader for long enough. The longest wait is {longest:?}.");
    assert!(
        failed.is_empty(),
        "{} seeds fail: {failed:?}\n{}",
        failed.len(),
        random_text(failed[0])
    );
    assert!(judged > SEEDS / 2);
}

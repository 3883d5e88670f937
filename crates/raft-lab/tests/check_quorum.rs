//! CheckQuorum (thesis 6.2) with the settings of known systems: a leader that stood still does not blame the others, and a leader that has lost
//! its majority steps down after an election timeout.

use crate::progress::systems;
use raft_core::{Role, Span};
use raft_lab::Run;
use raft_scenario::{Scenario, Settings};
use raft_trace::WorldTime;

/// The settings of each system that uses CheckQuorum, with its election timeout and heartbeat interval in ms.
fn systems_with_check_quorum() -> Vec<(String, [u64; 3])> {
    let mut found = Vec::new();
    for (name, settings) in systems() {
        let scenario = Scenario::parse(&format!("raft 1\nservers 3\n{settings}")).expect(&name);
        let in_force = Settings::of(&scenario);
        // With a quorum timeout, a pause counts against the leader. `real_clusters.rs` tests those systems.
        if in_force.check_quorum && in_force.quorum_timeout.is_none() {
            let Span { min, max } = in_force.election_timeouts();
            found.push((settings, [min, max, in_force.heartbeat].map(|d| d.0 / 1_000)));
        }
    }
    assert!(found.len() >= 8, "{}", found.len());
    found
}

/// A run in which S1 leads from the start and a client writes.
fn run(settings: &str, seed: u64, script: &str) -> Run {
    let start = format!("raft 1\nservers 3\nclients 1\nseed {seed}\n{settings}");
    let text = format!("{start}@100ms timeout S1\n@1s load C1 put every 100ms\n{script}");
    Run::new(&Scenario::parse(&text).unwrap_or_else(|error| panic!("{error}: {text}")))
}

/// The role and term of each server at this time.
fn roles(run: &mut Run, at_ms: u64) -> Vec<(Role, u64)> {
    run.until(WorldTime(at_ms * 1_000));
    let state = run.state();
    state
        .servers
        .iter()
        .map(|server| (server.role, server.term.0))
        .collect()
}

const ALL_FOLLOW_S1: [(Role, u64); 3] = [(Role::Leader, 1), (Role::Follower, 1), (Role::Follower, 1)];

/// S1 stands still for a little longer than the shortest election timeout. With some seeds, nobody else gives up on it in that time.
fn keeps_leading_after(fault: impl Fn(u64, u64) -> String) {
    for (settings, [min, max, heartbeat]) in systems_with_check_quorum() {
        let (from, length) = (2 * max + 1_000, min + heartbeat / 4);
        let script = format!("{}@{}ms end\n", fault(from, length), from + 10 * max);
        let mut patient = 0;
        for seed in 0..30 {
            let mut run = run(&settings, seed, &script);
            if roles(&mut run, from + length + heartbeat / 4) != ALL_FOLLOW_S1 {
                continue;
            }
            patient += 1;
            assert_eq!(
                roles(&mut run, from + 10 * max - 1),
                ALL_FOLLOW_S1,
                "seed {seed}\n{settings}{script}"
            );
            if patient == 3 && option_env!("SWEEP").is_none() {
                break;
            }
        }
        assert!(patient > 0, "everyone gives up\n{settings}");
    }
}

#[test]
fn a_leader_that_was_paused_keeps_leading() {
    keeps_leading_after(|from, length| format!("@{from}ms pause S1\n@{}ms resume S1\n", from + length));
}

#[test]
fn a_leader_whose_disk_hung_keeps_leading() {
    keeps_leading_after(|from, length| format!("@{from}ms stall S1 {length}ms\n"));
}

#[test]
fn a_leader_without_a_majority_steps_down_in_time() {
    for (settings, [min, max, heartbeat]) in systems_with_check_quorum() {
        let from = 2 * max + 1_000;
        let script = format!("@{from}ms crash S2 S3\n@{}ms end\n", from + 10 * max);
        for seed in 0..5 {
            let mut run = run(&settings, seed, &script);
            assert_eq!(
                roles(&mut run, from + min - heartbeat)[0],
                (Role::Leader, 1),
                "{settings}"
            );
            let (role, _) = roles(&mut run, from + 2 * min + 2 * heartbeat)[0];
            assert_ne!(role, Role::Leader, "seed {seed}\n{settings}");
        }
    }
}

//! Tests what an operator does to disks: servers that start again with an empty one, and new clusters after the loss of a majority.

use super::{run, run_with_violations, scenario};
use raft_core::{Durable, Index, NodeId, Payload, Role, Term};
use raft_scenario::{Command, Fault, Timed};
use raft_sim::{World, random_scenario};
use raft_trace::{ClusterState, Event, WorldTime};

const S1: NodeId = NodeId(1);
const S2: NodeId = NodeId(2);

/// The end of a scenario that violates properties.
fn broken(text: &str) -> ClusterState {
    run_with_violations(text).0.state
}

#[test]
fn a_wiped_server_starts_again_without_anything() {
    let start = "servers 3\nclients 1\nset election-timeout 10s\n@10ms timeout S1\n@200ms C1 put x=1\n@500ms set disk S2 lies\n@510ms C1 put x=2";
    for before in [
        "",
        "@600ms crash S2\n",
        "@600ms power-off S2\n",
        "@600ms pause S2\n",
    ] {
        let state = broken(&format!("{start}\n{before}@700ms wipe S2\n@700ms end"));
        let s2 = &state.servers[1];
        assert!(s2.up && !s2.unpowered && !s2.paused, "{before}");
        assert_eq!((s2.role, s2.term, s2.voted_for), (Role::Follower, Term(0), None));
        assert_eq!((s2.log.last_index(), s2.machine.keys()), (Index(0), 0));
        assert_eq!((&s2.durable, &s2.claimed), (&Durable::default(), &None));
    }
}

#[test]
fn a_wiped_server_that_promised_nothing_breaks_no_property() {
    let run = run("servers 4\nvoters 3\n@10ms timeout S1\n@300ms wipe S4\n@400ms add S4\n@1s end");
    assert_eq!(run.state.servers[3].log.last_index(), Index(2));
}

#[test]
fn the_next_leader_sends_a_wiped_server_everything_again() {
    let state = broken(
        "servers 3\nclients 1\n@10ms timeout S1\n@200ms C1 put x=1\n@500ms wipe S2\n@700ms transfer S1->S3\n@2s end",
    );
    assert_eq!(state.servers[1].log, state.servers[2].log);
    assert_eq!(state.servers[1].machine.get("x"), Some("1"));
}

#[test]
fn a_committed_entry_is_lost_with_the_disk_of_a_majority() {
    // S1 and S2 have x=1. S2 is wiped and then elects S3, which never got it.
    let text = "servers 3\nclients 1\nset election-timeout 10s\n@10ms timeout S1\n@100ms crash S3\n@200ms C1 put x=1\n\
        @600ms crash S1\n@610ms wipe S2\n@620ms restart S3\n@630ms timeout S3\n@1s end";
    let state = broken(text);
    assert_eq!(
        (state.servers[2].role, state.servers[2].machine.get("x")),
        (Role::Leader, None)
    );
}

/// S1 and S2 have x=1 but not x=2, which the others have committed. Then the others are lost.
const LOST_MAJORITY: &str = "seed 3\nset client-timeout 500ms\n@100ms timeout S5\n@300ms C1 put x=1\n@500ms cut S5->S1\n\
    @500ms cut S5->S2\n@510ms C1 put x=2\n@600ms power-off S3 S4 S5";

#[test]
fn a_minority_can_go_on_as_a_cluster_of_its_own() {
    let text = "@100ms timeout S5\n@300ms C1 put x=1\n@600ms power-off S3 S4 S5\n@1s recover S1 S2\n@2s C1 put y=1\n@3s end";
    let run = run(text); // violates no property, because no committed entry is lost
    for server in &run.state.servers[..2] {
        assert_eq!(server.configuration.voters, [S1, S2]);
        let stored = ["x", "y"].map(|key| server.machine.get(key));
        assert_eq!(stored, [Some("1"), Some("1")]);
    }
}

#[test]
fn a_single_server_can_go_on_alone() {
    let run = run(
        "@100ms timeout S5\n@300ms C1 put x=1\n@600ms crash S2 S3 S4 S5\n@1s recover S1\n@2s C1 put y=1\n@3s end",
    );
    let s1 = &run.state.servers[0];
    assert_eq!(
        (s1.role, s1.machine.get("x"), s1.machine.get("y")),
        (Role::Leader, Some("1"), Some("1"))
    );
}

#[test]
fn what_only_the_lost_majority_had_is_gone() {
    let state = broken(&format!(
        "{LOST_MAJORITY}\n@1s recover S1 S2\n@2s C1 put y=1\n@3s end"
    ));
    for server in &state.servers[..2] {
        assert_eq!(
            (server.machine.get("x"), server.machine.get("y")),
            (Some("1"), Some("1"))
        );
    }
}

#[test]
fn all_get_the_most_up_to_date_log() {
    // S2 has x=1 in memory and on disk, S1 does not. Both names are given in the order that would be wrong.
    let text = "servers 5\nclients 1\nset election-timeout 10s\n@10ms timeout S5\n@100ms cut S5->S1\n@200ms C1 put x=1\n\
        @600ms crash S3 S4 S5\n@700ms recover S1 S2\n@700ms end";
    let run = run(text);
    let (s1, s2) = (&run.state.servers[0], &run.state.servers[1]);
    assert_eq!(s1.log, s2.log);
    assert_eq!(
        (s1.log.last_index(), s1.term),
        (Index(3), Term(2)),
        "a no-op, x=1 and the configuration"
    );
    let recovered = run.events(|event| match event {
        Event::Recovered { voters, from } => Some((voters.clone(), *from)),
        _ => None,
    });
    assert_eq!(recovered[0].1, (vec![S1, S2], S2));
}

#[test]
fn a_server_that_is_far_behind_gets_the_snapshot() {
    let text = "servers 5\nclients 1\n@10ms timeout S5\n@100ms crash S1\n@200ms C1 put x=1\n@300ms C1 put x=2\n@600ms snapshot S2\n\
        @700ms crash S3 S4 S5\n@800ms recover S1 S2\n@2s end";
    let run = run(text);
    let s1 = &run.state.servers[0];
    assert_eq!((s1.log.base().0, s1.machine.get("x")), (Index(3), Some("2")));
}

/// Whatever happened before: what a server of the new cluster knew to be committed stays, and the new cluster works.
#[test]
fn recovery_keeps_what_one_of_the_servers_knew_to_be_committed() {
    let seeds = if option_env!("SWEEP").is_some() { 40 } else { 12 };
    for seed in 0..seeds {
        let mut scenario = random_scenario(seed);
        let at = WorldTime(4_000_000 + seed * 10_000);
        scenario.script.retain(|timed| timed.at < at);
        let others: Vec<NodeId> = (3..=scenario.servers).map(NodeId).collect();
        let last = [
            "heal",
            "set loss 0%",
            "set latency 5ms",
            "set bandwidth unlimited",
            "set disk S1 honest",
            "set disk S2 honest",
            "set fsync 1ms",
            "set election-timeout 150ms..600ms",
        ];
        let last = last.map(|line| scenario.parse_command(line).unwrap());
        let orders = last.into_iter().chain([
            Command::Fault(Fault::PowerOff, others),
            Command::Recover(vec![S1, S2]),
        ]);
        let orders = orders.map(|command| Timed::new(at, command));
        scenario.script.extend(orders);
        let (mut world, mut state, mut events) = (World::new(&scenario), ClusterState::default(), Vec::new());
        let mut known = None;
        while world
            .next_at()
            .is_some_and(|next| next < at + raft_core::Duration::secs(3))
        {
            if known.is_none() && world.next_at() >= Some(at) {
                let committed = state.servers[..2].iter().max_by_key(|server| server.commit_index);
                known =
                    committed.map(|server| (server.commit_index, server.log.term_at(server.commit_index)));
            }
            world.step(&mut events);
            events.drain(..).for_each(|event| state.apply(&event));
            assert!(state == world.view(), "seed {seed}");
        }
        let (index, term) = known.expect("the run is long enough");
        let leader = state.servers[..2]
            .iter()
            .find(|server| server.role == Role::Leader);
        let leader = leader.unwrap_or_else(|| panic!("seed {seed}: no leader"));
        assert!(leader.commit_index > index, "seed {seed}");
        assert!(
            leader.log.base().0 >= index || leader.log.term_at(index) == term,
            "seed {seed}"
        );
    }
}

#[test]
fn the_new_configuration_is_an_entry_of_a_new_term() {
    let mut world = World::new(&scenario(&format!("{LOST_MAJORITY}\n@1s recover S1 S2\n@1s end")));
    let mut events = Vec::new();
    while world.step(&mut events) {}
    let mut writes = events.iter().rev().filter_map(|event| match &event.event {
        Event::Written { server: S1, write } => Some(write),
        _ => None,
    });
    let last = writes.next().expect("a write");
    let entry = last
        .append
        .as_ref()
        .and_then(|append| append.entries.last())
        .expect("an entry");
    assert!(matches!(&entry.payload, Payload::Configuration(members) if members.voters == [S1, S2]));
    assert_eq!(last.hard_state.map(|state| state.term), Some(entry.term));
}

//! Commands whose time the seed decides, and commands for the leader.

use super::{ms, run, scenario};
use raft_core::NodeId;
use raft_sim::draw_times;
use raft_trace::{Event, Order, OrderLostBecause, WorldTime};

fn crashes(text: &str) -> Vec<(WorldTime, NodeId)> {
    run(text).events(|event| match event {
        Event::Crashed { server } => Some(*server),
        _ => None,
    })
}

#[test]
fn the_time_is_in_the_range_and_depends_on_the_seed() {
    let drawn = |seed: u32| crashes(&format!("seed {seed}\n@1000ms..1010ms crash S1\n@2s end"))[0].0;
    let mut times: Vec<WorldTime> = (0..40).map(drawn).collect();
    assert_eq!(drawn(7), drawn(7));
    assert!(times.iter().all(|at| (ms(1_000)..=ms(1_010)).contains(at)));
    times.sort_unstable();
    times.dedup();
    assert!(times.len() > 30, "{times:?}");
    assert!(
        times[0] < ms(1_002) && times[times.len() - 1] > ms(1_008),
        "{times:?}"
    );
}

#[test]
fn other_commands_do_not_change_the_time() {
    let alone = crashes("@1s..2s crash S1\n@3s end");
    let others = "@0s..3s heal\n@1s crash S2\n@1s..2s crash S1\n@1s..2s crash S3\n@1500ms crash S4\n@3s end";
    let among = crashes(others);
    assert!(among.contains(&alone[0]), "{alone:?} {among:?}");
    let times: Vec<WorldTime> = among.iter().map(|(at, _)| *at).collect();
    assert!(times.is_sorted() && times[1] != times[2]);
}

#[test]
fn a_scenario_with_the_drawn_times_gives_the_same_run() {
    let text = "@100ms..900ms crash leader\n@200ms timeout S2\n@300ms..310ms restart S1 S2 S3\n@2s end";
    let mut drawn = scenario(text);
    draw_times(&mut drawn);
    let drawn = drawn.to_string();
    assert!(!drawn.contains(".."), "{drawn}");
    assert_eq!(run(text).trace, run(drawn.trim_start_matches("raft 1\n")).trace);
}

#[test]
fn the_leader_of_that_time_stops() {
    let text = |how: &str| format!("@0ms timeout S4\n@300ms {how} leader\n@301ms end");
    assert_eq!(crashes(&text("crash")), [(ms(300), NodeId(4))]);
    let paused = run(&text("pause"));
    assert!(paused.state.servers[3].paused);
    let off = run(&text("power-off"));
    assert!(off.state.servers[3].unpowered);
}

#[test]
fn without_a_leader_the_trace_says_that_nobody_stops() {
    let lost = run("@1ms crash leader\n@2ms end").events(|event| match event {
        Event::OrderLost { order, because } => Some((order.clone(), *because)),
        _ => None,
    });
    assert_eq!(lost, [(ms(1), (Order::Stop, OrderLostBecause::NoLeader))]);
}

//! Tests scenarios that try to stop time or to exhaust the memory.

use super::scenario;
use raft_core::{Duration, NodeId, Span};
use raft_scenario::{Command, DiskMode, Fault, Link, Ppm, Scenario, Scope, Setting, Timed};
use raft_sim::World;
use raft_trace::{ClientId, Endpoint, Operation, WorldTime};

/// Runs this many steps. Each may create only a few events, there may never be many messages on their way, and time
/// must advance.
fn endure(scenario: &Scenario, steps: u32) -> World {
    let mut world = World::new(scenario);
    let mut out = Vec::new();
    for _ in 0..steps {
        if !world.step(&mut out) {
            break;
        }
        assert!(out.len() < 2_000, "{} events in one step", out.len());
        out.clear();
    }
    let links = (scenario.servers + scenario.clients).pow(2) as usize;
    assert!(world.view().in_flight.len() <= links * 128);
    world
}

#[test]
fn many_events_are_spread_over_many_steps() {
    let loads: String = (1..=9)
        .map(|n| format!("@0ms load C{n} put every 1ms\n"))
        .collect();
    let world = endure(
        &scenario(&format!(
            "servers 9\nclients 9\nset heartbeat 1ms\nset election-timeout 1ms..2ms\nset latency 1us\nset write 0us\n\
             set fsync 0us\nset duplicate 100%\nset client-retry 1ms\nset client-timeout 2ms\nset max-entries 1\n{loads}"
        )),
        200_000,
    );
    assert!(world.now() > WorldTime(100_000), "{:?}", world.now());
}

#[test]
fn messages_that_are_never_delivered_do_not_exhaust_the_memory() {
    let loads: String = (1..=9)
        .map(|n| format!("@0ms load C{n} put every 1ms\n"))
        .collect();
    endure(
        &scenario(&format!(
            "servers 9\nclients 9\nset heartbeat 1ms\nset election-timeout 1ms..2ms\nset latency 60s\n\
             set duplicate 100%\nset client-retry 1ms\nset client-timeout 1ms\n{loads}"
        )),
        200_000,
    );
}

#[test]
fn impossible_commands_do_no_harm() {
    let nobody = Endpoint::Server(NodeId(99));
    let nowhere = Link {
        from: nobody,
        to: Endpoint::Client(ClientId(0)),
    };
    let operation = Operation::Get { key: "x".into() };
    let all = Some(NodeId(7));
    let commands = [
        Command::Fault(Fault::Crash, vec![NodeId(0), NodeId(6)]),
        Command::Fault(Fault::Restart, vec![NodeId(0), NodeId(6)]),
        Command::Fault(Fault::PowerOff, vec![NodeId(0), NodeId(6)]),
        Command::Fault(Fault::PowerOn, vec![NodeId(0), NodeId(6)]),
        Command::Fault(Fault::Wipe, vec![NodeId(0), NodeId(6)]),
        Command::Recover(vec![NodeId(0), NodeId(6)]),
        Command::Fault(Fault::Pause, vec![NodeId(0), NodeId(6)]),
        Command::Fault(Fault::Resume, vec![NodeId(0), NodeId(6)]),
        Command::Stall(NodeId(6), Duration(1)),
        Command::ClockJump(NodeId(0), 1),
        Command::Set(Setting::Disk(Scope::Server(NodeId(6)), DiskMode::Full)),
        Command::Set(Setting::Write(
            Scope::Server(NodeId(0)),
            Span::exactly(Duration(1)).into(),
        )),
        Command::Set(Setting::Fsync(
            Scope::Server(NodeId(6)),
            Span::exactly(Duration(1)).into(),
        )),
        Command::Timeout(NodeId(6)),
        Command::Partition(vec![vec![nobody], Vec::new()]),
        Command::Cut(nowhere),
        Command::Mend(nowhere),
        Command::Client {
            client: ClientId(9),
            operation: operation.clone(),
            via: None,
            within: None,
            words: None,
        },
        Command::Client {
            client: ClientId(1),
            operation,
            via: all,
            within: None,
            words: None,
        },
        Command::LoadStop(ClientId(9)),
        Command::Set(Setting::Loss(Scope::Link(nowhere), Ppm::ALL)),
        Command::Set(Setting::Drift(Scope::Server(NodeId(0)), i32::MIN)),
        Command::Set(Setting::Drift(Scope::Server(NodeId(1)), i32::MIN)),
        Command::Set(Setting::Latency(Scope::All, Span::exactly(Duration(0)).into())),
        Command::Set(Setting::Heartbeat(Duration(0))),
        Command::Set(Setting::MaxEntries(0)),
    ];
    let at = WorldTime(500_000);
    let script = commands
        .into_iter()
        .map(|command| Timed::new(at, command))
        .collect();
    let world = endure(
        &Scenario {
            script,
            ..Scenario::default()
        },
        20_000,
    );
    assert!(world.now() > at);
}

#[test]
fn a_run_ends_after_a_day() {
    let mut world = World::new(&scenario(
        "servers 1\nset election-timeout 60s\nset heartbeat 60s",
    ));
    let mut out = Vec::new();
    while world.step(&mut out) {
        out.clear();
    }
    assert_eq!(world.now(), WorldTime(24 * 3_600 * 1_000_000));
}

//! Tests commands that name the leader instead of a server.

use super::{Run, ms, run, run_with_violations};
use raft_core::NodeId;
use raft_trace::{Event, Order, OrderLostBecause, WorldTime};

/// Runs a command at a time at which S2 leads.
fn while_s2_leads(command: &str) -> Run {
    let text =
        format!("servers 5\nclients 2\n@10ms timeout S2\n@300ms {command}\n@310ms C1 put x=1\n@900ms end");
    run_with_violations(&text).0 // a recovery while the cluster works is one
}

fn lost(run: &Run) -> Vec<(WorldTime, (Order, OrderLostBecause))> {
    run.events(|event| match event {
        Event::OrderLost { order, because } => Some((order.clone(), *because)),
        _ => None,
    })
}

#[test]
fn every_command_can_name_the_leader() {
    for command in [
        "crash leader",
        "power-off leader",
        "pause leader S4",
        "stall leader 200ms",
        "clock-jump leader +500ms",
        "snapshot leader",
        "transfer leader->S3",
        "transfer S3->leader",
        "remove leader",
        "remove S3 via leader",
        "voters leader S3 S4",
        "recover leader S4",
        "partition leader C1 | S1 S3",
        "cut leader->S3",
        "cut C1->leader",
        "drop AppendEntries leader->S3",
        "hold message S3->leader",
        "C2 put y=1 via leader",
        "load C2 put every 20ms via leader",
        "set fsync leader 40ms",
        "set disk leader full",
        "set drift leader 1%",
        "set latency leader->S3 50ms",
    ] {
        let named = while_s2_leads(&command.replace("leader", "S2"));
        let run = while_s2_leads(command);
        assert!(run.trace == named.trace, "{command}");
        assert_eq!(lost(&run), [], "{command}");
    }
}

#[test]
fn a_leader_that_is_also_named_by_its_number_counts_once() {
    for (command, same) in [
        ("partition leader C1 | S1..S5", "partition S2 C1 | S1 S3 S4 S5"),
        ("partition S1 S2 | leader C1 | S3", "partition S1 | S2 C1 | S3"),
        ("pause S2 leader", "pause S2"),
        ("voters leader S2 S3", "voters S2 S3"),
    ] {
        assert!(
            while_s2_leads(command).trace == while_s2_leads(same).trace,
            "{command}"
        );
    }
}

#[test]
fn a_command_that_a_leader_cannot_carry_out_does_nothing_and_says_so() {
    for command in [
        "cut leader->S2",
        "set loss S2->leader 100%",
        "partition leader | S2",
        "transfer leader->S2",
        "timeout leader",
    ] {
        let order = Order::Command {
            command: command.into(),
        };
        let because = OrderLostBecause::IsLeader { server: NodeId(2) };
        assert_eq!(lost(&while_s2_leads(command)), [(ms(300), (order, because))]);
    }
}

#[test]
fn a_command_for_the_leader_does_nothing_while_nobody_leads_and_says_so() {
    let run = run("servers 3\n@1ms crash leader\n@2ms stall leader 2s\n@3ms set fsync leader 1ms\n@4ms end");
    let command = |command: &str| Order::Command {
        command: command.into(),
    };
    let orders = [
        Order::Stop,
        command("stall leader 2000ms"),
        command("set fsync leader 1ms"),
    ];
    let expected = orders.map(|order| (order, OrderLostBecause::NoLeader));
    let times = [1, 2, 3].map(ms);
    assert_eq!(lost(&run), times.into_iter().zip(expected).collect::<Vec<_>>());
}

//! Tests disks that come back as older copies of themselves.

use super::{ms, run, run_with_violations};
use raft_core::NodeId;
use raft_trace::{Event, Order, OrderLostBecause, Property};

const START: &str = "servers 3\nset latency 10ms\n@10ms timeout S1\n@200ms C1 put x=1\n@300ms backup S3\n";

#[test]
fn a_server_has_what_its_backup_had() {
    let text = format!("{START}@310ms C1 put x=2\n@500ms crash S1 S2\n@510ms restore-backup S3\n@511ms end");
    let (run, violated) = run_with_violations(&text);
    let server = &run.state.servers[2];
    assert_eq!((server.log.last_index().0, server.term.0), (2, 1));
    assert!(violated.contains(&Property::Durability), "{violated:?}");
}

#[test]
fn a_backup_with_everything_that_was_promised_does_no_harm() {
    let run = run(&format!(
        "{START}@400ms restore-backup S3\n@500ms C1 put x=2\n@900ms snapshot S3\n@910ms backup S3\n@920ms restore-backup S3\n@1500ms end"
    ));
    assert_eq!(run.value(3, "x"), Some("2"));
}

#[test]
fn a_restored_backup_can_lose_a_committed_entry() {
    let text = format!(
        "{START}@310ms partition S2 | S1 S3 C1\n@320ms C1 put x=2\n@500ms crash S1\n@500ms restore-backup S3\n@510ms heal\n\
        @520ms timeout S2\n@900ms C1 get x via S2\n@1500ms end"
    );
    let (run, violated) = run_with_violations(&text);
    assert!(violated.contains(&Property::LeaderCompleteness), "{violated:?}");
    assert_eq!(run.value(2, "x"), Some("1"));
}

#[test]
fn without_a_backup_nothing_happens_and_the_trace_says_so() {
    let run = run("servers 3\n@10ms restore-backup S2\n@20ms end");
    let lost = run.events(|event| match event {
        Event::OrderLost { order, because } => Some((order.clone(), *because)),
        _ => None,
    });
    let order = Order::Command {
        command: "restore-backup S2".into(),
    };
    assert_eq!(
        lost,
        [(ms(10), (order, OrderLostBecause::NoBackup { server: NodeId(2) }))]
    );
    assert!(run.state.servers[1].up);
}

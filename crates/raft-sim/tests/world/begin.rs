//! Tests servers that begin with a term, a vote and a log on their disks.

use super::{run, run_with_violations, scenario};
use raft_core::{NodeId, Note, Payload, Role, Term};
use raft_sim::World;
use raft_trace::{Event, Outcome};

const LOGS: &str = "servers 3\nbegin S1 log 1 1 3 3\nbegin S2 log 1 1 2 2 2\n";

#[test]
fn servers_begin_as_after_a_restart() {
    let run = run("servers 4\nbegin S1 term 8 voted-for S2 log 1 1 2\nbegin S2 S3 log 1\n@1ms end");
    let of = |n: usize| {
        let server = &run.state.servers[n - 1];
        let last = server.synced_index().0;
        assert_eq!(last, server.log.last_index().0);
        (
            server.term.0,
            server.voted_for,
            last,
            server.commit_index.0,
            server.role,
        )
    };
    assert_eq!(of(1), (8, Some(NodeId(2)), 3, 0, Role::Follower));
    assert_eq!(of(2), (2, None, 1, 0, Role::Follower));
    assert_eq!(
        of(4),
        (2, None, 0, 0, Role::Follower),
        "no server begins before the latest term"
    );
}

#[test]
fn entries_are_equal_exactly_if_their_index_and_term_are() {
    let run = run(&format!("{LOGS}begin S3 log 1 1 1\n@1ms end"));
    let contents = |n: usize| -> Vec<String> {
        let entries = run.state.servers[n - 1].log.iter_from(raft_core::Index(1));
        let text = |payload: &Payload| match payload {
            Payload::Command(command) => String::from_utf8_lossy(command.as_bytes()).into_owned(),
            other => panic!("{other:?}"),
        };
        entries.map(|entry| text(&entry.payload)).collect()
    };
    let (first, second, third) = (contents(1), contents(2), contents(3));
    assert_eq!(first[..2], second[..2]);
    assert_eq!(first[..2], third[..2]);
    let mut all = [first, second[2..].to_vec(), third[2..].to_vec()].concat();
    assert!(all[2].ends_with(" put k3=3"), "{all:?}");
    let count = all.len();
    all.sort();
    all.dedup();
    assert_eq!(all.len(), count);
}

#[test]
fn a_leader_repairs_the_other_logs_and_clients_read_what_it_had() {
    let run = run(&format!(
        "{LOGS}@10ms timeout S1\n@300ms C1 get k4\n@400ms C1 put k4=x\n@700ms C1 get k4\n@1s end"
    ));
    for server in &run.state.servers {
        let terms: Vec<u64> = (1..=5)
            .map(|i| server.log.term_at(raft_core::Index(i)).expect("an entry").0)
            .collect();
        assert_eq!(terms, [1, 1, 3, 3, 4]);
    }
    let read: Vec<Option<String>> = run
        .outcomes(1)
        .into_iter()
        .map(|(_, outcome)| match outcome {
            Outcome::Ok { value, .. } => value.as_ref().map(ToString::to_string),
            other => panic!("{other:?}"),
        })
        .collect();
    assert_eq!(read, [Some("3".into()), None, Some("x".into())]);
}

/// The checks know the votes on the disks: a second vote in the same term is a violation.
#[test]
fn a_vote_from_before_the_run_counts() {
    let granted = |line: &str| {
        let run = run(&format!(
            "servers 3\n{line}\nbegin S3 term 7\n@1ms timeout S3\n@100ms end"
        ));
        run.events(|event| match event {
            Event::Noted {
                server: NodeId(1),
                note: Note::VoteGranted { candidate },
            } => Some(*candidate),
            _ => None,
        })
        .len()
    };
    assert_eq!(granted("begin S1 term 8 voted-for S2"), 0);
    assert_eq!(granted("begin S1 term 8"), 1);
    let twice =
        "servers 3\nbegin S1 term 8 voted-for S2\nbegin S3 term 7\noff one-vote\n@1ms timeout S3\n@100ms end";
    let (_, violated) = run_with_violations(twice);
    assert_eq!(violated, [raft_trace::Property::OneVotePerTerm]);
}

/// Which entries are committed at the start is unknown, so no entry counts as lost until a server of this run commits it.
#[test]
fn random_runs_from_different_logs_violate_nothing() {
    for seed in 1..=30 {
        let run = run(&format!(
            "servers 5\nseed {seed}\nbegin S1 log 1 1 1 4 4 5\nbegin S2 log 1 1 1 4\nbegin S3 term 9 voted-for S3 log 1 1 1 2 2 2 3 3\n\
            set loss 5%\n@10ms load C1 mixed 50% every 40ms of 6 keys\n@400ms crash leader\n@900ms restart S1..S5\n@4s end"
        ));
        assert!(
            run.state.servers.iter().any(|server| server.commit_index.0 > 8),
            "seed {seed}"
        );
    }
}

#[test]
fn without_it_every_disk_is_empty() {
    let mut trace = Vec::new();
    World::new(&scenario("servers 3\nbegin S1 log empty")).step(&mut trace);
    let mut plain = Vec::new();
    World::new(&scenario("servers 3")).step(&mut plain);
    assert_eq!(trace, plain);
    assert_eq!(Term(0), scenario("servers 3").latest_term());
}

//! Tests the checks that involve several servers or clients: snapshots, reads, repeated commands. Each has a
//! trace that violates the property and a similar one that does not.

use raft_core::{Append, Command, Entry, Index, NodeId, Payload, ReadMode, Snapshot, Term, Write, WriteId};
use raft_trace::{
    ClientId, Event, Evidence, MessageId, Monitor, OpId, Operation, Outcome, Packet, Reply, Request, Seq,
    TraceEvent, WorldTime,
};
use std::sync::Arc;

const S1: NodeId = NodeId(1);
const S2: NodeId = NodeId(2);
const C1: ClientId = ClientId(1);

/// The last violation in a run of three servers and two clients. All events happen at one time.
fn at_once(events: &[Event]) -> Option<Evidence> {
    let mut monitor = Monitor::default();
    let began = Event::Began {
        servers: 3,
        voters: 3,
        clients: 2,
    };
    for (seq, event) in [began].iter().chain(events).enumerate() {
        assert_eq!(monitor.violations(), [], "too early");
        monitor.observe(&TraceEvent {
            seq: Seq(seq as u32),
            at: WorldTime(0),
            cause: None,
            event: event.clone(),
        });
    }
    monitor
        .violations()
        .first()
        .map(|violation| violation.evidence.clone())
}

/// Writes the given number of entries of term 1 from index 1 on, and optionally syncs them.
fn holds(server: NodeId, entries: usize, synced: bool) -> Vec<Event> {
    let entry = Entry {
        term: Term(1),
        payload: Payload::Noop,
    };
    let append = Append {
        first: Index(1),
        entries: vec![entry; entries].into(),
    };
    let write = Write {
        id: WriteId(1),
        hard_state: None,
        snapshot: None,
        append: Some(append),
    };
    let through = WriteId(1);
    let mut events = vec![Event::Written { server, write }];
    events.extend(synced.then_some(Event::Synced { server, through }));
    events
}

fn commits(server: NodeId, through: u64) -> Event {
    let through = Index(through);
    Event::Committed { server, through }
}

#[test]
fn a_snapshot_stands_for_what_was_committed() {
    let run = |last_term| {
        let snapshot = Snapshot {
            last_index: Index(2),
            last_term: Term(last_term),
            configuration: Arc::default(),
            data: [].into(),
        };
        let write = Write {
            id: WriteId(1),
            hard_state: None,
            snapshot: Some(Arc::new(snapshot)),
            append: None,
        };
        let (server, through) = (NodeId(3), Index(2));
        let mut events = [holds(S1, 2, true), holds(S2, 2, true), vec![commits(S2, 2)]].concat();
        events.push(Event::Written { server, write });
        if last_term == 1 {
            events.push(Event::Restored { server, through });
        }
        at_once(&events)
    };
    assert_eq!(run(1), None);
    assert!(matches!(
        run(7),
        Some(Evidence::CommittedDiffers {
            term: Some(Term(7)),
            ..
        })
    ));
}

/// S1 applies two entries and answers a write of C2 with the second one. Then S2 answers a read of C1 with the first
/// one.
fn a_read(mode: ReadMode, acknowledged: bool) -> Option<Evidence> {
    let applies = |server, index| Event::Applied {
        server,
        index: Index(index),
    };
    let answers = |from, to, op| Event::Sent {
        message: MessageId(0),
        packet: Packet::Response {
            from,
            to,
            op: OpId(op),
            reply: Reply::Done {
                value: None,
                tag: None,
            },
        },
        arrives: WorldTime(5),
    };
    let invokes = |client, op, operation| Event::Invoked {
        client,
        op: OpId(op),
        operation,
    };
    let key = || "x".into();
    let mut events = [holds(S1, 2, true), holds(S2, 2, true)].concat();
    events.extend([invokes(ClientId(2), 0, Operation::Del { key: key() })]);
    events.extend([
        applies(S1, 1),
        applies(S1, 2),
        applies(S2, 1),
        answers(S1, ClientId(2), 0),
    ]);
    events.extend(acknowledged.then_some(Event::Returned {
        client: ClientId(2),
        op: OpId(0),
        outcome: Outcome::Ok {
            value: None,
            tag: None,
        },
    }));
    events.extend([
        invokes(C1, 1, Operation::Read { key: key(), mode }),
        answers(S2, C1, 1),
    ]);
    at_once(&events)
}

#[test]
fn a_read_sees_what_was_acknowledged_before_it() {
    let stale = Some(Evidence::ReadStale {
        server: S2,
        client: C1,
        op: OpId(1),
        applied: Index(1),
        acknowledged: Index(2),
    });
    assert_eq!(a_read(ReadMode::ReadIndex, true), stale);
    assert_eq!(a_read(ReadMode::Lease, true), stale);
    assert_eq!(a_read(ReadMode::ReadIndex, false), None, "nobody knows of it yet");
    assert_eq!(a_read(ReadMode::Stale, true), None, "nor was it asked for");
    assert_eq!(a_read(ReadMode::LeaderLocal, true), None);
}

/// C1's operation with this id and attempt.
fn command((op, attempt): (u32, u32)) -> Command {
    Request {
        client: C1,
        op: OpId(op),
        attempt,
        operation: Operation::Del { key: "x".into() },
    }
    .encode()
}

/// Writes and then applies C1's operations with these ids and attempts, all of one term, from index 1 on.
fn applies_all(server: NodeId, term: u64, commands: &[(u32, u32)]) -> Vec<Event> {
    let entry = |which: &(u32, u32)| Entry {
        term: Term(term),
        payload: Payload::Command(command(*which)),
    };
    let append = Append {
        first: Index(1),
        entries: commands.iter().map(entry).collect::<Vec<_>>().into(),
    };
    let write = Write {
        id: WriteId(1),
        hard_state: None,
        snapshot: None,
        append: Some(append),
    };
    let indexes = (1..).map(Index).take(commands.len());
    [Event::Written { server, write }]
        .into_iter()
        .chain(indexes.map(|index| Event::Applied { server, index }))
        .collect()
}

#[test]
fn a_repeated_operation_takes_effect_once() {
    let run = |logs: &[(NodeId, &[(u32, u32)])]| {
        let applied = logs
            .iter()
            .flat_map(|(server, commands)| applies_all(*server, 1, commands));
        at_once(&applied.collect::<Vec<_>>())
    };
    let twice = |first, second| {
        Some(Evidence::AppliedTwice {
            server: S1,
            client: C1,
            op: OpId(7),
            first: Index(first),
            second: Index(second),
        })
    };
    // One attempt: every server recognizes the repetition, even a late one.
    let same = [(7, 0), (7, 0), (8, 0), (7, 0)];
    assert_eq!(run(&[(S1, &same), (S2, &same)]), None);
    // Two attempts: the server does not recognize the repetition.
    assert_eq!(run(&[(S1, &[(7, 0), (7, 1)])]), twice(1, 2));
    assert_eq!(run(&[(S1, &[(7, 0), (7, 0), (7, 1)])]), twice(1, 3));
    // Without a session, a copy of the same request counts too, however late it comes.
    assert_eq!(run(&[(S1, &[(7, 1), (7, 1)])]), twice(1, 2));
    assert_eq!(run(&[(S1, &[(7, 2), (8, 1), (7, 1)])]), twice(1, 3));
    assert_eq!(run(&[(S1, &[(7, 0), (8, 1), (9, 1), (7, 1)])]), twice(1, 4));
    // If the later attempt comes first, only that one takes effect.
    assert_eq!(run(&[(S1, &[(7, 1), (7, 0)])]), None);
    // Two operations with the same content are different operations.
    assert_eq!(run(&[(S1, &[(7, 0), (8, 0)])]), None);
}

#[test]
fn replaced_entries_took_no_effect() {
    let mut stood = applies_all(S2, 1, &[(7, 0)]);
    stood.truncate(1); // written but not applied
    let events = [stood, applies_all(S1, 2, &[(7, 1)])].concat();
    assert_eq!(at_once(&events), None);
}

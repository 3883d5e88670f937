//! Tests the linearizability check with small histories: whether it accepts them, and which operations it reports.

use raft_core::ReadMode;
use raft_trace::linearizability::wgl::{self, By};
use raft_trace::linearizability::{Anomaly, Contradiction, History, Linearizability, Record, Verdict};
use raft_trace::{
    ClientId, Event, Evidence, Monitor, OpId, Operation, Outcome, Property, Seq, TraceEvent, Violation,
    WorldTime,
};
use std::sync::Arc;

/// A trace that contains only operations of clients, one event every 100 ms.
#[derive(Default)]
struct Clients {
    events: Vec<TraceEvent>,
    ops: u32,
}

impl Clients {
    fn new() -> Clients {
        let mut clients = Clients::default();
        clients.happens(Event::Began {
            servers: 3,
            voters: 3,
            clients: 3,
        });
        clients
    }

    fn happens(&mut self, event: Event) {
        let seq = self.events.len() as u32;
        self.events.push(TraceEvent {
            seq: Seq(seq),
            at: WorldTime(u64::from(seq) * 100_000),
            cause: None,
            event,
        });
    }

    fn begins(&mut self, client: u32, operation: Operation) -> OpId {
        let op = OpId(self.ops);
        self.ops += 1;
        self.happens(Event::Invoked {
            client: ClientId(client),
            op,
            operation,
        });
        op
    }

    fn ends(&mut self, client: u32, op: OpId, outcome: Outcome) {
        let client = ClientId(client);
        self.happens(Event::Returned { client, op, outcome });
    }

    fn done(&mut self, client: u32, op: OpId) {
        self.ends(
            client,
            op,
            Outcome::Ok {
                value: None,
                tag: None,
            },
        );
    }

    fn finds(&mut self, client: u32, op: OpId, value: Option<&str>, tag: Option<OpId>) {
        let value = value.map(Into::into);
        self.ends(client, op, Outcome::Ok { value, tag });
    }

    /// C1 writes and receives the answer.
    fn put(&mut self, value: &str) -> OpId {
        let op = self.begins(1, put(value));
        self.done(1, op);
        op
    }

    /// A client reads and receives the answer.
    fn get(&mut self, client: u32, value: Option<&str>, tag: Option<OpId>) -> OpId {
        let op = self.begins(client, get());
        self.finds(client, op, value, tag);
        op
    }

    fn verdict(&self) -> Verdict {
        let mut all = Linearizability::default();
        self.events.iter().for_each(|event| all.observe(event));
        let mut history = History::default();
        self.events.iter().for_each(|event| history.observe(event));
        let whole: Vec<Arc<Record>> = history.records().iter().cloned().map(Arc::new).collect();
        assert_eq!(Linearizability::of(&whole), *all.verdict(), "whole");
        let records: Vec<&Record> = history.records().iter().collect();
        let searched = wgl::is_linearizable(&records, By::Tags, 100_000);
        assert_eq!(searched, Some(*all.verdict() == Verdict::Yes), "by search");
        all.verdict().clone()
    }

    #[track_caller]
    fn is_fine(&self) {
        assert_eq!(self.verdict(), Verdict::Yes);
    }

    /// The anomaly, which the last event must have revealed.
    #[track_caller]
    fn anomaly(&self) -> Anomaly {
        match self.verdict() {
            Verdict::No { since, because } => {
                assert_eq!(Some(since.seq), self.events.last().map(|event| event.seq));
                *because
            }
            verdict => panic!("{verdict:?}"),
        }
    }

    #[track_caller]
    fn is_broken(&self, guilty: &[OpId], sentence: &str) {
        let anomaly = self.anomaly();
        assert_eq!(
            (anomaly.to_string().as_str(), &anomaly.guilty[..]),
            (sentence, guilty)
        );
    }
}

fn put(value: &str) -> Operation {
    Operation::Put {
        key: "x".into(),
        value: value.into(),
    }
}

fn get() -> Operation {
    Operation::Get { key: "x".into() }
}

fn del() -> Operation {
    Operation::Del { key: "x".into() }
}

#[test]
fn sequential_operations_see_the_previous_one() {
    let mut clients = Clients::new();
    clients.get(2, None, None);
    let one = clients.put("1");
    clients.get(2, Some("1"), Some(one));
    let gone = clients.begins(1, del());
    clients.done(1, gone);
    clients.get(3, None, Some(gone));
    clients.is_fine();
}

#[test]
fn a_concurrent_write_may_or_may_not_be_seen() {
    let mut clients = Clients::new();
    let one = clients.begins(1, put("1"));
    clients.get(2, None, None);
    clients.get(3, Some("1"), Some(one));
    clients.done(1, one);
    clients.is_fine();
}

#[test]
fn a_stale_read() {
    let mut clients = Clients::new();
    let one = clients.put("1");
    let two = clients.put("2");
    let stale = clients.get(2, Some("1"), Some(one));
    let sentence = "get x returned 1 at 600 ms, although put x=2 was acknowledged at 400 ms.";
    clients.is_broken(&[one, two, stale], sentence);
}

#[test]
fn a_stale_read_of_a_value_that_was_written_twice() {
    let mut clients = Clients::new();
    let one = clients.put("1");
    let two = clients.put("1");
    let stale = clients.get(2, Some("1"), Some(one));
    let sentence = "get x returned 1 at 600 ms, although put x=1 was acknowledged at 400 ms and this 1 is from an earlier write.";
    clients.is_broken(&[one, two, stale], sentence);
}

#[test]
fn a_lost_write() {
    let mut clients = Clients::new();
    let one = clients.put("1");
    let lost = clients.get(2, None, None);
    let sentence = "get x found no value at 400 ms, although put x=1 was acknowledged at 200 ms.";
    clients.is_broken(&[one, lost], sentence);
}

#[test]
fn reads_that_return_an_older_value() {
    let mut clients = Clients::new();
    let one = clients.put("1");
    let two = clients.begins(1, put("2"));
    let new = clients.get(2, Some("2"), Some(two));
    let old = clients.get(3, Some("1"), Some(one));
    let sentence =
        "get x returned 1 at 700 ms, although C2's get x had already returned the later value 2 at 500 ms.";
    clients.is_broken(&[one, new, old], sentence);
}

#[test]
fn a_read_of_a_failed_write_whichever_is_known_first() {
    let mut clients = Clients::new();
    let one = clients.begins(1, put("1"));
    clients.ends(1, one, Outcome::Failed);
    let read = clients.get(2, Some("1"), Some(one));
    clients.is_broken(
        &[one, read],
        "get x returned 1 at 400 ms, although put x=1 failed.",
    );

    let mut clients = Clients::new();
    let one = clients.begins(1, put("1"));
    let read = clients.get(2, Some("1"), Some(one));
    clients.is_fine();
    clients.ends(1, one, Outcome::Failed);
    clients.is_broken(
        &[one, read],
        "get x returned 1 at 300 ms, although put x=1 failed.",
    );
}

#[test]
fn a_read_of_what_nobody_wrote() {
    let mut clients = Clients::new();
    let read = clients.get(2, Some("1"), Some(OpId(1)));
    clients.is_broken(
        &[read],
        "get x returned 1 at 200 ms, a value that no client had begun to write.",
    );
}

#[test]
fn an_anomaly_may_involve_four_operations() {
    let mut clients = Clients::new();
    let one = clients.begins(1, put("1"));
    let two = clients.begins(2, put("2"));
    let first = clients.get(3, Some("2"), Some(two));
    clients.done(1, one);
    let late = clients.begins(3, get());
    let again = clients.begins(1, get());
    clients.finds(3, late, Some("2"), Some(two));
    clients.is_fine();
    clients.finds(1, again, Some("1"), Some(one));
    let sentence =
        "get x returned 1 at 900 ms, although C3's get x had already returned the later value 2 at 400 ms.";
    clients.is_broken(&[one, first, late, again], sentence);
}

#[test]
fn an_unknown_write_may_be_done_at_any_time_or_never_but_not_undone() {
    let mut clients = Clients::new();
    let one = clients.begins(1, put("1"));
    clients.ends(1, one, Outcome::Unknown);
    let two = clients.put("2");
    clients.get(2, Some("2"), Some(two));
    let seen = clients.get(2, Some("1"), Some(one));
    clients.is_fine();
    let back = clients.get(2, Some("2"), Some(two));
    let sentence =
        "get x returned 2 at 1000 ms, although C2's get x had already returned the later value 1 at 800 ms.";
    clients.is_broken(&[two, seen, back], sentence);
}

#[test]
fn unanswered_reads_are_ignored() {
    for outcome in [Outcome::Unknown, Outcome::Failed] {
        let mut clients = Clients::new();
        let read = clients.begins(2, get());
        clients.put("1");
        clients.ends(2, read, outcome);
        clients.get(2, Some("1"), Some(OpId(1)));
        clients.is_fine();
    }
}

/// A key that was deleted looks like one that was never written.
#[test]
fn a_read_that_finds_nothing_may_have_seen_any_deletion() {
    let mut clients = Clients::new();
    clients.put("1");
    let gone = clients.begins(1, del());
    clients.done(1, gone);
    clients.get(2, None, None);
    clients.get(2, None, Some(gone));
    clients.is_fine();

    let two = clients.put("2");
    let last = clients.begins(1, del());
    clients.ends(1, last, Outcome::Unknown);
    clients.get(2, None, Some(gone));
    clients.is_fine();
    let stale = clients.get(3, Some("2"), Some(two));
    let sentence =
        "get x returned 2 at 1600 ms, although C2's get x had already seen its later deletion at 1400 ms.";
    let seen = OpId(stale.0 - 1);
    clients.is_broken(&[two, seen, stale], sentence);
}

#[test]
fn a_deletion_explains_only_reads_until_the_next_put() {
    let mut clients = Clients::new();
    clients.put("1");
    let gone = clients.begins(1, del());
    clients.done(1, gone);
    let two = clients.put("2");
    let stale = clients.get(2, None, Some(gone));
    let sentence = "get x found no value at 800 ms, although put x=2 was acknowledged at 600 ms.";
    clients.is_broken(&[two, stale], sentence);
}

/// Three puts, and a read of nothing after each. One deletion without an answer can explain only one of them.
#[test]
fn one_deletion_takes_effect_once() {
    let mut clients = Clients::new();
    clients.put("1");
    let gone = clients.begins(1, del());
    clients.ends(1, gone, Outcome::Unknown);
    let first = clients.get(2, None, Some(gone));
    clients.is_fine();
    let two = clients.put("2");
    let second = clients.get(2, None, Some(gone));
    let sentence = "get x found no value at 1000 ms, although put x=2 was acknowledged at 800 ms.";
    let one = OpId(0);
    clients.is_broken(&[one, first, two, second], sentence);
}

#[test]
fn a_failed_deletion_explains_nothing() {
    let mut clients = Clients::new();
    clients.put("1");
    let gone = clients.begins(1, del());
    let read = clients.get(2, None, Some(gone));
    clients.is_fine();
    clients.ends(1, gone, Outcome::Failed);
    let sentence = "get x found no value at 500 ms, although del x failed.";
    clients.is_broken(&[gone, read], sentence);
}

#[test]
fn keys_are_checked_separately() {
    let mut clients = Clients::new();
    clients.put("1");
    let other = clients.begins(2, Operation::Get { key: "y".into() });
    clients.finds(2, other, None, None);
    let mut all = Linearizability::default();
    clients.events.iter().for_each(|event| all.observe(event));
    assert_eq!(*all.verdict(), Verdict::Yes);
}

#[test]
fn a_violation_is_final() {
    let mut clients = Clients::new();
    clients.put("1");
    clients.get(2, None, None);
    let first = clients.verdict();
    clients.put("2");
    clients.get(2, None, None);
    assert_eq!(clients.verdict(), first);
}

/// The property covers only operations that promise to be linearizable. The verdict covers all operations.
#[test]
fn stale_reads_violate_no_property() {
    let with = |mode, then: Option<Operation>| {
        let mut clients = Clients::new();
        clients.put("1");
        let key = "x".into();
        let read = clients.begins(2, Operation::Read { key, mode });
        clients.finds(2, read, None, None);
        if let Some(operation) = then {
            let read = clients.begins(2, operation);
            clients.finds(2, read, None, None);
        }
        let mut monitor = Monitor::default();
        clients.events.iter().for_each(|event| monitor.observe(event));
        assert!(matches!(monitor.linearizable(), Verdict::No { .. }));
        let broken = monitor.violations().iter().map(Violation::property);
        broken.collect::<Vec<_>>()
    };
    assert_eq!(with(ReadMode::ReadIndex, None), [Property::Linearizability]);
    assert_eq!(with(ReadMode::Stale, None), []);
    assert_eq!(with(ReadMode::LeaderLocal, None), []);
    assert_eq!(with(ReadMode::Stale, Some(get())), [Property::Linearizability]);
}

#[test]
fn a_read_of_what_was_applied_twice_says_so() {
    let mut clients = Clients::new();
    let one = clients.put("1");
    let two = clients.put("2");
    let mut all = Linearizability::default();
    all.applied_twice(one);
    let old = clients.get(2, Some("1"), Some(one));
    clients.events.iter().for_each(|event| all.observe(event));
    let Verdict::No { because, .. } = all.verdict() else {
        panic!()
    };
    assert!(matches!(because.although, Contradiction::Acknowledged { .. }) && because.twice);
    assert_eq!(because.guilty, [one, two, old]);
    let sentence = "get x returned 1 at 600 ms, although put x=2 was acknowledged at 400 ms (the write was applied twice).";
    assert_eq!(because.to_string(), sentence);
    let evidence = Evidence::NotLinearizable {
        because: because.clone(),
    };
    assert_eq!(evidence.to_string(), sentence);
}

/// The server names a wrong deletion, so each later read needs a check of the whole history.
#[test]
fn too_many_checks_of_the_whole_history_make_the_result_unknown() {
    let mut clients = Clients::new();
    clients.put("1");
    let gone = clients.begins(1, del());
    clients.ends(1, gone, Outcome::Unknown);
    for _ in 0..10_000 {
        clients.get(2, None, None);
    }
    let mut all = Linearizability::default();
    let mut events = clients.events.iter();
    let decided = events.by_ref().take(2_000);
    decided.for_each(|event| all.observe(event));
    assert_eq!(*all.verdict(), Verdict::Yes);
    events.for_each(|event| all.observe(event));
    assert!(matches!(all.verdict(), Verdict::Unknown { .. }));
}

#[test]
fn too_many_open_writes_make_the_result_unknown() {
    let mut clients = Clients::new();
    let mut all = Linearizability::default();
    for _ in 0..=100_000 {
        let op = clients.begins(1, put("1"));
        clients.ends(1, op, Outcome::Unknown);
    }
    clients.get(2, None, None);
    let last = clients.events.len() - 3;
    clients.events[..last].iter().for_each(|event| all.observe(event));
    assert_eq!(*all.verdict(), Verdict::Yes);
    clients.events[last..].iter().for_each(|event| all.observe(event));
    let Verdict::Unknown { since } = all.verdict() else {
        panic!("{:?}", all.verdict())
    };
    assert_eq!(since.seq, Seq(last as u32));
}

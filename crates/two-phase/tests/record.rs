//! The records that a server writes to its disk.

use raft_core::{Command, Entry, Payload, Term};
use two_phase::{Change, Record, TransactionId};

#[test]
fn a_record_is_written_as_text_and_read_back() {
    let id = TransactionId { client: 1, number: 7 };
    let change = |value: Option<&str>| Change {
        key: "x".into(),
        value: value.map(Into::into),
    };
    for (record, text) in [
        (Record::Prepared(id, change(Some("1"))), "prepared C1.7 x=1"),
        (Record::Prepared(id, change(None)), "prepared C1.7 del x"),
        (Record::Committed(id), "committed C1.7"),
        (Record::Aborted(id), "aborted C1.7"),
        (Record::Ended(id), "ended C1.7"),
    ] {
        let entry = record.encode();
        assert_eq!(entry.payload, Payload::Command(Command::new(text.as_bytes())));
        assert_eq!(Record::decode(&entry), Some(record));
    }
}

#[test]
fn invalid_text_is_not_read_as_a_record() {
    for text in [
        "",
        "ended",
        "ended C1",
        "ended C1.07",
        "ended C1.7 x=1",
        "prepared C1.7",
        "prepared C1.7 x",
        "C1.7 put x=1",
        "begun C1.7",
    ] {
        let payload = Payload::Command(Command::new(text.as_bytes()));
        let entry = Entry {
            term: Term(0),
            payload,
        };
        assert_eq!(Record::decode(&entry), None, "{text}");
    }
    let payload = Payload::Noop;
    assert_eq!(
        Record::decode(&Entry {
            term: Term(1),
            payload
        }),
        None
    );
}

//! Looking inside messages, servers and entries, and replaying a check without its rule.

use crate::undo::{last_given, undo};
use raft_core::{Index, NodeId, Rule, Term};
use raft_session::session::{MessageDelivery, MessageInspection, Session};
use raft_session::view::facts::{CheckQuestion, RaftCheck};
use raft_trace::{Event, LostBecause, PacketKind, Seq, WorldTime};

/// S1 has the longer log, and S2 the later term.
const ELECTION: &str = "raft 1;servers 3;set latency 10ms;begin S1 term 3 log 1 1 2 2;begin S2 term 3 log 1 1 3;begin S3 term 3 log 1 1;@0ms timeout S1";

fn run_to(text: &str, ms: u64) -> Session {
    let mut session = Session::parse(text).expect("a scenario");
    session.play_to(WorldTime(ms * 1_000));
    session
}

/// The last message of a kind on a link.
fn sent(session: &Session, kind: PacketKind, link: &str) -> Seq {
    let events = session.events(Seq(0), u32::MAX);
    let found = events.iter().rfind(|event| match &event.event {
        Event::Sent { packet, .. } => {
            packet.kind() == kind && format!("{}->{}", packet.from(), packet.to()) == link
        }
        _ => false,
    });
    found.expect("such a message").seq
}

fn vote_request(session: &Session, link: &str) -> MessageInspection {
    session
        .inspect_message(sent(session, PacketKind::RequestVote, link))
        .unwrap()
}

fn answers(checks: &[RaftCheck]) -> Vec<(Option<Rule>, bool)> {
    checks.iter().map(|check| (check.rule, check.passed)).collect()
}

#[test]
fn a_request_in_flight_and_its_reply_show_the_same_checks() {
    let mut session = run_to(ELECTION, 9);
    let ahead = vote_request(&session, "S1->S2");
    assert_eq!(
        answers(&ahead.checks),
        [
            (None, true),
            (Some(Rule::OneVote), true),
            (Some(Rule::UpToDateVote), false)
        ]
    );
    let entries: Vec<_> = ahead.checks[2]
        .entries
        .iter()
        .map(|it| (&*it.server, it.index.0))
        .collect();
    assert_eq!(entries, [("S1", 4), ("S2", 3)]);
    assert_eq!(
        (
            session.inspect_request(ahead.seq),
            session.inspect_message(Seq(0))
        ),
        (None, None)
    );
    session.play_to(WorldTime(100_000));
    assert_eq!(
        session.inspect_request(sent(&session, PacketKind::RequestVoteReply, "S2->S1")),
        Some(ahead)
    );
}

#[test]
fn a_message_in_flight_meets_what_the_script_has_in_store() {
    use MessageDelivery::{Handled, Held, Lost, Waiting};
    for (script, delivery, because) in [
        ("@10ms crash S2", Lost, Some(LostBecause::ReceiverDown)),
        ("@10ms cut S1->S2", Lost, Some(LostBecause::Cut)),
        ("@10ms hold m0", Held, None),
        ("@9ms hold m0", Held, None),
        ("@9ms hold m0;@2s deliver m0", Handled, None),
        ("@10ms pause S2", Waiting, None),
        ("@10ms pause S2;@1s resume S2", Handled, None),
        ("@9ms end", Handled, None),
    ] {
        let found = vote_request(&run_to(&format!("{ELECTION};{script}"), 9), "S1->S2");
        assert_eq!(
            (found.delivery, found.lost_because),
            (delivery, because),
            "{script}"
        );
        assert_eq!(found.checks.is_empty(), delivery != Handled);
    }
}

#[test]
fn clients_and_two_phase_commit_have_requests_but_no_checks() {
    let session = run_to("raft 1;protocol two-phase-commit;@0ms C1 put x=1", 200);
    for (reply, link, request) in [
        (PacketKind::Vote, "S2->S1", PacketKind::Prepare),
        (PacketKind::Response, "S1->C1", PacketKind::Request),
    ] {
        let found = session.inspect_request(sent(&session, reply, link)).unwrap();
        assert_eq!(
            (found.packet.kind(), found.delivery, found.checks),
            (request, MessageDelivery::Handled, vec![])
        );
    }
    assert_eq!(session.inspect_entry(NodeId(2), Index(1)).unwrap().checks, []);
    assert!(
        session
            .clone()
            .replay_without(Rule::OneVote, WorldTime(5))
            .is_err()
    );
}

#[test]
fn a_frame_shows_the_term_on_disk_until_the_new_one_is_synced() {
    let on_disk = |ms| run_to(ELECTION, ms).frame(Index(1), 0).servers.remove(0).on_disk;
    assert_eq!(
        on_disk(0).map(|disk| (disk.term, disk.voted_for)),
        Some((Term(3), None))
    );
    assert_eq!(on_disk(9), None);
}

#[test]
fn an_entry_of_an_earlier_term_is_committed_through_a_later_one() {
    let text = format!(
        "{};@500ms C1 put x=1",
        ELECTION.replace("set ", "set no-op off;set ")
    );
    let expected = |later| {
        [
            (Some(Rule::CommitMajority), true),
            (Some(Rule::OwnTermCommit), false),
            (None, later),
        ]
    };
    let replaced = run_to(&text, 35).inspect_entry(NodeId(2), Index(3)).unwrap();
    assert!(
        matches!(replaced.checks[0].question, CheckQuestion::LeaderHas { .. })
            && replaced.confirmed.is_empty()
    );
    let mut session = run_to(&text, 400);
    let waiting = session.inspect_entry(NodeId(3), Index(4)).unwrap();
    assert_eq!(answers(&waiting.checks), expected(false));
    assert_eq!((waiting.confirmed.len(), waiting.committed_us), (3, None));
    assert_eq!(
        answers(
            &run_to(&text, 900)
                .inspect_entry(NodeId(3), Index(4))
                .unwrap()
                .checks
        ),
        expected(true)
    );

    let from = session.entry_replay_time(NodeId(3), Index(4)).unwrap();
    session.replay_without(Rule::OwnTermCommit, from).unwrap();
    session.play_to(WorldTime(400_000));
    let counted = session.inspect_entry(NodeId(3), Index(4)).unwrap();
    assert!(counted.committed_us.is_some() && counted.checks[1].is_off);
}

#[test]
fn a_replay_without_a_rule_does_the_predicted_harm_and_can_be_undone() {
    let text = "raft 1;servers 3;@0ms timeout S1;@100ms crash S3;@100ms C1 put x=1;@200ms say \"Safe.\";@300ms crash S1
        @300ms restart S3;@301ms timeout S3;@380ms say \"Refused.\";@390ms C1 put y=2;@400ms end";
    let mut session = run_to(text, 400);
    let from = WorldTime(vote_request(&session, "S3->S2").replay_us);
    assert_eq!(session.try_without(Rule::OneVote, from), None);
    let harm = session
        .try_without(Rule::UpToDateVote, from)
        .expect("a violation");
    let earlier = session.clone();
    session.replay_without(Rule::UpToDateVote, from).unwrap();
    assert_eq!(
        (session.at(), last_given(&session)),
        (from, "off up-to-date-vote".into())
    );
    let check = vote_request(&session, "S3->S2").checks.pop().unwrap();
    assert_eq!((check.passed, check.stops, check.is_off), (false, false, true));
    session.play_to(WorldTime(900_000));
    let (frame, replayed) = (session.frame(Index(1), 0), session.scenario().to_string());
    assert_eq!(
        (frame.violations[0].at_us, frame.violations[0].property),
        (harm.at_us, harm.property)
    );
    assert!(frame.said.as_deref() == Some("") && replayed.contains("y=2"));
    assert_eq!(session.fingerprint(), run_to(&replayed, 900).fingerprint());
    undo(&mut session, &earlier);
    assert_eq!(session.fingerprint(), run_to(text, 400).fingerprint());
}

#[test]
fn a_reply_finds_its_request_across_checkpoints() {
    let session = run_to(
        "raft 1;@0ms timeout S1;@20s stall S2 30s;@20s C1 put x=1 via S1",
        51_000,
    );
    let events = session.events(session.trace().seq_at(WorldTime(50_000_000)), u32::MAX);
    let synced = events
        .iter()
        .find(|it| matches!(it.event, Event::Synced { .. }))
        .unwrap();
    let request = session.inspect_request(Seq(synced.seq.0 + 1)).unwrap();
    assert!(synced.seq.0 - request.seq.0 > 10_000);
    assert_eq!(request.entries[0].text, "x=1");
}

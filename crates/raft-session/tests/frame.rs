//! Details of a frame that `session.rs` does not cover.

use raft_core::{Index, NodeId};
use raft_session::session::Session;
use raft_session::view::frame::{EntryKind, Frame};
use raft_trace::{Event, WorldTime};

fn ms(ms: u64) -> WorldTime {
    WorldTime(ms * 1_000)
}

fn frame(session: &Session) -> Frame {
    session.frame(Index(1), 1_000)
}

fn run_to(text: &str, at: WorldTime) -> Session {
    let mut session = Session::parse(text).expect("a scenario");
    session.play_to(at);
    session
}

const CHANGING: &str = "raft 1\nservers 5\nvoters 3\nset snapshot-every 3\nset drift S3 100000ppm\n@0ms timeout S1\n\
    @100ms C1 put x=1\n@200ms C1 put x=2\n@300ms C1 put x=3\n@400ms learner S4\n@500ms clock-jump S2 -200ms\n\
    @600ms clock-jump S2 +50ms\n@900ms voters S1 S2 S4\n@1s set drift S3 0ppm\n@2s end\n";

#[test]
fn a_log_after_a_snapshot_starts_with_the_next_entry() {
    let session = run_to(CHANGING, ms(800));
    let all = frame(&session).servers.remove(0);
    let replaced = all.snapshot.expect("a snapshot").last_index;
    assert_eq!((replaced, all.log[0].index), (Index(3), Index(4)));
    assert_eq!(all.log.last().map(|cell| cell.index), Some(all.last_index));
    let window = session.frame(Index(2), 3).servers.remove(0);
    assert_eq!(window.log[..], all.log[..1]);
}

#[test]
fn a_frame_from_index_0_has_the_last_entries_and_room_for_more() {
    let session = run_to(CHANGING, ms(1_500));
    let logs = |from, count| {
        session
            .frame(Index(from), count)
            .servers
            .into_iter()
            .map(|s| s.log)
    };
    let last = frame(&session).servers.iter().map(|s| s.last_index.0).max();
    let last = last.expect("servers");
    assert!(last > 5);
    for count in 3..last {
        let from = last + 3 - count;
        assert!(
            logs(0, count as u32).eq(logs(from, count as u32)),
            "{count} from {from}"
        );
    }
    assert!(logs(0, 1_000).eq(logs(1, 1_000)));
}

#[test]
fn a_server_has_the_configuration_that_it_knows() {
    let members = |at| {
        let known = frame(&run_to(CHANGING, at)).servers.remove(0).configuration;
        [&known.voters, &known.outgoing, &known.learners].map(|ids| ids.join(" "))
    };
    assert_eq!(members(ms(100)), ["S1 S2 S3", "", ""]);
    assert_eq!(members(ms(800)), ["S1 S2 S3", "", "S4"]);
    assert_eq!(members(ms(901)), ["S1 S2 S4", "S1 S2 S3", ""]);
    assert_eq!(members(ms(1900)), ["S1 S2 S4", "", ""]);
    let kinds: Vec<EntryKind> = (frame(&run_to(CHANGING, ms(150))).servers[0].log.iter())
        .map(|cell| cell.kind)
        .collect();
    assert_eq!(kinds, [EntryKind::Noop, EntryKind::Command]);
}

#[test]
fn a_clock_adds_drift_and_jumps() {
    let ahead = |at| {
        let servers = frame(&run_to(CHANGING, at)).servers;
        [1, 2].map(|i: usize| servers[i].clock_ahead_us)
    };
    assert_eq!(ahead(ms(400)), [0, 40_000]);
    assert_eq!(ahead(ms(550)), [-200_000, 55_000]);
    assert_eq!(ahead(ms(1500)), [-150_000, 100_000]);
}

#[test]
fn the_event_that_committed_an_entry_is_found() {
    let session = run_to(CHANGING, ms(350));
    let when = |server, index| {
        let seq = session.committed(NodeId(server), Index(index))?;
        Some(session.events(seq, 1).remove(0))
    };
    for server in [1, 2] {
        let event = when(server, 2).expect("the entry is committed");
        let through = match event.event {
            Event::Committed { server: id, through } if id == NodeId(server) => through,
            other => panic!("{other:?}"),
        };
        assert!(through >= Index(2));
        let before = frame(&run_to(CHANGING, WorldTime(event.at.0 - 1)));
        assert!(before.servers[server as usize - 1].commit_index < Index(2));
    }
    assert_eq!((when(1, 99), when(0, 1)), (None, None));
}

#[test]
fn a_frame_without_messages_still_counts_them_for_each_follower() {
    let text =
        "raft 1\nclients 1\nset latency 40ms..40ms\n@1ms timeout S1\n@500ms C1 put x=1\n@510ms C1 put y=2\n";
    let mut session = run_to(text, ms(500));
    let mut all = 0;
    for at in (500..800).step_by(5) {
        session.play_to(ms(at));
        let whole = frame(&session);
        for leader in &whole.servers {
            for known in &leader.progress {
                let sent = whole.messages.iter();
                let sent = sent.filter(|m| m.from == leader.id && m.to == known.server && m.entries > 0);
                assert_eq!(known.flying as usize, sent.count(), "{at} {}", known.server);
                all += known.flying;
            }
        }
        let rest = session.frame_without_messages(Index(1), 1_000);
        assert!(rest.messages.is_empty());
        let messages = whole.messages.clone();
        assert_eq!(Frame { messages, ..rest }, whole);
    }
    assert!(all > 0, "no message carried entries");
}

#[test]
fn a_lease_runs_out_by_the_leaders_own_clock() {
    let text = "raft 1;servers 3;set stickiness on;set election-timeout 200ms..300ms;set drift-bound 0ppm\n\
        set heartbeat 50ms;set latency 1ms;set fsync 0ms\n@210ms timeout S1\n@1s partition S1 | S2 S3\n\
        @1400ms clock-jump S1 -1s\n@3s end";
    let mut session = run_to(text, ms(3_000));
    let leader = {
        session.seek(ms(999));
        frame(&session)
            .servers
            .iter()
            .position(|s| s.lease_left.is_some())
    };
    assert_eq!(leader, Some(0));
    let mut left_at = |at| {
        session.seek(ms(at));
        frame(&session).servers[0].lease_left
    };
    let at_split = left_at(1_005).expect("a lease");
    assert!(at_split > 70, "{at_split}");
    assert_eq!(left_at(1_105), Some(at_split - 50));
    assert_eq!(left_at(1_399), None);
    assert_eq!(left_at(1_401), Some(100));
    assert_eq!(left_at(2_300), None);
}

#[test]
fn without_stickiness_there_is_no_lease() {
    let frame = frame(&run_to(CHANGING, ms(400)));
    assert!(frame.servers.iter().all(|s| s.lease_left.is_none()));
}

#[test]
fn a_server_that_is_down_shows_what_it_knew_to_be_committed() {
    let text = "raft 1;servers 3\n@0ms timeout S1\n@100ms C1 put x=1\n@200ms partition S1 C1 | S2 S3\n\
        @210ms C1 put x=2\n@250ms crash S1\n@300ms restart S1\n@310ms crash S1\n@1s end";
    let known_at = |at| {
        let server = frame(&run_to(text, ms(at))).servers.remove(0);
        (server.last_index, server.committed_at_stop)
    };
    assert_eq!(known_at(249), (Index(3), None));
    assert_eq!(known_at(260), (Index(3), Some(Index(2))));
    assert_eq!(known_at(320), (Index(3), Some(Index(0))));
}

#[test]
fn a_replaced_entry_that_a_power_failure_brings_back_is_not_committed() {
    let text = "raft 1;servers 3;set latency 1ms\n@0ms timeout S1\n@100ms partition S1 C1 | S2 S3\n\
        @110ms C1 put x=1 via S1\n@120ms timeout S2\n@300ms set disk S1 lies\n@310ms heal\n@450ms power-off S1\n@1s end";
    let server = |at| frame(&run_to(text, ms(at))).servers.remove(0);
    let (before, after) = (server(449), server(451));
    assert!(before.commit_index >= Index(2) && before.log[1].text == "no-op");
    assert_eq!(
        (&*after.log[1].text, after.committed_at_stop),
        ("x=1", Some(Index(1)))
    );
}

#[test]
fn a_stale_read_involves_the_client_that_read_and_not_the_one_that_wrote() {
    let session = run_to(
        include_str!("../../../scenarios/clock-jump-lease.raft"),
        ms(1_600),
    );
    let context = session.violation_context(session.violations()[0].seq);
    assert_eq!(context.names, ["S1", "C1"]);
    assert_eq!(context.ops.len(), 2);
}

//! The data of the space-time diagram, compared with the trace.

use raft_core::Index;
use raft_session::session::Session;
use raft_session::view::ARROW_FIELDS;
use raft_session::view::frame::{Lanes, MarkKind, OpOutcome, Outage};
use raft_trace::{ClusterState, Endpoint, Event, LostBecause, Packet, PacketKind};
use raft_trace::{Seq, WorldTime};

const STORY: &str = r#"raft 1
servers 5
clients 2
seed 11
set loss 10%
set duplicate 10%
@1ms    load C1 put every 30ms
@1ms    load C2 get every 50ms
@700ms  crash S2
@900ms  partition S1 S2 | S3 S4 S5 C1
@1100ms restart S2
@1300ms say "Now they heal."
@1300ms heal
@1500ms set fsync 10ms
@1595ms timeout S1
@1596ms timeout S1
@1600ms crash S1 S3
@1900ms restart S1 S3
@2300ms crash S1
@2500ms end
"#;

fn played(text: &str, ms: u64) -> Session {
    let mut session = Session::parse(text).expect("a scenario");
    session.play_to(WorldTime(ms * 1_000));
    session
}

/// Every message of a trace in the format of `Session::arrows`.
fn arrows(session: &Session, servers: u32) -> Vec<[f64; ARROW_FIELDS]> {
    let mut rows: Vec<[f64; ARROW_FIELDS]> = Vec::new();
    for event in session.trace().iter_from(Seq(0)) {
        let (seq, now) = (f64::from(event.seq.0), event.at.0 as f64);
        match event.event {
            Event::Sent { packet, arrives, .. } => {
                let lanes = [packet.from(), packet.to()].map(|endpoint| match endpoint {
                    Endpoint::Server(id) => f64::from(id.0 - 1),
                    Endpoint::Client(id) => f64::from(servers + id.0 - 1),
                });
                let (kind, term, entries) = content(&packet);
                let (id, end) = (rows.len() as f64, arrives.0 as f64);
                rows.push([seq, id, lanes[0], lanes[1], kind, term, now, end, 0.0, entries]);
            }
            Event::Duplicated {
                original, arrives, ..
            } => {
                let [.., kind, term, _, _, _, entries] = rows[original.0 as usize];
                let [_, _, from, to, ..] = rows[original.0 as usize];
                let (id, end, copied) = (rows.len() as f64, arrives.0 as f64, kind % 200.0 + 200.0);
                rows.push([seq, id, from, to, copied, term, now, end, 0.0, entries]);
            }
            Event::Delivered { message } => rows[message.0 as usize][7..9].copy_from_slice(&[now, 1.0]),
            Event::Lost { message, because } => {
                let row = &mut rows[message.0 as usize];
                let on_the_way = now < row[7] || because == LostBecause::Dropped;
                (row[8], row[7]) = (if on_the_way { 2.0 } else { 3.0 }, now);
            }
            Event::Held { message } => rows[message.0 as usize][8] = 4.0,
            Event::Hastened { message } => rows[message.0 as usize][7..9].copy_from_slice(&[now, 0.0]),
            _ => {}
        }
    }
    for facts in session.messages(Seq(0), u32::MAX) {
        if let Event::Sent { message, .. }
        | Event::Duplicated { message, .. }
        | Event::Delivered { message } = session.trace().get(facts.seq).unwrap().event
        {
            let kind = &mut rows[message.0 as usize][4];
            *kind = *kind % 400.0 + if facts.is_heartbeat { 400.0 } else { 0.0 };
        }
    }
    rows
}

/// The kind, term and number of entries of a packet. This reads its debug output, so that it does not depend on the code under test.
fn content(packet: &Packet) -> (f64, f64, f64) {
    let text = format!("{packet:?}");
    let entries = text.matches("payload:").count();
    let kinds = [
        ("RequestVote {", PacketKind::RequestVote),
        ("RequestVoteReply", PacketKind::RequestVoteReply),
        ("AppendEntries {", PacketKind::AppendEntries),
        ("AppendEntriesReply", PacketKind::AppendEntriesReply),
        ("Request {", PacketKind::Request),
        ("Response {", PacketKind::Response),
    ];
    let found = kinds.iter().find(|(name, _)| text.contains(name));
    let kind = match found.expect("a kind").1 {
        PacketKind::AppendEntries if entries == 0 => PacketKind::Heartbeat,
        kind => kind,
    };
    let refused = ["granted: false", "success: false", "NotLeader"]
        .iter()
        .any(|no| text.contains(no));
    let term = match packet {
        Packet::Raft { message } => message.term.0,
        _ => 0,
    };
    (
        f64::from(kind as u8) + if refused { 100.0 } else { 0.0 },
        term as f64,
        entries as f64,
    )
}

#[test]
fn a_window_has_every_message_that_is_in_flight_in_it() {
    let session = played(STORY, 2_400);
    let all = arrows(&session, 5);
    assert!(all.len() > 500 && (0..4).all(|fate| all.iter().any(|a| a[8] == f64::from(fate))));
    for (from, to) in [
        (0, 2_500_000),
        (0, 0),
        (700_000, 700_000),
        (1_234_567, 1_300_000),
        (2_399_000, 9_000_000),
    ] {
        let overlap = |a: &&[f64; ARROW_FIELDS]| a[6] <= f64::from(to) && a[7] >= f64::from(from);
        let expected: Vec<&[f64]> = all.iter().filter(overlap).map(|row| &row[..]).collect();
        let found = session.arrows(WorldTime(from as u64), WorldTime(to as u64));
        let found: Vec<&[f64]> = found.chunks(ARROW_FIELDS).collect();
        assert_eq!(found.len(), expected.len(), "{from}..{to}");
        for (found, expected) in found.iter().zip(expected) {
            assert_eq!(*found, expected, "{from}..{to}");
        }
    }
}

#[test]
fn a_held_message_is_in_flight_until_it_is_delivered() {
    let session = played(
        "raft 1\nservers 3\nseed 3\nset duplicate 20%\n@0ms timeout S1\n@1ms load C1 put every 20ms\n\
         @500ms hold message S1->S2\n@530ms hold message S1->S3\n@1800ms deliver message S1->S2\n@2600ms deliver message S1->S3",
        3_000,
    );
    let all = arrows(&session, 3);
    let long = all.iter().filter(|a| a[7] - a[6] > 1e6).count();
    assert!(long >= 2, "{long} were held for more than a second");
    for from in (0..3_000_000).step_by(40_000) {
        let to = from + 30_000;
        let overlap = |a: &&[f64; ARROW_FIELDS]| a[6] <= f64::from(to) && a[7] >= f64::from(from);
        let expected: Vec<f64> = all.iter().filter(overlap).flatten().copied().collect();
        assert_eq!(
            session.arrows(WorldTime(from as u64), WorldTime(to as u64)),
            expected,
            "{from}"
        );
    }
}

#[test]
fn spans_have_the_role_term_and_status_at_every_time() {
    let session = played(STORY, 2_500);
    let lanes = session.lanes(WorldTime(0), WorldTime(2_500_000));
    assert!(!lanes.thinned);
    let mut state = ClusterState::default();
    let mut events = session.trace().iter_from(Seq(0)).peekable();
    while let Some(event) = events.next() {
        state.apply(&event);
        if events.peek().is_some_and(|next| next.at == event.at) {
            continue; // spans show the state after all events of a time
        }
        for server in &state.servers {
            let id = server.id.to_string();
            let now = event.at.0;
            let mut spans = lanes.spans.iter().filter(|s| s.server == id && s.from_us <= now);
            let span = spans.next_back().expect("a span for every time");
            assert!(span.to_us >= now, "no gap");
            assert_eq!(
                (span.role, span.term, span.up),
                (server.role, server.term, server.up),
                "{id} at {now}"
            );
        }
    }
    assert!(lanes.spans.iter().any(|span| !span.up));
}

#[test]
fn a_window_has_every_operation_in_progress_in_it() {
    let session = played(STORY, 2_400);
    let lanes = session.lanes(WorldTime(0), WorldTime(2_500_000));
    let started = session
        .trace()
        .iter_from(Seq(0))
        .filter(|e| matches!(e.event, Event::Invoked { .. }));
    let started: Vec<u32> = started.map(|event| event.seq.0).collect();
    let mut found: Vec<u32> = lanes.ops.iter().map(|op| op.seq.0).collect();
    found.sort_unstable();
    assert_eq!(found, started);
    assert!(
        lanes
            .ops
            .iter()
            .any(|op| op.outcome == OpOutcome::Ok && op.value.is_some())
    );
    for op in &lanes.ops {
        assert_eq!(op.returned_us.is_none(), op.outcome == OpOutcome::Waiting);
        let (from, to) = (op.invoked_us, op.returned_us.unwrap_or(u64::MAX));
        for (window_from, window_to) in [(500_000, 501_000), (1_500_000, 1_700_000)] {
            let window = session.lanes(WorldTime(window_from), WorldTime(window_to));
            assert_eq!(window.ops.contains(op), from <= window_to && to >= window_from);
        }
    }
}

#[test]
fn marks_have_the_time_and_text_of_their_events() {
    let lanes = played(STORY, 2_500).lanes(WorldTime(0), WorldTime(2_500_000));
    let texts = |kind| {
        lanes
            .marks
            .iter()
            .filter(move |m| m.kind == kind)
            .map(|m| (m.at_us, &*m.text))
            .collect::<Vec<_>>()
    };
    assert_eq!(
        texts(MarkKind::Crashed),
        [
            (700_000, "crash"),
            (1_600_000, "crash"),
            (1_600_000, "crash"),
            (2_300_000, "crash")
        ]
    );
    assert_eq!(texts(MarkKind::Cut), [(900_000, "split S1 S2 | S3 S4 S5 C1")]);
    assert_eq!(texts(MarkKind::Said), [(1_300_000, "Now they heal.")]);
    assert_eq!(texts(MarkKind::Setting), [(1_500_000, "fsync 10ms")]);
    assert!(texts(MarkKind::Elected)[0].1.starts_with("leader of term "));
    assert!(lanes.marks.is_sorted_by_key(|mark| mark.seq));
    let timeouts = texts(MarkKind::Timeout).len();
    assert!(timeouts >= texts(MarkKind::Elected).len() && timeouts > 0);
}

#[test]
fn commits_have_their_server_and_time() {
    let session = played(STORY, 2_500);
    let (from, to) = (WorldTime(600_000), WorldTime(1_400_000));
    let found = session.lanes(from, to).commits;
    let expected: Vec<[u64; 2]> = session
        .trace()
        .iter_from(Seq(0))
        .filter(|event| from <= event.at && event.at <= to)
        .filter_map(|event| match event.event {
            Event::Committed { server, .. } => Some([u64::from(server.0) - 1, event.at.0]),
            _ => None,
        })
        .collect();
    assert!(!found.is_empty());
    assert_eq!(found, expected);
}

#[test]
fn a_frame_marks_held_messages_and_copies() {
    let mut session = played(STORY, 200);
    for link in ["S1->S2", "S2->S3", "S3->S4", "S4->S5", "S5->S1"] {
        session
            .command(&format!("hold AppendEntries {link}"))
            .expect("a command");
    }
    let (mut held, mut copied) = (0, 0);
    for ms in 201..600 {
        session.play_to(WorldTime(ms * 1_000));
        let frame = session.frame(Index(1), 0);
        held += frame.messages.iter().filter(|m| m.held_us.is_some()).count();
        let copies = session.state().in_flight.iter().filter(|m| m.original.is_some());
        assert!(
            copies
                .map(|m| m.id)
                .eq(frame.messages.iter().filter(|m| m.copy).map(|m| m.id))
        );
        copied += frame.messages.iter().filter(|m| m.copy).count();
    }
    assert!(held > 0 && copied > 0);
}

#[test]
fn an_operation_is_found_by_its_number() {
    let session = played(STORY, 2_500);
    let mut asked = 0;
    for event in session.trace().iter_from(Seq(0)) {
        if let Event::Invoked { op, operation, .. } = event.event {
            assert_eq!(session.operation(op).unwrap().operation, operation);
            asked += 1;
        }
    }
    assert!(asked > 0);
    assert_eq!(session.operation(raft_trace::OpId(asked)), None);
}

#[test]
fn a_branch_has_the_diagram_of_its_own_history() {
    let mut session = played(STORY, 2_500);
    session.seek(WorldTime(1_000_000));
    session.command("crash S5").expect("a command");
    session.play_to(WorldTime(2_000_000));
    let mut fresh = Session::parse(&session.scenario().to_string()).expect("a scenario");
    fresh.play_to(WorldTime(2_000_000));
    let diagram = |s: &Session| (s.arrows(WorldTime(0), s.at()), s.lanes(WorldTime(0), s.at()));
    assert_eq!(diagram(&session), diagram(&fresh));
}

#[test]
fn a_window_with_too_much_to_draw_is_thinned_evenly() {
    let session = played(
        "raft 1\nservers 9\nclients 9\nseed 2\n@1ms load C1 put every 5ms\n@1ms load C2 put every 5ms",
        60_000,
    );
    let end = WorldTime(60_000_000);
    let Lanes {
        spans,
        marks,
        commits,
        ops,
        thinned,
        writes,
        ..
    } = session.lanes(WorldTime(0), end);
    assert!(thinned && writes.is_empty());
    assert!(
        spans.len() <= 1_000
            && marks.len() <= 1_000
            && (200..=1_000).contains(&commits.len())
            && (200..=1_000).contains(&ops.len())
    );
    assert!(
        marks.iter().any(|mark| mark.kind == MarkKind::Elected),
        "rare marks stay"
    );
    let arrows = session.arrows(WorldTime(0), end);
    let sent: Vec<f64> = arrows.chunks(ARROW_FIELDS).map(|row| row[6]).collect();
    assert!((1_000..=4_000).contains(&sent.len()));
    for second in 0..60 {
        let (from, to) = (f64::from(second) * 1e6, f64::from(second + 1) * 1e6);
        assert!(
            sent.iter().any(|at| (from..to).contains(at)),
            "a message in second {second}"
        );
    }
    assert!(!session.lanes(WorldTime(1_000_000), WorldTime(1_050_000)).thinned);
}

/// The periods in which a server could not work, in ms.
fn outages(lanes: &Lanes, server: &str) -> Vec<(u64, u64, Outage)> {
    let own = lanes.spans.iter().filter(|span| span.server == server);
    own.filter_map(|span| Some((span.from_us / 1_000, span.to_us / 1_000, span.outage?)))
        .collect()
}

#[test]
fn faults_and_partitions_have_a_start_and_an_end() {
    let text = "raft 1;servers 3\n@100ms pause S2\n@200ms power-off S3\n@300ms resume S2\n@350ms partition S1 | S2 S3
@400ms power-on S3\n@450ms cut S1->C1\n@500ms heal\n@550ms clock-jump S1 -20ms\n@560ms stall S2 30ms\n@600ms pause S1
@700ms crash S1\n@800ms restart S1\n@900ms end";
    let session = played(text, 900);
    let lanes = session.lanes(WorldTime(0), WorldTime(900_000));
    assert_eq!(outages(&lanes, "S2"), [(100, 300, Outage::Paused)]);
    assert_eq!(outages(&lanes, "S3"), [(200, 400, Outage::Unpowered)]);
    assert_eq!(outages(&lanes, "S1"), [(600, 700, Outage::Paused)]);
    let walls: Vec<_> = lanes
        .walls
        .iter()
        .map(|w| (w.from_us / 1_000, w.to_us / 1_000, w.groups.len(), w.cuts.len()))
        .collect();
    assert_eq!(walls, [(350, 450, 2, 0), (450, 500, 2, 1)]);
    let before = session.lanes(WorldTime(0), WorldTime(340_000));
    assert!(before.walls.is_empty());
    let within = session.lanes(WorldTime(460_000), WorldTime(470_000));
    assert_eq!(
        within.walls.len(),
        1,
        "a partition that started before the window is visible"
    );
    let texts = |kind| {
        let of = lanes.marks.iter().filter(move |mark| mark.kind == kind);
        of.map(|mark| mark.text.as_str()).collect::<Vec<_>>()
    };
    assert_eq!(texts(MarkKind::Paused), ["pause", "pause"]);
    assert_eq!(texts(MarkKind::Resumed), ["resume"]);
    assert_eq!(texts(MarkKind::ClockJumped), ["clock −20 ms"]);
    assert_eq!(texts(MarkKind::Disk), ["disk stalls 30 ms"]);
}

#[test]
fn a_participant_is_prepared_until_it_asks_and_then_blocked_until_the_decision() {
    let text = include_str!("../../../scenarios/two-phase-commit-blocks.raft");
    let session = played(text, 6_100);
    let lanes = session.lanes(WorldTime(900_000), WorldTime(6_100_000));
    let found = outages(&lanes, "S3");
    let [
        (prepared, asks, Outage::Prepared),
        (again, decided, Outage::Blocked),
    ] = found[..]
    else {
        panic!("{found:?}")
    };
    assert!(1_000 <= prepared && asks == again && again < decided, "{found:?}");
    for (at, blocked) in [
        (asks - 1, false),
        (asks + 1, true),
        (decided - 1, true),
        (decided + 1, false),
    ] {
        let session = played(text, at);
        let state = session.state().servers[2]
            .two_phase
            .clone()
            .expect("two-phase commit");
        assert_eq!(state.blocked_by().is_some(), blocked, "at {at} ms");
    }
}

#[test]
fn a_short_window_has_the_writes_and_when_they_became_durable() {
    let session = played(STORY, 2_500);
    let (from, to) = (WorldTime(600_000), WorldTime(700_000));
    let writes = session.lanes(from, to).writes;
    let trace = session.trace();
    let written = |[lane, at, _]: &[u64; 3]| {
        trace.iter_from(Seq(0)).any(|event| {
            event.at.0 == *at
                && matches!(event.event, Event::Written { server, .. } if u64::from(server.0) == lane + 1)
        })
    };
    assert!(writes.len() > 5 && writes.iter().all(written));
    let within = |event: &raft_trace::TraceEvent| from <= event.at && event.at <= to;
    let synced = trace
        .iter_from(Seq(0))
        .filter(|e| within(e) && matches!(e.event, Event::Synced { .. }));
    for event in synced {
        assert!(writes.iter().any(|[_, _, at]| *at == event.at.0), "{event:?}");
    }
}

#[test]
fn a_setting_of_one_disk_or_clock_is_marked_on_the_lane_of_its_server() {
    let text = "raft 1\n@1ms set disk S3 lies\n@2ms set drift S1 200ppm\n@3ms set loss S1->S2 10%\n@4ms end";
    let mut session = Session::parse(text).expect("a scenario");
    session.play_to(WorldTime(4_000));
    let marks = session.lanes(WorldTime(0), WorldTime(4_000)).marks;
    let places: Vec<_> = marks
        .iter()
        .map(|mark| (mark.kind, mark.server.as_deref()))
        .collect();
    assert_eq!(
        places,
        [
            (MarkKind::Disk, Some("S3")),
            (MarkKind::ClockJumped, Some("S1")),
            (MarkKind::Setting, None)
        ]
    );
}

#[test]
fn the_arrows_until_a_time_are_those_of_a_run_that_has_got_no_further() {
    let text = "raft 1;set loss 30%;set duplicate 20%;@0ms timeout S1;@100ms load C1 put every 20ms;@2s end";
    let (whole, window) = (played(text, 2_000), WorldTime(1_000_000));
    for ms in (100..1_000).step_by(7) {
        let seen = whole.arrows_seen(WorldTime(0), window, WorldTime(ms * 1_000));
        let known = played(text, ms).arrows(WorldTime(0), window);
        // The engine knows of a loss when the message is sent, but it is drawn halfway.
        let is_told = |row: &&[f64]| row[8] != 2.0 || row[7] <= (ms * 1_000) as f64;
        assert_eq!(seen.len(), known.len(), "at {ms} ms");
        for (seen, known) in seen.chunks(ARROW_FIELDS).zip(known.chunks(ARROW_FIELDS)) {
            if is_told(&known) {
                // A run learns only from its arrival that a reply belongs to a heartbeat.
                assert_eq!(seen[4] % 400.0, known[4] % 400.0, "at {ms} ms");
                assert_eq!((&seen[..4], &seen[5..]), (&known[..4], &known[5..]), "at {ms} ms");
            } else {
                assert!(seen[8] == 0.0 && seen[7] > known[7], "at {ms} ms: {seen:?}");
            }
        }
    }
}

//! What the index says about each message. The oracle of its pairing replays the run, and looks into the disks of the simulated world.

use crate::built_in;
use raft_core::{Body, NodeId, Refusal};
use raft_scenario::Scenario;
use raft_session::session::Session;
use raft_session::view::{MessageFacts, MessagePurpose as Purpose, StepLoss};
use raft_sim::{World, random_scenario};
use raft_trace::{Endpoint, Event, Packet, PacketKind, Seq, TraceEvent};
use std::collections::{BTreeMap, VecDeque};

const IS_SWEEP: bool = option_env!("SWEEP").is_some();

fn played(scenario: Scenario, events: u32) -> Session {
    let mut session = Session::open(scenario);
    while session.seq().0 < events && session.step_forward() {}
    session
}

/// The message that an event sends, duplicates, delivers or loses.
fn packet_of(events: &[TraceEvent], seq: Seq) -> &Packet {
    let TraceEvent { event, cause, .. } = &events[seq.0 as usize];
    match event {
        Event::Sent { packet, .. } => packet,
        _ => packet_of(events, cause.unwrap()),
    }
}

/// The id that a reply repeats from its request.
fn request_id(packet: &Packet) -> Option<String> {
    match packet {
        Packet::Request { op, .. } | Packet::Query { op, .. } | Packet::Response { op, .. } => {
            Some(format!("{op:?}"))
        }
        Packet::Forwarded { packet, .. } => request_id(packet),
        Packet::Raft { message } => match message.body {
            Body::ReadIndex { id } | Body::ReadIndexReply { id, .. } => Some(format!("{id:?}")),
            _ => None,
        },
        Packet::TwoPhase { message } => match packet.kind() {
            PacketKind::Prepare | PacketKind::Vote => Some(format!("prepare {}", message.transaction)),
            PacketKind::Decision | PacketKind::Acknowledgement => {
                Some(format!("decide {}", message.transaction))
            }
            _ => None,
        },
        Packet::Library { .. } => None,
    }
}

/// For each event that sends or duplicates a reply, the event that delivered its request.
fn replayed_pairs(session: &Session) -> BTreeMap<Seq, Seq> {
    let (mut world, mut events) = (World::new(session.scenario()), Vec::new());
    let (mut pairs, mut last_with_id, mut servers) = (BTreeMap::new(), BTreeMap::new(), 0);
    while world.seq().0 < session.trace().len() {
        let mut waiting = BTreeMap::new();
        for id in (1..=servers).map(NodeId) {
            let held = world
                .waiting_for_disk(id)
                .map(|(packet, trigger)| (packet.clone(), trigger));
            waiting.insert(Endpoint::Server(id), held.collect::<VecDeque<_>>());
        }
        let first = events.len();
        assert!(world.step(&mut events));
        for TraceEvent {
            seq, cause, event, ..
        } in &events[first..]
        {
            let mut request = None;
            match event {
                Event::Began { servers: count, .. } | Event::ServersAdded { servers: count } => {
                    servers = *count;
                }
                Event::Delivered { .. } => {
                    let packet = packet_of(&events, *seq);
                    if let (Some(id), false) = (request_id(packet), packet.kind().is_reply()) {
                        last_with_id.insert((packet.from(), packet.to(), id), *seq);
                    }
                }
                Event::Duplicated { .. } => request = pairs.get(&cause.unwrap()).copied(),
                Event::Sent { packet, .. } if packet.kind().is_reply() => {
                    request = if let Some(id) = request_id(packet) {
                        last_with_id.get(&(packet.to(), packet.from(), id)).copied()
                    } else if let Event::Delivered { .. } = events[cause.unwrap().0 as usize].event {
                        *cause
                    } else {
                        // Equal messages leave the disk's queue in order.
                        let queue = waiting.get_mut(&packet.from()).unwrap();
                        let place = queue.iter().position(|(held, _)| held == packet).unwrap();
                        queue.remove(place).map(|(_, trigger)| trigger)
                    };
                }
                _ => {}
            }
            pairs.extend(request.map(|request| (*seq, request)));
        }
    }
    pairs
}

/// Returns the number of replies whose cause is not their request.
fn compare(session: &Session) -> usize {
    let (events, pairs) = (session.events(Seq(0), u32::MAX), replayed_pairs(session));
    let all = session.messages(Seq(0), u32::MAX);
    let found: BTreeMap<Seq, Seq> = all
        .iter()
        .filter_map(|one| Some((one.seq, one.answers?)))
        .collect();
    assert_eq!(found, pairs);
    let starts = (0..session.trace().len()).step_by(300);
    let in_parts: Vec<_> = starts.flat_map(|from| session.messages(Seq(from), 300)).collect();
    assert_eq!(in_parts, all, "the range makes a difference");
    for facts in &all {
        let reply = packet_of(&events, facts.seq);
        if let (Some(arrival), PacketKind::AppendEntriesReply) = (facts.answers, reply.kind()) {
            let has_entries = packet_of(&events, arrival).kind() == PacketKind::AppendEntries;
            assert_eq!(facts.purpose == Purpose::Entries, has_entries, "{facts:?}");
            assert_eq!(facts.refusal.is_none(), reply.accepts().unwrap(), "{facts:?}");
        }
    }
    let is_late = |(reply, request): &(&Seq, &Seq)| events[reply.0 as usize].cause != Some(**request);
    pairs.iter().filter(is_late).count()
}

#[test]
fn replies_have_their_requests_in_the_built_in_scenarios() {
    let mut late = 0;
    for (name, text) in built_in::files() {
        println!("{name}");
        late += compare(&played(Scenario::parse(&text).unwrap(), 20_000));
    }
    assert!(late > 1_000, "{late}");
}

#[test]
fn replies_have_their_requests_with_slow_disks_loss_and_duplicates() {
    for seed in 0..if IS_SWEEP { 500 } else { 10 } {
        println!("seed {seed}");
        let variant = [
            "set storage parallel",
            "set storage blocking",
            "set storage write-first",
            "protocol two-phase-commit",
        ];
        let text = format!(
            "servers 3; clients 2; seed {seed}; {}; set fsync 5ms..70ms; set loss 10%; set duplicate 20%
             @0ms load C1 put every 30ms; @0ms load C2 put every 70ms; @1s crash S2; @1200ms restart S2",
            variant[seed as usize % variant.len()]
        );
        assert!(compare(&played(Scenario::parse(&text).unwrap(), 2_000)) > 20);
        compare(&played(random_scenario(seed), 3_000));
    }
}

/// All that is known in the end about the messages on a link, in order. The steps follow the election of S1.
fn on_link(steps: &str, from: u32, to: u32) -> Vec<MessageFacts> {
    let run = |steps| {
        played(
            Scenario::parse(&format!("servers 3; leader S1; {steps}")).unwrap(),
            5_000,
        )
    };
    let (start, session) = (Seq(run("").seq().0 - 1), run(steps));
    let events = session.events(Seq(0), u32::MAX);
    let mut messages = BTreeMap::new();
    for facts in session.messages(start, u32::MAX) {
        let (event, packet) = (&events[facts.seq.0 as usize], packet_of(&events, facts.seq));
        if [packet.from(), packet.to()] != [from, to].map(|n| Endpoint::Server(NodeId(n))) {
            continue;
        }
        if let Event::Sent { .. } = event.event {
            messages.insert(facts.seq, facts);
        } else if let Some(sent) = messages.get_mut(&event.cause.unwrap()) {
            *sent = MessageFacts {
                refusal: sent.refusal,
                ..facts
            };
        }
    }
    messages.into_values().collect()
}

#[test]
fn an_empty_append_has_a_purpose() {
    use Purpose::{Commit, Entries, Heartbeat, Probe, ReadRound};
    for (steps, expected) in [
        ("wait 200ms", &[][..]),
        ("put x=1; wait 200ms", &[(Entries, true), (Commit, true)]),
        ("get x read-index", &[(ReadRound, false); 2]), // its own round, and the next of the timer
        ("get x leader-local; wait 100ms", &[]),
        ("crash S3; restart S3; replicate", &[(Commit, true)]),
        (
            "put x=1 until committed; drop Heartbeat S1->S3; wait 200ms",
            &[(Entries, true), (Commit, false), (Commit, true)],
        ),
        (
            "put x=1 to S2; replicate",
            &[(Entries, false), (Probe, false), (Entries, true)],
        ),
    ] {
        let mut found: Vec<_> = on_link(steps, 1, 3)
            .iter()
            .map(|one| (one.purpose, one.has_effect))
            .collect();
        assert!(!found.is_empty(), "{steps}");
        found.retain(|one| *one != (Heartbeat, false));
        assert_eq!(found, expected, "{steps}");
    }
}

#[test]
fn the_reply_to_a_heartbeat_can_replace_a_lost_acknowledgement() {
    let mut replies = on_link(
        "drop AppendEntriesReply S3->S1; crash S2; put x=1; wait 200ms",
        3,
        1,
    );
    replies.retain(|reply| !reply.is_heartbeat);
    let found: Vec<_> = replies
        .iter()
        .map(|reply| (reply.purpose, reply.has_effect))
        .collect();
    assert_eq!(found, [(Purpose::Entries, false), (Purpose::Entries, true)]);
}

#[test]
fn a_refusal_has_its_reason() {
    let replies = on_link("put x=1 to S2; replicate", 3, 1);
    assert!(matches!(replies[0].refusal, Some(Refusal::LogTooShort { .. })));
    assert!(!replies[0].is_heartbeat);
}

#[test]
fn a_step_loses_messages_that_nobody_has_dropped() {
    for (steps, expected) in [
        ("put x=1 to S2", &[StepLoss::LeftOut][..]),
        ("drop AppendEntries S1->S3; put x=1 to S2", &[]),
        ("drop all AppendEntries S1->S3; put x=1 to S2", &[]),
        (
            "drop AppendEntries S1->S3; put x=1; put x=2 to S2",
            &[StepLoss::LeftOut],
        ),
        (
            "put x=1 until AppendEntries; crash S1",
            &[StepLoss::SenderStopped],
        ),
    ] {
        let found: Vec<_> = on_link(steps, 1, 3)
            .iter()
            .filter_map(|one| one.step_loss)
            .collect();
        assert_eq!(found, expected, "{steps}");
    }
}

//! Servers that need time to handle each message.

use super::{Run, Voyage, ms, run};
use raft_core::NodeId;
use raft_trace::{Endpoint, Event, LostBecause, Packet, WorldTime};
use std::collections::BTreeMap;

/// For each message to a server: its receiver, when it arrived there and when the server had handled it.
fn handled(run: &Run) -> Vec<(Endpoint, WorldTime, WorldTime)> {
    let mut arrives = BTreeMap::new();
    let mut handled = Vec::new();
    for event in &run.trace {
        match &event.event {
            Event::Sent {
                message,
                packet,
                arrives: at,
            } => {
                let to = Packet::to(packet);
                arrives.insert(message.0, (to, *at));
            }
            Event::Delivered { message } => {
                let (to, arrived) = arrives[&message.0];
                handled.push((to, arrived, event.at));
            }
            _ => {}
        }
    }
    handled.retain(|(to, ..)| matches!(to, Endpoint::Server(_)));
    assert!(handled.len() > 100, "{} messages", handled.len());
    handled
}

#[test]
fn a_server_handles_one_message_after_another() {
    let run =
        run("set message-cost 2ms\nset election-timeout 300ms..900ms\n@1s load C1 put every 20ms\n@3s end");
    let mut free_at = BTreeMap::new();
    let mut waited = 0;
    for (server, arrived, handled) in handled(&run) {
        let begins = arrived.max(free_at.get(&server).copied().unwrap_or_default());
        assert_eq!(handled.0, begins.0 + 2_000, "{server}");
        free_at.insert(server, handled);
        waited += u32::from(begins > arrived);
    }
    assert!(waited > 10, "{waited} messages waited for others");
}

#[test]
fn without_a_cost_messages_are_handled_when_they_arrive() {
    let run = run("@1s load C1 put every 20ms\n@2s end");
    assert!(
        handled(&run)
            .iter()
            .all(|(_, arrived, handled)| arrived == handled)
    );
}

#[test]
fn messages_that_wait_survive_a_pause_and_a_cut_but_not_a_crash() {
    let run = run(
        "set latency 5ms\nset message-cost 20ms\nset heartbeat 10ms\nset election-timeout 5s..9s\n@10ms timeout S1\n\
        @500ms pause S2\n@700ms resume S2\n@900ms cut S1->S3\n@1s heal\n@1200ms crash S4\n@1200ms restart S4\n@2s end",
    );
    // What waited at a server at this time, and how it ended.
    let waited = |to, at| -> Vec<_> {
        let to_it = run.link(Endpoint::Server(NodeId(1)), Endpoint::Server(NodeId(to)));
        let waits = |v: &Voyage<'_>| v.arrives < at && v.end.is_none_or(|(end, _)| end > at);
        to_it.into_iter().filter(waits).filter_map(|v| v.end).collect()
    };
    let paused = waited(2, ms(500));
    assert!(
        paused.len() > 1 && paused.iter().all(|(at, end)| *at >= ms(700) && end.is_ok()),
        "{paused:?}"
    );
    let (during_cut, later): (Vec<_>, Vec<_>) = waited(3, ms(900))
        .into_iter()
        .partition(|(at, _)| *at < ms(1_000));
    assert!(during_cut.len() > 1 && later.len() > 1);
    assert!(
        during_cut.iter().chain(&later).all(|(_, end)| end.is_ok()),
        "{during_cut:?} {later:?}"
    );
    assert_eq!(
        (paused[0].0, paused[1].0),
        (ms(720), ms(740)),
        "a paused process does no work"
    );
    let crashed = waited(4, WorldTime(1_199_999));
    assert!(crashed.len() > 1);
    assert!(
        crashed
            .iter()
            .all(|end| *end == (ms(1_200), Err(LostBecause::ReceiverDown))),
        "{crashed:?}"
    );
}

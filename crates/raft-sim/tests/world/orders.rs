//! Tests orders of the operator that no server carries out.

use super::{Run, ms, run};
use raft_core::{Change, ChangeRefusal, NodeId, Note, TransferRefusal};
use raft_trace::{Event, Order, OrderLostBecause, WorldTime};

const S1: NodeId = NodeId(1);
const S4: NodeId = NodeId(4);

/// The orders that reached no server, each with its time and the reason.
fn lost(run: &Run) -> Vec<(WorldTime, (Order, OrderLostBecause))> {
    run.events(|event| match event {
        Event::OrderLost { order, because } => Some((order.clone(), *because)),
        _ => None,
    })
}

fn notes(run: &Run) -> Vec<Note> {
    let refused = run.events(|event| match event {
        Event::Noted { note, .. } => Some(note.clone()),
        _ => None,
    });
    refused.into_iter().map(|(_, note)| note).collect()
}

#[test]
fn a_change_while_nobody_leads_is_recorded() {
    let run = run(
        "servers 4\nvoters 3\n@50ms add S4\n@60ms learner S4\n@70ms remove S1\n@80ms voters S1 S2\n@90ms end",
    );
    let changes = [
        Change::AddVoter(S4),
        Change::AddLearner(S4),
        Change::Remove(S1),
        Change::Voters(vec![S1, NodeId(2)]),
    ];
    let expected = changes.map(|change| (Order::Change { change }, OrderLostBecause::NoLeader));
    let times = [50, 60, 70, 80].map(ms);
    assert_eq!(lost(&run), times.into_iter().zip(expected).collect::<Vec<_>>());
}

#[test]
fn an_order_to_a_server_that_is_down_or_paused_is_recorded() {
    let run = run(
        "servers 3\n@10ms timeout S1\n@200ms crash S1\n@210ms snapshot S1\n@220ms transfer S1->S2\n@230ms add S3 via S1\n\
        @240ms restart S1\n@241ms pause S1\n@242ms snapshot S1\n@243ms end",
    );
    let why: Vec<OrderLostBecause> = lost(&run).into_iter().map(|(_, (_, because))| because).collect();
    let down = OrderLostBecause::Down { server: S1 };
    assert_eq!(why, [down, down, down, OrderLostBecause::Paused { server: S1 }]);
}

#[test]
fn a_server_that_does_not_lead_refuses_in_its_own_words() {
    let run = run("servers 3\n@10ms timeout S1\n@200ms transfer S2->S1\n@210ms remove S1 via S2\n@220ms end");
    assert_eq!(lost(&run), []);
    let notes = notes(&run);
    let (to, because) = (S1, TransferRefusal::NotLeader);
    assert!(notes.contains(&Note::TransferRefused { to, because }));
    let because = ChangeRefusal::NotLeader;
    assert!(notes.contains(&Note::ChangeRefused { because }));
}

//! Tests the operator's actions on single messages.

use super::{Run, Voyage, ms, run};
use raft_core::NodeId;
use raft_trace::{Endpoint, Event, Handling, LostBecause, MessageId, Outcome, PacketKind, WorldTime};

const S1: Endpoint = Endpoint::Server(NodeId(1));
const S2: Endpoint = Endpoint::Server(NodeId(2));

/// The messages of this kind from the leader S1 to S2.
fn sent(run: &Run, kind: PacketKind) -> Vec<Voyage<'_>> {
    let of_kind = |voyage: &Voyage<'_>| voyage.packet.kind() == kind;
    run.link(S1, S2).into_iter().filter(of_kind).collect()
}

fn held(run: &Run) -> Vec<(WorldTime, MessageId)> {
    run.events(|event| match event {
        Event::Held { message } => Some(*message),
        _ => None,
    })
}

#[test]
fn a_drop_plan_applies_to_one_message() {
    let run = run("@10ms timeout S1\n@200ms drop AppendEntries S1->S2\n@300ms C1 put x=1\n@1s end");
    let appends = sent(&run, PacketKind::AppendEntries);
    let first = appends.iter().position(|v| v.sent.at > ms(300)).expect("one");
    let half = WorldTime(appends[first].sent.at.0.midpoint(appends[first].arrives.0));
    assert_eq!(appends[first].end, Some((half, Err(LostBecause::Dropped))));
    let dropped = run
        .voyages()
        .into_iter()
        .filter(|v| matches!(v.end, Some((_, Err(_)))));
    assert_eq!(dropped.count(), 1);
    assert_eq!(run.value(2, "x"), Some("1"), "it is sent again");
    assert_eq!(run.state.plans, []);
}

#[test]
fn plans_for_one_link_apply_in_order() {
    let run = run("@0ms drop message S1->S2\n@0ms duplicate message S1->S2\n@10ms timeout S1\n@1s end");
    let voyages = run.link(S1, S2);
    assert!(matches!(voyages[0].end, Some((_, Err(LostBecause::Dropped)))));
    assert_eq!(voyages[1].original, None);
    assert!(voyages[2].original.is_some());
    assert!(voyages[3..].iter().all(|v| v.original.is_none()));
}

#[test]
fn a_held_message_stays_until_it_is_delivered() {
    let run =
        run("@0ms hold RequestVote S1->S2\n@10ms timeout S1\n@700ms deliver RequestVote S1->S2\n@1s end");
    let votes = sent(&run, PacketKind::RequestVote);
    assert_eq!(held(&run), [(votes[0].sent.at, MessageId(0))]);
    assert_eq!(votes[0].end, Some((ms(700), Ok(()))));
    let hastened = run.events(|event| matches!(event, Event::Hastened { .. }).then_some(()));
    assert_eq!(hastened, [(ms(700), ())]);
}

#[test]
fn the_oldest_held_message_is_delivered_first() {
    let run = run(
        "@10ms timeout S1\n@200ms hold Heartbeat S1->S2\n@200ms hold Heartbeat S1->S2\n@400ms deliver Heartbeat S1->S2\n\
         @450ms deliver message S1->S2\n@451ms end",
    );
    let ends: Vec<_> = held(&run)
        .iter()
        .map(|(_, id)| run.voyages()[id.0 as usize].end)
        .collect();
    assert_eq!(ends, [Some((ms(400), Ok(()))), Some((ms(450), Ok(())))]);
}

#[test]
fn deliver_applies_to_the_next_message_if_none_is_held() {
    let run = run("@10ms timeout S1\n@200ms deliver Heartbeat S1->S2\n@1s end");
    let hurried = sent(&run, PacketKind::Heartbeat)
        .into_iter()
        .find(|v| v.sent.at > ms(200))
        .expect("one");
    assert_eq!(hurried.arrives.0 - hurried.sent.at.0, 1);
    assert_eq!(hurried.end, Some((hurried.arrives, Ok(()))));
}

#[test]
fn a_held_message_depends_on_the_link_at_the_time_of_delivery() {
    let story = |between: &str| {
        run(&format!(
            "@10ms timeout S1\n@200ms hold Heartbeat S1->S2\n@300ms {between}\n@500ms deliver Heartbeat S1->S2\n@501ms end"
        ))
    };
    let end = |run: &Run| {
        let (_, id) = held(run)[0];
        run.voyages()[id.0 as usize].end
    };
    assert_eq!(end(&story("cut S1->S2")), Some((ms(500), Err(LostBecause::Cut))));
    assert_eq!(
        end(&story("crash S2")),
        Some((ms(500), Err(LostBecause::ReceiverDown)))
    );
    // The message is held before the cut and delivered after it, so the cut does not affect it.
    let whole = "cut S1->S2\n@400ms mend S1->S2";
    assert_eq!(end(&story(whole)), Some((ms(500), Ok(()))));
}

#[test]
fn a_message_on_its_way_can_be_handled_by_its_id() {
    // S1 asks S2 to S5 for votes. These are messages 0 to 3. They are on their way from 10 ms to at least 20 ms.
    let run = run(
        "@10ms timeout S1\n@15ms drop m0\n@15ms hold m1\n@15ms deliver m2\n@15ms duplicate m3\n@300ms end",
    );
    let voyages = run.voyages();
    assert_eq!(voyages[0].end, Some((ms(15), Err(LostBecause::Dropped))));
    assert_eq!((held(&run), voyages[1].end), (vec![(ms(15), MessageId(1))], None));
    assert_eq!(
        run.state.in_flight.iter().next().and_then(|m| m.held),
        Some(ms(15))
    );
    assert_eq!(voyages[2].end, Some((ms(15), Ok(()))));
    let copy = voyages
        .iter()
        .find(|v| v.original == Some(MessageId(3)))
        .expect("a copy");
    assert_eq!(copy.sent.at, ms(15));
    assert!((10_000..=15_000).contains(&(copy.arrives.0 - copy.sent.at.0)));
    assert!(matches!(copy.end, Some((_, Ok(())))));
}

#[test]
fn only_messages_on_their_way_can_be_handled() {
    let run = run(
        "@10ms timeout S1\n@100ms drop m0\n@100ms deliver m1\n@100ms hold m99999\n@100ms duplicate m2\n@200ms end",
    );
    let by_hand = run.events(|event| {
        matches!(
            event,
            Event::Held { .. } | Event::Hastened { .. } | Event::Duplicated { .. } | Event::Lost { .. }
        )
        .then_some(())
    });
    assert_eq!(by_hand, []);
}

#[test]
fn holding_a_held_message_changes_nothing() {
    let run = run("@10ms timeout S1\n@15ms hold m0\n@20ms hold m0\n@200ms drop m0\n@300ms end");
    assert_eq!(held(&run), [(ms(15), MessageId(0))]);
    assert_eq!(run.voyages()[0].end, Some((ms(200), Err(LostBecause::Dropped))));
}

#[test]
fn the_operators_action_overrides_random_loss() {
    let run = run(
        "set loss S1->S2 100%\n@0ms hold RequestVote S1->S2\n@10ms timeout S1\n@15ms deliver m0\n\
         @30ms deliver AppendEntries S1->S2\n@1s end",
    );
    assert_eq!(run.voyages()[0].end, Some((ms(15), Ok(()))));
    let appends = sent(&run, PacketKind::AppendEntries);
    let arrived = appends.iter().filter(|v| matches!(v.end, Some((_, Ok(())))));
    assert_eq!(arrived.count(), 1);
}

#[test]
fn a_request_duplicated_by_the_operator_makes_its_outcome_unknown() {
    // There is no leader, so all answers are refusals. But the duplicate may still be on its way.
    let story = |hand: &str| {
        run(&format!(
            "set election-timeout 60s\nset client-timeout 300ms\n{hand}\n@10ms C1 put x=1 via S1\n@15ms {}\n@1s end",
            if hand.is_empty() { "duplicate m0" } else { "heal" }
        ))
    };
    for hand in ["", "@0ms duplicate Request C1->S1"] {
        assert_eq!(story(hand).outcomes(1), [(ms(310), &Outcome::Unknown)], "{hand}");
    }
    assert_eq!(
        story("@0ms hold Heartbeat C1->S1").outcomes(1),
        [(ms(310), &Outcome::Failed)]
    );
}

#[test]
fn a_held_request_counts_as_unanswered() {
    let run = run("set client-timeout 300ms\n@0ms hold Request C1->S1\n@10ms C1 put x=1 via S1\n@2s end");
    assert_eq!(run.requests(1), [(ms(10), 1)]);
    assert_eq!(run.outcomes(1), [(ms(310), &Outcome::Unknown)]);
}

#[test]
fn at_most_a_hundred_plans_wait() {
    let orders = "@1ms hold Query C1->S1\n".repeat(150);
    let run = run(&format!("{orders}@2ms end"));
    assert_eq!(run.state.plans.len(), 100);
    assert!(run.state.plans.iter().all(|plan| plan.handling == Handling::Hold));
}

#[test]
fn plans_do_not_change_other_random_draws() {
    let story = "set loss 10%\nset duplicate 10%\n@10ms timeout S1\n@0ms load C1 put every 20ms\n@1s end";
    let plain = run(story);
    let late = run(&format!("{story}\n@990ms hold message S1->S2"));
    let before = |run: &Run| {
        run.trace
            .iter()
            .filter(|e| e.at < ms(990))
            .cloned()
            .collect::<Vec<_>>()
    };
    assert!(before(&plain) == before(&late));
    // Dropping a message does not change the random choices for other messages. They stay the same until the answer is
    // missing.
    let dropped = run(&story
        .replace("@10ms", "@0ms drop message S1->S2\n@10ms")
        .replace("@1s", "@15ms"));
    let ways = |run: &Run| run.voyages().iter().map(|v| v.arrives).collect::<Vec<_>>();
    assert_eq!(ways(&dropped), ways(&run(&story.replace("@1s", "@15ms"))));
}

#[test]
fn all_messages_are_held_until_they_are_delivered_in_order() {
    let run = run("@10ms timeout S1\n@200ms hold all S1->S2\n@290ms deliver all S1->S2\n@1s end");
    let voyages = run.link(S1, S2);
    let ends = |is_it: &dyn Fn(WorldTime) -> bool| -> Vec<_> {
        let chosen = voyages.iter().filter(|voyage| is_it(voyage.arrives));
        chosen.map(|voyage| (voyage.arrives, voyage.end)).collect()
    };
    let waited = ends(&|arrives| (ms(200)..ms(290)).contains(&arrives));
    assert!(!waited.is_empty() && waited.iter().all(|(_, end)| *end == Some((ms(290), Ok(())))));
    let later = ends(&|arrives| (ms(400)..ms(900)).contains(&arrives));
    assert!(
        !later.is_empty()
            && later
                .iter()
                .all(|(arrives, end)| *end == Some((*arrives, Ok(()))))
    );
    let released = run.events(|event| match event {
        Event::Hastened { message } => Some(*message),
        _ => None,
    });
    assert!(
        released
            .iter()
            .map(|(_, id)| id)
            .eq(held(&run).iter().map(|(_, id)| id))
    );
}

#[test]
fn all_messages_of_one_kind_are_dropped_and_the_others_arrive() {
    let run = run("@10ms timeout S1\n@200ms drop all AppendEntries S1->S2\n@300ms C1 put x=1\n@1s end");
    let ends = |kind| -> Vec<_> {
        let later = sent(&run, kind)
            .into_iter()
            .filter(|voyage| voyage.sent.at > ms(200));
        later.filter_map(|voyage| Some(voyage.end?.1)).collect()
    };
    let (entries, heartbeats) = (ends(PacketKind::AppendEntries), ends(PacketKind::Heartbeat));
    assert!(entries.len() > 1 && entries.iter().all(|end| *end == Err(LostBecause::Dropped)));
    assert!(heartbeats.len() > 1 && heartbeats.iter().all(Result::is_ok));
    assert_eq!((run.value(2, "x"), run.value(3, "x")), (None, Some("1")));
}

mod long {
    use super::*;

    #[test]
    #[ignore = "takes a minute"]
    fn held_messages_count_for_what_a_link_carries() {
        let holds = "@20ms hold message S1->S2\n".repeat(100);
        let more = "@2s hold message S1->S2\n".repeat(100);
        let run = run(&format!(
            "servers 3\nset heartbeat 1ms\n{holds}@10ms timeout S1\n{more}@4s end"
        ));
        let on_link = run.state.in_flight.iter().filter(|m| m.held.is_some());
        assert_eq!(on_link.count(), 128);
        let full = run
            .voyages()
            .iter()
            .filter(|v| matches!(v.end, Some((_, Err(LostBecause::LinkFull)))))
            .count();
        assert!(full > 0);
    }
}

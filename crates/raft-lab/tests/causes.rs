//! Which lines the diagnosis blames, and what it advises. Most scenarios rebuild what operators of real clusters have reported.

use crate::diagnosis::{diagnosed, examine, parse};
use crate::progress::systems;
use raft_core::NodeId;
use raft_lab::diagnosis::{
    Cause, DiagnosisFrame, Effect, NotJudged, OpenQuestion, RefusedOrder, Remedy, Trouble, remedies, without,
};
use raft_scenario::Scenario;

/// Three servers with the settings of a preset. S1 leads, and a client writes all the time.
fn like(system: &str, script: &str) -> Scenario {
    let presets = systems();
    let is_it = |(path, _): &&(String, String)| path.ends_with(&format!("{system}.raft"));
    let (_, settings) = presets.iter().find(is_it).expect("a preset");
    parse(&format!(
        "{settings}servers 3;{script};@0s timeout S1;@1s load C1 put after 20ms"
    ))
}

/// The lines of each trouble: `+` joins those of a set, and `|` the sets.
fn blamed(scenario: &Scenario) -> Vec<String> {
    let lines = |trouble: &Trouble| {
        let sets = trouble.cause.sets().iter();
        let sets = sets.map(|set| {
            set.iter()
                .map(ToString::to_string)
                .collect::<Vec<_>>()
                .join(" + ")
        });
        sets.collect::<Vec<_>>().join(" | ")
    };
    let mut all: Vec<String> = diagnosed(scenario).0.troubles.iter().map(lines).collect();
    all.dedup();
    all
}

fn advice(remedies: &[Remedy]) -> Vec<String> {
    remedies
        .iter()
        .map(|one| format!("{} {}", one.commands_text(), one.when.text()))
        .collect()
}

/// The main trouble in words.
fn told(scenario: &Scenario) -> String {
    let trouble = &diagnosed(scenario).0.troubles[0];
    let mechanism = trouble.mechanism_text().unwrap_or_default();
    format!("{}: {mechanism} {}", trouble.effect_text(), trouble.cause.text())
}

/// All disks are slow from 5 s on.
const SLOW_DISKS: &str = "servers 3;set election-timeout 1s..3s;set heartbeat 150ms;set storage write-first;@0s timeout S1;@1s load C1 put every 500ms;@5s set fsync 2500ms;@40s end";

#[test]
fn a_full_disk_is_named() {
    let scenario = parse("servers 3;@0s timeout S1;@1s load C1 put every 100ms;@2s set disk S1 full;@5s end");
    assert_eq!(
        told(&scenario),
        "no working leader for 185 ms from 2010 ms on: S1, the leader, stopped itself, because its disk was full. The cause is `@2000ms set disk S1 full`."
    );
}

#[test]
fn the_wait_for_a_disk_that_hangs_is_told_in_full() {
    let scenario = like("etcd", "@5s stall S1 60s;@20s end");
    assert_eq!(blamed(&scenario), ["@5000ms stall S1 60000ms"]);
    let waited = diagnosed(&scenario).0.troubles[0].measured.disk;
    assert!(
        (14_900_000..=15_000_000).contains(&waited.0),
        "{}",
        told(&scenario)
    );
}

#[test]
fn a_leader_should_hand_over_before_it_is_removed() {
    for leader in ["S1", "leader"] {
        let scenario = like("etcd", &format!("@5s remove {leader};@15s end"));
        assert_eq!(blamed(&scenario), [format!("@5000ms remove {leader}")]);
        assert_eq!(
            advice(&examine(&scenario).1),
            ["transfer S1->S2 1000 ms before `@5000ms remove S1`"]
        );
    }
}

#[test]
fn a_line_that_did_nothing_does_not_take_the_blame_for_one_that_did() {
    let crashes = "@500ms crash S3 + @1000ms crash S1";
    for (script, cause) in [
        (
            "@500ms crash S3;@700ms pause S3;@1s crash S1;@1500ms crash S3",
            crashes,
        ),
        ("@500ms crash S3;@600ms crash S3;@1s crash S1", crashes),
        ("@500ms crash S3;@600ms pause S3;@1s crash S1", crashes),
        ("@500ms crash S3;@1s crash S1;@1010ms crash S1", crashes),
        (
            "@500ms crash S3;@1s crash S1;@1010ms crash leader;@1020ms pause leader",
            crashes,
        ),
        (
            "@1s crash S1;@1010ms remove S2;@1020ms crash S3",
            "@1000ms crash S1 + @1020ms crash S3",
        ),
        (
            "@500ms set loss S2->S3 100%;@600ms set loss S2->S3 100%;@1s crash S1",
            "@500ms set loss S2->S3 100% + @1000ms crash S1",
        ),
    ] {
        for load in ["", "@0s load C1 put every 100ms;"] {
            let scenario = parse(&format!("servers 3;@0s timeout S1;{load}{script};@4s end"));
            assert_eq!(blamed(&scenario), [cause], "{load}{script}");
        }
    }
}

#[test]
fn orders_that_come_to_nothing_are_told() {
    let refused = |text: &str| {
        diagnosed(&parse(text))
            .0
            .refused
            .iter()
            .map(RefusedOrder::text)
            .collect::<Vec<_>>()
    };
    assert_eq!(
        refused("servers 4;voters 3;@0s timeout S1;@1s add S4;@1s remove S2;@3s end"),
        [
            "`remove S2` at 1000 ms was not carried out: S1 refused, because the previous membership change was not complete."
        ]
    );
    assert_eq!(
        refused("servers 3;@1ms crash leader;@1s end"),
        ["The command to stop the leader at 1 ms was not carried out: there was no leader."]
    );
    assert_eq!(
        refused(
            "servers 3;set storage blocking;@0s remove S2;@0s timeout S1;@1s crash S3;@1s transfer S1->S3;@2s stall S1 50ms;@2s C1 put x=1;@2030ms transfer S1->S3;@2030ms remove S3;@3s end"
        ),
        [
            "`remove S2` at 0 ms was not carried out: there was no leader.",
            "`transfer S1->S3` at 1000 ms was not carried out: S1 gave up, because S3 did not take over in time.",
            "`remove S3` at 2030 ms was not carried out: S1 refused, because it was handing over to another leader.",
            "`transfer S1->S3` at 2030 ms was not carried out: S1 gave up, because S3 did not take over in time.",
        ]
    );
}

#[test]
fn nobody_is_told_to_crash_a_leader_whose_successors_are_as_slow() {
    assert_eq!(advice(&examine(&parse(SLOW_DISKS)).1), ["set fsync 1ms..3ms now"]);
    // Here the leader is singled out, so its crash is tried.
    let each = SLOW_DISKS.replace(
        "@5s set fsync 2500ms",
        "@5s set fsync S1 2500ms;@5s set fsync S2 2500ms;@5s set fsync S3 2500ms",
    );
    let advice = advice(&examine(&parse(&each)).1);
    assert!(advice.iter().all(|one| one.starts_with("set ")), "{advice:?}");
}

#[test]
fn slow_disks_are_not_blamed_on_links_that_would_do() {
    let scenario = parse(&format!("{SLOW_DISKS};@5s set latency 300ms"));
    assert_eq!(blamed(&scenario), ["@5000ms set fsync 2500ms"]);
    assert!(!told(&scenario).contains("link"), "{}", told(&scenario));
}

#[test]
fn a_leader_with_a_slow_disk_should_hand_over() {
    let (diagnosis, remedies) = examine(&like("etcd", "@5s set fsync S1 500ms;@30s end"));
    let [trouble] = &diagnosis.troubles[..] else {
        panic!("{diagnosis:?}")
    };
    assert_eq!((trouble.effect, trouble.lasts), (Effect::FewAnswers, true));
    assert_eq!(trouble.cause.text(), "The cause is `@5000ms set fsync S1 500ms`.");
    assert!(
        advice(&remedies).contains(&"transfer S1->S2 now".into()),
        "{remedies:?}"
    );
}

#[test]
fn a_leader_that_is_cut_off_is_missed_from_the_cut_on() {
    for seed in 1..=6 {
        for cut in ["@5s partition S1 | S2 S3 C1", "@5s cut S2->S1;@5s cut S3->S1"] {
            let scenario = like("kafka", &format!("seed {seed};{cut};@15s end"));
            let trouble = &diagnosed(&scenario).0.troubles[0];
            assert!(
                trouble.first.0 == 5_000_000 && trouble.total.0 > 1_500_000,
                "{}",
                told(&scenario)
            );
        }
    }
}

#[test]
fn a_follower_that_was_removed_and_returns_is_called_removed() {
    let away = "@5s partition S3 | S1 S2 C1;@10s remove S3;@10100ms heal;@20s end";
    for system in ["etcd", "raft-rs", "openraft"] {
        let scenario = like(system, away);
        let frame = DiagnosisFrame::of(&scenario, scenario.ends_at()).expect("a diagnosis");
        let mut sentences = frame
            .troubles
            .iter()
            .filter_map(|one| one.mechanism.as_ref())
            .chain(&frame.remarks);
        assert!(
            sentences
                .next()
                .is_some_and(|text| text.starts_with("S3") && text.contains("was removed")),
            "{frame:?}"
        );
    }
}

#[test]
fn a_write_that_an_emptied_disk_lost_gets_advice() {
    let wiped = "servers 3;@0s timeout S1;@500ms crash S3;@1s C1 put x=1;@2s wipe S2;@2s crash S1;@2s restart S3;@4s C1 get x;@6s end";
    let (_, remedies) = examine(&parse(&format!("{wiped};@3s restart S1")));
    assert_eq!(advice(&remedies)[0], "crash S2 instead of `@2000ms wipe S2`");
    // While S1 stays down, the same advice would leave the cluster without a majority.
    assert_eq!(
        advice(&examine(&parse(wiped)).1),
        ["set client-retry 100ms from the start"]
    );
    let unsynced = like("nats", "@5s power-off S1 S2 S3;@6s power-on S1 S2 S3;@20s end");
    assert_eq!(
        advice(&examine(&unsynced).1)[0],
        "set sync-every 0ms from the start"
    );
}

#[test]
fn only_the_lines_that_matter_are_blamed() {
    for (system, script, lines) in [
        // A rolling restart hurts only at the leader,
        (
            "etcd",
            "@5s crash S2;@8s restart S2;@10s crash S3;@13s restart S3;@15s crash S1;@18s restart S1;@25s end",
            &["@15000ms crash S1"][..],
        ),
        // unless it is too fast.
        (
            "consul",
            "@10s crash S2;@15s crash S3;@40s restart S2 S3;@60s end",
            &["@10000ms crash S2 + @15000ms crash S3"],
        ),
        // A slow disk shows only when the majority needs it.
        (
            "etcd",
            "@3s set fsync S3 800ms;@10s crash S2;@20s end",
            &["@3000ms set fsync S3 800ms + @10000ms crash S2"],
        ),
        // The leader hands over to a server that is down.
        (
            "etcd",
            "@4s crash S3;@5s transfer S1->S3;@12s end",
            &["@4000ms crash S3 + @5000ms transfer S1->S3"],
        ),
        // A fault that has ended is not blamed for a later trouble.
        (
            "kafka",
            "@5s set latency 150ms;@15s set latency 10ms..15ms;@20s crash leader;@30s end",
            &["@5000ms set latency 150ms", "@20000ms crash leader"],
        ),
        // Each flap of a link is a trouble of its own.
        (
            "nats",
            "set repair conflict-hint;@10s partition S3 | S1 S2;@25s heal;@35s partition S3 | S1 S2;@50s heal;@65s end",
            &["@10000ms partition S3 | S1 S2", "@35000ms partition S3 | S1 S2"],
        ),
        // The cuts of one moment go together.
        (
            "etcd",
            "@5s cut S1->S2;@5s cut S2->S1;@5s cut S1->S3;@5s cut S3->S1;@10s end",
            &["@5000ms cut S1->S2 + @5000ms cut S2->S1 + @5000ms cut S1->S3 + @5000ms cut S3->S1"],
        ),
        // Either of two faults is enough.
        (
            "etcd",
            "@5s crash S1;@5s partition S1 | S2 S3;@10s end",
            &["@5000ms crash S1 | @5000ms partition S1 | S2 S3"],
        ),
        // Harmless lines shift the random elections under lost messages, but do not cause them.
        (
            "paper",
            "@2s set loss 25%;@3s snapshot S2;@6s set duplicate 5%;@12s end",
            &["@2000ms set loss 25%"],
        ),
        // A follower behind a thin link never catches up.
        (
            "hashicorp-raft",
            "@5s set bandwidth S1->S3 100B/s;@20s end",
            &["@5000ms set bandwidth S1->S3 100B/s"],
        ),
        // A single slow disk in the header is a fault too.
        ("etcd", "set fsync S1 300ms;@10s end", &["set fsync S1 300ms"]),
        // Nobody notices these.
        (
            "etcd",
            "@3s crash S3;@5s restart S3;@6s transfer S1->S2;@8s clock-jump S3 -1s;@12s end",
            &[],
        ),
    ] {
        assert_eq!(blamed(&like(system, script)), lines, "{script}");
    }
}

#[test]
fn without_a_fault_a_setting_or_a_load_is_blamed() {
    let of = |text: &str| {
        blamed(&parse(&format!(
            "servers 3;set pre-vote on;set max-entries 10;{text};@8s end"
        )))
    };
    assert_eq!(of("set latency 2ms;set fsync 400ms"), ["set fsync 400ms"]);
    assert_eq!(
        of("set election-timeout 200ms;set latency 10ms;set fsync 1ms;set write 0ms"),
        ["set election-timeout 200ms"]
    );
    assert_eq!(
        of(
            "set apply 20ms;set client-window 100;@0s timeout S1;@500ms load C1 put every 100ms;@1s load C1 put every 5ms"
        ),
        ["set apply 20ms + @1000ms load C1 put every 5ms"]
    );
}

#[test]
fn a_range_of_times_is_named_with_the_time_of_this_run() {
    let scenario = like(
        "etcd",
        "@3s..4s crash S3;@3s..6s crash leader;@8s restart S3;@15s end",
    );
    let trouble = &diagnosed(&scenario).0.troubles[0];
    assert!(
        trouble.cause.lines().any(|line| line.at == Some(trouble.first)),
        "{}",
        told(&scenario)
    );
    assert_eq!(
        diagnosed(&without(&scenario, trouble.cause.lines())).0.troubles,
        []
    );
}

#[test]
fn a_run_that_is_too_long_for_trials_says_so() {
    let scenario = parse(
        "servers 9;set heartbeat 2ms;@0s timeout S1;@1s load C1 put every 1s;@70s crash S1 S2 S3 S4 S5;@71s end",
    );
    let (diagnosis, run) = diagnosed(&scenario);
    assert_eq!(diagnosis.troubles[0].cause, Cause::Untried);
    assert_eq!(diagnosis.troubles[0].mechanism.name(), "no-majority");
    let remedies = remedies(&scenario, &run, &diagnosis);
    assert_eq!(
        diagnosis.remarks(&remedies),
        [
            "Not judged, because the trial runs need more than the limit of 1,500,000 events: whether clients got fewer answers than in a healthy run.",
            "Not judged, because the trial runs need more than the limit of 1,500,000 events: the cause of problem 1.",
            "Not judged, because the trial runs need more than the limit of 1,500,000 events: possible remedies for problem 1.",
        ]
    );
}

#[test]
fn a_cause_that_was_not_fully_checked_is_marked() {
    let open = |text: &str| -> Vec<OpenQuestion> {
        let (diagnosis, _) = diagnosed(&parse(text));
        assert!(!diagnosis.troubles[0].cause.sets().is_empty(), "{text}");
        diagnosis
            .not_judged
            .iter()
            .map(|NotJudged { what, .. }| *what)
            .collect()
    };
    let crash = "servers 9;set heartbeat 2ms;@0s timeout S1;@500ms snapshot S2;@1s crash S1";
    assert_eq!(open(&format!("{crash};@2s end")), []);
    assert_eq!(
        open(&format!("{crash};@75s end")),
        [OpenQuestion::OtherSeeds, OpenQuestion::BlamedLines]
    );
}

#[test]
fn timeouts_on_disks_that_are_slow_from_the_start_are_reported() {
    let disks = "set fsync 4ms..30ms sometimes 300ms..1100ms 45%";
    let scenario = parse(&format!(
        "servers 3;set election-timeout 1000ms..1900ms;set heartbeat 100ms;set inflight 100;set pre-vote on;set check-quorum on;set stickiness on;set storage blocking;{disks};@1s load C1 put every 500ms;@120s end"
    ));
    assert_eq!(blamed(&scenario), [disks]);
    assert!(told(&scenario).contains(" disk"), "{}", told(&scenario));
}

#[test]
fn two_periods_with_few_answers_are_reported_as_two() {
    let scenario = parse(
        "servers 3;clients 2;set election-timeout 10s..19s;set heartbeat 2s;set inflight 100;set pre-vote on;set reads read-index;set apply 20ms;@0s timeout S1;@1s load C1 put every 25ms;@1s load C2 get every 100ms via S3;@10s partition S3 | S1 S2;@70s heal;@120s end",
    );
    let trouble = &diagnosed(&scenario).0.troubles[0];
    let starts: Vec<u64> = trouble
        .occurrences
        .iter()
        .map(|one| one.period.start.0 / 1_000_000)
        .collect();
    assert_eq!(starts, [10, 70]);
    assert!(
        trouble.effect_text().contains(" ms and from 70"),
        "{}",
        trouble.effect_text()
    );
}

/// How many operations the troubles report without a result.
fn failed_operations(troubles: &[Trouble]) -> u32 {
    troubles.iter().map(|trouble| trouble.operations).sum()
}

#[test]
fn failures_in_a_row_all_count_although_some_belong_to_another_trouble() {
    for faults in [
        "@5s stall S2 S3 30s",
        "@5s cut C1->S1;@12s pause S1;@14s resume S1;@35s heal",
        "@5s pause S1;@5s cut C1->S1;@8s resume S1;@35s heal",
    ] {
        let scenario = parse(&format!(
            "servers 3;set election-timeout 5s..10s;@0ms timeout S1;@1s load C1 put every 100ms;{faults};@50s end"
        ));
        assert_eq!(
            failed_operations(&diagnosed(&scenario).0.troubles),
            15,
            "{faults}"
        );
    }
}

#[test]
fn an_overload_is_blamed_on_the_load_and_the_cost_of_messages() {
    let scenario = parse(
        "servers 3;clients 5;set inflight 2;set check-quorum on;set message-cost 1ms;set client-window 100;@0s timeout S1;@1s load C1 C2 C3 C4 C5 put every 1ms queue 100;@4s end",
    );
    let troubles = diagnosed(&scenario).0.troubles;
    assert_eq!(failed_operations(&troubles), 372);
    for trouble in &troubles {
        let cause = trouble.cause.text();
        assert!(
            cause.contains("set message-cost 1ms") && cause.contains("load C5"),
            "{cause}"
        );
    }
}

#[test]
fn the_trouble_of_one_follower_is_not_blamed_on_the_line_about_another() {
    for script in [
        "voters 5;set snapshot-every 10;set restore 3s;@2s add S6;@3s add S7;@15s end",
        "@1s stall S6 60s;@1s stall S7 60s;@8s end",
        "@1s remove S6;@1100ms remove S7;@5s end",
    ] {
        let scenario = parse(&format!(
            "servers 7;{script};@0ms timeout S1;@0s load C1 put every 100ms"
        ));
        let troubles = diagnosed(&scenario).0.troubles;
        for (own, other) in [(NodeId(6), NodeId(7)), (NodeId(7), NodeId(6))] {
            let trouble = troubles
                .iter()
                .find(|one| one.mechanism.servers() == [own])
                .expect(script);
            let cause = trouble.cause.text();
            assert!(
                cause.contains(&own.to_string()) && !cause.contains(&other.to_string()),
                "{own}: {cause}"
            );
        }
    }
}

#[test]
fn each_of_two_outages_is_blamed_on_its_own_fault() {
    for fault in ["crash", "pause", "power-off"] {
        let scenario = parse(&format!(
            "set election-timeout 10s;@0ms timeout S1;@200ms {fault} S1;@300ms timeout S2;@600ms {fault} S2;@750ms timeout S3;@1s end"
        ));
        assert_eq!(
            blamed(&scenario),
            [format!("@600ms {fault} S2"), format!("@200ms {fault} S1")]
        );
    }
}

#[test]
fn a_line_that_would_have_caused_an_earlier_outage_is_no_cause_of_a_later_one() {
    let scenario = parse(
        "set election-timeout 10s;@0ms timeout S1;@200ms transfer S1->S2;@400ms crash S1;@900ms crash leader;@1200ms end",
    );
    assert_eq!(blamed(&scenario), ["@900ms crash leader"]);
}

#[test]
fn a_lost_majority_is_not_blamed_on_an_earlier_crash_of_the_leader() {
    let scenario = parse(
        "set election-timeout 10s;@0ms timeout S1;@200ms crash S1;@300ms timeout S2;@400ms restart S1;@600ms crash S3 S4 S5;@1s end",
    );
    assert_eq!(blamed(&scenario), ["@600ms crash S3 S4 S5", "@200ms crash S1"]);
}

#[test]
fn a_missing_no_op_explains_only_requests_that_reached_the_leader() {
    for (request, sentence) in [
        ("@200ms C1 put x=1 via S1", "had not reached S2"),
        ("@200ms C1 get x read-index via S1", "had not reached S2"),
        ("@400ms C1 get x read-index via S2", "no entry of its own term"),
        ("@400ms C1 get x read-index via S3", "no entry of its own term"),
    ] {
        let text = told(&parse(&format!(
            "servers 3;set no-op off;set client-retry never;@0ms timeout S1;@200ms crash S1;@250ms timeout S2;{request};@1200ms end"
        )));
        assert!(text.contains(sentence), "{request}: {text}");
    }
}

#[test]
fn with_a_majority_rule_off_nothing_is_said_about_who_can_lead_or_may_fail() {
    for (lines, rest) in [
        (
            "off commit-majority;@200ms crash S2 S3",
            "S2 and S3 are down, so there is no majority",
        ),
        ("@100ms off election-majority;@200ms crash S1", "S1 is down"),
    ] {
        let (diagnosis, _) = diagnosed(&parse(&format!("servers 3;{lines};@0ms timeout S1;@1s end")));
        assert_eq!(
            diagnosis.quorum.text(),
            format!("3 voters, 2 needed for a majority; {rest}")
        );
    }
}

/// The causes that the diagnosis of a text with steps gives.
fn causes_of_steps(steps: &str) -> Vec<String> {
    let mut scenario = parse(&format!("servers 3;{steps}"));
    raft_lab::resolve_steps(&mut scenario);
    let frame = DiagnosisFrame::of(&scenario, scenario.ends_at()).expect("a short run");
    assert_eq!(frame.remarks, [""; 0], "{steps}");
    frame.troubles.into_iter().map(|trouble| trouble.cause).collect()
}

#[test]
fn of_a_text_with_steps_only_those_steps_are_blamed() {
    for (steps, causes) in [
        (
            "set check-quorum on;set stickiness on;leader S1;timeout S2;isolate S1;wait 600ms",
            &["The cause is `isolate S1`."][..],
        ),
        (
            "leader S1;put x=1;snapshot S1;isolate leader;wait 2s",
            &["The cause is `isolate leader`."],
        ),
        ("leader S1;crash S2 S3;wait 2s", &["The cause is `crash S2 S3`."]),
        ("leader S1;put x=1 to nobody;elect S2 by S3;wait 1s", &[]),
        ("set election-timeout 20ms;leader S1;wait 2s", &[""]),
    ] {
        let mut found = causes_of_steps(steps);
        found.dedup();
        assert_eq!(found, causes, "{steps}");
    }
}

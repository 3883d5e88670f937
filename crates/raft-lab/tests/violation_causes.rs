//! Which lines the diagnosis blames for a violation.

use crate::built_in;
use crate::diagnosis::{diagnosed, parse};
use raft_lab::Run;
use raft_lab::diagnosis::DiagnosisFrame;
use raft_scenario::Scenario;
use raft_session::resolve_steps;
use raft_trace::Protocol;

const LEASES: &str = "servers A B C; set reads lease; set stickiness on; set election-timeout 2s..4s";

/// S1 leads, and only S2 renews its lease. After the `fault` at 1 s, a write goes to S2 at this time, and then a read to S1.
fn lease_run(header: &str, fault: &str, write_ms: u64) -> String {
    let read_ms = write_ms + 200;
    format!(
        "{LEASES}; {header}; @0ms timeout A; @0ms cut A<->C; @300ms put x=1; @1s isolate A; {fault}; @{write_ms}ms put x=2 via B; @{read_ms}ms get x via A"
    )
}

fn causes(scenario: &Scenario) -> Vec<String> {
    let (diagnosis, run) = diagnosed(scenario);
    assert!(!run.violations().is_empty(), "{scenario}");
    let causes = diagnosis.violation_causes.iter();
    causes
        .map(|cause| format!("{}: {}", cause.property, cause.lines.join(" + ")))
        .collect()
}

fn causes_in(text: &str) -> Vec<String> {
    let mut scenario = parse(text);
    resolve_steps(&mut scenario);
    causes(&scenario)
}

fn is_violated(text: &str) -> bool {
    let scenario = parse(text);
    let mut run = Run::new(&scenario);
    run.until(scenario.ends_at());
    !run.violations().is_empty()
}

#[test]
fn a_timeout_that_ends_a_promise_early_is_named() {
    let scenario = parse(&lease_run("", "@1s timeout B", 1300));
    let frame = DiagnosisFrame::of(&scenario, scenario.ends_at()).expect("a diagnosis");
    assert_eq!(
        frame.remarks,
        [
            "ReadFreshness is violated because of `@1000ms timeout S2`. A lease relies on S2's promise to help elect no other leader for the shortest election timeout. Its timer fired 1989 ms before that promise ended."
        ]
    );
}

#[test]
fn each_broken_assumption_of_a_lease_is_named() {
    for (header, fault, write_ms, wanted) in [
        (
            "",
            "@1s clock-jump A -10s; @3100ms timeout B",
            3400,
            "@1000ms clock-jump S1 -10000ms",
        ),
        ("", "@1s clock-jump B +5s", 1300, "@1000ms clock-jump S2 +5000ms"),
        (
            "",
            "@1s freeze A; @3100ms timeout B; @3500ms resume A",
            3400,
            "@1000ms freeze S1",
        ),
        (
            "set drift A -50%",
            "@3100ms timeout B",
            3400,
            "set drift S1 -500000ppm",
        ),
        (
            "set election-timeout B 200ms..210ms",
            "",
            1500,
            "set election-timeout S2 200ms..210ms",
        ),
        (
            "set election-timeout A 20s..21s",
            "@3100ms timeout B",
            3400,
            "set election-timeout S1 20000ms..21000ms",
        ),
    ] {
        assert_eq!(
            causes_in(&lease_run(header, fault, write_ms)),
            [format!("ReadFreshness: {wanted}")]
        );
    }
}

#[test]
fn a_broken_assumption_that_does_no_harm_is_not_named() {
    let text = lease_run(
        "set drift C 1%",
        "@1s timeout B; @1400ms clock-jump C +1ms; @1450ms timeout C",
        1300,
    );
    assert_eq!(causes_in(&text), ["ReadFreshness: @1000ms timeout S2"]);
}

/// Without these lines, S3 would win with some seeds. S2 would then refuse the write, and no read would be stale.
#[test]
fn a_line_that_only_decides_who_wins_is_not_named() {
    let mut named = Vec::new();
    for line in [
        "set election-timeout S3 150ms..5s",
        "set election-timeout S2 150ms..151ms",
        "set drift S3 -50%",
        "@700ms clock-jump S3 -60ms",
        "@610ms freeze S3; @700ms resume S3",
    ] {
        let mut needed = 0;
        for seed in 1..=8 {
            let text = |line| {
                format!(
                    "servers 3; clients 2; seed {seed}; set stickiness on; set reads lease; set client-retry never; {line}; @0ms timeout S1; \
                     @300ms put x=1 via S1; @600ms isolate S1; @600ms freeze S1; @1200ms C2 put x=2 via S2; @2s resume S1; @2s C1 get x via S1; @3s end"
                )
            };
            if is_violated(&text(line)) && !is_violated(&text("")) {
                needed += 1;
                named.extend(causes_in(&text(line)));
            }
        }
        assert!(needed > 0, "{line}");
    }
    named.dedup();
    assert_eq!(named, ["ReadFreshness: @600ms freeze S1"]);
}

#[test]
fn a_stale_read_can_have_another_cause_than_an_earlier_violation() {
    let text = lease_run("", "@1s timeout B; @1450ms wipe C", 1300);
    assert_eq!(
        causes_in(&text),
        ["Durability: @1450ms wipe S3", "ReadFreshness: @1000ms timeout S2"]
    );
}

#[test]
fn each_way_to_lose_synced_data_is_named() {
    for (script, wanted) in [
        ("@2s wipe S2; @3s wipe S3", "@2000ms wipe S2"),
        (
            "@500ms backup S2; @2s restore-backup S2",
            "@2000ms restore-backup S2",
        ),
        (
            "@500ms set disk S2 lies; @2s power-off S2",
            "@500ms set disk S2 lies",
        ),
        (
            "set sync-every 10000ms; @2s power-off S2",
            "set sync-every 10000ms",
        ),
    ] {
        let text = format!("servers 3; {script}; @0s timeout S1; @1s put x=1; @4s end");
        assert_eq!(causes_in(&text), [format!("Durability: {wanted}")]);
    }
}

/// S2 needs the vote of S3, which only the wipe starts again.
#[test]
fn the_wipe_of_an_empty_disk_is_not_named() {
    let text = format!(
        "{LEASES}; @0ms crash C; @0ms timeout A; @300ms put x=1; @1s isolate A; @1s freeze A; @1s wipe C; @3100ms timeout B; \
         @3400ms put x=2 via B; @3500ms resume A; @3600ms get x via A"
    );
    assert_eq!(causes_in(&text), ["ReadFreshness: @1000ms freeze S1"]);
}

#[test]
fn steps_are_named_as_written() {
    let before = format!("{LEASES}; leader A; cut A<->C; put x=1; isolate A");
    let after = "timeout B; put x=2 via B; get x via A";
    assert_eq!(
        causes_in(&format!("{before}; clock-jump A -10s; {after}")),
        ["ReadFreshness: clock-jump S1 -10000ms"]
    );
    // The step `timeout` waits until the promise has ended.
    let mut scenario = parse(&format!("{before}; {after}"));
    resolve_steps(&mut scenario);
    let (diagnosis, run) = diagnosed(&scenario);
    assert!(run.violations().is_empty() && diagnosis.violation_causes.is_empty());
}

#[test]
fn nothing_is_blamed_for_what_a_rule_would_prevent() {
    // With the rule, the lease is short enough for this jump too.
    let header = "off lease-drift; set drift-bound 40%; set drift A -40%";
    let text = lease_run(header, "@1s clock-jump A -300ms; @3100ms timeout B", 4400);
    assert_eq!(causes_in(&text), [""; 0]);
}

#[test]
fn built_in_scenarios_blame_only_the_faults_that_they_are_about() {
    let mut found = Vec::new();
    for (name, text) in built_in::files() {
        let mut scenario = Scenario::parse(&text).expect("a scenario");
        resolve_steps(&mut scenario);
        let mut run = Run::new(&scenario);
        run.until(scenario.ends_at());
        if scenario.protocol == Protocol::Raft && !run.violations().is_empty() {
            found.extend(causes(&scenario).iter().map(|cause| format!("{name} {cause}")));
        }
    }
    assert_eq!(
        found,
        [
            "clock-jump-lease.raft ReadFreshness: @1450ms clock-jump S1 -1000ms",
            "frozen-leader.raft ReadFreshness: @800ms freeze S1",
            "late-sync.raft Durability: set sync-every 120000ms",
            "lease-beyond-drift.raft ReadFreshness: set drift S1 -100000ppm + set drift S2 100000ppm + set drift S3 100000ppm",
            "lost-majority.raft LeaderCompleteness: @2000ms recover S1 S2",
            "lying-disk.raft QuorumDurability: set disk S2 lies",
            "restored-backup.raft Durability: @1000ms restore-backup S3"
        ]
    );
}

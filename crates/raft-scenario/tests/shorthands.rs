//! What operators type first: lines below a preset, larger units, and several targets in one line.

use raft_scenario::{Scenario, Settings, limits};

const PRESET: &str = include_str!("../../../scenarios/systems/etcd.raft");

fn parse(text: &str) -> Scenario {
    Scenario::parse(text).unwrap_or_else(|error| panic!("{text}: {error}"))
}

/// The rows of a table, each split at ` ==> `.
fn rows(table: &str) -> impl Iterator<Item = (&str, &str)> {
    table.lines().map(|row| row.split_once(" ==> ").unwrap())
}

const SAME: &str = "\
set pre-vote on; set loss 1%; set PreVote off ==> set loss 1%; set pre-vote off
set fsync 1s; set fsync S1 2s; set fsync 3s ==> set fsync S1 2s; set fsync 3s
set loss S1<->S2 1%; set loss S1->S2 2% ==> set loss S2->S1 1%; set loss S1->S2 2%
off one-vote; off log-check; on one-vote ==> off log-check; on one-vote
title A; seed 2; servers 3; @1s crash S7; title B; seed 3; servers 7 ==> title B; seed 3; servers 7; @1s crash S7
set loss 1%; raft 1; @1s crash S7; servers 7 ==> servers 7; set loss 1%; @1s crash S7
@3m heal; @1h heal; @1.5 hours end ==> @180s heal; @3600s heal; @5400s end
@1h2m3.5s heal; at 2 min: heal ==> @3723500ms heal; @120s heal
@1-2m heal; @0..1m30s heal ==> @60s..120s heal; @0s..90s heal
set restore 1h; @0 clock-jump S1 -5m; expect no-leader at 1m ==> set restore 3600s; @0 clock-jump S1 -300s; expect no-leader at 60s
set bandwidth 10 Mbit/s; @1s set bandwidth 1Gbps ==> set bandwidth 1250kB/s; @1s set bandwidth 125MB/s
set fsync S1 S2 5s ==> set fsync S1 5s; set fsync S2 5s
set drift S1..S2 and S4 -1% ==> set drift S1 -1%; set drift S2 -1%; set drift S4 -1%
@1s set disk leader, S2 full ==> @1s set disk leader full; @1s set disk S2 full
@1s..2s cut S1<->S2 ==> @1s..2s cut S1->S2; @1s..2s cut S2->S1
@1s mend C1 <=> S2, S1->S3 ==> @1s mend C1->S2; @1s mend S2->C1; @1s mend S1->S3
@1s set latency leader <-> S2 1s ==> @1s set latency leader->S2 1s; @1s set latency S2->leader 1s
@1s drop message S1<->S2 ==> @1s drop message S1->S2; @1s drop message S2->S1
servers 2; set latency S1 50ms ==> servers 2; set latency S1<->S2 S1<->C1 50ms
servers 2; @1s set loss C1 30% ==> servers 2; @1s set loss C1<->S1 C1<->S2 30%
servers 3; clients 0; set loss S1..S2 1% ==> servers 3; clients 0; set loss S1<->S2 S1<->S3 S2<->S3 1%
servers 2; @1s set bandwidth leader unlimited ==> servers 2; @1s set bandwidth leader<->S1 leader<->S2 leader<->C1 unlimited
@1s cut S1<->S1..S3 ==> @1s cut S1<->S2 S1<->S3
region a S1 C1; region b S2; @1s cut a<->b; @2s mend b->a a->S3 ==> region a S1 C1; region b S2; @1s cut S1<->S2 C1<->S2; @2s mend S2->S1 S2->C1 S1->S3 C1->S3
region a S1; region us-1 S2; set latency a ↔ us-1 5ms; set latency us-1->a 1s; set loss a<->us-1 1% ==> region a S1; region us-1 S2; set latency a<->us-1 5ms; set latency S2->S1 1s; set loss S1<->S2 1%
region a S1 S2 C1; set fsync a 1s; @1s partition a | S3; @2s crash a ==> region a S1 S2 C1; set fsync S1 S2 1s; @1s partition S1 S2 C1 | S3; @2s crash S1 S2
clients 3; region a C1..C3; @1s load C1..C2 stop; @2s C2..C3 get x ==> clients 3; region a C1 C2 C3; @1s load C1 C2 stop; @2s C2 get x; @2s C3 get x
@1s stall S1 5m ==> @1s stall S1 300s
title 宕机；@0ms timeout S1；@1s crash S1 ==> title 宕机; @0ms timeout S1; @1s crash S1
title：宕机；恢复；servers 3；@1s say「好」 ==> title 宕机；恢复; servers 3; @1s say \"好\"
title A；off one-vote；title B； 1s crash S1 ==> title B; off one-vote; @1s crash S1
@1s stall S1 S2 1s ==> @1s stall S1 1s; @1s stall S2 1s
@1s clock-jump S1 S2 -1s ==> @1s clock-jump S1 -1s; @1s clock-jump S2 -1s
@1s timeout S1 S2; @2s snapshot S1..S2 ==> @1s timeout S1; @1s timeout S2; @2s snapshot S1; @2s snapshot S2
clients 2; @1s load C1 C2 put after 0 ==> clients 2; @1s load C1 put after 0; @1s load C2 put after 0
@1s add learner S4; @2s promote S4 via S1; @3s AddVoter S5 ==> @1s learner S4; @2s add S4 via S1; @3s add S5";

#[test]
fn a_shorthand_means_its_long_form_also_after_formatting() {
    for (typed, meant) in rows(SAME) {
        let meant = parse(&format!("raft 1; {meant}"));
        for separator in ["; ", "\n"] {
            let text = format!("raft 1; {typed}").replace("; ", separator);
            assert_eq!(parse(&text), meant, "{text}");
            let formatted = Scenario::format(&text).unwrap();
            assert_eq!(parse(&formatted), meant, "{formatted}");
            assert_eq!(Scenario::format(&formatted), Ok(formatted));
        }
    }
}

#[test]
fn formatting_expands_shorthands_and_keeps_overridden_lines() {
    let text =
        "raft 1\ntitle A\nset fsync S1 S2 1s\ntitle B\nset fsync S1 2s\n@1s cut S1<->S2 # why\n@1m end";
    let formatted = "raft 1\ntitle A\nset fsync S1 1000ms\nset fsync S2 1000ms\ntitle B\nset fsync S1 2000ms\n\
                     @1000ms  cut S1->S2\n@1000ms  cut S2->S1 # why\n@60000ms end\n";
    assert_eq!(Scenario::format(text).as_deref(), Ok(formatted));
}

#[test]
fn a_line_below_a_preset_wins_and_vary_wins_over_both() {
    assert!(Settings::of(&parse(PRESET)).pre_vote);
    let mut scenario = parse(&format!(
        "{PRESET}title Mine\nset pre-vote off\nvary pre-vote on, off\nmeasure elections"
    ));
    assert_eq!(scenario.title, "Mine");
    assert!(!Settings::of(&scenario).pre_vote);
    assert_eq!(parse(&scenario.to_string()), scenario);
    let on = scenario.experiment.as_ref().unwrap().vary[0][0];
    on.apply(&mut scenario);
    assert!(Settings::of(&scenario).pre_vote);
}

#[test]
fn a_region_can_be_named_leader() {
    let scenario = parse("raft 1; region leader S1; region us S2; @1s set latency leader<->us 1ms");
    assert_eq!(
        scenario.script[0].command.to_string(),
        "set latency leader<->us 1ms"
    );
}

const REFUSED: &str = r#"set apply S3 20ms ==> write "set apply 20ms". A single server can have its own election-timeout,
@1s set pre-vote S1 S2 off ==> write "set pre-vote off"
set reads C1 leader-local ==> write "set reads leader-local"
set apply 20ms on S3 ==> write "set apply 20ms"
vary apply S3 1ms, 2ms ==> write "vary apply 1ms"
set fsync 5ms S2 ==> the value last, as in "set fsync S1 5ms"
set latency S1-S3 200ms ==> name only that server
@1s say "A" about S1-S3 ==> a link
vary servers 3, 5; set loss S1 1% ==> the number of servers or clients varies
vary loss S1 1%, 2% ==> one direction, such as S1->S2
servers 1; clients 0; set loss S1 1% ==> at least one link
servers 101; @1s cut S1..S50<->S51..S101 ==> at most 1500
region a S1; @1s cut a<->b ==> or a region
clients 3; @1s load C3..C1 stop ==> C3 or a later client
title 宕机；@1s crahs S1 ==> did you mean "crash"?
@1s C1 put x=Zürich ==> ASCII letters
region Zürich S1 ==> ASCII letters
@1s say 宕机、恢复 ==> expected quotes around the text, as in say "宕机、恢复"
@1s demote S1 ==> did you mean "learner"?
@1s delete S1 ==> did you mean "remove"?
@1s leader S1 ==> did you mean "timeout"?
set latency 50ms S1 ==> as in "set latency S1 50ms"
set latency 10毫秒 ==> a unit: 10ms or 10s
@1s revive S1 ==> did you mean "restart"?
@1s unfreeze S1 ==> did you mean "resume"?
@1s unstall S1 ==> or a command: for example
set latency S3 S4 200ms ==> S1->S2 for one direction, or S1<->S2 for both
heartbeat 100ms ==> did you mean "set heartbeat"?
@1s fsync S1 1s ==> did you mean "set fsync"?
@0 load C1 get read-index every 100ms ==> write "set reads read-index"
@0 load C1 mixed 50% every 100ms stale ==> write "set reads stale"
@0 load C1 put x=1 every 1s ==> "put every 100ms on x"
@1s pause S1 for 5s ==> end it with a later command
@1s partition S1 | S2 until 5s ==> end it with a later command
@1s restart all ==> did you mean "S1..S5"?
@1s add S4 S5 ==> one server at a time
@1s heal S1<->S2 ==> write "mend S1<->S2"
@1s transfer S1<->S2 ==> the leader and its successor
@1s heal; promote S4 ==> a time before a command
vary loss S1<->S2 1%, 2% ==> one vary line for S1->S2 and another for S2->S1
set fsync S1 S1 1s ==> each name only once
measure elections; measure throughput ==> measure only once
@1s heal; raft 1 ==> found "raft"
@30s1m heal ==> a time from
@1m30 heal ==> a time from
@1..1m30s heal ==> a unit
@99999999999h heal ==> a time from"#;

#[test]
fn an_error_says_what_to_write_instead() {
    for (typed, advice) in rows(REFUSED) {
        let error = Scenario::parse(&format!("raft 1; {typed}")).expect_err(typed);
        assert!(error.to_string().contains(advice), "{typed}: {error}");
    }
}

#[test]
fn each_command_of_a_shorthand_counts() {
    let text = format!(
        "raft 1; @0 heal{}",
        "; @0 cut S1<->S2".repeat(limits::COMMANDS / 2)
    );
    assert_eq!(
        Scenario::parse(&text).unwrap_err().expected,
        "at most 2000 commands"
    );
    let scenario = Scenario::default();
    assert_eq!(scenario.parse_commands("cut S1<->S2").unwrap().len(), 2);
    assert!(scenario.parse_command("cut S1<->S2").is_err());
}

//! Follows the printed advice as a reader would, by editing the text of the scenario, and checks what it promises.

use crate::diagnosis::{examine, parse};
use crate::planted::planted_scenario;
use raft_core::{Duration, NodeId};
use raft_lab::Run;
use raft_lab::diagnosis::{Remedy, When};
use raft_scenario::{Command, Scenario, Setting, Settings};
use raft_trace::{Event, Outcome, Property, Violation, WorldTime};

const MAJORITY_WIPED: &str = "servers 3;set election-timeout 4s..9s;set heartbeat 1s;set inflight 100;set check-quorum on;set reads leader-local;set sync-every 120s;@0s timeout S1;@1s C1 put x=1;@5s crash S1 S2 S3;@10s wipe S2 S3;@30s restart S1;@40s C1 get x;@60s end";

/// The lines of the scenario without its end, after following this advice.
pub(crate) fn edited(scenario: &Scenario, remedy: Option<&Remedy>) -> String {
    let mut lines: Vec<String> = scenario
        .to_string()
        .lines()
        .skip(1)
        .map(|line| line.split_whitespace().collect::<Vec<_>>().join(" "))
        .collect();
    lines.retain(|line| !line.ends_with(" end") && !line.starts_with("expect"));
    let Some(remedy) = remedy else {
        return lines.join("\n");
    };
    let commands = remedy.commands_text();
    let at = |us: u64| format!("@{us}us {}", commands.replace("; ", &format!(";@{us}us ")));
    match &remedy.when {
        When::Start => {
            for command in commands.split("; ") {
                let name = command.split(' ').nth(1);
                lines.retain(|line| line.starts_with('@') || line.split(' ').nth(1) != name);
                lines.retain(|line| name.is_none_or(|rule| !line.ends_with(&format!(" off {rule}"))));
                if command.starts_with("set") {
                    let header = lines.iter().take_while(|line| !line.starts_with('@')).count();
                    lines.insert(header, command.into());
                }
            }
        }
        When::End => lines.push(at(scenario.ends_at().0 + 1)),
        When::Before(lead, line) => lines.push(at(line.at.expect("a timed line").0 - lead.0)),
        When::Instead(line) => {
            let old = lines.iter_mut().find(|old| **old == line.to_string());
            *old.expect("the scenario has the line") = at(line.at.expect("a timed line").0);
        }
    }
    lines.join("\n")
}

/// When clients got answers, and the violated properties.
fn play(text: &str, until: WorldTime) -> (Vec<WorldTime>, Vec<Property>) {
    let (mut run, mut answers) = (Run::new(&parse(text)), Vec::new());
    run.observe_until(until, |event| {
        if matches!(
            event.event,
            Event::Returned {
                outcome: Outcome::Ok { .. },
                ..
            }
        ) {
            answers.push(event.at);
        }
    });
    (
        answers,
        run.violations().iter().map(Violation::property).collect(),
    )
}

/// Replays each remedy of a scenario, and returns them in words.
fn replay(scenario: &Scenario) -> Vec<String> {
    let end = scenario.ends_at();
    let sequel = Duration::secs(5).max(Duration(10 * Settings::of(scenario).election_timeouts().max.0));
    let (unchanged, remedies) = (edited(scenario, None), examine(scenario).1);
    for remedy in &remedies {
        let changed = edited(scenario, Some(remedy));
        let context = format!("{}: {}\n{changed}", remedy.commands_text(), remedy.result);
        let until = if remedy.when == When::End {
            end + sequel
        } else {
            end
        };
        let (violated, old_violated) = (play(&changed, until).1, play(&unchanged, until).1);
        for property in &violated {
            let is_declared = remedy
                .risk
                .as_ref()
                .is_some_and(|risk| risk.contains(&property.to_string()));
            assert!(
                old_violated.contains(property) || is_declared,
                "{property}, {context}"
            );
            assert!(
                remedy.result != "no property is violated"
                    && !remedy.result.starts_with(&property.to_string()),
                "{context}"
            );
        }
        if !matches!(remedy.commands[0], Command::Set(Setting::Rule(..)))
            && !remedy.result.contains("stale read")
        {
            let load = format!("@{}us load C1 put every 100ms", (end + sequel).0);
            let (answers, _) = play(&format!("{changed}\n{load}"), end + sequel + sequel);
            assert!(
                answers.last() > Some(&(end + sequel)),
                "the cluster is down, {context}"
            );
        }
    }
    remedies
        .iter()
        .map(|one| format!("{} {}", one.commands_text(), one.when.text()))
        .collect()
}

#[test]
fn the_remedies_for_planted_faults_do_what_they_say() {
    let numbers = (1..700).step_by(if option_env!("SWEEP").is_some() { 3 } else { 59 });
    let replayed: usize = numbers
        .map(|number| replay(&planted_scenario(number)).len())
        .sum();
    assert!(replayed > 2, "{replayed}");
}

#[test]
fn the_remedies_for_violations_do_what_they_say() {
    let rest = "@0s timeout S1;@500ms C1 put x=1;@4s end";
    for (faults, advice) in [
        ("@1s wipe S2", "crash S2 instead of `@1000ms wipe S2`"),
        (
            "@1s wipe S2 S3",
            "crash S2 S3; recover S1 instead of `@1000ms wipe S2 S3`",
        ),
        (
            "@1s crash S1;@1s wipe S2;@1s wipe S3",
            "crash S2 S3; recover S1 now",
        ),
        (
            "@0s set sync-every 60s;@1s power-off S1 S2;@2s power-on S1 S2",
            "set sync-every 0ms instead of `@0ms set sync-every 60000ms`",
        ),
        (
            "off commit-majority;@400ms crash S2 S3",
            "on commit-majority from the start",
        ),
    ] {
        assert_eq!(
            replay(&parse(&format!("servers 3;{faults};{rest}")))
                .first()
                .map(String::as_str),
            Some(advice)
        );
    }
}

#[test]
fn a_wiped_majority_is_stopped_before_the_cluster_is_recovered() {
    let scenario = parse(MAJORITY_WIPED);
    assert_eq!(replay(&scenario), ["crash S2 S3; recover S1 now"]);
    let (diagnosis, remedies) = examine(&scenario);
    assert!(remedies[0].result.ends_with("the violations so far remain"));
    let mut run = Run::new(&parse(&edited(&scenario, remedies.first())));
    run.until(WorldTime(90_000_000));
    assert_eq!(run.state().servers[0].machine.iter().count(), 1, "x is back");
    assert_eq!(
        (diagnosis.leader, diagnosis.quorum.missing),
        (Some(NodeId(2)), Vec::new())
    );
    assert_eq!(
        diagnosis.longest_change.map(|time| time.0.div_ceil(1_000_000)),
        Some(11)
    );
}

#[test]
fn a_setting_replaces_the_timed_line_that_would_override_it() {
    for at in ["@0ms", "@500ms"] {
        let text = format!(
            "servers 3;set pre-vote on;{at} set pre-vote off;@0s timeout S1;@1s partition S3 | S1 S2;@3s heal;@5s end"
        );
        assert_eq!(
            replay(&parse(&text)),
            [format!("set pre-vote on instead of `{at} set pre-vote off`")]
        );
    }
}

#[test]
fn a_setting_is_not_advised_if_it_adds_a_violation_with_another_seed() {
    let text = |seed: u64, setting: &str| {
        format!("servers 3;seed {seed};off one-vote;{setting};@1s partition S3 | S1 S2;@3s heal;@5s end")
    };
    let violations = |setting| play(&text(35, setting), WorldTime(5_000_000)).1.len();
    assert!(violations("set pre-vote on") > violations(""));
    // Seed 35 is the third trial seed of 33, and the second of 34.
    for (seed, is_advised) in [(33, false), (34, false), (37, true)] {
        let advice = replay(&parse(&text(seed, "")));
        assert_eq!(
            advice.contains(&"set pre-vote on from the start".into()),
            is_advised,
            "{seed}"
        );
    }
}

#[test]
fn a_line_with_leader_gets_the_same_advice_as_one_that_names_the_server() {
    for fault in [
        "wipe leader",
        "wipe leader S2",
        "set fsync leader S2 2s",
        "set loss S2->leader S3->leader 100%",
    ] {
        let advice = |fault: &str| -> Vec<_> {
            let text = format!(
                "servers 3;set storage blocking;@0s timeout S1;@0s load C1 put every 100ms;@1s {fault};@4s end"
            );
            let remedies = examine(&parse(&text)).1.into_iter();
            remedies
                .map(|remedy| (remedy.commands_text(), remedy.risk))
                .collect()
        };
        let named = advice(&fault.replace("leader", "S1"));
        assert!(!named.is_empty(), "{fault}");
        assert_eq!(advice(fault), named, "{fault}");
    }
}

#[test]
fn a_longer_outage_is_no_remedy_although_it_is_ordinary_for_longer_timeouts() {
    let logs = "begin S1 log 1 2 4;begin S2 log 1 2 4;begin S3 log 1 2 4;begin S4 log 1;begin S5 log 1 3";
    let (diagnosis, remedies) = examine(&parse(&format!("{logs};@0ms crash S1;@0ms timeout S5")));
    assert_eq!(diagnosis.troubles[0].mechanism.name(), "split-votes");
    assert_eq!(remedies, []);
}

#[test]
fn rarer_snapshots_are_advised_only_if_the_follower_still_gets_one() {
    for (joins, is_advised) in [(2, false), (11, true)] {
        let text = format!(
            "servers 4;voters 3;set snapshot-every 10;set restore 2s;@0s timeout S1;@0s load C1 put every 100ms;@{joins}s add S4;@19s end"
        );
        let advice = replay(&parse(&text));
        assert_eq!(
            advice == ["set snapshot-every 100 from the start"],
            is_advised,
            "{advice:?}"
        );
    }
}

#[test]
fn stale_reads_get_a_remedy_wherever_their_mode_is_chosen() {
    let load = "@200ms load C1 get every 100ms on x";
    for (reads, advice) in [
        (
            format!("set reads leader-local;{load}"),
            &[
                "set reads read-index from the start",
                "set check-quorum on from the start",
            ][..],
        ),
        (
            format!("@0ms set reads stale;{load}"),
            &["set reads read-index instead of `@0ms set reads stale`"],
        ),
        (
            "@2s C1 get x stale via S1".into(),
            &["C1 get x read-index via S1 instead of `@2000ms C1 get x stale via S1`"],
        ),
    ] {
        let text = format!(
            "servers 3;clients 2;{reads};@0ms timeout S1;@200ms load C2 put every 100ms on x;@1s partition S1 C1 | S2 S3 C2;@5s end"
        );
        assert_eq!(replay(&parse(&text)), advice);
    }
}

#[test]
fn a_quorum_timeout_must_cover_a_round_trip() {
    for slow in ["set latency 280ms..300ms", "set latency 350ms"] {
        let text = format!(
            "servers 3;set election-timeout 1s..2s;set pre-vote on;set check-quorum on;set quorum-timeout 500ms;{slow};@30s end"
        );
        assert_eq!(
            replay(&parse(&text)),
            ["set quorum-timeout 1000ms from the start"]
        );
    }
}

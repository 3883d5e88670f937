//! The check of Progress is fair to whole clusters. With the settings of known systems, nothing is wrong while nothing
//! fails, however long their election timeouts are.

use raft_lab::Run;
use raft_scenario::{Scenario, Settings};
use std::fs;
use std::ops::Range;
use std::path::Path;

/// The settings of known systems, with the name of their files.
pub(crate) fn systems() -> Vec<(String, String)> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../scenarios/systems");
    let files = fs::read_dir(folder).expect("the folder of the systems is there");
    let mut all = Vec::new();
    for path in files.map(|file| file.expect("a file").path()) {
        if path.extension().is_some_and(|kind| kind == "raft") {
            let text = fs::read_to_string(&path).expect("the file is there");
            let settings = text.lines().filter(|line| line.starts_with("set "));
            all.push((
                path.display().to_string(),
                settings.map(|line| format!("{line}\n")).collect(),
            ));
        }
    }
    assert!(all.len() > 10, "{}", all.len());
    all
}

fn parse(text: &str) -> Scenario {
    Scenario::parse(text).unwrap_or_else(|error| panic!("{error}: {text}"))
}

/// The only violation in a run of three servers with a busy client.
fn violation(script: &str) -> Option<String> {
    let text = format!("raft 1\nservers 3\nclients 1\nseed 1\n{script}");
    let scenario = parse(&text);
    let mut run = Run::new(&scenario);
    run.until(scenario.ends_at());
    assert!(run.violations().len() < 2, "{:?}", run.violations());
    run.violations().first().map(ToString::to_string)
}

#[test]
fn a_leader_that_one_follower_cannot_hear_is_enough() {
    let script = "set pre-vote on\n@100ms timeout S3\n@1s load C1 put every 100ms\n@3s cut S1->S3\n@3s cut S3->S1\n@30s end\n";
    assert_eq!(violation(script), None);
}

#[test]
fn a_leader_whose_disk_hangs_is_not_the_fault_of_raft() {
    let script =
        "set client-timeout 5s\n@100ms timeout S1\n@1s load C1 put every 100ms\n@3s stall S1 60s\n@40s end\n";
    assert_eq!(violation(script), None);
}

#[test]
fn servers_that_are_all_down_need_no_leader() {
    let script = "@2s load C1 put every 100ms\n@3s partition S2 | S1\n@5s crash S1 S2 S3\n@30s end\n";
    assert_eq!(violation(script), None);
}

#[test]
fn slow_disks_and_links_are_not_the_fault_of_raft() {
    for slow in [
        "set fsync 200ms",
        "set fsync S2 500ms;set fsync S3 500ms;set check-quorum on",
        "set storage blocking;set fsync 400ms",
        "set write 400ms",
        "set latency 120ms",
        "set latency 10ms..400ms",
        "set bandwidth 1kB/s",
        "set loss 40%",
        "set message-cost 50ms",
        "set message-cost 100ms",
        "set apply 15s;set client-timeout 60s",
        "set election-timeout 10ms..20ms",
        "set loss C1->S1 100%;@100ms timeout S1",
        "set snapshot-every 10;set restore 20s;set client-timeout 50s;@100ms timeout S1;@5s crash S3;@10s restart S3;@10s crash S2",
    ] {
        let script = format!("{slow}\n@1s load C1 put every 100ms\n@60s end\n");
        assert_eq!(violation(&script), None, "{slow}");
    }
}

#[test]
fn leaders_that_never_last_are_reported() {
    let script = "@100ms timeout S1\n@2s partition S3 | S1 S2 C1\n@4s remove S3\n@6s heal\n@30s end\n";
    let found = violation(script).expect("S3 deposes every leader");
    assert!(found.contains("leaders were elected, and none lasted"), "{found}");
}

#[test]
fn servers_that_all_wait_equally_long_are_reported() {
    let found = violation("set election-timeout 200ms\n@1s load C1 put every 100ms\n@30s end\n");
    assert!(found.is_some_and(|found| found.contains("have had no leader")));
}

/// The violations of clusters without faults: three to five servers, and a client that writes. A run takes more than ten times the longest
/// election timeout, so the check of Progress has an opinion.
fn violations(seeds: Range<u32>) -> Vec<String> {
    let mut found = Vec::new();
    for (system, settings) in systems() {
        for seed in seeds.clone() {
            let start = format!(
                "raft 1\nservers {}\nclients 1\nseed {seed}\n{settings}",
                3 + seed % 3
            );
            let longest = Settings::of(&parse(&start)).election_timeouts().max;
            let end = (15 * longest.0).max(10_000_000);
            let scenario = parse(&format!("{start}@0ms load C1 put every 1s\n@{end}us end\n"));
            let mut run = Run::new(&scenario);
            run.until(scenario.ends_at());
            let broken = run.violations().iter();
            found.extend(broken.map(|violation| format!("{system}, seed {seed}: {violation}")));
        }
    }
    found
}

#[test]
fn no_quiet_cluster_is_broken() {
    assert_eq!(violations(0..12), [] as [String; 0]);
}

#[test]
#[ignore = "takes half a minute"]
fn no_quiet_cluster_is_broken_with_a_thousand_seeds() {
    assert_eq!(violations(0..1_000), [] as [String; 0]);
}

//! What a run says about its own troubles: why nobody led or nothing was committed, and what helps. Each scenario rebuilds what operators of
//! real clusters have seen.

use crate::progress::systems;
use raft_lab::Run;
use raft_lab::diagnosis::{Diagnosis, Effect, Observer, Remedy, remedies};
use raft_lab::experiments::RunFigures;
use raft_scenario::Scenario;
use raft_sim::random_scenario;

/// How many events may be simulated to find remedies.
const BUDGET: u64 = 1_000_000;

fn examine(scenario: &Scenario) -> (Diagnosis, Vec<Remedy>) {
    let (mut run, mut figures, mut observer) =
        (Run::new(scenario), RunFigures::default(), Observer::default());
    run.observe_until(scenario.ends_at(), |event| {
        figures.observe(event);
        observer.observe(event);
    });
    let now = run.now();
    let diagnosis = observer.until(now).expect("the servers run Raft");
    let remedies = remedies(scenario, now, &diagnosis, &figures.until(now), BUDGET);
    (diagnosis, remedies)
}

fn parse(text: &str) -> Scenario {
    Scenario::parse(&format!("raft 1\n{text}")).unwrap_or_else(|error| panic!("{error}: {text}"))
}

/// The main cause with its servers, and the commands that help: `removed-server S1: set pre-vote on, crash S1`.
fn answer(text: &str) -> String {
    let (diagnosis, remedies) = examine(&parse(text));
    let Some(finding) = diagnosis.findings.first() else {
        return "nothing".into();
    };
    let mut answer = finding.cause.name().to_owned();
    for server in finding.cause.servers() {
        answer.push_str(&format!(" {server}"));
    }
    let commands: Vec<&str> = remedies.iter().map(|remedy| &*remedy.commands).collect();
    match commands.is_empty() {
        true => answer,
        false => format!("{answer}: {}", commands.join(", ")),
    }
}

/// Three servers with the timeouts of etcd, and a client that writes all the time.
fn like_etcd(script: &str) -> String {
    answer(&format!(
        "servers 3\nseed 1\nset election-timeout 1000ms..1999ms\nset heartbeat 100ms\nset client-timeout 5s\n{script}"
    ))
}

#[test]
fn a_removed_leader_that_asks_for_votes_is_named() {
    let text = "servers 5\n@100ms timeout S1\n@1s transfer S1->S2\n@2s remove S1\n@12s end";
    assert_eq!(answer(text), "removed-server S1: set pre-vote on, crash S1");
}

#[test]
fn a_server_that_was_removed_while_it_was_away_is_named() {
    let text = "servers 3\n@100ms timeout S1\n@1s load C1 put every 50ms\n@2s partition S3 | S1 S2 C1\n@4s remove S3\n@6s heal\n@20s end";
    assert_eq!(answer(text), "removed-server S3: set pre-vote on, crash S3");
}

#[test]
fn two_servers_that_do_not_hear_each_other_are_named() {
    let cut = "@100ms timeout S3\n@1s load C1 put every 100ms\n@3s cut S1->S3\n@3s cut S3->S1\n@30s end";
    assert_eq!(like_etcd(cut), "servers-apart S1 S3: set pre-vote on");
    assert_eq!(like_etcd(&format!("set pre-vote on\n{cut}")), "nothing");
}

#[test]
fn a_follower_that_hears_nobody_is_named() {
    let text = "set check-quorum on\nset loss S3->S1 50%\nset loss S3->S2 50%\n@100ms timeout S1\n@1s load C1 put every 100ms\n@3s cut S1->S3\n@3s cut S2->S3\n@30s end";
    assert_eq!(like_etcd(text), "deaf-server S3: set pre-vote on");
}

#[test]
fn a_server_that_comes_back_with_a_higher_term_is_named() {
    let text = "servers 3\nseed 2\n@100ms timeout S1\n@1s partition S3 | S1 S2\n@3s heal\n@5s end";
    assert_eq!(answer(text), "returned-server S3: set pre-vote on");
}

#[test]
fn a_leader_that_waits_for_its_disk_is_named() {
    let text = "set pre-vote on\nset check-quorum on\nset storage blocking\n@100ms timeout S1\n@4s load C1 put every 100ms\n@6s set fsync S1 2500ms\n@30s end";
    assert_eq!(like_etcd(text), "leader-waits-for-disk S1: set storage parallel");
}

#[test]
fn a_leader_whose_disk_hangs_is_named() {
    let text =
        "set storage write-first\n@100ms timeout S1\n@1s load C1 put every 100ms\n@3s stall S1 60s\n@20s end";
    assert_eq!(like_etcd(text), "leader-disk S1: set storage parallel, crash S1");
}

#[test]
fn a_leader_that_hears_nobody_is_named() {
    let text = "servers 3\n@100ms timeout S1\n@400ms cut S2->S1\n@400ms cut S3->S1\n@500ms load C1 put every 50ms\n@10s end";
    assert_eq!(answer(text), "deaf-leader S1: set check-quorum on, heal");
}

#[test]
fn two_voters_do_not_survive_a_failure() {
    let text = "servers 2\n@300ms load C1 put every 20ms\n@3s crash S2\n@8s end";
    assert_eq!(answer(text), "no-majority S2: restart S2");
    let (diagnosis, _) = examine(&parse(text));
    assert_eq!(
        diagnosis.quorum.text(),
        "2 voters, 2 needed; S2 is down, so nobody can lead"
    );
    let text = diagnosis.findings[0].cause_text();
    assert_eq!(
        text,
        "S2 is down, and both voters are needed. Three voters survive the failure of one."
    );
}

#[test]
fn a_leader_that_stands_still_is_named() {
    let text = "@100ms timeout S1\n@3s pause S1\n@3500ms resume S1\n@9s end";
    assert_eq!(like_etcd(text), "leader-paused S1");
}

#[test]
fn a_leader_that_crashes_is_named_with_the_length_of_the_change() {
    let text = "servers 3\nseed 5\n@100ms timeout S1\n@300ms load C1 put every 20ms\n@1s crash S1\n@3s end";
    assert_eq!(answer(text), "leader-stopped S1");
    let (diagnosis, _) = examine(&parse(text));
    let change = diagnosis.longest_change.expect("the leader changed").0;
    assert!((150_000..500_000).contains(&change), "{change}");
}

#[test]
fn disks_and_links_that_are_too_slow_for_the_timeouts_are_named() {
    let slow = |setting| answer(&format!("servers 3\n{setting}\n@20s end"));
    assert_eq!(
        slow("set fsync 400ms"),
        "slow-disks: set election-timeout 2000ms..4000ms"
    );
    assert_eq!(
        slow("set latency 150ms"),
        "slow-links: set election-timeout 1000ms..2000ms"
    );
}

#[test]
fn servers_that_time_out_together_are_named() {
    let text = "servers 3\nset election-timeout 200ms\n@10s end";
    assert_eq!(answer(text), "split-votes: set election-timeout 500ms..1000ms");
}

#[test]
fn a_follower_that_gets_one_snapshot_after_the_other_is_named() {
    let text = "servers 3\nclients 3\nset election-timeout 1s..2s\nset inflight 2\nset snapshot-every 50\nset bandwidth S1->S3 10kB/s\n@100ms timeout S1\n@500ms load C1 put after 0ms of 1000 keys\n@500ms load C2 put after 0ms of 1000 keys\n@500ms load C3 put after 0ms of 1000 keys\n@5s crash S3\n@15s restart S3\n@30s end";
    assert_eq!(answer(text), "never-catches-up S3: set snapshot-every 500");
}

#[test]
fn a_leader_that_handles_messages_too_slowly_is_named() {
    let text = "servers 3\nclients 2\nset election-timeout 2s..4s\nset message-cost 30ms\n@100ms timeout S1\n@1s load C1 put every 20ms\n@1s load C2 put every 20ms\n@40s end";
    assert!(
        answer(text).starts_with("leader-overloaded S1"),
        "{}",
        answer(text)
    );
}

#[test]
fn a_majority_that_needs_a_snapshot_first_is_named() {
    let text = "servers 3\nclients 2\nset snapshot-every 50\nset restore 2s\n@300ms timeout S1\n@500ms crash S3\n@600ms load C1 put after 0ms of 100 keys\n@5s load C1 stop\n@6s restart S3\n@6s crash S2\n@6100ms C2 put y=1 within 30s\n@12s end";
    assert_eq!(answer(text), "snapshot S3");
}

#[test]
fn the_voters_that_count_are_named() {
    let voters = |text: &str| examine(&parse(text)).0.quorum.text();
    assert_eq!(voters("@1s end"), "5 voters, 3 needed; 2 may fail");
    assert_eq!(
        voters("servers 3\n@1s crash S2\n@2s end"),
        "3 voters, 2 needed; S2 is down, so no other may fail"
    );
    assert_eq!(
        voters("@1s crash S2\n@2s end"),
        "5 voters, 3 needed; S2 is down, and 1 more may fail"
    );
    assert_eq!(
        voters("servers 4\n@1s partition S1 S2 | S3 S4\n@2s pause S1\n@2500ms end"),
        "4 voters, 3 needed; S1 is paused, and S2 is cut off, so nobody can lead"
    );
    assert_eq!(voters("servers 1\n@1s end"), "1 voter, 1 needed; none may fail");
}

/// Nothing alarming is said of a cluster without faults, whatever the system is like.
#[test]
fn a_quiet_cluster_has_nothing_to_explain() {
    for (name, settings) in systems() {
        let (diagnosis, remedies) = examine(&parse(&format!(
            "{settings}@1s load C1 put every 100ms\n@60s end"
        )));
        assert_eq!(diagnosis.findings, [], "{name}");
        assert_eq!(remedies, []);
    }
}

/// The times without a leader that are explained are part of all times without a leader.
#[test]
fn no_time_is_explained_twice() {
    for seed in 0..30 {
        let scenario = random_scenario(seed);
        let (diagnosis, _) = examine(&scenario);
        let no_leader = diagnosis
            .findings
            .iter()
            .filter(|finding| finding.effect == Effect::NoLeader);
        let total: u64 = no_leader.map(|finding| finding.total.0).sum();
        assert!(total <= scenario.ends_at().0, "seed {seed}");
        for finding in &diagnosis.findings {
            assert!(finding.cause_text().ends_with('.'), "{}", finding.cause_text());
        }
    }
}

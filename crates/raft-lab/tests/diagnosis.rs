//! What a run says about its own troubles: why nobody led or nothing was committed, and what helps. Each scenario rebuilds what operators of
//! real clusters have seen.

use crate::progress::systems;
use raft_lab::Run;
use raft_lab::diagnosis::{Diagnosis, Effect, Observer, Remedy, diagnose, remedies};
use raft_scenario::Scenario;
use raft_sim::random_scenario;

pub(crate) fn diagnosed(scenario: &Scenario) -> (Diagnosis, Run) {
    let (mut run, mut observer) = (Run::new(scenario), Observer::default());
    run.observe_with_settings(scenario.ends_at(), |event, settings| {
        observer.observe(event, settings);
    });
    let diagnosis = diagnose(scenario, &run, &observer, run.now());
    (diagnosis.expect("the servers run Raft"), run)
}

pub(crate) fn examine(scenario: &Scenario) -> (Diagnosis, Vec<Remedy>) {
    let (diagnosis, run) = diagnosed(scenario);
    let remedies = remedies(scenario, &run, &diagnosis);
    (diagnosis, remedies.found)
}

pub(crate) fn parse(text: &str) -> Scenario {
    Scenario::parse(&format!("raft 1\n{text}")).unwrap_or_else(|error| panic!("{error}: {text}"))
}

/// The mechanism of the main trouble with its servers, and the commands that help: `removed-server S1: set pre-vote on, crash S1`.
fn answer(text: &str) -> String {
    let (diagnosis, remedies) = examine(&parse(text));
    let Some(trouble) = diagnosis.troubles.first() else {
        return "nothing".into();
    };
    let mut answer = trouble.mechanism.name().to_owned();
    for server in trouble.mechanism.servers() {
        answer.push_str(&format!(" {server}"));
    }
    let commands: Vec<String> = remedies.iter().map(Remedy::commands_text).collect();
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
    assert_eq!(like_etcd(text), "deaf-server S3: heal, set pre-vote on");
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
    assert_eq!(
        answer(text),
        "deaf-leader S1: heal, set check-quorum on; set pre-vote on, crash S1"
    );
}

#[test]
fn a_leader_that_hears_nobody_is_an_outage_without_a_client_too() {
    let (diagnosis, _) = diagnosed(&parse(
        "servers 3;@0ms timeout S1;@1s cut S2->S1;@1s cut S3->S1;@6s end",
    ));
    assert_eq!(
        diagnosis.troubles[0].effect_text(),
        "no working leader since 1000 ms"
    );
    assert_eq!(diagnosis.troubles[0].mechanism.name(), "deaf-leader");
}

#[test]
fn two_voters_do_not_survive_a_failure() {
    let text = "servers 2\n@300ms load C1 put every 20ms\n@3s crash S2\n@8s end";
    assert_eq!(answer(text), "no-majority S2: restart S2, recover S1");
    let (diagnosis, _) = diagnosed(&parse(text));
    assert_eq!(
        diagnosis.quorum.text(),
        "2 voters, 2 needed; S2 is down, so nobody can lead"
    );
    let text = diagnosis.troubles[0].mechanism_text().expect("a mechanism");
    assert_eq!(text, "S2 is down, and both voters are needed.");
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
    let (diagnosis, _) = diagnosed(&parse(text));
    let change = diagnosis.longest_change.expect("the leader changed").0;
    assert!((150_000..500_000).contains(&change), "{change}");
}

#[test]
fn a_change_of_leader_begins_with_the_partition_and_not_when_it_is_noticed() {
    let (diagnosis, _) = diagnosed(&parse(
        "servers 3;@0ms timeout S1;@1s partition S1 | S2 S3;@3s end",
    ));
    assert!(
        diagnosis.longest_change > Some(diagnosis.troubles[0].total),
        "{diagnosis:?}"
    );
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
    assert_eq!(
        answer(text),
        "never-catches-up S3: set bandwidth S1->S3 unlimited, transfer S1->S2, set snapshot-every 500"
    );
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
    let voters = |text: &str| diagnosed(&parse(text)).0.quorum.text();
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
        assert_eq!(diagnosis.troubles, [], "{name}");
        assert_eq!(remedies, []);
    }
}

/// The times without a leader that are explained are part of all times without a leader.
#[test]
fn no_time_is_explained_twice() {
    for seed in 0..if option_env!("SWEEP").is_some() { 30 } else { 3 } {
        let scenario = random_scenario(seed);
        let (diagnosis, _) = diagnosed(&scenario);
        let no_leader = diagnosis
            .troubles
            .iter()
            .filter(|trouble| trouble.effect == Effect::NoLeader);
        let total: u64 = no_leader.map(|trouble| trouble.total.0).sum();
        assert!(total <= scenario.ends_at().0, "seed {seed}");
        for trouble in &diagnosis.troubles {
            let told = trouble.mechanism_text().unwrap_or_else(|| trouble.cause.text());
            assert!(told.ends_with('.'), "{told}");
        }
    }
}

#[test]
fn a_leader_that_applies_more_slowly_than_clients_write_is_named() {
    let text =
        "servers 3;set apply 20ms;set client-window 100;@0ms timeout S1;@500ms load C1 put every 5ms;@8s end";
    assert_eq!(answer(text), "slow-apply S1");
}

#[test]
fn an_election_while_the_others_were_down_is_named() {
    let text = "set pre-vote on;@0ms crash S2 S3;@10ms timeout S1;@100ms restart S2 S3;@4s end";
    assert_eq!(like_etcd(text), "election-without-voters S2 S3");
    let (diagnosis, _) = diagnosed(&parse(&format!("servers 3;set election-timeout 1s..2s;{text}")));
    let told = diagnosis.troubles[0].mechanism_text().expect("a mechanism");
    assert!(
        told.starts_with("S1 asked for votes while S2 and S3 were down."),
        "{told}"
    );
}

#[test]
fn a_second_voter_that_never_starts_is_named() {
    for counts in ["when-appended", "when-applied"] {
        let text = format!("servers 2;voters 1;set membership {counts};@0ms crash S2;@1s add S2;@4s end");
        assert_eq!(
            answer(&text),
            "no-majority S2: restart S2, recover S1",
            "{counts}"
        );
    }
}

#[test]
fn a_voter_that_does_not_know_of_a_removal_still_needs_the_removed_one() {
    let text = "servers 2;set membership when-applied;set latency 10ms;@0ms timeout S1;@1s remove S1;@1015ms cut S1->S2;@2s crash S1;@2s heal;@6s end";
    assert!(answer(text).starts_with("no-majority S1"), "{}", answer(text));
    assert!(answer(text).ends_with("recover S2"), "{}", answer(text));
}

#[test]
fn after_a_recovery_only_its_voters_count() {
    let (diagnosis, _) = diagnosed(&parse("servers 3;@1s crash S2 S3;@2s recover S1;@2001ms end"));
    assert_eq!(diagnosis.quorum.text(), "1 voter, 1 needed; none may fail");
}

#[test]
fn a_leader_without_a_majority_that_keeps_others_from_an_election_is_named() {
    let text = "servers 4;voters 3;@0ms timeout S1;@0ms cut S1->S4;@300ms add S4;@400ms crash S3;@3s end";
    assert_eq!(answer(text), "leader-cut-off S1: heal");
}

#[test]
fn disks_that_silence_followers_are_named() {
    let text = "set pre-vote on;set check-quorum on;set storage blocking;@0ms timeout S1;@500ms load C1 put after 20ms;@2s stall S2 6s;@2s stall S3 6s;@15s end";
    assert_eq!(
        like_etcd(text),
        "followers-wait-for-disks S2 S3: set storage parallel"
    );
}

#[test]
fn a_slow_server_that_one_client_depends_on_is_named() {
    let text = "servers 3;clients 2;set pre-vote on;set client-retry never;set storage blocking;@0ms timeout S1;@300ms load C1 put every 50ms;@1s stall S3 60s;@1s load C2 get every 100ms via S3;@10s end";
    assert_eq!(answer(text), "asked-server S3");
}

#[test]
fn a_recovery_comes_last_and_says_its_risk() {
    let (_, remedies) = examine(&parse(
        "servers 3;@0ms timeout S1;@1s crash S2 S3;@1s C1 put x=1 within 60s;@2s crash S1;@2s restart S1;@4s end",
    ));
    let told: Vec<_> = remedies
        .iter()
        .map(|one| (one.commands_text(), one.risk.is_some()))
        .collect();
    assert_eq!(
        told,
        [("restart S2 S3".into(), false), ("recover S1".into(), true)]
    );
}

#[test]
fn the_rule_that_is_off_is_the_cure_of_a_violation() {
    let text = include_str!("../../../scenarios/broken/one-vote.raft");
    for text in [
        text.to_owned(),
        text.replace("\noff one-vote", "\noff leave-joint\n@0ms off one-vote"),
    ] {
        let (_, remedies) = examine(&Scenario::parse(&text).expect("a scenario"));
        assert_eq!(remedies[0].commands_text(), "on one-vote");
    }
}

/// Whether a write succeeds after these servers have crashed.
fn survives(start: &str, crashed: u32) -> bool {
    let crashes = (1..=5).filter(|n| crashed >> (n - 1) & 1 == 1);
    let crashes: String = crashes.map(|n| format!("@4001ms crash S{n};")).collect();
    let scenario = parse(&format!(
        "{start};{crashes}@4002ms load C1 stop;@6s C2 put y=1 within 2500ms;@9s end;expect C2 ok"
    ));
    raft_lab::experiments::check_expectations(&scenario)[0].holds
}

#[test]
fn as_many_voters_as_may_fail_can_crash_and_no_more() {
    for (servers, fault, may_fail) in [
        (3, "seed 1", 1),
        (3, "set fsync S3 3s;set bandwidth S1->S3 3kB/s", 0),
        (3, "@1s stall S3 60s", 0),
        (3, "@1s cut S2->S3", 0),
        (3, "@1s set loss S3->S1 100%", 0),
        (3, "@1s set bandwidth S3->S2 100B/s", 0),
        (3, "@3999ms set disk S2 full", 0),
        (5, "@3999ms set fsync S4 10s", 1),
        (5, "@1s cut S2->S3", 2),
    ] {
        let start = format!(
            "servers {servers};clients 2;set pre-vote on;set check-quorum on;{fault};@0ms timeout S1;@500ms load C1 put every 50ms"
        );
        let (diagnosis, _) = diagnosed(&parse(&format!("{start};@4s end")));
        assert_eq!(diagnosis.quorum.may_fail, Some(may_fail as usize), "{fault}");
        let sets = |size| (0..1u32 << servers).filter(move |set| set.count_ones() == size);
        assert!(sets(may_fail).all(|set| survives(&start, set)), "{fault}");
        assert!(!sets(may_fail + 1).all(|set| survives(&start, set)), "{fault}");
    }
}

#[test]
fn a_server_with_a_short_timeout_of_its_own_leads_first() {
    let scenario =
        parse("set election-timeout 5s..6s;set election-timeout S4 200ms;@1s end;expect leader S4");
    assert!(raft_lab::experiments::check_expectations(&scenario)[0].holds);
}

#[test]
fn a_leader_with_a_longer_timeout_than_the_others_reads_stale_values_under_its_lease() {
    let holds = |own: &str, expected: &str| {
        let scenario = parse(&format!(
            "servers 3;clients 2;set reads lease;set stickiness on;set check-quorum on;{own};@0ms timeout S1;@1s partition S1 C1 | S2 S3 C2;@2s C2 put x=2 via S2;@3s C1 get x via S1;@4s end;expect {expected}"
        ));
        raft_lab::experiments::check_expectations(&scenario)[0].holds
    };
    assert!(holds("set election-timeout S1 5s..6s", "violation ReadFreshness"));
    assert!(holds("", "no-violation"));
}

#[test]
fn a_quick_first_election_with_many_candidates_is_not_a_problem() {
    assert_eq!(diagnosed(&parse("servers 101;@300ms end")).0.troubles, []);
}

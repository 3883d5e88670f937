//! `set membership when-applied`: a change of members counts when a server has applied it.

use raft_scenario::{Command, Scenario, Setting, Timed};
use raft_session::Run;
use raft_session::check_expectations;
use raft_sim::random_scenario;
use raft_trace::{Property, WorldTime};

fn holds(text: &str) {
    let scenario = Scenario::parse(&format!("raft 1\n{text}\nexpect no-violation")).expect(text);
    for result in check_expectations(&scenario) {
        assert!(result.holds, "{}: {text}", result.sentence);
    }
}

const ETCD: &str = include_str!("../../../scenarios/systems/etcd.raft");

#[test]
fn two_of_four_voters_cannot_remove_a_third() {
    let script =
        "@0ms crash S4;@0ms timeout S1;@3s add S4;@4s crash S3;@4100ms remove S3;@5s C1 put x=1;@20s end";
    let (_, etcd) = ETCD.split_once("\nraft 1\n").expect("a first line");
    holds(&format!("{etcd}servers 4;voters 3;{script};expect no-leader"));
    holds(&format!("servers 4;voters 3;{script};expect C1 ok"));
}

#[test]
fn changes_take_effect_and_survive_a_restart() {
    for script in [
        "servers 2;@1s remove S2;@2s crash S1 S2;@3s restart S1",
        "servers 2;@1s remove S1;@2s crash S1",
        "servers 5;voters 3;set apply 50ms;@1s voters S4 S5;@2s crash S1 S2 S3",
        "servers 3;@1s crash S2 S3;@2s recover S1",
    ] {
        holds(&format!(
            "set membership when-applied;{script};@0ms timeout S1;@4s C1 put x=1 within 5s;@9s end;expect C1 ok"
        ));
    }
}

/// Random scenarios with the setting. Every third one switches it on and off while the faults go on.
fn stays_safe(seeds: std::ops::Range<u64>) {
    let changes = |timed: &Timed| matches!(timed.command, Command::Change { .. });
    let scenarios = seeds
        .map(random_scenario)
        .filter(|scenario| scenario.script.iter().any(changes));
    let mut count = 0;
    for mut scenario in scenarios {
        scenario.settings.push(Setting::Membership(true));
        for n in (1..14).filter(|_| scenario.seed % 3 == 0) {
            let at = WorldTime(n * 500_000);
            let place = scenario.script.partition_point(|timed| timed.at <= at);
            scenario.script.insert(
                place,
                Timed::new(at, Command::Set(Setting::Membership(n % 2 == 0))),
            );
        }
        let mut run = Run::new(&scenario);
        run.until(scenario.ends_at());
        // A server that does not learn that a change is committed can wait for ever for a voter that has left.
        let harm = run
            .violations()
            .iter()
            .find(|one| one.property() != Property::Progress);
        assert_eq!(harm, None, "\n{scenario}");
        count += 1;
    }
    assert!(count > 10, "{count}");
}

#[test]
fn random_scenarios_stay_safe() {
    stays_safe(0..100);
}

#[test]
#[ignore = "slow"]
fn many_random_scenarios_stay_safe() {
    stays_safe(0..2_000);
}

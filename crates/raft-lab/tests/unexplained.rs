//! Counts the long times without a leader or without answers that get no cause. It finds these times without the diagnosis.

use crate::diagnosis::diagnosed;
use raft_core::Role;
use raft_lab::Run;
use raft_lab::diagnosis::{Effect, Mechanism};
use raft_scenario::Settings;
use raft_sim::random_scenario;
use raft_trace::{ClusterState, Event, Outcome, WorldTime};
use std::collections::BTreeMap;

/// How many such times these random scenarios have, and how many of them have no cause.
fn count(seeds: std::ops::Range<u64>) -> (u32, u32) {
    let (mut all, mut unexplained) = (0, 0);
    for scenario in seeds.map(random_scenario) {
        let long = 2 * Settings::of(&scenario).election_timeouts().max.0.max(300_000);
        let (troubles, mut cluster) = (diagnosed(&scenario).0.troubles, ClusterState::default());
        let (mut led_at, mut is_counted) = (WorldTime(0), false);
        // For each client: how many operations in a row have failed, and when the first of them did.
        let mut failures = BTreeMap::new();
        Run::unchecked(&scenario).observe_until(scenario.ends_at(), |event| {
            let leads = |cluster: &ClusterState| {
                cluster
                    .servers
                    .iter()
                    .any(|one| one.up && !one.paused && one.role == Role::Leader)
            };
            if leads(&cluster) {
                (led_at, is_counted) = (event.at, false);
            }
            cluster.apply(event);
            let mut look = |since: WorldTime, effects: &[Effect]| {
                all += 1;
                let is_named = troubles.iter().any(|one| {
                    let is_told = one.mechanism != Mechanism::Unknown || !one.cause.sets().is_empty();
                    is_told && effects.contains(&one.effect) && one.first <= event.at && one.last > since
                });
                unexplained += u32::from(!is_named);
            };
            if !is_counted && (event.at - led_at).0 >= long {
                is_counted = true;
                look(WorldTime(led_at.0 + long / 2), &[Effect::NoLeader]);
            }
            if let Event::Returned { client, outcome, .. } = &event.event {
                let (count, since) = failures.entry(*client).or_insert((0, event.at));
                *count += 1;
                if matches!(outcome, Outcome::Ok { .. }) {
                    failures.remove(client);
                } else if *count == 3 {
                    look(*since, &[Effect::NoLeader, Effect::NoProgress, Effect::NoAnswer]);
                }
            }
        });
    }
    (all, unexplained)
}

fn is_under_two_percent(seeds: std::ops::Range<u64>) {
    let (all, unexplained) = count(seeds);
    println!("{unexplained} of {all} have no cause");
    assert!(all > 10 && 50 * unexplained < all, "{unexplained} of {all}");
}

#[test]
fn nearly_every_long_trouble_has_a_cause() {
    is_under_two_percent(0..4);
}

#[test]
#[ignore = "slow"]
fn nearly_every_long_trouble_has_a_cause_in_many_scenarios() {
    is_under_two_percent(0..300);
}

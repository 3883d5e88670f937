//! Every rule is necessary. For each rule there is a schedule that breaks what the rule protects when the rule is switched off, and breaks
//! nothing when all rules are enforced. The simulated cluster checks the safety properties after every step. Schedules for rules that
//! protect progress define their own goal.

mod elections;
mod membership;
mod prevote;
mod reads;
mod replication;
mod snapshots;
mod storage;
mod transfer;

use crate::support::Cluster;
use raft_core::{Config, Protects, Rule, Rules};
use std::panic::{AssertUnwindSafe, catch_unwind};

/// A rule, and a schedule that fails without it.
type Proof = (Rule, fn(Rules));

fn proofs() -> impl Iterator<Item = Proof> {
    let all = [
        elections::PROOFS,
        storage::PROOFS,
        replication::PROOFS,
        snapshots::PROOFS,
        membership::PROOFS,
        prevote::PROOFS,
        reads::PROOFS,
        transfer::PROOFS,
    ];
    all.into_iter().flatten().copied()
}

/// The messages with which the simulated cluster reports a broken property.
fn expected_message(protects: Protects) -> &'static str {
    match protects {
        Protects::ElectionSafety => "Election Safety",
        Protects::LogMatching => "Log Matching",
        Protects::LeaderCompleteness => "Leader Completeness",
        Protects::StateMachineSafety => "State Machine Safety",
        Protects::QuorumDurability => "Durability",
        Protects::ReadFreshness => "Read Freshness",
        Protects::ExactlyOnce => "Exactly Once",
        Protects::Progress => "Progress",
    }
}

/// The failure that the schedule causes under these rules, if any.
fn failure_of(schedule: fn(Rules), rules: Rules) -> Option<String> {
    let panic = catch_unwind(AssertUnwindSafe(|| schedule(rules))).err()?;
    let text = panic.downcast_ref::<String>().cloned();
    Some(text.unwrap_or_else(|| panic.downcast_ref::<&str>().unwrap_or(&"?").to_string()))
}

/// What is wrong with a proof, if anything.
fn problem_with((rule, schedule): Proof) -> Option<String> {
    if let Some(failure) = failure_of(schedule, Rules::ALL) {
        return Some(format!(
            "{} fails although all rules are enforced: {failure}",
            rule.name()
        ));
    }
    let expected = expected_message(rule.protects());
    match failure_of(schedule, Rules::ALL.without(rule)) {
        Some(failure) if failure.contains(expected) => None,
        Some(failure) => Some(format!(
            "{} should break {expected}, but reports: {failure}",
            rule.name()
        )),
        None => Some(format!("{} breaks nothing", rule.name())),
    }
}

#[test]
fn each_schedule_breaks_a_property_only_without_its_rule() {
    let problems: Vec<String> = proofs().filter_map(problem_with).collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// All rules except the one for clients, because this cluster has no clients. A scenario proves that rule.
#[test]
fn every_rule_has_a_schedule() {
    let missing: Vec<&str> = (Rule::ALL.iter())
        .filter(|rule| rule.protects() != Protects::ExactlyOnce)
        .filter(|rule| proofs().all(|(proven, _)| proven != **rule))
        .map(|rule| rule.name())
        .collect();
    assert!(missing.is_empty(), "{missing:?}");
}

/// `n` servers. S1 leads term 1, and its no-op is committed on all servers.
fn led(n: usize, rules: Rules) -> Cluster {
    led_with(n, rules, |_| {})
}

/// As `led`, but with other settings than the paper's.
fn led_with(n: usize, rules: Rules, change: impl FnOnce(&mut Config)) -> Cluster {
    let mut cluster = of(&vec![(0, &[][..]); n], rules, change);
    cluster.expire(1);
    cluster.settle();
    cluster.heartbeat(1);
    cluster.settle();
    cluster
}

/// `n` servers with empty disks and the paper's settings.
fn fresh(n: usize, rules: Rules) -> Cluster {
    of(&vec![(0, &[][..]); n], rules, |_| {})
}

/// Servers with these current terms, and with entries of these terms.
fn of(logs: &[(u64, &[u64])], rules: Rules, change: impl FnOnce(&mut Config)) -> Cluster {
    Cluster::tuned(logs, |config| {
        config.rules = rules;
        change(config);
    })
}

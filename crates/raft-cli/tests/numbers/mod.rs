//! Compares every measure, and the numbers of `raft run`, with an oracle. The tests of `raft-lab` do so for the numbers of a diagnosis.

mod oracle;
mod scenarios;

use oracle::{Op, Oracle};
use raft_core::Role;
use raft_lab::experiments::sweep::Sweep;
use raft_scenario::{Measure, Scenario};
use raft_trace::{ClusterState, Event, Operation, Outcome, read_mode_name};
use scenarios::random_text;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::process::Command;

const IS_SWEEP: bool = option_env!("SWEEP").is_some();

fn parse(text: &str) -> Scenario {
    Scenario::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

fn ratio(of: u64, by: u64) -> Option<u64> {
    (by > 0).then(|| (of as f64 / by as f64).round() as u64)
}

fn stale_reads(oracle: &Oracle) -> u64 {
    oracle.ops.iter().filter(|op| oracle.is_stale(op)).count() as u64
}

/// When each value began, and the value. `None` if the oracle cannot tell.
fn expected_samples(oracle: &Oracle, measure: Measure) -> Option<Vec<(u64, Option<u64>)>> {
    let value = match measure {
        Measure::Leaderless => return Some(oracle.outage().into_iter().collect()),
        Measure::WriteLatency | Measure::ReadLatency => {
            let is_measured =
                |op: &&Op| op.returned.is_some() && op.operation.reads() == (measure == Measure::ReadLatency);
            let ended = oracle.ops.iter().filter(is_measured);
            return Some(ended.map(|op| (op.invoked.at.0, op.latency())).collect());
        }
        Measure::Elections => Some(oracle.became(Role::Candidate)),
        Measure::MessagesPerCommit => ratio(1_000 * oracle.traffic().0, oracle.committed()),
        Measure::BytesPerCommit => ratio(oracle.traffic().1, oracle.committed()),
        Measure::Throughput => ratio(
            1_000_000_000 * oracle.ops.iter().filter_map(Op::latency).count() as u64,
            oracle.end,
        ),
        Measure::Availability => ratio(1_000_000 * (oracle.end - oracle.without_leader()), oracle.end),
        Measure::StaleReads => {
            let stale = oracle.ops.iter().filter(|op| oracle.is_stale(op));
            let first = stale.filter_map(|op| Some(op.invoked.at.0 + op.latency()?)).min();
            return Some(vec![(first.unwrap_or(0), Some(stale_reads(oracle)))]);
        }
        Measure::LostWrites => Some(oracle.lost_writes()?),
    };
    Some(vec![(0, value)])
}

#[test]
fn every_measure_agrees_with_the_oracle() {
    let mut above_zero = BTreeSet::new();
    for seed in 0..if IS_SWEEP { 1_000 } else { 30 } {
        let text = random_text(seed);
        let oracle = Oracle::of(&parse(&format!("raft 1;{text}")));
        for measure in Measure::ALL {
            let Some(mut expected) = expected_samples(&oracle, measure) else {
                continue;
            };
            let text = format!("raft 1;runs 1;measure {};{text}", measure.name());
            let record = Sweep::new(&parse(&text)).unwrap().run(0, 0).unwrap();
            // The oracle does not know the longest outage. raft-lab's tests check that time.
            let opens_at_outage = matches!(
                measure,
                Measure::Availability | Measure::Elections | Measure::LostWrites
            );
            let mut found: Vec<_> = record
                .samples
                .iter()
                .map(|sample| (if opens_at_outage { 0 } else { sample.at.0 }, sample.value))
                .collect();
            found.sort_unstable();
            expected.sort_unstable();
            assert_eq!(found, expected, "{text}");
            if found.iter().any(|(_, value)| *value > Some(0)) {
                above_zero.insert(measure);
            }
        }
    }
    assert_eq!(
        above_zero,
        Measure::ALL.into(),
        "the scenarios exercise each measure"
    );
}

fn expected_figures(oracle: &Oracle) -> Value {
    let ((messages, bytes), entries) = (oracle.traffic(), oracle.committed());
    json!({
        "elections": oracle.became(Role::Candidate),
        "elections_won": oracle.became(Role::Leader),
        "without_leader_us": oracle.without_leader(),
        "longest_write_gap_us": oracle.longest_write_gap(),
        "committed_entries": entries,
        "server_messages": messages,
        "server_bytes": bytes,
        "messages_per_entry": ratio(10 * messages, entries).map(|tenths| tenths as f64 / 10.0),
        "bytes_per_entry": ratio(bytes, entries),
        "stale_reads": stale_reads(oracle),
    })
}

fn expected_reads(oracle: &Oracle) -> Value {
    let mut by_mode: BTreeMap<&str, Vec<&Op>> = BTreeMap::new();
    for op in &oracle.ops {
        match op.operation {
            Operation::Get { .. } => by_mode.entry("log").or_default().push(op),
            Operation::Read { mode, .. } => by_mode.entry(read_mode_name(mode)).or_default().push(op),
            _ => {}
        }
    }
    let mut expected = json!({});
    for (mode, reads) in by_mode {
        let latencies: Vec<u64> = reads.iter().filter_map(|op| op.latency()).collect();
        let percentile = |percent: usize| {
            let covers = |limit: &&u64| {
                100 * latencies.iter().filter(|one| one <= limit).count() >= percent * latencies.len()
            };
            latencies.iter().filter(covers).min()
        };
        let outcomes = || reads.iter().filter_map(|op| Some(&op.returned.as_ref()?.1));
        expected[mode] = json!({
            "asked": reads.len(),
            "ok": latencies.len(),
            "failed": outcomes().filter(|one| **one == Outcome::Failed).count(),
            "unknown": outcomes().filter(|one| **one == Outcome::Unknown).count(),
            "p50_us": percentile(50),
            "p99_us": percentile(99),
            "stale": reads.iter().filter(|op| oracle.is_stale(op)).count(),
        });
    }
    expected
}

fn run(arguments: &[&str]) -> String {
    let output = Command::new(env!("CARGO_BIN_EXE_raft"))
        .arg("run")
        .args(arguments)
        .output()
        .expect("raft");
    assert!(output.status.success(), "{arguments:?}: {output:?}");
    String::from_utf8(output.stdout).expect("text")
}

#[test]
fn the_numbers_of_a_run_agree_with_the_oracle() {
    for seed in 0..if IS_SWEEP { 300 } else { 4 } {
        let text = format!("raft 1;{}", random_text(seed));
        let oracle = Oracle::of(&parse(&text));
        let (events, messages) = (
            oracle.events.len(),
            oracle.count(|event| matches!(event, Event::Sent { .. })),
        );
        let report: Value = serde_json::from_str(&run(&["--json", &text])).expect("JSON");
        let size = ["simulated_us", "events", "messages"].map(|name| &report[name]);
        assert_eq!(json!(size), json!([oracle.end, events, messages]), "{text}");
        assert_eq!(report["figures"], expected_figures(&oracle), "{text}");
        assert_eq!(report["reads"], expected_reads(&oracle), "{text}");

        // The report takes the servers from the simulator, so here the events are the independent source.
        let mut state = ClusterState::default();
        oracle.events.iter().for_each(|event| state.apply(event));
        for (n, server) in state.servers.iter().enumerate() {
            let found =
                ["term", "log_len", "commit_index", "last_applied"].map(|name| &report["servers"][n][name]);
            let expected = [
                server.term.0,
                server.log.last_index().0,
                server.commit_index.0,
                server.last_applied.0,
            ];
            assert_eq!(json!(found), json!(expected), "{text}");
        }

        let printed = run(&[&text]);
        let is_acknowledged_write = |op: &Op| !op.operation.reads() && op.latency().is_some();
        let gap = match oracle.ops.iter().any(is_acknowledged_write) {
            true => "acknowledged write",
            false => "no write was acknowledged in",
        };
        for phrase in [
            format!(
                " {} ms simulated, {events} events, {messages} messages",
                oracle.end / 1_000
            ),
            format!(" {} election", oracle.became(Role::Candidate)),
            format!(
                " {} won, {} ms without a leader",
                oracle.became(Role::Leader),
                oracle.without_leader() / 1_000
            ),
            format!("{gap} {} ms", oracle.longest_write_gap().unwrap() / 1_000),
        ] {
            assert!(printed.contains(&phrase), "{phrase}\n{printed}");
        }
    }
}

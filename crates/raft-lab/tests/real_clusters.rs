//! The presets against measurements of real three-server clusters. `docs/BENCHMARKS.md` says how those were taken.

use crate::progress::systems;
use crate::sweep::summary_of;
use raft_core::{Duration, Note, Term};
use raft_lab::Run;
use raft_lab::experiments::sweep::Sweep;
use raft_scenario::Scenario;
use raft_trace::{Event, Outcome, TraceEvent, WorldTime};

const IS_SWEEP: bool = option_env!("SWEEP").is_some();
const LOCAL: &str = "set latency 100us..200us";

fn preset(name: &str) -> String {
    let found = systems()
        .into_iter()
        .find(|(path, _)| path.ends_with(&format!("/{name}.raft")));
    found.expect("a preset").1
}

fn old_consul() -> String {
    preset("consul").replace("pre-vote on", "pre-vote off")
}

/// Three servers, of which S1 leads from the start.
fn cluster(settings: &str, script: &str) -> Scenario {
    let text = format!("raft 1\nservers 3\n{settings}{script};@0s timeout S1");
    Scenario::parse(&text).unwrap_or_else(|error| panic!("{error}: {text}"))
}

fn observe(scenario: &Scenario, observer: impl FnMut(&TraceEvent)) -> Run {
    let mut run = Run::new(scenario);
    run.observe_until(scenario.ends_at(), observer);
    run
}

/// The values that reads returned.
fn values_read(scenario: &Scenario) -> Vec<String> {
    let mut values = Vec::new();
    observe(scenario, |event| {
        if let Event::Returned {
            outcome: Outcome::Ok {
                value: Some(value), ..
            },
            ..
        } = &event.event
        {
            values.push(value.to_string());
        }
    });
    values
}

#[test]
fn failover_percentiles_are_within_ten_percent_of_the_real_ones() {
    // The 10th, 50th and 90th percentiles in ms.
    for (settings, real) in [
        (preset("etcd"), [970, 1_202, 1_541]),
        (preset("vault"), [7_585, 10_461, 13_429]),
        (preset("consul"), [7_585, 10_461, 13_429]),
        (old_consul(), [12_135, 14_925, 18_339]),
        (preset("openraft"), [450, 511, 573]),
        (preset("databend"), [2_186, 2_592, 3_002]),
    ] {
        // 1.5 s is a multiple of each heartbeat interval.
        let script = format!("{LOCAL};measure leaderless;@500ms..2s crash S1;@60s end");
        let sweep = Sweep::new(&cluster(&settings, &script)).expect("an experiment");
        let found = summary_of(&sweep, 0, 0..if IS_SWEEP { 1_000 } else { 150 });
        for (simulated, real) in [found.p10, found.p50, found.p90].into_iter().zip(real) {
            let simulated = simulated.expect("a new leader") / 1_000;
            assert!(
                simulated.abs_diff(real) * 10 <= real,
                "{simulated} ms for {real} ms\n{settings}"
            );
        }
    }
}

/// The real ones took 2.44 to 2.50 s.
#[test]
fn consul_and_vault_step_down_two_and_a_half_seconds_after_a_partition() {
    for settings in [preset("consul"), preset("vault")] {
        for cut in (1_000..1_100).step_by(10) {
            let script = format!("{LOCAL};@{cut}ms partition S1 | S2 S3;@5s end");
            let mut after = 0;
            observe(&cluster(&settings, &script), |event| {
                if let Event::Noted {
                    note: Note::QuorumLost,
                    ..
                } = event.event
                {
                    after = event.at.0 / 1_000 - cut;
                }
            });
            assert!((2_400..=2_500).contains(&after), "{after} ms");
        }
    }
}

/// The real ones had a stale read after none of 60 partitions, and after 23 of 60 pauses in which five reads waited.
#[test]
fn default_reads_of_consul_and_vault_are_stale_after_a_pause_but_not_after_a_partition() {
    let partition = "@2s partition S1 C2 | S2 S3 C1;@2s load C2 get every 100ms on x via S1 within 50ms";
    let reads = [2, 3, 4, 5, 6]
        .map(|n| format!("@39900ms C{n} get x via S1"))
        .join(";");
    let pause = format!("@2s pause S1;{reads};@40s resume S1");
    let runs = if IS_SWEEP { 300 } else { 20 };
    for settings in [preset("consul"), old_consul(), preset("vault")] {
        let stale_runs = |fault: &str| {
            let script = format!(
                "clients 6;{LOCAL};measure stale-reads;@1s C1 put x=1;{fault};@2s C1 put x=2 via S2 within 35s;@41s end"
            );
            let sweep = Sweep::new(&cluster(&settings, &script)).expect("an experiment");
            (0..runs)
                .filter(|run| sweep.run(0, *run).expect("a short run").samples[0].value != Some(0))
                .count() as u32
        };
        assert_eq!(stale_runs(partition), 0, "{settings}");
        let percent = 100 * stale_runs(&pause) / runs;
        assert!((15..=60).contains(&percent), "{percent} %\n{settings}");
    }
}

#[test]
fn followers_answer_writes_and_default_reads() {
    for name in ["consul", "vault", "etcd", "databend"] {
        let script = "set client-retry never;@1s C1 put x=1 via S2;@2s C1 get x via S3;@3s end";
        assert_eq!(values_read(&cluster(&preset(name), script)), ["1"], "{name}");
    }
}

#[test]
fn a_returning_follower_deposes_the_leader_of_consul_only_without_pre_vote() {
    for (settings, deposes) in [(preset("consul"), false), (old_consul(), true)] {
        let run = observe(
            &cluster(&settings, "@1s partition S3 | S1 S2;@30s heal;@40s end"),
            |_| {},
        );
        assert_eq!(run.state().servers[0].term > Term(1), deposes);
    }
}

/// S3 returns far behind, under a new leader that must first find the end of its log. Then the majority needs S3.
#[test]
fn a_rolling_restart_causes_no_outage() {
    let script =
        "@0s load C1 put after 10ms;@1s crash S3;@60s transfer S1->S2;@61s restart S3;@65s crash S1;@80s end";
    for (name, settings) in systems() {
        // By default, the paper steps back one entry at a time.
        if name.ends_with("/paper.raft") {
            continue;
        }
        let (mut last, mut longest) = (WorldTime(0), Duration(0));
        let run = observe(&cluster(&settings, script), |event| {
            if let Event::Returned {
                outcome: Outcome::Ok { .. },
                ..
            }
            | Event::Ended = event.event
            {
                longest = longest.max(event.at - last);
                last = event.at;
            }
        });
        assert_eq!(run.violations(), [], "{name}");
        // A client that talks to the crashed server tries another one after 400 ms.
        assert!(longest < Duration::millis(600), "{name}: {longest:?}");
    }
}

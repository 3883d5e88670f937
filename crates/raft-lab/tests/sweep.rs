//! Experiments: what is measured, and that the result does not depend on how the runs are divided.

use raft_lab::Run;
use raft_lab::experiments::sweep::{Case, CaseSummary, Sweep};
use raft_scenario::Scenario;
use raft_trace::{Event, WorldTime};

fn sweep(text: &str) -> Sweep {
    let scenario = Scenario::parse(&format!("raft 1\n{text}")).unwrap_or_else(|error| panic!("{error}"));
    Sweep::new(&scenario).expect("an experiment")
}

/// The values of run 0 of the only case.
fn values(text: &str) -> Vec<Option<u64>> {
    let samples = sweep(text).run(0, 0).expect("a short run").samples;
    samples.iter().map(|sample| sample.value).collect()
}

/// The summary of these runs of a case.
pub(crate) fn summary_of(sweep: &Sweep, case: u32, runs: impl Iterator<Item = u32>) -> CaseSummary {
    let samples = runs.flat_map(|run| sweep.run(case, run).expect("a short run").samples);
    CaseSummary::of(samples.map(|sample| sample.value).collect())
}

const FAILOVER: &str = "servers 3\nvary election-timeout 150ms..300ms, 300ms..600ms\nvary latency 1ms, 10ms\nruns 30\n\
                        measure leaderless\n@0ms timeout S1\n@100ms..150ms crash leader\n@60s end";

#[test]
fn the_cases_are_all_combinations() {
    let sweep = sweep(FAILOVER);
    let labels: Vec<String> = sweep.cases().iter().map(Case::label).collect();
    assert_eq!(
        labels,
        [
            "election-timeout 150ms..300ms, latency 1ms",
            "election-timeout 150ms..300ms, latency 10ms",
            "election-timeout 300ms..600ms, latency 1ms",
            "election-timeout 300ms..600ms, latency 10ms",
        ]
    );
    assert!(Sweep::new(&Scenario::default()).is_err());
}

#[test]
fn the_summary_does_not_depend_on_the_order_of_the_runs() {
    let sweep = sweep(FAILOVER);
    let summaries = [0, 1, 2, 3].map(|case| summary_of(&sweep, case, 0..sweep.runs()));
    let backwards = [0, 1, 2, 3].map(|case| summary_of(&sweep, case, (0..sweep.runs()).rev()));
    assert_eq!(summaries, backwards);
    assert!(summaries.iter().all(|case| (case.count, case.missing) == (30, 0)));
    let [short, _, long, _] = summaries.map(|case| case.p50.expect("a median"));
    assert!(long > 3 * short / 2, "{summaries:?}"); // longer timeouts, longer without a leader
}

/// The scenario behind a point is a plain one, and its trace shows the measured time.
#[test]
fn the_scenario_of_a_run_gives_the_same_value() {
    let sweep = sweep(FAILOVER);
    for run in 0..5 {
        let record = sweep.run(3, run).expect("a short run");
        let text = sweep.scenario_of(3, run).to_string();
        assert!(!text.contains("vary") && !text.contains("measure"), "{text}");
        let scenario = Scenario::parse(&text).expect("a scenario");
        let (mut crashed, mut elected) = (None, None);
        Run::new(&scenario).observe_until(WorldTime(u64::MAX), |event| match &event.event {
            Event::Crashed { .. } => crashed = Some(event.at),
            Event::Noted { note, .. } if crashed.is_some() && elected.is_none() => {
                elected = format!("{note:?}").contains("Leader,").then_some(event.at);
            }
            _ => {}
        });
        let (crashed, elected) = (crashed.expect("a crash"), elected.expect("a new leader"));
        assert_eq!(record.samples.len(), 1);
        assert_eq!(record.samples[0].at, crashed);
        assert_eq!(record.samples[0].value, Some((elected - crashed).0));
    }
}

#[test]
fn a_leader_is_lost_when_a_partition_leaves_it_a_minority() {
    let start = "measure leaderless\n@0ms timeout S1\n";
    let end = "\n@2s end";
    assert_eq!(
        values(&format!("{start}@300ms partition S1 S2 S3 | S4 S5{end}")),
        []
    );
    let lost = values(&format!("{start}@300ms partition S1 S2 | S3 S4 S5{end}"));
    assert!(matches!(lost[..], [Some(100_000..1_500_000)]), "{lost:?}");
    let back = values(&format!("{start}@300ms pause leader\n@310ms resume S1{end}"));
    assert_eq!(back, [Some(10_000)]);
    let never = values(&format!("{start}@300ms crash S1 S2 S3{end}"));
    assert_eq!(never, [None]);
    assert_eq!(values(&format!("{start}@300ms crash S2{end}")), []); // not the leader
}

#[test]
fn each_measure_has_the_expected_value() {
    let quiet =
        "servers 3\nset heartbeat 60s\nset election-timeout 60s\nset latency 5ms\nset fsync 0\nset write 0\n";
    let load = "@0ms timeout S1\n@1s load C1 put after 0ms\n@11s end";
    let value = |measure: &str| values(&format!("{quiet}measure {measure}\n{load}"));
    assert!(matches!(value("messages-per-commit")[..], [Some(4_000..4_020)]));
    assert_eq!(value("elections"), [Some(1)]);
    assert_eq!(value("stale-reads"), [Some(0)]);
    assert_eq!(value("lost-writes"), [Some(0)]);
    assert!(matches!(value("availability")[..], [Some(998_000..1_000_000)]));
    let latencies = value("write-latency");
    assert!(
        latencies[1..]
            .iter()
            .all(|one| matches!(one, Some(20_000..20_010))),
        "{:?}",
        &latencies[..9]
    );
    assert_eq!(value("read-latency"), []);
    assert!(matches!(value("throughput")[..], [Some(45_000..45_500)])); // 500 writes in 11 s
}

#[test]
fn a_write_that_only_the_leader_had_is_lost() {
    let text = "servers 3\nmeasure lost-writes\n@0ms timeout S1\n@300ms C1 put x=1\n@500ms partition S1 C1 | S2 S3\n\
                @510ms C1 put x=2 acknowledged-by leader\n@1500ms heal\n@3s end";
    assert_eq!(values(text), [Some(1)]);
    assert_eq!(values(&text.replace(" acknowledged-by leader", "")), [Some(0)]);
}

#[test]
fn writes_that_were_under_way_at_once_are_not_lost() {
    let settings = "servers 3\nset client-window 5\nmeasure lost-writes\n";
    let load = "@0ms timeout S1\n@300ms load C1 put after 0ms\n@2s end";
    assert_eq!(values(&format!("{settings}{load}")), [Some(0)]);
    assert_eq!(
        values(&format!("{settings}set snapshot-every 20\n{load}")),
        [Some(0)]
    );
}

#[test]
fn what_did_not_end_counts_as_longest() {
    let values = (1..=9).map(Some).chain([None]).collect();
    let summary = CaseSummary::of(values);
    assert_eq!((summary.count, summary.missing), (10, 1));
    assert_eq!(
        (summary.min, summary.p50, summary.p90),
        (Some(1), Some(5), Some(9))
    );
    assert_eq!((summary.p99, summary.max, summary.mean), (None, None, None));
    let ended = CaseSummary::of((1..=9).map(Some).collect());
    assert_eq!((ended.max, ended.mean), (Some(9), Some(5)));
    assert_eq!(CaseSummary::of(Vec::new()), CaseSummary::default());
}

#[test]
fn a_snapshot_does_not_hide_lost_writes() {
    let script = "@0ms timeout S1;@200ms load C1 put every 50ms acknowledged-by leader;@2s partition S1 C1 | S2 S3;@4s heal;\
                  @6s load C1 stop;@7s end";
    for every in ["never", "20"] {
        let lost = values(&format!(
            "servers 3;set snapshot-every {every};measure lost-writes;{script}"
        ));
        assert!(matches!(lost[..], [Some(40..=42)]), "{every}: {lost:?}");
    }
}

#[test]
fn a_write_is_not_lost_because_a_replaced_leader_lacks_it() {
    let script =
        "@0ms timeout S1;@300ms partition S1 | S2 S3 C1;@1500ms C1 put x=1 via S2;@2s crash leader;@3s end";
    assert_eq!(
        values(&format!("servers 3;measure lost-writes;{script}")),
        [Some(0)]
    );
}

#[test]
fn a_leader_needs_a_majority_of_its_current_voters_that_run() {
    let outage = |text: &str| values(&format!("measure leaderless;{text};@5s end"));
    let changed = "voters 3;set pre-vote on;@0ms timeout S1;@500ms voters S1 S4 S5";
    assert_eq!(
        outage(&format!("{changed};@2s partition S1 S4 S5 | S2 S3;@4s heal")),
        []
    );
    assert_eq!(outage(&format!("{changed};@2s crash S4 S5")), [None]);
    assert_eq!(
        outage("@0ms timeout S1;@500ms crash S2;@1s partition S1 S2 S3 | S4 S5"),
        [None]
    );
}

#[test]
fn an_outage_goes_on_if_the_old_leader_returns_to_a_later_term() {
    let outage =
        values("servers 3;measure leaderless;@0ms timeout S1;@1s partition S1 | S2 | S3;@2s heal;@5s end");
    assert!(matches!(outage[..], [Some(1_010_000..)]), "{outage:?}");
}

#[test]
fn a_run_warns_of_what_its_values_do_not_show() {
    let warnings = |text: &str| sweep(text).run(0, 0).expect("a short run").warnings;
    assert_eq!(
        warnings("measure elections;@1ms..9ms pause leader;@10ms timeout S1;@500ms add S2;@1s end"),
        [
            "`pause leader` was not carried out: there was no leader",
            "`add S2` was not carried out: S1 refused, because there was nothing to change"
        ]
    );
    let load = "@0ms timeout S1;@200ms load C1 put after 0ms";
    assert_eq!(
        warnings(&format!("measure read-latency;{load};@1s end")),
        ["no read ended, so there is no value"]
    );
    assert_eq!(
        warnings(&format!("measure write-latency;{load};@1s end")),
        [""; 0]
    );
    assert_eq!(
        warnings(&format!(
            "measure write-latency;{load};@500ms crash S3 S4 S5;@1s end"
        )),
        ["the slowest write was still in flight at the end, and is not counted"]
    );
}

#[test]
fn availability_warns_of_a_leader_that_does_not_work() {
    let warnings = |fault: &str| {
        let text = format!(
            "servers 3;measure availability;@0s timeout S1;@0s load C1 put every 100ms;@1s {fault};@10s end"
        );
        sweep(&text).run(0, 0).expect("a short run").warnings.join("\n")
    };
    for (fault, start) in [
        (
            "cut S2->S1 S3->S1",
            "there was no working leader for about 9 of 10 s",
        ),
        (
            "cut S2->S1 S3->S1;@1600ms heal",
            "there was no working leader for about 0.6 of 10 s",
        ),
        ("stall S2 S3 60s", "no write was acknowledged for about 9 of 10 s"),
        ("restart S1", "`restart S1` had no effect"),
    ] {
        assert!(warnings(fault).starts_with(start), "{fault}: {}", warnings(fault));
    }
    for fault in [
        "crash S1",
        "crash S2 S3",
        "partition S1 | S2 S3 C1",
        "load C1 stop",
    ] {
        assert_eq!(warnings(fault), "", "{fault}");
    }
}

#[test]
fn a_measure_of_the_whole_run_begins_where_the_run_goes_wrong() {
    let begins = |text: &str| sweep(text).run(0, 0).expect("a short run").samples[0].at;
    let outages = "@0ms timeout S1\n@1s crash S1\n@2s crash S2 S3\n@4s restart S2\n@6s end";
    for measure in ["availability", "elections", "lost-writes"] {
        assert_eq!(
            begins(&format!("measure {measure}\n{outages}")),
            WorldTime(2_000_000),
            "{measure}"
        );
    }
    assert_eq!(
        begins("measure availability\n@0ms timeout S1\n@1s end"),
        WorldTime(0)
    );
    let stale = "measure stale-reads\nset latency 10ms\n@0ms timeout S1\n@200ms partition S5 | S1 S2 S3 S4\n\
                 @200ms C1 put x=1 via S1\n@500ms C1 get x stale via S5\n@700ms C1 get x stale via S5\n@1s end";
    assert_eq!(begins(stale), WorldTime(520_000));
}

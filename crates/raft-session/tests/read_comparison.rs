//! The comparison of the ways to read.

use raft_core::ReadMode;
use raft_scenario::Scenario;
use raft_session::Run;
use raft_session::{READ_MODES, ReadComparison, ReadTable, WayRow, mode_name, with_read_mode};
use raft_sim::random_scenario;
use raft_trace::Seq;
use raft_trace::{Event, Outcome};

const FOUR_READ_MODES: &str = include_str!("../../../scenarios/four-ways-to-read.raft");

fn table(scenario: &Scenario, moments: u32) -> ReadTable {
    let mut comparison = ReadComparison::new(scenario);
    while comparison.run_some(moments) {}
    comparison.table()
}

fn way(table: &ReadTable, mode: Option<ReadMode>) -> &WayRow {
    let row = table.ways.iter().find(|row| row.mode == mode_name(mode));
    row.expect("a row for every way")
}

/// The thesis (6.4) describes which servers exchange messages before the reply, and what each way guarantees.
#[test]
fn each_way_has_the_cost_and_the_guarantee_from_the_thesis() {
    let table = table(&Scenario::parse(FOUR_READ_MODES).unwrap(), u32::MAX);
    let [stale, local, lease, index, log] = READ_MODES.map(|mode| way(&table, mode));
    for cheap in [stale, local, lease] {
        let messages = cheap.messages_per_read.unwrap();
        assert!(
            (1.9..2.5).contains(&messages),
            "{}: a request and a reply",
            cheap.mode
        );
        assert!(
            cheap.reads.p50_us < Some(30_000),
            "{}: one round trip",
            cheap.mode
        );
    }
    for expensive in [index, log] {
        assert!(
            expensive.messages_per_read > Some(4.0),
            "{}: the leader asks other servers",
            expensive.mode
        );
        assert!(
            expensive.reads.p50_us > Some(45_000),
            "{}: two round trips",
            expensive.mode
        );
    }
    assert!(stale.stale > 0 && local.stale > 0);
    assert_eq!([lease.stale, index.stale, log.stale], [0, 0, 0]);
    assert_eq!(
        [stale, local, lease, index, log].map(|way| way.linearizable),
        ["no", "no", "yes", "yes", "yes"]
    );
    assert_eq!([stale, local].map(|way| way.reads.unknown), [0, 0]);
    assert!(
        [lease, index, log].iter().all(|way| way.reads.unknown > 0),
        "a leader in a minority cannot answer these reads"
    );
    assert!(
        table
            .ways
            .iter()
            .all(|way| !way.cut_short && way.reads.failed == 0)
    );
}

#[test]
fn slices_of_any_length_give_the_same_table() {
    let scenario = Scenario::parse(FOUR_READ_MODES).unwrap();
    assert_eq!(table(&scenario, 7), table(&scenario, u32::MAX));
}

/// The page opens a row as a scenario, whose run must match the row.
#[test]
fn every_row_matches_the_run_of_its_scenario() {
    let scenario = Scenario::parse(FOUR_READ_MODES).unwrap();
    let table = table(&scenario, u32::MAX);
    for mode in READ_MODES {
        let (row, scenario) = (way(&table, mode), with_read_mode(&scenario, mode));
        let mut run = Run::with_trace(&Scenario::parse(&scenario.to_string()).unwrap());
        run.until(scenario.ends_at());
        assert_eq!(run.fingerprint().to_string(), row.fingerprint);
        let trace = run.trace().unwrap();
        for stale in &row.stale_reads {
            let event = trace.get(stale.seq).unwrap();
            assert_eq!(event.at.0, stale.at_us);
            assert!(matches!(event.event, Event::Returned { op, .. } if op == stale.op));
        }
        let done = trace.iter_from(Seq(0)).filter(|event| {
            matches!(
                event.event,
                Event::Returned {
                    outcome: Outcome::Ok { .. },
                    ..
                }
            )
        });
        assert_eq!(done.count(), (row.reads.ok + row.writes.ok) as usize);
    }
}

#[test]
fn a_way_that_guarantees_fresh_reads_is_never_stale() {
    let mut stale = 0;
    for seed in 0..12 {
        let table = table(&random_scenario(seed), u32::MAX);
        for row in &table.ways {
            assert!(
                !row.promises || row.stale == 0,
                "seed {seed}: {}",
                row.stale_reads[0]
            );
            assert!(
                row.stale == 0 || row.linearizable == "no",
                "seed {seed}: {} is stale",
                row.mode
            );
            stale += row.stale;
        }
    }
    assert!(stale > 0, "the other ways have stale reads in some scenarios");
}

#[test]
fn all_rows_cover_the_same_reads_also_if_some_name_their_mode() {
    let scenario = Scenario::parse(include_str!("../../../lessons/11-reading/scenario.raft")).unwrap();
    let table = table(&scenario, u32::MAX);
    let rows: Vec<_> = table
        .ways
        .iter()
        .map(|way| (way.reads.asked, way.reads.ok, way.stale > 0))
        .collect();
    // The last two reads go to a leader that is cut off.
    assert_eq!(
        rows,
        [
            (5, 5, true),
            (5, 5, true),
            (5, 3, false),
            (5, 3, false),
            (5, 3, false)
        ]
    );
    assert_eq!(table.warning, None);
    assert!(
        table
            .ways
            .iter()
            .all(|way| way.reads.p50_us.is_some() && way.reads.p99_us.is_none())
    );
}

#[test]
fn the_table_warns_if_slower_modes_get_fewer_reads() {
    let table = table(&Scenario::parse(FOUR_READ_MODES).unwrap(), u32::MAX);
    assert!(table.ways.iter().all(|way| way.reads.p99_us.is_some()));
    assert!(table.warning.unwrap().contains("the rows cover 116 to 432 reads"));
}

#[test]
fn a_read_load_ends_the_write_load_before_it_in_the_baseline_too() {
    let text = "raft 1;@400ms load C1 put every 100ms;@1s load C1 get every 100ms;@5s end";
    let table = table(&Scenario::parse(text).unwrap(), u32::MAX);
    assert_eq!(
        way(&table, Some(ReadMode::Stale))
            .messages_per_read
            .map(f64::round),
        Some(2.0)
    );
}

#[test]
fn reads_with_a_mode_are_compared_if_the_scenario_has_no_others() {
    let scenario = Scenario::parse(include_str!("../../../scenarios/leader-local-read.raft")).unwrap();
    let table = table(&scenario, u32::MAX);
    let [_, local, _, index, _] = READ_MODES.map(|mode| way(&table, mode));
    assert_eq!((local.reads.asked, local.stale, local.linearizable), (1, 1, "no"));
    assert_eq!(
        (index.reads.asked, index.stale, index.linearizable),
        (1, 0, "yes")
    );
}

/// The messages per read do not depend on the share of writes in the load.
#[test]
fn a_mixed_load_has_a_baseline_with_its_own_writes() {
    let table = |load: &str| {
        let text = format!("raft 1;set stickiness on;@400ms {load} every 40ms;@9s end");
        table(&Scenario::parse(&text).unwrap(), 90)
    };
    for mixed in [table("load C1 mixed 90%"), table("load C1 mixed 50%")] {
        for (mode, cost) in [
            ("stale", 1.9..2.1),
            ("lease", 1.9..2.3),
            ("read-index", 4.0..12.0),
        ] {
            let row = mixed.ways.iter().find(|row| row.mode == mode).unwrap();
            let messages = row.messages_per_read.expect("the runs are complete");
            assert!(cost.contains(&messages), "{mode}: {messages}");
            assert!(row.writes.ok > 10 && row.reads.ok > 50, "{mode}: {row:?}");
        }
    }
}

#[test]
fn a_closed_loop_has_a_baseline_with_its_own_writes() {
    let text = "raft 1;set reads log;@400ms load C1 mixed 80% after 5ms;@9s end";
    let table = table(&Scenario::parse(text).unwrap(), u32::MAX);
    let [stale, .., log] = READ_MODES.map(|mode| way(&table, mode));
    assert!(
        stale.writes.ok > log.writes.ok,
        "after a faster read, the next write starts earlier"
    );
    assert_eq!(stale.messages_per_read.map(f64::round), Some(2.0));
    assert!(log.messages_per_read > Some(6.0), "{log:?}");
}

#[test]
fn the_scenario_of_a_row_is_found_by_its_mode() {
    let scenario = Scenario::parse(FOUR_READ_MODES).unwrap();
    let comparison = ReadComparison::new(&scenario);
    for mode in READ_MODES {
        assert_eq!(
            comparison.scenario_of(mode_name(mode)),
            Some(with_read_mode(&scenario, mode))
        );
    }
    assert_eq!(comparison.scenario_of("quick"), None);
}

#[test]
fn each_way_is_judged_by_its_own_reads() {
    // C2 reads from S3, which cannot receive x=2.
    let scenario = "raft 1; servers 3; clients 2; @0ms timeout S1; @200ms C1 put x=1; @300ms cut S1->S3; @310ms C1 put x=2
        @400ms C2 get x stale via S3; @450ms C1 get x; @480ms end";
    let table = table(&Scenario::parse(scenario).unwrap(), u32::MAX);
    let judged: Vec<_> = table
        .ways
        .iter()
        .map(|way| (way.linearizable, way.stale))
        .collect();
    assert_eq!(
        judged,
        [("no", 1), ("yes", 0), ("yes", 0), ("yes", 0), ("yes", 0)],
        "the stale read counts only for its own mode"
    );
}

//! The experiments in `scenarios/experiments/`: the data show what the comment of each file says. Fewer runs than in the file are enough.

use crate::sweep::summary_of;
use raft_lab::experiments::sweep::{CaseSummary, Sweep};
use raft_scenario::Scenario;
use std::fs;

fn text(name: &str) -> String {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../scenarios/experiments");
    fs::read_to_string(format!("{folder}/{name}")).expect("a file")
}

/// The summary of each case after this many runs.
fn summaries(text: &str, runs: u32) -> Vec<CaseSummary> {
    let scenario = Scenario::parse(text).unwrap_or_else(|error| panic!("{error} in {text}"));
    let sweep = Sweep::new(&scenario).expect("an experiment");
    let cases = 0..sweep.cases().len() as u32;
    cases.map(|case| summary_of(&sweep, case, 0..runs)).collect()
}

/// The median of each case, in the unit of the engine. What did not end counts as longest.
fn medians(name: &str, runs: u32) -> Vec<u64> {
    let summaries = summaries(&text(&format!("{name}.raft")), runs);
    summaries.iter().map(|one| one.p50.unwrap_or(u64::MAX)).collect()
}

/// The same experiment with only this range of election timeouts.
fn with_timeouts(experiment: &str, range: &str) -> String {
    let lines = experiment.lines().filter(|line| !line.starts_with("vary"));
    let text = lines.collect::<Vec<_>>().join("\n");
    text.replacen("\nset ", &format!("\nset election-timeout {range}\nset "), 1)
}

#[test]
fn every_experiment_begins_with_a_question() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../scenarios/experiments");
    for file in fs::read_dir(folder).expect("a folder") {
        let name = file.expect("a file").file_name().into_string().expect("a name");
        if name.ends_with("csv") {
            continue; // published values
        }
        let text = text(&name);
        let question = text.lines().next().unwrap_or_default();
        assert!(
            question.starts_with("# ") && question.ends_with('?'),
            "{name}: {question}"
        );
        Scenario::parse(&text).expect("a scenario");
    }
}

#[test]
fn five_milliseconds_of_randomness_split_most_votes_and_fifty_hardly_any() {
    let medians = medians("election-timeouts", 200);
    assert!(medians[1] > 500_000, "{medians:?}");
    assert!((140_000..155_000).contains(&medians[3]), "{medians:?}");
}

#[test]
fn a_commit_costs_two_messages_for_each_other_server_and_an_eighth_more() {
    let medians = medians("messages-per-commit", 1);
    for (servers, thousandths) in [1, 3, 5, 9, 25, 51, 101].into_iter().zip(medians) {
        let expected = 2_000 * (servers - 1);
        assert!(
            (expected * 110 / 100..=expected * 115 / 100).contains(&thousandths),
            "{thousandths} for {servers}"
        );
    }
}

#[test]
fn sixteen_entries_per_message_allow_sixteen_times_as_many_writes() {
    let medians = medians("batching", 2);
    assert!(medians.is_sorted(), "{medians:?}");
    assert!((16..18).contains(&(medians[4] / medians[0])), "{medians:?}");
    assert!(medians[5] < medians[4] * 105 / 100, "{medians:?}");
}

#[test]
fn a_write_waits_for_one_sync_or_for_two() {
    let medians = medians("fsync", 2);
    for (n, fsync) in [0, 1_000, 5_000, 10_000, 50_000].into_iter().enumerate() {
        let messages = 4_000; // two between client and leader, and two between the servers
        assert!(medians[n] - messages - fsync <= 2, "{medians:?}"); // a sync takes at least 1 µs
        assert!(medians[5 + n] - messages - 2 * fsync <= 2, "{medians:?}");
    }
}

#[test]
fn the_timeouts_of_etcd_survive_400_ms_but_not_1000_ms() {
    let medians = medians("slow-network", 10);
    assert!(medians[..4].iter().all(|ppm| *ppm > 900_000), "{medians:?}");
    assert_eq!(medians[6], 0);
}

#[test]
fn a_lease_makes_reads_as_fast_as_without_any_guarantee() {
    let medians = medians("read-latency", 5);
    let [log, read_index, lease, leader_local, stale] = medians[..] else {
        panic!("{medians:?}");
    };
    assert!(
        log > read_index + 5_000 && read_index > lease + 20_000,
        "{medians:?}"
    );
    assert_eq!((lease, leader_local), (stale, stale));
}

#[test]
fn only_servers_that_ask_nobody_return_old_values() {
    let medians = medians("stale-reads", 5);
    assert_eq!(medians[..3], [0, 0, 0]);
    assert!(medians[3] > 20 && medians[4] > 20, "{medians:?}");
}

#[test]
fn shorter_timeouts_are_faster_until_too_many_votes_are_split() {
    let summaries = summaries(&text("wide-area.raft"), 1_000);
    let means: Vec<u64> = summaries
        .iter()
        .map(|one| one.mean.expect("all elections end"))
        .collect();
    assert!(means[3].abs_diff(500_000) < 50_000, "{means:?}");
    assert!(means[1..].is_sorted() && means[0] > means[1], "{means:?}");
    assert!(summaries[0].p90 > Some(700_000), "{summaries:?}");
}

/// The means of the thesis (9.4), with one and with two of five servers down.
#[test]
fn elections_across_a_continent_take_as_long_as_in_the_thesis() {
    let one = with_timeouts(&text("wide-area.raft"), "300ms..600ms");
    let two = one.replace("crash leader", "crash leader\n@1ms crash S2");
    let table = text("wide-area.csv");
    let rows = table.lines().filter(|line| line.starts_with(['1', '2']));
    for ((row, experiment), percent) in rows.zip([one, two]).zip([3, 8]) {
        let published = row.split(',').next_back().and_then(|ms| ms.parse::<u64>().ok());
        let published = 1_000 * published.expect("a mean");
        let found = summaries(&experiment, 2_000)[0].mean.expect("all elections end");
        assert!(
            100 * found.abs_diff(published) <= percent * published,
            "{found} instead of {published}"
        );
    }
}

/// Figure 16 of the Raft paper, measured with LogCabin. The heartbeat interval is half of the shortest timeout, and the commands come at the
/// same time after a heartbeat as in `election-timeouts.raft`.
mod figure_16 {
    use super::{summaries, text, with_timeouts};

    const RUNS: u32 = 4_000;

    /// The median time without a leader in µs, if a write takes this long.
    fn median(least_ms: u64, most_ms: u64, fsync_us: u64) -> u64 {
        let heartbeat = 500 * least_ms;
        let last = 2 * fsync_us + 500 + 2 * heartbeat; // just after the last heartbeat
        let crash = format!("@{}us..{}us ", last + 1_000, last + 500 + heartbeat);
        let text = text("election-timeouts.raft")
            .replace("heartbeat 75ms", &format!("heartbeat {heartbeat}us"))
            .replace("fsync 5ms", &format!("fsync {fsync_us}us"))
            .replace("@161.5ms..236ms ", &crash);
        let later = |text: String, (written, us)| text.replace(written, &format!("@{}us ", last + us));
        let writes = [
            ("@160.5ms ", 0),
            ("@160.8ms ", 300),
            ("@161.1ms ", 600),
            ("@161.4ms ", 900),
        ];
        let text = writes.into_iter().fold(text, later);
        let text = with_timeouts(&text, &format!("{least_ms}ms..{most_ms}ms"));
        summaries(&text, RUNS)[0].p50.expect("most elections end")
    }

    /// The median of the paper in µs.
    fn published(least_ms: u64, most_ms: u64) -> u64 {
        let table = text("figure-16.csv");
        let range = format!("{least_ms}ms..{most_ms}ms");
        let row = table.lines().find(|line| line.split(',').nth(1) == Some(&range));
        let median = row.and_then(|line| line.split(',').nth(5)).expect("a median");
        median
            .replace('.', "")
            .parse::<u64>()
            .expect("a number with one decimal")
            * 100
    }

    #[test]
    fn medians_are_those_of_the_paper_if_timeouts_are_random_enough() {
        for (least, most, percent) in [
            (150, 300, 3),
            (150, 200, 3),
            (100, 200, 3),
            (50, 100, 5),
            (25, 50, 5),
            (150, 175, 5),
        ] {
            let (found, published) = (median(least, most, 5_000), published(least, most));
            let differs = 100 * found.abs_diff(published);
            assert!(
                differs <= percent * published,
                "{least}..{most}: {found} instead of {published}"
            );
        }
    }

    /// A candidate asks for votes only after its own vote is on disk. Until then, others become candidates too.
    #[test]
    fn narrow_ranges_measure_how_fast_a_candidate_writes_its_own_vote() {
        let published = published(150, 155);
        assert!(median(150, 155, 5_000) > 2 * published);
        let faster = median(150, 155, 3_000);
        assert!(
            100 * faster.abs_diff(published) <= 12 * published,
            "{faster} instead of {published}"
        );
        assert!(median(150, 155, 0) < 130_000); // nobody else becomes a candidate
    }
}

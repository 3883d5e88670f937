//! Runs the same schedules on the core, raft-rs and noraft. After every step they must agree on terms, leaders, logs, commit indexes and
//! the applied state.

use core_bench::agree::{AnyCluster, Schedule, Step, cluster_of};
use core_bench::core::{Cautious, Paper, Pipelined};
use core_bench::no_raft::NoRaft;
use core_bench::raft_rs::{CautiousRaftRs, RaftRs};
use core_bench::{Durable, View};

fn all_implementations(disks: &[Durable]) -> Vec<Box<dyn AnyCluster>> {
    vec![
        cluster_of::<Paper>(disks),
        cluster_of::<Pipelined>(disks),
        cluster_of::<RaftRs>(disks),
        cluster_of::<NoRaft>(disks),
    ]
}

fn without_noraft(disks: &[Durable]) -> Vec<Box<dyn AnyCluster>> {
    vec![
        cluster_of::<Paper>(disks),
        cluster_of::<Pipelined>(disks),
        cluster_of::<RaftRs>(disks),
    ]
}

/// With PreVote and leader stickiness.
fn cautious(disks: &[Durable]) -> Vec<Box<dyn AnyCluster>> {
    vec![cluster_of::<Cautious>(disks), cluster_of::<CautiousRaftRs>(disks)]
}

fn empty(servers: u64) -> Vec<Durable> {
    vec![Durable::default(); servers as usize]
}

/// Performs a step on all implementations and returns the state that they agree on.
fn take(clusters: &mut [Box<dyn AnyCluster>], step: &Step, so_far: &[Step]) -> Vec<View> {
    clusters.iter_mut().for_each(|cluster| cluster.take(step));
    let agreed = clusters[0].views();
    for cluster in &clusters[1..] {
        let views = cluster.views();
        for (id, (one, other)) in (1..).zip(agreed.iter().zip(&views)) {
            let (first, name) = (clusters[0].name(), cluster.name());
            assert_eq!(
                one, other,
                "server {id} in {first} and in {name} after {so_far:?} {step:?}"
            );
        }
    }
    let reads: Vec<_> = clusters.iter().map(|cluster| cluster.reads()).collect();
    assert!(
        reads.windows(2).all(|pair| pair[0] == pair[1]),
        "{reads:?} after {so_far:?} {step:?}"
    );
    agreed
}

fn play(clusters: &mut [Box<dyn AnyCluster>], steps: &[Step]) -> Vec<View> {
    let mut views = clusters[0].views();
    for (n, step) in steps.iter().enumerate() {
        views = take(clusters, step, &steps[..n]);
    }
    views
}

fn terms(view: &View) -> Vec<u64> {
    view.log.iter().map(|(term, _)| *term).collect()
}

fn leaders(views: &[View]) -> Vec<u64> {
    (1..)
        .zip(views)
        .filter(|(_, view)| view.leads)
        .map(|(id, _)| id)
        .collect()
}

fn elect(id: u64) -> Step {
    Step::Elect(id, vec![])
}

fn propose(id: u64, count: u64) -> Step {
    Step::Propose(id, count, vec![])
}

/// Figure 7: the leader of term 8 on top, and followers (a) to (f).
#[test]
fn figure_7_ends_with_one_log() {
    let logs: [&[u64]; 7] = [
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
        &[1, 1, 1, 4, 4, 5, 5, 6, 6],
        &[1, 1, 1, 4],
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
        &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
        &[1, 1, 1, 4, 4, 4, 4],
        &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
    ];
    let entries = |log: &[u64]| {
        (1..)
            .zip(log)
            .map(|(index, term)| (*term, 100 * term + index))
            .collect()
    };
    let disks = logs.map(|log| Durable {
        term: 7,
        voted_for: None,
        log: entries(log),
    });
    let views = play(&mut all_implementations(&disks), &[elect(1)]);
    assert_eq!(leaders(&views), [1]);
    for view in &views {
        assert_eq!((view.term, view.commit), (8, 11));
        assert_eq!(terms(view), [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8]);
    }
}

/// Figure 8 without the overwritten entry. An entry of an earlier term is committed only together with one of the leader's own term
/// (§5.4.2).
#[test]
fn an_entry_of_an_earlier_term_is_committed_with_one_of_this_term() {
    let alone = vec![(1, 2), (1, 3), (1, 4), (1, 5)];
    let mut clusters = all_implementations(&empty(5));
    let views = play(
        &mut clusters,
        &[
            elect(1),
            Step::Propose(1, 1, alone),
            Step::Cut(1, 3),
            Step::Cut(1, 4),
        ],
    );
    assert_eq!(terms(&views[2]), [1, 1], "heartbeats repair what was lost");
    let views = play(&mut clusters, &[Step::Cut(1, 5), propose(1, 2), Step::Restart(1)]);
    assert_eq!(
        (terms(&views[0]), views[0].commit),
        (vec![1, 1, 1, 1], 0),
        "S1 lost its commit index but not its log"
    );
    let views = play(&mut clusters, &[elect(2)]);
    assert_eq!(
        (leaders(&views), terms(&views[4])),
        (vec![2], vec![1, 1, 1, 1, 2])
    );
    assert!(views[1..].iter().all(|view| view.commit == 5), "{views:?}");
}

#[test]
fn uncommitted_entries_of_a_deposed_leader_are_replaced() {
    let isolate = [Step::Cut(1, 2), Step::Cut(1, 3)];
    let mut clusters = all_implementations(&empty(3));
    play(&mut clusters, &[elect(1), propose(1, 2)]);
    play(&mut clusters, &isolate);
    let views = play(&mut clusters, &[propose(1, 1), elect(2), propose(2, 3)]);
    assert_eq!(leaders(&views), [1, 2]);
    let views = play(&mut clusters, &[Step::Heal(1, 3), Step::Heal(1, 2)]);
    assert_eq!(leaders(&views), [2]);
    assert!(
        views
            .iter()
            .all(|view| terms(view) == [1, 1, 1, 2, 2, 2, 2] && view.commit == 7),
        "{views:?}"
    );
}

#[test]
fn a_candidate_without_a_majority_only_raises_the_term() {
    let mut clusters = all_implementations(&empty(5));
    let cuts = [Step::Cut(1, 2), Step::Cut(1, 3), Step::Cut(1, 4)];
    play(&mut clusters, &cuts);
    let views = play(&mut clusters, &[elect(1)]);
    assert_eq!(leaders(&views), [0; 0]);
    assert_eq!(
        views.iter().map(|view| view.term).collect::<Vec<_>>(),
        [1, 0, 0, 0, 1]
    );
}

/// A server whose log is longer but older must not win an election (§5.4.1).
#[test]
fn nobody_elects_a_longer_but_older_log() {
    let stale_and_long = [
        elect(1),
        Step::Cut(1, 2),
        Step::Cut(1, 3),
        propose(1, 5),
        elect(2),
        propose(2, 1),
        Step::Heal(1, 3),
        Step::Cut(2, 3),
    ];
    let mut clusters = all_implementations(&empty(3));
    let before = play(&mut clusters, &stale_and_long);
    assert_eq!(
        (terms(&before[0]), terms(&before[2])),
        (vec![1; 6], vec![1, 2, 2])
    );
    assert_eq!(before[2].commit, 3);
    let after = play(&mut clusters, &[elect(1)]);
    assert!(!leaders(&after).contains(&1));
    assert_eq!(after[2].log[..3], before[2].log[..3]);
}

/// Runs random schedules and returns the total number of committed entries.
fn random(
    seeds: u64,
    servers: u64,
    cluster: fn(&[Durable]) -> Vec<Box<dyn AnyCluster>>,
    has_reads: bool,
) -> u64 {
    let (mut committed, mut reads) = (0, 0);
    for seed in 0..seeds {
        let mut clusters = cluster(&empty(servers));
        let mut schedule = Schedule::new(seed, servers, has_reads);
        let mut steps = Vec::new();
        let mut views = clusters[0].views();
        for _ in 0..60 {
            let step = schedule.next(&views);
            views = take(&mut clusters, &step, &steps);
            steps.push(step);
        }
        committed += views.iter().map(|view| view.commit).max().unwrap_or(0);
        reads += clusters[0].reads().iter().sum::<u64>();
    }
    assert!(!has_reads || reads > seeds, "{reads} reads were answered");
    committed
}

#[test]
fn all_agree_on_random_schedules_of_3() {
    assert!(random(300, 3, all_implementations, false) > 300 * 10);
}

#[test]
fn all_agree_on_random_schedules_of_5() {
    assert!(random(300, 5, all_implementations, false) > 300 * 10);
}

#[test]
fn the_core_and_raft_rs_agree_on_random_schedules_with_reads_of_3() {
    assert!(random(300, 3, without_noraft, true) > 300 * 10);
}

#[test]
fn the_core_and_raft_rs_agree_on_random_schedules_with_reads_of_5() {
    assert!(random(300, 5, without_noraft, true) > 300 * 10);
}

#[test]
fn the_core_and_raft_rs_agree_on_elections_with_pre_vote() {
    assert!(random(300, 3, cautious, true) > 300 * 10);
    assert!(random(300, 5, cautious, true) > 300 * 10);
}

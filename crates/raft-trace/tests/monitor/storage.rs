//! Tests what survives a crash and a loss of power: afterwards, log and term are those on the disk.

use super::*;

#[test]
fn a_loss_of_power_does_not_count_as_a_deletion() {
    let mut run = Run::of(3);
    run.leads(1, 1)
        .append(1, 1, &[(1, "")])
        .sync(1)
        .append(1, 2, &[(1, "a")]);
    run.lose_power(1).append(1, 1, &[(2, "b")]).is_clean();
}

#[test]
fn the_leader_of_a_term_is_remembered_across_a_loss_of_power() {
    let mut run = Run::of(2);
    run.leads(1, 1).lose_power(1).leads(2, 1);
    assert_eq!(run.broken(), [Property::ElectionSafety]);
}

#[test]
fn only_synced_writes_survive_a_loss_of_power() {
    let mut run = Run::of(2);
    run.append(1, 1, &[(1, "a"), (1, "b")]).sync(1);
    run.truncate(1, 2, 2).append(1, 2, &[(2, "c"), (2, "d")]);
    // The disk still holds a and b. On S1, entry 3 follows b; on S2, it follows c.
    run.lose_power(1).append(1, 3, &[(3, "e")]);
    run.append(2, 1, &[(1, "a"), (2, "c")]).is_clean();
    run.append(2, 3, &[(3, "e")]);
    assert_eq!(run.broken(), [Property::LogMatching]);
}

#[test]
fn all_writes_survive_the_end_of_the_process() {
    let mut run = Run::of(2);
    run.append(1, 1, &[(1, "a")]).sync(1).append(1, 2, &[(2, "b")]);
    run.crash(1).lose_power(1).leads(1, 2).commit(1, 2).is_clean();
}

#[test]
fn a_prefix_of_a_torn_write_is_on_disk() {
    let mut run = Run::of(2);
    run.append(1, 1, &[(1, "a")]).append(1, 2, &[(1, "b"), (1, "c")]);
    run.lose_power_but(1, 1, 1).append(2, 1, &[(1, "a"), (1, "b")]);
    run.commit(2, 2).leads(1, 2).is_clean();
    run.lose_power_but(1, 0, 0).leads(1, 3).is_clean();
}

#[test]
fn a_write_still_under_way_when_the_power_goes_never_reaches_the_disk() {
    let mut run = Run::of(2);
    run.append(2, 1, &[(1, "a")]).commit(2, 1);
    run.append(1, 1, &[(1, "a")])
        .lose_power(1)
        .sync(1)
        .lose_power(1)
        .is_clean();
    run.leads(1, 2);
    assert_eq!(run.broken(), [Property::LeaderCompleteness]);
}

#[test]
fn the_log_a_restarted_server_leads_with_is_the_one_on_its_disk() {
    let mut run = Run::of(3);
    run.leads(1, 1)
        .append(1, 1, &[(1, "a")])
        .sync(1)
        .append(1, 2, &[(1, "b")]);
    let mut kept = Run {
        monitor: run.monitor.clone(),
        ..run
    };
    run.commit(1, 2).lose_power(1).leads(1, 2);
    assert_eq!(run.broken(), [Property::LeaderCompleteness]);
    kept.sync(1).commit(1, 2).lose_power(1).leads(1, 2).is_clean();
}

#[test]
fn the_term_a_server_commits_in_is_that_of_its_disk_after_a_loss_of_power() {
    let mut run = Run::of(3);
    let hard_state = |term| {
        Some(HardState {
            term: Term(term),
            voted_for: None,
        })
    };
    run.follows(1, 4)
        .write(1, hard_state(4), None)
        .sync(1)
        .append(1, 1, &[(1, "a")])
        .sync(1);
    run.follows(1, 9)
        .write(1, hard_state(9), None)
        .lose_power(1)
        .commit(1, 1)
        .leads(2, 5);
    let [violation] = &run.figure_3()[..] else {
        panic!()
    };
    let Evidence::LeaderLacks { committed_in, .. } = violation.evidence else {
        panic!("{violation}")
    };
    assert_eq!(committed_in, Term(4));
}

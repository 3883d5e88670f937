//! What the analysis says in well-known cases, and the figures that the oracle does not try.

use super::analysis_at;
use crate::live_fates::positions::Position;
use raft_core::NodeId;
use raft_session::analysis::{Analysis, ClusterCause, ClusterStatus, ExclusionReason, ReadsStatus};
use raft_session::session::Session;
use raft_trace::{Fate, WorldTime};

fn after(steps: &str) -> Analysis {
    analysis_at(&Position::after(&format!("servers A B C;{steps}")))
}

fn played(text: &str, milliseconds: u64) -> Session {
    let mut session = Session::parse(&format!("raft 1;{text}")).unwrap();
    session.seek(WorldTime(milliseconds * 1_000));
    session
}

#[test]
fn a_healthy_cluster_is_well_at_every_moment() {
    for servers in [1, 2, 3, 5] {
        let mut session = played(
            &format!("servers {servers};@1s load C1 put every 70ms;@2s end"),
            0,
        );
        while session.step_forward() {
            let it = session.analysis().unwrap();
            assert!(
                it.cluster.is_well && it.next_leader.is_well && it.writes.is_well && it.reads.is_well,
                "{:?}: {it:?}",
                session.at()
            );
            assert_eq!((it.cluster.leaderless_us, it.next_leader.unsure), (0, None));
        }
    }
}

#[test]
fn the_leaderless_time_is_that_of_the_timeline() {
    let session = played("@1s crash leader;@2s isolate leader;@3s crash leader", 4_000);
    let outages = session.timeline_lanes(WorldTime(0), session.at(), false).outages;
    assert_eq!(outages.len(), 4);
    let ended: u64 = outages[1..3]
        .iter()
        .map(|outage| outage.to_us - outage.from_us)
        .sum();
    assert_eq!(session.analysis().unwrap().cluster.leaderless_us, ended);
    assert!((100_000..700_000).contains(&after("leader A;crash A;wait 1s").cluster.leaderless_us));
}

#[test]
fn a_change_that_needs_its_new_voters_is_no_outage() {
    for change in ["voters 3;@500ms voters S1 S4 S5", "voters 1;@500ms add S2"] {
        let session = played(
            &format!("servers 5;set pre-vote on;{change};@0ms timeout S1"),
            1_500,
        );
        let lanes = session.timeline_lanes(WorldTime(100_000), session.at(), false);
        assert!(lanes.outages.is_empty(), "{change}");
        assert!(session.leader_history().has_one_reign, "{change}");
    }
}

#[test]
fn a_caption_gives_the_same_leaderless_time() {
    for seed in 1..=10 {
        let position = Position::after(&format!("seed {seed};servers A B C;leader A;crash A;wait 1s;say"));
        let steps = position.scenario.steps.len();
        let caption = raft_session::step_wording::caption(&position.scenario, steps - 1);
        let milliseconds = analysis_at(&position).cluster.leaderless_us / 1_000;
        assert!(
            caption.contains(&format!("After {milliseconds}ms,")),
            "{milliseconds}: {caption}"
        );
    }
}

#[test]
fn heavy_loss_and_failed_elections_are_mentioned() {
    let cluster = |text| played(text, 2_000).analysis().unwrap().cluster;
    let lossy = cluster("@2s set loss 25%");
    assert_eq!(
        (lossy.state, lossy.loss_percent, lossy.is_well),
        (ClusterStatus::Commits, 25, false)
    );
    let hopeless = cluster("@2s set loss 90%");
    assert_eq!(
        (hopeless.state, hopeless.loss_percent),
        (ClusterStatus::NoCommitInTrial, 90)
    );
    // One lost heartbeat is enough for a timeout here.
    assert_eq!(cluster("set heartbeat 140ms;@2s set loss 5%").loss_percent, 5);
    assert_eq!(cluster("@2s set loss 5%").loss_percent, 0);
    let split = cluster("set election-timeout 150ms..150ms");
    assert_eq!(
        (split.state, split.failed_elections, split.is_well),
        (ClusterStatus::NoCommitInTrial, 12, false)
    );
}

#[test]
fn the_cause_names_what_is_wrong() {
    use ClusterCause::*;
    for (steps, cause) in [
        ("crash B;pause C", TooFewRunning),
        ("partition A | B | C", NoMajorityConnected),
        ("crash B;stall C 10s", StalledDisks),
        ("crash B;drop all A->C", Blocked),
        ("cut B->A;cut C->A", PreventsElection),
        ("crash A;set latency 200ms", LateVotes),
        ("cut A->C", Disrupts),
        ("isolate C;timeout C;heal", LaterTerm),
        ("set heartbeat 200ms", LateHeartbeats),
    ] {
        assert_eq!(
            after(&format!("leader A;{steps}")).cluster.cause,
            Some(cause),
            "{steps}"
        );
    }
}

#[test]
fn an_excluded_server_has_its_reason() {
    use ExclusionReason::*;
    for (steps, reason, by) in [
        ("crash A", Down, None),
        ("pause A", Paused, None),
        ("stall A 10s", Stalled, None),
        ("learner A", NotVoter, None),
        ("crash B", NoMajority, Some(2)),
        ("put x=1 to B;crash A B C;restart A B", LogBehind, Some(2)),
        ("cut A->C;cut B->C", HearsLeader, Some(3)),
        ("set latency 200ms", LateVotes, Some(2)),
        ("drop all AppendEntries A->B", CannotCommit, None),
    ] {
        let first = after(&format!("leader C;{steps}")).next_leader.excluded.remove(0);
        assert_eq!(
            (first.servers[0], first.reason, first.by.first().map(|id| id.0)),
            (NodeId(1), reason, by),
            "{steps}"
        );
    }
}

#[test]
fn a_voter_can_win_until_it_knows_that_it_has_become_a_learner() {
    let candidates = |steps| {
        analysis_at(&Position::after(&format!("servers A B C D;leader A;{steps}")))
            .next_leader
            .candidates
    };
    assert!(candidates("learner D until stored").contains(&NodeId(4)));
    assert!(!candidates("learner D").contains(&NodeId(4)));
}

#[test]
fn a_leader_refuses_the_pre_vote_of_its_only_follower() {
    let steps = "set pre-vote on;leader A;crash C;set heartbeat 200ms;drop all AppendEntries A->B";
    assert_eq!(after(steps).cluster.state, ClusterStatus::Stuck);
}

#[test]
fn reads_follow_a_write_that_reaches_two_of_three_servers() {
    use ReadsStatus::*;
    let mut session = played(
        "servers 3;@0ms timeout S1;@100ms isolate S3;@110ms C1 put x=1 via S1;@300ms end",
        0,
    );
    let mut states = Vec::new();
    while session.step_forward() {
        states.push(session.analysis().unwrap().reads.state);
    }
    states.dedup();
    assert_eq!(states, [NothingWritten, Same, Pending, Differ, Stale]);
    let reads = session.analysis().unwrap().reads;
    assert_eq!(reads.answers[0].servers, [NodeId(3)]);
    assert!(!reads.is_well);
}

#[test]
fn a_long_run_lists_its_undecided_writes_first_and_counts_the_rest() {
    let text = "set client-retry never;set client-timeout 100ms;clients 2;@0ms timeout S1;@100ms load C1 put every 100ms via S1;\
        @100ms load C2 put every 100ms via S2;@3s isolate S2;@3s crash S3 S4 S5";
    let session = played(text, 6_000);
    let (line, all) = (session.analysis().unwrap().writes, session.write_fates());
    assert_eq!(line.listed[0].write.verdict.fate, Some(Fate::CanBeLost));
    assert_eq!(line.listed[0].entries[0].servers, [NodeId(1)]);
    for (fate, unlisted) in [
        (Fate::CanBeLost, line.unlisted.can_be_lost),
        (Fate::WillBeLost, line.unlisted.will_be_lost),
        (Fate::Safe, line.unlisted.safe),
    ] {
        let wanted = Vec::from_iter(
            (0..all.len())
                .rev()
                .filter(|i| all[*i].verdict.fate == Some(fate)),
        );
        let listed = line
            .listed
            .iter()
            .filter(|it| it.write.verdict.fate == Some(fate));
        assert_eq!(
            Vec::from_iter(listed.map(|it| it.position as usize)),
            wanted[..10]
        );
        assert_eq!(unlisted, wanted.len() - 10);
    }
}

#[test]
fn read_index_is_only_called_safe_with_the_guarantees_of_raft() {
    assert!(after("leader A;put x=1 to B").reads.is_read_index_safe);
    assert!(!after("leader A;put x=1 to B;wipe B").reads.is_read_index_safe);
    assert!(!after("off commit-majority;leader A").reads.is_read_index_safe);
}

#[test]
fn a_write_is_retried_until_its_client_gives_up() {
    let text = "servers 3;@0ms timeout S1;@100ms crash S2 S3;@200ms C1 put x=1 via S1";
    for (time, is_retried) in [(1_000, true), (3_000, false)] {
        let write = played(text, time).analysis().unwrap().writes.listed.remove(0);
        assert_eq!((write.is_retried, write.is_in_progress), (is_retried, false));
    }
}

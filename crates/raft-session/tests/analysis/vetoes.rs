//! Positions at which reasoning from the state goes wrong, and what the trial must not do. `www/test/unit/stage/analysis-trial.test.ts` has the words.

use super::{analysis_at, oracle};
use crate::live_fates::positions::Position;
use raft_core::NodeId;
use raft_session::analysis::{Analysis, ClusterCause, ClusterStatus, TrialOutcome};
use raft_session::session::Session;
use raft_session::step_wording;
use raft_trace::WorldTime;

const LED: &str = "servers 3;@0ms timeout S1";

fn position(text: &str, milliseconds: u64) -> Position {
    let mut position = Position::after(text);
    position.at = WorldTime(milliseconds * 1_000);
    position
}

/// The analysis, which the oracle must confirm unless it mentions heavy loss.
fn confirmed(text: &str, milliseconds: u64) -> Analysis {
    let position = position(text, milliseconds);
    let analysis = analysis_at(&position);
    for result in oracle::check(&position, &analysis) {
        assert!(
            result.is_ok() || analysis.cluster.loss_percent > 0,
            "{result:?} {position}"
        );
    }
    analysis
}

#[test]
fn a_leader_that_cannot_commit_is_not_said_to() {
    use ClusterStatus::*;
    for (fault, state) in [
        ("@1s set storage write-first;@1s stall S1 60s", NoCommitInTrial),
        ("@1s set storage write-first;@1s stall S1 150ms", NoCommitInTrial),
        ("@1s set storage blocking;@1s stall S1 60s", ReplacedInTrial),
        ("@1s set disk S1 full", ReplacedInTrial),
        ("@1s set disk S2 S3 full", Stuck),
        ("@1s set bandwidth 200B/s", NoCommitInTrial),
        ("@1s set latency 400ms", NoCommitInTrial),
        ("@1s set loss 95%", NoCommitInTrial),
        (
            "@1s set check-quorum on;@1s set quorum-timeout 10ms",
            NoCommitInTrial,
        ),
        (
            "@1s set heartbeat 120ms;@1s set drift S1 -50%;@1s set drift S2 S3 50%",
            CommitsForNow,
        ),
        ("@1s transfer S1->S2", CommitsForNow),
    ] {
        let cluster = confirmed(&format!("{LED};{fault}"), 1_001).cluster;
        assert_eq!((cluster.state, cluster.is_well), (state, false), "{fault}");
    }
}

#[test]
fn a_leader_with_parallel_writes_commits_without_its_own_disk() {
    let cluster = confirmed(&format!("{LED};@1s stall S1 60s"), 1_001).cluster;
    assert_eq!((cluster.state, cluster.spare), (ClusterStatus::Commits, 0));
}

#[test]
fn a_slow_follower_is_not_to_spare() {
    let cluster = confirmed(&format!("{LED};@1s set fsync S3 60s"), 1_001).cluster;
    assert_eq!((cluster.state, cluster.spare), (ClusterStatus::Commits, 0));
    assert_eq!(cluster.servers, [NodeId(3)]);
}

#[test]
fn a_follower_that_cannot_keep_its_leader_in_office_is_not_to_spare() {
    let blocking = "set pre-vote on;set check-quorum on;set storage blocking";
    for (servers, slow, spare, needed) in [
        (3, "S3", 0, 1),
        (5, "S2", 1, 2),
        (5, "S2 S4", 0, 1),
        (7, "S5", 2, 3),
    ] {
        let text = format!("servers {servers};{blocking};@0ms timeout S1;@700ms set fsync {slow} 1s");
        let cluster = confirmed(&text, 1_000).cluster;
        assert_eq!(
            (
                cluster.state,
                cluster.spare,
                cluster.needed_in_trial.len(),
                cluster.is_well
            ),
            (ClusterStatus::Commits, spare, needed, false),
            "{text}"
        );
    }
}

#[test]
fn a_change_that_takes_effect_later_counts_for_the_servers_to_spare() {
    let text = "servers 4;voters 3;set membership when-applied;@0ms timeout S1;@700ms crash S4;@701ms add S4";
    assert_eq!(confirmed(text, 700).cluster.spare, 1);
    assert_eq!(confirmed(text, 710).cluster.spare, 0);
}

#[test]
fn learners_are_not_counted_as_servers_to_spare() {
    let text = "servers 3;voters 1;@0ms timeout S1;@100ms learner S2;@200ms learner S3";
    let cluster = confirmed(text, 500).cluster;
    assert_eq!(
        (cluster.spare, cluster.non_voters),
        (0, vec![NodeId(2), NodeId(3)])
    );
}

#[test]
fn a_stall_is_a_fault_only_if_it_lasts_an_election_timeout() {
    let cluster = |stall| confirmed(&format!("{LED};@700ms stall S2 S3 {stall}"), 5_000).cluster;
    let (short, long) = (cluster("10ms"), cluster("1s"));
    assert_eq!(
        (short.state, short.spare, short.assumes_stall),
        (ClusterStatus::Commits, 1, false)
    );
    assert_eq!((long.state, long.assumes_stall), (ClusterStatus::Stuck, true));
}

#[test]
fn both_leaders_of_a_split_brain_are_named() {
    let text = "servers 5;@0ms timeout S1;@700ms partition S1 S2 S3 | S4 S5;@1500ms recover S4 S5";
    let cluster = confirmed(text, 2_500).cluster;
    assert_eq!(
        (cluster.leader, cluster.rivals),
        (Some(NodeId(4)), vec![NodeId(1)])
    );
    // A leader that is merely cut off commits nothing.
    assert_eq!(
        confirmed(&format!("{LED};@1s isolate S1"), 2_000).cluster.rivals,
        []
    );
}

#[test]
fn an_election_is_decided_once_a_majority_has_voted() {
    let candidates = |until| {
        let position = Position::after(&format!("servers 5;leader S1;crash S1;timeout S2 until {until}"));
        let analysis = analysis_at(&position);
        assert_eq!(oracle::check(&position, &analysis), [const { Ok(()) }; 4]);
        analysis.next_leader.candidates
    };
    assert_eq!(candidates("RequestVote").len(), 4);
    assert_eq!(candidates("RequestVoteReply"), [NodeId(2)]);
}

#[test]
fn a_commit_overrules_stuck() {
    let text = "servers 5;voters 3;set latency S1<->S4..S5 100ms;@0ms timeout S1;@1s voters S1 S4 S5;@1100ms crash S2 S3";
    let cluster = confirmed(text, 1_150).cluster;
    assert_eq!(
        (cluster.leader, cluster.trial),
        (Some(NodeId(1)), TrialOutcome::Overrules)
    );
}

#[test]
fn equal_timeouts_elect_nobody() {
    let start = confirmed("servers 5;set election-timeout 200ms", 100);
    assert_eq!(start.cluster.state, ClusterStatus::NoCommitInTrial);
    let led = confirmed(
        &format!("set election-timeout 200ms;set latency 10ms;{LED}"),
        2_000,
    );
    assert_eq!(led.cluster.state, ClusterStatus::Commits);
    assert_eq!(
        (led.next_leader.no_commit_us, led.next_leader.is_well),
        (2_000_000, false)
    );
}

#[test]
fn a_follower_that_is_about_to_time_out_is_a_threat_without_a_trial() {
    let text = format!("set election-timeout 200ms..201ms;{LED};@1s isolate S3;@1180ms heal");
    let mut causes = Vec::new();
    for milliseconds in (1_180..1_200).step_by(2) {
        let cluster = confirmed(&text, milliseconds).cluster;
        assert_eq!(cluster.trial, TrialOutcome::Agrees, "{milliseconds}");
        causes.push(cluster.cause);
    }
    assert!(causes.contains(&Some(ClusterCause::Disrupts)), "{causes:?}");
}

#[test]
fn a_trial_knows_nothing_of_later_commands() {
    // The last three have no event of their own, and `failover` waits for the next heartbeat.
    for (later, milliseconds) in [
        ("@1001ms crash S1", 1_000),
        ("@1001ms drop all S1->S2;@1001ms drop all S1->S3", 1_000),
        ("@1s failover", 1_000),
        ("@1s end", 1_000),
    ] {
        let mut session = position(&format!("{LED};{later}"), 0).session();
        session.look_ahead(WorldTime(1_001_000), u32::MAX);
        session.seek(WorldTime(milliseconds * 1_000));
        let cluster = session.analysis().unwrap().cluster;
        assert_eq!(
            (cluster.state, cluster.trial),
            (ClusterStatus::Commits, TrialOutcome::Agrees),
            "{later}"
        );
    }
}

#[test]
fn a_trial_needs_no_client() {
    for clients in ["clients 0", "clients 9;set loss C1..C9<->S1..S3 100%"] {
        let cluster = analysis_at(&position(&format!("{clients};{LED}"), 1_000)).cluster;
        assert_eq!(
            (cluster.state, cluster.trial),
            (ClusterStatus::Commits, TrialOutcome::Agrees)
        );
    }
}

#[test]
fn a_trial_does_not_change_the_run() {
    let text = format!(
        "raft 1;set loss 10%;{LED};@0ms load C1 put every 30ms;@300ms stall S1 100ms;@600ms crash leader"
    );
    let (mut analysed, mut untouched) = (Session::parse(&text).unwrap(), Session::parse(&text).unwrap());
    for milliseconds in (0..1_500).step_by(50) {
        analysed.seek(WorldTime(milliseconds * 1_000));
        assert!(analysed.analysis().is_some());
    }
    untouched.seek(analysed.at());
    assert_eq!(analysed.fingerprint(), untouched.fingerprint());
    assert_eq!(analysed.known_until(), untouched.known_until());
    assert_eq!(analysed.scenario().to_string(), untouched.scenario().to_string());
}

#[test]
fn playback_tries_again_after_a_command_or_a_new_leader() {
    let text = format!("raft 1;set storage blocking;{LED};@500ms stall S1 60s;@600ms C1 put x=1 via S1");
    let (mut playing, mut paused) = (Session::parse(&text).unwrap(), Session::parse(&text).unwrap());
    let mut states = Vec::new();
    for milliseconds in (100..1_500).step_by(10) {
        playing.seek(WorldTime(milliseconds * 1_000));
        paused.seek(playing.at());
        let cluster = playing.analysis_while_playing().unwrap().cluster;
        assert_eq!(
            format!("{cluster:?}"),
            format!("{:?}", paused.analysis().unwrap().cluster)
        );
        states.push((cluster.state, cluster.leader == Some(NodeId(1))));
    }
    assert_eq!(states[0], (ClusterStatus::Commits, true));
    assert!(states.contains(&(ClusterStatus::ReplacedInTrial, true)));
    assert_eq!(states.last(), Some(&(ClusterStatus::Commits, false)));
}

#[test]
fn a_large_cluster_cuts_the_trial_short_but_still_shows_a_stalled_leader() {
    let consul =
        "servers 101;set election-timeout 5s..10s;set heartbeat 75ms;set storage write-first;@0ms timeout S1";
    let healthy = analysis_at(&position(consul, 200)).cluster;
    assert_eq!(
        (healthy.state, healthy.trial),
        (ClusterStatus::Commits, TrialOutcome::CutShort)
    );
    let stalled = analysis_at(&position(&format!("{consul};@150ms stall S1 60s"), 200)).cluster;
    assert_eq!(stalled.state, ClusterStatus::NoCommitInTrial);
    assert!(stalled.no_commit_us < 20_000_000);
}

/// What readers are told after the last step.
fn caption(steps: &str) -> String {
    let scenario = Position::after(&format!("servers A B C;{steps};say")).scenario;
    step_wording::caption(&scenario, scenario.steps.len() - 1)
}

#[test]
fn the_result_of_a_wait_has_the_same_vetoes() {
    for (steps, words) in [
        (
            "leader A;set disk B C full;wait 1s",
            "nothing can be committed. B and C have full disks",
        ),
        (
            "set election-timeout 200ms;leader A;crash A;wait 30s",
            "a test committed no write in 2s. The timeouts are too similar",
        ),
        (
            "set storage write-first;leader A;stall A 60s;wait 1s",
            "A still leads term 1, but a test committed no write in 3s. A has a stalled disk",
        ),
        (
            "leader A;set disk A full;wait 1s",
            "in a test it was replaced before it committed a write. A has a full disk",
        ),
    ] {
        let caption = caption(steps);
        assert!(
            caption.contains(words) && !caption.contains("may win"),
            "{caption}"
        );
    }
}

#[test]
fn a_wait_promises_nothing_once_the_trials_have_used_their_budget() {
    let waits = "wait 1ms;".repeat(40);
    let steps = format!("set election-timeout 50s..60s;leader A;{waits}wait 1ms");
    assert!(caption("set election-timeout 50s..60s;leader A;wait 1ms").contains("can commit writes"));
    assert!(caption(&steps).ends_with("After 1ms, A still leads term 1."));
}

#[test]
fn every_term_since_the_last_leader_counts_as_a_failed_election() {
    let position = Position::after("servers 3;leader S1;crash S3;try remove S2;wait 1500ms");
    let session = position.session();
    // The removed S2 starts some of them. The election of term 8 is still open.
    let term = session.state().servers.iter().map(|server| server.term.0).max();
    assert_eq!(
        (term, analysis_at(&position).cluster.failed_elections),
        (Some(8), 6)
    );
}

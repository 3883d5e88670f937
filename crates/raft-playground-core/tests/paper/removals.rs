//! A server that is removed, loses its disk, and is added again in the same term (thesis 3.8, 4.1). Its earlier replies no longer hold.

use super::membership::{cluster_of, refused, settle_with_heartbeats};
use crate::support::*;
use raft_core::{
    Body, Change, ChangeRefusal, Durable, IgnoredBecause, Message, NodeId, Note, Output, ProgressState,
};

const S3: NodeId = NodeId(3);

/// Delivers all messages, and returns copies of those that S3 sent.
fn replies_of_s3(cluster: &mut Cluster) -> Vec<Message> {
    let mut replies = Vec::new();
    cluster.settle_but(|message| {
        if message.from == S3 {
            replies.push(message.clone());
        }
        false
    });
    replies
}

/// S3 returns with an empty disk, and is cut off. No heartbeat starts a round meanwhile.
fn replace_s3(cluster: &mut Cluster, removal: Change, addition: Change) {
    assert_eq!(refused(&cluster.change(1, removal)), None);
    cluster.settle();
    cluster.crash(3);
    cluster.server_mut(3).durable = Durable::default();
    cluster.restart(3);
    cluster.isolate(&[3]);
    assert_eq!(refused(&cluster.change(1, addition)), None);
    cluster.settle();
}

fn assert_ignored(cluster: &mut Cluster, replies: &[Message]) {
    assert!(!replies.is_empty());
    for reply in replies {
        let before = cluster.raft(1).progress().to_vec();
        let ignored = Note::Ignored {
            from: S3,
            because: IgnoredBecause::NothingNew,
        };
        assert_eq!(cluster.receive(reply.clone()), [Output::Note(ignored)]);
        assert_eq!(cluster.raft(1).progress(), before, "{reply:?}");
    }
}

/// S3 has refused a heartbeat and installed a snapshot. Returns its replies too.
fn after_snapshot() -> (Cluster, Vec<Message>) {
    let mut cluster = cluster_of(3, 3);
    cluster.isolate(&[3]);
    cluster.propose(1, "x");
    cluster.settle();
    cluster.compact(1, 2);
    cluster.heal();
    let mut replies = Vec::new();
    for _ in 0..2 {
        cluster.heartbeat(1);
        replies.extend(replies_of_s3(&mut cluster));
    }
    let has = |is_it: fn(&Body) -> bool| replies.iter().any(|reply| is_it(&reply.body));
    assert!(has(|body| matches!(body, Body::InstallSnapshotReply { .. })));
    assert!(has(|body| matches!(
        body,
        Body::AppendEntriesReply { success: false, .. }
    )));
    (cluster, replies)
}

#[test]
fn an_acknowledgement_from_before_the_removal_does_not_count() {
    let voters = |count| Change::Voters((1..=count).map(NodeId).collect());
    for removal in [Change::Remove(S3), voters(2)] {
        for addition in [Change::AddLearner(S3), Change::AddVoter(S3), voters(3)] {
            let mut cluster = cluster_of(3, 3);
            cluster.propose(1, "x");
            let replies = replies_of_s3(&mut cluster);
            replace_s3(&mut cluster, removal.clone(), addition);
            assert_ignored(&mut cluster, &replies);

            cluster.heal();
            settle_with_heartbeats(&mut cluster, 1);
            assert_eq!(cluster.progress(1, 3).1, cluster.commit_index(1));
        }
    }
}

#[test]
fn an_old_acknowledgement_promotes_no_empty_learner() {
    let mut cluster = cluster_of(3, 3);
    cluster.server_mut(1).raft.promote_learners_at(500_000);
    cluster.propose(1, "x");
    let replies = replies_of_s3(&mut cluster);
    replace_s3(&mut cluster, Change::Remove(S3), Change::AddLearner(S3));
    cluster.receive(replies[0].clone());
    let outputs = cluster.change(1, Change::AddVoter(S3));
    assert_eq!(refused(&outputs), Some(ChangeRefusal::NotCaughtUp));
}

#[test]
fn a_server_that_returns_within_one_round_catches_up_without_a_heartbeat() {
    let mut cluster = cluster_of(3, 3);
    for change in [Change::Remove(S3), Change::AddLearner(S3)] {
        cluster.change(1, change);
        cluster.settle();
    }
    assert_eq!(cluster.progress(1, 3).1, 3);
}

#[test]
fn old_refusals_and_snapshot_replies_do_not_count_even_after_a_second_removal() {
    let (mut cluster, replies) = after_snapshot();
    for _ in 0..2 {
        replace_s3(&mut cluster, Change::Remove(S3), Change::AddLearner(S3));
        assert_ignored(&mut cluster, &replies);
    }
}

#[test]
fn a_heartbeat_confirms_a_snapshot_that_was_also_sent_before_the_removal() {
    let (mut cluster, _) = after_snapshot();
    replace_s3(&mut cluster, Change::Remove(S3), Change::AddLearner(S3));
    cluster.heal();
    cluster.heartbeat(1);
    cluster.settle();
    assert_eq!(cluster.raft(1).progress()[1].state(), ProgressState::Snapshot);
    cluster.heartbeat(1);
    cluster.settle();
    assert_eq!(cluster.progress(1, 3).1, 4);
}

#[test]
fn the_reply_to_a_later_snapshot_counts_at_once() {
    let (mut cluster, _) = after_snapshot();
    replace_s3(&mut cluster, Change::Remove(S3), Change::AddLearner(S3));
    cluster.compact(1, 3);
    cluster.heal();
    cluster.heartbeat(1);
    cluster.settle();
    assert_eq!(cluster.progress(1, 3).1, 4);
}

#[test]
fn a_removal_is_forgotten_in_the_next_term_whose_rounds_begin_anew() {
    let mut cluster = cluster_of(3, 3);
    replace_s3(&mut cluster, Change::Remove(S3), Change::AddVoter(S3));
    cluster.heal();
    cluster.elect(2);
    cluster.elect(1);
    cluster.propose(1, "x");
    cluster.settle();
    assert_eq!(cluster.progress(1, 3).1, cluster.raft(1).log().last_index().0);
}

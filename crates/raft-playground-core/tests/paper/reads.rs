//! §8 Client interaction, thesis 6.4: reads that need no log entry.

use crate::support::*;
use raft_core::{Body, Change, Index, NodeId, Output, ReadId, ReadMode, Role, Round};

fn ready(outputs: &[Output]) -> Option<u64> {
    outputs.iter().find_map(|output| match output {
        Output::ReadReady { index, .. } => Some(index.0),
        _ => None,
    })
}

fn refused(outputs: &[Output]) -> Option<Option<u32>> {
    outputs.iter().find_map(|output| match output {
        Output::ReadRefused { leader, .. } => Some(leader.map(|id| id.0)),
        _ => None,
    })
}

fn round(message: &raft_core::Message) -> u64 {
    match message.body {
        Body::AppendEntries { round, .. } | Body::AppendEntriesReply { round, .. } => round.0,
        ref other => panic!("no round in {other:?}"),
    }
}

/// §8: "If the client's first choice is not the leader, that server will reject the client's request and supply information about the most
/// recent leader it has heard from". This applies to reads that only a leader may answer.
#[test]
fn a_read_for_the_leader_is_redirected() {
    let mut cluster = Cluster::led_by_s1(3);
    for mode in [ReadMode::LeaderLocal, ReadMode::Lease] {
        assert_eq!(refused(&cluster.read(2, mode)), Some(Some(1)));
    }
    cluster.timeout(2);
    for mode in [ReadMode::LeaderLocal, ReadMode::Lease, ReadMode::ReadIndex] {
        assert_eq!(
            refused(&cluster.read(2, mode)),
            Some(None),
            "a candidate knows no leader"
        );
    }
}

/// §8: "Read-only operations can be handled without writing anything into the log."
#[test]
fn reads_write_nothing() {
    let mut cluster = Cluster::led_by_s1(3);
    for mode in [
        ReadMode::Stale,
        ReadMode::LeaderLocal,
        ReadMode::ReadIndex,
        ReadMode::Lease,
    ] {
        assert_eq!(written(&cluster.read(1, mode)), None);
    }
    cluster.settle();
    assert_eq!(cluster.answers.len(), 4);
    assert_eq!(cluster.log_terms(1), [1]);
}

/// §8: "with no additional measures, this would run the risk of returning stale data, since the leader responding to the request might have
/// been superseded by a newer leader of which it is unaware". Two read modes take no additional measures.
#[test]
fn stale_and_leader_local_reads_may_be_stale() {
    let mut cluster = Cluster::led_by_s1(3);
    cluster.isolate(&[1]);
    cluster.elect(2);
    cluster.propose(2, "x=1");
    cluster.settle();
    assert_eq!(cluster.committed.len(), 3);
    for mode in [ReadMode::Stale, ReadMode::LeaderLocal] {
        assert_eq!(ready(&cluster.read(1, mode)), Some(1));
    }
    assert_eq!(
        ready(&cluster.read(3, ReadMode::Stale)),
        Some(2),
        "any server answers"
    );
    assert_eq!(ready(&cluster.read(2, ReadMode::LeaderLocal)), Some(3));
}

/// §8: "a leader must have the latest information on which entries are committed. […] To find out, it needs to commit an entry from its
/// term." Thesis 6.4, step 1: "If the leader has not yet marked an entry from its current term committed, it waits until it has done so."
#[test]
fn a_new_leader_waits_for_its_first_commit() {
    let mut cluster = Cluster::of(3);
    cluster.timeout(1);
    cluster.deliver_from(1, 2);
    cluster.deliver_from(2, 1);
    assert_eq!(cluster.role(1), Role::Leader);
    cluster.in_flight.clear();
    cluster.read(1, ReadMode::ReadIndex);
    // S3 refuses the entries but recognises its leader. That is enough to confirm the round.
    let mut refusal = append_reply(3, 1, 1, false, 0);
    if let Body::AppendEntriesReply { round, .. } = &mut refusal.body {
        round.0 = 1;
    }
    assert_eq!(ready(&cluster.receive(refusal)), None);
    cluster.deliver_from(1, 2);
    assert_eq!(
        ready(&cluster.deliver_from(2, 1)),
        None,
        "this includes a round after the read"
    );
    cluster.repair(1);
    assert_eq!(
        cluster.answers,
        [(ReadId(1), Index(1))],
        "together with the commit of its no-op"
    );
}

/// §8: "a leader must check whether it has been deposed before processing a read-only request […] by having the leader exchange
/// heartbeat messages with a majority of the cluster before responding to read-only requests."
#[test]
fn a_read_waits_for_a_majority() {
    let mut cluster = Cluster::led_by_s1(5);
    let outputs = cluster.read(1, ReadMode::ReadIndex);
    let asked: Vec<u32> = sent(&outputs).iter().map(|m| m.to.0).collect();
    assert_eq!((ready(&outputs), asked), (None, vec![2, 3, 4, 5]));
    assert!(sent(&outputs).iter().all(|m| append_parts(m).1.is_empty()));
    cluster.deliver_from(1, 2);
    assert_eq!(ready(&cluster.deliver_from(2, 1)), None, "two of five");
    cluster.deliver_from(1, 3);
    assert_eq!(ready(&cluster.deliver_from(3, 1)), Some(1), "three of five");
    cluster.settle();
    assert_eq!(cluster.answers.len(), 1, "once");
}

/// In a cluster of one, the server is its own majority.
#[test]
fn a_single_server_is_its_own_majority() {
    let mut cluster = Cluster::of(1);
    cluster.elect(1);
    assert_eq!(ready(&cluster.read(1, ReadMode::ReadIndex)), Some(1));
}

/// Thesis 6.4, step 3: "It issues a new round of heartbeats and waits for their acknowledgments". It does so at once, even if a heartbeat is on
/// its way. A reply to that earlier round does not count.
#[test]
fn only_replies_to_a_new_round_count() {
    let mut cluster = Cluster::led_by_s1(3);
    cluster.heartbeat(1);
    cluster.deliver_from(1, 2);
    assert_eq!(sent(&cluster.read(1, ReadMode::ReadIndex)).len(), 2);
    let outputs = cluster.deliver_from(2, 1);
    assert_eq!((ready(&outputs), sent(&outputs).len()), (None, 0));
    cluster.settle();
    assert_eq!(cluster.answers, [(ReadId(1), Index(1))]);
}

/// Thesis 6.4, step 3: a repeated reply to the round before the read does not count either.
#[test]
fn a_repeated_reply_does_not_count() {
    let mut cluster = Cluster::led_by_s1(3);
    cluster.heartbeat(1);
    cluster.deliver_from(1, 2);
    let answer = cluster.intercept(1).remove(0);
    cluster.receive(answer.clone());
    cluster.settle();
    cluster.read(1, ReadMode::ReadIndex);
    assert_eq!(ready(&cluster.receive(answer)), None);
}

/// Every AppendEntries carries the number of the latest round. The reply returns that number, whether it is a success or a refusal.
#[test]
fn replies_carry_the_round_of_the_request() {
    let mut cluster = Cluster::led_by_s1(3);
    for expected in [3, 4] {
        let outputs = cluster.heartbeat(1);
        assert!(sent(&outputs).iter().all(|m| round(m) == expected));
        let outputs = cluster.deliver_from(1, 2);
        assert_eq!(round(only_message(&outputs)), expected);
        cluster.settle();
    }
    let mut request = append(1, 2, 1, (9, 1), &[], 0);
    if let Body::AppendEntries { round, .. } = &mut request.body {
        round.0 = 7;
    }
    let outputs = cluster.receive(request);
    assert!(!append_result(&outputs).0);
    assert_eq!(round(only_message(&outputs)), 7);
}

/// Thesis 6.4: "it can use a single round of heartbeats for any number of read-only queries that it has accumulated".
#[test]
fn one_round_serves_all_waiting_reads() {
    let mut cluster = Cluster::led_by_s1(3);
    cluster.read(1, ReadMode::ReadIndex);
    for _ in 0..10 {
        assert_eq!(cluster.read(1, ReadMode::ReadIndex), [], "a round is in progress");
    }
    cluster.deliver_from(1, 2);
    let outputs = cluster.deliver_from(2, 1);
    assert_eq!(cluster.answers.len(), 1);
    assert_eq!(sent(&outputs).len(), 2, "one more round for all others");
    cluster.settle();
    assert_eq!(cluster.answers.len(), 11);
    let in_order: Vec<u64> = cluster.answers.iter().map(|(id, _)| id.0).collect();
    assert!(in_order.is_sorted());
}

/// If a round of heartbeats is lost, the next heartbeat replaces it.
#[test]
fn the_next_heartbeat_replaces_a_lost_round() {
    let mut cluster = Cluster::led_by_s1(3);
    cluster.read(1, ReadMode::ReadIndex);
    cluster.in_flight.clear();
    cluster.heartbeat(1);
    cluster.settle();
    assert_eq!(cluster.answers.len(), 1);
}

/// A deposed leader refuses the reads that wait.
#[test]
fn a_deposed_leader_refuses_waiting_reads() {
    let mut cluster = Cluster::led_by_s1(3);
    cluster.read(1, ReadMode::ReadIndex);
    let outputs = cluster.receive(append(2, 1, 2, (1, 1), &[2], 0));
    assert_eq!(refused(&outputs), Some(Some(2)), "and names the leader");
    assert_eq!(cluster.answers, []);
}

/// Thesis 6.4: "the follower could issue a request to the leader that just asked for a current readIndex (the leader would execute
/// steps 1–3 above); the follower could then execute steps 4 and 5 on its own state machine".
#[test]
fn a_follower_asks_its_leader() {
    let mut cluster = Cluster::led_by_s1(3);
    cluster.propose(1, "x=1");
    cluster.settle();
    assert_eq!((cluster.commit_index(1), cluster.commit_index(2)), (2, 1));
    let outputs = cluster.read(2, ReadMode::ReadIndex);
    let question = only_message(&outputs).clone();
    assert_eq!(
        (question.to, question.body),
        (NodeId(1), Body::ReadIndex { id: ReadId(1) })
    );
    let outputs = cluster.deliver_from(2, 1);
    assert_eq!(sent(&outputs).len(), 2, "a round of heartbeats");
    cluster.deliver_from(1, 3);
    let outputs = cluster.deliver_from(3, 1);
    let answer = Body::ReadIndexReply {
        id: ReadId(1),
        index: Some(Index(2)),
    };
    assert_eq!(only_message(&outputs).body, answer);
    cluster.settle();
    assert_eq!(
        cluster.answers,
        [(ReadId(1), Index(2))],
        "S2 has not applied it yet"
    );
}

/// Thesis 6.4: a follower that receives such a request says that it does not lead. The read is not refused: the next leader answers it.
#[test]
fn a_follower_asks_the_next_leader() {
    let mut cluster = Cluster::led_by_s1(3);
    cluster.read(2, ReadMode::ReadIndex);
    let question = cluster.intercept(1).remove(0);
    cluster.elect(3);
    assert_eq!(cluster.answers, [(ReadId(1), Index(2))]);
    let outputs = cluster.receive(question);
    let refusal = Body::ReadIndexReply {
        id: ReadId(1),
        index: None,
    };
    assert_eq!(only_message(&outputs).body, refusal);
    assert_eq!(cluster.deliver_from(1, 2), [], "the answer is known");
}

/// Thesis 6.4: a follower that becomes leader itself answers the reads about which it had asked its predecessor.
#[test]
fn a_follower_that_is_elected_answers_its_own_reads() {
    let mut cluster = Cluster::led_by_s1(3);
    cluster.crash(1);
    cluster.read(2, ReadMode::ReadIndex);
    cluster.read(2, ReadMode::ReadIndex);
    cluster.elect(2);
    let answers = [(ReadId(1), Index(2)), (ReadId(2), Index(2))];
    assert_eq!(cluster.answers, answers);
}

/// Thesis 4.2.2: a leader that removes itself leads until that is committed. Until then it answers its followers' reads, although they no longer
/// count it as a member. The reads that it can no longer answer wait for its successor.
#[test]
fn reads_survive_that_the_leader_removes_itself() {
    let mut cluster = Cluster::led_by_s1(3);
    for id in [2, 3] {
        cluster.server_mut(id).disk_is_instant = false;
    }
    cluster.change(1, Change::Remove(NodeId(1)));
    cluster.settle();
    cluster.read(2, ReadMode::ReadIndex);
    cluster.settle();
    assert_eq!(
        cluster.answers,
        [(ReadId(1), Index(1))],
        "the removal is not durable yet"
    );
    cluster.read(2, ReadMode::ReadIndex);
    let question = cluster.intercept(1).remove(0);
    for id in [2, 3] {
        cluster.sync_all(id);
        cluster.server_mut(id).disk_is_instant = true;
    }
    cluster.settle();
    assert_eq!(cluster.role(1), Role::Follower);
    cluster.receive(question);
    cluster.settle();
    assert_eq!(cluster.answers.len(), 1, "S1 no longer leads");
    cluster.elect(3);
    assert_eq!(cluster.answers[1..], [(ReadId(2), Index(3))]);
}

/// Thesis 6.4: a leader that is deposed before it could answer its followers' reads refuses them.
#[test]
fn a_deposed_leader_refuses_reads_of_its_followers() {
    let mut cluster = Cluster::led_by_s1(3);
    cluster.read(2, ReadMode::ReadIndex);
    cluster.deliver_from(2, 1);
    let outputs = cluster.receive(append(3, 1, 2, (1, 1), &[2], 0));
    let refusal = Body::ReadIndexReply {
        id: ReadId(1),
        index: None,
    };
    assert!(
        sent(&outputs)
            .iter()
            .any(|m| m.to == NodeId(2) && m.body == refusal)
    );
}

/// Thesis 6.4: a read that waits for the leader's first commit needs only one round of heartbeats.
#[test]
fn a_read_that_waits_for_an_entry_takes_one_round() {
    let mut cluster = Cluster::with_logs(&[(1, &[]), (1, &[]), (1, &[])]);
    cluster.timeout(1);
    cluster.receive(vote_reply(2, 1, 2, true));
    assert_eq!(sent(&cluster.read(1, ReadMode::ReadIndex)).len(), 2);
    for answered in [1, 2] {
        let mut answer = append_reply(2, 1, 2, true, 0);
        if let Body::AppendEntriesReply { round, .. } = &mut answer.body {
            *round = Round(answered);
        }
        assert_eq!(sent(&cluster.receive(answer)).len(), 0);
    }
    cluster.receive(append_reply(2, 1, 2, true, 1));
    assert_eq!(cluster.answers, [(ReadId(1), Index(1))]);
}

/// Thesis 6.4: only a new round of heartbeats confirms a read. The refusal of a heartbeat from the leader's earlier term carries the current
/// term, but says nothing about the current rounds or about the follower's log.
#[test]
fn the_refusal_of_an_earlier_terms_heartbeat_confirms_nothing() {
    let mut cluster = Cluster::of(3);
    cluster.elect(1);
    cluster.heartbeat(1);
    let old = cluster.intercept(2).remove(0);
    cluster.crash_and_restart(1);
    cluster.elect(1);
    let refusal = only_message(&cluster.receive(old.clone())).clone();
    assert_eq!((refusal.term.0, round(&refusal)), (2, 0));

    let asked = cluster.read(1, ReadMode::ReadIndex);
    assert_eq!(
        round(sent(&asked)[0]),
        round(&old),
        "both terms have a round with this number"
    );
    let before = cluster.raft(1).clone();
    let outputs = cluster.receive(refusal);
    assert!(ready(&outputs).is_none() && sent(&outputs).is_empty());
    assert_eq!(*cluster.raft(1), before);
}

/// A server that cannot lead the current term cannot mistake the refusal either, so it learns which request was refused.
#[test]
fn the_refusal_for_a_replaced_leader_names_its_request() {
    let mut cluster = Cluster::led_by_s1(3);
    cluster.heartbeat(1);
    let old = cluster.intercept(2).remove(0);
    cluster.elect(3);
    let outputs = cluster.receive(old.clone());
    assert_eq!(append_result(&outputs), (false, 1));
    assert_eq!(round(only_message(&outputs)), round(&old));
}

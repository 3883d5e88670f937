//! Thesis 4.2.3, 6.2, 9.6.

use super::{Proof, led_with, of};
use crate::support::*;
use raft_core::{Body, Duration, Index, Message, NodeId, Role, Rule, Rules, Term};

pub(crate) const PROOFS: &[Proof] = &[
    (Rule::PreVote, pre_vote),
    (Rule::PreVoteAnswered, pre_vote_answered),
    (Rule::PreVoteStickiness, pre_vote_stickiness),
    (Rule::LeaderStickiness, leader_stickiness),
    (Rule::CheckQuorum, check_quorum),
];

const TICK: Duration = Duration::millis(50);

/// S3 was disconnected for a while and returns.
fn pre_vote(rules: Rules) {
    let mut cluster = led_with(3, rules, |config| config.pre_vote = true);
    cluster.isolate(&[3]);
    for _ in 0..20 {
        tick(&mut cluster, |_| false);
    }
    cluster.heal();
    for _ in 0..4 {
        tick(&mut cluster, |_| false);
    }
    assert_eq!(
        (cluster.term(1), cluster.role(3)),
        (1, Role::Follower),
        "Progress"
    );
}

/// S3 is down. S1 has the longer log, S2 the later term.
fn pre_vote_answered(rules: Rules) {
    let mut cluster = of(&[(3, &[1, 1]), (5, &[1]), (0, &[])], rules, |config| {
        config.pre_vote = true;
    });
    cluster.crash(3);
    for _ in 0..10 {
        for id in [1, 2] {
            if cluster.leaders() == 0 {
                cluster.expire(id);
                cluster.settle();
            }
        }
    }
    assert!(cluster.leaders() > 0, "Progress");
}

/// S1 cannot reach S3, though S2 can.
fn pre_vote_stickiness(rules: Rules) {
    let mut cluster = led_with(3, rules, |config| config.pre_vote = true);
    for _ in 0..20 {
        tick(&mut cluster, |m| (m.from, m.to) == (NodeId(1), NodeId(3)));
    }
    assert_eq!((cluster.role(1), cluster.term(1)), (Role::Leader, 1), "Progress");
}

/// S3 receives no messages, but the others receive its messages. The same happens with a removed server that does not know of its removal.
fn leader_stickiness(rules: Rules) {
    let mut cluster = led_with(3, rules, |config| config.stickiness = true);
    for _ in 0..20 {
        tick(&mut cluster, |m| m.to == NodeId(3));
    }
    assert_eq!((cluster.role(1), cluster.term(1)), (Role::Leader, 1), "Progress");
}

/// S1 receives no messages, but the others receive its messages.
fn check_quorum(rules: Rules) {
    let mut cluster = led_with(3, rules, |config| {
        config.check_quorum = true;
        config.pre_vote = true;
    });
    let committed = cluster.committed.len();
    for _ in 0..40 {
        tick(&mut cluster, |m| m.to == NodeId(1));
        for id in cluster.ids() {
            cluster.propose(id, "x=1");
        }
    }
    assert!(cluster.committed.len() > committed + 1, "Progress");
}

/// 50 ms pass. Leaders send heartbeats, due timers fire, and all messages arrive except the lost ones.
fn tick(cluster: &mut Cluster, lost: impl Fn(&Message) -> bool) {
    for id in cluster.ids() {
        if cluster.role(id) == Role::Leader {
            cluster.heartbeat(id);
        } else if cluster.is_due(id) {
            cluster.timeout(id);
        }
        cluster.settle_but(&lost);
    }
    cluster.wait(TICK);
}

/// Without the rule, a server gets no reply only if the election that it asks about would be in an earlier term.
#[test]
fn without_pre_vote_answered_requests_in_the_current_term_still_get_replies() {
    let rules = Rules::ALL.without(Rule::PreVoteAnswered);
    let mut cluster = of(&[(3, &[]), (3, &[])], rules, |_| {});
    for (term, answers) in [(1, 0), (2, 1), (3, 1), (4, 1)] {
        let question = Message {
            body: Body::PreVote {
                last_log_index: Index(0),
                last_log_term: Term(0),
            },
            ..vote_reply(1, 2, term, false)
        };
        assert_eq!(sent(&cluster.receive(question)).len(), answers, "term {term}");
    }
}

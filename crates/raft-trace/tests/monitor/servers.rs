//! Tests the checks of durability, terms, votes, commit indexes, disks and configurations. Each has a trace that
//! violates the property and a similar one that does not.

use super::Run;
use raft_core::{
    Append, Body, Configuration, Entry, HardState, Index, Message, NodeId, Note, Payload, Role, Round, Term,
    Write, WriteId,
};
use raft_trace::{Event, Evidence, MessageId, Packet, Property, Violation, WorldTime};
use std::sync::Arc;

const S1: NodeId = NodeId(1);
const S2: NodeId = NodeId(2);
const S3: NodeId = NodeId(3);

impl Run {
    fn says(&mut self, from: u32, to: u32, term: u64, body: Body) -> &mut Run {
        let message = Message {
            from: NodeId(from),
            to: NodeId(to),
            term: Term(term),
            body,
        };
        let arrives = WorldTime(u64::from(self.events) * 10 + 5);
        self.see(Event::Sent {
            message: MessageId(0),
            packet: Packet::Raft { message },
            arrives,
        })
    }

    fn votes(&mut self, from: u32, to: u32, term: u64) -> &mut Run {
        self.says(from, to, term, Body::RequestVoteReply { granted: true })
    }

    fn acknowledges(&mut self, from: u32, term: u64, through: u64) -> &mut Run {
        let body = Body::AppendEntriesReply {
            success: true,
            index: Index(through),
            conflict: None,
            round: Round(0),
        };
        self.says(from, 1, term, body)
    }

    /// Makes the server's term and vote durable.
    fn has(&mut self, server: u32, term: u64, vote: Option<u32>) -> &mut Run {
        let hard_state = HardState {
            term: Term(term),
            voted_for: vote.map(NodeId),
        };
        self.follows(server, term);
        if let Some(candidate) = hard_state.voted_for {
            self.note(server, Note::VoteGranted { candidate });
        }
        self.write(server, Some(hard_state), None).sync(server)
    }

    /// Puts the same entries of term 1 on the disks of these servers.
    fn hold(&mut self, servers: &[u32], entries: &[(u64, &str)]) -> &mut Run {
        for server in servers {
            self.append(*server, 1, entries).sync(*server);
        }
        self
    }

    fn stops(&mut self, server: u32) -> &mut Run {
        let (server, through, entries) = (NodeId(server), WriteId(0), 0);
        self.see(Event::PoweredOff {
            server,
            through,
            entries,
        })
    }

    fn configures(&mut self, leader: u32, term: u64, index: u64, configuration: &Configuration) -> &mut Run {
        let entry = Entry {
            term: Term(term),
            payload: Payload::Configuration(Arc::new(configuration.clone())),
        };
        let append = Append {
            first: Index(index),
            entries: vec![entry].into(),
        };
        self.write(leader, None, Some(append))
    }

    fn all(&self) -> &[Violation] {
        self.monitor.violations()
    }

    #[track_caller]
    fn whole(&mut self) -> &mut Run {
        assert_eq!(self.all(), []);
        self
    }

    /// The run so far violates this property and no other.
    #[track_caller]
    fn breaks(&self, evidence: &Evidence, sentence: &str) {
        let [violation] = self.all() else {
            panic!("{:?}", self.all());
        };
        assert_eq!(violation.evidence, *evidence);
        assert_eq!(violation.to_string(), sentence);
    }

    fn properties(&self) -> Vec<Property> {
        self.all().iter().map(Violation::property).collect()
    }
}

// Durability: after a crash, a server still has what it told other servers.

#[test]
fn a_term_told_is_on_disk_after_a_crash() {
    let mut run = Run::of(3);
    run.has(1, 3, None)
        .says(1, 2, 3, Body::TimeoutNow)
        .lose_power(1)
        .whole();
    run.follows(1, 4).says(1, 2, 4, Body::TimeoutNow).stops(1).breaks(
        &Evidence::TermForgotten {
            server: S1,
            told: Term(4),
            on_disk: Term(3),
        },
        "Durability is violated: S1 told other servers that it was in term 4, but its disk only has term 3.",
    );
}

#[test]
fn a_vote_told_is_on_disk_after_a_crash() {
    let mut run = Run::of(3);
    run.has(1, 3, Some(2)).votes(1, 2, 3).lose_power(1).whole();
    run.has(1, 4, None).note(1, Note::VoteGranted { candidate: S3 });
    run.votes(1, 3, 4).stops(1).breaks(
        &Evidence::VoteForgotten {
            server: S1,
            term: Term(4),
            candidate: S3,
        },
        "Durability is violated: S1 voted for S3 in term 4, but this vote is not on its disk.",
    );
}

#[test]
fn an_entry_acknowledged_is_on_disk_after_a_crash() {
    let mut run = Run::of(3);
    run.has(2, 1, None).hold(&[2], &[(1, "a"), (1, "b")]);
    run.acknowledges(2, 1, 2)
        .append(2, 3, &[(1, "c")])
        .lose_power(2)
        .whole();
    run.append(2, 3, &[(1, "c")]).acknowledges(2, 1, 3).stops(2).breaks(
        &Evidence::EntryForgotten {
            server: S2,
            index: Index(3),
            term: Term(1),
        },
        "Durability is violated: S2 acknowledged all entries up to the one of term 1 at index 3, but its disk does not have all of them.",
    );
}

#[test]
fn replaced_entries_are_no_longer_promised() {
    let mut run = Run::of(3);
    run.has(2, 1, None).hold(&[2], &[(1, "a"), (1, "b")]);
    run.acknowledges(2, 1, 2).has(2, 2, None);
    run.truncate(2, 2, 2)
        .append(2, 2, &[(2, "x")])
        .sync(2)
        .lose_power(2)
        .whole();
    // A late acknowledgement of entries that have been replaced does not count.
    run.append(2, 3, &[(2, "z")])
        .acknowledges(2, 1, 3)
        .lose_power(2)
        .whole();
}

// MonotonicTerm: a server's term never decreases.

#[test]
fn a_term_does_not_go_back_while_a_server_runs() {
    let mut run = Run::of(3);
    run.follows(1, 2).follows(2, 1).follows(1, 2).whole();
    run.follows(1, 1).breaks(
        &Evidence::TermWentBack {
            server: S1,
            term: Term(1),
            before: Term(2),
        },
        "MonotonicTerm is violated: S1 is in term 1, although it was in term 2 before.",
    );
}

#[test]
fn a_term_that_was_not_sent_may_be_forgotten() {
    let mut run = Run::of(3);
    run.has(1, 1, None)
        .follows(1, 2)
        .lose_power(1)
        .follows(1, 1)
        .whole();
}

#[test]
fn a_server_does_not_start_again_or_speak_in_an_earlier_term_than_it_told() {
    let mut run = Run::of(3);
    run.follows(1, 2).says(1, 2, 2, Body::TimeoutNow).lose_power(1);
    assert_eq!(run.properties(), [Property::Durability, Property::MonotonicTerm]);
    let mut run = Run::of(3);
    run.says(1, 2, 2, Body::TimeoutNow)
        .says(1, 2, 2, Body::TimeoutNow)
        .whole();
    run.says(1, 3, 1, Body::TimeoutNow);
    assert_eq!(run.properties(), [Property::MonotonicTerm]);
}

// OneVotePerTerm: a server votes for at most one candidate in a term.

#[test]
fn once_a_term_has_its_leader_only_the_votes_for_it_must_stand() {
    let mut run = Run::of(5);
    run.votes(4, 2, 1).votes(5, 1, 1);
    let (role, term) = (Role::Leader, Term(1));
    run.note(1, Note::Became { role, term })
        .votes(4, 3, 1)
        .votes(4, 1, 1)
        .whole();
    run.votes(5, 3, 1);
    assert_eq!(run.properties(), [Property::OneVotePerTerm]);
}

#[test]
fn a_refusal_promises_no_term_and_may_carry_an_old_one() {
    let refusal = || Body::RequestVoteReply { granted: false };
    let mut run = Run::of(3);
    run.has(1, 2, None)
        .says(1, 2, 2, Body::TimeoutNow)
        .says(1, 2, 0, refusal());
    run.follows(1, 3).says(1, 2, 3, refusal()).lose_power(1).whole();
}

#[test]
fn a_vote_may_be_repeated_but_not_given_to_another_candidate() {
    let mut run = Run::of(3);
    run.votes(1, 2, 1).votes(1, 2, 1).votes(3, 1, 1).votes(1, 3, 2);
    run.says(1, 3, 2, Body::RequestVoteReply { granted: false })
        .whole();
    run.votes(1, 2, 2).breaks(
        &Evidence::VotedTwice {
            server: S1,
            term: Term(2),
            first: S3,
            second: S2,
        },
        "OneVotePerTerm is violated: S1 voted for both S3 and S2 in term 2.",
    );
}

#[test]
fn a_vote_of_long_ago_still_counts() {
    let mut run = Run::of(3);
    run.votes(1, 2, 1).votes(1, 2, 2).votes(1, 3, 1);
    assert_eq!(run.properties(), [Property::OneVotePerTerm]);
}

#[test]
fn a_candidates_own_vote_counts_and_a_pre_vote_does_not() {
    let counts = |role| {
        let mut run = Run::of(3);
        run.has(1, 1, Some(2)).votes(1, 2, 1).becomes(1, role, 1);
        run.note(1, Note::VoteCounted { voter: S3 });
        run.note(1, Note::VoteCounted { voter: S1 });
        run.properties()
    };
    assert_eq!(counts(Role::PreCandidate), []);
    assert_eq!(counts(Role::Candidate), [Property::OneVotePerTerm]);
}

// MonotonicCommit: the commit index of a running server never decreases, and committed entries stay in its log.

#[test]
fn a_commit_index_goes_back_only_in_a_crash() {
    let mut run = Run::of(3);
    run.hold(&[1, 2], &[(1, "a"), (1, "b")]);
    run.commit(2, 2).commit(2, 2).lose_power(2).commit(2, 1).whole();
    run.commit(2, 2).commit(2, 1).breaks(
        &Evidence::CommitWentBack {
            server: S2,
            from: Index(2),
            to: Index(1),
        },
        "MonotonicCommit is violated: The commit index of S2 went back from 2 to 1.",
    );
}

#[test]
fn committed_entries_stay_in_the_log() {
    let mut run = Run::of(3);
    run.hold(&[1, 2], &[(1, "a"), (1, "b"), (1, "c")]);
    run.commit(2, 2)
        .truncate(2, 3, 3)
        .append(2, 2, &[(1, "b"), (2, "d")])
        .whole();
    run.truncate(2, 2, 3).breaks(
        &Evidence::CommittedRemoved {
            server: S2,
            from: Index(2),
            committed: Index(2),
        },
        "MonotonicCommit is violated: S2 removed its log entries from index 2 on, although it knew that all entries up to index 2 were committed.",
    );
}

// QuorumDurability: a committed entry is on the disks of a majority.

#[test]
fn a_committed_entry_is_on_the_disks_of_a_majority() {
    let run = |on_disk: &[u32], in_memory: &[u32]| {
        let mut run = Run::of(5);
        run.hold(on_disk, &[(1, "a"), (1, "b")]);
        in_memory.iter().for_each(|id| {
            run.append(*id, 1, &[(1, "a"), (1, "b")]);
        });
        run.leads(1, 1).commit(1, 2);
        run
    };
    run(&[1, 2, 5], &[]).whole();
    run(&[1, 2], &[3, 4, 5]).breaks(
        &Evidence::NotOnDisks {
            server: S1,
            index: Index(2),
            disks: 2, unsynced: 0,
            voters: 5,
        },
        "QuorumDurability is violated: S1 committed the entry at index 2, which was then on the disks of only 2 of 5 voters.",
    );
}

#[test]
fn another_entry_at_the_same_index_is_a_different_one() {
    let mut run = Run::of(3);
    run.hold(&[1], &[(1, "a")]).hold(&[2], &[(2, "a")]).commit(1, 1);
    assert_eq!(run.properties(), [Property::QuorumDurability]);
}

#[test]
fn a_committed_entry_stays_on_the_disks_of_a_majority() {
    let mut run = Run::of(3);
    run.hold(&[1, 2], &[(1, "a")]).commit(1, 1);
    run.hold(&[3], &[(1, "a"), (1, "b")]).lose_power(1).whole();
    // The entry that S3 now has makes up for the one that S1 loses.
    run.append(1, 1, &[(2, "x")]).sync(1).whole();
    run.append(3, 1, &[(2, "x")]).sync(3).breaks(
        &Evidence::LostFromDisk {
            server: S3,
            index: Index(1),
            disks: 1, unsynced: 0,
            voters: 3,
        },
        "QuorumDurability is violated: S3 lost the committed entry at index 1, which was then on the disks of only 1 of 3 voters.",
    );
}

fn voters(ids: &[u32]) -> Configuration {
    Configuration::of(&ids.iter().copied().map(NodeId).collect::<Vec<_>>())
}

fn joint(before: &[u32], after: &[u32]) -> Configuration {
    Configuration {
        outgoing: voters(before).voters,
        ..voters(after)
    }
}

/// S1 leads term 1 with three voters, and its no-op is committed. S4 and S5 are spare.
fn three_of_five() -> Run {
    let mut run = Run::among(5, 3);
    run.leads(1, 1).hold(&[1, 2, 3], &[(1, "")]).commit(1, 1);
    run
}

#[test]
fn a_joint_configuration_needs_both_majorities_of_disks_also_to_be_left() {
    let leave = |on_disk: &[u32]| {
        let mut run = three_of_five();
        run.configures(1, 1, 2, &joint(&[1, 2, 3], &[1, 4, 5])).sync(1);
        for id in on_disk {
            run.append(*id, 1, &[(1, "")]);
            run.configures(*id, 1, 2, &joint(&[1, 2, 3], &[1, 4, 5]))
                .sync(*id);
        }
        run.configures(1, 1, 3, &voters(&[1, 4, 5])).commit(1, 2);
        run
    };
    leave(&[2, 4]).whole();
    leave(&[4, 5]).breaks(
        &Evidence::NotOnDisks {
            server: S1,
            index: Index(2),
            disks: 1, unsynced: 0,
            voters: 3,
        },
        "QuorumDurability is violated: S1 committed the entry at index 2, which was then on the disks of only 1 of 3 voters.",
    );
}

#[test]
fn a_joint_configuration_applies_only_to_the_commit_that_leaves_it() {
    let mut run = three_of_five();
    for id in [1, 2, 4] {
        if id == 4 {
            run.append(4, 1, &[(1, "")]);
        }
        run.configures(id, 1, 2, &joint(&[1, 2, 3], &[1, 4, 5])).sync(id);
    }
    // S1 is the last to learn of the commit. After that, the new configuration needs its own majority.
    run.commit(2, 2)
        .configures(1, 1, 3, &voters(&[1, 4, 5]))
        .commit(1, 2);
    run.configures(4, 1, 3, &voters(&[1, 4, 5])).sync(4).sync(1);
    run.commit(1, 3).whole();
}

// ConfigurationOverlap: every majority of one configuration shares a server with every majority of the next.

#[test]
fn majorities_overlap_after_changing_one_server_but_not_two() {
    for next in [&[1, 2, 3, 4][..], &[1, 2], &[2, 3], &[1, 2, 3]] {
        three_of_five().configures(1, 1, 2, &voters(next)).whole();
    }
    three_of_five().configures(1, 1, 2, &voters(&[1, 2, 3, 4, 5])).breaks(
        &Evidence::MajoritiesApart {
            leader: S1,
            index: Index(2),
            before: Arc::new(voters(&[1, 2, 3])),
            after: Arc::new(voters(&[1, 2, 3, 4, 5])),
        },
        "ConfigurationOverlap is violated: S1 changed the voters from S1, S2, S3 to S1, S2, S3, S4, S5 at index 2, but these configurations have majorities without a common server.",
    );
    three_of_five()
        .configures(1, 1, 2, &joint(&[1, 2, 3], &[3, 4, 5]))
        .whole();
}

#[test]
fn a_change_waits_for_the_one_before() {
    let mut run = three_of_five();
    run.configures(1, 1, 2, &voters(&[1, 2, 3, 4]));
    let learner = Configuration {
        learners: vec![NodeId(5)],
        ..voters(&[1, 2, 3, 4])
    };
    run.configures(1, 1, 3, &learner).whole();
    run.configures(1, 1, 4, &voters(&[1, 2, 3])).breaks(
        &Evidence::ChangedTooEarly {
            leader: S1,
            term: Term(1),
            index: Index(4),
            pending: Some(Index(3)),
        },
        "ConfigurationOverlap is violated: S1 changed the voters at index 4 before the change at index 3 was committed.",
    );
}

#[test]
fn a_change_waits_for_something_of_the_leaders_term() {
    let change = |committed: bool| {
        let mut run = three_of_five();
        run.leads(2, 2).commit(2, 1);
        run.append(2, 2, &[(2, "")]).sync(2);
        if committed {
            run.append(3, 2, &[(2, "")]).sync(3).commit(2, 2);
        }
        run.configures(2, 2, 3, &voters(&[2, 3]));
        run
    };
    change(true).whole();
    change(false).breaks(
        &Evidence::ChangedTooEarly {
            leader: S2,
            term: Term(2),
            index: Index(3),
            pending: None,
        },
        "ConfigurationOverlap is violated: S2 changed the voters at index 3 before an entry of its own term 2 was committed.",
    );
}

#[test]
fn a_leader_may_leave_a_joint_configuration_if_the_next_event_commits_it() {
    let run = || {
        let mut run = three_of_five();
        for id in [1, 2, 4] {
            if id == 4 {
                run.append(4, 1, &[(1, "")]);
            }
            run.configures(id, 1, 2, &joint(&[1, 2, 3], &[3, 4, 1])).sync(id);
        }
        run.configures(1, 1, 3, &voters(&[3, 4, 1]));
        run
    };
    run().whole().commit(1, 2).whole();
    run().whole().commit(1, 1);
    let mut too_early = run();
    too_early.stops(5);
    assert_eq!(too_early.properties(), [Property::ConfigurationOverlap]);
}

#[test]
fn a_follower_is_not_blamed_for_its_leaders_configuration() {
    let mut run = three_of_five();
    run.configures(2, 1, 2, &voters(&[4, 5])).whole();
}

#[test]
fn a_replaced_configuration_is_not_the_previous_one() {
    let mut run = three_of_five();
    run.configures(1, 1, 2, &voters(&[1, 2, 3, 4]));
    run.follows(1, 2).truncate(1, 2, 2).leads(1, 3);
    for id in [1, 2] {
        run.append(id, 2, &[(3, "")]).sync(id);
    }
    run.commit(1, 2).configures(1, 3, 3, &voters(&[2, 3])).whole();
}

#[test]
fn a_snapshot_of_existing_entries_removes_nothing() {
    // A snapshot of entries that are in the log removes nothing.
    let mut run = Run::of(3);
    run.hold(&[1, 2], &[(1, "a"), (1, "b")]).commit(1, 2);
    let snapshot = raft_core::Snapshot {
        last_index: Index(2),
        last_term: Term(1),
        configuration: Arc::default(),
        data: [].into(),
    };
    let write = Write {
        id: WriteId(1_000),
        hard_state: None,
        snapshot: Some(Arc::new(snapshot)),
        append: None,
    };
    run.see(Event::Written { server: S1, write }).whole();
}

//! What a candidate or leader concludes must follow from the replies that it received. A reply counts for the request that it really
//! answers, whichever term and round it carries.

use super::cluster::{DRIFT, Envelope, MILLION, Moment, Read, Server, position};
use super::logs::holds;
use raft_core::*;

/// What replies to the requests of one term have proved to a server.
#[derive(Default)]
pub(super) struct Evidence {
    term: Term,
    peers: [Peer; 5],
    /// The latest moment since which a majority has recognised this leader.
    confirmed: Option<Moment>,
    has_sent_timeout_now: bool,
}

#[derive(Clone, Copy, Default)]
struct Peer {
    /// A pre-vote counts for the whole term, although an earlier attempt may have asked for it. The crate documents that limit.
    would_vote: bool,
    has_voted: bool,
    acknowledged: Index,
    /// The creation of the latest AppendEntries that the peer answered.
    answered: Option<Moment>,
}

/// Checks one step. `before` is the server before that step.
pub(super) fn check(
    before: &Raft,
    server: &mut Server,
    received: Option<&Envelope>,
    outputs: &[Output],
    reads: &mut [Read],
) {
    if let Some(envelope) = received {
        server.evidence.add(envelope);
    }
    if server.raft.current_term() != server.evidence.term {
        check_candidacy(before, server, received);
        server.evidence = Evidence {
            term: server.raft.current_term(),
            ..Evidence::default()
        };
    }
    let was_leader = before.role() == Role::Leader && before.current_term() == server.evidence.term;
    if was_leader {
        check_progress(before, server, received);
        check_commit(before, server);
    }
    if server.raft.role() == Role::Leader {
        if !was_leader {
            check_victory(server);
        }
        update_confirmation(before, server);
    }
    for output in outputs {
        match output {
            Output::ReadReady { id, index } => {
                let read = &mut reads[id.0 as usize];
                read.is_answered = true;
                let is_relayed =
                    received.is_some_and(|e| matches!(e.message.body, Body::ReadIndexReply { .. }));
                check_read(server, read, *index, is_relayed);
            }
            Output::Send(message) | Output::SendWhenDurable(message) => match message.body {
                Body::ReadIndexReply {
                    id,
                    index: Some(index),
                } => {
                    check_read(server, &reads[id.0 as usize], index, false);
                }
                Body::TimeoutNow => server.evidence.has_sent_timeout_now = true,
                _ => {}
            },
            _ => {}
        }
    }
    if let Some((start, length)) = server.raft.lease() {
        assert!(
            Some(start + length) <= lease_end(server),
            "a lease lasts longer than the replies allow"
        );
    }
}

impl Evidence {
    fn add(&mut self, Envelope { message, request, .. }: &Envelope) {
        let Some((asked_in, asked_at)) = *request else {
            return;
        };
        if asked_in != self.term {
            return;
        }
        let peer = &mut self.peers[position(message.from)];
        match message.body {
            Body::PreVoteReply { granted, .. } => peer.would_vote |= granted,
            _ if message.term != self.term => {}
            Body::RequestVoteReply { granted } => peer.has_voted |= granted,
            Body::AppendEntriesReply { success, index, .. } => {
                peer.answered = peer.answered.max(Some(asked_at));
                if success {
                    peer.acknowledged = peer.acknowledged.max(index);
                }
            }
            Body::InstallSnapshotReply { index } => peer.acknowledged = peer.acknowledged.max(index),
            _ => {}
        }
    }

    /// Whether a majority of the voters of `raft` agrees. `own` is that server's own opinion.
    fn majority(&self, raft: &Raft, own: bool, agrees: impl Fn(&Peer) -> bool) -> bool {
        let counts = |id: &&NodeId| {
            if **id == raft.id() {
                own
            } else {
                agrees(&self.peers[position(**id)])
            }
        };
        let majority_of = |voters: &[NodeId]| 2 * voters.iter().filter(counts).count() > voters.len();
        let Configuration { voters, outgoing, .. } = raft.configuration();
        majority_of(voters) && (outgoing.is_empty() || majority_of(outgoing))
    }
}

fn check_candidacy(before: &Raft, server: &Server, received: Option<&Envelope>) {
    let Server { raft, evidence, .. } = server;
    let is_ordered = received
        .is_some_and(|e| e.message.body == Body::TimeoutNow && e.message.term >= before.current_term());
    if raft.role() == Role::Candidate && raft.config().pre_vote && !is_ordered {
        assert!(
            evidence.majority(raft, true, |peer| peer.would_vote),
            "a candidate lacks pre-votes"
        );
    }
}

fn check_victory(
    Server {
        raft, evidence, disk, ..
    }: &Server,
) {
    let own = disk.hard_state == raft.hard_state();
    assert!(
        evidence.majority(raft, own, |peer| peer.has_voted),
        "a leader lacks votes"
    );
}

fn check_progress(before: &Raft, Server { raft, evidence, .. }: &Server, received: Option<&Envelope>) {
    for progress in raft.progress() {
        let acknowledged = evidence.peers[position(progress.server)].acknowledged;
        assert!(
            progress.match_index <= acknowledged,
            "matchIndex was not acknowledged"
        );
        if let Some(earlier) = before.progress().iter().find(|p| p.server == progress.server) {
            assert!(progress.match_index >= earlier.match_index, "matchIndex falls");
        }
    }
    if let Some(Envelope {
        message,
        request: Some((asked_in, _)),
        ..
    }) = received
        && message.body.is_reply()
        && *asked_in < evidence.term
    {
        assert_eq!(
            raft.progress(),
            before.progress(),
            "a reply to an earlier term changes the progress"
        );
    }
}

/// A step can change the configuration before or after it commits, so a majority of either one will do.
fn check_commit(
    before: &Raft,
    Server {
        raft, evidence, disk, ..
    }: &Server,
) {
    let index = raft.commit_index();
    if index == before.commit_index() {
        return;
    }
    assert_eq!(
        raft.log().term_at(index),
        Some(evidence.term),
        "a leader counts copies of an old entry"
    );
    let own = holds(&disk.log, index, evidence.term);
    let is_stored = |raft| evidence.majority(raft, own, |peer| peer.acknowledged >= index);
    assert!(
        is_stored(before) || is_stored(raft),
        "no majority has stored a committed entry"
    );
}

fn update_confirmation(
    before: &Raft,
    Server {
        raft, evidence, now, ..
    }: &mut Server,
) {
    // A single voter is confirmed at every moment.
    for moment in evidence
        .peers
        .map(|peer| peer.answered)
        .into_iter()
        .chain([Some(*now)])
    {
        let has_answered = |raft| evidence.majority(raft, true, |peer| peer.answered >= moment);
        if moment > evidence.confirmed && (has_answered(before) || has_answered(raft)) {
            evidence.confirmed = moment;
        }
    }
}

/// Until when no other leader can be elected, even if this leader's clock is slow and its followers' clocks are fast.
fn lease_end(Server { raft, evidence, .. }: &Server) -> Option<Instant> {
    if !raft.config().stickiness || evidence.has_sent_timeout_now {
        return None;
    }
    let Duration(timeout) = raft.config().election_timeout.min;
    Some(evidence.confirmed?.clock + Duration(timeout * (MILLION - DRIFT) / (MILLION + DRIFT)))
}

/// The evidence for an answer that `is_relayed` was checked when the leader gave it.
fn check_read(server: &Server, read: &Read, index: Index, is_relayed: bool) {
    if matches!(read.mode, ReadMode::Stale | ReadMode::LeaderLocal) {
        return;
    }
    assert!(index >= read.committed, "a read is stale");
    let is_confirmed = server
        .evidence
        .confirmed
        .is_some_and(|moment| moment.step >= read.step);
    let has_lease = read.mode == ReadMode::Lease && Some(server.now.clock) < lease_end(server);
    assert!(
        is_relayed || is_confirmed || has_lease,
        "no majority has answered a request that was sent after the read began"
    );
}

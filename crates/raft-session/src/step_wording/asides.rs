//! What happened during a step besides what it says.

use super::accounts::{causes, clauses};
use super::changes::{change, named};
use super::harm::{harm, property};
use super::phrase::{ClauseKind, Phrase, Referent, say};
use super::phrases::{
    Audience, agreeing, all_planned, any_of, content_or_index, entries, entries_at, entry_name, handled,
    list, manner, number, operation_name, reads, rounded, shortened, taken, wins,
};
use super::waited;
use raft_core::{NodeId, Role};
use raft_scenario::{Aside, DiskWait, LeaseLack, MessageContent, MessageSummary, Withdrawal};
use raft_trace::{ClientId, Endpoint, Outcome, PacketKind, WordedOperation};
use std::slice;

/// One clause for each sentence.
#[expect(clippy::too_many_lines, reason = "one arm for each aside")]
pub(super) fn aside(aside: &Aside, audience: Audience) -> Vec<Phrase> {
    vec![match aside {
        Aside::HeartbeatsLost(leader, ids) => {
            say!("#’s heartbeats to # are lost", *leader, list(ids)).about(Referent::Heartbeats)
        }
        Aside::HeartbeatsComeFirst(leader, ids) => {
            say!("#’s heartbeats reach # before the timeout", *leader, list(ids)).about(Referent::Heartbeats)
        }
        Aside::TimersFireFirst(ids) => agreeing(
            ids,
            "# refuses to vote until it times out too (its own requests are lost)",
            "# refuse to vote until they time out too (their own requests are lost)",
        )
        .of_kind(ClauseKind::HearsLeader),
        Aside::LostAttempt {
            candidate,
            term,
            reasons,
        } => {
            let attempt = match term {
                Some(term) => {
                    say!("#’s attempt in term # fails", *candidate, *term).of_kind(ClauseKind::SplitVote)
                }
                None => say!("# gets too few pre-votes at first", *candidate),
            };
            match causes(reasons) {
                Some(causes) => say!("#: #", attempt, causes),
                None => attempt,
            }
        }
        Aside::Rival(account) | Aside::Reaction(account) => {
            return clauses(slice::from_ref(account), audience);
        }
        Aside::Changes(ids, how) => return change(ids, how),
        Aside::Withdraws(ids, role, because) => withdraws(ids, *role, *because),
        Aside::Wins(victory) => manner(wins(victory), victory),
        Aside::WinsAfterSilence(id, term) => {
            say!("# hears no heartbeats, times out and wins term #", *id, *term)
                .of_kind(ClauseKind::Win)
                .about(Referent::Heartbeats)
        }
        Aside::DeposeEachOther(one, other) => {
            say!("at first, # and # depose each other", *one, *other).of_kind(ClauseKind::StepDown)
        }
        Aside::LeadBriefly(ids) => agreeing(
            ids,
            "# wins first, but steps down again",
            "# win first, but step down again",
        )
        .of_kind(ClauseKind::StepDown),
        Aside::ElectionsFail(id, term) => say!(
            "# times out, and elections continue up to term # without a winner",
            *id,
            *term
        )
        .of_kind(ClauseKind::SplitVote),
        Aside::CampaignsInVain(ids, term) => {
            let label = number(
                ids,
                "failed elections raise #’s term to #",
                "failed elections raise the terms of # up to #",
            );
            say!(label, list(ids), *term)
        }
        Aside::SlowVotes(ids) => say!("syncing a vote on # can outlast the election timeout", list(ids)),
        Aside::Deposed(id, term) => {
            say!("# learns of term # and steps down", *id, *term).of_kind(ClauseKind::StepDown)
        }
        Aside::LosesQuorum(id) => say!(
            "# steps down, because no majority has answered it (CheckQuorum)",
            *id
        )
        .of_kind(ClauseKind::StepDown),
        Aside::Retires(id) => say!("# steps down, because it is no longer a voter", *id),
        Aside::StillLeads(id, term) => say!("# still acts as the leader of term #", *id, *term),
        Aside::AbortsTransfer(from, to) => {
            say!("# gives up the transfer to #", *from, *to).of_kind(ClauseKind::Transfer)
        }
        Aside::ReachesNobody(id) => say!("# reaches no follower", *id),
        Aside::SendsNothing(leader, id) => say!(
            "# sends nothing to #, because an earlier message is still unanswered",
            *leader,
            *id
        ),
        Aside::LeaseRunsOut(id) => say!("#’s lease runs out", *id),
        Aside::LeaseEnds(id, _) => say!("this ends #’s lease", *id),
        Aside::NoLease(id, lack) => {
            let lack = match lack {
                LeaseLack::NoStickiness => "# has no lease without stickiness",
                LeaseLack::Unconfirmed => {
                    "# has had no lease since its election or the last change of a setting"
                }
                LeaseLack::RanOut => "# no longer has a valid lease",
                LeaseLack::HandedOver => "# gave up its lease when it sent TimeoutNow",
            };
            say!("#, so it asks its followers", say!(lack, *id))
        }
        Aside::WaitsForDisks { servers, slowest, .. } => match servers[..] {
            [id] => slow_disk(id, slowest),
            _ => say!(
                "the disks of # take up to # for a write",
                list(servers),
                rounded(slowest.whole)
            ),
        },
        Aside::SlowWriteEnds(ids) => agreeing(ids, "# finishes a slow write", "# finish slow writes"),
        Aside::WaitsForMessage(from, to, time) => say!(
            "it takes # for a message from # to reach #",
            rounded(*time),
            *from,
            *to
        ),
        Aside::Resent(leader, index, ids) => say!(
            "# sends # to # again",
            *leader,
            entries_at(*index, *index),
            list(ids)
        ),
        Aside::CountedTwice(candidate, voter) => say!("# counts #’s vote twice", *candidate, *voter),
        Aside::LostOnTheWay(messages) => match messages[..] {
            [MessageSummary { kind, from, to, .. }] => {
                say!("the # from # to # is lost on its way", kind, from, to)
            }
            _ => say!("#: #", count_of_lost(messages), by_link(messages)),
        },
        Aside::CommitPrevented(leader, entry, ids) => say!(
            number(
                ids,
                "#’s acknowledgement is lost, so # does not commit #",
                "the acknowledgements from # are lost, so # does not commit #"
            ),
            list(ids),
            *leader,
            named(entry)
        ),
        Aside::AcknowledgementsLost(ids) => agreeing(
            ids,
            "the acknowledgement from # is lost while other followers catch up",
            "the acknowledgements from # are lost while other followers catch up",
        ),
        Aside::FalseAcknowledgement(follower, leader, index) => say!(
            "# has acknowledged #’s entry #, but does not have it",
            *follower,
            *leader,
            *index
        ),
        Aside::Taken(handling, summary) => taken(*handling, summary),
        Aside::Repeated(summary, _) => repeated(summary),
        Aside::TakesAll { plan, is_awaited } => {
            let taken = say!("# are #", all_planned(plan), handled(plan.handling));
            match *is_awaited && audience == Audience::Author {
                true => super::author::not_awaited(&taken),
                false => taken,
            }
        }
        Aside::LinkFull(from, to) => say!(
            "the link from # to # is full, so further messages are lost",
            *from,
            *to
        ),
        Aside::TakesSnapshot(ids, true) => agreeing(
            ids,
            "# takes a snapshot to record that its removal is committed",
            "# take snapshots to record that their removal is committed",
        ),
        Aside::TakesSnapshot(ids, false) => agreeing(
            ids,
            "# compacts its log into a snapshot",
            "# compact their logs into snapshots",
        ),
        Aside::LosesSnapshot(id) => say!("# had not synced its snapshot, so its old log remains", *id),
        Aside::InstallsSnapshot(ids, through) => {
            let label = number(
                ids,
                "# installs a snapshot through entry #",
                "# install a snapshot through entry #",
            );
            say!(label, list(ids), *through).of_kind(ClauseKind::Snapshot)
        }
        Aside::Replaced(ids, range) => {
            let label = match range.first == range.last {
                true => "the old # is replaced on #",
                false => "the old # are replaced on #",
            };
            say!(label, entries(range), list(ids)).of_kind(ClauseKind::Overwritten)
        }
        Aside::Committed {
            entries: range,
            with_own,
        } => {
            let label = match (range.first == range.last, with_own) {
                (true, false) => "# is committed",
                (true, true) => "# is committed too",
                (false, false) => "# are committed",
                (false, true) => "# are committed too",
            };
            let name = match range.first == range.last {
                true => entry_name(range),
                false => entries(range),
            };
            say!(label, name).of_kind(ClauseKind::Commit)
        }
        Aside::Answered {
            client,
            operation,
            outcome,
            is_stale,
            sent_earlier,
            ..
        } => {
            let name = request(*client, operation, audience);
            let ending = match outcome {
                Outcome::Ok { value, .. } if operation.reads() => match audience {
                    Audience::Author => reads(&name, None, value.as_deref(), *is_stale),
                    Audience::Reader => reads(
                        client,
                        Some(operation.operation.key()),
                        value.as_deref(),
                        *is_stale,
                    ),
                },
                Outcome::Ok { .. } => say!("# succeeds", name).of_kind(ClauseKind::Commit),
                Outcome::Failed => say!("# fails", name).of_kind(ClauseKind::Overwritten),
                Outcome::Unknown => {
                    say!("# ends with an unknown outcome", name).of_kind(ClauseKind::LostForward)
                }
            };
            match sent_earlier {
                Some(sender) => say!("#’s answer reaches #: #", *sender, *client, ending),
                None => ending,
            }
        }
        Aside::SucceedsEarly(client) => say!("#’s write succeeds", *client).of_kind(ClauseKind::Commit),
        Aside::GivesUp(client) => say!("# gives up", *client).of_kind(ClauseKind::GivesUp),
        Aside::Unanswered(client) => say!("# has no answer yet", *client).of_kind(ClauseKind::Unanswered),
        Aside::StillOpen(client, operation) => {
            say!("# still has no answer", request(*client, operation, audience))
                .of_kind(ClauseKind::Unanswered)
        }
        Aside::Write(client, operation, standing) => waited::write(*client, operation, standing),
        Aside::MembershipChange(voters, standing) => waited::membership_change(voters, standing),
        Aside::AwaitsOwnTerm(leader, range) => say!(
            "# can commit # only together with a new entry of its own term",
            *leader,
            named(range)
        )
        .of_kind(ClauseKind::OpenEntry),
        Aside::CouldHaveWon(ids) => say!("# could also have won", any_of(ids)),
        Aside::OtherFate(ids, entry, fate) => waited::other_fate(ids, entry, *fate),
        Aside::TooFarBehind(ids) => agreeing(
            ids,
            "# could not win, because its log was behind",
            "# could not win, because their logs were behind",
        )
        .of_kind(ClauseKind::LogBehind)
        .about(Referent::Log),
        Aside::EndlessRetries => say!("the step does not wait for further retries of the clients"),
        Aside::TakesEffectOnce => {
            say!("the log has this write more than once, but it takes effect only once")
                .of_kind(ClauseKind::Commit)
        }
        Aside::Overtaken(client, operation) => say!(
            "# has no effect, because a later request from # was committed first",
            request(*client, operation, audience),
            *client
        )
        .of_kind(ClauseKind::Commit),
        Aside::DiskFull(id) => say!("# stops, because its disk is full", *id),
        Aside::LosesCopy(ids, entry, others) => {
            let loses = say!(
                number(
                    ids,
                    "# loses its log, including its copy of #",
                    "# lose their logs, including their copies of #"
                ),
                list(ids),
                content_or_index(entry)
            );
            match others[..] {
                [] => say!("#, which no other server has", loses),
                _ => say!("#, which survives on #", loses, list(others)),
            }
        }
        Aside::WriteLost(client, operation) => {
            say!("#’s write # is lost", *client, operation_name(operation, true))
                .of_kind(ClauseKind::LostForward)
        }
        Aside::ServedBy(id, client) => say!("# is the leader that serves #", *id, *client),
        Aside::Violates {
            violation,
            payload,
            has_forgotten,
            ..
        } => match audience {
            Audience::Author => {
                Phrase::value(Referent::Printed, &violation.to_string().trim_end_matches('.'))
            }
            Audience::Reader => say!(
                "# is violated: #",
                property(violation),
                harm(violation, payload.as_ref(), *has_forgotten)
            ),
        },
        Aside::More => say!("more happens than is listed here"),
    }]
}

fn slow_disk(id: NodeId, wait: &DiskWait) -> Phrase {
    let label = match wait.syncs {
        true => "it takes # for #’s disk to sync",
        false => "it takes # for #’s disk to finish a write",
    };
    let (whole, left) = (rounded(wait.whole), rounded(wait.left));
    let takes = say!(label, whole, id);
    match whole == left {
        true => takes,
        false => say!("#, of which # were left", takes, left),
    }
}

pub(super) fn count_of_lost(messages: &[MessageSummary]) -> Phrase {
    say!(
        "the network loses # messages that were on their way",
        messages.len()
    )
}

/// `AppendEntries from S1 to S2 and S3, RequestVoteReply from S4 and S5 to S2`
fn by_link(messages: &[MessageSummary]) -> Phrase {
    let mut groups: Vec<(PacketKind, Vec<Endpoint>, Vec<Endpoint>)> = Vec::new();
    for &MessageSummary { kind, from, to, .. } in messages {
        let shares_an_end = |(known, senders, receivers): &&mut (_, Vec<_>, Vec<_>)| {
            *known == kind && (*senders == [from] || *receivers == [to])
        };
        let Some((_, senders, receivers)) = groups.iter_mut().find(shares_an_end) else {
            groups.push((kind, vec![from], vec![to]));
            continue;
        };
        for (ends, end) in [(senders, from), (receivers, to)] {
            if let Err(place) = ends.binary_search(&end) {
                ends.insert(place, end);
            }
        }
    }
    let mut names = Vec::new();
    for (kind, senders, receivers) in &groups {
        names.push(say!("# from # to #", *kind, list(senders), list(receivers)));
    }
    shortened(names, "#, #")
}

/// `C1’s put x=1` for the author, and `C1’s write x=1` for readers.
fn request(client: ClientId, worded: &WordedOperation, audience: Audience) -> Phrase {
    if audience == Audience::Author || worded.words.is_some() {
        say!("#’s #", client, operation_name(worded, false))
    } else if worded.reads() {
        say!("#’s read of #", client, worded.operation.key().to_string())
    } else {
        say!("#’s write #", client, operation_name(worded, true))
    }
}

fn withdraws(ids: &[NodeId], role: Role, because: Withdrawal) -> Phrase {
    let withdraws = match role {
        Role::PreCandidate => agreeing(
            ids,
            "# is no longer a pre-candidate",
            "# are no longer pre-candidates",
        ),
        _ => agreeing(ids, "# is no longer a candidate", "# are no longer candidates"),
    };
    let cause = match because {
        Withdrawal::Leader(leader) => say!(
            number(ids, "it hears from the leader, #", "they hear from the leader, #"),
            leader
        ),
        Withdrawal::Term(term) => say!(number(ids, "it learns of term #", "they learn of term #"), term),
        Withdrawal::Vote => say!(number(
            ids,
            "it votes for another server",
            "they vote for another server"
        )),
    };
    say!("#, because #", withdraws, cause)
}

fn repeated(summary: &MessageSummary) -> Phrase {
    match summary.content {
        MessageContent::Entries(first, last) => {
            say!(
                "# sends # to # again",
                summary.from,
                entries_at(first, last),
                summary.to
            )
        }
        MessageContent::Acknowledges(index) => match summary.answers_heartbeat {
            true => say!(
                "# still acknowledges entry #, in its reply to a heartbeat",
                summary.from,
                index
            )
            .about(Referent::Heartbeats),
            false => say!(
                "# still acknowledges entry #, in a later reply",
                summary.from,
                index
            ),
        },
        _ => say!(
            "a later # from # reaches #",
            summary.kind,
            summary.from,
            summary.to
        ),
    }
}

//! The reasons for a headline, as readers get them.

use super::phrase::{ClauseKind, Phrase, Referent, say};
use super::phrases::{absent, agreeing, all_planned, any_of, handled, list, number, rounded, share, votes};
use raft_core::{Configuration, NodeId, Refusal};
use raft_scenario::{Absence, Reason, VoterList};

#[expect(clippy::too_many_lines, reason = "one arm for each reason")]
pub(crate) fn reason(reason: &Reason) -> Phrase {
    match reason {
        Reason::LongerLog { servers, .. } => agreeing(servers, "# has a longer log", "# have longer logs")
            .of_kind(ClauseKind::LogBehind)
            .about(Referent::Log),
        Reason::LaterLog { servers, .. } => agreeing(
            servers,
            "#’s log ends in a later term",
            "the logs of # end in a later term",
        )
        .of_kind(ClauseKind::LogBehind)
        .about(Referent::Log),
        Reason::Refused(ids, because) => refusal(*because, ids),
        Reason::Absent(ids, Absence::Silent) => say!("no answer arrives from #", list(ids)),
        Reason::Absent(ids, absence) => absent(ids, *absence),
        Reason::AtMost(id, count) => say!("# can get at most #", *id, share(count, votes(count))),
        Reason::SplitVote => say!("the vote is split").of_kind(ClauseKind::SplitVote),
        Reason::StepsDownFirst(id) => say!("# steps down before it sends TimeoutNow", *id),
        Reason::NotCaughtUp(from, to) => say!(
            "# sends no TimeoutNow, because # has not acknowledged its whole log",
            *from,
            *to
        )
        .of_kind(ClauseKind::Transfer)
        .about(Referent::Log),
        Reason::TimeoutNowLost(id) => say!("the TimeoutNow does not reach #", *id),
        Reason::TimeoutNowIgnored(id) => say!("# ignores the TimeoutNow", *id),
        Reason::EmptyLog => say!("its log is empty").about(Referent::Log),
        Reason::JointCopies(count) => say!(
            "the entry is on #",
            share(count, say!("# of #", count.voters.0, count.voters.1))
        ),
        Reason::Unsynced(ids) => agreeing(ids, "# has not synced the entry", "# have not synced the entry"),
        Reason::Synced(ids) => agreeing(
            ids,
            "# has already synced the entry",
            "# have already synced the entry",
        ),
        Reason::Members(configuration, None) => members(configuration),
        Reason::Members(configuration, Some(users)) => disputed_members(configuration, users),
        Reason::CommitUnannounced(id) => say!("only # knows that the change is committed", *id),
        Reason::NoMajoritySide => say!("no side of the partition has a majority"),
        Reason::NotInForce(ids) => say!("the change is not yet in force on #", list(ids)),
        Reason::NotStoredOn(ids) => say!("the entry is not stored on #", list(ids)),
        Reason::AwaitsReply(leader, ids) => say!(
            "# is still waiting for # to reply to an earlier message",
            *leader,
            list(ids)
        ),
        Reason::AwaitsAcknowledgements(id) => say!("# is waiting for the acknowledgements", *id),
        Reason::OnlyLeaderKnows(id) => say!("only # knows that it is committed", *id),
        Reason::VotesIgnored(ids) => agreeing(ids, "#’s vote does not count", "the votes of # do not count"),
        Reason::Rejects(id, because) => say!("it is a refusal, because #", refusal(*because, &[*id])),
        Reason::NextIndex(leader, follower, index) => {
            say!("#’s nextIndex for # is #", *leader, *follower, index.0)
        }
        Reason::RepliesWithTerm(id, term) => {
            say!("#’s reply carries its newer term #", *id, *term).of_kind(ClauseKind::StepDown)
        }
        Reason::HeartbeatsPass => say!("heartbeats still arrive").about(Referent::Heartbeats),
        Reason::FeatureOff(setting) => say!("it has no effect, because the setting # is off", say!(setting)),
        Reason::Needs(1, 1, VoterList::Only) => say!("there is no other voter"),
        Reason::Needs(needed, of, voters) => {
            let label = match voters {
                VoterList::Only => "# of # voters are needed",
                VoterList::New => "# of the # new voters are needed",
                VoterList::Old => "# of the # old voters are needed",
            };
            say!(label, *needed, *of)
        }
        Reason::Blocked(plan) => say!("# are #", all_planned(plan), handled(plan.handling)),
        Reason::PreventsElection(id) => say!(
            "# hears from no majority, but its heartbeats prevent an election",
            *id
        )
        .about(Referent::Heartbeats),
        Reason::EndlessTransfer(id) => say!("# refuses writes, because its transfer never ends", *id),
        Reason::NeverResends(leader, ids) => say!("# never resends what # missed", *leader, list(ids)),
        Reason::LateVotes => say!("candidates time out before their votes arrive"),
        Reason::NobodyCanWin => say!("no server can get enough votes"),
        Reason::MayWin(ids) => say!("# may win the next election", any_of(ids)),
        Reason::Disrupts(ids) => agreeing(
            ids,
            "# gets no heartbeats, so it starts elections",
            "# get no heartbeats, so they start elections",
        )
        .about(Referent::Heartbeats),
        Reason::LaterTerm(ids) => agreeing(ids, "# is in a later term", "# are in a later term"),
        Reason::BeingRemoved(id) => say!("# is being removed", *id),
        Reason::LateHeartbeats => {
            say!("followers can time out between two heartbeats").about(Referent::Heartbeats)
        }
        Reason::AboutToTimeOut(ids) => {
            say!("# can time out before the next heartbeat arrives", list(ids)).about(Referent::Heartbeats)
        }
        Reason::Transferring(from, to) => say!("# refuses writes while it hands over to #", *from, *to),
        Reason::ShortQuorumTimeout => say!("the CheckQuorum timeout can expire between two replies"),
        Reason::StopsAtNextWrite(id) => say!("# stops as soon as it has to write", *id),
        Reason::BlockedByDisk(id) => say!(
            "while # waits for its disk, it sends no heartbeats and handles no replies",
            *id
        ),
        Reason::SendsFromDisk(id) => say!(
            "# sends entries only after storing them, but its heartbeats continue",
            *id
        ),
        Reason::LowBandwidth => say!("the bandwidth is too low even for the heartbeats"),
        Reason::SlowRoundTrip => say!("a round trip can outlast the election timeout"),
        Reason::SlowDisks(ids) => say!("a disk write on # can outlast the election timeout", list(ids)),
        Reason::Overloaded => say!("a leader cannot keep up with the replies to its heartbeats"),
        Reason::HeavyLoss(percent) => say!(
            "up to # of messages are lost",
            Phrase::Text(format!("{percent} %"))
        ),
        Reason::SimilarTimeouts => say!("the timeouts are too similar"),
        Reason::UnevenRace => {
            say!("with these timeouts, clocks, disks and links, the same server may win every time")
        }
        Reason::DeposedInTrial(id) => say!("in a test, # lost its leadership", *id),
        Reason::StopsInTrial(id) => say!("in a test, # stopped committing writes", *id),
        Reason::RecoversInTrial => say!("in a test, a new leader committed a write"),
        Reason::LagInTrial(ids, time) => say!(
            "in a test, # acknowledged no write in #",
            list(ids),
            rounded(*time)
        ),
    }
}

pub(super) fn members(configuration: &Configuration) -> Phrase {
    with_other_members(say!("Voters: #", list(&configuration.voters)), configuration)
}

fn disputed_members(configuration: &Configuration, users: &[NodeId]) -> Phrase {
    let who = match users {
        [] => say!("no server uses the new configuration"),
        _ => agreeing(
            users,
            "only # uses the new configuration",
            "only # use the new configuration",
        ),
    };
    let voters = agreeing(&configuration.voters, "the only voter is #", "the voters are #");
    with_other_members(say!("#, in which #", who, voters), configuration)
}

fn with_other_members(mut phrase: Phrase, configuration: &Configuration) -> Phrase {
    if configuration.is_joint() {
        phrase = say!("#, jointly with #", phrase, list(&configuration.outgoing));
    }
    if !configuration.learners.is_empty() {
        phrase = say!("#. Learners: #", phrase, list(&configuration.learners));
    }
    phrase
}

/// Why these servers refuse a request.
fn refusal(because: Refusal, ids: &[NodeId]) -> Phrase {
    let who = list(ids);
    match because {
        Refusal::LogBehind { .. } => {
            agreeing(ids, "# has a more up-to-date log", "# have more up-to-date logs")
                .of_kind(ClauseKind::LogBehind)
                .about(Referent::Log)
        }
        Refusal::StaleTerm { ours, .. } => say!(
            number(ids, "# is already in term #", "# are already in term #"),
            who,
            ours
        )
        .of_kind(ClauseKind::StaleTerm),
        Refusal::AlreadyVoted { candidate } if ids == [candidate] => {
            say!("# has voted for itself", who).of_kind(ClauseKind::AlreadyVoted)
        }
        Refusal::AlreadyVoted { candidate } => say!(
            number(ids, "# has voted for #", "# have voted for #"),
            who,
            candidate
        )
        .of_kind(ClauseKind::AlreadyVoted),
        Refusal::NoVote => agreeing(ids, "# has no vote", "# have no vote").of_kind(ClauseKind::NoVote),
        Refusal::HearsLeader { leader: Some(leader) } if ids == [leader] => {
            say!("# still acts as the leader and refuses", who).of_kind(ClauseKind::HearsLeader)
        }
        Refusal::HearsLeader { leader: Some(leader) } => say!(
            number(
                ids,
                "# still regards # as the leader",
                "# still regard # as the leader"
            ),
            who,
            leader
        )
        .of_kind(ClauseKind::HearsLeader),
        Refusal::HearsLeader { leader: None } => {
            say!("# may have heard from a leader recently", who).of_kind(ClauseKind::HearsLeader)
        }
        Refusal::LogTooShort { prev_log_index, .. } => say!(
            number(ids, "# has no entry #", "# have no entry #"),
            who,
            prev_log_index
        )
        .of_kind(ClauseKind::AppendRefused),
        Refusal::TermMismatch { prev_log_index, .. } => say!(
            number(ids, "# has a different entry #", "# have a different entry #"),
            who,
            prev_log_index
        )
        .of_kind(ClauseKind::AppendRefused),
    }
}

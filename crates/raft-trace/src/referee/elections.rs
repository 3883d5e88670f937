//! The step rules about terms, votes and the election timer.

use super::call::{Call, is_figure_2_reply, request_name, role_name};
use super::told::VoidVote;
use super::{Effect, Objection};
use crate::Got;
use raft_core::{Body, Index, Log, Message, Role, Term};
use std::fmt::{self, Display, Formatter};

/// Exception: a restart, which is no step.
pub(super) fn term_never_falls(
    &Call {
        me, before, after, ..
    }: &Call<'_>,
) -> Objection {
    let (old, new) = (before.term.0, after.term.0);
    (after.term < before.term).then(|| {
        (
            Effect::TermOrVote,
            format!("{me} went back from term {old} to term {new}."),
        )
    })
}

/// Exception: with stickiness, a server may ignore a candidate and its term.
pub(super) fn later_term(call: &Call<'_>) -> Objection {
    let (got, name) = call.request()?;
    let is_ignored = call.step.is_sticky && matches!(got.body, Body::RequestVote { .. });
    follows_term(call, got, name).filter(|_| !is_ignored)
}

/// Exception: a server need not look at a reply for which it no longer waits.
pub(super) fn later_term_in_reply(call: &Call<'_>) -> Objection {
    let Got::Letter(letter) = &call.step.got else {
        return None;
    };
    let request = &letter.request.as_ref()?.message;
    let asker = match request.body {
        Body::RequestVote { .. } => Role::Candidate,
        Body::AppendEntries { .. } | Body::InstallSnapshot { .. } => Role::Leader,
        _ => return None,
    };
    let is_member = call.before.configuration.is_member(request.to);
    let waits = is_member && (call.before.role, call.before.term) == (asker, request.term);
    follows_term(call, &letter.message, "a reply").filter(|_| waits)
}

fn follows_term(
    &Call {
        me, before, after, ..
    }: &Call<'_>,
    got: &Message,
    name: &str,
) -> Objection {
    if got.term <= before.term || (after.term, after.role) == (got.term, Role::Follower) {
        return None;
    }
    let (from, later, role, term) = (got.from, got.term.0, role_name(after.role), after.term.0);
    let sentence =
        format!("{me} got {name} of term {later} from {from}. Afterwards it is {role} in term {term}.");
    let effect = if after.term == before.term {
        Effect::Reply
    } else {
        Effect::TermOrVote
    };
    Some((effect, sentence))
}

pub(super) fn old_request(
    call @ &Call {
        me, before, after, ..
    }: &Call<'_>,
) -> Objection {
    let (got, name) = call.request().filter(|(got, _)| got.term < before.term)?;
    let (effect, did) = if call.removed.is_some() || call.added().next().is_some() {
        (Effect::Log, "changed its log".into())
    } else if after.log.base() != before.log.base() {
        (Effect::Snapshot, "took the snapshot".into())
    } else if after.commit_index != before.commit_index {
        (Effect::Commit, "changed its commitIndex".into())
    } else if call.grants_vote() {
        (Effect::Reply, "granted its vote".into())
    } else if call.confirms().is_some() {
        (Effect::Reply, "reported success".into())
    } else {
        (after.role != before.role).then(|| (Effect::Role, format!("became {}", role_name(after.role))))?
    };
    let (from, old, term) = (got.from, got.term.0, before.term.0);
    Some((
        effect,
        format!("{me} is in term {term}. It got {name} of the old term {old} from {from}, and {did}."),
    ))
}

/// Exception: a leader may send something in its term, and leave that term in the same step.
pub(super) fn current_term_sent(call @ &Call { me, after, .. }: &Call<'_>) -> Objection {
    call.sent().find_map(
        |(
            &Message {
                to, term, ref body, ..
            },
            _,
        )| {
            let (effect, name) = match request_name(body) {
                Some(_) if call.leads(term) => return None,
                Some(name) => (Effect::Request(to), name),
                None => is_figure_2_reply(body).then_some((Effect::Reply, "a reply"))?,
            };
            let (own, sent) = (after.term.0, term.0);
            (sent != own).then(|| {
                (
                    effect,
                    format!("{me} is in term {own}, but it sent {name} with term {sent} to {to}."),
                )
            })
        },
    )
}

pub(super) fn vote_stands(
    &Call {
        me, before, after, ..
    }: &Call<'_>,
) -> Objection {
    let first = before
        .voted_for
        .filter(|_| after.term == before.term && after.voted_for != before.voted_for)?;
    let term = after.term.0;
    let sentence = match after.voted_for {
        Some(second) => {
            format!("{me} had voted for {first} in term {term}, and changed its vote to {second}.")
        }
        None => format!("{me} had voted for {first} in term {term}, and erased that vote in the same term."),
    };
    Some((Effect::TermOrVote, sentence))
}

pub(super) fn vote_remembered(call @ &Call { me, after, .. }: &Call<'_>) -> Objection {
    let (effect, candidate, term, did) = match call.got.filter(|_| call.grants_vote()) {
        Some(got) => (Effect::Reply, got.from, got.term, "granted its vote to"),
        None => {
            let (asks, _) = call
                .sent()
                .find(|(sent, _)| matches!(sent.body, Body::RequestVote { .. }))?;
            (Effect::Request(asks.to), me, asks.term, "asked for votes for")
        }
    };
    let kept = match after.voted_for {
        _ if after.term != term => format!("it is in term {}", after.term.0),
        Some(vote) if vote == candidate => return None,
        Some(vote) => format!("its votedFor is {vote}"),
        None => "its votedFor is empty".into(),
    };
    let whom = if candidate == me {
        "itself".into()
    } else {
        candidate.to_string()
    };
    Some((
        effect,
        format!("{me} {did} {whom} in term {}, but {kept}.", term.0),
    ))
}

/// Where a log ends. The later of two ends belongs to the log that is more up to date (§5.4.1).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct End(Term, Index);

impl End {
    fn of(log: &Log) -> End {
        End(log.last_term(), log.last_index())
    }

    fn in_request(message: &Message) -> Option<End> {
        match message.body {
            Body::RequestVote {
                last_log_index,
                last_log_term,
                ..
            } => Some(End(last_log_term, last_log_index)),
            _ => None,
        }
    }
}

impl Display for End {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            End(Term(0), Index(0)) => f.write_str("is empty"),
            End(term, index) => write!(f, "ends at index {} with term {}", index.0, term.0),
        }
    }
}

/// Exception: a server may repeat a vote that it has given.
pub(super) fn vote_up_to_date(call @ &Call { me, before, .. }: &Call<'_>) -> Objection {
    let got = call.got.filter(|_| call.grants_vote())?;
    let (theirs, own, from) = (End::in_request(got)?, End::of(&before.log), got.from);
    let repeats = (before.term, before.voted_for) == (got.term, Some(from));
    let sentence =
        || format!("{me} voted for {from}, whose log {theirs}. Its own log is more up to date: it {own}.");
    (theirs < own && !repeats).then(|| (Effect::Reply, sentence()))
}

/// Exceptions: stickiness, a candidate that is no voter as far as the server knows, and a term whose leader may be known already.
pub(super) fn vote_granted(call @ &Call { me, before, .. }: &Call<'_>) -> Objection {
    let got = call.got.filter(|_| !call.grants_vote() && !call.step.is_sticky)?;
    let (theirs, own, from) = (End::in_request(got)?, End::of(&before.log), got.from);
    let are_voters = before.configuration.is_voter(from) && before.configuration.is_voter(me);
    let sentence = || {
        format!(
            "{me} did not vote for {from} in the new term {}, although the log of {from} is up to date. It {theirs}, and that of {me} {own}.",
            got.term.0
        )
    };
    (got.term > before.term && theirs >= own && are_voters).then(|| (Effect::Reply, sentence()))
}

/// Exception: a candidate may win and append an entry in the same step.
pub(super) fn candidate_says_log(
    call @ &Call {
        me, before, after, ..
    }: &Call<'_>,
) -> Objection {
    call.sent().find_map(|(sent, _)| {
        let (said, own, to) = (End::in_request(sent)?, End::of(&before.log), sent.to);
        let sentence = || format!("{me} told {to} that its log {said}, but it {own}.");
        (said != own && said != End::of(&after.log)).then(|| (Effect::Request(to), sentence()))
    })
}

/// Exception: a single voter leads without being seen as a candidate.
pub(super) fn leader_has_votes(
    call @ &Call {
        me,
        before,
        after,
        told,
        ..
    }: &Call<'_>,
) -> Objection {
    if after.role != Role::Leader || (before.role, before.term) == (Role::Leader, after.term) {
        return None;
    }
    let has_voted = |id| id == me || told.answers(id).voted;
    let term = after.term.0;
    let sentence = if !call.is_majority(has_voted) {
        format!(
            "{me} became the leader of term {term}. In that term it has only the votes of {}.{}",
            call.tally(has_voted),
            void_votes(call)
        )
    } else if before.role != Role::Candidate && !call.is_majority(|id| id == me) {
        format!("{me} became the leader of term {term}, although it was no longer a candidate.")
    } else {
        return None;
    };
    Some((Effect::Role, sentence))
}

/// Says which replies do not count. The program may have their senders in its list of votes.
fn void_votes(&Call { after, told, .. }: &Call<'_>) -> String {
    let (mut votes, mut refusals) = (String::new(), String::new());
    for voter in after.configuration.all_voters() {
        let answers = told.answers(voter);
        match (answers.void_vote, answers.voted) {
            (Some(VoidVote::Old(term)), false) => {
                votes += &format!(" The vote of {voter} is from term {}.", term.0);
            }
            (Some(VoidVote::Old(term)), true) => {
                votes += &format!(" Another vote of {voter} is from term {}.", term.0);
            }
            (Some(VoidVote::Repeated), _) => votes += &format!(" The vote of {voter} arrived twice."),
            (Some(VoidVote::Refused), false) => refusals += &format!(" {voter} has refused."),
            _ => {}
        }
    }
    // Few programs count refusals.
    if votes.is_empty() { refusals } else { votes }
}

pub(super) fn candidate_gives_way(call @ &Call { me, after, .. }: &Call<'_>) -> Objection {
    let (got, name) = call
        .leaders_request()
        .filter(|(got, _)| (after.role, after.term) == (Role::Candidate, got.term))?;
    let sentence = format!(
        "{me} got {name} from {}, the leader of term {}, and is still a candidate.",
        got.from, got.term.0
    );
    Some((Effect::Reply, sentence))
}

/// Exception: leaders and servers without a vote have no election timer.
pub(super) fn timer_restarts(
    call @ &Call {
        me, before, after, ..
    }: &Call<'_>,
) -> Objection {
    if call.restarts_timer || after.role == Role::Leader || !after.configuration.is_voter(me) {
        return None;
    }
    let from = call.got?.from;
    let did = match call.leaders_request() {
        Some((_, name)) => format!("got {name} from its leader {from}"),
        None if call.grants_vote() && (before.term, before.voted_for) != (after.term, after.voted_for) => {
            format!("voted for {from}")
        }
        None => return None,
    };
    Some((
        Effect::Reply,
        format!("{me} {did}, and did not restart its election timer."),
    ))
}

/// Exception: a leader that steps down needs a timer.
pub(super) fn timer_runs_on(call @ &Call { me, before, .. }: &Call<'_>) -> Objection {
    let (got, name) = call
        .request()
        .filter(|_| call.restarts_timer && before.role != Role::Leader)?;
    let reason = if got.term < before.term {
        format!("got {name} of the old term {} from {}", got.term.0, got.from)
    } else if call.leaders_request().is_none() && !call.grants_vote() {
        format!("refused to vote for {}", got.from)
    } else {
        return None;
    };
    Some((
        Effect::Timer,
        format!("{me} {reason}, and restarted its election timer."),
    ))
}

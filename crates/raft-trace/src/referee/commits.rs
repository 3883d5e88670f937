//! The step rules about commitment, saving and reads.

use super::call::{Call, has, is_figure_2_reply, request_name, role_name};
use super::told::Read;
use super::{Effect, Objection, safe_forms};
use raft_core::{Body, HardState, Index, NodeId, Output};

pub(super) fn match_index_confirmed(call @ &Call { me, after, told, .. }: &Call<'_>) -> Objection {
    let is_safe = |one: &(NodeId, Index)| safe_forms::of_match_index(call, *one).is_some();
    let (follower, matched) = call.unconfirmed().min_by_key(is_safe)?;
    let confirmed = match told.answers(follower).confirmed {
        Index(0) => "no entry".into(),
        Index(index) => format!("only {index}"),
    };
    let sentence = format!(
        "{me} has matchIndex[{}] = {}, but {follower} has confirmed {confirmed} in term {}.",
        follower.0, matched.0, after.term.0
    );
    Some((Effect::MatchIndex(follower), sentence))
}

/// Exception: a restart, which is no step.
pub(super) fn commit_never_falls(
    &Call {
        me, before, after, ..
    }: &Call<'_>,
) -> Objection {
    let (old, new) = (before.commit_index.0, after.commit_index.0);
    (new < old).then(|| {
        (
            Effect::Commit,
            format!("{me} lowered its commitIndex from {old} to {new}."),
        )
    })
}

/// The index that the server has committed by itself in this step, and not because a leader or a snapshot says so.
fn counted(call @ &Call { after, .. }: &Call<'_>) -> Option<Index> {
    let known = call.known_committed().max(after.log.base().0);
    (after.commit_index > known && call.leaders_request().is_none()).then_some(after.commit_index)
}

fn has_confirmed(call: &Call<'_>, id: NodeId, index: Index) -> bool {
    call.told.answers(id).confirmed >= index
}

/// Whether a leader's own numbers say that a majority has what it has committed.
pub(super) fn is_matched_by_majority(call @ &Call { me, after, .. }: &Call<'_>) -> bool {
    let has_it = |id, &(follower, matched): &(NodeId, Index)| follower == id && matched >= after.commit_index;
    call.is_majority(|id| id == me || after.matched.iter().any(|one| has_it(id, one)))
}

pub(super) fn commit_majority(call @ &Call { me, after, .. }: &Call<'_>) -> Objection {
    let index = counted(call)?;
    let stores = |id| id == me || has_confirmed(call, id, index);
    let reason = if !call.leads(after.term) {
        format!("it is {}, and no leader has told it to", role_name(after.role))
    } else {
        (!call.is_majority(stores))
            .then(|| format!("it knows of that entry only on {}", call.tally(stores)))?
    };
    Some((
        Effect::Commit,
        format!("{me} committed index {}, but {reason}.", index.0),
    ))
}

pub(super) fn commit_own_term(call @ &Call { me, after, .. }: &Call<'_>) -> Objection {
    let index = counted(call)?;
    let term = after.log.term_at(index).filter(|term| *term != after.term)?;
    let sentence = format!(
        "{me} leads term {}, and committed the entry of term {} at index {} by counting its copies.",
        after.term.0, term.0, index.0
    );
    Some((Effect::Commit, sentence))
}

pub(super) fn commit_what_was_sent(call @ &Call { me, after, .. }: &Call<'_>) -> Objection {
    let index = after.commit_index;
    let (got, _) = call
        .leaders_request()
        .filter(|_| index > call.known_committed())?;
    let leader = got.from;
    let reason = match (call.append(), call.snapshot()) {
        (Some(append), _) if !append.fits => format!("its log does not match the message from {leader}"),
        (Some(append), _) if index > append.leader_commit => {
            format!("{leader} has committed only {}", append.leader_commit.0)
        }
        (Some(append), _) if index > append.end => format!(
            "the message from {leader} shows that their logs match only up to {}",
            append.end.0
        ),
        (_, Some(snapshot)) if index > snapshot.last_index => {
            format!("the snapshot from {leader} ends at {}", snapshot.last_index.0)
        }
        _ => return None,
    };
    Some((
        Effect::Commit,
        format!("{me} committed index {}, but {reason}.", index.0),
    ))
}

/// Exception: the built-in candidate asks for votes while it writes its own, and counts that one later. A disk that lies, or that syncs later,
/// tells its server that all is saved.
pub(super) fn vote_saved(call @ &Call { me, after, .. }: &Call<'_>) -> Objection {
    call.sent().find_map(|(sent, disk)| {
        let name = match request_name(&sent.body) {
            Some(name) => call.step.is_program.then_some(name)?,
            None => is_figure_2_reply(&sent.body).then_some("a reply")?,
        };
        let HardState { term, voted_for } = disk.hard_state;
        let is_about_votes = matches!(
            sent.body,
            Body::RequestVote { .. } | Body::RequestVoteReply { granted: true }
        );
        let unsaved = match after.voted_for {
            _ if term < after.term => format!("its disk still has term {}", term.0),
            Some(vote) if is_about_votes && voted_for != Some(vote) => {
                format!("its vote for {vote} is not saved")
            }
            _ => return None,
        };
        let sentence = format!(
            "{me} sent {name} in term {} to {}, but {unsaved}.",
            after.term.0, sent.to
        );
        Some((Effect::TermOrVote, sentence))
    })
}

pub(super) fn entries_saved(call @ &Call { me, after, .. }: &Call<'_>) -> Objection {
    let index = call.confirms().or_else(|| Some(call.snapshot()?.last_index))?;
    let (reply, disk) = call.sent().find(|(sent, _)| is_figure_2_reply(&sent.body))?;
    let term = after
        .log
        .term_at(index)
        .filter(|term| !has(&disk.log, index, *term))?;
    let sentence = format!(
        "{me} confirmed the entry of term {} at index {} to {}, but it has not saved it.",
        term.0, index.0, reply.to
    );
    Some((Effect::Log, sentence))
}

/// Exception: the followers alone may be a majority.
pub(super) fn own_copy_saved(call @ &Call { me, after, told, .. }: &Call<'_>) -> Objection {
    let index = counted(call)?;
    let is_saved = has(&told.synced(call.step).log, index, after.log.term_at(index)?);
    let needs_own = call.is_majority(|id| id == me || has_confirmed(call, id, index))
        && !call.is_majority(|id| has_confirmed(call, id, index));
    let sentence = || {
        format!(
            "{me} committed index {} by counting its own copy, which it has not saved.",
            index.0
        )
    };
    (needs_own && !is_saved).then(|| (Effect::Log, sentence()))
}

/// The linearizable reads that the server answers on its own authority. A follower may answer with an index from its leader.
fn answered<'a>(call: &Call<'a>) -> impl Iterator<Item = &'a Read> {
    let is_forwarded = call
        .got
        .is_some_and(|got| matches!(got.body, Body::ReadIndexReply { .. }));
    let told = call.told;
    call.step.outputs.iter().filter_map(move |output| match output {
        Output::ReadReady { id, .. } if !is_forwarded => told.read(*id),
        _ => None,
    })
}

/// Exception: leases and stale reads.
pub(super) fn read_confirmed(call @ &Call { me, told, .. }: &Call<'_>) -> Objection {
    let read = answered(call).find(|read| !read.is_confirmed)?;
    let heard = call.tally(|id| id == me || told.answers(id).asked > read.came);
    let sentence = format!(
        "{me} answered a read. Since the read arrived, its leadership was confirmed only by {heard}."
    );
    Some((Effect::Answer, sentence))
}

/// Exception: a leader that has committed all entries of earlier terms needs no entry of its own.
pub(super) fn read_committed(call @ &Call { me, after, .. }: &Call<'_>) -> Objection {
    answered(call).next()?;
    let next = after.commit_index.max(call.known_committed()).next();
    let term = after.log.term_at(next).filter(|term| *term < after.term)?;
    let sentence = format!(
        "{me} answered a read with commitIndex {}. The entry of term {} at index {} may be committed too.",
        after.commit_index.0, term.0, next.0
    );
    Some((Effect::Answer, sentence))
}

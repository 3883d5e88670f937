//! Decides whether a step that departs from a rule has a [`SafeForm`]. A form depends on what the step does, and never on how the run goes on.

use super::call::{Call, has, request_name};
use crate::{SafeForm, StepRule, vote_may_change};
use raft_core::{Body, Index, NodeId, Role};

/// The form that makes this step safe. The step departs from the rule.
pub(super) fn of(rule: StepRule, call: &Call<'_>) -> Option<SafeForm> {
    let keeps_term = call.after.term == call.before.term;
    let (form, holds) = match rule {
        StepRule::LaterTerm => (SafeForm::RequestIgnored, keeps_term && agrees_to_nothing(call)),
        StepRule::LaterTermInReply => (SafeForm::ReplyIgnored, keeps_term),
        StepRule::OldRequest => (
            SafeForm::StepsDown,
            call.after.role == Role::Follower && agrees_to_nothing(call),
        ),
        StepRule::CurrentTermSent => (SafeForm::ReplyWithOldTerm, only_reply_has_old_term(call)),
        StepRule::VoteStands => (SafeForm::VoteAfterElection, was_vote_for_loser(call)),
        StepRule::VoteGranted => (
            SafeForm::LoyalVoter,
            keeps_term && (call.told.hears_leader || call.before.role == Role::Leader),
        ),
        StepRule::CandidateGivesWay => (SafeForm::CandidateStays, keeps_term),
        StepRule::TimerRestarts => (SafeForm::TimerNotRestarted, true),
        StepRule::TimerRunsOn => (SafeForm::TimerRestarted, true),
        StepRule::RemoveOnlyConflicts => (SafeForm::StaleTailRemoved, removes_stale_tail(call)),
        StepRule::EntriesAccepted => (SafeForm::RefusedOnce, can_accept_next(call)),
        StepRule::MatchIndexConfirmed => {
            // `None` is the least, so one follower without a form is enough.
            return call.unconfirmed().map(|one| of_match_index(call, one)).min()?;
        }
        // A snapshot resets the state machine (Figure 13), so an old one takes back writes that were answered.
        StepRule::CommitNeverFalls => (SafeForm::CommitIndexFalls, call.snapshot().is_none()),
        StepRule::CommitOwnTerm => (SafeForm::StoredEverywhere, is_stored_everywhere(call)),
        StepRule::CommitWhatWasSent => (SafeForm::KnownToMatch, is_known_to_match(call)),
        StepRule::VoteSaved => (
            SafeForm::RefusalNotSaved,
            call.sent().all(|(sent, _)| is_refusal(&sent.body)),
        ),
        _ => return None,
    };
    holds.then_some(form)
}

/// Whether this reply says no.
pub(crate) fn is_refusal(body: &Body) -> bool {
    matches!(
        body,
        Body::RequestVoteReply { granted: false } | Body::AppendEntriesReply { success: false, .. }
    )
}

/// Whether the server refuses the request that it got, and keeps its vote, its log and its commit index.
fn agrees_to_nothing(call @ &Call { before, after, .. }: &Call<'_>) -> bool {
    let refuses = match (call.reply, call.got) {
        // This reply says no only by its term.
        (Some(Body::InstallSnapshotReply { .. }), Some(got)) => got.term < before.term,
        (reply, _) => reply.is_none_or(is_refusal),
    };
    refuses
        && !call.changes_log()
        && (after.voted_for, after.commit_index) == (before.voted_for, before.commit_index)
}

/// A yes to an old request breaks a rule of its own. A leader that takes a misleading refusal for an answer of today breaks one too.
fn only_reply_has_old_term(call: &Call<'_>) -> bool {
    call.sent().all(|(sent, _)| match request_name(&sent.body) {
        Some(_) => sent.term == call.after.term || call.leads(sent.term),
        None => sent.term <= call.after.term,
    })
}

fn was_vote_for_loser(&Call { before, history, .. }: &Call<'_>) -> bool {
    let leader = history.winner(before.term).map(|winner| winner.server);
    before.voted_for.is_some_and(|vote| vote_may_change(vote, leader))
}

/// Behind the log with which it has won, a leader has only entries of its own term.
fn removes_stale_tail(call: &Call<'_>) -> bool {
    let Some(((got, _), first)) = call.leaders_request().zip(call.removed) else {
        return false;
    };
    let winner = call.history.winner(got.term);
    call.before.log.last_term() < got.term && winner.is_some_and(|winner| first > winner.last_index)
}

/// A follower that refuses a message and stays as it was would refuse it for ever. That does no harm only if the message is a late one.
fn can_accept_next(call @ &Call { before, after, .. }: &Call<'_>) -> bool {
    let has_changed = (before.term, before.role) != (after.term, after.role) || call.changes_log();
    let has_later_entries = |end| before.log.last_term() == before.term && end < before.log.last_index();
    has_changed || call.append().is_some_and(|append| has_later_entries(append.end))
}

/// The form that makes this `matchIndex` safe, although the follower has not confirmed it.
pub(super) fn of_match_index(
    call @ &Call { before, after, .. }: &Call<'_>,
    (follower, matched): (NodeId, Index),
) -> Option<SafeForm> {
    if matched <= call.known_committed() {
        return Some(SafeForm::MatchIndexCommitted);
    }
    // A value that is left from an earlier term, or that a late reply brings, is in this range only by luck. So only a first guess counts.
    let is_first_guess = match before.role {
        Role::Leader => before.matched.contains(&(follower, matched)),
        _ => after.matched.iter().all(|(_, other)| *other == matched),
    };
    let ends_earlier_terms = call.history.winner(after.term)?.last_index == matched;
    (is_first_guess && ends_earlier_terms).then_some(SafeForm::MatchIndexBeforeTerm)
}

/// Servers that are no members count too, because one of them can win with the members of an earlier time.
fn is_stored_everywhere(call @ &Call { me, after, told, .. }: &Call<'_>) -> bool {
    let index = after.commit_index;
    let is_saved = |term| has(&told.synced(call.step).log, index, term);
    let stores = |id| match id == me {
        true => after.log.term_at(index).is_some_and(is_saved),
        false => told.answers(id).confirmed >= index,
    };
    (1..=call.history.servers).map(NodeId).all(stores)
}

/// A log that ends with an entry of the leader's term is a part of the leader's log (Log Matching).
fn is_known_to_match(call @ &Call { after, told, .. }: &Call<'_>) -> bool {
    let index = after.commit_index;
    call.append().is_some_and(|append| index <= append.leader_commit)
        && (index <= told.accepted || after.log.last_term() == after.term)
}

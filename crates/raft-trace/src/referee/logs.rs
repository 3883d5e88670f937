//! The step rules about logs, snapshots and members.

use super::call::{Append, Call, has, request_name, role_name};
use super::{Effect, Objection};
use raft_core::{Body, Entry, Index, Log, Message, Payload, Snapshot};

pub(super) fn only_leader_leads(call @ &Call { me, after, .. }: &Call<'_>) -> Objection {
    let (role, term) = (role_name(after.role), after.term.0);
    let leaders_message = |sent: &Message| {
        matches!(
            sent.body,
            Body::AppendEntries { .. } | Body::InstallSnapshot { .. }
        )
    };
    if let Some((sent, _)) = call
        .sent()
        .find(|(sent, _)| leaders_message(sent) && !call.leads(sent.term))
    {
        let (name, to) = (request_name(&sent.body)?, sent.to);
        let sentence = format!(
            "{me} is {role} in term {term}, and sent {name} of term {} to {to}.",
            sent.term.0
        );
        return Some((Effect::Request(to), sentence));
    }
    if call.request().is_some() {
        return None;
    }
    let (index, entry) = call.added().find(|(_, entry)| !call.leads(entry.term))?;
    let sentence = format!(
        "{me} is {role} in term {term}, and appended an entry of term {} at index {}.",
        entry.term.0, index.0
    );
    Some((Effect::Log, sentence))
}

/// Exception: what a snapshot has replaced cannot be compared any more.
pub(super) fn leader_sends_its_log(call @ &Call { me, after, told, .. }: &Call<'_>) -> Objection {
    let log = &after.log;
    call.sent().find_map(|(&Message { to, ref body, .. }, _)| {
        let wrong = match *body {
            Body::AppendEntries {
                prev_log_index: prev,
                prev_log_term: term,
                ..
            } if !has(log, prev, term) => {
                format!(
                    "prevLogIndex {} with prevLogTerm {}, but {}",
                    prev.0,
                    term.0,
                    entry_at(log, prev)
                )
            }
            Body::AppendEntries { leader_commit, .. } if leader_commit > after.commit_index => {
                format!(
                    "leaderCommit {}, but its commitIndex is {}",
                    leader_commit.0, after.commit_index.0
                )
            }
            Body::AppendEntries {
                prev_log_index,
                ref entries,
                ..
            } => {
                let index = first_missing(log, prev_log_index, entries)?;
                format!(
                    "an entry for index {} that is not the one in its own log",
                    index.0
                )
            }
            Body::InstallSnapshot { ref snapshot } => {
                let Snapshot {
                    last_index,
                    last_term,
                    ..
                } = **snapshot;
                let is_it = |own: &Snapshot| {
                    (own.last_index, own.last_term, &own.data) == (last_index, last_term, &snapshot.data)
                };
                if told.written.snapshot.as_deref().is_some_and(is_it) {
                    return None;
                }
                format!(
                    "a snapshot up to index {} with term {}, which is not its own",
                    last_index.0, last_term.0
                )
            }
            _ => return None,
        };
        Some((Effect::Request(to), format!("{me} sent {to} {wrong}.")))
    })
}

/// What a log has at an index, as a part of a sentence about its server.
fn entry_at(log: &Log, index: Index) -> String {
    match log.term_at(index) {
        Some(term) => format!("its entry at index {} has term {}", index.0, term.0),
        None => format!("its log ends at index {}", log.last_index().0),
    }
}

/// The index of the first of these entries that the log does not have in its place behind `prev`.
fn first_missing(log: &Log, prev: Index, entries: &[Entry]) -> Option<Index> {
    let mut placed = (prev.0 + 1..).map(Index).zip(entries);
    let (index, _) = placed.find(|(index, entry)| *index > log.base().0 && log.get(*index) != Some(entry))?;
    Some(index)
}

pub(super) fn log_check(call @ &Call { me, before, .. }: &Call<'_>) -> Objection {
    let Append {
        leader,
        prev,
        prev_term,
        ..
    } = call.append().filter(|append| !append.fits)?;
    let (effect, did) = match call.added().next() {
        Some(_) => (Effect::Log, "took entries"),
        None => call.confirms().map(|_| (Effect::Reply, "confirmed a message"))?,
    };
    let own = entry_at(&before.log, prev);
    let sentence = format!(
        "{me} {did} of {leader} with prevLogIndex {} and prevLogTerm {}, but {own}.",
        prev.0, prev_term.0
    );
    Some((effect, sentence))
}

/// Exception: a follower may remove the entry at `prevLogIndex` at once if its term is wrong. Snapshots have rules of their own.
pub(super) fn remove_only_conflicts(call @ &Call { me, before, .. }: &Call<'_>) -> Objection {
    let first = call.removed.filter(|_| call.snapshot().is_none())?;
    let reason = match call.append() {
        None => "although no leader had sent replacements".into(),
        Some(Append {
            leader,
            prev,
            entries,
            fits,
            ..
        }) => {
            let conflict = if fits {
                first_missing(&before.log, prev, entries)
            } else {
                Some(prev)
            };
            if conflict.is_some_and(|conflict| conflict <= first) {
                return None;
            }
            format!("although that entry does not conflict with the message from {leader}")
        }
    };
    Some((
        Effect::Log,
        format!("{me} removed its entries from index {} on, {reason}.", first.0),
    ))
}

/// A part of `log_as_sent` that needs no conflict: the log grows beyond the end of the message.
pub(super) fn entry_in_place(
    call @ &Call {
        me, before, after, ..
    }: &Call<'_>,
) -> Objection {
    let Append {
        leader,
        prev,
        entries,
        end,
        ..
    } = call.append().filter(|append| append.fits)?;
    if after.log.last_index() <= end.max(before.log.last_index()) {
        return None;
    }
    let (index, entry, place) = call.added().find_map(|(index, entry)| {
        let mut placed = (prev.0 + 1..).map(Index).zip(entries);
        let (place, _) = placed.find(|(_, sent)| *sent == entry)?;
        (place != index).then_some((index.0, entry, place))
    })?;
    let sentence = match before.log.get(place) == Some(entry) {
        true => format!(
            "{me} already had the entry that {leader} sent for index {}, and appended it a second time, at index {index}.",
            place.0
        ),
        false => format!(
            "{me} put the entry that {leader} sent for index {} at index {index}.",
            place.0
        ),
    };
    Some((Effect::Log, sentence))
}

pub(super) fn log_as_sent(call @ &Call { me, after, .. }: &Call<'_>) -> Objection {
    let Append {
        leader,
        prev,
        entries,
        end,
        ..
    } = call.append().filter(|append| append.fits)?;
    let sent_for = |index: Index| entries.get(index.0.checked_sub(prev.0 + 1)? as usize);
    if let Some((index, _)) = call
        .added()
        .find(|(index, entry)| sent_for(*index) != Some(entry))
    {
        let sentence = format!(
            "{me} has an entry at index {} that {leader} has not sent for that index.",
            index.0
        );
        return Some((Effect::Log, sentence));
    }
    let confirmed = call.confirms()?;
    let sentence = match first_missing(&after.log, prev, entries) {
        Some(index) => format!(
            "{me} reported success to {leader}, but it lacks the entry that was sent for index {}.",
            index.0
        ),
        None if confirmed > end => format!(
            "{me} confirmed its log up to index {}, but the message from {leader} ends at {}.",
            confirmed.0, end.0
        ),
        None => return None,
    };
    Some((Effect::Reply, sentence))
}

/// Exception: a follower may refuse entries that it has committed.
pub(super) fn entries_accepted(call @ &Call { me, before, .. }: &Call<'_>) -> Objection {
    let Append {
        leader, prev, fits, ..
    } = call.append()?;
    let is_news = prev >= before.commit_index.max(before.log.base().0);
    let sentence = || {
        format!(
            "{me} did not report success to its leader {leader}, although their logs match up to prevLogIndex {}.",
            prev.0
        )
    };
    (fits && is_news && call.confirms().is_none()).then(|| (Effect::Reply, sentence()))
}

pub(super) fn snapshot_keeps(
    call @ &Call {
        me, before, after, ..
    }: &Call<'_>,
) -> Objection {
    let ((old, _), (index, term)) = (before.log.base(), after.log.base());
    let is_sent = call
        .snapshot()
        .is_some_and(|sent| (sent.last_index, sent.last_term) == (index, term));
    let sentence = if index < old {
        format!(
            "{me} replaced its snapshot up to index {} with an older one up to index {}.",
            old.0, index.0
        )
    } else if before.log.term_at(index) != Some(term) {
        let own = entry_at(&before.log, index);
        (!is_sent).then(|| {
            format!(
                "{me} made a snapshot up to index {} with term {}, but {own}.",
                index.0, term.0
            )
        })?
    } else {
        let (had, has) = (before.log.last_index(), after.log.last_index());
        let is_cut = (index > old || call.snapshot().is_some()) && (has < had || call.removed.is_some());
        is_cut.then(|| {
            format!(
                "{me} removed entries after a snapshot up to index {}, although its log matches the snapshot.",
                index.0
            )
        })?
    };
    Some((Effect::Snapshot, sentence))
}

pub(super) fn snapshot_replaces(
    call @ &Call {
        me, before, after, ..
    }: &Call<'_>,
) -> Objection {
    let &Snapshot {
        last_index: index,
        last_term: term,
        ..
    } = call.snapshot()?;
    if has(&before.log, index, term) {
        return None;
    }
    let (effect, did) = if !has(&after.log, index, term) {
        call.reply
            .map(|_| (Effect::Reply, "It replied, and did not take the snapshot"))?
    } else {
        (after.log.last_index() > index)
            .then_some((Effect::Snapshot, "It kept the entries after the snapshot"))?
    };
    let own = entry_at(&before.log, index);
    Some((
        effect,
        format!(
            "{me} got a snapshot up to index {} with term {}, but {own}. {did}.",
            index.0, term.0
        ),
    ))
}

/// The index of the change of members that a leader has begun in this step. The second entry of joint consensus begins none.
fn begun_change(call: &Call<'_>) -> Option<Index> {
    if call.request().is_some() || call.before.configuration.is_joint() {
        return None;
    }
    let (index, _) = call.added().find(|(_, entry)| names_members(entry))?;
    Some(index)
}

fn names_members(entry: &Entry) -> bool {
    matches!(entry.payload, Payload::Configuration(_))
}

/// Exception: joint consensus may change several voters at once.
pub(super) fn one_change_at_a_time(
    call @ &Call {
        me, before, after, ..
    }: &Call<'_>,
) -> Objection {
    let begun = begun_change(call)?;
    let mut open = (after.commit_index.0 + 1..begun.0).map(Index);
    let (old, new) = (&before.configuration, &after.configuration);
    let differs = |id: &_| old.is_voter(*id) != new.is_voter(*id);
    let changed = old.all_voters().chain(new.all_voters()).filter(differs).count();
    let sentence = match open.find(|index| after.log.get(*index).is_some_and(names_members)) {
        Some(earlier) => format!(
            "{me} began a membership change, although the one at index {} is not committed.",
            earlier.0
        ),
        None if changed > 1 && !new.is_joint() => {
            format!("{me} added or removed {changed} servers with one entry.")
        }
        None => return None,
    };
    Some((Effect::Log, sentence))
}

pub(super) fn own_term_change(call @ &Call { me, after, .. }: &Call<'_>) -> Objection {
    begun_change(call).filter(|_| after.log.term_at(after.commit_index) != Some(after.term))?;
    let sentence = format!(
        "{me} began a membership change before it had committed an entry of its term {}.",
        after.term.0
    );
    Some((Effect::Log, sentence))
}

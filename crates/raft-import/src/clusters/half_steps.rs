//! Finds states that show only for a moment. A program that prints in the middle of a step shows a state that no other server hears of.

use crate::lines::line::PrintedRole;
use crate::lines::row::{Fate, Name, Row, RowLog, RowState, neighbours, steps};
use raft_core::Role;
use std::collections::{BTreeMap, BTreeSet};

/// The two halves of a step are at most so far apart, in µs.
const MOMENT: u64 = 1000;

/// Corrects the rows of one cluster that show half a step.
pub(crate) fn smooth(rows: &mut [Row]) {
    let stands = |(row, _, state): (&Row, _, &RowState)| {
        matches!(state.role(), Role::Candidate | Role::Leader).then_some((row.server, state.term))
    };
    let mut stood = BTreeSet::new();
    stood.extend(steps(rows).filter_map(stands));
    let near = neighbours(rows);
    let mut changes = Vec::new();
    for (place, row) in rows.iter().enumerate() {
        let [Some(before), Some(next)] = near[place] else {
            continue;
        };
        let three = [before as usize, place, next as usize].map(|place| &rows[place]);
        let is_one_life =
            three.iter().all(|other| other.process == row.process) && !row.started && !three[2].started;
        let ([Some(before), Some(state), Some(after)], true) = (three.map(Row::live), is_one_life) else {
            continue;
        };
        let is_soon = row.at.zip(three[2].at).map(|(at, then)| then <= at + MOMENT);
        let step = ThreeStates {
            server: row.server,
            before,
            state,
            after,
        };
        let is_next = is_soon.unwrap_or(next as usize == place + 1);
        if step.still_leads() {
            changes.push((place, Half::Role));
        }
        if step.votes_early(&stood) {
            changes.push((place, Half::Vote));
        }
        if step.has_half_a_log(is_next) {
            changes.push((place, Half::Log));
        }
    }
    for (place, half) in changes {
        let row = &mut rows[place];
        match (half, &mut row.state) {
            (Half::Role, Some(state)) => state.role = PrintedRole::Named(Role::Follower),
            (Half::Vote, Some(state)) => state.vote = None,
            _ => row.fate = Fate::HalfStep,
        }
    }
    hide_old_votes(rows, &stood);
}

/// The part of a state that does not fit the others.
enum Half {
    Role,
    Vote,
    Log,
}

/// Three states of a server in a row.
struct ThreeStates<'a> {
    server: Name,
    before: &'a RowState,
    state: &'a RowState,
    after: &'a RowState,
}

impl ThreeStates<'_> {
    /// A leader has adopted a later term, and steps down next.
    fn still_leads(&self) -> bool {
        let ThreeStates {
            before, state, after, ..
        } = self;
        let leads = before.role() == Role::Leader && state.role() == Role::Leader;
        leads && state.term > before.term && after.role() != Role::Leader && before.commit == state.commit
    }

    /// A server has the vote of the next term, and enters that term next.
    fn votes_early(&self, stood: &BTreeSet<(Name, u64)>) -> bool {
        let ThreeStates {
            server,
            before,
            state,
            after,
        } = self;
        let changes = state.term == before.term && state.vote != before.vote && after.term > state.term;
        let is_elected = state.role() == Role::Leader && before.role() != Role::Leader;
        let is_early =
            |vote| after.vote == state.vote && (vote == *server || !stood.contains(&(vote, state.term)));
        changes && !is_elected && state.vote.is_some_and(|vote| vote.is_none_or(is_early))
    }

    /// One of the list, the snapshot and the commit index has changed, and what belongs to it follows.
    fn has_half_a_log(&self, is_next: bool) -> bool {
        let [Some(before), Some(list), Some(after)] =
            [self.before, self.state, self.after].map(RowState::list)
        else {
            return false;
        };
        if self.state.term != self.after.term
            || [before, list, after].iter().any(|one| one.bounds.from.is_some())
        {
            return false;
        }
        let (base_moves, base_follows) = (
            list.bounds.base != before.bounds.base,
            after.bounds.base != list.bounds.base,
        );
        let (is_same, stays) = (list.repeats(before), after.repeats(list));
        let grows = !stays && !base_follows && after.change.kept == list.len();
        let base_is_early = base_moves && is_same && list.len() > 0 && !stays && !base_follows && !grows;
        let base_is_late =
            !base_moves && !is_same && list.change.kept < before.len() && base_follows && stays;
        let is_cut = !base_moves && list.len() < before.len() && list.change.new.is_empty();
        let is_beyond = self.state.commit > Some(self.state.base() + list.len() as i64);
        let is_follower = self.state.role() == Role::Follower;
        let is_refilled =
            is_cut && after.len() >= before.len() || is_beyond && self.after.commit == self.state.commit;
        base_is_early || base_is_late || is_refilled && grows && is_next && is_follower
    }
}

/// Some programs raise their term first, and clear their vote in a later step. Until then the vote is that of the term before.
fn hide_old_votes(rows: &mut [Row], stood: &BTreeSet<(Name, u64)>) {
    let near = neighbours(rows);
    // The rows that enter a term with the vote of the term before, and whether that cannot be a new vote.
    let mut carried = BTreeMap::new();
    for (place, row) in rows.iter().enumerate() {
        let [before, after] = near[place].map(|other| rows[other? as usize].live());
        let Some((before, state)) = before.zip(row.live()) else {
            continue;
        };
        let Some(vote) = state
            .vote
            .flatten()
            .filter(|_| state.term > before.term && state.vote == before.vote)
        else {
            continue;
        };
        if matches!(state.log, RowLog::Length(_)) {
            return; // etcd/raft prints whole steps
        }
        let is_cleared = after.is_some_and(|after| after.term == state.term && after.vote == Some(None));
        let is_impossible = match state.role() {
            Role::Candidate | Role::Leader if vote == row.server => continue,
            Role::Candidate | Role::Leader => true,
            _ => vote == row.server || !stood.contains(&(vote, state.term)),
        };
        carried.insert(place, is_impossible || is_cleared);
    }
    let changes_soon = |place: usize| {
        let after = near[place][1].and_then(|after| rows[after as usize].live());
        after
            .zip(rows[place].live())
            .is_some_and(|(after, state)| after.term == state.term && after.vote != state.vote)
    };
    let is_habit = carried
        .iter()
        .any(|(place, is_old)| *is_old && changes_soon(*place));
    let old = carried
        .iter()
        .filter(|(place, is_old)| **is_old || is_habit && changes_soon(**place));
    for first in old.map(|(place, _)| *place).collect::<Vec<_>>() {
        let key = |row: &Row| row.state.as_ref().map(|state| (state.term, state.vote));
        let (old, mut place) = (key(&rows[first]), Some(first));
        while let Some(at) = place.filter(|at| key(&rows[*at]) == old) {
            rows[at].stale_vote = rows[at].state.as_mut().and_then(|state| state.vote.take()?);
            place = near[at][1].map(|next| next as usize);
        }
    }
}

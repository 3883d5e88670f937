//! Finds followers that run and are connected, but do not reach the leader's log.

use super::facts::RunFacts;
use super::mechanism::Mechanism;
use super::quorum::stored_through;
use super::service::{Effect, Spell};
use raft_core::{Duration, Index, NodeId, ProgressState, Role};
use raft_trace::{ServerState, WorldTime};

/// A follower that got this many snapshots in a row does not catch up.
const MANY_SNAPSHOTS: u32 = 3;
/// The time between two looks at the logs.
const BETWEEN_LOOKS: Duration = Duration::millis(250);
/// A follower that has lost ground for so long does not catch up.
const LONG_LAG: Duration = Duration::secs(5);
/// So many entries can be on their way to a healthy follower.
const USUAL_LAG: u64 = 10;

#[derive(Clone, Debug, Default)]
pub(super) struct Followers {
    all: Vec<Pursuit>,
    next_look: WorldTime,
}

/// How one follower tries to reach the leader's log.
#[derive(Clone, Copy, Debug, Default)]
struct Pursuit {
    /// How many snapshots it got in a row, and since when.
    snapshots: (u32, WorldTime),
    /// Where its log began when the last of them was counted.
    base: Index,
    /// The last look at which its lag was smallest, and the latest look.
    looks: Option<(Look, Look)>,
    /// When it was first seen with a larger lag.
    slipped: Option<WorldTime>,
}

#[derive(Clone, Copy, Debug)]
struct Look {
    at: WorldTime,
    committed: Index,
    /// How many of the committed entries the follower lacks.
    lag: u64,
}

impl Followers {
    pub(super) fn grow(&mut self, servers: u32) {
        self.all.resize(servers as usize, Pursuit::default());
    }

    /// A leader notes how far a follower is, and whether that is further than before. Returns the spell that this ends.
    pub(super) fn progress(
        &mut self,
        follower: &ServerState,
        state: ProgressState,
        is_further: bool,
        at: WorldTime,
    ) -> Option<Spell> {
        let pursuit = &mut self.all[follower.id.0 as usize - 1];
        let (base, _) = follower.log.base();
        match (state, &mut pursuit.snapshots) {
            (ProgressState::Snapshot, (0, _)) => (pursuit.snapshots, pursuit.base) = ((1, at), base),
            (ProgressState::Snapshot, (count, _)) => {
                // A late reply to earlier entries also moves the match index.
                if is_further && base > pursuit.base {
                    *count += 1;
                    pursuit.base = base;
                }
            }
            _ => {
                let ended = pursuit.one_snapshot_after_another(follower.id, at, false);
                pursuit.snapshots.0 = 0;
                return ended;
            }
        }
        None
    }

    /// This leader has committed more entries.
    pub(super) fn look(&mut self, facts: &RunFacts, leader: &ServerState, at: WorldTime) {
        if at < self.next_look {
            return;
        }
        self.next_look = at + BETWEEN_LOOKS;
        let committed = leader.commit_index;
        for (pursuit, state) in self.all.iter_mut().zip(&facts.cluster.servers) {
            let id = state.id;
            let follows = state.role != Role::Leader
                && leader.configuration.is_member(id)
                && facts.topology.runs(id)
                && facts.topology.connected(leader.id, id);
            let lag = committed.0.saturating_sub(stored_through(state).0);
            let now = Look { at, committed, lag };
            let since = pursuit.looks.filter(|(since, _)| lag > since.lag);
            pursuit.slipped = since.map(|_| pursuit.slipped.unwrap_or(at));
            pursuit.looks = follows.then_some((since.map_or(now, |(since, _)| since), now));
        }
    }

    /// The spells that last at this time.
    pub(super) fn lasting(&self, facts: &RunFacts, now: WorldTime) -> impl Iterator<Item = Spell> {
        facts
            .cluster
            .servers
            .iter()
            .zip(&self.all)
            .filter_map(move |(state, pursuit)| {
                pursuit
                    .one_snapshot_after_another(state.id, now, true)
                    .or_else(|| pursuit.losing_ground(state, now))
            })
    }
}

impl Pursuit {
    fn one_snapshot_after_another(&self, server: NodeId, at: WorldTime, lasts: bool) -> Option<Spell> {
        let (count, since) = self.snapshots;
        let mechanism = Mechanism::NeverCatchesUp { server };
        (count >= MANY_SNAPSHOTS).then(|| Spell::new(Effect::Behind, mechanism, since..at, lasts))
    }

    /// It has long stored less than three quarters of what was committed meanwhile.
    fn losing_ground(&self, state: &ServerState, now: WorldTime) -> Option<Spell> {
        let ((since, last), slipped) = self.looks.zip(self.slipped)?;
        // It may have caught up since the last commit.
        let lag = last.committed.0.saturating_sub(stored_through(state).0);
        let (lost, new) = (
            lag.saturating_sub(since.lag),
            last.committed.0.saturating_sub(since.committed.0),
        );
        let mechanism = Mechanism::FallsBehind { server: state.id };
        (last.at - since.at >= LONG_LAG && lost > USUAL_LAG && 4 * lost > new)
            .then(|| Spell::new(Effect::Behind, mechanism, slipped..now, true))
    }
}

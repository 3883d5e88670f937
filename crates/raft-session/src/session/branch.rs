//! Branches: the first run of a scenario, and one more for every command that was given in the past.

use super::history::History;
use raft_scenario::Scenario;
use raft_trace::WorldTime;

/// One branch of a session. Its scenario is always kept. Its history is kept only while there is room, because the session can compute it
/// again from the scenario.
#[derive(Clone, Debug)]
pub(crate) struct Branch {
    /// The number that identifies the branch. The first branch has 0.
    pub(crate) id: u32,
    pub(crate) scenario: Scenario,
    /// Where it left another branch; `None` for the first.
    pub(crate) origin: Option<Origin>,
    pub(crate) history: BranchHistory,
    /// Orders the branches by when each was the current one.
    pub(crate) last_used: u32,
}

/// Where a branch left another one.
#[derive(Clone, Debug)]
pub(crate) struct Origin {
    /// The branch that it left. `None` if the session does not have it: a link carries two siblings without their parent.
    pub(crate) parent: Option<u32>,
    /// The time at which it left.
    pub(crate) at: WorldTime,
    /// The command that started the branch, written as in a scenario.
    pub(crate) command: String,
    /// Whether the branch started because the user took this command back.
    pub(crate) is_undo: bool,
}

/// Where the history of a branch is.
#[derive(Clone, Debug)]
pub(crate) enum BranchHistory {
    /// The session holds it, because this is the current branch.
    Active,
    /// It is in memory.
    Cached(Box<History>),
    /// It was deleted to free memory. It was known until this time.
    Evicted(WorldTime),
}

/// The largest size of the encoded events of all histories together. What several branches share counts once. Beyond this size, histories are
/// evicted.
///
/// An hour of five servers with ten writes per second has 17 MB, and takes less than 50 MB with its index and its checkpoints. So the session
/// keeps about six such hours, in less than 300 MB.
pub(crate) const MAX_BYTES: u64 = 100_000_000;

impl Branch {
    /// The time until which the history is known; `None` if the session holds the history.
    pub(crate) fn known_until(&self) -> Option<WorldTime> {
        match &self.history {
            BranchHistory::Active => None,
            BranchHistory::Cached(history) => Some(history.known_until()),
            BranchHistory::Evicted(until) => Some(*until),
        }
    }

    pub(crate) fn is_cached(&self) -> bool {
        matches!(self.history, BranchHistory::Cached(_))
    }

    /// Hands the history over to the session, which makes the branch the current one. An evicted history is computed again as far as it
    /// was known. Returns `None` if the session holds the history already.
    pub(crate) fn activate(&mut self) -> Option<History> {
        match std::mem::replace(&mut self.history, BranchHistory::Active) {
            BranchHistory::Active => None,
            BranchHistory::Cached(history) => Some(*history),
            BranchHistory::Evicted(until) => Some(History::replay(&self.scenario, until)),
        }
    }

    fn evict(&mut self) {
        if let BranchHistory::Cached(history) = &self.history {
            self.history = BranchHistory::Evicted(history.known_until());
        }
    }
}

/// Evicts histories until the encoded events of the others take at most this many bytes. The branches that were used longest ago go first.
/// The `current` one stays.
pub(crate) fn evict_histories(branches: &mut [Branch], current: &History, max_bytes: u64) {
    while stored_bytes(branches, current) > max_bytes {
        let cached = branches.iter_mut().filter(|branch| branch.is_cached());
        match cached.min_by_key(|branch| branch.last_used) {
            Some(oldest) => oldest.evict(),
            None => return,
        }
    }
}

/// The size of the encoded events of all histories in memory. Shared events count once.
fn stored_bytes(branches: &[Branch], current: &History) -> u64 {
    let mut traces = vec![current.trace()];
    let mut bytes = current.trace().coded_bytes();
    for branch in branches {
        if let BranchHistory::Cached(history) = &branch.history {
            let trace = history.trace();
            let shared = traces.iter().map(|other| trace.shared_bytes(other)).max();
            bytes += trace.coded_bytes() - shared.unwrap_or(0);
            traces.push(trace);
        }
    }
    bytes
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(seed: u32) -> (Scenario, History) {
        let text = format!("raft 1\nseed {seed}\n@0ms load C1 put every 100ms");
        let scenario = Scenario::parse(&text).expect("a scenario");
        let history = History::replay(&scenario, WorldTime(30_000_000));
        (scenario, history)
    }

    #[test]
    fn histories_used_longest_ago_are_evicted_first_and_shared_events_count_once() {
        let ((_, current), (scenario, main)) = (run(1), run(2));
        let fork = |seconds: u64| {
            main.fork(
                &scenario.script,
                main.trace().seq_at(WorldTime(seconds * 1_000_000)),
            )
        };
        let size = current.trace().coded_bytes() + main.trace().coded_bytes();
        let branch = |(last_used, history)| Branch {
            id: last_used,
            scenario: scenario.clone(),
            origin: None,
            history: BranchHistory::Cached(Box::new(history)),
            last_used,
        };
        let histories = [fork(20), fork(10), main.clone(), fork(29)];
        let mut branches: Vec<Branch> = (0..).zip(histories).map(branch).collect();
        let ends: Vec<_> = branches.iter().map(Branch::known_until).collect();
        for (max_bytes, left) in [
            (size + 10_000, [true, true, true, true]), // each fork has at most one chunk of its own
            (size, [false, false, false, true]),
            (0, [false, false, false, false]),
        ] {
            evict_histories(&mut branches, &current, max_bytes);
            assert!(
                branches.iter().map(Branch::is_cached).eq(left),
                "{max_bytes} bytes"
            );
            assert!(branches.iter().map(Branch::known_until).eq(ends.iter().copied()));
        }
    }
}

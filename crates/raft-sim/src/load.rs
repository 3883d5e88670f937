//! Generates the operations of a client under load.

use crate::seeded_rng::{Purpose, SeededRng};
use raft_core::Duration;
use raft_scenario::{Keys, Load, LoadKind, Pace};
use raft_trace::{ClientId, Operation, Text, WorldTime};

/// The shortest time between the starts of two operations, whatever the load asks for.
const FASTEST: Duration = Duration::millis(1);

/// The keys that a load uses in turn.
const KEYS: [&str; 3] = ["x", "y", "z"];

/// The current load of a client.
#[derive(Clone, Debug)]
pub(crate) struct LoadGenerator {
    client: ClientId,
    load: Option<Load>,
    /// How many operations the client's loads have generated.
    asked: u32,
}

impl LoadGenerator {
    pub(crate) fn new(client: ClientId) -> LoadGenerator {
        LoadGenerator {
            client,
            load: None,
            asked: 0,
        }
    }

    /// Replaces the load. `None` ends it.
    pub(crate) fn set(&mut self, load: Option<Load>) {
        self.load = load;
    }

    pub(crate) fn is_active(&self) -> bool {
        self.load.is_some()
    }

    /// For a load with fixed intervals: the interval, and how many operations may wait.
    pub(crate) fn every(&self) -> Option<(Duration, u32)> {
        match self.load.as_ref()?.pace {
            Pace::Every { time, queue } => Some((time.max(FASTEST), queue)),
            Pace::After(_) => None,
        }
    }

    /// For a load that waits for the previous operation: when the next one is due, given when the previous one began
    /// and ended.
    pub(crate) fn after(&self, began: WorldTime, ended: WorldTime) -> Option<WorldTime> {
        match self.load.as_ref()?.pace {
            Pace::Every { .. } => None,
            Pace::After(pause) => Some((ended + pause).max(began + FASTEST)),
        }
    }

    /// Generates the next operation. Also returns its load.
    pub(crate) fn next(&mut self, rng: SeededRng) -> Option<(Operation, &Load)> {
        let load = self.load.as_ref()?;
        let (who, n) = (self.client.0, self.asked);
        self.asked += 1;
        let key: Text = match &load.keys {
            Keys::InTurn => KEYS[n as usize % KEYS.len()].into(),
            Keys::One(key) => key.clone(),
            Keys::Of(count) => {
                let drawn = rng.below(Purpose::LoadKey, who, n, u64::from(*count));
                format!("k{}", drawn + 1).into()
            }
        };
        let write = |key, value| match (load.acknowledged_by_leader, value) {
            (true, value) => Operation::LeaderWrite { key, value },
            (false, Some(value)) => Operation::Put { key, value },
            (false, None) => Operation::Del { key },
        };
        let put = |key| write(key, Some(value(self.client, self.asked)));
        let operation = match load.kind {
            LoadKind::Put => put(key),
            LoadKind::Get => Operation::Get { key },
            LoadKind::Del => write(key, None),
            LoadKind::Mixed(gets) if rng.chance(Purpose::LoadKind, who, n, gets) => Operation::Get { key },
            LoadKind::Mixed(_) => put(key),
        };
        Some((operation, load))
    }
}

/// A value that no other load writes. C1 writes 1, 2, 3, …; C2 writes b1, b2, b3, …
fn value(client: ClientId, n: u32) -> Text {
    match client.0 {
        1 => n.to_string().into(),
        other => {
            let letter = char::from(b'a' + (other - 1) as u8); // there are at most nine clients
            format!("{letter}{n}").into()
        }
    }
}

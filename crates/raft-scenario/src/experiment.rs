//! Experiments: a scenario that runs many times, with other values and seeds, and what is measured in each run.

use crate::{Scope, Setting};
use raft_trace::Protocol;
use std::fmt::{self, Display, Formatter};

/// What an experiment varies, how often it runs each case, and what it measures.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Experiment {
    /// For each `vary` line, its values: one or more, all of the same header word or setting. There are at most two lines.
    pub vary: Vec<Vec<Varied>>,
    /// How often each case runs, each time with another seed.
    pub runs: u32,
    /// What is measured in each run.
    pub measure: Measure,
}

/// A value that an experiment tries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Varied {
    /// `vary servers 3, 5`
    Servers(u32),
    /// `vary clients 1, 2`
    Clients(u32),
    /// `vary voters 3, 5`
    Voters(u32),
    /// `vary protocol raft, two-phase-commit`
    Protocol(Protocol),
    /// `vary latency 1ms, 10ms`, `vary rule own-term-commit on, off`
    Setting(Setting),
}

/// What an experiment measures. `docs/SCENARIO.md` defines each measure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Measure {
    /// The time from the loss of the leader to the election of the next one.
    Leaderless,
    /// How often a server became a candidate.
    Elections,
    /// How long each write took.
    WriteLatency,
    /// How long each read took.
    ReadLatency,
    /// Messages between servers for each committed entry.
    MessagesPerCommit,
    /// The size of these messages for each committed entry.
    BytesPerCommit,
    /// Successful operations per second.
    Throughput,
    /// The share of the time with a leader that a majority follows.
    Availability,
    /// Reads that missed a write acknowledged before they began.
    StaleReads,
    /// Acknowledged writes that the cluster no longer has at the end.
    LostWrites,
}

impl Measure {
    /// All measures.
    pub const ALL: [Measure; 10] = [
        Measure::Leaderless,
        Measure::Elections,
        Measure::WriteLatency,
        Measure::ReadLatency,
        Measure::MessagesPerCommit,
        Measure::BytesPerCommit,
        Measure::Throughput,
        Measure::Availability,
        Measure::StaleReads,
        Measure::LostWrites,
    ];

    /// The name in the scenario language.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Measure::Leaderless => "leaderless",
            Measure::Elections => "elections",
            Measure::WriteLatency => "write-latency",
            Measure::ReadLatency => "read-latency",
            Measure::MessagesPerCommit => "messages-per-commit",
            Measure::BytesPerCommit => "bytes-per-commit",
            Measure::Throughput => "throughput",
            Measure::Availability => "availability",
            Measure::StaleReads => "stale-reads",
            Measure::LostWrites => "lost-writes",
        }
    }

    /// The measure with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Measure> {
        Measure::ALL.into_iter().find(|measure| measure.name() == name)
    }

    /// The only protocol that has this measure. `None` if all have it.
    #[must_use]
    pub fn protocol(&self) -> Option<Protocol> {
        match self {
            Measure::WriteLatency | Measure::ReadLatency | Measure::Throughput | Measure::StaleReads => None,
            Measure::Leaderless
            | Measure::Elections
            | Measure::MessagesPerCommit
            | Measure::BytesPerCommit
            | Measure::Availability
            | Measure::LostWrites => Some(Protocol::Raft),
        }
    }
}

impl Varied {
    /// What varies, without the value: `servers`, `loss S1->S2`.
    #[must_use]
    pub fn target(&self) -> String {
        match self {
            Varied::Servers(_) => "servers".into(),
            Varied::Clients(_) => "clients".into(),
            Varied::Voters(_) => "voters".into(),
            Varied::Protocol(_) => "protocol".into(),
            Varied::Setting(setting) => setting.target(),
        }
    }

    /// The value as in a scenario: `5`, `150ms..300ms`.
    #[must_use]
    pub fn value(&self) -> String {
        match self {
            Varied::Servers(count) | Varied::Clients(count) | Varied::Voters(count) => count.to_string(),
            Varied::Protocol(protocol) => protocol.name().into(),
            Varied::Setting(setting) => setting.value(),
        }
    }
}

/// Replaces the setting with the same target. If there is none, a value for all links or servers comes first, because it
/// would replace the values of single ones; a value for a single one comes last.
pub(crate) fn set(setting: &Setting, settings: &mut Vec<Setting>) {
    let target = setting.target();
    match settings.iter_mut().find(|one| one.target() == target) {
        Some(known) => *known = *setting,
        None if setting.scope() == Scope::All => settings.insert(0, *setting),
        None => settings.push(*setting),
    }
}

impl Experiment {
    /// Gives each setting that varies its first value, unless a line sets it. So what plays is one of the cases.
    pub(crate) fn complete(&self, settings: &mut Vec<Setting>) {
        for values in &self.vary {
            if let Some(Varied::Setting(first)) = values.first()
                && !settings.iter().any(|one| one.target() == first.target())
            {
                set(first, settings);
            }
        }
    }

    /// The settings that need a line of their own, because reading the experiment does not give them.
    pub(crate) fn other_settings(&self, settings: &[Setting]) -> Vec<Setting> {
        // Comparing the texts adds less to the page than `==` for all settings.
        let text = Setting::to_string;
        let is_first = |setting: &Setting| {
            let mut first = self.vary.iter().map(|values| values[0]);
            first.any(|one| matches!(one, Varied::Setting(one) if text(&one) == text(setting)))
        };
        let mut others = settings.to_vec();
        others.retain(|setting| !is_first(setting));
        let mut completed = others.clone();
        self.complete(&mut completed);
        match completed.iter().map(text).eq(settings.iter().map(text)) {
            true => others,
            false => settings.to_vec(),
        }
    }
}

impl Display for Experiment {
    /// Writes the lines without a newline at the end.
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        for values in &self.vary {
            let target = values.first().map(Varied::target).unwrap_or_default();
            let values: Vec<String> = values.iter().map(Varied::value).collect();
            writeln!(f, "vary {target} {}", values.join(", "))?;
        }
        write!(f, "runs {}\nmeasure {}", self.runs, self.measure.name())
    }
}

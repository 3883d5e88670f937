//! Experiments: a scenario that runs many times, with other values and seeds, and what is measured in each run.

use crate::cursor::Token;
use crate::kind::Kind;
use crate::parse::{Keywords, Parser, names};
use crate::setting::{ON_OFF, SETTINGS};
use crate::{ParseError, Scenario, Scope, Setting, limits, values};
use raft_core::Rule;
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
            _ => Some(Protocol::Raft),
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

    /// Gives a scenario this value.
    pub fn apply(&self, scenario: &mut Scenario) {
        match self {
            Varied::Servers(count) => scenario.servers = *count,
            Varied::Clients(count) => scenario.clients = *count,
            Varied::Voters(count) => scenario.voters = Some(*count),
            Varied::Protocol(protocol) => scenario.protocol = *protocol,
            Varied::Setting(setting) => set(setting, &mut scenario.settings),
        }
    }
}

/// Replaces the setting with the same target. If there is none, a value for all links or servers comes first, because it
/// would replace the values of single ones; a value for a single one comes last.
fn set(setting: &Setting, settings: &mut Vec<Setting>) {
    let target = setting.target();
    match settings.iter_mut().find(|one| one.target() == target) {
        Some(known) => *known = *setting,
        None if setting.scope() == Scope::All => settings.insert(0, *setting),
        None => settings.push(*setting),
    }
}

impl Experiment {
    /// Gives each setting that varies its first value, unless a line sets it. So what plays is one of the cases.
    fn complete(&self, settings: &mut Vec<Setting>) {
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

/// What the parser knows about the `vary` line that it reads.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct VaryLine {
    /// The link or server that the first value names. It counts for the other values too.
    pub(crate) scope: Scope,
    /// The rule that the line names.
    rule: Option<Rule>,
    /// Whether the parser reads one of the other values.
    pub(crate) is_known: bool,
}

/// What the parser knows about all cases of the experiment.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Cases {
    /// The fewest servers and clients.
    pub(crate) servers: u32,
    pub(crate) clients: u32,
    /// Whether the cases have different protocols.
    pub(crate) has_both_protocols: bool,
}

impl Default for Cases {
    fn default() -> Self {
        Cases {
            servers: u32::MAX,
            clients: u32::MAX,
            has_both_protocols: false,
        }
    }
}

impl Cases {
    fn add(&mut self, value: &Varied) {
        match value {
            Varied::Servers(count) => self.servers = self.servers.min(*count),
            Varied::Clients(count) => self.clients = self.clients.min(*count),
            Varied::Voters(_) | Varied::Protocol(_) | Varied::Setting(_) => {}
        }
    }
}

/// What can vary beside the settings.
const HEADER: &Keywords<Varied> = &[
    ("servers", |p| p.server_count().map(Varied::Servers)),
    ("clients", |p| p.client_count().map(Varied::Clients)),
    ("voters", |p| p.voter_count().map(Varied::Voters)),
    ("protocol", |p| p.protocol_name().map(Varied::Protocol)),
    ("rule", |p| {
        let rule = p.varied.rule.map_or_else(|| p.rule(), Ok)?;
        p.varied.rule = Some(rule);
        Ok(Varied::Setting(Setting::Rule(rule, ON_OFF.read(p)?)))
    }),
];

impl<'a> Parser<'a> {
    /// Parses `election-timeout 150ms, 150ms..300ms`.
    pub(crate) fn vary(&mut self) -> Result<(), ParseError> {
        let token = self.cursor.peek();
        self.cursor.lists = true; // `3,5` are two values, not a number with a comma
        let values = self.varied_values(token)?;
        self.cursor.lists = false;
        let target = values[0].target();
        self.only_once(token, format!("vary {target}"))?;
        if self.experiment(token).vary.len() == limits::VARY {
            return Err(token.unexpected(format!("at most {} vary lines", limits::VARY)));
        }
        if !matches!(values[0], Varied::Setting(_)) && !self.has_seen(&target) {
            values[0].apply(&mut self.scenario);
        }
        let own = self.scenario.protocol;
        let is_other = |value: &Varied| matches!(value, Varied::Protocol(protocol) if *protocol != own);
        self.cases.has_both_protocols |= values.iter().any(is_other);
        self.experiment(token).vary.push(values);
        Ok(())
    }

    fn varied_values(&mut self, start: Token<'a>) -> Result<Vec<Varied>, ParseError> {
        let chosen = self.name("what to vary:", &[&names(HEADER)[..], &names(SETTINGS)].concat())?;
        let mut values: Vec<Varied> = Vec::new();
        self.varied = VaryLine::default();
        while values.is_empty() || !self.cursor.peek().text.is_empty() {
            let token = self.cursor.peek();
            let value = match HEADER.get(chosen) {
                Some((_, read)) => read(self)?,
                None => Varied::Setting((SETTINGS[chosen - HEADER.len()].1)(self)?),
            };
            if let Varied::Setting(setting) = value {
                self.check_protocol(start, setting, Setting::protocol)?;
            }
            if values.iter().any(|one| one.value() == value.value()) {
                return Err(token.unexpected("each value only once"));
            }
            if values.len() == limits::VALUES {
                return Err(token.unexpected(format!("at most {} values", limits::VALUES)));
            }
            self.cases.add(&value);
            values.push(value);
            self.varied.is_known = true;
        }
        self.varied = VaryLine::default();
        Ok(values)
    }

    /// Parses the number after `runs`.
    pub(crate) fn runs(&mut self) -> Result<(), ParseError> {
        let token = self.token();
        self.experiment(token).runs = values::small_number(token, 1..=limits::RUNS)?;
        Ok(())
    }

    /// Parses what follows `measure`.
    pub(crate) fn measure(&mut self) -> Result<(), ParseError> {
        let token = self.cursor.peek();
        let measure = Measure::ALL[self.name("a measure:", &Measure::ALL.map(Measure::name))?];
        self.experiment(token).measure = self.check_protocol(token, measure, Measure::protocol)?;
        Ok(())
    }

    /// The experiment, which begins with its first line.
    fn experiment(&mut self, token: Token<'a>) -> &mut Experiment {
        self.experiment_at.get_or_insert(token);
        self.scenario.experiment.get_or_insert_with(|| Experiment {
            vary: Vec::new(),
            runs: limits::USUAL_RUNS,
            measure: Measure::Leaderless,
        })
    }

    /// Checks the experiment once the whole text is known, and completes the settings.
    pub(crate) fn finish_experiment(&mut self) -> Result<(), ParseError> {
        let Some(experiment) = &self.scenario.experiment else {
            return Ok(());
        };
        if let Some(token) = self.experiment_at.filter(|_| !self.has_seen("measure")) {
            return Err(token.unexpected("a line that says what to measure, such as measure leaderless"));
        }
        experiment.complete(&mut self.scenario.settings);
        Ok(())
    }
}

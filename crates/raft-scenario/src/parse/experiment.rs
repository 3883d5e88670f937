//! Parses the lines of an experiment: `vary`, `runs` and `measure`.

use super::parser::{Cases, Keywords, Parser, VaryLine, examples, names};
use super::setting::USUAL_SETTINGS;
use crate::kind::Kind;
use crate::setting::{ON_OFF, SETTINGS};
use crate::text::choice::Examples;
use crate::text::cursor::Token;
use crate::text::values;
use crate::{Experiment, Measure, ParseError, Setting, Varied, limits};

impl Cases {
    fn add(&mut self, value: &Varied) {
        match value {
            Varied::Servers(count) => self.servers = self.servers.min(*count),
            Varied::Clients(count) => self.clients = self.clients.min(*count),
            Varied::Voters(_) | Varied::Protocol(_) | Varied::Setting(_) => {}
        }
    }
}

const USUAL_MEASURES: [Examples; 2] = examples(
    "SCENARIO.md#experiments",
    &[
        "leaderless",
        "elections",
        "write-latency",
        "read-latency",
        "throughput",
        "availability",
    ],
    &["write-latency", "read-latency", "throughput", "stale-reads"],
);

/// What can vary beside the settings.
const HEADER: &Keywords<Varied> = &[
    ("servers", |p| p.server_count().map(Varied::Servers)),
    ("clients", |p| p.client_count().map(Varied::Clients)),
    ("voters", |p| p.voter_count().map(Varied::Voters)),
    ("protocol", |p| p.protocol_name().map(Varied::Protocol)),
    ("rule", |p| {
        let rule = p.varied.rule.map_or_else(|| p.rule(), Ok)?;
        p.varied.rule = Some(rule);
        Ok(Varied::Setting(Setting::Rule(rule, ON_OFF.read(&mut p.cursor)?)))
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
            return Err(self.over_limit(token, format!("at most {} vary lines", limits::VARY)));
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
        let words = [names(HEADER), names(SETTINGS)].concat();
        let chosen = self.name_of_many("what to vary:", &words, &USUAL_SETTINGS)?;
        let mut values: Vec<Varied> = Vec::new();
        self.varied = VaryLine::default();
        while values.is_empty() || !self.cursor.peek().text.is_empty() {
            let token = self.cursor.peek();
            let value = match HEADER.get(chosen) {
                Some((_, read)) => read(self)?,
                None => Varied::Setting(self.varied_setting(&SETTINGS[chosen - HEADER.len()].1)?),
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
        let chosen = self.name_of_many("a measure:", &Measure::ALL.map(Measure::name), &USUAL_MEASURES)?;
        let measure = Measure::ALL[chosen];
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

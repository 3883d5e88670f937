//! The results of searches: as text, as a table, and as JSON Lines that can be combined.

use crate::input::Source;
use crate::library::{Catch, StoppedBy};
use crate::out::safe;
use crate::picture::Figure;
use raft_core::Rule;
use raft_hunt::{Around, Found, Hunt, Progress};
use raft_trace::Gravity;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use std::collections::BTreeMap;

/// The result of one search.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Hunted {
    /// The rule that was off. `None` if the search was about a scenario.
    rule: Option<String>,
    /// The name of the scenario.
    file: Option<String>,
    /// The command of the adapter, if the search was about a library.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    program: Option<String>,
    /// What the best run violates.
    property: Option<String>,
    /// What it does, in words.
    harm: Option<String>,
    /// The number of its commands, or of the commands that were added to the scenario.
    commands: Option<usize>,
    /// Whether it is proven that no run has fewer.
    fewest: bool,
    /// The best run.
    scenario: Option<String>,
    /// The shortest run in which nothing is luck.
    plain: Option<String>,
    /// The random worlds that were tried.
    worlds: u64,
    /// The steps of the simulation.
    work: u64,
    /// The steps until the first find.
    first: Option<u64>,
    #[serde(flatten)]
    of_library: Option<LibraryFields>,
}

/// What only a search with a library has.
#[derive(Clone, Debug, Serialize, Deserialize)]
struct LibraryFields {
    /// The name of the gravest thing that was found.
    gravity: Option<String>,
    notes: Vec<Value>,
    /// What has ended the search early.
    stopped: Option<StoppedBy>,
    /// Why Progress was not judged, each reason with its number of runs.
    #[serde(default, rename = "progressNotJudgedRuns")]
    progress_not_judged: BTreeMap<String, u64>,
}

impl Hunted {
    pub(super) fn of_rule(rule: Rule, hunt: &Hunt, progress: Progress, first: Option<u64>) -> Hunted {
        let best = hunt.best();
        let text = |found: &Found| found.scenario.to_string();
        Hunted {
            rule: Some(rule.name().into()),
            file: None,
            program: None,
            property: best.map(|found| found.wanted.property().to_string()),
            harm: best.map(|found| found.wanted.to_string()),
            commands: best.map(|found| found.commands),
            fewest: best.is_some_and(|found| found.fewest),
            scenario: best.map(text),
            plain: hunt.plain().map(text),
            worlds: progress.worlds,
            work: progress.work,
            first,
            of_library: None,
        }
    }

    pub(super) fn of_file(
        name: &str,
        figure: &Figure,
        around: &Around,
        progress: Progress,
        first: Option<u64>,
    ) -> Hunted {
        let best = around.best();
        Hunted {
            rule: None,
            file: Some(name.into()),
            program: None,
            property: best.map(|broken| broken.property.to_string()),
            harm: best.map(|broken| format!("{} is violated", broken.property)),
            commands: best.map(|broken| broken.added),
            fewest: best.is_some_and(|broken| broken.added == 0),
            scenario: best.map(|broken| figure.added_to(&broken.scenario)),
            plain: None,
            worlds: progress.worlds,
            work: progress.work,
            first,
            of_library: None,
        }
    }

    pub(super) fn of_library(command: String, catch: &Catch) -> Hunted {
        let finding = catch.find.as_ref().map(|find| &find.finding);
        let scenario = catch.find.as_ref().map(|find| &find.scenario);
        let (worlds, work) = catch.runs_and_events();
        Hunted {
            rule: None,
            file: None,
            program: Some(command),
            property: finding.map(|finding| finding.kind.name().into()),
            harm: finding.map(|finding| format!("{}: {}", finding.kind.name(), safe(&finding.sentence))),
            commands: scenario.map(raft_hunt::commands),
            fewest: false,
            scenario: scenario.map(ToString::to_string),
            plain: None,
            worlds,
            work,
            first: None,
            of_library: Some(LibraryFields {
                gravity: catch.gravity().map(|gravity| gravity.name().into()),
                notes: catch.notes_as_json(),
                stopped: catch.stopped_by,
                progress_not_judged: catch.progress_not_judged(),
            }),
        }
    }

    /// Without a rule, harm must exist. A correct scenario must survive.
    pub(super) fn is_as_expected(&self) -> bool {
        self.rule.is_some() == self.scenario.is_some()
    }

    pub(super) fn json(&self) -> String {
        serde_json::to_string(self).expect("text and numbers")
    }

    /// The best run as a scenario, after a comment that says what it does.
    pub(super) fn text(&self) -> String {
        let Some(scenario) = &self.scenario else {
            return format!("{}\n", self.row());
        };
        format!("# {}\n{scenario}", self.sentence())
    }

    /// One line of a table.
    pub(super) fn row(&self) -> String {
        format!("{:<27} {}", self.name(), self.sentence())
    }

    fn name(&self) -> &str {
        let names = [&self.rule, &self.file, &self.program];
        names.into_iter().flatten().next().map_or("", String::as_str)
    }

    fn sentence(&self) -> String {
        let (Some(harm), Some(commands)) = (&self.harm, self.commands) else {
            let mut sentence = format!("nothing found in {} random scenarios", self.worlds);
            for (reason, runs) in self
                .of_library
                .iter()
                .flat_map(|fields| &fields.progress_not_judged)
            {
                sentence += &format!("; Progress was not judged in {runs}: {}", safe(reason));
            }
            return sentence;
        };
        let more = if self.file.is_some() { " more" } else { "" };
        let plural = if commands == 1 { "" } else { "s" };
        let proven = if self.fewest { ", the fewest possible" } else { "" };
        format!("{commands}{more} command{plural}{proven}: {harm}")
    }

    fn is_better_than(&self, other: &Hunted) -> bool {
        let size = |hunted: &Hunted| {
            let length = hunted.scenario.as_ref().map(String::len);
            let gravity = hunted
                .of_library
                .as_ref()
                .and_then(|fields| fields.gravity.as_deref());
            let is_wrong_step = gravity == Some(Gravity::WrongStep.name());
            (hunted.commands.is_none(), is_wrong_step, hunted.commands, length)
        };
        size(self) < size(other)
    }
}

/// The last line of a table.
pub(super) fn summary(found: &[Hunted]) -> String {
    let mut commands: Vec<usize> = found.iter().filter_map(|hunted| hunted.commands).collect();
    commands.sort_unstable();
    let broken = format!("{} of {} broken", commands.len(), found.len());
    match commands.get(commands.len() / 2) {
        Some(median) => format!("{broken}, half of them with at most {median} commands"),
        None => broken,
    }
}

/// Combines results of the same searches with different seeds.
pub(super) fn merge(sources: &[Source]) -> Result<Vec<Hunted>, String> {
    let mut best: BTreeMap<(Option<usize>, Option<String>), Hunted> = BTreeMap::new();
    for source in sources {
        let (text, _) = source.text()?;
        for (number, line) in (1..)
            .zip(text.lines())
            .filter(|(_, line)| !line.trim().is_empty())
        {
            let place = format!("{}: line {number}", source.name);
            let hunted: Hunted = serde_json::from_str(line)
                .map_err(|_| format!("{place}: expected a result of `raft hunt --json`"))?;
            let rule = hunted.rule.as_ref();
            let position = rule.and_then(|name| Rule::ALL.iter().position(|rule| rule.name() == name));
            let key = (position, hunted.file.clone().or(hunted.program.clone()));
            match best.get_mut(&key) {
                Some(known) => add(known, hunted),
                None => {
                    best.insert(key, hunted);
                }
            }
        }
    }
    Ok(best.into_values().collect())
}

impl LibraryFields {
    /// Adds those of a search whose find is no better.
    fn add(&mut self, other: LibraryFields) {
        self.gravity = self.gravity.take().or(other.gravity);
        self.stopped = self.stopped.or(other.stopped);
        for (reason, runs) in other.progress_not_judged {
            let sum = self.progress_not_judged.entry(reason).or_default();
            *sum = sum.saturating_add(runs);
        }
        for note in other.notes {
            if self.notes.iter().all(|known| known["reason"] != note["reason"]) {
                self.notes.push(note);
            }
        }
    }
}

fn add(known: &mut Hunted, mut other: Hunted) {
    let worlds = known.worlds + other.worlds;
    let work = known.work + other.work;
    let first = known.first.into_iter().chain(other.first).min();
    let plain = known.plain.take().or_else(|| other.plain.clone());
    if other.is_better_than(known) {
        std::mem::swap(known, &mut other);
    }
    known.worlds = worlds;
    known.work = work;
    known.first = first;
    match (&mut known.of_library, other.of_library) {
        (Some(fields), Some(more)) => fields.add(more),
        (fields, more) => *fields = fields.take().or(more),
    }
    known.plain = plain;
}

//! The flag `--program` of `raft run`, `check`, `shrink`, `hunt` and `soak`: the servers run a library. Only this flag starts a process.

mod report;
mod search;

use crate::input::Named;
use crate::judge::html;
use crate::out::{out, outln};
use crate::progress::StatusLine;
use raft_import::{Check, Recorder};
use raft_own::pipe::TIMEOUT;
use raft_own::pipe::library::{Adapter, Kind, Outcome};
use raft_scenario::{Expected, Scenario};
use raft_trace::Property;
use search::Search;
use std::ops::Range;
use std::process::ExitCode;
use std::time::{Duration, Instant};

/// The flags that name an adapter.
#[derive(clap::Args)]
pub(crate) struct Program {
    /// Run a Raft library on all servers. COMMAND starts its adapter; see docs/LIBRARIES.md
    #[arg(long, value_name = "COMMAND", allow_hyphen_values = true)]
    program: Option<String>,
    /// How many seconds the adapter has for one answer [default: 5]
    #[arg(long, value_name = "SECONDS", requires = "program", value_parser = clap::value_parser!(u64).range(1..=86_400), allow_hyphen_values = true)]
    timeout: Option<u64>,
}

/// The flag for a page.
#[derive(clap::Args)]
pub(crate) struct Page {
    /// With --program: also write a web page with the run, which opens at the failure
    #[arg(long, value_name = "PAGE", requires = "program", allow_hyphen_values = true)]
    html: Option<String>,
}

/// An adapter that has answered its first event.
pub(crate) struct Library {
    pub(crate) command: String,
    pub(crate) adapter: Adapter,
}

/// The result of a hunt.
pub(crate) struct Find {
    /// The gravest alarm, its sentence, and the shortest scenario that raises it.
    pub(crate) found: Option<(Kind, String, Scenario)>,
    pub(crate) runs: u64,
    pub(crate) events: u64,
    /// All of it, for people.
    pub(crate) text: String,
}

impl Program {
    /// `None` without the flag.
    pub(crate) fn start(&self) -> Result<Option<Library>, String> {
        let Some(command) = self.program.clone() else {
            return Ok(None);
        };
        let adapter = Adapter::start(&command, self.timeout.map_or(TIMEOUT, Duration::from_secs));
        let adapter = adapter.map_err(|trouble| format!("--program: {trouble}"))?;
        Ok(Some(Library { command, adapter }))
    }
}

impl Page {
    fn check(&self) -> Result<(), String> {
        self.html.iter().try_for_each(|path| html::check(path, &[]))
    }

    /// Writes the runs that have begun.
    fn write(&self, command: &str, mut runs: Vec<(&Scenario, Outcome)>) -> Result<(), String> {
        let Some(path) = &self.html else { return Ok(()) };
        runs.retain(|(_, run)| !run.trace.events.is_empty());
        if runs.is_empty() {
            eprintln!("raft: {path} is not written, because no server has reported a state");
            return Ok(());
        }
        let mut recorder = Recorder::new(&[command.into()]);
        for (scenario, Outcome { mut trace, .. }) in runs {
            trace.name = Some(scenario.title.clone()).filter(|title| !title.is_empty());
            recorder.add(&trace);
        }
        html::write(path, &recorder.finish()).map_err(|error| format!("{path}: {error}"))
    }
}

impl Library {
    fn run_twice(&mut self, named: &Named) -> Result<Outcome, String> {
        let outcome = self.adapter.run_twice(&named.scenario);
        outcome.map_err(|trouble| format!("{}: {trouble}", named.name))
    }

    /// `raft run`
    pub(crate) fn run(mut self, all: &[Named], as_json: bool, page: &Page) -> Result<ExitCode, String> {
        page.check()?;
        let mut runs = Vec::new();
        for named in all {
            let outcome = self.run_twice(named)?;
            match as_json {
                true => outln!("{}", report::json(&named.name, &outcome)),
                false => out!("{}", report::text(&named.name, &outcome)),
            }
            runs.extend(page.html.is_some().then_some((&named.scenario, outcome)));
        }
        page.write(&self.command, runs).map(|()| ExitCode::SUCCESS)
    }

    /// `raft check`. Returns for each `expect` line the sentence that says why it does not hold.
    pub(crate) fn check(&mut self, named: &Named) -> Result<Vec<Option<String>>, String> {
        let outcome = self.run_twice(named)?;
        eprint!("{}", report::not_checked(&named.name, &outcome));
        let lines = named.scenario.expects.iter().zip(outcome.refutations);
        Ok(lines
            .map(|(expect, why)| {
                Some(format!(
                    "expect {expect} does not hold: {}",
                    report::shown(&why?, "")
                ))
            })
            .collect())
    }

    /// `raft shrink`
    pub(crate) fn shrink(mut self, named: &Named, property: Option<Property>) -> Result<Scenario, String> {
        let expected = named
            .scenario
            .expects
            .iter()
            .find_map(|expect| match expect.what {
                Expected::Violation(property) => Some(property),
                _ => None,
            });
        let worst = self.run_twice(named)?.worst().map(|alarm| alarm.kind);
        let chosen = property
            .or(expected)
            .map(|property| Kind::Broken(Check::Property(property)));
        let kind = chosen
            .or(worst)
            .ok_or_else(|| format!("{}: this run raises no alarm", named.name))?;
        let shortest = self
            .shortest(&named.scenario, kind)
            .map_err(|why| format!("{}: {why}", named.name))?;
        shortest.ok_or_else(|| format!("{}: this run does not violate {}", named.name, kind.name()))
    }

    fn shortest(&mut self, scenario: &Scenario, kind: Kind) -> Result<Option<Scenario>, String> {
        let mut line = StatusLine::new();
        let tell = |shorter: &Scenario| {
            line.show(&format!(
                "{}: shortened to {} commands",
                kind.name(),
                raft_hunt::commands(shorter)
            ));
        };
        self.adapter
            .shrink(scenario, kind, tell)
            .map_err(|trouble| trouble.to_string())
    }

    /// `raft hunt`: tries random scenarios, or this one with other seeds.
    pub(crate) fn hunt(
        mut self,
        around: Option<&Scenario>,
        seeds: Range<u64>,
        page: &Page,
    ) -> Result<Find, String> {
        page.check()?;
        let search = Search::until_found(&mut self.adapter, around, seeds)?;
        let (runs, events) = (search.runs, search.events);
        let Some((kind, seed)) = search.gravest() else {
            let text = report::nothing_found(&search);
            return Ok(Find {
                found: None,
                runs,
                events,
                text,
            });
        };
        let of_seed = |why: String| format!("seed {seed}: {why}");
        let long = search::scenario(&self.adapter, around, seed);
        let shortest = self.shortest(&long, kind).map_err(of_seed)?.unwrap_or(long);
        let outcome = self
            .adapter
            .run_twice(&shortest)
            .map_err(|trouble| of_seed(trouble.to_string()))?;
        let alarm = outcome.alarms.iter().find(|alarm| alarm.kind == kind);
        let sentence = alarm
            .ok_or_else(|| of_seed(report::not_again(kind)))?
            .sentence
            .clone();
        let text = report::found(&search, seed, &outcome, &shortest);
        page.write(&self.command, vec![(&shortest, outcome)])?;
        Ok(Find {
            found: Some((kind, sentence, shortest)),
            runs,
            events,
            text,
        })
    }

    /// `raft soak`
    pub(crate) fn soak(mut self, seeds: Range<u64>) -> Result<ExitCode, String> {
        if seeds.is_empty() {
            return Err("with --program, --count must be at least 1".into());
        }
        let begun = Instant::now();
        let search = Search::through(&mut self.adapter, seeds.clone())?;
        out!("{}", report::soaked(&search, &seeds, begun.elapsed()));
        Ok(if search.alarms.is_empty() {
            ExitCode::SUCCESS
        } else {
            ExitCode::FAILURE
        })
    }
}

//! The flag `--program` of `raft run`, `check`, `shrink`, `hunt` and `soak`: the servers run a library. Only this flag starts a process.

mod report;
mod search;

use crate::input::Named;
use crate::judge::html;
use crate::out::{out, outln};
use crate::progress::StatusLine;
use raft_import::{Check, Recorder};
use raft_own::library::{Adapter, FindingKind, LibraryRun};
use raft_own::process::TIMEOUT;
use raft_scenario::{Expected, Scenario};
use raft_trace::Property;
use search::Tally;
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
    /// The gravest finding, its sentence, and the shortest scenario that has it.
    pub(crate) found: Option<(FindingKind, String, Scenario)>,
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
        let adapter = adapter.map_err(|error| format!("--program: {error}"))?;
        Ok(Some(Library { command, adapter }))
    }
}

impl Page {
    fn check(&self) -> Result<(), String> {
        self.html.iter().try_for_each(|path| html::check(path, &[]))
    }

    /// Writes the runs that have begun.
    fn write(&self, command: &str, mut runs: Vec<(&Scenario, LibraryRun)>) -> Result<(), String> {
        let Some(path) = &self.html else { return Ok(()) };
        runs.retain(|(_, run)| !run.trace.events.is_empty());
        if runs.is_empty() {
            eprintln!("raft: {path} is not written, because no server has reported a state");
            return Ok(());
        }
        let mut recorder = Recorder::new(&[command.into()]);
        for (scenario, LibraryRun { mut trace, .. }) in runs {
            trace.name = Some(scenario.title.clone()).filter(|title| !title.is_empty());
            recorder.add(&trace);
        }
        html::write(path, &recorder.finish()).map_err(|error| format!("{path}: {error}"))
    }
}

impl Library {
    fn run_twice(&mut self, named: &Named) -> Result<LibraryRun, String> {
        let run = self.adapter.run_twice(&named.scenario);
        run.map_err(|error| format!("{}: {error}", named.name))
    }

    /// `raft run`
    pub(crate) fn run(mut self, all: &[Named], as_json: bool, page: &Page) -> Result<ExitCode, String> {
        page.check()?;
        let mut runs = Vec::new();
        for named in all {
            let run = self.run_twice(named)?;
            match as_json {
                true => outln!("{}", report::json(&named.name, &run)),
                false => out!("{}", report::text(&named.name, &run)),
            }
            runs.extend(page.html.is_some().then_some((&named.scenario, run)));
        }
        page.write(&self.command, runs).map(|()| ExitCode::SUCCESS)
    }

    /// `raft check`. Returns for each `expect` line the sentence that says why it does not hold.
    pub(crate) fn check(&mut self, named: &Named) -> Result<Vec<Option<String>>, String> {
        let run = self.run_twice(named)?;
        eprint!("{}", report::not_checked(&named.name, &run));
        let lines = named.scenario.expects.iter().zip(run.refutations);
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
        let worst = self.run_twice(named)?.worst().map(|finding| finding.kind);
        let chosen = property
            .or(expected)
            .map(|property| FindingKind::Broken(Check::Property(property)));
        let kind = chosen
            .or(worst)
            .ok_or_else(|| format!("{}: this run has no finding", named.name))?;
        let shortest = self
            .shortest(&named.scenario, kind)
            .map_err(|why| format!("{}: {why}", named.name))?;
        shortest.ok_or_else(|| format!("{}: this run does not violate {}", named.name, kind.name()))
    }

    fn shortest(&mut self, scenario: &Scenario, kind: FindingKind) -> Result<Option<Scenario>, String> {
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
            .map_err(|error| error.to_string())
    }

    /// `raft hunt`: tries random scenarios, or this one with other seeds.
    pub(crate) fn hunt(
        mut self,
        around: Option<&Scenario>,
        seeds: Range<u64>,
        page: &Page,
    ) -> Result<Find, String> {
        page.check()?;
        let tally = Tally::until_found(&mut self.adapter, around, seeds)?;
        let (runs, events) = (tally.runs, tally.events);
        let Some((kind, seed)) = tally.gravest() else {
            let text = report::nothing_found(&tally);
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
        let run = self
            .adapter
            .run_twice(&shortest)
            .map_err(|error| of_seed(error.to_string()))?;
        let finding = run.findings.iter().find(|finding| finding.kind == kind);
        let sentence = finding
            .ok_or_else(|| of_seed(report::not_again(kind)))?
            .sentence
            .clone();
        let text = report::found(&tally, seed, &run, &shortest);
        page.write(&self.command, vec![(&shortest, run)])?;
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
        let tally = Tally::through(&mut self.adapter, seeds.clone())?;
        out!("{}", report::soaked(&tally, &seeds, begun.elapsed()));
        Ok(if tally.findings.is_empty() {
            ExitCode::SUCCESS
        } else {
            ExitCode::FAILURE
        })
    }
}

//! The flag `--program` of `raft run`, `check`, `shrink`, `hunt` and `soak`: the servers run a library. Only this flag starts a process.

mod catch;
mod hunt;
mod messages;
mod news;
mod report;
mod search;
mod stop;
mod tally;

use crate::input::Named;
use crate::judge::html;
use crate::out::{out, outln};
pub(crate) use catch::Catch;
use news::NewsLine;
use raft_import::{Check, Recorder};
use raft_own::library::{Adapter, FindingKind, LibraryRun};
use raft_own::process::TIMEOUT;
use raft_scenario::{Expected, Scenario};
use raft_trace::{Property, WorldTime};
use search::Trials;
use std::ops::{Range, RangeInclusive};
use std::process::ExitCode;
use std::time::{Duration, Instant};
pub(crate) use stop::{StoppedBy, budget};

/// The flags that name an adapter.
#[derive(clap::Args)]
pub(crate) struct Program {
    /// Run a Raft library on all servers. COMMAND starts its adapter; see docs/LIBRARIES.md
    #[arg(long, value_name = "COMMAND", allow_hyphen_values = true)]
    program: Option<String>,
    /// Timeout for each response from the adapter, in seconds [default: 5]
    #[arg(long, value_name = "SECONDS", requires = "program", value_parser = clap::value_parser!(u64).range(1..=86_400), allow_hyphen_values = true)]
    timeout: Option<u64>,
}

/// The flag for a page.
#[derive(clap::Args)]
pub(crate) struct Page {
    /// With --program: also write an HTML report of the run, which opens at the failure
    #[arg(long, value_name = "PAGE", requires = "program", allow_hyphen_values = true)]
    html: Option<String>,
}

/// An adapter that has answered its first event.
pub(crate) struct Library {
    pub(crate) command: String,
    pub(crate) adapter: Adapter,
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
    fn write(&self, command: &str, runs: &[&LibraryRun]) -> Result<(), String> {
        let Some(path) = &self.html else { return Ok(()) };
        let mut begun = runs.iter().filter(|run| !run.trace.events.is_empty()).peekable();
        if begun.peek().is_none() {
            eprintln!("raft: {path} was not written, because no server reported a state");
            return Ok(());
        }
        let mut recorder = Recorder::new(&[command.into()]);
        begun.for_each(|run| recorder.add(&run.trace));
        html::write(path, &recorder.finish())
    }
}

impl Library {
    fn run_twice(&mut self, named: &Named) -> Result<LibraryRun, String> {
        let run = self.adapter.run_twice(&named.scenario);
        run.map_err(|error| format!("{}: {error}", named.name))
    }

    /// `raft run`. It prints the messages of these times.
    pub(crate) fn run(
        mut self,
        all: &[Named],
        as_json: bool,
        messages: Option<&RangeInclusive<WorldTime>>,
        page: &Page,
    ) -> Result<ExitCode, String> {
        page.check()?;
        let mut runs = Vec::new();
        for named in all {
            let run = self.run_twice(named)?;
            messages.iter().for_each(|times| messages::print(&run, times));
            match as_json {
                true => outln!("{}", report::json(&named.name, &run)),
                false => out!("{}", report::text(&named.name, &run)),
            }
            runs.extend(page.html.is_some().then_some(run));
        }
        page.write(&self.command, &Vec::from_iter(&runs))?;
        Ok(ExitCode::SUCCESS)
    }

    /// `raft check`. Returns for each `expect` line the sentence that says why it does not hold.
    pub(crate) fn check(&mut self, named: &Named) -> Result<Vec<Option<String>>, String> {
        let run = self.run_twice(named)?;
        eprint!("{}", report::not_checked(named, &run));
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
            .shortest(&named.scenario, kind, &NewsLine::new(), drop)
            .map_err(|why| format!("{}: {why}", named.name))?;
        shortest.ok_or_else(|| format!("{}: this run does not violate {}", named.name, kind.name()))
    }

    /// Gives `keep` the run of each shorter scenario.
    fn shortest(
        &mut self,
        scenario: &Scenario,
        kind: FindingKind,
        news: &NewsLine,
        mut keep: impl FnMut(LibraryRun),
    ) -> Result<Option<Scenario>, String> {
        let show = |shorter: &Scenario| {
            news.show(format!(
                "shortening {}: {}",
                kind.name(),
                report::commands(shorter)
            ));
        };
        show(scenario);
        let shortest = self.adapter.shrink(scenario, kind, |shorter, run| {
            show(shorter);
            keep(run);
        });
        shortest.map_err(|error| error.to_string())
    }

    /// `raft soak`
    pub(crate) fn soak(self, seeds: Range<u64>) -> Result<ExitCode, String> {
        if seeds.is_empty() {
            return Err("with --program, --count must be at least 1".into());
        }
        let begun = Instant::now();
        let trials = Trials {
            around: None,
            first: None,
            seeds,
        };
        let tally = trials.run(&self.adapter, &NewsLine::new(), |_| false)?;
        let may_pause = self.adapter.may_pause();
        out!(
            "{}",
            report::soaked(&tally, &trials.seeds, may_pause, begun.elapsed())
        );
        Ok(if tally.findings.is_empty() {
            ExitCode::SUCCESS
        } else {
            ExitCode::FAILURE
        })
    }
}

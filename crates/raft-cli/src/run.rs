//! `raft run`

mod diagnosis;
mod history;
mod report;

use crate::input::{self, Named, time};
use crate::library;
use crate::out::{out, outln};
use crate::progress::Progress;
use diagnosis::Diagnosed;
use raft_lab::Run;
use raft_lab::diagnosis::{Observer, diagnose, remedies};
use raft_lab::experiments::RunFigures;
use raft_lab::view::TextDiagram;
use raft_trace::WorldTime;
use raft_trace::linearizability::History;
use std::io::{BufWriter, Write};
use std::process::ExitCode;

/// Run scenarios to the end and print the result
#[derive(clap::Args)]
#[command(mut_arg("program", |program| program.conflicts_with_all(["trace", "history", "ladder"])))]
#[command(override_usage = "raft run [OPTIONS] <FILE>...", after_help = AFTER_HELP)]
pub(crate) struct Arguments {
    #[command(flatten)]
    files: input::Files,
    /// Print one JSON object per scenario instead of text
    #[arg(long)]
    json: bool,
    /// Write every event to FILE as JSON Lines (one scenario only)
    #[arg(long, value_name = "FILE", allow_hyphen_values = true)]
    trace: Option<String>,
    /// Write every client operation and its result to FILE as JSON Lines (one scenario only)
    #[arg(long, value_name = "FILE", allow_hyphen_values = true)]
    history: Option<String>,
    /// Print the space-time diagram as text before the result
    #[arg(long)]
    ladder: bool,
    /// With --program: print the library's messages, states and faults before the result
    #[arg(long, requires = "program", conflicts_with_all = ["json", "trace", "history", "ladder"])]
    messages: bool,
    /// Start the diagram or the messages at this time, such as 1500ms or 1.5s
    #[arg(long, value_name = "TIME", value_parser = time, allow_hyphen_values = true, default_value = "0ms")]
    from: WorldTime,
    /// End the diagram or the messages at this time [default: the end of the run]
    #[arg(long, value_name = "TIME", value_parser = time, allow_hyphen_values = true)]
    to: Option<WorldTime>,
    #[command(flatten)]
    program: library::Program,
    #[command(flatten)]
    page: library::Page,
}

const AFTER_HELP: &str = "\
The result shows each server's role, term, log and state, the voters, metrics such as the time
without a leader, the lines that cause each outage and what helps, every violated property, whether
the clients' operations are linearizable, and the fingerprint of the run. A run stops after
20,000,000 events.

Example:
  raft run --ladder --from 780ms --to 1s scenarios/leader-crash.raft";

pub(crate) fn execute(arguments: &Arguments) -> Result<ExitCode, String> {
    let scenarios = arguments.files.read()?;
    if let Some(library) = arguments.program.start()? {
        if !arguments.messages && (arguments.from > WorldTime(0) || arguments.to.is_some()) {
            return Err("with --program, --from and --to need --messages".into());
        }
        let times = arguments.from..=arguments.to.unwrap_or(WorldTime(u64::MAX));
        let messages = arguments.messages.then_some(&times);
        return library.run(&scenarios, arguments.json, messages, &arguments.page);
    }
    for (file, flag) in [(&arguments.trace, "--trace"), (&arguments.history, "--history")] {
        if file.is_some() && scenarios.len() != 1 {
            let found = scenarios.len();
            return Err(format!("{flag} takes exactly one scenario, found {found}"));
        }
    }
    if arguments.ladder && arguments.json {
        return Err("--ladder prints text and --json prints JSON: use only one of them".into());
    }
    for (i, named) in scenarios.iter().enumerate() {
        if i > 0 && !arguments.json {
            outln!();
        }
        simulate(named, arguments)?;
    }
    Ok(ExitCode::SUCCESS)
}

fn simulate(named: &Named, arguments: &Arguments) -> Result<(), String> {
    let mut run = Run::new(&named.scenario);
    let mut trace = match &arguments.trace {
        Some(file) => Some(JsonLines::create(file).map_err(|e| format!("{file}: {e}"))?),
        None => None,
    };
    let mut figures = RunFigures::default();
    let mut observer = Observer::default();
    let mut history = History::default();
    let to = arguments.to.unwrap_or(WorldTime(u64::MAX));
    let mut ladder = arguments.ladder.then(|| TextDiagram::new(arguments.from, to));
    let mut progress = (!arguments.ladder).then(|| Progress::until(named.scenario.ends_at()));
    run.observe_until(named.scenario.ends_at(), |event| {
        progress.iter_mut().for_each(|progress| progress.observe(event));
        figures.observe(event);
        observer.observe(event);
        history.observe(event);
        if let Some(trace) = &mut trace {
            trace.write(event);
        }
        if let Some(ladder) = &mut ladder {
            ladder.observe(event);
            out!("{}", ladder.take());
        }
    });
    drop(progress);
    if let Some(mut ladder) = ladder {
        outln!("{}", ladder.finish());
    }
    if let (Some(trace), Some(file)) = (trace, &arguments.trace) {
        trace.finish().map_err(|e| format!("{file}: {e}"))?;
    }
    if let Some(file) = &arguments.history {
        history::write(file, &history).map_err(|e| format!("{file}: {e}"))?;
    }
    let now = run.now();
    let so_far = figures.until(now);
    let diagnosed = diagnose(&named.scenario, &run, &observer, now).map(|diagnosis| Diagnosed {
        remedies: remedies(&named.scenario, &run, &diagnosis),
        diagnosis,
    });
    if arguments.json {
        let report = report::json(&named.scenario, &run, &figures, diagnosed.as_ref())?;
        outln!("{report}");
    } else {
        out!("{}", report::text(named, &run, &so_far, diagnosed.as_ref()));
    }
    Ok(())
}

/// A file of JSON Lines. Events are written as they happen, so a long run needs no more memory than a short one.
struct JsonLines(std::io::Result<BufWriter<std::fs::File>>);

impl JsonLines {
    fn create(file: &str) -> std::io::Result<JsonLines> {
        Ok(JsonLines(Ok(BufWriter::new(std::fs::File::create(file)?))))
    }

    /// Writes one line. After an error it writes nothing more, and `finish` returns the error.
    fn write(&mut self, line: &impl serde::Serialize) {
        if let Ok(out) = &mut self.0 {
            let written = serde_json::to_writer(&mut *out, line).map_err(Into::into);
            if let Err(error) = written.and_then(|()| out.write_all(b"\n")) {
                self.0 = Err(error);
            }
        }
    }

    fn finish(self) -> std::io::Result<()> {
        self.0?.flush()
    }
}

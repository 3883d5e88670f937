//! `raft judge`

mod html;

use crate::out::{out, outln};
use raft_core::{Entry, Payload, Role};
use raft_import::{BrokenLine, Lines, Reader, Recordings, Run, Step};
use raft_trace::{ServerState, Violation};
use serde::Serialize;
use std::fs::File;
use std::io::{IsTerminal, Read, stdin};
use std::process::ExitCode;

/// Judge the trace of another Raft implementation: which rule broke, and in which line
#[derive(clap::Args)]
#[command(override_usage = "raft judge [OPTIONS] [FILE]...", after_help = AFTER_HELP)]
pub(crate) struct Arguments {
    /// Outputs of a program that prints traces [default: standard input]
    #[arg(value_name = "FILE")]
    files: Vec<String>,
    /// Print one JSON object per file instead of text
    #[arg(long)]
    json: bool,
    /// Also write a web page with all runs, which opens at the first broken rule
    #[arg(long, value_name = "PAGE", allow_hyphen_values = true)]
    html: Option<String>,
}

const AFTER_HELP: &str = "\
A program prints a trace if each server prints its state after each step, as a line of JSON:
  {\"s\":1,\"term\":2,\"role\":\"leader\",\"vote\":1,\"commit\":1,\"log\":[[1,\"x=1\"],[2,\"x=2\"]]}
All other lines are skipped. docs/TRACES.md has a function for Go, Rust, Java and Python.

Exit status: 0 no broken rule, 1 a broken rule, 2 no trace.

Example:
  raft judge output.txt
  go test -run 3B | raft judge --html failure.html";

/// A valid line, for those who have none yet.
const EXAMPLE: &str = r#"{"s":1,"term":2,"role":"leader","vote":1,"commit":1,"log":[[1,"x=1"],[2,"x=2"]]}"#;

/// The first bytes of a file that gzip has compressed.
const GZIP: [u8; 2] = [0x1f, 0x8b];

/// How much is read at once.
const CHUNK: usize = 1 << 16;

/// This many broken lines are named. The others are mostly broken in the same way.
const MOST_NAMED: usize = 5;

/// This much of a command is printed, in characters.
const MOST_SHOWN: usize = 20;

/// What was found in one file.
#[derive(Default, Serialize)]
struct Report {
    file: String,
    /// The clusters, in the order in which they ended.
    clusters: Vec<Judged>,
    broken_lines: Vec<Broken>,
    /// The whole runs, if they are needed for a page.
    #[serde(skip)]
    recordings: Option<Recordings>,
}

#[derive(Serialize)]
struct Judged {
    /// The test, or the cluster's own name.
    name: Option<String>,
    servers: Vec<String>,
    lines: u32,
    violations: Vec<Found>,
    notes: Vec<String>,
}

/// A violation, with the server that printed the line before and after it.
#[derive(Serialize)]
struct Found {
    property: &'static str,
    line: u32,
    why: String,
    server: Option<String>,
    before: Option<State>,
    after: Option<State>,
    /// The earlier line that this one contradicts.
    contradicts: Option<Earlier>,
}

#[derive(Serialize)]
struct Earlier {
    line: u32,
    server: String,
    after: State,
}

#[derive(Serialize)]
struct State {
    role: Role,
    term: u64,
    vote: Option<String>,
    commit: u64,
    log_len: u64,
    /// The last entries: term and command.
    log_end: Vec<(u64, String)>,
}

#[derive(Serialize)]
struct Broken {
    line: u32,
    expected: String,
}

pub(crate) fn execute(arguments: &Arguments) -> Result<ExitCode, String> {
    let standard_input = [String::from("-")];
    let files = if arguments.files.is_empty() {
        &standard_input[..]
    } else {
        &arguments.files
    };
    if let Some(path) = &arguments.html {
        html::check(path, files)?;
    }
    let mut reports = Vec::new();
    for file in files {
        let report = if file == "-" {
            if stdin().is_terminal() {
                return Err("expected a file, or the output of a program: go test | raft judge".into());
            }
            judge("standard input", stdin(), arguments)
        } else {
            File::open(file).and_then(|open| judge(file, open, arguments))
        };
        reports.push(report.map_err(|error| format!("{file}: {error}"))?);
    }
    if !arguments.json && reports.iter().any(|report| !report.clusters.is_empty()) {
        outln!("Not judged, because a trace does not show them: disks, clients, cut links");
    }
    let clusters = || reports.iter().flat_map(|report| &report.clusters);
    if let Some(path) = arguments.html.as_ref().filter(|_| clusters().next().is_some()) {
        let files: Vec<_> = reports.iter().flat_map(|report| &report.recordings).collect();
        html::write(path, &files).map_err(|error| format!("{path}: {error}"))?;
        if !arguments.json {
            outln!("Open {path} in a browser to see what happened");
        }
    }
    if clusters().any(|cluster| !cluster.violations.is_empty()) {
        return Ok(ExitCode::from(1));
    }
    match reports.iter().find(|report| report.clusters.is_empty()) {
        Some(report) => Err(format!(
            "{}: no line of a trace found. Expected lines such as {EXAMPLE}",
            report.file
        )),
        None => Ok(ExitCode::SUCCESS),
    }
}

/// Reads a file and judges each of its clusters as soon as it ends.
fn judge(name: &str, mut input: impl Read, arguments: &Arguments) -> std::io::Result<Report> {
    let mut report = Report {
        file: name.into(),
        recordings: arguments.html.as_ref().map(|_| Recordings::new(name)),
        ..Report::default()
    };
    let (mut lines, mut reader) = (Lines::default(), Reader::default());
    let mut chunk = vec![0; CHUNK];
    for number in 0_u64.. {
        let size = input.read(&mut chunk)?;
        if size == 0 {
            break;
        }
        if number == 0 && chunk.starts_with(&GZIP) {
            return Err(std::io::Error::other(
                "expected text, found a compressed file. Try: gzip -dc FILE | raft judge",
            ));
        }
        lines.push(&chunk[..size], |line| report.read(line, &mut reader));
        report.add(&mut reader, arguments);
    }
    lines.finish(|line| report.read(line, &mut reader));
    reader.finish();
    report.add(&mut reader, arguments);
    if arguments.json {
        outln!("{}", serde_json::to_string(&report)?);
    } else {
        out!("{}", report.summary());
    }
    Ok(report)
}

impl Report {
    fn read(&mut self, line: &str, reader: &mut Reader) {
        self.recordings.iter_mut().for_each(|all| all.line(line));
        reader.line(line);
    }

    /// Adds what has been read since the last call, and prints it.
    fn add(&mut self, reader: &mut Reader, arguments: &Arguments) {
        for line in reader.broken_lines() {
            self.recordings.iter_mut().for_each(|all| all.add_broken(&line));
            let BrokenLine { number, why } = line;
            if self.broken_lines.len() < MOST_NAMED {
                eprintln!("raft: {}: line {number}: {why}", self.file);
            }
            self.broken_lines.push(Broken {
                line: number,
                expected: why.to_string(),
            });
        }
        for run in reader.ended() {
            self.recordings.iter_mut().for_each(|all| all.add(&run));
            let judged = Judged::of(&run);
            if !arguments.json {
                let one_of_several = arguments.files.len() > 1;
                out!("{}", judged.text(one_of_several.then_some(self.file.as_str())));
            }
            self.clusters.push(judged);
        }
    }

    /// The last lines of the text.
    fn summary(&self) -> String {
        let more = self.broken_lines.len().saturating_sub(MOST_NAMED);
        if more > 0 {
            eprintln!("raft: {}: {more} more lines are broken", self.file);
        }
        let lines: u32 = self.clusters.iter().map(|cluster| cluster.lines).sum();
        let broken = self
            .clusters
            .iter()
            .filter(|cluster| !cluster.violations.is_empty())
            .count();
        let verdict = match (self.clusters.len(), broken) {
            (0, _) => return String::new(),
            (1, 0) => "no broken rule in this run".into(),
            (1, _) => "a rule is broken".into(),
            (all, 0) => format!("no broken rule in these {all} runs"),
            (all, broken) => format!("a rule is broken in {broken} of {all} runs"),
        };
        format!("{}: {lines} lines of traces, {verdict}\n", self.file)
    }
}

impl Judged {
    fn of(run: &Run) -> Judged {
        Judged {
            name: run.name.clone(),
            servers: run.servers.clone(),
            lines: run.steps,
            violations: run
                .judge()
                .iter()
                .map(|violation| Found::of(run, violation))
                .collect(),
            notes: run.notes.clone(),
        }
    }

    /// The first violation in full, and the lines of the others, which are mostly its consequences. Without a violation: what was
    /// not judged.
    fn text(&self, file: Option<&str>) -> String {
        let names = file.into_iter().chain(self.name.as_deref());
        let name: String = names.map(|name| format!("{name}: ")).collect();
        let Some((first, others)) = self.violations.split_first() else {
            return self.notes.iter().map(|note| format!("{name}{note}\n")).collect();
        };
        let Found {
            property, line, why, ..
        } = first;
        let mut text = format!("{name}{property} is violated in line {line}\n  {why}\n");
        if let Some(Earlier { line, server, after }) = &first.contradicts {
            text += &format!("  {server} in line {line}: {}\n", after.text());
        }
        if let (Some(server), Some(before), Some(after)) = (&first.server, &first.before, &first.after) {
            text += &format!("  {server} before line {}: {}\n", first.line, before.text());
            text += &format!("  {server} in line {}: {}\n", first.line, after.text());
        }
        for Found { property, line, .. } in others {
            text += &format!("  later: {property}, line {line}\n");
        }
        text
    }
}

impl Found {
    fn of(run: &Run, violation: &Violation) -> Found {
        let step = run.step(violation.seq);
        let state = |server: &ServerState| State::of(run, server);
        let earlier = |event| {
            let Step { after, .. } = run.step(event)?;
            let (line, server) = (run.line_of(event), run.name_of(after.id));
            Some(Earlier {
                line,
                server,
                after: state(&after),
            })
        };
        Found {
            property: violation.property().name(),
            line: run.line_of(violation.seq),
            why: run.with_names(&violation.evidence.to_string()),
            server: step.as_ref().map(|Step { after, .. }| run.name_of(after.id)),
            before: step.as_ref().map(|step| state(&step.before)),
            after: step.as_ref().map(|step| state(&step.after)),
            contradicts: run.contradicted_by(violation).and_then(earlier),
        }
    }
}

impl State {
    fn of(run: &Run, server: &ServerState) -> State {
        const SHOWN: u64 = 3;
        let last = server.log.last_index();
        let first = raft_core::Index(last.0.saturating_sub(SHOWN - 1).max(1));
        let entry = |entry: &Entry| match &entry.payload {
            Payload::Command(command) => (
                entry.term.0,
                String::from_utf8_lossy(command.as_bytes()).into_owned(),
            ),
            _ => (entry.term.0, String::new()),
        };
        State {
            role: server.role,
            term: server.term.0,
            vote: server.voted_for.map(|vote| run.name_of(vote)),
            commit: server.commit_index.0,
            log_len: last.0,
            log_end: server.log.iter_from(first).map(entry).collect(),
        }
    }

    fn text(&self) -> String {
        let role = match self.role {
            Role::Leader => "leader",
            Role::PreCandidate => "pre-candidate",
            Role::Candidate => "candidate",
            Role::Follower => "follower",
        };
        let mut parts = vec![format!("{role}, term {}", self.term)];
        parts.extend(self.vote.as_ref().map(|vote| format!("voted for {vote}")));
        if self.commit > 0 {
            parts.push(format!("committed {}", self.commit));
        }
        if self.log_len > 0 {
            let shown = |(term, command): &(u64, String)| {
                let command: String = command.chars().take(MOST_SHOWN).collect();
                format!(" [{term} {command}]").replace(" ]", "]")
            };
            let is_cut = self.log_len > self.log_end.len() as u64;
            let end: String = self.log_end.iter().map(shown).collect();
            parts.push(format!(
                "log {}:{}{end}",
                self.log_len,
                if is_cut { " …" } else { "" }
            ));
        }
        parts.join(", ")
    }
}

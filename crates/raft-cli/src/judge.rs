//! `raft judge`

pub(crate) mod html;
mod report;
mod text;

use crate::out::{outln, safe};
use crate::output;
use flate2::read::MultiGzDecoder;
use raft_import::{Answer, BrokenLine, Lines, MOST_BYTES, Options, Reader, Recorder, TooLarge, TraceVerdict};
use report::Report;
use std::fs::File;
use std::io::{self, IsTerminal, Read, stdin};
use std::process::ExitCode;

/// Judge the trace of another Raft implementation: which rule was broken, and on which line
#[derive(clap::Args)]
#[command(override_usage = "raft judge [OPTIONS] [FILE]...", after_help = AFTER_HELP)]
pub(crate) struct Arguments {
    /// Files containing a program's trace output [default: standard input]
    #[arg(value_name = "FILE")]
    files: Vec<String>,
    /// Print one JSON object per file instead of text
    #[arg(long)]
    json: bool,
    /// Also write an HTML report of all runs, which opens at the first failed test or broken rule
    #[arg(long, value_name = "PAGE", allow_hyphen_values = true)]
    html: Option<String>,
    /// How to interpret the trace, such as index-from-0 or leader=2. The verdict says when this is needed
    #[arg(
        long,
        value_name = "ANSWER",
        value_delimiter = ',',
        allow_hyphen_values = true
    )]
    read: Vec<Answer>,
}

const AFTER_HELP: &str = "\
To produce a trace, have each server print its state after each step, as a line of JSON:
  {\"s\":1,\"term\":2,\"role\":\"leader\",\"vote\":1,\"commit\":1,\"log\":[[1,\"x=1\"],[2,\"x=2\"]]}
Other lines are ignored, except failures and panics. docs/TRACES.md has a file for the labs of
MIT 6.5840, and examples in Go, Rust, Java and Python.

Exit status: 0 no broken rule, 1 a broken rule, 2 no trace or too large, 3 no broken rule, but a
test failed or not everything was judged.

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

/// The input so far, and what has been found in it.
struct Judging<'a> {
    arguments: &'a Arguments,
    reader: Reader,
    /// One for each file.
    reports: Vec<Report>,
    /// The whole runs, if they are needed for a page.
    recorder: Option<Recorder>,
    printer: text::Printer,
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
    if files.contains(&standard_input[0]) && stdin().is_terminal() {
        return Err("expected a file, or the output of a program: go test | raft judge".into());
    }
    let mut judging = Judging::new(arguments, files);
    let unread = files.iter().enumerate().find_map(|(place, file)| {
        let error = judging.read(file).err()?;
        // What was read before the error is judged too.
        judging.reports[place].stop(error.to_string());
        Some((place, format!("{}: {error}", judging.reports[place].file)))
    });
    let reports = judging.finish(unread.as_ref().map_or(files.len(), |(place, _)| place + 1))?;
    if let Some((_, error)) = unread {
        return Err(safe(&error));
    }
    let worst = reports
        .iter()
        .map(|report| report.verdict)
        .max()
        .unwrap_or_default();
    match (worst, reports.iter().find(|report| report.clusters.is_empty())) {
        (TraceVerdict::Broken, _) => Ok(ExitCode::from(1)),
        (_, Some(report)) => Err(format!(
            "{}: no trace lines found. Expected lines such as {EXAMPLE}",
            safe(&report.file)
        )),
        (TraceVerdict::Failed | TraceVerdict::Incomplete, None) => Ok(ExitCode::from(3)),
        (TraceVerdict::Holds, None) => Ok(ExitCode::SUCCESS),
    }
}

/// The content of a file, unpacked if gzip has compressed it.
fn open(file: &str) -> io::Result<Box<dyn Read>> {
    let mut input: Box<dyn Read> = if file == "-" {
        Box::new(stdin())
    } else {
        let open = File::open(file)?;
        if open.metadata()?.len() > MOST_BYTES {
            return Err(io::Error::other(TooLarge::Bytes));
        }
        Box::new(open)
    };
    let mut first = Vec::new();
    input.by_ref().take(GZIP.len() as u64).read_to_end(&mut first)?;
    if first == GZIP {
        return Ok(Box::new(Unpacked(MultiGzDecoder::new(
            io::Cursor::new(first).chain(input),
        ))));
    }
    // The first piece shows how the lines end, so it must be more than these bytes.
    let mut more = vec![0; CHUNK];
    let size = input.read(&mut more)?;
    first.extend(&more[..size]);
    Ok(Box::new(io::Cursor::new(first).chain(input)))
}

/// Says that an error comes from gzip.
struct Unpacked<R>(MultiGzDecoder<R>);

impl<R: Read> Read for Unpacked<R> {
    fn read(&mut self, bytes: &mut [u8]) -> io::Result<usize> {
        let damaged = |error| io::Error::other(format!("expected a complete gzip file: {error}"));
        self.0.read(bytes).map_err(damaged)
    }
}

impl<'a> Judging<'a> {
    fn new(arguments: &'a Arguments, files: &[String]) -> Judging<'a> {
        let name = |file: &String| {
            if file == "-" {
                "standard input".into()
            } else {
                file.clone()
            }
        };
        let names: Vec<String> = files.iter().map(name).collect();
        Judging {
            arguments,
            reports: names.iter().map(|name| Report::new(name)).collect(),
            recorder: arguments.html.as_ref().map(|_| Recorder::new(&names)),
            printer: text::Printer::new(&names),
            reader: Reader::new(Options {
                answers: arguments.read.iter().copied().collect(),
                quotes: arguments.html.is_some(),
                files: names,
                ..Options::default()
            }),
        }
    }

    /// Reads a file and judges each of its tests as soon as it ends.
    fn read(&mut self, file: &str) -> io::Result<()> {
        let (mut input, mut lines) = (open(file)?, Lines::default());
        let mut chunk = vec![0; CHUNK];
        loop {
            let size = input.read(&mut chunk)?;
            if size == 0 {
                break;
            }
            (lines.push(&chunk[..size], |line| self.reader.line(line))).map_err(io::Error::other)?;
            self.collect();
        }
        lines.finish(|line| self.reader.line(line));
        self.reader.end_file();
        self.collect();
        Ok(())
    }

    /// Takes what has been found since the last call, and prints it.
    fn collect(&mut self) {
        let prints = !self.arguments.json;
        for line in self.reader.broken_lines() {
            self.recorder.iter_mut().for_each(|all| all.add_broken(&line));
            let (BrokenLine { number, why, .. }, report) = (&line, &mut self.reports[line.file]);
            if report.broken_lines.len() < MOST_NAMED {
                eprintln!(
                    "raft: {}",
                    safe(&format!("{}: line {number}: {why}", report.file))
                );
            }
            report.add_broken(line);
        }
        for run in self.reader.ended() {
            self.recorder.iter_mut().for_each(|all| all.add(&run));
            (run.sources.iter()).for_each(|source| self.reports[source.file].add(&run, source));
            if prints {
                self.printer.run(&run);
            }
        }
        for failure in self.reader.other_failures() {
            self.recorder.iter_mut().for_each(|all| all.add_failure(&failure));
            if prints {
                self.printer.other_failure(&failure);
            }
            self.reports[failure.file].add_failure(failure);
        }
    }

    /// Ends the input after so many files. Prints their verdicts, and writes the page.
    fn finish(mut self, files: usize) -> Result<Vec<Report>, String> {
        self.reader.finish();
        self.collect();
        self.reports.truncate(files);
        for (file, report) in self.reports.iter_mut().enumerate() {
            report.skipped_lines += self.reader.leftovers(file);
            let more = report.broken_lines.len().saturating_sub(MOST_NAMED);
            if more > 0 {
                eprintln!("raft: {}: {more} more lines are malformed", safe(&report.file));
            }
            if report.clusters.is_empty() {
                report.verdict = report.verdict.max(TraceVerdict::Incomplete);
            }
            if self.arguments.json && (report.error.is_none() || !report.clusters.is_empty()) {
                outln!(
                    "{}",
                    safe(&serde_json::to_string(report).map_err(|error| error.to_string())?)
                );
            }
        }
        let has_runs = self.reports.iter().any(|report| !report.clusters.is_empty());
        if has_runs && !self.arguments.json {
            self.printer.verdicts(&self.reports);
        }
        if let (Some(path), Some(recorder), true) = (&self.arguments.html, self.recorder, has_runs) {
            html::write(path, &recorder.finish())?;
            if !self.arguments.json && !output::is_stdout(path.as_ref()) {
                outln!("Open {path} in a browser to see what happened");
            }
        }
        Ok(self.reports)
    }
}

//! Reads the output of programs line by line, and turns each test into runs as soon as it has ended.

use crate::clusters::interpret::Interpreter;
use crate::clusters::join_files;
use crate::lines::error::LineError;
use crate::lines::failed_test::{FailedTest, is_message};
use crate::lines::json::Object;
use crate::lines::line::Line;
use crate::lines::row::Names;
use crate::lines::scan::{Item, scan};
use crate::lines::test_program::Program;
use crate::lines::transcript::Transcript;
use crate::lines::unwrap::{Indented, Reported};
use crate::options::Options;
use crate::verdict::run::{BrokenLine, JudgedRun, Source};
use std::collections::BTreeMap;
use std::mem;

/// Reads the lines of one or several files, in order.
#[derive(Debug, Default)]
pub struct Reader {
    /// The number of the last line in the current file.
    number: u32,
    /// The programs whose output the file has, by their package.
    outputs: BTreeMap<String, Output>,
    /// Tests in which only one server prints. Other files may have the other servers.
    alone: Vec<(Source, Transcript)>,
    interpreter: Interpreter,
    shared: Shared,
    runs: Vec<JudgedRun>,
    failures: Vec<FailedTest>,
    leftovers: Vec<u32>,
}

/// What all programs share.
#[derive(Debug, Default)]
struct Shared {
    options: Options,
    /// The position of the current file.
    file: usize,
    names: Names,
    broken: Vec<BrokenLine>,
}

/// The output of one program.
#[derive(Debug, Default)]
struct Output {
    /// The beginning of a line that has not been reported in full.
    part: String,
    /// The test that has printed the last part.
    test: String,
    indented: Indented,
    program: Program,
}

impl Reader {
    /// A reader before the first line of the first file.
    #[must_use]
    pub fn new(options: Options) -> Reader {
        let mut reader = Reader::default();
        reader.shared.options = options;
        reader
    }

    /// Reads the next line.
    pub fn line(&mut self, line: &str) {
        self.number += 1;
        let reported = Reported::of(line);
        let package = reported.as_ref().map_or("", |reported| &reported.package);
        let output = match self.outputs.get_mut(package) {
            Some(output) => output,
            None => self.outputs.entry(package.into()).or_default(),
        };
        match &reported {
            None => output.line(self.number, line, &mut self.shared),
            Some(reported) => output.report(self.number, reported, &mut self.shared),
        }
        for transcript in mem::take(&mut output.program.done) {
            self.take(transcript);
        }
    }

    /// Ends a file. The next line is the first one of the next file.
    pub fn end_file(&mut self) {
        for mut output in mem::take(&mut self.outputs).into_values() {
            output.part(self.number, "\n", &mut self.shared);
            let Output {
                indented, program, ..
            } = &mut output;
            indented.finish(|number, text| self.shared.read(number, text, program));
            program.finish();
            output
                .program
                .done
                .into_iter()
                .for_each(|transcript| self.take(transcript));
        }
        (self.number, self.interpreter) = (0, Interpreter::default());
        self.shared.file += 1;
    }

    /// Ends the input. Then [`ended`](Reader::ended) returns the last runs.
    pub fn finish(&mut self) {
        self.end_file();
        let transcripts = self.alone.iter_mut().map(|(_, transcript)| transcript);
        (self.interpreter).name_roles(transcripts.collect(), &self.shared.options.answers);
        for (sources, transcript) in join_files::join(mem::take(&mut self.alone)) {
            self.judge(&sources, transcript);
        }
    }

    /// The runs that have ended since the last call.
    pub fn ended(&mut self) -> Vec<JudgedRun> {
        mem::take(&mut self.runs)
    }

    /// The broken lines since the last call.
    pub fn broken_lines(&mut self) -> Vec<BrokenLine> {
        self.shared.broken.sort_by_key(|line| (line.file, line.number));
        mem::take(&mut self.shared.broken)
    }

    /// The failures since the last call that belong to no run, because their tests printed no trace.
    pub fn other_failures(&mut self) -> Vec<FailedTest> {
        mem::take(&mut self.failures)
    }

    /// How many lines of a file came from killed servers and belong to no run.
    #[must_use]
    pub fn leftovers(&self, file: usize) -> u32 {
        self.leftovers.get(file).copied().unwrap_or(0)
    }

    fn take(&mut self, mut transcript: Transcript) {
        let Shared { file, options, .. } = &self.shared;
        (transcript.failure.iter_mut()).for_each(|failure| failure.test.file = *file);
        self.leftovers.resize(file + 1, 0);
        self.leftovers[*file] += transcript.leftovers;
        let source = Source::of(*file, options.files.get(*file).map_or("", String::as_str));
        if options.files.len() > 1 && transcript.only_server().is_some() {
            self.alone.push((source, transcript));
        } else {
            self.judge(&[source], transcript);
        }
    }

    fn judge(&mut self, sources: &[Source], transcript: Transcript) {
        if transcript.rows.is_empty() {
            let like_states = transcript
                .without_role
                .iter()
                .filter(|line| line.looks_like_state);
            like_states.for_each(|line| self.shared.broken(line.line, LineError::NoRole));
        }
        let failure = transcript.failure.as_ref().map(|failure| failure.test.clone());
        let Shared {
            options,
            names,
            broken,
            ..
        } = &mut self.shared;
        let mut runs = self.interpreter.runs(transcript, sources, names, options);
        runs.iter_mut().for_each(|run| broken.append(&mut run.broken));
        // A run whose lines are all broken or skipped has nothing to show.
        runs.retain(|run| {
            let has_steps = run.steps > 0;
            self.leftovers[sources[0].file] += if has_steps { 0 } else { run.skipped };
            has_steps
        });
        if runs.iter().all(|run| run.failure.is_none()) {
            self.failures.extend(failure);
        }
        self.runs.append(&mut runs);
    }
}

impl Output {
    fn report(&mut self, number: u32, Reported { test, part, .. }: &Reported, shared: &mut Shared) {
        // The lines about the beginning and the end of a test name it themselves.
        let is_marker = ["=== ", "--- ", "FAIL\n"]
            .iter()
            .any(|start| part.trim_start().starts_with(start));
        if !part.is_empty() && self.test != *test {
            self.test = test.to_string();
            if !is_marker && !test.is_empty() {
                self.program.continues(test);
            }
        }
        self.part(number, part, shared);
    }

    /// Reads what another program reports as printed. A long line comes in several parts.
    fn part(&mut self, number: u32, part: &str, shared: &mut Shared) {
        for piece in part.split_inclusive('\n') {
            self.part.push_str(piece);
            if piece.ends_with('\n') {
                let line = mem::take(&mut self.part);
                self.line(number, line.trim_end(), shared);
            }
        }
    }

    fn line(&mut self, number: u32, line: &str, shared: &mut Shared) {
        let program = &mut self.program;
        (self.indented).add(number, line, |number, text| shared.read(number, text, program));
    }
}

impl Shared {
    fn read(&mut self, number: u32, text: &str, program: &mut Program) {
        let (mut is_broken, is_logged) = (false, is_message(text));
        let is_trace = scan(text, &mut |item| match item {
            Item::Prefix(text) => drop(program.mark(number, text)),
            Item::Line(line, object) => {
                self.add(
                    number,
                    text,
                    (line, object),
                    program.transcript(line.cluster.as_deref(), is_logged),
                );
            }
            Item::Beginning(line, object) => {
                // The rest of the line may have named another cluster or a killed process.
                let lacks_cluster = line.cluster.is_none() && program.has_named_clusters();
                if lacks_cluster {
                    return;
                }
                let transcript = program.transcript(line.cluster.as_deref(), is_logged);
                if line.process.is_some() || !transcript.has_processes() {
                    self.add(number, text, (line, object), transcript);
                }
            }
            Item::LogPart(part) => {
                let transcript = program.transcript(part.cluster.as_deref(), is_logged);
                transcript.add_part(&part, &mut self.names);
            }
            Item::WithoutRole(line) => {
                let transcript = program.transcript(None, is_logged);
                transcript.skip(number, &line, &mut self.names);
            }
            Item::Broken(why) => {
                is_broken = true;
                self.broken(number, why);
            }
        });
        if is_broken {
            program.mark(number, text); // a result can stand in the middle of a line
        } else if !is_trace {
            program.other(number, text);
        }
    }

    fn add(
        &mut self,
        number: u32,
        text: &str,
        (line, object): (&Line, &Object),
        transcript: &mut Transcript,
    ) {
        let (is_news, field_error) = transcript.add(number, line, &mut self.names);
        if is_news && line.state.is_some() {
            transcript.note_fields(object);
        }
        if is_news && self.options.quotes {
            transcript.quote(number, text);
        }
        if let Some(why) = line.field_error.clone().or(field_error) {
            self.broken(number, why);
        }
    }

    fn broken(&mut self, number: u32, why: LineError) {
        let file = self.file;
        self.broken.push(BrokenLine { file, number, why });
    }
}

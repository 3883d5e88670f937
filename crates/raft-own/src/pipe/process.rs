//! A process that answers each line on its standard input with a line on its standard output.
#![allow(clippy::disallowed_methods, reason = "a thread talks to the process")]

use crate::stopwatch::{Stopwatch, TICK};
use std::fs::File;
use std::io::{self, BufRead, BufReader, Read, Seek, SeekFrom, Write};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::time::Duration;

/// The bytes of one answer.
const LONGEST: u64 = 4 << 20;
/// Of what the process prints to standard error for one line, so many bytes at the end are kept.
const MOST_PRINTED: u64 = 16 << 10;
/// How long a process has to end by itself when its input is closed.
const TIME_TO_END: Duration = Duration::from_millis(500);

pub(super) struct Process {
    child: Child,
    /// A thread writes and reads, because both can block for ever. Without this sender, it closes the input of the process.
    questions: Option<Sender<String>>,
    answers: Receiver<Vec<u8>>,
    /// Standard error. Unlike a pipe, a file never blocks, and when an answer arrives it has all that was printed before.
    errors: File,
}

/// Why there is no answer.
pub(super) enum NoAnswer {
    /// The process has ended, or at least closed its output.
    Ended(Option<ExitStatus>),
    Late,
    EndlessLine,
}

impl Process {
    pub(super) fn start(program: &str, arguments: &[String]) -> io::Result<Process> {
        let errors = tempfile::Builder::new().append(true).tempfile()?.into_file();
        let mut command = Command::new(program);
        command
            .args(arguments)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped());
        let mut child = command.stderr(errors.try_clone()?).spawn()?;
        let mut input = child.stdin.take().expect("a pipe");
        let mut output = BufReader::new(child.stdout.take().expect("a pipe"));
        let ((questions, asked), (answered, answers)) = (channel::<String>(), channel());
        std::thread::spawn(move || {
            for question in asked {
                // A process that has ended may still have printed a line.
                let _ = input.write_all(question.as_bytes());
                let (mut line, mut output) = (Vec::new(), output.by_ref().take(LONGEST));
                while line.trim_ascii().is_empty() {
                    line.clear();
                    if !matches!(output.read_until(b'\n', &mut line), Ok(1..)) {
                        return;
                    }
                }
                let _ = answered.send(line);
            }
        });
        let questions = Some(questions);
        Ok(Process {
            child,
            questions,
            answers,
            errors,
        })
    }

    pub(super) fn ask(&mut self, line: &str, timeout: Duration) -> Result<String, NoAnswer> {
        if let Some(questions) = &self.questions {
            let _ = questions.send(format!("{line}\n"));
        }
        let mut stopwatch = Stopwatch::start();
        let line = loop {
            match self.answers.recv_timeout(TICK) {
                Ok(line) if line.len() as u64 >= LONGEST => return Err(NoAnswer::EndlessLine),
                Ok(line) => break line,
                Err(RecvTimeoutError::Timeout) if stopwatch.elapsed() < timeout => {}
                Err(RecvTimeoutError::Timeout) => return Err(NoAnswer::Late),
                Err(RecvTimeoutError::Disconnected) => return Err(NoAnswer::Ended(self.end(timeout))),
            }
        };
        let line = String::from_utf8_lossy(line.trim_ascii());
        Ok(line.trim_start_matches('\u{feff}').to_owned())
    }

    /// The lines that it has printed to standard error since the last call.
    pub(super) fn printed(&mut self) -> io::Result<Vec<String>> {
        let (length, mut bytes) = (self.errors.metadata()?.len(), Vec::new());
        if length > 0 {
            self.errors
                .seek(SeekFrom::Start(length.saturating_sub(MOST_PRINTED)))?;
            (&self.errors).take(MOST_PRINTED).read_to_end(&mut bytes)?;
            self.errors.set_len(0)?;
        }
        let text = String::from_utf8_lossy(&bytes);
        Ok(text
            .lines()
            .filter(|line| !line.is_empty())
            .map(str::to_owned)
            .collect())
    }

    /// Closes its input, and waits for its end.
    fn end(&mut self, timeout: Duration) -> Option<ExitStatus> {
        self.questions = None;
        let mut stopwatch = Stopwatch::start();
        loop {
            match self.child.try_wait() {
                Ok(None) if stopwatch.elapsed() < timeout => std::thread::sleep(Duration::from_millis(1)),
                status => return status.ok().flatten(),
            }
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        if self.end(TIME_TO_END).is_none() {
            let _ = self.child.kill().and_then(|()| self.child.wait());
        }
    }
}

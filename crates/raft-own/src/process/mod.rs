//! A process that answers each line on its standard input with a line on its standard output.
#![allow(clippy::disallowed_methods, reason = "it waits for a process")]

mod error;

pub(crate) use error::{ProcessError, shown};
pub use error::{SpawnError, StartError};
use raft_program::stopwatch::Stopwatch;
use std::fs::File;
use std::io::{self, BufRead, BufReader, ErrorKind, Read, Seek, SeekFrom, Write};
use std::process::{Child, ChildStdout, Command, ExitStatus, Stdio};
use std::time::Duration;

/// How long a process usually has for one answer. Its first one includes its start.
pub const TIMEOUT: Duration = Duration::from_secs(5);

/// The bytes of one answer.
const LONGEST: usize = 4 << 20;
/// Of what the process prints to standard error for one line, so many bytes at the end are kept.
const MOST_PRINTED: u64 = 16 << 10;
/// How long a process has to end by itself when its input is closed.
const TIME_TO_END: Duration = Duration::from_millis(500);

pub(crate) struct Process {
    child: Child,
    output: BufReader<ChildStdout>,
    /// Standard error. Unlike a pipe, a file never blocks, and when an answer arrives it has all that was printed before.
    errors: File,
}

/// Why there is no answer.
pub(crate) enum NoAnswer {
    /// The process has ended, or at least closed its output.
    Ended(Option<ExitStatus>),
    Late,
    EndlessLine,
}

impl NoAnswer {
    /// The error of a process that had this much time. `is_first` says that it has never answered.
    pub(crate) fn error(self, timeout: Duration, is_first: bool) -> ProcessError {
        match self {
            NoAnswer::Ended(Some(status)) => ProcessError::Ended(status),
            NoAnswer::Ended(None) => ProcessError::ClosedOutput,
            NoAnswer::EndlessLine => ProcessError::EndlessLine,
            NoAnswer::Late if is_first => ProcessError::LateStart(timeout),
            NoAnswer::Late => ProcessError::Late(timeout),
        }
    }
}

impl Process {
    pub(crate) fn start(program: &str, arguments: &[String]) -> io::Result<Process> {
        let errors = tempfile::Builder::new().append(true).tempfile()?.into_file();
        let mut command = Command::new(program);
        command
            .args(arguments)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped());
        let mut child = command.stderr(errors.try_clone()?).spawn()?;
        let output = BufReader::new(child.stdout.take().expect("a pipe"));
        child.stdin.iter().try_for_each(pipes::never_block)?;
        Ok(Process {
            child,
            output,
            errors,
        })
    }

    pub(crate) fn ask(&mut self, line: &str, timeout: Duration) -> Result<String, NoAnswer> {
        self.ask_while(line, timeout, &|| true)
    }

    /// The same, but the answer is late as soon as it is no longer wanted.
    pub(crate) fn ask_while(
        &mut self,
        line: &str,
        timeout: Duration,
        is_wanted: &dyn Fn() -> bool,
    ) -> Result<String, NoAnswer> {
        let mut stopwatch = Stopwatch::start();
        let mut go_on = || {
            if stopwatch.elapsed() < timeout && is_wanted() {
                Ok(())
            } else {
                Err(NoAnswer::Late)
            }
        };
        self.write([line, "\n"].concat().as_bytes(), &mut go_on)?;
        let Some(line) = self.read(&mut go_on)? else {
            return Err(NoAnswer::Ended(self.end(timeout)));
        };
        let line = line.trim_ascii();
        let line = str::from_utf8(line).map_or_else(|_| String::from_utf8_lossy(line), Into::into);
        Ok(line.trim_start_matches('\u{feff}').to_owned())
    }

    fn write(
        &mut self,
        mut rest: &[u8],
        go_on: &mut impl FnMut() -> Result<(), NoAnswer>,
    ) -> Result<(), NoAnswer> {
        while let Some(input) = self.child.stdin.as_mut().filter(|_| !rest.is_empty()) {
            match input.write(rest) {
                Ok(written) => rest = &rest[written..],
                Err(error) if matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::Interrupted) => {
                    go_on()?;
                    pipes::wait_for_room(input);
                }
                // A process that has ended may still have printed a line.
                Err(_) => break,
            }
        }
        Ok(())
    }

    /// The next line that is not empty. `None` at the end of the output.
    fn read(
        &mut self,
        go_on: &mut impl FnMut() -> Result<(), NoAnswer>,
    ) -> Result<Option<Vec<u8>>, NoAnswer> {
        let (mut line, mut bytes) = (Vec::new(), 0);
        while line.last() != Some(&b'\n') || line.trim_ascii().is_empty() {
            go_on()?;
            if self.output.buffer().is_empty() && !pipes::wait_for_bytes(self.output.get_ref()) {
                continue;
            }
            let Ok(mut come @ [_, ..]) = self.output.fill_buf() else {
                return Ok(Some(line).filter(|line| !line.trim_ascii().is_empty()));
            };
            let taken = come.read_until(b'\n', &mut line).unwrap_or_default();
            self.output.consume(taken);
            bytes += taken;
            if bytes >= LONGEST {
                return Err(NoAnswer::EndlessLine);
            }
        }
        Ok(Some(line))
    }

    /// The lines that it has printed to standard error since the last call.
    pub(crate) fn printed(&mut self) -> io::Result<Vec<String>> {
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
        self.child.stdin = None;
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

/// Ctrl-C and `timeout` send their signal to this process and to its children, in any order. If a child has died of such a signal, this
/// waits a moment for `has_come`, which says whether it has come here too.
pub(crate) fn await_signal(child: ExitStatus, has_come: &dyn Fn() -> bool) {
    const SIGINT: i32 = 2;
    const SIGTERM: i32 = 15;
    // Shells and Java exit with 128 more than the number of the signal.
    let signal = child.code().map(|code| code - 128);
    #[cfg(unix)]
    let signal = signal.or(std::os::unix::process::ExitStatusExt::signal(&child));
    let mut stopwatch = Stopwatch::start();
    while matches!(signal, Some(SIGINT | SIGTERM)) && !has_come() && stopwatch.elapsed() < TIME_TO_END {
        std::thread::sleep(Duration::from_millis(1));
    }
}

/// Each wait ends after a tick, so that a process cannot keep us waiting for ever.
#[cfg(unix)]
mod pipes {
    use raft_program::stopwatch::TICK;
    use rustix::event::{PollFd, PollFlags, Timespec, poll};
    use std::os::fd::AsFd;

    pub(super) fn never_block(pipe: &impl AsFd) -> std::io::Result<()> {
        Ok(rustix::io::ioctl_fionbio(pipe, true)?)
    }

    pub(super) fn wait_for_room(pipe: &impl AsFd) {
        wait(pipe, PollFlags::OUT);
    }

    /// Whether a read would return at once.
    pub(super) fn wait_for_bytes(pipe: &impl AsFd) -> bool {
        wait(pipe, PollFlags::IN)
    }

    fn wait(pipe: &impl AsFd, wanted: PollFlags) -> bool {
        poll(
            &mut [PollFd::new(pipe, wanted)],
            Timespec::try_from(TICK).ok().as_ref(),
        ) == Ok(1)
    }
}

/// Other systems wait in the read or the write itself, without a limit.
#[cfg(not(unix))]
mod pipes {
    pub(super) fn never_block<T>(_: &T) -> std::io::Result<()> {
        Ok(())
    }

    pub(super) fn wait_for_room<T>(_: &T) {}

    pub(super) fn wait_for_bytes<T>(_: &T) -> bool {
        true
    }
}

//! Why a run keeps its times.

use crate::proof::Difference;
use raft_core::{Duration, ReadMode, Rule};
use raft_scenario::{Command, Delay, Scenario, Setting, Storage};
use raft_trace::{Operation, Protocol};
use std::fmt;

/// The most commands that are retold. Each takes one or two steps, and a text can have 500.
pub const MAX_COMMANDS: usize = 200;

/// The longest run that is retold. It must be simulated once more.
pub const MAX_DURATION: Duration = Duration::secs(600);

/// The most events of a run that are read. Only large clusters have that many within [`MAX_DURATION`].
pub(crate) const MAX_EVENTS: u32 = 1_000_000;

/// The results of steps call a disk slow if it takes longer.
const SLOW_DISK: Duration = Duration::millis(10);

/// Why a run cannot become steps. It prints as one sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Untellable {
    /// It runs two-phase commit or a program.
    OtherProtocol,
    /// It is an experiment.
    Experiment,
    /// It has more than [`MAX_COMMANDS`] commands.
    TooManyCommands,
    /// It lasts longer than [`MAX_DURATION`], or has too many events.
    TooLong,
    /// A client runs a load.
    Load,
    /// A client reads with a lease.
    Lease,
    /// A disk is slow or stalls.
    SlowDisk,
    /// A clock jumps.
    ClockJump,
    /// This setting changes during the run.
    Changed(&'static str),
    /// The best steps that were found tell another story.
    Differs(Difference),
    /// Turning this rule on does not affect the steps as it affects the run.
    Rule(Rule),
    /// The steps that were found are no valid text, or stop early.
    Unplayable,
}

impl fmt::Display for Untellable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("This run keeps its times, because ")?;
        match self {
            Untellable::OtherProtocol => f.write_str("only the built-in Raft plays steps"),
            Untellable::Experiment => f.write_str("an experiment measures them"),
            Untellable::TooManyCommands => write!(f, "it has more than {MAX_COMMANDS} commands"),
            Untellable::TooLong => write!(
                f,
                "it is longer than {} minutes or a million events",
                MAX_DURATION.0 / 60_000_000
            ),
            Untellable::Load => f.write_str("a load depends on how long everything takes"),
            Untellable::Lease => f.write_str("a lease read depends on how long everything takes"),
            Untellable::SlowDisk => f.write_str("it depends on how long a slow disk takes"),
            Untellable::ClockJump => f.write_str("a clock jumps in it"),
            Untellable::Changed(word) => write!(f, "it changes the setting “{word}”"),
            Untellable::Differs(difference) => {
                let what = match difference {
                    Difference::Leaders => "the same leaders",
                    Difference::Log(_) => "the same logs",
                    Difference::Operations => "the same results for the clients",
                    Difference::Faults => "the same servers down or cut off",
                    Difference::Violations => "the same violations",
                };
                write!(f, "no steps were found that end with {what}")
            }
            Untellable::Rule(rule) => write!(
                f,
                "no steps were found that depend on “off {}” as it does",
                rule.name()
            ),
            Untellable::Unplayable => f.write_str("its steps would exceed the limits of a scenario"),
        }?;
        f.write_str(".")
    }
}

/// What becomes of a setting in a retelling.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Treatment {
    Kept,
    /// Steps have a better default, and the stage sets it for its own purposes.
    Replaced,
    /// It only decides when something happens. The steps say in which order it did.
    Timing,
}

pub(crate) fn treatment(setting: &Setting) -> Treatment {
    match setting {
        Setting::ClientTimeout(_)
        | Setting::ClientRetry(_)
        | Setting::ClientWindow(_)
        | Setting::Contact(_)
        | Setting::Storage(Storage::WriteFirst | Storage::Parallel) => Treatment::Replaced,
        Setting::ElectionTimeout(..)
        | Setting::Heartbeat(_)
        | Setting::FollowerTimer(_)
        | Setting::ResumeOrder(_)
        | Setting::Apply(_)
        | Setting::Restore(_)
        | Setting::MessageCost(_)
        | Setting::Latency(..)
        | Setting::Loss(..)
        | Setting::Duplicate(..)
        | Setting::Bandwidth(..)
        | Setting::Write(..)
        | Setting::Fsync(..)
        | Setting::Drift(..) => Treatment::Timing,
        _ => Treatment::Kept,
    }
}

/// Checks what no steps can express, whatever the commands.
pub(crate) fn check_kind(scenario: &Scenario) -> Result<(), Untellable> {
    if scenario.protocol != Protocol::Raft || scenario.program.is_some() {
        Err(Untellable::OtherProtocol)
    } else if scenario.experiment.is_some() {
        Err(Untellable::Experiment)
    } else {
        Ok(())
    }
}

/// Checks a setting of the header. Other timeouts and latencies are harmless there, as long as the proof succeeds without them.
pub(crate) fn check_setting(setting: &Setting) -> Result<(), Untellable> {
    let is_slow = |delay: &Delay| delay.usual.max > SLOW_DISK || delay.rare.is_some();
    match setting {
        Setting::Write(_, delay) | Setting::Fsync(_, delay) if is_slow(delay) => Err(Untellable::SlowDisk),
        _ => Ok(()),
    }
}

/// Checks a command. Set-up may change timeouts, for example to choose the first leader.
pub(crate) fn check_command(command: &Command, is_setup: bool) -> Result<(), Untellable> {
    match command {
        Command::Load { .. } => Err(Untellable::Load),
        Command::Stall(..) => Err(Untellable::SlowDisk),
        Command::ClockJump(..) => Err(Untellable::ClockJump),
        Command::Client { operation, .. } => check_operation(operation),
        Command::Set(setting) => {
            check_setting(setting)?;
            match treatment(setting) == Treatment::Timing && !is_setup {
                true => Err(Untellable::Changed(setting.word())),
                false => Ok(()),
            }
        }
        _ => Ok(()),
    }
}

pub(crate) fn check_operation(operation: &Operation) -> Result<(), Untellable> {
    match operation {
        Operation::Read {
            mode: ReadMode::Lease,
            ..
        } => Err(Untellable::Lease),
        _ => Ok(()),
    }
}

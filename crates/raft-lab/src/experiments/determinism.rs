//! Checks that a run is the same however it is computed: at once, in slices, after looking back, and on a branch.

use super::Run;
use raft_core::Duration;
use raft_scenario::{ParseError, Scenario};
use raft_session::session::{CommandError, Session};
use raft_sim::random_scenario;
use raft_trace::{Fingerprint, WorldTime};
use std::fmt::{self, Display, Formatter};

/// The command that starts the branch. It has an effect in every random scenario, because each has at least three servers.
const COMMAND: &str = "partition S1 | S2 S3";

/// How long the branch runs.
const BRANCH: Duration = Duration::secs(3);

/// The shortest time to simulate between two looks back, which are the slow part of this check.
const MIN_SLICE: Duration = Duration::millis(300);

/// A random scenario and the fingerprints of its run and of a branch, which were the same however they were computed. Every other build of
/// the engine must compute the same fingerprints.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeterministicRun {
    /// The scenario.
    pub scenario: Scenario,
    /// The fingerprint of the whole run.
    pub fingerprint: Fingerprint,
    /// The time at which the branch starts, with [`DeterministicRun::command`].
    pub branch_at: WorldTime,
    /// The first command of the branch.
    pub command: &'static str,
    /// The time at which the branch stops.
    pub branch_until: WorldTime,
    /// The fingerprint of the branch up to that time.
    pub branch: Fingerprint,
}

/// Why [`check_determinism`] has failed.
#[derive(Debug)]
pub enum DeterminismError {
    /// One way to compute the run gives another fingerprint.
    Differs {
        /// The seed of the scenario.
        seed: u64,
        /// The way, such as `in slices of 1 ms`.
        how: &'static str,
        /// The fingerprint of the first way.
        expected: Fingerprint,
        /// That of this way.
        found: Fingerprint,
    },
    /// The text of the scenario cannot be parsed.
    Parse(ParseError),
    /// The branch cannot begin.
    Command(CommandError),
}

impl Display for DeterminismError {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            DeterminismError::Differs {
                seed,
                how,
                expected,
                found,
            } => write!(f, "seed {seed}, {how}: {found} instead of {expected}"),
            DeterminismError::Parse(error) => error.fmt(f),
            DeterminismError::Command(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for DeterminismError {}

/// Runs the random scenario of this seed in every way that the engine offers.
///
/// # Errors
/// The first way that gave a different run.
pub fn check_determinism(seed: u64) -> Result<DeterministicRun, DeterminismError> {
    let scenario = random_scenario(seed);
    let same = |how: &'static str, expected: Fingerprint, found: Fingerprint| match expected == found {
        true => Ok(()),
        false => Err(DeterminismError::Differs {
            seed,
            how,
            expected,
            found,
        }),
    };
    let fingerprint = run_in_slices(&scenario, |_| Duration(u64::MAX / 2));
    let parsed = Scenario::parse(&scenario.to_string()).map_err(DeterminismError::Parse)?;
    same(
        "parsed from its text",
        fingerprint,
        run_in_slices(&parsed, |_| Duration(u64::MAX / 2)),
    )?;
    same(
        "in slices of 1 ms",
        fingerprint,
        run_in_slices(&scenario, |_| Duration::millis(1)),
    )?;
    same(
        "in uneven slices",
        fingerprint,
        run_in_slices(&scenario, |n| uneven(seed, n)),
    )?;

    let mut session = Session::open(scenario.clone());
    play_with_looks_back(&mut session, seed);
    same(
        "in a session with steps and seeks",
        fingerprint,
        session.fingerprint(),
    )?;
    let branch_at = WorldTime(scenario.ends_at().0 / 3);
    session.seek(branch_at);
    session.command(COMMAND).map_err(DeterminismError::Command)?;
    session.seek(branch_at + BRANCH);
    let (branch, branch_until) = (session.fingerprint(), session.at());
    let mut replayed = Run::new(session.scenario());
    replayed.until(branch_until);
    same("the branch, run from its text", branch, replayed.fingerprint())?;
    let branched = session.scenario().clone();
    session.change_to(scenario.clone());
    session.seek(scenario.ends_at());
    same("after the branch", fingerprint, session.fingerprint())?;
    session.change_to(branched);
    session.seek(WorldTime(0));
    session.seek(branch_until);
    same("the branch, played again", branch, session.fingerprint())?;
    Ok(DeterministicRun {
        scenario,
        fingerprint,
        branch_at,
        command: COMMAND,
        branch_until,
        branch,
    })
}

/// The fingerprint of a whole run that is computed in slices of simulated time. `slice` gives the length of the n-th.
fn run_in_slices(scenario: &Scenario, slice: impl Fn(u64) -> Duration) -> Fingerprint {
    let mut run = Run::new(scenario);
    let (mut at, end) = (WorldTime(0), scenario.ends_at());
    for n in 0.. {
        at = (at + slice(n)).min(end);
        run.until(at);
        if at == end {
            break;
        }
    }
    run.fingerprint()
}

/// Plays a session to its end, and in between goes back and makes single steps.
fn play_with_looks_back(session: &mut Session, seed: u64) {
    let end = session.scenario().ends_at();
    let mut n = 0;
    while session.at() < end {
        let known = session.known_until();
        session.play_to(known + MIN_SLICE + uneven(seed, n));
        session.seek(WorldTime(known.0 / 2));
        session.step_back();
        session.step_forward();
        session.to_end();
        session.step_forward();
        session.step_back();
        session.to_end();
        n += 1;
    }
}

/// A pseudorandom duration from 1 µs to a second. Every order of magnitude is equally likely.
fn uneven(seed: u64, n: u64) -> Duration {
    let mixed = (seed ^ (n << 32))
        .wrapping_add(n)
        .wrapping_mul(0x9e37_79b9_7f4a_7c15);
    let bits = 1 + (mixed >> 59) % 20;
    Duration(1 + (mixed >> 20) % (1 << bits))
}

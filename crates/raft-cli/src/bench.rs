//! `raft bench`: measures the speeds and sizes that the docs quote. Speeds are per second of CPU time, so that other processes disturb them
//! less. Compare only figures of the same run.

mod library;
mod programs;

use crate::out::outln;
use raft_core::Index;
use raft_lab::Run;
use raft_lab::experiments::{is_linearizable, long_history};
use raft_lab::session::Session;
use raft_scenario::Scenario;
use raft_trace::WorldTime;
use std::process::ExitCode;
use std::time::Instant;

/// Measure the speed and memory of the engine
#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct Arguments {
    /// Do a tenth of the work
    #[arg(long)]
    quick: bool,
    /// Measure only the speed of a Raft written in JavaScript
    #[arg(long)]
    programs: bool,
    #[command(flatten)]
    program: crate::library::Program,
}

const AFTER_HELP: &str = "\
Example:
  raft bench --quick";

/// Five servers, ten writes per second, default settings.
const SCENARIO: &str = include_str!("bench.raft");

/// The same, but the leader and the client are cut off from the majority after a second.
const PARTITION: &str = include_str!("bench-partition.raft");

/// A minute of simulated time, in microseconds.
const MINUTE: u64 = 60_000_000;

/// How often a short measurement is repeated. The best result counts.
const TRIES: usize = 8;

pub(crate) fn execute(arguments: &Arguments) -> Result<ExitCode, String> {
    let quick = arguments.quick;
    if let Some(library) = arguments.program.start()? {
        return library::measure(library, quick).map(|()| ExitCode::SUCCESS);
    }
    if arguments.programs {
        return programs::measure(quick).map(|()| ExitCode::SUCCESS);
    }
    let minutes = if quick { 6 } else { 60 };
    let scenario = parse(SCENARIO)?;
    // First, while the process uses little memory.
    history(scenario.clone(), minutes, if quick { 100 } else { 1_000 })?;
    outln!("5 servers, 10 writes/s; simulated seconds per CPU-second:");
    let [judged, kept, unjudged] = best(&scenario, [Run::new, Run::with_trace, Run::unchecked]);
    row("without trace", judged.speed, "");
    row("trace kept", kept.speed, "");
    row("messages", judged.messages / 1e6, "M per CPU-second");
    let cost = 100.0 * (1.0 - judged.speed / unjudged.speed);
    row("judging all properties", cost, "% of the time");
    loads(&judged)?;
    flatness(&scenario, minutes);
    judge();
    programs::measure(quick)?;
    Ok(ExitCode::SUCCESS)
}

/// The speed of a run.
#[derive(Clone, Copy, Default)]
struct Pace {
    /// Simulated seconds per CPU-second.
    speed: f64,
    /// Messages sent per CPU-second.
    messages: f64,
}

/// Measures ten simulated minutes with each kind of run and returns the best pace of each. The kinds take turns, so that other processes
/// disturb them equally.
fn best<const N: usize>(scenario: &Scenario, kinds: [fn(&Scenario) -> Run; N]) -> [Pace; N] {
    let mut best = [Pace::default(); N];
    for _ in 0..TRIES {
        for (best, start) in best.iter_mut().zip(kinds) {
            let mut run = start(scenario);
            let begun = CpuClock::now();
            run.until(WorldTime(10 * MINUTE));
            let took = begun.elapsed();
            assert!(run.violations().is_empty(), "a benchmark must not break Raft");
            if 600.0 / took > best.speed {
                best.speed = 600.0 / took;
                best.messages = run.messages() as f64 / took;
            }
        }
    }
    best
}

/// Measures the same scenario with no writes, and with a client that writes as fast as it gets answers.
fn loads(ten: &Pace) -> Result<(), String> {
    let idle = parse(&SCENARIO.replace("@0ms load C1 put every 100ms", ""))?;
    let busy = parse(&SCENARIO.replace("every 100ms", "every 10ms"))?;
    let ([idle], [busy]) = (best(&idle, [Run::new]), best(&busy, [Run::new]));
    row("no writes", idle.speed, "");
    row("one busy client", busy.speed, "");
    row("  of the speed at none", busy.speed / idle.speed, "");
    row("  of the speed at ten", busy.speed / ten.speed, "");
    Ok(())
}

/// Measures the time per event in the first and in the last minute of a run.
fn flatness(scenario: &Scenario, minutes: u64) {
    let (mut first, mut last) = (f64::MAX, f64::MAX);
    for _ in 0..TRIES {
        let mut run = Run::new(scenario);
        for minute in 1..=minutes {
            let (before, begun) = (run.events(), CpuClock::now());
            run.until(WorldTime(minute * MINUTE));
            let each = begun.elapsed() / (run.events() - before) as f64;
            if minute == 1 {
                first = first.min(each);
            } else if minute == minutes {
                last = last.min(each);
            }
        }
    }
    row("an event in minute 1", first * 1e9, "ns");
    row(&format!("an event in minute {minutes}"), last * 1e9, "ns");
    row("  of that in minute 1", last / first, "");
}

/// Measures time travel in a session like that of the web page: jumps to many places, and changes of the past.
fn history(scenario: Scenario, minutes: u64, seeks: u64) -> Result<(), String> {
    let mut session = remember(scenario, minutes, "as the page keeps it");
    // The first history stays in memory meanwhile, so that the second one cannot use its place.
    remember(
        parse(PARTITION)?,
        minutes,
        "with the leader and the client in a minority",
    );
    outln!("moves in the first history, each with a frame:");
    let mut times = vec![f64::MAX; seeks as usize];
    for _ in 0..3 {
        for (best, to) in times.iter_mut().zip(places(seeks, minutes)) {
            *best = best.min(seek(&mut session, to));
        }
    }
    times.sort_by(f64::total_cmp);
    row("seek, median", times[times.len() / 2], "ms");
    let worst = times[times.len() - 1];
    row(&format!("seek, worst of {seeks}"), worst, "ms");
    edits(&mut session, minutes, seeks / 20);
    Ok(())
}

/// Simulates a scenario as the page does. Prints the speed and the memory of the history.
fn remember(scenario: Scenario, minutes: u64, how: &str) -> Session {
    let before = resident_bytes();
    let begun = CpuClock::now();
    let mut session = Session::open(scenario);
    session.play_to(WorldTime(minutes * MINUTE));
    let made = begun.elapsed();
    let events = session.trace().len();
    outln!("a history of {minutes} minutes {how}, {events} events:");
    row("made at", session.known_until().0 as f64 / 1e6 / made, "");
    if let (Some(before), Some(after)) = (before, resident_bytes()) {
        let bytes = after.saturating_sub(before) as f64;
        row("memory", bytes / 1e6, "MB");
    }
    row("counted", session.heap_bytes() as f64 / 1e6, "MB");
    row("until", session.known_until().0 as f64 / MINUTE as f64, "min");
    session
}

/// Times that are spread evenly over a run, in no order: multiples of the golden ratio.
fn places(count: u64, minutes: u64) -> impl Iterator<Item = u64> {
    (0..count).map(move |n| n.wrapping_mul(0x9E37_79B9_7F4A_7C15) % (minutes * MINUTE))
}

/// Gives a command at many places in a long history, takes it back and gives it again. Measures what a reader waits for: the change and the
/// frame after it.
fn edits(session: &mut Session, minutes: u64, count: u64) {
    let mut worst = [0_f64; 3];
    for to in places(count, minutes) {
        session.seek(WorldTime(to));
        let mut edited = session.clone();
        let give = |edited: &mut Session| assert!(edited.command("crash S1").is_ok());
        let undo = |edited: &mut Session| edited.change_to(session.scenario().clone());
        let steps: [&dyn Fn(&mut Session); 3] = [&give, &undo, &give];
        for (worst, step) in worst.iter_mut().zip(steps) {
            *worst = worst.max(milliseconds(|| {
                step(&mut edited);
                std::hint::black_box(edited.frame(Index(1), 20));
            }));
        }
    }
    for (what, worst) in ["command in the past", "undo", "the same command again"]
        .iter()
        .zip(worst)
    {
        row(&format!("{what}, worst of {count}"), worst, "ms");
    }
}

/// Measures how long it takes to check a long history of one key for linearizability.
fn judge() {
    let history = long_history();
    let tries = (0..100).map(|_| {
        let begun = Instant::now();
        assert!(
            is_linearizable(std::hint::black_box(&history)),
            "the history is known to be linearizable"
        );
        begun.elapsed().as_secs_f64() * 1e3
    });
    let best = tries.fold(f64::INFINITY, f64::min);
    outln!("10,000 operations of clients on one key, 100 writes without an answer:");
    row("judged", best, "ms");
}

/// Seeks to a time, builds the frame there, and returns the milliseconds that this took.
fn seek(session: &mut Session, to: u64) -> f64 {
    milliseconds(|| {
        session.seek(WorldTime(to));
        std::hint::black_box(session.frame(Index(1), 20));
    })
}

fn milliseconds(work: impl FnOnce()) -> f64 {
    let begun = Instant::now();
    work();
    begun.elapsed().as_secs_f64() * 1e3
}

/// Prints one figure with its unit.
fn row(label: &str, value: f64, unit: &str) {
    let places = if value >= 100.0 { 0 } else { 2 };
    let line = format!("  {label:<24}{value:>10.places$}   {unit}");
    outln!("{}", line.trim_end());
}

fn parse(text: &str) -> Result<Scenario, String> {
    Scenario::parse(text).map_err(|e| e.to_string())
}

/// The CPU time of this thread on Linux, and elapsed time on other systems.
enum CpuClock {
    Cpu(u64),
    Wall(Instant),
}

impl CpuClock {
    fn now() -> CpuClock {
        cpu_ns().map_or_else(|| CpuClock::Wall(Instant::now()), CpuClock::Cpu)
    }

    /// Returns the seconds since `now()`.
    fn elapsed(&self) -> f64 {
        match self {
            CpuClock::Cpu(begun) => (cpu_ns().unwrap_or(*begun) - begun).max(1) as f64 / 1e9,
            CpuClock::Wall(begun) => begun.elapsed().as_secs_f64(),
        }
    }
}

#[cfg(target_os = "linux")]
fn cpu_ns() -> Option<u64> {
    let time = rustix::time::clock_gettime(rustix::time::ClockId::ThreadCPUTime);
    u64::try_from(time.tv_sec * 1_000_000_000 + time.tv_nsec).ok()
}

#[cfg(not(target_os = "linux"))]
fn cpu_ns() -> Option<u64> {
    None
}

fn resident_bytes() -> Option<u64> {
    let pages: u64 = std::fs::read_to_string("/proc/self/statm")
        .ok()?
        .split(' ')
        .nth(1)?
        .parse()
        .ok()?;
    Some(pages * 4096)
}

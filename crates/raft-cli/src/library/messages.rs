//! `raft run --program --messages`: the messages of a library, between the faults, states and reads of its run.

use crate::out::{outln, safe};
use raft_import::{Activity, FateKind, RecordedFault, SimulatedLine};
use raft_own::library::LibraryRun;
use raft_trace::{EnvelopeId, WorldTime};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// Prints one line for each thing that happens in this time.
pub(super) fn print(run: &LibraryRun, times: &RangeInclusive<WorldTime>) {
    let say = |at: WorldTime, text: String| {
        if times.contains(&at) {
            outln!("{:>6}.{:03} ms  {}", at.0 / 1_000, at.0 % 1_000, safe(&text));
        }
    };
    let say_fault = |fault: &RecordedFault| {
        let server = fault.server.as_deref().unwrap_or("world:");
        say(WorldTime(fault.at_us), format!("{server} {}", fault.text));
    };
    let received = |line: &SimulatedLine| match line.activity {
        Activity::Receives { id, .. } => Some(id.0),
        _ => None,
    };
    let received: BTreeSet<_> = run.lines.iter().filter_map(received).collect();
    let faults = run.trace.simulation.iter().flat_map(|world| &world.faults);
    let mut faults = faults.peekable();
    for (before, SimulatedLine { at, server, activity }) in (0..).zip(&run.lines) {
        std::iter::from_fn(|| faults.next_if(|fault| fault.lines <= before)).for_each(say_fault);
        let does = match activity {
            Activity::Sends { to, label, id } => {
                let fate = if received.contains(&id.0) {
                    ""
                } else {
                    fate(run, *id)
                };
                format!(
                    "sends {label} #{} to {to}{fate}: {}",
                    id.0, run.bodies[id.0 as usize]
                )
            }
            Activity::Receives { from, label, id } => format!("gets {label} #{} from {from}", id.0),
            Activity::Reports { state, .. } => format!("has {state}"),
            Activity::BeginsRead(read) => format!("gets read {}", read.0),
            Activity::AnswersRead { read, index } => format!("answers read {} at index {index}", read.0),
            Activity::Acknowledges(index) => format!("tells a client that entry {index} is done"),
        };
        say(*at, format!("{server} {does}"));
    }
    faults.for_each(say_fault);
}

/// Why a message never reaches the library.
fn fate(run: &LibraryRun, id: EnvelopeId) -> &'static str {
    let fate = (run.trace.simulation.as_ref()).and_then(|world| world.fates.get(&id.0.into()));
    match fate.map(|fate| fate.kind) {
        None | Some(FateKind::Underway) => " (in flight)",
        Some(FateKind::Held) => " (held)",
        Some(FateKind::Lost) => " (lost)",
        Some(FateKind::Cut) => " (cut off)",
        Some(FateKind::ReceiverDown) => " (down)",
        Some(FateKind::Unread) => " (never read)",
    }
}

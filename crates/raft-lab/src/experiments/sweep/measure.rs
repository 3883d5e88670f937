//! Runs a scenario once and measures it. No property is checked, because that takes longer than the run.

use super::Sample;
use super::leaderless::Leaderless;
use crate::experiments::{OperationStats, RunFigures};
use raft_core::{NodeId, Payload};
use raft_scenario::{Measure, Scenario};
use raft_sim::World;
use raft_trace::{ClientId, Event, OpId, Outcome, Packet, Request, ServerState, TraceEvent, WorldTime};

/// What this measure gives for one run of the scenario. `None`: the run has more events than `most`.
pub(super) fn measure(measure: Measure, scenario: &Scenario, most: u64) -> Option<Vec<Sample>> {
    let end = scenario.ends_at();
    let figures = || {
        let mut figures = RunFigures::default();
        run(scenario, most, |event| {
            figures.observe(event);
            false
        })?;
        Some(figures)
    };
    let value = match measure {
        Measure::Leaderless => {
            let mut leaderless = Leaderless::default();
            run(scenario, most, |event| leaderless.observe(event))?;
            return Some(leaderless.samples());
        }
        Measure::WriteLatency | Measure::ReadLatency => {
            return latencies(scenario, most, measure == Measure::ReadLatency);
        }
        Measure::LostWrites => Some(lost_writes(scenario, most)?),
        Measure::StaleReads => Some(figures()?.until(end).stale_reads),
        Measure::Elections => figures()?.until(end).raft.map(|raft| raft.elections),
        Measure::MessagesPerCommit => {
            let all = figures()?.until(end);
            (all.raft).and_then(|raft| ratio(1_000 * all.server_messages, raft.committed_entries))
        }
        Measure::BytesPerCommit => {
            let all = figures()?.until(end);
            (all.raft).and_then(|raft| ratio(all.server_bytes, raft.committed_entries))
        }
        Measure::Availability => {
            let raft = figures()?.until(end).raft;
            raft.and_then(|raft| ratio(1_000_000 * (end.0 - raft.without_leader_us), end.0))
        }
        Measure::Throughput => ratio(1_000 * 1_000_000 * succeeded(&figures()?), end.0),
    };
    let at = WorldTime(0);
    Some(vec![Sample { at, value }])
}

/// The rounded quotient. `None` if there is nothing to divide by.
fn ratio(of: u64, by: u64) -> Option<u64> {
    (2 * of + by).checked_div(2 * by)
}

/// How many reads and writes succeeded.
fn succeeded(figures: &RunFigures) -> u64 {
    let stats = figures.reads();
    let reads = stats.reads().iter().map(|(_, reads)| &reads.operations);
    let ok = |operations: &OperationStats| u64::from(operations.ok);
    ok(stats.writes()) + reads.map(ok).sum::<u64>()
}

/// Runs the scenario until its end, or until `observe` returns true. Returns the world at that time, or `None` after `most` events.
fn run(scenario: &Scenario, most: u64, mut observe: impl FnMut(&TraceEvent) -> bool) -> Option<World> {
    let mut world = World::new(scenario);
    let end = scenario.ends_at();
    let mut events = Vec::new();
    while world.next_at().is_some_and(|at| at <= end) {
        if u64::from(world.seq().0) >= most {
            return None;
        }
        events.clear();
        world.step(&mut events);
        if events.iter().any(&mut observe) {
            break;
        }
    }
    Some(world)
}

/// The latency of each read or each write that has ended.
fn latencies(scenario: &Scenario, most: u64, of_reads: bool) -> Option<Vec<Sample>> {
    let mut pending: Vec<(OpId, WorldTime)> = Vec::new();
    let mut samples = Vec::new();
    run(scenario, most, |event| {
        match &event.event {
            Event::Invoked { op, operation, .. } if operation.reads() == of_reads => {
                pending.push((*op, event.at));
            }
            Event::Returned { op, outcome, .. } => {
                if let Some(place) = pending.iter().position(|(one, _)| one == op) {
                    let (_, at) = pending.swap_remove(place);
                    let is_ok = matches!(outcome, Outcome::Ok { .. });
                    let value = is_ok.then(|| (event.at - at).0);
                    samples.push(Sample { at, value });
                }
            }
            _ => {}
        }
        false
    })?;
    Some(samples)
}

/// How many acknowledged writes the last leader does not have. Without a leader, the server with the most up-to-date log counts.
fn lost_writes(scenario: &Scenario, most: u64) -> Option<u64> {
    // Writes under way and acknowledged ones, with the session of their client.
    let mut writes: Vec<(ClientId, OpId)> = Vec::new();
    let mut acknowledged = Vec::new();
    let world = run(scenario, most, |event| {
        match &event.event {
            Event::Sent {
                packet: Packet::Request { op, command, .. },
                ..
            } if writes.iter().all(|(_, one)| one != op) => {
                let request = Request::decode(command).filter(|request| !request.operation.reads());
                writes.extend(request.map(|request| (request.client, *op)));
            }
            Event::Returned { op, outcome, .. } => {
                if let Some(place) = writes.iter().position(|(_, one)| one == op) {
                    let write = writes.swap_remove(place);
                    acknowledged.extend(matches!(outcome, Outcome::Ok { .. }).then_some(write));
                }
            }
            _ => {}
        }
        false
    })?;
    let state = world.view();
    let leads = |server: &&ServerState| Some(server.id) == world.leader();
    let log_of = |server: &&ServerState| {
        (
            server.log.last_term(),
            server.log.last_index(),
            NodeId(u32::MAX - server.id.0),
        )
    };
    let servers = || state.servers.iter();
    let Some(last) = servers().find(leads).or_else(|| servers().max_by_key(log_of)) else {
        return Some(0);
    };
    let (base, _) = last.log.base();
    let requests = last
        .log
        .iter_from(base.next())
        .filter_map(|entry| match &entry.payload {
            Payload::Command(command) => Request::decode(command),
            _ => None,
        });
    let mut kept: Vec<OpId> = requests.map(|request| request.op).collect();
    kept.sort_unstable();
    let is_lost = |(session, op): &&(ClientId, OpId)| {
        // The snapshot has the last operation of each session. A session runs one operation after the other.
        let in_snapshot = base.0 > 0
            && last
                .machine
                .last_applied(*session)
                .is_some_and(|last| last >= *op);
        !in_snapshot && kept.binary_search(op).is_err()
    };
    Some(acknowledged.iter().filter(is_lost).count() as u64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_run_that_is_stopped_measures_nothing() {
        let scenario = Scenario::parse("raft 1;@0ms load C1 put every 10ms;@1s end").unwrap();
        for one in [
            Measure::Leaderless,
            Measure::WriteLatency,
            Measure::LostWrites,
            Measure::Throughput,
        ] {
            assert_eq!(measure(one, &scenario, 500), None, "{one:?}");
            assert!(measure(one, &scenario, 500_000).is_some(), "{one:?}");
        }
    }
}

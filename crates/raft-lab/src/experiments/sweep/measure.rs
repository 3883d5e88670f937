//! Runs a scenario once and measures it. No property is checked, because that takes longer than the run.

use super::downtime::Downtime;
use super::leaderless::Leaderless;
use super::{Sample, TooLong};
use crate::experiments::{Figures, OperationStats, RunFigures};
use crate::orders::Orders;
use raft_core::Duration;
use raft_scenario::{Measure, Scenario, Settings};
use raft_sim::World;
use raft_trace::{LogPositions, Operations, ServerState, Topology, TraceEvent, WorldTime};

/// One run that is measured.
pub(super) struct Measurement<'a> {
    scenario: &'a Scenario,
    max_events: u64,
    /// Why the samples may not mean what the experiment's author intended.
    pub(super) warnings: Vec<String>,
}

impl Measurement<'_> {
    pub(super) fn new(scenario: &Scenario, max_events: u64) -> Measurement<'_> {
        Measurement {
            scenario,
            max_events,
            warnings: Vec::new(),
        }
    }

    /// Runs the scenario, and returns what this measure gives.
    pub(super) fn take(&mut self, measure: Measure) -> Result<Vec<Sample>, TooLong> {
        let end = self.scenario.ends_at();
        let value = match measure {
            Measure::Leaderless => return self.leaderless(),
            Measure::WriteLatency | Measure::ReadLatency => {
                return self.latencies(measure == Measure::ReadLatency);
            }
            Measure::LostWrites => Some(self.lost_writes()?),
            Measure::StaleReads => Some(self.figures()?.stale_reads),
            Measure::Elections => self.figures()?.raft.map(|raft| raft.elections),
            Measure::MessagesPerCommit => {
                let all = self.figures()?;
                (all.raft).and_then(|raft| ratio(1_000 * all.server_messages, raft.committed_entries))
            }
            Measure::BytesPerCommit => {
                let all = self.figures()?;
                (all.raft).and_then(|raft| ratio(all.server_bytes, raft.committed_entries))
            }
            Measure::Availability => self.availability()?,
            Measure::Throughput => ratio(1_000 * 1_000_000 * succeeded(&self.statistics()?), end.0),
        };
        let at = WorldTime(0);
        Ok(vec![Sample { at, value }])
    }

    fn figures(&mut self) -> Result<Figures, TooLong> {
        Ok(self.statistics()?.until(self.scenario.ends_at()))
    }

    fn statistics(&mut self) -> Result<RunFigures, TooLong> {
        let mut figures = RunFigures::default();
        self.run(|event, _| {
            figures.observe(event);
            false
        })?;
        Ok(figures)
    }

    fn availability(&mut self) -> Result<Option<u64>, TooLong> {
        let (mut figures, mut downtime) = (RunFigures::default(), Downtime::default());
        let world = self.run(|event, settings| {
            figures.observe(event);
            downtime.observe(event, settings);
            false
        })?;
        let end = self.scenario.ends_at();
        let figures = figures.until(end);
        self.warnings
            .extend(downtime.warning(&figures, end, world.settings()));
        Ok(figures
            .raft
            .and_then(|raft| ratio(1_000_000 * (end.0 - raft.without_leader_us), end.0)))
    }

    fn leaderless(&mut self) -> Result<Vec<Sample>, TooLong> {
        let mut leaderless = Leaderless::default();
        self.run(|event, settings| leaderless.observe(event, settings))?;
        if leaderless.outage.is_none() {
            self.warn("no leader was stopped or cut off from its majority, so there is no value".into());
        }
        Ok(leaderless.outage.into_iter().collect())
    }

    /// The latency of each read or each write that has ended.
    fn latencies(&mut self, of_reads: bool) -> Result<Vec<Sample>, TooLong> {
        let mut operations = Operations::default();
        let mut samples = Vec::new();
        let mut longest = Duration(0);
        self.run(|event, _| {
            if let Some(ended) = operations.observe(event)
                && ended.op.operation.reads() == of_reads
            {
                let (at, took) = (ended.op.since, event.at - ended.op.since);
                longest = longest.max(took);
                samples.push(Sample {
                    at,
                    value: ended.is_ok().then_some(took.0),
                });
            }
            false
        })?;
        let kind = if of_reads { "read" } else { "write" };
        if samples.is_empty() {
            self.warn(format!("no {kind} ended, so there is no value"));
        } else if let Some(oldest) = operations.open().find(|op| op.operation.reads() == of_reads)
            && self.scenario.ends_at() - oldest.since > longest
        {
            // Under load, something is always in flight at the end. That matters only if it hides the worst case.
            self.warn(format!(
                "the slowest {kind} was still in flight at the end, and is not counted"
            ));
        }
        Ok(samples)
    }

    /// How many acknowledged writes the leader lacks at the end. If no majority follows one, the most up-to-date log counts.
    fn lost_writes(&mut self) -> Result<u64, TooLong> {
        let mut topology = Topology::default();
        let mut operations = Operations::default();
        let mut positions = LogPositions::default();
        let world = self.run(|event, _| {
            topology.observe(&event.event);
            operations.observe(event);
            positions.observe(event);
            false
        })?;
        let leader = topology.followed_leader();
        let rank = |server: &&ServerState| {
            (
                Some(server.id) == leader,
                server.log.last_term(),
                server.log.last_index(),
            )
        };
        let servers = world.view().servers;
        let best = servers.iter().rev().max_by_key(rank); // of equals, the lowest id
        let kept = best.map(|server| positions.of(server)).unwrap_or_default();
        let lost = operations
            .acknowledged_writes()
            .filter(|id| kept.binary_search_by_key(id, |(op, _)| *op).is_err());
        Ok(lost.count() as u64)
    }

    /// Runs the scenario until its end, or until `observe` returns true. Returns the world at that time.
    fn run(&mut self, mut observe: impl FnMut(&TraceEvent, &Settings) -> bool) -> Result<World, TooLong> {
        let mut world = World::new(self.scenario);
        let end = self.scenario.ends_at();
        let mut events = Vec::new();
        let mut orders = Orders::default();
        'steps: while world.next_at().is_some_and(|at| at <= end) {
            if u64::from(world.seq().0) >= self.max_events {
                return Err(TooLong);
            }
            events.clear();
            world.step(&mut events);
            for event in &events {
                orders.observe(event);
                if observe(event, world.settings()) {
                    break 'steps;
                }
            }
        }
        for order in orders.refused(&world, end) {
            self.warn(format!(
                "`{}` {}: {}",
                order.as_written(self.scenario),
                order.outcome,
                order.why
            ));
        }
        if let Some(refusal) = world.refusal() {
            self.warn(format!("the run ended early: {refusal}"));
        }
        Ok(world)
    }

    fn warn(&mut self, warning: String) {
        if !self.warnings.contains(&warning) {
            self.warnings.push(warning);
        }
    }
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
            assert_eq!(
                Measurement::new(&scenario, 500).take(one),
                Err(TooLong),
                "{one:?}"
            );
            assert!(Measurement::new(&scenario, 500_000).take(one).is_ok(), "{one:?}");
        }
    }
}

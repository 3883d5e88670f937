//! Runs a scenario once and measures it. No property is checked, because that takes longer than the run.

use super::downtime::Downtime;
use super::leaderless::Leaderless;
use super::{Record, Sample, TooLong};
use raft_core::Duration;
use raft_scenario::{Measure, Scenario};
use raft_session::orders::Orders;
use raft_session::{Figures, LostWrites, OperationStats, RunFigures};
use raft_sim::World;
use raft_trace::{Event, Operations, TraceEvent, WorldTime};
use std::mem::take;

/// One run that is measured. It can pause between any two steps of its world.
pub struct Measurement {
    scenario: Scenario,
    measure: Measure,
    max_events: u64,
    world: World,
    orders: Orders,
    leaderless: Leaderless,
    downtime: Downtime,
    latencies: Latencies,
    writes: LostWrites,
    figures: RunFigures,
    first_stale_read: Option<WorldTime>,
    /// Why the samples may not mean what the experiment's author intended.
    warnings: Vec<String>,
}

impl Measurement {
    pub(super) fn new(scenario: Scenario, measure: Measure, max_events: u64) -> Measurement {
        Measurement {
            world: World::new(&scenario),
            scenario,
            measure,
            max_events,
            orders: Orders::default(),
            leaderless: Leaderless::default(),
            downtime: Downtime::default(),
            latencies: Latencies::default(),
            writes: LostWrites::default(),
            figures: RunFigures::default(),
            first_stale_read: None,
            warnings: Vec::new(),
        }
    }

    /// Runs for about this many events. Returns whether the measurement is complete.
    ///
    /// # Errors
    /// If the run has too many events.
    pub fn advance(&mut self, events: u32) -> Result<bool, TooLong> {
        let end = self.scenario.ends_at();
        let pause = self.world.seq().0.saturating_add(events);
        let mut moment = Vec::new();
        while self.world.next_at().is_some_and(|at| at <= end) {
            if u64::from(self.world.seq().0) >= self.max_events {
                return Err(TooLong);
            }
            if self.world.seq().0 >= pause {
                return Ok(false);
            }
            moment.clear();
            self.world.step(&mut moment);
            for event in &moment {
                if self.observe(event) {
                    return Ok(true);
                }
            }
        }
        Ok(true)
    }

    /// The time that the run has reached, and the time at which it ends.
    #[must_use]
    pub fn progress(&self) -> (WorldTime, WorldTime) {
        (self.world.now(), self.scenario.ends_at())
    }

    /// Passes an event to what this measure needs. Returns true if the rest of the run does not matter.
    fn observe(&mut self, event: &TraceEvent) -> bool {
        self.orders.observe(event);
        match self.measure {
            Measure::Leaderless => return self.leaderless.observe(event, self.world.settings()),
            Measure::Availability | Measure::Elections => {
                self.figures.observe(event);
                self.downtime.observe(event, self.world.settings());
            }
            Measure::WriteLatency => self.latencies.observe(event, false),
            Measure::ReadLatency => self.latencies.observe(event, true),
            Measure::LostWrites => {
                self.writes.observe(event);
                self.downtime.observe(event, self.world.settings());
            }
            Measure::StaleReads => {
                self.figures.observe(event);
                let is_first = self.first_stale_read.is_none()
                    && matches!(event.event, Event::Returned { .. })
                    && self
                        .figures
                        .reads()
                        .reads()
                        .iter()
                        .any(|(_, reads)| reads.stale > 0);
                if is_first {
                    self.first_stale_read = Some(event.at);
                }
            }
            _ => self.figures.observe(event),
        }
        false
    }

    /// The samples and warnings of a complete measurement.
    #[must_use]
    pub fn into_record(mut self, case: u32, run: u32) -> Record {
        if let Some((_, step)) = self.scenario.stopping_step() {
            self.warn(format!(
                "the run stopped at `{}`",
                self.scenario.with_names(&step.to_string())
            ));
        }
        for order in self.orders.refused(&self.world, self.scenario.ends_at()) {
            self.warn(format!(
                "`{}` {}: {}",
                order.as_written(&self.scenario),
                order.outcome,
                order.why
            ));
        }
        if let Some(refusal) = self.world.refusal() {
            self.warn(format!("the run ended early: {refusal}"));
        }
        Record {
            case,
            run,
            samples: self.samples(),
            warnings: self.warnings,
        }
    }

    fn samples(&mut self) -> Vec<Sample> {
        let end = self.scenario.ends_at();
        let value = match self.measure {
            Measure::Leaderless => return self.leaderless(),
            Measure::WriteLatency => return self.latencies(false),
            Measure::ReadLatency => return self.latencies(true),
            Measure::LostWrites => Some(self.writes.among(&self.world.view().servers).len() as u64),
            Measure::StaleReads => Some(self.figures().stale_reads),
            Measure::Elections => self.figures().raft.map(|raft| raft.elections),
            Measure::MessagesPerCommit => {
                let all = self.figures();
                (all.raft).and_then(|raft| ratio(1_000 * all.server_messages, raft.committed_entries))
            }
            Measure::BytesPerCommit => {
                let all = self.figures();
                (all.raft).and_then(|raft| ratio(all.server_bytes, raft.committed_entries))
            }
            Measure::Availability => {
                let all = self.figures();
                self.warnings
                    .extend(self.downtime.warning(&all, end, self.world.settings()));
                all.raft
                    .and_then(|raft| ratio(1_000_000 * (end.0 - raft.without_leader_us), end.0))
            }
            Measure::Throughput => ratio(1_000 * 1_000_000 * succeeded(&self.figures), end.0),
        };
        let at = self
            .first_stale_read
            .or(self.downtime.worst(end))
            .unwrap_or(WorldTime(0));
        vec![Sample { at, value }]
    }

    fn figures(&self) -> Figures {
        self.figures.until(self.scenario.ends_at())
    }

    fn leaderless(&mut self) -> Vec<Sample> {
        if self.leaderless.outage.is_none() {
            self.warn("no leader was stopped or cut off from its majority, so there is no value".into());
        }
        self.leaderless.outage.into_iter().collect()
    }

    fn latencies(&mut self, of_reads: bool) -> Vec<Sample> {
        let Latencies {
            operations,
            samples,
            longest,
        } = take(&mut self.latencies);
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
        samples
    }

    fn warn(&mut self, warning: String) {
        if !self.warnings.contains(&warning) {
            self.warnings.push(warning);
        }
    }
}

/// The latency of each read or each write that has ended.
#[derive(Default)]
struct Latencies {
    operations: Operations,
    samples: Vec<Sample>,
    longest: Duration,
}

impl Latencies {
    fn observe(&mut self, event: &TraceEvent, of_reads: bool) {
        if let Some(ended) = self.operations.observe(event)
            && ended.op.operation.reads() == of_reads
        {
            let (at, took) = (ended.op.since, event.at - ended.op.since);
            self.longest = self.longest.max(took);
            self.samples.push(Sample {
                at,
                value: ended.is_ok().then_some(took.0),
            });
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
            let run = |max_events| Measurement::new(scenario.clone(), one, max_events).advance(u32::MAX);
            assert_eq!(run(500), Err(TooLong), "{one:?}");
            assert_eq!(run(500_000), Ok(true), "{one:?}");
        }
    }
}

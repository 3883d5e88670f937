//! Statistics about the operations of a run: results and latencies for each read mode, and stale reads.

use raft_core::{Duration, ReadMode, SortedMap};
use raft_trace::{
    AcknowledgedWrite, Completion, Event, OpId, OpenOperation, Operation, Operations, Outcome, Seq, Text,
    TraceEvent, WorldTime, read_mode_name,
};
use serde::Serialize;
use std::fmt;

/// How many stale reads of each mode are described. The others are only counted.
const MAX_DESCRIBED: usize = 200;

/// The results and latencies of some operations.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OperationStats {
    /// The number of operations that succeeded.
    pub ok: u32,
    /// The number of operations that were certainly not executed.
    pub failed: u32,
    /// The number of operations that ended without a reply.
    pub unknown: u32,
    /// The number of operations that started.
    pub asked: u32,
    /// The latencies of the successful operations in µs, in the order in which they ended.
    latencies: Vec<u32>,
}

/// The reads with one mode.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReadModeStats {
    /// Their results and latencies.
    pub operations: OperationStats,
    /// The number of stale reads.
    pub stale: u32,
    /// The first stale reads.
    pub stale_reads: Vec<StaleRead>,
}

/// A stale read: it returned an older value although a newer write was acknowledged before the read started.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct StaleRead {
    /// The number of the read.
    pub op: OpId,
    /// The client.
    pub client: String,
    /// The key.
    #[cfg_attr(test, ts(type = "string"))]
    pub key: Text,
    /// The value that it returned; `null` if the key had no value.
    #[cfg_attr(test, ts(type = "string | null"))]
    pub value: Option<Text>,
    /// The event that started the read.
    pub invoked: Seq,
    /// The event that ended the read.
    pub seq: Seq,
    /// The time at which it ended.
    pub at_us: u64,
    /// The number of the newer write.
    pub missed: OpId,
    /// The newer write as in a scenario: `put x=2`.
    pub missed_text: String,
    /// The time at which the newer write was acknowledged.
    pub missed_us: u64,
}

/// For example: `C2 get x returned 1 at 2004 ms although put x=2 was acknowledged at 1700 ms`
impl fmt::Display for StaleRead {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let value = self.value.as_deref().unwrap_or("nothing");
        write!(
            f,
            "{} get {} returned {value} at {} ms although {} was acknowledged at {} ms",
            self.client,
            self.key,
            milliseconds(self.at_us),
            self.missed_text,
            milliseconds(self.missed_us)
        )
    }
}

/// Microseconds as milliseconds, without trailing zeros.
fn milliseconds(us: u64) -> String {
    let text = format!("{}.{:03}", us / 1_000, us % 1_000);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// The statistics of one run. They need every event of the run.
#[derive(Clone, Debug, Default)]
pub struct ReadStats {
    /// By the name of the mode.
    reads: SortedMap<&'static str, ReadModeStats>,
    writes: OperationStats,
    operations: Operations,
    /// The last acknowledgement of a write, or the first write after it if none was in flight then.
    write_gap_since: Option<WorldTime>,
    longest_write_gap: Option<Duration>,
}

impl ReadStats {
    /// Adds the next event of the run.
    #[inline]
    pub fn observe(&mut self, event: &TraceEvent) {
        if let Event::Invoked { operation, .. } = &event.event {
            self.stats_of(operation).asked += 1;
            if !operation.reads() {
                self.write_gap_since.get_or_insert(event.at);
            }
        }
        if let Some(ended) = self.operations.observe(event) {
            self.returned(&ended, event);
        }
    }

    /// The reads of each mode that was used, by the name of the mode.
    #[must_use]
    pub fn reads(&self) -> &SortedMap<&'static str, ReadModeStats> {
        &self.reads
    }

    /// The writes: every `put` and `del`.
    #[must_use]
    pub fn writes(&self) -> &OperationStats {
        &self.writes
    }

    /// The longest time until now in which clients tried to write and no write was acknowledged. `None` if no client wrote.
    #[must_use]
    pub fn longest_write_gap(&self, now: WorldTime) -> Option<Duration> {
        match self.write_gap_since {
            Some(since) if self.is_write_in_flight() => self.longest_write_gap.max(Some(now - since)),
            _ => self.longest_write_gap,
        }
    }

    fn is_write_in_flight(&self) -> bool {
        self.operations.open().any(|op| !op.operation.reads())
    }

    fn returned(&mut self, ended: &Completion<'_>, event: &TraceEvent) {
        let stats = self.stats_of(&ended.op.operation);
        match ended.outcome {
            Outcome::Failed => stats.failed += 1,
            Outcome::Unknown => stats.unknown += 1,
            Outcome::Ok { value, .. } => {
                stats.ok += 1;
                let latency = event.at - ended.op.since;
                stats.latencies.push(u32::try_from(latency.0).unwrap_or(u32::MAX));
                if let Some(missed) = &ended.missed {
                    self.add_stale_read(&ended.op, value.as_ref(), missed, event);
                }
            }
        }
        if !ended.op.operation.reads() {
            let gap = self.write_gap_since.map(|since| event.at - since);
            self.longest_write_gap = self.longest_write_gap.max(gap);
            // A write that failed leaves the gap open, because the next one may fail too.
            if ended.is_ok() {
                self.write_gap_since = self.is_write_in_flight().then_some(event.at);
            }
        }
    }

    fn add_stale_read(
        &mut self,
        read: &OpenOperation,
        value: Option<&Text>,
        missed: &AcknowledgedWrite,
        event: &TraceEvent,
    ) {
        let stale = StaleRead {
            op: read.id,
            client: read.client.to_string(),
            key: read.operation.key().clone(),
            value: value.cloned(),
            invoked: read.invoked,
            seq: event.seq,
            at_us: event.at.0,
            missed: missed.id,
            missed_text: missed.operation.to_string(),
            missed_us: missed.acknowledged_at.0,
        };
        let reads = self
            .reads
            .or_insert_with(&mode_of(&read.operation), ReadModeStats::default);
        reads.stale += 1;
        if reads.stale_reads.len() < MAX_DESCRIBED {
            reads.stale_reads.push(stale);
        }
    }

    fn stats_of(&mut self, operation: &Operation) -> &mut OperationStats {
        if operation.reads() {
            &mut self
                .reads
                .or_insert_with(&mode_of(operation), ReadModeStats::default)
                .operations
        } else {
            &mut self.writes
        }
    }
}

impl OperationStats {
    /// A percentile of the latency of successful operations, in µs, by the nearest-rank method: 50 gives the median. `None` if no operation
    /// succeeded.
    #[must_use]
    pub fn percentile(&self, percent: usize) -> Option<u32> {
        let rank = (self.latencies.len() * percent).div_ceil(100);
        if rank == 0 {
            return None;
        }
        // Determines the latency with this rank bit by bit, which needs no sorted copy.
        let within = |bound: u32| self.latencies.iter().filter(|latency| **latency <= bound).count();
        let bits = (0..u32::BITS).rev().map(|bit| 1 << bit);
        Some(bits.fold(0, |least, bit| match within(least + (bit - 1)) < rank {
            true => least + bit,
            false => least,
        }))
    }

    /// A histogram of the latencies of successful operations: for each class with any, its lower bound in µs and the number of operations.
    /// Latencies from one power of two to the next are divided into eight classes.
    #[must_use]
    pub fn histogram(&self) -> Vec<[u32; 2]> {
        let mut counts = SortedMap::default();
        for latency in &self.latencies {
            let ignored = (u32::BITS - latency.leading_zeros()).saturating_sub(4); // all bits but the first four
            *counts.or_insert_with(&(latency >> ignored << ignored), || 0) += 1;
        }
        counts
            .iter()
            .map(|&(lower_bound, count)| [lower_bound, count])
            .collect()
    }
}

/// The name of a read mode in the scenario language. `None` is `log`: the read adds an entry to the log.
#[must_use]
pub const fn mode_name(mode: Option<ReadMode>) -> &'static str {
    match mode {
        Some(mode) => read_mode_name(mode),
        None => "log",
    }
}

/// The name of the mode of a read.
fn mode_of(operation: &Operation) -> &'static str {
    match operation {
        Operation::Read { mode, .. } => mode_name(Some(*mode)),
        _ => mode_name(None),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft_trace::ClientId;
    use std::collections::BTreeMap;

    /// The statistics of a history. Each line is an event of the client with this number: `1 put x=1`, `1 ok`, `2 get x stale`, `2 ok 1@0`.
    /// The last one returns the value 1, which the operation on line 0 wrote.
    fn stats(lines: &[&str]) -> ReadStats {
        let mut stats = ReadStats::default();
        let mut ops: BTreeMap<u32, OpId> = BTreeMap::new();
        for (seq, line) in lines.iter().enumerate() {
            let (client, rest) = line.split_once(' ').unwrap();
            let client = ClientId(client.parse().unwrap());
            let words: Vec<&str> = rest.split([' ', '=', '@']).collect();
            let (key, value) = (words[1.min(words.len() - 1)].into(), words.get(2).copied());
            let event = match words[0] {
                "ok" => Event::Returned {
                    client,
                    op: ops[&client.0],
                    outcome: Outcome::Ok {
                        value: words.get(1).map(|v| (*v).into()),
                        tag: value.map(|tag| OpId(tag.parse().unwrap())),
                    },
                },
                "unknown" => Event::Returned {
                    client,
                    op: ops[&client.0],
                    outcome: Outcome::Unknown,
                },
                verb => {
                    let op = OpId(seq as u32);
                    ops.insert(client.0, op);
                    let operation = match (verb, value) {
                        ("put", Some(value)) => Operation::Put {
                            key,
                            value: value.into(),
                        },
                        (_, Some("lease")) => Operation::Read {
                            key,
                            mode: ReadMode::Lease,
                        },
                        (_, Some(_)) => Operation::Read {
                            key,
                            mode: ReadMode::Stale,
                        },
                        _ => Operation::Get { key },
                    };
                    Event::Invoked {
                        client,
                        op,
                        operation,
                    }
                }
            };
            stats.observe(&TraceEvent {
                seq: Seq(seq as u32),
                at: WorldTime(seq as u64 * 1_000),
                cause: None,
                event,
            });
        }
        stats
    }

    #[test]
    fn a_read_that_misses_an_acknowledged_write_is_stale() {
        let stats = stats(&[
            "1 put x=1",
            "1 ok",
            "1 put x=2",
            "1 ok",
            "2 get x stale",
            "2 ok 1@0",
        ]);
        let reads = stats.reads().get("stale").expect("a read");
        assert_eq!(reads.stale, 1);
        let stale = &reads.stale_reads[0];
        assert_eq!((stale.op, stale.seq, stale.missed), (OpId(4), Seq(5), OpId(2)));
        assert_eq!(
            stale.to_string(),
            "C2 get x returned 1 at 5 ms although put x=2 was acknowledged at 3 ms"
        );
    }

    #[test]
    fn a_read_that_a_valid_order_explains_is_not_stale() {
        // In turn: the newer write is acknowledged after the read starts; the two writes overlap; the older write may take effect later;
        // the read concerns another key.
        for history in [
            &[
                "1 put x=1",
                "1 ok",
                "1 put x=2",
                "2 get x stale",
                "1 ok",
                "2 ok 1@0",
            ][..],
            &[
                "1 put x=1",
                "3 put x=2",
                "1 ok",
                "3 ok",
                "2 get x stale",
                "2 ok 1@0",
            ],
            &[
                "1 put x=1",
                "1 unknown",
                "3 put x=2",
                "3 ok",
                "2 get x stale",
                "2 ok 1@0",
            ],
            &["1 put x=1", "1 ok", "2 get y stale", "2 ok"],
        ] {
            assert_eq!(
                stats(history).reads().get("stale").expect("a read").stale,
                0,
                "{history:?}"
            );
        }
    }

    #[test]
    fn a_read_that_finds_no_value_after_an_acknowledged_write_is_stale() {
        let stats = stats(&["1 put x=1", "1 ok", "2 get x lease", "2 ok"]);
        assert_eq!(stats.reads().get("lease").expect("a read").stale, 1);
        assert!(
            stats.reads().get("lease").expect("a read").stale_reads[0]
                .to_string()
                .contains("returned nothing")
        );
    }

    #[test]
    fn results_are_counted_by_kind() {
        let stats = stats(&[
            "1 get x",
            "2 get x",
            "1 unknown",
            "1 get x",
            "2 ok",
            "3 put x=1",
            "2 get x",
        ]);
        let log = &stats.reads().get("log").expect("a read").operations;
        assert_eq!((log.asked, log.ok, log.failed, log.unknown), (4, 1, 0, 1));
        assert_eq!(stats.writes().asked, 1);
    }

    fn with_latencies(latencies: Vec<u32>) -> OperationStats {
        OperationStats {
            latencies,
            ..OperationStats::default()
        }
    }

    #[test]
    fn a_histogram_has_eight_classes_per_power_of_two() {
        assert_eq!(with_latencies(vec![0, 7, 0]).histogram(), [[0, 2], [7, 1]]);
        let all = with_latencies((1024..2048).collect()).histogram();
        assert_eq!(all.len(), 8);
        assert!(all.iter().all(|[_, count]| *count == 128));
        assert_eq!((all[0][0], all[1][0]), (1024, 1024 + 128));
        assert_eq!(with_latencies(vec![u32::MAX]).histogram(), [[15 << 28, 1]]);
    }

    #[test]
    fn percentiles_use_the_nearest_rank() {
        assert_eq!(with_latencies(vec![]).percentile(50), None);
        assert_eq!(with_latencies(vec![7]).percentile(1), Some(7));
        assert_eq!(with_latencies(vec![4, 1, 3, 2]).percentile(50), Some(2));
        let hundred = with_latencies((1..=100).rev().collect());
        assert_eq!(
            (hundred.percentile(50), hundred.percentile(99)),
            (Some(50), Some(99))
        );
    }
}

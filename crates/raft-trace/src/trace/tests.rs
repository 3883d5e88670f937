//! Tests that the trace returns exactly the events that were added, and that clones and forks do not affect each other.

use super::Trace;
use crate::samples::samples;
use crate::{Event, Seq, TraceEvent, WorldTime};
use proptest::prelude::*;
use raft_core::{Append, Command, Entry, Index, NodeId, Payload, Term, Write, WriteId};
use std::sync::Arc;

/// The expected trace as a plain list.
#[derive(Debug, Default)]
struct Plain {
    events: Vec<TraceEvent>,
    /// All positions between moments, including the start.
    boundaries: Vec<u32>,
}

impl Plain {
    fn push(&mut self, event: Event, mut number: impl FnMut() -> u64) {
        let last = self.events.last().map_or(WorldTime(0), |e| e.at);
        let later = if number().is_multiple_of(3) {
            0
        } else {
            number() % 20_000
        };
        let cause = match number() % 4 {
            0 => None,
            1 => Some(Seq(number() as u32)), // even an impossible cause
            _ => Some(Seq(
                self.events.len().saturating_sub(number() as usize % 300) as u32
            )),
        };
        let ends_moment = number().is_multiple_of(4);
        self.events.push(TraceEvent {
            seq: Seq(self.events.len() as u32),
            at: WorldTime(last.0 + later),
            cause,
            event,
        });
        if ends_moment {
            self.boundaries.push(self.events.len() as u32);
        }
    }

    fn trace(&self) -> Trace {
        let mut trace = Trace::default();
        self.push_into(&mut trace);
        trace
    }

    /// Adds the events that `trace` does not have yet.
    fn push_into(&self, trace: &mut Trace) {
        for event in &self.events[trace.len() as usize..] {
            trace.push(event);
            if self.boundaries.contains(&trace.len()) {
                trace.close_moment();
                trace.close_moment(); // without events there is no moment to close
            }
        }
    }

    fn upto(&self, position: u32) -> Plain {
        let end = self.events.len().min(position as usize);
        Plain {
            events: self.events[..end].to_vec(),
            boundaries: self
                .boundaries
                .iter()
                .copied()
                .filter(|b| *b <= end as u32)
                .collect(),
        }
    }

    /// Compares the results of all queries.
    fn check(&self, trace: &Trace) {
        assert_eq!(trace.len() as usize, self.events.len());
        assert!(trace.iter_from(Seq(0)).eq(self.events.iter().cloned()));
        // Finding an event is slow. The borders of the trace's blocks are at multiples of 32.
        let is_tried =
            |at: &u32| option_env!("SWEEP").is_some() || (at + 1) % 32 <= 2 || at + 2 >= trace.len();
        for position in (0..=trace.len() + 2).filter(is_tried) {
            let seq = Seq(position);
            assert_eq!(trace.get(seq).as_ref(), self.events.get(position as usize));
            let passed = self.boundaries.partition_point(|b| *b <= position);
            let after = self.boundaries.get(passed).copied();
            assert_eq!(trace.moment_after(seq), after.map(Seq), "after {position}");
            let before = self.boundaries[..passed].iter().copied().rfind(|b| *b < position);
            let before = (position > 0).then(|| Seq(before.unwrap_or(0)));
            assert_eq!(trace.moment_before(seq), before, "before {position}");
        }
        for (_, event) in (0..).zip(&self.events).filter(|(at, _)| is_tried(at)) {
            for at in [event.at.0.saturating_sub(1), event.at.0, event.at.0 + 1] {
                let until = self.events.partition_point(|e| e.at.0 <= at);
                assert_eq!(trace.seq_at(WorldTime(at)), Seq(until as u32), "at {at}");
            }
        }
    }
}

/// Random numbers of all sizes, mostly small ones.
fn numbers(seed: u64) -> impl FnMut() -> u64 {
    let mut x = seed;
    move || {
        x = x
            .wrapping_mul(0x5851_f42d_4c95_7f2d)
            .wrapping_add(0x1405_7b7e_f767_814f);
        let bits = (x >> 58) + 1;
        (x ^ (x >> 31)) & (u64::MAX >> (64 - bits))
    }
}

fn plain(seed: u64, len: usize) -> Plain {
    let mut next = numbers(seed);
    let mut plain = Plain::default();
    while plain.events.len() < len {
        let round = samples(&mut next);
        for _ in 0..round.len() {
            let event = round[next() as usize % round.len()].clone();
            plain.push(event, &mut next);
        }
    }
    plain.upto(len as u32)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(if option_env!("SWEEP").is_some() { 24 } else { 3 }))]

    #[test]
    fn returns_the_events_that_were_added(seed: u64, len in 0usize..1_100) {
        let plain = plain(seed, len);
        plain.check(&plain.trace());
    }

    #[test]
    fn a_fork_is_independent_of_the_original(seed: u64, len in 0usize..1_100, fork in prop_oneof![0u32..1_200, Just(512), Just(1_024)]) {
        let first = plain(seed, len);
        let trace = first.trace();
        let mut second = first.upto(fork);
        let mut forked = trace.fork_at(Seq(fork));
        if second.boundaries.contains(&forked.len()) {
            forked.close_moment(); // a moment without events
        }
        second.check(&forked);
        for event in samples(numbers(!seed)) {
            second.push(event, numbers(seed));
        }
        second.push_into(&mut forked);
        second.check(&forked);
        first.check(&trace);
    }
}

#[test]
fn every_sample_comes_back() {
    for number in [0, 1, 127, 128, u64::from(u32::MAX), u64::MAX] {
        let mut trace = Trace::default();
        let events = samples(|| number);
        for (seq, event) in (0..).map(Seq).zip(events.iter().cloned()) {
            trace.push(&TraceEvent {
                seq,
                at: WorldTime(0),
                cause: None,
                event,
            });
        }
        assert!(trace.iter_from(Seq(0)).map(|e| e.event).eq(events), "{number}");
    }
}

#[test]
fn an_empty_trace() {
    let mut trace = Trace::default();
    trace.close_moment();
    Plain::default().check(&trace);
    Plain::default().check(&trace.fork_at(Seq(0)));
    Plain::default().check(&trace.fork_at(Seq(7)));
}

fn said(seq: u32, at: u64) -> TraceEvent {
    TraceEvent {
        seq: Seq(seq),
        at: WorldTime(at),
        cause: None,
        event: Event::Healed,
    }
}

#[test]
#[should_panic(expected = "without gaps")]
fn refuses_a_gap() {
    Trace::default().push(&said(1, 0));
}

#[test]
#[should_panic(expected = "order of time")]
fn refuses_the_past() {
    let mut trace = Trace::default();
    trace.push(&said(0, 10));
    trace.push(&said(1, 9));
}

#[test]
fn entries_that_a_leader_repeats_are_stored_once() {
    let entry = |n: u64| Entry {
        term: Term(1 + n / 40),
        payload: Payload::Command(Command::new(format!("C1.{n} put x={n}").as_bytes())),
    };
    let log: Vec<Entry> = (0..200).map(entry).collect();
    let mut trace = Trace::default();
    let mut sent = Vec::new();
    for seq in 0..6_000 {
        let (follower, round) = (seq % 3, seq as usize / 3);
        let first = 10 * follower as usize;
        let entries = &log[first..(first + 1 + round / 20).min(first + 64)];
        sent.push(TraceEvent {
            seq: Seq(seq),
            at: WorldTime(round as u64),
            cause: None,
            event: Event::Written {
                server: NodeId(follower),
                write: Write {
                    id: WriteId(1 + round as u64),
                    hard_state: None,
                    snapshot: None,
                    append: Some(Append {
                        first: Index(1 + first as u64),
                        entries: entries.into(),
                    }),
                },
            },
        });
        trace.push(&sent[seq as usize]);
    }
    for position in [0, 700, 1_024, 5_000] {
        let (before, after) = sent.split_at(position);
        let mut fork = trace.fork_at(Seq(position as u32));
        assert!(fork.iter_from(Seq(0)).eq(before.iter().cloned()));
        assert!(trace.iter_from(Seq(position as u32)).eq(after.iter().cloned()));
        after.iter().for_each(|event| fork.push(event));
        assert!(fork.iter_from(Seq(0)).eq(sent.iter().cloned()));
    }
    let bytes = trace.coded_bytes() / 6_000;
    assert!(
        bytes < 20,
        "an event takes {bytes} bytes, but has up to 64 entries"
    );
}

#[test]
fn clones_and_forks_share_what_is_full() {
    let mut trace = Trace::default();
    for seq in 0..4000 {
        trace.push(&TraceEvent {
            seq: Seq(seq),
            at: WorldTime(seq.into()),
            cause: None,
            event: Event::Healed,
        });
    }
    for (other, shared) in [
        (trace.clone(), 7),
        (trace.fork_at(Seq(3999)), 7),
        (trace.fork_at(Seq(1200)), 2),
    ] {
        assert_eq!(other.full.len(), shared);
        assert!(other.full.iter().zip(&trace.full).all(|(a, b)| Arc::ptr_eq(a, b)));
        let bytes: usize = trace.full[..shared].iter().map(|chunk| chunk.bytes.len()).sum();
        assert_eq!(other.coded_bytes(), bytes as u64 + other.tail.bytes.len() as u64);
    }
}

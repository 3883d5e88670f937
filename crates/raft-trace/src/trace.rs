//! The trace of a run: a compact, append-only list of all its events.

use crate::codec::Coded;
use crate::delta_codec::{ChunkState, DeltaCodec, Reader, Row, Writer};
use crate::entry_lists::EntryLists;
use crate::sink::Context;
use crate::{Seq, TraceEvent, WorldTime};
use std::sync::Arc;

/// The number of events in a chunk. To find one event, all earlier events of its chunk must be read.
const CHUNK: u32 = 512;

/// The number of 64-bit words with one bit per event of a chunk.
const WORDS: usize = CHUNK as usize / 64;

/// All events of a run, append-only. A *moment* is the group of events that one step of the simulation produced, all at
/// the same time. A *position* is a place between two events, named by the [`Seq`] of the event after it.
///
/// An event takes about 5 bytes. Clones and forks share the full chunks of their common past.
#[derive(Clone, Debug, Default)]
pub struct Trace {
    /// Full chunks of exactly `CHUNK` events.
    full: Vec<Arc<Chunk>>,
    /// The newest events, at most `CHUNK`.
    tail: Chunk,
    /// The position and time that the next event is stored relative to.
    end: Context,
    codec: Arc<DeltaCodec>,
    /// The codec's state for `tail`.
    state: ChunkState,
    row: Row,
}

#[derive(Clone, Debug, Default)]
struct Chunk {
    /// The position and time before the chunk's first event.
    start: Context,
    bytes: Vec<u8>,
    /// What the codec remembers at the start of the chunk.
    lists: EntryLists,
    /// The total size of all earlier chunks.
    before: u64,
    /// One bit per event: whether the event is the last of its moment.
    ends_moment: [u64; WORDS],
}

impl Trace {
    /// Appends the next event.
    ///
    /// # Panics
    /// If its `seq` is not [`Trace::len`], or if it happened before the last event.
    pub fn push(&mut self, event: &TraceEvent) {
        assert!(event.seq == self.end.seq, "events must be added without gaps");
        assert!(event.at >= self.end.at, "events must be added in order of time");
        if self.end.seq.0 - self.tail.start.seq.0 == CHUNK {
            self.close_chunk();
        }
        let mut writer = Writer {
            chunk: &mut self.tail.bytes,
            context: &mut self.end,
            codec: &mut self.codec,
            state: &mut self.state,
            row: &mut self.row,
        };
        event.write(&mut writer);
        writer.finish();
        self.end.seq.0 += 1;
    }

    /// Stores an exact-size copy of the tail and reuses its buffer for the next chunk.
    fn close_chunk(&mut self) {
        self.full.push(Arc::new(self.tail.clone()));
        self.tail.start = self.end;
        self.tail.before += self.tail.bytes.len() as u64;
        self.tail.bytes.clear();
        self.tail.ends_moment = [0; WORDS];
        self.tail.lists = self.state.lists.clone();
        self.state.forget();
    }

    /// Ends a moment: all events added since the last call belong to it.
    pub fn close_moment(&mut self) {
        // Without events in the tail there is no new moment.
        if let Some(last) = self.len().checked_sub(self.tail.start.seq.0 + 1) {
            self.tail.ends_moment[last as usize / 64] |= 1 << (last % 64);
        }
    }

    /// For the event `i` and its neighbours, one bit each: whether the event is the last of its moment.
    fn ends_of_moments(&self, i: u32) -> Option<u64> {
        let chunk = self.chunk(i / CHUNK)?;
        Some(chunk.ends_moment[(i % CHUNK) as usize / 64])
    }

    /// The number of events, which is also the `seq` of the next event.
    #[must_use]
    pub fn len(&self) -> u32 {
        self.end.seq.0
    }

    /// Whether there are no events yet.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The time of the last event. 0 for an empty trace.
    #[must_use]
    pub fn last_at(&self) -> WorldTime {
        self.end.at
    }

    /// Returns one event.
    #[must_use]
    #[inline]
    pub fn get(&self, seq: Seq) -> Option<TraceEvent> {
        self.iter_from(seq).next()
    }

    /// Returns this event and all later ones.
    pub fn iter_from(&self, seq: Seq) -> impl Iterator<Item = TraceEvent> {
        let mut events = self.events_of_chunk(seq.0.min(self.len()) / CHUNK);
        while events.reader.context.seq < seq && events.next().is_some() {}
        events
    }

    fn events_of_chunk(&self, chunk: u32) -> Events<'_> {
        let chunk = self.chunk(chunk).unwrap_or(&self.tail);
        let reader = Reader::new(&chunk.bytes, chunk.start, chunk.lists.clone(), &self.codec);
        Events {
            trace: self,
            start: chunk.start.seq.0,
            reader,
        }
    }

    fn chunk(&self, i: u32) -> Option<&Chunk> {
        let i = i as usize;
        match self.full.get(i) {
            Some(chunk) => Some(chunk),
            None => (i == self.full.len()).then_some(&self.tail),
        }
    }

    /// The position after the last event that happened at or before `at`.
    #[must_use]
    #[inline]
    pub fn seq_at(&self, at: WorldTime) -> Seq {
        if at >= self.end.at {
            return self.end.seq;
        }
        // A chunk's start time is the time of the last event before it.
        let begun = self.full.partition_point(|c| c.start.at <= at);
        let chunk = begun.saturating_sub(1);
        let later = self.events_of_chunk(chunk as u32).find(|e| e.at > at); // there are fewer chunks than events
        later.map_or(self.end.seq, |e| e.seq)
    }

    /// The next position after this one that lies between two moments or at the end of the trace.
    #[must_use]
    #[inline]
    pub fn moment_after(&self, position: Seq) -> Option<Seq> {
        let mut first = position.0;
        while let Some(word) = self.ends_of_moments(first) {
            let ends = word >> (first % 64);
            if ends != 0 {
                return Some(Seq(first + ends.trailing_zeros() + 1));
            }
            first = (first / 64 + 1) * 64;
        }
        None
    }

    /// The previous position before this one that lies between two moments or at the start of the trace.
    #[must_use]
    #[inline]
    pub fn moment_before(&self, position: Seq) -> Option<Seq> {
        // A moment that ends here ends with the previous event. So the search starts one event earlier.
        let mut last = position.0.min(self.len() + 1).checked_sub(1)?;
        while last > 0 {
            let i = last - 1;
            let ends = self.ends_of_moments(i).map_or(0, |word| word << (63 - i % 64));
            if ends != 0 {
                return Some(Seq(last - ends.leading_zeros()));
            }
            last = i / 64 * 64;
        }
        Some(Seq(0))
    }

    /// Creates a trace of the events before this position. It can continue differently from there.
    #[must_use]
    #[inline]
    pub fn fork_at(&self, position: Seq) -> Trace {
        if position.0 >= self.len() {
            return self.clone();
        }
        let i = position.0 / CHUNK;
        let chunk = self.chunk(i).unwrap_or(&self.tail);
        let mut events = self.events_of_chunk(i);
        while events.reader.context.seq < position && events.next().is_some() {}
        let reader = events.reader;
        let mut ends_moment = chunk.ends_moment;
        for (word, first) in ends_moment.iter_mut().zip((chunk.start.seq.0..).step_by(64)) {
            let kept = position.0.saturating_sub(first);
            *word &= 1_u64.checked_shl(kept).map_or(u64::MAX, |end| end - 1);
        }
        Trace {
            full: self.full[..i as usize].to_vec(),
            tail: Chunk {
                start: chunk.start,
                bytes: chunk.bytes[..reader.position()].to_vec(),
                lists: chunk.lists.clone(),
                before: chunk.before,
                ends_moment,
            },
            end: reader.context,
            codec: self.codec.clone(),
            state: reader.into_state(),
            row: Row::default(),
        }
    }

    /// The size of all events in bytes. It is the same on every machine and cheap to compute.
    #[must_use]
    pub fn coded_bytes(&self) -> u64 {
        self.tail.before + self.tail.bytes.len() as u64
    }

    /// The memory that the trace takes, in bytes, including parts that it shares with clones.
    #[must_use]
    #[inline]
    pub fn heap_bytes(&self) -> u64 {
        let counts = 2 * size_of::<usize>(); // the reference counts of every `Arc`
        let chunk = |c: &Arc<Chunk>| counts + size_of::<Chunk>() + c.bytes.capacity();
        let chunks: usize = self.full.iter().map(chunk).sum();
        let list = self.full.capacity() * size_of::<Arc<Chunk>>();
        (list + chunks + self.tail.bytes.capacity()) as u64 + self.codec.heap_bytes()
    }
}

/// Iterates over the events from some position to the end of the trace.
struct Events<'a> {
    trace: &'a Trace,
    /// The first event of the current chunk.
    start: u32,
    reader: Reader<'a>,
}

impl Iterator for Events<'_> {
    type Item = TraceEvent;

    fn next(&mut self) -> Option<TraceEvent> {
        let seq = self.reader.context.seq;
        if seq == self.trace.end.seq {
            return None;
        }
        if seq.0 - self.start == CHUNK {
            self.start = seq.0;
            self.reader.turn_to(&self.trace.chunk(seq.0 / CHUNK)?.bytes);
        }
        self.reader.begin();
        let event = TraceEvent::read(&mut self.reader);
        self.reader.context.seq.0 += 1;
        Some(event)
    }
}

#[cfg(test)]
mod tests;

//! Checks exactly, and while the history grows, whether the history of one key is linearizable. It uses zones (Gibbons
//! and Korach, Testing Shared Memories, 1997). This is possible because every read names the write that it saw.
//!
//! A write and the reads that saw it form a *cluster*. In every valid order, the operations of a cluster stand next to
//! each other, the write first, because no other write may come between them. The *zone* of a cluster reaches from the
//! first end of one of its operations (`from`) to the last start of one (`to`).
//!
//! If one cluster's `from` is before another's `to`, some operation of the first cluster ended before some operation of
//! the second began. So the first cluster must come before the second. The history is linearizable exactly if no two
//! clusters must both come before each other. Checking pairs is sufficient: in a longer cycle, take the cluster with
//! the smallest `from`. It must come before all others, and so also before its predecessor in the cycle.
//!
//! The initial state counts as a write that ended before the first event. A write that was neither answered nor read
//! imposes no order. Once a read sees it, it forms a cluster like any other, only without an end of its own. Therefore
//! writes that time out cost nothing here, while they make a search for a valid order exponential.
//!
//! Events arrive in order, so the `from` of a zone is final as soon as it is known. A new zone begins after everything
//! known so far and contradicts nothing. Only a read that extends an older zone can cause a contradiction: with a zone
//! that began before the read did, and whose `to` is after the older zone's `from`. Of the zones that began before a
//! read, only the two with the highest `to` matter; the highest may belong to the cluster that is read. These two are
//! stored for each running read, which is all that is needed when it ends.

use super::anomaly::{Anomaly, Contradiction};
use super::history::Record;
use crate::{OpId, Operation, Outcome, Seq};
use raft_core::SortedMap;
use std::iter;
use std::sync::Arc;

/// The write of a cluster. `None`: the initial state.
type Tag = Option<OpId>;

/// With more open writes than this on one key, the check gives up and the result is unknown.
pub(super) const MAX_OPEN: usize = 100_000;

/// The part of one key's history that matters for later operations.
#[derive(Clone, Debug, Default)]
pub(super) struct Zones {
    /// Whether a deletion has begun.
    pub(super) deleted: bool,
    /// The zone of the initial state.
    initial: Zone,
    /// Running writes, and writes that a later read may still return, sorted by id.
    writes: Vec<Write>,
    /// When there are more writes than this, obsolete ones are dropped.
    crowded: usize,
    /// Writes that failed or ended without an answer, and that no read has seen.
    undone: SortedMap<OpId, Undone>,
    /// The highest id of a write.
    last_write: Tag,
    /// The latest end of a write that was dropped.
    dropped: Seq,
    /// Running reads, oldest first.
    reads: Vec<Read>,
    known: Witnesses,
    /// What was known when the last read began that ended.
    before_read: Witnesses,
}

/// The zone of a cluster.
#[derive(Clone, Debug, Default)]
struct Zone {
    tag: Tag,
    /// The first end of one of the cluster's operations, and that operation. For the initial state: before the first
    /// event of any client, and no operation.
    from: Seq,
    first: Option<Arc<Record>>,
    /// The last start of one of the cluster's operations, and that operation.
    to: Seq,
    last: Tag,
}

/// A write that has begun.
#[derive(Clone, Debug)]
struct Write {
    op: OpId,
    invoked: Seq,
    deletes: bool,
    /// The record, once the write has succeeded.
    done: Option<Arc<Record>>,
    /// The zone, once the write has succeeded or a read has seen it.
    zone: Option<Zone>,
}

#[derive(Clone, Debug)]
enum Undone {
    /// The write may still take effect.
    Unknown {
        invoked: Seq,
        deletes: bool,
    },
    Failed(Arc<Record>),
}

/// A running read.
#[derive(Clone, Debug)]
struct Read {
    op: OpId,
    invoked: Seq,
    /// What was known when the read began. Zones that were extended since then are updated here too.
    known: Witnesses,
}

/// What can contradict a read that begins now.
#[derive(Clone, Debug, Default)]
struct Witnesses {
    /// The zones with the highest `to`.
    zones: Two<Zone>,
    /// Of all operations that succeeded, those that began last.
    done: Two<Arc<Record>>,
    /// Of all writes that succeeded, those that began last.
    acknowledged: Two<Arc<Record>>,
    /// Of all puts and reads of values that succeeded, the one that began last. A put is preferred to reads of it.
    value: Option<Arc<Record>>,
}

/// Of all values offered, keeps the two latest that belong to different clusters.
#[derive(Clone, Debug)]
struct Two<T>([Option<(Seq, Tag, T)>; 2]);

impl<T> Default for Two<T> {
    fn default() -> Self {
        Two([None, None])
    }
}

impl<T: Clone> Two<T> {
    fn offer(&mut self, seq: Seq, tag: Tag, value: &T) {
        let [first, second] = &mut self.0;
        let later = |than: &Option<(Seq, Tag, T)>| than.as_ref().is_none_or(|(other, ..)| *other <= seq);
        let same =
            |as_this: &Option<(Seq, Tag, T)>| as_this.as_ref().is_some_and(|(_, other, _)| *other == tag);
        if !later(second) && !same(first) {
            return;
        }
        let value = Some((seq, tag, value.clone()));
        match (later(first), same(first)) {
            (true, false) => *second = std::mem::replace(first, value),
            (true, true) => *first = value,
            (false, false) => *second = value,
            (false, true) => {}
        }
    }

    /// The latest value of another cluster.
    fn other_than(&self, tag: Tag) -> Option<&(Seq, Tag, T)> {
        self.0.iter().flatten().find(|(_, other, _)| *other != tag)
    }
}

impl Witnesses {
    /// Takes note of an operation that succeeded.
    fn offer_value(&mut self, record: &Arc<Record>) {
        let Some(put) = record.leaves() else { return };
        let is_later = |known: &Arc<Record>| known.invoked.seq < record.invoked.seq && known.op != put;
        if self.value.as_ref().is_none_or(is_later) {
            self.value = Some(record.clone());
        }
    }
}

impl Zones {
    /// Records the start of an operation.
    pub(super) fn invoke(&mut self, record: &Record) {
        let (op, invoked) = (record.op, record.invoked.seq);
        if record.operation.reads() {
            let known = self.known.clone();
            self.reads.push(Read { op, invoked, known });
            return;
        }
        self.last_write = self.last_write.max(Some(op));
        let deletes = matches!(record.operation, Operation::Del { .. });
        self.deleted |= deletes;
        self.insert(op, invoked, deletes);
        if self.writes.len() > self.crowded {
            self.drop_dead();
        }
    }

    /// Records the end of an operation. Returns an anomaly if its result is impossible.
    pub(super) fn end(&mut self, record: &Arc<Record>) -> Option<Anomaly> {
        match (&record.returned, record.operation.reads()) {
            (Some((_, Outcome::Ok { value, tag })), true) => {
                let place = self.reads.iter().position(|read| read.op == record.op)?;
                let read = self.reads.remove(place);
                let anomaly = match (value, self.deleted) {
                    (Some(_), _) => self.read(record, *tag, &read),
                    (None, false) => self.read(record, None, &read),
                    (None, true) => self.read_nothing(record, *tag, &read),
                };
                self.before_read = read.known;
                anomaly
            }
            (_, true) => {
                self.reads.retain(|read| read.op != record.op);
                None
            }
            (Some((_, Outcome::Ok { .. })), false) => {
                self.write(record);
                None
            }
            (Some((_, Outcome::Failed)), false) => self.fail(record),
            (_, false) => {
                self.give_up(record);
                None
            }
        }
    }

    /// Whether there are too many open writes to continue.
    pub(super) fn is_full(&self) -> bool {
        self.writes.len() + self.undone.len() > MAX_OPEN
    }

    fn read(&mut self, record: &Arc<Record>, tag: Tag, read: &Read) -> Option<Anomaly> {
        let Some(op) = tag else {
            return self.stretch(record, tag, read);
        };
        if self.find(op).is_none() {
            match self.undone.get(&op) {
                Some(Undone::Failed(write)) => return Some(of_failed(record, write)),
                Some(&Undone::Unknown { invoked, deletes }) => {
                    self.undone.remove(&op);
                    self.insert(op, invoked, deletes);
                }
                None => return Some(self.of_dropped(record, op, read)),
            }
        }
        self.stretch(record, tag, read)
    }

    /// A read found nothing, although a deletion had begun. So it may have seen the initial state or any deletion. If
    /// the one that the server named is impossible, tries the others, the latest first.
    #[inline(never)]
    fn read_nothing(&mut self, record: &Arc<Record>, named: Tag, read: &Read) -> Option<Anomaly> {
        let is_possible = |tag: &Tag| {
            let zone = match tag.map(|op| self.find(op)) {
                None => Some(&self.initial),
                Some(Some(place)) if self.writes[place].deletes => self.writes[place].zone.as_ref(),
                Some(Some(_)) => return false,
                Some(None) => {
                    let undone = tag.and_then(|op| self.undone.get(&op));
                    return matches!(undone, Some(Undone::Unknown { deletes: true, .. }));
                }
            };
            let other = read.known.zones.other_than(*tag);
            zone.is_none_or(|zone| {
                zone.to > read.invoked || other.is_none_or(|(_, _, other)| other.to < zone.from)
            })
        };
        let deletions = self.writes.iter().rev().map(|write| Some(write.op));
        let mut all = iter::once(named).chain(deletions).chain([None]);
        if let Some(tag) = all.find(is_possible) {
            return self.read(record, tag, read);
        }
        self.known.done.offer(record.invoked.seq, None, record);
        let late = read.known.value.as_ref()?;
        Some(anomaly(record, against(late), [late.op, record.op]))
    }

    /// Extends the zone of the cluster that was read to include this read.
    fn stretch(&mut self, record: &Arc<Record>, tag: Tag, read: &Read) -> Option<Anomaly> {
        let returned = record.done()?.seq;
        let (zone, done) = match tag {
            None => (&mut self.initial, None),
            Some(op) => {
                let place = self.writes.binary_search_by_key(&op, |write| write.op).ok()?;
                let write = &mut self.writes[place];
                let (last, to) = (Some(write.op), write.invoked);
                let zone = write.zone.get_or_insert_with(|| Zone {
                    tag,
                    from: returned,
                    first: Some(record.clone()),
                    to,
                    last,
                });
                (zone, write.done.clone())
            }
        };
        if zone.to < read.invoked {
            (zone.to, zone.last) = (read.invoked, Some(record.op));
        }
        let zone = zone.clone();
        self.tell(&zone);
        self.known.done.offer(record.invoked.seq, tag, record);
        self.known.offer_value(record);
        let (_, _, other) = read.known.zones.other_than(tag)?;
        (zone.last == Some(record.op) && other.to > zone.from)
            .then(|| contradiction(record, &zone, done.as_ref(), other, read))
    }

    fn write(&mut self, record: &Arc<Record>) {
        let (tag, invoked) = (Some(record.op), record.invoked.seq);
        let Some(place) = self.find(record.op) else { return };
        let write = &mut self.writes[place];
        write.done = Some(record.clone());
        let zone = write.zone.get_or_insert_with(|| Zone {
            tag,
            from: record.done().unwrap_or(record.invoked).seq,
            first: Some(record.clone()),
            to: invoked,
            last: tag,
        });
        let zone = zone.clone();
        self.tell(&zone);
        self.known.done.offer(invoked, tag, record);
        self.known.acknowledged.offer(invoked, tag, record);
        self.known.offer_value(record);
    }

    fn fail(&mut self, record: &Arc<Record>) -> Option<Anomaly> {
        let write = self.writes.remove(self.find(record.op)?);
        if let Some(read) = write.zone.and_then(|zone| zone.first) {
            return Some(of_failed(&read, record));
        }
        self.undone.insert(record.op, Undone::Failed(record.clone()));
        None
    }

    /// Records a write that will not be answered any more. If a read has seen it, it remains a cluster.
    fn give_up(&mut self, record: &Arc<Record>) {
        if let Some(place) = self.find(record.op)
            && self.writes[place].zone.is_none()
        {
            let Write {
                op, invoked, deletes, ..
            } = self.writes.remove(place);
            self.undone.insert(op, Undone::Unknown { invoked, deletes });
        }
    }

    /// Announces a new or extended zone to the running reads that began after the zone's `from`.
    fn tell(&mut self, zone: &Zone) {
        self.known.zones.offer(zone.to, zone.tag, zone);
        for read in self.reads.iter_mut().filter(|read| read.invoked > zone.from) {
            read.known.zones.offer(zone.to, zone.tag, zone);
        }
    }

    fn find(&self, op: OpId) -> Option<usize> {
        self.writes.binary_search_by_key(&op, |write| write.op).ok()
    }

    fn insert(&mut self, op: OpId, invoked: Seq, deletes: bool) {
        let place = self.writes.partition_point(|write| write.op < op);
        let write = Write {
            op,
            invoked,
            deletes,
            done: None,
            zone: None,
        };
        self.writes.insert(place, write);
    }

    /// Drops writes that can no longer be read without a contradiction. For these, another operation began after the
    /// write ended, and that operation ended before any running read began.
    fn drop_dead(&mut self) {
        let known = self.reads.first().map_or(&self.known, |oldest| &oldest.known);
        let dropped = &mut self.dropped;
        self.writes.retain(|write| {
            let done = write.done.as_ref().and_then(|record| record.done());
            let over = known.done.other_than(Some(write.op));
            match (done, over) {
                (Some(done), Some((since, ..))) if done.seq < *since => {
                    *dropped = done.seq.max(*dropped);
                    false
                }
                _ => true,
            }
        });
        self.crowded = 2 * self.writes.len() + 16;
    }
}

/// Explanations of anomalies.
impl Zones {
    /// The latest operations that left or saw another state than the last read that ended.
    #[cold]
    pub(super) fn witnesses(&self, read: &Record) -> Vec<Arc<Record>> {
        let mut found = Vec::new();
        // Those that ended before the read began are clearer.
        for known in [&self.before_read, &self.known] {
            let [first, second] = &known.acknowledged.0;
            let [third, fourth] = &known.done.0;
            let value = known.value.as_ref();
            let latest = [first, second, third, fourth].map(|it| it.as_ref().map(|(_, _, record)| record));
            let [first, second, third, fourth] = latest;
            for other in [first, second, value, third, fourth].into_iter().flatten() {
                if other.leaves() != read.leaves() {
                    found.push(other.clone());
                }
            }
        }
        found
    }

    /// The read returned a write that was superseded long ago, or one that never existed.
    fn of_dropped(&self, read: &Arc<Record>, op: OpId, begun: &Read) -> Anomaly {
        let Witnesses {
            done, acknowledged, ..
        } = &begun.known;
        let tag = Some(op);
        let acknowledged = acknowledged.other_than(tag).filter(|late| late.0 > self.dropped);
        match acknowledged.or(done.other_than(tag)) {
            Some((_, _, late)) if tag <= self.last_write => {
                anomaly(read, against(late), [op, late.op, read.op])
            }
            _ => anomaly(read, Contradiction::Unwritten, [read.op]),
        }
    }
}

pub(super) fn anomaly(
    read: &Arc<Record>,
    although: Contradiction,
    guilty: impl IntoIterator<Item = OpId>,
) -> Anomaly {
    let mut sorted = Vec::new();
    for op in guilty {
        sorted.insert(sorted.partition_point(|other| *other < op), op);
    }
    Anomaly {
        read: read.clone(),
        although,
        twice: false,
        guilty: sorted,
    }
}

/// Two clusters must both come before each other. Finds the fewest operations that show this: an operation of the
/// cluster that was read; an operation of another cluster that began after the first one ended; and the read itself. If
/// the second operation had not ended when the read began, another operation that had is added.
fn contradiction(
    read: &Arc<Record>,
    zone: &Zone,
    write: Option<&Arc<Record>>,
    other: &Zone,
    begun: &Read,
) -> Anomaly {
    let first = zone.first.as_ref();
    let known = [&begun.known.acknowledged, &begun.known.done];
    // The write is a clearer witness than a read of it, for either cluster.
    let early = write.into_iter().chain(first);
    let early = early.filter_map(|record| Some((Some(record.op), record.done()?.seq)));
    let initial = zone.tag.is_none().then_some((None, zone.from));
    for (early, ended) in early.chain(initial) {
        let late = known.map(|known| known.other_than(zone.tag).filter(|late| late.0 > ended));
        if let Some((_, _, late)) = late.into_iter().flatten().next() {
            let guilty = [early, Some(late.op), Some(read.op)];
            return anomaly(read, against(late), guilty.into_iter().flatten());
        }
    }
    let seen = other.first.as_ref().unwrap_or(read);
    let first = first.map(|record| record.op);
    let guilty = [first, other.last, Some(seen.op), Some(read.op)];
    anomaly(read, against(seen), guilty.into_iter().flatten())
}

pub(super) fn against(late: &Arc<Record>) -> Contradiction {
    match late.operation.reads() {
        true => Contradiction::Read {
            earlier: late.clone(),
        },
        false => Contradiction::Acknowledged { write: late.clone() },
    }
}

pub(super) fn of_failed(read: &Arc<Record>, write: &Arc<Record>) -> Anomaly {
    let although = Contradiction::Failed { write: write.clone() };
    anomaly(read, although, [read.op, write.op])
}

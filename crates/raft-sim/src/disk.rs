//! A server's disk: a queue of writes that become durable in batches, and the messages that must wait for them.

use crate::seeded_rng::{Purpose, SeededRng};
use raft_core::{Append, Durable, Duration, Log, NodeId, Write, WriteId};
use raft_trace::{Packet, Seq, WorldTime, surviving_writes};
use std::collections::VecDeque;
use std::mem;

/// A disk that processes one batch at a time. All writes that wait when it becomes idle form the next batch (group
/// commit).
#[derive(Clone, Debug, Default)]
pub(crate) struct Disk {
    /// What is durable.
    durable: Durable,
    /// What the server relies on, if that is more: the disk lies, or the server syncs later.
    claimed: Option<Durable>,
    /// Writes that the server relies on and will sync later.
    postponed: Option<Postponed>,
    /// The last durable write of the current process. 0 before its first one.
    synced: WriteId,
    /// Writes in the page cache that are not durable yet, oldest first, each with the event that recorded it.
    pending: Vec<(Write, Seq)>,
    /// Messages that wait until a write is durable, oldest first, each with the event that led to it.
    waiting: VecDeque<(WriteId, Packet, Seq)>,
    /// The last write of the current batch.
    syncing: Option<WriteId>,
    /// Whether the current batch only goes to the page cache.
    without_sync: bool,
    /// When the current batch began.
    batch_began: WorldTime,
    /// How long the last finished batch took.
    pub(crate) last_batch: Duration,
    /// How many batches were started, including those before restarts.
    batches: u32,
    /// By how much the current or next batch is delayed in all, and by how much the next one is.
    stalled: Option<Duration>,
    stall: Duration,
    /// How many losses of power hit unsynced writes.
    torn: u32,
}

/// Writes that wait for a sync, although the server relies on them.
#[derive(Clone, Copy, Debug)]
struct Postponed {
    /// Since when the first of them waits.
    since: WorldTime,
    /// The last of them, with the event that recorded it.
    last: (WriteId, Seq),
}

/// What a server may rely on after a batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Synced {
    /// The writes are durable.
    Truly,
    /// The disk claims that they are.
    Claimed,
    /// They are only written, because the server syncs later.
    Later,
}

/// A batch that the disk has begun.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Batch {
    /// Its number from 0.
    pub(crate) number: u32,
    /// How long a stall delays it.
    pub(crate) stall: Duration,
    /// Whether it ends with a sync.
    pub(crate) syncs: bool,
    /// The event that recorded its last write.
    pub(crate) written: Seq,
}

impl Disk {
    /// What survives a loss of power.
    pub(crate) fn durable(&self) -> &Durable {
        &self.durable
    }

    /// What survives the end of the process: durable state and the page cache.
    pub(crate) fn written(&self) -> Durable {
        let mut written = self.claimed.as_ref().unwrap_or(&self.durable).clone();
        self.pending().for_each(|write| written.apply(write));
        written
    }

    /// Stores the part that the disk's log and `other` have in common only once.
    pub(crate) fn share_log(&mut self, other: &Log) {
        self.durable.log.share_with(other);
    }

    /// Writes that are not durable yet, oldest first.
    pub(crate) fn pending(&self) -> impl Iterator<Item = &Write> {
        self.pending.iter().map(|(write, _)| write)
    }

    /// Messages that wait until a write is durable, oldest first, each with the event that led to it.
    pub(crate) fn waiting(&self) -> impl DoubleEndedIterator<Item = (&Packet, Seq)> {
        self.waiting.iter().map(|(_, message, cause)| (message, *cause))
    }

    /// The number of the next write to a stopped server's disk.
    pub(crate) fn next_id(&self) -> WriteId {
        WriteId(self.pending.last().map_or(0, |(last, _)| last.id.0) + 1)
    }

    /// Adds a write. `seq` is the event that recorded it.
    pub(crate) fn issue(&mut self, write: Write, seq: Seq) {
        self.pending.push((write, seq));
    }

    /// Holds a message until all writes so far are durable. Returns it if they already are. A paused process may not have learned of the last
    /// sync yet. Then the message waits behind earlier ones, so that the server tells its terms in order.
    pub(crate) fn hold(&mut self, message: Packet, cause: Seq) -> Option<Packet> {
        let written = self.pending.last().map(|(last, _)| last.id);
        match written.or(self.waiting.back().map(|(needs, ..)| *needs)) {
            Some(needs) => {
                self.waiting.push_back((needs, message, cause));
                None
            }
            None => Some(message),
        }
    }

    /// What the server relies on, if that is more than what is durable.
    pub(crate) fn claimed(&self) -> Option<&Durable> {
        self.claimed.as_ref()
    }

    /// Starts the next batch if the disk is idle and has something to do. A server that syncs only `every` so often
    /// lets the disk write without a sync until then.
    pub(crate) fn begin_batch(&mut self, now: WorldTime, every: Duration) -> Option<Batch> {
        let overdue = self.sync_at(every).is_some_and(|at| at <= now);
        let postponed = self.postponed.filter(|_| overdue).map(|postponed| postponed.last);
        let new = self.pending.last().map(|(last, seq)| (last.id, *seq));
        let (last, written) = new.or(postponed)?;
        if self.is_syncing() {
            return None;
        }
        self.syncing = Some(last);
        self.batch_began = now;
        self.without_sync = every > Duration(0) && !overdue;
        let number = self.batches;
        self.batches += 1;
        Some(Batch {
            number,
            stall: mem::take(&mut self.stall),
            syncs: !self.without_sync,
            written,
        })
    }

    /// When an idle disk must sync what it has only written.
    pub(crate) fn sync_at(&self, every: Duration) -> Option<WorldTime> {
        self.postponed.map(|postponed| postponed.since + every)
    }

    /// Whether the disk is processing a batch.
    pub(crate) fn is_syncing(&self) -> bool {
        self.syncing.is_some()
    }

    /// Whether writes wait for an idle disk.
    pub(crate) fn is_waiting(&self) -> bool {
        self.syncing.is_none() && !self.pending.is_empty()
    }

    /// Delays the current batch, or the next one if the disk is idle. Returns whether there is a current batch.
    pub(crate) fn stall(&mut self, by: Duration) -> bool {
        self.stalled.get_or_insert_default().0 += by.0;
        if self.syncing.is_none() {
            self.stall.0 += by.0;
        }
        self.syncing.is_some()
    }

    /// Whether a stall still waits for a batch.
    pub(crate) fn has_unused_stall(&self) -> bool {
        self.stall > Duration(0) && self.pending.is_empty()
    }

    pub(crate) fn total_stall(&self) -> Option<Duration> {
        self.stalled
    }

    /// Finishes the current batch. If `lies` is true, the disk only claims that the writes are durable. Earlier claims
    /// become true with the next honest sync. Returns the last write of the batch.
    pub(crate) fn finish_batch(&mut self, lies: bool, now: WorldTime) -> Option<(WriteId, Synced)> {
        let through = self.syncing.take()?;
        self.last_batch = now - self.batch_began;
        self.stalled = None;
        let without_sync = mem::take(&mut self.without_sync);
        let synced = match (without_sync, lies) {
            (true, _) => Synced::Later,
            (false, true) => Synced::Claimed,
            (false, false) => Synced::Truly,
        };
        let held = match (synced, self.claimed.take()) {
            (Synced::Truly, Some(claimed)) => {
                self.durable = claimed;
                &mut self.durable
            }
            (Synced::Truly, None) => &mut self.durable,
            (_, claimed) => self
                .claimed
                .insert(claimed.unwrap_or_else(|| self.durable.clone())),
        };
        let since = self.postponed.take().map_or(now, |postponed| postponed.since);
        let done = self.pending.iter().take_while(|(write, _)| write.id <= through);
        for (write, seq) in self.pending.drain(..done.count()) {
            held.apply(&write);
            if without_sync {
                let last = (write.id, seq);
                self.postponed = Some(Postponed { since, last });
            }
        }
        if synced == Synced::Truly {
            self.synced = through;
        }
        Some((through, synced))
    }

    /// Removes the next message for which all writes are durable. Returns it with the event that led to it.
    pub(crate) fn release(&mut self, safe: WriteId) -> Option<(Packet, Seq)> {
        self.waiting.front().filter(|(needs, ..)| *needs <= safe)?;
        self.waiting
            .pop_front()
            .map(|(_, message, cause)| (message, cause))
    }

    /// The process died. Messages that waited for a write are lost.
    pub(crate) fn crash(&mut self) {
        self.waiting.clear();
        self.syncing = None;
        self.without_sync = false;
        self.stalled = None;
        self.stall = Duration(0);
    }

    /// Empties the disk of a stopped server.
    pub(crate) fn wipe(&mut self) {
        self.replace(Durable::default());
    }

    /// Replaces what the disk of a stopped server has. The numbers that identify random values continue.
    pub(crate) fn replace(&mut self, durable: Durable) {
        *self = Disk {
            durable,
            batches: self.batches,
            torn: self.torn,
            ..Disk::default()
        };
    }

    /// Makes the writes of the previous process durable after a crash. Returns the last of them, if there are any.
    pub(crate) fn recover(&mut self, lies: bool, now: WorldTime) -> Option<(WriteId, Synced)> {
        let postponed = self.postponed.map(|postponed| postponed.last.0);
        self.syncing = self.pending.last().map(|(last, _)| last.id).or(postponed);
        if self.claimed.is_some() && !lies {
            self.syncing.get_or_insert(self.synced); // the disk has become honest, and stores what it only claimed
        }
        self.batch_began = now;
        let through = self.finish_batch(lies, now);
        self.synced = WriteId(0); // the next process numbers its writes from 1 again
        through
    }

    /// Loses all writes that are not durable. If writes can be torn, a random prefix of them survives. Returns the last
    /// complete write that is on disk, and how many entries of the next one are.
    pub(crate) fn power_off(&mut self, torn: Option<(SeededRng, NodeId)>) -> (WriteId, u32) {
        let pending: Vec<Write> = self.pending.drain(..).map(|(write, _)| write).collect();
        // The writes that the server relied on were only in volatile memory, which is written to disk at any time.
        let lied = self.claimed.take().is_some();
        self.postponed = None;
        let (through, entries) = match torn {
            Some((rng, id)) if !pending.is_empty() && !lied => self.tear(&pending, rng, id),
            _ => (self.synced, 0),
        };
        surviving_writes(&pending, through, entries).for_each(|write| self.durable.apply(&write));
        (through, entries)
    }

    /// Draws how many records the disk had written. An entry is one record, and so is a write without entries.
    fn tear(&mut self, pending: &[Write], rng: SeededRng, id: NodeId) -> (WriteId, u32) {
        let records = |write: &Write| write.append.as_ref().map_or(1, |a| a.entries.len().max(1)) as u64; // at most a few thousand
        let all: u64 = pending.iter().map(records).sum();
        let mut written = rng.below(Purpose::Torn, id.0, self.torn, all + 1);
        self.torn += 1;
        let mut through = self.synced;
        for write in pending {
            let here = records(write);
            if written < here {
                break;
            }
            written -= here;
            through = write.id;
        }
        (through, written as u32) // fewer than the entries of one write
    }
}

/// The write that makes one disk equal to another. A term and a vote that differ are part of it.
pub(crate) fn difference(old: &Durable, new: &Durable) -> Write {
    let base = new.log.base().0;
    let mut common = old.log.last_index().min(new.log.last_index());
    while common > base && old.log.term_at(common) != new.log.term_at(common) {
        common = common.prev();
    }
    // Without a common entry, the old log ends before the first one that the new log still has.
    let is_behind = old.log.term_at(common) != new.log.term_at(common);
    let first = if is_behind { base.next() } else { common.next() };
    let snapshot = new.snapshot.clone().filter(|_| is_behind);
    // A snapshot can differ from the new log only if the servers have broken the rules of Raft. Then the old log stays.
    let is_possible = snapshot.is_some() || first > old.log.base().0;
    Write {
        id: WriteId(0),
        hard_state: (old.hard_state != new.hard_state).then_some(new.hard_state),
        snapshot,
        append: is_possible.then(|| Append {
            first,
            entries: new.log.entries(first, u32::MAX),
        }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft_core::{Body, HardState, Message, Term};

    fn write(n: u64) -> Write {
        let hard_state = Some(HardState {
            term: Term(n),
            voted_for: None,
        });
        Write {
            id: WriteId(n),
            hard_state,
            snapshot: None,
            append: None,
        }
    }

    fn message(n: u64) -> Packet {
        let body = Body::RequestVoteReply { granted: true };
        let message = Message {
            from: NodeId(1),
            to: NodeId(2),
            term: Term(n),
            body,
        };
        Packet::Raft { message }
    }

    const NOW: WorldTime = WorldTime(0);

    /// Begins a batch that syncs. Returns its number and the event that recorded its last write.
    fn begin(disk: &mut Disk) -> Option<(u32, Seq)> {
        let batch = disk.begin_batch(NOW, Duration(0))?;
        assert!(batch.syncs && batch.stall == Duration(0));
        Some((batch.number, batch.written))
    }

    fn finish(disk: &mut Disk) -> Option<WriteId> {
        let (through, synced) = disk.finish_batch(false, NOW)?;
        assert_eq!(synced, Synced::Truly);
        Some(through)
    }

    #[test]
    fn writes_that_wait_for_a_batch_form_the_next_one() {
        let mut disk = Disk::default();
        disk.issue(write(1), Seq(1));
        assert_eq!(begin(&mut disk), Some((0, Seq(1))));
        disk.issue(write(2), Seq(2));
        disk.issue(write(3), Seq(3));
        assert_eq!(begin(&mut disk), None, "busy");
        assert_eq!(finish(&mut disk), Some(WriteId(1)));
        assert_eq!(disk.durable().hard_state.term, Term(1));
        assert_eq!(begin(&mut disk), Some((1, Seq(3))));
        assert_eq!(finish(&mut disk), Some(WriteId(3)));
        assert_eq!(disk.durable().hard_state.term, Term(3));
        assert_eq!(begin(&mut disk), None, "nothing to do");
    }

    #[test]
    fn a_message_waits_for_every_write_issued_before_it_and_for_no_other() {
        let mut disk = Disk::default();
        assert_eq!(
            disk.hold(message(0), Seq(0)),
            Some(message(0)),
            "nothing to wait for"
        );
        disk.issue(write(1), Seq(1));
        begin(&mut disk);
        assert_eq!(disk.hold(message(1), Seq(0)), None);
        disk.issue(write(2), Seq(2));
        assert_eq!(disk.hold(message(2), Seq(0)), None);
        let safe = finish(&mut disk).unwrap();
        assert_eq!(disk.release(safe), Some((message(1), Seq(0))));
        assert_eq!(disk.release(safe), None);
        begin(&mut disk);
        let safe = finish(&mut disk).unwrap();
        assert_eq!(disk.release(safe), Some((message(2), Seq(0))));
    }

    #[test]
    fn a_loss_of_power_loses_exactly_the_unsynced_writes() {
        let mut disk = Disk::default();
        disk.issue(write(1), Seq(1));
        begin(&mut disk);
        finish(&mut disk);
        disk.issue(write(2), Seq(2));
        disk.hold(message(2), Seq(0));
        begin(&mut disk);
        disk.crash();
        disk.power_off(None);
        assert_eq!(disk.durable().hard_state.term, Term(1));
        assert_eq!(disk.pending().count(), 0);
        assert_eq!(finish(&mut disk), None);
        assert_eq!(disk.release(WriteId(9)), None);
        assert_eq!(disk.recover(false, NOW), None);
    }

    #[test]
    fn a_crash_keeps_all_writes_but_drops_waiting_messages() {
        let mut disk = Disk::default();
        disk.issue(write(1), Seq(1));
        begin(&mut disk);
        disk.issue(write(2), Seq(2));
        disk.hold(message(2), Seq(0));
        disk.crash();
        assert_eq!(
            (disk.durable().hard_state.term, disk.written().hard_state.term),
            (Term(0), Term(2))
        );
        assert_eq!(disk.recover(false, NOW), Some((WriteId(2), Synced::Truly)));
        assert_eq!(disk.durable().hard_state.term, Term(2));
        assert_eq!(disk.release(WriteId(9)), None);
    }

    #[test]
    fn a_server_that_syncs_every_second_relies_on_writes_until_then() {
        let every = Duration::secs(1);
        let at = |ms: u64| WorldTime(ms * 1_000);
        let terms = |disk: &Disk| (disk.durable().hard_state.term.0, disk.written().hard_state.term.0);
        let mut disk = Disk::default();
        for (n, ms) in [(1, 100), (2, 500)] {
            disk.issue(write(n), Seq(n as u32));
            assert!(!disk.begin_batch(at(ms), every).unwrap().syncs);
            assert_eq!(
                disk.finish_batch(false, at(ms)),
                Some((WriteId(n), Synced::Later))
            );
        }
        assert_eq!(terms(&disk), (0, 2));
        assert_eq!(disk.begin_batch(at(1_099), every), None);
        assert_eq!(
            disk.sync_at(every),
            Some(at(1_100)),
            "a second after the first write"
        );

        let mut without_power = disk.clone();
        assert_eq!(without_power.power_off(None), (WriteId(0), 0));
        assert_eq!(terms(&without_power), (0, 0));
        assert_eq!(without_power.sync_at(every), None);

        let mut restarted = disk.clone();
        restarted.crash();
        assert_eq!(
            restarted.recover(false, at(600)),
            Some((WriteId(2), Synced::Truly))
        );
        assert_eq!(terms(&restarted), (2, 2));

        let sync = disk.begin_batch(at(1_100), every).unwrap();
        assert_eq!((sync.syncs, sync.written), (true, Seq(2)));
        assert_eq!(
            disk.finish_batch(false, at(1_100)),
            Some((WriteId(2), Synced::Truly))
        );
        assert_eq!(terms(&disk), (2, 2));
        assert_eq!(disk.sync_at(every), None);
    }
}

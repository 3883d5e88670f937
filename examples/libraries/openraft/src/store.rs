//! The log store and the state machine. The state machine is in memory, so it restarts from the last snapshot.
//!
//! It holds no values, because the simulator checks a read by its index.

use crate::Types;
use crate::runtime::spawn;
use futures::FutureExt;
use futures::channel::oneshot;
use openraft::storage::{LogFlushed, RaftLogStorage, RaftStateMachine};
use openraft::{
    EmptyNode, Entry, EntryPayload, LogId, LogState, Membership, RaftLogReader, RaftSnapshotBuilder,
    Snapshot, SnapshotMeta, StorageError, StoredMembership, Vote,
};
use serde::Serialize;
use serde_json::{Map, Value, from_value, json};
use std::cell::{RefCell, RefMut};
use std::collections::{BTreeMap, BTreeSet};
use std::io::Cursor;
use std::ops::RangeBounds;
use std::rc::Rc;

type StoreResult<T> = Result<T, StorageError<u64>>;
type Meta = SnapshotMeta<u64, EmptyNode>;
type Members = StoredMembership<u64, EmptyNode>;

#[derive(Clone)]
pub struct Store(Rc<RefCell<Data>>);

#[derive(Default)]
pub struct Data {
    pub vote: Option<Vote<u64>>,
    pub log: BTreeMap<u64, Entry<Types>>,
    pub committed: Option<LogId<u64>>,
    pub snapshot: Option<Meta>,
    /// The first index at which the log has changed since the last reported state.
    pub changed_from: Option<u64>,
    pub disk: Disk,
    purged: Option<LogId<u64>>,
    applied: Option<LogId<u64>>,
    members: Members,
    saves_committed: bool,
}

/// Collects the `write` of the next answer, and wakes the tasks that wait for `Synced`.
#[derive(Default)]
pub struct Disk {
    next_write: Map<String, Value>,
    writes: u64,
    waiting: Vec<(u64, oneshot::Sender<()>)>,
}

impl Disk {
    pub fn take_write(&mut self) -> Map<String, Value> {
        if !self.next_write.is_empty() {
            self.writes += 1;
        }
        std::mem::take(&mut self.next_write)
    }

    pub fn on_synced(&mut self, writes: u64) {
        for (_, task) in self.waiting.extract_if(.., |(write, _)| *write <= writes) {
            let _ = task.send(());
        }
    }

    fn put(&mut self, key: impl ToString, value: impl Serialize) {
        self.next_write.insert(key.to_string(), json!(value));
    }
}

impl Store {
    pub fn open(
        disk: Map<String, Value>,
        servers: BTreeSet<u64>,
        saves_committed: bool,
    ) -> serde_json::Result<Store> {
        let mut data = Data {
            saves_committed,
            changed_from: Some(0),
            ..Data::default()
        };
        for (key, value) in disk {
            match key.as_str() {
                "vote" => data.vote = from_value(value)?,
                "committed" => data.committed = from_value(value)?,
                "snapshot" => data.restore(from_value(value)?),
                "purged" => data.purged = from_value(value)?,
                _ => {
                    let entry: Entry<Types> = from_value(value)?;
                    data.log.insert(entry.log_id.index, entry);
                }
            }
        }
        if data.purged.is_none() {
            // Entry 0 lists the members, as after `Raft::initialize`.
            let payload = EntryPayload::Membership(Membership::new(vec![servers], ()));
            let log_id = LogId::default();
            data.log.insert(0, Entry { log_id, payload });
        }
        Ok(Store(Rc::new(RefCell::new(data))))
    }

    pub fn data(&self) -> RefMut<'_, Data> {
        self.0.borrow_mut()
    }

    /// Completes when what was just put is on disk. Writes keep their order, so only a promise to others needs this.
    fn sync(&self) -> impl Future<Output = ()> + use<> {
        let disk = &mut self.data().disk;
        let (task, synced) = oneshot::channel();
        disk.waiting.push((disk.writes + 1, task));
        synced.map(drop)
    }
}

impl Data {
    fn mark_changed(&mut self, index: u64) {
        self.changed_from = Some(self.changed_from.unwrap_or(index).min(index));
    }

    fn remove_entries(&mut self, range: impl RangeBounds<u64>) {
        for index in self.log.keys().filter(|index| range.contains(*index)) {
            self.disk.put(index, Value::Null);
        }
        self.log.retain(|index, _| !range.contains(index));
    }

    fn restore(&mut self, snapshot: Meta) {
        self.applied = snapshot.last_log_id;
        self.members = snapshot.last_membership.clone();
        self.snapshot = Some(snapshot);
    }

    fn save_snapshot(&mut self, snapshot: &Meta) {
        self.disk.put("snapshot", snapshot);
        self.restore(snapshot.clone());
        self.mark_changed(0);
    }
}

impl RaftLogReader<Types> for Store {
    async fn try_get_log_entries<R: RangeBounds<u64>>(&mut self, range: R) -> StoreResult<Vec<Entry<Types>>> {
        let data = self.data();
        Ok(data.log.range(range).map(|(_, entry)| entry.clone()).collect())
    }
}

impl RaftLogStorage<Types> for Store {
    type LogReader = Store;

    async fn get_log_state(&mut self) -> StoreResult<LogState<Types>> {
        let data = self.data();
        let last = data.log.last_key_value().map(|(_, entry)| entry.log_id);
        Ok(LogState {
            last_purged_log_id: data.purged,
            last_log_id: last.or(data.purged),
        })
    }

    async fn get_log_reader(&mut self) -> Store {
        self.clone()
    }

    async fn save_vote(&mut self, vote: &Vote<u64>) -> StoreResult<()> {
        self.data().vote = Some(*vote);
        self.data().disk.put("vote", vote);
        self.sync().await;
        Ok(())
    }

    async fn read_vote(&mut self) -> StoreResult<Option<Vote<u64>>> {
        Ok(self.data().vote)
    }

    async fn save_committed(&mut self, committed: Option<LogId<u64>>) -> StoreResult<()> {
        self.data().committed = committed;
        if self.data().saves_committed {
            self.data().disk.put("committed", committed);
            self.sync().await;
        }
        Ok(())
    }

    async fn read_committed(&mut self) -> StoreResult<Option<LogId<u64>>> {
        Ok(self.data().committed)
    }

    async fn append<I>(&mut self, entries: I, flushed: LogFlushed<Types>) -> StoreResult<()>
    where
        I: IntoIterator<Item = Entry<Types>>,
    {
        for entry in entries {
            let (mut data, index) = (self.data(), entry.log_id.index);
            data.mark_changed(index);
            data.disk.put(index, &entry);
            data.log.insert(index, entry);
        }
        spawn(self.sync().map(|()| flushed.log_io_completed(Ok(()))));
        Ok(())
    }

    async fn truncate(&mut self, first: LogId<u64>) -> StoreResult<()> {
        self.data().mark_changed(first.index);
        self.data().remove_entries(first.index..);
        Ok(())
    }

    async fn purge(&mut self, last: LogId<u64>) -> StoreResult<()> {
        let mut data = self.data();
        data.purged = Some(last);
        data.disk.put("purged", last);
        data.remove_entries(..=last.index);
        Ok(())
    }
}

impl RaftStateMachine<Types> for Store {
    type SnapshotBuilder = Store;

    async fn applied_state(&mut self) -> StoreResult<(Option<LogId<u64>>, Members)> {
        let data = self.data();
        Ok((data.applied, data.members.clone()))
    }

    async fn apply<I: IntoIterator<Item = Entry<Types>>>(&mut self, entries: I) -> StoreResult<Vec<()>> {
        let mut data = self.data();
        let mut results = Vec::new();
        for entry in entries {
            data.applied = Some(entry.log_id);
            if let EntryPayload::Membership(members) = entry.payload {
                data.members = Members::new(data.applied, members);
            }
            results.push(());
        }
        Ok(results)
    }

    async fn get_snapshot_builder(&mut self) -> Store {
        self.clone()
    }

    async fn begin_receiving_snapshot(&mut self) -> StoreResult<Box<Cursor<Vec<u8>>>> {
        Ok(Box::default())
    }

    async fn install_snapshot(&mut self, meta: &Meta, _: Box<Cursor<Vec<u8>>>) -> StoreResult<()> {
        self.data().save_snapshot(meta);
        self.sync().await;
        Ok(())
    }

    async fn get_current_snapshot(&mut self) -> StoreResult<Option<Snapshot<Types>>> {
        Ok(self.data().snapshot.clone().map(empty_snapshot))
    }
}

impl RaftSnapshotBuilder<Types> for Store {
    async fn build_snapshot(&mut self) -> StoreResult<Snapshot<Types>> {
        let mut data = self.data();
        let meta = Meta {
            last_log_id: data.applied,
            last_membership: data.members.clone(),
            snapshot_id: data.applied.unwrap_or_default().to_string(),
        };
        data.save_snapshot(&meta);
        Ok(empty_snapshot(meta))
    }
}

fn empty_snapshot(meta: Meta) -> Snapshot<Types> {
    let snapshot = Box::default();
    Snapshot { meta, snapshot }
}

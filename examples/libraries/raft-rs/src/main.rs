//! raft-rs, unchanged, in the simulated world.
//!
//! ```sh
//! cargo build --release
//! raft hunt --program target/release/raft-rs-adapter
//! ```
//!
//! Arguments: `pre-vote`, `check-quorum`, and `new-contexts`. With the last one, the library sees no context of a read twice: each try gets
//! its own, and a forwarded read that the network has duplicated is dropped.

use data_encoding::BASE64;
use raft::prelude::*;
use raft::storage::MemStorage;
use raft::{GetEntriesContext, SnapshotStatus, StateRole};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;

type Outcome<T> = Result<T, Box<dyn Error>>;

const TICK_MS: u64 = 50;
/// An election timeout has from 4 to 7 ticks.
const ELECTION_TICKS: usize = 4;

/// One line from the world. Each kind of event has some of these fields.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Event {
    event: String,
    server: u64,
    now: u64,
    servers: Vec<u64>,
    seed: u64,
    disk: BTreeMap<String, String>,
    body: String,
    command: String,
    read: u64,
}

/// A panic ends the process, and the world shows what it has printed.
fn main() -> Outcome<()> {
    let (mut servers, options) = (BTreeMap::new(), std::env::args().collect::<Vec<_>>());
    for line in std::io::stdin().lines() {
        let event: Event = serde_json::from_str(&line?)?;
        if event.event == "Start" {
            servers.insert(event.server, Server::start(&event, &options)?);
        }
        let server = servers.get_mut(&event.server).ok_or("no such server")?;
        println!("{}", server.handle(event)?.to_string());
    }
    Ok(())
}

/// One server, from a start to its next crash.
struct Server {
    node: RawNode<Disk>,
    seed: u64,
    /// It chooses the election timeout of each term.
    dice: u64,
    /// How many reads it has begun, if each try gets a new context.
    tries: Option<u64>,
    /// The contexts of the reads that others have forwarded to it.
    forwarded: BTreeSet<Vec<u8>>,
    /// The hard state and the role that it has last reported.
    reported: Option<(HardState, StateRole)>,
    /// Since then, the log has changed from this index on.
    changed_from: Option<u64>,
}

impl Server {
    fn start(event: &Event, options: &[String]) -> Outcome<Server> {
        let has = |option: &str| options.iter().any(|given| given == option);
        let read = |key: &str| event.disk.get(key).map_or("", String::as_str);
        let snapshot: Snapshot = unpack(read("snapshot"))?;
        let indices = snapshot.get_metadata().index + 1..=read("last").parse().unwrap_or(0);
        let entries: Outcome<Vec<Entry>> = indices.map(|index| unpack(read(&index.to_string()))).collect();
        let mut disk = Disk {
            log: MemStorage::new_with_conf_state((event.servers.clone(), [])),
            snapshot: Snapshot::default(),
        };
        let config = Config {
            id: event.server,
            applied: snapshot.get_metadata().index,
            election_tick: ELECTION_TICKS,
            heartbeat_tick: 1,
            max_size_per_msg: 1 << 20,
            pre_vote: has("pre-vote"),
            check_quorum: has("check-quorum"),
            ..Config::default()
        };
        disk.store(&snapshot, &entries?, Some(unpack(read("hard"))?))?;
        Ok(Server {
            node: RawNode::new(&config, disk, &slog::Logger::root(slog::Discard, slog::o!()))?,
            seed: event.seed,
            dice: event.seed,
            tries: has("new-contexts").then_some(0),
            forwarded: BTreeSet::new(),
            reported: None,
            changed_from: Some(0),
        })
    }

    fn handle(&mut self, event: Event) -> Outcome<Value> {
        let mut answer = json!({});
        match event.event.as_str() {
            "Start" => answer = json!({"electionTimeout": 300, "wake": event.now + 1 + self.seed % TICK_MS}),
            "Tick" => {
                self.tick();
                answer["wake"] = json!(event.now + TICK_MS);
            }
            "Message" => self.receive(unpack(&event.body)?),
            // An error says that the library drops the command. The client tries again.
            "Command" => drop(self.node.propose(Vec::new(), event.command.into())),
            "Read" => {
                self.tries = self.tries.map(|tries| tries + 1);
                let context = json!([event.read, self.tries.map(|tries| [self.seed, tries])]);
                self.node.read_index(context.to_string().into());
            }
            "Snapshot" => self.take_snapshot()?,
            _ => {}
        }
        self.work(&mut answer)?;
        self.report(&mut answer)?;
        Ok(answer)
    }

    /// The library draws its timeouts from the system. These depend on the seed alone.
    fn tick(&mut self) {
        let raft = &mut self.node.raft;
        let drawn = (self.dice.wrapping_add(raft.term)).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 33;
        raft.set_randomized_election_timeout(ELECTION_TICKS + drawn as usize % ELECTION_TICKS);
        let was_candidate = raft.state == StateRole::Candidate;
        self.node.tick();
        // Two servers can draw alike for many terms. So a failed election begins another sequence.
        if was_candidate && self.node.raft.election_elapsed == 0 {
            self.dice = self.dice.wrapping_mul(6_364_136_223_846_793_005) >> 32;
        }
    }

    fn receive(&mut self, message: Message) {
        let is_read = self.tries.is_some() && message.msg_type == MessageType::MsgReadIndex;
        if !is_read || self.forwarded.insert(message.entries[0].data.to_vec()) {
            let _ = self.node.step(message); // it may drop any message
        }
    }

    /// The usual loop of an application. The world keeps all messages back until the write is on disk.
    fn work(&mut self, answer: &mut Value) -> Outcome<()> {
        let (mut messages, mut send, mut reads) = (Vec::new(), Vec::new(), Vec::new());
        while self.node.has_ready() {
            let mut ready = self.node.ready();
            let first = ready.entries().first().map(|entry| entry.index);
            let all = (!ready.snapshot().is_empty()).then_some(0);
            self.changed_from = [self.changed_from, first, all].into_iter().flatten().min();
            self.node
                .mut_store()
                .store(ready.snapshot(), ready.entries(), ready.hs().cloned())?;
            for read in ready.take_read_states() {
                let context: Value = serde_json::from_slice(&read.request_ctx)?;
                reads.push(json!([context[0], read.index]));
            }
            messages.extend(ready.take_messages());
            messages.extend(ready.take_persisted_messages());
            messages.extend(self.node.advance(ready).take_messages());
            self.node.advance_apply();
        }
        for message in messages {
            if message.msg_type == MessageType::MsgSnapshot {
                self.node.report_snapshot(message.to, SnapshotStatus::Finish);
            }
            let label = format!("{:?}", message.msg_type);
            send.push(json!({"to": message.to, "label": label, "body": pack(&message)?}));
        }
        (answer["send"], answer["reads"]) = (send.into(), reads.into());
        Ok(())
    }

    /// Replaces all applied entries.
    fn take_snapshot(&mut self) -> Outcome<()> {
        let (raft, log) = (&self.node.raft, &self.node.raft.raft_log);
        if log.applied < log.first_index() {
            return Ok(());
        }
        let mut snapshot = Snapshot::default();
        let about = snapshot.mut_metadata();
        (about.index, about.term) = (log.applied, log.term(log.applied)?);
        about.set_conf_state(raft.prs().conf().to_conf_state());
        let rest = log.entries(log.applied + 1, None, GetEntriesContext::empty(false))?;
        let hard = raft.hard_state();
        self.changed_from = Some(0);
        self.node.mut_store().store(&snapshot, &rest, Some(hard))
    }

    /// Adds the state and the write to the answer, if anything has changed.
    fn report(&mut self, answer: &mut Value) -> Outcome<()> {
        let (raft, log) = (&self.node.raft, &self.node.raft.raft_log);
        let now = Some((raft.hard_state(), raft.state));
        if self.reported == now && self.changed_from.is_none() {
            return Ok(());
        }
        self.reported = now;
        let changed_from = self.changed_from.take().unwrap_or(log.last_index() + 1);
        let from = changed_from.max(log.first_index());
        let entries = log.entries(from, None, GetEntriesContext::empty(false))?;
        let snapshot = &self.node.store().snapshot;
        let entry = |entry: &Entry| json!([entry.term, String::from_utf8_lossy(&entry.data)]);
        answer["state"] = json!({
            "term": raft.term,
            "role": format!("{:?}", raft.state),
            "vote": (raft.vote > 0).then_some(raft.vote),
            "commit": log.committed,
            "base": [snapshot.get_metadata().index, snapshot.get_metadata().term],
            "from": from,
            "log": entries.iter().map(entry).collect::<Value>(),
        });
        answer["write"] = json!({"hard": pack(&raft.hard_state())?, "last": log.last_index().to_string()});
        for entry in &entries {
            answer["write"][entry.index.to_string()] = pack(entry)?.into();
        }
        if changed_from == 0 {
            answer["write"]["snapshot"] = pack(snapshot)?.into();
        }
        Ok(())
    }
}

/// The library's storage in memory, which does not keep its snapshot.
struct Disk {
    log: MemStorage,
    snapshot: Snapshot,
}

impl Disk {
    fn store(&mut self, snapshot: &Snapshot, entries: &[Entry], hard: Option<HardState>) -> Outcome<()> {
        let mut log = self.log.wl();
        if !snapshot.is_empty() {
            log.apply_snapshot(snapshot.clone())?;
            self.snapshot = snapshot.clone();
        }
        log.append(entries)?;
        hard.into_iter().for_each(|hard| log.set_hardstate(hard));
        Ok(())
    }
}

impl Storage for Disk {
    fn initial_state(&self) -> raft::Result<RaftState> {
        self.log.initial_state()
    }

    fn entries(
        &self,
        low: u64,
        high: u64,
        most: impl Into<Option<u64>>,
        context: GetEntriesContext,
    ) -> raft::Result<Vec<Entry>> {
        self.log.entries(low, high, most, context)
    }

    fn term(&self, index: u64) -> raft::Result<u64> {
        self.log.term(index)
    }

    fn first_index(&self) -> raft::Result<u64> {
        self.log.first_index()
    }

    fn last_index(&self) -> raft::Result<u64> {
        self.log.last_index()
    }

    fn snapshot(&self, _index: u64, _to: u64) -> raft::Result<Snapshot> {
        Ok(self.snapshot.clone())
    }
}

fn pack(value: &impl protobuf::Message) -> Outcome<String> {
    Ok(BASE64.encode(&value.write_to_bytes()?))
}

fn unpack<T: protobuf::Message>(text: &str) -> Outcome<T> {
    Ok(T::parse_from_bytes(&BASE64.decode(text.as_bytes())?)?)
}

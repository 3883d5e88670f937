//! openraft, unchanged and with its default timing, in the simulated world.
//!
//! ```sh
//! cargo build --release
//! raft hunt --program target/release/openraft-adapter
//! ```
//!
//! With the argument `no-save-committed`, the store does not save the commit index, like one that omits the optional `save_committed`.

mod network;
mod runtime;
mod store;

use network::{Message, Network};
use openraft::{Config, EmptyNode, EntryPayload, LeaderId, Raft};
use runtime::{Executor, SimulatedRuntime, spawn};
use serde::Deserialize;
use serde_json::{Map, Value, json};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::io::Cursor;
use std::rc::Rc;
use std::sync::Arc;
use store::Store;

openraft::declare_raft_types!(pub Types: D = String, R = (), Node = EmptyNode, AsyncRuntime = SimulatedRuntime);

type Outcome<T> = Result<T, Box<dyn Error>>;

/// A follower waits for the leader's lease of 300 ms, and then for 150 to 300 ms.
const ELECTION_TIMEOUT_MS: u64 = 500;

/// One line from the world. Each kind of event has some of these fields.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Event {
    event: String,
    server: u64,
    now: i64,
    servers: BTreeSet<u64>,
    seed: u64,
    disk: Map<String, Value>,
    from: u64,
    body: Option<Message>,
    command: String,
    read: u64,
    writes: u64,
}

/// A panic ends the process, and the world shows what it has printed.
fn main() -> Outcome<()> {
    let saves_committed = match std::env::args().nth(1).as_deref() {
        None => true,
        Some("no-save-committed") => false,
        Some(other) => return Err(format!("unknown argument {other}").into()),
    };
    let mut servers = BTreeMap::new();
    for line in std::io::stdin().lines() {
        let event: Event = serde_json::from_str(&line?)?;
        if event.event == "Start" {
            servers.insert(event.server, Server::start(&event, saves_committed)?);
        }
        let server = servers.get_mut(&event.server).ok_or("no such server")?;
        println!("{}", serde_json::to_string(&server.handle(event)?)?);
    }
    Ok(())
}

/// One server, from a start to its next crash.
struct Server {
    id: u64,
    raft: Raft<Types>,
    executor: Executor,
    store: Store,
    network: Network,
    /// The finished reads, each with its index. They are sorted, because tokio's watch channel wakes them in random order.
    reads: Rc<RefCell<BTreeSet<(u64, u64)>>>,
    /// The smallest power of ten above all server ids.
    term_factor: u64,
    /// The last reported state, without its log.
    reported: Value,
}

impl Server {
    fn start(event: &Event, saves_committed: bool) -> Outcome<Server> {
        let config = Config {
            max_in_snapshot_log_to_keep: 0, // so that short runs send snapshots too
            ..Config::default()
        };
        let config = Arc::new(config.validate()?);
        let store = Store::open(event.disk.clone(), event.servers.clone(), saves_committed)?;
        let network = Network::new(event.seed);
        let mut executor = Executor::new(event.seed);
        executor.enter(event.now);
        let raft = Raft::new(
            event.server,
            config,
            network.clone(),
            store.clone(),
            store.clone(),
        );
        Ok(Server {
            id: event.server,
            raft: executor.block_on(raft)?,
            executor,
            store,
            network,
            reads: Rc::default(),
            term_factor: 10_u64.pow(event.servers.len().ilog10() + 1),
            reported: Value::Null,
        })
    }

    fn handle(&mut self, event: Event) -> Outcome<Value> {
        self.executor.enter(event.now);
        let raft = self.raft.clone();
        let mut answer = json!({});
        match event.event.as_str() {
            "Start" => {
                answer = json!({
                    "electionTimeout": ELECTION_TIMEOUT_MS,
                    // AppendEntries times out after one heartbeat interval.
                    "maxRoundTrip": raft.config().heartbeat_interval,
                    "synced": true,
                });
            }
            "Message" => {
                let message = event.body.ok_or("a message without a body")?;
                spawn(self.network.clone().receive(raft, event.from, message));
            }
            // An error means that the library drops the command. The client tries again.
            "Command" => spawn(async move { drop(raft.client_write(event.command).await) }),
            "Read" => self.begin_read(event.read),
            "Snapshot" => spawn(async move { drop(raft.trigger().snapshot().await) }),
            "Synced" => self.store.data().disk.on_synced(event.writes),
            _ => {}
        }
        answer["wake"] = self.executor.run().into();
        if let Err(fatal) = &self.raft.metrics().borrow().running_state {
            return Ok(json!({"panic": fatal.to_string()}));
        }
        answer["state"] = self.changed_state().into();
        answer["write"] = self.store.data().disk.take_write().into();
        answer["send"] = self.network.take_outbox().into();
        answer["reads"] = json!(self.reads.take());
        Ok(answer)
    }

    /// Reports the entry that openraft waited for. The state machine may be further by luck, but openraft promises no more than this.
    fn begin_read(&self, read: u64) {
        let (raft, reads) = (self.raft.clone(), Rc::clone(&self.reads));
        spawn(async move {
            if let Ok(applied) = raft.ensure_linearizable().await {
                reads
                    .borrow_mut()
                    .insert((read, applied.unwrap_or_default().index));
            }
        });
    }

    /// In openraft, a term can have several leaders, ordered by their ids. So the pair is what the paper calls a term.
    fn term(&self, leader: LeaderId<u64>) -> u64 {
        leader.term * self.term_factor + leader.node_id
    }

    /// The state comes from the store, because openraft answers no query while it waits for its disk.
    fn changed_state(&mut self) -> Option<Value> {
        let mut data = self.store.data();
        let vote = data.vote.unwrap_or_default();
        let role = match (vote.leader_id.node_id == self.id, vote.committed) {
            (true, true) => "leader",
            (true, false) => "candidate",
            (false, _) => "follower",
        };
        let base = data.snapshot.as_ref().and_then(|snapshot| snapshot.last_log_id);
        let base = base.unwrap_or_default();
        let mut state = json!({
            "term": self.term(vote.leader_id),
            "role": role,
            "vote": (vote.leader_id.term > 0).then_some(vote.leader_id.node_id),
            "commit": data.committed.unwrap_or_default().index.max(base.index),
            "base": [base.index, self.term(base.leader_id)],
        });
        if state == self.reported && data.changed_from.is_none() {
            return None;
        }
        self.reported = state.clone();
        let end = data.log.last_key_value().map_or(0, |(last, _)| last + 1);
        let from = data.changed_from.take().unwrap_or(end).max(base.index + 1);
        let mut log = Vec::new();
        for (_, entry) in data.log.range(from..) {
            let command = match &entry.payload {
                EntryPayload::Normal(command) => Some(command),
                EntryPayload::Blank | EntryPayload::Membership(_) => None,
            };
            log.push(json!([self.term(entry.log_id.leader_id), command]));
        }
        state["from"] = from.into();
        state["log"] = log.into();
        Some(state)
    }
}

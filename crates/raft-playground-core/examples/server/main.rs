//! A small replicated key-value server. It shows how to host `raft-playground-core` with real files, sockets and clocks.
//!
//! ```text
//! cargo build -p raft-playground-core --example server
//! cd target/debug/examples
//! ./server 1 /tmp/s1 127.0.0.1:7001 127.0.0.1:7002 127.0.0.1:7003   # and 2 and 3 likewise
//! nc 127.0.0.1 7001
//! put x 1
//! ok
//! ```
//! The arguments are the number of this server, its folder, and the addresses of all servers. A client sends these lines:
//! * `put KEY VALUE`
//! * `get KEY`, to any server. It sees every `put` that was answered before.
//! * `peek KEY` returns what this server has applied, which may be old.
//! * `leader`
//!
//! The answers are `ok`; `value VALUE` or `none`; `leader N` or `no leader`; `try ADDRESS` from a server that does not lead; and `unknown`
//! if it is not known whether the request took effect. A client that repeats a `put` may write it twice. Where that matters, requests need
//! ids (thesis 6.3).
//!
//! A snapshot or a batch of entries travels as one message of at most 64 MiB. So a line of about 1 MiB or more gets the answer `too long`,
//! and a `put` that would grow the table beyond 63 MiB gets `full`. A real server sends snapshots in chunks (§7).
//!
//! # How it hosts the core
//! One thread owns the server, its disk, its timers and its state machine. In each round it handles all events that
//! have arrived, fires the timers that are due, and proposes the clients' commands. Then it syncs the disk once for all of them (group
//! commit): the slower the disk, the more commands share one sync.
//!
//! It carries out the outputs in order:
//! * `Send` is sent at once, before the disk is synced. So a leader's AppendEntries travels while the leader writes its own copy (thesis
//!   10.2.1).
//! * `Write` is given to the disk. `SendWhenDurable` is held back until after the sync, because a crash must not make the message untrue.
//!   Then the core gets `Synced`.
//! * `Commit` applies entries and answers the clients that wait for them. `ReadReady` answers a `get` when enough entries are applied.
//! * From time to time, `Compact` gives the core a snapshot of the state machine. The resulting write replaces the file. `Restore` loads a
//!   snapshot.
//!
//! There is one sending thread for each other server and one receiving thread for each connection. These threads never wait for the disk,
//! and the disk never waits for them.
#![allow(clippy::disallowed_types, clippy::disallowed_methods)] // this program uses a real clock and threads

mod codec;
mod machine;
mod network;
mod storage;
mod timers;

use machine::Machine;
use network::Peer;
use raft_playground_core::{
    Append, Command, Config, Duration, Input, Instant, Message, NodeId, Output, ProposalId, Raft, ReadId,
    ReadMode, Repair, Snapshot, Span, Write, WriteId,
};
use std::collections::BTreeMap;
use std::env;
use std::error::Error;
use std::mem;
use std::net::{SocketAddr, TcpListener};
use std::path::Path;
use std::sync::Arc;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError, Sender};
use std::time::{SystemTime, UNIX_EPOCH};
use storage::Storage;
use timers::Timers;

/// The log is compacted after this many entries. The number is small so that compaction is easy to observe. A real server waits for
/// megabytes.
const COMPACT: u64 = 100;

/// What the other threads report to the server.
enum Event {
    Message(Message),
    Client { request: String, answer: Sender<String> },
}

struct Server {
    raft: Raft,
    storage: Storage,
    timers: Timers,
    began: std::time::Instant,
    addresses: BTreeMap<NodeId, SocketAddr>,
    peers: BTreeMap<NodeId, Peer>,
    /// The commands that clients sent and that are not proposed yet.
    puts: Vec<(Command, Sender<String>)>,
    /// The last write that was given to the disk and is not synced yet, and the last snapshot among these writes.
    unsynced: Option<WriteId>,
    snapshot: Option<Arc<Snapshot>>,
    /// The messages that wait for the next sync.
    held: Vec<Message>,
    machine: Machine,
    next_read: ReadId,
}

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let [id, folder, addresses @ ..] = arguments.as_slice() else {
        return Err("usage: server ID FOLDER ADDRESS...".into());
    };
    let id = NodeId(id.parse()?);
    let mut all = BTreeMap::new();
    for (id, address) in (1..).zip(addresses) {
        all.insert(NodeId(id), address.parse()?);
    }
    let (sender, events) = mpsc::channel();
    let own = all.get(&id).ok_or("ID counts the addresses from 1")?;
    network::listen(TcpListener::bind(own)?, sender);
    Server::start(id, Path::new(folder), all)?.run(&events)
}

impl Server {
    fn start(
        id: NodeId,
        folder: &Path,
        addresses: BTreeMap<NodeId, SocketAddr>,
    ) -> Result<Server, Box<dyn Error>> {
        let (storage, durable) = Storage::open(folder)?;
        let config = Config {
            // A busy machine may delay heartbeats for longer than the paper's timeout.
            election_timeout: Span::new(Duration::millis(300), Duration::millis(600)),
            max_entries: network::MAX_ENTRIES,
            inflight: 4,
            repair: Repair::ConflictHint,
            pre_vote: true,
            check_quorum: true,
            stickiness: true,
            ..Config::paper(addresses.keys().copied().collect())
        };
        let mut out = Vec::new();
        let raft = Raft::start(id, config, durable, Instant(0), &mut out);
        let others = addresses.iter().filter(|(peer, _)| **peer != id);
        let peers = others
            .map(|(peer, address)| (*peer, Peer::new(*address)))
            .collect();
        let mut server = Server {
            raft,
            storage,
            timers: Timers::new(),
            began: std::time::Instant::now(),
            addresses,
            peers,
            puts: Vec::new(),
            unsynced: None,
            snapshot: None,
            held: Vec::new(),
            machine: Machine::default(),
            next_read: first_read(),
        };
        out.into_iter().for_each(|output| server.execute(output));
        Ok(server)
    }

    fn run(mut self, events: &Receiver<Event>) -> Result<(), Box<dyn Error>> {
        loop {
            match events.recv_timeout(self.timers.wait()) {
                Ok(event) => self.on_event(event),
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => return Ok(()),
            }
            // Events come before timers, because a message from the leader may be among them.
            events
                .try_iter()
                .take(1_000)
                .for_each(|event| self.on_event(event));
            while let Some(timer) = self.timers.due() {
                self.step(Input::TimerFired(timer));
            }
            self.propose();
            self.compact();
            self.sync()?;
        }
    }

    fn on_event(&mut self, event: Event) {
        match event {
            Event::Message(message) => self.step(Input::Message(message)),
            Event::Client { request, answer } => self.on_request(&request, &answer),
        }
    }

    fn on_request(&mut self, request: &str, answer: &Sender<String>) {
        let text = match request.split_whitespace().collect::<Vec<_>>()[..] {
            ["put", key, value] => {
                let command = machine::command(key, value);
                return self.puts.push((command, answer.clone()));
            }
            ["get", key] => return self.get(key, answer),
            ["peek", key] => self.machine.peek(key),
            ["leader"] => {
                let leader = self.raft.leader();
                leader.map_or("no leader".to_owned(), |id| format!("leader {}", id.0))
            }
            _ => "try: put KEY VALUE, get KEY, peek KEY, leader".to_owned(),
        };
        let _ = answer.send(text);
    }

    /// Proposes all collected commands at once. The core answers in the same step, so the id of a proposal is its position in the list.
    fn propose(&mut self) {
        let (commands, answers): (Vec<Command>, Vec<Sender<String>>) =
            mem::take(&mut self.puts).into_iter().unzip();
        if commands.is_empty() {
            return;
        }
        let proposals = (0..).map(ProposalId).zip(commands).collect();
        let answer = |id: ProposalId| &answers[usize::try_from(id.0).expect("it counts them")];
        for output in self.outputs(Input::ProposeAll(proposals)) {
            match output {
                Output::Accepted { id, index, term } => self.machine.put(index, term, answer(id).clone()),
                Output::Refused { id, leader } => self.refer(leader, answer(id)),
                output => self.execute(output),
            }
        }
    }

    fn get(&mut self, key: &str, answer: &Sender<String>) {
        let id = self.next_read;
        self.next_read.0 += 1;
        self.machine.get(id, key, answer.clone());
        let mode = ReadMode::ReadIndex;
        self.step(Input::Read { id, mode });
    }

    /// Tells a client which server to try.
    fn refer(&self, leader: Option<NodeId>, answer: &Sender<String>) {
        let address = leader.and_then(|leader| self.addresses.get(&leader));
        let _ = answer.send(address.map_or("no leader".to_owned(), |address| format!("try {address}")));
    }

    fn step(&mut self, input: Input) {
        for output in self.outputs(input) {
            self.execute(output);
        }
    }

    fn outputs(&mut self, input: Input) -> Vec<Output> {
        let micros = self.began.elapsed().as_micros();
        let now = Instant(u64::try_from(micros).expect("half a million years fit"));
        let mut out = Vec::new();
        self.raft.step(now, input, &mut out);
        out
    }

    fn execute(&mut self, output: Output) {
        match output {
            Output::Send(message) => self.send(&message),
            Output::SendWhenDurable(message) => self.held.push(message),
            Output::Write(write) => {
                self.storage.append(&write);
                self.unsynced = Some(write.id);
                self.snapshot = write.snapshot.or(self.snapshot.take());
            }
            Output::SetTimer(timer, span) => self.timers.set(timer, span),
            Output::StopTimer(timer) => self.timers.stop(timer),
            Output::Commit(index) => self.machine.apply(self.raft.log(), index),
            Output::Restore(snapshot) => self.machine.restore(&snapshot),
            Output::ReadReady { id, index } => self.machine.may_get(id, index),
            Output::ReadRefused { id, leader } => {
                if let Some(answer) = self.machine.cannot_get(id) {
                    self.refer(leader, &answer);
                }
            }
            Output::Accepted { .. } | Output::Refused { .. } => unreachable!("`propose` takes the answers"),
            Output::Note(_) => {} // notes are only for information
        }
    }

    /// Gives the core a snapshot of the state machine when the log is long enough.
    fn compact(&mut self) {
        let index = self.machine.applied();
        if index.0 >= self.raft.log().base().0.0 + COMPACT {
            let data = self.machine.save();
            self.step(Input::Compact { index, data });
        }
    }

    /// Syncs the disk, then does what waited for that. The core may write again in response: a candidate's own vote may make it the leader.
    fn sync(&mut self) -> Result<(), Box<dyn Error>> {
        while let Some(id) = self.unsynced.take() {
            match self.snapshot.take() {
                Some(snapshot) => self.storage.replace(&self.everything(id, snapshot))?,
                None => self.storage.sync()?,
            }
            self.release();
            self.step(Input::Synced(id));
        }
        self.release();
        Ok(())
    }

    /// A single write that replaces all earlier ones.
    fn everything(&self, id: WriteId, snapshot: Arc<Snapshot>) -> Write {
        let first = snapshot.last_index.next();
        let entries = self.raft.log().entries(first, u32::MAX);
        Write {
            id,
            hard_state: Some(self.raft.hard_state()),
            snapshot: Some(snapshot),
            append: Some(Append { first, entries }),
        }
    }

    /// All writes are durable, so the held messages can be sent.
    fn release(&mut self) {
        for message in mem::take(&mut self.held) {
            self.send(&message);
        }
    }

    fn send(&self, message: &Message) {
        if let Some(peer) = self.peers.get(&message.to) {
            peer.send(message);
        }
    }
}

/// An id that no earlier read had, even before a restart, because an answer may arrive late.
fn first_read() -> ReadId {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    ReadId(u64::try_from(now.as_nanos()).expect("nanoseconds fit until 2554"))
}

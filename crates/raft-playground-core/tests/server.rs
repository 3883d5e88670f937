//! Tests the example `server`. Three processes with real files and sockets elect a leader, replicate commands, and lose nothing after `kill
//! -9`. The tests of its limits use its modules directly.
//!
//! `cargo test` also builds the examples and puts them into `examples/`, next to the directory of this test. `cargo test --test all`
//! alone does not build them; `cargo build --example server` does.
#![cfg(unix)] // for `kill -9`
#![allow(clippy::disallowed_types, clippy::disallowed_methods)] // real processes run in real time

#[path = "../examples/server/codec.rs"]
#[allow(dead_code)] // only the storage needs checksums
mod codec;
#[path = "../examples/server/machine.rs"]
#[allow(dead_code)] // the processes test its reads
mod machine;
#[path = "../examples/server/network.rs"]
mod network;

use machine::Machine;
use network::{MAX_DATA, MAX_ENTRIES, MAX_REQUEST, Peer};
use raft_playground_core::{
    Append, Body, Configuration, Durable, Entry, Index, Message, NodeId, Payload, Round, Snapshot, Term,
    WriteId,
};
use std::env;
use std::fs::{self, OpenOptions};
use std::io::{self, BufRead, BufReader, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::path::PathBuf;
use std::process::{self, Child, Command};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{self, Receiver, Sender};
use std::thread;
use std::time::{Duration, Instant};

/// Much longer than any step takes on a busy machine. Only a real failure reaches this limit.
const SOON: Duration = Duration::from_secs(30);
const ANSWER: Duration = Duration::from_secs(2);

/// Three server processes. They end with the test, whether it passes or not.
struct Cluster {
    folder: PathBuf,
    addresses: Vec<SocketAddr>,
    processes: Vec<Option<Child>>,
}

impl Cluster {
    fn start() -> Cluster {
        let folder = env::temp_dir().join(format!("raft-core-server-{}", process::id()));
        let _ = fs::remove_dir_all(&folder);
        let addresses = free_addresses(3);
        let processes = vec![None, None, None];
        let mut cluster = Cluster {
            folder,
            addresses,
            processes,
        };
        (0..3).for_each(|server| cluster.boot(server));
        cluster
    }

    fn boot(&mut self, server: usize) {
        // Cargo has no variable for the path of an example. It is in the directory of the profile, somewhere above this test.
        let test = env::current_exe().expect("this test is a file");
        let mut places = test.ancestors().map(|folder| folder.join("examples/server"));
        let program = places
            .find(|place| place.is_file())
            .expect("the example is built: cargo build --package raft-playground-core --example server");
        let child = Command::new(program)
            .arg((server + 1).to_string())
            .arg(self.folder_of(server))
            .args(self.addresses.iter().map(SocketAddr::to_string))
            .spawn();
        self.processes[server] = Some(child.expect("the server starts"));
    }

    /// `kill -9`.
    fn kill(&mut self, server: usize) {
        if let Some(mut child) = self.processes[server].take() {
            child.kill().expect("it can be killed");
            child.wait().expect("it ends");
        }
    }

    fn folder_of(&self, server: usize) -> PathBuf {
        self.folder.join(server.to_string())
    }

    fn running(&self) -> impl Iterator<Item = usize> {
        (0..3).filter(|server| self.processes[*server].is_some())
    }

    /// The leader, as soon as all running servers agree on it.
    fn leader(&self) -> usize {
        eventually("one leader known to all", || {
            let mut said = self
                .running()
                .map(|server| ask(self.addresses[server], "leader").ok());
            let first = said.next()??;
            let leader = first.strip_prefix("leader ")?.parse::<usize>().ok()? - 1;
            (said.all(|other| other.as_ref() == Some(&first)) && self.running().any(|s| s == leader))
                .then_some(leader)
        })
    }

    /// The answer of any server that can give one.
    fn ask(&self, request: &str) -> String {
        eventually(request, || ask_any(&self.addresses, request))
    }

    /// Waits until this server has applied the value.
    fn await_value(&self, server: usize, key: &str, value: &str) {
        eventually(&format!("{key} on server {server}"), || {
            let answer = ask(self.addresses[server], &format!("peek {key}")).ok()?;
            (answer == format!("value {value}")).then_some(())
        });
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        (0..3).for_each(|server| self.kill(server));
        let _ = fs::remove_dir_all(&self.folder);
    }
}

/// Returns unused addresses. The ports are below the range that systems give to outgoing connections, because such a connection could
/// otherwise take the port of a server that is down for a moment.
fn free_addresses(count: usize) -> Vec<SocketAddr> {
    let first = 20_000 + 3 * u16::try_from(process::id() % 4_000).expect("below 4,000"); // other test processes use other ports
    let candidates = (first..32_700).map(|port| SocketAddr::from(([127, 0, 0, 1], port)));
    let free: Vec<_> = candidates
        .filter(|address| TcpListener::bind(address).is_ok())
        .take(count)
        .collect();
    assert_eq!(free.len(), count, "no free ports");
    free
}

fn ask(address: SocketAddr, request: &str) -> io::Result<String> {
    let mut stream = TcpStream::connect_timeout(&address, ANSWER)?;
    stream.set_read_timeout(Some(ANSWER))?;
    writeln!(stream, "{request}")?;
    let mut line = String::new();
    BufReader::new(stream).read_line(&mut line)?;
    Ok(line.trim_end().to_owned())
}

/// The first valid answer from any of these servers.
fn ask_any(addresses: &[SocketAddr], request: &str) -> Option<String> {
    let answers = addresses.iter().filter_map(|address| ask(*address, request).ok());
    answers
        .into_iter()
        .find(|text| text == "ok" || text == "none" || text.starts_with("value "))
}

/// Repeats `attempt` until it returns a value.
fn eventually<T>(what: &str, mut attempt: impl FnMut() -> Option<T>) -> T {
    let began = Instant::now();
    loop {
        if let Some(result) = attempt() {
            return result;
        }
        assert!(began.elapsed() < SOON, "still waiting for {what}");
        thread::sleep(Duration::from_millis(20));
    }
}

/// Writes `n0`, `n1`, … one after the other, and returns how many writes were acknowledged.
fn put_until(stop: &AtomicBool, addresses: &[SocketAddr]) -> u32 {
    let mut acknowledged = 0;
    while !stop.load(Ordering::Relaxed) {
        let request = format!("put n{acknowledged} {acknowledged}");
        acknowledged += u32::from(ask_any(addresses, &request).is_some());
    }
    acknowledged
}

#[test]
fn three_processes_lose_no_acknowledged_write_after_kill_9() {
    let mut cluster = Cluster::start();
    let first = cluster.leader();
    assert_eq!(cluster.ask("put x 1"), "ok");
    (0..3).for_each(|server| cluster.await_value(server, "x", "1"));

    // The leader is killed while a client writes. Another server takes over.
    let (stop, addresses) = (AtomicBool::new(false), cluster.addresses.clone());
    let acknowledged = thread::scope(|scope| {
        let writer = scope.spawn(|| put_until(&stop, &addresses));
        let _stop = StopOnDrop(&stop);
        cluster.await_value(first, "n5", "5");
        cluster.kill(first);
        cluster.leader(); // one of the running servers
        assert_eq!(cluster.ask("put x 2"), "ok");
        stop.store(true, Ordering::Relaxed);
        writer.join().expect("the writer ends")
    });

    // Meanwhile the other servers commit enough entries to compact their logs.
    for n in 0..300 {
        assert_eq!(cluster.ask(&format!("put y {n}")), "ok");
    }
    let log = fs::read(cluster.folder_of(cluster.leader()).join("raft.log")).expect("a log");
    assert!(
        log.windows(2).filter(|bytes| bytes == b"y ").count() < 200,
        "300 were put"
    );

    // The killed server had an incomplete record at the end of its file. It restarts from its files and catches up.
    let mut log = OpenOptions::new()
        .append(true)
        .open(cluster.folder_of(first).join("raft.log"))
        .expect("its log");
    log.write_all(&[40, 0, 0, 0, 1, 2, 3]).expect("half a record");
    cluster.boot(first);
    cluster.await_value(first, "x", "2");
    let last = acknowledged
        .checked_sub(1)
        .expect("at least n5 was written")
        .to_string();
    cluster.await_value(first, &format!("n{last}"), &last);

    // All servers are killed at once. After the restart, every acknowledged write must still be there.
    (0..3).for_each(|server| cluster.kill(server));
    (0..3).for_each(|server| cluster.boot(server));
    assert_eq!(cluster.ask("get x"), "value 2");
    for n in 0..acknowledged {
        assert_eq!(cluster.ask(&format!("get n{n}")), format!("value {n}"));
    }
    assert_eq!(cluster.ask("get y"), "value 299");
    assert_eq!(cluster.ask("get z"), "none");
}

/// Stops the writer if an assertion fails. Otherwise the thread scope would wait for it forever.
struct StopOnDrop<'a>(&'a AtomicBool);

impl Drop for StopOnDrop<'_> {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

/// What the module `network` reports, as in the example's `main.rs`.
enum Event {
    Message(Message),
    Client { request: String, answer: Sender<String> },
}

fn bind() -> (TcpListener, SocketAddr) {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
    let address = listener.local_addr().expect("an address");
    (listener, address)
}

fn listen() -> (SocketAddr, Receiver<Event>) {
    let (listener, address) = bind();
    let (sender, events) = mpsc::channel();
    network::listen(listener, sender);
    (address, events)
}

fn message(body: Body) -> Message {
    Message {
        from: NodeId(1),
        to: NodeId(2),
        term: Term(1),
        body,
    }
}

fn entry(key: &str, value: &str) -> Entry {
    Entry {
        term: Term(1),
        payload: Payload::Command(machine::command(key, value)),
    }
}

/// A snapshot of this many bytes, with one value.
fn snapshot(size: usize) -> Arc<Snapshot> {
    Arc::new(Snapshot {
        last_index: Index(1),
        last_term: Term(1),
        configuration: Configuration {
            voters: vec![NodeId(1), NodeId(2)],
            outgoing: Vec::new(),
            learners: Vec::new(),
        }
        .into(),
        data: format!("a {}\n", "v".repeat(size - 3)).into_bytes().into(),
    })
}

#[test]
fn a_line_that_is_too_long_is_refused_and_the_next_one_is_served() {
    let (address, events) = listen();
    let mut stream = TcpStream::connect(address).expect("a connection");
    let longest = "v".repeat(MAX_REQUEST - 1);
    writeln!(stream, "{longest}é and more\n{longest}").expect("both lines are read");
    let Ok(Event::Client { request, answer }) = events.recv_timeout(SOON) else {
        panic!("no request arrives");
    };
    assert_eq!(request.len(), longest.len());
    drop(answer);
    let answers = BufReader::new(stream).lines().map_while(Result::ok);
    assert_eq!(Vec::from_iter(answers.take(2)), ["too long", "unknown"]);
}

#[test]
fn the_table_never_outgrows_a_snapshot() {
    let almost_full = snapshot(MAX_DATA - "b 12\n".len());
    let puts = [
        ("b", "123", "full"),
        ("b", "12", "ok"),
        ("c", "1", "full"),
        ("b", "34", "ok"),
        ("b", "567", "full"),
    ];
    let mut machine = Machine::default();
    machine.restore(&almost_full);
    let mut durable = Durable::default();
    durable.apply(&raft_playground_core::Write {
        id: WriteId(1),
        hard_state: None,
        snapshot: Some(almost_full),
        append: Some(Append {
            first: Index(2),
            entries: Vec::from(puts.map(|(key, value, _)| entry(key, value))).into(),
        }),
    });
    for (key, value, expected) in puts {
        let (answer, answered) = mpsc::channel();
        let index = machine.applied().next();
        machine.put(index, Term(1), answer);
        machine.apply(&durable.log, index);
        assert_eq!(answered.try_recv().as_deref(), Ok(expected), "put {key} {value}");
    }
    assert_eq!(machine.peek("b"), "value 34");
    assert_eq!(machine.save().len(), MAX_DATA);
}

#[test]
fn the_largest_snapshot_and_the_largest_batch_reach_a_peer() {
    let batch = Body::AppendEntries {
        prev_log_index: Index(0),
        prev_log_term: Term(0),
        entries: vec![entry("a", &"v".repeat(MAX_REQUEST)); MAX_ENTRIES as usize].into(),
        leader_commit: Index(0),
        round: Round(0),
    };
    let snapshot = snapshot(MAX_DATA);
    for body in [batch, Body::InstallSnapshot { snapshot }] {
        let (address, events) = listen();
        let sent = message(body);
        // On a busy machine, a write can time out. Raft then repeats the message too.
        let received = eventually("the message", || {
            Peer::new(address).send(&sent);
            events.recv_timeout(SOON / 3).ok()
        });
        assert!(matches!(received, Event::Message(message) if message == sent));
    }
}

#[test]
fn a_peer_that_stops_reading_gets_a_new_connection() {
    let (listener, address) = bind();
    let peer = Peer::new(address);
    let snapshot = snapshot(MAX_DATA); // more than the sockets' buffers hold
    peer.send(&message(Body::InstallSnapshot { snapshot }));
    listener.set_nonblocking(true).expect("a socket option");
    let accept = || {
        peer.send(&message(Body::TimeoutNow));
        listener.accept().ok()
    };
    let _unread = eventually("the first connection", accept);
    eventually("a new connection", accept);
}

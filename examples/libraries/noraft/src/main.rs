//! noraft, unchanged, in the simulated world.
//!
//! ```sh
//! cargo build --release
//! raft hunt --program target/release/noraft-adapter
//! ```
//!
//! The library leaves timers, the commands of entries, the format of messages and the sending of snapshots to its user. It has no reads.

use noraft::{
    Action, ClusterConfig, Log, LogEntries, LogEntry, LogIndex, LogPosition, Message, Node, NodeId, Role,
    Term,
};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::error::Error;

type Outcome<T> = Result<T, Box<dyn Error>>;

const HEARTBEAT_MS: u64 = 50;
/// An election timeout is up to twice as long.
const ELECTION_MS: u64 = 200;

/// One line from the world. Each kind of event has some of these fields.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Event {
    event: String,
    server: u64,
    now: u64,
    servers: Vec<u64>,
    seed: u64,
    disk: Disk,
    from: u64,
    body: Option<Body>,
    command: String,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Disk {
    term: u64,
    vote: Option<u64>,
    log: Entries,
}

/// The index and the term of an entry.
type Position = (u64, u64);

/// Entries after a position, each with its term and its command. The first entry of a term has no command.
#[derive(Default, Serialize, Deserialize)]
struct Entries(Position, Vec<(u64, Option<String>)>);

/// A message. Each begins with the term of its sender.
#[derive(Serialize, Deserialize)]
enum Body {
    RequestVoteCall(u64, Position),
    RequestVoteReply(u64, bool),
    AppendEntriesCall(u64, u64, Entries),
    AppendEntriesReply(u64, Position),
    Snapshot(u64, Position),
}

/// A panic ends the process, and the world shows what it has printed.
fn main() -> Outcome<()> {
    let mut servers = BTreeMap::new();
    for line in std::io::stdin().lines() {
        let event: Event = serde_json::from_str(&line?)?;
        if event.event == "Start" {
            servers.insert(event.server, Server::start(&event));
        }
        let server = servers.get_mut(&event.server).ok_or("no such server")?;
        let answer = server
            .handle(event)
            .unwrap_or_else(|error| json!({"panic": error.to_string()}));
        println!("{}", answer.to_string());
    }
    Ok(())
}

/// The command of each entry that a server has seen. No two entries have the same position.
#[derive(Default)]
struct Commands(BTreeMap<Position, String>);

impl Commands {
    fn pack(&self, entries: &LogEntries) -> Entries {
        let entry = |(at, _): (LogPosition, LogEntry)| (at.term.get(), self.0.get(&plain(at)).cloned());
        Entries(
            plain(entries.prev_position()),
            entries.iter_with_positions().map(entry).collect(),
        )
    }

    fn unpack(&mut self, Entries(before, entries): &Entries) -> LogEntries {
        let entries = (before.0 + 1..)
            .zip(entries)
            .map(|(index, (term, command))| match command {
                Some(command) => {
                    self.0.insert((index, *term), command.clone());
                    LogEntry::Command
                }
                None => LogEntry::Term(Term::new(*term)),
            });
        LogEntries::from_iter(position(*before), entries)
    }
}

/// One server, from a start to its next crash.
struct Server {
    node: Node,
    commands: Commands,
    seed: u64,
    /// What it last reported: its term, vote, role, commit index, snapshot and last entry.
    reported: Option<(Term, Option<NodeId>, Role, LogIndex, [LogPosition; 2])>,
}

impl Server {
    fn start(
        Event {
            server,
            servers,
            seed,
            disk,
            ..
        }: &Event,
    ) -> Server {
        let (mut config, mut commands) = (ClusterConfig::new(), Commands::default());
        config.voters.extend(servers.iter().copied().map(NodeId::new));
        let log = Log::new(config, commands.unpack(&disk.log));
        let node = Node::restart(
            NodeId::new(*server),
            Term::new(disk.term),
            disk.vote.map(NodeId::new),
            log,
        );
        Server {
            node,
            commands,
            seed: *seed,
            reported: None,
        }
    }

    fn handle(&mut self, event: Event) -> Outcome<Value> {
        let mut answer = json!({});
        match (event.event.as_str(), event.body) {
            ("Start", _) => answer["electionTimeout"] = json!(ELECTION_MS * 3 / 2),
            ("Tick", _) => self.node.handle_election_timeout(),
            ("Message", Some(body)) => self.receive(NodeId::new(event.from), body)?,
            ("Command", _) if self.node.role().is_leader() => {
                self.commands
                    .0
                    .insert(plain(self.node.propose_command()), event.command);
            }
            ("Snapshot", _) => {
                let last = self.node.log().get_position_and_config(self.node.commit_index());
                self.install(last.ok_or("the commit index is not in the log")?.0);
            }
            _ => {}
        }
        self.act(event.now, &mut answer);
        self.report(&mut answer);
        Ok(answer)
    }

    fn receive(&mut self, from: NodeId, body: Body) -> Outcome<()> {
        let call = |term, commit, entries| Message::AppendEntriesCall {
            from,
            term: Term::new(term),
            commit_index: LogIndex::new(commit),
            entries,
        };
        let message = match body {
            Body::RequestVoteCall(term, last) => Message::RequestVoteCall {
                from,
                term: Term::new(term),
                last_position: position(last),
            },
            Body::RequestVoteReply(term, vote_granted) => Message::RequestVoteReply {
                from,
                term: Term::new(term),
                vote_granted,
            },
            Body::AppendEntriesCall(term, commit, entries) => {
                call(term, commit, self.commands.unpack(&entries))
            }
            Body::AppendEntriesReply(term, last) => Message::AppendEntriesReply {
                from,
                term: Term::new(term),
                last_position: position(last),
            },
            // The library must know the term of the sender first. Otherwise it gets the next snapshot.
            Body::Snapshot(term, last) => {
                if Term::new(term) == self.node.current_term() {
                    self.install(position(last));
                }
                return Ok(());
            }
        };
        Ok(self.node.handle_message(&message)?)
    }

    fn install(&mut self, last: LogPosition) {
        self.node
            .handle_snapshot_installed(last, self.node.config().clone());
    }

    /// Carries out the library's actions. `report` saves everything.
    fn act(&mut self, now: u64, answer: &mut Value) {
        let mut send = Vec::new();
        while let Some(action) = self.node.actions_mut().next() {
            match action {
                Action::SetElectionTimeout if self.node.role().is_leader() => {
                    answer["wake"] = json!(now + HEARTBEAT_MS)
                }
                Action::SetElectionTimeout => {
                    self.seed = self.seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
                    answer["wake"] = json!(now + ELECTION_MS + (self.seed >> 33) % ELECTION_MS);
                }
                Action::BroadcastMessage(message) => {
                    send.extend(self.node.peers().map(|to| letter(to, &self.body(&message))))
                }
                Action::SendMessage(to, message) => send.push(letter(to, &self.body(&message))),
                Action::InstallSnapshot(to) => {
                    let last = plain(self.node.log().snapshot_position());
                    send.push(letter(to, &Body::Snapshot(self.node.current_term().get(), last)));
                }
                Action::SaveCurrentTerm | Action::SaveVotedFor | Action::AppendLogEntries(_) => {}
            }
        }
        answer["send"] = send.into();
    }

    fn body(&self, message: &Message) -> Body {
        let term = message.term().get();
        match message {
            Message::RequestVoteCall { last_position, .. } => {
                Body::RequestVoteCall(term, plain(*last_position))
            }
            Message::RequestVoteReply { vote_granted, .. } => Body::RequestVoteReply(term, *vote_granted),
            Message::AppendEntriesCall {
                commit_index,
                entries,
                ..
            } => Body::AppendEntriesCall(term, commit_index.get(), self.commands.pack(entries)),
            Message::AppendEntriesReply { last_position, .. } => {
                Body::AppendEntriesReply(term, plain(*last_position))
            }
        }
    }

    /// Adds the state and the write to the answer, if anything has changed.
    fn report(&mut self, answer: &mut Value) {
        let (node, log) = (&self.node, self.node.log());
        let now = (
            node.current_term(),
            node.voted_for(),
            node.role(),
            node.commit_index(),
            [log.snapshot_position(), log.last_position()],
        );
        if self.reported.replace(now) == Some(now) {
            return;
        }
        let disk = Disk {
            term: node.current_term().get(),
            vote: node.voted_for().map(NodeId::get),
            log: self.commands.pack(log.entries()),
        };
        answer["state"] = json!({
            "term": disk.term,
            "role": format!("{:?}", node.role()),
            "vote": disk.vote,
            "commit": node.commit_index().get(),
            "base": disk.log.0,
            "log": disk.log.1,
        });
        answer["write"] = json!(disk);
    }
}

/// The name of a message's variant is its label.
fn letter(to: NodeId, body: &Body) -> Value {
    let body = json!(body);
    json!({"to": to.get(), "label": body.as_object().and_then(|body| body.keys().next()), "body": body})
}

fn plain(at: LogPosition) -> Position {
    (at.index.get(), at.term.get())
}

fn position((index, term): Position) -> LogPosition {
    LogPosition::new(Term::new(term), LogIndex::new(index))
}

//! Our own core as a library behind a pipe. The arguments name the rules to switch off, and the `Habits` of other libraries.
//!
//! The core cannot read messages and disks from text. All servers are in this process, so it keeps them in lists, and the world gets their positions.

use raft_core::*;
use raft_trace::Packet;
use serde_json::{Value, json};
use std::collections::BTreeMap;

#[derive(Default)]
struct Kept {
    messages: Vec<Message>,
    disks: Vec<Durable>,
}

#[derive(Clone, Copy, Default)]
struct Habits {
    /// The cluster begins with a snapshot at this index.
    origin: u64,
    /// A read names the index of the last command, not that of the last entry.
    reads_skip_no_ops: bool,
    /// Each server answers a read at once. That is a bug.
    has_local_reads: bool,
    /// A server drops all commands once its log is this long. That is a bug.
    capacity: Option<Index>,
    /// A follower shows no vote if another server has won. That is safe.
    forgets_lost_votes: bool,
    /// It changes all random timeouts, as a new version may.
    salt: u64,
}

struct Server {
    habits: Habits,
    raft: Raft,
    disk: Durable,
    /// When each timer fires, in ms.
    timers: BTreeMap<Timer, u64>,
    seed: u64,
    state: Value,
}

fn main() {
    let (mut config, mut habits) = (Config::paper(Vec::new()), Habits::default());
    for argument in std::env::args().skip(1) {
        match argument.as_str() {
            "with-pre-vote" => config.pre_vote = true,
            "from-snapshot" => habits.origin = 1,
            "reads-skip-no-ops" => habits.reads_skip_no_ops = true,
            "local-reads" => habits.has_local_reads = true,
            "forgets-lost-votes" => habits.forgets_lost_votes = true,
            "takes-20-entries" => habits.capacity = Some(Index(20)),
            "other-timing" => habits.salt = 0x5555,
            name => {
                let rule = Rule::named(name).expect("a rule");
                // These rules apply only with PreVote.
                config.pre_vote |= matches!(rule, Rule::PreVoteAnswered | Rule::PreVoteStickiness);
                config.rules = config.rules.without(rule);
            }
        }
    }
    let (mut servers, mut kept) = (BTreeMap::new(), Kept::default());
    for line in std::io::stdin().lines() {
        let event: Value = serde_json::from_str(&line.expect("a line")).expect("JSON");
        let (id, now) = (number(&event["server"]), number(&event["now"]));
        let mut outputs = Vec::new();
        if event["event"] == "Start" {
            if (id, now) == (1, 0) {
                kept = Kept::default();
            }
            servers.insert(id, Server::start(&event, &config, habits, &kept, &mut outputs));
        }
        let server = servers.get_mut(&id).expect("a server that has started");
        if let Some(input) = server.input(&event, &kept, &mut outputs) {
            server.raft.step(Instant(now * 1_000), input, &mut outputs);
        }
        println!("{}", server.answer(outputs, now, &mut kept));
    }
}

fn number(value: &Value) -> u64 {
    value.as_u64().expect("a number")
}

impl Server {
    fn start(
        event: &Value,
        config: &Config,
        habits: Habits,
        kept: &Kept,
        outputs: &mut Vec<Output>,
    ) -> Server {
        let id = |value| NodeId(number(value) as u32);
        let voters = event["servers"].as_array().expect("a list").iter().map(id);
        let config = Config {
            voters: voters.collect(),
            ..config.clone()
        };
        let disk = event["disk"]["all"]
            .as_u64()
            .map(|place| kept.disks[place as usize].clone())
            .unwrap_or_default();
        let now = Instant(number(&event["now"]) * 1_000);
        Server {
            raft: Raft::start(id(&event["server"]), config, disk.clone(), now, outputs),
            disk,
            timers: BTreeMap::new(),
            habits,
            seed: number(&event["seed"]) ^ habits.salt,
            state: Value::Null,
        }
    }

    fn input(&mut self, event: &Value, kept: &Kept, outputs: &mut Vec<Output>) -> Option<Input> {
        Some(match event["event"].as_str()? {
            "Tick" => {
                let (&timer, _) = self.timers.iter().find(|(_, at)| **at <= number(&event["now"]))?;
                self.timers.remove(&timer);
                Input::TimerFired(timer)
            }
            "Message" => Input::Message(kept.messages[number(&event["body"]) as usize].clone()),
            "Command" if self.habits.capacity == Some(self.raft.log().last_index()) => return None,
            "Command" => Input::Propose {
                id: ProposalId(0),
                command: Command::new(event["command"].as_str()?.as_bytes()),
            },
            "Read" if self.habits.has_local_reads => {
                let (id, index) = (ReadId(number(&event["read"])), self.raft.commit_index());
                outputs.push(Output::ReadReady { id, index });
                return None;
            }
            "Read" => Input::Read {
                id: ReadId(number(&event["read"])),
                mode: ReadMode::ReadIndex,
            },
            "Snapshot" => Input::Compact {
                index: self.raft.commit_index(),
                data: [].into(),
            },
            _ => return None,
        })
    }

    /// The world lets all messages wait for the write, so the core may take it for durable at once.
    fn answer(&mut self, mut outputs: Vec<Output>, now: u64, kept: &mut Kept) -> Value {
        let (mut send, mut reads, mut write) = (Vec::new(), Vec::new(), Value::Null);
        while !outputs.is_empty() {
            for output in std::mem::take(&mut outputs) {
                match output {
                    Output::Send(message) | Output::SendWhenDurable(message) => {
                        let label = Packet::Raft {
                            message: message.clone(),
                        }
                        .kind()
                        .name();
                        send.push(json!({"to": message.to.0, "label": label, "body": kept.messages.len()}));
                        kept.messages.push(message);
                    }
                    Output::Write(written) => {
                        self.disk.apply(&written);
                        write = json!({"all": kept.disks.len()});
                        kept.disks.push(self.disk.clone());
                        self.raft
                            .step(Instant(now * 1_000), Input::Synced(written.id), &mut outputs);
                    }
                    Output::SetTimer(timer, span) => {
                        self.seed = self.seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
                        let wait = span.min.0 + (self.seed >> 33) % (span.max.0 - span.min.0 + 1);
                        self.timers.insert(timer, now + wait / 1_000);
                    }
                    Output::StopTimer(timer) => drop(self.timers.remove(&timer)),
                    Output::ReadReady { id, index } => reads.push([id.0, self.read_index(index)]),
                    _ => {}
                }
            }
        }
        let wake = self.timers.values().min().map(|at| (now + 1).max(*at));
        let state = self.state();
        let news = (state != self.state).then(|| state.clone());
        self.state = state;
        json!({"electionTimeout": 225, "send": send, "write": write, "wake": wake, "state": news, "reads": reads})
    }

    fn read_index(&self, mut index: Index) -> u64 {
        let is_no_op = |entry: &Entry| entry.payload == Payload::Noop;
        while self.habits.reads_skip_no_ops && self.raft.log().get(index).is_some_and(is_no_op) {
            index.0 -= 1;
        }
        self.habits.origin + index.0
    }

    fn state(&self) -> Value {
        let (raft, (base, base_term)) = (&self.raft, self.raft.log().base());
        let entry = |entry: &Entry| match &entry.payload {
            Payload::Command(command) => json!([entry.term.0, String::from_utf8_lossy(command.as_bytes())]),
            _ => json!([entry.term.0, "barrier"]),
        };
        let origin = self.habits.origin;
        let is_lost = |vote: &NodeId| raft.leader().is_some_and(|leader| leader != *vote);
        let vote = raft
            .voted_for()
            .filter(|vote| !(self.habits.forgets_lost_votes && is_lost(vote)));
        json!({
            "term": raft.current_term().0,
            "role": format!("{:?}", raft.role()),
            "vote": vote.map(|id| id.0),
            "commit": origin + raft.commit_index().0,
            "base": [origin + base.0, base_term.0.max(origin)],
            "log": raft.log().iter_from(Index(base.0 + 1)).map(entry).collect::<Value>(),
        })
    }
}

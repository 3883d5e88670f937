//! Searches level by level: all runs with one command, then all with two, and so on. So the first violation that it finds has few
//! commands. That is not a proven minimum, because the search skips states that only look alike (see [`state_hash()`]).
//!
//! The bounds are three servers, one command of [`commands`] every 100 ms, and no other faults. By the next command, all messages have
//! arrived. Memory holds only paths and hashes of states. A world is made again from its path.

mod state_hash;

use crate::Wanted;
use crate::small_world::header::{Header, election_timeout, fsync, latency, servers};
use crate::small_world::{Orders, Topic};
use crate::trial::{Judge, Trial};
use raft_core::{Change, Duration, NodeId, Protects, ReadMode, Rule};
use raft_scenario::{Command, Fault, Scenario, Setting, Timed};
use raft_trace::{ClientId, Endpoint, Operation, WorldTime};
use state_hash::{History, state_hash};
use std::collections::BTreeSet;

const SERVERS: u32 = 3;
const HEADER: Header =
    servers(SERVERS)
        .clients(2)
        .with(&[election_timeout(10_000, 20_000), latency(10, 10), fsync(1, 1)]);
/// The time from one command to the next.
const PACE: Duration = Duration::millis(100);
/// A path and a hash need about 40 bytes.
const MAX_PATHS: usize = 1_000_000;

/// The last command of a path, and the path before it.
#[derive(Clone, Copy, Debug)]
struct Path {
    before: u32,
    command: u8,
    /// The highest server that the path names. The servers are alike, so the next new one can always be the next number.
    named: u8,
}

/// A search that the caller continues path by path.
#[derive(Clone, Debug)]
pub(crate) struct Levels {
    header: Scenario,
    commands: Vec<(u8, Command)>,
    /// The first path is empty. Longer paths follow shorter ones.
    paths: Vec<Path>,
    seen: BTreeSet<u64>,
    /// The next path to extend.
    next: usize,
    open: bool,
}

impl Levels {
    pub(crate) fn new(rule: Rule, wanted: Wanted) -> Levels {
        let mut header = HEADER.scenario();
        header.settings.push(Setting::Rule(rule, false));
        Levels {
            header,
            commands: commands(rule),
            paths: vec![Path {
                before: 0,
                command: 0,
                named: 0,
            }],
            seen: BTreeSet::new(),
            next: 0,
            // Lasting harm takes ten seconds to show, which is too slow for this search.
            open: !wanted.lasts(),
        }
    }

    /// Whether there are runs left to try.
    pub(crate) fn is_open(&self) -> bool {
        self.open
    }

    /// Extends one path by every command. Returns the first scenario that does harm. Then the search is over.
    pub(crate) fn extend_next(&mut self, judge: &mut Judge) -> Option<Scenario> {
        let position = self.next;
        let mut script = self.script(position);
        let mut trial = Trial::new(&self.header, Some(judge.wanted));
        let mut history = History::default();
        for timed in &script {
            trial.run_until(timed.at);
            history.follow(trial.world());
            trial.act(timed.at, &timed.command);
        }
        let at = WorldTime(PACE.0 * script.len() as u64);
        trial.run_until(at);
        history.follow(trial.world());
        judge.steps += trial.steps;
        trial.steps = 0;
        let named = self.paths[position].named;
        for (number, (names, command)) in self.commands.iter().enumerate() {
            if *names > named + 1 {
                continue;
            }
            let mut next = trial.clone();
            if !next.act(at, command) {
                continue; // nothing happened
            }
            let harmed = next.run_until(at + PACE);
            judge.steps += next.steps;
            if harmed {
                let timed = |at, command| Timed::new(at, command);
                script.push(timed(at, command.clone()));
                script.push(timed(at + PACE, Command::End));
                let scenario = Scenario {
                    script: script.clone(),
                    ..self.header.clone()
                };
                if judge.harm_at(&scenario).is_some() {
                    self.open = false;
                    return Some(scenario);
                }
                script.truncate(script.len() - 2);
                continue;
            }
            let mut history = history.clone();
            history.follow(next.world());
            if self.seen.insert(state_hash(next.world(), &history)) {
                self.paths.push(Path {
                    before: position as u32, // at most MAX_PATHS
                    command: number as u8,   // there are fewer than 100
                    named: named.max(*names),
                });
            }
        }
        self.go_on();
        None
    }

    fn go_on(&mut self) {
        self.next += 1;
        self.open = self.next < self.paths.len() && self.paths.len() < MAX_PATHS;
    }

    /// The commands of a path, with their times.
    fn script(&self, mut position: usize) -> Vec<Timed> {
        let mut script = Vec::new();
        while position > 0 {
            let path = self.paths[position];
            let command = self.commands[usize::from(path.command)].1.clone();
            let at = WorldTime(0);
            script.push(Timed::new(at, command));
            position = path.before as usize;
        }
        script.reverse();
        for (n, timed) in (0..).zip(&mut script) {
            timed.at = WorldTime(PACE.0 * n);
        }
        script
    }
}

/// The commands of this search, each with the highest server that it names.
fn commands(rule: Rule) -> Vec<(u8, Command)> {
    let mut commands = vec![(0, Command::Heal), (0, write(None))];
    for n in 1..=SERVERS {
        let id = NodeId(n);
        let mut add = |command| commands.push((n as u8, command));
        add(Command::Timeout(id));
        add(Command::Fault(Fault::Crash, vec![id]));
        add(Command::Fault(Fault::Restart, vec![id]));
        add(apart(id));
        if rule.protects() == Protects::ReadFreshness {
            add(read(id, ReadMode::ReadIndex));
            add(write(Some(id)));
        }
        match Topic::of(rule).orders {
            Some(Orders::Members) => {
                for change in [Change::Remove(id), Change::AddVoter(id)] {
                    add(Command::Change { change, via: None });
                }
            }
            Some(Orders::Snapshots) => add(Command::Snapshot(id)),
            None => {}
        }
    }
    commands
}

/// Separates a server and the first client from the others.
fn apart(id: NodeId) -> Command {
    let others = (1..=SERVERS).map(NodeId).filter(|other| *other != id);
    let others = others
        .map(Endpoint::Server)
        .chain([Endpoint::Client(ClientId(2))]);
    Command::Partition(vec![
        vec![Endpoint::Server(id), Endpoint::Client(ClientId(1))],
        others.collect(),
    ])
}

fn write(via: Option<NodeId>) -> Command {
    Command::Client {
        client: ClientId(2),
        operation: Operation::Put {
            key: "x".into(),
            value: "1".into(),
        },
        via,
        within: None,
        words: None,
    }
}

fn read(id: NodeId, mode: ReadMode) -> Command {
    Command::Client {
        client: ClientId(1),
        operation: Operation::Read {
            key: "x".into(),
            mode,
        },
        via: Some(id),
        within: None,
        words: None,
    }
}

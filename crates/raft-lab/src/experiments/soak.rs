//! The soak test: thousands of random scenarios, with every property checked.

use super::Run;
use raft_core::{Body, Note, Role, Rule};
use raft_scenario::{Command, Scenario, Setting};
use raft_session::mode_name;
use raft_sim::random_scenario_without;
use raft_trace::linearizability::Verdict;
use raft_trace::{Event, Operation, Packet, TraceEvent, Violation, WorldTime};
use std::collections::BTreeMap;
use std::ops::Range;

/// The result of some random scenarios.
#[derive(Clone, Debug, Default)]
pub struct Soak {
    /// The number of scenarios.
    pub scenarios: u64,
    /// The simulated time, in µs.
    pub simulated_us: u64,
    /// The number of events.
    pub events: u64,
    /// The number of messages sent.
    pub messages: u64,
    /// The number of messages lost for any reason.
    pub lost: u64,
    /// The number of messages that the network duplicated.
    pub duplicated: u64,
    /// The number of elections that a server won.
    pub leaders: u64,
    /// The number of committed entries: the highest commit index at the end, summed over the scenarios.
    pub committed: u64,
    /// The number of crashes and power failures.
    pub crashes: u64,
    /// The number of snapshots that leaders sent.
    pub snapshots: u64,
    /// The number of leadership transfers that leaders started.
    pub transfers: u64,
    /// The number of times that a server switched to another configuration.
    pub configuration_changes: u64,
    /// The number of requests for reads that add no entry to the log.
    pub reads: u64,
    /// The number of partitions and cut links.
    pub cuts: u64,
    /// How often the scripts contained each command, by its name in the scenario language: `power-off`, `set fsync`.
    pub commands: BTreeMap<String, u64>,
    /// Whether the results of clients were linearizable. The key is the read mode of a scenario's clients: a name such as `lease`, or
    /// `several ways`.
    pub linearizable: BTreeMap<&'static str, VerdictCounts>,
    /// Every violation, with the seed of its scenario.
    pub violations: Vec<(u64, Violation)>,
}

/// The number of scenarios with each verdict about linearizability.
#[derive(Clone, Copy, Debug, Default)]
pub struct VerdictCounts {
    /// Linearizable.
    pub yes: u64,
    /// Not linearizable.
    pub no: u64,
    /// Unknown, because too many writes received no reply.
    pub unknown: u64,
}

impl Soak {
    /// Adds the result of other scenarios.
    pub fn add(&mut self, other: Soak) {
        self.scenarios += other.scenarios;
        self.simulated_us += other.simulated_us;
        self.events += other.events;
        self.messages += other.messages;
        self.lost += other.lost;
        self.duplicated += other.duplicated;
        self.leaders += other.leaders;
        self.committed += other.committed;
        self.crashes += other.crashes;
        self.snapshots += other.snapshots;
        self.transfers += other.transfers;
        self.configuration_changes += other.configuration_changes;
        self.reads += other.reads;
        self.cuts += other.cuts;
        for (mode, counts) in other.linearizable {
            let sum = self.linearizable.entry(mode).or_default();
            sum.yes += counts.yes;
            sum.no += counts.no;
            sum.unknown += counts.unknown;
        }
        for (name, count) in other.commands {
            *self.commands.entry(name).or_default() += count;
        }
        self.violations.extend(other.violations);
    }

    /// Runs a scenario to its end.
    fn run(&mut self, seed: u64, scenario: &Scenario) {
        let mut run = Run::new(scenario);
        run.observe_until(WorldTime(u64::MAX), |event| self.count(event));
        self.scenarios += 1;
        self.simulated_us += run.now().0;
        self.events += run.events();
        let committed = run.state().servers.iter().map(|s| s.commit_index.0).max();
        self.committed += committed.unwrap_or(0);
        for timed in &scenario.script {
            if let Some(name) = command_name(&timed.command) {
                *self.commands.entry(name).or_default() += 1;
            }
        }
        let counts = self.linearizable.entry(read_mode(scenario)).or_default();
        match run.linearizable() {
            Verdict::Yes => counts.yes += 1,
            Verdict::No { .. } => counts.no += 1,
            Verdict::Unknown { .. } => counts.unknown += 1,
        }
        let found = run.violations().iter().map(|v| (seed, v.clone()));
        self.violations.extend(found);
    }

    fn count_packet(&mut self, packet: &Packet) {
        self.messages += 1;
        match packet {
            Packet::Raft { message } => match message.body {
                Body::InstallSnapshot { .. } => self.snapshots += 1,
                Body::TimeoutNow => self.transfers += 1,
                _ => {}
            },
            Packet::Query { .. } => self.reads += 1,
            Packet::TwoPhase { .. }
            | Packet::Request { .. }
            | Packet::Response { .. }
            | Packet::Forwarded { .. }
            | Packet::Library { .. } => {}
        }
    }

    fn count(&mut self, event: &TraceEvent) {
        match &event.event {
            Event::Sent { packet, .. } => self.count_packet(packet),
            Event::Lost { .. } => self.lost += 1,
            Event::Duplicated { .. } => self.duplicated += 1,
            Event::Crashed { .. } | Event::PoweredOff { .. } => self.crashes += 1,
            Event::Partitioned { .. } | Event::LinkCut { .. } => self.cuts += 1,
            Event::Noted {
                note: Note::ConfigurationChanged { .. },
                ..
            } => self.configuration_changes += 1,
            Event::Noted {
                note: Note::Became {
                    role: Role::Leader, ..
                },
                ..
            } => self.leaders += 1,
            _ => {}
        }
    }
}

/// Runs one random scenario for each seed to its end, with the rule `off` switched off.
#[must_use]
pub fn soak(seeds: Range<u64>, off: Option<Rule>) -> Soak {
    let mut sum = Soak::default();
    for seed in seeds {
        sum.run(seed, &random_scenario_without(seed, off));
    }
    sum
}

/// The name of a command in the scenario language; `None` for operations of clients and for the end.
fn command_name(command: &Command) -> Option<String> {
    if matches!(command, Command::Client { .. } | Command::End) {
        return None;
    }
    let text = command.to_string();
    let words = if matches!(command, Command::Set(_)) { 2 } else { 1 };
    Some(text.split(' ').take(words).collect::<Vec<_>>().join(" "))
}

/// The read mode of a scenario: `log` or the name of a mode if every read uses the same, otherwise `several ways`.
fn read_mode(scenario: &Scenario) -> &'static str {
    let default = scenario.settings.iter().rev().find_map(|setting| match setting {
        Setting::Reads(mode) => Some(*mode),
        _ => None,
    });
    let default = default.unwrap_or(None);
    let mut others = scenario.script.iter().filter_map(|timed| match &timed.command {
        Command::Client {
            operation: Operation::Read { mode, .. },
            ..
        } => Some(Some(*mode)),
        Command::Client {
            operation: Operation::Get { .. },
            ..
        } => Some(default),
        _ => None,
    });
    if others.all(|mode| mode == default) {
        mode_name(default)
    } else {
        "several ways"
    }
}

//! Continues a position at random, and sees which writes are in the state machine afterwards. It knows nothing of `raft-outlook`'s
//! reasoning: it only gives commands to the simulator.

use super::positions::Position;
use raft_core::{Duration, Role};
use raft_outlook::WriteFate;
use raft_scenario::{Command, Scenario};
use raft_sim::{ScenarioRng, World};
use raft_trace::{Endpoint, Handling, KeyValue, WorldTime};

/// How a write has ended in any of the continuations.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Endings {
    pub(crate) committed: bool,
    pub(crate) lost: bool,
}

pub(crate) fn endings(position: &Position, writes: &[WriteFate], seed: u64, tries: u32) -> Vec<Endings> {
    let mut scenario = position.scenario.clone();
    scenario
        .script
        .retain(|timed| timed.at <= position.at && !matches!(timed.command, Command::End));
    let mut start = Adversary {
        world: World::new(&scenario),
        scenario: &scenario,
        now: position.at,
    };
    start.take_over();
    let mut endings = vec![Endings::default(); writes.len()];
    for attempt in 1..=tries {
        let Some(store) = start.clone().play(&mut ScenarioRng::for_search(seed, attempt)) else {
            continue;
        };
        for (write, ending) in writes.iter().zip(&mut endings) {
            match store.get(write.operation.operation.key()) {
                Some(_) => ending.committed = true,
                None => ending.lost = true,
            }
        }
    }
    endings
}

#[derive(Clone)]
struct Adversary<'a> {
    world: World,
    scenario: &'a Scenario,
    now: WorldTime,
}

impl Adversary<'_> {
    /// Holds the messages in flight, so that each can arrive at any later time. Everything else becomes quick.
    fn take_over(&mut self) {
        self.wait(0);
        self.hold_messages();
        self.give("heal;set pre-vote off;set max-entries 1;set repair conflict-hint;set latency 1ms;set heartbeat 10ms");
        self.give("set loss 0%;set client-retry never;set stickiness off;set check-quorum off");
        for server in 1..=self.scenario.servers {
            self.give(&format!("set fsync S{server} 1ms"));
        }
    }

    /// Makes a few moves, and then lets some leader commit a new write. Returns that leader's store.
    fn play(mut self, rng: &mut ScenarioRng) -> Option<KeyValue> {
        self.world.reseed(rng.number(0, 1_000).into());
        if rng.percent(20) {
            let servers = self.some_servers(rng, 80);
            self.give(&format!("power-off {servers};restart {servers}"));
        }
        let favourite = self.any_server(rng);
        for _ in 0..rng.number(0, 8) {
            let server = if rng.percent(50) {
                favourite
            } else {
                self.any_server(rng)
            };
            self.make_move(server, rng);
        }
        let all = self.some_servers(rng, 100);
        self.give(&format!("crash {all}"));
        self.release_links();
        self.wait(2);
        self.give(&format!("restart {all}"));
        let count = self.scenario.servers;
        for server in (0..count).map(|turn| (favourite - 1 + turn) % count + 1) {
            if self.elect(server, &all) {
                self.give(&format!(
                    "steer from S{server} to {all};C1 put last=1 via S{server}"
                ));
                for _ in 0..10 {
                    self.wait(20);
                    let store = self.world.view().servers.remove(server as usize - 1).machine;
                    if store.get("last").is_some() {
                        return Some(store);
                    }
                }
            }
        }
        None
    }

    fn make_move(&mut self, server: u32, rng: &mut ScenarioRng) {
        let others = self.some_servers(rng, 50);
        self.give(&format!(
            "restart S{server};resume S{server};steer among S{server}"
        ));
        match rng.number(0, 9) {
            0..=2 => {
                let receiver = Endpoint::Server(raft_core::NodeId(server));
                for flight in self.world.view().in_flight.iter() {
                    if flight.packet.to() == receiver && rng.percent(80) {
                        self.act(&Command::Handle(Handling::Deliver, flight.id));
                    }
                }
            }
            3 | 4 => self.give(&format!("C1 put other=1 via S{server}")),
            5 => self.give(&format!("snapshot S{server}")),
            6 => self.give(&format!("power-off S{server};restart S{server}")),
            kind => {
                self.give(&format!("restart {others};resume {others}"));
                if kind > 7 {
                    self.elect(server, &others);
                }
                let followers = self.some_servers(rng, 40);
                self.give(&format!(
                    "steer from S{server} to {followers} through {}",
                    rng.number(1, 6)
                ));
                self.wait(rng.number(1, 70));
            }
        }
        self.wait(rng.number(1, 4));
    }

    fn elect(&mut self, server: u32, voters: &str) -> bool {
        let own = format!("S{server}");
        self.give(&format!("steer among {own} {}", voters.replace(&own, "")));
        // The first attempt may only tell the candidate the latest term.
        for _ in 0..2 {
            self.give(&format!("timeout {own}"));
            self.wait(12);
        }
        self.world.view().servers[server as usize - 1].role == Role::Leader
    }

    fn hold_messages(&mut self) {
        for flight in self.world.view().in_flight.iter() {
            self.act(&Command::Handle(Handling::Hold, flight.id));
        }
    }

    /// Ends each `hold all` of the position.
    fn release_links(&mut self) {
        for plan in Vec::from_iter(self.world.standing_plans().copied()) {
            self.give(&format!("deliver all {}->{}", plan.from, plan.to));
        }
    }

    fn any_server(&self, rng: &mut ScenarioRng) -> u32 {
        rng.number(1, self.scenario.servers)
    }

    /// At least one.
    fn some_servers(&self, rng: &mut ScenarioRng, percent: u32) -> String {
        let first = self.any_server(rng);
        let chosen = (1..=self.scenario.servers).filter(|server| *server == first || rng.percent(percent));
        Vec::from_iter(chosen.map(|server| format!("S{server}"))).join(" ")
    }

    fn give(&mut self, lines: &str) {
        for command in self
            .scenario
            .parse_commands(lines)
            .unwrap_or_else(|error| panic!("{lines}: {error}"))
        {
            self.act(&command);
        }
    }

    fn act(&mut self, command: &Command) {
        self.world.act(self.now, command, &mut Vec::new());
    }

    fn wait(&mut self, milliseconds: u32) {
        self.now = self.now + Duration::millis(milliseconds.into());
        let mut events = Vec::new();
        while self.world.next_at().is_some_and(|at| at <= self.now) {
            self.world.step(&mut events);
            events.clear();
        }
    }
}

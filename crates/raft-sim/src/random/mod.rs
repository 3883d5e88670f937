//! Random scenarios that contain all faults that Raft tolerates, at a high rate.

mod broken_assumptions;
mod faults;
mod scenario_rng;
mod setup;

use crate::World;
pub use broken_assumptions::{BrokenAssumption, scenario_breaking};
use faults::{AddFault, FAULTS};
use raft_core::{Duration, NodeId, Rule};
use raft_scenario::{Command, DiskMode, Fault, Ppm, Scenario, Scope, Setting, Timed, limits};
use raft_trace::WorldTime;
pub use scenario_rng::ScenarioRng;
use scenario_rng::span_ms;
use setup::{ReadModes, initial_scenario};
use std::mem::discriminant;

/// How long faults occur.
const FAULT_TIME: Duration = Duration::secs(7);
/// How long everything works afterwards. This is longer than a running majority may go without progress.
const RECOVERY_TIME: Duration = Duration::secs(11);

/// A scenario as a function of the seed. It has 3 to 7 servers under load and all faults that Raft tolerates for seven
/// seconds, followed by eleven seconds without faults. It expects that no property is violated.
#[must_use]
pub fn random_scenario(seed: u64) -> Scenario {
    random_scenario_without(seed, None)
}

/// The same scenario with one rule of the protocol switched off.
#[must_use]
pub fn random_scenario_without(seed: u64, off: Option<Rule>) -> Scenario {
    let off = off.map(|rule| Setting::Rule(rule, false));
    let mut builder = ScenarioBuilder::new(seed, None, off);
    builder.add_faults(FAULTS);
    builder.add_recovery();
    builder.scenario
}

/// Builds a scenario while simulating it. So faults can target the current leader, which reveals more than faults of
/// random servers.
struct ScenarioBuilder {
    rng: ScenarioRng,
    scenario: Scenario,
    reads: ReadModes,
    /// A simulation of the scenario as far as it is written.
    world: World,
}

impl ScenarioBuilder {
    /// Draws the read modes unless they are given. The given settings replace those that were drawn.
    fn new(seed: u64, reads: Option<ReadModes>, given: impl IntoIterator<Item = Setting>) -> ScenarioBuilder {
        let mut rng = ScenarioRng::new(seed, 0);
        let (mut scenario, reads) = initial_scenario(seed, reads, &mut rng);
        for setting in given {
            let kind = discriminant(&setting);
            scenario.settings.retain(|drawn| discriminant(drawn) != kind);
            scenario.settings.push(setting);
        }
        let world = World::new(&scenario);
        ScenarioBuilder {
            rng,
            scenario,
            reads,
            world,
        }
    }

    /// Adds faults at random times.
    fn add_faults(&mut self, faults: &[(u32, AddFault)]) {
        let pace = self.rng.one_of(&[40, 150, 400]);
        let mut at = 0;
        loop {
            at += self.rng.number(1, 2 * pace) * 1_000;
            if u64::from(at) >= FAULT_TIME.0 {
                return;
            }
            self.run_until(at);
            let (target, server) = (self.target(), self.server());
            let fault = self.rng.weighted(faults);
            fault(self, at, target, server);
        }
    }

    /// Ends all faults.
    fn add_recovery(&mut self) {
        let at = FAULT_TIME.0 as u32;
        let good = [
            Setting::ElectionTimeout(Scope::All, span_ms((150, 300))),
            Setting::Latency(Scope::All, span_ms((10, 15)).into()),
            Setting::Loss(Scope::All, Ppm(0)),
            Setting::Bandwidth(Scope::All, None),
            Setting::Fsync(Scope::All, span_ms((1, 3)).into()),
            // A client that asks only once could ask the wrong server again and again.
            Setting::ClientRetry(Some(Duration::millis(400))),
        ];
        self.at(at, Command::Heal);
        for setting in good {
            self.at(at, Command::Set(setting));
        }
        for id in self.servers() {
            let honest = Setting::Disk(Scope::Server(id), DiskMode::Honest);
            self.at(at, Command::Set(honest));
        }
        self.at(at, Command::Fault(Fault::Resume, self.servers()));
        self.start(at, self.servers());
        self.calm_load(at);
        self.at(at + RECOVERY_TIME.0 as u32, Command::End);
    }

    /// In half of the cases the leader, if there is one. Otherwise any server.
    fn target(&mut self) -> NodeId {
        let any = self.server();
        let leader = self.world.leader();
        if self.rng.number(0, 1) == 0 {
            leader.unwrap_or(any)
        } else {
            any
        }
    }

    fn server(&mut self) -> NodeId {
        NodeId(self.rng.number(1, self.scenario.servers))
    }

    fn servers(&self) -> Vec<NodeId> {
        (1..=self.scenario.servers).map(NodeId).collect()
    }

    /// Runs the simulation with the commands so far until just before this time.
    fn run_until(&mut self, us: u32) {
        self.world.replan(&self.scenario.script);
        let mut unseen = Vec::new();
        while self
            .world
            .next_at()
            .is_some_and(|at| at < WorldTime(u64::from(us)))
        {
            self.world.step(&mut unseen);
            unseen.clear();
        }
    }

    /// Adds a command after all others of the same time.
    fn at(&mut self, us: u32, command: Command) {
        let at = WorldTime(u64::from(us));
        let script = &mut self.scenario.script;
        if script.len() < limits::COMMANDS {
            let position = script.partition_point(|timed| timed.at <= at);
            script.insert(position, Timed::new(at, command));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_random_scenario_can_be_parsed() {
        let seeds = if option_env!("SWEEP").is_some() { 200 } else { 40 };
        for seed in 0..seeds {
            let scenario = random_scenario(seed);
            let text = scenario.to_string();
            assert_eq!(Scenario::parse(&text).as_ref(), Ok(&scenario), "{text}");
        }
    }

    #[test]
    fn every_way_to_use_a_disk_occurs() {
        let settings = (0..100).flat_map(|seed| random_scenario(seed).settings);
        let texts: Vec<String> = settings.map(|setting| setting.to_string()).collect();
        for setting in ["storage parallel", "storage write-first", "storage blocking"] {
            assert!(
                texts.iter().filter(|text| *text == setting).count() > 10,
                "{setting}"
            );
        }
    }

    #[test]
    fn every_kind_of_command_occurs() {
        let scripts = (0..100).flat_map(|seed| random_scenario(seed).script);
        let texts: Vec<String> = scripts.map(|timed| timed.command.to_string()).collect();
        for word in [
            "crash",
            "power-off",
            "restart",
            "power-on",
            "pause",
            "resume",
            "stall",
            "clock-jump",
            "timeout",
            "partition",
            "heal",
            "cut",
            "mend",
            "drop",
            "hold",
            "deliver",
            "duplicate",
            "load",
            "transfer",
            "snapshot",
            "add",
            "learner",
            "remove",
            "voters",
            "set",
            "end",
        ] {
            assert!(texts.iter().any(|text| text.starts_with(word)), "{word}");
        }
    }
}

//! The end of a tour: all faults end, and the cluster must serve one more client. Step rules cannot find what never happens.

use super::SmallWorld;
use crate::finding::{Probe, Standard};
use crate::shrink::{is_worth_a_try, shrink_while};
use crate::trial::Trial;
use raft_core::{Duration, ReadMode, Span, Term};
use raft_scenario::{Command, Ending, Expect, Expected, Fact, Fault, Scenario, Scope, Setting, Timed};
use raft_sim::ScenarioRng;
use raft_trace::{ClientId, Operation, WorldTime};

/// The time that a cluster gets, enough for several elections in a row.
const PATIENCE: Duration = Duration::secs(10);
/// It gets so much more for each entry. A leader may go back by one entry with each heartbeat, and then send one with each.
const FOR_EACH_ENTRY: Duration = Duration::millis(120);
const LOOKS_EVERY: Duration = Duration::millis(50);

impl Probe {
    /// Ends all faults of a world, and waits for the client. If that is in vain, the world's scenario expects what did not happen.
    pub(super) fn is_stuck(self, world: &mut SmallWorld, standard: &Standard) -> bool {
        world.run_until(world.at + LOOKS_EVERY);
        calm(world);
        let referee = world.trial.referee();
        let length = |server| Some(referee?.memory(server)?.log.last_index().0);
        let longest = world
            .servers()
            .into_iter()
            .filter_map(length)
            .max()
            .unwrap_or_default();
        let time = Duration(PATIENCE.0 + longest * FOR_EACH_ENTRY.0);
        let (what, end) = (self.ask(world, time), world.at + time);
        let mut asked_in = led_term(world);
        while world.at < end {
            world.run_until(world.at + LOOKS_EVERY);
            let is_excused = world
                .trial
                .referee()
                .is_some_and(|referee| standard.excuses(referee));
            if world.trial.found_at().is_some() || is_excused || world.trial.holds(&what) {
                return false;
            }
            // A new leader without a no-op commits the write only with one of its own term (§5.4.2).
            let client = ClientId(world.scenario.clients + 1);
            let is_answered = || world.trial.holds(&Expected::Client(client, Ending::Ok));
            if self == Probe::Write && led_term(world) > asked_in && is_answered() {
                asked_in = led_term(world);
                self.ask(world, time);
            }
        }
        Timed::new(world.at, Command::End).add_to(&mut world.scenario.script);
        world.scenario.expects.push(Expect { what, at: None });
        true
    }

    /// A new client asks, again and again. Returns what should follow.
    fn ask(self, world: &mut SmallWorld, time: Duration) -> Expected {
        let client = ClientId(world.scenario.clients + 1);
        let (key, value) = ("done".into(), "1".into());
        let (operation, what) = match self {
            Probe::Read => {
                let mode = ReadMode::ReadIndex;
                (
                    Operation::Read { key, mode },
                    Expected::Client(client, Ending::Ok),
                )
            }
            Probe::Write => {
                let (fact, on) = (Fact::State("done".into(), "1".into()), Vec::new());
                (Operation::Put { key, value }, Expected::Servers { fact, on })
            }
        };
        world.act(Command::Clients(client.0, None));
        world.act(Command::Set(Setting::ClientRetry(Some(Duration::millis(400)))));
        let (via, within) = (world.trial.world().leader(), Some(time));
        world.act(Command::Client {
            client,
            operation,
            via,
            within,
            words: None,
        });
        what
    }

    /// Shortens the faults of a tour that is stuck, and adds its end.
    pub(crate) fn shrink(self, faults: &Scenario, standard: &Standard, work: &mut u64) -> Option<Scenario> {
        let ended = |faults: &Scenario, work: &mut u64| {
            let mut scenario = faults.clone();
            scenario.script.retain(|timed| timed.command != Command::End);
            let last = scenario.script.last().map_or(WorldTime(0), |timed| timed.at);
            let trial = Trial::refereed(&scenario, standard.clone());
            let mut world = SmallWorld::with(trial, scenario, ScenarioRng::for_search(0, 0));
            world.run_until(last);
            let is_stuck = self.is_stuck(&mut world, standard);
            *work += world.trial.steps;
            is_stuck.then_some((world.scenario, last))
        };
        let shortest = shrink_while(faults, None, &mut |shorter| {
            let (_, last) = is_worth_a_try(shorter, faults, *work).then(|| ended(shorter, work))??;
            Some(last)
        })?;
        Some(ended(&shortest, work)?.0)
    }
}

fn led_term(world: &SmallWorld) -> Option<Term> {
    let leader = world.trial.world().leader()?;
    Some(world.trial.referee()?.memory(leader)?.term)
}

/// Ends the faults that the script of a world has.
fn calm(world: &mut SmallWorld) {
    let mut cures = Vec::new();
    for timed in &world.scenario.script {
        let cure = match &timed.command {
            Command::Partition(_) | Command::Isolate(_) | Command::Cut(_) => Command::Heal,
            Command::Fault(..) => Command::Fault(Fault::Restart, world.servers()),
            Command::Load { client, .. } => Command::LoadStop(*client),
            Command::Set(Setting::Latency(..)) => Command::Set(Setting::Latency(
                Scope::All,
                Span::exactly(Duration::millis(10)).into(),
            )),
            _ => continue,
        };
        if !cures.contains(&cure) {
            cures.push(cure);
        }
    }
    cures.into_iter().for_each(|cure| world.act(cure));
}

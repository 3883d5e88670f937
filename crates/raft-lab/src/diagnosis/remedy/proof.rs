//! Tries whether clients are better off with a proposal. Each trial goes on after the end of the run, while a client writes.

use super::measure::RunPair;
use super::proposal::When;
use crate::diagnosis::lines::as_one_run;
use crate::diagnosis::mechanism::Mechanism;
use crate::diagnosis::service::{Effect, Period, Service, Spell};
use crate::diagnosis::totals::Totals;
use crate::diagnosis::trial::{Budget, TooLong, Trial};
use crate::diagnosis::trouble::Trouble;
use crate::diagnosis::words::{ms, quoted};
use raft_core::Duration;
use raft_scenario::{Command, Load, LoadKind, Pace, Scenario, Setting, Settings, Timed, limits};
use raft_session::Run;
use raft_trace::{ClientId, Property, WorldTime};
use std::collections::{BTreeMap, BTreeSet};

/// With so many seeds a proposal must help. The first is the scenario's own.
const SEEDS: u64 = 3;
/// A trial goes on after the end of the run for at least this time,
const SHORTEST_SEQUEL: Duration = Duration::secs(5);
/// and for so many election timeouts.
const TIMEOUTS_OF_SEQUEL: u64 = 10;
/// So many answers more or less are chance.
const FEW_ANSWERS: u64 = 2;

/// What a proposal achieves.
pub(super) struct Gain {
    /// `1 election instead of 79`
    pub(super) text: String,
    /// The properties that it violates with any of the seeds, and that hold without it.
    pub(super) violated: Vec<Property>,
}

/// The trials for the remedies of one run.
pub(super) struct Proof {
    /// The scenario until the end of the run, and then its clients' loads.
    scenario: Scenario,
    until: WorldTime,
    ending: Ending,
    /// How long a trial goes on after the end of the run.
    sequel: Duration,
    budget: Budget,
    /// The run just before its end, from where actions go on.
    present: Option<Trial>,
    /// The trials without a remedy: whether their seed takes over only at the end of the run, and which seed that is.
    unchanged: BTreeMap<(bool, u64), Attempt>,
    /// The totals without a remedy and with the scenario's seed: whether the further loads run, and until when.
    baselines: BTreeMap<(bool, WorldTime), Totals>,
}

/// Where the figures of a run stop. Those of its trials must stop at the same point.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Ending {
    /// At its `end`: after the commands of that instant, but before its messages and timers.
    Command,
    /// At its last event, because it is complete and has no `end`.
    LastEvent,
    /// After all events up to a given time.
    Playhead,
}

/// A trial, and its totals at the end of the run.
pub(super) struct Attempt {
    pub(super) trial: Trial,
    pub(super) at_end: Totals,
}

impl Proof {
    pub(super) fn new(
        scenario: &Scenario,
        run: &Run,
        until: WorldTime,
        troubles: &[Trouble],
        budget: Budget,
    ) -> Proof {
        let end = scenario.ends_at();
        let has_end = scenario
            .script
            .last()
            .is_some_and(|timed| timed.command == Command::End);
        let is_complete = until == run.now() && run.world().next_at().is_none_or(|at| at > end);
        let (ending, until) = if has_end && until == end {
            (Ending::Command, end)
        } else if is_complete && until <= end {
            (Ending::LastEvent, end)
        } else {
            (Ending::Playhead, until)
        };
        let mut scenario = as_one_run(scenario);
        scenario
            .script
            .retain(|timed| timed.at <= until && timed.command != Command::End);
        let longest = Settings::of(&scenario).election_timeouts().max;
        let sequel = SHORTEST_SEQUEL.max(Duration(TIMEOUTS_OF_SEQUEL * longest.0));
        let loads = further_loads(&scenario, troubles, sequel);
        scenario.script.extend(
            loads
                .into_iter()
                .map(|load| Timed::new(until + Duration(1), load)),
        );
        Proof {
            scenario,
            until,
            ending,
            sequel,
            budget,
            present: None,
            unchanged: BTreeMap::new(),
            baselines: BTreeMap::new(),
        }
    }

    /// What these commands achieve with the scenario's seed. `None` unless clients are better off with every seed.
    pub(super) fn gain(
        &mut self,
        trouble: &Trouble,
        commands: &[Command],
        when: &When,
    ) -> Result<Option<Gain>, TooLong> {
        let changed = when.apply(commands, &self.scenario, self.until);
        let is_action = *when == When::End;
        let mut gain = Gain {
            text: String::new(),
            violated: Vec::new(),
        };
        for other in 0..SEEDS {
            let mut with = self.attempt(&changed, is_action, other)?;
            if other == 0 && only_postpones(trouble, commands, &with.at_end) {
                return Ok(None);
            }
            let Some(end) = self.until_served(&mut with.trial, &trouble.clients)? else {
                return Ok(None);
            };
            let key = (is_action && other > 0, other);
            let without = match self.unchanged.remove(&key) {
                Some(known) => known,
                None => self.attempt(&self.scenario.clone(), is_action, other)?,
            };
            let without = self.unchanged.entry(key).or_insert(without);
            without.trial.advance_to_just_before(end, &mut self.budget)?;
            let comparison = Comparison {
                trouble,
                with: with.trial.service(),
                without: without.trial.service(),
                period: if is_action { self.until } else { WorldTime(0) }..end,
                at_end: RunPair {
                    with: &with.at_end,
                    without: &without.at_end,
                    since: None,
                },
                until: self.until,
                is_action,
                changes_timeouts: commands
                    .iter()
                    .any(|command| matches!(command, Command::Set(Setting::ElectionTimeout(..)))),
            };
            if !comparison.is_better(other == 0) {
                return Ok(None);
            }
            let before = without.trial.violated(end);
            for property in with.trial.violated(end) {
                if !before.contains(&property) && !gain.violated.contains(&property) {
                    gain.violated.push(property);
                }
            }
            if other == 0 {
                let mut text = comparison.at_end.improvement(trouble);
                // An action shows only after the end of the run. So may a longer timeout, if the run is short.
                if is_action || text.is_none() && trouble.lasts {
                    text = self.result_after_sequel(trouble, commands, when, &with)?;
                }
                let Some(text) = text else { return Ok(None) };
                gain.text = text;
            }
        }
        Ok(Some(gain))
    }

    /// The numbers for as long as this attempt went on. If they depend on further loads, the text names these.
    fn result_after_sequel(
        &mut self,
        trouble: &Trouble,
        commands: &[Command],
        when: &When,
        Attempt { trial, at_end }: &Attempt,
    ) -> Result<Option<String>, TooLong> {
        let end = trial.until();
        let loads = self.scenario.script.iter().filter(|timed| timed.at > self.until);
        let loads: Vec<String> = loads.map(|timed| timed.command.to_string()).collect();
        // An outage shows without clients.
        let keeps_loads = loads.is_empty() || trouble.effect != Effect::NoLeader;
        let with = if keeps_loads {
            trial.totals()
        } else {
            self.totals_after(commands, when, false, end)?
        };
        let key = (keeps_loads, end);
        if !self.baselines.contains_key(&key) {
            let totals = match self.unchanged.get(&(false, 0)) {
                Some(known) if keeps_loads && known.trial.until() == end => known.trial.totals(),
                _ => self.totals_after(&[], &When::End, keeps_loads, end)?,
            };
            self.baselines.insert(key, totals);
        }
        // Time passes between the last event and the action.
        let since = match (&self.present, self.ending) {
            (Some(present), Ending::LastEvent) => &present.totals(),
            _ => at_end,
        };
        let runs = RunPair {
            with: &with,
            without: &self.baselines[&key],
            since: (*when == When::End).then_some(since),
        };
        let mut period = match when {
            When::End => format!("in the next {}", ms(end - self.until)),
            _ => format!("if the run goes on for another {}", ms(end - self.until)),
        };
        if keeps_loads && !loads.is_empty() {
            period = format!("{period} with {}", quoted(loads.join("; ")));
        }
        Ok(runs.improvement(trouble).map(|text| format!("{period}, {text}")))
    }

    /// The totals at the time `end`, with these commands.
    fn totals_after(
        &mut self,
        commands: &[Command],
        when: &When,
        keeps_loads: bool,
        end: WorldTime,
    ) -> Result<Totals, TooLong> {
        let mut scenario = self.scenario.clone();
        scenario
            .script
            .retain(|timed| keeps_loads || timed.at <= self.until);
        let changed = when.apply(commands, &scenario, self.until);
        let mut trial = self
            .attempt(&changed, *when == When::End, 0)?
            .trial
            .without_checks();
        trial.advance_to_just_before(end, &mut self.budget)?;
        Ok(trial.totals())
    }

    /// The run with these commands and its own seed, up to its end.
    pub(super) fn until_end(&mut self, commands: &[Command], when: &When) -> Result<Attempt, TooLong> {
        let changed = when.apply(commands, &self.scenario, self.until);
        self.attempt(&changed, *when == When::End, 0)
    }

    /// The same, but actions at the end have just been carried out.
    pub(super) fn trial(&mut self, commands: &[Command], when: &When) -> Result<Trial, TooLong> {
        let mut trial = self.until_end(commands, when)?.trial;
        trial.advance(self.until + Duration(1), &mut self.budget)?;
        Ok(trial)
    }

    /// A trial at the end of the run. For an action, another seed takes over only there, because the action is about this very state.
    fn attempt(&mut self, scenario: &Scenario, is_action: bool, other: u64) -> Result<Attempt, TooLong> {
        let seed = scenario.seed.wrapping_add(other);
        let mut trial = if is_action {
            let present = self.present.get_or_insert_with(|| Trial::checked(&self.scenario));
            present.advance_to_just_before(self.until, &mut self.budget)?;
            present.branch(&scenario.script)
        } else {
            Trial::checked(&Scenario {
                seed,
                ..scenario.clone()
            })
        };
        let at_end = self.advance_to_end(&mut trial, &scenario.script)?;
        trial.reseed(seed);
        Ok(Attempt { trial, at_end })
    }

    /// Runs a trial with this script to the end of the run. Returns the totals that a run of its own would report.
    fn advance_to_end(&mut self, trial: &mut Trial, script: &[Timed]) -> Result<Totals, TooLong> {
        if self.ending != Ending::Command {
            trial.advance(self.until, &mut self.budget)?;
            return Ok(if self.ending == Ending::LastEvent {
                trial.totals_at_last_event()
            } else {
                trial.totals()
            });
        }
        trial.advance_to_just_before(self.until, &mut self.budget)?;
        let mut script = script.to_vec();
        script.retain(|timed| timed.at <= self.until);
        script.push(Timed::new(self.until, Command::End));
        let mut ended = trial.branch(&script);
        ended.advance(self.until, &mut self.budget)?;
        trial.advance(self.until, &mut self.budget)?;
        Ok(ended.totals())
    }

    /// Lets a trial go on, and once more if clients wait at its end. Returns the end, or `None` if they still wait.
    pub(super) fn until_served(
        &mut self,
        trial: &mut Trial,
        clients: &[ClientId],
    ) -> Result<Option<WorldTime>, TooLong> {
        for sequels in 1..=2 {
            let end = self.until + Duration(sequels * self.sequel.0);
            trial.advance_to_just_before(end, &mut self.budget)?;
            let service = trial.service();
            let lately = WorldTime(end.0 - self.sequel.0 / 4)..end;
            let is_answered = |clients: &[ClientId]| service.answers(clients, &lately) > 0;
            let waits = |spell: &Spell| spell.lasts && spell.stops(clients);
            if is_answered(&[]) && clients.chunks(1).all(is_answered) && !service.spells.iter().any(waits) {
                return Ok(Some(end));
            }
        }
        Ok(None)
    }
}

/// Whether rarer snapshots merely spare the follower its snapshot in this run. That says nothing about the next time that it needs one.
fn only_postpones(trouble: &Trouble, commands: &[Command], with: &Totals) -> bool {
    let follower = trouble.mechanism.follower().and_then(|id| with.servers.get(&id));
    matches!(commands, [Command::Set(Setting::SnapshotEvery(_))])
        && follower.is_some_and(|server| !server.needed_snapshot)
}

/// Loads for the clients in trouble that have none at the end of the scenario. If no client has one then, a new client gets one.
fn further_loads(scenario: &Scenario, troubles: &[Trouble], sequel: Duration) -> Vec<Command> {
    let mut busy = BTreeSet::new();
    for timed in &scenario.script {
        match &timed.command {
            Command::Load {
                client,
                load:
                    Load {
                        pace: Pace::Every { time, .. } | Pace::After(time),
                        ..
                    },
            } if 8 * time.0 <= sequel.0 => busy.insert(*client),
            Command::Load { client, .. } | Command::LoadStop(client) => busy.remove(client),
            _ => false,
        };
    }
    let in_trouble = troubles.iter().flat_map(|trouble| &trouble.clients);
    let mut idle: BTreeSet<ClientId> = in_trouble
        .filter(|client| !busy.contains(client))
        .copied()
        .collect();
    let mut commands = Vec::new();
    if busy.is_empty() && idle.is_empty() {
        let count = limits::CLIENTS.min(scenario.world().clients + 1);
        commands.push(Command::Clients(count, None));
        idle.insert(ClientId(count));
    }
    let load = Load::every(LoadKind::Put, Duration(sequel.0 / 50));
    commands.extend(idle.into_iter().map(|client| Command::Load {
        client,
        load: load.clone(),
    }));
    commands
}

/// What the clients get in two trials with the same seed.
struct Comparison<'a> {
    trouble: &'a Trouble,
    with: Service,
    without: Service,
    /// From when the proposal acts to the end of the trials.
    period: Period,
    /// The totals at the end of the run.
    at_end: RunPair<'a>,
    /// The end of the run.
    until: WorldTime,
    is_action: bool,
    changes_timeouts: bool,
}

impl Comparison<'_> {
    /// Whether the proposal removes a good part of the trouble, and costs no answers: neither in all, nor towards the end of the trials.
    /// Another seed than the scenario's `own` need not have the trouble.
    fn is_better(&self, own: bool) -> bool {
        let late = WorldTime(self.until.0.midpoint(self.period.end.0))..self.period.end;
        let keeps = |period: &Period, percent: u64| {
            let (with, without) = (self.with.answers(&[], period), self.without.answers(&[], period));
            100 * (with + FEW_ANSWERS) >= percent * without
        };
        let (gain, stake) = self.gain_and_stake(own);
        let share = match self.trouble.mechanism {
            _ if self.is_action => 2,
            // Nothing serves clients while these disks hang. A setting can only spare them the election afterwards.
            Mechanism::SilentFollowers { .. } => 10,
            _ => 3,
        };
        keeps(&self.period, 95)
            && keeps(&late, 80)
            && share * gain >= stake
            && (!own || stake > 0 && self.is_noticed())
    }

    /// How much the proposal wins, and how much there is to win. Both are answers for too few answers, and otherwise µs.
    fn gain_and_stake(&self, own: bool) -> (u64, u64) {
        let Comparison { trouble, period, .. } = self;
        if let Some((got, expected)) = trouble.answers {
            let (with, without) = self.answers(period);
            let stake = match self.is_action {
                true => without + 2 * FEW_ANSWERS,
                false => expected.saturating_sub(got) * u64::from(own),
            };
            return (with.saturating_sub(without), stake);
        }
        let (with, without) = self.time_lost(period);
        let stake = match self.is_action {
            true => without,
            false => self.without.time_of(&trouble.period(), |spell| {
                spell.effect == trouble.effect
                    && spell.concerns(&trouble.clients)
                    && trouble.is_on_same_server(spell)
            }),
        };
        let mut gain = without.0.saturating_sub(with.0);
        if trouble.effect == Effect::NoLeader && self.changes_timeouts && !trouble.lasts {
            // With longer timeouts, a longer outage counts as ordinary and has no spell.
            let RunPair { with, without, .. } = self.at_end;
            gain = gain.min(
                without
                    .without_working_leader
                    .0
                    .saturating_sub(with.without_working_leader.0),
            );
        }
        (gain, stake.0)
    }

    /// Whether clients get more answers or wait less, if they asked during the trouble. A follower that stays behind costs them nothing.
    fn is_noticed(&self) -> bool {
        let (with, without) = self.answers(&self.period);
        let (meanwhile, _) = self.answers(&(self.trouble.first..self.until));
        let waits_less = self.at_end.halves_wait();
        with > without
            || waits_less
            || self.trouble.effect == Effect::Behind
            || !self.is_action && meanwhile == 0
    }

    /// The answers of the clients in trouble, with the proposal and without it.
    fn answers(&self, period: &Period) -> (u64, u64) {
        let of = |service: &Service| service.answers(&self.trouble.clients, period);
        (of(&self.with), of(&self.without))
    }

    /// For how long these clients are not served, or a follower stays behind.
    fn time_lost(&self, period: &Period) -> (Duration, Duration) {
        let counts = |spell: &Spell| match self.trouble.effect {
            Effect::Behind => spell.effect == Effect::Behind && self.trouble.is_on_same_server(spell),
            _ => spell.stops(&self.trouble.clients),
        };
        (
            self.with.time_of(period, counts),
            self.without.time_of(period, counts),
        )
    }
}

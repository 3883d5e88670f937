//! Tries whether clients are better off with a proposal. Each trial goes on after the end of the run, while a client writes.

use super::When;
use crate::diagnosis::lines::as_one_run;
use crate::diagnosis::service::{Period, Service, Spell};
use crate::diagnosis::trial::{Budget, TooLong, Trial};
use crate::diagnosis::words::{ms, plural};
use crate::diagnosis::{Effect, Mechanism, Trouble};
use crate::experiments::Figures;
use raft_core::Duration;
use raft_scenario::{Command, Load, LoadKind, Pace, Scenario, Settings, Timed, limits};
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
    /// How long a trial goes on after that.
    sequel: Duration,
    budget: Budget,
    /// The run at its end, from where actions go on.
    present: Option<Trial>,
    /// The trials without a remedy: whether their seed takes over only at the end of the run, and which seed that is.
    unchanged: BTreeMap<(bool, u64), Attempt>,
}

/// A trial, and its figures at the end of the run.
struct Attempt {
    trial: Trial,
    figures: Option<Figures>,
}

impl Proof {
    pub(super) fn new(scenario: &Scenario, until: WorldTime, troubles: &[Trouble], budget: Budget) -> Proof {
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
            sequel,
            budget,
            present: None,
            unchanged: BTreeMap::new(),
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
            let Some(end) = self.until_served(&mut with.trial, &trouble.clients)? else {
                return Ok(None);
            };
            let key = (is_action && other > 0, other);
            let without = match self.unchanged.remove(&key) {
                Some(known) => known,
                None => self.attempt(&self.scenario.clone(), is_action, other)?,
            };
            let without = self.unchanged.entry(key).or_insert(without);
            without.trial.advance(end, &mut self.budget)?;
            let comparison = Comparison {
                trouble,
                with: with.trial.service(),
                without: without.trial.service(),
                period: if is_action { self.until } else { WorldTime(0) }..end,
                figures: with.figures.as_ref().zip(without.figures.as_ref()),
                until: self.until,
                is_action,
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
                gain.text = comparison.text();
            }
        }
        Ok(Some(gain))
    }

    /// The run with these commands and its own seed, up to its end. Actions at the end have just been carried out.
    pub(super) fn trial(&mut self, commands: &[Command], when: &When) -> Result<Trial, TooLong> {
        let changed = when.apply(commands, &self.scenario, self.until);
        let mut trial = self.attempt(&changed, *when == When::End, 0)?.trial;
        trial.advance(self.until + Duration(1), &mut self.budget)?;
        Ok(trial)
    }

    /// A trial at the end of the run. For an action, another seed takes over only there, because the action is about this very state.
    fn attempt(&mut self, scenario: &Scenario, is_action: bool, other: u64) -> Result<Attempt, TooLong> {
        let seed = scenario.seed.wrapping_add(other);
        let trial = if is_action {
            let present = self.present.get_or_insert_with(|| Trial::checked(&self.scenario));
            present.advance(self.until, &mut self.budget)?;
            let mut trial = present.branch(&scenario.script);
            trial.reseed(seed);
            trial
        } else {
            let mut trial = Trial::checked(&Scenario {
                seed,
                ..scenario.clone()
            });
            trial.advance(self.until, &mut self.budget)?;
            trial
        };
        let figures = trial.figures();
        Ok(Attempt { trial, figures })
    }

    /// Lets a trial go on, and once more if clients wait at its end. Returns the end, or `None` if they still wait.
    pub(super) fn until_served(
        &mut self,
        trial: &mut Trial,
        clients: &[ClientId],
    ) -> Result<Option<WorldTime>, TooLong> {
        for sequels in 1..=2 {
            let end = self.until + Duration(sequels * self.sequel.0);
            trial.advance(end, &mut self.budget)?;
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
        commands.push(Command::Clients(count));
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
    /// The figures at the end of the run, with the proposal and without it.
    figures: Option<(&'a Figures, &'a Figures)>,
    /// The end of the run.
    until: WorldTime,
    is_action: bool,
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
                spell.effect == trouble.effect && spell.concerns(&trouble.clients)
            }),
        };
        (without.0.saturating_sub(with.0), stake.0)
    }

    /// Whether clients get more answers or wait less, if they asked during the trouble. A follower that stays behind costs them nothing.
    fn is_noticed(&self) -> bool {
        let (with, without) = self.answers(&self.period);
        let (meanwhile, _) = self.answers(&(self.trouble.first..self.until));
        let waits_less = self.figures.and_then(shorter_gap).is_some();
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
            Effect::Behind => spell.effect == Effect::Behind,
            _ => spell.stops(&self.trouble.clients),
        };
        (
            self.with.time_of(period, counts),
            self.without.time_of(period, counts),
        )
    }

    /// `1 election instead of 79, 190 ms without a leader instead of 4474 ms`.
    fn text(&self) -> String {
        let told = if self.is_action {
            self.period.clone()
        } else {
            WorldTime(0)..self.until
        };
        let ((answers, before), (lost, lost_before)) = (self.answers(&told), self.time_lost(&told));
        let (lost, lost_before) = (ms(lost), ms(lost_before));
        let main = match self.trouble.effect {
            Effect::Behind => format!("a follower stays behind for {lost} instead of {lost_before}"),
            Effect::NoLeader if self.is_action => format!("{lost} without service instead of {lost_before}"),
            _ if answers > before => format!("{} instead of {before}", plural(answers, "answer")),
            _ => format!("{lost} without service instead of {lost_before}"),
        };
        if self.is_action {
            return format!("in the next {}, {main}", ms(told.end - told.start));
        }
        let parts = self.figures.map(better_figures).unwrap_or_default();
        if parts.is_empty() || self.trouble.effect == Effect::FewAnswers {
            main
        } else {
            parts.join(", ")
        }
    }
}

/// The figures that are much better with a proposal than without it.
fn better_figures((with, without): (&Figures, &Figures)) -> Vec<String> {
    let mut parts = Vec::new();
    if let (Some(with), Some(without)) = (&with.raft, &without.raft) {
        if halves(with.elections, without.elections) {
            parts.push(format!(
                "{} instead of {}",
                plural(with.elections, "election"),
                without.elections
            ));
        }
        let (now, before) = (with.without_leader_us, without.without_leader_us);
        if halves(now, before) {
            parts.push(format!(
                "{} without a leader instead of {}",
                ms(Duration(now)),
                ms(Duration(before))
            ));
        }
    }
    if let Some((now, before)) = shorter_gap((with, without)) {
        parts.push(format!("no write for {} instead of {}", ms(now), ms(before)));
    }
    parts
}

/// The longest times without an acknowledged write, if a proposal halves that time.
fn shorter_gap((with, without): (&Figures, &Figures)) -> Option<(Duration, Duration)> {
    let (now, before) = with.longest_write_gap_us.zip(without.longest_write_gap_us)?;
    halves(now, before).then_some((Duration(now), Duration(before)))
}

fn halves(now: u64, before: u64) -> bool {
    before > 0 && 2 * now <= before
}

//! Settings and steps that help, each tried in a run of its own.

use super::cure::{cure, rules_off, with_rules};
use super::steps::{steps, try_step};
use super::trial::Trial;
use super::words::ms;
use super::{Cause, Diagnosis, Effect, Measured, Trouble};
use crate::experiments::Figures;
use raft_core::{Duration, Span};
use raft_scenario::{Command, Fault, Scenario, Scope, Setting, Settings, Storage};
use raft_trace::{Violation, WorldTime};

/// How many troubles are worth a search for remedies.
const MOST_TROUBLES: usize = 3;
/// A gap between writes may be longer by so many µs.
const SHORT_GAP: u64 = 100_000;

/// Something that helps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    /// Commands as in a scenario, without a time: `set pre-vote on`, `crash S1`.
    pub commands: String,
    /// Whether it is a setting that would have helped from the start. Otherwise it is a step that helps now.
    pub is_setting: bool,
    /// What happens with it: `1 election instead of 79`.
    pub result: String,
    /// What it can destroy, in a few sentences.
    pub risk: Option<String>,
}

/// How much a remedy changes, least first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Change {
    /// It switches on a rule of Raft that the scenario has switched off.
    Rule,
    /// It ends a fault.
    Repair,
    /// It changes what servers do, but none of their times and sizes.
    Switch,
    /// It changes a time or a size. That has a price: longer timeouts delay every change of leader.
    Amount,
    /// It stops a server.
    Stop,
    /// It makes a new cluster.
    Recovery,
}

impl Change {
    fn of(command: &Command) -> Change {
        match command {
            Command::Set(Setting::Rule(..)) => Change::Rule,
            Command::Set(
                Setting::PreVote(_) | Setting::CheckQuorum(_) | Setting::Storage(_) | Setting::Noop(_),
            ) => Change::Switch,
            Command::Set(_) => Change::Amount,
            Command::Fault(Fault::Crash, _) => Change::Stop,
            Command::Recover(_) => Change::Recovery,
            _ => Change::Repair,
        }
    }

    /// The largest change among these commands, and their number.
    fn of_all(commands: &[Command]) -> (Option<Change>, usize) {
        (commands.iter().map(Change::of).max(), commands.len())
    }
}

/// Runs a scenario with settings and steps that may remove the violations and what the diagnosis found. Returns those that do, the smallest
/// change first. `figures` and `violations` are those of the run until this time. All trials together have at most `budget` events.
#[must_use]
pub fn remedies(
    scenario: &Scenario,
    until: WorldTime,
    diagnosis: &Diagnosis,
    (figures, violations): (&Figures, &[Violation]),
    budget: u64,
) -> Vec<Remedy> {
    let mut left = budget;
    let cure = cure(scenario, until, violations, &mut left);
    let mut found = Vec::from_iter(cure.map(|cure| ((None, 0), cure)));
    let is_known = |found: &[(_, Remedy)], commands: &[Command]| {
        let commands = text(commands.iter().cloned());
        found.iter().any(|(_, remedy)| remedy.commands == commands)
    };
    for trouble in diagnosis.troubles.iter().take(MOST_TROUBLES) {
        for (commands, changed) in changed_scenarios(scenario, until, trouble) {
            if is_known(&found, &commands) {
                break;
            }
            let Some(with) = Trial::of(&changed, WorldTime(0), until, &mut left) else {
                continue;
            };
            let is_slower = gap_of(&with.figures) > gap_of(figures) + SHORT_GAP;
            if helps(trouble, diagnosis, &with) && !is_slower {
                let remedy = Remedy {
                    commands: text(commands.iter().cloned()),
                    is_setting: true,
                    result: comparison(&with, figures, trouble),
                    risk: None,
                };
                found.push((Change::of_all(&commands), remedy));
                break;
            }
        }
        for commands in steps(trouble, &diagnosis.quorum) {
            if !is_known(&found, &commands) {
                let remedy = try_step(
                    (scenario, until),
                    (trouble, &diagnosis.quorum),
                    &commands,
                    &mut left,
                );
                found.extend(remedy.map(|remedy| (Change::of_all(&commands), remedy)));
            }
        }
    }
    found.sort_by_key(|(change, _)| *change);
    found.into_iter().map(|(_, remedy)| remedy).collect()
}

/// The scenario with each change that may remove this cause, the smallest change first.
fn changed_scenarios(
    scenario: &Scenario,
    until: WorldTime,
    trouble: &Trouble,
) -> impl Iterator<Item = (Vec<Command>, Scenario)> {
    let rules = rules_off(scenario, until).into_iter().map(|rule| {
        let command = Command::Set(Setting::Rule(rule, true));
        (vec![command], with_rules(scenario, &[rule]))
    });
    rules.chain(settings(scenario, trouble).into_iter().map(|settings| {
        let mut changed = scenario.clone();
        changed.settings.extend(&settings);
        (settings.into_iter().map(Command::Set).collect(), changed)
    }))
}

/// The longest time in µs without an acknowledged write.
fn gap_of(figures: &Figures) -> u64 {
    figures.longest_write_gap_us.unwrap_or_default()
}

/// Whether this removes at least a third of the harm that one trouble did, and adds no other.
fn helps(trouble: &Trouble, before: &Diagnosis, after: &Trial) -> bool {
    // Nothing serves clients while these disks hang. What can help is to keep the leader.
    let keeps_leader = after.harm(|effect| effect == Effect::NoLeader).0 * 2 <= trouble.total.0;
    if matches!(trouble.cause, Cause::SilentFollowers { .. }) && keeps_leader {
        return true;
    }
    let total: u64 = before.troubles.iter().map(|trouble| trouble.total.0).sum();
    after.harm(|_| true).0 + trouble.total.0.div_ceil(3).max(1) <= total
}

/// Commands as in a scenario, on one line.
pub(super) fn text(commands: impl Iterator<Item = Command>) -> String {
    commands
        .map(|command| command.to_string())
        .collect::<Vec<_>>()
        .join("; ")
}

/// The settings that may remove this cause, the smallest change first. Some only help together.
fn settings(scenario: &Scenario, trouble: &Trouble) -> Vec<Vec<Setting>> {
    let now = Settings::of(scenario);
    let longer = longer_timeout(now.election_timeouts(), &trouble.measured);
    let (pre_vote, check_quorum) = (Setting::PreVote(true), Setting::CheckQuorum(true));
    let parallel = Setting::Storage(Storage::Parallel);
    let helpful = match &trouble.cause {
        cause if cause.is_disturbance() => vec![vec![pre_vote], vec![pre_vote, check_quorum]],
        Cause::SlowLinks
        | Cause::SlowDisks
        | Cause::VotersDisks { .. }
        | Cause::LostMessages
        | Cause::SplitVotes
        | Cause::LateReplies { .. } => vec![vec![longer]],
        Cause::SilentDisk { .. } | Cause::SilentFollowers { .. } => vec![vec![parallel], vec![longer]],
        Cause::NoOwnEntry { .. } => vec![vec![Setting::Noop(true)]],
        Cause::SlowReplication { .. } => vec![vec![Setting::Inflight(8)], vec![Setting::MaxEntries(1_000)]],
        Cause::RareHeartbeats => {
            let more_often = round_down(Duration(now.election_timeouts().min.0 / 3));
            vec![vec![Setting::Heartbeat(more_often)], vec![longer]]
        }
        Cause::DeafLeader { .. } => vec![vec![check_quorum], vec![check_quorum, pre_vote]],
        Cause::HungDisk { .. } => vec![vec![parallel]],
        Cause::NotAsked { .. } | Cause::AskedServer { .. } => {
            let sooner = now.client_retry.map(|retry| round_down(Duration(retry.0 / 4)));
            vec![vec![Setting::ClientRetry(sooner)]]
        }
        Cause::NeverCatchesUp { .. } => {
            // The leader then removes entries more rarely than a snapshot takes.
            let rarer = now
                .snapshot_every
                .map(|every| every.saturating_mul(10).min(1_000_000));
            vec![vec![Setting::SnapshotEvery(rarer)]]
        }
        _ => Vec::new(),
    };
    // Each of them must change something.
    let changes = |setting: &Setting| {
        let mut with = now.clone();
        with.apply(setting);
        with != now
    };
    helpful
        .into_iter()
        .filter(|settings| settings.iter().all(changes))
        .collect()
}

/// An election timeout in which a vote can be asked for and counted twice.
fn longer_timeout(now: Span, measured: &Measured) -> Setting {
    let round = 2 * (measured.disk.0 + measured.link.0);
    let shortest = round_up(Duration((2 * round).max(2 * now.min.0).min(30_000_000)));
    Setting::ElectionTimeout(Scope::All, Span::new(shortest, Duration(2 * shortest.0)))
}

/// The next time of 1, 2, 3 or 5 times a power of ten.
fn round_up(time: Duration) -> Duration {
    let mut unit = 1_000;
    loop {
        let nice = [1, 2, 3, 5].into_iter().map(|digit| digit * unit);
        if let Some(found) = nice.into_iter().find(|nice| *nice >= time.0) {
            return Duration(found);
        }
        unit *= 10;
    }
}

/// The last such time before this one, and at least 1 ms.
fn round_down(time: Duration) -> Duration {
    let next = round_up(time);
    let before = [next.0 / 2, next.0 * 3 / 5, next.0 * 2 / 3, next.0];
    let fits = before.into_iter().filter(|nice| *nice <= time.0).max();
    Duration(fits.unwrap_or(next.0 / 2).max(1_000) / 1_000 * 1_000)
}

/// `1 election instead of 79, 190 ms without a leader instead of 4474 ms`
fn comparison(trial: &Trial, without: &Figures, trouble: &Trouble) -> String {
    let with = &trial.figures;
    let mut parts = Vec::new();
    if let (Some(with), Some(without)) = (&with.raft, &without.raft) {
        if 2 * with.elections <= without.elections {
            let noun = if with.elections == 1 {
                "election"
            } else {
                "elections"
            };
            parts.push(format!(
                "{} {noun} instead of {}",
                with.elections, without.elections
            ));
        }
        let (now, before) = (with.without_leader_us, without.without_leader_us);
        if 4 * now <= 3 * before {
            parts.push(format!(
                "{} without a leader instead of {}",
                ms(Duration(now)),
                ms(Duration(before))
            ));
        }
    }
    if let (Some(now), Some(before)) = (with.longest_write_gap_us, without.longest_write_gap_us)
        && 2 * now <= before
    {
        parts.push(format!(
            "no write for {} instead of {}",
            ms(Duration(now)),
            ms(Duration(before))
        ));
    }
    match parts.is_empty() {
        true => match trial.harm(|effect| effect == trouble.effect) {
            Duration(0) => "this does not happen".into(),
            left => format!("this lasts {} instead of {}", ms(left), ms(trouble.total)),
        },
        false => parts.join(", "),
    }
}

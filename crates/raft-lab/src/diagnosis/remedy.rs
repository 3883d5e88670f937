//! Settings and steps that help, each tried in a run of its own.

use super::quorum::{Away, Quorum};
use super::words::ms;
use super::{Cause, Diagnosis, Finding, Measured, Observer};
use crate::experiments::{Figures, RunFigures};
use crate::run::Run;
use raft_core::{Duration, NodeId, Span};
use raft_scenario::{Command, Fault, Scenario, Setting, Settings, Storage, Timed};
use raft_trace::WorldTime;

/// How many findings are worth a search for remedies.
const MOST_FINDINGS: usize = 3;
/// A gap between writes may be longer by so many µs.
const SHORT_GAP: u64 = 100_000;
/// How long a step is tried at least.
const SHORTEST_TRIAL: Duration = Duration::secs(2);

/// Something that helps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    /// Commands as in a scenario, without a time: `set pre-vote on`, `crash S1`.
    pub commands: String,
    /// Whether it is a setting that would have helped from the start. Otherwise it is a step that helps now.
    pub is_setting: bool,
    /// What happens with it: `1 election instead of 79`.
    pub result: String,
}

/// One run, or what follows after one.
struct Trial {
    figures: Figures,
    diagnosis: Diagnosis,
}

/// Runs a scenario with settings and steps that may remove what the diagnosis found, and returns those that do. `figures` are those of the
/// run until this time. All trials together have at most `budget` events.
#[must_use]
pub fn remedies(
    scenario: &Scenario,
    until: WorldTime,
    diagnosis: &Diagnosis,
    figures: &Figures,
    budget: u64,
) -> Vec<Remedy> {
    let mut left = budget;
    let mut found: Vec<Remedy> = Vec::new();
    for finding in diagnosis.findings.iter().take(MOST_FINDINGS) {
        for settings in settings(scenario, finding) {
            let commands = text(settings.iter().map(|setting| Command::Set(*setting)));
            if found.iter().any(|remedy| remedy.commands == commands) {
                break;
            }
            let mut changed = scenario.clone();
            changed.settings.extend(settings);
            let Some(with) = trial(&changed, WorldTime(0), until, &mut left) else {
                continue;
            };
            let is_slower = gap_of(&with.figures) > gap_of(figures) + SHORT_GAP;
            if helps(finding.total, diagnosis, &with.diagnosis) && !is_slower {
                let result = comparison(&with.figures, figures);
                found.push(Remedy {
                    commands,
                    is_setting: true,
                    result,
                });
                break;
            }
        }
        found.extend(step_now(scenario, until, finding, &mut left).filter(|step| !found.contains(step)));
    }
    found
}

/// The longest time in µs without an acknowledged write.
fn gap_of(figures: &Figures) -> u64 {
    figures.longest_write_gap_us.unwrap_or_default()
}

/// Whether this removes at least a third of the harm that one finding did, and adds no other.
fn helps(harm: Duration, before: &Diagnosis, after: &Diagnosis) -> bool {
    let total =
        |diagnosis: &Diagnosis| -> u64 { diagnosis.findings.iter().map(|finding| finding.total.0).sum() };
    total(after) + harm.0.div_ceil(3) <= total(before)
}

/// Commands as in a scenario, on one line.
fn text(commands: impl Iterator<Item = Command>) -> String {
    commands
        .map(|command| command.to_string())
        .collect::<Vec<_>>()
        .join("; ")
}

/// The settings that may remove this cause, the most likely ones first. Some only help together.
fn settings(scenario: &Scenario, finding: &Finding) -> Vec<Vec<Setting>> {
    let now = Settings::of(scenario);
    let longer = longer_timeout(now.election_timeout, &finding.measured);
    let (pre_vote, check_quorum) = (Setting::PreVote(true), Setting::CheckQuorum(true));
    let parallel = Setting::Storage(Storage::Parallel);
    let off = scenario.settings.iter().filter_map(|setting| match setting {
        Setting::Rule(rule, false) => Some(vec![Setting::Rule(*rule, true)]),
        _ => None,
    });
    let helpful = match &finding.cause {
        cause if cause.is_disturbance() => vec![vec![pre_vote], vec![pre_vote, check_quorum]],
        Cause::SlowLinks
        | Cause::SlowDisks
        | Cause::LostMessages
        | Cause::SplitVotes
        | Cause::LateReplies { .. } => vec![vec![longer]],
        Cause::SilentDisk { .. } => vec![vec![longer], vec![parallel]],
        Cause::RareHeartbeats => {
            let more_often = round_down(Duration(now.election_timeout.min.0 / 3));
            vec![vec![Setting::Heartbeat(more_often)], vec![longer]]
        }
        Cause::DeafLeader { .. } => vec![vec![check_quorum], vec![check_quorum, pre_vote]],
        Cause::HungDisk { .. } => vec![vec![parallel]],
        Cause::NotAsked { .. } => {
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
    let all = off.chain(helpful);
    all.filter(|settings| settings.iter().all(changes)).collect()
}

/// An election timeout in which a vote can be asked for and counted twice.
fn longer_timeout(now: Span, measured: &Measured) -> Setting {
    let round = 2 * (measured.disk.0 + measured.link.0);
    let shortest = round_up(Duration((2 * round).max(2 * now.min.0).min(30_000_000)));
    Setting::ElectionTimeout(Span::new(shortest, Duration(2 * shortest.0)))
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

/// The step that may help now, if it does.
fn step_now(scenario: &Scenario, until: WorldTime, finding: &Finding, left: &mut u64) -> Option<Remedy> {
    let commands = steps(finding);
    if commands.is_empty() {
        return None;
    }
    let longest = Settings::of(scenario).election_timeout.max;
    let end = until + SHORTEST_TRIAL.max(Duration(10 * longest.0));
    let mut without = scenario.clone();
    without
        .script
        .retain(|timed| timed.at <= until && !matches!(timed.command, Command::End));
    without.expects.clear();
    let mut with = without.clone();
    let at = until + Duration::micros(1);
    with.script
        .extend(commands.iter().cloned().map(|command| Timed::new(at, command)));
    for scenario in [&mut without, &mut with] {
        scenario.script.push(Timed::new(end, Command::End));
    }
    let (before, after) = (
        trial(&without, until, end, left)?,
        trial(&with, until, end, left)?,
    );
    let harm = |trial: &Trial| -> u64 {
        trial
            .diagnosis
            .findings
            .iter()
            .map(|finding| finding.total.0)
            .sum()
    };
    if harm(&before) == 0 || 2 * harm(&after) > harm(&before) {
        return None;
    }
    Some(Remedy {
        commands: text(commands.into_iter()),
        is_setting: false,
        result: format!(
            "in the next {}, {} without service instead of {}",
            ms(end - until),
            ms(Duration(harm(&after))),
            ms(Duration(harm(&before)))
        ),
    })
}

/// The steps that remove a cause that lasts.
fn steps(finding: &Finding) -> Vec<Command> {
    match &finding.cause {
        Cause::Removed { server } => vec![Command::Fault(Fault::Crash, vec![*server])],
        Cause::NoMajority { quorum } if finding.lasts => bring_back(quorum),
        Cause::HungDisk { leader } if finding.lasts => vec![Command::Fault(Fault::Crash, vec![*leader])],
        Cause::DeafLeader { .. } | Cause::ClientsCutOff { .. } if finding.lasts => vec![Command::Heal],
        _ => Vec::new(),
    }
}

fn bring_back(quorum: &Quorum) -> Vec<Command> {
    let those = |because| -> Vec<NodeId> {
        let missing = quorum.missing.iter().filter(|missing| missing.because == because);
        missing.map(|missing| missing.server).collect()
    };
    let commands = [
        Command::Fault(Fault::Restart, those(Away::Down)),
        Command::Fault(Fault::Resume, those(Away::Paused)),
    ];
    let names_servers = |command: &Command| matches!(command, Command::Fault(_, ids) if !ids.is_empty());
    let heal = (!those(Away::CutOff).is_empty()).then_some(Command::Heal);
    commands.into_iter().filter(names_servers).chain(heal).collect()
}

/// Runs a scenario and looks at what happens from one time to another. `None`: it takes more events than are left.
fn trial(scenario: &Scenario, from: WorldTime, until: WorldTime, left: &mut u64) -> Option<Trial> {
    let mut run = Run::unchecked(scenario).with_max_events(*left);
    let (mut figures, mut observer) = (RunFigures::default(), Observer::default());
    let mut before = None;
    run.observe_until(until, |event| {
        if before.is_none() && event.at > from {
            before = observer.until(from);
        }
        figures.observe(event);
        observer.observe(event);
    });
    *left = left.saturating_sub(run.events());
    if run.limit().is_some() {
        return None;
    }
    let mut diagnosis = observer.until(until)?;
    if from > WorldTime(0) {
        diagnosis.subtract(&before?);
    }
    Some(Trial {
        figures: figures.until(until),
        diagnosis,
    })
}

/// `1 election instead of 79, 190 ms without a leader instead of 4474 ms`
fn comparison(with: &Figures, without: &Figures) -> String {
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
        true => "this does not happen".into(),
        false => parts.join(", "),
    }
}

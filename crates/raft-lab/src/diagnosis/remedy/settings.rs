//! Settings that would have helped from the start.

use super::proposal::{Proposal, When};
use crate::diagnosis::diagnose::Diagnosis;
use crate::diagnosis::lines::ScenarioLine;
use crate::diagnosis::mechanism::{Measured, Mechanism};
use crate::diagnosis::service::Effect;
use crate::diagnosis::trouble::Trouble;
use raft_core::{Duration, Repair, Rule, Span};
use raft_scenario::{Command, Scenario, Scope, Setting, Settings, Storage, limits};
use raft_trace::WorldTime;

/// The rules and settings that may prevent this trouble, the smallest change first. Some only help together.
pub(super) fn proposals(scenario: &Scenario, diagnosis: &Diagnosis, trouble: &Trouble) -> Vec<Proposal> {
    let lines = diagnosis.lines_until(trouble.first);
    let now = in_force(scenario, lines);
    // Each of them must change something.
    let changes = |setting: &Setting| {
        let mut with = now.clone();
        with.apply(setting);
        with != now
    };
    let rules = rules_off(scenario, diagnosis.until)
        .into_iter()
        .map(|rule| vec![Setting::Rule(rule, true)]);
    let others = longer_quorum_timeouts(trouble, &now)
        .into_iter()
        .chain(helpful(trouble, &now))
        .filter(|settings| settings.iter().all(changes));
    rules
        .chain(others)
        .map(|settings| proposal(&settings, lines))
        .collect()
}

/// The settings after these lines.
pub(super) fn in_force(scenario: &Scenario, lines: &[ScenarioLine]) -> Settings {
    let mut settings = Settings::of(scenario);
    for line in lines {
        if let (Some(_), Some(Command::Set(setting))) = (line.at, line.carried_out()) {
            settings.apply(&setting);
        }
    }
    settings
}

/// Proposes settings for the header. If a timed line would override them there, they replace that line.
pub(super) fn proposal(settings: &[Setting], lines: &[ScenarioLine]) -> Proposal {
    let overriding = lines.iter().rfind(|line| match &line.command {
        Command::Set(Setting::Rule(..)) => false,
        Command::Set(old) => line.at.is_some() && settings.iter().any(|new| new.replaces(old)),
        _ => false,
    });
    Proposal {
        commands: settings.iter().copied().map(Command::Set).collect(),
        when: overriding.cloned().map_or(When::Start, When::Instead),
    }
}

/// The rules that the scenario switches off until this time.
pub(super) fn rules_off(scenario: &Scenario, until: WorldTime) -> Vec<Rule> {
    let is_off = |rule: &Rule| {
        let off = Setting::Rule(*rule, false);
        let mut script = scenario.script.iter().take_while(|timed| timed.at <= until);
        scenario.settings.contains(&off) || script.any(|timed| timed.command == Command::Set(off))
    };
    Rule::ALL.iter().copied().filter(is_off).collect()
}

/// For each mechanism, the settings that can help.
fn helpful(trouble: &Trouble, now: &Settings) -> Vec<Vec<Setting>> {
    let longer = longer_timeout(now.election_timeouts(), &trouble.measured);
    let (pre_vote, check_quorum) = (Setting::PreVote(true), Setting::CheckQuorum(true));
    let more_in_flight = Setting::Inflight(now.inflight.max(8));
    let parallel = Setting::Storage(Storage::Parallel);
    match &trouble.mechanism {
        Mechanism::Removed { .. }
        | Mechanism::Returned { .. }
        | Mechanism::Deaf { .. }
        | Mechanism::Apart { .. }
        | Mechanism::StoodStill { .. } => vec![vec![pre_vote], vec![pre_vote, check_quorum]],
        Mechanism::SlowLinks
        | Mechanism::SlowDisks
        | Mechanism::VotersDisks { .. }
        | Mechanism::LostMessages
        | Mechanism::SplitVotes
        | Mechanism::LateReplies { .. } => vec![vec![longer]],
        Mechanism::SilentDisk { .. } => {
            vec![vec![parallel], vec![longer]]
        }
        Mechanism::NoOwnEntry { .. } => vec![vec![Setting::Noop(true)]],
        Mechanism::FallsBehind { .. } => vec![
            vec![Setting::Repair(Repair::ConflictHint)],
            vec![more_in_flight],
            vec![Setting::MaxEntries(now.max_entries.max(1_000))],
        ],
        Mechanism::Unknown if trouble.effect == Effect::NoAnswer => {
            let patience = round_up(Duration(4 * now.client_timeout.0)).min(*limits::CLIENT.end());
            vec![vec![more_in_flight], vec![Setting::ClientTimeout(patience)]]
        }
        Mechanism::Unknown => vec![
            vec![pre_vote],
            vec![check_quorum],
            vec![parallel],
            vec![more_in_flight],
        ],
        Mechanism::RareHeartbeats => {
            let more_often = round_down(Duration(now.election_timeouts().min.0 / 3));
            vec![vec![Setting::Heartbeat(more_often)], vec![longer]]
        }
        Mechanism::DeafLeader { .. } => vec![vec![check_quorum], vec![check_quorum, pre_vote]],
        Mechanism::HungDisk { .. } | Mechanism::SilentFollowers { .. } => vec![vec![parallel]],
        Mechanism::NotAsked { .. } | Mechanism::AskedServer { .. } => {
            let sooner = now.client_retry.map(|retry| round_down(Duration(retry.0 / 4)));
            vec![vec![Setting::ClientRetry(sooner)]]
        }
        Mechanism::NeverCatchesUp { .. } => {
            // The leader then removes entries more rarely than a snapshot takes.
            let rarer = now
                .snapshot_every
                .map(|every| every.saturating_mul(10).min(1_000_000));
            vec![vec![Setting::SnapshotEvery(rarer)]]
        }
        Mechanism::NoMajority { .. }
        | Mechanism::LeaderStopped { .. }
        | Mechanism::LeaderPaused { .. }
        | Mechanism::LeaderCutOff { .. }
        | Mechanism::SlowFollowers { .. }
        | Mechanism::Snapshot { .. }
        | Mechanism::ClientsCutOff { .. }
        | Mechanism::SlowApply { .. }
        | Mechanism::Overloaded { .. }
        | Mechanism::HandingOver { .. }
        | Mechanism::VotersAway { .. }
        | Mechanism::NoLeaderYet
        | Mechanism::LeaderRemoved { .. } => Vec::new(),
    }
}

/// A fixed `quorum-timeout` does not grow with the election timeout. It must cover a heartbeat interval and a round trip.
fn longer_quorum_timeouts(trouble: &Trouble, now: &Settings) -> Vec<Vec<Setting>> {
    let is_timing = matches!(
        trouble.mechanism,
        Mechanism::LateReplies { .. }
            | Mechanism::SlowLinks
            | Mechanism::SlowDisks
            | Mechanism::RareHeartbeats
            | Mechanism::LostMessages
            | Mechanism::Unknown
    );
    let Some(timeout) = now.quorum_timeout.filter(|_| now.check_quorum && is_timing) else {
        return Vec::new();
    };
    let Measured { disk, link, .. } = trouble.measured;
    let least = (now.heartbeat.0 + 2 * link.0 + disk.0).max(2 * timeout.0);
    let setting = |time| Setting::QuorumTimeout(Some(round_up(Duration(time)).min(*limits::TIMER.end())));
    // The second one also survives a few lost messages, and the third elections that are as slow as the replies.
    vec![
        vec![setting(least)],
        vec![setting(4 * least)],
        vec![
            setting(least),
            longer_timeout(now.election_timeouts(), &trouble.measured),
        ],
    ]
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

//! Finds the lines that cause a violation by breaking an assumption of Raft or of its leases.
//!
//! Crashes, partitions and lost messages are never blamed, even if the violation needs them, because Raft must tolerate them. A rule that
//! is off is not blamed either: the remedy names it.

use super::lines::{LineGroup, Lines, ScenarioLine, without};
use super::not_judged::{NotJudged, OpenQuestion, SearchLimit};
use super::stale_lease::StaleLease;
use super::trial::{Budget, TooLong, Trial};
use super::words::{list, ms, quoted};
use crate::shorten;
use raft_core::{Duration, NodeId};
use raft_scenario::{Command, DiskMode, Fault, Scope, Setting, Settings};
use raft_trace::{Property, Violation, WorldTime};

/// Why a property was violated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ViolationCause {
    /// The property.
    pub property: Property,
    /// The lines that bring the violation about, as the author has written them. None of them can go.
    pub lines: Vec<String>,
    /// Which assumptions they break, in sentences.
    pub reasons: Vec<String>,
}

impl ViolationCause {
    /// Names the lines, and says what they break.
    #[must_use]
    pub fn text(&self) -> String {
        let lines: Vec<String> = self.lines.iter().map(quoted).collect();
        let (property, lines, reasons) = (self.property, list(&lines), self.reasons.join(" "));
        format!("{property} is violated because of {lines}. {reasons}")
    }
}

/// A line that breaks an assumption.
struct Suspect<'a> {
    line: &'a ScenarioLine,
    reason: String,
}

/// The causes of the first violation of safety and of the first stale read. Other violations usually follow from the first.
pub(super) fn violation_causes(
    lines: &Lines,
    violations: &[Violation],
    until: WorldTime,
    not_judged: &mut Vec<NotJudged>,
) -> Vec<ViolationCause> {
    let mut causes: Vec<ViolationCause> = Vec::new();
    // A reader's program can violate a property without any help.
    if lines.scenario.program.is_some() {
        return causes;
    }
    let mut search = ViolationSearch {
        lines,
        until,
        budget: Budget::of(&lines.scenario),
    };
    let of_safety = violations
        .iter()
        .filter(|one| one.property() != Property::Progress);
    for (place, violation) in of_safety.enumerate() {
        if place > 0 && violation.property() != Property::ReadFreshness {
            continue;
        }
        match search.cause(violation) {
            Ok(Some(cause)) if causes.iter().all(|known| known.lines != cause.lines) => causes.push(cause),
            Ok(_) => {}
            Err(TooLong) => NotJudged::add(
                not_judged,
                OpenQuestion::ViolationCause,
                SearchLimit::TooLong,
                None,
            ),
        }
    }
    causes
}

/// The trials use the run's own seed, because other seeds rarely have the violation.
struct ViolationSearch<'a> {
    lines: &'a Lines,
    until: WorldTime,
    budget: Budget,
}

impl<'a> ViolationSearch<'a> {
    fn cause(&mut self, violation: &Violation) -> Result<Option<ViolationCause>, TooLong> {
        let property = violation.property();
        let mut suspects = self.suspects(violation)?;
        if suspects.is_empty() {
            return Ok(None);
        }
        // Later faults could violate the same property again.
        let (mut absent, mut rules_off) = (LineGroup::new(), LineGroup::new());
        let settings = Settings::of(&self.lines.scenario);
        for line in &self.lines.all {
            if matches!(line.command, Command::Set(Setting::Rule(_, false))) {
                rules_off.push(line);
            } else if line.at > Some(violation.at) && may_break(&line.command, property, &settings) {
                absent.push(line);
            }
        }
        // Without a line, the run changes, so a violation that a rule would prevent could disappear by chance.
        absent.extend(&rules_off);
        if !rules_off.is_empty() && !self.is_violated(property, &absent, &[])? {
            return Ok(None);
        }
        if self.is_violated(property, &absent, &suspects)? {
            return Ok(None);
        }
        let mut result = Ok(false);
        shorten(suspects.len(), |part| {
            if result.is_ok() {
                result = self.is_violated(property, &absent, &suspects[part.clone()]);
            }
            result.unwrap_or(false).then(|| {
                absent.extend(suspects.drain(part).map(|suspect| suspect.line));
                suspects.len()
            })
        });
        result?;
        let mut cause = ViolationCause {
            property,
            lines: Vec::new(),
            reasons: Vec::new(),
        };
        for Suspect { line, reason } in suspects {
            cause.lines.push(line.to_string());
            if !cause.reasons.contains(&reason) {
                cause.reasons.push(reason);
            }
        }
        Ok(Some(cause))
    }

    /// The lines before a violation that break an assumption of its property, in a way that can cause it.
    fn suspects(&mut self, violation: &Violation) -> Result<Vec<Suspect<'a>>, TooLong> {
        let lines = self.lines;
        let before = &lines.all[..lines.all.partition_point(|line| line.at <= Some(violation.at))];
        let lease = StaleLease::of(&lines.scenario, violation);
        let mut settings = Settings::of(&lines.scenario);
        let mut replay = Trial::new(&lines.scenario);
        let mut suspects = Vec::new();
        for instant in before.chunk_by(|one, other| one.at == other.at) {
            // Settings are compared with each other, so all those of one instant count together.
            for line in instant.iter().filter(|line| line.at.is_some()) {
                if let Some(Command::Set(setting)) = line.carried_out() {
                    settings.apply(&setting);
                }
            }
            for line in instant {
                let Some(command) = line.carried_out() else {
                    continue;
                };
                let reason = match (&command, line.at, &lease) {
                    (Command::Fault(fault, ids), Some(at), _)
                        if fault.replaces_disk() && self.keeps_disks(ids, at, &mut replay)? =>
                    {
                        None
                    }
                    (Command::Timeout(id), Some(at), Some(lease))
                        if settings.stickiness && lease.relies_on(*id, at) =>
                    {
                        replay.advance_to_just_before(at, &mut self.budget)?;
                        broken_promise(*id, at, replay.loyal_until(*id))
                    }
                    (_, at, Some(lease)) if lease.is_endangered_by(&command, at, &settings) => {
                        assumption_of_leases(&command, &settings).map(String::from)
                    }
                    _ => assumption_of_raft(&command).map(String::from),
                };
                if let Some(reason) = reason {
                    suspects.push(Suspect { line, reason });
                }
            }
        }
        Ok(suspects)
    }

    /// Whether a fault leaves these servers with the disks that they had. Such a `wipe` or `restore-backup` is only a restart.
    fn keeps_disks(&mut self, ids: &[NodeId], at: WorldTime, replay: &mut Trial) -> Result<bool, TooLong> {
        let disks = |trial: &Trial| -> Vec<_> {
            let servers = trial.state().servers.into_iter();
            let hit = servers.filter(|server| ids.contains(&server.id));
            hit.map(|server| (server.durable, server.claimed)).collect()
        };
        replay.advance_to_just_before(at, &mut self.budget)?;
        let mut after = replay.clone();
        after.advance(at, &mut self.budget)?;
        Ok(disks(replay) == disks(&after))
    }

    /// Whether the property is violated without these lines and suspects.
    fn is_violated(
        &mut self,
        property: Property,
        absent: &[&ScenarioLine],
        suspects: &[Suspect<'_>],
    ) -> Result<bool, TooLong> {
        let mut absent = absent.to_vec();
        absent.extend(suspects.iter().map(|suspect| suspect.line));
        let mut trial = Trial::checked(&without(&self.lines.scenario, absent));
        trial.advance(self.until, &mut self.budget)?;
        Ok(trial.violated(self.until).contains(&property))
    }
}

fn broken_promise(id: NodeId, at: WorldTime, promised_until: WorldTime) -> Option<String> {
    (at < promised_until).then(|| {
        let early = ms(promised_until - at);
        format!(
            "A lease relies on {id}'s promise to help elect no other leader for the shortest election timeout. Its timer fired {early} before that promise ended."
        )
    })
}

/// Whether a command may break an assumption of this property.
fn may_break(command: &Command, property: Property, settings: &Settings) -> bool {
    assumption_of_raft(command).is_some()
        || property == Property::ReadFreshness && assumption_of_leases(command, settings).is_some()
}

/// The assumption of Raft that a command of this kind can break, as a sentence.
fn assumption_of_raft(command: &Command) -> Option<&'static str> {
    match command {
        Command::Fault(fault, _) if fault.replaces_disk() => {
            Some("Raft assumes that a server keeps what it has synced.")
        }
        Command::Set(Setting::Disk(_, DiskMode::Lies)) => {
            Some("Raft assumes that a disk has stored what it reports as synced.")
        }
        Command::Set(Setting::SyncEvery(time)) if *time > Duration(0) => {
            Some("Raft assumes that a server syncs a write before it relies on it.")
        }
        Command::Recover(_) => {
            Some("Raft assumes that the voters change only with the consent of a majority.")
        }
        _ => None,
    }
}

/// The assumption of leases that a command of this kind can break, as a sentence.
fn assumption_of_leases(command: &Command, settings: &Settings) -> Option<&'static str> {
    match command {
        Command::ClockJump(..) => Some("A lease assumes that no clock jumps."),
        Command::Fault(Fault::Freeze, _) => Some("A lease assumes that the leader's clock never stops."),
        Command::Set(Setting::Drift(_, drift)) if drift.unsigned_abs() > settings.drift_bound.0 => {
            Some("A lease assumes that no clock drifts by more than `drift-bound`.")
        }
        Command::Set(Setting::ElectionTimeout(Scope::Server(_), _)) => {
            Some("A lease assumes that no voter has a shorter election timeout than the leader.")
        }
        _ => None,
    }
}

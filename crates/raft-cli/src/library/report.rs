//! What the command line prints about runs with a library.

use super::catch::{Catch, Find};
use super::stop::StoppedBy;
use super::tally::{Coverage, PROGRESS, Tally};
use crate::input::Named;
use crate::out::safe;
use raft_import::{Check, JudgedRun};
use raft_own::library::{FindingKind, LibraryFinding, LibraryNote, LibraryRun};
use raft_scenario::{Expected, Scenario};
use raft_trace::{Gravity, Property};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::ops::Range;
use std::time::Duration;

/// How to test a repair.
const RETRY: &str = "`raft hunt --program COMMAND FILE` tries this scenario with other seeds too.";

/// A text with parts from a library, as lines that a terminal only shows. Each further line begins with `margin`.
pub(super) fn shown(text: &str, margin: &str) -> String {
    text.lines()
        .map(safe)
        .collect::<Vec<_>>()
        .join(&format!("\n{margin}"))
}

pub(super) fn with_margin(margin: &str, lines: impl IntoIterator<Item = String>) -> String {
    lines
        .into_iter()
        .map(|line| format!("{margin}{}\n", shown(&line, margin)))
        .collect()
}

/// The result of `raft run`.
pub(super) fn text(name: &str, run: &LibraryRun) -> String {
    let servers = run
        .trace
        .last_states()
        .into_iter()
        .map(|(server, state)| format!("{server}: {state}"));
    let calm = run.findings.is_empty().then(|| "No finding.".into());
    let progress = match (run.has_recovered, run.has_majority_recovered) {
        (true, _) => "All servers committed something new after the last fault.",
        (_, true) => {
            "A majority committed something new after the last fault. The others were down or cut off."
        }
        _ => "Not all servers committed something new after the last fault.",
    };
    let lines = servers
        .chain(findings(run))
        .chain(calm)
        .chain(notes(run))
        .chain([progress.into()])
        .chain(coverage(&Coverage::of(run)));
    format!(
        "{name}: {} events\n{}",
        run.exchanges.len(),
        with_margin("  ", lines)
    )
}

/// What `expect no-violation` does not cover in this run: notes, checks that were not possible, and other seeds.
pub(super) fn not_checked(Named { name, scenario, .. }: &Named, run: &LibraryRun) -> String {
    let is_test = (scenario.expects.iter()).any(|expect| expect.what == Expected::NoViolation);
    let other_seeds = (is_test && run.findings.is_empty()).then(|| {
        format!(
            "Not checked: seeds other than {}. A library whose timing has changed can pass one run and keep its bug. {RETRY}",
            scenario.seed
        )
    });
    with_margin(
        &format!("{name}: "),
        notes(run).chain(limits(&Coverage::of(run))).chain(other_seeds),
    )
}

/// The result of `raft run` as one object.
pub(super) fn json(name: &str, run: &LibraryRun) -> String {
    let finding = |finding: &LibraryFinding| {
        let LibraryFinding { kind, at, sentence } = finding;
        json!({"kind": kind.name(), "gravity": kind.gravity(), "atUs": at.0, "why": sentence})
    };
    let of_notes = run.notes.first().map(|_| Gravity::Note);
    let coverage = &run.trace.coverage;
    let mut checked: Vec<&str> = coverage.checked.iter().map(|check| check.name()).collect();
    let mut not_checked: Vec<&str> = coverage.lacking.iter().map(|(check, _)| check.name()).collect();
    match run.progress_not_judged {
        Some(_) => not_checked.push(PROGRESS.name()),
        None => checked.push(PROGRESS.name()),
    }
    let object = json!({
        "name": name,
        "events": run.exchanges.len(),
        "servers": BTreeMap::from_iter(run.trace.last_states()),
        "gravity": run.worst().map(|worst| worst.kind.gravity()).or(of_notes),
        "alarms": run.findings.iter().map(finding).collect::<Value>(),
        "notes": run.notes.iter().map(note_as_json).collect::<Value>(),
        "recovered": run.has_recovered,
        "checked": checked,
        "notChecked": not_checked,
        "progressNotJudged": run.progress_not_judged.map(|reason| reason.to_string()),
        "gaps": run.trace.gaps,
    });
    safe(&object.to_string())
}

fn note_as_json(LibraryNote { form, at, sentence }: &LibraryNote) -> Value {
    json!({"rule": form.rule().name(), "atUs": at.0, "sentence": sentence, "reason": form.reason(), "cost": form.cost()})
}

impl Catch {
    /// The first note of each form, with its seed.
    pub(crate) fn notes_as_json(&self) -> Vec<Value> {
        let with_seed = |(seed, note, _): &(u64, LibraryNote, u64)| {
            let mut object = note_as_json(note);
            object["seed"] = (*seed).into();
            object
        };
        self.tally.notes.values().map(with_seed).collect()
    }
}

/// How far a search has come.
pub(super) fn so_far(tally: &Tally) -> String {
    let gravest = tally.gravest.as_ref().and_then(|(_, run)| run.worst());
    let found = gravest.map_or("no finding".into(), |finding| {
        format!("{} found", finding.kind.name())
    });
    format!("{} runs, {found}", tally.runs)
}

/// `5 commands`
pub(super) fn commands(scenario: &Scenario) -> String {
    let count = raft_hunt::commands(scenario);
    format!("{count} command{}", if count == 1 { "" } else { "s" })
}

/// The result of a hunt with a find: a scenario, after comments that say what it does.
pub(super) fn found(
    catch: &Catch,
    Find {
        seed, run, scenario, ..
    }: &Find,
) -> String {
    let commands = commands(scenario);
    let origin = match catch.stopped_by {
        None => format!("Found with seed {seed}, and shortened to {commands}."),
        Some(by) => format!(
            "Found with seed {seed}. {} at {commands}. `raft shrink --program COMMAND FILE` may shorten it.",
            stopped(by)
        ),
    };
    let is_shown = |kind: &FindingKind| run.findings.iter().any(|finding| finding.kind == *kind);
    let others = catch
        .tally
        .in_order()
        .into_iter()
        .filter(|(kind, _)| !is_shown(kind));
    let others: Vec<String> = others
        .map(|(kind, (seed, ..))| format!("{} (seed {seed})", kind.name()))
        .collect();
    let others = (!others.is_empty()).then(|| format!("Other findings: {}", others.join(", ")));
    let retry = format!("To test a fix: {RETRY}");
    let lines = findings(run)
        .into_iter()
        .chain([origin])
        .chain(others)
        .chain(notes_of_all(&catch.tally))
        .chain([retry]);
    format!("{}{scenario}", with_margin("# ", lines))
}

fn stopped(by: StoppedBy) -> &'static str {
    match by {
        StoppedBy::Budget => "The budget ended the hunt",
        StoppedBy::Signal => "The hunt was interrupted",
    }
}

pub(super) fn not_again(kind: FindingKind) -> String {
    format!(
        "the run had {} once, but not again. The adapter must forget everything about a server at Start",
        kind.name()
    )
}

/// The result of a hunt without a find.
pub(super) fn nothing_found(
    Catch {
        tally, stopped_by, ..
    }: &Catch,
    may_pause: bool,
) -> String {
    let end = stopped_by.map_or(String::new(), |by| format!(" {}.", stopped(by)));
    let first = format!(
        "No finding in {} runs with {} events.{end}",
        tally.runs, tally.events
    );
    let details = (tally.runs > 0).then(|| judged(tally, may_pause));
    with_margin("", [first].into_iter().chain(details.into_iter().flatten()))
}

/// The result of `raft soak`.
pub(super) fn soaked(tally: &Tally, seeds: &Range<u64>, may_pause: bool, took: Duration) -> String {
    let Tally { runs, events, .. } = tally;
    let (first, last, took) = (seeds.start, seeds.end.saturating_sub(1), took.as_secs_f64());
    let findings = tally
        .in_order()
        .into_iter()
        .map(|(kind, (seed, sentence, count))| {
            format!(
                "{} in {count} runs, first with seed {seed}: {sentence}",
                kind.name()
            )
        });
    let end = match &tally.gravest {
        Some((seed, _)) => format!("`raft hunt --program … --seeds {seed}..{seed}` prints a short scenario."),
        None => "No finding.".into(),
    };
    let lines = findings.chain(judged(tally, may_pause)).chain([end]);
    format!(
        "{runs} random scenarios (seeds {first} to {last}), {events} events in {took:.1} s\n{}",
        with_margin("  ", lines)
    )
}

/// The first line about a finding.
pub(super) fn headline(LibraryFinding { kind, at, sentence }: &LibraryFinding) -> String {
    let gravity = match kind {
        FindingKind::Broken(Check::Property(_)) => " (violation)",
        FindingKind::Broken(Check::Step(_)) => " (wrong step)",
        FindingKind::Panic | FindingKind::Flood => "",
    };
    format!("{} at {} ms{gravity}: {sentence}", kind.name(), at.0 / 1_000)
}

/// The lines of a note that begins with this text.
fn note(beginning: &str, LibraryNote { form, sentence, .. }: &LibraryNote) -> [String; 3] {
    [
        format!("{beginning}: {sentence}"),
        format!("  Why it is safe: {}", form.reason()),
        format!("  What it can cost: {}", form.cost()),
    ]
}

fn notes(run: &LibraryRun) -> impl Iterator<Item = String> {
    (run.notes.iter()).flat_map(|one| note(&format!("Note at {} ms", one.at.0 / 1_000), one))
}

fn notes_of_all(tally: &Tally) -> impl Iterator<Item = String> {
    let all = tally.notes.values();
    all.flat_map(|(seed, one, runs)| note(&format!("Note in {runs} runs, first with seed {seed}"), one))
}

/// Each finding of a run. The gravest has its evidence.
fn findings(run: &LibraryRun) -> Vec<String> {
    let mut lines = run.findings.iter().map(headline);
    let gravest = lines.next();
    let evidence = run.worst().map(|worst| evidence(&run.trace, worst.kind));
    gravest
        .into_iter()
        .chain(evidence.into_iter().flatten())
        .chain(lines)
        .collect()
}

/// The entries that differ, or else the state of the server before and after its step. A wrong step also has its rule.
fn evidence(trace: &JudgedRun, kind: FindingKind) -> Vec<String> {
    let Some(found) = (trace.findings.iter()).find(|found| FindingKind::Broken(found.check) == kind) else {
        return Vec::new();
    };
    let mut lines = match (trace.conflict(found), trace.step(found.seq)) {
        (Some(conflict), _) => vec![format!("  {}", trace.with_names(&conflict))],
        (None, Some(step)) if step.before != step.after => vec![
            format!("  {} before: {}", step.server, step.before),
            format!("  {} after:  {}", step.server, step.after),
        ],
        (None, _) => Vec::new(),
    };
    lines.extend(found.check.demand().map(|demand| format!("  The rule: {demand}")));
    lines.extend(
        found
            .check
            .risk()
            .map(|risk| format!("  Possible consequence: {risk}")),
    );
    lines
}

/// What the runs of a search have shown, and what they have not.
fn judged(tally: &Tally, may_pause: bool) -> Vec<String> {
    let recovered = tally.recovered + tally.recovered_in_part;
    let mut progress = format!(
        "In {recovered} of {} runs, the servers committed something new after the last fault.",
        tally.runs
    );
    if tally.recovered_in_part > 0 {
        progress += &format!(
            " In {} of these, a minority stayed down or cut off.",
            tally.recovered_in_part
        );
    }
    let pauses =
        (!may_pause).then(|| "No random scenario pauses a server, because the adapter says so.".into());
    notes_of_all(tally)
        .chain([progress])
        .chain(coverage(&tally.coverage))
        .chain(pauses)
        .collect()
}

/// What was checked in all runs, and then what was not.
fn coverage(coverage: &Coverage) -> Vec<String> {
    let always = (coverage.checked.keys()).filter(|check| !coverage.lacking.contains_key(check));
    let always = always.filter(|check| **check != PROGRESS || coverage.progress_not_judged.is_empty());
    let names: Vec<&str> = always.map(|check| check.name()).collect();
    [format!("Checked: {}", names.join(", "))]
        .into_iter()
        .chain(limits(coverage))
        .collect()
}

/// What was not checked, in some runs or in all.
fn limits(
    Coverage {
        checked,
        lacking,
        gaps,
        progress_not_judged,
        has_write,
    }: &Coverage,
) -> Vec<String> {
    let mut lacks: BTreeMap<(u64, &str), Vec<&str>> = BTreeMap::new();
    for (check, needs) in lacking {
        // The reads of a library are no field that an adapter could add.
        let needs = match check {
            Check::Property(Property::ReadFreshness) => "an answered read",
            _ => needs,
        };
        let runs = checked.get(check).copied().unwrap_or_default();
        lacks.entry((runs, needs)).or_default().push(check.name());
    }
    let lacks = lacks.iter().map(|((runs, needs), names)| match runs {
        0 => format!("Not checked without {needs}: {}", names.join(", ")),
        _ => format!(
            "Checked in only {runs} of the runs, because the others lack {needs}: {}",
            names.join(", ")
        ),
    });
    let gaps = gaps
        .iter()
        .map(|(sentence, runs)| format!("Not everything was judged in {runs} of the runs. {sentence}"));
    let never_at_all = "Not checked: membership changes, and the values returned to clients".into();
    let has_reads = checked.contains_key(&Check::Property(Property::ReadFreshness));
    let no_write = (has_reads && !has_write).then(|| {
        "No read could be stale, because no committed entry showed the `command` of a client.".into()
    });
    let all_runs = checked.get(&PROGRESS).unwrap_or(&0) + progress_not_judged.values().sum::<u64>();
    let progress = progress_not_judged.iter().map(|(reason, runs)| match all_runs {
        1 => format!("Progress was not judged: {reason}."),
        _ => format!("Progress was not judged in {runs} of {all_runs} runs: {reason}."),
    });
    progress
        .chain(lacks)
        .chain(gaps)
        .chain(no_write)
        .chain([never_at_all])
        .collect()
}

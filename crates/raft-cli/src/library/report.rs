//! What the command line prints about runs with a library.

use super::search::{Coverage, Tally};
use crate::out::safe;
use raft_import::Check;
use raft_own::library::{FindingKind, LibraryFinding, LibraryRun};
use raft_scenario::Scenario;
use raft_trace::Property;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::ops::Range;
use std::time::Duration;

/// A text with parts from a library, as lines that a terminal only shows. Each further line begins with `margin`.
pub(super) fn shown(text: &str, margin: &str) -> String {
    text.lines()
        .map(safe)
        .collect::<Vec<_>>()
        .join(&format!("\n{margin}"))
}

fn with_margin(margin: &str, lines: impl IntoIterator<Item = String>) -> String {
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
    let progress = match run.has_recovered {
        true => "All servers committed something new after the last fault.",
        false => "Not all servers committed something new after the last fault.",
    };
    let lines = servers
        .chain(findings(run))
        .chain(calm)
        .chain([progress.into()])
        .chain(coverage(&Coverage::of(run)));
    format!(
        "{name}: {} events\n{}",
        run.exchanges.len(),
        with_margin("  ", lines)
    )
}

/// What `expect no-violation` does not cover in this run.
pub(super) fn not_checked(name: &str, run: &LibraryRun) -> String {
    with_margin(&format!("{name}: "), limits(&Coverage::of(run)))
}

/// The result of `raft run` as one object.
pub(super) fn json(name: &str, run: &LibraryRun) -> String {
    let finding = |finding: &LibraryFinding| json!({"kind": finding.kind.name(), "atUs": finding.at.0, "why": finding.sentence});
    let coverage = &run.trace.coverage;
    let object = json!({
        "name": name,
        "events": run.exchanges.len(),
        "servers": BTreeMap::from_iter(run.trace.last_states()),
        "alarms": run.findings.iter().map(finding).collect::<Value>(),
        "recovered": run.has_recovered,
        "checked": coverage.checked.iter().map(|check| check.name()).collect::<Value>(),
        "notChecked": coverage.lacking.iter().map(|(check, _)| check.name()).collect::<Value>(),
        "gaps": run.trace.gaps,
    });
    safe(&object.to_string())
}

/// The result of a hunt with a find: a scenario, after comments that say what it does.
pub(super) fn found(tally: &Tally, seed: u64, run: &LibraryRun, shortest: &Scenario) -> String {
    let commands = raft_hunt::commands(shortest);
    let plural = if commands == 1 { "" } else { "s" };
    let origin = format!("Found with seed {seed}, and shortened to {commands} command{plural}.");
    let is_shown = |kind: &FindingKind| run.findings.iter().any(|finding| finding.kind == *kind);
    let others = tally.findings.iter().filter(|(kind, _)| !is_shown(kind));
    let others: Vec<String> = others
        .map(|(kind, (seed, ..))| format!("{} (seed {seed})", kind.name()))
        .collect();
    let others = (!others.is_empty()).then(|| format!("Other findings: {}", others.join(", ")));
    let comments = with_margin("# ", findings(run).into_iter().chain([origin]).chain(others));
    format!("{comments}{shortest}")
}

pub(super) fn not_again(kind: FindingKind) -> String {
    format!(
        "the run had {} once, but not again. The adapter must forget everything about a server at Start",
        kind.name()
    )
}

/// The result of a hunt without a find.
pub(super) fn nothing_found(tally: &Tally) -> String {
    let first = format!("No finding in {} runs with {} events.", tally.runs, tally.events);
    with_margin(
        "",
        [first, progress(tally)]
            .into_iter()
            .chain(coverage(&tally.coverage)),
    )
}

/// The result of `raft soak`.
pub(super) fn soaked(tally: &Tally, seeds: &Range<u64>, took: Duration) -> String {
    let Tally { runs, events, .. } = tally;
    let (first, last, took) = (seeds.start, seeds.end.saturating_sub(1), took.as_secs_f64());
    let findings = tally.findings.iter().map(|(kind, (seed, sentence, count))| {
        format!(
            "{} in {count} runs, first with seed {seed}: {sentence}",
            kind.name()
        )
    });
    let end = match tally.gravest() {
        Some((_, seed)) => format!("`raft hunt --program … --seeds {seed}..{seed}` prints a short scenario."),
        None => "No finding.".into(),
    };
    let lines = [progress(tally)]
        .into_iter()
        .chain(coverage(&tally.coverage))
        .chain(findings)
        .chain([end]);
    format!(
        "{runs} random scenarios (seeds {first} to {last}), {events} events in {took:.1} s\n{}",
        with_margin("  ", lines)
    )
}

/// Each finding of a run. The gravest has the state of its server before and after.
fn findings(run: &LibraryRun) -> Vec<String> {
    let (trace, mut lines) = (&run.trace, Vec::new());
    let worst = run.worst().map(|finding| finding.kind);
    for (place, LibraryFinding { kind, at, sentence }) in run.findings.iter().enumerate() {
        lines.push(format!("{} at {} ms: {sentence}", kind.name(), at.0 / 1_000));
        let finding = trace.findings.get(place).filter(|_| worst == Some(*kind));
        if let Some(step) = finding
            .and_then(|finding| trace.step(finding.seq))
            .filter(|step| step.before != step.after)
        {
            lines.push(format!("  {} before: {}", step.server, step.before));
            lines.push(format!("  {} after:  {}", step.server, step.after));
        }
    }
    lines
}

fn progress(tally: &Tally) -> String {
    format!(
        "In {} of {} runs, all servers committed something new after the last fault.",
        tally.recovered, tally.runs
    )
}

/// What was checked in all runs, and then what was not.
fn coverage(coverage: &Coverage) -> Vec<String> {
    let always = (coverage.checked.keys()).filter(|check| !coverage.lacking.contains_key(check));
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
        .map(|(sentence, runs)| format!("Not all was judged in {runs} of the runs. {sentence}"));
    let never_at_all = "Not checked: changes of the members, and the values that clients get".into();
    lacks.chain(gaps).chain([never_at_all]).collect()
}

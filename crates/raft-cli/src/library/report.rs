//! What the command line prints about runs with a library.

use super::search::{Coverage, Search};
use crate::out::safe;
use raft_import::Check;
use raft_own::pipe::library::{Alarm, Kind, Outcome};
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
pub(super) fn text(name: &str, outcome: &Outcome) -> String {
    let servers = outcome
        .trace
        .last_states()
        .into_iter()
        .map(|(server, state)| format!("{server}: {state}"));
    let calm = outcome.alarms.is_empty().then(|| "No alarm.".into());
    let progress = match outcome.has_recovered {
        true => "All servers committed something new after the last fault.",
        false => "Not all servers committed something new after the last fault.",
    };
    let lines = servers
        .chain(alarms(outcome))
        .chain(calm)
        .chain([progress.into()])
        .chain(coverage(&Coverage::of(outcome)));
    format!(
        "{name}: {} events\n{}",
        outcome.exchanges.len(),
        with_margin("  ", lines)
    )
}

/// What `expect no-violation` does not cover in this run.
pub(super) fn not_checked(name: &str, outcome: &Outcome) -> String {
    with_margin(&format!("{name}: "), limits(&Coverage::of(outcome)))
}

/// The result of `raft run` as one object.
pub(super) fn json(name: &str, outcome: &Outcome) -> String {
    let alarm = |alarm: &Alarm| json!({"kind": alarm.kind.name(), "atUs": alarm.at.0, "why": alarm.sentence});
    let coverage = &outcome.trace.coverage;
    let object = json!({
        "name": name,
        "events": outcome.exchanges.len(),
        "servers": BTreeMap::from_iter(outcome.trace.last_states()),
        "alarms": outcome.alarms.iter().map(alarm).collect::<Value>(),
        "recovered": outcome.has_recovered,
        "checked": coverage.checked.iter().map(|check| check.name()).collect::<Value>(),
        "notChecked": coverage.lacking.iter().map(|(check, _)| check.name()).collect::<Value>(),
        "gaps": outcome.trace.gaps,
    });
    safe(&object.to_string())
}

/// The result of a hunt with a find: a scenario, after comments that say what it does.
pub(super) fn found(search: &Search, seed: u64, outcome: &Outcome, shortest: &Scenario) -> String {
    let commands = raft_hunt::commands(shortest);
    let plural = if commands == 1 { "" } else { "s" };
    let origin = format!("Found with seed {seed}, and shortened to {commands} command{plural}.");
    let is_shown = |kind: &Kind| outcome.alarms.iter().any(|alarm| alarm.kind == *kind);
    let others = search.alarms.iter().filter(|(kind, _)| !is_shown(kind));
    let others: Vec<String> = others
        .map(|(kind, (seed, ..))| format!("{} (seed {seed})", kind.name()))
        .collect();
    let others = (!others.is_empty()).then(|| format!("Other alarms: {}", others.join(", ")));
    let comments = with_margin("# ", alarms(outcome).into_iter().chain([origin]).chain(others));
    format!("{comments}{shortest}")
}

pub(super) fn not_again(kind: Kind) -> String {
    format!(
        "the run raised {} once, but not again. The adapter must forget everything about a server at Start",
        kind.name()
    )
}

/// The result of a hunt without a find.
pub(super) fn nothing_found(search: &Search) -> String {
    let first = format!("No alarm in {} runs with {} events.", search.runs, search.events);
    with_margin(
        "",
        [first, progress(search)]
            .into_iter()
            .chain(coverage(&search.coverage)),
    )
}

/// The result of `raft soak`.
pub(super) fn soaked(search: &Search, seeds: &Range<u64>, took: Duration) -> String {
    let Search { runs, events, .. } = search;
    let (first, last, took) = (seeds.start, seeds.end.saturating_sub(1), took.as_secs_f64());
    let alarms = search.alarms.iter().map(|(kind, (seed, sentence, count))| {
        format!(
            "{} in {count} runs, first with seed {seed}: {sentence}",
            kind.name()
        )
    });
    let end = match search.gravest() {
        Some((_, seed)) => format!("`raft hunt --program … --seeds {seed}..{seed}` prints a short scenario."),
        None => "No alarm.".into(),
    };
    let lines = [progress(search)]
        .into_iter()
        .chain(coverage(&search.coverage))
        .chain(alarms)
        .chain([end]);
    format!(
        "{runs} random scenarios (seeds {first} to {last}), {events} events in {took:.1} s\n{}",
        with_margin("  ", lines)
    )
}

/// Each alarm of a run. The gravest has the state of its server before and after.
fn alarms(outcome: &Outcome) -> Vec<String> {
    let (trace, mut lines) = (&outcome.trace, Vec::new());
    let worst = outcome.worst().map(|alarm| alarm.kind);
    for (place, Alarm { kind, at, sentence }) in outcome.alarms.iter().enumerate() {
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

fn progress(search: &Search) -> String {
    format!(
        "In {} of {} runs, all servers committed something new after the last fault.",
        search.recovered, search.runs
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

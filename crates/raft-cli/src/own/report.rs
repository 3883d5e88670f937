//! What `raft own` prints about a stage.

use raft_own::course::{Judged, Stage};
use raft_scenario::{ConsoleLine, Scenario};
use serde_json::json;
use std::collections::BTreeSet;
use std::fmt::Write;

/// How many lines of the program are shown.
const LINES: usize = 20;

pub(super) fn text(stage: &Stage, judged: &Judged, shortest: Option<&Scenario>) -> String {
    let title = match (stage.number, stage.scenario.title.as_str()) {
        (0, "") => "The scenario".into(),
        (0, title) => title.into(),
        (number, title) => format!("{number} {title}"),
    };
    if judged.passed() {
        return format!("✓ {title}\n");
    }
    let mut out = format!("✗ {title}\n  {}\n", stage.goal);
    let mistakes = mistakes(&judged.console);
    out.push_str(&mistakes);
    // The rest follows from the first thing that went wrong.
    if let Some(first) = judged.violations.first() {
        let _ = writeln!(out, "  At {}, {first}", ms(first.at.0));
    } else if mistakes.is_empty() {
        out.push_str("  No rule is broken.\n");
        for missed in &judged.missed {
            let _ = writeln!(out, "  {}", stage.waits_for(missed));
        }
    }
    let printed: Vec<_> = judged.console.iter().filter(|line| !line.is_mistake).collect();
    let last = &printed[printed.len().saturating_sub(LINES)..];
    for call in last.chunk_by(|one, next| (one.cause, one.server) == (next.cause, next.server)) {
        let lines: Vec<&str> = call.iter().map(|line| line.text.as_str()).collect();
        let (at, server) = (ms(call[0].at.0), call[0].server);
        let _ = writeln!(out, "  At {at}, {server} printed: {}", lines.join("\n    "));
    }
    if let Some(shortest) = shortest {
        let _ = writeln!(out, "  This run breaks it (--save FILE keeps it):");
        let run = Scenario {
            program: None,
            ..shortest.clone()
        };
        for line in run.to_string().lines() {
            let _ = writeln!(out, "    {line}");
        }
    }
    out
}

/// The mistakes in a program that ended servers. The same one often ends several.
pub(crate) fn mistakes(console: &[ConsoleLine]) -> String {
    let mut known = BTreeSet::new();
    let mistakes = console.iter().filter(|line| line.is_mistake);
    let first = mistakes.filter(|line| known.insert(&line.text));
    first
        .map(|line| format!("  At {} on {}: {}\n", ms(line.at.0), line.server, line.text))
        .collect()
}

pub(super) fn json(
    stage: &Stage,
    judged: &Judged,
    shortest: Option<&Scenario>,
    link: Option<&str>,
) -> Result<String, String> {
    let (mistakes, printed): (Vec<_>, Vec<_>) = judged.console.iter().partition(|line| line.is_mistake);
    let shown = |line: &ConsoleLine| json!({ "server": line.server.to_string(), "atUs": line.at.0, "line": line.line, "text": line.text });
    let missed = judged.missed.iter().map(|missed| stage.waits_for(missed));
    let violations = judged.violations.iter().map(|violation| {
        json!({ "property": violation.property().name(), "atUs": violation.at.0, "sentence": violation.to_string() })
    });
    let object = json!({
        "stage": stage.number,
        "title": stage.scenario.title,
        "goal": stage.goal,
        "passed": judged.passed(),
        "mistakes": mistakes.into_iter().map(shown).collect::<Vec<_>>(),
        "violations": violations.collect::<Vec<_>>(),
        "missed": missed.collect::<Vec<_>>(),
        "printed": printed.into_iter().map(shown).collect::<Vec<_>>(),
        "shortestRun": shortest.map(ToString::to_string),
        "link": link,
    });
    serde_json::to_string(&object).map_err(|error| error.to_string())
}

fn ms(us: u64) -> String {
    format!("{} ms", us as f64 / 1000.0)
}

//! What `raft own` prints about a stage.

use crate::out::safe;
use raft_own::course::{Judged, Stage};
use raft_own::host::Refusal;
use raft_scenario::{ConsoleLine, Scenario};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fmt::Write;

/// How many lines of the program are shown.
const LINES: usize = 20;

fn title(stage: &Stage) -> String {
    match (stage.number, stage.scenario.title.as_str()) {
        (0, "") => "The scenario".into(),
        (0, title) => title.into(),
        (number, title) => format!("{number} {title}"),
    }
}

pub(super) fn refusal_text(stage: &Stage, refusal: &Refusal) -> String {
    format!(
        "✗ {}\n  {}\n  {}\n",
        title(stage),
        stage.goal,
        safe_lines(&refusal.to_string())
    )
}

/// The usual fields, without anything from a run, and `refusal`.
pub(super) fn refusal_json(stage: &Stage, refusal: &Refusal) -> Value {
    let mut object = json(stage, &Judged::default(), None, None);
    object["passed"] = false.into();
    object["refusal"] = refusal.to_string().into();
    object
}

pub(super) fn text(stage: &Stage, judged: &Judged, shortest: Option<&Scenario>) -> String {
    let title = title(stage);
    if judged.passed() {
        return format!("✓ {title}\n");
    }
    let mut out = format!("✗ {title}\n  {}\n", stage.goal);
    let mistakes = mistakes(&judged.console);
    out.push_str(&mistakes);
    if let Some(step) = &judged.wrong_step {
        let _ = writeln!(
            out,
            "  [{}] At {}, {}",
            step.rule.name(),
            ms(step.at.0),
            step.sentence
        );
    }
    // The rest follows from the first thing that went wrong.
    if let Some(first) = judged.violations.first() {
        let _ = writeln!(out, "  At {}, {first}", ms(first.at.0));
    } else if mistakes.is_empty() {
        out.push_str("  No rule is broken.\n");
        for missed in &judged.missed {
            let _ = writeln!(out, "  {}", missed);
        }
    }
    let printed: Vec<_> = judged.console.iter().filter(|line| !line.is_mistake).collect();
    let last = &printed[printed.len().saturating_sub(LINES)..];
    for call in last.chunk_by(|one, next| (one.cause, one.server) == (next.cause, next.server)) {
        let lines: Vec<String> = call.iter().map(|line| safe_lines(&line.text)).collect();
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
        .map(|line| {
            format!(
                "  At {} on {}: {}\n",
                ms(line.at.0),
                line.server,
                safe_lines(&line.text)
            )
        })
        .collect()
}

pub(super) fn json(stage: &Stage, judged: &Judged, shortest: Option<&Scenario>, link: Option<&str>) -> Value {
    let (mistakes, printed): (Vec<_>, Vec<_>) = judged.console.iter().partition(|line| line.is_mistake);
    let shown = |line: &ConsoleLine| json!({ "server": line.server.to_string(), "atUs": line.at.0, "line": line.line, "text": line.text });
    let violations = judged.violations.iter().map(|violation| {
        json!({ "property": violation.property().name(), "atUs": violation.at.0, "sentence": violation.to_string() })
    });
    json!({
        "stage": stage.number,
        "title": stage.scenario.title,
        "goal": stage.goal,
        "passed": judged.passed(),
        "mistakes": mistakes.into_iter().map(shown).collect::<Vec<_>>(),
        "violations": violations.collect::<Vec<_>>(),
        "missed": judged.missed,
        "printed": printed.into_iter().map(shown).collect::<Vec<_>>(),
        "shortestRun": shortest.map(ToString::to_string),
        "link": link,
    })
}

/// Text of a program for the terminal. Its further lines are indented, so none of them can pass for a verdict.
fn safe_lines(text: &str) -> String {
    let lines = text
        .split('\n')
        .map(|line| safe(line.strip_prefix("    ").unwrap_or(line)));
    lines.collect::<Vec<_>>().join("\n    ")
}

fn ms(us: u64) -> String {
    format!("{} ms", us as f64 / 1000.0)
}

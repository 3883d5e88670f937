//! What `raft own` prints about a stage.

use crate::out::safe;
use raft_own::course::{Judged, NoteFrame, Stage, WrongStepFrame, needs};
use raft_own::host::Refusal;
use raft_scenario::{ConsoleLine, Scenario};
use raft_trace::Violation;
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

/// `One of three servers becomes the leader (§5.2).`
fn goal(stage: &Stage) -> String {
    match stage.section {
        Some(section) => format!("{} ({section}).", stage.goal.trim_end_matches('.')),
        None => stage.goal.into(),
    }
}

pub(super) fn refusal_text(stage: &Stage, refusal: &Refusal) -> String {
    format!(
        "✗ {}\n  {}\n  {}\n",
        title(stage),
        goal(stage),
        safe_lines(&refusal.to_string())
    )
}

/// What is known about a program in a stage.
pub(super) struct StageResult<'a> {
    pub(super) stage: &'a Stage,
    pub(super) judged: &'a Judged,
    pub(super) wrong_step: Option<WrongStepFrame>,
    pub(super) notes: Vec<NoteFrame>,
    /// A short run that shows what is wrong.
    pub(super) shortest: Option<&'a Scenario>,
    /// If it has passed: why that says less than usual.
    pub(super) remark: Option<String>,
}

/// The usual fields, without anything from a run, and `refusal`.
pub(super) fn refusal_json(stage: &Stage, refusal: &Refusal) -> Value {
    let nothing = StageResult {
        stage,
        judged: &Judged::default(),
        wrong_step: None,
        notes: Vec::new(),
        shortest: None,
        remark: None,
    };
    let mut object = json(&nothing, None);
    object["passed"] = false.into();
    object["refusal"] = refusal.to_string().into();
    object
}

/// The text of a line of the program, if it is known.
fn code(line: Option<u32>, stage: &Stage) -> String {
    let program = stage.scenario.program.as_ref();
    let shown = |line: u32| {
        let code = program?.text.lines().nth(line as usize - 1)?;
        Some(format!("    line {line}: {}\n", safe(code.trim())))
    };
    line.and_then(shown).unwrap_or_default()
}

/// The step, the rule, and what it leads to.
fn wrong_step(step: &WrongStepFrame, &StageResult { stage, judged, .. }: &StageResult<'_>) -> String {
    let mut out = format!("  First wrong step, at {}: {}\n", ms(step.at_us), step.sentence);
    out += &code(step.line, stage);
    let _ = writeln!(out, "  The rule ({}): {}", step.section, step.demand);
    let follows = judged.violations.first().filter(|_| judged.violation_follows);
    let _ = match (follows, step.break_raft) {
        (Some(first), _) => writeln!(out, "  Consequence: the violation of {} above.", first.property()),
        (None, Some(rule)) => writeln!(
            out,
            "  Possible consequence: {} `raft hunt --off {rule}` shows that with the built-in Raft.",
            step.risk
        ),
        (None, None) => writeln!(out, "  Possible consequence: {}", step.risk),
    };
    out
}

fn note(note: &NoteFrame, stage: &Stage) -> String {
    let NoteFrame {
        sentence,
        section,
        demand,
        reason,
        cost,
        ..
    } = note;
    format!(
        "  Note: {sentence}\n{}    The rule ({section}): {demand}\n    Why it is safe: {reason}\n    What it can cost: {cost}\n",
        code(note.line, stage)
    )
}

/// Why the program has failed, the gravest first.
fn cause(result @ &StageResult { stage, judged, .. }: &StageResult<'_>) -> String {
    let violation = |first: &Violation| format!("  Violation, at {}: {first}\n", ms(first.at.0));
    let mut out = judged.violations.first().map(violation).unwrap_or_default();
    out += &match &result.wrong_step {
        Some(step) => wrong_step(step, result),
        None => errors(&judged.console),
    };
    if out.is_empty() {
        for missed in &judged.missed {
            let _ = writeln!(out, "  {}", safe(missed));
        }
        for need in needs(stage.number).filter(|_| result.shortest.is_none()) {
            let _ = writeln!(out, "    {}\n      {}", need.code, need.meaning);
        }
    }
    out
}

pub(super) fn text(
    result @ &StageResult {
        stage,
        judged,
        shortest,
        ..
    }: &StageResult<'_>,
) -> String {
    let title = title(stage);
    let notes: String = result.notes.iter().map(|one| note(one, stage)).collect();
    if judged.passed() {
        return format!("✓ {title}\n{notes}");
    }
    let mut out = format!("✗ {title}\n  {}\n{}{notes}", goal(stage), cause(result));
    let printed: Vec<_> = judged.console.iter().filter(|line| !line.is_error).collect();
    let last = &printed[printed.len().saturating_sub(LINES)..];
    for call in last.chunk_by(|one, next| (one.cause, one.server) == (next.cause, next.server)) {
        let lines: Vec<String> = call.iter().map(|line| safe_lines(&line.text)).collect();
        let (at, server) = (ms(call[0].at.0), call[0].server);
        let _ = writeln!(out, "  At {at}, {server} printed: {}", lines.join("\n    "));
    }
    if let Some(shortest) = shortest {
        let _ = writeln!(out, "  This run shows it (--save FILE keeps it):");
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

/// The errors in a program that ended servers. The same one often ends several.
pub(crate) fn errors(console: &[ConsoleLine]) -> String {
    let mut known = BTreeSet::new();
    let errors = console.iter().filter(|line| line.is_error);
    let first = errors.filter(|line| known.insert(&line.text));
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

pub(super) fn json(
    result @ &StageResult {
        stage,
        judged,
        shortest,
        ..
    }: &StageResult<'_>,
    link: Option<&str>,
) -> Value {
    let (errors, printed): (Vec<_>, Vec<_>) = judged.console.iter().partition(|line| line.is_error);
    let shown = |line: &ConsoleLine| json!({ "server": line.server.to_string(), "atUs": line.at.0, "line": line.line, "text": line.text });
    let violations = judged.violations.iter().map(|violation| {
        json!({ "property": violation.property().name(), "atUs": violation.at.0, "sentence": violation.to_string() })
    });
    let wrong_step = result.wrong_step.as_ref().map(|step| {
        let mut object = json!(step);
        object["server"] = format!("S{}", step.server).into();
        object
    });
    json!({
        "stage": stage.number,
        "title": stage.scenario.title,
        "goal": goal(stage),
        "passed": judged.passed(),
        "gravity": judged.gravity(),
        "wrongStep": wrong_step,
        "violationFollows": judged.violation_follows,
        "notes": result.notes,
        "mistakes": errors.into_iter().map(shown).collect::<Vec<_>>(),
        "violations": violations.collect::<Vec<_>>(),
        "missed": judged.missed,
        "printed": printed.into_iter().map(shown).collect::<Vec<_>>(),
        "shortestRun": shortest.map(ToString::to_string),
        "link": link,
        "remark": result.remark,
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

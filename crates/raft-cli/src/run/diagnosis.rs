//! Who votes, what went wrong and what helps, as text and as JSON.

use raft_lab::diagnosis::{
    Away, Cause, Diagnosis, Effect, NotJudged, OpenQuestion, Quorum, RefusedOrder, Remedies, Remedy,
    ScenarioLine, SearchLimit, Trouble, ViolationCause, When,
};
use serde::Serialize;
use std::fmt::Write;

/// More troubles than this are only counted. The program that reads the JSON gets all.
const MOST_LINES: usize = 4;

/// What the diagnosis of a run says.
pub(crate) struct Diagnosed {
    pub(crate) diagnosis: Diagnosis,
    pub(crate) remedies: Remedies,
}

/// A line about the voters, and some for each thing that went wrong and that helps.
pub(crate) fn text(Diagnosed { diagnosis, remedies }: &Diagnosed) -> String {
    let mut out = format!("  {}\n", diagnosis.quorum.text());
    for trouble in diagnosis.troubles.iter().take(MOST_LINES) {
        let mechanism = trouble.mechanism_text().map(|text| format!(": {text}"));
        let _ = writeln!(
            out,
            "  {}{}",
            trouble.effect_text(),
            mechanism.unwrap_or_default()
        );
        if trouble.cause != Cause::NoStep {
            let _ = writeln!(out, "    {}", trouble.cause.text());
        }
    }
    if let Some(more @ 1..) = diagnosis.troubles.len().checked_sub(MOST_LINES) {
        let _ = writeln!(out, "  and {more} more with other causes (--json lists them)");
    }
    for cause in &diagnosis.violation_causes {
        let _ = writeln!(out, "  {}", cause.text());
    }
    for remedy in &remedies.found {
        let (commands, when) = (remedy.commands_text(), remedy.when.text());
        let _ = writeln!(out, "  `{commands}` {when} helps: {}", remedy.result);
        if let Some(risk) = &remedy.risk {
            let _ = writeln!(out, "    {risk}");
        }
    }
    for remark in diagnosis.remarks(remedies) {
        let _ = writeln!(out, "  {remark}");
    }
    if let Some(longest) = diagnosis
        .longest_change
        .filter(|_| !diagnosis.troubles.is_empty())
    {
        let _ = writeln!(out, "  the longest leader change took {} ms", longest.0 / 1000);
    }
    out
}

/// The voters at the end of the run.
#[derive(Serialize)]
pub(crate) struct Voters {
    ids: Vec<String>,
    needed: usize,
    missing: Vec<MissingVoter>,
    may_fail: Option<usize>,
}

#[derive(Serialize)]
struct MissingVoter {
    id: String,
    because: &'static str,
}

#[derive(Serialize)]
pub(crate) struct TroubleJson {
    effect: &'static str,
    cause: &'static str,
    /// Whether lines are to blame.
    blame: &'static str,
    lines: Vec<String>,
    other_lines: Vec<Vec<String>>,
    servers: Vec<String>,
    clients: Vec<String>,
    operations: u32,
    answers: Option<u64>,
    answers_without_faults: Option<u64>,
    first_us: u64,
    times: usize,
    periods: Vec<PeriodJson>,
    total_us: u64,
    lasts: bool,
    text: String,
}

#[derive(Serialize)]
struct PeriodJson {
    from_us: u64,
    to_us: u64,
}

#[derive(Serialize)]
pub(crate) struct ViolationCauseJson {
    invariant: String,
    lines: Vec<String>,
    text: String,
}

#[derive(Serialize)]
pub(crate) struct NotJudgedJson {
    what: &'static str,
    because: &'static str,
    problems: Vec<usize>,
    text: String,
}

#[derive(Serialize)]
pub(crate) struct RemedyJson {
    commands: String,
    when: &'static str,
    line: Option<String>,
    before_us: Option<u64>,
    result: String,
    risk: Option<String>,
}

#[derive(Serialize)]
pub(crate) struct RefusedJson {
    at_us: u64,
    command: String,
    why: String,
}

pub(crate) fn voters(quorum: &Quorum) -> Voters {
    let missing = quorum.missing.iter().map(|missing| MissingVoter {
        id: missing.server.to_string(),
        because: match missing.because {
            Away::Down => "down",
            Away::Paused => "paused",
            Away::CutOff => "cut-off",
            Away::Slow => "slow",
            Away::Behind => "behind",
            Away::DiskFull => "disk-full",
        },
    });
    Voters {
        ids: names(&quorum.voters),
        needed: quorum.needed(),
        missing: missing.collect(),
        may_fail: quorum.may_fail,
    }
}

pub(crate) fn trouble(trouble: &Trouble) -> TroubleJson {
    let mut sets = trouble.cause.written().into_iter();
    let periods = trouble.occurrences.iter().map(|one| PeriodJson {
        from_us: one.period.start.0,
        to_us: one.period.end.0,
    });
    TroubleJson {
        effect: match trouble.effect {
            Effect::NoLeader => "no-leader",
            Effect::NoProgress => "no-progress",
            Effect::Behind => "behind",
            Effect::NoAnswer => "no-answer",
            Effect::FewAnswers => "few-answers",
        },
        cause: trouble.mechanism.name(),
        blame: match trouble.cause {
            Cause::Lines(_) => "lines",
            Cause::NoLine | Cause::NoStep => "no-line",
            Cause::Chance => "chance",
            Cause::Untried => "too-long",
        },
        lines: sets.next().unwrap_or_default(),
        other_lines: sets.collect(),
        servers: names(&trouble.mechanism.servers()),
        clients: names(&trouble.clients),
        operations: trouble.operations,
        answers: trouble.answers.map(|(got, _)| got),
        answers_without_faults: trouble.answers.map(|(_, expected)| expected),
        first_us: trouble.first.0,
        times: trouble.occurrences.len(),
        periods: periods.collect(),
        total_us: trouble.total.0,
        lasts: trouble.lasts,
        text: trouble.mechanism_text().unwrap_or_else(|| trouble.cause.text()),
    }
}

pub(crate) fn violation_cause(cause: &ViolationCause) -> ViolationCauseJson {
    ViolationCauseJson {
        invariant: cause.property.to_string(),
        lines: cause.lines.clone(),
        text: cause.text(),
    }
}

pub(crate) fn remedy(remedy: &Remedy) -> RemedyJson {
    let (when, line, before) = match &remedy.when {
        When::Start => ("start", None, None),
        When::End => ("end", None, None),
        When::Before(lead, line) => ("before", Some(line), Some(lead.0)),
        When::Instead(line) => ("instead", Some(line), None),
    };
    RemedyJson {
        commands: remedy.commands_text(),
        when,
        line: line.map(ScenarioLine::to_string),
        before_us: before,
        result: remedy.result.clone(),
        risk: remedy.risk.clone(),
    }
}

pub(crate) fn not_judged(Diagnosed { diagnosis, remedies }: &Diagnosed) -> Vec<NotJudgedJson> {
    let json = |open: &NotJudged| NotJudgedJson {
        what: match open.what {
            OpenQuestion::Answers => "answers",
            OpenQuestion::Cause => "cause",
            OpenQuestion::BlamedLines => "blamed-lines",
            OpenQuestion::OtherSeeds => "other-seeds",
            OpenQuestion::OtherCauses => "other-causes",
            OpenQuestion::Remedies | OpenQuestion::StaleReadRemedies => "remedies",
            OpenQuestion::ViolationCause => "violation-cause",
            OpenQuestion::ViolationRemedy => "violation-remedy",
            OpenQuestion::MayFail => "may-fail",
        },
        because: match open.because {
            SearchLimit::TooLong => "too-long",
            SearchLimit::TooMany => "too-many",
        },
        problems: open.troubles.clone(),
        text: open.text(diagnosis.trial_events),
    };
    diagnosis
        .not_judged
        .iter()
        .chain(&remedies.not_judged)
        .map(json)
        .collect()
}

pub(crate) fn refused(order: &RefusedOrder) -> RefusedJson {
    RefusedJson {
        at_us: order.at.0,
        command: order.command.clone(),
        why: order.why.clone(),
    }
}

fn names(ids: &[impl ToString]) -> Vec<String> {
    ids.iter().map(ToString::to_string).collect()
}

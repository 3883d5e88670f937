//! Who votes, what went wrong and what helps, as text and as JSON.

use raft_lab::diagnosis::{Away, Diagnosis, Effect, Quorum, Remedy, Trouble};
use serde::Serialize;
use std::fmt::Write;

/// More troubles than this are only counted. The program that reads the JSON gets all.
const MOST_LINES: usize = 4;

/// What the diagnosis of a run says.
pub(crate) struct Diagnosed {
    pub(crate) diagnosis: Diagnosis,
    pub(crate) remedies: Vec<Remedy>,
    /// How many events the trials of remedies may have, if the run alone has more.
    pub(crate) exceeded_budget: Option<u64>,
}

/// A line about the voters, and one for each thing that went wrong and that helps.
pub(crate) fn text(diagnosed: &Diagnosed) -> String {
    let Diagnosed {
        diagnosis,
        remedies,
        exceeded_budget,
    } = diagnosed;
    let mut out = format!("  {}\n", diagnosis.quorum.text());
    for trouble in diagnosis.troubles.iter().take(MOST_LINES) {
        let _ = writeln!(out, "  {}: {}", trouble.effect_text(), trouble.cause_text());
    }
    if let Some(more) = diagnosis
        .troubles
        .len()
        .checked_sub(MOST_LINES)
        .filter(|more| *more > 0)
    {
        let _ = writeln!(
            out,
            "  and {more} more such times with other causes (--json lists them)"
        );
    }
    for Remedy {
        commands,
        is_setting,
        result,
        risk,
    } in remedies
    {
        let when = if *is_setting { "from the start" } else { "now" };
        let _ = writeln!(out, "  `{commands}` {when} helps: {result}");
        if let Some(risk) = risk {
            let _ = writeln!(out, "    {risk}");
        }
    }
    if let Some(most) = exceeded_budget.filter(|_| remedies.is_empty() && !diagnosis.troubles.is_empty()) {
        let _ = writeln!(
            out,
            "  no remedy was tried, because the run has more than {most} events: let it end earlier"
        );
    }
    if let Some(longest) = diagnosis
        .longest_change
        .filter(|_| !diagnosis.troubles.is_empty())
    {
        let _ = writeln!(
            out,
            "  the longest change of leader took {} ms: a client with a shorter timeout gives up",
            longest.0 / 1000
        );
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
    servers: Vec<String>,
    clients: Vec<String>,
    operations: u32,
    first_us: u64,
    times: u32,
    total_us: u64,
    lasts: bool,
    text: String,
}

#[derive(Serialize)]
pub(crate) struct RemedyJson {
    commands: String,
    when: &'static str,
    result: String,
    risk: Option<String>,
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
    TroubleJson {
        effect: match trouble.effect {
            Effect::NoLeader => "no-leader",
            Effect::NoProgress => "no-progress",
            Effect::Behind => "behind",
            Effect::NoAnswer => "no-answer",
        },
        cause: trouble.cause.name(),
        servers: names(&trouble.cause.servers()),
        clients: names(&trouble.unanswered.0),
        operations: trouble.unanswered.1,
        first_us: trouble.first.0,
        times: trouble.times,
        total_us: trouble.total.0,
        lasts: trouble.lasts,
        text: trouble.cause_text(),
    }
}

pub(crate) fn remedy(remedy: &Remedy) -> RemedyJson {
    RemedyJson {
        commands: remedy.commands.clone(),
        when: if remedy.is_setting { "start" } else { "end" },
        result: remedy.result.clone(),
        risk: remedy.risk.clone(),
    }
}

fn names(ids: &[impl ToString]) -> Vec<String> {
    ids.iter().map(ToString::to_string).collect()
}

//! The result of a run, as text or as JSON.

use super::diagnosis::{self, Diagnosed};
use super::steps;
use crate::input::Named;
use crate::own;
use raft_core::{NodeId, Role};
use raft_lab::Run;
use raft_lab::diagnosis::ignored_commands;
use raft_lab::experiments::{Figures, ReadModeStats, RunFigures, impossible_beginning};
use raft_lab::view::ONE_BY_ONE;
use raft_scenario::Scenario;
use raft_trace::linearizability::Verdict;
use raft_trace::{Property, ServerState, TwoPhaseState, Wait};
use serde::Serialize;
use std::collections::BTreeMap;
use std::fmt::Write;

/// Describes the servers, the figures, what went wrong and what helps, the violations, the linearizability of the clients' operations and the fingerprint.
pub(crate) fn text(named: &Named, run: &Run, figures: &Figures, diagnosed: Option<&Diagnosed>) -> String {
    let mut out = String::new();
    let _ = writeln!(out, "{}", named.heading());
    out.push_str(&steps::text(&named.scenario));
    let _ = writeln!(
        out,
        "  {} ms simulated, {} events, {} messages, fingerprint {}",
        run.now().0 / 1000,
        run.events(),
        run.messages(),
        run.fingerprint()
    );
    out.push_str(&link_warning(named, run).unwrap_or_default());
    if let Some(note) = impossible_beginning(&named.scenario) {
        let _ = writeln!(out, "  note: {note}");
    }
    out.push_str(&servers_text(&run.state().servers, &named.scenario));
    out.push_str(&own::errors(&run.console()));
    if let Some(limit) = run.limit() {
        let _ = writeln!(out, "  {limit}: it reached the event limit");
    }
    if let Some(wait) = run.longest_wait() {
        let _ = writeln!(out, "{}", longest_wait(&wait));
    }
    // Steps choose the timing, so durations say nothing about the cluster.
    if named.scenario.steps.is_empty() {
        out.push_str(&figures_text(figures, diagnosed));
    }
    if let Some(diagnosed) = diagnosed {
        out.push_str(&named.scenario.with_names(&diagnosis::text(diagnosed)));
    } else {
        for command in ignored_commands(run.world(), named.scenario.ends_at()) {
            let _ = writeln!(out, "  {}", command.text());
        }
    }
    if run.violations().is_empty() {
        let _ = writeln!(out, "  no property violated");
    }
    for violation in run.violations() {
        let sentence = named.scenario.with_names(&violation.to_string());
        let _ = writeln!(out, "  {sentence} (at {} ms)", violation.at.0 as f64 / 1000.0);
    }
    let mut broken = run.violations().iter().map(raft_trace::Violation::property);
    let reported = broken.any(|property| property == Property::Linearizability);
    let _ = match run.linearizable() {
        Verdict::Yes => writeln!(out, "  the client history is linearizable"),
        Verdict::No { .. } if reported => writeln!(out, "  so the client history is not linearizable"),
        Verdict::No { since, because } if !run.violations().is_empty() => writeln!(
            out,
            "  not linearizable: {because} (at {} ms)\n    That is not a further violation: these clients use reads or writes that need not be linearizable.",
            since.at.0 as f64 / 1000.0
        ),
        Verdict::No { since, because } => writeln!(
            out,
            "  not linearizable: {because} (at {} ms)\n    That violates no property: these clients use reads or writes that need not be linearizable.",
            since.at.0 as f64 / 1000.0
        ),
        Verdict::Unknown { since } => writeln!(
            out,
            "  whether the client history is linearizable is unknown: too many writes got no answer (at {} ms)",
            since.at.0 as f64 / 1000.0
        ),
    };
    out
}

/// In a large cluster, servers of the same state share a line.
fn servers_text(servers: &[ServerState], scenario: &Scenario) -> String {
    let mut lines: Vec<(Vec<NodeId>, String)> = Vec::new();
    for server in servers {
        let text = server_text(server);
        let same = lines.iter_mut().find(|(_, other)| *other == text);
        match same.filter(|_| servers.len() > ONE_BY_ONE) {
            Some((ids, _)) => ids.push(server.id),
            None => lines.push((vec![server.id], text)),
        }
    }
    let names: Vec<String> = lines
        .iter()
        .map(|(ids, _)| scenario.with_names(&names(ids)))
        .collect();
    let width = names.iter().map(|name| name.chars().count()).max().unwrap_or(0) + 1;
    let lines = names.iter().zip(&lines);
    lines
        .map(|(names, (_, text))| format!("  {names:<width$}{text}\n"))
        .collect()
}

/// One server by its name, several by their number and the first one: `97 like S3`.
fn names(ids: &[NodeId]) -> String {
    match ids {
        [one] => one.to_string(),
        [first, ..] => format!("{} like {first}", ids.len()),
        [] => String::new(),
    }
}

fn server_text(server: &ServerState) -> String {
    if server.two_phase.is_some() {
        let records = server.log.last_index().0;
        return format!("{:<11} log {records:<4} {}", role(server), state(server));
    }
    format!(
        "{:<9} term {:<3} log {:<4} committed {:<4} applied {:<4} {}",
        role(server),
        server.term.0,
        server.log.last_index().0,
        server.commit_index.0,
        server.last_applied.0,
        state(server)
    )
}

/// The figures, in at most three lines.
fn figures_text(figures: &Figures, diagnosed: Option<&Diagnosed>) -> String {
    let counted = |n: u64, noun: &str| format!("{n} {noun}{}", if n == 1 { "" } else { "s" });
    let leaders = figures.raft.as_ref().map(|raft| {
        let (elections, ms) = (counted(raft.elections, "election"), raft.without_leader_us / 1000);
        let unserved = diagnosed.map_or(0, |found| found.diagnosis.without_working_leader.0 / 1000);
        let more = match unserved > ms {
            true => format!(", {unserved} ms without a working one"),
            false => String::new(),
        };
        format!(
            "{elections}, {} won, {ms} ms without a leader{more}",
            raft.elections_won
        )
    });
    let gap = (figures.longest_write_gap_us).map(|gap| match figures.acknowledged_writes {
        0 => format!("no write was acknowledged in {} ms", gap / 1000),
        _ => format!("longest wait for an acknowledged write {} ms", gap / 1000),
    });
    let stale = (figures.stale_reads > 0).then(|| counted(figures.stale_reads, "stale read"));
    let clients: Vec<String> = gap.into_iter().chain(stale).collect();
    let cost = figures.raft.as_ref().and_then(|raft| {
        let (messages, bytes) = (raft.messages_per_entry?, raft.bytes_per_entry?);
        Some(format!(
            "{messages:.1} messages and {bytes} bytes between servers per committed entry"
        ))
    });
    let lines = [leaders, (!clients.is_empty()).then(|| clients.join(", ")), cost];
    lines
        .into_iter()
        .flatten()
        .map(|line| format!("  {line}\n"))
        .collect()
}

fn role(server: &ServerState) -> &'static str {
    match server.role {
        _ if server.unpowered => "no power",
        _ if !server.up => "crashed",
        _ if server.two_phase.is_some() => two_phase_role(server),
        Role::Leader => "leader",
        Role::PreCandidate => "pre-candidate",
        Role::Candidate => "candidate",
        Role::Follower => "follower",
    }
}

fn longest_wait(wait: &Wait) -> String {
    let (server, transaction, ms) = (wait.server, wait.transaction, wait.lasted.0 / 1000);
    format!("  longest wait for a decision: {server} for {transaction}, {ms} ms")
}

/// The role of a server in two-phase commit, or `blocked` while it cannot learn the decision.
fn two_phase_role(server: &ServerState) -> &'static str {
    match &server.two_phase {
        Some(state) if state.blocked_by().is_some() => "blocked",
        _ if server.id == TwoPhaseState::COORDINATOR => "coordinator",
        _ => "participant",
    }
}

fn state(server: &ServerState) -> String {
    server
        .machine
        .iter()
        .map(|(key, value)| format!("{key}={value}"))
        .collect::<Vec<_>>()
        .join(" ")
}

/// Returns a warning if the run is not the one that the author of its link saw.
fn link_warning(named: &Named, run: &Run) -> Option<String> {
    if named.is_cut_off {
        return Some("  this link was cut off or changed, so you may not see what its author saw\n".into());
    }
    let expected = named.expected_fingerprint.as_deref()?;
    let same = run.fingerprint().to_string().starts_with(expected);
    let release = named.release.as_deref().unwrap_or("0.1.0"); // the only one whose links do not name it
    (!same).then(|| {
        format!(
            "  the run differs from the one in release {release}, whose fingerprint began with {expected}\n"
        )
    })
}

#[derive(Serialize)]
struct Report<'a> {
    title: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    case: Option<&'a str>,
    fingerprint: String,
    events: u64,
    messages: u64,
    simulated_us: u64,
    /// Why the run stopped early, if it did.
    limit: Option<String>,
    /// Why the logs of the `begin` lines cannot arise.
    #[serde(skip_serializing_if = "Option::is_none")]
    impossible_beginning: Option<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    steps: Vec<steps::StepJson>,
    servers: Vec<ServerJson>,
    /// The longest time that a server waited for a decision. Only in two-phase commit.
    #[serde(skip_serializing_if = "Option::is_none")]
    longest_wait_us: Option<u64>,
    violations: Vec<ViolationJson>,
    linearizable: &'static str,
    reads: BTreeMap<&'static str, ReadsOfAMode>,
    figures: FiguresOfARun,
    /// The rest is only known of Raft.
    #[serde(skip_serializing_if = "Option::is_none")]
    voters: Option<diagnosis::Voters>,
    #[serde(skip_serializing_if = "Option::is_none")]
    problems: Option<Vec<diagnosis::TroubleJson>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    violation_causes: Option<Vec<diagnosis::ViolationCauseJson>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    remedies: Option<Vec<diagnosis::RemedyJson>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    refused_orders: Option<Vec<diagnosis::RefusedJson>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    longest_leader_change_us: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    without_working_leader_us: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    not_judged: Option<Vec<diagnosis::NotJudgedJson>>,
}

/// `docs/reference/json.md` defines each figure. Those of Raft are `null` in two-phase commit.
#[derive(Serialize)]
struct FiguresOfARun {
    elections: Option<u64>,
    elections_won: Option<u64>,
    without_leader_us: Option<u64>,
    longest_write_gap_us: Option<u64>,
    committed_entries: Option<u64>,
    server_messages: u64,
    server_bytes: u64,
    messages_per_entry: Option<f64>,
    bytes_per_entry: Option<u64>,
    stale_reads: u64,
}

#[derive(Serialize)]
struct ServerJson {
    id: String,
    status: &'static str,
    role: Role,
    /// `coordinator`, `participant` or `blocked`. Only in two-phase commit.
    #[serde(skip_serializing_if = "Option::is_none")]
    two_phase: Option<&'static str>,
    term: u64,
    commit_index: u64,
    last_applied: u64,
    log_len: u64,
    state: BTreeMap<String, String>,
}

#[derive(Serialize)]
struct ViolationJson {
    invariant: String,
    at_us: u64,
    seq: u32,
    why: String,
}

#[derive(Serialize)]
struct ReadsOfAMode {
    asked: u32,
    ok: u32,
    failed: u32,
    unknown: u32,
    p50_us: Option<u32>,
    p99_us: Option<u32>,
    stale: u32,
}

/// Returns the result as one JSON object on one line.
pub(crate) fn json(
    scenario: &Scenario,
    run: &Run,
    figures: &RunFigures,
    diagnosed: Option<&Diagnosed>,
) -> Result<String, String> {
    let diagnosis = diagnosed.map(|diagnosed| &diagnosed.diagnosis);
    let report = Report {
        title: &scenario.title,
        case: scenario.case_label(),
        fingerprint: run.fingerprint().to_string(),
        events: run.events(),
        messages: run.messages(),
        simulated_us: run.now().0,
        limit: run.limit(),
        impossible_beginning: impossible_beginning(scenario),
        steps: steps::json(scenario),
        servers: run.state().servers.iter().map(server).collect(),
        violations: run
            .violations()
            .iter()
            .map(|v| ViolationJson {
                invariant: v.property().to_string(),
                at_us: v.at.0,
                seq: v.seq.0,
                why: v.to_string(),
            })
            .collect(),
        linearizable: run.linearizable().word(),
        longest_wait_us: run.longest_wait().map(|wait| wait.lasted.0),
        figures: figures_of(&figures.until(run.now())),
        reads: figures
            .reads()
            .reads()
            .iter()
            .map(|(mode, reads)| (*mode, reads_of(reads)))
            .collect(),
        voters: diagnosis.map(|diagnosis| diagnosis::voters(&diagnosis.quorum)),
        problems: diagnosis.map(|diagnosis| diagnosis.troubles.iter().map(diagnosis::trouble).collect()),
        violation_causes: diagnosis.map(|diagnosis| {
            diagnosis
                .violation_causes
                .iter()
                .map(diagnosis::violation_cause)
                .collect()
        }),
        remedies: diagnosed.map(|diagnosed| diagnosed.remedies.found.iter().map(diagnosis::remedy).collect()),
        refused_orders: diagnosis.map(|diagnosis| diagnosis.refused.iter().map(diagnosis::refused).collect()),
        longest_leader_change_us: diagnosis.and_then(|diagnosis| Some(diagnosis.longest_change?.0)),
        without_working_leader_us: diagnosis.map(|diagnosis| diagnosis.without_working_leader.0),
        not_judged: diagnosed.map(diagnosis::not_judged),
    };
    serde_json::to_string(&report).map_err(|e| e.to_string())
}

fn figures_of(figures: &Figures) -> FiguresOfARun {
    let raft = figures.raft.as_ref();
    FiguresOfARun {
        elections: raft.map(|raft| raft.elections),
        elections_won: raft.map(|raft| raft.elections_won),
        without_leader_us: raft.map(|raft| raft.without_leader_us),
        longest_write_gap_us: figures.longest_write_gap_us,
        committed_entries: raft.map(|raft| raft.committed_entries),
        server_messages: figures.server_messages,
        server_bytes: figures.server_bytes,
        messages_per_entry: raft.and_then(|raft| raft.messages_per_entry),
        bytes_per_entry: raft.and_then(|raft| raft.bytes_per_entry),
        stale_reads: figures.stale_reads,
    }
}

fn reads_of(reads: &ReadModeStats) -> ReadsOfAMode {
    let answers = &reads.operations;
    ReadsOfAMode {
        asked: answers.asked,
        ok: answers.ok,
        failed: answers.failed,
        unknown: answers.unknown,
        p50_us: answers.percentile(50),
        p99_us: answers.percentile(99),
        stale: reads.stale,
    }
}

fn server(server: &ServerState) -> ServerJson {
    ServerJson {
        id: server.id.to_string(),
        status: match server {
            server if server.up => "up",
            server if server.unpowered => "unpowered",
            _ => "crashed",
        },
        role: server.role,
        two_phase: server.two_phase.is_some().then(|| two_phase_role(server)),
        term: server.term.0,
        commit_index: server.commit_index.0,
        last_applied: server.last_applied.0,
        log_len: server.log.last_index().0,
        state: server
            .machine
            .iter()
            .map(|(k, v)| (k.to_string(), v.to_string()))
            .collect(),
    }
}

//! `raft reads`

use crate::input;
use crate::out::{out, outln};
use raft_lab::experiments::{AnswersRow, ReadComparison, ReadTable, WayRow};
use std::fmt::Write;
use std::process::ExitCode;

/// Compare read modes: run each scenario once in each mode
#[derive(clap::Args)]
#[command(override_usage = "raft reads [OPTIONS] <FILE>...", after_help = AFTER_HELP)]
pub(crate) struct Arguments {
    #[command(flatten)]
    files: input::Files,
    /// Print one JSON object per scenario instead of text
    #[arg(long)]
    json: bool,
}

const AFTER_HELP: &str = "\
The table has the answers, latency, messages and stale reads of each read mode.

Example:
  raft reads four-ways-to-read";

/// How many stale reads are described for each read mode. The others are only counted.
const MAX_DESCRIBED: usize = 3;

pub(crate) fn execute(arguments: &Arguments) -> Result<ExitCode, String> {
    for (i, named) in arguments.files.read()?.iter().enumerate() {
        let mut comparison = ReadComparison::new(&named.scenario);
        while comparison.run_some(u32::MAX) {}
        let mut table = comparison.table();
        if table.title.is_empty() {
            table.title.clone_from(&named.name);
        }
        if arguments.json {
            outln!("{}", serde_json::to_string(&table).map_err(|e| e.to_string())?);
        } else {
            out!("{}{}", if i > 0 { "\n" } else { "" }, text(&table));
        }
    }
    Ok(ExitCode::SUCCESS)
}

fn text(table: &ReadTable) -> String {
    let mut out = format!(
        "{}\n  {} ms simulated, once for each read mode\n",
        table.title,
        table.at_us / 1000
    );
    let _ = writeln!(
        out,
        "  {:<13}{:>6}{:>8}{:>7}{:>8}{:>9}{:>9}{:>14}{:>7}  {:<13}{:>9}{:>9}",
        "reads",
        "asked",
        "ok",
        "failed",
        "unknown",
        "p50 ms",
        "p99 ms",
        "messages/read",
        "stale",
        "linearizable",
        "writes ok",
        "p50 ms"
    );
    for way in &table.ways {
        let (reads, writes) = (&way.reads, &way.writes);
        let messages = way.messages_per_read.map_or("–".into(), |n| format!("{n:.1}"));
        let _ = writeln!(
            out,
            "  {:<13}{:>6}{:>8}{:>7}{:>8}{:>9}{:>9}{messages:>14}{:>7}  {:<13}{:>9}{:>9}",
            way.mode,
            reads.asked,
            share(reads),
            reads.failed,
            reads.unknown,
            ms(reads.p50_us),
            ms(reads.p99_us),
            way.stale,
            way.linearizable,
            share(writes),
            ms(writes.p50_us)
        );
    }
    if let Some(warning) = &table.warning {
        let _ = writeln!(out, "  {warning}");
    }
    for way in &table.ways {
        describe_stale_reads(way, &mut out);
    }
    out
}

fn describe_stale_reads(way: &WayRow, out: &mut String) {
    for stale in way.stale_reads.iter().take(MAX_DESCRIBED) {
        let _ = writeln!(out, "  {}: {stale} (event {})", way.mode, stale.seq.0);
    }
    if way.stale as usize > MAX_DESCRIBED {
        let _ = writeln!(
            out,
            "  {}: and {} more",
            way.mode,
            way.stale as usize - MAX_DESCRIBED
        );
    }
    if way.cut_short {
        let _ = writeln!(
            out,
            "  {}: too many events; stopped at {} ms",
            way.mode,
            way.at_us / 1000
        );
    }
}

/// The percentage of operations that succeeded.
fn share(answers: &AnswersRow) -> String {
    match answers.asked {
        0 => "–".into(),
        asked => format!("{:.1} %", 100.0 * f64::from(answers.ok) / f64::from(asked)),
    }
}

fn ms(us: Option<u32>) -> String {
    us.map_or("–".into(), |us| format!("{:.1}", f64::from(us) / 1000.0))
}

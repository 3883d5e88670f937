//! `raft explore`

use crate::out::outln;
use crate::rules::rule;
use crate::seeds::whole_number;
use clap::{Parser, ValueEnum};
use raft_core::{Repair, Rule};
use raft_explore::{Bounds, ModelChecker, SearchOrder, UNLIMITED};
use std::ffi::OsString;
use std::process::ExitCode;
use std::time::Instant;

/// How many states are visited between two updates of the progress.
const BATCH: u64 = 1 << 18;

/// The model checker names each command by one byte, counted from the digit `0`.
const MAX_ENTRIES: u8 = u8::MAX - b'0';

/// Check every state that Raft can reach within bounds
#[derive(Parser)]
#[command(args_override_self = true, override_usage = "raft explore [PRESET] [OPTIONS]", after_help = AFTER_HELP)]
pub(crate) struct Arguments {
    /// The bounds to start from [default: lossy]
    #[arg(value_enum, value_name = "PRESET")]
    presets: Vec<Preset>,
    /// Search breadth first, to print a shortest path to a violation; needs more memory
    #[arg(long)]
    level: bool,
    #[command(flatten)]
    changes: Changes,
}

const AFTER_HELP: &str = "\
Presets (3 servers, 1 entry, 3 messages in flight; tens of millions of states each, which take
minutes and at most 2 GB of memory):
  lossy  messages get lost
  rough  messages also overtake one another and are duplicated, and a crash loses every write
         that is not yet durable

The other arguments change the preset, so write them after it. N can be `any` where noted.
The exit status is 1 if a property is violated.

Example:
  raft explore lossy --servers 2 --terms 2";

#[derive(Clone, Copy, ValueEnum)]
enum Preset {
    Lossy,
    Rough,
}

/// Changes to the bounds of a preset.
#[derive(clap::Args)]
struct Changes {
    /// Number of servers, at most 5
    #[arg(long, value_name = "N", value_parser = whole_number(1..=5_u32), allow_hyphen_values = true)]
    servers: Option<u32>,
    /// Number of servers that are not members of the cluster at first
    #[arg(long, value_name = "N", value_parser = whole_number(0..=4_u32), allow_hyphen_values = true)]
    spare: Option<u32>,
    /// Highest term, at most 15
    #[arg(long, value_name = "N", value_parser = whole_number(0..=15_u64), allow_hyphen_values = true)]
    terms: Option<u64>,
    /// Messages in flight at the same time, at most 8
    #[arg(long, value_name = "N", value_parser = whole_number(0..=8_u32), allow_hyphen_values = true)]
    messages: Option<u32>,
    /// Commands that clients propose
    #[arg(long, value_name = "N", value_parser = whole_number(0..=MAX_ENTRIES), allow_hyphen_values = true)]
    entries: Option<u8>,
    /// Heartbeats that leaders send, or `any`
    #[arg(long, value_name = "N", value_parser = count, allow_hyphen_values = true)]
    heartbeats: Option<u8>,
    /// Crashes, or `any`
    #[arg(long, value_name = "N", value_parser = count, allow_hyphen_values = true)]
    crashes: Option<u8>,
    /// Lost messages, or `any`
    #[arg(long, value_name = "N", value_parser = count, allow_hyphen_values = true)]
    drops: Option<u8>,
    /// Duplicated messages, or `any`
    #[arg(long, value_name = "N", value_parser = count, allow_hyphen_values = true)]
    duplicates: Option<u8>,
    /// Leadership transfers, or `any`
    #[arg(long, value_name = "N", value_parser = count, allow_hyphen_values = true)]
    transfers: Option<u8>,
    /// Membership changes, or `any`
    #[arg(long, value_name = "N", value_parser = count, allow_hyphen_values = true)]
    changes: Option<u8>,
    /// Snapshots, or `any`
    #[arg(long, value_name = "N", value_parser = count, allow_hyphen_values = true)]
    snapshots: Option<u8>,
    /// ReadIndex reads, at leaders and followers
    #[arg(long, value_name = "N", value_parser = whole_number(0..=UNLIMITED - 1), allow_hyphen_values = true)]
    reads: Option<u8>,
    /// Whether a message can overtake another on the same link
    #[arg(long, value_name = "BOOL", allow_hyphen_values = true)]
    reorder: Option<bool>,
    /// Whether every write is durable immediately
    #[arg(long, value_name = "BOOL", allow_hyphen_values = true)]
    instant_disk: Option<bool>,
    /// Use pre-votes
    #[arg(long)]
    pre_vote: bool,
    /// Refuse votes while in contact with a leader
    #[arg(long)]
    stickiness: bool,
    /// Repair a follower's log with conflict hints instead of one entry at a time
    #[arg(long)]
    conflict_hint: bool,
    /// Unanswered AppendEntries per follower
    #[arg(long, value_name = "N", value_parser = whole_number(0..=u32::MAX), allow_hyphen_values = true)]
    inflight: Option<u32>,
    /// Entries per AppendEntries
    #[arg(long, value_name = "N", value_parser = whole_number(0..=u32::MAX), allow_hyphen_values = true)]
    max_entries: Option<u32>,
    /// Switch a rule off; can be repeated; `raft rules` lists the names
    #[arg(long, value_name = "RULE", value_parser = rule, allow_hyphen_values = true)]
    off: Vec<Rule>,
    /// Treat states that differ only in the names of the servers as different
    #[arg(long)]
    no_symmetry: bool,
}

impl Arguments {
    fn bounds(&self) -> Result<Bounds, String> {
        let Some(preset) = self.presets.last() else {
            return self.changes.apply(Bounds::lossy());
        };
        // A preset sets all bounds, so it discards the changes before it. clap does not keep the order of different arguments: parse those
        // after the preset on their own.
        let arguments: Vec<_> = std::env::args_os().collect();
        let is_preset = |word: &OsString| word == "lossy" || word == "rough";
        let last = arguments.iter().rposition(is_preset).unwrap_or_default();
        let after = Arguments::try_parse_from(&arguments[last..]).map_err(|e| e.to_string())?;
        after.changes.apply(match preset {
            Preset::Lossy => Bounds::lossy(),
            Preset::Rough => Bounds::rough(),
        })
    }
}

impl Changes {
    fn apply(&self, mut bounds: Bounds) -> Result<Bounds, String> {
        fn set<T: Copy>(bound: &mut T, value: Option<T>) {
            *bound = value.unwrap_or(*bound);
        }
        set(&mut bounds.servers, self.servers);
        set(&mut bounds.spare, self.spare);
        set(&mut bounds.max_term, self.terms);
        set(&mut bounds.messages, self.messages);
        set(&mut bounds.entries, self.entries);
        set(&mut bounds.heartbeats, self.heartbeats);
        set(&mut bounds.crashes, self.crashes);
        set(&mut bounds.drops, self.drops);
        set(&mut bounds.duplicates, self.duplicates);
        set(&mut bounds.transfers, self.transfers);
        set(&mut bounds.changes, self.changes);
        set(&mut bounds.snapshots, self.snapshots);
        set(&mut bounds.reads, self.reads);
        set(&mut bounds.reorder, self.reorder);
        set(&mut bounds.instant_disk, self.instant_disk);
        bounds.symmetry = !self.no_symmetry;
        let config = &mut bounds.config;
        set(&mut config.inflight, self.inflight);
        set(&mut config.max_entries, self.max_entries);
        config.pre_vote = self.pre_vote;
        config.stickiness = self.stickiness;
        if self.conflict_hint {
            config.repair = Repair::ConflictHint;
        }
        for rule in &self.off {
            config.rules = config.rules.without(*rule);
        }
        if bounds.spare >= bounds.servers {
            return Err(format!(
                "--spare {} leaves no member in a cluster of {} servers",
                bounds.spare, bounds.servers
            ));
        }
        Ok(bounds)
    }
}

pub(crate) fn execute(arguments: &Arguments) -> Result<ExitCode, String> {
    let bounds = arguments.bounds()?;
    let order = if arguments.level {
        SearchOrder::BreadthFirst
    } else {
        SearchOrder::DepthFirst
    };
    outln!("{bounds}");
    let begun = Instant::now();
    let mut search = ModelChecker::new(bounds, order);
    while search.run(BATCH) {
        let counts = search.counts();
        eprint!("\r{} states, {} waiting ", counts.states, counts.max_waiting);
    }
    eprint!("\r");
    let took = begun.elapsed().as_secs_f64();
    let counts = search.counts();
    outln!(
        "  {} states, {} transitions, {} ends in {took:.1} s: {:.0} states/s",
        counts.states,
        counts.transitions,
        counts.terminal,
        counts.states as f64 / took
    );
    outln!(
        "  {} different servers, {} steps of the core, at most {} states waiting",
        counts.servers,
        counts.server_steps,
        counts.max_waiting
    );
    outln!(
        "  {:.1} bytes per state in the table{}",
        counts.table_bytes as f64 / counts.states as f64,
        peak_memory().map_or(String::new(), |mib| format!(", {mib} MiB in total"))
    );
    let Some(found) = search.counterexample() else {
        outln!("  complete, nothing violated");
        return Ok(ExitCode::SUCCESS);
    };
    outln!("  violated: {}", found.violated);
    for (i, line) in found.steps.iter().enumerate() {
        outln!("  {:3}. {line}", i + 1);
    }
    Ok(ExitCode::FAILURE)
}

/// Returns the peak memory of this process in MiB, on Linux.
fn peak_memory() -> Option<u64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"))?;
    let kib: u64 = line.trim().strip_suffix("kB")?.trim().parse().ok()?;
    Some(kib / 1024)
}

/// Parses a number of times, or `any` for no limit.
fn count(text: &str) -> Result<u8, String> {
    if text == "any" {
        return Ok(UNLIMITED);
    }
    text.parse()
        .map_err(|_| format!("expected a whole number below {UNLIMITED}, or `any`"))
}

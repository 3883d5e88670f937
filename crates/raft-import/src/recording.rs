//! A judged run as plain data, which a browser shows without the engine. `www/generated/recording.ts` has the same types.

mod failure;
mod logs;
mod names;
mod steps;

use crate::judge::JUDGED;
use crate::reader::BrokenLine;
use crate::run::Run;
use failure::Failure;
use raft_core::Note;
use raft_trace::{Event, Property};
use serde::Serialize;
use steps::{Message, Step, Steps};

/// Of a longer line, so many bytes are kept at each end.
const LINE_END: usize = 200;

/// So many broken lines are named. The others are mostly broken in the same way.
const MOST_NAMED: usize = 5;

/// All runs in one file. Steps, messages and entries are named by their positions.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Recordings {
    file: String,
    runs: Vec<Recording>,
    /// The first lines that look like a trace but cannot be read: the number of each, and what was expected.
    broken_lines: Vec<(u32, String)>,
    broken_count: u32,
    /// The text of each line of the file.
    #[serde(skip)]
    texts: Vec<Box<str>>,
}

impl Recordings {
    /// The file with this name, before its first line.
    #[must_use]
    pub fn new(file: &str) -> Recordings {
        Recordings {
            file: file.into(),
            ..Recordings::default()
        }
    }

    /// Remembers the next line of the file, so that a step can quote it.
    pub fn line(&mut self, line: &str) {
        self.texts.push(if line.contains('{') {
            shortened(line)
        } else {
            Box::default()
        });
    }

    /// Judges a run of the lines so far, and adds it.
    pub fn add(&mut self, run: &Run) {
        self.runs.push(Recording::of(run, &self.texts));
    }

    /// Adds a line that could not be read.
    pub fn add_broken(&mut self, line: &BrokenLine) {
        self.broken_count += 1;
        if self.broken_lines.len() < MOST_NAMED {
            self.broken_lines.push((line.number, line.why.to_string()));
        }
    }
}

fn shortened(line: &str) -> Box<str> {
    if line.len() <= 2 * LINE_END + 8 {
        return line.into();
    }
    let boundary = |from| {
        (from..line.len())
            .find(|at| line.is_char_boundary(*at))
            .unwrap_or(line.len())
    };
    format!(
        "{} … {}",
        &line[..boundary(LINE_END)],
        &line[boundary(line.len() - LINE_END)..]
    )
    .into()
}

/// The run of one cluster.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
struct Recording {
    /// The test, or the cluster's own name.
    name: Option<String>,
    servers: Vec<names::Named>,
    lines: u32,
    /// For a trace without times: each line takes 1 ms, and this is the number of the line at time 0.
    line_at_start: Option<u32>,
    /// What the reader had to assume.
    notes: Vec<String>,
    /// The properties about which the run shows anything.
    judged: Vec<Property>,
    /// From this step on, the trace does not show all logs.
    logs_until: Option<usize>,
    entries: Vec<logs::Linked>,
    steps: Vec<Step>,
    messages: Vec<Message>,
    /// The first violation of each property, in order.
    failures: Vec<Failure>,
}

impl Recording {
    fn of(run: &Run, texts: &[Box<str>]) -> Recording {
        let names = names::Names::of(&run.servers);
        let mut found = Steps::of(run, &names, texts);
        // A round number, because the axis of the space-time diagram counts from it.
        let line_at_start = (!run.has_times).then(|| run.lines[0].saturating_sub(1) / 10 * 10);
        found.set_times(line_at_start);
        let failures = run
            .judge()
            .iter()
            .map(|violation| Failure::of(violation, run, &names, &found))
            .collect();
        Recording {
            name: run.name.clone(),
            servers: names.in_order(),
            lines: run.steps,
            line_at_start,
            notes: run.notes.clone(),
            judged: judged(run, !found.logs.entries.is_empty()),
            logs_until: run.logs_until.map(|seq| found.step_of(seq)),
            entries: found.logs.entries,
            steps: found.steps,
            messages: found.messages,
            failures,
        }
    }
}

/// The properties about which the run shows anything.
fn judged(run: &Run, has_entries: bool) -> Vec<Property> {
    let has = |is: fn(&Event) -> bool| run.events.iter().any(|event| is(&event.event));
    let votes = has(|event| {
        matches!(
            event,
            Event::Noted {
                note: Note::VoteGranted { .. },
                ..
            }
        )
    });
    let commits = has(|event| matches!(event, Event::Committed { .. }));
    let all_logs = has_entries && run.logs_until.is_none_or(|until| until.0 > 1);
    let is_shown = |property: &Property| match property {
        Property::OneVotePerTerm => votes,
        Property::MonotonicCommit => commits,
        Property::LeaderAppendOnly | Property::LogMatching => has_entries,
        Property::LeaderCompleteness | Property::StateMachineSafety => commits && all_logs,
        _ => true,
    };
    JUDGED.into_iter().filter(is_shown).collect()
}

#[cfg(test)]
mod tests {
    use raft_trace::typescript::Declarations;
    use ts_rs::TypeVisitor;

    /// After a change of the Rust types, run this test and commit the file that it writes.
    #[test]
    fn the_committed_types_are_up_to_date() {
        let mut types = Declarations::default();
        types.import::<raft_core::Role>("engine.ts");
        types.import::<raft_trace::MessageId>("engine.ts");
        types.import::<raft_trace::PacketKind>("engine.ts");
        types.import::<raft_trace::Property>("engine.ts");
        types.visit::<super::Recordings>();
        types.assert_committed("recording.ts", "raft-import", "");
    }
}

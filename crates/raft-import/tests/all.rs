//! What a trace says, and which rules it breaks.

mod built_in;
mod causes;
mod etcd;
mod evidence;
mod failures;
mod format;
mod fuzz;
mod habits;
mod log_bounds;
mod observations;
mod rules;
mod simulated;
mod stacks;
mod tests_apart;

use raft_import::{BrokenLine, FailedTest, JudgedRun, Options, Reader, TraceVerdict};

/// All that a reader has found.
struct Read {
    runs: Vec<JudgedRun>,
    broken: Vec<BrokenLine>,
    other_failures: Vec<FailedTest>,
}

/// Reads the files `1.log`, `2.log` …, with these answers of the user.
fn read_files(files: &[impl AsRef<str>], answers: &[&str]) -> Read {
    let mut reader = Reader::new(Options {
        answers: answers
            .iter()
            .map(|answer| answer.parse().expect("an answer"))
            .collect(),
        quotes: false,
        files: (1..=files.len()).map(|number| format!("{number}.log")).collect(),
        ..Options::default()
    });
    for file in files {
        file.as_ref().lines().for_each(|line| reader.line(line));
        reader.end_file();
    }
    reader.finish();
    Read {
        runs: reader.ended(),
        broken: reader.broken_lines(),
        other_failures: reader.other_failures(),
    }
}

/// The runs in this text. Every line must be readable.
fn runs(text: &str) -> Vec<JudgedRun> {
    let read = read_files(&[text], &[]);
    assert_eq!(read.broken, []);
    read.runs
}

/// The only run in this text.
fn run(text: &str) -> JudgedRun {
    let mut runs = runs(text);
    assert_eq!(runs.len(), 1, "{text}");
    runs.remove(0)
}

/// Each broken property or step rule of a run, and its line.
fn found(run: &JudgedRun) -> Vec<(&'static str, u32)> {
    let findings = run.findings.iter();
    findings
        .map(|found| (found.check.name(), run.line_of(found.seq)))
        .collect()
}

/// Asserts that all lines are judged and break nothing.
#[track_caller]
fn assert_holds(text: &str) {
    let run = run(text);
    assert_eq!(
        (found(&run), run.verdict()),
        (Vec::new(), TraceVerdict::Holds),
        "{text}\n{:?}",
        run.notes
    );
}

/// Writes a trace from short rows, separated by `;`: the server, the role, the term, the vote, the commit index, and the term of each entry.
/// `1 L 2 1 3 112` is the leader S1 of term 2, which has voted for itself and committed its three entries. `-` is no vote, or no entry.
fn trace(rows: &str) -> String {
    let line = |row: &str| {
        let [server, role, term, vote, commit, log, more @ ..] =
            &row.split_whitespace().collect::<Vec<_>>()[..]
        else {
            panic!("{row}")
        };
        let entries = log.trim_matches('-').chars().enumerate();
        let entries: Vec<String> = entries
            .map(|(place, term)| format!(r#"[{term},"x={}"]"#, place + 1))
            .collect();
        let (vote, log) = (vote.replace('-', "null"), entries.join(","));
        let more: String = more.iter().map(|field| format!(",{field}")).collect();
        format!(
            r#"{{"s":{server},"role":"{role}","term":{term},"vote":{vote},"commit":{commit},"log":[{log}]{more}}}"#
        )
    };
    rows.split(';').map(line).collect::<Vec<_>>().join("\n")
}

/// Each property that the monitor finds violated, and its line.
fn broken(text: &str) -> Vec<(&'static str, u32)> {
    let runs = runs(text);
    let of_run = |run: &JudgedRun| -> Vec<(&'static str, u32)> {
        let violations = run.judge();
        violations
            .iter()
            .map(|v| (v.property().name(), run.line_of(v.seq)))
            .collect()
    };
    runs.iter().flat_map(of_run).collect()
}

//! Judges the run of a simulated world. Its lines need no search: they are about one cluster, and nothing stands between them.

use crate::clusters::interpret::Interpreter;
use crate::lines::error::LineError;
use crate::lines::row::Names;
use crate::lines::simulated::SimulatedLine;
use crate::lines::transcript::Transcript;
use crate::options::Options;
use crate::questions::Answers;
use crate::verdict::run::{BrokenLine, JudgedRun, Source};
use std::collections::BTreeSet;

/// Judges these lines of a world whose clients have sent these commands. The error is the first broken line, counted from 1.
pub fn judge_simulated(
    lines: &[SimulatedLine],
    client_commands: BTreeSet<String>,
) -> Result<JudgedRun, BrokenLine> {
    let (mut transcript, mut names, mut broken) = (Transcript::default(), Names::default(), Vec::new());
    for (number, line) in (1..).zip(lines) {
        if let Err(why) = add(&mut transcript, (number, line), &mut names) {
            broken.push(BrokenLine { file: 0, number, why });
        }
    }
    let options = Options {
        answers: Answers::WITHOUT_HABITS,
        quotes: true,
        is_simulated: true,
        client_commands,
        ..Options::default()
    };
    let mut runs = Interpreter::default().runs(transcript, &[Source::of(0, "")], &names, &options);
    runs.iter_mut().for_each(|run| broken.append(&mut run.broken));
    match broken.into_iter().min_by_key(|line| line.number) {
        Some(first) => Err(first),
        None => Ok(runs.into_iter().find(|run| run.steps > 0).unwrap_or_default()),
    }
}

fn add(
    transcript: &mut Transcript,
    (number, simulated): (u32, &SimulatedLine),
    names: &mut Names,
) -> Result<(), LineError> {
    let Some((line, state)) = simulated.read()? else {
        return Ok(());
    };
    let (is_news, log_error) = transcript.add(number, &line, names);
    if is_news && let Some(state) = &state {
        transcript.note_fields(state);
    }
    if is_news {
        transcript.quote(number, &simulated.to_string());
    }
    line.field_error.or(log_error).map_or(Ok(()), Err)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Activity, Reader};
    use raft_core::NodeId;
    use raft_trace::{EnvelopeId, OpId, WorldTime};
    use serde_json::value::RawValue;

    fn reports(role: &str, commit: u64) -> Activity {
        let state = format!(r#"{{"term":1,"role":"{role}","commit":{commit},"log":[[1,"x"]]}}"#);
        let (state, is_first) = (RawValue::from_string(state).expect("JSON"), commit == 0);
        Activity::Reports { state, is_first }
    }

    fn lines(activities: Vec<(u32, Activity)>) -> Vec<SimulatedLine> {
        let line = |(us, (server, activity))| SimulatedLine {
            at: WorldTime(1_001 * us),
            server: NodeId(server),
            activity,
        };
        (0_u64..).zip(activities).map(line).collect()
    }

    #[test]
    fn the_quoted_lines_say_what_was_judged() {
        let (label, id, read) = (|| r#"an "append""#.into(), EnvelopeId(0), OpId(7));
        let (from, to) = (NodeId(1), NodeId(2));
        let lines = lines(vec![
            (1, reports("leader", 0)),
            (2, reports("follower", 0)),
            (
                1,
                Activity::Sends {
                    to,
                    label: label(),
                    id,
                },
            ),
            (
                2,
                Activity::Receives {
                    from,
                    label: label(),
                    id,
                },
            ),
            (1, reports("leader", 1)),
            (1, Activity::Acknowledges(1)),
            (2, Activity::BeginsRead(read)),
            (2, Activity::AnswersRead { read, index: 0 }),
        ]);
        let run = judge_simulated(&lines, BTreeSet::new()).expect("no broken line");
        let stale_read = run
            .findings
            .iter()
            .find(|finding| finding.check.name() == "ReadFreshness");
        assert_eq!(stale_read.map(|finding| run.line_of(finding.seq)), Some(8));

        let mut reader = Reader::new(Options {
            answers: Answers::WITHOUT_HABITS,
            is_simulated: true,
            ..Options::default()
        });
        lines.iter().for_each(|line| reader.line(&line.to_string()));
        reader.finish();
        assert_eq!(reader.ended()[0].events, run.events);
    }

    #[test]
    fn a_cluster_may_begin_with_a_snapshot() {
        for (index, term) in [(1, 1), (1, 0), (5, 5), (10, 0)] {
            let report = |rest: &str| {
                let state = format!(r#"{{"base":[{index},{term}],{rest}}}"#);
                let state = RawValue::from_string(state).expect("JSON");
                Activity::Reports {
                    state,
                    is_first: false,
                }
            };
            let start = || report(r#""term":0,"role":"follower","commit":0,"log":[]"#);
            let commits = |term| {
                let commit = index + 1;
                report(&format!(
                    r#""term":7,"role":"follower","commit":{commit},"log":[[{term},"x"]]"#
                ))
            };
            let lines = lines(vec![(1, start()), (2, start()), (1, commits(6)), (2, commits(7))]);
            let run = judge_simulated(&lines, BTreeSet::new()).expect("no broken line");
            let found = run.findings.iter().map(|found| (found.check.name(), found.index));
            assert_eq!(Vec::from_iter(found), [("StateMachineSafety", Some(index + 1))]);
            assert_eq!(run.gaps, [""; 0]);
        }
    }

    #[test]
    fn the_first_broken_line_is_the_error() {
        let (read, index) = (OpId(7), u64::MAX);
        let lines = lines(vec![
            (1, reports("leader", 0)),
            (1, Activity::AnswersRead { read, index }),
            (2, reports("boss", 0)),
        ]);
        assert_eq!(
            judge_simulated(&lines, BTreeSet::new())
                .err()
                .map(|line| line.number),
            Some(2)
        );
    }
}

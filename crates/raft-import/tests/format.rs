//! The fields of a line.

use super::{broken, runs};
use raft_import::{BrokenLine, JudgedRun, Reader};
use raft_trace::{ClusterState, Event};

fn state(run: &JudgedRun) -> ClusterState {
    let mut state = ClusterState::default();
    run.events.iter().for_each(|event| state.apply(event));
    state
}

#[test]
fn the_state_follows_the_lines() {
    let text = r#"{"t":1.5,"s":7,"term":2,"role":"leader","vote":7,"commit":1,"log":[[1,"x=1"],[2,"x=2"]],"voters":[7,8]}
{"t":2,"s":8,"term":2,"role":"follower","vote":7,"commit":0,"log":[[1,"x=1"]],"voters":[7,8]}
{"t":2,"s":9,"term":0,"role":"follower","vote":null,"commit":0,"log":[]}"#;
    let run = &runs(text)[0];
    let state = state(run);
    let [leader, follower, spare] = &state.servers[..] else {
        panic!("three servers")
    };
    assert_eq!(
        (leader.term.0, leader.voted_for, leader.commit_index.0),
        (2, Some(leader.id), 1)
    );
    assert_eq!((leader.log.last_index().0, follower.log.last_index().0), (2, 1));
    assert_eq!((leader.configuration.voters.len(), spare.voted_for), (2, None));
    assert_eq!(run.servers, ["7", "8", "9"]);
    assert_eq!(run.events.last().expect("events").at.0, 500);
}

#[test]
fn usual_names_and_spellings_mean_the_same() {
    let expected =
        state(&runs(r#"{"s":1,"term":2,"role":"leader","vote":1,"commit":1,"log":[[1,"a"],[2,7]]}"#)[0]);
    let lines = [
        r#"{"me":1,"currentTerm":2,"state":"Leader","votedFor":1,"commitIndex":1,"log":[{"Term":1,"Command":"a"},{"Term":2,"Command":7}]}"#,
        r#"{"id":1,"CurrentTerm":2.0,"Role":"LEADER","VotedFor":"1","CommitIndex":1,"Log":[[0,null],[1,"a"],[2,"7"]]}"#,
        r#"12:01:33 raft.go:7] {"node_id":"1","current_term":"2","role":"Role.LEADER","voted_for":1,"commit_index":1,"log":[[1,"a"],[2,7]],"state":"running"} ok"#,
    ];
    for line in lines {
        let servers = state(&runs(line)[0]).servers;
        assert_eq!(servers, expected.servers, "{line}");
    }
}

#[test]
fn nobody_is_voted_for_by_0_unless_there_is_a_server_0() {
    let vote = |text: &str| state(&runs(text)[0]).servers.pop().expect("a server").voted_for;
    assert_eq!(vote(r#"{"s":1,"term":2,"role":"follower","vote":0}"#), None);
    let text = r#"{"s":0,"term":2,"role":"leader","vote":0}
{"s":1,"term":2,"role":"follower","vote":0}"#;
    assert!(vote(text).is_some());
}

#[test]
fn a_snapshot_replaces_the_beginning_of_the_log() {
    let text = r#"{"s":1,"term":2,"role":"leader","commit":2,"log":[[1,"a"],[2,"b"],[2,"c"]]}
{"s":1,"term":2,"role":"leader","commit":2,"base":[2,2],"log":[[2,"c"]]}
{"s":2,"term":2,"role":"follower","commit":0,"log":[[1,"z"]]}
{"s":2,"term":2,"role":"follower","commit":2,"lastIncludedIndex":2,"lastIncludedTerm":2,"log":[]}
{"s":2,"term":2,"role":"follower","commit":3,"base":[2,2],"log":[[2,"c"]]}"#;
    let text = text.replace(r#"[[1,"z"]]"#, "[]");
    assert_eq!(broken(&text), []);
    let state = state(&runs(&text)[0]);
    assert!(
        state
            .servers
            .iter()
            .all(|server| server.log.base().0.0 == 2 && server.log.last_index().0 == 3)
    );
    let other = text.replace(
        r#""commit":3,"base":[2,2],"log":[[2,"c"]]"#,
        r#""commit":3,"base":[2,2],"log":[[2,"d"]]"#,
    );
    assert_eq!(broken(&other)[0], ("LogMatching", 5));
}

#[test]
fn a_trace_that_begins_after_a_snapshot_is_judged_without_logs() {
    let text = r#"{"s":1,"term":7,"role":"leader","commit":80,"base":[80,6],"log":[[7,"c"]]}
{"s":2,"term":7,"role":"follower","commit":70,"base":[70,6],"log":[[6,"b"]]}
{"s":2,"term":8,"role":"leader","commit":70,"base":[70,6],"log":[[6,"b"]]}
{"s":1,"term":8,"role":"leader","commit":80,"base":[80,6],"log":[[7,"c"]]}"#;
    assert_eq!(broken(text), [("ElectionSafety", 4)]);
}

#[test]
fn a_server_that_prints_its_log_is_not_said_to_hide_it() {
    let text = r#"{"s":1,"term":2,"role":"leader","commit":5,"base":[5,2],"log":[]}
{"s":2,"term":2,"role":"follower","commit":5,"base":[5,2],"log":[]}"#;
    let notes = runs(text).remove(0).notes;
    assert!(
        notes[0].starts_with("In line 1, S1 has log entries that no line shows."),
        "{notes:?}"
    );
}

#[test]
fn an_entry_that_stands_for_the_snapshot_is_skipped_in_every_usual_form() {
    for stand_in in [
        r#"[1,"a"],"#,
        r#"[1,""],"#,
        "[1,null],",
        "[0,null],",
        "[-1,null],",
        "",
    ] {
        for next in [r#"[1,"a"]"#, r#"[1,"b"]"#] {
            let text = format!(
                r#"{{"s":1,"term":1,"role":"leader","commit":1,"base":[0,-1],"log":[[-1,null],[1,"a"],{next}]}}
{{"s":2,"term":1,"role":"follower","commit":0,"log":[[0,null],[1,"a"],{next}]}}
{{"s":1,"term":1,"role":"leader","commit":1,"base":[1,1],"log":[{stand_in}{next}]}}
{{"s":1,"term":1,"role":"leader","commit":1,"base":[1,1],"log":[{stand_in}{next},[1,"c"]]}}"#
            );
            assert_eq!(broken(&text), [], "{text}");
            assert_eq!(state(&runs(&text)[0]).servers[0].log.last_index().0, 3, "{text}");
        }
    }
}

#[test]
fn a_snapshot_without_base_can_come_in_the_line_of_its_commit() {
    let text = r#"{"s":1,"term":1,"role":"leader","commit":0,"log":[[1,"a"]]}
{"s":1,"term":1,"role":"leader","commit":1,"log":[]}"#;
    assert_eq!(broken(text), []);
    assert!(runs(text)[0].notes[0].contains("prints no `base`"));
}

#[test]
fn from_replaces_only_the_end_of_the_log() {
    let text = r#"{"s":1,"term":2,"role":"follower","log":[[1,"a"],[1,"b"],[1,"c"]]}
{"s":1,"term":2,"role":"follower","from":3,"log":[[2,"d"],[2,"e"]]}"#;
    let log = state(&runs(text)[0]).servers.remove(0).log;
    let terms: Vec<u64> = log
        .iter_from(raft_core::Index(1))
        .map(|entry| entry.term.0)
        .collect();
    assert_eq!(terms, [1, 1, 2, 2]);
}

#[test]
fn messages_become_arrows() {
    let text = r#"{"s":1,"term":2,"role":"leader"}
{"s":1,"to":2,"msg":"AppendEntries","id":7}
{"s":1,"to":2,"msg":"AppendEntries","id":8}
{"s":2,"by":1,"msg":"AppendEntries","id":8}"#;
    let run = &runs(text)[0];
    let lines = |is: fn(&Event) -> bool| -> Vec<u32> {
        run.events
            .iter()
            .filter(|event| is(&event.event))
            .map(|event| run.line_of(event.seq))
            .collect()
    };
    assert_eq!(lines(|event| matches!(event, Event::Sent { .. })), [2, 3]);
    assert_eq!(lines(|event| matches!(event, Event::Lost { .. })), [2]);
    assert_eq!(lines(|event| matches!(event, Event::Delivered { .. })), [4]);
    assert_eq!(state(run).in_flight.len(), 0);
}

#[test]
fn a_broken_line_is_named_and_the_others_are_read() {
    let lines = [
        (r#"{"s":1,"term":1,"role":"leader"}"#, None),
        (r#"{"s":1,"term":1,"ro"#, Some("expected a complete JSON object")),
        (
            r#"{'s':1,'term':1,'role':'leader'}"#,
            Some("expected JSON, with names in double quotes"),
        ),
        (
            r#"{"s":1,"term":1,"role":2}"#,
            Some("expected `role` to be follower, candidate or leader, found 2"),
        ),
        (
            r#"{"s":1,"term":-1,"role":"leader"}"#,
            Some("expected `term` to be a whole number, found -1"),
        ),
        (r#"{"term":1,"role":"leader"}"#, Some("expected `s`, the server")),
        (
            r#"{"s":1,"role":"leader"}"#,
            Some("expected `term`, the server's current term"),
        ),
        (
            r#"{"s":1,"term":1,"role":"leader","log":7}"#,
            Some("expected `log` to be a list of [term, command], found 7"),
        ),
        (
            r#"{"s":1,"term":1,"role":"leader","log":[[1,"a"]],"base":3}"#,
            Some("expected `base` to be [index, term] of the last entry in the snapshot"),
        ),
        (r#"{"level":"info","node":"1","term":3,"msg":"elected"}"#, None),
        ("panic: {1 2}", None),
        (r#"{"s":1,"term":9,"role":"Dead"}"#, None),
        (r#"{"s":2,"term":1,"role":"leader"}"#, None),
    ];
    let mut reader = Reader::default();
    lines.iter().for_each(|(line, _)| reader.line(line));
    reader.finish();
    let expected = lines
        .iter()
        .zip(1..)
        .filter_map(|((_, why), number)| Some((number, String::from(why.as_deref()?))));
    let found = reader
        .broken_lines()
        .into_iter()
        .map(|BrokenLine { number, why, .. }| (number, why.to_string()));
    assert_eq!(found.collect::<Vec<_>>(), expected.collect::<Vec<_>>());
    assert_eq!(reader.ended()[0].judge().len(), 1);
}

#[test]
fn no_input_crashes_the_reader() {
    let values = [
        "null",
        "-1",
        "0",
        "9007199254740992",
        "1e99",
        "\"\"",
        "[]",
        "[[]]",
        "[[1,2],[0,0]]",
        "{}",
        "true",
    ];
    let fields = [
        "s", "term", "role", "vote", "commit", "log", "base", "from", "t", "to", "by", "msg", "id", "voters",
    ];
    for field in fields {
        for value in values {
            let good = r#"{"s":1,"term":1,"role":"leader","log":[[1,"a"]],"commit":1"#;
            let text = format!("{good}}}\n{good},\"{field}\":{value}}}\n{good}}}");
            let mut reader = Reader::default();
            text.lines().for_each(|line| reader.line(line));
            reader.finish();
            for run in reader.ended() {
                let found = run.judge();
                found
                    .iter()
                    .for_each(|violation| assert!(run.step(violation.seq).is_some()));
            }
        }
    }
}

#[test]
fn a_long_log_may_come_in_parts_between_the_lines_of_other_processes() {
    let text = r#"{"s":1,"process":"7.1","logPart":[[1,"a"],[1,"b"]]}
{"s":2,"process":"8.1","logPart":[[1,"a"]]}
{"s":1,"process":"7.1","logPart":[[1,"c"]]}
{"s":2,"process":"8.1","term":1,"role":"follower","log":[]}
{"s":1,"process":"7.1","term":1,"role":"leader","log":[[1,"d"]]}
{"s":2,"process":"8.1","logPart":[[1,"b"]]}
{"s":2,"process":"8.1","term":1,"role":"follower","same":1,"log":[[1,"c"]]}"#;
    let run = &runs(text)[0];
    let lengths: Vec<u64> = run.last_states().iter().map(|(_, state)| state.log_len).collect();
    assert_eq!((lengths, run.findings.len(), run.steps), (vec![3, 4], 0, 3));
}

#[test]
fn a_whole_number_may_have_decimal_places_in_every_field() {
    let text = r#"{"s":0,"term":1#,"role":"candidate","vote":0#,"log":[[-1#,null]],"base":[-1#,-1#]}
{"s":1#,"term":1,"role":"follower","vote":-1#,"log":[]}
{"s":1,"term":1,"role":"follower","vote":"-1#","log":[]}
{"s":1,"term":1,"role":"follower","vote":0,"log":[]}"#;
    for decimals in ["", ".0", ".000000"] {
        let run = super::run(&text.replace('#', decimals));
        assert_eq!(super::found(&run), [], "{decimals}");
        assert_eq!(run.servers, ["0", "1"]);
    }
}

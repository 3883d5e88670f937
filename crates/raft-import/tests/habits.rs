//! Lines as people print them: other ways to count, roles as numbers, loggers, and fields that are missing or broken.

use super::{assert_holds, found, read_files, run, trace};
use raft_import::TraceVerdict;

const TWO_LEADERS: [&str; 2] = [
    r#"{"s":1,"term":2,"role":"leader"}"#,
    r#"{"s":2,"term":2,"role":"leader"}"#,
];

#[test]
fn a_commit_index_of_minus_1_shows_that_entries_count_from_0() {
    let text = trace("1 L 1 1 -1 1; 1 L 1 1 0 1; 2 L 2 2 -1 -");
    assert_eq!(found(&run(&text)), [("LeaderCompleteness", 3)]);
    assert_eq!(found(&read_files(&[text], &["index-from-1"]).runs[0]), []);
    // This leader reaches the length of its log, so -1 only means "nothing".
    assert_holds(&trace("1 L 1 1 -1 11; 1 L 1 1 1 11; 2 L 2 2 1 12; 2 L 2 2 2 12"));
}

#[test]
fn if_the_first_index_decides_the_verdict_and_is_not_shown_the_user_is_asked() {
    let rows = ["2 F 2 1 0 1", "1 L 2 1 0 12", "1 L 2 1 1 12"].map(|row| format!(r#"{row} "base":[-1,-1]"#));
    let text = trace(&rows.join(";"));
    let asked = run(&text);
    assert_eq!(
        (asked.verdict(), found(&asked)),
        (TraceVerdict::Incomplete, vec![])
    );
    let verdicts = asked
        .question
        .expect("a question")
        .answers
        .into_iter()
        .map(|answer| {
            let run = read_files(&[&text], &[&answer]).runs.remove(0);
            (answer, run.verdict())
        });
    let expected = [
        ("index-from-1".into(), TraceVerdict::Broken),
        ("index-from-0".into(), TraceVerdict::Holds),
    ];
    assert_eq!(verdicts.collect::<Vec<_>>(), expected);
}

#[test]
fn the_last_entry_of_a_snapshot_may_stay_in_the_log() {
    let start = r#"{"s":0,"term":1,"role":"leader","commit":3,"base":[0,0],"log":[[1,"a"],[1,"b"],[1,"c"]]}"#;
    let then = |fields: &str| format!("{start}\n{{\"s\":0,\"term\":1,\"role\":\"leader\",{fields}}}");
    assert_holds(&then(r#""commit":3,"base":[2,1],"log":[[1,"b"],[1,"c"]]"#));
    assert_holds(&then(
        r#""commit":3,"lastIncludedIndex":2,"log":[[1,"b"],[1,"c"]]"#,
    ));
    assert_holds(&then(r#""commit":1,"base":[2,1],"log":[[1,"c"]]"#));
    // No way to keep a log explains this one.
    assert_eq!(
        run(&then(r#""commit":3,"base":[2,1],"log":[[1,"b"],[1,"d"]]"#)).verdict(),
        TraceVerdict::Broken
    );
}

#[test]
fn from_can_be_the_sender_of_a_message() {
    for from in [
        r#""rpc":"AppendEntries" "from":2"#,
        r#""from":2"#,
        r#""from":"east""#,
    ] {
        assert_holds(&trace(&format!("2 L 1 2 0 11; 1 F 1 2 0 1; 1 F 1 2 0 11 {from}")));
    }
}

#[test]
fn the_trace_shows_which_number_is_which_role_or_the_user_is_asked() {
    for [f, c, l] in [[0, 1, 2], [2, 1, 0], [1, 2, 3], [3, 1, 2]] {
        let rows = format!(
            "0 {f} 0 - 0 -; 1 {f} 0 - 0 -; 0 {c} 1 0 0 -; 0 {l} 1 0 0 -; 1 {c} 1 1 0 -; 1 {l} 1 1 0 -"
        );
        assert_eq!(found(&run(&trace(&rows))), [("ElectionSafety", 6)], "{rows}");
        assert_holds(&trace(&format!(
            "0 {f} 0 - 0 -; 0 {c} 1 0 0 -; 1 {c} 1 1 0 -; 0 {c} 2 0 0 -"
        )));
    }
    let text = TWO_LEADERS.join("\n").replace(r#""leader""#, "2");
    let asked = run(&text);
    assert_eq!(asked.verdict(), TraceVerdict::Incomplete);
    assert!(
        asked
            .coverage
            .checked
            .iter()
            .all(|check| check.name() != "ElectionSafety")
    );
    assert!(
        asked
            .question
            .expect("a question")
            .answers
            .contains(&"leader=2".into())
    );
    assert_eq!(
        found(&read_files(&[&text], &["leader=2"]).runs[0]),
        [("ElectionSafety", 2)]
    );
    assert_eq!(
        read_files(&[&text], &["leader=0"]).runs[0].verdict(),
        TraceVerdict::Holds
    );
}

#[test]
fn lines_are_found_inside_those_of_loggers() {
    // LINE stands for the object, QUOTED for it as a string, and FIELDS for its fields.
    let loggers = [
        r#"{"time":"2031-01-01T00:00:00Z","level":"INFO","msg":QUOTED}"#,
        r#"{"level":"INFO","fields":{"message":"step",FIELDS},"target":"raft"}"#,
        r#"{"@timestamp":"…","mdc":{"raft":LINE},"message":"step"}"#,
        r#"{"servers":[LINE]}"#,
        r#"time=2031-01-01T00:00:00Z level=INFO msg=QUOTED"#,
        r#"node-1  | 12:00:01 {main} LINE"#,
        "[\n  {\n    FIELDS\n  },\n]",
    ];
    for logger in loggers {
        let wrap = |line: &str| {
            let quoted = serde_json::to_string(line).expect("a text");
            logger
                .replace("LINE", line)
                .replace("QUOTED", &quoted)
                .replace("FIELDS", &line[1..line.len() - 1])
        };
        let text = TWO_LEADERS.map(wrap).join("\n");
        let in_docker =
            |line: &str| serde_json::json!({ "log": format!("{line}\n"), "stream": "stdout" }).to_string();
        for text in [text.lines().map(in_docker).collect::<Vec<_>>().join("\n"), text] {
            assert_eq!(found(&run(&text))[0].0, "ElectionSafety", "{text}");
        }
    }
    let named_outside =
        |server| format!(r#"{{"node":{server},"msg":"step","raft":{{"term":2,"role":"leader"}}}}"#);
    assert_eq!(
        found(&run(&[1, 2].map(named_outside).join("\n"))),
        [("ElectionSafety", 2)]
    );
    assert_holds(&format!(
        "{}\nfunc main() {{\n{{\"call\":{{\"id\":2,\"term\":2}}}}",
        TWO_LEADERS[0]
    ));
}

#[test]
fn what_can_be_read_of_a_broken_line_is_judged() {
    let ends = [
        (r#","log":[{}]}"#, "Go prints no unexported fields"),
        (r#","commit":"many"}"#, "`commit` to be a whole number"),
        (r#","log":[],"base":7}"#, "`base` to be"),
        (r#","log":[],"same":2}"#, "`same` to be at most 0"),
        (r#","log":[[2,"a"],[2,"#, "a complete JSON object"),
    ];
    for (end, why) in ends {
        let read = read_files(&[TWO_LEADERS.join("\n").replace('}', end)], &[]);
        assert_eq!(
            (found(&read.runs[0]), read.broken.len()),
            (vec![("ElectionSafety", 2)], 2),
            "{end}"
        );
        assert!(read.broken[0].why.to_string().contains(why), "{end}");
    }
    // The logs are judged again after one broken line.
    let text = trace("1 L 1 1 0 1; 2 F 1 1 1 9; 2 F 1 1 1 1; 3 L 2 3 0 -").replace("[9,", r#"["?","#);
    assert_eq!(
        found(&read_files(&[text], &[]).runs[0]),
        [("LeaderCompleteness", 4)]
    );
}

#[test]
fn a_field_with_another_name_is_understood_or_named() {
    let named = |name: &str| run(&trace("1 L 1 1 1 1; 2 L 2 2 0 -").replace("commit", name));
    assert_eq!(found(&named("commitLength")), [("LeaderCompleteness", 2)]);
    let similar = named("highestCommit");
    assert_eq!(similar.verdict(), TraceVerdict::Incomplete);
    assert_eq!(
        similar.gaps,
        [
            "Commits are not judged, because no line has `commit`. If `highestCommit` is meant, call it `commit`."
        ]
    );
    let other = named("ci");
    assert!(
        other.notes[0].starts_with("The format does not have `ci`."),
        "{:?}",
        other.notes
    );
    let lacking: Vec<_> = other
        .coverage
        .lacking
        .iter()
        .map(|(check, needs)| (check.name(), *needs))
        .collect();
    assert!(
        lacking.contains(&("LeaderCompleteness", "`commit`")),
        "{lacking:?}"
    );
}

#[test]
fn logs_that_are_not_judged_to_the_end_make_a_run_incomplete() {
    let hidden = trace(r#"1 L 2 1 5 - "base":[5,2]"#);
    let partly = format!("{}\n{}", trace("2 F 2 1 1 2"), TWO_LEADERS[0]);
    assert_eq!(
        [hidden, partly].map(|text| run(&text).verdict()),
        [TraceVerdict::Incomplete; 2]
    );
    assert_holds(TWO_LEADERS[0]);
}

#[test]
fn an_entry_may_have_its_index_before_or_after_its_term() {
    let line =
        |server, term, log: &str| format!(r#"{{"s":{server},"term":{term},"role":"leader","log":{log}}}"#);
    for [first, second] in [
        [r#"[[1,1,"a"],[2,1,"b"]]"#, r#"[[1,1,"a"],[2,4,"c"]]"#],
        [r#"[[1,1,"a"],[1,2,"b"]]"#, r#"[[1,1,"a"],[4,2,"c"]]"#],
        [r#"[[0,1,7],[1,1,8]]"#, r#"[[0,1,7],[1,4,9]]"#],
        [
            r#"[[0,0,null],[1,2,"a"],[2,2,"b"]]"#,
            r#"[[0,0,null],[1,2,"a"],[2,4,"c"]]"#,
        ],
        [
            r#"[[2,"a",true],[2,"b",true]]"#,
            r#"[[2,"a",true],[4,"c",false]]"#,
        ],
    ] {
        let run = run(&format!("{}\n{}", line(1, 3, first), line(2, 4, second)));
        let (_, last) = &run.last_states()[1];
        assert_eq!(
            (found(&run), last.log_len, last.log_end[1].0),
            (Vec::new(), 2, 4),
            "{second}"
        );
    }
    let differ = format!(
        "{}\n{}",
        line(1, 2, r#"[[1,2,"a"]]"#),
        line(2, 3, r#"[[1,2,"b"]]"#)
    );
    assert_eq!(found(&run(&differ)), [("LogMatching", 2)]);
}

#[test]
fn one_stale_first_entry_does_not_change_how_the_other_lines_are_read() {
    let line = |server, role, base, log| {
        format!(r#"{{"s":{server},"term":2,"role":"{role}","commit":2,"base":{base},"log":{log}}}"#) + "\n"
    };
    let whole = line(1, "leader", "[0,0]", r#"[[0,null],[2,"a"],[2,"b"],[2,"c"]]"#);
    let cut = line(1, "leader", "[2,2]", r#"[[2,"b"],[2,"c"]]"#);
    let stale = line(2, "follower", "[2,2]", r#"[[1,"x"]]"#);
    for (lines, number) in [
        ([&whole, &cut, &stale, &stale], 3),
        ([&whole, &stale, &cut, &stale], 2),
    ] {
        assert_eq!(
            found(&run(&lines.map(String::as_str).concat())),
            [("snapshot-replaces", number)]
        );
    }
}

#[test]
fn the_beginning_of_a_role_is_enough_if_it_fits_only_one() {
    let role = |name: &str| {
        let read = read_files(&[format!(r#"{{"s":1,"term":1,"role":"{name}"}}"#)], &[]);
        read.runs.first().map(|run| run.last_states()[0].1.to_string())
    };
    for (name, expected) in [
        ("LEAD", "leader"),
        ("Cand.", "candidate"),
        ("fo", "follower"),
        ("StatePre", "pre-candidate"),
    ] {
        assert_eq!(role(name), Some(format!("{expected}, term 1")));
    }
    assert_eq!(
        ["lea", "", "state", "leaving"].map(role),
        [None, None, None, None]
    );
}

#[test]
fn a_skipped_line_with_a_server_and_a_term_is_harmless_only_if_the_trace_shows_as_much() {
    let gaps = |fields: &str| {
        let state = r#"{"node":1,"term":2,"role":"follower"}"#;
        run(&format!("{state}\n{{\"msg\":\"x\",{fields}}}")).gaps.len()
    };
    assert_eq!([r#""node":1,"term":2"#, r#""node":2"#].map(gaps), [0, 0]);
    let telling = [
        r#""s":1,"term":2"#,
        r#""node":1,"term":3"#,
        r#""me":2,"term":2"#,
        r#""node":1,"term":2,"is_leader":true"#,
    ];
    assert_eq!(telling.map(gaps), [1; 4]);
}

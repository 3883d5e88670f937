//! The traces of etcd/raft show only the length of each log.

use super::{broken, runs};

/// The state of a server: its number, role, term, vote, commit index and last index.
type State = (u64, &'static str, u64, u64, u64, u64);

fn event(name: &str, (server, role, term, vote, commit, log): State, more: &str) -> String {
    format!(
        r#"{{"name":"{name}","nid":"{server}","state":{{"term":{term},"vote":"{vote}","commit":{commit}}},"role":"State{role}","log":{log},"conf":[["1","2","3"],[]]{more}}}"#
    )
}

/// An AppendEntries: its term, sender and receiver, the index and term before its entries, and their number.
fn append((term, from, to, index, log_term, entries): (u64, u64, u64, u64, u64, u64)) -> String {
    format!(
        r#","msg":{{"type":"MsgApp","term":{term},"from":"{from}","to":"{to}","entries":{entries},"logTerm":{log_term},"index":{index},"commit":0,"vote":"0","reject":false,"rejectHint":0}}"#
    )
}

/// S1 leads term 2 and replicates an entry to S2 only. S3 leads term 3 and replaces it. Then S1 restarts.
fn run() -> Vec<String> {
    let mut lines: Vec<String> = (1..=3)
        .flat_map(|s| {
            [
                event("InitState", (s, "Follower", 0, 0, 0, 0), ""),
                event("Ready", (s, "Follower", 1, 0, 3, 3), ""),
            ]
        })
        .collect();
    let to_2 = append((2, 1, 2, 3, 1, 1));
    let to_1 = append((3, 3, 1, 3, 1, 1));
    lines.extend([
        event("BecomeCandidate", (1, "Candidate", 2, 1, 3, 3), ""),
        event("BecomeLeader", (1, "Leader", 2, 1, 3, 3), ""),
        event("SendAppendEntriesRequest", (1, "Leader", 2, 1, 3, 4), &to_2),
        event("ReceiveAppendEntriesRequest", (2, "Follower", 2, 1, 3, 3), &to_2),
        event("SendAppendEntriesResponse", (2, "Follower", 2, 1, 3, 4), ""),
        event("BecomeCandidate", (3, "Candidate", 3, 3, 3, 3), ""),
        event("BecomeLeader", (3, "Leader", 3, 3, 3, 3), ""),
        event("SendAppendEntriesRequest", (3, "Leader", 3, 3, 3, 4), &to_1),
        event("ReceiveAppendEntriesRequest", (1, "Leader", 2, 1, 3, 4), &to_1),
        event("BecomeFollower", (1, "Follower", 3, 0, 3, 4), ""),
        event("SendAppendEntriesResponse", (1, "Follower", 3, 0, 3, 4), ""),
        event("Commit", (3, "Leader", 3, 3, 4, 4), ""),
        event("Ready", (1, "Follower", 3, 0, 4, 4), ""),
        event("InitState", (1, "Follower", 0, 0, 0, 4), ""),
        event("BecomeFollower", (1, "Follower", 3, 0, 4, 4), ""),
    ]);
    lines
}

#[test]
fn a_correct_run_breaks_no_rule() {
    assert_eq!(broken(&run().join("\n")), []);
    let in_zap =
        |line: &String| format!(r#"{{"level":"debug","ts":1718271672.97,"msg":"trace","event":{line}}}"#);
    let wrapped: Vec<String> = run().iter().map(in_zap).collect();
    assert_eq!(broken(&wrapped.join("\n")), []);
    let run = &runs(&run().join("\n"))[0];
    assert_eq!(run.notes, [""; 0]);
}

#[test]
fn a_follower_gets_the_entries_of_the_leader() {
    let lines = run();
    let run = &runs(&lines.join("\n"))[0];
    let mut state = raft_trace::ClusterState::default();
    run.events.iter().for_each(|event| state.apply(event));
    let last_terms: Vec<u64> = state
        .servers
        .iter()
        .map(|server| server.log.last_term().0)
        .collect();
    assert_eq!(last_terms, [3, 2, 3]);
}

#[test]
fn a_snapshot_brings_the_entries_of_the_leader() {
    let snapshot = append((2, 1, 4, 0, 0, 4)).replace("MsgApp", "MsgSnap");
    let mut lines = run()[..9].to_vec();
    lines.extend([
        event("Commit", (1, "Leader", 2, 1, 4, 4), ""),
        event("InitState", (4, "Follower", 0, 0, 0, 0), ""),
        event("SendAppendEntriesRequest", (1, "Leader", 2, 1, 4, 4), &snapshot),
        event(
            "ReceiveAppendEntriesRequest",
            (4, "Follower", 0, 0, 0, 0),
            &snapshot,
        ),
        event("BecomeFollower", (4, "Follower", 2, 0, 0, 0), ""),
        event("SendAppendEntriesResponse", (4, "Follower", 2, 0, 4, 4), ""),
        event("Ready", (4, "Leader", 3, 4, 4, 5), ""),
    ]);
    assert_eq!(broken(&lines.join("\n")), []);
    assert_eq!(runs(&lines.join("\n"))[0].notes, [""; 0]);
}

#[test]
fn changed_copies_are_caught_at_their_line() {
    let changes = [
        // S2 commits the entry that S3 has replaced.
        (
            20,
            event("Ready", (2, "Follower", 2, 1, 4, 4), ""),
            "StateMachineSafety",
        ),
        (
            20,
            event("Ready", (2, "Leader", 3, 2, 3, 4), ""),
            "ElectionSafety",
        ),
        (
            20,
            event("Ready", (2, "Follower", 2, 3, 3, 4), ""),
            "OneVotePerTerm",
        ),
        (
            20,
            event("Ready", (3, "Leader", 3, 3, 3, 4), ""),
            "MonotonicCommit",
        ),
        (
            20,
            event("Ready", (3, "Follower", 3, 3, 4, 2), ""),
            "MonotonicCommit",
        ),
        (
            20,
            event("Ready", (3, "Follower", 2, 3, 4, 4), ""),
            "MonotonicTerm",
        ),
    ];
    for (line, changed, property) in changes {
        let mut lines = run();
        lines.insert(line - 1, changed);
        assert_eq!(broken(&lines.join("\n")).first(), Some(&(property, line as u32)));
    }
}

#[test]
fn a_trace_that_begins_in_the_middle_is_judged_without_logs() {
    let lines = [
        event("Ready", (1, "Leader", 7, 1, 5000, 6000), ""),
        event("Ready", (2, "Follower", 7, 1, 5000, 5900), ""),
        event("Ready", (2, "Leader", 8, 2, 5000, 5900), ""),
        event("Ready", (2, "Leader", 8, 2, 4000, 5900), ""),
    ];
    assert_eq!(broken(&lines.join("\n")), [("MonotonicCommit", 4)]);
}

#[test]
fn a_leader_whose_log_is_suddenly_huge_has_entries_that_no_line_shows() {
    let line = event("Ready", (1, "Leader", 2, 1, 0, 900_000_000), "");
    assert!(runs(&line)[0].notes[0].contains("entries that no line shows"));
}

#[test]
fn a_second_vote_counts_until_the_term_has_its_leader() {
    let states = [
        (2, "Follower", 2, 3, 0, 0),
        (2, "Follower", 2, 1, 0, 0),
        (1, "Leader", 2, 1, 0, 0),
    ];
    let mut lines = states.map(|state| event("Ready", state, ""));
    assert_eq!(broken(&lines.join("\n")), [("OneVotePerTerm", 2)]);
    lines.rotate_right(1);
    let late = &runs(&lines.join("\n"))[0];
    assert_eq!((late.findings.len(), late.safe_steps.len()), (0, 1));
}

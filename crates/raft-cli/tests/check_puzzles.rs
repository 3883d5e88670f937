//! `raft check` on puzzles: the solution must be allowed, and must reach the goal.

use crate::mistakes::raft;
use crate::pictures::Folder;
use std::path::Path;

const PUZZLE: &str = include_str!("../../../examples/puzzle.raft");

/// Checks the example after one replacement.
fn check(folder: &Folder, right: &str, wrong: &str) -> (i32, String) {
    assert!(PUZZLE.contains(right), "{right}");
    let path = folder.0.join("puzzle.raft");
    std::fs::write(&path, PUZZLE.replace(right, wrong)).unwrap();
    let (status, output, errors) = raft(&["check", &path.display().to_string()]);
    (status, output + &errors)
}

#[test]
fn every_built_in_puzzle_and_twin_passes() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../puzzles");
    let paths = std::fs::read_dir(folder).unwrap().flatten();
    let files: Vec<String> = paths
        .map(|entry| entry.path().display().to_string())
        .filter(|path| path.ends_with(".md") && !path.ends_with("README.md"))
        .collect();
    assert!(files.len() >= 24, "only {} puzzles found", files.len());
    let mut arguments = vec!["check"];
    arguments.extend(files.iter().map(String::as_str));
    let (status, output, errors) = raft(&arguments);
    assert_eq!((status, &*errors), (0, ""), "{output}");
    let total = format!("\n{} passed, 0 failed\n", files.len());
    assert!(output.ends_with(&total), "{output}");
    assert!(!output.contains("no solution to check"), "{output}");
}

#[test]
fn a_mistake_in_a_puzzle_fails_with_its_line() {
    let folder = Folder::new("check-wrong-puzzles");
    for (right, wrong, message) in [
        (
            "; replicate via C",
            "",
            "line 7: The solution does not reach “x=1 is in no log”.",
        ),
        (
            "elect C by D E",
            "wipe A; wipe B",
            "line 7: In the solution, “wipe A” is not an allowed move.",
        ),
        (
            "elect, replicate",
            "elect, fly",
            "line 5: There is no move “fly”.",
        ),
        (
            "#| point",
            "#| impossible: log-check\n#| point",
            "line 8: The puzzle is possible",
        ),
        (
            "#| goal: copies x=1 0",
            "#| puzzle: nothing",
            "line 4: There is no puzzle “nothing”.",
        ),
    ] {
        let (status, output) = check(&folder, right, wrong);
        assert_eq!(status, 1, "{output}");
        assert!(output.contains(message), "{output}");
        assert!(output.ends_with("0 passed, 1 failed\n"), "{output}");
    }
}

#[test]
fn a_note_says_what_was_not_checked() {
    let folder = Folder::new("check-unsolved-puzzles");
    let (status, output) = check(&folder, "#| solve: elect C by D E; replicate via C\n", "");
    assert_eq!(status, 0, "{output}");
    assert!(output.contains("no solution to check"), "{output}");

    let committed = "put x=1 to B D\n#| impossible: up-to-date-vote\n";
    let (status, output) = check(&folder, "put x=1 to B\n", committed);
    assert_eq!(status, 0, "{output}");
    assert!(
        output.contains("does not prove that the puzzle is impossible"),
        "{output}"
    );
}

#[test]
fn a_puzzle_that_a_short_search_solves_is_not_impossible() {
    let folder = Folder::new("check-possible-puzzles");
    // The voting rule stops this `solve`, but not an election in which C asks everybody.
    let claim = "#| impossible: up-to-date-vote\n#| solve: elect C by A D;";
    let (status, output) = check(&folder, "#| solve: elect C by D E;", claim);
    assert_eq!(status, 1, "{output}");
    assert!(
        output.contains("is possible: “elect C; replicate via C” reaches"),
        "{output}"
    );
}

#[test]
fn a_link_passes_only_with_an_answer_that_is_right() {
    let position = "#raft+1/servers+5/leader+S1/put+x=1+to+S2/start/move-by-move";
    let own = "/goal=copies+x=1+0/allow=elect.x2cx+replicate";
    for (moves, fields, expected, sentence) in [
        (
            "/elect+S3/replicate+via+S3",
            own,
            0,
            "Solved in 2 moves. The puzzle’s ID is 767B-A37B.",
        ),
        (
            "/elect+S3/replicate+via+S3",
            "/puzzle=lost-write",
            0,
            "Solved in 2 moves.",
        ),
        (
            "/elect+S3",
            own,
            1,
            "The answer does not reach “x=1 is in no log”.",
        ),
        ("", "/puzzle=lost-write", 1, "no answer"),
        (
            "/claim=log-check/impossible=log-check",
            own,
            1,
            "Only the puzzle’s author can judge that.",
        ),
    ] {
        let (status, output, errors) = raft(&["check", &format!("{position}{moves}{fields}")]);
        assert_eq!(status, expected, "{output}{errors}");
        assert!(output.contains(sentence), "{output}");
        assert_eq!(output.contains('✓'), expected == 0, "{output}");
    }
}

/// The script needs the engine's whole logs for this, and has only the APIs of QuickJS.
#[test]
fn snapshots_and_never_are_judged_and_a_wrong_step_gets_advice() {
    let folder = Folder::new("check-puzzle-conditions");
    for (fields, expected, sentence) in [
        (
            "goal: not some entry x=1\n#| solve: snapshot A; snapshot B; snapshot C",
            1,
            "does not reach",
        ),
        (
            "goal: snapshot 1+ on A and never copies x=1 2\n#| solve: snapshot A",
            0,
            "1 of 1 hold",
        ),
        ("goal: not seen Truncatd", 1, "Did you mean “Truncated”?"),
        (
            "goal: new-leader\n#| solve: wait 2s",
            1,
            "The nearest allowed move is “wait 1s”.",
        ),
    ] {
        let path = folder.0.join("puzzle.raft");
        let position = "servers A B C; leader A; put x=1; replicate; move-by-move";
        let text = format!("raft 1\n#| allow: snapshot, wait 1s\n#| {fields}\n{position}");
        std::fs::write(&path, text).unwrap();
        let (status, output, errors) = raft(&["check", &path.display().to_string()]);
        assert_eq!(status, expected, "{output}{errors}");
        assert!(output.contains(sentence), "{output}");
    }
}

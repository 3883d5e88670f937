//! Where a printed log begins and ends: snapshot indices, entries that stand for a snapshot, and unused slots.

use super::{assert_holds, found, read_files, run};

/// A line of a follower. `log` has a term and a command for each entry, as in `1a 2b`. A term alone has no command.
fn line(server: u32, commit: i32, base: [i32; 2], log: &str, more: &str) -> String {
    let entry = |entry: &str| match entry.split_at(1) {
        (term, "") => format!("[{term},null]"),
        (term, command) => format!(r#"[{term},"{command}"]"#),
    };
    let log = log.split_whitespace().map(entry).collect::<Vec<_>>().join(",");
    format!(
        r#"{{"s":{server},"term":2,"role":"follower","commit":{commit},"base":{base:?},"log":[{log}]{more}}}"#
    ) + "\n"
}

#[test]
fn a_restart_that_loses_only_the_snapshot_index_is_named() {
    let whole = "1a 1b 1c 1d";
    for (index, cut, base, log, is_lost) in [
        (2, "1c 1d", [0, 0], "1c 1d", true),
        (2, "1c 1d", [-1, -1], "1c", true),
        (3, "1d", [1, 1], "1d", true),
        (3, "0 1d", [0, 0], "0 1d", true),
        (3, "1 1d", [0, 0], "1 1d", true),
        (3, "1c 1d", [0, 1], "1c 1d", true),
        (4, "", [0, 0], "", true),
        (2, "1c 1d", [2, 1], "1c 1d", false),
        (2, "1c 1d", [0, 0], whole, false),
        (3, "1d", [1, 1], "1b 1c 1d", false),
        (2, "1c 1d", [0, 0], "", false),
    ] {
        let text = [
            line(2, 4, [0, 0], whole, ""),
            line(1, 4, [0, 0], whole, ""),
            line(1, 4, [index, 1], cut, ""),
            line(1, 0, base, log, r#","started":true"#),
        ];
        let notes = run(&text.concat()).notes.concat();
        assert_eq!(
            notes.contains("S1 restarted in line 4 with snapshot index"),
            is_lost,
            "{text:?}: {notes}"
        );
        assert!(!notes.contains("prints no `base`"), "{notes}");
    }
}

#[test]
fn a_log_has_its_printed_length_after_a_restart_with_an_older_snapshot() {
    for (base, log, length) in [
        ([2, 1], "1e 1f", 4),
        ([1, 1], "", 1),
        ([2, 1], "1c", 3),
        ([0, 0], "1a", 1),
        ([0, 0], "2x", 1),
    ] {
        let text = [
            line(1, 6, [0, 0], "1a 1b 1c 1d 1e 1f", ""),
            line(1, 6, [4, 1], "1e 1f", ""),
            line(1, 0, base, log, r#","started":true"#),
        ];
        assert_eq!(run(&text.concat()).last_states()[0].1.log_len, length, "{text:?}");
    }
}

#[test]
fn a_lost_snapshot_term_is_named_instead_of_the_commit_index() {
    for (before, after, is_lost) in [
        (1, 0, true),
        (1, -1, true),
        (1, 2, true),
        (1, 1, false),
        (0, 0, false),
        (0, 1, false),
    ] {
        let text = [
            "=== RUN   TestSnapshot\n".into(),
            line(2, 3, [0, 0], "1a 1b 2c", "").replace("follower", "leader"),
            line(1, 3, [0, 0], "1a 1b 2c", ""),
            line(1, 3, [2, before], "2c", ""),
            line(1, 0, [2, after], "2c", r#","started":true"#),
            "--- FAIL: TestSnapshot (2.00s)\n".into(),
        ];
        let said = run(&text.concat()).ending.unwrap().observations.concat();
        let sentence = format!(
            "S1 restarted in line 5 with snapshot term {}. It was 1.",
            after.max(0)
        );
        assert_eq!(said.contains(&sentence), is_lost, "{said}");
        assert_eq!(said.contains("commit index"), !is_lost, "{said}");
    }
}

#[test]
fn the_first_compaction_shows_that_a_log_keeps_the_last_entry_of_its_snapshot() {
    for (shift, placeholder, kept) in [(0, "", "2b"), (0, "0", "2b"), (0, "0", "2"), (-1, "", "2b")] {
        let installs = |first: &str| {
            [
                line(2, shift, [shift, 0], &format!("{placeholder} 1a"), ""),
                line(1, 2 + shift, [shift, 0], &format!("{placeholder} 1a 2b"), ""),
                line(1, 2 + shift, [2 + shift, 2], kept, ""),
                line(2, 2 + shift, [2 + shift, 2], first, ""),
            ]
            .concat()
        };
        assert_eq!(
            found(&run(&installs("1a"))),
            [("snapshot-replaces", 4)],
            "{}",
            installs("1a")
        );
        assert_holds(&installs(kept));
    }
}

#[test]
fn unused_slots_at_the_end_of_a_log_are_ignored() {
    let filled = |log: &str, more: &str| line(1, 0, [0, 0], "0 0 0 0", "") + &line(1, 0, [0, 0], log, more);
    for (log, more) in [("1a 1b 0 0", ""), ("0 1a 1b 00", ""), ("1a 1b 0", r#","same":1"#)] {
        let text = filled(log, more) + &line(1, 2, [0, 0], "", r#","same":4"#);
        assert_holds(&text);
        assert_eq!(run(&text).last_states()[0].1.log_len, 2, "{text}");
    }
    for (log, more) in [("1a 0 1b 0", ""), ("1a 0b", ""), ("1a 0", r#","same":2"#)] {
        assert_eq!(read_files(&[filled(log, more)], &[]).broken.len(), 1, "{log}");
    }
}

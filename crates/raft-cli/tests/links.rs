//! Links as arguments: those of every release, and those that arrive damaged.

use crate::commands::{raft, stderr, stdout};

/// `links.txt` has links of every released form, each with the fingerprint of its run in release 0.1.0. Each opens, and says if its run differs
/// now.
#[test]
fn every_released_link_opens() {
    let links = include_str!("links.txt");
    for line in links.lines() {
        let (fingerprint, link) = line.split_once(' ').expect("a fingerprint and a link");
        let output = raft(&["run", link], "");
        let told = stdout(&output);
        let is_same = told.contains(&format!("fingerprint {fingerprint}"));
        let has_fingerprint = link.contains("is=");
        assert!(told.contains("fingerprint "), "{link}\n{told}{}", stderr(&output));
        assert_eq!(
            told.contains("the run differs"),
            has_fingerprint && !is_same,
            "{link}\n{told}"
        );
    }
    assert!(links.lines().count() >= 20);
}

#[test]
fn a_link_that_was_cut_off_is_called_so() {
    let whole = "https://example.org/#raft+1/by=0.3.0/is=01234567/length=31/servers+3/1000ms+crash+S1";
    let told = stdout(&raft(&["run", whole.split("/1000ms").next().unwrap()], ""));
    assert!(
        told.contains("this link was cut off") && !told.contains("differs"),
        "{told}"
    );
    let refused = raft(&["run", whole.trim_end_matches("sh+S1")], "");
    assert!(stderr(&refused).contains("this link was cut off or changed: line 3"));
}

#[test]
fn a_link_opens_in_brackets_and_over_two_lines() {
    let clean = stdout(&raft(&["run", "raft+1/servers+3/1000ms+end"], ""));
    for link in [
        "<raft+1/servers+3/1000ms+end>.",
        "https://example.org/#raft+1/serv\ners+3/1000ms+end).",
    ] {
        assert_eq!(stdout(&raft(&["run", link], "")), clean, "{link}");
    }
}

#[test]
fn a_link_with_another_fingerprint_gives_a_warning() {
    let differing = stdout(&raft(&["run", "#raft+1/1s+end/is=01234567"], ""));
    assert!(
        differing
            .contains("the run differs from the one in release 0.1.0, whose fingerprint began with 01234567"),
        "{differing}"
    );
    for damaged in [
        "raft+1/deflate=AAAA/length=4",
        "raft+1/deflate=!/length=1",
        "raft+1/deflate=AA",
    ] {
        let output = raft(&["run", damaged], "");
        assert_eq!(output.status.code(), Some(2));
        assert!(stderr(&output).contains("damaged"), "{}", stderr(&output));
    }
}

#[test]
fn a_short_link_runs_the_scenario_that_it_names() {
    let fingerprint = |argument: &str, input: &str| {
        let told = stdout(&raft(&["run", argument], input));
        assert!(!told.contains("differs"), "{told}");
        told.split_once("fingerprint ").expect("a run").1[..8].to_owned()
    };
    for (field, text) in [
        (
            "scenario=figure-8",
            include_str!("../../../scenarios/figure-8.raft"),
        ),
        (
            "scenario=broken.sone-vote",
            include_str!("../../../scenarios/broken/one-vote.raft"),
        ),
    ] {
        let is = fingerprint("-", text);
        assert_eq!(
            fingerprint(&format!("raft+1/by=0.5.0/is={is}/{field}/zoom=%FF"), ""),
            is
        );
    }
    let refused = raft(&["run", "raft+1/scenario=unknown"], "");
    assert_eq!(refused.status.code(), Some(2));
    assert!(stderr(&refused).contains("\"unknown\", which this release does not have"));
}

#[test]
fn a_url_with_a_readers_moves_is_refused_and_names_the_link_that_works() {
    let url = |moves: &str| {
        format!("https://example.org/#raft+1/servers+A+B+C+D+E/leader+A/variations={moves}/story=1")
    };
    for moves in ["own+5+paper+0+crash+S1", "own+3+etcd+0", "at+0+90006+heal"] {
        for command in ["run", "picture", "check", "format"] {
            let output = raft(&[command, &url(moves)], "");
            assert_eq!(output.status.code(), Some(2), "{command} {moves}");
            assert!(stderr(&output).contains("press Share"), "{}", stderr(&output));
        }
    }
    for no_moves in ["own+5+paper+0", "at+0+90006+heal+at+0+5"] {
        assert!(raft(&["run", &url(no_moves)], "").status.success(), "{no_moves}");
    }
}

//! Single runs, and the steps that a person would write for them.

use crate::oracle::{read, resolved};
use raft_core::Rule;
use raft_retell::{MAX_COMMANDS, PlayedRun, Reteller, Retelling, Untellable, retell};
use raft_session::check_expectations;
use raft_trace::WorldTime;
use std::path::Path;

const STAGE: &str = "raft 1;set storage write-first;set client-retry never;set client-window 100";

/// The steps for these commands on the stage, without the header and the first election.
fn steps(commands: &str) -> String {
    let run = format!("{STAGE};{commands};@0 timeout S1");
    let text = retell(PlayedRun::of(&resolved(&run))).unwrap().text;
    assert_eq!(read(&text), read(&run));
    let steps = text.strip_prefix("raft 1\nservers 5\nleader S1\n").expect(&text);
    steps.trim_end().replace('\n', "; ")
}

fn retold(text: &str) -> Retelling {
    retell(PlayedRun::of(&resolved(text))).unwrap()
}

fn why_timed(text: &str) -> Untellable {
    retell(PlayedRun::of(&resolved(text))).unwrap_err()
}

const SPLIT: &str = "clients 2;@200ms partition S1 S2 C1 | S3 S4 S5 C2;@201ms timeout S3;@800ms C1 put x=1 via S1;@800ms C2 put x=2 via S3";

#[test]
fn writes_on_both_sides_of_a_partition_are_one_step_each() {
    assert_eq!(
        steps(&format!("{SPLIT};@1200ms heal;@2s end")),
        "partition S1 S2 | S3 S4 S5; timeout S3; replicate; put x=1 via S1; C2 put x=2; heal; replicate"
    );
}

#[test]
fn a_timed_past_and_its_moves_become_steps() {
    let text = retold("@0 timeout S1;@1s move-by-move;move;put x=1 to S2;move;crash S1;leader S3").text;
    assert!(
        text.ends_with("leader S1\nput x=1 to S2\ncrash S1\nleader S3\n"),
        "{text}"
    );
}

#[test]
fn an_operation_keeps_its_words() {
    let run =
        r#"@200ms put x=1 as "Ann" via S1;@400ms put x=1 via S1 as "Bob";@600ms put x=1 via S1;@1s end"#;
    assert_eq!(steps(run), r#"put x=1 as "Ann"; put x=1 as "Bob"; put x=1"#);
}

#[test]
fn a_client_that_has_given_up_gets_no_late_answer() {
    let steps = steps(&format!("{SPLIT};@4s heal;@5s end"));
    assert!(
        steps.ends_with("put x=1 via S1; C2 put x=2; drop Response S1->C1; heal; replicate"),
        "{steps}"
    );
}

#[test]
fn a_split_vote_stays_a_split_vote() {
    let run = "raft 1;servers 4;set latency S1->S4 50ms;set latency S3->S2 50ms;@0 timeout S1 S3;@100ms end";
    let text = retell(PlayedRun::of(&resolved(run))).unwrap().text;
    assert_eq!(text, "raft 1\nservers 4\ntimeout S1 to S2\ntimeout S3 to S4\n");
}

#[test]
fn a_server_that_fails_again_and_again_does_so_once() {
    assert_eq!(
        steps("@200ms partition S1 S2 S3 S4 | S5;@2s C1 put x=1 via S1;@9s end"),
        "partition S1 S2 S3 S4 | S5; timeout S5; put x=1"
    );
}

#[test]
fn commands_that_achieve_nothing_stay_in_the_story() {
    assert_eq!(
        steps(
            "@200ms C1 put x=1 via S2;@300ms restart S3;@400ms pause S1;@401ms C1 put x=2 via S1;@420ms end"
        ),
        "try put x=1 via S2; try restart S3; pause S1; put x=2 via S1"
    );
}

#[test]
fn faults_at_one_instant_are_one_line() {
    assert_eq!(
        steps("@200ms crash S3;@200ms crash S5;@300ms restart S3 S5;@300ms end"),
        "crash S3 S5; restart S3 S5"
    );
}

#[test]
fn a_partition_names_a_client_only_if_it_stops_one() {
    assert_eq!(
        steps("@200ms C1 get x stale via S1;@201ms partition S1 S2 S3 S4 | S5 C1;@230ms end"),
        "get x stale until Query; partition S1 S2 S3 S4 | S5 C1"
    );
}

#[test]
fn an_entry_that_outlives_its_leader_is_sent_before_the_crash() {
    assert_eq!(
        steps("set latency 10ms;@200ms C1 put x=1 via S1;@218ms crash S1;@300ms end"),
        "put x=1 until stored; # At this point in the original run, S2, S3, S4 and S5 did not have entry 2.; crash S1"
    );
}

#[test]
fn an_election_that_spans_a_partition_comes_before_it() {
    let votes = "set latency 10ms;set latency S5<->S4 30ms;set latency S5<->S3 90ms;@200ms crash S1;@260ms timeout S5";
    let steps = steps(&format!("{votes};@300ms partition S1 S2 | S3 S4 S5;@330ms end"));
    assert_eq!(
        steps,
        "crash S1; timeout S5; # At this point in the original run, S5 did not have entry 2.; partition S1 S2 | S3 S4 S5"
    );
}

#[test]
fn entries_that_wait_for_a_paused_server_outlast_their_leader() {
    assert_eq!(
        steps("@200ms pause S5;@201ms C1 put x=1 via S1;@260ms crash S1;@270ms resume S5;@290ms end"),
        "pause S5; hold AppendEntries S1->S5; put x=1 until committed; continue to nobody; crash S1; resume S5; deliver AppendEntries S1->S5"
    );
}

#[test]
fn the_new_steps_follow_the_authors_text_up_to_where_they_played() {
    let kept = "#| title: 选举\r\nservers A B C\r\nleader A  # 😀\r\n\r\nCrash **A** // gone\r\n";
    let text = format!("{kept}# B takes over\r\nleader B\r\nput x=1\r\n");
    let mut run = resolved(&text);
    let at = run.steps[1].result.as_ref().unwrap().to;
    run.steps.clear();
    run.script.retain(|timed| timed.at <= at);
    let from = at.0 + 1;
    let run = resolved(&format!(
        "{run}@{from}us steer off\n@{from}us timeout C\n@500ms C1 put y=2 via C\n@1s end"
    ));
    let played = PlayedRun {
        text: Some(&text),
        ..PlayedRun::of(&run)
    };
    let retelling = retell(played).unwrap();
    assert_eq!(
        retelling.text,
        format!("{kept}timeout C\r\nreplicate\r\nput y=2\r\n")
    );
    assert_eq!(retelling.kept, kept.len());
}

#[test]
fn a_text_that_the_run_did_not_begin_with_is_not_used() {
    let run = resolved(&format!("{STAGE};@0 timeout S1;@1s end"));
    let played = PlayedRun {
        text: Some("servers A B C\nleader B\n"),
        ..PlayedRun::of(&run)
    };
    let retelling = retell(played).unwrap();
    assert_eq!(
        (&*retelling.text, retelling.kept),
        ("raft 1\nservers 5\nleader S1\n", 0)
    );
}

#[test]
fn set_up_ends_with_start_and_unseen_commands_are_left_out() {
    let run = resolved(&format!(
        "{STAGE};@0 timeout S1;@100ms set heartbeat 40ms;@200ms C1 put x=1 via S1;@400ms crash S2;@900ms crash S3"
    ));
    let played = PlayedRun {
        until: WorldTime(800_000),
        start: Some(WorldTime(399_000)),
        ..PlayedRun::of(&run)
    };
    assert_eq!(
        retell(played).unwrap().text,
        "raft 1\nservers 5\nleader S1\nput x=1\nstart\ncrash S2\n"
    );
}

#[test]
fn a_run_in_which_nothing_has_happened_yet_holds_its_timers() {
    let run = resolved("raft 1;servers 3;@100ms end");
    assert_eq!(
        retell(PlayedRun::of(&run)).unwrap().text,
        "raft 1\nservers 3\nstart\n"
    );
}

#[test]
fn captions_and_the_expectations_that_no_longer_hold_become_comments() {
    let run = r#"servers A B C;@0 timeout A;@200ms drop AppendEntries A->C;@200ms put x=1 via A
        @245ms say "B has x=1; C does not.";@246ms note C "behind";@400ms say "";@600ms end
        expect log 1 on C at 247ms;expect leader A"#;
    let retelling = retold(run);
    assert_eq!(
        retelling.text,
        r#"raft 1
servers A B C
leader A
put x=1
# say "B has x=1; C does not."
# note C "behind"
# expect log 1 on C
expect leader A
"#
    );
    assert_eq!(
        retelling.notices(),
        [
            "2 captions or notes are now comments, because they may not be true of the steps.",
            "“expect log 1 on C” does not hold for the steps, so it is now a comment."
        ]
    );
}

#[test]
fn followers_do_not_learn_of_a_commit_that_only_the_crashed_leader_knew() {
    let run = "set latency 10ms;@180ms C1 put x=1 via S1;@220ms crash S1";
    assert_eq!(
        steps(&format!("{run};@221ms end")),
        "put x=1 until committed; crash S1"
    );
    assert_eq!(
        steps(&format!("{run};@300ms end")),
        "put x=1 until committed; continue to nobody; crash S1"
    );
}

#[test]
fn a_difference_at_a_fault_is_told_with_the_authors_names() {
    let retelling = retold(
        "servers A B C;set latency 10ms;@0 timeout A;@200ms put x=1 via A;@215ms crash A;@300ms end;expect no-violation",
    );
    let end =
        "# At this point in the original run, B and C did not have entry 2.\ncrash A\nexpect no-violation\n";
    assert!(retelling.text.ends_with(end), "{}", retelling.text);
    assert_eq!(
        retelling.notices(),
        ["The steps differ from the original run at “crash A”. A comment above it says how."]
    );
}

#[test]
fn the_write_of_a_client_that_is_cut_off_stays_open() {
    let steps =
        steps("@300ms partition S1 C1 | S2 S3 S4 S5;@301ms timeout S3;@1s C1 put x=1 via leader;@1500ms end");
    assert!(steps.ends_with("drop Request C1->S3; put x=1"), "{steps}");
}

#[test]
fn a_run_can_end_at_any_moment_of_a_write_during_an_election() {
    for end in (306..=350).step_by(4) {
        let run = format!(
            "set latency 10ms;@200ms crash S1;@280ms timeout S2;@300ms C1 put x=1 via S3;@{end}ms end"
        );
        assert!(steps(&run).contains("put x=1 via S3"));
    }
}

#[test]
fn a_run_that_ends_during_an_election_keeps_its_votes() {
    for (header, rest, wanted) in [
        ("", "@350ms end", "timeout S2 until RequestVote"),
        ("", "@365ms end", "timeout S2 until RequestVoteReply"),
        (
            "set latency S2->S5 50ms;",
            "@365ms end",
            "timeout S2 to S3 S4 until RequestVoteReply",
        ),
        (
            "",
            "@365ms crash S2;@380ms end",
            "timeout S2 until RequestVoteReply; crash S2",
        ),
        ("set pre-vote on;", "@350ms end", "timeout S2 until PreVote"),
        ("set pre-vote on;", "@360ms end", "timeout S2 until PreVoteReply"),
    ] {
        // A pre-vote is refused until the leader has been silent for an election timeout.
        let crash = if header.contains("pre-vote") { 200 } else { 300 };
        let retelling = retold(&format!(
            "{STAGE};set latency 10ms;{header}@0 timeout S1;@{crash}ms crash S1;@345ms timeout S2;{rest}"
        ));
        let text = retelling.text.trim_end().replace('\n', "; ");
        assert!(text.ends_with(&format!("crash S1; {wanted}")), "{text}");
        assert_eq!(retelling.notices(), [""; 0]);
    }
}

#[test]
fn a_run_that_ends_during_an_operation_keeps_its_messages() {
    for (operation, end, wanted) in [
        ("put x=1", 215, "AppendEntries"),
        ("put x=1", 230, "stored"),
        ("get x read-index", 205, "Query"),
        ("get x read-index", 215, "Heartbeat"),
        ("get x read-index", 225, "AppendEntriesReply"),
        ("get x read-index", 235, "Response"),
    ] {
        assert_eq!(
            steps(&format!(
                "set latency 10ms;@200ms {operation} via S1;@{end}ms end"
            )),
            format!("{operation} until {wanted}")
        );
    }
}

#[test]
fn votes_that_the_steps_cannot_keep_are_told_in_a_comment() {
    let retelling = retold(&format!(
        "{STAGE};set latency 10ms;@0 timeout S1;@200ms crash S1;@300ms timeout S2;@301ms timeout S3;@318ms end"
    ));
    let comment =
        "# At the end of the original run, S2's election was not over, and S4 and S5 had voted for it.\n";
    assert!(retelling.text.contains(comment), "{}", retelling.text);
    assert_eq!(
        retelling.notices(),
        ["The steps differ from the original run at the end. A comment there says how."]
    );
}

#[test]
fn two_leaders_of_one_term_are_elected_in_one_step() {
    let run = "servers 2;clients 0;seed 14;off one-vote;@210ms end;expect violation ElectionSafety";
    assert_eq!(
        retold(run).text,
        "raft 1\nservers 2\noff one-vote\ntimeout S2 S1\nexpect violation ElectionSafety\n"
    );
}

#[test]
fn steps_depend_on_a_rule_as_the_run_does() {
    for off in ["off", "@100ms off"] {
        let run = format!("servers A B C;set pre-vote on;{off} pre-vote-stickiness;@10ms timeout A");
        assert_eq!(
            why_timed(&format!("{run};@200ms cut A->C;@1s end")),
            Untellable::Rule(Rule::PreVoteStickiness)
        );
        assert!(
            retold(&format!("{run};@1s end"))
                .text
                .contains("off pre-vote-stickiness")
        );
    }
}

#[test]
fn a_run_that_depends_on_durations_keeps_its_times() {
    for (lines, why) in [
        ("@1s load C1 put every 50ms", Untellable::Load),
        ("set stickiness on;@1s C1 get x lease", Untellable::Lease),
        ("set reads lease;@1s C1 get x", Untellable::Lease),
        ("set fsync S2 1s;@1s end", Untellable::SlowDisk),
        ("@1s stall S1 300ms", Untellable::SlowDisk),
        ("@1s clock-jump S1 +1s", Untellable::ClockJump),
        (
            "@1s set election-timeout 1s..2s",
            Untellable::Changed("election-timeout"),
        ),
        ("protocol two-phase-commit;@1s end", Untellable::OtherProtocol),
    ] {
        assert_eq!(why_timed(&format!("raft 1;{lines}")), why, "{lines}");
    }
}

#[test]
fn a_run_past_a_limit_is_refused_before_it_is_simulated() {
    let writes = "@1s C1 put x=1\n".repeat(MAX_COMMANDS + 1);
    for (lines, why) in [
        (&*writes, Untellable::TooManyCommands),
        ("@601s end", Untellable::TooLong),
    ] {
        let run = resolved(&format!("raft 1\n{lines}"));
        assert_eq!(Reteller::new(PlayedRun::of(&run)).unwrap_err(), why);
    }
}

#[test]
fn the_work_comes_in_pieces_and_its_progress_never_falls() {
    let run = resolved(&format!("{STAGE};{SPLIT};@0 timeout S1;@60s end"));
    let mut reteller = Reteller::new(PlayedRun::of(&run)).unwrap();
    let mut progress = Vec::new();
    while reteller.work().unwrap().is_none() {
        progress.push(reteller.percent());
    }
    assert!(progress.len() > 10 && progress.is_sorted() && progress.iter().all(|percent| *percent <= 100));
}

/// Like `raft check`.
fn passes(text: &str) -> bool {
    let scenario = resolved(text);
    scenario.stopping_step().is_none() && check_expectations(&scenario).iter().all(|result| result.holds)
}

fn check_built_in(text: &str) {
    assert!(
        passes(text) && !text.contains("\nsay ") && !text.contains("\nnote "),
        "{text}"
    );
    if text.contains("\noff ") {
        assert!(!passes(&text.replace("\noff ", "\non ")), "{text}");
    }
}

#[test]
fn most_built_in_scenarios_without_durations_become_steps() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../scenarios");
    let (mut retold, mut failed) = (0, Vec::new());
    for folder in [folder.join("broken"), folder] {
        for path in std::fs::read_dir(folder)
            .unwrap()
            .map(|entry| entry.unwrap().path())
        {
            if path.extension().is_none_or(|extension| extension != "raft") {
                continue;
            }
            let scenario = resolved(&std::fs::read_to_string(&path).unwrap());
            match retell(PlayedRun::of(&scenario)) {
                Ok(retelling) => {
                    check_built_in(&retelling.text);
                    retold += 1;
                }
                Err(why @ (Untellable::Differs(_) | Untellable::Rule(_) | Untellable::Unplayable)) => {
                    failed.push(format!("{:?}: {why:?}", path.file_name().unwrap()));
                }
                Err(_) => {}
            }
        }
    }
    println!("{retold} retold, and not {failed:#?}");
    assert!(retold > failed.len());
}

//! The figures of a run, as `raft run` and the page show them.

use crate::undo::undo;
use raft_scenario::Scenario;
use raft_session::Run;
use raft_session::session::Session;
use raft_session::{Figures, FiguresAtPlayhead, RaftFigures, RunFigures};
use raft_sim::random_scenario;
use raft_trace::WorldTime;

fn figures_of(scenario: &Scenario) -> Figures {
    let (mut run, mut figures) = (Run::new(scenario), RunFigures::default());
    run.observe_until(scenario.ends_at(), |event| figures.observe(event));
    figures.until(run.now())
}

fn figures(text: &str) -> Figures {
    figures_of(&Scenario::parse(&format!("raft 1;servers 3;seed 4;{text}")).unwrap())
}

fn raft(text: &str) -> RaftFigures {
    figures(text).raft.unwrap()
}

#[test]
fn a_leader_counts_from_when_a_majority_follows_it_until_it_stops() {
    // A message takes 10 ms and a disk nothing: votes arrive after 20 ms, and the first heartbeats after 10 ms more.
    let quick = "set latency 10ms;set write 0ms;set fsync 0ms;set election-timeout 5s";
    let first = raft(&format!("{quick};@100ms timeout S1;@1s end"));
    assert_eq!((first.elections, first.elections_won), (1, 1));
    assert_eq!(first.without_leader_us / 1000, 130);
    let crashed = raft(&format!("{quick};@100ms timeout S1;@500ms crash S1;@1s end"));
    assert_eq!(crashed.without_leader_us / 1000, 130 + 500);
    let paused = raft(&format!(
        "{quick};@100ms timeout S1;@500ms pause S1;@600ms resume S1;@1s end"
    ));
    assert_eq!(paused.without_leader_us / 1000, 130 + 100);
}

#[test]
fn a_leader_that_only_a_minority_follows_does_not_count() {
    let text = "@100ms timeout S1;@500ms partition S1 | S2 S3;@3s end";
    let apart = raft(text);
    assert_eq!(
        apart.elections_won, 2,
        "both lead, and S1 does not know of the other"
    );
    let together = raft("@100ms timeout S1;@3s end");
    let gap = apart.without_leader_us - together.without_leader_us;
    assert!((10_000..300_000).contains(&gap), "{gap}");
}

#[test]
fn elections_that_nobody_wins_count_too() {
    let vain = raft("@100ms timeout S1;@110ms crash S2 S3;@2s end");
    assert!(vain.elections > 3, "{vain:?}");
    assert_eq!((vain.elections_won, vain.without_leader_us), (0, 2_000_000));
    assert_eq!((vain.messages_per_entry, vain.bytes_per_entry), (None, None));
}

#[test]
fn the_gap_between_writes_lasts_only_while_somebody_wants_to_write() {
    let gap = |text: &str| figures(text).longest_write_gap_us;
    assert_eq!(gap("@100ms timeout S1;@400ms C1 get x;@1s end"), None);
    let quiet = gap("@100ms timeout S1;@400ms C1 put x=1;@3s C1 put x=2;@4s end").unwrap();
    assert!(quiet < 100_000, "nobody waits between the two writes: {quiet}");
    let outage =
        "@100ms timeout S1;@300ms load C1 put every 20ms;@1s crash S1 S2 S3;@2s restart S1 S2 S3;@4s end";
    let outage = gap(outage).unwrap();
    assert!((1_000_000..1_800_000).contains(&outage), "{outage}");
    let vain =
        gap("set client-timeout 500ms;@100ms crash S1 S2 S3;@1s C1 put x=1;@2s C1 put x=2;@5s end").unwrap();
    assert_eq!(
        vain, 1_500_000,
        "from the first attempt to the end of the last one"
    );
}

#[test]
fn messages_between_servers_are_divided_by_the_committed_entries() {
    let all = figures("@100ms timeout S1;@400ms C1 put x=1;@1s end");
    let raft = all.raft.unwrap();
    assert_eq!(raft.committed_entries, 2, "a no-op and the write");
    assert_eq!(raft.messages_per_entry, Some(all.server_messages as f64 / 2.0));
    assert_eq!(raft.bytes_per_entry, Some(all.server_bytes.div_ceil(2)));
    assert!(all.server_bytes > 100 * all.server_messages);
}

#[test]
fn two_phase_commit_has_no_leaders() {
    let text = "raft 1;protocol two-phase-commit;servers 3;@100ms C1 put x=1;@1s end";
    let figures = figures_of(&Scenario::parse(text).unwrap());
    assert_eq!(figures.raft, None);
    assert!(figures.longest_write_gap_us.is_some() && figures.server_messages > 0);
}

/// The page reads only new events, and starts again after a jump into the past, a command or its undoing.
#[test]
fn the_figures_at_the_playhead_are_those_of_a_run_until_then() {
    for seed in 0..10 {
        let mut session = Session::open(random_scenario(seed));
        let mut at_playhead = FiguresAtPlayhead::default();
        let mut compare = |session: &Session| {
            let mut whole = RunFigures::default();
            let events = session.trace().iter_from(raft_trace::Seq(0));
            events
                .take(session.seq().0 as usize)
                .for_each(|event| whole.observe(&event));
            assert_eq!(at_playhead.of(session), whole.until(session.at()), "seed {seed}");
        };
        for ms in [0, 700, 1500, 900, 2500] {
            session.seek(WorldTime(ms * 1000));
            compare(&session);
        }
        let earlier = session.clone();
        session.command("crash S1").unwrap();
        compare(&session);
        session.play_to(WorldTime(4_000_000));
        compare(&session);
        undo(&mut session, &earlier);
        session.seek(WorldTime(4_000_000));
        compare(&session);
    }
}

#[test]
fn a_read_does_not_end_the_gap_of_a_write_of_the_same_client() {
    let gap = |read: &str| {
        let start =
            "set client-window 2;set client-timeout 10s;@0ms timeout S1;@500ms crash S2 S3;@1s C1 put x=1";
        figures(&format!("{start};{read}@6s restart S2 S3;@8s end")).longest_write_gap_us
    };
    for read in ["", "@1010ms C1 get x stale via S1;"] {
        assert!(matches!(gap(read), Some(5_000_000..5_500_000)), "{:?}", gap(read));
    }
}

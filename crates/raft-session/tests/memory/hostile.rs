//! Scenarios with extreme load or extreme values. The parser refuses them with a sentence, or they run within the limits on events, memory
//! and time. A debug build plays only a part of each; `npm run test:slow -- limits` plays each to its limit.

use crate::allocator::{in_use, take_peak};
use raft_scenario::Scenario;
use raft_session::ReadComparison;
use raft_session::session::Session;
use raft_trace::{Seq, WorldTime};

/// The largest number of bytes that a session may take.
const BYTES: i64 = 400_000_000;

/// The number of events to play of each scenario.
const EVENTS: u32 = if cfg!(debug_assertions) { 100_000 } else { u32::MAX };

const LAST: WorldTime = WorldTime(24 * 3_600 * 1_000_000);

/// The names and texts of the scenarios.
fn scenarios() -> Vec<(&'static str, String)> {
    let mut all = busy();
    all.extend(slow());
    all
}

fn scenario(name: &'static str, settings: &str, commands: &str) -> (&'static str, String) {
    let text = format!("raft 1\nservers 9\nclients 9\n{settings}{commands}");
    (name, text)
}

/// Every client starts this operation every millisecond.
fn load(operation: &str) -> String {
    let line = |client| format!("@0ms load C{client} {operation} every 1ms\n");
    (1..=9).map(line).collect()
}

/// Everything happens as often as the language allows.
fn busy() -> Vec<(&'static str, String)> {
    let fast = "set latency 1us\nset heartbeat 1ms\nset inflight 100\nset write 0us\nset fsync 0us\n";
    let many: String = (0..1_900)
        .map(|n| format!("@1ms C{} put k{n}=v\n", n % 9 + 1))
        .collect();
    let bounces: String = (0..400)
        .map(|n| format!("@{n}ms power-off S1 S2 S3 S4 S5\n@{n}ms power-on S1 S2 S3 S4 S5\n"))
        .collect();
    vec![
        scenario("continuous writes", fast, &load("put")),
        scenario(
            "a snapshot after every write",
            &format!("{fast}set snapshot-every 1\n"),
            &load("put"),
        ),
        scenario(
            "continuous reads",
            "set latency 1us\nset reads stale\n",
            &load("get"),
        ),
        scenario(
            "every message duplicated",
            &format!("{fast}set duplicate 100%\nset reads read-index\n"),
            &load("get"),
        ),
        scenario(
            "continuous elections",
            &format!("{fast}set election-timeout 1ms\n"),
            "",
        ),
        scenario("all operations at once", fast, &many),
        scenario(
            "a thousand operations in each queue",
            fast,
            &load("mixed 1%").replace("1ms", "1ms queue 1000"),
        ),
        scenario(
            "continuous power failures",
            fast,
            &format!("{bounces}{}", load("put")),
        ),
        scenario(
            "half of all messages lost, one entry per message",
            "set latency 1us\nset loss 50%\nset max-entries 1\nset heartbeat 1ms\nset election-timeout 1ms..60s\n",
            &load("put"),
        ),
    ]
}

/// Everything takes as long as the language allows, so that as much as possible waits.
fn slow() -> Vec<(&'static str, String)> {
    vec![
        scenario(
            "full links",
            "set latency 20ms..60s\nset heartbeat 1ms\nset inflight 100\nset max-entries 10000\nset client-retry 1ms\n\
             set election-timeout 60s\n",
            &format!("@0ms timeout S1\n{}", load("put")),
        ),
        scenario(
            "elections with a latency of a minute",
            "set latency 60s\nset election-timeout 1ms\nset heartbeat 1ms\n",
            &load("del"),
        ),
        scenario(
            "clients that never wait for a reply",
            "set client-timeout 1ms\nset client-retry 1ms\nset latency 30ms\n",
            &load("put"),
        ),
        scenario(
            "writes that take a minute",
            "set write 60s\nset fsync 60s\nset latency 1us\nset heartbeat 1ms\nset inflight 100\nset election-timeout 60s\n",
            &format!("@0ms timeout S1\n{}", load("put")),
        ),
        scenario(
            "slow links",
            "set bandwidth 100B/s\nset heartbeat 1ms\nset inflight 100\nset max-entries 10000\nset election-timeout 60s\n",
            &format!("@0ms timeout S1\n{}", load("put")),
        ),
    ]
}

fn text_of(name: &str) -> String {
    let found = scenarios().into_iter().find(|(other, _)| *other == name);
    found.expect("a scenario with this name").1
}

/// Large checkpoints are few, and every position must still be reachable.
#[test]
fn a_seek_in_an_extreme_scenario_shows_the_same_state_again() {
    let mut session = Session::parse(&text_of("full links")).unwrap();
    let mut seen = Vec::new();
    for second in (1..).step_by(3) {
        session.play_to(WorldTime(second * 1_000_000));
        seen.push((session.at(), session.seq(), session.state().clone()));
        if session.trace().len() >= EVENTS.min(600_000) {
            break;
        }
    }
    let played = session.trace().clone();
    for (at, seq, state) in seen.iter().rev() {
        session.seek(*at);
        assert_eq!((session.at(), session.seq()), (*at, *seq));
        assert!(session.state() == state, "at {at:?}");
    }
    assert!(session.trace().iter_from(Seq(0)).eq(played.iter_from(Seq(0))));
}

#[test]
fn a_read_comparison_advances_in_small_slices() {
    let scenario = Scenario::parse(&text_of("continuous reads")).unwrap();
    let mut comparison = ReadComparison::new(&scenario);
    for _ in 0..3 {
        assert!(comparison.run_some(1_000), "the runs are not complete");
    }
    assert!(comparison.table().ways.iter().all(|way| way.at_us < 1_000_000));
}

#[test]
fn the_parser_refuses_extreme_values_with_a_sentence() {
    let long = "x".repeat(64 * 1024);
    let commands = "@1ms heal\n".repeat(2_001);
    for (lines, expected) in [
        ("servers 0", "found \"0\", expected a number from 1 to 101"),
        (
            "servers 1000000000",
            "found \"1000000000\", expected a number from 1 to 101",
        ),
        (
            "servers 99999999999999999999999999",
            "expected a number from 1 to 101",
        ),
        ("clients 10", "expected a number from 0 to 9"),
        (
            "set latency 0us",
            "found \"0us\", expected a time from 1us to 60s",
        ),
        ("set heartbeat 0ms", "expected a time from 1ms to 60s"),
        (
            "set election-timeout 300ms..150ms",
            "found \"150ms\", expected a time from 300ms",
        ),
        ("set inflight 101", "expected a number from 1 to 100"),
        ("set snapshot-every 0", "expected a number from 1 to 1000000"),
        ("set loss 101%", "found \"101%\""),
        ("@0ms load C1 put every 1us", "expected a time from 1ms to 3600s"),
        ("@25h end", "found \"25h\""),
        ("@86401s end", "expected a time from 0"),
        ("@99999999999999999999s end", "expected a time from 0"),
        (
            &*format!("title {long}"),
            "expected a scenario of at most 65536 bytes",
        ),
        (&*commands, "expected at most 2000 commands"),
    ] {
        let error = Scenario::parse(&format!("raft 1\n{lines}\n"))
            .unwrap_err()
            .to_string();
        assert!(
            error.contains(expected) && error.chars().count() < 400,
            "{error}, not {expected}"
        );
    }
}

mod long {
    use super::*;

    #[test]
    fn a_session_of_an_extreme_scenario_stays_within_its_limits() {
        for (name, text) in scenarios() {
            let before = in_use();
            take_peak();
            let mut session = Session::parse(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
            let mut most = 0;
            loop {
                let events = session.trace().len();
                let more = session.play_some(LAST, 100);
                most = most.max(session.trace().len() - events);
                if !more || events >= EVENTS {
                    break;
                }
            }
            let events = session.trace().len();
            assert!(
                events >= EVENTS || session.limit().is_some() || session.at() == LAST,
                "{name}: {events} events"
            );
            // The page draws after at most 200 moments.
            assert!(most <= 100_000, "{name}: {most} events in a slice");
            session.seek(WorldTime(session.known_until().0 / 2));
            session.command("heal").expect("a command");
            session.command("C1 put x=1").expect("a command");
            let peak = take_peak() - before;
            println!("{name}: {events} events, {most} in a slice, {peak} bytes at most");
            assert!(peak <= BYTES, "{name}: {peak} bytes");
        }
    }
}

//! The memory that long histories take, and the work of a command in the past. Both are measured by counting every allocated byte.

use crate::allocator::{allocated, in_use};
use raft_session::session::Session;
use raft_trace::WorldTime;

const MINUTE: u64 = 60_000_000;

fn open(text: &str) -> Session {
    Session::parse(&format!("raft 1\nservers 5\nseed 7\n{text}")).expect("a scenario")
}

#[test]
fn branches_share_their_past() {
    let before = in_use();
    let mut session = open("@0ms load C1 put every 100ms");
    session.play_to(WorldTime(10 * MINUTE));
    assert!(session.trace().len() > 500_000);
    let history = in_use() - before;
    assert!(history < 12_000_000, "ten minutes take {history} bytes");
    assert!(session.heap_bytes() <= history.cast_unsigned());
    let end = session.fingerprint();
    let mut others = Vec::new();
    for n in 1..=20 {
        session.seek(WorldTime(10 * MINUTE - 20_000_000 * n));
        let mut other = session.reopen(session.scenario().clone());
        other.command("crash S1").expect("a command");
        others.push(other);
    }
    let branches = in_use() - before - history;
    assert!(branches < 20 * 200_000, "20 branches take {branches} bytes");
    session.to_end();
    assert_eq!(
        (session.at(), session.fingerprint()),
        (WorldTime(10 * MINUTE), end)
    );
}

#[test]
fn two_sides_of_a_partition_with_different_logs_take_little_memory() {
    let before = in_use();
    let mut session = open(
        "clients 2\n@0ms timeout S1\n@0ms load C1 put every 100ms via S1 within 100ms\n@0ms load C2 put every 100ms\n\
         @1s partition S1 S2 C1 | S3 S4 S5 C2",
    );
    session.play_to(WorldTime(10 * MINUTE));
    let mut servers = session.state().servers.iter();
    assert!(servers.all(|server| server.log.last_index().0 > 5_000));
    let history = in_use() - before;
    // The index of these 12,000 writes takes about 1 MB of it.
    assert!(history < 17_500_000, "ten minutes take {history} bytes");
}

/// Whatever a command in the past does for each earlier event needs memory.
#[test]
fn a_command_in_the_past_needs_no_more_work_in_a_longer_run() {
    let work = |minutes: u64| {
        let mut session = open("@0ms load C1 put every 100ms");
        session.play_to(WorldTime(minutes * MINUTE));
        let mut most = [0, 0];
        for n in 1..=8 {
            session.seek(WorldTime(minutes * MINUTE - n * 3_700_000));
            let (mut edited, scenario) = (session.clone(), session.scenario().clone());
            let begun = allocated();
            edited.command("crash S1").expect("a command");
            let given = allocated();
            edited.change_to(scenario);
            most = [most[0].max(given - begun), most[1].max(allocated() - given)];
        }
        most
    };
    let (short, long) = (work(1), work(10));
    for (what, short, long) in [("a command", short[0], long[0]), ("undo", short[1], long[1])] {
        assert!(long < 2 * short, "{what} allocates {short} and {long} bytes");
    }
}

//! What the servers have on their disks when the run begins.

use raft_core::{Durable, Entry, HardState, Log, NodeId, Payload, Term};
use raft_scenario::Scenario;
use raft_trace::{ClientId, OpId, Operation, Request};

/// The disk of each server, from S1 on. Without a `begin` line, all disks are empty.
pub(crate) fn disks(scenario: &Scenario) -> Vec<Durable> {
    let latest = scenario.latest_term();
    let disk = HardState {
        term: latest,
        voted_for: None,
    };
    let disk = Durable {
        hard_state: disk,
        ..Durable::default()
    };
    let mut disks = vec![disk; scenario.servers as usize];
    let places = places(scenario);
    for begin in &scenario.begins {
        let hard_state = HardState {
            term: begin.term.unwrap_or(latest),
            voted_for: begin.voted_for,
        };
        let mut log = Log::default();
        (1..)
            .zip(&begin.log)
            .for_each(|place| log.push(entry(place, &places)));
        let disk = Durable {
            hard_state,
            log,
            ..Durable::default()
        };
        for NodeId(n) in &begin.servers {
            disks[*n as usize - 1] = disk.clone();
        }
    }
    disks
}

/// The index and the term of an entry. Two entries with the same place are equal (§5.3, Log Matching).
type Place<'a> = (u64, &'a Term);

/// The places of all entries. Each log has them in this order.
fn places(scenario: &Scenario) -> Vec<Place<'_>> {
    let logs = scenario.begins.iter().map(|begin| &begin.log);
    let mut places: Vec<Place<'_>> = logs.flat_map(|log| (1..).zip(log)).collect();
    // Two stable passes share the engine's code for sorting by a number. Sorting pairs would add 1 kB to the page.
    places.sort_by_cached_key(|(_, term)| term.0);
    places.sort_by_cached_key(|(index, _)| *index);
    places.dedup();
    places
}

/// Entry 4 of term 2 is `put k4=2`. Its operation has a number of its own, which rises within each log, as if one client had written them.
fn entry(place: Place<'_>, places: &[Place<'_>]) -> Entry {
    let (index, term) = place;
    let number = places.partition_point(|other| *other < place) as u32; // at most a few thousand
    let request = Request {
        client: ClientId::BEFORE_RUN,
        op: OpId(OpId::BEFORE_RUN + number),
        attempt: 0,
        operation: Operation::Put {
            key: format!("k{index}").into(),
            value: term.0.to_string().into(),
        },
    };
    let payload = Payload::Command(request.encode());
    Entry { term: *term, payload }
}

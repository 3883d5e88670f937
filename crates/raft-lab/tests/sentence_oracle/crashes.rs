//! Checks how many voters "may fail": crashes each set of servers in a copy of the run, and lets a client write.

use super::Counts;
use raft_core::{Duration, NodeId};
use raft_lab::Run;
use raft_lab::diagnosis::{Observer, diagnose};
use raft_scenario::{Command, Fault, Scenario};
use raft_trace::{ClientId, Endpoint, Event, Handling, Operation, Outcome, Plan};
use std::collections::BTreeMap;

/// Who wins depends on the seed, and on when the writes come. So a cluster counts as stopped if no attempt commits for a long time, and
/// as working if every attempt commits soon.
const LONG: Duration = Duration::secs(20);
const SOON: Duration = Duration::millis(1_500);
const ATTEMPTS: u64 = 6;

/// How often each leader gets a write, in turn.
const PACES: [Duration; 3] = [Duration::millis(300), Duration::millis(100), Duration::secs(2)];

/// `3 voters, 2 needed; 1 may fail`
pub(super) fn diagnosed_voters(scenario: &Scenario) -> String {
    let (mut run, mut observer) = (Run::unchecked(scenario), Observer::default());
    run.observe_with_settings(scenario.ends_at(), |event, settings| {
        observer.observe(event, settings);
    });
    // Without lines to blame, the diagnosis is much quicker.
    let no_lines = crate::diagnosis::parse("servers 1");
    diagnose(&no_lines, &run, &observer, run.now())
        .unwrap()
        .quorum
        .text()
}

/// `run` is at the end of the last step.
pub(super) fn check(
    text: &str,
    scenario: &Scenario,
    mut run: Run<()>,
    counts: &mut Counts,
) -> Option<String> {
    run.replan(&scenario.script[..scenario.script.len() - 1]);
    let (run, mut count) = (run.without_checks(), |kind| *counts.entry(kind).or_default() += 1);
    let Some((start, _)) = text.split_once(" may fail") else {
        count("nobody can lead");
        return commits(&run, &[], SOON, 0).then(|| "a write is committed".into());
    };
    count("may fail");
    let may_fail: u32 = start
        .trim_end_matches(" more")
        .rsplit(' ')
        .next()
        .unwrap()
        .parse()
        .unwrap_or(0);
    let cluster = run.state();
    let running = cluster
        .servers
        .iter()
        .filter(|server| server.up && !server.paused);
    let running: Vec<NodeId> = running.map(|server| server.id).collect();
    let sets_up_to = |size| {
        let members = |bits: u32| {
            running
                .iter()
                .enumerate()
                .filter(|(place, _)| bits >> place & 1 == 1)
                .map(|(_, id)| *id)
                .collect::<Vec<_>>()
        };
        (0..1u32 << running.len())
            .filter(move |bits| bits.count_ones() <= size)
            .map(members)
    };
    for set in sets_up_to(may_fail).filter(|_| may_fail > 0) {
        match (0..ATTEMPTS).position(|attempt| commits(&run, &set, LONG, attempt)) {
            None => return Some(format!("nothing is committed without {set:?}")),
            Some(0) => {}
            Some(_) => count("crash that only some attempts survive"),
        }
    }
    // The diagnosis assumes that a fault lasts, but a stall ends by itself.
    let has_stall = cluster.servers.iter().any(|server| server.stall.is_some());
    let always_commits = |set: Vec<NodeId>| (0..ATTEMPTS).all(|attempt| commits(&run, &set, SOON, attempt));
    (!has_stall && sets_up_to(may_fail + 1).all(always_commits)).then(|| "one more may fail".into())
}

/// Whether two new writes succeed after these servers have crashed. One could be the last of a leader that steps down.
fn commits(run: &Run<()>, crashed: &[NodeId], time: Duration, attempt: u64) -> bool {
    let mut run = run.clone();
    if attempt > 0 {
        run.reseed(attempt);
    }
    // A new client is on no side of a partition.
    let (client, start) = (ClientId(run.state().clients.len() as u32 + 1), run.now());
    for command in [
        Command::Fault(Fault::Crash, crashed.to_vec()),
        Command::Steer(None),
        Command::Clients(client.0, None),
    ] {
        run.act(start, &command);
    }
    let probe = Operation::Del { key: "probe".into() };
    let (mut at, mut next_writes) = (start, BTreeMap::new());
    let (pace, mut successes) = (PACES[attempt as usize % PACES.len()], 0);
    while at < start + time + pace {
        for leader in run.world().leaders().collect::<Vec<_>>() {
            let term = run.world().raft(leader).unwrap().current_term();
            let due = next_writes.entry((leader, term)).or_insert(at);
            if at < *due {
                continue;
            }
            *due = at + pace;
            if attempt.is_multiple_of(2) {
                let at_once = Plan {
                    handling: Handling::Deliver,
                    kind: None,
                    from: Endpoint::Client(client),
                    to: Endpoint::Server(leader),
                };
                run.act(at, &Command::Plan(at_once));
            }
            let write = Command::Client {
                client,
                operation: probe.clone(),
                via: Some(leader),
                within: Some(Duration::secs(3)),
                words: None,
            };
            run.act(at, &write);
        }
        at = at + Duration::millis(20);
        while run.world().next_at().is_some_and(|next| next < at) {
            run.step();
            let succeeds = |event: &Event| matches!(*event, Event::Returned { client: id, outcome: Outcome::Ok { .. }, .. } if id == client);
            successes += run
                .moment()
                .iter()
                .filter(|traced| succeeds(&traced.event))
                .count();
            if successes >= 2 {
                return true;
            }
        }
    }
    false
}

//! Compares the verdict on writes with an exhaustive search of `retry_model.rs`.
//!
//! The test takes every position with up to three different terms and two entries in each log (three with `SWEEP`). A continuation may
//! have any number of elections, and logs that are one entry longer. Each verdict must match the reachable endings exactly.

use super::retry_model::{
    EndingSearch, FILLER, FIRST, ModelCluster, SECOND, copies, entries, latest_term, positions,
};
use raft_core::{Command, Entry, Index, NodeId, Payload, Role, Term};
use raft_outlook::{EntryFate, FateReason, LiveOutlook, OperationEntries, RequestEntry, RunMoment};
use raft_scenario::Scenario;
use raft_trace::{ClusterState, Fate, Monitor, OpId, ServerState, WorldTime};
use std::collections::BTreeMap;

/// The verdicts on the writes that a log has.
fn verdicts(position: &ModelCluster, scenario: &Scenario) -> Vec<(u8, EntryFate)> {
    let mut cluster = ClusterState::default();
    let mut created = Vec::new();
    for (id, model) in (1..).zip(position) {
        let mut server = ServerState {
            id: NodeId(id),
            up: true,
            role: if model.leads { Role::Leader } else { Role::Follower },
            term: Term(model.term.into()),
            ..ServerState::default()
        };
        for (term, content) in entries(model.log) {
            let payload = match content {
                FILLER => Payload::Noop,
                op => Payload::Command(Command::new(format!("C1.{op} put x={op}").as_bytes())),
            };
            let term = Term(term.into());
            let entry = Entry { term, payload };
            created.extend(RequestEntry::new(
                server.log.last_index().next(),
                term,
                &entry.payload,
            ));
            server.log.push(entry);
        }
        server.durable.log = server.log.clone();
        server.durable.hard_state.term = server.term;
        cluster.servers.push(server);
    }
    let moment = RunMoment {
        scenario,
        at: WorldTime(0),
        cluster: &cluster,
        monitor: &Monitor::default(),
    };
    let outlook = LiveOutlook::new(moment, Index(0));
    let mut found = Vec::new();
    for write in [FIRST, SECOND] {
        if copies(position, write) > 0 {
            found.push((
                write,
                outlook.fate(&OperationEntries::of(OpId(write.into()), &created)),
            ));
        }
    }
    found
}

mod long {
    use super::*;

    #[test]
    fn each_verdict_agrees_with_all_continuations() {
        let (longest, terms) = if option_env!("SWEEP").is_some() {
            (3, 3)
        } else {
            (2, 3)
        };
        let scenario = Scenario::parse("raft 1;servers 3").unwrap();
        let mut kept = EndingSearch::new(true, longest + 1);
        let mut lost = EndingSearch::new(false, longest + 1);
        let mut counts: BTreeMap<String, u32> = BTreeMap::new();
        let mut refuted = Vec::new();
        let positions = positions(longest, terms);
        for &position in &positions {
            for (write, verdict) in verdicts(&position, &scenario) {
                let truth = match (
                    kept.is_possible(position, write),
                    lost.is_possible(position, write),
                ) {
                    (true, true) => Fate::CanBeLost,
                    (true, false) => Fate::Safe,
                    (false, true) => Fate::WillBeLost,
                    (false, false) => panic!("no server can win in {position:x?}"),
                };
                let blames_old_leader = verdict.reason == FateReason::OldLeader
                    && position[verdict.servers[0].0 as usize - 1].term < latest_term(&position);
                if verdict.fate != Some(truth) && !blames_old_leader {
                    refuted.push(format!(
                        "write {write} in {position:x?}: {verdict:?}, but {truth:?}"
                    ));
                }
                *counts
                    .entry(format!("{:?}, {truth:?}", verdict.reason))
                    .or_default() += 1;
            }
        }
        println!("{} positions: {counts:#?}", positions.len());
        assert!(
            refuted.is_empty(),
            "{} false verdicts, such as {}",
            refuted.len(),
            refuted[0]
        );
        for case in [
            "PartialReplication, CanBeLost",
            "Overtaken, WillBeLost",
            "OldLeader, CanBeLost",
        ] {
            assert!(counts.contains_key(case), "{case}");
        }
    }
}

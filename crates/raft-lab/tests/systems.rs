//! Clusters with the settings in `scenarios/systems/` do what users of these systems see: a leader soon after the start, the same leader while
//! nothing fails, and a new one in time after a crash.

use crate::progress::systems;
use crate::sweep::summary_of;
use raft_core::{NodeId, Role, Term};
use raft_lab::Run;
use raft_lab::experiments::sweep::Sweep;
use raft_scenario::{Scenario, Settings};
use raft_trace::WorldTime;
use std::fs;

/// How long there is usually no leader after a crash, in µs: the shortest and the longest time in this file.
fn successor(file: &str) -> Option<(u64, u64)> {
    let text = fs::read_to_string(file).ok()?;
    let start = "# A crashed leader usually has a successor after ";
    let times = text.lines().find_map(|line| line.strip_prefix(start))?;
    let (least, most) = times.strip_suffix(" s.")?.split_once(" to ")?;
    let micros = |seconds: &str| Some((seconds.parse::<f64>().ok()? * 1e6) as u64);
    Some((micros(least)?, micros(most)?))
}

fn parse(text: &str) -> Scenario {
    Scenario::parse(text).unwrap_or_else(|error| panic!("{error}: {text}"))
}

/// The leader and its term.
fn leader(run: &Run) -> Option<(NodeId, Term)> {
    let state = run.state();
    let leads = state.servers.iter().find(|server| server.role == Role::Leader)?;
    Some((leads.id, leads.term))
}

#[test]
fn a_cluster_like_any_system_soon_has_a_leader_and_keeps_it() {
    for (name, settings) in systems() {
        for seed in 0..10 {
            let servers = 3 + 2 * (seed % 2);
            let scenario = parse(&format!(
                "raft 1\nservers {servers}\nclients 0\nseed {seed}\n{settings}@3600s end\n"
            ));
            let soon = WorldTime(3 * Settings::of(&scenario).election_timeouts().max.0);
            let mut run = Run::new(&scenario);
            run.until(soon);
            let first = leader(&run);
            assert!(first.is_some(), "{name}, seed {seed}: no leader at {soon:?}");
            run.until(WorldTime(soon.0 + 60_000_000));
            assert_eq!(leader(&run), first, "{name}, seed {seed}");
            assert_eq!(run.violations(), [], "{name}, seed {seed}");
        }
    }
}

/// The page fires the timer of a server when somebody chooses a system and there is no leader.
#[test]
fn a_new_cluster_like_any_system_elects_the_server_whose_timer_is_fired() {
    for (name, settings) in systems() {
        for servers in [3, 5] {
            let text = format!("raft 1\nservers {servers}\nclients 0\n{settings}@0ms timeout S1\n@1s end\n");
            let mut run = Run::new(&parse(&text));
            run.until(WorldTime(100_000));
            assert_eq!(
                leader(&run),
                Some((NodeId(1), Term(1))),
                "{name}, {servers} servers"
            );
        }
    }
}

#[test]
fn a_crashed_leader_has_a_successor_when_the_file_says() {
    for (name, settings) in systems() {
        let (least, most) = successor(&name).unwrap_or_else(|| panic!("{name} names no time"));
        let sizes: &[u32] = if option_env!("SWEEP").is_some() {
            &[3, 5]
        } else {
            &[3]
        };
        for servers in sizes {
            let head = format!("raft 1\nservers {servers}\nclients 0\n");
            let times = Settings::of(&parse(&format!("{head}{settings}")));
            // The leader crashes at any time between two heartbeats.
            let from = 8 * times.election_timeouts().max.0;
            let to = from + times.heartbeat.0;
            let sweep = Sweep::new(&parse(&format!(
                "{head}runs 100\nmeasure leaderless\n{settings}@{from}us..{to}us crash leader\n@{}us end\n",
                from + 10 * most
            )));
            let found = summary_of(&sweep.expect("an experiment"), 0, 0..100);
            let usual = found.p10.zip(found.p90).expect("most clusters have a new leader");
            assert!(
                least <= usual.0 && usual.1 <= most,
                "{name}, {servers} servers: 80 % take {usual:?} µs"
            );
        }
    }
}

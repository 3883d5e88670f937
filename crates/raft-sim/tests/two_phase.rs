//! Random runs of two-phase commit with lost and duplicated messages, cuts, crashes and losses of power. All servers
//! must reach the same decision on every transaction, and no server may still wait after the faults have ended.

use raft_scenario::Scenario;
use raft_sim::World;
use raft_trace::{ClusterState, Event, Monitor, Outcome, TraceEvent, TwoPhaseState};
use std::fmt::Write;

/// A random number generator (SplitMix64).
struct ScenarioRng(u64);

impl ScenarioRng {
    fn below(&mut self, bound: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let x = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let x = (x ^ (x >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (x ^ (x >> 31)) % bound
    }

    fn one_of<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len() as u64) as usize]
    }
}

/// Ten seconds with faults, most of them at the coordinator, and five seconds without.
fn scenario(seed: u64) -> Scenario {
    let mut chance = ScenarioRng(seed);
    let (servers, clients) = (2 + chance.below(4), 1 + chance.below(3));
    let mut text = format!(
        "raft 1\nprotocol two-phase-commit\nservers {servers}\nclients {clients}\nseed {seed}\n\
         set latency {}\nset loss {}\nset duplicate {}\nset fsync {}\nset vote-timeout {}\n\
         set cooperative-termination {}\nset drift S2 {}ppm\n",
        chance.one_of(&["10ms..15ms", "1ms..2ms", "1ms..100ms"]),
        chance.one_of(&["0%", "0%", "1%", "20%"]),
        chance.one_of(&["0%", "1%", "20%"]),
        chance.one_of(&["1ms..3ms", "0ms..40ms"]),
        chance.one_of(&["100ms", "300ms", "1s"]),
        chance.one_of(&["on", "on", "off"]),
        chance.one_of(&["0", "20000", "-20000"]),
    );
    if seed % 4 == 1 {
        text += "set client-window 4\nset message-cost 200us\n";
    }
    for client in 1..=clients {
        let (gets, every) = (chance.one_of(&["0%", "50%"]), chance.one_of(&[20, 60, 150]));
        let _ = writeln!(text, "@0ms load C{client} mixed {gets} every {every}ms");
    }
    let all: Vec<String> = (1..=servers).map(|id| format!("S{id}")).collect();
    let all = all.join(" ");
    let pace = chance.one_of(&[100, 300, 1_000]);
    let mut at = 0;
    loop {
        at += 1 + chance.below(pace);
        if at > 10_000 {
            break;
        }
        let server = if chance.below(2) == 0 {
            1
        } else {
            1 + chance.below(servers)
        };
        let other = 1 + server % servers;
        let soon = at + chance.below(200);
        let fault = match chance.below(12) {
            0 => format!("crash S{server}"),
            1 => format!("power-off S{server}"),
            2 => format!("power-off {all}"),
            3 | 4 => format!("crash S{server}\n@{soon}ms restart S{server}"),
            5 | 6 => format!("power-off S{server}\n@{soon}ms power-on S{server}"),
            7 => format!("cut S{server}->S{other}\n@{soon}ms cut S{other}->S{server}"),
            8 => format!("partition S{server} C1 | S{other}"),
            9 => "heal".to_owned(),
            10 => format!("drop Decision S{server}->S{other}"),
            _ => format!("restart {all}"),
        };
        let _ = writeln!(text, "@{at}ms {fault}");
    }
    for client in 1..=clients {
        let _ = writeln!(text, "@10500ms load C{client} stop");
    }
    let _ = write!(
        text,
        "@10500ms heal\n@10500ms restart {all}\n@10500ms set loss 0%\n@10500ms set latency 10ms\n@10500ms set fsync 1ms\n@15s end\n"
    );
    Scenario::parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// What happened in the runs.
#[derive(Default)]
struct Tally {
    done: u32,
    failed: u32,
    unknown: u32,
    blocked: u32,
}

impl Tally {
    fn count(&mut self, event: &TraceEvent) {
        match &event.event {
            Event::Returned { outcome, .. } => match outcome {
                Outcome::Ok { .. } => self.done += 1,
                Outcome::Failed => self.failed += 1,
                Outcome::Unknown => self.unknown += 1,
            },
            Event::TwoPhaseNoted {
                note: two_phase::Note::Blocked { .. },
                ..
            } => self.blocked += 1,
            _ => {}
        }
    }
}

mod long {
    use super::*;

    #[test]
    fn the_state_from_the_trace_equals_the_simulations_own_state() {
        for seed in 0..30 {
            let mut world = World::new(&scenario(seed));
            let (mut trace, mut fold) = (Vec::new(), ClusterState::default());
            while world.step(&mut trace) {
                trace.iter().for_each(|event| fold.apply(event));
                assert!(
                    fold == world.view(),
                    "seed {seed}, at {:?}, after {trace:#?}",
                    world.now()
                );
                trace.clear();
            }
        }
    }

    #[test]
    fn all_servers_decide_alike_and_no_server_waits_after_the_faults() {
        let (seeds, least) = if option_env!("SWEEP").is_some() {
            (2_000, 2_000)
        } else {
            (200, 150)
        };
        let mut tally = Tally::default();
        for seed in 0..seeds {
            let (mut world, mut monitor) = (World::new(&scenario(seed)), Monitor::default());
            let mut recorder = Vec::new();
            let mut last = ClusterState::default();
            while world.step(&mut recorder) {
                for event in recorder.drain(..) {
                    monitor.observe(&event);
                    tally.count(&event);
                }
                if world.next_at().is_some() {
                    continue;
                }
                last = world.view();
            }
            assert_eq!(monitor.violations(), [], "seed {seed}");
            for server in &last.servers {
                assert!(server.up, "seed {seed}");
                let state = server.two_phase.as_deref();
                let idle = |s: &TwoPhaseState| s.prepared.is_empty() && s.ballots.is_empty();
                assert!(state.is_some_and(idle), "seed {seed}: {} {state:?}", server.id);
                let store = |s: &raft_trace::ServerState| -> Vec<(String, String)> {
                    s.machine
                        .iter()
                        .map(|(key, value)| (key.into(), value.into()))
                        .collect()
                };
                assert_eq!(store(server), store(&last.servers[0]), "seed {seed}");
            }
        }
        let Tally {
            done,
            failed,
            unknown,
            blocked,
        } = tally;
        // Every outcome must be frequent. Otherwise the runs would show little.
        assert!(
            done > 25 * least && failed > 5 * least && unknown > least && blocked > least,
            "{done} {failed} {unknown} {blocked}"
        );
    }
}

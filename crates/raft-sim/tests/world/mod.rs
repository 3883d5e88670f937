//! Small scenarios, each for one behavior of the simulation.

mod backup;
mod bandwidth;
mod begin;
mod client_window;
mod clients;
mod disk;
mod drawn_times;
mod faults;
mod forwarding;
mod freeze;
mod handling;
mod hostile;
mod leader;
mod loads;
mod message_cost;
mod network;
mod orders;
mod protocol;
mod recovery;
mod regions;
mod storage;
mod story;
mod timeouts;
mod two_phase;

use raft_core::{Message, Timer};
use raft_scenario::Scenario;
use raft_sim::World;
use raft_trace::{
    ClientId, ClusterState, Endpoint, Event, LostBecause, MessageId, Monitor, Outcome, Packet, Property,
    TraceEvent, Violation, WorldTime,
};

/// The result of a scenario.
struct Run {
    trace: Vec<TraceEvent>,
    state: ClusterState,
}

/// Runs a scenario, given without its first line, to the end. No property may be violated.
fn run(text: &str) -> Run {
    let (run, violations) = run_with_violations(text);
    assert_eq!(violations, []);
    run
}

/// Runs a scenario to the end. After every step, the state derived from the trace must equal the simulation's own state.
/// Returns the violated properties in the order of the violations.
fn run_with_violations(text: &str) -> (Run, Vec<Property>) {
    let mut world = World::new(&scenario(text));
    let (mut trace, mut state, mut monitor) = (Vec::new(), ClusterState::default(), Monitor::default());
    loop {
        let before = trace.len();
        if !world.step(&mut trace) {
            break;
        }
        for event in &trace[before..] {
            state.apply(event);
            monitor.observe(event);
        }
        assert!(state == world.view(), "after {:#?}", &trace[before..]);
    }
    let violated = monitor.violations().iter().map(Violation::property).collect();
    (Run { trace, state }, violated)
}

fn scenario(text: &str) -> Scenario {
    Scenario::parse(&format!("raft 1\n{text}")).unwrap_or_else(|error| panic!("{error}"))
}

fn ms(n: u64) -> WorldTime {
    WorldTime(n * 1_000)
}

/// The path of a message through the network.
#[derive(Debug)]
struct Voyage<'a> {
    sent: &'a TraceEvent,
    original: Option<MessageId>,
    packet: &'a Packet,
    arrives: WorldTime,
    /// When and how it ended. `Ok` if the message was delivered.
    end: Option<(WorldTime, Result<(), LostBecause>)>,
}

impl Run {
    fn events<'a, T>(&'a self, pick: impl Fn(&'a Event) -> Option<T>) -> Vec<(WorldTime, T)> {
        self.trace
            .iter()
            .filter_map(|e| Some((e.at, pick(&e.event)?)))
            .collect()
    }

    /// All messages, sorted by id.
    fn voyages(&self) -> Vec<Voyage<'_>> {
        let mut voyages: Vec<Voyage<'_>> = Vec::new();
        for event in &self.trace {
            match &event.event {
                Event::Sent { packet, arrives, .. } => voyages.push(Voyage {
                    sent: event,
                    original: None,
                    packet,
                    arrives: *arrives,
                    end: None,
                }),
                Event::Duplicated {
                    original, arrives, ..
                } => voyages.push(Voyage {
                    sent: event,
                    original: Some(*original),
                    packet: voyages[original.0 as usize].packet,
                    arrives: *arrives,
                    end: None,
                }),
                Event::Delivered { message } => voyages[message.0 as usize].end = Some((event.at, Ok(()))),
                Event::Lost { message, because } => {
                    voyages[message.0 as usize].end = Some((event.at, Err(*because)));
                }
                _ => {}
            }
        }
        voyages
    }

    /// The messages from one endpoint to the other. Fails if there are none, because then a test would prove nothing about them.
    fn link(&self, from: Endpoint, to: Endpoint) -> Vec<Voyage<'_>> {
        let on_it = |v: &Voyage<'_>| (v.packet.from(), v.packet.to()) == (from, to);
        let voyages: Vec<_> = self.voyages().into_iter().filter(on_it).collect();
        assert!(!voyages.is_empty(), "{from} sent nothing to {to}");
        voyages
    }

    /// How the messages from one endpoint to the other ended. Fails if none did.
    fn ends(&self, from: Endpoint, to: Endpoint) -> Vec<Result<(), LostBecause>> {
        let ends: Vec<_> = self
            .link(from, to)
            .iter()
            .filter_map(|v| Some(v.end?.1))
            .collect();
        assert!(!ends.is_empty(), "nothing from {from} reached {to} or was lost");
        ends
    }

    /// When a client sent requests, and to which server.
    fn requests(&self, client: u32) -> Vec<(WorldTime, u32)> {
        self.events(|event| match event {
            Event::Sent {
                packet: Packet::Request { from, to, .. },
                ..
            } if from.0 == client => Some(to.0),
            _ => None,
        })
    }

    /// When a client's operations ended, and how.
    fn outcomes(&self, id: u32) -> Vec<(WorldTime, &Outcome)> {
        self.events(|event| match event {
            Event::Returned { client, outcome, .. } if *client == ClientId(id) => Some(outcome),
            _ => None,
        })
    }

    fn raft_messages(&self) -> Vec<(WorldTime, &Message)> {
        self.events(|event| match event {
            Event::Sent {
                packet: Packet::Raft { message },
                ..
            } => Some(message),
            _ => None,
        })
    }

    fn leaders(&self) -> Vec<u32> {
        let leads = self
            .state
            .servers
            .iter()
            .filter(|s| s.role == raft_core::Role::Leader);
        leads.map(|s| s.id.0).collect()
    }

    fn value(&self, server: usize, key: &str) -> Option<&str> {
        self.state.servers[server - 1].machine.get(key)
    }
}

/// The duration of a timer each time it was set.
fn timer_durations(trace: &[TraceEvent], id: u32, which: Timer) -> Vec<u64> {
    let set = trace.iter().filter_map(|e| match e.event {
        Event::TimerSet {
            server,
            timer,
            deadline,
        } if (server.0, timer) == (id, which) => Some(deadline.0 - e.at.0),
        _ => None,
    });
    set.collect()
}

//! Runs the built-in Raft, and notes the state of a server after each of its steps.

use raft_core::{Index, NodeId, Payload, Role};
use raft_scenario::Scenario;
use raft_sim::World;
use raft_trace::{ClusterState, Event, Monitor, Property, ServerState, TraceEvent};

/// The state of a server after a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Shot {
    pub(crate) server: u32,
    /// How often the server has been started.
    pub(crate) life: u32,
    pub(crate) term: u64,
    pub(crate) role: Role,
    pub(crate) vote: Option<u32>,
    pub(crate) commit: u64,
    pub(crate) base: (u64, u64),
    /// The command of the snapshot's last entry, as JSON.
    pub(crate) base_command: String,
    /// The term of each entry after the snapshot, and its command as JSON.
    pub(crate) log: Vec<(u64, String)>,
    pub(crate) voters: Vec<u32>,
}

/// A run, and the properties that the world has seen violated.
pub(crate) struct Recorded {
    pub(crate) shots: Vec<Shot>,
    pub(crate) violated: Vec<Property>,
}

/// Runs a scenario to its end, or until it has so many steps.
pub(crate) fn record(scenario: &Scenario, most: usize) -> Recorded {
    let (mut world, mut state, mut monitor) =
        (World::new(scenario), ClusterState::default(), Monitor::default());
    let (mut shots, mut events) = (Vec::<Shot>::new(), Vec::<TraceEvent>::new());
    let mut lives = vec![0; scenario.servers as usize];
    let mut last: Vec<Option<Shot>> = vec![None; lives.len()];
    let mut commands = std::collections::BTreeMap::new();
    while shots.len() < most && world.step(&mut events) {
        let mut stepped = Vec::new();
        for event in events.drain(..) {
            if let Event::Delivered { message } = event.event
                && let Some(raft_trace::Packet::Raft { message }) =
                    state.message(message).map(|flight| &flight.packet)
            {
                stepped.push(message.to);
            }
            state.apply(&event);
            monitor.observe(&event);
            match event.event {
                Event::Restarted { server } => lives[server.0 as usize - 1] += 1,
                Event::PoweredOff { server, .. } => {
                    forget_unsaved(&mut shots, &state.servers[server.0 as usize - 1]);
                }
                _ => {}
            }
        }
        for (at, server) in state.servers.iter().enumerate().filter(|(_, server)| server.up) {
            let end = |shot: &Shot| {
                (
                    shot.base,
                    shot.log.len() as u64,
                    shot.log.last().map_or(shot.base.1, |entry| entry.0),
                )
            };
            let (base, log) = (server.log.base(), &server.log);
            let is_same = last[at].as_ref().is_some_and(|shot| {
                (shot.life, shot.term, shot.role, shot.commit)
                    == (lives[at], server.term.0, server.role, server.commit_index.0)
                    && shot.vote.map(NodeId) == server.voted_for
                    && end(shot)
                        == (
                            (base.0.0, base.1.0),
                            log.last_index().0 - base.0.0,
                            log.last_term().0,
                        )
            });
            if !is_same || stepped.contains(&server.id) && shots.len() % 3 == 0 {
                let mut shot = shoot(server, lives[at]);
                let indexed = shot.log.iter().zip(shot.base.0 + 1..);
                commands.extend(indexed.map(|((term, command), index)| ((index, *term), command.clone())));
                shot.base_command = commands.get(&shot.base).cloned().unwrap_or("null".into());
                last[at] = Some(shot.clone());
                shots.push(shot);
            }
        }
    }
    let violated = monitor
        .violations()
        .iter()
        .map(raft_trace::Violation::property)
        .collect();
    Recorded { shots, violated }
}

/// A program prints a term or a vote when it has saved it. So it has not printed those that a loss of power takes back.
fn forget_unsaved(shots: &mut Vec<Shot>, saved: &ServerState) {
    while let Some(last) = shots.iter().rposition(|shot| shot.server == saved.id.0) {
        let Shot { term, vote, .. } = shots[last];
        if term < saved.term.0
            || term == saved.term.0 && (vote.is_none() || vote.map(NodeId) == saved.voted_for)
        {
            return;
        }
        shots.remove(last);
    }
}

fn shoot(server: &ServerState, life: u32) -> Shot {
    let (index, term) = server.log.base();
    let command = |payload: &Payload| match payload {
        Payload::Noop => "null".into(),
        Payload::Command(command) => {
            let bytes = command.as_bytes().iter();
            bytes
                .fold(0_u32, |hash, byte| {
                    hash.wrapping_mul(31).wrapping_add((*byte).into())
                })
                .to_string()
        }
        Payload::Configuration(members) => format!("\"{} members\"", members.members().count()),
    };
    let entries = server.log.iter_from(Index(index.0 + 1));
    Shot {
        server: server.id.0,
        life,
        term: server.term.0,
        role: server.role,
        vote: server.voted_for.map(|vote| vote.0),
        commit: server.commit_index.0,
        base: (index.0, term.0),
        base_command: String::new(),
        log: entries
            .map(|entry| (entry.term.0, command(&entry.payload)))
            .collect(),
        voters: server.configuration.voters.iter().map(|voter| voter.0).collect(),
    }
}

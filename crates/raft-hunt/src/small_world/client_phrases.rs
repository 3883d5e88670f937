//! What clients do in small worlds.

use super::SmallWorld;
use raft_core::{Duration, NodeId, ReadMode};
use raft_scenario::{Command, Link, Load, LoadKind};
use raft_trace::{ClientId, Endpoint, Operation};

/// A client writes all the time.
pub(crate) fn load(world: &mut SmallWorld) {
    let time = Duration::millis(world.rng.one_of(&[5, 20, 50]));
    let load = Load::every(LoadKind::Put, time);
    let client = ClientId(1);
    world.act(Command::Load { client, load });
}

pub(crate) fn put(world: &mut SmallWorld) {
    let client = world.client().unwrap_or_default();
    let via = if world.rng.percent(50) {
        Some(world.leader())
    } else {
        None
    };
    write(world, client, via);
}

/// A client reads from the leader, or from a server that may have been one.
pub(crate) fn read(world: &mut SmallWorld) {
    let mode = ReadMode::ReadIndex;
    read_by(world, mode);
}

pub(crate) fn read_by_lease(world: &mut SmallWorld) {
    read_by(world, ReadMode::Lease);
}

/// The leader is replaced behind its back, and a client on its side reads.
pub(crate) fn read_behind(world: &mut SmallWorld) {
    behind(world, ReadMode::ReadIndex);
}

pub(crate) fn read_lease_behind(world: &mut SmallWorld) {
    behind(world, ReadMode::Lease);
}

fn behind(world: &mut SmallWorld, mode: ReadMode) {
    let old = world.leader();
    let new = world.other(old);
    if world.rng.percent(25) {
        world.act(Command::Transfer(old, new));
        world.wait(1, 20);
        world.separate(&[old]);
    } else if world.rng.percent(60) {
        world.separate(&[old]);
    } else {
        for to in world.servers().into_iter().filter(|id| *id != old) {
            world.act(Command::Cut(Link {
                from: Endpoint::Server(old),
                to: Endpoint::Server(to),
            }));
        }
    }
    // With leases, others can win an election only when they have not heard the leader for a while.
    let (silence, answer) = match mode {
        ReadMode::Lease => (150, 15),
        _ => (40, 60),
    };
    world.wait(0, silence);
    world.act(Command::Timeout(new));
    world.wait(3, answer);
    write(world, 2, Some(new));
    world.wait(3, answer);
    get(world, 1, mode, old);
}

fn read_by(world: &mut SmallWorld, mode: ReadMode) {
    let server = if world.rng.percent(50) {
        world.leader()
    } else {
        world.server()
    };
    let client = world.client().unwrap_or_default();
    get(world, client, mode, server);
}

pub(crate) fn get(world: &mut SmallWorld, client: u32, mode: ReadMode, via: NodeId) {
    if world.scenario.clients == 0 {
        return;
    }
    world.has_read = true;
    world.act(Command::Client {
        client: ClientId(client),
        operation: Operation::Read {
            key: "x".into(),
            mode,
        },
        via: Some(via),
        within: None,
        words: None,
    });
}

/// The answers of the leader to a client are lost for a while, so the client asks again.
pub(crate) fn lose_answer(world: &mut SmallWorld) {
    let leader = world.leader();
    let link = Link {
        from: Endpoint::Server(leader),
        to: Endpoint::Client(ClientId(1)),
    };
    world.act(Command::Cut(link));
    write(world, 1, Some(leader));
    world.act_later(100, 400, Command::Mend(link));
    if world.rng.percent(50) {
        world.wait(50, 200);
        write(world, 2, None);
    }
}

/// A client writes a value that was never written before.
pub(crate) fn write(world: &mut SmallWorld, client: u32, via: Option<NodeId>) {
    if world.scenario.clients == 0 {
        return;
    }
    world.writes += 1;
    world.act(Command::Client {
        client: ClientId(client.min(world.scenario.clients)),
        operation: Operation::Put {
            key: "x".into(),
            value: world.writes.to_string().into(),
        },
        via,
        within: None,
        words: None,
    });
}

//! The clusters in which searches look, and short ways to write their settings. All times are in milliseconds.

use raft_core::{Duration, NodeId, Span};
use raft_scenario::{Delay, Link, Ppm, Scenario, Scope, Setting};
use raft_trace::Endpoint;

/// The beginning of a scenario.
#[derive(Clone, Copy)]
pub(crate) struct Header {
    servers: u32,
    voters: Option<u32>,
    clients: u32,
    settings: &'static [Setting],
}

/// So many servers, which all vote, and one client.
pub(crate) const fn servers(servers: u32) -> Header {
    Header {
        servers,
        voters: None,
        clients: 1,
        settings: &[],
    }
}

impl Header {
    pub(crate) const fn voters(self, voters: u32) -> Header {
        let voters = Some(voters);
        Header { voters, ..self }
    }

    pub(crate) const fn clients(self, clients: u32) -> Header {
        Header { clients, ..self }
    }

    pub(crate) const fn with(self, settings: &'static [Setting]) -> Header {
        Header { settings, ..self }
    }

    /// The scenario without commands.
    pub(crate) fn scenario(self) -> Scenario {
        Scenario {
            servers: self.servers,
            voters: self.voters,
            clients: self.clients,
            settings: self.settings.to_vec(),
            ..Scenario::default()
        }
    }
}

pub(crate) const fn election_timeout(min: u64, max: u64) -> Setting {
    Setting::ElectionTimeout(Scope::All, delay(min, max).usual)
}

pub(crate) const fn heartbeat(every: u64) -> Setting {
    Setting::Heartbeat(Duration::millis(every))
}

pub(crate) const fn latency(min: u64, max: u64) -> Setting {
    Setting::Latency(Scope::All, delay(min, max))
}

/// The latency from this server to S1, which leads first.
pub(crate) const fn latency_to_s1(from: u32, time: u64) -> Setting {
    let (from, to) = (Endpoint::Server(NodeId(from)), Endpoint::Server(NodeId(1)));
    Setting::Latency(Scope::Link(Link { from, to }), delay(time, time))
}

pub(crate) const fn duplicate(percent: u32) -> Setting {
    Setting::Duplicate(Scope::All, Ppm(percent * 10_000))
}

pub(crate) const fn fsync(min: u64, max: u64) -> Setting {
    Setting::Fsync(Scope::All, delay(min, max))
}

pub(crate) const fn fsync_of_s1(time: u64) -> Setting {
    Setting::Fsync(Scope::Server(NodeId(1)), delay(time, time))
}

/// This server's clock runs so much faster.
pub(crate) const fn drift(server: u32, percent: i32) -> Setting {
    Setting::Drift(Scope::Server(NodeId(server)), percent * 10_000)
}

const fn delay(min: u64, max: u64) -> Delay {
    let usual = Span::new(Duration::millis(min), Duration::millis(max));
    Delay { usual, rare: None }
}

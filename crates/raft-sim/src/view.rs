//! Reads the state of the cluster directly from the simulation.

use crate::World;
use crate::client::Client;
use crate::network::InTransit;
use raft_core::NodeId;
use raft_scenario::Link;
use raft_trace::{ClusterState, InFlight, WorldTime};

impl World {
    /// Whether a leader's process waits for its disk, and so has not sent a heartbeat that was due.
    #[must_use]
    pub fn is_blocked_past_heartbeat(&self, id: NodeId) -> bool {
        self.servers[id.0 as usize - 1].is_blocked_past_heartbeat(self.now())
    }

    /// The state of the cluster, taken from the servers, disks, clients and the network, not from the trace. Tests
    /// compare it with the state derived from the events, which shows that the trace is complete.
    #[must_use]
    #[inline]
    pub fn view(&self) -> ClusterState {
        if !self.begun() {
            return ClusterState::default();
        }
        let env = &self.env;
        let in_flight = env.network.in_flight().map(in_flight);
        let mut in_flight: Vec<InFlight> = in_flight.collect();
        in_flight.sort_by_cached_key(|message| u64::from(message.id.0));
        ClusterState {
            protocol: env.protocol,
            servers: self
                .servers
                .iter()
                .map(|server| server.state(&env.wakeups))
                .collect(),
            voters: env.voters,
            clients: self.clients.iter().map(Client::state).collect(),
            in_flight: in_flight.into(),
            groups: env.network.groups().clone(),
            plans: env.network.plans().to_vec(),
            cuts: env
                .network
                .cuts()
                .iter()
                .map(|&Link { from, to }| (from, to))
                .collect(),
            said: env.said.clone(),
            steered: self.steering().is_some(),
            ended: self.ended(),
        }
    }
}

#[inline]
fn in_flight((in_transit, held): (&InTransit, Option<WorldTime>)) -> InFlight {
    InFlight {
        id: in_transit.message,
        original: in_transit.original,
        seq: in_transit.seq,
        sent_at: in_transit.sent_at,
        arrives: in_transit.arrives,
        held,
        packet: in_transit.packet.clone(),
    }
}

//! Leases that run out, and reads that find none. No event reports a lease, so this asks the world.

use super::asides::Asides;
use crate::steps::queries::led_term;
use raft_core::{NodeId, ReadMode, Rule, Term};
use raft_scenario::{Aside, LeaseLack};
use raft_sim::World;
use raft_trace::{Endpoint, Event, MessageId, Packet, PacketKind, WorldTime};
use std::mem;

#[derive(Clone, Default)]
pub(crate) struct Leases {
    /// The valid leases, and when they run out.
    valid: Vec<(NodeId, WorldTime)>,
    /// The leaders that have given up their leases for the rest of these terms.
    handed_over: Vec<(NodeId, Term)>,
    /// The lease reads that are on their way to these servers.
    reads: Vec<(MessageId, NodeId)>,
    was_read_sent: bool,
}

impl Leases {
    /// A story that switches off a rule of leases is about them, even before its first read.
    pub(crate) fn are_used(&self, world: &World) -> bool {
        let settings = world.settings();
        let rules = [
            Rule::LeaseAfterRestart,
            Rule::LeaseDrift,
            Rule::LeaseFromSending,
            Rule::LeaseLostByTransfer,
        ];
        self.was_read_sent
            || settings.reads == Some(ReadMode::Lease)
            || rules.iter().any(|rule| !settings.rules.enforces(*rule))
    }

    pub(super) fn expire(&mut self, now: WorldTime, asides: &mut Asides) {
        self.valid.retain(|&(leader, until)| {
            if until <= now {
                asides.add(Aside::LeaseRunsOut(leader));
            }
            until > now
        });
    }

    pub(super) fn renew(
        &mut self,
        world: &World,
        leaders: impl Iterator<Item = (NodeId, Term)>,
        asides: &mut Asides,
    ) {
        let before = mem::take(&mut self.valid);
        if !world.settings().stickiness {
            return;
        }
        for (leader, _) in leaders {
            let Some(lease) = world.lease(leader) else {
                continue;
            };
            if lease.held_until() > world.now() {
                self.valid.push((leader, lease.held_until()));
            } else if before.iter().any(|(id, _)| *id == leader) {
                asides.add(Aside::LeaseRunsOut(leader)); // its clock has jumped
            }
        }
    }

    pub(super) fn observe(&mut self, event: &Event, world: &World, asides: &mut Asides) {
        match event {
            Event::Sent { message, packet, .. } => match (packet, packet.to()) {
                (_, Endpoint::Server(to)) if is_lease_read(packet) => {
                    self.was_read_sent = true;
                    self.reads.push((*message, to));
                }
                (Packet::Raft { message }, _)
                    if packet.kind() == PacketKind::TimeoutNow
                        && world.settings().rules.enforces(Rule::LeaseLostByTransfer) =>
                {
                    self.handed_over.push((message.from, message.term));
                }
                _ => {}
            },
            Event::Delivered { message } | Event::Lost { message, .. } => {
                let Some(place) = self.reads.iter().position(|(read, _)| read == message) else {
                    return;
                };
                let (_, server) = self.reads.remove(place);
                if matches!(event, Event::Delivered { .. })
                    && let Some(lack) = self.lack(server, world)
                {
                    asides.add(Aside::NoLease(server, lack));
                }
            }
            _ => {}
        }
    }

    /// `None` if the server has a valid lease, or is no leader.
    fn lack(&self, server: NodeId, world: &World) -> Option<LeaseLack> {
        let term = led_term(world, server)?;
        match world.lease(server) {
            Some(lease) => (lease.held_until() <= world.now()).then_some(LeaseLack::RanOut),
            None if !world.settings().stickiness => Some(LeaseLack::NoStickiness),
            None if self.handed_over.contains(&(server, term)) => Some(LeaseLack::HandedOver),
            None => Some(LeaseLack::Unconfirmed),
        }
    }
}

fn is_lease_read(packet: &Packet) -> bool {
    match packet {
        Packet::Query { mode, .. } => *mode == ReadMode::Lease,
        Packet::Forwarded { packet, .. } => is_lease_read(packet),
        _ => false,
    }
}

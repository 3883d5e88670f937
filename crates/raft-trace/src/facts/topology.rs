//! Who runs, who reaches whom, who votes and who leads.

use super::majority::{is_quorum, spare_voters};
use super::reachability::{LinkLoss, Reachability};
use super::server_set::{ServerSet, contains, only};
use crate::{ClusterState, Endpoint, Event, Packet};
use raft_core::{Configuration, NodeId, Note, Role, Term};
use std::sync::{Arc, OnceLock};

/// The servers and the network at one point of a run. Its queries panic for a server that the run does not have.
#[derive(Clone, Debug, Default)]
pub struct Topology {
    nodes: Vec<Node>,
    network: Reachability,
    /// `None` unless a link may lose every message.
    loss: Option<Arc<dyn LinkLoss>>,
    /// What a server uses when it starts, until it reports the configuration on its disk.
    initial: Arc<Configuration>,
    /// The servers that each server is connected to. It is computed on demand, and kept until the network changes.
    links: OnceLock<Vec<ServerSet>>,
}

/// One server. The default is a server that is down.
#[derive(Clone, Debug, Default)]
struct Node {
    up: bool,
    paused: bool,
    /// The last term that it has reported. A crash does not change it.
    term: Term,
    /// Its term, while it considers itself the leader.
    leads: Option<Term>,
    /// The leader that it knows of. A leader follows itself.
    follows: Option<NodeId>,
    configuration: Arc<Configuration>,
}

impl Topology {
    /// The topology of one state, for queries only. A link that loses every message counts as cut.
    #[must_use]
    pub fn of(cluster: &ClusterState, loss: &(impl LinkLoss + Clone + 'static)) -> Topology {
        let mut topology = Topology::default();
        for server in &cluster.servers {
            topology.nodes.push(Node {
                up: server.up,
                paused: server.paused,
                term: server.term,
                leads: (server.role == Role::Leader).then_some(server.term),
                follows: server.leader,
                configuration: Arc::new(server.configuration.clone()),
            });
        }
        topology.network.groups = cluster.groups.clone();
        topology.network.cuts.extend(cluster.cuts.keys());
        topology.set_loss(loss);
        topology
    }

    /// Adds the next event. If it returns false, every query gives the same answer as before.
    #[inline]
    pub fn observe(&mut self, event: &Event) -> bool {
        // Most events are of these kinds. A call for each of them would cost a sweep 3 % of its time.
        let is_routine = matches!(
            event,
            Event::Sent { .. }
                | Event::Delivered { .. }
                | Event::TimerSet { .. }
                | Event::TimerFired { .. }
                | Event::Written { .. }
                | Event::Synced { .. }
                | Event::Committed { .. }
                | Event::Applied { .. }
        );
        !is_routine && self.update(event)
    }

    /// Like [`Topology::observe`], but a link that loses every message counts as cut. `loss` is the setting after the event.
    #[inline]
    pub fn observe_with_loss(&mut self, event: &Event, loss: &(impl LinkLoss + Clone + 'static)) -> bool {
        self.follow_loss(event, loss) | self.observe(event)
    }

    /// Copies the setting if this event can have changed it, and returns whether it did so.
    #[inline]
    pub(crate) fn follow_loss(&mut self, event: &Event, loss: &(impl LinkLoss + Clone + 'static)) -> bool {
        let may_change = matches!(event, Event::Began { .. } | Event::SettingChanged { .. });
        if may_change {
            self.set_loss(loss);
        }
        may_change
    }

    fn set_loss(&mut self, loss: &(impl LinkLoss + Clone + 'static)) {
        self.links.take();
        self.loss = loss
            .may_be_total()
            .then(|| Arc::new(loss.clone()) as Arc<dyn LinkLoss>);
    }

    /// All servers, S1…Sn.
    pub fn ids(&self) -> impl Iterator<Item = NodeId> + Clone + use<> {
        (1..=self.nodes.len() as u32).map(NodeId) // was created from a u32
    }

    /// Whether the server's process exists. It may be paused.
    #[must_use]
    pub fn is_up(&self, id: NodeId) -> bool {
        self.node(id).up
    }

    /// Whether the server is up and not paused.
    #[must_use]
    pub fn runs(&self, id: NodeId) -> bool {
        self.node(id).up && !self.node(id).paused
    }

    /// The configuration that the server uses. Empty while it is down.
    #[must_use]
    pub fn configuration(&self, id: NodeId) -> &Configuration {
        &self.node(id).configuration
    }

    /// Whether the network lets messages pass in this direction.
    #[must_use]
    pub fn passes(&self, from: Endpoint, to: Endpoint) -> bool {
        self.network.passes(from, to) && !self.loss.as_ref().is_some_and(|loss| loss.is_total(from, to))
    }

    /// Whether the link of this packet loses every message.
    #[inline]
    pub(crate) fn has_total_loss(&self, packet: &Packet) -> bool {
        self.loss
            .as_ref()
            .is_some_and(|loss| loss.is_total(packet.from(), packet.to()))
    }

    /// Whether the network lets messages pass in both directions.
    #[must_use]
    pub fn connects(&self, a: Endpoint, b: Endpoint) -> bool {
        self.passes(a, b) && self.passes(b, a)
    }

    /// The same for two servers. A server is connected to itself.
    #[must_use]
    pub fn connected(&self, a: NodeId, b: NodeId) -> bool {
        a == b || self.connects(Endpoint::Server(a), Endpoint::Server(b))
    }

    /// The running servers that this one is connected to.
    #[must_use]
    pub fn reached_by(&self, id: NodeId) -> ServerSet {
        self.links_of(id) & self.servers_where(&|other| self.runs(other))
    }

    /// The running voters that the working leader reaches. Without one, those of the voter that comes closest to a majority.
    #[must_use]
    pub fn main_group(&self, configuration: &Configuration, leader: Option<NodeId>) -> ServerSet {
        let voters = self.servers_where(&|id| configuration.is_voter(id));
        let running = voters & self.servers_where(&|id| self.runs(id));
        if let Some(leader) = leader {
            return self.links_of(leader) & running;
        }
        let (mut best, mut best_rank) = (0, (None, 0, 0));
        for id in self.ids().filter(|id| contains(running, *id)) {
            let linked = self.links_of(id) & voters;
            let group = linked & running;
            if group == running {
                return group;
            }
            // Stopped voters break a tie, so that a short pause does not change which side is cut off.
            let rank = (
                spare_voters(configuration, group),
                group.count_ones(),
                linked.count_ones(),
            );
            if rank > best_rank {
                (best, best_rank) = (group, rank);
            }
        }
        best
    }

    /// The running voters that are connected to nobody in the [main group](Topology::main_group).
    #[must_use]
    pub fn isolated(&self, configuration: &Configuration, leader: Option<NodeId>) -> ServerSet {
        if self.loss.is_none() && self.network.groups.is_empty() && self.network.cuts.is_empty() {
            return 0;
        }
        let main = self.main_group(configuration, leader);
        self.servers_where(&|id| self.runs(id) && self.links_of(id) & main == 0 && configuration.is_voter(id))
    }

    fn links_of(&self, id: NodeId) -> ServerSet {
        self.links.get_or_init(|| self.all_links(true))[id.0 as usize - 1]
    }

    /// For each server from S1 on, the servers to which its messages [pass](Topology::passes), and itself.
    #[must_use]
    pub fn receivers(&self) -> Vec<ServerSet> {
        self.all_links(false)
    }

    /// Computes [`Topology::connected`] or [`Topology::passes`] for all pairs, and reads each group and each cut only once.
    fn all_links(&self, needs_both_ways: bool) -> Vec<ServerSet> {
        let mut links = vec![ServerSet::MAX; self.nodes.len()];
        let mut separate = |a: Endpoint, b: Endpoint, both_ways: bool| {
            if let (Endpoint::Server(a), Endpoint::Server(b)) = (a, b)
                && a != b
            {
                for &(one, other) in &[(a, b), (b, a)][..=usize::from(both_ways)] {
                    // A partition can name a server that is added later.
                    if let Some(links) = links.get_mut(one.0 as usize - 1) {
                        *links &= !only(other);
                    }
                }
            }
        };
        let Reachability { groups, cuts } = &self.network;
        for (place, group) in groups.iter().enumerate() {
            for &other in groups[..place].iter().flatten() {
                group.iter().for_each(|&member| separate(member, other, true));
            }
        }
        for &(from, to) in cuts {
            separate(from, to, needs_both_ways);
        }
        if let Some(loss) = &self.loss {
            let servers = self.ids().map(Endpoint::Server);
            for from in servers.clone() {
                for to in servers.clone().filter(|to| loss.is_total(from, *to)) {
                    separate(from, to, needs_both_ways);
                }
            }
        }
        links
    }

    fn servers_where(&self, condition: &dyn Fn(NodeId) -> bool) -> ServerSet {
        let mut set = 0;
        for id in self.ids().filter(|id| condition(*id)) {
            set |= only(id);
        }
        set
    }

    /// Whether the server runs, and is connected to a running majority of its voters.
    #[must_use]
    pub fn reaches_majority(&self, id: NodeId) -> bool {
        self.has_majority(id, &|voter| self.connected(id, voter))
    }

    /// The running leader that a running majority of its voters follows. They go on following a leader that is cut off until they time out.
    #[must_use]
    pub fn followed_leader(&self) -> Option<NodeId> {
        self.leader_with(&|_, _| true)
    }

    /// The running leader that a running majority of its voters follows and is connected to.
    #[must_use]
    pub fn working_leader(&self) -> Option<NodeId> {
        self.leader_with(&|leader, voter| self.connected(leader, voter))
    }

    /// Leaders with different configurations can each have a majority. Then the highest term wins.
    fn leader_with(&self, counts: &dyn Fn(NodeId, NodeId) -> bool) -> Option<NodeId> {
        let (mut leader, mut term) = (None, None);
        for id in self.ids() {
            let supports = |voter| self.follows(voter, id) && counts(id, voter);
            if self.node(id).leads > term && self.has_majority(id, &supports) {
                (leader, term) = (Some(id), self.node(id).leads);
            }
        }
        leader
    }

    /// A server that does not know yet that it votes counts as a follower if the leader reaches it. It starts no election, and accepts the
    /// leader's first message. Otherwise every change that needs its new voters would begin with an outage.
    fn follows(&self, voter: NodeId, leader: NodeId) -> bool {
        let node = self.node(voter);
        let is_new = !node.configuration.is_voter(voter) && node.term <= self.node(leader).term;
        node.follows == Some(leader) || is_new && self.connected(leader, voter)
    }

    fn has_majority(&self, id: NodeId, counts: &dyn Fn(NodeId) -> bool) -> bool {
        self.runs(id) && is_quorum(self.configuration(id), |voter| self.runs(voter) && counts(voter))
    }

    #[inline(never)]
    fn update(&mut self, event: &Event) -> bool {
        match event {
            Event::Began { servers, voters, .. } => self.begin(*servers, *voters),
            Event::ServersAdded { servers } => {
                self.nodes.resize(*servers as usize, self.started_node());
                self.links.take();
            }
            Event::Crashed { server } | Event::PoweredOff { server, .. } => {
                self.reset(*server, Node::default());
            }
            Event::Restarted { server } => self.reset(*server, self.started_node()),
            Event::Paused { server } => self.node_mut(*server).paused = true,
            Event::Resumed { server } => self.node_mut(*server).paused = false,
            Event::Noted { server, note } => return self.note(*server, note),
            Event::Recovered { .. } => {} // it changes the voters
            other if self.network.observe(other) => self.links = OnceLock::new(),
            _ => return false,
        }
        true
    }

    fn begin(&mut self, servers: u32, voters: u32) {
        let voters: Vec<NodeId> = (1..=voters).map(NodeId).collect();
        self.initial = Arc::new(Configuration::of(&voters));
        self.nodes = vec![self.started_node(); servers as usize];
    }

    fn started_node(&self) -> Node {
        Node {
            up: true,
            configuration: self.initial.clone(),
            ..Node::default()
        }
    }

    fn reset(&mut self, id: NodeId, node: Node) {
        let term = self.node(id).term;
        *self.node_mut(id) = Node { term, ..node };
    }

    fn note(&mut self, id: NodeId, note: &Note) -> bool {
        let node = self.node_mut(id);
        match note {
            Note::Became {
                role: Role::Leader,
                term,
            } => (node.term, node.leads, node.follows) = (*term, Some(*term), Some(id)),
            Note::Became { term, .. } => (node.term, node.leads, node.follows) = (*term, None, None),
            Note::LeaderKnown { leader } => node.follows = Some(*leader),
            Note::ConfigurationChanged { configuration, .. } => node.configuration = configuration.clone(),
            _ => return false,
        }
        true
    }

    fn node(&self, id: NodeId) -> &Node {
        &self.nodes[id.0 as usize - 1]
    }

    fn node_mut(&mut self, id: NodeId) -> &mut Node {
        &mut self.nodes[id.0 as usize - 1]
    }
}

//! Whether a cluster can commit writes while its faults last, and why not. This is the reasoning, which reads one state.

use super::trial::has_lasting_stall;
use raft_core::{Body, Configuration, Message, NodeId, Role, Rule};
use raft_scenario::{Availability, DiskMode, Reason, Settings};
use raft_sim::deciding_plan;
use raft_trace::PacketKind::{
    AppendEntries, AppendEntriesReply, Heartbeat, InstallSnapshot, PreVote, PreVoteReply, RequestVote,
    RequestVoteReply,
};
use raft_trace::server_set::{ServerSet, contains, only, servers_where};
use raft_trace::{
    ClusterState, Endpoint, Packet, PacketKind, Plan, Quorums, ServerState, Topology,
    uncommitted_configurations,
};

pub(crate) struct Prospects<'a> {
    pub(super) settings: &'a Settings,
    pub(super) quorums: Quorums<'a>,
    pub(super) topology: &'a Topology,
    /// The cluster's configuration, for when no running server can tell.
    pub(super) configuration: &'a Configuration,
    /// The `hold all` and `drop all` in force.
    plans: Vec<Plan>,
    running: ServerSet,
    /// For each server, those to which the network lets its messages pass.
    receivers: Vec<ServerSet>,
    /// For each server, the messages that are about to reach it, oldest first.
    inboxes: Vec<Vec<&'a Message>>,
}

impl<'a> Prospects<'a> {
    pub(crate) fn new(
        cluster: &'a ClusterState,
        settings: &'a Settings,
        topology: &'a Topology,
        plans: Vec<Plan>,
        configuration: &'a Configuration,
    ) -> Prospects<'a> {
        let receivers = topology.receivers();
        let mut inboxes = vec![Vec::new(); receivers.len()];
        for flight in cluster.in_flight.iter() {
            if let Packet::Raft { message } = &flight.packet
                && flight.held.is_none()
                && contains(receivers[row(message.from)], message.to)
                && deciding_plan(
                    plans.iter(),
                    flight.packet.from(),
                    flight.packet.to(),
                    flight.packet.kind(),
                )
                .is_none()
            {
                inboxes[row(message.to)].push(message);
            }
        }
        let rules = settings.rules;
        Prospects {
            settings,
            quorums: Quorums { cluster, rules },
            topology,
            configuration,
            plans,
            running: servers_where(cluster, &|server| server.up && !server.paused),
            receivers,
            inboxes,
        }
    }

    /// Assumes that a server crashes now. In a run with steps, its messages are lost with it.
    pub(super) fn assume_crash(&mut self, id: NodeId) {
        self.running &= !only(id);
        if self.quorums.cluster.steered {
            for inbox in &mut self.inboxes {
                inbox.retain(|message| message.from != id);
            }
        }
    }

    /// The verdict and its reasons, after a wait in which so many elections were won.
    pub(crate) fn verdict(&self, wins: usize) -> (Availability, Vec<Reason>) {
        let leader = self.working_leader();
        if leader.is_some_and(|leader| self.threat(leader).is_none()) {
            return (Availability::Commits, Vec::new());
        }
        let loyalty = self.loyalty();
        let candidates = self.running(&|server| self.exclusion(server, &loyalty).is_none());
        let next = self.members(candidates);
        let Some(first) = leader.or(next.first().copied()) else {
            return (Availability::Stuck, self.obstacles(loyalty.holdout));
        };
        let threat = Vec::from_iter(self.threat(first));
        if wins > 1 && !next.is_empty() && next.iter().all(|server| self.threat(server).is_some()) {
            (Availability::LeadersChange, threat)
        } else if leader.is_some() {
            (Availability::CommitsForNow, threat)
        } else {
            (
                Availability::NoLeaderYet,
                vec![Reason::MayWin(self.ids(self.front_runners(candidates)))],
            )
        }
    }

    /// A candidate in the latest term that can still get its votes may win before any other server has a chance.
    fn front_runners(&self, able: ServerSet) -> ServerSet {
        let ahead = able
            & self.running(&|candidate| {
                let willing = self.running(&|voter| {
                    voter.term < candidate.term || voter.voted_for.is_none_or(|id| id == candidate.id)
                });
                candidate.role == Role::Candidate
                    && self.voters(candidate) & self.running(&|voter| voter.term > candidate.term) == 0
                    && self.can_win(candidate, self.supporters(candidate) & willing)
            });
        if ahead == 0 { able } else { ahead }
    }

    /// The latest leader that can commit a write.
    pub(crate) fn working_leader(&self) -> Option<&'a ServerState> {
        let leaders = self.members(self.working_leaders());
        leaders.into_iter().max_by_key(|leader| leader.term)
    }

    /// All leaders that can commit a write. After `recover`, or with a rule off, there can be several.
    pub(super) fn working_leaders(&self) -> ServerSet {
        self.running(&|leader| {
            leader.role == Role::Leader
                && !self.is_stuck_in_transfer(leader)
                && self.is_quorum(leader, self.acknowledging(leader))
        })
    }

    /// Whether a majority would accept this leader's next heartbeat.
    pub(crate) fn is_confirmed(&self, id: NodeId) -> bool {
        self.working_leader()
            .is_some_and(|leader| leader.id == id && self.ahead_of(leader) & self.audience(leader) == 0)
    }

    /// The servers that can win an election, and those that only their logs keep from it.
    pub(crate) fn contenders(&self) -> (Vec<NodeId>, Vec<NodeId>) {
        let able = self.running(&|server| self.can_win(server, self.supporters(server)));
        let connected = self.running(&|server| self.can_win(server, self.voters(server)));
        (self.ids(able), self.ids(connected & !able))
    }

    /// Why a server would not stay the leader.
    pub(super) fn threat(&self, leader: &ServerState) -> Option<Reason> {
        let audience = self.audience(leader);
        let ahead = self.deposers_of(leader);
        // With a rule off, a term can have a second leader, whose heartbeats also keep servers from timing out.
        let mut calm = audience;
        if leader.role == Role::Leader {
            for rival in self
                .members(self.running(&|server| server.role == Role::Leader && server.term == leader.term))
            {
                calm |= self.audience(rival) & !self.ahead_of(rival) & !only(rival.id);
            }
        }
        let disturbs = |server: &ServerState| self.disturbed_by(server) & audience != 0;
        // After `recover`, servers with another configuration can elect a leader without any of this one's followers.
        let is_only_leader = self.running(&|server| server.role == Role::Leader) == only(leader.id);
        let secedes = |server: &ServerState| {
            is_only_leader
                && server.configuration != leader.configuration
                && self.can_win(server, self.supporters(server) & !calm)
        };
        let disruptors =
            self.running(&|server| !contains(calm, server.id) && (disturbs(server) || secedes(server)));
        let due = audience & self.about_to_time_out(leader);
        let hasty = self.running(&|server| contains(due, server.id) && disturbs(server));
        if let Some(target) = leader.transfer {
            Some(Reason::Transferring(leader.id, target))
        } else if disruptors != 0 {
            Some(Reason::Disrupts(self.ids(disruptors)))
        } else if ahead != 0 {
            Some(Reason::LaterTerm(self.ids(ahead)))
        } else if is_being_removed(leader) && self.enforces(Rule::LeaveJoint) {
            Some(Reason::BeingRemoved(leader.id))
        } else if audience & self.impatient_with(leader) != 0 {
            Some(Reason::LateHeartbeats)
        } else if self.has_short_quorum_timeout(leader) {
            Some(Reason::ShortQuorumTimeout)
        } else if self.is_overloaded_by(audience.count_ones() - 1) {
            Some(Reason::Overloaded)
        } else if hasty != 0 {
            Some(Reason::AboutToTimeOut(self.ids(hasty)))
        } else {
            None
        }
    }

    /// The servers that never time out, because this leader's heartbeats keep arriving. It need not be able to commit anything.
    pub(super) fn lasting_followers(&self, leader: &ServerState) -> ServerSet {
        let audience = self.audience(leader);
        let answering = audience & self.running(&|server| self.passes(server, leader, AppendEntriesReply));
        let mut loyal = audience & !self.ahead_of(leader) & !self.impatient_with(leader);
        // A later term spreads from each candidate to its voters, which then time out too.
        let mut before = 0;
        while before != loyal {
            before = loyal;
            for server in self.members(self.running(&|server| !contains(loyal, server.id))) {
                loyal &= !self.disturbed_by(server);
            }
        }
        let checks_quorum = self.settings.check_quorum && self.enforces(Rule::CheckQuorum);
        // With PreVote, a timeout raises no term unless a majority has lost the leader.
        let terms_stay = self.uses_pre_vote()
            && self.enforces(Rule::PreVoteStickiness)
            && !self.is_quorum(leader, self.running & !loyal);
        let deposers = if terms_stay { self.ahead_of(leader) } else { !loyal };
        let steps_down = answering & deposers != 0 || checks_quorum && !self.is_quorum(leader, answering);
        if steps_down { 0 } else { loyal }
    }

    /// The servers that get a leader's heartbeats, and the leader itself.
    pub(super) fn audience(&self, leader: &ServerState) -> ServerSet {
        only(leader.id)
            | self.running(&|server| {
                leader.configuration.is_member(server.id) && self.passes(leader, server, Heartbeat)
            })
    }

    /// The servers that can store a leader's entries, and tell it so.
    pub(super) fn replicas(&self, leader: &ServerState) -> ServerSet {
        self.running(&|server| {
            let is_rival = server.id != leader.id
                && [leader.role, server.role] == [Role::Leader; 2]
                && server.term == leader.term;
            !is_rival
                && self.answers(leader, server, AppendEntries, AppendEntriesReply)
                && (server.log.last_index() >= leader.log.base().0
                    || self.passes(leader, server, InstallSnapshot))
        })
    }

    /// The replicas that will acknowledge a leader's entries in its present term.
    pub(super) fn acknowledging(&self, leader: &ServerState) -> ServerSet {
        self.replicas(leader) & !self.ahead_of(leader) & !self.stranded_by(leader)
    }

    /// The servers that answer a candidate.
    pub(super) fn voters(&self, candidate: &ServerState) -> ServerSet {
        self.running(&|server| {
            let is_ignored = candidate.term.0 + 1 < server.term.0 && !self.enforces(Rule::PreVoteAnswered);
            self.answers(candidate, server, RequestVote, RequestVoteReply)
                && (!self.uses_pre_vote()
                    || !is_ignored && self.answers(candidate, server, PreVote, PreVoteReply))
                && (self.enforces(Rule::LearnersVote) || server.configuration.is_voter(server.id))
        })
    }

    /// The voters that accept a candidate's log (§5.4.1).
    fn supporters(&self, candidate: &ServerState) -> ServerSet {
        self.voters(candidate) & self.quorums.accepting_log_of(candidate)
    }

    /// The servers that give up their leader if this server times out.
    fn disturbed_by(&self, candidate: &ServerState) -> ServerSet {
        let keeps_leading = candidate.role == Role::Leader && self.deposers_of(candidate) == 0;
        // A candidate must store its new term before it asks for votes.
        let can_campaign = self.quorums.may_lead(candidate) && self.has_working_disk(candidate);
        if self.is_protected() || keeps_leading || !can_campaign {
            return 0;
        }
        self.running(&|server| {
            candidate.configuration.is_voter(server.id) && self.passes(candidate, server, RequestVote)
        })
    }

    /// The servers whose reply to the next heartbeat tells a leader of a later term.
    fn deposers_of(&self, leader: &ServerState) -> ServerSet {
        self.audience(leader)
            & self.ahead_of(leader)
            & self.running(&|server| self.passes(server, leader, AppendEntriesReply))
    }

    /// The servers in a later term than a server that leads now.
    pub(super) fn ahead_of(&self, leader: &ServerState) -> ServerSet {
        self.running(&|server| leader.role == Role::Leader && server.term > leader.term)
    }

    /// The servers whose entries were lost on the way, if no heartbeat checks for them and no further entry may be sent.
    pub(super) fn stranded_by(&self, leader: &ServerState) -> ServerSet {
        if self.enforces(Rule::AskForAll) || self.settings.inflight > 1 {
            return 0;
        }
        self.replicas(leader)
            & self.running(&|server| {
                let last = server.log.last_index();
                let brings_more = |message: &&Message| match &message.body {
                    Body::AppendEntries {
                        prev_log_index,
                        entries,
                        ..
                    } => !entries.is_empty() && prev_log_index.0 + entries.len() as u64 > last.0,
                    Body::InstallSnapshot { snapshot } => snapshot.last_index > last,
                    _ => false,
                };
                leader
                    .progress
                    .iter()
                    .any(|known| known.server == server.id && known.match_index.next() == known.next_index)
                    && last < leader.log.last_index()
                    && !self.inbox(server).iter().any(brings_more)
            })
    }

    pub(super) fn is_stuck_in_transfer(&self, leader: &ServerState) -> bool {
        leader.transfer.is_some() && !self.enforces(Rule::TransferAborts)
    }

    fn uses_pre_vote(&self) -> bool {
        self.settings.pre_vote && self.enforces(Rule::PreVote)
    }

    /// Whether servers that hear from a leader refuse all candidates.
    pub(super) fn is_protected(&self) -> bool {
        self.uses_pre_vote() && self.enforces(Rule::PreVoteStickiness)
            || self.settings.stickiness && self.enforces(Rule::LeaderStickiness)
    }

    fn can_win(&self, candidate: &ServerState, votes: ServerSet) -> bool {
        self.quorums.can_win(candidate, votes, Rule::ElectionMajority)
    }

    pub(super) fn is_quorum(&self, leader: &ServerState, set: ServerSet) -> bool {
        self.quorums
            .lacking(&leader.configuration, set, Rule::CommitMajority)
            == 0
    }

    fn answers(
        &self,
        asker: &ServerState,
        server: &ServerState,
        request: PacketKind,
        reply: PacketKind,
    ) -> bool {
        self.has_working_disk(server)
            && self.passes(asker, server, request)
            && self.passes(server, asker, reply)
    }

    pub(super) fn has_working_disk(&self, server: &ServerState) -> bool {
        !self.is_stalled(server) && !self.has_full_disk(server)
    }

    pub(super) fn is_stalled(&self, server: &ServerState) -> bool {
        has_lasting_stall(server, self.settings)
    }

    pub(super) fn has_full_disk(&self, server: &ServerState) -> bool {
        *self.settings.disk.of(server.id) == DiskMode::Full
    }

    pub(super) fn passes(&self, from: &ServerState, to: &ServerState, kind: PacketKind) -> bool {
        contains(self.running & self.receivers[row(from.id)], to.id)
            && self.block(from.id, to.id, kind).is_none()
            && (self.enforces(Rule::ServeStrangers) || to.configuration.is_member(from.id))
    }

    /// The `hold all` or `drop all` that takes such messages.
    pub(super) fn block(&self, from: NodeId, to: NodeId, kind: PacketKind) -> Option<Plan> {
        let place = deciding_plan(
            self.plans.iter(),
            Endpoint::Server(from),
            Endpoint::Server(to),
            kind,
        )?;
        Some(self.plans[place])
    }

    pub(super) fn inbox(&self, server: &ServerState) -> &[&'a Message] {
        &self.inboxes[row(server.id)]
    }

    pub(super) fn enforces(&self, rule: Rule) -> bool {
        self.settings.rules.enforces(rule)
    }

    pub(super) fn running(&self, condition: &dyn Fn(&ServerState) -> bool) -> ServerSet {
        servers_where(self.quorums.cluster, &|server| {
            contains(self.running, server.id) && condition(server)
        })
    }

    pub(super) fn members(&self, set: ServerSet) -> Vec<&'a ServerState> {
        self.quorums
            .cluster
            .servers
            .iter()
            .filter(|server| contains(set, server.id))
            .collect()
    }

    pub(super) fn ids(&self, set: ServerSet) -> Vec<NodeId> {
        self.topology.ids().filter(|id| contains(set, *id)).collect()
    }
}

/// With `membership when-applied`, the leader's log has the change before its configuration does.
fn is_being_removed(leader: &ServerState) -> bool {
    let latest = uncommitted_configurations(leader)
        .last()
        .unwrap_or(&leader.configuration);
    !latest.voters.contains(&leader.id)
}

fn row(id: NodeId) -> usize {
    id.0 as usize - 1
}

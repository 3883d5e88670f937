//! Whether a cluster can commit writes while its faults last, and why not. It follows from one state, without simulating ahead.

use super::player::Player;
use raft_core::{NodeId, Role, Rule};
use raft_scenario::{Absence, Availability, Delay, Reason, Settings, VoterList};
use raft_sim::Transit;
use raft_trace::PacketKind::{
    AppendEntries, AppendEntriesReply, Heartbeat, InstallSnapshot, PreVote, PreVoteReply, RequestVote,
    RequestVoteReply,
};
use raft_trace::server_set::{ServerSet, contains, only, servers_where};
use raft_trace::{ClusterState, Endpoint, PacketKind, Quorums, ServerState, may_lead};

/// A caption has room for two commands such as `drop all A->B`.
const MAX_PLANS: usize = 2;

pub(super) struct Prospects<'a> {
    player: &'a Player,
    settings: &'a Settings,
    quorums: Quorums<'a>,
}

impl<'a> Prospects<'a> {
    pub(super) fn new(player: &'a Player, cluster: &'a ClusterState) -> Prospects<'a> {
        let settings = player.world().settings();
        let rules = settings.rules;
        Prospects {
            player,
            settings,
            quorums: Quorums { cluster, rules },
        }
    }

    /// The verdict and its reasons, after a wait in which so many elections were won.
    pub(super) fn verdict(&self, wins: usize) -> (Availability, Vec<Reason>) {
        let (mut loyal, mut holdout) = (0, None);
        for leader in self.members(self.running(&|server| server.role == Role::Leader)) {
            let followers = self.lasting_followers(leader);
            loyal |= followers;
            if followers & !only(leader.id) != 0 {
                holdout = Some(leader);
            }
        }
        let leader = self.working_leader();
        if leader.is_some_and(|leader| self.threat(leader).is_none()) {
            return (Availability::Commits, Vec::new());
        }
        let refusing = if self.is_protected() { loyal } else { 0 };
        let candidates = self.running(&|server| {
            !contains(loyal, server.id)
                && self.can_win(
                    server,
                    self.supporters(server) & self.prompt_voters(server) & !refusing,
                )
                && self.is_quorum(server, self.replicas(server))
        });
        let next = self.members(candidates);
        let Some(first) = leader.or(next.first().copied()) else {
            return (Availability::Stuck, self.obstacles(holdout));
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
    pub(super) fn working_leader(&self) -> Option<&'a ServerState> {
        let leaders = self.running(&|leader| {
            leader.role == Role::Leader
                && !self.is_stuck_in_transfer(leader)
                && self.is_quorum(
                    leader,
                    self.replicas(leader) & !self.ahead_of(leader) & !self.stranded_by(leader),
                )
        });
        self.members(leaders).into_iter().max_by_key(|leader| leader.term)
    }

    /// Whether a majority would accept this leader's next heartbeat.
    pub(super) fn is_confirmed(&self, id: NodeId) -> bool {
        self.player.world().leader() == Some(id)
            && self
                .working_leader()
                .is_some_and(|leader| leader.id == id && self.ahead_of(leader) & self.audience(leader) == 0)
    }

    /// The servers that can win an election, and those that only their logs keep from it.
    pub(super) fn contenders(&self) -> (Vec<NodeId>, Vec<NodeId>) {
        let able = self.running(&|server| self.can_win(server, self.supporters(server)));
        let connected = self.running(&|server| self.can_win(server, self.voters(server)));
        (self.ids(able), self.ids(connected & !able))
    }

    /// Why a server would not stay the leader.
    fn threat(&self, leader: &ServerState) -> Option<Reason> {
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
        let disruptors =
            self.running(&|server| !contains(calm, server.id) && self.disturbed_by(server) & audience != 0);
        if disruptors != 0 {
            Some(Reason::Disrupts(self.ids(disruptors)))
        } else if ahead != 0 {
            Some(Reason::LaterTerm(self.ids(ahead)))
        } else if !leader.configuration.voters.contains(&leader.id) && self.player.enforces(Rule::LeaveJoint)
        {
            Some(Reason::BeingRemoved(leader.id))
        } else {
            (audience & self.impatient_with(leader) != 0).then_some(Reason::LateHeartbeats)
        }
    }

    /// The servers that never time out, because this leader's heartbeats keep arriving. It need not be able to commit anything.
    fn lasting_followers(&self, leader: &ServerState) -> ServerSet {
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
        let checks_quorum = self.settings.check_quorum && self.player.enforces(Rule::CheckQuorum);
        let steps_down = answering & !loyal != 0 || checks_quorum && !self.is_quorum(leader, answering);
        if steps_down { 0 } else { loyal }
    }

    /// Why no server can commit. `holdout` is a leader that keeps its followers all the same.
    fn obstacles(&self, holdout: Option<&ServerState>) -> Vec<Reason> {
        let (topology, cluster) = (&self.player.topology, self.quorums.cluster);
        let informed = self
            .quorums
            .best_informed(&|server| !server.paused && may_lead(server));
        let configuration = match informed {
            Some(server) => &server.configuration,
            None => self.player.run.monitor().latest_commit().1,
        };
        let main = topology.main_group(configuration, None);
        let [new, old] = self.quorums.voter_sets(configuration);
        let present = main & self.running(&|server| !server.stalled);
        let needed = |voters| {
            self.quorums
                .needed(voters, Rule::CommitMajority)
                .max(self.quorums.needed(voters, Rule::ElectionMajority))
        };
        let short = [new, old]
            .into_iter()
            .find(|&voters| voters != 0 && (voters & present).count_ones() < needed(voters));
        let mut reasons = Vec::new();
        for absence in [Absence::Down, Absence::Paused, Absence::CutOff, Absence::Stalled] {
            let absent = servers_where(cluster, &|server| {
                let otherwise = if contains(main, server.id) {
                    Absence::Stalled
                } else {
                    Absence::CutOff
                };
                self.player.absence(server.id).unwrap_or(otherwise) == absence
            });
            let ids = self.ids(absent & short.unwrap_or(new | old) & !present);
            if !ids.is_empty() {
                reasons.push(Reason::Absent(ids, absence));
            }
        }
        if let Some(voters) = short {
            let list = match (configuration.is_joint(), voters == new) {
                (false, _) => VoterList::Only,
                (true, true) => VoterList::New,
                (true, false) => VoterList::Old,
            };
            if (voters & self.side_of(main)).count_ones() < needed(voters) {
                blame_no_side(&mut reasons);
            }
            reasons.push(Reason::Needs(needed(voters), voters.count_ones(), list));
            return reasons;
        }
        let plans = self.blocks_among(present | holdout.map_or(0, |leader| only(leader.id)));
        let is_blocked = !plans.is_empty();
        reasons.extend(plans);
        reasons.push(match holdout {
            Some(leader) if self.is_stuck_in_transfer(leader) => {
                return vec![Reason::EndlessTransfer(leader.id)];
            }
            Some(leader) if self.stranded_by(leader) != 0 => {
                Reason::NeverResends(leader.id, self.ids(self.stranded_by(leader)))
            }
            _ if is_blocked => return reasons,
            Some(leader) => Reason::PreventsElection(leader.id),
            None if self
                .members(present)
                .iter()
                .any(|server| present & !self.prompt_voters(server) != 0) =>
            {
                Reason::LateVotes
            }
            None => Reason::NobodyCanWin,
        });
        reasons
    }

    /// The servers of `group`, and the stopped servers that they would reach.
    fn side_of(&self, group: ServerSet) -> ServerSet {
        let (topology, ids) = (&self.player.topology, self.ids(group));
        group
            | servers_where(self.quorums.cluster, &|server| {
                !topology.runs(server.id)
                    && ids
                        .iter()
                        .any(|id| topology.passes(Endpoint::Server(*id), Endpoint::Server(server.id)))
            })
    }

    /// The first `hold all` and `drop all` between these servers.
    fn blocks_among(&self, set: ServerSet) -> Vec<Reason> {
        let (ids, mut reasons) = (self.ids(set), Vec::new());
        for &from in &ids {
            for &to in &ids {
                let kinds = [
                    AppendEntries,
                    AppendEntriesReply,
                    InstallSnapshot,
                    RequestVote,
                    RequestVoteReply,
                    PreVote,
                    PreVoteReply,
                ];
                reasons.extend(
                    kinds
                        .iter()
                        .find_map(|kind| self.player.block(from, to, *kind))
                        .map(Reason::Blocked),
                );
            }
        }
        reasons.truncate(MAX_PLANS);
        reasons
    }

    /// Those that get a leader's heartbeats, and the leader itself.
    fn audience(&self, leader: &ServerState) -> ServerSet {
        only(leader.id)
            | self.running(&|server| {
                leader.configuration.is_member(server.id) && self.passes(leader, server, Heartbeat)
            })
    }

    /// Those that can store a leader's entries, and tell it so.
    fn replicas(&self, leader: &ServerState) -> ServerSet {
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

    /// Those that answer a candidate.
    fn voters(&self, candidate: &ServerState) -> ServerSet {
        self.running(&|server| {
            let is_ignored =
                candidate.term.0 + 1 < server.term.0 && !self.player.enforces(Rule::PreVoteAnswered);
            self.answers(candidate, server, RequestVote, RequestVoteReply)
                && (!self.uses_pre_vote()
                    || !is_ignored && self.answers(candidate, server, PreVote, PreVoteReply))
                && (self.player.enforces(Rule::LearnersVote) || server.configuration.is_voter(server.id))
        })
    }

    /// Those of them that accept its log (§5.4.1).
    fn supporters(&self, candidate: &ServerState) -> ServerSet {
        self.voters(candidate) & self.quorums.accepting_log_of(candidate)
    }

    /// Those whose votes can arrive before a candidate times out again.
    fn prompt_voters(&self, candidate: &ServerState) -> ServerSet {
        let trip = |from: &ServerState, to: &ServerState| {
            self.latency(from, to).usual.min.0 + self.settings.fsync.of(from.id).usual.min.0
        };
        let timeout = self.settings.election_timeout.of(candidate.id).max.0;
        only(candidate.id)
            | self.running(&|server| trip(candidate, server) + trip(server, candidate) <= timeout)
    }

    /// Those that can time out between two heartbeats.
    fn impatient_with(&self, leader: &ServerState) -> ServerSet {
        self.running(&|server| {
            let latency = self.latency(leader, server).usual;
            let longest_gap = self.settings.heartbeat.0 + latency.max.0 - latency.min.0;
            server.id != leader.id && longest_gap >= self.settings.election_timeout.of(server.id).min.0
        })
    }

    /// Those that give up their leader if this server times out.
    fn disturbed_by(&self, candidate: &ServerState) -> ServerSet {
        let keeps_leading = candidate.role == Role::Leader && self.deposers_of(candidate) == 0;
        if self.is_protected() || keeps_leading || !may_lead(candidate) {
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

    /// Those in a later term than a server that leads now.
    fn ahead_of(&self, leader: &ServerState) -> ServerSet {
        self.running(&|server| leader.role == Role::Leader && server.term > leader.term)
    }

    /// Those whose entries were lost on the way, if no heartbeat checks for them and no further entry may be sent.
    fn stranded_by(&self, leader: &ServerState) -> ServerSet {
        if self.player.enforces(Rule::AskForAll) || self.settings.inflight > 1 {
            return 0;
        }
        self.replicas(leader)
            & self.running(&|server| {
                let last = server.log.last_index();
                let brings_more = |transit: &Transit<'_>| {
                    transit.packet.to() == Endpoint::Server(server.id) && transit.last_entry() > last.0
                };
                leader
                    .progress
                    .iter()
                    .any(|known| known.server == server.id && known.match_index.next() == known.next_index)
                    && last < leader.log.last_index()
                    && self.player.arriving(&brings_more).is_none()
            })
    }

    fn is_stuck_in_transfer(&self, leader: &ServerState) -> bool {
        leader.transfer.is_some() && !self.player.enforces(Rule::TransferAborts)
    }

    fn uses_pre_vote(&self) -> bool {
        self.settings.pre_vote && self.player.enforces(Rule::PreVote)
    }

    /// Whether servers that hear from a leader refuse all candidates.
    fn is_protected(&self) -> bool {
        self.uses_pre_vote() && self.player.enforces(Rule::PreVoteStickiness)
            || self.settings.stickiness && self.player.enforces(Rule::LeaderStickiness)
    }

    fn can_win(&self, candidate: &ServerState, votes: ServerSet) -> bool {
        self.quorums.can_win(candidate, votes, Rule::ElectionMajority)
    }

    fn is_quorum(&self, leader: &ServerState, set: ServerSet) -> bool {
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
        !server.stalled && self.passes(asker, server, request) && self.passes(server, asker, reply)
    }

    fn passes(&self, from: &ServerState, to: &ServerState, kind: PacketKind) -> bool {
        self.player.reaches(from.id, to.id)
            && self.player.block(from.id, to.id, kind).is_none()
            && (self.player.enforces(Rule::ServeStrangers) || to.configuration.is_member(from.id))
    }

    fn latency(&self, from: &ServerState, to: &ServerState) -> &Delay {
        self.settings
            .latency
            .of(Endpoint::Server(from.id), Endpoint::Server(to.id))
    }

    fn running(&self, condition: &dyn Fn(&ServerState) -> bool) -> ServerSet {
        servers_where(self.quorums.cluster, &|server| {
            server.up && !server.paused && condition(server)
        })
    }

    fn members(&self, set: ServerSet) -> Vec<&'a ServerState> {
        self.quorums
            .cluster
            .servers
            .iter()
            .filter(|server| contains(set, server.id))
            .collect()
    }

    fn ids(&self, set: ServerSet) -> Vec<NodeId> {
        self.player.servers_where(&|id| contains(set, id))
    }
}

/// If no side of a partition has a majority, it would be arbitrary which servers count as cut off.
fn blame_no_side(reasons: &mut [Reason]) {
    for reason in reasons {
        if matches!(reason, Reason::Absent(_, Absence::CutOff)) {
            *reason = Reason::NoMajoritySide;
        }
    }
}

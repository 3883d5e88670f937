//! Why a cluster is stuck.

use super::Prospects;
use raft_core::{Configuration, Rule};
use raft_scenario::{Absence, Reason, VoterList};
use raft_trace::PacketKind::{
    AppendEntries, AppendEntriesReply, InstallSnapshot, PreVote, PreVoteReply, RequestVote, RequestVoteReply,
};
use raft_trace::server_set::{ServerSet, contains, only, servers_where};
use raft_trace::{Endpoint, ServerState};

/// A caption has room for two commands such as `drop all A->B`.
const MAX_PLANS: usize = 2;

impl Prospects<'_> {
    /// The configuration by which to count while no leader works.
    pub(super) fn best_known_configuration(&self) -> &Configuration {
        let informed = self
            .quorums
            .best_informed(&|server| !server.paused && self.quorums.may_lead(server));
        informed.map_or(self.configuration, |server| &server.configuration)
    }

    /// How many of these voters it takes to elect a leader and commit.
    pub(super) fn needed(&self, voters: ServerSet) -> u32 {
        let needed = |decision| self.quorums.needed(voters, decision);
        needed(Rule::CommitMajority).max(needed(Rule::ElectionMajority))
    }

    /// Why these voters take no part. `main` are those that the network connects.
    pub(super) fn absences(&self, absent: ServerSet, main: ServerSet) -> Vec<Reason> {
        let mut reasons = Vec::new();
        for absence in [
            Absence::Down,
            Absence::Paused,
            Absence::CutOff,
            Absence::Stalled,
            Absence::DiskFull,
        ] {
            let ids = self.ids(
                absent
                    & servers_where(self.quorums.cluster, &|server| {
                        self.absence_of(server, main) == absence
                    }),
            );
            if !ids.is_empty() {
                reasons.push(Reason::Absent(ids, absence));
            }
        }
        reasons
    }

    /// Why no server can commit. `holdout` is a leader that keeps its followers all the same.
    pub(super) fn obstacles(&self, holdout: Option<&ServerState>) -> Vec<Reason> {
        let configuration = self.best_known_configuration();
        let main = self.topology.main_group(configuration, None);
        let [new, old] = self.quorums.voter_sets(configuration);
        let present = main & self.running(&|server| self.has_working_disk(server));
        let short = [new, old]
            .into_iter()
            .find(|&voters| voters != 0 && (voters & present).count_ones() < self.needed(voters));
        let mut reasons = self.absences(short.unwrap_or(new | old) & !present, main);
        if let Some(voters) = short {
            let list = match (configuration.is_joint(), voters == new) {
                (false, _) => VoterList::Only,
                (true, true) => VoterList::New,
                (true, false) => VoterList::Old,
            };
            if (voters & self.side_of(main)).count_ones() < self.needed(voters) {
                blame_no_side(&mut reasons);
            }
            reasons.push(Reason::Needs(self.needed(voters), voters.count_ones(), list));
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
        let (topology, ids) = (self.topology, self.ids(group));
        group
            | servers_where(self.quorums.cluster, &|server| {
                !topology.runs(server.id)
                    && ids
                        .iter()
                        .any(|id| topology.passes(Endpoint::Server(*id), Endpoint::Server(server.id)))
            })
    }

    /// The first `hold all` and `drop all` between these servers.
    pub(super) fn blocks_among(&self, set: ServerSet) -> Vec<Reason> {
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
                        .find_map(|kind| self.block(from, to, *kind))
                        .map(Reason::Blocked),
                );
            }
        }
        reasons.truncate(MAX_PLANS);
        reasons
    }

    fn absence_of(&self, server: &ServerState, main: ServerSet) -> Absence {
        if !server.up {
            Absence::Down
        } else if server.paused {
            Absence::Paused
        } else if !contains(main, server.id) {
            Absence::CutOff
        } else if self.has_full_disk(server) {
            Absence::DiskFull
        } else {
            Absence::Stalled
        }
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

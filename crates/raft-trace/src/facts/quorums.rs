//! Which servers are enough to elect a leader or to commit an entry.

use super::majority::{needed_for, voter_lists};
use super::server_set::{ServerSet, contains, only, servers_where};
use crate::{ClusterState, ServerState};
use raft_core::{Index, Role, Rule, Rules, Term};

/// Counts majorities in one state of the cluster. A `decision` is [`Rule::ElectionMajority`] or [`Rule::CommitMajority`].
#[derive(Clone, Copy, Debug)]
pub struct Quorums<'a> {
    /// The state.
    pub cluster: &'a ClusterState,
    /// The rules that are on.
    pub rules: Rules,
}

impl<'a> Quorums<'a> {
    /// The leader with the highest term, whether or not anybody follows it.
    #[must_use]
    pub fn latest_leader(self) -> Option<&'a ServerState> {
        let leaders = self
            .cluster
            .servers
            .iter()
            .filter(|server| server.role == Role::Leader);
        leaders.rev().max_by_key(|server| server.term)
    }

    /// The running server with the longest log. Without a leader, its configuration counts as the current one.
    #[must_use]
    pub fn longest_log(self) -> Option<&'a ServerState> {
        let running = self.cluster.servers.iter().filter(|server| server.up);
        running.rev().max_by_key(|server| server.log.last_index())
    }

    /// The voters that a server knows, and the outgoing voters if they must agree too. Without a server, all servers are voters.
    #[must_use]
    pub fn voter_sets(self, server: Option<&ServerState>) -> [ServerSet; 2] {
        let Some(server) = server else {
            return [servers_where(self.cluster, &|_| true), 0];
        };
        let mut sets = [0; 2];
        for (place, voters) in voter_lists(&server.configuration, self.rules).enumerate() {
            for voter in voters {
                sets[place] |= only(*voter);
            }
        }
        sets
    }

    /// How many of these voters are enough.
    #[must_use]
    pub fn needed(self, voters: ServerSet, decision: Rule) -> u32 {
        needed_for(decision, voters.count_ones() as usize, self.rules) as u32 // at most 65
    }

    /// The voters that are not counted, of each set that has no majority without them. Empty if the counted ones are enough.
    #[must_use]
    pub fn lacking(self, server: Option<&ServerState>, counted: ServerSet, decision: Rule) -> ServerSet {
        let mut lacking = 0;
        for voters in self.voter_sets(server) {
            if (voters & counted).count_ones() < self.needed(voters, decision) {
                lacking |= voters & !counted;
            }
        }
        lacking
    }

    /// Whether these servers are enough, if they reach each other. Configurations differ during a membership change, so it is enough that
    /// one of them has a majority by its own.
    #[must_use]
    pub fn can_decide(self, set: ServerSet, decision: Rule) -> bool {
        let mut hopeless = None;
        for server in &self.cluster.servers {
            let configuration = &server.configuration;
            if !contains(set, server.id) || configuration.voters.is_empty() || hopeless == Some(configuration)
            {
                continue;
            }
            if self.lacking(Some(server), set, decision) != 0 {
                hopeless = Some(configuration); // most servers have the same one
                continue;
            }
            let supporters = set & !self.opponents(server);
            if contains(supporters, server.id) && self.lacking(Some(server), supporters, decision) == 0 {
                return true;
            }
        }
        false
    }

    /// Groups the running servers that have running opponents, as (servers, opponents). Usually there are none.
    #[must_use]
    pub fn opposition(self) -> Vec<(ServerSet, ServerSet)> {
        let mut running = self.cluster.servers.iter().filter(|server| server.up);
        if let Some(ServerState { configuration, .. }) = running.next()
            && configuration.learners.is_empty()
            && running.all(|other| other.configuration == *configuration)
        {
            return Vec::new();
        }
        let up = servers_where(self.cluster, &|server| server.up);
        let mut groups: Vec<(ServerSet, ServerSet)> = Vec::new();
        let (mut previous, mut opponents) = (None, 0);
        for server in self.cluster.servers.iter().filter(|server| server.up) {
            // Neighbours are mostly alike, and comparing all pairs would slow down each frame of a large cluster.
            let standing = Some((is_learner(server), log_end(server), &server.configuration));
            if standing != previous {
                (previous, opponents) = (standing, up & self.opponents(server));
            }
            if opponents == 0 {
                continue;
            }
            match groups.iter_mut().find(|(_, known)| *known == opponents) {
                Some((servers, _)) => *servers |= only(server.id),
                None => groups.push((only(server.id), opponents)),
            }
        }
        groups
    }

    /// The servers that would not make this one their leader. For a learner that is everybody, itself included. Otherwise it is those
    /// that know a later configuration: this server may not know that it was removed.
    fn opponents(self, server: &ServerState) -> ServerSet {
        if is_learner(server) {
            return ServerSet::MAX;
        }
        if !self.rules.enforces(Rule::UpToDateVote) {
            return 0;
        }
        let end = log_end(server);
        servers_where(self.cluster, &|other| {
            log_end(other) > end && other.configuration != server.configuration
        })
    }
}

/// A leader that demotes itself goes on leading until that change is committed.
fn is_learner(server: &ServerState) -> bool {
    server.role != Role::Leader && server.configuration.learners.contains(&server.id)
}

fn log_end(server: &ServerState) -> (Term, Index) {
    (server.log.last_term(), server.log.last_index())
}

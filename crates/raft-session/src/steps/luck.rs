//! What the random timeouts have decided during a `wait`: who else could have won, and what that would have changed.

use super::player::{Created, Player};
use super::report::Played;
use raft_core::{NodeId, Note, Role};
use raft_scenario::Aside;
use raft_trace::{ClusterState, Fate, PacketKind, ServerState, WorldTime};

impl Player {
    /// Runs until a server starts an election, and returns the cluster at that time. `None` if none does by `end`.
    pub(super) fn run_to_election(&mut self, end: WorldTime) -> Played<Option<ClusterState>> {
        while self.next_at() <= end {
            let since = self.events.len();
            self.run_to(self.next_at())?;
            if self.notes(since).any(|(_, note)| {
                matches!(
                    note,
                    Note::Became {
                        role: Role::Candidate,
                        ..
                    }
                )
            }) {
                return Ok(Some(self.run.state()));
            }
        }
        Ok(None)
    }
}

/// A wait in which an election was won.
pub(super) struct Luck<'a> {
    pub(super) player: &'a Player,
    pub(super) before: &'a ClusterState,
    /// A leader may have replicated its log before the first election began.
    pub(super) at_election: &'a ClusterState,
    /// In the order of their wins.
    pub(super) winners: &'a [NodeId],
    /// The last winner, after the wait.
    pub(super) last: &'a ServerState,
}

impl Luck<'_> {
    /// `entries` are those whose fate matters to the story, the most important first.
    pub(super) fn asides(&self, entries: &[&Created]) -> Vec<Aside> {
        let (player, winner, mut asides) = (self.player, self.winners[0], Vec::new());
        let is_single = self.winners.len() == 1 && self.last.role == Role::Leader;
        let prospects = player.prospects(self.at_election);
        let (mut able, mut behind) = prospects.contenders();
        let (able_before, behind_before) = player.prospects(self.before).contenders();
        able.retain(|id| able_before.contains(id) && !self.winners.contains(id));
        behind.retain(|id| behind_before.contains(id) && *id != winner);
        // Neither a leader nor those that hear it time out.
        if let Some(leader) = prospects.working_leader()
            && !self.hears(winner, leader.id)
        {
            able.retain(|id| !self.hears(*id, leader.id));
            behind.clear();
            if is_single {
                asides.push(Aside::WinsAfterSilence(winner, self.last.term));
            }
        }
        for entry in entries {
            if let Some((rivals, fate)) = self.other_fate(entry, &able) {
                able.retain(|id| !rivals.contains(id));
                asides.push(Aside::OtherFate(rivals, player.range_of(entry), fate));
                break;
            }
        }
        // A second election starts from other logs.
        if is_single {
            asides.extend((!able.is_empty()).then_some(Aside::CouldHaveWon(able)));
            asides.extend((!behind.is_empty()).then_some(Aside::TooFarBehind(behind)));
        }
        asides
    }

    /// The possible winners that could have given an entry another fate, and that fate. It is never certain, because a winner can be
    /// replaced before it has replicated its log.
    fn other_fate(&self, entry: &Created, able: &[NodeId]) -> Option<(Vec<NodeId>, Fate)> {
        let player = self.player;
        let had = |id| {
            self.at_election
                .server(id)
                .is_some_and(|server| player.has_created_entry(server, entry))
        };
        let survives = player.has_created_entry(self.last, entry);
        let rivals = player.servers_where(&|id| able.contains(&id) && had(id) != survives);
        if rivals.is_empty() || self.winners.iter().all(|id| had(*id) != survives) {
            return None;
        }
        Some((rivals, if survives { Fate::CanBeLost } else { Fate::Safe }))
    }

    fn hears(&self, id: NodeId, leader: NodeId) -> bool {
        self.player.reaches(leader, id) && self.player.block(leader, id, PacketKind::Heartbeat).is_none()
    }
}

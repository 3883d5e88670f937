//! The second line of the analysis: who can lead next, and why the others cannot.

use super::candidates::Loyalty;
use super::veto::SuccessionFinding;
use super::{ClusterLine, Prospects, Trials};
use crate::step_wording::{self, Phrase};
use raft_core::{Body, Message, NodeId, Payload, Role, Rule};
use raft_trace::PacketKind::AppendEntries;
use raft_trace::ServerState;
use serde::Serialize;

/// Without one of these, a server can win with votes that `candidates.rs` does not count.
const COUNTING_RULES: [Rule; 2] = [Rule::CountVotersOnce, Rule::VotesOfThisTerm];

/// Who can lead next while the present faults last.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct NextLeaderLine {
    /// Whether the cluster is well, and either has a candidate or is too small to survive a crash.
    pub is_well: bool,
    /// The leader that the first line names. This line assumes that it crashes now.
    pub if_crashes: Option<NodeId>,
    /// The servers that can be the next to win, in a higher term if need be, and then commit. Entries on their way to a server count for it.
    pub candidates: Vec<NodeId>,
    /// The other servers, without the leader.
    pub excluded: Vec<Exclusion>,
    /// Whether the line can only say that the candidates have the votes. The timing favours some of them or is too tight, the loss is
    /// heavy, or the trial had no successor.
    pub has_only_votes: bool,
    /// The length of the trial if it committed no write although there are candidates, or else 0.
    pub no_commit_us: u64,
    /// What in the state may keep them from using their votes.
    #[cfg_attr(test, ts(type = "Phrase[]"))]
    suspects: Vec<Phrase>,
    /// Why the two lists may be wrong.
    pub unsure: Option<NextLeaderDoubt>,
}

/// Servers that cannot lead next, for the same reason.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Exclusion {
    /// The servers.
    pub servers: Vec<NodeId>,
    /// The reason.
    pub reason: ExclusionReason,
    /// The servers that are in their way.
    pub by: Vec<NodeId>,
}

/// Why a server cannot lead next.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum ExclusionReason {
    /// The server is down.
    Down,
    /// The server is paused.
    Paused,
    /// The server's disk is stalled, so it cannot store its own vote.
    Stalled,
    /// The server's disk is full, so it stops when it votes for itself.
    DiskFull,
    /// The server is a learner, a spare, or removed.
    NotVoter,
    /// The voters `by` do not answer, and the others are no majority.
    NoMajority,
    /// The voters `by` have more up-to-date logs.
    LogBehind,
    /// The server, or a voter that it needs, stays with the leader `by`, which cannot commit. That can be the server itself.
    HearsLeader,
    /// The votes of `by` arrive after the server has timed out again.
    LateVotes,
    /// The server could win, but its entries would reach no majority.
    CannotCommit,
    /// A majority has already voted for the candidate `by`, which is about to win.
    Outvoted,
}

/// Why it is not certain who can lead next.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum NextLeaderDoubt {
    /// A rule for counting votes is off.
    RuleOff,
    /// A membership change is still spreading.
    ChangingMembers,
    /// A leader that cannot commit is still replicating its log.
    OldLeader,
    /// A trial has contradicted the reasoning.
    Trial,
}

impl NextLeaderLine {
    pub(super) fn of(
        mut prospects: Prospects<'_>,
        cluster: &ClusterLine,
        trials: &mut Trials<'_>,
    ) -> NextLeaderLine {
        if let Some(leader) = cluster.leader {
            prospects.assume_crash(leader);
        }
        let loyalty = prospects.loyalty();
        let (mut candidates, mut excluded) = (Vec::new(), Vec::<Exclusion>::new());
        for server in &prospects.quorums.cluster.servers {
            if Some(server.id) == cluster.leader {
                continue;
            }
            let Some((reason, by)) = prospects.exclusion(server, &loyalty) else {
                candidates.push(server.id);
                continue;
            };
            let by = prospects.ids(by);
            match excluded
                .iter_mut()
                .find(|known| known.reason == reason && known.by == by)
            {
                Some(known) => known.servers.push(server.id),
                None => excluded.push(Exclusion {
                    servers: vec![server.id],
                    reason,
                    by,
                }),
            }
        }
        let mut unsure = doubt(&prospects);
        let voted_for = prospects.members(prospects.running(&|server| prospects.has_votes_coming(server)));
        let favourite = voted_for.first().map(|server| (server.id, server.term));
        let finding = match unsure {
            Some(_) => SuccessionFinding::Agrees,
            None => trials.succession(cluster.leader, &candidates, favourite),
        };
        let (mut no_commit_us, mut suspects) = (0, Vec::new());
        if !candidates.is_empty() {
            suspects = prospects.handicaps(candidates.len());
        }
        match finding {
            SuccessionFinding::Agrees | SuccessionFinding::CutShort => {}
            SuccessionFinding::NoCommit(time) => {
                (no_commit_us, suspects) = (time.0, prospects.suspects(None));
            }
            SuccessionFinding::OtherWinner => unsure = Some(NextLeaderDoubt::Trial),
            SuccessionFinding::Decided(winner) => {
                suspects.clear();
                let mut servers = std::mem::replace(&mut candidates, vec![winner]);
                servers.retain(|id| *id != winner);
                if !servers.is_empty() {
                    let (reason, by) = (ExclusionReason::Outvoted, vec![winner]);
                    excluded.insert(0, Exclusion { servers, reason, by });
                }
            }
        }
        let is_confirmed = matches!(finding, SuccessionFinding::Agrees | SuccessionFinding::Decided(_));
        let has_successor = !candidates.is_empty() && no_commit_us == 0;
        NextLeaderLine {
            is_well: cluster.is_well && (has_successor || cluster.needed == cluster.voters),
            if_crashes: cluster.leader,
            has_only_votes: !candidates.is_empty() && (!is_confirmed || !suspects.is_empty()),
            no_commit_us,
            suspects: suspects.iter().map(step_wording::reason).collect(),
            unsure,
            candidates,
            excluded,
        }
    }
}

pub(super) fn doubt(prospects: &Prospects<'_>) -> Option<NextLeaderDoubt> {
    if !COUNTING_RULES.iter().all(|rule| prospects.enforces(*rule)) {
        return Some(NextLeaderDoubt::RuleOff);
    }
    if prospects.running(&|server| {
        prospects
            .inbox(server)
            .iter()
            .any(|message| changes_members(message, server))
    }) != 0
    {
        return Some(NextLeaderDoubt::ChangingMembers);
    }
    let lacks_entries = |server| {
        matches!(
            prospects.exclusion(server, &Loyalty::default()),
            Some((ExclusionReason::LogBehind, _))
        )
    };
    for leader in prospects.members(prospects.running(&|server| server.role == Role::Leader)) {
        let behind = !prospects.ahead_of(leader)
            & prospects.running(&|server| {
                leader.configuration.is_member(server.id)
                    && prospects.passes(leader, server, AppendEntries)
                    && server.log.term_at(leader.log.last_index()) != Some(leader.log.last_term())
            });
        if behind & prospects.running(&|server| server.configuration != leader.configuration) != 0 {
            return Some(NextLeaderDoubt::ChangingMembers);
        }
        if prospects.members(behind).into_iter().any(lacks_entries) {
            return Some(NextLeaderDoubt::OldLeader);
        }
    }
    None
}

fn changes_members(message: &Message, receiver: &ServerState) -> bool {
    match &message.body {
        Body::AppendEntries { entries, .. } => entries.iter().any(
            |entry| matches!(&entry.payload, Payload::Configuration(new) if **new != receiver.configuration),
        ),
        Body::InstallSnapshot { snapshot } => *snapshot.configuration != receiver.configuration,
        _ => false,
    }
}

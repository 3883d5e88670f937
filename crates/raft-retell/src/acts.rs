//! Divides a run into acts: something is done, and the cluster reacts until the next thing is done.

use crate::chronicle::{LogEnd, OpKey, Reign};
use raft_core::{Index, NodeId, Term};
use raft_scenario::{Command, StepAction};
use raft_trace::{ClientId, Endpoint, Handling, Operation, Packet, PacketKind, Plan, Text};

/// The order of beats. A moment of the run has an even place, so that a beat can be put just before it.
pub(crate) type Place = u64;

/// Something that the retelling must mention or bring about.
pub(crate) enum Beat {
    Move(OriginalMove),
    /// A move that an earlier command has caused, such as the promotion that `join` orders.
    Consequence(OriginalMove),
    /// What changed on a server, and whose message caused it.
    Change(NodeId, Change, Option<NodeId>),
    /// A message that is sent here arrives much later, or too late to matter.
    Delay(Plan),
    /// A server stops, or links close. The servers have these commit indexes just before.
    Fault(Vec<Index>),
    /// A line that changes nothing, such as a caption.
    Remark(StepAction),
}

/// What needs a step of its own.
#[derive(Clone, Debug)]
pub(crate) enum OriginalMove {
    /// Nothing. The first act only lets the cluster finish what it was doing.
    Continuation,
    /// The commands of one line.
    Commands(Vec<Command>),
    Operation {
        client: ClientId,
        operation: Operation,
        words: Option<Text>,
        via: NodeId,
        silence: Option<Silence>,
    },
    Retry(ClientId, NodeId),
    /// A delayed message arrives.
    Arrival(Plan),
    Victory(Candidacy),
    Defeat(Candidacy),
}

/// Why a client gets no answer, where a plain step would give it one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Silence {
    /// It does not reach the server.
    CutOff,
    /// The answer comes after it has given up.
    GaveUp,
    /// The run ends while the request or the answer is in flight. This plan holds that message.
    InFlight(Plan),
}

/// The command that does this to the next message of the same kind on the same link.
pub(crate) fn plan_for(packet: &Packet, handling: Handling) -> Plan {
    Plan {
        handling,
        kind: Some(packet.kind()),
        from: packet.from(),
        to: packet.to(),
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Candidacy {
    pub(crate) candidate: NodeId,
    /// The others that took part: the winner's voters, or those who answered the loser and had not voted for a rival.
    pub(crate) with: Vec<NodeId>,
    /// Whether a command fired the timer.
    pub(crate) is_commanded: bool,
    pub(crate) interruption: Option<Interruption>,
}

/// Why a round of votes was not decided, and which kind of message was on its way then.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Interruption {
    RunEnded(PacketKind),
    /// The next command has stopped the candidate. The round may have been lost by then.
    CandidateStopped(PacketKind),
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Change {
    Log(LogEnd),
    Commit(Index),
    Leads(bool),
    Term(Term),
    /// The server sends the answer that ends this operation.
    Ends(OpKey),
}

/// What matters about one server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Standing {
    pub(crate) log: LogEnd,
    pub(crate) commit: Index,
    pub(crate) leads: bool,
    pub(crate) term: Term,
}

impl Standing {
    pub(crate) const EMPTY: Standing = Standing {
        log: (Index(0), Reign::Before(Term(0))),
        commit: Index(0),
        leads: false,
        term: Term(0),
    };
}

/// The state of the original run at the end of an act.
#[derive(Clone, Debug, Default)]
pub(crate) struct Goal {
    /// Also those that are added later.
    pub(crate) servers: Vec<Standing>,
    /// How many elections have been won.
    pub(crate) victories: usize,
    /// How many operations have begun.
    pub(crate) operations: usize,
    pub(crate) ended: Vec<OpKey>,
    /// The commit index of each server just before the next fault. Empty if none follows.
    pub(crate) commits_at_fault: Vec<Index>,
    /// The kinds of messages that are on their way when the run ends. Only the last act has them.
    pub(crate) under_way: Vec<PacketKind>,
}

impl Goal {
    pub(crate) fn of(&self, id: NodeId) -> &Standing {
        &self.servers[id.0 as usize - 1]
    }

    fn apply(&mut self, id: NodeId, change: Change) {
        let standing = &mut self.servers[id.0 as usize - 1];
        match change {
            Change::Log(end) => standing.log = end,
            Change::Commit(index) => standing.commit = index,
            Change::Leads(leads) => standing.leads = leads,
            Change::Term(term) => standing.term = term,
            Change::Ends(key) => self.ended.push(key),
        }
    }
}

pub(crate) struct Act {
    pub(crate) action: OriginalMove,
    pub(crate) is_consequence: bool,
    /// The messages to hold or drop before the move.
    pub(crate) delays: Vec<Plan>,
    pub(crate) goal: Goal,
    pub(crate) remarks: Vec<StepAction>,
    /// The servers that take part.
    involved: Vec<NodeId>,
}

impl Act {
    fn new(action: OriginalMove, is_consequence: bool, mut goal: Goal) -> Act {
        let mut involved = Vec::new();
        match &action {
            OriginalMove::Operation { via, .. } => {
                goal.operations += 1;
                involved.push(*via);
            }
            OriginalMove::Victory(_) => goal.victories += 1,
            OriginalMove::Defeat(candidacy) => {
                involved.push(candidacy.candidate);
                involved.extend(&candidacy.with);
            }
            _ => {}
        }
        Act {
            action,
            is_consequence,
            delays: Vec::new(),
            goal,
            remarks: Vec::new(),
            involved,
        }
    }

    /// Whether what these servers do among themselves could as well have happened before this act.
    fn is_independent_of(&self, servers: &[NodeId]) -> bool {
        let overlaps = match &self.action {
            // Whether a read is stale depends on all that came before it.
            OriginalMove::Operation { operation, .. } => !operation.reads(),
            OriginalMove::Defeat(_) => true,
            _ => false,
        };
        overlaps && !servers.iter().any(|id| self.involved.contains(id))
    }
}

/// `start` is the state before the first beat.
pub(crate) fn acts_of(start: Goal, mut beats: Vec<(Place, Beat)>) -> Vec<Act> {
    // A move comes before the changes of its moment.
    beats.sort_by_key(|(place, beat)| (*place, !matches!(beat, Beat::Move(_) | Beat::Consequence(_))));
    let mut acts = vec![Act::new(OriginalMove::Continuation, false, start)];
    let mut last_fault = 0;
    for (_, beat) in beats {
        let last = acts.len() - 1;
        match beat {
            Beat::Move(action) => acts.push(Act::new(action, false, acts[last].goal.clone())),
            Beat::Consequence(action) => acts.push(Act::new(action, true, acts[last].goal.clone())),
            Beat::Change(id, change @ Change::Term(_), _) => acts[last].goal.apply(id, change),
            Beat::Change(id, change, cause) => {
                let servers = [id, cause.unwrap_or(id)];
                let first = latest_involving(&acts, &servers);
                for id in servers {
                    if !acts[first].involved.contains(&id) {
                        acts[first].involved.push(id);
                    }
                }
                for act in &mut acts[first..] {
                    act.goal.apply(id, change);
                }
            }
            Beat::Delay(plan) => {
                let place = match plan.from {
                    Endpoint::Server(sender) => latest_involving(&acts, &[sender]),
                    Endpoint::Client(_) => last,
                };
                acts[place].delays.push(plan);
            }
            Beat::Fault(commits) => {
                for act in &mut acts[last_fault..last] {
                    act.goal.commits_at_fault.clone_from(&commits);
                }
                last_fault = last;
            }
            Beat::Remark(action) => acts[last].remarks.push(action),
        }
    }
    acts
}

/// Writes on both sides of a partition overlap in time. As steps, each is finished before the next one begins.
fn latest_involving(acts: &[Act], servers: &[NodeId]) -> usize {
    acts.iter()
        .rposition(|act| !act.is_independent_of(servers))
        .unwrap_or(0)
}

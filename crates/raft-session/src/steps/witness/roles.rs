//! Leaders and candidates that change their roles.

use super::asides::Asides;
use super::moment::Moment;
use raft_core::{NodeId, Note, Raft, Role, Term};
use raft_scenario::{Aside, StepAction, Victory, Withdrawal};
use raft_trace::Event;

#[derive(Clone, Default)]
pub(crate) struct Roles {
    /// The servers that are no followers.
    holders: Vec<(NodeId, Role, Term)>,
    /// The servers that the current step has told to stand.
    asked: Vec<NodeId>,
    /// The roles in which they have stood.
    candidacies: Vec<(NodeId, Role, Term)>,
    /// While the timers run, candidates come and go as a matter of routine.
    timers_run: bool,
    /// Each candidate, and a vote that it has counted in its current role.
    votes: Vec<(NodeId, NodeId)>,
}

impl Roles {
    pub(super) fn begin_step(&mut self, action: &StepAction) {
        self.asked.clear();
        self.candidacies.clear();
        self.timers_run = matches!(action, StepAction::Wait(_));
    }

    /// The current step tells these servers to stand.
    pub(crate) fn ask(&mut self, candidates: &[NodeId]) {
        self.asked.extend(candidates);
    }

    pub(super) fn is_asked(&self, id: NodeId) -> bool {
        self.asked.contains(&id)
    }

    pub(crate) fn candidacies(&self) -> &[(NodeId, Role, Term)] {
        &self.candidacies
    }

    pub(super) fn leaders(&self) -> impl Iterator<Item = (NodeId, Term)> {
        let leaders = self.holders.iter().filter(|(_, role, _)| *role == Role::Leader);
        leaders.map(|&(id, _, term)| (id, term))
    }

    pub(super) fn has_leaders_of_one_term(&self) -> bool {
        self.leaders()
            .any(|(id, term)| self.leaders().any(|(other, led)| other != id && led == term))
    }

    pub(super) fn stop(&mut self, server: NodeId) {
        self.take(server);
    }

    fn take(&mut self, server: NodeId) -> Option<(Role, Term)> {
        let place = self.holders.iter().position(|(id, ..)| *id == server)?;
        let (_, role, term) = self.holders.remove(place);
        Some((role, term))
    }

    pub(super) fn note(&mut self, server: NodeId, note: &Note, moment: &Moment<'_>, asides: &mut Asides) {
        let (role, term) = match *note {
            Note::Became { role, term } => (role, term),
            Note::VoteCounted { voter } if self.votes.contains(&(server, voter)) => {
                return asides.add(Aside::CountedTwice(server, voter));
            }
            Note::VoteCounted { voter } => return self.votes.push((server, voter)),
            Note::TransferAborted { to } => return asides.add(Aside::AbortsTransfer(server, to)),
            _ => return,
        };
        self.votes.retain(|(candidate, _)| *candidate != server);
        let old = self.take(server);
        if role != Role::Follower {
            self.holders.push((server, role, term));
        }
        if self.is_asked(server) && matches!(role, Role::Candidate | Role::PreCandidate) {
            self.candidacies.push((server, role, term));
        }
        match (old, role) {
            (_, Role::Leader) => {
                // Further votes may follow, so the voters are added when the step ends.
                let (voters, attempts) = (Vec::new(), 1);
                asides.add(Aside::Wins(Victory {
                    server,
                    term,
                    voters,
                    attempts,
                }));
            }
            (Some((Role::Leader, led)), _) => {
                let lacks_quorum = moment.has(&|event| {
                    matches!(
                        event,
                        Event::Noted {
                            note: Note::QuorumLost,
                            ..
                        }
                    )
                });
                asides.add(if lacks_quorum {
                    Aside::LosesQuorum(server)
                } else if term > led {
                    Aside::Deposed(server, term)
                } else {
                    Aside::Retires(server)
                });
            }
            _ if self.timers_run => {}
            (Some((old_role, old_term)), Role::Follower) => {
                let because = match moment.world.raft(server).and_then(Raft::leader) {
                    Some(leader) => Withdrawal::Leader(leader),
                    None if term > old_term => Withdrawal::Term(term),
                    None => Withdrawal::Vote,
                };
                asides.add(Aside::Withdraws(vec![server], old_role, because));
            }
            (None, Role::Follower) => {}
            // That it was a follower between two attempts is a detail.
            _ if self.is_asked(server) => asides.retract(&mut |aside| {
                let Aside::Withdraws(ids, ..) = aside else {
                    return false;
                };
                ids.retain(|id| *id != server);
                ids.is_empty()
            }),
            (_, Role::Candidate | Role::PreCandidate) => {}
        }
    }
}

//! The changes that each kind of step implies, and those that its result already tells. `changes.rs` tells all others.

use super::player::Player;
use super::witness::timeline::MomentNumber;
use raft_core::{Configuration, Index, NodeId, Payload, Role, Term};
use raft_scenario::{Account, Aside, Command, Fault, Headline, MessageContent, Reason, Withdrawal};
use raft_trace::Endpoint;

/// What goes without saying in one step.
#[derive(Clone, Default)]
pub(super) struct Implied {
    /// The entry that the step replicates. A server that has it also gets the entries before it, and the leader's commit index.
    pub(super) replicated: Option<(Index, Term)>,
    /// Entries that may be stored and committed anywhere: a winner's no-op, and the entry of a read.
    pub(super) routine: Vec<(Index, Term)>,
    /// This leader appends the step's write at this index.
    pub(super) appended: Option<(NodeId, Index)>,
    /// These servers may get the entries through these indexes.
    pub(super) gains: Vec<(NodeId, Index)>,
    /// These servers may lose the entries from these indexes on.
    pub(super) losses: Vec<(NodeId, Index)>,
    /// Any server may move to these terms.
    pub(super) terms: Vec<Term>,
    /// These servers may take these roles.
    pub(super) roles: Vec<(NodeId, Role)>,
    /// Any server may switch to this configuration.
    pub(super) configuration: Option<Configuration>,
    /// These servers may stop or start.
    pub(super) stopped_or_started: Vec<NodeId>,
    /// The disks of these servers return to an earlier state, so no message has changed their logs.
    pub(super) rolled_back: Vec<NodeId>,
    /// These servers start afresh, so anything about them may change.
    pub(super) reset: Vec<NodeId>,
}

impl Player {
    /// Adds what a result tells to what its step has declared while it ran.
    pub(super) fn take_implied(&mut self, accounts: &[Account], asides: &[(MomentNumber, Aside)]) -> Implied {
        let mut implied = std::mem::take(&mut self.implied);
        for &(id, role, term) in self.witness.roles.candidacies() {
            implied.roles.push((id, role));
            implied.terms.extend((role == Role::Candidate).then_some(term));
        }
        for account in accounts {
            self.add_headline(&mut implied, &account.headline);
            for reason in &account.reasons {
                if let Reason::Members(configuration, _) = reason {
                    implied.configuration = Some((**configuration).clone());
                }
            }
        }
        for (_, aside) in asides {
            self.add_aside(&mut implied, aside);
        }
        implied
    }

    fn add_headline(&self, implied: &mut Implied, headline: &Headline) {
        match headline {
            Headline::Wins(victory) | Headline::WinsWithout(victory, _) | Headline::HandsOver(_, victory) => {
                self.add_win(implied, victory.server, victory.term);
            }
            Headline::Waited(_, Some((leader, term)), _) => self.add_win(implied, *leader, *term),
            Headline::Entry { spread, .. } => implied.replicated = Some((spread.index, spread.term)),
            Headline::Delivers(summary) => {
                if let (Endpoint::Server(id), MessageContent::Entries(_, last)) =
                    (summary.to, summary.content)
                {
                    implied.gains.push((id, last));
                }
            }
            Headline::CarriedOut(commands) => match &commands[0] {
                Command::Fault(Fault::Wipe, ids) | Command::Recover(ids) => implied.reset.extend(ids),
                Command::Fault(Fault::PowerOff | Fault::RestoreBackup, ids) => {
                    implied.stopped_or_started.extend(ids);
                    implied.rolled_back.extend(ids);
                }
                Command::Fault(Fault::Crash | Fault::Restart | Fault::PowerOn, ids) => {
                    implied.stopped_or_started.extend(ids);
                }
                _ => {}
            },
            _ => {}
        }
    }

    fn add_aside(&self, implied: &mut Implied, aside: &Aside) {
        match *aside {
            Aside::Wins(ref victory) => self.add_win(implied, victory.server, victory.term),
            Aside::Deposed(id, term) => {
                implied.roles.push((id, Role::Follower));
                implied.terms.push(term);
            }
            Aside::LosesQuorum(id) | Aside::Retires(id) => implied.roles.push((id, Role::Follower)),
            Aside::Withdraws(ref ids, _, because) => {
                implied.roles.extend(ids.iter().map(|id| (*id, Role::Follower)));
                if let Withdrawal::Term(term) = because {
                    implied.terms.push(term);
                }
            }
            Aside::InstallsSnapshot(ref ids, through) => {
                implied.gains.extend(ids.iter().map(|id| (*id, through)));
            }
            Aside::Replaced(ref ids, ref range) => {
                implied.losses.extend(ids.iter().map(|id| (*id, range.first)));
            }
            Aside::DiskFull(id) => implied.stopped_or_started.push(id),
            _ => {}
        }
    }

    fn add_win(&self, implied: &mut Implied, winner: NodeId, term: Term) {
        implied.roles.push((winner, Role::Leader));
        implied.terms.push(term);
        let no_op = self
            .created
            .iter()
            .rfind(|entry| entry.term == term && entry.payload == Payload::Noop);
        implied.routine.extend(no_op.map(|entry| (entry.index, term)));
    }
}

//! Why a step makes no sense, or an order was refused.

use super::no_effect::why_ignored;
use super::phrase::{Phrase, say};
use super::phrases::{absent, agreeing};
use raft_core::{ChangeRefusal, NodeId, TransferRefusal};
use raft_scenario::{Absence, LEADER, Objection};
use raft_trace::OrderLostBecause;

pub(super) fn objection(objection: &Objection) -> Phrase {
    match *objection {
        Objection::NoLeader => say!("There is no running leader"),
        Objection::Absent(id, absence) => absent(&[id], absence),
        Objection::Unreachable(from, to) => say!("# cannot reach #", from, to),
        Objection::NotLeader(id) => say!("# is not a leader", id),
        Objection::IsLeader(id) => say!("# is the leader itself", id),
        Objection::AlreadyLeads(id, term) => say!("# is already the leader of term #", id, term),
        Objection::StillLeads(id, term) => say!(
            "# does not stand: it has heard of no later term, and still acts as the leader of term #",
            id,
            term
        ),
        Objection::UnappliedChange(id) => {
            say!("# does not stand: it must first apply a membership change", id)
        }
        Objection::CannotStand(id) => say!("# cannot stand: it is not a voter in its own configuration", id),
        Objection::NotVoter(id, of) => say!("# is not a voter in #’s configuration", id, of),
        Objection::NotMember(id, of) => say!("# is not a member in #’s configuration", id, of),
        Objection::AlreadyVoter(id) => say!("# is already a voter", id),
        Objection::NoSuchEntry(id, index) => say!("The log of # has no entry #", id, index),
        Objection::ChangeRefused(id, because) => {
            say!("# refuses, because #", id, say!(change_refusal(because).0))
        }
        Objection::TransferRefused(id, because) => {
            say!("# refuses, because #", id, say!(transfer_refusal(because).0))
        }
        Objection::OrderLost(OrderLostBecause::NoBackup { server }) => say!("# has no backup", server),
        Objection::OrderLost(because) => why_lost(because).1,
        Objection::NoEffect(ref command, reason) => {
            say!("This had no effect: #", why_ignored(command, reason))
        }
        Objection::LocalRead => say!("This read involves no other server"),
        Objection::WindowFull(client) => say!(
            "# only queues this operation, because the client-window is full",
            client
        ),
        Objection::NoOpenOperation(client) => say!("# has no open operation", client),
        Objection::LoadRuns => say!("This step never ends while a load runs"),
        Objection::NothingToContinue => {
            say!("There is nothing to continue: no step has ended early with until")
        }
        Objection::NoSuchMessage => say!("No such message is held or on its way"),
        Objection::AlreadyIsolated(ref ids) => {
            agreeing(ids, "# is already isolated", "# are already isolated")
        }
        Objection::AlreadyAbsent(id, Absence::Down) => say!("# is already down", id),
        Objection::AlreadyAbsent(id, Absence::Paused) => say!("# is already paused", id),
        Objection::AlreadyAbsent(id, absence) => absent(&[id], absence),
        Objection::DownNotPaused(id) => say!("# is down, not paused", id),
        Objection::NotPaused(id) => say!("# is not paused", id),
        Objection::PausedNotDown(id) => say!("# is paused, not down", id),
        Objection::Running(id) => say!("# is running", id),
    }
}

/// The server for which the order was, and why it did nothing.
pub(crate) fn why_lost(because: OrderLostBecause) -> (NodeId, Phrase) {
    match because {
        OrderLostBecause::NoLeader => (LEADER, say!("there was no leader")),
        OrderLostBecause::Down { server } => (server, say!("# was down", server)),
        OrderLostBecause::Paused { server } => (server, say!("# was paused", server)),
        OrderLostBecause::NoBackup { server } => (server, say!("# had no backup", server)),
        OrderLostBecause::IsLeader { server } => (server, say!("# was the leader itself", server)),
    }
}

pub(crate) fn why_change_refused(server: NodeId, because: ChangeRefusal) -> Phrase {
    say!("# refused, because #", server, say!(change_refusal(because).1))
}

pub(crate) fn why_transfer_refused(server: NodeId, because: TransferRefusal) -> Phrase {
    say!("# refused, because #", server, say!(transfer_refusal(because).1))
}

/// The present tense for the result of a step, and the past tense for the report of a finished run.
type Tenses = (&'static str, &'static str);

fn change_refusal(because: ChangeRefusal) -> Tenses {
    match because {
        ChangeRefusal::NotLeader => ("it is not the leader", "it was not the leader"),
        ChangeRefusal::HandingOver => ("it is handing over", "it was handing over to another leader"),
        ChangeRefusal::ChangeUnderWay => (
            "the previous membership change is not complete",
            "the previous membership change was not complete",
        ),
        ChangeRefusal::NothingCommitted => (
            "it has not yet committed an entry of its term",
            "it had not yet committed an entry of its term",
        ),
        ChangeRefusal::NoVoters => ("no voter would be left", "no voter would have been left"),
        ChangeRefusal::NothingToChange => ("there is nothing to change", "there was nothing to change"),
        ChangeRefusal::NotCaughtUp => ("the learner has not caught up", "the learner had not caught up"),
    }
}

fn transfer_refusal(because: TransferRefusal) -> Tenses {
    match because {
        TransferRefusal::NotLeader => change_refusal(ChangeRefusal::NotLeader),
        TransferRefusal::NotAnotherVoter => (
            "only another voter can take over",
            "only another voter can take over",
        ),
    }
}

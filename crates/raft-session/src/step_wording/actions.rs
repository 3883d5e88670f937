//! What a step asks for. The readers of a caption do not see its line.

use super::phrase::{Phrase, ToPhrase, say};
use super::phrases::{list, operation_name};
use raft_core::{Change, NodeId, ReadMode};
use raft_scenario::{Command, Headline, LEADER, Objection, StepAction, StepOutcome, StepResult, ToldStep};
use raft_trace::{Operation, WordedOperation};

/// The request and its result in one, if there is no leader to send it to.
pub(super) fn without_leader(step: &ToldStep, result: &StepResult) -> Option<Phrase> {
    if !matches!(
        result.accounts[0].headline,
        Headline::Objection(Objection::NoLeader)
    ) {
        return None;
    }
    Some(match step.action.command()? {
        Command::Client {
            client, operation, ..
        } if operation.reads() => say!(
            "# finds no leader to ask for #",
            *client,
            operation.key().to_string()
        ),
        Command::Client {
            client,
            operation,
            words,
            ..
        } => {
            let write = WordedOperation {
                operation: operation.clone(),
                words: words.clone(),
            };
            say!("# finds no leader for #", *client, operation_name(&write, true))
        }
        Command::Change { .. } => say!("there is no leader to change the membership"),
        _ => return None,
    })
}

/// `None` if the result says it.
pub(super) fn action(step: &ToldStep, outcome: &StepOutcome) -> Option<Phrase> {
    let name = |id: NodeId| {
        if id == LEADER {
            say!("the leader")
        } else {
            id.to_phrase()
        }
    };
    let server = name(step.via.unwrap_or(LEADER));
    if matches!(step.action, StepAction::Replicate) && matches!(outcome, StepOutcome::Entry(_)) {
        return match step.with.as_deref() {
            Some(ids) if ids.is_empty() || ids.contains(&LEADER) => None,
            Some(ids) => Some(say!("# replicates to #", server, list(ids))),
            None => Some(say!("# replicates its log", server)),
        };
    }
    Some(match step.action.command()? {
        Command::Client {
            client,
            operation,
            words,
            ..
        } => {
            let key = operation.key().to_string();
            let write = operation_name(
                &WordedOperation {
                    operation: operation.clone(),
                    words: words.clone(),
                },
                true,
            );
            match operation {
                Operation::Read {
                    mode: ReadMode::ReadIndex,
                    ..
                } => say!("# asks # for #, using ReadIndex", *client, server, key),
                Operation::Read {
                    mode: ReadMode::Lease,
                    ..
                } => say!("# asks # for #, using a lease read", *client, server, key),
                _ if operation.reads() => say!("# asks # for #", *client, server, key),
                Operation::Del { .. } => say!("# asks # to delete #", *client, server, key),
                _ => say!("# sends # to #", *client, write, server),
            }
        }
        Command::Retry(client, _) => say!("# retries", *client),
        Command::Change { change, .. } => match *change {
            Change::AddVoter(id) => say!("# is asked to make # a voter", server, name(id)),
            Change::AddLearner(id) => say!("# is asked to make # a learner", server, name(id)),
            Change::Remove(id) => say!("# is asked to remove #", server, name(id)),
            Change::Voters(_) => say!("# is asked to change the voters", server),
        },
        _ => return None,
    })
}

//! How things stand after a `wait`.

use super::phrase::{ClauseKind, Phrase, Referent, say};
use super::phrases::{agreeing, any_of, content_or_index, list, operation_name, rounded};
use raft_core::{Duration, NodeId, Payload, Term};
use raft_scenario::{Availability, EntryRange, Field, Standing, Value, WaitTime};
use raft_trace::{ClientId, Fate, WordedOperation};

pub(super) fn verdict(
    waited: WaitTime,
    leader: Option<(NodeId, Term)>,
    availability: Availability,
) -> Phrase {
    let time = match waited {
        WaitTime::Whole(time) => exact(time),
        // The timeline rounds milliseconds down.
        WaitTime::UntilLeader(time) => rounded(Duration::millis(time.0 / 1_000)),
    };
    let who = match leader {
        Some((id, term)) if matches!(waited, WaitTime::Whole(_)) => {
            say!("After #, # still leads term #", time, id, term)
        }
        Some((id, term)) => say!("After #, # leads term #", time, id, term).of_kind(ClauseKind::Win),
        None => say!("After #, there is no leader yet", time),
    };
    match availability {
        Availability::Commits => say!("# and can commit writes", who),
        Availability::CommitsForNow => say!("#, but may be deposed", who),
        Availability::NoLeaderYet if leader.is_some() => say!("#, but cannot commit writes", who),
        Availability::NoLeaderYet | Availability::Untried => who,
        Availability::NoCommitInTrial(time) if leader.is_some() => {
            say!("#, but a test committed no write in #", who, rounded(time))
        }
        Availability::NoCommitInTrial(time) => {
            say!("#, and a test committed no write in #", who, rounded(time))
        }
        Availability::ReplacedInTrial => say!(
            "#, but in a test it was replaced before it committed a write",
            who
        ),
        Availability::LeadersChange => say!("After #, leaders keep changing", time),
        Availability::Stuck => say!("After #, nothing can be committed", time),
    }
}

/// `1.5s` reads better than `1500ms`, but nothing that the author wrote may be rounded away.
fn exact(time: Duration) -> Phrase {
    match time.0 % 1_000_000 {
        part if part > 0 && part % 100_000 == 0 => rounded(time),
        _ => Phrase::value(
            Referent::Duration,
            &Field::Time.text(&Value::Number(time.0 as i64)),
        ),
    }
}

pub(super) fn write(client: ClientId, operation: &WordedOperation, standing: &Standing) -> Phrase {
    how_it_stands(
        &say!("#’s write #", client, operation_name(operation, true)),
        standing,
    )
}

pub(super) fn membership_change(voters: &[NodeId], standing: &Standing) -> Phrase {
    match standing {
        Standing::Committed => say!(
            "#: #",
            say!("the membership change completes").of_kind(ClauseKind::Commit),
            agreeing(voters, "the only voter is #", "the voters are #")
        ),
        Standing::Superseded | Standing::Overwritten(_) | Standing::Discarded | Standing::MissingOn(_) => {
            how_it_stands(&say!("the membership change"), standing)
        }
        Standing::Survives | Standing::Replaces(..) | Standing::Pending => {
            say!("the membership change is not complete")
        }
    }
}

pub(super) fn other_fate(rivals: &[NodeId], entry: &EntryRange, fate: Fate) -> Phrase {
    let name = match entry.payload.as_ref().map(|worded| &worded.payload) {
        Some(Payload::Configuration(_)) => say!("the membership change"),
        _ => content_or_index(entry),
    };
    let label = match fate {
        Fate::Safe => "#, and # could then survive",
        Fate::CanBeLost | Fate::WillBeLost => "#, and # could then be lost",
    };
    say!(label, say!("# could also have won", any_of(rivals)), name)
}

pub(super) fn overwritten(name: &Phrase, ids: &[NodeId]) -> Phrase {
    say!("the new leader overwrites # on #", *name, list(ids)).of_kind(ClauseKind::Overwritten)
}

fn how_it_stands(name: &Phrase, standing: &Standing) -> Phrase {
    match standing {
        Standing::Committed => say!("# is committed", *name).of_kind(ClauseKind::Commit),
        Standing::Survives => say!("# survives", *name).of_kind(ClauseKind::Commit),
        Standing::Replaces(old, ids) => say!(
            "# survives, and replaces # on #",
            *name,
            content_or_index(old),
            list(ids)
        )
        .of_kind(ClauseKind::Overwritten),
        Standing::Pending => say!("# is not committed", *name).of_kind(ClauseKind::OpenEntry),
        Standing::MissingOn(leader) => say!("# is not in #’s log", *name, *leader),
        Standing::Superseded => say!("# can no longer be committed", *name).of_kind(ClauseKind::OpenEntry),
        Standing::Overwritten(ids) => overwritten(name, ids),
        Standing::Discarded => say!("# is discarded", *name).of_kind(ClauseKind::Overwritten),
    }
}

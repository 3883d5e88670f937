//! A violation in a few plain words, for the readers of a figure. Its author gets the checker's evidence.

use super::phrase::{Phrase, ToPhrase, say};
use super::phrases::{content_or_index, rounded};
use raft_core::NodeId;
use raft_scenario::EntryRange;
use raft_trace::{Evidence, Property, Violation, WordedPayload};

/// `Leader Completeness`
pub(super) fn property(violation: &Violation) -> Phrase {
    property_name(violation.property())
}

pub(super) fn property_name(property: Property) -> Phrase {
    let mut name = String::new();
    for letter in property.name().chars() {
        if letter.is_ascii_uppercase() && !name.is_empty() {
            name.push(' ');
        }
        name.push(letter);
    }
    say!(&name)
}

pub(super) fn harm(violation: &Violation, payload: Option<&WordedPayload>, has_forgotten: bool) -> Phrase {
    match violation.evidence {
        Evidence::TwoLeaders { term, first, second } => {
            say!("# and # have both won term #", first, second, term)
        }
        Evidence::LeaderRewrote { leader, .. } => say!("# rewrites its own log", leader),
        Evidence::LogsDiffer { index, .. } => say!("logs with the same term at index # differ", index.0),
        Evidence::LeaderLacks {
            leader,
            index,
            entry_term,
            ..
        } => {
            let entry = EntryRange::single(index, entry_term, payload.cloned());
            say!(
                "# leads without the committed #",
                leader,
                content_or_index(&entry)
            )
        }
        Evidence::CommittedDiffers { index, .. } => {
            say!("two different entries are committed at index #", index.0)
        }
        Evidence::TermForgotten {
            server, told: term, ..
        }
        | Evidence::TermWentBack {
            server, before: term, ..
        } => say!("# forgets term #", server, term),
        Evidence::VoteForgotten {
            server,
            candidate,
            term,
        } => say!(
            "# forgets its vote for # in term #",
            server,
            choice(server, candidate),
            term
        ),
        Evidence::EntryForgotten { server, .. } => say!("# loses an entry that it has acknowledged", server),
        Evidence::ReadStale { server, .. } => say!("# answers from an old state", server),
        Evidence::NoProgress { since, leader, .. } => match leader {
            Some(_) => say!("no client is served for #", rounded(violation.at - since)),
            None => say!("there is no leader for #", rounded(violation.at - since)),
        },
        Evidence::NoLastingLeader { waited, .. } => say!("there is no stable leader for #", rounded(waited)),
        Evidence::AppliedTwice { client, .. } => say!("#’s operation takes effect twice", client),
        Evidence::VotedTwice {
            server,
            first,
            second,
            term,
        } => {
            let label = match has_forgotten {
                true => "# has forgotten its vote for #, so it also votes for # in term #",
                false => "# votes for both # and # in term #",
            };
            say!(label, server, choice(server, first), choice(server, second), term)
        }
        Evidence::CommitWentBack { server, to, .. } => say!("the commit index of # falls to #", server, to.0),
        Evidence::CommittedRemoved { server, .. } => say!("# removes a committed entry", server),
        Evidence::NotOnDisks { index, .. } => say!("entry # is committed while too few disks hold it", index),
        Evidence::LostFromDisk { index, .. } => say!("too few disks hold the committed entry #", index),
        Evidence::MajoritiesApart { .. } => say!("the old and the new voters can decide separately"),
        Evidence::ChangedTooEarly { leader, .. } => say!("# changes the voters too early", leader),
        // Only Raft plays steps.
        Evidence::NotLinearizable { .. } | Evidence::TwoPhase { .. } => {
            say!("no single copy could give these answers")
        }
    }
}

fn choice(voter: NodeId, candidate: NodeId) -> Phrase {
    if candidate == voter {
        say!("itself")
    } else {
        candidate.to_phrase()
    }
}

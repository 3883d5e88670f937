//! Finds the earlier event that a violation contradicts, because the bug can be there too.

use crate::verdict::run::JudgedRun;
use raft_core::{Index, Note, Role, Write};
use raft_trace::{Event, Evidence, Seq, Violation};

impl JudgedRun {
    /// The earlier event that a violation contradicts, such as the commit of an entry that a leader lacks.
    #[must_use]
    pub fn contradicted_by(&self, violation: &Violation) -> Option<Seq> {
        let evidence = &violation.evidence;
        self.origin(evidence, violation.seq).or_else(|| match *evidence {
            // The entry was committed after the election of the leader that lacks it. So the election is the earlier event.
            Evidence::LeaderLacks {
                leader: first, term, ..
            } => self.origin(
                &Evidence::TwoLeaders {
                    term,
                    first,
                    second: first,
                },
                violation.seq,
            ),
            _ => None,
        })
    }

    fn origin(&self, evidence: &Evidence, before: Seq) -> Option<Seq> {
        let mut events = self.events[..before.0 as usize].iter();
        let is_origin = |event: &&raft_trace::TraceEvent| is_contradicted(&event.event, evidence);
        let found = match evidence {
            // Another server did it, and may have gone on since.
            Evidence::LeaderLacks { .. }
            | Evidence::CommittedDiffers { .. }
            | Evidence::LogsDiffer { .. } => events.find(is_origin),
            _ => events.rfind(is_origin),
        };
        found.map(|event| event.seq)
    }
}

fn is_contradicted(event: &Event, evidence: &Evidence) -> bool {
    match (event, evidence) {
        (
            Event::Noted {
                server,
                note: Note::Became { role, term: new },
            },
            evidence,
        ) => match evidence {
            Evidence::TwoLeaders { term, first, .. } => (server, new, *role) == (first, term, Role::Leader),
            Evidence::TermWentBack {
                server: same, before, ..
            } => (server, new) == (same, before),
            _ => false,
        },
        (
            Event::Noted {
                server,
                note: Note::VoteGranted { candidate },
            },
            evidence,
        ) => {
            matches!(evidence, Evidence::VotedTwice { server: same, first, .. } if (server, candidate) == (same, first))
        }
        (Event::Committed { server, through }, evidence) => match evidence {
            Evidence::LeaderLacks { by, index, .. } => server == by && through >= index,
            Evidence::CommittedDiffers { other, index, .. } => server == other && through >= index,
            Evidence::CommitWentBack {
                server: same, from, ..
            } => (server, through) == (same, from),
            Evidence::CommittedRemoved {
                server: same,
                committed,
                ..
            } => (server, through) == (same, committed),
            _ => false,
        },
        (
            Event::Written { server, write },
            Evidence::LogsDiffer {
                other, index, term, ..
            },
        ) => server == other && term_at(write, *index) == Some(term.0),
        _ => false,
    }
}

/// The term of the entry that a write puts at this index.
fn term_at(write: &Write, index: Index) -> Option<u64> {
    let append = write.append.as_ref()?;
    let place = index.0.checked_sub(append.first.0)?;
    let entry = append.entries.get(usize::try_from(place).ok()?)?;
    Some(entry.term.0)
}

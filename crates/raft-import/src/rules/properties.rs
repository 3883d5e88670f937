//! Checks a run with the properties that a trace can prove to be violated.

use crate::verdict::finding::{Check, TraceFinding};
use crate::verdict::run::JudgedRun;
use raft_core::{NodeId, Note, Role, Term};
use raft_trace::{Event, Evidence, Monitor, Property, Seq, TraceEvent, Violation, vote_may_change};
use std::collections::BTreeMap;

/// The properties that the monitor judges. A trace does not show what it needs for the others: disks, clients, cut links, and when a
/// server begins to use a configuration.
const JUDGED: [Property; 8] = [
    Property::ElectionSafety,
    Property::LeaderAppendOnly,
    Property::LogMatching,
    Property::LeaderCompleteness,
    Property::StateMachineSafety,
    Property::MonotonicTerm,
    Property::OneVotePerTerm,
    Property::MonotonicCommit,
];

impl JudgedRun {
    /// The first violation of each property, in the order of the events.
    #[must_use]
    pub fn judge(&self) -> Vec<Violation> {
        let mut monitor = Monitor::default();
        let mut votes = Votes {
            shows_only_saved: self.is_simulated,
            ..Votes::default()
        };
        let mut found = Vec::new();
        for event in self.events.iter().filter(|event| self.is_judged(&event.event)) {
            monitor.observe(event);
            found.extend(votes.observe(event));
        }
        found.truncate(1);
        let of_states = monitor
            .violations()
            .iter()
            .filter(|violation| self.is_certain(violation));
        found.extend(of_states.cloned());
        found.sort_by_key(|violation| violation.seq);
        found
    }

    /// A message of an unknown kind is only drawn, because its term may mean anything. In a simulated run it has the term of its sender.
    fn is_judged(&self, event: &Event) -> bool {
        match event {
            Event::Sent { message, .. } => {
                self.is_simulated || self.messages[message.0 as usize].label.is_none()
            }
            _ => true,
        }
    }

    /// A violation, with the servers, the entry and the election that it is about.
    pub(crate) fn finding(&self, violation: &Violation) -> TraceFinding {
        let (servers, index) = match violation.evidence {
            Evidence::TwoLeaders { first, second, .. } => (vec![first, second], None),
            Evidence::VotedTwice { server, .. } | Evidence::TermWentBack { server, .. } => {
                (vec![server], None)
            }
            Evidence::LeaderRewrote {
                leader: server, from, ..
            }
            | Evidence::CommitWentBack { server, from, .. }
            | Evidence::CommittedRemoved { server, from, .. } => (vec![server], Some(from.0)),
            Evidence::LeaderLacks {
                leader: server,
                by: other,
                index,
                ..
            }
            | Evidence::LogsDiffer {
                server, other, index, ..
            }
            | Evidence::CommittedDiffers {
                server, other, index, ..
            } => (vec![server, other], Some(index.0)),
            // A trace cannot show these.
            Evidence::TermForgotten { .. }
            | Evidence::VoteForgotten { .. }
            | Evidence::EntryForgotten { .. }
            | Evidence::ReadStale { .. }
            | Evidence::NoProgress { .. }
            | Evidence::NoLastingLeader { .. }
            | Evidence::AppliedTwice { .. }
            | Evidence::NotOnDisks { .. }
            | Evidence::LostFromDisk { .. }
            | Evidence::MajoritiesApart { .. }
            | Evidence::ChangedTooEarly { .. }
            | Evidence::TwoPhase { .. }
            | Evidence::NotLinearizable { .. } => (Vec::new(), None),
        };
        let election = match violation.evidence {
            Evidence::TwoLeaders { term, first, second }
            | Evidence::VotedTwice {
                term, first, second, ..
            } => Some((term.0, vec![first, second])),
            Evidence::LeaderLacks { term, leader, .. } => Some((term.0, vec![leader])),
            _ => None,
        };
        TraceFinding {
            check: Check::Property(violation.property()),
            seq: violation.seq,
            why: violation.evidence.to_string(),
            contradicts: self.contradicted_by(violation),
            servers,
            index,
            election,
        }
    }

    /// Whether the trace shows all that this violation depends on.
    fn is_certain(&self, violation: &Violation) -> bool {
        let property = violation.property();
        let needs_all_logs = [Property::LeaderCompleteness, Property::StateMachineSafety].contains(&property);
        let shows_logs = self.logs_until.is_none_or(|until| violation.seq < until);
        // `Votes` judges the votes, because a trace need not show the messages.
        let is_judged = JUDGED.contains(&property) && property != Property::OneVotePerTerm;
        is_judged && (shows_logs || !needs_all_logs)
    }
}

/// Checks One Vote Per Term by the votes that servers remember.
#[derive(Default)]
struct Votes {
    /// Whether each state is known to be on the server's disk.
    shows_only_saved: bool,
    terms: BTreeMap<NodeId, Term>,
    /// The last vote of each server in each term.
    given: BTreeMap<(NodeId, Term), NodeId>,
    leaders: BTreeMap<Term, NodeId>,
}

impl Votes {
    fn observe(&mut self, event: &TraceEvent) -> Option<Violation> {
        if let Event::Restarted { server } = event.event {
            self.restart(server);
        }
        let Event::Noted { server, note } = &event.event else {
            return None;
        };
        match *note {
            Note::Became { role, term } => {
                self.terms.insert(*server, term);
                if role == Role::Leader {
                    self.leaders.entry(term).or_insert(*server);
                }
                None
            }
            Note::VoteGranted { candidate } => self.vote(*server, candidate, event),
            _ => None,
        }
    }

    /// A test can take the disk of a server just before the server stands. Only the candidate counts its own vote, so that vote ends with it.
    fn restart(&mut self, server: NodeId) {
        let term = self.terms.get(&server).copied().unwrap_or_default();
        let is_own = self.given.get(&(server, term)) == Some(&server);
        if is_own && !self.shows_only_saved && self.leaders.get(&term) != Some(&server) {
            self.given.remove(&(server, term));
        }
    }

    fn vote(&mut self, server: NodeId, second: NodeId, event: &TraceEvent) -> Option<Violation> {
        let term = self.terms.get(&server).copied().unwrap_or_default();
        let first = self.given.insert((server, term), second)?;
        if first == second || vote_may_change(first, self.leaders.get(&term).copied()) {
            return None;
        }
        let evidence = Evidence::VotedTwice {
            server,
            term,
            first,
            second,
        };
        let (seq, at): (Seq, _) = (event.seq, event.at);
        Some(Violation { seq, at, evidence })
    }
}

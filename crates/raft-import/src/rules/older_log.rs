//! Finds the vote that let a leader win without a committed entry. That vote is mostly the bug.

use crate::verdict::finding::{Check, TraceFinding};
use crate::verdict::run::{JudgedRun, apply};
use raft_core::{NodeId, Note, Role};
use raft_trace::{ClusterState, Event, Property, ServerState};

impl JudgedRun {
    /// For a violation of Leader Completeness: a sentence about the first vote that this leader got from a server with a better log.
    /// It calls the servers as the finding does.
    #[must_use]
    pub fn vote_for_older_log(&self, found: &TraceFinding) -> Option<String> {
        if found.check != Check::Property(Property::LeaderCompleteness) {
            return None;
        }
        let (term, leaders) = found.election.as_ref()?;
        let mut state = ClusterState::default();
        for event in &self.events[..found.seq.0 as usize] {
            if let Event::Noted {
                server,
                note: Note::VoteGranted { candidate },
            } = event.event
                && leaders.contains(&candidate)
                && has_better_log(&state, server, candidate, *term)
            {
                let place = self.place_of(event.seq);
                return Some(format!(
                    "{server} voted for {candidate} in {place}, although its own log was more up to date. Raft forbids this vote (§5.4.1)."
                ));
            }
            apply(&mut state, event);
        }
        None
    }
}

/// Only a server that is still a candidate shows the log with which it has asked.
fn has_better_log(state: &ClusterState, voter: NodeId, candidate: NodeId, term: u64) -> bool {
    let in_term = |id| state.server(id).filter(|server| server.term.0 == term);
    let end = |server: &ServerState| (server.log.last_term(), server.log.last_index());
    in_term(voter)
        .zip(in_term(candidate))
        .is_some_and(|(voter, candidate)| candidate.role == Role::Candidate && end(voter) > end(candidate))
}

//! Why servers refuse requests.

use raft_core::{Note, Refusal};
use raft_trace::Event;

/// The reason, if a server refuses a vote or entries with this event. The event's cause is the arrival of the request.
pub(super) fn refusal_in(event: &Event) -> Option<Refusal> {
    match event {
        Event::Noted {
            note: Note::VoteRefused { because, .. } | Note::AppendRefused { because, .. },
            ..
        } => Some(*because),
        _ => None,
    }
}

/// In the words of the text diagram.
pub(super) fn refusal_text(because: Refusal) -> String {
    match because {
        Refusal::StaleTerm { .. } => "old term".into(),
        Refusal::AlreadyVoted { candidate } => format!("voted for {candidate}"),
        Refusal::LogBehind { .. } => "log behind".into(),
        Refusal::NoVote => "has no vote".into(),
        Refusal::HearsLeader { leader: Some(leader) } => format!("hears {leader}"),
        Refusal::HearsLeader { leader: None } => "may hear a leader".into(),
        Refusal::LogTooShort { .. } => "log too short".into(),
        Refusal::TermMismatch { .. } => "other term there".into(),
    }
}

//! The state of a server in a few words.

use raft_core::{Entry, Payload, Role};
use serde::Serialize;
use std::fmt;

/// So many entries at the end of a log are shown.
pub(crate) const LAST_ENTRIES: u64 = 3;

/// This much of a command is printed, in characters.
const MOST_SHOWN: usize = 20;

/// The state of a server, with only the end of its log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Summary {
    /// Its role.
    pub role: Role,
    /// Its term.
    pub term: u64,
    /// The server that has its vote.
    pub vote: Option<String>,
    /// Its commit index.
    pub commit: u64,
    /// The index of its last entry.
    pub log_len: u64,
    /// The last entries: term and command.
    pub log_end: Vec<(u64, String)>,
}

/// The term and the command of an entry.
pub(crate) fn term_and_command(entry: &Entry) -> (u64, String) {
    match &entry.payload {
        Payload::Command(command) => (
            entry.term.0,
            String::from_utf8_lossy(command.as_bytes()).into_owned(),
        ),
        _ => (entry.term.0, String::new()),
    }
}

impl fmt::Display for Summary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let role = match self.role {
            Role::Leader => "leader",
            Role::PreCandidate => "pre-candidate",
            Role::Candidate => "candidate",
            Role::Follower => "follower",
        };
        write!(f, "{role}, term {}", self.term)?;
        if let Some(vote) = &self.vote {
            write!(f, ", voted for {vote}")?;
        }
        if self.commit > 0 {
            write!(f, ", committed {}", self.commit)?;
        }
        if self.log_len > 0 {
            let is_cut = self.log_len > self.log_end.len() as u64;
            write!(f, ", log {}:{}", self.log_len, if is_cut { " …" } else { "" })?;
        }
        for (term, command) in &self.log_end {
            let command: String = command.chars().take(MOST_SHOWN).collect();
            write!(f, " [{}]", format!("{term} {command}").trim_end())?;
        }
        Ok(())
    }
}

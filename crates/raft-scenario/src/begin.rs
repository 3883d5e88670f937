//! What servers have on their disks when the run begins: `begin S1 S2 term 8 voted-for S2 log 1 1 4`.

use raft_core::{NodeId, Term};
use std::fmt::{self, Display, Formatter};

/// The disks of some servers at the start of the run. The servers begin as after a restart.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Begin {
    /// The servers. No server is in two of these lines.
    pub servers: Vec<NodeId>,
    /// Their current term. `None`: the [latest term in any log](crate::Scenario::latest_term). With an earlier one, they cannot win that term.
    pub term: Option<Term>,
    /// Their vote in that term.
    pub voted_for: Option<NodeId>,
    /// The terms of their log entries, from the first.
    pub log: Vec<Term>,
}

impl Begin {
    /// All servers that the line names.
    pub fn names(&self) -> impl Iterator<Item = NodeId> {
        self.servers.iter().copied().chain(self.voted_for)
    }
}

impl Display for Begin {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str("begin")?;
        self.servers
            .iter()
            .try_for_each(|server| write!(f, " {server}"))?;
        if let Some(term) = self.term {
            write!(f, " term {}", term.0)?;
        }
        if let Some(candidate) = self.voted_for {
            write!(f, " voted-for {candidate}")?;
        }
        match self.log[..] {
            [] if self.term.is_some() => Ok(()),
            [] => f.write_str(" log empty"),
            ref log => {
                f.write_str(" log")?;
                log.iter().try_for_each(|term| write!(f, " {}", term.0))
            }
        }
    }
}

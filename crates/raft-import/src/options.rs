//! What the caller knows about the input.

use crate::questions::Answers;
use std::collections::BTreeSet;

/// How the input is read.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// What the user says about the form of the lines.
    pub answers: Answers,
    /// Whether runs keep the text of their lines, for a page.
    pub quotes: bool,
    /// The names of the files, in the order in which they are read.
    pub files: Vec<String>,
    /// Whether a simulated world has written the lines. Then they are about one cluster, and each shows a whole step. Their times count from
    /// the start of the scenario, and the names of their messages are only labels.
    pub is_simulated: bool,
    /// The commands that the clients of this world have sent. Any other entry is no write, so a read need not see it.
    pub client_commands: BTreeSet<String>,
}

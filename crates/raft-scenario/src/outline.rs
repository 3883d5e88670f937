//! Where the statements of a text are, and what is wrong with them. Editors use it in place of a parser of their own.

use crate::{Correction, ParseError, Scenario};
use raft_core::NodeId;
use raft_trace::{Protocol, WorldTime};
use std::ops::Range;

/// The structure of a text, which may be invalid. A program below the line `program` is not part of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outline {
    /// In the order of the text.
    pub statements: Vec<Statement>,
    /// Each with its `#` or `//`.
    pub comments: Vec<TextRange>,
    /// The names of a line such as `servers A B C`.
    pub names: Vec<String>,
    /// The protocol, as far as the text has a valid one.
    pub protocol: Protocol,
    /// At most one for each statement. The error of [`Scenario::parse`](crate::Scenario::parse) comes first, and the others follow in the
    /// order of the text. An error that the correction of another one removes is left out.
    pub errors: Vec<ParseError>,
    /// About valid statements, in the order of the text.
    pub warnings: Vec<TextWarning>,
}

impl Outline {
    /// Without the statements of the cases that this scenario does not play. The positions of steps then refer to the scenario.
    #[must_use]
    pub fn played_by(mut self, scenario: &Scenario) -> Outline {
        if let Some(cases) = &scenario.cases {
            self.statements
                .retain(|statement| statement.case.is_none_or(|case| case == cases.shown));
        }
        self
    }
}

/// A part of a text. Its ends count UTF-16 code units, as JavaScript does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TextRange {
    /// The first unit.
    pub from: u32,
    /// The unit after the last one.
    pub to: u32,
}

impl TextRange {
    /// The same part in bytes.
    #[must_use]
    pub fn bytes_in(self, text: &str) -> Range<usize> {
        let (mut bytes, mut units) = (0..0, 0);
        for c in text.chars() {
            if units < self.from {
                bytes.start += c.len_utf8();
            }
            if units >= self.to {
                break;
            }
            bytes.end += c.len_utf8();
            units += c.len_utf16() as u32;
        }
        bytes
    }
}

/// A line of the language. A line of the text can have several, with `;` between them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Statement {
    /// From its first word to its last one, without a list marker or a comment.
    pub range: TextRange,
    /// Where the `;`, the comment or the end of the line follows it.
    pub limit: u32,
    /// From 1.
    pub line: u32,
    /// What it is in this text.
    pub kind: StatementKind,
    /// Its main word in the canonical spelling: `crash` for `@1s Crash S1`, and `put` for `try C2 put x=1`. Empty if it has none.
    pub keyword: &'static str,
    /// What it sets, if a later statement can set the same: `seed`, `fsync S1` or `rule one-vote`.
    pub subject: Option<String>,
    /// How many lines of the canonical text it stands for: two for `@1s cut S1<->S2`.
    pub canonical_lines: u32,
    /// The time of a command or an expectation that has one. For a range, the earliest.
    pub at: Option<WorldTime>,
    /// Its positions in [`Scenario::script`](crate::Scenario::script), if it has a time.
    pub commands: Vec<usize>,
    /// Its position in [`Scenario::steps`](crate::Scenario::steps), if the scenario plays its case.
    pub step: Option<usize>,
    /// The position of the case that it begins or belongs to. `None` above the first one.
    pub case: Option<usize>,
    /// All of its words. A value with blanks in it, such as `50 ms`, is one word.
    pub words: Vec<Word>,
    /// The position of the first word after the time or `try`.
    pub body: usize,
    /// A server that it lists directly beside `leader`. Whoever writes `crash leader S1` may mean only S1.
    pub beside_leader: Option<NodeId>,
}

impl Statement {
    /// Writes another command in place of this one. Its time or its `try` stays.
    #[must_use]
    pub fn replaced_by(&self, command: String) -> Correction {
        let from = self
            .words
            .get(self.body)
            .map_or(self.range.to, |word| word.range.from);
        Correction {
            range: TextRange { from, ..self.range },
            text: command,
        }
    }
}

/// The role of a statement in its text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StatementKind {
    /// `raft 1`, `servers 3` or `vary …`.
    Header,
    /// A `set`, `off` or `on` that applies from the start.
    Setting,
    /// A line with a time.
    Command,
    /// A line without a time. Among steps, `expect` is one too.
    Step,
    /// `case "Raft"`.
    Case,
    /// An `expect` in a text with times.
    Expectation,
    /// It has no keyword, or one that cannot stand here.
    Unknown,
}

/// A word of a statement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Word {
    /// Where it is.
    pub range: TextRange,
    /// What it is.
    pub kind: WordKind,
}

/// What a word is, for highlighting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WordKind {
    /// `crash`, `try` or `until`.
    Keyword,
    /// The time of a command: `@1s`.
    Time,
    /// A server, a client, a range or a link.
    Name,
    /// `3`, `10ms..20ms` or `5%`.
    Number,
    /// The author's own words: a title, or a quoted text.
    Text,
    /// A key, a value, the name of a setting, or an unknown word.
    Other,
}

/// A valid statement that may not mean what its author meant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextWarning {
    /// From 1.
    pub line: u32,
    /// One or more sentences.
    pub message: String,
    /// What the author probably meant.
    pub correction: Option<Correction>,
}

//! The error that the parser reports.

use std::fmt;

/// The first error in a scenario text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseError {
    /// The line, from 1.
    pub line: u32,
    /// The column in characters, from 1.
    pub column: u32,
    /// The text at this position. Empty at the end of a line or of the text.
    pub found: String,
    /// What the parser expected, as a phrase: `a command such as crash or restart`.
    pub expected: String,
    /// The word that the author probably meant.
    pub nearest: Option<String>,
}

impl ParseError {
    /// The message without the line and column.
    #[must_use]
    pub fn reason(&self) -> String {
        let found = if self.found.is_empty() {
            "nothing".into()
        } else {
            format!("\"{}\"", self.found)
        };
        match &self.nearest {
            // In quotes, the suggestion would look just like what was found.
            Some(quoted) if quoted.starts_with('"') => {
                format!("found {found}, expected {}, as in say {quoted}", self.expected)
            }
            Some(word) => {
                let kind = self.expected.split(':').next().unwrap_or_default();
                format!("found {found}, expected {kind}; did you mean \"{word}\"?")
            }
            None => format!("found {found}, expected {}", self.expected),
        }
    }
}

/// Formats `line 7, column 10: found "crahs", expected a command; did you mean "crash"?`. The known words are listed only if
/// none is similar.
impl fmt::Display for ParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: {}", self.line, self.column, self.reason())
    }
}

impl std::error::Error for ParseError {}

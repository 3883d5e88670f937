//! Parses one of several words.

use super::cursor::Cursor;
use super::plain::EQUALS;
use super::values::{is_endpoint, named_server};
use crate::ParseError;

/// What a client's operation looks like, for errors.
pub(crate) const OPERATION: &str = "a client before the operation, such as C1 put x=1";

/// Explains the order of words in `S1 crash` and `expect S1 leader`, where one of many words could come first.
pub(crate) const ORDER: &str = "the server after another word, as in crash S1 or leader S1";
const MANY: usize = 9;

/// Nobody reads a longer list in an error message.
pub(crate) const LONGEST_LIST: usize = 10;

/// What an error shows in place of a long list of words.
pub(crate) struct Examples {
    pub(crate) words: &'static [&'static str],
    /// The page of the manual that lists all of them.
    pub(crate) manual: &'static str,
}

/// Parses one of these names. Returns its position.
pub(crate) fn choice(
    cursor: &mut Cursor<'_>,
    what: &str,
    names: &[&'static str],
) -> Result<usize, ParseError> {
    debug_assert!(names.len() <= LONGEST_LIST, "{what} needs examples");
    cursor
        .name(names)
        .ok_or_else(|| none_of(cursor, format!("{what} {}", list(names)), names))
}

/// The same for many names.
pub(crate) fn long_choice(
    cursor: &mut Cursor<'_>,
    what: &str,
    names: &[&'static str],
    examples: &Examples,
) -> Result<usize, ParseError> {
    cursor.name(names).ok_or_else(|| ParseError {
        manual: Some(examples.manual),
        ..none_of(
            cursor,
            format!("{what} for example {}", list(examples.words)),
            names,
        )
    })
}

fn none_of(cursor: &Cursor<'_>, expected: String, names: &[&str]) -> ParseError {
    let word = cursor.peek_word();
    let error = word.unknown(expected, names);
    match error.nearest {
        None if cursor.peek().text.contains(EQUALS) => word.unexpected(OPERATION),
        None if (is_endpoint(word.text) || named_server(word).is_some()) && names.len() > MANY => {
            word.unexpected(ORDER)
        }
        _ => error,
    }
}

/// Joins names as `a, b or c`.
pub(crate) fn list(names: &[&str]) -> String {
    match names.split_last() {
        Some((last, others)) if !others.is_empty() => format!("{} or {last}", others.join(", ")),
        _ => names.concat(),
    }
}

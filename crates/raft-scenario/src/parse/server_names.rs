//! Parses the names in a line such as `servers A B C`.

use super::line::LINES;
use super::parser::names;
use super::steps::{CLAUSES, step_words};
use crate::text::cursor::{Cursor, Token};
use crate::text::plain::{Plain, fits, is_mark};
use crate::text::values::{self, is_endpoint};
use crate::{ParseError, limits};

/// Words that can stand next to a server or in its place, besides those that begin a line and those of steps.
const RESERVED: &str = "raft program and only everyone none at via from for among within about while entry term log empty voted-for \
    voter stale lease unlimited honest lies full message note when";

const QUANTITIES: &str = "zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen \
    seventeen eighteen nineteen twenty thirty forty fifty sixty seventy eighty ninety hundred many several some few";

/// A single word after `servers` may be a number in any language. So a name must look like `A`, `Oslo` or `node1`.
pub(crate) fn is_clearly_name(word: &str) -> bool {
    let stem = word.split('-').next().unwrap_or(word);
    let is_numbered = word.starts_with(char::is_alphabetic) && word.ends_with(|c: char| c.is_ascii_digit());
    (is_numbered || word.starts_with(|c: char| c.is_ascii_uppercase()))
        && !QUANTITIES
            .split(' ')
            .any(|quantity| quantity.eq_ignore_ascii_case(stem))
}

/// Takes the words after `servers`, if they are names and not a number. It takes at most one more than a cluster can have.
pub(super) fn name_tokens<'a>(line: &mut Cursor<'a>) -> Vec<Token<'a>> {
    let (mut ahead, mut tokens) = (line.clone(), Vec::new());
    while !ahead.peek().text.is_empty() && tokens.len() <= limits::SERVERS as usize {
        let token = ahead.token();
        let is_between = !tokens.is_empty() && !ahead.peek().text.is_empty();
        if !(is_between && token.is_name("and")) {
            tokens.push(token);
        }
    }
    let are_names = match tokens[..] {
        [] => false,
        [only] => is_clearly_name(only.text),
        [first, ..] => first.text.starts_with(char::is_alphabetic),
    };
    if !are_names {
        return Vec::new();
    }
    *line = ahead;
    tokens
}

/// The names as pictures show them. Empty for `S1 S2 S3`.
pub(super) fn server_names(plain: &Plain<'_>, tokens: &[Token<'_>]) -> Result<Vec<String>, ParseError> {
    if let Some(token) = tokens.get(limits::SERVERS as usize) {
        return Err(token.unexpected(format!("at most {} servers", limits::SERVERS)));
    }
    if (1..)
        .zip(tokens)
        .all(|(n, token)| token.text.eq_ignore_ascii_case(&format!("S{n}")))
    {
        return Ok(Vec::new());
    }
    let keywords = [
        step_words(),
        names(LINES),
        CLAUSES.into(),
        RESERVED.split(' ').collect(),
    ]
    .concat();
    let mut found = Vec::new();
    for (i, token) in tokens.iter().enumerate() {
        let is_allowed = |c: char| c.is_alphanumeric() || matches!(c, '-' | '_') || is_mark(c);
        let stem = token
            .text
            .split(|c: char| !c.is_ascii_alphanumeric())
            .next()
            .unwrap_or_default();
        if !token.text.starts_with(char::is_alphabetic)
            || !token.text.chars().all(is_allowed)
            || !fits(token.text, limits::NAME)
        {
            return Err(token.unexpected(format!(
                "a name of up to {} letters, digits, \"-\" or \"_\", beginning with a letter",
                limits::NAME
            )));
        }
        if is_endpoint(stem) || values::message(*token).is_some() {
            return Err(token.unexpected("a name that cannot be mistaken for a server such as S2, a client such as C1, or a message such as m17"));
        }
        if Cursor::new(token.text).name(&keywords).is_some() {
            return Err(token.unexpected("a name that is not a keyword"));
        }
        if tokens[..i]
            .iter()
            .any(|other| other.text.eq_ignore_ascii_case(token.text))
        {
            return Err(token.unexpected("each name only once"));
        }
        // The parser reads the ー of ノード as a dash, but pictures must show it.
        let typed = plain.as_typed(token.text);
        let name = if token.is_name(typed) { typed } else { token.text };
        if name.ends_with('-') {
            return Err(token.unexpected("a name that does not end with a dash"));
        }
        found.push(name.to_owned());
    }
    Ok(found)
}

//! What the parser must know before it reads the first line: whether a text has steps, and which servers and clients it names.

use super::header::skip_line;
use super::line::{LINES, is_time};
use super::parser::names;
use super::steps::{CLAUSES, is_step, step_words};
use crate::names::BEFORE_DATA;
use crate::text::cursor::{Cursor, Token};
use crate::text::plain::in_original;
use crate::text::values::{self, is_endpoint};
use crate::{ParseError, limits};

/// Words that can stand next to a server or in its place, besides those that begin a line and those of steps.
const RESERVED: &str = "raft program and only everyone none at via from for among within about while entry term log empty voted-for \
    voter stale lease unlimited honest lies full message note when";

#[derive(Default)]
pub(super) struct Survey {
    pub(super) has_steps: bool,
    /// The names of the last `servers` line of the header.
    pub(super) names: Vec<String>,
    /// The highest client that a text with steps names.
    pub(super) clients: u32,
}

/// `plain` is the `original` in the characters of the language.
pub(super) fn survey(original: &str, plain: &str) -> Result<Survey, ParseError> {
    let (mut survey, mut cursor, words) = (Survey::default(), Cursor::new(plain), step_words());
    let (mut has_times, mut has_begun) = (false, false);
    while cursor.next_line() {
        let mut line = cursor.clone();
        skip_line(&mut cursor);
        if is_time(line.peek_word()) || line.name(&["at"]).is_some() {
            has_times = true;
        } else if !has_begun && line.name(&["servers"]).is_some() {
            survey.names = server_names(original, line)?;
        } else if !has_times && line.name(&["title"]).is_none() {
            let is_step = is_step(&line, &words);
            let is_caption = line.name(&["say", "note"]).is_some();
            survey.has_steps |= is_step;
            has_begun |= is_step && !is_caption;
            if !is_caption {
                survey.clients = survey.clients.max(highest_client(line));
            }
        }
    }
    Ok(survey)
}

fn highest_client(mut line: Cursor<'_>) -> u32 {
    let mut highest = 0;
    loop {
        let is_data = line.name(&BEFORE_DATA).is_some() || line.name(&["put", "state"]).is_some();
        let token = line.token();
        if token.text.is_empty() || is_data {
            return highest;
        }
        for word in token.text.split(|c: char| !c.is_ascii_alphanumeric()) {
            if let [b'C' | b'c', digit @ b'1'..=b'9'] = word.as_bytes() {
                highest = highest.max(u32::from(digit - b'0'));
            }
        }
    }
}

/// The words after `servers`, if they are names and not a number.
pub(super) fn name_tokens<'a>(line: &mut Cursor<'a>) -> Vec<Token<'a>> {
    let (mut ahead, mut tokens) = (line.clone(), Vec::new());
    while !ahead.peek().text.is_empty() {
        tokens.push(ahead.token());
    }
    if tokens.len() < 2 || !tokens[0].text.starts_with(char::is_alphabetic) {
        return Vec::new();
    }
    *line = ahead;
    tokens
}

fn server_names(original: &str, mut line: Cursor<'_>) -> Result<Vec<String>, ParseError> {
    let tokens = name_tokens(&mut line);
    if let Some(token) = tokens.get(limits::SERVERS as usize) {
        return Err(token.unexpected(format!("at most {} servers", limits::SERVERS)));
    }
    if (1..)
        .zip(&tokens)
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
            || token.text.chars().count() > limits::NAME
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
        let typed = in_original(original, token.unexpected("")).found;
        let name = if token.is_name(&typed) {
            typed
        } else {
            token.text.to_owned()
        };
        if name.ends_with('-') {
            return Err(token.unexpected("a name that does not end with a dash"));
        }
        found.push(name);
    }
    Ok(found)
}

/// Combining accents, and the vowel and tone marks of the scripts from Devanagari to Myanmar.
fn is_mark(c: char) -> bool {
    matches!(c, '\u{300}'..='\u{36f}' | '\u{900}'..='\u{109f}')
}

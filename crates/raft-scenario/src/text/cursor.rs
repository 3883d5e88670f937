//! Splits the text into tokens. Each token knows its position, so that errors can name it.

use super::plain::{EQUALS, is_letter, is_mark, printable, quotation, similar};
use super::units::continues;
use crate::ParseError;
use crate::nearest::{nearest, synonym};

/// How many characters of the wrong text an error quotes.
const SHOWN: usize = 40;

/// A piece of the text and its position. At the end of a line, `text` is empty.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Token<'a> {
    pub(crate) text: &'a str,
    pub(crate) line: u32,
    pub(crate) column: u32,
    /// The author's names for the servers, which decide what a word means.
    pub(crate) names: &'a [String],
}

impl<'a> Token<'a> {
    /// What follows this name, if the token begins with it.
    pub(crate) fn after_name(self, name: &str) -> Option<&'a str> {
        let mut rest = self.text.chars();
        for c in name.chars() {
            if !rest.next()?.eq_ignore_ascii_case(&similar(c)) {
                return None;
            }
        }
        Some(rest.as_str())
    }

    pub(crate) fn is_name(self, name: &str) -> bool {
        self.after_name(name) == Some("")
    }

    /// The part after `prefix`, if the token starts with it.
    pub(crate) fn strip_prefix(self, prefix: char) -> Option<Token<'a>> {
        self.text.starts_with(prefix).then(|| self.from(1))
    }

    /// The parts before and after the first `separator`, without the blanks around it, if there is one.
    pub(crate) fn split_once(self, separator: &str) -> Option<(Token<'a>, Token<'a>)> {
        let mut places = self.text.as_bytes().windows(separator.len());
        let at = places.position(|place| place == separator.as_bytes())?;
        let right = self.from(at + separator.len());
        let text = self.text[..at].trim_end_matches(is_blank);
        Some((Token { text, ..self }, right))
    }

    /// The ends of `a..b`, `a~b` or `a-b`. The sign may be repeated, as in `a...b`.
    pub(crate) fn split_range(self) -> Option<(Token<'a>, Token<'a>)> {
        let sign = ["..", "~", "-"]
            .into_iter()
            .find(|sign| self.text.contains(sign))?;
        let (first, last) = self.split_once(sign)?;
        Some((first, last.from(length_until(last.text, |c| !sign.contains(c)))))
    }

    /// The token without these characters at its end.
    pub(crate) fn without_end(self, characters: &[char]) -> Token<'a> {
        let text = self.text.trim_end_matches(characters).trim_end_matches(is_blank);
        Token { text, ..self }
    }

    /// The part from this byte on, without blanks at its beginning.
    fn from(self, at: usize) -> Token<'a> {
        let text = self.text[at..].trim_start_matches(is_blank);
        let before = &self.text[..self.text.len() - text.len()];
        Token {
            text,
            column: self.column + characters(before),
            ..self
        }
    }

    /// The error that something else was expected here. The description may quote the user's text.
    pub(crate) fn unexpected(&self, expected: impl Into<String>) -> ParseError {
        ParseError {
            line: self.line,
            column: self.column,
            found: shown(self.text),
            expected: expected.into().chars().map(printable).collect(),
            nearest: None,
            correction: None,
            manual: None,
        }
    }

    /// The error that this token should be written in another way. Long texts get no suggestion, because they are not
    /// quoted completely.
    pub(crate) fn rather(&self, expected: impl Into<String>, better: String) -> ParseError {
        let error = self.unexpected(expected);
        ParseError {
            nearest: (error.found == self.text).then_some(better),
            ..error
        }
    }

    /// The error that one of the `known` words was expected here. It suggests the most similar one.
    pub(crate) fn unknown(&self, expected: impl Into<String>, known: &[&str]) -> ParseError {
        ParseError {
            nearest: synonym(self.text, known)
                .or_else(|| nearest(self.text, known))
                .map(str::to_owned),
            ..self.unexpected(expected)
        }
    }
}

/// A position in the text that moves forward. Tokens end at blanks, `|`, `;`, `#` and line ends.
#[derive(Clone, Debug)]
pub(crate) struct Cursor<'a> {
    rest: &'a str,
    line: u32,
    column: u32,
    /// Whether commas between digits separate values.
    pub(crate) lists: bool,
    /// Optional keywords that could have stood at this position.
    possible: Vec<&'static str>,
    pub(crate) names: &'a [String],
}

impl<'a> Cursor<'a> {
    pub(crate) fn new(text: &'a str) -> Cursor<'a> {
        Cursor {
            rest: text,
            line: 1,
            column: 1,
            lists: false,
            possible: Vec::new(),
            names: &[],
        }
    }

    /// The text from this position on.
    pub(crate) fn rest(&self) -> &'a str {
        self.rest
    }

    /// Takes the next token of this line. It is empty at the end of the line. A value with blanks inside, such as `50 ms`
    /// or `x = 1`, is one token.
    pub(crate) fn token(&mut self) -> Token<'a> {
        self.possible.clear();
        self.skip_separators();
        let mut length = self.word(self.rest);
        loop {
            let behind = self.rest[length..].trim_start_matches(is_blank);
            let next = &behind[..self.word(behind)];
            if !continues(&self.rest[..length], next) {
                return self.take(length);
            }
            length = self.rest.len() - behind.len() + next.len();
        }
    }

    /// Returns the next token without taking it.
    pub(crate) fn peek(&self) -> Token<'a> {
        self.ahead().token()
    }

    /// Returns the next word without taking it. Unlike a token, it ends before `=`.
    pub(crate) fn peek_word(&self) -> Token<'a> {
        let mut ahead = self.ahead();
        ahead.skip_separators();
        let word = &ahead.rest[..self.word(ahead.rest)];
        ahead.take(word.find(EQUALS).unwrap_or(word.len()))
    }

    fn ahead(&self) -> Cursor<'a> {
        Cursor {
            possible: Vec::new(),
            ..*self
        }
    }

    /// Takes the next word if it is one of these names. Returns the position of the name. Case does not matter, nor how
    /// the parts of a name are joined: `Power_Off`, `poweroff` and `power off` stand for `power-off`.
    pub(crate) fn name(&mut self, names: &[&str]) -> Option<usize> {
        let mut ahead = self.ahead();
        ahead.skip_separators();
        let exact = &ahead.rest[..self.word(ahead.rest)];
        let (mut longest, mut position) = (0, None);
        for (n, name) in names.iter().enumerate() {
            let length = spelled(ahead.rest, name);
            if length > longest || *name == exact {
                (longest, position) = (length, Some(n));
            }
            if *name == exact {
                break;
            }
        }
        position?;
        ahead.take(longest);
        // In `title: Leader crash`, the colon does not belong to the title.
        let behind = ahead
            .rest
            .trim_start_matches([':', '：', '=', '←', '\u{a0}', '\u{3000}']);
        ahead.take(ahead.rest.len() - behind.len());
        *self = ahead;
        position
    }

    /// Whether the line or the group ends here, or continues with one of these names.
    pub(crate) fn comes(&self, names: &[&str]) -> bool {
        matches!(self.peek().text, "" | "|") || self.ahead().name(names).is_some()
    }

    /// Takes the next token if it is this keyword. Returns whether it was.
    pub(crate) fn keyword(&mut self, keyword: &'static str) -> bool {
        let comes = self.name(&[keyword]).is_some();
        if !comes {
            self.possible(&[keyword]);
        }
        comes
    }

    /// Records keywords that could have stood here, for the error message.
    pub(crate) fn possible(&mut self, keywords: &[&'static str]) {
        for keyword in keywords {
            if !self.possible.contains(keyword) {
                self.possible.push(keyword);
            }
        }
    }

    /// Takes the rest of this line, without the blanks around it.
    pub(crate) fn rest_of_line(&mut self) -> Token<'a> {
        self.skip_blanks();
        let line = &self.rest[..length_until(self.rest, ends_line)];
        self.take(line.trim_end_matches(is_blank).len())
    }

    pub(crate) fn is_at_quotation(&self) -> bool {
        self.peek().text.starts_with(is_quote)
    }

    /// Whether a statement that begins here is meant as a `case` line. Without a quotation, `case` can be one of these servers.
    pub(crate) fn is_at_case(&self, servers: &[String]) -> bool {
        let mut ahead = self.ahead();
        ahead.name(&["case"]).is_some()
            && (ahead.is_at_quotation() || !servers.iter().any(|name| name.eq_ignore_ascii_case("case")))
    }

    /// Whether `as "…"` comes next. Without the quotation, `as` can be a server or a key.
    pub(crate) fn is_at_words(&self) -> bool {
        let mut ahead = self.ahead();
        ahead.name(&["as"]).is_some() && ahead.is_at_quotation()
    }

    /// Takes the next token, but not a quotation that follows without a blank, as in `S1“文字”`.
    pub(crate) fn token_before_quotation(&mut self) -> Token<'a> {
        let length = length_until(self.peek().text, is_quote);
        self.skip_separators();
        self.take(length)
    }

    /// Takes a quoted text, in which `\"` stands for `"` and `\\` for `\`. Returns the text and its token.
    pub(crate) fn quoted(&mut self) -> Result<(String, Token<'a>), ParseError> {
        self.skip_separators();
        let start = self.clone();
        let mut rest = self.rest.chars();
        let first = rest.next().filter(|c| is_quote(*c));
        let Some((first, length)) = first.and_then(|c| Some((c, quotation(c, rest.as_str())?))) else {
            let line = self.rest_of_line();
            let expected = "a quoted string, such as \"Hello.\"";
            return Err(match line.text.is_empty() || line.text.contains(['"', '\\']) {
                true => line.unexpected(expected),
                false => line.rather("quotes around the text", format!("\"{}\"", line.text)),
            });
        };
        let token = self.take(first.len_utf8() + length);
        let mut text = String::new();
        let mut escaped = false;
        for (i, c) in token.text.char_indices() {
            if escaped && !matches!(c, '"' | '\\') {
                *self = start;
                self.take(i);
                return Err(self.take(c.len_utf8()).unexpected("\" or \\ after the backslash"));
            }
            escaped = c == '\\' && !escaped;
            if !escaped {
                text.push(c);
            }
        }
        // Without the quotes
        text.pop();
        text.remove(0);
        Ok((text, token))
    }

    /// Checks that the line ends here.
    pub(crate) fn end_of_line(&self) -> Result<(), ParseError> {
        let token = self.peek();
        if token.text.is_empty() {
            return Ok(());
        }
        let mut expected = self.possible.join(", ");
        expected.push_str(if expected.is_empty() {
            "the end of the line"
        } else {
            " or the end of the line"
        });
        Err(token.unknown(expected, &self.possible))
    }

    /// The text between an earlier position and this one.
    pub(crate) fn since(&self, earlier: &Cursor<'a>) -> &'a str {
        &earlier.rest[..earlier.rest.len() - self.rest.len()]
    }

    /// Skips line ends and comments up to the next token. Returns `false` at the end of the text.
    pub(crate) fn next_line(&mut self) -> bool {
        loop {
            self.skip_separators();
            match self.rest.chars().next() {
                None => return false,
                Some('\n') => {
                    self.rest = &self.rest[1..];
                    self.line += 1;
                    self.column = 1;
                }
                Some('#') => drop(self.take(length_until(self.rest, |c| c == '\n'))),
                Some(';') => drop(self.take(1)),
                Some(_) => return true,
            }
        }
    }

    /// The length of the word at the beginning of a text.
    fn word(&self, text: &str) -> usize {
        let length = word(text);
        match text[..length].find(',') {
            Some(comma) if self.lists => comma,
            _ => length,
        }
    }

    fn skip_blanks(&mut self) {
        self.take(length_until(self.rest, |c| !is_blank(c)));
    }

    /// Skips blanks and the signs that people write between words, as in `servers: 3`, `S1, S2` or `heartbeat = 50ms`.
    pub(crate) fn skip_separators(&mut self) {
        let is_separator = |c| is_blank(c) || matches!(c, ',' | ':') || EQUALS.contains(&c);
        self.take(length_until(self.rest, |c| !is_separator(c)));
    }

    /// Takes this many bytes of the line.
    fn take(&mut self, length: usize) -> Token<'a> {
        let (text, rest) = self.rest.split_at(length);
        let token = Token {
            text,
            line: self.line,
            column: self.column,
            names: self.names,
        };
        self.rest = rest;
        self.column += characters(text);
        token
    }
}

pub(crate) fn is_quote(c: char) -> bool {
    matches!(similar(c), '"' | '\'')
}

/// A carriage return counts as a blank, so that files from Windows can be read.
fn is_blank(c: char) -> bool {
    matches!(c, ' ' | '\t' | '\r')
}

fn ends_line(c: char) -> bool {
    matches!(c, '\n' | ';' | '#')
}

fn length_until(text: &str, stop: impl Fn(char) -> bool) -> usize {
    text.find(stop).unwrap_or(text.len())
}

/// The length of the word at the beginning of a text. A comma or colon ends it, except between two digits: `1,5ms` is one
/// number.
fn word(text: &str) -> usize {
    let is_digit = |at: usize| text.as_bytes().get(at).is_some_and(u8::is_ascii_digit);
    let end = text.char_indices().find(|&(i, c)| match c {
        ',' | ':' => !(i > 0 && is_digit(i - 1) && is_digit(i + 1)),
        _ => is_blank(c) || ends_line(c) || c == '|',
    });
    match end {
        Some((0, '|')) => 1,
        Some((end, _)) => end,
        None => text.len(),
    }
}

/// The length of this name at the beginning of a text, however it is spelled. 0 if the text begins with another word.
fn spelled(text: &str, name: &str) -> usize {
    let mut rest = text;
    for c in name.chars() {
        if c == '-' || c.is_ascii_uppercase() && rest.len() < text.len() {
            rest = rest.trim_start_matches(['-', '_', ' ']);
        }
        if c != '-' {
            match rest.chars().next() {
                Some(first) if first.eq_ignore_ascii_case(&c) => rest = &rest[1..],
                _ => return 0,
            }
        }
    }
    let ends = !rest.starts_with(|c| is_letter(c) || is_mark(c) || c == '-');
    if ends { text.len() - rest.len() } else { 0 }
}

fn characters(text: &str) -> u32 {
    u32::try_from(text.chars().count()).expect("the text length is limited")
}

/// Quotes a part of the text for an error message.
fn shown(text: &str) -> String {
    let mut shown: String = text.chars().take(SHOWN).map(printable).collect();
    if text.chars().nth(SHOWN).is_some() {
        shown.push('…');
    }
    shown
}

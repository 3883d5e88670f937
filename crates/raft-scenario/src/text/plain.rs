//! Reads a text as people type, copy and paste it. Word processors, chats and web pages replace quotes, dashes and blanks
//! by similar characters, and put marks of their own around a text.

use super::markup::{Numbering, after_list_marker, emphasis};
use crate::ParseError;
use std::ops::Range;

/// Characters of the language, each with those that people and programs write instead.
const SIMILAR: &[(char, &str)] = &[
    ('-', "‐‑‒–—―−ー"),
    ('~', "…‥⋯〜∼"), // between the ends of a range
    ('>', "→⇒➔➜➝➞➡⟶⟹》〉›"),
    ('<', "《〈‹"),
    ('←', "⇐⟵⟸⬅"),
    ('↔', "⇔⟷⟺⇄⇆⇋⇌⬌"),
    (',', "、､"),
    ('|', "│丨"),
    ('"', "“”„‟«»″「」『』｢｣"),
    ('\'', "‘’‚‛´′"),
    ('u', "µμ"),
    ('*', "•·"),
    (' ', "`&()[]{}【】〔〕"),
    (';', "\u{b}\u{85}\u{2028}\u{2029}"), // line ends of word processors
    (
        HIDDEN,
        "\u{ad}\u{200b}\u{200c}\u{200d}\u{200e}\u{200f}\u{202a}\u{202c}\u{2060}\u{fe0e}\u{fe0f}\u{feff}",
    ),
];

/// The quotes of Chinese and Japanese. Only its partner closes each, so they can stand inside other quotes.
const CORNERS: [(char, char); 3] = [('「', '」'), ('『', '』'), ('｢', '｣')];

/// What stands between a name and its value. The paper writes `x←3`.
pub(crate) const EQUALS: [char; 2] = ['=', '←'];

/// Stands for a character that nobody sees.
const HIDDEN: char = '\0';

/// A text in the characters of the language, except in titles, comments and quotations. Every word stays in its line and column.
pub(crate) struct Plain<'a> {
    pub(crate) original: &'a str,
    pub(crate) text: String,
    /// For each byte of `text`: where its character begins in the original.
    origins: Vec<u32>,
    /// Decides whether the text after a wide semicolon still belongs to a title.
    is_statement: fn(&str) -> bool,
    /// `None` if list markers and emphasis stay in the text.
    markup: Option<Numbering>,
}

impl<'a> Plain<'a> {
    pub(crate) fn new(original: &'a str, is_statement: fn(&str) -> bool) -> Plain<'a> {
        Plain::with_markup(original, is_statement, Some(Numbering::of(original)))
    }

    fn with_markup(
        original: &'a str,
        is_statement: fn(&str) -> bool,
        markup: Option<Numbering>,
    ) -> Plain<'a> {
        let mut plain = Plain {
            original,
            text: String::with_capacity(original.len()),
            origins: Vec::with_capacity(original.len()),
            is_statement,
            markup,
        };
        let mut start = 0;
        for line in original.split_inclusive('\n') {
            // In Markdown, a line of ``` and the name of a language stands before a text, and another one after it.
            let fence = line.trim().strip_prefix("```");
            if fence.is_none_or(|language| language.contains(' ')) {
                plain.write(line.to_owned(), start);
            } else if line.ends_with('\n') {
                plain.push('\n', start + line.len() - 1);
            }
            start += line.len();
        }
        plain
    }

    /// Where a slice of `self.text` begins in it.
    pub(crate) fn offset_of(&self, slice: &str) -> usize {
        slice.as_ptr() as usize - self.text.as_ptr() as usize
    }

    /// The bytes of the original for which a slice of `self.text` stands.
    pub(crate) fn origin_of(&self, slice: &str) -> Range<usize> {
        let origin = |at: usize| {
            self.origins
                .get(at)
                .map_or(self.original.len(), |at| *at as usize)
        };
        let start = self.offset_of(slice);
        if slice.is_empty() {
            return origin(start)..origin(start);
        }
        let last = origin(start + slice.len() - 1);
        origin(start)..last + self.original[last..].chars().next().map_or(0, char::len_utf8)
    }

    /// A slice of `self.text` as its author typed it.
    pub(crate) fn as_typed(&self, slice: &str) -> &'a str {
        &self.original[self.origin_of(slice)]
    }

    fn push(&mut self, c: char, origin: usize) {
        self.text.push(c);
        self.origins.resize(self.text.len(), origin as u32); // the text length is limited
    }

    fn copy(&mut self, text: &str, origin: usize) {
        for (at, c) in text.char_indices() {
            self.push(c, origin + at);
        }
    }

    /// Adds a line that begins at this byte of the original.
    fn write(&mut self, mut line: String, start: usize) {
        let mut at = 0;
        let mut begins = true; // whether a statement begins here
        let mut statement = self.text.len(); // where it began
        let mut hidden = 0; // how many characters of this word nobody sees
        while at < line.len() {
            let marks = self.markup_length(&mut line, at, statement, begins);
            for (n, _) in line[at..at + marks].char_indices() {
                self.push(' ', start + at + n);
            }
            if marks > 0 {
                at += marks;
                continue;
            }
            let (rest, origin) = (&line[at..], start + at);
            let first = rest.chars().next().expect("the line goes on");
            at += first.len_utf8();
            let behind = &line[at..];
            let c = if first == '。' {
                full_stop(&self.text, behind)
            } else {
                similar(first)
            };
            let is_inside = self.text.ends_with(is_letter);
            if c == '/' && behind.starts_with('/') {
                self.push('#', origin); // a comment as in C
                return self.copy(&behind[1..], start + at + 1);
            }
            // How much of the text stays as it is.
            let copied = match c {
                '#' => behind.len(),
                '"' | '\'' if !is_inside || expects_quotation(&self.text) || is_in_note(&self.text) => {
                    quotation(first, behind).unwrap_or(0)
                }
                _ if begins && is_title(rest) => title_length(behind, self.is_statement),
                _ => 0,
            };
            if !is_letter(c) && c != HIDDEN {
                for _ in 0..std::mem::take(&mut hidden) {
                    self.push(' ', origin);
                }
            }
            let written = match c {
                '"' | '\'' if copied > 0 => first,
                '>' if begins => ' ', // a quotation in a mail
                '-' | '*' if begins && behind.starts_with(' ') => ' ', // a list
                '\\' if behind.trim_end().is_empty() => ' ', // continues a line in a shell
                HIDDEN if is_inside => {
                    hidden += 1;
                    continue;
                }
                HIDDEN => ' ',
                _ => c,
            };
            self.push(written, origin);
            self.copy(&behind[..copied], start + at);
            at += copied;
            if c == ';' {
                statement = self.text.len();
            }
            begins = c == ';' || begins && self.text.ends_with([' ', '\t', '\r']);
        }
    }

    /// The length of the list marker or the opening emphasis at this byte of a line. Blanks out the marks that close the emphasis.
    fn markup_length(&self, line: &mut String, at: usize, statement: usize, begins: bool) -> usize {
        let Some(numbering) = self.markup else { return 0 };
        if let Some((marks, closing)) = emphasis(&self.text[statement..], &line[at..]) {
            line.replace_range(at + closing..at + closing + marks, &"   "[..marks]);
            return marks;
        }
        if begins && let Some(item) = after_list_marker(&line[at..], numbering) {
            return line.len() - at - item.len();
        }
        0
    }
}

/// What `。` stands for between these texts. Input methods write it for every point: `10ms。。20ms`, `1。5s`.
fn full_stop(before: &str, behind: &str) -> char {
    match behind.chars().next().map(similar) {
        _ if before.ends_with('~') => '~',
        Some('。') => '~',
        Some(next) if next.is_ascii_alphanumeric() => '.',
        _ => ' ', // the end of a sentence, which must not become part of a value
    }
}

/// Whether a text ends with a keyword that a quotation can follow without a blank.
fn expects_quotation(text: &str) -> bool {
    ["say", " as", "case"].iter().any(|word| {
        text.as_bytes()[text.len().saturating_sub(word.len())..].eq_ignore_ascii_case(word.as_bytes())
    })
}

/// Whether the last statement is a `note`, with or without a time.
fn is_in_note(text: &str) -> bool {
    // Longer than a time, the keyword and any target. Without a bound, a line full of quotes would take quadratic time.
    const REACH: usize = 200;
    let near = &text.as_bytes()[text.len().saturating_sub(REACH)..];
    let statement = near.rsplit(|c| matches!(c, b'\n' | b';')).next().unwrap_or(near);
    let words = statement
        .split(u8::is_ascii_whitespace)
        .filter(|word| !word.is_empty());
    words.take(2).any(|word| word.eq_ignore_ascii_case(b"note"))
}

/// Where a title ends. A wide semicolon is ordinary punctuation in it, unless a statement follows.
fn title_length(text: &str, is_statement: fn(&str) -> bool) -> usize {
    for (at, c) in text.char_indices() {
        if matches!(c, ';' | '#') {
            return at;
        }
        if similar(c) == ';' {
            let next = text[at..].chars().skip(1).map(similar);
            let next: String = next.take_while(|c| !matches!(c, ';' | '#' | '\n')).collect();
            // Titles such as "Plan；1. set up" are older than numbered lists.
            if is_statement(&Plain::with_markup(&next, is_statement, None).text) {
                return at;
            }
        }
    }
    text.len()
}

/// The length of a quotation after its first mark, with its last one: `"…"`, `“…”`, `'…'` and so on. A backslash precedes
/// marks that do not end it.
pub(crate) fn quotation(first: char, text: &str) -> Option<usize> {
    if let Some((_, last)) = CORNERS.iter().find(|(opening, _)| *opening == first) {
        return length_through(text, &|c, _| c == *last);
    }
    let mark = similar(first);
    let is_mark = |c| similar(c) == mark && !CORNERS.iter().any(|&(a, b)| c == a || c == b);
    let matching = length_through(text, &|c, behind| match first {
        '"' => c == first,
        // Others can have straight quotes inside, and apostrophes within words.
        _ => c != '"' && is_mark(c) && !behind.starts_with(is_letter),
    });
    // Autocorrection may have replaced only one of the two.
    matching.or_else(|| length_through(text, &|c, _| mark == '"' && is_mark(c)))
}

/// The length of a line through the first unescaped character that `is_end` accepts, given the text behind it.
fn length_through(text: &str, is_end: &dyn Fn(char, &str) -> bool) -> Option<usize> {
    let mut escaped = false;
    for (at, c) in text.char_indices().take_while(|(_, c)| *c != '\n') {
        let end = at + c.len_utf8();
        if !escaped && is_end(c, &text[end..]) {
            return Some(end);
        }
        escaped = c == '\\' && !escaped;
    }
    None
}

/// The character of the language that this one stands for.
pub(crate) fn similar(c: char) -> char {
    match c {
        '₀'..='₉' => char::from(b'0' + (u32::from(c) - u32::from('₀')) as u8),
        '！'..='～' => similar(char::from((u32::from(c) - 0xfee0) as u8)), // the wide forms in Asian texts
        '\n' | '0'..='9' | 'a'..='z' => c,
        _ => {
            let found = SIMILAR.iter().find(|(_, similar)| similar.contains(c));
            let is_space = c.is_whitespace() && !matches!(c, '\t' | '\r');
            found.map_or(if is_space { ' ' } else { c }, |(plain, _)| *plain)
        }
    }
}

pub(crate) fn is_letter(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '_' | '.' | 'À'..='ɏ')
}

/// Combining accents, the voicing marks of kana, and the vowel and tone marks of the scripts from Devanagari to Myanmar.
pub(crate) fn is_mark(c: char) -> bool {
    is_accent(c) || matches!(c, '\u{900}'..='\u{109f}')
}

fn is_accent(c: char) -> bool {
    matches!(c, '\u{300}'..='\u{36f}' | '\u{3099}' | '\u{309a}')
}

/// Whether a text has at most this many characters. A decomposed letter, as macOS writes `é` or `한`, counts once.
pub(crate) fn fits(text: &str, most: usize) -> bool {
    // No composed letter has more parts. Without a bound, stacked accents could cover a picture.
    const MOST_PARTS: usize = 4;
    let is_part = |c: char| is_accent(c) || matches!(c, '\u{1160}'..='\u{11ff}');
    text.chars().filter(|c| !is_part(*c)).count() <= most && text.chars().count() <= MOST_PARTS * most
}

/// Whether a text begins with the word `title`.
fn is_title(text: &str) -> bool {
    let word = text.split_at_checked("title".len());
    word.is_some_and(|(word, behind)| word.eq_ignore_ascii_case("title") && !behind.starts_with(is_letter))
}

/// Quotes what was found as it stands in the original text, so that it can be replaced there.
pub(crate) fn in_original(text: &str, mut error: ParseError) -> ParseError {
    let line = text.split('\n').nth(error.line as usize - 1).unwrap_or_default();
    let mut original = line.chars().skip(error.column as usize - 1).map(printable);
    let found = error.found.chars().map(|c| match original.next() {
        Some(original) if c != '…' => original,
        _ => c,
    });
    error.found = found.collect();
    if let Some(quoted) = error.nearest.as_mut().filter(|nearest| nearest.starts_with('"')) {
        *quoted = format!("\"{}\"", error.found);
    }
    error
}

/// Replaces control characters, so that an error message can quote the text.
pub(crate) fn printable(c: char) -> char {
    if c.is_control() { '\u{fffd}' } else { c }
}

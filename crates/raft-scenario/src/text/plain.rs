//! Reads a text as people type, copy and paste it. Word processors, chats and web pages replace quotes, dashes and blanks
//! by similar characters, and put marks of their own around a text.

use crate::{ParseError, is_undecoded};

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

/// Writes a text in the characters of the language, except in titles, comments and quotations. Every word stays in its line
/// and column. `is_statement` decides whether the text after a wide semicolon still belongs to a title.
pub(crate) fn plain(text: &str, is_statement: fn(&str) -> bool) -> String {
    let mut plain = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        // In Markdown, a line of ``` and the name of a language stands before a text, and another one after it.
        let fence = line.trim().strip_prefix("```");
        match fence.is_some_and(|language| !language.contains(' ')) {
            true => plain.push_str(&line[line.trim_end_matches('\n').len()..]),
            false => write(line, &mut plain, is_statement),
        }
    }
    plain
}

fn write(line: &str, plain: &mut String, is_statement: fn(&str) -> bool) {
    let mut rest = line;
    let mut begins = true; // whether a statement begins here
    let mut hidden = 0; // how many characters of this word nobody sees
    while let Some(first) = rest.chars().next() {
        let is_title = begins && is_title(rest);
        let behind = &rest[first.len_utf8()..];
        rest = behind;
        let c = if first == '。' {
            full_stop(plain, behind)
        } else {
            similar(first)
        };
        let is_inside = plain.ends_with(is_letter);
        if c == '/' && behind.starts_with('/') {
            plain.push('#'); // a comment as in C
            plain.push_str(&behind[1..]);
            return;
        }
        // How much of the text stays as it is.
        let copied = match c {
            '#' => behind.len(),
            '"' | '\'' if !is_inside || ends_with_say(plain) || is_in_note(plain) => {
                quotation(first, behind).unwrap_or(0)
            }
            _ if is_title => title_length(behind, is_statement),
            _ => 0,
        };
        if !is_letter(c) && c != HIDDEN {
            plain.extend((0..hidden).map(|_| ' '));
            hidden = 0;
        }
        plain.push(match c {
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
        });
        let (text, behind) = behind.split_at(copied);
        plain.push_str(text);
        rest = behind;
        begins = c == ';' || begins && plain.ends_with([' ', '\t', '\r']);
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

fn ends_with_say(text: &str) -> bool {
    text.as_bytes()
        .last_chunk::<3>()
        .is_some_and(|word| word.eq_ignore_ascii_case(b"say"))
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
            if is_statement(&plain(&next, is_statement)) {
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

/// Whether a text begins with the word `title`.
fn is_title(text: &str) -> bool {
    let word = text.split_at_checked("title".len());
    word.is_some_and(|(word, behind)| word.eq_ignore_ascii_case("title") && !behind.starts_with(is_letter))
}

/// What is expected in place of undecoded bytes.
pub(crate) const UTF8: &str =
    "UTF-8, but the file has another encoding, such as GBK or Shift JIS. Save it as UTF-8";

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
    if line.chars().take_while(|c| *c != '#').any(is_undecoded) {
        (error.expected, error.nearest) = (UTF8.into(), None);
    }
    error
}

/// Replaces control characters and undecoded bytes, so that an error message can quote the text.
pub(crate) fn printable(c: char) -> char {
    if c.is_control() || is_undecoded(c) {
        '\u{fffd}'
    } else {
        c
    }
}

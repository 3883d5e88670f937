//! Reads a text as people type, copy and paste it. Word processors, chats and web pages replace quotes, dashes and blanks
//! by similar characters, and put marks of their own around a text.

use crate::ParseError;

/// Characters of the language, each with those that people and programs write instead.
const SIMILAR: &[(char, &str)] = &[
    ('-', "‐‑‒–—―−…"), // in `150…300ms` an ellipsis separates the ends of a range, like a dash
    ('>', "→⇒➔➜➝➞➡⟶⟹"),
    ('"', "“”„‟«»″"),
    ('\'', "‘’‚‛´′"),
    ('=', "←"), // the paper writes x←3
    ('u', "µμ"),
    ('*', "•·"),
    (' ', "`&()[]{}"),
    (';', "\u{b}\u{85}\u{2028}\u{2029}"), // line ends of word processors
    (
        HIDDEN,
        "\u{ad}\u{200b}\u{200c}\u{200d}\u{200e}\u{200f}\u{202a}\u{202c}\u{2060}\u{fe0f}\u{feff}",
    ),
];

/// Stands for a character that nobody sees.
const HIDDEN: char = '\0';

/// Writes a text in the characters of the language, except in titles, comments and quotations. Every word stays in its line
/// and column.
pub(crate) fn plain(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        // In Markdown, a line of ``` and the name of a language stands before a text, and another one after it.
        let fence = line.trim().strip_prefix("```");
        match fence.is_some_and(|language| !language.contains(' ')) {
            true => plain.push_str(&line[line.trim_end_matches('\n').len()..]),
            false => write(line, &mut plain),
        }
    }
    plain
}

fn write(line: &str, plain: &mut String) {
    let mut rest = line;
    let mut begins = true; // whether a statement begins here
    let mut hidden = 0; // how many characters of this word nobody sees
    while let Some(first) = rest.chars().next() {
        let is_title = begins && is_title(rest);
        let behind = &rest[first.len_utf8()..];
        rest = behind;
        let c = similar(first);
        let is_inside = plain.ends_with(is_letter);
        if c == '/' && behind.starts_with('/') {
            plain.push('#'); // a comment as in C
            plain.push_str(&behind[1..]);
            return;
        }
        // How much of the text stays as it is.
        let copied = match c {
            '#' => behind.len(),
            '"' | '\'' if !is_inside => quotation(first, behind).unwrap_or(0),
            _ if is_title => behind.find([';', '#']).unwrap_or(behind.len()),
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

/// The length of a quotation after its first mark, with its last one: `"…"`, `“…”`, `'…'` and so on. A backslash precedes
/// marks that do not end it.
pub(crate) fn quotation(first: char, text: &str) -> Option<usize> {
    let mark = similar(first);
    let mut escaped = false;
    let mut line = text.char_indices().take_while(|(_, c)| *c != '\n');
    line.find_map(|(i, c)| {
        let end = i + c.len_utf8();
        let is_end = !escaped
            && match first {
                '"' => c == first,
                // Others can have straight quotes inside, and apostrophes within words.
                _ => c != '"' && similar(c) == mark && !text[end..].starts_with(is_letter),
            };
        escaped = c == '\\' && !escaped;
        is_end.then_some(end)
    })
}

/// The character of the language that this one stands for.
pub(crate) fn similar(c: char) -> char {
    match c {
        '₀'..='₉' => char::from(b'0' + (u32::from(c) - u32::from('₀')) as u8),
        '！'..='～' => char::from((u32::from(c) - 0xfee0) as u8), // the wide forms in Asian texts
        '\n' => c,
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

/// Quotes what was found as it stands in the original text, so that it can be replaced there.
pub(crate) fn in_original(text: &str, mut error: ParseError) -> ParseError {
    let line = text.split('\n').nth(error.line as usize - 1).unwrap_or_default();
    let mut original = line.chars().skip(error.column as usize - 1).map(printable);
    let found = error.found.chars().map(|c| match original.next() {
        Some(original) if c != '…' => original,
        _ => c,
    });
    error.found = found.collect();
    error
}

/// Replaces control characters, so that an error message can quote the text.
pub(crate) fn printable(c: char) -> char {
    if c.is_control() { '\u{fffd}' } else { c }
}

//! Finds the list markers and the emphasis that Word, chats and Markdown put into a text.
//!
//! Nothing here may match a line that is valid as it stands: `0) timeout S1` is a command at time 0, and `put x=_1_` writes `_1_`.

use super::plain::{is_letter, quotation, similar};
use super::units::{TIMES, is_named};

/// The last five are what Word's symbol fonts leave on the clipboard.
const BULLETS: &str = "•·◦▪▫‣⁃∙●○■□◆◇►▶▸➢➤・§☐☑✓✔✅\u{f0b7}\u{f0a7}\u{f0d8}\u{f0fc}\u{f076}";

/// Longer than any statement with emphasis in it. Without a bound, a line full of asterisks would take quadratic time.
const REACH: usize = 400;

/// Which numbers begin the items of a list.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Numbering {
    /// Those that cannot be a time: `1.` and `1)`.
    Certain,
    /// Also `0)`, `1:` and `[1]`, because the lines of the text count up from 0 or 1.
    Counted,
}

impl Numbering {
    pub(super) fn of(text: &str) -> Numbering {
        let mut numbers = Vec::new();
        for line in text.lines() {
            let line = line.trim_start_matches(|c| matches!(similar(c), ' ' | '\t' | '>'));
            numbers.extend(after_number(line, Numbering::Counted).map(|(number, _)| number));
        }
        let counts_up = numbers.windows(2).all(|pair| pair[1] == pair[0] + 1);
        match numbers[..] {
            [0 | 1, _, ..] if counts_up => Numbering::Counted,
            _ => Numbering::Certain,
        }
    }
}

/// The text after the list marker with which it begins.
pub(super) fn after_list_marker(text: &str, numbering: Numbering) -> Option<&str> {
    let first = text.chars().next()?;
    let behind = &text[first.len_utf8()..];
    let is_apart = |c: char| c.is_whitespace() || c.is_ascii_alphabetic() || c == '@';
    if BULLETS.contains(first)
        || matches!(first, '①'..='⒛' | '❶'..='➓')
        || matches!(similar(first), '-' | '*' | '+') && behind.starts_with(is_apart)
        || first == 'o' && behind.starts_with('\t')
    {
        return Some(behind);
    }
    if let Some(rest) = text.strip_prefix("[x]").or(text.strip_prefix("[X]")) {
        return Some(rest);
    }
    for word in ["Step", "step", "步骤"] {
        if let Some(rest) = text.strip_prefix(word) {
            return after_number(rest.trim_start_matches(' '), Numbering::Counted).map(|(_, rest)| rest);
        }
    }
    match after_number(text, numbering) {
        Some((_, rest)) => Some(rest),
        None => after_letters(text),
    }
}

/// Reads `1.`, `1)`, `1、`, `2.1.` and the like. Returns the number and the text after its closing sign.
fn after_number(text: &str, numbering: Numbering) -> Option<(u32, &str)> {
    let (mut number, mut rest) = digits(text)?;
    if let Some((inner, behind)) = rest.strip_prefix('.').and_then(digits) {
        (number, rest) = (inner, behind);
    }
    let rest = rest.trim_start_matches(['\\', '\u{fe0f}']); // Markdown escapes `1\.`, and an emoji is `1️⃣`
    let closer = rest.chars().next()?;
    let rest = &rest[closer.len_utf8()..];
    let is_closer = match closer {
        '.' | '．' | '\u{20e3}' => true,
        ')' | '）' | '、' | '。' => number > 0 || numbering == Numbering::Counted,
        ':' | '：' | ']' | '】' | '\t' => numbering == Numbering::Counted,
        _ => false,
    };
    // `1.5s`, `1..2s` and `1) s` are times.
    let next = rest.trim_start_matches(|c| matches!(similar(c), ' ' | '\t'));
    let word: String = next.chars().map(similar).take_while(|c| is_letter(*c)).collect();
    let is_time = rest.starts_with(|c| similar(c).is_ascii_digit())
        || next.starts_with(|c| matches!(similar(c), '.' | '。' | '~' | '-'))
        || TIMES.iter().any(|unit| is_named(unit, &word));
    (is_closer && !is_time).then_some((number, rest))
}

/// A text has at most 500 steps, so a longer number is a time that lacks its unit.
fn digits(text: &str) -> Option<(u32, &str)> {
    let rest = text.trim_start_matches(|c| similar(c).is_ascii_digit());
    let digits: String = text[..text.len() - rest.len()].chars().map(similar).collect();
    let number = digits.parse().ok().filter(|_| digits.len() <= 3)?;
    Some((number, rest))
}

/// Reads `a)`, `iv.` and `一、`.
fn after_letters(text: &str) -> Option<&str> {
    let numeral = text.trim_start_matches(|c| "ivxIVX一二三四五六七八九十".contains(c));
    let rest = match numeral.len() < text.len() {
        true => numeral,
        false => text.strip_prefix(|c: char| c.is_ascii_alphabetic())?,
    };
    let after_full_stop = rest
        .strip_prefix('.')
        .filter(|rest| rest.starts_with(char::is_whitespace));
    after_full_stop.or(rest.strip_prefix([')', '）', '、']))
}

/// If a text begins with `**A**` or `_A_`: the number of opening marks, and where the closing ones begin. `before` is the statement so
/// far, in the characters of the language.
pub(super) fn emphasis(before: &str, text: &str) -> Option<(usize, usize)> {
    let mark = text.chars().next().filter(|c| matches!(c, '*' | '_'))?;
    let inner = text.trim_start_matches(mark);
    let marks = &text[..text.len() - inner.len()];
    let may_open = match mark {
        '*' => !before.ends_with(char::is_alphanumeric),
        _ => (before.is_empty() || before.ends_with([' ', '\t', '>', '|', ','])) && !expects_data(before),
    };
    if !may_open || marks.len() > 3 || inner.starts_with(char::is_whitespace) {
        return None;
    }
    let mut at = 0;
    while at < REACH {
        let c = inner[at..].chars().next().filter(|c| !matches!(c, '#' | ';'))?;
        let closed = inner[at..].strip_prefix(marks);
        if closed.is_some_and(|rest| !rest.starts_with(char::is_alphanumeric)) {
            return Some((marks.len(), marks.len() + at));
        }
        at += c.len_utf8();
        if matches!(similar(c), '"' | '\'') {
            at += quotation(c, &inner[at..]).unwrap_or(0);
        }
    }
    None
}

/// Whether a key or a value can come next. These may contain underscores.
fn expects_data(before: &str) -> bool {
    let near = &before.as_bytes()[before.len().saturating_sub(REACH)..];
    let near = String::from_utf8_lossy(near).to_ascii_lowercase();
    let near = near.trim_end_matches([' ', '\t', '\r', ',', ':']);
    let ends = ["put", "get", "del", "state", "read", "=", "←", "-"];
    ends.iter().any(|end| near.ends_with(end)) || near.ends_with(" on") && near.contains("load")
}

//! Encodes a scenario as the part of a link after the `#`. It only uses characters that mail programs, chats and
//! browsers neither change nor cut off.
//!
//! * Letters, digits, `-` and `=` stand for themselves. A blank becomes `+`, a line end `/`.
//! * A line that starts with a digit is a command. Its `@` is left out.
//! * A point between digits stands for itself, and so do two points before a digit (`10ms..20ms`). Every other point
//!   starts an escape, such as `.t` for `->`. A character without an escape of its own becomes `.x`, its code in
//!   hexadecimal, and `x`.
//! * A link always ends in a letter or digit.
//! * Additional parameters have lines of their own, such as `at=1500ms`. No scenario has such lines.

mod tidy;

use crate::protocol::PROGRAM;
use crate::text::plain::printable;
use crate::{ParseError, Scenario};
use percent_encoding::percent_decode_str;

/// Characters with an escape of their own. In addition, `->` becomes `.t`.
const SIGNS: &[(char, u8)] = &[
    ('.', b'd'),
    ('|', b'b'),
    ('%', b'p'),
    ('"', b'q'),
    ('_', b'u'),
    (',', b'c'),
    (':', b'k'),
    ('?', b'w'),
    ('!', b'e'),
    ('\'', b'a'),
    ('’', b'r'),
    ('/', b's'),
    ('+', b'n'),
];

/// The content of a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Permalink {
    /// The text of the scenario, not parsed yet.
    pub text: String,
    /// Additional parameters, as name and value. A value with a damaged percent escape stays as written.
    pub notes: Vec<(String, String)>,
}

impl Scenario {
    /// Encodes the scenario for the part of a link after the `#`.
    #[must_use]
    pub fn fragment(&self) -> String {
        let lines = self.lines(0);
        let mut written: Vec<_> = lines.iter().map(|line| write(line)).collect();
        if let Some(program) = &self.program {
            written.push(PROGRAM.into());
            written.extend(program.text.lines().map(write_foreign));
        }
        written.join("/")
    }

    /// Parses a scenario text like [`Scenario::parse`], or a [link](Permalink::read) to a scenario.
    ///
    /// # Errors
    /// Returns the first error and its position. For a link, the position refers to the decoded text.
    pub fn parse_text_or_link(text: &str) -> Result<Scenario, ParseError> {
        match Permalink::read(text)? {
            Some(link) => Scenario::parse(&link.text),
            None => Scenario::parse(text),
        }
    }
}

impl Permalink {
    /// Decodes a full address, or only the part after its `#`. Returns `None` if the text is not a link. `%` and two
    /// hexadecimal digits stand for a byte of UTF-8; any other `%` stands for itself. A scenario on one line, such as
    /// `raft%201;servers%203`, is accepted as well. So is a link in brackets, before punctuation, or broken over lines.
    ///
    /// # Errors
    /// Returns the first part that cannot be decoded, and its position.
    pub fn read(text: &str) -> Result<Option<Permalink>, ParseError> {
        let Some(mut fragment) = fragment(text)? else {
            return Ok(None);
        };
        if fragment.starts_with("scenario=") {
            fragment.insert_str(0, "raft+1/"); // people mix up `?scenario=` and `#scenario=`
        }
        let decoded = decode(&protect_notes(&fragment))?;
        let tidied = tidy::without_ending(&decoded);
        if !is_in_signs(&decoded) {
            // A plain scenario may end with punctuation of its own.
            let is_better = tidied != decoded && !is_scenario(&decoded) && is_scenario(tidied);
            return Ok(Some(Permalink::plain(if is_better { tidied } else { &decoded })));
        }
        let as_given = Permalink::from_signs(tidied);
        if !tidied.starts_with("raft+") || !tidied.contains(char::is_whitespace) {
            return as_given.map(Some);
        }
        // A browser turns a line end into a blank. But a person may type blanks into a link, too. Only programs write its length.
        let is_typed_well = as_given.as_ref().is_ok_and(|link| is_scenario(&link.text));
        match Permalink::from_signs(&tidied.replace(char::is_whitespace, "")) {
            Ok(joined) if joined.note("length").is_some() && joined.is_whole() => Ok(Some(joined)),
            Ok(joined) if !is_typed_well && is_scenario(&joined.text) => Ok(Some(joined)),
            _ => as_given.map(Some),
        }
    }

    fn plain(text: &str) -> Permalink {
        Permalink {
            text: text.into(),
            notes: Vec::new(),
        }
    }

    fn from_signs(decoded: &str) -> Result<Permalink, ParseError> {
        let mut link = Permalink::plain("");
        for line in decoded.split('/') {
            if let Some((name, value)) = note(line) {
                link.notes.push((name.into(), value.into()));
                continue;
            }
            if !link.text.is_empty() {
                link.text.push('\n');
            }
            if line.starts_with(|c: char| c.is_ascii_digit()) {
                link.text.push('@');
            }
            read(line, &mut link.text)?;
        }
        Ok(link)
    }

    /// False if the text has another length than the link says: then somebody has cut it off or changed it. Older links say no length,
    /// and that of a packed link is checked when it is unpacked.
    #[must_use]
    pub fn is_whole(&self) -> bool {
        let length = self.note("length").filter(|_| self.note("deflate").is_none());
        length.is_none_or(|length| length.parse() == Ok(self.text.len()))
    }

    /// The additional parameter with this name.
    #[must_use]
    pub fn note(&self, name: &str) -> Option<&str> {
        let found = self.notes.iter().find(|(one, _)| one == name);
        found.map(|(_, value)| value.as_str())
    }
}

fn is_scenario(text: &str) -> bool {
    Scenario::parse(text).is_ok()
}

/// Encodes a line of a scenario.
fn write(line: &str) -> String {
    let is_command = line.starts_with('@') && line[1..].starts_with(|c: char| c.is_ascii_digit());
    write_characters(if is_command { &line[1..] } else { line })
}

/// Encodes a line of a program. If it would look like a command or an additional parameter, its first character gets an escape.
fn write_foreign(line: &str) -> String {
    let written = write_characters(line);
    match line.chars().next() {
        Some(first) if first.is_ascii_digit() || note(&written).is_some() => {
            let rest = write_characters(&line[first.len_utf8()..]);
            format!(".x{:x}x{rest}", u32::from(first))
        }
        _ => written,
    }
}

fn write_characters(line: &str) -> String {
    let mut written = String::new();
    let mut rest = line;
    let is_digit = |text: &str| text.starts_with(|c: char| c.is_ascii_digit());
    while let Some(c) = rest.chars().next() {
        let behind = &rest[c.len_utf8()..];
        let is_last = behind.is_empty();
        let length = match c {
            _ if c.is_ascii_alphanumeric() => push(&mut written, rest, 1),
            '-' if behind.starts_with('>') => {
                written.push_str(".t");
                2
            }
            '-' | '=' if !is_last => push(&mut written, rest, 1),
            '.' if is_digit(behind) => push(&mut written, rest, 1),
            '.' if behind.starts_with('.') && is_digit(&behind[1..]) => push(&mut written, rest, 2),
            ' ' => {
                written.push('+');
                1
            }
            _ => {
                match SIGNS.iter().find(|(one, _)| *one == c) {
                    Some((_, sign)) => written.extend(['.', char::from(*sign)]),
                    None => written.push_str(&format!(".x{:x}x", u32::from(c))),
                }
                c.len_utf8()
            }
        };
        rest = &rest[length..];
    }
    written
}

fn push(written: &mut String, rest: &str, length: usize) -> usize {
    written.push_str(&rest[..length]);
    length
}

/// Decodes a line.
fn read(line: &str, text: &mut String) -> Result<(), ParseError> {
    let mut rest = line;
    while let Some(c) = rest.chars().next() {
        let behind = &rest[c.len_utf8()..];
        let next = behind.bytes().next();
        let mut length = c.len_utf8();
        match (c, next) {
            ('+', _) => text.push(' '),
            ('.', Some(b'.')) => {
                text.push_str("..");
                length = 2;
            }
            ('.', Some(b't')) => {
                text.push_str("->");
                length = 2;
            }
            ('.', Some(b'x')) => {
                let digits = behind[1..].split('x').next().unwrap_or_default();
                let ends = behind[1..].len() > digits.len();
                let number = u32::from_str_radix(digits, 16).ok().and_then(char::from_u32);
                match number {
                    Some(character) if ends => text.push(character),
                    _ => return Err(unknown(text, 'x')),
                }
                length = 3 + digits.len();
            }
            ('.', Some(sign)) if !sign.is_ascii_digit() => {
                let Some((character, _)) = SIGNS.iter().find(|(_, one)| *one == sign) else {
                    return Err(unknown(text, behind.chars().next().unwrap_or_default()));
                };
                text.push(*character);
                length = 2;
            }
            _ => text.push(c),
        }
        rest = &rest[length..];
    }
    Ok(())
}

fn unknown(text: &str, sign: char) -> ParseError {
    error(
        text,
        text.len(),
        &format!(".{}", printable(sign)),
        "a known escape after the dot, such as .t for -> or .q for a quotation mark",
    )
}

/// Whether the text uses the encoding of links. Otherwise it is a plain scenario text.
fn is_in_signs(decoded: &str) -> bool {
    let Some(behind) = decoded.strip_prefix("raft") else {
        return false;
    };
    let version = behind.trim_start_matches([' ', '+']);
    let end = version.trim_start_matches(|c: char| c.is_ascii_digit());
    behind.starts_with('+') || (end.len() < version.len() && end.starts_with('/'))
}

/// Parses the line as an additional parameter, if it is one.
fn note(line: &str) -> Option<(&str, &str)> {
    let (name, value) = line.split_once('=')?;
    let is_name = !name.is_empty() && name.bytes().all(|b| b.is_ascii_lowercase());
    is_name.then_some((name, value))
}

/// The part of a link after the `#`. `None` if the text is not a link.
fn fragment(text: &str) -> Result<Option<String>, ParseError> {
    let text = tidy::without_opening(text.trim());
    let rejoined = tidy::rejoined(text);
    let line = rejoined.as_deref().unwrap_or(text);
    if line.contains('\n') {
        return Ok(None); // a comment in a scenario may mention a link
    }
    if is_address(line) {
        let (_, fragment) = line
            .split_once('#')
            .ok_or_else(|| error(line, line.len(), "", "a # and a scenario at the end of the URL"))?;
        return Ok(Some(fragment.into()));
    }
    let fragment = line.strip_prefix('#').unwrap_or(line);
    let begins = |start: &&str| fragment.starts_with(start);
    let is_link = ["raft%20", "raft+", "raft%2B", "scenario="].iter().any(begins)
        || (fragment != line && fragment.starts_with("raft "));
    Ok(is_link.then(|| fragment.into()))
}

/// Whether the text starts like an address, for example with `https://`. A title may also contain an address.
fn is_address(line: &str) -> bool {
    let scheme = line.split_once(':');
    scheme.is_some_and(|(scheme, rest)| {
        rest.starts_with("//")
            && scheme
                .chars()
                .all(|c| c.is_ascii_alphanumeric() || "+-.".contains(c))
    })
}

/// Escapes the percent signs in damaged parameters, so that [`decode`] does not refuse the whole link.
fn protect_notes(fragment: &str) -> String {
    let mut lines = fragment.split('/');
    let mut protected = String::from(lines.next().unwrap_or_default());
    let has_notes = decode(&protected).is_ok_and(|first| is_in_signs(&(first + "/")));
    for line in lines {
        protected.push('/');
        match note(line) {
            Some((_, value)) if has_notes && decode(value).is_err() => {
                protected.push_str(&line.replace('%', "%25"));
            }
            _ => protected.push_str(line),
        }
    }
    protected
}

/// Decodes percent escapes.
fn decode(fragment: &str) -> Result<String, ParseError> {
    String::from_utf8(percent_decode_str(fragment).collect()).map_err(|wrong| {
        let (good, bad) = wrong.as_bytes().split_at(wrong.utf8_error().valid_up_to());
        let good = String::from_utf8_lossy(good);
        error(
            &good,
            good.len(),
            &format!("%{:02X}", bad[0]),
            "valid UTF-8 after the percent signs",
        )
    })
}

/// The error at byte `at` of a text.
fn error(text: &str, at: usize, found: &str, expected: &str) -> ParseError {
    let before = &text[..at];
    let line = before.rsplit('\n').next().unwrap_or_default();
    let number = |n: usize| u32::try_from(n).unwrap_or(u32::MAX);
    ParseError {
        line: number(before.matches('\n').count() + 1),
        column: number(line.chars().count() + 1),
        found: found.into(),
        expected: expected.into(),
        nearest: None,
        correction: None,
        manual: None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "raft 1;title Über 100%25 und_so ..;servers 3;set latency S1->S2 1.5ms..20ms;@1ms say \"a; b # c/d + e\";@2ms partition S1 | S2;@3ms C1 put x=a-;expect state x=a-";

    fn refusal(text: &str) -> String {
        Scenario::parse_text_or_link(text).unwrap_err().to_string()
    }

    #[test]
    fn a_link_can_be_read_with_or_without_its_address() {
        let scenario = Scenario::parse(TEXT).unwrap();
        let fragment = scenario.fragment();
        for text in [
            fragment.clone(),
            format!("#{fragment}"),
            format!("  https://example.org/raft?theme=dark#{fragment}\n"),
            format!("{fragment}/at=15ms/view=logs"),
            fragment.replace('+', "%20"),
            fragment
                .replace('+', "%2B")
                .replace('/', "%2F")
                .replace('=', "%3D"),
            format!("#{}", fragment.replace('+', " ")),
            format!("#{}", scenario.one_line().replace('%', "%25").replace(' ', "%20")),
            scenario.one_line(),
            scenario.to_string(),
        ] {
            assert_eq!(
                Scenario::parse_text_or_link(&text).as_ref(),
                Ok(&scenario),
                "{text}"
            );
        }
    }

    #[test]
    fn a_link_opens_as_it_arrives_in_a_mail_or_a_sentence() {
        let opened = |text: &str| {
            let link = Permalink::read(text).ok()??;
            Some((Scenario::parse(&link.text).ok()?, link.notes))
        };
        for clean in [
            "https://example.org/#raft+1/servers+3/1000ms+end",
            "https://example.org/#raft+1/length=28/servers+3/1000ms+end/view=stage",
            "https://example.org/#raft+1/deflate=K0pMK1E-/length=7",
            "https://example.org/#raft%201;servers%203;@1000ms%20end",
        ] {
            assert!(opened(clean).is_some());
            let mut arrivals = Vec::new();
            for after in [
                ".",
                ").",
                ",",
                "!?",
                "?utm_source=x",
                "&fbclid=a-b&c=d).",
                "%3E",
                "%22.",
            ] {
                arrivals.push(format!("{clean}{after}"));
            }
            for (before, after) in [
                ("<", ">"),
                ("<", ">."),
                ("(", ")"),
                ("\"", "\""),
                ("[a run](", ")."),
            ] {
                arrivals.push(format!("{before}{clean}{after}"));
            }
            for at in 1..clean.len() {
                let (first, second) = clean.split_at(at);
                arrivals.push(format!("{first}\r\n{second}"));
                arrivals.push(format!("> <{first}\n> {second}>"));
            }
            for text in arrivals {
                assert_eq!(opened(&text), opened(clean), "{text}");
            }
        }
    }

    #[test]
    fn a_line_end_that_a_browser_made_a_blank_is_removed() {
        let clean = "#raft+1/length=26/title+abc/servers+3/view=stage";
        for at in "#raft+".len()..clean.len() {
            let broken = format!("{}%20{}", &clean[..at], &clean[at..]);
            assert_eq!(Permalink::read(&broken), Permalink::read(clean), "{broken}");
        }
        let text_of = |link| Permalink::read(link).unwrap().unwrap().text;
        assert_eq!(text_of("#raft+1/1000%20ms+e%20nd"), "raft 1\n@1000ms end");
        assert_eq!(text_of("#raft+1/title a b"), "raft 1\ntitle a b");
    }

    #[test]
    fn punctuation_that_belongs_to_a_typed_scenario_stays() {
        for text in ["raft 1;title Why (not)?", "raft 1;@1s say \"Is it?x=1\""] {
            assert_eq!(
                Scenario::parse_text_or_link(&format!("#{text}")),
                Scenario::parse(text)
            );
        }
        assert_eq!(
            Scenario::parse_text_or_link("#raft+1/1s+say+\"Hi!\"."),
            Scenario::parse("raft 1;@1s say \"Hi!\"")
        );
    }

    #[test]
    fn a_link_uses_only_safe_characters_and_ends_in_a_letter_or_digit() {
        let fragment = Scenario::parse(TEXT).unwrap().fragment();
        assert_eq!(
            fragment,
            "raft+1/title+.xdcxber+100.p25+und.uso+.d.d/servers+3/clients+1/seed+1/set+latency+S1.tS2+1500us..20ms\
             /1ms+say+.qa.x3bx+b+.x23x+c.sd+.n+e.q/2ms+partition+S1+.b+S2/3ms+C1+put+x=a.x2dx/expect+state+x=a.x2dx"
        );
        assert!(
            fragment
                .bytes()
                .all(|b| b.is_ascii_alphanumeric() || b"+-./=".contains(&b))
        );
        assert!(fragment.ends_with(|c: char| c.is_ascii_alphanumeric()));
    }

    #[test]
    fn link_parameters_are_not_part_of_the_scenario() {
        let link = Permalink::read("#raft+1/at=1500ms/1s+crash+S1/view=logs/is=0123abcd")
            .unwrap()
            .unwrap();
        assert_eq!(link.text, "raft 1\n@1s crash S1");
        assert_eq!(link.note("at"), Some("1500ms"));
        assert_eq!(link.note("is"), Some("0123abcd"));
        assert_eq!(link.note("as"), None);
    }

    #[test]
    fn a_parameter_arrives_as_written_even_if_it_is_damaged() {
        for value in ["a._-~b", "%FF", "%C3", "%z", "%", ""] {
            for (lines, text) in [("", "raft 1"), ("/length=16/servers+3", "raft 1\nservers 3")] {
                let link = Permalink::read(&format!("#raft+1/at=%FF{lines}/select={value}"))
                    .unwrap()
                    .unwrap();
                assert_eq!((&*link.text, link.note("select")), (text, Some(value)));
            }
        }
    }

    #[test]
    fn what_a_person_types_into_an_address_is_read_too() {
        let typed = "https://example.org/#raft 1;set%20loss 10%;set duplicate 5%%20;@1s%20end";
        let meant = "raft 1;set loss 10%;set duplicate 5% ;@1s end";
        assert_eq!(
            Scenario::parse_text_or_link(typed).unwrap(),
            Scenario::parse(meant).unwrap()
        );
    }

    /// Found by the fuzzer.
    #[test]
    fn the_title_of_a_link_may_hold_an_address() {
        let scenario = Scenario::parse("raft 1;title See https://@example.org").unwrap();
        assert_eq!(
            Scenario::parse_text_or_link(&scenario.fragment()).as_ref(),
            Ok(&scenario)
        );
    }

    #[test]
    fn a_text_that_mentions_a_link_is_not_a_link() {
        for text in [
            "# see https://example.org/#raft%201\nraft 1",
            "raft 1;title http://a/b",
            "raft 1;title http://a/b#c",
            "raft 1;title 50%ab",
        ] {
            assert_eq!(
                Scenario::parse_text_or_link(text),
                Scenario::parse(text),
                "{text}"
            );
        }
    }

    #[test]
    fn mistakes_in_a_link_are_explained() {
        assert_eq!(
            refusal("https://example.org/"),
            "line 1, column 21: found nothing, expected a # and a scenario at the end of the URL"
        );
        assert_eq!(
            refusal("raft%201;title%20%C3%9C%FF"),
            "line 1, column 15: found \"%FF\", expected valid UTF-8 after the percent signs"
        );
        assert_eq!(
            refusal("#raft+1/1ms+crahs+S1"),
            Scenario::parse("raft 1\n@1ms crahs S1").unwrap_err().to_string()
        );
        assert_eq!(
            refusal("#raft+1/title+a.yb"),
            "line 2, column 8: found \".y\", expected a known escape after the dot, such as .t for -> or .q for a quotation mark"
        );
        for broken in [".x", ".xx", ".x110000x", ".xd800x", ".x41"] {
            assert!(refusal(&format!("#raft+1/title+{broken}")).contains("found \".x\""));
        }
        assert_eq!(
            refusal("https://example.org/#"),
            Scenario::parse("").unwrap_err().to_string()
        );
    }
}

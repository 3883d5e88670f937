//! Writes the settings to the tables of `docs/SCENARIO.md`, and to the grammar in `docs/scenario.ebnf`.

use crate::kind::Form;
use crate::scope::Scopes;
use crate::setting::{Row, rows};
use raft_trace::Protocol;

/// The manual with new tables of the settings.
pub(crate) fn manual(page: &str) -> String {
    let (before, chapter) = page.split_at(page.find("\n## Settings").expect("a chapter about settings"));
    let settings = tables() + &protocols();
    before.to_owned() + &with_part(chapter, "\n### ", "\n## Rules", &settings)
}

/// The grammar with a new rule for the settings.
pub(crate) fn grammar(rules: &str) -> String {
    with_part(rules, "\nset       = ", "\ncommand   = ", &alternatives())
}

/// Replaces what stands between the first `start` and the next `end`, with the start.
fn with_part(text: &str, start: &str, end: &str, part: &str) -> String {
    let from = text.find(start).expect("the start of the part");
    let to = from + text[from..].find(end).expect("the end of the part");
    format!("{}{part}{}", &text[..from], &text[to..])
}

/// Says which settings each protocol has.
fn protocols() -> String {
    let words = |protocol| {
        let rows = rows().into_iter().filter(|row| row.protocol == protocol);
        let words: Vec<String> = rows.map(|row| format!("`{}`", row.word)).collect();
        words.join(", ")
    };
    let (own, shared) = (words(Some(Protocol::TwoPhaseCommit)), words(None));
    let sentences = format!(
        "Only [two-phase commit](#two-phase-commit) has these: {own}. It shares these with Raft: {shared}."
    );
    format!("\n### In each protocol\n\n{sentences}\n")
}

/// A table for each group of settings.
fn tables() -> String {
    let mut groups: Vec<(&str, String)> = Vec::new();
    for row in rows() {
        let line = line(&row);
        match groups.iter_mut().find(|(name, _)| *name == row.group) {
            Some((_, lines)) => lines.push_str(&line),
            None => groups.push((row.group, line)),
        }
    }
    let tables = groups.into_iter().map(|(name, lines)| {
        let (first, rest) = name.split_at(1);
        let head = "| setting | meaning | values | default |\n|---|---|---|---|";
        format!("\n### {}{rest}\n\n{head}\n{lines}", first.to_uppercase())
    });
    tables.collect()
}

/// A line of such a table.
fn line(row: &Row) -> String {
    let values: Vec<String> = row.form.1.iter().map(|value| brief(value)).collect();
    let mut meaning = [row.sentence, row.more]
        .join(" ")
        .replace('’', "'")
        .replace(['“', '”'], "`");
    let (form, values) = match (row.form.0, &values[..]) {
        ("choice", words) => {
            for word in words {
                meaning = meaning.replace(&format!("{word}: "), &format!("`{word}`: "));
            }
            ("WORD".to_owned(), format!("`{}`", words.join("`, `")))
        }
        (_, [least, most, word @ ..]) => {
            let word: String = word.iter().map(|word| format!(", or `{word}`")).collect();
            (
                symbol(row).replace("[ \"-\" ] ", "").to_uppercase(),
                format!("{least} to {most}{word}"),
            )
        }
        _ => unreachable!("a kind has a least and a greatest value"),
    };
    let scope = match row.scopes {
        None => "",
        Some(Scopes::Links | Scopes::LinksOrRegions) => " [LINK]",
        Some(Scopes::Servers) => " [SERVER]",
        Some(Scopes::OneServer) => " SERVER",
    };
    let (word, meaning, initial) = (row.word, meaning.trim_end(), brief(&row.initial));
    format!("| `{word}{scope} {form}` | {meaning} | {values} | {initial} |\n")
}

/// What the grammar calls the value of a setting.
fn symbol(row: &Row) -> &'static str {
    match (row.form.0, row.scopes) {
        ("range", Some(_)) if row.group != "timing" => "delay",
        ("drift", _) => "[ \"-\" ] share",
        (kind, _) => kind,
    }
}

/// What the grammar has between the word of a setting and its value.
fn scope(row: &Row) -> &'static str {
    match row.scopes {
        None => "",
        Some(Scopes::Links | Scopes::LinksOrRegions) => "[ links | side ]",
        Some(Scopes::Servers) => "[ servers ]",
        Some(Scopes::OneServer) => "servers",
    }
}

/// What can follow `set`, one setting a line.
fn alternatives() -> String {
    let lines = rows().into_iter().map(|row| {
        let Form(kind, values) = &row.form;
        let quoted = |values: &[String]| {
            values
                .iter()
                .map(|value| format!(" | \"{value}\""))
                .collect::<String>()
        };
        let value = match (*kind, &values[..]) {
            ("choice", words) => format!("( {} )", &quoted(words)[3..]),
            (_, [_, _, word @ ..]) if !word.is_empty() => format!("( {}{} )", symbol(&row), quoted(word)),
            _ => symbol(&row).to_owned(),
        };
        format!("\"{}\" {} {value}", row.word, scope(&row)).replace("  ", " ")
    });
    let lines: Vec<String> = lines.collect();
    format!("\nset       = {} ;", lines.join("\n          | "))
}

/// A value with a larger unit if that is exact: `2s` for `2000ms`.
pub(crate) fn brief(value: &str) -> String {
    let larger = [
        ("ms", 1_000, "s"),
        ("s", 3_600, "h"),
        ("kB/s", 1_000, "MB/s"),
        ("ppm", 10_000, "%"),
    ];
    let (number, unit) = value.split_at(value.find(|c: char| !c.is_ascii_digit()).unwrap_or(value.len()));
    let found = larger.iter().find(|(small, ..)| *small == unit);
    match (found, number.parse::<u64>()) {
        (Some((_, 10_000, large)), Ok(0)) => format!("0{large}"),
        (Some((_, many, large)), Ok(n)) if n > 0 && n % many == 0 => brief(&format!("{}{large}", n / many)),
        _ => value.to_owned(),
    }
}

//! Writes the header lines for servers that a text uses without having them.

use super::split::{SplitStatement, SplitText};
use crate::text::values::is_endpoint;
use crate::{Correction, ParseError, TextRange, WordKind};

/// The smallest cluster that survives a crash.
const USUAL_SIZE: usize = 3;

/// These commands need a spare server.
const ADDING: [&str; 3] = ["add", "learner", "join"];

/// The `servers` line, and the `voters` line if a server is added later. `wrong` has the positions of the statements with errors.
pub(super) fn missing_servers(
    split: &SplitText<'_>,
    wrong: &[usize],
    error: &ParseError,
) -> Option<Correction> {
    if !error.expected.starts_with("a server (") {
        return None;
    }
    let (used, spare) = unknown_names(split, wrong);
    if !used.contains(&&*error.found) && !spare.contains(&&*error.found) {
        return None;
    }
    let line = split.header_line("servers");
    let (servers, voters) = if spare.iter().any(|name| is_endpoint(name)) {
        let highest = spare
            .iter()
            .filter_map(|name| name.get(1..)?.parse::<u32>().ok())
            .max()?;
        (highest.to_string(), split.voters as usize)
    } else {
        let mut names = initial_names(split, &used, &spare, line.is_some())?;
        let voters = names.len();
        names.extend(spare.iter().map(|name| (*name).to_owned()));
        (names.join(" "), voters)
    };
    let mut text = format!("servers {servers}");
    if !spare.is_empty() && split.header_line("voters").is_none() {
        text += &format!("\nvoters {voters}");
    }
    if let Some(line) = line {
        let range = split.range_of(line.trimmed());
        return Some(Correction { range, text });
    }
    let first = split
        .statements
        .iter()
        .find(|one| !matches!(one.words.keyword, "raft" | "title"))?;
    let from = start_of(split, first);
    Some(Correction {
        range: TextRange { from, to: from },
        text: text + "\n",
    })
}

/// The `D` of `add server D`, if the header lacks it. No single correction helps, because two lines must change.
pub(super) fn undeclared_spare<'a>(split: &SplitText<'_>, statement: &SplitStatement<'a>) -> Option<&'a str> {
    let words = &statement.words;
    let [_, .., (noun, _), (name, _)] = words.all[..] else {
        return None;
    };
    let is_added = ADDING.contains(&words.keyword) && matches!(noun, "server" | "node");
    (is_added && looks_like_name(name) && !split.names.iter().any(|own| own == name)).then_some(name)
}

/// Whether an unknown server has its name from a line such as `#| names: alice, bob`. That field only changes the pictures.
pub(super) fn is_named_by_field(split: &SplitText<'_>, error: &ParseError) -> bool {
    let has_name = |line: &str| {
        let mut words = line.split(|c: char| !c.is_alphanumeric() && !matches!(c, '-' | '_'));
        line.trim_start().starts_with("#|") && words.any(|word| word == error.found)
    };
    let is_unknown_server = error.expected.starts_with("a server (") && !error.found.is_empty();
    is_unknown_server && split.names.is_empty() && split.plain.original.lines().any(has_name)
}

/// The start of a statement's line, so that its list marker stays with it. If another statement precedes it there, its own start.
fn start_of(split: &SplitText<'_>, statement: &SplitStatement<'_>) -> u32 {
    let text = statement.read.text;
    let before = &split.plain.text[..split.plain.offset_of(text)];
    let indentation = &before[before.rfind('\n').map_or(0, |at| at + 1)..];
    split
        .range_of(if indentation.trim().is_empty() {
            indentation
        } else {
            text
        })
        .from
}

/// The words in wrong statements that look like names, in the order of the text: those that are used, and those that are added first.
fn unknown_names<'a>(split: &SplitText<'a>, wrong: &[usize]) -> (Vec<&'a str>, Vec<&'a str>) {
    let (mut used, mut spare) = (Vec::new(), Vec::new());
    for (position, SplitStatement { words, .. }) in split.statements.iter().enumerate() {
        if !wrong.contains(&position) {
            continue;
        }
        for (n, &(word, kind)) in words.all.iter().enumerate() {
            if !matches!(kind, WordKind::Other | WordKind::Name) || words.data.contains(&word) {
                continue;
            }
            let is_added = ADDING.contains(&words.keyword) && n == words.body + 1;
            for name in word.split(|c: char| !c.is_alphanumeric()) {
                let is_known = used.contains(&name)
                    || spare.contains(&name)
                    || split.names.iter().any(|own| own == name);
                if is_known || !is_added && is_endpoint(name) || !looks_like_name(name) {
                    continue;
                }
                if is_added { &mut spare } else { &mut used }.push(name);
            }
        }
    }
    (used, spare)
}

/// `A`, `a`, `Oslo` and `甲` do, but `everything` and `AppendEntries` do not.
fn looks_like_name(word: &str) -> bool {
    let mut letters = word.chars();
    let first = letters.next().filter(|c| c.is_alphabetic());
    let is_short = letters.as_str().is_empty();
    first.is_some_and(|first| is_short || !first.is_lowercase() && !letters.any(char::is_uppercase))
}

/// The servers that form the cluster at first. `None` if the text does not tell.
fn initial_names(
    split: &SplitText<'_>,
    used: &[&str],
    spare: &[&str],
    has_count: bool,
) -> Option<Vec<String>> {
    if !split.names.is_empty() {
        // Any other unknown name is more likely a typo than a further server.
        return used.is_empty().then(|| split.names.to_vec());
    }
    let size = if has_count {
        split.servers as usize
    } else {
        USUAL_SIZE
    };
    let letters = ["A", "B", "C", "D", "E", "F", "G", "H", "I"];
    let position = |name: &&str| {
        letters
            .iter()
            .position(|letter| letter.eq_ignore_ascii_case(name))
    };
    let mut names: Vec<&str> = match used.iter().map(position).collect::<Option<Vec<_>>>() {
        Some(positions) => letters[..positions.into_iter().max().map_or(0, |last| last + 1)].to_vec(),
        None => used.to_vec(),
    };
    names.retain(|name| !spare.contains(name));
    for letter in letters {
        if names.len() < size && !names.contains(&letter) && !spare.contains(&letter) {
            names.push(letter);
        }
    }
    (!has_count || names.len() == size).then(|| names.into_iter().map(str::to_owned).collect())
}

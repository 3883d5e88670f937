//! Names and lists in sentences.

use raft_core::NodeId;

/// How messages call a server with this name.
pub(crate) fn label(name: &str) -> String {
    let is_number = name.bytes().all(|byte| byte.is_ascii_digit());
    if is_number {
        format!("S{name}")
    } else {
        name.into()
    }
}

/// A command as a part of a sentence.
pub(crate) fn quoted(command: &str) -> String {
    format!("`{}`", command.replace('`', "'"))
}

/// Replaces `S1`, `S2` … in a sentence by other names. What it quotes stays as it is.
pub(crate) fn renamed(sentence: &str, name_of: impl Fn(NodeId) -> String) -> String {
    let mut is_quoted = false;
    let words = sentence.split_inclusive(|c: char| !c.is_ascii_alphanumeric());
    let renamed = words.map(|word| {
        let name = word.trim_end_matches(|c: char| !c.is_ascii_alphanumeric());
        let id = name.strip_prefix('S').and_then(|id| id.parse().ok());
        let id = id.filter(|_| !is_quoted);
        is_quoted ^= word.ends_with('`');
        id.map_or_else(|| word.into(), |id| name_of(NodeId(id)) + &word[name.len()..])
    });
    renamed.collect()
}

/// `S1, S2 and S3`
pub(crate) fn listed(items: impl IntoIterator<Item = impl ToString>) -> String {
    let mut items: Vec<String> = items.into_iter().map(|item| item.to_string()).collect();
    match items.pop() {
        Some(last) if !items.is_empty() => format!("{} and {last}", items.join(", ")),
        last => last.unwrap_or_default(),
    }
}

/// `1 line`, `2 lines`
pub(crate) fn counted(count: u64, thing: &str) -> String {
    match (count, thing.strip_suffix('y')) {
        (1, _) => format!("1 {thing}"),
        (_, Some(stem)) => format!("{count} {stem}ies"),
        (_, None) => format!("{count} {thing}s"),
    }
}

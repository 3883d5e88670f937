//! Removes what mail programs, chats and sentences add to a link on its way.

/// What may stand directly before a link.
const OPENERS: [char; 9] = ['<', '(', '"', '\'', '`', '“', '‘', '«', '*'];
/// What may stand directly after a link.
const CLOSERS: [char; 16] = [
    '.', ',', ';', ':', '!', '?', ')', ']', '>', '\'', '`', '”', '’', '»', '*', '…',
];

/// What stands before each line of a quoted mail.
const QUOTING: [char; 3] = ['>', ' ', '\t'];

/// The text from where a link would begin: after a bracket, or after the words of a link in Markdown.
pub(super) fn without_opening(text: &str) -> &str {
    let text = text.trim_start_matches(QUOTING);
    let target = text.strip_prefix('[').and_then(|rest| rest.split_once("]("));
    target
        .map_or(text, |(_, address)| address)
        .trim_start_matches(OPENERS)
}

/// A text that was broken over lines, perhaps in a quoted mail, as one line. `None` if a line has several words.
pub(super) fn rejoined(text: &str) -> Option<String> {
    let parts = text
        .lines()
        .map(|line| line.trim_start_matches(QUOTING).trim_end());
    let whole: String = parts.collect();
    (!whole.contains(char::is_whitespace)).then_some(whole)
}

/// The link without the punctuation that follows it, and without parameters such as `?utm_source=x`.
pub(super) fn without_ending(link: &str) -> &str {
    let mut separators = link.match_indices(['?', '&']).map(|(at, _)| at);
    let end = separators.find(|at| is_parameter(&link[at + 1..]));
    let link = link[..end.unwrap_or(link.len())].trim_end_matches(CLOSERS);
    match link.strip_suffix('"') {
        // The quotation marks of a caption come in pairs.
        Some(rest) if rest.matches('"').count() % 2 == 0 => rest.trim_end_matches(CLOSERS),
        _ => link,
    }
}

fn is_parameter(text: &str) -> bool {
    let after_name = text.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || c == '_');
    after_name.len() < text.len() && after_name.starts_with('=')
}

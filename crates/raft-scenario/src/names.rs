//! Writes the author's names for the servers, from a line such as `servers A B C`.

use crate::Scenario;

/// A key or a value follows these words. It may look like a server.
pub(crate) const BEFORE_DATA: [&str; 5] = ["get", "del", "read", "reads", "no-state"];

impl Scenario {
    /// A line of the scenario or a sentence about it, with the author's names in place of S1, S2 and so on. Keys, values and quoted text
    /// stay as they are.
    #[must_use]
    pub fn with_names(&self, text: &str) -> String {
        if self.names.is_empty() {
            return text.to_owned();
        }
        if let (Some(first), Some(last)) = (text.find('"'), text.rfind('"')) {
            return self.with_names(&text[..first])
                + &text[first..=last]
                + &self.with_names(&text[last + 1..]);
        }
        let mut named = String::new();
        let (mut previous, mut is_load) = ("", false);
        for word in text.split_inclusive(' ') {
            if word.contains('=') || BEFORE_DATA.contains(&previous) || is_load && previous == "on" {
                named.push_str(word);
            } else {
                self.push_with_names(word, &mut named);
            }
            previous = word.trim_matches(['(', ' ']);
            is_load |= previous == "load";
        }
        named
    }

    /// Replaces the servers in a word such as `S1->S2` or `S1’s`.
    fn push_with_names(&self, word: &str, named: &mut String) {
        let mut rest = word;
        while let Some(first) = rest.chars().next() {
            // A dash belongs to the name of a region, unless it begins an arrow.
            let part = rest.split("->").next().unwrap_or(rest);
            let length = match first.is_ascii_alphanumeric() {
                true => part
                    .find(|c: char| !c.is_ascii_alphanumeric() && c != '-')
                    .unwrap_or(part.len()),
                false => first.len_utf8(),
            };
            let (part, behind) = rest.split_at(length);
            let number = part
                .strip_prefix('S')
                .and_then(|digits| digits.parse::<usize>().ok());
            let name = number.and_then(|number| self.names.get(number.wrapping_sub(1)));
            named.push_str(name.map_or(part, String::as_str));
            rest = behind;
        }
    }
}

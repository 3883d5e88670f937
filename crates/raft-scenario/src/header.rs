//! The header: the lines before the first command or expectation. They can stand in any order. The parser reads each after those that it
//! depends on.

use crate::ParseError;
use crate::cursor::Cursor;
use crate::parse::{LINES, Parser, names};

/// The lines that others depend on, in the order of reading: each with its first word, and for `vary` with its second one. All other lines
/// follow in the order of the text.
const READ_FIRST: &[(&str, &str)] = &[
    ("protocol", ""),
    ("servers", ""),
    ("clients", ""),
    ("vary", "servers"),
    ("vary", "clients"),
    ("voters", ""),
    ("begin", ""),
    ("region", ""),
    ("vary", "protocol"),
    ("vary", "voters"),
];

impl<'a> Parser<'a> {
    /// Calls `read` at the start of each line of the header. Afterwards the cursor is behind the header.
    pub(crate) fn header(
        &mut self,
        read: &mut dyn FnMut(&mut Parser<'a>) -> Result<(), ParseError>,
    ) -> Result<(), ParseError> {
        let (mut lines, mut varied) = (Vec::new(), Vec::new());
        let mut ahead = self.cursor.clone();
        while ahead.next_line()
            && let Some((word, rank)) = kind(ahead.clone())
        {
            lines.push((rank, ahead.clone()));
            if word == "vary" {
                varied.push(rank);
            }
            ahead.rest_of_line();
            self.cursor = ahead.clone();
        }
        let behind = self.cursor.clone();
        for rank in 0..=READ_FIRST.len() {
            for (_, line) in lines.iter().filter(|(own, _)| *own == rank) {
                self.cursor = line.clone();
                read(self)?;
            }
        }
        self.cursor = behind;
        // The results of an experiment follow the order in which its author wrote the two `vary` lines.
        if let Some(experiment) = &mut self.scenario.experiment
            && !varied.is_sorted()
        {
            experiment.vary.reverse();
        }
        Ok(())
    }
}

/// The first word of a line of the header, and its place in the order of reading. `None` for any other line.
fn kind(mut line: Cursor<'_>) -> Option<(&'static str, usize)> {
    let words = names(LINES);
    let word = words[line.name(&words)?];
    let is_it = |(first, second): &(&str, &str)| {
        *first == word && (second.is_empty() || line.clone().name(&[second]).is_some())
    };
    let rank = READ_FIRST.iter().position(is_it).unwrap_or(READ_FIRST.len());
    (word != "expect").then_some((word, rank))
}

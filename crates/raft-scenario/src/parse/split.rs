//! A text that the parser has split into statements and words. Warnings and corrections are worked out from it.

use super::parser::Parser;
use super::statements::ReadStatement;
use super::words::Words;
use crate::text::plain::Plain;
use crate::{Correction, TextRange};

pub(super) struct SplitText<'a> {
    pub(super) plain: &'a Plain<'a>,
    pub(super) statements: Vec<SplitStatement<'a>>,
    pub(super) names: &'a [String],
    pub(super) servers: u32,
    pub(super) voters: u32,
    /// For each byte of the original, and its end: the number of UTF-16 units before it.
    units: Vec<u32>,
}

pub(super) struct SplitStatement<'a> {
    pub(super) read: ReadStatement<'a>,
    pub(super) words: Words<'a>,
}

impl<'a> SplitStatement<'a> {
    /// Its text without the blanks after it.
    pub(super) fn trimmed(&self) -> &'a str {
        self.read.text.trim_end_matches([' ', '\t', '\r'])
    }

    /// Its text without its time or `try`.
    pub(super) fn body(&self) -> &'a str {
        self.words.body_in(self.read.text)
    }
}

impl<'a> SplitText<'a> {
    pub(super) fn new(parser: &Parser<'a>, statements: Vec<SplitStatement<'a>>) -> SplitText<'a> {
        let (mut units, mut count) = (Vec::new(), 0);
        for c in parser.plain.original.chars() {
            units.resize(units.len() + c.len_utf8(), count);
            count += c.len_utf16() as u32;
        }
        units.push(count);
        SplitText {
            plain: parser.plain,
            statements,
            names: parser.cursor.names,
            servers: parser.scenario.servers,
            voters: parser.scenario.voters.unwrap_or(parser.scenario.servers),
            units,
        }
    }

    /// Where a slice of the plain text is in the original.
    pub(super) fn range_of(&self, slice: &str) -> TextRange {
        let bytes = self.plain.origin_of(slice);
        TextRange {
            from: self.units[bytes.start],
            to: self.units[bytes.end],
        }
    }

    /// Gives a statement another body. Its time or its `try` stays.
    pub(super) fn correction_of(&self, statement: &SplitStatement<'_>, body: &str) -> Correction {
        let whole = statement.trimmed();
        let prefix = &whole[..self.plain.offset_of(statement.body()) - self.plain.offset_of(whole)];
        Correction {
            range: self.range_of(whole),
            text: format!("{prefix}{body}"),
        }
    }

    /// The header line with this keyword that is in effect.
    pub(super) fn header_line(&self, keyword: &str) -> Option<&SplitStatement<'a>> {
        let is_it = |one: &&SplitStatement<'_>| one.read.is_header && one.words.keyword == keyword;
        self.statements.iter().rfind(is_it)
    }
}

//! Parses a setting: its word, the link or server for which it is, and its value.

use super::parser::{Parser, names};
use crate::region::BETWEEN;
use crate::scope::Scopes;
use crate::setting::{SETTINGS, Syntax};
use crate::text::cursor::Token;
use crate::text::values::{is_endpoint, is_leader};
use crate::{ParseError, RegionName, Scope, Setting};

impl Parser<'_> {
    /// Parses what follows `set`.
    pub(super) fn setting(&mut self) -> Result<Setting, ParseError> {
        let chosen = self.name("a setting:", &names(SETTINGS))?;
        self.setting_with(&SETTINGS[chosen].1)
    }

    /// Parses what follows the word of a setting.
    pub(super) fn setting_with(&mut self, syntax: &Syntax) -> Result<Setting, ParseError> {
        let scope = match syntax.scopes {
            Some(allowed) => self.scope(allowed)?,
            None => Scope::All,
        };
        (syntax.read)(scope, &mut self.cursor)
    }

    /// Parses the link or server of a setting. In a `vary` line, the one before the first value counts for all values.
    fn scope(&mut self, allowed: Scopes) -> Result<Scope, ParseError> {
        let next = self.cursor.peek();
        let between = next.split_once(BETWEEN).filter(|(a, _)| !is_endpoint(a.text));
        if let Some((a, b)) = between.filter(|_| allowed == Scopes::LinksOrRegions) {
            let (a, b) = (self.known_region(a)?, self.known_region(b)?);
            self.token();
            self.varied.scope = Scope::Regions(a.min(b), a.max(b));
        } else if !self.varied.is_known {
            let word = next.text;
            self.varied.scope = match allowed {
                Scopes::Links | Scopes::LinksOrRegions
                    if word.starts_with(['S', 's', 'C', 'c']) || word.contains("->") =>
                {
                    Scope::Link(self.link()?)
                }
                Scopes::Servers if is_endpoint(word) || is_leader(word) => Scope::Server(self.server()?),
                Scopes::OneServer => Scope::Server(self.server()?),
                _ => Scope::All,
            };
        }
        Ok(self.varied.scope)
    }

    fn known_region(&self, token: Token<'_>) -> Result<RegionName, ParseError> {
        let name = RegionName::new(token.text);
        let is_known = |name: &RegionName| self.scenario.regions.iter().any(|region| region.name == *name);
        name.filter(is_known)
            .ok_or_else(|| token.unexpected("a region that a line such as region europe S1 S2 names"))
    }
}

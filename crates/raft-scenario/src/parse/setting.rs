//! Parses a setting: its word, the link or server for which it is, and its value.

use super::parser::{Parser, examples, names};
use crate::scope::Scopes;
use crate::setting::{SETTINGS, Syntax};
use crate::text::choice::{Examples, LONGEST_LIST, list};
use crate::text::cursor::Token;
use crate::text::values::{Arrow, starts_with_endpoint};
use crate::{ParseError, RegionName, Scope, Setting};

pub(super) const USUAL_SETTINGS: [Examples; 2] = examples(
    "reference/settings.md",
    &[
        "election-timeout",
        "heartbeat",
        "pre-vote",
        "reads",
        "latency",
        "loss",
        "fsync",
    ],
    &["latency", "loss", "fsync"],
);

impl Parser<'_> {
    /// Parses what follows `set`. Returns one setting for each link or server that it names.
    pub(super) fn settings(&mut self) -> Result<Vec<Setting>, ParseError> {
        let (word, syntax) = &SETTINGS[self.name_of_many("a setting:", &names(SETTINGS), &USUAL_SETTINGS)?];
        let scopes = self.scopes(syntax)?;
        let setting = self.value("set", syntax, scopes[0])?;
        let mut rest = self.cursor.clone();
        rest.name(&["on", "for"]);
        let late = rest.token();
        if starts_with_endpoint(late) {
            let example = match syntax.scopes {
                None => return Err(same_for_all(late, "set", &setting)),
                Some(Scopes::Links | Scopes::LinksOrRegions) if Arrow::of(late).is_some() => "S1<->S2",
                Some(_) => "S1",
            };
            let value = setting.value();
            return Err(late.unexpected(format!("the value last, as in \"set {word} {example} {value}\"")));
        }
        Ok(scopes.iter().map(|scope| setting.with_scope(*scope)).collect())
    }

    /// Parses one value of a `vary` line. The link or server before the first value counts for all values.
    pub(super) fn varied_setting(&mut self, syntax: &Syntax) -> Result<Setting, ParseError> {
        let token = self.cursor.peek();
        if let Some(regions) = self.regions(syntax)? {
            self.varied.scope = regions;
        } else if !self.varied.is_known {
            let scopes = self.scopes(syntax)?;
            if let [first, _, _, ..] = scopes[..] {
                return Err(token.unexpected(format!("one server or one direction, such as {first}")));
            }
            if let [first, second] = scopes[..] {
                return Err(token.unexpected(format!(
                    "one server or one direction: write one vary line for {first} and another for {second}"
                )));
            }
            self.varied.scope = scopes[0];
        }
        self.value("vary", syntax, self.varied.scope)
    }

    /// Parses the value of a setting. `keyword` is `set` or `vary`.
    fn value(&mut self, keyword: &str, syntax: &Syntax, scope: Scope) -> Result<Setting, ParseError> {
        let mut ahead = self.cursor.clone();
        let setting = (syntax.read)(scope, &mut self.cursor);
        if setting.is_err() && syntax.scopes.is_none() {
            let first = ahead.peek();
            while starts_with_endpoint(ahead.token()) {
                if let Ok(meant) = (syntax.read)(scope, &mut ahead.clone()) {
                    return Err(same_for_all(first, keyword, &meant));
                }
            }
        }
        setting
    }

    /// Parses what stands between the word of a setting and its value. Returns at least one scope.
    fn scopes(&mut self, syntax: &Syntax) -> Result<Vec<Scope>, ParseError> {
        if let Some(regions) = self.regions(syntax)? {
            return Ok(vec![regions]);
        }
        let mut ahead = self.cursor.clone();
        let next = ahead.token();
        // The last word is the value, even if a region has the same name.
        let is_group = self.is_group(next) && !ahead.comes(&[]);
        let is_named = is_group || starts_with_endpoint(next) || next.text.eq_ignore_ascii_case("all");
        Ok(match syntax.scopes {
            Some(Scopes::Links | Scopes::LinksOrRegions) if Arrow::of(next).is_some() => {
                self.links()?.into_iter().map(Scope::Link).collect()
            }
            Some(Scopes::Links | Scopes::LinksOrRegions) if is_named => {
                self.all_links_of_group()?.into_iter().map(Scope::Link).collect()
            }
            Some(allowed) if is_named || allowed == Scopes::OneServer => {
                let servers = self.targets(Parser::server_group)?;
                servers.into_iter().map(Scope::Server).collect()
            }
            _ => vec![Scope::All],
        })
    }

    /// Parses the optional `europe<->us`.
    fn regions(&mut self, syntax: &Syntax) -> Result<Option<Scope>, ParseError> {
        let both_ways = |arrow: &Arrow| arrow.points_left && arrow.points_right;
        let Some(Arrow {
            left: a, right: b, ..
        }) = Arrow::of(self.cursor.peek()).filter(both_ways)
        else {
            return Ok(None);
        };
        // A region can be named `leader`.
        let is_endpoint = |end| starts_with_endpoint(end) && self.members(end).is_none();
        if is_endpoint(a) || is_endpoint(b) || syntax.scopes != Some(Scopes::LinksOrRegions) {
            return Ok(None);
        }
        let (a, b) = (self.known_region(a)?, self.known_region(b)?);
        self.token();
        Ok(Some(Scope::Regions(a.min(b), a.max(b))))
    }

    /// Improves the error about an unknown first word if that word is a setting, as in `heartbeat 100ms`.
    pub(super) fn suggest_set(&self, error: ParseError) -> ParseError {
        let word = self.cursor.peek_word();
        if error.nearest.is_none() && self.cursor.clone().name(&names(SETTINGS)).is_some() {
            return word.rather("set before a setting", format!("set {}", word.text));
        }
        error
    }

    pub(super) fn known_region(&self, token: Token<'_>) -> Result<RegionName, ParseError> {
        let name = RegionName::new(token.text);
        let is_known = |name: &RegionName| self.scenario.regions.iter().any(|region| region.name == *name);
        name.filter(is_known)
            .ok_or_else(|| token.unexpected("a region that a line such as region europe S1 S2 names"))
    }
}

/// The error that this token limits a setting to one server, although all servers share it.
fn same_for_all(token: Token<'_>, keyword: &str, setting: &Setting) -> ParseError {
    let mut per_server = Vec::new();
    for (word, syntax) in SETTINGS {
        if matches!(syntax.scopes, Some(Scopes::Servers | Scopes::OneServer)) {
            per_server.push(*word);
        }
    }
    per_server.truncate(LONGEST_LIST);
    token.unexpected(format!(
        "only a value, because the whole cluster shares this setting: write \"{keyword} {setting}\". A single server can have its own {}",
        list(&per_server)
    ))
}

//! Parses single tokens: times, ranges, shares, numbers, names, links and keys.

use super::choice::LONGEST_LIST;
use super::cursor::{Cursor, Token};
use super::plain::similar;
use super::quantity::{quantity, split_unit, whole, within};
use super::spelling::{Limit, Name};
use super::units::{RATES, SHARES, TIMES};
use crate::limits;
use crate::nearest::nearest;
use crate::{Delay, LEADER, Link, ParseError, Ppm, Rate};
use raft_core::{Duration, NodeId, Span};
use raft_trace::{ClientId, Endpoint, MessageId};
use std::fmt::Display;
use std::ops::RangeInclusive;

/// Parses a time within a range.
pub(crate) fn time(token: Token<'_>, range: &RangeInclusive<Duration>) -> Result<Duration, ParseError> {
    time_in(token, token.text, range)
}

/// Parses a time that the token has as this text.
fn time_in(token: Token<'_>, text: &str, range: &RangeInclusive<Duration>) -> Result<Duration, ParseError> {
    let expected = format!("a time {}", from_to(Limit(*range.start()), Limit(*range.end())));
    within(token, text, TIMES, range.start().0..=range.end().0, expected).map(Duration)
}

/// Parses `150ms..300ms`, or a single time for both ends.
pub(crate) fn span(token: Token<'_>, range: &RangeInclusive<Duration>) -> Result<Span, ParseError> {
    let Some((min, max)) = token.split_range() else {
        return Ok(Span::exactly(time(token, range)?));
    };
    let end = max.text;
    // In `150-300ms` the unit belongs to both numbers. `1m30s` has no single unit to share.
    let unit = end.trim_start_matches(|c: char| !c.is_ascii_alphabetic());
    let start = match split_unit(min.text).1.is_empty() && !unit.contains(|c: char| c.is_ascii_digit()) {
        true => format!("{}{unit}", min.text),
        false => min.text.to_owned(),
    };
    let min = time_in(min, &start, range)?;
    Ok(Span::new(min, time_in(max, end, &(min..=*range.end()))?))
}

/// Parses `10%`, `0.5%` or `200ppm`.
pub(crate) fn share(token: Token<'_>) -> Result<Ppm, ParseError> {
    let expected = "a percentage from 0% to 100%, such as 10% or 200ppm".to_owned();
    let ppm = within(token, token.text, SHARES, 0..=u64::from(Ppm::ALL.0), expected)?;
    Ok(Ppm(ppm as u32)) // at most a million
}

/// Parses `100kB/s` or `1.5MB/s`.
pub(crate) fn rate(token: Token<'_>, range: &RangeInclusive<Rate>) -> Result<Rate, ParseError> {
    let (least, most) = (range.start(), range.end());
    let expected = format!("a bandwidth {}, or unlimited", from_to(least, most));
    let bytes = within(
        token,
        token.text,
        RATES,
        u64::from(least.0)..=u64::from(most.0),
        expected,
    )?;
    Ok(Rate(bytes as u32)) // at most the limit, which has 32 bits
}

/// Parses `200ppm` or `-200ppm`.
pub(crate) fn drift(token: Token<'_>) -> Result<i32, ParseError> {
    let (sign, text) = match token.text.strip_prefix('-') {
        Some(text) => (-1, text),
        None => (1, token.text),
    };
    quantity(text, SHARES)
        .and_then(|ppm| i32::try_from(ppm).ok())
        .filter(|ppm| *ppm <= limits::DRIFT)
        .map(|ppm| sign * ppm)
        .ok_or_else(|| token.unexpected(format!("a drift from -{0}ppm to {0}ppm", limits::DRIFT)))
}

/// Parses `+500ms` or `-500ms`.
pub(crate) fn jump(token: Token<'_>) -> Result<i64, ParseError> {
    let signed = token.text.split_at_checked(1);
    let sign = match signed {
        Some(("+", _)) => Some(1),
        Some(("-", _)) => Some(-1),
        _ => None,
    };
    signed
        .and_then(|(_, text)| quantity(text, TIMES))
        .filter(|us| limits::JUMP.contains(&Duration(*us)))
        .zip(sign)
        .map(|(us, sign)| sign * us as i64) // at most an hour
        .ok_or_else(|| token.unexpected(format!("+ or - and a time up to {}, such as +500ms", Limit(*limits::JUMP.end()))))
}

/// Parses a number within a range.
pub(crate) fn number(token: Token<'_>, range: RangeInclusive<u64>) -> Result<u64, ParseError> {
    whole(token.text)
        .filter(|n| range.contains(n))
        .ok_or_else(|| token.unexpected(format!("a number {}", from_to(range.start(), range.end()))))
}

/// Like [`number`], for 32 bits.
pub(crate) fn small_number(token: Token<'_>, range: RangeInclusive<u32>) -> Result<u32, ParseError> {
    let wide = u64::from(*range.start())..=u64::from(*range.end());
    Ok(u32::try_from(number(token, wide)?).expect("the range fits in 32 bits"))
}

/// Parses a key or a value.
pub(crate) fn key(token: Token<'_>, what: &str) -> Result<raft_trace::Text, ParseError> {
    let allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '.' | '-');
    let text = token.text.trim_matches(|c| matches!(similar(c), '"' | '\''));
    if (1..=limits::WORD).contains(&text.len()) && text.chars().all(allowed) {
        Ok(text.into())
    } else {
        Err(token.unexpected(format!(
            "{what} of 1 to {} ASCII letters, digits, \"_\", \".\" or \"-\"",
            limits::WORD
        )))
    }
}

/// Parses `x=1`.
pub(crate) fn pair(token: Token<'_>) -> Result<(raft_trace::Text, raft_trace::Text), ParseError> {
    let (k, v) = ["=", "←", "<-"]
        .iter()
        .find_map(|sign| token.split_once(sign))
        .ok_or_else(|| token.unexpected("a key and a value, such as x=1"))?;
    Ok((key(k, "a key")?, key(v, "a value")?))
}

/// Parses the id of a message: `m17`.
pub(crate) fn message(token: Token<'_>) -> Option<MessageId> {
    let number = whole(token.strip_prefix('m')?.text)?;
    u32::try_from(number).ok().map(MessageId)
}

/// What a link looks like, for errors.
pub(crate) const LINK: &str = "a link: S1->S2 for one direction, or S1<->S2 for both";

/// Two names with an arrow between them, however it is drawn: `->`, `=>`, `<-`, `<->`, `←>` or `↔`.
#[derive(Clone, Copy)]
pub(crate) struct Arrow<'a> {
    pub(crate) left: Token<'a>,
    pub(crate) right: Token<'a>,
    pub(crate) points_left: bool,
    pub(crate) points_right: bool,
}

impl<'a> Arrow<'a> {
    pub(crate) fn of(token: Token<'a>) -> Option<Arrow<'a>> {
        const HEADS: [char; 4] = ['<', '←', '↔', '>'];
        const SHAFT: [char; 5] = ['-', '=', '~', ' ', '\t'];
        let rest = &token.text[token.text.find(HEADS)?..];
        let behind = rest.trim_start_matches(|c| HEADS.contains(&c) || SHAFT.contains(&c));
        let signs = &rest[..rest.len() - behind.len()];
        let (left, right) = token.split_once(signs)?;
        Some(Arrow {
            left: if signs.starts_with('>') {
                left.without_end(&SHAFT)
            } else {
                left
            },
            right,
            points_left: signs.contains(['<', '←', '↔']),
            points_right: signs.contains(['>', '↔']),
        })
    }

    /// The links in its directions.
    pub(crate) fn links(self, left: Endpoint, right: Endpoint) -> Vec<Link> {
        let mut links = Vec::new();
        if self.points_right {
            links.push(Link {
                from: left,
                to: right,
            });
        }
        if self.points_left {
            links.push(Link {
                from: right,
                to: left,
            });
        }
        links
    }
}

/// The servers S1…Sn and clients C1…Cm that a scenario can name.
#[derive(Clone, Copy)]
pub(crate) struct Participants {
    pub(crate) servers: u32,
    pub(crate) clients: u32,
    /// Why `leader` cannot stand for a server. `None`: it can.
    pub(crate) no_leader: Option<&'static str>,
}

impl Participants {
    /// Parses `S3` or `leader`.
    pub(crate) fn server(self, token: Token<'_>) -> Result<NodeId, ParseError> {
        let expected = || self.a_server(token);
        match self.no_leader {
            None if is_leader(token.text) => Ok(LEADER),
            Some(why) if is_leader(token.text) => Err(token.unexpected(format!("{}: {why}", expected()))),
            None => self.numbered(token).map_err(|error| {
                let leader = token.unknown("a server or leader", &["leader"]);
                if leader.nearest.is_some() { leader } else { error }
            }),
            Some(_) => self.numbered(token),
        }
    }

    /// `a server (S1 to S5)`, for errors.
    fn a_server(self, token: Token<'_>) -> String {
        match &token.names[..token.names.len().min(self.servers as usize)] {
            [] => format!("a server {}", names('S', self.servers)),
            own @ [first, .., last] if own.len() > LONGEST_LIST => format!("a server ({first} to {last})"),
            own => format!("a server ({})", own.join(", ")),
        }
    }

    fn numbered(self, token: Token<'_>) -> Result<NodeId, ParseError> {
        if let Some(id) = named_server(token).filter(|id| id.0 <= self.servers) {
            return Ok(id);
        }
        find(token, 'S', self.servers).map(NodeId).map_err(|numbered| {
            let own: Vec<&str> = token.names.iter().map(String::as_str).collect();
            // `node4` is no typo of `node3`.
            let is_numbered = token.text.ends_with(|c: char| c.is_ascii_digit());
            let named = nearest(token.text, &own).filter(|_| !is_numbered && token.text.chars().count() > 2);
            ParseError {
                nearest: numbered.or(named.map(str::to_owned)),
                ..token.unexpected(self.a_server(token))
            }
        })
    }

    /// Parses `S3`, or `S3..S50` for all servers from one to another.
    pub(crate) fn servers(self, token: Token<'_>) -> Result<Vec<NodeId>, ParseError> {
        if token.text.eq_ignore_ascii_case("all") {
            return Err(token.rather("a range of servers", format!("S1..S{}", self.servers)));
        }
        let Some((first, last)) = name_range(token) else {
            return Ok(vec![self.server(token)?]);
        };
        let (first, end) = (self.numbered(first)?, self.numbered(last)?);
        if end < first {
            return Err(last.unexpected(format!("{first} or a later server")));
        }
        Ok((first.0..=end.0).map(NodeId).collect())
    }

    /// Parses `C1` or `C1..C3`.
    pub(crate) fn clients(self, token: Token<'_>) -> Result<Vec<ClientId>, ParseError> {
        let (first, last) = name_range(token).unwrap_or((token, token));
        let (first, end) = (self.client(first)?, self.client(last)?);
        if end < first {
            return Err(last.unexpected(format!("{first} or a later client")));
        }
        Ok((first.0..=end.0).map(ClientId).collect())
    }

    /// Parses a client, a server, or a range of either.
    pub(crate) fn endpoints(self, token: Token<'_>) -> Result<Vec<Endpoint>, ParseError> {
        if name_range(token).is_none() {
            return Ok(vec![self.endpoint(token)?]);
        }
        if is_client(token) {
            return Ok(self.clients(token)?.into_iter().map(Endpoint::Client).collect());
        }
        Ok(self.servers(token)?.into_iter().map(Endpoint::Server).collect())
    }

    pub(crate) fn client(self, token: Token<'_>) -> Result<ClientId, ParseError> {
        find(token, 'C', self.clients).map(ClientId).map_err(|nearest| {
            let expected = format!("a client {}", names('C', self.clients));
            ParseError {
                nearest,
                ..token.unexpected(expected)
            }
        })
    }

    pub(crate) fn endpoint(self, token: Token<'_>) -> Result<Endpoint, ParseError> {
        if is_client(token) && self.clients > 0 {
            return self.client(token).map(Endpoint::Client);
        }
        self.server(token)
            .map(Endpoint::Server)
            .map_err(|error| match self.clients {
                _ if is_leader(token.text) => error,
                0 => error,
                n => ParseError {
                    expected: format!("{} or a client {}", error.expected, names('C', n)),
                    ..error
                },
            })
    }

    /// Parses `S1->S2`, `S1 -> S2` or `S1=>S2`, or `S1<->S2` for both directions.
    pub(crate) fn links(self, token: Token<'_>) -> Result<Vec<Link>, ParseError> {
        let arrow = Arrow::of(token).ok_or_else(|| token.unexpected(LINK))?;
        match (self.endpoint(arrow.left)?, self.endpoint(arrow.right)?) {
            (Endpoint::Client(_), Endpoint::Client(_)) => Err(arrow.right.unexpected(format!(
                "a server {}, because clients do not send messages to each other",
                names('S', self.servers)
            ))),
            (a, b) if a == b => Err(arrow
                .right
                .unexpected(format!("a receiver other than {}", Name(a)))),
            (a, b) => Ok(arrow.links(a, b)),
        }
    }
}

/// The ends of `S1..S3` or `S1-S3`. The dash in `node-1` or `S1->S2` makes no range.
fn name_range(token: Token<'_>) -> Option<(Token<'_>, Token<'_>)> {
    let (first, last) = token.split_range().filter(|(first, _)| !first.text.is_empty())?;
    let is_range = !token.text.contains('-') || is_participant(first) && is_participant(last);
    (is_range && named_server(token).is_none()).then_some((first, last))
}

/// The server to which the author has given this name.
pub(crate) fn named_server(token: Token<'_>) -> Option<NodeId> {
    let place = token.names.iter().position(|name| token.is_name(name))?;
    Some(NodeId(place as u32 + 1))
}

fn is_participant(token: Token<'_>) -> bool {
    is_endpoint(token.text) || named_server(token).is_some()
}

/// Whether the token looks like a range of servers or clients.
pub(crate) fn is_range(token: Token<'_>) -> bool {
    name_range(token).is_some_and(|(first, _)| is_participant(first))
}

/// Whether the token looks like a client or a range of clients.
pub(crate) fn is_client(token: Token<'_>) -> bool {
    let (first, _) = name_range(token).unwrap_or((token, token));
    token.text.starts_with(['C', 'c']) && is_endpoint(first.text)
}

/// Whether a word stands for the server that leads.
pub(crate) fn is_leader(word: &str) -> bool {
    word.eq_ignore_ascii_case("leader")
}

/// Whether a word looks like the name of a server or client.
pub(crate) fn is_endpoint(word: &str) -> bool {
    word.strip_prefix(['S', 's', 'C', 'c'])
        .is_some_and(|n| whole(n).is_some())
}

/// Whether the token begins with a server or client, as `S1`, `S1..S3` and `leader->S2` do.
pub(crate) fn starts_with_endpoint(token: Token<'_>) -> bool {
    let end = token.text.find(|c: char| !c.is_ascii_alphanumeric());
    let word = &token.text[..end.unwrap_or(token.text.len())];
    // With a server named `read`, `read-index` is still a keyword.
    let ends_name = |rest: &str| {
        !rest
            .trim_start_matches(['-', '_'])
            .starts_with(char::is_alphanumeric)
    };
    is_endpoint(word)
        || is_leader(word)
        || is_range(token) && !token.names.is_empty()
        || token
            .names
            .iter()
            .any(|name| token.after_name(name).is_some_and(ends_name))
}

/// Finds the number in a name such as `S3` or `s3`. If there is no such server or client, returns the name that the
/// author probably meant, such as `S3` for `node3`.
fn find(token: Token<'_>, letter: char, count: u32) -> Result<u32, Option<String>> {
    let text = token.text;
    let number = |name: &str| {
        let digits = name.strip_prefix([letter, letter.to_ascii_lowercase()])?;
        let number = whole(digits).filter(|_| !digits.starts_with('0'))?;
        u32::try_from(number).ok().filter(|n| *n <= count)
    };
    number(text).ok_or_else(|| {
        let word = text.trim_end_matches(|c: char| c.is_ascii_digit());
        let is_other = word.eq_ignore_ascii_case(if letter == 'S' { "c" } else { "s" });
        let is_word = word
            .chars()
            .all(|c| c.is_ascii_alphabetic() || matches!(c, '-' | '_'));
        let digits = text[word.len()..].trim_start_matches('0');
        Some(format!("{letter}{digits}")).filter(|name| is_word && !is_other && number(name).is_some())
    })
}

fn names(letter: char, count: u32) -> String {
    match count {
        0 => "(this scenario has none)".to_owned(),
        1 => format!("({letter}1)"),
        n => format!("({letter}1 to {letter}{n})"),
    }
}

fn from_to(from: impl Display, to: impl Display) -> String {
    format!("from {from} to {to}")
}

/// Parses `1ms..3ms` or `1ms..3ms sometimes 2s..5s 0.1%`. The share can also come first.
pub(crate) fn delay(cursor: &mut Cursor<'_>, range: &RangeInclusive<Duration>) -> Result<Delay, ParseError> {
    let usual = span(cursor.token(), range)?;
    if !cursor.keyword("sometimes") {
        return Ok(usual.into());
    }
    let first = cursor.peek().text;
    let part = match first.ends_with('%') || first.ends_with("ppm") {
        true => Some(share(cursor.token())?),
        false => None,
    };
    let times = span(cursor.token(), range)?;
    let part = part.map_or_else(|| share(cursor.token()), Ok)?;
    Ok(Delay {
        usual,
        rare: Some((times, part)),
    })
}

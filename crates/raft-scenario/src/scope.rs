//! For which links or servers a setting is.

use crate::region::BETWEEN;
use crate::text::spelling::Name;
use crate::{Link, Ppm, RegionName, limits};
use raft_core::NodeId;
use raft_trace::{Endpoint, LinkLoss};
use std::fmt::{self, Display, Formatter};

/// For which links or servers a setting is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Scope {
    /// For all of them.
    #[default]
    All,
    /// `fsync S1 …`
    Server(NodeId),
    /// `latency S1->S2 …`
    Link(Link),
    /// `latency europe<->us …`: all links between the servers and clients of these regions, in both directions.
    Regions(RegionName, RegionName),
}

impl Display for Scope {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Scope::All => Ok(()),
            Scope::Server(server) => Name(Endpoint::Server(*server)).fmt(f),
            Scope::Link(link) => link.fmt(f),
            Scope::Regions(a, b) => write!(f, "{a}{BETWEEN}{b}"),
        }
    }
}

/// What can stand between the word of a setting and its value.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Scopes {
    /// Nothing or a link.
    Links,
    /// Nothing, a link or two regions.
    LinksOrRegions,
    /// Nothing or a server.
    Servers,
    /// A server.
    OneServer,
}

/// How [`Settings`](crate::Settings) stores a value: as it is, or once for each server or link.
pub(crate) trait Stored<T> {
    fn new(value: T, servers: u32) -> Self;

    fn set(&mut self, scope: Scope, value: T);

    /// Whether everything in the scope has this value.
    fn has(&self, scope: Scope, value: T) -> bool;
}

impl<T: PartialEq> Stored<T> for T {
    fn new(value: T, _: u32) -> T {
        value
    }

    fn set(&mut self, _: Scope, value: T) {
        *self = value;
    }

    fn has(&self, _: Scope, value: T) -> bool {
        *self == value
    }
}

/// A value for each server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PerServer<T> {
    values: Vec<T>,
    /// The value of servers that are added later.
    others: T,
}

impl<T> PerServer<T> {
    /// The value for this server.
    #[must_use]
    pub fn of(&self, server: NodeId) -> &T {
        self.values.get(server.0 as usize - 1).unwrap_or(&self.others)
    }

    /// The values from S1 on: of the initial servers, and up to the last added one that has its own.
    #[must_use]
    pub fn all(&self) -> &[T] {
        &self.values
    }
}

impl<T: Copy + PartialEq> Stored<T> for PerServer<T> {
    fn new(value: T, servers: u32) -> PerServer<T> {
        PerServer {
            values: vec![value; servers as usize],
            others: value,
        }
    }

    fn set(&mut self, scope: Scope, value: T) {
        match scope {
            Scope::Server(NodeId(n)) => {
                self.values.resize(self.values.len().max(n as usize), self.others);
                self.values[n as usize - 1] = value;
            }
            _ => {
                self.values.fill(value);
                self.others = value;
            }
        }
    }

    fn has(&self, scope: Scope, value: T) -> bool {
        match scope {
            Scope::Server(id) => *self.of(id) == value,
            _ => self.values.iter().all(|own| *own == value),
        }
    }
}

/// The position of a link in a dense table. `servers` is their number at the start. Clients follow these servers, and added servers follow
/// all possible clients, so a position never changes.
#[must_use]
pub fn link_position(servers: u32, from: Endpoint, to: Endpoint) -> usize {
    let number = |endpoint| match endpoint {
        Endpoint::Server(id) if id.0 <= servers => id.0 - 1,
        Endpoint::Server(id) => limits::CLIENTS + id.0 - 1,
        Endpoint::Client(id) => servers + id.0 - 1,
    };
    let (from, to) = (number(from), number(to));
    let last = from.max(to);
    (last * last + last + from - to) as usize
}

/// A value for each direction between two servers or clients, in a dense table, because it is needed for every message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PerLink<T> {
    servers: u32,
    values: Vec<T>,
    /// The value of the links beyond the table.
    others: T,
}

impl<T> PerLink<T> {
    /// The value for messages from `from` to `to`.
    #[must_use]
    pub fn of(&self, from: Endpoint, to: Endpoint) -> &T {
        if self.values.is_empty() {
            return &self.others; // the usual case, and each message asks four tables
        }
        let position = link_position(self.servers, from, to);
        self.values.get(position).unwrap_or(&self.others)
    }
}

impl LinkLoss for PerLink<Ppm> {
    fn is_total(&self, from: Endpoint, to: Endpoint) -> bool {
        from != to && *self.of(from, to) == Ppm::ALL
    }

    fn may_be_total(&self) -> bool {
        self.others == Ppm::ALL || self.values.contains(&Ppm::ALL)
    }
}

impl<T: Copy + PartialEq> Stored<T> for PerLink<T> {
    fn new(value: T, servers: u32) -> PerLink<T> {
        PerLink {
            servers,
            values: Vec::new(),
            others: value,
        }
    }

    fn set(&mut self, scope: Scope, value: T) {
        match scope {
            Scope::Link(Link { from, to }) if *self.of(from, to) == value => {}
            Scope::Link(Link { from, to }) => {
                let position = link_position(self.servers, from, to);
                let length = self.values.len().max(position + 1);
                self.values.resize(length, self.others);
                self.values[position] = value;
            }
            _ => *self = Stored::new(value, self.servers),
        }
    }

    fn has(&self, scope: Scope, value: T) -> bool {
        match scope {
            Scope::Link(Link { from, to }) => *self.of(from, to) == value,
            _ => self.others == value && self.values.iter().all(|own| *own == value),
        }
    }
}

//! Regions: groups of servers and clients with a latency between them.

use crate::{Link, Scope, Setting, limits};
use raft_trace::Endpoint;
use std::fmt::{self, Display, Formatter};

/// `region europe S1 S2 C1`: servers and clients that are at the same place.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Region {
    /// The name.
    pub name: RegionName,
    /// The servers and clients.
    pub members: Vec<Endpoint>,
}

/// The name of a region: 1 to 16 letters, digits or `-`. It has a fixed size, so that settings can be copied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RegionName([u8; limits::REGION]);

impl RegionName {
    /// `None` if the text has other characters or another length.
    #[must_use]
    pub fn new(text: &str) -> Option<RegionName> {
        let is_allowed = text.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-');
        let mut name = [0; limits::REGION];
        name.get_mut(..text.len())?.copy_from_slice(text.as_bytes());
        (is_allowed && text.starts_with(|c: char| c.is_ascii_alphabetic())).then_some(RegionName(name))
    }
}

impl Display for RegionName {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let text = self.0.iter().take_while(|b| **b > 0);
        text.map(|b| char::from(*b)).collect::<String>().fmt(f)
    }
}

impl Display for Region {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "region {}", self.name)?;
        self.members.iter().try_for_each(|member| write!(f, " {member}"))
    }
}

/// Every link between two regions, in both directions.
#[must_use]
pub fn links_between(regions: &[Region], a: RegionName, b: RegionName) -> Vec<Link> {
    let is_client = |member: &Endpoint| matches!(member, Endpoint::Client(_));
    let mut links = Vec::new();
    for one in regions.iter().filter(|region| region.name == a) {
        for other in regions.iter().filter(|region| region.name == b) {
            for &from in &one.members {
                for &to in &other.members {
                    let is_new = a != b || from < to; // within a region, each pair comes twice
                    if is_new && !(is_client(&from) && is_client(&to)) {
                        links.extend([Link { from, to }, Link { from: to, to: from }]);
                    }
                }
            }
        }
    }
    links
}

/// The latencies that lines such as `set latency europe<->us 45ms` give the links of one member of `regions`.
pub fn latencies_of<'a>(
    member: Endpoint,
    regions: &[Region],
    given: impl Iterator<Item = &'a Setting>,
) -> Vec<Setting> {
    let mut latencies = Vec::new();
    for setting in given {
        match *setting {
            Setting::Latency(Scope::All, _) => latencies.clear(),
            Setting::Latency(Scope::Regions(a, b), delay) => {
                for link in links_between(regions, a, b) {
                    if link.from == member || link.to == member {
                        latencies.push(Setting::Latency(Scope::Link(link), delay));
                    }
                }
            }
            _ => {}
        }
    }
    latencies
}

/// Between the two regions of a latency, as in `latency europe<->us 45ms`.
pub(crate) const BETWEEN: &str = "<->";

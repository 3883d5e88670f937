//! The harm that a search looks for.

use crate::service::Service;
use raft_core::Rule;
use raft_trace::{Monitor, Property, WorldTime};
use std::fmt;

/// What a run must do to count as a result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Wanted {
    /// It violates this property.
    Violation(Property),
    /// Clients ask for ten seconds and get no answer.
    NoService,
    /// A leader is told to hand over to another server, and that server never becomes leader.
    NoHandover,
}

impl Wanted {
    /// The harm that this rule prevents. Some rules about progress prevent harm that the check of Progress does not report, because
    /// without the rule the cluster itself believes that it lacks a majority.
    #[must_use]
    pub fn without(rule: Rule) -> Wanted {
        match rule {
            Rule::TransferCaughtUp | Rule::TransferRefusesProposals => Wanted::NoHandover,
            Rule::LeaveJoint | Rule::PromoteCaughtUp | Rule::ServeStrangers => Wanted::NoService,
            _ => Wanted::Violation(rule.protects().into()),
        }
    }

    /// The property that the harm is about.
    #[must_use]
    pub fn property(self) -> Property {
        match self {
            Wanted::Violation(property) => property,
            Wanted::NoService | Wanted::NoHandover => Property::Progress,
        }
    }

    /// Whether it takes time to tell this harm from a short delay.
    #[must_use]
    pub fn lasts(self) -> bool {
        self.property() == Property::Progress
    }

    /// When the run did this harm, if it has.
    pub(crate) fn done(self, monitor: &Monitor, service: &Service, now: WorldTime) -> Option<WorldTime> {
        match self {
            Wanted::Violation(property) => {
                let found = monitor.violations().iter().find(|v| v.property() == property);
                found.map(|violation| violation.at)
            }
            Wanted::NoService => service.missing(now).then_some(now),
            Wanted::NoHandover => service.handover_failed(now).then_some(now),
        }
    }

    /// Whether the run did the opposite: it violated nothing, and what this harm prevents has worked.
    pub(crate) fn avoided(self, monitor: &Monitor, service: &Service, now: WorldTime) -> bool {
        monitor.violations().is_empty()
            && match self {
                Wanted::Violation(_) => true,
                Wanted::NoService => service.works(now),
                Wanted::NoHandover => service.handed_over(),
            }
    }
}

impl fmt::Display for Wanted {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Wanted::Violation(property) => write!(f, "{property} is violated"),
            Wanted::NoService => f.write_str("clients get no answer"),
            Wanted::NoHandover => f.write_str("a leadership transfer fails"),
        }
    }
}

//! What is checked in a trace, and what a check finds.

use raft_core::NodeId;
use raft_trace::{Gravity, Property, SafeForm, Seq, StepRule};

/// Something that a run must keep.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Check {
    /// To break it is a violation.
    Property(Property),
    /// To break it is a wrong step. That mostly comes before a violation.
    Step(StepRule),
}

impl Check {
    /// `ElectionSafety` or `vote-stands`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Check::Property(property) => property.name(),
            Check::Step(rule) => rule.name(),
        }
    }

    /// How grave it is to break this.
    #[must_use]
    pub fn gravity(self) -> Gravity {
        match self {
            Check::Property(_) => Gravity::Violation,
            Check::Step(_) => Gravity::WrongStep,
        }
    }

    /// For a step rule: what can follow if it is broken.
    #[must_use]
    pub fn risk(self) -> Option<&'static str> {
        let Check::Step(rule) = self else { return None };
        Some(rule.risk())
    }

    /// For a step rule: what the paper demands, and where.
    #[must_use]
    pub fn demand(self) -> Option<String> {
        let Check::Step(rule) = self else { return None };
        Some(format!(
            "{} ({}).",
            rule.sentence().trim_end_matches('.'),
            rule.section()
        ))
    }
}

/// The first time that a run breaks a check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TraceFinding {
    /// What is broken.
    pub check: Check,
    /// The event that breaks it.
    pub seq: Seq,
    /// What happened. It calls the servers S1, S2 …, in the order of the run's servers.
    pub why: String,
    /// The earlier event that this one contradicts.
    pub contradicts: Option<Seq>,
    /// The servers that it is about.
    pub servers: Vec<NodeId>,
    /// The index of the entry that it is about.
    pub index: Option<u64>,
    /// The election that it is about: its term and its candidates.
    pub election: Option<(u64, Vec<NodeId>)>,
}

/// A step that departs from a rule in a form that is safe. It gets a note.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SafeStep {
    /// Says why it is safe, and what it can cost.
    pub form: SafeForm,
    /// What happened, and where.
    pub finding: TraceFinding,
}

impl TraceFinding {
    /// A finding about one server.
    pub(crate) fn new(check: Check, seq: Seq, server: NodeId, why: String) -> TraceFinding {
        TraceFinding {
            check,
            seq,
            why,
            contradicts: None,
            servers: vec![server],
            index: None,
            election: None,
        }
    }
}

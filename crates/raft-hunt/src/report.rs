//! What the page shows of a search. `www/generated/search.ts` has the same types.

use crate::Wanted;
use crate::around::Broken;
use crate::hunt::Found;
use raft_scenario::Scenario;
use raft_trace::Property;
use serde::Serialize;

/// A run that does harm.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct FoundRun {
    /// The scenario's text.
    pub text: String,
    /// What the run does. `null` if a program takes a wrong step or misses its goal.
    #[cfg_attr(feature = "ts", ts(type = "'violation' | 'noService' | 'noHandover' | null"))]
    pub harm: Option<&'static str>,
    /// The property that the harm is about.
    pub property: Option<Property>,
    /// The number of commands, or of the commands that were added to a scenario to break it.
    pub commands: usize,
    /// Whether no run can have fewer commands. The searches are not exhaustive, so this is known only if it has none.
    pub fewest: bool,
    /// Whether it shows Figure 8 of the paper.
    pub is_figure_8: bool,
}

/// How far a search is.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SearchReport {
    /// How many random scenarios it has tried.
    pub worlds: u64,
    /// Whether it has tried everything, or has found something and then nothing better for about a second.
    pub done: bool,
    /// The run with the fewest commands so far. The rest can be luck, such as a server that times out at the right moment.
    pub best: Option<FoundRun>,
    /// The shortest run found in which nothing is luck, once it is known.
    pub plain: Option<FoundRun>,
}

impl FoundRun {
    /// A run that violates a property.
    #[must_use]
    pub fn violating(scenario: &Scenario, property: Property, commands: usize) -> FoundRun {
        FoundRun {
            text: scenario.to_string(),
            harm: Some("violation"),
            property: Some(property),
            commands,
            fewest: false,
            is_figure_8: false,
        }
    }
}

impl From<&Broken> for FoundRun {
    fn from(broken: &Broken) -> FoundRun {
        FoundRun {
            fewest: broken.added == 0,
            ..FoundRun::violating(&broken.scenario, broken.property, broken.added)
        }
    }
}

impl From<&Found> for FoundRun {
    fn from(found: &Found) -> FoundRun {
        FoundRun {
            text: found.scenario.to_string(),
            harm: Some(match found.wanted {
                Wanted::Violation(_) => "violation",
                Wanted::NoService => "noService",
                Wanted::NoHandover => "noHandover",
            }),
            property: Some(found.wanted.property()),
            commands: found.commands,
            fewest: found.fewest,
            is_figure_8: found.is_figure_8,
        }
    }
}

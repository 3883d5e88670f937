//! Step 3: the checks.
//!
//! * `state_rules` finds wrong steps, and `read_freshness` finds stale reads. Both follow a cluster while it is replayed.
//! * `properties` finds violations in the events of the whole run. `contradiction` finds the earlier event that each contradicts.
//! * `consequence` says which violation follows from which wrong step. `older_log` finds the vote that elected a wrong leader.

mod consequence;
mod contradiction;
mod older_log;
mod properties;
pub(crate) mod read_freshness;
pub(crate) mod state_rules;

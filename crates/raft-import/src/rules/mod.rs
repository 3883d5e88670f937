//! Step 3: the checks.
//!
//! * `state_rules` finds wrong steps, and `read_freshness` finds stale reads. Both follow a cluster while it is replayed.
//! * `properties` finds violations in the events of the whole run. `contradiction` finds the earlier event that each contradicts.
//! * `consequence` says which violation follows from which wrong step. `older_log` finds the vote that elected a wrong leader.
//!
//! A follower may print late. So if a leader commits entry 5, a follower counts against it only if its next line still lacks that entry.
//! The same holds for votes. With one file per server, the order across servers is unknown, so the follower's first line in a later term
//! decides.
//!
//! An intermediate state within a step is not a violation. A vote lost in a restart is only mentioned, until the server votes again. A
//! candidate that has not won may forget its own vote: nobody else has counted it. A vote for a less up-to-date log is reported only if
//! it causes a violation.

mod consequence;
mod contradiction;
mod older_log;
mod properties;
pub(crate) mod read_freshness;
pub(crate) mod state_rules;

//! What it takes to decide at one moment. With this, the page can check any set of servers by counting them.

use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// How many voters are enough. Each list has a number for the voters, and a second one if the outgoing voters must agree too.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct Needed {
    /// For a majority, whichever rules are off.
    pub majority: Vec<u32>,
    /// To win an election, by the rules that are on.
    pub election: Vec<u32>,
    /// To commit an entry, by the rules that are on.
    pub commit: Vec<u32>,
}

/// Running servers that cannot get every vote, because they are learners or have missed a membership change.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct Opposition {
    /// The servers that this is about.
    pub servers: Vec<String>,
    /// The running servers that would not make them leader. A server that is among its own opponents does not stand for election.
    pub opponents: Vec<String>,
}

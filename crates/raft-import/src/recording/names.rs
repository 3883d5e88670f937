//! Names of servers that are short enough for a diagram, and as close as possible to those in the trace.

use crate::words::label;
use raft_core::NodeId;
use serde::Serialize;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The name of a server in diagrams and sentences.
pub(super) type Name = Arc<str>;

/// A server of a trace.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "RecordedServer"))]
pub(super) struct Named {
    /// Short enough for a diagram.
    id: Name,
    /// What `raft judge` calls the server.
    printed: String,
}

/// The servers, by their id in the events.
pub(super) struct Names(Vec<Named>);

impl Names {
    /// `node-0` becomes `S0`, and `a` stays `a`. If neither tells all servers apart, they are numbered.
    pub(super) fn of(servers: &[String]) -> Names {
        let short = |name: &str| Some(label(name)).filter(|name| (1..=3).contains(&name.chars().count()));
        let by_number = |name: &str| {
            let digits = name.rsplit(|c: char| !c.is_ascii_digit()).next()?;
            (1..=3).contains(&digits.len()).then(|| label(digits))
        };
        let all = |rule: &dyn Fn(&str) -> Option<String>| {
            let ids: Vec<String> = servers.iter().filter_map(|name| rule(name)).collect();
            (ids.iter().collect::<BTreeSet<_>>().len() == servers.len()).then_some(ids)
        };
        let numbered = || (1..=servers.len()).map(|number| format!("S{number}")).collect();
        let ids = all(&short).or_else(|| all(&by_number)).unwrap_or_else(numbered);
        let named = |(id, name): (String, &String)| Named {
            id: id.into(),
            printed: label(name),
        };
        Names(ids.into_iter().zip(servers).map(named).collect())
    }

    pub(super) fn get(&self, server: NodeId) -> Name {
        self.0[server.0 as usize - 1].id.clone()
    }

    /// All servers, S2 before S10.
    pub(super) fn in_order(&self) -> Vec<Named> {
        let mut all = self.0.clone();
        all.sort_by_key(|server| (server.id.len(), server.id.clone()));
        all
    }
}

//! `isolate`: the partition or the cuts that separate some servers from all others.

use raft_core::NodeId;
use raft_scenario::{Command, Link};
use raft_trace::Endpoint;

/// The commands that isolate the `named` ones of these `servers`. An earlier partition into `groups` stays, and clients reach whom they
/// reached before. Empty if no message `passes` between them and the others.
#[must_use]
pub fn isolation(
    named: &[NodeId],
    servers: u32,
    groups: &[Vec<Endpoint>],
    passes: &dyn Fn(Endpoint, Endpoint) -> bool,
) -> Vec<Command> {
    let (mut isolated, mut rest) = (Vec::new(), Vec::new());
    for id in (1..=servers).map(NodeId) {
        let side = if named.contains(&id) {
            &mut isolated
        } else {
            &mut rest
        };
        side.push(Endpoint::Server(id));
    }
    let mut cuts = Vec::new();
    for &a in &isolated {
        for &b in &rest {
            for (from, to) in [(a, b), (b, a)] {
                if passes(from, to) {
                    cuts.push(Command::Cut(Link { from, to }));
                }
            }
        }
    }
    // A partition is easier to see than its cuts. It says the same if its groups have all servers and no client.
    let mut groups = groups.to_vec();
    if groups.is_empty() {
        groups.push([&isolated[..], &rest].concat());
    }
    let grouped = groups.concat();
    let are_together = groups
        .iter()
        .any(|group| isolated.iter().all(|id| group.contains(id)));
    let has_only_servers = grouped.len() == servers as usize && rest.iter().all(|id| grouped.contains(id));
    if cuts.is_empty() || !are_together || !has_only_servers {
        return cuts;
    }
    for group in &mut groups {
        group.retain(|id| !isolated.contains(id));
    }
    groups.insert(0, isolated);
    vec![Command::Partition(groups)]
}

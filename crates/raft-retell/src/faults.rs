//! Compares what the servers of two runs have, and know to be committed, just before each fault.

use crate::acts::Standing;
use raft_core::{Index, NodeId};
use raft_trace::WorldTime;

/// What a fault takes out of service. Two runs may use different commands for that, such as `isolate` and `partition`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Target {
    Server(NodeId),
    Link(NodeId, NodeId),
}

/// A server stops, or links between servers close.
#[derive(Clone)]
pub(crate) struct FaultMoment {
    pub(crate) at: WorldTime,
    pub(crate) targets: Vec<Target>,
    /// For each server just before it: whether it is up, and its state.
    pub(crate) servers: Vec<(bool, Standing)>,
}

/// The faults of a retelling that meet another state than in the original: the time of each, and a sentence that says what differs.
/// `None` if the retelling lacks a fault.
pub(crate) fn deviations(
    original: &[FaultMoment],
    retold: &[FaultMoment],
) -> Option<Vec<(WorldTime, String)>> {
    let mut found: Vec<(WorldTime, String)> = Vec::new();
    for (position, fault) in original.iter().enumerate() {
        for target in &fault.targets {
            let hits = |other: &&FaultMoment| other.targets.contains(target);
            let earlier = original[..position].iter().filter(hits).count();
            let counterpart = retold.iter().filter(hits).nth(earlier)?;
            if found.iter().all(|(at, _)| *at != counterpart.at)
                && let Some(sentence) = deviation(fault, counterpart)
            {
                found.push((counterpart.at, sentence));
            }
        }
    }
    Some(found)
}

fn deviation(original: &FaultMoment, retold: &FaultMoment) -> Option<String> {
    let mut groups: Vec<(String, Vec<String>)> = Vec::new();
    for (id, ((was_up, was), (is_up, is))) in (1..).zip(original.servers.iter().zip(&retold.servers)) {
        let facts: Vec<String> = match (was_up, is_up) {
            // Two crashes at one instant become one step.
            (false, true) if retold.targets.contains(&Target::Server(NodeId(id))) => continue,
            (false, true) => vec!["had already stopped".into()],
            (true, false) => vec!["had not stopped yet".into()],
            _ => [of_log(was, is), of_commit(was, is)]
                .into_iter()
                .flatten()
                .collect(),
        };
        if facts.is_empty() {
            continue;
        }
        let (fact, name) = (facts.join(" and "), NodeId(id).to_string());
        match groups.iter_mut().find(|(other, _)| *other == fact) {
            Some((_, names)) => names.push(name),
            None => groups.push((fact, vec![name])),
        }
    }
    if groups.is_empty() {
        return None;
    }
    let clauses: Vec<String> = groups
        .iter()
        .map(|(fact, names)| format!("{} {fact}", listed(names)))
        .collect();
    Some(format!(
        "At this point in the original run, {}.",
        clauses.join("; ")
    ))
}

fn of_log(was: &Standing, is: &Standing) -> Option<String> {
    let (old, new) = (was.log.0, is.log.0);
    if old < new {
        Some(format!("did not have {}", entries(old, new)))
    } else if old > new {
        Some(format!("also had {}", entries(new, old)))
    } else if was.log != is.log {
        Some(format!("had a different entry {}", old.0))
    } else {
        None
    }
}

fn of_commit(was: &Standing, is: &Standing) -> Option<String> {
    if was.commit == is.commit {
        return None;
    }
    let (low, high) = (was.commit.min(is.commit), was.commit.max(is.commit));
    let knew = if was.commit == high {
        "already knew"
    } else {
        "did not know"
    };
    let were = if low.next() == high { "was" } else { "were" };
    Some(format!("{knew} that {} {were} committed", entries(low, high)))
}

fn entries(after: Index, last: Index) -> String {
    match last.0 - after.0 {
        1 => format!("entry {}", last.0),
        2 => format!("entries {} and {}", after.0 + 1, last.0),
        _ => format!("entries {} to {}", after.0 + 1, last.0),
    }
}

/// “S1, S2 and S3”
pub(crate) fn listed(items: &[String]) -> String {
    match items {
        [others @ .., last] if !others.is_empty() => format!("{} and {last}", others.join(", ")),
        _ => items.concat(),
    }
}

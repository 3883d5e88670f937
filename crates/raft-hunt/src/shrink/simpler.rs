//! Simpler forms of commands and clusters.

use raft_core::{Change, NodeId};
use raft_scenario::{Begin, Command, Fault, Scenario};
use raft_trace::{ClientId, Endpoint};

/// Commands that say less than this one.
pub(super) fn simpler_commands(command: &Command) -> Vec<Command> {
    let several = |ids: &[NodeId], make: &dyn Fn(Vec<NodeId>) -> Command| -> Vec<Command> {
        let count = if ids.len() > 1 { ids.len() } else { 0 };
        let without = (0..count).map(|i| [&ids[..i], &ids[i + 1..]].concat());
        without.map(make).collect()
    };
    match command {
        Command::Fault(fault, ids) => {
            let others = several(ids, &|ids| Command::Fault(*fault, ids));
            let instead = |plain| vec![Command::Fault(plain, ids.clone())];
            match fault {
                Fault::PowerOff => [instead(Fault::Crash), others].concat(),
                Fault::PowerOn => [others, instead(Fault::Restart)].concat(),
                Fault::Freeze => [instead(Fault::Pause), others].concat(),
                _ => others,
            }
        }
        Command::Partition(groups) => smaller_groups(groups),
        Command::Change {
            change: Change::Voters(ids),
            via,
        } => several(ids, &|ids| Command::Change {
            change: Change::Voters(ids),
            via: *via,
        }),
        Command::Client {
            client,
            operation,
            via: Some(_),
            within,
            words,
        } => vec![Command::Client {
            client: *client,
            operation: operation.clone(),
            via: None,
            within: *within,
            words: words.clone(),
        }],
        _ => Vec::new(),
    }
}

/// Disks with less on them at the start of the run: one line less, or one with fewer servers, without its vote or without its last entry.
pub(super) fn simpler_begins(begins: &[Begin]) -> Vec<Vec<Begin>> {
    let mut simpler = Vec::new();
    for (i, begin) in begins.iter().enumerate() {
        let mut with = |line: Option<Begin>| {
            let mut begins = begins.to_vec();
            begins.splice(i..=i, line);
            simpler.push(begins);
        };
        with(None);
        for j in (0..begin.servers.len()).filter(|_| begin.servers.len() > 1) {
            let mut less = begin.clone();
            less.servers.remove(j);
            with(Some(less));
        }
        if begin.voted_for.is_some() {
            with(Some(Begin {
                voted_for: None,
                ..begin.clone()
            }));
        }
        let mut shorter = begin.clone();
        if shorter.log.pop().is_some() {
            with(Some(shorter));
        }
    }
    simpler
}

/// Partitions with one endpoint less. An endpoint in no group reaches all others.
fn smaller_groups(groups: &[Vec<Endpoint>]) -> Vec<Command> {
    let mut smaller = Vec::new();
    for (i, group) in groups.iter().enumerate() {
        for j in (0..group.len()).filter(|_| group.len() > 1) {
            let mut rest = groups.to_vec();
            rest[i].remove(j);
            smaller.push(Command::Partition(rest));
        }
    }
    smaller
}

/// The same scenario with one client or server less, if nothing refers to the last one.
pub(super) fn smaller_clusters(scenario: &Scenario) -> Vec<Scenario> {
    let mut smaller = Vec::new();
    if scenario.voters.is_some() {
        smaller.push(Scenario {
            voters: None,
            ..scenario.clone()
        });
    }
    if scenario.clients > 0 && !refers_to(scenario, Endpoint::Client(ClientId(scenario.clients))) {
        smaller.push(Scenario {
            clients: scenario.clients - 1,
            ..scenario.clone()
        });
    }
    if scenario.servers > 1 && !refers_to(scenario, Endpoint::Server(NodeId(scenario.servers))) {
        let servers = scenario.servers - 1;
        smaller.push(Scenario {
            servers,
            voters: scenario.voters.map(|voters| voters.min(servers)),
            ..scenario.clone()
        });
    }
    smaller
}

fn refers_to(scenario: &Scenario, endpoint: Endpoint) -> bool {
    let mut regions = scenario.regions.iter();
    let mut begun = scenario.begins.iter().flat_map(Begin::names);
    regions.any(|region| region.members.contains(&endpoint))
        || begun.any(|server| Endpoint::Server(server) == endpoint)
        || scenario
            .settings
            .iter()
            .any(|setting| Command::Set(*setting).names(endpoint))
        || scenario.script.iter().any(|timed| match &timed.command {
            Command::Say(_, condition, subjects) => condition.is_some() || !subjects.is_empty(),
            command => command.names(endpoint),
        })
}

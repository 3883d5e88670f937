//! A scenario, its commands and its settings as the page gets and gives them. [`commands`](super::commands) reads the same objects back.
//!
//! Times are µs, and shares are ppm. Servers and clients appear by their names. In a command, `leader` can stand for a server.

use super::fork::{ScenarioFork, fork_frame};
use super::names::{client, name, names, server, servers};
pub use super::setting_frame::{RareTime, ScopeFrame, SettingFrame, TimeRange, ValueFrame};
use super::steps::{ToldStepFrame, step_frame};
use raft_core::{Change, Duration, NodeId};
use raft_scenario::{
    AnnotationTarget, Command, Expected, Keys, Link, Load, LoadKind, Pace, Procedure, Region, Scenario, Timed,
};
use raft_trace::{ClientId, Endpoint, Handling, MessageId, Operation, PacketKind, Property, Protocol};
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// A scenario, without its experiment and the disks at its start.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS), ts(rename = "Scenario"))]
pub struct ScenarioFrame {
    title: String,
    protocol: Protocol,
    /// The program that the servers run instead of the built-in Raft.
    program: Option<String>,
    servers: u32,
    /// The author's names for S1, S2 and so on, from a line such as `servers A B C`. Empty without one.
    names: Vec<String>,
    /// How many servers vote at first; `null` if all do.
    voters: Option<u32>,
    /// The number of clients at the start.
    clients: u32,
    /// As text, because it may exceed the range of exact JavaScript numbers.
    seed: String,
    regions: Vec<RegionFrame>,
    /// The settings at the start.
    #[cfg_attr(test, ts(type = "readonly Setting[]"))]
    settings: Vec<SettingFrame>,
    /// The commands, in the order of time.
    #[cfg_attr(test, ts(type = "readonly TimedCommand[]"))]
    script: Vec<TimedCommand>,
    /// Empty if the text has only times. Otherwise `script` is what these steps were resolved into.
    steps: Vec<ToldStepFrame>,
    /// `null` unless the run is played move by move.
    fork: Option<ScenarioFork>,
    /// `null` without `case` lines. Otherwise the other fields are those of the shown case.
    cases: Option<CasesFrame>,
    /// The first violation that the author expects.
    expected_violation: Option<Property>,
    /// When `raft run` stops: at the command `end`, or else 5 s after the last command or expectation.
    end_us: u64,
}

impl From<&Scenario> for ScenarioFrame {
    fn from(scenario: &Scenario) -> ScenarioFrame {
        ScenarioFrame {
            title: scenario.title.clone(),
            protocol: scenario.protocol,
            program: scenario
                .program
                .as_ref()
                .map(|program| String::from(&*program.text)),
            servers: scenario.servers,
            names: scenario.names.clone(),
            steps: (0..scenario.steps.len())
                .map(|position| step_frame(scenario, position))
                .collect(),
            fork: fork_frame(scenario),
            cases: scenario.cases.as_ref().map(|cases| CasesFrame {
                labels: cases.labels().to_vec(),
                shown: cases.shown(),
                shared_steps: cases.shared_steps(),
            }),
            voters: scenario.voters,
            clients: scenario.clients,
            seed: scenario.seed.to_string(),
            regions: scenario.regions.iter().map(RegionFrame::of).collect(),
            settings: scenario.settings.iter().map(SettingFrame::from).collect(),
            script: scenario.script.iter().map(TimedCommand::from).collect(),
            expected_violation: scenario.expects.iter().find_map(|expect| match expect.what {
                Expected::Violation(property) => Some(property),
                _ => None,
            }),
            end_us: scenario.ends_at().0,
        }
    }
}

/// The cases of a text.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS), ts(rename = "CaseList"))]
pub struct CasesFrame {
    labels: Vec<String>,
    /// The position of the case that the scenario plays.
    shown: usize,
    /// How many steps stand before the first case.
    shared_steps: usize,
}

/// A region with its servers and clients.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct RegionFrame {
    name: String,
    members: Vec<String>,
}

impl RegionFrame {
    fn of(region: &Region) -> RegionFrame {
        RegionFrame {
            name: region.name.to_string(),
            members: names(&region.members),
        }
    }

    /// The regions with those members of the header and of commands such as `servers 6 in tokyo` that exist.
    pub(super) fn with_newcomers(
        scenario: &Scenario,
        exists: impl Fn(Endpoint) -> bool,
    ) -> Option<Vec<RegionFrame>> {
        if scenario.regions.is_empty() {
            return None;
        }
        let mut regions = scenario.regions.clone();
        let (mut servers, mut clients) = (scenario.servers, scenario.clients);
        for timed in &scenario.script {
            let mut added = Vec::new();
            let place = match timed.command {
                Command::Servers(count, place) => {
                    added.extend((servers + 1..=count).map(|id| Endpoint::Server(NodeId(id))));
                    servers = servers.max(count);
                    place
                }
                Command::Clients(count, place) => {
                    added.extend((clients + 1..=count).map(|id| Endpoint::Client(ClientId(id))));
                    clients = clients.max(count);
                    place
                }
                _ => continue,
            };
            if let Some(region) = regions.iter_mut().find(|region| Some(region.name) == place) {
                region
                    .members
                    .extend(added.into_iter().filter(|member| exists(*member)));
            }
        }
        Some(regions.iter().map(RegionFrame::of).collect())
    }
}

/// The protocol that the page calls by this name.
#[must_use]
pub fn protocol_named(name: &str) -> Option<Protocol> {
    match name {
        "raft" => Some(Protocol::Raft),
        "twoPhaseCommit" => Some(Protocol::TwoPhaseCommit),
        _ => None,
    }
}

/// A command of a scenario, and its time.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct TimedCommand {
    at_us: u64,
    /// If this is later than `atUs`, the seed chooses a time between the two.
    latest_us: u64,
    command: CommandFrame,
}

impl From<&Timed> for TimedCommand {
    fn from(timed: &Timed) -> TimedCommand {
        TimedCommand {
            at_us: timed.at.0,
            latest_us: timed.latest().0,
            command: (&timed.command).into(),
        }
    }
}

/// What a scenario or a reader does to the cluster. `docs/SCENARIO.md` describes each command.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "type", rename_all = "camelCase", rename_all_fields = "camelCase")]
#[cfg_attr(test, derive(TS), ts(rename = "Command"))]
#[allow(missing_docs)] // the variants are those of `Command`
pub enum CommandFrame {
    Fault {
        #[cfg_attr(test, ts(type = "FaultName"))]
        fault: &'static str,
        #[cfg_attr(test, ts(type = "readonly string[]"))]
        servers: Vec<String>,
    },
    Stall {
        server: String,
        us: u64,
    },
    ClockJump {
        server: String,
        us: i64,
    },
    Timeout {
        server: String,
    },
    Transfer {
        from: String,
        to: String,
    },
    Change {
        /// Only `voters` takes more than one server.
        #[cfg_attr(test, ts(type = "'add' | 'learner' | 'remove' | 'voters'"))]
        change: &'static str,
        #[cfg_attr(test, ts(type = "readonly string[]"))]
        servers: Vec<String>,
        #[cfg_attr(test, ts(optional = nullable))]
        via: Option<String>,
    },
    Procedure {
        procedure: ProcedureFrame,
    },
    Cancel {
        procedure: ProcedureFrame,
    },
    Recover {
        #[cfg_attr(test, ts(type = "readonly string[]"))]
        servers: Vec<String>,
    },
    Snapshot {
        server: String,
    },
    Partition {
        #[cfg_attr(test, ts(type = "readonly (readonly string[])[]"))]
        groups: Vec<Vec<String>>,
    },
    Isolate {
        #[cfg_attr(test, ts(type = "readonly string[]"))]
        servers: Vec<String>,
    },
    Heal,
    Cut {
        from: String,
        to: String,
    },
    Mend {
        from: String,
        to: String,
    },
    Plan {
        handling: Handling,
        /// `null` for a message of any kind.
        kind: Option<PacketKind>,
        from: String,
        to: String,
    },
    PlanAll {
        handling: Handling,
        /// `null` for messages of all kinds.
        kind: Option<PacketKind>,
        from: String,
        to: String,
    },
    Handle {
        handling: Handling,
        message: MessageId,
    },
    Servers {
        count: u32,
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(test, ts(optional))]
        region: Option<String>,
    },
    Clients {
        count: u32,
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(test, ts(optional))]
        region: Option<String>,
    },
    Operation {
        client: String,
        operation: Operation,
        #[cfg_attr(test, ts(optional = nullable))]
        via: Option<String>,
        #[cfg_attr(test, ts(optional = nullable))]
        within_us: Option<u64>,
        /// What the author calls it.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(test, ts(optional))]
        words: Option<String>,
    },
    Load {
        client: String,
        load: LoadFrame,
    },
    Retry {
        client: String,
        #[cfg_attr(test, ts(optional = nullable))]
        via: Option<String>,
    },
    Steer {
        /// The whole command, as in a scenario. Only the engine reads it.
        line: String,
    },
    StopLoad {
        client: String,
    },
    Set {
        setting: SettingFrame,
    },
    Say {
        text: String,
        /// What must hold for the caption to be true. Only the engine reads it.
        #[cfg_attr(test, ts(optional = nullable))]
        condition: Option<String>,
        /// What the caption is about, as in a scenario: `S2 S1->S3`.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[cfg_attr(test, ts(optional))]
        about: Option<String>,
    },
    Note {
        target: AnnotationTargetFrame,
        text: String,
    },
    End,
    Wait {
        /// The commands after this one happen so much later, rounded up to milliseconds. The page can give one `wait` between other
        /// commands. A script has none.
        us: u64,
    },
}

impl From<&Command> for CommandFrame {
    #[expect(clippy::too_many_lines, reason = "one arm for each command")]
    fn from(command: &Command) -> CommandFrame {
        match command {
            Command::Fault(fault, ids) => Self::Fault {
                fault: fault.word(),
                servers: servers(ids),
            },
            Command::Stall(id, by) => Self::Stall {
                server: server(*id),
                us: by.0,
            },
            Command::ClockJump(id, us) => Self::ClockJump {
                server: server(*id),
                us: *us,
            },
            Command::Timeout(id) => Self::Timeout { server: server(*id) },
            Command::Transfer(from, to) => Self::Transfer {
                from: server(*from),
                to: server(*to),
            },
            Command::Change { change, via } => change_of_members(change, *via),
            &Command::Procedure(procedure) => Self::Procedure {
                procedure: procedure.into(),
            },
            &Command::Cancel(procedure) => Self::Cancel {
                procedure: procedure.into(),
            },
            Command::Recover(ids) => Self::Recover {
                servers: servers(ids),
            },
            Command::Snapshot(id) => Self::Snapshot { server: server(*id) },
            Command::Partition(groups) => {
                let names = |group: &Vec<Endpoint>| group.iter().copied().map(name).collect();
                Self::Partition {
                    groups: groups.iter().map(names).collect(),
                }
            }
            Command::Isolate(ids) => Self::Isolate {
                servers: servers(ids),
            },
            Command::Heal => Self::Heal,
            Command::Cut(link) => Self::Cut {
                from: name(link.from),
                to: name(link.to),
            },
            Command::Mend(link) => Self::Mend {
                from: name(link.from),
                to: name(link.to),
            },
            Command::Plan(plan) => Self::Plan {
                handling: plan.handling,
                kind: plan.kind,
                from: name(plan.from),
                to: name(plan.to),
            },
            Command::PlanAll(plan) => Self::PlanAll {
                handling: plan.handling,
                kind: plan.kind,
                from: name(plan.from),
                to: name(plan.to),
            },
            &Command::Handle(handling, message) => Self::Handle { handling, message },
            &Command::Servers(count, region) => Self::Servers {
                count,
                region: region.map(|name| name.to_string()),
            },
            &Command::Clients(count, region) => Self::Clients {
                count,
                region: region.map(|name| name.to_string()),
            },
            Command::Client {
                client: id,
                operation,
                via,
                within,
                words,
            } => Self::Operation {
                client: client(*id),
                operation: operation.clone(),
                via: via.map(server),
                within_us: within.map(|Duration(us)| us),
                words: words.as_deref().map(String::from),
            },
            Command::Load { client: id, load } => Self::Load {
                client: client(*id),
                load: load.into(),
            },
            Command::Retry(id, via) => Self::Retry {
                client: client(*id),
                via: via.map(server),
            },
            Command::Steer(_) => Self::Steer {
                line: command.to_string(),
            },
            Command::LoadStop(id) => Self::StopLoad { client: client(*id) },
            Command::Set(setting) => Self::Set {
                setting: setting.into(),
            },
            Command::Say(text, condition, subjects) => Self::Say {
                text: String::from(&**text),
                condition: condition.as_ref().map(ToString::to_string),
                about: (!subjects.is_empty()).then(|| names(subjects).join(" ")),
            },
            Command::Annotate(target, text) => Self::Note {
                target: (*target).into(),
                text: String::from(&**text),
            },
            Command::End => Self::End,
        }
    }
}

/// What a note points at.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "kind", rename_all = "camelCase")]
#[cfg_attr(test, derive(TS), ts(rename = "AnnotationTarget"))]
#[allow(missing_docs)] // the names of the fields say it
pub enum AnnotationTargetFrame {
    /// The time of the note.
    Instant,
    /// A server or a client.
    Endpoint { name: String },
    /// One direction between two of them.
    Link { from: String, to: String },
    /// Entries of one log, or without a server of all logs.
    Entries {
        server: Option<String>,
        first: u64,
        last: u64,
    },
}

impl From<AnnotationTarget> for AnnotationTargetFrame {
    fn from(target: AnnotationTarget) -> Self {
        match target {
            AnnotationTarget::Instant => Self::Instant,
            AnnotationTarget::Endpoint(endpoint) => Self::Endpoint { name: name(endpoint) },
            AnnotationTarget::Link(Link { from, to }) => Self::Link {
                from: name(from),
                to: name(to),
            },
            AnnotationTarget::Entries(id, first, last) => Self::Entries {
                server: id.map(server),
                first: first.0,
                last: last.0,
            },
        }
    }
}

fn change_of_members(change: &Change, via: Option<NodeId>) -> CommandFrame {
    let (change, ids) = match change {
        Change::AddVoter(id) => ("add", std::slice::from_ref(id)),
        Change::AddLearner(id) => ("learner", std::slice::from_ref(id)),
        Change::Remove(id) => ("remove", std::slice::from_ref(id)),
        Change::Voters(ids) => ("voters", &ids[..]),
    };
    CommandFrame::Change {
        change,
        servers: servers(ids),
        via: via.map(server),
    }
}

/// A command that waits for the cluster.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(TS), ts(rename = "Procedure"))]
pub struct ProcedureFrame {
    #[cfg_attr(test, ts(type = "'join' | 'retire' | 'failover'"))]
    kind: &'static str,
    /// `null` for a failover.
    server: Option<String>,
}

impl From<Procedure> for ProcedureFrame {
    fn from(procedure: Procedure) -> ProcedureFrame {
        ProcedureFrame {
            kind: procedure.word(),
            server: procedure.server().map(server),
        }
    }
}

/// A continuous series of operations by one client.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS), ts(rename = "Load", optional_fields = nullable))]
pub struct LoadFrame {
    #[cfg_attr(test, ts(type = "'put' | 'get' | 'del' | 'mixed'"))]
    kind: &'static str,
    /// For `mixed`: the share of gets.
    gets_ppm: Option<u32>,
    /// An operation begins `every` so many µs, or so long `after` the previous one ended.
    #[cfg_attr(test, ts(type = "'every' | 'after'"))]
    pace: &'static str,
    us: u64,
    /// For `every`: how many operations may wait. One if this is missing.
    queue: Option<u32>,
    /// The only key.
    key: Option<String>,
    /// The number of random keys. Without this and `key`, the keys are x, y and z in turn.
    keys: Option<u32>,
    acknowledged_by_leader: Option<bool>,
    via: Option<String>,
    within_us: Option<u64>,
}

impl From<&Load> for LoadFrame {
    fn from(load: &Load) -> LoadFrame {
        let (kind, gets_ppm) = match load.kind {
            LoadKind::Put => ("put", None),
            LoadKind::Get => ("get", None),
            LoadKind::Del => ("del", None),
            LoadKind::Mixed(gets) => ("mixed", Some(gets.0)),
        };
        let (pace, Duration(us), queue) = match load.pace {
            Pace::Every { time, queue } => ("every", time, Some(queue)),
            Pace::After(time) => ("after", time, None),
        };
        let (key, keys) = match &load.keys {
            Keys::InTurn => (None, None),
            Keys::One(key) => (Some(String::from(&**key)), None),
            Keys::Of(count) => (None, Some(*count)),
        };
        LoadFrame {
            kind,
            gets_ppm,
            pace,
            us,
            queue,
            key,
            keys,
            acknowledged_by_leader: Some(load.acknowledged_by_leader),
            via: load.via.map(server),
            within_us: load.within.map(|Duration(us)| us),
        }
    }
}

//! An independent reading of a run. It sees only the JSON of the trace, and shares no code with the proof.

use raft_scenario::Scenario;
use raft_session::{Run, resolve_steps};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// An entry is the number of the election that its term had, and its text.
type Logs = BTreeMap<u64, Vec<(Option<usize>, String)>>;

#[derive(Debug, Default, PartialEq)]
pub(crate) struct Reading {
    leaders: Vec<u64>,
    leading: BTreeSet<u64>,
    logs: Logs,
    /// For each client: each operation, and its answer if it got one.
    operations: BTreeMap<u64, Vec<(Value, Option<String>)>>,
    down: BTreeSet<u64>,
    paused: BTreeSet<u64>,
    separated: BTreeSet<(String, String)>,
    violated: BTreeSet<String>,
}

pub(crate) fn resolved(text: &str) -> Scenario {
    let mut scenario = Scenario::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    resolve_steps(&mut scenario);
    scenario
}

/// It knows crashes, pauses and partitions, but no other faults and no snapshots.
pub(crate) fn read(text: &str) -> Reading {
    read_with_faults(text).0
}

/// The logs and the commit indexes just before a fault.
type AtFault = (Logs, BTreeMap<u64, u64>);

pub(crate) fn read_with_faults(text: &str) -> (Reading, Vec<AtFault>) {
    let (mut commits, mut faults) = (BTreeMap::new(), Vec::new());
    let scenario = resolved(text);
    let (mut reading, mut terms, mut open) = (Reading::default(), Vec::new(), BTreeMap::new());
    let mut run = Run::new(&scenario);
    run.observe_until(scenario.ends_at(), |event| {
        if !matches!(
            event.event,
            raft_trace::Event::Sent { .. } | raft_trace::Event::TimerSet { .. }
        ) {
            let event = serde_json::to_value(&event.event).unwrap();
            let (kind, server) = (
                event["type"].as_str().unwrap(),
                event["server"].as_u64().unwrap_or_default(),
            );
            let separated = (kind == "Partitioned").then(|| reading.separated.clone());
            reading.add(&event, &mut terms, &mut open);
            if matches!(kind, "Crashed" | "Paused")
                || separated.is_some_and(|old| !reading.separated.is_subset(&old))
            {
                faults.push((reading.logs.clone(), commits.clone()));
            }
            match kind {
                "Committed" => drop(commits.insert(server, event["through"].as_u64().unwrap())),
                "Crashed" => drop(commits.remove(&server)),
                _ => {}
            }
        }
    });
    for violation in run.violations() {
        reading.violated.insert(violation.property().to_string());
    }
    (reading, faults)
}

impl Reading {
    fn add(&mut self, event: &Value, terms: &mut Vec<Value>, open: &mut BTreeMap<u64, usize>) {
        let number = |field: &str| event[field].as_u64().unwrap_or_default();
        let (server, note, append) = (number("server"), &event["note"], &event["write"]["append"]);
        match event["type"].as_str().unwrap() {
            "Noted" if note["type"] == "Became" => {
                self.leading.remove(&server);
                if note["role"] == "leader" {
                    self.leading.insert(server);
                    self.leaders.push(server);
                    terms.push(note["term"].clone());
                }
            }
            "Written" if append.is_object() => {
                let log = self.logs.entry(server).or_default();
                log.truncate(append["first"].as_u64().unwrap() as usize - 1);
                for entry in append["entries"].as_array().unwrap() {
                    let payload = &entry["payload"];
                    let text = match payload["text"].as_str() {
                        Some(command) => command.split_once(' ').unwrap().1.to_owned(),
                        None => payload.to_string(),
                    };
                    log.push((terms.iter().position(|term| *term == entry["term"]), text));
                }
            }
            "Invoked" => {
                let all = self.operations.entry(number("client")).or_default();
                open.insert(number("op"), all.len());
                all.push((event["operation"].clone(), None));
            }
            "Returned" if event["outcome"]["type"] != "Unknown" => {
                let answer = format!("{} {}", event["outcome"]["type"], event["outcome"]["value"]);
                self.operations.get_mut(&number("client")).unwrap()[open[&number("op")]].1 = Some(answer);
            }
            "Crashed" => {
                self.down.insert(server);
                self.leading.remove(&server);
                self.paused.remove(&server);
            }
            "Restarted" => drop(self.down.remove(&server)),
            "Paused" => drop(self.paused.insert(server)),
            "Resumed" => drop(self.paused.remove(&server)),
            "Healed" => self.separated.clear(),
            "Partitioned" => self.separate(event["groups"].as_array().unwrap()),
            _ => {}
        }
    }

    fn separate(&mut self, groups: &[Value]) {
        self.separated.clear();
        let servers = |group: &Value| -> Vec<String> {
            let names = group
                .as_array()
                .unwrap()
                .iter()
                .map(|name| name.as_str().unwrap().to_owned());
            names.filter(|name| name.starts_with('S')).collect()
        };
        for one in groups {
            for other in groups.iter().filter(|other| *other != one) {
                for from in servers(one) {
                    self.separated
                        .extend(servers(other).into_iter().map(|to| (from.clone(), to)));
                }
            }
        }
    }
}

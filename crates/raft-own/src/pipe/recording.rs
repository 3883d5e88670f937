//! What a process has answered in one run, as a program in JavaScript. With it, a file or a link shows the run and starts no process.

use super::answer::Object;
use super::event;
use crate::host::{Call, Function};
use raft_core::NodeId;
use raft_scenario::limits;
use serde_json::{Value, json};
use std::collections::BTreeMap;

const PLAYER: &str = include_str!("recording.js");
/// How many bytes a script needs beside the player and the steps.
const FRAME: usize = 100;
/// The parts of an answer that hold until another answer changes them.
const STATE: [&str; 9] = [
    "role",
    "currentTerm",
    "votedFor",
    "snapshot",
    "log",
    "commitIndex",
    "votes",
    "nextIndex",
    "matchIndex",
];

#[derive(Default)]
pub(super) struct Recording {
    /// Each pair of an event and its answer, once.
    steps: Vec<String>,
    /// The steps of a server from a start on.
    lives: Vec<Vec<usize>>,
    /// The present life of each server, and its state.
    servers: BTreeMap<NodeId, (usize, Object)>,
    bytes: usize,
    /// How many steps the run has, and how many of them the script has no room for.
    count: usize,
    left_out: usize,
}

impl Recording {
    /// Adds a step, as long as the script fits into a scenario.
    pub(super) fn add(&mut self, call: &Call<'_>, mut answer: Object) {
        let mut event: Object = serde_json::from_str(&event::line(call)).expect("an event is JSON");
        if let Some(Value::Object(request)) = event.get_mut("request") {
            // These are long, and the other fields tell which request it is.
            request.retain(|name, _| name != "entries" && name != "data");
        }
        self.count += 1;
        let starts = call.function == Function::Start;
        let (life, state) = self.servers.entry(call.server).or_default();
        if starts {
            (*life, *state) = (self.lives.len(), Object::new());
            // The script is not called for a start. It knows a life by the server and its disk.
            event.remove("peers");
            answer.clear();
        } else {
            event.remove("server");
        }
        shorten(&mut answer, state);
        let step = json!([event, answer]).to_string();
        let known = self.steps.iter().position(|known| *known == step);
        self.bytes += "[999],".len() + known.map_or(step.len() + "  ,\n".len(), |_| 0);
        if PLAYER.len() + self.bytes + FRAME > limits::PROGRAM {
            self.left_out += 1;
            return;
        }
        self.lives.extend(starts.then(Vec::new));
        self.lives[*life].push(known.unwrap_or(self.steps.len()));
        self.steps.extend(known.is_none().then_some(step));
    }

    /// What to tell the user if steps are left out.
    pub(super) fn warning(&self) -> Option<String> {
        let (kept, count, most) = (self.count - self.left_out, self.count, limits::PROGRAM / 1024);
        (kept < count).then(|| {
            format!(
                "The recording has only the first {kept} of {count} answers, because it holds {most} kB. Without your program, \
                 the servers crash where it ends. --scenario runs all of it with your program."
            )
        })
    }

    pub(super) fn script(&self) -> String {
        let steps: String = self.steps.iter().map(|step| format!("  {step},\n")).collect();
        format!(
            "{PLAYER}\nconst steps = [\n{steps}];\nconst lives = {};\nconst isCut = {};\n",
            json!(self.lives),
            self.left_out > 0
        )
    }
}

/// Removes from an answer what changes nothing.
fn shorten(answer: &mut Object, state: &mut Object) {
    let differs = |name: &str| {
        answer
            .get(name)
            .is_some_and(|new| !new.is_null() && state.get(name) != Some(new))
    };
    // Then the same entries are not the same log.
    let moves_log = differs("logFrom") || differs("snapshot");
    answer.retain(|name, value| match name.as_str() {
        "server" => false,
        "log" if moves_log => true,
        _ if STATE.contains(&name.as_str()) => {
            state.insert(name.clone(), value.clone()).as_ref() != Some(value)
        }
        _ => ![Value::Null, json!(false), json!([])].contains(value),
    });
    if moves_log {
        state.remove("log");
    }
}

//! Loads a program and calls it, whatever runs QuickJS.

use super::machine::Machine;
use super::wire::{self, WORDS};
use crate::host::{Call, Effects, Function, Host, Mistake, Runner, Wording};
use raft_scenario::{Engine, Program};
use std::rc::Rc;
use std::sync::Arc;

const BRIDGE: &str = include_str!("bridge.js");
const SOURCE: &str = include_str!("source.js");
const HOST: &str = include_str!("host.js");
const WATCH: &str = include_str!("watch.js");
/// What QuickJS calls the program in the stack of an error. `bridge.js` finds the line there.
const FILE: &str = "own-raft.js";
/// What it calls all other scripts.
const OURS: &str = "host.js";

/// A program in a QuickJS of its own.
struct Script {
    text: Arc<str>,
    machine: Machine,
    words: Box<[i32; WORDS]>,
    /// Why the program cannot even start.
    unusable: Option<Mistake>,
}

/// Makes the engine for a world.
#[must_use]
pub fn engine(program: &Program) -> Rc<dyn Engine> {
    Host::engine(program, Script::new(program, false))
}

/// Like [`engine`], but the program says what it does: after each call one line of JSON, instead of what it prints. The run is the same.
#[must_use]
pub fn watched_engine(program: &Program) -> Rc<dyn Engine> {
    Host::engine(program, Script::new(program, true))
}

impl Script {
    fn new(program: &Program, is_watched: bool) -> Script {
        let key = format!("{is_watched} {}", program.text);
        let mut script = Script {
            text: Arc::clone(&program.text),
            machine: Machine::new(&key),
            words: Box::new([0; WORDS]),
            unusable: None,
        };
        if !script.machine.is_loaded() {
            match script.load(is_watched) {
                Ok(()) => script.machine.loaded(&key),
                Err(error) => script.unusable = Some(thrown(&error)),
            }
        }
        script
    }

    fn load(&mut self, is_watched: bool) -> Result<(), String> {
        // Another QuickJS reads the text, so that the first world with a program begins exactly like all later ones.
        let mut reader = Machine::new("");
        reader.evaluate(OURS, BRIDGE)?;
        reader.evaluate(OURS, SOURCE)?;
        let found = reader.call(&mut self.words, Some(&self.text))?;
        let (watch, begin) = match is_watched {
            true => (WATCH, format!("raftWatch.begin({found})")),
            false => ("", format!("raftBridge.begin({found})")),
        };
        for script in [BRIDGE, HOST, watch] {
            self.machine.evaluate(OURS, script)?;
        }
        self.machine.evaluate(FILE, &self.text)?;
        self.machine.evaluate(OURS, &begin)
    }

    /// Asks `host.js` for something that does not run the program.
    fn ask(&mut self, operation: &[i32]) -> String {
        self.words[0] = operation.len() as i32 + 1;
        self.words[1..=operation.len()].copy_from_slice(operation);
        self.machine.call(&mut self.words, None).unwrap_or_default()
    }

    /// A wrong `nextIndex` or `matchIndex` shows only after the call. So the mistake names the lines that set this field.
    fn with_line(&self, text: String) -> Mistake {
        let field = text.strip_prefix("me.").unwrap_or_default();
        let name = ["nextIndex[", "matchIndex["]
            .into_iter()
            .find(|name| field.starts_with(name));
        let setting = |(number, line)| sets(line, name?).then_some(number);
        let lines: Vec<u32> = (1..).zip(self.text.lines()).filter_map(setting).collect();
        match &lines[..] {
            [] | [_] => Mistake {
                text,
                line: lines.first().copied(),
            },
            [others @ .., last] => {
                let others: Vec<String> = others.iter().map(u32::to_string).collect();
                format!("{text}. Lines {} and {last} set it", others.join(", ")).into()
            }
        }
    }
}

/// Whether a line sets a place of a list. `name` ends with the opening bracket.
fn sets(line: &str, name: &str) -> bool {
    let mut behind = line
        .split(name)
        .skip(1)
        .filter_map(|rest| Some(rest.split_once(']')?.1.trim_start()));
    behind.any(|rest| {
        !rest.starts_with("==")
            && ["=", "+=", "-=", "++", "--"]
                .iter()
                .any(|sign| rest.starts_with(sign))
    })
}

/// Reads what the bridge says about an error.
fn thrown(error: &str) -> Mistake {
    let (line, text) = error.split_once('\n').unwrap_or_default();
    Mistake {
        text: text.to_owned(),
        line: line.parse().ok(),
    }
}

impl Runner for Script {
    const WORDING: Wording = Wording {
        me: "me.",
        missing: "undefined",
        save: "call save()",
        texts: ": `for … of` gives the servers in a list, `for … in` their positions as texts",
    };

    fn call(
        &mut self,
        state: u32,
        call: &Call<'_>,
        effects: &mut Effects<'_>,
        printed: &mut Vec<String>,
    ) -> Result<(), Mistake> {
        if let Some(mistake) = &self.unusable {
            return Err(mistake.clone());
        }
        let json = wire::write(&mut self.words, state, call);
        let has_printed = match self.machine.call(&mut self.words, json.as_deref()) {
            Ok(text) => wire::read(&self.words, &text, effects).map_err(|text| self.with_line(text)),
            Err(error) => {
                let Mistake { text, line } = thrown(&error);
                let done = self.ask(&[wire::STOPPED]);
                let text = wire::read(&self.words, &done, effects).err().unwrap_or(text);
                Err(Mistake { text, line })
            }
        };
        if !matches!(has_printed, Ok(false)) {
            *printed = wire::printed(&self.ask(&[wire::PRINTED]));
        }
        has_printed.map(drop)
    }

    fn copy(&mut self, from: u32, to: u32) {
        self.ask(&[wire::COPY, from as i32, to as i32]);
    }

    fn describe(&self, call: &Call<'_>, Mistake { text, line }: &Mistake) -> String {
        let during = match call.function {
            Function::Start => "the program".into(),
            function => format!("{function:?}"),
        };
        let place = line.map_or_else(|| during.clone(), |line| format!("{during}, line {line}"));
        match text.as_str() {
            "interrupted" => format!("{place}: {during} did not end"),
            "" => format!("{place}: the memory is full"),
            _ if text.ends_with("is not extensible") || text.ends_with("is read-only") => {
                format!(
                    "{place}: {text}. Entries, and what is outside the functions, never change. Keep what changes in me"
                )
            }
            _ => format!("{place}: {text}"),
        }
    }
}

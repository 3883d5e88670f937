//! Writes the words of the language to files for the page and the editors.

use crate::fault::CONTROLS;
use crate::kind::Form;
use crate::manual::{brief, grammar, reference};
use crate::parse::command::{ALIASES, OPERATIONS, command_words};
use crate::parse::expect::{EXPECTS, PROPERTIES};
use crate::parse::line::LINES;
use crate::parse::parser::Keywords;
use crate::parse::steps::{CLAUSES, STEPS, UNRESERVED};
use crate::scope::Scopes;
use crate::setting::rows;
use crate::{Fault, Field, Measure, Value};
use raft_core::Rule;
use raft_trace::Protocol;
use raft_trace::generated::assert_generated;
use std::fmt::Write;
use std::fs;
use std::path::Path;

#[test]
fn the_committed_words_are_these() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let read = |name: &str| fs::read_to_string(folder.join(name)).unwrap_or_default();
    let files = [
        ("www/generated/language.ts", language()),
        ("www/generated/settings.ts", settings()),
        ("www/generated/rules.ts", rules()),
        ("www/generated/faults.ts", faults()),
        ("docs/reference/settings.md", reference()),
        ("docs/scenario.ebnf", grammar(&read("docs/scenario.ebnf"))),
    ];
    for (name, text) in files {
        assert_generated(&folder.join(name), &text);
    }
}

const ORIGIN: &str = "// Generated from the parser's tables by `npm run generate`. Do not edit.\n";

fn language() -> String {
    let mut text = ORIGIN.to_owned();
    text += "\n/** The settings. `scope`: what a setting can be limited to; without brackets, the limit is required. `values`: for a choice, all its values; otherwise the least, the greatest, and a word that can replace the number. `limits`: the least and the greatest as numbers. */\n";
    text += "export const SETTINGS = [\n";
    for row in rows() {
        let Form(kind, values) = &row.form;
        let scope = match row.scopes {
            None => "",
            Some(Scopes::Links | Scopes::LinksOrRegions) => "[link]",
            Some(Scopes::Servers) => "[server]",
            Some(Scopes::OneServer) => "server",
        };
        let protocol = match row.protocol {
            None => "",
            Some(Protocol::Raft) => "raft",
            Some(Protocol::TwoPhaseCommit) => "2pc",
        };
        let limits: Vec<i64> = values.iter().filter_map(|value| number(kind, value)).collect();
        let values: Vec<String> = values.iter().map(|value| brief(value)).collect();
        let (name, initial) = (row.word, brief(&row.initial));
        let (group, label, description) = (row.group, row.label, row.sentence);
        text += &format!(
            "  {{\n    name: {name:?},\n    scope: {scope:?},\n    kind: {kind:?},\n    values: {values:?},\n    limits: {limits:?},\n    initial: {initial:?},\n    \
             group: {group:?},\n    protocol: {protocol:?},\n    label: {label:?},\n    description: {description:?},\n  }},\n"
        );
    }
    text += "] as const;\n";
    names(&mut text, "Words that can start a line.", "LINES", LINES);
    let commands = command_words().into_iter();
    list(&mut text, "Words that can follow a time.", "COMMANDS", commands);
    names(
        &mut text,
        "Words that can start a step, besides the commands and operations.",
        "STEPS",
        STEPS,
    );
    list(
        &mut text,
        "The other words of steps.",
        "STEP_CLAUSES",
        CLAUSES.into_iter().chain(UNRESERVED),
    );
    text += "\n/** Other names of commands, each with the canonical one. */\nexport const ALIASES = {\n";
    for (alias, command) in ALIASES {
        text += &format!("  '{alias}': '{command}',\n");
    }
    text += "} as const;\n";
    names(
        &mut text,
        "Words that can follow a time and a client.",
        "OPERATIONS",
        OPERATIONS,
    );
    names(
        &mut text,
        "Words that can follow expect.",
        "EXPECTATIONS",
        EXPECTS,
    );
    let measures = Measure::ALL.into_iter().map(Measure::name);
    list(&mut text, "Words that can follow measure.", "MEASURES", measures);
    names(
        &mut text,
        "Properties that can be violated.",
        "PROPERTIES",
        PROPERTIES,
    );
    text
}

/// The number that a value of this kind stands for. `None` for a word.
fn number(kind: &str, value: &str) -> Option<i64> {
    let field = match kind {
        "time" | "range" => Field::Time,
        "share" | "drift" => Field::Share,
        "rate" => Field::Rate,
        _ => Field::Count,
    };
    match field.parse(value)? {
        Value::Number(number) => Some(number),
        _ => None,
    }
}

/// In a file of its own, because the page needs the defaults from the start.
fn settings() -> String {
    let (mut types, mut defaults) = (String::new(), String::new());
    for row in rows() {
        let Form(kind, values) = &row.form;
        let of_kind = match *kind {
            "choice" => None,
            "range" => Some("TimeRange".to_owned()),
            _ => Some("number".to_owned()),
        };
        let words = values.iter().filter(|value| number(kind, value).is_none());
        let all: Vec<String> = of_kind
            .into_iter()
            .chain(words.map(|word| format!("{word:?}")))
            .collect();
        let default = match row.default {
            Value::Number(number) => number.to_string(),
            Value::Word(word) => format!("{word:?}"),
            Value::Range(delay) => {
                format!("{{ minUs: {}, maxUs: {} }}", delay.usual.min.0, delay.usual.max.0)
            }
        };
        types += &format!("  {:?}: {};\n", row.word, all.join(" | "));
        defaults += &format!("  {:?}: {default},\n", row.word);
    }
    format!(
        "{ORIGIN}\nimport type {{ TimeRange }} from './engine.ts';\n\n\
         /** The type of each setting. Numbers are µs, ppm, bytes per second or counts. The scope of `rule` is the name of a rule. */\n\
         export interface SettingValues {{\n{types}  \"rule\": \"on\" | \"off\";\n}}\n\n\
         /** The default of each setting. */\nexport const DEFAULTS: Readonly<SettingValues> = {{\n{defaults}  \"rule\": \"on\",\n}};\n"
    )
}

/// In a file of its own, because the page needs the faults from the start.
fn faults() -> String {
    let mut text = ORIGIN.to_owned();
    text += "\n/** For each fault of a server, or its end: its word, the group of its control, the only protocol that has it, its label and its description. */\n";
    text += "export const FAULTS = [\n";
    for (fault, group, label, does) in CONTROLS {
        let (word, of) = (fault.word(), fault.protocol().map_or("", Protocol::name));
        text += &format!("  ['{word}', '{group}', '{of}', '{label}', '{does}'],\n");
    }
    text += "] as const;\n\nexport type FaultName = (typeof FAULTS)[number][0];\n";
    let replacing = Fault::ALL.iter().filter(|fault| fault.replaces_disk());
    let words: Vec<&str> = replacing.map(|fault| fault.word()).collect();
    text += "\n/** The faults after which a server lacks data that it had synced. */\n";
    text + &format!("export const DISK_REPLACEMENTS: readonly FaultName[] = {words:?};\n")
}

fn rules() -> String {
    let mut text = ORIGIN.to_owned();
    text += "\n/** For each rule: its name, its section in the paper, the property that it protects, and its text. */\n";
    text += "export const RULES = [\n";
    for rule in Rule::ALL {
        let (name, section, sentence) = (rule.name(), rule.section(), rule.sentence());
        writeln!(
            text,
            "  [{name:?}, {section:?}, \"{:?}\", {sentence:?}],",
            rule.protects()
        )
        .expect("writing to a string succeeds");
    }
    text + "] as const;\n"
}

fn names<T>(text: &mut String, about: &str, name: &str, words: &Keywords<T>) {
    list(text, about, name, words.iter().map(|(word, _)| *word));
}

fn list(text: &mut String, about: &str, name: &str, words: impl Iterator<Item = &'static str>) {
    let words: Vec<_> = words.map(|word| format!("  '{word}',\n")).collect();
    let words = words.concat();
    write!(
        text,
        "\n/** {about} */\nexport const {name} = [\n{words}] as const;\n"
    )
    .expect("writing to a string succeeds");
}

//! A setting and its value as the page gets them.

use super::names::{name, server};
use raft_scenario::{Link, Scope, Setting, Value};
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

/// The value of a setting, or whether a rule is on.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS), ts(rename = "Setting", optional_fields = nullable))]
pub struct SettingFrame {
    /// The word after `set`, or `rule`.
    #[cfg_attr(test, ts(type = "keyof SettingValues"))]
    pub name: &'static str,
    /// Missing if the setting is for all servers and links.
    pub scope: Option<ScopeFrame>,
    /// `SettingValues` has its type for each name.
    pub value: ValueFrame,
    /// Only in a frame: the value at the start of the run, if that was another one.
    pub at_start: Option<ValueFrame>,
}

impl From<&Setting> for SettingFrame {
    fn from(setting: &Setting) -> SettingFrame {
        let scope = match (setting, setting.scope()) {
            (Setting::Rule(rule, _), _) => Some(ScopeFrame::Name(rule.name().into())),
            (_, Scope::All) => None,
            (_, Scope::Server(id)) => Some(ScopeFrame::Name(server(id))),
            (_, Scope::Link(Link { from, to })) => Some(ScopeFrame::Link {
                from: name(from),
                to: name(to),
            }),
            (_, Scope::Regions(a, b)) => Some(ScopeFrame::Regions {
                regions: vec![a.to_string(), b.to_string()],
            }),
        };
        SettingFrame {
            name: setting.word(),
            scope,
            value: setting.any_value().into(),
            at_start: None,
        }
    }
}

/// What a setting is for: a server or a rule by its name, one direction of a link, or all links between two regions.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(untagged)]
#[cfg_attr(test, derive(TS), ts(rename = "Scope"))]
#[allow(missing_docs)]
pub enum ScopeFrame {
    Name(String),
    Link { from: String, to: String },
    Regions { regions: Vec<String> },
}

/// The value of any setting: a number, a word such as `on` or `never`, or a range of times.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(untagged)]
#[cfg_attr(test, derive(TS), ts(rename = "Value"))]
#[allow(missing_docs)]
pub enum ValueFrame {
    Number(i64),
    Word(String),
    Range(TimeRange),
}

impl From<Value> for ValueFrame {
    fn from(value: Value) -> ValueFrame {
        match value {
            Value::Number(number) => ValueFrame::Number(number),
            Value::Word(word) => ValueFrame::Word(word),
            Value::Range(delay) => ValueFrame::Range(TimeRange {
                min_us: delay.usual.min.0,
                max_us: delay.usual.max.0,
                rare: delay.rare.map(|(span, share)| RareTime {
                    min_us: span.min.0,
                    max_us: span.max.0,
                    ppm: share.0,
                }),
            }),
        }
    }
}

/// How long something takes.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS), ts(optional_fields = nullable))]
pub struct TimeRange {
    min_us: u64,
    max_us: u64,
    rare: Option<RareTime>,
}

/// How long a disk or link sometimes takes, and in which share of the cases.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(TS))]
pub struct RareTime {
    min_us: u64,
    max_us: u64,
    ppm: u32,
}

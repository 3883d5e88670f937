//! The scenario language. A scenario is a short text that describes a cluster, what is done to it and when, and what is
//! expected of it.
//!
//! The language is described in `docs/SCENARIO.md`. [`Scenario::parse`] reads it and reports errors with their
//! position. An [`Outline`] says where each statement is, and has all errors. `Display` writes it in a canonical form, which parses to the same scenario.
//!
//! Start with `scenario.rs`. The files beside it have its parts. `text/` reads and writes single values, `parse/` reads lines, and
//! `print.rs` writes them.

#![forbid(unsafe_code)]

mod annotation;
mod begin;
mod cases;
mod command;
mod decode;
mod each_case;
mod error;
mod expect;
mod experiment;
mod fault;
mod feature;
mod fit;
mod fork;
mod kind;
mod leader;
pub mod limits;
mod link;
#[cfg(test)]
mod manual;
mod names;
mod nearest;
mod no_effect;
mod outline;
mod parse;
mod print;
mod procedure;
mod program;
mod protocol;
mod region;
mod scenario;
mod scope;
mod setting;
mod steering;
mod step_result;
mod steps;
mod text;
mod types;
mod value;
#[cfg(test)]
mod vocabulary;

// The files in `tests/` run in the program of the unit tests.
#[cfg(test)]
extern crate self as raft_scenario;
#[cfg(test)]
#[path = "../tests/all.rs"]
mod tests;

pub use annotation::{AnnotationTarget, ShownAnnotations};
pub use begin::Begin;
pub use cases::CaseList;
pub use command::{CaptionSubject, Command, Keys, Load, LoadKind, Pace, Timed};
pub use decode::{Undecodable, decode, utf8};
pub use error::{Correction, ParseError};
pub use expect::{Actual, Ending, Expect, Expected, ExpectedOfLogs, Fact};
pub use experiment::{Experiment, Measure, Varied};
pub use fault::Fault;
pub use feature::feature_of;
pub use fork::TimedPast;
pub use link::Permalink;
pub use nearest::nearest;
pub use no_effect::NoEffect;
pub use outline::{Outline, Statement, StatementKind, TextRange, TextWarning, Word, WordKind};
pub use procedure::Procedure;
pub use program::{
    Changes, ConsoleLine, Engine, MakeEngine, Moment, NoChanges, OwnFields, Program, Save, Saved,
};
pub use region::{Region, RegionName, latencies_of, links_between};
pub use scenario::Scenario;
pub use scope::{PerLink, PerServer, Scope, link_position};
pub use setting::{Setting, Settings};
pub use steering::Steering;
pub use step_result::{
    Absence, Account, Advice, Aside, Availability, DiskWait, EntryRange, EntrySpread, Headline, LeaseLack,
    MajorityCount, MessageContent, MessageSummary, Objection, Obstacle, Reason, ServerChange, Standing,
    StepLimit, StepOutcome, StepResult, Victory, VoterList, WaitTime, Withdrawal,
};
pub use steps::{StepAction, ToldStep, Until};
pub use types::{Contact, Delay, DiskMode, LEADER, Link, Ppm, Rate, Storage};
pub use value::{Field, Value};

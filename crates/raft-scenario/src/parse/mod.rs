//! Turns text into a scenario. `whole` goes through the lines, the `header` first. `line` chooses by the first word which of the other
//! files reads the rest. All of them add methods to the `parser`.

mod annotation;
mod begin;
mod cluster;
pub(crate) mod command;
pub(crate) mod expect;
mod experiment;
mod format;
mod header;
pub(crate) mod line;
mod links;
pub(crate) mod parser;
mod setting;
pub(crate) mod steps;
mod survey;
pub(crate) mod whole;

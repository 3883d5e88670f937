//! The tests of the scenario language.

mod begin;
mod cases;
mod clusters;
mod commands;
mod corrections;
mod errors;
mod experiments;
mod files;
mod format;
mod header;
mod markup;
mod outline;
mod shorthands;
mod spelling;
mod steps;
mod words;

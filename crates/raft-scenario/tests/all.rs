//! The tests of the scenario language. They are one program, because building a program for each file would take minutes.

mod begin;
mod clusters;
mod commands;
mod errors;
mod experiments;
mod files;
mod format;
mod header;
mod spelling;

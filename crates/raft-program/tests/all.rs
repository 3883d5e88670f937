//! The tests of programs.

mod javascript;
mod runs;

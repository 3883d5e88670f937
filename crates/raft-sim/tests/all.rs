//! The tests of the simulation.

mod act;
mod any_header;
mod client_progress;
mod golden;
mod properties;
mod scenario_text;
mod two_phase;
mod world;

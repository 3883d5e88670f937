//! The tests of two-phase commit.

mod protocol;
mod record;
mod schedules;
mod support;

//! The tests of the retelling.

mod clicks;
mod oracle;
mod random;
mod stories;

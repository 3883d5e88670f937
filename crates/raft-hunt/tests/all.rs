//! The tests of the searches.

mod hunt;
mod referee;
mod shrink;

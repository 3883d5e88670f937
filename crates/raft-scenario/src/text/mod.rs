//! Reads and writes single words and values. Nothing here knows what a line means.

pub(crate) mod choice;
pub(crate) mod cursor;
mod markup;
pub(crate) mod plain;
pub(crate) mod quantity;
pub(crate) mod spelling;
pub(crate) mod units;
pub(crate) mod values;

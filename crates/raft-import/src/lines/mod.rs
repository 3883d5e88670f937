//! Step 1: from the output of programs to a transcript of each test.
//!
//! * `split` cuts bytes into lines, and `unwrap` joins what Docker or `go test -json` has cut up.
//! * `scan` finds the JSON in a line. `simple_format` or `etcd_format` reads its fields into a `line`. A `simulated` line needs neither.
//! * `test_program` follows which test runs, by each `test_marker`. It gives the line to the `transcript` of that test.
//!   Other lines may tell of a `failed_test`, with the stacks of its `goroutines`.
//! * The transcript keeps the line as a `row`. Of a log, a row keeps only the `log_change`, with each new `entry`.

pub(crate) mod entry;
pub(crate) mod error;
mod etcd_format;
pub(crate) mod failed_test;
mod goroutines;
pub(crate) mod json;
pub(crate) mod line;
pub(crate) mod log_change;
pub(crate) mod row;
pub(crate) mod scan;
mod simple_format;
pub(crate) mod simulated;
pub(crate) mod split;
mod test_marker;
pub(crate) mod test_program;
pub(crate) mod transcript;
pub(crate) mod unwrap;

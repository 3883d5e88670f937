//! Step 2: from the transcript of a test to the events of each of its clusters.
//!
//! * `join_files` makes one transcript of the files of single servers.
//! * `interpret` finds out what the rows mean, with `role_numbers`, `processes`, `half_steps`, `style` and `line_order`.
//! * `replay` compares each row with the last state of its `server`, and writes the differences as events. It gets whole logs from
//!   `printed_logs` or `logs_from_lengths`, and matches the two lines of a message with `messages`.
//! * `observations` says what had not happened when a test failed, and `own_vote` finds candidates that do not vote for themselves.

mod half_steps;
pub(crate) mod interpret;
pub(crate) mod join_files;
mod line_order;
mod logs_from_lengths;
mod messages;
mod observations;
mod own_vote;
mod printed_logs;
mod processes;
mod replay;
mod role_numbers;
mod server;
mod style;

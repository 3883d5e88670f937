//! What the page and the terminal show of a run.
//!
//! The trace is the source of everything but leases and the simulator's remarks. [`Timeline`] indexes it event by event. [`View`] combines the index with a position in the trace and
//! computes the plain data in [`frame`]. [`TextDiagram`] draws a trace for the terminal.

mod arrows;
mod caption;
mod cells;
pub mod commands;
mod contents;
mod dissector;
mod exchange;
pub mod facts;
mod fork;
pub mod frame;
mod frame_builder;
mod labels;
mod lane;
mod leadership;
mod leases;
pub mod line_warning;
mod meaning;
mod message_facts;
mod names;
mod object;
mod operations;
mod orders;
pub mod outline;
mod periods;
mod refusals;
mod reigns;
mod removals;
pub mod scenario;
mod server_faults;
mod setting_frame;
mod settings;
mod source;
mod steps;
mod stops;
mod text_diagram;
mod time_text;
mod timeline;
mod timeline_lanes;
mod timers;
mod violation_context;
mod window;
mod write_settings;
mod writes;

pub(crate) use arrows::Arrows;
pub use frame::ONE_BY_ONE;
pub use meaning::MessagePurpose;
pub use message_facts::{MessageFacts, StepLoss};
pub use object::Object;
pub use reigns::{LeaderHistory, ReignEnd, ReignEndCause};
pub use text_diagram::TextDiagram;
pub use window::ARROW_FIELDS;

pub(crate) use cells::cell;
pub(crate) use frame_builder::{log_differences, violation};
pub(crate) use names::names;
pub(crate) use operations::Op;
pub(crate) use source::View;
pub(crate) use timeline::Timeline;

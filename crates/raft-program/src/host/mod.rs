//! What the world tells a program, and the checks of what it answers. A [`Runner`] runs the program: QuickJS, or a process.

mod call;
mod effects;
mod engine;
mod interface_error;
mod messages;
mod reader;
mod value;

pub use call::{Argument, Arguments, Call, Function};
pub use effects::Effects;
pub use engine::{CallError, Host, Refusal, Runner};
pub use interface_error::{EntryPart, InterfaceError, Name, Wording};
pub(crate) use messages::REQUESTS;
pub use reader::Fields;
pub use value::Value;

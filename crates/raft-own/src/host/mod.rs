//! What the world tells a program, and the checks of what it answers. A [`Runner`] runs the program: QuickJS, or a process.

mod call;
mod effects;
mod engine;
mod messages;
mod mistake;
mod reader;
mod value;

pub use call::{Argument, Arguments, Call, Function};
pub use effects::Effects;
pub use engine::{Failure, Host, Refusal, Runner};
pub(crate) use messages::REQUESTS;
pub use mistake::{EntryPart, Mistake, Name, Wording};
pub use reader::Fields;
pub use value::Value;

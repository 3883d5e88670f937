//! What the world tells a program, and the checks of what it answers. A [`Runner`] runs the program: QuickJS, or a process.

mod call;
mod effects;
mod engine;
mod messages;
mod value;

pub use call::{Argument, Call, Function};
pub use effects::Effects;
pub use engine::{Host, Mistake, Runner};
pub use value::{Fields, Value, Wording};

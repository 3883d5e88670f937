//! What the world tells a program, and the checks of what it answers. A [`Runner`] runs the program: QuickJS, or a process.

mod call;
mod engine;
mod given;
mod sent;
mod turn;

pub use call::{Call, Field, Function};
pub use engine::{Host, Mistake, Runner};
pub use given::{Fields, Given, Wording};
pub use turn::Turn;

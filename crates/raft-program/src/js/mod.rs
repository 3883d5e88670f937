//! Runs the programs of users (`protocol own`) with QuickJS. Natively that is the library `rquickjs`, in browsers the same release of QuickJS as
//! a WebAssembly module. Both give the same run.
//!
//! The script in `reader/` parses a program and rewrites it. The script in `host/` runs beside the result. Both run in QuickJS too, so they are the
//! same everywhere.
//!
//! A call that takes too long is refused. Natively `watchdog.rs` ends the process. In browsers `www/base/engine/quickjs.ts` ends that QuickJS.

mod engine;
mod error;
#[cfg(not(target_arch = "wasm32"))]
mod heap;
#[cfg_attr(target_arch = "wasm32", path = "browser.rs")]
#[cfg_attr(not(target_arch = "wasm32"), path = "native.rs")]
mod machine;
#[cfg(not(target_arch = "wasm32"))]
mod watchdog;
mod wire;

pub use engine::{engine, watched_engine, watched_from};
#[cfg(target_arch = "wasm32")]
pub use machine::{Machines, run_programs_with};
pub use machine::{is_loaded, unless_refused};
#[cfg(not(target_arch = "wasm32"))]
pub use watchdog::{DEADLINE, with_deadline};

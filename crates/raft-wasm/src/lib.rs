//! The JavaScript interface of the engine. The page calls it through `www/base/engine/engine.ts`.
//!
//! Times are whole microseconds of the simulated world, as numbers. `raft_session::view::frame` describes the objects that functions return;
//! `www/generated/engine.ts` has the same types for TypeScript.

mod experiments;
mod facts;
mod javascript;
mod language;
mod resolved;
mod session;
mod steps;
mod warnings;

pub use experiments::{ReadModes, Run};
pub use language::{
    command_text, edit_scenario, parse_commands, parse_value, read_outline, scenario_in, value_text,
};
pub use session::Session;
pub use steps::StepResolver;
pub use warnings::{IdleRuleSearch, WarningSearch};

use javascript::{parse_error, parse_scenario, plain_error, to_object};
use raft_scenario::{Permalink, Scenario};
use raft_session::view::frame::LinkFrame;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = "import type { BranchComparison, Command, Scenario, Setting, Value, Figures, Frame, ViolationContext, LinkFrame, Lanes, LeaderHistory, Outline, Procedure, ReadTable, TimelineLanes, TraceEvent, TriedRead, WordedOperation } from '../generated/engine.ts';
import type { Analysis } from '../generated/analysis.ts';
import type { DiskLogs, EntryFate, WriteFate } from '../generated/outlook.ts';";

/// How many simulation steps run between two looks at the clock. They take well below a millisecond.
const STEPS_PER_CLOCK_CHECK: u32 = 200;

/// Makes a panic print its message and place to the console.
#[wasm_bindgen(start)]
pub fn start() {
    console_error_panic_hook::set_once();
}

/// The version of the engine.
#[wasm_bindgen]
pub fn version() -> String {
    env!("CARGO_PKG_VERSION").into()
}

/// A random seed, as text because a JavaScript number cannot hold every 64-bit integer. Throws an `Error` if there is no source of
/// randomness.
#[wasm_bindgen(js_name = freshSeed)]
pub fn fresh_seed() -> Result<String, JsValue> {
    getrandom::u64().map(|seed| seed.to_string()).map_err(plain_error)
}

/// The scenario in a link, or `null` if the text is no link of the playground. Throws a `ParseErrorFrame`.
#[wasm_bindgen(js_name = readLink, unchecked_return_type = "LinkFrame | null")]
pub fn read_link(link: &str) -> Result<JsValue, JsValue> {
    let permalink = Permalink::read(link).map_err(|error| parse_error(&error))?;
    let frame = permalink.map(|Permalink { text, notes }| LinkFrame { text, notes });
    Ok(to_object(&frame))
}

/// The fragment of a link to this scenario: what follows the `#`. Throws a `ParseErrorFrame`.
#[wasm_bindgen(js_name = linkOf)]
pub fn link_of(text: &str) -> Result<String, JsValue> {
    Ok(parse_scenario(text)?.fragment())
}

/// The text of a file. Throws an error that says why the file cannot be read.
#[wasm_bindgen(js_name = decodeFile)]
pub fn decode_file(bytes: &[u8]) -> Result<String, JsValue> {
    raft_scenario::decode(bytes).map_err(plain_error)
}

/// The scenario in its canonical spelling, with its comments and in its order. Throws a `ParseErrorFrame`.
#[wasm_bindgen(js_name = formatScenario)]
pub fn format_scenario(text: &str) -> Result<String, JsValue> {
    Scenario::format(text).map_err(|error| parse_error(&error))
}

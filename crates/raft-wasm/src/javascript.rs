//! Conversions between Rust and JavaScript values, and the browser's clock.

use crate::resolved::{recall, remember, resolved};
use js_sys::Reflect;
use raft_scenario::{ParseError, Scenario};
use raft_session::view::frame::{Frame, ParseErrorFrame};
use raft_session::view::{Object, commands};
use raft_trace::WorldTime;
use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use std::mem;
use std::sync::Arc;
use wasm_bindgen::{JsCast, JsError, JsValue};
use web_sys::Performance;

/// Writes what `JSON.parse` would return: plain objects, `null` for `None`, and numbers for 64-bit integers.
const JSON_COMPATIBLE: Serializer = Serializer::json_compatible();

thread_local! {
    /// The global `performance`, which pages, workers and Node all have. `web_sys::window` would work in pages only.
    static PERFORMANCE: Performance = Reflect::get(&js_sys::global(), &"performance".into())
        .expect("the global object has properties")
        .unchecked_into();
}

/// Milliseconds on a clock that never goes back.
pub(crate) fn now() -> f64 {
    PERFORMANCE.with(Performance::now)
}

/// A value as a JavaScript object.
pub(crate) fn to_object(value: &impl Serialize) -> JsValue {
    value
        .serialize(&JSON_COMPATIBLE)
        .expect("every value for the page fits into JSON")
}

/// A frame as a JavaScript object. Servers that share a value in the frame also share its object.
pub(crate) fn frame_to_object(mut frame: Frame) -> JsValue {
    let (mut members, mut states, mut logs) = (Vec::new(), Vec::new(), Vec::new());
    for server in &mut frame.servers {
        members.push(mem::take(&mut server.configuration));
        states.push(mem::take(&mut server.state));
        logs.push(mem::take(&mut server.log));
    }
    let object = to_object(&frame);
    if let Ok(servers) = Reflect::get(&object, &"servers".into()) {
        set_shared(&servers, "configuration", &members);
        set_shared(&servers, "state", &states);
        set_shared(&servers, "log", &logs);
    }
    object
}

/// Sets a property of each object. Neighbours with the same value get the same object.
fn set_shared<T: Serialize>(objects: &JsValue, key: &str, values: &[Arc<T>]) {
    let key = JsValue::from_str(key);
    let mut last: Option<(&Arc<T>, JsValue)> = None;
    for (i, value) in (0..).zip(values) {
        let known = last.take().filter(|(known, _)| Arc::ptr_eq(known, value));
        let (_, shared) = last.insert(known.unwrap_or_else(|| (value, to_object(&**value))));
        let is_set = Reflect::get_u32(objects, i).and_then(|object| Reflect::set(&object, &key, shared));
        debug_assert_eq!(is_set, Ok(true));
    }
}

/// A value that the page gives.
pub(crate) struct JsObject(pub(crate) JsValue);

impl Object for JsObject {
    fn get(&self, field: &str) -> JsObject {
        let value = self
            .0
            .is_object()
            .then(|| Reflect::get(&self.0, &field.into()).ok());
        JsObject(value.flatten().unwrap_or_default())
    }

    fn has(&self, field: &str) -> bool {
        !self.get(field).0.is_undefined()
    }

    fn items(&self) -> impl Iterator<Item = JsObject> {
        let item = |i| JsObject(Reflect::get_u32(&self.0, i).unwrap_or_default());
        (0..self.count("length").unwrap_or(0)).map(item)
    }

    fn is_missing(&self) -> bool {
        self.0.is_null_or_undefined()
    }

    fn is_true(&self) -> bool {
        self.0.as_bool() == Some(true)
    }

    fn number(&self) -> Option<i64> {
        self.0.as_f64().map(|number| number as i64)
    }

    fn string(&self) -> Option<String> {
        self.0.as_string()
    }
}

/// The commands of a list as the lines that a session takes. `scenario` is the one that they are for.
pub(crate) fn lines(commands: JsValue, scenario: &Scenario) -> Result<String, JsValue> {
    commands::lines(&JsObject(commands), scenario).ok_or_else(malformed)
}

/// The error for an object that is no command or value.
pub(crate) fn malformed() -> JsValue {
    plain_error(commands::MALFORMED)
}

/// Parses a scenario, and resolves its steps. The error is a `ParseErrorFrame`.
pub(crate) fn parse_scenario(text: &str) -> Result<Scenario, JsValue> {
    if let Some(known) = recall(text) {
        return Ok(known);
    }
    let parsed = Scenario::parse_with(text, raft_program::js::engine);
    let scenario = resolved(parsed.map_err(|error| parse_error(&error))?);
    remember(text, &scenario);
    Ok(scenario)
}

/// Parses a scenario to run it. The error is a `ParseErrorFrame`, or an `Error` if the page must load QuickJS first.
pub(crate) fn runnable_scenario(text: &str) -> Result<Scenario, JsValue> {
    runnable(parse_scenario(text)?)
}

/// Fails with an `Error` if the page must load QuickJS first.
pub(crate) fn runnable(scenario: Scenario) -> Result<Scenario, JsValue> {
    if scenario.program.is_some() && !raft_program::js::is_loaded() {
        return Err(plain_error("The JavaScript runtime has not loaded yet."));
    }
    Ok(scenario)
}

/// An error as a `ParseErrorFrame`.
pub(crate) fn parse_error(error: &ParseError) -> JsValue {
    to_object(&ParseErrorFrame::from(error))
}

/// An error as a JavaScript `Error` with this message. Its property `isRefusal` tells it from the errors that bugs throw.
#[allow(clippy::needless_pass_by_value)] // so that `map_err` takes it as it is
pub(crate) fn plain_error(message: impl ToString) -> JsValue {
    let error = JsError::new(&message.to_string()).into();
    let is_set = Reflect::set(&error, &"isRefusal".into(), &JsValue::TRUE);
    debug_assert_eq!(is_set, Ok(true));
    error
}

/// Simulated time from microseconds. Negative numbers and `NaN` become 0.
pub(crate) fn time(us: f64) -> WorldTime {
    WorldTime(us as u64)
}

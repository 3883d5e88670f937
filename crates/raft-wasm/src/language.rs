//! Converts between the text of the scenario language and the page's objects, so that the page needs no parser and no printer.

use crate::commands::{self, malformed};
use crate::javascript::{Object, parse_error, parse_scenario, plain_error, to_object};
use raft_scenario::{Field, Program, Scenario};
use raft_session::view::scenario::{CommandFrame, ScenarioFrame, ValueFrame, protocol_named};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = "
/** What a field holds. A `rare` field has the rare part of a `TimeRange`: `2s..5s 0.1%`. */
export type Field = 'time' | 'share' | 'rate' | 'number' | 'rare';

/** The parts of a scenario to replace. Another protocol or cluster size also adapts or removes the lines that no longer fit. */
export interface ScenarioChanges
  extends Partial<Pick<Scenario, 'title' | 'protocol' | 'program' | 'servers' | 'voters' | 'clients' | 'seed' | 'settings' | 'script'>> {
  /** With a new program: whether the world saves its state after each call. */
  autoSave?: boolean;
  /** Removes the expectations. */
  expects?: readonly [];
  /** Removes the experiment. Its first case stays. */
  experiment?: null;
}";

/// The scenario in a text. Throws a `ParseErrorFrame`.
#[wasm_bindgen(js_name = parseScenario, unchecked_return_type = "Scenario")]
pub fn scenario_in(text: &str) -> Result<JsValue, JsValue> {
    Ok(to_object(&ScenarioFrame::from(&parse_scenario(text)?)))
}

/// The commands in some lines, which are for the scenario in `text`. Throws a `ParseErrorFrame`.
#[wasm_bindgen(js_name = parseCommands, unchecked_return_type = "Command[]")]
pub fn parse_commands(text: &str, lines: &str) -> Result<JsValue, JsValue> {
    let commands = parse_scenario(text)?.parse_commands(lines);
    let commands = commands.map_err(|error| parse_error(&error))?;
    Ok(to_object(
        &commands.iter().map(CommandFrame::from).collect::<Vec<_>>(),
    ))
}

/// The canonical text of a scenario after some changes. Whoever opens the result learns whether a new script or new settings are valid.
/// Throws a `ParseErrorFrame` for `text`, or an `Error` for a change.
#[wasm_bindgen(js_name = editScenario)]
pub fn edit_scenario(
    text: &str,
    #[wasm_bindgen(unchecked_param_type = "ScenarioChanges")] changes: JsValue,
) -> Result<String, JsValue> {
    let (mut scenario, changes) = (parse_scenario(text)?, Object(changes));
    if let Some(seed) = changes.text("seed") {
        let refusal = |_| plain_error("A seed is a whole number from 0 to 18446744073709551615.");
        scenario.seed = seed.parse().map_err(refusal)?;
    }
    edit(&mut scenario, &changes).ok_or_else(malformed)?;
    let header = ["title", "protocol", "servers", "voters", "clients"];
    if header.iter().any(|field| !changes.get(field).0.is_undefined()) {
        scenario = scenario.fit_to_header().ok_or_else(malformed)?;
    }
    Ok(scenario.to_string())
}

fn edit(scenario: &mut Scenario, changes: &Object) -> Option<()> {
    let has = |field| !changes.get(field).0.is_undefined();
    if has("script") {
        scenario.script = changes
            .get("script")
            .list(&|one| commands::timed(one, scenario))?;
    }
    if has("settings") {
        scenario.settings = changes.get("settings").list(&commands::setting)?;
    }
    if has("expects") {
        scenario.expects.clear();
    }
    if has("experiment") {
        scenario.experiment = None;
    }
    if has("voters") {
        scenario.voters = changes.count("voters");
    }
    if has("program") {
        let auto_save = changes.get("autoSave").0.as_bool() == Some(true);
        let program = |text: String| Program::new(&text, auto_save, raft_program::js::engine);
        scenario.program = changes.text("program").map(program);
    }
    if let Some(title) = changes.text("title") {
        scenario.title = title;
    }
    scenario.servers = changes.count("servers").unwrap_or(scenario.servers);
    scenario.clients = changes.count("clients").unwrap_or(scenario.clients);
    if let Some(name) = changes.text("protocol") {
        scenario.change_protocol(protocol_named(&name)?);
    }
    Some(())
}

/// A command as in a scenario, without a time. An empty text if one of its values is not possible.
#[wasm_bindgen(js_name = commandText)]
pub fn command_text(#[wasm_bindgen(unchecked_param_type = "Command")] command: JsValue) -> String {
    let command = commands::command(&Object(command), &Scenario::default());
    command.map(|command| command.to_string()).unwrap_or_default()
}

/// The value that a reader has entered, or `null` if the text is none. A number without a unit is in ms, % or kB/s.
#[wasm_bindgen(js_name = parseValue, unchecked_return_type = "Value | null")]
pub fn parse_value(#[wasm_bindgen(unchecked_param_type = "Field")] field: &str, text: &str) -> JsValue {
    to_object(&field_named(field).parse(text).map(ValueFrame::from))
}

/// A value as a field shows it: `2s`, `0.5%`, `150ms..300ms`.
#[wasm_bindgen(js_name = valueText)]
pub fn value_text(
    #[wasm_bindgen(unchecked_param_type = "Field")] field: &str,
    #[wasm_bindgen(unchecked_param_type = "Value")] value: JsValue,
) -> String {
    let value = commands::value(&Object(value));
    value
        .map(|value| field_named(field).text(&value))
        .unwrap_or_default()
}

fn field_named(name: &str) -> Field {
    match name {
        "time" => Field::Time,
        "share" => Field::Share,
        "rate" => Field::Rate,
        "rare" => Field::Rare,
        _ => Field::Count,
    }
}

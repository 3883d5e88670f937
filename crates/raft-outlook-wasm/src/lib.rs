//! The JavaScript interface of the answers about logs. The page loads it with the first question, through `www/base/engine/outlook.ts`.
//!
//! Each function throws an `Error` if an argument does not have its type.

use raft_outlook::LogsQuestion;
use serde::Serialize;
use serde_wasm_bindgen::{Serializer, from_value};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = "import type { Cell, EntryOutlook, LogsQuestion, Origin, Outlook, Showing, Shown } from '../generated/outlook.ts';";

/// Who can win while the servers in `down` stay down, and what becomes of each entry.
#[wasm_bindgen(unchecked_return_type = "Outlook")]
pub fn outlook(
    #[wasm_bindgen(unchecked_param_type = "LogsQuestion")] question: JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "readonly number[]")] down: JsValue,
) -> Result<JsValue, JsError> {
    to_object(
        &from_value::<LogsQuestion>(question)?
            .outlook_without(&from_value::<Option<Vec<_>>>(down)?.unwrap_or_default()),
    )
}

/// What becomes of one entry, and why. `null` if there is no such entry, or the logs break a rule.
#[wasm_bindgen(unchecked_return_type = "EntryOutlook | null")]
pub fn entry(
    #[wasm_bindgen(unchecked_param_type = "LogsQuestion")] question: JsValue,
    #[wasm_bindgen(unchecked_param_type = "Cell")] cell: JsValue,
) -> Result<JsValue, JsError> {
    to_object(&from_value::<LogsQuestion>(question)?.entry_outlook(from_value(cell)?))
}

/// A scenario that shows an answer. `null` if it cannot happen, or no scenario can hold it.
#[wasm_bindgen(unchecked_return_type = "Shown | null")]
pub fn show(
    #[wasm_bindgen(unchecked_param_type = "LogsQuestion")] question: JsValue,
    #[wasm_bindgen(unchecked_param_type = "Showing")] what: JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "readonly number[]")] down: JsValue,
) -> Result<JsValue, JsError> {
    to_object(&from_value::<LogsQuestion>(question)?.show_without(
        &from_value(what)?,
        &from_value::<Option<Vec<_>>>(down)?.unwrap_or_default(),
    ))
}

/// The search for the origin of logs.
#[wasm_bindgen]
pub struct OriginSearch(raft_outlook::OriginSearch);

#[wasm_bindgen]
impl OriginSearch {
    /// If no run ends by the highest term of the question, it also tries a few later terms.
    #[wasm_bindgen(constructor)]
    pub fn new(
        #[wasm_bindgen(unchecked_param_type = "LogsQuestion")] question: JsValue,
    ) -> Result<OriginSearch, JsError> {
        let question = from_value(question)?;
        Ok(OriginSearch(raft_outlook::OriginSearch::with_later_terms(
            &question,
        )))
    }

    /// Searches a little further. Returns the answer when the search has ended.
    #[wasm_bindgen(unchecked_return_type = "Origin | null")]
    pub fn advance(&mut self) -> Result<JsValue, JsError> {
        to_object(&self.0.advance())
    }
}

/// A value as the object that `JSON.parse` would return.
fn to_object(value: &impl Serialize) -> Result<JsValue, JsError> {
    Ok(value.serialize(&Serializer::json_compatible())?)
}

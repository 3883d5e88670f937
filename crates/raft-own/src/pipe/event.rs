//! Writes the line of JSON that tells a process of an event.

use super::answer::Object;
use crate::host::{Argument, Arguments, Call};
use std::fmt::Write;

/// The line for a call, without a line break.
pub(super) fn line(call: &Call<'_>) -> String {
    let mut line = format!(r#"{{"server":{},"event":"{:?}""#, call.server.0, call.function);
    add_fields(&mut line, &call.got);
    if let Some(request) = &call.request {
        let mut fields = String::new();
        add_fields(&mut fields, request);
        for (_, argument) in &request.of_world {
            if let Argument::Entries(entries) = argument {
                let _ = write!(fields, r#","entryCount":{}"#, entries.len());
            }
        }
        let _ = write!(line, r#","request":{{{}}}"#, fields.trim_start_matches(','));
    }
    line + "}"
}

/// Adds each field with a comma before it.
fn add_fields(line: &mut String, arguments: &Arguments<'_>) {
    let own: Object = arguments
        .own
        .and_then(|json| serde_json::from_str(json).ok())
        .unwrap_or_default();
    for (name, value) in arguments
        .of_world
        .iter()
        .filter(|(name, _)| !own.contains_key(*name))
    {
        let _ = write!(line, r#","{name}":{value}"#);
    }
    for (name, value) in &own {
        let _ = write!(line, ",{}:{value}", Argument::Text(name.as_bytes()));
    }
}

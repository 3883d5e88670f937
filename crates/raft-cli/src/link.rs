//! Links to the playground, as the page makes them (`www/run/scenario/link-format.ts`).

use crate::packed;
use crate::picture::SceneText;
use raft_scenario::{Permalink, Scenario};
use raft_trace::WorldTime;

/// The address of the published playground. The build knows it from Git.
pub(crate) const HOME: Option<&str> = option_env!("RAFT_PLAYGROUND");

/// Longer links are packed.
const LONGEST_UNPACKED: usize = 1500;
/// Some programs do not accept longer links.
const LONGEST: usize = 8000;
/// How many digits of the fingerprint a link contains.
const DIGITS: usize = 8;

/// The part of a link after the `#`, with the moment to show and further fields of the scene.
pub(crate) fn fragment(
    scenario: &Scenario,
    fingerprint: Option<&str>,
    at: Option<WorldTime>,
    scene: &SceneText,
) -> Result<String, String> {
    let mut fragment = scenario.fragment();
    if fragment.len() > LONGEST_UNPACKED {
        let packed = format!("raft+1/{}", packed::pack(&scenario.to_string()));
        if packed.len() < fragment.len() {
            fragment = packed;
        }
    }
    // The lengths come first. So if a program cuts the end of a link off, the page notices it.
    let (format, lines) = fragment.split_at(fragment.find('/').unwrap_or(fragment.len()));
    let read = Permalink::read(&fragment).ok().flatten();
    let unpacked = read.filter(|link| link.note("length").is_none());
    let length = unpacked
        .map(|link| format!("/length={}", link.text.len()))
        .unwrap_or_default();
    let mut checks = String::new();
    if let Some(is) = fingerprint {
        checks = format!("/by={}/is={}{length}", env!("CARGO_PKG_VERSION"), &is[..DIGITS]);
    }
    let mut notes = String::new();
    if let Some(at) = at {
        notes = format!("/at={}ms", at.0 as f64 / 1000.0);
    }
    // Authors delete the mark of a live picture by hand, and the link must then still count as whole.
    let mut live_mark = String::new();
    for (name, value) in scene {
        let part = if name == "live" {
            &mut live_mark
        } else {
            &mut notes
        };
        *part += &format!("/{name}={}", escaped(value));
    }
    if !notes.is_empty() {
        checks += &format!("/rest={}", notes.len());
    }
    let link = format!("{format}{checks}{lines}{notes}{live_mark}");
    if link.len() > LONGEST {
        return Err(
            "this scenario is too long for a link: shorten it, or use --home '' for pictures without links"
                .into(),
        );
    }
    Ok(link)
}

/// A field's value in characters that chats and Markdown leave alone. The page reads UTF-16, and takes one space for an empty value.
fn escaped(value: &str) -> String {
    let value = if value.is_empty() { " " } else { value };
    let mut text = String::new();
    let mut units = value.encode_utf16().peekable();
    while let Some(unit) = units.next() {
        match u8::try_from(unit) {
            // A link must end in a letter or digit.
            Ok(b' ') if units.peek().is_some() => text.push('+'),
            Ok(byte) if byte.is_ascii_alphanumeric() => text.push(byte.into()),
            _ => text += &format!(".x{unit:02x}x"),
        }
    }
    text
}

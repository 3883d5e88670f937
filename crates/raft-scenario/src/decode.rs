//! Decodes the bytes of a file, in the encodings in which editors save texts.

use raft_trace::Utf16;

/// The characters of Windows-1252 from 0x80 to 0x9F. All others have the same number in Unicode.
const WINDOWS: &str = "€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8d}Ž\u{8f}\u{90}‘’“”•–—˜™š›œ\u{9d}žŸ";

/// Decodes a text in UTF-8 or UTF-16, with or without a byte order mark. Bytes that are not valid UTF-8 are read as
/// Windows-1252. If the text has no `\n`, other line ends, such as those of old Macs, become `\n`. Returns `None` if the
/// bytes are not a text.
#[must_use]
pub fn decode(bytes: &[u8]) -> Option<String> {
    // Without a mark, Latin letters have a zero as their higher byte, and no other zeros.
    let is_likely = |order: &Utf16| {
        order.units(bytes).next() == Some(0xfeff) || order.units(bytes).all(|unit| unit & 0xff != 0)
    };
    let text = match Utf16::of(bytes).filter(is_likely) {
        Some(order) => order.decode(bytes).collect::<Result<String, _>>().ok()?,
        None => narrow(bytes)?,
    };
    let text = text.trim_start_matches('\u{feff}');
    match text {
        _ if text.contains('\0') => None,
        _ if text.contains('\n') => Some(text.to_owned()),
        _ => Some(text.replace(['\r', '\u{85}', '\u{2028}', '\u{2029}'], "\n")),
    }
}

fn narrow(bytes: &[u8]) -> Option<String> {
    let mut text = String::new();
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        text.extend(chunk.invalid().iter().map(|byte| match byte {
            0x80..0xa0 => WINDOWS.chars().nth(usize::from(byte - 0x80)).unwrap_or_default(),
            _ => char::from(*byte),
        }));
    }
    // Pictures and archives have such characters soon, texts have none.
    let is_control = |c: char| c.is_control() && !c.is_ascii_whitespace();
    let is_text = text.len() == bytes.len() || !text.contains(is_control);
    is_text.then_some(text)
}

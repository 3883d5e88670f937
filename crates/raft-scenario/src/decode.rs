//! Decodes the bytes of a file, in the encodings in which editors save texts.

mod western;

use raft_trace::Utf16;

/// A byte in an unknown encoding becomes the private-use character at this offset, as in the web's `x-user-defined`.
const UNDECODED: u32 = 0xf700;

/// Decodes a text in UTF-8 or UTF-16, with or without a byte order mark. Bytes that are not valid UTF-8 are read as
/// Windows-1252, or stay [undecoded](is_undecoded) if that gives nonsense.
/// If the text has no `\n`, other line ends, such as those of old Macs, become `\n`. Returns `None` if the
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

/// Whether this character stands for a byte in an unknown encoding. The parser refuses it, except in comments and programs.
#[must_use]
pub fn is_undecoded(c: char) -> bool {
    (UNDECODED + 0x80..=UNDECODED + 0xff).contains(&u32::from(c))
}

fn narrow(bytes: &[u8]) -> Option<String> {
    if let Ok(text) = str::from_utf8(bytes) {
        return Some(text.to_owned());
    }
    // Pictures and archives have such characters soon, texts have none.
    if bytes
        .iter()
        .any(|byte| byte.is_ascii_control() && !byte.is_ascii_whitespace())
    {
        return None;
    }
    if western::is_western(bytes) {
        return Some(western::decode(bytes));
    }
    let undecoded = |byte: &u8| char::from_u32(UNDECODED + u32::from(*byte));
    let mut text = String::new();
    for run in western::runs(bytes) {
        match str::from_utf8(run) {
            Ok(valid) => text.push_str(valid),
            Err(_) => text.extend(run.iter().filter_map(undecoded)),
        }
    }
    Some(text)
}

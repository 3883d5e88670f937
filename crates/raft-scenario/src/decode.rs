//! Turns the bytes of a file into text.

use std::fmt;

/// Why the bytes of a file cannot be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Undecodable {
    /// The file is a picture or an archive, for example.
    Binary,
    /// The file has another encoding, which first shows in this line.
    NotUtf8(usize),
}

impl fmt::Display for Undecodable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Undecodable::Binary => f.write_str("this is not a text file in UTF-8"),
            Undecodable::NotUtf8(line) => write!(f, "line {line} has another encoding: save it as UTF-8"),
        }
    }
}

/// Decodes UTF-8, or UTF-16 with a byte order mark. No other encoding is guessed, because a wrong guess would go unnoticed.
/// If the text has no `\n`, other line ends, such as those of old Macs, become `\n`.
pub fn decode(bytes: &[u8]) -> Result<String, Undecodable> {
    let text = match bytes {
        [0xff, 0xfe, rest @ ..] => String::from_utf16le(rest).map_err(|_| Undecodable::Binary)?,
        [0xfe, 0xff, rest @ ..] => String::from_utf16be(rest).map_err(|_| Undecodable::Binary)?,
        _ => utf8(bytes)?.to_owned(),
    };
    let text = text.trim_start_matches('\u{feff}');
    if text.contains('\0') {
        Err(Undecodable::Binary)
    } else if text.contains('\n') {
        Ok(text.to_owned())
    } else {
        Ok(text.replace(['\r', '\u{85}', '\u{2028}', '\u{2029}'], "\n"))
    }
}

/// The bytes as they are, if they are UTF-8.
pub fn utf8(bytes: &[u8]) -> Result<&str, Undecodable> {
    str::from_utf8(bytes).map_err(|error| {
        if bytes.contains(&0) {
            return Undecodable::Binary;
        }
        Undecodable::NotUtf8(bytes[..error.valid_up_to()].split(|byte| *byte == b'\n').count())
    })
}

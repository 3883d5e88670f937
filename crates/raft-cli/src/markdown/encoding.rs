//! Saves a post in the encoding in which it was read.

use raft_trace::Utf16;
use std::collections::BTreeMap;

/// Encodes `edited` like the file `bytes`, which was decoded as `original`. `None` if that would change any of the author's bytes.
pub(super) fn encode_like(bytes: &[u8], original: &str, edited: &str) -> Option<Vec<u8>> {
    let encoding = match Utf16::of(bytes) {
        Some(order) => Encoding::Utf16(order),
        None if std::str::from_utf8(bytes).is_ok() => Encoding::Utf8,
        None => Encoding::SingleByte(original.chars().zip(bytes.iter().copied()).collect()),
    };
    // Decoding drops the byte order mark, and converts the line ends of a file that has only `\r`.
    for mark in ["", "\u{feff}"] {
        for line_end in ["\n", "\r"] {
            let encode = |text: &str| encoding.encode(&format!("{mark}{}", text.replace('\n', line_end)));
            if encode(original).as_deref() == Some(bytes) {
                return encode(edited);
            }
        }
    }
    None
}

enum Encoding {
    Utf8,
    Utf16(Utf16),
    /// The byte of each character in the file.
    SingleByte(BTreeMap<char, u8>),
}

impl Encoding {
    fn encode(&self, text: &str) -> Option<Vec<u8>> {
        let units = text.encode_utf16();
        match self {
            Encoding::Utf8 => Some(text.into()),
            Encoding::Utf16(Utf16::LittleEndian) => Some(units.flat_map(u16::to_le_bytes).collect()),
            Encoding::Utf16(Utf16::BigEndian) => Some(units.flat_map(u16::to_be_bytes).collect()),
            Encoding::SingleByte(known) => {
                let byte = |c: char| {
                    if c.is_ascii() {
                        Some(c as u8)
                    } else {
                        known.get(&c).copied()
                    }
                };
                text.chars().map(byte).collect()
            }
        }
    }
}

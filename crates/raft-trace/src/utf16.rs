//! Decodes UTF-16, which Windows PowerShell and some editors write. Scenarios, programs and the traces of other Rafts can come in it.

use std::char::DecodeUtf16Error;

/// The order of the two bytes of a unit of UTF-16.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Utf16 {
    /// The lower byte comes first.
    LittleEndian,
    /// The higher byte comes first.
    BigEndian,
}

impl Utf16 {
    /// Recognises UTF-16 by its byte order mark, or else by the zero in a first letter that is Latin.
    #[must_use]
    pub fn of(bytes: &[u8]) -> Option<Utf16> {
        match bytes {
            [0xff, 0xfe, ..] | [_, 0, ..] => Some(Utf16::LittleEndian),
            [0xfe, 0xff, ..] | [0, ..] => Some(Utf16::BigEndian),
            _ => None,
        }
    }

    /// The units in these bytes. A last byte without a partner is left out.
    pub fn units(self, bytes: &[u8]) -> impl Iterator<Item = u16> {
        bytes.chunks_exact(2).map(move |pair| match self {
            Utf16::LittleEndian => u16::from_le_bytes([pair[0], pair[1]]),
            Utf16::BigEndian => u16::from_be_bytes([pair[0], pair[1]]),
        })
    }

    /// The characters in these bytes.
    pub fn decode(self, bytes: &[u8]) -> impl Iterator<Item = Result<char, DecodeUtf16Error>> {
        char::decode_utf16(self.units(bytes))
    }
}

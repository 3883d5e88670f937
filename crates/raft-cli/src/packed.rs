//! Packed links: long scenarios travel in a link as deflated text. `www/run/scenario/link-compression.ts` packs them.

use data_encoding::{Encoding, Specification};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use raft_scenario::Permalink;

/// The maximum length of a scenario in bytes.
const MAX_BYTES: usize = 64 * 1024;

/// Base64 with two characters that need no escaping in a link, and without padding.
const ALPHABET: &str = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-=";

/// Returns the text of a packed link, or `None` if the link is not packed.
pub(crate) fn text(link: &Permalink) -> Result<Option<String>, &'static str> {
    let Some(packed) = link.note("deflate") else {
        return Ok(None);
    };
    let length = link.note("length").and_then(|length| length.parse().ok());
    let text = decode(packed)
        .filter(|bytes| bytes.len() <= MAX_BYTES)
        .and_then(|bytes| decompress_to_vec_with_limit(&bytes, MAX_BYTES).ok())
        .filter(|bytes| Some(bytes.len()) == length)
        .and_then(|bytes| String::from_utf8(bytes).ok());
    text.map(Some)
        .ok_or("this link is damaged: the scenario packed in it is incomplete")
}

/// Packs a text for a link.
pub(crate) fn pack(text: &str) -> String {
    let packed = base64().encode(&compress_to_vec(text.as_bytes(), 9));
    format!("deflate={packed}/length={}", text.len())
}

fn decode(digits: &str) -> Option<Vec<u8>> {
    base64().decode(digits.as_bytes()).ok()
}

fn base64() -> Encoding {
    let mut base64 = Specification::new();
    base64.symbols.push_str(ALPHABET);
    base64.check_trailing_bits = false;
    base64.encoding().expect("64 different characters")
}

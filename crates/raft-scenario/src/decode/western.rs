//! Tells Windows-1252 from other legacy encodings. Any bytes can be read as Windows-1252, but GBK, Shift JIS or Windows-1251 then give
//! sequences such as `Áìµ¼Õß`, which no Western language has. A full detector's tables would be too large for the engine.

/// The characters of Windows-1252 from 0x80 to 0x9F. All others have the same number in Unicode.
const WINDOWS: &str = "€\u{81}‚ƒ„…†‡ˆ‰Š‹Œ\u{8d}Ž\u{8f}\u{90}‘’“”•–—˜™š›œ\u{9d}žŸ";

/// Signs that can stand before a word, after it, and between two words.
const OPENING: &str = "„“”‘«»‹›¿¡•±§";
const CLOSING: &str = "“”‘«»‹›®™°²";
const JOINING: &str = "\u{a0}\u{ad}’–—…";

fn character(byte: u8) -> char {
    match byte {
        0x80..0xa0 => WINDOWS.chars().nth(usize::from(byte - 0x80)).unwrap_or_default(),
        _ => char::from(byte),
    }
}

/// Splits bytes into runs of ASCII and runs of other bytes.
pub(super) fn runs(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    bytes.chunk_by(|a, b| a.is_ascii() == b.is_ascii())
}

/// Decodes Windows-1252. Parts in UTF-8 are kept, because lines may have been appended to a preset.
pub(super) fn decode(bytes: &[u8]) -> String {
    let mut text = String::new();
    for run in runs(bytes) {
        match str::from_utf8(run) {
            Ok(valid) if !ends_word(run) => text.push_str(valid),
            _ => text.extend(run.iter().copied().map(character)),
        }
    }
    text
}

/// Whether these bytes are a word's last letter and its punctuation. Those of `groß“` and `été »` happen to be valid UTF-8.
fn ends_word(run: &[u8]) -> bool {
    let mut characters = run.iter().copied().map(character);
    characters.next().is_some_and(|first| "ßÉàáèéíó".contains(first))
        && characters.all(|c| CLOSING.contains(c) || JOINING.contains(c))
}

/// Whether the bytes that are not UTF-8 make sense in Windows-1252.
pub(super) fn is_western(bytes: &[u8]) -> bool {
    let (mut all, mut odd, mut end) = (0, 0, 0);
    for run in runs(bytes) {
        let follows_letter = bytes[..end].last().is_some_and(u8::is_ascii_alphabetic);
        end += run.len();
        let precedes_letter = bytes.get(end).is_some_and(u8::is_ascii_alphabetic);
        if str::from_utf8(run).is_ok() {
            continue;
        }
        let text: String = run.iter().copied().map(character).collect();
        let mut parts = text.split(|c| JOINING.contains(c));
        all += run.len();
        if !parts.all(|part| is_plausible(part, follows_letter, precedes_letter)) {
            odd += run.len();
        }
    }
    // In other scripts most runs are odd. A Western text may have an ornament or a formula.
    odd * 4 <= all
}

/// Whether Western texts have these non-ASCII characters in a row. The flags say whether ASCII letters touch them.
fn is_plausible(run: &str, follows_letter: bool, precedes_letter: bool) -> bool {
    let is_letter = |c: &char| c.is_alphabetic() && !"ƒˆªµº".contains(*c);
    let word = run
        .trim_start_matches(|c| OPENING.contains(c))
        .trim_end_matches(|c| CLOSING.contains(c));
    let mut word: Vec<char> = word.chars().collect();
    word.dedup(); // `ää`, or a line of `¯¯¯`
    match word[..] {
        [] => true,
        // Katakana and punctuation in Shift JIS
        [c] if c == 'ƒ' || c.is_control() => false,
        [c] if follows_letter && precedes_letter => is_letter(&c) || "´·×÷µ".contains(c),
        [_] => true,
        // `Größe`, `ação`, `þýða`. Only Icelandic has such words without an ASCII letter, such as `þú`.
        [first, _] | [first, _, _] => {
            let is_word = follows_letter || precedes_letter || matches!(first, 'þ' | 'Þ');
            is_word && word.iter().all(is_letter)
        }
        _ => false,
    }
}

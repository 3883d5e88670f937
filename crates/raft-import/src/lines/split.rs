//! Cuts bytes into lines, however the file was saved.

use std::borrow::Cow;
use std::fmt;

/// A file has at most so many bytes, after gzip has unpacked it.
pub const MOST_BYTES: u64 = 1_000_000_000;

/// A file has at most so many lines.
const MOST_LINES: u32 = 10_000_000;

/// A line has at most so many bytes.
pub(crate) const LONGEST_LINE: usize = 50_000_000;

/// The limit that a file exceeds. It prints as what was expected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TooLarge {
    /// It has too many bytes.
    Bytes,
    /// It has too many lines.
    Lines,
    /// The line with this number is too long.
    Line(u32),
}

impl fmt::Display for TooLarge {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const MILLION: u64 = 1_000_000;
        match self {
            TooLarge::Bytes => write!(f, "expected at most {} MB", MOST_BYTES / MILLION),
            TooLarge::Lines => write!(
                f,
                "expected at most {} million lines",
                u64::from(MOST_LINES) / MILLION
            ),
            TooLarge::Line(line) => write!(
                f,
                "line {line}: expected at most {} MB in a line",
                LONGEST_LINE as u64 / MILLION
            ),
        }?;
        f.write_str(". Run fewer tests at once, or print only the end of each log, with `from`")
    }
}

impl std::error::Error for TooLarge {}

/// Cuts a stream of bytes into lines. It reads UTF-8, UTF-16 with a byte order mark as Windows PowerShell writes
/// it, and the line ends of all systems. Other bytes are replaced: they can only stand in commands.
#[derive(Debug, Default)]
pub struct Lines {
    form: Option<Form>,
    /// The beginning of a line whose end has not been read.
    rest: Vec<u8>,
    /// How much of `rest` is known to contain no line end.
    searched: usize,
    bytes: u64,
    lines: u32,
}

/// How the bytes spell a line end.
#[derive(Clone, Copy, Debug)]
struct Form {
    encoding: Encoding,
    end: u8,
}

#[derive(Clone, Copy, Debug)]
enum Encoding {
    Utf8,
    Utf16Le,
    Utf16Be,
}

impl Form {
    /// Recognises the form by the first bytes.
    fn of(bytes: &[u8]) -> Form {
        let encoding = match bytes {
            [0xff, 0xfe, ..] => Encoding::Utf16Le,
            [0xfe, 0xff, ..] => Encoding::Utf16Be,
            _ => Encoding::Utf8,
        };
        let old_mac = bytes.contains(&b'\r') && !bytes.contains(&b'\n');
        let end = if old_mac { b'\r' } else { b'\n' };
        Form { encoding, end }
    }

    /// The position after the first line end at or after `from`.
    fn end_after(self, bytes: &[u8], from: usize) -> Option<usize> {
        let rest = bytes.get(from..)?;
        let end = match self.encoding {
            Encoding::Utf8 => return Some(from + rest.iter().position(|byte| *byte == self.end)? + 1),
            Encoding::Utf16Le => [self.end, 0],
            Encoding::Utf16Be => [0, self.end],
        };
        Some(from + 2 * rest.as_chunks().0.iter().position(|unit| *unit == end)? + 2)
    }

    fn decode(self, line: &[u8]) -> Cow<'_, str> {
        match self.encoding {
            // The check alone is much faster.
            Encoding::Utf8 => {
                str::from_utf8(line).map_or_else(|_| String::from_utf8_lossy(line), Cow::Borrowed)
            }
            Encoding::Utf16Le => String::from_utf16le_lossy(line).into(),
            Encoding::Utf16Be => String::from_utf16be_lossy(line).into(),
        }
    }
}

impl Lines {
    /// Adds bytes, and calls `each` for every line that they complete.
    pub fn push(&mut self, bytes: &[u8], mut each: impl FnMut(&str)) -> Result<(), TooLarge> {
        self.bytes += bytes.len() as u64;
        if self.bytes > MOST_BYTES {
            return Err(TooLarge::Bytes);
        }
        self.rest.extend_from_slice(bytes);
        if self.rest.len() < 2 {
            return Ok(());
        }
        let form = *self.form.get_or_insert_with(|| Form::of(&self.rest));
        let mut start = 0;
        while let Some(end) = form.end_after(&self.rest, self.searched) {
            if self.lines == MOST_LINES {
                return Err(TooLarge::Lines);
            }
            self.lines += 1;
            each(trim(&form.decode(&self.rest[start..end])));
            (start, self.searched) = (end, end);
        }
        self.rest.drain(..start);
        self.searched = self.rest.len() / 2 * 2;
        if self.rest.len() > LONGEST_LINE {
            return Err(TooLarge::Line(self.lines + 1));
        }
        Ok(())
    }

    /// Calls `each` for the last line if it has no line end.
    pub fn finish(self, each: impl FnOnce(&str)) {
        if !self.rest.is_empty() {
            let form = self.form.unwrap_or_else(|| Form::of(&self.rest));
            each(trim(&form.decode(&self.rest)));
        }
    }
}

fn trim(line: &str) -> &str {
    line.trim_start_matches('\u{feff}').trim_end_matches(['\n', '\r'])
}

#[cfg(test)]
mod tests {
    use super::{LONGEST_LINE, Lines, MOST_BYTES, MOST_LINES, TooLarge};

    /// The lines of these bytes, given in pieces of `size`.
    fn lines(bytes: &[u8], size: usize) -> Vec<String> {
        let mut found = Vec::new();
        let mut lines = Lines::default();
        for piece in bytes.chunks(size) {
            lines
                .push(piece, |line| found.push(line.to_owned()))
                .expect("a small file");
        }
        lines.finish(|line| found.push(line.to_owned()));
        found
    }

    #[test]
    fn lines_are_the_same_however_they_were_saved() {
        let text = "one {\"a\":\"ü\"}\n\nthree\nfour";
        let expected: Vec<&str> = text.split('\n').collect();
        let wide = |text: &str, big: bool| -> Vec<u8> {
            let units = [0xfeff].into_iter().chain(text.encode_utf16());
            let bytes = |unit: u16| {
                if big {
                    unit.to_be_bytes()
                } else {
                    unit.to_le_bytes()
                }
            };
            units.flat_map(bytes).collect()
        };
        let windows = text.replace('\n', "\r\n");
        let saved = [
            text.as_bytes().to_vec(),
            windows.as_bytes().to_vec(),
            format!("\u{feff}{text}").into_bytes(),
            wide(text, false),
            wide(&windows, true),
        ];
        for bytes in saved {
            for size in [2, 3, 7, 1000] {
                assert_eq!(lines(&bytes, size), expected, "{bytes:?} in pieces of {size}");
            }
        }
        assert_eq!(lines(text.replace('\n', "\r").as_bytes(), 1000), expected);
    }

    #[test]
    fn each_limit_ends_the_reading() {
        let push = |mut lines: Lines, bytes: &[u8]| lines.push(bytes, |_| {});
        let after = |bytes, lines| Lines {
            bytes,
            lines,
            ..Lines::default()
        };
        assert_eq!(push(after(MOST_BYTES - 2, MOST_LINES - 1), b"a\n"), Ok(()));
        assert_eq!(push(after(MOST_BYTES - 1, 0), b"a\n"), Err(TooLarge::Bytes));
        assert_eq!(push(after(0, MOST_LINES), b"a\n"), Err(TooLarge::Lines));
        assert_eq!(
            push(after(0, 6), &vec![b'a'; LONGEST_LINE + 1]),
            Err(TooLarge::Line(7))
        );
    }

    #[test]
    fn a_file_may_end_with_a_line_end_or_be_empty() {
        assert_eq!(lines(b"one\n", 1), ["one"]);
        assert_eq!(lines(b"1", 1), ["1"]);
        assert_eq!(lines(b"", 1), [""; 0]);
    }
}

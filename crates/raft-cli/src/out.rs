//! Printing to standard output. The standard `println!` panics when the reader has closed the pipe, as in `raft run --ladder … | head`.

use std::fmt::Arguments;
use std::io::{ErrorKind, Write, stdout};
use std::process::exit;

/// The exit status that a shell reports for a process ended by `SIGPIPE`.
const READER_CLOSED: i32 = 141;

/// Writes to standard output.
pub(crate) fn print(text: Arguments) {
    exit_on_error(stdout().write_fmt(text));
}

/// If the reader has closed standard output, the process ends silently with status 141. After any other error it prints the error and ends
/// with status 2.
pub(crate) fn exit_on_error(written: std::io::Result<()>) {
    if let Err(error) = written {
        if error.kind() == ErrorKind::BrokenPipe {
            exit(READER_CLOSED);
        }
        eprintln!("raft: standard output: {error}");
        exit(2);
    }
}

/// Text from a trace or a program, as one line that a terminal only shows. Control characters, and those that change the direction of
/// writing, are written as in JSON: `\n`, `\u001b`. Tabs stay.
pub(crate) fn safe(text: &str) -> String {
    let is_unsafe =
        |c: char| c.is_control() || matches!(c, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    let mut shown = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '\n' => shown.push_str("\\n"),
            _ if c != '\t' && is_unsafe(c) => shown.push_str(&format!("\\u{:04x}", u32::from(c))),
            _ => shown.push(c),
        }
    }
    shown
}

/// Like `print!`, but ends the process silently when the reader has closed standard output.
macro_rules! out {
    ($($text:tt)*) => {
        crate::out::print(format_args!($($text)*))
    };
}

/// Like `out!`, with a line break at the end.
macro_rules! outln {
    () => {
        crate::out::print(format_args!("\n"))
    };
    ($($text:tt)*) => {
        crate::out::print(format_args!("{}\n", format_args!($($text)*)))
    };
}

pub(crate) use {out, outln};

//! The errors and warnings of a scenario's text, as the terminal shows them.

use raft_scenario::{Correction, Outline, ParseError, TextWarning};
use std::fmt::Write;

/// More errors would push the first one off the screen.
pub(crate) const MOST_ERRORS: usize = 10;

/// One message for all errors of a text. `first` is the one that the parser has returned. `place` says where an error is, and what.
pub(crate) fn errors(text: &str, first: ParseError, place: impl Fn(ParseError) -> String) -> String {
    let mut all = Outline::of(text).errors;
    if all.first() != Some(&first) {
        all = vec![first]; // a command that takes no program refuses a text that has one
    }
    let more = all.len().saturating_sub(MOST_ERRORS);
    let mut messages = Vec::new();
    for error in all.into_iter().take(MOST_ERRORS) {
        let help = help(&error);
        messages.push(place(error) + &help);
    }
    let mut message = messages.join("\nraft: ");
    if more > 0 {
        let _ = write!(message, "\nraft: only the first {MOST_ERRORS} errors are shown");
    }
    message
}

/// A line below an error. The message itself names only the wrong word, or has the whole correction already.
fn help(error: &ParseError) -> String {
    match (&error.correction, error.manual) {
        (Some(correction), _)
            if error
                .nearest
                .as_ref()
                .is_some_and(|word| *word != correction.label()) =>
        {
            offer(&correction.label())
        }
        (None, Some(page)) => format!("\n  help: the manual has the whole list, in docs/{page}"),
        _ => String::new(),
    }
}

fn offer(statements: &str) -> String {
    format!("\n  help: write `{}`", printable(statements))
}

/// Prints a warning, and the statements that its author probably meant.
pub(crate) fn warn(place: &str, message: &str, meant: Option<&str>) {
    let help = meant.map(offer).unwrap_or_default();
    eprintln!("raft: {place}: warning: {}{help}", printable(message));
}

/// Prints warnings about the text with this name.
pub(crate) fn warn_of(name: &str, warnings: &[TextWarning]) {
    for warning in warnings {
        let meant = warning.correction.as_ref().map(Correction::label);
        warn(
            &format!("{name}: line {}", warning.line),
            &warning.message,
            meant.as_deref(),
        );
    }
}

/// A message can quote its text, whose control characters must not reach the terminal.
pub(crate) fn printable(text: &str) -> String {
    text.replace(char::is_control, " ")
}

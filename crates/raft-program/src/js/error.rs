//! Why a call of a program in JavaScript has failed, and the sentences about it.

use crate::host::{CallError, Function, InterfaceError, Refusal, Wording};

const WORDING: Wording = Wording {
    me: "me.",
    missing: "undefined",
    save: "call save()",
    texts: ": `for … of` gives the servers in a list, `for … in` their indices as strings",
};

/// Why a call has failed.
#[derive(Clone, Debug)]
pub(super) struct Error {
    pub(super) reason: Reason,
    /// The line of the program, if it is known.
    pub(super) line: Option<u32>,
}

#[derive(Clone, Debug)]
pub(super) enum Reason {
    /// The program, QuickJS or the host has thrown an error with this message.
    Thrown(String),
    StepLimit,
    OutOfMemory,
    /// The effects of the call do not fit into the words.
    TooManyEffects,
    /// The host has written something that it never writes.
    Unreadable,
    Interface(InterfaceError),
    #[cfg_attr(
        not(target_arch = "wasm32"),
        expect(dead_code, reason = "the watchdog ends the process")
    )]
    Refused(Refusal),
}

impl From<InterfaceError> for Reason {
    fn from(error: InterfaceError) -> Reason {
        Reason::Interface(error)
    }
}

impl<C: Into<Reason>> From<C> for Error {
    fn from(reason: C) -> Error {
        let reason = reason.into();
        Error { reason, line: None }
    }
}

impl Error {
    /// An exception has ended a call. `description` is what `describe` of the bridge says about it: its line, and below that its message.
    /// There is none if QuickJS lacks the memory even for that.
    pub(super) fn exception(description: Option<&str>, at_step_limit: bool) -> Error {
        let parts = description.and_then(|text| text.split_once('\n'));
        Error {
            reason: match parts {
                _ if at_step_limit => Reason::StepLimit,
                Some((_, message)) => Reason::Thrown(message.to_owned()),
                None => Reason::OutOfMemory,
            },
            line: parts.and_then(|(line, _)| line.parse().ok()),
        }
    }

    pub(super) fn is_refusal(&self) -> bool {
        matches!(self.reason, Reason::Refused(_))
    }

    /// What to tell the author of this program.
    pub(super) fn explain(self, function: Function) -> CallError {
        let Error { reason, line } = self;
        let during = match function {
            Function::Start => "the program".into(),
            function => format!("{function:?}"),
        };
        let text = match reason {
            Reason::Refused(refusal) => return CallError::Refused(refusal),
            Reason::Thrown(message) if message.is_empty() => "it threw an error without a message".into(),
            Reason::Thrown(message) => message,
            Reason::StepLimit => format!("{during} did not end"),
            Reason::OutOfMemory => "out of memory".into(),
            Reason::TooManyEffects => "one call does too much: it may send about 1,800 messages".into(),
            Reason::Unreadable => "the program has modified JavaScript's built-in functions".into(),
            Reason::Interface(error) => error.sentence(&WORDING),
        };
        let (text, reason) = match line {
            Some(line) => (format!("{during}, line {line}: {text}"), Some(text)),
            None => (format!("{during}: {text}"), None),
        };
        CallError::Program { text, line, reason }
    }
}

//! Why a call of a program in JavaScript has failed, and the sentences about it.

use crate::host::{Failure, Function, Mistake, Refusal, Wording};

const WORDING: Wording = Wording {
    me: "me.",
    missing: "undefined",
    save: "call save()",
    texts: ": `for … of` gives the servers in a list, `for … in` their positions as texts",
};

/// Why a call has failed.
#[derive(Clone, Debug)]
pub(super) struct Error {
    pub(super) cause: Cause,
    /// The line of the program, if it is known.
    pub(super) line: Option<u32>,
}

#[derive(Clone, Debug)]
pub(super) enum Cause {
    /// The program, QuickJS or the host has thrown an error with this message.
    Thrown(String),
    StepLimit,
    OutOfMemory,
    /// The effects of the call do not fit into the words.
    TooManyEffects,
    /// The host has written something that it never writes.
    Unreadable,
    Mistake(Mistake),
    #[cfg_attr(
        not(target_arch = "wasm32"),
        expect(dead_code, reason = "the watchdog ends the process")
    )]
    Refused(Refusal),
}

impl From<Mistake> for Cause {
    fn from(mistake: Mistake) -> Cause {
        Cause::Mistake(mistake)
    }
}

impl<C: Into<Cause>> From<C> for Error {
    fn from(cause: C) -> Error {
        let cause = cause.into();
        Error { cause, line: None }
    }
}

impl Error {
    /// An exception has ended a call. `description` is what `describe` of the bridge says about it: its line, and below that its message.
    /// There is none if QuickJS lacks the memory even for that.
    pub(super) fn exception(description: Option<&str>, at_step_limit: bool) -> Error {
        let parts = description.and_then(|text| text.split_once('\n'));
        Error {
            cause: match parts {
                _ if at_step_limit => Cause::StepLimit,
                Some((_, message)) => Cause::Thrown(message.to_owned()),
                None => Cause::OutOfMemory,
            },
            line: parts.and_then(|(line, _)| line.parse().ok()),
        }
    }

    pub(super) fn is_refusal(&self) -> bool {
        matches!(self.cause, Cause::Refused(_))
    }

    /// What to tell the author of this program.
    pub(super) fn explain(self, function: Function) -> Failure {
        let Error { cause, line } = self;
        let during = match function {
            Function::Start => "the program".into(),
            function => format!("{function:?}"),
        };
        let text = match cause {
            Cause::Refused(refusal) => return Failure::Refused(refusal),
            Cause::Thrown(message) if message.is_empty() => "it threw an error without a message".into(),
            Cause::Thrown(message) => message,
            Cause::StepLimit => format!("{during} did not end"),
            Cause::OutOfMemory => "the memory is full".into(),
            Cause::TooManyEffects => "one call does too much: it may send about 1,800 messages".into(),
            Cause::Unreadable => "the program has changed the functions of the language".into(),
            Cause::Mistake(mistake) => mistake.sentence(&WORDING),
        };
        let text = match line {
            Some(line) => format!("{during}, line {line}: {text}"),
            None => format!("{during}: {text}"),
        };
        Failure::Mistake { text, line }
    }
}

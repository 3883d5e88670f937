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
    /// The program, QuickJS or `host.js` has thrown an error with this message.
    Thrown(String),
    StepLimit,
    OutOfMemory,
    /// The effects of the call do not fit into the words.
    TooManyEffects,
    /// `host.js` has written something that it never writes.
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
    /// An exception has ended a call. `description` is what `describe` in `bridge.js` says about it: its line, and below that its message.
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

    /// What to tell the author of this program.
    pub(super) fn explain(self, function: Function, program: &str) -> Failure {
        let Error { cause, mut line } = self;
        let during = match function {
            Function::Start => "the program".into(),
            function => format!("{function:?}"),
        };
        let text = match cause {
            Cause::Refused(refusal) => return Failure::Refused(refusal),
            Cause::Thrown(message) if message.is_empty() => "it threw an error without a message".into(),
            Cause::Thrown(message) if is_about_frozen_value(&message) => {
                message
                    + ". Entries, and what is outside the functions, never change. Keep what changes in me"
            }
            Cause::Thrown(message) => message,
            Cause::StepLimit => format!("{during} did not end"),
            Cause::OutOfMemory => "the memory is full".into(),
            Cause::TooManyEffects => "one call does too much: it may send about 1,800 messages".into(),
            Cause::Unreadable => "the program has changed the functions of the language".into(),
            Cause::Mistake(mistake) => {
                let mut text = mistake.sentence(&WORDING);
                // A wrong `nextIndex` or `matchIndex` shows only after the call. So the sentence names the lines that set this field.
                if let Mistake::Progress { name, .. } = mistake {
                    match &lines_that_set(name, program)[..] {
                        [] => {}
                        [only] => line = Some(*only),
                        [others @ .., last] => {
                            let others: Vec<String> = others.iter().map(u32::to_string).collect();
                            text = format!("{text}. Lines {} and {last} set it", others.join(", "));
                        }
                    }
                }
                text
            }
        };
        let text = match line {
            Some(line) => format!("{during}, line {line}: {text}"),
            None => format!("{during}: {text}"),
        };
        Failure::Mistake { text, line }
    }
}

/// Whether the program has tried to change a frozen value. That is a `TypeError` like many others, and only its message tells them apart.
fn is_about_frozen_value(message: &str) -> bool {
    message.ends_with("is not extensible") || message.ends_with("is read-only")
}

/// The numbers of the lines that set a place of the list with this name.
fn lines_that_set(name: &str, program: &str) -> Vec<u32> {
    let assigns = |behind_name: &str| {
        let (_, rest) = behind_name.strip_prefix('[')?.split_once(']')?;
        let rest = rest.trim_start();
        let mut signs = ["=", "+=", "-=", "++", "--"].iter();
        signs.find(|sign| rest.starts_with(*sign) && !rest.starts_with("=="))
    };
    let setting = |(number, line): (u32, &str)| line.split(name).skip(1).find_map(assigns).map(|_| number);
    (1..).zip(program.lines()).filter_map(setting).collect()
}

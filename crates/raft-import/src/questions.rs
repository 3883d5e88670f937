//! What the lines can leave open about the program that printed them, and what the user answers.

use serde::Serialize;
use std::fmt;
use std::str::FromStr;

/// One way in which the lines of programs differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Habit {
    /// `from` is the sender of a message.
    FromIsSender,
    /// The first entry has index 0.
    CountsFromZero,
    /// `commit` counts the entries after the snapshot.
    CommitAfterBase,
    /// After a snapshot, the log begins with the snapshot's last entry.
    KeepsBase,
}

impl Habit {
    pub(crate) const ALL: [Habit; 4] = [
        Habit::FromIsSender,
        Habit::CountsFromZero,
        Habit::CommitAfterBase,
        Habit::KeepsBase,
    ];

    /// The answers that deny and that confirm the habit.
    fn answers(self) -> [&'static str; 2] {
        match self {
            Habit::FromIsSender => ["from-is-index", "from-is-sender"],
            Habit::CountsFromZero => ["index-from-1", "index-from-0"],
            Habit::CommitAfterBase => ["commit-from-start", "commit-after-base"],
            Habit::KeepsBase => ["log-after-base", "log-keeps-base"],
        }
    }

    /// Tells the user that the habit is assumed.
    pub(crate) fn note(self) -> &'static str {
        match self {
            Habit::FromIsSender => "`from` is read as the sender of a message, not as an index.",
            Habit::CountsFromZero => "The trace counts entries from 0. Here the first entry has index 1.",
            Habit::CommitAfterBase => {
                "`commit` is read as the number of committed entries after the snapshot."
            }
            Habit::KeepsBase => {
                "After a snapshot, the first entry of `log` is read as the snapshot's last entry."
            }
        }
    }
}

/// What the user says about the form of the lines.
#[derive(Clone, Copy, Debug, Default)]
pub struct Answers {
    pub(crate) habits: [Option<bool>; Habit::ALL.len()],
    /// The number of the role "leader".
    pub(crate) leader: Option<i16>,
}

impl Answers {
    /// The lines are exactly as `docs/TRACES.md` describes them.
    pub(crate) const WITHOUT_HABITS: Answers = Answers {
        habits: [Some(false); Habit::ALL.len()],
        leader: None,
    };
}

/// One thing that the user says, such as `index-from-0` or `leader=2`.
#[derive(Clone, Copy, Debug)]
pub struct Answer(Said);

#[derive(Clone, Copy, Debug)]
enum Said {
    Habit(Habit, bool),
    Leader(i16),
}

/// A text that is no [`Answer`]. It prints as what was expected.
#[derive(Clone, Copy, Debug)]
pub struct NoAnswer;

impl FromStr for Answer {
    type Err = NoAnswer;

    fn from_str(text: &str) -> Result<Answer, NoAnswer> {
        let of_habit = |habit: Habit| {
            let place = habit.answers().iter().position(|answer| *answer == text)?;
            Some(Said::Habit(habit, place == 1))
        };
        let of_leader = || Some(Said::Leader(text.strip_prefix("leader=")?.parse().ok()?));
        let said = Habit::ALL.into_iter().find_map(of_habit).or_else(of_leader);
        said.map(Answer).ok_or(NoAnswer)
    }
}

impl fmt::Display for NoAnswer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let all = Habit::ALL.map(Habit::answers);
        write!(f, "expected leader=NUMBER, {}", all.as_flattened().join(", "))
    }
}

impl std::error::Error for NoAnswer {}

impl FromIterator<Answer> for Answers {
    fn from_iter<I: IntoIterator<Item = Answer>>(all: I) -> Answers {
        let mut answers = Answers::default();
        for Answer(said) in all {
            match said {
                Said::Habit(habit, has) => answers.habits[habit as usize] = Some(has),
                Said::Leader(number) => answers.leader = Some(number),
            }
        }
        answers
    }
}

/// What the lines leave open.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Question {
    /// The question, as a sentence.
    pub text: String,
    /// The text of each possible [`Answer`].
    pub answers: Vec<String>,
    /// The number that each answer stands for.
    #[serde(skip)]
    pub(crate) numbers: Vec<i16>,
}

impl Question {
    pub(crate) fn about_first_index() -> Question {
        Question {
            text: "Does the first entry have index 0 or index 1?".into(),
            answers: Habit::CountsFromZero.answers().map(Into::into).into(),
            numbers: vec![1, 0],
        }
    }
}

//! The kinds of values that settings have. Each reads and writes them, and knows their limits.

use crate::text::choice::choice;
use crate::text::cursor::Cursor;
use crate::text::spelling::{Range, Time};
use crate::text::values;
use crate::value::{AsValue, Value};
use crate::{Delay, ParseError, Ppm, Rate};
use raft_core::{Duration, Span};
use std::ops::RangeInclusive;

/// Reads and writes values of this type.
pub(crate) trait Kind<T> {
    fn read(&self, cursor: &mut Cursor<'_>) -> Result<T, ParseError>;

    fn write(&self, value: T) -> String;

    fn pack(&self, value: T) -> Value;

    /// `None` if the value is of another kind. This checks no limits.
    fn unpack(&self, value: &Value) -> Option<T>;

    #[cfg(test)]
    fn form(&self) -> Form;
}

/// The name of a kind. For a choice, its words. Otherwise the least and the greatest value, and a word that can stand for a value.
#[cfg(test)]
pub(crate) struct Form(pub(crate) &'static str, pub(crate) Vec<String>);

type Within<T> = RangeInclusive<T>;

/// A share that is written in percent.
pub(crate) struct Share;

/// A difference between clocks, which is written in ppm.
pub(crate) struct InPpm;

macro_rules! kinds {
    ($($name:literal $type:ty, $kind:ty, |$self:ident, $cursor:ident| $read:expr, |$value:ident| $write:expr, $ends:expr;)*) => {$(
        impl Kind<$type> for $kind {
            fn read(&$self, $cursor: &mut Cursor<'_>) -> Result<$type, ParseError> {
                $read
            }

            fn write(&self, $value: $type) -> String {
                $write.to_string()
            }

            fn pack(&self, value: $type) -> Value {
                value.into_value()
            }

            fn unpack(&self, value: &Value) -> Option<$type> {
                AsValue::from_value(value)
            }

            #[cfg(test)]
            fn form(&$self) -> Form {
                Form($name, $ends.map(|end| end.to_string()).into())
            }
        }
    )*};
}

// The columns: the name, the type, and the kind with its limits; how it is read and written; the least and the greatest value.
kinds! {
    "time" Duration, Within<Duration>, |self, cursor| values::time(cursor.token(), self), |value| Time(value), [self.start(), self.end()].map(|end| Time(*end));
    "range" Span, Within<Duration>, |self, cursor| values::span(cursor.token(), self), |value| Range(value), [self.start(), self.end()].map(|end| Time(*end));
    "range" Delay, Within<Duration>, |self, cursor| values::delay(cursor, self), |value| value, [self.start(), self.end()].map(|end| Time(*end));
    "number" u32, Within<u32>, |self, cursor| values::small_number(cursor.token(), self.clone()), |value| value, [self.start(), self.end()];
    "rate" Rate, Within<Rate>, |self, cursor| values::rate(cursor.token(), self), |value| value, [self.start(), self.end()];
    "share" Ppm, Share, |self, cursor| values::share(cursor.token()), |value| value, [Ppm(0), Ppm::ALL];
    "share" Ppm, InPpm, |self, cursor| values::share(cursor.token()), |value| format_args!("{}ppm", value.0), [Ppm(0), Ppm::ALL];
    "drift" i32, InPpm, |self, cursor| values::drift(cursor.token()), |value| format_args!("{value}ppm"), ["-", ""].map(|sign| format!("{sign}{}", Ppm(crate::limits::DRIFT as u32)));
}

/// A value or this word: `never`, `unlimited`.
pub(crate) struct Or<K>(pub(crate) &'static str, pub(crate) K);

impl<T, K: Kind<T>> Kind<Option<T>> for Or<K> {
    fn read(&self, cursor: &mut Cursor<'_>) -> Result<Option<T>, ParseError> {
        match cursor.keyword(self.0) {
            true => Ok(None),
            false => self.1.read(cursor).map(Some),
        }
    }

    fn write(&self, value: Option<T>) -> String {
        value.map_or_else(|| self.0.to_owned(), |value| self.1.write(value))
    }

    fn pack(&self, value: Option<T>) -> Value {
        value.map_or_else(|| Value::Word(self.0.to_owned()), |value| self.1.pack(value))
    }

    fn unpack(&self, value: &Value) -> Option<Option<T>> {
        match value {
            Value::Word(word) if word == self.0 => Some(None),
            _ => self.1.unpack(value).map(Some),
        }
    }

    #[cfg(test)]
    fn form(&self) -> Form {
        let Form(name, mut values) = self.1.form();
        values.push(self.0.to_owned());
        Form(name, values)
    }
}

/// What the words mean together, for errors, and each word with its value.
pub(crate) struct Choice<T: 'static>(pub(crate) &'static str, pub(crate) &'static [(&'static str, T)]);

impl<T> Choice<T> {
    pub(crate) fn words(&self) -> Vec<&'static str> {
        self.1.iter().map(|(word, _)| *word).collect()
    }
}

impl<T: Copy + PartialEq> Kind<T> for Choice<T> {
    fn read(&self, cursor: &mut Cursor<'_>) -> Result<T, ParseError> {
        Ok(self.1[choice(cursor, self.0, &self.words())?].1)
    }

    fn write(&self, value: T) -> String {
        let named = self.1.iter().find(|(_, one)| *one == value);
        named.map_or("", |(word, _)| word).to_owned()
    }

    fn pack(&self, value: T) -> Value {
        Value::Word(self.write(value))
    }

    fn unpack(&self, value: &Value) -> Option<T> {
        let Value::Word(word) = value else { return None };
        self.1
            .iter()
            .find(|(one, _)| one == word)
            .map(|(_, value)| *value)
    }

    #[cfg(test)]
    fn form(&self) -> Form {
        Form("choice", self.words().into_iter().map(str::to_owned).collect())
    }
}

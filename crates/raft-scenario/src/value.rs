//! Values without their Rust types, as the page has them, and the text of a field in which a reader enters one.

use crate::text::cursor::Cursor;
use crate::text::plain::Plain;
use crate::text::quantity::{quantity, split_unit};
use crate::text::spelling::{Limit, Range};
use crate::text::units::{RATES, SHARES, TIMES};
use crate::text::values;
use crate::{Delay, Ppm, Rate, limits};
use raft_core::{Duration, Span};

/// The value of any setting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    /// A time in µs, a share in ppm, a bandwidth in bytes per second, or a count.
    Number(i64),
    /// A choice such as `on`, or a word in place of a number such as `never`.
    Word(String),
    /// A range of times.
    Range(Delay),
}

/// A type that converts to a [`Value`] and back.
pub(crate) trait AsValue: Sized {
    fn into_value(self) -> Value;

    fn from_value(value: &Value) -> Option<Self>;
}

macro_rules! numbers {
    ($($type:ty, |$self:ident| $number:expr, $new:expr;)*) => {$(
        impl AsValue for $type {
            fn into_value($self) -> Value {
                Value::Number($number)
            }

            fn from_value(value: &Value) -> Option<$type> {
                let Value::Number(number) = value else { return None };
                (*number).try_into().ok().map($new)
            }
        }
    )*};
}

numbers! {
    Duration, |self| self.0.cast_signed(), Duration;
    Ppm, |self| self.0.into(), Ppm;
    Rate, |self| self.0.into(), Rate;
    u32, |self| self.into(), std::convert::identity;
    i32, |self| self.into(), std::convert::identity;
}

impl AsValue for Delay {
    fn into_value(self) -> Value {
        Value::Range(self)
    }

    fn from_value(value: &Value) -> Option<Delay> {
        match value {
            Value::Range(delay) => Some(*delay),
            _ => None,
        }
    }
}

impl AsValue for Span {
    fn into_value(self) -> Value {
        Value::Range(self.into())
    }

    fn from_value(value: &Value) -> Option<Span> {
        Delay::from_value(value).map(|delay| delay.usual)
    }
}

/// What a field holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    /// `50ms`
    Time,
    /// `0.5%`
    Share,
    /// `100kB/s`
    Rate,
    /// `64`
    Count,
    /// `2s..5s 0.1%`: only the rare part of a [`Delay`].
    Rare,
}

impl Field {
    /// Parses what a reader has entered. A number can have a sign. Without a unit, it is in ms, % or kB/s. This checks no limits.
    #[must_use]
    pub fn parse(self, text: &str) -> Option<Value> {
        let (units, usual) = match self {
            Field::Time => (TIMES, "ms"),
            Field::Share => (SHARES, "%"),
            Field::Rate => (RATES, "kB/s"),
            Field::Count => return text.trim().parse().ok().map(Value::Number),
            Field::Rare => return rare(text).map(Value::Range),
        };
        let text = text.trim();
        let sign = if text.starts_with('-') { -1 } else { 1 };
        let (number, unit) = split_unit(text.strip_prefix(['+', '-']).unwrap_or(text).trim_start());
        let unit = if unit.is_empty() { usual } else { unit };
        let number = quantity(&format!("{number}{unit}"), units)?;
        Some(Value::Number(sign * i64::try_from(number).ok()?))
    }

    /// The text that [`parse`](Field::parse) reads as this value. A word stays as it is, and a range has both its ends.
    #[must_use]
    pub fn text(self, value: &Value) -> String {
        let number = match value {
            Value::Number(number) => *number,
            Value::Word(word) => return word.clone(),
            Value::Range(delay) if self != Field::Rare => return Range(delay.usual).to_string(),
            Value::Range(Delay { rare: None, .. }) => return String::new(),
            Value::Range(Delay {
                rare: Some((span, share)),
                ..
            }) => return format!("{} {share}", Range(*span)),
        };
        let (sign, size) = (if number < 0 { "-" } else { "" }, number.unsigned_abs());
        let small = u32::try_from(size).unwrap_or(u32::MAX);
        match self {
            Field::Time | Field::Rare => format!("{sign}{}", Limit(Duration(size))),
            Field::Share => format!("{sign}{}", Ppm(small)),
            Field::Rate if size > 0 && size % 1_000_000 == 0 => format!("{sign}{}MB/s", size / 1_000_000),
            Field::Rate => format!("{sign}{}", Rate(small)),
            Field::Count => format!("{sign}{size}"),
        }
    }
}

/// A delay with this rare part, which usually takes no time.
fn rare(text: &str) -> Option<Delay> {
    let text = Plain::new(&format!("0 sometimes {text}"), |_| false).text;
    let mut cursor = Cursor::new(&text);
    let delay = values::delay(&mut cursor, &limits::TIME).ok()?;
    cursor.end_of_line().is_ok().then_some(delay)
}

#[cfg(test)]
mod tests {
    use super::{Field, Value};

    #[test]
    fn a_field_adds_the_usual_unit_and_shows_the_largest_exact_one() {
        for (field, entered, number, shown) in [
            (Field::Time, "50", 50_000, "50ms"),
            (Field::Time, " 2000 ms ", 2_000_000, "2s"),
            (Field::Time, "+1.5", 1_500, "1500us"),
            (Field::Time, "-0.5s", -500_000, "-500ms"),
            (Field::Share, "0.5", 5_000, "0.5%"),
            (Field::Share, "-200ppm", -200, "-0.02%"),
            (Field::Rate, "100", 100_000, "100kB/s"),
            (Field::Rate, "2000kB/s", 2_000_000, "2MB/s"),
            (Field::Count, " 64", 64, "64"),
        ] {
            let value = Value::Number(number);
            assert_eq!(field.parse(entered).as_ref(), Some(&value), "{entered}");
            assert_eq!(field.text(&value), shown);
            assert_eq!(field.parse(shown), Some(value));
        }
    }

    #[test]
    fn the_rare_part_of_a_delay_has_a_field_of_its_own() {
        let value = Field::Rare.parse("0.1% 2s..5s").expect("a value");
        assert_eq!(Field::Rare.text(&value), "2000ms..5000ms 0.1%");
    }

    #[test]
    fn a_field_refuses_other_texts() {
        for field in [Field::Time, Field::Share, Field::Rate, Field::Count, Field::Rare] {
            for text in [
                "",
                "-",
                "soon",
                "1,5",
                "5 apples",
                "1s 1% more",
                "99999999999999999999",
            ] {
                assert_eq!(field.parse(text), None, "{field:?} {text}");
            }
        }
    }
}

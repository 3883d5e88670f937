//! Reads JSON objects as their fields in text form. So numbers stay exact, and a log is only read where it has changed.

use serde::Deserialize;
use serde::de::{Deserializer, Error, MapAccess, Visitor};
use serde_json::value::RawValue;
use std::borrow::Cow;
use std::fmt;

/// The fields of a JSON object, in the order of the text.
pub(crate) struct Object<'a>(pub(crate) Vec<Field<'a>>);

/// One field of an object.
#[derive(Clone)]
pub(crate) struct Field<'a> {
    /// The name as it is written.
    pub(crate) written: Cow<'a, str>,
    /// The name in small letters and digits only. So `votedFor`, `VotedFor` and `voted_for` are the same.
    pub(crate) name: Cow<'a, str>,
    /// The value as JSON.
    pub(crate) value: &'a str,
}

impl<'a> Object<'a> {
    /// The whole fields at the beginning of an object that does not end.
    pub(crate) fn beginning(text: &'a str) -> Object<'a> {
        let mut fields = Vec::new();
        let _ = serde_json::Deserializer::from_str(text).deserialize_map(Fields(&mut fields));
        // A number at the end may have lost digits.
        fields.pop_if(|last| last.value.ends_with(|c: char| c.is_ascii_digit()));
        Object(fields)
    }

    /// The value of the field with this name.
    pub(crate) fn get(&self, name: &str) -> Option<&'a str> {
        let field = self.0.iter().find(|field| field.name == name)?;
        Some(field.value)
    }

    /// The object that is the value of this field.
    pub(crate) fn object(&self, name: &str) -> Option<Object<'a>> {
        serde_json::from_str(self.get(name)?).ok()
    }
}

impl<'de> Deserialize<'de> for Object<'de> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let mut fields = Vec::with_capacity(8);
        deserializer.deserialize_map(Fields(&mut fields))?;
        if fields.is_empty() {
            return Err(D::Error::custom("expected fields"));
        }
        Ok(Object(fields))
    }
}

/// Collects fields. They stay if a later one is broken.
struct Fields<'v, 'de>(&'v mut Vec<Field<'de>>);

#[derive(Deserialize)]
struct Key<'a>(#[serde(borrow)] Cow<'a, str>);

impl<'de> Visitor<'de> for Fields<'_, 'de> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<(), A::Error> {
        while let Some(Key(written)) = map.next_key()? {
            let mut name = written.clone();
            if !name.bytes().all(|byte| byte.is_ascii_lowercase()) {
                name.to_mut().retain(|c| c.is_ascii_alphanumeric());
                name.to_mut().make_ascii_lowercase();
            }
            let value = map.next_value::<&RawValue>()?.get();
            self.0.push(Field { written, name, value });
        }
        Ok(())
    }
}

/// The text of a JSON string. Any other value is its own text.
pub(crate) fn text(value: &str) -> Cow<'_, str> {
    let inner = value.strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
    match inner {
        Some(plain) if !plain.contains('\\') => Cow::Borrowed(plain),
        Some(_) => serde_json::from_str::<String>(value).map_or(Cow::Borrowed(value), Cow::Owned),
        None => Cow::Borrowed(value),
    }
}

/// The name of a server. Some languages write a number as `3.0` or `-1.000000`.
pub(crate) fn name(value: &str) -> Cow<'_, str> {
    let name = text(value);
    match name.split_once('.') {
        Some((number, _)) if whole(name.trim_start_matches('-')).is_some() => Cow::Owned(number.into()),
        _ => name,
    }
}

/// No term or index is larger. Their sums still fit.
pub(super) const LARGEST: u64 = 1 << 53;

/// A whole number, as a term or an index. Some languages write it as `3.0` or as a string.
pub(crate) fn whole(value: &str) -> Option<u64> {
    let digits = text(value);
    let (whole, rest) = digits.split_once('.').unwrap_or((&digits, ""));
    let number = whole.parse().ok().filter(|number| *number <= LARGEST);
    number.filter(|_| rest.bytes().all(|digit| digit == b'0'))
}

/// A whole number or -1, which means "none" in programs that count from 0.
pub(crate) fn index(value: &str) -> Option<i64> {
    match whole(value) {
        Some(number) => i64::try_from(number).ok(),
        None => (text(value).strip_prefix('-').and_then(whole) == Some(1)).then_some(-1),
    }
}

/// A decimal number, in units of 10^-`places`. Further decimal places are cut off.
pub(crate) fn decimal(value: &str, places: usize) -> Option<u64> {
    let digits = text(value);
    let (whole, rest) = digits.split_once('.').unwrap_or((&digits, ""));
    let mut rest = rest.chars().chain(std::iter::repeat('0')).take(places);
    rest.try_fold(whole.parse().ok()?, |number: u64, digit| {
        number.checked_mul(10)?.checked_add(digit.to_digit(10)?.into())
    })
}

/// Whether a field says yes.
pub(crate) fn yes(value: &str) -> bool {
    matches!(&*text(value), "true" | "True" | "1" | "yes")
}

/// A value for an error message.
pub(crate) fn shown(value: &str) -> String {
    cut(value, 40)
}

/// At most so many characters of a text.
pub(crate) fn cut(text: &str, most: usize) -> String {
    match text.char_indices().nth(most) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.into(),
    }
}

#[cfg(test)]
mod tests {
    use super::{Object, decimal, name, text, whole};

    #[test]
    fn names_are_the_same_in_every_spelling() {
        let object: Object =
            serde_json::from_str(r#"{"votedFor":1,"current_term":2,"Log":[3]}"#).expect("JSON");
        assert_eq!(
            object
                .0
                .iter()
                .map(|field| (&*field.name, field.value))
                .collect::<Vec<_>>(),
            [("votedfor", "1"), ("currentterm", "2"), ("log", "[3]")]
        );
    }

    #[test]
    fn numbers_are_read_without_rounding() {
        assert_eq!(
            ["9007199254740992", "\"7\"", "3.0"].map(whole),
            [Some(1 << 53), Some(7), Some(3)]
        );
        assert_eq!(
            ["-1", "3.5", "x", "null", "18446744073709551615"].map(whole),
            [None; 5]
        );
        assert_eq!(decimal("1798093638.8075917", 6), Some(1_798_093_638_807_591));
        assert_eq!(
            (decimal("412", 3), decimal("0.5", 3), decimal("-1", 3)),
            (Some(412_000), Some(500), None)
        );
        assert_eq!(["3.0", "3", "\"n1.0\""].map(name), ["3", "3", "n1.0"]);
        assert_eq!((text(r#""a\nb""#), text("12")), ("a\nb".into(), "12".into()));
    }
}

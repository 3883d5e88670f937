//! A value that the page gives: a JavaScript value in a browser, and JSON in `raft picture`.

use raft_core::Duration;

/// Whatever a value lacks is missing, also the fields of what is no object.
pub trait Object: Sized {
    /// A field of an object.
    #[must_use]
    fn get(&self, field: &str) -> Self;

    /// Whether an object has this field, even if it is `null`.
    fn has(&self, field: &str) -> bool;

    /// The items of an array.
    fn items(&self) -> impl Iterator<Item = Self>;

    /// Whether it is `null` or does not exist.
    fn is_missing(&self) -> bool;

    /// Whether it is `true`.
    fn is_true(&self) -> bool;

    /// A number, without its fraction.
    fn number(&self) -> Option<i64>;

    /// A string.
    fn string(&self) -> Option<String>;

    /// The string in a field.
    fn text(&self, field: &str) -> Option<String> {
        self.get(field).string()
    }

    /// The number in a field. One that does not fit becomes one that the parser refuses.
    fn count(&self, field: &str) -> Option<u32> {
        Some(self.get(field).number()?.try_into().unwrap_or(u32::MAX))
    }

    /// The microseconds in a field.
    fn time(&self, field: &str) -> Option<Duration> {
        self.get(field).number()?.try_into().ok().map(Duration)
    }

    /// Reads each item of an array. `None` if one of them cannot be read.
    fn list<T>(&self, read: &dyn Fn(&Self) -> Option<T>) -> Option<Vec<T>> {
        let mut list = Vec::new();
        for item in self.items() {
            list.push(read(&item)?);
        }
        Some(list)
    }
}

//! Leaves out the parts of a list that a result does not need. The shrinker and the search for causes both use it.

use std::ops::Range;

/// Leaves out parts of a list of `count`: first many at once, in the end one by one, until no single one can go. Earlier parts go first.
///
/// `try_without` removes these parts if the result stays, and then returns how many are left.
pub fn shorten(mut count: usize, mut try_without: impl FnMut(Range<usize>) -> Option<usize>) {
    let mut size = count.div_ceil(2);
    while size > 0 {
        let mut from = 0;
        let mut removed = false;
        while from < count {
            let to = (from + size).min(count);
            match try_without(from..to) {
                Some(left) => (count, removed) = (left, true),
                None => from = to,
            }
        }
        if !removed || size > 1 {
            size /= 2;
        }
    }
}

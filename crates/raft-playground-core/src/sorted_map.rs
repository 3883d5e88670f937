//! A sorted map that compiles to little code, for the crates that the page loads: with `BTreeMap` there, its engine would weigh 57 kB more
//! (gzip). Programs for the command line and tests use `BTreeMap`.

use alloc::sync::Arc;
use alloc::vec::Vec;
use core::borrow::Borrow;
use core::fmt;

/// The maximum number of pairs in a chunk.
const CHUNK: usize = 64;

/// A map sorted by key. It is a list divided into chunks that its clones share. So a clone copies one pointer for up to 64 pairs, and a change
/// copies at most one chunk.
///
/// Each pair of types used with a `BTreeMap` adds some kilobytes to a program; this map adds less.
pub struct SortedMap<K, V> {
    /// Invariant: no chunk is empty.
    chunks: Vec<Chunk<K, V>>,
}

type Chunk<K, V> = Arc<Vec<(K, V)>>;

impl<K, V> Clone for SortedMap<K, V> {
    #[inline(never)] // the compiler merges this function for all types
    fn clone(&self) -> Self {
        SortedMap {
            chunks: self.chunks.clone(),
        }
    }
}

/// A sorted set.
pub type SortedSet<T> = SortedMap<T, ()>;

impl<K, V> Default for SortedMap<K, V> {
    fn default() -> Self {
        SortedMap { chunks: Vec::new() }
    }
}

impl<K, V> SortedMap<K, V> {
    /// The number of pairs.
    #[must_use]
    pub fn len(&self) -> usize {
        self.chunks.iter().map(|chunk| chunk.len()).sum()
    }

    /// Whether the map is empty.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.chunks.is_empty()
    }

    /// All pairs, sorted by key.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &(K, V)> {
        self.chunks.iter().flat_map(|chunk| chunk.iter())
    }

    /// All keys, sorted.
    pub fn keys(&self) -> impl DoubleEndedIterator<Item = &K> {
        self.iter().map(|(key, _)| key)
    }

    /// All values, sorted by key.
    pub fn values(&self) -> impl DoubleEndedIterator<Item = &V> {
        self.iter().map(|(_, value)| value)
    }

    /// The pair with the lowest key.
    #[must_use]
    pub fn first(&self) -> Option<&(K, V)> {
        self.chunks.first()?.first()
    }

    /// Removes all pairs.
    pub fn clear(&mut self) {
        self.chunks.clear();
    }
}

impl<K: Ord + Clone, V: Clone> SortedMap<K, V> {
    /// The value for a key.
    #[must_use]
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        let (chunk, place) = self.find(key).ok()?;
        Some(&self.chunks[chunk][place].1)
    }

    /// A mutable reference to the value for a key.
    pub fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        let place = self.find(key).ok()?;
        Some(&mut self.pair_mut(place).1)
    }

    /// Whether the map contains a key.
    #[must_use]
    pub fn contains<Q: Ord + ?Sized>(&self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        self.find(key).is_ok()
    }

    /// The pair at `key` and all pairs before it, in descending order.
    pub fn back_from<'a>(&'a self, key: &K) -> impl Iterator<Item = &'a (K, V)> + use<'a, K, V> {
        let (chunk, end) = match self.find(key) {
            Ok((chunk, place)) => (chunk, place + 1),
            Err(end) => end,
        };
        let near = self.chunks.get(chunk).map_or(&[][..], |pairs| &pairs[..end]);
        let others = self.chunks[..chunk].iter().rev();
        near.iter()
            .rev()
            .chain(others.flat_map(|pairs| pairs.iter().rev()))
    }

    /// The first pair at or after `key`.
    pub fn at_or_after(&self, key: &K) -> Option<&(K, V)> {
        let (Ok((chunk, place)) | Err((chunk, place))) = self.find(key);
        let next = || self.chunks.get(chunk + 1)?.first();
        self.chunks.get(chunk)?.get(place).or_else(next)
    }

    /// Keeps only the pairs whose keys satisfy `stays`.
    pub fn retain(&mut self, mut stays: impl FnMut(&K) -> bool) {
        self.chunks
            .iter_mut()
            .for_each(|pairs| Arc::make_mut(pairs).retain(|(key, _)| stays(key)));
        self.chunks.retain(|pairs| !pairs.is_empty());
    }

    /// Sets the value for a key. Returns the previous value.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        match self.find(&key) {
            Ok(place) => Some(core::mem::replace(&mut self.pair_mut(place).1, value)),
            Err(place) => {
                self.put(place, (key, value));
                None
            }
        }
    }

    /// The value for a key. Inserts `value` first if the key is missing.
    pub fn or_insert_with(&mut self, key: &K, value: impl FnOnce() -> V) -> &mut V {
        let place = match self.find(key) {
            Ok(place) => place,
            Err(place) => self.put(place, (key.clone(), value())),
        };
        &mut self.pair_mut(place).1
    }

    /// Removes and returns the pair with the lowest key.
    pub fn pop_first(&mut self) -> Option<(K, V)> {
        (!self.is_empty()).then(|| self.take((0, 0)))
    }

    /// Removes a key and returns its value.
    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        let place = self.find(key).ok()?;
        Some(self.take(place).1)
    }

    fn take(&mut self, (chunk, place): (usize, usize)) -> (K, V) {
        let pairs = Arc::make_mut(&mut self.chunks[chunk]);
        let pair = pairs.remove(place);
        if pairs.is_empty() {
            self.chunks.remove(chunk);
        }
        pair
    }

    fn pair_mut(&mut self, (chunk, place): (usize, usize)) -> &mut (K, V) {
        &mut Arc::make_mut(&mut self.chunks[chunk])[place]
    }

    /// The position of a key, as its chunk and its place in the chunk. `Err` is the position where the key belongs.
    fn find<Q: Ord + ?Sized>(&self, key: &Q) -> Result<(usize, usize), (usize, usize)>
    where
        K: Borrow<Q>,
    {
        let Some((first, others)) = self.chunks.split_first() else {
            return Err((0, 0));
        };
        // Usually there is only one chunk, and then every key belongs in it.
        let chunk = others.partition_point(|chunk| chunk[0].0.borrow() <= key);
        let pairs = chunk.checked_sub(1).map_or(first, |other| &others[other]);
        match pairs.binary_search_by(|pair| pair.0.borrow().cmp(key)) {
            Ok(place) => Ok((chunk, place)),
            Err(place) => Err((chunk, place)),
        }
    }

    /// Inserts a pair at this position. Returns its position afterwards, which differs if the chunk was split.
    fn put(&mut self, (mut chunk, mut place): (usize, usize), pair: (K, V)) -> (usize, usize) {
        match self.chunks.get_mut(chunk) {
            None => self.chunks.push(Arc::default()),
            Some(full) if full.len() == CHUNK => {
                // A map that only grows at its end leaves full chunks behind.
                let half = if place == CHUNK { CHUNK } else { CHUNK / 2 };
                let rest = Arc::new(Arc::make_mut(full).split_off(half));
                self.chunks.insert(chunk + 1, rest);
                if place >= half {
                    (chunk, place) = (chunk + 1, place - half);
                }
            }
            Some(_) => {}
        }
        Arc::make_mut(&mut self.chunks[chunk]).insert(place, pair);
        (chunk, place)
    }
}

impl<T: Ord + Clone> SortedSet<T> {
    /// Adds a value. Returns whether it is new.
    pub fn add(&mut self, value: T) -> bool {
        self.insert(value, ()).is_none()
    }
}

/// Two maps are equal if their pairs are equal, even if their chunks differ.
impl<K: PartialEq, V: PartialEq> PartialEq for SortedMap<K, V> {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl<K: Eq, V: Eq> Eq for SortedMap<K, V> {}

impl<K: Ord + Clone, V: Clone> FromIterator<(K, V)> for SortedMap<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(pairs: I) -> Self {
        let mut map = SortedMap::default();
        for (key, value) in pairs {
            map.insert(key, value);
        }
        map
    }
}

impl<T: Ord + Clone> FromIterator<T> for SortedSet<T> {
    fn from_iter<I: IntoIterator<Item = T>>(values: I) -> Self {
        values.into_iter().map(|value| (value, ())).collect()
    }
}

impl<K: Clone, V: Clone> IntoIterator for SortedMap<K, V> {
    type Item = (K, V);
    type IntoIter = alloc::vec::IntoIter<(K, V)>;

    fn into_iter(self) -> Self::IntoIter {
        let pairs: Vec<(K, V)> = self.chunks.into_iter().flat_map(Arc::unwrap_or_clone).collect();
        pairs.into_iter()
    }
}

impl<K: fmt::Debug, V: fmt::Debug> fmt::Debug for SortedMap<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map()
            .entries(self.iter().map(|(key, value)| (key, value)))
            .finish()
    }
}

#[cfg(test)]
mod tests {
    use super::{CHUNK, SortedMap, SortedSet};
    use proptest::prelude::*;
    use std::collections::BTreeMap;

    #[test]
    fn a_map_gives_away_its_pairs_in_order_and_its_clone_keeps_them() {
        let map: SortedMap<u32, u32> = (0..200).rev().map(|key| (key, key + 1)).collect();
        let clone = map.clone();
        assert!(map.into_iter().eq((0..200).map(|key| (key, key + 1))));
        assert_eq!(clone.len(), 200);
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(if option_env!("SWEEP").is_some() { 256 } else { 16 }))]

        #[test]
        fn does_what_a_btree_map_does(
            steps in proptest::collection::vec((0u8..6, 0u16..400, any::<u8>()), 0..3000),
        ) {
            let (mut mine, mut other) = (SortedMap::default(), BTreeMap::new());
            for (kind, key, value) in steps {
                match kind {
                    0 => prop_assert_eq!(mine.remove(&key), other.remove(&key)),
                    1 if value < 30 => prop_assert_eq!(mine.pop_first(), other.pop_first()),
                    2 => prop_assert_eq!(*mine.or_insert_with(&key, || value), *other.entry(key).or_insert(value)),
                    _ => prop_assert_eq!(mine.insert(key, value), other.insert(key, value)),
                }
                prop_assert_eq!(mine.get(&key), other.get(&key));
                let next = mine.at_or_after(&key).map(|(key, value)| (key, value));
                prop_assert_eq!(next, other.range(key..).next());
                prop_assert!(mine.back_from(&key).map(|pair| pair.0).take(70).eq(other.range(..=key).rev().map(|pair| *pair.0).take(70)));
                prop_assert_eq!(mine.len(), other.len());
                prop_assert!(mine.chunks.iter().all(|chunk| (1..=CHUNK).contains(&chunk.len())));
            }
            mine.retain(|key| key % 3 == 0);
            other.retain(|key, _| key % 3 == 0);
            prop_assert!(mine.iter().map(|(key, value)| (key, value)).eq(other.iter()));
            prop_assert_eq!(mine.first().copied(), other.pop_first());
        }
    }

    #[test]
    fn equal_pairs_are_equal_however_they_came() {
        let upward: SortedSet<u32> = (0..500).collect();
        let downward: SortedSet<u32> = (0..500).rev().collect();
        assert_ne!(upward.chunks.len(), downward.chunks.len());
        assert_eq!(upward, downward);
        assert_ne!(upward, (1..500).collect());
    }
}

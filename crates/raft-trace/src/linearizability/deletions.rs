//! Checks exactly whether a whole history of one key is linearizable, although a read that finds nothing does not show
//! why: the key was never written, or any of several deletions took effect.
//!
//! Everything else is known. A put and the reads of its value form a cluster, as in `zones.rs`. If one operation of a
//! cluster ended before another began, the key holds the value from that end to that start. Such *fixed* times must not
//! overlap. All other operations need one suitable moment between their start and their end:
//!
//! * a read that found nothing: any moment at which the key is empty;
//! * a cluster without a fixed time, called *brief*: any moment outside the fixed times. It leaves a value, unless a
//!   deletion follows at once;
//! * a deletion: any moment outside the fixed times. It leaves the key empty.
//!
//! The check goes through the history once and decides as late as possible. It uses a deletion only when a read needs an
//! empty key, or when the deletion is about to end. Of several deletions, it uses the one that ends first, because the
//! others stay useful for longer. A brief cluster takes its moment as soon as it makes no difference: while the key
//! holds another value, or right before a deletion. Only if neither happens before it ends, it must overwrite an empty
//! key. So the key is empty whenever it can be, and the history is linearizable exactly if this attempt succeeds.

use crate::{OpId, Seq};

/// The end of an operation that has not ended.
const NEVER: Seq = Seq(u32::MAX);

/// The start or the end of an operation.
#[derive(Clone, Copy, Debug)]
pub(super) struct Moment {
    pub(super) seq: Seq,
    pub(super) op: OpId,
    pub(super) kind: Kind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Put,
    Delete,
    /// A read that returned the value of this put.
    Finds(OpId),
    FindsNothing,
    /// A read without an answer, or a write that has failed.
    Irrelevant,
}

#[derive(Clone, Copy, Debug)]
struct Operation {
    op: OpId,
    begins: Seq,
    ends: Seq,
    kind: Kind,
}

/// A whole history of one key.
#[derive(Debug, Default)]
pub(super) struct Whole {
    /// All operations, sorted by id.
    operations: Vec<Operation>,
    /// All starts and ends in order of time, each with the place of its operation.
    moments: Vec<(Seq, usize)>,
}

/// What happens at one moment of the history.
#[derive(Clone, Copy, Debug)]
enum Event {
    /// A fixed time begins.
    Fixed,
    /// It ends.
    Free,
    /// A deletion begins. It must take effect before this time, if it takes effect.
    DeletionBegins(Seq),
    /// The last chance for a deletion that began at this time, and whether it must have taken effect.
    DeletionEnds(Seq, bool),
    /// The last chance for a brief cluster that is possible since this time.
    BriefEnds(Seq),
    /// The end of a read that began at this time and found nothing.
    FoundNothing(Seq),
}

impl Whole {
    /// Collects the history from its moments, which are in order of time. Operations begin in the order of their ids.
    #[cold]
    pub(super) fn of<'a>(all: impl Iterator<Item = &'a Moment>) -> Whole {
        let mut whole = Whole::default();
        for &Moment { seq, op, kind } in all {
            let place = whole.find(op).unwrap_or(whole.operations.len());
            match whole.operations.get_mut(place) {
                Some(ended) => (ended.ends, ended.kind) = (seq, kind),
                None => whole.operations.push(Operation {
                    op,
                    begins: seq,
                    ends: NEVER,
                    kind,
                }),
            }
            whole.moments.push((seq, place));
        }
        whole
    }

    fn find(&self, op: OpId) -> Option<usize> {
        self.operations.binary_search_by_key(&op, |it| it.op).ok()
    }

    /// Whether the history is linearizable. Only the operations that `counts` accepts must have taken effect. The others
    /// are ignored, except for deletions, which may have taken effect, and puts that were read, which may have taken
    /// effect at any time.
    #[cold]
    pub(super) fn is_linearizable(&self, counts: &dyn Fn(OpId) -> bool) -> bool {
        let Some(clusters) = self.clusters(counts) else {
            return false;
        };
        let mut key = Key::default();
        self.moments.iter().all(|&(now, place)| {
            let it = &self.operations[place];
            let event = match it.kind {
                Kind::Delete if now == it.begins => Event::DeletionBegins(it.ends),
                Kind::Delete => Event::DeletionEnds(it.begins, counts(it.op)),
                Kind::FindsNothing if now == it.ends && counts(it.op) => Event::FoundNothing(it.begins),
                Kind::Put | Kind::Finds(_) => {
                    let put = self.put_of(it).unwrap_or(place);
                    match clusters[put] {
                        (first_end, last_start) if first_end == now && first_end < last_start => Event::Fixed,
                        (first_end, last_start) if first_end == now => Event::BriefEnds(last_start),
                        (first_end, last_start) if last_start == now && first_end < now => Event::Free,
                        _ => return true,
                    }
                }
                _ => return true,
            };
            key.takes(now, event)
        })
    }

    /// For each put, the first end and the last start in its cluster. `None` if a read returned what nobody had written.
    #[cold]
    fn clusters(&self, counts: &dyn Fn(OpId) -> bool) -> Option<Vec<(Seq, Seq)>> {
        let mut clusters = vec![(NEVER, Seq(0)); self.operations.len()];
        for it in &self.operations {
            if matches!(it.kind, Kind::Put | Kind::Finds(_)) && counts(it.op) {
                let put = self.put_of(it)?;
                if self.operations[put].kind != Kind::Put || self.operations[put].begins > it.ends {
                    return None;
                }
                let (first_end, last_start) = &mut clusters[put];
                *first_end = it.ends.min(*first_end);
                *last_start = it.begins.max(*last_start);
            }
        }
        Some(clusters)
    }

    /// The place of the put that this operation is or read.
    fn put_of(&self, it: &Operation) -> Option<usize> {
        match it.kind {
            Kind::Finds(put) => self.find(put),
            _ => self.find(it.op),
        }
    }

    /// The operations that contradict one another in a history that is not linearizable. None of them can be left out.
    /// Prefers `first`, and then those that began last.
    #[cold]
    pub(super) fn contradiction(&self, first: &[OpId]) -> Vec<OpId> {
        let last = self.operations.last().map_or(0, |it| it.op.0);
        let later = |op: OpId| first.len() as u32 + last - op.0;
        let rank = |op: OpId| {
            first
                .iter()
                .position(|it| *it == op)
                .map_or(later(op), |i| i as u32)
        };
        let (mut found, mut end) = (Vec::new(), first.len() as u32 + last + 1);
        while self.is_linearizable(&|op| found.contains(&op)) {
            // With the operations of a rank below `end`, there is a contradiction. Below `start` there is none.
            let mut start = 0;
            while end - start > 1 {
                let middle = start.midpoint(end);
                match self.is_linearizable(&|op| found.contains(&op) || rank(op) < middle) {
                    true => start = middle,
                    false => end = middle,
                }
            }
            let needed = self.operations.iter().find(|it| rank(it.op) == start);
            found.extend(needed.map(|it| it.op));
            end = start;
        }
        found
    }
}

/// The content of the key during the attempt.
#[derive(Debug, Default)]
struct Key {
    /// Whether the key holds a value now.
    holds_value: bool,
    /// When the fixed time began, if it is one.
    fixed_since: Option<Seq>,
    /// The last moment at which the key was empty, if it holds a value now.
    empty_until: Seq,
    /// The last moment at which a put made no difference, if the key is empty now.
    put_until: Option<Seq>,
    /// Deletions that have not taken effect: when they end and when they began. The first to end is the last.
    deletions: Vec<(Seq, Seq)>,
}

impl Key {
    /// Whether the operations can take effect as this event needs it.
    fn takes(&mut self, now: Seq, event: Event) -> bool {
        // Nothing else takes effect during a fixed time. What ends in it must take effect before.
        let latest = self.fixed_since.unwrap_or(now);
        match event {
            Event::Fixed => {
                if !self.holds_value {
                    self.empty_until = now;
                }
                self.holds_value = true;
                self.fixed_since.replace(now).is_none()
            }
            Event::Free => self.fixed_since.take().is_some(),
            Event::DeletionBegins(ends) => {
                let place = self.deletions.partition_point(|(other, _)| *other >= ends);
                self.deletions.insert(place, (ends, now));
                true
            }
            Event::DeletionEnds(begun, must) => {
                match self.deletions.iter().position(|it| *it == (now, begun)) {
                    Some(place) if begun > latest => {
                        self.deletions.remove(place);
                        !must
                    }
                    Some(place) => {
                        self.delete(place, latest);
                        true
                    }
                    None => true, // it has taken effect already
                }
            }
            Event::BriefEnds(since) if self.holds_value => since < latest,
            Event::BriefEnds(since) => {
                if self.put_until.is_none_or(|until| until < since) {
                    self.holds_value = true;
                    self.empty_until = now;
                }
                true
            }
            Event::FoundNothing(since) if !self.holds_value || since < self.empty_until => true,
            Event::FoundNothing(since) => {
                let possible = |(_, begun): &(Seq, Seq)| *begun < latest;
                let place = self.deletions.iter().rposition(possible);
                if let Some(place) = place {
                    self.delete(place, latest);
                }
                place.is_some() && since < latest
            }
        }
    }

    /// A deletion takes effect, now or right before the fixed time.
    fn delete(&mut self, place: usize, at: Seq) {
        self.deletions.remove(place);
        if self.fixed_since.is_some() {
            self.empty_until = at;
        } else {
            self.holds_value = false;
            self.put_until = Some(at);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Whether there is an order that explains these operations, found by trying all. `state` is the put whose value the
    /// key holds.
    fn by_trying_all(all: &[Operation], done: &mut Vec<bool>, state: Option<OpId>) -> bool {
        // An operation can be next unless another one ended before it began.
        let open = (0..all.len()).filter(|i| !done[*i]);
        let deadline = open.map(|i| all[i].ends).min().unwrap_or(NEVER);
        deadline == NEVER
            || (0..all.len()).any(|i| {
                let it = all[i];
                let state = match it.kind {
                    _ if done[i] || it.begins > deadline => return false,
                    Kind::Put => Some(it.op),
                    Kind::Delete => None,
                    Kind::Finds(put) if state != Some(put) => return false,
                    Kind::FindsNothing if state.is_some() => return false,
                    _ => state,
                };
                done[i] = true;
                let explained = by_trying_all(all, done, state);
                done[i] = false;
                explained
            })
    }

    /// Two to seven operations. Each overlaps with few others.
    fn random(mut below: impl FnMut(usize) -> usize) -> Vec<Moment> {
        let operations = 2 + below(6);
        let mut times: Vec<usize> = (0..2 * operations).map(|i| i / 2).collect();
        (1..times.len()).for_each(|i| times.swap(i, i.saturating_sub(below(6))));
        let (mut begun, mut kinds, mut moments) = (Vec::new(), Vec::new(), Vec::new());
        for (seq, which) in times.into_iter().enumerate() {
            let known = begun.iter().position(|it| *it == which);
            let place = known.unwrap_or(begun.len());
            if known.is_none() {
                begun.push(which);
                kinds.push(match below(8) {
                    0..3 => Kind::Put,
                    3..5 => Kind::Delete,
                    5 => Kind::Finds(OpId(below(place + 1) as u32)),
                    _ => Kind::FindsNothing,
                });
            }
            let (seq, op, kind) = (Seq(seq as u32 + 1), OpId(place as u32), kinds[place]);
            let unanswered = matches!(kind, Kind::Put | Kind::Delete) && below(4) == 0;
            if known.is_none() || !unanswered {
                moments.push(Moment { seq, op, kind });
            }
        }
        moments
    }

    #[test]
    fn agrees_with_trying_every_order() {
        let mut state = 1u64;
        let mut below = |n: usize| {
            state = state
                .wrapping_mul(6_364_136_223_846_793_005)
                .wrapping_add(1_442_695_040_888_963_407);
            (state >> 33) as usize % n
        };
        let mut counts = [0, 0];
        let histories = if option_env!("SWEEP").is_some() {
            200_000
        } else {
            20_000
        };
        for _ in 0..histories {
            let whole = Whole::of(random(&mut below).iter());
            let expected = by_trying_all(&whole.operations, &mut vec![false; whole.operations.len()], None);
            assert_eq!(whole.is_linearizable(&|_| true), expected, "{whole:#?}");
            counts[usize::from(expected)] += 1;
        }
        assert!(counts.iter().all(|n| *n > histories / 10), "{counts:?}");
    }
}

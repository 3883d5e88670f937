//! Ranges of random seeds, and how to work through them on all cores.

use crate::progress::{INTERVAL, StatusLine};
use std::fmt::Display;
use std::ops::{Range, RangeInclusive};
use std::str::FromStr;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::mpsc::{RecvTimeoutError, channel};

/// How many seeds a thread takes at a time.
const BATCH: u64 = 50;

/// The flags `--count` and `--seed`. Each command sets its own default for `--count`.
#[derive(clap::Args)]
pub(crate) struct Seeds {
    /// How many seeds to try
    #[arg(long, value_name = "N", value_parser = whole_number(0..=u64::MAX), allow_hyphen_values = true, required = false)]
    pub(crate) count: u64,
    /// The first seed
    #[arg(long = "seed", value_name = "N", value_parser = whole_number(0..=u64::MAX), allow_hyphen_values = true, default_value = "1")]
    pub(crate) first: u64,
}

impl Seeds {
    pub(crate) fn range(&self) -> Range<u64> {
        self.first..self.first.saturating_add(self.count)
    }

    pub(crate) fn last(&self) -> u64 {
        self.first.saturating_add(self.count.saturating_sub(1))
    }
}

/// Parses a whole number. The error names the accepted range.
pub(crate) fn whole_number<T>(range: RangeInclusive<T>) -> impl Fn(&str) -> Result<T, String> + Clone
where
    T: FromStr + PartialOrd + Display + Clone,
{
    move |text| {
        let number = text.parse().ok().filter(|number| range.contains(number));
        number.ok_or_else(|| {
            format!(
                "expected a whole number from {} to {}",
                range.start(),
                range.end()
            )
        })
    }
}

/// Applies `work` to batches of seeds on all cores and combines the results with `add`. The result must not depend on the order of the
/// batches, because threads take them as they become free. Shows the progress if standard error is a terminal.
pub(crate) fn on_all_cores<T: Default + Send>(
    seeds: Range<u64>,
    work: impl Fn(Range<u64>) -> T + Sync,
    add: impl Fn(&mut T, T) + Sync,
) -> T {
    in_batches(BATCH, seeds, work, add)
}

/// The same with batches of another size.
pub(crate) fn in_batches<T: Default + Send>(
    batch: u64,
    seeds: Range<u64>,
    work: impl Fn(Range<u64>) -> T + Sync,
    add: impl Fn(&mut T, T) + Sync,
) -> T {
    let count = seeds.end - seeds.start;
    let (next, done) = (AtomicU64::new(0), AtomicU64::new(0));
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    let mut total = T::default();
    std::thread::scope(|scope| {
        let worker = || {
            let mut sum = T::default();
            loop {
                let from = next.fetch_add(batch, Ordering::Relaxed);
                if from >= count {
                    return sum;
                }
                let to = (from + batch).min(count);
                add(&mut sum, work(seeds.start + from..seeds.start + to));
                done.fetch_add(to - from, Ordering::Relaxed);
            }
        };
        // Nothing is sent. The channel closes when the last worker has ended.
        let (working, ended) = channel::<()>();
        let start = |working| scope.spawn(move || (worker(), working).0);
        let workers: Vec<_> = std::iter::repeat_n(working, threads).map(start).collect();
        let mut line = StatusLine::new();
        while ended.recv_timeout(INTERVAL) == Err(RecvTimeoutError::Timeout) {
            line.show(&format!("{} of {count} done", done.load(Ordering::Relaxed)));
        }
        for worker in workers {
            add(&mut total, worker.join().expect("a worker does not panic"));
        }
    });
    total
}

/// Parses `1..100` (inclusive range). `None` if the range is empty.
pub(crate) fn whole_range(text: &str) -> Option<Range<u64>> {
    let (first, last) = text.split_once("..")?;
    let (first, last): (u64, u64) = (first.parse().ok()?, last.parse().ok()?);
    Some(first..last.checked_add(1)?).filter(|range| !range.is_empty())
}

/// Applies `work` to each item. The results have the order of the items.
pub(crate) fn on_all_items<T: Sync, R: Send>(items: &[T], work: impl Fn(&T) -> R + Sync) -> Vec<R> {
    let one = |place: Range<u64>| vec![(place.start, work(&items[place.start as usize]))];
    let mut found = in_batches(1, 0..items.len() as u64, one, Vec::extend);
    found.sort_by_key(|(place, _)| *place);
    found.into_iter().map(|(_, result)| result).collect()
}

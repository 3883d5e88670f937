//! Rebuilds the list of entries that each row has printed, from the changes that the rows keep.

use crate::lines::row::{Fate, List, Row, RowLog, Writer};
use raft_core::Entry;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The last list of each process.
#[derive(Default)]
pub(crate) struct Lists(BTreeMap<Writer, Last>);

#[derive(Default)]
struct Last {
    entries: Vec<Entry>,
    list: Option<Rc<List>>,
    was_judged: bool,
}

/// The entries of one row.
#[derive(Clone, Copy, Default)]
pub(crate) struct Listed<'a> {
    pub(crate) entries: &'a [Entry],
    /// So many of them are as in the last row of this process that was judged.
    pub(crate) unchanged: usize,
}

impl Lists {
    /// The list that a process printed last, and its entries.
    pub(crate) fn last(&self, writer: Writer) -> Option<(&List, &[Entry])> {
        let last = self.0.get(&writer)?;
        Some((last.list.as_deref()?, &last.entries))
    }

    /// Must be called for every row, in order.
    pub(crate) fn follow(&mut self, row: &Row, with_killed: bool) -> Listed<'_> {
        let Some(RowLog::List(list)) = row.state.as_ref().map(|state| &state.log) else {
            return Listed::default();
        };
        let last = self.0.entry(row.writer()).or_default();
        let mut kept = last.entries.len();
        if !last
            .list
            .replace(list.clone())
            .is_some_and(|before| Rc::ptr_eq(&before, list))
        {
            kept = list.change.kept as usize;
            last.entries.truncate(kept);
            last.entries.extend_from_slice(&list.change.new);
        }
        let is_judged = row.fate == Fate::Judged || row.fate == Fate::Killed && with_killed;
        let was_judged = std::mem::replace(&mut last.was_judged, is_judged);
        Listed {
            entries: &last.entries,
            unchanged: if was_judged {
                kept.min(last.entries.len())
            } else {
                0
            },
        }
    }
}

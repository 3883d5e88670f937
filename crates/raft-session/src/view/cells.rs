//! Log entries as the page shows them.

use super::frame::{ConfigurationFrame, EntryKind, LogCell};
use super::names::names;
use super::{contents, labels};
use raft_core::{Configuration, Entry, Index, Payload};
use raft_trace::{OperationWords, ServerState};

pub(super) fn cells(
    server: &ServerState,
    log_from: Index,
    log_count: u32,
    words: &OperationWords,
) -> Vec<LogCell> {
    entries(server, log_from, log_count)
        .map(|entry| LogCell {
            inherits_learners: inherits_learners(server, entry).then_some(true),
            ..cell(entry, words)
        })
        .collect()
}

/// Whether an entry is a configuration that has learners, but adds none.
fn inherits_learners(server: &ServerState, (index, entry): (Index, &Entry)) -> bool {
    let Some(Configuration { learners, .. }) = contents::members(entry) else {
        return false;
    };
    !learners.is_empty()
        && configuration_before(server, index)
            .is_some_and(|before| learners.iter().all(|id| before.learners.contains(id)))
}

/// `None` if that is the configuration with which the cluster began.
fn configuration_before(server: &ServerState, index: Index) -> Option<&Configuration> {
    for earlier in (server.log.base().0.next().0..index.0).rev() {
        if let Some(configuration) = server.log.get(Index(earlier)).and_then(contents::members) {
            return Some(configuration);
        }
    }
    Some(&server.snapshot.as_ref()?.configuration)
}

pub(super) fn entries(
    server: &ServerState,
    log_from: Index,
    log_count: u32,
) -> impl Iterator<Item = (Index, &Entry)> {
    let first = log_from.max(server.log.base().0.next());
    let end = log_from.0.saturating_add(log_count.into());
    (first.0..end).map(Index).zip(server.log.iter_from(first))
}

pub(crate) fn cell((index, entry): (Index, &Entry), words: &OperationWords) -> LogCell {
    let (operation, record) = contents::command(entry, words);
    LogCell {
        index,
        term: entry.term,
        kind: match entry.payload {
            Payload::Command(_) => EntryKind::Command,
            Payload::Noop => EntryKind::Noop,
            Payload::Configuration(_) => EntryKind::Configuration,
        },
        text: match (&operation, record) {
            (Some(operation), None) => labels::operation(operation), // saves decoding it again
            _ => labels::entry(entry, words),
        },
        operation,
        configuration: contents::members(entry).map(configuration),
        inherits_learners: None,
        record,
    }
}

pub(super) fn configuration(configuration: &Configuration) -> ConfigurationFrame {
    ConfigurationFrame {
        voters: names(&configuration.voters),
        outgoing: names(&configuration.outgoing),
        learners: names(&configuration.learners),
        needed: None,
    }
}

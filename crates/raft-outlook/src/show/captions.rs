//! What the scenarios say.

use crate::election::{Candidacy, RefusedBecause};
use crate::question::{LogEnd, LogsQuestion};
use crate::reign::Reign;
use raft_core::{NodeId, Term};

pub(super) const ARISEN: &str = "These are the logs of the question.";

pub(super) fn standing(question: &LogsQuestion, candidate: NodeId, down: &[NodeId]) -> String {
    let (needed, voters) = (question.majority(), question.voters().count());
    let without = match down {
        [] => String::new(),
        [server] => format!(" while {server} is down"),
        servers => format!(" while {} are down", list(servers)),
    };
    format!("{candidate} stands for election{without}. It needs {needed} of {voters} votes.")
}

/// How an election ends, and why.
pub(super) fn election(question: &LogsQuestion, candidacy: &Candidacy) -> String {
    let (candidate, voters) = (candidacy.server, question.voters().count());
    let votes = format!("{} of {voters} votes", candidacy.votes.len());
    let mut text = match candidacy.wins {
        true => format!("{candidate} wins with {votes}."),
        false => format!("{candidate} gets {votes}, and needs {}.", question.majority()),
    };
    let reasons = [
        (
            RefusedBecause::LaterTerm,
            ["its last term is later", "their last terms are later"],
        ),
        (
            RefusedBecause::LongerLog,
            ["its log is longer", "their logs are longer"],
        ),
    ];
    for (because, [one, several]) in reasons {
        let refusals = candidacy
            .refusals
            .iter()
            .filter(|refusal| refusal.because == because);
        text += &match refusals.map(|refusal| refusal.server).collect::<Vec<_>>()[..] {
            [] => String::new(),
            [server] => format!(" {server} refuses: {one}."),
            ref servers => format!(" {} refuse: {several}.", list(servers)),
        };
    }
    text
}

pub(super) fn repaired(leader: NodeId, down: &[NodeId]) -> String {
    let voters = if down.is_empty() {
        "voters"
    } else {
        "running voters"
    };
    format!("All {voters} now have the log of {leader}, with the first entry of its term.")
}

pub(super) fn holders(question: &LogsQuestion, entry: &[Term], holders: &[NodeId]) -> String {
    let (count, voters) = (holders.len(), question.voters().count());
    let LogEnd { term, index } = LogEnd::of(entry);
    let servers = if question.learners.is_empty() {
        "servers"
    } else {
        "voters"
    };
    format!(
        "Entry {index} of term {} is on {count} of {voters} {servers}.",
        term.0
    )
}

/// The election that decides about an entry.
pub(super) fn deciding(candidate: NodeId, is_kept: bool) -> String {
    let has = if is_kept { "has" } else { "lacks" };
    format!("{candidate} {has} the entry, and stands for election.")
}

pub(super) fn settled(leader: NodeId, entry: &[Term], is_kept: bool) -> String {
    let LogEnd { term, index } = LogEnd::of(entry);
    let end = if is_kept { "is committed" } else { "is gone" };
    format!(
        "All voters now have the log of {leader}. Entry {index} of term {} {end}.",
        term.0
    )
}

pub(super) fn skipped(server: NodeId, first: Term, count: u64) -> String {
    let terms = match count {
        1 => format!("Term {} has", first.0),
        2 => format!("Terms {} and {} have", first.0, first.0 + 1),
        _ => format!("Terms {} to {} have", first.0, first.0 + count - 1),
    };
    format!("{terms} no leader: {server} is cut off, and nobody hears it.")
}

/// What is going to happen in a term that begins with the logs `before`.
pub(super) fn reign(before: &LogsQuestion, reign: &Reign) -> String {
    let writes = match reign.writes {
        0 => String::new(),
        1 => ", and write one entry".into(),
        count => format!(", and write {count} entries"),
    };
    let (term, leader) = (reign.term.0, reign.leader);
    let mut text = format!("Term {term}: {leader} will lead{writes}.");
    let mut ends: Vec<usize> = reign.copies.iter().map(|copy| copy.to).collect();
    ends.sort_unstable();
    ends.dedup();
    for &to in ends.iter().rev() {
        let copies = reign.copies.iter().filter(|copy| copy.to == to);
        let servers: Vec<NodeId> = copies.map(|copy| copy.server).collect();
        text += &match to == before.log(leader).len() + reign.writes {
            true => format!(" {} will get its log.", list(&servers)),
            false => format!(" {} will get its log up to entry {to}.", list(&servers)),
        };
    }
    let cut = reign.copies.iter().filter(|copy| copy.removes > 0);
    text + &match cut.map(|copy| copy.server).collect::<Vec<_>>()[..] {
        [] if reign.copies.is_empty() && before.logs.len() > 1 => " Its followers will get nothing.".into(),
        [] => String::new(),
        ref servers => format!(" That overwrites entries on {}.", list(servers)),
    }
}

/// `order` has the servers that are S1, S2 … in the scenario.
pub(super) fn renamed(order: &[NodeId]) -> String {
    let moved = (1..).map(NodeId).zip(order).filter(|(new, old)| new != *old);
    let changes: Vec<String> = moved.map(|(new, old)| format!("{old} is {new}")).collect();
    format!(
        "In a scenario, the voters come first. So here {}.",
        list(&changes)
    )
}

/// `S1, S2 and S3`
fn list(items: &[impl ToString]) -> String {
    let mut words: Vec<String> = items.iter().map(ToString::to_string).collect();
    let last = words.pop().unwrap_or_default();
    match words.is_empty() {
        true => last,
        false => format!("{} and {last}", words.join(", ")),
    }
}

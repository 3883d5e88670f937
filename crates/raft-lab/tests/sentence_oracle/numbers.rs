//! Checks each count and each duration in the words of a step.

use super::Counts;
use super::record::{Batch, Record};
use super::words::{first_number, has_duration, is_about, sentences, server, servers, shares, values};
use raft_core::{Index, Log, NodeId, Term};
use raft_scenario::{Headline, StepResult};
use raft_trace::Endpoint;

/// Sentences whose durations are the author's own, or belong to the check of Progress.
const QUOTATIONS: [&str; 3] = [
    "The setting ",
    "For its acknowledgement to count, write",
    "Progress is violated",
];

/// The kind of a sentence, and whether it is true.
type Finding = Option<(&'static str, bool)>;

pub(super) fn check(text: &str, result: &StepResult, record: &Record, counts: &mut Counts) -> Vec<String> {
    let mut wrong = Vec::new();
    for sentence in sentences(text) {
        let found = copies(sentence, result, record)
            .or_else(|| votes(sentence, text, record))
            .or_else(|| disks_of_a_violation(sentence, record))
            .or_else(|| slow_disks(sentence, result, record))
            .or_else(|| messages(sentence, record))
            .or_else(|| waited(sentence, result, record));
        match found {
            Some((kind, is_true)) => {
                *counts.entry(kind).or_default() += 1;
                wrong.extend((!is_true).then(|| format!("“{sentence}” is false")));
            }
            None if QUOTATIONS.iter().any(|start| sentence.starts_with(start)) => {}
            None if has_duration(sentence) || !shares(sentence).is_empty() => {
                wrong.push(format!("the oracle does not know “{sentence}”"));
            }
            None => {}
        }
    }
    wrong
}

/// Whether each share in a sentence counts these servers among some list of voters.
fn counts_these(sentence: &str, record: &Record, is_counted: &dyn Fn(NodeId) -> bool) -> bool {
    let share_of = |voters: &Vec<NodeId>| (voters.iter().filter(|id| is_counted(**id)).count(), voters.len());
    let mut told = shares(sentence).into_iter();
    told.all(|share| record.voter_lists.iter().any(|voters| share_of(voters) == share))
}

fn copies(sentence: &str, result: &StepResult, record: &Record) -> Finding {
    let rest = match values(sentence, "Entry # is on #") {
        Some([_, rest]) => rest,
        None => sentence.strip_prefix("The entry is on ")?,
    };
    // The words do not give the entry's term.
    let (index, term) = result
        .accounts
        .iter()
        .find_map(|account| match account.headline {
            Headline::Entry { spread, .. } => Some((spread.index, spread.term)),
            _ => None,
        })?;
    let has_it = |id| record.has_entry(&record.server(id).log, index, term);
    let denied = match record.commits.contains(&(index, term)) {
        true => ", not committed",
        false => ", committed",
    };
    Some((
        "copies",
        counts_these(rest, record, &has_it) && !rest.contains(denied),
    ))
}

fn votes(sentence: &str, text: &str, record: &Record) -> Finding {
    if let Some([name, _, rest]) = values(sentence, "# gets # votes in term #") {
        let (candidate, term) = (server(name), Term(first_number(rest)));
        let has_voted = |id| id == candidate || record.votes.contains(&(candidate, term, id));
        return Some(("votes", counts_these(sentence, record, &has_voted)));
    }
    if let Some([name, _, _]) =
        values(sentence, "# gets # pre-votes#").filter(|_| !shares(sentence).is_empty())
    {
        let has_voted = |id| id == server(name) || record.pre_votes.contains(&(server(name), id));
        return Some(("pre-votes", counts_these(sentence, record, &has_voted)));
    }
    if let Some([name, _]) = values(sentence, "# can get at most #") {
        let [_, reasons, _] = values(text, &format!("#{name} cannot win. #{sentence}#"))?;
        let may_vote = |id| id == server(name) || !servers(reasons).contains(&id);
        return Some(("possible votes", counts_these(sentence, record, &may_vote)));
    }
    values::<1>(sentence, "# voters are needed")?;
    let (needed, all) = shares(sentence)[0];
    let is_a_list = record.voter_lists.iter().any(|voters| voters.len() == all);
    Some(("majority", is_a_list && needed == all / 2 + 1))
}

fn disks_of_a_violation(sentence: &str, record: &Record) -> Finding {
    let [_, index, rest] = values(
        sentence,
        "QuorumDurability is violated: # at index #, which was then #",
    )?;
    let index = Index(first_number(index));
    let has_it = |log: &Log| record.has_entry(log, index, record.first_commits[&index]);
    let disks = &record.step.disks_at_violation;
    let (count, all) = shares(rest)[0];
    let synced = match rest.split_once(", and ") {
        None => count,
        Some((_, "not synced to any disk")) => 0,
        Some((_, some)) => first_number(some) as usize,
    };
    let agrees = |voters: &Vec<NodeId>| {
        let holders = disks
            .iter()
            .filter(|(id, counted, _)| voters.contains(id) && has_it(counted));
        let really = holders.clone().filter(|(.., synced)| has_it(synced));
        (holders.count(), really.count(), voters.len()) == (count, synced, all)
    };
    Some((
        "disks with a committed entry",
        record.voter_lists.iter().any(agrees),
    ))
}

fn slow_disks(sentence: &str, result: &StepResult, record: &Record) -> Finding {
    let mut batches = record.step.batches.iter();
    let length = |batch: &Batch| batch.ended - batch.began;
    if let Some([names, time]) = values(sentence, "The disks of # take up to # for a write") {
        let longest = batches
            .filter(|batch| servers(names).contains(&batch.server))
            .map(length)
            .max();
        return Some((
            "slow disks",
            longest.is_some_and(|longest| is_about(time, longest)),
        ));
    }
    let [time, name, rest] = values(sentence, "It takes # for #’s disk to #")?;
    let (kind, left) = match values(rest, "#, of which # were left") {
        Some([_, left]) => ("rest of a slow write", left),
        None => ("slow disk", time),
    };
    let is_it = |batch: &Batch| {
        (batch.server, batch.syncs) == (server(name), rest.starts_with("sync"))
            && is_about(time, length(batch))
            && is_about(left, batch.ended - batch.began.max(result.from))
    };
    Some((kind, batches.any(is_it)))
}

fn messages(sentence: &str, record: &Record) -> Finding {
    let link = |from, to| (Endpoint::Server(server(from)), Endpoint::Server(server(to)));
    if let Some([time, from, to]) = values(sentence, "It takes # for a message from # to reach #") {
        let mut delivered = record.step.delivered.iter();
        let is_true = delivered
            .any(|one| (one.packet.from(), one.packet.to()) == link(from, to) && is_about(time, one.latency));
        return Some(("slow message", is_true));
    }
    let [to, count, _, from] = values(sentence, "# gets # held # from #")?;
    let hastened = record.step.hastened.iter();
    let found = hastened
        .filter(|packet| (packet.from(), packet.to()) == link(from, to))
        .count();
    Some(("held messages", found as u64 == first_number(count)))
}

fn waited(sentence: &str, result: &StepResult, record: &Record) -> Finding {
    let [time, rest] = values(sentence, "After #, #")?;
    let Some([name, term]) = values(rest, "# leads term #").filter(|[name, _]| !name.ends_with("still"))
    else {
        return Some(("wait", is_about(time, result.to - result.from)));
    };
    // An outage ends with the win, or when a majority follows the winner.
    let won = record.wins[&(server(name), Term(first_number(term)))];
    let mut ends = record
        .step
        .followings
        .iter()
        .chain([&won])
        .filter(|at| **at >= won.max(result.from));
    Some(("outage", ends.any(|at| is_about(time, *at - result.from))))
}

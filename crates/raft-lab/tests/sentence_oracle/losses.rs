//! Checks that the messages which a step calls lost are lost, and that it names each one whose loss changes the outcome.

use super::Counts;
use super::record::{Loss, Record};
use super::words::{first_number, sentences, server, servers, values};
use raft_core::{Body, Index, Message, NodeId, Payload, Role};
use raft_trace::{LostBecause, Packet, ServerState, is_quorum};

/// `told` has the words of each step so far.
pub(super) fn check(told: &[String], record: &Record, counts: &mut Counts) -> Vec<String> {
    let (text, mut wrong) = (told.last().unwrap(), Vec::new());
    for sentence in sentences(text) {
        if let Some((kind, is_true)) =
            named_losses(sentence, record).or_else(|| prevented_commit(sentence, record))
        {
            *counts.entry(kind).or_default() += 1;
            wrong.extend((!is_true).then(|| format!("“{sentence}” is false")));
        }
    }
    for loss in &record.step.losses {
        // Cuts and servers that are down are in the picture.
        if loss.because == LostBecause::Dropped
            && let Packet::Raft { message } = &loss.message.packet
            && changes_the_outcome(message, loss, record)
        {
            *counts.entry("loss that must be named").or_default() += 1;
            // `drop` tells a loss when the message is sent, which can be a step earlier.
            let since = &told[loss.message.step..];
            let mut all = since.iter().flat_map(|text| sentences(text));
            if !all.any(|sentence| names(sentence, message)) && !since.concat().contains("More happens") {
                wrong.push(format!("the loss of {message:?} is not told"));
            }
        }
    }
    wrong
}

fn names(sentence: &str, message: &Message) -> bool {
    let named = servers(sentence);
    (sentence.contains(" lost") || sentence.starts_with("The network loses"))
        && !sentence.contains("heartbeats")
        && named.contains(&message.from)
        && (named.contains(&message.to) || sentence.contains("acknowledgement"))
}

fn acknowledged(message: &Message) -> Option<Index> {
    match message.body {
        Body::AppendEntriesReply {
            success: true, index, ..
        }
        | Body::InstallSnapshotReply { index } => Some(index),
        _ => None,
    }
}

fn matched(leader: &ServerState, follower: NodeId) -> Index {
    let known = leader
        .progress
        .iter()
        .find(|progress| progress.server == follower);
    known.map_or(Index(0), |progress| progress.match_index)
}

/// Whether the receiver lacked what the message brings, both when it was lost and at the end of the step.
fn changes_the_outcome(message: &Message, loss: &Loss, record: &Record) -> bool {
    let (then, now) = (
        &loss.servers[message.to.0 as usize - 1],
        record.server(message.to),
    );
    let is = |server: &ServerState, role| server.up && (server.role, server.term) == (role, message.term);
    if !now.up {
        return false;
    }
    if let Some(index) = acknowledged(message) {
        let lacks_it =
            |leader: &ServerState| leader.commit_index < index && matched(leader, message.from) < index;
        return is(then, Role::Leader)
            && then.configuration.is_member(message.from)
            && lacks_it(then)
            && lacks_it(now);
    }
    match &message.body {
        Body::RequestVoteReply { granted: true } => {
            is(then, Role::Candidate)
                && !record.wins.contains_key(&(message.to, message.term))
                && !record.votes.contains(&(message.to, message.term, message.from))
        }
        // `to` says who gets the step's own entries, and the no-op of the election before it.
        Body::AppendEntries {
            prev_log_index,
            entries,
            ..
        } if loss.message.is_inherited => {
            let mut places = (prev_log_index.0 + 1..).map(Index).zip(entries.iter());
            then.up
                && then.term <= message.term
                && places.any(|(index, entry)| {
                    let lacks_it = |server: &ServerState| {
                        index > server.log.base().0 && server.log.term_at(index) != Some(entry.term)
                    };
                    entry.payload != Payload::Noop && lacks_it(then) && lacks_it(now)
                })
        }
        _ => false,
    }
}

fn named_losses(sentence: &str, record: &Record) -> Option<(&'static str, bool)> {
    let (count, list) = match values(sentence, "The network loses # messages that were on their way: #") {
        Some([count, list]) => (first_number(count) as usize, list),
        None => (1, values::<1>(sentence, "The # is lost on its way")?[0]),
    };
    // `AppendEntries from S1 to S2 and S3, RequestVoteReply from S4 to S2`
    let words: Vec<&str> = list.split([' ', ',']).collect();
    let starts: Vec<usize> = (1..words.len()).filter(|place| words[*place] == "from").collect();
    let (mut links, mut lost) = (0, 0);
    for (number, &start) in starts.iter().enumerate() {
        let end = starts.get(number + 1).map_or(words.len(), |next| next - 1);
        let ends = words[start + 1..end].split(|word| *word == "to");
        let ends: Vec<Vec<&str>> = ends
            .map(|part| {
                part.iter()
                    .copied()
                    .filter(|word| !["", "and"].contains(word))
                    .collect()
            })
            .collect();
        for from in &ends[0] {
            for to in &ends[1] {
                let is_it = |loss: &&Loss| {
                    let packet = &loss.message.packet;
                    [
                        packet.kind().name(),
                        &packet.from().to_string(),
                        &packet.to().to_string(),
                    ] == [words[start - 1], from, to]
                };
                match record.step.losses.iter().filter(is_it).count() {
                    0 => return Some(("lost messages", false)),
                    found => (links, lost) = (links + 1, lost + found),
                }
            }
        }
    }
    Some(("lost messages", (links..=lost).contains(&count)))
}

fn prevented_commit(sentence: &str, record: &Record) -> Option<(&'static str, bool)> {
    let [followers, leader, entry] = values(sentence, "#’s acknowledgement is lost, so # does not commit #")
        .or_else(|| {
            values(
                sentence,
                "The acknowledgements from # are lost, so # does not commit #",
            )
        })?;
    let (followers, leader, index) = (
        servers(followers),
        record.server(server(leader)),
        Index(first_number(entry)),
    );
    let is_lost = |id: &NodeId| {
        record.step.losses.iter().any(|loss| match &loss.message.packet {
            Packet::Raft { message } => {
                (message.from, message.to, message.term) == (*id, leader.id, leader.term)
                    && acknowledged(message) >= Some(index)
            }
            _ => false,
        })
    };
    let stored = leader
        .synced_index()
        .max(leader.claimed_index().unwrap_or_default());
    let counts =
        |id| followers.contains(&id) || matched(leader, id) >= index || id == leader.id && stored >= index;
    let is_true = leader.role == Role::Leader
        && leader.commit_index < index
        && leader.log.term_at(index) == Some(leader.term)
        && followers.iter().all(is_lost)
        && is_quorum(&leader.configuration, counts);
    Some(("prevented commit", is_true))
}

//! Parts that several sentences share.

use super::phrase::{ClauseKind, Phrase, Referent, ToPhrase, say};
use raft_core::{Duration, Index, NodeId, Payload};
use raft_scenario::{Absence, EntryRange, MajorityCount, MessageContent, MessageSummary, Victory};
use raft_trace::{
    Handling, Operation, PacketKind, Plan, Request, WordedOperation, WordedPayload, read_mode_name,
};

/// For whom a result is worded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Audience {
    /// In the editor and the terminal: with all numbers, and with advice.
    Author,
    /// In a figure and on the stage: short.
    Reader,
}

/// The largest cluster whose servers pictures show one by one.
const MAX_LISTED: usize = 9;

/// `S1, S2 and S3`
pub(super) fn list(ids: &[impl ToPhrase]) -> Phrase {
    joined(ids.iter().map(ToPhrase::to_phrase).collect())
}

/// `S1, S2 or S3`
pub(super) fn any_of(ids: &[NodeId]) -> Phrase {
    shortened(ids.iter().map(ToPhrase::to_phrase).collect(), "# or #")
}

pub(super) fn joined(names: Vec<Phrase>) -> Phrase {
    shortened(names, "# and #")
}

pub(super) fn shortened(mut names: Vec<Phrase>, before_last: &str) -> Phrase {
    if names.len() > MAX_LISTED {
        let others = names.split_off(3).len();
        names.push(say!("# others", others));
    }
    series(&names, "#, #", before_last)
}

/// Joins the parts with one label, and adds the last part with another.
pub(super) fn series(parts: &[Phrase], between: &str, before_last: &str) -> Phrase {
    match parts {
        [] => Phrase::Text(String::new()),
        [only] => only.clone(),
        [others @ .., last] => say!(before_last, series(others, between, between), *last),
    }
}

/// The label in the singular or the plural.
pub(super) fn number(ids: &[NodeId], one: &'static str, several: &'static str) -> &'static str {
    if ids.len() == 1 { one } else { several }
}

/// The same, with the servers as its only value.
pub(super) fn agreeing(ids: &[NodeId], one: &'static str, several: &'static str) -> Phrase {
    say!(number(ids, one, several), list(ids))
}

/// `S1 is down`
pub(super) fn absent(ids: &[NodeId], absence: Absence) -> Phrase {
    match absence {
        Absence::Down => agreeing(ids, "# is down", "# are down"),
        Absence::Paused => agreeing(ids, "# is paused", "# are paused"),
        Absence::Unreachable => agreeing(ids, "# is unreachable", "# are unreachable"),
        Absence::VoteLost => agreeing(
            ids,
            "#’s vote is lost on the way back",
            "the votes of # are lost on the way back",
        ),
        Absence::RefusalLost => agreeing(
            ids,
            "# refuses, and its reply is lost",
            "# refuse, and their replies are lost",
        ),
        Absence::CutOff => agreeing(ids, "# is cut off", "# are cut off"),
        Absence::Stalled => agreeing(ids, "# has a stalled disk", "# have stalled disks"),
        Absence::DiskFull => agreeing(ids, "# has a full disk", "# have full disks"),
        Absence::NotAsked => agreeing(ids, "# is not asked", "# are not asked"),
        Absence::Silent => agreeing(ids, "# is silent", "# are silent"),
    }
}

/// The noun in `2 of 5 servers`. `are_all`: whether every server is a voter.
pub(super) fn counted(voters: u32, are_all: bool) -> Phrase {
    say!(match (are_all, voters) {
        (true, 1) => "server",
        (true, _) => "servers",
        (false, 1) => "voter",
        (false, _) => "voters",
    })
}

/// `2 of 5 votes`
pub(super) fn votes(count: &MajorityCount) -> Phrase {
    say!("# of # votes", count.voters.0, count.voters.1)
}

/// During joint consensus, this adds the count among the old voters.
pub(super) fn share(count: &MajorityCount, among_new: Phrase) -> Phrase {
    match count.outgoing {
        Some((count, of)) => say!(
            "# among the new voters and # of # among the old",
            among_new,
            count,
            of
        ),
        None if count.is_joint => say!("# among the new voters", among_new),
        None => among_new,
    }
}

/// `S1 wins term 2`
pub(super) fn wins(victory: &Victory) -> Phrase {
    say!("# wins term #", victory.server, victory.term).of_kind(ClauseKind::Win)
}

/// Adds how it was won: `… with the vote of S2, at its second attempt`.
pub(super) fn manner(wins: Phrase, Victory { voters, attempts, .. }: &Victory) -> Phrase {
    let wins = match voters.is_empty() {
        true => wins,
        false => say!(
            number(voters, "# with the vote of #", "# with the votes of #"),
            wins,
            list(voters)
        ),
    };
    match attempts {
        ..=1 => wins,
        2 => say!("#, at its second attempt", wins).of_kind(ClauseKind::SplitVote),
        3 => say!("#, at its third attempt", wins),
        _ => say!("#, at its fourth attempt", wins),
    }
}

/// `entry 2`, `entries 2 and 3`, `entries 2 to 5`
fn numbered(Index(first): Index, Index(last): Index) -> Phrase {
    match last - first {
        0 => say!("entry #", first),
        1 => say!("entries # and #", first, last),
        _ => say!("entries # to #", first, last),
    }
}

/// Those words for entries of which only the indexes are known.
pub(super) fn entries_at(first: Index, last: Index) -> Phrase {
    numbered(first, last).about(Referent::Indexes(first, last))
}

pub(super) fn entries(range: &EntryRange) -> Phrase {
    numbered(range.first, range.last).about(referent_of(range))
}

pub(super) fn referent_of(range: &EntryRange) -> Referent {
    Referent::Entries(range.first, range.last, range.term)
}

/// What a message does: `acknowledges entry 2`. `None` if its kind says it all.
pub(super) fn which(summary: &MessageSummary) -> Option<Phrase> {
    Some(match (summary.content, summary.answers_heartbeat) {
        (MessageContent::Entries(first, last), _) => say!("carries #", entries_at(first, last)),
        (MessageContent::Refuses, true) => say!("refuses a heartbeat").about(Referent::Heartbeats),
        (MessageContent::Refuses, false) => say!("is a refusal"),
        (_, true) => say!("answers a heartbeat").about(Referent::Heartbeats),
        (MessageContent::Acknowledges(index), false) => say!("acknowledges entry #", index),
        (MessageContent::Plain | MessageContent::Snapshot(_), false) => return None,
    })
}

/// `The AppendEntries from S1 to S2, which carries entry 2, is held`
pub(super) fn taken(handling: Handling, summary: &MessageSummary) -> Phrase {
    let message = say!("# from # to #", summary.kind, summary.from, summary.to);
    match which(summary) {
        Some(which) => say!("The #, which #, is #", message, which, handled(handling)),
        None => say!("The # is #", message, handled(handling)),
    }
}

/// `AppendEntries messages`, `messages`
pub(super) fn messages(kind: Option<PacketKind>) -> Phrase {
    match kind {
        Some(kind) => say!("# messages", kind),
        None => say!("messages"),
    }
}

/// `C1 reads 1, which is stale`, or with a key `C1 reads x=1`
pub(super) fn reads(reader: &dyn ToPhrase, key: Option<&str>, value: Option<&str>, is_stale: bool) -> Phrase {
    let reads = match (key, value) {
        (Some(key), Some(value)) => say!("# reads #", reader.to_phrase(), format!("{key}={value}")),
        (None, Some(value)) => say!("# reads #", reader.to_phrase(), value),
        (Some(key), None) => say!("# finds no value for #", reader.to_phrase(), key),
        (None, None) => say!("# reads nothing", reader.to_phrase()),
    };
    match is_stale {
        true => say!("#, which is stale", reads).of_kind(ClauseKind::StaleRead),
        false => reads,
    }
}

/// The next message that a plan takes: `AppendEntries from S1 to S2`.
pub(super) fn planned(plan: &Plan) -> Phrase {
    say!(
        "# from # to #",
        plan.kind.map_or(say!("message"), |kind| kind.to_phrase()),
        plan.from,
        plan.to
    )
}

/// All that it takes: `AppendEntries messages from S1 to S2`.
pub(super) fn all_planned(plan: &Plan) -> Phrase {
    say!("# from # to #", messages(plan.kind), plan.from, plan.to)
}

/// `Entry 2 (x=1)`
pub(super) fn entry_name(entry: &EntryRange) -> Phrase {
    let index = Phrase::value(referent_of(entry), &entry.first.0);
    match entry_content(entry) {
        Some(content) => say!("Entry # (#)", index, content),
        None => say!("Entry #", index),
    }
}

/// `x=1`, or else `entry 2`
pub(super) fn content_or_index(entry: &EntryRange) -> Phrase {
    entry_content(entry).unwrap_or_else(|| entries(entry))
}

pub(super) fn entry_content(entry: &EntryRange) -> Option<Phrase> {
    let WordedPayload { payload, words } = entry.payload.clone()?;
    let content = match payload {
        Payload::Noop => say!("no-op"),
        Payload::Configuration(_) => say!("membership"),
        Payload::Command(command) => {
            let operation = Request::decode(&command)?.operation;
            operation_name(&WordedOperation { operation, words }, true)
        }
    };
    Some(content.about(referent_of(entry)))
}

/// Every result names an operation like this: `put x=1`, `get x lease`, or in the author's words. In an entry, a write is only `x=1`.
pub(super) fn operation_name(worded: &WordedOperation, is_entry: bool) -> Phrase {
    if worded.words.is_some() {
        return Phrase::Text(worded.to_string());
    }
    let write = |key: &str, value: Option<&str>| {
        let Some(value) = value else {
            return say!("del #", key);
        };
        let command = Phrase::Text(format!("{key}={value}")).about(Referent::Command);
        if is_entry { command } else { say!("put #", command) }
    };
    match &worded.operation {
        Operation::Put { key, value } => write(key, Some(value)),
        Operation::Del { key } => write(key, None),
        Operation::LeaderWrite { key, value } => {
            say!("# acknowledged-by leader", write(key, value.as_deref()))
        }
        Operation::Get { key } => say!("get #", &**key),
        Operation::Read { key, mode } => say!("get # #", &**key, say!(read_mode_name(*mode))),
    }
}

pub(super) fn handled(handling: Handling) -> Phrase {
    say!(match handling {
        Handling::Drop => "lost",
        Handling::Hold => "held",
        Handling::Deliver => "delivered",
        Handling::Duplicate => "duplicated",
    })
}

/// `40ms`, `1.5s`, `5s`
pub(super) fn rounded(Duration(micros): Duration) -> Phrase {
    let (millis, tenths) = ((micros + 500) / 1_000, (micros + 50_000) / 100_000);
    let words = match (millis, tenths % 10) {
        (..1_000, _) => format!("{}ms", millis.max(1)),
        (_, 0) => format!("{}s", tenths / 10),
        (_, tenth) => format!("{}.{tenth}s", tenths / 10),
    };
    Phrase::Text(words).about(Referent::Duration)
}

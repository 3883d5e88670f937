//! What the world tells a program, with the names of the paper.

use raft_core::{
    Body, Change, Configuration, Durable, Entry, Input, Log, Message, NodeId, Payload, Snapshot, Term, Timer,
};
use raft_scenario::{OwnFields, Saved};
use raft_trace::Letter;
use std::fmt::{self, Display, Formatter, Write};

/// What a program is called for. `js/common/names.js` lists them in the same order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "docs/OWN.md describes them")]
pub enum Function {
    ElectionTimeout,
    Heartbeat,
    Command,
    RequestVote,
    RequestVoteReply,
    AppendEntries,
    AppendEntriesReply,
    Snapshot,
    InstallSnapshot,
    InstallSnapshotReply,
    Read,
    ChangeServers,
    Start,
}

impl Function {
    /// What a sentence about a call of this function begins with. At a start, only what stands outside the functions runs.
    pub(crate) fn subject(self) -> String {
        match self {
            Function::Start => "The program".into(),
            function => format!("{function:?}"),
        }
    }
}

/// One event for one server.
#[derive(Debug)]
pub struct Call<'a> {
    /// The server.
    pub server: NodeId,
    /// What has happened.
    pub function: Function,
    /// What the program gets.
    pub got: Arguments<'a>,
    /// For a reply: the request that it answers.
    pub request: Option<Arguments<'a>>,
    /// How many of the entries in the request, from the first on, the log of the server has in the same places.
    pub known_entries: usize,
}

/// The fields of an event.
#[derive(Debug)]
pub struct Arguments<'a> {
    /// A function always gets the same ones in the same order.
    pub of_world: Vec<(&'static str, Argument<'a>)>,
    /// What the program itself has put there, as a JSON object. It can replace fields of the world: entries with own fields come whole.
    pub own: Option<&'a str>,
}

/// A value that a program gets. It prints as JSON.
#[derive(Clone, Copy, Debug)]
pub enum Argument<'a> {
    /// There is none.
    Nothing,
    /// A term, an index, a server or a count.
    Number(u64),
    /// Yes or no.
    Flag(bool),
    /// A command, or the data of a snapshot.
    Text(&'a [u8]),
    /// Some servers.
    Servers(&'a [NodeId]),
    /// An entry of a log.
    Entry(&'a Entry),
    /// A part of a log.
    Entries(&'a [Entry]),
    /// The snapshot on a disk.
    Snapshot(&'a Snapshot),
}

use Argument::{Flag, Nothing, Number, Servers, Text};

impl<'a> Call<'a> {
    fn new(server: NodeId, function: Function, of_world: Vec<(&'static str, Argument<'a>)>) -> Call<'a> {
        Call {
            server,
            function,
            got: Arguments { of_world, own: None },
            request: None,
            known_entries: 0,
        }
    }

    /// A server starts from this disk, whose log has these entries. `own` comes from [`own_fields_on`].
    pub(super) fn start(
        server: NodeId,
        peers: &'a [NodeId],
        disk: &'a Durable,
        log: &'a [Entry],
        own: Option<&'a str>,
    ) -> Call<'a> {
        let vote = disk.hard_state.voted_for;
        let arguments = vec![
            ("peers", Servers(peers)),
            ("currentTerm", Number(disk.hard_state.term.0)),
            ("votedFor", vote.map_or(Nothing, |id| Number(id.0.into()))),
            ("log", Argument::Entries(log)),
            (
                "snapshot",
                disk.snapshot.as_deref().map_or(Nothing, Argument::Snapshot),
            ),
        ];
        let mut call = Call::new(server, Function::Start, arguments);
        call.got.own = own;
        call
    }

    /// The call for an input of a server with this log. `members` are those [after the input](members_after). `None` if programs have no
    /// function for such an input.
    pub(super) fn of(
        server: NodeId,
        input: &'a Input,
        letter: Option<&'a Letter>,
        log: &Log,
        members: Option<&'a [NodeId]>,
    ) -> Option<Call<'a>> {
        let (function, arguments) = match input {
            Input::Message(_) => return Call::of_letter(server, letter?, log),
            Input::TimerFired(Timer::Election) => (Function::ElectionTimeout, vec![]),
            Input::TimerFired(Timer::Heartbeat) => (Function::Heartbeat, vec![]),
            Input::Propose { command, .. } => {
                (Function::Command, vec![("command", Text(command.as_bytes()))])
            }
            Input::Read { id, .. } => (Function::Read, vec![("read", Number(id.0))]),
            Input::Compact { index, data } => {
                let term = log.term_at(*index).unwrap_or_default();
                (Function::Snapshot, snapshot_arguments(index.0, term, data).into())
            }
            Input::ChangeMembership { .. } => (Function::ChangeServers, vec![("servers", Servers(members?))]),
            _ => return None,
        };
        Some(Call::new(server, function, arguments))
    }

    fn of_letter(server: NodeId, letter: &'a Letter, log: &Log) -> Option<Call<'a>> {
        let (function, got) = fields_of(letter)?;
        let answered = letter.request.as_deref();
        Some(Call {
            server,
            function,
            got,
            request: answered.and_then(fields_of).map(|(_, fields)| fields),
            known_entries: known_entries(&answered.unwrap_or(letter).message, log),
        })
    }
}

/// The function that gets a message, and its fields.
fn fields_of(letter: &Letter) -> Option<(Function, Arguments<'_>)> {
    let Message { from, term, body, .. } = &letter.message;
    let mut fields = Vec::with_capacity(7);
    fields.extend([("from", Number(from.0.into())), ("term", Number(term.0))]);
    let function = match body {
        Body::RequestVote {
            last_log_index,
            last_log_term,
            ..
        } => {
            fields.push(("lastLogIndex", Number(last_log_index.0)));
            fields.push(("lastLogTerm", Number(last_log_term.0)));
            Function::RequestVote
        }
        Body::RequestVoteReply { granted } => {
            fields.push(("voteGranted", Flag(*granted)));
            Function::RequestVoteReply
        }
        Body::AppendEntries {
            prev_log_index,
            prev_log_term,
            entries,
            leader_commit,
            round,
        } => {
            fields.extend([
                ("prevLogIndex", Number(prev_log_index.0)),
                ("prevLogTerm", Number(prev_log_term.0)),
                ("entries", Argument::Entries(entries)),
                ("leaderCommit", Number(leader_commit.0)),
                ("round", Number(round.0)),
            ]);
            Function::AppendEntries
        }
        Body::AppendEntriesReply {
            success, conflict, ..
        } => {
            let index = conflict.map_or(Nothing, |at| Number(at.index.0 + 1));
            // The message has no place for `conflictTerm`, so it travels among the own fields.
            fields.extend([
                ("success", Flag(*success)),
                ("conflictIndex", index),
                ("conflictTerm", Nothing),
            ]);
            Function::AppendEntriesReply
        }
        Body::InstallSnapshot { snapshot } => {
            fields.extend(snapshot_arguments(
                snapshot.last_index.0,
                snapshot.last_term,
                &snapshot.data,
            ));
            fields.push(("servers", Servers(&snapshot.configuration.voters)));
            Function::InstallSnapshot
        }
        Body::InstallSnapshotReply { .. } => Function::InstallSnapshotReply,
        _ => return None,
    };
    let own = letter.own_fields.as_deref();
    Some((
        function,
        Arguments {
            of_world: fields,
            own,
        },
    ))
}

/// How many commands of a request, from the first on, this log has in the same places. Leaders send the same entries again and again.
fn known_entries(request: &Message, log: &Log) -> usize {
    match &request.body {
        Body::AppendEntries {
            prev_log_index,
            entries,
            ..
        } if !entries.is_empty() && *prev_log_index >= log.base().0 => {
            let pairs = entries.iter().zip(log.iter_from(prev_log_index.next()));
            let is_command = |entry: &Entry| matches!(entry.payload, Payload::Command(_));
            pairs
                .take_while(|(sent, own)| sent == own && is_command(sent))
                .count()
        }
        _ => 0,
    }
}

/// The log and the snapshot of a disk as a JSON object, as far as they have own fields. `log` has its entries.
pub(super) fn own_fields_on(disk: &Durable, log: &[Entry], saved: &OwnFields) -> Option<String> {
    let (base, _) = disk.log.base();
    let indexes = std::iter::successors(Some(base.next()), |index| Some(index.next()));
    let entries = indexes
        .zip(log)
        .map(|(index, entry)| (entry, saved.get(&Saved::Entry(index, entry.term))));
    let mut fields = Vec::new();
    if entries.clone().any(|(_, own)| own.is_some()) {
        let json = |(entry, own): (_, Option<&_>)| {
            own.map_or_else(|| Argument::Entry(entry).to_string(), ToString::to_string)
        };
        fields.push(format!(
            r#""log":[{}]"#,
            entries.map(json).collect::<Vec<_>>().join(",")
        ));
    }
    fields.extend(
        saved
            .get(&Saved::Snapshot(base))
            .map(|own| format!(r#""snapshot":{own}"#)),
    );
    (!fields.is_empty()).then(|| format!("{{{}}}", fields.join(",")))
}

/// The members that an input asks for, if these servers are members now. A program is told all new members. It knows only changes of one server
/// with a vote.
pub(super) fn members_after(voters: &[NodeId], input: &Input) -> Option<Vec<NodeId>> {
    let Input::ChangeMembership { change, .. } = input else {
        return None;
    };
    let mut voters = voters.to_vec();
    match change {
        Change::AddVoter(server) => voters.push(*server),
        Change::Remove(server) => voters.retain(|voter| voter != server),
        Change::Voters(_) | Change::AddLearner(_) => return None,
    }
    Some(Configuration::of(&voters).voters)
}

fn snapshot_arguments(index: u64, term: Term, data: &[u8]) -> [(&'static str, Argument<'_>); 3] {
    [
        ("lastIncludedIndex", Number(index)),
        ("lastIncludedTerm", Number(term.0)),
        ("data", Text(data)),
    ]
}

impl Display for Argument<'_> {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match *self {
            Nothing => f.write_str("null"),
            Number(number) => number.fmt(f),
            Flag(flag) => flag.fmt(f),
            Text(bytes) => {
                f.write_char('"')?;
                let text = String::from_utf8_lossy(bytes);
                let mut rest = &*text;
                while let Some(at) = rest
                    .bytes()
                    .position(|byte| matches!(byte, b'"' | b'\\' | ..b' '))
                {
                    match (&rest[..at], rest.as_bytes()[at]) {
                        (before, control @ ..b' ') => write!(f, "{before}\\u{control:04x}")?,
                        (before, sign) => write!(f, "{before}\\{}", char::from(sign))?,
                    }
                    rest = &rest[at + 1..];
                }
                f.write_str(rest)?;
                f.write_char('"')
            }
            Servers(servers) => joined(f, ['[', ']'], servers, |f, server| server.0.fmt(f)),
            Argument::Entries(entries) => {
                joined(f, ['[', ']'], entries, |f, entry| Argument::Entry(entry).fmt(f))
            }
            Argument::Entry(entry) => {
                let term = ("term", Number(entry.term.0));
                match &entry.payload {
                    Payload::Command(command) => object(f, &[term, ("command", Text(command.as_bytes()))]),
                    Payload::Configuration(members) => {
                        object(f, &[term, ("servers", Servers(&members.voters))])
                    }
                    Payload::Noop => object(f, &[term]),
                }
            }
            Argument::Snapshot(of) => object(f, &snapshot_arguments(of.last_index.0, of.last_term, &of.data)),
        }
    }
}

fn object(f: &mut Formatter<'_>, arguments: &[(&str, Argument<'_>)]) -> fmt::Result {
    joined(f, ['{', '}'], arguments, |f, (name, value)| {
        write!(f, r#""{name}":{value}"#)
    })
}

/// Writes items between brackets, with commas between them.
pub(super) fn joined<T>(
    f: &mut Formatter<'_>,
    [open, close]: [char; 2],
    items: &[T],
    write: fn(&mut Formatter<'_>, &T) -> fmt::Result,
) -> fmt::Result {
    f.write_char(open)?;
    for (place, item) in items.iter().enumerate() {
        if place > 0 {
            f.write_char(',')?;
        }
        write(f, item)?;
    }
    f.write_char(close)
}

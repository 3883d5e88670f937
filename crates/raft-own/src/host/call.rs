//! What the world tells a program, with the names of the paper.

use raft_core::{
    Body, Change, Configuration, Durable, Entry, Input, Log, Message, NodeId, Payload, Round, Snapshot, Term,
    Timer,
};
use std::fmt::{self, Display, Formatter, Write};

/// What a program is called for. `bridge.js` lists them in the same order.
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
    /// A function always gets the same arguments in the same order.
    pub arguments: Vec<(&'static str, Argument<'a>)>,
    /// For a reply: the fields of the request that it answers.
    pub request: Vec<(&'static str, Argument<'a>)>,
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
    /// A part of a log.
    Entries(&'a [Entry]),
    /// The snapshot on a disk.
    Snapshot(&'a Snapshot),
}

use Argument::{Flag, Nothing, Number, Servers, Text};

/// What a program is told with a reply to AppendEntries, although the built-in Raft's reply has no place for it. It travels in the round.
pub(super) struct Echo {
    pub(super) round: u64,
    pub(super) conflict_term: u64,
    pub(super) entries: u64,
}

impl Echo {
    const BITS: u32 = 20;
    const MASK: u64 = (1 << Echo::BITS) - 1;

    pub(super) fn packed(&self) -> Round {
        Round((self.round << Echo::BITS | self.conflict_term & Echo::MASK) << Echo::BITS | self.entries)
    }

    fn unpacked(Round(bits): Round) -> Echo {
        Echo {
            round: bits >> (2 * Echo::BITS),
            conflict_term: bits >> Echo::BITS & Echo::MASK,
            entries: bits & Echo::MASK,
        }
    }
}

impl<'a> Call<'a> {
    fn new(server: NodeId, function: Function, arguments: Vec<(&'static str, Argument<'a>)>) -> Call<'a> {
        let request = Vec::new();
        Call {
            server,
            function,
            arguments,
            request,
        }
    }

    /// A server starts from this disk, whose log has these entries.
    pub(super) fn start(
        server: NodeId,
        peers: &'a [NodeId],
        disk: &'a Durable,
        log: &'a [Entry],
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
        Call::new(server, Function::Start, arguments)
    }

    /// The call for an input of a server with this log. `members` are those [after the input](members_after). `None` if programs have no
    /// function for such an input.
    pub(super) fn of(
        server: NodeId,
        input: &'a Input,
        log: &Log,
        members: Option<&'a [NodeId]>,
    ) -> Option<Call<'a>> {
        let (function, arguments) = match input {
            Input::Message(message) => return Call::of_message(server, message),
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

    fn of_message(server: NodeId, message: &'a Message) -> Option<Call<'a>> {
        let (mut arguments, mut request) = (Vec::with_capacity(7), Vec::new());
        arguments.push(("from", Number(message.from.0.into())));
        arguments.push(("term", Number(message.term.0)));
        let function = match &message.body {
            Body::RequestVote {
                last_log_index,
                last_log_term,
                ..
            } => {
                arguments.push(("lastLogIndex", Number(last_log_index.0)));
                arguments.push(("lastLogTerm", Number(last_log_term.0)));
                Function::RequestVote
            }
            Body::RequestVoteReply { granted } => {
                arguments.push(("voteGranted", Flag(*granted)));
                Function::RequestVoteReply
            }
            Body::AppendEntries {
                prev_log_index,
                prev_log_term,
                entries,
                leader_commit,
                round,
            } => {
                arguments.push(("prevLogIndex", Number(prev_log_index.0)));
                arguments.push(("prevLogTerm", Number(prev_log_term.0)));
                arguments.push(("entries", Argument::Entries(entries)));
                arguments.push(("leaderCommit", Number(leader_commit.0)));
                arguments.push(("round", Number(round.0)));
                Function::AppendEntries
            }
            Body::AppendEntriesReply {
                success,
                index,
                conflict,
                round,
            } => {
                let echo = Echo::unpacked(*round);
                let term = Some(echo.conflict_term).filter(|term| *term > 0);
                let before = index.0 - if *success { echo.entries } else { 0 };
                arguments.push(("success", Flag(*success)));
                arguments.push((
                    "conflictIndex",
                    conflict.map_or(Nothing, |at| Number(at.index.0 + 1)),
                ));
                arguments.push(("conflictTerm", term.map_or(Nothing, Number)));
                request.push(("prevLogIndex", Number(before)));
                request.push(("entryCount", Number(echo.entries)));
                request.push(("round", Number(echo.round)));
                Function::AppendEntriesReply
            }
            Body::InstallSnapshot { snapshot } => {
                arguments.extend(snapshot_arguments(
                    snapshot.last_index.0,
                    snapshot.last_term,
                    &snapshot.data,
                ));
                arguments.push(("servers", Servers(&snapshot.configuration.voters)));
                Function::InstallSnapshot
            }
            Body::InstallSnapshotReply { index } => {
                request.push(("lastIncludedIndex", Number(index.0)));
                Function::InstallSnapshotReply
            }
            _ => return None,
        };
        let call = Call::new(server, function, arguments);
        Some(Call { request, ..call })
    }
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

/// One line of JSON.
impl Display for Call<'_> {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, r#"{{"server":{},"event":"{:?}""#, self.server.0, self.function)?;
        for (name, value) in &self.arguments {
            write!(f, r#","{name}":{value}"#)?;
        }
        if !self.request.is_empty() {
            f.write_str(r#","request":"#)?;
            object(f, &self.request)?;
        }
        f.write_char('}')
    }
}

impl Display for Argument<'_> {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match *self {
            Nothing => f.write_str("null"),
            Number(number) => number.fmt(f),
            Flag(flag) => flag.fmt(f),
            Text(bytes) => {
                f.write_char('"')?;
                for letter in String::from_utf8_lossy(bytes).chars() {
                    match letter {
                        '"' | '\\' => write!(f, "\\{letter}")?,
                        ..' ' => write!(f, "\\u{:04x}", u32::from(letter))?,
                        _ => f.write_char(letter)?,
                    }
                }
                f.write_char('"')
            }
            Servers(servers) => joined(f, ['[', ']'], servers, |f, server| server.0.fmt(f)),
            Argument::Entries(entries) => joined(f, ['[', ']'], entries, |f, entry| {
                let term = ("term", Number(entry.term.0));
                match &entry.payload {
                    Payload::Command(command) => object(f, &[term, ("command", Text(command.as_bytes()))]),
                    Payload::Configuration(members) => {
                        object(f, &[term, ("servers", Servers(&members.voters))])
                    }
                    Payload::Noop => object(f, &[term]),
                }
            }),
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

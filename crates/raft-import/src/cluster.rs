//! Turns the lines of one cluster into events. A line shows a state, so its events are the differences from the state before.

use crate::entries::Change;
use crate::error::LineError;
use crate::lengths::{Before, Lengths, Offer, correction};
use crate::line::{Line, Logged, State, TracedMessage};
use crate::messages::{Messages, body, snapshot};
use crate::run::{Run, label};
use crate::server::{LogStep, Server, Unclear};
use raft_core::{
    Append, Configuration, Entries, HardState, Index, Message, NodeId, Note, Role, Term, Write, WriteId,
};
use raft_trace::{Event, LostBecause, WorldTime};
use std::collections::BTreeSet;
use std::mem;
use std::sync::Arc;

/// The playground has at most this many servers in a cluster.
const MOST_SERVERS: usize = 101;

/// No run takes longer, in µs.
const LONGEST: u64 = 1 << 50;

/// One cluster.
#[derive(Debug, Default)]
pub(crate) struct Cluster {
    servers: Vec<Server>,
    /// Earlier processes of servers, by name. They may go on printing after they were killed.
    killed: BTreeSet<(String, String)>,
    /// The events, each with the number of its line.
    events: Vec<(u32, WorldTime, Event)>,
    messages: Messages,
    lengths: Lengths,
    /// The number of the current line.
    line: u32,
    steps: u32,
    now: WorldTime,
    /// The time of the first line, by the clock of the trace.
    began: Option<u64>,
    /// Whether the servers say when they start.
    announces: bool,
    /// From this event on, the trace does not show all logs.
    logs_until: Option<usize>,
    /// Whether a server has restarted without saying so.
    is_silent: bool,
    /// Whether the lines come from etcd/raft.
    is_etcd: bool,
    notes: Vec<String>,
}

impl Cluster {
    /// A cluster that runs after this one. Servers of this one may still print.
    pub(crate) fn next(&mut self) -> Cluster {
        let current = self
            .servers
            .iter()
            .filter_map(|server| Some((server.name.clone(), server.process.clone()?)));
        self.killed.extend(current);
        Cluster {
            killed: mem::take(&mut self.killed),
            ..Cluster::default()
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.steps == 0
    }

    /// Adds the next line. The error says what was expected.
    pub(crate) fn add(&mut self, number: u32, line: &Line) -> Result<(), LineError> {
        if self.is_killed(line) {
            return Ok(());
        }
        let at = self.server(&line.server)?;
        self.line = number;
        self.tell_time(line.at);
        if let Some(traced) = line.message.as_ref().filter(|traced| !traced.sent) {
            self.receive(at, traced)?;
        }
        if let Some(state) = &line.state {
            self.is_etcd |= matches!(state.log, Logged::Length(_));
            self.restart(at, line, state);
            let reads_disk =
                matches!(state.log, Logged::Length(_)) && state.term == 0 && self.servers[at].term > 0;
            if !reads_disk {
                self.step(at, state)?;
            }
        }
        if let Some(traced) = &line.message {
            self.servers[at].offer = Offer::of(traced).filter(|_| !traced.sent);
            if traced.sent {
                self.send(at, traced)?;
            }
        }
        self.steps += 1;
        Ok(())
    }

    /// Whether a server that had a state starts with an empty disk.
    pub(crate) fn starts_anew(&self, line: &Line) -> bool {
        let known = self.servers.iter().find(|server| server.name == line.server);
        let had_state = |server: &&Server| match line.state.as_ref().map(|state| &state.log) {
            // After a restart, etcd/raft prints term 0 until it has read its disk.
            Some(Logged::Length(length)) => *length == 0 && !server.log.is_empty(),
            _ => server.term > 0,
        };
        known.filter(had_state).is_some() && line.state.as_ref().is_some_and(|state| state.term == 0)
    }

    /// Whether the line comes from a process that was replaced by a newer one.
    fn is_killed(&self, line: &Line) -> bool {
        let is_new = line.started || line.state.as_ref().is_some_and(|state| state.term == 0);
        let process = line.process.as_ref().filter(|_| !is_new);
        process.is_some_and(|process| {
            self.killed
                .contains(&(line.server.to_string(), process.to_string()))
        })
    }

    /// The position of the server with this name, which may be a new one.
    fn server(&mut self, name: &str) -> Result<usize, LineError> {
        if let Some(known) = self.servers.iter().position(|server| server.name == name) {
            return Ok(known);
        }
        if self.servers.len() == MOST_SERVERS {
            return Err(LineError::TooManyServers {
                most: MOST_SERVERS,
                name: name.into(),
            });
        }
        self.servers.push(Server {
            name: name.into(),
            ..Server::default()
        });
        Ok(self.servers.len() - 1)
    }

    fn ids(&mut self, names: &[impl AsRef<str>]) -> Result<Vec<NodeId>, LineError> {
        names
            .iter()
            .map(|name| self.server(name.as_ref()).map(id))
            .collect()
    }

    fn tell_time(&mut self, at: Option<u64>) {
        let next = match at {
            Some(at) => at.saturating_sub(*self.began.get_or_insert(at)).min(LONGEST),
            None if self.began.is_some() => return,
            None => self.now.0 + 1000,
        };
        self.now = self.now.max(WorldTime(next));
    }

    fn push(&mut self, event: Event) {
        self.events.push((self.line, self.now, event));
    }

    /// Remembers which process of the server prints. Returns whether it is another one than before.
    fn follow_process(&mut self, at: usize, line: &Line) -> bool {
        self.announces |= line.started || line.process.is_some();
        let Some(process) = &line.process else {
            return false;
        };
        let server = &mut self.servers[at];
        let before = server.process.replace(process.to_string());
        if before.as_deref() != Some(process) {
            // A new process can have the address or the id of one that is gone.
            self.killed.remove(&(server.name.clone(), process.to_string()));
        }
        let killed = before.filter(|before| before != process);
        let is_other = killed.is_some();
        self.killed
            .extend(killed.map(|killed| (server.name.clone(), killed)));
        is_other
    }

    /// Finds out whether the server has restarted before this line.
    fn restart(&mut self, at: usize, line: &Line, state: &State) {
        let is_other = self.follow_process(at, line);
        let wiped = self.starts_anew(line);
        let base = match state.log {
            Logged::Entries { base, .. } => base.map_or(0, |(index, _)| index),
            _ => 0,
        };
        let server = &mut self.servers[at];
        // In a correct server, only a restart sets the commit index back, to the end of the snapshot.
        let falls = |commit| commit < server.commit && commit <= base;
        let silently = !self.announces && state.role != Role::Leader && state.commit.is_some_and(falls);
        if !server.seen || !(line.started || is_other || wiped || silently) {
            return;
        }
        (server.role, server.commit, server.offer) = (Role::Follower, 0, None);
        if wiped {
            server.lose_disk();
        }
        let name = label(&server.name);
        let server = id(at);
        self.push(Event::Crashed { server });
        if wiped {
            self.push(Event::Wiped { server });
        }
        self.push(Event::Restarted { server });
        if silently && !mem::replace(&mut self.is_silent, true) {
            let line = self.line;
            self.notes.push(format!(
                "In line {line}, the commit index of {name} falls to {base}, as after a restart. Print `started` at each start to have this checked."
            ));
        }
    }

    /// Compares the state of a server with the one before.
    fn step(&mut self, at: usize, state: &State) -> Result<(), LineError> {
        let vote = match &state.vote {
            Some(Some(name)) if self.is_nobody(name) => Some(None),
            Some(Some(name)) => Some(Some(id(self.server(name)?))),
            Some(None) => Some(None),
            None => None,
        };
        let voters = state.voters.as_deref().map(|names| self.ids(names)).transpose()?;
        let LogStep {
            snapshot,
            installed,
            change,
        } = self.log_step(at, state)?;
        let server = &mut self.servers[at];
        server.seen = true;
        server.needs_log |= state.role == Role::Leader || state.commit.is_some_and(|commit| commit > 0);
        server.log = installed.unwrap_or(mem::take(&mut server.log));
        let mut change = change.unwrap_or_else(|| Change::none(&server.log));
        if state.role == Role::Leader && (server.role, server.term) != (Role::Leader, state.term) {
            // A leader was a candidate before. Entries of earlier terms were in its log when it was elected.
            let own = change.new.iter().position(|entry| entry.term.0 >= state.term);
            let own = change.new.split_off(own.unwrap_or(change.new.len()));
            self.become_role(at, Role::Candidate, state.term);
            self.vote(at, vote);
            self.write(at, snapshot, &change);
            self.become_role(at, Role::Leader, state.term);
            let kept = self.servers[at].log.len();
            self.write(at, None, &Change { kept, new: own });
        } else {
            self.become_role(at, state.role, state.term);
            self.vote(at, vote);
            self.write(at, snapshot, &change);
        }
        self.follow_voters(at, voters);
        if let Some(commit) = state.commit.filter(|commit| *commit != self.servers[at].commit) {
            self.servers[at].commit = commit;
            self.push(Event::Committed {
                server: id(at),
                through: Index(commit),
            });
        }
        if state.role == Role::Leader && matches!(state.log, Logged::Length(_)) {
            self.lengths.lead(state.term, &self.servers[at].log);
        }
        Ok(())
    }

    /// Whether a vote for this server means that there is none. Programs without an empty value use 0 or a very large number.
    fn is_nobody(&self, name: &str) -> bool {
        let is_unusual = |number: usize| number == 0 || number > MOST_SERVERS;
        let is_number = name.bytes().all(|byte| byte.is_ascii_digit());
        is_number
            && name.parse().map_or(true, is_unusual)
            && !self.servers.iter().any(|server| server.name == name)
    }

    fn follow_voters(&mut self, at: usize, voters: Option<Vec<NodeId>>) {
        let Some(voters) = voters.filter(|voters| *voters != self.servers[at].voters) else {
            return;
        };
        let configuration = Arc::new(Configuration::of(&voters));
        self.servers[at].voters = voters;
        let note = Note::ConfigurationChanged {
            index: Index(0),
            configuration,
        };
        self.push(Event::Noted { server: id(at), note });
    }

    /// What the line changes about the log. Nothing if the trace does not show all logs.
    fn log_step(&mut self, at: usize, state: &State) -> Result<LogStep, LineError> {
        let server = &self.servers[at];
        let found = match &state.log {
            _ if self.logs_until.is_some() => Ok(LogStep::default()),
            Logged::Absent => {
                let ends_later =
                    server.shows_log && state.commit.is_some_and(|commit| commit > server.log.len());
                if ends_later {
                    Err(Unclear::Hidden)
                } else {
                    Ok(LogStep::default())
                }
            }
            Logged::Length(length) => {
                let (term, role, commit) = (state.term, state.role, server.commit);
                let (log, offer) = (&server.log, server.offer.as_ref());
                let change = self.lengths.change(
                    &Before {
                        term,
                        role,
                        commit,
                        log,
                        offer,
                    },
                    *length,
                );
                let step = |change| LogStep {
                    change: Some(change),
                    ..LogStep::default()
                };
                change.map(step).ok_or(Unclear::Hidden)
            }
            Logged::Entries { base, from, entries } => {
                Server::compare(&mut self.servers, at, *base, *from, entries, state.commit)
            }
        };
        self.servers[at].shows_log |= !matches!(state.log, Logged::Absent);
        let why = match found {
            Ok(step) => return Ok(step),
            Err(Unclear::Wrong(why)) => return Err(why),
            Err(Unclear::Hidden) => "has log entries that no line shows",
            Err(Unclear::NoBase) => {
                "has lost the beginning of its log, as after a snapshot, but prints no `base`"
            }
        };
        let (line, name) = (self.line, label(&self.servers[at].name));
        self.logs_until = Some(self.events.len());
        self.notes.push(format!(
            "In line {line}, {name} {why}. From there on, only terms, leaders, votes and commit indices are judged."
        ));
        Ok(LogStep::default())
    }

    fn become_role(&mut self, at: usize, role: Role, term: u64) {
        let server = &mut self.servers[at];
        if (server.role, server.term) == (role, term) {
            return;
        }
        if server.term != term {
            server.vote = None;
        }
        (server.role, server.term) = (role, term);
        let note = Note::Became {
            role,
            term: Term(term),
        };
        self.push(Event::Noted { server: id(at), note });
    }

    fn vote(&mut self, at: usize, vote: Option<Option<NodeId>>) {
        let server = &mut self.servers[at];
        let before = server.vote;
        server.vote = vote.unwrap_or(before);
        if let Some(candidate) = server.vote.filter(|vote| Some(*vote) != before) {
            let note = Note::VoteGranted { candidate };
            self.push(Event::Noted { server: id(at), note });
        }
    }

    /// Writes what has changed to the server's disk. The trace does not show when that happens, so it is at once.
    fn write(&mut self, at: usize, base: Option<(u64, u64)>, change: &Change) {
        let server = &mut self.servers[at];
        let (first, last) = (Index(change.kept + 1), Index(server.log.len()));
        let append = (first <= last || !change.new.is_empty()).then(|| Append {
            first,
            entries: Entries::from(&change.new[..]),
        });
        let (term, voted_for) = (server.term, server.vote);
        let is_saved = mem::replace(&mut server.saved, (term, voted_for)) == (term, voted_for);
        let hard_state = (!is_saved).then_some(HardState {
            term: Term(term),
            voted_for,
        });
        if append.is_none() && hard_state.is_none() && base.is_none() {
            return;
        }
        change.apply(&mut server.log);
        server.base = base.map_or(server.base, |(index, _)| index);
        server.writes += 1;
        let write = Write {
            id: WriteId(server.writes),
            hard_state,
            snapshot: base.map(|(index, term)| snapshot(Index(index), Term(term))),
            append,
        };
        let (server, through) = (id(at), write.id);
        if first <= last {
            let note = Note::Truncated {
                from: first,
                through: last,
            };
            self.push(Event::Noted { server, note });
        }
        self.push(Event::Written { server, write });
        self.push(Event::Synced { server, through });
    }

    fn send(&mut self, at: usize, traced: &TracedMessage) -> Result<(), LineError> {
        let (from, to) = (id(at), id(self.server(&traced.peer)?));
        let server = &self.servers[at];
        if let Some(change) = correction(traced, &server.log).filter(|_| self.logs_until.is_none()) {
            self.write(at, None, &change);
        }
        let agrees = traced
            .content
            .is_some_and(|content| !content.refused && content.term == self.servers[at].term);
        if agrees && traced.kind == "MsgVoteResp" {
            // The candidate counts this vote, whatever the voter remembers.
            self.vote(at, Some(Some(to)));
            self.write(at, None, &Change::none(&self.servers[at].log));
        }
        let server = &self.servers[at];
        let granted = traced
            .content
            .map_or(server.vote == Some(to), |content| !content.refused);
        let term = Term(traced.content.map_or(server.term, |content| content.term));
        let carried = traced
            .content
            .map(|content| self.lengths.carried(&content))
            .unwrap_or_default();
        if let Some(body) = body(traced, granted, Entries::from(&carried[..])).filter(|_| from != to) {
            let message = Message { from, to, term, body };
            let event = self.messages.send(message, traced, self.now, self.events.len());
            self.push(event);
        }
        Ok(())
    }

    fn receive(&mut self, at: usize, traced: &TracedMessage) -> Result<(), LineError> {
        let from = id(self.server(&traced.peer)?);
        if let Some((message, place)) = self.messages.receive(from, id(at), traced) {
            if let Event::Sent { arrives, .. } = &mut self.events[place].2 {
                *arrives = self.now;
            }
            self.push(Event::Delivered { message });
        }
        Ok(())
    }

    /// The whole run.
    pub(crate) fn finish(mut self, name: Option<String>) -> Run {
        let hides_log = |server: &&Server| server.needs_log && !server.shows_log;
        if let Some(server) = self.servers.iter().find(hides_log) {
            self.logs_until = Some(0);
            let name = label(&server.name);
            self.notes = vec![format!(
                "{name} does not print its log. So only terms, leaders, votes and commit indices are judged."
            )];
        }
        let servers = self.servers.len() as u32; // at most `MOST_SERVERS`
        let began = Event::Began {
            servers,
            voters: servers,
            clients: 0,
        };
        let mut run = Run {
            name,
            servers: self.servers.into_iter().map(|server| server.name).collect(),
            steps: self.steps,
            notes: self.notes,
            has_real_votes: self.is_etcd,
            has_times: self.began.is_some(),
            messages: mem::take(&mut self.messages.details),
            ..Run::default()
        };
        let first = self.events.first().map_or(self.line, |(line, ..)| *line);
        run.push(first, WorldTime(0), began);
        let lost = self.messages.lost();
        for (place, (line, at, event)) in self.events.into_iter().enumerate() {
            if self.logs_until == Some(place) {
                run.logs_until = Some(run.next_seq());
            }
            run.push(line, at, event);
            if let Some(message) = lost.get(&place) {
                let because = LostBecause::Loss;
                run.push(
                    line,
                    at,
                    Event::Lost {
                        message: *message,
                        because,
                    },
                );
            }
        }
        run
    }
}

fn id(at: usize) -> NodeId {
    NodeId(at as u32 + 1) // at most `MOST_SERVERS`
}

//! Turns the rows of one cluster into events. A row shows a state, so its events are the differences from the state before.

mod finish;
mod origin;
mod restart;
mod traffic;

use super::line_order;
use super::logs_from_lengths::{Before, Lengths, Offer};
use super::messages::{Messages, snapshot};
use super::printed_logs::Listed;
use super::server::{LogUpdate, Printed, ReplayedServer, Unclear};
use super::style::Style;
use crate::lines::error::LineError;
use crate::lines::line::{PrintedRole, Service};
use crate::lines::log_change::Change;
use crate::lines::row::{Fate, Name, Names, Row, RowLog, RowState};
use crate::options::Options;
use crate::questions::Habit;
use crate::rules::read_freshness::Reads;
use crate::rules::state_rules::{Observed, StateRules};
use crate::verdict::finding::{Check, TraceFinding};
use crate::verdict::run::{BrokenLine, Source, locate, place};
use crate::words::label;
use raft_core::{Append, Configuration, Entries, HardState, Index, NodeId, Note, Role, Term, Write, WriteId};
use raft_trace::{Event, Seq, StepRule, WorldTime};
use restart::{Committed, Remark, Saved};
use std::collections::{BTreeMap, BTreeSet};
use std::mem;
use std::sync::Arc;

/// The playground has at most this many servers in a cluster.
const MOST_SERVERS: usize = 101;

/// No run takes longer, in µs.
const LONGEST: u64 = 1 << 50;

/// What is known about all rows of a cluster before the first one is replayed.
pub(crate) struct Context<'a> {
    names: &'a Names,
    sources: &'a [Source],
    style: Style,
    /// The servers that print.
    printers: BTreeSet<Name>,
    is_ordered: bool,
    /// Whether the meaning of the roles is known.
    shows_roles: bool,
    has_reads: bool,
    has_acks: bool,
    is_simulated: bool,
    /// What the clients of a simulated world have asked for.
    client_commands: Option<&'a BTreeSet<String>>,
}

impl<'a> Context<'a> {
    pub(crate) fn of(
        rows: &[Row],
        names: &'a Names,
        sources: &'a [Source],
        style: Style,
        shows_roles: bool,
        options: &'a Options,
    ) -> Context<'a> {
        let mut printers = BTreeSet::new();
        printers.extend(rows.iter().map(|row| row.server));
        let services = || rows.iter().filter_map(|row| row.service.as_deref());
        Context {
            names,
            sources,
            style,
            printers,
            is_ordered: options.is_simulated || (sources.len() == 1 && line_order::is_ordered(rows)),
            shows_roles,
            is_simulated: options.is_simulated,
            client_commands: options.is_simulated.then_some(&options.client_commands),
            has_reads: services().next().is_some(),
            has_acks: services().any(|service| matches!(service, Service::Acked(_))),
        }
    }
}

/// One cluster.
pub(crate) struct Cluster<'a> {
    context: &'a Context<'a>,
    servers: Vec<ReplayedServer>,
    /// The events, each with the number of its line.
    events: Vec<(u32, WorldTime, Event)>,
    messages: Messages,
    lengths: Lengths,
    rules: StateRules,
    reads: Reads<'a>,
    services: BTreeMap<u32, String>,
    /// The number of the current line.
    line: u32,
    steps: u32,
    skipped: u32,
    now: WorldTime,
    /// The time of the first line, by the clock of the trace.
    began: Option<u64>,
    /// The highest term that had a leader.
    led: u64,
    committed: Option<Committed>,
    /// The index and the term of the snapshot with which the cluster began.
    origin: Option<(u64, u64)>,
    /// What the server of the current line had before it restarted.
    saved: Option<Saved>,
    /// The loss of a committed entry.
    lost: Option<TraceFinding>,
    /// The first log that contradicts its own snapshot.
    stale_base: Option<TraceFinding>,
    /// Whether the servers say when they start.
    announces: bool,
    shows_votes: bool,
    shows_commits: bool,
    /// From this event on, the trace does not show all logs.
    logs_until: Option<usize>,
    /// Why that is so.
    gap: Option<String>,
    remarks: Vec<(Remark, String)>,
    broken: Vec<BrokenLine>,
}

impl<'a> Cluster<'a> {
    pub(crate) fn new(context: &'a Context<'a>) -> Cluster<'a> {
        Cluster {
            context,
            servers: Vec::new(),
            events: Vec::new(),
            messages: Messages::default(),
            lengths: Lengths::default(),
            rules: StateRules::new(context.is_ordered).expecting(context.printers.len()),
            reads: Reads::new(context.has_acks, context.client_commands),
            services: BTreeMap::new(),
            line: 0,
            steps: 0,
            skipped: 0,
            now: WorldTime(0),
            began: context.is_simulated.then_some(0),
            led: 0,
            committed: None,
            origin: None,
            saved: None,
            lost: None,
            stale_base: None,
            announces: false,
            shows_votes: false,
            shows_commits: false,
            logs_until: None,
            gap: None,
            remarks: Vec::new(),
            broken: Vec::new(),
        }
    }

    /// Adds the next row, which has printed this list. `with_killed` says whether rows of killed processes count.
    pub(crate) fn add(&mut self, row: &Row, list: Listed, with_killed: bool) {
        match row.fate {
            Fate::Killed if !with_killed => self.skipped += row.count,
            Fate::NoState => {}
            _ => {
                self.line = row.line;
                if let Err(why) = self.replay(row, list) {
                    self.refuse(why);
                }
            }
        }
    }

    fn refuse(&mut self, why: LineError) {
        let (Source { file, .. }, number) = locate(self.context.sources, self.line);
        self.broken.push(BrokenLine {
            file: *file,
            number,
            why,
        });
    }

    fn replay(&mut self, row: &Row, list: Listed) -> Result<(), LineError> {
        let at = self.server(self.context.names.text(row.server))?;
        self.tell_time(row.at);
        self.steps += row.count;
        if let Some(traced) = row.message.as_ref().filter(|traced| !traced.sent) {
            self.receive(at, traced)?;
        }
        if let Some(state) = &row.state {
            let is_etcd = matches!(state.log, RowLog::Length(_));
            self.restart(at, row, state);
            self.check_snapshot_index(at, state, list.entries);
            self.check_snapshot_term(at, state);
            if row.stale_vote.is_some() {
                self.servers[at].stale_votes.insert(state.term);
            } else {
                self.servers[at].stale_votes.remove(&state.term);
            }
            let reads_disk = is_etcd && state.term == 0 && self.servers[at].term > 0;
            if !reads_disk {
                self.step(at, state, (row.fate != Fate::HalfStep).then_some(list))?;
            }
            if let Some(saved) = self.saved.take() {
                self.check_losses(at, &saved);
            }
        }
        (self.servers[at].last_at, self.servers[at].last_step) = (self.now, self.steps);
        if let Some(traced) = &row.message {
            self.servers[at].offer = Offer::of(traced).filter(|_| !traced.sent);
            if traced.sent {
                self.send(at, traced)?;
            }
        }
        row.service
            .as_ref()
            .map_or(Ok(()), |service| self.serve(at, service))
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
        self.servers.push(ReplayedServer {
            name: name.into(),
            ..ReplayedServer::default()
        });
        Ok(self.servers.len() - 1)
    }

    fn id_of(&mut self, name: Name) -> Result<NodeId, LineError> {
        self.server(self.context.names.text(name)).map(id)
    }

    fn tell_time(&mut self, at: Option<u64>) {
        // The clocks of several files need not agree.
        let next = match at.filter(|_| self.context.sources.len() == 1) {
            Some(at) => at.saturating_sub(*self.began.get_or_insert(at)).min(LONGEST),
            None if self.began.is_some() => return,
            None => self.now.0 + 1000,
        };
        self.now = self.now.max(WorldTime(next));
    }

    fn push(&mut self, event: Event) {
        self.events.push((self.line, self.now, event));
    }

    /// The position that the next event will have.
    fn next_seq(&self) -> Seq {
        Seq(self.events.len() as u32) // a file has too few lines for more
    }

    fn last_seq(&self) -> Seq {
        Seq(self.next_seq().0.saturating_sub(1))
    }

    /// The current line, in words.
    fn place(&self) -> String {
        match self.context.is_simulated {
            true => format!("step {}", self.line),
            false => place(self.context.sources, self.line),
        }
    }

    /// Compares the state of a server with the one before. Without a list, its log and its commit index do not count.
    fn step(&mut self, at: usize, state: &RowState, list: Option<Listed>) -> Result<(), LineError> {
        let vote = match state.vote {
            Some(Some(name)) if !self.is_nobody(name) => Some(Some(self.id_of(name)?)),
            vote => vote.map(|_| None),
        };
        let voters = state
            .voters
            .as_deref()
            .map(|names| names.iter().map(|name| self.id_of(*name)).collect());
        let voters: Option<Vec<NodeId>> = voters.transpose()?;
        let (role, mut commit) = (state.role(), self.context.style.commit(state));
        let is_elected =
            role == Role::Leader && (self.servers[at].role, self.servers[at].term) != (role, state.term);
        self.shows_votes |= vote.is_some();
        self.shows_commits |= commit.is_some();
        let is_filled = self.fill_origin(at, state);
        let log_step = list.and_then(|list| self.log_step(at, state, list, is_elected));
        // With an old log, the new commit index would commit the wrong entries.
        commit = commit.filter(|_| log_step.is_some());
        let LogUpdate {
            snapshot,
            installed,
            change,
            stale_base,
        } = log_step.unwrap_or_default();
        let kept = change.as_ref().map(|change| {
            if installed.is_some() || is_filled {
                0
            } else {
                change.kept
            }
        });
        let server = &mut self.servers[at];
        server.seen = true;
        server.needs_log |= role == Role::Leader || commit.is_some_and(|commit| commit > 0);
        server.log = installed.unwrap_or(mem::take(&mut server.log));
        let mut change = change.unwrap_or_else(|| Change::none(&server.log));
        if is_elected {
            // A leader was a candidate before. Entries of earlier terms were in its log when it was elected.
            let own = change.new.iter().position(|entry| entry.term.0 >= state.term);
            let own = change.new.split_off(own.unwrap_or(change.new.len()));
            self.become_role(at, Role::Candidate, state.term);
            self.vote(at, vote);
            self.write(at, snapshot, &change);
            self.become_role(at, Role::Leader, state.term);
            self.led = self.led.max(state.term);
            let kept = self.servers[at].log.len();
            self.write(at, None, &Change { kept, new: own });
        } else {
            self.become_role(at, role, state.term);
            self.vote(at, vote);
            self.write(at, snapshot, &change);
        }
        self.follow_voters(at, voters);
        commit.into_iter().for_each(|commit| self.commit(at, commit));
        if role == Role::Leader && matches!(state.log, RowLog::Length(_)) {
            self.lengths.lead(state.term, &self.servers[at].log);
        }
        self.check_step(at, state, vote, commit, kept);
        stale_base
            .into_iter()
            .for_each(|term| self.report_stale_base(at, term));
        Ok(())
    }

    /// Gives the new state to the step rules. `kept` says how many entries are as before, if the row shows the log.
    fn check_step(
        &mut self,
        at: usize,
        state: &RowState,
        vote: Option<Option<NodeId>>,
        commit: Option<u64>,
        kept: Option<u64>,
    ) {
        let (seq, events) = (self.last_seq(), self.events.len());
        let server = &mut self.servers[at];
        server.log_shown_at = kept.map_or(server.log_shown_at, |_| events);
        let appended = server.log.iter_from(kept.unwrap_or(server.log.len()));
        let terms: Vec<u64> = appended.map(|entry| entry.term.0).collect();
        self.rules.observe(&Observed {
            server: id(at),
            seq,
            restarted: mem::take(&mut server.has_restarted),
            term: state.term,
            role: state.role(),
            is_learner: state.role == PrintedRole::Learner,
            vote,
            commit,
            log: kept.map(|kept| (kept, &terms[..])),
            voters: &server.voters,
        });
    }

    /// The list of a server begins with an entry of this term, where the last entry of its snapshot belongs.
    fn report_stale_base(&mut self, at: usize, stale: u64) {
        let (server, index, seq) = (id(at), self.servers[at].base, self.last_seq());
        let Some(last) = self.servers[at].log.get(index.wrapping_sub(1)) else {
            return;
        };
        self.stale_base.get_or_insert_with(|| {
            let why = format!(
                "The log of {server} begins with entry {index} of term {stale}, but its snapshot ends with entry {index} of term {}.",
                last.term.0
            );
            TraceFinding {
                index: Some(index),
                ..TraceFinding::new(Check::Step(StepRule::SnapshotReplaces), seq, server, why)
            }
        });
    }

    fn commit(&mut self, at: usize, index: u64) {
        let before = mem::replace(&mut self.servers[at].commit, index);
        if index == before {
            return;
        }
        let (seq, log) = (self.next_seq(), &self.servers[at].log);
        let highest = self.committed.map_or(0, |committed| committed.index);
        let entry = |index: u64| log.get(index - 1).filter(|_| self.logs_until.is_none());
        if index > highest {
            if self.context.has_reads {
                let shown = self.logs_until.is_none().then_some(log);
                self.reads.commit(index, shown, seq);
            }
            let committed = entry(index).map(|entry| Committed {
                index,
                term: entry.term.0,
                seq,
            });
            self.committed = committed.or(self.committed);
        }
        self.push(Event::Committed {
            server: id(at),
            through: Index(index),
        });
    }

    /// Whether a vote for this server means that there is none. Programs without an empty value use 0 or a very large number.
    fn is_nobody(&self, name: Name) -> bool {
        let text = self.context.names.text(name);
        let is_unusual = |number: usize| number == 0 || number > MOST_SERVERS;
        let is_number = text.bytes().all(|byte| byte.is_ascii_digit());
        is_number && text.parse().map_or(true, is_unusual) && !self.context.printers.contains(&name)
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

    /// What the row changes about the log: nothing if the trace does not show all logs. `None` if its log cannot be used.
    fn log_step(&mut self, at: usize, state: &RowState, list: Listed, is_elected: bool) -> Option<LogUpdate> {
        let found = self.compare_logs(at, state, list);
        self.servers[at].shows_log |= state.log != RowLog::Absent;
        let (why, advice) = match found {
            Ok(step) => return Some(step),
            Err(Unclear::Hidden) => (
                "has log entries that no line shows",
                "Print the whole log from the start of each server.",
            ),
            Err(Unclear::NoBase) if self.servers[at].lost_snapshot_index.is_some() => (
                "has lost its snapshot index",
                "Save and restore that index together with the log.",
            ),
            Err(Unclear::NoBase) => (
                "has lost the beginning of its log, as after a snapshot, but prints no `base`",
                "Print `base`: the index and the term of the snapshot's last entry.",
            ),
            Err(unreadable) => {
                if let Unclear::Wrong(why) = unreadable {
                    self.refuse(why);
                }
                // The server's next line can show its log again. But a leader is judged by the log that it is elected with.
                if !is_elected {
                    return None;
                }
                (
                    "becomes leader with a log that cannot be read",
                    "Fix the malformed lines.",
                )
            }
        };
        let (place, name) = (self.place(), label(&self.servers[at].name));
        self.logs_until = Some(self.events.len());
        self.gap = Some(format!(
            "In {place}, {name} {why}. From there on, only terms, leaders, votes and commit indices are judged. {advice}"
        ));
        Some(LogUpdate::default())
    }

    fn compare_logs(&mut self, at: usize, state: &RowState, list: Listed) -> Result<LogUpdate, Unclear> {
        let (server, style) = (&self.servers[at], &self.context.style);
        let commit = style.commit(state);
        match &state.log {
            _ if self.logs_until.is_some() => Ok(LogUpdate::default()),
            RowLog::Unreadable => Err(Unclear::Unreadable),
            RowLog::Absent if server.shows_log && commit > Some(server.log.len()) => Err(Unclear::Hidden),
            RowLog::Absent => Ok(LogUpdate::default()),
            RowLog::Length(length) => {
                let before = Before {
                    term: state.term,
                    role: state.role(),
                    commit: server.commit,
                    log: &server.log,
                    offer: server.offer.as_ref(),
                };
                Ok(LogUpdate {
                    change: Some(self.lengths.change(&before, *length).ok_or(Unclear::Hidden)?),
                    ..LogUpdate::default()
                })
            }
            RowLog::List(printed) => {
                let printed = Printed {
                    base: style.base(&printed.bounds),
                    from: style.from(&printed.bounds),
                    keeps_base: style.has(Habit::KeepsBase),
                    term: state.term,
                    list,
                };
                ReplayedServer::compare(&mut self.servers, at, &printed, commit)
            }
        }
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
        let server = &self.servers[at];
        // Entries can change inside the snapshot only if the server has lost it. Then it ends before them.
        if base.is_none() && change.kept < server.base {
            let last_kept = server.log.get(change.kept.wrapping_sub(1));
            let shorter = (change.kept, last_kept.map_or(0, |entry| entry.term.0));
            self.write(at, Some(shorter), &Change::none(&server.log));
        }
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
}

fn id(at: usize) -> NodeId {
    NodeId(at as u32 + 1) // at most `MOST_SERVERS`
}

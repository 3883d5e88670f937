//! What a program does in one call, whatever its language: checks each effect, and sums them up for the simulation.

use super::interface_error::{InterfaceError, Name};
use super::messages;
use super::reader::{self, Fields, Reader};
use super::value::Value;
use raft_core::{
    Append, Body, Durable, Entry, HardState, Index, Input, Log, Message, NodeId, Payload, ReadId, Role,
    Snapshot, Term, Timer,
};
use raft_scenario::{Changes, Save, Saved};
use raft_trace::WorldTime;
use std::sync::Arc;

/// How many requests a server may send to each other one in a second, because of messages. More are a storm that would never end.
const MOST_ECHOES: usize = 2_000;

/// The state of a server, as far as its program has reported it.
#[derive(Clone, Debug)]
pub(super) struct ReportedState {
    id: NodeId,
    /// How many servers the world has, members or not.
    servers: u32,
    /// A second of the run, and how many requests the server has sent in it because of messages.
    echoes: (u64, usize),
    role: Role,
    hard_state: HardState,
    leader: Option<NodeId>,
    commit_index: Index,
    votes: Vec<NodeId>,
    /// `nextIndex` and `matchIndex` of servers.
    progress: Vec<(NodeId, [Index; 2])>,
    pub(super) log: Log,
    /// The log on disk, if that in memory may differ from it.
    disk: Option<Earlier>,
    /// The entries and the snapshot with own fields that it has not saved yet.
    unsaved_fields: Vec<(Saved, Arc<str>)>,
    /// The members before the log, and those that entries name, with their indexes. The last ones hold (§6).
    members: Vec<(Index, Vec<NodeId>)>,
}

/// `nextIndex` and `matchIndex` if the program has not set them.
const NO_PROGRESS: [Index; 2] = [Index(1), Index(0)];

/// A log as it was, and the first index that has been written since.
#[derive(Clone, Debug)]
struct Earlier {
    log: Log,
    from: Index,
}

impl Earlier {
    /// This log is about to change from an index on.
    fn keep(earlier: &mut Option<Earlier>, log: &Log, from: Index) {
        let earlier = earlier.get_or_insert_with(|| Earlier {
            log: log.clone(),
            from,
        });
        earlier.from = earlier.from.min(from);
    }

    /// Where a later log parts from this one, and what it has from there on.
    fn change_to(&self, later: &Log) -> Option<Append> {
        let (base, term) = later.base();
        let (mut first, mut end) = (base.next(), base);
        // Otherwise a snapshot has replaced all of this log.
        if self.log.term_at(base) == Some(term) {
            (first, end) = (first.max(self.from), self.log.last_index());
        }
        while first <= end && self.log.get(first) == later.get(first) {
            first = first.next();
        }
        (first <= end.max(later.last_index())).then(|| Append {
            first,
            entries: later.iter_from(first).cloned().collect::<Vec<_>>().into(),
        })
    }
}

impl ReportedState {
    pub(super) fn new(id: NodeId, servers: u32, peers: &[NodeId], disk: &Durable) -> ReportedState {
        let (base, _) = disk.log.base();
        let mut state = ReportedState {
            id,
            servers,
            echoes: (0, 0),
            role: Role::Follower,
            hard_state: disk.hard_state,
            leader: None,
            commit_index: base,
            votes: Vec::new(),
            progress: Vec::new(),
            log: disk.log.clone(),
            disk: None,
            unsaved_fields: Vec::new(),
            members: vec![(Index(0), peers.to_vec())],
        };
        state.follow_members(base.next());
        state
    }

    fn members(&self) -> &[NodeId] {
        self.members_at(Index(u64::MAX))
    }

    fn members_at(&self, at: Index) -> &[NodeId] {
        let latest = self.members.iter().rfind(|(index, _)| *index <= at);
        latest.map_or(&[], |(_, members)| members)
    }

    /// The log has changed from this index on.
    fn follow_members(&mut self, from: Index) {
        self.members.retain(|(index, _)| *index < from);
        for (index, Entry { payload, .. }) in (from.0..).zip(self.log.iter_from(from)) {
            if let Payload::Configuration(configuration) = payload {
                self.members.push((Index(index), configuration.voters.clone()));
            }
        }
    }

    fn check_members(&self, entries: &[Entry]) -> Result<(), InterfaceError> {
        let is_wrong = |entry: &Entry| match &entry.payload {
            Payload::Configuration(members) => members.voters.last().is_none_or(|id| id.0 > self.servers),
            _ => false,
        };
        match entries.iter().any(is_wrong) {
            true => Err(InterfaceError::Members {
                servers: self.servers,
            }),
            false => Ok(()),
        }
    }

    /// A snapshot must include only entries that the server has.
    fn check_snapshot(&self, snapshot: &Snapshot) -> Result<(), InterfaceError> {
        let (index, end) = (snapshot.last_index.0, self.log.last_index().0);
        match index > end {
            true => Err(InterfaceError::SnapshotBeyondLog { index, end }),
            false => Ok(()),
        }
    }

    fn followers(&self) -> Vec<(NodeId, Index, Index)> {
        let of = |peer: &NodeId| {
            let set = self.progress.iter().find(|(server, _)| server == peer);
            let [next_index, match_index] = set.map_or(NO_PROGRESS, |(_, indexes)| *indexes);
            (*peer, next_index, match_index)
        };
        self.members()
            .iter()
            .filter(|id| **id != self.id)
            .map(of)
            .collect()
    }
}

/// The effects of one call. A [`Runner`](super::Runner) reports them while it reads the answer of the program.
#[derive(Debug)]
pub struct Effects<'a> {
    state: &'a mut ReportedState,
    /// `None` when the server starts.
    input: Option<&'a Input>,
    before: Before,
    /// A new snapshot that is not saved yet.
    snapshot: Option<Snapshot>,
    save: Option<Save>,
    /// The log on disk before this call, if the call has saved another one.
    overwritten: Option<Earlier>,
    messages: Vec<Message>,
    own_fields: Vec<Option<Arc<str>>>,
    answers: Vec<ReadId>,
    resets_timer: bool,
    takes_reads: bool,
}

/// The server before a call.
#[derive(Debug)]
struct Before {
    leads: bool,
    term: Term,
    commit_index: Index,
    /// `None` as long as the call leaves the log alone.
    log: Option<Earlier>,
}

impl<'a> Effects<'a> {
    pub(super) fn new(state: &'a mut ReportedState, input: Option<&'a Input>) -> Effects<'a> {
        Effects {
            before: Before {
                leads: state.role == Role::Leader,
                term: state.hard_state.term,
                commit_index: state.commit_index,
                log: None,
            },
            state,
            input,
            snapshot: None,
            save: None,
            overwritten: None,
            messages: Vec::new(),
            own_fields: Vec::new(),
            answers: Vec::new(),
            resets_timer: matches!(input, None | Some(Input::TimerFired(Timer::Election))),
            takes_reads: true,
        }
    }

    fn received(&self) -> Option<&'a Message> {
        match self.input? {
            Input::Message(message) => Some(message),
            _ => None,
        }
    }

    /// A server that the program can know: a member, or the sender of its message, who may have left.
    fn server(&self, value: &Value) -> Option<NodeId> {
        let sender = self.received().map(|message| message.from);
        value
            .server()
            .filter(|id| self.state.members().contains(id) || *id == self.state.id || Some(*id) == sender)
    }

    /// The program sets `role`.
    pub fn role(&mut self, role: &Value) -> Result<(), InterfaceError> {
        self.state.role = match role {
            Value::Text(name) if name == "follower" => Role::Follower,
            Value::Text(name) if name == "candidate" => Role::Candidate,
            Value::Text(name) if name == "leader" => Role::Leader,
            _ => return Err(InterfaceError::Role(role.clone())),
        };
        Ok(())
    }

    /// The program sets `currentTerm`.
    pub fn term(&mut self, term: &Value) -> Result<(), InterfaceError> {
        let old = self.state.hard_state.term.0;
        self.state.hard_state.term = match term.number() {
            Some(new) if new >= old => Term(new),
            Some(new) => return Err(InterfaceError::TermWentBack { old, new }),
            None => return Err(InterfaceError::Term(term.clone())),
        };
        Ok(())
    }

    /// The program sets `votedFor`.
    pub fn vote(&mut self, vote: &Value) -> Result<(), InterfaceError> {
        if vote.server().is_none_or(|id| id.0 > self.state.servers) && *vote != Value::Null {
            return Err(InterfaceError::Vote(vote.clone()));
        }
        self.state.hard_state.voted_for = vote.server();
        Ok(())
    }

    /// The program sets `commitIndex`.
    pub fn commit(&mut self, index: &Value) -> Result<(), InterfaceError> {
        let wrong = || InterfaceError::CommitIndex(index.clone());
        self.state.commit_index = Index(index.number().ok_or_else(wrong)?);
        Ok(())
    }

    /// The program sets `votes`.
    pub fn votes(&mut self, votes: &[Value]) -> Result<(), InterfaceError> {
        let voter = |value: &Value| {
            // A server can leave after its vote.
            let counted = value.server().filter(|id| self.state.votes.contains(id));
            let wrong = || InterfaceError::Voter(value.clone());
            counted.or_else(|| self.server(value)).ok_or_else(wrong)
        };
        self.state.votes = votes.iter().map(voter).collect::<Result<_, _>>()?;
        Ok(())
    }

    /// The program sets `nextIndex` of a server.
    pub fn next_index(&mut self, peer: NodeId, index: &Value) -> Result<(), InterfaceError> {
        self.progress("nextIndex", 0, peer, index)
    }

    /// The program sets `matchIndex` of a server.
    pub fn match_index(&mut self, peer: NodeId, index: &Value) -> Result<(), InterfaceError> {
        self.progress("matchIndex", 1, peer, index)
    }

    fn progress(
        &mut self,
        name: &'static str,
        which: usize,
        peer: NodeId,
        value: &Value,
    ) -> Result<(), InterfaceError> {
        let least = NO_PROGRESS[which].0;
        let index = match value.number() {
            Some(index) if index >= least => index,
            _ if *value == Value::Missing || self.state.role != Role::Leader || peer == self.state.id => {
                least
            }
            _ => {
                let value = value.clone();
                return Err(InterfaceError::Progress {
                    name,
                    peer,
                    least,
                    value,
                });
            }
        };
        let progress = &mut self.state.progress;
        let place = progress.iter().position(|(server, _)| *server == peer);
        let place = place.unwrap_or_else(|| {
            progress.push((peer, NO_PROGRESS));
            progress.len() - 1
        });
        progress[place].1[which] = Index(index);
        Ok(())
    }

    /// The program replaces its log from an index on. Without an index: all of it that follows the snapshot.
    pub fn log(&mut self, from: &Value, values: &[Value]) -> Result<(), InterfaceError> {
        let (least, most) = (self.state.log.base().0.0 + 1, self.state.log.last_index().0 + 1);
        let first = match from.number() {
            Some(first) if (least..=most).contains(&first) => Index(first),
            None if *from == Value::Missing => Index(least),
            _ => {
                let value = from.clone();
                return Err(InterfaceError::LogFrom { least, most, value });
            }
        };
        let entries = reader::entries(Name::State("log"), first.0, values)?;
        self.state.check_members(&entries)?;
        for ((index, entry), value) in (first.0..).zip(&entries).zip(values) {
            if let Value::Entry(fields) = value {
                self.keep_own_fields(Saved::Entry(Index(index), entry.term), &fields[3]);
            }
        }
        self.log_changes(first);
        self.state.log.replace_from(first, &entries);
        self.state.follow_members(first);
        Ok(())
    }

    fn keep_own_fields(&mut self, of: Saved, whole: &Value) {
        if let Value::Text(json) = whole {
            self.state.unsaved_fields.push((of, json.as_str().into()));
        }
    }

    fn log_changes(&mut self, from: Index) {
        Earlier::keep(&mut self.before.log, &self.state.log, from);
        Earlier::keep(&mut self.state.disk, &self.state.log, from);
    }

    /// The program sets `snapshot`. That replaces the entries up to its last one. If it has own fields, its last field `whole` is all of it
    /// as a text of JSON.
    pub fn snapshot(&mut self, fields: Fields<'_>) -> Result<(), InterfaceError> {
        let of = Name::State("snapshot");
        let mut read = Reader { of, fields };
        let (snapshot, whole) = (read.snapshot()?, (read.fields)("whole"));
        let (index, term) = (snapshot.last_index, snapshot.last_term);
        if (index, term) == self.state.log.base() {
            return Ok(());
        }
        let members = match self.received().map(|message| &message.body) {
            Some(Body::InstallSnapshot { snapshot }) if index <= snapshot.last_index => {
                snapshot.configuration.voters.clone()
            }
            _ => {
                self.state.check_snapshot(&snapshot)?;
                self.state.members_at(index).to_vec()
            }
        };
        self.log_changes(index.next());
        self.state.log.compact(index, term);
        self.state.members = vec![(Index(0), members)];
        self.state.follow_members(index.next());
        self.snapshot = Some(snapshot);
        self.keep_own_fields(Saved::Snapshot(index), &whole);
        Ok(())
    }

    /// The program saves its term, vote, log and snapshot as they are now. One call makes one write, however often it saves.
    pub fn save(&mut self) {
        if let Some(disk) = self.state.disk.take() {
            Earlier::keep(&mut self.overwritten, &disk.log, disk.from);
        }
        let (snapshot, mut own_fields) = self
            .save
            .take()
            .map(|save| (save.snapshot, save.own_fields))
            .unwrap_or_default();
        own_fields.append(&mut self.state.unsaved_fields);
        self.save = Some(Save {
            hard_state: self.state.hard_state,
            snapshot: self.snapshot.take().or(snapshot),
            own_fields,
            append: self
                .overwritten
                .as_ref()
                .and_then(|disk| disk.change_to(&self.state.log)),
        });
    }

    /// The program sends a request.
    pub fn send(&mut self, to: &Value, kind: &str, fields: Fields<'_>) -> Result<(), InterfaceError> {
        let from = self.state.id;
        // Also one that is no member: a leader may tell a server of its removal.
        let exists = |peer: &NodeId| (1..=self.state.servers).contains(&peer.0);
        let peer = to.server().filter(exists).filter(|peer| *peer != from);
        let to = peer.ok_or_else(|| InterfaceError::Receiver(to.clone()))?;
        let (term, body) = messages::request(kind, &self.state.log, fields)?;
        match &body {
            Body::AppendEntries { entries, .. } => self.state.check_members(entries)?,
            Body::InstallSnapshot { snapshot } => self.state.check_snapshot(snapshot)?,
            _ => {}
        }
        self.state.echoes.1 += usize::from(self.received().is_some());
        self.messages.push(Message { from, to, term, body });
        Ok(())
    }

    /// The program replies to the request for which it was called.
    pub fn reply(&mut self, fields: Fields<'_>) -> Result<(), InterfaceError> {
        let request = self.received().ok_or(InterfaceError::NoRequest)?;
        let (term, body) = messages::reply(&request.body, &self.state.log, fields)?;
        let (from, to) = (self.state.id, request.from);
        self.messages.push(Message { from, to, term, body });
        Ok(())
    }

    /// The last request or reply has these fields of the program's own, as a JSON object.
    pub fn own_fields(&mut self, json: &str) {
        self.own_fields.resize(self.messages.len(), None);
        if let Some(last) = self.own_fields.last_mut() {
            *last = Some(json.into());
        }
    }

    /// The program wants a new election timeout.
    pub fn reset_election_timer(&mut self) {
        self.resets_timer = true;
    }

    /// The program answers a read.
    pub fn answer(&mut self, read: &Value) -> Result<(), InterfaceError> {
        let wrong = || InterfaceError::Read(read.clone());
        self.answers.push(ReadId(read.number().ok_or_else(wrong)?));
        Ok(())
    }

    /// The program has no function for this call. So it refuses a read, even as the leader.
    pub fn ignore(&mut self) {
        self.takes_reads = false;
    }

    /// A leader waits for its next heartbeat, any other server for its election timeout.
    fn timer(&self) -> Option<Timer> {
        let was_heartbeat = matches!(self.input, Some(Input::TimerFired(Timer::Heartbeat)));
        match self.state.role {
            Role::Leader => (!self.before.leads || was_heartbeat).then_some(Timer::Heartbeat),
            _ => (self.before.leads || self.resets_timer).then_some(Timer::Election),
        }
    }

    /// Checks what may be wrong in the middle of a call, but not after it.
    fn check(&self) -> Result<(), InterfaceError> {
        let (commit, end) = (self.state.commit_index.0, self.state.log.last_index().0);
        // Whoever removes committed entries breaks a rule, and hears that from the checks of the run.
        if commit > end && commit != self.before.commit_index.0 {
            return Err(InterfaceError::CommitBeyondLog { index: commit, end });
        }
        if self.state.echoes.1 > MOST_ECHOES * self.state.servers as usize {
            return Err(InterfaceError::Storm);
        }
        if self.snapshot.is_some() {
            return Err(InterfaceError::UnsavedSnapshot);
        }
        Ok(())
    }

    pub(super) fn finish(self, at: WorldTime) -> Result<Changes, InterfaceError> {
        let second = at.0 / 1_000_000;
        if self.state.echoes.0 != second {
            self.state.echoes = (second, 0);
        }
        self.check()?;
        let (timer, received) = (self.timer(), self.received());
        let Effects { state, before, .. } = self;
        let (role, HardState { term, voted_for }) = (state.role, state.hard_state);
        if term != before.term {
            state.leader = None;
        }
        if let Some(message) = received.filter(|message| matches!(message.body, Body::AppendEntries { .. }))
            && (message.term, role) == (term, Role::Follower)
        {
            state.leader = Some(message.from);
        }
        let leads = role == Role::Leader;
        let unsaved = self.save.as_ref().and(state.disk.as_ref());
        Ok(Changes {
            role,
            term,
            voted_for,
            leader: state.leader,
            votes: match role {
                Role::Follower => Vec::new(),
                _ => state.votes.clone(),
            },
            commit_index: state.commit_index,
            progress: if leads { state.followers() } else { Vec::new() },
            accepted: match (self.input, &before.log) {
                (Some(Input::Read { .. }), _) => leads && self.takes_reads,
                (_, Some(earlier)) => state.log.last_index() > earlier.log.last_index(),
                (_, None) => false,
            },
            log: before.log.and_then(|earlier| earlier.change_to(&state.log)),
            unsaved: unsaved.and_then(|disk| disk.change_to(&state.log)),
            save: self.save,
            messages: self.messages,
            own_fields: self.own_fields,
            timer,
            answers: self.answers,
        })
    }
}

//! The state of one server, derived from its events.

use crate::{KeyValue, Protocol, TimerState, TwoPhaseState, WorldTime, surviving_writes};
use raft_core::{
    Configuration, Durable, Duration, Index, Log, NodeId, Note, Payload, ProgressState, Role, Snapshot,
    SortedSet, Term, Timer, Write, WriteId,
};
use std::mem;
use std::sync::Arc;

/// A server at one point of a run. While a server is down, this shows the state that it would restart with, from its
/// disk and its page cache.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ServerState {
    /// The server's id.
    pub id: NodeId,
    /// Whether the process exists.
    pub up: bool,
    /// Whether the machine has no power. The process is then down as well.
    pub unpowered: bool,
    /// Whether the loss of power left a torn record on the disk.
    pub torn: bool,
    /// Whether the process is paused.
    pub paused: bool,
    /// By how much the disk's current or next batch of writes is delayed in all, if it is.
    pub stall: Option<Duration>,
    /// The role in the current term.
    pub role: Role,
    /// `currentTerm`, in memory.
    pub term: Term,
    /// `votedFor` in the current term, in memory.
    pub voted_for: Option<NodeId>,
    /// The leader of the current term, if the server knows it.
    pub leader: Option<NodeId>,
    /// The servers that voted for this one as candidate, and for a leader those that elected it.
    pub votes: SortedSet<NodeId>,
    /// The snapshot that replaced the beginning of the log, in memory.
    pub snapshot: Option<Arc<Snapshot>>,
    /// `log[]`, in memory.
    pub log: Log,
    /// `commitIndex`.
    pub commit_index: Index,
    /// `lastApplied`.
    pub last_applied: Index,
    /// The election timer, if it is running.
    pub election_timer: Option<TimerState>,
    /// The heartbeat timer, if it is running.
    pub heartbeat_timer: Option<TimerState>,
    /// A leader's `nextIndex[]` and `matchIndex[]` for every other server. Empty on other servers.
    pub progress: Vec<Progress>,
    /// The configuration that the server uses. Empty while the server is down.
    pub configuration: Configuration,
    /// The server to which this leader is transferring leadership.
    pub transfer: Option<NodeId>,
    /// What is durable on the disk.
    pub durable: Durable,
    /// What the server relies on as if it were durable, if that is more.
    pub claimed: Option<Durable>,
    /// Writes that are not synced and so are only in the page cache, oldest first. They survive a crash of the process
    /// but not a loss of power.
    pub pending: Vec<Write>,
    /// The server's copy of the key-value store.
    pub machine: KeyValue,
    /// Additional state if the server runs two-phase commit. Of the fields above, such a server uses only those for the
    /// disk, the log and the store.
    pub two_phase: Option<Box<TwoPhaseState>>,
}

/// What a leader knows about one follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The follower.
    pub server: NodeId,
    /// How the leader currently sends entries to it.
    pub state: ProgressState,
    /// The next entry to send to it.
    pub next_index: Index,
    /// The highest index up to which its log is known to match.
    pub match_index: Index,
}

impl ServerState {
    /// A server at the start of a run. Its disk is empty and the initial voters are S1…Sn.
    #[must_use]
    pub fn new(id: NodeId, voters: u32) -> ServerState {
        let mut server = ServerState {
            id,
            ..ServerState::default()
        };
        server.restart(voters, WorldTime(0));
        server
    }

    /// Restarts the server. If its disk holds another configuration than the initial one, the next event reports it.
    pub(crate) fn restart(&mut self, voters: u32, at: WorldTime) {
        self.up = true;
        (self.unpowered, self.torn) = (false, false);
        if let Some(two_phase) = &mut self.two_phase {
            return two_phase.restart(self.id, &self.log, at);
        }
        self.configuration.voters = (1..=voters).map(NodeId).collect();
    }

    /// Selects the protocol. Only Raft servers have voters.
    pub(crate) fn choose(&mut self, protocol: Protocol) {
        if protocol == Protocol::TwoPhaseCommit {
            self.configuration = Configuration::default();
            self.two_phase = Some(Box::default());
        }
    }

    /// The last index of the log that is durable on disk.
    #[must_use]
    pub fn synced_index(&self) -> Index {
        let unsafe_from = self.pending.iter().filter_map(|w| Some(w.append.as_ref()?.first));
        let on_disk = self.log.last_index().min(self.durable.log.last_index());
        let on_disk = unsafe_from.map(Index::prev).fold(on_disk, Ord::min);
        let agrees = |index: &Index| self.log.term_at(*index) == self.durable.log.term_at(*index);
        // The memory, or a write that the disk only claims to have synced, may have replaced entries that are durable.
        (0..=on_disk.0).rev().map(Index).find(agrees).unwrap_or_default()
    }

    /// The last index of the log that was written to disk, synced or not. A program of the user can forget to write.
    #[must_use]
    pub fn written_index(&self) -> Index {
        let last = |write: &Write| {
            let append = write.append.as_ref()?;
            Some(Index(append.first.prev().0 + append.entries.len() as u64))
        };
        match self.pending.iter().rev().find_map(last) {
            Some(last) => last.min(self.log.last_index()),
            None => self.claimed_index().unwrap_or_else(|| self.synced_index()),
        }
    }

    /// The last index that the server relies on as if it were durable, if it is higher than the durable one.
    #[must_use]
    pub fn claimed_index(&self) -> Option<Index> {
        let unsafe_from = self.pending.iter().filter_map(|w| Some(w.append.as_ref()?.first));
        let claimed = self.log.last_index().min(self.claimed.as_ref()?.log.last_index());
        let claimed = unsafe_from.map(Index::prev).fold(claimed, Ord::min);
        (claimed > self.synced_index()).then_some(claimed)
    }

    /// The timer of this kind, if it is running.
    #[must_use]
    pub fn timer(&self, timer: Timer) -> Option<TimerState> {
        match timer {
            Timer::Election => self.election_timer,
            Timer::Heartbeat => self.heartbeat_timer,
        }
    }

    /// Two-phase commit has a single timer, the reminder.
    pub(crate) fn move_timer(&mut self, timer: Timer, deadline: WorldTime) {
        if let Some(reminder) = self.two_phase.as_mut().and_then(|state| state.reminder.as_mut()) {
            reminder.deadline = deadline;
            return;
        }
        let moved = self.timer(timer).map(|state| TimerState { deadline, ..state });
        self.set_timer(timer, moved);
    }

    pub(crate) fn set_timer(&mut self, timer: Timer, state: Option<TimerState>) {
        match timer {
            Timer::Election => self.election_timer = state,
            Timer::Heartbeat => self.heartbeat_timer = state,
        }
    }

    /// Clears everything that existed only in the memory of the process.
    pub(crate) fn crash(&mut self) {
        let durable = mem::take(&mut self.durable);
        let claimed = self.claimed.take();
        let pending = mem::take(&mut self.pending);
        let mut written = claimed.as_ref().unwrap_or(&durable).clone();
        pending.iter().for_each(|write| written.apply(write));
        let mut two_phase = self.two_phase.take();
        if let Some(two_phase) = &mut two_phase {
            two_phase.crash();
        }
        *self = ServerState {
            two_phase,
            id: self.id,
            term: written.hard_state.term,
            voted_for: written.hard_state.voted_for,
            snapshot: written.snapshot,
            log: written.log,
            durable,
            claimed,
            pending,
            ..ServerState::default()
        };
    }

    /// Also loses unsynced writes, except those up to `through` and the given number of entries of the next write.
    pub(crate) fn power_off(&mut self, through: WriteId, entries: u32) {
        let pending = mem::take(&mut self.pending);
        self.claimed = None;
        surviving_writes(&pending, through, entries).for_each(|write| self.durable.apply(&write));
        self.crash();
        (self.unpowered, self.torn) = (true, entries > 0);
    }

    /// Replaces the disk of a stopped server by an empty one.
    pub(crate) fn wipe(&mut self) {
        *self = ServerState {
            id: self.id,
            unpowered: self.unpowered,
            ..ServerState::default()
        };
    }

    /// Replaces the disk of a stopped server by a backup, or by what the scenario says.
    pub(crate) fn restore_backup(&mut self, write: &Write, at: WorldTime) {
        self.wipe();
        self.write(write, at);
        self.sync(write.id);
    }

    /// Records a write. Its term and vote are not taken from it, because notes have already reported them, unless the
    /// operator changes the disk of a stopped server.
    pub(crate) fn write(&mut self, write: &Write, at: WorldTime) {
        if let Some(hard_state) = write.hard_state.filter(|_| !self.up) {
            (self.term, self.voted_for) = (hard_state.term, hard_state.voted_for);
        }
        if let Some(snapshot) = &write.snapshot {
            self.log.compact(snapshot.last_index, snapshot.last_term);
            self.snapshot = Some(snapshot.clone());
        }
        if let Some(append) = &write.append {
            self.log.replace_from(append.first, &append.entries);
        }
        if let Some(two_phase) = &mut self.two_phase {
            two_phase.write(self.id, write, at);
        }
        self.pending.push(write.clone());
    }

    /// Makes writes durable. Everything that the disk only claimed before becomes durable too.
    pub(crate) fn sync(&mut self, through: WriteId) {
        if let Some(claimed) = self.claimed.take() {
            self.durable = claimed;
        }
        let mut durable = mem::take(&mut self.durable);
        self.carry_out(through, &mut durable);
        self.durable = durable;
    }

    /// Records that the server relies on writes that are not synced.
    pub(crate) fn claim(&mut self, through: WriteId) {
        let mut claimed = self.claimed.take().unwrap_or_else(|| self.durable.clone());
        self.carry_out(through, &mut claimed);
        self.claimed = Some(claimed);
    }

    /// Applies the pending writes up to `through` to what a disk holds. This also ends a stall.
    fn carry_out(&mut self, through: WriteId, held: &mut Durable) {
        self.stall = None;
        let done = self.pending.iter().take_while(|write| write.id <= through);
        for write in self.pending.drain(..done.count()) {
            if let Some(two_phase) = &mut self.two_phase {
                two_phase.sync(&write);
            }
            held.apply(&write);
        }
    }

    /// Sets the state machine to the snapshot.
    pub(crate) fn restore(&mut self) {
        if let Some(snapshot) = &self.snapshot {
            self.machine = KeyValue::from_bytes(&snapshot.data);
            self.commit_index = snapshot.last_index;
            self.last_applied = snapshot.last_index;
        }
    }

    pub(crate) fn apply_entry(&mut self, index: Index) {
        self.last_applied = index;
        if let Some(two_phase) = &mut self.two_phase {
            return two_phase.apply(index, &self.log, &mut self.machine);
        }
        if let Some(Payload::Command(command)) = self.log.get(index).map(|e| &e.payload) {
            self.machine.apply(command);
        }
    }

    pub(crate) fn note(&mut self, note: &Note) {
        if let Note::ConfigurationChanged { configuration, .. } = note {
            self.configuration = (**configuration).clone();
            if self.role == Role::Leader {
                self.follow_members();
            }
        }
        match *note {
            Note::Became { role, term } => self.become_role(role, term),
            Note::VoteGranted { candidate } => self.voted_for = Some(candidate),
            Note::VoteCounted { voter } => {
                self.votes.add(voter);
            }
            Note::LeaderKnown { leader } => self.leader = Some(leader),
            Note::Truncated { from, .. } => self.log.truncate_from(from),
            Note::Progress {
                follower,
                state,
                next_index,
                match_index,
            } => {
                if let Some(p) = self.progress.iter_mut().find(|p| p.server == follower) {
                    p.state = state;
                    p.next_index = next_index;
                    p.match_index = match_index;
                }
            }
            Note::TransferStarted { to } => self.transfer = Some(to),
            Note::TransferAborted { .. } => self.transfer = None,
            Note::ConfigurationChanged { .. }
            | Note::ChangeRefused { .. }
            | Note::VoteRefused { .. }
            | Note::PreVoteGranted { .. }
            | Note::TransferRefused { .. }
            | Note::AppendRefused { .. }
            | Note::QuorumLost
            | Note::Ignored { .. } => {}
        }
    }

    /// Gives a leader one `progress` record for every other member of its configuration.
    fn follow_members(&mut self) {
        let next_index = self.log.last_index().next();
        let known = mem::take(&mut self.progress);
        let of = |server| {
            let fresh = Progress {
                server,
                state: ProgressState::Probe,
                next_index,
                match_index: Index(0),
            };
            known
                .iter()
                .find(|p| p.server == server)
                .copied()
                .unwrap_or(fresh)
        };
        let me = self.id;
        let others = self.configuration.members().filter(|id| *id != me);
        self.progress = others.map(of).collect();
    }

    fn become_role(&mut self, role: Role, term: Term) {
        if term != self.term {
            self.term = term;
            self.voted_for = None;
        }
        self.role = role;
        self.progress.clear();
        if role == Role::Leader {
            self.leader = Some(self.id);
            self.follow_members();
        } else {
            self.leader = None;
            self.transfer = None;
            self.votes.clear();
        }
    }
}

//! The state of one server (Figure 2, "state") and its entry point, [`Raft::step`].

use crate::durability::Disk;
use crate::membership::{ConfigurationEntry, configurations};
use crate::reads::{ForwardedReads, PendingRead};
use crate::removals::Removal;
use crate::replication::AppendEntries;
use crate::rounds::Round;
use crate::rounds::Rounds;
use crate::transfer::Transfer;
use crate::{
    Body, Config, Configuration, Durable, Duration, HardState, IgnoredBecause, Index, Input, Instant, Log,
    Message, NodeId, Note, Output, Progress, Role, Rule, Snapshot, Span, Term, Timer,
};
use alloc::collections::VecDeque;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// One server of Raft. It is plain data that changes only in [`Raft::step`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Raft {
    pub(crate) id: NodeId,
    /// Shared, so that cloning a server is cheap.
    pub(crate) config: Arc<Config>,
    // Persistent state on all servers.
    pub(crate) term: Term,
    pub(crate) voted_for: Option<NodeId>,
    pub(crate) log: Log,
    /// The snapshot that replaced the beginning of the log, if the log was compacted.
    pub(crate) snapshot: Option<Arc<Snapshot>>,
    pub(crate) disk: Disk,
    // Volatile state on all servers.
    pub(crate) role: Role,
    pub(crate) leader: Option<NodeId>,
    pub(crate) commit_index: Index,
    /// The servers that voted for this candidate or leader, or that would vote for this pre-candidate, sorted by id. Empty for a follower.
    pub(crate) votes: Vec<NodeId>,
    /// All configurations from the log's base on, in log order. The first one may come from before the base.
    pub(crate) configurations: Vec<ConfigurationEntry>,
    /// The configuration that this server uses.
    pub(crate) configuration: Arc<Configuration>,
    /// If changes of members count when they are applied: up to which index the host has applied them.
    pub(crate) applied: Option<Index>,
    // Volatile state on leaders: one `Progress` for every other server. Empty on other servers.
    pub(crate) progress: Vec<Progress>,
    /// The servers that this leader has removed in its term, sorted by id.
    pub(crate) removals: Vec<Removal>,
    pub(crate) rounds: Rounds,
    /// Reads that wait for a round of heartbeats, sorted by the round that each one needs.
    pub(crate) reads: VecDeque<PendingRead>,
    /// Reads that this server forwarded to a leader.
    pub(crate) forwarded: ForwardedReads,
    pub(crate) transfer: Option<Transfer>,
    /// The share of the committed entries that a learner needs before it can get a vote, in parts per million.
    pub(crate) promotion_share: u32,
    /// Whether this server begins a term as leader with a no-op.
    pub(crate) noop: bool,
    /// See [`Raft::stay_sticky_until_timeout`].
    pub(crate) sticky_until_timeout: bool,
    /// See [`Raft::set_quorum_timeout`].
    pub(crate) quorum_timeout: Option<Duration>,
    /// The time of the last message from a leader. Cleared when the election timer fires.
    pub(crate) last_leader_contact: Option<Instant>,
    /// The time of the current step.
    pub(crate) now: Instant,
}

impl Raft {
    /// Starts a server from the contents of its disk. A first boot is a restart from an empty disk.
    ///
    /// The server starts as a follower. It has committed only what its snapshot contains. Its only outputs restore that snapshot and set
    /// the election timer.
    pub fn start(id: NodeId, config: Config, durable: Durable, now: Instant, out: &mut Vec<Output>) -> Raft {
        Raft::boot(id, config, (durable, None), now, out)
    }

    /// Starts a server. `applied` says when changes of members count, as in [`Raft::count_changes_through`].
    pub(crate) fn boot(
        id: NodeId,
        config: Config,
        (durable, applied): (Durable, Option<Index>),
        now: Instant,
        out: &mut Vec<Output>,
    ) -> Raft {
        let Durable {
            hard_state,
            snapshot,
            log,
        } = durable;
        let initial = Configuration::of(&config.voters);
        // A server that ever answered a leader has at least its term on disk.
        let may_have_heard_leader = hard_state != HardState::default() || log.last_index() > Index(0);
        let mut raft = Raft {
            id,
            configurations: configurations(initial.clone(), snapshot.as_deref(), &log),
            configuration: Arc::new(initial),
            applied,
            config: Arc::new(config),
            term: hard_state.term,
            voted_for: hard_state.voted_for,
            disk: Disk::holding(hard_state, log.last_index()),
            role: Role::Follower,
            leader: None,
            commit_index: log.base().0,
            log,
            snapshot,
            votes: Vec::new(),
            progress: Vec::new(),
            removals: Vec::new(),
            rounds: Rounds::default(),
            reads: VecDeque::new(),
            forwarded: ForwardedReads::default(),
            transfer: None,
            promotion_share: 1_000_000,
            noop: true,
            sticky_until_timeout: false,
            quorum_timeout: None,
            last_leader_contact: None,
            now,
        };
        if may_have_heard_leader && raft.config.stickiness && raft.enforces(Rule::LeaseAfterRestart) {
            raft.last_leader_contact = Some(now);
        }
        if raft.enforces(Rule::ConfigurationFromDisk) {
            raft.reconfigure(out);
        } else {
            raft.configurations = Vec::from([(Index(0), raft.configuration.clone())]);
        }
        out.extend(raft.snapshot.clone().map(Output::Restore));
        raft.set_election_timer(out);
        raft
    }

    /// Handles one input and appends the resulting outputs to `out`, in order.
    ///
    /// # Panics
    /// If the host breaks its contract: it reports a write that was never issued, or changes `Config::voters`.
    pub fn step(&mut self, now: Instant, input: Input, out: &mut Vec<Output>) {
        self.now = now;
        if self.changes_count_when_committed() {
            self.reconfigure(out); // the last step may have committed one
        }
        match input {
            Input::TimerFired(Timer::Election) => self.on_election_timeout(out),
            Input::TimerFired(Timer::Heartbeat) => self.on_heartbeat_timeout(out),
            Input::Message(ref message) => self.on_message(message, out),
            Input::Propose { id, command } => self.propose(id, command, out),
            Input::ProposeAll(all) => self.propose_all(all, out),
            Input::Read { id, mode } => self.read(id, mode, out),
            Input::ChangeMembership { id, change } => self.change_membership(id, &change, out),
            Input::TransferLeadership { to } => self.transfer_leadership(to, out),
            Input::Synced(through) => self.on_synced(through, out),
            Input::Compact { index, data } => self.compact(index, data, out),
            Input::Configure(config) => self.configure(config, out),
        }
        if self.transfer.is_some() {
            self.advance_transfer(out);
        }
        self.forward_reads_again(out);
        if !self.reads.is_empty() {
            self.advance_reads(out);
        }
    }

    /// Applies the rules that hold for every message (Figure 2, "all servers"), then handles its content.
    fn on_message(&mut self, message: &Message, out: &mut Vec<Output>) {
        let Message {
            from,
            to,
            term,
            ref body,
        } = *message;
        if to != self.id || from == self.id || !self.accepts_message(from, body) {
            return self.ignore(from, IgnoredBecause::Stranger, out);
        }
        // Thesis 4.2.3: a server that hears from a leader ignores candidates, unless the leader itself asked for the election.
        let may_refuse = self.config.stickiness && matches!(body, Body::RequestVote { transfer: false, .. });
        if may_refuse && self.sticks_to_leader(from) && self.enforces(Rule::LeaderStickiness) {
            return self.refuse_vote_while_leader_is_alive(from, out);
        }
        // §5.1: a server that sees a newer term adopts it and becomes a follower. A pre-vote request does not count (thesis 9.6). A granted one
        // does not either: its sender may already be in the term in which this server wants to start the election.
        let was_leader = self.role == Role::Leader;
        let asks_or_grants = matches!(
            body,
            Body::PreVote { .. } | Body::PreVoteReply { granted: true, .. }
        );
        let newer_term = term > self.term && !asks_or_grants;
        if newer_term {
            self.become_role(Role::Follower, term, out);
        }
        let restart_timer = self.on_body(from, term, body, newer_term, out);
        // §5.2: a server restarts its election timer only if it granted a vote or heard from the current leader. A leader has no election
        // timer, so a deposed leader needs a new one.
        let leads = self.role == Role::Leader;
        let deposed = was_leader && !leads;
        if restart_timer || deposed || (!leads && !self.enforces(Rule::TimerOnlyWhenHeard)) {
            self.set_election_timer(out);
        }
    }

    /// Handles what a message says. Returns whether this server must restart its election timer.
    fn on_body(
        &mut self,
        from: NodeId,
        term: Term,
        body: &Body,
        newer_term: bool,
        out: &mut Vec<Output>,
    ) -> bool {
        match *body {
            Body::RequestVote {
                last_log_index,
                last_log_term,
                transfer: _,
            } => {
                let granted = self.on_request_vote(from, term, (last_log_term, last_log_index), out);
                return granted && self.enforces(Rule::TimerOnVote);
            }
            Body::AppendEntries {
                prev_log_index,
                prev_log_term,
                ref entries,
                leader_commit,
                round,
            } => {
                let append = AppendEntries {
                    prev_log_index,
                    prev_log_term,
                    entries,
                    leader_commit,
                    round,
                };
                return self.on_append_entries(from, term, &append, out);
            }
            Body::InstallSnapshot { ref snapshot } => {
                return self.on_install_snapshot(from, term, snapshot, out);
            }
            Body::TimeoutNow => return self.on_timeout_now(from, term, out),
            Body::PreVote {
                last_log_index,
                last_log_term,
            } => self.on_pre_vote(from, term, (last_log_term, last_log_index), out),
            Body::ReadIndex { id } => self.on_read_index(from, id, out),
            _ => return self.on_reply(from, term, body, newer_term, out),
        }
        false
    }

    /// Handles the reply to a request of this server. Returns whether this server must restart its election timer.
    fn on_reply(
        &mut self,
        from: NodeId,
        term: Term,
        reply: &Body,
        newer_term: bool,
        out: &mut Vec<Output>,
    ) -> bool {
        self.write(None, out);
        match *reply {
            Body::ReadIndexReply { id, index } => self.on_read_index_reply(id, index, out),
            _ if newer_term => {} // the newer term was all that mattered
            Body::RequestVoteReply { granted } => self.on_request_vote_reply(from, term, granted, out),
            Body::PreVoteReply { granted, asked_in } => {
                return self.on_pre_vote_reply(from, asked_in, granted, out);
            }
            Body::AppendEntriesReply {
                success,
                index,
                conflict,
                round,
            } => self.on_append_entries_reply(from, term, (success, index, conflict), round, out),
            Body::InstallSnapshotReply { index } => {
                self.on_append_entries_reply(from, term, (true, index, None), Round(0), out);
            }
            _ => {} // requests are handled in `on_body`
        }
        false
    }

    /// Changes the settings at run time.
    fn configure(&mut self, config: Config, out: &mut Vec<Output>) {
        assert_eq!(
            config.voters, self.config.voters,
            "`Configure` cannot change the voters"
        );
        self.config = Arc::new(config);
        self.rounds.no_lease_through = self.rounds.latest;
        self.follow_applied_changes(out);
    }

    /// Whether this server enforces a rule. The code consults each rule in exactly one place.
    pub(crate) fn enforces(&self, rule: Rule) -> bool {
        self.config.rules.enforces(rule)
    }

    pub(crate) fn ignore(&self, from: NodeId, because: IgnoredBecause, out: &mut Vec<Output>) {
        out.push(Output::Note(Note::Ignored { from, because }));
    }

    /// Sets the election timer. The host draws a new random timeout each time (§5.2).
    pub(crate) fn set_election_timer(&self, out: &mut Vec<Output>) {
        out.push(Output::SetTimer(Timer::Election, self.config.election_timeout));
    }

    pub(crate) fn set_heartbeat_timer(&mut self, out: &mut Vec<Output>) {
        // A leader has no other timer, so this one also fires when the quorum timeout expires.
        let after = match self.quorum_time_left() {
            Some(left) if left > Duration(0) => left.min(self.config.heartbeat),
            _ => self.config.heartbeat,
        };
        out.push(Output::SetTimer(Timer::Heartbeat, Span::exactly(after)));
    }

    /// All other servers in the configuration.
    pub(crate) fn peers(&self) -> impl Iterator<Item = NodeId> {
        let id = self.id;
        self.configuration.members().filter(move |&peer| peer != id)
    }

    /// All other voters.
    pub(crate) fn other_voters(&self) -> impl Iterator<Item = NodeId> {
        let id = self.id;
        self.configuration.all_voters().filter(move |&peer| peer != id)
    }

    /// Whether this server handles a message. A server that was just added may not know the leader or the candidates yet, so it accepts
    /// requests from any server (thesis 4.1). It accepts replies only from members of its configuration, because it sends requests only to
    /// them. The exception are reads: it forwards them to its leader, which leads until its own removal is committed (thesis 4.2.2).
    fn accepts_message(&self, from: NodeId, body: &Body) -> bool {
        matches!(body, Body::ReadIndexReply { .. })
            || (!body.is_reply() && self.enforces(Rule::ServeStrangers))
            || self.configuration.is_member(from)
    }
}

/// Read access to the server's state.
impl Raft {
    /// The id of this server.
    #[must_use]
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// The settings of this server.
    #[must_use]
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// The role of this server in its current term.
    #[must_use]
    pub fn role(&self) -> Role {
        self.role
    }

    /// The latest term that this server has seen.
    #[must_use]
    pub fn current_term(&self) -> Term {
        self.term
    }

    /// The candidate that received this server's vote in the current term.
    #[must_use]
    pub fn voted_for(&self) -> Option<NodeId> {
        self.voted_for
    }

    /// The current term and vote in memory. The disk may not have them yet.
    #[must_use]
    pub fn hard_state(&self) -> HardState {
        HardState {
            term: self.term,
            voted_for: self.voted_for,
        }
    }

    /// The leader of the current term, if this server knows it. A leader returns its own id.
    #[must_use]
    pub fn leader(&self) -> Option<NodeId> {
        self.leader
    }

    /// The servers that voted for this candidate or leader, or that would vote for this pre-candidate, sorted by id. Empty for a follower.
    #[must_use]
    pub fn votes(&self) -> &[NodeId] {
        &self.votes
    }

    /// When this server last heard from a leader, or assumes so after a restart. `None` once its election timer has fired.
    #[must_use]
    pub fn last_leader_contact(&self) -> Option<Instant> {
        self.last_leader_contact
    }

    /// The server to which this leader is transferring its leadership.
    #[must_use]
    pub fn transfer(&self) -> Option<NodeId> {
        self.transfer.map(|transfer| transfer.to)
    }

    /// The log in memory. The disk may not have all of it yet.
    #[must_use]
    pub fn log(&self) -> &Log {
        &self.log
    }

    /// Lets this server's log and `other` share the memory of their common entries. Nothing else changes.
    pub fn share_log(&mut self, other: &Log) {
        self.log.share_with(other);
    }

    /// The snapshot that replaced the beginning of the log, if the log was compacted.
    #[must_use]
    pub fn snapshot(&self) -> Option<&Snapshot> {
        self.snapshot.as_deref()
    }

    /// The last index up to which this server's log is durable.
    #[must_use]
    pub fn synced_index(&self) -> Index {
        self.disk.synced_index()
    }

    /// The last index that this server knows to be committed.
    #[must_use]
    pub fn commit_index(&self) -> Index {
        self.commit_index
    }

    /// The configuration that this server uses: the latest one in its log, unless [changes count when they are
    /// applied](Raft::start_with_applied_changes).
    #[must_use]
    pub fn configuration(&self) -> &Configuration {
        &self.configuration
    }

    /// The leader's knowledge of each other server, in the order of [`Configuration::members`]. Empty if this server is not the leader.
    #[must_use]
    pub fn progress(&self) -> &[Progress] {
        &self.progress
    }
}

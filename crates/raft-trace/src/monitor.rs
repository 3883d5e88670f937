//! Checks all properties after every event, using only the events. This file follows the servers, and each module checks some properties.
//!
//! The cost of a check does not depend on the length of the logs. Logs are kept as hash chains, so one comparison
//! covers a whole prefix. Only a crash takes longer: it replaces a whole chain, one step per 32 entries.

mod appended;
mod atomicity;
mod begin;
mod chain;
mod client_checks;
mod commits;
mod durability;
mod exactly_once;
mod figure_3;
mod freshness;
mod membership;
mod progress;
mod quorum_durability;
mod storage;
mod terms;
mod votes;

use crate::linearizability::Verdict;
use crate::{Event, Evidence, LinkLoss, Packet, Seq, TraceEvent, Violation, WorldTime};
use appended::Appended;
use atomicity::Atomicity;
pub use atomicity::Wait;
use chain::{ChainLink, HashChain};
use client_checks::ClientChecks;
use commits::Commits;
use durability::Durability;
use exactly_once::ExactlyOnce;
use freshness::Freshness;
use membership::Membership;
use progress::ProgressCheck;
use quorum_durability::QuorumDurability;
use raft_core::{
    Index, Message, NodeId, Note, Role, SharedVec, Snapshot, SortedMap, Term, Timer, Write, WriteId,
};
use storage::Durable;
use terms::Terms;
use votes::Votes;

/// Follows a run and checks every property. Each property is reported only once per run, at its first violation,
/// because later violations are mostly consequences of the first. Clones are cheap: they share everything that grows.
#[derive(Clone, Debug, Default)]
pub struct Monitor {
    servers: Vec<MonitoredServer>,
    leaders: Leaders,
    appended: Appended,
    /// The committed entries from index 1, each with the server that was the first to commit it.
    committed: SharedVec<(ChainLink, NodeId)>,
    /// For each term: the highest index that was committed in this term or an earlier one. Terms that did not commit
    /// further than earlier terms are left out.
    committed_by: SortedMap<Term, Index>,
    terms: Terms,
    votes: Votes,
    commits: Commits,
    quorum_durability: QuorumDurability,
    membership: Membership,
    durability: Durability,
    freshness: Freshness,
    progress: ProgressCheck,
    exactly_once: ExactlyOnce,
    /// What clients observed, with any protocol.
    clients: ClientChecks,
    /// Replaces all other checks if the servers run two-phase commit.
    atomicity: Option<Box<Atomicity>>,
    /// The number of initial voters.
    voters: u32,
    violations: Vec<Violation>,
    /// The event being checked.
    now: (Seq, WorldTime),
}

/// The leader of each term.
type Leaders = SortedMap<Term, NodeId>;

/// The state of a server that the checks need.
#[derive(Clone, Debug, Default)]
struct MonitoredServer {
    role: Role,
    term: Term,
    /// The server's vote in `term`.
    voted_for: Option<NodeId>,
    log: HashChain,
    /// What the server still has after a loss of power.
    durable: Durable,
    /// What the server relies on, if that is more than what is durable.
    claimed: Option<Durable>,
    /// Whether the server decided so, because it syncs later. Otherwise its disk lies.
    syncs_later: bool,
    /// Writes that are not synced. They survive a crash of the process but not a loss of power.
    pending: Vec<Write>,
    /// The configuration that the server has reported since its start. `None`: it uses the initial one.
    uses: Option<std::sync::Arc<raft_core::Configuration>>,
}

impl Monitor {
    /// All violations so far, in the order of events, at most one for each property.
    #[must_use]
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// The term of the entry that was committed at this index, if one was.
    #[must_use]
    pub fn committed_term(&self, index: Index) -> Option<Term> {
        let (link, _) = self.committed.get(index.0.checked_sub(1)?)?;
        Some(link.term)
    }

    /// The indexes at which any log has ever had a configuration, in ascending order. They save searching a long log.
    #[must_use]
    pub fn configuration_indexes(&self) -> Vec<Index> {
        self.membership.indexes()
    }

    /// The highest index that any server has committed, and the configuration whose voters decided that.
    #[must_use]
    pub fn latest_commit(&self) -> (Index, &std::sync::Arc<raft_core::Configuration>) {
        (
            self.quorum_durability.committed(),
            self.quorum_durability.configuration(),
        )
    }

    /// Stores the parts that the servers' logs have in common only once. This saves memory in long runs and has no
    /// other effect.
    pub fn share_memory(&mut self) {
        // In a partition, the logs of the two sides differ. So each log is compared with all others.
        for i in 0..self.servers.len() {
            let log = self.servers[i].log.clone();
            for server in &mut self.servers[i..] {
                server.log.share_with(&log);
                server.durable.log.share_with(&log);
            }
        }
    }

    /// With two-phase commit: the longest time that a server which had voted waited for the decision, including waits
    /// that have not ended.
    #[must_use]
    pub fn longest_wait(&self, now: WorldTime) -> Option<Wait> {
        self.atomicity.as_ref()?.longest_wait(now)
    }

    /// Whether the observations of all clients so far are linearizable, including reads in modes that may be stale.
    #[must_use]
    pub fn linearizable(&self) -> &Verdict {
        self.clients.verdict()
    }

    /// Checks the next event.
    ///
    /// # Panics
    /// If the event names a server that does not exist in this run.
    #[inline]
    pub fn observe(&mut self, event: &TraceEvent) {
        // Most events are of these kinds. They cannot violate any property unless one of the conditions below holds.
        let quiet = match event.event {
            Event::TimerSet { timer, deadline, .. } | Event::TimerMoved { timer, deadline, .. } => {
                if timer == Timer::Election {
                    self.progress.election_timer_set(event.at, deadline);
                }
                true
            }
            // The operator can make a timer fire.
            Event::TimerFired { .. } => event.cause.is_some(),
            Event::Delivered { message } => {
                self.progress.delivered(event.at, message);
                true
            }
            Event::TimerStopped { .. } => true,
            _ => false,
        };
        if !quiet || self.must_check_every_event(event.at) {
            self.check(event);
        }
    }

    /// Checks the events of one step. `loss` is the setting after it: for Progress, a link that loses every message counts as cut.
    #[inline]
    pub fn observe_step(&mut self, events: &[TraceEvent], loss: &(impl LinkLoss + Clone + 'static)) {
        // Only the first event of a step can change a setting.
        if let Some(first) = events.first() {
            self.progress.topology.follow_loss(&first.event, loss);
        }
        events.iter().for_each(|event| self.observe(event));
    }

    /// Whether any event, even a quiet one, can reveal a violation: because the cluster has made no progress for too
    /// long, or because a configuration change depends on the next event.
    #[inline]
    fn must_check_every_event(&self, at: WorldTime) -> bool {
        self.progress.may_be_overdue(at) || self.membership.waits() || self.atomicity.is_some()
    }

    fn check(&mut self, event: &TraceEvent) {
        self.now = (event.seq, event.at);
        if let Some(atomicity) = &mut self.atomicity {
            let found = atomicity.observe(event);
            self.report_if(found.map(|what| Evidence::TwoPhase { what }));
            let broken = self.clients.observe(event);
            return self.report_if(broken);
        }
        if self.membership.waits() {
            let early = self.membership.next(&event.event);
            self.report_if(early);
        }
        self.progress.follow_work(event);
        match &event.event {
            Event::TimerFired { .. } if event.cause.is_none() => self.progress.follow(event),
            Event::TimerSet { .. }
            | Event::TimerMoved { .. }
            | Event::TimerStopped { .. }
            | Event::TimerFired { .. }
            | Event::Delivered { .. }
            | Event::Kept { .. } => {}
            Event::Sent {
                message: id,
                packet: packet @ Packet::Raft { message },
                arrives,
            } => {
                self.progress.sent(event.at, *id, packet, *arrives);
                self.observe_message(message);
            }
            Event::Written { server, write } => self.write(*server, write),
            Event::Synced { server, through } => self.sync(*server, *through),
            Event::SyncClaimed { server, through } | Event::SyncPostponed { server, through } => {
                let committed = |index| committed_at(&self.committed, index);
                let later = matches!(event.event, Event::SyncPostponed { .. });
                self.servers[position(*server)].claim(*through, later, committed);
            }
            Event::Applied { server, index } => {
                self.apply(*server, *index);
                self.freshness.observe(&event.event);
            }
            _ => self.observe_rest(event),
        }
        let overdue = self.progress.overdue(event.at);
        self.report_if(overdue);
    }

    /// Checks events that are less frequent or happen outside the servers.
    fn observe_rest(&mut self, event: &TraceEvent) {
        match &event.event {
            Event::Noted { server, note } => self.note(*server, note),
            Event::Committed { server, through } => self.commit_and_count(*server, *through),
            Event::Restored { server, through } => {
                self.commit_and_count(*server, *through);
                self.freshness.observe(&event.event);
            }
            Event::BeganWith { server, write } => self.begin_with(event, *server, write),
            Event::Began { .. }
            | Event::ServersAdded { .. }
            | Event::Crashed { .. }
            | Event::PoweredOff { .. }
            | Event::Wiped { .. }
            | Event::BackupRestored { .. }
            | Event::Restarted { .. } => {
                self.start_or_stop(&event.event);
            }
            // Two-phase commit is the only protocol besides Raft.
            Event::ProtocolChosen { .. } => {
                let servers = self.servers.len() as u32; // was created from a u32
                self.atomicity = Some(Box::new(Atomicity::new(servers)));
            }
            clients => {
                let stale = self.freshness.observe(clients);
                self.report_if(stale);
                let broken = self.clients.observe(event);
                self.report_if(broken);
            }
        }
        self.progress.follow(event);
    }

    fn start_or_stop(&mut self, event: &Event) {
        let committed = |index| committed_at(&self.committed, index);
        match event {
            Event::Began { servers, voters, .. } => {
                self.servers = vec![MonitoredServer::default(); *servers as usize];
                self.voters = *voters;
                self.membership.begin(*voters);
            }
            Event::ServersAdded { servers } => {
                self.servers.resize(*servers as usize, MonitoredServer::default());
            }
            Event::Crashed { server } => self.servers[position(*server)].crash(committed),
            Event::PoweredOff {
                server,
                through,
                entries,
            } => self.servers[position(*server)].power_off(*through, *entries, committed),
            Event::Restarted { server } => self.servers[position(*server)].uses = None,
            Event::Wiped { server } => self.servers[position(*server)] = MonitoredServer::default(),
            Event::BackupRestored { server, write } => {
                self.servers[position(*server)].restore_backup(write, committed);
            }
            _ => {}
        }
        let servers = &self.servers[..];
        let found = [
            self.terms.start_or_stop(event, servers),
            self.durability.start_or_stop(event, servers, &self.leaders),
            self.quorum_durability.stop(event, servers),
            self.freshness.observe(event),
        ];
        self.commits.start_or_stop(event);
        // One power failure stops its servers one after another, and the majority can be gone before the last of them.
        for violation in &mut self.violations {
            if violation.at == self.now.1 {
                self.quorum_durability.recount(&mut violation.evidence, servers);
            }
        }
        found.into_iter().for_each(|found| self.report_if(found));
    }

    /// Checks a message against what its sender said and did before.
    fn observe_message(&mut self, message: &Message) {
        let server = &self.servers[position(message.from)];
        self.durability.observe_message(message, server);
        let back = self.terms.observe_message(message);
        self.report_if(back);
        let twice = self.votes.observe_message(message, &self.leaders);
        self.report_if(twice);
    }

    fn note(&mut self, id: NodeId, note: &Note) {
        match *note {
            Note::Became { role, term } => {
                let back = self.terms.become_role(id, term);
                self.report_if(back);
                self.become_role(id, role, term);
            }
            Note::Truncated { from, .. } => {
                self.check_leader_append_only(id, from);
                let server = self.server(id);
                server.log.truncate_from(from);
                self.log_changed(id, Some(from));
            }
            Note::ConfigurationChanged {
                ref configuration, ..
            } => self.server(id).uses = Some(configuration.clone()),
            Note::VoteGranted { candidate } => {
                let server = &mut self.servers[position(id)];
                server.voted_for = Some(candidate);
                self.votes.grant(id, candidate, server.term);
            }
            Note::VoteCounted { voter } if voter == id => {
                let twice = self
                    .votes
                    .count_own(id, &self.servers[position(id)], &self.leaders);
                self.report_if(twice);
            }
            _ => {}
        }
    }

    fn sync(&mut self, id: NodeId, through: WriteId) {
        let committed = |index| committed_at(&self.committed, index);
        self.servers[position(id)].sync(through, committed);
        let lost = self.quorum_durability.synced(id, &self.servers);
        self.report_if(lost);
    }

    fn commit_and_count(&mut self, id: NodeId, through: Index) {
        self.commit(id, through);
        let missing = self.count_disks(id);
        self.report_if(missing);
        let back = self.commits.commit(id, through, &self.servers[position(id)]);
        self.report_if(back);
    }

    fn apply(&mut self, id: NodeId, index: Index) {
        let log = &self.servers[position(id)].log;
        // Entries that the server knew to be committed were checked at that time, unless its log has changed since.
        if !self.commits.covers(id, index, log) {
            self.commit(id, index);
        }
        let log = &self.servers[position(id)].log;
        let twice = self.exactly_once.apply(id, index, log.get(index));
        if let Some(Evidence::AppliedTwice { op, .. }) = twice {
            self.clients.applied_twice(op);
        }
        self.report_if(twice);
    }

    /// Informs the checks that a log changed from index `first` on, or entirely if `first` is `None`.
    fn log_changed(&mut self, id: NodeId, first: Option<Index>) {
        let server = &self.servers[position(id)];
        self.durability.log_changed(id, server, first);
        let removed = self.commits.log_changed(id, server, first);
        self.report_if(removed);
    }

    /// When an entry is committed for the first time, checks that it is on the disks of a majority.
    fn count_disks(&mut self, id: NodeId) -> Option<Evidence> {
        // This applies only to this commit, even if other servers learned of the entry long before.
        let left = self.membership.left();
        let last = Index(self.committed.len());
        if last <= self.quorum_durability.committed() {
            return None;
        }
        let configuration = left.unwrap_or_else(|| self.membership.in_force(&self.servers[position(id)]));
        let committed = (last, committed_at(&self.committed, last)?);
        self.quorum_durability
            .commit(id, committed, configuration, &self.servers)
    }

    fn become_role(&mut self, id: NodeId, role: Role, term: Term) {
        let server = self.server(id);
        if server.term != term {
            server.voted_for = None;
        }
        server.role = role;
        server.term = term;
        if role == Role::Leader {
            self.check_election_safety(id, term);
            self.check_leader_completeness(id);
        }
    }

    fn write(&mut self, id: NodeId, write: &Write) {
        if let Some(snapshot) = &write.snapshot {
            self.check_snapshot(id, snapshot);
            self.install_snapshot(id, snapshot);
        }
        if let Some(append) = &write.append {
            self.check_leader_append_only(id, append.first);
            self.server(id).log.replace_from(append);
            self.check_log_matching(id, append);
        }
        let server = &mut self.servers[position(id)];
        // A running server reports its term before it writes it. The operator can also write to the disk of a stopped one.
        if let Some(hard_state) = write.hard_state.filter(|written| written.term > server.term) {
            (server.term, server.voted_for) = (hard_state.term, hard_state.voted_for);
        }
        server.pending.push(write.clone());
        if let Some(append) = &write.append {
            let committed = self.commits.index(id);
            let apart = self.membership.append(id, append, server, committed);
            self.report_if(apart);
        }
        match (&write.snapshot, &write.append) {
            (Some(_), _) => self.log_changed(id, None),
            (None, Some(append)) => self.log_changed(id, Some(append.first)),
            (None, None) => {}
        }
    }

    /// Replaces a log by what a snapshot covers. The entries come from a server whose log holds the snapshot's last
    /// entry, or else from the committed entries.
    fn install_snapshot(&mut self, id: NodeId, snapshot: &Snapshot) {
        let (index, term) = (snapshot.last_index, snapshot.last_term);
        let mut logs = self.servers.iter().map(|server| &server.log);
        let like = logs.find(|log| log.has(index, term)).cloned();
        let known = |i| match &like {
            Some(log) => log.get(i),
            None if i == index => self.appended.get(index, term),
            None => committed_at(&self.committed, i),
        };
        self.servers[position(id)].log.compact(index, term, known);
    }

    /// A server committed or applied every entry up to `through`.
    fn commit(&mut self, id: NodeId, through: Index) {
        if !self.check_state_machine_safety(id, through) {
            return;
        }
        let MonitoredServer { term, ref log, .. } = self.servers[position(id)];
        for index in self.committed.len() + 1..=through.0 {
            let Some(link) = log.get(Index(index)) else { break };
            self.committed.push((link, id));
        }
        let through = through.min(Index(self.committed.len()));
        if self.committed_through(term) < through {
            while let Some(&(later, index)) =
                term.next().and_then(|next| self.committed_by.at_or_after(&next))
                && index <= through
            {
                self.committed_by.remove(&later);
            }
            self.committed_by.insert(term, through);
            // The leader of a later term may have been elected before this entry was known to be committed.
            let leaders = (1..=self.servers.len() as u32).map(NodeId); // was created from a u32
            leaders.for_each(|leader| self.check_leader_completeness(leader));
        }
    }

    /// The highest index that was committed in this term or an earlier one.
    fn committed_through(&self, term: Term) -> Index {
        let last = self.committed_by.back_from(&term).next();
        last.map_or(Index(0), |(_, index)| *index)
    }

    /// The committed entry at `index`, and the first server that committed it. Index 0 is the same in all logs.
    fn committed_at(&self, index: Index) -> Option<(ChainLink, NodeId)> {
        match index.0.checked_sub(1) {
            None => Some(Default::default()),
            Some(i) => self.committed.get(i).copied(),
        }
    }

    #[inline]
    fn report_if(&mut self, found: Option<Evidence>) {
        if let Some(evidence) = found {
            self.report(evidence);
        }
    }

    #[cold]
    fn report(&mut self, evidence: Evidence) {
        let (seq, at) = self.now;
        let violation = Violation { seq, at, evidence };
        if self
            .violations
            .iter()
            .all(|v| v.property() != violation.property())
        {
            self.violations.push(violation);
        }
    }

    fn server(&mut self, id: NodeId) -> &mut MonitoredServer {
        &mut self.servers[position(id)]
    }
}

/// The committed entry at `index`.
fn committed_at(committed: &SharedVec<(ChainLink, NodeId)>, index: Index) -> Option<ChainLink> {
    committed.get(index.0.checked_sub(1)?).map(|(link, _)| *link)
}

fn position(id: NodeId) -> usize {
    (id.0 as usize).wrapping_sub(1)
}

//! Compares the cluster before and after a step, and tells each difference that is not [`Implied`].

use super::implied::Implied;
use super::player::Player;
use raft_core::{Configuration, Index, Log, NodeId, Payload, Role, Term};
use raft_scenario::{Aside, DiskMode, EntryRange, ServerChange, StepOutcome};

/// The cluster between two steps.
#[derive(Clone, Default)]
pub(super) struct ClusterSummary {
    servers: Vec<ServerSummary>,
    /// The highest commit index that any server has had.
    pub(super) committed: Index,
}

impl ClusterSummary {
    pub(super) fn has_leader_of(&self, term: Term) -> bool {
        self.servers
            .iter()
            .any(|server| server.role == Role::Leader && server.term == term)
    }
}

/// A server that is down has the term and the log of its disk, and the configuration that it used last.
#[derive(Clone)]
struct ServerSummary {
    id: NodeId,
    is_up: bool,
    has_power: bool,
    role: Role,
    term: Term,
    log: Log,
    commit_index: Index,
    configuration: Configuration,
}

impl Player {
    pub(super) fn summary(&self) -> ClusterSummary {
        let mut servers = Vec::new();
        // The monitor stops following the commits of a server whose log contradicts earlier ones.
        let mut committed = self.before.committed.max(self.run.monitor().latest_commit().0);
        for server in self.run.state().servers {
            committed = committed.max(server.commit_index);
            let configuration = match self.before.servers.get(servers.len()) {
                Some(before) if !server.up => before.configuration.clone(),
                _ => server.configuration,
            };
            servers.push(ServerSummary {
                id: server.id,
                is_up: server.up,
                has_power: !server.unpowered,
                role: server.role,
                term: server.term,
                log: server.log,
                commit_index: server.commit_index,
                configuration,
            });
        }
        ClusterSummary { servers, committed }
    }

    /// The changes since the previous step. Servers that have changed alike share an aside.
    pub(super) fn changes(
        &self,
        after: &ClusterSummary,
        implied: &Implied,
        outcome: &StepOutcome,
    ) -> Vec<Aside> {
        let mut found = Vec::new();
        for (old, new) in self.before.servers.iter().zip(&after.servers) {
            if !implied.reset.contains(&new.id) {
                let comparison = Comparison {
                    player: self,
                    implied,
                    after,
                    old,
                    new,
                };
                found.push((new.id, comparison.changes()));
            }
        }
        let mut asides = Vec::new();
        for aspect in 0..ASPECTS {
            if aspect == BEFORE_COMMIT {
                asides.extend(self.newly_committed(after, implied, outcome));
            }
            for (id, changes) in &mut found {
                if let Some(change) = changes[aspect].take() {
                    add(&mut asides, *id, change);
                }
            }
        }
        for (old, new) in self.before.servers.iter().zip(&after.servers) {
            if old.has_power && !new.has_power && new.log.base().0 < old.log.base().0 {
                asides.push(Aside::LosesSnapshot(new.id));
            }
        }
        asides
    }

    fn newly_committed(
        &self,
        after: &ClusterSummary,
        implied: &Implied,
        outcome: &StepOutcome,
    ) -> Option<Aside> {
        let through = after.committed;
        let term_at = |index| self.committed_term(after, index);
        let with_own =
            matches!(outcome, StepOutcome::Entry(entry) if entry.index == through && entry.is_committed);
        let last = if with_own { through.prev() } else { through };
        let entries = self.range(self.before.committed.next(), last, &term_at, implied)?;
        let is_no_op = entries
            .payload
            .as_ref()
            .is_some_and(|it| it.payload == Payload::Noop);
        if is_no_op && with_own {
            return None;
        }
        Some(Aside::Committed { entries, with_own })
    }

    /// The term of a committed entry, according to a server that has committed the most.
    fn committed_term(&self, cluster: &ClusterSummary, index: Index) -> Option<Term> {
        let is_furthest = |server: &&ServerSummary| server.commit_index == cluster.committed;
        match cluster.servers.iter().find(is_furthest) {
            Some(server) => self.term_in(&server.log, index),
            None => self.run.monitor().committed_term(index),
        }
    }

    /// These entries, without the routine ones at their end. `None` if none is left.
    fn range(
        &self,
        first: Index,
        mut last: Index,
        term_at: &dyn Fn(Index) -> Option<Term>,
        implied: &Implied,
    ) -> Option<EntryRange> {
        while first <= last && term_at(last).is_some_and(|term| implied.routine.contains(&(last, term))) {
            last = last.prev();
        }
        (first <= last).then(|| self.entry_range(first, last, term_at))
    }

    pub(super) fn entry_range(
        &self,
        first: Index,
        last: Index,
        term_at: &dyn Fn(Index) -> Option<Term>,
    ) -> EntryRange {
        let term = term_at(first).filter(|term| term_at(last) == Some(*term));
        let payload = match term {
            Some(term) if first == last => self.payload(first, term),
            _ => None,
        };
        EntryRange {
            first,
            last,
            term,
            payload,
        }
    }

    /// The entries that all these servers had at these indexes before the step.
    pub(super) fn former_entries(&self, ids: &[NodeId], first: Index, last: Index) -> EntryRange {
        self.entry_range(first, last, &|index| {
            let servers = self
                .before
                .servers
                .iter()
                .filter(|server| ids.contains(&server.id));
            let mut terms = servers.map(|server| self.term_in(&server.log, index));
            let term = terms.next()??;
            terms.all(|other| other == Some(term)).then_some(term)
        })
    }

    /// A snapshot holds only committed entries, so their terms are known too.
    fn term_in(&self, log: &Log, index: Index) -> Option<Term> {
        match index < log.base().0 {
            true => self.run.monitor().committed_term(index),
            false => log.term_at(index),
        }
    }
}

fn add(asides: &mut Vec<Aside>, id: NodeId, change: ServerChange) {
    for aside in asides.iter_mut() {
        if let Aside::Changes(ids, known) = aside
            && *known == change
        {
            return ids.push(id);
        }
    }
    asides.push(Aside::Changes(vec![id], change));
}

/// How many aspects of a server are compared, and how many of them are told before the entries that the step has committed.
const ASPECTS: usize = 8;
const BEFORE_COMMIT: usize = 5;

/// One server, before and after the step.
struct Comparison<'a> {
    player: &'a Player,
    implied: &'a Implied,
    after: &'a ClusterSummary,
    old: &'a ServerSummary,
    new: &'a ServerSummary,
}

impl Comparison<'_> {
    /// In the order in which one usually leads to the next.
    fn changes(&self) -> [Option<ServerChange>; ASPECTS] {
        let first = self.first_difference();
        let (appends, gets) = match self.gain(first) {
            Some(range) if self.is_rolled_back() => (None, Some(ServerChange::Regains(range))),
            Some(range) if self.has_created(range.first) => (Some(ServerChange::Appends(range)), None),
            range => (None, range.map(ServerChange::Gets)),
        };
        [
            self.role(),
            self.term(),
            self.loss(first),
            appends,
            gets,
            self.commit(first),
            self.configuration(),
            self.process(),
        ]
    }

    fn first_difference(&self) -> Index {
        let (old, new) = (&self.old.log, &self.new.log);
        let mut index = old.base().0.min(new.base().0).next();
        while index <= old.last_index().min(new.last_index()) {
            let is_same = match (old.get(index), new.get(index)) {
                (Some(one), Some(other)) => one == other,
                _ => self.player.term_in(old, index) == self.player.term_in(new, index),
            };
            if !is_same {
                break;
            }
            index = index.next();
        }
        index
    }

    /// Then it has lost its role and its commit index.
    fn has_stopped_or_started(&self) -> bool {
        self.old.is_up != self.new.is_up || self.implied.stopped_or_started.contains(&self.new.id)
    }

    fn is_rolled_back(&self) -> bool {
        self.implied.rolled_back.contains(&self.new.id)
    }

    fn process(&self) -> Option<ServerChange> {
        if self.old.is_up == self.new.is_up || self.implied.stopped_or_started.contains(&self.new.id) {
            return None;
        }
        Some(if self.new.is_up {
            ServerChange::Restarts
        } else {
            ServerChange::Stops
        })
    }

    fn role(&self) -> Option<ServerChange> {
        let ServerSummary { id, role, term, .. } = *self.new;
        let is_same = match role {
            Role::Follower => self.old.role == role || self.has_stopped_or_started(),
            _ => (self.old.role, self.old.term) == (role, term),
        };
        if is_same || self.implied.roles.contains(&(id, role)) {
            return None;
        }
        Some(ServerChange::Becomes(role, term))
    }

    fn term(&self) -> Option<ServerChange> {
        let term = self.new.term;
        if term < self.old.term {
            return Some(ServerChange::TermFalls(term));
        }
        let is_told = matches!(
            self.role(),
            Some(ServerChange::Becomes(Role::Candidate | Role::Leader, _))
        );
        (term > self.old.term && !is_told && !self.implied.terms.contains(&term))
            .then_some(ServerChange::TermRises(term))
    }

    fn loss(&self, first: Index) -> Option<ServerChange> {
        let last = self.old.log.last_index();
        let is_told = |&(id, from): &(NodeId, Index)| id == self.new.id && from <= first;
        if first > last || self.implied.losses.iter().any(is_told) {
            return None;
        }
        let entries = self.player.former_entries(&[self.new.id], first, last);
        let is_replaced = first <= self.new.log.last_index() && !self.is_rolled_back();
        let disk_lies = *self.player.world().settings().disk.of(self.new.id) == DiskMode::Lies;
        Some(match self.new.has_power {
            true if is_replaced => ServerChange::Discards(entries),
            true => ServerChange::Loses(entries),
            false if disk_lies => ServerChange::LosesToLyingDisk(entries),
            false => ServerChange::LosesUnsynced(entries),
        })
    }

    /// The index of the entry that the step replicates, if this server has it.
    fn replicated(&self) -> Option<Index> {
        let (index, term) = self.implied.replicated?;
        self.player.has_entry(&self.new.log, index, term).then_some(index)
    }

    fn gain(&self, mut first: Index) -> Option<EntryRange> {
        first = first.max(self.replicated().unwrap_or_default().next());
        for &(id, through) in &self.implied.gains {
            if id == self.new.id {
                first = first.max(through.next());
            }
        }
        if self.implied.appended == Some((self.new.id, first)) {
            first = first.next();
        }
        self.range(first, self.new.log.last_index())
    }

    fn has_created(&self, index: Index) -> bool {
        let term = self.player.term_in(&self.new.log, index);
        [self.old, self.new]
            .iter()
            .any(|server| server.role == Role::Leader && Some(server.term) == term)
    }

    fn commit(&self, first_difference: Index) -> Option<ServerChange> {
        let (old, new) = (self.old.commit_index, self.new.commit_index);
        if self.has_stopped_or_started() {
            return None;
        }
        if new < old {
            return Some(ServerChange::CommitFalls(new));
        }
        // A new commit is told once for the whole cluster, and new entries arrive together with the commit index.
        let mut last = new.min(self.player.before.committed).min(first_difference.prev());
        // With a rule off, this server's new commit can conflict with that of the others.
        if new > self.player.before.committed
            && self.player.term_in(&self.new.log, new) != self.player.committed_term(self.after, new)
        {
            last = new;
        }
        let first = old.max(self.replicated().unwrap_or_default()).next();
        self.range(first, last).map(ServerChange::MarksCommitted)
    }

    fn configuration(&self) -> Option<ServerChange> {
        let (old, new) = (&self.old.configuration, &self.new.configuration);
        let told = self.implied.configuration.as_ref();
        if old == new || told == Some(new) {
            return None;
        }
        let precedes =
            |joint: &Configuration| joint.is_joint() && !new.is_joint() && joint.voters == new.voters;
        let was_joint = self
            .player
            .before
            .servers
            .iter()
            .any(|server| (server.is_up || server.id == self.new.id) && precedes(&server.configuration));
        Some(match was_joint || told.is_some_and(precedes) {
            true => ServerChange::LeavesJoint(new.clone()),
            false => ServerChange::Reconfigures(new.clone()),
        })
    }

    fn range(&self, first: Index, last: Index) -> Option<EntryRange> {
        let term_at = |index| self.player.term_in(&self.new.log, index);
        self.player.range(first, last, &term_at, self.implied)
    }
}

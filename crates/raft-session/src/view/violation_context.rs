//! Finds what a violation involves: servers, log entries, operations, and the earlier events that led to it. The page highlights all of
//! these.

use super::frame::{EntryFrame, ViolationContext};
use super::source::View;
use raft_core::{Body, Index, NodeId, Note, Payload, Role, Term, Write};
use raft_scenario::Command;
use raft_trace::linearizability::{Anomaly, Contradiction, Verdict};
use raft_trace::{ClusterState, Event, Evidence, OpId, Packet, Request, Seq, TwoPhaseEvidence};

/// Recognizes an earlier event that belongs to the context. Only the first match counts.
type Matcher = Box<dyn Fn(&Event) -> bool>;

/// The context of the violations at one event, while it is being collected.
#[derive(Default)]
struct ContextBuilder {
    servers: Vec<NodeId>,
    entries: Vec<(NodeId, Index)>,
    ops: Vec<OpId>,
    stale: Option<OpId>,
    earlier_events: Vec<Matcher>,
}

impl View<'_> {
    pub(crate) fn violation_context(&self, seq: Seq) -> ViolationContext {
        let mut context = ContextBuilder::default();
        for violation in self.violations.iter().filter(|v| v.seq == seq) {
            context.add_evidence(&violation.evidence, seq, self);
            context.add_lost_disks(&violation.evidence, self);
        }
        if let Verdict::No { since, because } = self.linearizable
            && since.seq == seq
        {
            context.add_anomaly(because);
        }
        context.into_frame(seq, self)
    }

    /// The last index up to `through` at which two logs had different entries just after an event. `None` if one of these entries was
    /// already gone.
    fn last_difference(&self, [one, other]: [NodeId; 2], through: Index, seq: Seq) -> Option<Index> {
        // At the playhead, the logs may not differ yet, or no longer.
        let mut cluster = ClusterState::default();
        for event in self.trace.iter_from(Seq(0)).take(seq.0 as usize + 1) {
            cluster.apply(&event);
        }
        let (one, other) = (&cluster.server(one)?.log, &cluster.server(other)?.log);
        for index in (1..=through.0).rev().map(Index) {
            if one.get(index)? != other.get(index)? {
                return Some(index);
            }
        }
        None
    }
}

/// Evidence of each kind.
impl ContextBuilder {
    #[expect(clippy::too_many_lines, reason = "one arm for each kind of evidence")]
    fn add_evidence(&mut self, evidence: &Evidence, seq: Seq, view: &View) {
        match *evidence {
            Evidence::TwoLeaders { term, first, second } => {
                self.servers.extend([first, second]);
                self.add_election(first, term);
            }
            Evidence::LeaderRewrote {
                leader,
                term,
                from: index,
                ..
            } => self.add_leader_entry(leader, term, index),
            Evidence::LogsDiffer {
                server,
                index,
                term,
                other,
            } => {
                let differing = view.last_difference([server, other], index, seq).unwrap_or(index);
                self.add_entry(server, differing);
                self.add_entry(other, differing);
                self.add_write(other, move |write| appends(write, index, Some(term)));
            }
            Evidence::LeaderLacks {
                leader,
                term,
                index,
                by,
                ..
            } => {
                self.add_leader_entry(leader, term, index);
                self.add_committed_entry(by, index);
            }
            Evidence::CommittedDiffers {
                server, index, other, ..
            } => {
                self.add_entry(server, index);
                self.add_committed_entry(other, index);
            }
            Evidence::ReadStale {
                server,
                op,
                acknowledged,
                ..
            } => self.add_stale_read(server, op, acknowledged, view),
            Evidence::AppliedTwice {
                server,
                op,
                first,
                second,
                ..
            } => self.add_applied_twice(server, op, first, second),
            Evidence::NoProgress { ref majority, .. } | Evidence::NoLastingLeader { ref majority, .. } => {
                self.servers.extend(majority);
            }
            Evidence::MajoritiesApart { leader, index, .. } => self.add_entry(leader, index),
            Evidence::ChangedTooEarly {
                leader,
                index,
                pending,
                ..
            } => {
                self.add_entry(leader, index);
                if let Some(pending) = pending {
                    self.add_entry(leader, pending);
                    self.add_write(leader, move |write| appends(write, pending, None));
                }
            }
            Evidence::TwoPhase { ref what } => self.add_transaction(what),
            Evidence::NotLinearizable { ref because } => self.add_anomaly(because),
            Evidence::TermForgotten {
                server, told: term, ..
            }
            | Evidence::TermWentBack {
                server, before: term, ..
            } => {
                self.servers.push(server);
                self.add_write(server, move |write| {
                    write.hard_state.is_some_and(|h| h.term == term)
                });
            }
            Evidence::VoteForgotten {
                server,
                term,
                candidate: first,
            }
            | Evidence::VotedTwice {
                server, term, first, ..
            } => {
                self.servers.push(server);
                self.add_write(server, move |write| {
                    write
                        .hard_state
                        .is_some_and(|h| h.term == term && h.voted_for == Some(first))
                });
            }
            Evidence::EntryForgotten { server, index, .. } => {
                self.add_entry(server, index);
                self.add_first(move |event| acknowledges(event, server, index));
            }
            Evidence::CommitWentBack { server, from, .. } => self.add_committed_entry(server, from),
            Evidence::CommittedRemoved {
                server,
                from,
                committed,
            } => {
                self.add_entry(server, from);
                self.add_committed_entry(server, committed);
            }
            Evidence::NotOnDisks { server, index, .. } => self.add_entry(server, index),
            Evidence::LostFromDisk { server, index, .. } => {
                self.add_entry(server, index);
                self.add_first(
                    move |event| matches!(event, Event::Committed { through, .. } if *through >= index),
                );
            }
        }
    }

    /// A committed entry can be missing because the operator wiped a disk, or gave up a majority of the servers.
    fn add_lost_disks(&mut self, evidence: &Evidence, view: &View) {
        let is_missing = matches!(
            evidence,
            Evidence::LeaderLacks { .. } | Evidence::CommittedDiffers { .. }
        );
        let loses = |command: &Command| match command {
            Command::Fault(fault, _) => fault.replaces_disk(),
            _ => matches!(command, Command::Recover(_)),
        };
        if is_missing && view.scenario.script.iter().any(|timed| loses(&timed.command)) {
            self.add_first(|event| {
                matches!(
                    event,
                    Event::Wiped { .. } | Event::BackupRestored { .. } | Event::Recovered { .. }
                )
            });
        }
    }

    /// A read that misses an acknowledged write. The write is added if a log still contains it.
    fn add_stale_read(&mut self, server: NodeId, op: OpId, acknowledged: Index, view: &View) {
        self.add_entry(server, acknowledged);
        let mut logs = view.cluster.servers.iter().map(|server| &server.log);
        let write = match logs
            .find_map(|log| log.get(acknowledged))
            .map(|entry| &entry.payload)
        {
            Some(Payload::Command(command)) => Request::decode(command),
            _ => None,
        };
        self.stale = Some(op);
        self.add_operations(&[op]);
        self.add_operations(write.map(|request| request.op).as_slice());
    }

    fn add_transaction(&mut self, what: &TwoPhaseEvidence) {
        match *what {
            TwoPhaseEvidence::EndsDiffer { server, other, .. } => self.servers.extend([server, other]),
            TwoPhaseEvidence::DoneWithoutVote { server, without, .. } => {
                self.servers.extend([server, without]);
            }
            TwoPhaseEvidence::ToldTooEarly { server, .. } => self.servers.push(server),
        }
    }

    fn add_applied_twice(&mut self, server: NodeId, op: OpId, first: Index, second: Index) {
        self.add_entry(server, first);
        self.add_entry(server, second);
        self.ops.push(op);
        self.add_first(move |event| matches!(event, Event::Applied { server: s, index } if (*s, *index) == (server, first)));
    }

    fn add_anomaly(&mut self, anomaly: &Anomaly) {
        if matches!(
            anomaly.although,
            Contradiction::Acknowledged { .. } | Contradiction::Read { .. }
        ) {
            self.stale = Some(anomaly.read.op);
        }
        self.add_operations(&anomaly.guilty);
    }
}

/// Parts that several kinds of evidence share.
impl ContextBuilder {
    fn add_entry(&mut self, server: NodeId, index: Index) {
        self.servers.push(server);
        self.entries.push((server, index));
    }

    /// An entry, and the event with which the server learned that it is committed.
    fn add_committed_entry(&mut self, by: NodeId, index: Index) {
        self.add_entry(by, index);
        self.add_first(move |event| matches!(event, Event::Committed { server, through } if *server == by && *through >= index));
    }

    /// An entry of a leader, and its election.
    fn add_leader_entry(&mut self, leader: NodeId, in_term: Term, index: Index) {
        self.add_entry(leader, index);
        self.add_election(leader, in_term);
    }

    fn add_election(&mut self, leader: NodeId, in_term: Term) {
        self.add_first(move |event| {
            matches!(event, Event::Noted { server, note: Note::Became { role: Role::Leader, term } } if (*server, *term) == (leader, in_term))
        });
    }

    fn add_write(&mut self, by: NodeId, matches: impl Fn(&Write) -> bool + 'static) {
        self.add_first(
            move |event| matches!(event, Event::Written { server, write } if *server == by && matches(write)),
        );
    }

    /// Operations, and the events with which they ended.
    fn add_operations(&mut self, ops: &[OpId]) {
        for &ended in ops {
            self.ops.push(ended);
            self.add_first(move |event| matches!(event, Event::Returned { op, .. } if *op == ended));
        }
    }

    fn add_first(&mut self, matches: impl Fn(&Event) -> bool + 'static) {
        self.earlier_events.push(Box::new(matches));
    }

    /// Searches the trace for the earlier events and returns the complete context.
    fn into_frame(mut self, seq: Seq, view: &View) -> ViolationContext {
        let mut events = vec![seq];
        if !self.earlier_events.is_empty() {
            for event in view.trace.iter_from(Seq(0)).take(seq.0 as usize) {
                self.earlier_events.retain(|matches| {
                    let found = matches(&event.event);
                    if found {
                        events.push(event.seq);
                    }
                    !found
                });
                if self.earlier_events.is_empty() {
                    break;
                }
            }
        }
        sort_and_dedup(&mut events, |seq| seq.0);
        sort_and_dedup(&mut self.ops, |op| op.0);
        self.ops.retain(|op| op.0 < OpId::BEFORE_RUN);
        sort_and_dedup(&mut self.servers, |server| server.0);
        let servers = self.servers.iter().map(ToString::to_string);
        let harmed = self
            .ops
            .iter()
            .filter(|op| self.stale.is_none_or(|stale| stale == **op));
        let clients = harmed.map(|op| view.timeline.op(*op).client.to_string());
        let entries = self.entries.iter().map(|&(server, index)| EntryFrame {
            server: server.to_string(),
            index,
        });
        ViolationContext {
            names: servers.chain(clients).collect(),
            entries: entries.collect(),
            ops: self.ops,
            stale: self.stale,
            events,
        }
    }
}

/// Whether a write contains an entry at this index, and of this term if one is given.
fn appends(write: &Write, index: Index, term: Option<Term>) -> bool {
    write.append.as_ref().is_some_and(|append| {
        let place = index.0.checked_sub(append.first.0);
        let entry = place.and_then(|place| append.entries.get(place as usize));
        entry.is_some_and(|entry| term.is_none_or(|term| entry.term == term))
    })
}

/// Whether a server tells its leader that it has all entries through this index.
fn acknowledges(event: &Event, server: NodeId, through: Index) -> bool {
    match event {
        Event::Sent {
            packet: Packet::Raft { message },
            ..
        } => {
            message.from == server
                && matches!(message.body, Body::AppendEntriesReply { success: true, index, .. } if index >= through)
        }
        _ => false,
    }
}

/// Sorts by a number, because every type that is sorted by itself adds some kilobytes to the page.
fn sort_and_dedup<T: PartialEq>(list: &mut Vec<T>, number: impl Fn(&T) -> u32) {
    list.sort_by_cached_key(|item| u64::from(number(item)));
    list.dedup();
}

//! What the trace shows of a story, step by step.

use raft_core::{Body, Duration, Index, Log, NodeId, Note, Role, Term, WriteId};
use raft_lab::Run;
use raft_scenario::{Aside, Scenario, Settings, StepResult};
use raft_trace::{
    ClusterState, Event, Evidence, LostBecause, MessageId, Packet, ServerState, TraceEvent, Violation,
    WorldTime,
};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub(super) struct Record {
    pub(super) cluster: ClusterState,
    pub(super) step: StepRecord,
    /// The term of the entry that was committed first at each index.
    pub(super) first_commits: BTreeMap<Index, Term>,
    pub(super) commits: BTreeSet<(Index, Term)>,
    /// The votes that have reached a candidate: the candidate, its term and the voter.
    pub(super) votes: BTreeSet<(NodeId, Term, NodeId)>,
    /// The pre-votes that have reached a server in its latest round: that server and the voter.
    pub(super) pre_votes: BTreeSet<(NodeId, NodeId)>,
    pub(super) wins: BTreeMap<(NodeId, Term), WorldTime>,
    /// The lists of voters that any server has used. A joint configuration also has one of all its voters.
    pub(super) voter_lists: BTreeSet<Vec<NodeId>>,
    messages: BTreeMap<MessageId, SentMessage>,
    disks: BTreeMap<NodeId, DiskRecord>,
    sync_every: Duration,
}

#[derive(Default)]
pub(super) struct StepRecord {
    pub(super) batches: Vec<Batch>,
    pub(super) delivered: Vec<SentMessage>,
    pub(super) hastened: Vec<Packet>,
    pub(super) losses: Vec<Loss>,
    /// When a follower accepted a leader.
    pub(super) followings: Vec<WorldTime>,
    /// What each disk had when Quorum Durability was violated: all that counts, and the part that was synced.
    pub(super) disks_at_violation: Vec<(NodeId, Log, Log)>,
}

#[derive(Clone)]
pub(super) struct SentMessage {
    pub(super) packet: Packet,
    pub(super) latency: Duration,
    pub(super) step: usize,
    /// Whether it was still going to arrive when a later step began.
    pub(super) is_inherited: bool,
}

pub(super) struct Loss {
    pub(super) message: SentMessage,
    pub(super) because: LostBecause,
    /// The servers at that moment.
    pub(super) servers: Vec<ServerState>,
}

/// Writes that a disk has finished together.
pub(super) struct Batch {
    pub(super) server: NodeId,
    pub(super) began: WorldTime,
    pub(super) ended: WorldTime,
    pub(super) syncs: bool,
}

#[derive(Default)]
struct DiskRecord {
    idle_since: WorldTime,
    writes: Vec<(WriteId, WorldTime)>,
    /// Since when a sync is owed.
    postponed: Option<WorldTime>,
    /// Whether the writes that are not synced count, because the server has chosen to sync them later.
    syncs_later: bool,
    /// A paused process gives its disk no new batch.
    pauses: Vec<(WorldTime, WorldTime)>,
}

impl Record {
    pub(super) fn of(scenario: &Scenario) -> Record {
        Record {
            sync_every: Settings::of(scenario).sync_every,
            ..Record::default()
        }
    }

    pub(super) fn play(&mut self, run: &mut Run<()>, number: usize, result: &StepResult) {
        self.step = StepRecord::default();
        for transit in run.world().transits().filter(|transit| !transit.is_doomed) {
            self.messages.get_mut(&transit.id).unwrap().is_inherited = true;
        }
        let violation = result.asides.iter().find_map(|aside| match aside {
            Aside::Violates { violation, .. } if is_about_disks(violation) => Some(violation),
            _ => None,
        });
        while run.world().next_at().is_some_and(|at| at <= result.to) {
            run.step();
            for event in run.moment() {
                self.cluster.apply(event);
                self.observe_servers(event);
                self.observe_disks(event);
                self.observe_messages(event, number);
            }
            if violation.is_some_and(|violation| run.moment().iter().any(|event| event.seq == violation.seq))
            {
                self.note_disks();
            }
        }
    }

    pub(super) fn server(&self, id: NodeId) -> &ServerState {
        self.cluster.server(id).unwrap()
    }

    pub(super) fn has_entry(&self, log: &Log, index: Index, term: Term) -> bool {
        log.term_at(index) == Some(term) || index < log.base().0 && self.commits.contains(&(index, term))
    }

    fn note_disks(&mut self) {
        for server in &self.cluster.servers {
            let syncs_later = self.disks.get(&server.id).is_some_and(|disk| disk.syncs_later);
            let counted = server
                .claimed
                .as_ref()
                .filter(|_| syncs_later)
                .unwrap_or(&server.durable);
            let logs = (server.id, counted.log.clone(), server.durable.log.clone());
            self.step.disks_at_violation.push(logs);
        }
    }

    fn observe_servers(&mut self, TraceEvent { event, at, .. }: &TraceEvent) {
        match *event {
            Event::Began { voters, .. } => _ = self.voter_lists.insert((1..=voters).map(NodeId).collect()),
            Event::Committed { server, through } => {
                let log = self.server(server).log.clone();
                for index in (log.base().0.0.max(1)..=through.0).map(Index) {
                    if let Some(term) = log.term_at(index) {
                        self.first_commits.entry(index).or_insert(term);
                        self.commits.insert((index, term));
                    }
                }
            }
            Event::Noted { server, ref note } => match note {
                Note::Became { role, term } => match role {
                    Role::Leader => _ = self.wins.insert((server, *term), *at),
                    Role::PreCandidate => self.pre_votes.retain(|(id, _)| *id != server),
                    // After a loss of data, a server can stand in a term for the second time.
                    Role::Candidate => self.votes.retain(|(id, of, _)| (*id, of) != (server, term)),
                    Role::Follower => {}
                },
                Note::LeaderKnown { .. } => self.step.followings.push(*at),
                Note::ConfigurationChanged { configuration, .. } => {
                    self.voter_lists.insert(configuration.voters.to_vec());
                    self.voter_lists.insert(configuration.all_voters().collect());
                }
                _ => {}
            },
            _ => {}
        }
    }

    fn observe_disks(&mut self, &TraceEvent { ref event, at, .. }: &TraceEvent) {
        match *event {
            Event::Written { server, ref write } => self.disk(server).writes.push((write.id, at)),
            Event::Paused { server } => self.disk(server).pauses.push((at, WorldTime(u64::MAX))),
            Event::Resumed { server } => self.disk(server).pauses.last_mut().unwrap().1 = at,
            Event::Restarted { server } => {
                let syncs_later = self.disk(server).syncs_later;
                *self.disk(server) = DiskRecord {
                    idle_since: at,
                    syncs_later,
                    ..DiskRecord::default()
                };
            }
            Event::Synced { server, through }
            | Event::SyncClaimed { server, through }
            | Event::SyncPostponed { server, through } => {
                let (syncs, every) = (!matches!(event, Event::SyncPostponed { .. }), self.sync_every);
                let disk = self.disk(server);
                let first = disk.writes.first().filter(|(id, _)| *id <= through);
                let due = first
                    .map(|(_, written)| *written)
                    .or(disk.postponed.map(|since| since + every));
                let mut began = due.unwrap_or(at).max(disk.idle_since);
                for &(paused, resumed) in &disk.pauses {
                    if (paused..resumed).contains(&began) {
                        began = resumed;
                    }
                }
                disk.writes.retain(|(id, _)| *id > through);
                disk.postponed = (!syncs).then(|| disk.postponed.unwrap_or(at));
                (disk.idle_since, disk.syncs_later) = (at, !syncs);
                let (began, ended) = (began.min(at), at);
                self.step.batches.push(Batch {
                    server,
                    began,
                    ended,
                    syncs,
                });
            }
            _ => {}
        }
    }

    fn disk(&mut self, server: NodeId) -> &mut DiskRecord {
        self.disks.entry(server).or_default()
    }

    fn observe_messages(&mut self, &TraceEvent { ref event, at, .. }: &TraceEvent, step: usize) {
        match *event {
            Event::Sent {
                message,
                ref packet,
                arrives,
            } => {
                let sent = SentMessage {
                    packet: packet.clone(),
                    latency: arrives - at,
                    step,
                    is_inherited: false,
                };
                self.messages.insert(message, sent);
            }
            Event::Hastened { message } => self.step.hastened.push(self.messages[&message].packet.clone()),
            Event::Lost { message, because } => self.step.losses.push(Loss {
                message: self.messages.remove(&message).unwrap(),
                because,
                servers: self.cluster.servers.clone(),
            }),
            Event::Delivered { message } => {
                let sent = self.messages.remove(&message).unwrap();
                if let Packet::Raft { message } = &sent.packet {
                    match message.body {
                        Body::RequestVoteReply { granted: true } => {
                            self.votes.insert((message.to, message.term, message.from));
                        }
                        Body::PreVoteReply { granted: true, .. } => {
                            self.pre_votes.insert((message.to, message.from));
                        }
                        _ => {}
                    }
                }
                self.step.delivered.push(sent);
            }
            _ => {}
        }
    }
}

fn is_about_disks(violation: &Violation) -> bool {
    matches!(
        violation.evidence,
        Evidence::NotOnDisks { .. } | Evidence::LostFromDisk { .. }
    )
}

//! Who has led, and what ended the last leader's work.
//!
//! A cause is what the events of a moment state, such as a crash or a higher term in a message. Nothing here follows from two things
//! having happened at about the same time. If no event states a cause, there is none.

use raft_core::{Body, Message, NodeId, Note, Role, SharedVec, Term};
use raft_sim::World;
use raft_trace::{Event, Packet, Seq, Topology, Trace, TraceEvent};
use serde::Serialize;

/// The leaders of a run up to the playhead.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LeaderHistory {
    /// Whether exactly one election was won, and its winner has never stopped working.
    pub has_one_reign: bool,
    /// Why a leader last stopped working. `None` if none has, or if no event says why.
    pub last_end: Option<ReignEnd>,
}

/// Why a leader stopped working.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ReignEnd {
    /// The leader.
    pub leader: NodeId,
    /// The cause.
    pub cause: ReignEndCause,
    /// The server with the later term for the last three causes, or else the leader.
    pub server: NodeId,
    /// The term of `server`.
    pub term: Term,
}

/// The kinds of [`ReignEnd`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum ReignEndCause {
    /// The leader crashed.
    Crashed,
    /// The leader's machine lost power.
    PoweredOff,
    /// The leader was paused.
    Paused,
    /// A fault left the leader without a running majority that it can reach.
    LostMajority,
    /// The leader's process was waiting for its disk, and a heartbeat was overdue.
    BlockedByDisk,
    /// CheckQuorum made the leader step down.
    QuorumLost,
    /// The leader stepped down because it was no longer a member.
    Removed,
    /// The leader told the server to start an election, and the server won it.
    HandedOver,
    /// The leader stepped down for the later term in a message from the server.
    LaterTerm,
    /// A later term has taken the leader's majority, and the leader does not know of it.
    UnnoticedTerm,
}

/// The index of the moments that [`LeaderHistory`] is about.
#[derive(Clone, Debug, Default)]
pub(crate) struct Reigns {
    changes: SharedVec<Change>,
    /// The working leader, or a winner that its followers have yet to hear from.
    incumbent: Option<NodeId>,
    is_working: bool,
    servers: Vec<Office>,
    /// The first moment that makes the length of the run's outages misleading.
    unmeasured_since: Option<Seq>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Office {
    /// The term that the server leads, or led last.
    term: Term,
    leads: bool,
    /// The event with which the server last became a candidate.
    candidacy: Seq,
}

#[derive(Clone, Copy, Debug)]
struct Change {
    /// For a change with a later term, this is the event with which a server adopted that term.
    seq: Seq,
    leader: NodeId,
    term: Term,
    kind: ChangeKind,
}

#[derive(Clone, Copy, Debug)]
enum ChangeKind {
    /// The leader won the election that it began with this event.
    Won(Seq),
    /// The leader stopped working. It may still consider itself the leader.
    Stopped(Option<ReignEndCause>),
    /// The leader gave up its role, or lost it in a crash.
    Left(Option<ReignEndCause>),
}

impl Reigns {
    /// Adds the events of one moment. The other arguments describe the state after it.
    pub(super) fn observe(
        &mut self,
        moment: &[TraceEvent],
        world: &World,
        topology: &Topology,
        working: Option<NodeId>,
    ) {
        self.servers.resize(topology.ids().count(), Office::default());
        if let Some(leader) = self.incumbent
            && working != Some(leader)
            && (self.is_working || !topology.runs(leader))
        {
            let (seq, cause) = self.why_stopped(leader, moment, world, topology);
            // The followers count a blocked leader as working until they time out, so the outage began earlier than it seems.
            if cause == Some(ReignEndCause::BlockedByDisk) {
                self.unmeasured_since.get_or_insert(seq);
            }
            self.push(seq, leader, ChangeKind::Stopped(cause));
            self.incumbent = None;
        }
        for event in moment {
            self.follow_office(event, moment, topology);
        }
        self.is_working = working.is_some();
        self.incumbent = working.or(self.incumbent);
    }

    /// Notes an election that was started by hand. Its timing is the user's, and says nothing about Raft.
    pub(super) fn force_election(&mut self, seq: Seq) {
        self.unmeasured_since.get_or_insert(seq);
    }

    /// Whether the length of the outages before an event is what the cluster itself has made of its faults.
    pub(super) fn are_outages_measured(&self, before: Seq) -> bool {
        self.unmeasured_since.is_none_or(|since| since >= before)
    }

    /// The history just before an event.
    pub(crate) fn history(&self, trace: &Trace, before: Seq) -> LeaderHistory {
        let changes = &self.changes;
        let count = changes.partition_point(|change| change.seq < before);
        // The changes since a leader last stopped, the latest first.
        let mut later = Vec::new();
        let mut last_end = None;
        for change in (0..count).rev().filter_map(|place| changes.get(place)) {
            if let ChangeKind::Stopped(cause) = change.kind {
                last_end = reign_end(trace, change, cause, &later);
                break;
            }
            later.push(*change);
        }
        LeaderHistory {
            has_one_reign: count == 1,
            last_end,
        }
    }

    pub(super) fn heap_bytes(&self) -> u64 {
        self.changes.len() * size_of::<Change>() as u64
    }

    fn office(&mut self, id: NodeId) -> &mut Office {
        &mut self.servers[id.0 as usize - 1]
    }

    fn push(&mut self, seq: Seq, leader: NodeId, kind: ChangeKind) {
        let term = self.office(leader).term;
        self.changes.push(Change {
            seq,
            leader,
            term,
            kind,
        });
    }

    /// The cause, with the event that states it or else the moment's first one.
    fn why_stopped(
        &mut self,
        leader: NodeId,
        moment: &[TraceEvent],
        world: &World,
        topology: &Topology,
    ) -> (Seq, Option<ReignEndCause>) {
        let (first, led_term) = (moment[0].seq, self.office(leader).term);
        let (mut has_new_members, mut later_term) = (false, None);
        for TraceEvent { seq, event, .. } in moment {
            match *event {
                Event::Crashed { server } if server == leader => return (*seq, Some(ReignEndCause::Crashed)),
                Event::PoweredOff { server, .. } if server == leader => {
                    return (*seq, Some(ReignEndCause::PoweredOff));
                }
                Event::Paused { server } if server == leader => return (*seq, Some(ReignEndCause::Paused)),
                Event::Noted { server, ref note } => match *note {
                    Note::ConfigurationChanged { .. } => has_new_members |= server == leader,
                    Note::Became { term, .. } if term > led_term => later_term = later_term.or(Some(*seq)),
                    _ => {}
                },
                _ => {}
            }
        }
        if !has_new_members && !topology.reaches_majority(leader) {
            (first, Some(ReignEndCause::LostMajority))
        } else if world.is_blocked_past_heartbeat(leader) {
            (first, Some(ReignEndCause::BlockedByDisk))
        } else if let Some(seq) = later_term {
            (seq, Some(ReignEndCause::UnnoticedTerm))
        } else {
            (first, None)
        }
    }

    fn follow_office(&mut self, traced: &TraceEvent, moment: &[TraceEvent], topology: &Topology) {
        let (server, new_role) = match traced.event {
            Event::Noted {
                server,
                note: Note::Became { role, term },
            } => (server, Some((role, term))),
            Event::Crashed { server } | Event::PoweredOff { server, .. } => (server, None),
            _ => return,
        };
        let Office { leads, term, .. } = *self.office(server);
        if leads {
            let note = Note::QuorumLost;
            let quorum_lost = Event::Noted { server, note };
            let cause = match new_role {
                None => None,
                Some((_, new_term)) if new_term > term => Some(ReignEndCause::LaterTerm),
                Some(_) if moment.iter().any(|one| one.event == quorum_lost) => {
                    Some(ReignEndCause::QuorumLost)
                }
                Some(_) if !topology.configuration(server).is_member(server) => Some(ReignEndCause::Removed),
                Some(_) => None,
            };
            self.push(traced.seq, server, ChangeKind::Left(cause));
            self.office(server).leads = false;
            if self.incumbent == Some(server) {
                self.incumbent = None;
            }
        }
        match new_role {
            Some((Role::Candidate, _)) => self.office(server).candidacy = traced.seq,
            Some((Role::Leader, term)) => {
                let office = self.office(server);
                (office.leads, office.term) = (true, term);
                let candidacy = office.candidacy;
                self.push(traced.seq, server, ChangeKind::Won(candidacy));
                self.incumbent = Some(server);
            }
            _ => {}
        }
    }
}

/// A fault of the leader comes first, because a later term is then only its consequence.
fn reign_end(
    trace: &Trace,
    stop: &Change,
    cause: Option<ReignEndCause>,
    later: &[Change],
) -> Option<ReignEnd> {
    use ReignEndCause::*;
    let leader = stop.leader;
    let end = |cause, (server, term)| ReignEnd {
        leader,
        cause,
        server,
        term,
    };
    let (mut left, mut successor) = (None, None);
    for change in later {
        match change.kind {
            ChangeKind::Left(how) if (change.leader, change.term) == (leader, stop.term) => {
                left = Some((change.seq, how));
            }
            ChangeKind::Won(candidacy) => successor = Some((change, candidacy)),
            _ => {}
        }
    }
    let own = (leader, stop.term);
    match (cause, left) {
        (None | Some(LostMajority | UnnoticedTerm), Some((_, Some(how @ (QuorumLost | Removed))))) => {
            return Some(end(how, own));
        }
        (Some(fault), _) if fault != UnnoticedTerm => return Some(end(fault, own)),
        _ => {}
    }
    if let Some((win, candidacy)) = successor
        && let Some(order) = message_behind(trace, candidacy)
        && (order.from, order.term, order.body) == (leader, stop.term, Body::TimeoutNow)
    {
        return Some(end(HandedOver, (win.leader, win.term)));
    }
    match left {
        Some((seq, Some(LaterTerm))) => Some(end(LaterTerm, source_of_term(trace, seq)?)),
        None if cause.is_some() => Some(end(UnnoticedTerm, source_of_term(trace, stop.seq)?)),
        _ => None,
    }
}

/// The term that a server adopts in this event, and the server that had it before: the sender of the message, or a candidate itself.
fn source_of_term(trace: &Trace, seq: Seq) -> Option<(NodeId, Term)> {
    match trace.get(seq)?.event {
        Event::Noted {
            server,
            note: Note::Became { role, term },
        } if role != Role::Follower => Some((server, term)),
        _ => message_behind(trace, seq).map(|message| (message.from, message.term)),
    }
}

/// The message that a server was handling when it reported this event.
fn message_behind(trace: &Trace, seq: Seq) -> Option<Message> {
    let mut traced = trace.get(seq)?;
    loop {
        traced = trace.get(traced.cause?)?;
        match traced.event {
            Event::Delivered { .. } | Event::Duplicated { .. } => {}
            Event::Sent {
                packet: Packet::Raft { message },
                ..
            } => return Some(message),
            _ => return None,
        }
    }
}

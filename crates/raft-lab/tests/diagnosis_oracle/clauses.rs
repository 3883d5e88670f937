//! What must be in the trace for each sentence of a diagnosis.

use super::record::{Period, Record, State, is_majority, touch};
use raft_core::{Body, Configuration, NodeId, Note, ProgressState, Role, Term};
use raft_lab::diagnosis::{Away, Mechanism, Missing, Quorum};
use raft_trace::{Endpoint, Event, LostBecause, OpId, Packet, WorldTime};
use std::collections::BTreeSet;

/// Whether every clause of the mechanism's sentence is true of this period.
#[expect(clippy::too_many_lines, reason = "one arm for each mechanism")]
pub(super) fn is_seen(mechanism: &Mechanism, record: &Record, period: &Period) -> bool {
    let once = |holds: &dyn Fn(&State) -> bool| record.during(period).any(holds);
    let under = |leader: NodeId, holds: &dyn Fn(&State) -> bool| {
        once(&|state| state.is_led_by(leader) && holds(state))
    };
    let start = period.start..period.start;
    let led = |id: NodeId| record.during(&start).any(|state| state.is_led_by(id));
    let lost_quorum = |id| {
        led(id)
            && record
                .notes(period)
                .any(|(_, by, note)| by == id && *note == Note::QuorumLost)
    };
    let timers = || timers_behind(record, period).into_iter();
    let waited = |ids: &[NodeId]| ids.iter().all(|id| !record.disk_waits(*id, period).is_empty());
    // `holds` gets the state when the leader was deposed, and that leader. `before` gets the states while the server's timer ran.
    let deposes = |server, holds: &dyn Fn(&State, NodeId) -> bool, before: &dyn Fn(&State) -> bool| {
        let is_deposed = record.during(&start).any(|state| {
            state.leader.is_some_and(|(leader, term)| {
                holds(state, leader) && spreads_term(record, server, term, period.start)
            })
        });
        is_deposed && timers().any(|(id, timer)| id == server && record.during(&timer).any(before))
    };
    let is_isolated = |state: &State, server| {
        state
            .cluster
            .servers
            .iter()
            .any(|other| !state.hears(server, other.id))
    };
    match mechanism {
        Mechanism::NoMajority { .. }
        | Mechanism::LeaderCutOff { .. }
        | Mechanism::DeafLeader { .. }
        | Mechanism::HungDisk { .. } => once(&|state| holds_in(mechanism, state)),
        Mechanism::LeaderStopped { leader, disk_full } => {
            let stop = record.events_in(period).find(|event| {
                matches!(event.event, Event::Crashed { server } | Event::PoweredOff { server, .. } if server == *leader)
            });
            led(*leader)
                && stop.is_some_and(|stop| {
                    let moment = stop.at..stop.at;
                    let is_full = record
                        .events_in(&moment)
                        .any(|event| event.event == Event::DiskFull { server: *leader });
                    is_full == *disk_full
                        && record
                            .during(&moment)
                            .any(|state| state.server(*leader).role == Role::Leader)
                })
        }
        Mechanism::LeaderRemoved { leader } => {
            led(*leader)
                && record.during(&start).any(|state| {
                    let server = state.server(*leader);
                    server.role != Role::Leader && !server.configuration.is_voter(*leader)
                })
        }
        Mechanism::LeaderPaused { leader } => {
            let is_paused = |state: &State| holds_in(mechanism, state);
            led(*leader)
                && (once(&is_paused) || timers().any(|(_, timer)| record.during(&timer).any(is_paused)))
        }
        Mechanism::Removed { server } => deposes(
            *server,
            &|state, leader| !state.server(leader).configuration.is_voter(*server),
            &|state| state.server(*server).configuration.is_voter(*server),
        ),
        Mechanism::Returned { server } => {
            deposes(*server, &|state, leader| state.hears(*server, leader), &|state| {
                is_isolated(state, *server)
            })
        }
        Mechanism::Deaf { server } => deposes(
            *server,
            &|state, leader| !state.hears(*server, leader),
            &|state| is_isolated(state, *server),
        ),
        Mechanism::Apart { a, b } => [(*a, *b), (*b, *a)].into_iter().any(|(a, b)| {
            deposes(
                a,
                &|state, leader| leader == b && !state.hears(a, b) && !state.hears(b, a),
                &|state| is_isolated(state, a),
            )
        }),
        Mechanism::StoodStill { server } => deposes(*server, &|_, _| true, &|state| {
            let server = state.server(*server);
            server.paused
                && server
                    .election_timer
                    .is_some_and(|timer| timer.deadline <= state.period.end)
        }),
        Mechanism::SilentDisk { leader } => led(*leader) && is_silent_while_writing(record, *leader, period),
        Mechanism::RareHeartbeats => timers().any(|(id, timer)| {
            !record.messages.values().any(|message| {
                message
                    .delivered
                    .is_some_and(|at| timer.start < at && at < timer.end)
                    && is_heartbeat(&message.packet, id, &led)
            })
        }),
        Mechanism::LostMessages => timers().any(|(id, timer)| {
            record.events_in(&timer).any(|event| match event.event {
                Event::Lost {
                    because: LostBecause::Cut | LostBecause::ReceiverDown,
                    ..
                } => false,
                Event::Lost { message, .. } | Event::Held { message } => {
                    is_heartbeat(&record.messages[&message].packet, id, &|_| true)
                }
                _ => false,
            })
        }),
        // These state only numbers, which `numbers::check_measured` checks.
        Mechanism::SlowLinks | Mechanism::SlowDisks | Mechanism::Unknown => true,
        Mechanism::SplitVotes => record.notes(period).any(|(_, _, note)| {
            let Note::Became { term, .. } = *note else {
                return false;
            };
            let so_far = WorldTime(0)..period.end;
            let count = |role| {
                record
                    .notes(&so_far)
                    .filter(|(.., note)| **note == Note::Became { role, term })
                    .count()
            };
            count(Role::Candidate) > 1 && count(Role::Leader) == 0
        }),
        Mechanism::LateReplies { leader } => lost_quorum(*leader),
        Mechanism::SilentFollowers { leader, servers } => {
            lost_quorum(*leader)
                && servers
                    .iter()
                    .all(|id| is_silent_while_writing(record, *id, period))
                && under(*leader, &|state| are_needed(state, servers))
        }
        Mechanism::SlowFollowers { servers } => waited(servers) && once(&|state| are_needed(state, servers)),
        Mechanism::VotersDisks { servers } => {
            waited(servers)
                && once(&|state| {
                    let mut running = state.cluster.servers.iter().filter(|one| one.up);
                    running
                        .any(|one| !state.majority_of(one.id, |id| state.runs(id) && !servers.contains(&id)))
                })
        }
        Mechanism::Snapshot { server } => {
            once(&|state| needs_snapshot(state, *server) && are_needed(state, &[*server]))
        }
        Mechanism::NeverCatchesUp { server } => {
            let snapshots: BTreeSet<_> = record
                .during(period)
                .map(|state| state.server(*server).log.base())
                .collect();
            snapshots.len() > 2 && once(&|state| needs_snapshot(state, *server))
        }
        Mechanism::FallsBehind { server } => {
            let lag = |state: &State| {
                let committed = state.cluster.servers.iter().map(|one| one.commit_index.0).max();
                committed.unwrap_or(0).saturating_sub(state.stored(*server))
            };
            record.during(&start).any(|state| lag(state) < lag(record.last()))
                && once(&|state| state.server(*server).role != Role::Leader)
        }
        Mechanism::ClientsCutOff { leader } => under(*leader, &|state| {
            state.cluster.clients.iter().any(|client| {
                let (a, b) = (Endpoint::Client(client.id), Endpoint::Server(*leader));
                client.current.is_some() && (state.is_cut(a, b) || state.is_cut(b, a))
            })
        }),
        Mechanism::SlowApply { leader } => under(*leader, &|state| {
            !state.period.is_empty()
                && state.server(*leader).last_applied < state.server(*leader).commit_index
        }),
        Mechanism::Overloaded { leader } => under(*leader, &|state| {
            state.cluster.in_flight.iter().any(|message| {
                message.packet.to() == Endpoint::Server(*leader)
                    && message.held.is_none()
                    && message.arrives < state.period.end
            })
        }),
        Mechanism::HandingOver { leader, to } => {
            under(*leader, &|state| state.server(*leader).transfer == Some(*to))
        }
        Mechanism::NoOwnEntry { leader } => under(*leader, &|state| {
            state.server(*leader).log.last_term() < state.server(*leader).term
        }),
        Mechanism::NotAsked { leader } => under(*leader, &|state| {
            let mut open = record
                .operations
                .iter()
                .filter(|(_, op)| touch(&op.period, &state.period))
                .peekable();
            state.period.start > period.start
                && open.peek().is_some()
                && open.all(|(id, _)| !has_reached_leader(record, *id, state.period.start))
        }),
        Mechanism::AskedServer { server } => record.operations.iter().any(|(id, op)| {
            !op.is_ok()
                && touch(&op.period, period)
                && record
                    .messages
                    .values()
                    .any(|one| is_request(&one.packet, *id) && one.packet.to() == Endpoint::Server(*server))
                && !has_reached_leader(record, *id, op.period.end)
        }),
        Mechanism::VotersAway { candidate, away } => record.notes(period).any(|(at, id, note)| {
            id == *candidate
                && matches!(
                    note,
                    Note::Became {
                        role: Role::Candidate | Role::PreCandidate,
                        ..
                    }
                )
                && record
                    .during(&(at..at))
                    .any(|state| !away.is_empty() && away.iter().all(|one| is_absent(state, one)))
        }),
        Mechanism::NoLeaderYet => record
            .during(&(WorldTime(0)..period.start))
            .all(|state| state.leader.is_none()),
    }
}

/// Whether a sentence in the present tense is true of this state.
pub(super) fn holds_in(mechanism: &Mechanism, state: &State) -> bool {
    match mechanism {
        Mechanism::NoMajority { quorum } => {
            quorum.missing.iter().all(|one| is_absent(state, one))
                && !is_majority_without(quorum, &[])
                && !state.can_elect()
        }
        Mechanism::LeaderPaused { leader } => {
            state.server(*leader).paused && state.server(*leader).role == Role::Leader
        }
        Mechanism::LeaderCutOff { leader } => {
            state.server(*leader).role == Role::Leader
                && state.majority_of(*leader, |id| state.runs(id))
                && !state.majority_of(*leader, |id| state.talk(*leader, id))
        }
        Mechanism::DeafLeader { leader } => {
            state.is_followed(*leader)
                && state.majority_of(*leader, |id| state.runs(id) && state.hears(id, *leader))
                && !state.majority_of(*leader, |id| state.runs(id) && state.hears(*leader, id))
        }
        Mechanism::HungDisk { leader } => state.is_led_by(*leader) && state.is_writing(*leader),
        Mechanism::Removed { server } => {
            state.server(*server).configuration.is_voter(*server)
                && state
                    .leader
                    .is_none_or(|(leader, _)| !state.server(leader).configuration.is_voter(*server))
        }
        _ => false,
    }
}

/// Whether the voters that are not missing are a majority without these.
pub(super) fn is_majority_without(quorum: &Quorum, failed: &[NodeId]) -> bool {
    let configuration = Configuration {
        outgoing: quorum.outgoing.clone(),
        ..Configuration::of(&quorum.voters)
    };
    is_majority(&configuration, |id| {
        !failed.contains(&id) && quorum.missing.iter().all(|one| one.server != id)
    })
}

pub(super) fn is_absent(state: &State, Missing { server, because }: &Missing) -> bool {
    match because {
        Away::Down => !state.server(*server).up,
        Away::Paused => state.server(*server).paused,
        Away::CutOff => {
            state.runs(*server)
                && state
                    .cluster
                    .servers
                    .iter()
                    .any(|one| state.runs(one.id) && !state.talk(one.id, *server))
        }
        Away::Slow | Away::Behind | Away::DiskFull => false,
    }
}

/// The election timers that can have started this outage: they expired by its end, and their server has not followed a leader from then
/// until its start.
fn timers_behind(record: &Record, outage: &Period) -> Vec<(NodeId, Period)> {
    let mut timers = record.expired_timers(outage.end);
    timers.retain(|(id, timer)| {
        let since = timer.end..outage.start;
        !record
            .notes(&since)
            .any(|(at, by, note)| by == *id && at > timer.end && matches!(note, Note::LeaderKnown { .. }))
    });
    timers
}

/// Whether a server entered a term above `old` at this time, in which `candidate` asked for votes.
fn spreads_term(record: &Record, candidate: NodeId, old: Term, at: WorldTime) -> bool {
    record.notes(&(at..at)).any(|(.., note)| {
        let Note::Became { term, .. } = *note else {
            return false;
        };
        let candidacy = Note::Became {
            role: Role::Candidate,
            term,
        };
        term > old
            && record
                .notes(&(WorldTime(0)..at))
                .any(|(_, id, note)| id == candidate && *note == candidacy)
    })
}

/// Whether this server sent nothing to other servers during a long wait for its disk.
fn is_silent_while_writing(record: &Record, id: NodeId, period: &Period) -> bool {
    let shortest = record.timeouts(period.end).min().unwrap_or_default();
    record.disk_waits(id, period).iter().any(|wait| {
        4 * (wait.end - wait.start).0 >= shortest.0
            && !record.messages.values().any(|one| {
                wait.start < one.sent
                    && one.sent < wait.end
                    && matches!(&one.packet, Packet::Raft { message } if message.from == id)
            })
    })
}

fn is_heartbeat(packet: &Packet, to: NodeId, is_sender: &dyn Fn(NodeId) -> bool) -> bool {
    matches!(packet, Packet::Raft { message } if message.to == to && is_sender(message.from) && matches!(message.body, Body::AppendEntries { .. }))
}

fn needs_snapshot(state: &State, id: NodeId) -> bool {
    state.leader.is_some_and(|(leader, _)| {
        state
            .server(leader)
            .progress
            .iter()
            .any(|one| one.server == id && one.state == ProgressState::Snapshot)
    })
}

/// Whether too few other voters are ready for a majority.
fn are_needed(state: &State, servers: &[NodeId]) -> bool {
    state.leader.is_some_and(|(leader, _)| {
        !state.majority_of(leader, |id| {
            state.talk(leader, id) && !servers.contains(&id) && !needs_snapshot(state, id)
        })
    })
}

fn is_request(packet: &Packet, id: OpId) -> bool {
    match packet {
        Packet::Request { op, .. } | Packet::Query { op, .. } => *op == id,
        Packet::Forwarded { packet, .. } => is_request(packet, id),
        _ => false,
    }
}

fn has_reached_leader(record: &Record, op: OpId, before: WorldTime) -> bool {
    let mut requests = record.messages.values().filter(|one| is_request(&one.packet, op));
    requests.any(|one| match (one.delivered, one.packet.to()) {
        (Some(at), Endpoint::Server(id)) if at < before => {
            record.during(&(at..before)).all(|state| state.is_led_by(id))
        }
        _ => false,
    })
}

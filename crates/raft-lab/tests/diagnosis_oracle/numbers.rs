//! Counts and times of a diagnosis, and its sentence about the voters, worked out again from the record.

use super::clauses::{is_absent, is_majority_without};
use super::record::{Period, Record, State, touch};
use raft_core::{Body, Duration, NodeId};
use raft_lab::diagnosis::{Away, Diagnosis, Effect, Mechanism, Trouble};
use raft_scenario::{DiskMode, Settings};
use raft_trace::{Endpoint, Packet, WorldTime};

pub(super) fn length(period: &Period) -> u64 {
    (period.end - period.start).0
}

fn periods(trouble: &Trouble) -> Vec<Period> {
    trouble.occurrences.iter().map(|one| one.period.clone()).collect()
}

/// How many answers the clients of a trouble got in its periods.
pub(super) fn answers(trouble: &Trouble, record: &Record) -> u64 {
    let periods = periods(trouble);
    let answered = record
        .operations
        .values()
        .filter(|op| op.is_ok() && trouble.clients.contains(&op.client));
    answered
        .filter(|op| periods.iter().any(|period| period.contains(&op.period.end)))
        .count() as u64
}

pub(super) fn check_effect(trouble: &Trouble, record: &Record) {
    let periods = periods(trouble);
    assert!(periods.windows(2).all(|pair| pair[0].end <= pair[1].start));
    assert_eq!(trouble.total.0, periods.iter().map(length).sum::<u64>());
    assert_eq!(
        (trouble.first, trouble.last),
        (periods[0].start, periods[periods.len() - 1].end)
    );
    let of_clients = record
        .operations
        .values()
        .filter(|op| trouble.clients.contains(&op.client));
    match trouble.effect {
        Effect::NoLeader | Effect::NoProgress => {
            for period in &periods {
                assert!(!record.commits_within(period), "a commit in {period:?}");
                let mut waiting = record.operations.values().filter(|op| touch(&op.period, period));
                // A client that tries again within a second is still waiting.
                let waits_until = waiting.try_fold(period.start, |end, op| {
                    (op.period.start <= end + Duration::secs(1)).then_some(end.max(op.period.end))
                });
                assert!(
                    trouble.effect == Effect::NoLeader || waits_until >= Some(period.end),
                    "nobody waits in {period:?}"
                );
            }
            assert!(!trouble.lasts || trouble.last == record.last().period.end);
        }
        Effect::NoAnswer => {
            let within = of_clients.filter(|op| {
                periods
                    .iter()
                    .any(|period| period.start <= op.period.start && op.period.end <= period.end)
            });
            assert_eq!(
                trouble.operations as usize,
                within.filter(|op| !op.is_ok()).count()
            );
        }
        Effect::FewAnswers => assert_eq!(
            trouble.answers.map(|(got, _)| got),
            Some(answers(trouble, record))
        ),
        Effect::Behind => {}
    }
}

/// The times in the sentence of a mechanism.
pub(super) fn check_measured(trouble: &Trouble, record: &Record) {
    let explained = || {
        trouble
            .occurrences
            .iter()
            .filter(|one| one.is_explained)
            .map(|one| &one.period)
    };
    let slowest = |disks: Vec<NodeId>| {
        let waits = explained().flat_map(|period| disks.iter().flat_map(|id| record.disk_waits(*id, period)));
        waits.map(|wait| wait.end - wait.start).max()
    };
    let measured = trouble.measured;
    match &trouble.mechanism {
        Mechanism::SilentDisk { .. } | Mechanism::VotersDisks { .. } => {
            assert_eq!(Some(measured.disk), slowest(trouble.mechanism.servers()));
        }
        Mechanism::SlowDisks => assert_eq!(
            Some(measured.disk),
            slowest(record.last().cluster.servers.iter().map(|one| one.id).collect())
        ),
        Mechanism::SlowLinks => {
            let latency = |state: &State| {
                let small = state.cluster.in_flight.iter().filter(|one| {
                    one.original.is_none() && matches!(&one.packet, Packet::Raft { message } if !matches!(message.body, Body::InstallSnapshot { .. }))
                });
                small.map(|one| record.messages[&one.id].latency).max()
            };
            let states = || explained().flat_map(|period| record.during(period));
            let is_election = |state: &&State| {
                state.leader.is_none()
                    && !state.period.is_empty()
                    && explained().any(|period| period.contains(&state.period.start))
            };
            let bounds =
                states().filter(is_election).filter_map(latency).max()..=states().filter_map(latency).max();
            assert!(bounds.contains(&Some(measured.link)), "{bounds:?}");
        }
        Mechanism::RareHeartbeats => {}
        _ => return,
    }
    let end = explained().next_back().expect("it was observed").end;
    let bounds = record.timeouts(end).min()..=record.timeouts(WorldTime(end.0 - 1)).min();
    assert!(bounds.contains(&Some(measured.timeout)), "{bounds:?}");
}

/// The periods without a working leader. A reported one may begin earlier, when a disk blocked.
pub(super) fn outages(diagnosis: &Diagnosis, record: &Record) -> Vec<Period> {
    let stretches = record
        .states
        .chunk_by(|a, b| a.leader.is_none() == b.leader.is_none());
    let mut outages: Vec<Period> = stretches
        .filter(|states| states[0].leader.is_none())
        .map(|states| states[0].period.start..states[states.len() - 1].period.end)
        .collect();
    for reported in diagnosis
        .troubles
        .iter()
        .filter(|one| one.effect == Effect::NoLeader)
        .flat_map(periods)
    {
        let is_stopped = |state: &State| {
            state.leader.is_none() || state.cluster.servers.iter().any(|one| state.is_writing(one.id))
        };
        assert!(
            record.during(&(reported.start..reported.start)).any(is_stopped),
            "{reported:?} begins too early"
        );
        let outage = outages
            .iter_mut()
            .find(|outage| outage.end == reported.end && reported.start <= outage.start);
        outage
            .unwrap_or_else(|| panic!("{reported:?} is not an outage"))
            .start = reported.start;
    }
    outages
}

/// The time without a working leader, and the longest change of leader.
pub(super) fn check_outages(diagnosis: &Diagnosis, record: &Record) {
    let outages = outages(diagnosis, record);
    assert_eq!(
        diagnosis.without_working_leader.0,
        outages.iter().map(length).sum::<u64>(),
        "{outages:?}"
    );
    let (mut changes, mut old, mut lost) = (Vec::new(), None, None);
    for state in &record.states {
        let Some((id, term)) = state.leader else {
            if old.is_some() && lost.is_none() {
                lost = outages
                    .iter()
                    .rfind(|outage| outage.start <= state.period.start)
                    .map(|outage| outage.start);
            }
            continue;
        };
        let leader = state.server(id);
        let is_ready = leader.log.term_at(leader.commit_index) == Some(term) || leader.log.last_term() < term;
        if lost.is_none() || old == state.leader {
            (old, lost) = (state.leader, None);
        } else if is_ready {
            changes.extend(lost.take().map(|since| since..state.period.start));
            old = state.leader;
        }
    }
    // A change need not count if it had to wait for a majority.
    let certain = changes
        .iter()
        .filter(|change| record.during(change).all(State::can_elect));
    let reported = diagnosis.longest_change.map(|time| time.0);
    assert!(reported >= certain.map(length).max(), "{reported:?}, {changes:?}");
    assert!(
        reported.is_none_or(|time| changes.iter().any(|change| length(change) == time)),
        "{reported:?}, {changes:?}"
    );
}

/// `3 voters, 2 needed; S2 is down, so no other may fail`. `settings` are those at the end.
pub(super) fn check_quorum(diagnosis: &Diagnosis, record: &Record, settings: &Settings) {
    let (quorum, end) = (&diagnosis.quorum, record.last());
    if let Some((leader, _)) = end.leader {
        let known = &end.server(leader).configuration;
        assert_eq!(
            (&quorum.voters, &quorum.outgoing),
            (&known.voters, &known.outgoing)
        );
    }
    let timeout = settings.election_timeouts().max;
    let lately = WorldTime(diagnosis.until.0.saturating_sub(timeout.0))..diagnosis.until;
    for missing in &quorum.missing {
        let id = missing.server;
        let is_true = match missing.because {
            Away::Down | Away::Paused | Away::CutOff => is_absent(end, missing),
            Away::DiskFull => *settings.disk.of(id) == DiskMode::Full,
            Away::Behind => {
                let has_more = |state: &State| {
                    state
                        .cluster
                        .servers
                        .iter()
                        .any(|one| one.commit_index.0 > end.stored(id))
                };
                record.during(&(WorldTime(0)..lately.start)).any(has_more)
                    && end.leader.is_none_or(|(leader, _)| {
                        leader != id && end.server(leader).log.last_index().0 > end.stored(id)
                    })
            }
            Away::Slow => {
                let mut messages = record
                    .during(&lately)
                    .flat_map(|state| state.cluster.in_flight.iter());
                end.server(id).stall.is_some()
                    || settings.write.of(id).usual.min.0 + settings.fsync.of(id).usual.min.0 >= timeout.0
                    || record.during(&lately).all(|state| state.is_writing(id))
                    || messages.any(|one| {
                        one.packet.to() == Endpoint::Server(id) && one.arrives - one.sent_at >= timeout
                    })
            }
        };
        assert!(is_true, "{missing:?}");
    }
    let Some(may_fail) = quorum.may_fail else {
        return assert!(end.leader.is_none() && !end.can_elect(), "somebody can lead");
    };
    // Counting cannot check what only a trial has shown. `sentence_oracle` does that.
    if quorum.fatal_crashes.is_some() {
        return;
    }
    let all: Vec<NodeId> = end.cluster.servers.iter().map(|one| one.id).collect();
    let survives = |failed: &u32| {
        let has_failed = |id: NodeId| failed >> (id.0 - 1) & 1 == 1;
        all.iter().filter(|id| !has_failed(**id)).any(|centre| {
            let gone: Vec<NodeId> = all
                .iter()
                .copied()
                .filter(|id| has_failed(*id) || !end.talk(*centre, *id))
                .collect();
            is_majority_without(quorum, &gone)
        })
    };
    let fatal = (0..1u32 << all.len()).filter(|failed| !survives(failed));
    let tolerated = fatal.map(u32::count_ones).min().unwrap_or(0).saturating_sub(1) as usize;
    // A slow or lossy link can lower the number further.
    assert!(
        may_fail == tolerated || may_fail < tolerated && quorum.apart.is_some(),
        "{tolerated} may fail"
    );
}

//! Computes the [`Frame`] of a moment.

use super::arrows::{Arrow, Fate};
use super::cells::{cell, cells, configuration, entries};
use super::facts::Facts;
use super::frame::{
    ClientFrame, ConfigurationFrame, CutFrame, Frame, LinearizableFrame, LogDifference, LostFrame,
    MessageFrame, OpFrame, OpOutcome, PairFrame, ParseErrorFrame, ProgressFrame, ServerFrame, SnapshotFrame,
    TimerFrame, TwoPhaseFrame, ViolationFrame, VoteFrame,
};
use super::meaning::{Meaning, MessageEffect};
use super::names::names;
use super::scenario::RegionFrame;
use super::source::View;
use super::{contents, labels};
use raft_core::{Body, Configuration, Duration, Index, NodeId, Role, Term};
use raft_scenario::{Command, ParseError, Scenario};
use raft_trace::linearizability::Verdict;
use raft_trace::{
    ClientId, ClientState, Endpoint, InFlight, Invocation, OperationWords, Outcome, Packet, Progress,
    ServerState, TwoPhaseState, Violation, WorldTime,
};
use std::sync::Arc;

/// How long a frame contains a lost message.
const LOST_SHOWN: Duration = Duration::millis(30);

impl<'a> View<'a> {
    pub(crate) fn frame(&self, log_from: Index, log_count: u32) -> Frame {
        Frame {
            messages: self
                .cluster
                .in_flight
                .iter()
                .map(|flying| message(flying, self.meaning_in_flight(flying), self.words))
                .collect(),
            ..self.frame_without_messages(log_from, log_count)
        }
    }

    pub(crate) fn frame_without_messages(&self, log_from: Index, log_count: u32) -> Frame {
        let (cluster, scenario, facts) = (self.cluster, self.scenario, self.facts());
        let last = cluster.servers.iter().map(|s| s.log.last_index().0).max();
        let end = (last.unwrap_or(0) + 3).saturating_sub(log_count.into()).max(1);
        let log_from = if log_from == Index(0) {
            Index(end)
        } else {
            log_from
        };
        let groups = cluster.groups.iter().map(names).collect::<Vec<_>>();
        let cuts = cluster.cuts.keys().map(|(from, to)| CutFrame {
            from: from.to_string(),
            to: to.to_string(),
        });
        Frame {
            at_us: self.at.0,
            seq: self.seq,
            end_us: self.known_until.0,
            scenario_end_us: end_of(scenario).map(|at| at.0),
            live: self.seq.0 == self.trace.len(),
            ended: cluster.ended,
            limit: self.limit.clone(),
            title: scenario.title.clone(),
            protocol: scenario.protocol,
            seed: scenario.seed.to_string(),
            settings: self.settings(),
            servers: self.servers(&facts, log_from, log_count),
            clients: cluster.clients.iter().map(|c| self.client(c)).collect(),
            messages: Vec::new(),
            lost: self.lost(),
            groups: (!groups.is_empty()).then_some(groups),
            regions: RegionFrame::with_newcomers(scenario, |member| match member {
                Endpoint::Server(id) => id.0 as usize <= cluster.servers.len(),
                Endpoint::Client(id) => id.0 as usize <= cluster.clients.len(),
            }),
            cuts: cuts.collect(),
            reach: facts.reach(),
            sides: facts.partition_sides(),
            configuration: facts.configuration_frame(&facts.configuration),
            plans: cluster
                .plans
                .iter()
                .map(|plan| Command::Plan(*plan).to_string())
                .collect(),
            violations: self.violations_so_far.iter().map(violation).collect(),
            linearizable: linearizable(self.linearizable_so_far),
            said: cluster.said.as_ref().map(ToString::to_string),
            said_holds: self.caption_holds(),
            said_about: self.caption_subjects(),
            branch: self.branch,
            version: self.trace.len(),
        }
    }

    /// The facts at the playhead, by the rules that are on there.
    pub(crate) fn facts(&self) -> Facts<'a> {
        Facts {
            cluster: self.cluster,
            words: self.words,
            monitor: self.monitor,
            configuration: self.timeline.leadership.configuration_before(self.seq),
            rules: self.rules(),
            loss: self.total_loss(),
        }
    }

    fn servers(&self, facts: &Facts<'_>, log_from: Index, log_count: u32) -> Vec<ServerFrame> {
        let mut last: Option<(&Configuration, Arc<ConfigurationFrame>)> = None;
        let (mut state, mut log) = (Arc::default(), Arc::default());
        let mut previous: Option<&ServerState> = None;
        let frame = |s: &'a ServerState| {
            let mut frame = ServerFrame {
                clock_ahead_us: self.clock_ahead(s.id),
                committed_at_stop: self.committed_at_stop(s),
                confirmed: facts.confirmed_to(s),
                lease_left: self.lease_left(s),
                removed: self.timeline.removals.is_removed(s.id, self.seq).then_some(true),
                ..server(s)
            };
            let members = last.take().filter(|(known, _)| **known == s.configuration);
            let members = members.unwrap_or_else(|| {
                (
                    &s.configuration,
                    Arc::new(facts.configuration_frame(&s.configuration)),
                )
            });
            frame.configuration = last.insert(members).1.clone();
            share(&mut frame.state, &mut state);
            // Decoding entries costs far more than comparing them.
            let shown = |server| entries(server, log_from, log_count);
            if previous.replace(s).is_none_or(|other| shown(other).ne(shown(s))) {
                log = Arc::new(cells(s, log_from, log_count, self.words));
            }
            frame.log.clone_from(&log);
            frame
        };
        let mut servers: Vec<ServerFrame> = self.cluster.servers.iter().map(frame).collect();
        for InFlight { packet, .. } in self.cluster.in_flight.iter() {
            let replicates = labels::entries(packet) > 0 || packet.is_snapshot();
            if let Endpoint::Server(from) = packet.from()
                && replicates
            {
                let to = packet.to().to_string();
                let progress = &mut servers[from.0 as usize - 1].progress;
                let follower = progress.iter_mut().find(|follower| follower.server == to);
                follower.into_iter().for_each(|follower| follower.flying += 1);
            }
        }
        servers
    }

    fn committed_at_stop(&self, server: &ServerState) -> Option<Index> {
        (!server.up).then(|| self.timeline.stops.committed(server.id, self.seq))?
    }

    fn lease_left(&self, server: &ServerState) -> Option<u32> {
        let lease = (server.role == Role::Leader).then(|| self.timeline.leases.at(server.id, self.seq))??;
        Some(lease.percent_left(self.at)).filter(|left| *left > 0)
    }

    /// The playhead must not look ahead to the message's arrival, but it can see whether a reply counts towards a commit.
    fn meaning_in_flight(&self, flying: &InFlight) -> Meaning {
        let meaning = self.timeline.arrows().dissector.meaning(flying.id).as_sent();
        if let Packet::Raft { message } = &flying.packet
            && let Body::AppendEntriesReply { index, .. } = message.body
            && let Some(leader) = self.cluster.server(message.to)
            && leader.commit_index < index
            && leader
                .progress
                .iter()
                .any(|known| known.server == message.from && known.match_index < index)
        {
            return meaning.with(MessageEffect::Committed);
        }
        meaning
    }

    /// The messages that were lost shortly before the playhead.
    fn lost(&self) -> Vec<LostFrame> {
        let from = WorldTime(self.at.0.saturating_sub(LOST_SHOWN.0));
        let arrows = self.timeline.arrows();
        if !arrows.may_have_lost(from, self.at) {
            return Vec::new();
        }
        let arrows = arrows.among(self.cluster.servers.len(), self.trace, from, self.at);
        let lost = arrows.iter().filter(|arrow| {
            arrow.fate.is_lost() && arrow.sent_seq < self.seq && self.cluster.message(arrow.id).is_none()
        });
        let servers = self.cluster.servers.len() as u32;
        let name = |lane: u8| match u32::from(lane) + 1 {
            server if server <= servers => NodeId(server).to_string(),
            client => ClientId(client - servers).to_string(),
        };
        let frame = |arrow: &Arrow| LostFrame {
            id: arrow.id,
            seq: arrow.sent_seq,
            from: name(arrow.from_lane),
            to: name(arrow.to_lane),
            kind: arrow.kind,
            term: (arrow.term > 0).then_some(Term(arrow.term.into())),
            lost_us: arrow.end_at.0,
            on_arrival: arrow.fate == Fate::LostOnArrival,
            is_heartbeat: arrow.is_heartbeat,
        };
        lost.map(frame).collect()
    }

    fn client(&self, client: &ClientState) -> ClientFrame {
        let last = client.last.as_ref();
        let current = client.others.last().or(client.current.as_ref());
        ClientFrame {
            id: client.id.to_string(),
            current: current
                .map(|current| in_progress(client.id, self.timeline.nth_of(current.op), current, self.words)),
            waiting: client.waiting,
            last: last.map(|(ended, _)| self.op_frame(ended.op)),
        }
    }
}

fn server(server: &ServerState) -> ServerFrame {
    let durable = server.durable.hard_state;
    let is_durable = (durable.term, durable.voted_for) == (server.term, server.voted_for);
    ServerFrame {
        id: server.id.to_string(),
        up: server.up,
        unpowered: server.unpowered,
        torn: server.torn,
        paused: server.paused,
        stalled: server.stall.is_some(),
        role: server.role,
        term: server.term,
        voted_for: server.voted_for.map(|id| id.to_string()),
        on_disk: (!is_durable).then(|| VoteFrame {
            term: durable.term,
            voted_for: durable.voted_for.map(|id| id.to_string()),
        }),
        votes: names(server.votes.keys()),
        leader: server.leader.map(|id| id.to_string()),
        commit_index: server.commit_index,
        committed_at_stop: None,
        removed: None,
        last_applied: server.last_applied,
        last_index: server.log.last_index(),
        last_term: server.log.last_term(),
        synced_index: server.synced_index(),
        written_index: server.written_index(),
        claimed_index: server.claimed_index(),
        election_timer: server.election_timer.map(TimerFrame::from),
        heartbeat_timer: server.heartbeat_timer.map(TimerFrame::from),
        progress: server.progress.iter().map(progress).collect(),
        confirmed: None,
        configuration: Arc::default(),
        transfer: server.transfer.map(|id| id.to_string()),
        lease_left: None,
        snapshot: (server.log.base().0 > Index(0)).then(|| SnapshotFrame {
            last_index: server.log.base().0,
            last_term: server.log.base().1,
        }),
        unsynced: server.pending.len() as u32,
        clock_ahead_us: 0,
        state: Arc::new(server.machine.iter().map(pair).collect()),
        log: Arc::default(),
        two_phase: two_phase(server),
    }
}

/// Uses the last value if it is the same. Otherwise this value becomes the last one.
fn share<T: PartialEq>(value: &mut Arc<T>, last: &mut Arc<T>) {
    if value == last {
        value.clone_from(last);
    } else {
        last.clone_from(value);
    }
}

fn two_phase(server: &ServerState) -> Option<TwoPhaseFrame> {
    let state = server.two_phase.as_ref()?;
    let coordinates = server.id == TwoPhaseState::COORDINATOR;
    Some(TwoPhaseFrame::new(state, coordinates))
}

fn progress(progress: &Progress) -> ProgressFrame {
    ProgressFrame {
        server: progress.server.to_string(),
        next_index: progress.next_index,
        match_index: progress.match_index,
        state: progress.state,
        flying: 0,
    }
}

fn pair((key, value): (&str, &str)) -> PairFrame {
    PairFrame {
        key: key.into(),
        value: value.into(),
    }
}

/// An operation in progress. The known history may already contain its result, but the playhead is before that.
fn in_progress(client: ClientId, nth: u32, current: &Invocation, words: &OperationWords) -> OpFrame {
    let operation = words.worded(current.op, current.operation.clone());
    OpFrame {
        op: current.op,
        client: client.to_string(),
        nth,
        text: operation.label(),
        operation,
        seq: current.seq,
        invoked_us: current.at.0,
        returned_us: None,
        outcome: OpOutcome::Waiting,
        value: None,
        stale: false,
    }
}

fn message(flying: &InFlight, meaning: Meaning, words: &OperationWords) -> MessageFrame {
    let packet = &flying.packet;
    let (entry_index, entry) = contents::only_entry(packet).unzip();
    MessageFrame {
        id: flying.id,
        seq: flying.seq,
        from: packet.from().to_string(),
        to: packet.to().to_string(),
        kind: packet.kind(),
        term: labels::term(packet),
        entries: labels::entries(packet),
        success: packet.accepts(),
        sent_us: flying.sent_at.0,
        arrives_us: flying.arrives.0,
        held_us: flying.held.map(|since| since.0),
        copy: flying.original.is_some(),
        is_heartbeat: meaning.is_heartbeat(),
        commit: meaning.commit_in(packet),
        text: labels::packet(packet, words),
        entry_index,
        entry_term: entry.map(|entry| entry.term),
        configuration: entry.and_then(contents::members).map(configuration),
        operation: contents::requested(packet, words),
        value: contents::value_read(packet),
    }
}

fn linearizable(verdict: &Verdict) -> LinearizableFrame {
    match verdict {
        Verdict::Yes => LinearizableFrame::Yes,
        Verdict::No { since, because } => LinearizableFrame::No {
            at_us: since.at.0,
            seq: since.seq,
            text: because.to_string(),
        },
        Verdict::Unknown { .. } => LinearizableFrame::Unknown,
    }
}

pub(crate) fn violation(violation: &Violation) -> ViolationFrame {
    ViolationFrame {
        property: violation.property(),
        at_us: violation.at.0,
        seq: violation.seq,
        text: violation.to_string(),
        evidence: violation.evidence.to_string(),
    }
}

/// The first entry in which the logs of a server differ between two branches. Entries that either log has replaced by a snapshot are not
/// compared.
fn log_difference(
    here: &ServerState,
    there: &ServerState,
    words: [&OperationWords; 2],
) -> Option<LogDifference> {
    let first = here.log.base().0.max(there.log.base().0).next();
    let (mut a, mut b) = (here.log.iter_from(first), there.log.iter_from(first));
    let mut index = first;
    loop {
        let (here_entry, there_entry) = (a.next(), b.next());
        if here_entry != there_entry {
            return Some(LogDifference {
                server: here.id.to_string(),
                index,
                here: here_entry.map(|entry| cell((index, entry), words[0])),
                there: there_entry.map(|entry| cell((index, entry), words[1])),
            });
        }
        here_entry?;
        index = index.next();
    }
}

/// The differences between the logs of two branches. A server that one branch lacks has an empty log there. Each branch has its own
/// `words`.
pub(crate) fn log_differences(
    here: &[ServerState],
    there: &[ServerState],
    words: [&OperationWords; 2],
) -> Vec<LogDifference> {
    let mut differences = Vec::new();
    for i in 0..here.len().max(there.len()) {
        let missing = ServerState::new(NodeId(i as u32 + 1), 0);
        differences.extend(log_difference(
            here.get(i).unwrap_or(&missing),
            there.get(i).unwrap_or(&missing),
            words,
        ));
    }
    differences
}

/// The time of the `end` in the script.
fn end_of(scenario: &Scenario) -> Option<WorldTime> {
    let end = scenario
        .script
        .iter()
        .find(|timed| matches!(timed.command, Command::End));
    end.map(|timed| timed.at)
}

impl From<&ParseError> for ParseErrorFrame {
    fn from(error: &ParseError) -> Self {
        ParseErrorFrame {
            line: error.line,
            column: error.column,
            found: error.found.clone(),
            expected: error.expected.clone(),
            nearest: error.nearest.clone(),
            correction: error.correction.as_deref().map(Into::into),
            manual: error.manual,
            reason: error.reason(),
            message: error.to_string(),
        }
    }
}

impl From<&Outcome> for OpOutcome {
    fn from(outcome: &Outcome) -> Self {
        match outcome {
            Outcome::Ok { .. } => OpOutcome::Ok,
            Outcome::Failed => OpOutcome::Failed,
            Outcome::Unknown => OpOutcome::Unknown,
        }
    }
}

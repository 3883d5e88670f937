//! The environment that all servers and clients share.

use crate::network::Network;
use crate::recorder::{Buffer, EventRecorder};
use crate::seeded_rng::SeededRng;
use crate::wakeups::{Armed, HELD, Wakeup, Wakeups};
use raft_core::{Duration, Index, Input, Instant, NodeId, Output, Raft, Timer};
use raft_scenario::{Region, RegionName, Setting, Settings, latencies_of};
use raft_trace::{
    Endpoint, Event, Handling, Letter, MessageId, OpId, OperationWords, Packet, Protocol, Seq, Step, Text,
    WorldTime,
};
use std::sync::Arc;

/// Everything in the simulation except the servers and clients themselves.
#[derive(Clone, Debug)]
pub(crate) struct Environment {
    pub(crate) recorder: EventRecorder,
    pub(crate) network: Network,
    pub(crate) wakeups: Wakeups,
    /// Whether `steer … hold-clients` is in force.
    pub(crate) holds_clients: bool,
    /// Shared between clones of the simulation.
    pub(crate) settings: Arc<Settings>,
    /// The changes of settings so far.
    pub(crate) changes: Vec<SettingChange>,
    /// The scenario's regions, and those who have been added to them since.
    pub(crate) regions: Vec<Region>,
    /// The latencies with which a scenario with regions begins.
    pub(crate) first_latencies: Vec<Setting>,
    /// The last change in any log when `membership` last became `when-applied`. Changes up to there go on counting when they are appended.
    pub(crate) appended_changes_end: Index,
    pub(crate) rng: SeededRng,
    /// The protocol that the servers run.
    pub(crate) protocol: Protocol,
    /// The number of servers.
    pub(crate) servers: u32,
    /// The first `voters` servers are the cluster's initial voters.
    pub(crate) voters: u32,
    /// The id of the next operation that a client begins.
    pub(crate) next_op: OpId,
    /// The reads that their clients still wait for, in ascending order. A real server would learn this from a cancellation or a deadline.
    pub(crate) open_reads: Vec<OpId>,
    /// What the author calls the operations that have begun.
    pub(crate) words: OperationWords,
    /// The author's latest comment.
    pub(crate) said: Option<Text>,
    /// Why the engine of a program has refused to go on, if it has.
    pub(crate) refusal: Option<Arc<str>>,
    /// The outputs of a server.
    pub(crate) outputs: Buffer<Output>,
    /// Whether a letter travels with each message between servers.
    pub(crate) uses_letters: bool,
    /// The letter of the message that is being delivered.
    pub(crate) arrived: Option<Arc<Letter>>,
    /// The steps of servers that nobody has taken yet. `None` if the world does not record them.
    pub(crate) steps: Option<Vec<Step>>,
    /// The server whose steps go to `watched_steps`.
    pub(crate) watched: Option<NodeId>,
    pub(crate) watched_steps: Buffer<RaftStep>,
}

/// One call of [`Raft::step`], with all that is needed to repeat it.
#[derive(Debug)]
pub struct RaftStep {
    /// The position of the step's first event.
    pub seq: Seq,
    /// The event that led to the step.
    pub cause: Seq,
    /// The server before the step.
    pub before: Raft,
    /// The time on the server's clock.
    pub now: Instant,
    /// The time until its election timer fires. Zero if the timer is overdue or not running.
    pub election_timer_left: Duration,
    /// What the server handled.
    pub input: Input,
}

/// A command that has changed a setting. It names the server that led in the place of `leader`.
#[derive(Clone, Copy, Debug)]
pub struct SettingChange {
    /// The event.
    pub seq: Seq,
    /// Its time.
    pub at: WorldTime,
    /// The setting.
    pub setting: Setting,
}

impl Environment {
    /// Gives a server or client that the event `added` has created the latencies of its region. No server notices, so no lease ends.
    pub(crate) fn place(&mut self, newcomer: Endpoint, region: Option<RegionName>, added: Seq) {
        let Some(region) = self.regions.iter_mut().find(|one| Some(one.name) == region) else {
            return;
        };
        region.members.push(newcomer);
        let changed = self.changes.iter().map(|change| &change.setting);
        let given = self.first_latencies.iter().chain(changed);
        for setting in latencies_of(newcomer, &self.regions, given) {
            Arc::make_mut(&mut self.settings).apply(&setting);
            self.changes.push(SettingChange {
                seq: added,
                at: self.recorder.at,
                setting,
            });
        }
    }

    /// Records an event that `cause` led to.
    pub(crate) fn record(&mut self, cause: impl Into<Option<Seq>>, event: Event) -> Seq {
        self.recorder.record(cause, event)
    }

    /// Keeps the step that the watched server is about to make.
    #[cold]
    pub(crate) fn keep_step(&mut self, raft: &Raft, now: Instant, input: &Input, cause: Seq) {
        let timer = self.wakeups.get(Wakeup::Raft(raft.id(), Timer::Election));
        let at = self.recorder.at;
        self.watched_steps.0.push(RaftStep {
            seq: self.recorder.next,
            cause,
            before: raft.clone(),
            now,
            election_timer_left: timer.map_or(Duration(0), |armed| armed.due.max(at) - at),
            input: input.clone(),
        });
    }

    /// How many entries an AppendEntries can have. To stop at an entry, a leader must send them one by one.
    pub(crate) fn max_entries(&self) -> u32 {
        match self.network.steering() {
            Some(steering) if steering.through > Some(Index(0)) => 1,
            _ => self.settings.max_entries,
        }
    }

    /// Sends a packet. Returns whether the network also sent a duplicate.
    pub(crate) fn send(&mut self, packet: Packet, cause: Seq) -> bool {
        self.send_with(packet, None, cause)
    }

    /// The same with a letter beside the packet.
    pub(crate) fn send_with(&mut self, packet: Packet, letter: Option<Arc<Letter>>, cause: Seq) -> bool {
        self.network.send(
            packet,
            letter,
            cause,
            &self.settings,
            self.rng,
            &mut self.recorder,
        )
    }

    /// Applies the operator's action to a message on its way. If that duplicated the message, returns its packet.
    pub(crate) fn handle(&mut self, handling: Handling, message: MessageId) -> Option<Packet> {
        self.network
            .handle(handling, message, &self.settings, self.rng, &mut self.recorder)
    }

    /// Sets a wakeup that is due after this time. The time is at least 1 µs, so that time advances with any settings.
    pub(crate) fn arm(&mut self, wakeup: Wakeup, after: Duration, cause: Option<Seq>) -> Armed {
        let since = self.recorder.at;
        let is_held =
            self.holds_clients && matches!(wakeup, Wakeup::Ask(..) | Wakeup::GiveUp(..) | Wakeup::Load(_));
        let start = if is_held { HELD } else { since };
        let armed = Armed {
            due: start + after.max(Duration::micros(1)),
            since,
            cause,
        };
        self.wakeups.set(wakeup, armed);
        armed
    }
}

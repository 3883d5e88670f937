//! Steps a world with a library. It tells the host which connections exist, and judges the progress after the last fault.

use super::error::AdapterError;
use super::host::Shared;
use super::witness::Witness;
use raft_core::{Duration, NodeId};
use raft_lab::Run;
use raft_scenario::{Command, Expected, Scenario};
use raft_sim::{Library, World};
use raft_trace::{ClusterState, EnvelopeId, Event, LostBecause, MessageId, Packet, TraceEvent, WorldTime};
use std::collections::BTreeMap;
use std::mem;
use std::rc::Rc;

/// So many election timeouts after the last fault, all servers must have committed something new.
pub(super) const PATIENCE: u64 = 40;
/// That holds only if clients have written in so many of these timeouts.
const TRIES: u64 = 10;
/// Late messages may still do harm, so a run goes on for so many election timeouts after the last fault.
const LINGER: u64 = 3;

/// All events and answers of a run stay in memory, so it has at most so many steps of the world.
const MOST_STEPS: u64 = 1_000_000;

/// A world with a library, while it runs.
pub(super) struct Driver {
    pub(super) run: Run<()>,
    pub(super) host: Rc<Shared>,
    /// Only a run that is shown has one.
    pub(super) witness: Option<Witness>,
    timeout: Duration,
    /// The envelope of each message on its way, if a loss ends a connection.
    envelopes: BTreeMap<MessageId, EnvelopeId>,
    calm: Calm,
    steps: u64,
}

/// The time since the last fault, or since the end of one.
#[derive(Default)]
struct Calm {
    since: WorldTime,
    /// The highest commit index at that time.
    commit: u64,
    /// In how many election timeouts a client has written since, and the last one of them.
    tries: (u64, u64),
}

impl Driver {
    pub(super) fn new(scenario: &Scenario, host: Rc<Shared>) -> Driver {
        let world = World::with_library(scenario, &(Rc::clone(&host) as Rc<dyn Library>));
        let timeout = host.0.borrow().adapter.election_timeout;
        Driver {
            run: Run::of_library(world),
            host,
            witness: None,
            timeout,
            envelopes: BTreeMap::new(),
            calm: Calm::default(),
            steps: 0,
        }
    }

    /// Runs to the end. Returns for each `expect` line why the world refutes it.
    ///
    /// An early end comes when the commands are done and the cluster has recovered.
    pub(super) fn drive(&mut self, scenario: &Scenario, may_end_early: bool) -> Vec<Option<String>> {
        let end = scenario.ends_at();
        let mut refutations = vec![None; scenario.expects.len()];
        let mut due: Vec<_> = scenario
            .expects
            .iter()
            .enumerate()
            .filter(|(_, expect)| is_about_world(&expect.what))
            .collect();
        due.sort_by_key(|(_, expect)| expect.at.unwrap_or(end));
        for (place, expect) in due {
            while self.step(expect.at.unwrap_or(end)) {}
            refutations[place] = self.run.refute(&expect.what);
        }
        let commands = scenario
            .script
            .iter()
            .filter(|timed| timed.command != Command::End);
        let last = commands.map(|timed| timed.at).max().unwrap_or_default();
        while self.step(end)
            && !(may_end_early
                && self.run.now() > last
                && self.has_recovered()
                && self.calm_timeouts() >= LINGER)
        {}
        refutations
    }

    fn step(&mut self, until: WorldTime) -> bool {
        let goes_on =
            self.run.world().next_at().is_some_and(|at| at <= until) && self.host.0.borrow().error.is_none();
        if goes_on {
            self.run.step();
            self.follow();
            self.steps += 1;
        }
        if self.steps == MOST_STEPS {
            let too_long = AdapterError::TooLong(MOST_STEPS, self.run.now());
            self.host.0.borrow_mut().error.get_or_insert(too_long);
        }
        goes_on
    }

    /// Follows the faults of the last step.
    fn follow(&mut self) {
        let (mut host, now) = (self.host.0.borrow_mut(), self.run.now());
        if let Some(witness) = &mut self.witness {
            witness.follow(&self.run, host.lines.len());
        }
        let (mut is_fault, mut moves_links) = (host.last_slow_disk == now, mem::take(&mut host.has_start));
        for event in self.run.moment() {
            match event.event {
                Event::Sent {
                    message,
                    packet: Packet::Library { envelope },
                    ..
                } if host.adapter.is_ordered => drop(self.envelopes.insert(message, envelope.id)),
                Event::Delivered { message } => drop(self.envelopes.remove(&message)),
                Event::Lost { message, .. } => {
                    if let Some(id) = self.envelopes.remove(&message) {
                        host.lose(id);
                    }
                }
                _ => {}
            }
            match Disturbance::of(event, self.timeout) {
                Some(Disturbance::Links) => moves_links = true,
                Some(Disturbance::Timing) => is_fault = true,
                None => {}
            }
        }
        if moves_links && host.adapter.is_ordered {
            let cluster = self.run.state();
            pairs(&cluster)
                .for_each(|(one, other)| host.connections.set(one, other, are_linked(&cluster, one, other)));
        }
        let (tries, last) = self.calm.tries;
        if is_fault || moves_links {
            let commit = host.commits().max().unwrap_or_default();
            self.calm = Calm {
                since: now,
                commit,
                tries: (0, 0),
            };
        } else if host.last_write == Some(now) && self.calm_timeouts() > last {
            self.calm.tries = (tries + 1, self.calm_timeouts());
        }
    }

    /// Whether all servers have committed something new since the last fault.
    pub(super) fn has_recovered(&self) -> bool {
        self.host
            .0
            .borrow()
            .commits()
            .all(|commit| commit > self.calm.commit)
    }

    fn calm_timeouts(&self) -> u64 {
        (self.run.now() - self.calm.since).0 / self.timeout.0
    }

    /// The sentence about a cluster without faults that has long committed nothing new.
    pub(super) fn stuck(&self) -> Option<String> {
        let (host, cluster) = (self.host.0.borrow(), self.run.state());
        let is_whole = cluster.servers.iter().all(|server| server.up && !server.paused)
            && pairs(&cluster).all(|(one, other)| are_linked(&cluster, one, other))
            && cluster.in_flight.iter().all(|message| message.held.is_none());
        let has_waited = self.calm_timeouts() >= PATIENCE && self.calm.tries.0 >= TRIES;
        let (behind, commit) = (1..)
            .map(NodeId)
            .zip(host.commits())
            .find(|(_, commit)| *commit <= self.calm.commit)?;
        let leader = self
            .run
            .world()
            .leader()
            .map_or("Nobody".into(), |id| id.to_string());
        (is_whole && has_waited).then(|| {
            format!("{PATIENCE} election timeouts after the last fault, {behind} has committed nothing new. Its commit index is {commit}. {leader} leads.")
        })
    }
}

/// What a fault or its end changes. The cluster gets time to recover from either.
enum Disturbance {
    /// Which servers reach each other.
    Links,
    /// When things happen, or whether a message arrives.
    Timing,
}

impl Disturbance {
    #[rustfmt::skip] // a table
    fn of(event: &TraceEvent, election_timeout: Duration) -> Option<Disturbance> {
        use Disturbance::{Links, Timing};
        use Event::*;
        match event.event {
            Crashed { .. } | PoweredOff { .. } | Partitioned { .. } | Healed | LinkCut { .. } | LinkMended { .. } => Some(Links),
            Resumed { .. } | Hastened { .. } | DiskStalled { .. } | ClockJumped { .. } | SettingChanged { .. } => Some(Timing),
            Sent { arrives, .. } => ((arrives - event.at).0 > election_timeout.0 / 4).then_some(Timing),
            Lost { because, .. } => (because != LostBecause::LinkFull).then_some(Timing),
            // The host tells of starts and of slow disks.
            Began { .. } | Restarted { .. } | Wiped { .. } | Recovered { .. } | Paused { .. }
            | TimerSet { .. } | TimerMoved { .. } | TimerStopped { .. } | TimerFired { .. } | Written { .. }
            | Synced { .. } | SyncClaimed { .. } | SyncPostponed { .. } | DiskFull { .. } | Committed { .. }
            | Restored { .. } | Applied { .. } | Noted { .. } | Duplicated { .. } | Delivered { .. }
            | Planned { .. } | Held { .. } | Queued { .. } | Invoked { .. } | Returned { .. }
            | Ordered { .. } | OrderLost { .. } | ClientsAdded { .. } | Said { .. } | Ended
            | ProtocolChosen { .. } | ReminderSet { .. } | ReminderFired { .. } | TwoPhaseNoted { .. }
            | Frozen { .. } | BackedUp { .. } | BackupRestored { .. } | BeganWith { .. } | Kept { .. } => None,
        }
    }
}

/// Whether the world knows this. The findings decide all else.
fn is_about_world(what: &Expected) -> bool {
    !matches!(what, Expected::NoViolation | Expected::Violation(_))
}

fn pairs(cluster: &ClusterState) -> impl Iterator<Item = (NodeId, NodeId)> + use<> {
    let count = cluster.servers.len() as u32;
    (1..=count).flat_map(move |one| (one + 1..=count).map(move |other| (NodeId(one), NodeId(other))))
}

fn are_linked(cluster: &ClusterState, one: NodeId, other: NodeId) -> bool {
    let is_up = |id| cluster.server(id).is_some_and(|server| server.up);
    is_up(one) && is_up(other) && raft_lab::diagnosis::connected(cluster, one, other)
}

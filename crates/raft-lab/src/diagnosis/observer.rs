//! Finds the times without a leader or without progress.

use super::clients::{Clients, Scene, Unanswered};
use super::hearing::{Hearing, effect};
use super::mechanism::{Measured, Mechanism};
use super::outage::Outage;
use super::quorum::{self, Quorum};
use super::reserve::Reserve;
use super::waiting::{self, Waiting};
use super::{Diagnosis, Effect, Trouble};
use raft_core::{Configuration, Duration, NodeId, Note, ProgressState, Role};
use raft_scenario::Settings;
use raft_trace::{ClusterState, Event, Protocol, TraceEvent, WorldTime};

/// A follower that got this many snapshots in a row does not catch up.
const MANY_SNAPSHOTS: u32 = 3;
/// Different causes beyond this number are counted with those of the same kind.
const MOST_TROUBLES: usize = 50;

/// Follows a run from its first event.
#[derive(Clone, Debug, Default)]
pub struct Observer {
    cluster: ClusterState,
    hearing: Hearing,
    waiting: Waiting,
    clients: Clients,
    reserve: Reserve,
    /// The last time without a leader or without progress that has a trouble.
    explained: Option<(WorldTime, WorldTime)>,
    /// The server that a majority follows, or followed last, and its configuration.
    led: Option<(NodeId, Configuration)>,
    /// Since when it has been followed. `None` without a leader.
    leads_since: Option<WorldTime>,
    /// Since when the last leader had been followed.
    led_since: Option<WorldTime>,
    outage: Option<Outage>,
    /// When the network was last cut.
    cut_at: WorldTime,
    /// The leader that has just found that no majority answers it.
    heard_nobody: Option<NodeId>,
    /// Clients wait although there is a leader.
    stall: Option<(WorldTime, Mechanism)>,
    /// When the service ended with the last leader, if no other one has committed anything since.
    change: Option<WorldTime>,
    longest_change: Option<Duration>,
    /// For each server: how many snapshots it got in a row, and since when.
    snapshots: Vec<(u32, WorldTime)>,
    troubles: Vec<Trouble>,
}

impl Observer {
    /// Processes the next event.
    pub fn observe(&mut self, event: &TraceEvent) {
        let at = event.at;
        self.hearing.observe(event, &self.cluster);
        if let Event::Noted { server, note } = &event.event {
            self.note(event, *server, note);
        }
        if let Some(outage) = &mut self.outage {
            outage.observe(event, &self.cluster, &self.hearing);
        }
        let mut clients = std::mem::take(&mut self.clients);
        let unanswered = self.with_scene(at, |scene| clients.observe(event, scene));
        self.clients = clients;
        unanswered.into_iter().for_each(|one| self.add_unanswered(one));
        self.cluster.apply(event);
        if let Event::Began { servers, .. } = &event.event {
            self.snapshots = vec![(0, at); *servers as usize];
        }
        if let Event::Partitioned { .. } | Event::LinkCut { .. } = event.event {
            self.cut_at = at;
        }
        if can_change_leader(&event.event) {
            self.look_for_leader(event);
            if let Event::Noted {
                note: Note::Became { .. },
                ..
            } = event.event
            {
                self.heard_nobody = None;
            }
        }
        if let Event::Committed { through, .. } = event.event
            && through > self.waiting.committed
            && let Some((_, longest)) = self.hearing.timeouts
        {
            self.reserve.committed(at, through, longest);
        }
        if self.waiting.observe(event, &self.cluster) {
            self.end_stall(at);
            if self.outage.is_none()
                && let Some(since) = self.change.take()
            {
                self.longest_change = self.longest_change.max(Some(at - since));
            }
        }
        self.look_for_stall(at);
    }

    /// What is known at this time, which is not before the last event. `settings` are those in force. `None` with another protocol than Raft.
    #[must_use]
    pub fn until(&self, now: WorldTime, settings: &Settings) -> Option<Diagnosis> {
        if self.cluster.protocol != Protocol::Raft {
            return None;
        }
        let mut quorum = self.quorum();
        self.reserve
            .count(&mut quorum, (&self.cluster, &self.hearing), settings, now);
        let mut troubles = self.troubles(now);
        // A short time without a cause says nothing beside a longer one that has a cause.
        let named = troubles
            .iter()
            .filter(|trouble| trouble.cause != Mechanism::Unknown);
        let longest = named.map(|trouble| trouble.total).max();
        troubles.retain(|trouble| trouble.cause != Mechanism::Unknown || Some(trouble.total) > longest);
        Some(Diagnosis {
            quorum,
            troubles,
            longest_change: self.longest_change,
        })
    }

    /// What went wrong until this time: first what still does, then the longest. That includes all times without a known cause.
    #[must_use]
    pub fn troubles(&self, now: WorldTime) -> Vec<Trouble> {
        let mut all = self.clone();
        if let Some(outage) = &all.outage
            && let Some(cause) = outage.cause(now, &all.cluster, &all.hearing)
        {
            let since = outage.since;
            all.add(Effect::NoLeader, cause, since, now, true);
        }
        if let Some((since, cause)) = all.stall.take() {
            let until = all.waiting.until(now);
            all.add(Effect::NoProgress, cause, since, until, until == now);
        }
        for unanswered in self.with_scene(now, |scene| self.clients.clone().unanswered(scene)) {
            all.add_unanswered(unanswered);
        }
        for place in 0..all.snapshots.len() {
            all.end_snapshots(place, now, true);
        }
        for trouble in &mut all.troubles {
            // The disk may have gone on writing long after the leader was replaced.
            if let Mechanism::SilentDisk { .. } = trouble.cause {
                trouble.measured.disk = self.hearing.slowest_disk;
            }
        }
        all.troubles
            .sort_by_key(|trouble| (!trouble.lasts, std::cmp::Reverse(trouble.total)));
        all.troubles
    }

    fn with_scene<T>(&self, at: WorldTime, look: impl FnOnce(Scene<'_>) -> T) -> T {
        let is_explained = |since: WorldTime| {
            let has_cause = |outage: &&Outage| outage.cause(at, &self.cluster, &self.hearing).is_some();
            let outage = self
                .outage
                .as_ref()
                .filter(has_cause)
                .map(|outage| (outage.since, at));
            let stall = self.stall.as_ref().map(|(from, _)| (*from, at));
            let times = [outage, stall, self.explained].into_iter().flatten();
            let shared: u64 = times
                .map(|(from, until)| until.0.saturating_sub(from.max(since).0))
                .sum();
            shared > 0 && 2 * shared >= (at - since).0
        };
        look(Scene {
            at,
            cluster: &self.cluster,
            hearing: &self.hearing,
            leader: self.leads_since.and(self.led.as_ref()).map(|(leader, _)| *leader),
            is_explained: &is_explained,
        })
    }

    fn note(&mut self, event: &TraceEvent, id: NodeId, note: &Note) {
        match note {
            Note::Became {
                role: role @ (Role::Candidate | Role::PreCandidate),
                term,
            } => {
                let led = self
                    .led
                    .as_ref()
                    .map(|(leader, configuration)| (*leader, configuration));
                self.hearing
                    .begin_election(event, (id, *role, *term), &self.cluster, led);
            }
            Note::Progress {
                follower,
                state,
                match_index,
                ..
            } => {
                let place = follower.0 as usize - 1;
                let known = self.cluster.server(id).map_or(&[][..], |leader| &leader.progress);
                let before = known.iter().find(|progress| progress.server == *follower);
                let next = before.is_some_and(|before| before.match_index < *match_index);
                match state {
                    ProgressState::Snapshot if self.snapshots[place].0 == 0 => {
                        self.snapshots[place] = (1, event.at);
                    }
                    ProgressState::Snapshot => self.snapshots[place].0 += u32::from(next),
                    _ => self.end_snapshots(place, event.at, false),
                }
            }
            Note::QuorumLost => self.heard_nobody = Some(id),
            _ => {}
        }
    }

    fn end_snapshots(&mut self, place: usize, at: WorldTime, lasts: bool) {
        let (count, since) = std::mem::replace(&mut self.snapshots[place], (0, at));
        if count >= MANY_SNAPSHOTS {
            let server = self.cluster.servers[place].id;
            self.add(
                Effect::Behind,
                Mechanism::NeverCatchesUp { server },
                since,
                at,
                lasts,
            );
        }
    }

    /// Looks who leads after an event that can change it.
    fn look_for_leader(&mut self, event: &TraceEvent) {
        let at = event.at;
        self.follow_voters(&event.event);
        match (quorum::leader(&self.cluster), self.leads_since) {
            (Some(leader), since) => {
                let configuration = self.cluster.server(leader).map(|server| &server.configuration);
                if let Some(configuration) = configuration
                    && self
                        .led
                        .as_ref()
                        .is_none_or(|(id, known)| *id != leader || known != configuration)
                {
                    self.led = Some((leader, configuration.clone()));
                }
                if since.is_none() {
                    self.leads_since = Some(at);
                    self.led_since = Some(at);
                    self.end_outage(at);
                }
            }
            (None, Some(_)) => {
                self.end_stall(at);
                self.leads_since = None;
                let trigger = self.trigger(event);
                let since = self.useless_since(trigger.as_ref()).unwrap_or(at).min(at);
                self.outage = Some(Outage::new(since, trigger, self.quorum()));
                self.change = Some(self.waiting.since.map_or(since, |waits| waits.min(since)));
                self.hearing.forget_slowest();
            }
            (None, None) if self.outage.is_none() => self.outage = Some(Outage::new(at, None, self.quorum())),
            (None, None) if is_fault(&event.event) || changes_voters(&event.event) => self.count_voters(at),
            (None, None) => {}
        }
    }

    /// Notes the changes of the voters after which no majority may follow a leader: those of the leader itself, and a recovery.
    fn follow_voters(&mut self, event: &Event) {
        match (event, &mut self.led) {
            (
                Event::Noted {
                    server,
                    note: Note::ConfigurationChanged { configuration, .. },
                },
                Some((leader, known)),
            ) if server == leader && self.leads_since.is_some() => known.clone_from(configuration),
            (Event::Recovered { voters, .. }, Some((_, known))) => *known = Configuration::of(voters),
            _ => {}
        }
    }

    fn count_voters(&mut self, at: WorldTime) {
        let quorum = self.quorum();
        if let Some(outage) = &mut self.outage {
            outage.count_voters(at, quorum);
        }
    }

    fn quorum(&self) -> Quorum {
        let leader = quorum::leader(&self.cluster);
        let quorum = match &self.led {
            Some((_, configuration)) => Quorum::of(&self.cluster, configuration, leader),
            None => {
                let voters: Vec<NodeId> = (1..=self.cluster.voters).map(NodeId).collect();
                Quorum::of(&self.cluster, &Configuration::of(&voters), leader)
            }
        };
        match leader {
            Some(_) => quorum,
            None => quorum.or_known_to_voters(&self.cluster),
        }
    }

    /// What took the leader away, now that this event has done it.
    fn trigger(&self, event: &TraceEvent) -> Option<Mechanism> {
        let (leader, _) = self.led.as_ref()?;
        let leader = *leader;
        let why = match &event.event {
            Event::Crashed { server } | Event::PoweredOff { server, .. } if *server == leader => {
                Mechanism::LeaderStopped { leader }
            }
            Event::Paused { server } if *server == leader => Mechanism::LeaderPaused { leader },
            Event::Noted {
                server,
                note: Note::Became { role, term },
            } => match role {
                Role::Candidate | Role::PreCandidate => self.hearing.why_by(*server)?,
                _ if self.heard_nobody == Some(*server) => {
                    self.hearing.why_unheard(&self.cluster, leader, event.at)
                }
                _ => self.hearing.why_in(*term)?,
            },
            _ => return None,
        };
        Some(effect(why, &self.cluster, leader))
    }

    /// Since when the old leader could do nothing, if that was before its followers noticed.
    fn useless_since(&self, trigger: Option<&Mechanism>) -> Option<WorldTime> {
        let since = match trigger? {
            Mechanism::SilentDisk { leader } => self.hearing.disk_busy_since(*leader)?,
            Mechanism::LeaderCutOff { .. } => self.cut_at,
            _ => return None,
        };
        self.led_since.map(|led| led.max(since))
    }

    fn end_outage(&mut self, at: WorldTime) {
        let Some(outage) = self.outage.take() else {
            return;
        };
        let cause = outage.cause(at, &self.cluster, &self.hearing);
        if let Some(Mechanism::NoMajority { .. }) = cause {
            self.change = None; // this depends on when the servers came back
        }
        if let Some(cause) = cause {
            self.add(Effect::NoLeader, cause, outage.since, at, false);
        }
    }

    /// How long a client may wait while nothing is wrong: until the others would have replaced a leader that does not work.
    fn grace_period(&self) -> Option<Duration> {
        let (_, longest) = self.hearing.timeouts?;
        Some(Duration(longest.0 + self.hearing.round().0))
    }

    fn look_for_stall(&mut self, at: WorldTime) {
        if self.stall.is_none()
            && let (Some(waits), Some(leads)) = (self.waiting.since, self.leads_since)
            && let Some(grace_period) = self.grace_period()
            && at >= waits.max(leads) + grace_period
            && let Some((leader, _)) = self.led
        {
            let cause = waiting::why(&self.cluster, &self.hearing, leader, at, grace_period);
            self.stall = Some((waits.max(leads), cause));
        }
    }

    fn end_stall(&mut self, at: WorldTime) {
        if let Some((since, cause)) = self.stall.take() {
            // The last request may have been under way when this was noticed.
            let grace_period = self.grace_period().unwrap_or_default();
            if cause == Mechanism::Unknown && (at - since).0 < 2 * grace_period.0 {
                return;
            }
            self.add(Effect::NoProgress, cause, since, self.waiting.until(at), false);
        }
    }

    fn add_unanswered(&mut self, one: Unanswered) {
        let trouble = self.add(Effect::NoAnswer, one.cause, one.since, one.until, one.lasts);
        let (clients, operations) = &mut trouble.unanswered;
        *operations += one.operations;
        if let Err(place) = clients.binary_search(&one.client) {
            clients.insert(place, one.client);
        }
    }

    fn add(
        &mut self,
        effect: Effect,
        cause: Mechanism,
        since: WorldTime,
        until: WorldTime,
        lasts: bool,
    ) -> &mut Trouble {
        if matches!(effect, Effect::NoLeader | Effect::NoProgress) {
            self.explained = Some((since, until));
        }
        let shortest = self
            .hearing
            .timeouts
            .map_or(Duration(0), |(shortest, _)| shortest);
        let measured = Measured {
            disk: self.hearing.disk_until(until),
            link: self.hearing.link,
            timeout: shortest,
        };
        let is_full = self.troubles.len() >= MOST_TROUBLES;
        let same = self.troubles.iter().position(|known| {
            known.effect == effect && (known.cause == cause || is_full && known.cause.name() == cause.name())
        });
        let place = same.unwrap_or(self.troubles.len());
        if same.is_none() {
            self.troubles.push(Trouble {
                effect,
                cause,
                first: since,
                last: since,
                unanswered: (Vec::new(), 0),
                times: 0,
                total: Duration(0),
                measured,
                lasts,
            });
        }
        let known = &mut self.troubles[place];
        known.times += 1;
        known.total.0 += until.0.saturating_sub(since.max(known.last).0); // several clients can wait at once
        (known.first, known.last) = (known.first.min(since), known.last.max(until));
        known.lasts |= lasts;
        known.measured = known.measured.max(measured);
        known
    }
}

/// Whether an event can change who leads, or who follows.
fn can_change_leader(event: &Event) -> bool {
    let changes = |note: &Note| matches!(note, Note::Became { .. } | Note::LeaderKnown { .. });
    is_fault(event)
        || changes_voters(event)
        || matches!(event, Event::Noted { note, .. } if changes(note))
        || matches!(event, Event::Began { .. })
}

fn changes_voters(event: &Event) -> bool {
    matches!(
        event,
        Event::Recovered { .. }
            | Event::Noted {
                note: Note::ConfigurationChanged { .. },
                ..
            }
    )
}

/// Whether an event can change which voters run or are connected.
fn is_fault(event: &Event) -> bool {
    matches!(
        event,
        Event::Crashed { .. }
            | Event::PoweredOff { .. }
            | Event::Restarted { .. }
            | Event::Paused { .. }
            | Event::Resumed { .. }
            | Event::Partitioned { .. }
            | Event::Healed
            | Event::LinkCut { .. }
            | Event::LinkMended { .. }
    )
}

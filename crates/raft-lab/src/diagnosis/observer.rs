//! Follows a run, and finds the spells without a leader or without progress.

use super::clients::{Clients, Scene};
use super::followers::Followers;
use super::hearing::{Hearing, effect};
use super::mechanism::{Measured, Mechanism};
use super::orders::{Orders, RefusedOrder};
use super::outage::Outage;
use super::quorum::{self, Quorum, reaches_majority, runs};
use super::reserve::Reserve;
use super::service::{Effect, Service, Spell, length};
use super::waiting::{self, Waiting};
use raft_core::{Configuration, Duration, NodeId, Note, Role};
use raft_scenario::Settings;
use raft_trace::{ClusterState, Event, TraceEvent, WorldTime};

/// Follows a run from its first event.
#[derive(Clone, Debug, Default)]
pub struct Observer {
    cluster: ClusterState,
    hearing: Hearing,
    waiting: Waiting,
    clients: Clients,
    followers: Followers,
    orders: Orders,
    reserve: Reserve,
    /// The last time without a leader or without progress that has a trouble.
    explained: Option<(WorldTime, WorldTime)>,
    /// The server that a majority follows, or followed last, and its configuration.
    led: Option<(NodeId, Configuration)>,
    /// Since when it has been followed. `None` without a leader.
    leads_since: Option<WorldTime>,
    /// Each server that a majority began to follow, and when.
    reigns: Vec<(WorldTime, NodeId)>,
    outage: Option<Outage>,
    /// Since when the leader has reached no majority.
    cut_off: Option<WorldTime>,
    /// The leader that has just found that no majority answers it.
    heard_nobody: Option<NodeId>,
    /// Clients wait although there is a leader.
    stall: Option<(WorldTime, Mechanism)>,
    /// When the service ended with the last leader, if no other one has committed anything since.
    change: Option<WorldTime>,
    longest_change: Option<Duration>,
    /// The spells that have ended.
    spells: Vec<Spell>,
    messages: u64,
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
        self.orders.observe(event);
        self.messages += u64::from(matches!(event.event, Event::Sent { .. }));
        if Clients::need(&event.event) {
            let mut clients = std::mem::take(&mut self.clients);
            let ended = self.with_scene(at, |scene| clients.observe(event, scene));
            self.clients = clients;
            self.add(ended);
        }
        self.cluster.apply(event);
        if let Event::Began { servers, .. } = &event.event {
            self.followers = Followers::new(*servers);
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
        if let Event::Committed { server, through } = event.event
            && through > self.waiting.committed
            && let Some((_, longest)) = self.hearing.timeouts
        {
            self.reserve.committed(at, through, longest);
            if let Some(leader) = self.cluster.server(server) {
                self.followers.look(&self.cluster, leader, at);
            }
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

    /// How the run has served its clients until this time, which is not before the last event.
    pub(super) fn service(&self, now: WorldTime) -> Service {
        let outage = self
            .outage
            .as_ref()
            .and_then(|outage| self.spell_of(outage, now, true));
        let stall = self.stall.clone().map(|(since, mechanism)| {
            let until = self.waiting.until(now);
            Spell::new(Effect::NoProgress, mechanism, since..until, until == now)
        });
        let unanswered = self.with_scene(now, |scene| self.clients.unanswered(scene));
        let open = outage
            .into_iter()
            .chain(stall)
            .chain(unanswered)
            .chain(self.followers.lasting(now));
        let mut spells = self.spells.clone();
        spells.extend(open.map(|spell| self.measure(spell)));
        for spell in &mut spells {
            // A disk can go on writing long after the spell has ended.
            let disks = match &spell.mechanism {
                Mechanism::SilentDisk { .. } | Mechanism::VotersDisks { .. } => spell.mechanism.servers(),
                Mechanism::SlowDisks => self.cluster.servers.iter().map(|state| state.id).collect(),
                _ => continue,
            };
            let waits = disks
                .into_iter()
                .map(|id| self.hearing.longest_wait(id, &spell.period, now));
            spell.measured.disk = waits
                .max()
                .filter(|wait| wait.0 > 0)
                .unwrap_or(spell.measured.disk);
        }
        Service {
            until: now,
            spells,
            answers: self.clients.answers.clone(),
            messages: self.messages,
        }
    }

    /// Who votes at this time, and how many more may fail. `settings` are those in force.
    pub(super) fn able_voters(&self, now: WorldTime, settings: &Settings) -> Quorum {
        let mut quorum = self.quorum();
        self.reserve
            .count(&mut quorum, (&self.cluster, &self.hearing), settings, now);
        quorum
    }

    /// The server that a majority follows.
    pub(super) fn leader(&self) -> Option<NodeId> {
        self.leads_since.and(self.led.as_ref()).map(|(leader, _)| *leader)
    }

    /// The last server that a majority followed before this time.
    pub(super) fn leader_before(&self, at: WorldTime) -> Option<NodeId> {
        let earlier = &self.reigns[..self.reigns.partition_point(|(since, _)| *since < at)];
        earlier.last().map(|(_, leader)| *leader)
    }

    /// The servers that ask for votes, although they are no voters.
    pub(super) fn removed_candidates(&self) -> Vec<NodeId> {
        let servers = self.cluster.servers.iter();
        let asking = servers.filter(|state| matches!(state.role, Role::Candidate | Role::PreCandidate));
        asking
            .map(|state| state.id)
            .filter(|id| runs(&self.cluster, *id) && self.is_removed(*id))
            .collect()
    }

    pub(super) fn refused_orders(&self) -> &[RefusedOrder] {
        &self.orders.refused
    }

    pub(super) fn longest_change(&self) -> Option<Duration> {
        self.longest_change
    }

    fn is_removed(&self, id: NodeId) -> bool {
        self.led
            .as_ref()
            .is_some_and(|(_, configuration)| !configuration.is_voter(id))
    }

    /// When the latest leader got its majority.
    fn led_since(&self) -> WorldTime {
        self.reigns.last().map_or(WorldTime(0), |(since, _)| *since)
    }

    fn with_scene<T>(&self, at: WorldTime, look: impl FnOnce(Scene<'_>) -> T) -> T {
        let is_explained = |since: WorldTime| {
            let is_trouble = |outage: &&Outage| outage.mechanism(at, &self.cluster, &self.hearing).is_some();
            let outage = self
                .outage
                .as_ref()
                .filter(is_trouble)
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
            leader: self.leader(),
            led_since: self.led_since(),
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
                let known = self.cluster.server(id).map_or(&[][..], |leader| &leader.progress);
                let before = known.iter().find(|progress| progress.server == *follower);
                let is_further = before.is_some_and(|before| before.match_index < *match_index);
                let ended = self.followers.progress(*follower, *state, is_further, event.at);
                self.add(ended);
            }
            Note::QuorumLost => self.heard_nobody = Some(id),
            _ => {}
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
                if since.is_none() || self.reigns.last().is_some_and(|(_, last)| *last != leader) {
                    self.reigns.push((at, leader));
                }
                if since.is_none() {
                    self.leads_since = Some(at);
                    self.end_outage(at);
                }
                self.cut_off = (!reaches_majority(&self.cluster, leader)).then(|| self.cut_off.unwrap_or(at));
            }
            (None, Some(_)) => {
                let trigger = self.trigger(event);
                let useless = trigger
                    .as_ref()
                    .and_then(|trigger| self.useless_since(trigger, at));
                let since = useless.map_or(at, |since| since.clamp(self.led_since(), at));
                match &self.stall {
                    // The time without a leader takes the place of the stall.
                    Some((stalled, _))
                        if since < at && since <= *stalled + self.grace_period().unwrap_or_default() =>
                    {
                        self.stall = None;
                    }
                    _ => self.end_stall(since),
                }
                (self.leads_since, self.cut_off) = (None, None);
                if trigger != Some(Mechanism::SlowLinks) {
                    self.hearing.forget_slowest();
                }
                self.outage = Some(Outage::new(since, trigger, self.quorum()));
                self.change = Some(self.waiting.since.map_or(since, |waits| waits.min(since)));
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
                self.hearing.stopped(leader)
            }
            Event::Paused { server } if *server == leader => Mechanism::LeaderPaused { leader },
            Event::Noted { server, .. } if *server == leader && self.is_removed(leader) => {
                Mechanism::LeaderRemoved { leader }
            }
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
        Some(match effect(why, &self.cluster, leader) {
            // It may have started its election before it was removed.
            Mechanism::Returned { server }
            | Mechanism::Deaf { server }
            | Mechanism::StoodStill { server }
                if self.is_removed(server) =>
            {
                Mechanism::Removed { server }
            }
            mechanism => mechanism,
        })
    }

    /// Since when the old leader could do nothing, if that was before its followers noticed.
    fn useless_since(&self, trigger: &Mechanism, at: WorldTime) -> Option<WorldTime> {
        match trigger {
            Mechanism::SilentDisk { leader } => self.hearing.disk_busy_since(*leader),
            Mechanism::LeaderCutOff { .. } => self.cut_off,
            Mechanism::LateReplies { .. } | Mechanism::SilentFollowers { .. } => self.waiting.since,
            // Before the followers missed the leader, clients may have waited for messages of their own.
            Mechanism::LostMessages | Mechanism::SlowLinks => {
                let (_, longest) = self.hearing.timeouts?;
                Some(self.waiting.since?.max(WorldTime(at.0.saturating_sub(longest.0))))
            }
            _ => None,
        }
    }

    fn spell_of(&self, outage: &Outage, at: WorldTime, lasts: bool) -> Option<Spell> {
        let mechanism = outage.mechanism(at, &self.cluster, &self.hearing)?;
        Some(Spell::new(Effect::NoLeader, mechanism, outage.since..at, lasts))
    }

    fn end_outage(&mut self, at: WorldTime) {
        let spell = self
            .outage
            .take()
            .and_then(|outage| self.spell_of(&outage, at, false));
        if let Some(Mechanism::NoMajority { .. }) = spell.as_ref().map(|spell| &spell.mechanism) {
            self.change = None; // this depends on when the servers came back
        }
        // Between two leaders of one moment, nobody misses one.
        self.add(spell.filter(|spell| length(&spell.period) >= Duration::millis(1)));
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
            let mechanism = waiting::why(&self.cluster, &self.hearing, leader, at, grace_period);
            self.stall = Some((waits.max(leads), mechanism));
        }
    }

    fn end_stall(&mut self, at: WorldTime) {
        if let Some((since, mechanism)) = self.stall.take() {
            // The last request may have been under way when this was noticed.
            let grace_period = self.grace_period().unwrap_or_default();
            if mechanism != Mechanism::Unknown || at >= since + Duration(2 * grace_period.0) {
                let until = self.waiting.until(at).min(at);
                self.add(Some(Spell::new(
                    Effect::NoProgress,
                    mechanism,
                    since..until,
                    false,
                )));
            }
        }
    }

    /// Keeps the spell that has just ended, if one has.
    fn add(&mut self, ended: Option<Spell>) {
        let Some(spell) = ended else { return };
        if matches!(spell.effect, Effect::NoLeader | Effect::NoProgress) {
            self.explained = Some((spell.period.start, spell.period.end));
        }
        self.spells.push(self.measure(spell));
    }

    fn measure(&self, spell: Spell) -> Spell {
        let measured = Measured {
            disk: self.hearing.disk_until(spell.period.end),
            link: self.hearing.link,
            timeout: self.hearing.shortest(),
        };
        Spell { measured, ..spell }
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

//! Who leads, who votes and who is cut off over time, for frames and the [`Timeline`](super::Timeline).

use super::periods::Periods;
use super::reigns::Reigns;
use raft_core::{Configuration, Duration, NodeId, Note, Role, SharedVec, Term, Timer};
use raft_sim::World;
use raft_trace::server_set::{ServerSet, contains};
use raft_trace::{Event, Membership, Quorums, Seq, Topology, TraceEvent, WorldTime};
use std::sync::Arc;

#[derive(Clone, Debug, Default)]
pub(crate) struct Leadership {
    topology: Topology,
    membership: Membership,
    /// The role and term that each server has reported last.
    roles: Vec<(Role, Term)>,
    /// The term of the last working leader.
    led_term: Term,
    /// Each configuration of the cluster, with the first event of the moment in which it became the current one.
    configurations: SharedVec<(Seq, Arc<Configuration>)>,
    /// The working leader and its term. Without one, the term of the newest election since, or else 0.
    pub(super) terms: Periods<(Option<NodeId>, Term)>,
    /// Each outage has the [leaderless time](Leadership::leaderless_until) before it. `None` until the run has had a leader.
    pub(super) outages: Periods<Option<Duration>>,
    /// The moment in which the run got its first working leader.
    first_led: Option<Seq>,
    /// How many terms have begun since the last leader, at each moment that changed it.
    elections: SharedVec<(Seq, u32)>,
    /// The term of the last leader, or of the last election that was counted.
    counted_term: Term,
    /// The voters that are cut off.
    pub(super) isolations: Periods<ServerSet>,
    pub(crate) reigns: Reigns,
}

impl Leadership {
    /// Adds the events of one moment. `world` is the state after it.
    pub(crate) fn observe(&mut self, moment: &[TraceEvent], world: &World) {
        let mut has_changed = false;
        for TraceEvent {
            seq, cause, event, ..
        } in moment
        {
            has_changed |= matches!(event, Event::Steered { .. });
            let is_timeout = matches!(
                event,
                Event::TimerFired {
                    timer: Timer::Election,
                    ..
                }
            );
            if is_timeout && cause.is_none() && self.first_led.is_some() {
                self.reigns.force_election(*seq);
            }
            if self.topology.observe_with_loss(event, &world.settings().loss) {
                has_changed = true;
                self.membership.observe(event, &self.topology);
                self.follow_roles(event);
            }
        }
        if !has_changed {
            return;
        }
        let TraceEvent { at, seq, .. } = moment[0];
        let leader = self.membership.working_leader();
        self.reigns.observe(moment, world, &self.topology, leader);
        let configuration = self.follow_configuration(seq, world);
        let isolated = self.topology.isolated(&configuration, leader);
        let term = match leader {
            Some(id) => {
                self.led_term = self.roles[id.0 as usize - 1].1;
                self.first_led.get_or_insert(seq);
                self.forget_later_elections();
                self.led_term
            }
            None => self.newest_election(&configuration, isolated),
        };
        self.count_elections(moment, leader, self.highest_term(&configuration, isolated));
        self.terms.set(at, Some((leader, term)));
        // With the timers held, the lack of a leader is part of the story.
        let is_outage = leader.is_none() && world.steering().is_none();
        let earlier = match self.outages.last() {
            Some(continued) if continued.to >= at => continued.value,
            _ => self.first_led.map(|_| self.leaderless_until(at)),
        };
        self.outages.set(at, is_outage.then_some(earlier));
        self.isolations.set(at, (isolated != 0).then_some(isolated));
    }

    /// The configuration of the cluster just before an event.
    pub(crate) fn configuration_before(&self, seq: Seq) -> Arc<Configuration> {
        let count = self.configurations.partition_point(|(since, _)| *since < seq);
        match self.configurations.get(count.saturating_sub(1)) {
            Some((_, configuration)) => configuration.clone(),
            None => Arc::default(),
        }
    }

    /// Whether the run has had a working leader before an event.
    pub(crate) fn was_led_before(&self, seq: Seq) -> bool {
        self.first_led.is_some_and(|first| first < seq)
    }

    /// The [leaderless time](Leadership::leaderless_until) at a playhead. `None` after an election that was started by hand, and after
    /// a leader that was blocked for some time before its followers noticed.
    pub(crate) fn measured_leaderless(&self, position: Seq, at: WorldTime) -> Option<Duration> {
        let is_measured = self.reigns.are_outages_measured(position);
        is_measured.then(|| self.leaderless_until(at))
    }

    /// The length of all outages that have ended by this time. The wait for the run's first leader does not count.
    fn leaderless_until(&self, at: WorldTime) -> Duration {
        let last = self.outages.last_ended(at);
        Duration(
            last.and_then(|last| Some(last.value?.0 + (last.to - last.from).0))
                .unwrap_or(0),
        )
    }

    /// How many terms have begun since the last leader, just before an event.
    pub(crate) fn elections_before(&self, seq: Seq) -> u32 {
        let count = self.elections.partition_point(|(since, _)| *since < seq);
        let last = count.checked_sub(1).and_then(|last| self.elections.get(last));
        last.map_or(0, |(_, elections)| *elections)
    }

    /// `term` is the highest one among the voters. A removed server's election counts too once it has reached a voter.
    fn count_elections(&mut self, moment: &[TraceEvent], leader: Option<NodeId>, term: Term) {
        let is_win = |event: &TraceEvent| {
            matches!(
                event.event,
                Event::Noted {
                    note: Note::Became {
                        role: Role::Leader,
                        ..
                    },
                    ..
                }
            )
        };
        let before = self.elections.last().map_or(0, |(_, elections)| *elections);
        let elections = if leader.is_some() || moment.iter().any(is_win) {
            self.counted_term = term;
            0
        } else if term > self.counted_term {
            self.counted_term = term;
            before + 1
        } else {
            before
        };
        if elections != before {
            self.elections.push((moment[0].seq, elections));
        }
    }

    /// The highest term of a running voter that is not cut off.
    fn highest_term(&self, configuration: &Configuration, isolated: ServerSet) -> Term {
        let mut highest = Term(0);
        for (id, &(_, term)) in self.topology.ids().zip(&self.roles) {
            if self.topology.runs(id) && configuration.is_voter(id) && !contains(isolated, id) {
                highest = highest.max(term);
            }
        }
        highest
    }

    fn follow_configuration(&mut self, seq: Seq, world: &World) -> Arc<Configuration> {
        let cluster; // copying the state is slow, and rarely necessary
        let current = match self.membership.undisputed(&self.topology) {
            Some(configuration) => configuration,
            None => {
                cluster = world.view();
                let quorums = Quorums {
                    cluster: &cluster,
                    rules: world.settings().rules,
                };
                self.membership.current(&self.topology, quorums)
            }
        };
        if let Some((_, last)) = self.configurations.last()
            && **last == *current
        {
            return last.clone();
        }
        let current = Arc::new(current.clone());
        self.configurations.push((seq, current.clone()));
        current
    }

    fn follow_roles(&mut self, event: &Event) {
        let (server, role) = match event {
            Event::Began { servers, .. } | Event::ServersAdded { servers } => {
                return self.roles.resize(*servers as usize, (Role::Follower, Term(0)));
            }
            Event::Noted {
                server,
                note: Note::Became { role, term },
            } => (server, (*role, *term)),
            Event::Crashed { server } | Event::PoweredOff { server, .. } => {
                (server, (Role::Follower, Term(0)))
            }
            _ => return,
        };
        self.roles[server.0 as usize - 1] = role;
    }

    /// Servers that are cut off or removed raise their terms on their own. Those are not the terms of the cluster.
    fn newest_election(&self, configuration: &Configuration, isolated: ServerSet) -> Term {
        let mut newest = match self.terms.last().map(|last| last.value) {
            Some((None, term)) => term,
            _ => Term(0),
        };
        for (id, &(role, term)) in self.topology.ids().zip(&self.roles) {
            let takes_part = self.topology.runs(id) && configuration.is_voter(id) && !contains(isolated, id);
            if role == Role::Candidate && term > self.led_term && takes_part {
                newest = newest.max(term);
            }
        }
        newest
    }

    /// An outage can end with a leader of an earlier term than its elections. The majority then took no part in them.
    fn forget_later_elections(&mut self) {
        let mut since = None;
        while let Some(last) = self.terms.last()
            && matches!(last.value, (None, term) if term > self.led_term)
        {
            since = Some(last.from);
            self.terms.pop();
        }
        if let Some(since) = since {
            self.terms.set(since, Some((None, Term(0))));
        }
    }

    pub(super) fn heap_bytes(&self) -> u64 {
        self.terms.heap_bytes()
            + self.outages.heap_bytes()
            + self.isolations.heap_bytes()
            + self.reigns.heap_bytes()
            + self.elections.len() * size_of::<(Seq, u32)>() as u64
    }
}

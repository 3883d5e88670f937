//! Describes a cluster at the moment at which its test fails, and what Raft demands next that has not happened. These are observations,
//! not violations: the test may have cut links or stopped servers, and a trace does not show that.

mod elections;
mod history;
mod replication;
mod rivals;

use super::server::ReplayedServer;
use crate::lines::failed_test::ExplainedFailure;
use crate::verdict::run::Ending;
use crate::verdict::summary::{LAST_ENTRIES, Summary, term_and_command};
use crate::words::{counted, label, listed};
use history::{History, ServerHistory};
use raft_core::{NodeId, Role};
use raft_trace::{Event, WorldTime};
use replication::Reign;
use std::fmt;
use std::ops::Deref;

pub(crate) use history::When;

/// A server is silent if it has printed nothing for so long, in µs.
const SILENT_US: u64 = 2_000_000;

/// Something is overdue after so many µs. Heartbeats and election timeouts are mostly shorter.
const OVERDUE_US: u64 = 1_000_000;

/// Without times, both take so many lines for each server.
const LONG_LINES: u32 = 10;

/// A follower may be behind for this many µs in a healthy cluster: two heartbeats of the labs.
const NORMAL_LAG_US: u64 = 200_000;

/// How time can be measured in a trace.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum TraceClock {
    Times,
    Lines,
    /// The lines are in several files.
    None,
}

/// A cluster when its test fails.
pub(crate) struct AtFailure<'a> {
    pub(crate) servers: &'a [ReplayedServer],
    /// The highest term that had a leader.
    pub(crate) led: u64,
    pub(crate) clock: TraceClock,
    pub(crate) now: When,
    /// How many lines the cluster has.
    pub(crate) steps: u32,
    pub(crate) shows_roles: bool,
    pub(crate) shows_votes: bool,
    pub(crate) shows_logs: bool,
    pub(crate) shows_commits: bool,
}

/// The same, with all that has led to it.
struct Moment<'a> {
    cluster: AtFailure<'a>,
    history: History,
}

/// A server, with all that has happened to it.
#[derive(Clone, Copy)]
struct Seen<'a> {
    id: NodeId,
    state: &'a ReplayedServer,
    history: &'a ServerHistory,
}

/// The time between two lines.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Lapse {
    Micros(u64),
    Lines(u64),
}

impl AtFailure<'_> {
    /// `events` are all events of the cluster so far.
    pub(crate) fn ending(self, events: &[(u32, WorldTime, Event)], failure: &ExplainedFailure) -> Ending {
        let moment = Moment {
            history: History::of(events, self.servers.len()),
            cluster: self,
        };
        let summary = |server: Seen| (server.label(), moment.summary(server));
        let mut servers: Vec<_> = moment.seen().map(summary).collect();
        servers.sort_by_key(|(name, _)| (name.len(), name.clone()));
        Ending {
            servers,
            observations: [failure.observations.clone(), moment.observations(failure)].concat(),
        }
    }
}

impl Moment<'_> {
    fn observations(&self, failure: &ExplainedFailure) -> Vec<String> {
        let lost_index = self.seen().find_map(|server| server.lost_snapshot_index.clone());
        let mut found = Vec::from_iter(lost_index);
        found.extend(self.seen().find_map(|server| server.lost_snapshot_term.clone()));
        // The tester stops at once, so whatever else is unfinished is not the reason.
        if failure.is_apply_error() {
            found.push("The tester complains about what a server applied, which the lines do not show. Check the index and the order of each entry and snapshot that is applied.".into());
            return found;
        }
        if self.shows_roles && !self.leader().is_some_and(|leader| self.is_followed(leader)) {
            found.extend(self.without_leader());
        }
        found.extend(self.restlessness());
        let Some(leader) = self.leader() else {
            return found.into_iter().chain(self.silence()).collect();
        };
        let reign = Reign::of(self, leader);
        let (other_terms, last_commit) = (self.other_terms(leader), reign.last_commit());
        // What has just become due is only a step behind. That matters if nothing else is stuck.
        let mut undone = reign.undone(&|due| self.is_old(due));
        let is_slow = last_commit.as_ref().is_some_and(|(_, is_slow)| *is_slow);
        if undone.is_empty() && found.is_empty() && other_terms.is_empty() && !is_slow {
            undone = reign.undone(&|due| !self.is_normal_lag(due, failure));
        }
        let last_commit = last_commit.map(|(sentence, _)| sentence);
        found.extend(undone);
        found.extend(
            last_commit
                .clone()
                .filter(|_| is_slow && self.is_followed(leader)),
        );
        found.extend(other_terms);
        found.extend(self.silence());
        if found.is_empty() {
            found.push(calm(&reign, last_commit, failure));
        }
        found
    }

    /// The leader with the highest term.
    fn leader(&self) -> Option<Seen<'_>> {
        let leaders = self.seen().filter(|server| server.role == Role::Leader);
        leaders.max_by_key(|server| server.term)
    }

    /// Whether a leader runs, and most servers have not left its term.
    fn is_followed(&self, leader: Seen) -> bool {
        let ahead = self.seen().filter(|other| other.term > leader.term);
        2 * ahead.count() < self.seen().count() && !self.is_silent(leader)
    }

    fn all(&self) -> impl Iterator<Item = Seen<'_>> {
        let servers = self.cluster.servers.iter().zip(&self.history.servers);
        (1..).zip(servers).map(|(id, (state, history))| Seen {
            id: NodeId(id),
            state,
            history,
        })
    }

    /// The servers that have printed their state.
    fn seen(&self) -> impl Iterator<Item = Seen<'_>> {
        self.all().filter(|server| server.seen)
    }

    /// The servers whose majority this server needs.
    fn voters(&self, server: Seen) -> Vec<Seen<'_>> {
        let votes = |other: &Seen| server.voters.is_empty() || server.voters.contains(&other.id);
        self.all().filter(votes).collect()
    }

    fn summary(&self, server: Seen) -> Summary {
        let log_len = if self.shows_logs { server.log.len() } else { 0 };
        let end = server.log.iter_from(log_len.saturating_sub(LAST_ENTRIES));
        Summary {
            role: server.role,
            term: server.term,
            vote: (server.vote).map(|vote| label(&self.servers[vote.0 as usize - 1].name)),
            commit: server.commit,
            log_len,
            log_end: end.take(log_len as usize).map(term_and_command).collect(),
        }
    }

    fn has_times(&self) -> bool {
        self.clock == TraceClock::Times
    }

    fn span(&self, from: When, to: When) -> Option<Lapse> {
        match self.clock {
            TraceClock::Times => Some(Lapse::Micros(to.at.0.saturating_sub(from.at.0))),
            TraceClock::Lines => Some(Lapse::Lines(to.line.saturating_sub(from.line).into())),
            TraceClock::None => None,
        }
    }

    fn age(&self, when: When) -> Option<Lapse> {
        self.span(when, self.now)
    }

    /// Whether what became due at this moment is overdue.
    fn is_old(&self, when: When) -> bool {
        match self.age(when) {
            Some(Lapse::Micros(us)) => us >= OVERDUE_US,
            Some(Lapse::Lines(lines)) => lines >= u64::from(LONG_LINES) * self.servers.len() as u64,
            None => true,
        }
    }

    /// Whether the test failed just after this became due. If servers print only changes, it may have failed long after the last line.
    fn is_normal_lag(&self, due: When, failure: &ExplainedFailure) -> bool {
        let failed_at = match failure.duration() {
            Some(duration) => duration.max(self.now.at.0),
            None if failure.is_abrupt => self.now.at.0,
            None => return false,
        };
        self.has_times() && failed_at.saturating_sub(due.at.0) < NORMAL_LAG_US
    }

    /// How long ago this moment is, unless it is recent.
    fn overdue(&self, when: When) -> Option<Lapse> {
        self.age(when).filter(|_| self.is_old(when))
    }

    /// For how long a server has printed nothing, if that is long.
    fn silent_for(&self, server: Seen) -> Option<Lapse> {
        let others = (self.servers.len() as u32).saturating_sub(1).max(1); // at most 101
        let (us, lines) = (self.now.at.0 - server.last_at.0, self.steps - server.last_step);
        match self.clock {
            TraceClock::Times => (us >= SILENT_US).then_some(Lapse::Micros(us)),
            TraceClock::Lines => (lines > LONG_LINES * others).then_some(Lapse::Lines(lines.into())),
            TraceClock::None => None,
        }
    }

    fn is_silent(&self, server: Seen) -> bool {
        self.silent_for(server).is_some()
    }

    fn silence(&self) -> Option<String> {
        let shortest = self.seen().filter_map(|server| self.silent_for(server)).min()?;
        Some(format!(
            "{} printed nothing in the last {shortest}. A running server sends heartbeats, gets them or times out. A silent one may be stopped or waiting for a lock.",
            names(self.seen().filter(|server| self.is_silent(*server)))
        ))
    }
}

impl<'a> Deref for Moment<'a> {
    type Target = AtFailure<'a>;

    fn deref(&self) -> &AtFailure<'a> {
        &self.cluster
    }
}

impl Deref for Seen<'_> {
    type Target = ReplayedServer;

    fn deref(&self) -> &ReplayedServer {
        self.state
    }
}

impl Seen<'_> {
    fn label(self) -> String {
        label(&self.name)
    }
}

impl Lapse {
    fn divided(self, parts: u64) -> Lapse {
        match self {
            Lapse::Micros(us) => Lapse::Micros(us / parts),
            Lapse::Lines(lines) => Lapse::Lines(lines / parts),
        }
    }
}

impl fmt::Display for Lapse {
    /// `40 ms`, `1.5 s`, `9 s` or `30 lines`
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let us = match *self {
            Lapse::Lines(lines) => return f.write_str(&counted(lines, "line")),
            Lapse::Micros(us) => us,
        };
        match ((us + 500) / 1000, (us + 50_000) / 100_000) {
            (0, _) => f.write_str("less than 1 ms"),
            (ms @ ..1000, _) => write!(f, "{ms} ms"),
            (_, tenths) if tenths % 10 == 0 => write!(f, "{} s", tenths / 10),
            (_, tenths) => write!(f, "{}.{} s", tenths / 10, tenths % 10),
        }
    }
}

/// What can be said if nothing is stuck. After a crash, the stacks say more.
fn calm(reign: &Reign, last_commit: Option<String>, failure: &ExplainedFailure) -> String {
    let (name, term) = (reign.leader.label(), reign.leader.term);
    let is_done = reign.undone(&|_| true).is_empty();
    let what = if is_done {
        "Raft still has to do"
    } else {
        "is overdue"
    };
    let calm = format!("{name} leads term {term}, and the lines show nothing that {what}.");
    let advice = "Look at what the lines do not show, such as how entries are applied.";
    let advice = failure.observations.is_empty().then(|| advice.into());
    let more = [last_commit, reign.if_unheard(reign.followers()), advice];
    let more = more.into_iter().flatten().filter(|_| !failure.is_crash);
    [calm].into_iter().chain(more).collect::<Vec<_>>().join(" ")
}

fn names<'s>(servers: impl IntoIterator<Item = Seen<'s>>) -> String {
    let mut names: Vec<String> = servers.into_iter().map(Seen::label).collect();
    names.sort_by_key(|name| (name.len(), name.clone()));
    listed(names)
}

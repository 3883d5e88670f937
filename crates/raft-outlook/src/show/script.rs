//! Writes the commands that make the engine hold elections and copy exactly the wanted entries.
//!
//! Every message takes the same time, disks take none, and no timer fires by itself. So it is known when each entry arrives, and a follower
//! can be cut off right after the last one that it is to get.

use super::captions;
use crate::election::Candidacy;
use crate::question::{LogsQuestion, common, row};
use crate::reign::{Reign, Replication};
use raft_core::{Duration, NodeId, Span, Term};
use raft_scenario::{Command, Expect, Expected, Fact, Fault, Scenario, Scope, Setting, Timed, limits};
use raft_trace::{ClientId, Endpoint, Operation, WorldTime};

/// All times here are in milliseconds. A request and its reply take this long.
const ROUND: u64 = 20;
/// The time from one thing to the next.
const PAUSE: u64 = 40;
/// Longer than any reign.
const LONGEST_REIGN: u64 = 5_000;
/// The longest run. No election timeout can be much longer.
const LONGEST: u64 = 50_000;
/// Up to so many terms without a leader get a `timeout` line each. For more, the timer fires every 2 ms.
const SINGLE_TIMEOUTS: u64 = 3;

/// A scenario, and when each of its elections begins.
pub(super) struct Staged {
    pub(super) scenario: Scenario,
    pub(super) starts: Vec<WorldTime>,
}

pub(super) struct Script {
    scenario: Scenario,
    /// The logs after the commands so far, and the term of the next candidate.
    logs: LogsQuestion,
    now: u64,
    starts: Vec<WorldTime>,
    /// When a short election timeout ends. The usual one is known only at the end.
    slowed: Vec<WorldTime>,
    /// The leader of the last reign.
    last_leader: Option<NodeId>,
    is_partitioned: bool,
    writes_noop: bool,
    /// Whether a message carries only one entry.
    sends_singly: bool,
}

impl Script {
    pub(super) fn new(mut scenario: Scenario, logs: LogsQuestion) -> Script {
        scenario.settings = vec![
            Setting::Latency(Scope::All, exactly(ROUND / 2).into()),
            Setting::Write(Scope::All, exactly(0).into()),
            Setting::Fsync(Scope::All, exactly(0).into()),
        ];
        Script {
            scenario,
            logs,
            now: 0,
            starts: Vec::new(),
            slowed: Vec::new(),
            last_leader: None,
            is_partitioned: false,
            writes_noop: true,
            sends_singly: false,
        }
    }

    pub(super) fn logs(&self) -> &LogsQuestion {
        &self.logs
    }

    /// Plays these terms. `None` if they take too long.
    pub(super) fn reigns(&mut self, reigns: &[Reign]) -> Option<()> {
        self.sends_singly = reigns
            .iter()
            .any(|reign| reign.copies.iter().any(|copy| copy.to < length(reign)));
        if self.sends_singly {
            self.scenario.settings.push(Setting::MaxEntries(1));
        }
        if reigns.iter().any(|reign| reign.writes > 1) {
            // A leader that is cut off never answers, and the client must go on all the same.
            let settings = [
                Setting::ClientWindow(limits::CLIENT_WINDOW),
                Setting::ClientRetry(None),
            ];
            self.scenario.settings.extend(settings);
        }
        reigns.iter().try_for_each(|reign| self.reign(reign))
    }

    fn reign(&mut self, reign: &Reign) -> Option<()> {
        let leader = self.logs.voters().find(|voter| *voter == reign.leader)?;
        let skipped = reign.term.0.checked_sub(self.logs.highest_term().0 + 1)?;
        if skipped > 0 && self.logs.majority() == 1 {
            return self.reign_alone(reign);
        }
        self.end_reign(reign.writes > 0);
        self.skip_terms(leader, skipped.min(LONGEST), reign.term);
        let elected = self.stand(leader, &captions::reign(&self.logs, reign));
        self.now += ROUND / 4;
        self.expect_now(Expected::Leader(leader));
        self.replicate(reign, elected);
        self.logs.logs.clone_from(&reign.logs);
        self.logs.term = reign.term;
        self.last_leader = Some(leader);
        (self.now < LONGEST).then_some(())
    }

    /// Gives a new leader its entries, and cuts each follower off when it has what it is to get.
    fn replicate(&mut self, reign: &Reign, elected: u64) {
        let (leader, length) = (reign.leader, length(reign));
        let mut connected: Vec<NodeId> = reign.copies.iter().map(|copy| copy.server).collect();
        self.partition(leader, &connected);
        // The first entry is the leader's no-op. The others arrive before any follower has replied.
        for index in length - reign.writes + 2..=length {
            self.put(leader, index, reign.term);
        }
        let with_rounds = |copy: &Replication| (self.rounds(leader, copy.server, copy.to), *copy);
        let mut copies: Vec<_> = reign.copies.iter().map(with_rounds).collect();
        copies.sort_by_key(|(rounds, _)| *rounds);
        self.now = elected + ROUND;
        for done in copies.chunk_by(|a, b| a.0 == b.0) {
            self.now = elected + ROUND * done[0].0 + ROUND / 4;
            let has_enough = |one: &NodeId| {
                done.iter()
                    .any(|(_, copy)| copy.server == *one && copy.to < length)
            };
            if connected.iter().any(has_enough) {
                connected.retain(|one| !has_enough(one));
                self.partition(leader, &connected);
            }
        }
        self.now += ROUND;
    }

    /// The only voter wins every election. So it also leads the terms before this reign, and writes nothing in them.
    fn reign_alone(&mut self, reign: &Reign) -> Option<()> {
        for term in self.logs.highest_term().0 + 1..reign.term.0 {
            let idle = self
                .logs
                .clone()
                .reign(Term(term), reign.leader, self.logs.logs.clone());
            self.reign(&idle)?;
            self.starts.pop();
        }
        self.reign(reign)
    }

    /// How many round trips after its election the leader knows that a follower has its entries up to `to`.
    fn rounds(&self, leader: NodeId, follower: NodeId, to: usize) -> u64 {
        let log = self.logs.log(leader);
        let shared = common(log, self.logs.log(follower));
        // It asks for each index from its last one down, until the follower has that entry. It need not ask for index 0.
        let probes = log.len() + 1 - shared.max(1);
        let messages = if self.sends_singly {
            to - shared
        } else {
            (to - shared).min(2)
        };
        (probes + messages) as u64
    }

    /// The last leader crashes and starts again. The next one begins with a no-op, or without.
    fn end_reign(&mut self, writes_noop: bool) {
        if let Some(leader) = self.last_leader.take() {
            self.command(Command::Fault(Fault::Crash, vec![leader]));
            self.now += PAUSE;
            self.command(Command::Fault(Fault::Restart, vec![leader]));
        }
        if writes_noop != self.writes_noop {
            self.writes_noop = writes_noop;
            self.command(Command::Set(Setting::Noop(writes_noop)));
        }
    }

    /// The next leader is cut off, and starts elections that nobody hears.
    fn skip_terms(&mut self, server: NodeId, count: u64, before: Term) {
        if count == 0 {
            return;
        }
        self.partition(server, &[]);
        self.say(&captions::skipped(server, Term(before.0 - count), count));
        if count <= SINGLE_TIMEOUTS {
            for _ in 0..count {
                self.command(Command::Timeout(server));
                self.now += ROUND;
            }
            return;
        }
        self.command(Command::Set(Setting::ElectionTimeout(
            Scope::Server(server),
            exactly(2),
        )));
        self.command(Command::Timeout(server));
        self.now += 2 * count - 1;
        self.slowed.push(time(self.now));
    }

    /// A server asks all others for their votes. Returns when the replies are back.
    fn stand(&mut self, candidate: NodeId, caption: &str) -> u64 {
        self.starts.push(time(self.now));
        self.say(caption);
        if std::mem::take(&mut self.is_partitioned) {
            self.command(Command::Heal);
        }
        self.command(Command::Timeout(candidate));
        self.now += ROUND;
        self.now
    }

    /// An election after which the leader, if there is one, is left alone.
    pub(super) fn last_election(&mut self, candidacy: &Candidacy, caption: &str) {
        let candidate = candidacy.server;
        self.end_reign(true);
        self.stand(candidate, caption);
        self.now += ROUND / 4;
        self.expect_now(Expected::Servers {
            fact: Fact::VotedFor(Some(candidate)),
            on: candidacy.votes.clone(),
        });
        self.expect_now(if candidacy.wins {
            Expected::Leader(candidate)
        } else {
            Expected::NoLeader
        });
    }

    /// Waits until the leader has given its log and its no-op to all voters that are not down.
    pub(super) fn repair(&mut self, leader: NodeId, down: &[NodeId], caption: &str) {
        let mut log = self.logs.log(leader).to_vec();
        log.push(Term(self.logs.highest_term().0 + 1));
        let on: Vec<NodeId> = self.logs.voters().filter(|voter| !down.contains(voter)).collect();
        let followers = on.iter().copied().filter(|voter| *voter != leader);
        let rounds = followers.map(|follower| self.rounds(leader, follower, log.len()));
        self.now += ROUND * rounds.max().unwrap_or(0);
        self.say(caption);
        if log.len() <= limits::LOG {
            self.expect_now(Expected::Servers {
                fact: Fact::Log(log),
                on,
            });
        }
    }

    /// Expects that each server has its log now.
    pub(super) fn expect_logs(&mut self) {
        for server in self.logs.servers() {
            let fact = Fact::Log(self.logs.log(server).to_vec());
            self.expect_now(Expected::Servers {
                fact,
                on: vec![server],
            });
        }
    }

    pub(super) fn expect_now(&mut self, what: Expected) {
        let at = Some(time(self.now));
        self.scenario.expects.push(Expect { what, at });
    }

    /// Shows a caption for a while, before anything else happens.
    pub(super) fn tell(&mut self, caption: &str) {
        self.say(caption);
        self.now += PAUSE;
    }

    pub(super) fn say(&mut self, caption: &str) {
        self.command(say(caption));
    }

    /// `None` if the run takes too long.
    pub(super) fn finish(mut self) -> Option<Staged> {
        self.now += PAUSE;
        self.command(Command::End);
        self.set_timers();
        let mut scenario = self.scenario;
        scenario.expects.push(Expect {
            what: Expected::NoViolation,
            at: None,
        });
        let starts = self.starts;
        (self.now < LONGEST).then_some(Staged { scenario, starts })
    }

    /// No timer may fire within the script. But a reader can go on after it, so the timers are no longer than that needs.
    fn set_timers(&mut self) {
        let length = self.now.next_multiple_of(100);
        let timeout = Setting::ElectionTimeout(
            Scope::All,
            Span {
                min: Duration::millis(LONGEST.min(2 * length)),
                max: Duration::millis(4 * length).min(*limits::TIMER.end()),
            },
        );
        let heartbeat = Setting::Heartbeat(Duration::millis(length.min(LONGEST_REIGN)));
        self.scenario.settings.splice(..0, [timeout, heartbeat]);
        let script = &mut self.scenario.script;
        for &at in &self.slowed {
            let first = script.partition_point(|timed| timed.at < at);
            script.insert(first, Timed::new(at, Command::Set(timeout)));
        }
    }

    /// Entry 4 of term 2 is `put k4=2`, as after a `begin` line.
    fn put(&mut self, leader: NodeId, index: usize, term: Term) {
        self.command(Command::Client {
            client: ClientId(1),
            operation: Operation::Put {
                key: format!("k{index}").into(),
                value: term.0.to_string().into(),
            },
            via: Some(leader),
            within: None,
            words: None,
        });
    }

    /// Cuts the leader off from all but these followers.
    fn partition(&mut self, leader: NodeId, followers: &[NodeId]) {
        let is_near = |server: &NodeId| *server == leader || followers.contains(server);
        let (near, far): (Vec<NodeId>, Vec<NodeId>) = self.logs.servers().partition(is_near);
        if far.iter().any(|server| self.logs.is_voter(*server)) {
            let groups = [near, far].map(|group| group.into_iter().map(Endpoint::Server).collect());
            self.command(Command::Partition(groups.into()));
            self.is_partitioned = true;
        }
    }

    fn command(&mut self, command: Command) {
        self.scenario.script.push(Timed::new(time(self.now), command));
    }
}

/// Crashes these servers at the start of a scenario that has no commands yet.
pub(super) fn with_crashed(mut scenario: Scenario, down: &[NodeId]) -> Scenario {
    if !down.is_empty() {
        let crash = Command::Fault(Fault::Crash, down.to_vec());
        scenario.script.push(Timed::new(time(0), crash));
    }
    scenario
}

/// Puts a sentence before the caption with which a scenario begins.
pub(super) fn open_with(scenario: &mut Scenario, sentence: &str) {
    for timed in &mut scenario.script {
        if let Command::Say(caption, ..) = &timed.command {
            timed.command = say(&format!("{sentence} {caption}"));
            return;
        }
    }
    scenario.script.push(Timed::new(time(0), say(sentence)));
}

fn say(caption: &str) -> Command {
    let short: String = caption.chars().take(limits::SAY).collect();
    Command::Say(short.into(), None, Vec::new())
}

/// The length of the leader's log at the end of its term.
fn length(reign: &Reign) -> usize {
    reign.logs[row(reign.leader)].len()
}

fn time(millis: u64) -> WorldTime {
    WorldTime(0) + Duration::millis(millis)
}

fn exactly(millis: u64) -> Span {
    let time = Duration::millis(millis);
    Span { min: time, max: time }
}

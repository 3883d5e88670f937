//! Judges Progress. A majority that runs and is connected must commit, also while the other servers stay down or cut off.
//!
//! Steady loss, latency or slow disks do not restart the count. Instead, the judge measures how the messages within the majority arrived,
//! including the wait for the sender's disk. A message is *late* after a third of the election timeout, or half of `maxRoundTrip` if that
//! is less. The limit is lower with more than five servers, or with a fast clock.
//!
//! | the worst link | election timeouts allowed |
//! |---|---|
//! | 15 % of messages are lost or late | no limit, so a cluster that does not commit is not judged |
//! | 5 % are lost or late, or most take more than half of the limit | 80 if the term has increased, because elections often fail on such a network; otherwise 40 |
//! | anything better | 40 |

use super::delivery::{Delivery, delay_limit};
use super::host::Host;
use raft_core::{Duration, NodeId, Term};
use raft_lab::Run;
use raft_trace::{Endpoint, Topology, WorldTime, is_quorum};
use std::fmt::{self, Display, Formatter};

/// Within this many election timeouts without a fault, each server of such a majority must commit something new.
pub(super) const PATIENCE: u64 = 40;
/// That holds only if clients have written in so many of these timeouts.
const TRIES: u64 = 10;

/// Why a run shows neither progress nor a violation of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs, reason = "`Display` explains each variant")]
pub enum ProgressNotJudged {
    NoMajority,
    HeldMessage,
    StalledDisk,
    LostOrLate { limit: Duration },
    FewWrites,
    TooShort { timeouts: u64 },
}

impl Display for ProgressNotJudged {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoMajority => f.write_str(
                "at the end, no majority was running, fully connected and undisturbed by the other servers",
            ),
            Self::HeldMessage => f.write_str("the scenario held a message back"),
            Self::StalledDisk => f.write_str("a server was waiting for its disk"),
            Self::LostOrLate { limit } => write!(
                f,
                "too many messages were lost, or took {} ms or more including the wait for the disk",
                limit.0 / 1_000
            ),
            Self::FewWrites => f.write_str("too few client writes reached a server that could accept them"),
            Self::TooShort { timeouts } => write!(
                f,
                "the run ended less than {timeouts} election timeouts after the last fault or commit"
            ),
        }
    }
}

/// Follows what the servers commit between the faults.
pub(super) struct ProgressWatch {
    timeout: Duration,
    /// The servers that must commit. There may be none.
    majority: Vec<NodeId>,
    /// When the last fault began or ended, and the highest commit index then.
    last_fault: WorldTime,
    commit_at_fault: u64,
    /// When the effects of the faults so far are over.
    settles_at: WorldTime,
    wait: CommitWait,
    /// Why the first wait that took too long was not a violation.
    excused: Option<ProgressNotJudged>,
    /// When they first had committed nothing for too long, and the sentence about it.
    pub(super) stuck: Option<(WorldTime, String)>,
}

/// The wait for the next commit on all servers of the majority.
#[derive(Default)]
struct CommitWait {
    since: WorldTime,
    /// The highest commit index at that time, and the majority's highest term.
    commit: u64,
    term: Term,
    /// In how many election timeouts a client has written since, and the last one of them.
    tries: (u64, u64),
    /// The last election timeout in which the servers were judged.
    judged: u64,
}

impl ProgressWatch {
    pub(super) fn new(timeout: Duration) -> ProgressWatch {
        ProgressWatch {
            timeout,
            majority: Vec::new(),
            last_fault: WorldTime(0),
            commit_at_fault: 0,
            settles_at: WorldTime(0),
            wait: CommitWait::default(),
            excused: None,
            stuck: None,
        }
    }

    /// Other servers run or reach each other.
    pub(super) fn regroup(&mut self, topology: &Topology) {
        self.majority = undisturbed_majority(topology).unwrap_or_default();
    }

    /// A fault begins or ends, so the servers get their time again.
    pub(super) fn begin_again(&mut self, now: WorldTime, host: &Host) {
        self.begin_wait(now.max(self.settles_at), host);
        self.last_fault = now;
        self.commit_at_fault = self.wait.commit;
    }

    fn begin_wait(&mut self, since: WorldTime, host: &Host) {
        self.wait = CommitWait {
            since: since.max(self.wait.since),
            commit: host.commits().max().unwrap_or_default(),
            term: self.highest_term(host),
            ..CommitWait::default()
        };
    }

    /// Something has an effect until this time, such as a slow message. The wait after a fault begins no earlier.
    pub(super) fn wait_for(&mut self, end: WorldTime) {
        self.settles_at = self.settles_at.max(end);
    }

    /// A client's write has reached a server. It counts if the server can take it: as the leader, or while nobody leads.
    pub(super) fn count_write(&mut self, server: NodeId, now: WorldTime, host: &Host) {
        let can_take = self.majority.contains(&server) && (host.leads(server) || self.leader(host).is_none());
        let ((tries, last), current) = (self.wait.tries, self.waited(now));
        if can_take && current > last {
            self.wait.tries = (tries + 1, current);
        }
    }

    /// Judges the servers, at most once in an election timeout.
    pub(super) fn judge(&mut self, run: &Run<()>, host: &Host) {
        let now = run.now();
        if self.majority.is_empty() || self.stuck.is_some() {
            return;
        }
        let Some(behind) = self.behind(self.wait.commit, host) else {
            return self.begin_wait(now, host);
        };
        let waited = self.waited(now);
        if waited < PATIENCE || waited == self.wait.judged || self.wait.tries.0 < TRIES {
            return;
        }
        self.wait.judged = waited;
        match self.patience(run, host) {
            Ok(patience) if waited < patience => {}
            Ok(_) => self.stuck = Some((now, self.sentence(behind, waited, host))),
            Err(reason) => {
                self.excused.get_or_insert(reason);
                self.begin_wait(now, host);
            }
        }
    }

    /// At the end of a run: why Progress has no verdict. `None` if it holds or is violated.
    pub(super) fn not_judged(&self, run: &Run<()>, host: &Host) -> Option<ProgressNotJudged> {
        if self.stuck.is_some() {
            return None;
        }
        if self.majority.is_empty() {
            return Some(ProgressNotJudged::NoMajority);
        }
        if self.excused.is_some() {
            return self.excused;
        }
        // A run usually ends with a write in flight. Only a long wait casts doubt on the earlier commits.
        let is_waiting = self.wait.tries.0 > 0 && self.waited(run.now()) >= PATIENCE / 4;
        if self.has_majority_recovered(host) && !is_waiting {
            return None;
        }
        Some(match self.patience(run, host) {
            Ok(timeouts) if self.waited(run.now()) < timeouts => ProgressNotJudged::TooShort { timeouts },
            Ok(_) => ProgressNotJudged::FewWrites,
            Err(reason) => reason,
        })
    }

    /// How many election timeouts the current wait may take, or why it has no limit.
    fn patience(&self, run: &Run<()>, host: &Host) -> Result<u64, ProgressNotJudged> {
        if self.has_held_message(run) {
            return Err(ProgressNotJudged::HeldMessage);
        }
        if self
            .majority
            .iter()
            .any(|id| host.has_stalled_disk(*id, run.now()))
        {
            return Err(ProgressNotJudged::StalledDisk);
        }
        let messages = host.transits().filter(|((from, to), transit)| {
            transit.began >= self.wait.since && self.majority.contains(from) && self.majority.contains(to)
        });
        let limit = delay_limit(
            &host.adapter,
            run.world().settings(),
            host.commits().count() as u32,
        );
        match Delivery::of(messages, limit, run.now()) {
            Delivery::Unusable => Err(ProgressNotJudged::LostOrLate { limit }),
            // If only one election in eight succeeds, 40 in a row fail in 1 of 200 runs, and 80 in 1 of 40,000.
            Delivery::Degraded if self.highest_term(host) > self.wait.term => Ok(2 * PATIENCE),
            Delivery::Degraded | Delivery::Good => Ok(PATIENCE),
        }
    }

    fn waited(&self, now: WorldTime) -> u64 {
        now.0.saturating_sub(self.wait.since.0) / self.timeout.0
    }

    pub(super) fn calm_timeouts(&self, now: WorldTime) -> u64 {
        (now - self.last_fault).0 / self.timeout.0
    }

    /// Whether all servers have committed something new since the last fault.
    pub(super) fn have_all_recovered(&self, host: &Host) -> bool {
        host.commits().all(|commit| commit > self.commit_at_fault)
    }

    /// The same for the servers that must.
    pub(super) fn has_majority_recovered(&self, host: &Host) -> bool {
        !self.majority.is_empty() && self.behind(self.commit_at_fault, host).is_none()
    }

    /// A server of the majority that has committed nothing beyond this index.
    fn behind(&self, index: u64, host: &Host) -> Option<NodeId> {
        (self.majority.iter().copied()).find(|id| host.commit_of(*id) <= index)
    }

    fn highest_term(&self, host: &Host) -> Term {
        let terms = self.majority.iter().map(|id| host.term_of(*id));
        terms.max().unwrap_or_default()
    }

    fn leader(&self, host: &Host) -> Option<NodeId> {
        self.majority.iter().copied().find(|id| host.leads(*id))
    }

    fn has_held_message(&self, run: &Run<()>) -> bool {
        let is_in = |end| matches!(end, Endpoint::Server(id) if self.majority.contains(&id));
        let cluster = run.state();
        let mut held = cluster.in_flight.iter().filter(|message| message.held.is_some());
        held.any(|message| is_in(message.packet.from()) && is_in(message.packet.to()))
    }

    fn sentence(&self, behind: NodeId, waited: u64, host: &Host) -> String {
        let commit = host.commit_of(behind);
        let leader = self.leader(host).map_or("Nobody".into(), |id| id.to_string());
        let mut sentence = format!(
            "In {waited} election timeouts without a fault, {behind} has committed nothing new. Its commit index is {commit}. {leader} leads."
        );
        if let [others @ .., last] = &self.majority[..]
            && self.majority.len() < host.commits().count()
        {
            let others: Vec<String> = others.iter().map(ToString::to_string).collect();
            sentence += &format!(
                " {} and {last} form a majority and can reach each other.",
                others.join(", ")
            );
        }
        sentence
    }
}

/// A majority whose servers run, all reach each other, and hear from no other server. Raft promises no progress with fewer links: a server
/// that reaches only some others can depose one leader after the other.
fn undisturbed_majority(topology: &Topology) -> Option<Vec<NodeId>> {
    let running: Vec<NodeId> = topology.ids().filter(|id| topology.runs(*id)).collect();
    running.iter().find_map(|&one| {
        let (group, others): (Vec<NodeId>, Vec<NodeId>) =
            running.iter().partition(|other| topology.connected(one, **other));
        let is_undisturbed = |&id: &NodeId| {
            let is_heard = |other: &NodeId| topology.passes(Endpoint::Server(*other), Endpoint::Server(id));
            group.iter().all(|other| topology.connected(id, *other)) && !others.iter().any(is_heard)
        };
        let is_majority = is_quorum(topology.configuration(one), |id| group.contains(&id));
        (is_majority && group.iter().all(is_undisturbed)).then_some(group)
    })
}

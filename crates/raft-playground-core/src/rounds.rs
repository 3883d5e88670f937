//! How a leader confirms that it still leads: rounds of heartbeats (thesis 6.4) and CheckQuorum (thesis 6.2).
//!
//! Every AppendEntries carries the number of the leader's latest round, and every reply returns it. A server that replies still recognised
//! the leader after that round started. When a majority has replied, no other leader can have been elected before the round started.
//!
//! Rounds are numbered anew in each term. So the refusal of a request from the leader's earlier term must not return that request's round.

use crate::types::number;
use crate::{Duration, Instant, Note, Output, Progress, Raft, Role, Rule};
use alloc::vec::Vec;

number! {
    /// The number of a round of heartbeats. The first round of a term is 1.
    Round(u64)
}

/// A leader's record of its rounds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Rounds {
    /// The latest round started.
    pub(crate) latest: Round,
    /// The latest round that a majority answered.
    pub(crate) confirmed: Round,
    /// When the confirmed round started. Before the first confirmation, this is when the leader was elected.
    pub(crate) confirmed_started_at: Instant,
    /// The latest round when the settings last changed. Only later rounds give a lease, because timers that were set before the change may
    /// fire sooner than the new settings say.
    pub(crate) no_lease_through: Round,
    /// Whether the leader told another server to start an election. After that, the leader has no lease for the rest of the term.
    pub(crate) lease_lost: bool,
    /// The latest round that was started for reads.
    pub(crate) for_reads: Round,
    /// For how long the leader had run at its last heartbeat, see [`Raft::running_time`].
    ran_for: Instant,
    /// The time of its last heartbeat on its clock.
    heartbeat_at: Instant,
    /// When the leader last looked whether a majority answers, in running time.
    looked_at: Instant,
    /// When each round after `confirmed` started, oldest first. Rounds that are too old to be useful are removed.
    pending: Vec<(Round, Instant)>,
}

impl Rounds {
    /// The rounds of a leader that is elected now.
    pub(crate) fn of_leader(now: Instant) -> Rounds {
        Rounds {
            confirmed_started_at: now,
            heartbeat_at: now,
            ..Rounds::default()
        }
    }

    /// A majority answered this round. The lease starts at `received_at` if given, otherwise when the round started.
    fn confirm(&mut self, round: Round, received_at: Option<Instant>) {
        self.confirmed = round;
        while let Some((next, started_at)) = self.pending.first().copied()
            && next <= round
        {
            if next == round {
                self.confirmed_started_at = received_at.unwrap_or(started_at);
            }
            self.pending.remove(0);
        }
    }
}

impl Raft {
    /// Starts a round: messages from here on ask whether this server still leads. The caller sends them.
    pub(crate) fn start_round(&mut self) {
        let (now, max_age) = (self.now, self.config.election_timeout.max);
        let rounds = &mut self.rounds;
        rounds.latest.0 += 1;
        while let Some((_, started_at)) = rounds.pending.first()
            && now.since(*started_at) > max_age
        {
            rounds.pending.remove(0);
        }
        let latest = rounds.latest;
        rounds.pending.push((latest, now));
        if self.is_confirmed(|_| false) {
            self.confirm(latest); // a single server is its own majority
        }
    }

    /// Uses the number of the latest round again, and forgets the replies to it.
    pub(crate) fn reuse_round(&mut self) {
        self.rounds.confirmed = Round(0);
        for progress in &mut self.progress {
            progress.answered_round = Round(0);
        }
    }

    /// Records a follower's reply to a round. Returns whether the reply was the first one for this or a later round.
    pub(crate) fn on_round_reply(&mut self, i: usize, round: Round) -> bool {
        let progress = &mut self.progress[i];
        let is_new = round > progress.answered_round && round <= self.rounds.latest;
        if is_new {
            progress.answered_round = round;
            self.confirm_rounds();
        }
        is_new
    }

    /// Finds the latest round that a majority has answered.
    fn confirm_rounds(&mut self) {
        // If a round lacks a majority, so does every later one. Most servers are in the same round, so few need counting.
        let (mut last, mut unconfirmed) = (self.rounds.confirmed, None);
        for progress in &self.progress {
            let round = progress.answered_round;
            if round <= last || unconfirmed.is_some_and(|first| round >= first) {
                continue;
            }
            if self.is_confirmed(|p| p.answered_round >= round) {
                last = round;
            } else {
                unconfirmed = Some(round);
            }
        }
        if last > self.rounds.confirmed {
            self.confirm(last);
        }
    }

    /// Whether a round is confirmed if these servers answered it.
    fn is_confirmed(&self, answered: impl Fn(&Progress) -> bool) -> bool {
        let slack = usize::from(!self.enforces(Rule::ReadMajority));
        self.majority(slack, true, answered)
    }

    fn confirm(&mut self, round: Round) {
        let received_at = (!self.enforces(Rule::LeaseFromSending)).then_some(self.now);
        self.rounds.confirm(round, received_at);
    }

    /// The time since its election in which this leader ran. Between two heartbeats, at most one heartbeat interval counts.
    ///
    /// A leader waits for others by this time and not by its clock. While its process is paused, waits for its disk or stands still with its
    /// machine, the clock goes on, but the leader hears no replies. Its heartbeat timer then fires late, and fires once. So the core needs no
    /// other sign of a pause, and the others get a whole election timeout in which this leader can hear them, as with etcd's ticks.
    pub(crate) fn running_time(&self) -> Instant {
        let since_heartbeat = self.now.since(self.rounds.heartbeat_at);
        self.rounds.ran_for + since_heartbeat.min(self.config.heartbeat)
    }

    /// The heartbeat timer fired: a new interval begins.
    pub(crate) fn begin_interval(&mut self) {
        self.rounds.ran_for = self.running_time();
        self.rounds.heartbeat_at = self.now;
    }

    /// Steps down if a majority no longer answers (thesis 6.2). Another server may lead by then, and waiting clients can find it sooner.
    /// Returns whether this server stepped down.
    pub(crate) fn step_down_without_quorum(&mut self, out: &mut Vec<Output>) -> bool {
        let is_lost = match self.quorum_time_left() {
            Some(left) => left == Duration(0),
            None => self.periodic_quorum_check_fails(),
        };
        if is_lost && self.enforces(Rule::CheckQuorum) {
            out.push(Output::Note(Note::QuorumLost));
            self.become_role(Role::Follower, self.term, out);
            self.set_election_timer(out);
            return true;
        }
        false
    }

    /// Looks once per election timeout whether a majority has answered since the last look.
    ///
    /// The shortest election timeout counts. So a leader that loses its majority steps down at most two of them later.
    fn periodic_quorum_check_fails(&mut self) -> bool {
        let now = self.running_time();
        let since_last_look = now.since(self.rounds.looked_at);
        if !self.config.check_quorum || since_last_look < self.config.election_timeout.min {
            return false;
        }
        self.rounds.looked_at = now;
        let answered = self.majority(0, true, |p| p.answered_since_look);
        for progress in &mut self.progress {
            progress.answered_since_look = false;
        }
        !answered
    }

    /// Gives [CheckQuorum](crate::Config::check_quorum) its own timeout, like `LeaderLeaseTimeout` in hashicorp/raft: a leader steps down as
    /// soon as no majority has answered for this long. The time is measured on its clock, so a pause of the leader counts.
    ///
    /// It must be longer than a heartbeat interval and than a round trip. With `None`, the default, a leader checks once per election
    /// timeout. The value is not stored: set it after each start.
    pub fn set_quorum_timeout(&mut self, timeout: Option<Duration>) {
        self.quorum_timeout = timeout;
    }

    /// How long this leader may still lead without further replies. `None` if no quorum timeout applies.
    pub(crate) fn quorum_time_left(&mut self) -> Option<Duration> {
        let timeout = self.quorum_timeout?;
        if !self.config.check_quorum || self.majority(0, true, |_| false) {
            return None; // a single voter needs no replies
        }
        for progress in &mut self.progress {
            progress.silent_since.get_or_insert(self.now);
        }
        // The latest time since which a majority has answered.
        let mut contact = None;
        for progress in &self.progress {
            let since = progress.silent_since;
            if since > contact && self.majority(0, true, |p| p.silent_since >= since) {
                contact = since;
            }
        }
        Some(Duration(timeout.0.saturating_sub(self.now.since(contact?).0)))
    }

    /// How long a lease lasts from the start of its round (thesis 6.4.1).
    ///
    /// Each server that answered the round refuses to vote for the shortest election timeout after that, measured on its own clock. That
    /// clock may run fast by the drift bound, while the leader's clock runs slow by the same bound.
    pub(crate) fn lease_duration(&self) -> Duration {
        let Duration(timeout) = self.config.election_timeout.min;
        let drift = if self.enforces(Rule::LeaseDrift) {
            u64::from(self.config.clock_drift.min(MILLION as u32))
        } else {
            0
        };
        Duration(timeout.saturating_mul(MILLION - drift) / (MILLION + drift))
    }
}

const MILLION: u64 = 1_000_000;

//! Work of the state machine that takes time: applying entries and restoring snapshots, one after the other.

use super::Server;
use crate::environment::Environment;
use crate::seeded_rng::Purpose;
use crate::wakeups::Wakeup;
use raft_core::{Body, Duration, Index, Message};
use raft_trace::Seq;
use std::collections::VecDeque;

/// What the state machine still has to do.
#[derive(Clone, Debug, Default)]
pub(super) struct Work {
    /// What it is doing now.
    current: Option<Job>,
    /// Received snapshots, each with the event that delivered it.
    received: VecDeque<(Message, Seq)>,
    /// Commits with entries that are not applied yet: the last entry of each, and the event that reports it.
    commits: VecDeque<(Index, Seq)>,
    /// How many entries took time, including those before restarts.
    applied: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Job {
    /// It restores the first received snapshot.
    Restore,
    /// It applies the next entry.
    Apply,
}

impl Work {
    /// Forgets everything.
    pub(super) fn crash(&mut self) {
        *self = Work {
            applied: self.applied,
            ..Work::default()
        };
    }
}

impl Server {
    /// All entries up to `through` are committed. Applies them, now or when the state machine has time.
    pub(super) fn on_committed(&mut self, through: Index, committed: Seq, env: &mut Environment) {
        if env.settings.apply.max == Duration(0) && self.work.commits.is_empty() {
            return self.apply(through, committed, env);
        }
        self.work.commits.push_back((through, committed));
        self.begin_work(env);
    }

    /// Restores a received snapshot before Raft learns of it, because the acknowledgement must wait for that. Returns a
    /// message that needs no restoring.
    pub(super) fn restore_first(
        &mut self,
        message: Message,
        cause: Seq,
        env: &mut Environment,
    ) -> Option<Message> {
        if env.settings.restore == Duration(0) || !self.is_news(&message) {
            return Some(message);
        }
        let received = &mut self.work.received;
        if !received.iter().any(|(earlier, _)| *earlier == message) {
            received.truncate(1); // of those that wait, only the latest one matters
            received.push_back((message, cause));
        }
        self.begin_work(env);
        None
    }

    /// Whether this is a snapshot with entries that the server does not know to be committed.
    fn is_news(&self, message: &Message) -> bool {
        match (&message.body, self.process.raft()) {
            (Body::InstallSnapshot { snapshot }, Some(raft)) => {
                message.term >= raft.current_term() && snapshot.last_index > raft.commit_index()
            }
            _ => false,
        }
    }

    /// Gives the state machine something to do, unless it is working already.
    fn begin_work(&mut self, env: &mut Environment) {
        if self.work.current.is_some() {
            return;
        }
        let takes = if !self.work.received.is_empty() {
            self.work.current = Some(Job::Restore);
            env.settings.restore
        } else if !self.work.commits.is_empty() {
            self.work.current = Some(Job::Apply);
            let n = self.work.applied;
            self.work.applied = n.wrapping_add(1);
            env.rng.duration(Purpose::Apply, self.id.0, n, env.settings.apply)
        } else {
            return;
        };
        env.arm(Wakeup::Machine(self.id), takes, None);
    }

    /// The state machine continues after the process did not run.
    pub(super) fn continue_work(&mut self, left: Option<Duration>, env: &mut Environment) {
        if let Some(left) = left {
            env.arm(Wakeup::Machine(self.id), left, None);
        }
    }

    /// The state machine has finished what it was doing. It applies entries also while the process waits for its disk.
    pub(crate) fn on_machine(&mut self, env: &mut Environment) {
        if self.work.current == Some(Job::Restore)
            && let Some(halted) = &mut self.halted
        {
            halted.work = Some(Duration(0)); // the process learns of the snapshot when it continues
            return;
        }
        match self.work.current.take() {
            Some(Job::Restore) => self.hand_over_snapshots(env),
            Some(Job::Apply) => self.apply_next(env),
            None => {}
        }
        self.begin_work(env);
    }

    /// Raft learns of the restored snapshot, and of those that it has made superfluous.
    fn hand_over_snapshots(&mut self, env: &mut Environment) {
        let mut done = self.work.received.pop_front();
        while let Some((message, cause)) = done {
            self.step(raft_core::Input::Message(message), cause, env);
            let next = self.work.received.front();
            let is_next_old = next.is_some_and(|(next, _)| !self.is_news(next));
            done = if is_next_old {
                self.work.received.pop_front()
            } else {
                None
            };
        }
    }

    fn apply_next(&mut self, env: &mut Environment) {
        let before = self.last_applied;
        // A snapshot may have replaced entries that were to be applied.
        self.work.commits.retain(|(through, _)| *through > before);
        if let Some(&(through, committed)) = self.work.commits.front() {
            self.apply(before.next(), committed, env);
            // Without all rules, a log can lose a committed entry.
            let is_lost = self.last_applied == before;
            if is_lost || self.last_applied == through {
                self.work.commits.pop_front();
            }
            if self.halted.is_none() {
                self.use_applied_changes(committed, env);
            }
        }
    }
}

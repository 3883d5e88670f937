//! What waits while a server's process does not run: because it is paused, or because it waits for its disk.

use super::Server;
use crate::environment::Environment;
use crate::wakeups::{Armed, Wakeup, Wakeups};
use raft_core::{Duration, Timer, WriteId};
use raft_trace::{Order, Seq, WorldTime};

pub(super) const TIMERS: [Timer; 2] = [Timer::Election, Timer::Heartbeat];

/// What waits while a process does not run. Messages for the process wait in the network.
#[derive(Clone, Debug, Default)]
pub(crate) struct Halted {
    /// Whether the process is paused.
    pub(super) paused: bool,
    /// Whether the process waits for its disk.
    pub(super) blocked: bool,
    /// Running timers. They can expire but not fire.
    pub(super) timers: Vec<(Timer, Armed)>,
    /// A batch of writes that the disk finished during the pause: when, its last write, and the event that recorded it.
    /// There is at most one, because a process that does not run gives the disk no new batch.
    pub(super) synced: Option<(WorldTime, WriteId, Seq)>,
    /// Whether the settings have changed.
    pub(super) configured: bool,
    /// How long the state machine still needs for what it is working on.
    pub(super) work: Option<Duration>,
    /// Orders for a process that waits for its disk, each with the event that reports it.
    pub(super) orders: Vec<(Order, Seq)>,
    /// Whether the operator ended the election timeout of such a process.
    pub(super) timed_out: bool,
}

impl Server {
    pub(crate) fn is_paused(&self) -> bool {
        self.halted.as_ref().is_some_and(|halted| halted.paused)
    }

    pub(crate) fn is_blocked(&self) -> bool {
        self.halted.as_ref().is_some_and(|halted| halted.blocked)
    }

    /// Whether the process waits for its disk, and should have sent a heartbeat before this time.
    pub(crate) fn is_blocked_past_heartbeat(&self, now: WorldTime) -> bool {
        let Some(halted) = self.halted.as_ref().filter(|halted| halted.blocked) else {
            return false;
        };
        let is_overdue = |(timer, armed): &(Timer, Armed)| *timer == Timer::Heartbeat && armed.due < now;
        halted.timers.iter().any(is_overdue)
    }

    /// Stops the process, unless it is stopped already.
    pub(super) fn halt(&mut self, env: &mut Environment) -> &mut Halted {
        let id = self.id;
        self.halted.get_or_insert_with(|| {
            env.network.stop_delivery(id, env.recorder.at);
            let stop = |timer| Some((timer, env.wakeups.stop(Wakeup::Raft(id, timer))?));
            Halted {
                timers: TIMERS.into_iter().filter_map(stop).collect(),
                ..Halted::default()
            }
        })
    }

    /// The process waits until its disk has finished the current batch.
    pub(super) fn block(&mut self, env: &mut Environment) {
        self.halt(env).blocked = true;
    }

    /// The process no longer waits for its disk. `synced` is the last write that the disk has finished, with the event
    /// that reports it.
    ///
    /// The process first handles what waited inside the machine, then the messages, and then the timers that are due.
    /// So a follower does not start an election only because its own disk was slow.
    pub(super) fn unblock(&mut self, synced: Option<WriteId>, cause: Seq, env: &mut Environment) {
        let Some(halted) = self.halted.take_if(|halted| !halted.paused) else {
            self.halted.iter_mut().for_each(|halted| {
                halted.blocked = false;
                halted.synced = synced.map(|through| (env.recorder.at, through, cause));
            });
            return;
        };
        for (timer, armed) in halted.timers {
            env.wakeups.set(Wakeup::Raft(self.id, timer), armed);
        }
        if let Some(through) = synced {
            self.on_synced(through, cause, env);
        }
        if halted.configured {
            self.take_settings(cause, env);
        }
        self.carry_out(&halted.orders, halted.timed_out, env);
        self.continue_work(halted.work, env);
        env.network.resume_delivery(self.id, env.recorder.at);
    }

    /// The process carries out what the operator wanted while it waited for its disk.
    pub(super) fn carry_out(&mut self, orders: &[(Order, Seq)], timed_out: bool, env: &mut Environment) {
        for (order, ordered) in orders {
            self.on_order(order, *ordered, env);
        }
        if timed_out {
            self.time_out(env);
        }
    }

    /// The operator gives a command. A process that waits for its disk carries it out afterwards.
    pub(crate) fn order(&mut self, order: &Order, ordered: Seq, env: &mut Environment) {
        match &mut self.halted {
            Some(halted) => halted.orders.push((order.clone(), ordered)),
            None => self.on_order(order, ordered, env),
        }
    }

    /// The operator ends the election timeout. A leader has no running election timer.
    pub(crate) fn time_out(&mut self, env: &mut Environment) {
        match &mut self.halted {
            Some(halted) => halted.timed_out |= !halted.paused,
            None if self.held_timer.take().is_some()
                || env.wakeups.stop(Wakeup::Raft(self.id, Timer::Election)).is_some() =>
            {
                self.on_timer(Timer::Election, None, env);
            }
            None => {}
        }
    }

    /// A running timer, including one of a process that does not run.
    pub(crate) fn timer(&self, timer: Timer, wakeups: &Wakeups) -> Option<Armed> {
        match &self.halted {
            Some(halted) => {
                let held = halted.timers.iter().find(|(held, _)| *held == timer);
                held.map(|(_, armed)| *armed)
            }
            None => wakeups.get(Wakeup::Raft(self.id, timer)),
        }
    }
}

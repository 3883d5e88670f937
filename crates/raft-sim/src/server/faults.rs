//! Carries out faults of single servers.

use super::Server;
use super::halt::TIMERS;
use crate::environment::Environment;
use crate::seeded_rng::Purpose;
use crate::wakeups::{Armed, Wakeup};
use raft_core::{Duration, Timer, WriteId};
use raft_trace::{Event, Seq};

/// Something that became due during the pause.
enum Due {
    Timer(Timer, Armed),
    Disk(WriteId, Seq),
}

impl Server {
    /// Pauses the process. Its disk continues with the current batch.
    pub(crate) fn pause(&mut self, env: &mut Environment) {
        let work = env.wakeups.stop(Wakeup::Machine(self.id));
        let now = env.recorder.at;
        let halted = self.halt(env);
        halted.paused = true;
        if let Some(Armed { due, .. }) = work {
            halted.work = Some(due.max(now) - now);
        }
    }

    /// Pauses the process and stops the clock.
    pub(crate) fn freeze(&mut self, env: &mut Environment) {
        self.frozen = Some(self.clock.read(env.recorder.at));
        self.pause(env);
    }

    /// A frozen clock continues from where it stopped, and the timers with it. Nobody can read a clock that stands still, so it is
    /// enough to set it back now.
    pub(crate) fn thaw(&mut self, cause: Seq, env: &mut Environment) {
        let Some(stopped) = self.frozen.take() else { return };
        let behind = self.clock.read(env.recorder.at).since(stopped);
        if behind > Duration(0) {
            let by = -(behind.0 as i64); // a run lasts at most a day
            let server = self.id;
            let jumped = env.record(cause, Event::ClockJumped { server, by });
            self.jump_clock(by, jumped, env);
        }
    }

    /// Copies what the disk has synced.
    pub(crate) fn back_up(&mut self) {
        self.backup = Some(Box::new(self.disk.durable().clone()));
    }

    /// Resumes the process. It first handles everything that became due during the pause, in order of time, and then
    /// the messages, unless `resume-order` is random. If it waits for its disk, it continues to do so.
    pub(crate) fn resume(&mut self, cause: Seq, env: &mut Environment) {
        let work = self.halted.as_mut().and_then(|halted| halted.work.take());
        self.continue_work(work, env);
        let Some(paused) = self.halted.take_if(|halted| !halted.blocked) else {
            self.halted.iter_mut().for_each(|halted| halted.paused = false);
            return;
        };
        let now = env.recorder.at;
        let mut timers_first = true;
        if env.settings.random_resume {
            let (rng, n) = (env.rng, self.resumes);
            timers_first = rng.below(Purpose::ResumeTimers, self.id.0, n, 2) == 0;
            env.network
                .reorder_waiting(self.id, |link| rng.below(Purpose::ResumeLink, link, n, u64::MAX));
        }
        self.resumes += 1;
        let mut due = Vec::new();
        for (timer, armed) in paused.timers {
            env.wakeups.set(Wakeup::Raft(self.id, timer), armed);
            // An expired timer that is not fired here fires after the messages, like any wakeup.
            if armed.due <= now && timers_first {
                due.push((armed.due, Due::Timer(timer, armed)));
            }
        }
        if let Some((at, through, seq)) = paused.synced {
            due.push((at, Due::Disk(through, seq)));
        }
        if paused.configured {
            self.take_settings(cause, env);
        }
        due.sort_by_cached_key(|(at, _)| at.0);
        for (_, due) in due {
            match due {
                // An earlier item may have stopped or reset this timer.
                Due::Timer(timer, armed) if env.wakeups.get(Wakeup::Raft(self.id, timer)) == Some(armed) => {
                    env.wakeups.stop(Wakeup::Raft(self.id, timer));
                    self.on_timer(timer, armed.cause, env);
                }
                Due::Timer(..) => {}
                Due::Disk(through, synced) => self.on_synced(through, synced, env),
            }
        }
        self.carry_out(&paused.orders, paused.timed_out, env);
        self.begin_batch(env);
        env.network.resume_delivery(self.id, now);
    }

    /// Delays the disk's current or next batch.
    pub(crate) fn stall(&mut self, by: Duration, env: &mut Environment) {
        let wakeup = Wakeup::Disk(self.id);
        if self.disk.stall(by)
            && let Some(armed) = env.wakeups.stop(wakeup)
        {
            let due = armed.due + by;
            env.wakeups.set(wakeup, Armed { due, ..armed });
        }
    }

    /// Makes the server's clock jump by this many µs.
    pub(crate) fn jump_clock(&mut self, by: i64, cause: Seq, env: &mut Environment) {
        self.clock.jump(env.recorder.at, by);
        let frozen = self.frozen.iter_mut();
        frozen.for_each(|shown| shown.0 = shown.0.saturating_add_signed(by));
        self.move_timers(cause, env);
    }

    /// Updates the wakeups of running timers after the server's clock changed. Timers wait for a reading of that clock.
    pub(crate) fn move_timers(&mut self, cause: Seq, env: &mut Environment) {
        let now = env.recorder.at;
        for timer in TIMERS {
            let Some(armed) = self.timer(timer, &env.wakeups) else {
                continue;
            };
            let after = self.clock.until(now, self.timers_due[timer as usize]);
            let deadline = now + after.max(Duration::micros(1));
            if deadline == armed.due {
                continue;
            }
            let server = self.id;
            let moved = Event::TimerMoved {
                server,
                timer,
                deadline,
            };
            env.record(cause, moved);
            let armed = Armed {
                due: deadline,
                ..armed
            };
            match &mut self.halted {
                Some(halted) => {
                    let held = halted.timers.iter_mut().filter(|(held, _)| *held == timer);
                    held.for_each(|(_, old)| *old = armed);
                }
                None => env.wakeups.set(Wakeup::Raft(server, timer), armed),
            }
        }
    }
}

//! `move-by-move`: replays the timed past, if there is one, and holds the timers without losing a message.

use super::player::{Player, text_length_of};
use super::report::{Played, Report};
use raft_core::Duration;
use raft_scenario::{Command, Scenario, Steering, StepAction, StepLimit, TimedPast, ToldStep, limits};
use raft_sim::Transit;
use raft_trace::{ClientId, Event, PacketKind, WorldTime};
use std::cell::RefCell;
use std::mem::take;

/// How many entries and events of the past the results can mention, at least. Searching all of them would take quadratic time.
const REMEMBERED: usize = 1_000;

/// How many steps of the world a piece of a replay has. That takes a few milliseconds.
const PIECE: usize = 500;

thread_local! {
    /// The latest finished replay. The past can be minutes long, and stays when the moves or the title are edited.
    static LATEST: RefCell<Option<PastReplay>> = const { RefCell::new(None) };
}

/// The replay of a timed past. That can take seconds, so it goes on in pieces, between which a page can draw.
#[derive(Clone)]
pub(super) struct PastReplay {
    /// The past as text.
    key: String,
    until: WorldTime,
    player: Box<Player>,
}

impl PastReplay {
    /// `None` if this past is the one that was replayed last.
    pub(super) fn unless_known(header: &Scenario, past: &TimedPast) -> Option<PastReplay> {
        let mut timed = timed_run(header, past);
        timed.title.clear(); // the page's link has another title after each move
        let (key, until) = (format!("{timed}{}", past.until.0), past.until);
        if LATEST.with_borrow(|latest| latest.as_ref().is_some_and(|latest| latest.key == key)) {
            return None;
        }
        let mut player = Box::new(Player::unsteered(timed));
        let wait = ToldStep::of(StepAction::Wait(Duration(until.0)));
        player.witness.begin_step(&wait, WorldTime(0), player.run.world());
        Some(PastReplay { key, until, player })
    }

    /// Plays one piece. Returns `None` at the end of the past, which is then known.
    pub(super) fn advance(mut self) -> Option<PastReplay> {
        let player = &mut self.player;
        let mut steps = 0;
        while (player.next_at() < self.until || player.world().commands_done() < player.script.len())
            && !player.is_past_too_long()
        {
            if steps == PIECE {
                return Some(self);
            }
            steps += 1;
            player.run.step();
            player.observe();
            if player.events.len().max(player.created.len()) > 3 * REMEMBERED {
                player.forget_old_events();
            }
        }
        // No step has caused any of this, so no result tells it.
        player.forget_old_events();
        (player.now, player.before) = (self.until, player.summary());
        player.finish_asides(&mut Report::silent());
        LATEST.set(Some(self));
        None
    }
}

fn timed_run(header: &Scenario, past: &TimedPast) -> Scenario {
    let mut timed = header.clone();
    timed.script.clone_from(&past.script);
    timed.experiment = None; // its text would hide the varied settings
    timed
}

/// What the fork follows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ForkKind {
    AfterSteps,
    /// The clients have the settings of a timed run, with which they would act by themselves. So they are held like the timers.
    AfterTimes,
}

impl Player {
    pub(super) fn fork_after_steps(&mut self) -> Played {
        self.fork = Some(ForkKind::AfterSteps);
        self.hold_timers()?;
        Ok(Report::silent())
    }

    /// Replaces this player, which has played nothing yet, by one at the end of the past.
    pub(super) fn fork_after(&mut self, past: &TimedPast) -> Played {
        let header = take(&mut self.scenario);
        let mut unfinished = PastReplay::unless_known(&header, past);
        while let Some(replay) = unfinished {
            unfinished = replay.advance();
        }
        LATEST.with_borrow(|latest| self.clone_from(&latest.as_ref().expect("the past is replayed").player));
        // The replay has no title, but the title counts for the length of the text.
        self.text_length = text_length_of(&timed_run(&header, past));
        (self.scenario, self.fork) = (header, Some(ForkKind::AfterTimes));
        if self.is_past_too_long() {
            return Err(Report::limit(StepLimit::Past));
        }
        let hold = self.holding();
        self.make_room_for(std::slice::from_ref(&hold))?;
        self.act(past.until, hold);
        self.run_to(past.until)?;
        // Replies to heartbeats are always in flight, and nobody misses them.
        let (committed, _) = self.run.monitor().latest_commit();
        self.leave_in_flight(&|transit: &Transit<'_>| {
            transit.packet.kind() != PacketKind::AppendEntriesReply || transit.last_entry() > committed.0
        });
        Ok(Report::silent())
    }

    fn is_past_too_long(&self) -> bool {
        self.world().seq().0 > limits::PAST_EVENTS
    }

    fn forget_old_events(&mut self) {
        self.witness.timeline.events.clear();
        self.witness.asides.take();
        self.created
            .drain(..self.created.len().saturating_sub(REMEMBERED));
        let (mut later, open) = (self.events.len(), &self.witness.open);
        self.events.retain(|traced| {
            later -= 1;
            later < REMEMBERED || matches!(traced.event, Event::Invoked { op, .. } if open.iter().any(|(_, other, _)| *other == op))
        });
    }

    /// After a fork, timers run only during a `wait`. Otherwise `resume` could fire one that is overdue.
    pub(super) fn hold_timers(&mut self) -> Played<()> {
        if self.fork.is_some() && self.world().steering().is_none() {
            self.give(&[self.holding()])?;
        }
        Ok(())
    }

    fn holding(&self) -> Command {
        let steering = Steering {
            holds_clients: self.holds_clients(),
            ..self.steering_of_all()
        };
        Command::Steer(Some(steering.into()))
    }

    pub(super) fn holds_clients(&self) -> bool {
        self.fork == Some(ForkKind::AfterTimes)
    }

    /// `continue` without an unfinished step: a wait without elections that lasts until nothing changes any more.
    pub(super) fn let_messages_arrive(&mut self) -> Played {
        let all = self.steering_of_all();
        self.steer(&all)?;
        let start = self.clone();
        self.run_to(self.last_arrival())?;
        self.settle(&|_| false)?;
        let time = Duration::millis((self.now - start.now).0.div_ceil(1_000)); // the result names it
        self.go_back_to(start);
        self.wait(time, Some(all))
    }

    /// Adds the client of an operation, if it did not exist at the fork.
    pub(super) fn create_client(&mut self, action: &StepAction) -> Played<()> {
        if let Some(
            &(Command::Client {
                client: ClientId(number),
                ..
            }
            | Command::Retry(ClientId(number), _)),
        ) = action.command()
            && self.fork.is_some()
            && number as usize > self.run.state().clients.len()
        {
            self.give(&[Command::Clients(number, None)])?;
        }
        Ok(())
    }
}

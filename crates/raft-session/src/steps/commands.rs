//! `isolate`, and the commands that could also have a time.

use super::player::Player;
use super::report::{Played, Report};
use raft_core::{NodeId, Note, Rule};
use raft_scenario::{
    Absence, Advice, Aside, Command, Fault, Headline, LEADER, Objection, Reason, Setting, Steering, ToldStep,
    feature_of,
};
use raft_sim::{NoEffect, Transit, isolation};
use raft_trace::{Endpoint, Event, Handling, Plan};

impl Player {
    /// The steering that loses no message.
    pub(super) fn steering_of_all(&self) -> Steering {
        let all = self.servers_where(&|_| true);
        Steering {
            among: all.clone(),
            from: all.clone(),
            to: all,
            ..Steering::default()
        }
    }

    /// An earlier partition stays, and clients reach whom they reached before.
    pub(super) fn isolate(&mut self, named: &[NodeId]) -> Played {
        let ids = self.servers_where(&|id| named.contains(&id));
        let state = self.run.state();
        let passes = |from, to| self.topology.passes(from, to);
        let commands = isolation(named, state.servers.len() as u32, &state.groups, &passes);
        if commands.is_empty() {
            return Err(Report::refused(Objection::AlreadyIsolated(ids)));
        }
        self.give(&commands)?;
        Ok(Report::done(Headline::Isolated(ids)))
    }

    pub(super) fn commands(&mut self, written: &[Command], step: &ToldStep) -> Played {
        let mut commands = Vec::new();
        for command in written {
            if command.names(Endpoint::Server(LEADER)) {
                commands.extend(command.led_by(self.leader()?));
            } else {
                commands.push(command.clone());
            }
        }
        let Some(first) = commands.first() else {
            return Err(Report::refused(Objection::IsLeader(self.leader()?)));
        };
        match first {
            Command::Client {
                client,
                operation,
                within,
                words,
                ..
            } => return self.operate(*client, operation, words.clone(), *within, step),
            Command::Annotate(..) => return self.annotate(first),
            Command::Retry(client, _) => return self.retry(*client, step),
            Command::Change { change, .. } => return self.change_members(change, step),
            Command::Procedure(procedure) => return self.procedure(*procedure, step),
            Command::Transfer(from, to) => return self.transfer(*from, *to, step),
            Command::Plan(Plan { handling, .. })
            | Command::PlanAll(Plan { handling, .. })
            | Command::Handle(handling, _) => {
                return match handling {
                    Handling::Deliver => self.deliver(&commands, step),
                    _ => self.plan(commands),
                };
            }
            Command::Fault(fault, ids) => return self.fault(*fault, ids),
            Command::Load { .. } | Command::LoadStop(_) => self.load(commands.clone())?,
            Command::End => return Ok(Report::silent()),
            Command::Say(..) => {
                self.give(&commands)?;
                return Ok(Report::silent());
            }
            // Naming a client has created it already.
            Command::Clients(count, _) if *count <= self.scenario.clients => {}
            Command::Set(_) => return self.set(commands),
            _ => self.give_with_effect(&commands)?,
        }
        Ok(Report::done(Headline::CarriedOut(commands)))
    }

    /// A server that gets new settings gives up its lease.
    fn set(&mut self, commands: Vec<Command>) -> Played {
        let holders = self.servers_where(&|id| {
            self.world()
                .lease(id)
                .is_some_and(|lease| lease.held_until() > self.now)
        });
        self.give_with_effect(&commands)?;
        for id in holders {
            if self.world().lease(id).is_none() && self.world().settings().stickiness {
                self.mention(Aside::LeaseEnds(
                    id,
                    self.world().leader() == Some(id) && self.prospects(&self.run.state()).is_confirmed(id),
                ));
            }
        }
        let is_off = |word: &&str| {
            let off = [
                Setting::PreVote(false),
                Setting::CheckQuorum(false),
                Setting::Stickiness(false),
            ];
            off.iter()
                .any(|off| off.word() == *word && self.world().settings().has(off))
        };
        let unused = match commands[0] {
            Command::Set(Setting::Rule(rule, true)) => feature_of(rule).filter(is_off),
            _ => None,
        };
        let mut report = Report::done(Headline::CarriedOut(commands));
        report.account().reasons.extend(unused.map(Reason::FeatureOff));
        report.account().advice = unused.map(Advice::Enable);
        Ok(report)
    }

    fn load(&mut self, mut commands: Vec<Command>) -> Played<()> {
        for command in &mut commands {
            match command {
                Command::Load { client, load } => {
                    // A client that never retries would not find the leader.
                    if self.world().settings().client_retry.is_none() {
                        load.via = load.via.or(self.world().leader());
                    }
                    if !self.holds_clients() {
                        self.loaded.push(*client);
                    }
                }
                Command::LoadStop(client) => self.loaded.retain(|other| other != client),
                _ => {}
            }
        }
        self.give_with_effect(&commands)
    }

    /// Fails if the commands are refused or have no effect.
    pub(super) fn give_with_effect(&mut self, commands: &[Command]) -> Played<()> {
        let since = self.events.len();
        match self.give(commands)? {
            None
            | Some(
                NoEffect::SameValue
                | NoEffect::IdleDisk(_)
                | NoEffect::Unmatched(_)
                | NoEffect::NeverMatched(_),
            ) => {}
            Some(reason) => {
                let command = Box::new(commands[0].clone());
                return Err(Report::refused(Objection::NoEffect(command, reason)));
            }
        }
        for event in &self.events[since..] {
            return Err(Report::refused(match event.event {
                Event::OrderLost { because, .. } => Objection::OrderLost(because),
                Event::Noted {
                    server,
                    note: Note::ChangeRefused { because },
                } => Objection::ChangeRefused(server, because),
                Event::Noted {
                    server,
                    note: Note::TransferRefused { because, .. },
                } => Objection::TransferRefused(server, because),
                _ => continue,
            }));
        }
        Ok(())
    }

    fn fault(&mut self, fault: Fault, named: &[NodeId]) -> Played {
        // Only a steered server takes its messages with it.
        if self.world().steering().is_none()
            && (matches!(fault, Fault::Crash | Fault::PowerOff) || fault.replaces_disk())
        {
            self.steer(&self.steering_of_all())?;
        }
        let (is_up, runs) = (|id| self.topology.is_up(id), |id| self.topology.runs(id));
        let affected = self.servers_where(&|id| {
            named.contains(&id)
                && match fault {
                    Fault::Crash => is_up(id),
                    Fault::Restart | Fault::PowerOn => !is_up(id),
                    Fault::Pause | Fault::Freeze => runs(id),
                    Fault::Resume => is_up(id) && !runs(id),
                    Fault::PowerOff | Fault::Wipe | Fault::Backup | Fault::RestoreBackup => true,
                }
        });
        if affected.is_empty() {
            let id = named[0];
            if matches!(fault, Fault::Restart | Fault::PowerOn) && self.was_just_reset(id) {
                return Err(Report::refused(Objection::Running(id)).advising(Advice::AlreadyRestarted(id)));
            }
            return Err(needless(fault, id, self.absence(id)));
        }
        let is_asked = |transit: Transit<'_>| {
            let ends = (transit.packet.from(), transit.packet.to());
            !transit.is_held
                && matches!(ends, (Endpoint::Client(_), Endpoint::Server(id)) if affected.contains(&id))
        };
        let has_requests = fault == Fault::Resume && self.world().transits().any(is_asked);
        if has_requests {
            self.steer(&Steering::default())?;
        }
        let advice = affected
            .iter()
            .find(|id| fault == Fault::PowerOff && self.has_acknowledged_early(**id))
            .map(|id| Advice::SlowSync(*id));
        if fault == Fault::Wipe
            && let Some(loss) = self.copy_on(&affected)
        {
            self.mention(loss);
        }
        let commands = vec![Command::Fault(fault, affected)];
        self.give_with_effect(&commands)?;
        // The story is about what the server answers before it hears from the others.
        if has_requests {
            self.run_to(self.last_arrival())?;
        }
        let mut report = Report::done(Headline::CarriedOut(commands));
        report.account().advice = advice;
        Ok(report)
    }

    /// Whether the latest fault of a server was one that restarts it, such as `wipe`.
    fn was_just_reset(&self, id: NodeId) -> bool {
        for timed in self.script.iter().rev() {
            match &timed.command {
                Command::Fault(fault, ids) if ids.contains(&id) => {
                    return fault.replaces_disk();
                }
                Command::Recover(ids) if ids.contains(&id) => return true,
                _ => {}
            }
        }
        false
    }

    /// Whether a server's acknowledgement of an entry that it has not synced is on its way.
    fn has_acknowledged_early(&self, id: NodeId) -> bool {
        let is_early = |transit: &Transit<'_>| {
            transit.packet.from() == Endpoint::Server(id)
                && transit.packet.kind().is_reply()
                && self
                    .world()
                    .raft(id)
                    .is_some_and(|raft| transit.last_entry() > raft.synced_index().0)
        };
        !self.enforces(Rule::SyncedAck) && self.arriving(&is_early).is_some()
    }
}

/// Why a fault does not affect this server.
fn needless(fault: Fault, id: NodeId, absence: Option<Absence>) -> Box<Report> {
    match (fault, absence) {
        (Fault::Resume, None) => Report::refused(Objection::NotPaused(id)),
        (Fault::Resume, Some(_)) => {
            Report::refused(Objection::DownNotPaused(id)).advising(Advice::Restart(id))
        }
        (Fault::Restart | Fault::PowerOn, Some(_)) => {
            Report::refused(Objection::PausedNotDown(id)).advising(Advice::Resume(id))
        }
        (_, Some(absence)) => Report::refused(Objection::AlreadyAbsent(id, absence)),
        (_, None) => Report::refused(Objection::Running(id)).advising(Advice::CrashFirst(id)),
    }
}

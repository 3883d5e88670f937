//! Carries out the commands of a scenario or a person.

use crate::World;
use crate::client::{Client, PendingOperation};
use crate::disk::difference;
use crate::environment::SettingChange;
use crate::isolation::isolation;
use crate::server::Server;
use raft_core::{Durable, Duration, NodeId};
use raft_scenario::{Command, Fault, LEADER, Link, Load, NoEffect, RegionName, Scope, Setting};
use raft_trace::{ClientId, Endpoint, Event, Order, OrderLostBecause, Packet, Reachability, Seq};
use std::sync::Arc;

impl World {
    /// Carries out a command, with the server that leads now in the place of `leader`. Returns why it had no effect, unless an event says so.
    pub(crate) fn execute(&mut self, command: &Command) -> Option<NoEffect> {
        if !command.names(Endpoint::Server(LEADER)) {
            return self.attempt(command);
        }
        let because = match self.leader() {
            Some(server) => match command.led_by(server) {
                Some(command) => return self.attempt(&command),
                None => OrderLostBecause::IsLeader { server },
            },
            None => OrderLostBecause::NoLeader,
        };
        let order = match command {
            Command::Fault(Fault::Crash | Fault::PowerOff | Fault::Pause, ids) if ids[..] == [LEADER] => {
                Order::Stop
            }
            _ => Order::Command {
                command: command.to_string().into(),
            },
        };
        self.env.record(None, Event::OrderLost { order, because });
        None
    }

    fn attempt(&mut self, command: &Command) -> Option<NoEffect> {
        let (redundant, before) = (self.why_redundant(command), self.env.recorder.events.0.len());
        self.carry_out(command);
        let last = self.env.recorder.events.0[before..].last();
        redundant.or_else(|| self.why_ignored(command, last.map(|last| &last.event)))
    }

    /// Carries out a command. A command without effect leaves no event: for example a crash of a server that is down, a
    /// cut of a link that is already cut, or a command for a server or client that does not exist. But an order that no
    /// server hears leaves one, because its author expects a result.
    #[expect(clippy::too_many_lines, reason = "one arm for each command")]
    fn carry_out(&mut self, command: &Command) {
        match command {
            Command::Fault(fault, ids) => ids.iter().for_each(|&id| self.apply_fault(*fault, id)),
            &Command::Stall(id, by) => self.stall(id, by),
            &Command::ClockJump(id, by) => self.jump_clock(id, by),
            Command::Recover(ids) => self.recover(ids),
            Command::Timeout(id) => self.time_out(*id),
            Command::Transfer(from, to) if self.has(Endpoint::Server(*to)) => {
                self.order(Some(*from), &Order::Transfer { to: *to });
            }
            Command::Transfer(..) | Command::Annotate(..) => {}
            Command::Change { change, via } => {
                self.give_way_to(change);
                let change = change.clone();
                self.order(via.or_else(|| self.leader()), &Order::Change { change });
            }
            Command::Procedure(procedure) => self.begin_procedure(*procedure),
            Command::Cancel(procedure) => self.cancel_procedure(*procedure),
            Command::Snapshot(id) => self.order(Some(*id), &Order::Snapshot),
            Command::Partition(groups) => {
                let groups: Arc<[Vec<Endpoint>]> = groups.as_slice().into();
                self.env.network.partition(groups.clone());
                self.env.record(None, Event::Partitioned { groups });
            }
            Command::Isolate(ids) => self.isolate(ids),
            Command::Heal => {
                if self.env.network.heal() {
                    self.env.record(None, Event::Healed);
                }
            }
            Command::Cut(link) => {
                let Link { from, to } = *link;
                if self.has(from) && self.has(to) && self.env.network.cut(*link) {
                    self.env.record(None, Event::LinkCut { from, to });
                }
            }
            Command::Mend(link) => {
                let Link { from, to } = *link;
                if self.env.network.mend(*link) {
                    self.env.record(None, Event::LinkMended { from, to });
                }
            }
            Command::Plan(plan) => {
                if self.has(plan.from) && self.has(plan.to) {
                    self.env.network.plan(*plan, &mut self.env.recorder);
                }
            }
            Command::PlanAll(plan) => {
                if self.has(plan.from) && self.has(plan.to) {
                    self.env.network.plan_all(*plan, &mut self.env.recorder);
                }
            }
            Command::Handle(handling, message) => {
                let copied = self.env.handle(*handling, *message);
                let copied = match copied {
                    Some(Packet::Forwarded { packet, .. }) => Some((*packet).clone()),
                    copied => copied,
                };
                if let Some(Packet::Request { from, op, .. } | Packet::Query { from, op, .. }) = copied {
                    self.clients[from.0 as usize - 1].copied(op);
                }
            }
            Command::Client { client, .. } | Command::Load { client, .. } | Command::LoadStop(client) => {
                self.instruct(*client, command);
            }
            Command::Retry(client, via) => {
                if let Some(to) = via.or_else(|| self.leader())
                    && self.has(Endpoint::Client(*client))
                    && self.has(Endpoint::Server(to))
                {
                    self.clients[client.0 as usize - 1].retry(to, &mut self.env);
                }
            }
            Command::Steer(steering) => self.steer(steering.clone()),
            Command::Servers(count, region) => self.add_servers(*count, *region),
            Command::Clients(count, region) => self.add_clients(*count, *region),
            Command::Set(setting) => self.set(setting),
            Command::Say(text, ..) => {
                self.env.said = Some(text.clone());
                self.env.record(None, Event::Said { text: text.clone() });
            }
            Command::End => self.end(),
        }
    }

    fn isolate(&mut self, ids: &[NodeId]) {
        let network = &self.env.network;
        let now = Reachability {
            groups: network.groups().clone(),
            cuts: network.cuts().iter().map(|cut| (cut.from, cut.to)).collect(),
        };
        for command in isolation(ids, self.env.servers, &now.groups, &|from, to| {
            now.passes(from, to)
        }) {
            self.carry_out(&command);
        }
    }

    /// Applies a fault to a server, or ends one.
    fn apply_fault(&mut self, fault: Fault, id: NodeId) {
        if !self.has(Endpoint::Server(id)) {
            return;
        }
        let (server, env) = (&mut self.servers[id.0 as usize - 1], &mut self.env);
        match fault {
            Fault::Crash => self.stop(id),
            Fault::PowerOff => {
                server.power_off(env);
                env.network.sender_stopped(id, &mut env.recorder);
            }
            Fault::Restart | Fault::PowerOn if !server.is_up() => self.restart(id, None),
            Fault::Wipe => {
                self.stop(id);
                self.server(id).disk.wipe();
                let wiped = self.env.record(None, Event::Wiped { server: id });
                self.restart(id, Some(wiped));
            }
            Fault::Pause if server.runs() => {
                server.pause(env);
                env.record(None, Event::Paused { server: id });
            }
            Fault::Freeze if server.runs() => {
                let frozen = env.record(None, Event::Frozen { server: id });
                server.freeze(env);
                env.record(frozen, Event::Paused { server: id });
            }
            Fault::Backup => {
                server.back_up();
                env.record(None, Event::BackedUp { server: id });
            }
            Fault::RestoreBackup => self.restore_backup(id),
            Fault::Resume if server.is_up() && !server.runs() => {
                let resumed = env.record(None, Event::Resumed { server: id });
                server.thaw(resumed, env);
                server.resume(resumed, env);
            }
            Fault::Restart | Fault::PowerOn | Fault::Pause | Fault::Freeze | Fault::Resume => {}
        }
    }

    fn stall(&mut self, id: NodeId, by: Duration) {
        if self.has(Endpoint::Server(id)) && self.server(id).is_up() {
            self.env.record(None, Event::DiskStalled { server: id, by });
            self.servers[id.0 as usize - 1].stall(by, &mut self.env);
        }
    }

    fn jump_clock(&mut self, id: NodeId, by: i64) {
        if self.has(Endpoint::Server(id)) && by != 0 {
            let jumped = self.env.record(None, Event::ClockJumped { server: id, by });
            self.servers[id.0 as usize - 1].jump_clock(by, jumped, &mut self.env);
        }
    }

    /// Starts a server with the last backup of its disk.
    fn restore_backup(&mut self, id: NodeId) {
        let Some(backup) = self.server(id).backup.clone() else {
            let command = Command::Fault(Fault::RestoreBackup, vec![id]).to_string().into();
            let order = Order::Command { command };
            let because = OrderLostBecause::NoBackup { server: id };
            self.env.record(None, Event::OrderLost { order, because });
            return;
        };
        self.stop(id);
        let write = difference(&Durable::default(), &backup);
        self.server(id).disk.replace(*backup);
        let restored = self.env.record(None, Event::BackupRestored { server: id, write });
        self.restart(id, Some(restored));
    }

    /// Ends the process of a server, if it is up.
    pub(crate) fn stop(&mut self, id: NodeId) {
        let (server, env) = (&mut self.servers[id.0 as usize - 1], &mut self.env);
        if server.is_up() {
            server.crash(env);
            env.record(None, Event::Crashed { server: id });
            env.network.sender_stopped(id, &mut env.recorder);
        }
    }

    /// Starts a server that is down.
    pub(crate) fn restart(&mut self, id: NodeId, cause: Option<Seq>) {
        let restarted = self.env.record(cause, Event::Restarted { server: id });
        self.servers[id.0 as usize - 1].start(restarted, &mut self.env);
    }

    pub(crate) fn server(&mut self, id: NodeId) -> &mut Server {
        &mut self.servers[id.0 as usize - 1]
    }

    /// Starts spare servers until there are this many.
    fn add_servers(&mut self, servers: u32, region: Option<RegionName>) {
        let (env, clients) = (&mut self.env, self.clients.len() as u32);
        let first = env.servers + 1;
        if first > servers {
            return;
        }
        env.servers = servers;
        env.network.grow(servers, clients);
        env.wakeups.grow(servers, clients);
        let added = env.record(None, Event::ServersAdded { servers });
        for id in (first..=servers).map(NodeId) {
            env.place(Endpoint::Server(id), region, added);
            let mut server = Server::new(id, *env.settings.drift.of(id), env.protocol, None);
            server.start(added, env);
            self.servers.push(server);
        }
    }

    /// Adds clients until there are this many.
    fn add_clients(&mut self, clients: u32, region: Option<RegionName>) {
        let first = self.clients.len() as u32 + 1;
        if first <= clients {
            self.clients
                .extend((first..=clients).map(ClientId).map(Client::new));
            self.env.network.grow(self.env.servers, clients);
            self.env.wakeups.grow(self.env.servers, clients);
            let added = self.env.record(None, Event::ClientsAdded { clients });
            for id in (first..=clients).map(ClientId) {
                self.env.place(Endpoint::Client(id), region, added);
            }
        }
    }

    /// Gives a client an operation or a load.
    fn instruct(&mut self, client: ClientId, command: &Command) {
        if !self.has(Endpoint::Client(client)) {
            return;
        }
        let servers = self.env.servers;
        let known = |via: Option<NodeId>| via.filter(|id| (1..=servers).contains(&id.0));
        let (client, env) = (&mut self.clients[client.0 as usize - 1], &mut self.env);
        match command {
            Command::Client {
                operation,
                via,
                within,
                words,
                ..
            } => {
                let pending = PendingOperation {
                    operation: operation.clone(),
                    via: known(*via),
                    within: *within,
                    words: words.clone(),
                };
                client.invoke(pending, None, env);
            }
            Command::Load { load, .. } => {
                let load = Load {
                    via: known(load.via),
                    ..load.clone()
                };
                client.start_load(load, env);
            }
            _ => client.stop_load(env),
        }
    }

    /// Fires a server's election timer now.
    fn time_out(&mut self, id: NodeId) {
        if self.has(Endpoint::Server(id)) {
            self.servers[id.0 as usize - 1].time_out(&mut self.env);
        }
    }

    /// Gives an order to a server, or to nobody if it was for the leader and there is none.
    fn order(&mut self, to: Option<NodeId>, order: &Order) {
        let order = order.clone();
        let because = match to {
            None => OrderLostBecause::NoLeader,
            Some(server) if !self.has(Endpoint::Server(server)) => return,
            Some(server) => match &mut self.servers[server.0 as usize - 1] {
                hears if hears.runs() => {
                    let ordered = Event::Ordered {
                        server,
                        order: order.clone(),
                    };
                    let ordered = self.env.record(None, ordered);
                    return hears.order(&order, ordered, &mut self.env);
                }
                paused if paused.is_up() => OrderLostBecause::Paused { server },
                _ => OrderLostBecause::Down { server },
            },
        };
        self.env.record(None, Event::OrderLost { order, because });
    }

    fn set(&mut self, setting: &Setting) {
        if !self.has_scope(setting.scope()) {
            return;
        }
        if *setting == Setting::Membership(true) && !self.env.settings.changes_when_applied {
            let ends = self.servers.iter().map(Server::last_change);
            self.env.appended_changes_end = ends.max().unwrap_or_default();
        }
        Arc::make_mut(&mut self.env.settings).apply(setting);
        let changed = self.env.record(
            None,
            Event::SettingChanged {
                setting: setting.to_string().into(),
            },
        );
        self.env.changes.push(SettingChange {
            seq: changed,
            at: self.env.recorder.at,
            setting: *setting,
        });
        for server in &mut self.servers {
            server.configure(changed, &mut self.env);
        }
        for client in &mut self.clients {
            client.begin_waiting(changed, &mut self.env); // the window may have grown
        }
    }

    pub(crate) fn has_scope(&self, scope: Scope) -> bool {
        match scope {
            Scope::Link(link) => self.has(link.from) && self.has(link.to),
            Scope::Server(id) => self.has(Endpoint::Server(id)),
            Scope::All | Scope::Regions(..) => true,
        }
    }

    pub(crate) fn has(&self, endpoint: Endpoint) -> bool {
        match endpoint {
            Endpoint::Server(NodeId(n)) => (1..=self.servers.len()).contains(&(n as usize)),
            Endpoint::Client(ClientId(n)) => (1..=self.clients.len()).contains(&(n as usize)),
        }
    }
}

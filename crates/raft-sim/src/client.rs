//! A client. It runs one operation at a time, or as many as the settings say, and must find the leader by itself.

use crate::environment::Environment;
use crate::load::LoadGenerator;
use crate::rotation::Rotation;
use crate::seeded_rng::Purpose;
use crate::wakeups::Wakeup;
use raft_core::{Duration, NodeId, Rule};
use raft_scenario::{Contact, Load, limits};
use raft_trace::{
    ClientId, ClientState, Endpoint, Event, Invocation, OpId, Operation, Outcome, Packet, Reply, Request,
    Seq, Text, WorldTime,
};

/// The maximum number of operations that wait behind the current one. Further operations are dropped.
const QUEUE: usize = limits::COMMANDS;

/// A client and its operations.
#[derive(Clone, Debug)]
pub(crate) struct Client {
    id: ClientId,
    /// The operations that are under way, in the order in which they began.
    running: Vec<RunningOperation>,
    /// The last operation that ended, and its outcome.
    last: Option<(Invocation, Outcome)>,
    /// Operations that wait for another one to end.
    waiting: Vec<PendingOperation>,
    /// The server that the client asked last, usually the leader. `None` before the first operation.
    contact: Option<NodeId>,
    /// Where the retries of the last operation that was given up have gone. The next operation goes on from there.
    retries: Rotation,
    /// Where operations have begun after one that had no time for a retry.
    starts: Rotation,
    /// The latest pick of `starts`. Its turn counts only when an operation begins there, because others may end before that.
    picked_start: Option<NodeId>,
    /// How many operations the client has begun.
    begun: u32,
    load: LoadGenerator,
}

/// An operation that a client has yet to begin.
#[derive(Clone, Debug)]
pub(crate) struct PendingOperation {
    pub(crate) operation: Operation,
    /// The server to ask first. `None`: as the settings say.
    pub(crate) via: Option<NodeId>,
    /// How long to try. `None`: as the settings say.
    pub(crate) within: Option<Duration>,
    /// What the author calls it.
    pub(crate) words: Option<Text>,
}

/// An operation that is under way.
#[derive(Clone, Debug)]
struct RunningOperation {
    invocation: Invocation,
    /// Tells apart the operations that are under way at once.
    number: u32,
    /// The server that was asked last.
    asked_server: NodeId,
    /// Where its retries have gone. `None` before the first retry that followed no hint.
    retries: Option<Rotation>,
    has_followed_hint: bool,
    /// See [`Request::attempt`].
    attempt: u32,
    /// Whether the client waits for an answer from that server.
    awaiting: bool,
    /// How many requests were sent, and how many of them were refused.
    asked: u32,
    refused: u32,
    /// Whether the network duplicated a request or an answer. The two counts above then do not show whether the
    /// operation can still take effect.
    doubtful: bool,
}

impl Client {
    pub(crate) fn new(id: ClientId) -> Client {
        Client {
            id,
            running: Vec::new(),
            last: None,
            waiting: Vec::new(),
            contact: None,
            retries: Rotation::default(),
            starts: Rotation::default(),
            picked_start: None,
            begun: 0,
            load: LoadGenerator::new(id),
        }
    }

    /// How many operations wait behind the current one.
    pub(crate) fn pending_operations(&self) -> u64 {
        self.waiting.len() as u64
    }

    /// The client's state for the view of the cluster.
    #[inline]
    pub(crate) fn state(&self) -> ClientState {
        ClientState {
            id: self.id,
            current: self.running.first().map(|running| running.invocation.clone()),
            others: self
                .running
                .iter()
                .skip(1)
                .map(|running| running.invocation.clone())
                .collect(),
            waiting: self.waiting.len() as u32,
            last: self.last.clone(),
        }
    }

    /// Begins an operation, or queues it if the client is busy.
    pub(crate) fn invoke(&mut self, pending: PendingOperation, cause: Option<Seq>, env: &mut Environment) {
        if self.has_room(env) {
            self.begin(pending, cause, env);
        } else if env.holds_clients
            && self.running.len() + self.waiting.len() < limits::CLIENT_WINDOW as usize
        {
            // A held client never gives up, so one open operation would block all others. They still begin in their order.
            self.waiting.push(pending);
            for pending in std::mem::take(&mut self.waiting) {
                self.begin(pending, cause, env);
            }
        } else if self.waiting.len() < QUEUE {
            let queued = Event::Queued {
                client: self.id,
                operation: pending.operation.clone(),
            };
            env.record(cause, queued);
            self.waiting.push(pending);
        }
    }

    /// Begins queued operations, oldest first, as far as there is room.
    pub(crate) fn begin_waiting(&mut self, cause: Seq, env: &mut Environment) {
        while !self.waiting.is_empty() && self.has_room(env) {
            let pending = self.waiting.remove(0);
            self.begin(pending, Some(cause), env);
        }
    }

    /// Whether another operation can begin now.
    fn has_room(&self, env: &Environment) -> bool {
        self.running.len() < env.settings.client_window as usize
    }

    /// Starts a load, replacing the previous one.
    pub(crate) fn start_load(&mut self, load: Load, env: &mut Environment) {
        self.load.set(Some(load));
        env.wakeups.stop(Wakeup::Load(self.id));
        self.on_load(None, env);
    }

    pub(crate) fn has_load(&self) -> bool {
        self.load.is_active()
    }

    /// Ends the load. The current operation continues.
    pub(crate) fn stop_load(&mut self, env: &mut Environment) {
        self.load.set(None);
        env.wakeups.stop(Wakeup::Load(self.id));
    }

    /// Begins the next operation of the load, unless the client is too busy. A load with fixed intervals skips the
    /// operation if too many are waiting. A load that waits for the previous operation does nothing while one is
    /// running; the end of that operation sets the next wakeup.
    pub(crate) fn on_load(&mut self, cause: Option<Seq>, env: &mut Environment) {
        let busy = match self.load.every() {
            Some((every, queue)) => {
                env.arm(Wakeup::Load(self.id), every, None);
                self.waiting.len() >= queue as usize
            }
            None => !self.has_room(env),
        };
        if busy {
            return;
        }
        while let Some((operation, load)) = self.load.next(env.rng) {
            let pending = PendingOperation {
                operation,
                via: load.via,
                within: load.within,
                words: None,
            };
            self.invoke(pending, cause, env);
            // At fixed intervals, one operation at a time begins. Otherwise as many as can be under way.
            if self.load.every().is_some() || !self.has_room(env) {
                return;
            }
        }
    }

    /// Processes a server's answer. `copied`: the answer is a duplicate that the network made.
    pub(crate) fn on_response(
        &mut self,
        from: NodeId,
        op: OpId,
        reply: Reply,
        copied: bool,
        cause: Seq,
        env: &mut Environment,
    ) {
        let Some(place) = self.running.iter().position(|a| a.invocation.op == op) else {
            return;
        };
        let running = &mut self.running[place];
        running.doubtful |= copied;
        let hint = match reply {
            Reply::Done { value, tag } => {
                // A follower or a stale leader can answer a read that has no log entry, so the search for the leader goes on.
                if !matches!(running.invocation.operation, Operation::Read { .. }) {
                    self.forget_search();
                }
                return self.end(place, Outcome::Ok { value, tag }, Some(cause), env);
            }
            Reply::Accepted => {
                let (value, tag) = (None, None);
                return self.end(place, Outcome::Ok { value, tag }, Some(cause), env);
            }
            Reply::Aborted => return self.end(place, Outcome::Failed, Some(cause), env),
            Reply::NotLeader { leader } => leader,
            Reply::NotCoordinator { coordinator } => Some(coordinator),
        };
        running.refused += 1;
        if !running.awaiting || running.asked_server != from {
            return; // a late answer from a server that the client no longer waits for
        }
        running.awaiting = false;
        match (hint, env.settings.client_retry) {
            (hint, None) => {
                // The next operation starts with the server that was named as leader.
                self.contact = hint.or(self.contact);
                self.give_up(place, Some(cause), env);
            }
            // A hint may be stale. If the named server does not answer, the rotation leads the client past this one.
            (Some(leader), Some(_)) => {
                running.has_followed_hint = true;
                self.ask(place, leader, cause, env);
            }
            (None, Some(retry)) => {
                let wakeup = Wakeup::Ask(self.id, self.running[place].number);
                env.arm(wakeup, Duration(retry.0 / 8), Some(cause));
            }
        }
    }

    /// Notes that the network duplicated a request of this operation.
    pub(crate) fn copied(&mut self, op: OpId) {
        if let Some(running) = self.running.iter_mut().find(|a| a.invocation.op == op) {
            running.doubtful = true;
        }
    }

    /// Asks the next server after waiting for an answer or after a refusal.
    pub(crate) fn on_ask(&mut self, number: u32, cause: Option<Seq>, env: &mut Environment) {
        if let (Some(place), Some(cause)) = (self.place_of(number), cause)
            && env.settings.client_retry.is_some()
        {
            let running = &mut self.running[place];
            let retries = running.retries.get_or_insert_with(|| self.retries.clone());
            let next = retries.pick_after(running.asked_server, false, env);
            retries.count_turn(next);
            self.ask(place, next, cause, env);
        }
    }

    /// Sends the latest open operation again, if there is one.
    pub(crate) fn retry(&mut self, to: NodeId, env: &mut Environment) {
        if let Some(latest) = self.running.last() {
            self.ask(self.running.len() - 1, to, latest.invocation.seq, env);
        }
    }

    /// The time for an operation is over.
    pub(crate) fn on_give_up(&mut self, number: u32, cause: Option<Seq>, env: &mut Environment) {
        if let Some(place) = self.place_of(number) {
            self.give_up(place, cause, env);
        }
    }

    fn place_of(&self, number: u32) -> Option<usize> {
        self.running.iter().position(|running| running.number == number)
    }

    /// Gives up an operation. It has certainly failed only if every request was refused and none was duplicated.
    fn give_up(&mut self, place: usize, cause: Option<Seq>, env: &mut Environment) {
        let running = &self.running[place];
        // Retries lead a client away from a server that does not serve it. If there was no time for one, the next operation must move on.
        let lasted = env.recorder.at - running.invocation.at;
        let has_retried = running.asked > 1 && env.settings.client_retry.is_some_and(|retry| retry < lasted);
        if !has_retried && self.contact == Some(running.asked_server) {
            let was_cut_short = running.asked > 1;
            self.picked_start = Some(self.starts.pick_after(running.asked_server, was_cut_short, env));
            self.contact = self.picked_start;
        }
        // Hints can have kept the retries from reaching all servers, so the next operation continues their rotation.
        if (has_retried || running.has_followed_hint)
            && let Some(retries) = &running.retries
        {
            self.retries.clone_from(retries);
        }
        let certain = !running.doubtful && !env.settings.forwarding && running.refused == running.asked;
        let outcome = if certain {
            Outcome::Failed
        } else {
            Outcome::Unknown
        };
        self.end(place, outcome, cause, env);
    }

    /// Gives all servers their turns back.
    fn forget_search(&mut self) {
        self.retries = Rotation::default();
        self.starts = Rotation::default();
        self.picked_start = None;
    }

    fn begin(&mut self, pending: PendingOperation, cause: Option<Seq>, env: &mut Environment) {
        let operation = match (pending.operation, env.settings.reads) {
            (Operation::Get { key }, Some(mode)) => Operation::Read { key, mode },
            (operation, _) => operation,
        };
        let op = env.next_op;
        env.next_op = OpId(op.0 + 1);
        if operation.reads() {
            env.open_reads.push(op);
        }
        if let Some(words) = pending.words {
            env.words.add(op, words);
        }
        self.begun += 1;
        let invoked = env.record(
            cause,
            Event::Invoked {
                client: self.id,
                op,
                operation: operation.clone(),
            },
        );
        let mut numbers = 0..=self.running.len() as u32; // one of them is free
        let number = numbers
            .find(|number| self.place_of(*number).is_none())
            .unwrap_or(0);
        env.arm(
            Wakeup::GiveUp(self.id, number),
            pending.within.unwrap_or(env.settings.client_timeout),
            Some(invoked),
        );
        let servers = u64::from(env.servers);
        let believed = match env.settings.contact {
            Contact::Leader => self.contact,
            Contact::Random => None,
            Contact::Nearest => self.nearest_server(env),
        };
        if pending.via.is_some() || believed.is_none() || env.settings.contact == Contact::Nearest {
            self.forget_search();
        } else if let Some(server) = self.picked_start.take()
            && believed == Some(server)
        {
            self.starts.count_turn(server);
        }
        let contact = pending.via.or(believed).unwrap_or_else(|| {
            let drawn = env.rng.below(Purpose::Contact, self.id.0, self.begun, servers);
            NodeId(drawn as u32 + 1)
        });
        self.running.push(RunningOperation {
            number,
            asked_server: contact,
            retries: None,
            has_followed_hint: false,
            invocation: Invocation {
                op,
                operation,
                seq: invoked,
                at: env.recorder.at,
            },
            attempt: 0,
            awaiting: false,
            asked: 0,
            refused: 0,
            doubtful: false,
        });
        self.ask(self.running.len() - 1, contact, invoked, env);
    }

    /// Of equally near servers, the first.
    fn nearest_server(&self, env: &Environment) -> Option<NodeId> {
        (1..=env.servers).map(NodeId).min_by_key(|server| {
            let latency = &env.settings.latency;
            latency
                .of(Endpoint::Client(self.id), Endpoint::Server(*server))
                .usual
                .min
        })
    }

    /// Sends a request to this server.
    fn ask(&mut self, place: usize, to: NodeId, cause: Seq, env: &mut Environment) {
        let running = &mut self.running[place];
        self.contact = Some(to);
        running.asked_server = to;
        running.awaiting = true;
        if env.settings.rules.enforces(Rule::ClientSession) {
            running.attempt = 0;
        } else {
            running.attempt += 1;
        }
        running.asked += 1;
        let request = running.request(self.id, to);
        // The client does not see whether the network duplicates a request between servers.
        running.doubtful |= env.send(request, cause) || env.settings.forwarding;
        if let Some(retry) = env.settings.client_retry {
            env.arm(
                Wakeup::Ask(self.id, running.number),
                retry,
                Some(running.invocation.seq),
            );
        }
    }

    fn end(&mut self, place: usize, outcome: Outcome, cause: Option<Seq>, env: &mut Environment) {
        let running = self.running.remove(place);
        env.wakeups.stop(Wakeup::Ask(self.id, running.number));
        env.wakeups.stop(Wakeup::GiveUp(self.id, running.number));
        let op = running.invocation.op;
        env.open_reads.retain(|open| *open != op);
        let returned = env.record(
            cause,
            Event::Returned {
                client: self.id,
                op,
                outcome: outcome.clone(),
            },
        );
        let now = env.recorder.at;
        let due = self.load.after(running.invocation.at, now);
        self.last = Some((running.invocation, outcome));
        if !self.waiting.is_empty() {
            self.begin_waiting(returned, env);
        } else if let Some(due) =
            due.filter(|due| self.running.is_empty() || !is_due_before(*due, self.id, env))
        {
            env.arm(Wakeup::Load(self.id), due - now, Some(returned));
        }
    }
}

impl RunningOperation {
    fn request(&self, from: ClientId, to: NodeId) -> Packet {
        let op = self.invocation.op;
        match self.invocation.operation.clone() {
            Operation::Read { key, mode } => Packet::Query {
                from,
                to,
                op,
                key,
                mode,
            },
            operation => {
                let request = Request {
                    client: from.session(self.number),
                    op,
                    attempt: self.attempt,
                    operation,
                };
                Packet::Request {
                    from,
                    to,
                    op,
                    command: request.encode(),
                }
            }
        }
    }
}

/// Whether the next operation of the client's load begins before this time anyway.
fn is_due_before(due: WorldTime, id: ClientId, env: &Environment) -> bool {
    env.wakeups
        .get(Wakeup::Load(id))
        .is_some_and(|armed| armed.due <= due)
}

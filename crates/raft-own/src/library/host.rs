//! Stands between one world and an adapter. It turns what happens into events, and what the adapter answers into the lines of a trace.

use super::adapter::Adapter;
use super::answer::{Answer, Disk, LibraryState, Sending};
use super::connections::{Connections, Place};
use super::delivery::Transit;
use super::error::AdapterError;
use super::event::AdapterEvent;
use raft_core::{Command, Instant, NodeId, Role, Term};
use raft_import::{Activity, SimulatedLine};
use raft_sim::{Library, Reaction, Stimulus};
use raft_trace::{ClientId, EnvelopeId, OpId, WorldTime};
use serde_json::value::RawValue;
use std::cell::RefCell;
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::mem;
use std::sync::Arc;

/// More events than this for each server within one election timeout are a flood.
const FLOOD: u64 = 2_000;

/// A write that takes more election timeouts than this is a fault. Shorter ones leave enough time to commit, and show as late messages.
const STALL: u64 = 4;

type Asker = (ClientId, OpId);

#[derive(Debug)]
pub(super) struct Host {
    pub(super) adapter: Adapter,
    seed: u64,
    servers: Vec<ServerRecord>,
    /// What is in each envelope.
    messages: Vec<Message>,
    pub(super) connections: Connections,
    /// The trace so far.
    pub(super) lines: Vec<SimulatedLine>,
    /// For the number of each line with a state: the position of the exchange behind it.
    origins: BTreeMap<u32, usize>,
    /// Each event with its answer.
    pub(super) exchanges: Vec<(String, String)>,
    /// An election timeout of the run, and how many events it has had.
    window: (u64, u64),
    /// The commands that clients have sent.
    pub(super) commands: BTreeSet<String>,
    /// The servers that have got a command since the driver last looked.
    pub(super) asked: Vec<NodeId>,
    /// When a server last had to wait for its disk: to show its first state, or in a stall.
    pub(super) last_wait: WorldTime,
    /// Whether a server has started since the driver last looked.
    pub(super) has_start: bool,
    /// What has ended the run.
    pub(super) error: Option<AdapterError>,
}

#[derive(Debug, Default)]
struct ServerRecord {
    starts: u64,
    /// Whether its next state is the first one since its start.
    is_new: bool,
    /// What its reactions will make known when their writes are on disk, each with its time. The oldest is first.
    waiting: VecDeque<(WorldTime, Vec<News>)>,
    /// The writes that it has not acknowledged, by their command, each with the index of its entry if it has one.
    writes: BTreeMap<String, (Asker, Option<u64>)>,
    /// All reads that it has got. One that it has answered has no client any more.
    reads: BTreeMap<OpId, Option<Asker>>,
    commit: u64,
    leads: bool,
    term: Term,
    /// How many of its writes since its start are on disk.
    synced: u64,
    /// When it issued the oldest of these that no `Synced` has reported.
    unreported_sync: Option<WorldTime>,
}

#[derive(Debug)]
enum News {
    State {
        /// The state as the adapter wrote it.
        json: Box<RawValue>,
        state: LibraryState,
        /// The position of its exchange.
        exchange: usize,
    },
    /// A write that was issued at this time, if the adapter wants `Synced`.
    Written(WorldTime),
    Sent(EnvelopeId),
    Read(OpId, u64),
}

#[derive(Debug)]
struct Message {
    link: (NodeId, NodeId),
    label: String,
    body: Arc<RawValue>,
    place: Place,
    transit: Transit,
}

/// One call of the world. It can be several events for the adapter.
struct Call {
    server: NodeId,
    at: WorldTime,
    /// Since when its messages have waited. That is before `at` if the library itself has held them back for a write.
    began: WorldTime,
    now_ms: u64,
    reaction: Reaction,
    write: Disk,
    news: Vec<News>,
}

/// The host as the world sees it.
#[derive(Debug)]
pub(super) struct Shared(pub(super) RefCell<Host>);

impl Library for Shared {
    fn call(&self, server: NodeId, at: WorldTime, now: Instant, stimulus: Stimulus<'_>) -> Reaction {
        let mut host = self.0.borrow_mut();
        let mut call = Call {
            server,
            at,
            began: at,
            now_ms: now.0 / 1_000,
            reaction: Reaction::default(),
            write: Disk::new(),
            news: Vec::new(),
        };
        if host.error.is_none() {
            host.error = host.call(&mut call, stimulus).err();
        }
        host.server(server).waiting.push_back((at, call.news));
        let write = (!call.write.is_empty()).then(|| serde_json::to_vec(&call.write).unwrap_or_default());
        Reaction {
            write: write.map(|json| Command::new(&json)),
            ..call.reaction
        }
    }

    fn confirm(&self, server: NodeId, at: WorldTime) -> Vec<Asker> {
        let mut host = self.0.borrow_mut();
        let (since, all) = host.server(server).waiting.pop_front().unwrap_or_default();
        if host.server(server).is_new || host.is_stall(since, at) {
            host.last_wait = at;
        }
        all.into_iter()
            .flat_map(|news| host.make_known(server, at, news))
            .collect()
    }
}

impl Host {
    pub(super) fn new(adapter: Adapter, servers: u32, seed: u64) -> Host {
        Host {
            adapter,
            seed,
            servers: (0..servers).map(|_| ServerRecord::default()).collect(),
            messages: Vec::new(),
            connections: Connections::default(),
            lines: Vec::new(),
            origins: BTreeMap::new(),
            exchanges: Vec::new(),
            window: (0, 0),
            commands: BTreeSet::new(),
            asked: Vec::new(),
            last_wait: WorldTime(0),
            has_start: false,
            error: None,
        }
    }

    fn server(&mut self, id: NodeId) -> &mut ServerRecord {
        &mut self.servers[id.0 as usize - 1]
    }

    /// The commit index of each server, as far as it is known.
    pub(super) fn commits(&self) -> impl Iterator<Item = u64> {
        self.servers.iter().map(|server| server.commit)
    }

    /// The same for one server.
    pub(super) fn commit_of(&self, id: NodeId) -> u64 {
        self.servers[id.0 as usize - 1].commit
    }

    pub(super) fn leads(&self, id: NodeId) -> bool {
        self.servers[id.0 as usize - 1].leads
    }

    pub(super) fn term_of(&self, id: NodeId) -> Term {
        self.servers[id.0 as usize - 1].term
    }

    /// The link and the journey of each message.
    pub(super) fn transits(&self) -> impl Iterator<Item = ((NodeId, NodeId), Transit)> {
        self.messages
            .iter()
            .map(|message| (message.link, message.transit))
    }

    /// Whether a server has been waiting for its disk for long.
    pub(super) fn has_stalled_disk(&self, id: NodeId, now: WorldTime) -> bool {
        let oldest = self.servers[id.0 as usize - 1].waiting.front();
        oldest.is_some_and(|(since, _)| self.is_stall(*since, now))
    }

    fn is_stall(&self, since: WorldTime, now: WorldTime) -> bool {
        (now - since).0 > STALL * self.adapter.election_timeout.0
    }

    /// What is in each envelope.
    pub(super) fn bodies(&self) -> Vec<Arc<RawValue>> {
        (self.messages.iter())
            .map(|message| Arc::clone(&message.body))
            .collect()
    }

    /// The time of a line of the trace. The first line has number 1.
    pub(super) fn time_of(&self, line: u32) -> WorldTime {
        self.lines[line as usize - 1].at
    }

    /// The event and the answer behind a line of the trace, if it is a state.
    pub(super) fn origin_of(&self, line: u32) -> (&str, &str) {
        let exchange = self
            .origins
            .get(&line)
            .and_then(|place| self.exchanges.get(*place));
        exchange.map_or(("", ""), |(event, answer)| (event, answer))
    }

    /// The network has lost the message in this envelope.
    pub(super) fn lose(&mut self, id: EnvelopeId) {
        let Message { link, place, .. } = self.messages[id.0 as usize];
        self.connections.lose(link, place);
    }

    fn peers(&self, of: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.servers.len() as u32)
            .map(NodeId)
            .filter(move |id| *id != of)
    }

    fn call(&mut self, call: &mut Call, stimulus: Stimulus<'_>) -> Result<(), AdapterError> {
        let me = call.server;
        if matches!(stimulus, Stimulus::Synced) {
            let Some(issued) = self.server(me).unreported_sync.take() else {
                return Ok(());
            };
            call.began = issued;
        }
        if self.adapter.is_ordered && !matches!(stimulus, Stimulus::Start(_)) {
            for peer in self.peers(me) {
                while let Some(is_up) = self.connections.news(me, peer) {
                    self.tell(call, AdapterEvent::Link { peer, is_up })?;
                }
            }
        }
        match stimulus {
            Stimulus::Start(writes) => self.start(call, writes),
            Stimulus::Tick => self.tell(call, AdapterEvent::Tick),
            Stimulus::Snapshot => self.tell(call, AdapterEvent::Snapshot),
            Stimulus::Synced => {
                let writes = self.server(me).synced;
                self.tell(call, AdapterEvent::Synced(writes))
            }
            Stimulus::Message(id) => self.deliver(call, id),
            Stimulus::Command(asker, command) => {
                let command = text_of(command);
                self.server(me)
                    .writes
                    .entry(command.clone())
                    .or_insert((asker, None));
                self.asked.push(me);
                self.commands.insert(command.clone());
                self.tell(call, AdapterEvent::Command(&command))
            }
            Stimulus::Read(asker @ (_, read)) => {
                // A read that is tried again must see only what its first try had to.
                if let Entry::Vacant(new) = self.server(me).reads.entry(read) {
                    new.insert(Some(asker));
                    self.note(me, call.at, Activity::BeginsRead(read));
                }
                self.tell(call, AdapterEvent::Read(read))
            }
        }
    }

    fn start(&mut self, call: &mut Call, writes: &[Command]) -> Result<(), AdapterError> {
        let (me, seed) = (call.server, self.seed);
        self.peers(me).for_each(|peer| self.connections.start(me, peer));
        self.has_start = true;
        let server = self.server(me);
        (server.is_new, server.starts) = (true, server.starts + 1);
        server.waiting.clear();
        server.writes.clear();
        server.synced = 0;
        // Each start has its own seed. It fits the integers of every language.
        let mixed = (seed ^ u64::from(me.0) << 40 ^ server.starts << 48).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        let parsed = |write: &Command| serde_json::from_slice::<Disk>(write.as_bytes()).unwrap_or_default();
        let mut disk: Disk = writes.iter().flat_map(parsed).collect();
        disk.retain(|_, value| value.get() != "null");
        let (servers, seed, disk) = (self.servers.len() as u32, mixed >> 33, &disk);
        self.tell(call, AdapterEvent::Start { servers, seed, disk })
    }

    fn deliver(&mut self, call: &mut Call, id: EnvelopeId) -> Result<(), AdapterError> {
        let Message { link, place, .. } = self.messages[id.0 as usize];
        let due = match self.adapter.is_ordered {
            true => self.connections.arrive(link, place, id),
            false => vec![id],
        };
        for id in due {
            let Message {
                label, body, transit, ..
            } = &mut self.messages[id.0 as usize];
            transit.received.get_or_insert(call.at);
            let (from, label, body) = (link.0, label.clone(), Arc::clone(body));
            self.note(call.server, call.at, Activity::Receives { from, label, id });
            self.tell(call, AdapterEvent::Message { from, body: &body })?;
        }
        Ok(())
    }

    /// Tells the adapter one event, and adds its answer to the call.
    fn tell(&mut self, call: &mut Call, event: AdapterEvent<'_>) -> Result<(), AdapterError> {
        let needs_state = matches!(event, AdapterEvent::Start { .. });
        let event = event.line(call.server, call.now_ms);
        let window = call.at.0 / self.adapter.election_timeout.0;
        self.window = (
            window,
            if self.window.0 == window {
                self.window.1 + 1
            } else {
                1
            },
        );
        if self.window.1 > FLOOD * self.servers.len() as u64 {
            return Err(AdapterError::Flood {
                event,
                events: self.window.1 - 1,
            });
        }
        let (line, answer) = self.adapter.ask(call.server, &event)?;
        let taken = match answer.state {
            None if needs_state => Err("the answer to Start needs a state".into()),
            _ => self.take(call, answer),
        };
        let taken = taken.map_err(|why| AdapterError::nonsense(why, &event, &line));
        self.exchanges.push((event, line));
        taken
    }

    fn take(&mut self, call: &mut Call, answer: Answer) -> Result<(), String> {
        let me = call.server;
        let write = answer.write.unwrap_or_default();
        if self.adapter.wants_synced && !write.is_empty() {
            call.news.push(News::Written(call.at));
        }
        call.write.extend(write);
        if let Some(wake) = answer.wake.map(u64::from) {
            if wake <= call.now_ms {
                return Err("wake must be later than now".into());
            }
            call.reaction.wake = Some(Instant(wake * 1_000));
        }
        if let Some(json) = answer.state {
            if !json.get().starts_with('{') {
                return Err("state must be an object with term, role, commit and log".into());
            }
            let state: LibraryState =
                serde_json::from_str(json.get()).map_err(|error| format!("state: {error}"))?;
            let standing @ (role, term) = state.standing();
            call.reaction.standing = Some(standing);
            self.server(me).leads = role == Role::Leader;
            self.server(me).term = term;
            let exchange = self.exchanges.len();
            call.news.push(News::State {
                json,
                state,
                exchange,
            });
        }
        let mut send = answer.send.unwrap_or_default();
        send.sort_by_key(|message| message.to);
        for Sending { to, label, body } in send {
            let to = self
                .peers(me)
                .find(|peer| peer.0 == to)
                .ok_or(format!("send: there is no other server {to}"))?;
            let place = if self.adapter.is_ordered {
                self.connections.send(me, to)
            } else {
                Some(Place::default())
            };
            let Some(place) = place else { continue };
            let id = EnvelopeId(self.messages.len() as u32); // memory has room for fewer
            self.messages.push(Message {
                link: (me, to),
                label,
                body: body.into(),
                place,
                transit: Transit {
                    began: call.began,
                    received: None,
                },
            });
            call.reaction.send.push((to, id));
            call.news.push(News::Sent(id));
        }
        for (read, index) in answer.reads.unwrap_or_default() {
            let number = read.as_u64().or_else(|| read.as_str()?.parse().ok());
            let known = number
                .and_then(|number| number.try_into().ok().map(OpId))
                .filter(|number| self.server(me).reads.contains_key(number));
            call.news.push(News::Read(
                known.ok_or(format!("reads: {me} has not received read {read}"))?,
                index,
            ));
        }
        Ok(())
    }

    /// Adds a line to the trace.
    fn note(&mut self, server: NodeId, at: WorldTime, activity: Activity) {
        self.lines.push(SimulatedLine { at, server, activity });
    }

    /// Returns the clients that get an answer.
    fn make_known(&mut self, me: NodeId, at: WorldTime, news: News) -> Vec<Asker> {
        match news {
            News::Written(issued) => {
                self.server(me).synced += 1;
                self.server(me).unreported_sync.get_or_insert(issued);
                Vec::new()
            }
            News::Sent(id) => {
                let Message { link, label, .. } = &self.messages[id.0 as usize];
                let (to, label) = (link.1, label.clone());
                self.note(me, at, Activity::Sends { to, label, id });
                Vec::new()
            }
            News::Read(read, index) => {
                let asker = self.server(me).reads.get_mut(&read).and_then(Option::take);
                if asker.is_some() {
                    self.note(me, at, Activity::AnswersRead { read, index });
                }
                Vec::from_iter(asker)
            }
            News::State {
                json,
                state,
                exchange,
            } => {
                let is_first = mem::take(&mut self.server(me).is_new);
                self.note(
                    me,
                    at,
                    Activity::Reports {
                        state: json,
                        is_first,
                    },
                );
                self.origins.insert(self.lines.len() as u32, exchange);
                let done = self.server(me).follow(&state);
                if let Some(last) = done.iter().map(|(_, index)| *index).max() {
                    self.note(me, at, Activity::Acknowledges(last));
                }
                done.into_iter().map(|(asker, _)| asker).collect()
            }
        }
    }
}

impl ServerRecord {
    /// Returns the writes that this state shows to be committed, each with its index.
    fn follow(&mut self, state: &LibraryState) -> Vec<(Asker, u64)> {
        self.commit = state.commit;
        if !self.writes.is_empty()
            && let Some((first, commands)) = state.commands()
        {
            // Only `from` says that earlier entries stay. A snapshot may have replaced them by others.
            let stays = |index: &u64| {
                state.from.is_some_and(|from| *index < from)
                    && state.base.is_none_or(|(base, _)| *index > base)
            };
            self.writes
                .values_mut()
                .for_each(|(_, index)| *index = index.filter(stays));
            for (index, command) in (first..).zip(&commands) {
                if let Some((_, known)) = command.as_str().and_then(|command| self.writes.get_mut(command)) {
                    known.get_or_insert(index);
                }
            }
        }
        let mut done = Vec::new();
        self.writes.retain(|_, (asker, index)| {
            let committed = index.filter(|index| *index <= state.commit);
            done.extend(committed.map(|index| (*asker, index)));
            committed.is_none()
        });
        done
    }
}

/// `put x=1 (C1.7)`. The operation comes first, because a log shows only the beginning.
fn text_of(command: &Command) -> String {
    let text = String::from_utf8_lossy(command.as_bytes());
    let (session, operation) = text.split_once(' ').unwrap_or(("", &text));
    format!("{operation} ({session})")
}

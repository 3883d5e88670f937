//! The cluster as a state machine: which steps are possible in a state, and where each of them leads.

mod checks;

use crate::bounds::{Bounds, TransitionKind, UNLIMITED};
use crate::permute::sorted_ids;
use crate::properties::{self, Committed, Violated};
use crate::server::{AfterEvent, ModelServer, ServerEvent};
use crate::state::{MAX_MESSAGES, MAX_SERVERS, ModelState, NONE};
use crate::symmetry::{Permutations, SymmetryTable};
use crate::tables::Interner;
use raft_core::{Body, Change, Command, Config, Input, ProposalId, Raft, ReadMode, Role, Timer};

/// One step of the cluster.
pub(crate) struct Transition {
    pub(crate) kind: TransitionKind,
    /// The place of the server that takes the step. If a message is lost or duplicated, the place of its receiver.
    pub(crate) place: u8,
    /// The number of the event in the model's table. If a message is lost or duplicated, the event that would deliver it.
    pub(crate) event: u32,
    /// The state after the step.
    pub(crate) state: ModelState,
    /// The property that the step violates.
    pub(crate) violated: Option<Violated>,
}

/// The effect of one event on one server.
#[derive(Clone, Copy)]
struct ServerStep {
    /// The number of the server after the event.
    server: u32,
    /// The messages that it sent: a range in `Model::sent`.
    sent: (u32, u32),
    became_leader: bool,
    log_changed: bool,
    committed: bool,
    received_append: bool,
    answered_read: Option<u8>,
    violated: Option<Violated>,
}

/// The facts about a server that every step needs.
#[derive(Clone, Copy)]
struct Summary {
    is_leader: bool,
    knows_leader: bool,
    has_unsynced_writes: bool,
    held: usize,
    term: u64,
    can_compact: bool,
}

/// The rules of the cluster, and every server, message and event that the search has met, each with a number.
pub(crate) struct Model {
    bounds: Bounds,
    permutations: Permutations,
    events: SymmetryTable<ServerEvent>,
    /// For each event that delivers a message, the places of its sender and receiver: 8 × sender + receiver.
    links: Vec<u8>,
    servers: SymmetryTable<ModelServer>,
    /// One summary per server.
    summaries: Vec<Summary>,
    /// The pairs of server and event that the core has computed. `server_steps` has the result of each.
    computed: Interner<(u32, u32)>,
    server_steps: Vec<ServerStep>,
    sent: Vec<u32>,
    committed: SymmetryTable<Committed>,
    timeout: u32,
    heartbeat: u32,
    sync: u32,
    crash: u32,
    proposals: Vec<u32>,
    transfers: Vec<u32>,
    changes: Vec<u32>,
}

impl Model {
    pub(crate) fn new(bounds: Bounds) -> Model {
        bounds.validate();
        let permutations = Permutations::new(bounds.servers as usize, bounds.symmetry);
        let mut model = Model {
            events: SymmetryTable::new(&permutations),
            links: Vec::new(),
            servers: SymmetryTable::new(&permutations),
            summaries: Vec::new(),
            computed: Interner::new(),
            server_steps: Vec::new(),
            sent: Vec::new(),
            committed: SymmetryTable::new(&permutations),
            timeout: NONE,
            heartbeat: NONE,
            sync: NONE,
            crash: NONE,
            proposals: Vec::new(),
            transfers: Vec::new(),
            changes: Vec::new(),
            bounds,
            permutations,
        };
        model.timeout = model.add_event(ServerEvent::Input(Input::TimerFired(Timer::Election)));
        model.heartbeat = model.add_event(ServerEvent::Input(Input::TimerFired(Timer::Heartbeat)));
        model.sync = model.add_event(ServerEvent::Sync);
        model.crash = model.add_event(ServerEvent::Crash);
        for n in 1..=model.bounds.entries {
            let command = Command::new(&[b'0' + n]);
            let id = ProposalId(n.into());
            let proposal = model.add_event(ServerEvent::Input(Input::Propose { id, command }));
            model.proposals.push(proposal);
        }
        for to in model.bounds.ids() {
            let transfer = model.add_event(ServerEvent::Input(Input::TransferLeadership { to }));
            model.transfers.push(transfer);
        }
        for change in changes(&model.bounds) {
            let id = ProposalId(0);
            let change = model.add_event(ServerEvent::Input(Input::ChangeMembership { id, change }));
            model.changes.push(change);
        }
        model
    }

    /// The state in which every server has just started for the first time.
    pub(crate) fn initial_state(&mut self) -> ModelState {
        let mut servers = Vec::new();
        for id in self.bounds.ids() {
            let mut images = Vec::with_capacity(self.permutations.len());
            for p in 0..self.permutations.len() {
                let new_id = |id| self.permutations.new_id(p, id);
                let config = Config {
                    voters: sorted_ids(self.bounds.voters(), &new_id),
                    ..self.bounds.config.clone()
                };
                images.push(self.add_server(ModelServer::new(new_id(id), config)));
            }
            self.servers.set_images(&images, &self.permutations);
            servers.push(images[0]);
        }
        let mut state = ModelState {
            servers: [NONE; MAX_SERVERS],
            messages: [NONE; MAX_MESSAGES],
            committed: self.committed.add(Committed::new(), &self.permutations),
            leaders: 0,
            unasked: 0,
            budget: self.bounds.budget(),
        };
        state.servers[..servers.len()].copy_from_slice(&servers);
        state
    }

    pub(crate) fn event(&self, number: u32) -> &ServerEvent {
        self.events.get(number)
    }

    /// The number of distinct servers.
    pub(crate) fn server_count(&self) -> u32 {
        self.servers.len()
    }

    /// The number of distinct steps of a single server.
    pub(crate) fn server_step_count(&self) -> u32 {
        self.computed.len()
    }

    /// Adds every possible step from this state to `steps`.
    pub(crate) fn steps_from(&mut self, state: &ModelState, steps: &mut Vec<Transition>) {
        for place in 0..self.bounds.servers as usize {
            let summary = self.summaries[state.servers[place] as usize];
            if !summary.is_leader && summary.term < self.bounds.max_term {
                self.try_step(state, TransitionKind::Timeout, place, self.timeout, steps);
            }
            if summary.is_leader {
                self.try_step(state, TransitionKind::Heartbeat, place, self.heartbeat, steps);
                let left = state.budget[TransitionKind::Propose as usize] as usize;
                if let Some(next) = self.proposals.len().checked_sub(left)
                    && let Some(proposal) = self.proposals.get(next)
                {
                    self.try_step(state, TransitionKind::Propose, place, *proposal, steps);
                }
            }
            if summary.is_leader && state.budget[TransitionKind::Transfer as usize] > 0 {
                self.try_effective(
                    state,
                    TransitionKind::Transfer,
                    place,
                    |model| &model.transfers,
                    steps,
                );
            }
            if summary.is_leader && state.budget[TransitionKind::Change as usize] > 0 {
                self.try_effective(
                    state,
                    TransitionKind::Change,
                    place,
                    |model| &model.changes,
                    steps,
                );
            }
            if summary.can_compact && state.budget[TransitionKind::Compact as usize] > 0 {
                let event = self.compaction(state.servers[place]);
                self.try_step(state, TransitionKind::Compact, place, event, steps);
            }
            if summary.knows_leader && state.budget[TransitionKind::Read as usize] > 0 {
                let event = self.next_read(state);
                let unasked = (1 << self.bounds.servers) - 1;
                self.try_step(
                    &ModelState { unasked, ..*state },
                    TransitionKind::Read,
                    place,
                    event,
                    steps,
                );
            }
            if summary.has_unsynced_writes {
                self.try_step(state, TransitionKind::Sync, place, self.sync, steps);
            }
            self.try_step(state, TransitionKind::Crash, place, self.crash, steps);
        }
        for place in 0..state.message_count() {
            self.steps_of_message(state, place, steps);
        }
    }

    /// Tries those events that change the server. An event without effect would only use up the budget.
    fn try_effective(
        &mut self,
        state: &ModelState,
        kind: TransitionKind,
        place: usize,
        events: impl Fn(&Model) -> &[u32],
        steps: &mut Vec<Transition>,
    ) {
        for i in 0..events(self).len() {
            let event = events(self)[i];
            if self.server_step(state.servers[place], event).server != state.servers[place] {
                self.try_step(state, kind, place, event, steps);
            }
        }
    }

    /// The event in which this server takes a snapshot of all its committed entries.
    fn compaction(&mut self, server: u32) -> u32 {
        let index = self.servers.get(server).raft.commit_index();
        let data = [].into();
        self.add_event(ServerEvent::Input(Input::Compact { index, data }))
    }

    /// The event in which a client begins a read in this state.
    fn next_read(&mut self, state: &ModelState) -> u32 {
        let left = state.budget[TransitionKind::Read as usize] - 1;
        let id = properties::read_id(left, self.committed.get(state.committed));
        let mode = ReadMode::ReadIndex;
        self.add_event(ServerEvent::Input(Input::Read { id, mode }))
    }

    /// Tries to deliver, lose and duplicate a message. Of equal messages, only the first is tried. Without reordering, only the first
    /// message of each link is.
    fn steps_of_message(&mut self, state: &ModelState, place: usize, steps: &mut Vec<Transition>) {
        let message = state.messages[place];
        if let Some(before) = place.checked_sub(1).map(|p| state.messages[p])
            && (before == message
                || !self.bounds.reorder && self.links[before as usize] == self.links[message as usize])
        {
            return;
        }
        let mut without = *state;
        without.remove_message(place);
        let to = self.links[message as usize] as usize & 7;
        self.try_step(&without, TransitionKind::Deliver, to, message, steps);
        self.try_step(&without, TransitionKind::Drop, to, message, steps);
        self.try_step(state, TransitionKind::Duplicate, to, message, steps);
    }

    /// Adds this step to `steps` if its budget and the bounds allow it.
    fn try_step(
        &mut self,
        state: &ModelState,
        kind: TransitionKind,
        place: usize,
        event: u32,
        steps: &mut Vec<Transition>,
    ) {
        let mut next = *state;
        let budget = &mut next.budget[kind as usize];
        if *budget == 0 {
            return;
        }
        if *budget != UNLIMITED {
            *budget -= 1;
        }
        let mut violated = None;
        let mut within_bounds = true;
        match kind {
            TransitionKind::Drop => {}
            TransitionKind::Duplicate => within_bounds = self.send(&mut next, event),
            _ => {
                let step = self.server_step(state.servers[place], event);
                next.servers[place] = step.server;
                let mut sent = step.sent.0..step.sent.1;
                within_bounds = self.summaries[step.server as usize].term <= self.bounds.max_term
                    && sent.all(|message| self.send(&mut next, self.sent[message as usize]));
                if within_bounds {
                    violated = self.check(state, &mut next, place, step);
                }
            }
        }
        let messages = next.message_count() + self.held(&next);
        if !within_bounds || messages > self.bounds.messages as usize {
            return;
        }
        steps.push(Transition {
            kind,
            place: place as u8,
            event,
            state: next,
            violated,
        });
    }

    /// The number of messages that wait until a write is durable.
    fn held(&self, state: &ModelState) -> usize {
        let servers = &state.servers[..self.bounds.servers as usize];
        servers
            .iter()
            .map(|server| self.summaries[*server as usize].held)
            .sum()
    }

    /// Adds a message to those in flight. Returns false if there is no room for it.
    fn send(&self, state: &mut ModelState, message: u32) -> bool {
        let count = state.message_count();
        if count == MAX_MESSAGES {
            return false;
        }
        state.messages[count] = message;
        self.sort_last(&mut state.messages, count);
        true
    }

    /// Moves the message at `place` to its position among the messages before it, which are sorted. Messages are sorted by link; with
    /// reordering also by number, so that equal sets of messages are equal lists.
    fn sort_last(&self, messages: &mut [u32; MAX_MESSAGES], place: usize) {
        let key = |message: u32| {
            let link = u64::from(self.links[message as usize]) << 32;
            if self.bounds.reorder {
                link | u64::from(message)
            } else {
                link
            }
        };
        let mut place = place;
        while place > 0 && key(messages[place - 1]) > key(messages[place]) {
            messages.swap(place - 1, place);
            place -= 1;
        }
    }

    /// The smallest permutation of a state. It represents all of them.
    pub(crate) fn canonical(&self, state: &ModelState) -> ModelState {
        let mut smallest = state.servers;
        let mut same = 1_u128; // a bit for each permutation that gives the smallest servers
        for number in 1..self.permutations.len() {
            let servers = self.permuted_servers(state, number);
            if servers < smallest {
                smallest = servers;
                same = 0;
            }
            if servers == smallest {
                same |= 1 << number;
            }
        }
        let mut best: Option<ModelState> = None;
        while same != 0 {
            let number = same.trailing_zeros() as usize;
            same &= same - 1;
            let permuted = self.permuted(state, smallest, number);
            best = Some(best.map_or(permuted, |best| best.min(permuted)));
        }
        best.expect("at least one permutation gives the smallest servers")
    }

    /// Every permutation of a state.
    #[cfg(test)]
    pub(crate) fn permutations_of(&self, state: &ModelState) -> impl Iterator<Item = ModelState> {
        (0..self.permutations.len())
            .map(|number| self.permuted(state, self.permuted_servers(state, number), number))
    }

    fn permuted_servers(&self, state: &ModelState, number: usize) -> [u32; MAX_SERVERS] {
        let permutation = self.permutations.get(number);
        let mut servers = [NONE; MAX_SERVERS];
        for (place, server) in state
            .servers
            .iter()
            .enumerate()
            .take(self.bounds.servers as usize)
        {
            servers[usize::from(permutation[place])] = self.servers.image(*server, number);
        }
        servers
    }

    /// The state under this permutation. `servers` are its servers, which the caller has permuted already.
    fn permuted(&self, state: &ModelState, servers: [u32; MAX_SERVERS], number: usize) -> ModelState {
        if number == 0 {
            return *state;
        }
        let permutation = self.permutations.get(number);
        let mut permuted = ModelState {
            servers,
            leaders: 0,
            unasked: 0,
            messages: [NONE; MAX_MESSAGES],
            committed: self.committed.image(state.committed, number),
            ..*state
        };
        for (place, message) in state.messages.iter().take_while(|m| **m != NONE).enumerate() {
            permuted.messages[place] = self.events.image(*message, number);
            self.sort_last(&mut permuted.messages, place);
        }
        for (place, image) in permutation.iter().enumerate() {
            permuted.unasked |= (state.unasked >> place & 1) << image;
        }
        for term in 1..=self.bounds.max_term {
            if let Some(place) = state.leader_of(term) {
                permuted.set_leader(term, permutation[place] as usize);
            }
        }
        permuted
    }

    /// The effect of an event on a server, computed at most once.
    fn server_step(&mut self, server: u32, event: u32) -> ServerStep {
        if let Some(number) = self.computed.find(&(server, event)) {
            return self.server_steps[number as usize];
        }
        let known = self.servers.len();
        let step = self.compute(server, event);
        if step.server >= known || cfg!(debug_assertions) {
            // The images of the new server are the results of the permuted event on the images of the old server.
            let mut images = Vec::with_capacity(self.permutations.len());
            for p in 0..self.permutations.len() {
                let image = self.compute(self.servers.image(server, p), self.events.image(event, p));
                images.push(image.server);
            }
            self.servers.set_images(&images, &self.permutations);
        }
        step
    }

    /// Gives the event to the core, unless it has computed this step before.
    fn compute(&mut self, server: u32, event: u32) -> ServerStep {
        if let Some(number) = self.computed.find(&(server, event)) {
            return self.server_steps[number as usize];
        }
        let AfterEvent {
            server: next,
            sent,
            answered_read,
            violated,
        } = self
            .servers
            .get(server)
            .after(self.events.get(event), self.bounds.instant_disk);
        let (old, new) = (&self.servers.get(server).raft, &next.raft);
        let is_leader = |raft: &Raft| raft.role() == Role::Leader;
        let mut step = ServerStep {
            server: NONE,
            sent: (self.sent.len() as u32, 0),
            became_leader: is_leader(new) && (!is_leader(old) || old.current_term() != new.current_term()),
            log_changed: old.log() != new.log(),
            committed: new.commit_index() > old.commit_index(),
            received_append: matches!(
                self.events.get(event),
                ServerEvent::Input(Input::Message(message)) if matches!(message.body, Body::AppendEntries { .. })
            ),
            answered_read,
            violated,
        };
        for message in sent {
            let message = self.add_event(ServerEvent::Input(Input::Message(message)));
            self.sent.push(message);
        }
        step.sent.1 = self.sent.len() as u32;
        step.server = self.add_server(next);
        self.computed.intern((server, event));
        self.server_steps.push(step);
        step
    }

    fn add_server(&mut self, server: ModelServer) -> u32 {
        let summary = Summary {
            is_leader: server.raft.role() == Role::Leader,
            knows_leader: server.raft.leader().is_some(),
            has_unsynced_writes: server.has_unsynced_writes(),
            held: server.held(),
            term: server.raft.current_term().0,
            can_compact: server.raft.commit_index() > server.raft.log().base().0,
        };
        let (number, new) = self.servers.intern(server);
        if new {
            self.summaries.push(summary);
        }
        number
    }

    fn add_event(&mut self, event: ServerEvent) -> u32 {
        let number = self.events.add(event, &self.permutations);
        for new in self.links.len() as u32..self.events.len() {
            self.links.push(match self.events.get(new) {
                ServerEvent::Input(Input::Message(message)) => {
                    ((message.from.0 - 1) << 3 | (message.to.0 - 1)) as u8
                }
                _ => 0,
            });
        }
        number
    }
}

/// Every configuration change that adds or removes one server, and every one that replaces the voters by another set.
fn changes(bounds: &Bounds) -> Vec<Change> {
    let one = [Change::AddVoter, Change::AddLearner, Change::Remove];
    let one = bounds.ids().flat_map(|id| one.map(|change| change(id)));
    let sets = 1..1_u32 << bounds.servers;
    let set = |set| bounds.ids().filter(move |id| set >> (id.0 - 1) & 1 == 1);
    one.chain(sets.map(|n| Change::Voters(set(n).collect())))
        .collect()
}

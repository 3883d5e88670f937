//! The space-time diagram as text, 100 columns wide. Each server and client has a lane, time runs downwards, and every event has a line.

use super::arrows::Arrows;
use super::frame::ONE_BY_ONE;
use super::refusals::{refusal_in, refusal_text};
use super::server_faults::ServerFault;
use super::time_text::ms;
use super::{labels, orders};
use raft_core::{NodeId, Note, Refusal, Role, Timer};
use raft_scenario::Scenario;
use raft_sim::World;
use raft_trace::{
    ClientId, ClientState, ClusterState, Endpoint, Event, InFlight, LostBecause, OperationWords, Outcome,
    Packet, PacketKind, Reply, Seq, ServerState, TraceEvent, WorldTime,
};
use std::collections::BTreeMap;
use std::fmt::Write;

/// The length of a line in characters.
const WIDTH: usize = 100;
/// The width of the time at the start of a line.
const TIME: usize = 12;
/// The width of the text after the lanes. Many lanes leave less.
const TEXT: usize = 38;
/// The number of lines after which the names of the lanes are repeated.
const PAGE: usize = 40;
/// The meaning of the symbols. A client's lane is solid while the client waits for a reply.
const LEGEND: &str = "┃ leader  │ follower, or waiting client  ╎ candidate  ┊ paused  ✗ lost";

/// Draws a period of a run as text, line by line. It needs every event of the run from the start.
///
/// A message has its line at the time when it ends: an arrow from the sender, or a line that ends in `✗` if the message is lost.
/// Heartbeats, their replies and repeated losses are only counted. The diagram omits heartbeat timers, writes, syncs, and what followers
/// commit and apply.
#[derive(Clone, Debug)]
pub struct TextDiagram {
    from: WorldTime,
    to: WorldTime,
    /// It has the author's names for the servers.
    scenario: Scenario,
    words: OperationWords,
    cluster: ClusterState,
    arrows: Arrows,
    /// The events of a moment wait for its end, because what a message is can depend on its effects.
    moment: Vec<TraceEvent>,
    /// For each link, the last message that was lost on it since one arrived.
    lost: BTreeMap<(Endpoint, Endpoint), String>,
    /// The reasons of refusals: by the arrival of the request, and then by the event that sent the reply.
    refusals: BTreeMap<Seq, Refusal>,
    omitted: Omitted,
    text: String,
    lines: usize,
}

/// The heartbeats, replies and repeated losses since the last line. One line states their number.
#[derive(Clone, Debug, Default)]
struct Omitted {
    arrived: u32,
    lost: u32,
    /// The lanes at the time of the last one.
    lanes: Vec<char>,
}

impl TextDiagram {
    /// An empty diagram of the period from one time to another, including both.
    #[must_use]
    pub fn new(from: WorldTime, to: WorldTime) -> TextDiagram {
        TextDiagram {
            from,
            to,
            scenario: Scenario::default(),
            words: OperationWords::default(),
            cluster: ClusterState::default(),
            arrows: Arrows::default(),
            moment: Vec::new(),
            lost: BTreeMap::new(),
            refusals: BTreeMap::new(),
            omitted: Omitted::default(),
            text: String::new(),
            lines: 0,
        }
    }

    /// The same diagram, in which the servers have the names that this scenario gives them.
    #[must_use]
    pub fn with_names_of(self, scenario: &Scenario) -> TextDiagram {
        let scenario = scenario.world();
        TextDiagram { scenario, ..self }
    }

    /// Adds the next event of the run. `world` is the state after the event's moment.
    pub fn observe(&mut self, event: &TraceEvent, world: &World) {
        if event.at > self.to {
            return;
        }
        if let Event::Invoked { op, .. } = event.event
            && let Some(words) = world.words().get(op)
        {
            self.words.add(op, words);
        }
        self.arrows.push(event, world);
        self.moment.push(event.clone());
        if event.seq.0 + 1 == world.seq().0 {
            for event in std::mem::take(&mut self.moment) {
                self.draw(&event);
            }
        }
    }

    fn draw(&mut self, event: &TraceEvent) {
        let ended = self.ended_message(&event.event);
        let heartbeat = ended
            .as_ref()
            .is_some_and(|message| self.arrows.dissector.meaning(message.id).is_heartbeat());
        let refusal = ended
            .as_ref()
            .and_then(|message| self.refusals.remove(&message.seq));
        let role_before = self.role_of(&event.event);
        if let Event::ServersAdded { .. } | Event::ClientsAdded { .. } = event.event {
            self.write_omitted();
            self.lines = self.lines.next_multiple_of(PAGE); // the new lanes need a new heading
        }
        self.cluster.apply(event);
        self.follow_refusals(event);
        if event.at < self.from {
            return;
        }
        match (&event.event, ended) {
            (Event::Delivered { .. }, Some(_)) if heartbeat => self.omit(|omitted| omitted.arrived += 1),
            (Event::Lost { because, .. }, Some(_)) if heartbeat || *because == LostBecause::Suppressed => {
                self.omit(|omitted| omitted.lost += 1);
            }
            (Event::Delivered { .. }, Some(message)) => self.arrow(event.at, &message, refusal, None),
            (Event::Lost { .. }, Some(message)) if self.is_lost_again(&message) => {
                self.omit(|omitted| omitted.lost += 1);
            }
            (Event::Lost { because, .. }, Some(message)) => {
                self.arrow(event.at, &message, refusal, Some(*because));
            }
            (other, _) => match self.describe(other, role_before) {
                // A client's lines have only keys and values, which may look like servers.
                Some((Some(client @ Endpoint::Client(_)), text)) => self.dot(event.at, client, &text),
                Some((Some(server), text)) => self.dot(event.at, server, &self.scenario.with_names(&text)),
                Some((None, text)) => self.caption(event.at, &self.scenario.with_names(&text)),
                None => {}
            },
        }
    }

    /// Removes and returns the finished lines.
    pub fn take(&mut self) -> String {
        std::mem::take(&mut self.text)
    }

    /// Ends the diagram with the number of messages in flight, and returns the remaining lines.
    pub fn finish(&mut self) -> String {
        self.write_omitted();
        let in_flight = self.cluster.in_flight.len();
        if in_flight > 0 {
            let text = format!(
                "{in_flight} message{} in flight",
                if in_flight == 1 { "" } else { "s" }
            );
            self.line(None, &self.lanes(), &text);
        }
        self.take()
    }

    /// The message that arrives or is lost with this event.
    fn ended_message(&self, event: &Event) -> Option<InFlight> {
        match event {
            Event::Delivered { message } | Event::Lost { message, .. } => {
                self.cluster.message(*message).cloned()
            }
            _ => None,
        }
    }

    /// Whether the last message that was lost on this link had the same content.
    fn is_lost_again(&mut self, message: &InFlight) -> bool {
        let (link, text) = (link(message), message_text(&message.packet, &self.words));
        self.lost.insert(link, text.clone()) == Some(text)
    }

    /// Passes the reason of a refusal on from the request to its reply, and to the copies of that.
    fn follow_refusals(&mut self, event: &TraceEvent) {
        if let (Some(refusal), Some(arrival)) = (refusal_in(&event.event), event.cause) {
            self.refusals.insert(arrival, refusal);
        }
        let refusal = match event.event {
            Event::Duplicated { .. } => event.cause.and_then(|sent| self.refusals.get(&sent).copied()),
            _ => self
                .arrows
                .dissector
                .request_arrival(event)
                .and_then(|arrival| self.refusals.remove(&arrival)),
        };
        if let Some(refusal) = refusal {
            self.refusals.insert(event.seq, refusal);
        }
    }

    /// The role of a server before this event changes it.
    fn role_of(&self, event: &Event) -> Option<Role> {
        match event {
            Event::Noted { server, .. } => self.cluster.server(*server).map(|server| server.role),
            _ => None,
        }
    }

    /// The text of an event, and the server or client that it concerns. `None` for an event without a line. Some events concern the whole
    /// cluster.
    fn describe(&self, event: &Event, role_before: Option<Role>) -> Option<(Option<Endpoint>, String)> {
        let server = |id: NodeId, text: &str| Some((Some(Endpoint::Server(id)), format!("{id} {text}")));
        match event {
            Event::TimerFired {
                server: id,
                timer: Timer::Election,
            } => server(*id, "election timeout"),
            Event::Noted { server: id, note } => self.describe_note(*id, note, role_before),
            Event::Committed { server: id, through } => {
                let leads = self.cluster.server(*id).is_some_and(|s| s.role == Role::Leader);
                leads.then(|| server(*id, &format!("commits {}", through.0)))?
            }
            Event::Restored { server: id, through } => {
                server(*id, &format!("installs snapshot through {}", through.0))
            }
            Event::Invoked {
                client,
                op,
                operation,
            } => {
                let operation = self.words.worded(*op, operation.clone());
                Some((Some(Endpoint::Client(*client)), format!("{client} {operation}")))
            }
            Event::Returned { client, outcome, .. } => Some((
                Some(Endpoint::Client(*client)),
                self.result_text(*client, outcome),
            )),
            Event::TwoPhaseNoted { server: id, .. } => match labels::mark(event) {
                text if text.is_empty() => None,
                text => server(*id, &text),
            },
            Event::Ordered { server: id, order } => server(*id, &orders::ordered(order)),
            Event::OrderLost { order, because } => Some((None, orders::lost(order, *because))),
            Event::Recovered { voters, from } => Some((None, orders::recovered(voters, *from))),
            Event::Ended => Some((None, "end".into())),
            other => {
                let (endpoint, text) = match ServerFault::of(other) {
                    Some(ServerFault { server: id, text, .. }) => {
                        (Some(Endpoint::Server(id)), format!("{id} {text}"))
                    }
                    None => (None, labels::mark(other)),
                };
                (!text.is_empty()).then_some((endpoint, text))
            }
        }
    }

    fn describe_note(
        &self,
        id: NodeId,
        note: &Note,
        role_before: Option<Role>,
    ) -> Option<(Option<Endpoint>, String)> {
        let text = match note {
            Note::Became {
                role: Role::Leader,
                term,
            } => format!("{id} becomes leader, term {}", term.0),
            Note::Became {
                role: Role::Candidate,
                term,
            } => format!("{id} becomes candidate, term {}", term.0),
            Note::Became {
                role: Role::Follower,
                term,
            } if role_before != Some(Role::Follower) => format!("{id} becomes follower, term {}", term.0),
            Note::Truncated { .. } => {
                let event = Event::Noted {
                    server: id,
                    note: note.clone(),
                };
                format!("{id} {}", labels::mark(&event))
            }
            _ => format!("{id} {}", orders::answer(note)?),
        };
        Some((Some(Endpoint::Server(id)), text))
    }

    fn result_text(&self, client: ClientId, outcome: &Outcome) -> String {
        let Some((invocation, _)) = self.cluster.client(client).and_then(|c| c.last.as_ref()) else {
            return client.to_string();
        };
        let result = match outcome {
            Outcome::Ok {
                value: Some(value), ..
            } => value.to_string(),
            Outcome::Ok { value: None, .. } if invocation.operation.reads() => "nothing".into(),
            Outcome::Ok { value: None, .. } => "ok".into(),
            Outcome::Failed => "failed".into(),
            Outcome::Unknown => "unknown".into(),
        };
        let operation = self.words.worded(invocation.op, invocation.operation.clone());
        format!("{client} {operation}: {result}")
    }
}

/// Writes lines.
impl TextDiagram {
    /// A line for an event at one server or client.
    fn dot(&mut self, at: WorldTime, endpoint: Endpoint, text: &str) {
        let mut lanes = self.lanes();
        if self.has_lanes() {
            lanes[self.centre(endpoint)] = '●';
        }
        self.write_omitted();
        self.line(Some(at), &lanes, text);
    }

    /// Lines for a caption, or for an event that concerns the whole cluster.
    fn caption(&mut self, at: WorldTime, text: &str) {
        self.write_omitted();
        let mut line = format!("{:>TIME$}  ── ", ms(at.0));
        let mut room = WIDTH - line.chars().count();
        for word in text.split(' ') {
            let length = word.chars().count() + 1;
            if length > room {
                self.put(&line);
                line = " ".repeat(TIME + 5);
                room = WIDTH - line.len();
            }
            line.push_str(word);
            line.push(' ');
            room = room.saturating_sub(length);
        }
        self.put(&line);
    }

    /// A line for a message that arrives or is lost.
    fn arrow(
        &mut self,
        at: WorldTime,
        message: &InFlight,
        refusal: Option<Refusal>,
        lost: Option<LostBecause>,
    ) {
        let lanes = if self.has_lanes() {
            self.arrow_lanes(at, message, lost)
        } else {
            Vec::new()
        };
        let meaning = self.arrows.dissector.meaning(message.id);
        let took = at - message.sent_at;
        let mut text = message_text(&message.packet, &self.words);
        if let Some(refusal) = refusal {
            _ = write!(text, ", {}", refusal_text(refusal));
        } else if meaning.is_refusal() && message.packet.kind() == PacketKind::ReadIndexReply {
            text.push_str(", it does not lead");
        } else if let Some(index) = meaning.commit_in(&message.packet) {
            _ = write!(text, " commit {}", index.0);
        }
        if !matches!(
            &message.packet,
            Packet::Response {
                reply: Reply::Done { .. },
                ..
            }
        ) {
            text = self.scenario.with_names(&text);
        }
        if !self.has_lanes() {
            let (from, to) = link(message);
            text = format!("{}->{} {text}", self.name_of(from), self.name_of(to));
        }
        match lost {
            None => {
                self.lost.remove(&link(message));
                _ = write!(text, "  {}.{} ms", took.0 / 1000, took.0 / 100 % 10);
            }
            Some(because) => _ = write!(text, "  lost: {}", reason(because)),
        }
        self.write_omitted();
        self.line(Some(at), &lanes, &text);
    }

    /// The lanes with the arrow of a message that arrives or is lost.
    fn arrow_lanes(&self, at: WorldTime, message: &InFlight, lost: Option<LostBecause>) -> Vec<char> {
        let mut lanes = self.lanes();
        let (from, to) = (
            self.centre(message.packet.from()),
            self.centre(message.packet.to()),
        );
        let arrived = at >= message.arrives && lost != Some(LostBecause::Dropped);
        let end = if lost.is_none() || arrived {
            to
        } else {
            from.midpoint(to)
        };
        let (first, last) = (from.min(end), from.max(end));
        for lane in &mut lanes[first..=last] {
            *lane = if *lane == ' ' { '─' } else { '┼' };
        }
        lanes[from] = if from < to { '├' } else { '┤' };
        // The arrowhead is next to the receiver's lane, so that the lane stays visible.
        let (head, before) = if from < to {
            ('▶', to - 1)
        } else {
            ('◀', to + 1)
        };
        match lost {
            None => {
                lanes[to] = self.lanes()[to];
                lanes[before] = head;
            }
            Some(_) if arrived => lanes[before] = '✗',
            Some(_) => lanes[end] = '✗',
        }
        lanes
    }

    /// Counts a message instead of drawing it.
    fn omit(&mut self, count: impl FnOnce(&mut Omitted)) {
        count(&mut self.omitted);
        self.omitted.lanes = self.lanes();
    }

    /// A line that states how many messages were omitted since the last one.
    fn write_omitted(&mut self) {
        let Omitted { arrived, lost, lanes } = std::mem::take(&mut self.omitted);
        let all = arrived + lost;
        if all == 0 {
            return;
        }
        let text = match (all, lost) {
            (1, 0) => "… 1 heartbeat or reply".to_owned(),
            (_, 0) => format!("… {all} heartbeats and replies"),
            (1, _) => "… 1 heartbeat or retry, lost".to_owned(),
            _ => format!("… {all} heartbeats and retries, {lost} lost"),
        };
        self.line(None, &lanes, &text);
    }

    fn line(&mut self, at: Option<WorldTime>, lanes: &[char], text: &str) {
        let time = at.map_or_else(String::new, |at| ms(at.0));
        let lanes: String = lanes.iter().collect();
        self.put(&format!("{time:>TIME$}  {lanes}  {text}"));
    }

    fn put(&mut self, line: &str) {
        if self.lines.is_multiple_of(PAGE) {
            self.heading();
        }
        self.lines += 1;
        let mut shown: String = line.chars().take(WIDTH).collect();
        if line.chars().nth(WIDTH).is_some() {
            shown.pop();
            shown.push('…');
        }
        self.text.push_str(shown.trim_end());
        self.text.push('\n');
    }

    fn heading(&mut self) {
        if !self.has_lanes() {
            return;
        }
        if self.lines == 0 {
            _ = writeln!(self.text, "{:>TIME$}  {LEGEND}", "");
        }
        let mut names = String::new();
        for endpoint in self.endpoints() {
            let name = shortened(self.name_of(endpoint), self.pitch() - 1);
            _ = write!(
                names,
                "{name}{}",
                " ".repeat(self.pitch().saturating_sub(columns(&name)))
            );
        }
        let heading = format!("{:>TIME$}  {names}", "ms");
        self.text.push_str(heading.trim_end());
        self.text.push('\n');
    }

    fn name_of(&self, endpoint: Endpoint) -> String {
        self.scenario.with_names(&endpoint.to_string())
    }

    /// The lanes without any event.
    fn lanes(&self) -> Vec<char> {
        if !self.has_lanes() {
            return Vec::new();
        }
        let endpoints = self.endpoints();
        let mut lanes = vec![' '; endpoints.len() * self.pitch() + 1];
        for endpoint in endpoints {
            let lane = match endpoint {
                Endpoint::Server(id) => self.cluster.server(id).map_or(' ', server_lane),
                Endpoint::Client(id) => self.cluster.client(id).map_or(' ', client_lane),
            };
            lanes[self.centre(endpoint)] = lane;
        }
        lanes
    }

    /// Larger clusters have no lanes. Then each line names the sender and the receiver.
    fn has_lanes(&self) -> bool {
        self.cluster.servers.len() <= ONE_BY_ONE
    }

    fn endpoints(&self) -> Vec<Endpoint> {
        let servers = self.cluster.servers.iter().map(|s| Endpoint::Server(s.id));
        let clients = self.cluster.clients.iter().map(|c| Endpoint::Client(c.id));
        servers.chain(clients).collect()
    }

    /// The distance between two lanes.
    fn pitch(&self) -> usize {
        let lanes = self.cluster.servers.len() + self.cluster.clients.len();
        let longest_name = self.scenario.names.iter().map(|name| columns(name)).max();
        ((WIDTH - TIME - TEXT - 4) / lanes.max(1)).clamp(3, longest_name.unwrap_or(0).max(7) + 1)
    }

    fn centre(&self, endpoint: Endpoint) -> usize {
        let place = match endpoint {
            Endpoint::Server(id) => id.0 as usize - 1,
            Endpoint::Client(id) => self.cluster.servers.len() + id.0 as usize - 1,
        };
        place * self.pitch()
    }
}

/// How wide a terminal draws a name. Chinese, Japanese and Korean letters take two columns, and combining accents none.
fn columns(name: &str) -> usize {
    let width = |c| match c {
        '\u{300}'..='\u{36f}' => 0,
        '\u{2e80}'..='\u{d7af}' => 2,
        _ => 1,
    };
    name.chars().map(width).sum()
}

/// Leaves out the middle of a name that is too wide, because names such as `server-1` differ at their ends.
fn shortened(mut name: String, most: usize) -> String {
    if columns(&name) <= most {
        return name;
    }
    let end = format!("…{}", name.pop().unwrap_or_default());
    while !name.is_empty() && columns(&name) + columns(&end) > most {
        name.pop();
    }
    name + &end
}

fn link(message: &InFlight) -> (Endpoint, Endpoint) {
    (message.packet.from(), message.packet.to())
}

fn server_lane(server: &ServerState) -> char {
    match server.role {
        _ if !server.up => ' ',
        _ if server.paused => '┊',
        Role::Leader => '┃',
        Role::Follower => '│',
        Role::Candidate | Role::PreCandidate => '╎',
    }
}

fn client_lane(client: &ClientState) -> char {
    if client.current.is_some() { '│' } else { '·' }
}

/// The kind and content of a message: `AppendEntries x=1`, `RequestVoteReply: no`, `Response: 5`.
fn message_text(packet: &Packet, words: &OperationWords) -> String {
    let mut text = packet.kind().name().to_owned();
    let refused = packet.accepts() == Some(false);
    match (labels::packet(packet, words), packet) {
        (
            content,
            Packet::Response {
                reply: Reply::Done { .. },
                ..
            },
        ) => _ = write!(text, ": {content}"),
        (content, _) if !content.is_empty() => _ = write!(text, " {content}"),
        _ if refused => text.push_str(": no"),
        _ => {}
    }
    text
}

fn reason(because: LostBecause) -> &'static str {
    match because {
        LostBecause::Loss => "by chance",
        LostBecause::Cut => "cut",
        LostBecause::ReceiverDown => "receiver down",
        LostBecause::LinkFull => "link full",
        LostBecause::Dropped | LostBecause::Suppressed => "dropped",
    }
}

//! Tries things out in a replay of a position. It only gives commands of the scenario language to the simulator, and shares no code with
//! the analysis or its trial: its writes come from a real client.
//!
//! No setting is ever changed, and the position's faults stay. Where a line says what is possible, the sandbox picks its luck: whose timer
//! fires first, and whose votes are lost.

use crate::live_fates::positions::Position;
use raft_core::{Body, Duration, Index, NodeId, Note, Payload, Role, Term};
use raft_scenario::{Command, Scenario};
use raft_sim::World;
use raft_trace::{
    Endpoint, Event, Handling, OpId, Outcome, Packet, PacketKind, Request, TraceEvent, WorldTime,
};

/// A trial of the analysis lasts ten election timeouts and 60,000 events. A free run is ten times as long in both.
const TIMEOUTS: u64 = 100;
const MAX_EVENTS: u32 = 600_000;

/// The positions use C1 and C2.
const CLIENT: &str = "C3";
const KEY: &str = "probe";

/// A write of the sandbox that was committed by the leader that had appended it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Commit {
    pub(super) leader: NodeId,
    pub(super) term: Term,
    pub(super) index: Index,
    /// Counted from the position.
    pub(super) after: Duration,
}

/// How much luck a candidate gets. Each level includes the one before.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Help {
    /// The candidate's timer fires first, and its rivals' votes are lost.
    Timers,
    /// The messages in flight arrive at once, and it has many attempts.
    Messages,
    /// The candidate does not time out while it waits for its votes, and only has to win.
    Patience,
}

#[derive(Clone)]
pub(super) struct Sandbox {
    pub(super) world: World,
    /// The header, with the sandbox's own client.
    header: Scenario,
    start: WorldTime,
    now: WorldTime,
    events_left: u32,
    /// The only server that gets its votes.
    favourite: Option<NodeId>,
    /// Whether the entries that its rivals send are lost.
    freezes_logs: bool,
    /// The sandbox's writes that their leaders have not committed yet.
    appended: Vec<(NodeId, Term, Index)>,
    pub(super) commits: Vec<Commit>,
    /// Who has won an election since the position, in order.
    pub(super) winners: Vec<(NodeId, Term)>,
    /// How the last operation of the sandbox's client has ended.
    answer: Option<Outcome>,
    /// The beginnings and ends of all operations before the position.
    pub(super) operations: Vec<TraceEvent>,
}

impl Sandbox {
    pub(super) fn at(position: &Position) -> Sandbox {
        let mut scenario = position.scenario.clone();
        scenario
            .script
            .retain(|timed| timed.at <= position.at && !matches!(timed.command, Command::End));
        let (mut world, mut events) = (World::new(&scenario), Vec::new());
        while world.next_at().is_some_and(|at| at <= position.at) {
            world.step(&mut events);
        }
        events.retain(|event| matches!(event.event, Event::Invoked { .. } | Event::Returned { .. }));
        let cluster = world.view();
        let mut sandbox = Sandbox {
            header: Scenario {
                servers: cluster.servers.len() as u32,
                clients: 3,
                ..scenario.world()
            },
            world,
            start: position.at,
            now: position.at,
            events_left: MAX_EVENTS,
            favourite: None,
            freezes_logs: false,
            appended: Vec::new(),
            commits: Vec::new(),
            winners: Vec::new(),
            answer: None,
            operations: events,
        };
        sandbox.act(&Command::Clients(3, None));
        // A procedure is a later command.
        for procedure in Vec::from_iter(sandbox.world.procedures()) {
            sandbox.act(&Command::Cancel(procedure));
        }
        // A stall of at least an election timeout lasts, like the other faults.
        let timeout = sandbox.world.settings().election_timeouts().min;
        for server in cluster
            .servers
            .iter()
            .filter(|server| server.stall >= Some(timeout))
        {
            sandbox.act(&Command::Stall(server.id, Duration::secs(86_400)));
        }
        sandbox
    }

    pub(super) fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.header.servers).map(NodeId)
    }

    pub(super) fn after_crash_of(&self, servers: &[NodeId]) -> Sandbox {
        let mut sandbox = self.clone();
        for server in servers {
            sandbox.give(&format!("crash {server}"));
        }
        sandbox
    }

    /// A copy that draws other random numbers from here on.
    pub(super) fn with_seed(&self, seed: u64) -> Sandbox {
        let mut sandbox = self.clone();
        sandbox.world.reseed(seed);
        sandbox
    }

    /// Lets the timers run for a hundred election timeouts, and keeps writing to every leader.
    pub(super) fn run_freely(&self) -> Sandbox {
        self.run_freely_until(&|_| false)
    }

    pub(super) fn run_freely_until(&self, condition: &dyn Fn(&Sandbox) -> bool) -> Sandbox {
        let mut sandbox = self.clone();
        sandbox.act(&Command::Steer(None));
        sandbox.keep_writing(condition);
        sandbox
    }

    /// Whether a write is still committed after the timers have run for ten election timeouts, or for all events of a busy cluster.
    pub(super) fn keeps_committing(&self) -> bool {
        let is_late = |commit: &Commit| commit.after.0 >= 10 * self.timeout().0;
        let run = self.run_freely_until(&|run| run.commits.last().is_some_and(is_late));
        run.commits
            .last()
            .is_some_and(|last| is_late(last) || run.events_left == 0)
    }

    /// Whether this leader commits a new write, if no election gets in its way.
    pub(super) fn can_commit(&self, leader: NodeId) -> bool {
        let mut sandbox = self.clone();
        sandbox.hold_timers();
        sandbox.commits_write(leader)
    }

    /// Whether a server leads the same term as in an earlier sandbox, and no later term has had a winner.
    pub(super) fn still_leads(&self, server: NodeId, earlier: &Sandbox) -> bool {
        let term = earlier.led_term(server);
        term.is_some()
            && self.led_term(server) == term
            && self.winners.iter().all(|(_, won)| Some(*won) <= term)
    }

    /// Whether a server has committed a write in the term that it led in an earlier sandbox.
    pub(super) fn has_committed(&self, server: NodeId, earlier: &Sandbox) -> bool {
        let term = earlier.led_term(server);
        self.commits
            .iter()
            .any(|commit| commit.leader == server && Some(commit.term) == term)
    }

    /// The first write that a leader has committed after winning an election here.
    pub(super) fn successor(&self) -> Option<Commit> {
        let is_new = |commit: &&Commit| self.winners.contains(&(commit.leader, commit.term));
        self.commits.iter().find(is_new).copied()
    }

    pub(super) fn longest_time_without_commit(&self) -> Duration {
        let (mut last, mut longest) = (0, 0);
        for time in self
            .commits
            .iter()
            .map(|commit| commit.after)
            .chain([self.elapsed()])
        {
            (last, longest) = (time.0, longest.max(time.0 - last));
        }
        Duration(longest)
    }

    pub(super) fn elapsed(&self) -> Duration {
        self.now - self.start
    }

    /// Whether this server can be the next to win, and then commit.
    pub(super) fn can_take_over(&self, server: NodeId, help: Help) -> bool {
        // The messages in flight may help the server or its rivals.
        let choices = [
            (Handling::Deliver, Handling::Drop),
            (Handling::Drop, Handling::Drop),
            (Handling::Deliver, Handling::Deliver),
        ];
        choices.into_iter().any(|(own, others)| {
            let mut sandbox = self.clone();
            sandbox.favourite = Some(server);
            sandbox.freezes_logs = own == Handling::Drop;
            sandbox.hold_timers();
            sandbox.give("load C2 stop");
            sandbox.handle_messages(&|packet| {
                let handling = match packet.to() {
                    _ if matches!(packet, Packet::Request { .. }) => Handling::Drop,
                    // CheckQuorum would take the loss of these for a new fault.
                    _ if matches!(
                        packet.kind(),
                        PacketKind::Heartbeat | PacketKind::AppendEntriesReply
                    ) && help == Help::Timers =>
                    {
                        return None;
                    }
                    to if to == Endpoint::Server(server) => own,
                    _ if is_vote(packet) => Handling::Drop,
                    _ => others,
                };
                (handling == Handling::Drop || help != Help::Timers).then_some(handling)
            });
            sandbox.campaign(server, help)
        })
    }

    /// What a local read returns before the server's store changes, with the write that left it. `None` if the server does not answer.
    pub(super) fn read(&self, server: NodeId, key: &str) -> Option<(Option<String>, Option<OpId>)> {
        let mut sandbox = self.clone();
        // Nothing else may reach the server, which can be slow to answer.
        sandbox.handle_messages(&|_| Some(Handling::Drop));
        sandbox.give("load C2 stop");
        sandbox.hold_timers();
        for other in self.servers().filter(|other| *other != server) {
            sandbox.give(&format!("crash {other}"));
        }
        sandbox.give(&format!(
            "deliver message {CLIENT}->{server};deliver message {server}->{CLIENT};{CLIENT} get {key} stale via {server} within 1h"
        ));
        sandbox.wait_until(Duration::secs(3_600), &|sandbox| sandbox.answer.is_some());
        match sandbox.answer? {
            Outcome::Ok { value, tag } => Some((value.as_deref().map(String::from), tag)),
            _ => None,
        }
    }

    fn campaign(&mut self, server: NodeId, help: Help) -> bool {
        let (patient, rounds) = (
            help == Help::Patience,
            if help == Help::Timers { 16 } else { 200 },
        );
        let longest = self.world.settings().election_timeout.of(server).max;
        let drift = i64::from(*self.world.settings().drift.of(server));
        let patience = match patient {
            true => Duration(TIMEOUTS * self.timeout().0).max(Duration::secs(300)),
            false => Duration(longest.0 * 1_000_000 / (1_000_000 + drift) as u64),
        };
        self.wait_until(Duration::millis(1), &|_| false);
        // The voters may stay loyal to their last leader for longer than so many short timeouts.
        for round in 1.. {
            if self.events_left == 0 || round > rounds && self.elapsed().0 > 2 * self.timeout().0 {
                break;
            }
            if self.winners.iter().any(|(winner, _)| *winner != server) {
                return false;
            }
            if !self.winners.is_empty() && (patient || self.commits_write(server)) {
                return true;
            }
            // The others' elections can depose a leader that is in the way.
            if round % 4 == 0 {
                for other in self.servers() {
                    let wins_alone = self
                        .world
                        .raft(other)
                        .is_some_and(|raft| raft.configuration().voters[..] == [other]);
                    if other != server && !wins_alone {
                        self.time_out(other);
                    }
                }
            }
            if round > 1 {
                self.time_out(server);
            }
            // A successful pre-vote restarts the timer.
            let is_candidate = |sandbox: &Sandbox| sandbox.role(server) == Some(Role::Candidate);
            if self.role(server) != Some(Role::PreCandidate) || self.wait_until(patience, &is_candidate) {
                let wins = self.winners.len();
                self.wait_until(patience, &|sandbox| sandbox.winners.len() > wins);
            }
        }
        false
    }

    /// A timer cannot fire while its server hears a leader.
    fn time_out(&mut self, server: NodeId) {
        self.act(&Command::Clients(3, None)); // has no effect, except that the world learns the time
        if self.world.loyal_for(server) == Duration(0) {
            self.act(&Command::Timeout(server));
        }
    }

    /// A leader that is being removed may only get to commit that change.
    fn commits_write(&mut self, leader: NodeId) -> bool {
        let before = self.clone();
        self.keep_writing(&|sandbox| {
            sandbox.has_committed(leader, &before) || !sandbox.still_leads(leader, &before)
        });
        let has_left = self.world.raft(leader).is_some_and(|raft| {
            Some(raft.current_term()) == before.led_term(leader) && !raft.configuration().is_voter(leader)
        });
        self.has_committed(leader, &before) || has_left && !self.still_leads(leader, &before)
    }

    /// Writes to each leader twice per election timeout, and to a new one at once.
    fn keep_writing(&mut self, condition: &dyn Fn(&Sandbox) -> bool) {
        let end = self.now + Duration(TIMEOUTS * self.timeout().0);
        while self.now < end && self.events_left > 0 && !condition(self) {
            for leader in Vec::from_iter(self.servers().filter(|id| self.led_term(*id).is_some())) {
                self.give(&format!(
                    "deliver message {CLIENT}->{leader};{CLIENT} put {KEY}=1 via {leader} within 1ms"
                ));
            }
            let wins = self.winners.len();
            self.wait_until(Duration(self.timeout().0 / 2), &|sandbox| {
                sandbox.winners.len() > wins || condition(sandbox)
            });
        }
    }

    /// Election timers then fire only on command, and all messages pass as before.
    fn hold_timers(&mut self) {
        let all = Vec::from_iter(self.servers().map(|id| id.to_string())).join(" ");
        self.give(&format!("steer among {all} from {all} to {all}"));
    }

    /// Leaves those alone that the scenario holds or drops.
    fn handle_messages(&mut self, handling: &dyn Fn(&Packet) -> Option<Handling>) {
        for flight in self.world.view().in_flight.iter() {
            let packet = &flight.packet;
            if flight.held.is_none()
                && self
                    .world
                    .standing_plan(packet.from(), packet.to(), packet.kind())
                    .is_none()
                && let Some(handling) = handling(packet)
            {
                self.act(&Command::Handle(handling, flight.id));
            }
        }
    }

    fn role(&self, server: NodeId) -> Option<Role> {
        self.world.raft(server).map(raft_core::Raft::role)
    }

    pub(super) fn led_term(&self, server: NodeId) -> Option<Term> {
        let raft = self.world.raft(server)?;
        (raft.role() == Role::Leader).then(|| raft.current_term())
    }

    /// The longest election timeout, but no less than a trial takes for it.
    pub(super) fn timeout(&self) -> Duration {
        let longest = self.world.settings().election_timeouts().max;
        longest.max(Duration::millis(100))
    }

    fn give(&mut self, lines: &str) {
        for command in self
            .header
            .parse_commands(lines)
            .unwrap_or_else(|error| panic!("{lines}: {error}"))
        {
            self.act(&command);
        }
    }

    fn act(&mut self, command: &Command) {
        let mut events = Vec::new();
        self.world.act(self.now, command, &mut events);
        self.observe(&events);
    }

    /// Returns whether the condition ended the wait.
    fn wait_until(&mut self, longest: Duration, condition: &dyn Fn(&Sandbox) -> bool) -> bool {
        let (end, mut events) = (self.now + longest, Vec::new());
        while let Some(at) = self.world.next_at()
            && at <= end
        {
            if self.events_left == 0 {
                return false;
            }
            self.now = at;
            self.world.step(&mut events);
            self.events_left = self.events_left.saturating_sub(events.len().max(1) as u32);
            self.observe(&events);
            events.clear();
            if condition(self) {
                return true;
            }
        }
        self.now = end;
        false
    }

    fn helps_rival(&self, packet: &Packet) -> bool {
        let Some(favourite) = self.favourite.map(Endpoint::Server) else {
            return false;
        };
        let replicates = packet.kind() == PacketKind::AppendEntries && packet.from() != favourite;
        is_vote(packet) && packet.to() != favourite || self.freezes_logs && replicates
    }

    fn observe(&mut self, events: &[TraceEvent]) {
        for event in events {
            match &event.event {
                Event::Noted {
                    server,
                    note: Note::Became { role, term },
                } => {
                    self.appended.retain(|(leader, ..)| leader != server);
                    if *role == Role::Leader {
                        self.winners.push((*server, *term));
                    }
                }
                Event::Written { server, write } => {
                    if let Some(append) = &write.append
                        && let Some(term) = self.led_term(*server)
                        && is_probe(&append.entries[0].payload)
                    {
                        self.appended.push((*server, term, append.first));
                    }
                }
                Event::Returned { client, outcome, .. } if client.to_string() == CLIENT => {
                    self.answer = Some(outcome.clone());
                }
                Event::Committed { server, through } => self.commit(*server, *through),
                Event::Sent { message, packet, .. } if self.helps_rival(packet) => {
                    self.act(&Command::Handle(Handling::Drop, *message));
                }
                _ => {}
            }
        }
    }

    fn commit(&mut self, server: NodeId, through: Index) {
        let after = self.elapsed();
        for (leader, term, index) in self
            .appended
            .extract_if(.., |it| it.0 == server && it.2 <= through)
        {
            self.commits.push(Commit {
                leader,
                term,
                index,
                after,
            });
        }
    }
}

fn is_probe(payload: &Payload) -> bool {
    let Payload::Command(command) = payload else {
        return false;
    };
    Request::decode(command).is_some_and(|request| **request.operation.key() == *KEY)
}

fn is_vote(packet: &Packet) -> bool {
    matches!(packet, Packet::Raft { message } if matches!(message.body, Body::RequestVoteReply { granted: true }))
}

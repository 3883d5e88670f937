//! Random uses of the stage's controls, as timed texts. The buttons choose their targets as the stage does.

use raft_core::{NodeId, Role};
use raft_scenario::{Scenario, Timed};
use raft_session::{Run, resolve_steps};
use raft_sim::ScenarioRng;
use raft_trace::{ClusterState, Endpoint, ServerState, WorldTime};

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Kind {
    Plain,
    AfterSteps,
    PreVote,
    Membership,
}

pub(crate) struct Play {
    pub(crate) run: String,
    /// The text with steps from which it was played.
    pub(crate) text: Option<&'static str>,
    pub(crate) commands: usize,
}

const TEXTS: [&str; 5] = [
    "servers A B C\nleader A   # the first\nput x=100\n",
    "# A lost election\nraft 1\nservers A B C\nleader A\nput x=100 to B\ncrash A\ntry elect C // too short\n",
    "servers 5\nleader S2; put x=100\npartition S1 S2 | S3 S4 S5\nleader S4\nput x=101 via S2\nsay \"两个 leader\"",
    "servers 5\ntimeout S1 to S2\ntimeout S3 to S4\n",
    "servers A B C D E\nleader A\nput x=100 to B C until stored\n",
];

struct Visitor {
    rng: ScenarioRng,
    scenario: Scenario,
    run: Run,
    now: WorldTime,
    value: u32,
    commands: usize,
}

pub(crate) fn random_play(seed: u64, kind: Kind, clicks: Option<u32>) -> Play {
    let mut rng = ScenarioRng::for_search(seed, 0);
    let text = (kind == Kind::AfterSteps).then(|| rng.one_of(&TEXTS));
    let (mut scenario, now) = match text {
        Some(text) => {
            let mut scenario = Scenario::parse(text).unwrap();
            resolve_steps(&mut scenario);
            let end = scenario.steps.last().unwrap().result.as_ref().unwrap().to;
            scenario.script.pop();
            (scenario, WorldTime(end.0 + 1))
        }
        None => {
            let servers = rng.one_of(&[3, 5, 5]);
            let pre_vote = if kind == Kind::PreVote { "on" } else { "off" };
            let header = format!(
                "raft 1;servers {servers};seed {seed};set pre-vote {pre_vote};set storage write-first;set client-retry never;set client-window 100;@0 timeout S1"
            );
            (
                Scenario::parse(&header.replace("set pre-vote off;", "")).unwrap(),
                WorldTime(200_000),
            )
        }
    };
    scenario.steps.clear();
    let mut endless = scenario.clone();
    endless
        .script
        .push(Timed::new(WorldTime(3_600_000_000), raft_scenario::Command::End));
    let mut visitor = Visitor {
        run: Run::new(&endless),
        rng,
        scenario,
        now,
        value: 0,
        commands: 0,
    };
    let is_hasty = visitor.rng.percent(50);
    visitor.run.until(WorldTime(now.0 - 1));
    if text.is_some() {
        visitor.give("steer off");
        visitor.wait(is_hasty);
    }
    let mut left = clicks.unwrap_or_else(|| visitor.rng.number(4, 10));
    while left > 0 {
        if visitor.click(kind) {
            left -= 1;
            visitor.wait(is_hasty);
        }
    }
    visitor.give("end");
    Play {
        run: visitor.scenario.to_string(),
        text,
        commands: visitor.commands,
    }
}

fn leader<'a>(servers: impl Iterator<Item = &'a ServerState>) -> Option<&'a ServerState> {
    let leaders = servers.filter(|server| server.up && server.role == Role::Leader);
    leaders.max_by_key(|server| server.term)
}

fn main_server(servers: &[&ServerState]) -> Option<NodeId> {
    let up = || servers.iter().copied().filter(|server| server.up);
    let candidate = up().find(|server| server.role == Role::Candidate);
    Some(leader(up()).or(candidate).or(up().next())?.id)
}

fn listed<T: ToString>(all: &[T]) -> String {
    all.iter().map(T::to_string).collect::<Vec<_>>().join(" ")
}

impl Visitor {
    fn give(&mut self, line: &str) {
        let command = self
            .scenario
            .parse_command(line)
            .unwrap_or_else(|error| panic!("{line}: {error}"));
        self.run.act(self.now, &command);
        self.scenario.script.push(Timed::new(self.now, command));
        let is_own = ["end", "steer", "clients", "servers"]
            .iter()
            .all(|word| !line.starts_with(word));
        self.commands += usize::from(is_own);
    }

    /// Half of the visitors often click before the cluster has settled. Some wait until a client has given up.
    fn wait(&mut self, is_hasty: bool) {
        let micros = match self.rng.number(1, 100) {
            1..=50 if is_hasty => self.rng.number(5_000, 120_000),
            96.. => self.rng.number(1_000_000, 3_000_000),
            _ => self.rng.number(300_000, 700_000),
        };
        self.now = WorldTime(self.now.0 + u64::from(micros));
        self.run.until(WorldTime(self.now.0 - 1));
    }

    /// Returns false if the chosen control is disabled.
    fn click(&mut self, kind: Kind) -> bool {
        let state = self.run.state();
        let all: Vec<&ServerState> = state.servers.iter().collect();
        let any = self.rng.one_of(&all);
        let those = |is_it: fn(&ServerState) -> bool| -> Vec<NodeId> {
            all.iter()
                .filter(|server| is_it(server))
                .map(|server| server.id)
                .collect()
        };
        let (down, paused) = (
            those(|server| !server.up),
            those(|server| server.up && server.paused),
        );
        let Some(main) = main_server(&all) else {
            self.give(&format!("restart {}", listed(&down)));
            return true;
        };
        let members = if kind == Kind::Membership { 2 } else { 0 };
        let controls = [
            (3, "write"),
            (2, "crash"),
            (2, "restart"),
            (2, "split"),
            (1, "timeout"),
            (1, "pause"),
            (2, "resume"),
            (1, "split off"),
            (2, "read"),
            (members, "join"),
            (members, "retire"),
        ];
        match self.rng.weighted(&controls) {
            "write" => self.write(&state),
            "crash" if any.up && self.rng.percent(30) => self.give(&format!("crash {}", any.id)),
            "crash" => self.give(&format!("crash {main}")),
            "restart" if !down.is_empty() => self.give(&format!("restart {}", listed(&down))),
            "split" if !state.groups.is_empty() => self.give("heal"),
            "split" => self.split(&state, main),
            "timeout" if any.up && !any.paused && any.role != Role::Leader => {
                self.give(&format!("timeout {}", any.id));
            }
            "pause" if any.up && !any.paused => self.give(&format!("pause {}", any.id)),
            "resume" if !paused.is_empty() => {
                let id = self.rng.one_of(&paused);
                self.give(&format!("resume {id}"));
            }
            "split off" => return self.split_off(&state, any.id),
            "read" if any.up => {
                let mode = self
                    .rng
                    .one_of(&["stale", "stale", "leader-local", "read-index", "log"]);
                let via = if mode == "stale" || self.rng.percent(30) {
                    any.id
                } else {
                    main
                };
                let client = self.client_for(via);
                self.give(&format!(
                    "{client} get x {} via {via}",
                    mode.trim_end_matches("log")
                ));
            }
            "join" if all.len() < 7 => self.join(&state, main),
            "retire" if any.configuration.is_voter(any.id) && any.configuration.voters.len() > 2 => {
                self.give(&format!("retire {}", any.id));
            }
            _ => return false,
        }
        true
    }

    fn partition(&mut self, groups: &[Vec<Endpoint>]) {
        let groups: Vec<String> = groups
            .iter()
            .filter(|group| !group.is_empty())
            .map(|group| listed(group))
            .collect();
        self.give(&format!("partition {}", groups.join(" | ")));
    }

    /// A client on the side of this server. A side without one gets a new one.
    fn client_for(&mut self, server: NodeId) -> Endpoint {
        let state = self.run.state();
        let mut groups = state.groups.to_vec();
        let Some(side) = groups
            .iter()
            .position(|group| group.contains(&Endpoint::Server(server)))
        else {
            return Endpoint::Client(state.clients[0].id);
        };
        if let Some(client) = groups[side].iter().find(|one| matches!(one, Endpoint::Client(_))) {
            return *client;
        }
        let count = (state.clients.len() as u32 + 1).min(9);
        let client = Endpoint::Client(raft_trace::ClientId(count));
        self.give(&format!("clients {count}"));
        groups
            .iter_mut()
            .for_each(|group| group.retain(|one| *one != client));
        groups[side].push(client);
        self.partition(&groups);
        self.commands -= 1;
        client
    }

    fn write(&mut self, state: &ClusterState) {
        let mut sides: Vec<Vec<&ServerState>> = Vec::new();
        for group in state.groups.iter() {
            sides.push(
                state
                    .servers
                    .iter()
                    .filter(|one| group.contains(&Endpoint::Server(one.id)))
                    .collect(),
            );
        }
        if sides.is_empty() {
            sides.push(state.servers.iter().collect());
        }
        if sides.iter().any(|side| leader(side.iter().copied()).is_some()) {
            sides.retain(|side| leader(side.iter().copied()).is_some());
        }
        for via in sides.iter().filter_map(|side| main_server(side)) {
            let client = self.client_for(via);
            self.value += 1;
            self.give(&format!("{client} put x={} via {via}", self.value));
        }
    }

    fn split(&mut self, state: &ClusterState, main: NodeId) {
        if state.clients.len() < 2 {
            self.give("clients 2");
        }
        let count = state.servers.len() as u32;
        let ring = (0..count).map(|back| Endpoint::Server(NodeId((main.0 - 1 + count - back) % count + 1)));
        let mut minority: Vec<Endpoint> = ring.collect();
        let mut majority = minority.split_off((count.div_ceil(2) as usize - 1).max(1));
        let clients = self.run.state().clients;
        minority.push(Endpoint::Client(clients[0].id));
        majority.extend(clients[1..].iter().map(|client| Endpoint::Client(client.id)));
        minority.sort();
        majority.sort();
        self.partition(&[minority, majority]);
    }

    fn split_off(&mut self, state: &ClusterState, id: NodeId) -> bool {
        let alone = vec![Endpoint::Server(id)];
        let mut groups = state.groups.to_vec();
        if groups.contains(&alone) {
            return false;
        }
        if groups.is_empty() {
            let servers = state.servers.iter().map(|server| Endpoint::Server(server.id));
            groups.push(
                servers
                    .chain(state.clients.iter().map(|client| Endpoint::Client(client.id)))
                    .collect(),
            );
        }
        groups
            .iter_mut()
            .for_each(|group| group.retain(|one| *one != alone[0]));
        groups.push(alone);
        self.partition(&groups);
        true
    }

    fn join(&mut self, state: &ClusterState, main: NodeId) {
        let id = NodeId(state.servers.len() as u32 + 1);
        self.give(&format!("servers {}", id.0));
        let mut groups = state.groups.to_vec();
        if let Some(side) = groups
            .iter_mut()
            .find(|group| group.contains(&Endpoint::Server(main)))
        {
            side.push(Endpoint::Server(id));
            self.partition(&groups);
        }
        self.give(&format!("join {id}"));
    }
}

//! The random scenarios for a library. All times are shares of its election timeout, and each scenario has its own mix of faults.

use super::adapter::Adapter;
use super::progress::PATIENCE;
use raft_core::{Duration, NodeId, ReadMode, Span};
use raft_scenario::{
    Command, Contact, Fault, LEADER, Link, Load, LoadKind, Ppm, Scenario, Scope, Setting, Timed,
};
use raft_sim::ScenarioRng;
use raft_trace::{ClientId, Endpoint, Handling, Operation, Plan, WorldTime};

/// When faults begin, in hundredths of the election timeout.
const BEGIN: u32 = 200;
/// The latency of a link without a fault, in hundredths of [`Script::network_unit`].
const LATENCY: u32 = 3;

const TEN_PERCENT: Ppm = Ppm(100_000);
const LOSS: Setting = Setting::Loss(Scope::All, TEN_PERCENT);

/// A scenario while it is written.
struct Script {
    rng: ScenarioRng,
    timeout: Duration,
    /// What the times of healthy links and disks are shares of: the election timeout, or less if the library needs quick replies.
    network_unit: Duration,
    servers: u32,
    may_pause: bool,
    /// When all faults end.
    end: u32,
    /// The time of the next fault, and that of its end.
    from: u32,
    until: u32,
    commands: Vec<(u32, Command)>,
}

/// Adds a fault, and its end.
type AddFault = fn(&mut Script);

const ALL: [AddFault; 11] = [
    isolate,
    cut,
    delay,
    lag,
    hold,
    pause,
    crash,
    power_off,
    failed_elections,
    snapshot,
    snapshot_all,
];

impl Adapter {
    /// The random scenario of this seed, with the faults and the times that fit this library.
    #[must_use]
    pub fn random_scenario(&self, seed: u64) -> Scenario {
        random_scenario(
            seed,
            self.election_timeout,
            self.max_delay,
            self.is_ordered,
            self.may_pause(),
        )
    }
}

/// When the faults of a seed end, and how many there are at least and at most. The first seeds have short runs, whose finds are shortened
/// quickly.
fn size_of(seed: u64) -> (u32, (u32, u32)) {
    match seed {
        ..=10 => (600, (1, 3)),
        11..=30 => (1_000, (2, 6)),
        _ => (1_400, (3, 12)),
    }
}

fn random_scenario(
    seed: u64,
    timeout: Duration,
    max_delay: Duration,
    is_ordered: bool,
    may_pause: bool,
) -> Scenario {
    let (end, (fewest, most)) = size_of(seed);
    let mut rng = ScenarioRng::for_search(seed, u32::MAX - 2);
    let servers = rng.one_of(&[3, 3, 3, 3, 5]);
    let mut script = Script {
        rng,
        timeout,
        network_unit: timeout.min(Duration(3 * max_delay.0)),
        servers,
        may_pause,
        end,
        from: 0,
        until: 0,
        commands: Vec::new(),
    };
    let settings = script.settings(is_ordered);
    let mut faults = ALL
        .map(|fault| (script.rng.one_of(&[0, 1, 1, 3]), fault))
        .to_vec();
    faults.push((1, isolate));
    for _ in 0..script.rng.number(fewest, most) {
        script.from = script.rng.number(BEGIN, end - 10);
        let lasts = script.rng.one_of(&[20, 100, 300, 500]);
        script.until = end.min(script.from + script.rng.number(lasts / 2, lasts));
        script.rng.weighted(&faults)(&mut script);
    }
    script.add_clients();
    script.add_recovery(settings.contains(&LOSS));
    if script.rng.percent(30) {
        script.lose_minority();
    }
    if script.rng.percent(40) {
        script.quick_restart();
    }
    Scenario {
        servers,
        clients: 3, // the third one is idle, so its reads after a restart never queue
        seed,
        settings,
        script: script.finish(),
        ..Scenario::default()
    }
}

/// So many hundredths of a time, in whole milliseconds.
fn share(of: Duration, hundredths: u32) -> Duration {
    Duration::millis((of.0 * u64::from(hundredths) / 100_000).max(1))
}

impl Script {
    fn time(&self, hundredths: u32) -> Duration {
        share(self.timeout, hundredths)
    }

    fn healthy_latency(&self, most: u32) -> Setting {
        let span = Span::new(share(self.network_unit, LATENCY), share(self.network_unit, most));
        Setting::Latency(Scope::All, span.into())
    }

    fn healthy_fsync(&self, hundredths: u32) -> Setting {
        Setting::Fsync(
            Scope::All,
            Span::exactly(share(self.network_unit, hundredths)).into(),
        )
    }

    fn latency(&self, scope: Scope, least: u32, most: u32) -> Setting {
        Setting::Latency(scope, Span::new(self.time(least), self.time(most)).into())
    }

    fn fsync(&self, least: u32, most: u32) -> Setting {
        Setting::Fsync(Scope::All, Span::new(self.time(least), self.time(most)).into())
    }

    /// All links are fast again.
    fn usual_latency(&self) -> Command {
        Command::Set(self.healthy_latency(LATENCY))
    }

    fn settings(&mut self, is_ordered: bool) -> Vec<Setting> {
        let (slowest, fsync) = (self.rng.one_of(&[3, 3, 10, 30]), self.rng.one_of(&[1, 1, 10]));
        let mut settings = vec![
            self.healthy_latency(slowest),
            self.healthy_fsync(fsync),
            Setting::ClientRetry(Some(self.time(50))),
            Setting::ClientTimeout(self.time(400)),
            Setting::ClientWindow(20),
            Setting::Contact(Contact::Random),
            Setting::Reads(Some(ReadMode::ReadIndex)),
        ];
        // A connection delivers each message once, and loses one only when it ends.
        if !is_ordered {
            let faults = [LOSS, Setting::Duplicate(Scope::All, TEN_PERCENT)];
            settings.extend(faults.into_iter().filter(|_| self.rng.percent(30)));
        }
        settings
    }

    /// One client writes all the time. Mostly, another one reads until shortly after the faults.
    fn add_clients(&mut self) {
        let (writes, reads) = (self.rng.one_of(&[30, 60, 100]), self.rng.one_of(&[0, 15, 40]));
        self.add_load(ClientId(1), LoadKind::Put, writes);
        if reads > 0 {
            self.add_load(ClientId(2), LoadKind::Get, reads);
            self.at(self.end + 200, Command::LoadStop(ClientId(2)));
        }
    }

    fn add_load(&mut self, client: ClientId, kind: LoadKind, every: u32) {
        let load = Load::every(kind, self.time(every));
        self.at(100, Command::Load { client, load });
    }

    /// After the faults, everything works.
    fn add_recovery(&mut self, has_loss: bool) {
        let at = self.end + 1;
        self.at(at, Command::Heal);
        self.at(at, Command::Fault(Fault::Resume, self.all()));
        self.at(at, Command::Fault(Fault::Restart, self.all()));
        self.at(at, self.usual_latency());
        if has_loss {
            self.at(at, Command::Set(Setting::Loss(Scope::All, Ppm(0))));
        }
        self.at(self.end + 100 * (PATIENCE as u32 + 10), Command::End);
    }

    /// A minority stays down or cut off, so the others must go on alone.
    fn lose_minority(&mut self) {
        let (one, other) = self.pair();
        let lost = match self.rng.number(1, self.servers / 2) {
            1 => vec![self.target()],
            _ => vec![one, other],
        };
        let command = match self.rng.percent(70) {
            true => Command::Fault(Fault::Crash, lost),
            false => self.partition(&lost),
        };
        self.at(self.end + 1, command);
    }

    /// A server is back before the others miss it, as under a process supervisor. It often has a snapshot and some later entries.
    /// Reads arrive before it has caught up, so they show what it has recovered from its disk.
    fn quick_restart(&mut self) {
        let target = if self.rng.percent(75) {
            LEADER
        } else {
            self.server()
        };
        self.from = self.rng.number(BEGIN + 300, self.end - 30);
        self.until = self.from + self.rng.number(1, 30);
        if self.rng.percent(75) {
            let earlier = self.from - self.rng.number(100, 300);
            self.at(earlier, Command::Snapshot(target));
        }
        let stop = self.rng.one_of(&[Fault::Crash, Fault::PowerOff]);
        self.stop(target, stop, Fault::Restart);
        for id in self.all() {
            let read = Command::Client {
                client: ClientId(3),
                operation: Operation::Read {
                    key: "x".into(),
                    mode: ReadMode::ReadIndex,
                },
                via: Some(id),
                within: None,
                words: None,
            };
            self.at(self.until, read);
        }
    }

    /// Separates these servers from the others.
    fn partition(&self, side: &[NodeId]) -> Command {
        let others = self.all().into_iter().filter(|id| !side.contains(id));
        let side = side.iter().copied().map(Endpoint::Server);
        Command::Partition(vec![side.collect(), others.map(Endpoint::Server).collect()])
    }

    /// The commands in the order of their times.
    fn finish(mut self) -> Vec<Timed> {
        let mut commands = std::mem::take(&mut self.commands);
        commands.sort_by_key(|(at, _)| *at);
        let timed = |(at, command)| Timed::new(WorldTime(0) + self.time(at), command);
        commands.into_iter().map(timed).collect()
    }

    fn at(&mut self, hundredths: u32, command: Command) {
        self.commands.push((hundredths, command));
    }

    fn all(&self) -> Vec<NodeId> {
        (1..=self.servers).map(NodeId).collect()
    }

    fn server(&mut self) -> NodeId {
        NodeId(self.rng.number(1, self.servers))
    }

    /// The leader in half of the cases.
    fn target(&mut self) -> NodeId {
        if self.rng.percent(50) {
            LEADER
        } else {
            self.server()
        }
    }

    /// Two different servers.
    fn pair(&mut self) -> (NodeId, NodeId) {
        let one = self.server();
        let other = (one.0 - 1 + self.rng.number(1, self.servers - 1)) % self.servers + 1;
        (one, NodeId(other))
    }

    /// A link from or to the leader, or any link.
    fn aimed_link(&mut self) -> Link {
        match (self.rng.number(0, 2), self.pair()) {
            (0, (from, to)) => link(from, to),
            (1, (_, to)) => link(LEADER, to),
            (_, (from, _)) => link(from, LEADER),
        }
    }

    fn fault(&mut self, begin: Command, end: Command) {
        self.at(self.from, begin);
        self.at(self.until, end);
    }

    /// Stops a server. If it is the leader, nobody knows its name, so all servers go on in the end.
    fn stop(&mut self, target: NodeId, stop: Fault, go_on: Fault) {
        let stopped = if target == LEADER {
            self.all()
        } else {
            vec![target]
        };
        self.fault(Command::Fault(stop, vec![target]), Command::Fault(go_on, stopped));
    }

    /// Pauses a server. If the library must not be paused, the server is cut off.
    fn pause(&mut self, target: NodeId) {
        match self.may_pause {
            true => self.stop(target, Fault::Pause, Fault::Resume),
            false => self.fault(self.partition(&[target]), Command::Heal),
        }
    }
}

fn link(from: NodeId, to: NodeId) -> Link {
    let (from, to) = (Endpoint::Server(from), Endpoint::Server(to));
    Link { from, to }
}

fn isolate(script: &mut Script) {
    let target = script.target();
    script.fault(script.partition(&[target]), Command::Heal);
}

fn cut(script: &mut Script) {
    let link = script.aimed_link();
    script.fault(Command::Cut(link), Command::Heal);
}

/// All messages on a link arrive late.
fn delay(script: &mut Script) {
    let (link, late) = (script.aimed_link(), script.rng.one_of(&[100, 250, 400]));
    let slow = script.latency(Scope::Link(link), late, late);
    script.fault(Command::Set(slow), script.usual_latency());
}

/// The leader hears all others late, and then it pauses. It goes on with old messages, while they have elected another one.
fn lag(script: &mut Script) {
    for id in script.all() {
        let slow = script.latency(Scope::Link(link(id, LEADER)), 100, 400);
        script.at(script.from, Command::Set(slow));
    }
    script.from = script.end.min(script.from + script.rng.number(0, 300));
    script.until = script.end.min(script.from + script.rng.number(150, 300));
    script.pause(LEADER);
    script.at(script.until, script.usual_latency());
}

/// One message arrives late.
fn hold(script: &mut Script) {
    let (from, to) = script.pair();
    let plan = |handling| {
        Command::Plan(Plan {
            handling,
            kind: None,
            from: Endpoint::Server(from),
            to: Endpoint::Server(to),
        })
    };
    script.fault(plan(Handling::Hold), plan(Handling::Deliver));
    // A link that is down holds its next message only after the faults.
    script.at(script.end + 200, plan(Handling::Deliver));
}

fn pause(script: &mut Script) {
    let target = script.target();
    script.pause(target);
}

fn crash(script: &mut Script) {
    let target = script.target();
    script.stop(target, Fault::Crash, Fault::Restart);
}

fn power_off(script: &mut Script) {
    let target = script.target();
    script.stop(target, Fault::PowerOff, Fault::PowerOn);
}

/// The leader is cut off with entries that no other server has, and crashes. The disks of the others are slow, so their terms rise without
/// a new leader.
fn failed_elections(script: &mut Script) {
    script.until = script.end.min(script.from + script.rng.number(400, 1_200));
    script.fault(script.partition(&[LEADER]), Command::Heal);
    script.from = script.until.min(script.from + script.rng.number(30, 70));
    script.stop(LEADER, Fault::Crash, Fault::Restart);
    script.fault(
        Command::Set(script.fsync(50, 150)),
        Command::Set(script.healthy_fsync(1)),
    );
}

fn snapshot(script: &mut Script) {
    let target = script.target();
    script.at(script.from, Command::Snapshot(target));
}

/// Whoever is behind then needs a snapshot, whichever server leads.
fn snapshot_all(script: &mut Script) {
    for id in script.all() {
        script.at(script.from, Command::Snapshot(id));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_random_scenario_can_be_parsed_with_any_election_timeout() {
        for (seed, ms) in (0..300).zip([10, 225, 10_000].into_iter().cycle()) {
            let scenario = random_scenario(
                seed,
                Duration::millis(ms),
                Duration::millis(1 + seed),
                seed % 2 == 0,
                seed % 5 > 0,
            );
            let text = scenario.to_string();
            assert_eq!(Scenario::parse(&text).as_ref(), Ok(&scenario), "{text}");
        }
    }
}

//! The random scenarios for a library. All times are shares of its election timeout, and each scenario has its own mix of faults.

use super::driver::PATIENCE;
use raft_core::Duration;
use raft_scenario::Scenario;
use raft_sim::ScenarioRng;

/// When faults begin and end, in hundredths of the election timeout.
const FAULTS: (u32, u32) = (200, 1_400);

/// A scenario while it is written.
struct Script {
    rng: ScenarioRng,
    timeout: Duration,
    servers: u32,
    /// The time of the next fault, and that of its end.
    from: u32,
    until: u32,
    commands: Vec<(u32, String)>,
}

/// Adds a fault, and its end.
type Fault = fn(&mut Script);

const ALL: [Fault; 10] = [
    isolate,
    cut,
    delay,
    lag,
    hold,
    pause,
    crash,
    power_off,
    snapshot,
    snapshot_all,
];

pub(super) fn random_scenario(seed: u64, timeout: Duration, is_ordered: bool) -> Scenario {
    let mut rng = ScenarioRng::for_search(seed, u32::MAX - 2);
    let servers = rng.one_of(&[3, 3, 3, 3, 5]);
    let mut script = Script {
        rng,
        timeout,
        servers,
        from: 0,
        until: 0,
        commands: Vec::new(),
    };
    let header = script.header(is_ordered);
    let mut faults = ALL
        .map(|fault| (script.rng.one_of(&[0, 1, 1, 3]), fault))
        .to_vec();
    faults.push((1, isolate));
    for _ in 0..script.rng.number(3, 12) {
        script.from = script.rng.number(FAULTS.0, FAULTS.1 - 10);
        let lasts = script.rng.one_of(&[20, 100, 300, 500]);
        script.until = FAULTS.1.min(script.from + script.rng.number(lasts / 2, lasts));
        script.rng.weighted(&faults)(&mut script);
    }
    script.clients_and_calm(&header);
    script.commands.sort_by_key(|(at, _)| *at);
    let commands = script
        .commands
        .iter()
        .map(|(at, command)| format!("@{} {command}\n", script.time(*at)));
    let text = format!(
        "raft 1\nservers {servers}\nclients 2\nseed {seed}\n{}\n{}",
        header.join("\n"),
        commands.collect::<String>()
    );
    Scenario::parse(&text).expect("a random scenario is valid")
}

impl Script {
    /// So many hundredths of the election timeout, as a scenario writes them.
    fn time(&self, hundredths: u32) -> String {
        format!("{}ms", (self.timeout.0 * u64::from(hundredths) / 100_000).max(1))
    }

    fn header(&mut self, is_ordered: bool) -> Vec<String> {
        let (slowest, fsync) = (self.rng.one_of(&[3, 3, 10, 30]), self.rng.one_of(&[1, 1, 10]));
        let mut settings = vec![
            format!("latency {}..{}", self.time(3), self.time(slowest)),
            format!("fsync {}", self.time(fsync)),
            format!("client-retry {}", self.time(50)),
            format!("client-timeout {}", self.time(400)),
            "client-window 20".into(),
            "contact random".into(),
            "reads read-index".into(),
        ];
        // A connection delivers each message once, and loses one only when it ends.
        if !is_ordered {
            settings.extend(self.rng.percent(30).then(|| "loss 10%".into()));
            settings.extend(self.rng.percent(30).then(|| "duplicate 10%".into()));
        }
        settings
            .into_iter()
            .map(|setting| format!("set {setting}"))
            .collect()
    }

    /// Clients write and read all the time. After the faults, everything works.
    fn clients_and_calm(&mut self, header: &[String]) {
        let (writes, reads) = (self.rng.one_of(&[30, 60, 100]), self.rng.one_of(&[0, 15, 40]));
        let (all, end) = (format!("S1..S{}", self.servers), FAULTS.1);
        self.commands
            .push((100, format!("load C1 put every {}", self.time(writes))));
        if reads > 0 {
            self.commands
                .push((100, format!("load C2 get every {}", self.time(reads))));
            self.commands.push((end + 200, "load C2 stop".into()));
        }
        let mut cures = vec![
            "heal".into(),
            format!("resume {all}"),
            format!("restart {all}"),
            format!("set latency {}", self.time(3)),
        ];
        cures.extend(
            header
                .iter()
                .any(|line| line.starts_with("set loss"))
                .then(|| "set loss 0%".into()),
        );
        self.commands
            .extend(cures.into_iter().map(|cure| (end + 1, cure)));
        self.commands
            .push((end + 100 * (PATIENCE as u32 + 10), "end".into()));
    }

    fn server(&mut self) -> String {
        format!("S{}", self.rng.number(1, self.servers))
    }

    /// The leader in half of the cases.
    fn target(&mut self) -> String {
        if self.rng.percent(50) {
            "leader".into()
        } else {
            self.server()
        }
    }

    fn link(&mut self) -> (u32, u32) {
        let from = self.rng.number(1, self.servers);
        (
            from,
            (from - 1 + self.rng.number(1, self.servers - 1)) % self.servers + 1,
        )
    }

    /// A link from or to the leader, or any link.
    fn aimed_link(&mut self) -> String {
        match (self.rng.number(0, 2), self.link()) {
            (0, (from, to)) => format!("S{from}->S{to}"),
            (1, (_, to)) => format!("leader->S{to}"),
            (_, (from, _)) => format!("S{from}->leader"),
        }
    }

    fn fault(&mut self, begin: String, end: String) {
        self.commands.extend([(self.from, begin), (self.until, end)]);
    }

    /// Stops a server. If it is the leader, nobody knows its name, so all servers go on in the end.
    fn stop(&mut self, stop: &str, go_on: &str) {
        let target = self.target();
        let stopped = if target == "leader" {
            format!("S1..S{}", self.servers)
        } else {
            target.clone()
        };
        self.fault(format!("{stop} {target}"), format!("{go_on} {stopped}"));
    }
}

fn isolate(script: &mut Script) {
    let target = script.target();
    let others = (1..=script.servers)
        .map(|id| format!("S{id}"))
        .filter(|name| *name != target);
    script.fault(
        format!("partition {target} | {}", others.collect::<Vec<_>>().join(" ")),
        "heal".into(),
    );
}

fn cut(script: &mut Script) {
    let link = script.aimed_link();
    script.fault(format!("cut {link}"), "heal".into());
}

/// All messages on a link arrive late.
fn delay(script: &mut Script) {
    let (link, late) = (script.aimed_link(), script.rng.one_of(&[100, 250, 400]));
    script.fault(
        format!("set latency {link} {}", script.time(late)),
        format!("set latency {}", script.time(3)),
    );
}

/// The leader hears all others late, and then it pauses. It goes on with old messages, while they have elected another one.
fn lag(script: &mut Script) {
    let (least, most) = (script.time(100), script.time(400));
    let slow =
        (1..=script.servers).map(|id| (script.from, format!("set latency S{id}->leader {least}..{most}")));
    script.commands.extend(slow.collect::<Vec<_>>());
    script.from = FAULTS.1.min(script.from + script.rng.number(0, 300));
    script.until = FAULTS.1.min(script.from + script.rng.number(150, 300));
    script.fault("pause leader".into(), format!("resume S1..S{}", script.servers));
    script
        .commands
        .push((script.until, format!("set latency {}", script.time(3))));
}

/// One message arrives late.
fn hold(script: &mut Script) {
    let (from, to) = script.link();
    let deliver = format!("deliver message S{from}->S{to}");
    script.fault(format!("hold message S{from}->S{to}"), deliver.clone());
    // A link that is down holds its next message only after the faults.
    script.commands.push((FAULTS.1 + 200, deliver));
}

fn pause(script: &mut Script) {
    script.stop("pause", "resume");
}

fn crash(script: &mut Script) {
    script.stop("crash", "restart");
}

fn power_off(script: &mut Script) {
    script.stop("power-off", "power-on");
}

fn snapshot(script: &mut Script) {
    let target = script.target();
    script.commands.push((script.from, format!("snapshot {target}")));
}

/// Whoever is behind then needs a snapshot, whichever server leads.
fn snapshot_all(script: &mut Script) {
    let at = script.from;
    script
        .commands
        .extend((1..=script.servers).map(|id| (at, format!("snapshot S{id}"))));
}

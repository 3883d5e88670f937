//! The initial part of a random scenario: servers, clients, settings and loads.

use super::ScenarioBuilder;
use super::scenario_rng::{ScenarioRng, span_ms};
use raft_core::{Duration, NodeId, ReadMode, Repair};
use raft_scenario::{
    Command, Contact, Expect, Expected, Keys, Load, LoadKind, Pace, Ppm, Rate, Scenario, Scope, Setting,
    Storage, Timed,
};
use raft_trace::{ClientId, Protocol, WorldTime};

/// The clock drift that leases tolerate.
const DRIFT_BOUND: Ppm = Ppm(20_000);
/// The largest drift of a single clock. Two such clocks stay within [`DRIFT_BOUND`].
const DRIFT: i32 = 9_000;

/// The read modes of a scenario. Three modes promise linearizable reads: the log, the read index and leases. Some
/// scenarios use all modes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ReadModes {
    /// One mode for all reads. `None`: as commands in the log.
    Only(Option<ReadMode>),
    /// A random mode for each read.
    Any,
}

impl ReadModes {
    fn draw(rng: &mut ScenarioRng) -> ReadModes {
        rng.weighted(&[
            (3, ReadModes::Only(None)),
            (3, ReadModes::Only(Some(ReadMode::ReadIndex))),
            (3, ReadModes::Only(Some(ReadMode::Lease))),
            (2, ReadModes::Only(Some(ReadMode::Stale))),
            (2, ReadModes::Only(Some(ReadMode::LeaderLocal))),
            (2, ReadModes::Any),
        ])
    }

    /// The mode of a single read.
    pub(super) fn mode(self, rng: &mut ScenarioRng) -> Option<ReadMode> {
        match self {
            ReadModes::Only(mode) => mode,
            ReadModes::Any => rng.one_of(&[
                None,
                Some(ReadMode::Stale),
                Some(ReadMode::LeaderLocal),
                Some(ReadMode::ReadIndex),
                Some(ReadMode::Lease),
            ]),
        }
    }

    /// Whether some reads rely on clocks.
    pub(super) fn by_lease(self) -> bool {
        matches!(self, ReadModes::Any | ReadModes::Only(Some(ReadMode::Lease)))
    }
}

/// The scenario without faults, and its read modes.
pub(super) fn initial_scenario(
    seed: u64,
    reads: Option<ReadModes>,
    rng: &mut ScenarioRng,
) -> (Scenario, ReadModes) {
    let (servers, clients) = (rng.number(3, 7), rng.number(1, 3));
    let reads = reads.unwrap_or_else(|| ReadModes::draw(rng));
    let mut settings = network_and_disks(rng);
    settings.extend(clocks(servers, rng));
    settings.extend(extensions(reads, rng));
    settings.extend(client_behavior(rng));
    settings.extend(real_systems(&mut ScenarioRng::new(seed, 1)));
    let voters = rng.number(3, servers);
    let script = (1..=clients).map(|n| {
        Timed::new(
            WorldTime(0),
            Command::Load {
                client: ClientId(n),
                load: load(rng),
            },
        )
    });
    let expects = vec![Expect {
        what: Expected::NoViolation,
        at: None,
    }];
    let scenario = Scenario {
        names: Vec::new(),
        steps: Vec::new(),
        cases: None,
        title: format!("Random world {seed}"),
        protocol: Protocol::Raft,
        program: None,
        servers,
        voters: (voters < servers).then_some(voters),
        clients,
        seed,
        regions: Vec::new(),
        begins: Vec::new(),
        experiment: None,
        script: script.collect(),
        settings,
        expects,
    };
    (scenario, reads)
}

fn network_and_disks(rng: &mut ScenarioRng) -> Vec<Setting> {
    let timeout = rng.one_of(&[(150, 300), (150, 300), (150, 160), (60, 400)]);
    // With one entry per message, entries of old terms reach a majority one by one. Figure 8 needs this.
    let max_entries = rng.one_of(&[1, 1, 2, 64]);
    let mut settings = vec![
        Setting::ElectionTimeout(Scope::All, span_ms(timeout)),
        Setting::MaxEntries(max_entries),
        Setting::Latency(Scope::All, rng.latency()),
        Setting::Loss(Scope::All, rng.loss()),
        Setting::Duplicate(Scope::All, rng.duplicate()),
        Setting::Fsync(Scope::All, rng.fsync()),
        Setting::TornWrites(rng.percent(50)),
    ];
    if rng.percent(10) {
        let rate = rng.one_of(&[20_000, 50_000, 200_000]);
        settings.push(Setting::Bandwidth(Scope::All, Some(Rate(rate))));
    }
    settings
}

fn clocks(servers: u32, rng: &mut ScenarioRng) -> Vec<Setting> {
    let wrong = rng.one_of(&[0, 1, servers]);
    (1..=wrong)
        .map(|n| Setting::Drift(Scope::Server(NodeId(n)), drift(rng)))
        .collect()
}

/// A drift that leases tolerate.
pub(super) fn drift(rng: &mut ScenarioRng) -> i32 {
    rng.number(0, 2 * DRIFT as u32) as i32 - DRIFT
}

/// Extensions to Figure 2. One scenario in three has none, so that the basic protocol is tested as well. Leases always
/// need their extensions.
fn extensions(reads: ReadModes, rng: &mut ScenarioRng) -> Vec<Setting> {
    let ReadModes::Only(mode) = reads else {
        let mode = reads.mode(rng);
        return [vec![Setting::Reads(mode)], extended(rng)].concat();
    };
    let by = Setting::Reads(mode);
    if rng.number(0, 2) > 0 || reads.by_lease() {
        [vec![by], extended(rng)].concat()
    } else if mode.is_some() {
        vec![by]
    } else {
        Vec::new()
    }
}

fn extended(rng: &mut ScenarioRng) -> Vec<Setting> {
    let mut is = || rng.number(0, 1) == 0;
    let (hint, pre_vote, check_quorum, stickiness) = (is(), is(), is(), is());
    vec![
        Setting::Inflight(rng.one_of(&[1, 2, 8])),
        Setting::Repair(if hint {
            Repair::ConflictHint
        } else {
            Repair::StepBack
        }),
        Setting::PreVote(pre_vote),
        Setting::CheckQuorum(check_quorum),
        Setting::Stickiness(stickiness),
        Setting::DriftBound(DRIFT_BOUND),
        Setting::SnapshotEvery(rng.one_of(&[None, Some(3), Some(10), Some(50)])),
    ]
}

/// What real systems do differently from the paper.
fn real_systems(rng: &mut ScenarioRng) -> Vec<Setting> {
    let storage = rng.one_of(&[
        Storage::Parallel,
        Storage::Parallel,
        Storage::WriteFirst,
        Storage::Blocking,
    ]);
    vec![
        Setting::Storage(storage),
        Setting::SnapshotKeep(rng.one_of(&[0, 0, 3, 20])),
        Setting::Restore(Duration::millis(rng.one_of(&[0, 0, 20, 500]))),
        Setting::Apply(span_ms(rng.one_of(&[(0, 0), (0, 0), (0, 2)]))),
        Setting::PromoteAt(rng.one_of(&[Ppm::ALL, Ppm(900_000)])),
    ]
}

/// Settings for the servers that clients ask and for retries.
fn client_behavior(rng: &mut ScenarioRng) -> Vec<Setting> {
    let mut settings = Vec::new();
    if rng.percent(20) {
        settings.push(Setting::Contact(Contact::Random));
    }
    if rng.percent(30) {
        let retry = rng.one_of(&[None, Some(50), Some(150)]);
        settings.push(Setting::ClientRetry(retry.map(Duration::millis)));
    }
    settings
}

/// A random load.
pub(super) fn load(rng: &mut ScenarioRng) -> Load {
    let half = LoadKind::Mixed(Ppm(500_000));
    let kind = rng.one_of(&[LoadKind::Put, half, half, LoadKind::Get, LoadKind::Del]);
    let time = Duration::millis(rng.one_of(&[20, 50, 100, 200]));
    let pace = if rng.percent(30) {
        Pace::After(time)
    } else {
        let queue = rng.one_of(&[1, 1, 20]);
        Pace::Every { time, queue }
    };
    let keys = match rng.number(0, 3) {
        0 => Keys::Of(rng.number(1, 5)),
        1 => Keys::One("x".into()),
        _ => Keys::InTurn,
    };
    let within = rng.percent(20).then(|| Duration::millis(rng.one_of(&[100, 500])));
    Load {
        pace,
        keys,
        within,
        ..Load::every(kind, time)
    }
}

impl ScenarioBuilder {
    /// After the faults, when all servers work again, clients send fewer requests.
    pub(super) fn calm_load(&mut self, at: u32) {
        for n in 1..=self.scenario.clients {
            let client = ClientId(n);
            let half = LoadKind::Mixed(Ppm(500_000));
            let load = Load::every(half, Duration::millis(500));
            self.at(at, Command::Load { client, load });
        }
    }
}

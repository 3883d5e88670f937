//! Plants one or two faults in healthy runs of all presets, and counts how often the diagnosis names them. What the faults did is
//! measured without the diagnosis.

use crate::diagnosis::{diagnosed, parse};
use crate::progress::systems;
use raft_core::{NodeId, Role};
use raft_lab::Run;
use raft_lab::diagnosis::{Effect, Trouble};
use raft_lab::experiments::RunFigures;
use raft_scenario::{Scenario, Settings, Timed};
use raft_trace::{Event, Outcome, Topology};
use std::ops::Range;

/// Each kind of fault, and what ends it. `SA` and `SB` are two servers. `SHORT` is a fifth of the longest election timeout, and `LONG` three
/// times that timeout.
const FAULTS: &[(&str, &str)] = &[
    ("crash SA", "restart SA"),
    ("crash SA SB", "restart SA SB"),
    ("power-off SA", "power-on SA"),
    ("pause SA", "resume SA"),
    ("freeze SA", "resume SA"),
    ("wipe SA", ""),
    ("restore-backup SA", ""),
    ("stall SA LONG", ""),
    ("clock-jump SA +LONG", ""),
    ("clock-jump SA -LONG", ""),
    ("timeout SA", ""),
    ("snapshot SA", ""),
    ("transfer SA->SB", ""),
    ("remove SA", ""),
    ("add SPARE", ""),
    ("learner SPARE", ""),
    ("voters SB SPARE", ""),
    ("recover SA", ""),
    ("partition SA | OTHERS", "heal"),
    ("partition SA C1 | OTHERS", "heal"),
    ("cut SA->SB", "mend SA->SB"),
    ("cut SA->SB;cut SB->SA", "heal"),
    ("cut C1->SA", "mend C1->SA"),
    ("drop AppendEntries SA->SB", ""),
    ("hold Request C1->SA", ""),
    ("set latency SHORT", "set latency 10ms..15ms"),
    ("set latency LONG", "set latency 10ms..15ms"),
    ("set latency SA->SB LONG", "set latency SA->SB 10ms..15ms"),
    ("set loss 30%", "set loss 0%"),
    ("set loss SA->SB 90%", "set loss SA->SB 0%"),
    ("set duplicate 20%", "set duplicate 0%"),
    ("set bandwidth SA->SB 100B/s", "set bandwidth SA->SB unlimited"),
    ("set write SA LONG", "set write SA 100us..200us"),
    ("set fsync SA SHORT", "set fsync SA 1ms..3ms"),
    ("set fsync SA LONG", "set fsync SA 1ms..3ms"),
    ("set fsync SHORT", "set fsync 1ms..3ms"),
    ("set disk SA full", "set disk SA honest;restart SA"),
    ("set disk SA lies", "set disk SA honest"),
    ("set drift SA 40%", "set drift SA 0%"),
    ("set message-cost 100ms", "set message-cost 0ms"),
    ("set apply SHORT", "set apply 0ms"),
];

/// Random numbers from a linear congruential generator.
struct Dice(u64);

impl Dice {
    fn roll(&mut self, range: Range<u64>) -> u64 {
        self.0 = self
            .0
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        range.start + (self.0 >> 33) % (range.end - range.start)
    }
}

/// A healthy run, and the faults in it.
struct Case {
    healthy: String,
    /// The lines of each fault, and those that end it.
    faults: Vec<(String, String)>,
}

impl Case {
    /// The first fault is of this kind. Every second case has another one.
    fn new(settings: &str, kind: usize, seed: u64) -> Case {
        let mut dice = Dice(seed);
        let timeout = Settings::of(&parse(settings)).election_timeouts().max.0 / 1_000;
        let voters = [3, 3, 5][dice.roll(0..3) as usize];
        let pace = ["every", "after"][dice.roll(0..2) as usize];
        let healthy = format!(
            "{settings}servers {};voters {voters};@0ms timeout S1;@{timeout}ms backup S1..S{voters};@{timeout}ms load C1 put {pace} {}ms;@{}ms end",
            voters + 1,
            (timeout / 20).max(60),
            20 * timeout
        );
        let second = (seed % 2 == 1).then(|| dice.roll(0..FAULTS.len() as u64) as usize);
        let fault = |kind: usize| {
            // The leader is hit as often as all others together.
            let a = if dice.roll(0..2) == 0 {
                1
            } else {
                dice.roll(2..voters + 1)
            };
            let b = (a + dice.roll(0..voters - 1)) % voters + 1;
            let others: Vec<String> = (1..=voters + 1)
                .filter(|id| *id != a)
                .map(|id| format!("S{id}"))
                .collect();
            let lines = |text: &str, at: u64| -> String {
                let text = text
                    .replace("SPARE", &format!("S{}", voters + 1))
                    .replace("OTHERS", &others.join(" "));
                let text = text
                    .replace("SHORT", &format!("{}ms", timeout / 5))
                    .replace("LONG", &format!("{}ms", 3 * timeout));
                let text = text
                    .replace("SA", &format!("S{a}"))
                    .replace("SB", &format!("S{b}"));
                text.split_terminator(';')
                    .map(|line| format!("@{at}ms {line};"))
                    .collect()
            };
            let (begin, end) = FAULTS[kind];
            let at = dice.roll(3 * timeout..9 * timeout);
            let until = at + dice.roll(timeout / 2..6 * timeout);
            (
                lines(begin, at),
                lines(if dice.roll(0..2) == 0 { end } else { "" }, until),
            )
        };
        let faults = [kind].into_iter().chain(second).map(fault).collect();
        Case { healthy, faults }
    }

    /// What ends a fault stays without it, because a `heal` also ends the other fault.
    fn scenario(&self, seed: u64, has: impl Fn(usize) -> bool) -> Scenario {
        let lines = |(n, (begin, end)): (usize, &(String, String))| {
            format!("{}{end}", if has(n) { begin } else { "" })
        };
        let faults: String = self.faults.iter().enumerate().map(lines).collect();
        parse(&format!("seed {seed};{};{faults}", self.healthy))
    }

    /// Whether a trouble names a line of this fault.
    fn is_named(&self, fault: usize, trouble: &Trouble) -> bool {
        let planted = parse(&format!("servers 6;{}", self.faults[fault].0)).script;
        let mut named = trouble
            .cause
            .lines()
            .filter_map(|line| Some(Timed::new(line.at?, line.command.clone())));
        named.any(|timed| planted.contains(&timed))
    }

    /// Whether this fault makes nothing worse, neither alone nor with the other one, in the sum of several seeds.
    fn did_nothing(&self, fault: usize, seed: u64, trouble: &Trouble) -> bool {
        let servers = trouble.mechanism.servers();
        [false, true]
            .into_iter()
            .take(self.faults.len())
            .all(|has_other| {
                let sum = |has: bool| {
                    let scenario = |seed| self.scenario(seed, |n| if n == fault { has } else { has_other });
                    (seed..seed + 3)
                        .map(|seed| Fate::of(&scenario(seed), &servers))
                        .fold(Fate::default(), Fate::add)
                };
                !sum(true).is_worse_than(&sum(false), trouble.effect)
            })
    }
}

/// One of the runs with planted faults.
pub(crate) fn planted_scenario(number: usize) -> Scenario {
    let mut presets = systems();
    presets.sort();
    let (settings, seed) = (&presets[number / FAULTS.len() % presets.len()].1, number as u64);
    Case::new(settings, number % FAULTS.len(), seed).scenario(seed, |_| true)
}

/// What clients and operators measure.
#[derive(Clone, Copy, Default)]
struct Fate {
    answers: u64,
    longest_gap_us: u64,
    without_leader_us: u64,
    leaders: u64,
    /// How often a leader lost its majority. The same leader can regain it without an election.
    outages: u64,
    /// How many committed entries the chosen followers lack at the end. The spare server does not count while it is empty.
    lag: u64,
}

impl Fate {
    fn of(scenario: &Scenario, followers: &[NodeId]) -> Fate {
        let (mut run, mut figures, mut answers) = (Run::unchecked(scenario), RunFigures::default(), 0);
        let (mut topology, mut leader, mut outages) = (Topology::default(), None, 0);
        run.observe_until(scenario.ends_at(), |event| {
            if topology.observe(&event.event) {
                let before = std::mem::replace(&mut leader, topology.followed_leader());
                outages += u64::from(before.is_some() && leader.is_none());
            }
            figures.observe(event);
            answers += u64::from(matches!(
                event.event,
                Event::Returned {
                    outcome: Outcome::Ok { .. },
                    ..
                }
            ));
        });
        let figures = figures.until(run.now());
        let committed = figures.raft.as_ref().map_or(0, |raft| raft.committed_entries);
        let servers = run.state().servers;
        let members = servers.iter().filter(|server| {
            followers.contains(&server.id) && server.term.0 > 0 && server.role != Role::Leader
        });
        let stored = members.map(|server| {
            server
                .claimed
                .as_ref()
                .unwrap_or(&server.durable)
                .log
                .last_index()
                .0
        });
        Fate {
            answers,
            outages,
            longest_gap_us: figures.longest_write_gap_us.unwrap_or(0),
            leaders: figures.raft.as_ref().map_or(0, |raft| raft.elections_won),
            without_leader_us: figures.raft.map_or(0, |raft| raft.without_leader_us),
            lag: stored.map(|stored| committed.saturating_sub(stored)).sum(),
        }
    }

    fn add(self, other: Fate) -> Fate {
        Fate {
            answers: self.answers + other.answers,
            longest_gap_us: self.longest_gap_us + other.longest_gap_us,
            without_leader_us: self.without_leader_us + other.without_leader_us,
            leaders: self.leaders + other.leaders,
            outages: self.outages + other.outages,
            lag: self.lag + other.lag,
        }
    }

    fn is_worse_than(&self, other: &Fate, effect: Effect) -> bool {
        let exceeds = |a: u64, b: u64, percent: u64| 100 * a > (100 + percent) * b;
        match effect {
            // A few entries are always in flight.
            Effect::Behind => exceeds(self.lag, other.lag + 10, 2),
            Effect::NoLeader => {
                exceeds(self.without_leader_us, other.without_leader_us, 10)
                    || exceeds(self.leaders, other.leaders, 10)
                    || exceeds(self.outages, other.outages, 10)
            }
            Effect::NoProgress | Effect::NoAnswer | Effect::FewAnswers => {
                exceeds(other.answers, self.answers, 2)
                    || exceeds(self.longest_gap_us, other.longest_gap_us, 20)
            }
        }
    }

    /// Whether nobody can overlook the difference: a pause of two seconds more, or half of the answers.
    fn is_far_worse_than(&self, other: &Fate) -> bool {
        self.longest_gap_us > other.longest_gap_us + 2_000_000 || 2 * self.answers < other.answers
    }
}

/// Plants every kind of fault in every preset so many times, and looks at every `step`th of these runs.
fn planted_faults_are_named(rounds: usize, step: usize) {
    let mut presets = systems();
    presets.sort();
    let cases = (0..rounds * presets.len() * FAULTS.len()).step_by(step);
    let (runs, mut troubles, mut missed, mut idle) = (cases.len(), 0, Vec::new(), Vec::new());
    for number in cases {
        let seed = number as u64;
        let case = Case::new(
            &presets[number / FAULTS.len() % presets.len()].1,
            number % FAULTS.len(),
            seed,
        );
        let scenario = case.scenario(seed, |_| true);
        let found = diagnosed(&scenario).0.troubles;
        // A trouble that the diagnosis overlooks counts as one without a cause.
        if found.is_empty()
            && Fate::of(&scenario, &[]).is_far_worse_than(&Fate::of(&case.scenario(seed, |_| false), &[]))
        {
            troubles += 1;
            missed.push(format!("no trouble in {}", scenario.one_line()));
        }
        troubles += found.len();
        for trouble in found {
            let told = format!(
                "{}. {} {}",
                trouble.effect_text(),
                trouble.cause.text(),
                scenario.one_line()
            );
            let named: Vec<usize> = (0..case.faults.len())
                .filter(|fault| case.is_named(*fault, &trouble))
                .collect();
            if named.is_empty() {
                missed.push(told);
            } else if named.iter().any(|fault| case.did_nothing(*fault, seed, &trouble)) {
                idle.push(told);
            }
        }
    }
    let (named, details) = (
        troubles - missed.len(),
        format!("missed: {missed:#?}\nidle: {idle:#?}"),
    );
    println!(
        "{details}\n{runs} runs, {troubles} troubles: {named} name a planted fault, {} one that did nothing",
        idle.len()
    );
    let allowed = (troubles / 50).max(1); // 2 %, and one in a small sample
    assert!(
        3 * troubles > runs && missed.len() <= allowed && idle.is_empty(),
        "{details}"
    );
}

#[test]
fn a_sample_of_planted_faults_is_named() {
    planted_faults_are_named(1, if option_env!("SWEEP").is_some() { 17 } else { 53 });
}

#[test]
#[ignore = "takes minutes"]
fn every_kind_of_fault_is_named_in_every_preset() {
    planted_faults_are_named(2, 1);
}

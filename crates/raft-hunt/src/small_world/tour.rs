//! Long random runs of a program, with a referee. Each run has its own mix of faults, because a fault that is always there hides what needs
//! its absence.

use super::SmallWorld;
use super::client_phrases::{get, put, read, read_behind, write};
use super::header::{duplicate, election_timeout, latency, servers};
use super::phrases::*;
use crate::{Finding, NotedStep, Probe, Standard, Trial};
use raft_core::{Change, Duration, NodeId, ReadMode};
use raft_scenario::{Command, Fault, Link, Load, LoadKind, Program, Scenario, Setting};
use raft_sim::ScenarioRng;
use raft_trace::{ClientId, Endpoint, Handling, PacketKind, Plan};

/// How many phrases a tour has.
const PHRASES: u32 = 16;
/// One tour in so many begins with a long log. It costs as much as several others.
const LONG_LOG_EVERY: u64 = 40;

/// They ask once, give up soon, and have many operations under way.
const IMPATIENT_CLIENTS: &[Setting] = &[
    Setting::ClientRetry(None),
    Setting::ClientTimeout(Duration::millis(200)),
    Setting::ClientWindow(100),
];

/// A kind of things that happen to a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    /// Clients write, also in bursts.
    Writes,
    /// Followers stop, and links fail.
    Losses,
    /// Leaders are replaced.
    Elections,
    /// Messages arrive twice, or terms later.
    OldMessages,
    /// Machines lose their power.
    PowerFailures,
    /// Servers make snapshots.
    Snapshots,
    /// Clients read without an entry.
    Reads,
    /// Servers join and leave.
    Members,
}

impl Theme {
    fn phrases(self) -> &'static [(u32, Phrase)] {
        match self {
            Theme::Writes => &[(4, put), (1, write_ten)],
            Theme::Losses => &[(1, bounce_follower), (1, mute), (3, heal)],
            Theme::Elections => &[
                (3, elect),
                (4, usurp),
                (2, elect_apart),
                (1, regroup),
                (1, bounce_leader),
                (1, succeed),
                (1, isolate),
                (3, come_back),
            ],
            Theme::OldMessages => &[
                (6, hold),
                (2, hold_votes),
                (3, release),
                (3, hold_for_a_term),
                (1, slow_link),
            ],
            Theme::PowerFailures => &[(2, lose_power), (1, blackout)],
            Theme::Snapshots => &[
                (4, snapshot),
                (2, snapshot_twice),
                (3, hold_snapshot),
                (3, snapshot_behind),
                (2, snapshot_unheard),
                (2, snapshot_overtakes),
            ],
            Theme::Reads => &[
                (6, read),
                (3, read_behind),
                (3, read_after_election),
                (2, read_in_two_terms),
            ],
            Theme::Members => &[
                (8, change_one),
                (3, change_after_election),
                (1, come_and_go),
                (1, add_twice),
            ],
        }
    }
}

/// What a tour has found, and the steps that it took.
#[derive(Debug)]
pub struct Toured {
    /// The first finding, and the scenario up to it.
    pub found: Option<(Finding, Scenario)>,
    /// The first step of each rule that gets a note.
    pub notes: Vec<NotedStep>,
    /// The steps of the simulation.
    pub steps: u64,
}

/// Runs the tour of this seed. It always has the last of the themes. If the program can repair logs, which it must with old messages and
/// writes, the tour ends with a [`Probe`].
#[must_use]
pub fn tour(program: &Program, themes: &[Theme], standard: &Standard, seed: u64) -> Toured {
    let mut rng = ScenarioRng::for_search(seed, u32::MAX - 1);
    let rare = [Theme::PowerFailures, Theme::Snapshots, Theme::Reads];
    let mut chosen = themes.to_vec();
    chosen.retain(|theme| !rare.contains(theme) || Some(theme) == themes.last() || rng.percent(40));
    // Some mistakes show only while the logs are empty.
    if matches!(themes.last(), Some(Theme::OldMessages | Theme::PowerFailures)) && seed % 5 == 3 {
        chosen.retain(|theme| *theme != Theme::Writes);
    }
    let phrases = mix(&chosen, &mut rng);
    let mut scenario = header(&chosen, &mut rng);
    (scenario.seed, scenario.program) = (seed, Some(program.clone()));
    let mut world = SmallWorld::with(Trial::refereed(&scenario, standard.clone()), scenario, rng);
    world.act(Command::Timeout(NodeId(1)));
    world.wait(30, 60);
    let repairs = chosen.contains(&Theme::Writes) && chosen.contains(&Theme::OldMessages);
    let is_long = repairs && seed.is_multiple_of(LONG_LOG_EVERY);
    if is_long {
        long_wrong_log(&mut world);
    }
    for _ in 0..if is_long { PHRASES / 4 } else { PHRASES } {
        if world.trial.found_at().is_none() {
            let most = world.rng.one_of(&[10, 30, 80]);
            world.wait(0, most);
            world.rng.weighted(&phrases)(&mut world);
        }
    }
    world.run_until(world.last_command());
    // The probe begins after the last command, also when the scenario is run again.
    world.act(Command::Heal);
    // A removed server can depose leaders for ever. The remedy (§6) needs a clock, and programs have none.
    let is_probed = repairs && !chosen.contains(&Theme::Members);
    let reads = chosen.contains(&Theme::Reads) && world.rng.percent(50);
    let probe = if reads { Probe::Read } else { Probe::Write };
    let before = world.scenario.clone();
    let is_stuck = is_probed && probe.is_stuck(&mut world, standard);
    let (finding, steps) = (world.trial.finding(), world.trial.steps);
    let noted = world
        .trial
        .referee()
        .into_iter()
        .flat_map(|referee| standard.notes(referee));
    let notes = noted
        .map(|step| NotedStep {
            step: step.clone(),
            run: world.scenario.clone(),
        })
        .collect();
    let found = match is_stuck {
        true => Some((Finding::Trouble(probe), before)),
        false => finding.zip(world.tried().scenario),
    };
    Toured { found, notes, steps }
}

/// Some of the phrases of these themes, and some of them more often.
fn mix(themes: &[Theme], rng: &mut ScenarioRng) -> Vec<(u32, Phrase)> {
    let all = themes.iter().flat_map(|theme| theme.phrases());
    let mut weighted: Vec<_> = all
        .map(|&(weight, phrase)| (weight * rng.one_of(&[0, 1, 1, 3]), phrase))
        .collect();
    weighted.push((1, heal));
    weighted
}

fn header(themes: &[Theme], rng: &mut ScenarioRng) -> Scenario {
    let has = |theme| themes.contains(&theme);
    let (one_spare, two_spare) = (servers(4).voters(3), servers(5).voters(3));
    let cluster = match has(Theme::Members) {
        true => rng.one_of(&[one_spare, one_spare, servers(4), two_spare]),
        false => servers(rng.one_of(&[3, 3, 3, 3, 4, 5])),
    };
    let steady = [latency(10, 10)];
    let (doubling, unsteady) = ([latency(10, 10), duplicate(20)], [latency(1, 30)]);
    let network: &[Setting] = match has(Theme::OldMessages) {
        true => rng.one_of(&[&steady[..], &steady, &doubling, &unsteady]),
        false => &steady,
    };
    let mut scenario = match has(Theme::Writes) {
        true => cluster.clients(2).with(IMPATIENT_CLIENTS).scenario(),
        false => cluster.clients(0).scenario(),
    };
    scenario.settings.extend(network);
    // Most elections are commands, so that a shortened run has no luck in it.
    scenario.settings.push(match has(Theme::Elections) {
        true => election_timeout(600, 1_200),
        false => election_timeout(20_000, 30_000),
    });
    scenario
}

fn write_ten(world: &mut SmallWorld) {
    burst(world, 10);
}

/// A client sends the leader one write in each millisecond.
fn burst(world: &mut SmallWorld, writes: u32) {
    let (client, via) = (ClientId(1), Some(world.leader()));
    let load = Load {
        via,
        ..Load::every(LoadKind::Put, Duration::millis(1))
    };
    world.act(Command::Load { client, load });
    world.wait(writes, writes);
    world.act(Command::LoadStop(client));
    world.wait(10, 40);
}

/// A leader has more entries than one message may take, and its last one is wrong. A leader two terms later must repair that log.
fn long_wrong_log(world: &mut SmallWorld) {
    let (old, writes) = (world.leader(), world.rng.one_of(&[70, 70, 130]));
    burst(world, writes);
    world.wait(50, 100);
    world.separate(&[old]);
    write(world, 1, Some(old));
    let mut others = world.servers();
    others.retain(|id| *id != old);
    for new in [others[0], others[1]] {
        world.act(Command::Timeout(new));
        world.await_leader(new, 80);
        write(world, 2, Some(new));
        world.wait(90, 140);
    }
    world.act(Command::Fault(Fault::Crash, vec![old]));
    world.act(Command::Fault(Fault::Restart, vec![old]));
    heal(world);
}

/// Holds the next message of this kind, until a later phrase releases it.
fn hold_next(world: &mut SmallWorld, kind: PacketKind, asker: NodeId, other: NodeId) {
    let (from, to) = if kind.is_reply() {
        (other, asker)
    } else {
        (asker, other)
    };
    let plan = Plan {
        handling: Handling::Hold,
        kind: Some(kind),
        from: Endpoint::Server(from),
        to: Endpoint::Server(to),
    };
    world.act(Command::Plan(plan));
    world.held.push((asker, plan));
}

/// A message of the leader, or the reply to it, stays on its way.
fn hold(world: &mut SmallWorld) {
    let leader = world.leader();
    let other = world.other(leader);
    let kind = world.rng.one_of(&[
        PacketKind::AppendEntries,
        PacketKind::Heartbeat,
        PacketKind::AppendEntriesReply,
    ]);
    hold_next(world, kind, leader, other);
    if kind == PacketKind::AppendEntries || world.rng.percent(50) {
        write(world, 1, Some(leader));
    }
    world.wait(25, 60);
}

/// A server stands for election. Some of its requests, or of the replies, stay on their way.
fn hold_votes(world: &mut SmallWorld) {
    let leader = world.leader();
    let candidate = world.other(leader);
    let kind = world
        .rng
        .one_of(&[PacketKind::RequestVote, PacketKind::RequestVoteReply]);
    for other in world.servers() {
        if other != candidate && world.rng.percent(70) {
            hold_next(world, kind, candidate, other);
        }
    }
    world.act(Command::Timeout(candidate));
    world.wait(15, 30);
}

/// One of the held messages arrives.
fn release(world: &mut SmallWorld) {
    if !world.held.is_empty() {
        let place = world.rng.number(0, world.held.len() as u32 - 1);
        let (_, plan) = world.held.remove(place as usize);
        let handling = Handling::Deliver;
        world.act(Command::Plan(Plan { handling, ..plan }));
    }
}

/// A server stands for election again. Then what was held in its earlier terms arrives, before its new messages are answered.
fn come_back(world: &mut SmallWorld) {
    let any = world.server();
    let server = world.held.last().map_or(any, |(asker, _)| *asker);
    heal(world);
    if world.trial.world().leader() == Some(server) {
        world.act(Command::Fault(Fault::Crash, vec![server]));
    }
    world.act(Command::Fault(Fault::Restart, vec![server]));
    world.wait(0, 90);
    world.act(Command::Timeout(server));
    let patience = world.rng.one_of(&[2, 40, 40, 40]);
    world.await_leader(server, patience);
    if world.has_read && world.rng.percent(60) {
        get(world, 1, ReadMode::ReadIndex, server);
    }
    world.wait(0, 12);
    while !world.held.is_empty() && world.rng.percent(90) {
        release(world);
    }
    world.wait(10, 40);
}

/// The next messages of the leader arrive only when it leads again.
fn hold_for_a_term(world: &mut SmallWorld) {
    let leader = world.leader();
    for other in world.servers() {
        if other != leader && world.rng.percent(80) {
            hold_next(world, PacketKind::Heartbeat, leader, other);
        }
    }
    world.wait(50, 60);
    come_back(world);
}

/// A leader serves reads in two of its terms, and messages of the first one arrive in the second.
fn read_in_two_terms(world: &mut SmallWorld) {
    let leader = world.leader();
    get(world, 1, ReadMode::ReadIndex, leader);
    world.wait(30, 60);
    hold_for_a_term(world);
}

/// The leader does not hear that a follower has its entries, and sends it a snapshot of some of them.
fn snapshot_unheard(world: &mut SmallWorld) {
    let leader = world.leader();
    let unheard = world.other(leader);
    let cut = |from| {
        Command::Cut(Link {
            from: Endpoint::Server(from),
            to: Endpoint::Server(leader),
        })
    };
    heal(world);
    world.act(cut(unheard));
    write(world, 1, Some(leader));
    world.wait(70, 100);
    for other in world
        .servers()
        .into_iter()
        .filter(|id| ![leader, unheard].contains(id))
    {
        world.act(cut(other));
    }
    write(world, 1, Some(leader));
    world.wait(60, 80);
    world.act(Command::Snapshot(leader));
    // After a restart it no longer knows what is committed.
    world.wait(15, 15);
    world.act(Command::Fault(Fault::Crash, vec![unheard]));
    world.act(Command::Fault(Fault::Restart, vec![unheard]));
    world.wait(60, 70);
    heal(world);
}

/// A server needs a snapshot. The snapshot or the reply stays on its way.
fn hold_snapshot(world: &mut SmallWorld) {
    let leader = world.leader();
    let behind = world.other(leader);
    world.separate(&[behind]);
    write(world, 1, Some(leader));
    write(world, 1, Some(leader));
    world.wait(40, 100);
    world.act(Command::Snapshot(leader));
    let kind = world
        .rng
        .one_of(&[PacketKind::InstallSnapshot, PacketKind::InstallSnapshotReply]);
    hold_next(world, kind, leader, behind);
    heal(world);
    world.wait(20, 90);
    if world.rng.percent(40) {
        come_back(world);
    }
}

/// A snapshot arrives just after a newer one.
fn snapshot_overtakes(world: &mut SmallWorld) {
    let leader = world.leader();
    let behind = world.other(leader);
    world.separate(&[behind]);
    hold_next(world, PacketKind::InstallSnapshot, leader, behind);
    for _ in 0..2 {
        write(world, 1, Some(leader));
        write(world, 1, Some(leader));
        world.wait(90, 110);
        world.act(Command::Snapshot(leader));
    }
    heal(world);
    world.wait(15, 65);
    while !world.held.is_empty() {
        release(world);
    }
}

/// A leader is cut off and writes alone. The new leader has only a snapshot for it.
fn snapshot_behind(world: &mut SmallWorld) {
    let old = world.leader();
    world.separate(&[old]);
    for _ in 0..world.rng.number(0, 5) {
        write(world, 1, Some(old));
    }
    let new = elect_other(world);
    write(world, 2, Some(new));
    write(world, 2, Some(new));
    world.wait(40, 100);
    world.act(Command::Snapshot(new));
    heal(world);
    world.wait(20, 120);
}

/// Another server than the leader stands for election. The world waits until it leads, if it soon does.
fn elect_other(world: &mut SmallWorld) -> NodeId {
    let leader = world.leader();
    let new = world.other(leader);
    world.act(Command::Timeout(new));
    world.await_leader(new, 40);
    new
}

fn read_after_election(world: &mut SmallWorld) {
    let leader = world.leader();
    write(world, 2, Some(leader));
    world.wait(20, 60);
    let new = elect_other(world);
    get(world, 1, ReadMode::ReadIndex, new);
}

fn change_one(world: &mut SmallWorld) {
    let server = world.server();
    toggle(world, server);
}

/// The leader adds a server, or removes it if it is a member. At least two voters stay.
fn toggle(world: &mut SmallWorld, server: NodeId) {
    let leader = world.leader();
    let memory = world.trial.referee().and_then(|referee| referee.memory(leader));
    let change = match memory.map(|memory| &memory.configuration) {
        Some(members) if !members.is_voter(server) => Change::AddVoter(server),
        Some(members) if members.voters.len() > 2 => Change::Remove(server),
        _ => return,
    };
    let via = Some(leader);
    world.act(Command::Change { change, via });
}

fn change_after_election(world: &mut SmallWorld) {
    let new = elect_other(world);
    if world.rng.percent(60) {
        write(world, 1, Some(new));
        world.wait(30, 90);
    }
    change_one(world);
}

/// A server joins and leaves. The same leader adds it again in a later term.
fn come_and_go(world: &mut SmallWorld) {
    let (leader, server) = (world.leader(), NodeId(4));
    heal(world);
    for is_later_term in [false, false, true] {
        if is_later_term {
            world.act(Command::Fault(Fault::Restart, world.servers()));
            elect_other(world);
            world.wait(30, 60);
            world.act(Command::Timeout(leader));
            world.await_leader(leader, 40);
        }
        write(world, 1, Some(leader));
        world.wait(90, 120);
        toggle(world, server);
    }
}

/// A leader that is cut off adds a server, and loses that change and its last entries. It adds the server again in a later term.
fn add_twice(world: &mut SmallWorld) {
    let (leader, server) = (world.leader(), NodeId(4));
    write(world, 1, Some(leader));
    world.wait(90, 120);
    world.separate(&[leader, server]);
    toggle(world, server);
    burst(world, 6);
    world.wait(100, 150);
    for stands in [NodeId(leader.0 % 3 + 1), leader] {
        world.act(Command::Timeout(stands));
        world.await_leader(stands, 40);
        write(world, 2, Some(stands));
        world.separate(&[server]);
        world.wait(120, 150);
    }
    toggle(world, server);
}

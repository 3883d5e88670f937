//! Seeded positions with all kinds of settings and faults. Even seeds have times, and odd ones have steps.

use crate::live_fates::positions::Position;
use raft_core::Rule;
use raft_sim::{ScenarioRng, World};
use raft_trace::WorldTime;

/// The choices under *Timeouts*, in milliseconds.
const TIMEOUTS: [(u32, u32); 4] = [(150, 300), (150, 152), (20, 40), (2_000, 4_000)];

const FEATURES: [&str; 5] = [
    "set pre-vote on",
    "set check-quorum on",
    "set reads lease;set stickiness on",
    "set snapshot-every 2",
    "set no-op off",
];

/// Every setting of Raft, with usual values and with the extremes that the language allows. The placeholders are those of `COMMANDS`.
pub(super) const SETTINGS: [(&str, &str); 40] = [
    (
        "election-timeout",
        "1ms|1ms..2ms|200ms|$ 150ms|$ 600ms|$ 5ms..10ms|$ 60s|10ms..5s|30s..60s",
    ),
    ("heartbeat", "1ms|10ms|120ms|149ms|400ms|60s"),
    ("pre-vote", "on|off"),
    ("check-quorum", "on|off"),
    ("quorum-timeout", "1ms|10ms|55ms|100ms|60s|auto"),
    ("stickiness", "on|off"),
    ("sticky-until", "own-timeout|min-timeout"),
    ("follower-timer", "polling|reset"),
    ("resume-order", "random"),
    ("message-cost", "100us|5ms|20ms|100ms|1s"),
    ("max-entries", "1|2|10000"),
    ("inflight", "2|100"),
    ("repair", "conflict-hint"),
    ("apply", "1ms..5ms|500ms|60s"),
    ("snapshot-every", "1|3|1000000|never"),
    ("snapshot-keep", "1|1000000"),
    ("restore", "50ms|2s|1h"),
    ("promote-at", "0%|50%"),
    ("membership", "when-applied"),
    ("no-op", "off"),
    ("drift-bound", "10%|100%"),
    ("reads", "stale|leader-local|read-index|lease"),
    ("client-timeout", "1ms|1h"),
    ("client-retry", "1ms|1h|never"),
    ("client-window", "2|100"),
    ("contact", "random"),
    ("forwarding", "on"),
    ("read-forwarding", "on"),
    (
        "latency",
        "1us|10ms|70ms..90ms|1ms..300ms|400ms|60s|10ms sometimes 500ms 1%|10ms sometimes 2s 30%|$<->& 200ms|$->& 60s|leader->& 100ms",
    ),
    ("loss", "1%|10%|30%|60%|95%|100%|$->& 50%|$<->& 100%"),
    ("duplicate", "10%|100%"),
    ("bandwidth", "100B/s|200B/s|2500B/s|10kB/s|1000MB/s|$->& 100B/s"),
    ("write", "0ms|50ms|60s|$ 400ms|1ms sometimes 1s 5%"),
    (
        "fsync",
        "0ms|40ms|1ms..400ms|60s|$ 200ms|$ 5s|+ 1s|1ms sometimes 2s..5s 1%",
    ),
    ("disk", "$ full|+ full|leader full|$ lies|$ honest"),
    ("torn-writes", "on"),
    ("storage", "write-first|blocking"),
    ("storage", "write-first|blocking|parallel"),
    ("sync-every", "10ms|1s|1h"),
    ("drift", "$ -50%|$ 50%|+ 50%|$ 5%|leader -50%"),
];

/// The settings that most often decide whether a cluster works.
const TIMING: &str = "election-timeout heartbeat quorum-timeout message-cost latency loss bandwidth write fsync disk storage drift";

/// `$` is a voter, `&` another one, `+` just enough others for a majority with `$`, `?` a spare server, `S%` the last voter, `^` a plus sign, and `#` a new number.
pub(super) const COMMANDS: &str = "C1 put k#=1;C1 put k#=1 via $;C1 put k#=1 via leader;C1 put x=# via leader;C1 put x=#;C1 del x;crash $;crash leader;\
    restart $;restart +;power-off $;pause $;freeze leader;resume $;isolate $;isolate leader;isolate +;heal;heal;cut $->&;cut $->&;\
    cut $->leader;cut leader->$;stall $ 60s;timeout $;transfer $->&;drop all AppendEntries $->&;hold all $->&;set loss 30%";
/// The faults and commands that a position has less often.
pub(super) const RARE_COMMANDS: &str = "wipe $;backup $;backup $;restore-backup $;power-on $;power-off leader;stall leader 60s;stall leader 300ms;\
    stall leader 1h;stall & 1ms;clock-jump $ ^500ms;clock-jump leader -1h;clock-jump leader ^1h;clock-jump $ -200ms;snapshot $;recover $;recover +;\
    partition $ | +;partition leader C1 | S1..S%;mend $->&;drop AppendEntries $->&;hold RequestVote $->&;duplicate AppendEntriesReply $->&;\
    drop all Heartbeat leader->$;drop all RequestVoteReply $->&;deliver all $->&;C1 put k#=1 acknowledged-by leader;C1 retry;C1 get x;\
    load C2 put every 20ms;load C2 put after 0ms;load C2 get every 1ms;load C2 stop;failover;retire $;remove leader;transfer $";
const STEPS: &str = "put k#=1 to &;put k#=1 to nobody;put x=# to +;put k#=1 to + until received;put x=# to + until stored;elect $ by +;\
    leader $ by +;timeout $ to &;replicate to &;wait 100ms;wait 400ms;wait 1s";
const CHANGES: &str =
    "learner ?;learner ?;learner ?;voters + ?;voters + ?;voters $ + ?;remove $;add ?;join ?";

pub(super) fn seeded(seed: u64) -> Position {
    let rng = &mut ScenarioRng::for_search(seed, 0);
    let has_steps = seed % 2 == 1;
    let (voters, has_spare) = (rng.one_of(&[2, 3, 3, 3, 4, 4, 5, 5, 6, 7]), rng.percent(30));
    let (min, max) = if rng.percent(40) {
        TIMEOUTS[0]
    } else {
        rng.one_of(&TIMEOUTS)
    };
    let mut text = format!(
        "seed {seed};servers {};voters {voters};clients 2;set election-timeout {min}ms..{max}ms",
        voters + u32::from(has_spare)
    );
    for feature in FEATURES {
        if rng.percent(20) {
            text += &format!(";{feature}");
        }
    }
    if rng.percent(5) {
        text += &format!(";off {}", rng.one_of(Rule::ALL).name());
    }
    text += if has_steps {
        ";leader S1;try put x=0"
    } else {
        ";@0ms timeout S1;@60ms C1 put x=0 via S1"
    };
    let mut time = 100;
    for number in 1..=rng.number(1, 10) {
        let choices = if rng.percent(35) {
            random_setting(rng)
        } else if has_spare && rng.percent(35) {
            CHANGES.into()
        } else if has_steps && rng.percent(40) {
            STEPS.into()
        } else if rng.percent(35) {
            RARE_COMMANDS.into()
        } else {
            COMMANDS.into()
        };
        let line = random_line(rng, &choices, voters, number);
        // A step cannot leave a command waiting.
        if has_steps
            && ["failover", "retire", "join"]
                .iter()
                .any(|word| line.starts_with(word))
        {
            continue;
        }
        time += pause(rng, max);
        text += &if !has_steps {
            format!(";@{time}ms {line}")
        } else if line.starts_with("set") || line.starts_with("wait") {
            format!(";{line}")
        } else {
            format!(";try {line}")
        };
    }
    let mut position = Position::after(&text);
    if !has_steps {
        position.at = WorldTime(u64::from(time + pause(rng, max)) * 1_000);
    } else if rng.percent(30) {
        position.at.0 = position.at.0.saturating_sub(rng.number(0, 50_000).into());
    }
    position
}

fn random_setting(rng: &mut ScenarioRng) -> String {
    let is_timing = rng.percent(50);
    let rows = SETTINGS
        .into_iter()
        .filter(|(word, _)| !is_timing || TIMING.split(' ').any(|one| one == *word));
    let (word, values) = rng.one_of(&Vec::from_iter(rows));
    format!("set {word} {}", rng.one_of(&Vec::from_iter(values.split('|'))))
}

/// A position of everyday use: a preset, three to seven servers, and crashes, splits and writes at times.
pub(super) fn ordinary(seed: u64) -> Position {
    const MOVES: &str = "crash leader;crash leader;crash $;restart $;restart S1..S%;isolate leader;isolate $;isolate +;\
        partition leader | S1..S%;heal;heal;C1 put x=#;C1 put k#=1 via leader";
    let rng = &mut ScenarioRng::for_search(seed, 1);
    let servers = rng.number(3, 7);
    let mut text = format!("seed {seed};servers {servers}");
    if rng.percent(60) {
        let presets = presets();
        let preset = &presets[rng.number(1, presets.len() as u32) as usize - 1];
        for line in preset.lines().filter(|line| line.starts_with("set ")) {
            text += &format!(";{}", line.split('#').next().unwrap().trim());
        }
    }
    let timeout = (raft_scenario::Settings::of(&Position::after(&text).scenario)
        .election_timeouts()
        .max
        .0
        / 1_000) as u32;
    let mut time = 2 * timeout;
    for number in 1..=rng.number(1, 6) {
        text += &format!(";@{time}ms {}", random_line(rng, MOVES, servers, number));
        time += pause(rng, timeout);
    }
    let mut position = Position::after(&text);
    position.at = WorldTime(u64::from(time) * 1_000);
    position
}

fn presets() -> Vec<String> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../scenarios/systems");
    let mut paths = Vec::from_iter(
        std::fs::read_dir(folder)
            .unwrap()
            .map(|entry| entry.unwrap().path()),
    );
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "raft"));
    paths.sort();
    Vec::from_iter(paths.iter().map(|path| std::fs::read_to_string(path).unwrap()))
}

/// Half of the pauses end while messages are still in flight.
fn pause(rng: &mut ScenarioRng, timeout: u32) -> u32 {
    let longest = rng.one_of(&[30, 60, timeout, 3 * timeout]);
    rng.number(1, longest)
}

fn random_line(rng: &mut ScenarioRng, choices: &str, voters: u32, number: u32) -> String {
    let mut names = Vec::from_iter((1..=voters).map(|id| format!("S{id}")));
    names.sort_by_cached_key(|_| rng.number(0, 1_000));
    rng.one_of(&Vec::from_iter(choices.split(';')))
        .replace('$', &names[0])
        .replace('&', &names[1])
        .replace('+', &names[1..=names.len() / 2].join(" "))
        .replace('^', "+")
        .replace('?', &format!("S{}", voters + 1))
        .replace("S%", &format!("S{voters}"))
        .replace('#', &number.to_string())
}

/// The kinds of position that the oracle must meet, and whether this one is of that kind.
pub(super) fn kinds(position: &Position, world: &World) -> [(&'static str, bool); 14] {
    let (cluster, settings) = (world.view(), world.settings());
    let servers = || cluster.servers.iter();
    let has_timeout =
        |choice: usize| settings.election_timeout.all()[0].max.0 == u64::from(TIMEOUTS[choice].1) * 1_000;
    [
        ("times", position.scenario.steps.is_empty()),
        ("steps", cluster.steered),
        ("default timeouts", has_timeout(0)),
        ("too similar", has_timeout(1)),
        ("too short", has_timeout(2)),
        ("too long", has_timeout(3)),
        (
            "one-way cut",
            cluster
                .cuts
                .keys()
                .any(|&(from, to)| !cluster.cuts.contains(&(to, from))),
        ),
        ("paused", servers().any(|it| it.paused)),
        ("stalled", servers().any(|it| it.stall.is_some())),
        (
            "learner",
            servers().any(|it| !it.configuration.learners.is_empty()),
        ),
        ("joint", servers().any(|it| it.configuration.is_joint())),
        ("PreVote", settings.pre_vote),
        ("leases", settings.stickiness),
        ("even size", cluster.voters % 2 == 0),
    ]
}

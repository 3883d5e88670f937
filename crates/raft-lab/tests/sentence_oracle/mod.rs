//! Holds the counts, durations and lost messages in the sentences of steps against the trace, and "may fail" against real crashes.
//!
//! The oracle reads the English that an author gets, and shares no code with the resolver or the wording. A sentence with a count or a
//! duration that it does not know is an error too, so a new one cannot go unchecked.

mod crashes;
mod losses;
mod numbers;
mod record;
mod words;

use raft_lab::step_wording::{self, Audience};
use raft_lab::{Run, resolve_steps};
use raft_scenario::Scenario;
use raft_sim::ScenarioRng;
use record::Record;
use std::collections::BTreeMap;

const SETTINGS: &str = "fsync 1ms..60ms;fsync $ 100ms;fsync $ 400ms;write $ 30ms;sync-every 200ms;sync-every 30s;disk $ lies;torn-writes on;\
    storage blocking;storage write-first;latency 1ms..40ms;latency $->% 120ms;no-op off;inflight 3;pre-vote on;check-quorum on;snapshot-every 3";

/// `$` and `%` stand for two servers, `+` for optional participants, and `#` for a new value.
const STEPS: &str = "leader $;leader $;elect $+;timeout $+;timeout $ to %;elect $ until RequestVote;timeout $ until RequestVoteReply;\
    put x=#;put x=#+;put x=#+ until received;put x=#+ until received;put x=#+ until stored;put x=# until AppendEntries;replicate+;replicate+;\
    continue;continue;get x stale via $;power-off $;power-off $ %;power-off all;crash $;restart all;restart all;restart all;restart all;\
    wipe $;stall $ 150ms;set fsync $ 80ms;pause $;resume all;resume all;isolate $;cut $->%;heal;heal;wait 35ms;wait 400ms;\
    wait 70ms without elections;hold all $->%;deliver all $<->%;drop AppendEntriesReply $->%;transfer $;remove $+;voters $ % until stored";

/// How many sentences of each kind were checked.
type Counts = BTreeMap<&'static str, u32>;

fn story(seed: u64) -> String {
    let mut rng = ScenarioRng::for_search(seed, 1);
    let servers = rng.one_of(&[3, 3, 4, 5]);
    let mut lines = vec![format!("servers {servers}; seed {seed}")];
    let mut chosen = Vec::new();
    for setting in SETTINGS.split(';') {
        let name = setting.split(' ').next();
        if rng.percent(15) && !chosen.contains(&name) {
            chosen.push(name);
            lines.push(format!("set {setting}"));
        }
    }
    lines.push("try leader $".into());
    let steps: Vec<&str> = STEPS.split(';').collect();
    for _ in 0..rng.number(2, 25) {
        lines.push(format!("try {}", rng.one_of(&steps)));
    }
    for (value, line) in lines.iter_mut().enumerate() {
        let one = rng.number(1, servers);
        let other = (one + rng.number(0, servers - 2)) % servers + 1;
        *line = line
            .replace('+', rng.one_of(&["", " to nobody", " to %", " to $ %"]))
            .replace("off all", &format!("off S1..S{servers}"))
            .replace("restart all", &format!("restart S1..S{servers}"))
            .replace("resume all", &format!("resume S1..S{servers}"))
            .replace('$', &format!("S{one}"))
            .replace('%', &format!("S{other}"))
            .replace('#', &value.to_string());
    }
    lines.join("; ")
}

fn resolved(text: &str) -> Scenario {
    let mut scenario = Scenario::parse(text).unwrap_or_else(|error| panic!("{text}: {error}"));
    resolve_steps(&mut scenario);
    scenario
}

/// What is wrong in the words of a story. `edit` can plant a mistake in them.
fn mistakes(text: &str, edit: &dyn Fn(String) -> String, counts: &mut Counts) -> Vec<String> {
    let scenario = resolved(text);
    let (mut run, mut record) = (Run::with_observer(&scenario, ()), Record::of(&scenario));
    let (mut told, mut wrong) = (Vec::new(), Vec::new());
    for (number, step) in scenario.steps.iter().enumerate() {
        let Some(result) = &step.result else { break };
        record.play(&mut run, number, result);
        let mut parts = vec![step_wording::sentence(result, Audience::Author, &scenario)];
        parts.extend(step_wording::asides(result, Audience::Author, &scenario));
        told.push(edit(parts.join(" ")));
        let mut found = numbers::check(&told[number], result, &record, counts);
        found.extend(losses::check(&told, &record, counts));
        for why in found {
            wrong.push(format!("step {number}, {step}: {why}\n  {}", told[number]));
        }
    }
    let voters = edit(crashes::diagnosed_voters(&scenario));
    wrong.extend(crashes::check(&voters, &scenario, run, counts).map(|why| format!("{why}\n  {voters}")));
    wrong
}

#[test]
fn the_sentences_of_random_stories_agree_with_the_trace() {
    let stories = 150 * option_env!("SWEEP").map_or(1, |factor| factor.parse().expect("a number"));
    let (mut counts, mut wrong) = (Counts::new(), Vec::new());
    for seed in 0..stories {
        let text = story(seed);
        for why in mistakes(&text, &|words| words, &mut counts) {
            wrong.push(format!("{why}\n  {text}"));
        }
    }
    println!("{stories} stories: {counts:?}");
    assert!(
        wrong.is_empty(),
        "{} mistakes:\n{}",
        wrong.len(),
        wrong.join("\n")
    );
    assert!(counts.len() >= 14, "{counts:?}");
}

/// A story, words that it must have, and a mistake in their place.
const PLANTED: [(&str, &str, &str); 8] = [
    (
        "leader S1; isolate S3; put x=1; wait 3s; heal; replicate",
        "3 voters, 2 needed; 1 may fail",
        "3 voters, 2 needed; S3 is behind, so no other may fail",
    ),
    (
        "leader S1; hold all S2->S3",
        "none may fail: in a test, the cluster stopped committing after S1 crashed",
        "1 may fail",
    ),
    (
        "leader S1; set fsync S2 100ms; put x=1 to S2 until received; timeout S3 to S2; continue",
        " S2’s acknowledgement is lost, so S1 does not commit entry 2 (x=1).",
        "",
    ),
    (
        "leader S1; put x=1 until AppendEntries; elect S2",
        "on their way: AppendEntries from S1 to S2 and S3.",
        "on their way: AppendEntries from S1 to S2.",
    ),
    (
        "leader S1; set fsync S3 100ms; put x=1 until received; replicate to S2; replicate to S3",
        "It takes 100ms for S3’s disk to sync, of which 20ms were left.",
        "It takes 20ms for S3’s disk to sync.",
    ),
    (
        "set sync-every 30s; leader S1; set write S2 50ms; put x=1",
        "It takes 50ms for S2’s disk to finish a write.",
        "It takes 50ms for S2’s disk to sync.",
    ),
    (
        "set sync-every 30s; leader S1; put x=1; power-off S1 S2 S3",
        "on the disks of none of the 3 voters",
        "on only 1 of 3 voters, and not synced to any disk",
    ),
    ("leader S1; put x=1 to S2", "is on 2 of 3", "is on 3 of 3"),
];

#[test]
fn the_oracle_finds_planted_mistakes() {
    for (steps, right, wrong) in PLANTED {
        let (text, counts) = (format!("servers 3; {steps}"), &mut Counts::new());
        assert_eq!(mistakes(&text, &|words| words, counts), [""; 0], "{steps}");
        let planted = mistakes(&text, &|words| words.replace(right, wrong), counts);
        assert!(
            !planted.is_empty(),
            "{steps} does not say “{right}”, or “{wrong}” passes"
        );
    }
}

//! Random clicks on the stage nearly always become steps, and never false ones.

use crate::clicks::{Kind, Play, random_play};
use crate::oracle::{read, read_with_faults, resolved};
use raft_retell::{PlayedRun, Retelling, Untellable, difference, retell};
use raft_sim::ScenarioRng;

/// How many runs of each kind are tried.
const RUNS: u64 = if option_env!("SWEEP").is_some() {
    1_000
} else {
    100
};

fn retold(play: &Play) -> Result<Retelling, Untellable> {
    let scenario = resolved(&play.run);
    retell(PlayedRun {
        text: play.text,
        ..PlayedRun::of(&scenario)
    })
}

fn check(kind: Kind, least_percent: usize) {
    let (mut ratios, mut failures, mut differing) = (Vec::new(), Vec::new(), 0);
    for seed in 1..=RUNS {
        let play = random_play(seed, kind, None);
        let retelling = match retold(&play) {
            Ok(retelling) => retelling,
            Err(why) => {
                failures.push(format!("seed {seed}: {why}"));
                continue;
            }
        };
        let (text, own) = (&retelling.text, play.text.unwrap_or_default());
        let ((end, faults), (original_end, original_faults)) =
            (read_with_faults(text), read_with_faults(&play.run));
        assert_eq!(end, original_end, "seed {seed}\n{}\n{text}", play.run);
        assert_eq!(
            retelling.differing_faults.is_empty(),
            faults == original_faults,
            "seed {seed}\n{}\n{text}",
            play.run
        );
        differing += u64::from(faults != original_faults);
        assert_eq!(&text[..retelling.kept], own, "seed {seed}");
        let new = resolved(text).steps.len() - play.text.map_or(0, |own| resolved(own).steps.len());
        assert!(
            new >= play.commands,
            "seed {seed} has lost a command\n{}\n{text}",
            play.run
        );
        ratios.push(100 * new / play.commands);
    }
    ratios.sort_unstable();
    let median = ratios[ratios.len() / 2];
    println!(
        "{kind:?}: {} of {RUNS} retold, {differing} differ at a fault, {median} steps for 100 commands\n{failures:#?}",
        ratios.len()
    );
    assert!(100 * ratios.len() >= least_percent * RUNS as usize);
    assert!(median <= 200);
    assert!(100 * differing <= 8 * RUNS);
}

#[test]
fn random_clicks_become_steps() {
    check(Kind::Plain, 98);
}

#[test]
fn random_clicks_after_a_text_become_its_next_steps() {
    check(Kind::AfterSteps, 98);
}

#[test]
fn random_clicks_with_pre_vote_become_steps() {
    check(Kind::PreVote, 90);
}

#[test]
fn random_clicks_that_add_and_remove_servers_become_steps() {
    check(Kind::Membership, 90);
}

/// One of the steps is deleted, swapped with the next, or gets another server or value.
fn changed(text: &str, rng: &mut ScenarioRng) -> String {
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    let place = rng.number(2, lines.len() as u32 - 2) as usize;
    match rng.number(1, 4) {
        1 => drop(lines.remove(place)),
        2 => lines.swap(place, place + 1),
        3 => lines[place] = lines[place].replace("x=", "x=9").replace("get x", "get y"),
        _ => lines[place] = lines[place].replace(rng.one_of(&["S1", "S2"]), "S3"),
    }
    lines.join("\n")
}

#[test]
fn the_proof_catches_a_changed_step_whenever_the_oracle_does() {
    let mut caught = 0;
    for seed in 1..=RUNS / 2 {
        let (play, mut rng) = (
            random_play(seed, Kind::Plain, None),
            ScenarioRng::for_search(seed, 1),
        );
        let Ok(retelling) = retold(&play) else { continue };
        let (original, reading) = (resolved(&play.run), read(&play.run));
        assert_eq!(difference(&original, &resolved(&retelling.text)), None);
        for _ in 0..6 {
            let other = changed(&retelling.text, &mut rng);
            if raft_scenario::Scenario::parse(&other).is_ok() && read(&other) != reading {
                assert_ne!(
                    difference(&original, &resolved(&other)),
                    None,
                    "seed {seed}\n{other}"
                );
                caught += 1;
            }
        }
    }
    assert!(caught > RUNS, "only {caught} changes made a difference");
}

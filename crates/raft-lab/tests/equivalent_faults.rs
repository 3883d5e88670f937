//! A fault gets the same outages, measures and violations, whether it is written as a partition, as cuts or as total loss.

use crate::diagnosis::{diagnosed, parse};
use raft_lab::experiments::sweep::Sweep;
use raft_scenario::Measure;
use raft_sim::ScenarioRng;

/// All that is reported about a run, except for the lines that it quotes.
fn answers(text: &str) -> Vec<String> {
    let (diagnosis, run) = diagnosed(&parse(text));
    let mut answers = vec![
        diagnosis.quorum.text(),
        format!(
            "{:?} {:?}",
            diagnosis.without_working_leader, diagnosis.longest_change
        ),
    ];
    for trouble in &diagnosis.troubles {
        answers.push(format!(
            "{} {:?}",
            trouble.effect_text(),
            trouble.mechanism_text()
        ));
    }
    answers.extend(run.violations().iter().map(ToString::to_string));
    for measure in Measure::ALL {
        let sweep = Sweep::new(&parse(&format!("measure {};{text}", measure.name()))).expect("an experiment");
        answers.push(format!("{measure:?} {:?}", sweep.run(0, 0)));
    }
    answers
}

fn assert_same(texts: &[String]) {
    let expected = answers(&texts[0]);
    for text in &texts[1..] {
        let found = answers(text);
        for (found, expected) in found.iter().zip(&expected) {
            assert_eq!(found, expected, "\n{text}\n{}", texts[0]);
        }
        assert_eq!(found.len(), expected.len(), "{text}");
    }
}

/// One random fault, written in each way.
fn spellings(seed: u64) -> Vec<String> {
    let mut rng = ScenarioRng::for_search(seed, 0);
    let servers = rng.number(3, 5);
    let mut names: Vec<String> = (1..=servers).map(|n| format!("S{n}")).collect();
    if rng.percent(50) {
        names.push("C1".into());
    }
    names.rotate_left(rng.one_of(&[0, 0, 1, servers as usize]));
    let (left, right) = names.split_at(rng.number(1, names.len() as u32 - 1) as usize);
    let arrow = rng.one_of(&["<->", "<->", "->"]);
    let mut links = String::new();
    for a in left {
        for b in right {
            links.push_str(&format!(" {a}{arrow}{b}"));
        }
    }
    let mut ways = vec![
        (format!("cut{links}"), format!("mend{links}")),
        (
            format!("set loss{links} 100%"),
            format!("set loss{} 0%", rng.one_of(&["", &links])),
        ),
    ];
    if arrow == "<->" {
        ways.push((
            format!("partition {} | {}", left.join(" "), right.join(" ")),
            "heal".into(),
        ));
    }
    // A cut also takes the messages in flight, and loss does not. With this latency and these times, there are none.
    let header = format!(
        "servers {servers};seed {seed};set latency 1us;set pre-vote {};set check-quorum {}",
        rng.one_of(&["on", "off"]),
        rng.one_of(&["on", "off"])
    );
    let from = rng.number(400, 800);
    let until = rng.percent(60).then(|| from + rng.number(20, 1_500));
    let text = |(fault, repair): (String, String)| {
        let repair = until.map(|at| format!("@{at}.5ms {repair};")).unwrap_or_default();
        format!("{header};@0s timeout S1;@100ms load C1 put every 100ms;@{from}.5ms {fault};{repair}@3s end")
    };
    ways.into_iter().map(text).collect()
}

#[test]
fn random_faults_get_the_same_answers() {
    let seeds = if option_env!("SWEEP").is_some() { 500 } else { 8 };
    for seed in 0..seeds {
        assert_same(&spellings(seed));
    }
}

#[test]
fn loss_counts_however_it_is_set() {
    for ways in [
        ["@0s cut S1<->S2 S1<->S3", "set loss S1<->S2 S1<->S3 100%"],
        ["@0s partition S1 | S2 | S3", "set loss 100%"],
        [
            "@1s partition S1 | S2 | S3;@2s heal",
            "@1s set loss 100%;@2s set loss 0%",
        ],
        [
            "@1s partition leader | S2 S3",
            "@1s set loss leader<->S2 leader<->S3 100%",
        ],
        [
            "@1s partition S1 | S2 S3",
            "@1s set loss 100%;@1s set loss S2<->S3 0%",
        ],
        [
            "@1s partition S1 | S2 S3",
            "@1s cut S1<->S2;@1s set loss S1<->S3 100%",
        ],
        // `heal` does not end a loss.
        [
            "@1s cut S1<->S2 S1<->S3",
            "@1s set loss S1<->S2 S1<->S3 100%;@1s cut S1->S2;@2s heal",
        ],
        // These violate Progress.
        ["@1s cut S2->S1 S3->S1", "@1s set loss S2->S1 S3->S1 100%"],
        ["@1s cut S1->S3 S2->S3", "@1s set loss S1->S3 S2->S3 100%"],
    ] {
        assert_same(&ways.map(|way| format!("servers 3;set latency 1us;{way};@0s timeout S1;@13s end")));
    }
}

#[test]
fn an_outage_begins_with_the_total_loss() {
    let answers = answers("servers 3;@0ms timeout S1;@1s set loss S1<->S2 S1<->S3 100%;@5s end");
    assert!(answers[2].contains("259 ms from 1000 ms"), "{answers:?}");
}

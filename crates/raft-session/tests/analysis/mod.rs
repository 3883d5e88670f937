//! The analysis of a position, against an oracle that uses only the simulator.
//!
//! The test takes 100 seeded positions, or 2,000 with `SWEEP`. They draw from every setting and fault, with the extreme values too, and
//! one in twenty has a rule off. The oracle's runs last 100 election timeouts or 600,000 events, ten times as long as a trial.
//!
//! * **Cluster:** A leader that "can commit writes" must keep committing, and stay in office. After the crash of every set of as many
//!   followers as the line can spare, and of all learners, writes must go on with the timers running. One more must be too many. A stuck
//!   cluster must commit nothing, whoever campaigns. What a trial has observed must happen in the oracle too, with one of up to 20 seeds.
//! * **Next leader:** The oracle crashes the leader. A successor must commit, unless the line says only who has the votes. Then it picks
//!   whose timer fires first: exactly the named servers must be able to win. A decided election must end as named with five seeds.
//! * **Writes:** The oracle looks for each write whose key is written once: at the end of that run, and after twelve of the continuations
//!   of `live_fates`, which also end the faults.
//! * **Reads:** The oracle reads every key at every running server, and compares the answers with the clients' history.
//!
//! Two kinds of luck are counted, and are no failure: any outcome under heavy loss that the line mentions, and a leader that commits as
//! promised, but is deposed later by a light loss or a rare delay.
//!
//! At 100 ordinary positions, or 500 with `SWEEP`, the trial must veto nothing. They have a preset or the defaults, three to seven
//! servers, and crashes, splits and writes. Other tests plant eleven mistakes in the four lines, which the oracle must catch, and compare
//! the analysis after a rewind with that of a run that is cut there.

mod examples;
mod oracle;
mod positions;
mod sandbox;
mod vetoes;

use crate::live_fates::positions::Position;
use raft_core::{Duration, NodeId};
use raft_scenario::Fault;
use raft_session::analysis::{Analysis, ClusterStatus, NextLeaderDoubt, ReadsStatus, TrialOutcome};
use raft_session::session::Session;
use raft_trace::{Fate, WorldTime};
use sandbox::Sandbox;
use std::collections::BTreeMap;

const IS_SWEEP: bool = option_env!("SWEEP").is_some();
const POSITIONS: u64 = if IS_SWEEP { 2_000 } else { 100 };
const ORDINARY_POSITIONS: u64 = if IS_SWEEP { 500 } else { 100 };

fn analysis_at(position: &Position) -> Analysis {
    position.session().analysis().expect("a run of Raft")
}

#[test]
fn no_line_is_false() {
    let mut counts: BTreeMap<String, u64> = BTreeMap::new();
    let mut excused: BTreeMap<String, u64> = BTreeMap::new();
    let (mut refuted, mut unsure) = (Vec::new(), 0);
    for position in (0..POSITIONS).map(positions::seeded) {
        let analysis = analysis_at(&position);
        let Analysis {
            cluster,
            next_leader,
            reads,
            ..
        } = &analysis;
        for (line, result) in oracle::check(&position, &analysis).into_iter().enumerate() {
            let Err(claim) = result else { continue };
            let mentions_loss = cluster.loss_percent > 0
                || line == 1 && format!("{next_leader:?}").contains("of messages are lost");
            if line < 2 && mentions_loss {
                *excused.entry(format!("heavy loss: {claim}")).or_default() += 1;
            } else if claim == oracle::DEPOSED_BY_CHANCE {
                *excused.entry(claim).or_default() += 1;
            } else {
                refuted.push(format!(
                    "false: {claim} ({:?}, {:?}, {:?}, {:?}, {:?}) {position}",
                    cluster.state, cluster.trial, cluster.leader, cluster.cause, next_leader.candidates
                ));
            }
        }
        for (kind, is_it) in positions::kinds(&position, &Sandbox::at(&position).world) {
            *counts.entry(kind.into()).or_default() += u64::from(is_it);
        }
        for state in [
            format!("{:?}", cluster.state),
            format!("{:?}", cluster.trial),
            format!("{:?}", reads.state),
        ] {
            *counts.entry(state).or_default() += 1;
        }
        unsure += u64::from(next_leader.unsure.is_some());
    }
    println!("{counts:?}\nunsure of the next leader: {unsure}\nluck: {excused:?}");
    assert!(refuted.is_empty(), "{}", refuted.join("\n"));
    assert!(counts.values().all(|count| *count > 0), "{counts:?}");
    assert!(counts.contains_key("Vetoes"), "{counts:?}");
    assert!(unsure * 20 <= POSITIONS, "{unsure}");
    assert!(excused.values().sum::<u64>() * 10 <= POSITIONS, "{excused:?}");
}

#[test]
fn the_positions_draw_from_every_setting_and_fault() {
    let manual = include_str!("../../../../docs/reference/settings.md");
    let of_two_phase_commit = ["vote-timeout", "ask-again", "cooperative-termination"];
    let rows = Vec::from_iter(manual.lines().filter_map(|row| row.strip_prefix("| `")));
    assert!(rows.len() > 40);
    for row in rows {
        let word = row.split(' ').next().unwrap();
        let is_drawn = positions::SETTINGS.iter().any(|(known, _)| *known == word);
        assert_ne!(is_drawn, of_two_phase_commit.contains(&word), "{word}");
    }
    let commands = format!("{};{}", positions::COMMANDS, positions::RARE_COMMANDS);
    for fault in Fault::ALL {
        let begins = format!("{} ", fault.word());
        assert!(
            commands.split(';').any(|line| line.starts_with(&begins)),
            "{fault:?}"
        );
    }
}

#[test]
fn the_trial_vetoes_nothing_at_ordinary_positions() {
    let mut vetoed = Vec::new();
    for position in (0..ORDINARY_POSITIONS).map(positions::ordinary) {
        let Analysis {
            cluster, next_leader, ..
        } = analysis_at(&position);
        if cluster.trial != TrialOutcome::Agrees
            || next_leader.no_commit_us > 0
            || next_leader.unsure == Some(NextLeaderDoubt::Trial)
        {
            vetoed.push(format!("{cluster:?} {next_leader:?} {position}"));
        }
    }
    assert!(vetoed.is_empty(), "{}", vetoed.join("\n"));
}

#[test]
fn the_oracle_catches_a_planted_mistake_in_each_line() {
    let position = Position::after("servers 5;leader S1;put x=1 to S2 S3;crash S5");
    assert_eq!(
        oracle::check(&position, &analysis_at(&position)),
        [const { Ok(()) }; 4]
    );
    let catches = |line: usize, plant: fn(&mut Analysis)| {
        let mut analysis = analysis_at(&position);
        plant(&mut analysis);
        oracle::check(&position, &analysis)[line].is_err()
    };
    assert!(catches(0, |it| it.cluster.spare += 1));
    assert!(catches(0, |it| it.cluster.spare -= 1));
    assert!(catches(0, |it| it.cluster.leader = Some(NodeId(2))));
    assert!(catches(0, |it| (it.cluster.state, it.cluster.leader) =
        (ClusterStatus::Stuck, None)));
    assert!(catches(1, |it| it.next_leader.candidates.push(NodeId(4))));
    assert!(catches(1, |it| it.next_leader.candidates.truncate(1)));
    assert!(catches(2, |it| it.writes.listed[0].write.verdict.fate =
        Some(Fate::WillBeLost)));
    assert!(catches(3, |it| it.reads.answers[0].value = Some("1".into())));
    assert!(catches(3, |it| it.reads.answers[0].is_stale = false));
    assert!(catches(3, |it| it.reads.answers.truncate(1)));
    assert!(catches(3, |it| it.reads.state = ReadsStatus::Same));
}

#[test]
fn a_rewind_gives_the_analysis_of_a_run_that_is_cut_there() {
    for position in (0..POSITIONS).map(positions::seeded) {
        let mut rewound = position.session();
        rewound.seek(position.at + Duration::secs(1));
        for third in [3, 2, 1] {
            let at = WorldTime(position.at.0 * third / 3);
            let mut scenario = position.scenario.clone();
            scenario.clear_steps();
            scenario.script.retain(|timed| timed.at <= at);
            let mut cut = Session::open(scenario);
            cut.seek(at);
            rewound.seek(at);
            assert_eq!(
                format!("{:?}", rewound.analysis()),
                format!("{:?}", cut.analysis()),
                "{at:?}, {position}"
            );
        }
    }
}

#[test]
fn the_lines_of_each_built_in_scenario_agree_and_count_every_write() {
    let stride = if option_env!("SWEEP").is_some() { 1 } else { 3 };
    for (name, text) in crate::built_in::files().into_iter().step_by(stride) {
        let mut session = Session::parse(&text).expect("a scenario");
        for tenths in 0..20 {
            session.seek(WorldTime(tenths * 100_000));
            let Some(Analysis {
                cluster,
                next_leader,
                writes,
                ..
            }) = session.analysis()
            else {
                break;
            };
            let is_stuck = cluster.state == ClusterStatus::Stuck;
            assert_eq!(
                is_stuck,
                cluster.leader.is_none() && next_leader.candidates.is_empty(),
                "{name}"
            );
            assert_eq!(
                cluster.cause.is_some(),
                is_stuck || cluster.state == ClusterStatus::CommitsForNow,
                "{name}"
            );
            let (all, rest) = (session.write_fates(), writes.unlisted);
            let unlisted =
                rest.already_lost + rest.can_be_lost + rest.no_verdict + rest.will_be_lost + rest.safe;
            assert_eq!(writes.listed.len() + unlisted, all.len(), "{name}");
            let safe = writes
                .listed
                .iter()
                .filter(|it| it.write.verdict.fate == Some(Fate::Safe))
                .count()
                + rest.safe;
            assert_eq!(
                safe,
                all.iter()
                    .filter(|it| it.verdict.fate == Some(Fate::Safe))
                    .count(),
                "{name}"
            );
        }
    }
}

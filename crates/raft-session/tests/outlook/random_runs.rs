//! Asks the logs of random runs, and then goes on from those logs.

use super::{Dice, parsed, seeds};
use raft_core::{Index, Role, Term};
use raft_outlook::{LogsQuestion, Origin, OriginSearch, RunMoment, Showing};
use raft_scenario::{Command, Scenario};
use raft_session::Run;
use raft_trace::{Fate, WorldTime};
use std::fmt::Write;

/// A random scenario with fixed members.
fn with_fixed_members(seed: u64) -> Scenario {
    let mut scenario = raft_sim::random_scenario(seed);
    scenario
        .script
        .retain(|timed| !matches!(timed.command, Command::Change { .. }));
    scenario
}

/// Calls `ask` every 250 ms while there are faults, if all answers hold.
fn at_moments(scenario: &Scenario, mut ask: impl FnMut(RunMoment<'_>)) {
    let mut run = Run::new(scenario);
    for at in (1..=28).map(|step| WorldTime(step * 250_000)) {
        run.until(at);
        let moment = RunMoment {
            scenario,
            at,
            cluster: &run.state(),
            monitor: run.monitor(),
        };
        if moment.disk_logs(None).gap.is_none() {
            ask(moment);
        }
    }
}

#[test]
fn every_committed_entry_is_safe_and_no_run_is_called_impossible() {
    let mut asked = 0;
    for seed in seeds(12) {
        at_moments(&with_fixed_members(seed), |moment| {
            // The entries before a safe one are safe too.
            let committed = moment
                .cluster
                .servers
                .iter()
                .map(|server| server.commit_index)
                .max();
            let disks = moment.disk_logs(committed);
            let fates = disks
                .question
                .servers()
                .filter_map(|server| disks.question.fate(disks.cell(server, committed?)?));
            let copies = fates.filter(|fate| *fate == Fate::Safe).count();
            assert!(
                committed == Some(Index(0)) || copies >= disks.question.majority(),
                "seed {seed}: {disks:?}"
            );
            let origin = OriginSearch::by_highest_term(&disks.question).finish();
            assert!(
                matches!(origin, Origin::Story { .. } | Origin::NotDecided),
                "seed {seed}: {origin:?} for {disks:?}"
            );
            asked += 1;
        });
    }
    assert!(asked > 200);
}

/// A run from these logs with many short reigns, whose leaders send one entry at a time.
fn restless(question: &LogsQuestion, dice: &mut Dice) -> Scenario {
    let mut text = question.show(&Showing::Logs).expect("a scenario").text;
    let noop = ["on", "off"][dice.below(2)];
    let _ = writeln!(
        text,
        "set max-entries 1;set no-op {noop};set latency 1ms..4ms;set repair conflict-hint"
    );
    let servers = question.logs.len();
    for at in (0..1_000).step_by(25) {
        let [candidate, a, b] = [(); 3].map(|()| 1 + dice.below(servers));
        let _ = writeln!(text, "@{at}ms heal;@{at}ms timeout S{candidate}");
        if a != b {
            let _ = writeln!(text, "@{}ms cut S{a}->S{b}", at + dice.below(15));
        }
        let _ = writeln!(
            text,
            "@{}ms power-off S{candidate};@{}ms restart S{candidate}",
            at + 8 + dice.below(16),
            at + 24
        );
    }
    parsed(&format!("{text}@1s end"))
}

mod long {
    use super::*;

    #[test]
    fn in_a_new_run_from_the_disks_every_leader_has_the_safe_entries_and_none_that_will_be_lost() {
        let mut leaders = 0;
        for seed in seeds(4) {
            let dice = &mut Dice(seed);
            at_moments(&with_fixed_members(seed), |moment| {
                let question = moment.disk_logs(None).question;
                let fates = question.outlook().fates;
                let mut run = Run::new(&restless(&question, dice));
                for at in (0..1_000).step_by(4) {
                    run.until(WorldTime(at * 1_000));
                    for leader in run
                        .state()
                        .servers
                        .iter()
                        .filter(|server| server.role == Role::Leader)
                    {
                        let has = |index, term: Term| leader.log.term_at(Index(index)) == Some(term);
                        let entries = question
                            .logs
                            .iter()
                            .zip(&fates)
                            .flat_map(|(log, fates)| (1..).zip(log).zip(fates));
                        for ((index, term), fate) in entries.filter(|(_, fate)| **fate != Fate::CanBeLost) {
                            assert_eq!(
                                has(index, *term),
                                *fate == Fate::Safe,
                                "seed {seed}: {question:?}"
                            );
                        }
                        leaders += 1;
                    }
                }
            });
        }
        assert!(leaders > 1_000);
    }
}

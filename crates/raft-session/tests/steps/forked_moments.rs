//! Forks live runs at seeded moments, and checks the moves against a fresh run of their printed timed form.
//!
//! All events before the fork must be identical, and no election timer may fire unless a step asks for it.

use super::random::{FEATURES, OTHERS, PLAIN, TIMING, agrees, random_text};
use super::{resolved, seeds};
use crate::built_in::files;
use raft_core::{NodeId, Timer};
use raft_scenario::{Command, Scenario, StepAction, StepOutcome};
use raft_session::Run;
use raft_session::session::Session;
use raft_sim::{ScenarioRng, random_scenario};
use raft_trace::{Event, Protocol, Seq, WorldTime};

/// What a visitor does on the stage. `$` stands for a server.
const CLICKS: &str = "put x=1;put y=2;get x;crash leader;crash $;restart S1..S5;isolate leader;heal;pause $;resume S1..S5;timeout $;\
    stall $ 400ms;hold all S1->S2;hold message S3->S4;load C1 put every 40ms;load C1 mixed 50% after 5ms;snapshot $";

const REPAIRS: &str =
    "try restart S1..S5; try resume S1..S5; try heal; try deliver all S1->S2; set loss 0%; continue";

/// A run with five servers, shortly after its last command.
fn live_run(seed: u64) -> Session {
    let mut rng = ScenarioRng::for_search(seed, 2);
    let (mut text, mut at) = (format!("seed {seed}"), 0);
    for setting in format!("{TIMING};{FEATURES};loss 10%;client-retry never").split(';') {
        if rng.percent(20) {
            text += &format!("; set {setting}");
        }
    }
    for _ in 0..rng.number(1, 6) {
        at += rng.number(1, 500);
        let click = rng.one_of(&Vec::from_iter(CLICKS.split(';')));
        text += &format!(
            "; @{at}ms {}",
            click.replace('$', &format!("S{}", rng.number(1, 5)))
        );
    }
    let mut session = Session::parse(&text).unwrap();
    session.seek(WorldTime((at * 1_000 + rng.number(0, 100_000)).into()));
    session
}

/// Switches on, and plays these steps. Checks that the past stays, and that an election timer fires only if a step asks for it.
fn fork_with(session: &Session, steps: &str) -> Session {
    let text = format!("{}{steps}", session.forked().unwrap());
    let scenario = resolved(&text);
    let mut fresh = Session::open(scenario.clone());
    fresh.seek(scenario.ends_at());
    let past = session.seq().0 - u32::from(session.state().ended);
    assert!(
        fresh.events(Seq(0), past) == session.events(Seq(0), past),
        "{text}"
    );

    let fork = scenario.steps[scenario.fork().unwrap()]
        .result
        .as_ref()
        .unwrap()
        .to;
    let is_waiting = |at| {
        let mut waits = scenario
            .steps
            .iter()
            .filter(|step| matches!(step.action, StepAction::Wait(_)));
        waits.any(|step| {
            step.result
                .as_ref()
                .is_some_and(|result| (result.from..=result.to).contains(&at))
        })
    };
    for traced in fresh.events(Seq(past), u32::MAX) {
        match traced.event {
            Event::Lost { .. } => assert_ne!(traced.at, fork, "{text}"),
            Event::TimerFired {
                server,
                timer: Timer::Election,
            } if traced.at >= fork && !is_waiting(traced.at) => {
                // A server that waits for its disk handles a timeout later.
                let mut commands = scenario.script.iter().filter(|timed| timed.at <= traced.at);
                assert!(
                    commands.any(|timed| timed.at > fork && timed.command == Command::Timeout(server)),
                    "{text}\n{traced:?}"
                );
            }
            _ => {}
        }
    }

    let mut reopened = session.reopen(scenario.clone());
    reopened.seek(scenario.ends_at());
    assert_eq!(reopened.fingerprint(), fresh.fingerprint(), "{text}");
    reopened
}

fn assert_results_agree(scenario: &Scenario) {
    let mut timed = scenario.clone();
    timed.clear_steps();
    let mut run = Run::new(&Scenario::parse(&timed.to_string()).unwrap());
    for step in &scenario.steps {
        let result = step.result.as_ref().unwrap();
        run.until(result.to);
        assert!(agrees(step, result, &run), "{scenario}\n{step}: {result:?}");
    }
}

#[test]
fn random_steps_continue_a_live_run_also_after_switching_off_and_on() {
    let mut in_flight = 0;
    for seed in seeds(150) {
        let random = random_text(seed, "no-op on", &format!("{PLAIN};{OTHERS}"));
        let steps = Vec::from_iter(random.split("; ").filter(|line| line.starts_with("try")));
        let mut session = live_run(seed);
        for steps in steps.chunks(5).take(2) {
            in_flight += u32::from(session.state().in_flight.iter().next().is_some());
            let forked = fork_with(&session, &steps.join(";"));
            assert_results_agree(forked.scenario());
            session = forked.reopen(resolved(&forked.unforked().to_string()));
            session.seek(WorldTime(forked.at().0 + 300_000));
            assert!(!session.state().steered);
        }
    }
    assert!(in_flight > 100, "{in_flight}");
}

#[test]
fn a_write_reaches_only_the_named_server_and_is_lost_with_its_leader() {
    let mut tried = 0;
    for seed in seeds(60) {
        let session = live_run(seed);
        let repairs = format!("{REPAIRS}; wait 1s; continue");
        let repaired = super::finished(fork_with(&session, &repairs).scenario());
        let Some(leader) = repaired.world().leader() else {
            continue;
        };
        // Slow disks can depose a leader by CheckQuorum, and a planned `hold` can take a vote.
        if repaired.world().settings().check_quorum || !repaired.world().plans().is_empty() {
            continue;
        }
        // Without a no-op, an old leader keeps its uncommitted entry, and rightly refuses to vote for a shorter log.
        let servers = repaired.state().servers;
        let leader_end = servers[leader.0 as usize - 1].log.last_index();
        let has_longer_log = servers.iter().any(|server| server.log.last_index() > leader_end);
        if has_longer_log && !repaired.world().settings().noop {
            continue;
        }
        let [holder, heir] = [0, 1].map(|n| NodeId((leader.0 + n) % 5 + 1));
        let steps =
            format!("{repairs}; C2 put lost=1 to {holder}; crash {leader}; leader {heir}; C2 get lost");
        let scenario = fork_with(&session, &steps).scenario().clone();
        let outcomes = Vec::from_iter(
            scenario
                .steps
                .iter()
                .map(|step| step.result.as_ref().map(|result| &result.outcome)),
        );
        assert!(
            matches!(outcomes[..], [.., Some(StepOutcome::Entry(entry)), _, Some(StepOutcome::Won(..)), Some(StepOutcome::Read { value: None, .. })] if entry.copies == 2),
            "{scenario}\n{outcomes:?}"
        );
        tried += 1;
    }
    assert!(tried > 30, "{tried}");
}

#[test]
fn built_in_and_generated_scenarios_can_be_forked() {
    let built_in = files().into_iter().map(|(_, text)| resolved(&text));
    let step = if option_env!("SWEEP").is_some() { 1 } else { 3 };
    for (seed, scenario) in (0..).zip(built_in.step_by(step).chain(seeds(15).map(random_scenario))) {
        if scenario.protocol != Protocol::Raft || scenario.servers > 9 {
            continue;
        }
        let share = u64::from(ScenarioRng::for_search(seed, 3).number(0, 1_100));
        let at = WorldTime(scenario.ends_at().0.min(8_000_000) * share / 1_000 + 7);
        let mut session = Session::open(scenario);
        session.seek(at);
        let forked = fork_with(
            &session,
            "try continue; try put a=1; try crash leader; try leader S1; wait 300ms; try get a",
        );
        assert_eq!(forked.scenario().stopping_step(), None, "{}", forked.scenario());
    }
}

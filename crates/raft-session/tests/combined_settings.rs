//! Settings that are right alone must be right together. These runs have no faults. They combine a preset with random settings, each too
//! moderate to overload a cluster, while three clients start overlapping operations at all servers.

use raft_core::{ReadMode, Rule};
use raft_scenario::Scenario;
use raft_session::Run;
use raft_sim::ScenarioRng;
use raft_trace::{Event, Operation, Outcome, WorldTime};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// Each setting with the values to draw from.
type Choices = &'static [(&'static str, &'static [&'static str])];

const OF_CLIENTS: Choices = &[
    ("client-window", &["2", "5", "100"]),
    ("client-retry", &["never", "80ms", "1s"]),
    ("contact", &["leader", "random"]),
];

const OF_MACHINES: Choices = &[
    ("latency", &["1ms", "1ms..20ms"]),
    ("message-cost", &["50us", "500us"]),
    ("bandwidth", &["1MB/s"]),
    ("write", &["0ms", "1ms"]),
    ("fsync", &["0ms", "2ms..8ms"]),
    ("sync-every", &["20ms", "1s"]),
    ("torn-writes", &["on"]),
];

const OF_RAFT: Choices = &[
    ("pre-vote", &["on", "off"]),
    ("check-quorum", &["on", "off"]),
    ("stickiness", &["on", "off"]),
    ("sticky-until", &["own-timeout"]),
    ("follower-timer", &["polling"]),
    ("max-entries", &["1", "3"]),
    ("inflight", &["1", "4"]),
    ("repair", &["step-back", "conflict-hint"]),
    ("apply", &["1ms", "5ms..40ms"]),
    ("snapshot-every", &["2", "7"]),
    ("snapshot-keep", &["0", "3"]),
    ("restore", &["30ms"]),
    ("membership", &["when-applied", "when-applied", "when-appended"]),
    ("no-op", &["off"]),
    ("drift-bound", &["10%"]),
    ("reads", &["log", "log", "read-index", "lease"]),
    ("forwarding", &["on", "off"]),
    ("read-forwarding", &["on", "off"]),
    ("storage", &["parallel", "write-first", "blocking"]),
];

const OF_TWO_PHASE_COMMIT: Choices = &[
    ("vote-timeout", &["1s"]),
    ("ask-again", &["20ms", "500ms"]),
    ("cooperative-termination", &["off"]),
];

/// The number of operations after the first write.
const OPERATIONS: usize = 24;

fn seeds(sample: u64) -> std::ops::Range<u64> {
    0..if option_env!("SWEEP").is_some() {
        30 * sample
    } else {
        sample
    }
}

/// The texts of all presets, and an empty one for the defaults.
fn presets() -> Vec<String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../scenarios/systems");
    let mut texts = vec!["raft 1\n".to_owned()];
    for file in fs::read_dir(folder).unwrap() {
        let path = file.unwrap().path();
        if path.extension().is_some_and(|extension| extension == "raft") {
            texts.push(fs::read_to_string(path).unwrap());
        }
    }
    texts.sort();
    texts
}

fn settings(rng: &mut ScenarioRng, seed: u64, servers: u32, of_protocol: Choices) -> String {
    // No client gives up during the run, so only an answer can end an operation.
    let mut text = format!("seed {seed}\nservers {servers}\nclients 3\nset client-timeout 1h\n");
    for (name, values) in [OF_CLIENTS, OF_MACHINES, of_protocol].concat() {
        if rng.percent(45) {
            text += &format!("set {name} {}\n", rng.one_of(values));
        }
    }
    text
}

fn operations(rng: &mut ScenarioRng, servers: u32, modes: &[&str]) -> String {
    // Without a no-op, a leader serves reads only after a write.
    let mut text = "@300ms put x=0 via S1\n".to_owned();
    let mut at = 600;
    for n in 1..=OPERATIONS {
        at += rng.one_of(&[0, 0, 1, 10, 40]);
        let (client, key) = (rng.number(1, 3), rng.one_of(&["x", "y", "z"]));
        let operation = match rng.number(0, 5) {
            0 | 1 => format!("put {key}={n}"),
            2 => format!("del {key}"),
            _ => format!("get {key} {}", rng.one_of(modes)),
        };
        let via = format!("via S{}", rng.number(1, servers));
        text += &format!("@{at}ms C{client} {operation} {}\n", rng.one_of(&["", &via]));
        if rng.percent(4) {
            text += &format!("@{at}ms set client-window {}\n", rng.number(1, 6));
        }
    }
    text
}

/// The header and the commands of a run of Raft.
fn raft_text(seed: u64, presets: &[String]) -> (String, String) {
    let rng = &mut ScenarioRng::for_search(seed, 0);
    let servers = rng.number(1, 5);
    let header = presets[seed as usize % presets.len()].clone() + &settings(rng, seed, servers, OF_RAFT);
    let modes = ["", "stale", "leader-local", "read-index", "lease"];
    (
        header,
        "@0ms timeout S1\n".to_owned() + &operations(rng, servers, &modes),
    )
}

fn parse(text: &str) -> Scenario {
    Scenario::parse(text).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

/// Runs until every operation is answered. Returns the run, and each operation with its outcome.
fn answers(text: &str) -> (Run, Vec<(Operation, Outcome)>) {
    let mut run = Run::new(&parse(text));
    let (mut open, mut answers) = (BTreeMap::new(), Vec::new());
    for second in 1..=30 {
        run.observe_until(WorldTime(second * 1_000_000), |event| match &event.event {
            Event::Invoked { op, operation, .. } => _ = open.insert(*op, operation.clone()),
            Event::Returned { op, outcome, .. } => answers.push((open.remove(op).unwrap(), outcome.clone())),
            _ => {}
        });
        assert_eq!(run.violations(), [], "{text}");
        if answers.len() > OPERATIONS {
            return (run, answers);
        }
    }
    panic!("no answer to {open:?}\n{text}");
}

#[test]
fn raft_answers_every_operation_in_every_read_mode() {
    let presets = presets();
    for seed in seeds(300) {
        let (header, commands) = raft_text(seed, &presets);
        let (run, answers) = answers(&format!("{header}{commands}"));
        // A follower may refuse all but two kinds of read, and only a client that retries then asks the leader.
        let retries = run.world().settings().client_retry.is_some();
        for (operation, outcome) in answers {
            let any_server_serves = matches!(
                operation,
                Operation::Read {
                    mode: ReadMode::Stale | ReadMode::ReadIndex,
                    ..
                }
            );
            if retries || any_server_serves {
                assert!(
                    matches!(outcome, Outcome::Ok { .. }),
                    "{operation}: {outcome:?}\n{header}{commands}"
                );
            }
        }
    }
}

#[test]
fn two_phase_commit_answers_every_operation() {
    for seed in seeds(200) {
        let rng = &mut ScenarioRng::for_search(seed, 1);
        let servers = rng.number(1, 5);
        let header = settings(rng, seed, servers, OF_TWO_PHASE_COMMIT);
        let text = format!(
            "raft 1\nprotocol two-phase-commit\n{header}{}",
            operations(rng, servers, &[""])
        );
        for (operation, outcome) in answers(&text).1 {
            // A write aborts if another one has locked its key.
            let is_aborted = outcome == Outcome::Failed && !operation.reads();
            assert!(
                is_aborted || matches!(outcome, Outcome::Ok { .. }),
                "{operation}: {outcome:?}\n{text}"
            );
        }
    }
}

/// The rules that can make no difference to a run without faults in which the operator gives this one order.
fn unused_rules(run: &Run, order: &str) -> Vec<Rule> {
    use Rule::*;
    let settings = run.world().settings();
    let has_one_term = run.state().servers.iter().all(|server| server.term.0 <= 1);
    let groups: [(bool, &[Rule]); 10] = [
        (
            true,
            &[
                ConfigurationFromDisk,
                LeaseAfterRestart,
                OneChangeAtATime,
                PromoteCaughtUp,
            ],
        ),
        (
            has_one_term,
            &[
                TermBeforeIndex,
                VotesOfThisTerm,
                LogCheck,
                StaleAppend,
                StaleAck,
                OwnTermCommit,
            ],
        ),
        (
            has_one_term,
            &[
                RollBackConfiguration,
                DropWhatConflicts,
                OwnTermChange,
                OwnTermRead,
            ],
        ),
        (
            !settings.pre_vote,
            &[PreVote, PreVoteAnswered, PreVoteStickiness, CountVotersOnce],
        ),
        (!settings.check_quorum, &[CheckQuorum]),
        (
            !settings.stickiness,
            &[
                LeaderStickiness,
                LeaseDrift,
                LeaseFromSending,
                LeaseLostByTransfer,
            ],
        ),
        (settings.changes_when_applied, &[EffectiveWhenAppended]),
        (!order.starts_with("voters"), &[BothMajorities, LeaveJoint]),
        (
            !order.starts_with("transfer"),
            &[TransferCaughtUp, TransferRefusesProposals, TransferAborts],
        ),
        (
            order.starts_with("snapshot"),
            &[
                EffectiveWhenAppended,
                RemovedDoesNotCount,
                LearnersVote,
                ServeStrangers,
            ],
        ),
    ];
    groups
        .iter()
        .filter(|(is_unused, _)| *is_unused)
        .flat_map(|(_, rules)| rules.to_vec())
        .collect()
}

#[test]
fn rules_that_a_run_never_uses_change_no_event() {
    let presets = presets();
    for seed in seeds(100) {
        let (header, commands) = raft_text(seed, &presets);
        let rng = &mut ScenarioRng::for_search(seed, 2);
        let order = match parse(&header).servers {
            1 => "snapshot S1",
            _ => rng.one_of(&[
                "snapshot S1",
                "remove S1",
                "learner S2",
                "voters S2",
                "transfer S1->S2",
            ]),
        };
        let run_without = |rules: &[Rule]| {
            let off: String = rules
                .iter()
                .map(|rule| format!("off {}\n", rule.name()))
                .collect();
            let mut run = Run::new(&parse(&format!("{header}{off}{commands}@700ms {order}")));
            run.until(WorldTime(3_000_000));
            run
        };
        let run = run_without(&[]);
        let unused = unused_rules(&run, order);
        for rules in [&[rng.one_of(&unused)], &unused[..]] {
            assert_eq!(
                run_without(rules).fingerprint(),
                run.fingerprint(),
                "{rules:?}, {order}\n{header}{commands}"
            );
        }
    }
}

/// A request without a session has another text, so only the outcomes can be equal, and only if its size takes no time.
#[test]
fn sessions_change_no_outcome_if_no_request_is_repeated() {
    let presets = presets();
    for seed in seeds(40) {
        let (header, commands) = raft_text(seed, &presets);
        let outcomes = |rule| {
            answers(&format!(
                "{header}set client-retry never\nset bandwidth unlimited\n{rule}\n{commands}"
            ))
            .1
        };
        assert_eq!(outcomes("off client-session"), outcomes(""), "{header}{commands}");
    }
}

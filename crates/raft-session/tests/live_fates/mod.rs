//! The verdicts on the writes of a running cluster, against continuations that use only the simulator.
//!
//! The seeded positions have delayed messages, old leaders, candidates, slow disks, snapshots and `no-op off`. To show that the
//! continuations are thorough, they must reach both endings for nine in ten undecided writes, and refute four verdicts that the logs
//! alone would give.

pub(crate) mod continuations;
pub(crate) mod positions;

use continuations::Endings;
use positions::{Position, TRAPS};
use raft_core::{Index, NodeId};
use raft_outlook::{FateReason, WriteFate};
use raft_sim::ScenarioRng;
use raft_trace::Fate;
use std::collections::BTreeMap;

pub(crate) fn is_refuted(fate: Option<Fate>, endings: Endings) -> bool {
    match fate {
        Some(Fate::Safe) => endings.lost,
        Some(Fate::WillBeLost) => endings.committed,
        Some(Fate::CanBeLost) | None => false,
    }
}

fn first_write(position: &Position) -> WriteFate {
    position.session().write_fates().remove(0)
}

#[test]
fn no_continuation_refutes_a_verdict() {
    let (positions, tries) = if option_env!("SWEEP").is_some() {
        (2_000, 200)
    } else {
        (60, 30)
    };
    // For each reason: the writes, and those that ended in both ways.
    let mut counts: BTreeMap<String, (u32, u32)> = BTreeMap::new();
    let mut refuted = Vec::new();
    for (seed, position) in positions::seeded().take(positions) {
        let writes = position.session().write_fates();
        let endings = continuations::endings(&position, &writes, seed, tries);
        for (write, endings) in writes.iter().zip(endings) {
            assert!(
                endings.lost || endings.committed,
                "no continuation has ended: {position}"
            );
            if is_refuted(write.verdict.fate, endings) {
                refuted.push(format!("seed {seed}: {write:?}, but {endings:?}\n{position}"));
            }
            let count = counts.entry(format!("{:?}", write.verdict.reason)).or_default();
            count.0 += 1;
            count.1 += u32::from(endings.lost && endings.committed);
        }
    }
    println!("{counts:?}");
    assert!(
        refuted.is_empty(),
        "{} false verdicts, such as {}",
        refuted.len(),
        refuted[0]
    );
    for reason in ["Committed", "AllWinnersHaveIt", "NoWinnerHasIt"] {
        assert!(counts.contains_key(reason), "{counts:?}");
    }
    let (undecided, ended_both_ways) = counts["Rivals"];
    assert!(ended_both_ways * 10 >= undecided * 9, "{counts:?}");
}

#[test]
fn each_trap_gets_no_verdict_and_a_continuation_refutes_the_one_that_the_logs_give() {
    for (steps, reason, by_logs) in TRAPS {
        let position = Position::after(steps);
        let write = first_write(&position);
        assert_eq!(
            (write.verdict.fate, write.verdict.reason),
            (None, reason),
            "{steps}"
        );

        // A crash of all servers removes the leftovers, and with them the guard.
        let session = position.session();
        let mut without = format!("{steps};crash A B C");
        if session.state().servers.len() == 5 {
            without += " D E;drop all A->B;drop all B->C";
        }
        assert_eq!(
            first_write(&Position::after(&without)).verdict.fate,
            Some(by_logs),
            "{without}"
        );
        let endings = continuations::endings(&position, &[write], 1, 200);
        assert!(is_refuted(Some(by_logs), endings[0]), "{steps}");
    }
}

#[test]
fn the_card_of_an_entry_gets_the_same_answer_and_an_expectation_keeps_that_of_the_logs() {
    let position = Position::after(TRAPS[0].0);
    let session = position.session();
    assert_eq!(
        session.entry_fate(NodeId(1), Index(2)),
        Some(first_write(&position).verdict)
    );
    assert!(session.holds("entry 2 safe on A"));
}

#[test]
fn servers_that_have_just_started_give_the_fates_of_their_logs() {
    for seed in 0..300 {
        let rng = &mut ScenarioRng::for_search(seed, 0);
        let session = positions::with_random_logs(rng).session();
        let fates = session.disk_logs().question.outlook().fates;
        assert!(!fates.is_empty());
        for (server, log) in (1..).zip(fates) {
            for (index, fate) in (1..).zip(log) {
                let live = session.entry_fate(NodeId(server), Index(index));
                assert_eq!(live.and_then(|it| it.fate), Some(fate), "seed {seed}");
            }
        }
    }
}

/// A has x=1 at index 2. B has a no-op there, and x=1 at index 3.
const RETRIED: &str = "leader A;isolate A;put x=1;elect B;isolate B;retry";
/// The client has given up on x=1, but its request is still in the network.
const DELAYED: &str = "leader A;hold Request C1->A;try put x=1 within 100ms;wait 200ms";

#[test]
fn a_retried_write_is_lost_if_a_server_wins_with_a_prefix_of_the_leaders_log() {
    let position = Position::after(&format!(
        "servers A B C;{RETRIED};crash B;heal;restart B;elect B by C;replicate to C through 2;\
         crash B;leader C;restart B;replicate;get x"
    ));
    assert!(position.session().holds("C1 read-nothing"));
    assert_eq!(first_write(&position).verdict.reason, FateReason::InNoLog);
}

#[test]
fn a_new_learner_changes_no_verdict() {
    for setting in ["", "set membership when-applied;"] {
        let steps = format!("servers A B C D;voters 3;{setting}leader A;isolate A;put x=1");
        let with_learner = first_write(&Position::after(&format!("{steps};try learner D"))).verdict;
        assert_eq!(with_learner.fate, Some(Fate::CanBeLost));
        assert_eq!(with_learner, first_write(&Position::after(&steps)).verdict);
    }
}

#[test]
fn each_reason_has_a_case() {
    use FateReason::*;
    let cases = [
        ("leader A;put x=1;snapshot A;crash A B C", Committed),
        ("leader A;put x=1 to B until stored", AllWinnersHaveIt),
        ("leader A;put x=1 to B until received", NotSynced),
        ("leader A;isolate A;put x=1", Rivals),
        (
            "set no-op off;leader A;isolate A;put x=1;wait 1500ms;heal;wait 1500ms",
            Rivals,
        ),
        ("leader A;isolate A;put x=1;leader B", NoWinnerHasIt),
        ("leader A;put x=1 to nobody;elect B by C;replicate", InNoLog),
        ("leader A;put x=1 to nobody;leader B by C;retry", Committed),
        (RETRIED, PartialReplication),
        (
            &format!("off client-session;{DELAYED};put y=2;deliver Request C1->A;get x"),
            Committed,
        ),
        (&format!("{RETRIED};crash B"), PartialReplication),
        (
            &format!("{DELAYED};put y=2;deliver Request C1->A;get x"),
            Overtaken,
        ),
        (
            &format!("{DELAYED};put y=2;isolate A;deliver Request C1->A"),
            Overtaken,
        ),
        (
            &format!("clients 2;{DELAYED};C2 put y=2;deliver Request C1->A;get x"),
            Committed,
        ),
        (
            "voters 2;leader A;isolate A;put x=1;try learner C",
            AllWinnersHaveIt,
        ),
        (
            "voters 2;leader A;learner C;isolate A;put x=1;try voters A B C",
            ChangingMembers,
        ),
        ("leader A;try put x=1 via B", NeverAppended),
        ("leader A;pause A;try put x=1 via A", RequestInFlight),
        ("leader A;isolate A;put x=1;try remove C", ChangingMembers),
        ("leader A;put x=1;isolate A;try remove C", Committed),
        ("leader A;crash C;remove C;crash B;put x=1", AllWinnersHaveIt),
        ("off up-to-date-vote;leader A;put x=1", RuleOff),
        ("off commit-majority;leader A;put x=1", RuleOff),
        ("off commit-majority;leader A;put x=1 to nobody", Rivals),
        ("set sync-every 120s;leader A;put x=1", LyingDisk),
        ("leader A;put x=1 to B;wipe B", ReplacedDisk),
    ];
    for (steps, reason) in cases {
        let position = Position::after(&format!("servers A B C;{steps}"));
        assert_eq!(first_write(&position).verdict.reason, reason, "{steps}");
    }
}

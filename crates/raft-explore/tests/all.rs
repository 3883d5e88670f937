//! Searches within small bounds: no property is violated, and switching off a rule leads to a violation. `bench/tests/states/` counts the
//! states with a second model checker.

use raft_core::{Config, Repair, Rule, Rules};
use raft_explore::{Bounds, Counts, ModelChecker, SearchOrder, UNLIMITED, Violated};
use raft_trace::Property;

/// Visits every state within these bounds and checks that no property is violated.
fn complete(bounds: &Bounds, order: SearchOrder) -> Counts {
    let mut search = ModelChecker::new(bounds.clone(), order);
    search.finish();
    assert_eq!(search.counterexample(), None, "{bounds}");
    search.counts()
}

#[test]
fn no_property_is_violated_within_small_bounds() {
    let lossy = Bounds {
        max_term: 2,
        ..Bounds::lossy()
    };
    assert!(complete(&lossy, SearchOrder::DepthFirst).states > 300_000);
    let rough = Bounds {
        max_term: 1,
        ..Bounds::rough()
    };
    assert!(complete(&rough, SearchOrder::DepthFirst).states > 100_000);
}

/// Each extension from the thesis in a small search with lost messages.
#[test]
fn extensions_violate_no_property() {
    let small = || Bounds {
        max_term: 2,
        messages: 2,
        entries: 0,
        ..Bounds::lossy()
    };
    let config = |config: Config| Bounds { config, ..small() };
    let paper = Config::paper(Vec::new());
    let pre_vote = Config {
        pre_vote: true,
        stickiness: true,
        ..paper.clone()
    };
    let pipelined = Config {
        inflight: 2,
        repair: Repair::ConflictHint,
        ..paper
    };
    let all = [
        config(pre_vote),
        config(pipelined),
        Bounds { reads: 1, ..small() },
        Bounds {
            reads: 2,
            changes: 1,
            servers: 2,
            max_term: 1,
            ..small()
        },
        Bounds {
            transfers: 1,
            ..small()
        },
        Bounds {
            snapshots: 1,
            ..small()
        },
        Bounds {
            changes: 1,
            spare: 1,
            ..small()
        },
        Bounds {
            changes: 1,
            max_term: 1,
            ..small()
        },
    ];
    for bounds in all {
        assert!(
            complete(&bounds, SearchOrder::DepthFirst).states > 1_000,
            "{bounds}"
        );
    }
}

#[test]
fn clusters_of_one_to_four_servers_violate_no_property() {
    for servers in 1..=4 {
        let bounds = Bounds {
            servers,
            max_term: 1,
            messages: servers,
            heartbeats: 0,
            ..Bounds::lossy()
        };
        assert!(complete(&bounds, SearchOrder::DepthFirst).states > u64::from(servers));
    }
}

#[test]
fn both_orders_visit_the_same_states() {
    let bounds = Bounds {
        max_term: 1,
        ..Bounds::lossy()
    };
    let [deep, level] =
        [SearchOrder::DepthFirst, SearchOrder::BreadthFirst].map(|order| complete(&bounds, order));
    assert_eq!(
        (deep.states, deep.transitions, deep.terminal),
        (level.states, level.transitions, level.terminal)
    );
    assert!(deep.max_waiting < level.max_waiting);
}

/// A message carries at most one entry. With more, the no-op entry of a new leader hides the problem of Figure 8.
fn without_rule(rule: Rule) -> Config {
    Config {
        max_entries: 1,
        rules: Rules::ALL.without(rule),
        ..Config::paper(Vec::new())
    }
}

/// What a cluster without this rule violates, and after how many steps.
fn without(rule: Rule, bounds: &Bounds) -> (Violated, usize) {
    let bounds = Bounds {
        config: without_rule(rule),
        entries: 0,
        heartbeats: 0,
        ..bounds.clone()
    };
    let mut search = ModelChecker::new(bounds.clone(), SearchOrder::BreadthFirst);
    search.finish();
    let found = search.counterexample().expect("a violation");
    let mut deep = ModelChecker::new(bounds.clone(), SearchOrder::DepthFirst);
    deep.finish();
    assert!(deep.counterexample().is_some(), "both orders find a violation");
    let with = Bounds {
        config: Config {
            rules: Rules::ALL,
            ..bounds.config.clone()
        },
        ..bounds
    };
    complete(&with, SearchOrder::DepthFirst);
    (found.violated, found.steps.len())
}

#[test]
fn every_missing_rule_leads_to_a_violation() {
    let terms = |max_term, messages| Bounds {
        max_term,
        messages,
        ..Bounds::lossy()
    };
    let crash = Bounds {
        crashes: 1,
        instant_disk: false,
        ..terms(1, 3)
    };
    let property = Violated::Property;
    let expected = [
        (Rule::OneVote, terms(1, 4), (Violated::OneVote, 3)),
        (
            Rule::VotesOfThisTerm,
            terms(2, 4),
            (property(Property::ElectionSafety), 11),
        ),
        (
            Rule::UpToDateVote,
            terms(2, 3),
            (property(Property::LeaderCompleteness), 10),
        ),
        (
            Rule::CommitMajority,
            terms(2, 3),
            (property(Property::StateMachineSafety), 9),
        ),
        (Rule::LogCheck, terms(3, 2), (property(Property::LogMatching), 20)),
        (
            Rule::OwnTermCommit,
            terms(4, 2),
            (property(Property::LeaderCompleteness), 28),
        ),
        (Rule::SyncedVote, crash.clone(), (Violated::OneVote, 7)),
        (Rule::DurableVote, crash, (Violated::OneVote, 5)),
    ];
    for (rule, bounds, violated) in expected {
        assert_eq!(without(rule, &bounds), violated, "{}", rule.name());
    }
}

#[test]
fn reads_go_wrong_only_without_one_of_their_rules() {
    // A leader can restart, win the next term, and then get the refusal of its old heartbeat.
    let bounds = Bounds {
        servers: 2,
        max_term: 2,
        entries: 0,
        crashes: 1,
        reorder: true,
        reads: 1,
        ..Bounds::lossy()
    };
    complete(&bounds, SearchOrder::DepthFirst);
    for (rule, violated) in [
        (Rule::OwnTermRead, Violated::Property(Property::ReadFreshness)),
        (Rule::ReadRound, Violated::ReadConfirmation),
        (Rule::ReadMajority, Violated::ReadConfirmation),
        (Rule::ReadRoundAfter, Violated::ReadConfirmation),
        (Rule::FreshRounds, Violated::ReadConfirmation),
    ] {
        let config = without_rule(rule);
        let mut search = ModelChecker::new(
            Bounds {
                config,
                ..bounds.clone()
            },
            SearchOrder::BreadthFirst,
        );
        search.finish();
        let found = search
            .counterexample()
            .unwrap_or_else(|| panic!("{rule:?} is not missed"));
        assert_eq!(found.violated, violated, "{}", rule.name());
        assert!(
            found
                .steps
                .iter()
                .any(|step| step.starts_with("a client reads from S"))
        );
    }
}

#[test]
fn a_server_keeps_its_id_throughout_a_counterexample() {
    let bounds = Bounds {
        entries: 0,
        heartbeats: 0,
        max_term: 2,
        config: without_rule(Rule::UpToDateVote),
        ..Bounds::lossy()
    };
    let mut search = ModelChecker::new(bounds, SearchOrder::BreadthFirst);
    search.finish();
    let steps = &search.counterexample().expect("a violation").steps;
    assert_eq!(steps[0], "S1's election timer fires");
    assert!(
        steps[1].starts_with("delivered: S1 → S2, term 1: RequestVote"),
        "{steps:#?}"
    );
    let timeouts = |line: &&String| line.ends_with("election timer fires");
    assert_eq!(steps.iter().filter(timeouts).count(), 2);
}

#[test]
fn a_larger_budget_gives_more_states() {
    let states = |drops| {
        let bounds = Bounds {
            max_term: 1,
            drops,
            ..Bounds::lossy()
        };
        complete(&bounds, SearchOrder::DepthFirst).states
    };
    let [none, one, any] = [0, 1, UNLIMITED].map(states);
    assert!(none < one && one < any);
}

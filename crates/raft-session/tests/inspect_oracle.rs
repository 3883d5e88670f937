//! The checks of messages and entries agree with the trace, and each answer follows from the values beside it.

use raft_core::{Body, IgnoredBecause, Index, Message, NodeId, Note, Refusal, Role, Rule};
use raft_scenario::{Command, Scenario, Setting, Timed};
use raft_session::session::{MessageDelivery, MessageInspection, Session};
use raft_session::view::facts::{CheckQuestion as Q, Majority, RaftCheck};
use raft_sim::random_scenario_without;
use raft_trace::{Event, Packet, Seq, TraceEvent, WorldTime};
use std::collections::BTreeSet;

const IS_SWEEP: bool = option_env!("SWEEP").is_some();
/// Each inspection repeats the run up to its message, so the cost grows with the square of this.
const EVENTS: u32 = if IS_SWEEP { 4_000 } else { 1_000 };

/// Compares every message and commit at the start of a run. Returns the kinds of questions that occurred.
fn compare(scenario: Scenario) -> BTreeSet<String> {
    let mut session = Session::open(scenario);
    while session.seq().0 < EVENTS && session.step_forward() {}
    let events = session.events(Seq(0), u32::MAX);
    let (mut kinds, mut answered) = (BTreeSet::new(), BTreeSet::new());
    for event in &events {
        match &event.event {
            Event::Delivered { .. } => {
                let found = session.inspect_message(event.cause.unwrap()).unwrap();
                if found.at_us.is_some_and(|at| at < session.known_until().0) {
                    compare_message(&found, event, &events[event.seq.0 as usize..]);
                }
                for check in &found.checks {
                    kinds.insert(serde_json::to_value(&check.question).unwrap()["type"].to_string());
                }
            }
            Event::Lost { because, .. } if event.cause.is_some() => {
                let found = session.inspect_message(event.cause.unwrap()).unwrap();
                assert_eq!(
                    (found.lost_because, found.at_us),
                    (Some(*because), Some(event.at.0))
                );
            }
            Event::Sent {
                packet: packet @ Packet::Raft { message },
                ..
            } if message.body.is_reply() => {
                let request = session.inspect_request(event.seq).expect("a request");
                assert_eq!(request.delivery, MessageDelivery::Handled);
                if !matches!(message.body, Body::ReadIndexReply { .. }) {
                    assert_eq!(request.reply.as_ref(), Some(packet));
                    assert!(answered.insert(request.id), "a second reply: {request:?}");
                    let is_refused = request.checks.iter().any(|check| check.stops);
                    assert_eq!(packet.accepts(), Some(!is_refused), "{request:?}");
                }
            }
            Event::Committed { server, through } => compare_commit(&mut session, event, *server, *through),
            _ => {}
        }
    }
    kinds
}

fn compare_message(found: &MessageInspection, delivered: &TraceEvent, later: &[TraceEvent]) {
    let Packet::Raft { message } = &found.packet else {
        return assert_eq!(found.checks, []);
    };
    if matches!(
        message.body,
        Body::TimeoutNow | Body::ReadIndex { .. } | Body::ReadIndexReply { .. }
    ) {
        return;
    }
    let (last, earlier) = found.checks.split_last().expect("checks");
    for check in &found.checks {
        assert!(
            answer(check, message).is_none_or(|answer| answer == check.passed),
            "{check:?} of {found:?}"
        );
        assert!(!(check.stops && check.passed), "{found:?}");
    }
    let stop = found
        .checks
        .iter()
        .find(|check| check.stops)
        .map(|check| &check.question);
    assert!(
        last.is_off || earlier.iter().all(|check| !check.stops),
        "{found:?}"
    );
    let mut commit = None;
    for event in later.iter().filter(|event| event.cause == Some(delivered.seq)) {
        match &event.event {
            Event::Committed { through, .. } => commit = commit.or(Some(*through)),
            Event::Noted { note, .. } => match note {
                Note::VoteRefused { because, .. } | Note::AppendRefused { because, .. } => {
                    assert!(explains(stop.expect("a failed check"), *because), "{found:?}");
                }
                Note::Ignored { because, .. } if *because != IgnoredBecause::NothingNew => assert!(stop.is_some(), "{found:?}"),
                Note::VoteGranted { .. } | Note::PreVoteGranted { .. } | Note::VoteCounted { .. } => assert_eq!(stop, None),
                Note::Truncated { from, .. } => assert!(earlier.iter().any(
                    |check| matches!(check.question, Q::NoConflict { removed_from, .. } if removed_from == Some(*from))
                )),
                _ => {}
            },
            Event::DiskFull { .. } => return,
            _ => {}
        }
    }
    if let Q::LeaderCommit { after, .. } = last.question {
        assert_eq!(last.passed.then_some(after), commit, "{found:?}");
    } else if message.body.is_reply() {
        assert_eq!(commits(&found.checks), commit.is_some(), "{found:?}");
    }
}

fn compare_commit(session: &mut Session, event: &TraceEvent, server: NodeId, through: Index) {
    session.seek(event.at);
    let is_safe = session.violations().is_empty();
    let state = session.state().server(server).unwrap();
    for index in [through.0.div_ceil(2), through.0] {
        if let Some(found) = session.inspect_entry(server, Index(index))
            && (is_safe || state.role == Role::Leader)
        {
            assert!(commits(&found.checks), "{event:?}: {found:?}");
            assert!(found.committed_us.is_some_and(|at| at <= event.at.0));
        }
    }
    // After a change of the rules or the voters, the leader counts again only with the next copy.
    if let Some(next) = session.inspect_entry(server, state.commit_index.next())
        && state.role == Role::Leader
        && next.committed_us.is_none()
        && next.checks.iter().all(|check| !check.is_off)
    {
        assert!(!commits(&next.checks), "{event:?}: {next:?}");
    }
}

/// Whether these checks say that an entry is committed.
fn commits(checks: &[RaftCheck]) -> bool {
    let has_majority = checks
        .iter()
        .any(|check| matches!(check.question, Q::Copies { .. }) && check.passed);
    has_majority && checks.last().is_some_and(|last| last.passed || last.is_off)
}

/// The answer by Figure 2, if the values decide it.
fn answer(check: &RaftCheck, message: &Message) -> Option<bool> {
    let enough =
        |all: &[Majority]| !all.is_empty() && all.iter().all(|one| one.counted.len() as u32 >= one.needed);
    Some(match &check.question {
        Q::Member | Q::Voter | Q::NewVote | Q::LeaderHas { .. } => false,
        Q::NoLeader {
            leader,
            heard_us,
            timeout_us,
            timer_left_us,
        } => match heard_us {
            _ if *leader == Some(message.to.to_string()) => false,
            Some(heard) if heard < timeout_us => false,
            _ => timer_left_us.is_none(),
        },
        Q::Term { theirs, ours, adopts } => theirs >= ours && !(*adopts && message.body.is_reply()),
        Q::VoteFree { voted_for, .. } => voted_for
            .as_ref()
            .is_none_or(|id| *id == message.from.to_string()),
        Q::UpToDate {
            their_term,
            their_index,
            our_term,
            our_index,
        } => {
            let by_term = (their_term, their_index) >= (our_term, our_index);
            let by_length = (their_index, their_term) >= (our_index, our_term);
            if check.rule == Some(Rule::TermBeforeIndex) {
                by_length
            } else {
                by_term
            }
        }
        Q::Role { role, needed } => role == needed,
        Q::PreviousEntry {
            index,
            theirs,
            ours,
            last_index,
        } => ours.map_or(index < last_index, |ours| ours == *theirs),
        Q::NoConflict { removed, .. } if !check.is_off => *removed == 0,
        Q::LeaderCommit {
            leader_commit,
            last_new,
            before,
            ..
        } if !check.is_off => leader_commit.min(last_new) > before,
        Q::NoConflict { .. } | Q::LeaderCommit { .. } | Q::Granted | Q::Progress { .. } => return None,
        Q::SnapshotNeeded {
            index,
            theirs,
            ours,
            commit_index,
            ..
        } => index > commit_index && *ours != Some(*theirs),
        Q::Votes { majorities } | Q::Copies { majorities, .. } | Q::LaterEntry { majorities, .. } => {
            enough(majorities)
        }
        Q::OwnTerm {
            term, current_term, ..
        } => term == current_term,
    })
}

/// Whether a check has the reason and the values of a refusal.
fn explains(question: &Q, refusal: Refusal) -> bool {
    match (question.clone(), refusal) {
        (Q::Term { ours, .. }, Refusal::StaleTerm { ours: term, .. }) => ours == term,
        (Q::VoteFree { voted_for, .. }, Refusal::AlreadyVoted { candidate }) => {
            voted_for == Some(candidate.to_string())
        }
        (Q::NoLeader { leader, .. }, Refusal::HearsLeader { leader: id }) => {
            leader == id.map(|id| id.to_string())
        }
        (
            Q::UpToDate {
                their_term,
                their_index,
                our_term,
                our_index,
            },
            _,
        ) => {
            refusal
                == Refusal::LogBehind {
                    their_term,
                    their_index,
                    our_term,
                    our_index,
                }
        }
        (
            Q::PreviousEntry {
                index: prev_log_index,
                theirs,
                ours,
                last_index,
            },
            _,
        ) => match ours {
            Some(ours) => {
                refusal
                    == Refusal::TermMismatch {
                        prev_log_index,
                        theirs,
                        ours,
                    }
            }
            None => {
                refusal
                    == Refusal::LogTooShort {
                        prev_log_index,
                        last_index,
                    }
            }
        },
        (question, _) => (question, refusal) == (Q::Voter, Refusal::NoVote),
    }
}

mod long {
    use super::*;

    #[test]
    fn the_checks_agree_with_random_runs() {
        // With seed 26, both rules about up-to-date logs are off at once.
        for seed in if IS_SWEEP { 0..30 } else { 24..30 } {
            let rule = |n: u64| Rule::ALL[(seed * 7 + n) as usize % Rule::ALL.len()];
            let mut scenario = random_scenario_without(seed, (seed % 3 == 1).then(|| rule(0)));
            if seed % 3 == 2 {
                for n in 0..60 {
                    for (ms, is_on) in [(n * 30, false), (n * 30 + 500, true)] {
                        let command = Command::Set(Setting::Rule(rule(n), is_on));
                        Timed::new(WorldTime(ms * 1_000), command).add_to(&mut scenario.script);
                    }
                }
            }
            println!("seed {seed}");
            assert!(!compare(scenario).is_empty());
        }
    }

    #[test]
    fn the_checks_agree_with_the_counterexample_of_each_rule() {
        let mut kinds = BTreeSet::new();
        for rule in Rule::ALL {
            let path = format!(
                "{}/../../scenarios/broken/{}.raft",
                env!("CARGO_MANIFEST_DIR"),
                rule.name()
            );
            let mut scenario = Scenario::parse(&std::fs::read_to_string(path).unwrap()).unwrap();
            println!("{rule:?}");
            kinds.extend(compare(scenario.clone()));
            scenario.settings.push(Setting::Rule(*rule, true));
            kinds.extend(compare(scenario));
        }
        assert_eq!(kinds.len(), 18, "all questions but `leaderHas`: {kinds:?}");
    }
}

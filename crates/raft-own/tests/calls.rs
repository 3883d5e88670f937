//! What a program has done in each call, line by line.

use raft_own::js::{Ask, calls, engine};
use raft_scenario::Scenario;
use raft_trace::WorldTime;

const COMPLETE: &str = include_str!("../src/course/solution.js");
const LINES: &str = "raft 1\nprotocol own\nservers 3\nclients 1\n@100ms timeout S1\n@200ms C1 put x=1\n\
    @400ms crash S2\n@450ms restart S2\n@700ms end\nprogram\n";

fn scenario(program: &str) -> Scenario {
    Scenario::parse_with(&format!("{LINES}{program}"), engine).expect("a scenario with a program")
}

#[test]
fn a_call_tells_the_line_of_each_effect() {
    let program = "const last = (me) => me.log.length - 1
function ElectionTimeout(me) {
  me.currentTerm++
  if (me.id) save()
  send(2, 'RequestVote', { term: 1, lastLogIndex: last(me), lastLogTerm: 0 })
}
const RequestVote = (me) => {
  me.matchIndex[3] = last(me)
}";
    let scenario = scenario(program);
    let calls = calls(&scenario, WorldTime(0)..=scenario.ends_at());
    let (election, vote) = (&calls[0].record, &calls[1].record);
    assert_eq!((election.first_line, election.last_line), (Some(2), Some(5)));
    assert_eq!(election.lines, [2, 3, 4, 5, 1]);
    assert_eq!(
        (election.changes[0].line, &*election.changes[0].name),
        (Some(3), "currentTerm")
    );
    assert_eq!(
        (election.asked[0].line, election.asked[0].name),
        (Some(4), Ask::Save)
    );
    assert_eq!((election.sent[0].line, election.sent[0].to), (Some(5), 2));
    assert_eq!(
        (vote.changes[0].line, &*vote.changes[0].name),
        (Some(8), "matchIndex[3]")
    );
    assert!(vote.printed[0].text.starts_with("RequestVote returned nothing"));
}

#[test]
fn the_calls_of_a_period_are_those_of_the_whole_run() {
    let scenario = scenario(COMPLETE);
    let all = calls(&scenario, WorldTime(0)..=scenario.ends_at());
    let (from, until) = (all[all.len() / 3].at_us, all[all.len() / 2].at_us);
    let within: Vec<_> = all
        .iter()
        .filter(|call| (from..=until).contains(&call.at_us))
        .collect();
    let period = calls(&scenario, WorldTime(from)..=WorldTime(until));
    assert!(period.len() > 2);
    assert_eq!(format!("{period:?}"), format!("{within:?}"));
}

#[test]
fn a_change_deep_in_the_state_is_told_at_its_line() {
    let program = "function ElectionTimeout(me) {
  me.own = { seen: new Map([[1, 1]]), ids: new Set(), list: [1] }
  const { ids } = me.own
  ids.add(2)
  me.own.list[0] = 3
  me.own.list = [3]
  delete me.own.list
  me.own.seen.set(1, 0)
}";
    let scenario = scenario(program);
    let calls = calls(&scenario, WorldTime(0)..=scenario.ends_at());
    let lines: Vec<_> = calls[0].record.changes.iter().map(|change| change.line).collect();
    assert_eq!(lines, [2, 4, 5, 7, 8].map(Some));
}

#[test]
fn a_message_with_many_entries_is_shown_short() {
    let program = "function ElectionTimeout(me) {
  me.currentTerm = 9
  const entries = [1, 2, 3, 4, 5, 6].map((term) => ({ term }))
  send(2, 'AppendEntries', { term: 9, prevLogIndex: 0, prevLogTerm: 0, entries, leaderCommit: 0 })
}
function AppendEntries(me, request) {}";
    let scenario = scenario(program);
    let calls = calls(&scenario, WorldTime(0)..=scenario.ends_at());
    let short = "entries: [{ term: 1 }, { term: 2 }, … 3 more, { term: 6 }]";
    for shown in [&calls[0].record.sent[0].fields, &calls[1].record.argument] {
        assert!(shown.contains(short), "{shown}");
    }
}

//! Checks the linearizability checker: against a search, against trying every order, and against the definition of zones.

use raft_lab::Run;
use raft_lab::experiments::{compare_checkers, long_history};
use raft_scenario::Scenario;
use raft_sim::{random_history, random_history_of};
use raft_trace::linearizability::wgl::{self, By};
use raft_trace::linearizability::{Contradiction, Linearizability, Record, Verdict, When};
use raft_trace::{OpId, Operation, Outcome, Seq, Text};
use std::collections::BTreeMap;
use std::sync::Arc;

fn verdict(records: &[Record]) -> Verdict {
    let records: Vec<Arc<Record>> = records.iter().cloned().map(Arc::new).collect();
    Linearizability::of(&records)
}

fn by_zones(records: &[Record]) -> bool {
    verdict(records) == Verdict::Yes
}

#[test]
fn zones_and_search_agree() {
    let found = compare_checkers(0..50_000);
    assert_eq!(found.disagreed, [0; 0]);
    let not_linearizable = found.histories - found.linearizable;
    let not_linearizable_with_unknown = found.with_unknown - found.linearizable_with_unknown;
    let counts = [
        not_linearizable,
        found.linearizable_with_unknown,
        not_linearizable_with_unknown,
    ];
    assert!(counts.iter().all(|n| *n > 4_000), "{found:?}");
}

/// The operations that affect the verdict: writes that may have been executed, and reads that returned.
fn relevant(records: &[Record]) -> Vec<&Record> {
    let matters = |record: &&Record| match &record.returned {
        Some((_, Outcome::Ok { .. })) => true,
        Some((_, Outcome::Failed)) => false,
        Some((_, Outcome::Unknown)) | None => !record.operation.reads(),
    };
    records.iter().filter(matters).collect()
}

/// Whether there is an order that explains the history. It must contain the `needed` operations, and may contain the others. `left`
/// gives the content of the key after a write, and `found` the content that a read returned.
fn by_trying_all<T: PartialEq>(
    chosen: &mut Vec<usize>,
    all: &[&Record],
    needed: &impl Fn(&Record) -> bool,
    left: &impl Fn(&Record) -> T,
    found: &impl Fn(&Record) -> T,
    initial: &T,
) -> bool {
    let complete = (0..all.len()).all(|i| chosen.contains(&i) || !needed(all[i]));
    (complete && explains(chosen, all, left, found, initial))
        || (0..all.len()).any(|i| {
            if chosen.contains(&i) {
                return false;
            }
            chosen.push(i);
            let explained = by_trying_all(chosen, all, needed, left, found, initial);
            chosen.pop();
            explained
        })
}

fn explains<T: PartialEq>(
    order: &[usize],
    all: &[&Record],
    left: &impl Fn(&Record) -> T,
    found: &impl Fn(&Record) -> T,
    initial: &T,
) -> bool {
    let in_time = order.iter().enumerate().all(|(place, i)| {
        let later = &order[place + 1..];
        later
            .iter()
            .all(|j| all[*j].done().is_none_or(|done| done.seq > all[*i].invoked.seq))
    });
    let mut content: Option<T> = None;
    in_time
        && order.iter().all(|i| {
            let record = all[*i];
            if record.operation.reads() {
                return found(record) == *content.as_ref().unwrap_or(initial);
            }
            content = Some(left(record));
            true
        })
}

fn succeeded(record: &Record) -> bool {
    record.done().is_some()
}

/// The put that left the key as this write did. A deletion leaves the key as if it had never been written.
fn left(record: &Record) -> Option<OpId> {
    matches!(record.operation, Operation::Put { .. }).then_some(record.op)
}

/// The put whose value this read found.
fn found(record: &Record) -> Option<OpId> {
    let (value, tag) = record.found()?;
    value.and(tag)
}

fn tags_by_trying_all(records: &[Record]) -> bool {
    by_trying_all(
        &mut Vec::new(),
        &relevant(records),
        &succeeded,
        &left,
        &found,
        &None,
    )
}

fn values_by_trying_all(records: &[Record]) -> bool {
    let left = |record: &Record| match &record.operation {
        Operation::Put { value, .. } => Some(value.clone()),
        _ => None,
    };
    let found = |record: &Record| record.found().and_then(|(value, _)| value.cloned());
    by_trying_all(
        &mut Vec::new(),
        &relevant(records),
        &succeeded,
        &left,
        &found,
        &None::<Text>,
    )
}

/// Histories that are small enough to try every order.
fn small() -> impl Iterator<Item = Vec<Record>> {
    (0..)
        .map(random_history)
        .filter(|records| relevant(records).len() <= 5)
}

#[test]
fn zones_and_search_agree_with_trying_every_order() {
    let mut linearizable = 0;
    for records in small().take(20_000) {
        let expected = tags_by_trying_all(&records);
        let all: Vec<&Record> = records.iter().collect();
        assert_eq!(by_zones(&records), expected, "{}", show(&records));
        assert_eq!(
            wgl::is_linearizable(&all, By::Tags, 10_000),
            Some(expected),
            "{}",
            show(&records)
        );
        linearizable += u32::from(expected);
    }
    assert!((4_000..18_000).contains(&linearizable), "{linearizable}");
}

#[test]
fn a_search_by_values_agrees_with_trying_every_order() {
    for records in small().take(5_000) {
        let all: Vec<&Record> = records.iter().collect();
        let expected = Some(values_by_trying_all(&records));
        assert_eq!(
            wgl::is_linearizable(&all, By::Values, 10_000),
            expected,
            "{}",
            show(&records)
        );
    }
}

#[test]
fn a_search_that_exceeds_its_budget_gives_no_verdict() {
    let records = (0..)
        .map(random_history)
        .find(|records| records.len() == 9 && by_zones(records));
    let records = records.expect("there are many such histories");
    let all: Vec<&Record> = records.iter().collect();
    assert_eq!(wgl::is_linearizable(&all, By::Tags, 2), None);
    assert_eq!(wgl::is_linearizable(&[], By::Tags, 0), Some(true));
}

/// A random history in which puts replace all deletions. So every read shows which write it saw.
fn without_deletions(records: Vec<Record>) -> Vec<Record> {
    let gone = || Text::from("gone");
    let changed = records.into_iter().map(|mut record| {
        if let Operation::Del { key } = &record.operation {
            let (key, value) = (key.clone(), gone());
            record.operation = Operation::Put { key, value };
        } else if let Some((_, Outcome::Ok { value, tag: Some(_) })) = &mut record.returned {
            value.get_or_insert_with(gone);
        }
        record
    });
    changed.collect()
}

/// The verdict by the definition of zones, which compares all pairs. There must be no deletions.
fn by_pairs(records: &[Record]) -> bool {
    let mut zones: BTreeMap<Option<OpId>, (Seq, Seq)> = BTreeMap::from([(None, (Seq(0), Seq(0)))]);
    for record in relevant(records) {
        let tag = match record.found() {
            Some((_, tag)) => tag,
            None => Some(record.op),
        };
        let (from, to) = zones.entry(tag).or_insert((Seq(u32::MAX), Seq(0)));
        *from = (*from).min(record.done().map_or(Seq(u32::MAX), |done| done.seq));
        *to = (*to).max(record.invoked.seq);
    }
    let written = |record: &Record| match record.found() {
        Some((_, Some(op))) => {
            let write = relevant(records).into_iter().find(|write| write.op == op);
            write.is_some_and(|write| Some(write.invoked.seq) < record.done().map(|done| done.seq))
        }
        _ => true,
    };
    let zones: Vec<_> = zones.values().collect();
    let apart = |i: usize, j: usize| zones[i].0 > zones[j].1 || zones[j].0 > zones[i].1;
    records.iter().all(written) && (0..zones.len()).all(|i| (0..i).all(|j| apart(i, j)))
}

/// The part of a history that is known after an event.
fn prefix(records: &[Record], until: Seq) -> Vec<Record> {
    let begun = records.iter().filter(|record| record.invoked.seq <= until);
    let known = |record: &Record| Record {
        returned: record.returned.clone().filter(|(when, _)| when.seq <= until),
        ..record.clone()
    };
    begun.map(known).collect()
}

#[test]
fn the_verdict_is_correct_after_every_event() {
    let seeds = if option_env!("SWEEP").is_some() {
        20_000
    } else {
        2_000
    };
    let by_search = |records: &[Record]| {
        let all: Vec<&Record> = records.iter().collect();
        wgl::is_linearizable(&all, By::Tags, 1_000_000).expect("a small history")
    };
    for seed in 0..seeds {
        let records = random_history(seed);
        check_after_every_event(&records, by_search);
        check_after_every_event(&without_deletions(records), by_pairs);
    }
}

fn check_after_every_event(records: &[Record], expected: impl Fn(&[Record]) -> bool) {
    let since = match verdict(records) {
        Verdict::No { since, .. } => since.seq,
        _ => Seq(u32::MAX),
    };
    for until in 0..=2 * records.len() as u32 {
        let expected = expected(&prefix(records, Seq(until)));
        assert_eq!(since > Seq(until), expected, "at {until} of {}", show(records));
    }
}

/// A history of these operations only. If one of them read a write that is not among them, that write can have happened at any time.
fn only(guilty: &[OpId], records: &[Record]) -> Vec<Record> {
    let chosen = records.iter().filter(|record| guilty.contains(&record.op));
    let chosen: Vec<Record> = chosen.cloned().collect();
    let of = chosen.iter().filter_map(|record| record.found()?.1);
    let missing = records
        .iter()
        .filter(|record| of.clone().any(|op| op == record.op) && !guilty.contains(&record.op));
    let at_any_time = missing.enumerate().map(|(i, record)| {
        let early = When {
            seq: Seq(i as u32),
            ..record.invoked
        };
        Record {
            invoked: early,
            returned: None,
            ..record.clone()
        }
    });
    let later = |when: When| When {
        seq: Seq(when.seq.0 + 100),
        ..when
    };
    let mut all: Vec<Record> = at_any_time.collect();
    all.extend(chosen.iter().map(|record| {
        Record {
            invoked: later(record.invoked),
            returned: record
                .returned
                .clone()
                .map(|(when, outcome)| (later(when), outcome)),
            ..record.clone()
        }
    }));
    all
}

#[test]
fn an_anomaly_names_the_smallest_set_of_operations() {
    let mut sizes = BTreeMap::new();
    for seed in 0..20_000 {
        let records = without_deletions(random_history(seed));
        let Verdict::No { since, because } = verdict(&records) else {
            continue;
        };
        let guilty = &because.guilty;
        let known = prefix(&records, since.seq);
        assert!(!by_pairs(&only(guilty, &known)), "{because} of {}", show(&known));
        for one in guilty {
            let rest: Vec<OpId> = guilty.iter().copied().filter(|op| op != one).collect();
            assert!(
                by_pairs(&only(&rest, &known)),
                "{because} without {one:?} of {}",
                show(&known)
            );
        }
        assert!(
            !any_smaller(guilty.len(), &mut Vec::new(), &known),
            "{because} of {}",
            show(&known)
        );
        *sizes.entry(guilty.len()).or_insert(0) += 1;
    }
    assert!(
        (1..=4).all(|size| sizes.get(&size).is_some_and(|n| *n > 10)),
        "{sizes:?}"
    );
}

/// Whether these operations can have succeeded, whatever the others did. Any deletion may have taken effect in its time, and a put that
/// was read at any time.
fn are_possible(guilty: &[OpId], records: &[Record]) -> bool {
    let is_guilty = |record: &Record| guilty.contains(&record.op);
    let read: Vec<OpId> = records
        .iter()
        .filter(|r| is_guilty(r))
        .filter_map(found)
        .collect();
    let early = |record: &Record| Record {
        invoked: When {
            seq: Seq(0),
            ..record.invoked
        },
        returned: None,
        ..record.clone()
    };
    let known = records.iter().filter_map(|record| match &record.operation {
        _ if is_guilty(record) => Some(record.clone()),
        Operation::Put { .. } if read.contains(&record.op) => Some(early(record)),
        Operation::Del { .. } => Some(record.clone()),
        _ => None,
    });
    let known: Vec<Record> = known.collect();
    by_trying_all(
        &mut Vec::new(),
        &relevant(&known),
        &is_guilty,
        &left,
        &found,
        &None,
    )
}

#[test]
fn an_anomaly_with_deletions_names_no_operation_in_vain() {
    let mut sizes = BTreeMap::new();
    for records in small().take(20_000) {
        let Verdict::No { since, because } = verdict(&records) else {
            continue;
        };
        let (guilty, known) = (&because.guilty, prefix(&records, since.seq));
        let deletes = |record: &Record| matches!(record.operation, Operation::Del { .. });
        let (Contradiction::Acknowledged { write: late } | Contradiction::Read { earlier: late }) =
            &because.although
        else {
            continue;
        };
        if !known.iter().any(deletes) {
            continue;
        }
        assert!(guilty.contains(&late.op), "{because} of {}", show(&known));
        assert!(
            !are_possible(guilty, &known),
            "{because} {guilty:?} of {}",
            show(&known)
        );
        for one in guilty {
            let rest: Vec<OpId> = guilty.iter().copied().filter(|op| op != one).collect();
            let possible = are_possible(&rest, &known);
            assert!(possible, "{because} without {one:?} of {}", show(&known));
        }
        *sizes.entry(guilty.len()).or_insert(0) += 1;
    }
    assert!(
        (2..=3).all(|size| sizes.get(&size).is_some_and(|n| *n > 10)),
        "{sizes:?}"
    );
}

#[test]
fn the_checker_forgets_only_irrelevant_operations() {
    let mut late = 0;
    for seed in 0..1_000 {
        let records = without_deletions(random_history_of(seed, 150, 100));
        let Verdict::No { since, because } = verdict(&records) else {
            assert!(by_pairs(&records), "{}", show(&records));
            continue;
        };
        let known = prefix(&records, since.seq);
        assert!(
            by_pairs(&prefix(&records, Seq(since.seq.0 - 1))),
            "{because} of {}",
            show(&known)
        );
        assert!(
            !by_pairs(&only(&because.guilty, &known)),
            "{because} of {}",
            show(&known)
        );
        for one in &because.guilty {
            let rest: Vec<OpId> = because.guilty.iter().copied().filter(|op| op != one).collect();
            assert!(
                by_pairs(&only(&rest, &known)),
                "{because} without {one:?} of {}",
                show(&known)
            );
        }
        late += u32::from(known.len() > 60);
    }
    assert!(late > 200, "{late}");
}

#[test]
fn long_histories_with_deletions_agree_with_the_search() {
    let mut counts = [0, 0, 0];
    for seed in 0..1_000 {
        let records = random_history_of(seed, 60, 50);
        let all: Vec<&Record> = records.iter().collect();
        let searched = wgl::is_linearizable(&all, By::Tags, 20_000);
        if let Some(expected) = searched {
            assert_eq!(by_zones(&records), expected, "{}", show(&records));
        }
        counts[searched.map_or(2, usize::from)] += 1;
    }
    assert!(counts[0] > 200 && counts[1] > 200, "{counts:?}");
}

/// The server that C2 asks has never heard of x. To C2 this looks like the deletion, which has taken effect.
#[test]
fn a_server_without_the_key_looks_like_one_that_deleted_it() {
    let verdict = |last: &str| {
        let text = format!(
            "raft 1\nservers 3\nclients 2\n@300ms timeout S1\n@500ms partition S1 S2 C1 | S3 C2\n@600ms C1 put x=1\n\
             @800ms C1 {last}\n@1s C2 get x stale via S3\n@1500ms end\n"
        );
        let scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{error}"));
        let mut run = Run::new(&scenario);
        run.until(scenario.ends_at());
        run.linearizable().word()
    };
    assert_eq!(verdict("del x"), "yes");
    assert_eq!(verdict("put x=2"), "no");
}

#[test]
fn one_stale_read_in_a_long_history_is_found() {
    let mut records: Vec<Record> = long_history().iter().map(|record| (**record).clone()).collect();
    let unknown = records
        .iter()
        .filter(|record| matches!(record.returned, Some((_, Outcome::Unknown))));
    assert_eq!((records.len(), unknown.count()), (10_000, 100));
    assert!(by_zones(&records));
    let tag = Some(OpId(9_902));
    let value = Some("9902".into());
    records[9_951].returned.as_mut().expect("it returned").1 = Outcome::Ok { value, tag };
    assert!(!by_zones(&records));
}

/// Whether a smaller set of operations is not linearizable either.
fn any_smaller(than: usize, chosen: &mut Vec<OpId>, records: &[Record]) -> bool {
    if chosen.len() >= than {
        return false;
    }
    let next = chosen.last().map_or(0, |op| op.0 as usize + 1);
    !by_pairs(&only(chosen, records))
        || (next..records.len()).any(|i| {
            chosen.push(records[i].op);
            let found = any_smaller(than, chosen, records);
            chosen.pop();
            found
        })
}

/// One line per operation: `#2 C1 get x 4..7 Ok { value: Some("1"), tag: Some(OpId(0)) }`.
fn show(records: &[Record]) -> String {
    let line = |record: &Record| {
        let (end, outcome) = match &record.returned {
            Some((when, outcome)) => (when.seq.0.to_string(), format!("{outcome:?}")),
            None => Default::default(),
        };
        let (op, client, operation) = (record.op.0, record.client, &record.operation);
        format!(
            "\n#{op} {client} {operation} {}..{end} {outcome}",
            record.invoked.seq.0
        )
    };
    records.iter().map(line).collect()
}

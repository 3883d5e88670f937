//! Tries each claim of an analysis in the simulator, with all settings as they are.

use super::sandbox::{Help, Sandbox};
use crate::live_fates::positions::Position;
use crate::live_fates::{continuations, is_refuted};
use raft_core::{Duration, NodeId};
use raft_scenario::Ppm;
use raft_session::analysis::{
    Analysis, ClusterCause, ClusterLine, ClusterStatus, ExclusionReason, ReadsLine, ReadsStatus,
    TrialOutcome, WritesLine,
};
use raft_trace::{Endpoint, Event, Fate, OpId, Outcome, Seq};
use std::collections::BTreeSet;

/// The error says which claim is false.
type Checked = Result<(), String>;

/// Not a false claim: the leader commits as the line says, and is deposed much later, by a loss or delay that is rare.
pub(super) const DEPOSED_BY_CHANCE: &str = "deposed later by chance";

/// What a test has observed is a false alarm if this many other runs all show the opposite.
const SEEDS: u64 = 5;

fn require(is_true: bool, claim: &str) -> Checked {
    if is_true { Ok(()) } else { Err(claim.into()) }
}

/// The results for the four lines, in their order.
pub(super) fn check(position: &Position, analysis: &Analysis) -> [Checked; 4] {
    let sandbox = Sandbox::at(position);
    let future = sandbox.run_freely();
    [
        cluster(&sandbox, &future, analysis),
        next_leader(&sandbox, analysis),
        writes(position, &sandbox, &future, &analysis.writes),
        reads(&sandbox, &analysis.reads),
    ]
}

fn cluster(sandbox: &Sandbox, future: &Sandbox, analysis: &Analysis) -> Checked {
    let line = &analysis.cluster;
    let leader = line.leader.unwrap_or_default();
    require(
        line.leader.is_none() || sandbox.led_term(leader).is_some(),
        "the server leads",
    )?;
    let in_some_run = |happens: &dyn Fn(&Sandbox) -> bool| {
        happens(future) || (1..SEEDS).any(|seed| happens(&sandbox.with_seed(seed).run_freely()))
    };
    match line.state {
        ClusterStatus::Commits => commits(sandbox, future, line),
        ClusterStatus::CommitsForNow => match line.cause {
            Some(ClusterCause::DeposedInTrial) => require(
                in_some_run(&|run| !run.still_leads(leader, sandbox)),
                "the leader can be deposed",
            ),
            Some(ClusterCause::StopsInTrial) => require(
                in_some_run(&|run| run.longest_time_without_commit().0 >= 4 * run.timeout().0),
                "the leader can stop committing",
            ),
            _ => require(
                future.has_committed(leader, sandbox) || !future.still_leads(leader, sandbox),
                "the leader commits unless it is deposed",
            ),
        },
        ClusterStatus::NoLeaderYet => {
            // Where the next line warns that the timing is tight, the trial's winner may have been lucky.
            let next = &analysis.next_leader;
            let is_lucky = |id: &NodeId| {
                next.has_only_votes && next.no_commit_us == 0 && sandbox.can_take_over(*id, Help::Messages)
            };
            require(
                in_some_run(&|run| run.successor().is_some()) || next.candidates.iter().any(is_lucky),
                "a leader can be elected",
            )
        }
        ClusterStatus::Stuck if line.unsure.is_some() => Ok(()),
        ClusterStatus::Stuck => {
            require(future.commits.is_empty(), "stuck")?;
            require(
                !sandbox
                    .servers()
                    .any(|server| sandbox.can_take_over(server, Help::Timers)),
                "stuck with any luck",
            )
        }
        ClusterStatus::NoCommitInTrial => can_lack_commit(sandbox, line.no_commit_us),
        ClusterStatus::ReplacedInTrial => require(
            in_some_run(&|run| !run.has_committed(leader, sandbox)),
            "the leader can be replaced before it commits",
        ),
    }
}

fn commits(sandbox: &Sandbox, future: &Sandbox, line: &ClusterLine) -> Checked {
    let leader = line.leader.expect("a leader");
    require(future.has_committed(leader, sandbox), "the leader can commit")?;
    if future.still_leads(leader, sandbox) {
        let last = future.commits.iter().rfind(|commit| commit.leader == leader);
        require(
            last.is_some_and(|last| 2 * last.after.0 + future.timeout().0 > future.elapsed().0),
            "the leader keeps committing",
        )?;
    } else {
        require(has_rare_trouble(sandbox), "nothing threatens the leader")?;
    }
    for rival in &line.rivals {
        require(future.has_committed(*rival, sandbox), "the other leader commits")?;
    }
    if line.trial != TrialOutcome::Overrules && line.rivals.is_empty() {
        spare(sandbox, future, line, leader)?;
    }
    require(future.still_leads(leader, sandbox), DEPOSED_BY_CHANCE)
}

/// Crashes every choice of so many followers, together with all servers that do not vote, and lets the timers run.
fn spare(sandbox: &Sandbox, future: &Sandbox, line: &ClusterLine, leader: NodeId) -> Checked {
    let is_follower = |server: &NodeId| *server != leader && !line.non_voters.contains(server);
    let followers = Vec::from_iter(sandbox.servers().filter(is_follower));
    let without_learners = sandbox.after_crash_of(&line.non_voters);
    for crashed in subsets(&followers, line.spare) {
        require(
            without_learners.after_crash_of(&crashed).keeps_committing(),
            "so many servers may stop",
        )?;
    }
    if !line.needed_in_trial.is_empty() {
        let weakened = sandbox.after_crash_of(&line.needed_in_trial);
        let is_stopped = |run: Sandbox| {
            !run.still_leads(leader, sandbox) || run.longest_time_without_commit().0 >= 4 * run.timeout().0
        };
        return require(
            is_stopped(weakened.run_freely())
                || (1..SEEDS).any(|seed| is_stopped(weakened.with_seed(seed).run_freely())),
            "the crash of these servers can stop the leader",
        );
    }
    // The next configuration brings another majority, and a server that was too slow for the trial may be just fast enough here.
    let configuration = |run: &Sandbox| run.world.raft(leader).map(|raft| raft.configuration().clone());
    if configuration(sandbox) != configuration(future) || line.trial == TrialOutcome::Vetoes {
        return Ok(());
    }
    let is_too_many = |crashed: Vec<NodeId>| !sandbox.after_crash_of(&crashed).can_commit(leader);
    require(
        line.spare + 1 >= line.voters || subsets(&followers, line.spare + 1).any(is_too_many),
        "no more servers may stop",
    )
}

/// Whether a message can be lost at random, or a message or a write can take unusually long.
fn has_rare_trouble(sandbox: &Sandbox) -> bool {
    let settings = sandbox.world.settings();
    sandbox.servers().any(|id| {
        settings.write.of(id).rare.is_some()
            || settings.fsync.of(id).rare.is_some()
            || sandbox.servers().any(|other| {
                let (from, to) = (Endpoint::Server(id), Endpoint::Server(other));
                settings.latency.of(from, to).rare.is_some()
                    || (Ppm(1)..Ppm::ALL).contains(settings.loss.of(from, to))
            })
    })
}

/// "A test committed no write in 3 s" is an observation. It misleads if every run commits one in half that time.
fn can_lack_commit(sandbox: &Sandbox, micros: u64) -> Checked {
    let half = Duration(micros / 2);
    let is_slow = |sandbox: &Sandbox| {
        let run = sandbox.run_freely_until(&|run| !run.commits.is_empty() || run.elapsed() > half);
        run.commits.iter().all(|commit| commit.after > half)
    };
    require(
        is_slow(sandbox) || (1..4 * SEEDS).any(|seed| is_slow(&sandbox.with_seed(seed))),
        "a commit can take this long",
    )
}

fn subsets(servers: &[NodeId], size: u32) -> impl Iterator<Item = Vec<NodeId>> {
    let masks = (0..1_u32 << servers.len()).filter(move |mask| mask.count_ones() == size);
    masks.map(|mask| {
        (0..servers.len())
            .filter(|i| mask >> i & 1 == 1)
            .map(|i| servers[i])
            .collect()
    })
}

fn next_leader(sandbox: &Sandbox, analysis: &Analysis) -> Checked {
    let line = &analysis.next_leader;
    if line.unsure.is_some() {
        return Ok(());
    }
    let sandbox = sandbox.after_crash_of(line.if_crashes.as_slice());
    let until_successor = |sandbox: &Sandbox| sandbox.run_freely_until(&|run| run.successor().is_some());
    let later = until_successor(&sandbox);
    match later.successor() {
        Some(first) if later.winners[0].0 == first.leader => {
            require(line.candidates.contains(&first.leader), "the winner is named")?;
        }
        Some(_) => require(!line.candidates.is_empty(), "nobody can take over")?,
        None if line.candidates.is_empty() || line.has_only_votes => {}
        // The line warns of a winner that cannot replicate.
        None if line.excluded.iter().any(|it| {
            it.reason == ExclusionReason::CannotCommit
                && later.winners.iter().any(|(id, _)| it.servers.contains(id))
        }) => {}
        None => require(
            (1..SEEDS).any(|seed| until_successor(&sandbox.with_seed(seed)).successor().is_some()),
            "somebody takes over",
        )?,
    }
    if line.no_commit_us > 0 {
        can_lack_commit(&sandbox, line.no_commit_us)?;
    }
    // Another server could win only if votes were lost that have been cast, and that would be a new fault.
    if line
        .excluded
        .iter()
        .any(|it| it.reason == ExclusionReason::Outvoted)
    {
        let wins_first = |run: Sandbox| run.winners.first().map(|(id, _)| *id) == Some(line.candidates[0]);
        return require(
            has_rare_trouble(&sandbox)
                || (1..SEEDS).all(|seed| wins_first(until_successor(&sandbox.with_seed(seed)))),
            "the election is decided",
        );
    }
    for server in sandbox.servers() {
        if line.candidates.contains(&server) {
            let can_win = sandbox.can_take_over(server, Help::Messages)
                || line.has_only_votes && sandbox.can_take_over(server, Help::Patience);
            require(can_win, "each candidate can win")?;
        } else {
            require(
                !sandbox.can_take_over(server, Help::Timers),
                "no other server can win",
            )?;
        }
    }
    Ok(())
}

fn writes(position: &Position, sandbox: &Sandbox, future: &Sandbox, line: &WritesLine) -> Checked {
    // The store of a leader that has applied one of the sandbox's writes, and so all that was committed before.
    let servers = future.world.view().servers;
    let store = future.commits.iter().rev().find_map(|commit| {
        let server = &servers[commit.leader.0 as usize - 1];
        (server.last_applied >= commit.index).then_some(&server.machine)
    });
    let mut writes = Vec::new();
    for listed in &line.listed {
        require(
            listed.write.is_acknowledged == acknowledgement(sandbox, listed.op).is_some(),
            "the acknowledgement",
        )?;
        // The continuations recognise a write by its key.
        let key = listed.write.operation.operation.key();
        if listed.write.operation.operation.written().flatten().is_some()
            && invocations(sandbox)
                .filter(|(.., other)| **other == **key)
                .count()
                == 1
        {
            writes.push(listed.write.clone());
            match (
                listed.write.verdict.fate,
                store.map(|store| store.get(key).is_some()),
            ) {
                (Some(Fate::Safe), Some(false)) => {
                    return Err("a safe write is there".into());
                }
                (Some(Fate::WillBeLost), Some(true)) if !listed.is_retried => {
                    return Err("a lost write is not there".into());
                }
                _ => {}
            }
        }
    }
    // These continuations end the faults, as the line allows for.
    for (write, endings) in writes
        .iter()
        .zip(continuations::endings(position, &writes, 1, 12))
    {
        require(!is_refuted(write.verdict.fate, endings), "the fate of a write")?;
    }
    Ok(())
}

fn reads(sandbox: &Sandbox, line: &ReadsLine) -> Checked {
    let key = line.key.as_deref().unwrap_or("x");
    let mut named = Vec::new();
    for answer in &line.answers {
        for &server in &answer.servers {
            let (value, tag) = sandbox.read(server, key).ok_or("each named server answers")?;
            require(
                value == answer.value && is_stale(sandbox, key, tag) == answer.is_stale,
                "the answer of a server",
            )?;
            named.push(server);
        }
    }
    let servers = sandbox.world.view().servers;
    for server in servers
        .iter()
        .filter(|server| line.key.is_some() && !named.contains(&server.id))
    {
        let is_spare = line.has_spare_server && server.log.last_index().0 == 0;
        require(
            is_spare || sandbox.read(server.id, key).is_none(),
            "no other server answers",
        )?;
    }
    let (mut has_stale, mut has_different) = (false, false);
    for key in BTreeSet::from_iter(invocations(sandbox).map(|(.., key)| key)) {
        let answers = Vec::from_iter(named.iter().filter_map(|server| sandbox.read(*server, key)));
        has_stale |= answers.iter().any(|(_, tag)| is_stale(sandbox, key, *tag));
        has_different |= answers.iter().any(|(value, _)| *value != answers[0].0);
    }
    let is_true = match line.state {
        ReadsStatus::Stale => line.answers.iter().any(|answer| answer.is_stale),
        ReadsStatus::Differ => !has_stale && line.answers.len() > 1,
        ReadsStatus::Same | ReadsStatus::Pending => !has_stale && !has_different,
        ReadsStatus::NobodyRuns => named.is_empty(),
        ReadsStatus::NothingWritten => invocations(sandbox).next().is_none(),
    };
    require(is_true, &format!("{:?}", line.state))
}

/// Whether a write to the key was acknowledged that began after the one that was read had ended.
fn is_stale(sandbox: &Sandbox, key: &str, read: Option<OpId>) -> bool {
    let Some(ended) = read.map_or(Some(Seq(0)), |op| acknowledgement(sandbox, op)) else {
        return false;
    };
    invocations(sandbox)
        .any(|(began, op, other)| other == key && began > ended && acknowledgement(sandbox, op).is_some())
}

fn invocations(sandbox: &Sandbox) -> impl Iterator<Item = (Seq, OpId, &str)> {
    sandbox.operations.iter().filter_map(|event| match &event.event {
        Event::Invoked { op, operation, .. } if !operation.reads() => {
            Some((event.seq, *op, &**operation.key()))
        }
        _ => None,
    })
}

fn acknowledgement(sandbox: &Sandbox, write: OpId) -> Option<Seq> {
    let is_it = |event: &Event| matches!(event, Event::Returned { op, outcome: Outcome::Ok { .. }, .. } if *op == write);
    Some(sandbox.operations.iter().find(|event| is_it(&event.event))?.seq)
}

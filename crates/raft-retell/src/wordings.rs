//! The steps that may tell a move, or finish what follows from it. Each list begins with what a person would write.

use crate::acts::{Act, Candidacy, Goal, Interruption, OriginalMove, Silence, plan_for};
use crate::draft::{Aim, Draft, Precision};
use raft_core::{Duration, Index, NodeId, Role};
use raft_scenario::{Command, StepAction, ToldStep, Until};
use raft_trace::{Endpoint, Handling, Operation, PacketKind, Plan};

/// Steps that are tried together. Most wordings have one.
pub(crate) type Wording = Vec<ToldStep>;

pub(crate) fn command(command: Command) -> ToldStep {
    ToldStep::of(StepAction::Commands(vec![command]))
}

fn timeout(candidate: NodeId, with: Option<Vec<NodeId>>) -> ToldStep {
    ToldStep {
        with,
        ..ToldStep::of(StepAction::Timeout(vec![candidate]))
    }
}

/// What the user did stays in the story even if it fails. It then gets `try`.
fn tried(step: ToldStep) -> ToldStep {
    ToldStep {
        may_fail: true,
        ..step
    }
}

fn among(step: &ToldStep, with: Option<Vec<NodeId>>, until: Option<Until>) -> Wording {
    vec![ToldStep {
        with,
        until,
        ..step.clone()
    }]
}

/// The clause `to` or `by` for these servers. None is needed if the actor reaches no others.
fn naming(draft: &Draft, actor: NodeId, servers: &[NodeId]) -> Option<Vec<NodeId>> {
    let mut reached = draft.reached_by(actor);
    let all = reached.len();
    reached.retain(|id| servers.contains(id));
    (reached.len() < all).then_some(reached)
}

/// The clause `via`, unless the step would go to this server anyway.
fn via(draft: &Draft, server: NodeId) -> Option<NodeId> {
    (draft.player.run().world().leader() != Some(server)).then_some(server)
}

pub(crate) fn of_move(draft: &Draft, act: &Act, aim: Aim<'_>) -> Vec<Wording> {
    let goal = aim.goal;
    let mut wordings = Vec::new();
    if act.is_consequence {
        wordings.push(Vec::new());
    }
    wordings.extend(match &act.action {
        OriginalMove::Continuation => vec![Vec::new()],
        OriginalMove::Commands(commands) => of_commands(draft, commands, goal),
        OriginalMove::Operation {
            client,
            operation,
            words,
            via,
            silence,
        } => {
            let ask = Command::Client {
                client: *client,
                operation: operation.clone(),
                words: words.clone(),
                via: None,
                // `drop` may take the answer to another operation. So in the exact steps, the client gives up at once.
                within: (*silence == Some(Silence::GaveUp) && aim.is_exact()).then_some(Duration::millis(1)),
            };
            let kind = match operation {
                Operation::Read { .. } => PacketKind::Query,
                _ => PacketKind::Request,
            };
            let lose = Command::Plan(Plan {
                handling: Handling::Drop,
                kind: Some(kind),
                from: Endpoint::Client(*client),
                to: Endpoint::Server(*via),
            });
            let mut all = of_request(draft, ask, *via, goal);
            let plain = all[0][0].clone();
            for kind in [kind, PacketKind::Response] {
                all.push(among(&plain, None, Some(Until::Halfway(kind))));
            }
            match *silence {
                Some(Silence::CutOff) => all.insert(0, vec![command(lose), plain]),
                // Otherwise the next step that takes time delivers it.
                Some(Silence::InFlight(hold)) if aim.is_exact() => {
                    for wording in &mut all {
                        wording.insert(0, command(Command::Plan(hold)));
                    }
                }
                _ => all.push(vec![command(lose), plain]),
            }
            all
        }
        OriginalMove::Retry(client, via) => {
            let mut all = of_request(draft, Command::Retry(*client, None), *via, goal);
            all.push(Vec::new());
            all
        }
        OriginalMove::Arrival(plan) => {
            let deliver = command(Command::Plan(*plan));
            vec![
                among(&deliver, None, None),
                among(&deliver, Some(Vec::new()), None),
                Vec::new(),
            ]
        }
        OriginalMove::Victory(candidacy) => of_victory(draft, candidacy),
        OriginalMove::Defeat(candidacy) => of_defeat(draft, candidacy, aim),
    });
    wordings.dedup();
    wordings
}

fn of_commands(draft: &Draft, commands: &[Command], goal: &Goal) -> Vec<Wording> {
    let plain = tried(ToldStep::of(StepAction::Commands(commands.to_vec())));
    match &commands[0] {
        Command::Timeout(id) => vec![vec![tried(timeout(*id, None))]],
        Command::Isolate(ids) => vec![vec![tried(ToldStep::of(StepAction::Isolate(ids.clone())))]],
        // The stage has only moved a client.
        Command::Partition(groups) if has_groups(draft, groups) => vec![Vec::new()],
        Command::Change { change, via } => {
            let order = Command::Change {
                change: change.clone(),
                via: None,
            };
            match via.or(draft.player.run().world().leader()) {
                Some(server) => of_request(draft, order, server, goal),
                None => vec![vec![tried(command(order))]],
            }
        }
        Command::Transfer(..) => {
            let halfway = Some(Until::Halfway(PacketKind::TimeoutNow));
            vec![
                vec![plain.clone()],
                among(&command(commands[0].clone()), None, halfway),
                among(&plain, Some(Vec::new()), None),
            ]
        }
        // If it had to wait, its later orders tell what it did.
        Command::Procedure(_) => vec![vec![plain], Vec::new()],
        Command::PlanAll(plan) if plan.handling == Handling::Deliver => {
            vec![vec![plain.clone()], among(&plain, Some(Vec::new()), None)]
        }
        _ => vec![vec![plain]],
    }
}

fn has_groups(draft: &Draft, groups: &[Vec<Endpoint>]) -> bool {
    let present = draft.player.run().state().groups;
    let is_present = |group: &Vec<Endpoint>| {
        (present.iter())
            .any(|other| other.len() == group.len() && group.iter().all(|one| other.contains(one)))
    };
    present.len() == groups.len() && groups.iter().all(is_present)
}

/// A command that makes a leader append an entry, or answer a read.
fn of_request(draft: &Draft, request: Command, server: NodeId, goal: &Goal) -> Vec<Wording> {
    let plain = ToldStep {
        via: via(draft, server),
        ..command(request)
    };
    let mut takers = draft.reached_by(server);
    takers.retain(|id| goal.of(*id).log == goal.of(server).log);
    let to = naming(draft, server, &takers);
    let mut wordings = vec![
        vec![tried(plain.clone())],
        among(&plain, to.clone(), None),
        among(&plain, to.clone(), Some(Until::Committed)),
        among(&plain, to.clone(), Some(Until::Stored)),
        among(&plain, Some(Vec::new()), None),
    ];
    // `to nobody` would lose the messages that are on their way.
    let first_to_nobody = if to == Some(Vec::new()) {
        1
    } else {
        wordings.len() - 1
    };
    let halfway = (goal.under_way.iter()).map(|kind| among(&plain, None, Some(Until::Halfway(*kind))));
    wordings.splice(first_to_nobody..first_to_nobody, halfway);
    wordings
}

fn of_victory(
    draft: &Draft,
    Candidacy {
        candidate,
        with,
        is_commanded,
        ..
    }: &Candidacy,
) -> Vec<Wording> {
    let by = naming(draft, *candidate, with);
    let mut wordings = Vec::new();
    if *is_commanded {
        wordings.push(vec![timeout(*candidate, None)]);
        wordings.push(vec![timeout(*candidate, by.clone())]);
    }
    if draft.is_halfway()
        && draft
            .raft(*candidate)
            .is_some_and(|raft| raft.role() != Role::Follower)
    {
        wordings.push(vec![ToldStep::of(StepAction::Continue)]);
    }
    // A server that takes no part may be ahead in term, because the failed elections that overtook it are left out.
    for failures in 0..=2 {
        for by in [None, by.clone()] {
            for action in [StepAction::Leader(*candidate), StepAction::Elect(*candidate)] {
                let mut wording = vec![timeout(*candidate, Some(Vec::new())); failures];
                wording.extend(among(&ToldStep::of(action), by.clone(), None));
                if !wordings.contains(&wording) {
                    wordings.push(wording);
                }
            }
        }
    }
    wordings
}

fn of_defeat(
    draft: &Draft,
    Candidacy {
        candidate,
        with,
        is_commanded,
        interruption,
    }: &Candidacy,
    aim: Aim<'_>,
) -> Vec<Wording> {
    let alone = naming(draft, *candidate, &[]);
    let mut wordings = vec![
        vec![timeout(*candidate, naming(draft, *candidate, with))],
        vec![timeout(*candidate, alone)],
    ];
    let halfway = |kind: PacketKind| {
        let to = naming(draft, *candidate, with).filter(|_| kind.is_reply());
        among(&timeout(*candidate, None), to, Some(Until::Halfway(kind)))
    };
    // A later step may deliver the votes and make a leader, so the last draft does without them.
    match interruption.filter(|_| aim.precision != Precision::Loose) {
        Some(Interruption::RunEnded(kind)) => wordings.insert(0, halfway(kind)),
        Some(Interruption::CandidateStopped(kind)) => wordings.insert(1, halfway(kind)),
        None => {}
    }
    wordings.push(match is_commanded {
        true => vec![tried(timeout(*candidate, Some(Vec::new())))],
        false => Vec::new(),
    });
    wordings
}

/// The steps that may bring a draft closer to the goal after the move.
pub(crate) fn of_aftermath(draft: &Draft, goal: &Goal) -> Vec<Wording> {
    let mut wordings = Vec::new();
    if draft.is_halfway() {
        let resume = ToldStep::of(StepAction::Continue);
        for until in [None, Some(Until::Stored), Some(Until::Committed)] {
            wordings.push(among(&resume, None, until));
        }
        wordings.push(among(&resume, Some(Vec::new()), None));
    }
    // A request that has waited for a paused leader must arrive only after that leader has stepped down.
    for transit in draft.player.run().world().transits() {
        if transit.is_held && matches!(transit.packet.from(), Endpoint::Client(_)) {
            wordings.push(vec![command(Command::Plan(plan_for(
                transit.packet,
                Handling::Deliver,
            )))]);
        }
    }
    let topology = draft.player.topology();
    let leads = |id: &NodeId| draft.raft(*id).is_some_and(|raft| raft.role() == Role::Leader);
    let mut leaders: Vec<NodeId> = topology
        .ids()
        .filter(|id| topology.runs(*id) && leads(id))
        .collect();
    leaders.sort_by_key(|id| std::cmp::Reverse(draft.term(*id)));
    for &leader in &leaders {
        add_replications(draft, leader, goal, &mut wordings);
    }
    for leader in leaders.into_iter().filter(|id| !goal.of(*id).leads) {
        add_depositions(draft, leader, goal, &mut wordings);
    }
    wordings
}

fn replicate(draft: &Draft, leader: NodeId) -> ToldStep {
    ToldStep {
        via: via(draft, leader),
        ..ToldStep::of(StepAction::Replicate)
    }
}

fn add_replications(draft: &Draft, leader: NodeId, goal: &Goal, wordings: &mut Vec<Wording>) {
    let Some(raft) = draft.raft(leader) else { return };
    let mut followers = draft.reached_by(leader);
    followers.retain(|id| {
        raft.configuration().is_member(*id) && draft.chronicle.contains(raft.log(), goal.of(*id).log)
    });
    let mut ends: Vec<Index> = followers.iter().map(|id| goal.of(*id).log.0).collect();
    ends.sort();
    ends.dedup();
    wordings.push(vec![replicate(draft, leader)]);
    for end in ends.into_iter().filter(|end| *end > Index(0)) {
        let plain = ToldStep {
            through: (end < raft.log().last_index()).then_some(end),
            ..replicate(draft, leader)
        };
        followers.retain(|id| goal.of(*id).log.0 >= end);
        let mut informed = followers.clone();
        informed.retain(|id| {
            draft
                .raft(*id)
                .is_some_and(|raft| raft.commit_index() < goal.of(*id).commit)
        });
        let to = naming(draft, leader, &followers);
        let mut more = vec![
            among(&plain, to.clone(), None),
            among(&plain, to.clone(), Some(Until::Stored)),
            among(&plain, to, Some(Until::Committed)),
        ];
        if !informed.is_empty() {
            more.push(among(&plain, naming(draft, leader, &informed), None));
        }
        for wording in more {
            if !wordings.contains(&wording) {
                wordings.push(wording);
            }
        }
    }
}

/// A leader steps down when it sees a higher term. The failed elections that led to that term may have been left out.
fn add_depositions(draft: &Draft, leader: NodeId, goal: &Goal, wordings: &mut Vec<Wording>) {
    let others = draft.reached_by(leader);
    let ask = |id| among(&replicate(draft, leader), naming(draft, leader, &[id]), None);
    if let Some(ahead) = others.iter().find(|id| draft.term(**id) > draft.term(leader)) {
        wordings.push(ask(*ahead));
    }
    let settings = draft.player.run().world().settings();
    if settings.check_quorum {
        // CheckQuorum needs two looks, at most, to see that nobody answers.
        let look = (settings.quorum_timeout).unwrap_or(settings.election_timeouts().max);
        wordings.push(vec![ToldStep::of(StepAction::WaitWithoutElections(Duration(
            2 * look.0,
        )))]);
    }
    let followers = others.iter().filter(|id| !goal.of(**id).leads);
    let Some(&rival) = followers.max_by_key(|id| (goal.of(**id).term, draft.term(**id))) else {
        return;
    };
    for rounds in 1..=2 {
        wordings.push(vec![timeout(rival, None); rounds]);
        wordings.push(vec![timeout(rival, naming(draft, rival, &[leader])); rounds]);
    }
    for rounds in 1..=3 {
        wordings.push([vec![timeout(rival, Some(Vec::new())); rounds], ask(rival)].concat());
    }
}

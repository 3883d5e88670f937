//! Continues the panels of the answers with a random move and a `wait`. The oracle then lets the timers run on, and keeps sending writes.

use super::{said, seeds};
use crate::answers::stories;
use raft_core::{Duration, NodeId, Note, Payload, Role, Rules, Term};
use raft_scenario::{
    Absence, Aside, Availability, Command, Headline, Reason, Scenario, Standing, StepAction, StepOutcome,
    StepResult, ToldStep, WaitTime,
};
use raft_session::step_wording::Audience;
use raft_session::{Run, StepPlayer};
use raft_sim::ScenarioRng;
use raft_trace::{ClientId, ClusterState, Endpoint, Event, Operation, Request, ServerState};
use std::collections::BTreeMap;

/// `$` and `%` stand for two servers.
const MOVES: &str = "crash leader;crash leader;crash $;crash $ %;restart $;pause $;isolate $;isolate leader;heal;cut $->%;cut $<->%;\
    timeout $;put z=9;put z=9 to $;wipe $;hold all $->%;drop all AppendEntries leader->$";

/// What happens in ten more election timeouts.
struct Future {
    /// The servers that commit one of the new writes as leaders, with their terms.
    committers: Vec<(NodeId, Term)>,
    winners: Vec<NodeId>,
    candidates: Vec<NodeId>,
    deposed: Vec<NodeId>,
    end: ClusterState,
}

fn operation_of(payload: &Payload) -> Option<Operation> {
    match payload {
        Payload::Command(command) => Some(Request::decode(command)?.operation),
        _ => None,
    }
}

fn future(mut run: Run<()>, result: &StepResult) -> Future {
    const WRITES: u64 = 40;
    let interval = Duration(10 * run.world().settings().election_timeouts().max.0 / WRITES);
    let probe = Operation::Del { key: "probe".into() };
    let mut future = Future {
        committers: Vec::new(),
        winners: Vec::new(),
        candidates: Vec::new(),
        deposed: Vec::new(),
        end: run.state(),
    };
    // A new client is on no side of a partition.
    let (client, mut at) = (ClientId(future.end.clients.len() as u32 + 1), result.to);
    run.act(at, &Command::Clients(client.0, None));
    for _ in 0..WRITES {
        for leader in run
            .state()
            .servers
            .iter()
            .filter(|server| server.role == Role::Leader)
        {
            let write = Command::Client {
                client,
                operation: probe.clone(),
                via: Some(leader.id),
                within: None,
                words: None,
            };
            run.act(at, &write);
        }
        at = at + interval;
        while run.world().next_at().is_some_and(|next| next <= at) {
            run.step();
            for event in run.moment() {
                match event.event {
                    Event::Noted {
                        server,
                        note: Note::Became { role, .. },
                    } => match role {
                        Role::Leader => future.winners.push(server),
                        Role::Follower => future.deposed.push(server),
                        Role::Candidate | Role::PreCandidate => future.candidates.push(server),
                    },
                    Event::Committed { server, through } => {
                        let raft = run.world().raft(server).unwrap();
                        let operation = raft
                            .log()
                            .get(through)
                            .and_then(|entry| operation_of(&entry.payload));
                        if raft.role() == Role::Leader && operation.as_ref() == Some(&probe) {
                            future.committers.push((server, raft.current_term()));
                        }
                    }
                    _ => {}
                }
            }
        }
    }
    Future {
        end: run.state(),
        ..future
    }
}

struct Trial<'a> {
    before: &'a StepPlayer,
    after: &'a StepPlayer,
    cluster: ClusterState,
    leader: Option<(NodeId, Term)>,
    future: Future,
}

/// Whether the step `elect` finds a way. `None` if it fails without proving that there is none.
fn is_electable(player: &StepPlayer, id: NodeId) -> Option<bool> {
    match player.clone().play(&ToldStep::of(StepAction::Elect(id))).outcome {
        StepOutcome::Won(..) => Some(true),
        StepOutcome::Impossible => Some(false),
        _ => None,
    }
}

impl Trial<'_> {
    fn server(&self, id: NodeId) -> &ServerState {
        self.cluster.server(id).unwrap()
    }

    fn verdict_holds(&self, verdict: Availability) -> bool {
        let Future {
            committers,
            winners,
            candidates,
            deposed,
            ..
        } = &self.future;
        let commits = self.leader.is_some_and(|leader| committers.contains(&leader));
        let is_deposed = self.leader.is_some_and(|(id, _)| deposed.contains(&id));
        match verdict {
            Availability::Commits => commits && !is_deposed,
            Availability::CommitsForNow => commits || is_deposed,
            Availability::NoLeaderYet => {
                committers.iter().all(|(id, _)| winners.contains(id))
                    && !(winners.is_empty() && candidates.is_empty())
            }
            Availability::LeadersChange => !winners.is_empty(),
            Availability::Stuck | Availability::NoCommitInTrial(_) => committers.is_empty(),
            Availability::ReplacedInTrial => !commits && !committers.is_empty(),
            Availability::Untried => false,
        }
    }

    /// A wait that ends just before the given time must not have the new leader yet.
    fn time_holds(&self, time: WaitTime, result: &StepResult) -> bool {
        let id = self.leader.map(|(id, _)| id);
        let must_work =
            matches!(time, WaitTime::UntilLeader(_)) && self.after.topology().working_leader() == id;
        let leads_after =
            |micros| {
                let mut player = self.before.clone();
                player.play(&ToldStep::of(StepAction::Wait(Duration(micros))));
                player.run().state().servers.iter().any(|server| {
                    server.role == Role::Leader && Some((server.id, server.term)) == self.leader
                }) && (!must_work || player.topology().working_leader() == id)
            };
        match time {
            WaitTime::Whole(time) => {
                time == result.to - result.from && (self.leader.is_none() || leads_after(0))
            }
            WaitTime::UntilLeader(time) => leads_after(time.0) && (time.0 == 0 || !leads_after(time.0 - 1)),
        }
    }

    fn reason_holds(&self, reason: &Reason) -> bool {
        let (topology, future) = (self.after.topology(), &self.future);
        let keeps_leading = |id: &NodeId| self.server(*id).role == Role::Leader && future.winners.is_empty();
        let settings = self.after.run().world().settings();
        let timeouts = settings.election_timeouts();
        let (first, second) = (Endpoint::Server(NodeId(1)), Endpoint::Server(NodeId(2)));
        let slowest = settings.latency.of(first, second).usual.max.0;
        match reason {
            Reason::Absent(ids, absence) => ids.iter().all(|&id| match absence {
                Absence::Down => !self.server(id).up,
                Absence::Paused => self.server(id).paused,
                Absence::Stalled => self.server(id).stall.is_some(),
                _ => topology.runs(id) && topology.ids().any(|other| !topology.connected(id, other)),
            }),
            Reason::Needs(needed, of, _) => *needed == of / 2 + 1,
            Reason::NoMajoritySide => {
                future.committers.is_empty() && topology.ids().any(|id| !topology.connected(NodeId(1), id))
            }
            Reason::Blocked(plan) => {
                let again = ToldStep::of(StepAction::Commands(vec![Command::PlanAll(*plan)]));
                self.after.clone().play(&again).outcome.is_failure()
            }
            Reason::MayWin(ids) => ids.iter().all(|id| is_electable(self.after, *id) != Some(false)),
            Reason::Disrupts(ids) => {
                ids.iter().any(|id| future.candidates.contains(id)) || !future.winners.is_empty()
            }
            Reason::LaterTerm(_) | Reason::BeingRemoved(_) => !future.deposed.is_empty(),
            Reason::PreventsElection(id) => {
                keeps_leading(id)
                    && (!topology.reaches_majority(*id)
                        || topology.ids().any(|rival| rival != *id && keeps_leading(&rival)))
            }
            Reason::NeverResends(leader, ids) => ids.iter().all(|&id| {
                topology.connected(*leader, id)
                    && future.end.server(id).unwrap().log.last_index() < self.server(*leader).log.last_index()
            }),
            Reason::EndlessTransfer(id) => future.end.server(*id).unwrap().transfer.is_some(),
            Reason::LateVotes | Reason::NobodyCanWin => future.winners.is_empty(),
            Reason::SimilarTimeouts => future.winners.is_empty() && timeouts.max.0 - timeouts.min.0 < 15_000,
            Reason::LateHeartbeats => settings.heartbeat.0 + slowest >= timeouts.min.0,
            Reason::SlowRoundTrip => 2 * slowest >= timeouts.min.0,
            _ => false,
        }
    }

    /// `None` for an aside that other tests check.
    fn aside_holds(&self, aside: &Aside) -> Option<bool> {
        Some(match aside {
            Aside::CouldHaveWon(ids) => ids.iter().all(|id| is_electable(self.before, *id) != Some(false)),
            Aside::OtherFate(ids, entry, fate) => ids.iter().all(|&id| {
                let cluster = self.before.run().state();
                let has_it = cluster.server(id).unwrap().log.term_at(entry.first) == entry.term;
                is_electable(self.before, id) != Some(false) && has_it == (*fate == raft_trace::Fate::Safe)
            }),
            Aside::CampaignsInVain(ids, term) => {
                ids.iter().map(|id| self.server(*id).term).max() == Some(*term)
                    && ids.iter().all(|id| self.server(*id).role != Role::Leader)
            }
            Aside::TooFarBehind(ids) => ids.iter().all(|id| is_electable(self.before, *id) != Some(true)),
            Aside::AwaitsOwnTerm(id, raft_scenario::EntryRange { first, last, .. }) => {
                let is_committed_later = self.future.end.server(*id)?.commit_index > *last;
                self.server(*id).commit_index < *first
                    && (is_committed_later || self.future.deposed.contains(id))
            }
            Aside::MembershipChange(voters, standing) => {
                let has_finished = |server: &ServerState| {
                    let mut open = server
                        .log
                        .iter_from(server.commit_index.max(server.log.base().0).next());
                    server.up
                        && server.configuration.voters == *voters
                        && !server.configuration.is_joint()
                        && !open.any(|entry| matches!(entry.payload, Payload::Configuration(_)))
                };
                self.cluster.servers.iter().any(has_finished) == (*standing == Standing::Committed)
            }
            // A snapshot does not show its entries.
            Aside::Write(..)
                if self
                    .future
                    .end
                    .servers
                    .iter()
                    .any(|server| server.snapshot.is_some()) =>
            {
                return None;
            }
            Aside::Write(_, write, standing) => {
                let place = |server: &ServerState| {
                    let mut entries = server.log.iter_from(raft_core::Index(1));
                    entries.position(|entry| operation_of(&entry.payload).as_ref() == Some(&write.operation))
                };
                let is_committed = |cluster: &ClusterState| {
                    cluster.servers.iter().any(|server| {
                        place(server).is_some_and(|place| (place as u64) < server.commit_index.0)
                    })
                };
                let has_copy = self.cluster.servers.iter().any(|server| place(server).is_some());
                match standing {
                    Standing::Committed => is_committed(&self.cluster),
                    Standing::Survives => place(self.server(self.leader?.0)).is_some(),
                    Standing::Replaces(_, ids) => ids.iter().all(|id| place(self.server(*id)).is_some()),
                    Standing::Pending => !is_committed(&self.cluster),
                    Standing::MissingOn(id) => place(self.server(*id)).is_none(),
                    Standing::Superseded => has_copy && !is_committed(&self.future.end),
                    Standing::Overwritten(ids) => {
                        let before = self.before.run().state();
                        ids.iter().all(|id| place(before.server(*id).unwrap()).is_some())
                            && !has_copy
                            && !is_committed(&self.future.end)
                    }
                    Standing::Discarded => !has_copy && !is_committed(&self.future.end),
                }
            }
            _ => return None,
        })
    }
}

/// Returns what is false, and counts the kinds of claims.
fn false_claims(
    before: &StepPlayer,
    after: &StepPlayer,
    result: &StepResult,
    counts: &mut BTreeMap<String, u32>,
) -> Vec<String> {
    let account = &result.accounts[0];
    let Headline::Waited(time, leader, verdict) = account.headline else {
        panic!("{account:?}")
    };
    let trial = Trial {
        before,
        after,
        cluster: after.run().state(),
        leader,
        future: future(after.run().clone(), result),
    };
    let mut claims = vec![(format!("{verdict:?}"), trial.verdict_holds(verdict))];
    claims.push((format!("{time:?}"), trial.time_holds(time, result)));
    // A trial's reasons are facts about the disks and the timing, so it may have none if a rule that is off is to blame.
    let has_rule_off = after.run().world().settings().rules != Rules::ALL;
    if !(has_rule_off && matches!(verdict, Availability::NoCommitInTrial(_))) {
        assert_eq!(
            account.reasons.is_empty(),
            verdict == Availability::Commits,
            "{account:?}"
        );
    }
    for reason in &account.reasons {
        claims.push((format!("{reason:?}"), trial.reason_holds(reason)));
    }
    for aside in &result.asides {
        claims.extend(
            trial
                .aside_holds(aside)
                .map(|holds| (format!("{aside:?}"), holds)),
        );
    }
    let mut wrong = Vec::new();
    for (claim, holds) in claims {
        *counts.entry(claim.split('(').next().unwrap().into()).or_default() += 1;
        wrong.extend((!holds).then_some(claim));
    }
    wrong
}

fn random_move(rng: &mut ScenarioRng, servers: u32) -> ToldStep {
    let one = rng.number(1, servers);
    let other = (one + rng.number(0, servers - 2)) % servers + 1;
    let line = rng
        .one_of(&MOVES.split(';').collect::<Vec<_>>())
        .replace('$', &format!("S{one}"))
        .replace('%', &format!("S{other}"));
    Scenario::parse(&format!("servers {servers}; try {line}"))
        .unwrap()
        .steps
        .remove(0)
}

mod long {
    use super::*;

    #[test]
    fn the_verdict_of_a_wait_and_its_reasons_are_true() {
        let (mut counts, mut wrong) = (BTreeMap::new(), Vec::new());
        let mut rng = ScenarioRng::for_search(0, 1);
        for (slug, text) in stories() {
            for (number, case) in Scenario::parse(&text).unwrap().each_case().enumerate() {
                let mut player = StepPlayer::new(&case);
                for (place, step) in case.steps.iter().enumerate() {
                    player.play(step);
                    let servers = player.topology().ids().count() as u32;
                    if !matches!(step.action.command(), Some(Command::Say(..))) || servers < 2 {
                        continue;
                    }
                    for _ in seeds(1) {
                        let (mut before, step) = (player.clone(), random_move(&mut rng, servers));
                        before.play(&step);
                        let mut after = before.clone();
                        let timeout = after.run().world().settings().election_timeouts().max;
                        let result = after.play(&ToldStep::of(StepAction::Wait(Duration(5 * timeout.0))));
                        let words = said(&result, Audience::Reader, &case);

                        for claim in false_claims(&before, &after, &result, &mut counts) {
                            wrong.push(format!(
                                "{slug}, case {number}, step {place}, {step}: {claim} in: {words}"
                            ));
                        }
                    }
                }
            }
        }
        println!("{counts:?}");
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
        for kind in
        "UntilLeader Commits NoLeaderYet LeadersChange Stuck Write AwaitsOwnTerm CouldHaveWon OtherFate TooFarBehind CampaignsInVain"
            .split(' ')
    {
        assert!(counts.contains_key(kind), "{kind} in {counts:?}");
    }
    }
}

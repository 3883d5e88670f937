//! Runs a program through one scenario: with the referee, and with the goals of its stage.

use super::Stage;
use raft_core::{Body, Index, NodeId, Output, Payload, Role};
use raft_hunt::NotedStep;
use raft_lab::Run;
use raft_scenario::{ConsoleLine, Expect, Expected, Fact, Scenario};
use raft_trace::{
    ClusterState, Departure, Gravity, Outcome, Referee, ServerState, Step, Violation, WorldTime,
};
use std::collections::{BTreeMap, BTreeSet};

/// What became of a program in a run.
#[derive(Clone, Debug, Default)]
pub struct Judged {
    /// The first step that breaks a rule of the stage.
    pub wrong_step: Option<Departure>,
    /// Whether the first violation follows from that step.
    pub violation_follows: bool,
    /// The first step of each rule that gets a note. While a program passes, its exam adds those of other runs.
    pub notes: Vec<NotedStep>,
    /// For each goal that is not reached: what should happen, and what did.
    pub missed: Vec<String>,
    /// The properties that the run has violated.
    pub violations: Vec<Violation>,
    /// What the program has printed, and its errors.
    pub console: Vec<ConsoleLine>,
}

impl Judged {
    /// Whether the program has reached the goal without any error.
    #[must_use]
    pub fn passed(&self) -> bool {
        self.wrong_step.is_none()
            && self.missed.is_empty()
            && self.violations.is_empty()
            && self.error().is_none()
    }

    /// The gravest thing that the checks have found. Errors and missed goals fail a program too, but are not on this scale.
    #[must_use]
    pub fn gravity(&self) -> Option<Gravity> {
        let found = [
            (Gravity::Violation, !self.violations.is_empty()),
            (Gravity::WrongStep, self.wrong_step.is_some()),
            (Gravity::Note, !self.notes.is_empty()),
        ];
        found
            .into_iter()
            .find_map(|(gravity, is_found)| is_found.then_some(gravity))
    }

    /// The first error in the program.
    #[must_use]
    pub fn error(&self) -> Option<&ConsoleLine> {
        self.console.iter().find(|line| line.is_error)
    }
}

/// A goal that no `expect` line can state, because it must allow entries without a command and messages of any size.
struct Goal {
    stage: usize,
    at: WorldTime,
    wish: &'static str,
    /// What has happened instead.
    refute: fn(&Watched) -> Option<String>,
}

const GOALS: [Goal; 4] = [
    Goal {
        stage: 5,
        at: WorldTime(1_000_000),
        wish: "Every log should have the three commands that the leader got, each once, and not the one that a follower got.",
        refute: |watched| watched.run.state().servers.iter().find_map(other_commands),
    },
    Goal {
        stage: 8,
        at: WorldTime(2_400_000),
        wish: "When a follower has all entries, the leader should not send the whole log again and again.",
        refute: |watched| {
            [1, 3]
                .map(NodeId)
                .into_iter()
                .find_map(|id| sent_in_vain(watched, id))
        },
    },
    Goal {
        stage: 11,
        at: WorldTime(2_500_000),
        wish: "The leader should skip the wrong entries, and not go back one by one.",
        refute: |watched| {
            let refused = |id| watched.refusals.iter().filter(|(by, _)| *by == id).count();
            let (server, places) = [2, 3]
                .map(NodeId)
                .map(|id| (id, refused(id)))
                .into_iter()
                .find(|(_, n)| *n > 8)?;
            Some(format!(
                "{server} refused {places} different values of prevLogIndex"
            ))
        },
    },
    Goal {
        stage: 13,
        at: WorldTime(690_000),
        wish: "The two reads should not add an entry each. One entry without a command is enough for a term.",
        refute: |watched| {
            let entries = watched.referee.memory(NodeId(1))?.log.last_index().0;
            (entries > 2).then(|| format!("the log of S1 has {entries} entries after one write"))
        },
    },
];

fn other_commands(server: &ServerState) -> Option<String> {
    let commands = server
        .log
        .iter_from(Index(1))
        .filter_map(|entry| match &entry.payload {
            Payload::Command(command) => Some(String::from_utf8_lossy(command.as_bytes())),
            _ => None,
        });
    // A client sends `C1.7 put x=1`. Any other text is a no-op.
    let writes: Vec<String> = commands
        .filter_map(|text| Some(text.split_once(" put ")?.1.into()))
        .collect();
    let found = if writes.is_empty() {
        "no client command".into()
    } else {
        writes.join(", ")
    };
    (writes != ["x=1", "x=2", "x=3"]).then(|| format!("the log of {} has {found}", server.id))
}

/// Says so if a follower has all entries of S2, which leads at the end of stage 8, and is still sent most of them.
fn sent_in_vain(watched: &Watched, follower: NodeId) -> Option<String> {
    let end_of = |id| Some(watched.referee.memory(id)?.log.last_index().0);
    let (end, sent) = (end_of(follower)?, *watched.last_sent.get(&follower)?);
    (end == end_of(NodeId(2))? && sent > end / 2)
        .then(|| format!("{follower} has all {end} entries, and the last message to it has {sent}"))
}

/// A run with a referee.
struct Watched {
    run: Run,
    referee: Referee,
    /// Each follower with each `prevLogIndex` that it has refused.
    refusals: BTreeSet<(NodeId, Index)>,
    /// The number of entries in the last AppendEntries to each server.
    last_sent: BTreeMap<NodeId, u64>,
}

impl Watched {
    fn until(&mut self, at: WorldTime) {
        let mut goes_on = true;
        while goes_on {
            goes_on = self.run.observe_some(at, 1_000, |_| ());
            for step in self.run.take_steps() {
                self.refusals
                    .extend(refused(&step).map(|index| (step.server, index)));
                self.last_sent.extend(step.outputs.iter().filter_map(appended));
                self.referee.judge(step);
            }
        }
    }
}

fn refused(step: &Step) -> Option<Index> {
    step.outputs.iter().find_map(|output| match output {
        Output::SendWhenDurable(reply) => match reply.body {
            Body::AppendEntriesReply {
                success: false,
                index,
                ..
            } => Some(index),
            _ => None,
        },
        _ => None,
    })
}

/// The receiver of an AppendEntries, and its number of entries.
fn appended(output: &Output) -> Option<(NodeId, u64)> {
    let (Output::Send(message) | Output::SendWhenDurable(message)) = output else {
        return None;
    };
    match &message.body {
        Body::AppendEntries { entries, .. } => Some((message.to, entries.len() as u64)),
        _ => None,
    }
}

impl Stage {
    /// Runs the program through the scenario of the stage.
    #[must_use]
    pub fn judge(&self) -> Judged {
        let goal = GOALS.iter().find(|goal| goal.stage == self.number);
        self.judge_with(&self.scenario, goal)
    }

    /// Judges another run by the rules of this stage.
    pub(super) fn judge_other(&self, scenario: &Scenario) -> Judged {
        self.judge_with(scenario, None)
    }

    fn judge_with(&self, scenario: &Scenario, mut goal: Option<&Goal>) -> Judged {
        let mut watched = Watched {
            run: Run::new(scenario),
            referee: Referee::default(),
            refusals: BTreeSet::new(),
            last_sent: BTreeMap::new(),
        };
        watched.run.record_steps();
        let end = scenario.ends_at();
        let mut expects: Vec<_> = scenario
            .expects
            .iter()
            .map(|expect| (expect.at.unwrap_or(end), Some(expect)))
            .collect();
        expects.push((end, None));
        expects.sort_by_key(|(at, _)| *at);
        let mut missed = Vec::new();
        for (at, expect) in expects {
            if let Some(goal) = goal.take_if(|goal| goal.at <= at) {
                watched.until(goal.at);
                missed.extend((goal.refute)(&watched).map(|did| format!("{} But {did}.", goal.wish)));
            }
            watched.until(at);
            missed.extend(expect.and_then(|expect| self.missed(expect, &watched.run)));
        }
        let Watched { run, referee, .. } = watched;
        missed.extend(
            run.limit()
                .map(|limit| format!("The run should reach its end. But {limit}.")),
        );
        let console = run.console();
        // What follows an error says little.
        let error = console.iter().find(|line| line.is_error);
        let is_first = |step: &&Departure| error.is_none_or(|error| step.cause < error.cause);
        let standard = self.standard();
        let wrong_step = standard.first_wrong(&referee).filter(is_first);
        // A wrong step says more than a note on the same rule.
        let is_news = |note: &&Departure| wrong_step.is_none_or(|step| step.rule != note.rule);
        let noted = |step: &Departure| NotedStep {
            step: step.clone(),
            run: scenario.clone(),
        };
        let follows = |(violation, step)| referee.follows_from(violation, step);
        Judged {
            wrong_step: wrong_step.cloned(),
            violation_follows: run.violations().first().zip(wrong_step).is_some_and(follows),
            notes: standard
                .notes(&referee)
                .filter(is_first)
                .filter(is_news)
                .map(noted)
                .collect(),
            missed,
            violations: run.violations().to_vec(),
            console,
        }
    }

    /// What should have happened by now, and what has.
    fn missed(&self, expect: &Expect, run: &Run) -> Option<String> {
        let why = run.refute(&expect.what).filter(|_| run.limit().is_none())?;
        let did = instead(&expect.what, run, &run.state()).unwrap_or(why);
        Some(match (self.wish(expect), &expect.what) {
            (Some(wish), _) => format!("{wish} But {did}."),
            (None, Expected::NoViolation) => format!("The run should violate no property. But {did}."),
            (None, Expected::Servers { .. }) if self.number > 0 => {
                format!("When all faults have ended, every server should commit the next write. But {did}.")
            }
            (None, Expected::Client(..)) if self.number > 0 => {
                format!("When all faults have ended, the next read should get an answer. But {did}.")
            }
            (None, _) => format!("The scenario has `expect {expect}`. But {did}."),
        })
    }
}

/// What is true instead, for somebody who does not know the language of scenarios.
fn instead(what: &Expected, run: &Run, cluster: &ClusterState) -> Option<String> {
    match what {
        Expected::Servers { fact, on } => {
            let differs = |server: &&ServerState| {
                let (fact, on) = (fact.clone(), vec![server.id]);
                run.refute(&Expected::Servers { fact, on }).is_some()
            };
            let mut meant = cluster
                .servers
                .iter()
                .filter(|server| server.up && (on.is_empty() || on.contains(&server.id)));
            describe(meant.find(differs)?, fact)
        }
        Expected::Client(client, _) => Some(
            match cluster.client(*client)?.last.as_ref().map(|(_, outcome)| outcome) {
                None | Some(Outcome::Unknown) => format!("{client} has no answer"),
                Some(Outcome::Failed) => format!("no server took the request of {client}"),
                Some(Outcome::Ok {
                    value: Some(value), ..
                }) => format!("the last answer to {client} was {value}"),
                Some(Outcome::Ok { .. }) => format!("the last answer to {client} was ok, without a value"),
            },
        ),
        _ => None,
    }
}

fn describe(server: &ServerState, fact: &Fact) -> Option<String> {
    let (id, term, end, commit) = (
        server.id,
        server.term.0,
        server.log.last_index().0,
        server.commit_index.0,
    );
    Some(match fact {
        Fact::Role(_) if server.role == Role::Leader => format!("{id} is the leader of term {term}"),
        Fact::Role(_) if server.role == Role::Candidate => format!("{id} is a candidate in term {term}"),
        Fact::Role(_) => format!("{id} is a follower in term {term}"),
        Fact::Term(_) => format!("{id} is in term {term}"),
        Fact::Log(_) => format!(
            "{id} has entries up to index {end}, and a snapshot up to index {}",
            server.log.base().0.0
        ),
        Fact::State(key, _) => {
            let value = server
                .machine
                .get(key)
                .map_or("has no value".into(), |value| format!("is {value}"));
            format!("{key} {value} on {id}. Its log ends at index {end}, and its commitIndex is {commit}")
        }
        _ => return None,
    })
}

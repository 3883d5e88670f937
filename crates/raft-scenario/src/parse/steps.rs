//! Parses steps: the lines of a text without times.

use super::command::{ALIASES, OPERATIONS, command_words};
use super::line::{LINES, is_time};
use super::parser::{Keywords, NO_COMMAND, Parser, names};
use super::survey::highest_client;
use crate::fork::FORK;
use crate::text::choice::{Examples, OPERATION, long_choice};
use crate::text::cursor::{Cursor, Token};
use crate::text::values::{self, Arrow, is_client, starts_with_endpoint};
use crate::{Command, ParseError, Procedure, Steering, StepAction, ToldStep, Until, limits};
use raft_core::{Index, NodeId};
use raft_trace::{ClientId, Handling, Operation, PacketKind, Plan, Protocol};

/// The steps that no timed command has, or that differ from the command.
pub(crate) const STEPS: &Keywords<StepAction> = &[
    ("elect", |p| Ok(StepAction::Elect(p.candidate()?))),
    ("leader", |p| Ok(StepAction::Leader(p.candidate()?))),
    ("timeout", |p| {
        p.no_leader = Some(STANDS);
        Ok(StepAction::Timeout(p.server_list()?))
    }),
    ("replicate", |_| Ok(StepAction::Replicate)),
    ("continue", |_| Ok(StepAction::Continue)),
    ("wait", |p| {
        p.cursor.name(&["for"]);
        let time = p.time(&limits::WAIT)?;
        if !p.cursor.keyword("without") {
            return Ok(StepAction::Wait(time));
        }
        p.name("the word", &["elections"])?;
        Ok(StepAction::WaitWithoutElections(time))
    }),
    ("isolate", |p| Ok(StepAction::Isolate(p.server_list()?))),
    ("transfer", |p| Ok(StepAction::Commands(vec![p.transfer()?]))),
    ("start", |_| Ok(StepAction::Start)),
];

/// The other words of steps.
pub(crate) const CLAUSES: [&str; 9] = [
    "try", "retry", "to", "by", "through", "until", "stored", "all", "nobody",
];

/// Words of steps that can also be the names of servers.
pub(crate) const UNRESERVED: [&str; 3] = ["received", "without", "elections"];

pub(super) const USUAL_STEPS: Examples = Examples {
    words: &[
        "leader",
        "elect",
        "put",
        "get",
        "replicate",
        "crash",
        "restart",
        "partition",
        "heal",
        "wait",
    ],
    manual: "STEPS.md",
};

const USUAL_ENDS: Examples = Examples {
    words: &[
        "received",
        "stored",
        "committed",
        "AppendEntries",
        "AppendEntriesReply",
    ],
    manual: "STEPS.md",
};

const STANDS: &str = "a leader does not stand for election";

/// The words with which a step can begin.
pub(super) fn step_words() -> Vec<&'static str> {
    let mut words = [names(STEPS), names(OPERATIONS), vec!["retry", "try"]].concat();
    for word in command_words() {
        if !words.contains(&word) {
            words.push(word);
        }
    }
    words
}

/// Whether this line is a step wherever it stands. Lines such as `set` and `servers` are steps only after such a line.
pub(super) fn is_step(line: &Cursor<'_>, step_words: &[&str]) -> bool {
    let begins_with = |words: &[&str]| line.clone().name(words).is_some();
    !begins_with(&names(LINES))
        && (is_client(line.peek())
            || begins_with(step_words)
            || begins_with(&[FORK])
            || begins_with(&names(ALIASES)))
}

impl Parser<'_> {
    /// Parses a line of a text with steps that does not belong to the header.
    pub(super) fn step(&mut self) -> Result<ToldStep, ParseError> {
        let first = self.cursor.peek_word();
        self.check_line_of_case()?;
        self.check_step(first)?;
        if let Some(action) = self.fork_or_move()? {
            let step = ToldStep::of(action);
            return self.end_of_step(first, &step).map(|()| step);
        }
        let may_fail = self.cursor.name(&["try"]).is_some();
        let mut step = ToldStep {
            may_fail,
            ..ToldStep::of(self.action()?)
        };
        if let StepAction::Commands(commands) = &mut step.action
            && let [Command::Client { via, .. } | Command::Change { via, .. } | Command::Retry(_, via)] =
                &mut commands[..]
        {
            step.via = via.take();
        }
        self.no_leader = None;
        while self.clause(&mut step)? {}
        self.no_leader = Some(NO_COMMAND);
        self.end_of_step(first, &step)?;
        if let Some(command) = step.action.command() {
            self.check_annotation_step(command, first)?;
        } else if matches!(step.action, StepAction::SayResult) {
            // It keeps the notes directly above it, like a caption with any text.
            self.check_annotation_step(&Command::Say("result".into(), None, Vec::new()), first)?;
        }
        Ok(step)
    }

    fn check_step(&self, first: Token<'_>) -> Result<(), ParseError> {
        let begins_with = |word| self.cursor.clone().name(&[word]).is_some();
        let expected = if is_time(first) || begins_with("at") {
            "a step without a time, because a text has either steps or times. To let time pass, write \"wait 1s\""
        } else if !self.plays_steps() {
            "a time before a command, such as @100ms, because only the built-in Raft plays steps"
        } else if begins_with("begin") {
            "begin before the first step"
        } else if self.scenario.steps.len() + self.case_lines.other_steps >= limits::STEPS {
            let scope = self.current_case().map_or("", |_| " in all cases together");
            return Err(self.over_limit(first, format!("at most {} steps{scope}", limits::STEPS)));
        } else {
            return Ok(());
        };
        Err(first.unexpected(expected))
    }

    fn action(&mut self) -> Result<StepAction, ParseError> {
        let first = self.cursor.peek();
        self.no_leader = None;
        if self.cursor.name(&["expect"]).is_some() {
            return Ok(StepAction::Expect(self.expected()?));
        }
        let mut ahead = self.cursor.clone();
        if ahead.name(&["say"]).is_some() && ahead.peek().text.is_empty() {
            self.cursor = ahead;
            return Ok(StepAction::SayResult);
        }
        if let Some(chosen) = self.cursor.name(&names(STEPS)) {
            return (STEPS[chosen].1)(self);
        }
        if self.is_at_operation() {
            self.create_client(1);
            return Ok(StepAction::Commands(self.operations_of(vec![ClientId(1)])?));
        }
        if is_client(first) && self.scenario.fork().is_some() {
            self.create_client(highest_client(Cursor::new(first.text)));
        }
        let begins_with = |words: &[&str]| self.cursor.clone().name(words).is_some();
        if !is_client(first) && !begins_with(&command_words()) && !begins_with(&names(ALIASES)) {
            if starts_with_endpoint(first) {
                return Err(ParseError {
                    manual: Some(USUAL_STEPS.manual),
                    ..first.unexpected("a step, with the verb first")
                });
            }
            let words = [step_words(), vec!["expect"]].concat();
            long_choice(&mut self.cursor, "a step:", &words, &USUAL_STEPS)
                .map_err(|error| self.suggest_set(error))?;
            return Err(first.unexpected("try only once"));
        }
        let commands = self
            .commands_before_clauses()
            .map_err(|error| match &*error.expected {
                OPERATION => first.rather("an operation", "put".into()),
                _ => error,
            })?;
        if is_client(first) && commands.len() > 1 {
            return Err(first.unexpected("one client in each step"));
        }
        if matches!(
            commands[0],
            Command::Procedure(Procedure::Failover) | Command::Cancel(_)
        ) {
            return Err(first.unexpected("a step such as \"crash leader\": no command waits beyond its step"));
        }
        Ok(StepAction::Commands(commands))
    }

    fn candidate(&mut self) -> Result<NodeId, ParseError> {
        self.no_leader = Some(STANDS);
        self.server()
    }

    /// Parses one clause that this step can still take. They come in any order. Returns false if none follows.
    fn clause(&mut self, step: &mut ToldStep) -> Result<bool, ParseError> {
        let votes = matches!(step.action, StepAction::Elect(_) | StepAction::Timeout(_));
        let has_actor = matches!(step.action, StepAction::Replicate)
            || matches!(
                step.action.command(),
                Some(Command::Client { .. } | Command::Retry(..) | Command::Change { .. })
            );
        let sends = votes
            || has_actor
            || matches!(step.action, StepAction::Leader(_) | StepAction::Continue)
            || matches!(
                step.action.command(),
                Some(
                    Command::Transfer(..)
                        | Command::Procedure(_)
                        | Command::Handle(Handling::Deliver, _)
                        | Command::Plan(Plan {
                            handling: Handling::Deliver,
                            ..
                        })
                        | Command::PlanAll(Plan {
                            handling: Handling::Deliver,
                            ..
                        })
                )
            );
        let (usual, other) = match step.action {
            StepAction::Elect(_) | StepAction::Leader(_) => ("by", "to"),
            StepAction::Timeout(_) => ("to", "by"),
            _ => ("to", "to"), // in `replicate by S1`, S1 would be the actor
        };
        if has_actor && step.via.is_none() && self.either("via", "from") {
            step.via = Some(self.server()?);
        } else if sends && step.with.is_none() && self.either(usual, other) {
            step.with = self.participants_of_step()?;
        } else if matches!(step.action, StepAction::Replicate)
            && step.through.is_none()
            && self.cursor.keyword("through")
        {
            step.through = Some(Index(values::number(self.token(), 1..=u32::MAX.into())?));
        } else if sends && step.until.is_none() && self.cursor.keyword("until") {
            step.until = Some(self.until(votes)?);
        } else if let StepAction::Commands(commands) = &mut step.action
            && let [
                Command::Client {
                    operation,
                    within,
                    words,
                    ..
                },
            ] = &mut commands[..]
        {
            let before = self.cursor.rest().len();
            if within.is_none() {
                *within = self.within()?;
            }
            self.words(words)?;
            self.refine(operation)?;
            return Ok(self.cursor.rest().len() < before);
        } else {
            return Ok(false);
        }
        Ok(true)
    }

    /// Takes a keyword, or another word for it that errors do not list.
    fn either(&mut self, keyword: &'static str, other: &str) -> bool {
        self.cursor.keyword(keyword) || self.cursor.name(&[other]).is_some()
    }

    /// Parses a read mode or `acknowledged-by leader` that follows another clause.
    pub(super) fn refine(&mut self, operation: &mut Operation) -> Result<(), ParseError> {
        let key = operation.key().clone();
        match operation {
            Operation::Get { .. } => *operation = self.read_of(key)?,
            Operation::Put { .. } | Operation::Del { .. } if self.acknowledged_by_leader()? => {
                let value = operation.written().flatten().cloned();
                *operation = Operation::LeaderWrite { key, value };
            }
            _ => {}
        }
        Ok(())
    }

    /// Parses what follows `to` or `by`. `None` stands for `all`.
    fn participants_of_step(&mut self) -> Result<Option<Vec<NodeId>>, ParseError> {
        if self.cursor.name(&["all", "everyone"]).is_some() {
            return Ok(None);
        }
        if self.cursor.name(&["nobody", "none"]).is_some() {
            return Ok(Some(Vec::new()));
        }
        self.cursor.name(&["only"]);
        let servers = self.targets(Parser::server_group)?;
        self.cursor.name(&["only"]);
        Ok(Some(servers))
    }

    fn until(&mut self, is_election: bool) -> Result<Until, ParseError> {
        use PacketKind::{PreVote, PreVoteReply, RequestVote, RequestVoteReply};
        let (mut words, mut ends) = (Vec::new(), Vec::new());
        if !is_election {
            words.extend(["received", "stored", "committed"]);
            ends.extend([Until::Received, Until::Stored, Until::Committed]);
        }
        for &kind in PacketKind::ALL {
            let is_vote = matches!(kind, RequestVote | RequestVoteReply | PreVote | PreVoteReply);
            if kind.protocol() != Some(Protocol::TwoPhaseCommit) && (is_vote || !is_election) {
                words.push(kind.name());
                ends.push(Until::Halfway(kind));
            }
        }
        let chosen = match is_election {
            true => self.name("where the step ends:", &words)?,
            false => long_choice(&mut self.cursor, "where the step ends:", &words, &USUAL_ENDS)?,
        };
        Ok(ends[chosen])
    }

    /// Checks that nothing is left of the line, and that the step fits those before it.
    fn end_of_step(&self, first: Token<'_>, step: &ToldStep) -> Result<(), ParseError> {
        let (next, earlier) = (self.cursor.peek(), &self.scenario.steps);
        let comes = |word| self.cursor.clone().name(&[word]).is_some();
        let count =
            |is_it: fn(&StepAction) -> bool| earlier.iter().filter(|step| is_it(&step.action)).count();
        let is_expect = |action: &StepAction| matches!(action, StepAction::Expect(_));
        let previous = earlier.iter().rfind(|step| !is_expect(&step.action));
        let has_ended = previous.is_some_and(|step| matches!(step.action.command(), Some(Command::End)));
        Err(match step.action {
            StepAction::Expect(_) if step.may_fail => first.unexpected("expect without try"),
            StepAction::Expect(_) if comes("at") => {
                next.unexpected("no time: among steps, expect applies where it stands")
            }
            StepAction::Expect(_) if count(is_expect) == limits::EXPECTS => {
                self.over_limit(first, format!("at most {} expectations", limits::EXPECTS))
            }
            StepAction::Start if starts_with_endpoint(next) => {
                first.rather("restart before a server", "restart".into())
            }
            StepAction::Start if count(|action| matches!(action, StepAction::Start)) > 0 => {
                first.unexpected("start only once")
            }
            StepAction::Replicate if starts_with_endpoint(next) && Arrow::of(next).is_none() => next
                .unexpected(format!(
                    "\"to {0}\" for a follower, or \"via {0}\" for the leader",
                    next.text
                )),
            _ if has_ended && !is_expect(&step.action) => first.unexpected("no step after end"),
            _ if comes("for") => {
                next.unexpected("no duration: use more steps, as in \"pause S1; wait 5s; resume S1\"")
            }
            _ => return self.cursor.end_of_line(),
        })
    }

    /// Parses what follows `steer`.
    pub(super) fn steer(&mut self) -> Result<Command, ParseError> {
        if self.scenario.program.is_some() {
            return Err(self
                .token()
                .unexpected("no steer, because only the built-in Raft plays steps"));
        }
        if self.cursor.keyword("off") {
            return Ok(Command::Steer(None));
        }
        self.no_leader = Some("steer names each server");
        let mut steering = Steering::default();
        for (keyword, servers) in [
            ("among", &mut steering.among),
            ("from", &mut steering.from),
            ("to", &mut steering.to),
        ] {
            if self.cursor.keyword(keyword) {
                *servers = self.targets(Parser::server_group)?;
            }
        }
        if self.cursor.keyword("through") {
            steering.through = Some(Index(values::number(self.token(), 0..=u32::MAX.into())?));
        }
        steering.holds_clients = self.cursor.keyword("hold-clients");
        Ok(Command::Steer(Some(steering.into())))
    }
}

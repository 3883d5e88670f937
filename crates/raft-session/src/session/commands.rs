//! Commands that the user gives at the playhead.

use super::Session;
use super::captions::remove_captions;
use super::history::History;
use raft_core::Duration;
use raft_scenario::{Command, ParseError, Procedure, Scenario, Timed, limits};
use raft_sim::draw_times;
use raft_trace::WorldTime;
use std::fmt;

/// Why a command was not carried out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CommandError {
    /// The text is not a command.
    Parse(ParseError),
    /// The session cannot carry out the command. A sentence says why.
    Refused(String),
}

impl fmt::Display for CommandError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            CommandError::Parse(error) => error.fmt(f),
            CommandError::Refused(sentence) => f.write_str(sentence),
        }
    }
}

impl std::error::Error for CommandError {}

impl Session {
    /// Carries out a command, written as in a scenario but without a time: `crash S1`, `C1 put x=1`. The command happens at the playhead,
    /// or one microsecond later if something has happened at exactly that time. The playhead then moves to just after the command. Several
    /// lines are carried out together. One line after the first can begin with a delay, such as `+80ms crash S1`.
    /// This line and those after it happen so much later.
    ///
    /// At the furthest position that the playhead has reached, the command joins the script, and replaces what was simulated
    /// [ahead](Session::look_ahead) of it. In the past, or after the end of the scenario, it starts a new branch, which keeps the
    /// script up to the playhead and drops the rest of it. Then the result is true. Settings that are given at time 0 become initial
    /// settings. In a scenario with steps, any other command starts a branch from their timed form, with the timers running.
    ///
    /// # Errors
    /// When the text is not a command, or the session has reached a limit.
    pub fn command(&mut self, lines: &str) -> Result<bool, CommandError> {
        self.give(lines, false)
    }

    /// Like [`command`](Session::command), but always starts a new branch without the rest of the script. So what follows does not depend
    /// on how far the playhead has been before, and is the same as in a [copy](Session::copy).
    ///
    /// # Errors
    /// As for `command`.
    pub fn branch_with(&mut self, lines: &str) -> Result<bool, CommandError> {
        self.give(lines, true)
    }

    /// A session of its own that continues from the playhead as a [new branch](Session::branch_with) would; only its captions can differ.
    /// It shares the past with this one.
    #[must_use]
    pub fn copy(&self) -> Session {
        let (scenario, mut history) = self.branch_here();
        history.replan(&scenario.script);
        history.add_checkpoint();
        let mut copy = Session::with_history(scenario, history);
        copy.go_to(copy.history.end());
        copy.at = self.time_after(self.last_event_at());
        copy
    }

    /// Adds commands to the script, at a time that is not simulated yet. They count as the author's.
    ///
    /// # Errors
    /// As for [`command`](Session::command), and when the time is in the known history, or the scenario has steps or an `end`.
    pub fn schedule(&mut self, at: WorldTime, lines: &str) -> Result<(), CommandError> {
        let (commands, delay, later) = self.parse_here(lines)?;
        let scenario = self.scenario();
        let has_end = scenario
            .script
            .last()
            .is_some_and(|last| matches!(last.command, Command::End));
        let is_too_late = at.0.saturating_add(delay.0) > limits::TIME.end().0;
        if at <= self.known_until() || is_too_late || has_end || !scenario.steps.is_empty() {
            return Err(CommandError::Refused(
                "This run cannot take a command at that time.".into(),
            ));
        }
        self.check_room(commands.len(), lines)?;
        let script = &mut self.scenario.script;
        let first_delayed = commands.len() - later;
        for (i, command) in commands.into_iter().enumerate() {
            Timed::new(if i < first_delayed { at } else { at + delay }, command).add_to(script);
        }
        self.history.replan(script);
        Ok(())
    }

    /// [Parses](parse) commands for the servers and clients at the playhead.
    fn parse_here(&self, lines: &str) -> Result<(Vec<Command>, Duration, usize), CommandError> {
        let scenario = self.scenario();
        let present = Scenario {
            servers: self.state.cluster.servers.len() as u32,
            clients: self.state.cluster.clients.len() as u32,
            ..scenario.world()
        };
        let (commands, delay, later) = parse(&present, lines)?;
        if scenario.program.is_some()
            && let Some(sentence) = commands.iter().find_map(why_not_for_programs)
        {
            return Err(CommandError::Refused(sentence.into()));
        }
        Ok((commands, delay, later))
    }

    fn give(&mut self, lines: &str, is_branch: bool) -> Result<bool, CommandError> {
        let scenario = self.scenario();
        let (mut commands, delay, later) = self.parse_here(lines)?;
        let endings = self.endings_before(&commands);
        self.check_room(commands.len() + endings.len(), lines)?;
        let initial_settings = self
            .initial_settings_with(&commands)
            .filter(|_| !is_branch && later == 0);
        // Later steps were resolved for the run without these commands.
        let is_branch = is_branch || self.state.cluster.steered || !scenario.steps.is_empty();
        // At equal times, the simulation carries out commands before everything else. So what has happened must be earlier.
        let at_end =
            !is_branch && self.state.seq == self.history.end() && self.history.last_moment_at() <= self.at;
        let last = if at_end {
            self.history.last_moment_at()
        } else {
            self.last_event_at()
        };
        let now = self.time_after(last);
        if (now + delay).0 > limits::TIME.end().0 {
            let sentence = "A scenario can last at most 24 hours.";
            return Err(CommandError::Refused(sentence.into()));
        }
        let at_end = at_end || !is_branch && self.forget_unseen();
        let at = if initial_settings.is_some() {
            WorldTime(0)
        } else {
            now
        };
        if initial_settings.is_none() {
            commands.splice(0..0, endings); // first, because no command can follow `end`
        }
        let first_delayed = commands.len() - later;
        let timed = |(i, command)| Timed::new(if i < first_delayed { at } else { at + delay }, command);
        let given: Vec<Timed> = commands.into_iter().enumerate().map(timed).collect();
        let mut drops_rest = !at_end || self.state.cluster.ended;
        if let Some(settings) = initial_settings {
            drops_rest = self.restart_with_settings(&settings, &given);
        } else if drops_rest {
            self.start_branch_with(now, &given);
        } else {
            self.extend_branch(now, &given)?;
        }
        // The command may name a server that some cases of an experiment do not have.
        if self.scenario.experiment.is_some() && Scenario::parse(&self.scenario.to_string()).is_err() {
            self.scenario.experiment = None;
        }
        self.user_commands.push(given);
        Ok(drops_rest)
    }

    /// What ends when the user takes over: the author's caption, and the steering of a step.
    fn endings_before(&self, commands: &[Command]) -> Vec<Command> {
        let mut endings = self.end_of_caption(commands);
        if self.state.cluster.steered {
            endings.push(Command::Steer(None));
        }
        endings
    }

    /// Checks that the scenario stays valid with this many more commands, because the page stores it in links.
    pub(super) fn check_room(&self, count: usize, lines: &str) -> Result<(), CommandError> {
        let mut scenario = self.scenario().clone();
        scenario.clear_steps(); // the command continues their timed form
        if scenario.script.len() + count > limits::COMMANDS
            || scenario.to_string().len() + lines.len() + 30 * count > limits::TEXT
        {
            let sentence = "The scenario has reached its maximum size and cannot take another command.";
            return Err(CommandError::Refused(sentence.into()));
        }
        Ok(())
    }

    /// The time of the playhead, or the next one if the last moment was at that time.
    pub(super) fn time_after(&self, last: WorldTime) -> WorldTime {
        self.at.max(last + Duration::micros(1))
    }

    /// What the user has asked for last. The ends of a caption and of steering, which the session adds, are left out.
    pub fn last_commands(&self) -> impl Iterator<Item = &Command> {
        let given = self.user_commands.last().into_iter().flatten();
        given.map(|timed| &timed.command).filter(|command| {
            !matches!(command, Command::Say(text, ..) | Command::Annotate(_, text) if text.is_empty())
                && !matches!(command, Command::Steer(None))
        })
    }

    /// Removes everything after the playhead from the current branch. Returns false if the playhead has been further already.
    fn forget_unseen(&mut self) -> bool {
        if self.state.seq < self.history.seen {
            return false;
        }
        self.history = self.fork_here();
        self.branch += 1;
        true
    }

    /// Extends the current branch with these commands. The scenario's `expect` lines, its later captions and its `end` belong to the run
    /// without the commands, so this removes them. A new `end` also removes all that would follow it.
    fn extend_branch(&mut self, now: WorldTime, commands: &[Timed]) -> Result<(), CommandError> {
        if let Some(sentence) = self.history.limit() {
            return Err(CommandError::Refused(sentence));
        }
        let scenario = &mut self.scenario;
        draw_times(scenario);
        scenario
            .script
            .pop_if(|timed| matches!(timed.command, Command::End));
        let place = scenario.script.partition_point(|timed| timed.at <= now);
        if let Some(end) = commands
            .last()
            .filter(|last| matches!(last.command, Command::End))
        {
            scenario.script.retain(|timed| timed.at <= end.at);
        }
        remove_captions(&mut scenario.script, place, commands);
        for timed in commands.iter().cloned() {
            timed.add_to(&mut scenario.script);
        }
        scenario.expects.clear();
        self.history.replan(&scenario.script);
        self.play_to(now);
        Ok(())
    }

    /// Starts a branch at the playhead with these commands.
    fn start_branch_with(&mut self, now: WorldTime, commands: &[Timed]) {
        let (mut scenario, history) = self.branch_here();
        if self.state.cluster.ended {
            self.step_back();
        }
        scenario.script.extend_from_slice(commands);
        self.start_branch(scenario, history);
        self.play_to(now);
    }

    /// The script and the history of the current branch up to the playhead, without the end of the scenario.
    pub(super) fn branch_here(&self) -> (Scenario, History) {
        let mut scenario = self.scenario().clone();
        draw_times(&mut scenario);
        scenario.expects.clear(); // they belong to the run without the commands
        scenario
            .script
            .pop_if(|timed| matches!(timed.command, Command::End));
        if self.state.cluster.ended {
            let before_end = self
                .trace()
                .moment_before(self.state.seq)
                .unwrap_or(self.state.seq);
            return (scenario, self.history.fork(&self.scenario().script, before_end));
        }
        let history = self.fork_here();
        // Of several commands at the time of the playhead, it may have passed only some.
        let passed = scenario.script.partition_point(|timed| timed.at < self.at);
        scenario.script.truncate(history.commands_done().max(passed));
        (scenario, history)
    }

    /// The history of the current branch up to the playhead.
    fn fork_here(&self) -> History {
        self.history.fork(&self.scenario().script, self.state.seq)
    }

    /// Goes on with another scenario. `history` is the one up to the playhead.
    pub(super) fn start_branch(&mut self, scenario: Scenario, mut history: History) {
        history.replan(&scenario.script);
        (self.scenario, self.history) = (scenario, history);
        self.branch += 1;
    }
}

fn why_not_for_programs(command: &Command) -> Option<&'static str> {
    match command {
        Command::Servers(..) => Some("A program's cluster cannot grow."),
        Command::Procedure(Procedure::Join(_) | Procedure::Retire(_)) => {
            Some("This command needs the built-in Raft.")
        }
        _ => None,
    }
}

/// The commands of some lines, the delay among them, and how many commands have that delay.
fn parse(scenario: &Scenario, lines: &str) -> Result<(Vec<Command>, Duration, usize), CommandError> {
    let parse = |lines: &str| scenario.parse_commands(lines).map_err(CommandError::Parse);
    let Some((first, delay, rest)) = delayed(lines) else {
        return Ok((parse(lines)?, Duration(0), 0));
    };
    let commands = parse(&format!("{first}\n{rest}"))?;
    let count = commands.len() - parse(first)?.len();
    Ok((commands, delay, count))
}

/// Divides lines at the one that begins with a delay: the lines before it, the delay, and the rest.
fn delayed(lines: &str) -> Option<(&str, Duration, &str)> {
    let (first, rest) = lines.split_once("\n+")?;
    let (millis, later) = rest.split_once("ms ")?;
    Some((first, Duration::millis(millis.parse::<u32>().ok()?.into()), later))
}

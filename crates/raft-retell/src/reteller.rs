//! Retells a run piece by piece, so that a page can show the progress and cancel it.

use crate::acts::Act;
use crate::choice::tell_next;
use crate::chronicle::Chronicle;
use crate::draft::{Aim, Draft};
use crate::opening::Opening;
use crate::proof::Gist;
use crate::reading::Reader;
use crate::untellable::{self, MAX_COMMANDS, MAX_DURATION, MAX_EVENTS, Untellable};
use raft_scenario::{Command, Scenario, StepAction, Timed, ToldStep, limits};
use raft_session::resolve_steps;
use raft_trace::{ClientId, Endpoint, WorldTime};
use std::fmt;

/// How many moments of the original are read in one piece. That takes a few milliseconds.
const MOMENTS: usize = 2_000;

/// What to retell.
#[derive(Clone, Copy, Debug)]
pub struct PlayedRun<'a> {
    /// The run. If it has steps, they must be resolved.
    pub scenario: &'a Scenario,
    /// How far it was played.
    pub until: WorldTime,
    /// Where the story begins, if what comes before is only set-up.
    pub start: Option<WorldTime>,
    /// A text with steps from which the run was played on. The retelling keeps as much of it as the run has played.
    pub text: Option<&'a str>,
}

impl<'a> PlayedRun<'a> {
    /// A whole scenario.
    #[must_use]
    pub fn of(scenario: &'a Scenario) -> PlayedRun<'a> {
        PlayedRun {
            scenario,
            until: scenario.ends_at(),
            start: None,
            text: None,
        }
    }
}

/// A text with steps that has been proved to tell the same story as a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Retelling {
    /// The whole text.
    pub text: String,
    /// How many bytes at its beginning are the author's.
    pub kept: usize,
    /// How many expectations of the run it lacks, because they do not hold among steps.
    pub lost_expectations: usize,
}

/// Retells a run at once.
///
/// # Errors
/// If the run depends on durations, exceeds a limit, or no steps were found that tell the same story.
pub fn retell(played: PlayedRun<'_>) -> Result<Retelling, Untellable> {
    let mut reteller = Reteller::new(played)?;
    loop {
        if let Some(retelling) = reteller.work()? {
            return Ok(retelling);
        }
    }
}

/// A retelling in progress.
pub struct Reteller {
    opening: Opening,
    until: WorldTime,
    expectations: usize,
    phase: Phase,
}

enum Phase {
    Reading(Box<Reader>),
    Writing(Box<Writing>),
}

struct Writing {
    original: Chronicle,
    gist: Gist,
    acts: Vec<Act>,
    /// How many of them the draft tells.
    told: usize,
    draft: Draft,
    is_exact: bool,
}

impl Reteller {
    /// Simulates nothing of the run yet.
    ///
    /// # Errors
    /// If the run depends on durations or exceeds a limit.
    pub fn new(played: PlayedRun<'_>) -> Result<Reteller, Untellable> {
        let mut run = played.scenario.clone();
        untellable::check_kind(&run)?;
        raft_sim::draw_times(&mut run);
        let until = match run.script.last() {
            Some(last) if last.command == Command::End => played.until.min(last.at),
            _ => played.until,
        };
        if until.0 > MAX_DURATION.0 {
            return Err(Untellable::TooLong);
        }
        let is_whole = until >= run.ends_at();
        run.script
            .retain(|timed| timed.at <= until && timed.command != Command::End);
        let mut opening = match played
            .text
            .and_then(|text| Opening::played_part(text, &run, until))
        {
            Some(opening) => opening,
            None => Opening::header_of(&run)?,
        };
        let mut commands = 0;
        for timed in &run.script[opening.commands..] {
            untellable::check_command(&timed.command, played.start.is_some_and(|start| timed.at < start))?;
            commands += usize::from(!matches!(
                timed.command,
                Command::Steer(_) | Command::Say(..) | Command::Annotate(..)
            ));
        }
        if commands > MAX_COMMANDS {
            return Err(Untellable::TooManyCommands);
        }
        opening.scenario.clients = opening.scenario.clients.max(run.clients_at(until));

        let mut remarks = Vec::new();
        if !opening.is_authors {
            for expect in run
                .expects
                .iter()
                .filter(|expect| expect.at.map_or(is_whole, |at| at <= until))
            {
                remarks.push((
                    expect.at.unwrap_or(until),
                    StepAction::Expect(expect.what.clone()),
                ));
            }
        }
        let expectations = remarks.len();
        if let Some(start) = played.start.filter(|start| start.0 > 0 && !opening.is_authors) {
            remarks.push((WorldTime(start.0 - 1), StepAction::Start));
        }
        remarks.sort_by_key(|(at, _)| *at);
        // Without an end, the run would stop five seconds after its last command.
        run.script.push(Timed::new(WorldTime(until.0 + 1), Command::End));
        Ok(Reteller {
            phase: Phase::Reading(Box::new(Reader::new(run, &opening, until, remarks))),
            opening,
            until,
            expectations,
        })
    }

    /// Does a piece of the work. Returns the retelling once it is proved.
    ///
    /// # Errors
    /// If there is none. Do not call it again then.
    pub fn work(&mut self) -> Result<Option<Retelling>, Untellable> {
        let writing = match &mut self.phase {
            Phase::Reading(reader) => {
                if reader.followed.run.world().seq().0 > MAX_EVENTS {
                    return Err(Untellable::TooLong);
                }
                if !(0..MOMENTS).all(|_| reader.read_next()) {
                    self.phase = Phase::Writing(Box::new(Writing::new(reader, &self.opening)?));
                }
                return Ok(None);
            }
            Phase::Writing(writing) => writing,
        };
        if let Some(act) = writing.acts.get(writing.told) {
            let aim = Aim {
                goal: &act.goal,
                original: &writing.original,
                is_exact: writing.is_exact,
            };
            writing.told += tell_next(&mut writing.draft, &writing.acts[writing.told..], aim);
            return match writing.draft.steps.len() > limits::STEPS {
                true => Err(Untellable::Unplayable),
                false => Ok(None),
            };
        }
        let steps = &writing.draft.steps[self.opening.scenario.steps.len()..];
        let text = text_of(&self.opening, steps);
        match prove(&text, &writing.gist) {
            Ok(()) => {
                let kept = steps
                    .iter()
                    .filter(|step| matches!(step.action, StepAction::Expect(_)));
                Ok(Some(Retelling {
                    text,
                    kept: if self.opening.is_authors {
                        self.opening.text.len()
                    } else {
                        0
                    },
                    lost_expectations: self.expectations - kept.count(),
                }))
            }
            Err(why) if writing.is_exact => Err(why),
            Err(_) => {
                (writing.told, writing.is_exact) = (0, true);
                writing.draft = Draft::new(&self.opening.scenario);
                Ok(None)
            }
        }
    }

    /// How much of the work is done, from 0 to 100. It never falls.
    #[must_use]
    pub fn percent(&self) -> u32 {
        match &self.phase {
            Phase::Reading(reader) => (30 * reader.followed.run.now().0 / self.until.0.max(1)) as u32,
            Phase::Writing(writing) => {
                let (from, share) = if writing.is_exact { (80, 20) } else { (30, 50) };
                (from + share * writing.told / writing.acts.len()) as u32
            }
        }
    }
}

impl fmt::Debug for Reteller {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Reteller at {} %", self.percent())
    }
}

impl Writing {
    fn new(reader: &mut Reader, opening: &Opening) -> Result<Writing, Untellable> {
        let (acts, draft) = (reader.take_acts(), Draft::new(&opening.scenario));
        let original = reader.followed.chronicle.clone();
        // A plain `get` can use a lease too.
        for asked in original.operations.iter().skip(draft.chronicle.operations.len()) {
            untellable::check_operation(&asked.operation)?;
        }
        Ok(Writing {
            original,
            gist: reader.followed.gist(),
            acts,
            told: 0,
            draft,
            is_exact: false,
        })
    }
}

fn text_of(opening: &Opening, steps: &[ToldStep]) -> String {
    let mut text = opening.text.clone();
    let newline = if text.contains("\r\n") { "\r\n" } else { "\n" };
    let mut lines: Vec<String> = steps.iter().map(ToString::to_string).collect();
    lines.splice(
        ..0,
        missing_clients(steps).map(|count| format!("clients {count}")),
    );
    // Without any step, the text would have the timers of a scenario with times.
    if steps.is_empty() && opening.scenario.steps.is_empty() {
        lines.push("start".into());
    }
    for line in lines {
        if !text.is_empty() && !text.ends_with('\n') {
            text += newline;
        }
        text += &opening.scenario.with_names(&line);
        text += newline;
    }
    text
}

/// An operation creates its client, but a partition or a cut does not.
fn missing_clients(steps: &[ToldStep]) -> Option<u32> {
    for id in (2..=limits::CLIENTS).rev() {
        let commands = steps.iter().filter_map(|step| step.action.command());
        let naming: Vec<&Command> = commands
            .filter(|one| one.names(Endpoint::Client(ClientId(id))))
            .collect();
        if let Some(first) = naming.first() {
            return (!matches!(first, Command::Client { .. })).then_some(id);
        }
    }
    None
}

/// Reads and plays the text as anybody else would, and compares the run with the original.
fn prove(text: &str, original: &Gist) -> Result<(), Untellable> {
    let mut scenario = Scenario::parse(text).map_err(|_| Untellable::Unplayable)?;
    resolve_steps(&mut scenario);
    if scenario.stopping_step().is_some() {
        return Err(Untellable::Unplayable);
    }
    match original.difference(&Gist::of(&scenario)) {
        Some(difference) => Err(Untellable::Differs(difference)),
        None => Ok(()),
    }
}

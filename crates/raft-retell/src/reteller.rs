//! Retells a run piece by piece, so that a page can show the progress and cancel it.

use crate::acts::Act;
use crate::choice::tell_next;
use crate::chronicle::Chronicle;
use crate::draft::{Aim, Draft, Precision};
use crate::opening::Opening;
use crate::proof::Gist;
use crate::reading::Reader;
use crate::retelling::{Retelling, prove};
use crate::rules::RuleTrials;
use crate::untellable::{self, MAX_COMMANDS, MAX_DURATION, MAX_EVENTS, Untellable};
use raft_scenario::{Command, Scenario, StepAction, Timed, limits};
use raft_trace::WorldTime;
use std::fmt;

/// How many moments of the original are read in one piece. That takes a few milliseconds.
const MOMENTS: usize = 2_000;

/// The drafts that are written, until one is proved and agrees at each fault and at the end. Otherwise the nearest one is used.
const ATTEMPTS: [Precision; 3] = [Precision::AtFaults, Precision::Exact, Precision::Loose];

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
    rules: RuleTrials,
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
    /// The draft's position in [`ATTEMPTS`].
    attempt: usize,
    /// The best result of the earlier drafts.
    nearest: Option<Retelling>,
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

        run.expects
            .retain(|expect| !opening.is_authors && expect.at.map_or(is_whole, |at| at <= until));
        let mut remarks = Vec::new();
        for expect in &run.expects {
            remarks.push((
                expect.at.unwrap_or(until),
                StepAction::Expect(expect.what.clone()),
            ));
        }
        if let Some(start) = played.start.filter(|start| start.0 > 0 && !opening.is_authors) {
            remarks.push((WorldTime(start.0 - 1), StepAction::Start));
        }
        remarks.sort_by_key(|(at, _)| *at);
        // Without an end, the run would stop five seconds after its last command.
        run.script.push(Timed::new(WorldTime(until.0 + 1), Command::End));
        Ok(Reteller {
            rules: RuleTrials::new(run.clone(), until),
            phase: Phase::Reading(Box::new(Reader::new(run, &opening, until, remarks))),
            opening,
            until,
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
        if self.rules.work(MOMENTS, &writing.gist)? {
            return Ok(None);
        }
        // A draft with too many steps goes on to the proof, which refuses it.
        if let Some(act) = writing.acts.get(writing.told)
            && writing.draft.steps.len() <= limits::STEPS
        {
            let aim = Aim {
                goal: &act.goal,
                original: &writing.original,
                precision: ATTEMPTS[writing.attempt],
            };
            writing.told += tell_next(&mut writing.draft, &writing.acts[writing.told..], aim);
            return Ok(None);
        }
        let is_last = writing.attempt + 1 == ATTEMPTS.len();
        match prove(&self.opening, &writing.draft, &writing.gist, &self.rules) {
            Ok(retelling) if retelling.differences() == 0 => return Ok(Some(retelling)),
            Ok(retelling) => {
                let count = retelling.differences();
                if (writing.nearest.as_ref()).is_none_or(|other| count < other.differences()) {
                    writing.nearest = Some(retelling);
                }
            }
            Err(why) if is_last && writing.nearest.is_none() => return Err(why),
            Err(_) => {}
        }
        if is_last {
            return Ok(writing.nearest.take());
        }
        writing.attempt += 1;
        writing.told = 0;
        writing.draft = Draft::new(&self.opening.scenario);
        Ok(None)
    }

    /// How much of the work is done, from 0 to 100. It never falls.
    #[must_use]
    pub fn percent(&self) -> u32 {
        match &self.phase {
            Phase::Reading(reader) => (30 * reader.followed.run.now().0 / self.until.0.max(1)) as u32,
            Phase::Writing(writing) => {
                let (from, share) = [(30, 50), (80, 10), (90, 10)][writing.attempt];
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
            attempt: 0,
            nearest: None,
        })
    }
}

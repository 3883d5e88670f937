//! Turns a finished draft into a text, and proves it. What the proof does not cover becomes a comment.

use crate::draft::Draft;
use crate::faults::{deviations, listed};
use crate::opening::Opening;
use crate::proof::{Difference, Gist};
use crate::rules::RuleTrials;
use crate::untellable::Untellable;
use raft_scenario::{Command, Scenario, StepAction, ToldStep, limits};
use raft_session::{check_expectations, resolve_steps};
use raft_trace::{ClientId, Endpoint};

/// A notice quotes this many lines, and counts the others.
const MAX_QUOTED: usize = 3;

/// A text with steps that has been proved to tell the same story as a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Retelling {
    /// The whole text.
    pub text: String,
    /// How many bytes at its beginning are the author's.
    pub kept: usize,
    /// How many timed captions and notes have become comments. They can speak of anything, so no proof covers them.
    pub lost_captions: usize,
    /// The `expect` lines that have become comments, because they do not hold among steps.
    pub lost_expectations: Vec<String>,
    /// The faults at which a server has other entries than in the original, or another commit index. A comment above each says how.
    pub differing_faults: Vec<String>,
    /// Whether the original ends during an election that the steps leave in another state. A comment at the end says how.
    pub differs_at_end: bool,
}

impl Retelling {
    /// At how many places the steps differ from the original.
    pub(crate) fn differences(&self) -> usize {
        self.differing_faults.len() + usize::from(self.differs_at_end)
    }

    /// What its user must be told, in sentences.
    #[must_use]
    pub fn notices(&self) -> Vec<String> {
        let mut notices = Vec::new();
        if !self.differing_faults.is_empty() {
            let faults = quoted(&self.differing_faults);
            let which = if self.differing_faults.len() == 1 {
                "it"
            } else {
                "each"
            };
            notices.push(format!(
                "The steps differ from the original run at {faults}. A comment above {which} says how."
            ));
        }
        if self.differs_at_end {
            notices
                .push("The steps differ from the original run at the end. A comment there says how.".into());
        }
        match self.lost_captions {
            0 => {}
            1 => notices
                .push("A caption or note is now a comment, because it may not be true of the steps.".into()),
            count => notices.push(format!(
                "{count} captions or notes are now comments, because they may not be true of the steps."
            )),
        }
        let expectations = quoted(&self.lost_expectations);
        match self.lost_expectations.len() {
            0 => {}
            1 => notices.push(format!(
                "{expectations} does not hold for the steps, so it is now a comment."
            )),
            _ => notices.push(format!(
                "{expectations} do not hold for the steps, so they are now comments."
            )),
        }
        notices
    }
}

fn quoted(lines: &[String]) -> String {
    let mut items: Vec<String> = lines
        .iter()
        .take(MAX_QUOTED)
        .map(|line| format!("“{line}”"))
        .collect();
    if lines.len() > MAX_QUOTED {
        items.push(format!("{} more", lines.len() - MAX_QUOTED));
    }
    listed(&items)
}

/// A line after the opening.
enum Line {
    Step(String),
    Comment(String),
}

/// Reads and plays the draft's text as anybody else would, and compares the run with the original.
pub(crate) fn prove(
    opening: &Opening,
    draft: &Draft,
    original: &Gist,
    rules: &RuleTrials,
) -> Result<Retelling, Untellable> {
    let lines = lines_of(opening, draft);
    let mut scenario = Scenario::parse(&text_of(opening, &lines)).map_err(|_| Untellable::Unplayable)?;
    resolve_steps(&mut scenario);
    if scenario.stopping_step().is_some() {
        return Err(Untellable::Unplayable);
    }
    let gist = Gist::of(&scenario);
    if let Some(difference) = original.difference(&gist) {
        return Err(Untellable::Differs(difference));
    }
    let deviations =
        deviations(&original.faults, &gist.faults).ok_or(Untellable::Differs(Difference::Faults))?;
    rules.check(&scenario, &gist)?;

    let mut retelling = Retelling {
        kept: if opening.is_authors { opening.text.len() } else { 0 },
        lost_captions: draft.captions.len(),
        ..Retelling::default()
    };
    // Lines and steps are paired from the end, because a first line such as `set pre-vote on` has joined the header.
    let (mut steps, mut checks) = (scenario.steps.iter().rev(), check_expectations(&scenario));
    let mut annotated = Vec::new();
    for line in lines.into_iter().rev() {
        let mut deviation = None;
        if let Line::Step(text) = &line
            && let Some(ToldStep {
                action,
                result: Some(result),
                ..
            }) = steps.next()
        {
            if matches!(action, StepAction::Expect(_)) && checks.pop().is_some_and(|check| !check.holds) {
                retelling.lost_expectations.insert(0, text.clone());
                annotated.push(Line::Comment(text.clone()));
                continue;
            }
            // These two take no time, so they share an instant with the step before.
            if !matches!(action, StepAction::Expect(_) | StepAction::Start)
                && let Some((_, sentence)) = deviations
                    .iter()
                    .find(|(at, _)| (result.from..=result.to).contains(at))
            {
                retelling.differing_faults.insert(0, text.clone());
                deviation = Some(Line::Comment(scenario.with_names(sentence)));
            }
        }
        annotated.push(line);
        annotated.extend(deviation);
    }
    annotated.reverse();
    for election in &original.open_elections {
        if !gist.open_elections.contains(election) {
            retelling.differs_at_end = true;
            let sentence = format!("At the end of the original run, {}.", election.clause());
            annotated.push(Line::Comment(scenario.with_names(&sentence)));
        }
    }
    retelling.text = text_of(opening, &annotated);
    // The comments may have made it too long.
    Scenario::parse(&retelling.text).map_err(|_| Untellable::Unplayable)?;
    Ok(retelling)
}

fn lines_of(opening: &Opening, draft: &Draft) -> Vec<Line> {
    let first = opening.scenario.steps.len();
    let written = |step: &ToldStep| opening.scenario.with_names(&step.to_string());
    let mut lines = Vec::new();
    if let Some(count) = missing_clients(&draft.steps[first..]) {
        lines.push(Line::Step(format!("clients {count}")));
    }
    // Without any step, the text would have the timers of a scenario with times. An expectation alone is none.
    if draft
        .steps
        .iter()
        .all(|step| matches!(step.action, StepAction::Expect(_)))
    {
        lines.push(Line::Step("start".into()));
    }
    for position in first..=draft.steps.len() {
        for (_, caption) in draft.captions.iter().filter(|(before, _)| *before == position) {
            lines.push(Line::Comment(written(caption)));
        }
        if let Some(step) = draft.steps.get(position) {
            lines.push(Line::Step(written(step)));
        }
    }
    lines
}

fn text_of(opening: &Opening, lines: &[Line]) -> String {
    let mut text = opening.text.clone();
    let newline = if text.contains("\r\n") { "\r\n" } else { "\n" };
    for line in lines {
        if !text.is_empty() && !text.ends_with('\n') {
            text += newline;
        }
        match line {
            Line::Step(step) => text.extend([step, newline]),
            Line::Comment(comment) => text.extend(["# ", comment, newline]),
        }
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

//! `raft check`

use crate::input::{self, Files, Named, Source};
use crate::markdown::PostBlock;
use crate::mistakes::printable;
use crate::out::outln;
use crate::picture::{self, Figure, PuzzleCheck};
use crate::progress::Progress;
use crate::{cases, library, markdown, mistakes};
use raft_lab::Run;
use raft_lab::experiments::{check_expectations_of, impossible_beginning};
use raft_lab::step_wording::{self, Audience};
use raft_scenario::{Scenario, StepAction, ToldStep, decode};
use std::process::ExitCode;

/// Run scenarios and check every `expect` in them
#[derive(clap::Args)]
#[command(override_usage = "raft check [OPTIONS] <FILE>...", after_help = AFTER_HELP)]
pub(crate) struct Arguments {
    #[command(flatten)]
    files: Files,
    #[command(flatten)]
    program: library::Program,
}

const AFTER_HELP: &str = "\
Directories are searched recursively for .raft files. Name a Markdown file to check the blocks that a page would draw.
Each case is checked on its own. If a scenario cannot be read, the others are still checked, and the status is 2.
In a puzzle, the solution must be allowed and reach the goal. In a link to a puzzle, the answer must be right.
Prints a sentence for each expectation that does not hold, and then exits with status 1.
A run stops after 20,000,000 events, and expectations about later times then fail.

Example:
  raft check scenarios lessons";

pub(crate) fn execute(arguments: &Arguments) -> Result<ExitCode, String> {
    let (mut passed, mut failed) = (0, 0);
    let (scenarios, unreadable) = read_all(&arguments.files.with_all_subfolders()?)?;
    if scenarios.is_empty() {
        return match unreadable {
            0 => Err("found no `raft` block to check".into()),
            _ => Ok(ExitCode::from(2)),
        };
    }
    let mut library = arguments.program.start()?;
    for named in &scenarios {
        let mut refutations = match &mut library {
            Some(library) => library.check(named)?,
            None => {
                named.warn_of_doubtful_commands();
                refutations(named)
            }
        };
        let holding = refutations.iter().map(Option::is_none);
        let mut notes = raft_lab::missing_time_notes(&named.scenario, holding);
        // A correct puzzle counts as one expectation that holds.
        if let Some(PuzzleCheck { mistakes, note }) = puzzle_check(named)? {
            if mistakes.is_empty() {
                refutations.push(None);
            }
            refutations.extend(mistakes.iter().map(|text| Some(printable(text))));
            notes.extend(note);
        }
        let broken = refutations.iter().flatten().count();
        let held = refutations.len() - broken;
        let mark = if broken == 0 { '✓' } else { '✗' };
        outln!("{mark} {}: {held} of {} hold", named.name, refutations.len());
        for sentence in refutations.iter().flatten() {
            outln!("    {sentence}");
        }
        if let Some(note) = impossible_beginning(&named.scenario) {
            outln!("    note: {note}");
        }
        for note in notes {
            outln!("    note: {note}");
        }
        passed += held;
        failed += broken;
    }
    if unreadable > 0 {
        outln!("{passed} passed, {failed} failed, {unreadable} could not be read");
        return Ok(ExitCode::from(2));
    }
    outln!("{passed} passed, {failed} failed");
    Ok(if failed == 0 {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    })
}

/// The runs of all scenarios, and how many could not be read. Prints their errors and warnings.
fn read_all(files: &Files) -> Result<(Vec<Named>, usize), String> {
    let (mut runs, mut unreadable) = (Vec::new(), 0);
    let mut sources = Vec::new();
    for source in files.sources()? {
        match blocks_of(source) {
            Ok(blocks) => sources.extend(blocks.into_iter().map(Ok)),
            Err(message) => sources.push(Err(message)),
        }
    }
    for source in sources {
        match source.and_then(|source| runs_of(&source)) {
            Ok(found) => runs.extend(found),
            Err(message) => {
                eprintln!("raft: {message}");
                unreadable += 1;
            }
        }
    }
    Ok((runs, unreadable))
}

/// The blocks of a Markdown file that a page would draw. Prints why it skips the others.
/// Any other source stays as it is, and so does a list of steps that is a scenario itself.
fn blocks_of(source: Source) -> Result<Vec<Source>, String> {
    let Some(file) = decode(&source.bytes).ok().filter(|_| source.is_markdown()) else {
        return Ok(vec![source]);
    };
    if source.bytes.len() as u64 >= input::MAX_BYTES {
        return Err(format!("{}: expected a post of less than 1 MiB", source.name));
    }
    let blocks = markdown::scenarios_in(&file)?;
    let has_figure = blocks
        .iter()
        .any(|(_, block)| matches!(block, PostBlock::Drawn(_)));
    if !has_figure && Scenario::parse(&file).is_ok() {
        return Ok(vec![source]);
    }
    let mut drawn = Vec::new();
    for (line, block) in blocks {
        let name = format!("{}:{line}", source.name);
        match block {
            PostBlock::Drawn(text) => drawn.push(Source {
                name,
                path: None,
                bytes: text.into_bytes(),
            }),
            PostBlock::Skipped(why) => eprintln!("raft: {name}: skipped, because {why}"),
        }
    }
    Ok(drawn)
}

fn runs_of(source: &Source) -> Result<Vec<Named>, String> {
    let named = input::parse(source)?;
    let fields = check_fields(&named);
    mistakes::warn_of(&named.name, &named.outline.warnings);
    cases::warn_of_unchecked_expectations(&named)?;
    let runs = cases::runs_of(vec![named])?;
    fields.map(|()| runs)
}

/// Fails if a `#|` line has a wrong value or a misspelt name.
fn check_fields(named: &Named) -> Result<(), String> {
    let figure = Figure::read(&named.text, None)?;
    let mut messages = Vec::new();
    for error in figure.errors_on_page().take(mistakes::MOST_ERRORS) {
        let (line, message) = (error.line.unwrap_or(1), printable(&error.message));
        messages.push(format!("{}: line {line}: {message}", named.name));
    }
    if messages.is_empty() {
        Ok(())
    } else {
        Err(messages.join("\nraft: "))
    }
}

/// `None` unless the scenario has a goal, or names a built-in puzzle.
fn puzzle_check(named: &Named) -> Result<Option<PuzzleCheck>, String> {
    const FIELDS: [&str; 2] = ["goal", "puzzle"];
    let figure = Figure::read(&named.text, None)?;
    let check = match &named.link {
        Some(link) if FIELDS.iter().any(|name| link.note(name).is_some()) => {
            picture::check_answer(&named.text, &link.notes)
        }
        _ if FIELDS.iter().any(|name| figure.value(name).is_some()) => picture::check_puzzle(&named.text),
        _ => return Ok(None),
    };
    check
        .map(Some)
        .map_err(|error| format!("{}: {error}", named.name))
}

/// For each `expect` line: the sentence that says why it does not hold. A step at which the run stops counts as one more.
fn refutations(Named { scenario, .. }: &Named) -> Vec<Option<String>> {
    let mut progress = Progress::until(scenario.ends_at());
    let verdicts = check_expectations_of(scenario, &mut Run::new(scenario), &mut |event| {
        progress.observe(event);
    });
    let mut refutations: Vec<_> = verdicts
        .into_iter()
        .map(|verdict| (!verdict.holds).then_some(verdict.sentence))
        .collect();
    if let Some((place, step)) = scenario.stopping_step() {
        let text = |step: &ToldStep| scenario.with_names(&step.to_string());
        let why = step
            .result
            .as_deref()
            .map(|result| step_wording::sentence(result, Audience::Author, scenario))
            .unwrap_or_default();
        refutations.push(Some(format!("the run stops at `{}`: {why}", text(step))));
        for later in &scenario.steps[place + 1..] {
            if matches!(later.action, StepAction::Expect(_)) {
                refutations.push(Some(format!("{} was not reached", text(later))));
            }
        }
    }
    refutations
}

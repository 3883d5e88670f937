//! `raft own`. Only its flag `--program` starts a process. The program in a scenario or a link always runs in QuickJS.

mod report;

use crate::input::Files;
use crate::link;
use crate::out::{out, outln};
use crate::output;
use crate::picture::SceneText;
use raft_lab::Run;
use raft_own::course::{Exam, NoteFrame, STARTER, Stage, WrongStepFrame, stages};
use raft_own::host::Refusal;
use raft_own::js;
use raft_own::pipe::Piped;
use raft_own::process::TIMEOUT;
use raft_scenario::{Program, Scenario, Undecodable, decode, limits};
use raft_trace::{StepRule, WorldTime};
pub(crate) use report::errors;
use std::fs::File;
use std::io::Read;
use std::process::ExitCode;
use std::time::Duration;

/// Test a Raft that you have written, in JavaScript or in any other language
#[derive(clap::Args)]
#[command(override_usage = USAGE, after_help = AFTER_HELP)]
pub(crate) struct Arguments {
    /// The program, in JavaScript
    #[arg(value_name = "FILE")]
    file: Option<String>,
    /// Start this command instead. It reads events and prints answers, as lines of JSON.
    #[arg(long, value_name = "COMMAND", conflicts_with_all = ["file", "new"])]
    program: Option<String>,
    /// Timeout for each call to the program, in seconds [default: 3, and 5 with --program]
    #[arg(long, value_name = "SECONDS", value_parser = clap::value_parser!(u64).range(1..=86_400), allow_hyphen_values = true)]
    timeout: Option<u64>,
    /// Write a starter program. Never overwrites a file.
    #[arg(long, value_name = "FILE", allow_hyphen_values = true, conflicts_with_all = ["file", "stage", "json", "save", "link"])]
    new: Option<String>,
    /// Run only this stage, 1 to 14
    #[arg(long, value_name = "STAGE", allow_hyphen_values = true)]
    stage: Option<usize>,
    /// Maximum number of random runs per stage
    #[arg(long, value_name = "N", default_value_t = Exam::RUNS, value_parser = clap::value_parser!(u64).range(..=1_000_000), allow_hyphen_values = true)]
    runs: u64,
    /// Run only this scenario, such as one that --save wrote for an earlier version of the program
    #[arg(long, value_name = "FILE", allow_hyphen_values = true, conflicts_with_all = ["stage", "runs", "new"])]
    scenario: Option<String>,
    /// Write the run that breaks a rule to FILE, as a scenario with the program
    #[arg(long, value_name = "FILE", allow_hyphen_values = true)]
    save: Option<String>,
    /// Print a link that opens the run in the playground, with the program
    #[arg(long)]
    link: bool,
    /// The playground URL for the link [default: the project's website, if `raft` was built in a clone from GitHub]
    #[arg(long, value_name = "URL", requires = "link", allow_hyphen_values = true)]
    home: Option<String>,
    /// Print one JSON object per stage, on one line
    #[arg(long)]
    json: bool,
}

const USAGE: &str = "\
raft own [OPTIONS] <FILE>
       raft own [OPTIONS] --program <COMMAND>
       raft own --new <FILE>";

const AFTER_HELP: &str = "\
Runs the program on all servers of a simulated cluster, from the first election to membership
changes. From stage 3 on, there are also runs with random faults. A referee judges each call.
Stops at the first stage that the program does not pass.

docs/OWN.md describes the JSON protocol for --program. examples/own has a Raft in Python and in Rust.

Example:
  raft own my-raft.js";

const HOW_TO_BEGIN: &str = "\
Write your own Raft in JavaScript, and see which run breaks it:

  raft own --new my-raft.js   writes a starter program
  raft own my-raft.js         runs it, stage by stage

The file says what to write. Keep Figure 2 of the Raft paper to hand.
A Raft in another language runs with: raft own --program './my-raft'
";

const OTHER_LANGUAGE: &str = "A Raft in another language runs with --program COMMAND";

pub(crate) fn execute(arguments: &Arguments) -> Result<ExitCode, String> {
    if let Some(file) = &arguments.new {
        return begin(file);
    }
    if let Some(save) = &arguments.save {
        let mut inputs = arguments
            .program
            .as_deref()
            .and_then(shlex::split)
            .unwrap_or_default();
        inputs.extend(arguments.file.clone());
        output::protect_inputs("--save", save, &inputs)?;
    }
    let home = arguments.link.then(|| {
        let home = arguments.home.as_deref().or(link::HOME);
        home.ok_or("the playground's URL is unknown: add --home https://…/")
    });
    let home = home.transpose()?;
    let timeout = arguments.timeout.map(Duration::from_secs);
    let start = |command| Piped::start(command, timeout.unwrap_or(TIMEOUT));
    let piped = arguments.program.as_deref().map(start).transpose();
    let piped = piped.map_err(|error| format!("--program: {error}"))?;
    let program = match (&piped, &arguments.file) {
        (Some(piped), _) => piped.program(),
        (None, Some(file)) => Program::new(&read(file)?, false, js::engine),
        (None, None) => {
            out!("{HOW_TO_BEGIN}");
            return Ok(ExitCode::SUCCESS);
        }
    };
    let (mut last_remark, mut noted) = (None, Vec::new());
    for mut stage in chosen(arguments, &program)? {
        last_remark = remark(&stage, arguments.runs);
        if piped.is_none() {
            set_deadline(&mut stage, timeout.unwrap_or(js::DEADLINE), arguments.json);
        }
        let mut exam = Exam::begin(stage, arguments.runs);
        exam.finish();
        // Each stage has its own notes in JSON. The text says each once, and again if it may explain a failure.
        let is_brief = !arguments.json && exam.judged().passed();
        tell(
            &exam,
            if is_brief { &noted } else { &[] },
            piped.as_ref(),
            arguments,
            home,
        )?;
        noted.extend(exam.judged().notes.iter().map(|note| note.step.rule));
        if !exam.judged().passed() {
            return Ok(ExitCode::FAILURE);
        }
    }
    if !arguments.json && arguments.stage.is_none() && arguments.scenario.is_none() {
        outln!("Your Raft has passed all stages.");
    }
    if let Some(remark) = last_remark.filter(|_| !arguments.json) {
        outln!("{remark}");
    }
    Ok(ExitCode::SUCCESS)
}

/// Why passing this stage says less than usual, if it does.
fn remark(stage: &Stage, runs: u64) -> Option<String> {
    let usual = Exam::RUNS;
    let why = match stage.saved_by() {
        Some(saved) => {
            format!("this run was saved at stage {saved}, so the rules of later stages do not apply")
        }
        None if stage.runs(runs) < stage.runs(usual) => format!("--runs is {runs} instead of {usual}"),
        None => return None,
    };
    Some(format!("This is a weaker test than usual: {why}."))
}

/// Prints the result of an exam. If the program has failed, saves and links the run as the user has asked.
/// Leaves out the notes whose rules are `known`.
fn tell(
    exam: &Exam,
    known: &[StepRule],
    piped: Option<&Piped>,
    arguments: &Arguments,
    home: Option<&str>,
) -> Result<(), String> {
    let (stage, mut judged) = (exam.stage(), exam.judged().clone());
    let has_failed = !judged.passed();
    // Without a shorter run, the whole scenario shows what is wrong.
    let mut failed = exam.found().unwrap_or(&stage.scenario).clone();
    let wrong_step = judged.wrong_step.as_ref().map(|step| match piped {
        Some(_) => step.into(),
        None => WrongStepFrame::with_line(step, &failed),
    });
    let notes = judged
        .notes
        .iter()
        .filter(|note| !known.contains(&note.step.rule));
    let frame = if piped.is_some() {
        NoteFrame::new
    } else {
        NoteFrame::with_line
    };
    let notes = notes.filter_map(frame).collect();
    if let Some(piped) = piped.filter(|_| has_failed) {
        // One process serves all servers, so what follows its first error says little.
        if let Some(first) = judged.console.iter().position(|line| line.is_error) {
            judged.console.truncate(first + 1);
        }
        let warning;
        (failed, warning) = piped.recorded(&failed);
        if let Some(warning) =
            warning.filter(|_| arguments.save.is_some() || arguments.link || arguments.json)
        {
            eprintln!("{warning}");
        }
    }
    let link = home
        .filter(|_| has_failed)
        .map(|home| link_to(&failed, judged.wrong_step.as_ref().map(|step| step.at), home));
    let made = link.as_ref().and_then(|link| link.as_deref().ok());
    let shortest = exam.found().map(|_| &failed);
    let result = report::StageResult {
        stage,
        judged: &judged,
        wrong_step,
        notes,
        shortest,
        remark: remark(stage, arguments.runs).filter(|_| !has_failed),
    };
    if arguments.json {
        outln!("{}", report::json(&result, made));
    } else {
        out!("{}", report::text(&result));
        made.iter().for_each(|link| outln!("{link}"));
    }
    if let Some(to) = arguments.save.as_ref().filter(|_| has_failed) {
        output::write(to, failed.to_string())?;
    }
    link.transpose().map(drop)
}

/// A program in JavaScript that takes too long fails its stage. There is no run to show, save or link.
fn set_deadline(stage: &mut Stage, limit: Duration, as_json: bool) {
    let reported = stage.clone();
    let refuse = move |refusal: &Refusal| {
        match as_json {
            true => outln!("{}", report::refusal_json(&reported, refusal)),
            false => out!("{}", report::refusal_text(&reported, refusal)),
        }
        1
    };
    let program = stage.scenario.program.take();
    stage.scenario.program = program.map(|program| js::with_deadline(program, limit, refuse));
}

/// The stages that the user asks for. A scenario of the user is stage 0.
fn chosen(arguments: &Arguments, program: &Program) -> Result<Vec<Stage>, String> {
    if let Some(name) = &arguments.scenario {
        let scenario = Files::one(name).read_one()?.scenario;
        if scenario.protocol != Scenario::default().protocol {
            return Err(format!("{name}: expected a scenario for Raft"));
        }
        return Ok(vec![Stage::of_user(scenario, program)]);
    }
    let mut stages = stages(program);
    let last = stages.len();
    match arguments.stage {
        None => Ok(stages),
        Some(only) if (1..=last).contains(&only) => Ok(vec![stages.swap_remove(only - 1)]),
        Some(only) => Err(format!("--stage {only}: expected a stage from 1 to {last}")),
    }
}

/// A link to this run, at the moment of its wrong step, or else of its violation.
fn link_to(scenario: &Scenario, wrong: Option<WorldTime>, home: &str) -> Result<String, String> {
    let mut run = Run::new(scenario);
    run.until(scenario.ends_at());
    let broken = wrong.or(run.violations().first().map(|violation| violation.at));
    let fragment = link::fragment(
        scenario,
        Some(&run.fingerprint().to_string()),
        broken,
        &SceneText::new(),
    );
    let fragment = fragment.map_err(|_| "this program is too long for a link: --save FILE keeps the run")?;
    Ok(format!("{home}#{fragment}"))
}

/// Writes the program with which a user begins.
fn begin(file: &str) -> Result<ExitCode, String> {
    let is_file = !output::is_stdout(file.as_ref());
    if is_file && std::fs::symlink_metadata(file).is_ok() {
        return Err(format!("{file} already exists and was left unchanged"));
    }
    output::write(file, STARTER)?;
    if is_file {
        outln!("{file} is ready. It says what to write. Then run: raft own {file}");
    }
    Ok(ExitCode::SUCCESS)
}

/// Reads a program, however its editor has saved it.
fn read(file: &str) -> Result<String, String> {
    if [".py", ".go", ".rs", ".java"]
        .iter()
        .any(|ending| file.ends_with(ending))
    {
        return Err(format!("{file}: expected JavaScript. {OTHER_LANGUAGE}"));
    }
    let mut bytes = Vec::new();
    let most = limits::PROGRAM as u64 + 1;
    let read = File::open(file).and_then(|file| file.take(most).read_to_end(&mut bytes));
    read.map_err(|error| format!("{file}: {error}"))?;
    if bytes.len() > limits::PROGRAM {
        return Err(format!(
            "{file}: expected a program of at most {} bytes. {OTHER_LANGUAGE}",
            limits::PROGRAM
        ));
    }
    decode(&bytes).map_err(|error| match error {
        Undecodable::Binary => format!("{file}: {error}. {OTHER_LANGUAGE}"),
        Undecodable::NotUtf8(_) => format!("{file}: {error}"),
    })
}

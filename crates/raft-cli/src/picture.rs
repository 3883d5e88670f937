//! `raft picture`

mod chart;
mod figure;
mod figure_text;
mod script;

pub(crate) use figure::SceneText;
pub(crate) use figure_text::{Figure, Kind, Problem};
pub(crate) use script::{PuzzleCheck, SCRIPT, check_answer, check_puzzle};

use crate::input::{self, Files, time};
use crate::mistakes;
use crate::output;
use clap::ValueEnum;
use figure::FigureFlags;
use raft_lab::experiments::{ReadComparison, ReadTable};
use raft_lab::session::Session;
use raft_lab::warnings::warnings_of;
use raft_scenario::{Command, Outline, Scenario};
use raft_trace::WorldTime;
use raft_trace::linearizability::Verdict;
use serde::Deserialize;
use std::ops::RangeInclusive;
use std::process::ExitCode;

/// Draw a scenario as SVG, as the playground shows it
#[derive(clap::Args)]
#[command(override_usage = "raft picture [OPTIONS] <FILE>", after_help = AFTER_HELP)]
pub(crate) struct Arguments {
    #[command(flatten)]
    file: Files,
    #[command(flatten)]
    look: Look,
    /// Write the picture to this file instead of standard output
    #[arg(short, long, value_name = "FILE", allow_hyphen_values = true)]
    output: Option<String>,
}

const AFTER_HELP: &str = "\
A scenario with lines such as `#| show: cluster logs`, or a link to a figure, is drawn as that figure.
Flags override its lines.

Examples:
  raft picture leader-crash --from 750ms --to 1100ms -o crash.svg
  raft picture leader-crash --view stage --names A,B,C,D,E --hide timers -o figure.svg";

/// File extensions that promise another image format.
const OTHER_FORMATS: &[&str] = &[
    "avif", "bmp", "eps", "gif", "jpeg", "jpg", "pdf", "png", "svgz", "tif", "tiff", "webp",
];

/// What a picture shows, and how.
#[derive(clap::Args, Clone)]
pub(crate) struct Look {
    /// The diagram [default: space-time; with steps, notes, `#|` lines, --show, --narration, --follow, --modes or --chart the stage]
    #[arg(long, value_enum)]
    view: Option<View>,
    /// The moment to show, such as 600ms [default: the end; for the cluster and the stage the start of the clip, the last violation, or else the last caption]
    #[arg(long, value_name = "TIME", value_parser = time, allow_hyphen_values = true)]
    at: Option<WorldTime>,
    /// Start the space-time diagram at this time [default: 0ms]
    #[arg(long, value_name = "TIME", value_parser = time, allow_hyphen_values = true)]
    from: Option<WorldTime>,
    /// End the space-time diagram at this time [default: the end of the run]
    #[arg(long, value_name = "TIME", value_parser = time, allow_hyphen_values = true)]
    to: Option<WorldTime>,
    /// The colour scheme. With `both`, it follows the viewer's system setting. [default: both; for a live picture light]
    #[arg(long, value_enum)]
    theme: Option<Theme>,
    /// The width in pixels
    #[arg(long, value_name = "PIXELS", value_parser = clap::value_parser!(u32).range(200..=4000))]
    width: Option<u32>,
    /// The height in pixels. It grows if the content needs more.
    #[arg(long, value_name = "PIXELS", value_parser = clap::value_parser!(u32).range(20..=4000))]
    height: Option<u32>,
    #[command(flatten)]
    figure: FigureFlags,
    /// Whether `markdown.js` will replace the picture with the live figure, which needs room for its controls.
    #[arg(skip)]
    pub(crate) is_live: bool,
}

impl Look {
    /// Fills in from a figure's text what the flags leave open.
    fn completed_by(&self, figure: &Figure, end: WorldTime) -> Look {
        let mut look = self.clone();
        look.view = self.view.or(self.figure.need_stage().then_some(View::Stage));
        if figure.kind == Kind::Figure {
            look.view = look.view.or(Some(figure.view));
            look.at = self.at.or(figure.at_us.map(WorldTime));
            look.theme = self.theme.or(figure.theme);
            look.figure.clip = self.figure.clip.or(figure.clip.map(Into::into));
            if figure.is_at_end {
                look.at = look.at.or(Some(look.figure.clip.map_or(end, |(_, to)| to)));
            }
        }
        look
    }

    /// The colour scheme, unless it follows the viewer's system.
    pub(crate) fn fixed_theme(&self) -> Option<String> {
        self.theme
            .filter(|theme| *theme != Theme::Both)
            .map(|theme| name(&theme))
    }

    /// The fields of a figure that these flags replace. `fields` are those that the flags set.
    fn overridden<'a>(&self, fields: &'a SceneText) -> Vec<&'a str> {
        let mut names: Vec<&str> = fields.keys().map(String::as_str).collect();
        // A chart would hide the pictures that `--show` asks for.
        names.extend(fields.contains_key("show").then_some("chart"));
        names.extend(self.at.map(|_| "at"));
        names.extend(self.theme.map(|_| "theme"));
        names
    }
}

/// The diagrams, by the names that the page uses.
#[derive(Clone, Copy, Default, PartialEq, Eq, ValueEnum, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum View {
    Cluster,
    #[default]
    SpaceTime,
    Logs,
    Terms,
    Reads,
    Stage,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Theme {
    Light,
    Dark,
    Both,
}

pub(crate) fn execute(arguments: &Arguments) -> Result<ExitCode, String> {
    let named = input::only(arguments.file.read_without_warnings()?)?;
    let file = arguments.output.as_deref().unwrap_or("-");
    output::protect_scenarios("-o", file, arguments.file.names())?;
    let figure = Figure::read(&named.text, named.link.as_ref())?;
    let place = |line: Option<u32>| match line {
        // The lines of a link are made from its fields, so their numbers would not help.
        Some(line) if named.link.is_none() => format!("{}: line {line}", named.name),
        _ => named.name.clone(),
    };
    let picture = draw(&named.scenario, &figure, &arguments.look)
        .map_err(|problem| format!("{}: {}", place(problem.line), problem.message))?;
    warn(&named.text, &named.scenario, &figure, &arguments.look, &place)?;
    output::write(file, picture.svg)?;
    let (_, extension) = file.rsplit_once('.').unwrap_or_default();
    if OTHER_FORMATS.contains(&extension.to_ascii_lowercase().as_str()) {
        eprintln!("raft: {file} is an SVG file, despite its name; Export in the editor saves PNG and GIF");
    }
    Ok(ExitCode::SUCCESS)
}

pub(crate) struct Picture {
    pub(crate) svg: String,
    pub(crate) view: View,
    pub(crate) at: WorldTime,
    /// Whether the author has chosen that moment.
    pub(crate) is_at_stated: bool,
    /// The moment in the picture. A figure keeps `at` within its clip, and some of its pictures choose their own.
    pub(crate) drawn_at: WorldTime,
    /// The fields of a link with which the page shows the same figure. Empty for a plain diagram.
    pub(crate) notes: SceneText,
    /// The fingerprint of the whole run. `None` if the run has too many events to draw its end.
    pub(crate) fingerprint: Option<String>,
}

/// Runs a scenario and draws it. The flags override the figure's fields.
pub(crate) fn draw(scenario: &Scenario, figure: &Figure, flags: &Look) -> Result<Picture, Problem> {
    figure.check()?;
    let has_notes = scenario
        .script
        .iter()
        .any(|timed| matches!(timed.command, Command::Annotate(..)));
    let is_story = has_notes || !scenario.steps.is_empty();
    let figure = &figure.for_story(is_story && flags.view.is_none_or(|view| view == View::Stage));
    let end = scenario.ends_at();
    let look = flags.completed_by(figure, end);
    let view = look.view.unwrap_or_default();
    let (clip_from, clip_to) = look.figure.clip.unwrap_or((WorldTime(0), end));
    let (from, to) = (look.from.unwrap_or(clip_from), look.to.unwrap_or(clip_to));
    let has_clip = look.figure.clip.is_some() || (view == View::Stage && look.from.or(look.to).is_some());
    if from >= to {
        return Err("--from must be before --to, and before the end of the run".into());
    }
    let mut session = Session::open(scenario.clone());
    session.play_to(end);
    let fingerprint = (session.at() == end).then(|| session.fingerprint().to_string());
    let clip = has_clip.then_some((from, to));
    let at = look
        .at
        .unwrap_or_else(|| default_moment(&session, scenario, figure, view, clip));
    session.seek(at);
    let reads = (view == View::Reads)
        .then(|| compared_reads(scenario))
        .transpose()?;
    let has_range_flag = flags.figure.clip.is_some() || flags.from.or(flags.to).is_some();
    let mut overrides = look
        .figure
        .scene((has_clip && has_range_flag).then_some((from, to)));
    let figure = figure.without(&flags.overridden(&overrides));
    let scene: SceneText = figure.scene().chain(overrides.clone()).collect();
    let window = figure
        .zoom
        .filter(|_| !has_range_flag)
        .map_or((from, to), Into::into);
    let experiment = scene.get("chart").filter(|_| view == View::Stage);
    let chart = experiment
        .map(|name| chart::results(chart::built_in(name)?.as_ref().unwrap_or(scenario)))
        .transpose()
        .map_err(|message| figure.problem_in("chart", message))?;
    let request = serde_json::json!({
        "view": name(&view),
        "scene": scene,
        "chart": chart,
        "theme": look.theme.as_ref().map(name),
        "width": look.width,
        "height": look.height,
        "window": { "fromUs": window.0.0, "toUs": window.1.0 },
        "marksMoment": look.at.is_some(),
        "isLive": look.is_live,
    });
    let (svg, drawn_at) =
        script::draw(session, reads, request.to_string()).map_err(|message| figure.located(message))?;
    if view == View::Stage || !scene.is_empty() {
        overrides.insert("view".into(), name(&view));
    }
    Ok(Picture {
        svg,
        view,
        at,
        is_at_stated: look.at.is_some(),
        drawn_at,
        notes: figure.notes(scenario).chain(overrides).collect(),
        fingerprint,
    })
}

/// The moment that a picture shows if no flag or field chooses one.
fn default_moment(
    session: &Session,
    scenario: &Scenario,
    figure: &Figure,
    view: View,
    clip: Option<(WorldTime, WorldTime)>,
) -> WorldTime {
    let end = scenario.ends_at();
    match (view, clip) {
        (View::Cluster | View::Stage | View::Logs | View::Terms, None)
            if shows_only_logs(scenario, figure) =>
        {
            WorldTime(0)
        }
        _ if !scenario.steps.is_empty() => clip.map_or(end, |(_, to)| to.min(end)),
        // A figure plays its clip, and its point is seldom at the start.
        (View::Cluster | View::Stage, Some((from, to))) if figure.kind == Kind::Figure => {
            notable_moment(session, scenario, &(from..=to)).unwrap_or(to.min(end))
        }
        (View::Cluster | View::Stage, Some((from, _))) => from,
        (View::Cluster | View::Stage, None) => {
            notable_moment(session, scenario, &(WorldTime(0)..=WorldTime(u64::MAX))).unwrap_or(end)
        }
        (_, Some((_, to))) => to,
        (_, None) => end,
    }
}

/// A figure with `begin` lines and no command is about those logs, which an election would change.
fn shows_only_logs(scenario: &Scenario, figure: &Figure) -> bool {
    figure.kind == Kind::Figure && scenario.script.is_empty() && !scenario.begins.is_empty()
}

/// Prints the lines of a scenario's `text` that do not do what they say, in their order. `place` says where a line is.
pub(crate) fn warn(
    text: &str,
    scenario: &Scenario,
    figure: &Figure,
    flags: &Look,
    place: &dyn Fn(Option<u32>) -> String,
) -> Result<(), String> {
    let mut overrides = flags.figure.scene(flags.figure.clip);
    overrides.extend(flags.view.map(|view| ("view".into(), name(&view))));
    overrides.extend(flags.at.map(|at| ("at".into(), format!("{}ms", at.0 / 1000))));
    let mut all = Vec::new();
    for Problem { line, message } in figure.warnings(scenario, &overrides)? {
        all.push((line, message, None));
    }
    let outline = Outline::of(text);
    for warning in raft_lab::idle_rules(scenario, &outline) {
        all.push((Some(warning.line), warning.message, None));
    }
    for warning in warnings_of(scenario.clone(), outline) {
        let meant = warning.correction.map(|correction| correction.label);
        all.push((Some(warning.line), warning.message, meant));
    }
    all.sort_by_key(|(line, ..)| *line);
    for (line, message, meant) in all {
        mistakes::warn(&place(line), &message, meant.as_deref());
    }
    Ok(())
}

fn compared_reads(scenario: &Scenario) -> Result<ReadTable, &'static str> {
    let mut comparison = ReadComparison::new(scenario);
    while comparison.run_some(u32::MAX) {}
    let table = comparison.table();
    if table.ways.iter().all(|way| way.reads.asked == 0) {
        return Err("there are no reads to compare: add some, such as @500ms C1 get x");
    }
    Ok(table)
}

/// The name of a value on the command line.
fn name(value: &impl ValueEnum) -> String {
    let value = value.to_possible_value().expect("no value is hidden");
    value.get_name().into()
}

/// The last violation in a range, or else the last caption.
fn notable_moment(
    session: &Session,
    scenario: &Scenario,
    range: &RangeInclusive<WorldTime>,
) -> Option<WorldTime> {
    let clients = match session.linearizable() {
        Verdict::No { since, .. } => session.events(since.seq, 1).first().map(|event| event.at),
        _ => None,
    };
    let properties = session.violations().iter().map(|violation| violation.at);
    let violation = properties.chain(clients).filter(|at| range.contains(at)).max();
    let captions = scenario
        .script
        .iter()
        .filter(|timed| matches!(&timed.command, Command::Say(text, ..) | Command::Annotate(_, text) if !text.is_empty()));
    violation.or_else(|| captions.map(|timed| timed.at).rfind(|at| range.contains(at)))
}

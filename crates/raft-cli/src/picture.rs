//! `raft picture`

mod chart;
mod figure;
mod script;

pub(crate) use figure::SceneText;
pub(crate) use script::SCRIPT;

use crate::input::{Files, Named, time};
use crate::output;
use clap::ValueEnum;
use figure::FigureFlags;
use raft_lab::experiments::ReadComparison;
use raft_lab::session::Session;
use raft_scenario::{Command, Scenario};
use raft_trace::WorldTime;
use raft_trace::linearizability::Verdict;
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
    /// The diagram [default: space-time; with --show, --narration, --follow, --modes or --chart the stage]
    #[arg(long, value_enum)]
    view: Option<View>,
    /// The moment to show, such as 600ms [default: the end; for the cluster and the stage the start of the clip, the last violation, or else the last caption]
    #[arg(long, value_name = "TIME", value_parser = time, allow_hyphen_values = true)]
    pub(crate) at: Option<WorldTime>,
    /// Start the space-time diagram at this time [default: 0ms]
    #[arg(long, value_name = "TIME", value_parser = time, allow_hyphen_values = true)]
    from: Option<WorldTime>,
    /// End the space-time diagram at this time [default: the end of the run]
    #[arg(long, value_name = "TIME", value_parser = time, allow_hyphen_values = true)]
    to: Option<WorldTime>,
    /// The colour scheme. With `both`, it follows the viewer's system setting.
    #[arg(long, value_enum, default_value = "both")]
    theme: Theme,
    /// The width in pixels
    #[arg(long, value_name = "PIXELS", value_parser = clap::value_parser!(u32).range(200..=4000))]
    width: Option<u32>,
    /// The height in pixels. It grows if the content needs more.
    #[arg(long, value_name = "PIXELS", value_parser = clap::value_parser!(u32).range(20..=4000))]
    height: Option<u32>,
    #[command(flatten)]
    figure: FigureFlags,
}

impl Look {
    pub(crate) fn view(&self) -> View {
        let default = if self.figure.need_stage() {
            View::Stage
        } else {
            View::SpaceTime
        };
        self.view.unwrap_or(default)
    }
}

/// The diagrams, by the names that the page uses.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum View {
    Cluster,
    SpaceTime,
    Logs,
    Terms,
    Reads,
    Stage,
}

#[derive(Clone, Copy, ValueEnum)]
enum Theme {
    Light,
    Dark,
    Both,
}

pub(crate) fn execute(arguments: &Arguments) -> Result<ExitCode, String> {
    let Named { name, scenario, .. } = arguments.file.read_one()?;
    let file = arguments.output.as_deref().unwrap_or("-");
    output::protect_scenarios("-o", file, arguments.file.names())?;
    let picture = draw(&scenario, &arguments.look).map_err(|error| format!("{name}: {error}"))?;
    output::write(file, picture.svg)?;
    let (_, extension) = file.rsplit_once('.').unwrap_or_default();
    if OTHER_FORMATS.contains(&extension.to_ascii_lowercase().as_str()) {
        eprintln!("raft: {file} is an SVG file, despite its name; Share in the playground saves PNG and GIF");
    }
    Ok(ExitCode::SUCCESS)
}

/// A picture and the moment that it shows.
pub(crate) struct Picture {
    pub(crate) svg: String,
    pub(crate) at: WorldTime,
    /// The fields with which the page shows the same figure. Empty for a plain diagram.
    pub(crate) scene: SceneText,
    /// The fingerprint of the whole run. `None` if the run has too many events to draw its end.
    pub(crate) fingerprint: Option<String>,
}

/// Runs a scenario and draws it.
pub(crate) fn draw(scenario: &Scenario, look: &Look) -> Result<Picture, String> {
    let end = scenario.ends_at();
    let view = look.view();
    let (clip_from, clip_to) = look.figure.clip.unwrap_or((WorldTime(0), end));
    let (from, to) = (look.from.unwrap_or(clip_from), look.to.unwrap_or(clip_to));
    let has_clip = look.figure.clip.is_some() || (view == View::Stage && look.from.or(look.to).is_some());
    if from >= to {
        return Err("--from must be before --to, and before the end of the run".into());
    }
    let mut session = Session::open(scenario.clone());
    session.play_to(end);
    let fingerprint = (session.at() == end).then(|| session.fingerprint().to_string());
    let at = look.at.unwrap_or_else(|| match view {
        View::Cluster | View::Stage if has_clip => from,
        View::Cluster | View::Stage => notable_moment(&session, scenario).unwrap_or(end),
        _ if has_clip => to,
        _ => end,
    });
    session.seek(at);
    let reads = (view == View::Reads).then(|| {
        let mut comparison = ReadComparison::new(scenario);
        while comparison.run_some(u32::MAX) {}
        comparison.table()
    });
    if let Some(table) = &reads
        && table.ways.iter().all(|way| way.reads.asked == 0)
    {
        return Err("there are no reads to compare: add some, such as @500ms C1 get x".into());
    }
    let mut scene = look.figure.scene(has_clip.then_some((from, to)));
    let request = serde_json::json!({
        "view": name(&view),
        "scene": scene,
        "chart": look.figure.chart.then(|| chart::results(scenario)).transpose()?,
        "theme": name(&look.theme),
        "width": look.width,
        "height": look.height,
        "window": { "fromUs": from.0, "toUs": to.0 },
        "marksMoment": look.at.is_some(),
    });
    let svg = script::draw(session, reads, request.to_string())?;
    if view == View::Stage || !scene.is_empty() {
        scene.insert("view", name(&view));
    }
    Ok(Picture {
        svg,
        at,
        scene,
        fingerprint,
    })
}

/// The name of a value on the command line.
fn name(value: &impl ValueEnum) -> String {
    let value = value.to_possible_value().expect("no value is hidden");
    value.get_name().into()
}

/// The last violation, or else the last caption.
fn notable_moment(session: &Session, scenario: &Scenario) -> Option<WorldTime> {
    let property = session.violations().last().map(|violation| violation.seq);
    let clients = match session.linearizable() {
        Verdict::No { since, .. } => Some(since.seq),
        _ => None,
    };
    let violation = property.into_iter().chain(clients).max();
    let mut captions = scenario
        .script
        .iter()
        .filter(|timed| matches!(&timed.command, Command::Say(text, ..) if !text.is_empty()));
    match violation {
        Some(seq) => session.events(seq, 1).first().map(|event| event.at),
        None => captions.next_back().map(|timed| timed.at),
    }
}

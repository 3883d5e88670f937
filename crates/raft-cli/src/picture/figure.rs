//! The fields of a figure as flags. They stay text, because the page's table of scene fields parses them (`www/stage/scene/fields.ts`).

use crate::input::time;
use raft_trace::WorldTime;
use std::collections::BTreeMap;

/// Fields of a scene by name, written as in the element's attributes.
pub(crate) type SceneText = BTreeMap<String, String>;

/// The fields of a figure that a still picture has.
#[derive(clap::Args, Clone)]
pub(super) struct FigureFlags {
    /// The pictures on the stage, each followed by its layers, such as "cluster links logs" or "sequence"
    #[arg(long, value_name = "PICTURES")]
    show: Option<String>,
    /// The narration: auto, own (only `say` lines) or none
    #[arg(long, value_name = "KIND")]
    narration: Option<String>,
    /// Limit the sequence diagram to one operation: "C1 2" is the second one of C1
    #[arg(long, value_name = "OPERATION")]
    follow: Option<String>,
    /// The rows of `--show compare`, such as "lease read-index"
    #[arg(long)]
    modes: Option<String>,
    /// Run the scenario as an experiment, and draw its chart
    #[arg(long)]
    chart: bool,
    /// What to leave out, such as "timers heartbeats"
    #[arg(long, value_name = "PARTS")]
    hide: Option<String>,
    /// Names for servers, clients and regions, such as "A, B, C" or "S1=primary, C1=app"
    #[arg(long = "names", id = "figure_names", value_name = "NAMES")] // `Files` has the id `names`
    names: Option<String>,
    /// The language of the labels: zh gives simplified Chinese, any other English
    #[arg(long, value_name = "LANGUAGE")]
    lang: Option<String>,
    /// Replace individual labels, such as "leader=primary"
    #[arg(long)]
    labels: Option<String>,
    /// The part of the run to show, such as 450ms..1200ms. --from and --to override its ends.
    #[arg(long, value_name = "RANGE", value_parser = range, allow_hyphen_values = true)]
    pub(super) clip: Option<(WorldTime, WorldTime)>,
}

impl FigureFlags {
    /// Whether a flag was given that only the stage has.
    pub(super) fn need_stage(&self) -> bool {
        self.show.is_some()
            || self.narration.is_some()
            || self.follow.is_some()
            || self.modes.is_some()
            || self.chart
    }

    /// The fields that were given, with this clip.
    pub(super) fn scene(&self, clip: Option<(WorldTime, WorldTime)>) -> SceneText {
        let ms = |at: WorldTime| at.0 as f64 / 1000.0;
        let clip = clip.map(|(from, to)| format!("{}ms..{}ms", ms(from), ms(to)));
        let fields = [
            ("show", &self.show),
            ("narration", &self.narration),
            ("follow", &self.follow),
            ("modes", &self.modes),
            ("hide", &self.hide),
            ("names", &self.names),
            ("lang", &self.lang),
            ("labels", &self.labels),
            ("clip", &clip),
            ("chart", &self.chart.then(String::new)),
        ];
        fields
            .into_iter()
            .filter_map(|(name, text)| Some((name.into(), text.clone()?)))
            .collect()
    }
}

fn range(text: &str) -> Result<(WorldTime, WorldTime), String> {
    match text.split_once("..").map(|(from, to)| (time(from), time(to))) {
        Some((Ok(from), Ok(to))) if from < to => Ok((from, to)),
        _ => Err("expected a start time and a later end time, such as 450ms..1200ms".into()),
    }
}

//! The `#|` lines of a scenario, or the fields of a link to a figure. The page's own parser reads them (`www/embed/headless/read-figure.ts`), so
//! a new field needs no code here.

use super::{SceneText, Theme, View, script};
use raft_lab::view::scenario::ScenarioFrame;
use raft_scenario::{Permalink, Scenario, limits};
use raft_trace::WorldTime;
use rquickjs::{CatchResultExt, Function, Object};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

/// What a text is.
#[derive(Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Kind {
    /// It has no fields.
    #[default]
    Scenario,
    Figure,
    /// It says `#| figure: false`.
    Code,
}

#[derive(Clone, Default, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Figure {
    pub(crate) kind: Kind,
    /// The scenario's text, with the fields of a link as lines.
    pub(crate) text: String,
    /// The lines that set a field.
    lines: Vec<String>,
    errors: Vec<Problem>,
    fields: Vec<Field>,
    pub(super) view: View,
    pub(super) theme: Option<Theme>,
    pub(super) at_us: Option<u64>,
    /// Whether it says `at: end`.
    pub(super) is_at_end: bool,
    pub(super) clip: Option<TimeRange>,
    pub(super) zoom: Option<TimeRange>,
}

#[derive(Clone, Deserialize)]
struct Field {
    name: String,
    value: String,
    /// The name and the value in a link.
    note: (String, String),
    line: u32,
    /// How the script's messages about this field begin.
    complaint: String,
}

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct TimeRange {
    from_us: u64,
    to_us: u64,
}

impl From<TimeRange> for (WorldTime, WorldTime) {
    fn from(range: TimeRange) -> Self {
        (WorldTime(range.from_us), WorldTime(range.to_us))
    }
}

/// Why there is no picture, or a warning about one.
#[derive(Clone, Deserialize)]
pub(crate) struct Problem {
    /// The line of the text that causes it, from 1.
    pub(crate) line: Option<u32>,
    pub(crate) message: String,
}

impl From<&str> for Problem {
    fn from(message: &str) -> Self {
        let message = message.into();
        Problem { line: None, message }
    }
}

impl Figure {
    /// Mistakes in the fields are no error here: see [`Figure::check`].
    pub(crate) fn read(text: &str, link: Option<&Permalink>) -> Result<Figure, String> {
        let notes = link.map_or(&[][..], |link| &link.notes);
        // Loading the script takes longer than most commands, and most texts have no fields.
        if notes.is_empty() && !text.contains("#|") && !text.contains("#｜") {
            let text = text.into();
            return Ok(Figure {
                text,
                ..Figure::default()
            });
        }
        ask_script("readFigure", &json!({ "text": text, "notes": notes }))
    }

    /// The last line that sets a field, and the field's whole value.
    pub(crate) fn line_and_value(&self, name: &str) -> Option<(u32, &str)> {
        let field = self.fields.iter().find(|field| field.name == name)?;
        Some((field.line, &field.value))
    }

    /// Reads a code block. `None` if it says `#| figure: false`.
    pub(crate) fn of_block(text: &str) -> Result<Option<Figure>, String> {
        let figure = if text.len() <= limits::TEXT {
            Figure::read(text, None)?
        } else {
            // The script is too slow for such a text, which the parser will refuse unless it stays code.
            let is_switch = |line: &&str| {
                line.len() < 100 && line.trim_start().starts_with('#') && line.contains("figure")
            };
            let lines: Vec<&str> = text.lines().filter(is_switch).take(100).collect();
            Figure::read(&lines.join("\n"), None)?
        };
        Ok((figure.kind != Kind::Code).then_some(figure))
    }

    /// The `#|` lines that are ignored. `flags` are the fields that override them.
    pub(super) fn warnings(&self, scenario: &Scenario, flags: &SceneText) -> Result<Vec<Problem>, String> {
        let mut comments = self.text.split('#').skip(1);
        if !comments.any(|comment| comment.trim_start().starts_with(['|', '｜'])) {
            return Ok(Vec::new());
        }
        let scenario = ScenarioFrame::from(scenario);
        ask_script(
            "checkFigure",
            &json!({ "text": self.text, "scenario": scenario, "flags": flags }),
        )
    }

    /// Fails with the first line that has a wrong value or a misspelt name.
    pub(super) fn check(&self) -> Result<(), Problem> {
        self.errors.first().cloned().map_or(Ok(()), Err)
    }

    /// The errors that a page would show. Unlike a picture, a page can have `lesson` and `logs`.
    pub(crate) fn errors_on_page(&self) -> impl Iterator<Item = &Problem> {
        let allowed = ["lesson", "logs"].map(|name| self.field(name).map(|field| field.line));
        self.errors
            .iter()
            .filter(move |error| !allowed.contains(&error.line))
    }

    pub(crate) fn value(&self, name: &str) -> Option<&str> {
        self.field(name).map(|field| field.value.as_str())
    }

    /// Adds this figure's lines to the canonical text of another scenario.
    pub(crate) fn added_to(&self, scenario: &Scenario) -> String {
        let mut lines = self.lines.iter();
        let mut text = String::new();
        for line in scenario.to_string().split_inclusive('\n') {
            text += line;
            if line == "raft 1\n" {
                text.extend(lines.by_ref().flat_map(|line| [line, "\n"]));
            }
        }
        text
    }

    pub(crate) fn without(&self, names: &[&str]) -> Figure {
        let mut figure = self.clone();
        figure
            .fields
            .retain(|field| !names.contains(&field.name.as_str()));
        figure
    }

    /// The fields as attributes have them.
    pub(super) fn scene(&self) -> impl Iterator<Item = (String, String)> {
        self.fields
            .iter()
            .map(|field| (field.name.clone(), field.value.clone()))
    }

    /// The fields as a link has them.
    pub(super) fn notes(&self, scenario: &Scenario) -> impl Iterator<Item = (String, String)> {
        let mark = (self.kind == Kind::Figure).then(|| ("figure".into(), "1".into()));
        // A link plays by default, but these figures wait for *Next*.
        let has_stops =
            !scenario.steps.is_empty() || self.field("controls").is_some_and(|field| field.value == "steps");
        let pause = (has_stops && self.field("playing").is_none()).then(|| ("play".into(), "0".into()));
        self.fields
            .iter()
            .map(|field| field.note.clone())
            .chain(mark)
            .chain(pause)
    }

    /// A text with steps or notes is a figure even without `#|` lines.
    pub(super) fn for_story(&self, is_story: bool) -> Figure {
        let mut figure = self.clone();
        if is_story && self.kind == Kind::Scenario {
            (figure.kind, figure.view) = (Kind::Figure, View::Stage);
        }
        figure
    }

    pub(super) fn problem_in(&self, name: &str, message: String) -> Problem {
        let line = self.field(name).map(|field| field.line);
        Problem { line, message }
    }

    /// Finds the line of the field that a message of the script is about. Only the run shows some mistakes, such as a clip after its end.
    pub(super) fn located(&self, message: String) -> Problem {
        let blamed = self
            .fields
            .iter()
            .filter_map(|field| Some((message.find(&field.complaint)?, field.line)));
        let line = blamed.min().map(|(_, line)| line);
        Problem { line, message }
    }

    fn field(&self, name: &str) -> Option<&Field> {
        self.fields.iter().find(|field| field.name == name)
    }
}

fn ask_script<T: DeserializeOwned>(function: &str, request: &Value) -> Result<T, String> {
    let answer = script::loaded()?.with(|context| {
        let ask = || -> rquickjs::Result<String> {
            let pictures: Object = context.globals().get("pictures")?;
            pictures
                .get::<_, Function>(function)?
                .call((request.to_string(),))
        };
        ask().catch(&context).map_err(|error| error.to_string())
    });
    answer
        .and_then(|answer| serde_json::from_str(&answer).map_err(|error| error.to_string()))
        .map_err(|error| format!("the figure's fields cannot be read: {error}"))
}

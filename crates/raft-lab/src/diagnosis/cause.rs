//! The cause of a trouble, and its wording.

use super::lines::{LineKind, ScenarioLine};
use super::mechanism::{Fit, Mechanism};
use super::words::{list, quoted};

/// What brings a trouble about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    /// Sets of lines, usually one. Each set brings the trouble about, and no line of it can go.
    Lines(Vec<Vec<ScenarioLine>>),
    /// It happens without any line that could be left out, and with other seeds.
    NoLine,
    /// It does not happen at this time with every seed, and no single fault is enough for it.
    Chance,
    /// The trials would take too long, or the run has too many troubles.
    Untried,
    /// The text has steps, and trials single out none of them. So nothing is claimed.
    NoStep,
}

impl Cause {
    /// The lines of all its sets.
    pub fn lines(&self) -> impl Iterator<Item = &ScenarioLine> {
        self.sets().iter().flatten()
    }

    /// Its sets of lines.
    #[must_use]
    pub fn sets(&self) -> &[Vec<ScenarioLine>] {
        match self {
            Cause::Lines(sets) => sets,
            Cause::NoLine | Cause::Chance | Cause::Untried | Cause::NoStep => &[],
        }
    }

    /// Its sets as the author has written them. A step can stand for several lines of the timed form.
    #[must_use]
    pub fn written(&self) -> Vec<Vec<String>> {
        let texts = |set: &Vec<ScenarioLine>| {
            let written = set.chunk_by(|a, b| a.step.is_some() && a.step == b.step);
            written.map(|lines| lines[0].to_string()).collect()
        };
        self.sets().iter().map(texts).collect()
    }

    /// One sentence for each set of lines, or one that says why there is none. Empty if nothing is claimed.
    #[must_use]
    pub fn text(&self) -> String {
        let sentence = |(place, set): (usize, &Vec<String>)| {
            let lines = list(&set.iter().map(quoted).collect::<Vec<_>>());
            match (place, set.len()) {
                (0, 1) => format!("The cause is {lines}."),
                (0, _) => format!("The cause is {lines} together."),
                (_, 1) => format!("{lines} alone has the same effect."),
                _ => format!("{lines} alone have the same effect."),
            }
        };
        match self {
            Cause::Lines(_) => self
                .written()
                .iter()
                .enumerate()
                .map(sentence)
                .collect::<Vec<_>>()
                .join(" "),
            Cause::NoLine => "No line of the scenario is to blame.".into(),
            Cause::Chance => {
                "No single line is to blame. Whether this happens here depends on the seed.".into()
            }
            Cause::Untried => "The cause was not determined.".into(),
            Cause::NoStep => String::new(),
        }
    }

    /// Whether the lines can act in this way. A setting of the protocol can act in any way.
    pub(super) fn agrees_with(&self, mechanism: &Mechanism) -> bool {
        let fits = |line: &ScenarioLine| {
            line.kind == LineKind::Tuning || mechanism.fit(&line.resolved()) != Fit::Unrelated
        };
        *mechanism != Mechanism::Unknown && (self.sets().is_empty() || self.lines().any(fits))
    }
}

//! The searches for runs that do harm.

use raft_core::Rule;
use raft_hunt::{Around, Broken, Found, Hunt, Progress, SEEDS, property_to_keep, shrink};
use raft_scenario::{Permalink, Scenario};
use raft_trace::Property;
use wasm_bindgen::JsError;
use wasm_bindgen::prelude::wasm_bindgen;

/// The seeds that are tried for a scenario of the user.
const SEEDS_AROUND: std::ops::Range<u64> = 1..10_001;

/// A search that the caller continues piece by piece.
#[wasm_bindgen]
pub struct Search {
    about: About,
    progress: Progress,
}

/// What a search is about.
enum About {
    /// The shortest run that does harm without a rule.
    Rule(Box<Hunt>),
    /// Seeds and faults that break a scenario of the user.
    Scenario(Box<Around>),
}

impl About {
    fn advance(&mut self, steps: u64) -> Progress {
        match self {
            About::Rule(hunt) => hunt.advance(steps),
            About::Scenario(around) => around.advance(steps),
        }
    }
}

impl From<About> for Search {
    fn from(mut about: About) -> Search {
        let progress = about.advance(0);
        Search { about, progress }
    }
}

/// A run that does harm.
#[wasm_bindgen(getter_with_clone)]
pub struct FoundRun {
    /// The scenario's text.
    pub text: String,
    /// What the run does, such as `ElectionSafety is violated`.
    pub harm: String,
    /// The property that the harm is about.
    pub property: String,
    /// The number of commands. For a scenario of the user: how many were added to it.
    pub commands: u32,
    /// Whether it is proven that no run with fewer commands does this harm, within the bounds of the search.
    pub fewest: bool,
}

#[wasm_bindgen]
impl Search {
    /// Searches for the shortest run that does harm without this rule, and none with it. Throws an `Error` if there is no such rule.
    pub fn without(rule: &str) -> Result<Search, JsError> {
        let rule = Rule::named(rule).ok_or_else(|| JsError::new("there is no such rule"))?;
        Ok(About::Rule(Box::new(Hunt::new(rule, SEEDS))).into())
    }

    /// Searches for seeds and faults that break this scenario, which is a text or a link. Throws an `Error` if it is neither.
    pub fn around(scenario: &str) -> Result<Search, JsError> {
        let around = Around::new(&parsed(scenario)?, SEEDS_AROUND);
        Ok(About::Scenario(Box::new(around)).into())
    }

    /// Continues for about this many steps of the simulation. One million steps take about a second.
    pub fn advance(&mut self, steps: u32) {
        self.progress = self.about.advance(steps.into());
    }

    /// How many random scenarios the search has tried.
    #[wasm_bindgen(getter)]
    pub fn worlds(&self) -> f64 {
        self.progress.worlds as f64
    }

    /// How many steps of the simulation it has made.
    #[wasm_bindgen(getter)]
    pub fn work(&self) -> f64 {
        self.progress.work as f64
    }

    /// Whether it has tried everything, or has found something and then nothing better for about a second.
    #[wasm_bindgen(getter)]
    pub fn done(&self) -> bool {
        self.progress.done || self.progress.settled
    }

    /// The run with the fewest commands so far. The rest can be luck, such as a server that times out at the right moment.
    pub fn best(&self) -> Option<FoundRun> {
        match &self.about {
            About::Rule(hunt) => hunt.best().map(FoundRun::from),
            About::Scenario(around) => around.best().map(FoundRun::from),
        }
    }

    /// The shortest run in which nothing is luck, once it is known.
    pub fn plain(&self) -> Option<FoundRun> {
        match &self.about {
            About::Rule(hunt) => hunt.plain().map(FoundRun::from),
            About::Scenario(_) => None,
        }
    }
}

/// Removes everything from a scenario that its violation does not need. `undefined` if it violates nothing.
#[wasm_bindgen(js_name = shrink)]
pub fn shrink_run(scenario: &str) -> Result<Option<FoundRun>, JsError> {
    let scenario = parsed(scenario)?;
    let Some(property) = property_to_keep(&scenario) else {
        return Ok(None);
    };
    Ok(shrink(&scenario, property).map(|shrunk| FoundRun {
        commands: count(shrunk.commands()),
        ..FoundRun::violating(&shrunk.scenario, property)
    }))
}

fn parsed(scenario: &str) -> Result<Scenario, JsError> {
    let link = Permalink::read(scenario).map_err(|error| JsError::new(&error.to_string()))?;
    parse(&link.map_or_else(|| scenario.to_owned(), |link| link.text))
}

/// Parses a scenario, which can have a program.
pub(crate) fn parse(text: &str) -> Result<Scenario, JsError> {
    Scenario::parse_with(text, raft_own::js::engine).map_err(|error| JsError::new(&error.to_string()))
}

fn count(commands: usize) -> u32 {
    u32::try_from(commands).unwrap_or(u32::MAX)
}

impl FoundRun {
    fn violating(scenario: &Scenario, property: Property) -> FoundRun {
        FoundRun {
            text: scenario.to_string(),
            harm: format!("{property} is violated"),
            property: property.to_string(),
            commands: 0,
            fewest: false,
        }
    }
}

impl From<&Broken> for FoundRun {
    fn from(broken: &Broken) -> FoundRun {
        FoundRun {
            commands: count(broken.added),
            fewest: broken.added == 0,
            ..FoundRun::violating(&broken.scenario, broken.property)
        }
    }
}

impl From<&Found> for FoundRun {
    fn from(found: &Found) -> FoundRun {
        FoundRun {
            text: found.scenario.to_string(),
            harm: found.harm.to_string(),
            property: found.harm.property().to_string(),
            commands: count(found.commands),
            fewest: found.fewest,
        }
    }
}

//! The searches for runs that do harm.

use crate::javascript::{parse, to_object};
use raft_core::Rule;
use raft_hunt::{Around, FoundRun, Hunt, SEEDS, SearchReport, property_to_keep, shrink};
use raft_own::js::unless_refused;
use raft_scenario::{Permalink, Scenario};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = "import type { FoundRun, SearchReport } from '../generated/search.ts';";

/// The seeds that are tried for a scenario of the user.
const SEEDS_AROUND: std::ops::Range<u64> = 1..10_001;

/// A search that the caller continues piece by piece.
#[wasm_bindgen]
pub struct RunSearch(About);

/// What a search is about.
enum About {
    /// The shortest run that does harm without a rule.
    Rule(Box<Hunt>),
    /// Seeds and faults that break a scenario of the user.
    Scenario(Box<Around>),
}

impl About {
    fn advance(&mut self, steps: u64) -> SearchReport {
        let (progress, best, plain) = match self {
            About::Rule(hunt) => (
                hunt.advance(steps),
                hunt.best().map(FoundRun::from),
                hunt.plain().map(FoundRun::from),
            ),
            About::Scenario(around) => (around.advance(steps), around.best().map(FoundRun::from), None),
        };
        SearchReport {
            worlds: progress.worlds,
            done: progress.done || progress.settled,
            best,
            plain,
        }
    }
}

#[wasm_bindgen]
impl RunSearch {
    /// Searches for the shortest run that does harm without this rule, and none with it. Throws an `Error` if there is no such rule.
    pub fn without(rule: &str) -> Result<RunSearch, JsError> {
        let rule = Rule::named(rule).ok_or_else(|| JsError::new("there is no such rule"))?;
        Ok(RunSearch(About::Rule(Box::new(Hunt::new(rule, SEEDS)))))
    }

    /// Searches for seeds and faults that break this scenario, which is a text or a link. Throws an `Error` if it is neither.
    pub fn around(scenario: &str) -> Result<RunSearch, JsError> {
        let around = Around::new(&parsed(scenario)?, SEEDS_AROUND);
        Ok(RunSearch(About::Scenario(Box::new(around))))
    }

    /// Continues for about this many steps of the simulation. One million steps take about a second. Throws an `Error` if the scenario's program
    /// is refused. The search must not be continued then.
    #[wasm_bindgen(unchecked_return_type = "SearchReport")]
    pub fn advance(&mut self, steps: u32) -> Result<JsValue, JsError> {
        to_object(&unless_refused(|| self.0.advance(steps.into()))?)
    }
}

/// Removes everything from a scenario that its violation does not need. `null` if it violates nothing.
#[wasm_bindgen(js_name = shrink, unchecked_return_type = "FoundRun | null")]
pub fn shrink_run(scenario: &str) -> Result<JsValue, JsError> {
    let scenario = parsed(scenario)?;
    to_object(&unless_refused(|| {
        let property = property_to_keep(&scenario)?;
        let shrunk = shrink(&scenario, property)?;
        Some(FoundRun::violating(&shrunk.scenario, property, shrunk.commands()))
    })?)
}

fn parsed(scenario: &str) -> Result<Scenario, JsError> {
    let link = Permalink::read(scenario).map_err(|error| JsError::new(&error.to_string()))?;
    let scenario = parse(&link.map_or_else(|| scenario.to_owned(), |link| link.text))?;
    if scenario.case_count() > 1 {
        return Err(JsError::new(
            "A search needs a single run, but this scenario has several cases. Keep only one of them.",
        ));
    }
    Ok(scenario.without_other_cases())
}

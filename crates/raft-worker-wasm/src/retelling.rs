//! A run as steps.

use raft_own::js;
use raft_retell::{PlayedRun, Reteller, Retelling, Untellable};
use raft_scenario::Scenario;
use raft_trace::WorldTime;
use wasm_bindgen::JsError;
use wasm_bindgen::prelude::wasm_bindgen;

/// A retelling that the caller continues piece by piece.
#[wasm_bindgen]
#[derive(Debug)]
pub struct RunRetelling(Progress);

#[derive(Debug)]
enum Progress {
    Working(Box<Reteller>),
    Done(Result<Retelling, Untellable>),
}

#[wasm_bindgen]
impl RunRetelling {
    /// Begins to retell a run up to a time in µs, like `raft_retell::PlayedRun`. Throws an `Error` if the run's text has one.
    #[wasm_bindgen(constructor)]
    #[expect(
        clippy::needless_pass_by_value,
        reason = "wasm-bindgen cannot lend an optional string"
    )]
    pub fn new(
        run: &str,
        until_us: f64,
        start_us: Option<f64>,
        text: Option<String>,
    ) -> Result<RunRetelling, JsError> {
        let mut scenario =
            Scenario::parse_with(run, js::engine).map_err(|error| JsError::new(&error.to_string()))?;
        raft_lab::resolve_steps(&mut scenario);
        let played = PlayedRun {
            scenario: &scenario,
            until: WorldTime(until_us as u64),
            start: start_us.map(|at| WorldTime(at as u64)),
            text: text.as_deref(),
        };
        Ok(RunRetelling(match Reteller::new(played) {
            Ok(reteller) => Progress::Working(Box::new(reteller)),
            Err(why) => Progress::Done(Err(why)),
        }))
    }

    /// Does a piece of the work. Returns how many percent are done, or nothing at the end.
    pub fn work(&mut self) -> Option<u32> {
        let Progress::Working(reteller) = &mut self.0 else {
            return None;
        };
        match reteller.work().transpose() {
            None => return Some(reteller.percent()),
            Some(result) => self.0 = Progress::Done(result),
        }
        None
    }

    /// The text with steps, if there is one.
    #[must_use]
    pub fn text(&self) -> Option<String> {
        self.retelling().map(|retelling| retelling.text.clone())
    }

    /// How many UTF-16 code units at its beginning are the author's.
    #[wasm_bindgen(js_name = keptLength)]
    #[must_use]
    pub fn kept_length(&self) -> usize {
        let kept = self
            .retelling()
            .map(|retelling| &retelling.text[..retelling.kept]);
        kept.map_or(0, |kept| kept.encode_utf16().count())
    }

    /// How many timed captions and notes have become comments.
    #[wasm_bindgen(js_name = lostCaptions)]
    #[must_use]
    pub fn lost_captions(&self) -> usize {
        self.retelling().map_or(0, |retelling| retelling.lost_captions)
    }

    /// Sentences that say how the steps differ from the run. Empty if they do not.
    #[must_use]
    pub fn caveats(&self) -> String {
        self.retelling()
            .map(Retelling::notices)
            .unwrap_or_default()
            .join(" ")
    }

    /// Why the run keeps its times. Empty if it does not.
    #[must_use]
    pub fn reason(&self) -> String {
        match &self.0 {
            Progress::Done(Err(why)) => why.to_string(),
            _ => String::new(),
        }
    }
}

impl RunRetelling {
    fn retelling(&self) -> Option<&Retelling> {
        match &self.0 {
            Progress::Done(result) => result.as_ref().ok(),
            Progress::Working(_) => None,
        }
    }
}

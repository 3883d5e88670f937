//! Finds the lines of a scenario's text that do not do what they say: commands that are refused or have no effect, and false expectations.

use crate::doubts::{Doubts, MAX_CHECKED_EVENTS, statements_of_commands};
use crate::expectations::check;
use crate::expected_logs::{OriginCheck, refute_origin};
use crate::orders::{OrderSource, Orders, RefusedOrder, is_told_by_step};
use crate::run::Run;
use crate::step_wording::{self, Audience};
use crate::steps::resolve_steps;
pub use crate::view::line_warning::LineWarning;
use raft_scenario::{Expect, Expected, ExpectedOfLogs, Outline, Scenario, StepAction, ToldStep};
use raft_sim::script_order;
use raft_trace::{Seq, WorldTime};

/// Runs each case of a scenario to its end, and returns its warnings in the order of their lines. `outline` is that of its text.
#[must_use]
pub fn warnings_of(scenario: Scenario, outline: Outline) -> Vec<LineWarning> {
    let (mut warnings, count) = (Vec::new(), scenario.case_count());
    for (case, (scenario, outline)) in std::iter::repeat_n((scenario, outline), count).enumerate() {
        let mut search = WarningSearch::new(scenario.with_case(case), outline);
        search.origin = refute_origin;
        while search.run_some(u32::MAX) {}
        let mut found = search.warnings();
        found.retain(|warning| !warnings.contains(warning)); // each case finds those of the shared lines
        for warning in found {
            insert(&mut warnings, warning);
        }
    }
    warnings
}

/// [`warnings_of`] in slices, for a page. It skips `expect can-arise` and `cannot-arise`, whose search is not in the page's engine.
#[derive(Debug)]
pub struct WarningSearch {
    scenario: Scenario,
    outline: Outline,
    run: Run,
    doubts: Doubts,
    origin: OriginCheck,
    orders: Orders,
    /// For each command that has been carried out: the number that the next event had just before.
    command_starts: Vec<Seq>,
    /// The expectations that are still to be checked, with their lines.
    unchecked: Vec<(Expect, u32)>,
    of_expectations: Vec<LineWarning>,
}

impl WarningSearch {
    /// Takes a scenario and the outline of its text. Only the shown case is checked.
    #[must_use]
    pub fn new(mut scenario: Scenario, outline: Outline) -> WarningSearch {
        if scenario.script.is_empty() {
            resolve_steps(&mut scenario);
        }
        let outline = outline.played_by(&scenario);
        let expectations = outline
            .statements
            .iter()
            .filter(|statement| statement.keyword == "expect");
        let lines = expectations.map(|statement| statement.line);
        WarningSearch {
            run: Run::new(&scenario).with_max_events(MAX_CHECKED_EVENTS),
            doubts: Doubts::new(&scenario, &outline),
            origin: |_, _| None,
            orders: Orders::default(),
            command_starts: Vec::new(),
            unchecked: scenario.expects.iter().cloned().zip(lines).collect(),
            of_expectations: Vec::new(),
            scenario,
            outline,
        }
    }

    /// Simulates at most this many moments. Returns whether there is more to do.
    pub fn run_some(&mut self, moments: u32) -> bool {
        let end = self.scenario.ends_at();
        let times = self.unchecked.iter().filter_map(|(expect, _)| expect.at);
        let until = times.min().unwrap_or(end);
        for _ in 0..moments {
            let start = self.run.world().seq();
            if !self
                .run
                .observe_some(until, 1, |event| self.orders.observe(event))
            {
                self.check_expectations(until, end);
                return until < end;
            }
            self.command_starts
                .resize(self.run.world().commands_done(), start);
            self.doubts.follow(&self.run, &self.scenario, &self.outline);
        }
        true
    }

    fn check_expectations(&mut self, now: WorldTime, end: WorldTime) {
        let is_due = |(expect, _): &mut (Expect, u32)| expect.at.unwrap_or(end) <= now;
        for (expect, line) in self.unchecked.extract_if(.., is_due) {
            let written = match self.scenario.steps.is_empty() {
                true => expect.to_string(),
                false => expect.what.to_string(),
            };
            let written = self.scenario.with_names(&written);
            let (was, brief) = if let Some(limit) = self.run.limit() {
                ("was ", format!("not checked: {limit}."))
            } else if let Some(why) = check(&self.run, &self.scenario, &expect, self.origin).why {
                ("", format!("does not hold: {}.", why.trim_end_matches('.')))
            } else {
                continue;
            };
            let message = format!("`expect {written}` {was}{brief}");
            insert(&mut self.of_expectations, LineWarning::new(line, message, brief));
        }
    }

    /// The warnings so far, in the order of their lines.
    #[must_use]
    pub fn warnings(&self) -> Vec<LineWarning> {
        let mut warnings = self.of_expectations.clone();
        self.add_unmarked_captions(&mut warnings);
        for warning in self.outline.warnings.iter().chain(&self.doubts.found) {
            insert(&mut warnings, warning.into());
        }
        let (order, statements) = (script_order(&self.scenario), &self.outline.statements);
        let of_commands = statements_of_commands(&self.scenario, &self.outline);
        for refused in self.orders.unsorted(self.run.world(), self.scenario.ends_at()) {
            let position = order[self.position_in_run(&refused)];
            let (line, message) = (
                statements[of_commands[position]].line,
                self.scenario.with_names(&refused.text()),
            );
            if !is_told_by_step(&self.scenario, &refused) {
                let brief = self.scenario.with_names(&refused.brief());
                insert(&mut warnings, LineWarning::new(line, message, brief));
            }
        }
        if let Some((place, step)) = self.scenario.stopping_step()
            && let Some(result) = &step.result
            && let Some(statement) = statements.iter().find(|statement| statement.step == Some(place))
        {
            let line = statement.line;
            let brief = step_wording::sentence(result, Audience::Author, &self.scenario);
            let message = format!("The run stops at this step. {brief}");
            insert(&mut warnings, LineWarning::new(line, message, brief));
        }
        warnings
    }

    /// An author may rely on an `expect` to warn the readers of a false caption. `warnings` are those of the expectations.
    fn add_unmarked_captions(&self, warnings: &mut Vec<LineWarning>) {
        const NEEDS_SEARCH: &str = "This cannot mark the caption above it, because only the command line checks whether logs can arise. Move it above the “say”.";
        const IS_APART: &str = " Readers see no mark, because this line does not directly follow a caption.";
        let steps = &self.scenario.steps;
        if !steps.iter().any(ToldStep::is_written_caption) {
            return;
        }
        let mut checks_end = 0;
        for statement in &self.outline.statements {
            let Some(place) = statement.step else { continue };
            if steps[place].is_written_caption() {
                checks_end = place + 1 + ToldStep::below_caption(&steps[place..]).len();
            }
            if place < checks_end {
                if let StepAction::Expect(Expected::Logs(ExpectedOfLogs::CanArise(_))) = steps[place].action {
                    insert(
                        warnings,
                        LineWarning::new(statement.line, NEEDS_SEARCH.into(), NEEDS_SEARCH.into()),
                    );
                }
            } else if steps[place].actual().is_some()
                && let Some(warning) = warnings.iter_mut().find(|warning| warning.line == statement.line)
            {
                warning.message += IS_APART;
                warning.brief += IS_APART;
            }
        }
    }

    fn position_in_run(&self, refused: &RefusedOrder) -> usize {
        match refused.source {
            OrderSource::Command(position) => position,
            OrderSource::Event(seq) => self.command_starts.partition_point(|start| *start <= seq) - 1,
        }
    }
}

/// Keeps the list sorted. A sort would make the page's engine larger.
fn insert(warnings: &mut Vec<LineWarning>, warning: LineWarning) {
    let place = warnings.partition_point(|other| other.line <= warning.line);
    warnings.insert(place, warning);
}

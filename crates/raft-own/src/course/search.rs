//! Looks for a short run in which a program of the user takes a wrong step, or in which such a step does harm.

use super::{Judged, Stage, stage_of};
use raft_core::Duration;
use raft_hunt::{Finding, NotedStep, Standard, Theme, Toured, Tried, tour, try_around, try_program};
use raft_lab::Run;
use raft_scenario::{Command, ConsoleLine, Program, Scenario, Timed};
use raft_trace::StepRule;
use std::collections::VecDeque;

/// How many steps of the simulation the search for harm may take.
const VIOLATION_STEPS: u64 = 60_000;
/// How long a run goes on after its wrong step, so that harm can follow.
const AFTERWARDS: Duration = Duration::millis(600);

/// A search that the caller continues piece by piece.
#[derive(Debug)]
pub(super) struct ExamSearch {
    program: Program,
    themes: &'static [Theme],
    standard: Standard,
    aim: Aim,
    /// The runs before the random ones: the scenario of the stage if it is worth a look, and its traps.
    first: VecDeque<Scenario>,
    /// The seeds of different stages differ.
    stage: u64,
    runs: u64,
    steps: u64,
    /// The notes of the random runs that nobody has taken yet.
    notes: Vec<NotedStep>,
}

#[derive(Debug)]
enum Aim {
    /// Any finding, in at most this many runs. A program that misses the goal of its stage may also be stuck in them: that is no news.
    AnyFinding { most: u64, may_stick: bool },
    /// The harm of a step that breaks this rule. The run has such a step.
    Violation(StepRule, Box<Scenario>),
}

impl ExamSearch {
    /// A search with the rules and the faults of a stage, whose own scenario is judged already.
    pub(super) fn for_finding(stage: &Stage, judged: &Judged, runs: u64) -> ExamSearch {
        let most = stage.runs(runs);
        let may_stick = !judged.missed.is_empty();
        let mut search = ExamSearch::new(stage, stage.standard(), Aim::AnyFinding { most, may_stick });
        if judged.wrong_step.is_none() && judged.violations.is_empty() {
            search.first.pop_front();
        }
        search
    }

    /// A search for a violation after a step that breaks this rule, as one does in `wrong`.
    pub(super) fn for_violation(stage: &Stage, rule: StepRule, wrong: &Scenario) -> ExamSearch {
        let mut longer = wrong.clone();
        longer.script.pop();
        longer
            .script
            .push(Timed::new(wrong.ends_at() + AFTERWARDS, Command::End));
        ExamSearch::new(
            stage,
            stage.standard().violation_after(rule),
            Aim::Violation(rule, Box::new(longer)),
        )
    }

    fn new(stage: &Stage, standard: Standard, aim: Aim) -> ExamSearch {
        ExamSearch {
            program: stage.scenario.program.clone().expect("a stage has a program"),
            themes: stage.themes(),
            standard,
            aim,
            first: [stage.scenario.clone()]
                .into_iter()
                .chain(stage.traps())
                .collect(),
            stage: stage.number as u64,
            runs: 0,
            steps: 0,
            notes: Vec::new(),
        }
    }

    /// Continues for about this many steps of the simulation, or until it has found and shortened a run. A finding counts even if its run does not
    /// show it a second time. That run stays as long as it is.
    pub(super) fn advance(&mut self, steps: u64) -> Option<(Finding, Scenario)> {
        let until = self.steps.saturating_add(steps);
        while self.steps < until && !self.is_exhausted() {
            let Some((finding, scenario)) = self.try_next() else {
                continue;
            };
            match (self.standard.shrink(&scenario, finding), &self.aim) {
                (Some(shrunk), _) => return Some((finding, shrunk.scenario)),
                (None, Aim::AnyFinding { .. }) => return Some((finding, scenario)),
                // The wrong step is known already.
                (None, Aim::Violation(..)) => {}
            }
        }
        None
    }

    /// Takes the steps that have got a note since the last call.
    pub(super) fn take_notes(&mut self) -> Vec<NotedStep> {
        std::mem::take(&mut self.notes)
    }

    /// How many random runs it has tried.
    pub(super) fn runs(&self) -> u64 {
        self.runs
    }

    pub(super) fn is_exhausted(&self) -> bool {
        self.first.is_empty()
            && match self.aim {
                Aim::AnyFinding { most, .. } => self.runs >= most,
                Aim::Violation(..) => self.steps >= VIOLATION_STEPS || self.themes.is_empty(),
            }
    }

    fn try_next(&mut self) -> Option<(Finding, Scenario)> {
        if let Some(scenario) = self.first.pop_front() {
            return self.finding_in(scenario);
        }
        self.runs += 1;
        let (program, seed) = (&self.program, self.runs);
        // Short runs come first: they are shortened faster, and end up shorter.
        let Tried { scenario, steps } = match (&self.aim, seed % 8) {
            (Aim::Violation(rule, _), 1..=5) if !rule.core_rules().is_empty() => {
                let rules = rule.core_rules();
                try_program(program, rules[(seed / 8) as usize % rules.len()], seed)
            }
            (Aim::Violation(_, wrong), 1..) => try_around(wrong, seed),
            _ => {
                let Toured { found, notes, steps } = tour(
                    program,
                    self.themes,
                    &self.standard,
                    self.stage * 1_000_000 + seed,
                );
                self.steps += steps;
                keep_new(&mut self.notes, notes);
                return found.filter(|(finding, scenario)| self.counts(*finding, scenario));
            }
        };
        self.steps += steps;
        self.finding_in(scenario?)
    }

    /// Whether the stage blames the program for this finding of a random run.
    fn counts(&self, finding: Finding, scenario: &Scenario) -> bool {
        match finding {
            Finding::Trouble(_) => matches!(self.aim, Aim::AnyFinding { may_stick: false, .. }),
            // A leader that goes back after each refusal can go too far. That belongs to the stage which teaches going back.
            Finding::Error if self.stage < stage_of(StepRule::LogCheck) as u64 => {
                let mut run = Run::new(scenario);
                run.until(scenario.ends_at());
                let is_about_replies =
                    |line: &ConsoleLine| line.is_error && line.function == "AppendEntriesReply";
                !run.console().iter().any(is_about_replies)
            }
            _ => true,
        }
    }

    fn finding_in(&mut self, scenario: Scenario) -> Option<(Finding, Scenario)> {
        let (finding, _) = self.standard.first_finding(&scenario, &mut self.steps)?;
        Some((finding, scenario))
    }
}

/// Adds the notes whose rules are not known yet.
pub(super) fn keep_new(known: &mut Vec<NotedStep>, notes: Vec<NotedStep>) {
    for note in notes {
        if known.iter().all(|other| other.step.rule != note.step.rule) {
            known.push(note);
        }
    }
}

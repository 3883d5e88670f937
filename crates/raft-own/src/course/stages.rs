//! The stages in which a Raft grows. Each is a scenario in `scenarios/own/`, whose first line says what to reach. The comment above an `expect` line says it
//! in plain words.

use raft_lab::Run;
use raft_lab::experiments::{ExpectationResult, check_expectations_of};
use raft_scenario::{ConsoleLine, Program, Scenario};
use raft_trace::Violation;

const SCENARIOS: [&str; 14] = [
    include_str!("../../../../scenarios/own/01-elect.raft"),
    include_str!("../../../../scenarios/own/02-stay.raft"),
    include_str!("../../../../scenarios/own/03-one-vote.raft"),
    include_str!("../../../../scenarios/own/04-give-way.raft"),
    include_str!("../../../../scenarios/own/05-replicate.raft"),
    include_str!("../../../../scenarios/own/06-commit.raft"),
    include_str!("../../../../scenarios/own/07-up-to-date.raft"),
    include_str!("../../../../scenarios/own/08-repair.raft"),
    include_str!("../../../../scenarios/own/09-power-failure.raft"),
    include_str!("../../../../scenarios/own/10-figure-8.raft"),
    include_str!("../../../../scenarios/own/11-fast-backup.raft"),
    include_str!("../../../../scenarios/own/12-snapshots.raft"),
    include_str!("../../../../scenarios/own/13-reads.raft"),
    include_str!("../../../../scenarios/own/14-members.raft"),
];

/// From this stage on, a program saves its state itself. Before, the world does so after each call.
pub const SAVES_ITSELF: usize = 9;

/// A stage with the program that it judges.
#[derive(Clone, Debug)]
pub struct Stage {
    /// From 1 on.
    pub number: usize,
    /// What to reach, with the section of the paper.
    pub goal: &'static str,
    /// The run that shows whether the program has reached it.
    pub scenario: Scenario,
}

/// What became of a program in a stage.
#[derive(Clone, Debug, Default)]
pub struct Judged {
    /// The expectations that do not hold.
    pub missed: Vec<ExpectationResult>,
    /// The rules of Raft that the run has broken.
    pub violations: Vec<Violation>,
    /// What the program has printed, and its mistakes.
    pub console: Vec<ConsoleLine>,
}

/// All stages for this program.
///
/// # Panics
/// Never: a test parses the scenarios.
#[must_use]
pub fn stages(program: &Program) -> Vec<Stage> {
    let stage = |(number, text): (usize, &'static str)| {
        let program = Program {
            auto_save: number < SAVES_ITSELF,
            ..program.clone()
        };
        Stage {
            number,
            goal: text.lines().next().unwrap_or_default().trim_start_matches("# "),
            scenario: Scenario {
                program: Some(program),
                ..Scenario::parse(text).expect("the scenario of a stage")
            },
        }
    };
    (1..).zip(SCENARIOS).map(stage).collect()
}

impl Stage {
    /// Runs the program through the scenario.
    #[must_use]
    pub fn judge(&self) -> Judged {
        Judged::of(&self.scenario)
    }

    /// What the stage still waits for, for somebody who does not know the language of scenarios.
    #[must_use]
    pub fn waits_for(&self, missed: &ExpectationResult) -> String {
        let (expect, why) = (
            missed.expect.to_string(),
            missed.why.as_deref().unwrap_or_default(),
        );
        let comment = || {
            let text = SCENARIOS.get(self.number.checked_sub(1)?)?;
            let (above, _) = text.split_once(&format!("\nexpect {expect}\n"))?;
            above.lines().last()?.strip_prefix("# ")
        };
        match (comment(), expect.split(' ').next()) {
            (Some(plain), Some("role" | "term")) => format!("{plain} But {why}."),
            (Some(plain), _) => plain.to_owned(),
            (None, _) => format!("Expected {expect}, but {why}."),
        }
    }
}

impl Judged {
    /// Runs a scenario with a program.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Judged {
        let mut run = Run::new(scenario);
        let mut missed = check_expectations_of(scenario, &mut run);
        missed.retain(|result| !result.holds);
        run.until(scenario.ends_at());
        Judged {
            missed,
            violations: run.violations().to_vec(),
            console: run.console(),
        }
    }

    /// Whether the program has reached the goal without any mistake.
    #[must_use]
    pub fn passed(&self) -> bool {
        self.missed.is_empty() && self.violations.is_empty() && self.mistake().is_none()
    }

    /// The first mistake in the program.
    #[must_use]
    pub fn mistake(&self) -> Option<&ConsoleLine> {
        self.console.iter().find(|line| line.is_mistake)
    }
}

//! The stages in which a Raft grows. Each is a scenario in `scenarios/own/`, whose first line says what to reach. The comment above an `expect` line says it
//! in plain words.

use raft_hunt::{Standard, Theme};
use raft_scenario::{Expect, Expected, Program, Scenario};
use raft_trace::StepRule;

/// Each stage: its section of the paper or the thesis, and its scenario.
#[rustfmt::skip] // a table: one row, one stage
const SCENARIOS: [(&str, &str); 14] = [
    ("§5.2", include_str!("../../../../scenarios/own/01-elect.raft")),
    ("§5.2", include_str!("../../../../scenarios/own/02-stay.raft")),
    ("§5.2", include_str!("../../../../scenarios/own/03-one-vote.raft")),
    ("§5.1", include_str!("../../../../scenarios/own/04-give-way.raft")),
    ("§5.3", include_str!("../../../../scenarios/own/05-replicate.raft")),
    ("§5.3", include_str!("../../../../scenarios/own/06-commit.raft")),
    ("§5.4.1", include_str!("../../../../scenarios/own/07-up-to-date.raft")),
    ("§5.3", include_str!("../../../../scenarios/own/08-repair.raft")),
    ("Figure 2, State", include_str!("../../../../scenarios/own/09-power-failure.raft")),
    ("§5.4.2", include_str!("../../../../scenarios/own/10-figure-8.raft")),
    ("§5.3", include_str!("../../../../scenarios/own/11-fast-backup.raft")),
    ("§7", include_str!("../../../../scenarios/own/12-snapshots.raft")),
    ("§8", include_str!("../../../../scenarios/own/13-reads.raft")),
    ("thesis 4.1", include_str!("../../../../scenarios/own/14-members.raft")),
];

/// Runs that a random search seldom finds, with their stages. They have no goals, because a correct program may refuse what happens in them.
const TRAPS: [(usize, &str); 6] = [
    (10, include_str!("traps/long-backlog.raft")),
    (12, include_str!("traps/late-snapshot.raft")),
    (13, include_str!("traps/old-refusal.raft")),
    (14, include_str!("traps/leaving-leader-reads.raft")),
    (14, include_str!("traps/lost-change-in-snapshot.raft")),
    (14, include_str!("traps/member-returns.raft")),
];

/// From this stage on, a program saves its state itself. Before, the world does so after each call.
pub const SAVES_ITSELF: usize = 9;

/// The stage that teaches a step rule. All later stages judge by it too.
#[must_use]
pub const fn stage_of(rule: StepRule) -> usize {
    use StepRule::*;
    match rule {
        TermNeverFalls | LeaderHasVotes => 1,
        TimerRestarts => 2,
        VoteStands | VoteRemembered | VoteGranted => 3,
        LaterTerm | LaterTermInReply | OldRequest | CurrentTermSent | CandidateGivesWay => 4,
        OnlyLeaderLeads | LeaderSendsItsLog | EntryInPlace | EntriesAccepted => 5,
        MatchIndexConfirmed | CommitNeverFalls | CommitMajority => 6,
        VoteUpToDate | CandidateSaysLog | TimerRunsOn => 7,
        LogCheck | RemoveOnlyConflicts | LogAsSent | CommitWhatWasSent => 8,
        VoteSaved | EntriesSaved | OwnCopySaved => 9,
        CommitOwnTerm => 10,
        SnapshotKeeps | SnapshotReplaces => 12,
        ReadConfirmed | ReadCommitted => 13,
        OneChangeAtATime | OwnTermChange => 14,
    }
}

/// The random runs of each stage: how many, in percent of the number that is asked for, and what happens in them. The stages that bring new faults
/// have all runs. The last theme of a stage is in each of its runs.
#[rustfmt::skip] // a table: one row, one stage
const RANDOM_RUNS: [(u64, &[Theme]); 14] = {
    use Theme::*;
    [
        (0, &[]),
        (0, &[]),
        (40, &[Losses, Elections, OldMessages]),
        (20, &[Losses, Elections, OldMessages]),
        (5, &[Writes]),
        (15, &[Writes, Losses]),
        (40, &[Writes, Losses, Elections]),
        (100, &[Writes, Losses, Elections, OldMessages]),
        (40, &[Writes, Losses, Elections, OldMessages, PowerFailures]),
        (30, &[Writes, Losses, Elections, OldMessages, PowerFailures]),
        (10, &[Writes, Losses, Elections, OldMessages, PowerFailures]),
        (100, &[Writes, Losses, Elections, OldMessages, PowerFailures, Snapshots]),
        (100, &[Writes, Losses, Elections, OldMessages, PowerFailures, Snapshots, Reads]),
        (100, &[Writes, Losses, Elections, OldMessages, PowerFailures, Snapshots, Reads, Members]),
    ]
};

/// A stage with the program that it judges.
#[derive(Clone, Debug)]
pub struct Stage {
    /// From 1 on. A scenario of the user is stage 0.
    pub number: usize,
    /// What to reach, as a sentence.
    pub goal: &'static str,
    /// The section of the paper, such as `§5.2`. Stage 0 has none.
    pub section: Option<&'static str>,
    /// The run that shows whether the program has reached it.
    pub scenario: Scenario,
    /// The last stage whose step rules count.
    taught: usize,
}

/// All stages for this program.
///
/// # Panics
/// Never: a test parses the scenarios.
#[must_use]
pub fn stages(program: &Program) -> Vec<Stage> {
    let stage = |(number, (section, text)): (usize, (&'static str, &'static str))| {
        let program = Program {
            auto_save: number < SAVES_ITSELF,
            ..program.clone()
        };
        Stage {
            number,
            goal: text.lines().next().unwrap_or_default().trim_start_matches("# "),
            section: Some(section),
            scenario: Scenario {
                program: Some(program),
                ..Scenario::parse(text).expect("the scenario of a stage")
            },
            taught: number,
        }
    };
    (1..).zip(SCENARIOS).map(stage).collect()
}

impl Stage {
    /// Stage 0: this program in a scenario of the user, with all step rules.
    ///
    /// A run that a stage has saved has only the rules of that stage. It has the title of the stage, and the program that failed.
    #[must_use]
    pub fn of_user(mut scenario: Scenario, program: &Program) -> Stage {
        let title = format!("\ntitle {}\n", scenario.title);
        let titled = (1..).zip(SCENARIOS).find(|(_, (_, text))| text.contains(&title));
        let failed = scenario.program.take();
        let saved_by = titled.filter(|_| failed.is_some()).map(|(number, _)| number);
        // A saved run expects the violation that the program should now avoid.
        scenario
            .expects
            .retain(|expect| !matches!(expect.what, Expected::Violation(_)));
        scenario.program = Some(Program {
            auto_save: failed.is_some_and(|failed| failed.auto_save),
            ..program.clone()
        });
        Stage {
            number: 0,
            goal: "The run should break no rule, and do what the scenario expects.",
            section: None,
            scenario,
            taught: saved_by.unwrap_or(SCENARIOS.len()),
        }
    }

    /// For a run of the user that has fewer step rules than usual: the stage that has saved it.
    #[must_use]
    pub fn saved_by(&self) -> Option<usize> {
        (self.number == 0 && self.taught < SCENARIOS.len()).then_some(self.taught)
    }

    /// The step rules that the stages up to this one have taught.
    pub(super) fn standard(&self) -> Standard {
        let is_taught = |rule: &StepRule| stage_of(*rule) <= self.taught;
        Standard::of(StepRule::ALL.iter().copied().filter(is_taught))
    }

    /// The traps of this stage, with its program.
    pub(super) fn traps(&self) -> impl Iterator<Item = Scenario> {
        let own = TRAPS.iter().filter(|(stage, _)| *stage == self.number);
        own.map(|(_, text)| Scenario {
            program: self.scenario.program.clone(),
            ..Scenario::parse(text).expect("the scenario of a trap")
        })
    }

    fn random_runs(&self) -> (u64, &'static [Theme]) {
        let place = self.number.checked_sub(1);
        place.map_or((0, &[]), |place| RANDOM_RUNS[place])
    }

    pub(super) fn themes(&self) -> &'static [Theme] {
        self.random_runs().1
    }

    /// How many random runs this stage has, if the largest stages have this many.
    #[must_use]
    pub fn runs(&self, most: u64) -> u64 {
        (most * self.random_runs().0).div_ceil(100)
    }

    /// What an `expect` line of the stage's scenario waits for, in plain words.
    #[must_use]
    pub fn wish(&self, expect: &Expect) -> Option<&'static str> {
        let (_, text) = SCENARIOS.get(self.number.checked_sub(1)?)?;
        let (above, _) = text.split_once(&format!("\nexpect {expect}\n"))?;
        above.lines().last()?.strip_prefix("# ")
    }
}

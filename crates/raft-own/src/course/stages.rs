//! The stages in which a Raft grows. Each is a scenario in `scenarios/own/`, whose first line says what to reach. The comment above an `expect` line says it
//! in plain words.

use raft_hunt::{Standard, Theme};
use raft_scenario::{Expect, Program, Scenario};
use raft_trace::StepRule;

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

/// The stage that teaches a step rule. All later stages judge by it too.
#[must_use]
pub const fn stage_of(rule: StepRule) -> usize {
    use StepRule::*;
    match rule {
        TermNeverFalls | LeaderHasVotes => 1,
        TimerRestarts => 2,
        VoteStands | VoteRemembered | VoteGranted => 3,
        LaterTerm | LaterTermInReply | OldRequest | CurrentTermSent | CandidateGivesWay => 4,
        OnlyLeaderLeads | LeaderSendsItsLog | EntriesAccepted => 5,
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

/// What happens in the random runs of a stage. The last theme is in each of its runs.
fn themes(stage: usize) -> &'static [Theme] {
    use Theme::*;
    const ALL: [Theme; 8] = [
        Writes,
        Losses,
        Elections,
        OldMessages,
        PowerFailures,
        Snapshots,
        Reads,
        Members,
    ];
    match stage {
        ..=2 => &[],
        3 | 4 => &[Losses, Elections, OldMessages],
        5..=9 => &ALL[..stage - 4],
        10 | 11 => &ALL[..5],
        _ => &ALL[..stage - 6],
    }
}

/// How many random runs each stage has, in percent of the number that is asked for. The stages that bring new faults have all of them.
const SHARES: [u64; 14] = [0, 0, 40, 20, 5, 15, 40, 100, 40, 30, 10, 100, 100, 100];

/// A stage with the program that it judges.
#[derive(Clone, Debug)]
pub struct Stage {
    /// From 1 on. A scenario of the user is stage 0.
    pub number: usize,
    /// What to reach, with the section of the paper.
    pub goal: &'static str,
    /// The run that shows whether the program has reached it.
    pub scenario: Scenario,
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
    /// The step rules that the stages up to this one have taught. A scenario of the user has all of them, unless a stage has saved it.
    pub(super) fn standard(&self) -> Standard {
        let title = format!("\ntitle {}\n", self.scenario.title);
        let last = SCENARIOS.iter().position(|text| text.contains(&title));
        let is_taught = |rule: &StepRule| last.is_none_or(|place| stage_of(*rule) <= place + 1);
        Standard::of(StepRule::ALL.iter().copied().filter(is_taught))
    }

    pub(super) fn themes(&self) -> &'static [Theme] {
        themes(self.number)
    }

    /// How many random runs this stage has, if the largest stages have this many.
    pub(super) fn runs(&self, most: u64) -> u64 {
        let share = self.number.checked_sub(1).map_or(0, |place| SHARES[place]);
        (most * share).div_ceil(100)
    }

    /// What an `expect` line of the stage's scenario waits for, in plain words.
    #[must_use]
    pub fn wish(&self, expect: &Expect) -> Option<&'static str> {
        let text = SCENARIOS.get(self.number.checked_sub(1)?)?;
        let (above, _) = text.split_once(&format!("\nexpect {expect}\n"))?;
        above.lines().last()?.strip_prefix("# ")
    }
}

//! Looks for a short run in which a program of the user breaks a rule of Raft.

use super::Stage;
use raft_core::Rule;
use raft_hunt::{Trial, commands, shrink, try_around, try_program};
use raft_scenario::Scenario;
use raft_trace::Property;

/// Faults that break a program without one of these rules, and the properties that such a program violates. Each with the stage that asks for them.
const AIMS: [(usize, &[Rule], &[Property]); 8] = [
    (
        3,
        &[
            Rule::OneVote,
            Rule::ElectionMajority,
            Rule::VotesOfThisTerm,
            Rule::CountVotersOnce,
        ],
        &[Property::ElectionSafety, Property::OneVotePerTerm],
    ),
    (
        7,
        &[Rule::UpToDateVote, Rule::TermBeforeIndex],
        &[Property::LeaderCompleteness],
    ),
    (
        8,
        &[
            Rule::TruncateOnConflict,
            Rule::LogCheck,
            Rule::StaleAppend,
            Rule::StaleAck,
            Rule::AckWhatWasSent,
            Rule::CommitWhatWasSent,
        ],
        &[
            Property::MonotonicCommit,
            Property::LogMatching,
            Property::StateMachineSafety,
            Property::LeaderAppendOnly,
        ],
    ),
    (
        9,
        &[Rule::DurableVote, Rule::SyncedAck],
        &[
            Property::Durability,
            Property::QuorumDurability,
            Property::MonotonicTerm,
        ],
    ),
    (
        10,
        &[Rule::CommitMajority, Rule::CommitAfterCheck],
        &[Property::LeaderCompleteness],
    ),
    (12, &[Rule::DropWhatConflicts, Rule::KeepWhatFollows], &[]),
    (
        13,
        &[Rule::OwnTermRead, Rule::ReadRound],
        &[Property::ReadFreshness, Property::Linearizability],
    ),
    (
        14,
        &[
            Rule::OneChangeAtATime,
            Rule::OwnTermChange,
            Rule::RollBackConfiguration,
        ],
        &[Property::ConfigurationOverlap],
    ),
];

/// How many worlds of each kind are tried if a rule is broken already, and only a shorter run is wanted.
const WORLDS_TO_SHORTEN: u64 = 25;
/// The scenario of a stage is about so many times as long as a small world, so fewer of its kind are tried.
const LONGER: u64 = 10;

/// A search that the caller continues piece by piece.
#[derive(Debug)]
pub(super) struct ProgramHunt {
    /// That of the stage, with the program.
    scenario: Scenario,
    aims: Vec<Rule>,
    properties: Vec<Property>,
    /// Whether a mistake in the program is a result as well.
    wants_mistakes: bool,
    steps: u64,
    pub(super) worlds: u64,
    /// So many worlds are small ones with aimed faults. The rest varies the scenario.
    aimed: u64,
    most: u64,
}

impl ProgramHunt {
    /// A search with the faults that matter to a stage, for violations that a program must have learned to avoid by then. It tries at most this
    /// many worlds for each kind of fault, and then some around the scenario of the stage.
    pub(super) fn new(stage: &Stage, each: u64) -> ProgramHunt {
        let until = AIMS.iter().filter(|(since, ..)| *since <= stage.number);
        let properties: Vec<Property> = until.flat_map(|(.., properties)| *properties).copied().collect();
        let aims = AIMS.iter().filter(|(since, ..)| *since == stage.number);
        let aims: Vec<Rule> = aims.flat_map(|(_, rules, _)| *rules).copied().collect();
        let aimed = each * aims.len() as u64;
        let around = if properties.is_empty() { 0 } else { each / LONGER };
        ProgramHunt {
            scenario: Scenario {
                expects: Vec::new(),
                ..stage.scenario.clone()
            },
            aims,
            properties,
            wants_mistakes: true,
            steps: 0,
            worlds: 0,
            aimed,
            most: aimed + around,
        }
    }

    /// Continues for about this many steps of the simulation, or until it has a run in which the program fails.
    pub(super) fn advance(&mut self, steps: u64) -> Option<Scenario> {
        let until = self.steps.saturating_add(steps);
        while self.steps < until && !self.is_exhausted() {
            if let Some(found) = self.try_next() {
                return Some(found);
            }
        }
        None
    }

    pub(super) fn is_exhausted(&self) -> bool {
        self.worlds >= self.most
    }

    fn try_next(&mut self) -> Option<Scenario> {
        let kinds = self.aims.len() as u64;
        let tried = match &self.scenario.program {
            Some(program) if self.worlds < self.aimed => {
                let rule = self.aims[(self.worlds % kinds) as usize];
                try_program(program, rule, 1 + self.worlds / kinds)
            }
            _ => try_around(&self.scenario, 1 + self.worlds.saturating_sub(self.aimed)),
        };
        self.worlds += 1;
        self.steps += tried.steps;
        let scenario = tried.scenario?;
        let mut trial = Trial::new(&scenario, None);
        trial.run_until(scenario.ends_at());
        if trial.world().console().iter().any(|line| line.is_mistake) {
            return self.wants_mistakes.then_some(scenario);
        }
        let property = trial.violations().first()?.property();
        let shrunk = self
            .properties
            .contains(&property)
            .then(|| shrink(&scenario, property))??;
        Some(shrunk.scenario)
    }
}

/// The shortest run that is found for a property which the scenario of a stage violates: a small world, or a part of that scenario.
pub(super) fn shortest(stage: &Stage, property: Property) -> Option<Scenario> {
    let mut hunt = ProgramHunt::new(stage, WORLDS_TO_SHORTEN);
    (hunt.properties, hunt.wants_mistakes, hunt.most) = (vec![property], false, hunt.aimed);
    let part = shrink(&stage.scenario, property).map(|shrunk| shrunk.scenario);
    hunt.advance(u64::MAX)
        .into_iter()
        .chain(part)
        .min_by_key(commands)
}

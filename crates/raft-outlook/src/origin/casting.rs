//! Looks for the servers that lead and vote in each term of a draft.
//!
//! Within a draft, the past of one server does not depend on the others. Only two demands tie them together: each term needs a server with
//! the leader's log, and a majority whose logs are not more up to date. The search takes the demand that has the fewest choices, and narrows
//! one server's past to meet it.

use super::draft::Draft;
use super::tree::{EMPTY_LOG, LogSet, Tree, Turn, not_above};
use crate::question::{LogsQuestion, row};
use crate::reign::Reign;
use raft_core::NodeId;
use raft_trace::majority_of;
use std::cmp::Reverse;

/// The budget of steps for one draft.
const STEPS: u64 = 400_000;

/// What it costs to propose a draft and to prepare its search.
const SETUP: u64 = 100;

/// What the search has found out about a draft.
pub(super) enum Cast {
    /// The draft is finished, and can happen like this.
    Story(Vec<Reign>),
    /// The draft has open terms. Its other terms can happen.
    Possible,
    Impossible,
    Undecided,
}

/// Searches, and adds its steps to `steps`.
pub(super) fn cast(question: &LogsQuestion, draft: &Draft, steps: &mut u64) -> Cast {
    let Some(tree) = Tree::new(draft, question.servers().map(|server| question.end(server))) else {
        *steps += STEPS;
        return Cast::Undecided;
    };
    let mut casting = Casting {
        question,
        draft,
        turns: draft.slots.iter().map(|slot| tree.turn(slot)).collect(),
        voters: question.voters().collect(),
        tree,
        steps: SETUP,
    };
    let pasts: Option<Vec<Past>> = question
        .servers()
        .map(|server| casting.any_past(server))
        .collect();
    let found = pasts.and_then(|pasts| casting.meet_demands(pasts));
    *steps += casting.steps;
    match found {
        Some(pasts) if draft.is_finished() => Cast::Story(casting.story(&pasts)),
        Some(_) => Cast::Possible,
        None if casting.steps < STEPS => Cast::Impossible,
        None => Cast::Undecided,
    }
}

/// The logs that one server can have before each turn, and after the last one. Each of them is part of some way from the empty log to the
/// log of the question.
type Past = Vec<LogSet>;

/// What a turn still needs.
struct Demand {
    turn: usize,
    part: Part,
    /// The logs that a server must have for it, before and after the turn.
    before: LogSet,
    after: LogSet,
    /// How many more servers it needs.
    missing: usize,
    /// How many servers have the choice to meet it.
    choices: usize,
}

impl Demand {
    fn is_met_by(&self, past: &Past) -> bool {
        past[self.turn] & !self.before == 0 && past[self.turn + 1] & !self.after == 0
    }

    fn is_choice_of(&self, past: &Past) -> bool {
        past[self.turn] & self.before != 0 && past[self.turn + 1] & self.after != 0 && !self.is_met_by(past)
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Part {
    Lead,
    Vote,
}

struct Casting<'a> {
    question: &'a LogsQuestion,
    draft: &'a Draft,
    tree: Tree,
    turns: Vec<Turn>,
    voters: Vec<NodeId>,
    steps: u64,
}

impl Casting<'_> {
    /// All ways in which a server can come to its log.
    fn any_past(&mut self, server: NodeId) -> Option<Past> {
        let existing = self.draft.slots.iter().map(|slot| self.tree.before(slot.term()));
        let mut past: Past = existing.chain([self.goal(server)]).collect();
        past[0] &= EMPTY_LOG;
        self.narrow(&mut past).then_some(past)
    }

    /// Removes the logs that are part of no way. Returns whether a way is left.
    fn narrow(&mut self, past: &mut Past) -> bool {
        self.steps += past.len() as u64;
        for (at, turn) in self.turns.iter().enumerate() {
            past[at + 1] &= self.tree.after(*turn, past[at]);
        }
        for (at, turn) in self.turns.iter().enumerate().rev() {
            past[at] &= self.tree.before_turn(*turn, past[at + 1]);
        }
        !past.contains(&0)
    }

    /// Narrows the pasts until every demand is met, whichever way each server takes.
    fn meet_demands(&mut self, mut pasts: Vec<Past>) -> Option<Vec<Past>> {
        while self.steps < STEPS {
            self.steps += (self.turns.len() * self.voters.len()) as u64;
            let Some(demand) = self.hardest_demand(&pasts) else {
                return Some(pasts);
            };
            let spare = demand.choices.checked_sub(demand.missing)?;
            let choices = self.natural_choices(&demand, &pasts);
            if spare > 0 {
                return self.try_each(&demand, &choices, pasts);
            }
            for server in choices {
                self.assign(&demand, &mut pasts[row(server)]);
            }
        }
        None
    }

    /// Tries each choice as the first one that meets the demand.
    fn try_each(&mut self, demand: &Demand, choices: &[NodeId], mut pasts: Vec<Past>) -> Option<Vec<Past>> {
        let mut tried: Vec<Past> = Vec::new();
        for &server in &choices[..=choices.len() - demand.missing] {
            // Servers with the same past can change places.
            if !tried.contains(&pasts[row(server)]) {
                tried.push(pasts[row(server)].clone());
                let mut chosen = pasts.clone();
                self.assign(demand, &mut chosen[row(server)]);
                if let Some(found) = self.meet_demands(chosen) {
                    return Some(found);
                }
            }
            if demand.part == Part::Vote {
                let past = &mut pasts[row(server)];
                past[demand.turn] &= !demand.before;
                self.narrow(past);
            }
        }
        None
    }

    fn assign(&mut self, demand: &Demand, past: &mut Past) {
        past[demand.turn] &= demand.before;
        past[demand.turn + 1] &= demand.after;
        self.narrow(past);
    }

    /// A demand that cannot be met, or leaves no choice. Otherwise leaders come before votes.
    fn hardest_demand(&self, pasts: &[Past]) -> Option<Demand> {
        let parts = (0..self.turns.len()).flat_map(|turn| [(turn, Part::Lead), (turn, Part::Vote)]);
        let demands = parts.filter_map(|(turn, part)| self.demand(turn, part, pasts));
        demands.min_by_key(|demand| {
            let spare = demand.choices as isize - demand.missing as isize;
            (spare.min(1), demand.part, spare)
        })
    }

    /// `None` if it is met.
    fn demand(&self, turn: usize, part: Part, pasts: &[Past]) -> Option<Demand> {
        let (before, after, missing) = match (self.turns[turn], part) {
            (Turn::Led { base, tip, .. }, Part::Lead) => (base, tip, 1),
            (Turn::Led { base, .. }, Part::Vote) => {
                (not_above(base), LogSet::MAX, majority_of(self.voters.len()))
            }
            (Turn::Open, _) => return None,
        };
        let mut demand = Demand {
            turn,
            part,
            before,
            after,
            missing,
            choices: 0,
        };
        for past in self.voters.iter().map(|server| &pasts[row(*server)]) {
            demand.missing = demand.missing.saturating_sub(demand.is_met_by(past).into());
            demand.choices += usize::from(demand.is_choice_of(past));
        }
        (demand.missing > 0).then_some(demand)
    }

    /// The servers that have the choice to meet a demand, the most natural first.
    fn natural_choices(&self, demand: &Demand, pasts: &[Past]) -> Vec<NodeId> {
        let mut choices = self.voters.clone();
        choices.retain(|server| demand.is_choice_of(&pasts[row(*server)]));
        // The natural voter would not have a later entry yet anyway.
        let earlier = self.tree.before(self.draft.slots[demand.turn].term());
        let at_most = |server| self.tree.beginnings(self.goal(server)) & earlier;
        match demand.part {
            Part::Lead => choices.sort_by_key(|&server| self.oddness(server, demand.after)),
            Part::Vote => choices.sort_by_key(|&server| (at_most(server), Reverse(server))),
        }
        choices
    }

    /// The natural leader keeps the most of the log with which it ends its term.
    fn oddness(&self, leader: NodeId, tip: LogSet) -> Reverse<LogSet> {
        Reverse(self.tree.beginnings(self.goal(leader)) & self.tree.beginnings(tip))
    }

    /// The server's log in the question.
    fn goal(&self, server: NodeId) -> LogSet {
        self.tree.log(self.question.end(server))
    }

    /// The story in which each server gets its entries as early as it can, and no others unless it must.
    fn story(&self, pasts: &[Past]) -> Vec<Reign> {
        let mut logs = vec![EMPTY_LOG; pasts.len()];
        let mut now = LogsQuestion {
            logs: vec![Vec::new(); pasts.len()],
            ..self.question.clone()
        };
        let mut reigns = Vec::new();
        for (turn, tenure) in self.draft.tenures().enumerate() {
            let before = logs.clone();
            for (server, log) in self.question.servers().zip(&mut logs) {
                let possible = self.tree.after(self.turns[turn], *log) & pasts[row(server)][turn + 1];
                *log = match (possible & self.tree.beginnings(self.goal(server))).checked_ilog2() {
                    Some(longest) => 1 << longest,
                    None if possible & *log != 0 => *log,
                    None => 1 << possible.trailing_zeros(),
                };
            }
            let (base, tip) = (self.tree.log(tenure.base), self.tree.log(tenure.tip()));
            let can_lead = |server: &NodeId| before[row(*server)] == base && logs[row(*server)] == tip;
            let leaders = self.question.voters().filter(can_lead);
            let leader = leaders
                .min_by_key(|server| self.oddness(*server, tip))
                .expect("every demand is met");
            let logs = logs.iter().map(|log| self.tree.terms(*log)).collect();
            reigns.push(now.reign(tenure.term, leader, logs));
        }
        reigns
    }
}

//! The search: it visits every reachable state once, depth first or breadth first.

use crate::bounds::Bounds;
use crate::describe;
use crate::model::{Model, Transition};
use crate::properties::Violated;
use crate::state::ModelState;
use crate::tables::VisitedSet;
use raft_core::NodeId;

/// The order in which a search visits states.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchOrder {
    /// Visits the state that was found last. This needs the least memory, but reports a violation without the steps that lead to it.
    DepthFirst,
    /// Visits the state that was found first. The search keeps every state and its predecessor, so it reports a violation with a shortest
    /// sequence of steps that leads to it.
    BreadthFirst,
}

/// How much a search has covered.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// The number of distinct states. With symmetry reduction, all permutations of a state count as one.
    pub states: u64,
    /// The number of steps between states, including steps to states that were visited before.
    pub transitions: u64,
    /// The number of states from which no step is possible.
    pub terminal: u64,
    /// The largest number of states that waited for their visit at once.
    pub max_waiting: u64,
    /// The number of distinct states of a single server with its disk.
    pub servers: u32,
    /// The number of distinct steps of a single server, which is how often the core was called.
    pub server_steps: u32,
    /// The size of the table of visited states, in bytes.
    pub table_bytes: u64,
}

/// A sequence of steps that ends in a violation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counterexample {
    /// What the last step violated.
    pub violated: Violated,
    /// A shortest such sequence, one line per step. Empty after a depth-first search.
    pub steps: Vec<String>,
}

/// A search in progress.
pub struct ModelChecker {
    model: Model,
    visited: VisitedSet,
    order: SearchOrder,
    /// Depth first: the states to visit. Breadth first: every state found so far, of which those from `next` on are still to visit.
    states: Vec<ModelState>,
    /// Breadth first: the number of the state from which each state was reached. The first state is its own predecessor.
    predecessors: Vec<u32>,
    next: usize,
    counts: Counts,
    counterexample: Option<Counterexample>,
}

impl ModelChecker {
    /// A search that has found only the initial state.
    ///
    /// # Panics
    /// When the bounds exceed what a state can hold.
    #[must_use]
    pub fn new(bounds: Bounds, order: SearchOrder) -> ModelChecker {
        let mut model = Model::new(bounds);
        let initial = model.initial_state();
        let initial = model.canonical(&initial);
        let mut visited = VisitedSet::new();
        visited.insert(initial.hash());
        ModelChecker {
            model,
            visited,
            order,
            states: vec![initial],
            predecessors: vec![0],
            next: 0,
            counts: Counts::default(),
            counterexample: None,
        }
    }

    /// Visits at most `states` more states. Returns false when the search is over: every state was visited, or one step violated a
    /// property.
    pub fn run(&mut self, states: u64) -> bool {
        let mut steps = Vec::new();
        for _ in 0..states {
            let Some((number, state)) = self.take() else {
                return false;
            };
            steps.clear();
            self.model.steps_from(&state, &mut steps);
            self.counts.terminal += u64::from(steps.is_empty());
            self.counts.transitions += steps.len() as u64;
            for step in &steps {
                if let Some(violated) = step.violated {
                    let steps = self.steps_to(number, violated);
                    self.counterexample = Some(Counterexample { violated, steps });
                    return false;
                }
                let next = self.model.canonical(&step.state);
                if self.visited.insert(next.hash()) {
                    self.states.push(next);
                    if self.order == SearchOrder::BreadthFirst {
                        self.predecessors.push(number);
                    }
                }
            }
            let waiting = (self.states.len() - self.next) as u64;
            self.counts.max_waiting = self.counts.max_waiting.max(waiting);
        }
        true
    }

    /// Runs until the search is over.
    pub fn finish(&mut self) {
        while self.run(u64::MAX) {}
    }

    /// How much the search has covered so far.
    #[must_use]
    pub fn counts(&self) -> Counts {
        Counts {
            states: self.visited.len(),
            servers: self.model.server_count(),
            server_steps: self.model.server_step_count(),
            table_bytes: self.visited.bytes(),
            ..self.counts
        }
    }

    /// The violation that ended the search.
    #[must_use]
    pub fn counterexample(&self) -> Option<&Counterexample> {
        self.counterexample.as_ref()
    }

    /// The next state to visit and, breadth first, its number.
    fn take(&mut self) -> Option<(u32, ModelState)> {
        match self.order {
            SearchOrder::DepthFirst => Some((0, self.states.pop()?)),
            SearchOrder::BreadthFirst => {
                let state = *self.states.get(self.next)?;
                let number =
                    u32::try_from(self.next).expect("a breadth-first search has fewer than 2^32 states");
                self.next += 1;
                Some((number, state))
            }
        }
    }

    /// The steps from the initial state to the state with this number, and one more that violates the property. The search keeps only the
    /// smallest permutation of each state, so server ids would change from one state to the next. This replays the steps from the
    /// initial state, where every server keeps its id.
    fn steps_to(&mut self, number: u32, violated: Violated) -> Vec<String> {
        if self.order == SearchOrder::DepthFirst {
            return Vec::new();
        }
        let mut path = vec![number];
        while let Some(number) = path.last().filter(|n| **n != 0) {
            path.push(self.predecessors[*number as usize]);
        }
        let mut lines = Vec::new();
        let mut state = self.model.initial_state();
        let mut steps = Vec::new();
        for number in path.into_iter().rev().skip(1) {
            let next = self.states[number as usize];
            steps.clear();
            self.model.steps_from(&state, &mut steps);
            let step = steps.iter().find(|s| self.model.canonical(&s.state) == next);
            let step = step.expect("the search has taken this step");
            lines.push(self.describe(step));
            state = step.state;
        }
        steps.clear();
        self.model.steps_from(&state, &mut steps);
        let step = steps.iter().find(|s| s.violated == Some(violated));
        lines.extend(step.map(|step| self.describe(step)));
        lines
    }

    fn describe(&self, step: &Transition) -> String {
        let server = NodeId(u32::from(step.place) + 1);
        describe::step(step.kind, server, self.model.event(step.event))
    }
}

#[cfg(test)]
mod tests {
    use super::{Bounds, ModelChecker, SearchOrder};
    use std::collections::BTreeSet;

    /// All permutations of the states that a search with symmetry reduction finds are as many as the states that a search without it
    /// finds.
    #[test]
    fn each_state_stands_for_all_its_permutations() {
        let bounds = Bounds {
            max_term: 1,
            messages: 2,
            ..Bounds::rough()
        };
        let without_symmetry = Bounds {
            symmetry: false,
            ..bounds.clone()
        };
        let mut without_symmetry = ModelChecker::new(without_symmetry, SearchOrder::DepthFirst);
        without_symmetry.finish();

        let mut search = ModelChecker::new(bounds, SearchOrder::BreadthFirst);
        search.finish();
        let model = &search.model;
        let images = search.states.iter().map(|state| {
            let images: BTreeSet<_> = model.permutations_of(state).collect();
            assert!(images.iter().all(|image| model.canonical(image) == *state));
            images.len() as u64
        });
        assert_eq!(images.sum::<u64>(), without_symmetry.counts().states);
    }
}

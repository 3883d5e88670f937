//! Repeats one step of a server on a copy of its Raft, so that the core itself says what it decides.

use raft_core::{Configuration, Input, Message, Note, Output, Raft, Rule};
use raft_sim::RaftStep;

/// A step and its results.
pub(crate) struct ReplayedStep<'a> {
    pub(super) step: &'a RaftStep,
    pub(super) after: Raft,
    pub(super) outputs: Vec<Output>,
}

impl<'a> ReplayedStep<'a> {
    /// Repeats the step as it was, or with more rules switched on.
    pub(crate) fn new(step: &'a RaftStep, with: &[Rule]) -> ReplayedStep<'a> {
        let (mut after, mut outputs) = (step.before.clone(), Vec::new());
        for &rule in with {
            let mut config = after.config().clone();
            config.rules = config.rules.with(rule);
            after.step(step.now, Input::Configure(config), &mut outputs);
        }
        after.step(step.now, step.input.clone(), &mut outputs);
        ReplayedStep { step, after, outputs }
    }

    pub(super) fn notes(&self) -> impl Iterator<Item = &Note> {
        self.outputs.iter().filter_map(|output| match output {
            Output::Note(note) => Some(note),
            _ => None,
        })
    }

    /// The reply to a request, whether it leaves at once or waits for the disk.
    pub(crate) fn reply_to(&self, request: &Message) -> Option<&Message> {
        for output in &self.outputs {
            if let Output::Send(reply) | Output::SendWhenDurable(reply) = output
                && reply.body.is_reply()
                && !request.body.is_reply()
                && reply.to == request.from
            {
                return Some(reply);
            }
        }
        None
    }

    /// The configuration by which a candidate or leader counts in this step. It may switch to one that was already due. A switch to
    /// any later one is a result of the count.
    pub(super) fn configuration(&self) -> &Configuration {
        let before = &self.step.before;
        let due = if before.config().rules.enforces(Rule::EffectiveWhenAppended) {
            before.log().last_index()
        } else {
            before.commit_index()
        };
        for note in self.notes() {
            if let Note::ConfigurationChanged { index, configuration } = note
                && *index <= due
            {
                return configuration;
            }
        }
        before.configuration()
    }
}

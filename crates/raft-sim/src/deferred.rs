//! Follows the commands whose effect comes later, to find those for which it never comes.

use crate::client::Client;
use raft_scenario::{Command, NoEffect};
use raft_trace::{ClientId, Event, Handling, MessageId, Plan, TraceEvent};

/// Commands are known by their position in the script.
#[derive(Clone, Debug, Default)]
pub(crate) struct Deferred {
    /// The plans that wait for a message, oldest first.
    plans: Vec<(u32, Plan)>,
    /// The messages that a command has delivered or duplicated, until they arrive.
    messages: Vec<(u32, MessageId)>,
    /// The queued operations, each with the number of its client's operations that must end first.
    operations: Vec<(u32, ClientId, u64)>,
    /// The loads whose client has begun nothing since.
    loads: Vec<(u32, ClientId)>,
    /// The commands that can no longer have an effect.
    failed: Vec<(u32, NoEffect)>,
}

impl Deferred {
    /// Starts to follow a command that has just caused these events. Call it after [`Deferred::observe`].
    pub(crate) fn add(&mut self, place: u32, command: &Command, events: &[TraceEvent], clients: &[Client]) {
        match (command, events.first().map(|first| &first.event)) {
            // Unlike the command, the event has a server in the place of `leader`.
            (&Command::Plan(plan), Some(&Event::Planned { from, to, .. })) => {
                self.plans.push((place, Plan { from, to, ..plan }));
            }
            (
                Command::Plan(_) | Command::Handle(..),
                Some(Event::Hastened { message } | Event::Duplicated { message, .. }),
            ) => {
                self.messages.push((place, *message));
            }
            (Command::Client { client, .. }, Some(Event::Queued { .. })) => {
                let ahead = clients[client.0 as usize - 1].pending_operations();
                self.operations.push((place, *client, ahead));
            }
            (Command::Client { .. }, None) => self.failed.push((place, NoEffect::NeverStarted)), // the queue is full
            (Command::Load { client, .. }, None | Some(Event::Queued { .. })) => {
                self.loads.push((place, *client));
            }
            _ => {}
        }
    }

    /// Adds the events of a step.
    #[inline]
    pub(crate) fn observe(&mut self, events: &[TraceEvent]) {
        if self.plans.len() + self.messages.len() + self.operations.len() + self.loads.len() > 0 {
            for event in events {
                self.follow(&event.event);
            }
        }
    }

    #[inline(never)]
    fn follow(&mut self, event: &Event) {
        match event {
            Event::Sent { message, packet, .. } => {
                if let Some(oldest) = self.plans.iter().position(|(_, plan)| plan.matches(packet)) {
                    let (place, plan) = self.plans.remove(oldest);
                    if matches!(plan.handling, Handling::Deliver | Handling::Duplicate) {
                        self.messages.push((place, *message));
                    }
                }
            }
            Event::Duplicated {
                message, original, ..
            } => {
                for (_, followed) in &mut self.messages {
                    if followed == original {
                        *followed = *message;
                    }
                }
            }
            Event::Delivered { message } | Event::Lost { message, .. } => {
                while let Some(at) = self.messages.iter().position(|(_, other)| other == message) {
                    let (place, _) = self.messages.remove(at);
                    if let Event::Lost { because, .. } = event {
                        self.failed.push((place, NoEffect::Lost(*because)));
                    }
                }
            }
            Event::Returned { client, .. } => self.operations.retain_mut(|(_, owner, ahead)| {
                *ahead -= u64::from(owner == client);
                *ahead > 0
            }),
            Event::Invoked { client, .. } => self.loads.retain(|(_, owner)| owner != client),
            _ => {}
        }
    }

    /// The commands that had no effect. Those that wait for their client count only if the run `is_over`.
    pub(crate) fn without_effect(&self, is_over: bool) -> Vec<(u32, NoEffect)> {
        let mut all = self.failed.clone();
        if is_over {
            for &(place, ..) in &self.operations {
                all.push((place, NoEffect::NeverStarted));
            }
            for &(place, _) in &self.loads {
                all.push((place, NoEffect::NeverStarted));
            }
        }
        all
    }
}

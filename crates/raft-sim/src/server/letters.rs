//! Puts the messages of a server into [letters](Letter), and records its [steps](Step). Programs need the first, and a referee needs both. Other
//! runs do without them.

use super::Server;
use crate::environment::Environment;
use raft_core::{Input, Message, Output};
use raft_trace::{Got, Letter, Packet, Seq, Step};
use std::sync::Arc;

impl Server {
    /// The letter with this input, if it is a message and the world uses letters.
    pub(super) fn letter_of(input: &Input, env: &mut Environment) -> Option<Arc<Letter>> {
        let Input::Message(message) = input else {
            return None;
        };
        // A snapshot that has waited for the state machine has lost its letter.
        let bare = || env.uses_letters.then(|| Arc::new(bare(message.clone(), Seq(0))));
        env.arrived.take().or_else(bare)
    }

    /// Keeps what belongs to the messages among these outputs until they leave. `own_fields` has an item for each message of a program.
    pub(super) fn enclose(
        &mut self,
        outputs: &[Output],
        received: Option<&Arc<Letter>>,
        own_fields: Vec<Option<Arc<str>>>,
    ) {
        let messages = outputs.iter().filter_map(|output| match output {
            Output::Send(message) | Output::SendWhenDurable(message) => Some(message),
            _ => None,
        });
        let mut own_fields = own_fields.into_iter();
        for message in messages {
            let answers =
                |letter: &&Arc<Letter>| message.body.is_reply() && letter.message.from == message.to;
            let (own_fields, request) = (own_fields.next().flatten(), received.filter(answers).cloned());
            if own_fields.is_some() || request.is_some() {
                self.unsent.push_back(Letter {
                    own_fields,
                    request,
                    ..bare(message.clone(), Seq(0))
                });
            }
        }
    }

    /// Gives a message to the network. Equal messages leave in the order in which they were made.
    pub(super) fn post(&mut self, packet: Packet, cause: Seq, env: &mut Environment) {
        let letter = match &packet {
            Packet::Raft { message } if env.uses_letters => {
                let place = self.unsent.iter().position(|letter| letter.message == *message);
                let kept = place.and_then(|place| self.unsent.remove(place));
                let sent = env.recorder.next;
                Some(Arc::new(Letter {
                    sent,
                    ..kept.unwrap_or_else(|| bare(message.clone(), sent))
                }))
            }
            _ => None,
        };
        env.send_with(packet, letter, cause);
    }

    /// Records the step that has led to these outputs. Call it only if the world records steps.
    pub(super) fn record_step(&self, got: Got, outputs: &[Output], cause: Seq, env: &mut Environment) {
        if let (Some(steps), Some(after)) = (&mut env.steps, self.process.memory()) {
            steps.push(Step {
                server: self.id,
                at: env.recorder.at,
                cause,
                got,
                outputs: outputs.to_vec(),
                after,
                is_sticky: env.settings.stickiness && self.engine().is_none(),
                is_program: self.engine().is_some(),
            });
        }
    }
}

/// What a server got with this input.
pub(super) fn got(input: &Input, letter: Option<Arc<Letter>>) -> Got {
    letter.map_or_else(|| Got::Input(input.clone()), Got::Letter)
}

fn bare(message: Message, sent: Seq) -> Letter {
    Letter {
        message,
        sent,
        own_fields: None,
        request: None,
    }
}

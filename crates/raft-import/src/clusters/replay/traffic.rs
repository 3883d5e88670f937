//! The lines about messages and about clients.

use super::{Cluster, id};
use crate::clusters::logs_from_lengths::correction;
use crate::clusters::messages::body;
use crate::lines::error::LineError;
use crate::lines::json::shown;
use crate::lines::line::{Service, TracedMessage};
use crate::lines::log_change::Change;
use raft_core::{Body, Entries, Message, Term, WriteId};
use raft_trace::Event;

impl Cluster<'_> {
    pub(super) fn send(&mut self, at: usize, traced: &TracedMessage) -> Result<(), LineError> {
        let (from, to) = (id(at), id(self.server(&traced.peer)?));
        let server = &self.servers[at];
        if let Some(change) = correction(traced, &server.log).filter(|_| self.logs_until.is_none()) {
            self.write(at, None, &change);
        }
        let agrees = traced
            .content
            .is_some_and(|content| !content.refused && content.term == self.servers[at].term);
        if agrees && traced.kind == "MsgVoteResp" {
            // The candidate counts this vote, whatever the voter remembers.
            self.vote(at, Some(Some(to)));
            self.write(at, None, &Change::none(&self.servers[at].log));
        }
        let server = &self.servers[at];
        let granted = traced
            .content
            .map_or(server.vote == Some(to), |content| !content.refused);
        let term = Term(traced.content.map_or(server.term, |content| content.term));
        let carried = traced
            .content
            .map(|content| self.lengths.carried(&content))
            .unwrap_or_default();
        // The world reads no message of a library, so its name proves nothing.
        let known = match self.context.is_simulated {
            true => None,
            false => body(traced, granted, Entries::from(&carried[..])),
        };
        if from != to {
            let (is_known, body) = (known.is_some(), known.unwrap_or(Body::TimeoutNow));
            let message = Message { from, to, term, body };
            let event = self
                .messages
                .send(message, traced, is_known, self.now, self.events.len());
            self.push(event);
        }
        Ok(())
    }

    pub(super) fn receive(&mut self, at: usize, traced: &TracedMessage) -> Result<(), LineError> {
        let from = id(self.server(&traced.peer)?);
        let found = match self.context.is_simulated {
            true => self.messages.receive_any_copy(from, id(at), traced),
            false => self.messages.receive(from, id(at), traced),
        };
        if let Some((message, place)) = found {
            if let Event::Sent { arrives, .. } = &mut self.events[place].2 {
                *arrives = self.now;
            }
            self.push(Event::Delivered { message });
        }
        Ok(())
    }

    pub(super) fn serve(&mut self, at: usize, service: &Service) -> Result<(), LineError> {
        let (server, seq, style) = (id(at), self.next_seq(), self.context.style);
        let words = match service {
            Service::Read(read) => {
                self.reads.begin(server, read);
                format!("gets read {}", shown(read))
            }
            Service::Answered(read, applied) => {
                self.reads.answer(server, read, style.index(*applied), seq)?;
                format!(
                    "answers read {} from its state at index {}",
                    shown(read),
                    style.index(*applied)
                )
            }
            Service::Acked(index) => {
                self.reads.acknowledge(style.index(*index), seq);
                format!("tells a client that entry {} is done", style.index(*index))
            }
        };
        self.services.insert(self.line, words);
        // The line changes nothing. This event gives it a place in the run.
        let through = WriteId(self.servers[at].writes);
        self.push(Event::Synced { server, through });
        Ok(())
    }
}

//! What a running server has truly been told, by other servers and by its disk.

use super::history::History;
use crate::{Got, Letter, Memory, Seq, Step};
use raft_core::{
    Body, Configuration, Durable, Index, Input, NodeId, Output, ReadId, ReadMode, SortedMap, Term, Timer,
    Write,
};
use std::collections::VecDeque;

#[derive(Clone, Debug)]
pub(super) struct Told {
    /// What each other server has answered to the requests of the current term.
    answers: SortedMap<NodeId, Answers>,
    /// Up to where it has confirmed the log of its term's leader. A restart does not change that.
    pub(super) accepted: Index,
    /// Whether it has heard from a leader since its last election timeout.
    pub(super) hears_leader: bool,
    /// The highest commit index that it has had.
    pub(super) committed: Index,
    /// The reads that wait for an answer.
    reads: VecDeque<Read>,
    /// The disk with all writes so far.
    pub(super) written: Durable,
    /// The disk with the writes that it has confirmed. A program needs none, because all that it does waits for its writes.
    synced: Durable,
    unsynced: VecDeque<Write>,
}

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Answers {
    pub(super) voted: bool,
    /// Its last vote that must not count, or else its refusal.
    pub(super) void_vote: Option<VoidVote>,
    /// Up to where it has confirmed that it has the leader's log.
    pub(super) confirmed: Index,
    /// The event that sent the latest request which it has answered.
    pub(super) asked: Seq,
}

/// A reply that a candidate must not count.
#[derive(Clone, Copy, Debug)]
pub(super) enum VoidVote {
    /// A vote of this earlier term.
    Old(Term),
    /// A vote that has come before.
    Repeated,
    Refused,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Read {
    id: ReadId,
    /// The event that brought it.
    pub(super) came: Seq,
    /// Whether a majority has answered requests that were sent after it came.
    pub(super) is_confirmed: bool,
}

impl Told {
    pub(super) fn new(disk: Durable) -> Told {
        Told {
            answers: SortedMap::default(),
            accepted: Index(0),
            hears_leader: false,
            committed: Index(0),
            reads: VecDeque::new(),
            written: disk.clone(),
            synced: disk,
            unsynced: VecDeque::new(),
        }
    }

    pub(super) fn answers(&self, server: NodeId) -> Answers {
        self.answers.get(&server).copied().unwrap_or_default()
    }

    pub(super) fn read(&self, id: ReadId) -> Option<&Read> {
        self.reads.iter().find(|read| read.id == id)
    }

    /// What is on disk for an effect that does not wait.
    pub(super) fn synced(&self, step: &Step) -> &Durable {
        if step.is_program {
            &self.written
        } else {
            &self.synced
        }
    }

    /// Takes in what a step got and what it wrote, before the step is judged.
    pub(super) fn hear(&mut self, step: &Step, before: &Memory, history: &History) {
        if step.after.term != before.term {
            self.answers.clear();
            self.accepted = Index(0);
        }
        match &step.got {
            Got::Letter(letter) => self.hear_reply(letter, step, history),
            Got::Input(Input::TimerFired(Timer::Election)) => self.hears_leader = false,
            // Leases and stale reads promise less.
            &Got::Input(Input::Read { id, mode }) if step.is_program || mode == ReadMode::ReadIndex => {
                let (came, is_confirmed) = (step.cause, false);
                self.reads.push_back(Read {
                    id,
                    came,
                    is_confirmed,
                });
            }
            Got::Input(Input::Synced(through)) => {
                let done = self
                    .unsynced
                    .iter()
                    .take_while(|write| write.id <= *through)
                    .count();
                self.unsynced
                    .drain(..done)
                    .for_each(|write| self.synced.apply(&write));
            }
            _ => {}
        }
        for output in &step.outputs {
            if let Output::Write(write) = output {
                self.written.apply(write);
                self.unsynced.extend((!step.is_program).then(|| write.clone()));
            }
        }
        // A majority that confirms a read confirms all before it. The members may change before the answer.
        for place in (0..self.reads.len()).rev() {
            let Read {
                came, is_confirmed, ..
            } = self.reads[place];
            if is_confirmed {
                break;
            }
            let has_answered = |id| id == step.server || self.answers(id).asked > came;
            let confirms = |state: &Memory| is_majority(&state.configuration, has_answered);
            self.reads[place].is_confirmed = confirms(before) || confirms(&step.after);
        }
    }

    fn hear_void_vote(&mut self, reply: &Letter, term: Term) {
        let (&Body::RequestVoteReply { granted }, Some(request)) = (&reply.message.body, &reply.request)
        else {
            return;
        };
        let mut answers = self.answers(reply.message.from);
        answers.void_vote = Some(match request.message.term {
            _ if !granted => answers.void_vote.unwrap_or(VoidVote::Refused),
            asked_in if asked_in < term => VoidVote::Old(asked_in),
            _ if answers.voted => VoidVote::Repeated,
            _ => return,
        });
        self.answers.insert(reply.message.from, answers);
    }

    fn hear_reply(&mut self, reply: &Letter, step: &Step, history: &History) {
        let term = step.after.term;
        self.hear_void_vote(reply, term);
        let is_current = |request: &&Letter| request.message.term == term;
        let Some(request) = reply.request.as_deref().filter(is_current) else {
            return;
        };
        if reply.message.term > term || history.misleads(reply, request) {
            return;
        }
        let mut answers = self.answers(reply.message.from);
        let confirmed = match (&request.message.body, &reply.message.body) {
            (Body::RequestVote { .. }, Body::RequestVoteReply { granted: true }) => {
                answers.voted = true;
                Index(0)
            }
            (Body::AppendEntries { .. }, &Body::AppendEntriesReply { success, index, .. }) => match success {
                true => index,
                false => Index(0),
            },
            (Body::InstallSnapshot { snapshot }, _) => snapshot.last_index,
            _ => return,
        };
        answers.confirmed = answers.confirmed.max(confirmed);
        answers.asked = answers.asked.max(request.sent);
        self.answers.insert(reply.message.from, answers);
    }

    /// Takes in the rest of a step, after it is judged. `accepted` is the index that its reply confirms.
    pub(super) fn finish(&mut self, step: &Step, accepted: Option<Index>, is_from_leader: bool) {
        self.accepted = self.accepted.max(accepted.unwrap_or_default());
        self.hears_leader |= is_from_leader;
        self.committed = self.committed.max(step.after.commit_index);
        for output in &step.outputs {
            if let Output::ReadReady { id, .. } | Output::ReadRefused { id, .. } = output
                && let Some(place) = self.reads.iter().position(|read| read.id == *id)
            {
                self.reads.remove(place);
            }
        }
    }
}

/// Whether the servers that `counts` accepts are a majority. In joint consensus, they must be one of the old and of the new voters.
pub(super) fn is_majority(members: &Configuration, counts: impl Fn(NodeId) -> bool) -> bool {
    let of = |voters: &[NodeId]| 2 * voters.iter().filter(|id| counts(**id)).count() > voters.len();
    of(&members.voters) && (!members.is_joint() || of(&members.outgoing))
}

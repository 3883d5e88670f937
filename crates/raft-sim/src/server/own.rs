//! A server that runs a Raft of the user. It turns what the program has changed into the outputs that the built-in Raft gives, in the same
//! order. So the trace, the checks and the diagrams are the same for both.

use super::Server;
use super::letters::got;
use super::process::Process;
use crate::environment::Environment;
use raft_core::{
    Append, Body, Configuration, Entry, HardState, Index, Input, Log, Message, NodeId, Note, Output, Payload,
    ProgressState, Role, Snapshot, Span, Term, Timer, Write, WriteId,
};
use raft_scenario::{Changes, Engine, Moment, NoChanges, OwnFields, Save};
use raft_trace::{Event, Got, Letter, Memory, Progress, Seq, ServerState};
use std::mem;
use std::rc::Rc;
use std::sync::Arc;

/// What runs the program, and the server while it is up.
#[derive(Clone, Debug)]
pub(crate) struct Own {
    pub(super) engine: Rc<dyn Engine>,
    pub(super) running: Option<Box<Running>>,
    /// They outlive a crash, like the disk.
    saved_fields: Rc<OwnFields>,
}

/// What the world knows about a running server.
#[derive(Clone, Debug)]
pub(super) struct Running {
    state: ProgramState,
    id: NodeId,
    election_timeout: Span,
    heartbeat: Span,
    role: Role,
    term: Term,
    voted_for: Option<NodeId>,
    leader: Option<NodeId>,
    votes: Vec<NodeId>,
    log: Log,
    commit_index: Index,
    /// `commitIndex` as the program has set it. The world waits for the disk of a single voter, and takes nothing back.
    own_commit_index: Index,
    progress: Vec<Progress>,
    configuration: Arc<Configuration>,
    /// The configuration before the log.
    initial: Arc<Configuration>,
    pub(super) snapshot: Option<Arc<Snapshot>>,
    saved: HardState,
    last_write: WriteId,
    /// The new end of the log that the program has not saved.
    kept: Option<Append>,
    /// The write with this candidate's vote for itself. The vote counts only when it is on disk.
    own_vote: Option<WriteId>,
    synced: WriteId,
    /// What the only member of a cluster commits as soon as its disk has it.
    waits: Option<Index>,
}

/// A state that the program keeps for this server.
#[derive(Debug)]
struct ProgramState {
    engine: Rc<dyn Engine>,
    number: u32,
}

impl Clone for ProgramState {
    fn clone(&self) -> ProgramState {
        ProgramState {
            engine: Rc::clone(&self.engine),
            number: self.engine.copy(self.number),
        }
    }
}

impl Drop for ProgramState {
    fn drop(&mut self) {
        self.engine.forget(self.number);
    }
}

impl Own {
    pub(super) fn new(engine: Rc<dyn Engine>) -> Own {
        Own {
            engine,
            running: None,
            saved_fields: Rc::default(),
        }
    }

    pub(super) fn log(&self) -> Option<&Log> {
        self.running.as_ref().map(|running| &running.log)
    }

    pub(super) fn take_kept(&mut self) -> Option<Append> {
        self.running.as_mut()?.kept.take()
    }

    pub(super) fn leader(&self) -> Option<NodeId> {
        self.running.as_ref()?.leader
    }

    pub(super) fn led_term(&self) -> Option<Term> {
        let running = self.running.as_ref()?;
        (running.role == Role::Leader).then_some(running.term)
    }
}

impl Server {
    pub(super) fn start_own(&mut self, cause: Seq, env: &mut Environment) {
        let Process::Own(own) = &mut self.process else {
            return;
        };
        let disk = self.disk.written();
        // The trace assumes these members until a server reports others.
        let first = Arc::new(Configuration::of(
            &(1..=env.voters).map(NodeId).collect::<Vec<_>>(),
        ));
        let initial = Arc::clone(
            disk.snapshot
                .as_ref()
                .map_or(&first, |snapshot| &snapshot.configuration),
        );
        let voters = initial.voters.iter().copied();
        let peers: Vec<NodeId> = voters.filter(|peer| *peer != self.id).collect();
        let at = env.recorder.at;
        let (number, changes) = own.engine.start(
            Moment { at, cause },
            self.id,
            env.servers,
            &peers,
            &disk,
            &own.saved_fields,
        );
        let mut running = Running {
            state: ProgramState {
                engine: Rc::clone(&own.engine),
                number,
            },
            id: self.id,
            election_timeout: *env.settings.election_timeout.of(self.id),
            heartbeat: Span::exactly(env.settings.heartbeat),
            role: Role::Follower,
            term: disk.hard_state.term,
            voted_for: disk.hard_state.voted_for,
            leader: None,
            votes: Vec::new(),
            commit_index: disk.log.base().0,
            own_commit_index: disk.log.base().0,
            log: disk.log,
            progress: Vec::new(),
            configuration: first,
            initial,
            snapshot: disk.snapshot,
            saved: disk.hard_state,
            last_write: WriteId(0),
            kept: None,
            own_vote: None,
            synced: WriteId(0),
            waits: None,
        };
        let mut outputs = mem::take(&mut env.outputs.0);
        running.follow_members(&mut outputs);
        outputs.extend(running.snapshot.clone().map(Output::Restore));
        let called = changes.map(|changes| running.follow(changes, None, &mut outputs));
        own.running = Some(Box::new(running));
        if env.steps.is_some() {
            self.record_step(Got::Start(self.disk.written()), &outputs, cause, env);
        }
        self.finish_own(called.err(), outputs, cause, env);
    }

    pub(super) fn step_own(&mut self, input: &Input, cause: Seq, env: &mut Environment) {
        let Process::Own(Own {
            running: Some(running),
            saved_fields,
            ..
        }) = &mut self.process
        else {
            return;
        };
        let mut outputs = mem::take(&mut env.outputs.0);
        let at = env.recorder.at;
        let letter = Server::letter_of(input, env);
        let called = running.step(
            Moment { at, cause },
            input,
            letter.as_deref(),
            saved_fields,
            &mut outputs,
        );
        let failure = called.map(|own_fields| {
            self.enclose(&outputs, letter.as_ref(), own_fields);
            // A program is not called when its disk has synced.
            if env.steps.is_some() && !matches!(input, Input::Synced(_)) {
                self.record_step(got(input, letter), &outputs, cause, env);
            }
        });
        self.finish_own(failure.err(), outputs, cause, env);
    }

    /// Carries out what the program wants. An error ends its process.
    fn finish_own(
        &mut self,
        failure: Option<NoChanges>,
        mut outputs: Vec<Output>,
        cause: Seq,
        env: &mut Environment,
    ) {
        if let Some(append) = self.process.take_kept() {
            // The log in memory changes after what is removed and written, and before what follows from it.
            let changes =
                |one: &Output| matches!(one, Output::Write(_) | Output::Note(Note::Truncated { .. }));
            let behind = outputs.iter().rposition(changes).map_or(0, |place| place + 1);
            let rest = outputs.split_off(behind);
            self.execute_all(mem::replace(&mut outputs, rest), cause, env);
            let server = self.id;
            if self.is_up() {
                env.record(cause, Event::Kept { server, append });
            }
        }
        if self.is_up() {
            self.execute_all(outputs, cause, env);
        }
        match failure {
            Some(NoChanges::Error) if self.is_up() => {
                let server = self.id;
                self.crash(env);
                env.record(cause, Event::Crashed { server });
            }
            Some(NoChanges::Refused(sentence)) => env.refusal = Some(sentence),
            _ => {}
        }
    }

    /// The settings changed. The timers of the next call follow them.
    pub(super) fn configure_own(&mut self, env: &Environment) {
        if let Process::Own(Own {
            running: Some(running),
            ..
        }) = &mut self.process
        {
            running.election_timeout = *env.settings.election_timeout.of(self.id);
            running.heartbeat = Span::exactly(env.settings.heartbeat);
        }
    }
}

impl Running {
    /// Returns the program's own fields of each message among the outputs.
    fn step(
        &mut self,
        now: Moment,
        input: &Input,
        letter: Option<&Letter>,
        saved_fields: &mut Rc<OwnFields>,
        out: &mut Vec<Output>,
    ) -> Result<Vec<Option<Arc<str>>>, NoChanges> {
        if let Input::Synced(write) = input {
            self.count_own_vote(*write, out);
            self.synced = *write;
            if let Some(through) = self.waits.take() {
                self.commit(through, out);
            }
            return Ok(Vec::new());
        }
        let ProgramState { engine, number } = &self.state;
        match engine.step(now, self.id, *number, &self.configuration.voters, input, letter) {
            Ok(mut changes) => {
                let own_fields = mem::take(&mut changes.own_fields);
                if let Some(save) = changes.save.as_mut().filter(|save| !save.own_fields.is_empty()) {
                    Rc::make_mut(saved_fields).extend(save.own_fields.drain(..));
                }
                self.follow(changes, Some(input), out);
                Ok(own_fields)
            }
            Err(NoChanges::Ignored) => {
                self.answer(Some(input), false, out);
                Ok(Vec::new())
            }
            Err(failure) => Err(failure),
        }
    }

    fn count_own_vote(&mut self, synced: WriteId, out: &mut Vec<Output>) {
        if self.own_vote.take_if(|vote| *vote <= synced).is_some() {
            self.votes.insert(0, self.id);
            out.push(Output::Note(Note::VoteCounted { voter: self.id }));
        }
    }

    /// Turns the new state into outputs, in the order that [`Output`] describes.
    fn follow(&mut self, new: Changes, input: Option<&Input>, out: &mut Vec<Output>) {
        let wins = new.role == Role::Leader && self.role != Role::Leader;
        if wins {
            self.become_role(Role::Candidate, new.term, out);
        } else {
            self.become_role(new.role, new.term, out);
        }
        if new.voted_for != self.voted_for {
            self.voted_for = new.voted_for;
            out.extend(
                new.voted_for
                    .map(|candidate| Output::Note(Note::VoteGranted { candidate })),
            );
        }
        self.count_votes(&new, out);
        if wins {
            self.become_role(Role::Leader, new.term, out);
        }
        if new.role != Role::Leader && new.leader != self.leader {
            self.leader = new.leader;
            out.extend(
                new.leader
                    .map(|leader| Output::Note(Note::LeaderKnown { leader })),
            );
        }
        self.kept = match new.save {
            Some(_) => new.unsaved,
            None => new.log.clone(),
        };
        if let Some(snapshot) = new.save.as_ref().and_then(|save| save.snapshot.as_ref()) {
            self.initial = match input {
                Some(Input::Message(Message {
                    body: Body::InstallSnapshot { snapshot: sent },
                    ..
                })) => Arc::clone(&sent.configuration),
                _ => self.members_at(snapshot.last_index).1,
            };
            self.log.compact(snapshot.last_index, snapshot.last_term);
        }
        if let Some(Append { first, entries }) = &new.log {
            let (from, through) = (*first, self.log.last_index());
            if from <= through {
                out.push(Output::Note(Note::Truncated { from, through }));
            }
            self.log.replace_from(from, entries);
            let names_members = |entry: &Entry| matches!(entry.payload, Payload::Configuration(_));
            if from <= through || entries.iter().any(names_members) {
                self.follow_members(out);
            }
        }
        self.answer(input, new.accepted, out);
        if let Some(save) = new.save {
            self.save(save, out);
        }
        self.own_commit_index = new.commit_index;
        if new.commit_index > self.commit_index {
            self.commit(new.commit_index, out);
        }
        self.follow_progress(&new.progress, out);
        let messages = new.messages.into_iter().map(|message| self.complete(message));
        out.extend(messages.map(Output::SendWhenDurable));
        self.start_timer(new.timer, out);
        let index = self.commit_index;
        out.extend(new.answers.into_iter().map(|id| Output::ReadReady { id, index }));
    }

    /// Commits the log up to this index. Others acknowledge only what the disk of their leader has, as messages wait for it.
    fn commit(&mut self, through: Index, out: &mut Vec<Output>) {
        if self.synced < self.last_write && self.configuration.voters == [self.id] {
            self.waits = Some(through);
        } else {
            self.commit_index = through;
            out.push(Output::Commit(through));
        }
    }

    /// Says what became of a request.
    fn answer(&self, input: Option<&Input>, accepted: bool, out: &mut Vec<Output>) {
        let leader = self.leader.filter(|leader| *leader != self.id);
        match input {
            Some(Input::Propose { id, .. } | Input::ChangeMembership { id, .. }) => {
                let (id, index, term) = (*id, self.log.last_index(), self.term);
                out.push(match accepted {
                    true => Output::Accepted { id, index, term },
                    false => Output::Refused { id, leader },
                });
            }
            Some(Input::Read { id, .. }) if !accepted => out.push(Output::ReadRefused { id: *id, leader }),
            _ => {}
        }
    }

    /// Adds the configuration to a snapshot that the program sends.
    fn complete(&self, mut message: Message) -> Message {
        if let Body::InstallSnapshot { snapshot } = &mut message.body {
            Arc::make_mut(snapshot).configuration = Arc::clone(&self.initial);
        }
        message
    }

    /// The configuration that holds at an index of the log, and the index from which it does.
    fn members_at(&self, at: Index) -> (Index, Arc<Configuration>) {
        let (base, _) = self.log.base();
        let mut indexes = (base.0 + 1..=at.0).rev().map(Index);
        let latest = indexes.find_map(|index| match &self.log.get(index)?.payload {
            Payload::Configuration(configuration) => Some((index, Arc::clone(configuration))),
            _ => None,
        });
        latest.unwrap_or_else(|| (base, Arc::clone(&self.initial)))
    }

    /// The latest configuration in the log holds, committed or not (§6).
    fn follow_members(&mut self, out: &mut Vec<Output>) {
        let (index, configuration) = self.members_at(self.log.last_index());
        if configuration == self.configuration {
            return;
        }
        self.configuration = Arc::clone(&configuration);
        if self.role == Role::Leader {
            self.follow_peers();
        }
        out.push(Output::Note(Note::ConfigurationChanged { index, configuration }));
    }

    /// Gives a leader one record for each other member.
    fn follow_peers(&mut self) {
        let next_index = self.log.last_index().next();
        let known = mem::take(&mut self.progress);
        let others = self.configuration.members().filter(|id| *id != self.id);
        let of = |server| {
            let known = known.iter().find(|one| one.server == server).copied();
            known.unwrap_or(Progress {
                server,
                state: ProgressState::Probe,
                next_index,
                match_index: Index(0),
            })
        };
        self.progress = others.map(of).collect();
    }

    fn become_role(&mut self, role: Role, term: Term, out: &mut Vec<Output>) {
        if (role, term) == (self.role, self.term) {
            return;
        }
        if term != self.term {
            self.voted_for = None;
        }
        if role != Role::Leader {
            self.votes.clear();
        }
        (self.role, self.term, self.own_vote) = (role, term, None);
        self.leader = (role == Role::Leader).then_some(self.id);
        self.progress.clear();
        if role == Role::Leader {
            self.follow_peers();
        }
        out.push(Output::Note(Note::Became { role, term }));
    }

    fn count_votes(&mut self, new: &Changes, out: &mut Vec<Output>) {
        for &voter in new.votes.iter().filter(|_| new.role != Role::Follower) {
            let is_own = voter == self.id;
            if self.votes.contains(&voter) || is_own && self.own_vote.is_some() {
                continue;
            }
            if is_own && new.role == Role::Candidate && new.save.is_some() {
                self.own_vote = Some(WriteId(self.last_write.0 + 1));
                continue;
            }
            self.votes.push(voter);
            out.push(Output::Note(Note::VoteCounted { voter }));
        }
    }

    fn follow_progress(&mut self, new: &[(NodeId, Index, Index)], out: &mut Vec<Output>) {
        for &(follower, next_index, match_index) in new {
            let Some(known) = self.progress.iter_mut().find(|known| known.server == follower) else {
                continue;
            };
            if (known.next_index, known.match_index) != (next_index, match_index) {
                (known.next_index, known.match_index) = (next_index, match_index);
                let state = known.state;
                out.push(Output::Note(Note::Progress {
                    follower,
                    state,
                    next_index,
                    match_index,
                }));
            }
        }
    }

    fn save(&mut self, new: Save, out: &mut Vec<Output>) {
        let changed = new.hard_state != self.saved;
        let snapshot = new.snapshot.map(|snapshot| {
            Arc::new(Snapshot {
                configuration: Arc::clone(&self.initial),
                ..snapshot
            })
        });
        if !changed && new.append.is_none() && snapshot.is_none() {
            return;
        }
        self.saved = new.hard_state;
        self.last_write.0 += 1;
        out.push(Output::Write(Write {
            id: self.last_write,
            hard_state: changed.then_some(new.hard_state),
            snapshot: snapshot.clone(),
            append: new.append,
        }));
        if let Some(snapshot) = snapshot {
            if snapshot.last_index > self.commit_index {
                self.commit_index = snapshot.last_index;
                out.push(Output::Restore(Arc::clone(&snapshot)));
            }
            self.snapshot = Some(snapshot);
            self.follow_members(out);
        }
    }

    fn start_timer(&self, timer: Option<Timer>, out: &mut Vec<Output>) {
        let Some(timer) = timer else { return };
        let (other, span) = match timer {
            Timer::Election => (Timer::Heartbeat, self.election_timeout),
            Timer::Heartbeat => (Timer::Election, self.heartbeat),
        };
        out.push(Output::StopTimer(other));
        // A server without a vote stands for no election. A leader that has removed itself goes on until it steps down.
        out.push(
            match timer == Timer::Heartbeat || self.configuration.is_voter(self.id) {
                true => Output::SetTimer(timer, span),
                false => Output::StopTimer(timer),
            },
        );
    }

    pub(super) fn memory(&self) -> Memory {
        let matched = |known: &Progress| (known.server, known.match_index);
        Memory {
            role: self.role,
            term: self.term,
            voted_for: self.voted_for,
            log: self.log.clone(),
            commit_index: self.own_commit_index,
            configuration: Arc::clone(&self.configuration),
            matched: self.progress.iter().map(matched).collect(),
        }
    }

    /// Adds what the world knows about the server to its state.
    pub(super) fn show(&self, state: &mut ServerState) {
        state.up = true;
        state.role = self.role;
        state.term = self.term;
        state.voted_for = self.voted_for;
        state.leader = self.leader;
        state.votes = self.votes.iter().copied().collect();
        state.configuration = (*self.configuration).clone();
        state.snapshot.clone_from(&self.snapshot);
        state.log = self.log.clone();
        state.commit_index = self.commit_index;
        state.progress.clone_from(&self.progress);
    }
}

//! A server that runs the Raft of `raft-core`.

use super::Server;
use super::letters::got;
use super::outputs::{LEADER_ALONE, proposal_id};
use super::process::Process;
use crate::environment::Environment;
use raft_core::{Command, Config, Input, NodeId, ProposalId, Raft};
use raft_scenario::Settings;
use raft_trace::{ClientId, Got, Memory, OpId, Progress, Request, Seq, ServerState};
use std::mem;
use std::sync::Arc;

impl Server {
    pub(crate) fn raft(&self) -> Option<&Raft> {
        self.process.raft()
    }

    pub(super) fn start_raft(&mut self, cause: Seq, env: &mut Environment) {
        let mut outputs = mem::take(&mut env.outputs.0);
        let now = self.clock.read(env.recorder.at);
        let durable = self.disk.written();
        let (id, config) = (self.id, config(self.id, env));
        let mut raft = match self.changes_count_through(&durable.log, env) {
            Some(applied) => {
                Raft::start_with_applied_changes(id, config, (durable, applied), now, &mut outputs)
            }
            None => Raft::start(id, config, durable, now, &mut outputs),
        };
        set_options(&mut raft, &env.settings);
        self.process = Process::Raft(Some(raft));
        if env.steps.is_some() {
            self.record_step(Got::Start(self.disk.written()), &outputs, cause, env);
        }
        self.execute_all(outputs, cause, env);
    }

    /// A client's request arrived.
    pub(super) fn on_proposal(
        &mut self,
        (client, op): (ClientId, OpId),
        command: Command,
        cause: Seq,
        env: &mut Environment,
    ) {
        if !self.is_up() {
            return;
        }
        let leader = self.process.leader().filter(|leader| *leader != self.id);
        self.forwarders.remove(&(client, op)); // the client itself waits for the answer
        if let Some(to) = leader.filter(|_| env.settings.forwarding) {
            return self.forward(to, (client, op), command, cause, env);
        }
        self.propose((client, op), &command, cause, env);
    }

    /// The server handles a client's request itself.
    pub(super) fn propose(
        &mut self,
        (client, op): (ClientId, OpId),
        command: &Command,
        cause: Seq,
        env: &mut Environment,
    ) {
        let leads = self.process.led_term();
        if leads.is_some_and(|term| self.proposals.knows(client, op, term))
            && Request::decode(command).is_some_and(|request| request.has_session())
        {
            return; // a repeated request; one answer is enough
        }
        let id = proposal_id(client, op);
        let (id, command) = match Request::for_leader_alone(command) {
            Some(command) => (ProposalId(id.0 | LEADER_ALONE), command),
            None => (id, command.clone()),
        };
        self.step(Input::Propose { id, command }, cause, env);
    }

    pub(super) fn configure_raft(&mut self, cause: Seq, env: &mut Environment) {
        let applied = self.log().and_then(|log| self.changes_count_through(log, env));
        if let Some(raft) = self.process.raft_mut() {
            raft.count_changes_through(applied);
            set_options(raft, &env.settings);
        }
        self.step(Input::Configure(config(self.id, env)), cause, env);
    }

    pub(super) fn step_raft(&mut self, input: Input, cause: Seq, env: &mut Environment) {
        let Some(raft) = self.process.raft_mut() else {
            return;
        };
        let mut outputs = mem::take(&mut env.outputs.0);
        let recorded = env
            .steps
            .is_some()
            .then(|| got(&input, Server::letter_of(&input, env)));
        let now = self.clock.read(env.recorder.at);
        if env.watched == Some(self.id) {
            env.keep_step(raft, now, &input, cause);
        }
        raft.step(now, input, &mut outputs);
        if let Some(got) = recorded {
            if let Got::Letter(letter) = &got {
                self.enclose(&outputs, Some(letter), Vec::new());
            }
            self.record_step(got, &outputs, cause, env);
        }
        self.execute_all(outputs, cause, env);
    }
}

/// Adds what Raft knows to the server's state.
#[inline]
pub(super) fn show(raft: &Raft, state: &mut ServerState) {
    state.up = true;
    state.role = raft.role();
    state.term = raft.current_term();
    state.voted_for = raft.voted_for();
    state.leader = raft.leader();
    state.votes = raft.votes().iter().copied().collect();
    state.snapshot = raft.snapshot().cloned().map(Arc::new);
    state.transfer = raft.transfer();
    state.configuration = raft.configuration().clone();
    state.log = raft.log().clone();
    state.commit_index = raft.commit_index();
    state.progress = raft.progress().iter().map(progress).collect();
}

/// What the step rules speak of.
pub(super) fn memory(raft: &Raft) -> Memory {
    let matched = |known: &raft_core::Progress| (known.server, known.match_index);
    Memory {
        role: raft.role(),
        term: raft.current_term(),
        voted_for: raft.voted_for(),
        log: raft.log().clone(),
        commit_index: raft.commit_index(),
        configuration: Arc::new(raft.configuration().clone()),
        matched: raft.progress().iter().map(matched).collect(),
    }
}

fn progress(known: &raft_core::Progress) -> Progress {
    Progress {
        server: known.server,
        state: known.state(),
        next_index: known.next_index,
        match_index: known.match_index,
    }
}

/// Applies the settings that are not part of [`Config`].
fn set_options(raft: &mut Raft, settings: &Settings) {
    raft.promote_learners_at(settings.promote_at.0);
    raft.begin_terms_with_noop(settings.noop);
    raft.stay_sticky_until_timeout(settings.sticky_until_timeout);
    raft.set_quorum_timeout(settings.quorum_timeout);
}

/// The configuration of a Raft server.
fn config(id: NodeId, env: &Environment) -> Config {
    let settings = &env.settings;
    Config {
        voters: (1..=env.voters).map(NodeId).collect(),
        election_timeout: *settings.election_timeout.of(id),
        heartbeat: settings.heartbeat,
        max_entries: env.max_entries(),
        inflight: settings.inflight,
        repair: settings.repair,
        pre_vote: settings.pre_vote,
        check_quorum: settings.check_quorum,
        stickiness: settings.stickiness,
        clock_drift: settings.drift_bound.0,
        rules: settings.rules,
    }
}

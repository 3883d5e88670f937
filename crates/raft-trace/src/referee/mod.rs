//! Judges each [`Step`] of a server by what that server has truly been told. Each [`StepRule`] has one function here, which names its exceptions.

mod call;
mod commits;
mod elections;
mod logs;
mod told;

use crate::{Got, Memory, Seq, Step, StepRule, WorldTime};
use call::Call;
use raft_core::NodeId;
use told::Told;

/// A step that breaks a rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WrongStep {
    /// The rule.
    pub rule: StepRule,
    /// The server.
    pub server: NodeId,
    /// When.
    pub at: WorldTime,
    /// The event that led to the step.
    pub cause: Seq,
    /// What the server did, and why it must not.
    pub sentence: String,
    /// The part of the step that is wrong.
    pub effect: Effect,
}

/// A part of what a step does. It leads to the line of a program that did it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    /// A change of the term or the vote.
    TermOrVote,
    /// A change of the role.
    Role,
    /// A change of the log.
    Log,
    /// A new snapshot.
    Snapshot,
    /// A change of the commit index.
    Commit,
    /// A change of `matchIndex` for this follower.
    MatchIndex(NodeId),
    /// A request to this server.
    Request(NodeId),
    /// The reply, or the end of a step that has left something out.
    Reply,
    /// A restart of the election timer.
    Timer,
    /// The answer to a read.
    Answer,
}

/// What the function of a rule says about a step: nothing, or what is wrong.
type Objection = Option<(Effect, String)>;

/// Follows the steps of all servers, and keeps the first wrong step of each rule.
#[derive(Clone, Debug, Default)]
pub struct Referee {
    /// Of each server that has started: its state after its last step, and what it has been told.
    servers: Vec<Option<(Memory, Told)>>,
    wrong: Vec<WrongStep>,
}

impl Referee {
    /// Judges the next step.
    pub fn judge(&mut self, step: Step) {
        let place = step.server.0 as usize - 1;
        if self.servers.len() <= place {
            self.servers.resize(place + 1, None);
        }
        if let Got::Start(disk) = step.got {
            self.servers[place] = Some((step.after, Told::new(disk)));
            return;
        }
        let Some((before, told)) = &mut self.servers[place] else {
            return;
        };
        told.hear(&step, before);
        let call = Call::new(&step, before, told);
        for &rule in StepRule::ALL {
            if let Some((effect, sentence)) = check(rule, &call)
                && self.wrong.iter().all(|known| known.rule != rule)
            {
                self.wrong.push(WrongStep {
                    rule,
                    server: step.server,
                    at: step.at,
                    cause: step.cause,
                    sentence,
                    effect,
                });
            }
        }
        told.finish(&step);
        *before = step.after;
    }

    /// The first wrong step of each rule that was broken, in the order of the run.
    #[must_use]
    pub fn wrong_steps(&self) -> &[WrongStep] {
        &self.wrong
    }

    /// The state of a server after its last step.
    #[must_use]
    pub fn memory(&self, server: NodeId) -> Option<&Memory> {
        let (memory, _) = self.servers.get(server.0 as usize - 1)?.as_ref()?;
        Some(memory)
    }
}

fn check(rule: StepRule, call: &Call<'_>) -> Objection {
    match rule {
        StepRule::TermNeverFalls => elections::term_never_falls(call),
        StepRule::LaterTerm => elections::later_term(call),
        StepRule::LaterTermInReply => elections::later_term_in_reply(call),
        StepRule::OldRequest => elections::old_request(call),
        StepRule::CurrentTermSent => elections::current_term_sent(call),
        StepRule::VoteStands => elections::vote_stands(call),
        StepRule::VoteRemembered => elections::vote_remembered(call),
        StepRule::VoteUpToDate => elections::vote_up_to_date(call),
        StepRule::VoteGranted => elections::vote_granted(call),
        StepRule::CandidateSaysLog => elections::candidate_says_log(call),
        StepRule::LeaderHasVotes => elections::leader_has_votes(call),
        StepRule::CandidateGivesWay => elections::candidate_gives_way(call),
        StepRule::TimerRestarts => elections::timer_restarts(call),
        StepRule::TimerRunsOn => elections::timer_runs_on(call),
        StepRule::OnlyLeaderLeads => logs::only_leader_leads(call),
        StepRule::LeaderSendsItsLog => logs::leader_sends_its_log(call),
        StepRule::LogCheck => logs::log_check(call),
        StepRule::RemoveOnlyConflicts => logs::remove_only_conflicts(call),
        StepRule::LogAsSent => logs::log_as_sent(call),
        StepRule::EntriesAccepted => logs::entries_accepted(call),
        StepRule::SnapshotKeeps => logs::snapshot_keeps(call),
        StepRule::SnapshotReplaces => logs::snapshot_replaces(call),
        StepRule::OneChangeAtATime => logs::one_change_at_a_time(call),
        StepRule::OwnTermChange => logs::own_term_change(call),
        StepRule::MatchIndexConfirmed => commits::match_index_confirmed(call),
        StepRule::CommitNeverFalls => commits::commit_never_falls(call),
        StepRule::CommitMajority => commits::commit_majority(call),
        StepRule::CommitOwnTerm => commits::commit_own_term(call),
        StepRule::CommitWhatWasSent => commits::commit_what_was_sent(call),
        StepRule::VoteSaved => commits::vote_saved(call),
        StepRule::EntriesSaved => commits::entries_saved(call),
        StepRule::OwnCopySaved => commits::own_copy_saved(call),
        StepRule::ReadConfirmed => commits::read_confirmed(call),
        StepRule::ReadCommitted => commits::read_committed(call),
    }
}

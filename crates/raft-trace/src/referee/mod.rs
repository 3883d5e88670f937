//! Judges each [`Step`] of a server by what that server has truly been told. Each [`StepRule`] has one function here, which names its exceptions.

mod call;
mod commits;
mod elections;
mod history;
mod logs;
mod safe_forms;
mod told;

use crate::{Evidence, Got, Memory, Property, SafeForm, Seq, Step, StepRule, Violation, Weight, WorldTime};
use call::Call;
use history::History;
use raft_core::{NodeId, Term};
pub(crate) use safe_forms::is_refusal;
use told::Told;

/// A step that departs from a rule: a wrong step, or one that gets a note.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Departure {
    /// The rule.
    pub rule: StepRule,
    /// The form that makes the step safe. A wrong step has none.
    pub safe: Option<SafeForm>,
    /// The server.
    pub server: NodeId,
    /// Its term after the step.
    pub term: Term,
    /// When.
    pub at: WorldTime,
    /// The event that led to the step.
    pub cause: Seq,
    /// What the server did.
    pub sentence: String,
    /// The part of the step that departs from the rule.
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

/// Follows the steps of all servers. Of each rule, it keeps the first wrong step and the first step that gets a note.
#[derive(Clone, Debug, Default)]
pub struct Referee {
    /// Of each server that has started: its state after its last step, and what it has been told.
    servers: Vec<Option<(Memory, Told)>>,
    history: History,
    wrong: Vec<Departure>,
    notes: Vec<Departure>,
    /// The unsafe rules that a step has broken by a mistake of its own, each with the event that first led to such a step.
    mistakes: Vec<(StepRule, Seq)>,
}

impl Referee {
    /// Judges the next step.
    pub fn judge(&mut self, step: Step) {
        let place = step.server.0 as usize - 1;
        if self.servers.len() <= place {
            self.servers.resize(place + 1, None);
            self.history.servers = step.server.0;
        }
        if let Got::Start(disk) = step.got {
            let mut told = Told::new(disk);
            if let Some((_, earlier)) = self.servers[place].take_if(|(last, _)| last.term == step.after.term)
            {
                told.accepted = earlier.accepted;
            }
            self.servers[place] = Some((step.after, told));
            return;
        }
        let Some((before, told)) = &mut self.servers[place] else {
            return;
        };
        self.history.follow(&step, before);
        told.hear(&step, before, &self.history);
        let call = Call::new(&step, before, told, &self.history);
        let mut broken = Vec::new();
        for &rule in StepRule::ALL {
            let Some((effect, sentence)) = check(rule, &call) else {
                continue;
            };
            let safe = safe_forms::of(rule, &call);
            if safe.is_none() && rule.weight() == Weight::Unsafe {
                let is_consequence = broken.iter().any(|first| entails(*first, rule, &call));
                if !is_consequence && self.mistakes.iter().all(|(known, _)| *known != rule) {
                    self.mistakes.push((rule, step.cause));
                }
                broken.push(rule);
            }
            let kept = match safe {
                Some(_) => &mut self.notes,
                None => &mut self.wrong,
            };
            if kept.iter().all(|known| known.rule != rule) {
                kept.push(Departure {
                    rule,
                    safe,
                    server: step.server,
                    term: step.after.term,
                    at: step.at,
                    cause: step.cause,
                    sentence,
                    effect,
                });
            }
        }
        let (accepted, is_from_leader) = (call.confirms(), call.leaders_request().is_some());
        told.finish(&step, accepted, is_from_leader);
        *before = step.after;
    }

    /// The first wrong step of each rule that was broken, in the order of the run.
    #[must_use]
    pub fn wrong_steps(&self) -> &[Departure] {
        &self.wrong
    }

    /// The first step of each rule that gets a note, in the order of the run.
    #[must_use]
    pub fn notes(&self) -> &[Departure] {
        &self.notes
    }

    /// Whether a violation of safety follows from this wrong step. Each one needs a wrong step, so it does if the run has no other mistake before it.
    #[must_use]
    pub fn follows_from(&self, violation: &Violation, step: &Departure) -> bool {
        let earlier = self.mistakes.iter().filter(|(_, cause)| *cause <= violation.seq);
        can_be_about(violation, step) && earlier.eq([&(step.rule, step.cause)])
    }

    /// The state of a server after its last step.
    #[must_use]
    pub fn memory(&self, server: NodeId) -> Option<&Memory> {
        let (memory, _) = self.servers.get(server.0 as usize - 1)?.as_ref()?;
        Some(memory)
    }
}

/// One mistake acts on all servers, and in many terms. So a violation can follow from another step than the first with that mistake.
fn can_be_about(violation: &Violation, step: &Departure) -> bool {
    let is_step = |server, term| (server, term) == (step.server, step.term);
    let commits = matches!(step.effect, Effect::Commit | Effect::MatchIndex(_));
    match violation.evidence {
        Evidence::VotedTwice { server, term, .. } | Evidence::VoteForgotten { server, term, .. } => {
            is_step(server, term)
        }
        Evidence::TwoLeaders { term, .. } => term == step.term,
        Evidence::LeaderLacks { by, committed_in, .. } if commits => is_step(by, committed_in),
        Evidence::TermForgotten { server, .. }
        | Evidence::EntryForgotten { server, .. }
        | Evidence::TermWentBack { server, .. } => server == step.server,
        _ => violation.property() != Property::Progress,
    }
}

/// Whether a step that has broken the `first` rule breaks the `second` one by the same mistake.
fn entails(first: StepRule, second: StepRule, call: &Call<'_>) -> bool {
    use StepRule::*;
    match first {
        LaterTerm | OldRequest => matches!(
            second,
            VoteStands | VoteRemembered | RemoveOnlyConflicts | CommitMajority | CommitOwnTerm
        ),
        LogCheck => matches!(second, RemoveOnlyConflicts | CommitWhatWasSent),
        EntryInPlace => second == LogAsSent,
        MatchIndexConfirmed => second == CommitMajority && commits::is_matched_by_majority(call),
        _ => false,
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
        StepRule::EntryInPlace => logs::entry_in_place(call),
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

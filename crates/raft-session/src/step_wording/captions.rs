//! What the engine writes into captions: the results for a `say` without a text, and the mark of a caption that does not hold.

use super::accounts::paragraph;
use super::actions::{action, without_leader};
use super::harm::property_name;
use super::phrase::{ClauseKind, Phrase, Referent, ToPhrase, say};
use super::phrases::{content_or_index, counted, entries_at, joined, list, reads, series};
use super::summary::{Summary, Telling};
use raft_core::{NodeId, Role};
use raft_scenario::{
    Actual, Aside, Command, Ending, EntryRange, EntrySpread, Fact, Headline, Objection, Scenario, StepAction,
    StepResult, ToldStep,
};
use raft_trace::Fate;

/// A caption must fit below its picture. So it has only the headlines of this many steps, the details of the last, and any harm or luck.
const MAX_HEADLINES: usize = 5;

/// More terms would not fit on a line.
const MAX_TERMS: usize = 12;

/// The whole caption of the step at this position, in English. Empty unless it is a `say` that the run reaches.
#[must_use]
pub fn caption(scenario: &Scenario, position: usize) -> String {
    let step = &scenario.steps[position];
    match step.action.command() {
        Some(Command::Say(text, ..)) if step.result.is_some() => match &contradiction(scenario, position)[..]
        {
            [] => text.to_string(),
            mark => paragraph(mark, scenario),
        },
        _ => paragraph(&result_caption(scenario, position), scenario),
    }
}

/// The clauses of a `say` without a text: the results since the previous stop, or else the latest one. Empty for other steps.
pub(crate) fn result_caption(scenario: &Scenario, position: usize) -> Vec<Phrase> {
    let steps = &scenario.steps;
    if !matches!(steps[position].action, StepAction::SayResult) || steps[position].result.is_none() {
        return Vec::new();
    }
    let fork = scenario.cases.as_ref().map_or(0, |cases| cases.shared_steps());
    // The latest comes first.
    let (mut told, mut is_past_stop) = (Vec::new(), false);
    for (earlier, step) in steps[..position].iter().enumerate().rev() {
        is_past_stop |= earlier + 1 == fork
            || matches!(step.action, StepAction::SayResult | StepAction::Start)
            || matches!(step.action.command(), Some(Command::Say(..)));
        if is_past_stop && !told.is_empty() {
            break;
        }
        if let Some(result) = step
            .result
            .as_deref()
            .filter(|result| !result.accounts.is_empty())
        {
            told.push((step, result));
        }
    }
    if told.is_empty() {
        return vec![say!("# servers start without a leader", scenario.servers)];
    }
    let mut caption = Vec::new();
    for (later, alike) in told
        .chunk_by(|later, earlier| end_alike(*earlier, *later))
        .enumerate()
    {
        let mut clauses = clauses_of_steps(alike, later);
        clauses.append(&mut caption);
        caption = clauses;
    }
    caption
}

type PlayedStep<'a> = (&'a ToldStep, &'a StepResult);

/// Whether a caption must tell this, however many steps follow.
fn is_vital(aside: &Aside) -> bool {
    matches!(
        aside,
        Aside::WriteLost(..)
            | Aside::Overtaken(..)
            | Aside::Violates { .. }
            | Aside::LosesCopy(..)
            | Aside::OtherFate(..)
    )
}

/// The entry of a client's write, if it is committed or only lacks copies.
fn plain_write<'a>((step, result): PlayedStep<'a>) -> Option<(&'a EntrySpread, EntryRange, bool)> {
    let is_write =
        matches!(step.action.command(), Some(Command::Client { operation, .. }) if !operation.reads());
    match &result.accounts[0].headline {
        Headline::Entry {
            spread,
            payload,
            obstacle: None,
            was_committed: false,
            counts_all,
        } if is_write && (spread.is_committed || 2 * spread.copies <= spread.voters) => {
            let entry = EntryRange::single(spread.index, spread.term, payload.clone());
            Some((spread, entry, *counts_all))
        }
        _ => None,
    }
}

/// Whether two writes in a row have reached the same servers with the same result, so that one sentence can tell both.
fn end_alike(earlier: PlayedStep<'_>, later: PlayedStep<'_>) -> bool {
    let (Some((first, ..)), Some((second, ..))) = (plain_write(earlier), plain_write(later)) else {
        return false;
    };
    let index = first.index.next();
    *second == EntrySpread { index, ..*first }
        && earlier.0.with == later.0.with
        && !earlier.1.asides.iter().any(is_vital)
}

/// The one headline of writes that have ended alike. The latest is given first.
fn headline_of_writes(writes: &[PlayedStep<'_>]) -> Option<Phrase> {
    let (spread, _, counts_all) = plain_write(writes[0]).filter(|_| writes.len() > 1)?;
    let mut names = Vec::new();
    for write in writes.iter().rev() {
        names.push(content_or_index(&plain_write(*write)?.1));
    }
    let (label, kind) = match spread.is_committed {
        true => (
            "the writes # are on # of # # and are committed",
            ClauseKind::Commit,
        ),
        false => (
            "the writes # are on # of # #, too few to commit them",
            ClauseKind::OpenEntry,
        ),
    };
    let among = counted(spread.voters, counts_all);
    Some(say!(label, joined(names), spread.copies, spread.voters, among).of_kind(kind))
}

/// What a caption says, in the order of events, about a step or about writes that have ended alike, which so many others follow.
fn clauses_of_steps(alike: &[PlayedStep<'_>], later: usize) -> Vec<Phrase> {
    let (step, result) = alike[0];
    let Summary {
        mut clauses,
        mut asides,
    } = Summary::of(result, Telling::InOrder);
    let mut told = Vec::new();
    if let Some(headline) = headline_of_writes(alike).or_else(|| without_leader(step, result)) {
        clauses[0] = headline;
    } else if later == 0 {
        told.extend(action(step, &result.outcome));
    }
    let mut essential = 1;
    if let Headline::Reads {
        unchecked_by: Some(id),
        ..
    } = result.accounts[0].headline
    {
        clauses.insert(
            0,
            say!("# answers from its own state, without asking the others", id),
        );
        essential += 1;
    }
    if later > 0 && !result.asides.iter().any(is_vital) {
        clauses.truncate(if later < MAX_HEADLINES { essential } else { 0 });
        // A leader that resumes can step down at once, and the last step would not tell that.
        if later == 1 && matches!(result.accounts[0].headline, Headline::CarriedOut(_)) {
            for (aside, words) in result.asides.iter().zip(&mut asides) {
                if matches!(aside, Aside::Deposed(..)) {
                    clauses.append(words);
                }
            }
        }
        return clauses;
    }
    for (aside, words) in result.asides.iter().zip(&mut asides) {
        if let (Aside::ReachesNobody(id), StepAction::Replicate) = (aside, &step.action) {
            told = vec![say!("# tries to replicate, but reaches no follower", *id)];
            words.clear();
        }
    }
    let (before, after) = asides.split_at(result.earlier_asides);
    // A membership change first lets the leader replicate, and is refused as soon as it is asked for.
    if let Headline::Objection(Objection::ChangeRefused(..)) = result.accounts[0].headline {
        return [before.concat(), told, clauses, after.concat()].concat();
    }
    [told, before.concat(), clauses, after.concat()].concat()
}

/// The clauses that readers get in place of a caption that does not hold. They quote it. Empty for other steps.
pub(crate) fn contradiction(scenario: &Scenario, position: usize) -> Vec<Phrase> {
    let steps = &scenario.steps[position..];
    let actual = ToldStep::failed_check(steps).and_then(ToldStep::actual);
    let (Some(actual), Some(Command::Say(text, ..))) = (actual, steps[0].action.command()) else {
        return Vec::new();
    };
    let quotation = Phrase::value(Referent::Printed, &text.trim_end_matches(['.', '。']));
    let mut clauses = vec![say!("⚠ This does not hold here: “#”", quotation)];
    if let Some(fact) = found(actual) {
        clauses.push(say!("In fact, #", fact));
    }
    clauses
}

fn found(actual: &Actual) -> Option<Phrase> {
    Some(match *actual {
        Actual::Violation(property, true) => say!("# is violated", property_name(property)),
        Actual::Violation(property, false) => say!("# is not violated", property_name(property)),
        Actual::Leader(Some(id)) => say!("# is the leader", id),
        Actual::Leader(None) => say!("there is no leader"),
        Actual::Client(id, ref ending) => match ending {
            None => say!("# has sent no request", id),
            Some(Ending::Ok) => say!("#’s write succeeds", id).of_kind(ClauseKind::Commit),
            Some(Ending::Failed) => say!("#’s request fails", id),
            Some(Ending::Unknown) => say!("#’s request has an unknown outcome", id),
            Some(Ending::Open) => say!("# has no answer yet", id).of_kind(ClauseKind::Unanswered),
            Some(Ending::Read(value)) => reads(&id, None, Some(value), false),
            Some(Ending::ReadNothing) => reads(&id, None, None, false),
        },
        Actual::Server(id, ref fact) => of_server(id, fact)?,
        Actual::Down(id) => say!("# is down", id),
        Actual::Winners(ref ids) if ids.is_empty() => say!("no server can win an election"),
        Actual::Winners(ref ids) => say!("the logs allow # to win", list(ids)),
        Actual::Entry(id, index, fate) => {
            let label = match fate {
                None => "# is not on #’s disk",
                Some(Fate::Safe) => "# on # is safe",
                Some(Fate::CanBeLost) => "# on # can still be lost",
                Some(Fate::WillBeLost) => "# on # will be lost",
            };
            say!(label, entries_at(index, index), id)
        }
        Actual::Other => return None,
    })
}

fn of_server(id: NodeId, fact: &Fact) -> Option<Phrase> {
    Some(match fact {
        Fact::Role(Role::Follower) => say!("# is a follower", id),
        Fact::Role(Role::PreCandidate) => say!("# asks for pre-votes", id).of_kind(ClauseKind::Timeout),
        Fact::Role(Role::Candidate) => say!("# is a candidate", id),
        Fact::Role(Role::Leader) => say!("# acts as the leader", id),
        Fact::Term(term) => say!("# is in term #", id, *term),
        Fact::VotedFor(Some(other)) if *other == id => {
            say!("# has voted for itself", id).of_kind(ClauseKind::AlreadyVoted)
        }
        Fact::VotedFor(Some(other)) => {
            say!("# has voted for #", id, *other).of_kind(ClauseKind::AlreadyVoted)
        }
        Fact::VotedFor(None) => say!("# has not voted in its term", id),
        Fact::Log(terms) if terms.is_empty() => say!("#’s log is empty", id),
        Fact::Log(terms) if terms.len() > MAX_TERMS => say!("# has a different log", id),
        Fact::Log(terms) => {
            let terms: Vec<Phrase> = terms.iter().map(ToPhrase::to_phrase).collect();
            say!("#’s log is [#], by term", id, series(&terms, "#, #", "#, #"))
        }
        Fact::Committed(index) => say!("#’s commit index is #", id, *index),
        Fact::State(key, value) => say!("# has applied #", id, format!("{key}={value}")),
        Fact::NoState(key) => say!("# has no value for #", id, &**key),
        // Only Raft plays steps.
        Fact::Blocked | Fact::NotBlocked => return None,
    })
}

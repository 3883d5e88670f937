//! Chooses what the readers of a figure are told of a result. Its author gets all of it.

use super::accounts::clauses;
use super::asides;
use super::harm::harm;
use super::phrase::{ClauseKind, Phrase, say};
use super::phrases::{Audience, operation_name};
use super::waited::overwritten;
use raft_scenario::{
    Aside, Availability, Command, Fault, Headline, ServerChange, Standing, StepOutcome, StepResult,
};
use raft_trace::{Evidence, Outcome};

/// About three lines below a picture on a phone.
const MAX_WORDS: usize = 33;

/// The result of a `wait` sums up a whole story, and its verdict alone takes ten words.
const MAX_WORDS_OF_WAIT: usize = 45;

/// A caption has no line of its own for the headline, which leaves room for these.
const EXTRA_WORDS_OF_CAPTION: usize = 7;

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Telling {
    /// The headline is a heading, and the details stand below it.
    HeadlineFirst,
    /// One paragraph, in which the headline has its place among the events.
    InOrder,
}

/// Clauses get their words in this order.
#[derive(Clone, Copy, PartialEq)]
enum Weight {
    /// Without this, readers would take a lucky outcome for a guarantee. It is never left out.
    Luck,
    Harm,
    /// The reasons of the headline follow these.
    Answer,
    Change,
    Circumstance,
}

pub(crate) struct Summary {
    /// The first is the headline.
    pub(crate) clauses: Vec<Phrase>,
    /// The clauses of each aside, or none if it is left out.
    pub(crate) asides: Vec<Vec<Phrase>>,
}

struct Budget(usize);

fn words_of(clauses: &[Phrase]) -> usize {
    clauses
        .iter()
        .map(|clause| clause.to_string().split(' ').count())
        .sum()
}

impl Budget {
    fn spend(&mut self, clauses: &[Phrase]) -> bool {
        let words = words_of(clauses);
        let fits = words <= self.0;
        if fits {
            self.0 -= words;
        }
        fits
    }
}

impl Summary {
    pub(crate) fn of(result: &StepResult, telling: Telling) -> Summary {
        let mut told = clauses(&result.accounts, Audience::Reader);
        let verdict = match result.accounts.first().map(|account| &account.headline) {
            Some(Headline::Waited(.., verdict)) => Some(*verdict),
            _ => None,
        };
        // A verdict is never given without its reason.
        let (mut budget, mut kept) = match verdict {
            Some(_) => (Budget(MAX_WORDS_OF_WAIT), told.len()),
            None => (Budget(MAX_WORDS), told.len().min(1)),
        };
        if telling == Telling::InOrder {
            budget.0 += EXTRA_WORDS_OF_CAPTION;
        }
        if !budget.spend(&told[..kept]) {
            budget.0 = 0;
        }
        let named = named_violation(&result.asides);
        let mut besides = vec![Vec::new(); result.asides.len()];
        let mut weights = vec![Weight::Luck, Weight::Harm, Weight::Answer];
        let has_loss = result
            .asides
            .iter()
            .any(|aside| matches!(aside, Aside::WriteLost(..)));
        // Beside harm, lesser news would only distract.
        if !has_loss {
            weights.push(Weight::Change);
            weights.extend(named.is_none().then_some(Weight::Circumstance));
        }
        for weight in weights {
            for (place, aside) in result.asides.iter().enumerate() {
                let precedes = telling == Telling::InOrder && place < result.earlier_asides;
                if weight_of(aside) != weight
                    || is_undone(result, place, precedes)
                    // Below the headline, this cause would read as a consequence.
                    || matches!(aside, Aside::HeartbeatsLost(..)) && !precedes
                    || matches!(aside, Aside::LeaseRunsOut(_) | Aside::LeaseEnds(..)) && !result.uses_leases
                    || verdict.is_some_and(|verdict| is_summed_up(aside, verdict, result))
                    || matches!(aside, Aside::Violates { .. }) && named != Some(place)
                {
                    continue;
                }
                besides[place] = wordings(aside, result, has_loss, precedes)
                    .into_iter()
                    .find(|one| budget.spend(one) || weight == Weight::Luck)
                    .unwrap_or_default();
            }
            while weight == Weight::Answer && kept < told.len() && budget.spend(&told[kept..=kept]) {
                kept += 1;
            }
        }
        name_all_replaced(&result.asides, &mut besides, &mut budget);
        told.truncate(kept);
        Summary {
            clauses: told,
            asides: besides,
        }
    }
}

/// Beside "The old entry 2 is replaced on B and C", a server whose own sentence had no room would seem to keep that entry.
fn name_all_replaced(all: &[Aside], besides: &mut [Vec<Phrase>], budget: &mut Budget) {
    for (place, aside) in all.iter().enumerate() {
        let Aside::Replaced(ids, range) = aside else {
            continue;
        };
        if besides[place].is_empty() {
            continue;
        }
        let mut servers = ids.clone();
        for (other, told) in all.iter().zip(&*besides) {
            if let Aside::Replaced(more, wider) = other
                && told.is_empty()
                && wider.first <= range.first
                && range.last <= wider.last
            {
                servers.extend(more.iter().filter(|id| !ids.contains(id)));
            }
        }
        if servers.len() == ids.len() {
            continue;
        }
        servers.sort_by_cached_key(|id| u64::from(id.0));
        servers.dedup();
        let whole = asides::aside(&Aside::Replaced(servers, range.clone()), Audience::Reader);
        let mut with_refund = Budget(budget.0 + words_of(&besides[place]));
        if with_refund.spend(&whole) {
            (besides[place], *budget) = (whole, with_refund);
        }
    }
}

/// The longest first. `precedes`: whether the aside is told before the headline.
#[expect(clippy::too_many_lines, reason = "one arm for each aside")]
fn wordings(aside: &Aside, result: &StepResult, has_loss: bool, precedes: bool) -> Vec<Vec<Phrase>> {
    let whole = asides::aside(aside, Audience::Reader);
    let has = |is_it: &dyn Fn(&Aside) -> bool| result.asides.iter().any(is_it);
    let headline = result.accounts.first().map(|account| &account.headline);
    match aside {
        Aside::Violates {
            is_incidental: true, ..
        }
        | Aside::LosesCopy(..)
            if has_loss =>
        {
            Vec::new()
        }
        Aside::Violates {
            is_incidental,
            violation,
            payload,
            has_forgotten,
        } => {
            let what_happened = vec![match violation.evidence {
                // The checker names the last vote that the server sent, but its disk may have had a later one for itself.
                Evidence::VoteForgotten { server, .. } if headline.is_some_and(is_wipe) => {
                    say!("# forgets its term and its vote", server)
                }
                _ => harm(violation, payload.as_ref(), *has_forgotten),
            }];
            let is_told = matches!(violation.evidence, Evidence::EntryForgotten { .. })
                && has(&|other| matches!(other, Aside::LosesCopy(..)));
            match (is_incidental, is_told) {
                (true, true) => Vec::new(),
                (true, false) => vec![what_happened],
                (false, _) => vec![whole, what_happened],
            }
        }
        Aside::StillOpen(client, open)
            if has(&|other| matches!(other, Aside::Write(_, write, _) if write == open)) =>
        {
            vec![vec![
                say!("# still has no answer for #", *client, operation_name(open, true))
                    .of_kind(ClauseKind::Unanswered),
            ]]
        }
        // The sentence about the answer names the client.
        Aside::Write(_, write, Standing::Overwritten(ids))
            if has(&|other| matches!(other, Aside::Answered { operation, .. } if operation == write)) =>
        {
            vec![vec![overwritten(&operation_name(write, true), ids)]]
        }
        // The sentence about the snapshot gives the reason.
        Aside::Retires(id)
            if has(&|other| matches!(other, Aside::TakesSnapshot(ids, true) if ids.contains(id))) =>
        {
            vec![vec![say!("# steps down", *id).of_kind(ClauseKind::StepDown)]]
        }
        // Before the headline, these would seem to be its cause.
        Aside::LeaseRunsOut(_)
            if precedes
                && matches!(
                    headline,
                    Some(Headline::CannotWin(_) | Headline::LosesRound { .. })
                ) =>
        {
            Vec::new()
        }
        Aside::Withdraws(..) if precedes && matches!(headline, Some(Headline::Wins(_))) => Vec::new(),
        Aside::Committed { entries, .. } if precedes => {
            let alone = Aside::Committed {
                entries: entries.clone(),
                with_own: false,
            };
            vec![asides::aside(&alone, Audience::Reader)]
        }
        Aside::LostOnTheWay(messages) if messages.len() > 1 => {
            vec![whole, vec![asides::count_of_lost(messages)]]
        }
        _ => vec![whole],
    }
}

fn is_wipe(headline: &Headline) -> bool {
    matches!(headline, Headline::CarriedOut(commands) if matches!(commands[0], Command::Fault(Fault::Wipe, _)))
}

/// Whether the rest of a `wait`'s result says what matters about this.
fn is_summed_up(aside: &Aside, verdict: Availability, result: &StepResult) -> bool {
    use ServerChange as C;
    let has = |is_it: &dyn Fn(&Aside) -> bool| result.asides.iter().any(is_it);
    match aside {
        Aside::More
        | Aside::LostOnTheWay(..)
        | Aside::CommitPrevented(..)
        | Aside::Changes(_, C::TermRises(_) | C::MarksCommitted(_)) => true,
        Aside::Changes(_, C::Becomes(..)) => {
            !matches!(
                verdict,
                Availability::NoLeaderYet | Availability::NoCommitInTrial(_)
            ) || has(&|other| matches!(other, Aside::ElectionsFail(..)))
        }
        Aside::Wins(_) => verdict != Availability::Stuck,
        Aside::Deposed(..) => {
            has(&|other| matches!(other, Aside::Wins(_) | Aside::Write(.., Standing::Replaces(..))))
        }
        Aside::CouldHaveWon(_) | Aside::LeadBriefly(_) => has(&|other| matches!(other, Aside::OtherFate(..))),
        Aside::Committed { .. }
        | Aside::Replaced(..)
        | Aside::Changes(
            _,
            C::Appends(_) | C::Gets(_) | C::Discards(_) | C::Reconfigures(_) | C::LeavesJoint(_),
        ) => {
            verdict == Availability::LeadersChange
                || has(&|other| matches!(other, Aside::Write(..) | Aside::MembershipChange(..)))
        }
        Aside::Write(.., Standing::Overwritten(_)) => {
            has(&|other| matches!(other, Aside::Write(.., Standing::Replaces(..))))
        }
        Aside::Write(_, write, Standing::Committed | Standing::Superseded | Standing::Discarded) => has(
            &|other| matches!(other, Aside::Answered { operation, outcome, .. } if operation == write && *outcome != Outcome::Unknown),
        ),
        Aside::Write(.., Standing::Pending) => {
            verdict == Availability::Stuck || has(&|other| matches!(other, Aside::AwaitsOwnTerm(..)))
        }
        Aside::TakesAll { .. } => verdict == Availability::Stuck,
        _ => false,
    }
}

/// Whether the same step has reversed this change of a leader, so that the picture contradicts it.
fn is_undone(result: &StepResult, place: usize, precedes_headline: bool) -> bool {
    let subject = |aside: &Aside| match *aside {
        Aside::Wins(ref victory) => Some(victory.server),
        Aside::Deposed(id, _) | Aside::LosesQuorum(id) | Aside::Retires(id) => Some(id),
        _ => None,
    };
    let Some(id) = subject(&result.asides[place]) else {
        return false;
    };
    let leads = matches!(result.outcome, StepOutcome::Won(winner, _) if winner == id)
        || result.accounts.iter().any(
            |account| matches!(account.headline, Headline::Waited(_, Some((leader, _)), _) if leader == id),
        );
    leads && !precedes_headline
        || result.asides[place + 1..]
            .iter()
            .filter_map(subject)
            .any(|other| other == id)
}

/// The position of the expected violation, or else of the first in the order of the paper's Figure 3.
fn named_violation(asides: &[Aside]) -> Option<usize> {
    let ranks = asides
        .iter()
        .enumerate()
        .filter_map(|(place, aside)| match aside {
            Aside::Violates {
                violation,
                is_incidental,
                ..
            } => Some((*is_incidental, violation.property(), place)),
            _ => None,
        });
    ranks.min().map(|(.., place)| place)
}

fn weight_of(aside: &Aside) -> Weight {
    use Aside as A;
    match aside {
        A::OtherFate(..) => Weight::Luck,
        A::WriteLost(..)
        | A::Overtaken(..)
        | A::ServedBy(..)
        | A::Violates { .. }
        | A::Answered { is_stale: true, .. } => Weight::Harm,
        A::Answered { .. }
        | A::SucceedsEarly(_)
        | A::GivesUp(_)
        | A::Unanswered(_)
        | A::StillOpen(..)
        | A::Wins(_)
        | A::WinsAfterSilence(..)
        | A::DeposeEachOther(..)
        | A::LeadBriefly(_)
        | A::Reaction(_)
        | A::LosesCopy(..)
        | A::SendsNothing(..)
        | A::CommitPrevented(..)
        | A::Retires(_)
        | A::TakesSnapshot(_, true)
        | A::Write(..)
        | A::MembershipChange(..)
        | A::AwaitsOwnTerm(..)
        | A::CouldHaveWon(_)
        | A::CountedTwice(..) => Weight::Answer,
        A::Changes(_, ServerChange::MarksCommitted(_) | ServerChange::TermRises(_))
        | A::HeartbeatsLost(..)
        | A::HeartbeatsComeFirst(..)
        | A::TimersFireFirst(_)
        | A::LostAttempt { .. }
        | A::Withdraws(..)
        | A::NoLease(..)
        | A::WaitsForDisks { .. }
        | A::SlowWriteEnds(_)
        | A::WaitsForMessage(..)
        | A::LostOnTheWay(..)
        | A::AcknowledgementsLost(_)
        | A::TakesAll { .. }
        | A::LinkFull(..)
        | A::TakesSnapshot(_, false)
        | A::TooFarBehind(_)
        | A::EndlessRetries
        | A::More => Weight::Circumstance,
        A::Changes(..)
        | A::Rival(_)
        | A::ElectionsFail(..)
        | A::CampaignsInVain(..)
        | A::SlowVotes(_)
        | A::LosesSnapshot(_)
        | A::Deposed(..)
        | A::LosesQuorum(_)
        | A::StillLeads(..)
        | A::AbortsTransfer(..)
        | A::ReachesNobody(_)
        | A::LeaseRunsOut(_)
        | A::LeaseEnds(..)
        | A::Resent(..)
        | A::FalseAcknowledgement(..)
        | A::Taken(..)
        | A::Repeated(..)
        | A::InstallsSnapshot(..)
        | A::Replaced(..)
        | A::Committed { .. }
        | A::TakesEffectOnce
        | A::DiskFull(_) => Weight::Change,
    }
}

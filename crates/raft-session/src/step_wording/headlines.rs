//! What a step did, or could not do.

use super::commands::carried_out;
use super::phrases::{
    absent, are, entry_name, handled, have, list, manner, messages, planned, reads, share, state, taken,
    which, wins,
};
use crate::orders::{why_change_refused, why_ignored, why_lost, why_transfer_refused};
use raft_scenario::{EntrySpread, Field, Headline, Objection, Obstacle, StepLimit, Until, Value};

#[expect(clippy::too_many_lines, reason = "one arm for each headline")]
pub(super) fn headline(headline: &Headline) -> String {
    match headline {
        Headline::Wins(victory) => wins(victory) + &manner(victory),
        Headline::WinsWithout(victory, ids) => format!("{}, but without {}", wins(victory), list(ids)),
        Headline::CannotWin(id) => format!("{id} cannot win"),
        Headline::LosesRound {
            candidate,
            term,
            votes,
            had_enough,
        } => {
            let (votes, end) = match term {
                Some(term) => (
                    share(votes, &format!(" votes in term {}", term.0)),
                    "and does not win",
                ),
                None => (share(votes, " pre-votes"), "and starts no election"),
            };
            let end = if *had_enough { "but steps down" } else { end };
            format!("{candidate} gets {votes}, {end}")
        }
        Headline::HandsOver(from, victory) => format!(
            "{from} hands over to {}, which wins term {}{}",
            victory.server,
            victory.term.0,
            manner(victory)
        ),
        Headline::BeginsHandover(from, to) => format!("{from} begins to hand over to {to}"),
        Headline::TransferFails(to) => format!("The transfer to {to} does not finish"),
        Headline::Entry {
            spread,
            payload,
            obstacle,
        } => {
            let name = entry_name(spread.index, payload.as_ref());
            format!(
                "{name} is {}{}",
                copies(spread),
                why(", because ", obstacle.as_ref())
            )
        }
        Headline::OnlyHeartbeats(id) => format!("{id} sends heartbeats"),
        Headline::NoLongerLeads(id) => format!("{id} is no longer the leader"),
        Headline::MembersUnchanged => "The members do not change".into(),
        Headline::Unfinished => "This does not finish".into(),
        Headline::Reads {
            client,
            value,
            is_stale,
        } => format!("{client} {}", reads(value.as_deref(), *is_stale)),
        Headline::Succeeds(client) => format!("{client} is told that its write succeeded"),
        Headline::Unanswered(client, obstacle) => {
            format!("{client} has no answer yet{}", why(": ", obstacle.as_ref()))
        }
        Headline::NotServed(id, _, Obstacle::HandingOver) => {
            format!("{id} refuses, because it is handing over")
        }
        Headline::NotServed(id, client, obstacle) => format!(
            "{id} does not serve {client}{}",
            why(", because ", Some(obstacle))
        ),
        Headline::GivesUp(client) => format!("{client} gives up"),
        Headline::OnItsWay(from, kind) => format!("{from}’s {} is on its way", kind.name()),
        Headline::EndsBefore(Until::Received) => {
            "The step ends before an entry has reached all who take part".into()
        }
        Headline::EndsBefore(Until::Stored) => {
            "The step ends before an entry is stored by all who take part".into()
        }
        Headline::EndsBefore(Until::Committed) => "The step ends without a commit".into(),
        Headline::EndsBefore(Until::Halfway(kind)) => {
            format!("The step ends without any {} on its way", kind.name())
        }
        Headline::Plans(plan) => format!("The next {} will be {}", planned(plan), handled(plan.handling)),
        Headline::Handles(handling, gist) => taken(*handling, gist),
        Headline::PlansAll(plan) => format!(
            "From now on, every {} is {}",
            planned(plan),
            handled(plan.handling)
        ),
        Headline::Delivers(gist) => format!(
            "{} gets the {} from {}{}",
            gist.to,
            gist.kind.name(),
            gist.from,
            which(gist)
        ),
        Headline::DeliversAll(plan, 0) => format!(
            "From now on, {} from {} to {} arrive again",
            messages(plan.kind),
            plan.from,
            plan.to
        ),
        Headline::DeliversAll(plan, count) => format!(
            "{} gets {count} held {} from {}",
            plan.to,
            messages(plan.kind),
            plan.from
        ),
        Headline::IsRefused(id) => format!("{id} is refused"),
        Headline::Votes(voter, candidate) => format!("{voter} votes for {candidate}"),
        Headline::Ignores { server, is_stale } => match is_stale {
            true => format!("{server} ignores the message, because it is from an earlier term"),
            false => format!("{server} ignores the message"),
        },
        Headline::IgnoresStale(server) => format!("{server} ignores those from an earlier term"),
        Headline::NothingFollows => "Nothing else is on its way".into(),
        Headline::Waited(time, leader) => {
            let time = Field::Time.text(&Value::Number(time.0 as i64));
            match leader {
                Some((id, term)) => format!("After {time}, {id} leads term {}", term.0),
                None => format!("After {time}, there is no leader"),
            }
        }
        Headline::Isolated(ids) => are(ids) + " cut off from the other servers",
        Headline::CarriedOut(commands) => carried_out(commands),
        Headline::Objection(why) => objection(why),
        Headline::Limit(limit) => {
            let limit = match limit {
                StepLimit::Commands => "2,000 timed commands",
                StepLimit::Text => "64 KiB of timed commands",
                StepLimit::Time => "24 simulated hours",
                StepLimit::Events => "300,000 simulated events for all steps",
            };
            format!("This step did not end: it reached the limit of {limit}")
        }
    }
}

/// `on 2 of 3, committed`
pub(super) fn copies(entry: &EntrySpread) -> String {
    let not = if entry.is_committed { "" } else { "not " };
    format!("on {} of {}, {not}committed", entry.copies, entry.voters)
}

/// The end of a sentence, if there is an obstacle.
fn why(conjunction: &str, obstacle: Option<&Obstacle>) -> String {
    let Some(obstacle) = obstacle else {
        return String::new();
    };
    let clause = match obstacle {
        Obstacle::EarlierTerm => "it is from an earlier term".into(),
        Obstacle::BothMajorities => "it needs a majority of both the old and the new voters".into(),
        Obstacle::Unsynced(ids) => have(ids) + " not synced it",
        Obstacle::Unacknowledged(leader, ids) => {
            format!("{leader} has no acknowledgement from {}", list(ids))
        }
        Obstacle::SteppedDown(id) => format!("{id} has stepped down"),
        Obstacle::KnowsNoLeader(Some(leader)) => format!("it has not yet heard from the leader, {leader}"),
        Obstacle::KnowsNoLeader(None) => "it knows no leader".into(),
        Obstacle::Absent(id, absence) => absent(&[*id], *absence),
        Obstacle::NothingCommitted(id) => format!("{id} has not committed an entry of its own term"),
        Obstacle::Unconfirmed(id) => format!("no majority confirms that {id} still leads"),
        Obstacle::NotLeader => "it is not the leader".into(),
        Obstacle::NoLongerLeader => "it is no longer the leader".into(),
        Obstacle::HandingOver => "it is handing over".into(),
    };
    conjunction.to_owned() + &clause
}

fn objection(objection: &Objection) -> String {
    match objection {
        Objection::NoLeader => "There is no running leader".into(),
        Objection::Absent(id, absence) => absent(&[*id], *absence),
        Objection::Unreachable(from, to) => format!("{from} cannot reach {to}"),
        Objection::NotLeader(id) => format!("{id} is not a leader"),
        Objection::IsLeader(id) => format!("{id} is the leader itself"),
        Objection::AlreadyLeads(id, term) => format!("{id} is already the leader of term {}", term.0),
        Objection::StillLeads(id, term) => format!(
            "{id} does not stand: it has heard of no later term, and still acts as the leader of term {}",
            term.0
        ),
        Objection::UnappliedChange(id) => {
            format!("{id} does not stand: it must first apply a membership change")
        }
        Objection::CannotStand(id) => {
            format!("{id} cannot stand: it is not a voter in its own configuration")
        }
        Objection::NotVoter(id, of) => format!("{id} is not a voter in {of}’s configuration"),
        Objection::NotMember(id, of) => format!("{id} is not a member in {of}’s configuration"),
        Objection::AlreadyVoter(id) => format!("{id} is already a voter"),
        Objection::NoSuchEntry(id, index) => format!("The log of {id} has no entry {}", index.0),
        Objection::ChangeRefused(id, because) => why_change_refused(*id, *because),
        Objection::TransferRefused(id, because) => why_transfer_refused(*id, *because),
        Objection::OrderLost(because) => why_lost(*because).1,
        Objection::NoEffect(command, reason) => {
            format!("This had no effect: {}", why_ignored(command, *reason))
        }
        Objection::LocalRead => "This read involves no other server".into(),
        Objection::WindowFull(client) => {
            format!("{client} only queues this operation, because its client-window is full")
        }
        Objection::NoOpenOperation(client) => format!("{client} has no open operation"),
        Objection::LoadRuns => "This step never ends while a load runs".into(),
        Objection::NothingToContinue => {
            "There is nothing to continue: no step has ended early with until".into()
        }
        Objection::NoSuchMessage => "No such message is held or on its way".into(),
        Objection::AlreadyIsolated(ids) => are(ids) + " already isolated",
        Objection::AlreadyAbsent(id, absence) => format!("{id} is already {}", state(*absence)),
        Objection::DownNotPaused(id) => format!("{id} is down, not paused"),
        Objection::NotPaused(id) => format!("{id} is not paused"),
        Objection::PausedNotDown(id) => format!("{id} is paused, not down"),
        Objection::Running(id) => format!("{id} is running"),
    }
}

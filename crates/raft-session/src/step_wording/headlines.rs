//! What a step did, or could not do.

use super::commands::carried_out;
use super::objections::objection;
use super::phrase::{ClauseKind, Phrase, Referent, say};
use super::phrases::{
    Audience, absent, agreeing, all_planned, counted, entry_name, handled, list, manner, messages,
    operation_name, planned, reads, share, taken, votes, which, wins,
};
use super::waited::verdict;
use raft_scenario::{EntryRange, Headline, Obstacle, StepLimit, Until};

#[expect(clippy::too_many_lines, reason = "one arm for each headline")]
pub(super) fn headline(headline: &Headline, audience: Audience) -> Phrase {
    match headline {
        Headline::Wins(victory) => manner(wins(victory), victory),
        Headline::WinsWithout(victory, ids) => say!("#, but without #", wins(victory), list(ids)),
        Headline::CannotWin(id) => say!("# cannot win", *id),
        Headline::LosesRound {
            candidate,
            term,
            votes: count,
            had_enough,
        } => {
            let got = match term {
                Some(term) => say!("# in term #", votes(count), *term),
                None => say!("# of # pre-votes", count.voters.0, count.voters.1),
            };
            let label = match (had_enough, term) {
                (true, _) => "# gets #, but steps down",
                (false, Some(_)) => "# gets #, and does not win",
                (false, None) => "# gets #, and starts no election",
            };
            say!(label, *candidate, share(count, got))
        }
        Headline::HandsOver(from, victory) => manner(
            say!(
                "# hands over to #, which wins term #",
                *from,
                victory.server,
                victory.term
            )
            .of_kind(ClauseKind::Win),
            victory,
        ),
        Headline::BeginsHandover(from, to) => {
            say!("# begins to hand over to #", *from, *to).of_kind(ClauseKind::Transfer)
        }
        Headline::TransferFails(to) => {
            say!("The transfer to # does not finish", *to).of_kind(ClauseKind::Transfer)
        }
        Headline::Entry {
            spread,
            payload,
            obstacle,
            was_committed,
            counts_all,
        } => {
            let name = entry_name(&EntryRange::single(spread.index, spread.term, payload.clone()));
            let (copies, voters) = (spread.copies, spread.voters);
            let among = counted(voters, *counts_all);
            let clause = match (audience, spread.is_committed) {
                (Audience::Author, true) => say!("# is on # of #, committed", name, copies, voters),
                (Audience::Author, false) => say!("# is on # of #, not committed", name, copies, voters),
                (Audience::Reader, true) if *was_committed => say!(
                    "# is on # of # # and was already committed",
                    name,
                    copies,
                    voters,
                    among
                ),
                (Audience::Reader, true) => {
                    say!("# is on # of # # and is committed", name, copies, voters, among)
                        .of_kind(ClauseKind::Commit)
                }
                (Audience::Reader, false) if obstacle.is_none() && 2 * copies <= voters => say!(
                    "# is on # of # #, too few to commit it",
                    name,
                    copies,
                    voters,
                    among
                )
                .of_kind(ClauseKind::OpenEntry),
                (Audience::Reader, false) => say!(
                    "# is on # of # # but is not committed",
                    name,
                    copies,
                    voters,
                    among
                )
                .of_kind(ClauseKind::OpenEntry),
            };
            why("#, because #", clause, obstacle.as_ref())
        }
        Headline::OnlyHeartbeats(id) => say!("# sends heartbeats", *id).about(Referent::Heartbeats),
        Headline::NoLongerLeads(id) => say!("# is no longer the leader", *id).of_kind(ClauseKind::StepDown),
        Headline::MembersUnchanged => say!("The members do not change"),
        Headline::Unfinished => say!("This does not finish"),
        Headline::Reads {
            client,
            value,
            is_stale,
            key,
            latest,
            ..
        } => {
            let key = (audience == Audience::Reader).then_some(&**key);
            let clause = reads(client, key, value.as_deref(), *is_stale);
            match latest {
                Some(write) if *is_stale && audience == Audience::Reader => say!(
                    "#: # was already acknowledged",
                    clause,
                    operation_name(write, true)
                ),
                _ => clause,
            }
        }
        Headline::Succeeds(client) => say!("#’s write succeeds", *client).of_kind(ClauseKind::Commit),
        Headline::Unanswered(client, obstacle) => why(
            "#: #",
            say!("# has no answer yet", *client).of_kind(ClauseKind::Unanswered),
            obstacle.as_ref(),
        ),
        Headline::NotServed(id, _, Obstacle::HandingOver) => {
            say!("# refuses, because it is handing over", *id)
        }
        Headline::NotServed(id, client, obstacle) => why(
            "#, because #",
            say!("# does not serve #", *id, *client),
            Some(obstacle),
        ),
        Headline::GivesUp(client) => say!("# gives up", *client).of_kind(ClauseKind::GivesUp),
        Headline::OnItsWay(from, kind) => say!("#’s # is on its way", *from, *kind),
        Headline::EndsBefore(Until::Received) => {
            say!("The step ends before an entry has reached all who take part").about(Referent::Log)
        }
        Headline::EndsBefore(Until::Stored) => {
            say!("The step ends before an entry is stored by all who take part").about(Referent::Log)
        }
        Headline::EndsBefore(Until::Committed) => say!("The step ends without a commit"),
        Headline::EndsBefore(Until::Halfway(kind)) => say!("The step ends without any # on its way", *kind),
        Headline::Plans(plan) => say!("The next # will be #", planned(plan), handled(plan.handling)),
        Headline::Handles(handling, summary) => taken(*handling, summary),
        Headline::PlansAll(plan) => say!("From now on, every # is #", planned(plan), handled(plan.handling)),
        Headline::Delivers(summary) => {
            let gets = say!("# gets the # from #", summary.to, summary.kind, summary.from);
            match which(summary) {
                Some(which) => say!("#, which #", gets, which),
                None => gets,
            }
        }
        Headline::DeliversAll(plan, 0) => say!("From now on, # arrive again", all_planned(plan)),
        Headline::DeliversAll(plan, count) => say!(
            "# gets # held # from #",
            plan.to,
            *count,
            messages(plan.kind),
            plan.from
        ),
        Headline::IsRefused(id) => say!("# is refused", *id).of_kind(ClauseKind::Refused),
        Headline::Votes(voter, candidate) => say!("# votes for #", *voter, *candidate),
        Headline::Ignores { server, is_stale } => match is_stale {
            true => say!(
                "# ignores the message, because it is from an earlier term",
                *server
            ),
            false => say!("# ignores the message", *server),
        },
        Headline::IgnoresStale(server) => say!("# ignores those from an earlier term", *server),
        Headline::NothingFollows => say!("Nothing else is on its way"),
        Headline::Waited(time, leader, availability) => verdict(*time, *leader, *availability),
        Headline::Isolated(ids) => agreeing(
            ids,
            "# is cut off from the other servers",
            "# are cut off from the other servers",
        ),
        Headline::CarriedOut(commands) => carried_out(commands),
        Headline::Objection(why) => objection(why),
        Headline::Limit(limit) => {
            let limit = match limit {
                StepLimit::Commands => "2,000 timed commands",
                StepLimit::Text => "64 KiB of timed commands",
                StepLimit::Time => "24 simulated hours",
                StepLimit::Events => "300,000 simulated events for all steps",
                StepLimit::Past => "1,000,000 simulated events before the first move",
            };
            say!("This step did not end: it reached the limit of #", say!(limit))
        }
    }
}

/// The label joins the clause and its obstacle, if there is one.
fn why(label: &str, clause: Phrase, obstacle: Option<&Obstacle>) -> Phrase {
    let Some(obstacle) = obstacle else {
        return clause;
    };
    let cause = match obstacle {
        Obstacle::EarlierTerm => say!("it is from an earlier term"),
        Obstacle::BothMajorities => say!("it needs a majority of both the old and the new voters"),
        Obstacle::NewMajority => say!("it needs a majority of the new voters"),
        Obstacle::Unsynced(ids) => agreeing(ids, "# has not synced it", "# have not synced it"),
        Obstacle::Unacknowledged(leader, ids) => say!("# has no acknowledgement from #", *leader, list(ids)),
        Obstacle::SteppedDown(id) => say!("# has stepped down", *id).of_kind(ClauseKind::StepDown),
        Obstacle::KnowsNoLeader(Some(leader)) => say!("it has not yet heard from the leader, #", *leader),
        Obstacle::KnowsNoLeader(None) => say!("it knows no leader"),
        Obstacle::Absent(id, absence) => absent(&[*id], *absence),
        Obstacle::ForwardLost(leader, follower) => say!(
            "# is paused, and the request that # forwards is lost",
            *leader,
            *follower
        )
        .of_kind(ClauseKind::LostForward),
        Obstacle::NothingCommitted(id) => say!("# has not committed an entry of its own term", *id)
            .of_kind(ClauseKind::WaitingRead)
            .about(Referent::Log),
        Obstacle::Unconfirmed(id) => {
            say!("no majority confirms that # still leads", *id).of_kind(ClauseKind::WaitingRead)
        }
        Obstacle::NotLeader => say!("it is not the leader"),
        Obstacle::NoLongerLeader => say!("it is no longer the leader").of_kind(ClauseKind::StepDown),
        Obstacle::HandingOver => say!("it is handing over"),
    };
    say!(label, clause, cause)
}

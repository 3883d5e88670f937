//! What happened during a step besides what it says.

use super::accounts::clauses;
use super::phrases::{entry_name, handled, list, planned, reads};
use raft_scenario::Aside;
use raft_trace::Outcome;
use std::slice;

#[expect(clippy::too_many_lines, reason = "one arm for each aside")]
pub(super) fn aside(aside: &Aside) -> String {
    match aside {
        Aside::HeartbeatsLost(leader, ids) => format!("{leader}’s heartbeats to {} are lost", list(ids)),
        Aside::TimersFireFirst(ids) => format!(
            "The timers of {} fire first, and those requests are lost",
            list(ids)
        ),
        Aside::Rival(account) => clauses(slice::from_ref(account)).join(". "),
        Aside::Wins(id, term) => format!("{id} wins term {}", term.0),
        Aside::Deposed(id, term) => format!("{id} learns of term {} and steps down", term.0),
        Aside::LosesQuorum(id) => {
            format!("{id} steps down, because no majority has answered it (CheckQuorum)")
        }
        Aside::Retires(id) => format!("{id} steps down, because it is no longer a voter"),
        Aside::StillLeads(id, term) => format!("{id} still acts as the leader of term {}", term.0),
        Aside::AbortsTransfer(from, to) => format!("{from} gives up the transfer to {to}"),
        Aside::ReachesNobody(id) => format!("{id} reaches no follower"),
        Aside::NoLease(id) => format!("{id} has no valid lease, so it asks its followers"),
        Aside::LostOnTheWay(1) => "A message that was on its way is lost".into(),
        Aside::LostOnTheWay(count) => format!("The network loses {count} messages that were on their way"),
        Aside::Taken { plan, is_repeated } => {
            let but = if *is_repeated {
                ", but the leader sends another"
            } else {
                ""
            };
            format!("The {} is {}{but}", planned(plan), handled(plan.handling))
        }
        Aside::InstallsSnapshot(id, through) => {
            format!("{id} installs a snapshot through entry {}", through.0)
        }
        Aside::Replaced(ids, first, last) => match first == last {
            true => format!("The old entry {} is replaced on {}", first.0, list(ids)),
            false => format!(
                "The old entries {} to {} are replaced on {}",
                first.0,
                last.0,
                list(ids)
            ),
        },
        Aside::Committed {
            first,
            last,
            payload,
            with_own,
        } => {
            let too = if *with_own { " too" } else { "" };
            match last.0 - first.0 {
                0 => format!("{} is committed{too}", entry_name(*first, payload.as_ref())),
                1 => format!("Entries {} and {} are committed{too}", first.0, last.0),
                _ => format!("Entries {} to {} are committed{too}", first.0, last.0),
            }
        }
        Aside::Answered {
            client,
            operation,
            outcome,
            is_stale,
        } => {
            let end = match outcome {
                Outcome::Ok { value, .. } if operation.reads() => reads(value.as_deref(), *is_stale),
                Outcome::Ok { .. } => "succeeds".into(),
                Outcome::Failed => "fails".into(),
                Outcome::Unknown => "ends with an unknown outcome".into(),
            };
            format!("{client}’s {operation} {end}")
        }
        Aside::SucceedsEarly(client) => format!("{client} is told that it succeeded"),
        Aside::GivesUp(client) => format!("{client} gives up"),
        Aside::Unanswered(client) => format!("{client} has no answer yet"),
        Aside::TakesEffectOnce => {
            "The log has this write more than once, but it takes effect only once".into()
        }
        Aside::DiskFull(id) => format!("{id} stops, because its disk is full"),
        Aside::Violates(violation) => violation.to_string().trim_end_matches('.').into(),
        Aside::More => "More happens than is listed here".into(),
    }
}

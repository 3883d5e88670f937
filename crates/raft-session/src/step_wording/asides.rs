//! What happened during a step besides what it says.

use super::accounts::{causes, clauses};
use super::phrases::{
    Audience, agreeing, are, entries, entry_name, handled, list, manner, messages, reads, taken, wins,
};
use raft_core::{Duration, NodeId, Role};
use raft_scenario::{Aside, LeaseLack, MessageContent, MessageGist, Withdrawal};
use raft_trace::Outcome;
use std::slice;

/// One clause for each sentence. Only a rival can have more than one.
#[expect(clippy::too_many_lines, reason = "one arm for each aside")]
pub(super) fn aside(aside: &Aside, audience: Audience) -> Vec<String> {
    vec![match aside {
        Aside::HeartbeatsLost(leader, ids) => format!("{leader}’s heartbeats to {} are lost", list(ids)),
        Aside::HeartbeatsComeFirst(leader, ids) => {
            format!("{leader}’s heartbeats reach {} before the timeout", list(ids))
        }
        Aside::TimersFireFirst(ids) => format!(
            "the timers of {} fire first, and those requests are lost",
            list(ids)
        ),
        Aside::LostAttempt {
            candidate,
            term,
            reasons,
        } => {
            let attempt = match term {
                Some(term) => format!("{candidate}’s attempt in term {} fails", term.0),
                None => format!("{candidate} gets too few pre-votes at first"),
            };
            match causes(reasons) {
                Some(causes) => format!("{attempt}: {causes}"),
                None => attempt,
            }
        }
        Aside::Rival(account) => return clauses(slice::from_ref(account), audience),
        Aside::Stands(id, term) => format!("{id} starts an election in term {}", term.0),
        Aside::Withdraws(ids, role, because) => withdraws(ids, *role, *because),
        Aside::Wins(victory) => wins(victory) + &manner(victory),
        Aside::Deposed(id, term) => format!("{id} learns of term {} and steps down", term.0),
        Aside::LosesQuorum(id) => {
            format!("{id} steps down, because no majority has answered it (CheckQuorum)")
        }
        Aside::Retires(id) => format!("{id} steps down, because it is no longer a voter"),
        Aside::StillLeads(id, term) => format!("{id} still acts as the leader of term {}", term.0),
        Aside::AbortsTransfer(from, to) => format!("{from} gives up the transfer to {to}"),
        Aside::ReachesNobody(id) => format!("{id} reaches no follower"),
        Aside::LeaseRunsOut(id) => format!("{id}’s lease runs out"),
        Aside::NoLease(id, lack) => {
            let lack = match lack {
                LeaseLack::NoStickiness => "has no lease without stickiness",
                LeaseLack::Unconfirmed => {
                    "has had no lease since its election or the last change of a setting"
                }
                LeaseLack::RanOut => "no longer has a valid lease",
                LeaseLack::HandedOver => "gave up its lease when it sent TimeoutNow",
            };
            format!("{id} {lack}, so it asks its followers")
        }
        Aside::WaitsForDisks { servers, longest, .. } => match servers[..] {
            [id] => format!("the step waits {} for {id}’s disk", rounded(*longest)),
            _ => format!(
                "the step waits for the disks of {}, up to {} for a write",
                list(servers),
                rounded(*longest)
            ),
        },
        Aside::SlowWriteEnds(ids) => agreeing(ids, "finishes a slow write", "finish slow writes"),
        Aside::WaitsForMessage(from, to, time) => format!(
            "the step waits {} for a message from {from} to {to}",
            rounded(*time)
        ),
        Aside::LostOnTheWay(1) => "a message that was on its way is lost".into(),
        Aside::LostOnTheWay(count) => format!("the network loses {count} messages that were on their way"),
        Aside::Taken(handling, gist) => taken(*handling, gist),
        Aside::Repeated(gist, _) => repeated(gist),
        Aside::TakesAll { plan, is_awaited } => {
            let (messages, handled) = (messages(plan.kind), handled(plan.handling));
            let end = match *is_awaited && audience == Audience::Author {
                true => ", and the step does not wait for them",
                false => "",
            };
            format!("{messages} from {} to {} are {handled}{end}", plan.from, plan.to)
        }
        Aside::LinkFull(from, to) => {
            format!("the link from {from} to {to} is full, so further messages are lost")
        }
        Aside::TakesSnapshot(ids) => agreeing(
            ids,
            "compacts its log into a snapshot",
            "compact their logs into snapshots",
        ),
        Aside::InstallsSnapshot(ids, through) => format!(
            "{} a snapshot through entry {}",
            agreeing(ids, "installs", "install"),
            through.0
        ),
        Aside::LosesEntries(id, first, last) => {
            format!("{id} loses {}, which it had not synced", entries(*first, *last))
        }
        Aside::Replaced(ids, first, last) => {
            let is = if first == last { "is" } else { "are" };
            format!(
                "the old {} {is} replaced on {}",
                entries(*first, *last),
                list(ids)
            )
        }
        Aside::Committed {
            first,
            last,
            payload,
            with_own,
        } => {
            let too = if *with_own { " too" } else { "" };
            match first == last {
                true => format!("{} is committed{too}", entry_name(*first, payload.as_ref())),
                false => format!("{} are committed{too}", entries(*first, *last)),
            }
        }
        Aside::Answered {
            client,
            operation,
            outcome,
            is_stale,
            ..
        } => {
            let end = match outcome {
                Outcome::Ok { value, .. } if operation.reads() => reads(value.as_deref(), *is_stale),
                Outcome::Ok { .. } => "succeeds".into(),
                Outcome::Failed => "fails".into(),
                Outcome::Unknown => "ends with an unknown outcome".into(),
            };
            format!("{client}’s {operation} {end}")
        }
        Aside::SucceedsEarly(client) => format!("{client} is told that its write succeeded"),
        Aside::GivesUp(client) => format!("{client} gives up"),
        Aside::Unanswered(client) => format!("{client} has no answer yet"),
        Aside::StillOpen(client, operation) => format!("{client}’s {operation} still has no answer"),
        Aside::EndlessRetries => "the step does not wait for further retries of the clients".into(),
        Aside::TakesEffectOnce => {
            "the log has this write more than once, but it takes effect only once".into()
        }
        Aside::DiskFull(id) => format!("{id} stops, because its disk is full"),
        Aside::Violates(violation) => violation.to_string().trim_end_matches('.').into(),
        Aside::More => "more happens than is listed here".into(),
    }]
}

fn withdraws(ids: &[NodeId], role: Role, because: Withdrawal) -> String {
    let pre = if role == Role::PreCandidate { "pre-" } else { "" };
    let (role, it, s) = match ids {
        [_] => (format!("a {pre}candidate"), "it", "s"),
        _ => (format!("{pre}candidates"), "they", ""),
    };
    let cause = match because {
        Withdrawal::Leader(leader) => format!("hear{s} from the leader, {leader}"),
        Withdrawal::Term(term) => format!("learn{s} of term {}", term.0),
        Withdrawal::Vote => format!("vote{s} for another server"),
    };
    format!("{} no longer {role}, because {it} {cause}", are(ids))
}

fn repeated(
    &MessageGist {
        kind,
        from,
        to,
        content,
        answers_heartbeat,
    }: &MessageGist,
) -> String {
    match content {
        MessageContent::Entries(first, last) => {
            format!("{from} sends {} to {to} again", entries(first, last))
        }
        MessageContent::Acknowledges(index) => {
            let reply = if answers_heartbeat {
                "its reply to a heartbeat"
            } else {
                "a later reply"
            };
            format!("{from} still acknowledges entry {}, in {reply}", index.0)
        }
        _ => format!("a later {} from {from} reaches {to}", kind.name()),
    }
}

/// `40ms`, `1.5s`, `5s`
fn rounded(Duration(micros): Duration) -> String {
    let (millis, tenths) = ((micros + 500) / 1_000, (micros + 50_000) / 100_000);
    match (millis, tenths % 10) {
        (..1_000, _) => format!("{}ms", millis.max(1)),
        (_, 0) => format!("{}s", tenths / 10),
        (_, tenth) => format!("{}.{tenth}s", tenths / 10),
    }
}

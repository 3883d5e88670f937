//! The reasons for a headline, and the advice for the author.

use super::phrases::{Audience, absent, agreeing, are, have, list, share};
use raft_core::{Configuration, NodeId, Refusal, Term};
use raft_scenario::{Absence, Advice, Command, Reason};
use raft_trace::Handling;

pub(super) fn reason(reason: &Reason, audience: Audience) -> String {
    match reason {
        Reason::LongerLog { servers, .. } if audience == Audience::Reader => {
            agreeing(servers, "has a longer log", "have longer logs")
        }
        Reason::LongerLog {
            servers,
            last,
            candidate: (id, own),
        } => format!(
            "{} at index {}, and {id}’s at index {}",
            logs_end(servers),
            last.0,
            own.0
        ),
        Reason::LaterLog { servers, .. } if audience == Audience::Reader => {
            logs_end(servers) + " in a later term"
        }
        Reason::LaterLog {
            servers,
            last,
            candidate: (id, own),
        } => match own {
            Term(0) => format!("{} in term {}, and {id}’s is empty", logs_end(servers), last.0),
            Term(own) => format!(
                "{} in term {}, and {id}’s in term {own}",
                logs_end(servers),
                last.0
            ),
        },
        Reason::Refused(ids, because) => refusal(*because, ids),
        Reason::Absent(ids, Absence::Silent) => format!("no answer arrives from {}", list(ids)),
        Reason::Absent(ids, absence) => absent(ids, *absence),
        Reason::AtMost(id, count) => format!("{id} can get at most {}", share(count, " votes")),
        Reason::StepsDownFirst(id) => format!("{id} steps down before it sends TimeoutNow"),
        Reason::NotCaughtUp(from, to) => {
            format!("{from} sends no TimeoutNow, because {to} has not acknowledged its whole log")
        }
        Reason::TimeoutNowLost(id) => format!("the TimeoutNow does not reach {id}"),
        Reason::TimeoutNowIgnored(id) => format!("{id} ignores the TimeoutNow"),
        Reason::EmptyLog => "its log is empty".into(),
        Reason::JointCopies(count) => format!("the entry is on {}", share(count, "")),
        Reason::Unsynced(ids) => have(ids) + " not synced the entry",
        Reason::Synced(ids) => have(ids) + " already synced the entry",
        Reason::Members(configuration) => members(configuration),
        Reason::NotInForce(ids) => format!("the change is not yet in force on {}", list(ids)),
        Reason::DoesNotReach(ids) => format!("the entry does not reach {}", list(ids)),
        Reason::AwaitsAcknowledgements(id) => format!("{id} is waiting for the acknowledgements"),
        Reason::OnlyLeaderKnows(id) => format!("only {id} knows that it is committed"),
    }
}

pub(super) fn advice(advice: Advice) -> String {
    match advice {
        Advice::ActVia(id) => format!("To let {id} act as the leader, write “via {id}”"),
        Advice::AskVia(id) => format!("To ask {id}, write “via {id}”"),
        Advice::ViaOrNobody(id) => format!("Write “via {id}” to ask it, or “to nobody” to reach no follower"),
        Advice::CheckQuorum => {
            "A leader refuses until it restarts, or steps down with “set check-quorum on”".into()
        }
        Advice::SpareServers => "To begin with spare servers, write a header line such as “voters 3”".into(),
        Advice::StopLoad(client) => format!("Write “load {client} stop” first"),
        Advice::Restart(id) => format!("Write “restart {id}”"),
        Advice::Resume(id) => format!("Write “resume {id}”"),
        Advice::CrashFirst(id) => format!("Write “crash {id}” first"),
        Advice::CrashAfter(id, kind) => format!(
            "To lose the request in a crash, end this step with “until {}”, and crash {id} after it",
            kind.name()
        ),
        Advice::ReplicateFirst => "Write “replicate” first".into(),
        Advice::PlanAll(plan) => {
            let verb = if plan.handling == Handling::Hold {
                "hold"
            } else {
                "lose"
            };
            format!("To {verb} every such message, write “{}”", Command::PlanAll(plan))
        }
        Advice::UntilReceived => {
            "To stop before the entry is synced, end the step with “until received”".into()
        }
        Advice::Stickiness => {
            "To give leaders a lease, write “set stickiness on” before the first step".into()
        }
    }
}

fn members(configuration: &Configuration) -> String {
    let mut text = format!("Voters: {}", list(&configuration.voters));
    if configuration.is_joint() {
        text += &format!(", jointly with {}", list(&configuration.outgoing));
    }
    if !configuration.learners.is_empty() {
        text += &format!(". Learners: {}", list(&configuration.learners));
    }
    text
}

/// `S2’s log ends`, `the logs of S2 and S3 end`
fn logs_end(ids: &[NodeId]) -> String {
    match ids {
        [id] => format!("{id}’s log ends"),
        _ => format!("the logs of {} end", list(ids)),
    }
}

/// Why these servers refuse a request.
fn refusal(because: Refusal, ids: &[NodeId]) -> String {
    match because {
        Refusal::LogBehind { .. } => agreeing(ids, "has a more up-to-date log", "have more up-to-date logs"),
        Refusal::StaleTerm { ours, .. } => format!("{} already in term {}", are(ids), ours.0),
        Refusal::AlreadyVoted { candidate } if ids == [candidate] => {
            format!("{candidate} has voted for itself")
        }
        Refusal::AlreadyVoted { candidate } => format!("{} voted for {candidate}", have(ids)),
        Refusal::NoVote => have(ids) + " no vote",
        Refusal::HearsLeader { leader: Some(leader) } if ids == [leader] => {
            format!("{leader} still acts as the leader")
        }
        Refusal::HearsLeader { leader: Some(leader) } => format!(
            "{} {leader} as the leader",
            agreeing(ids, "still regards", "still regard")
        ),
        Refusal::HearsLeader { leader: None } => list(ids) + " may have heard from a leader recently",
        Refusal::LogTooShort { prev_log_index, .. } => format!("{} no entry {}", have(ids), prev_log_index.0),
        Refusal::TermMismatch { prev_log_index, .. } => {
            format!("{} a different entry {}", have(ids), prev_log_index.0)
        }
    }
}

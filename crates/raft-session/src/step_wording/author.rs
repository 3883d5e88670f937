//! What only the author reads: exact numbers, and advice. It is not translated.

use super::phrases::list;
use super::reasons;
use raft_core::{NodeId, Term};
use raft_scenario::{Advice, Command, EntrySpread, Reason};
use raft_trace::Handling;

/// `on 2 of 3, committed`, for the margin of an editor.
pub(super) fn copies(entry: &EntrySpread) -> String {
    let not = if entry.is_committed { "" } else { "not " };
    format!("on {} of {}, {not}committed", entry.copies, entry.voters)
}

pub(super) fn reason(reason: &Reason) -> String {
    match reason {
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
        _ => reasons::reason(reason).to_string(),
    }
}

/// `S2’s log ends`, `the logs of S2 and S3 end`
fn logs_end(ids: &[NodeId]) -> String {
    match ids {
        [id] => format!("{id}’s log ends"),
        _ => format!("the logs of {} end", list(ids)),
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
        Advice::RenewLease => "To renew it, write “replicate”".into(),
        Advice::StayJoint => "To stop in the joint configuration, end the step with “until stored”".into(),
        Advice::Inflight(count) => {
            format!("To send it without waiting, write “set inflight {count}” before the first step")
        }
        Advice::Stickiness => {
            "To give leaders a lease, write “set stickiness on” before the first step".into()
        }
    }
}

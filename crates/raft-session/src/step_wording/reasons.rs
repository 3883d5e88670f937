//! The reasons for a headline, and the advice for the author.

use super::phrases::{absent, are, have, list, share};
use raft_core::{Configuration, NodeId, Refusal, Term};
use raft_scenario::{Absence, Advice, Reason};

pub(super) fn reason(reason: &Reason) -> String {
    match reason {
        Reason::Refused(ids, because) => refusal(*because, ids),
        Reason::Absent(ids, Absence::Silent) => format!("No answer arrives from {}", list(ids)),
        Reason::Absent(ids, absence) => absent(ids, *absence),
        Reason::AtMost(count) => format!("It can get at most {}", share(count, "votes")),
        Reason::Members(configuration) => members(configuration),
        Reason::NotInForce(ids) => format!("It is not yet in force on {}", list(ids)),
        Reason::DoesNotReach(ids) => format!("It does not reach {}", list(ids)),
        Reason::AwaitsAcknowledgements(id) => format!("{id} is waiting for the acknowledgements"),
        Reason::OnlyLeaderKnows(id) => format!("Only {id} knows that"),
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

/// Why these servers refuse a request. "Its" refers to the sender.
fn refusal(because: Refusal, ids: &[NodeId]) -> String {
    let who = list(ids);
    let (who_is, who_has) = (are(ids), have(ids));
    let logs_end = match ids {
        [_] => format!("The log of {who} ends"),
        _ => format!("The logs of {who} end"),
    };
    match because {
        Refusal::LogBehind {
            their_term, our_term, ..
        } if our_term > their_term => match their_term {
            Term(0) => format!("{logs_end} in term {}, and its own is empty", our_term.0),
            Term(own) => format!("{logs_end} in term {}, and its own in term {own}", our_term.0),
        },
        Refusal::LogBehind {
            their_index,
            our_index,
            ..
        } => {
            format!(
                "{logs_end} at index {}, and its own at index {}",
                our_index.0, their_index.0
            )
        }
        Refusal::StaleTerm { ours, .. } => format!("{who_is} already in term {}", ours.0),
        Refusal::AlreadyVoted { candidate } if ids == [candidate] => format!("{who} has voted for itself"),
        Refusal::AlreadyVoted { candidate } => format!("{who_has} voted for {candidate}"),
        Refusal::NoVote => format!("{who_has} no vote"),
        Refusal::HearsLeader { leader: Some(leader) } if ids == [leader] => {
            format!("{who} still acts as the leader")
        }
        Refusal::HearsLeader { leader: Some(leader) } => format!("For {who}, {leader} is still the leader"),
        Refusal::HearsLeader { leader: None } => format!("{who} may have heard from a leader recently"),
        Refusal::LogTooShort { prev_log_index, .. } => format!("{who_has} no entry {}", prev_log_index.0),
        Refusal::TermMismatch { prev_log_index, .. } => {
            format!("{who_has} a different entry {}", prev_log_index.0)
        }
    }
}

//! Joins a headline, its reasons and its advice.

use super::phrases::Audience;
use super::{headlines, reasons};
use raft_scenario::{Account, Reason};

/// One clause for each sentence.
pub(super) fn clauses(accounts: &[Account], audience: Audience) -> Vec<String> {
    let mut clauses = Vec::new();
    for account in accounts {
        clauses.push(headlines::headline(&account.headline));
        if audience == Audience::Author {
            clauses.extend(
                account
                    .reasons
                    .iter()
                    .map(|reason| reasons::reason(reason, audience)),
            );
            clauses.extend(account.advice.map(reasons::advice));
            continue;
        }
        clauses.extend(causes(&account.reasons));
        for reason in &account.reasons {
            if !is_cause(reason) && !matches!(reason, Reason::AtMost(..)) {
                clauses.push(reasons::reason(reason, audience));
            }
        }
    }
    clauses
}

/// `S2 has a longer log, and S1 is down`
pub(super) fn causes(reasons: &[Reason]) -> Option<String> {
    let causes = reasons.iter().filter(|reason| is_cause(reason));
    let mut causes: Vec<String> = causes
        .map(|cause| reasons::reason(cause, Audience::Reader))
        .collect();
    let last = causes.pop()?;
    Some(match causes.is_empty() {
        true => last,
        false => format!("{}, and {last}", causes.join(", ")),
    })
}

/// Whether it says why. The others are details.
fn is_cause(reason: &Reason) -> bool {
    match reason {
        Reason::LongerLog { .. }
        | Reason::LaterLog { .. }
        | Reason::Refused(..)
        | Reason::Absent(..)
        | Reason::StepsDownFirst(_)
        | Reason::NotCaughtUp(..)
        | Reason::TimeoutNowLost(_)
        | Reason::TimeoutNowIgnored(_) => true,
        Reason::AtMost(..)
        | Reason::EmptyLog
        | Reason::JointCopies(_)
        | Reason::Unsynced(_)
        | Reason::Synced(_)
        | Reason::Members(_)
        | Reason::NotInForce(_)
        | Reason::DoesNotReach(_)
        | Reason::AwaitsAcknowledgements(_)
        | Reason::OnlyLeaderKnows(_) => false,
    }
}

/// Makes a sentence of each clause.
pub(super) fn paragraph(clauses: &[String]) -> String {
    let mut text = String::new();
    for clause in clauses {
        if !text.is_empty() {
            text.push(' ');
        }
        let mut letters = clause.chars();
        text.extend(letters.next().map(|first| first.to_ascii_uppercase()));
        text += letters.as_str();
        text.push('.');
    }
    text
}

//! Joins a headline, its reasons and its advice.

use super::phrase::Phrase;
use super::phrases::{Audience, series};
use super::{author, headlines, reasons};
use raft_scenario::{Account, Reason, Scenario};

/// One clause for each sentence.
pub(super) fn clauses(accounts: &[Account], audience: Audience) -> Vec<Phrase> {
    let mut clauses = Vec::new();
    for account in accounts {
        clauses.push(headlines::headline(&account.headline, audience));
        if audience == Audience::Author {
            clauses.extend(account.reasons.iter().map(author::reason));
            clauses.extend(
                account
                    .advice
                    .filter(|advice| !author::is_afterword(*advice))
                    .map(author::advice),
            );
            continue;
        }
        clauses.extend(causes(&account.reasons));
        for reason in &account.reasons {
            if !is_cause(reason) && !matches!(reason, Reason::AtMost(..)) {
                clauses.push(reasons::reason(reason));
            }
        }
    }
    clauses
}

/// `S2 has a longer log, and S1 is down`
pub(super) fn causes(reasons: &[Reason]) -> Option<Phrase> {
    // Readers do not get the terms and indexes in which these reasons differ.
    let mut merged: Vec<Reason> = Vec::new();
    'next: for reason in reasons.iter().filter(|reason| is_cause(reason)) {
        for known in &mut merged {
            if let (Reason::LaterLog { servers, .. }, Reason::LaterLog { servers: more, .. })
            | (Reason::LongerLog { servers, .. }, Reason::LongerLog { servers: more, .. }) =
                (known, reason)
            {
                servers.extend(more);
                continue 'next;
            }
        }
        merged.push(reason.clone());
    }
    let causes: Vec<Phrase> = merged.iter().map(reasons::reason).collect();
    (!causes.is_empty()).then(|| series(&causes, "#, #", "#, and #"))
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
        | Reason::Needs(..)
        | Reason::NoMajoritySide
        | Reason::Blocked(_)
        | Reason::PreventsElection(_)
        | Reason::EndlessTransfer(_)
        | Reason::NeverResends(..)
        | Reason::LateVotes
        | Reason::NobodyCanWin
        | Reason::Disrupts(_)
        | Reason::LaterTerm(_)
        | Reason::BeingRemoved(_)
        | Reason::LateHeartbeats
        | Reason::AboutToTimeOut(_)
        | Reason::Transferring(..)
        | Reason::ShortQuorumTimeout
        | Reason::LowBandwidth
        | Reason::SlowRoundTrip
        | Reason::SlowDisks(_)
        | Reason::Overloaded
        | Reason::HeavyLoss(_)
        | Reason::SimilarTimeouts
        | Reason::UnevenRace
        | Reason::VotesIgnored(_)
        | Reason::TimeoutNowIgnored(_) => true,
        Reason::AtMost(..)
        | Reason::SplitVote
        | Reason::EmptyLog
        | Reason::JointCopies(_)
        | Reason::Unsynced(_)
        | Reason::Synced(_)
        | Reason::Members(..)
        | Reason::CommitUnannounced(_)
        | Reason::NotInForce(_)
        | Reason::NotStoredOn(_)
        | Reason::AwaitsReply(..)
        | Reason::AwaitsAcknowledgements(_)
        | Reason::MayWin(_)
        | Reason::StopsAtNextWrite(_)
        | Reason::BlockedByDisk(_)
        | Reason::SendsFromDisk(_)
        | Reason::DeposedInTrial(_)
        | Reason::StopsInTrial(_)
        | Reason::RecoversInTrial
        | Reason::LagInTrial(..)
        | Reason::Rejects(..)
        | Reason::NextIndex(..)
        | Reason::RepliesWithTerm(..)
        | Reason::HeartbeatsPass
        | Reason::FeatureOff(_)
        | Reason::OnlyLeaderKnows(_) => false,
    }
}

/// Makes a sentence of each clause.
pub(super) fn paragraph(clauses: &[Phrase], scenario: &Scenario) -> String {
    let mut text = String::new();
    for clause in clauses {
        if !text.is_empty() {
            text.push(' ');
        }
        clause.write(&mut text, Some(scenario), true);
        text.push('.');
    }
    text
}

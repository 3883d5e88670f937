//! Joins a headline, its reasons and its advice.

use super::{headlines, reasons};
use raft_scenario::Account;

/// The sentences of these accounts, without their full stops.
pub(super) fn clauses(accounts: &[Account]) -> Vec<String> {
    let mut clauses = Vec::new();
    for account in accounts {
        clauses.push(headlines::headline(&account.headline));
        clauses.extend(account.reasons.iter().map(reasons::reason));
        clauses.extend(account.advice.map(reasons::advice));
    }
    clauses
}

pub(super) fn paragraph(clauses: &[String]) -> String {
    if clauses.is_empty() {
        return String::new();
    }
    clauses.join(". ") + "."
}

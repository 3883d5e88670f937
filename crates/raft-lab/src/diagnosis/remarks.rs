//! The remarks at the end of a diagnosis.

use super::diagnose::Diagnosis;
use super::mechanism::Mechanism;
use super::remedy::Remedies;
use super::words::plural;
use raft_session::orders::RefusedOrder;

/// More refused orders than this are only counted.
const MOST_ORDERS: usize = 4;

impl Diagnosis {
    /// What an operator should know beside the troubles and their remedies, in sentences.
    #[must_use]
    pub fn remarks(&self, remedies: &Remedies) -> Vec<String> {
        let mut remarks: Vec<String> = self
            .refused
            .iter()
            .take(MOST_ORDERS)
            .map(RefusedOrder::text)
            .collect();
        if let Some(more @ 1..) = self.refused.len().checked_sub(MOST_ORDERS) {
            remarks.push(format!(
                "The same goes for {}.",
                plural(more as u64, "more command")
            ));
        }
        let is_told = |server| {
            self.troubles
                .iter()
                .any(|trouble| trouble.mechanism == Mechanism::Removed { server })
        };
        for server in self.removed.iter().filter(|server| !is_told(**server)) {
            remarks.push(format!(
                "{server} was removed, but does not know it, and asks for votes."
            ));
        }
        remarks.extend(
            self.not_judged
                .iter()
                .chain(&remedies.not_judged)
                .map(|open| open.text(self.trial_events)),
        );
        if remedies.found.is_empty()
            && remedies.not_judged.is_empty()
            && !self.troubles.is_empty()
            && !self.has_steps
        {
            if self.has_recovered {
                remarks.push("The cluster has recovered.".into());
            } else {
                remarks.push("No remedy was found.".into());
            }
        }
        remarks
    }
}

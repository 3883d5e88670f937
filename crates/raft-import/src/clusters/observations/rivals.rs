//! Why two servers keep standing in the same terms: their timeouts are alike, or one of them mishandles a later term.

use super::elections::REPEATED;
use super::history::When;
use super::{Lapse, Moment, Seen, TraceClock, names};

/// Candidates that stand within this many µs may not have heard of each other. The labs delay a message by up to 27 ms.
const TOGETHER_US: u64 = 30_000;

/// Random timeouts coincide now and then, but hardly this often in a row.
const COINCIDENCES: usize = 4;

impl Moment<'_> {
    pub(super) fn rivalry(&self) -> Option<String> {
        if self.clock == TraceClock::None {
            return None;
        }
        let mut pairs = Vec::new();
        for server in self.answering() {
            let rivals = self.answering().filter(|rival| rival.id != server.id);
            pairs.extend(rivals.map(|rival| (server, rival)));
        }
        if let Some(sentence) = pairs
            .iter()
            .find_map(|&(one, other)| self.stand_together(one, other))
        {
            return Some(sentence);
        }
        let late = pairs.iter().filter_map(|&(server, rival)| {
            let (hears, sentence) = self.stands_in_used_terms(server, rival)?;
            Some((hears, self.log_end(server), sentence))
        });
        late.max().map(|(.., sentence)| sentence)
    }

    /// The terms since the last leader in which a server stood, and when.
    fn candidacies(&self, server: Seen) -> Vec<(u64, When)> {
        let stood = self.open_terms(server).filter(|(_, did)| did.stood);
        stood.map(|(term, did)| (term, did.entered)).collect()
    }

    /// Two servers stand at the same moment in most of their elections.
    fn stand_together(&self, one: Seen, other: Seen) -> Option<String> {
        let candidacies = self.candidacies(one);
        let (mut gaps, mut timeouts) = (Vec::new(), Vec::new());
        for (&(term, when), &(next, then)) in candidacies.iter().zip(candidacies.iter().skip(1)) {
            let Some(rival) = other.history.terms.get(&next) else {
                continue;
            };
            let gap = rival.entered.at.0.abs_diff(then.at.0);
            if rival.stood && gap <= TOGETHER_US && next == term + 1 {
                gaps.push(gap);
                timeouts.push(then.at.0.saturating_sub(when.at.0));
            }
        }
        if !self.has_times() || gaps.len() < COINCIDENCES || 2 * gaps.len() <= candidacies.len() {
            return None;
        }
        let (gap, shortest, longest) = (
            *gaps.iter().max()?,
            *timeouts.iter().min()?,
            *timeouts.iter().max()?,
        );
        let spread = longest - shortest;
        // Scheduling alone makes a fixed timeout vary by up to a tenth.
        let reason = if spread <= longest / 10 {
            format!(
                "Their timeouts are nearly equal: about {}. Only random timeouts keep candidates apart (§5.2).",
                Lapse::Micros(shortest.midpoint(longest))
            )
        } else if spread > 4 * gap {
            // Independent timers that vary so much would have drifted apart.
            format!(
                "Yet these terms lasted from {} to {}. Does a candidate become a follower and clear its vote when it adopts a later term (§5.1)? If so, do both use the same random seed?",
                Lapse::Micros(shortest),
                Lapse::Micros(longest)
            )
        } else {
            return None;
        };
        Some(format!(
            "{} repeatedly became candidates of the same term within {} of each other. {reason}",
            names([one, other]),
            Lapse::Micros(gap)
        ))
    }

    /// A server keeps standing in terms that a rival has used. Also returns whether it evidently hears from that rival.
    fn stands_in_used_terms(&self, server: Seen, rival: Seen) -> Option<(bool, String)> {
        let is_late = |&(term, when): &(u64, When)| {
            let mut used = rival.history.terms.range(term..).take(2);
            used.any(|(other, did)| {
                let is_long_ago = self.has_times() && did.entered.at.0 + TOGETHER_US < when.at.0;
                did.stood && did.entered < when && (*other > term || is_long_ago)
            })
        };
        let late: Vec<_> = self
            .candidacies(server)
            .into_iter()
            .rev()
            .take_while(is_late)
            .collect();
        if late.len() < REPEATED {
            return None;
        }
        let (mut from_rival, mut from_others) = (0, 0);
        for (&term, _) in server
            .history
            .terms
            .range(late.last()?.0..)
            .filter(|(_, did)| !did.stood)
        {
            // A term in which only the rival stood must have come from it. So must a jump to its term.
            let jumps = !server.history.terms.contains_key(&(term - 1));
            let candidates: Vec<_> = self.candidates_of(term).map(|one| one.id).collect();
            if candidates.contains(&rival.id) && (jumps || candidates.len() == 1) {
                from_rival += 1;
            } else {
                from_others += 1;
            }
        }
        let hears = from_rival >= REPEATED;
        // It does adopt later terms, so the rival is probably on the other side of a partition.
        if !hears && from_others > 0 {
            return None;
        }
        let (name, other, log) = (server.label(), rival.label(), self.log_end(server));
        let is_best = log > self.log_end(rival) && self.answering().all(|one| self.log_end(one) <= log);
        let best = if is_best { " has the best log, but" } else { "" };
        let question = if hears {
            "Does"
        } else {
            "They may be cut off from each other. If not: does"
        };
        let sentence = format!(
            "{name}{best} started each of its last {} elections in a term that {other} had already used. {question} {name} adopt a later term when it refuses a vote (§5.1)?",
            late.len()
        );
        Some((hears, sentence))
    }
}

//! The elections after which a contender leads. `fate.rs` explains why they exist.

use crate::question::{Cell, LogEnd, LogsQuestion, common, row};
use crate::reign::Reign;
use raft_core::{NodeId, Term};
use raft_trace::Fate;
use serde::Serialize;
use std::cmp::Reverse;

/// What becomes of one entry, and why.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct EntryOutlook {
    /// The answer.
    pub fate: Fate,
    /// The voters that have the entry.
    pub holders: Vec<NodeId>,
    /// The servers that can become the leader with their present logs, now or after other elections. All of them have a safe entry, and none
    /// has one that will be lost.
    pub contenders: Vec<NodeId>,
    /// Elections whose last leader lacks the entry, if there are any.
    pub lost: Option<Vec<Reign>>,
    /// Elections whose last leader has the entry, if there are any.
    pub kept: Option<Vec<Reign>>,
}

impl LogsQuestion {
    /// What becomes of one entry, and why. `None` if there is no such entry, or the logs break a rule.
    #[must_use]
    pub fn entry_outlook(&self, cell: Cell) -> Option<EntryOutlook> {
        let (fate, entry) = (self.fate(cell)?, self.log_through(cell)?);
        let has_it = |server: &NodeId| self.log(*server).starts_with(entry);
        let contenders = self.contenders();
        let route = |is_kept: bool| {
            let fitting = contenders.iter().copied().filter(|one| has_it(one) == is_kept);
            // The most up-to-date log needs the fewest elections. But the reader has asked about this server.
            let is_asked = |server| server == cell.server && self.wins(server);
            let best = fitting.max_by_key(|&one| (is_asked(one), self.end(one), Reverse(one)))?;
            Some(Route::to(best, self))
        };
        Some(EntryOutlook {
            fate,
            holders: self.voters().filter(has_it).collect(),
            lost: route(false),
            kept: route(true),
            contenders,
        })
    }
}

/// Elections, and the logs after them.
#[derive(Clone)]
struct Route {
    now: LogsQuestion,
    reigns: Vec<Reign>,
}

impl Route {
    /// The elections after which this contender leads.
    fn to(contender: NodeId, question: &LogsQuestion) -> Vec<Reign> {
        let mut route = Route {
            now: question.clone(),
            reigns: Vec::new(),
        };
        while !route.now.wins(contender) {
            route = route.towards(contender).expect("a contender can become a winner");
        }
        route.elect(contender, route.now.logs.clone());
        route.reigns
    }

    /// Makes the contender a winner, or else the next server whose log allows a deeper cut.
    fn towards(&self, contender: NodeId) -> Option<Route> {
        let now = &self.now;
        let winners: Vec<NodeId> = now.winners().collect();
        let cut = now.deepest_cut(&winners)?;
        let changes_cut =
            |server: &NodeId| now.deepest_cut(&[&winners[..], &[*server]].concat()) != Some(cut);
        let next = match now.end(contender) >= LogEnd::of(cut) {
            true => contender,
            false => now.voters().filter(changes_cut).max_by_key(|one| now.end(*one))?,
        };
        let directly = winners
            .iter()
            .find_map(|leader| self.clone().cut_for(next, *leader));
        directly.or_else(|| {
            // Too many servers are on the side of the cut. So a leader from another side first takes them over.
            let on_side = |server: &&NodeId| now.log(**server).starts_with(cut);
            let cutter = *winners
                .iter()
                .filter(on_side)
                .max_by_key(|one| (now.end(**one), Reverse(*one)))?;
            let other = *winners.iter().find(|server| !on_side(server))?;
            let after_taking_over = |mut route: Route| {
                route.take_over(other, cutter, next, cut);
                route.cut_for(next, cutter)
            };
            // That can cost the cutter its majority. A new entry of its own prevents this.
            after_taking_over(self.clone()).or_else(|| after_taking_over(self.clone().with_entry_of(cutter)))
        })
    }

    /// The leader cuts logs back until `next` can win. `None` if it cannot.
    fn cut_for(mut self, next: NodeId, leader: NodeId) -> Option<Route> {
        let now = &self.now;
        let missing = now.majority().saturating_sub(now.votes(next).count());
        let cut = |follower| Some((follower, self.first_sent(leader, follower)?));
        let cuts = self.refusing(next).filter_map(cut);
        let helpful = cuts.filter(|(_, log)| LogEnd::of(log) <= now.end(next));
        let mut logs = now.logs.clone();
        for (follower, log) in helpful.take(missing) {
            logs[row(follower)] = log.to_vec();
        }
        let is_elected = now.wins(leader);
        self.elect(leader, logs);
        (is_elected && self.now.wins(next)).then_some(self)
    }

    /// The leader replaces the last entry of `cut` on all that refuse `next`, except on the cutter.
    fn take_over(&mut self, leader: NodeId, cutter: NodeId, next: NodeId, cut: &[Term]) {
        let mut logs = self.now.logs.clone();
        for follower in self.refusing(next).filter(|follower| *follower != cutter) {
            if self.now.log(follower).starts_with(cut) {
                logs[row(follower)] = self.now.log(leader)[..cut.len()].to_vec();
            }
        }
        self.elect(leader, logs);
    }

    /// The leader writes one entry, and sends it to nobody.
    fn with_entry_of(mut self, leader: NodeId) -> Route {
        let mut logs = self.now.logs.clone();
        logs[row(leader)].push(self.next_term());
        self.elect(leader, logs);
        self
    }

    /// A follower's log after the first entry that it gets from this leader.
    fn first_sent(&self, leader: NodeId, follower: NodeId) -> Option<&[Term]> {
        let log = self.now.log(leader);
        log.get(..=common(log, self.now.log(follower)))
    }

    fn refusing(&self, candidate: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        let refusals = self.now.candidacy(candidate).refusals;
        refusals.into_iter().map(|refusal| refusal.server)
    }

    fn elect(&mut self, leader: NodeId, logs: Vec<Vec<Term>>) {
        let reign = self.now.reign(self.next_term(), leader, logs);
        self.reigns.push(reign);
    }

    fn next_term(&self) -> Term {
        Term(self.now.highest_term().0 + 1)
    }
}

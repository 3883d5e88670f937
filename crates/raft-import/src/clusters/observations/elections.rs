//! Why a cluster has no leader, or not one that all follow.

use super::history::InTerm;
use super::{Moment, Seen, names};
use crate::words::counted;
use raft_core::Role;
use std::collections::{BTreeMap, BTreeSet};

/// What happens in so many terms is no chance.
pub(super) const REPEATED: usize = 2;

/// A cluster is restless if it elects so many leaders in so many µs.
const RESTLESS: (usize, u64) = (4, 5_000_000);

impl Moment<'_> {
    /// Why nobody leads the highest term. What is more specific comes first.
    pub(super) fn without_leader(&self) -> Vec<String> {
        if let Some(sentence) = self.seen().find_map(|server| self.does_not_take_over(server)) {
            return self.majorities_in_vain().into_iter().chain([sentence]).collect();
        }
        let found = [
            self.votes_not_cleared(),
            self.votes_refused(),
            self.best_log_waits(),
            self.majorities_in_vain(),
            self.rivalry(),
            self.nobody_wins(),
        ];
        found.into_iter().flatten().collect()
    }

    /// The terms that a server has entered since the last one with a leader.
    pub(super) fn open_terms<'s>(
        &self,
        server: Seen<'s>,
    ) -> impl Iterator<Item = (u64, &'s InTerm)> + use<'s> {
        (server.history.terms.range(self.led + 1..)).map(|(term, did)| (*term, did))
    }

    /// The servers that take part in the elections.
    pub(super) fn answering(&self) -> impl Iterator<Item = Seen<'_>> {
        (self.seen()).filter(|server| server.term > self.led && !self.is_silent(*server))
    }

    pub(super) fn candidates_of(&self, term: u64) -> impl Iterator<Item = Seen<'_>> {
        (self.seen()).filter(move |server| server.history.terms.get(&term).is_some_and(|did| did.stood))
    }

    /// The term and the index of the last entry, by which voters compare logs (§5.4.1).
    pub(super) fn log_end(&self, server: Seen) -> (u64, u64) {
        let last = server.log.last().filter(|_| self.shows_logs);
        last.map_or((0, 0), |last| (last.term.0, server.log.len()))
    }

    /// The voters of a candidate in a term, if they are a majority.
    fn majority_for(&self, candidate: Seen, term: u64) -> Option<Vec<Seen<'_>>> {
        let mut voters = self.voters(candidate);
        let all = voters.len();
        voters.retain(|voter| {
            (voter.history.terms.get(&term)).is_some_and(|did| did.vote == Some(candidate.id))
        });
        (2 * voters.len() > all).then_some(voters)
    }

    fn does_not_take_over(&self, candidate: Seen) -> Option<String> {
        let (name, term) = (candidate.label(), candidate.term);
        let voters = self
            .majority_for(candidate, term)
            .filter(|_| candidate.role == Role::Candidate)?;
        Some(format!(
            "{name} has the votes of {} in term {term}, and is still a candidate. With the votes of a majority, a candidate becomes leader (§5.2).",
            names(voters)
        ))
    }

    fn majorities_in_vain(&self) -> Option<String> {
        let of = |server| {
            (self.open_terms(server))
                .filter(move |(term, did)| did.stood && self.majority_for(server, *term).is_some())
        };
        let terms = self.seen().flat_map(of).count();
        (terms >= REPEATED).then(|| {
            format!("In {terms} terms a candidate got the votes of a majority, and did not become leader. Does it count them, and before it times out again (§5.2)?")
        })
    }

    /// The terms in which a server gave no vote, although the candidates' logs were up to date.
    fn refusals(&self, voter: Seen) -> BTreeSet<u64> {
        let deserves = |candidate: Seen| self.log_end(candidate) >= self.log_end(voter);
        let idle = self
            .open_terms(voter)
            .filter(|(_, did)| !did.stood && did.vote.is_none());
        // It may have refused another candidate of that term, and not have heard this one.
        let is_refused = |term: &u64| self.candidates_of(*term).map(deserves).min() == Some(true);
        idle.map(|(term, _)| term).filter(is_refused).collect()
    }

    fn votes_not_cleared(&self) -> Option<String> {
        let count = |voter: Seen| self.refusals(voter).intersection(&voter.stale_votes).count();
        let voter = self.answering().max_by_key(|voter| count(*voter))?;
        let (name, terms) = (voter.label(), count(voter));
        (terms >= REPEATED).then(|| {
            format!("{name} entered {terms} terms with its vote from an earlier term, and did not vote for the candidate. Does it clear its vote when it adopts a later term (Figure 2)?")
        })
    }

    fn votes_refused(&self) -> Option<String> {
        let refusals = |voter: Seen| self.refusals(voter).difference(&voter.stale_votes).count();
        let all = self.answering().map(|voter| (refusals(voter), voter));
        let (voters, terms): (Vec<Seen>, Vec<usize>) = (all.filter(|(terms, _)| *terms >= REPEATED))
            .map(|(terms, voter)| (voter, terms))
            .unzip();
        let terms = terms
            .into_iter()
            .min()
            .filter(|_| self.shows_votes && self.shows_logs)?;
        Some(format!(
            "{} voted for nobody in {terms} terms, although the candidate's log was up to date. The first such candidate of each term gets the vote (§5.2, §5.4.1).",
            names(voters)
        ))
    }

    /// A server that could win lets others stand again and again.
    fn best_log_waits(&self) -> Option<String> {
        // A server that only stands may be cut off.
        let has_answered = |server: &Seen| self.open_terms(*server).any(|(_, did)| !did.stood);
        let best = self
            .answering()
            .filter(has_answered)
            .map(|server| self.log_end(server))
            .max()?;
        let is_behind = |server: Seen| self.log_end(server) < best;
        let rivals = |term: u64| {
            self.candidates_of(term)
                .filter(move |rival| self.log_end(*rival) <= best)
        };
        // The latest terms in which it had no reason to restart its timer.
        let idle_terms = |server: Seen| -> Vec<u64> {
            let has_refused = |term| self.shows_votes || self.candidates_of(term).all(is_behind);
            let latest = server.history.terms.range(self.led + 1..).rev();
            let idle =
                latest.take_while(|(term, did)| !did.stood && did.vote.is_none() && has_refused(**term));
            idle.map(|(term, _)| *term)
                .filter(|term| rivals(*term).next().is_some() && !server.stale_votes.contains(term))
                .collect()
        };
        let waits = |server: &Seen| self.log_end(*server) == best && idle_terms(*server).len() >= REPEATED;
        let waiting: Vec<Seen> = self.answering().filter(waits).collect();
        let (terms, server) = (waiting.iter().map(|server| (idle_terms(*server), server)))
            .min_by_key(|(terms, _)| terms.len())?;
        let rivals: BTreeMap<_, _> = (terms.iter().flat_map(|term| rivals(*term)))
            .map(|rival| (rival.id, rival))
            .collect();
        let (first, last) = (*terms.last()?, terms[0]);
        let lasted = self.age(server.history.terms[&first].entered);
        let lasted = lasted.map(|lasted| format!(", for {lasted}")).unwrap_or_default();
        let (has, its) = if waiting.len() == 1 {
            ("has", "its")
        } else {
            ("have", "their")
        };
        let with_log = match self.shows_logs {
            true => format!(" {has} the best log among the servers that answer, and"),
            false => String::new(),
        };
        let with_worse_log = match rivals.values().all(|rival| is_behind(*rival)) {
            true => ", with a log that is behind (§5.4.1)",
            false => "",
        };
        let instead = format!(
            " {} started elections instead{with_worse_log}.",
            names(rivals.into_values())
        );
        Some(format!(
            "{}{with_log} never became a candidate in terms {first} to {last}{lasted}.{instead} Does a refused vote reset {its} election timer? Only a granted vote and the leader's messages may (Figure 2).",
            names(waiting)
        ))
    }

    fn nobody_wins(&self) -> Option<String> {
        let top = self.seen().map(|server| server.term).max()?;
        let overdue = self.should_have_stood(self.seen().filter(|server| server.role != Role::Leader));
        let overdue = overdue.map(|sentence| format!(" {sentence}")).unwrap_or_default();
        Some(if top > self.led + 1 {
            let mut candidates: BTreeMap<u64, usize> = BTreeMap::new();
            let stood = (self.seen().flat_map(|server| self.open_terms(server))).filter(|(_, did)| did.stood);
            stood.for_each(|(term, _)| *candidates.entry(term).or_default() += 1);
            let split = match candidates.values().filter(|count| **count > 1).count() {
                ..REPEATED => String::new(),
                terms => format!(" In {terms} of these terms, several servers were candidates."),
            };
            format!(
                "The term rose from {} to {top} without a winner.{split}{overdue} A server grants its vote to the first candidate whose log is up to date (§5.2).",
                self.led
            )
        } else if self.seen().any(|server| server.role == Role::Candidate) {
            format!(
                "Nobody has won term {top}.{overdue} A candidate without a majority times out and starts the next election (§5.2)."
            )
        } else {
            let what = match self.leader().filter(|leader| leader.term == top) {
                Some(leader) => format!("The leader {} is silent", leader.label()),
                None => format!("Nobody leads term {top}"),
            };
            format!(
                "{what}, and no server is a candidate.{overdue} A follower that hears from no leader starts an election (§5.2)."
            )
        })
    }

    /// Names those of these servers that run, and have not changed for longer than an election timeout.
    pub(super) fn should_have_stood<'s>(&self, servers: impl Iterator<Item = Seen<'s>>) -> Option<String> {
        let is_overdue = |server: &Seen| !self.is_silent(*server) && self.is_old(server.history.changed);
        let overdue: Vec<Seen> = servers.filter(is_overdue).collect();
        let age = self.age(overdue.iter().map(|server| server.history.changed).max()?)?;
        Some(format!(
            "{} should have started an election in the last {age}, and did not.",
            names(overdue)
        ))
    }

    /// Leaders that do not last.
    pub(super) fn restlessness(&self) -> Option<String> {
        let (fewest, window) = RESTLESS;
        let latest = self.history.wins.iter().rev();
        let recent: Vec<_> = latest
            .take_while(|(_, won)| self.now.at.0 - won.at.0 <= window)
            .collect();
        let (_, first) = recent
            .last()
            .filter(|_| recent.len() >= fewest && self.has_times())?;
        Some(format!(
            "{} were elected in the last {}. A leader lasts if its heartbeats come much more often than the election timeout, and reset the timers (§5.6).",
            counted(recent.len() as u64, "leader"),
            self.age(*first)?
        ))
    }

    /// The servers that are not followers in the leader's term.
    pub(super) fn other_terms(&self, leader: Seen) -> Vec<String> {
        let (name, term) = (leader.label(), leader.term);
        let those =
            |is: &dyn Fn(&Seen) -> bool| Some(names(self.seen().filter(is))).filter(|all| !all.is_empty());
        let ahead = those(&|server| server.term > term).map(|all| {
            format!("{name} still leads term {term}, but {all} reached a later term. A leader that hears of a later term steps down (§5.1).")
        });
        let behind = those(&|server| server.term < term || server.term == term && server.role == Role::Candidate).map(|all| {
            format!("{name} leads term {term}, but {all} did not become its follower. A leader sends heartbeats to all servers, and they adopt its term (§5.2).")
        });
        ahead.into_iter().chain(behind).collect()
    }
}

//! How logs can arise from empty disks.
//!
//! Every run can be sorted by term, because nothing in a later term affects an earlier one. In each term, a majority elects a leader. The
//! leader adds entries to its log, and each follower takes a beginning of that log, or nothing.
//!
//! The logs show most of this: the leader of a term began with the entries before the first one of that term. They do not show *hidden*
//! leaders, which wrote nothing or whose entries were all overwritten. `draft.rs` proposes those, the fewest first. For each proposal,
//! `casting.rs` looks for the servers that lead and vote.

mod casting;
mod draft;
mod tree;

use crate::broken::BrokenLogRule;
use crate::question::{Cell, LogEnd, LogsQuestion};
use crate::reign::Reign;
use casting::Cast;
use draft::{Draft, Drafts};
use raft_core::{NodeId, Term};
use serde::Serialize;

/// The budget of steps for each last term that the search tries. A step is about the work for one server in one term.
const STEPS: u64 = 20_000_000;

/// How many terms after the highest one the search tries.
const LATER_TERMS: u64 = 3;

/// How logs can arise, or why they cannot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "type", rename_all_fields = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum Origin {
    /// They can arise like this.
    Story {
        /// The terms that have a leader.
        reigns: Vec<Reign>,
        /// The highest term of the question, or the story's last term if that is later.
        by_term: Term,
        /// Whether it is certain that they cannot arise by the highest term of the question.
        needs_later_term: bool,
    },
    /// They break a rule.
    Broken {
        /// The rule.
        broken: BrokenLogRule,
    },
    /// They never arise, because the leader of a term cannot have had a majority.
    NoVotes {
        /// The term.
        term: Term,
        /// Its first entry, and then entries of earlier terms. No log can hold two of those, so each was on another server during the
        /// election. These servers refused, because their logs were more up to date than the leader's.
        cells: Vec<Cell>,
    },
    /// No run reaches them by this term.
    NoRun {
        /// The latest term for which the search has tried everything.
        by_term: Term,
    },
    /// The search has used up its budget.
    NotDecided,
}

/// The search for the origin of logs. It can be done piece by piece.
#[derive(Debug)]
pub struct OriginSearch {
    question: LogsQuestion,
    /// The answer, if it needs no search.
    at_once: Option<Origin>,
    /// The last term of the runs that are being tried, and the latest one to try.
    by_term: Term,
    last_by_term: Term,
    drafts: Drafts,
    /// What has been spent on `by_term`.
    steps: u64,
    /// Whether every draft for `by_term` was decided so far.
    is_complete: bool,
    /// The latest term by which no run reaches the logs.
    refuted_by: Option<Term>,
}

impl OriginSearch {
    /// Looks for a run that ends by the highest term of the question.
    #[must_use]
    pub fn by_highest_term(question: &LogsQuestion) -> OriginSearch {
        let by_term = question.highest_term();
        let broken = question.broken_rule().map(|broken| Origin::Broken { broken });
        OriginSearch {
            question: question.clone(),
            at_once: broken.or_else(|| impossible_election(question)),
            by_term,
            last_by_term: by_term,
            drafts: Drafts::new(question, by_term),
            steps: 0,
            is_complete: true,
            refuted_by: None,
        }
    }

    /// The same, but if it finds no such run, it tries a few later terms.
    #[must_use]
    pub fn with_later_terms(question: &LogsQuestion) -> OriginSearch {
        OriginSearch {
            last_by_term: Term(question.highest_term().0 + LATER_TERMS),
            ..OriginSearch::by_highest_term(question)
        }
    }

    /// Searches to the end.
    #[must_use]
    pub fn finish(mut self) -> Origin {
        loop {
            if let Some(origin) = self.advance() {
                return origin;
            }
        }
    }

    /// Tries one draft. That takes microseconds, and some milliseconds at most. Returns the answer when the search has ended.
    pub fn advance(&mut self) -> Option<Origin> {
        if self.at_once.is_some() {
            return self.at_once.clone();
        }
        if self.steps >= STEPS {
            self.is_complete = false;
            return self.next_term();
        }
        if self.steps == 0 {
            let widest = casting::cast(&self.question, &self.drafts.widest(), &mut self.steps);
            return matches!(widest, Cast::Impossible)
                .then(|| self.next_term())
                .flatten();
        }
        let Some(draft) = self.drafts.next() else {
            return self.next_term();
        };
        match casting::cast(&self.question, &draft, &mut self.steps) {
            Cast::Impossible => {}
            Cast::Story(reigns) => return Some(self.story(reigns)),
            Cast::Undecided if draft.is_finished() => self.is_complete = false,
            Cast::Possible | Cast::Undecided => self.drafts.refine(&draft),
        }
        None
    }

    fn story(&self, reigns: Vec<Reign>) -> Origin {
        let highest = self.question.highest_term();
        Origin::Story {
            by_term: reigns.last().map_or(highest, |last| last.term.max(highest)),
            needs_later_term: self.refuted_by.is_some(),
            reigns,
        }
    }

    /// No story was found that ends by `by_term`.
    fn next_term(&mut self) -> Option<Origin> {
        if self.is_complete {
            self.refuted_by = Some(self.by_term);
        }
        if self.by_term == self.last_by_term {
            let no_run = |by_term| Origin::NoRun { by_term };
            return Some(self.refuted_by.map_or(Origin::NotDecided, no_run));
        }
        self.by_term = Term(self.by_term.0 + 1);
        self.drafts = Drafts::new(&self.question, self.by_term);
        (self.steps, self.is_complete) = (0, true);
        None
    }
}

/// The first election that too many servers must have refused. An entry that is in a log at the end was on some voter all the time since it
/// was written.
fn impossible_election(question: &LogsQuestion) -> Option<Origin> {
    let may_refuse = question.voters().count().saturating_sub(question.majority());
    Draft::of(question).tenures().find_map(|tenure| {
        let earlier = |server: NodeId| {
            let log = question.log(server);
            &log[..log.partition_point(|term| *term < tenure.term)]
        };
        let is_covered = |server: NodeId| {
            let covers = |other| earlier(other) != earlier(server) || other < server;
            let mut voters = question.voters();
            voters.any(|other| earlier(other).starts_with(earlier(server)) && covers(other))
        };
        let refuses = |server: &NodeId| LogEnd::of(earlier(*server)) > tenure.base && !is_covered(*server);
        let cell = |server, index| Cell { server, index };
        let writer = question
            .servers()
            .find(|one| question.log(*one).contains(&tenure.term))?;
        let mut cells = vec![cell(writer, tenure.base.index + 1)];
        cells.extend(
            question
                .voters()
                .filter(refuses)
                .map(|one| cell(one, earlier(one).len())),
        );
        let term = tenure.term;
        (cells.len() - 1 > may_refuse).then_some(Origin::NoVotes { term, cells })
    })
}

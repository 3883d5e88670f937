//! How a step ended, while it is put together.

use raft_scenario::{Account, Advice, Headline, Objection, StepLimit, StepOutcome, Until};

pub(super) struct Report {
    pub(super) outcome: StepOutcome,
    pub(super) accounts: Vec<Account>,
}

/// The error is a step that did not do what it says. Reports are boxed, because each `?` would otherwise add code that copies one.
pub(super) type Played<T = Box<Report>> = Result<T, Box<Report>>;

impl Report {
    pub(super) fn new(outcome: StepOutcome, headline: Headline) -> Box<Report> {
        Report::of(outcome, vec![headline.into()])
    }

    pub(super) fn of(outcome: StepOutcome, accounts: Vec<Account>) -> Box<Report> {
        Box::new(Report { outcome, accounts })
    }

    /// For a line that says it all, such as a caption.
    pub(super) fn silent() -> Box<Report> {
        Report::of(StepOutcome::Done, Vec::new())
    }

    pub(super) fn done(headline: Headline) -> Box<Report> {
        Report::new(StepOutcome::Done, headline)
    }

    pub(super) fn failed(headline: Headline) -> Box<Report> {
        Report::new(StepOutcome::Failed, headline)
    }

    pub(super) fn refused(objection: Objection) -> Box<Report> {
        Report::failed(Headline::Objection(objection))
    }

    pub(super) fn impossible(objection: Objection) -> Box<Report> {
        Report::new(StepOutcome::Impossible, Headline::Objection(objection))
    }

    pub(super) fn limit(limit: StepLimit) -> Box<Report> {
        Report::new(StepOutcome::Limit, Headline::Limit(limit))
    }

    /// The account to which reasons and advice are added.
    pub(super) fn account(&mut self) -> &mut Account {
        self.accounts.last_mut().expect("the report is not silent")
    }

    pub(super) fn advising(mut self: Box<Self>, advice: Advice) -> Box<Report> {
        self.account().advice = Some(advice);
        self
    }

    /// The same, after something else that the step has done.
    pub(super) fn after(mut self: Box<Self>, headline: Headline) -> Box<Report> {
        self.accounts.insert(0, headline.into());
        self
    }

    /// A failure, which this report explains.
    pub(super) fn failing(mut self: Box<Self>, headline: Headline) -> Box<Report> {
        self.outcome = StepOutcome::Failed;
        self.after(headline)
    }

    /// The step was over before it came to its `until`.
    pub(super) fn missing(self: Box<Self>, until: Until) -> Box<Report> {
        self.failing(Headline::EndsBefore(until))
    }
}

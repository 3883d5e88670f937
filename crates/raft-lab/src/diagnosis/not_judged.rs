//! The questions that a diagnosis leaves open, and why.

use super::trial::TooLong;
use super::words::{plural, with_commas};

/// A question that the diagnosis did not answer. So the absence of a finding proves nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NotJudged {
    /// The question.
    pub what: OpenQuestion,
    /// Why it is open.
    pub because: SearchLimit,
    /// The positions of the troubles that it concerns. Empty if it concerns the whole run.
    pub troubles: Vec<usize>,
}

/// What a diagnosis can leave open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OpenQuestion {
    /// Whether clients got fewer answers than in a healthy run.
    Answers,
    /// Which lines cause a trouble.
    Cause,
    /// Whether each blamed line changed the run, and does more than shift the trouble in time.
    BlamedLines,
    /// Whether a cause holds with the usual number of seeds.
    OtherSeeds,
    /// Whether further sets of lines cause the same trouble.
    OtherCauses,
    /// Whether further remedies help against a trouble.
    Remedies,
    /// What prevents the stale reads.
    StaleReadRemedies,
    /// Which lines cause a violation.
    ViolationCause,
    /// What prevents the first violation.
    ViolationRemedy,
    /// Whether more voters may fail than stated.
    MayFail,
}

/// What stopped a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchLimit {
    /// The trials used up their budget of events.
    TooLong,
    /// There were more troubles, causes or voters than it examines.
    TooMany,
}

impl From<TooLong> for SearchLimit {
    fn from(_: TooLong) -> SearchLimit {
        SearchLimit::TooLong
    }
}

impl NotJudged {
    /// Adds an open question to a list that has each question and reason only once.
    pub(super) fn add(
        list: &mut Vec<NotJudged>,
        what: OpenQuestion,
        because: SearchLimit,
        trouble: Option<usize>,
    ) {
        match list
            .iter_mut()
            .find(|known| known.what == what && known.because == because)
        {
            Some(known) => {
                known.troubles.extend(trouble);
                known.troubles.dedup();
            }
            None => list.push(NotJudged {
                what,
                because,
                troubles: Vec::from_iter(trouble),
            }),
        }
    }

    /// `Not judged, because the trial runs need more than the limit of 1,500,000 events: the cause of problem 2.`
    #[must_use]
    pub fn text(&self, trial_events: u64) -> String {
        let problems = match self.troubles[..] {
            [one] => format!("problem {}", one + 1),
            _ => plural(self.troubles.len() as u64, "problem"),
        };
        let what = match self.what {
            OpenQuestion::Answers => "whether clients got fewer answers than in a healthy run".into(),
            OpenQuestion::Cause => format!("the cause of {problems}"),
            OpenQuestion::BlamedLines => format!("whether every line blamed for {problems} is needed"),
            OpenQuestion::OtherSeeds => format!("whether the cause of {problems} holds with more seeds"),
            OpenQuestion::OtherCauses => format!("whether any other lines cause {problems}"),
            OpenQuestion::StaleReadRemedies => "what prevents the stale reads".into(),
            OpenQuestion::Remedies => format!("possible remedies for {problems}"),
            OpenQuestion::ViolationCause => "the cause of the violation".into(),
            OpenQuestion::ViolationRemedy => "what prevents the violation".into(),
            OpenQuestion::MayFail => "whether more voters may fail".into(),
        };
        let because = match self.because {
            SearchLimit::TooLong => format!(
                "the trial runs need more than the limit of {} events",
                with_commas(trial_events)
            ),
            SearchLimit::TooMany => "there are too many cases to try".into(),
        };
        format!("Not judged, because {because}: {what}.")
    }
}

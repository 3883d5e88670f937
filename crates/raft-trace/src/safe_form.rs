//! The forms in which a step may depart from a [`StepRule`]: Raft's proof still holds. Such a step gets a note, and passes.

use crate::StepRule;
use raft_core::NodeId;

macro_rules! safe_forms {
    ($($form:ident $rule:ident $reason:literal $cost:literal;)*) => {
        /// A way to depart from a step rule that is safe in every run.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum SafeForm {
            $(#[doc = $reason] $form,)*
        }

        impl SafeForm {
            /// All forms, in the order of the table.
            pub const ALL: &[SafeForm] = &[$(SafeForm::$form),*];

            /// The rule from which it departs.
            #[must_use]
            pub const fn rule(self) -> StepRule {
                match self { $(SafeForm::$form => StepRule::$rule,)* }
            }

            /// Why it is safe.
            #[must_use]
            pub const fn reason(self) -> &'static str {
                match self { $(SafeForm::$form => $reason,)* }
            }

            /// What it can cost.
            #[must_use]
            pub const fn cost(self) -> &'static str {
                match self { $(SafeForm::$form => $cost,)* }
            }
        }
    };
}

// `referee/safe_forms.rs` decides whether a step has one of these forms.
safe_forms! {
    // Terms.
    RequestIgnored LaterTerm
        "The server agreed to nothing. The network could have lost the request with the same result."
        "The server stays behind in its term, which can delay elections for a long time.";
    ReplyIgnored LaterTermInReply
        "The network could have lost the reply with the same result."
        "A deposed leader keeps accepting writes, which are never committed.";
    StepsDown OldRequest
        "A server may become a follower at any time."
        "A late message can cause a needless election.";
    ReplyWithOldTerm CurrentTermSent
        "No server has lowered its term, and the reply promises nothing that is false."
        "The receiver may drop the reply, and does not learn of a later term from it.";

    // Elections.
    VoteAfterElection VoteStands
        "The term has its leader, and this was not a vote for it. The leader's majority keeps its votes, so nobody else can win."
        "Nothing in this case. But the same code is unsafe if it ever changes a vote for the winner.";
    LoyalVoter VoteGranted
        "The server has heard from a leader since its last timeout, so it may ignore candidates (thesis 4.2.3)."
        "No election succeeds until a majority has timed out.";
    CandidateStays CandidateGivesWay
        "The leader's majority keeps its votes, so this candidate cannot win the term."
        "The candidate continues an election that is over, and can start a needless one.";
    TimerNotRestarted TimerRestarts
        "Safety does not depend on timing (§5.6)."
        "Needless elections can replace a healthy leader.";
    TimerRestarted TimerRunsOn
        "Safety does not depend on timing (§5.6)."
        "It can delay elections: a server that cannot win keeps the others from starting one.";

    // Replication.
    StaleTailRemoved RemoveOnlyConflicts
        "These entries are of earlier terms, and the leader does not have them. So none of them is committed."
        "Nothing in this case. But the same code is unsafe if a message is late, or ends before the leader's log does.";
    RefusedOnce EntriesAccepted
        "A refusal promises nothing, and the follower can accept the next message."
        "The leader goes back, and sends entries again.";

    // Commitment.
    MatchIndexCommitted MatchIndexConfirmed
        "That index is already committed, so counting it commits nothing new."
        "matchIndex no longer says what the follower has. A leader that sends only what follows it never repairs that log.";
    MatchIndexBeforeTerm MatchIndexConfirmed
        "The leader counts copies only of entries of its own term, and those come after that index."
        "matchIndex no longer says what the follower has. A leader that sends only what follows it never repairs that log.";
    CommitIndexFalls CommitNeverFalls
        "What is committed stays committed, whoever forgets it. Raft's TLA+ specification also lets the index decrease."
        "A state machine that follows commitIndex back applies entries twice.";
    StoredEverywhere CommitOwnTerm
        "Every server has the entry, so every later leader has it (§5.4.2)."
        "Nothing in this case. But the same code is unsafe if a majority is enough for it.";
    KnownToMatch CommitWhatWasSent
        "The leader has committed that index, and an earlier message has shown that their logs match up to there."
        "Nothing in this case. But the same code is unsafe if the follower has entries that this leader has not checked.";

    // Stable storage.
    RefusalNotSaved VoteSaved
        "A refusal promises nothing. After a restart, it is as if the server had never received the request."
        "After a restart, the server has to learn of the term again.";
}

/// Whether a server may take back its vote for `candidate`. `leader` is the server that has won the term of that vote, if one has.
///
/// Two winners of a term would have a voter in common. So it is enough that the votes for the first winner stand, its own among them.
#[must_use]
pub fn vote_may_change(candidate: NodeId, leader: Option<NodeId>) -> bool {
    leader.is_some_and(|leader| leader != candidate)
}

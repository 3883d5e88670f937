//! What one step of a server may do: the lemmas of Raft's proof. A [`Property`](crate::Property) breaks when a mistake does harm. A step rule
//! breaks when the mistake first acts.

use raft_core::Rule;
use serde::Serialize;

/// What a judge must see to decide a step rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Needs {
    /// The states of the servers are enough, as a trace prints them.
    States,
    /// It must see what the server got and what it sent.
    Calls,
}

/// What is at stake if a step breaks a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Weight {
    /// The step can lead to a violation of a safety property.
    Unsafe,
    /// The step only costs time. Some correct libraries take such steps on purpose.
    CostsTime,
}

macro_rules! step_rules {
    ($($rule:ident $name:literal $section:literal $needs:ident $weight:ident [$($core:ident)*] $sentence:literal;)*) => {
        /// One rule about a single step of a server.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
        #[serde(rename_all = "kebab-case")]
        #[cfg_attr(feature = "ts", derive(ts_rs::TS))]
        pub enum StepRule {
            $(#[doc = concat!("`", $name, "`, ", $section, ": ", $sentence)] $rule,)*
        }

        impl StepRule {
            /// All step rules, in the order of the table.
            pub const ALL: &[StepRule] = &[$(StepRule::$rule),*];

            /// The name of the rule in reports: `vote-stands`.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self { $(StepRule::$rule => $name,)* }
            }

            /// What the paper demands, in one sentence.
            #[must_use]
            pub const fn sentence(self) -> &'static str {
                match self { $(StepRule::$rule => $sentence,)* }
            }

            /// Where the Raft paper or Ongaro's thesis demands it.
            #[must_use]
            pub const fn section(self) -> &'static str {
                match self { $(StepRule::$rule => $section,)* }
            }

            /// What a judge must see to decide the rule.
            #[must_use]
            pub const fn needs(self) -> Needs {
                match self { $(StepRule::$rule => Needs::$needs,)* }
            }

            /// What is at stake if a step breaks the rule.
            #[must_use]
            pub const fn weight(self) -> Weight {
                match self { $(StepRule::$rule => Weight::$weight,)* }
            }

            /// The rules of the built-in Raft without which it takes such a step. *Break Raft* shows the harm with the first of them.
            #[must_use]
            pub const fn core_rules(self) -> &'static [Rule] {
                match self { $(StepRule::$rule => &[$(Rule::$core),*],)* }
            }
        }
    };
}

step_rules! {
    // Terms.
    TermNeverFalls "term-never-falls" "§5.1" States Unsafe []
        "A server's term never falls.";

    // Elections.
    VoteStands "vote-stands" "§5.2" States Unsafe [OneVote]
        "A server's vote stands until its term ends.";
    LeaderHasVotes "leader-has-votes" "§5.2" States Unsafe [ElectionMajority CountVotersOnce VotesOfThisTerm]
        "A server becomes leader only with the votes of a majority in its current term.";

    // Replication.
    RemoveOnlyConflicts "remove-only-conflicts" "§5.3" States Unsafe [TruncateOnConflict]
        "A server removes entries only from the first one that conflicts with the leader's.";

    // Commitment.
    CommitNeverFalls "commit-never-falls" "Figure 2" States Unsafe []
        "While a server runs, its commit index never falls.";
    CommitMajority "commit-majority" "§5.3" States Unsafe [CommitMajority]
        "A leader commits an entry only when a majority has stored it.";
    CommitOwnTerm "commit-own-term" "§5.4.2" States Unsafe [OwnTermCommit]
        "A leader commits by counting copies only an entry of its own term.";
}

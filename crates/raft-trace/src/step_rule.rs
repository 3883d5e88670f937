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

/// What is at stake if a step breaks a rule, and has no [`SafeForm`](crate::SafeForm).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Weight {
    /// The step can lead to a violation of a safety property.
    Unsafe,
    /// The step costs time, and can stop a cluster for ever.
    CostsTime,
}

macro_rules! step_rules {
    ($($rule:ident $name:literal $section:literal $needs:ident $weight:ident [$($core:ident)*] $sentence:literal $risk:literal;)*) => {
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

            /// What can follow from a step that breaks the rule.
            #[must_use]
            pub const fn risk(self) -> &'static str {
                match self { $(StepRule::$rule => $risk,)* }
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

            /// The rules of the built-in Raft whose absence does the same harm. *Break Raft* shows it with the first of them.
            #[must_use]
            pub const fn core_rules(self) -> &'static [Rule] {
                match self { $(StepRule::$rule => &[$(Rule::$core),*],)* }
            }
        }
    };
}

// The order of the rows decides which rule is named if one step breaks several. `referee/` has the exceptions of each row.
step_rules! {
    // Terms.
    TermNeverFalls "term-never-falls" "§5.1" States Unsafe [DurableVote]
        "A server's term never decreases."
        "A server votes twice in one term, or follows a deposed leader.";
    LaterTerm "later-term" "§5.1" Calls Unsafe [StaleAppend]
        "A server that receives a request from a later term enters that term as a follower."
        "A server keeps following a deposed leader, or keeps leading after it is deposed.";
    LaterTermInReply "later-term-in-reply" "§5.1" Calls CostsTime [CheckQuorum]
        "A leader or candidate that receives a reply from a later term enters that term as a follower."
        "A deposed leader keeps accepting writes, which are never committed.";
    OldRequest "old-request" "§5.1" Calls Unsafe [StaleAppend]
        "A server refuses a request from an earlier term, and changes nothing."
        "A deposed leader overwrites what its successor has committed.";
    CurrentTermSent "current-term-sent" "§5.1" Calls Unsafe [StaleAck]
        "Each message carries the current term of its sender."
        "The receiver cannot tell an old message from a new one.";

    // Elections.
    VoteStands "vote-stands" "§5.2" States Unsafe [OneVote]
        "A server's vote stands until its term ends."
        "Two candidates win the same term.";
    VoteRemembered "vote-remembered" "§5.2" Calls Unsafe [OneVote]
        "A server remembers whom it has voted for in its term. A candidate votes for itself."
        "Two candidates win the same term.";
    VoteUpToDate "vote-up-to-date" "§5.4.1" Calls Unsafe [UpToDateVote TermBeforeIndex]
        "A server votes only for a log that is at least as up to date as its own. Last terms are compared first, then log lengths."
        "A server without a committed entry becomes the leader, and the entry is lost.";
    VoteGranted "vote-granted" "§5.2, §5.4.1" Calls CostsTime [LearnersVote]
        "The first candidate of a term gets the vote if its log is up to date. Last terms are compared first, then log lengths."
        "Elections fail although a candidate could win, perhaps for ever.";
    CandidateSaysLog "candidate-says-log" "§5.4.1" Calls Unsafe [UpToDateVote]
        "A candidate sends the index and the term of its last entry."
        "The wrong candidate wins and committed entries are lost, or nobody wins.";
    LeaderHasVotes "leader-has-votes" "§5.2" States Unsafe [ElectionMajority CountVotersOnce VotesOfThisTerm]
        "A server becomes leader only with the votes of a majority in its current term."
        "Two servers lead the same term.";
    CandidateGivesWay "candidate-gives-way" "§5.2" Calls CostsTime []
        "A candidate that hears from the leader of its term becomes a follower."
        "The candidate continues an election that is over.";
    TimerRestarts "timer-restarts" "§5.2" Calls CostsTime [TimerOnVote]
        "A server restarts its election timer when it hears from the current leader, and when it grants a vote."
        "Needless elections replace a healthy leader.";
    TimerRunsOn "timer-runs-on" "§5.2" Calls CostsTime [TimerOnlyWhenHeard]
        "A server does not restart its election timer for a candidate that it refuses, or for a leader of an earlier term."
        "A server that cannot lead keeps the others from starting an election.";

    // Replication.
    OnlyLeaderLeads "only-leader-leads" "§5.3" Calls Unsafe [ElectionMajority]
        "Only the leader creates and sends entries, and it does so in its own term."
        "Two different entries get the same index and term.";
    LeaderSendsItsLog "leader-sends-its-log" "§5.3" Calls Unsafe [LogCheck]
        "A leader sends what its own log has, with the index and the term of the entry before."
        "Followers take entries that do not continue the leader's log, or refuse the right ones.";
    LogCheck "log-check" "§5.3" Calls Unsafe [LogCheck]
        "A follower refuses entries unless its log has the entry before them, with the same term."
        "Two logs agree on one entry and differ before it, so servers apply different commands.";
    RemoveOnlyConflicts "remove-only-conflicts" "§5.3" States Unsafe [TruncateOnConflict]
        "A server removes entries only from the first one that conflicts with the leader's."
        "A late message removes entries that the leader has counted, and committed entries are lost.";
    EntryInPlace "entry-in-place" "§5.3" Calls Unsafe []
        "A follower appends only entries that are not already in its log. The first entry of a message belongs at prevLogIndex + 1."
        "The logs differ from there on, and a command is applied twice.";
    LogAsSent "log-as-sent" "§5.3" Calls Unsafe [AckWhatWasSent]
        "A follower puts each entry in its place. A conflicting entry is deleted, along with all that follow it."
        "The leader counts a copy that does not exist, and a committed entry is lost.";
    EntriesAccepted "entries-accepted" "§5.3" Calls CostsTime [ServeStrangers]
        "A follower accepts its leader's message if its log has the entry before the new ones."
        "The leader cannot count this follower, and commits later or never.";

    // Snapshots.
    SnapshotKeeps "snapshot-keeps" "§7" Calls Unsafe [KeepWhatFollows]
        "A snapshot replaces only what it covers. A log that has its last entry keeps all that follows."
        "Entries that the leader has counted are lost.";
    SnapshotReplaces "snapshot-replaces" "§7" Calls Unsafe [DropWhatConflicts]
        "A snapshot replaces the whole log of a server that does not have the snapshot's last entry."
        "The follower's log differs from the leader's, although the leader counts it.";

    // Members.
    OneChangeAtATime "one-change-at-a-time" "§6, thesis 4.1" Calls Unsafe [OneChangeAtATime]
        "A leader adds or removes one server at a time, and only after the previous change is committed."
        "Two majorities have no server in common, and elect two leaders.";
    OwnTermChange "own-term-change" "erratum to thesis 4.1" Calls Unsafe [OwnTermChange]
        "A leader changes the members only after it has committed an entry of its own term."
        "An earlier leader's change reappears. Then two majorities have no server in common.";

    // Commitment.
    MatchIndexConfirmed "match-index-confirmed" "§5.3" Calls Unsafe [StaleAck]
        "matchIndex is the last entry that a follower has confirmed in the current term. It begins at 0 in each term."
        "The leader commits an entry that is not on a majority, and the entry is lost.";
    CommitNeverFalls "commit-never-falls" "Figure 2" States Unsafe []
        "While a server runs, its commit index never decreases."
        "The server treats a committed entry as uncommitted, and can apply it twice.";
    CommitMajority "commit-majority" "§5.3" States Unsafe [CommitMajority RemovedDoesNotCount BothMajorities]
        "A leader commits an entry only when a majority has stored it."
        "A later leader lacks the entry, and an acknowledged write is lost.";
    CommitOwnTerm "commit-own-term" "§5.4.2" States Unsafe [OwnTermCommit]
        "A leader commits an entry by counting copies only if it is from its own term."
        "A later leader replaces the entry, as in Figure 8.";
    CommitWhatWasSent "commit-what-was-sent" "§5.3" Calls Unsafe [CommitWhatWasSent CommitAfterCheck]
        "A follower commits only what its leader has committed, and only as far as the message shows that their logs match."
        "The follower applies an entry that the leader will replace.";

    // Stable storage.
    VoteSaved "vote-saved" "Figure 2" Calls Unsafe [DurableVote SyncedVote]
        "A server saves its term and its vote before anybody hears of them."
        "After a restart the server votes twice in one term, or follows a deposed leader.";
    EntriesSaved "entries-saved" "Figure 2" Calls Unsafe [SyncedAck]
        "A follower saves entries before it confirms them."
        "After a restart a committed entry is no longer on a majority, and can be lost.";
    OwnCopySaved "own-copy-saved" "thesis 10.2.1" Calls Unsafe [SyncedOwnCopy]
        "A leader counts its own copy of an entry only when it has saved it."
        "After a restart a committed entry is no longer on a majority, and can be lost.";

    // Reads.
    ReadConfirmed "read-confirmed" "§8" Calls Unsafe [ReadRound ReadMajority ReadRoundAfter FreshRounds]
        "A leader answers a read only after a majority has answered messages that it sent after the read arrived."
        "A deposed leader answers with an old value.";
    ReadCommitted "read-committed" "§8" Calls Unsafe [OwnTermRead]
        "A new leader answers reads only when it knows what is committed. For that it commits an entry of its own term."
        "The read misses a write that the previous leader acknowledged.";
}

//! The rules of the protocol. Each rule has a name, so that a user can switch it off and see what breaks without it.
//!
//! The code consults each rule in exactly one place. That place also shows how the server behaves without the rule.

/// The property that a rule protects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Protects {
    /// At most one leader is elected in a term (Figure 3).
    ElectionSafety,
    /// If two logs contain an entry with the same index and term, they are identical up to that entry (Figure 3).
    LogMatching,
    /// A committed entry is in the log of every later leader (Figure 3).
    LeaderCompleteness,
    /// No two servers apply different entries at one index (Figure 3).
    StateMachineSafety,
    /// An entry that a server counts as durable is on its disk, and a committed entry is on the disks of a majority (thesis 3.8).
    QuorumDurability,
    /// A read sees every write that was acknowledged before it began (§8).
    ReadFreshness,
    /// A command takes effect once, even if the client sends it several times (§8).
    ExactlyOnce,
    /// While a majority is up and connected, the cluster soon has a stable leader that commits entries.
    Progress,
}

macro_rules! rules {
    ($($rule:ident $name:literal $section:literal $protects:ident $sentence:literal;)*) => {
        /// One rule of the protocol.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "kebab-case"))]
        #[cfg_attr(feature = "ts", derive(ts_rs::TS))]
        pub enum Rule {
            $(#[doc = concat!("`", $name, "`, ", $section, ": ", $sentence)] $rule,)*
        }

        impl Rule {
            /// All rules, in the order of their declaration.
            pub const ALL: &[Rule] = &[$(Rule::$rule),*];

            /// The name of the rule in scenarios, as in `off own-term-commit`.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self { $(Rule::$rule => $name,)* }
            }

            /// The rule as one sentence.
            #[must_use]
            pub const fn sentence(self) -> &'static str {
                match self { $(Rule::$rule => $sentence,)* }
            }

            /// The section of the Raft paper or of Ongaro's thesis that states the rule.
            #[must_use]
            pub const fn section(self) -> &'static str {
                match self { $(Rule::$rule => $section,)* }
            }

            /// The property that breaks without the rule.
            #[must_use]
            pub const fn protects(self) -> Protects {
                match self { $(Rule::$rule => Protects::$protects,)* }
            }
        }
    };
}

rules! {
    // Elections.
    UpToDateVote "up-to-date-vote" "§5.4.1" LeaderCompleteness
        "A server votes only for a candidate whose log is at least as up to date as its own.";
    TermBeforeIndex "term-before-index" "§5.4.1" LeaderCompleteness
        "The log whose last entry has the later term is more up to date, even if it is the shorter log.";
    OneVote "one-vote" "§5.2" ElectionSafety
        "A server votes for at most one candidate in a term.";
    ElectionMajority "election-majority" "§5.2" ElectionSafety
        "A candidate needs votes from a majority to become leader.";
    CountVotersOnce "count-voters-once" "§5.2" ElectionSafety
        "A candidate counts each server's vote once, even if the vote arrives twice.";
    VotesOfThisTerm "votes-of-this-term" "§5.2" ElectionSafety
        "A candidate counts only votes given in its current term.";
    TimerOnlyWhenHeard "timer-only-when-heard" "§5.2" Progress
        "A server restarts its election timer only when it hears from the current leader or grants a vote.";
    TimerOnVote "timer-on-vote" "§5.2" Progress
        "A server that grants a vote restarts its election timer.";

    PreVote "pre-vote" "thesis 9.6" Progress
        "A server raises its term and starts an election only after a majority has confirmed that it could win.";
    PreVoteAnswered "pre-vote-answered" "§5.1, thesis 9.6" Progress
        "A server refuses a pre-vote request of an earlier term and replies with its own term, so that the sender can catch up.";
    PreVoteStickiness "pre-vote-stickiness" "thesis 9.6" Progress
        "A server that hears from a leader refuses every pre-vote request.";
    LeaderStickiness "leader-stickiness" "thesis 4.2.3" Progress
        "A server that hears from a leader refuses every vote request and does not adopt the candidate's term.";
    CheckQuorum "check-quorum" "thesis 6.2" Progress
        "A leader steps down if no majority has answered it for an election timeout.";

    // Stable storage.
    DurableVote "durable-vote" "§5.2, thesis 3.8" ElectionSafety
        "A server writes its current term and its vote to disk.";
    SyncedVote "synced-vote" "§5.2, thesis 3.8" ElectionSafety
        "A server sends its vote only after the vote is durable.";
    SyncedAck "synced-ack" "§5.3, thesis 3.8" LeaderCompleteness
        "A follower acknowledges entries only after they are durable.";
    SyncedOwnCopy "synced-own-copy" "thesis 10.2.1" LeaderCompleteness
        "A leader counts its own copy of an entry only after that copy is durable.";
    SyncedAsStands "synced-as-stands" "thesis 10.2.1" QuorumDurability
        "When a write completes, entries that have replaced the written ones do not count as durable.";

    // Replication.
    LogCheck "log-check" "§5.3" LogMatching
        "A follower refuses entries if its own entry just before them has a different term from the leader's.";
    TruncateOnConflict "truncate-on-conflict" "§5.3" LeaderCompleteness
        "A follower removes only entries that conflict with the leader's.";
    AckWhatWasSent "ack-what-was-sent" "§5.3" LeaderCompleteness
        "A follower acknowledges its log only as far as the leader's message showed that the two logs match.";
    StaleAppend "stale-append" "§5.1" LeaderCompleteness
        "A server refuses entries from a leader of an earlier term.";
    StaleAck "stale-ack" "§5.1" LeaderCompleteness
        "A leader ignores acknowledgements of an earlier term.";

    AskForAll "ask-for-all" "§5.3, thesis 10.2.2" Progress
        "Each heartbeat checks whether the follower has received every entry sent before the previous heartbeat.";

    // Snapshots.
    KeepWhatFollows "keep-what-follows" "§7" LeaderCompleteness
        "A server that already has the last entry of a snapshot keeps the entries after it and any newer state.";
    DropWhatConflicts "drop-what-conflicts" "§7" LogMatching
        "A snapshot replaces the whole log of a server that does not have the snapshot's last entry.";

    // Membership.
    EffectiveWhenAppended "effective-when-appended" "§6, thesis 4.1" LeaderCompleteness
        "A server uses the latest configuration in its log, whether or not it is committed.";
    OneChangeAtATime "one-change-at-a-time" "thesis 4.1" LeaderCompleteness
        "A leader starts a membership change only after the previous one is committed.";
    OwnTermChange "own-term-change" "erratum to thesis 4.1" LeaderCompleteness
        "A leader starts a membership change only after it has committed an entry of its own term.";
    BothMajorities "both-majorities" "§6, thesis 4.3" LeaderCompleteness
        "During joint consensus, a decision needs a majority of the old voters and a majority of the new voters.";
    RollBackConfiguration "roll-back-configuration" "§6, thesis 4.1" LeaderCompleteness
        "If the entry of a configuration is removed from the log, the server returns to the configuration before it.";
    ConfigurationFromDisk "configuration-from-disk" "§6, §7" LeaderCompleteness
        "A server that restarts uses the latest configuration in its log or snapshot.";
    RemovedDoesNotCount "removed-does-not-count" "thesis 4.2.2" LeaderCompleteness
        "A leader that is not a voter does not count itself towards a majority.";
    LeaveJoint "leave-joint" "§6, thesis 4.3" Progress
        "When the joint configuration is committed, the leader appends the new configuration to complete the change.";
    LearnersVote "learners-vote" "thesis 4.1, 4.2.1" Progress
        "A server grants votes even if its own configuration does not list it as a voter yet.";
    PromoteCaughtUp "promote-caught-up" "thesis 4.2.1" Progress
        "A learner becomes a voter only when it has all committed entries.";
    ServeStrangers "serve-strangers" "thesis 4.1" Progress
        "A server accepts requests from leaders and candidates that are not in its configuration.";

    // Commitment.
    OwnTermCommit "own-term-commit" "§5.4.2" LeaderCompleteness
        "A leader counts copies only for entries of its own term; committing one also commits all entries before it.";
    CommitMajority "commit-majority" "§5.3" LeaderCompleteness
        "An entry is committed only when a majority has stored it.";
    CommitWhatWasSent "commit-what-was-sent" "§5.3" StateMachineSafety
        "A follower commits no further than the last entry that the leader's message covers.";
    CommitAfterCheck "commit-after-check" "§5.3" StateMachineSafety
        "A follower advances its commit index only if its log passed the leader's consistency check.";

    // Reads.
    OwnTermRead "own-term-read" "§8, thesis 6.4" ReadFreshness
        "A leader answers reads only after it has committed an entry of its own term.";
    ReadRound "read-round" "§8, thesis 6.4" ReadFreshness
        "A leader answers a read only after a round of heartbeats has confirmed that it still leads.";
    ReadMajority "read-majority" "§8, thesis 6.4" ReadFreshness
        "A round of heartbeats confirms a leader only when a majority has answered it.";
    ReadRoundAfter "read-round-after" "§8, thesis 6.4" ReadFreshness
        "The round of heartbeats that confirms a read starts after the read arrived.";
    FreshRounds "fresh-rounds" "thesis 6.4" ReadFreshness
        "Each round of heartbeats has its own number, so that a reply to one round never counts for another.";
    LeaseDrift "lease-drift" "thesis 6.4.1" ReadFreshness
        "A lease is shorter than the shortest election timeout by enough to allow for clock drift.";
    LeaseFromSending "lease-from-sending" "thesis 6.4.1" ReadFreshness
        "A lease starts when the leader sends its heartbeats, not when the replies arrive.";
    LeaseAfterRestart "lease-after-restart" "thesis 6.4.1" ReadFreshness
        "A server that restarts assumes that it heard from a leader just before.";
    LeaseLostByTransfer "lease-lost-by-transfer" "thesis 6.4.1" ReadFreshness
        "A leader that tells another server to start an election gives up its lease.";

    // Leadership transfer.
    TransferCaughtUp "transfer-caught-up" "thesis 3.10" Progress
        "A leader tells another server to start an election only when that server has the leader's whole log.";
    TransferRefusesProposals "transfer-refuses-proposals" "thesis 3.10" Progress
        "During a leadership transfer the leader refuses proposals, so that the other server can catch up.";
    TransferAborts "transfer-aborts" "thesis 3.10" Progress
        "A leader cancels a leadership transfer that takes an election timeout, and serves its clients again.";

    // Clients. The clients enforce this rule, not the core: to Raft, a command is only bytes.
    ClientSession "client-session" "§8, thesis 6.3" ExactlyOnce
        "A command takes effect once, even if the client sends it several times.";
}

impl Rule {
    /// The rule with this name, if there is one.
    #[must_use]
    pub fn named(name: &str) -> Option<Rule> {
        Rule::ALL.iter().copied().find(|rule| rule.name() == name)
    }

    const fn bit(self) -> u64 {
        1 << self as u32
    }
}

/// The set of rules that a server enforces. By default it enforces all of them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Rules {
    /// One bit for each rule; it is set if the rule is switched off.
    off: u64,
}

const _: () = assert!(Rule::ALL.len() <= u64::BITS as usize);

impl Rules {
    /// All rules: correct Raft.
    pub const ALL: Rules = Rules { off: 0 };

    /// The same set with `rule` switched off.
    #[must_use]
    pub const fn without(self, rule: Rule) -> Rules {
        Rules {
            off: self.off | rule.bit(),
        }
    }

    /// The same set with `rule` switched on.
    #[must_use]
    pub const fn with(self, rule: Rule) -> Rules {
        Rules {
            off: self.off & !rule.bit(),
        }
    }

    /// Whether a rule is enforced.
    #[must_use]
    pub const fn enforces(self, rule: Rule) -> bool {
        self.off & rule.bit() == 0
    }

    /// The rules that are switched off.
    pub fn off(self) -> impl Iterator<Item = Rule> {
        Rule::ALL
            .iter()
            .copied()
            .filter(move |rule| !self.enforces(*rule))
    }
}

#[cfg(test)]
mod tests {
    use super::{Rule, Rules};
    use std::collections::BTreeSet;
    use std::string::String;
    use std::vec::Vec;
    use std::{format, fs};

    #[test]
    fn names_are_kebab_case_and_unique() {
        let names: BTreeSet<&str> = Rule::ALL.iter().map(|rule| rule.name()).collect();
        assert_eq!(names.len(), Rule::ALL.len());
        for rule in Rule::ALL {
            let mut kebab = String::new();
            for c in format!("{rule:?}").chars() {
                if c.is_uppercase() && !kebab.is_empty() {
                    kebab.push('-');
                }
                kebab.extend(c.to_lowercase());
            }
            assert_eq!(rule.name(), kebab);
            assert_eq!(Rule::named(rule.name()), Some(*rule));
            assert!(rule.sentence().ends_with('.') && !rule.section().is_empty());
        }
        assert_eq!(Rule::named("no-such-rule"), None);
    }

    #[test]
    fn every_rule_is_enforced_until_it_is_switched_off() {
        for rule in Rule::ALL {
            assert!(Rules::ALL.enforces(*rule));
            let without = Rules::ALL.without(*rule);
            assert_eq!(without.off().collect::<Vec<_>>(), [*rule]);
            assert_eq!(without.without(*rule), without);
            assert_eq!(without.with(*rule), Rules::default());
        }
    }

    /// A rule consulted in two places would be two rules, and a rule consulted nowhere would have no effect. The test also searches
    /// the simulation, because the clients are there.
    #[test]
    fn every_rule_is_consulted_in_exactly_one_place() {
        let core = concat!(env!("CARGO_MANIFEST_DIR"), "/src");
        let clients = concat!(env!("CARGO_MANIFEST_DIR"), "/../raft-sim/src");
        let files = [core, clients]
            .into_iter()
            .flat_map(|folder| fs::read_dir(folder).expect("the sources"))
            .map(|f| f.expect("a file").path())
            .filter(|path| path.is_file());
        let code: String = files
            .filter(|path| !path.ends_with("rules.rs"))
            .map(|path| fs::read_to_string(path).expect("text"))
            .collect();
        for rule in Rule::ALL {
            let consulted = code.matches(&format!("enforces(Rule::{rule:?})")).count();
            let named = code.matches(&format!("Rule::{rule:?})")).count();
            assert_eq!((consulted, named), (1, 1), "{}", rule.name());
        }
    }
}

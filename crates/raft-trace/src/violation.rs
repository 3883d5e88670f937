//! Describes how a property was violated, as data and as one sentence.

mod two_phase;

use crate::linearizability::Anomaly;
use crate::{ClientId, OpId, Property, Seq, WorldTime};
use raft_core::{Configuration, Duration, Index, NodeId, Term};
use serde::Serialize;
use std::fmt;
use std::sync::Arc;
pub use two_phase::TwoPhaseEvidence;

/// A violation of a property. Its `Display` text is one sentence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Violation {
    /// The event that violated the property.
    pub seq: Seq,
    /// The time of that event.
    #[serde(rename = "atUs")]
    pub at: WorldTime,
    /// What happened.
    pub evidence: Evidence,
}

/// What happened, with all details that the sentence needs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "type", rename_all_fields = "camelCase")]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub enum Evidence {
    /// Violates [`Property::ElectionSafety`].
    TwoLeaders {
        /// The term.
        term: Term,
        /// The first leader of the term.
        first: NodeId,
        /// The second leader of the term.
        second: NodeId,
    },
    /// Violates [`Property::LeaderAppendOnly`].
    LeaderRewrote {
        /// The leader.
        leader: NodeId,
        /// The leader's term.
        term: Term,
        /// The first entry that the leader changed or removed.
        from: Index,
        /// The last index of its log before the change.
        last_index: Index,
    },
    /// Violates [`Property::LogMatching`].
    LogsDiffer {
        /// The server that appended an entry.
        server: NodeId,
        /// The entry's index.
        index: Index,
        /// The entry's term. Another log had an entry with the same index and term, but the logs differ at this index
        /// or before it.
        term: Term,
        /// The first server that had an entry with this index and term.
        other: NodeId,
    },
    /// Violates [`Property::LeaderCompleteness`].
    LeaderLacks {
        /// The leader.
        leader: NodeId,
        /// The leader's term.
        term: Term,
        /// The first committed entry that its log lacks.
        index: Index,
        /// The term of that entry.
        entry_term: Term,
        /// The term in which the entry was committed.
        committed_in: Term,
        /// The first server that committed it.
        by: NodeId,
    },
    /// Violates [`Property::StateMachineSafety`].
    CommittedDiffers {
        /// The server that committed or applied an entry.
        server: NodeId,
        /// The entry's index.
        index: Index,
        /// The entry's term. `None` if the server's log has no entry there.
        term: Option<Term>,
        /// The server that first committed an entry at this index.
        other: NodeId,
        /// The term of that first entry.
        other_term: Term,
    },
    /// Violates [`Property::Durability`].
    TermForgotten {
        /// The server.
        server: NodeId,
        /// The term that it told other servers.
        told: Term,
        /// The lower term on its disk.
        #[serde(rename = "onDisk")]
        on_disk: Term,
    },
    /// Violates [`Property::Durability`].
    VoteForgotten {
        /// The server whose disk lacks its vote.
        server: NodeId,
        /// The term of the vote.
        term: Term,
        /// The candidate that received it.
        candidate: NodeId,
    },
    /// Violates [`Property::Durability`].
    EntryForgotten {
        /// The server whose disk lacks entries that it acknowledged.
        server: NodeId,
        /// The last index that it acknowledged.
        index: Index,
        /// The term of the entry at that index.
        term: Term,
    },
    /// Violates [`Property::ReadFreshness`].
    ReadStale {
        /// The server that answered.
        server: NodeId,
        /// The client that read.
        client: ClientId,
        /// The read.
        op: OpId,
        /// The index up to which the server had applied its log.
        applied: Index,
        /// The higher index that had been acknowledged before the read began.
        acknowledged: Index,
    },
    /// Violates [`Property::Progress`].
    NoProgress {
        /// Since when there has been no progress.
        #[serde(rename = "sinceUs")]
        since: WorldTime,
        /// The servers that are up and connected.
        majority: Vec<NodeId>,
        /// The leader among them, if there is one.
        leader: Option<NodeId>,
    },
    /// Violates [`Property::Progress`].
    NoLastingLeader {
        /// Since when no leader has lasted.
        #[serde(rename = "sinceUs")]
        since: WorldTime,
        /// How long that is.
        #[serde(rename = "waitedUs")]
        waited: Duration,
        /// How many leaders have been elected since then.
        elected: u32,
        /// Servers that are up and connected.
        majority: Vec<NodeId>,
    },
    /// Violates [`Property::ExactlyOnce`].
    AppliedTwice {
        /// The server that applied the operation again.
        server: NodeId,
        /// The client.
        client: ClientId,
        /// The operation.
        op: OpId,
        /// The index at which it first took effect.
        first: Index,
        /// The index at which it took effect again.
        second: Index,
    },
    /// Violates [`Property::MonotonicTerm`].
    TermWentBack {
        /// The server.
        server: NodeId,
        /// Its current term.
        term: Term,
        /// The higher term that it was in before.
        before: Term,
    },
    /// Violates [`Property::OneVotePerTerm`].
    VotedTwice {
        /// The server.
        server: NodeId,
        /// The term.
        term: Term,
        /// The first candidate that received its vote.
        first: NodeId,
        /// The second candidate that received its vote.
        second: NodeId,
    },
    /// Violates [`Property::MonotonicCommit`].
    CommitWentBack {
        /// The server. It did not crash in between.
        server: NodeId,
        /// The old commit index.
        from: Index,
        /// The new, lower commit index.
        to: Index,
    },
    /// Violates [`Property::MonotonicCommit`].
    CommittedRemoved {
        /// The server that removed entries from its log.
        server: NodeId,
        /// The first removed index.
        from: Index,
        /// The server's commit index.
        committed: Index,
    },
    /// Violates [`Property::QuorumDurability`].
    NotOnDisks {
        /// The server that committed the entry.
        server: NodeId,
        /// The entry's index.
        index: Index,
        /// The number of voters whose disks hold the entry.
        disks: u32,
        /// How many of those have not synced it, because they sync later.
        unsynced: u32,
        /// The number of voters.
        voters: u32,
    },
    /// Violates [`Property::QuorumDurability`].
    LostFromDisk {
        /// The server whose disk lost the entry.
        server: NodeId,
        /// The index of the committed entry.
        index: Index,
        /// The number of voters whose disks still hold it, after all faults of that instant.
        disks: u32,
        /// How many of those have not synced it, because they sync later.
        unsynced: u32,
        /// The number of voters.
        voters: u32,
    },
    /// Violates [`Property::ConfigurationOverlap`].
    MajoritiesApart {
        /// The leader that changed the configuration.
        leader: NodeId,
        /// The index of the new configuration.
        index: Index,
        /// The previous configuration.
        before: Arc<Configuration>,
        /// The new configuration.
        after: Arc<Configuration>,
    },
    /// Violates [`Property::ConfigurationOverlap`].
    ChangedTooEarly {
        /// The leader that changed the configuration.
        leader: NodeId,
        /// The leader's term.
        term: Term,
        /// The index of the new configuration.
        index: Index,
        /// The index of the previous change, if that was not committed yet. `None` if no entry of the leader's term was
        /// committed.
        pending: Option<Index>,
    },
    /// A violation by servers of two-phase commit.
    TwoPhase {
        /// What happened.
        what: TwoPhaseEvidence,
    },
    /// Violates [`Property::Linearizability`].
    NotLinearizable {
        /// The explanation.
        because: Box<Anomaly>,
    },
}

impl Violation {
    /// The violated property.
    #[must_use]
    pub fn property(&self) -> Property {
        match self.evidence {
            Evidence::TwoPhase { ref what } => what.property(),
            Evidence::TwoLeaders { .. } => Property::ElectionSafety,
            Evidence::LeaderRewrote { .. } => Property::LeaderAppendOnly,
            Evidence::LogsDiffer { .. } => Property::LogMatching,
            Evidence::LeaderLacks { .. } => Property::LeaderCompleteness,
            Evidence::CommittedDiffers { .. } => Property::StateMachineSafety,
            Evidence::TermForgotten { .. }
            | Evidence::VoteForgotten { .. }
            | Evidence::EntryForgotten { .. } => Property::Durability,
            Evidence::ReadStale { .. } => Property::ReadFreshness,
            Evidence::NoProgress { .. } | Evidence::NoLastingLeader { .. } => Property::Progress,
            Evidence::AppliedTwice { .. } => Property::ExactlyOnce,
            Evidence::TermWentBack { .. } => Property::MonotonicTerm,
            Evidence::VotedTwice { .. } => Property::OneVotePerTerm,
            Evidence::CommitWentBack { .. } | Evidence::CommittedRemoved { .. } => Property::MonotonicCommit,
            Evidence::NotOnDisks { .. } | Evidence::LostFromDisk { .. } => Property::QuorumDurability,
            Evidence::MajoritiesApart { .. } | Evidence::ChangedTooEarly { .. } => {
                Property::ConfigurationOverlap
            }
            Evidence::NotLinearizable { .. } => Property::Linearizability,
        }
    }
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} is violated: {}", self.property(), self.evidence)
    }
}

/// The other server can be the same one at an earlier time.
fn logs_differ([server, other]: [NodeId; 2], index: u64, term: u64) -> String {
    let entry = format!("entry of term {term} at index {index}");
    match server == other {
        true => format!(
            "{server} has an {entry}, as it had earlier, but that entry or one before it is different."
        ),
        false => format!(
            "{server} has an {entry}, as {other} had, but their logs differ at that index or before it."
        ),
    }
}

impl fmt::Display for Evidence {
    #[expect(clippy::too_many_lines, reason = "one arm for each kind of evidence")]
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Evidence::TwoPhase { what } => what.fmt(f),
            Evidence::TwoLeaders { term, first, second } => {
                write!(
                    f,
                    "{second} became leader of term {}, which already had {first} as its leader.",
                    term.0
                )
            }
            Evidence::LeaderRewrote {
                leader,
                term,
                from,
                last_index,
            } => write!(
                f,
                "{leader}, the leader of term {}, changed its log from index {} on, although the log already had entries up to index {}.",
                term.0, from.0, last_index.0
            ),
            Evidence::LogsDiffer {
                server,
                index,
                term,
                other,
            } => f.write_str(&logs_differ([*server, *other], index.0, term.0)),
            Evidence::LeaderLacks {
                leader,
                term,
                index,
                entry_term,
                committed_in,
                by,
            } => write!(
                f,
                "{leader} leads term {} without the entry of term {} at index {}, which {by} committed in term {}.",
                term.0, entry_term.0, index.0, committed_in.0
            ),
            Evidence::CommittedDiffers {
                server,
                index,
                term,
                other,
                other_term,
            } => {
                write!(
                    f,
                    "{other} committed an entry of term {} at index {}, but {server} committed ",
                    other_term.0, index.0
                )?;
                match term {
                    Some(term) if term != other_term => write!(f, "one of term {} there.", term.0),
                    Some(_) => f.write_str("a different one there."),
                    None => f.write_str("that index without having written an entry there."),
                }
            }
            Evidence::ReadStale {
                server,
                client,
                applied,
                acknowledged,
                ..
            } => write!(
                f,
                "{server} answered {client}'s read with its state at index {}, although index {} had been acknowledged before the read began.",
                applied.0, acknowledged.0
            ),
            Evidence::NoProgress {
                since,
                majority,
                leader,
            } => {
                write!(f, "{} are up and connected ", names(majority))?;
                match leader {
                    Some(leader) => {
                        write!(f, "and {leader} is their leader, but no client has been served ")?;
                    }
                    None => f.write_str("but have had no leader ")?,
                }
                write!(f, "since t = {} ms.", since.0 / 1_000)
            }
            Evidence::NoLastingLeader {
                waited,
                elected,
                majority,
                ..
            } => {
                write!(f, "In {} s, ", waited.0 / 1_000_000)?;
                match elected {
                    1 => f.write_str("only one leader was elected, and it did not last")?,
                    _ => write!(f, "{elected} leaders were elected, and none lasted")?,
                }
                write!(f, ", although {} are up and connected.", names(majority))
            }
            Evidence::AppliedTwice {
                server,
                client,
                first,
                second,
                ..
            } => write!(
                f,
                "{server} applied an operation of {client} at index {}, although it had already taken effect at index {}.",
                second.0, first.0
            ),
            Evidence::TermForgotten {
                server,
                told,
                on_disk,
            } => write!(
                f,
                "{server} told other servers that it was in term {}, but its disk only has term {}.",
                told.0, on_disk.0
            ),
            Evidence::VoteForgotten {
                server,
                term,
                candidate,
            } => write!(
                f,
                "{server} voted for {candidate} in term {}, but this vote is not on its disk.",
                term.0
            ),
            Evidence::EntryForgotten { server, index, term } => write!(
                f,
                "{server} acknowledged all entries up to the one of term {} at index {}, but its disk does not have all of them.",
                term.0, index.0
            ),
            Evidence::TermWentBack { server, term, before } => write!(
                f,
                "{server} is in term {}, although it was in term {} before.",
                term.0, before.0
            ),
            Evidence::VotedTwice {
                server,
                term,
                first,
                second,
            } => write!(
                f,
                "{server} voted for both {first} and {second} in term {}.",
                term.0
            ),
            Evidence::CommitWentBack { server, from, to } => write!(
                f,
                "The commit index of {server} went back from {} to {}.",
                from.0, to.0
            ),
            Evidence::CommittedRemoved {
                server,
                from,
                committed,
            } => write!(
                f,
                "{server} removed its log entries from index {} on, although it knew that all entries up to index {} were committed.",
                from.0, committed.0
            ),
            Evidence::NotOnDisks {
                server,
                index,
                disks,
                unsynced,
                voters,
            } => write!(
                f,
                "{server} committed the entry at index {}, which was then {}.",
                index.0,
                copies(*disks, *unsynced, *voters)
            ),
            Evidence::LostFromDisk {
                server,
                index,
                disks,
                unsynced,
                voters,
            } => write!(
                f,
                "{server} lost the committed entry at index {}, which was then {}.",
                index.0,
                copies(*disks, *unsynced, *voters)
            ),
            Evidence::MajoritiesApart {
                leader,
                index,
                before,
                after,
            } => {
                write!(f, "{leader} changed the voters from ")?;
                voters(before, f)?;
                f.write_str(" to ")?;
                voters(after, f)?;
                write!(
                    f,
                    " at index {}, but these configurations have majorities without a common server.",
                    index.0
                )
            }
            Evidence::ChangedTooEarly {
                leader,
                term,
                index,
                pending,
            } => {
                write!(f, "{leader} changed the voters at index {} before ", index.0)?;
                match pending {
                    Some(pending) => write!(f, "the change at index {} was committed.", pending.0),
                    None => write!(f, "an entry of its own term {} was committed.", term.0),
                }
            }
            Evidence::NotLinearizable { because } => write!(f, "{because}"),
        }
    }
}

/// Formats `S1, S2, S3`. A joint configuration also lists the old voters.
fn voters(configuration: &Configuration, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    f.write_str(&names(&configuration.voters))?;
    if configuration.is_joint() {
        write!(f, " (joint with {})", names(&configuration.outgoing))?;
    }
    Ok(())
}

/// Formats `S1, S2, S3`.
fn names(servers: &[NodeId]) -> String {
    let names: Vec<String> = servers.iter().map(ToString::to_string).collect();
    names.join(", ")
}

/// Where a committed entry is.
fn copies(disks: u32, unsynced: u32, voters: u32) -> String {
    match unsynced {
        0 if disks == 0 => format!("on the disks of none of the {voters} voters"),
        0 => format!("on the disks of only {disks} of {voters} voters"),
        _ if unsynced == disks => format!("on only {disks} of {voters} voters, and not synced to any disk"),
        _ => format!(
            "on only {disks} of {voters} voters, and synced on {}",
            disks - unsynced
        ),
    }
}

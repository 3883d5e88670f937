// Generated from the types of raft-session by `npm run generate`. Do not edit.

import type { Index, NodeId, OpId, Term, WordedOperation } from './engine.ts';
import type { Phrase } from './engine.ts';
import type { WriteFate } from './outlook.ts';

/** A write, its fate, and where it is. */
export type AnalysedWrite = {
/** The write and its fate. */
write: WriteFate,
/** How many writes began before it. */
position: number,
/** The operation's id. */
op: OpId,
/** Each entry that the write has ever had. */
entries: Array<WriteEntry>,
/** Whether the client still waits, and retries by itself. */
isRetried: boolean,
/** Whether the client still waits, and a leader that can commit has the write or is about to get it. */
isInProgress: boolean, };

/** The analysis of one position. All is well if each line says so. */
export type Analysis = {
/** Whether the cluster can commit writes. */
cluster: ClusterLine,
/** Who can lead next. */
nextLeader: NextLeaderLine,
/** Which writes are safe. */
writes: WritesLine,
/** What a local read returns at each server. */
reads: ReadsLine, };

/** Why a cluster is stuck, or its leader may be deposed. */
export type ClusterCause = "TooFewRunning" | "NoMajorityConnected" | "StalledDisks" | "Blocked" | "PreventsElection" | "EndlessTransfer" | "NeverResends" | "LateVotes" | "NobodyCanWin" | "Disrupts" | "LaterTerm" | "BeingRemoved" | "LateHeartbeats" | "Transferring" | "ShortQuorumTimeout" | "Overloaded" | "DeposedInTrial" | "StopsInTrial";

/** What is possible while the present faults last. */
export type ClusterLine = {
/** Whether all voters work with an unthreatened leader, or elect the run's first one, without heavy loss. */
isWell: boolean,
/** The verdict. */
state: ClusterStatus,
/** Why a cluster that seems `Stuck` may still find a leader. */
unsure: NextLeaderDoubt | null,
/** What the trial has made of the reasoning. */
trial: TrialOutcome,
/** The length of the trial for `NoCommitInTrial`, or else 0. */
noCommitUs: number,
/** What in the state may explain `NoCommitInTrial` or `ReplacedInTrial`. It is not among the reasons. */
suspect: Phrase | null,
/** The leader that can commit, or that seemed to until the trial. */
leader: NodeId | null,
/** The other leaders that commit writes too, as after `recover`. */
rivals: Array<NodeId>,
/** How many more of the leader's followers may stop, whichever voters they are, while it keeps committing. */
spare: number,
/** The servers whose crash stopped the leader in a trial, although the others were a majority. */
neededInTrial: Array<NodeId>,
/** The running servers that do not vote. Any number of them may stop. */
nonVoters: Array<NodeId>,
/** Whether the line counts a voter's stalled disk as a fault that lasts, although every stall ends by itself. */
assumesStall: boolean,
/** The number of voters. In a joint configuration, all three counts are of the list that is worse off. */
voters: number,
/** How many of them are a majority. */
needed: number,
/** How many of them are up and not paused. */
running: number,
/** The main reason for `CommitsForNow` or `Stuck`. */
cause: ClusterCause | null,
/** The servers that the cause names, or else the voters that take no part. */
servers: Array<NodeId>,
/** All reasons, worded as in the result of a `wait`. */
reasons: Phrase[],
/** The length of the timeline's outages that have ended, without the wait for the run's first leader. It is 0 if that length would
 * mislead, as after an election that was started by hand. */
leaderlessUs: number,
/** The loss on the worst link between running voters if it is heavy, or else 0. A link that loses everything counts as cut. */
lossPercent: number,
/** How many terms in a row have ended without a winner if they are many, or else 0. */
failedElections: number, };

/** Whether the cluster can commit writes. */
export type ClusterStatus = "Commits" | "CommitsForNow" | "NoLeaderYet" | "Stuck" | "NoCommitInTrial" | "ReplacedInTrial";

/** Servers that cannot lead next, for the same reason. */
export type Exclusion = {
/** The servers. */
servers: Array<NodeId>,
/** The reason. */
reason: ExclusionReason,
/** The servers that are in their way. */
by: Array<NodeId>, };

/** Why a server cannot lead next. */
export type ExclusionReason = "Down" | "Paused" | "Stalled" | "DiskFull" | "NotVoter" | "NoMajority" | "LogBehind" | "HearsLeader" | "LateVotes" | "CannotCommit" | "Outvoted";

/** Why it is not certain who can lead next. */
export type NextLeaderDoubt = "RuleOff" | "ChangingMembers" | "OldLeader" | "Trial";

/** Who can lead next while the present faults last. */
export type NextLeaderLine = {
/** Whether the cluster is well, and either has a candidate or is too small to survive a crash. */
isWell: boolean,
/** The leader that the first line names. This line assumes that it crashes now. */
ifCrashes: NodeId | null,
/** The servers that can be the next to win, in a higher term if need be, and then commit. Entries on their way to a server count for it. */
candidates: Array<NodeId>,
/** The other servers, without the leader. */
excluded: Array<Exclusion>,
/** Whether the line can only say that the candidates have the votes. The timing favours some of them or is too tight, the loss is
 * heavy, or the trial had no successor. */
hasOnlyVotes: boolean,
/** The length of the trial if it committed no write although there are candidates, or else 0. */
noCommitUs: number,
/** What in the state may keep them from using their votes. */
suspects: Phrase[],
/** Why the two lists may be wrong. */
unsure: NextLeaderDoubt | null, };

/** What some servers return. */
export type ReadAnswer = {
/** The servers. */
servers: Array<NodeId>,
/** `null` if the key has no value there. */
value: string | null,
/** The client's write that left this value. */
write: WordedOperation | null,
/** Whether a client can tell that the value is older than an acknowledged write. */
isStale: boolean, };

/** How current the answer to a read must be. */
export type ReadMode = "stale" | "leader-local" | "read-index" | "lease";

/** What a local read returns at each running server, even one that was removed. Of all keys, the line is about the worst one that was written last. */
export type ReadsLine = {
/** Whether the servers agree, or only lag behind a leader that can commit and that they hear. */
isWell: boolean,
/** The verdict. */
state: ReadsStatus,
/** The key. `null` if nothing was written. */
key: string | null,
/** The write that `Pending`, `Differ` or `Stale` is about. `null` if the run began with its entry. */
write: WordedOperation | null,
/** Whether that write was acknowledged. */
isAcknowledged: boolean,
/** Whether a server has committed that write, although the running ones may not know it. */
isCommitted: boolean,
/** Whether a running server is left out, because it is no member and has nothing in its log. */
hasSpareServer: boolean,
/** Whether ReadIndex reads are never stale: the run has Raft's guarantees, all rules for reads are on, and no write was acknowledged
 * that is not committed. */
isReadIndexSafe: boolean,
/** The answers, oldest value first. */
answers: Array<ReadAnswer>, };

/** How the servers' answers compare. */
export type ReadsStatus = "NothingWritten" | "NobodyRuns" | "Same" | "Pending" | "Differ" | "Stale";

/** What a trial has made of the reasoning. */
export type TrialOutcome = "Agrees" | "Vetoes" | "Overrules" | "CutShort";

/** How many writes of each group are not listed. */
export type UnlistedWrites = {
/** Acknowledged and then lost. */
alreadyLost: number,
/** Undecided. */
canBeLost: number,
/** Without a verdict. */
noVerdict: number,
/** Lost, unless they are sent again. */
willBeLost: number,
/** Safe. */
safe: number, };

/** An entry of a write. */
export type WriteEntry = {
/** The entry's index. */
index: Index,
/** The entry's term. */
term: Term,
/** The servers that have it in their logs or snapshots, even if they are down. */
servers: Array<NodeId>, };

/** What becomes of the writes in every continuation of the run. */
export type WritesLine = {
/** Whether each listed write is safe, is in progress, or has failed before the latest one. */
isWell: boolean,
/** The latest ten writes of each group, newest first. The groups are in the order of `unlisted`. */
listed: Array<AnalysedWrite>,
/** The older writes. */
unlisted: UnlistedWrites, };

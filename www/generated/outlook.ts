// Generated from the types of raft-outlook by `npm run generate`. Do not edit.

import type { ClientId, Index, NodeId, Term, WordedOperation } from './engine.ts';

/** A rule that the logs break, and where. */
export type BrokenLogRule = {
/** The rule. */
rule: LogRule,
/** The term of the first cell. */
term: Term,
/** The entry that breaks the rule, and then the one that it contradicts. For Log Matching, the first entries that differ follow. */
cells: Array<Cell>, };

/** What happens if one server asks all voters for their votes. */
export type Candidacy = {
/** The candidate. */
server: NodeId,
/** Whether its votes are a majority. */
wins: boolean,
/** Who would vote for it, itself included. A learner does not ask, so it has neither votes nor refusals. */
votes: Array<NodeId>,
/** Who would refuse. */
refusals: Array<RefusedVote>, };

/** One entry of one server's log. */
export type Cell = {
/** The server. */
server: NodeId,
/** The entry's index, from 1. */
index: number, };

/** What is on the disks at one moment. */
export type DiskLogs = {
/** The logs, with the entries in snapshots. Long logs are cut to where they differ, which changes no winner and no fate. */
question: LogsQuestion,
/** For each column of the question, its index in the run. */
indices: Array<Index>,
/** For each server, how many columns are in its snapshot. */
snapshots: Array<number>,
/** Why some answers do not hold for this run. */
gap: Gap | null, };

/** What becomes of an entry in every continuation of a run. */
export type EntryFate = {
/** `None` if there is no verdict. */
fate: Fate | null,
/** Why the entry has this fate, or no verdict. */
reason: FateReason,
/** The servers that the reason is about. */
servers: Array<NodeId>,
/** For an entry that can be lost: the servers that have it, and can win the next election. */
keepers: Array<NodeId>,
/** The name of the rule that is or was off. */
rule: string | null, };

/** What becomes of one entry, and why. */
export type EntryOutlook = {
/** The answer. */
fate: Fate,
/** The voters that have the entry. */
holders: Array<NodeId>,
/** The servers that can become the leader with their present logs, now or after other elections. All of them have a safe entry, and none
 * has one that will be lost. */
contenders: Array<NodeId>,
/** Elections whose last leader lacks the entry, if there are any. */
lost: Array<Reign> | null,
/** Elections whose last leader has the entry, if there are any. */
kept: Array<Reign> | null, };

/** What becomes of an entry if all servers start again from their disks. */
export type Fate = "Safe" | "CanBeLost" | "WillBeLost";

/** Why an entry has its fate, or no verdict. */
export type FateReason = "Committed" | "AllWinnersHaveIt" | "Rivals" | "SeveralElections" | "PartialReplication" | "NotSynced" | "NoWinnerHasIt" | "InNoLog" | "Overtaken" | "NeverAppended" | "RequestInFlight" | "UnsyncedWrites" | "EntriesInFlight" | "OldLeader" | "OldCandidate" | "ChangingMembers" | "RuleOff" | "LyingDisk" | "ReplacedDisk" | "ImpossibleLogs" | "OtherProtocol";

/** Why some answers do not hold for a run, and which ones still do. */
export type Gap = {
/** The reason. Of several, the one that leaves the fewest answers. */
because: GapCause,
/** The name of the rule that is or was off. */
rule: string | null,
/** The server whose disk it is about, if the scenario names one. */
server: NodeId | null,
/** Whether it holds who can win. */
winners: boolean,
/** Whether it holds what becomes of each entry. */
fates: boolean,
/** Whether it holds how the logs can arise. */
origin: boolean, };

/** Why some answers do not hold for a run. */
export type GapCause = "OtherProtocol" | "Program" | "ChangingMembers" | "ChangedMembers" | "RuleOff" | "LyingDisk" | "ReplacedDisk";

/** What is wrong with the logs. */
export type LogRule = "Hole" | "FallingTerm" | "LogMatching" | "TwoLeaders";

/** The logs of a cluster, as a table of terms. */
export type LogsQuestion = {
/** For each server from S1 on, the terms of its entries. 0 stands for a hole. */
logs: Array<Array<Term>>,
/** The servers that do not vote. */
learners: Array<NodeId>,
/** The highest term that a server has. The latest term in the logs counts if it is higher. */
term: Term, };

/** How logs can arise, or why they cannot. */
export type Origin = { "type": "Story",
/** The terms that have a leader. */
reigns: Array<Reign>,
/** The highest term of the question, or the story's last term if that is later. */
byTerm: Term,
/** Whether it is certain that they cannot arise by the highest term of the question. */
needsLaterTerm: boolean, } | { "type": "Broken",
/** The rule. */
broken: BrokenLogRule, } | { "type": "NoVotes",
/** The term. */
term: Term,
/** Its first entry, and then entries of earlier terms. No log can hold two of those, so each was on another server during the
 * election. These servers refused, because their logs were more up to date than the leader's. */
cells: Array<Cell>, } | { "type": "NoRun",
/** The latest term for which the search has tried everything. */
byTerm: Term, } | { "type": "NotDecided" };

/** Who can win, and what becomes of each entry. */
export type Outlook = {
/** The rule that the logs break. */
broken: BrokenLogRule | null,
/** How many votes a candidate needs. */
majority: number,
/** One for each server. Empty if a log has a hole or a falling term. */
candidacies: Array<Candidacy>,
/** For each server, the fate of each entry. Empty if the logs break a rule. */
fates: Array<Array<Fate>>, };

/** Why a voter's log is more up to date than the candidate's. */
export type RefusedBecause = "LaterTerm" | "LongerLog";

/** A voter whose log is more up to date than the candidate's. */
export type RefusedVote = {
/** The voter. */
server: NodeId,
/** Why its log is more up to date. */
because: RefusedBecause, };

/** One term with a leader. */
export type Reign = {
/** The term. */
term: Term,
/** Its leader. */
leader: NodeId,
/** Who would vote for the leader, itself included. */
votes: Array<NodeId>,
/** How many entries the leader adds to its log. */
writes: number,
/** The followers that get entries. */
copies: Array<Replication>,
/** All logs at the end of the term. */
logs: Array<Array<Term>>, };

/** The entries that one follower gets from the leader. */
export type Replication = {
/** The follower. */
server: NodeId,
/** The index of the first entry. */
from: number,
/** The index of the last entry. */
to: number,
/** How many of its own entries it removes for them. */
removes: number, };

/** What a scenario is to show. */
export type Showing = { "type": "Logs" } | { "type": "Election",
/** The candidate. */
server: NodeId, } | { "type": "Lost" } & Cell | { "type": "Kept" } & Cell | { "type": "Story",
/** The reigns of their origin. */
reigns: Array<Reign>, };

/** A scenario that shows an answer. */
export type Shown = {
/** The scenario, in its canonical form. */
text: string,
/** When each election begins. */
startsUs: Array<number>, };

/** What becomes of a client's write in every continuation of a run, unless the client sends it again. */
export type WriteFate = {
/** The client. */
client: ClientId,
/** The write. */
operation: WordedOperation,
/** Whether the client was told that the write succeeded. */
isAcknowledged: boolean,
/** Whether the run has lost the write after acknowledging it, as captions and pictures report. This is no prediction. */
isLost: boolean,
/** The fate and its reason. */
verdict: EntryFate, };

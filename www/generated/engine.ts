// Generated from the types of raft-session by `npm run generate`. Do not edit.

import type { FaultName } from './faults.ts';
import type { SettingValues } from './settings.ts';

/** The servers of larger clusters are not shown one by one, but those of the same state together. */
export const ONE_BY_ONE = 9;

/** A text that is shown as it is, a label with a value for each `#`, or a typed value. */
export type Phrase = string | readonly [label: string, values: readonly Phrase[], kind?: ClauseKind] | PhraseValue;

/** See `Referent` in the engine. The words of a server or client are its id. */
export type PhraseValue = Readonly<
  | { type: 'server' | 'client' | 'duration'; words: string }
  | { type: 'term'; words: string; term: number }
  | { type: 'entries' | 'indexes'; words: Phrase; first: number; last: number; term?: number }
  | { type: 'command' | 'printed' | 'log' | 'heartbeats'; words: Phrase }
>;

/** For each kind of message: whether it is a reply, the protocol if only one has it, and what its sender does. */
export const MESSAGES: Readonly<Record<PacketKind, { isReply: boolean, protocol: Protocol | null, does: string }>> = {
RequestVote: { isReply: false, protocol: "raft", does: "requests a vote" },
RequestVoteReply: { isReply: true, protocol: "raft", does: "replies to a vote request" },
PreVote: { isReply: false, protocol: "raft", does: "requests a pre-vote" },
PreVoteReply: { isReply: true, protocol: "raft", does: "replies to a pre-vote request" },
AppendEntries: { isReply: false, protocol: "raft", does: "sends entries" },
Heartbeat: { isReply: false, protocol: "raft", does: "sends a heartbeat" },
AppendEntriesReply: { isReply: true, protocol: "raft", does: "replies to AppendEntries" },
InstallSnapshot: { isReply: false, protocol: "raft", does: "sends a snapshot" },
InstallSnapshotReply: { isReply: true, protocol: "raft", does: "replies to a snapshot" },
TimeoutNow: { isReply: false, protocol: "raft", does: "requests an election at once" },
ReadIndex: { isReply: false, protocol: "raft", does: "requests a read index" },
ReadIndexReply: { isReply: true, protocol: "raft", does: "replies to a read index request" },
Request: { isReply: false, protocol: null, does: "sends a request" },
Query: { isReply: false, protocol: "raft", does: "sends a request" },
Response: { isReply: true, protocol: null, does: "sends a reply" },
Prepare: { isReply: false, protocol: "twoPhaseCommit", does: "asks for a vote on a transaction" },
Vote: { isReply: true, protocol: "twoPhaseCommit", does: "votes on a transaction" },
Decision: { isReply: false, protocol: "twoPhaseCommit", does: "announces the decision" },
Acknowledgement: { isReply: true, protocol: "twoPhaseCommit", does: "acknowledges the decision" },
Inquiry: { isReply: false, protocol: "twoPhaseCommit", does: "asks for the decision" },
Uncertain: { isReply: true, protocol: "twoPhaseCommit", does: "does not know the decision" },
};

/** The kinds of messages, in the order in which the engine numbers them. */
export const KINDS = Object.keys(MESSAGES) as readonly PacketKind[];

/** What a note points at. */
export type AnnotationTarget = { "kind": "instant" } | { "kind": "endpoint", name: string, } | { "kind": "link", from: string, to: string, } | { "kind": "entries", server: string | null, first: number, last: number, };

/** The results and latencies of some operations. */
export type AnswersRow = {
/** The number of operations that started. */
asked: number,
/** The number that succeeded. */
ok: number,
/** The number that were certainly not executed. */
failed: number,
/** The number that ended without a reply. All others are in progress. */
unknown: number,
/** The median latency of the successful operations; `null` if there are none. */
p50Us: number | null,
/** The 99th percentile of their latency; `null` if there are fewer than 100. */
p99Us: number | null, };

/** A new end of the log. It replaces the entry at `first` and all entries after it. */
export type Append = {
/** The index of the first new entry. */
first: Index,
/** The new entries. They are empty only next to a snapshot, when entries are removed and none are added. */
entries: Array<Entry>, };

/** A transaction that a server coordinates. */
export type BallotFrame = {
/** The id of the transaction: `C1.7`. */
transaction: string,
/** The change that the transaction makes: `x=1`, `del x`. */
text: string,
/** The servers that voted to commit. */
votes: Array<string>,
/** Whether the coordinator has decided to commit. */
committed: boolean,
/** The servers that have the decision on disk. */
acknowledged: Array<string>, };

/** The content of a message. */
export type Body = { "type": "RequestVote",
/** The index of the candidate's last log entry. */
lastLogIndex: Index,
/** The term of the candidate's last log entry. */
lastLogTerm: Term,
/** Whether the leader told the candidate to start the election (thesis 3.10). Then the receiver votes even if it hears from a
 * leader (thesis 4.2.3). */
transfer: boolean, } | { "type": "RequestVoteReply",
/** Whether the sender votes for the candidate. */
granted: boolean, } | { "type": "PreVote",
/** The index of the sender's last log entry. */
lastLogIndex: Index,
/** The term of the sender's last log entry. */
lastLogTerm: Term, } | { "type": "PreVoteReply",
/** Whether the sender would vote for the candidate. */
granted: boolean,
/** The term of the request. */
askedIn: Term, } | { "type": "TimeoutNow" } | { "type": "AppendEntries",
/** The index of the entry just before the new ones. */
prevLogIndex: Index,
/** The term of that entry. */
prevLogTerm: Term,
/** The entries to append. */
entries: Array<Entry>,
/** The leader's commit index. */
leaderCommit: Index,
/** The latest round of heartbeats that the leader started (thesis 6.4). */
round: Round, } | { "type": "AppendEntriesReply",
/** Whether the logs match at `prev_log_index`. */
success: boolean,
/** After a success, the last index up to which the follower's log is known to match the leader's: `prev_log_index` plus the number
 * of entries. After a refusal, the refused `prev_log_index`, so that the leader recognises a late refusal. 0 if the request
 * was of an earlier term, and its sender may also lead the current one. */
index: Index,
/** After a refusal with [`crate::Repair::ConflictHint`]: where the logs may match. */
conflict: Conflict | null,
/** The round of the request. Like `index`, it can be 0 in the refusal of an earlier term. */
round: Round, } | { "type": "InstallSnapshot",
/** The snapshot. */
snapshot: Snapshot, } | { "type": "InstallSnapshotReply",
/** The last index up to which the follower's log is known to match the leader's: the end of the snapshot. 0 if the follower refused
 * the snapshot because its term is later. */
index: Index, } | { "type": "ReadIndex",
/** The follower's id for the read. */
id: ReadId, } | { "type": "ReadIndexReply",
/** The follower's id for the read. */
id: ReadId,
/** The index. `None` if the server does not lead, or lost its leadership before it could confirm it. */
index: Index | null, };

/** Another variation, compared with the current one. */
export type BranchComparison = {
/** The other variation at the time of the playhead, or at the end of its history if that is earlier. */
frame: Frame,
/** For each server whose logs differ, the first difference. */
logs: Array<LogDifference>, };

/** What a caption is about. */
export type CaptionSubjects = {
/** Servers and clients. */
names: Array<string>,
/** Links, whether they are cut or not. */
links: Array<CutFrame>,
/** Positions in logs. They may be empty. */
entries: Array<EntryFrame>, };

/** The cases of a text. */
export type CaseList = { labels: Array<string>,
/** The position of the case that the scenario plays. */
shown: number,
/** How many steps stand before the first case. */
sharedSteps: number, };

/** A membership change. */
export type Change = { "type": "addVoter", "servers": NodeId } | { "type": "addLearner", "servers": NodeId } | { "type": "remove", "servers": NodeId } | { "type": "voters", "servers": Array<NodeId> };

/** Why a membership change was refused. */
export type ChangeRefusal = "notLeader" | "handingOver" | "changeUnderWay" | "nothingCommitted" | "noVoters" | "nothingToChange" | "notCaughtUp";

/** What a server checks. `theirs` is a value from the message, and `ours` is the receiver's value before the message. */
export type CheckQuestion = { "type": "member" } | { "type": "noLeader", leader: string | null, heardUs: number | null, timeoutUs: number, timerLeftUs: number | null, } | { "type": "term", theirs: Term, ours: Term, adopts: boolean, } | { "type": "voteFree", term: Term, votedFor: string | null, } | { "type": "voter" } | { "type": "upToDate", theirTerm: Term, theirIndex: Index, ourTerm: Term, ourIndex: Index, } | { "type": "role", role: Role, needed: Role, } | { "type": "previousEntry", index: Index, theirs: Term, ours: Term | null, lastIndex: Index, } | { "type": "noConflict", first: Index, count: number, appended: number, removedFrom: Index | null, removed: number, } | { "type": "leaderCommit", leaderCommit: Index, lastNew: Index, before: Index, after: Index, } | { "type": "snapshotNeeded", index: Index, theirs: Term, ours: Term | null, commitIndex: Index, installs: boolean, } | { "type": "granted" } | { "type": "newVote" } | { "type": "votes", majorities: Array<Majority>, } | { "type": "progress", success: boolean, matchBefore: Index, matchAfter: Index, nextBefore: Index, nextAfter: Index, } | { "type": "leaderHas", index: Index, term: Term, } | { "type": "copies", index: Index, majorities: Array<Majority>, } | { "type": "ownTerm", index: Index, term: Term, currentTerm: Term, } | { "type": "laterEntry", index: Index | null, majorities: Array<Majority>, };

/** What a clause reports, if a rule of Raft can explain it. The page chooses the rule by this, so a label can be reworded. */
export type ClauseKind = "LogBehind" | "AlreadyVoted" | "StaleTerm" | "NoVote" | "HearsLeader" | "refused" | "append-refused" | "timeout" | "split-vote" | "win" | "transfer" | "step-down" | "commit" | "open-entry" | "overwritten" | "snapshot" | "lost-forward" | "waiting-read" | "stale-read" | "unanswered" | "gives-up";

/** One client at one moment. */
export type ClientFrame = {
/** The name: `C1`… */
id: string,
/** The operation in progress; of several, the latest. */
current: OpFrame | null,
/** The number of operations that start after the current one. */
waiting: number,
/** The operation that ended last. */
last: OpFrame | null, };

/** A client. `ClientId(1)` is shown as `C1`. */
export type ClientId = number;

/** What a scenario or a reader does to the cluster. `docs/SCENARIO.md` describes each command. */
export type Command = { "type": "fault", fault: FaultName, servers: readonly string[], } | { "type": "stall", server: string, us: number, } | { "type": "clockJump", server: string, us: number, } | { "type": "timeout", server: string, } | { "type": "transfer", from: string, to: string, } | { "type": "change",
/** Only `voters` takes more than one server. */
change: 'add' | 'learner' | 'remove' | 'voters', servers: readonly string[], via?: string | null, } | { "type": "procedure", procedure: Procedure, } | { "type": "cancel", procedure: Procedure, } | { "type": "recover", servers: readonly string[], } | { "type": "snapshot", server: string, } | { "type": "partition", groups: readonly (readonly string[])[], } | { "type": "isolate", servers: readonly string[], } | { "type": "heal" } | { "type": "cut", from: string, to: string, } | { "type": "mend", from: string, to: string, } | { "type": "plan", handling: Handling,
/** `null` for a message of any kind. */
kind: PacketKind | null, from: string, to: string, } | { "type": "planAll", handling: Handling,
/** `null` for messages of all kinds. */
kind: PacketKind | null, from: string, to: string, } | { "type": "handle", handling: Handling, message: MessageId, } | { "type": "servers", count: number, region?: string, } | { "type": "clients", count: number, region?: string, } | { "type": "operation", client: string, operation: Operation, via?: string | null, withinUs?: number | null,
/** What the author calls it. */
words?: string, } | { "type": "load", client: string, load: Load, } | { "type": "retry", client: string, via?: string | null, } | { "type": "steer",
/** The whole command, as in a scenario. Only the engine reads it. */
line: string, } | { "type": "stopLoad", client: string, } | { "type": "set", setting: Setting, } | { "type": "say", text: string,
/** What must hold for the caption to be true. Only the engine reads it. */
condition?: string | null,
/** What the caption is about, as in a scenario: `S2 S1->S3`. */
about?: string, } | { "type": "note", target: AnnotationTarget, text: string, } | { "type": "end" } | { "type": "wait",
/** The commands after this one happen so much later, rounded up to milliseconds. The page can give one `wait` between other
 * commands. A script has none. */
us: number, };

/** On what grounds a leader has committed an entry. */
export type CommitReason = "majority" | "laterEntry" | "earlierTermCounted" | "tooFewCopies";

/** The servers of a cluster. Each list is sorted by id. */
export type Configuration = {
/** The servers whose majority decides. */
voters: Array<NodeId>,
/** During joint consensus, the voters before the change. Every decision also needs their majority (thesis 4.3). Otherwise empty. */
outgoing: Array<NodeId>,
/** Servers that receive the log but have no vote (thesis 4.2.1). */
learners: Array<NodeId>, };

/** The members of a cluster. */
export type ConfigurationFrame = {
/** The servers that vote. */
voters: Array<string>,
/** During a change, the previous voters. A majority of them must agree as well. Otherwise empty. */
outgoing: Array<string>,
/** The servers that receive the log but do not vote. */
learners: Array<string>,
/** How many voters are enough. A server's configuration always has this, and one in an entry or a message never. */
needed?: Needed, };

/** A hint for the leader after a refusal (§5.3, "the term of the conflicting entry"). It is the follower's last entry that may match the
 * leader's log: the last one at or before the refused index whose term is at most the term of the leader's entry there. */
export type Conflict = {
/** The index of the entry. 0 if there is none. */
index: Index,
/** The term of the entry. */
term: Term, };

/** Valid statements to write in place of a part of the text. Offsets count UTF-16 code units. */
export type Correction = { from: number, to: number, text: string,
/** The same on one line, for a button. */
label: string, };

/** A link that is cut in one direction. */
export type CutFrame = {
/** The sender whose messages are lost. */
from: string,
/** The receiver that they do not reach. */
to: string, };

/** How a transaction ends. The decision is the same on all servers. */
export type Decision = "commit" | "abort";

/** A length of time, in µs. */
export type Duration = number;

/** One entry of the log. */
export type Entry = {
/** The term of the leader that created the entry. */
term: Term,
/** The content of the entry. */
payload: Payload, };

/** The servers whose logs or snapshots have an entry. */
export type EntryCopies = {
/** All of them. */
holders: Array<string>,
/** Those that have synced it. */
onDisk: Array<string>,
/** Those that know that it is committed. */
informed: Array<string>, };

/** The position of an entry in a server's log. */
export type EntryFrame = {
/** The server. */
server: string,
/** The index of the entry. */
index: Index, };

/** An entry at the playhead. */
export type EntryInspection = {
/** The entry. */
entry: LogCell,
/** Who has it. */
copies: EntryCopies,
/** The leader that committed it, or else the current leader, unless that one is stale. */
leader: string | null,
/** The copies that are confirmed to the current leader, including its own. */
confirmed: Array<string>,
/** When it was committed. */
committedUs: number | null,
/** The commit rule, with the values at the commit, or else the current ones. Only a leader of the built-in Raft has checks. */
checks: Array<RaftCheck>, };

/** The kinds of log entries. */
export type EntryKind = "command" | "noop" | "configuration";

/** Everything that can happen. */
export type Event = { "type": "Began",
/** The number of servers, S1…Sn. */
servers: number,
/** The first `voters` servers are the cluster's initial voters. The others are spare. */
voters: number,
/** The number of clients, C1…Cn. */
clients: number, } | { "type": "Crashed",
/** The server. */
server: NodeId, } | { "type": "PoweredOff",
/** The server. */
server: NodeId,
/** The last complete write that is on disk, synced or not. */
through: WriteId,
/** How many entries of the next write are also on disk. The record after them is torn; recovery detects this by
 * its checksum and drops it. */
entries: number, } | { "type": "Restarted",
/** The server. */
server: NodeId, } | { "type": "Wiped",
/** The server. */
server: NodeId, } | { "type": "Recovered",
/** The servers. They are the only voters. */
voters: Array<NodeId>,
/** The one whose log all of them get. */
from: NodeId, } | { "type": "Paused",
/** The server. */
server: NodeId, } | { "type": "Resumed",
/** The server. */
server: NodeId, } | { "type": "ClockJumped",
/** The server. */
server: NodeId,
/** By how many µs; negative: backwards. */
byUs: number, } | { "type": "TimerSet",
/** The server. */
server: NodeId,
/** Which timer. */
timer: Timer,
/** When it will fire. The duration is drawn from the range that the server asked for and measured on the
 * server's clock. */
deadlineUs: WorldTime, } | { "type": "TimerMoved",
/** The server. */
server: NodeId,
/** Which timer. */
timer: Timer,
/** When it will fire. */
deadlineUs: WorldTime, } | { "type": "TimerStopped",
/** The server. */
server: NodeId,
/** Which timer. */
timer: Timer, } | { "type": "TimerFired",
/** The server. */
server: NodeId,
/** Which timer. */
timer: Timer, } | { "type": "Written",
/** The server. */
server: NodeId,
/** The write. */
write: Write, } | { "type": "Synced",
/** The server. */
server: NodeId,
/** The last durable write. */
through: WriteId, } | { "type": "SyncClaimed",
/** The server. */
server: NodeId,
/** The last write that the server relies on. */
through: WriteId, } | { "type": "SyncPostponed",
/** The server. */
server: NodeId,
/** The last write that the server relies on. */
through: WriteId, } | { "type": "DiskFull",
/** The server. */
server: NodeId, } | { "type": "DiskStalled",
/** The server. */
server: NodeId,
/** How much longer. */
byUs: Duration, } | { "type": "Committed",
/** The server. */
server: NodeId,
/** The new commit index. */
through: Index, } | { "type": "Restored",
/** The server. */
server: NodeId,
/** The last entry that the snapshot covers. The server treats it as committed and applied. */
through: Index, } | { "type": "Applied",
/** The server. */
server: NodeId,
/** The entry's index. */
index: Index, } | { "type": "Noted",
/** The server. */
server: NodeId,
/** The step. */
note: Note, } | { "type": "Sent",
/** The message's id. */
message: MessageId,
/** The message itself. */
packet: Packet,
/** When it arrives, if nothing interferes. */
arrivesUs: WorldTime, } | { "type": "Duplicated",
/** The copy's id. */
message: MessageId,
/** The id of the message that was duplicated. */
original: MessageId,
/** When the copy arrives, if nothing interferes. */
arrivesUs: WorldTime, } | { "type": "Delivered",
/** The message's id. */
message: MessageId, } | { "type": "Lost",
/** The message's id. */
message: MessageId,
/** Why. */
because: LostBecause, } | { "type": "Planned",
/** What will be done. */
handling: Handling,
/** The kind of message; `None`: any kind. */
kind: PacketKind | null,
/** The sender. */
from: string,
/** The receiver. */
to: string, } | { "type": "Held",
/** The message's id. */
message: MessageId, } | { "type": "Hastened",
/** The message's id. */
message: MessageId, } | { "type": "Queued",
/** The client. */
client: ClientId,
/** The queued operation. */
operation: Operation, } | { "type": "Invoked",
/** The client. */
client: ClientId,
/** The operation's id. */
op: OpId,
/** What the client asks for. */
operation: Operation, } | { "type": "Returned",
/** The client. */
client: ClientId,
/** The operation's id. */
op: OpId,
/** How it ended. */
outcome: Outcome, } | { "type": "Ordered",
/** The server. */
server: NodeId,
/** What it was told to do. */
order: Order, } | { "type": "OrderLost",
/** What a server was told to do. */
order: Order,
/** Why no server heard it. */
because: OrderLostBecause, } | { "type": "Partitioned",
/** The groups. */
groups: Array<Array<string>>, } | { "type": "ClientsAdded",
/** The number of clients from now on. */
clients: number, } | { "type": "ServersAdded",
/** The number of servers from now on. */
servers: number, } | { "type": "Healed" } | { "type": "LinkCut",
/** Messages from this endpoint … */
from: string,
/** … to this one are lost. */
to: string, } | { "type": "LinkMended",
/** Messages from this endpoint … */
from: string,
/** … to this one arrive again. */
to: string, } | { "type": "SettingChanged",
/** The setting in the scenario language: `loss 10%`. */
setting: string, } | { "type": "Said",
/** The comment. */
text: string, } | { "type": "Ended" } | { "type": "ProtocolChosen",
/** The protocol. */
protocol: Protocol, } | { "type": "ReminderSet",
/** The server. */
server: NodeId,
/** When it will fire. */
deadlineUs: WorldTime, } | { "type": "ReminderFired",
/** The server. */
server: NodeId, } | { "type": "TwoPhaseNoted",
/** The server. */
server: NodeId,
/** The step. */
note: TwoPhaseNote, } | { "type": "Frozen",
/** The server. */
server: NodeId, } | { "type": "BackedUp",
/** The server. */
server: NodeId, } | { "type": "BackupRestored",
/** The server. */
server: NodeId,
/** Everything that the backup has. */
write: Write, } | { "type": "BeganWith",
/** The server. */
server: NodeId,
/** Everything that the disk has. */
write: Write, } | { "type": "Kept",
/** The server. */
server: NodeId,
/** The new end of the log. */
append: Append, } | { "type": "Steered",
/** Whether the cluster is steered from now on. Meanwhile, the lack of a leader or of progress is nobody's fault. */
on: boolean, };

/** The figures of a run up to some time. */
export type Figures = {
/** Leaders and entries. `None` with two-phase commit, which has neither. */
raft: RaftFigures | null,
/** The longest time in µs in which clients tried to write and no write was acknowledged. `None` if no client wrote. */
longestWriteGapUs: number | null,
/** How many writes were acknowledged. */
acknowledgedWrites: number,
/** How many messages the servers sent to each other. */
serverMessages: number,
/** An estimate of the size of these messages. */
serverBytes: number,
/** How many reads missed a write that was acknowledged before they began. */
staleReads: number, };

/** A `move` line with its steps, or one action that no such line precedes. */
export type ForkMove = {
/** What follows `move`. Empty if nothing does, or there is no such line. */
words: Array<string>,
/** `steps.slice(firstStep, endStep)` are the move's steps, without the `move` line. */
firstStep: number, endStep: number,
/** The first and last instant of the move. `null` if none of its steps is played. */
fromUs: number | null, toUs: number | null, };

/** Everything that the page shows of one moment. */
export type Frame = {
/** The time of the playhead. */
atUs: number,
/** The number of events before the playhead, which is also the `seq` of the next event. */
seq: Seq,
/** The time until which the history of this branch is known. */
endUs: number,
/** The time at which the scenario ends; `null` if it has no end. */
scenarioEndUs: number | null,
/** Whether the playhead is at the end of the known history, so that playing simulates new events. */
live: boolean,
/** Whether the scenario has ended at the playhead. */
ended: boolean,
/** If the history of this branch has reached its maximum size: a sentence that says so. */
limit: string | null,
/** The title of the scenario. */
title: string,
/** The protocol that the servers run. */
protocol: Protocol,
/** The seed of the scenario, as text because it may exceed the range of exact JavaScript numbers. */
seed: string,
/** The settings that were given until the playhead, without those that later ones have replaced. */
settings: Array<Setting>,
/** The servers S1…Sn. */
servers: Array<ServerFrame>,
/** The clients C1…Cn. */
clients: Array<ClientFrame>,
/** The messages in flight, in the order of sending. */
messages: Array<MessageFrame>,
/** The messages lost in the last 30 ms, so that the diagram can let them fade. */
lost: Array<LostFrame>,
/** The groups of a network partition. Servers and clients in no group reach everybody. `null` without a partition. */
groups: Array<Array<string>> | null,
/** The scenario's regions, with the servers and clients that have been added to them so far. Missing without regions. */
regions?: Array<RegionFrame>,
/** The links that are cut in one direction. */
cuts: Array<CutFrame>,
/** What each server and client reaches. */
reach: Array<Reach>,
/** One for each of `groups`, or one for the whole cluster. */
sides: Array<PartitionSide>,
/** The members of the cluster, as `raft run` reports them. Single servers may know others. */
configuration: ConfigurationFrame,
/** The scenario's plans for messages that are yet to be sent, as commands: `drop AppendEntries S1->S2`. */
plans: Array<string>,
/** The properties violated up to the playhead. */
violations: Array<ViolationFrame>,
/** Whether the results that clients received up to the playhead are linearizable. This covers reads of every mode. */
linearizable: LinearizableFrame,
/** The author's latest caption. An empty text: the author ended the caption before it. */
said: string | null,
/** Whether the condition of this caption holds: `say "…" while leader S1`. `null` if it has none. */
saidHolds: boolean | null,
/** What this caption is about, if it says so: `say "…" about S2`. */
saidAbout?: CaptionSubjects,
/** A number that changes whenever known events are replaced. */
branch: number,
/** The number of known events of this branch. A diagram of the known history stays valid while this and `branch` are the same. */
version: number, };

/** What can be done to a message. */
export type Handling = "drop" | "hold" | "deliver" | "duplicate";

/** The current term and the vote in that term. */
export type HardState = {
/** `currentTerm`. */
term: Term,
/** `votedFor` in that term. */
votedFor: NodeId | null, };

/** Why a message was ignored. */
export type IgnoredBecause = "staleTerm" | "notWaiting" | "nothingNew" | "stranger" | "impossible";

/** A position in the log. The first entry has index 1. Index 0 means "before the first entry". */
export type Index = number;

/** A period in which the same running voters are cut off from the working leader's side, or else from the side with most voters. */
export type IsolationSpan = {
/** The start. */
fromUs: number,
/** The end. */
toUs: number,
/** The voters. */
servers: Array<string>, };

/** An event that the space-time diagram marks. */
export type LaneMark = {
/** The time of the event. */
atUs: number,
/** The event. */
seq: Seq,
/** The server that it concerns; `null` if it concerns the whole cluster. */
server: string | null,
/** The kind of event. */
kind: MarkKind,
/** A few words about it: `timeout`, `leader of term 2`, `split S1 S2 | S3 S4 S5`. */
text: string,
/** The parts of `text`, for the changes and faults that a timeline names. */
words?: MarkWords,
/** The property, if it marks a violation. */
property?: Property, };

/** A period in which the role, the term and the condition of a server stay the same. */
export type LaneSpan = {
/** The server. */
server: string,
/** The start. */
fromUs: number,
/** The end, or the end of the known history if the period continues. */
toUs: number,
/** The server's role. */
role: Role,
/** The server's term. */
term: Term,
/** Whether the server is running. */
up: boolean,
/** True if it is down, and had been removed from the cluster when it stopped. Otherwise missing. */
removed?: boolean,
/** What prevents the server from working; `null` if nothing does. */
outage: Outage | null, };

/** What the space-time diagram shows for a window of time, apart from the messages. */
export type Lanes = {
/** The role and condition of each server over time. */
spans: Array<LaneSpan>,
/** Single events. */
marks: Array<LaneMark>,
/** Every rise of a commit index: the server, counted from 0, and the time. */
commits: Array<[number, number]>,
/** The operations of the clients. */
ops: Array<OpFrame>,
/** The periods in which a partition or a cut link separates servers or clients. */
walls: Array<WallSpan>,
/** The writes to disks: the server, counted from 0, the time of the write, and the time at which it became durable or 0. Empty if the
 * window is too long to show them. */
writes: Array<[number, number, number]>,
/** Whether the window contains more than a diagram can show, so that some arrows, spans, marks or operations are missing. */
thinned: boolean, };

/** The leaders of a run up to the playhead. */
export type LeaderHistory = {
/** Whether exactly one election was won, and its winner has never stopped working. */
hasOneReign: boolean,
/** Why a leader last stopped working. `None` if none has, or if no event says why. */
lastEnd: ReignEnd | null, };

/** A period in which a leader holds a lease without interruption, by its own clock. */
export type LeaseSpan = {
/** The leader. */
server: string,
/** The start. */
fromUs: number,
/** The end: the lease ran out, or the leader gave it up or stopped. */
toUs: number,
/** The leader's term. */
term: Term,
/** When another server was first elected in a later term. Only the last lease before that has it, and those after it. */
successorUs: number | null, };

/** A message for the author of a text. The text still runs. */
export type LineWarning = {
/** From 1. */
line: number,
/** One or more sentences. */
message: string,
/** The same without a quotation of the line, to stand beside it. Warnings that the page adds quote nothing, and lack this. */
brief?: string,
/** What the author probably meant to write. */
correction?: Correction | null, };

/** Whether the results that clients received are linearizable. */
export type LinearizableFrame = { "verdict": "yes" } | { "verdict": "no",
/** The time since which they are not. */
atUs: number,
/** The event that showed it. */
seq: Seq,
/** A sentence that gives the reason. */
text: string, } | { "verdict": "unknown" };

/** The content of a link. */
export type LinkFrame = {
/** The text of the scenario. It has not been parsed yet. */
text: string,
/** Further names and values in the link. */
notes: Array<[string, string]>, };

/** A continuous series of operations by one client. */
export type Load = { kind: 'put' | 'get' | 'del' | 'mixed',
/** For `mixed`: the share of gets. */
getsPpm?: number | null,
/** An operation begins `every` so many µs, or so long `after` the previous one ended. */
pace: 'every' | 'after', us: number,
/** For `every`: how many operations may wait. One if this is missing. */
queue?: number | null,
/** The only key. */
key?: string | null,
/** The number of random keys. Without this and `key`, the keys are x, y and z in turn. */
keys?: number | null, acknowledgedByLeader?: boolean | null, via?: string | null, withinUs?: number | null, };

/** One entry of a log. It is committed up to the server's `commitIndex` and durable up to its `syncedIndex`. */
export type LogCell = {
/** The index. */
index: Index,
/** The term in which a leader created the entry. */
term: Term,
/** The kind of entry. */
kind: EntryKind,
/** The author's words, or else a short form of the content: `x=1`, `del x`, `get x`, `no-op`, `S1 S2 S3 → S1 S2 S4`. */
text: string,
/** The client's operation. For a `prepared` record, the change that the transaction makes. */
operation?: WordedOperation,
/** The members, if the entry is a configuration. */
configuration?: ConfigurationFrame,
/** True for a configuration in a server's log whose learners were all learners before it. Otherwise missing. */
inheritsLearners?: boolean,
/** The kind of record, in two-phase commit. */
record?: 'prepared' | 'committed' | 'aborted' | 'ended', };

/** The first entry in which the logs of a server differ between two branches. */
export type LogDifference = {
/** The server. */
server: string,
/** The index of the entry. */
index: Index,
/** The entry in the current branch; `null` if the log ends before it. */
here: LogCell | null,
/** The entry in the other branch; `null` if the log ends before it. */
there: LogCell | null, };

/** Why a message was lost. */
export type LostBecause = "loss" | "cut" | "receiverDown" | "linkFull" | "dropped" | "suppressed";

/** A message that was lost a moment ago. */
export type LostFrame = {
/** The id of the message. */
id: MessageId,
/** The event that sent it. */
seq: Seq,
/** The sender. */
from: string,
/** The intended receiver. */
to: string,
/** The kind of message. */
kind: PacketKind,
/** The sender's term; `null` between clients and servers. */
term: Term | null,
/** The time at which it was lost. */
lostUs: number,
/** Whether it was lost at the receiver. Otherwise it was lost on the way. */
onArrival: boolean,
/** Whether it only shows that its sender is alive. A recording of another Raft does not say. */
isHeartbeat?: boolean, };

/** A count among one set of voters. */
export type Majority = {
/** All voters of the set. */
voters: Array<string>,
/** Those that agree, hold an entry or can be reached. */
counted: Array<string>,
/** How many are enough. */
needed: number, };

/** The kinds of marks. */
export type MarkKind = "timeout" | "elected" | "steppedDown" | "truncated" | "crashed" | "poweredOff" | "restarted" | "paused" | "resumed" | "clockJumped" | "disk" | "configuration" | "transfer" | "snapshot" | "cut" | "healed" | "setting" | "said" | "violation" | "decided" | "blocked";

/** The label of a mark in parts, so that a picture can shorten and translate it. */
export type MarkWords = {
/** Its shortest form: `disk`. */
keyword: string,
/** Its fixed words: `disk stalls`, or the name of a setting. */
phrase: string,
/** The words after them: `50`, `ms`. */
values: Array<string>, };

/** A message between two servers. An RPC is two messages, because the network may lose, delay or repeat each of them. */
export type Message = {
/** The sender. */
from: NodeId,
/** The receiver. */
to: NodeId,
/** The sender's current term (§5.1). */
term: Term,
/** The content of the message. */
body: Body, };

/** What becomes of a message. */
export type MessageDelivery = "handled" | "lost" | "held" | "waiting" | "discarded";

/** What is known of a message at the event that sends it. If its arrival or loss tells more, that event has facts too. */
export type MessageFacts = {
/** The event. */
seq: Seq,
/** What the message is for. */
purpose: MessagePurpose,
/** Whether it only shows that its sender is alive: a heartbeat, or a successful reply to one. */
isHeartbeat: boolean,
/** Where a reply is sent: the event that delivered its request. */
answers: Seq | null,
/** Where a reply is sent: why it refuses a vote or entries. Programs give no reasons. */
refusal: Refusal | null,
/** Where it arrives: whether that changes more than a timer at its receiver. */
hasEffect: boolean,
/** Where it is lost: why a step has dropped it without a `drop` command. */
stepLoss: StepLoss | null, };

/** A message in flight. */
export type MessageFrame = {
/** The id of the message. */
id: MessageId,
/** The event that sent it. */
seq: Seq,
/** The sender. */
from: string,
/** The receiver. */
to: string,
/** The kind of message. */
kind: PacketKind,
/** The sender's term; `null` between clients and servers. */
term: Term | null,
/** The number of entries that it carries. */
entries: number,
/** For a reply, whether the receiver accepted the request; `null` for a request. */
success: boolean | null,
/** The time at which it was sent. */
sentUs: number,
/** The time at which it arrives. For a held message, the time at which it would have arrived. */
arrivesUs: number,
/** The time since which the user holds the message; `null` if it is not held. */
heldUs: number | null,
/** Whether the network created it as a copy of another message. */
copy: boolean,
/** Whether it only shows that its sender is alive. A recording of another Raft does not say. */
isHeartbeat?: boolean,
/** The commit index, if it was sent only to tell that. */
commit?: Index,
/** A few words about the content: `x=1`, `3 entries`, `put x=1`, `not leader`. May be empty. */
text: string,
/** The index of its entry, if it has exactly one. */
entryIndex?: Index,
/** The term of that entry. */
entryTerm?: Term,
/** The members, if its only entry is a configuration. */
configuration?: ConfigurationFrame,
/** The operation, if it is a client's request. */
operation?: WordedOperation,
/** The value, if it answers a read that found one. */
value?: string, };

/** A message on the network, numbered from 0 in the order of sending. A duplicate has its own id. */
export type MessageId = number;

/** A message, and what its receiver does with it in this run. */
export type MessageInspection = {
/** The id of the message. */
id: MessageId,
/** The event that sent or duplicated it. */
seq: Seq,
/** The time of that event. */
sentUs: number,
/** Its fields. */
packet: Packet,
/** The first entries that it carries. */
entries: Array<LogCell>,
/** What becomes of it. */
delivery: MessageDelivery,
/** Why it is lost, if it is. */
lostBecause: LostBecause | null,
/** When it arrives if nothing interferes. */
dueUs: number,
/** When it is handled or lost. */
atUs: number | null,
/** When to switch a rule off to replay its arrival without that rule. */
replayUs: number,
/** The receiver's checks, in order. Only the built-in Raft has any. */
checks: Array<RaftCheck>,
/** The reply of the built-in Raft, which may have to wait for the disk. */
reply: Packet | null,
/** The first events of the moment in which it is handled. */
effects: Array<TraceEvent>, };

/** What a message is for. A reply has the purpose of its request, except that the reply to a commit is only a sign of life. */
export type MessagePurpose = "heartbeat" | "readRound" | "commit" | "probe" | "entries" | "snapshot" | "vote" | "other";

/** A voter whose copy the leader cannot count yet. */
export type MissingCopy = {
/** The voter. */
server: string,
/** `null` if it is only a matter of time. */
obstacle: Obstacle | null, };

/** How many voters are enough. Each list has a number for the voters, and a second one if the outgoing voters must agree too. */
export type Needed = {
/** For a majority, whichever rules are off. */
majority: Array<number>,
/** To win an election, by the rules that are on. */
election: Array<number>,
/** To commit an entry, by the rules that are on. */
commit: Array<number>, };

/** The id of a server. `NodeId(1)` is shown as `S1`. */
export type NodeId = number;

/** An event inside the server. Together with the writes and commits, the notes are enough to follow the server's whole state. */
export type Note = { "type": "Became",
/** The new role. */
role: Role,
/** The new term. */
term: Term, } | { "type": "VoteGranted",
/** The server that gets the vote. */
candidate: NodeId, } | { "type": "PreVoteGranted",
/** The server that asked. */
candidate: NodeId, } | { "type": "VoteRefused",
/** The server that asked. */
candidate: NodeId,
/** The reason. */
because: Refusal, } | { "type": "VoteCounted",
/** The server that voted. */
voter: NodeId, } | { "type": "LeaderKnown",
/** The leader. */
leader: NodeId, } | { "type": "Truncated",
/** The index of the first removed entry. */
from: Index,
/** The index of the last removed entry. */
through: Index, } | { "type": "ConfigurationChanged",
/** The index of its entry. 0 for the voters in the settings. */
index: Index,
/** The new configuration. */
configuration: Configuration, } | { "type": "ChangeRefused",
/** The reason. */
because: ChangeRefusal, } | { "type": "AppendRefused",
/** The server that sent it. */
leader: NodeId,
/** The reason. */
because: Refusal, } | { "type": "Progress",
/** The follower. */
follower: NodeId,
/** How the leader sends to it. */
state: ProgressState,
/** The next entry to send to it. */
nextIndex: Index,
/** The last index up to which its log is known to match. */
matchIndex: Index, } | { "type": "QuorumLost" } | { "type": "TransferStarted",
/** The target. */
to: NodeId, } | { "type": "TransferRefused",
/** The requested target. */
to: NodeId,
/** The reason. */
because: TransferRefusal, } | { "type": "TransferAborted",
/** The target. */
to: NodeId, } | { "type": "Ignored",
/** The sender. */
from: NodeId,
/** The reason. */
because: IgnoredBecause, };

/** What keeps an entry from a voter, or its acknowledgement from the leader. */
export type Obstacle = "down" | "unreachable" | "paused" | "needsSnapshot";

/** An operation of a client. */
export type OpFrame = {
/** The number of the operation. */
op: OpId,
/** The client. */
client: string,
/** Its number among the operations of its client, from 1. */
nth: number,
/** What the client asks for. */
operation: WordedOperation,
/** To show it: the author's words, or else as in a scenario: `put x=1`. */
text: string,
/** The event that started it. */
seq: Seq,
/** The time at which it started. */
invokedUs: number,
/** The time at which it ended; `null` while it is in progress. */
returnedUs: number | null,
/** How it ended. */
outcome: OpOutcome,
/** The value that a get read; `null` if the key does not exist, and for other operations. */
value: string | null,
/** Whether it is a get that missed a write which was acknowledged before it started. */
stale: boolean, };

/** An operation of a client. All operations are numbered together from 0, in the order in which they began. */
export type OpId = number;

/** How an operation ended for its client. */
export type OpOutcome = "waiting" | "ok" | "failed" | "unknown";

/** What a client wants to do. */
export type Operation = { "type": "Put",
/** The key. */
key: string,
/** The new value. */
value: string, } | { "type": "Del",
/** The key. */
key: string, } | { "type": "LeaderWrite",
/** The key. */
key: string,
/** The new value. `None` deletes the key. */
value: string | null, } | { "type": "Get",
/** The key. */
key: string, } | { "type": "Read",
/** The key. */
key: string,
/** How up to date the answer must be. */
mode: ReadMode, };

/** What an operator can tell a server to do. */
export type Order = { "type": "Snapshot" } | { "type": "Change",
/** The change. */
change: Change, } | { "type": "Transfer",
/** The new leader. */
to: NodeId, } | { "type": "Stop" } | { "type": "Command",
/** The command in the scenario language: `stall leader 300ms`. */
command: string, };

/** Why an order reached no server. */
export type OrderLostBecause = { "type": "NoLeader" } | { "type": "Down",
/** The server. */
server: NodeId, } | { "type": "Paused",
/** The server. */
server: NodeId, } | { "type": "NoBackup",
/** The server. */
server: NodeId, } | { "type": "IsLeader",
/** The server. */
server: NodeId, };

/** What prevents a server from working. */
export type Outage = "unpowered" | "paused" | "prepared" | "blocked";

/** A period without a working leader. */
export type OutageSpan = {
/** The start. */
fromUs: number,
/** The end. */
toUs: number,
/** Whether it has not ended in the known history. */
continues: boolean, };

/** How an operation ended for its client. */
export type Outcome = { "type": "Ok",
/** The value that a get read. `None` for a missing key and for other operations. */
value: string | null,
/** The write that left the state that a get read, whether it left a value or deleted it. `None` if the key was
 * never written, and for other operations. */
tag: OpId | null, } | { "type": "Failed" } | { "type": "Unknown" };

/** The structure of a text, which may be invalid. */
export type Outline = { statements: Array<Statement>, comments: Array<Word>,
/** The names of a line such as `servers A B C`. */
names: Array<string>, protocol: Protocol,
/** At most one for each statement. The first is the one that opening the text throws. */
errors: Array<ParseErrorFrame>,
/** Those that need no run. */
warnings: Array<LineWarning>, };

/** A message on the network, of any protocol. */
export type Packet = { "type": "Raft",
/** The message. */
message: Message, } | { "type": "Request",
/** The client. */
from: ClientId,
/** The server. */
to: NodeId,
/** The operation's id. */
op: OpId,
/** The command for the log. */
command: string, } | { "type": "Query",
/** The client. */
from: ClientId,
/** The server. */
to: NodeId,
/** The operation's id. */
op: OpId,
/** The key to read. */
key: string,
/** How up to date the answer must be. */
mode: ReadMode, } | { "type": "TwoPhase",
/** The message. */
message: TwoPhaseMessage, } | { "type": "Response",
/** The server. */
from: NodeId,
/** The client. */
to: ClientId,
/** The operation's id. */
op: OpId,
/** The answer. */
reply: Reply, } | { "type": "Forwarded",
/** The sender. */
from: NodeId,
/** The receiver. */
to: NodeId,
/** The client's request, or the answer for the client. */
packet: Packet, };

/** The kinds of messages, by their common names. */
export type PacketKind = "RequestVote" | "RequestVoteReply" | "PreVote" | "PreVoteReply" | "AppendEntries" | "Heartbeat" | "AppendEntriesReply" | "InstallSnapshot" | "InstallSnapshotReply" | "TimeoutNow" | "ReadIndex" | "ReadIndexReply" | "Request" | "Query" | "Response" | "Prepare" | "Vote" | "Decision" | "Acknowledgement" | "Inquiry" | "Uncertain";

/** One key of the state machine with its value. */
export type PairFrame = {
/** The key. */
key: string,
/** The value. */
value: string, };

/** A mistake in a scenario or a command. The engine throws this object. */
export type ParseErrorFrame = {
/** The line, counted from 1. */
line: number,
/** The column in characters, counted from 1. */
column: number,
/** The text at that position. */
found: string,
/** What the language allows there. */
expected: string,
/** The known word that resembles the text most. */
nearest: string | null,
/** What the author probably meant to write. */
correction: Correction | null,
/** The page of the manual that lists what can stand here: `SCENARIO.md#header`. */
manual: string | null,
/** The message without the line and column. */
reason: string,
/** All of this as one sentence. */
message: string, };

/** What the servers that are up in one group of a partition can do, together with those in no group. Cut links and pauses do not count. */
export type PartitionSide = {
/** Whether they could elect a leader with all rules on. */
hasMajority: boolean,
/** Whether they can, by the rules that are on. */
canElect: boolean,
/** Whether they can commit an entry, by the rules that are on. */
canCommit: boolean,
/** The configuration by which they count, if it is not the cluster's. */
configuration: ConfigurationFrame | null, };

/** The content of a log entry. */
export type Payload = { "type": "noop" } | { "type": "configuration", "text": Configuration } | { "type": "command", "text": string };

/** A transaction for which a server has locked a key. */
export type PreparedFrame = {
/** The id of the transaction: `C1.7`. */
transaction: string,
/** The key. */
key: string,
/** The change that the transaction makes: `x=1`, `del x`. */
text: string,
/** The decision, if the server has written it but it is not durable yet. */
decision: Decision | null,
/** Whether the server has asked for the decision in vain. */
blocked: boolean,
/** The time since which the server waits for the decision; `null` if it knows the decision. */
sinceUs: number | null, };

/** A command that waits for the cluster. */
export type Procedure = { kind: 'join' | 'retire' | 'failover',
/** `null` for a failover. */
server: string | null, };

/** What a leader knows about one follower. */
export type ProgressFrame = {
/** The follower. */
server: string,
/** `nextIndex`: the next entry to send. */
nextIndex: Index,
/** `matchIndex`: the last entry up to which both logs are known to match. */
matchIndex: Index,
/** How the leader sends entries to the follower. */
state: ProgressState,
/** The number of messages with entries or a snapshot that are in flight to the follower. */
flying: number, };

/** How a leader sends to a follower. */
export type ProgressState = "probe" | "replicate" | "snapshot";

/** A property that every run must satisfy: one of Figure 3, or one that the rest of the paper implies. */
export type Property = "ElectionSafety" | "LeaderAppendOnly" | "LogMatching" | "LeaderCompleteness" | "StateMachineSafety" | "Durability" | "ReadFreshness" | "Progress" | "ExactlyOnce" | "MonotonicTerm" | "OneVotePerTerm" | "MonotonicCommit" | "QuorumDurability" | "ConfigurationOverlap" | "Atomicity" | "Linearizability";

/** The protocol that the servers run. */
export type Protocol = "raft" | "twoPhaseCommit";

/** One check that a server makes on a message or an entry. */
export type RaftCheck = {
/** What is checked, and the values. */
question: CheckQuestion,
/** The answer, even if the server disregards it because the rule is off. */
passed: boolean,
/** Whether the server refuses or ignores the message here. */
stops: boolean,
/** The rule that requires the check, if it can be switched off. */
rule: Rule | null,
/** Whether that rule is off. */
isOff: boolean,
/** The log entries that the check is about. */
entries: Array<EntryFrame>, };

/** The figures that only Raft has. */
export type RaftFigures = {
/** How often a server became a candidate. */
elections: number,
/** How often a server became leader. */
electionsWon: number,
/** For how many µs no running leader was followed by a majority. */
withoutLeaderUs: number,
/** The highest index that any server knew to be committed. */
committedEntries: number,
/** Messages between servers for each committed entry, to one decimal. `None` if no entry was committed. */
messagesPerEntry: number | null,
/** The size of these messages for each committed entry. */
bytesPerEntry: number | null, };

/** How long a disk or link sometimes takes, and in which share of the cases. */
export type RareTime = { minUs: number, maxUs: number, ppm: number, };

/** What some servers and clients reach. If the network is whole, there is one for all of them. */
export type Reach = {
/** The servers and clients that this is about. Empty in the first of a list, which is about all that no other one names. */
from: Array<string>,
/** The servers that they cannot talk to, because these do not run or the network is in the way. */
unreachable: Array<string>,
/** Whether the other servers are enough to elect a leader. */
canElect: boolean,
/** Whether they are enough to commit an entry. */
canCommit: boolean, };

/** The caller's id for a read, which is returned with the answer. Ids must be unique for a server, even across crashes, because an
 * answer may arrive late. */
export type ReadId = number;

/** A message of a [`TriedRead`]. */
export type ReadMessage = {
/** The sender. */
from: string,
/** The receiver. */
to: string,
/** The kind of message. */
kind: PacketKind,
/** For a reply, whether it accepts the request; `null` for a request. */
success: boolean | null,
/** When it was sent. */
sentUs: number,
/** When it arrives, or was lost. */
arrivesUs: number,
/** Whether it was lost before the read ended. */
lost: boolean, };

/** How current the answer to a read must be. */
export type ReadMode = "stale" | "leader-local" | "read-index" | "lease";

/** The results so far of all ways to read. */
export type ReadTable = {
/** The title of the scenario. */
title: string,
/** The time that all runs have reached. */
atUs: number,
/** The time at which the runs end. */
endUs: number,
/** One row for each way to read, those with the weakest guarantee first. */
ways: Array<WayRow>,
/** Why the rows cannot be compared in every column; `null` if they can, and until the runs are complete. */
warning: string | null, };

/** Why a request was refused. */
export type Refusal = { "type": "StaleTerm",
/** The sender's term. */
theirs: Term,
/** This server's term. */
ours: Term, } | { "type": "AlreadyVoted",
/** The candidate that has the vote. */
candidate: NodeId, } | { "type": "LogBehind",
/** The index of the candidate's last entry. */
theirIndex: Index,
/** The term of the candidate's last entry. */
theirTerm: Term,
/** The index of this server's last entry. */
ourIndex: Index,
/** The term of this server's last entry. */
ourTerm: Term, } | { "type": "NoVote" } | { "type": "HearsLeader",
/** The leader, if this server knows it. */
leader: NodeId | null, } | { "type": "LogTooShort",
/** The index that the leader sent. */
prevLogIndex: Index,
/** The index of this server's last entry. */
lastIndex: Index, } | { "type": "TermMismatch",
/** The index of the entry. */
prevLogIndex: Index,
/** The term of the leader's entry. */
theirs: Term,
/** The term of this server's entry. */
ours: Term, };

/** A region with its servers and clients. */
export type RegionFrame = { name: string, members: Array<string>, };

/** Why a leader stopped working. */
export type ReignEnd = {
/** The leader. */
leader: NodeId,
/** The cause. */
cause: ReignEndCause,
/** The server with the later term for the last three causes, or else the leader. */
server: NodeId,
/** The term of `server`. */
term: Term, };

/** The kinds of [`ReignEnd`]. */
export type ReignEndCause = "Crashed" | "PoweredOff" | "Paused" | "LostMajority" | "BlockedByDisk" | "QuorumLost" | "Removed" | "HandedOver" | "LaterTerm" | "UnnoticedTerm";

/** A server's answer to a client. */
export type Reply = { "type": "Done",
/** The value that a get read. */
value: string | null,
/** The write that left the state that a get read, whether it left a value or deleted it. `None` if the key was
 * never written. */
tag: OpId | null, } | { "type": "NotLeader",
/** The leader, if the server knows it. */
leader: NodeId | null, } | { "type": "Aborted" } | { "type": "NotCoordinator",
/** The coordinator. */
coordinator: NodeId, } | { "type": "Accepted" };

/** The role of a server in its current term (§5.1). */
export type Role = "follower" | "preCandidate" | "candidate" | "leader";

/** The number of a round of heartbeats. The first round of a term is 1. */
export type Round = number;

/** One rule of the protocol. */
export type Rule = "up-to-date-vote" | "term-before-index" | "one-vote" | "election-majority" | "count-voters-once" | "votes-of-this-term" | "timer-only-when-heard" | "timer-on-vote" | "pre-vote" | "pre-vote-answered" | "pre-vote-stickiness" | "leader-stickiness" | "check-quorum" | "durable-vote" | "synced-vote" | "synced-ack" | "synced-own-copy" | "synced-as-stands" | "log-check" | "truncate-on-conflict" | "ack-what-was-sent" | "stale-append" | "stale-ack" | "ask-for-all" | "keep-what-follows" | "drop-what-conflicts" | "effective-when-appended" | "one-change-at-a-time" | "own-term-change" | "both-majorities" | "roll-back-configuration" | "configuration-from-disk" | "removed-does-not-count" | "leave-joint" | "learners-vote" | "promote-caught-up" | "serve-strangers" | "own-term-commit" | "commit-majority" | "commit-what-was-sent" | "commit-after-check" | "own-term-read" | "read-round" | "read-majority" | "read-round-after" | "fresh-rounds" | "lease-drift" | "lease-from-sending" | "lease-after-restart" | "lease-lost-by-transfer" | "transfer-caught-up" | "transfer-refuses-proposals" | "transfer-aborts" | "client-session";

/** A scenario, without its experiment and the disks at its start. */
export type Scenario = { title: string, protocol: Protocol,
/** The program that the servers run instead of the built-in Raft. */
program: string | null, servers: number,
/** The author's names for S1, S2 and so on, from a line such as `servers A B C`. Empty without one. */
names: Array<string>,
/** How many servers vote at first; `null` if all do. */
voters: number | null,
/** The number of clients at the start. */
clients: number,
/** As text, because it may exceed the range of exact JavaScript numbers. */
seed: string, regions: Array<RegionFrame>,
/** The settings at the start. */
settings: readonly Setting[],
/** The commands, in the order of time. */
script: readonly TimedCommand[],
/** Empty if the text has only times. Otherwise `script` is what these steps were resolved into. */
steps: Array<ToldStepFrame>,
/** `null` unless the run is played move by move. */
fork: ScenarioFork | null,
/** `null` without `case` lines. Otherwise the other fields are those of the shown case. */
cases: CaseList | null,
/** The first violation that the author expects. */
expectedViolation: Property | null,
/** When `raft run` stops: at the command `end`, or else 5 s after the last command or expectation. */
endUs: number, };

/** The line `move-by-move`, and what follows it. */
export type ScenarioFork = {
/** The timers are held after all events at this time. The end of the run if it stops before the fork. */
atUs: number,
/** The position of the fork among the steps. */
step: number,
/** Whether the fork has a time. The clients then retry, give up and run their loads only during a `wait`. */
isTimed: boolean,
/** How many commands at the start of the script are the timed past. */
pastCommands: number, moves: Array<ForkMove>, };

/** What a setting is for: a server or a rule by its name, one direction of a link, or all links between two regions. */
export type Scope = string | { from: string, to: string, } | { regions: Array<string>, };

/** The position of an event in the trace, from 0. */
export type Seq = number;

/** One server at one moment. Most servers have the same members, state and log. They share these values, which would otherwise be most of
 * the frame of a large cluster. */
export type ServerFrame = {
/** The name: `S1`… */
id: string,
/** Whether the server is running. Of a server that is down, the frame shows the state in which it would restart. */
up: boolean,
/** True once its removal from the cluster is committed. Otherwise missing. */
removed?: boolean,
/** Whether its machine has no power. Then the server is down. */
unpowered: boolean,
/** Whether the power failure tore the last record on its disk. The server will drop that record when it restarts. */
torn: boolean,
/** Whether its process is paused. */
paused: boolean,
/** Whether its disk is stalled. */
stalled: boolean,
/** Its role in its term. */
role: Role,
/** `currentTerm`. */
term: Term,
/** `votedFor` in this term. */
votedFor: string | null,
/** The durable term and vote, only while they differ from those in memory. */
onDisk?: VoteFrame,
/** The servers whose votes it has counted in this term, including its own. */
votes: Array<string>,
/** The leader of its term, as far as the server knows. */
leader: string | null,
/** `commitIndex`. */
commitIndex: Index,
/** Only while it is down: the last entry of its log that it knew to be committed when it stopped. */
committedAtStop?: Index,
/** `lastApplied`. */
lastApplied: Index,
/** The index of the last entry in its log; 0 for an empty log. */
lastIndex: Index,
/** The term of that entry. */
lastTerm: Term,
/** The last entry that is durable. */
syncedIndex: Index,
/** The last entry that was written to disk, synced or not. */
writtenIndex: Index,
/** The last entry that it relies on as if it were durable, if that is a later one. */
claimedIndex: Index | null,
/** The election timer. */
electionTimer: TimerFrame | null,
/** The heartbeat timer. */
heartbeatTimer: TimerFrame | null,
/** What a leader knows about the other servers. Empty for other roles. */
progress: Array<ProgressFrame>,
/** Only for a leader: for each set of voters, the last entry that it counts as stored on each of them. If it counts its own copy without
 * being a voter, that comes last. */
confirmed?: Array<Array<Index>>,
/** The members of the cluster, as far as the server knows. Empty while it is down. */
configuration: ConfigurationFrame,
/** The server to which a leader is transferring leadership. */
transfer: string | null,
/** Only for a leader that holds a lease: how many percent of it are left by its own clock, from 1 to 100. */
leaseLeft?: number,
/** The snapshot that has replaced the start of its log. */
snapshot: SnapshotFrame | null,
/** The number of writes that are not durable. A write contains entries, or a term and a vote. */
unsynced: number,
/** How far drift and jumps have moved its clock ahead of simulated time. Negative if the clock is behind. */
clockAheadUs: number,
/** The content of its state machine, by key. */
state: Array<PairFrame>,
/** The requested part of its log. */
log: Array<LogCell>,
/** The state of two-phase commit; `null` in Raft. */
twoPhase: TwoPhaseFrame | null, };

/** A server's part in elections. It is much cheaper than a whole frame. */
export type ServerRole = {
/** `S1`… */
name: string,
/** Whether its process exists. */
isUp: boolean,
/** A server that is down is a follower. */
role: Role,
/** `currentTerm`. */
term: Term,
/** The servers whose votes it has counted in this term. */
votes: Array<string>, };

/** The value of a setting, or whether a rule is on. */
export type Setting = {
/** The word after `set`, or `rule`. */
name: keyof SettingValues,
/** Missing if the setting is for all servers and links. */
scope?: Scope | null,
/** `SettingValues` has its type for each name. */
value: Value,
/** Only in a frame: the value at the start of the run, if that was another one. */
atStart?: Value | null, };

/** The state machine after one entry was applied, with the part of Raft's state that is needed to continue from there (§7, Figure 12). */
export type Snapshot = {
/** The index of the last entry that the snapshot covers. */
lastIndex: Index,
/** The term of that entry. */
lastTerm: Term,
/** The configuration as of that entry. */
configuration: Configuration,
/** The state machine, as supplied by the host. Raft does not interpret it. */
data: Array<number>, };

/** A snapshot. */
export type SnapshotFrame = {
/** The last entry that the snapshot replaces. */
lastIndex: Index,
/** The term of that entry. */
lastTerm: Term, };

/** A stale read: it returned an older value although a newer write was acknowledged before the read started. */
export type StaleRead = {
/** The number of the read. */
op: OpId,
/** The client. */
client: string,
/** The key. */
key: string,
/** The value that it returned; `null` if the key had no value. */
value: string | null,
/** The event that started the read. */
invoked: Seq,
/** The event that ended the read. */
seq: Seq,
/** The time at which it ended. */
atUs: number,
/** The number of the newer write. */
missed: OpId,
/** The newer write as in a scenario: `put x=2`. */
missedText: string,
/** The time at which the newer write was acknowledged. */
missedUs: number, };

/** A line of the language. A line of the text can have several. */
export type Statement = { from: number, to: number,
/** Where the `;`, the comment or the end of the line follows it. */
limit: number,
/** From 1. */
line: number,
/** A `setting` applies from the start, and a `command` has a time. Among steps, `expect` is a step too. */
kind: 'header' | 'setting' | 'command' | 'step' | 'case' | 'expectation' | 'unknown',
/** Its main word in the canonical spelling: `crash` for `@1s Crash S1`. Empty if it has none. */
keyword: string,
/** What it sets, if a later statement can set the same: `seed`, `fsync S1`. */
subject: string | null,
/** How many lines of the canonical text it stands for. */
canonicalLines: number,
/** The earliest time of a command, or the time of an expectation. */
atUs: number | null,
/** Its positions in the scenario's `script`, if it has a time. */
commands: Array<number>,
/** Its position in the scenario's `steps`, if the scenario plays its case. */
step: number | null,
/** The position of the case that it begins or belongs to. `null` above the first one. */
case: number | null, words: Array<Word>,
/** The position of the first word after the time or `try`. */
body: number, };

/** Why a step loses a message. */
export type StepLoss = "leftOut" | "senderStopped";

/** What became of a step. */
export type StepResultFrame = { fromUs: number,
/** The sentences are true after all events at this time. The next step begins 1 µs later. */
toUs: number,
/** Whether the step did not do what it says, or is an expectation that does not hold. */
failed: boolean, stopsRun: boolean,
/** For the author, with their names, all numbers and advice. Empty unless the step is an `action` or a `wait`. */
sentence: string,
/** The result in a few words, for the margin of an editor. Empty if the line says it all. A failure and advice are given in full. */
brief: string,
/** What happened besides, in that order. */
asides: Array<string>,
/** Equal for results that report the same. */
digest: number,
/** For the readers. */
phrases: [sentence: Phrase[], asides: Phrase[]], };

/** A term: Raft's logical clock (§5.1). A server's term never decreases. */
export type Term = number;

/** A period with one working leader, or without any. */
export type TermSpan = {
/** The start. */
fromUs: number,
/** The end. */
toUs: number,
/** The leader that a majority follows and reaches. */
leader: string | null,
/** Its term. Without a leader, the term of the newest election during this outage, or else 0. */
term: Term, };

/** How long something takes. */
export type TimeRange = { minUs: number, maxUs: number, rare?: RareTime | null, };

/** A command of a scenario, and its time. */
export type TimedCommand = { atUs: number,
/** If this is later than `atUs`, the seed chooses a time between the two. */
latestUs: number, command: Command, };

/** What the picture `timeline` shows for a window of time. If a lane has more periods than a picture can show, short ones are missing. */
export type TimelineLanes = {
/** Without commits and writes, and without the marks that the spans imply. A gap between two spans stands for several short ones. */
lanes: Lanes,
/** The working leaders, and the elections between them. */
terms: Array<TermSpan>,
/** The periods without a working leader. */
outages: Array<OutageSpan>,
/** The periods in which voters are cut off. */
isolations: Array<IsolationSpan>,
/** The election timers, if they were asked for. In a long window, those that were soon reset are missing. */
timers: Array<TimerSpan>,
/** The leases. */
leases: Array<LeaseSpan>,
/** The writes among the operations that were acknowledged, and are lost at the end of the window: by the results of steps, or else by the metric `lost-writes`. */
lostWrites: Array<OpId>,
/** The end of the known history. */
knownUs: number, };

/** The two timers of a server. Setting a timer that is running replaces it. */
export type Timer = "election" | "heartbeat";

/** A running timer. */
export type TimerFrame = {
/** The time at which it was set. */
setUs: number,
/** The time at which it fires. */
deadlineUs: number, };

/** A period in which an election timer runs towards one deadline. */
export type TimerSpan = {
/** The server. */
server: string,
/** The start. */
fromUs: number,
/** The end. */
toUs: number,
/** The deadline. A command can fire the timer before it, and a pause after it. */
deadlineUs: number,
/** Whether the timer fired at the end. Otherwise it was reset, moved or stopped. */
fired: boolean, };

/** A line of a text without times. */
export type ToldStepFrame = {
/** Its canonical spelling, with S1, S2 and so on. The page chooses the names. */
text: string,
/** In a `wait` the cluster runs by itself, so one without elections is an `action`. `caption` is a `say` without a condition. */
kind: 'action' | 'wait' | 'caption' | 'condition' | 'note' | 'expect' | 'start' | 'end' | 'fork' | 'move',
/** Whether it has an `until`, so that `continue` can finish it. */
endsEarly: boolean,
/** `null` after the step at which the run stops. */
result: StepResultFrame | null,
/** The clauses of a `say` without a text. Empty for other steps. */
resultCaption: Phrase[],
/** What readers get in place of a caption whose expectation fails. Empty for other steps. */
contradiction: Phrase[], };

/** One event of a run. */
export type TraceEvent = {
/** The event's position in the trace. */
seq: Seq,
/** When it happened. */
atUs: WorldTime,
/** The event that led to this one. `None` if the scenario or a person caused it. */
cause: Seq | null,
/** What happened. */
event: Event, };

/** What a transaction does to the store. */
export type TransactionChange = {
/** The key, which the transaction locks. It contains no spaces and no `=`. */
key: string,
/** The new value. `None` deletes the key. */
value: string | null, };

/** The id of a transaction: the client, and the number of the client's request. `TransactionId { client: 1, number: 7 }` is shown as
 * `C1.7`. A repeated request has the same id, so it cannot run twice. */
export type TransactionId = {
/** The client's number, counted from 1. */
client: number,
/** The number of the request. A client's later transactions have higher numbers. A client starts a transaction only when it waits for
 * no other. */
number: number, };

/** Why a server refused to transfer its leadership. */
export type TransferRefusal = "notLeader" | "notAnotherVoter";

/** What became of one read. */
export type TriedRead = {
/** When the client began the read; `null` if it was busy all the time. */
beganUs: number | null,
/** When the read ended, or until when it was followed. */
endedUs: number,
/** How it ended; `null` if it did not. */
outcome: Outcome | null,
/** If the answer is stale: the latest write that it misses. */
missed: Operation | null,
/** The messages that the read caused, and those that led to its answer, in the order in which they were sent. */
messages: Array<ReadMessage>, };

/** The content of a message. */
export type TwoPhaseBody = { "type": "Prepare",
/** What the transaction writes. */
change: TransactionChange, } | { "type": "Vote",
/** The reason for a no. `None` means yes. */
refused: TwoPhaseRefusal | null, } | { "type": "Decided",
/** The decision. */
decision: Decision, } | { "type": "Acknowledged" } | { "type": "Inquiry" } | { "type": "Uncertain" };

/** The two-phase commit state of one server at one moment. */
export type TwoPhaseFrame = {
/** Whether the server is the coordinator. */
coordinates: boolean,
/** The transactions for which the server has locked keys. */
prepared: Array<PreparedFrame>,
/** The transactions that the server coordinates and that some participant has not completed. */
ballots: Array<BallotFrame>,
/** The timer after which the server repeats messages that received no reply. */
reminder: TimerFrame | null, };

/** A message between two servers, about one transaction. */
export type TwoPhaseMessage = {
/** The sender. */
from: NodeId,
/** The receiver. */
to: NodeId,
/** The transaction. */
transaction: TransactionId,
/** The content of the message. */
body: TwoPhaseBody, };

/** An event inside a server. Together with the server's writes, the notes are enough to follow its whole state. */
export type TwoPhaseNote = { "type": "Began",
/** The transaction. */
transaction: TransactionId,
/** What it writes. */
change: TransactionChange, } | { "type": "VoteCounted",
/** The transaction. */
transaction: TransactionId,
/** The server that voted. */
from: NodeId, } | { "type": "GaveUp",
/** The transaction. */
transaction: TransactionId,
/** The reason. */
because: TwoPhaseReason, } | { "type": "AcknowledgementCounted",
/** The transaction. */
transaction: TransactionId,
/** The server. */
from: NodeId, } | { "type": "Blocked",
/** The transaction. */
transaction: TransactionId, } | { "type": "ReadWaits",
/** The key. */
key: string,
/** The transaction that locked it. */
transaction: TransactionId, };

/** Why a transaction is aborted. */
export type TwoPhaseReason = { "type": "VotedNo",
/** The server. */
by: NodeId,
/** Its reason. */
because: TwoPhaseRefusal, } | { "type": "TimeIsUp" } | { "type": "Presumed" };

/** Why a server votes no. */
export type TwoPhaseRefusal = { "type": "Locked",
/** That transaction. */
by: TransactionId, } | { "type": "Over" };

/** Why a server does not know that one of its entries is committed. */
export type Uncommitted = {
/** The first condition that fails. */
reason: UncommittedReason,
/** The leader that decides what becomes of the entry. */
leader: string | null,
/** If there is none: a server that still acts as leader, although a later term has begun. */
staleLeader: string | null,
/** The voters that have the entry. */
copies: Array<Majority>,
/** The voters that have synced it, or that need not because a rule is off. */
synced: Array<Majority>,
/** The servers that know more, for `notTold` and `inSnapshot`. */
informed: Array<string>,
/** The voters that the leader waits for, for `tooFewCopies` and `notAcknowledged`. */
missing: Array<MissingCopy>, };

/** The conditions for a commit that can fail, in the order in which they are checked. */
export type UncommittedReason = "notTold" | "inSnapshot" | "replaced" | "tooFewCopies" | "noLeader" | "earlierTerm" | "notSynced" | "notAcknowledged" | "ready";

/** The value of any setting: a number, a word such as `on` or `never`, or a range of times. */
export type Value = number | string | TimeRange;

/** The servers, entries, operations and events that the violations at one event involve. */
export type ViolationContext = {
/** The servers, and the clients of the operations. Of a stale read, only the client that read. */
names: Array<string>,
/** The log entries. */
entries: Array<EntryFrame>,
/** The operations. */
ops: Array<OpId>,
/** The one of these operations that read an outdated value. */
stale: OpId | null,
/** The events that led to the violation, in order, including the event that violated the property. */
events: Array<Seq>, };

/** A violated property. */
export type ViolationFrame = {
/** The property. */
property: Property,
/** The time of the violation. */
atUs: number,
/** The event that violated the property. */
seq: Seq,
/** A sentence that describes the violation. */
text: string,
/** What happened, without the name of the property. */
evidence: string, };

/** A term, and the vote in it. */
export type VoteFrame = {
/** `currentTerm`. */
term: Term,
/** `votedFor`. */
votedFor: string | null, };

/** A period in which the network is partitioned or links are cut. */
export type WallSpan = {
/** The start. */
fromUs: number,
/** The end, or the end of the known history if the period continues. */
toUs: number,
/** The groups of the partition. Servers and clients in no group reach everybody. */
groups: Array<Array<string>>,
/** The links that are cut in one direction. */
cuts: Array<CutFrame>, };

/** The results of one way to read. */
export type WayRow = {
/** The name in the scenario language: `stale`, `leader-local`, `lease`, `read-index`, `log`. */
mode: string,
/** Whether it guarantees that a read returns every write that was acknowledged before the read started. */
promises: boolean,
/** The time that this run has reached. */
atUs: number,
/** Whether the run was stopped early because of its number of events. */
cutShort: boolean,
/** The reads. */
reads: AnswersRow,
/** A histogram of the latencies of successful reads. Each class has its lower bound in µs and its number of reads. There are eight
 * classes from one power of two to the next. */
took: Array<[number, number]>,
/** The writes in the same run: every `put` and `del`. */
writes: AnswersRow,
/** The average number of messages per read, including the request and its reply. `null` without reads, and until the runs are complete. */
messagesPerRead: number | null,
/** Whether the results of the writes and of the reads with this mode are linearizable: `yes`, `no`, `unknown`. */
linearizable: string,
/** If they are not: a sentence that gives the reason. */
because: string | null,
/** The number of reads that missed a write acknowledged before they started. */
stale: number,
/** The first of these reads. */
staleReads: Array<StaleRead>,
/** The fingerprint of the run. */
fingerprint: string, };

/** A word, or a comment. */
export type Word = { from: number, to: number, kind: 'keyword' | 'time' | 'name' | 'number' | 'text' | 'other' | 'comment', };

/** An operation as people get to see it. */
export type WordedOperation = {
/** What the author calls it. */
words?: string, } & ({ "type": "Put",
/** The key. */
key: string,
/** The new value. */
value: string, } | { "type": "Del",
/** The key. */
key: string, } | { "type": "LeaderWrite",
/** The key. */
key: string,
/** The new value. `None` deletes the key. */
value: string | null, } | { "type": "Get",
/** The key. */
key: string, } | { "type": "Read",
/** The key. */
key: string,
/** How up to date the answer must be. */
mode: ReadMode, });

/** A time in the simulated world, in µs since the start of the run. In addition, every server has its own clock. */
export type WorldTime = number;

/** One change to the durable state (Figure 2: `currentTerm`, `votedFor`, `log[]`). */
export type Write = {
/** The number of this write. */
id: WriteId,
/** The new term and vote, if they changed. */
hardState: HardState | null,
/** A snapshot, if there is a new one. It replaces the log up to its last index. Later entries are kept if the log contains the
 * snapshot's last entry, see [`Log::compact`]. */
snapshot: Snapshot | null,
/** The new end of the log, if it changed. Apply it after the snapshot. */
append: Append | null, };

/** The number of a [`Write`]. Writes are numbered from 1 without gaps. The numbers start again after a restart. */
export type WriteId = number;

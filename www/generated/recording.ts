// Generated from the Rust types by `cargo test -p raft-import`. Do not edit.

import type { MessageId, PacketKind, Property, Role } from './engine.ts';

/** An election that went wrong. */
export type Election = { term: number, candidates: Array<string>, };

/** A violation in a trace. */
export type Failure = { property: Property, text: string, step: number,
/** The earlier step that this one contradicts. */
contradicts: number | null, servers: Array<string>,
/** The index of the entry that it is about. */
index: number | null,
/** The election that it is about. */
election: Election | null, };

/** An entry, which also stands for the log that ends with it. Equal logs end with the same entry. */
export type LinkedEntry = { before: number | null, index: number, term: number,
/** The command; empty if the trace shows none. */
text: string, };

/** A message in a trace. */
export type RecordedMessage = { from: string, to: string, kind: PacketKind, term: number,
/** 0 if it has none, or the trace does not say. */
entries: number,
/** Whether a reply agrees, if the trace says so. */
success: boolean | null, sent: number, received: number | null,
/** Whether the line about its arrival fits another message too. */
isGuessed: boolean, };

/** A server of a trace. */
export type RecordedServer = {
/** Short enough for a diagram. */
id: string,
/** What `raft judge` calls the server. */
printed: string, };

/** The state of a server in a trace. */
export type RecordedState = { role: Role, term: number, vote: string | null, commit: number,
/** The last entry. */
log: number | null,
/** The index and the term of the last entry in the snapshot. */
base: [number, number] | null,
/** Without a list, all servers vote. */
voters: Array<string> | null, };

/** The run of one cluster. */
export type Recording = {
/** The test, or the cluster's own name. */
name: string | null, servers: Array<RecordedServer>, lines: number,
/** For a trace without times: each line takes 1 ms, and this is the number of the line at time 0. */
lineAtStart: number | null,
/** What the reader had to assume. */
notes: Array<string>,
/** The properties about which the run shows anything. */
judged: Array<Property>,
/** From this step on, the trace does not show all logs. */
logsUntil: number | null, entries: Array<LinkedEntry>, steps: Array<Step>, messages: Array<RecordedMessage>,
/** The first violation of each property, in order. */
failures: Array<Failure>, };

/** All runs in one file. Steps, messages and entries are named by their positions. */
export type Recordings = { file: string, runs: Array<Recording>,
/** The first lines that look like a trace but cannot be read: the number of each, and what was expected. */
brokenLines: Array<[number, string]>, brokenCount: number, };

/** A line that changes a server or tells of a message. */
export type Step = { line: number,
/** The line itself. A long one lacks its middle. */
text: string,
/** Later than that of the step before, and later than 0. */
atUs: number, server: string,
/** The server after this step, if it has changed. */
state: RecordedState | null, restarts: boolean,
/** What the server sends or receives. */
message: MessageId | null, };

// The judged runs of another Raft, as `raft-import/src/recording.rs` writes them. Steps, messages and entries are named by their positions.

import type { PacketKind, Property, Role } from '../generated/engine.ts';

/** All runs in one file. */
export interface Recordings {
  readonly file: string;
  readonly runs: readonly Recording[];
  /** The first lines that look like a trace but cannot be read. */
  readonly brokenLines: readonly (readonly [line: number, expected: string])[];
  readonly brokenCount: number;
}

/** The run of one cluster. */
export interface Recording {
  /** The test, or the cluster's own name. */
  readonly name: string | null;
  /** `id` is short enough for a diagram. `printed` is the name in the trace. */
  readonly servers: readonly { readonly id: string; readonly printed: string }[];
  readonly lines: number;
  /** For a trace without times: each line takes 1 ms, and this is the number of the line at time 0. */
  readonly lineAtStart: number | null;
  /** What the reader had to assume. */
  readonly notes: readonly string[];
  /** The properties about which the run shows anything. */
  readonly judged: readonly Property[];
  /** From this step on, the trace does not show all logs. */
  readonly logsUntil: number | null;
  readonly entries: readonly LinkedEntry[];
  readonly steps: readonly Step[];
  readonly messages: readonly RecordedMessage[];
  /** The first violation of each property, in order. */
  readonly failures: readonly Failure[];
}

/** An entry, which also stands for the log that ends with it. Equal logs end with the same object. */
export interface LinkedEntry {
  readonly before: number | null;
  readonly index: number;
  readonly term: number;
  /** The command; empty if the trace shows none. */
  readonly text: string;
}

/** A line that changes a server or tells of a message. */
export interface Step {
  readonly line: number;
  /** The line itself. A long one lacks its middle. */
  readonly text: string;
  /** Later than that of the step before, and later than 0. */
  readonly atUs: number;
  readonly server: string;
  /** The server after this step; `null` if it has not changed. */
  readonly state: RecordedState | null;
  readonly restarts: boolean;
  /** What the server sends or receives. */
  readonly message: number | null;
}

export interface RecordedState {
  readonly role: Role;
  readonly term: number;
  readonly vote: string | null;
  readonly commit: number;
  /** The last entry. */
  readonly log: number | null;
  /** The last entry in the snapshot. */
  readonly base: readonly [index: number, term: number] | null;
  /** `null`: all servers. */
  readonly voters: readonly string[] | null;
}

export interface RecordedMessage {
  readonly from: string;
  readonly to: string;
  readonly kind: PacketKind;
  readonly term: number;
  /** 0 if it has none, or the trace does not say. */
  readonly entries: number;
  /** Whether a reply agrees, if the trace says so. */
  readonly success: boolean | null;
  readonly sent: number;
  readonly received: number | null;
  /** Whether the line about its arrival fits another message too. */
  readonly isGuessed: boolean;
}

export interface Failure {
  readonly property: Property;
  readonly text: string;
  readonly step: number;
  /** The earlier step that this one contradicts. */
  readonly contradicts: number | null;
  readonly servers: readonly string[];
  /** The index of the entry that it is about. */
  readonly index: number | null;
  /** The election that it is about. */
  readonly election: { readonly term: number; readonly candidates: readonly string[] } | null;
}

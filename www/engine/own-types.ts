// What the page learns about a program of the reader.

import type { FoundRun } from './search-task.ts';

/** What a reader gets: a program to begin with, and the stages in which it grows. */
export interface Course {
  readonly starter: string;
  readonly stages: readonly Stage[];
}

/** One step on the way to a complete Raft. */
export interface Stage {
  /** From 1 on. */
  readonly number: number;
  /** `Elect a leader` */
  readonly title: string;
  /** What to reach, as a sentence. */
  readonly goal: string;
  /** The section of the paper, such as `§5.2`. */
  readonly section: string;
  /** The run that shows whether the program has reached the goal, without a program. */
  readonly scenario: string;
  readonly solution: Solution;
}

/** A program that passes a stage. */
export interface Solution {
  readonly program: string;
  /** The lines that the program of the stage before does not have, from 1 on. */
  readonly added: readonly number[];
  /** The same lines with their reasons. A new function comes before its parts. */
  readonly parts: readonly SolutionPart[];
}

/** Lines of a solution that belong together. */
export interface SolutionPart {
  readonly first: number;
  readonly last: number;
  /** What they do, in one or two sentences. */
  readonly why: string;
}

/** What is known about a program in a stage. Later reports about the same stage replace earlier ones. */
export interface StageReport {
  readonly stage: number;
  /** `searching`: the program passed the scenario of the stage, and nothing else has broken it so far. */
  readonly state: 'searching' | 'passed' | 'failed';
  /** How many runs have tried to break it. */
  readonly attempts: number;
  /** Why it failed, in one sentence: the broken rule, the mistake, or `No rule is broken.` and what the stage waits for. */
  readonly sentence: string | null;
  /** The mistake that ended a server, if there was one. */
  readonly mistake: Mistake | null;
  /** What the program printed in the run that it failed, or else in the scenario of the stage. */
  readonly printed: readonly Printed[];
  /** The shortest run in which it fails, as a scenario with the program. Without a broken rule, its property is empty. */
  readonly run: OwnRun | null;
}

/** A run of a program. `tellRun` makes a storyboard of it. */
export type OwnRun = FoundRun;

/** What ended a server's process. */
export interface Mistake {
  /** With its place: `ElectionTimeout, line 26: …` */
  readonly text: string;
  /** From 1 on, if it is known. */
  readonly line: number | null;
  readonly server: number;
  readonly atUs: number;
}

/** A line that the program printed with `console.log`. */
export interface Printed {
  readonly text: string;
  readonly server: number;
  readonly atUs: number;
}

/** One call of a function of the program. */
export interface Call {
  /** The event that led to the call: a message that arrived, a timer that fired, a command, or a start. */
  readonly seq: number;
  readonly atUs: number;
  readonly server: number;
  /** `RequestVote` */
  readonly name: string;
  /** The server that sent the message, if the call is about one. */
  readonly from: number | null;
  /** What the program got, as JavaScript: `{ term: 1, lastLogIndex: 0, lastLogTerm: 0 }`. Empty if it got only `me`. */
  readonly argument: string;
  /** What it returned, as JavaScript. Empty if nothing. */
  readonly returned: string;
  /** The lines that ran, in their order. A line can run several times. */
  readonly lines: readonly number[];
  readonly changes: readonly Change[];
  readonly sent: readonly Sent[];
  readonly printed: readonly { readonly line: number | null; readonly text: string }[];
  /** The mistake that ended the call. */
  readonly mistake: string | null;
}

/** What a line changed in `me`: `me.votedFor was 3, now 1`. */
export interface Change {
  readonly line: number | null;
  /** `votedFor`, `log[2]`, `nextIndex[3]` */
  readonly name: string;
  /** As JavaScript; `undefined` if it was not there. */
  readonly was: string;
  readonly now: string;
}

/** A message that the program sent with `send`. */
export interface Sent {
  readonly line: number | null;
  readonly to: number;
  /** `RequestVote` or `AppendEntries` */
  readonly kind: string;
  /** Its fields, as JavaScript. */
  readonly fields: string;
}

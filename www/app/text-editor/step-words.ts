// The words of steps with their help, and the names of servers in them.

import type { STEP_CLAUSES, STEPS } from '../../generated/language.ts';

type StepWord = (typeof STEPS | typeof STEP_CLAUSES)[number];

export const STEP_HELP: Readonly<Record<StepWord, readonly [example: string, description: string]>> = {
  elect: ['S1 by S2 S3', 'The server wins an election. Nobody has its heartbeats or entries yet.'],
  leader: ['S1', 'The server wins an election, and then replicates its log.'],
  timeout: ['S1 to S2', 'The server asks for one round of votes, and may lose.'],
  replicate: ['to S2', 'The leader brings its followers up to date.'],
  continue: ['', 'Finishes a step that has ended early with “until”.'],
  wait: ['2s', 'Lets this time pass, with all timers and messages running normally.'],
  isolate: ['S1', 'Cuts these servers off from the others.'],
  transfer: ['to S2', 'The leader transfers its leadership to another server (thesis 3.10).'],
  start: ['', 'Figures and the stage begin here. The steps before it are the set-up.'],
  try: ['elect S3', 'The run goes on even if this step fails.'],
  retry: ['', 'The client sends its latest unanswered operation to the current leader.'],
  to: ['S2 S3', 'Only these servers take part. Messages to the others are lost.'],
  by: ['S2 S3', 'Only these servers are asked for their votes.'],
  through: ['4', 'Replicates only up to this index.'],
  until: [
    'stored',
    'Ends the step early: when the entry is received, stored or committed, or a message is halfway.',
  ],
  received: ['', 'The last follower has just received the entry, and has not synced it.'],
  stored: ['', 'The followers have the entry, and the leader does not know yet.'],
  all: ['', 'All servers that can be reached.'],
  without: [
    'elections',
    'No election timer fires. Messages flow, and leases, stickiness and CheckQuorum expire.',
  ],
  elections: ['', 'No election timer fires while this time passes.'],
  nobody: ['', 'No other server.'],
};

/** A possible name, also as a part of `A->B`, `A..C` or `A:2`, but not of `x=A`. */
const NAME = /(?<![\p{L}\p{N}_=-])\p{L}(?:[\p{L}\p{M}\p{N}_=]|-(?!>))*/gu;

export const withIds = (word: string, names: readonly string[]): string =>
  word.replace(NAME, (name) => (names.includes(name) ? `S${names.indexOf(name) + 1}` : name));

// What the view *Ask the logs* keeps in the page's state, and what the reader can do there. Only types: the view loads on first use.

import type { Cell, EntryOutlook, Fate, Gap, Origin, Outlook, Showing } from '../../../generated/outlook.ts';
import type { Prompt } from '../explain/prompts.ts';
import type { AskedLogs } from '../explain/table.ts';
import type { TableAction } from '../log-table/types.ts';
import type { FIGURES } from '../logs/prepared.ts';
import type { ReadResult } from '../logs/read.ts';
import type { Ambiguity } from '../logs/readings.ts';

/** A question as an address or the element's attributes have it: `?logs=112/11/13&ask=win`. */
export interface LogsAddress {
  /** Logs as a text, `figure-7`, `figure-8` or `puzzle-1`. Empty for the logs of the run at its playhead. Each may end with `/down:S2,S3`. */
  readonly logs: string;
  /** What the reader is asked before the answers show. Empty for all three questions, and `null` for none. */
  readonly ask: string | null;
}

/** Where the logs are from. They are the reader's `own` once they are edited. */
export type LogsSource = 'run' | keyof typeof FIGURES | 'puzzle' | 'own';

/** The reader's answer to a question that offers a few. */
export type Guess = Fate | 'CanArise' | 'CannotArise';

/** Questions that the reader answers before the page does. */
export interface Exercise {
  /** The present one, and those that follow. */
  readonly prompts: readonly [Prompt, ...Prompt[]];
  readonly chosen: readonly Cell[];
  readonly guess: Guess | null;
  readonly phase: 'open' | 'checked' | 'told';
}

export interface Asking {
  readonly source: LogsSource;
  readonly asked: AskedLogs;
  /** Why some answers do not hold for the run that the logs are from. */
  readonly gap: Gap | null;
  /** The position of the puzzle that was open last. */
  readonly puzzle: number;
  readonly exercise: Exercise | null;
  readonly cursor: Cell | null;
  /** Where the next digit goes: into the cell at the cursor, on with its `term`, or into the `next` cell. */
  readonly typing: 'cell' | 'term' | 'next';
  /** The open field for text, and the notations for which the reader has chosen the other reading. */
  readonly field: {
    readonly text: string;
    readonly read: ReadResult;
    readonly switched: readonly Ambiguity[];
  } | null;
  /** The logs before each edit. */
  readonly earlier: readonly AskedLogs[];
  readonly showsStory: boolean;
  /** What the page says once, such as why it shows other logs than the reader has asked for. */
  readonly notice: string;
}

/** The state of the view with the engine's answers, which are always about these very logs. */
export interface Answered extends Asking {
  readonly address: LogsAddress;
  readonly outlook: Outlook;
  /** About the entry that the sentence explains. */
  readonly entry: EntryOutlook | null;
  /** `null` while the search goes on. */
  readonly origin: Origin | null;
}

/** What changes only the view. */
export type AskEdit =
  | TableAction
  | { readonly type: 'termChosen'; readonly term: number }
  | { readonly type: 'undone' }
  | { readonly type: 'fieldToggled' }
  | { readonly type: 'textEdited'; readonly text: string }
  | { readonly type: 'readingSwitched'; readonly about: Ambiguity }
  | { readonly type: 'figureChosen'; readonly figure: keyof typeof FIGURES }
  | { readonly type: 'puzzleChosen'; readonly puzzle: number }
  | { readonly type: 'storyToggled' }
  | { readonly type: 'checked'; readonly guess: Guess | null }
  | { readonly type: 'told' }
  | { readonly type: 'nextAsked' }
  | { readonly type: 'cleared' };

export type AskCommand =
  | AskEdit
  | { readonly type: 'runChosen' }
  /** Plays an answer on the stage, from its start or from the election at this position. */
  | { readonly type: 'shown'; readonly what: Showing; readonly reign?: number };

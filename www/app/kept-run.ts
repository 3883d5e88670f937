// The visitor's run, which the tab keeps while they are in a lesson or on another page. *Play* returns to it.

import type { PuzzleState } from '../features/puzzles/state.ts';
import { OPENING } from '../run/scenario/catalog.ts';
import { isPastOpening, keptRun, seenOpening } from '../stage/controller/memory.ts';
import { ALL_FIELDS } from '../stage/scene/scene.ts';
import type { UrlParts } from '../stage/scene/url.ts';
import type { ScenarioText } from '../stage/state/scenario-text.ts';

/** What a run's link does not say. */
export interface RunNotes {
  /** Entries of the history with the same number show the same run. So *Back* from the workbench to the stage keeps the reader's commands. */
  readonly run: number | null;
  /** The text of its figure, because a URL has no comments. */
  readonly figure?: { readonly text: string };
  /** The scenario as it was opened. All other commands are the visitor's. */
  readonly origin?: Omit<ScenarioText, 'opened'>;
  /** Whether it is only watched, such as a link or what is left of a lesson. It becomes the visitor's when they change it. */
  readonly isBorrowed?: true;
  /** What a puzzle's card showed, such as its hint. Only a reload keeps it. */
  readonly puzzle?: PuzzleState;
}

export interface KeptRun extends RunNotes {
  readonly url: UrlParts;
}

export const keepRun = (run: KeptRun): void => void keptRun.write(JSON.stringify(run));

export function readKeptRun(): KeptRun | null {
  const kept = keptRun.readJson() as KeptRun | null;
  return typeof kept?.url?.fragment === 'string' && !hasOutgrownKeptRun() ? kept : null;
}

/** Whether the visitor has left in the middle of the opening, and has begun the course since. *Play* then does not return to it. */
export function hasOutgrownKeptRun(): boolean {
  return !seenOpening.read() && isPastOpening() && Boolean(keptRun.read()?.includes(`/from=${OPENING}`));
}

/** The kept run, for an address that names no run and no moment. The list of lessons and *Ask the logs* open above it. */
export function keptRunAt({ query, fragment }: UrlParts): KeptRun | null {
  const given = new URLSearchParams(query);
  const isAbove = given.get('lesson') === '' || given.has('logs');
  const hasScene = !isAbove && ALL_FIELDS.some(({ name }) => given.has(name));
  const kept = fragment !== '' || given.has('scenario') || hasScene ? null : readKeptRun();
  return kept && { ...kept, url: { ...kept.url, query: `${query}&${kept.url.query}` } };
}

// The scenarios that were open before the current one, so that undo and the browser's *Back* can return to them.

import type { Session } from '../../engine/engine.ts';
import type { Undoable } from '../../state/move-notes.ts';
import type { State } from '../../state/state.ts';

/** How many previous scenarios are kept. */
const MOST_PREVIOUS = 20;
/** Runs that edits have replaced keep their sessions up to this many events in all, so that undo can go on with their commands. */
const MOST_KEPT_EVENTS = 200_000;

/** A command that the visitor gave before the session was opened, so that the session cannot undo it. */
export interface RestoredCommand {
  readonly undoable: Undoable;
  readonly beforeUs: number;
  /** The run without it. */
  undone(): { text: string; preset: string | null; previous: RestoredCommand | null };
}

/** A scenario that another one replaced. */
export interface PreviousScenario
  extends Pick<State, 'preset' | 'written' | 'draft' | 'branches' | 'moveNotes'> {
  readonly text: string;
  readonly atUs: number;
  readonly restoredCommand: RestoredCommand | null;
  /** Whether an edit of its moves or rules has replaced it, and not another scenario. */
  readonly wasEdited: boolean;
  /** The run with its branches. Few scenarios keep it, because a run takes much memory. */
  readonly session: Session | null;
}

export class ScenarioHistory {
  /** The last one of the current run. */
  restoredCommand: RestoredCommand | null = null;
  #previous: PreviousScenario[] = [];
  /** Whether the current run began while its text was being typed. */
  #isTyping = false;

  get last(): PreviousScenario | undefined {
    return this.#previous.at(-1);
  }

  /** The text of the most recent scenario's run, if the run is kept. */
  lastRunText(): string | null {
    return this.#previous.at(-1)?.session?.text() ?? null;
  }

  /**
   * Keeps the current scenario, because another one replaces it. Versions that are typed one after the other count as one, so
   * undo returns to the scenario before the typing.
   */
  push(session: Session | null, text: string, state: State, next: 'opened' | 'typed' | 'edited'): void {
    const typed = next === 'typed';
    if (typed && this.#isTyping && session?.undoable() === undefined) session?.free();
    else if (session !== null) {
      const { preset, written, draft, branches, moveNotes } = state;
      const { restoredCommand } = this;
      const current = {
        text,
        session,
        preset,
        written,
        draft,
        atUs: session.atUs(),
        branches,
        restoredCommand,
        moveNotes: { ...moveNotes, edit: null },
        wasEdited: next === 'edited',
      };
      if (this.#previous.length === MOST_PREVIOUS) this.#previous.shift()?.session?.free();
      this.#previous = [...withFewRuns(this.#previous), current];
    }
    this.#isTyping = typed;
  }

  /** Takes the most recent scenario out of the history. */
  pop(): PreviousScenario | undefined {
    return this.#previous.pop();
  }

  /** Ends a series of typed versions. The next typed version begins a new one. */
  endTyping(): void {
    this.#isTyping = false;
  }

  /** Frees all runs. Undo then opens a scenario from its text. */
  freeRuns(): void {
    this.#previous = this.#previous.map(withoutRun);
  }

  /** Forgets all runs without freeing them, because a broken engine cannot free memory. */
  dropRuns(): void {
    this.#previous = this.#previous.map((previous) => ({ ...previous, session: null }));
  }
}

/** Frees all runs but the latest edited ones that have commands to undo. */
function withFewRuns(all: readonly PreviousScenario[]): PreviousScenario[] {
  const kept: PreviousScenario[] = [];
  let events = 0;
  for (const previous of all.toReversed()) {
    const { session, wasEdited } = previous;
    const isNeeded = wasEdited && session?.undoable() !== undefined;
    if (isNeeded) events += session.eventCount();
    kept.unshift(isNeeded && events <= MOST_KEPT_EVENTS ? previous : withoutRun(previous));
  }
  return kept;
}

function withoutRun(previous: PreviousScenario): PreviousScenario {
  previous.session?.free();
  return { ...previous, session: null };
}

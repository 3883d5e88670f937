// Decides when an open panel of the stage needs new results from the engine.

import type { Session } from '../../base/engine/engine.ts';
import type { State } from '../state/state.ts';

export class PanelRefresh {
  readonly #pauseMs: number;
  /** What the shown results are about. */
  #shown: { session: Session; subject: string; moment: string; realMs: number } | null = null;

  /** While time runs, the panel gets new results at most once in `pauseMs`. */
  constructor(pauseMs: number) {
    this.#pauseMs = pauseMs;
  }

  /** If this returns true, the caller must show new results. */
  isDue(session: Session, { history, scene }: State): boolean {
    const subject = `${session.branch()} ${history.undo.length}`;
    const moment = `${session.seq()} ${session.atUs()}`;
    const [shown, realMs] = [this.#shown, performance.now()];
    const isSame = shown?.session === session && shown.subject === subject;
    if (isSame && (shown.moment === moment || (scene.playing && realMs - shown.realMs < this.#pauseMs)))
      return false;
    this.#shown = { session, subject, moment, realMs };
    return true;
  }

  forget(): void {
    this.#shown = null;
  }
}

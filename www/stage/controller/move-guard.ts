// Any timed command ends *Move by move* and releases the timers. So every action passes this guard before it reaches the state. With the
// switch on, a command from the stage may become a typed move, and all others become a question. The rest of the feature loads on demand.

import { Lazy } from '../../base/engine/lazy.ts';
import { isMoveByMove } from '../../base/engine/scenario.ts';
import { PARTS } from '../panels/on-demand.ts';
import { screenOf } from '../scene/screen.ts';
import { type Action, type MoveAction, problem } from '../state/actions.ts';
import { slots } from '../state/slots.ts';
import { canSwitch } from '../state/state.ts';
import { MOVE_NARRATION } from '../state/view-model.ts';
import type { Run } from './run.ts';
import type { Store } from './store.ts';

export const MOVE_BY_MOVE = new Lazy(
  async () =>
    (await Promise.all([import('./move-by-move.ts'), MOVE_NARRATION.load(), PARTS.moveBar.load()]))[0],
);

/** The actions whose effects give timed commands, and whether a typed move may do the same. */
const TIMED: Partial<Record<Action['type'], 'translate' | 'ask'>> = {
  commandGiven: 'translate',
  gestureDone: 'translate',
  partitionConfirmed: 'translate',
  commandsWritten: 'ask',
  pastChanged: 'ask',
  ruleSkipped: 'ask',
};

function treatmentOf(action: Action): 'translate' | 'ask' | undefined {
  if (action.type === 'startChanged' && action.changes.script) return 'ask';
  return slots.trials?.givesCommands(action) ? 'ask' : TIMED[action.type];
}

export class MoveGuard {
  readonly #store: Store;
  readonly #run: Run;
  /** Set during the download and the search of *Show how*. Either may turn the switch on, so later commands are checked afterwards. */
  #waiting: Action[] | null = null;
  /** The action that the question is about. */
  #held: Action | null = null;

  constructor(store: Store, run: Run) {
    this.#store = store;
    this.#run = run;
  }

  /** The action to handle in place of this one. `null` if it has to wait. */
  check(action: Action): Action | null {
    const { state } = this.#store;
    const { scenario } = this.#run;
    if (action.type === 'timeReleased') return this.#release();
    const treatment = treatmentOf(action);
    if (this.#waiting && (treatment || action.type === 'undoRequested' || action.type === 'redoRequested')) {
      this.#waiting.push(action);
      return null;
    }
    // A figure turns its commands into steps itself.
    if (!isMoveByMove(scenario) || screenOf(state).layout === 'figure') return action;
    if (treatment) this.#held = action;
    if (treatment === 'translate' && canSwitch(state, scenario)) return { type: 'actionHeld', action };
    if (treatment) return problem({ type: 'timeWillRun' });
    MOVE_BY_MOVE.value?.skipAnimationFor(action, this.#store, this.#run);
    return action;
  }

  /** The engine ends the fork with the command, so one undo takes back both. */
  #release(): Action | null {
    const { state, apply, dispatch } = this.#store;
    const action = this.#held;
    if (action === null || state.problem?.type !== 'timeWillRun') return null;
    apply({ type: 'problemDismissed' });
    if (this.#run.scenario.fork?.moves.length !== 0 || action.type === 'ruleSkipped') return action;
    // Without a typed move, the switch goes off first, which keeps the list of moves. Skipping a rule would lose its selected entry.
    dispatch(action);
    return { type: 'moveByMoveToggled' };
  }

  async carryOut(action: MoveAction): Promise<void> {
    if (this.#waiting) {
      this.#waiting.push(action);
      return;
    }
    const waiting: Action[] = [];
    this.#waiting = waiting;
    try {
      const code = MOVE_BY_MOVE.value ?? (await this.#load());
      if (code === null) return;
      new code.MoveByMove(this.#store, this.#run).carryOut(action);
      if (this.#run.work) await this.#run.work;
    } finally {
      this.#waiting = null;
    }
    for (const next of waiting) this.#store.dispatch(next);
  }

  /** `null` if the download has failed, or if the visitor has opened another run meanwhile. */
  async #load(): Promise<typeof MOVE_BY_MOVE.value> {
    const { apply } = this.#store;
    const { identity, scenario } = this.#run;
    if (!isMoveByMove(scenario)) apply({ type: 'paused' }); // the fork belongs at the moment of the click
    apply({ type: 'movesLoading', isLoading: true });
    const code = await MOVE_BY_MOVE.load().catch(() => null);
    apply({ type: 'movesLoading', isLoading: false });
    // Some browsers remember a failed import until the page is reloaded.
    if (code === null) apply(problem({ type: MOVE_BY_MOVE.failures > 1 ? 'reloadNeeded' : 'partNotLoaded' }));
    return this.#run.identity === identity ? code : null;
  }
}

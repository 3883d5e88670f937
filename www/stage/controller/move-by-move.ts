// Carries out *Move by move*: the switch, typed moves and *Show how*. The switch and the moves are part of the scenario, so each action
// makes a new text, and shows a session of it that shares the past with the present one. An action that fails changes nothing.
//
// The switch is on exactly if `Scenario.fork` is set, so *Undo*, links, reloads and the CLI need no second store. Switching off turns
// the whole scenario into its timed form, which `movesOf` treats as a fixed start.

import { resolveInSlices, type Session } from '../../base/engine/engine.ts';
import { Refusal } from '../../base/engine/refusal.ts';
import { isMoveByMove } from '../../base/engine/scenario.ts';
import type { Sliced } from '../../base/engine/sliced.ts';
import { showHow } from '../moves/offers/show-how.ts';
import { positionOf, stageWording } from '../moves/offers/stage-position.ts';
import { unfinishedMove } from '../moves/offers/unfinished-move.ts';
import { endOf, withTypedMoves } from '../moves/typed/append.ts';
import { movesFor } from '../moves/typed/from-commands.ts';
import type { Move } from '../moves/typed/kinds.ts';
import { type Action, type MoveAction, problem } from '../state/actions.ts';
import { opensForMoves } from '../state/column.ts';
import type { Change } from '../state/history/history.ts';
import { slots } from '../state/slots.ts';
import { stagePanelOf, UNDO_SWITCHING_ON } from '../state/state.ts';
import type { Run } from './run.ts';
import type { Store } from './store.ts';

const UNDO_SWITCHING_OFF: Change = { kind: 'edit', label: 'turning Move by move off' };

/** What *Undo* calls the moves of *Show how*. */
const ENDING_LABELS = {
  lost: '“Show how it is lost”',
  survives: '“Show how it survives”',
};

const REFUSALS = {
  program: 'Move by move needs the built-in Raft.',
  twoPhaseCommit: 'Move by move needs the built-in Raft.',
  tooLong: 'This run is too long to continue move by move. Go back to an earlier moment, or start over.',
  moveTooLong: 'This move would make the run too long, so it was not played. Undo some moves, or start over.',
};

/** A server's card, a panel and a link are about the position after a move, and not about some frame of its animation. */
export function skipAnimationFor({ type }: Action, { state, apply }: Store, run: Run): void {
  if (type !== 'serverSelected' && type !== 'stagePanelToggled' && type !== slots.exits.share.type) return;
  const { fork, endUs } = run.scenario;
  if (!fork || !state.scene.playing || state.scene.atUs < fork.atUs || run.work) return;
  apply({ type: 'paused' });
  run.seek(endUs);
}

export class MoveByMove {
  readonly #store: Store;
  readonly #run: Run;

  constructor(store: Store, run: Run) {
    this.#store = store;
    this.#run = run;
  }

  /** Throws the engine's refusals, and its own. */
  carryOut(action: MoveAction): void {
    const { session, scenario } = this.#run;
    if (session === null) return;
    switch (action.type) {
      case 'moveByMoveToggled':
        if (isMoveByMove(scenario)) this.#switchOff(session);
        else void this.#run.inSlices(this.#switchOn(session));
        break;
      case 'movesMade':
        this.#make(session, action);
        break;
      case 'endingRequested':
        void this.#run.inSlices(this.#showHow(session, action));
        break;
      case 'actionHeld':
        this.#translate(session, action.action);
        break;
    }
  }

  #position(session: Session): string {
    const { fork } = this.#run.scenario;
    const refusal = fork ? undefined : session.forkRefusal();
    if (refusal) throw new Refusal(REFUSALS[refusal]);
    return positionOf(session, this.#run.scenario, this.#store.state);
  }

  #translate(session: Session, action: Action): void {
    const position = this.#position(session);
    const moves = 'commands' in action ? movesFor(action.commands, endOf(position, session).frame) : null;
    if (moves === null) this.#store.apply(problem({ type: 'timeWillRun' }));
    else if (moves.length > 0) this.#make(session, { moves });
  }

  #make(
    session: Session,
    { moves, unfinished, waits }: Omit<MoveAction & { type: 'movesMade' }, 'type'>,
  ): void {
    const position = this.#position(session);
    const { playing, atUs } = this.#store.state.scene;
    const current = playing ? null : unfinishedMove(position, atUs, session);
    if (!current || unfinished === 'finish') this.#play(session, position, moves);
    else if (unfinished === 'replace') this.#play(session, current.before, moves);
    else this.#store.apply(problem({ type: 'moveUnfinished', moves, shorter: current.shorter }));
    if (!waits) return;
    this.#store.apply({ type: 'sceneChanged', changes: { playing: false } });
    this.#run.seek(atUs);
  }

  *#showHow(session: Session, { write, ending }: MoveAction & { type: 'endingRequested' }): Sliced {
    const position = this.#position(session);
    const moves = yield* showHow((added) => withTypedMoves(position, added, session), write, ending, session);
    if (moves) this.#play(session, position, moves, ENDING_LABELS[ending]);
    else this.#store.apply(problem({ type: 'endingNotFound' }));
  }

  /** Appends the moves to a position, and starts their animation. */
  #play(shown: Session, position: string, moves: readonly Move[], label?: string): void {
    const { scene, prefersStill } = this.#store.state;
    const run = this.#run;
    const session = shown.reopen(withTypedMoves(position, moves, shown));
    const { fork, steps, endUs } = session.scenario();
    if (!fork || steps.some(({ result }) => result?.stopsRun)) {
      session.free();
      throw new Refusal(moves.length > 0 ? REFUSALS.moveTooLong : REFUSALS.tooLong);
    }
    const fromUs = fork.moves[fork.moves.length - moves.length]?.fromUs ?? endUs;
    const isInstant = fromUs === fork.moves.at(-1)?.toUs;
    session.seek(prefersStill || isInstant ? endUs : fromUs);

    let change: Change = UNDO_SWITCHING_ON;
    if (moves.length > 0) change = { kind: 'command', label: label ?? this.#labelOf(moves) };
    const beforeUs = isMoveByMove(run.scenario) && scene.playing ? run.scenario.endUs : scene.atUs;
    const opensColumn = !isMoveByMove(run.scenario) && opensForMoves(this.#store.state);
    run.adopt(session, (text) => run.recorder.moveMade(text, change, beforeUs));
    // Another session resets the question of *Compare reads*, which is part of the mode.
    this.#store.apply({
      type: 'sceneChanged',
      changes: { mode: scene.mode, playing: session.atUs() < endUs, ...(opensColumn && { hasFlow: true }) },
    });
  }

  /** The engine replays the whole past, which can be minutes long. */
  *#switchOn(session: Session): Sliced {
    const position = this.#position(session);
    yield* resolveInSlices(position);
    this.#play(session, position, []);
  }

  #switchOff(shown: Session): void {
    const { state, apply } = this.#store;
    const { mode, playing, atUs } = state.scene;
    const run = this.#run;
    if (run.undoable?.kind === 'switchOn') {
      // Without a move, the run gets back all that the fork has dropped.
      run.retract('switchOn');
      if (!run.pending && atUs < this.#store.state.scene.atUs) run.seek(atUs);
    } else {
      if (playing) shown.seek(run.scenario.endUs);
      const session = shown.reopen(shown.unforkedText());
      session.seek(Math.max(shown.atUs(), session.scenario().script.at(-1)?.atUs ?? 0));
      const beforeUs = shown.atUs();
      run.adopt(session, (text) => run.recorder.moveMade(text, UNDO_SWITCHING_OFF, beforeUs));
    }
    apply({
      type: 'sceneChanged',
      changes: { mode, playing: !state.prefersStill && stagePanelOf(state) !== 'reads' },
    });
  }

  #labelOf(moves: readonly Move[]): string {
    const wording = stageWording(this.#run.scenario, this.#store.state);
    return moves.map((move) => `“${wording.move(move)}”`).join(' and ');
  }
}
